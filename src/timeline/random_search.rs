//! Searches the possible continuations of a run for a property violation.
//! Deprecated: use `search::Explorer`.
//!
//! A continuation, or *trial*, is a list of interventions that a [`Plan`] can express, so it can be shared, replayed and shrunk.
//! Trials run in a fixed order, and each depends only on its number and the run so far. The same moment therefore gives
//! the same search on any machine and with any slice size.
//!
//! - Trial 0 is the branch's own continuation.
//! - Odd trials only [redraw](Action::Redraw) the random delays, timeouts and losses.
//! - Even trials also add faults from the [nemesis], alternating between a whole schedule and just its first few faults, which
//!   are easier to understand.
//!
//! The faults are those that any networked system must tolerate: nodes that crash and restart with their disk, pause or slow
//! down; lost, delayed, duplicated, reordered or held messages; and partitions. Disk faults occur only if the plan already has
//! some. Clocks are left alone, because each system assumes different bounds. No fault is injected that no protocol claims to
//! survive.

use crate::player::{Player, Stepped};
use crate::session::Session;
use netsplit_base::random::{Purpose, Sequence, mix};
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::Status;
use netsplit_sim::nemesis;
use netsplit_sim::plan::{Action, Intervention, Moment, Plan};
use netsplit_sim::trace::NoTrace;
use netsplit_sim::traitor::{Behavior, SILENT, TraitorAct};

/// Maximum number of events of one trial.
const EVENTS_MAX: u64 = 3_000;
/// Maximum length of one trial in virtual time, microseconds.
const LENGTH_US_MAX: u64 = 20 * SECOND;
/// Maximum number of faults in a trial that uses only the start of a schedule.
const FEW_FAULTS_MAX: u64 = 4;

/// The total limits of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Maximum number of trials.
    pub runs: u64,
    /// Maximum number of events. A trial that has begun still runs to its end.
    pub events: u64,
}

/// A trial that violates a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// All interventions from the start of the run to the violation.
    pub script: Vec<Intervention>,
    /// The property's id.
    pub property: &'static str,
    /// Number of events up to and including the violating event.
    pub position: u64,
    /// Time of the violation, microseconds.
    pub at_us: u64,
}

/// How a search ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// A violation was found.
    Failure(Failure),
    /// The limits were reached without a violation. The search can continue with higher limits.
    Exhausted,
}

/// The faults that a search has injected, summed over its trials, and how far ahead it has looked.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Tried {
    /// Nodes crashed.
    pub crashes: u64,
    /// Nodes paused or slowed down.
    pub pauses: u64,
    /// Partitions of any shape.
    pub partitions: u64,
    /// Changes that make links lose, delay, duplicate, reorder or hold messages.
    pub link_faults: u64,
    /// Disk faults; zero unless the run has some of its own.
    pub disk_faults: u64,
    /// The length of the longest trial in virtual time, microseconds.
    pub ahead_us: u64,
}

impl Tried {
    fn count(&mut self, action: &Action) {
        match action {
            Action::Crash(_) => self.crashes += 1,
            Action::Pause(_) | Action::Slow { service_us: 1.., .. } => self.pauses += 1,
            Action::Cut(_) => self.partitions += 1,
            Action::Channel(_) | Action::Clog { .. } | Action::SwizzleClog { .. } | Action::Hold(_) => self.link_faults += 1,
            Action::Disk { .. } => self.disk_faults += 1,
            Action::Restart { .. }
            | Action::Resume(_)
            | Action::Slow { .. }
            | Action::Heal(_)
            | Action::ResetChannels
            | Action::Release(_)
            | Action::Message { .. }
            | Action::Clock { .. }
            | Action::Request { .. }
            | Action::Choose(_)
            | Action::Redraw(_)
            | Action::StopDrawing
            | Action::System { .. }
            | Action::Traitor { .. } => {}
        }
    }
}

/// A random search for a violation, starting from one moment of a run.
pub struct RandomSearch {
    start: Player,
    plan: Plan,
    /// The user's actions before the starting moment.
    past: Vec<Intervention>,
    /// The key for random draws.
    seed: u64,
    /// Properties whose violations the search ignores.
    ignored: Vec<String>,
    /// The only property that the search looks for, if one was named.
    wanted: Option<&'static str>,
    tried: Tried,
    runs: u64,
    events: u64,
    current: Option<Trial>,
}

struct Trial {
    player: Player,
    script: Vec<Intervention>,
    violations: u32,
    last_event: u64,
    last_us: u64,
}

impl Session {
    /// Starts a search from the cursor. It ignores properties that are already violated and those that playback [does not stop
    /// at](Session::play_on).
    #[deprecated(note = "use `search::Explorer`")]
    pub fn random_search(&self) -> RandomSearch {
        let start = self.player().clone();
        let plan = self.plan();
        let ignored = violated(&start).map(str::to_owned).chain(self.played_on().iter().cloned()).collect();
        let past = plan.interventions.iter().take(start.next_intervention()).cloned().collect();
        let seed = mix(plan.seed, Purpose::Search, start.fingerprint().0 as u64, start.moment().at_us);
        RandomSearch {
            start,
            plan,
            past,
            seed,
            ignored,
            wanted: None,
            tried: Tried::default(),
            runs: 0,
            events: 0,
            current: None,
        }
    }

    /// Whether a search started from the current cursor.
    pub fn is_at(&self, search: &RandomSearch) -> bool {
        let (here, there) = (self.player(), &search.start);
        (here.position(), here.moment(), here.fingerprint()) == (there.position(), there.moment(), there.fingerprint())
            && self.plan() == search.plan
    }
}

impl RandomSearch {
    /// Restricts a new search to one property, so that trials continue past other violations. It finds nothing if that
    /// property is already violated.
    pub fn only(self, property: &'static str) -> RandomSearch {
        let verdicts = self.start.run().verdicts();
        let ignored = verdicts.iter().filter(|verdict| verdict.property != property || verdict.status == Status::Violated);
        RandomSearch { ignored: ignored.map(|verdict| verdict.property.to_owned()).collect(), wanted: Some(property), ..self }
    }

    /// The property given to [`only`](RandomSearch::only).
    pub fn wanted(&self) -> Option<&'static str> {
        self.wanted
    }

    /// The faults injected so far.
    pub fn tried(&self) -> Tried {
        self.tried
    }

    /// The number of finished trials.
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// The number of events executed in all trials.
    pub fn events(&self) -> u64 {
        self.events
    }

    /// All interventions of the current trial, from the start of the run.
    pub fn script(&self) -> &[Intervention] {
        self.current.as_ref().map_or(&[], |trial| &trial.script)
    }

    /// Continues for at most `budget` executed events; `None` while there is more to do.
    pub fn slice(&mut self, limits: Limits, budget: u64) -> Option<Outcome> {
        let mut left = budget.max(1);
        loop {
            let Some(trial) = &mut self.current else {
                if self.runs >= limits.runs || self.events >= limits.events {
                    return Some(Outcome::Exhausted);
                }
                if left == 0 {
                    return None;
                }
                self.current = Some(self.trial(self.runs));
                // Even a trial that ends immediately uses up some budget.
                left -= 1;
                continue;
            };
            if trial.is_over() {
                self.runs += 1;
                self.current = None;
                continue;
            }
            if left == 0 {
                return None;
            }
            let next = trial.script.get(trial.player.next_intervention());
            let stepped = trial.player.step(&trial.script, &mut NoTrace);
            if let (Stepped::Acted(_), Some(done)) = (&stepped, next) {
                self.tried.count(&done.action);
            }
            if let Stepped::Event(event) | Stepped::Acted(event) = stepped {
                self.tried.ahead_us = self.tried.ahead_us.max(event.at_us.saturating_sub(self.start.moment().at_us));
                (self.events, left) = (self.events + 1, left - 1);
                if let Some(failure) = trial.new_failure(&self.ignored) {
                    self.runs += 1;
                    self.current = None;
                    return Some(Outcome::Failure(failure));
                }
            }
        }
    }

    fn trial(&self, n: u64) -> Trial {
        let moment = self.start.moment();
        Trial {
            script: if n == 0 { self.plan.interventions.clone() } else { self.random_script(n) },
            violations: self.start.run().violation_count(),
            last_event: self.start.position().saturating_add(EVENTS_MAX),
            last_us: moment.at_us.saturating_add(LENGTH_US_MAX),
            player: self.start.clone(),
        }
    }

    /// The interventions of trial `n`, for `n` above 0.
    fn random_script(&self, n: u64) -> Vec<Intervention> {
        let now = self.start.moment();
        let seed = mix(self.seed, Purpose::Search, n, 0);
        let faults = if n.is_multiple_of(2) { self.faults(n, seed) } else { Vec::new() };
        let after = |at_us| Moment { at_us, executed: 0 }.max(now);
        let redraw = (now, Action::Redraw(seed as u32));
        let mut done: Vec<_> =
            [redraw].into_iter().chain(faults.into_iter().map(|(at_us, action)| (after(at_us), action))).collect();
        done.splice(1..1, self.behaviors_for_writers(seed).map(|action| (now, action)));
        // The user's later requests may be the only workload that the run has, and the later traitors its only lies.
        let stays = |action: &Action| match action {
            Action::Traitor { act, .. } => matches!(act, TraitorAct::Behave { .. } | TraitorAct::Split(_)),
            action => matches!(action, Action::Request { .. }),
        };
        let later = self.plan.interventions.iter().skip(self.past.len());
        for request in later.filter(|later| stays(&later.action)) {
            let at = after(request.at.at_us);
            done.insert(done.partition_point(|(other, _)| *other <= at), (at, request.action.clone()));
        }
        let first = self.past.iter().map(|done| done.n.saturating_add(1)).max().unwrap_or(0);
        let done = done.into_iter().zip(first..).map(|((at, action), n)| Intervention { at, n, action });
        self.past.iter().cloned().chain(done).collect()
    }

    /// Nobody answers a traitor's drafts in a trial, so each traitor that the user writes for gets a random behavior.
    fn behaviors_for_writers(&self, seed: u64) -> impl Iterator<Item = Action> {
        let (run, mut draws) = (self.start.run(), Sequence::new(seed, Purpose::Search, 2));
        let lies: Vec<&str> = run.lies().unwrap_or_default().iter().map(|lie| lie.id).chain([SILENT]).collect();
        run.traitors().into_iter().filter(|traitor| traitor.conduct == Behavior::Write).filter_map(move |traitor| {
            let act = TraitorAct::Behave { lie: (*draws.pick(&lies)?).to_owned(), to: Vec::new() };
            Some(Action::Traitor { node: traitor.node, act })
        })
    }

    fn faults(&self, n: u64, seed: u64) -> Vec<(u64, Action)> {
        let start_us = self.start.moment().at_us;
        let mut draws = Sequence::new(seed, Purpose::Search, 1);
        let end_us = start_us.saturating_add(draws.range(500 * MS, 6 * SECOND));
        let spec = nemesis::Spec { start_us, end_us, damaged_disks_max: 0, amnesia: false };
        let plan = Plan { seed, ..self.plan.clone() };
        let few = if n.is_multiple_of(4) { usize::MAX } else { draws.range(1, FEW_FAULTS_MAX) as usize };
        let faults = nemesis::generate(&plan, &spec).into_iter().filter(|fault| self.allows(&fault.action));
        faults.take(few).map(|fault| (fault.at_us, fault.action)).collect()
    }

    fn allows(&self, action: &Action) -> bool {
        let Plan { disk, faults, interventions, .. } = &self.plan;
        let mut done = faults.iter().map(|fault| &fault.action).chain(interventions.iter().map(|done| &done.action));
        match action {
            Action::Clock { .. } => false,
            Action::Disk { .. } => *disk != Default::default() || done.any(|done| matches!(done, Action::Disk { .. })),
            _ => true,
        }
    }
}

impl Trial {
    fn is_over(&self) -> bool {
        let next_us = self.player.next_us(&self.script);
        self.player.position() >= self.last_event || next_us.is_none_or(|next_us| next_us > self.last_us)
    }

    /// The failure, if the last step violated a property that is not ignored.
    fn new_failure(&mut self, ignored: &[String]) -> Option<Failure> {
        let violations = self.player.run().violation_count();
        if violations == self.violations {
            return None;
        }
        self.violations = violations;
        let property = violated(&self.player).find(|property| ignored.iter().all(|id| id != property))?;
        Some(failure(&self.player, &self.script, property))
    }
}

/// The ids of the properties that are violated at a player's position.
pub(super) fn violated(player: &Player) -> impl Iterator<Item = &'static str> {
    player.run().verdicts().into_iter().filter(|verdict| verdict.status == Status::Violated).map(|verdict| verdict.property)
}

/// The failure at a player's current position.
pub(super) fn failure(player: &Player, script: &[Intervention], property: &'static str) -> Failure {
    let script = script.iter().take(player.next_intervention()).cloned().collect();
    Failure { script, property, position: player.position(), at_us: player.moment().at_us }
}
