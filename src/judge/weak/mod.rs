//! The models below linearizability. They ignore real time and span all keys.

mod causal;
mod graph;
mod guarantees;
mod sequential;

use super::entry::{InSession, of_another_type, split};
use super::evidence::shrink;
use super::fuel::{Exhausted, Fuel};
use super::{Evidence, Judgment, Model, Reason, Value};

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

/// Whether evidence against sequential consistency lies within one session, and has the form that a weaker model forbids.
fn also_violates(evidence: &Evidence, entries: &[InSession<'_>], model: Model) -> bool {
    let named: Vec<_> = entries.iter().filter(|item| evidence.operations.binary_search(&item.entry.index).is_ok()).collect();
    let Some((last, earlier)) = named.split_last() else { return false };
    let fits = |item: &&InSession<'_>| match model {
        Model::Causal => true,
        Model::ReadYourWrites => !item.entry.call().is_read(),
        Model::MonotonicReads => item.entry.call().is_read(),
        _ => false,
    };
    last.entry.call().is_read() && earlier.iter().all(|item| item.session == last.session && fits(item))
}
