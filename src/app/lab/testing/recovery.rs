//! A test of the user's node has traffic for as long as it lasts, and then demands that the service recovers.
//!
//! Its plan is *open-ended*, and its last action is `finish`. The system does the rest, so a link repeats it, and shrinking replays it.

use super::subjects::Subject;
use super::{Driver, Failure, Options, Tested, duration_us};
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::Verdict;
use netsplit_contract::program::{FINISH, OPEN_ENDED, QUIET, TIMEOUT, design_of};
use netsplit_contract::program_file::name_in;
use netsplit_contract::run::Run;
use netsplit_scenario::Compiled;
use netsplit_scenario::schema::Time;
use netsplit_sim::plan::{Action, Intervention, Plan};
use netsplit_toolkit::{self as toolkit, playground, program_facts};

/// The end of traffic that has none. It is that of the playgrounds.
const FOREVER_US: u64 = 240 * 3_600 * SECOND;
/// How often the end of a test looks at the checks.
const POLL_US: u64 = 100 * MS;
/// The last line of a failure that mere slowness can cause.
pub(super) const ADVICE: &str =
    "\nIf your node is only slow, raise the option `recovery`, or `reply_timeout` (`replyTimeout` in JavaScript).";
/// The check that stays undecided until every client has made its last requests.
const REQUESTS_SUCCEED: &str = "requests-succeed";

/// Makes a file's plan open-ended if its traffic outlasts its scenario. Any other scenario has chosen the end of its traffic.
pub(super) fn open_end(plan: &mut Plan, scenario: &Compiled) {
    let Some(mut design) = design_of(plan).filter(|design| design.get("clients").is_none()) else { return };
    if name_in(plan).is_none() || plan.cluster.clients == 0 || !scenario.lesson.expect.is_empty() {
        return;
    }
    let Some(generator) = &mut plan.workload.generator else { return };
    if generator.end_us > scenario.lesson.end_us {
        generator.end_us = FOREVER_US;
        design[OPEN_ENDED] = true.into();
        plan.design = Some(design.to_string());
    }
}

/// Applies the options `recovery` and `reply_timeout`.
pub(super) fn set_times(plan: &mut Plan, options: &Options) -> Tested<()> {
    for (option, name, time) in [("recovery", QUIET, &options.recovery), ("reply_timeout", TIMEOUT, &options.reply_timeout)] {
        let Some(time) = time else { continue };
        let info = toolkit::info(&plan.system).filter(|_| toolkit::runs_programs(&plan.system));
        let Some(setting) = info.and_then(|info| info.settings.iter().find(|setting| setting.name == name)) else {
            return Err(Failure::mistake(&format!("The option `{option}` is for a node of your own"), "Use a setting instead"));
        };
        let us = i64::try_from(duration_us(time)?).unwrap_or(i64::MAX);
        if !(setting.min..=setting.max).contains(&us) {
            let [min, max] = [setting.min, setting.max].map(|us| Time { us: us as u64 });
            return Err(Failure::mistake(&format!("`{option}` cannot be {time}"), &format!("It ranges from {min} to {max}")));
        }
        playground::set_in(&mut plan.settings, name, us);
    }
    Ok(())
}

/// The action with which a test has ended this plan, if nothing follows it.
pub(super) fn finish_of(plan: &Plan) -> Option<&Intervention> {
    let is_finish = |last: &&Intervention| matches!(&last.action, Action::System { verb, .. } if verb == FINISH);
    plan.interventions.last().filter(is_finish).filter(|_| toolkit::runs_programs(&plan.system))
}

/// A link's plan without that action. A test of the link takes over while there is traffic, and then ends it again.
pub(super) fn without_finish(mut plan: Plan) -> Plan {
    if finish_of(&plan).is_some() {
        plan.interventions.pop();
    }
    plan
}

/// A line that names the options for a slow node, if mere slowness can cause this verdict.
pub(super) fn advice(run: &dyn Run, verdict: &Verdict) -> &'static str {
    if program_facts(run).is_some_and(|facts| facts.demands_progress(verdict)) {
        return ADVICE;
    }
    ""
}

impl Driver<'_> {
    /// Ends the traffic of an open-ended run. A fault that the test has left in place is repaired only if the service does not
    /// recover with it, because a protocol need not survive the restart of a node.
    pub(super) fn finish_traffic(&mut self) -> Tested<()> {
        let run = self.playback.run.session().run();
        if run.program().is_none() || !run.action_verbs().contains(&FINISH) {
            self.record_late_faults();
            return Ok(());
        }
        let finish =
            Action::System { verb: FINISH.to_owned(), node: run.cluster().client(0), args: Vec::new(), text: String::new() };
        // A client that is down refuses the action.
        if self.playback.act(finish.clone()).is_ok() && self.play_ending()? {
            return Ok(());
        }
        self.repair()?;
        self.apply(finish)?;
        self.play_ending()?;
        Ok(())
    }

    /// Returns whether the ending has decided all checks.
    fn play_ending(&mut self) -> Tested<bool> {
        // Without this check, the others seem decided before the final reads.
        let may_stop_early = !self.case.allows(REQUESTS_SUCCEED);
        while program_facts(self.playback.run.session().run()).is_some_and(|facts| facts.is_finishing()) {
            self.run(POLL_US)?;
            if may_stop_early && self.is_decided() {
                return Ok(true);
            }
        }
        Ok(self.is_decided())
    }

    /// Random faults test nothing if the scenario's last request came before them, unless final reads follow.
    fn record_late_faults(&self) {
        let run = self.playback.run.session().run();
        let Some(first_us) = self.case.shrinking.borrow().first_random_us() else { return };
        if run.program().is_some_and(|program| program.final_reads_us.is_none())
            && let Some(last) = run.operations(1).pop()
        {
            let has_met = last.returned_us.is_none_or(|returned_us| returned_us >= first_us);
            self.case.subjects.borrow_mut().record(Subject::RequestAfterFault, has_met);
        }
    }
}
