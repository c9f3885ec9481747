//! The client. It has one request open at a time, and believes a result once enough replicas agree on it.

use super::node::{Node, Protocol, Timer};
use super::output::Output;
use super::request::{Reply, RequestId, SignedRequest};
use super::signature::{Key, Signers};
use super::{decisions, notes};
use netsplit_base::{NodeId, OpId, encode_fields};
use netsplit_node::{Input, Outcome};
use netsplit_raft::core::Request;
use netsplit_replicated::kv::KvResult;
use netsplit_replicated::machine::Op;
use std::collections::VecDeque;

/// The greatest number of requests that wait behind the open one.
const QUEUE_MAX: usize = 16;

#[derive(Clone, Debug)]
pub(crate) struct Client {
    key: Key,
    /// The view of the last accepted replies.
    pub(crate) view: u64,
    pub(crate) open: Option<SignedRequest>,
    /// The first reply of each replica to the open request.
    pub(crate) replies: Vec<(NodeId, Reply)>,
    /// The waiting requests with their numbers.
    pub(crate) queue: VecDeque<(u32, Request)>,
}

encode_fields!(Client { view, open, replies, queue; skip key });

impl Client {
    pub(super) fn new(key: Key) -> Client {
        Client { key, view: 0, open: None, replies: Vec::new(), queue: VecDeque::new() }
    }

    pub(super) fn handle<P: Protocol>(&mut self, config: &P::Config, input: Input<Node<P>>, out: &mut Output<'_, P>) {
        match (input, self.open) {
            (Input::Request { op, request }, _) => self.enqueue(op.n, request, out),
            (Input::Message { from, message }, Some(open)) => {
                if let Some(reply) = P::as_reply(&message).filter(|reply| reply.request == open.id()) {
                    self.on_reply(from, reply, config, out);
                }
            }
            (Input::Timer(Timer::Retry), Some(open)) => {
                out.say(&notes::CLIENT_RETRIES, [open.id().word()]);
                out.broadcast(&open.into());
                out.set_timer(Timer::Retry, P::group(config).settings.client_retry_us);
            }
            (Input::Timer(Timer::Deadline), Some(open)) => {
                out.say(&notes::CLIENT_GIVES_UP, [open.id().word()]);
                self.finish(Outcome::Unknown, out);
            }
            _ => {}
        }
        if self.open.is_none() {
            self.send_next(config, out);
        }
    }

    fn enqueue<P: Protocol>(&mut self, n: u32, request: Request, out: &mut Output<'_, P>) {
        let client = self.key.owner();
        if request.urgent {
            if self.open.is_some() {
                out.say(&notes::CLIENT_ABANDONS, [self.queue.len() as u64 + 1]);
            }
            self.finish(Outcome::Unknown, out);
            self.queue.drain(..).for_each(|(n, _)| out.effects.reply(OpId { client, n }, Outcome::Fail));
        }
        if self.queue.len() < QUEUE_MAX {
            return self.queue.push_back((n, request));
        }
        out.say(&notes::CLIENT_QUEUE_FULL, [QUEUE_MAX as u64]);
        out.effects.reply(OpId { client, n }, Outcome::Fail);
    }

    fn send_next<P: Protocol>(&mut self, config: &P::Config, out: &mut Output<'_, P>) {
        let Some((n, Request { op: Op::Kv(op), target, .. })) = self.queue.pop_front() else { return };
        let group = P::group(config);
        let id = RequestId { client: self.key.owner().0 - group.replicas, n };
        let request = *self.open.insert(SignedRequest::new(self.key, group.replicas, id, op));
        if let Some(to) = target.or(P::first_contact(config, self.view)) {
            out.say(&notes::CLIENT_SENDS, [id.word(), to.0.into()]);
            out.send(to, request.into());
        } else {
            out.say(&notes::CLIENT_SENDS_TO_ALL, [id.word()]);
            out.broadcast(&request.into());
        }
        out.set_timer(Timer::Retry, group.settings.client_retry_us);
        out.set_timer(Timer::Deadline, group.settings.client_deadline_us);
    }

    fn on_reply<P: Protocol>(&mut self, from: NodeId, reply: &Reply, config: &P::Config, out: &mut Output<'_, P>) {
        if self.replies.iter().any(|(known, _)| *known == from) {
            return;
        }
        self.replies.push((from, reply.clone()));
        let equal = || self.replies.iter().filter(|(_, other)| other.result == reply.result);
        let senders = equal().fold(Signers::default(), |all, (sender, _)| all.with(Signers::only(*sender)));
        let (label, count) = (reply.request.word(), senders.count());
        let needed = P::replies_needed(config);
        out.decision(
            &decisions::COUNTS_REPLIES,
            [label, count as u64, P::group(config).tolerated.into(), (count >= needed).into()],
        );
        if count < needed {
            let kind = if count < self.replies.len() { &notes::CLIENT_SEES_CONFLICT } else { &notes::CLIENT_COUNTS };
            return out.say(kind, [from.0.into(), label, count as u64, needed as u64]);
        }
        out.say(&notes::CLIENT_ACCEPTS, [label, senders.0]);
        // A traitor cannot raise the lowest view.
        self.view = equal().map(|(_, reply)| reply.view).min().unwrap_or(0).max(self.view);
        self.finish(Outcome::Ok(reply.result.clone()), out);
    }

    fn finish<P: Protocol>(&mut self, outcome: Outcome<KvResult>, out: &mut Output<'_, P>) {
        let Some(open) = self.open.take() else { return };
        self.replies.clear();
        out.cancel_timer(Timer::Retry);
        out.cancel_timer(Timer::Deadline);
        out.effects.reply(OpId { client: self.key.owner(), n: open.id().n }, outcome);
    }
}
