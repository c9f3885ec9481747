//! Each replica's part in a request.

use crate::core::cp::{Body, Tagged};
use crate::journal::copies::{Content, Fact};
use crate::views::frame::{Frame, Request};
use netsplit_base::NodeId;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reply {
    /// No reply has counted.
    Missing,
    /// A CP read has counted this copy in its first phase.
    Found(Tagged),
    /// Any other reply that has counted.
    Counted,
}

/// The replies to a request, by replica.
pub(super) fn of(frame: &Frame<'_>, request: &Request<'_>) -> Vec<Reply> {
    let mut replies = vec![Reply::Missing; frame.config().replicas.into()];
    let found = if request.is_read() { found_copies(frame, request) } else { Vec::new() };
    if found.is_empty() {
        for replica in &request.replied {
            replies[replica.index()] = Reply::Counted;
        }
    }
    for (replica, copy) in found {
        replies[replica.index()] = Reply::Found(copy);
    }
    replies
}

/// Whether a read has begun to write its value back.
pub(super) fn writes_back(frame: &Frame<'_>, request: &Request<'_>) -> bool {
    request.is_read()
        && frame.run.checks().journal.entries().any(|entry| match &entry.fact {
            Fact::Sent(sent) => matches!(sent.content, Content::Phase(op, Body::Update(_)) if op == request.operation.op),
            _ => false,
        })
}

/// The first copies that reached a CP client, up to its quorum.
fn found_copies(frame: &Frame<'_>, request: &Request<'_>) -> Vec<(NodeId, Tagged)> {
    let end_us = request.operation.returned.as_ref().map_or(u64::MAX, |(at_us, ..)| *at_us);
    let mut sent_copies = Vec::new();
    let mut found: Vec<(NodeId, Tagged)> = Vec::new();
    for entry in frame.run.checks().journal.entries().filter(|entry| entry.at_us <= end_us) {
        match &entry.fact {
            Fact::Sent(sent) => {
                if let Content::Phase(op, Body::QueryOk(copy)) = sent.content
                    && op == request.operation.op
                {
                    sent_copies.push((sent.id, copy));
                }
            }
            Fact::Ended(id, true) => {
                let Some((_, copy)) = sent_copies.iter().find(|(sent, _)| sent == id) else { continue };
                let replica = id.place().node();
                if found.iter().all(|(earlier, _)| *earlier != replica) {
                    found.push((replica, *copy));
                }
            }
            _ => {}
        }
    }
    found.truncate(request.needs);
    found
}
