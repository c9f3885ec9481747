//! The judgment after a test's last call: all checks must be decided, and the scenario's expectations must be true.

use super::driver::PATIENCE;
use super::files::FileRun;
use super::recovery::advice;
use super::shrinking::Waited;
use super::{Driver, Failure, Tested, duration_us};
use netsplit_base::RunSide;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::{Status, Verdict};
use netsplit_contract::program::TestTerms;
use netsplit_contract::validate::OpenError;
use netsplit_scenario::verify::{verify_expectations, with_steps};
use netsplit_scenario::{Compiled, Report};
use netsplit_words as words;

/// How often the undecided checks are looked at.
const POLL_US: u64 = 100 * MS;
/// The longest rest of a scenario that a test of code plays. A playground's traffic never ends.
const REST_US_MAX: u64 = 600 * SECOND;

/// A verdict that is unknown, with its run.
struct Undecided {
    which: RunSide,
    verdict: Verdict,
}

impl Driver<'_> {
    /// Judges the run at the test's end. The test may have used the lab itself, or caught a violation.
    pub fn finish(&mut self) -> Tested<()> {
        self.check_properties()?;
        self.case.check_link_options()?;
        self.conditions.check_keys(self.playback.run.session())?;
        self.check_expectations()?;
        self.play_rest_of_code()?;
        self.finish_traffic()?;
        self.wait(|driver| driver.decide_checks())?;
        self.record_subjects();
        self.count_seed();
        Ok(())
    }

    /// The project's own tests verify the expectations of the built-in scenarios.
    fn check_expectations(&mut self) -> Tested<()> {
        let source = &self.case.source;
        let Some(scenario) = source.scenario.as_ref().filter(|_| source.own_text.is_some()) else { return Ok(()) };
        if scenario.lesson.expect.is_empty() {
            return Ok(());
        }
        let is_tested_run = self.is_described_by(scenario);
        let plan = self.playback.run.session().plan();
        let is_first_seed = plan.seed == *self.case.seeds().start();
        let plan = match is_tested_run {
            true => plan,
            false if !is_first_seed => return Ok(()),
            false => with_steps(scenario).unwrap_or_else(|_| scenario.plan.clone()),
        };
        let report = verify_expectations(&Compiled { plan, lesson: scenario.lesson.clone() }).map_err(unusable)?;
        let Some(check) = report.checks.iter().find(|check| check.failure.is_some()) else {
            return if is_first_seed { could_have_failed(scenario, &report) } else { Ok(()) };
        };
        if let Some(at_us) = check.at_us.filter(|_| is_tested_run) {
            self.record()?;
            self.seek(at_us);
        }
        let run = if is_tested_run { "" } else { " in the scenario's own run" };
        Err(Failure::unmet(format!("An expectation failed{run}: {}", check.sentence().unwrap_or_default())))
    }

    /// Whether a scenario's expectations are about the test's run. Those of a lesson are about the run with its steps, and a
    /// repair is meant to make those of a failure false.
    fn is_described_by(&self, Compiled { lesson, .. }: &Compiled) -> bool {
        let options = &self.case.options;
        let is_lesson = !lesson.steps.is_empty() || lesson.challenge.is_some() || lesson.search.is_some();
        let is_repaired = !options.overrides.fixed.is_empty() || options.code.is_some() && lesson.exercise.is_some();
        !is_lesson && !is_repaired
    }

    /// Only the scenario's last requests, faults and final reads decide whether a node's code is right.
    fn play_rest_of_code(&mut self) -> Tested<()> {
        let session = self.playback.run.session();
        let Some(program) = session.run().program() else { return Ok(()) };
        let end_us = match (TestTerms::of(&session.plan()), &self.case.source.scenario) {
            (Some(terms), _) => terms.end_us,
            (None, Some(scenario)) if program.file.is_some() => scenario.lesson.end_us.max(program.final_reads_us.unwrap_or(0)),
            (None, Some(scenario)) => scenario.lesson.end_us,
            (None, None) => program.final_reads_us.unwrap_or(0),
        };
        let rest_us = end_us.saturating_sub(self.now_us());
        if rest_us == 0 { Ok(()) } else { self.run(rest_us.min(REST_US_MAX)) }
    }

    /// Plays on until each check has been decided. A check on progress is not due while a fault lasts, so this repairs the faults
    /// if time alone does not help.
    fn decide_checks(&mut self) -> Tested<Waited<()>> {
        let mut undecided = self.undecided();
        self.await_verdicts(&mut undecided)?;
        if !undecided.is_empty() {
            self.repair()?;
            self.await_verdicts(&mut undecided)?;
        }
        let Some(Undecided { which, verdict }) = undecided.first() else { return Ok(Waited::met(())) };
        let context = self.playback.run.context_of(*which);
        let why =
            self.playback.run.labels().with_run_name(*which, words::verdict_sentence(context.lang, verdict, &context.names));
        let property = verdict.property;
        let advice = advice(self.playback.run.session().part(*which), verdict);
        let message = format!("The check `{property}` is undecided. {why} To accept that, name the check in `allow`.{advice}");
        Ok(Waited { result: Err(message), essence: format!("{property} {}", verdict.note.kind.key) })
    }

    /// Whether all checks are decided, apart from those that the test allows.
    pub(super) fn is_decided(&self) -> bool {
        self.undecided().is_empty()
    }

    /// Lets time pass, and removes the checks that are decided meanwhile.
    fn await_verdicts(&mut self, undecided: &mut Vec<Undecided>) -> Tested<()> {
        let recovery_us = self.case.options.recovery.as_deref().map_or(Ok(0), duration_us)?;
        let limit_us = self.time_after(PATIENCE.us + recovery_us)?;
        while !undecided.is_empty() && self.now_us() < limit_us {
            let before_us = self.now_us();
            self.run(POLL_US)?;
            let mut still = self.undecided();
            still
                .retain(|now| undecided.iter().any(|old| (old.which, old.verdict.property) == (now.which, now.verdict.property)));
            *undecided = still;
            // A recording ends.
            if self.now_us() == before_us {
                break;
            }
        }
        Ok(())
    }

    fn undecided(&self) -> Vec<Undecided> {
        let mut undecided = Vec::new();
        for &which in self.runs() {
            for verdict in self.playback.run.session().part(which).verdicts() {
                if verdict.status == Status::Unknown && !self.case.allows(verdict.property) {
                    undecided.push(Undecided { which, verdict });
                }
            }
        }
        undecided
    }
}

/// Fails for a true expectation that has checked nothing. A recorded run lists all its verdicts, whether they had a subject or not.
fn could_have_failed(scenario: &Compiled, report: &Report) -> Tested<()> {
    if let Some(flaw) = report.flaws.first() {
        return Err(Failure::mistake(&format!("In `{}`: {}", flaw.place.path, flaw.message.trim_end_matches('.')), &flaw.hint));
    }
    if scenario.is_recorded() {
        return Ok(());
    }
    let mut run = FileRun::of(report).map_err(unusable)?;
    for expectation in &scenario.lesson.expect {
        run.check_possible(&expectation.that)?;
        run.check_subjects(&expectation.that)?;
    }
    Ok(())
}

fn unusable(error: OpenError) -> Failure {
    Failure::mistake(&error.message, &error.hint)
}
