//! The judge of histories: do the answers that clients got fit a consistency model?
//!
//! ```
//! use netsplit_judge::{Budget, Call, History, Judgment, Model, Operation, Outcome, Value, judge};
//!
//! let done = |client, call, invoked| Operation { client, key: 0, call, outcome: Outcome::Ok, invoked, returned: invoked + 1 };
//! let operations = vec![done(0, Call::Write(Value(1)), 0), done(1, Call::Read(Value::NIL), 2)];
//! let stale_read = History { operations, ..History::default() };
//! assert!(matches!(judge(&stale_read, Model::Linearizable, Budget::default()), Judgment::Violated(_)));
//! assert_eq!(judge(&stale_read, Model::Sequential, Budget::default()), Judgment::Passes { order: vec![1, 0] });
//! ```
//!
//! [`judge`] takes a whole history, and a [`Monitor`] follows a growing one. Hash tables are only looked up, never iterated, so
//! judgments are the same on every platform. Every shortcut must survive the comparison with brute force in `tests/tools/judge/`.

mod arrays;
mod assessment;
mod content;
mod entry;
mod eventual;
mod evidence;
mod fuel;
mod history;
mod isolation;
mod judgment;
mod kafka;
mod linear;
mod machine;
mod monitor;
pub mod notes;
mod origins;
mod transactions;
mod weak;

pub use assessment::{Assessment, Statement, obstacle};
pub use eventual::{Convergence, converges};
pub use history::{Batch, Call, DataType, Fault, FaultRecord, History, Labels, Operation, Outcome, Value};
pub use isolation::Isolation;
pub use isolation::{by_weak_level, isolated};
pub use judgment::{Budget, Evidence, Judgment, Model, Reason};
pub use kafka::kafka;
pub use linear::{Search, search_only};
pub use monitor::Storage;
pub use monitor::{ModelStatus, Monitor};

use fuel::Fuel;

/// Judges a history.
pub fn judge(history: &History, model: Model, budget: Budget) -> Judgment {
    let History { operations, initial } = history;
    let (mut latest, mut transaction) = (0, None);
    for (index, operation) in operations.iter().enumerate() {
        if std::mem::replace(&mut latest, operation.invoked) > operation.invoked {
            return judge_unsorted(history, model, budget);
        } else if operation.call.is_kafka() {
            return Judgment::Unknown(Reason::NotReadOrWrite(index as u32));
        } else if operation.call.is_transaction() {
            transaction.get_or_insert(index);
        }
    }
    if let Some(first) = transaction {
        return match transactions::judge(history, &mut Fuel::new(budget, operations.len())) {
            judgment if model == Model::Linearizable || matches!(judgment, Judgment::Passes { .. }) => judgment,
            _ => Judgment::Unknown(Reason::NotReadOrWrite(first as u32)),
        };
    }
    let keys = entry::by_key(operations);
    if let Some(mismatched) = keys.iter().find_map(|entries| entry::of_another_type(entries)) {
        return Judgment::Unknown(Reason::MixedTypes(mismatched));
    }
    let mut fuel = Fuel::new(budget, operations.len());
    let judgment = if model == Model::Linearizable {
        linear::judge(&keys, initial, &mut fuel)
    } else if let Ok(order) = fuel.share(4, |fuel| linear::order(&keys, initial, fuel)) {
        Judgment::Passes { order }
    } else {
        drop(keys);
        weak::judge(&entry::in_sessions(operations.iter(), &[]), initial, model, &mut fuel)
    };
    evidence::with_sources(judgment, model, initial, operations.len(), |index| &operations[index])
}

/// Judges a copy in the order of calls, and translates the indexes back.
fn judge_unsorted(history: &History, model: Model, budget: Budget) -> Judgment {
    let places: Vec<usize> = entry::sorted_by(history.operations.len(), |at| history.operations[at].invoked).collect();
    let operations = places.iter().map(|at| history.operations[*at].clone()).collect();
    let mut judgment = judge(&History { operations, initial: history.initial.clone() }, model, budget);
    let translate = |index: &mut u32| *index = places[*index as usize] as u32;
    match &mut judgment {
        Judgment::Passes { order } => order.iter_mut().for_each(translate),
        Judgment::Violated(evidence) => evidence.operations.iter_mut().chain(&mut evidence.sources).for_each(translate),
        Judgment::Unknown(
            Reason::TooManyOrders { stuck_at: Some(index) } | Reason::NotReadOrWrite(index) | Reason::MixedTypes(index),
        ) => translate(index),
        Judgment::Unknown(_) => {}
    }
    judgment
}
