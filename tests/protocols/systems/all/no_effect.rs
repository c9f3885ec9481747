//! A setting, broken rule or fault that is said to have no effect has none: the run is the same with and without it.

use crate::support::cases::scenario_sample;
use crate::support::scenarios::plan_of;
use netsplit_base::{EventId, NodeId, Note};
use netsplit_scenario::library;
use netsplit_shared_views::notices::notices;
use netsplit_sim::plan::{Action, ChannelPatch, ChannelRule, ClockPlan, DiskAct, Plan, PlannedAction, Selector, Setting};
use netsplit_sim::trace::{Event, EventKind, Sink};
use netsplit_toolkit::{info, open};
use netsplit_words::Lang;
use std::collections::BTreeSet;

/// Events compared in each run.
const EVENTS: usize = 600;

/// What the nodes do and say. A fingerprint would also cover unused contents of messages, and the faults themselves.
#[derive(Default, PartialEq)]
struct Behavior {
    events: Vec<(EventId, u64, EventKind)>,
    notes: Vec<(&'static str, Vec<u64>)>,
}

impl Sink for Behavior {
    fn event(&mut self, event: &Event) {
        if event.kind != EventKind::Acted {
            self.events.push((event.id, event.at_us, event.kind));
        }
    }

    fn note(&mut self, note: &Note) {
        // The argument `broken` only makes a sentence cautious while any broken rule is on.
        let args = note.kind.args.iter().zip(note.args).filter(|((name, _), _)| *name != "broken");
        self.notes.push((note.kind.key, args.map(|(_, value)| value).collect()));
    }
}

fn behavior(plan: &Plan) -> Behavior {
    let (mut run, mut seen) = (open(plan).expect("the plan opens"), Behavior::default());
    while seen.events.len() < EVENTS && run.step(&mut seen).is_some() {}
    seen
}

/// Adds the items to a list of the plan, and keeps those that get a notice.
fn add_idle<T: Clone>(plan: &mut Plan, path: &str, list: fn(&mut Plan) -> &mut Vec<T>, items: Vec<T>) {
    let mut with_all = plan.clone();
    let first = list(&mut with_all).len();
    list(&mut with_all).extend(items.iter().cloned());
    let noticed: BTreeSet<String> = notices(&with_all, Lang::En).into_iter().map(|notice| notice.path).collect();
    let idle = (first..).zip(items).filter(|(i, _)| noticed.contains(&format!("plan.{path}[{i}]")));
    list(plan).extend(idle.map(|(_, item)| item));
}

/// The plan with every setting, broken rule and fault that the lab calls ineffective in it.
fn with_all_idle_parts(mut plan: Plan) -> Plan {
    let info = info(&plan.system).expect("a system");
    for known in info.settings {
        let now = plan.setting(known.name).unwrap_or(known.default);
        let value = [now / 2, now + 1].into_iter().find(|value| *value != now && (known.min..=known.max).contains(value));
        let mut changed = plan.clone();
        changed.settings.extend(value.map(|value| Setting { name: known.name.into(), value }));
        let is_about_it = |path: &str| !path.starts_with("plan.nodes") && path.ends_with(&format!(".{}", known.name));
        if notices(&changed, Lang::En).iter().any(|notice| is_about_it(&notice.path)) {
            plan = changed;
        }
    }
    let nodes = || (0..plan.cluster.nodes() as u16).map(NodeId);
    let skewed = nodes().filter(|node| plan.clocks.iter().all(|clock| clock.node != *node));
    let clocks =
        skewed.map(|node| ClockPlan { node, wall_offset_us: 7_000_000 * (i64::from(node.0) + 1), rate_ppm: 0 }).collect();
    let disks = nodes().map(|node| PlannedAction { at_us: 0, action: Action::Disk { node, act: DiskAct::Full(true) } }).collect();
    let lost = |kind| ChannelRule {
        select: Selector { kind: Some(kind), ..Selector::default() },
        set: ChannelPatch { loss_ppm: Some(1_000_000), ..ChannelPatch::default() },
    };
    add_idle(&mut plan, "clocks", |plan| &mut plan.clocks, clocks);
    add_idle(&mut plan, "faults", |plan| &mut plan.faults, disks);
    add_idle(&mut plan, "network.rules", |plan| &mut plan.network.rules, (0..info.messages.len() as u8).map(lost).collect());
    add_idle(&mut plan, "mutants", |plan| &mut plan.mutants, info.mutants.iter().map(|mutant| mutant.id.to_owned()).collect());
    plan
}

#[test]
fn a_part_reported_as_ineffective_changes_no_scenario() {
    let mut differing = Vec::new();
    for scenario in
        scenario_sample(10, library::all().iter().filter(|scenario| !netsplit_toolkit::runs_programs(&scenario.system)))
    {
        let both = plan_of(&scenario.id);
        for plan in both.runs().iter().map(|which| both.alone(*which)).filter(|plan| plan.cluster.nodes() < 50) {
            let changed = with_all_idle_parts(plan.clone());
            assert_ne!(changed, plan, "{}: every system ignores something", scenario.id);
            differing.extend((behavior(&changed) != behavior(&plan)).then_some(&scenario.id));
        }
    }
    assert!(differing.is_empty(), "{differing:?}");
}

/// A broken rule that is said to do nothing would contradict its own scenario.
#[test]
fn no_scenario_has_a_setting_or_broken_rule_without_effect() {
    let mut found = Vec::new();
    for scenario in library::all() {
        let plan = plan_of(&scenario.id);
        found.extend(
            notices(&plan, Lang::En).into_iter().filter(|notice| notice.name.is_some()).map(|it| (&scenario.id, it.text)),
        );
    }
    assert!(found.is_empty(), "{found:#?}");
}
