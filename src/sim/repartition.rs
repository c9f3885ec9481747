//! A partition that replaces an earlier one. A `Cut` only adds to the cut links, so the page heals first.

use super::links::Links;
use super::plan::{Action, Cut, Intervention, Plan};
use std::ops::Range;

/// The ranges of a plan's interventions that each replace a partition: a heal, possibly a hold that the heal ended, and a partition
/// that cuts something. No event lies between them.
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
    let starting_at = |start: usize| {
        let (range, cut) = match [0, 1, 2].map(|n| script.get(start + n).map(|done| &done.action)) {
            [Some(Action::Heal(_)), Some(Action::Cut(cut)), _] => (start..start + 2, cut),
            [Some(Action::Heal(_)), Some(Action::Hold(_)), Some(Action::Cut(cut))] => (start..start + 3, cut),
            _ => return None,
        };
        (script[range.clone()].windows(2).all(are_adjacent) && partitions(cut)).then_some(range)
    };
    (0..script.len()).filter_map(starting_at).collect()
}
