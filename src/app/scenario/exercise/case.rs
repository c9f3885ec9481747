//! One run of a test, and its verdict.

use super::aiming::Aimer;
use super::faults;
use super::{Test, Untestable};
use crate::Compiled;
use netsplit_base::{NodeId, sorted};
use netsplit_contract::fields::FieldMeaning;
use netsplit_contract::inspect::{FieldValue, Status, Verdict};
use netsplit_contract::program::{EVENTS_MAX, TestTerms, with_code};
use netsplit_contract::run::Run;
use netsplit_sim::fault::Episode;
use netsplit_sim::plan::Plan;
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit as toolkit;
use netsplit_toolkit::programs::Blame;
use std::cmp::Reverse;

/// The property that limits the messages per operation.
pub const TOO_COSTLY: &str = "few-messages";

/// The reason why a run fails its test.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Flaw {
    /// A check is violated, or the judge of histories could not decide it.
    Check(Box<Verdict>),
}

impl Flaw {
    /// The id of the violated property, if there is one.
    pub fn violated(&self) -> Option<&'static str> {
        match self {
            Flaw::Check(verdict) if verdict.status == Status::Violated => Some(verdict.property),
            _ => None,
        }
    }
}

/// The input of one run.
#[derive(Clone)]
pub(super) struct Case {
    /// The plan without its faults.
    pub(super) calm: Plan,
    pub(super) episodes: Vec<Episode>,
    pub(super) terms: TestTerms,
    /// The aims of a case whose run has not turned them into episodes yet.
    aimer: Option<Aimer>,
}

impl Case {
    pub(super) fn new(scenario: &Compiled, code: &str, test: &Test, seed: u64) -> Result<Case, Untestable> {
        let calm = test.plan(&with_code(&scenario.plan, code), seed);
        let run = open(&calm)?;
        let episodes = faults::episodes(test, &calm, run.program().map_or(0, |program| program.servers));
        let aimer = (!test.aims.is_empty()).then(|| Aimer::new(&test.aims, test.during_us.clone(), &calm, &*run));
        let exercise = scenario.lesson.exercise.as_ref().ok_or(Untestable::NoTest)?;
        let terms = TestTerms {
            end_us: test.end_us,
            checks: test.origin.as_ref().map_or(&exercise.checks, |origin| &origin.checks).clone(),
            success_ppm: Some(test.success_ppm),
            messages_limit: exercise.messages_limit,
        };
        Ok(Case { calm, episodes, terms, aimer })
    }

    pub(super) fn plan(&self) -> Plan {
        let mut faults = self.episodes.concat();
        sorted::sort_by_key(&mut faults, |planned| planned.at_us);
        Plan { faults, ..self.terms.imposed_on(&self.calm) }
    }

    pub(super) fn begin(self) -> Result<Playing, Untestable> {
        Ok(Playing { run: open(&self.plan())?, case: self })
    }
}

fn open(plan: &Plan) -> Result<Box<dyn Run>, Untestable> {
    let run = toolkit::open(plan).map_err(Untestable::Plan)?;
    if run.program().is_none_or(|program| program.waits) { Err(Untestable::Waits) } else { Ok(run) }
}

/// A case with its run.
pub(super) struct Playing {
    pub(super) case: Case,
    pub(super) run: Box<dyn Run>,
}

impl Playing {
    /// Plays to the first violation or the end. Returns false if `spent` interrupts it.
    pub(super) fn play(&mut self, spent: &mut dyn FnMut() -> bool) -> bool {
        self.advance(spent) && (!self.replay_aimed() || self.advance(spent))
    }

    /// Begins a failed run again with its aimed faults in the plan, so that the verdict is that of the run that a link opens.
    fn replay_aimed(&mut self) -> bool {
        let Some(aimer) = self.case.aimer.take() else { return false };
        self.case.episodes.splice(..0, aimer.episodes);
        let Some(run) = self.flaw().and_then(|_| open(&self.case.plan()).ok()) else { return false };
        self.run = run;
        true
    }

    fn advance(&mut self, spent: &mut dyn FnMut() -> bool) -> bool {
        let Playing { case, run } = self;
        while run.violation_count() == 0
            && run.executed() < EVENTS_MAX
            && run.next_due_us().is_some_and(|us| us <= case.terms.end_us)
        {
            match &mut case.aimer {
                Some(aimer) => aimer.step(&mut **run),
                None => _ = run.step(&mut NoTrace),
            }
            if spent() {
                return false;
            }
        }
        true
    }

    /// The number of messages between servers, which the first node has as a field.
    pub(super) fn server_messages(&self) -> Option<u64> {
        let node = self.run.node(NodeId(0))?;
        let value = node.value_meaning(FieldMeaning::ServerMessages, self.run.info().field_specs)?;
        if let FieldValue::Int(count) = *value { count.try_into().ok() } else { None }
    }

    /// Whether a finished run has failed only at the end of its test, or by its length.
    pub(super) fn fails_as_a_whole(&self, flaw: &Flaw) -> bool {
        flaw.violated().is_none() || self.run.now_us() >= self.case.terms.end_us || self.run.executed() >= EVENTS_MAX
    }

    /// The flaw of a finished run, with its place in the code; `None` if it passes.
    pub(super) fn flaw(&self) -> Option<(Flaw, Blame)> {
        let is_whole = self.case.terms.success_ppm.is_some();
        let counts = |verdict: &Verdict| verdict.status == Status::Violated || (is_whole && verdict.status == Status::Unknown);
        // Too many messages may yet be forgiven, and too few successes stand at an earlier event than the one that ended the run.
        let rank = |verdict: &Verdict| (verdict.property == TOO_COSTLY, Reverse(verdict.evidence.as_ref().map(|it| it.at_us)));
        let verdict = self.run.verdicts().into_iter().filter(counts).min_by_key(rank)?;
        let blame = toolkit::program_facts(&*self.run).map(|facts| facts.blame(&verdict)).unwrap_or_default();
        Some((Flaw::Check(Box::new(verdict)), blame))
    }
}
