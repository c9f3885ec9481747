//! The checks on single replies: their shape, echoes, ids, and that requests succeed at all.

use super::{Operation, PropertyId, Step, notes};
use crate::core::message::Message;
use crate::core::table::{Table, canonical};
use crate::core::workload::{Flaw, Op, Response};
use netsplit_base::{EventId, NodeId, Note, encode_fields};
use netsplit_sim::trace::EventKind;
use std::rc::Rc;

/// The reply in which a client first received an id.
#[derive(Clone)]
struct Issued {
    server: NodeId,
    at_us: u64,
    event: EventId,
}

#[derive(Clone, Default)]
pub(super) struct Replies {
    ids: Table<Issued>,
    /// For each kind of request, whether one has succeeded; `None` until one has ended.
    updates: Option<bool>,
    reads: Option<bool>,
    releases: Option<bool>,
    commits: Option<bool>,
    listings: Option<bool>,
    /// Here a comparison that finds another value is a success.
    comparisons: Option<bool>,
}

encode_fields!(Replies {
    ids => Vec::from_iter(ids.iter().map(|(id, _)| id.as_bytes())), updates, reads, releases, commits, listings, comparisons
});

impl Replies {
    pub(super) fn returned(&mut self, step: &mut Step<'_>, operation: &Operation, response: Option<&Response>) {
        let (op, demands_updates) = (&operation.request.op, step.world.deployment().design.policy.demands_updates);
        if matches!(op, Op::Cas { .. }) && demands_updates {
            *self.comparisons.get_or_insert(false) |= response.is_some();
        }
        // A test that is too short for any update proves nothing.
        self.updates = self.updates.or(demands_updates.then_some(false));
        let kind = match op {
            Op::Release => &mut self.releases,
            Op::Commit(_) => &mut self.commits,
            Op::ListCommitted(_) => &mut self.listings,
            _ if op.is_read() => &mut self.reads,
            _ => &mut self.updates,
        };
        *kind.get_or_insert(false) |= response.is_some_and(|response| *response != Response::NotSwapped);
        match (op, response) {
            (Op::Echo(sent) | Op::EchoText(sent), Some(Response::Json(echo)))
                if *echo != canonical(&op.fields()[0].1.to_string()) =>
            {
                let kind = if matches!(op, Op::Echo(_)) { &notes::ECHOED_VIOLATED } else { &notes::ECHOED_TEXT };
                let note = Note::new(kind, [step.sender(), *sent as u64]);
                step.fail_reply(PropertyId::Echoed, note, &[operation.invoked.1]);
            }
            (Op::Generate, Some(Response::Json(id))) => self.check_id(step, id),
            _ => {}
        }
    }

    fn check_id(&mut self, step: &mut Step<'_>, id: &Rc<str>) {
        if let Some(first) = self.ids.get(id) {
            let note = Note::new(&notes::DISTINCT_IDS_VIOLATED, [step.sender(), first.server.0.into(), first.at_us]);
            return step.fail_reply(PropertyId::DistinctIds, note, &[first.event]);
        }
        self.ids.insert(id.clone(), Issued { server: step.event.peer, at_us: step.event.at_us, event: step.event.id });
    }

    /// The kind of request that has yet to succeed. Code that refuses one kind would pass the other checks for free.
    pub(super) fn open(&self) -> Option<Note> {
        let kind = match [self.updates, self.reads, self.releases] {
            all if !all.contains(&Some(true)) => &notes::REQUESTS_SUCCEED_NONE,
            [Some(false), _, Some(_)] => &notes::REQUESTS_SUCCEED_NO_ACQUIRE,
            [Some(false), ..] => &notes::REQUESTS_SUCCEED_NO_UPDATE,
            [_, Some(false), _] => &notes::REQUESTS_SUCCEED_NO_READ,
            [.., Some(false)] => &notes::REQUESTS_SUCCEED_NO_RELEASE,
            _ if [self.commits, self.listings].contains(&Some(false)) => &notes::REQUESTS_SUCCEED_NO_COMMIT,
            _ if self.comparisons == Some(false) => &notes::REQUESTS_SUCCEED_NO_CAS,
            _ => return None,
        };
        Some(Note::new(kind, []))
    }
}

/// Fails if a client has just received a message that it cannot read, and returns that message.
pub(super) fn check_shape(step: &mut Step<'_>) -> Option<Message> {
    let (flaw, message) = step.client().filter(|_| step.event.kind == EventKind::Delivered)?.flaw()?;
    let kind = match flaw {
        Flaw::NoReply => &notes::REPLY_SHAPE_NO_REPLY,
        Flaw::Type => &notes::REPLY_SHAPE_TYPE,
        Flaw::Code => &notes::REPLY_SHAPE_CODE,
        Flaw::Result(Op::Echo(_) | Op::EchoText(_)) => &notes::REPLY_SHAPE_ECHO,
        Flaw::Result(Op::Generate) => &notes::REPLY_SHAPE_ID,
        Flaw::Result(Op::ReadMessages) => &notes::REPLY_SHAPE_MESSAGES,
        Flaw::Result(Op::ReadSet) => &notes::REPLY_SHAPE_SET,
        Flaw::Result(Op::ReadCounter) => &notes::REPLY_SHAPE_SUM,
        Flaw::Result(Op::Acquire) => &notes::REPLY_SHAPE_TOKEN,
        Flaw::Result(Op::Send { .. }) => &notes::REPLY_SHAPE_OFFSET,
        Flaw::Result(Op::Poll { .. }) => &notes::REPLY_SHAPE_MSGS,
        Flaw::Result(Op::ListCommitted(_)) => &notes::REPLY_SHAPE_OFFSETS,
        Flaw::Result(Op::Txn(_)) => &notes::REPLY_SHAPE_TXN,
        Flaw::Result(_) => &notes::REPLY_SHAPE_VALUE,
    };
    step.fail_reply(PropertyId::ReplyShape, Note::new(kind, [step.sender()]), &[]);
    Some(message.clone())
}
