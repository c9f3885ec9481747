//! The one request that a systematic search adds to a run in which nothing would happen otherwise.

use netsplit_base::ids::PlaceKind;
use netsplit_base::time::SECOND;
use netsplit_contract::run::Run;
use netsplit_sim::history::PENDING;
use netsplit_sim::plan::{Action, Operation, Plan};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::{self as toolkit, DefaultValue, Entry};

/// The number of events within which an idle cluster must begin an election.
const IDLE_EVENTS_MAX: u64 = 2_000;

/// Whether a request is open or still to come.
pub(super) fn has_requests(run: &dyn Run) -> bool {
    run.operations_with(PENDING) > 0 || run.next_items().iter().any(|(item, _)| item.place().kind() == PlaceKind::Workload)
}

/// The system's usual request, by the first client. `None` if there are requests already, or no clients, or elections.
pub(super) fn usual_request(plan: &Plan, run: &dyn Run) -> Option<Action> {
    if plan.cluster.clients == 0 || has_requests(run) || elects(plan) {
        return None;
    }
    let entry = toolkit::entry(&plan.system)?;
    let verbs = [entry.usual_verb].into_iter().chain(run.info().verbs.iter().copied());
    let operation = verbs.map(|verb| usual_operation(entry, verb)).find(|operation| run.understands(operation))?;
    Some(Action::Request { client: plan.cluster.client(0), operation })
}

/// Whether a cluster leaves its first term, view or ballot by itself. Elections fill a systematic search, and a request would make
/// it many times as large.
fn elects(plan: &Plan) -> bool {
    let Ok(mut run) = toolkit::open(&Plan { faults: Vec::new(), workload: Default::default(), ..plan.clone() }) else {
        return false;
    };
    let mut highest_before = |end_us| {
        while run.executed() < IDLE_EVENTS_MAX && run.next_due_us().is_some_and(|due_us| due_us < end_us) {
            run.step(&mut NoTrace);
        }
        run.brief_nodes().iter().filter_map(|node| node.epoch).max()
    };
    highest_before(1) < highest_before(10 * SECOND)
}

fn usual_operation(entry: &Entry, verb: &str) -> Operation {
    let numbers = entry.numbers.iter().filter(|(own, _)| *own == verb).flat_map(|(_, numbers)| *numbers);
    let args = numbers.map(|number| if let DefaultValue::Is(value) = number.usual { value.into() } else { 1 }).collect();
    Operation { verb: verb.to_owned(), key: "x".to_owned(), args, target: None }
}
