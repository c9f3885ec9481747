//! A client's view of its queue entry and its lease, in the consensus variant.

use netsplit_base::encode_fields;
use netsplit_replicated::locks::command::{DELAY, Lease, Mode, Revision};
use std::collections::VecDeque;

/// How many keep-alives are remembered.
const SIGNS_MAX: usize = 16;

/// What a client waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Step {
    /// Waiting for the lease to be granted.
    Grant,
    /// Waiting for the queue entry to be created.
    Enqueue,
    /// Waiting to learn its position in the queue.
    Look,
    /// Waiting for the entry ahead to be removed.
    Wait,
    /// Holding the lock.
    Hold,
    /// Waiting for the lease to be revoked.
    End,
}

/// A place in a queue, as its client knows it.
#[derive(Clone, Debug)]
pub struct Queueing {
    /// The lease that the queue entry belongs to.
    pub lease: Lease,
    /// Exclusive or shared.
    pub mode: Mode,
    /// What it waits for.
    pub step: Step,
    /// The revision of its entry; 0 before it has one.
    pub created: Revision,
    /// The revision of the entry ahead of it.
    pub before: Option<Revision>,
    /// How often it asked for an entry.
    pub(super) attempts: u32,
    /// When it asks again, microseconds.
    pub(super) again_us: Option<u64>,
    /// Keep-alives by number, each with when it was sent, microseconds.
    signs: VecDeque<(u32, u64)>,
    signs_sent: u32,
    /// When the next keep-alive is due, microseconds.
    pub(super) sign_us: Option<u64>,
}

encode_fields!(Queueing {
    lease, mode,
    step => *step as u8,
    created, before, attempts, again_us, signs, sign_us;
    skip signs_sent
});

impl Queueing {
    pub(super) fn new(lease: Lease, mode: Mode) -> Queueing {
        Queueing {
            lease,
            mode,
            step: Step::Grant,
            created: 0,
            before: None,
            attempts: 0,
            again_us: None,
            signs: VecDeque::new(),
            signs_sent: 0,
            sign_us: None,
        }
    }

    /// Whether it waits for a lock that is free, but delayed.
    pub fn is_delayed(&self) -> bool {
        self.step == Step::Wait && self.before == Some(DELAY)
    }

    /// Whether a keep-alive was sent that is not acknowledged.
    pub(super) fn has_open_signs(&self) -> bool {
        !self.signs.is_empty()
    }

    /// Records a sent keep-alive and returns its number.
    pub(super) fn sign(&mut self, now_us: u64) -> u32 {
        self.signs_sent = self.signs_sent.saturating_add(1);
        self.signs.push_back((self.signs_sent, now_us));
        if self.signs.len() > SIGNS_MAX {
            self.signs.pop_front();
        }
        self.signs_sent
    }

    /// When a keep-alive was sent that has been acknowledged, microseconds; earlier ones are not waited for any more.
    pub(super) fn confirmed(&mut self, nth: u32) -> Option<u64> {
        let (_, sent_us) = self.signs.iter().find(|(number, _)| *number == nth).copied()?;
        self.signs.retain(|(number, _)| *number > nth);
        Some(sent_us)
    }
}
