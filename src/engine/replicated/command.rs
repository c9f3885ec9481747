//! The command in an entry of a replicated log.

use super::kv;
use super::locks::command;
use super::machine::Op;
use netsplit_base::{NodeId, encode_fields};

/// An entry's command: a [state machine operation](Op), flattened so that supporting both kinds does not make entries larger.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// A no-op: a new leader's first entry, which lets it commit entries from earlier terms (paper 8).
    Noop,
    /// A client's operation on the key-value store.
    Client {
        /// The requesting client, which identifies the session (thesis 6.3).
        client: NodeId,
        /// Number of the operation in that session; grows, also across restarts of the client.
        seq: u32,
        /// The operation to apply to the store.
        op: kv::Op,
    },
    /// A client's command to the lock table, or one that a server proposed itself: then `client` is that server.
    Lock {
        /// The client or server that issued the command.
        client: NodeId,
        /// Number of the request at its client.
        seq: u32,
        /// The command to apply to the lock table.
        command: command::Command,
    },
    /// A new configuration of a Raft cluster (thesis 4.1). In each set, bit `i` stands for node `i`.
    Configuration {
        /// The voters; in a joint configuration, the new ones.
        voters: u32,
        /// The old voters of a joint configuration.
        outgoing: u32,
        /// The servers that receive the log and do not vote.
        learners: u32,
        /// The voters at the end of the change.
        target: u32,
    },
}

// `Client` and `Lock` share a tag: the first byte of the operation tells them apart.
encode_fields!(enum Command {
    0 => Noop,
    1 => Client { client, seq, op },
    1 => Lock { client, seq, command },
    2 => Configuration { voters, outgoing, learners, target },
});

impl Command {
    /// The command for a requested operation.
    pub fn of(client: NodeId, seq: u32, op: Op) -> Command {
        match op {
            Op::Kv(op) => Command::Client { client, seq, op },
            Op::Lock(command) => Command::Lock { client, seq, command },
        }
    }

    /// The client, sequence number and operation; `None` for a no-op or a configuration.
    #[inline]
    pub fn asked(&self) -> Option<(NodeId, u32, Op)> {
        match *self {
            Command::Noop | Command::Configuration { .. } => None,
            Command::Client { client, seq, op } => Some((client, seq, Op::Kv(op))),
            Command::Lock { client, seq, command } => Some((client, seq, Op::Lock(command))),
        }
    }

    /// Size on the wire and on disk in bytes.
    pub fn size_bytes(&self) -> u32 {
        if *self == Command::Noop { 1 } else { 28 }
    }

    /// Whether the command requests a change.
    pub fn writes(&self) -> bool {
        match self {
            Command::Noop | Command::Configuration { .. } => false,
            Command::Client { op, .. } => !op.is_read(),
            Command::Lock { command, .. } => !command.is_read(),
        }
    }
}
