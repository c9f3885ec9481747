//! The single requests of users, as pins.

use super::{Frame, Reader};
use crate::base::{EventId, NodeId, OpId};
use crate::contract::keys;
use crate::drawing::frame::ViewFrame;
use crate::drawing::lanes::chart::{Pin, PinKind};
use crate::node::Outcome;
use crate::systems::region::checks::ledger::{Fate, Write};
use crate::systems::region::core::message::{self, ABSENT};
use crate::systems::replicated::kv::{KvResult, Op};
use crate::systems::store::core::ap::Object;
use crate::words::render;

/// A request that is not part of the steady traffic. Times are microseconds.
pub(super) struct Request<'a> {
    pub(super) id: OpId,
    pub(super) user: NodeId,
    pub(super) op: Op,
    pub(super) region: u8,
    pub(super) at_us: u64,
    pub(super) event: EventId,
    /// The time of the reply or the timeout.
    pub(super) end_us: Option<u64>,
    /// The copy that the reply came from.
    pub(super) object: Option<&'a Object>,
    pub(super) write: Option<&'a Write>,
    pub(super) is_refused: bool,
    pub(super) is_stale: bool,
}

impl<'a> Request<'a> {
    pub(super) fn latest(frame: &Frame<'a>) -> Vec<Request<'a>> {
        let (operations, ledger) = (frame.world.history().operations(), &frame.checks.ledger);
        let requests = frame.checks.journal.requests.iter().filter_map(|record| {
            let operation = &operations[record.index];
            let message::Request::Data { op, .. } = operation.request else { return None };
            Some(Request {
                id: operation.op,
                user: operation.op.client,
                op,
                region: record.region.unwrap_or_else(|| frame.nearest(operation.op.client)),
                at_us: operation.invoked.0,
                event: operation.invoked.1,
                end_us: operation.returned.as_ref().map(|(at_us, ..)| *at_us),
                object: record.object.as_deref(),
                write: record.write.map(|number| ledger.get(number)),
                is_refused: matches!(operation.returned, Some((.., Outcome::Ok(KvResult::Swapped(false))))),
                is_stale: record.is_stale,
            })
        });
        requests.collect()
    }

    pub(super) fn key(&self) -> u32 {
        self.op.key().0
    }

    /// The user's own write that a read has returned, or else this request.
    pub(super) fn subject(&self) -> OpId {
        let found = self.object.filter(|_| self.op.is_read()).and_then(|object| object.versions.last());
        found.map(|version| version.op).filter(|write| write.client == self.user).unwrap_or(self.id)
    }

    pub(super) fn is_acknowledged(&self) -> bool {
        !self.op.is_read() && self.object.is_some() && !self.is_refused
    }

    /// The time until the reply or the timeout; 0 before then.
    pub(super) fn wait_us(&self) -> u64 {
        self.end_us.map_or(0, |end_us| end_us - self.at_us)
    }
}

impl Reader<'_> {
    pub(super) fn pin(&self, request: &Request<'_>) -> Pin {
        let (frame, key) = (self.frame, request.key());
        let found = request.object.filter(|_| request.op.is_read());
        let is_number = found.is_some_and(|object| !keys::is_seat(key) && !object.versions.is_empty() && !object.is_deleted());
        let found = found.map(|object| frame.copy_text(key, object));
        let (verb, value) = match request.op {
            Op::CompareAndSwap { expected: ABSENT, .. } if keys::is_seat(key) => ("pin.book", String::new()),
            Op::Put(_, value) | Op::CompareAndSwap { new: value, .. } => ("pin.put", value.to_string()),
            Op::Add(_, amount) => ("pin.add", amount.to_string()),
            Op::Delete(_) => ("pin.delete", String::new()),
            _ if is_number => ("pin.found", found.clone().unwrap_or_default()),
            _ => ("pin.get", String::new()),
        };
        let args = [("user", &*frame.name(request.user)), ("key", &keys::name(key)), ("value", &value)];
        let answer = match (request.end_us, found.filter(|_| !is_number)) {
            (None, _) => frame.word("waits"),
            _ if request.object.is_none() => frame.lasting("no-answer", request.wait_us()),
            _ if request.is_refused => frame.word("refused"),
            _ if request.is_acknowledged() => frame.word("acknowledged"),
            (_, found) => found.into_iter().chain(request.is_stale.then(|| frame.word("stale"))).collect::<Vec<_>>().join(", "),
        };
        Pin {
            answered_us: request.end_us,
            event: request.event,
            short: render::capital(frame.say(&format!("{verb}.short"), &args)),
            answer,
            ..Pin::new(
                request.at_us,
                self.pin_kind(request),
                self.hue(request.subject()),
                render::capital(frame.say(verb, &args)),
            )
        }
    }

    fn pin_kind(&self, request: &Request<'_>) -> PinKind {
        match request.write {
            _ if request.op.is_read() => PinKind::Read,
            Some(write @ Write { fate: Fate::Discarded { .. }, .. }) => {
                let reason = self.frame.say("discarded.at-once", &[("timestamp", &self.timestamp(&write.version))]);
                PinKind::Discarded { reason, short: self.frame.word("discarded") }
            }
            _ => PinKind::Write,
        }
    }
}
