//! A client: picks a coordinator, fails over, and keeps its session until it restarts.

use super::deadlines::Deadlines;
use super::message::Call;
use super::update::Context;
use super::vector::{Dependencies, Dot, Stamp};
use super::{Body, Conflicts, Message, Node, Object, Request, Response, Ring, StoreConfig, notes};
use crate::core::decisions;
use crate::core::request::Op;
use netsplit_base::encode::list;
use netsplit_base::{LocalTime, NodeId, Note, OpId, encode_fields};
use netsplit_node::{Effects, Input, Outcome};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The timeout has this many parts. After the first the client pings all replicas, and after each further one it asks again.
const PARTS: u8 = 4;

/// A client of the AP store.
#[derive(Clone, Debug)]
pub struct Client {
    id: NodeId,
    config: Arc<StoreConfig>,
    open: BTreeMap<u32, Open>,
    deadlines: Deadlines<u32>,
    /// Replicas that did not answer a ping, and have sent nothing since.
    silent: BTreeSet<NodeId>,
    contexts: BTreeMap<u32, Context>,
    /// With session guarantees: the writes that every later read must reflect.
    dependencies: Dependencies,
    clock: Stamp,
    last_answer: Option<(Arc<Object>, Option<Dot>)>,
}

encode_fields!(Client {
    open => list(open.values()),
    deadlines, silent,
    contexts => (list(contexts.keys()), list(contexts.values())),
    dependencies, clock;
    skip id, config, last_answer
});

#[derive(Clone, Debug)]
struct Open {
    call: Arc<Call>,
    coordinator: NodeId,
    waited: u8,
    /// Replicas that have not answered this request's ping.
    pinged: BTreeSet<NodeId>,
}

encode_fields!(Open { call, coordinator, waited, pinged });

impl Client {
    pub(super) fn new(id: NodeId, config: Arc<StoreConfig>) -> Client {
        Client {
            id,
            deadlines: Deadlines::new(config.timeout_us / u64::from(PARTS)),
            config,
            open: BTreeMap::new(),
            silent: BTreeSet::new(),
            contexts: BTreeMap::new(),
            dependencies: Dependencies::default(),
            clock: Stamp::MIN,
            last_answer: None,
        }
    }

    /// The object and the write's dot, if the latest input answered a request.
    pub(crate) fn last_answer(&self) -> Option<&(Arc<Object>, Option<Dot>)> {
        self.last_answer.as_ref()
    }

    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        let now_us = now.monotonic_us;
        self.last_answer = None;
        match input {
            Input::Request { op, request } => self.call(now, op.n, request, out),
            Input::Message { from, message } => {
                self.silent.remove(&from);
                match message.0 {
                    Body::Answer { n, object, dot } => self.finish(from, n, object, dot, out),
                    _ => self.open.values_mut().for_each(|open| _ = open.pinged.remove(&from)),
                }
            }
            Input::Timer(_) => self.deadlines.take_due(now_us).into_iter().for_each(|n| self.retry(now_us, n, out)),
            Input::Started { .. } | Input::Persisted(_) | Input::WriteFailed(_) => {}
        }
        self.deadlines.arm(now_us, |n| self.open.contains_key(n), out);
    }

    /// Client n starts at replica n. It prefers replicas that answer, and among those the key's homes.
    fn coordinator(&self, request: Request) -> NodeId {
        let ring = Ring::new(&self.config);
        let rank = |replica: &NodeId| (self.silent.contains(replica), !ring.is_home(*replica, request.key));
        request.target.or_else(|| ring.walk(self.id.0.into()).min_by_key(rank)).unwrap_or_default()
    }

    fn call(&mut self, now: LocalTime, n: u32, request: Request, out: &mut Effects<Node>) {
        let config = &self.config.ap;
        if config.client_timestamps && !request.op.is_read() {
            let exceeds_seen = config.sessions || config.conflicts == Conflicts::HybridClock;
            self.clock = if exceeds_seen { self.clock } else { Stamp::MIN }.next(now.wall_us);
        }
        let replaces = !config.conflicts.by_clock() && !matches!(request.op, Op::Add(_) | Op::Subtract(_) | Op::Insert(_));
        let context = self.contexts.get(&request.key).filter(|_| !request.op.is_read() && (replaces || config.sessions));
        let context = context.cloned().unwrap_or_default();
        let call = Arc::new(Call {
            n,
            request,
            context,
            dependencies: self.dependencies.clone(),
            clock: self.clock,
            silent: Vec::new(),
        });
        let coordinator = self.coordinator(request);
        out.decision(&decisions::PICKS_COORDINATOR, [request.key.into(), coordinator.0.into()]);
        out.send(coordinator, Message(Body::Call(call.clone())));
        self.open.insert(n, Open { call, coordinator, waited: 0, pinged: BTreeSet::new() });
        self.deadlines.add(now.monotonic_us, n);
    }

    fn retry(&mut self, now_us: u64, n: u32, out: &mut Effects<Node>) {
        let Some(mut open) = self.open.remove(&n) else { return };
        let request = open.call.request;
        open.waited += 1;
        if open.waited == PARTS {
            return self.give_up(n, request, out);
        }
        if open.waited > 1 {
            self.silent.extend(&open.pinged);
            // Two coordinators may both apply a write. That would count an addition twice, or reorder a session's writes.
            let repeatable =
                request.op.is_read() || !(self.config.ap.sessions || matches!(request.op, Op::Add(_) | Op::Subtract(_)));
            let next = self.coordinator(request);
            if repeatable && open.pinged.contains(&open.coordinator) && !self.silent.contains(&next) {
                let kind = if request.op.is_read() { &notes::FAILS_OVER } else { &notes::WRITES_AGAIN };
                out.note(Note::new(kind, [open.coordinator.0.into(), next.0.into()]));
                open.coordinator = next;
            }
            let call = Call { silent: open.pinged.iter().copied().collect(), ..Call::clone(&open.call) };
            out.send(open.coordinator, Message(Body::Call(Arc::new(call))));
        } else if request.target.is_none() {
            open.pinged.extend((0..self.config.replicas).map(NodeId));
            open.pinged.iter().for_each(|replica| out.send(*replica, Message(Body::Ping)));
        }
        self.open.insert(n, open);
        self.deadlines.add(now_us, n);
    }

    fn give_up(&self, n: u32, request: Request, out: &mut Effects<Node>) {
        let outcome = if request.op.is_read() { Outcome::Fail } else { self.config.rules.unanswered_write() };
        let kind = match outcome {
            Outcome::Ok(_) => &notes::ASSUMES_SUCCESS,
            Outcome::Fail => &notes::READ_FAILS,
            Outcome::Unknown => &notes::WRITE_UNKNOWN,
        };
        out.note(Note::new(kind, [request.key.into()]));
        out.reply(OpId { client: self.id, n }, outcome);
    }

    fn finish(&mut self, from: NodeId, n: u32, object: Arc<Object>, dot: Option<Dot>, out: &mut Effects<Node>) {
        let Some(open) = self.open.remove(&n) else { return };
        let Request { key, op, .. } = open.call.request;
        let context = self.contexts.entry(key).or_default();
        context.known = self.config.rules.merged(self.config.ap.conflicts, &context.known, &object);
        let was_read = |dot: &Dot| (op.is_read() && object.has(*dot)) || context.read.contains(dot);
        context.read = context.known.versions.iter().map(|version| version.dot).filter(was_read).collect();
        self.clock = self.clock.max(object.latest());
        if self.config.ap.sessions {
            self.dependencies.add(key, &object.seen);
            self.dependencies.join(&object.dependencies);
        }
        let response = object.answer(op);
        out.note(answer_note(key.into(), from.0.into(), &response));
        self.last_answer = Some((object, dot));
        out.reply(OpId { client: self.id, n }, Outcome::Ok(response));
    }
}

fn answer_note(key: u64, from: u64, response: &Response) -> Note {
    match response {
        Response::Done => Note::new(&notes::ACKNOWLEDGED, [key, from]),
        Response::OtherType => Note::new(&notes::READS_OTHER_TYPE, [key, from]),
        Response::Values(values) => match values[..] {
            [] => Note::new(&notes::READS_NOTHING, [key, from]),
            [value] => Note::new(&notes::READS, [key, from, value]),
            _ => Note::new(&notes::READS_SIBLINGS, [key, from, values.len() as u64]),
        },
        Response::ValuesAndTombstone(values) => Note::new(&notes::READS_SIBLINGS, [key, from, values.len() as u64 + 1]),
        Response::Sum(sum) => Note::new(&notes::READS, [key, from, sum.cast_unsigned()]),
        Response::Members(members) => Note::new(&notes::READS_ENTRIES, [key, from, members.len() as u64]),
        Response::Fields(fields) => Note::new(&notes::READS_ENTRIES, [key, from, fields.len() as u64]),
    }
}
