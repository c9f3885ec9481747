//! Draws a test's faults from a seed. They do not depend on the code, so all solutions meet the same ones.

use super::Test;
use crate::schema::{FaultKind, RandomFault, Span};
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::{MS, SECOND};
use netsplit_sim::fault::{Episode, Fault};
use netsplit_sim::plan::{Action, Channel, ChannelPatch, ChannelRule, ClockAct, Plan, PlannedAction, Selector};

/// The defaults of a random fault.
const LASTS_US: (u64, u64) = (500 * MS, 2 * SECOND);
const GAP_US: (u64, u64) = (200 * MS, SECOND);
const CHANCE_PPM: u32 = 300_000;
const REORDER_US: u64 = 300 * MS;
/// The greatest number of times that one random fault strikes in a run.
const EPISODES_MAX: usize = 200;

/// The faults of a test in a run of this plan, whose first `servers` nodes run the code. All scripted ones are one episode.
pub(super) fn episodes(test: &Test, plan: &Plan, servers: u16) -> Vec<Episode> {
    let mut episodes = Vec::from_iter((!test.scripted.is_empty()).then(|| test.scripted.clone()));
    let channel_faults = test.random.iter().filter(|random| random.fault.has_chance()).count()
        + test.scripted.iter().filter(|planned| matches!(planned.action, Action::Channel(_))).count()
        + test.aims.len();
    for (n, &random) in (0..).zip(&test.random) {
        let mut series = Series {
            random,
            servers: (0..servers).map(NodeId).collect(),
            usual: (channel_faults > 1).then_some(plan.network.default),
            draws: Sequence::new(plan.seed, Purpose::Nemesis, n << 8 | random.fault as u64),
            first_victim: Some(NodeId((plan.seed.wrapping_add(n) % u64::from(servers.max(1))) as u16)),
        };
        episodes.extend(series.within(test.during_us.start, test.during_us.end));
    }
    episodes.extend((!test.aims.is_empty()).then(|| vec![last_repair(test)]));
    episodes
}

/// The action that ends a test's period of faults. It tells the plan when aimed faults are over, before it has them.
pub(super) fn last_repair(test: &Test) -> PlannedAction {
    PlannedAction { at_us: test.during_us.end, action: Action::Heal(Vec::new()) }
}

/// The episodes of one random fault.
pub(super) struct Series {
    random: RandomFault,
    servers: Vec<NodeId>,
    /// The channel that a repair restores, if resetting all channels would also end another fault.
    usual: Option<Channel>,
    draws: Sequence,
    /// The server that is hit first. Seeds take turns, so that a few of them cover all servers.
    first_victim: Option<NodeId>,
}

impl Series {
    /// A series whose first episode strikes this server.
    pub(super) fn aimed(random: RandomFault, plan: &Plan, servers: u16, id: u64, victim: NodeId) -> Series {
        Series {
            random,
            servers: (0..servers).map(NodeId).collect(),
            usual: Some(plan.network.default),
            draws: Sequence::new(plan.seed, Purpose::Nemesis, id),
            first_victim: Some(victim),
        }
    }

    fn within(&mut self, start_us: u64, end_us: u64) -> Vec<Episode> {
        let mut episodes = Vec::new();
        // A long gap must not leave a run without the fault.
        let mut at_us = start_us + self.duration_us(self.random.gap, GAP_US) % (end_us - start_us).max(1);
        while at_us < end_us && episodes.len() < EPISODES_MAX {
            let (episode, until_us) = self.episode(at_us, end_us);
            episodes.push(episode);
            at_us = until_us.saturating_add(self.duration_us(self.random.gap, GAP_US));
        }
        episodes
    }

    /// The next episode, and the time of its repair, which is `end_us` at the latest.
    pub(super) fn episode(&mut self, at_us: u64, end_us: u64) -> (Episode, u64) {
        let lasts_us = self.duration_us(self.random.lasts, LASTS_US);
        let fault = self.strike(lasts_us);
        let until_us = if fault.repair.is_empty() { at_us } else { end_us.min(at_us.saturating_add(lasts_us)) };
        (fault.during(at_us, until_us), until_us)
    }

    /// A duration in whole milliseconds, at least one.
    fn duration_us(&mut self, span: Option<Span>, default_us: (u64, u64)) -> u64 {
        let (min_us, max_us) = span.map_or(default_us, |span| (span.min.us, span.max.us));
        self.draws.range(min_us / MS, max_us / MS).max(1) * MS
    }

    fn strike(&mut self, lasts_us: u64) -> Fault {
        let node = self.first_victim.take().or_else(|| self.draws.pick(&self.servers).copied()).unwrap_or_default();
        match self.random.fault {
            FaultKind::Loss | FaultKind::Duplicate | FaultKind::Reorder => {
                let ppm = self.random.chance.map_or(CHANCE_PPM, |chance| chance.ppm);
                let faulty = Channel {
                    loss_ppm: ppm,
                    duplicate_ppm: ppm,
                    reorder_ppm: ppm,
                    reorder_us_max: self.random.reorder_by.map_or(REORDER_US, |by| by.us),
                    ..Channel::default()
                };
                let repair = self.usual.map_or(Action::ResetChannels, |usual| self.channel(usual));
                Fault { begin: vec![self.channel(faulty)], repair: vec![repair] }
            }
            FaultKind::Partition => self.split(node, self.servers.len() / 2),
            FaultKind::Isolate => self.split(node, 1),
            FaultKind::Crash => Fault::crash(&[node]),
            FaultKind::CrashAll => Fault::crash(&self.servers),
            FaultKind::Pause => Fault::pause(&[node]),
            FaultKind::ClockJump => {
                Fault { begin: vec![Action::Clock { node, act: ClockAct::Jump(-(lasts_us as i64)) }], repair: Vec::new() }
            }
        }
    }

    /// The action that gives the links between servers this fault's part of a channel.
    fn channel(&self, like: Channel) -> Action {
        let is = |kind| self.random.fault == kind;
        let set = ChannelPatch {
            delay_us: None,
            loss_ppm: is(FaultKind::Loss).then_some(like.loss_ppm),
            duplicate_ppm: is(FaultKind::Duplicate).then_some(like.duplicate_ppm),
            reorder_ppm: is(FaultKind::Reorder).then_some(like.reorder_ppm),
            reorder_us_max: is(FaultKind::Reorder).then_some(like.reorder_us_max),
        };
        let select = Selector { from: self.servers.clone(), to: self.servers.clone(), ..Selector::default() };
        Action::Channel(ChannelRule { select, set })
    }

    /// A partition with `size` servers on the side of `node`.
    fn split(&mut self, node: NodeId, size: usize) -> Fault {
        let mut near: Vec<NodeId> = self.servers.iter().copied().filter(|other| *other != node).collect();
        self.draws.shuffle(&mut near);
        near.truncate(size.saturating_sub(1));
        near.push(node);
        Fault::split(&self.servers, &near)
    }
}
