//! A replica as the coordinator of a request: quorums, stand-ins and read repair.

use super::super::message::{Call, encode_copy};
use super::super::update::Update;
use super::super::vector::{Actor, Dot, Stamp, Vector};
use super::super::{Body, Conflicts, Node, Object, Repair, notes};
use super::{Cause, Change, Replica};
use crate::base::{Encode, Encoder, NodeId, Note, OpId};
use crate::contract::core::Effects;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The timeout has this many parts. After each, the coordinator asks again and looks for stand-ins.
pub(super) const PARTS: u8 = 5;

/// A request in progress. It outlasts its answer, for read repair and hints.
#[derive(Clone, Debug)]
pub(super) struct Round {
    key: u32,
    /// The written object, or the merge of the copies read so far.
    object: Arc<Object>,
    /// `None` for a read.
    dot: Option<Dot>,
    quorum: usize,
    /// The writes that a read must reflect.
    required: Vector<Actor>,
    asked: Vec<Asked>,
    answered: bool,
    waited: u8,
}

#[derive(Clone, Debug)]
struct Asked {
    replica: NodeId,
    /// The replica itself, unless it stands in.
    home: NodeId,
    /// What it is known to have; `None` until it replies.
    copy: Option<Arc<Object>>,
}

/// A coordinator remembers this many writes of each client.
const REMEMBERED: usize = 128;

/// A client's writes that were applied here.
#[derive(Clone, Debug, Default)]
pub(super) struct Applied {
    /// Requests up to this one may have been applied, so they are ignored.
    closed: Option<u32>,
    dots: BTreeMap<u32, Dot>,
}

impl Applied {
    fn insert(&mut self, n: u32, dot: Dot) {
        self.dots.insert(n, dot);
        if self.dots.len() > REMEMBERED {
            self.closed = self.dots.pop_first().map(|(oldest, _)| oldest);
        }
    }

    pub(super) fn close_through(&mut self, n: u32) {
        self.closed = self.closed.max(Some(n));
    }
}

impl Replica {
    /// A repeated write keeps its dot, and is acknowledged again once a quorum has it.
    pub(super) fn coordinate(&mut self, client: NodeId, call: &Call, out: &mut Effects<Node>) {
        let (op, key, is_read) = (OpId { client, n: call.n }, call.request.key, call.request.op.is_read());
        if let Some(round) = self.rounds.get(&op) {
            if round.answered {
                self.send(client, Body::Answer { n: op.n, object: round.object.clone(), dot: round.dot }, out);
            }
            return;
        }
        let applied = self.applied.get(&client);
        if !is_read && applied.is_some_and(|applied| Some(op.n) <= applied.closed) {
            return;
        }
        let earlier = applied.and_then(|applied| applied.dots.get(&op.n)).copied();
        self.silent.extend(call.silent.iter().filter(|replica| **replica != self.me.node));
        let quorum = call.request.quorum.unwrap_or(if is_read { self.config.ap.r } else { self.config.ap.w }).into();
        let dot = (!is_read).then(|| earlier.unwrap_or_else(|| self.write(op, call, out)));
        let object = if is_read { Arc::default() } else { self.stored(key, None) };
        let asked = self.ring.homes(key).map(|home| Asked { replica: home, home, copy: None }).collect();
        let required = call.dependencies.of_key(key);
        self.ask(op, Round { key, object, dot, quorum, required, asked, answered: false, waited: 0 }, out);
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
        let stamp = floor.next(self.now.wall_us);
        let update = Update { id: op, op: call.request.op, dot, stamp, context: &call.context, dependencies: &call.dependencies };
        let intended = Arc::new(update.intended(&before, conflicts, rules));
        let after = match conflicts {
            Conflicts::Siblings => rules.after_write(&before, &call.context.known, intended.clone()),
            Conflicts::Crdt => intended.clone(),
            Conflicts::WallClock | Conflicts::HybridClock => self.merged(&before, &intended),
        };
        out.note(Note::new(&notes::WRITES, [key.into(), op.client.0.into()]));
        self.commit(Change { key, hint_for: None, before, after, cause: Cause::Write { op, dot, intended } }, out);
        self.applied.entry(op.client).or_default().insert(op.n, dot);
        dot
    }

    /// Sends the request to every replica whose reply is missing. An unanswered read asks all, since copies may have caught up.
    fn ask(&mut self, op: OpId, mut round: Round, out: &mut Effects<Node>) {
        if self.config.ap.sloppy {
            self.add_stand_ins(&mut round);
        }
        let (key, written) = (round.key, round.dot.map(|_| round.object.clone()));
        let is_due = |asked: &&Asked| {
            (asked.copy.is_none() || written.is_none()) && !(round.answered && self.silent.contains(&asked.replica))
        };
        let due: Vec<_> = round.asked.iter().filter(is_due).map(|asked| (asked.replica, asked.home)).collect();
        if due.is_empty() {
            return;
        }
        self.rounds.insert(op, round);
        self.deadlines.add(self.now.monotonic_us, op);
        for (replica, home) in due {
            let body = written.clone().map_or(Body::Fetch { op, key }, |object| Body::Replicate { op, key, object, home });
            self.send(replica, body, out);
        }
    }

    /// A write gets a stand-in for every silent home. A read gets only as many as its quorum lacks.
    fn add_stand_ins(&self, round: &mut Round) {
        let is_alive = |asked: &&Asked| asked.copy.is_some() || !self.silent.contains(&asked.replica);
        for home in self.ring.homes(round.key) {
            let mut alive = round.asked.iter().filter(is_alive);
            if (round.dot.is_none() && alive.clone().count() >= round.quorum) || alive.any(|asked| asked.home == home) {
                continue;
            }
            let unasked = self.ring.stand_ins(round.key).filter(|other| round.asked.iter().all(|asked| asked.replica != *other));
            if let Some(replica) = unasked.min_by_key(|other| (self.silent.contains(other), *other != self.me.node)) {
                round.asked.push(Asked { replica, home, copy: None });
            }
        }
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
        if is_new && replies == round.quorum && !is_enough {
            out.note(Note::new(&notes::WAITS, [round.key.into(), op.client.0.into()]));
        }
        let is_over = is_enough && replies == round.asked.len();
        if is_enough && !std::mem::replace(&mut round.answered, true) {
            let answer = Body::Answer { n: op.n, object: round.object.clone(), dot: round.dot };
            self.send(op.client, answer, out);
        }
        if is_over && let Some(round) = self.rounds.remove(&op) {
            self.read_repair(&round, out);
        }
    }

    pub(super) fn retry(&mut self, op: OpId, out: &mut Effects<Node>) {
        let Some(mut round) = self.rounds.remove(&op) else { return };
        self.silent.extend(round.asked.iter().filter(|asked| asked.copy.is_none()).map(|asked| asked.replica));
        round.waited += 1;
        if round.waited == PARTS || (round.answered && round.dot.is_none()) {
            self.read_repair(&round, out);
        } else {
            self.ask(op, round, out);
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

impl Encode for Applied {
    fn encode(&self, to: &mut Encoder) {
        to.option(self.closed.as_ref());
        to.list(self.dots.keys());
        to.list(self.dots.values());
    }
}

impl Encode for Round {
    fn encode(&self, to: &mut Encoder) {
        encode_copy(self.key, &self.object, to);
        to.option(self.dot.as_ref());
        to.len(self.quorum);
        to.put(&self.required);
        to.len(self.asked.len());
        for asked in &self.asked {
            to.put(&asked.replica);
            to.put(&asked.home);
            to.option(asked.copy.as_deref());
        }
        to.bool(self.answered);
        to.u8(self.waited);
    }
}
