//! A challenge: a goal that the reader must reach in time, with only the switches and actions that its rules allow.
//!
//! The page, `netsplit run --challenge` and `verify` all judge a run with [`Compiled::attempt`].
//!
//! A run counts only if its plan equals the challenge's under some position of the switches, so a new field of `Plan` cannot
//! become a loophole. A run of another behavior version must also solve the challenge in the challenge's version.

use super::compile::Compiled;
use super::lesson::{Lesson, LessonStep};
use super::measure::Reading;
use super::schema::GoalPart;
use super::switch::Switch;
use netsplit_base::sorted;
use netsplit_contract::validate::OpenError;
use netsplit_sim::plan::{KEPT_BEHAVIOUR, Plan, Setting};
use netsplit_sim::repartition::{renewals, repartitions};
use netsplit_timeline::Session;
use netsplit_timeline::steps::End;
use netsplit_toolkit as toolkit;
use serde::{Deserialize, Serialize};

/// The rules, hints and solution of a challenge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Challenge {
    /// The allowed actions, by their names in scenario files.
    pub may: Vec<String>,
    /// The actions that are allowed a single time.
    pub once: Vec<String>,
    pub actions_max: Option<u32>,
    /// The greatest number of switches that may leave the plan's position.
    pub changes_max: Option<u32>,
    pub hints: Vec<String>,
    pub(super) solution: Option<Solution>,
    #[serde(default)]
    pub parts: Vec<Part>,
}

/// A part of the goal. Parts explain a result, and only the goal decides it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Part {
    pub written: GoalPart,
    /// For each reason, the index of an option for each switch; `None` or missing for any.
    pub(super) positions: Vec<Vec<Option<usize>>>,
}

/// How a part of the goal stands in a decided attempt.
#[derive(Clone, Copy, Debug)]
pub struct PartMark {
    pub met: bool,
    /// The index of the first reason that applies.
    pub reason: Option<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Solution {
    /// The index of an option for each switch; empty for the plan's positions.
    pub(super) options: Vec<usize>,
    pub(super) steps: Vec<LessonStep>,
}

/// A run of a challenge, as of the cursor. What happens after the goal or the time limit does not count.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    pub actions: u32,
    /// The number of switches that are not in the plan's position.
    pub changes: u32,
    pub status: AttemptStatus,
    /// The actions that are allowed a single time and are still unused.
    pub unused: Vec<String>,
    /// Whether `cut` includes the heal that makes way for it.
    pub cut_heals: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AttemptStatus {
    Open,
    Solved {
        at_us: u64,
    },
    /// The time limit has passed.
    Missed,
    /// The plan differs from the challenge's in more than its switches and its version.
    OtherPlan,
    /// The run reaches the goal in another version of its system, and its actions do not in the challenge's.
    OtherVersion,
    /// The run has an action with this name, which the rules do not allow.
    Forbidden(String),
    /// The run has this action more than once, although the rules allow it only once.
    Repeated(String),
    /// The run has an action before the challenge opens.
    TooEarly,
    TooManyActions,
    TooManyChanges,
}

/// The last plan that was replayed in a challenge's version, and whether it solved it. The page asks for the result in every frame.
#[derive(Debug, Default)]
pub struct LastReplay(Option<(Plan, bool)>);

impl Challenge {
    /// Whether `cut` includes the heal that makes way for it. That holds if a heal can end nothing but the reader's own partitions.
    fn cut_heals(&self, plan: &Plan) -> bool {
        let planned = || plan.faults.iter().map(|fault| fault.action.name());
        let mut possible = planned().chain(self.may.iter().chain(&self.once).map(String::as_str));
        planned().all(|name| name != "cut") && !possible.any(|name| matches!(name, "hold" | "clog" | "swizzle-clog"))
    }
}

impl Compiled {
    /// A challenge's solution as a lesson: the plan with its options, and its steps. `None` if there is no solution.
    pub fn solution(&self) -> Option<Compiled> {
        let Solution { options, steps } = self.lesson.challenge.as_ref()?.solution.as_ref()?;
        let mut switches = self.lesson.switches.iter().zip(options);
        let plan = Plan { interventions: Vec::new(), ..self.plan.clone() };
        let plan = switches.try_fold(plan, |plan, (switch, option)| switch.switched(*option, plan))?;
        Some(Compiled { plan, lesson: Lesson { steps: steps.clone(), challenge: None, ..self.lesson.clone() } })
    }

    /// Judges a session that has this scenario's [steps](Compiled::steps_of). `None` if the scenario is not a challenge.
    pub fn attempt(&self, session: &mut Session, last_replay: &mut LastReplay) -> Option<Attempt> {
        self.lesson.challenge.as_ref()?;
        let end = session.lesson().step_ends().pop().flatten();
        let taken = session.interventions_before(end.map(|end| end.point));
        self.attempt_until(session.plan(), end, taken, last_replay)
    }

    /// How the attempt on the session's branch ended, wherever the cursor is; `None` if it has not been played that far.
    pub fn decided_attempt(&self, session: &mut Session, last_replay: &mut LastReplay) -> Option<Attempt> {
        let end = session.lesson().findings().end(session.lesson().step_count())?;
        let taken = session.player_at(end.point)?.next_intervention();
        self.attempt_until(session.plan(), Some(end), taken, last_replay)
    }

    /// Judges each part of the goal in a run of `plan`.
    pub fn part_marks(&self, plan: &Plan, reading: &Reading<'_>) -> Vec<PartMark> {
        let is_chosen = |(option, switch): (&Option<usize>, &Switch)| option.is_none() || *option == switch.chosen(plan);
        let mark = |Part { written, positions }: &Part| PartMark {
            met: reading.holds(&written.condition),
            reason: written.reasons.iter().zip(positions).position(|(reason, options)| {
                options.iter().zip(&self.lesson.switches).all(is_chosen)
                    && reading.holds(&reason.condition)
                    && reading.fill(&reason.text).is_some()
            }),
        };
        self.lesson.challenge.iter().flat_map(|challenge| &challenge.parts).map(mark).collect()
    }

    /// Judges the first `taken` actions of a plan, whose goal has this end or is still open.
    fn attempt_until(&self, plan: Plan, end: Option<End>, taken: usize, last_replay: &mut LastReplay) -> Option<Attempt> {
        let challenge = self.lesson.challenge.as_ref()?;
        let taken = &plan.interventions[..taken];
        // The cursor may stand between a heal and its partition. If the goal does, the heal is an action of its own.
        let mut replaced = repartitions(&plan);
        replaced.retain(|range| range.end <= taken.len() || (end.is_none() && range.start < taken.len()));
        let cut_heals = challenge.cut_heals(&self.plan);
        // A cut that only comes back after the heal is no action of the reader.
        let mut renewed = renewals(&plan);
        if challenge.may.iter().chain(&challenge.once).any(|name| name == "heal") {
            replaced.retain(|range| !renewed.contains(&(range.end - 1)));
        } else {
            // Version 0.2.0 let a one-way partition replace itself, and counted that as a cut.
            renewed.retain(|n| replaced.iter().all(|range| range.end - 1 != *n));
        }
        let is_renewed = |n: &usize| renewed.contains(n);
        let is_included = |n: &usize| is_renewed(n) || (cut_heals && replaced.iter().any(|range| range.start == *n));
        let names = || (0..taken.len()).filter(|n| !is_included(n)).map(|n| taken[n].action.name());
        let unused = challenge.once.iter().filter(|once| names().all(|name| name != *once)).cloned().collect();
        let forbidden = names().find(|name| !challenge.may.iter().chain(&challenge.once).any(|allowed| allowed == name));
        let repeated = challenge.once.iter().find(|once| names().filter(|name| name == once).count() > 1);
        let is_moved = |switch: &&Switch| switch.chosen(&plan) != switch.chosen(&self.plan);
        let actions = (taken.len() - replaced.len() - (0..taken.len()).filter(is_renewed).count()) as u32;
        let changes = self.lesson.switches.iter().filter(is_moved).count() as u32;
        let in_own_version = self.in_own_version(Plan { interventions: taken.to_vec(), ..plan.clone() });
        let status = if !self.offers(&in_own_version) {
            AttemptStatus::OtherPlan
        } else if challenge.changes_max.is_some_and(|most| changes > most) {
            AttemptStatus::TooManyChanges
        } else if let Some(name) = forbidden {
            AttemptStatus::Forbidden(name.to_owned())
        } else if let Some(name) = repeated {
            AttemptStatus::Repeated(name.clone())
        } else if taken.first().is_some_and(|first| first.at.at_us < self.lesson.start_us) {
            AttemptStatus::TooEarly
        } else if challenge.actions_max.is_some_and(|most| actions > most) {
            AttemptStatus::TooManyActions
        } else {
            match end {
                None => AttemptStatus::Open,
                Some(end) if !end.met || end.point.at_us > self.lesson.end_us => AttemptStatus::Missed,
                Some(_) if versions(&plan) != versions(&self.plan) && !self.is_solved_by(in_own_version, last_replay) => {
                    AttemptStatus::OtherVersion
                }
                Some(end) => AttemptStatus::Solved { at_us: end.point.at_us },
            }
        };
        Some(Attempt { actions, changes, status, unused, cut_heals })
    }

    /// The result of a run of this plan at the challenge's time limit.
    pub(super) fn final_status(&self, plan: Plan) -> Result<AttemptStatus, OpenError> {
        let attempt = self.attempt(&mut self.played_to_limit(plan)?, &mut LastReplay::default());
        Ok(attempt.map_or(AttemptStatus::Open, |attempt| attempt.status))
    }

    pub(super) fn played_to_limit(&self, plan: Plan) -> Result<Session, OpenError> {
        let steps = self.steps_of(&plan);
        let mut session = Session::open(plan, Default::default(), toolkit::open)?;
        session.guide().set_steps(steps);
        session.seek_time(self.lesson.end_us);
        Ok(session)
    }

    fn is_solved_by(&self, plan: Plan, LastReplay(last): &mut LastReplay) -> bool {
        last.take_if(|(known, _)| *known != plan);
        let replay = || (plan.clone(), matches!(self.final_status(plan), Ok(AttemptStatus::Solved { .. })));
        last.get_or_insert_with(replay).1
    }

    /// The plan with the challenge's version of the system, which is today's unless the challenge keeps an older one.
    fn in_own_version(&self, mut plan: Plan) -> Plan {
        let runs = [Some(&mut plan.settings), plan.second.as_mut().map(|second| &mut second.settings)];
        for (settings, version) in runs.into_iter().flatten().zip(versions(&self.plan)) {
            settings.retain(|setting| setting.name != KEPT_BEHAVIOUR);
            settings.extend(version.map(|value| Setting { name: KEPT_BEHAVIOUR.to_owned(), value }));
        }
        plan
    }

    /// Whether some position of the switches gives this plan, apart from the user's actions.
    fn offers(&self, plan: &Plan) -> bool {
        let switch = |own: Plan, switch: &Switch| switch.switched(switch.chosen(plan)?, own);
        self.lesson
            .switches
            .iter()
            .try_fold(self.plan.clone(), switch)
            .is_some_and(|own| canonical(own) == canonical(plan.clone()))
    }
}

/// The old version that each run of a plan keeps; `None` for today's.
fn versions(plan: &Plan) -> Vec<Option<i64>> {
    plan.runs().iter().map(|which| plan.alone(*which).setting(KEPT_BEHAVIOUR)).collect()
}

/// A plan without the user's actions, and with one spelling of its settings and broken rules.
fn canonical(mut plan: Plan) -> Plan {
    let second_system = plan.other_system().unwrap_or(&plan.system).to_owned();
    plan.interventions.clear();
    tidy(&plan.system, &mut plan.settings, &mut plan.mutants);
    if let Some(second) = &mut plan.second {
        tidy(&second_system, &mut second.settings, &mut second.mutants);
    }
    plan
}

fn tidy(system: &str, settings: &mut Vec<Setting>, mutants: &mut [String]) {
    let known = toolkit::info(system).map_or(&[][..], |info| info.settings);
    let is_default = |setting: &Setting| known.iter().any(|known| known.name == setting.name && known.default == setting.value);
    // The last mention of a setting wins, and the sort is stable.
    settings.reverse();
    sorted::sort_by(settings, |a, b| a.name.cmp(&b.name));
    settings.dedup_by(|a, b| a.name == b.name);
    settings.retain(|setting| !is_default(setting));
    sorted::sort_by(mutants, Ord::cmp);
}
