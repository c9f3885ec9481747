//! The checks on a whole history: the isolation of transactions, Kafka's logs, and availability.

use super::quiet::Quiet;
use super::{Operation, Own, PropertyId, Step, calls, notes};
use crate::core::design::Workload;
use crate::core::options::ALL_PPM;
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, NodeId, Note, sorted};
use netsplit_judge::{self as judge, Budget, Evidence, Judgment};
use netsplit_node::Outcome;
use netsplit_sim::World;
use netsplit_sim::history::PENDING;
use netsplit_sim::trace::Event;

/// The number of outcomes up to which code in the page is judged at each one. Later it is judged whenever they have doubled.
const SHORT: usize = 64;
/// The budget of the search for a serial order after the last reply.
const FINAL_BUDGET: Budget = Budget { steps: 100_000_000 };
/// The budget of each earlier search.
const INTERIM_BUDGET: Budget = Budget { steps: 2_000_000 };
/// The most operations that are evidence of too few successes.
const FAILURES_SHOWN: usize = 3;

#[derive(Clone, Default)]
pub(super) struct HistoryCheck {
    /// The number of outcomes at the last assessment.
    judged: usize,
    /// Whether the history was complete then.
    was_complete: bool,
    /// The sentence of that assessment, and whether it is a pass.
    assessment: Option<(Note, bool)>,
}

impl HistoryCheck {
    /// Follows an outcome or an unused turn. A real program is judged only at the end, because its clock does not wait.
    pub(super) fn step(&mut self, step: &mut Step<'_>, quiet: &Quiet) {
        let design = &step.world.deployment().design;
        if let Some(ppm) = design.options.availability_ppm {
            check_availability(step, ppm);
        }
        let property = match design.workload {
            Workload::Kafka => PropertyId::KafkaLogs,
            Workload::TxnListAppend | Workload::TxnRwRegister => PropertyId::TxnIsolation,
            _ => return,
        };
        if step.violations.has(property) {
            return;
        }
        let outcomes = step.world.history().returns().len();
        let is_due = outcomes <= SHORT || outcomes >= 2 * self.judged;
        if is_complete(step.world) {
            // The unused turns of an open-ended run never end.
            if design.policy.is_open_ended && self.was_complete && self.judged == outcomes {
                return;
            }
            self.judge(step, quiet, property, FINAL_BUDGET);
        } else if design.policy.judges_all_along && is_due {
            self.judge(step, quiet, property, INTERIM_BUDGET);
        }
    }

    /// Judges the history so far, records a violation, and keeps the judge's sentence for the verdict.
    fn judge(&mut self, step: &mut Step<'_>, quiet: &Quiet, property: PropertyId, budget: Budget) {
        let world = step.world;
        let own = world.deployment();
        self.was_complete = is_complete(world);
        // The final polls of an open-ended run go on for at least the quiet time while a message is missing.
        let polls_us = if own.design.policy.is_open_ended { step.event.at_us } else { own.timing.final_reads_us };
        let trusts_final_polls = quiet.was_healthy_before(polls_us, world) && self.was_complete;
        let (history, operations) = calls::history(world.history(), trusts_final_polls);
        let assessment = match property {
            PropertyId::KafkaLogs => judge::kafka(&history),
            _ => judge::isolated(&history, own.levels, budget),
        };
        let note = assessment.note(|client| NodeId(client as u16));
        if let Some(Judgment::Violated(Evidence { operations: shown, sources, .. })) = &assessment.judgment {
            let evidence: Vec<&Operation> = sources.iter().chain(shown).map(|at| operations[*at as usize]).collect();
            fail(step, property, note, &evidence);
        }
        self.judged = world.history().returns().len();
        self.assessment = Some((note, matches!(assessment.judgment, Some(Judgment::Passes { .. }))));
    }

    /// The judge's sentence on the present history, and whether it is a pass.
    /// If the history has not been judged since its last outcome, the sentence says that the verdict is open.
    pub(super) fn assessment(&self, world: &World<Own>) -> (Note, bool) {
        let is_current = self.judged == world.history().returns().len();
        match self.assessment {
            Some(assessment) if is_current => assessment,
            _ => (Note::new(&notes::WHOLE_OPEN, []), false),
        }
    }
}

/// The reason why availability does not pass yet.
pub(super) fn availability_open(world: &World<Own>) -> Option<Note> {
    shortfall(world, world.deployment().design.options.availability_ppm?)
}

/// The sentence that too few operations have succeeded; `None` if at least `ppm` in a million have.
fn shortfall(world: &World<Own>, ppm: u32) -> Option<Note> {
    let succeeded = world.history().count("ok") as u64;
    let returned = world.history().returns().len() as u64;
    if succeeded * u64::from(ALL_PPM) >= returned * u64::from(ppm) {
        return None;
    }
    Some(Note::new(&notes::ENOUGH_SUCCEED_VIOLATED, [succeeded, returned, ppm.into()]))
}

/// Fails a complete run in which too few operations have succeeded. A run without any success stays unknown.
fn check_availability(step: &mut Step<'_>, ppm: u32) {
    let world = step.world;
    let Some(note) = shortfall(world, ppm) else { return };
    if world.history().count("ok") == 0 || !is_complete(world) {
        return;
    }
    let operations = world.history().operations().iter();
    let failed = operations.filter(|operation| !matches!(operation.returned, Some((.., Outcome::Ok(_)))));
    let evidence = Vec::from_iter(failed.take(FAILURES_SHOWN));
    fail(step, PropertyId::EnoughSucceed, note, &evidence);
}

/// Records a violation whose evidence is the calls and outcomes of some operations.
fn fail(step: &mut Step<'_>, property: PropertyId, note: Note, evidence: &[&Operation]) {
    let moments = calls_and_outcomes(evidence);
    let violating = match moments.last() {
        // A recorded run keeps its verdicts when the user rewinds, so the violation can be dated back to its last evidence.
        Some(&(at_us, id)) if step.world.deployment().is_recorded() => Event { at_us, id, ..*step.event },
        _ => *step.event,
    };
    let earlier: Vec<EventId> = moments.into_iter().map(|(_, event)| event).filter(|event| *event != violating.id).collect();
    step.violations.at(property, &violating, note, &earlier, &participants(evidence));
}

/// The times and events at which some operations began and ended, oldest first.
fn calls_and_outcomes(operations: &[&Operation]) -> Vec<(u64, EventId)> {
    let mut moments: Vec<(u64, EventId)> = operations.iter().map(|operation| operation.invoked).collect();
    for operation in operations {
        if let Some((at_us, event, _)) = &operation.returned {
            moments.push((*at_us, *event));
        }
    }
    sorted::sort_by_key(&mut moments, |(at_us, _)| *at_us);
    moments
}

/// The clients of some operations and the servers that they addressed, each once and ascending.
fn participants(operations: &[&Operation]) -> Vec<NodeId> {
    let mut nodes: Vec<NodeId> = Vec::new();
    for operation in operations {
        nodes.extend(operation.request.target);
        nodes.push(operation.op.client);
    }
    sorted::sort_by(&mut nodes, Ord::cmp);
    nodes.dedup();
    nodes
}

/// Whether the history is final: every operation has its outcome, and neither the generator nor the script will start another.
pub(crate) fn is_complete(world: &World<Own>) -> bool {
    if world.history().count(PENDING) > 0 {
        return false;
    }
    if let Some(ending) = &world.deployment().ending {
        return ending.is_over(world);
    }
    let now_us = world.kernel().now_us();
    let workload = &world.plan().workload;
    if let Some(generator) = &workload.generator
        && now_us.saturating_add(generator.every_us_max) < generator.end_us
    {
        return false;
    }
    if workload.operations.last().is_some_and(|last| now_us < last.at_us) {
        return false;
    }
    // Only planned faults may remain scheduled. This test comes last, because listing the scheduled items is slow.
    world.kernel().scheduled().iter().all(|(item, _)| item.place().kind() == PlaceKind::Plan)
}
