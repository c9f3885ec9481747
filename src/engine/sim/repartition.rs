//! A partition that replaces an earlier one. A `Cut` only adds to the cut links, so the lab heals first.

use super::links::Links;
use super::plan::{Action, Cut, Intervention, Plan};
use std::ops::Range;

/// The ranges of a plan's interventions that each replace a partition: a heal, possibly the hold and the other cuts that the heal
/// ended, and a partition that cuts something. No event lies between them.
pub fn repartitions(plan: &Plan) -> Vec<Range<usize>> {
    let script = &plan.interventions;
    let are_adjacent = |two: &[Intervention]| follows_at_once(plan, &two[0], &two[1]);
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

/// The indexes of a plan's interventions that only bring back a cut, right after the heal that ended it.
pub fn renewals(plan: &Plan) -> Vec<usize> {
    let script = &plan.interventions;
    let mut found = Vec::new();
    for heal in (0..script.len()).filter(|index| matches!(script[*index].action, Action::Heal(_))) {
        for index in heal + 1..script.len() {
            if !follows_at_once(plan, &script[index - 1], &script[index]) {
                break;
            }
            if renews(&script[index].action, &script[..heal]) {
                found.push(index);
            } else if !matches!(script[index].action, Action::Hold(_)) {
                break;
            }
        }
    }
    found
}

/// The actions of a press, without the cuts that only come back after its heal. The script may have that press already.
pub fn without_renewals(press: &[Action], at_us: u64, script: &[Intervention]) -> Vec<Action> {
    let mut own = press.to_vec();
    if let [Action::Heal(_), _, ..] = press {
        let is_press = |index: usize| script[index..].iter().take(press.len()).map(|done| &done.action).eq(press);
        let is_reached =
            |index: &usize| script[*index].at.at_us > at_us || (script[*index].at.at_us == at_us && is_press(*index));
        let start = (0..script.len()).find(is_reached).unwrap_or(script.len());
        own.retain(|action| !renews(action, &script[..start]));
    }
    own
}

/// Whether no event lies between two actions. An action is an event in each run of a pair.
fn follows_at_once(plan: &Plan, first: &Intervention, second: &Intervention) -> bool {
    first.at.at_us == second.at.at_us && second.at.executed <= first.at.executed.saturating_add(plan.runs().len() as u32)
}

/// Whether an action repeats a cut that is no partition, and that is in effect after the `earlier` actions.
pub fn renews(action: &Action, earlier: &[Intervention]) -> bool {
    let mut since_heal = earlier.iter().rev().take_while(|done| !matches!(done.action, Action::Heal(_)));
    matches!(action, Action::Cut(Cut::OneWay { .. } | Cut::Links(_))) && since_heal.any(|done| done.action == *action)
}
