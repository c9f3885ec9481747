//! The models below linearizability. They ignore real time and span all keys.

mod causal;
mod graph;
mod guarantees;
mod lists;
mod sequential;

use super::entry::{InSession, of_another_type, split};
use super::evidence::shrink;
use super::fuel::{Exhausted, Fuel};
use super::{Call, Evidence, Judgment, Model, Reason, Value};

const GAVE_UP: Reason = Reason::TooManyOrders { stuck_at: None };

pub(super) fn judge(entries: &[InSession<'_>], initial: &[Value], model: Model, fuel: &mut Fuel) -> Judgment {
    let keys = split(entries.iter().map(|item| item.entry), |entry| entry.operation.key);
    if let Some(mismatched) = keys.into_iter().find_map(|entries| of_another_type(&entries)) {
        return Judgment::Unknown(Reason::MixedTypes(mismatched));
    }
    let all = || entries.iter().filter(|item| item.entry.required).map(|item| item.entry.index).collect();
    // Most violations of sequential consistency violate causality too, and those are found without search.
    if model == Model::Sequential && fuel.share(4, |fuel| decide(entries, initial, Model::Causal, fuel)) == Ok(None) {
        let suspects = evidence(all(), entries, initial, Model::Causal, fuel).operations;
        return Judgment::Violated(evidence(suspects, entries, initial, model, fuel));
    }
    match decide(entries, initial, model, fuel) {
        Ok(Some(order)) => Judgment::Passes { order },
        Ok(None) => Judgment::Violated(evidence(all(), entries, initial, model, fuel)),
        // Sequential consistency implies the other models, and is defined for all data types.
        Err(reason @ (Reason::NotReadOrWrite(_) | Reason::RepeatedValues)) => match sequential::search(entries, initial, fuel) {
            Ok(Some(order)) => Judgment::Passes { order },
            Ok(None) => Some(evidence(all(), entries, initial, Model::Sequential, fuel))
                .filter(|evidence| also_violates(evidence, entries, model))
                .map_or(Judgment::Unknown(reason), Judgment::Violated),
            Err(Exhausted) => Judgment::Unknown(reason),
        },
        Err(reason) => Judgment::Unknown(reason),
    }
}

/// `None` if the model is violated; otherwise the order, which only sequential consistency has.
fn decide(entries: &[InSession<'_>], initial: &[Value], model: Model, fuel: &mut Fuel) -> Result<Option<Vec<u32>>, Reason> {
    let fits = match model {
        Model::Sequential => return sequential::search(entries, initial, fuel).map_err(|Exhausted| GAVE_UP),
        _ if matches!(fuel.share(4, |fuel| lists::misses_a_write(entries, initial, model, fuel)), Ok(true)) => Ok(false),
        Model::Causal => graph::any_fits(entries, initial, &causal::fits, fuel),
        _ => graph::any_fits(entries, initial, &|graph, reader, fuel| guarantees::fits(graph, reader, model, fuel), fuel),
    };
    Ok(fits?.then(Vec::new))
}

fn evidence(suspects: Vec<u32>, entries: &[InSession<'_>], initial: &[Value], model: Model, fuel: &mut Fuel) -> Evidence {
    let refutes = |kept: &[u32], fuel: &mut Fuel| {
        fuel.spend(entries.len() * 2)?;
        // An acknowledged write that is left out may have happened at any time: it moves to a session without required entries.
        let relaxed = entries.iter().filter_map(|item| {
            let entry = item.entry.relaxed(kept)?;
            Some(InSession { entry, session: if entry.required == item.entry.required { item.session } else { u32::MAX } })
        });
        match decide(&relaxed.collect::<Vec<_>>(), initial, model, fuel) {
            Ok(order) => Ok(order.is_none()),
            Err(Reason::NotReadOrWrite(_)) => Ok(false),
            Err(_) => Err(Exhausted),
        }
    };
    shrink(suspects, &refutes, fuel)
}

/// Whether evidence against sequential consistency lies within one session and key, and has the form that a weaker model forbids.
///
/// Such evidence assumes one order of all updates. The session guarantees do not, so it says nothing about them where that order
/// shows in an answer: in a list, `[2]` may be followed by `[1 2]`. In a set or a counter, a late update has the same effect as
/// an early one, or none. No weaker model repeats the comparison of a compare-and-set.
fn also_violates(evidence: &Evidence, entries: &[InSession<'_>], model: Model) -> bool {
    let named: Vec<_> = entries.iter().filter(|item| evidence.operations.binary_search(&item.entry.index).is_ok()).collect();
    let Some((last, earlier)) = named.split_last() else { return false };
    let on_key = |item: &InSession<'_>| item.entry.operation.key == last.entry.operation.key;
    let mut calls = entries.iter().filter(|item| on_key(item)).map(|item| item.entry.call());
    let is_list = calls.clone().any(|call| matches!(call, Call::Append(_)));
    let fits = |item: &InSession<'_>| match model {
        Model::Causal => true,
        Model::ReadYourWrites => !is_list && !item.entry.call().is_read(),
        Model::MonotonicReads => !is_list && item.entry.call().is_read(),
        _ => false,
    };
    last.entry.call().is_read()
        && !calls.any(|call| matches!(call, Call::Cas { .. }))
        && earlier.iter().all(|item| item.session == last.session && on_key(item) && fits(item))
}
