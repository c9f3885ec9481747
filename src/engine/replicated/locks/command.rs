//! The lock table's commands and their results.
//!
//! Every command is idempotent, except that a repeated keep-alive renews the lease again, so none needs a session. Retries,
//! delayed messages and proposals repeated by a new leader are harmless.

use netsplit_base::{Encode, Encoder, NodeId, encode_fields};

/// The log index of a change; unique and increasing.
pub type Revision = u64;

/// A lease id: the client and its operation number. Clients never reuse a number, even after a restart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Lease {
    /// The client that owns the lease.
    pub client: NodeId,
    /// Number of the operation at its client.
    pub op: u32,
}

encode_fields!(Lease { client, op });

impl Lease {
    fn word(self) -> u64 {
        u64::from(self.client.0) << 32 | u64::from(self.op)
    }
}

/// Whether others may hold the lock at the same time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// A write lock, which excludes other holders.
    Exclusive,
    /// A read lock, which other readers may share.
    Shared,
}

encode_fields!(enum Mode { 0 => Exclusive, 1 => Shared });

/// A holder's proof that it has a lock: the lock's name, mode and generation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sequencer {
    /// The lock's numeric name.
    pub name: u32,
    /// The mode in which the lock is held.
    pub mode: Mode,
    /// The revision of the holder's entry.
    pub generation: Revision,
}

encode_fields!(Sequencer { name, mode, generation });

/// A command to the lock table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Grants a lease, or renews it if it exists. A lease that has ended is never granted again.
    Grant {
        /// The lease to grant.
        lease: Lease,
        /// How many of the client's preceding operations may still request a lease. The table can forget older ones.
        older: u16,
        /// Sequence number of this keep-alive within the lease.
        nth: u32,
        /// When the lease ends by the client's wall clock, in microseconds. Correct rules never read it.
        until_wall_us: i64,
    },
    /// A keep-alive: renews a lease unless it has ended.
    KeepAlive {
        /// The lease to renew.
        lease: Lease,
        /// Sequence number of this keep-alive within the lease.
        nth: u32,
        /// When the lease ends by the client's wall clock, in microseconds. Correct rules never read it.
        until_wall_us: i64,
    },
    /// Revokes a lease and removes all its entries.
    End(Lease),
    /// Expires a lease and removes all its entries, unless it was renewed after the given revision.
    Expire {
        /// The lease to expire.
        lease: Lease,
        /// Revision of the last renewal known to the proposing leader.
        renewed: Revision,
    },
    /// Queues for a lock. A retry with the same lease and number finds the same entry.
    Enqueue {
        /// The lock's numeric name.
        name: u32,
        /// The lease that the entry is attached to.
        lease: Lease,
        /// Identifies the entry within its lease.
        number: u32,
        /// Exclusive or shared.
        mode: Mode,
    },
    /// Reads an entry's position in the queue.
    Look {
        /// The lock's numeric name.
        name: u32,
        /// The revision at which the entry was created.
        created: Revision,
        /// Exclusive or shared.
        mode: Mode,
    },
    /// Ends the lock-delay that began at the given revision.
    Undelay {
        /// The lock's numeric name.
        name: u32,
        /// The revision at which the delay began.
        since: Revision,
    },
    /// Checks whether a sequencer still belongs to a holder.
    Check(Sequencer),
}

impl Command {
    /// The lock that the command refers to, if any.
    pub fn name(&self) -> Option<u32> {
        match *self {
            Command::Enqueue { name, .. } | Command::Look { name, .. } | Command::Undelay { name, .. } => Some(name),
            Command::Check(shown) => Some(shown.name),
            Command::Grant { .. } | Command::KeepAlive { .. } | Command::End(_) | Command::Expire { .. } => None,
        }
    }

    /// The command's conventional name.
    pub fn verb(&self) -> &'static str {
        match self {
            Command::Grant { .. } => "grant",
            Command::KeepAlive { .. } => "keep-alive",
            Command::End(_) => "end",
            Command::Expire { .. } => "expire",
            Command::Enqueue { .. } => "enqueue",
            Command::Look { .. } => "look",
            Command::Undelay { .. } => "undelay",
            Command::Check(_) => "check",
        }
    }

    /// Whether it changes nothing.
    pub(crate) fn is_read(&self) -> bool {
        matches!(self, Command::Look { .. } | Command::Check(_))
    }

    /// Its content in four words; the first are different from those of other machines' operations.
    pub(crate) fn words(&self) -> [u64; 4] {
        let shared = |mode: Mode| u64::from(mode == Mode::Shared) << 8;
        match *self {
            Command::Grant { lease, older, nth, until_wall_us } => {
                [16, u64::from(older) << 32 | u64::from(nth), lease.word(), until_wall_us as u64]
            }
            Command::KeepAlive { lease, nth, until_wall_us } => [17, nth.into(), lease.word(), until_wall_us as u64],
            Command::End(lease) => [18, 0, lease.word(), 0],
            Command::Expire { lease, renewed } => [19, 0, lease.word(), renewed],
            Command::Enqueue { name, lease, number, mode } => [20 | shared(mode), name.into(), lease.word(), number.into()],
            Command::Look { name, created, mode } => [21 | shared(mode), name.into(), created, 0],
            Command::Undelay { name, since } => [22, name.into(), since, 0],
            Command::Check(shown) => [23 | shared(shown.mode), shown.name.into(), shown.generation, 0],
        }
    }
}

impl Encode for Command {
    fn encode(&self, to: &mut Encoder) {
        // No operation of another machine begins with this first byte.
        let [tag, words @ ..] = self.words();
        to.u8(tag as u8);
        to.u8((tag >> 8) as u8);
        words.into_iter().for_each(|word| to.u64(word));
    }
}

/// The result of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommandResult {
    /// The command has no result to report.
    Done,
    /// The result of a grant or keep-alive.
    Lives {
        /// The lease named in the request.
        lease: Lease,
        /// Sequence number of the keep-alive being acknowledged.
        nth: u32,
        /// True if the lease was granted or renewed, false if it has ended.
        lives: bool,
    },
    /// A lease is gone.
    Ended(Lease),
    /// An entry's position in a queue.
    Place(QueuePosition),
    /// The result of checking a sequencer.
    Checked {
        /// The sequencer that was checked.
        shown: Sequencer,
        /// True if the sequencer belongs to a current holder.
        valid: bool,
    },
}

encode_fields!(enum CommandResult {
    16 => Done,
    17 => Lives { lease, nth, lives },
    18 => Ended(lease),
    19 => Place(position),
    20 => Checked { shown, valid },
});

/// A place in a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QueuePosition {
    /// The revision of the entry, as it was asked for or is found; 0 if the lease for it is gone.
    pub created: Revision,
    /// Whether the entry exists. If its lease ended while it waited, it does not hold the lock, even with no entry ahead of it
    /// (etcd issue 11456).
    pub exists: bool,
    /// Revision of the nearest blocking entry, or [`DELAY`]; `None` if nothing blocks this entry.
    pub before: Option<Revision>,
}

encode_fields!(QueuePosition { created, exists, before });

/// The blocker reported to all waiters during a lock-delay. No entry has this revision.
pub const DELAY: Revision = 0;
