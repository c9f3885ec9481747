//! Log entries, and runs of entries as messages and records carry them.

use netsplit_base::{Encode, Encoder, encode_fields};
pub use netsplit_replicated::command::Command;
use std::ops::Deref;
use std::sync::Arc;

/// A term (paper 5.1). 0 before the first election.
pub type Term = u64;

/// A position in the log. The first entry has index 1; 0 is the empty place before it.
pub type Index = u64;

/// One entry of the log (paper 5.3): a command and the term in which a leader received it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The term of the leader that received it.
    pub term: Term,
    /// What it asks of the state machine.
    pub command: Command,
}

encode_fields!(Entry { term, command });

impl Entry {
    /// Size on the wire and on disk in bytes.
    pub fn size_bytes(&self) -> u32 {
        8 + self.command.size_bytes()
    }
}

/// A run of entries, shared between the messages and the record that carry it. An empty run owns no memory.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entries(Option<Arc<[Entry]>>);

impl Entries {
    /// No entries, as a heartbeat carries them.
    pub const EMPTY: Entries = Entries(None);

    /// A run of one.
    pub fn one(entry: Entry) -> Entries {
        Entries(Some(Arc::new([entry])))
    }
}

impl FromIterator<Entry> for Entries {
    fn from_iter<I: IntoIterator<Item = Entry>>(items: I) -> Self {
        let items: Arc<[Entry]> = items.into_iter().collect();
        Entries((!items.is_empty()).then_some(items))
    }
}

impl Deref for Entries {
    type Target = [Entry];
    fn deref(&self) -> &[Entry] {
        self.0.as_deref().unwrap_or(&[])
    }
}

impl Encode for Entries {
    fn encode(&self, to: &mut Encoder) {
        to.list(self.iter());
    }
}
