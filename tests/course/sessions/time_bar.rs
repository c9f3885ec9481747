//! The periods and marks of the time bar.

use crate::support::cases::one_in;
use crate::support::lab::{lab_of, seek};
use crate::support::scenarios::plan_of;
use netsplit_base::{Fill, NodeId};
use netsplit_contract::inspect::NodeStatus;
use netsplit_lab::inspect::time_bar::TimeBar;
use netsplit_scenario::library;
use netsplit_sim::plan::{Action, Cut};
use netsplit_timeline::spans::Condition;

#[test]
fn a_fork_inherits_only_the_past_of_leaders_and_partitions() {
    let mut lab = lab_of(library::empty_cluster("raft").expect("a system"));
    seek(&mut lab, 1_000_000);
    let leader = lab.run().inspector().nodes().into_iter().find(|node| node.role.name == "leader").expect("a leader");
    lab.act(Action::Cut(Cut::Isolate(leader.id))).expect("it runs");
    seek(&mut lab, 3_000_000);
    lab.act(Action::Heal(Vec::new())).expect("it runs");
    let bar = TimeBar::of(lab.run()).row();
    assert_eq!((bar.partitions, bar.marks), (vec![(1_000_000, Some(3_000_000))], Vec::new()));
    assert_eq!(bar.roles.iter().map(|role| role.to_us.is_some()).collect::<Vec<_>>(), [true, false]);
    assert_eq!((bar.roles[0].hue, &bar.roles[0].labels[1]), (1, &format!("{}, term 1", leader.name)));

    seek(&mut lab, 1_010_000);
    lab.act(Action::Crash(leader.id)).expect("it runs");
    let bar = TimeBar::of(lab.run()).row();
    assert_eq!(bar.partitions, [(1_000_000, None)]);
    assert_eq!(bar.roles.iter().map(|role| role.to_us).collect::<Vec<_>>(), [Some(1_010_000)]);
    assert_eq!(bar.marks[0].label, format!("Crash {}", leader.name));
}

#[test]
fn the_open_spans_are_the_leaders_and_holders_on_the_stage() {
    for scenario in one_in(8, library::all().iter().filter(|scenario| ["raft", "lock"].contains(&&*scenario.system))) {
        let mut lab = lab_of(plan_of(&scenario.id));
        for _ in 0..300 {
            let event = lab.step();
            let nodes = lab.run().session().run().brief_nodes();
            let alive = nodes.iter().filter(|node| matches!(node.status, NodeStatus::Running | NodeStatus::Paused));
            let on_stage: Vec<NodeId> = alive.filter(|node| node.role.fill == Fill::Solid).map(|node| node.id).collect();
            let open = lab.run().session().log().spans().iter().filter_map(|span| match span.condition {
                Condition::Role { node, .. } if span.to.is_none() => Some(node),
                _ => None,
            });
            let mut on_bar: Vec<NodeId> = open.collect();
            on_bar.sort();
            assert_eq!(on_bar, on_stage, "{} after {event:?}", scenario.id);
        }
    }
}
