//! The operands of decisions that both protocols make, for the lines of their algorithms. A flag is 1 for yes.

use netsplit_base::note_kinds;

note_kinds! {
    /// A client counts the replies that equal the latest one.
    COUNTS_REPLIES = "pbft.counts-replies", ["request": Key, "count": Int, "f": Int, "accepts": Int];
    /// A replica counts the others that ask for a view, to see whether it must join them.
    COUNTS_ASKING = "pbft.counts-asking", ["view": Int, "count": Int, "f": Int, "joins": Int];
}
