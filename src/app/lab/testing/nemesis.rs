//! The call of a test that lets time pass under random faults.

use super::subjects::Subject;
use super::{Driver, Failure, Tested};
use netsplit_scenario::diagnostic::did_you_mean;
use netsplit_scenario::exercise::Test;
use netsplit_search::random_faults::{self, Kind, TestRun, Wanted};
use netsplit_sim::plan::Action;
use netsplit_timeline::Session;
use serde::Serialize;

/// The name that stands for all kinds that a test gets without naming any.
const DEFAULT: &str = "default";
/// The greatest drift of a clock, and that of a test that names no other, percent.
const DRIFT_PERCENT_MAX: u64 = 50;
/// With more seeds than this, a kind of fault that can strike at all does so.
const SEEDS_FOR_EACH_KIND: usize = 19;

/// The number of faults of each kind that took effect. A partition, a loss or a traitor counts only if it has met a message, and a
/// full disk only if it has met a write. A test gets `wipe`, `drift`, `retry` and `full_disk` only by naming them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Faults {
    /// A node crashed, and restarted with its disk.
    pub crash: u32,
    /// A node crashed, and restarted with an empty disk.
    pub wipe: u32,
    /// One node or several were paused.
    pub pause: u32,
    /// Links were cut, in one direction or in both.
    pub partition: u32,
    /// Some messages were lost.
    pub loss: u32,
    /// Some messages were late, so that others could overtake them.
    pub delay: u32,
    /// Some messages arrived twice.
    pub duplicate: u32,
    /// A disk became slow.
    pub disk: u32,
    /// A wall clock jumped.
    pub skew: u32,
    /// Traitors began to lie, or changed their lies.
    pub traitor: u32,
    /// Clocks ran up to 50 % too slowly or too fast. A name such as `drift 5 %` sets a lower bound.
    pub drift: u32,
    /// A client of your own node sent an update again, with the same `Op`, to any server.
    pub retry: u32,
    /// A disk was full, so its writes failed.
    pub full_disk: u32,
}

/// A test's run while random faults strike it.
struct StruckRun<'a, 'd> {
    driver: &'a mut Driver<'d>,
    /// The number of violations so far, if the test allows them all. Reading the verdicts costs more than an event.
    allowed_violations: u32,
}

impl TestRun for StruckRun<'_, '_> {
    fn session(&self) -> &Session {
        self.driver.playback.run.session()
    }

    fn session_mut(&mut self) -> &mut Session {
        self.driver.playback.run.session_mut()
    }

    fn act(&mut self, action: Action) -> bool {
        let Ok(acted) = self.driver.playback.run.act_at_once(action) else { return false };
        self.driver.record_random_action(acted.n);
        true
    }

    fn has_failed(&mut self) -> bool {
        let violations = self.session().whole().violation_count();
        if violations != self.allowed_violations && self.driver.first_violation().is_some() {
            return true;
        }
        self.allowed_violations = violations;
        false
    }
}

impl Driver<'_> {
    /// Lets time pass under random faults of the named kinds, or of all that the system tolerates. Then it repairs everything.
    pub fn nemesis(&mut self, us: u64, names: Option<&[&str]>) -> Tested<Faults> {
        if us == 0 {
            return Err(Failure::mistake("`nemesis` needs a time above 0", "Give it time for the system's timeouts"));
        }
        let until_us = self.time_after(us)?;
        let wanted = self.wanted(names.unwrap_or(&[DEFAULT]))?;
        self.playback.halt();
        let plan = self.playback.run.session().plan();
        let faults = random_faults::play(&mut StruckRun { driver: self, allowed_violations: 0 }, &plan, &wanted, until_us);
        self.check_properties()?;
        self.seek(until_us);
        self.check_properties()?;
        self.repair()?;
        self.case.subjects.borrow_mut().record(Subject::RandomFault, faults.counts.iter().any(|count| *count > 0));
        self.record_rare_kinds(&wanted, &faults.counts);
        let [crash, wipe, pause, partition, loss, delay, duplicate, disk, skew, traitor, drift, retry, full_disk] = faults.counts;
        Ok(Faults { crash, wipe, pause, partition, loss, delay, duplicate, disk, skew, traitor, drift, retry, full_disk })
    }

    /// A full disk needs a write and a retry needs a client, so other faults may hide that they never strike. Each seed uses only
    /// some kinds, so a test of few seeds proves nothing about that.
    fn record_rare_kinds(&self, wanted: &Wanted, counts: &[u32]) {
        if self.case.seeds().nth(SEEDS_FOR_EACH_KIND).is_none() {
            return;
        }
        for (kind, count) in Kind::ALL.into_iter().zip(counts) {
            if matches!(kind, Kind::Retry | Kind::FullDisk) && wanted.kinds.contains(&kind) {
                self.case.subjects.borrow_mut().record(Subject::NamedFault(kind.name()), *count > 0);
            }
        }
    }

    /// Ends all faults.
    pub(super) fn repair(&mut self) -> Tested<()> {
        let follows_random_faults = self.case.shrinking.borrow().has_random_actions();
        for action in self.playback.run.board().repair_everything().actions {
            // One repair may have made a later one needless.
            let Ok(acted) = self.playback.act(action) else { continue };
            if follows_random_faults {
                self.record_random_action(acted.n);
            }
        }
        self.remember_repair();
        self.check_properties()
    }

    /// A kind beyond the tolerance would never strike, so a test that names it would pass for the wrong reason.
    fn wanted(&self, names: &[&str]) -> Tested<Wanted> {
        if self.playback.run.is_recording() {
            return Err(Failure::mistake("A recording can only be replayed", ""));
        }
        let session = self.playback.run.session();
        let mut tolerated = random_faults::tolerated_kinds(session.whole(), &session.plan());
        if let Some(exercise) = self.case.scenario().and_then(|scenario| scenario.lesson.exercise)
            && !exercise.tests.iter().any(Test::has_crashes)
        {
            // Its task does not ask the code to save anything.
            tolerated.retain(|kind| !matches!(kind, Kind::Crash | Kind::Wipe));
        }
        let mut defaults = Vec::from_iter(tolerated.iter().copied().filter(|kind| kind.is_default()));
        if session.run().program().is_some_and(|program| program.is_diskless) {
            // Maelstrom's network does no more than this, and a crash would lose all data.
            defaults = vec![Kind::Pause, Kind::Partition, Kind::Loss, Kind::Delay];
        }
        let choices = format!("This run tolerates: {}", Vec::from_iter(tolerated.iter().map(|kind| kind.name())).join(", "));
        if names.is_empty() {
            return Err(Failure::mistake("The list of faults is empty", &choices));
        }
        let mut wanted = Wanted { kinds: Vec::new(), drift_ppm: DRIFT_PERCENT_MAX * 10_000 };
        for &(mut name) in names {
            if name == DEFAULT {
                wanted.kinds.extend(&defaults);
                continue;
            }
            if let Some(bound) = name.strip_prefix("drift ") {
                (name, wanted.drift_ppm) = (Kind::Drift.name(), drift_ppm(bound)?);
            }
            let Some(kind) = Kind::ALL.into_iter().find(|kind| kind.name() == name) else {
                let known = Kind::ALL.map(Kind::name).into_iter().chain([DEFAULT]);
                return Err(Failure::mistake(&format!("There is no fault `{name}`"), &did_you_mean(name, known)));
            };
            if kind == Kind::Retry && !tolerated.contains(&kind) {
                return Err(Failure::mistake("The fault `retry` is for the clients of your own node", &choices));
            }
            if !tolerated.contains(&kind) {
                return Err(Failure::mistake(&format!("The system does not claim to survive the fault `{name}`"), &choices));
            }
            wanted.kinds.push(kind);
        }
        Ok(wanted)
    }
}

/// Reads a bound such as `5 %`.
fn drift_ppm(bound: &str) -> Tested<u64> {
    match bound.strip_suffix('%').and_then(|percent| percent.trim().parse::<u64>().ok()) {
        Some(percent @ 1..=DRIFT_PERCENT_MAX) => Ok(percent * 10_000),
        _ => Err(Failure::mistake(&format!("A drift cannot be `{bound}`"), "Write from 1 to 50, as in `drift 5 %`")),
    }
}
