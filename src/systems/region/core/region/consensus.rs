//! Strong consistency: Raft orders all reads and writes of three regions, and each region executes them in that order.
//!
//! A witness is a full member of the log, and may lead it. It only gets no calls from users.

use super::{ReplyTo, Table};
use crate::core::config::Config;
use crate::core::database::{Execution, Write, result};
use crate::core::decisions;
use crate::core::message::{Call, Message, Record, Reply, Timer};
use crate::core::node::Node;
use netsplit_base::time::MS;
use netsplit_base::{LocalTime, NodeId, OpId, encode_fields};
use netsplit_node::{Effects, Input, Slot};
use netsplit_raft::core::{self as raft, Command, Server};
use netsplit_replicated::kv::Op;
use netsplit_store::core::ap::{Actor, Conflicts, Stamp};
use std::sync::Arc;

const TIMERS: [(Timer, raft::Timer); 3] = [
    (Timer::Election, raft::Timer::Election),
    (Timer::Heartbeat, raft::Timer::Heartbeat),
    (Timer::CheckQuorum, raft::Timer::CheckQuorum),
];

/// The leader announces each further stretch of this many entries that all regions have.
const TRIM_STEP: u64 = 64;

/// The author of every version, since all regions must compute the same copies.
const LOG: Actor = Actor { node: NodeId(0), epoch: 1 };

/// A region's member of the log.
#[derive(Clone, Debug)]
pub(super) struct Consensus {
    raft: Server,
    /// The calls that this leader has put into the log and not answered yet.
    waiting: Vec<(OpId, ReplyTo)>,
    /// The index of the latest announcement that this region has made.
    trimmed: u64,
}

encode_fields!(Consensus { raft, waiting, trimmed });

impl Consensus {
    /// A member with timeouts for round trips of up to half a second. The first region times out first, so it usually leads.
    pub(super) fn new(at: u8, config: &Config) -> Consensus {
        let (least_ms, most_ms) = if at == 0 { (1_000, 1_400) } else { (2_000, 3_000) };
        let timing = raft::Config {
            election_timeout_us_min: least_ms * MS,
            election_timeout_us_max: most_ms * MS,
            heartbeat_us: 250 * MS,
            ..raft::Config::default()
        };
        let voters = config.regions().iter().map(|region| config.node(region)).collect();
        Consensus { raft: Server::without_machine(config.node(at), voters, Arc::new(timing)), waiting: Vec::new(), trimmed: 0 }
    }

    pub(super) fn raft(&self) -> &Server {
        &self.raft
    }

    pub(super) fn start(&mut self, now: LocalTime, records: Vec<Record>, table: &mut Table, out: &mut Effects<Node>) {
        let slot = |record| if let Record::Raft(record) = record { Some(Slot::Intact(record)) } else { None };
        self.step(now, Input::Started { disk: records.into_iter().filter_map(slot).collect() }, table, out);
    }

    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Node>, table: &mut Table, out: &mut Effects<Node>) {
        let input = match input {
            Input::Message { message: Message::Trim(index), .. } => return self.raft.forget_before(index),
            Input::Message { from, message: Message::Raft(message) } => Some(Input::Message { from, message }),
            Input::Timer(timer) => TIMERS.iter().find(|(own, _)| *own == timer).map(|(_, inner)| Input::Timer(*inner)),
            Input::Persisted(write) => Some(Input::Persisted(write)),
            _ => None,
        };
        input.into_iter().for_each(|input| self.step(now, input, table, out));
    }

    /// Puts a call into the log, unless it is waiting there.
    pub(super) fn propose(&mut self, call: &Call, reply_to: ReplyTo, out: &mut Effects<Node>) {
        if let Some(waiting) = self.waiting.iter_mut().find(|(id, _)| *id == call.id) {
            waiting.1 = reply_to;
            return;
        }
        self.waiting.push((call.id, reply_to));
        out.decision(&decisions::PROPOSES, [call.id.client.0.into()]);
        let mut inner = out.inside();
        self.raft.propose_for(call.id, call.op.into(), &mut inner);
        adopt(inner, out);
    }

    fn step(&mut self, now: LocalTime, input: Input<raft::Node>, table: &mut Table, out: &mut Effects<Node>) {
        let (applied, mut inner) = (self.raft.last_applied(), out.inside());
        self.raft.handle(now, input, &mut inner);
        adopt(inner, out);
        for index in applied + 1..=self.raft.last_applied() {
            let Some(Command::Client { client, seq, op }) = self.raft.log().get(index).map(|entry| entry.command) else {
                continue;
            };
            let id = OpId { client, n: seq };
            out.decision(&decisions::EXECUTES, [index, client.0.into()]);
            let condition_held = execute(index, id, op, table);
            let reply_to = self.waiting.iter().position(|(other, _)| *other == id).map(|at| self.waiting.remove(at).1);
            if let Some((reply_to, held)) = reply_to.zip(condition_held) {
                let object = table.database.get(op.key().0);
                reply_to.send(Reply { id, result: result(op, &object, held), object, executor: self.raft.id() }, None, out);
            }
        }
        if self.raft.is_leader() { self.trim(out) } else { self.waiting.clear() }
    }

    /// Lets all regions forget the entries that all of them have.
    fn trim(&mut self, out: &mut Effects<Node>) {
        let followers = self.raft.voters().without(self.raft.id());
        let saved = |follower| self.raft.progress(follower).map_or(0, |progress| progress.match_index);
        let index = followers.iter().map(saved).fold(self.raft.commit_index().min(self.raft.persisted_index()), u64::min);
        if index >= self.trimmed + TRIM_STEP {
            self.trimmed = index;
            self.raft.forget_before(index);
            followers.iter().for_each(|follower| out.send(follower, Message::Trim(index)));
        }
    }
}

fn adopt(mut inner: Effects<raft::Node>, out: &mut Effects<Node>) {
    let own_timer = |timer| TIMERS.iter().find(|(_, inner)| *inner == timer).map(|(own, _)| *own);
    out.adopt(&mut inner, Message::Raft, Record::Raft, own_timer);
}

/// Executes a committed operation, with its index as the timestamp. Returns whether its condition held, if that is still known.
fn execute(index: u64, id: OpId, op: Op, table: &mut Table) -> Option<bool> {
    match table.database.execution(id) {
        _ if op.is_read() => Some(true),
        Execution::Done { condition_held } => Some(condition_held),
        Execution::Forgotten => None,
        Execution::New => {
            let write = Write { id, op, actor: LOG, stamp: Stamp { wall_us: index.cast_signed(), count: 0 }, read: &[] };
            let intended = write.intended(&table.database.get(op.key().0), Conflicts::HybridClock);
            let condition_held = intended.map(|(version, object)| table.store(op.key().0, object, Some(version))).is_some();
            table.database.remember(id, condition_held);
            Some(condition_held)
        }
    }
}
