//! What a file leaves open. The reader takes one reading, and a verdict that depends on that choice is unknown.

use super::Finding;

/// A choice of the reader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guess {
    /// Says what is open, where, and how to settle it.
    pub finding: Finding,
    /// The other reading.
    pub alternative: Alternative,
}

/// Another way to read a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Alternative {
    /// The times order the moments differently from the lines. By moment, its number in their order.
    Times(Vec<u32>),
    /// Some operations of a client overlap, because their times are equal. By moment, its number in a stricter order, which
    /// keeps each client's own.
    Ties(Vec<u32>),
    /// The dequeues of a drain overlap, although they took place in the order of their indexes.
    Drains,
    /// Similar names may mean one client. By client, the first one with such a name.
    Clients(Vec<u32>),
    /// The judge does not see all that the file says, so only a violation is certain.
    Unchecked,
}
