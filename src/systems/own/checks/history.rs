//! The checks on a whole history: the isolation of transactions, Kafka's logs, and availability.

use super::quiet::Quiet;
use super::{Operation, Own, PropertyId, Step, calls, notes};
use crate::base::ids::PlaceKind;
use crate::base::{EventId, NodeId, Note, sorted};
use crate::judge::{self, Budget, Evidence, Judgment};
use crate::node::Outcome;
use crate::sim::World;
use crate::sim::history::PENDING;
use crate::sim::trace::Event;
use crate::systems::own::core::design::Workload;
use crate::systems::own::core::options::ALL_PPM;

/// The number of outcomes up to which code in the page is judged at each one. Later it is judged whenever they have doubled.
const SHORT: usize = 64;
/// The search for a serial order after the last reply, and before it.
const BUDGETS: [Budget; 2] = [Budget { steps: 100_000_000 }, Budget { steps: 2_000_000 }];

#[derive(Clone, Default)]
pub(super) struct HistoryCheck {
    /// The number of outcomes at the last assessment.
    judged: usize,
    /// The sentence of that assessment, and whether it is a pass.
    assessment: Option<(Note, bool)>,
}

impl HistoryCheck {
    /// Follows an outcome or an unused turn. A real program is judged only at the end, because its clock does not wait.
    pub(super) fn step(&mut self, step: &mut Step<'_>, quiet: &Quiet) {
        let (design, outcomes) = (&step.world.deployment().design, step.world.history().returns().len());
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
        if is_complete(step.world) {
            self.judge(step, quiet, property, BUDGETS[0]);
        } else if design.policy.judges_all_along && (outcomes <= SHORT || outcomes >= 2 * self.judged) {
            self.judge(step, quiet, property, BUDGETS[1]);
        }
    }

    fn judge(&mut self, step: &mut Step<'_>, quiet: &Quiet, property: PropertyId, budget: Budget) {
        let (world, own) = (step.world, step.world.deployment());
        let trusts_final_polls = quiet.was_healthy_before(own.timing.final_reads_us, world) && is_complete(world);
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
    pub(super) fn assessment(&self, world: &World<Own>) -> (Note, bool) {
        let current = self.assessment.filter(|_| self.judged == world.history().returns().len());
        current.unwrap_or((Note::new(&notes::WHOLE_OPEN, []), false))
    }
}

/// The reason why availability does not pass yet.
pub(super) fn availability_open(world: &World<Own>) -> Option<Note> {
    shortfall(world, world.deployment().design.options.availability_ppm?)
}

fn shortfall(world: &World<Own>, ppm: u32) -> Option<Note> {
    let [ok, all] = [world.history().count("ok"), world.history().returns().len()].map(|count| count as u64);
    (ok * u64::from(ALL_PPM) < all * u64::from(ppm)).then(|| Note::new(&notes::ENOUGH_SUCCEED_VIOLATED, [ok, all, ppm.into()]))
}

/// The evidence is the first few operations that did not succeed. A run without any success stays unknown.
fn check_availability(step: &mut Step<'_>, ppm: u32) {
    let world = step.world;
    if let Some(note) = shortfall(world, ppm).filter(|_| world.history().count("ok") > 0 && is_complete(world)) {
        let failed = world.history().operations().iter().filter(|it| !matches!(it.returned, Some((.., Outcome::Ok(_)))));
        fail(step, PropertyId::EnoughSucceed, note, &Vec::from_iter(failed.take(3)));
    }
}

/// Records a violation whose evidence is the calls and outcomes of some operations.
fn fail(step: &mut Step<'_>, property: PropertyId, note: Note, evidence: &[&Operation]) {
    let ends = evidence.iter().filter_map(|it| it.returned.as_ref().map(|(at_us, event, _)| (*at_us, *event)));
    let mut moments: Vec<(u64, EventId)> = evidence.iter().map(|it| it.invoked).chain(ends).collect();
    sorted::sort_by_key(&mut moments, |(at_us, _)| *at_us);
    // A recording keeps its verdicts while one rewinds, so its violation can stand where the evidence is complete.
    let last = moments.last().filter(|_| step.world.deployment().is_recorded());
    let last = last.map_or(*step.event, |&(at_us, id)| Event { at_us, id, ..*step.event });
    let events: Vec<EventId> = moments.into_iter().map(|(_, event)| event).filter(|event| *event != last.id).collect();
    let mut nodes: Vec<NodeId> = evidence.iter().flat_map(|it| it.request.target.into_iter().chain([it.op.client])).collect();
    sorted::sort_by(&mut nodes, Ord::cmp);
    nodes.dedup();
    step.violations.at(property, &last, note, &events, &nodes);
}

/// Whether every operation has its outcome, and the plan has no more.
pub(crate) fn is_complete(world: &World<Own>) -> bool {
    let (kernel, workload) = (world.kernel(), &world.plan().workload);
    // The times are compared first, because listing the scheduled items is slow.
    world.history().count(PENDING) == 0
        && workload.generator.as_ref().is_none_or(|it| kernel.now_us().saturating_add(it.every_us_max) >= it.end_us)
        && workload.operations.last().is_none_or(|last| last.at_us <= kernel.now_us())
        && kernel.scheduled().iter().all(|(item, _)| item.place().kind() == PlaceKind::Plan)
}
