//! A user: it sends requests to the region that DNS names, and keeps its session until it restarts.
//!
//! The resolver renews its answer whenever the TTL ends, and keeps the old one while DNS is silent (RFC 8767). A write is repeated
//! only in the region that got it first, because another region would not recognize it.

use super::config::{Config, RESEND_US};
use super::message::{Call, Message, Reply, Request, Timer};
use super::node::Node;
use super::notes;
use netsplit_base::{NodeId, Note, OpId, encode_fields};
use netsplit_node::{Effects, Input, Outcome};
use netsplit_replicated::kv::{KvResult, Op};
use netsplit_router::core::config::Config as Routing;
use netsplit_router::core::message as routing;
use netsplit_store::core::ap::{Actor, Dot, Vector};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A user.
#[derive(Clone, Debug)]
pub(crate) struct User {
    config: Arc<Config>,
    /// The region in the latest DNS answer.
    region: Option<NodeId>,
    open: Vec<Open>,
    sessions: BTreeMap<u32, Session>,
    /// The call that the latest input completed.
    answered: Option<(Arc<Call>, Arc<Reply>)>,
    /// The newest generated write that has ended, and whether it got a reply. The story tells only of changes in that.
    newest_end: Option<(u32, bool)>,
}

encode_fields!(User { region, open, sessions; skip config, answered, newest_end });

/// A call without a reply. Times are microseconds on the user's clock.
#[derive(Clone, Debug)]
struct Open {
    call: Arc<Call>,
    /// The only region that may get the call.
    target: Option<NodeId>,
    since_us: u64,
    due_us: u64,
    attempts: u32,
    is_generated: bool,
}

encode_fields!(Open { call, target, since_us, due_us, attempts; skip is_generated });

impl Open {
    /// Whether the end of this call is no news, given that of the newest generated write.
    fn is_routine(&self, has_reply: bool, newest_end: &mut Option<(u32, bool)>) -> bool {
        if !self.is_generated {
            return false;
        }
        let n = self.call.id.n;
        let is_overtaken = newest_end.is_some_and(|(newest, _)| newest > n);
        self.call.op.is_read() || is_overtaken || newest_end.replace((n, has_reply)).is_some_and(|(_, had)| had == has_reply)
    }
}

/// The user's knowledge of one key.
#[derive(Clone, Debug, Default)]
struct Session {
    token: Vector<Actor>,
    read: Vec<Dot>,
}

encode_fields!(Session { token, read });

impl User {
    pub(super) fn new(config: Arc<Config>) -> User {
        User { config, region: None, open: Vec::new(), sessions: BTreeMap::new(), answered: None, newest_end: None }
    }

    pub(crate) fn region(&self) -> Option<NodeId> {
        self.region
    }

    pub(crate) fn answered(&self) -> Option<&(Arc<Call>, Arc<Reply>)> {
        self.answered.as_ref()
    }

    pub(super) fn handle(&mut self, now_us: u64, input: Input<Node>, out: &mut Effects<Node>) {
        self.answered = None;
        match input {
            Input::Started { .. } | Input::Timer(Timer::Resolve) => {
                out.send(Routing::DNS, Message::Routing(routing::Message::Query { resolver: 0 }));
                return out.set_timer(Timer::Resolve, RESEND_US, RESEND_US);
            }
            Input::Message { message: Message::Routing(routing::Message::Answer { regions, ttl_us, .. }), .. } => {
                out.set_timer(Timer::Resolve, ttl_us.max(RESEND_US), ttl_us.max(RESEND_US));
                regions.iter().take(1).for_each(|region| self.move_to(self.config.node(region), out));
            }
            Input::Request { op: id, request: Request::Data { op, target, is_generated } } => {
                out.note(Note::new(&notes::REQUESTS, [op.key().0.into()]));
                self.begin(now_us, id, op, target, is_generated);
            }
            Input::Message { from, message: Message::Reply(reply) } => self.finish(now_us, from, reply, out),
            _ => {}
        }
        self.send_due(now_us, out);
    }

    fn move_to(&mut self, region: NodeId, out: &mut Effects<Node>) {
        if let Some(old) = self.region.replace(region).filter(|old| *old != region) {
            out.note(Note::new(&notes::MOVES, [old.0.into(), region.0.into()]));
        }
    }

    fn begin(&mut self, now_us: u64, id: OpId, op: Op, target: Option<NodeId>, is_generated: bool) {
        let Session { token, read } = self.sessions.get(&op.key().0).cloned().unwrap_or_default();
        let call = Arc::new(Call { id, op, token, read });
        self.open.push(Open { call, target, since_us: now_us, due_us: now_us, attempts: 0, is_generated });
    }

    /// Sends the calls that are new or due again, and gives up those that have timed out.
    fn send_due(&mut self, now_us: u64, out: &mut Effects<Node>) {
        let (region, timeout_us) = (self.region, self.config.settings.timeout_us);
        self.open.retain_mut(|open| {
            let deadline_us = open.since_us + timeout_us;
            if now_us >= deadline_us {
                give_up(open, open.is_routine(false, &mut self.newest_end), out);
                return false;
            }
            match open.target.or(region) {
                None => open.due_us = deadline_us,
                Some(region) if open.attempts == 0 || open.due_us <= now_us => {
                    out.send(region, Message::Call(open.call.clone()));
                    open.target = if open.call.op.is_read() { open.target } else { Some(region) };
                    open.due_us = deadline_us.min(now_us + RESEND_US);
                    open.attempts += 1;
                }
                Some(_) => {}
            }
            true
        });
        match self.open.iter().map(|open| open.due_us - now_us).min() {
            Some(after_us) => out.set_timer(Timer::Retry, after_us, after_us),
            None => out.cancel_timer(Timer::Retry),
        }
    }

    fn finish(&mut self, now_us: u64, region: NodeId, reply: Arc<Reply>, out: &mut Effects<Node>) {
        let Some(at) = self.open.iter().position(|open| open.call.id == reply.id) else { return };
        let is_routine = self.open[at].is_routine(true, &mut self.newest_end);
        let Open { call, since_us, .. } = self.open.remove(at);
        let session = self.sessions.entry(call.op.key().0).or_default();
        if self.config.settings.has_sessions {
            session.token.join(&reply.object.seen);
        }
        if call.op.is_read() {
            session.read = reply.object.versions.iter().map(|version| version.dot).collect();
        }
        let note = reply_note(call.op.key().0.into(), region.0.into(), now_us - since_us, &reply);
        out.note(notes::routine_if(is_routine, note));
        out.reply(call.id, Outcome::Ok(reply.result.clone()));
        self.answered = Some((call, reply));
    }
}

fn give_up(open: &Open, is_routine: bool, out: &mut Effects<Node>) {
    let has_no_effect = open.call.op.is_read() || open.attempts == 0;
    let (kind, outcome) =
        if has_no_effect { (&notes::REQUEST_FAILS, Outcome::Fail) } else { (&notes::WRITE_UNKNOWN, Outcome::Unknown) };
    out.note(notes::routine_if(is_routine, Note::new(kind, [open.call.op.key().0.into()])));
    out.reply(open.call.id, outcome);
}

fn reply_note(key: u64, region: u64, after_us: u64, reply: &Reply) -> Note {
    let executor = reply.executor.0.into();
    match &reply.result {
        KvResult::Done | KvResult::Swapped(true) => Note::new(&notes::ACKNOWLEDGED, [key, region, after_us]),
        KvResult::Swapped(false) => Note::new(&notes::CONDITION_FAILS, [key, region, after_us]),
        KvResult::Value(None) => Note::new(&notes::READS_NOTHING, [key, region, executor]),
        KvResult::Value(Some(values)) => match values[..] {
            [value] => Note::new(&notes::READS, [key, region, value, executor]),
            _ => Note::new(&notes::READS_SIBLINGS, [key, region, values.len() as u64, executor]),
        },
    }
}
