//! Runs a scenario headless, as an attentive reader would, and checks that it behaves as expected.
//!
//! The reader performs each step's action, at the opening moment or as soon as the previous step is done, and nothing else. The
//! steps have the same judge as in the page, `timeline::steps`.
//! All steps, and then the goal, must be reached before the end. Every expectation must be true when it is due. Each mutant must
//! violate its property, and without mutants no property may be violated, unless the scenario expects a violation: a fault
//! outside the system's model, such as a wiped disk, needs no mutant to do harm. A user's file may also ask whether a mutant does
//! harm, and get the answer no. A condition that is true without checking anything is a flaw, and fails too.
//!
//! Some mutants break liveness, which no checker covers, or a consistency model, which is violated only if a client sees the harm.
//! In their scenarios the goal describes the harm itself, and it must not be reached without the mutant.
//!
//! A saved finding of the explorer demands only its expectations. Its run ends where the search stopped, whatever else fails by then.
//! So does a lesson that was made from a played run.

mod claims;
mod expected;
mod flaws;
mod parts;
mod skipped;
mod story;
mod what_if;

use self::flaws::{Flaws, is_about_time};
use super::Diagnostic;
use super::challenge::AttemptStatus;
use super::compile::Compiled;
use super::lesson::{Expectation, When};
use super::predicate::actual::found;
use super::predicate::with_units;
use super::search::{STATES_MAX, Searched};
use netsplit_base::{Fingerprint, Note, RunSide};
use netsplit_contract::consistency;
use netsplit_contract::inspect::{Status, Verdict};
use netsplit_contract::pair::{part, systems_of};
use netsplit_contract::run::Run;
use netsplit_contract::validate::OpenError;
use netsplit_sim::plan::{Action, Intervention, Moment, Plan};
use netsplit_sim::trace::{Event, Sink};
use netsplit_timeline::steps::{Findings, Judge, Point, Steps};
use netsplit_timeline::{Predicate, Watch};
use netsplit_toolkit::{self as toolkit, open};
use netsplit_words::{self as words, Lang, Names};

pub use expected::Expected;
pub use skipped::skipped_steps;

/// The beginning of a saved finding's id.
pub const FINDING_PREFIX: &str = "finding/";
/// The beginning of the id of a lesson that was made from a played run.
pub(crate) const PLAYED_PREFIX: &str = "played/";

/// The result of verifying a run.
#[derive(Clone, Debug)]
pub struct Report {
    /// All checks, in the scenario's order.
    pub checks: Vec<Check>,
    /// The parts of the file that make a pass meaningless, such as a condition that could not have failed.
    pub flaws: Vec<Diagnostic>,
    /// The plan of the run, with what the reader did in it.
    pub plan: Plan,
    /// Every property at the end; in a pair, the first run's and then the second's.
    pub verdicts: Vec<Verdict>,
    /// Number of events executed.
    pub events: u64,
    /// When the run ended, microseconds.
    pub end_us: u64,
    /// Fingerprint of the whole run, with what the reader did in it.
    pub fingerprint: Fingerprint,
}

impl Report {
    /// True if every check passed, and there is no flaw.
    pub fn passed(&self) -> bool {
        self.flaws.is_empty() && self.checks.iter().all(|check| check.failure.is_none())
    }
}

/// The result of one check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    /// What it shows, in the scenario's words.
    pub what: String,
    /// When it was checked, microseconds; `None` if that moment never came.
    pub at_us: Option<u64>,
    /// Why the check failed; `None` if it passed.
    pub failure: Option<String>,
}

impl Check {
    /// The failure as `netsplit verify` prints it; `None` if the check passed.
    pub fn sentence(&self) -> Option<String> {
        let failure = self.failure.as_ref()?;
        let at = self.at_us.map_or(String::new(), |us| format!(" at {}.{:03} s", us / 1_000_000, us / 1_000 % 1_000));
        Some(format!("{}{at}: {failure}", self.what))
    }
}

/// The scenario's plan with the actions that [`verify`] performs for its steps. For a challenge it is the solution's, and for a
/// lesson with a search it is the run that the search finds.
pub fn with_steps(scenario: &Compiled) -> Result<Plan, OpenError> {
    if let Some(solution) = scenario.solution().or(scenario.found()?) {
        return with_steps(&solution);
    }
    with_own_steps(scenario)
}

/// Like [`with_steps`], for a scenario that has no solution and no search to replace its steps, such as a fix.
pub fn with_own_steps(scenario: &Compiled) -> Result<Plan, OpenError> {
    let mut reader = Reader::new(scenario, &scenario.plan, &scenario.lesson.expect)?;
    reader.read();
    Ok(Plan { interventions: reader.interventions, ..scenario.plan.clone() })
}

/// The time at which a reader has completed the steps and reached the goal; the plan's end if that never happens.
pub fn ends_us(scenario: &Compiled) -> Result<u64, OpenError> {
    if let Some(solution) = scenario.solution().or(scenario.found()?) {
        return ends_us(&solution);
    }
    let mut reader = Reader::new(scenario, &scenario.plan, &[])?;
    reader.read();
    let ends = (0..=scenario.lesson.steps.len()).map(|index| reader.reached_us(index).unwrap_or(scenario.lesson.end_us));
    Ok(ends.max().unwrap_or(0))
}

/// Like [`ends_us`] for a lesson with steps of its own, but `None` if the ending does not come within this many events.
pub fn ending_within(scenario: &Compiled, events: u64) -> Option<u64> {
    let ending = |reader: &Reader<'_>| {
        (0..=scenario.lesson.steps.len()).rev().try_fold(0, |last, n| Some(reader.reached_us(n)?.max(last)))
    };
    let mut reader = Reader::new(scenario, &scenario.plan, &[]).ok()?;
    reader.read_until(&|reader| reader.run.executed() > events || ending(reader).is_some());
    ending(&reader)
}

/// Whether a reader gets to the end of the plan within this many events.
pub fn ends_within(scenario: &Compiled, events: u64) -> bool {
    let Ok(mut reader) = Reader::new(scenario, &scenario.plan, &[]) else { return true };
    reader.read_until(&|reader| reader.run.executed() > events);
    reader.run.executed() <= events
}

/// Runs a scenario to its end.
pub fn verify(scenario: &Compiled) -> Result<Report, OpenError> {
    let mut flaws = Flaws::collecting();
    let report = verify_with(scenario, &mut flaws)?;
    for flaw in &mut flaws.found {
        if scenario.lesson.challenge.is_some() && flaw.place.path.starts_with("steps") {
            flaw.place.path.insert_str(0, "challenge.solution.");
        }
    }
    Ok(Report { flaws: flaws.found, ..report })
}

fn verify_with(scenario: &Compiled, flaws: &mut Flaws) -> Result<Report, OpenError> {
    let lesson = &scenario.lesson;
    if lesson.challenge.is_some() {
        return verify_challenge(scenario, flaws);
    }
    if let Some(searched) = scenario.searched()? {
        return verify_search(scenario, searched, flaws);
    }
    let mut reader = Reader::new(scenario, &scenario.plan, &lesson.expect)?;
    reader.read_with(flaws);
    let mut checks = reader.reached();
    checks.extend(reader.expected());
    checks.extend(story::checks(scenario, flaws)?);
    let is_recorded = lesson.id.starts_with(FINDING_PREFIX) || lesson.id.starts_with(PLAYED_PREFIX) && !lesson.is_fix;
    if is_recorded && !lesson.expect.is_empty() {
        return Ok(reader.report(checks));
    }
    if lesson.is_fix {
        checks.extend(unexplained_violations(&*reader.run, scenario));
        return Ok(reader.report(checks));
    }
    let plays_on = lesson.plays_on.iter().map(String::as_str).collect::<Vec<_>>();
    checks.extend(properties(&*reader.run, scenario, &scenario.plan, &Expected::of(lesson)));
    checks.extend(check_violated(&reader.run.verdicts(), &plays_on));
    Ok(reader.report(checks))
}

/// Whether a run with a reader's recorded actions meets the scenario's expectations.
pub(super) fn meets_expectations(scenario: &Compiled) -> bool {
    Reader::new(scenario, &scenario.plan, &scenario.lesson.expect).is_ok_and(|mut reader| {
        reader.read();
        reader.expected().iter().all(|check| check.failure.is_none())
    })
}

/// Checks only the expectations, in the run of a scenario's plan.
pub fn verify_expectations(scenario: &Compiled) -> Result<Report, OpenError> {
    let mut reader = Reader::new(scenario, &scenario.plan, &scenario.lesson.expect)?;
    let mut flaws = Flaws::collecting();
    reader.read_with(&mut flaws);
    flaws.found.retain(|flaw| flaw.place.path.starts_with("expect"));
    Ok(Report { flaws: flaws.found, ..reader.report(reader.expected()) })
}

/// Checks that a lesson's search reaches the goal, and then checks the run that it finds. The search of a fix must find nothing.
fn verify_search(scenario: &Compiled, searched: Searched, flaws: &mut Flaws) -> Result<Report, OpenError> {
    let is_fix = scenario.lesson.is_fix;
    let failure = match searched {
        Searched::Found(plan) if !is_fix => return verify_with(&scenario.with_found(*plan), flaws),
        Searched::Found(_) => Some("it finds a run that reaches the goal".to_owned()),
        Searched::Nothing => (!is_fix).then(|| "it finds no such run within the bounds".to_owned()),
        Searched::TooLarge => Some(format!("the bounds allow more than {STATES_MAX} states")),
    };
    let what = if is_fix { "the search finds nothing" } else { "the search reaches the goal" };
    let mut reader = Reader::new(scenario, &scenario.plan, if is_fix { &scenario.lesson.expect } else { &[] })?;
    reader.read_with(flaws);
    let mut checks = vec![Check { what: what.to_owned(), at_us: None, failure }];
    checks.extend(reader.expected());
    Ok(reader.report(checks))
}

/// Checks that doing nothing does not solve a challenge, and that its solution does and meets the expectations.
fn verify_challenge(scenario: &Compiled, flaws: &mut Flaws) -> Result<Report, OpenError> {
    let solution = scenario.solution();
    let played = solution.as_ref().unwrap_or(scenario);
    let mut reader = Reader::new(played, &played.plan, &played.lesson.expect)?;
    reader.read_with(flaws);
    let untouched = Plan { interventions: Vec::new(), ..scenario.plan.clone() };
    let idle = scenario.final_status(untouched.clone())?;
    let failure = (idle != AttemptStatus::Missed).then(|| "the goal is reached without the reader".to_owned());
    let mut checks = vec![Check { what: "doing nothing does not solve it".to_owned(), at_us: None, failure }];
    checks.extend(parts::check(scenario, &untouched, "doing nothing", &mut Flaws::default())?);
    if solution.is_some() {
        let solved = Plan { interventions: reader.interventions.clone(), ..played.plan.clone() };
        let failure = match scenario.final_status(solved.clone())? {
            AttemptStatus::Solved { .. } => None,
            AttemptStatus::Open | AttemptStatus::Missed | AttemptStatus::OtherVersion => {
                Some("it does not reach the goal".to_owned())
            }
            AttemptStatus::OtherPlan => Some("two of its switches set the same setting or rule".to_owned()),
            AttemptStatus::Forbidden(name) => Some(format!("`{name}` is not listed in `challenge.may`")),
            AttemptStatus::Repeated(name) => Some(format!("it uses `{name}` more than once")),
            AttemptStatus::TooEarly => Some("it acts before `start_at`".to_owned()),
            AttemptStatus::TooManyActions => Some("it has more actions than `challenge.actions`".to_owned()),
            AttemptStatus::TooManyChanges => Some("it moves more switches than `challenge.changes`".to_owned()),
        };
        checks.extend(reader.reached());
        checks.push(Check { what: "the solution solves it".to_owned(), at_us: None, failure });
        checks.extend(parts::check(scenario, &solved, "the solution", flaws)?);
    }
    checks.extend(reader.expected());
    Ok(reader.report(checks))
}

/// Runs a lesson's fix to its end. `None` if it has no fix.
pub fn verify_fix(scenario: &Compiled) -> Result<Option<Report>, OpenError> {
    scenario.lesson.fix.as_ref().map(|fix| verify(&fix.scenario)).transpose()
}

/// Checks that a fix violates only properties of the rules that are still broken, and those that its conditions ask for.
fn unexplained_violations(run: &dyn Run, Compiled { plan, lesson }: &Compiled) -> Vec<Check> {
    let conditions = lesson.steps.iter().map(|step| &step.until).chain([&lesson.goal]).chain(conditions(&lesson.expect));
    let mut explained = systems_of(run).union(|info| info.falls_with(&plan.all_mutants()));
    let asked: Vec<&str> =
        conditions.flat_map(|condition| violations(condition, true)).map(|name| RunSide::split(name).1).collect();
    explained.extend(run.verdicts().iter().map(|verdict| verdict.property).filter(|property| asked.contains(property)));
    let others: Vec<Verdict> = run.verdicts().into_iter().filter(|verdict| !explained.contains(&verdict.property)).collect();
    check_violations(&others, &[])
}

/// Runs a scenario without the mutants that its twin switches off: every property must hold. `None` if it has no twin.
pub fn verify_twin(scenario: &Compiled) -> Result<Option<Report>, OpenError> {
    let Some(twin) = &scenario.lesson.twin else { return Ok(None) };
    let plan = twin.plan(&scenario.plan);
    let mut reader = Reader::new(scenario, &plan, &twin.expect)?;
    let mut flaws = Flaws::collecting();
    reader.read_with(&mut flaws);
    // A twin need not complete the steps.
    flaws.found.retain(|flaw| flaw.place.path.starts_with("expect"));
    let mut checks = reader.expected();
    let harmed = systems_of(&*reader.run).union(|info| info.falls_with(&twin.without));
    checks.extend(properties(&*reader.run, scenario, &plan, &Expected::of_twin(twin)));
    let has_goal = scenario.lesson.goal != Predicate::Time { at_us: scenario.lesson.end_us };
    if has_goal && !twin.without.is_empty() && harmed.iter().all(|property| consistency::model(property).is_some()) {
        checks.push(reader.spared());
    }
    Ok(Some(Report { flaws: flaws.found, ..reader.report(checks) }))
}

fn conditions(expect: &[Expectation]) -> impl Iterator<Item = &Predicate> {
    expect.iter().flat_map(|expectation| match &expectation.when {
        When::First(when) => vec![when, &expectation.that],
        When::End | When::At(_) => vec![&expectation.that],
    })
}

/// The properties whose violation a condition asks for. `wanted` is false under a negation.
pub(super) fn violations(condition: &Predicate, wanted: bool) -> Vec<&str> {
    match condition {
        Predicate::And(parts) | Predicate::Or(parts) => parts.iter().flat_map(|part| violations(part, wanted)).collect(),
        Predicate::Not(part) => violations(part, !wanted),
        Predicate::Verdict { property, status } if status == if wanted { "violated" } else { "holds" } => vec![property.as_str()],
        _ => Vec::new(),
    }
}

/// Checks the properties of each run against its own broken rules and the violations that the scenario expects.
fn properties(run: &dyn Run, scenario: &Compiled, plan: &Plan, expected: &Expected) -> Vec<Check> {
    let mut checks = Vec::new();
    for &which in plan.runs() {
        let place = if plan.second.is_some() { [" in the first run", " in the second run"][which.index()] } else { "" };
        let verdicts = part(run, which).verdicts();
        let mut to_violate = part(run, which).info().falls_with(&plan.alone(which).mutants);
        if to_violate.iter().all(|property| consistency::model(property).is_some()) {
            let violated = verdicts.iter().filter(|verdict| verdict.status == Status::Violated).map(|verdict| verdict.property);
            let is_expected = |property: &&str| expected.has(which, property);
            to_violate.extend(violated.filter(is_expected).filter(|property| !to_violate.contains(property)).collect::<Vec<_>>());
        }
        let has_broken_rule = !to_violate.iter().all(|property| consistency::model(property).is_some());
        to_violate.retain(|property| !may_pass(scenario, &verdicts, which, property));
        if has_broken_rule && to_violate.is_empty() {
            continue;
        }
        let found = check_violations(&verdicts, &to_violate);
        checks.extend(found.into_iter().map(|check| Check { what: check.what + place, ..check }));
    }
    checks
}

/// Whether the property of a broken rule passes, and the scenario allows that. It does if it expects that. A user's file also
/// does if it has neither steps nor expectations, so that it only asks what happens, or if another check shows the harm.
fn may_pass(Compiled { lesson, .. }: &Compiled, verdicts: &[Verdict], which: RunSide, property: &str) -> bool {
    let passes = verdicts.iter().any(|verdict| verdict.property == property && verdict.status == Status::Holds);
    if !passes {
        return false;
    }
    let shows_other_harm = verdicts.iter().any(|verdict| verdict.status == Status::Violated);
    let at_end = lesson.expect.iter().filter(|expectation| matches!(expectation.when, When::End));
    let mut expected_to_hold = at_end.flat_map(|expectation| violations(&expectation.that, false));
    let is_users = super::library::find(&lesson.id).is_none();
    let only_asks = lesson.steps.is_empty() && lesson.expect.is_empty();
    (is_users && (only_asks || shows_other_harm)) || expected_to_hold.any(|name| RunSide::split(name) == (which, property))
}

/// Checks that these properties end up violated or, if the list is empty, that none does. A consistency model may pass.
fn check_violations(verdicts: &[Verdict], properties: &[&str]) -> Vec<Check> {
    let is_violated = |id: &str| verdicts.iter().any(|verdict| verdict.property == id && verdict.status == Status::Violated);
    let properties: Vec<&str> =
        properties.iter().copied().filter(|id| consistency::model(id).is_none() || is_violated(id)).collect();
    if properties.is_empty() {
        let violated = verdicts.iter().find(|verdict| verdict.status == Status::Violated);
        let failure = violated.map(|verdict| format!("{} is violated", verdict.property));
        return vec![Check { what: "no property is violated".to_owned(), at_us: None, failure }];
    }
    check_violated(verdicts, &properties)
}

/// Checks that these properties end up violated.
fn check_violated(verdicts: &[Verdict], properties: &[&str]) -> Vec<Check> {
    // A pair has two verdicts on a property, and a violation in either counts.
    let worst = |property: &str| verdicts.iter().filter(|v| v.property == property).min_by_key(|v| v.status != Status::Violated);
    let check = |property: &&str| Check {
        what: format!("{property} is violated"),
        at_us: worst(property).and_then(|v| v.evidence.as_ref()).map(|evidence| evidence.at_us),
        failure: match worst(property).map(|verdict| verdict.status) {
            Some(Status::Violated) => None,
            Some(status) => Some(format!("the check {}", if status == Status::Holds { "passes" } else { "is inconclusive" })),
            None => Some("no check covers this property".to_owned()),
        },
    };
    properties.iter().map(check).collect()
}

/// A run, and everything that is watched along it.
struct Reader<'a> {
    scenario: &'a Compiled,
    plan: &'a Plan,
    run: Box<dyn Run>,
    steps: Steps,
    judge: Judge,
    findings: Findings,
    /// Whether the judge has seen the latest event or alarm.
    judged: bool,
    /// The indexes of the latest action that was carried out or refused: its step's, and its own within the step.
    tried: Option<(usize, usize)>,
    /// The points at which the reader took an action.
    acted_at: Vec<Point>,
    refused: Option<String>,
    /// `None` unless the caller asks for the actions that the steps leave out.
    review: Option<skipped::Review>,
    interventions: Vec<Intervention>,
    /// The moment after the latest event.
    latest: Moment,
    expectations: Vec<Watched<'a>>,
    flaws: Flaws,
}

struct Watched<'a> {
    index: usize,
    expectation: &'a Expectation,
    when: Option<Watch>,
    that: Watch,
    /// When it was checked, and whether it was true.
    found: Option<(u64, bool)>,
    /// The values that made it false.
    actual: String,
}

impl Watched<'_> {
    fn check(&mut self, run: &dyn Run, now_us: u64, flaws: &mut Flaws) {
        let is_true = self.that.holds(run, now_us);
        self.found = Some((now_us, is_true));
        if !is_true {
            self.actual = found("found", &self.that, run, now_us);
        }
        let path = format!("expect[{}].that", self.index);
        if let Some(when) = &self.when {
            flaws.examine(&format!("expect[{}].when", self.index), when, run, now_us);
        } else if is_true && is_about_time(self.that.predicate()) {
            flaws.add(&path, "This condition is only about the time, so it is true in every run.", "test a node or an event");
        }
        flaws.examine(&path, &self.that, run, now_us);
    }
}

impl<'a> Reader<'a> {
    fn new(scenario: &'a Compiled, plan: &'a Plan, expect: &'a [Expectation]) -> Result<Reader<'a>, OpenError> {
        let lesson = &scenario.lesson;
        let watched = |(index, expectation): (usize, &'a Expectation)| Watched {
            index,
            expectation,
            when: match &expectation.when {
                When::First(predicate) => Some(Watch::new(predicate.clone())),
                When::End | When::At(_) => None,
            },
            that: Watch::new(expectation.that.clone()),
            found: None,
            actual: String::new(),
        };
        let steps = lesson.judged();
        Ok(Reader {
            scenario,
            plan,
            run: open(plan)?,
            judge: Judge::new(&steps),
            steps,
            findings: Findings::default(),
            judged: false,
            tried: None,
            acted_at: Vec::new(),
            refused: None,
            review: None,
            interventions: Vec::new(),
            latest: Moment::default(),
            expectations: expect.iter().enumerate().map(watched).collect(),
            flaws: Flaws::default(),
        })
    }

    fn read(&mut self) {
        self.read_until(&|_| false);
    }

    fn read_until(&mut self, stops: &dyn Fn(&Self) -> bool) {
        let end_us = self.scenario.lesson.end_us;
        loop {
            self.evaluate();
            if stops(self) {
                return;
            }
            let now = self.run.now_us();
            let stop = self.next_evaluation_us(now).min(end_us);
            if let Some(recorded) = self.next_recorded().filter(|recorded| recorded.at.at_us <= stop) {
                self.replay(recorded);
            } else if self.run.next_due_us().is_some_and(|due| due <= stop) {
                let mut heard = Heard::default();
                self.run.step(&mut heard);
                self.hear(&heard);
            } else if now < stop {
                self.advance_to(stop);
            } else {
                break;
            }
        }
        for watched in self.expectations.iter_mut().filter(|watched| watched.expectation.when == When::End) {
            watched.check(&*self.run, end_us, &mut self.flaws);
        }
    }

    /// Evaluates everything that is due and performs the reader's next action.
    fn evaluate(&mut self) {
        let now = self.run.now_us();
        let settled =
            self.run.next_due_us().is_none_or(|due| due > now) && self.next_recorded().is_none_or(|next| next.at.at_us > now);
        for watched in self.expectations.iter_mut().filter(|watched| watched.found.is_none()) {
            let due = match (&watched.expectation.when, &mut watched.when) {
                (When::At(at_us), _) => now >= *at_us && settled,
                (When::First(_), Some(when)) => when.holds(&*self.run, now),
                _ => false,
            };
            if due {
                watched.check(&*self.run, now, &mut self.flaws);
            }
        }
        while !std::mem::replace(&mut self.judged, true) {
            let point = self.point();
            self.judge.evaluate(&self.steps, &mut self.findings, &*self.run, point);
            self.review_steps();
            self.examine_steps();
            self.act();
        }
    }

    fn point(&self) -> Point {
        Point { position: self.run.executed(), at_us: self.run.now_us() }
    }

    fn alarm_us(&mut self) -> Option<u64> {
        self.judge.alarm_us(&self.steps, &self.findings, &*self.run, self.run.now_us())
    }

    fn advance_to(&mut self, at_us: u64) {
        self.judged = self.alarm_us() != Some(at_us);
        self.run.advance_to(at_us);
    }

    /// The next action of a saved run, unless an event comes first.
    fn next_recorded(&self) -> Option<&'a Intervention> {
        let next = self.scenario.plan.interventions.get(self.interventions.len())?;
        self.run.next_due_us().is_none_or(|due| self.moment(due.max(self.run.now_us())) >= next.at).then_some(next)
    }

    fn replay(&mut self, recorded: &Intervention) {
        if recorded.at.at_us > self.run.now_us() {
            self.advance_to(recorded.at.at_us);
            // A step that waits for this time is done before the next step's action.
            self.evaluate();
        }
        // As in the page, an action whose target is missing is skipped.
        let _ = self.apply(recorded.n, &recorded.action);
        self.interventions.push(recorded.clone());
    }

    /// Performs the open step's next action once. In a saved run the recorded actions take its place.
    fn act(&mut self) {
        let Some(step) = self.findings.open(&self.steps).filter(|_| self.findings.has_begun()) else { return };
        let index = self.findings.acted_in_turn(step);
        if self.tried.replace((step, index)) == Some((step, index)) || !self.scenario.plan.interventions.is_empty() {
            return;
        }
        let (at, n) = (self.moment(self.run.now_us()), self.interventions.len() as u32);
        let done = match self.scenario.lesson.nth_action(step, index, &*self.run) {
            None => return,
            Some(Err(wrong)) => Err(wrong.message),
            Some(Ok(action)) => self.apply(n, &action).map(|()| Intervention::new(at, n, action)),
        };
        match done {
            Ok(intervention) => self.interventions.push(intervention),
            Err(why) => self.refused = Some(format!("step {}: {why}", step + 1)),
        }
    }

    fn apply(&mut self, n: u32, action: &Action) -> Result<(), String> {
        let step = self.findings.step_of(&self.steps, &*self.run, action);
        let (point, mut heard) = (self.point(), Heard::default());
        self.run.act(n, action, &mut heard).map_err(|refusal| {
            let (message, hint) = words::refusal(Lang::En, &refusal, &Names::of(&*self.run));
            format!("{message} {hint}")
        })?;
        self.acted_at.push(point);
        self.hear(&heard);
        self.findings.acted(step, self.point());
        Ok(())
    }

    fn moment(&self, at_us: u64) -> Moment {
        if self.latest.at_us == at_us { self.latest } else { Moment { at_us, executed: 0 } }
    }

    fn hear(&mut self, heard: &Heard) {
        let Some(event) = &heard.event else { return };
        self.latest = self.moment(event.at_us);
        self.latest.executed += 1;
        self.judged = false;
        self.flaws.hear(event, &heard.notes, &*self.run);
        let key = event.class().key;
        for watch in self.watches() {
            watch.event(event, key);
            heard.notes.iter().for_each(|note| watch.note(note));
        }
    }

    fn watches(&mut self) -> impl Iterator<Item = &mut Watch> {
        let expectations = self.expectations.iter_mut().flat_map(|watched| watched.when.iter_mut().chain([&mut watched.that]));
        self.judge.watches.iter_mut().chain(expectations)
    }

    /// The next time, in microseconds, at which a condition must be evaluated even if no event occurs.
    fn next_evaluation_us(&mut self, now: u64) -> u64 {
        let mut next_us = self.alarm_us().unwrap_or(u64::MAX);
        for watched in self.expectations.iter_mut().filter(|watched| watched.found.is_none()) {
            let own_us = match (&watched.expectation.when, &mut watched.when) {
                (When::At(at_us), _) if *at_us > now => Some(*at_us),
                (_, Some(when)) => when.next_change_us(&*self.run, now),
                _ => None,
            };
            next_us = next_us.min(own_us.unwrap_or(u64::MAX));
        }
        next_us
    }

    /// Checks that the steps and the goal were reached. The goal must come last because it reveals the explanation.
    fn reached(&self) -> Vec<Check> {
        let texts = self.scenario.lesson.steps.iter().map(|step| format!("step: {}", step.text)).chain(["goal".to_owned()]);
        let check = |(index, (what, until)): (usize, (String, &Watch))| Check {
            what,
            at_us: self.reached_us(index),
            failure: self.reached_us(index).is_none().then(|| match &self.refused {
                Some(why) => why.clone(),
                None if self.findings.open(&self.steps) == Some(index) && self.findings.wait_ends_us(&self.steps).is_some() => {
                    "its wait lasts beyond `plan.end`".to_owned()
                }
                None => self.never_true(until),
            }),
        };
        let mut checks: Vec<Check> = texts.zip(&self.judge.watches).enumerate().map(check).collect();
        if let (Some(goal), Some(step)) = (checks.last_mut(), self.open_at_goal()) {
            goal.failure = Some(format!("reached before step {} was done", step + 1));
        }
        checks
    }

    /// When the step with this index, or after the last one the goal, was reached.
    fn reached_us(&self, index: usize) -> Option<u64> {
        self.findings.end(index).map(|end| end.point.at_us)
    }

    /// The step that was open when the goal was reached, after the actions that the reader took at that very moment.
    fn open_at_goal(&self) -> Option<usize> {
        let mut point = self.findings.end(self.steps.list.len())?.point;
        while self.acted_at.contains(&point) {
            point.position += 1;
        }
        let found = self.findings.until(point);
        let is_last_wait = |step: usize| step + 1 == self.steps.list.len() && found.wait_ends_us(&self.steps).is_some();
        // Such a goal leaves the end to the steps.
        let is_always_true = self.scenario.lesson.goal == Predicate::Time { at_us: 0 };
        found.open(&self.steps).filter(|step| !is_last_wait(*step) && !is_always_true)
    }

    /// The goal is the harm that a mutant does, and was not reached without it.
    fn spared(&self) -> Check {
        let reached = self.reached_us(self.steps.list.len());
        Check {
            what: "the goal is not reached".to_owned(),
            at_us: reached,
            failure: reached.map(|_| format!("reached anyway: {}", self.text(&self.scenario.lesson.goal))),
        }
    }

    fn expected(&self) -> Vec<Check> {
        let check = |watched: &Watched<'_>| Check {
            what: watched.expectation.why.clone(),
            at_us: watched.found.map(|(at_us, _)| at_us),
            failure: match (watched.found, &watched.when) {
                (Some((_, true)), _) => None,
                (Some((_, false)), _) => Some(format!("not true: {}{}", self.text(&watched.expectation.that), watched.actual)),
                (None, Some(when)) => Some(format!("its `when` condition {}", self.never_true(when))),
                (None, _) => Some("the run ended before this could be checked".to_owned()),
            },
        };
        self.expectations.iter().map(check).collect()
    }

    fn never_true(&self, watch: &Watch) -> String {
        let values = found("found at the end", watch, &*self.run, self.run.now_us());
        format!("never became true: {}{values}", self.text(watch.predicate()))
    }

    fn text(&self, predicate: &Predicate) -> String {
        with_units(predicate, toolkit::naming(&self.scenario.plan).0, systems_of(&*self.run))
    }

    fn report(&self, checks: Vec<Check>) -> Report {
        Report {
            checks,
            flaws: Vec::new(),
            plan: Plan { interventions: self.interventions.clone(), ..self.plan.clone() },
            verdicts: self.run.verdicts(),
            events: self.run.executed(),
            end_us: self.run.now_us(),
            fingerprint: self.run.run_fingerprint(),
        }
    }
}

/// Collects one event and its notes.
#[derive(Default)]
struct Heard {
    event: Option<Event>,
    notes: Vec<Note>,
}

impl Sink for Heard {
    fn event(&mut self, event: &Event) {
        self.event = Some(*event);
    }

    fn note(&mut self, note: &Note) {
        self.notes.push(*note);
    }
}
