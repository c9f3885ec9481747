//! A replica as the coordinator of a request: quorums and read repair.

use super::super::message::Call;
use super::super::update::Update;
use super::super::vector::{Actor, Dot, Stamp, Vector};
use super::super::{Body, Conflicts, Node, Object, Repair, notes};
use super::report::{self, Copies};
use super::{Cause, Change, Replica};
use crate::core::count::Count;
use crate::core::decisions;
use netsplit_base::encode::{items, list};
use netsplit_base::{NodeId, Note, OpId, encode_fields};
use netsplit_node::Effects;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The timeout has this many parts. After each, the coordinator asks again and looks for stand-ins.
pub(super) const PARTS: u8 = 5;

/// A request in progress. It outlasts its answer, for read repair and hints.
#[derive(Clone, Debug)]
pub(super) struct Round {
    pub(super) key: u32,
    /// The written object, or the merge of the copies read so far.
    object: Arc<Object>,
    /// `None` for a read.
    pub(super) dot: Option<Dot>,
    pub(super) quorum: usize,
    /// The writes that a read must reflect.
    required: Vector<Actor>,
    pub(super) asked: Vec<Asked>,
    /// The replica through which the client's latest call came.
    forwarder: Option<NodeId>,
    pub(super) answered: bool,
    pub(super) waited: u8,
}

encode_fields!(Round { key, object, dot, quorum, required, asked, forwarder, answered, waited });

impl Round {
    /// The message to a replica that acts as this home.
    pub(super) fn request(&self, op: OpId, home: NodeId) -> Body {
        match self.dot {
            Some(_) => Body::Replicate { op, key: self.key, object: self.object.clone(), home },
            None => Body::Fetch { op, key: self.key },
        }
    }

    /// For each version that a read has found and `own` lacks, the first replica that has it.
    fn sources(&self, own: Option<&Arc<Object>>) -> Vec<NodeId> {
        let mut sources = Vec::new();
        for version in &self.object.versions {
            if own.is_some_and(|own| own.has(version.dot)) {
                continue;
            }
            if let Some(asked) = self.asked.iter().find(|asked| asked.has(version.dot))
                && !sources.contains(&asked.replica)
            {
                sources.push(asked.replica);
            }
        }
        sources
    }

    fn report_count(&self, op: OpId, replies: usize, is_enough: bool, out: &mut Effects<Node>) {
        let operands = [replies as u64, self.quorum as u64, is_enough.into()];
        if self.dot.is_some() {
            out.decision(&decisions::COUNTS_ACKS, operands);
        } else if replies < self.quorum || self.object.seen.includes(&self.required) {
            out.decision(&decisions::COUNTS_COPIES, operands);
        } else {
            out.decision(&decisions::MISSES_DEPENDENCY, [op.client.0.into(), (!is_enough).into()]);
        }
    }

    /// The answer and its receiver.
    fn answer(&self, op: OpId) -> (NodeId, Body) {
        let (object, dot) = (self.object.clone(), self.dot);
        match self.forwarder {
            Some(forwarder) => (forwarder, Body::Relay { op, object, dot }),
            None => (op.client, Body::Answer { n: op.n, object, dot }),
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct Asked {
    pub(super) replica: NodeId,
    /// The replica itself, unless it stands in.
    pub(super) home: NodeId,
    /// What it is known to have; `None` until it replies.
    pub(super) copy: Option<Arc<Object>>,
}

encode_fields!(Asked { replica, home, copy });

impl Asked {
    fn has(&self, dot: Dot) -> bool {
        self.copy.as_ref().is_some_and(|copy| copy.has(dot))
    }
}

/// A coordinator remembers this many writes of each client.
const REMEMBERED: usize = 128;

/// A client's writes that were applied or forwarded here.
#[derive(Clone, Debug, Default)]
pub(super) struct Applied {
    /// Requests up to this one may have been applied, so they are ignored.
    closed: Option<u32>,
    writes: BTreeMap<u32, Handled>,
}

encode_fields!(Applied { closed, writes => (list(writes.keys()), items(writes.values())) });

#[derive(Clone, Copy, Debug)]
pub(super) enum Handled {
    Written(Dot),
    Forwarded(NodeId),
}

encode_fields!(enum Handled { 0 => Forwarded(home), 1 => Written(dot) });

impl Applied {
    pub(super) fn insert(&mut self, n: u32, handled: Handled) {
        self.writes.insert(n, handled);
        if self.writes.len() > REMEMBERED {
            self.closed = self.writes.pop_first().map(|(oldest, _)| oldest);
        }
    }

    pub(super) fn close_through(&mut self, n: u32) {
        self.closed = self.closed.max(Some(n));
    }
}

impl Replica {
    /// A repeated write keeps its dot or its home, and is acknowledged again once a quorum has it.
    pub(super) fn on_call(&mut self, client: NodeId, forwarder: Option<NodeId>, call: &Arc<Call>, out: &mut Effects<Node>) {
        let (op, key, is_read) = (OpId { client, n: call.n }, call.request.key, call.request.op.is_read());
        if let Some(round) = self.rounds.get_mut(&op) {
            round.forwarder = forwarder;
            if round.answered {
                let (to, answer) = round.answer(op);
                self.send(to, answer, out);
            }
            return;
        }
        let applied = self.applied.get(&client);
        if !is_read && applied.is_some_and(|applied| Some(op.n) <= applied.closed) {
            return;
        }
        match applied.and_then(|applied| applied.writes.get(&op.n)).copied() {
            Some(Handled::Forwarded(home)) => self.send(home, Body::Forward { client, call: call.clone() }, out),
            Some(Handled::Written(dot)) => self.coordinate(op, forwarder, call, Some(dot), out),
            None if is_read || self.is_home(key) || self.config.ap.old.never_forwards => {
                self.coordinate(op, forwarder, call, None, out)
            }
            None => self.look_for_home(op, call, out),
        }
    }

    /// Begins a round. A write is applied first, unless it has an `earlier` dot.
    pub(super) fn coordinate(
        &mut self,
        op: OpId,
        forwarder: Option<NodeId>,
        call: &Call,
        earlier: Option<Dot>,
        out: &mut Effects<Node>,
    ) {
        let (key, is_read) = (call.request.key, call.request.op.is_read());
        self.silent.extend(call.silent.iter().filter(|replica| **replica != self.me.node));
        let quorum = call.request.quorum.unwrap_or(if is_read { self.config.ap.r } else { self.config.ap.w }).into();
        let dot = (!is_read).then(|| earlier.unwrap_or_else(|| self.write(op, call, out)));
        let object = if is_read { Arc::default() } else { self.stored(key, None) };
        let asked = self.ring.homes(key).map(|home| Asked { replica: home, home, copy: None }).collect();
        let required = call.dependencies.of_key(key);
        self.ask(op, Round { key, object, dot, quorum, required, asked, forwarder, answered: false, waited: 0 }, out);
    }

    fn write(&mut self, op: OpId, call: &Call, out: &mut Effects<Node>) -> Dot {
        let (key, rules, conflicts) = (call.request.key, self.config.rules, self.config.ap.conflicts);
        self.merge(op.client, key, call.context.known.clone(), out);
        let before = self.stored(key, None);
        let dot = Dot { actor: self.me, n: before.seen.get(self.me).saturating_add(1) };
        let floor = match conflicts {
            Conflicts::HybridClock => self.clock.max(call.clock),
            // A session's write must win against everything that the session has seen.
            _ if self.config.ap.sessions => call.clock,
            _ => Stamp::MIN,
        };
        let stamp = if self.config.ap.client_timestamps { call.clock } else { floor.next(self.now.wall_us) };
        let update = Update { id: op, op: call.request.op, dot, stamp, context: &call.context, dependencies: &call.dependencies };
        let intended = Arc::new(update.intended(&before, conflicts, rules));
        let after = match conflicts {
            Conflicts::Siblings => rules.after_write(&before, &call.context.known, intended.clone()),
            Conflicts::Crdt => intended.clone(),
            Conflicts::WallClock | Conflicts::HybridClock => self.merged(&before, &intended),
        };
        if out.wants_decisions() {
            report::write(key, &update, conflicts, Copies { ours: &before, theirs: &intended, after: &after }, out);
        }
        out.note(Note::new(&notes::WRITES, [key.into(), op.client.0.into()]));
        self.commit(Change { key, hint_for: None, before, after, cause: Cause::Write { op, dot, intended } }, out);
        self.applied.entry(op.client).or_default().insert(op.n, Handled::Written(dot));
        dot
    }

    /// Sends the request to every replica whose reply is missing. An unanswered read asks all, since copies may have caught up.
    fn ask(&mut self, op: OpId, mut round: Round, out: &mut Effects<Node>) {
        if self.config.ap.sloppy && !self.is_searching(&round) {
            self.add_stand_ins(&mut round);
        }
        let is_due = |asked: &&Asked| {
            (asked.copy.is_none() || round.dot.is_none()) && !(round.answered && self.silent.contains(&asked.replica))
        };
        let due: Vec<_> = round.asked.iter().filter(is_due).map(|asked| (asked.replica, round.request(op, asked.home))).collect();
        if due.is_empty() {
            return;
        }
        self.rounds.insert(op, round);
        self.deadlines.add(self.now.monotonic_us, op);
        due.into_iter().for_each(|(replica, body)| self.send(replica, body, out));
    }

    pub(super) fn count_reply(&mut self, op: OpId, from: NodeId, copy: Option<Arc<Object>>, out: &mut Effects<Node>) {
        let Some(round) = self.rounds.get_mut(&op) else { return };
        let Some(asked) = round.asked.iter_mut().find(|asked| asked.replica == from) else { return };
        if let Some(copy) = &copy {
            round.object = self.config.rules.merged(self.config.ap.conflicts, &round.object, copy);
        }
        let is_new = asked.copy.replace(copy.unwrap_or_else(|| round.object.clone())).is_none();
        let replies = round.asked.iter().filter(|asked| asked.copy.is_some()).count();
        let is_enough = match round.dot {
            Some(_) => replies >= round.quorum,
            None => self.config.rules.read_may_return(replies, round.quorum, round.object.seen.includes(&round.required)),
        };
        if out.wants_decisions() && !round.answered {
            round.report_count(op, replies, is_enough, out);
        }
        if is_new && replies == round.quorum && !is_enough {
            out.note(Note::new(&notes::WAITS, [round.key.into(), op.client.0.into()]));
        }
        if !round.answered {
            let replied = round.asked.iter().filter(|asked| asked.copy.is_some()).map(|asked| asked.replica);
            self.counts.push(Count::new(op, replied, if is_enough { replies.min(round.quorum) } else { round.quorum }));
        }
        let is_over = is_enough && replies == round.asked.len();
        if is_enough && !std::mem::replace(&mut round.answered, true) {
            if round.dot.is_none() {
                for source in round.sources(self.objects.get(&round.key)) {
                    out.note(Note::new(&notes::ANSWERS_FROM, [round.key.into(), op.client.0.into(), source.0.into()]));
                }
            }
            let (to, answer) = round.answer(op);
            self.send(to, answer, out);
        }
        if is_over && let Some(round) = self.rounds.remove(&op) {
            self.read_repair(&round, out);
        }
    }

    pub(super) fn retry(&mut self, op: OpId, out: &mut Effects<Node>) {
        if let Some(call) = self.unforwarded.remove(&op) {
            return self.coordinate_without_home(op, &call, out);
        }
        let Some(mut round) = self.rounds.remove(&op) else { return };
        self.silent.extend(round.asked.iter().filter(|asked| asked.copy.is_none()).map(|asked| asked.replica));
        round.waited += 1;
        if round.waited == PARTS || (round.answered && round.dot.is_none()) {
            self.read_repair(&round, out);
        } else {
            self.ask(op, round, out);
            self.ping_stand_ins(op, out);
        }
    }

    fn read_repair(&mut self, round: &Round, out: &mut Effects<Node>) {
        if round.dot.is_some() || !self.config.ap.read_repair || !self.config.rules.repairs(Repair::Read) {
            return;
        }
        for Asked { replica, home, copy } in &round.asked {
            if replica == home && copy.as_ref().is_some_and(|copy| *copy != round.object) {
                out.note(Note::new(&notes::READ_REPAIR, [round.key.into(), replica.0.into()]));
                self.send(*replica, Body::Repair { key: round.key, object: round.object.clone() }, out);
            }
        }
    }
}
