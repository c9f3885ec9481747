//! Aims a test's faults at the server of an event, such as a new leader. Unlike the other faults, they depend on the code.
//!
//! An aim is one of the explorer's tactics, with limits. A new partition replaces the previous one. An aim's actions come before
//! all events of their microsecond, as a plan's do, so the recorded episodes replay the run.

use super::faults::Series;
use crate::schema::{AimedFault, RandomFault, Trigger};
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::{NodeId, sorted};
use netsplit_contract::run::Run;
use netsplit_search::{COMMIT, ELECTION, EventSignature, Tactic, WRITE, heals_all, sign_of};
use netsplit_sim::fault::Episode;
use netsplit_sim::plan::{Action, Plan, PlannedAction};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::program_facts;
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// The greatest number of times that aims strike in a run.
const STRIKES_MAX: usize = 200;
/// The amount by which the numbers of an aimed request grow with each strike, so that its values stay distinct.
const NUMBER_STEP: u64 = 10;
/// The id of the aims' draws, above those of the random faults.
const DRAWS: u64 = 1 << 32;

/// An aimed fault, ready to strike.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Aim {
    pub(crate) written: AimedFault,
    /// Its actions for each server as the target, with their times since the strike.
    pub(crate) actions: Vec<Vec<PlannedAction>>,
}

/// The aims of one run.
#[derive(Clone)]
pub(super) struct Aimer {
    aims: Vec<AimState>,
    /// The number of nodes that run the code. Only they are targets.
    servers: u16,
    during_us: Range<u64>,
    plan: Plan,
    draws: Sequence,
    /// The strikes so far, with their repairs.
    pub(super) episodes: Vec<Episode>,
    /// The actions of the episodes that are still to come, the earliest last.
    agenda: Vec<PlannedAction>,
    done: u32,
}

#[derive(Clone)]
struct AimState {
    tactic: Tactic<Aim>,
    /// Whether the previous aim must have made all its strikes.
    waits: bool,
    strikes_left: u32,
    /// The end of the gap after its last strike.
    ready_us: u64,
    /// The time of its last strike, which may be still to come.
    strike_us: u64,
}

impl Aimer {
    pub(super) fn new(aims: &[Aim], during_us: Range<u64>, plan: &Plan, run: &dyn Run) -> Aimer {
        let state = |aim: &Aim| {
            let AimedFault { on, chance, times, waits, .. } = aim.written;
            let tactic = Tactic::fixed(sign(on, run)?, chance.map(|chance| chance.ppm), aim.clone());
            Some(AimState { tactic, waits, strikes_left: times.unwrap_or(u32::MAX), ready_us: during_us.start, strike_us: 0 })
        };
        let (aims, draws) = (aims.iter().filter_map(state).collect(), Sequence::new(plan.seed, Purpose::Nemesis, DRAWS));
        let servers = run.program().map_or(0, |program| program.servers);
        Aimer { aims, servers, during_us, plan: plan.clone(), draws, episodes: Vec::new(), agenda: Vec::new(), done: 0 }
    }

    /// Executes the action that is due, or else the run's next event, which may set off an aim.
    pub(super) fn step(&mut self, run: &mut dyn Run) {
        if let Some(PlannedAction { at_us, action }) =
            self.agenda.pop_if(|next| run.next_due_us().is_none_or(|us| next.at_us <= us))
        {
            run.advance_to(at_us);
            // A refused action, such as a second crash, has no effect in the replay either.
            _ = run.act(self.done, &action, &mut NoTrace);
            self.done += 1;
            return;
        }
        let mut signature = EventSignature::default();
        if let Some(node) = run.step(&mut signature).and_then(|event| event.node())
            && node.0 < self.servers
            && let Some((aim, start_us)) = self.choose(&signature.signs, run.now_us())
        {
            self.strike(&aim, node, start_us, run.now_us());
        }
    }

    /// The first aim that takes an event, and the time of its strike.
    fn choose(&mut self, signs: &[u64], now_us: u64) -> Option<(Aim, u64)> {
        let mut is_previous_over = true;
        for AimState { tactic, waits, strikes_left, ready_us, strike_us } in &mut self.aims {
            let is_ready = *strikes_left > 0 && *ready_us <= now_us && (is_previous_over || !*waits);
            if is_ready && let Some(aim) = tactic.answer(signs, 0, &mut self.draws) {
                (*strikes_left, *ready_us) = (*strikes_left - 1, now_us.saturating_add(aim.written.gap.unwrap_or_default().us));
                let after_us = aim.written.after.map_or(0, |after| self.draws.range(after.min.us, after.max.us));
                *strike_us = now_us.saturating_add(after_us.max(1));
                return Some((aim.clone(), *strike_us));
            }
            is_previous_over = *strikes_left == 0 && *strike_us <= now_us;
        }
        None
    }

    fn strike(&mut self, aim: &Aim, node: NodeId, start_us: u64, now_us: u64) {
        if start_us >= self.during_us.end || self.episodes.len() >= STRIKES_MAX {
            return;
        }
        let episode = self.episode(aim, node, start_us);
        if episode.is_empty() {
            return;
        }
        if let Some(cut) = episode.iter().find(|planned| is_cut(planned)) {
            self.heal_by(cut.at_us);
        }
        self.episodes.push(episode);
        self.agenda = self.episodes.iter().flatten().filter(|planned| planned.at_us > now_us).cloned().collect();
        sorted::sort_by_key(&mut self.agenda, |planned| planned.at_us);
        self.agenda.reverse();
    }

    fn episode(&self, Aim { written, actions }: &Aim, node: NodeId, start_us: u64) -> Episode {
        let (number, end_us) = (self.episodes.len() as u64, self.during_us.end);
        let drawn = written.fault.map(|fault| {
            let random = RandomFault::new(fault, written.lasts);
            Series::aimed(random, &self.plan, self.servers, DRAWS + 1 + number, node).episode(start_us, end_us)
        });
        let scripted = actions[node.index()].iter().cloned().map(|PlannedAction { at_us, mut action }| {
            if let Action::Request { operation, .. } = &mut action {
                operation.args.iter_mut().for_each(|arg| *arg = arg.saturating_add(number * NUMBER_STEP));
            }
            PlannedAction { at_us: end_us.min(start_us.saturating_add(at_us)), action }
        });
        drawn.into_iter().flat_map(|(episode, _)| episode).chain(scripted).collect()
    }

    /// Ends the partitions that have begun before a new one. Their own repair would also heal the new one.
    fn heal_by(&mut self, at_us: u64) {
        let has_begun = |episode: &&mut Episode| episode.iter().filter(|planned| is_cut(planned)).all(|cut| cut.at_us <= at_us);
        for planned in self.episodes.iter_mut().filter(has_begun).flatten().filter(|planned| heals_all(&planned.action)) {
            planned.at_us = planned.at_us.min(at_us);
        }
    }
}

fn is_cut(planned: &PlannedAction) -> bool {
    matches!(planned.action, Action::Cut(_))
}

/// The sign of the events that set off an aim.
fn sign(trigger: Trigger, run: &dyn Run) -> Option<u64> {
    match trigger {
        Trigger::Campaigned => program_facts(run).map(|facts| sign_of(facts.campaign_note())),
        Trigger::Voted => program_facts(run).map(|facts| sign_of(facts.vote_note())),
        Trigger::Elected => Some(ELECTION),
        Trigger::Committed => Some(COMMIT),
        Trigger::Saved => Some(WRITE),
    }
}
