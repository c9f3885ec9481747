//! The faults for a user's own node: a chain of moves, each aimed at a moment that the previous one has brought about.
//!
//! A move waits for a [cue](super::cues), such as the first write that a new leader acknowledges. At that moment, the absent servers
//! return, some restart, and others go away. A majority usually stays, so the service goes on and can contradict what it has
//! acknowledged. If it stalls, the chain repairs everything and waits, because a further fault might hide the cause.
//!
//! Each chain uses only a few cues and faults, as in swarm testing (Groce et al. 2012). A node need not show anything.

use super::cues::{Aim, Cue, Watcher, has_open_write};
use super::{Due, FaultPlanner};
use crate::guided::draws::Draws;
use crate::guided::nemesis::Fault;
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::NodeStatus;
use netsplit_sim::plan::{Action, DiskAct};

const MOVES_MAX: u64 = 30;

/// The servers that a move restarts or takes away.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Target {
    Nobody,
    /// The servers that are absent already.
    Absent,
    Leader,
    /// The server at which the cue occurred, or which sent the reply.
    Actor,
    /// The server whose message the actor got.
    Sender,
    /// All servers but the actor and the absent ones.
    Peers,
    Anyone,
    /// The servers that have an open write.
    Writers,
    Everyone,
}

/// In this list and the next four, an item stands as often as it should occur.
const CUES: [Cue; 12] = {
    use Cue::*;
    [Update, Update, Update, Update, Update, Reply, Election, Change, RareMessage, RareMessage, Message, EarlySend]
};
const RESTARTED: [Target; 12] = {
    use Target::*;
    [Nobody, Nobody, Nobody, Nobody, Nobody, Actor, Sender, Peers, Peers, Anyone, Writers, Everyone]
};
const REMOVED: [Target; 12] = {
    use Target::*;
    [Nobody, Absent, Leader, Leader, Leader, Leader, Leader, Actor, Actor, Actor, Sender, Anyone]
};
const OUTAGES: [Fault; 14] = {
    use Fault::*;
    [Sever, Sever, Sever, Sever, Sever, Sever, Sever, Sever, Isolate, Partition, OneWay, Hold, Crash, Pause]
};
/// The faults that come and go beside the moves.
const NOISE: [Fault; 12] = {
    use Fault::*;
    [Flaky, Flaky, Flaky, Jitter, Jitter, Echo, Mute, Lag, Drop, Duplicate, PauseMany, ClockJump]
};

/// The habits of one chain, and its state between two moves.
struct Chain {
    cues: Vec<Cue>,
    restarted: Vec<Target>,
    removed: Vec<Target>,
    outages: Vec<Fault>,
    noise: Vec<Fault>,
    /// The chances that a move has noise, that it has slow disks, and that its outage is brief.
    noise_ppm: u32,
    slow_ppm: u32,
    brief_ppm: u32,
    /// The cue that suits the last move, such as an election after the loss of a leader.
    sequel: Option<Cue>,
    /// The actions that end the faults which last until the next move.
    repairs: Vec<Action>,
    watcher: Watcher,
}

impl FaultPlanner<'_> {
    /// Whether the allowed faults include one that takes a server away.
    pub(super) fn can_aim(&self) -> bool {
        OUTAGES.iter().any(|fault| self.allowed.contains(fault))
    }

    /// Plays one chain, and then lets the rest of its time pass without faults.
    pub(super) fn play_chain(&mut self, end_us: u64) {
        self.nemesis.pace_us = 200 * MS;
        let mut chain = self.draw_chain(end_us);
        for _ in 0..MOVES_MAX {
            let Some(aim) = self.prepare_move(&mut chain) else { break };
            if chain.watcher.is_stalled(self.run()) {
                self.repair(&mut chain);
                self.await_service(&mut chain.watcher);
            } else {
                self.make_move(&mut chain, aim);
            }
        }
        self.repair(&mut chain);
        while self.next_event(end_us).is_some() {}
    }

    fn draw_chain(&mut self, end_us: u64) -> Chain {
        let (outages, noise) = (self.allowed_among(&OUTAGES), self.allowed_among(&NOISE));
        let patience_us = self.draws.one_of([2, 2, 4]) * SECOND;
        let watcher = Watcher::new(self.run(), patience_us, end_us);
        let draws = &mut self.draws;
        Chain {
            cues: some_of(&CUES, draws),
            restarted: some_of(&RESTARTED, draws),
            removed: some_of(&REMOVED, draws),
            outages: some_of(&outages, draws),
            noise: some_of(&noise, draws),
            noise_ppm: draws.one_of([0, 0, 300_000, 1_000_000]),
            slow_ppm: draws.one_of([0, 200_000, 700_000]),
            brief_ppm: draws.one_of([0, 200_000, 700_000]),
            sequel: None,
            repairs: Vec::new(),
            watcher,
        }
    }

    /// Begins the faults that set the stage for a move, and plays on to its cue. `None` at the end of the chain's time.
    fn prepare_move(&mut self, chain: &mut Chain) -> Option<Aim> {
        if self.draws.chance(chain.noise_ppm)
            && let Some(&fault) = self.draws.pick(&chain.noise)
        {
            self.strike_soon(fault);
        }
        if self.allowed.contains(&Fault::FullDisk) && self.draws.one_in(3) {
            self.strike_soon(Fault::FullDisk);
        }
        let mut cue = chain.cues[self.draws.index(chain.cues.len())];
        let mut count = self.draws.one_of([1, 1, 1, 2, 3]);
        if let Some(sequel) = chain.sequel.take().filter(|_| self.draws.one_in(3)) {
            (cue, count) = (sequel, 1);
        } else if self.allowed.contains(&Fault::SlowDisks) && self.draws.chance(chain.slow_ppm) {
            // Slow disks can make one election after another fail, so they mostly wait until the service works.
            if !self.draws.one_in(5) {
                self.await_cue(&mut chain.watcher, Cue::Reply, 1)?;
                cue = self.draws.one_of([Cue::Update, Cue::Update, Cue::Update, cue]);
            }
            self.slow_down_disks(chain);
        }
        self.await_cue(&mut chain.watcher, cue, count)
    }

    fn strike_soon(&mut self, fault: Fault) {
        let node = self.any_server();
        let wait_us = self.draws.range(0, 200 * MS);
        self.schedule(wait_us, Due::Strike(fault, node));
    }

    /// The writes of a majority outlast a reply's way to its client, but seldom a timeout.
    fn slow_down_disks(&mut self, chain: &mut Chain) {
        let usual = self.plan.disk;
        let write_us = self.hops_us(3, 6);
        let mut servers = self.servers();
        self.draws.shuffle(&mut servers);
        let spared = if self.draws.one_in(3) { 0 } else { (servers.len() - 1) / 2 };
        let mut actions = Vec::new();
        for &node in &servers[spared..] {
            actions.push((0, Action::Disk { node, act: DiskAct::Fsync(write_us, write_us) }));
            actions.push((1, Action::Disk { node, act: DiskAct::Fsync(usual.fsync_us_min, usual.fsync_us_max) }));
        }
        self.begin_until_next_move(chain, Fault::SlowDisks, actions);
    }

    fn make_move(&mut self, chain: &mut Chain, aim: Aim) {
        let restart = chain.restarted[self.draws.index(chain.restarted.len())];
        let removal = chain.removed[self.draws.index(chain.removed.len())];
        let mut restarted = self.find(restart, &chain.watcher, aim);
        let mut removed = self.find(removal, &chain.watcher, aim);
        let mut is_brief = self.draws.chance(chain.brief_ppm);
        let writers = self.find(Target::Writers, &chain.watcher, aim);
        let has_slow_disks = chain.repairs.iter().any(|action| matches!(action, Action::Disk { .. }));
        if has_slow_disks && !writers.is_empty() && !self.draws.one_in(4) {
            // The others must go on without the servers that have saved the latest records.
            removed = self.servers();
            removed.retain(|node| !writers.contains(node) && !chain.watcher.absent.contains(node));
            (restarted, is_brief) = (writers, false);
        }
        let minority = (self.server_count() - 1) / 2;
        if !removed.is_empty() && removed.len() < minority && self.draws.one_in(2) {
            removed.push(self.any_server());
        }
        removed.truncate(minority.max(1));
        let has_lost_leader = removed.contains(&chain.watcher.leader(self.run()));
        chain.sequel = Some(if has_lost_leader && !is_brief { Cue::Election } else { Cue::RareMessage });

        self.repair(chain);
        self.remove(chain, &removed, is_brief);
        self.restart(&restarted);
        let may_lose_updates = !restarted.is_empty() || self.draws.one_in(2);
        chain.watcher.note_move(if is_brief { Vec::new() } else { removed }, may_lose_updates);
    }

    fn find(&mut self, target: Target, watcher: &Watcher, aim: Aim) -> Vec<NodeId> {
        let mut servers = self.servers();
        match target {
            Target::Nobody => servers.clear(),
            Target::Absent => servers.clone_from(&watcher.absent),
            Target::Leader => servers = vec![watcher.leader(self.run())],
            Target::Actor => servers = vec![aim.actor],
            Target::Sender => servers = vec![aim.sender],
            Target::Peers => servers.retain(|node| *node != aim.actor && !watcher.absent.contains(node)),
            Target::Anyone => servers = vec![self.any_server()],
            Target::Writers => servers.retain(|node| has_open_write(self.run(), *node)),
            Target::Everyone => {}
        }
        servers
    }

    /// A brief outage loses a few messages, and ends before the others notice it.
    fn remove(&mut self, chain: &mut Chain, nodes: &[NodeId], is_brief: bool) {
        let outage = chain.outages[self.draws.index(chain.outages.len())];
        let brief_us = self.hops_us(2, 8);
        for &node in nodes {
            let mut actions = self.actions_of(outage, node);
            if is_brief {
                for (after_us, _) in actions.iter_mut().filter(|(after_us, _)| *after_us > 0) {
                    *after_us = brief_us;
                }
                self.strike_with(outage, actions);
            } else {
                self.begin_until_next_move(chain, outage, actions);
            }
        }
        if let Some(&node) = nodes.first().filter(|_| self.allowed.contains(&Fault::Drift) && !self.draws.one_in(3)) {
            let actions = self.actions_of(Fault::Drift, node);
            self.begin_until_next_move(chain, Fault::Drift, actions);
        }
    }

    /// Servers that return at once still get the messages that are under way. After a moment, they have missed some.
    fn restart(&mut self, nodes: &[NodeId]) {
        let down_us = if self.draws.one_in(2) { MS } else { self.hops_us(1, 6) };
        for &node in nodes {
            if self.allowed.contains(&Fault::Crash) && self.run().status(node) == Some(NodeStatus::Running) {
                self.strike_with(Fault::Crash, vec![(0, Action::Crash(node)), (down_us, Action::Restart { node, empty: false })]);
            }
        }
    }

    /// Begins a fault, and keeps its end for the next move.
    fn begin_until_next_move(&mut self, chain: &mut Chain, fault: Fault, actions: Vec<(u64, Action)>) {
        for (_, action) in self.begin(fault, actions, u64::MAX) {
            if !chain.repairs.contains(&action) {
                chain.repairs.push(action);
            }
        }
    }

    fn repair(&mut self, chain: &mut Chain) {
        for action in std::mem::take(&mut chain.repairs) {
            self.carry_out(Due::Action(action));
        }
        self.unproven.retain(|unproven| unproven.until_us < u64::MAX);
    }

    /// The time for a random number of messages in a row, each followed by a write.
    pub(super) fn hops_us(&mut self, least: u64, most: u64) -> u64 {
        let hop_us = self.plan.network.default.delay_us_max.saturating_add(self.plan.disk.fsync_us_max);
        hop_us.max(MS).saturating_mul(self.draws.range(least, most))
    }

    /// The number of servers that run the node. Services follow them.
    fn server_count(&self) -> usize {
        self.run().program().map_or(self.plan.cluster.servers, |program| program.servers).into()
    }

    fn servers(&self) -> Vec<NodeId> {
        (0..self.server_count() as u16).map(NodeId).collect()
    }

    pub(super) fn any_server(&mut self) -> NodeId {
        let count = self.server_count();
        self.draws.node(count)
    }
}

/// A few items of a list, or all of them.
fn some_of<T: Copy>(items: &[T], draws: &mut Sequence) -> Vec<T> {
    let mut items = items.to_vec();
    draws.shuffle(&mut items);
    items.truncate(draws.one_of([2, 4, 6, usize::MAX]));
    items
}
