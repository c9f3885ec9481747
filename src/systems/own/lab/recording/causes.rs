//! The causes of a program's messages. From outside, only `in_reply_to` proves one.

use crate::Own;
use crate::core::raw::Members;
use crate::journal::{Journal, Sent};
use netsplit_base::{EventId, NodeId};
use netsplit_sim::trace::{Event, EventKind};
use netsplit_toolkit::programs::Cause;

/// The number of a link's latest messages that are searched for a request.
const SEARCHED_MAX: usize = 200;

pub(crate) fn cause(own: &Own, journal: &Journal, event: &Event) -> Option<Cause> {
    let is_program = |node: &NodeId| own.is_recorded() && node.0 < own.design.servers;
    if event.kind == EventKind::TimerFired {
        let server = event.node().filter(is_program)?;
        let sent = Vec::from_iter(journal.sent_by(event.id).take(2));
        let request = if let [(to, reply)] = sent[..] { request(journal, server, to, reply) } else { None };
        return Some(request.map_or(Cause::Guessed, Cause::Request));
    }
    let (reply, link) = (journal.sent(event.item)?, event.item.place());
    request(journal, Some(link.node()).filter(is_program)?, link.to(), reply).map(Cause::Request)
}

fn request(journal: &Journal, server: NodeId, to: NodeId, reply: &Sent) -> Option<EventId> {
    let id = Members::of(reply.message.text())?.get("in_reply_to")?;
    let has_id = |sent: &&Sent| Members::of(sent.message.text()).and_then(|body| body.get("msg_id")) == Some(id);
    let requests = journal.sent_before(to, server, reply.at_us).take(SEARCHED_MAX).filter(has_id);
    // A retry with the same id may arrive after the reply.
    requests.filter_map(|request| request.delivery).find(|delivery| *delivery < reply.cause)
}
