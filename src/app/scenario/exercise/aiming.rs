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
        Aimer {
            aims: aims.iter().filter_map(|aim| AimState::new(aim, during_us.start, run)).collect(),
            servers: run.program().map_or(0, |program| program.servers),
            during_us,
            plan: plan.clone(),
            draws: Sequence::new(plan.seed, Purpose::Nemesis, DRAWS),
            episodes: Vec::new(),
            agenda: Vec::new(),
            done: 0,
        }
    }

    /// Executes the action that is due, or else the run's next event, which may set off an aim.
    pub(super) fn step(&mut self, run: &mut dyn Run) {
        if let Some(due) = self.take_due_action(run) {
            run.advance_to(due.at_us);
            // A refused action, such as a second crash, has no effect in the replay either.
            _ = run.act(self.done, &due.action, &mut NoTrace);
            self.done += 1;
            return;
        }
        let mut signature = EventSignature::default();
        let Some(node) = run.step(&mut signature).and_then(|event| event.node()) else { return };
        if node.0 >= self.servers {
            return;
        }
        if let Some((aim, start_us)) = self.choose(&signature.signs, run.now_us()) {
            self.strike(&aim, node, start_us, run.now_us());
        }
    }

    /// The agenda's next action, unless an event of the run comes before it.
    fn take_due_action(&mut self, run: &dyn Run) -> Option<PlannedAction> {
        let action_us = self.agenda.last()?.at_us;
        let is_event_first = run.next_due_us().is_some_and(|event_us| event_us < action_us);
        if is_event_first { None } else { self.agenda.pop() }
    }

    /// The first aim that takes an event, and the time of its strike.
    fn choose(&mut self, signs: &[u64], now_us: u64) -> Option<(Aim, u64)> {
        let mut is_previous_over = true;
        for state in &mut self.aims {
            let has_turn = is_previous_over || !state.waits;
            if has_turn && let Some(aim) = state.take_event(signs, now_us, &mut self.draws) {
                return Some((aim, state.strike_us));
            }
            is_previous_over = state.is_over(now_us);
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

    /// The actions of the next strike: the aim's random fault, and then its scripted actions.
    fn episode(&self, aim: &Aim, node: NodeId, start_us: u64) -> Episode {
        let earlier_strikes = self.episodes.len() as u64;
        let end_us = self.during_us.end;
        let mut episode = Episode::new();
        if let Some(fault) = aim.written.fault {
            let random = RandomFault::new(fault, aim.written.lasts);
            let mut series = Series::aimed(random, &self.plan, self.servers, DRAWS + 1 + earlier_strikes, node);
            (episode, _) = series.episode(start_us, end_us);
        }
        for scripted in &aim.actions[node.index()] {
            let at_us = start_us.saturating_add(scripted.at_us).min(end_us);
            let action = with_larger_numbers(&scripted.action, earlier_strikes * NUMBER_STEP);
            episode.push(PlannedAction { at_us, action });
        }
        episode
    }

    /// Ends the partitions that have begun before a new one. Their own repair would also heal the new one.
    fn heal_by(&mut self, at_us: u64) {
        for episode in &mut self.episodes {
            let has_later_cut = episode.iter().any(|planned| is_cut(planned) && planned.at_us > at_us);
            if has_later_cut {
                continue;
            }
            for planned in episode {
                if heals_all(&planned.action) {
                    planned.at_us = planned.at_us.min(at_us);
                }
            }
        }
    }
}

impl AimState {
    /// `None` if the run has no events that could set the aim off.
    fn new(aim: &Aim, ready_us: u64, run: &dyn Run) -> Option<AimState> {
        let AimedFault { on, chance, times, waits, .. } = aim.written;
        let tactic = Tactic::fixed(sign(on, run)?, chance.map(|chance| chance.ppm), aim.clone());
        Some(AimState { tactic, waits, strikes_left: times.unwrap_or(u32::MAX), ready_us, strike_us: 0 })
    }

    /// Schedules a strike and returns its aim, if an event with these signs sets it off.
    fn take_event(&mut self, signs: &[u64], now_us: u64, draws: &mut Sequence) -> Option<Aim> {
        if self.strikes_left == 0 || now_us < self.ready_us {
            return None;
        }
        let aim = self.tactic.answer(signs, 0, draws)?.clone();
        let gap_us = aim.written.gap.unwrap_or_default().us;
        let after_us = aim.written.after.map_or(0, |after| draws.range(after.min.us, after.max.us));
        self.strikes_left -= 1;
        self.ready_us = now_us.saturating_add(gap_us);
        self.strike_us = now_us.saturating_add(after_us.max(1));
        Some(aim)
    }

    /// Whether its last strike has begun.
    fn is_over(&self, now_us: u64) -> bool {
        self.strikes_left == 0 && self.strike_us <= now_us
    }
}

/// A request with an amount added to each of its numbers. Any other action stays as it is.
fn with_larger_numbers(action: &Action, amount: u64) -> Action {
    let mut action = action.clone();
    if let Action::Request { operation, .. } = &mut action {
        for number in &mut operation.args {
            *number = number.saturating_add(amount);
        }
    }
    action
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
