//! Finds the network rules that no message matches, and the `channel` actions that another one overrides.

use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_sim::links::{Link, merge, selects};
use netsplit_sim::plan::{Action, ChannelPatch, ChannelRule, Plan, Selector};
use netsplit_toolkit::no_effect;

/// The plan's rules for certain messages that none has matched yet, each with its path below `plan`.
pub(super) struct UnusedRules<'a>(pub(super) Vec<(String, &'a ChannelRule)>);

impl<'a> UnusedRules<'a> {
    pub(super) fn new(plan: &'a Plan, run: &dyn Run) -> UnusedRules<'a> {
        let mut rules = Vec::new();
        for (i, rule) in plan.network.rules.iter().enumerate() {
            rules.push((format!("network.rules[{i}]"), rule));
        }
        for (i, fault) in plan.faults.iter().enumerate() {
            if let Action::Channel(rule) = &fault.action {
                rules.push((format!("faults[{i}]"), rule));
            }
        }
        let reported = no_effect::in_plan(plan, run);
        rules.retain(|(path, rule)| {
            // Two systems number their messages differently.
            let is_comparable = rule.select.kind.is_none() || plan.other_system().is_none();
            is_comparable && rule.select != Selector::default() && reported[0].iter().all(|known| known.path != *path)
        });
        UnusedRules(rules)
    }

    /// Drops the rules that match a message of this run.
    pub(super) fn see(&mut self, run: &dyn Run, link: Link, kind: u8) {
        let Some(known) = run.info().messages.get(usize::from(kind)) else { return };
        self.0.retain(|(_, rule)| !selects(rule, link, known.class, Some(kind)));
    }
}

/// The `channel` actions since the last reset, with their times. A second action for the same messages changes the first one's
/// rule in its place, so a rule from between the two still wins.
#[derive(Default)]
pub(super) struct Changes(Vec<(u64, ChannelRule)>);

impl Changes {
    /// Forgets all changes. False if there were none.
    pub(super) fn reset(&mut self) -> bool {
        !std::mem::take(&mut self.0).is_empty()
    }

    /// Whether a change only sets chances to zero that are zero on all links.
    pub(super) fn has_nothing_to_end(&self, rule: &ChannelRule, plan: &Plan) -> bool {
        let chances = |set: &ChannelPatch| [set.loss_ppm, set.duplicate_ppm, set.reorder_ppm];
        let usual = plan.network.default;
        let mut earlier = vec![[usual.loss_ppm, usual.duplicate_ppm, usual.reorder_ppm].map(Some)];
        earlier.extend(plan.network.rules.iter().chain(self.0.iter().map(|(_, known)| known)).map(|known| chances(&known.set)));
        let is_idle = |(kind, chance): (usize, Option<u32>)| match chance {
            Some(ppm) => ppm == 0 && earlier.iter().all(|known| known[kind].unwrap_or(0) == 0),
            None => true,
        };
        rule.set.delay_us.is_none()
            && rule.set.reorder_us_max.is_none()
            && chances(&rule.set).into_iter().enumerate().all(is_idle)
    }

    /// Adds a change, and returns the time of an earlier one that wins against it.
    pub(super) fn add(&mut self, at_us: u64, rule: &ChannelRule) -> Option<u64> {
        let Some(place) = self.0.iter().position(|(_, known)| known.select == rule.select) else {
            self.0.push((at_us, rule.clone()));
            return None;
        };
        self.0[place].0 = at_us;
        merge(&mut self.0[place].1.set, &rule.set);
        let wins = |other: &ChannelRule| overlap(&other.select, &rule.select) && contradict(&other.set, &rule.set);
        self.0[place + 1..].iter().find(|(_, other)| wins(other)).map(|(at_us, _)| *at_us)
    }
}

fn overlap(a: &Selector, b: &Selector) -> bool {
    let share = |a: &[NodeId], b: &[NodeId]| a.is_empty() || b.is_empty() || a.iter().any(|node| b.contains(node));
    share(&a.from, &b.from) && share(&a.to, &b.to) && !differ(a.class, b.class) && !differ(a.kind, b.kind)
}

fn contradict(a: &ChannelPatch, b: &ChannelPatch) -> bool {
    differ(a.delay_us, b.delay_us)
        || differ(a.loss_ppm, b.loss_ppm)
        || differ(a.duplicate_ppm, b.duplicate_ppm)
        || differ(a.reorder_ppm, b.reorder_ppm)
        || differ(a.reorder_us_max, b.reorder_us_max)
}

fn differ<T: PartialEq>(a: Option<T>, b: Option<T>) -> bool {
    a.is_some() && b.is_some() && a != b
}
