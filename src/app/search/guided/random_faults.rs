//! The random faults of a headless test. They are drawn while the test's run is played, so that they can follow its events.
//!
//! The time is divided into rounds. Each has its own tactics and a few faults, so that a report stays readable. A user's own node
//! mostly gets `aimed` faults instead.

mod aimed;
mod cues;

use super::assumptions::bears;
use super::coverage::Coverage;
use super::draws::Draws;
use super::nemesis::{self, BACKGROUND, FAULTS, Fault, Nemesis, OPTIONAL};
use super::sparing::confined;
use super::tactics::{self, Reaction, Tactic};
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::pair::part;
use netsplit_contract::run::Run;
use netsplit_contract::tolerance::{FailureMode, Tolerance};
use netsplit_sim::fault_counts::FaultKind;
use netsplit_sim::plan::{Action, Plan};
use netsplit_sim::trace::Event;
use netsplit_sim::traitor::TraitorAct;
use netsplit_timeline::Session;
use netsplit_timeline::player::Stepped;

const ROUNDS_MAX: u64 = 6;
/// The time that a chain of aimed faults can fill.
const CHAIN_US: u64 = 10 * SECOND;
/// The greatest number of events that a round answers with a fault.
const REACTIONS_MAX: u64 = 4;
/// A typical fault lasts for at least this fraction of the whole time, however short the system's timeouts are.
const PACES_MAX: u64 = 30;
/// The faults that take a node out just after a key event of its own.
const OUTAGES: [Fault; 4] = [Fault::Pause, Fault::Pause, Fault::Crash, Fault::Isolate];

/// A kind of fault, as a test names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Crash,
    Wipe,
    Pause,
    Partition,
    Loss,
    Delay,
    Duplicate,
    Disk,
    Skew,
    Traitor,
    Drift,
    Retry,
    FullDisk,
}

impl Kind {
    pub const ALL: [Kind; 13] = {
        use Kind::*;
        [Crash, Wipe, Pause, Partition, Loss, Delay, Duplicate, Disk, Skew, Traitor, Drift, Retry, FullDisk]
    };

    pub fn name(self) -> &'static str {
        [
            "crash",
            "wipe",
            "pause",
            "partition",
            "loss",
            "delay",
            "duplicate",
            "disk",
            "skew",
            "traitor",
            "drift",
            "retry",
            "full_disk",
        ][self as usize]
    }

    /// Whether a test gets it without naming it. No repair brings a disk back, and a correct protocol may rule out the last three.
    pub fn is_default(self) -> bool {
        !matches!(self, Kind::Wipe | Kind::Drift | Kind::Retry | Kind::FullDisk)
    }

    fn of(fault: Fault) -> Kind {
        match fault {
            Fault::Reboot | Fault::Crash | Fault::CrashMany => Kind::Crash,
            Fault::Wipe => Kind::Wipe,
            Fault::Pause | Fault::PauseMany => Kind::Pause,
            Fault::Isolate | Fault::Partition | Fault::OneWay | Fault::Sever => Kind::Partition,
            Fault::Mute | Fault::Drop | Fault::Flaky => Kind::Loss,
            Fault::Hold | Fault::Lag | Fault::Delay | Fault::Jitter => Kind::Delay,
            Fault::Duplicate | Fault::Echo => Kind::Duplicate,
            Fault::SlowDisk | Fault::SlowDisks => Kind::Disk,
            Fault::ClockJump => Kind::Skew,
            Fault::Traitor => Kind::Traitor,
            Fault::Drift => Kind::Drift,
            Fault::Retry => Kind::Retry,
            Fault::FullDisk => Kind::FullDisk,
        }
    }

    /// What it asks of a system at the least.
    fn failure_mode(self, node: NodeId) -> Option<FailureMode<'static>> {
        match self {
            Kind::Crash => Some(FailureMode::Restart(node)),
            Kind::Wipe => Some(FailureMode::LostDisk(node)),
            Kind::Pause => Some(FailureMode::Delay(u64::MAX)),
            // A drift also makes the wall clock wrong.
            Kind::Skew | Kind::Drift => Some(FailureMode::Skew(u64::MAX)),
            Kind::Traitor => Some(FailureMode::Traitor(node)),
            Kind::Partition | Kind::Loss | Kind::Delay | Kind::Duplicate | Kind::Disk | Kind::Retry | Kind::FullDisk => None,
        }
    }
}

/// The run of a test, which the faults strike.
pub trait TestRun {
    fn session(&self) -> &Session;

    fn session_mut(&mut self) -> &mut Session;

    /// Returns false if the run refuses the action, as it does a second crash of one node.
    fn act(&mut self, action: Action) -> bool;

    /// Whether the test has failed. That ends the faults at once.
    fn has_failed(&mut self) -> bool;
}

/// The faults that a test asks for.
pub struct Wanted {
    pub kinds: Vec<Kind>,
    /// The greatest drift of a clock, parts per million. A system's tolerance can lower it.
    pub drift_ppm: u64,
}

/// The faults of one stretch of time.
pub struct RandomFaults {
    /// The number of faults that took effect, in the order of [`Kind::ALL`].
    pub counts: [u32; Kind::ALL.len()],
}

/// The kinds of fault that all properties of a run survive at one of its servers.
pub fn tolerated_kinds(run: &dyn Run, plan: &Plan) -> Vec<Kind> {
    let limits = Limits::of(run, plan);
    let mut kinds = Kind::ALL.to_vec();
    kinds.retain(|kind| (0..plan.cluster.servers).any(|server| limits.allow(kind.failure_mode(NodeId(server)))));
    kinds.retain(|kind| match kind {
        Kind::Drift => limits.drift_ppm_max() > 0,
        Kind::Retry => has_file(run),
        _ => true,
    });
    kinds
}

/// Plays a run under faults of these kinds, from its cursor up to a time. They depend only on the run so far, and so on its seed.
/// Each ends by that time, except for wrong clocks and traitors.
pub fn play(test: &mut dyn TestRun, plan: &Plan, wanted: &Wanted, until_us: u64) -> RandomFaults {
    let mut planner = FaultPlanner::new(test, plan, wanted, until_us);
    let from_us = planner.now_us();
    if from_us >= until_us || wanted.kinds.is_empty() {
        return planner.faults;
    }
    // Rounds have longer and more varied faults, so some seeds keep them.
    let is_aimed = has_file(planner.run()) && planner.can_aim() && !planner.draws.one_in(8);
    let parts = match is_aimed {
        true => (until_us - from_us).div_ceil(CHAIN_US).min(ROUNDS_MAX),
        false => planner.draws.range(ROUNDS_MAX / 2, ROUNDS_MAX),
    };
    for part in 1..=parts {
        let end_us = from_us + (until_us - from_us) * part / parts;
        if is_aimed { planner.play_chain(end_us) } else { planner.play_round(end_us) }
    }
    planner.faults
}

/// Whether the servers run a user's own node.
fn has_file(run: &dyn Run) -> bool {
    run.program().is_some_and(|program| program.file.is_some())
}

/// What all properties of a run survive together.
struct Limits {
    tolerances: Vec<Tolerance>,
    /// The lost and damaged disks so far, which count against the next one.
    disks: Vec<FailureMode<'static>>,
    traitors: Vec<FailureMode<'static>>,
}

impl Limits {
    fn of(run: &dyn Run, plan: &Plan) -> Limits {
        let mut limits = Limits { tolerances: Vec::new(), disks: Vec::new(), traitors: Vec::new() };
        for which in plan.runs() {
            let run = part(run, *which);
            limits.tolerances.extend(run.verdicts().iter().map(|verdict| run.tolerance(verdict.property)));
        }
        // Such a program may keep its data in a service, so a test can ask for crashes.
        if run.program().is_some_and(|program| program.is_diskless) {
            for tolerance in &mut limits.tolerances {
                tolerance.memories.clear();
            }
        }
        for failure_mode in FailureMode::of_plan(plan, u64::MAX) {
            limits.record(failure_mode);
        }
        limits
    }

    fn record(&mut self, failure_mode: FailureMode<'_>) {
        match failure_mode {
            FailureMode::LostDisk(node) => self.disks.push(FailureMode::LostDisk(node)),
            FailureMode::DamagedDisk(node) => self.disks.push(FailureMode::DamagedDisk(node)),
            FailureMode::Traitor(node) => self.traitors.push(FailureMode::Traitor(node)),
            _ => {}
        }
    }

    fn allow(&self, failure_mode: Option<FailureMode<'_>>) -> bool {
        let Some(failure_mode) = failure_mode else { return true };
        let earlier = match failure_mode {
            FailureMode::LostDisk(_) => &self.disks[..],
            FailureMode::Traitor(_) => &self.traitors,
            _ => &[],
        };
        self.tolerances.iter().all(|tolerance| bears(tolerance, earlier.iter().copied().chain([failure_mode])))
    }

    fn drift_ppm_max(&self) -> u64 {
        self.tolerances.iter().map(|tolerance| tolerance.drift_ppm_max).min().unwrap_or(u64::MAX)
    }

    fn traitors_max(&self) -> usize {
        self.tolerances.iter().map(|tolerance| tolerance.traitors_max).min().unwrap_or(0)
    }
}

/// Something that is planned for a later time.
enum Due {
    Strike(Fault, NodeId),
    /// The end of a fault.
    Action(Action),
}

/// A fault that counts once it has met a message or a write.
struct Unproven {
    fault: Fault,
    met_before: u32,
    until_us: u64,
}

/// The run, and the faults that are still to come.
struct FaultPlanner<'a> {
    plan: &'a Plan,
    test: &'a mut dyn TestRun,
    until_us: u64,
    allowed: Vec<Fault>,
    limits: Limits,
    nemesis: Nemesis,
    draws: Sequence,
    coverage: Coverage,
    /// A sign of each kind of event that the run's story has told, such as the grant of a lock.
    story_signs: Vec<u64>,
    /// With their times, the earliest last.
    agenda: Vec<(u64, Due)>,
    unproven: Vec<Unproven>,
    faults: RandomFaults,
}

impl<'a> FaultPlanner<'a> {
    fn new(test: &'a mut dyn TestRun, plan: &'a Plan, wanted: &Wanted, until_us: u64) -> FaultPlanner<'a> {
        let player = test.session().player();
        let run = player.run();
        let mut draws = Sequence::new(plan.seed, Purpose::Nemesis, player.position() ^ until_us);
        let limits = Limits::of(run, plan);
        let pace_us = nemesis::pace_us(run, plan, &mut draws).max((until_us - player.moment().at_us) / PACES_MAX);
        let faults = FAULTS.into_iter().chain([Fault::CrashMany]).chain(BACKGROUND).chain(OPTIONAL);
        let faults = faults.chain(has_file(run).then_some(Fault::Sever));
        let mut nemesis = Nemesis::new(plan, limits.traitors_max(), pace_us, &mut draws);
        nemesis.drift_ppm = wanted.drift_ppm.min(limits.drift_ppm_max());
        FaultPlanner {
            plan,
            until_us,
            allowed: faults.filter(|fault| wanted.kinds.contains(&Kind::of(*fault))).collect(),
            nemesis,
            limits,
            draws,
            coverage: Coverage::new(run.program().is_some()),
            story_signs: Vec::new(),
            agenda: Vec::new(),
            unproven: Vec::new(),
            faults: RandomFaults { counts: Default::default() },
            test,
        }
    }

    /// A round begins with a bad network or slow disks. Besides its tactics, it waits for one key event with an outage. It also has
    /// a fault at a random time, for a run without events to answer.
    fn play_round(&mut self, end_us: u64) {
        if let Some(fault) = self.pick_allowed(&BACKGROUND) {
            self.schedule(0, Due::Strike(fault, NodeId(0)));
        }
        let fault = self.allowed[self.draws.index(self.allowed.len())];
        let node = self.draws.node(self.plan.cluster.servers.into());
        let wait_us = self.draws.range(0, end_us.saturating_sub(self.now_us()) / 2);
        self.schedule(wait_us, Due::Strike(fault, node));

        let tactics = tactics::draw(&self.allowed, &self.coverage.known_signs, true, &mut self.draws);
        let mut ambush = self.draws.pick(&self.story_signs).copied().zip(self.pick_allowed(&OUTAGES));
        let mut strikes_left = self.draws.range(2, REACTIONS_MAX);
        while let Some(event) = self.next_event(end_us) {
            let Some(node) = event.node() else { continue };
            if let Some((_, fault)) = ambush.take_if(|(sign, _)| self.coverage.latest.signs.contains(sign)) {
                self.strike(fault, node);
            }
            self.react(&tactics, node, &mut strikes_left);
        }
    }

    /// Carries out the agenda up to the next event, and executes that. `None` if this time or a failure comes first.
    fn next_event(&mut self, end_us: u64) -> Option<Event> {
        while !self.test.has_failed() {
            let Some(at_us) = self.next_us().filter(|at_us| *at_us <= end_us) else {
                self.test.session_mut().let_time_pass(end_us);
                return None;
            };
            if let Some((_, due)) = self.agenda.pop_if(|(due_us, _)| *due_us <= at_us) {
                self.test.session_mut().let_time_pass(at_us);
                self.carry_out(due);
                self.count_proven();
            } else if let Some(event) = self.step() {
                self.count_proven();
                return Some(event);
            }
        }
        None
    }

    fn allowed_among(&self, faults: &[Fault]) -> Vec<Fault> {
        Vec::from_iter(faults.iter().copied().filter(|fault| self.allowed.contains(fault)))
    }

    fn pick_allowed(&mut self, faults: &[Fault]) -> Option<Fault> {
        let allowed = self.allowed_among(faults);
        self.draws.pick(&allowed).copied()
    }

    fn run(&self) -> &dyn Run {
        self.test.session().whole()
    }

    fn now_us(&self) -> u64 {
        self.test.session().point().at_us
    }

    fn next_us(&self) -> Option<u64> {
        let planned_us = self.agenda.last().map(|(at_us, _)| *at_us);
        planned_us.into_iter().chain(self.test.session().next_us()).min()
    }

    fn step(&mut self) -> Option<Event> {
        let Stepped::Event(event) = self.test.session_mut().step_into(&mut self.coverage.latest) else { return None };
        let latest = &self.coverage.latest;
        if let Some(sign) = latest.signs.last().filter(|sign| latest.is_story && !self.story_signs.contains(sign)) {
            self.story_signs.push(*sign);
        }
        Some(event)
    }

    /// Lets the tactics answer the latest event. The test makes the requests, so it ignores those.
    fn react(&mut self, tactics: &[Tactic<Reaction>], node: NodeId, strikes_left: &mut u64) {
        let weight_ppm = self.coverage.weigh(self.coverage.latest.kind());
        for tactic in tactics {
            if *strikes_left > 0
                && let Some(&Reaction::Fault(fault)) = tactic.answer(&self.coverage.latest.signs, weight_ppm, &mut self.draws)
                && self.allowed.contains(&fault)
            {
                *strikes_left -= 1;
                // A short wait lets the node finish its write and reply.
                let wait_us = if self.draws.one_in(4) { self.draws.magnitude(MS, 30 * MS) } else { 0 };
                self.schedule(wait_us, Due::Strike(fault, node));
            }
        }
    }

    fn carry_out(&mut self, due: Due) {
        match due {
            Due::Strike(fault, node) => self.strike(fault, node),
            Due::Action(_) if self.test.has_failed() => {}
            Due::Action(action) => _ = self.test.act(action),
        }
    }

    /// Begins a fault and plans its end.
    fn strike(&mut self, fault: Fault, node: NodeId) {
        let actions = self.actions_of(fault, node);
        self.strike_with(fault, actions);
    }

    fn strike_with(&mut self, fault: Fault, actions: Vec<(u64, Action)>) {
        let lasts_us = actions.iter().map(|(after_us, _)| *after_us).find(|after_us| *after_us > 0).unwrap_or(u64::MAX);
        for (after_us, action) in self.begin(fault, actions, self.now_us().saturating_add(lasts_us)) {
            self.plan_end(after_us, action);
        }
    }

    /// The actions that begin and end a fault, each with the time until it. There are none if it would not strike now.
    fn actions_of(&mut self, fault: Fault, node: NodeId) -> Vec<(u64, Action)> {
        let (run, now_us) = (self.test.session().whole(), self.now_us());
        // The simulator does not count the messages that a slow link meets, so this fault waits for traffic.
        if now_us >= self.until_us || (fault == Fault::Lag && run.brief_messages().is_empty()) {
            return Vec::new();
        }
        self.nemesis.strike(fault, run, node, self.until_us - now_us, &mut self.draws)
    }

    /// Begins a fault that lasts until a time, unless it is beyond the limits. Returns the actions that are to end it.
    fn begin(&mut self, fault: Fault, mut actions: Vec<(u64, Action)>, until_us: u64) -> Vec<(u64, Action)> {
        if let Some(program) = self.run().program().filter(|program| program.is_diskless) {
            actions = confined(actions, program.servers);
        }
        for (_, action) in &actions {
            // A traitor who writes each message would stop the run until it is told what to write.
            let would_wait = matches!(action, Action::Traitor { act: TraitorAct::Write, .. });
            if would_wait || !self.limits.allow(FailureMode::of_action(self.now_us(), action)) || self.test.has_failed() {
                return Vec::new();
            }
        }
        let (beginning, ending): (Vec<_>, Vec<_>) = actions.into_iter().partition(|(after_us, _)| *after_us == 0);
        let mut has_begun = false;
        for (_, action) in beginning {
            has_begun |= self.test.act(action);
        }
        if !has_begun {
            return Vec::new();
        }
        match messages_met(fault, self.run()) {
            Some(met_before) => self.unproven.push(Unproven { fault, met_before, until_us }),
            None => self.faults.counts[Kind::of(fault) as usize] += 1,
        }
        ending
    }

    fn plan_end(&mut self, after_us: u64, action: Action) {
        if let Some(failure_mode) = FailureMode::of_action(0, &action) {
            self.limits.record(failure_mode);
        }
        // One heal ends all partitions, so only the latest one stays.
        if nemesis::heals_all(&action) {
            self.agenda.retain(|(_, due)| !matches!(due, Due::Action(other) if nemesis::heals_all(other)));
        }
        self.schedule(after_us, Due::Action(action));
    }

    fn schedule(&mut self, after_us: u64, due: Due) {
        let at_us = self.now_us().saturating_add(after_us).min(self.until_us);
        self.agenda.insert(self.agenda.partition_point(|(other_us, _)| *other_us > at_us), (at_us, due));
    }

    fn count_proven(&mut self) {
        let now_us = self.now_us();
        for unproven in std::mem::take(&mut self.unproven) {
            if now_us > unproven.until_us {
                continue;
            }
            if messages_met(unproven.fault, self.run()) == Some(unproven.met_before) {
                self.unproven.push(unproven);
            } else {
                self.faults.counts[Kind::of(unproven.fault) as usize] += 1;
            }
        }
    }
}

/// The number of messages or writes that faults like this one have met so far; `None` for a fault that takes effect by itself.
fn messages_met(fault: Fault, run: &dyn Run) -> Option<u32> {
    let counters: &[FaultKind] = match fault {
        Fault::Isolate | Fault::Partition | Fault::OneWay | Fault::Sever => &[FaultKind::LostInCut],
        Fault::Mute | Fault::Flaky => &[FaultKind::LossOfRequest, FaultKind::LossOfReply, FaultKind::LossOfOneWay],
        Fault::Jitter => &[FaultKind::Reordering],
        Fault::Echo => &[FaultKind::Duplication],
        Fault::Hold => &[FaultKind::Hold],
        Fault::FullDisk => &[FaultKind::DiskFull],
        Fault::Traitor => &[FaultKind::Lie, FaultKind::Silence, FaultKind::SecondFace],
        _ => return None,
    };
    let fired = run.fired();
    Some(counters.iter().map(|kind| fired.of(*kind)).sum())
}
