//! The checks on single replies: their shape, echoes, ids, and that requests succeed at all.

use super::{Operation, PropertyId, Step, notes};
use crate::base::{Chunked, Encoder, EventId, NodeId, Note, encode_fields};
use crate::sim::trace::EventKind;
use crate::systems::own::core::workload::{Flaw, Op, Response};

/// An id that a client has received.
#[derive(Clone)]
struct Issued {
    fingerprint: u128,
    server: NodeId,
    at_us: u64,
    event: EventId,
}

encode_fields!(Issued { fingerprint; skip server, at_us, event });

#[derive(Clone, Default)]
pub(super) struct Replies {
    ids: Chunked<Issued>,
    /// For each of three kinds of requests, whether one has succeeded; `None` until one has ended.
    updates: Option<bool>,
    reads: Option<bool>,
    releases: Option<bool>,
}

encode_fields!(Replies { ids, updates, reads, releases });

impl Replies {
    pub(super) fn returned(&mut self, step: &mut Step<'_>, operation: &Operation, response: Option<&Response>) {
        let op = operation.request.op;
        let kind = match op {
            Op::Release => &mut self.releases,
            _ if op.is_read() => &mut self.reads,
            _ => &mut self.updates,
        };
        *kind.get_or_insert(false) |= response.is_some_and(|response| *response != Response::NotSwapped);
        match (op, response) {
            (Op::Echo(sent), Some(Response::Json(echo))) if **echo != sent.to_string() => {
                let note = Note::new(&notes::ECHOED_VIOLATED, [step.sender(), sent as u64]);
                step.fail_reply(PropertyId::Echoed, note, &[operation.invoked.1]);
            }
            (Op::Generate, Some(Response::Json(id))) => self.check_id(step, id),
            _ => {}
        }
    }

    fn check_id(&mut self, step: &mut Step<'_>, id: &str) {
        let mut bytes = Encoder::new();
        bytes.text(id);
        let fingerprint = bytes.fingerprint().0;
        if let Some(first) = self.ids.iter().find(|issued| issued.fingerprint == fingerprint) {
            let note = Note::new(&notes::DISTINCT_IDS_VIOLATED, [step.sender(), first.server.0.into(), first.at_us]);
            return step.fail_reply(PropertyId::DistinctIds, note, &[first.event]);
        }
        self.ids.push(Issued { fingerprint, server: step.event.peer, at_us: step.event.at_us, event: step.event.id });
    }

    /// The kind of request that has yet to succeed. Code that refuses one kind would pass the other checks for free.
    pub(super) fn open(&self) -> Option<Note> {
        let kind = match [self.updates, self.reads, self.releases] {
            all if !all.contains(&Some(true)) => &notes::REQUESTS_SUCCEED_NONE,
            [Some(false), _, Some(_)] => &notes::REQUESTS_SUCCEED_NO_ACQUIRE,
            [Some(false), ..] => &notes::REQUESTS_SUCCEED_NO_UPDATE,
            [_, Some(false), _] => &notes::REQUESTS_SUCCEED_NO_READ,
            [.., Some(false)] => &notes::REQUESTS_SUCCEED_NO_RELEASE,
            _ => return None,
        };
        Some(Note::new(kind, []))
    }
}

/// Fails if a client has just received a message that it cannot read.
pub(super) fn check_shape(step: &mut Step<'_>) {
    let client = step.client().filter(|_| step.event.kind == EventKind::Delivered);
    let kind = match client.and_then(|client| client.flaw()) {
        None => return,
        Some(Flaw::NoReply) => &notes::REPLY_SHAPE_NO_REPLY,
        Some(Flaw::Type) => &notes::REPLY_SHAPE_TYPE,
        Some(Flaw::Code) => &notes::REPLY_SHAPE_CODE,
        Some(Flaw::Result(Op::Echo(_))) => &notes::REPLY_SHAPE_ECHO,
        Some(Flaw::Result(Op::Generate)) => &notes::REPLY_SHAPE_ID,
        Some(Flaw::Result(Op::ReadMessages)) => &notes::REPLY_SHAPE_MESSAGES,
        Some(Flaw::Result(Op::ReadSet)) => &notes::REPLY_SHAPE_SET,
        Some(Flaw::Result(Op::ReadCounter)) => &notes::REPLY_SHAPE_SUM,
        Some(Flaw::Result(Op::Acquire)) => &notes::REPLY_SHAPE_TOKEN,
        Some(Flaw::Result(_)) => &notes::REPLY_SHAPE_VALUE,
    };
    step.fail_reply(PropertyId::ReplyShape, Note::new(kind, [step.sender()]), &[]);
}
