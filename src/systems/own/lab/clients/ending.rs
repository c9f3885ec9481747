//! The requests with which an open-ended run ends. The action `finish` stops the generated ones.
//!
//! The clients share out the keys. For each of its keys, a client needs a *round*: one request of each verb, all of which succeed in
//! a row at one server. After a failure it repeats the round at the next server, because a follower may ignore its requests. When all
//! rounds are over, the clients read every key from every server.
//!
//! Each request carries its place in this order, so a client's last one decides its next.

use super::final_turns;
use crate::Own;
use crate::checks::{Operation, calls};
use crate::core::design::{Design, Workload};
use crate::core::node::Node;
use crate::core::txn::TxnStep;
use crate::core::workload::{Op, Probe, Request, Response};
use crate::requests;
use netsplit_base::{NodeId, sorted};
use netsplit_sim::World;
use netsplit_sim::kernel::Process;

/// The least number of requests in a round. Fewer would not notice a server that drops every second one.
const ROUND_MIN: usize = 3;

/// The end of a run, from the latest action `finish` onward.
#[derive(Debug)]
pub(crate) struct Ending {
    pub(crate) at_us: u64,
    /// The keys of all earlier requests. A workload without keys has one.
    keys: Vec<u32>,
    round: Vec<&'static str>,
}

/// A client's part in the ending.
#[derive(Clone, Copy)]
enum Stage {
    /// It has rounds left. The next request has this place, and goes to this server.
    Rounds(Probe, NodeId),
    /// It has made its rounds, and this many final reads.
    Reads(u32),
    /// The time for recovery has passed since this moment, and then its round has failed at every server.
    Stuck { since_us: u64 },
    /// It is crashed or paused.
    Stopped,
}

impl Ending {
    pub(crate) fn begin(world: &World<Own>) -> Ending {
        let mut keys = Vec::new();
        for operation in world.history().operations().iter() {
            match &operation.request.op {
                Op::Txn(steps) => keys.extend(steps.iter().map(TxnStep::key)),
                op => keys.extend(op.key()),
            }
        }
        sorted::sort_by(&mut keys, Ord::cmp);
        keys.dedup();
        if keys.is_empty() {
            keys.push(0);
        }
        Ending { at_us: world.kernel().now_us(), keys, round: round_of(world) }
    }

    /// The request of a client's `n`-th turn, unless the client has to wait or is done.
    pub(crate) fn take_turn(&self, world: &World<Own>, client: NodeId, n: u32) -> Option<Request> {
        if world.history().latest(client).any(|operation| operation.returned.is_none()) || world.kernel().now_us() == self.at_us {
            return None;
        }
        match self.stage(world, client) {
            Stage::Rounds(probe, server) => {
                Some(Request { op: self.round_op(world, client, probe, n), target: Some(server), probe: Some(probe) })
            }
            Stage::Reads(count) if !self.has_rounds_left(world) => self.final_read(world, client, count),
            _ => None,
        }
    }

    /// Whether no client will send another request, and none waits for a reply.
    pub(crate) fn is_over(&self, world: &World<Own>) -> bool {
        let is_done = |client| match self.stage(world, client) {
            Stage::Rounds(..) => false,
            Stage::Reads(count) => self.final_read(world, client, count).is_none(),
            Stage::Stuck { .. } | Stage::Stopped => true,
        };
        let waits = |client| world.history().latest(client).any(|operation| operation.returned.is_none());
        clients(world).all(|client| is_done(client) && (!waits(client) || world.process(client) != Process::Running))
    }

    /// Whether every client has made all its rounds.
    pub(crate) fn has_succeeded(&self, world: &World<Own>) -> bool {
        clients(world).all(|client| matches!(self.stage(world, client), Stage::Reads(_)))
    }

    /// If a client has given up, the start of the time that the service had for its round.
    pub(crate) fn stuck_since_us(&self, world: &World<Own>, client: NodeId) -> Option<u64> {
        if let Stage::Stuck { since_us } = self.stage(world, client) { Some(since_us) } else { None }
    }

    fn stage(&self, world: &World<Own>, client: NodeId) -> Stage {
        let Own { design, timing, .. } = world.deployment();
        if world.process(client) != Process::Running {
            return Stage::Stopped;
        }
        let Some((last, probe)) = self.last_probe(world, client) else {
            let first = Probe { round: 0, step: 0, misses: 0, since_us: self.at_us };
            return Stage::Rounds(first, NodeId(number(world, client) as u16 % design.servers));
        };
        let rounds = self.rounds(world, client);
        if probe.round >= rounds {
            return Stage::Reads(probe.round - rounds + 1);
        }
        let server = last.request.target.unwrap_or_default();
        // The first release only frees a lock that the client may still hold.
        let may_fail = design.workload == Workload::Lock && probe.step == 0;
        if calls::response(last).is_none() && !may_fail {
            let is_overdue = last.invoked.0 >= probe.since_us + timing.recovery_us;
            let misses = probe.misses + u16::from(is_overdue);
            if misses == design.servers {
                return Stage::Stuck { since_us: probe.since_us };
            }
            return Stage::Rounds(Probe { step: 0, misses, ..probe }, next_server(world, server));
        }
        if usize::from(probe.step) + 1 < self.round.len() {
            return Stage::Rounds(Probe { step: probe.step + 1, ..probe }, server);
        }
        if probe.round + 1 == rounds {
            return Stage::Reads(0);
        }
        Stage::Rounds(Probe { round: probe.round + 1, step: 0, misses: 0, since_us: last.invoked.0 }, server)
    }

    /// The client's request that has returned last, if that belongs to this ending.
    fn last_probe<'a>(&self, world: &'a World<Own>, client: NodeId) -> Option<(&'a Operation, Probe)> {
        let last = world.history().latest(client).next().filter(|last| last.returned.is_some() && last.invoked.0 > self.at_us)?;
        Some((last, last.request.probe?))
    }

    fn has_rounds_left(&self, world: &World<Own>) -> bool {
        clients(world).any(|client| matches!(self.stage(world, client), Stage::Rounds(..)))
    }

    /// The number of a client's rounds. If there are few keys, several clients have the same one.
    fn rounds(&self, world: &World<Own>, client: NodeId) -> u32 {
        let own_keys = self.keys.len().saturating_sub(number(world, client)).div_ceil(world.deployment().design.clients.into());
        own_keys.max(1) as u32
    }

    fn round_op(&self, world: &World<Own>, client: NodeId, probe: Probe, n: u32) -> Op {
        let design = &world.deployment().design;
        let key = self.keys[share(world, client, probe.round) % self.keys.len()];
        let mut value = design.turn_number(client, n) as i64 + 1;
        match design.workload {
            Workload::GCounter | Workload::PnCounter => value = 1 + value % 5,
            // The generated values of each key count from 1.
            Workload::Kafka | Workload::TxnListAppend | Workload::TxnRwRegister => {
                value += i64::from(design.options.max_writes_per_key);
            }
            _ => {}
        }
        // A `cas` expects the value that the client has just written, and a commit has the offset that it has just received.
        let previous = match self.last_probe(world, client).map(|(last, _)| (&last.request.op, calls::response(last))) {
            Some((Op::Write { value, .. }, _)) => *value,
            Some((_, Some(Response::Number(number)))) => *number,
            _ => 0,
        };
        match self.round[usize::from(probe.step)] {
            "read" => read(design, key),
            "list" => Op::ListCommitted([key].into()),
            "commit" => Op::Commit([(key, previous)].into()),
            verb => requests::op(design, verb, key, previous, value),
        }
    }

    /// The request that follows `count` final reads of a client. Sets and counters have final reads of their own.
    fn final_read(&self, world: &World<Own>, client: NodeId, count: u32) -> Option<Request> {
        let design = &world.deployment().design;
        let probe = Probe { round: self.rounds(world, client) + count, step: 0, misses: 0, since_us: world.kernel().now_us() };
        if design.workload == Workload::Kafka {
            return self.final_poll(world, client, probe, count == 0);
        }
        if !design.workload.has_keys() || !self.round.contains(&"read") {
            return None;
        }
        let (pair, servers) = (share(world, client, count), usize::from(design.servers));
        let op = read(design, *self.keys.get(pair / servers)?);
        Some(Request { op, target: Some(NodeId((pair % servers) as u16)), probe: Some(probe) })
    }

    /// A consumer polls until it has seen every acknowledged message, or none for the time of a recovery.
    fn final_poll(&self, world: &World<Own>, client: NodeId, mut probe: Probe, is_first: bool) -> Option<Request> {
        let Node::Client(core) = world.core(client) else { return None };
        let mut server = core.own_server;
        if !is_first {
            let (last, earlier) = self.last_probe(world, client)?;
            probe.since_us = earlier.since_us.max(core.final_polls.progress_us);
            if last.invoked.0 >= probe.since_us + world.deployment().timing.recovery_us {
                return None;
            }
            server = last.request.target?;
            if calls::response(last).is_none() {
                server = next_server(world, server);
            }
        }
        Some(Request { op: final_turns::op(world, client)?, target: Some(server), probe: Some(probe) })
    }
}

/// The verbs of a round. It reads first, so that no write hides a lost value.
fn round_of(world: &World<Own>) -> Vec<&'static str> {
    let workload = world.deployment().design.workload;
    let mut verbs = match workload {
        Workload::Lock => vec!["release", "acquire", "release"],
        Workload::Kafka => vec!["poll", "list", "send", "commit"],
        Workload::TxnListAppend | Workload::TxnRwRegister => vec!["read", "txn"],
        _ => {
            let mix = world.plan().workload.generator.as_ref().map_or(&[][..], |generator| &generator.mix);
            let mut verbs = requests::verbs(workload).to_vec();
            verbs.retain(|verb| mix.iter().any(|(mixed, weight)| mixed == verb && *weight > 0));
            let place_of_read = verbs.iter().position(|verb| *verb == "read").unwrap_or(0);
            if place_of_read > 0 {
                verbs[..=place_of_read].rotate_right(1);
            }
            verbs
        }
    };
    while (1..ROUND_MIN).contains(&verbs.len()) {
        verbs.push(verbs[0]);
    }
    verbs
}

fn read(design: &Design, key: u32) -> Op {
    if design.workload.has_transactions() {
        return Op::Txn([TxnStep::new(design.workload == Workload::TxnListAppend, key, None)].into());
    }
    requests::op(design, "read", key, 0, 0)
}

fn clients(world: &World<Own>) -> impl Iterator<Item = NodeId> + use<> {
    let cluster = world.plan().cluster;
    (0..cluster.clients).map(move |number| cluster.client(number))
}

/// A client's number, from 0.
fn number(world: &World<Own>, client: NodeId) -> usize {
    usize::from(client.0 - world.deployment().design.first_client())
}

/// The place of a client's `n`-th item in a list that the clients share out in turns.
fn share(world: &World<Own>, client: NodeId, n: u32) -> usize {
    world.deployment().design.turn_number(client, n)
}

fn next_server(world: &World<Own>, server: NodeId) -> NodeId {
    NodeId((server.0 + 1) % world.deployment().design.servers)
}
