//! A client's writes to the resource, from the expiry check to the reply.

use super::config::Config;
use super::decisions;
use super::message::{Message, Token};
use super::notes;
use super::role::Role;
use super::session::{Session, SessionEvent};
use netsplit_base::{LocalTime, Note, OpId, encode_fields};
use netsplit_node::{Effects, Outcome};
use netsplit_replicated::locks::command::Sequencer;

/// What a holder is to write.
#[derive(Clone, Copy, Debug)]
pub(super) struct Write {
    pub(super) op: OpId,
    pub(super) value: u64,
    /// Whether to release the lock when the reply arrives.
    pub(super) then_release: bool,
}

/// A write that the resource has not answered.
#[derive(Clone, Copy, Debug)]
pub(super) struct Open {
    pub(super) op: OpId,
    pub(super) token: Token,
    value: u64,
    until_us: u64,
    /// Whether to release the lock when the reply arrives.
    pub(super) then_release: bool,
}

encode_fields!(Open { op => op.n, token, until_us, then_release; skip value });

/// Pending writes, in the order they were sent.
#[derive(Clone, Debug, Default)]
pub(super) struct Writes(Vec<Open>);

encode_fields!(Writes(open));

impl Writes {
    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    /// The value of the pending write that was sent `back` writes before the latest one.
    pub(super) fn value(&self, back: usize) -> Option<u64> {
        self.0.iter().rev().nth(back).map(|write| write.value)
    }

    /// A holder writes, if it is one by its own clock; with sequencers it shows which lock it holds.
    pub(super) fn send(
        &mut self,
        config: &Config,
        session: &Session,
        Write { op, value, then_release }: Write,
        now: LocalTime,
        out: &mut Effects<Role>,
    ) -> Option<SessionEvent> {
        let (key, token, fence) = (session.key, session.token, session.fence);
        let left_us = session.valid_for_us(now.monotonic_us);
        let may_write = config.rules.may_write(left_us);
        out.decision(&decisions::CHECKS_LOCK, [left_us, may_write.into()]);
        if !may_write {
            out.note(Note::new(&notes::WRITES_NOT, [u64::from(key)]));
            out.reply(op, Outcome::Fail);
            return None;
        }
        let until_us = now.monotonic_us.saturating_add(config.deadline_us);
        self.0.push(Open { op, token, value, until_us, then_release });
        let place = session.place.as_ref().filter(|_| config.consensus.sequencers);
        let shown = place.map(|place| Sequencer { name: key, mode: place.mode, generation: place.created });
        out.note(match shown {
            Some(shown) => Note::new(&notes::WRITES_SHOWING, [value, u64::from(key), shown.generation]),
            None => Note::new(&notes::WRITES, [value, u64::from(key), fence]),
        });
        out.send(config.resource(), Message::Write { seq: op.n, key, token, fence, value, shown });
        Some(SessionEvent::Wrote(key, token))
    }

    /// The write with this number is answered.
    pub(super) fn take(&mut self, seq: u32) -> Option<Open> {
        let at = self.0.iter().position(|write| write.op.n == seq)?;
        Some(self.0.remove(at))
    }

    /// Removes and returns the writes past their deadline.
    pub(super) fn take_late(&mut self, now_us: u64) -> Vec<Open> {
        let (late, waiting) = self.0.iter().copied().partition(|write| write.until_us <= now_us);
        self.0 = waiting;
        late
    }

    /// The earliest deadline, in microseconds.
    pub(super) fn next_us(&self) -> Option<u64> {
        self.0.iter().map(|write| write.until_us).min()
    }
}
