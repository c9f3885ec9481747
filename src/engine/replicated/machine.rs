//! The state machines that a replicated log can drive. A replication protocol needs only this interface: a machine turns
//! operations into results, in log order.

use super::kv;
use crate::locks::{command, table};
use netsplit_base::encode_fields;

/// The operation in a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Op {
    /// An operation on the key-value store.
    Kv(kv::Op),
    /// A command to the lock table.
    Lock(command::Command),
}

encode_fields! { enum Op { Kv(op), Lock(command) } }

impl Op {
    /// The key that the operation reads or writes, if any.
    pub fn key(&self) -> Option<kv::Key> {
        match self {
            Op::Kv(op) => Some(op.key()),
            Op::Lock(command) => command.name().map(kv::Key),
        }
    }

    /// Whether duplicates must be detected through the client's session. Idempotent operations need no session.
    pub fn needs_session(&self) -> bool {
        matches!(self, Op::Kv(_))
    }

    /// Whether it only reads.
    pub fn is_read(&self) -> bool {
        matches!(self, Op::Kv(op) if op.is_read()) || matches!(self, Op::Lock(command) if command.is_read())
    }

    /// Its content in four words, for a chain of hashes: no two operations have the same.
    #[inline]
    pub fn words(&self) -> [u64; 4] {
        match self {
            Op::Kv(op) => {
                let (tag, a, b) = op.parts();
                [u64::from(tag) + 1, u64::from(op.key().0), a, b]
            }
            Op::Lock(command) => command.words(),
        }
    }
}

impl From<kv::Op> for Op {
    fn from(op: kv::Op) -> Op {
        Op::Kv(op)
    }
}

impl From<command::Command> for Op {
    fn from(command: command::Command) -> Op {
        Op::Lock(command)
    }
}

/// The result of applying an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ApplyResult {
    /// A result from the key-value store.
    Kv(kv::KvResult),
    /// A result from the lock table.
    Lock(command::CommandResult),
}

encode_fields! { enum ApplyResult { Kv(result), Lock(result) } }

impl ApplyResult {
    /// Size on the wire in bytes.
    pub fn size_bytes(&self) -> u32 {
        match self {
            ApplyResult::Kv(kv::KvResult::Done) => 1,
            ApplyResult::Kv(kv::KvResult::Value(None) | kv::KvResult::Swapped(_)) => 2,
            ApplyResult::Kv(kv::KvResult::Value(Some(items))) => 10 + 8 * items.len() as u32,
            ApplyResult::Lock(_) => 24,
        }
    }
}

impl From<kv::KvResult> for ApplyResult {
    fn from(answer: kv::KvResult) -> ApplyResult {
        ApplyResult::Kv(answer)
    }
}

/// A state machine: a deterministic function of the operations applied to it, in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Machine {
    /// The key-value store.
    Kv(kv::Store),
    /// The lock table.
    Lock(Box<table::Table>),
}

impl Machine {
    /// Applies the operation at an index of the log and answers it; `None`, and nothing has changed, if it is meant for another
    /// machine.
    pub fn apply(&mut self, index: u64, op: &Op) -> Option<ApplyResult> {
        match (self, op) {
            (Machine::Kv(store), Op::Kv(op)) => Some(ApplyResult::Kv(store.apply(op))),
            (Machine::Lock(table), Op::Lock(command)) => Some(ApplyResult::Lock(table.apply(index, *command))),
            _ => None,
        }
    }

    /// A machine of the same kind to which nothing was applied.
    pub fn emptied(&self) -> Machine {
        match self {
            Machine::Kv(_) => Machine::Kv(kv::Store::default()),
            Machine::Lock(table) => Machine::Lock(Box::new(table.emptied())),
        }
    }

    /// The key-value store, if it is one.
    pub fn as_store(&self) -> Option<&kv::Store> {
        match self {
            Machine::Kv(store) => Some(store),
            Machine::Lock(_) => None,
        }
    }

    /// The lock table, if it is one.
    pub fn as_table(&self) -> Option<&table::Table> {
        match self {
            Machine::Kv(_) => None,
            Machine::Lock(table) => Some(table),
        }
    }
}

impl Default for Machine {
    fn default() -> Machine {
        Machine::Kv(kv::Store::default())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_machine_takes_only_its_own_operations() {
        let put = Op::from(kv::Op::Put(kv::Key(0), 7));
        let end = Op::from(command::Command::Undelay { name: 0, since: 1 });
        let mut store = Machine::default();
        assert_eq!((store.apply(1, &end), store.clone()), (None, Machine::default()));
        assert_eq!(store.apply(1, &put), Some(ApplyResult::Kv(kv::KvResult::Done)));
        let mut table = Machine::Lock(Box::new(table::Table::new(1, false)));
        assert_eq!(table.apply(1, &put), None);
        assert!(table.apply(2, &end).is_some() && table.as_store().is_none() && store.as_table().is_none());
    }
}
