//! A partition that replaces an earlier one. A `Cut` only adds to the cut links, so the lab heals first.

use super::links::Links;
use super::plan::{Action, Cut, Intervention, Plan};
use std::ops::Range;

/// The ranges of a plan's interventions that each replace a partition: a heal, possibly the hold and the other cuts that the heal
/// ended, and a partition that cuts something. No event lies between them.
pub fn repartitions(plan: &Plan) -> Vec<Range<usize>> {
    let script = &plan.interventions;
    // An action is an event in each run of a pair.
    let events = plan.runs().len() as u32;
    let are_adjacent = |two: &[Intervention]| {
        two[0].at.at_us == two[1].at.at_us && two[1].at.executed <= two[0].at.executed.saturating_add(events)
    };
    let partitions = |cut: &Cut| {
        !matches!(cut, Cut::Links(_))
            && Links::new(plan.cluster, &plan.network).links_of(cut).is_ok_and(|links| !links.is_empty())
    };
    let action = |index: usize| script.get(index).map(|done| &done.action);
    let starting_at = |start: usize| {
        let Action::Heal(_) = action(start)? else { return None };
        let mut last = start + 1;
        if let Action::Hold(_) = action(last)? {
            last += 1;
        }
        while matches!(action(last + 1), Some(Action::Cut(_)))
            && are_adjacent(&script[last..])
            && renews(&script[last].action, &script[..start])
        {
            last += 1;
        }
        let Action::Cut(cut) = action(last)? else { return None };
        (script[start..=last].windows(2).all(are_adjacent) && partitions(cut)).then_some(start..last + 1)
    };
    (0..script.len()).filter_map(starting_at).collect()
}

/// Whether an action repeats a cut that is no partition, and that is in effect after the `earlier` actions.
pub fn renews(action: &Action, earlier: &[Intervention]) -> bool {
    let mut since_heal = earlier.iter().rev().take_while(|done| !matches!(done.action, Action::Heal(_)));
    matches!(action, Action::Cut(Cut::OneWay { .. } | Cut::Links(_))) && since_heal.any(|done| done.action == *action)
}
