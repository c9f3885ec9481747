//! The single requests of users, as pins.

use super::{Frame, Reader};
use crate::checks::ledger::{Fate, Write};
use crate::core::message::{self, ABSENT};
use netsplit_base::{EventId, NodeId, OpId};
use netsplit_contract::keys;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{Pin, PinKind};
use netsplit_node::Outcome;
use netsplit_replicated::kv::{KvResult, Op};
use netsplit_store::core::ap::Object;
use netsplit_words::render;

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
    /// The reads and writes that the journal still has, oldest first.
    pub(super) fn latest(frame: &Frame<'a>) -> Vec<Request<'a>> {
        let operations = frame.world.history().operations();
        let ledger = &frame.checks.ledger;
        let mut requests = Vec::new();
        for record in frame.checks.journal.requests.iter() {
            let operation = &operations[record.index];
            let message::Request::Data { op, .. } = operation.request else { continue };
            requests.push(Request {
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
            });
        }
        requests
    }

    pub(super) fn key(&self) -> u32 {
        self.op.key().0
    }

    /// The request whose hue this one is drawn in. That is the request itself, except that a read which returns its user's own
    /// write shares that write's hue.
    pub(super) fn subject(&self) -> OpId {
        if let Some(object) = self.read_result()
            && let Some(version) = object.versions.last()
            && version.op.client == self.user
        {
            return version.op;
        }
        self.id
    }

    /// The copy that a read has returned.
    fn read_result(&self) -> Option<&'a Object> {
        if self.op.is_read() { self.object } else { None }
    }

    /// The copy that a read has returned, if its pin can quote it as a number. `None` for a seat, and for a missing or deleted
    /// value.
    fn number_read(&self) -> Option<&'a Object> {
        let object = self.read_result()?;
        if keys::is_seat(self.key()) || object.versions.is_empty() || object.is_deleted() {
            return None;
        }
        Some(object)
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
    /// The pin of a request: what the user asked, in a long and a short form, and what came of it.
    pub(super) fn pin(&self, request: &Request<'_>) -> Pin {
        let frame = self.frame;
        let key = request.key();
        let (template, value) = match request.op {
            Op::CompareAndSwap { expected: ABSENT, .. } if keys::is_seat(key) => ("pin.book", String::new()),
            Op::Put(..) if keys::is_seat(key) => ("pin.take", String::new()),
            Op::Put(_, value) | Op::CompareAndSwap { new: value, .. } => ("pin.put", value.to_string()),
            Op::Add(_, amount) => ("pin.add", amount.to_string()),
            Op::Delete(_) => ("pin.delete", String::new()),
            _ => match request.number_read() {
                Some(object) => ("pin.found", frame.copy_text(key, object)),
                None => ("pin.get", String::new()),
            },
        };
        let args = [("user", &*frame.name(request.user)), ("key", &keys::name(key)), ("value", &value)];
        let text = render::capital(frame.say(template, &args));
        let short = render::capital(frame.say(&format!("{template}.short"), &args));
        let pin = Pin::new(request.at_us, self.pin_kind(request), self.hue(request.subject()), text);
        Pin { answered_us: request.end_us, event: request.event, short, answer: self.result_text(request), ..pin }
    }

    /// The words for a request's result, or for the lack of one.
    fn result_text(&self, request: &Request<'_>) -> String {
        let frame = self.frame;
        if request.end_us.is_none() {
            return frame.word("waits");
        }
        let Some(object) = request.object else { return frame.lasting("no-answer", request.wait_us()) };
        if request.is_refused {
            return frame.word("refused");
        }
        if request.is_acknowledged() {
            return frame.word("acknowledged");
        }
        let mut parts = Vec::new();
        // A number is already part of the pin's main text.
        if request.number_read().is_none() {
            parts.push(frame.copy_text(request.key(), object));
        }
        if request.is_stale {
            parts.push(frame.word("stale"));
        }
        parts.join(", ")
    }

    /// The kind of marker for a request: a read, a write, or a write that its own region discarded at once for its timestamp.
    fn pin_kind(&self, request: &Request<'_>) -> PinKind {
        if request.op.is_read() {
            return PinKind::Read;
        }
        if let Some(write) = request.write
            && matches!(write.fate, Fate::Discarded { .. })
        {
            let reason = self.frame.say("discarded.at-once", &[("timestamp", &self.timestamp(&write.version))]);
            return PinKind::Discarded { reason, short: self.frame.word("discarded") };
        }
        PinKind::Write
    }
}
