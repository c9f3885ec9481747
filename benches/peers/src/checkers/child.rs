//! One Rust checker on one case. Converting a history to a peer's types is not timed.

use super::register::{Register, split_by_key};
use crate::histories::cases;
use crate::measure::timed;
use netsplit_judge::{Budget, History, Judgment, Model, Operation, Outcome, judge};
use stateright::semantics::{ConsistencyTester, LinearizabilityTester};
use todc_utils::linearizability::WGLChecker;
use todc_utils::linearizability::history::{Action, History as TodcHistory};

const MAX_RUNS: usize = 9;
/// No further run starts after this much CPU time.
const ENOUGH_SECONDS: f64 = 0.5;

/// Prints a line per run: seconds of CPU time, histories that pass, histories that are violated.
pub fn run(checker: &str, case: &str) {
    let histories = cases().find(|each| each.name() == case).expect("the name of a case").generate();
    let check = match checker {
        "netsplit" => with_netsplit,
        "stateright" => with_stateright,
        "todc-utils" => with_todc,
        "porcupine-rs" => with_porcupine_rs,
        _ => panic!("there is no checker {checker}"),
    };
    let mut total = 0.0;
    for _ in 0..MAX_RUNS {
        let (verdicts, seconds) = check(&histories);
        let count = |passes| verdicts.iter().filter(|&&verdict| verdict == Some(passes)).count();
        println!("{seconds} {} {}", count(true), count(false));
        total += seconds;
        if total > ENOUGH_SECONDS {
            break;
        }
    }
}

/// By history, whether it is linearizable, if that was decided.
type Verdicts = Vec<Option<bool>>;

fn with_netsplit(histories: &[History]) -> (Verdicts, f64) {
    let verdict = |history| match judge(history, Model::Linearizable, Budget::default()) {
        Judgment::Passes { .. } => Some(true),
        Judgment::Violated(_) => Some(false),
        Judgment::Unknown(_) => None,
    };
    timed(|| histories.iter().map(verdict).collect())
}

fn with_stateright(histories: &[History]) -> (Verdicts, f64) {
    let convert = |key: &[Operation]| {
        let mut tester = LinearizabilityTester::new(Register::Empty);
        for (client, action) in actions(key) {
            match action {
                Action::Call(operation) => tester.on_invoke(client, operation),
                Action::Response(operation) if operation.outcome == Outcome::Ok => tester.on_return(client, true),
                Action::Response(_) => continue,
            }
            .expect("one open operation per client");
        }
        tester
    };
    key_by_key(histories, convert, |tester| tester.is_consistent())
}

fn with_todc(histories: &[History]) -> (Verdicts, f64) {
    key_by_key(histories, |key| TodcHistory::from_actions(actions(key)), WGLChecker::<Register>::is_linearizable)
}

/// With one key at a time it starts no threads, so `timed` sees all its work.
fn with_porcupine_rs(histories: &[History]) -> (Verdicts, f64) {
    let convert = |operation: &Operation| porcupine_rs::Operation::<Register> {
        client_id: None,
        call_time: operation.invoked.into(),
        return_time: operation.returned.into(),
        op: operation.clone(),
        metadata: None,
    };
    key_by_key(histories, |key| key.iter().map(convert).collect::<Vec<_>>(), |key| porcupine_rs::check_operations(&key))
}

fn key_by_key<T>(histories: &[History], convert: impl Fn(&[Operation]) -> T, check: impl Fn(T) -> bool) -> (Verdicts, f64) {
    let converted: Vec<Vec<T>> =
        histories.iter().map(|history| split_by_key(history).iter().map(|key| convert(key)).collect()).collect();
    timed(|| converted.into_iter().map(|keys| Some(keys.into_iter().all(&check))).collect())
}

/// Calls and answers in their order, each with its client.
type Actions = Vec<(usize, Action<Operation>)>;

fn actions(operations: &[Operation]) -> Actions {
    let mut actions = Actions::new();
    for operation in operations {
        actions.extend([Action::Call, Action::Response].map(|action| (operation.client as usize, action(operation.clone()))));
    }
    actions.sort_by_key(|(_, action)| match action {
        Action::Call(operation) => operation.invoked,
        Action::Response(operation) => operation.returned,
    });
    actions
}
