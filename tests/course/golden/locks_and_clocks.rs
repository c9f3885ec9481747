//! The Cluster views of locks and clocks.

use super::leases::last_picture;
use super::pictures::golden;
use crate::support::lab::lab_at;
use crate::support::scenarios::plan_of;
use netsplit_base::NodeId;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_sim::plan::{Action, Cut, PlannedAction};
use netsplit_words::Lang;

#[test]
fn two_clients_hold_one_lock() {
    let scene = last_picture("lock/clock-jump", "cluster", &ViewOptions::sized(1066.0, 430.0));
    golden("lock-cluster-two-holders", &scene, Theme::Light);
}

#[test]
fn a_lock_on_raft_on_a_phone() {
    let options = ViewOptions { lang: Lang::De, ..ViewOptions::sized(360.0, 280.0) };
    golden("lock-cluster-raft-phone", &last_picture("lock/raft-leader-crash", "cluster", &options), Theme::Dark);
}

#[test]
fn a_process_is_cut_off() {
    let mut plan = plan_of("clock/play");
    plan.faults.push(PlannedAction { at_us: 1_000_000, action: Action::Cut(Cut::Isolate(NodeId(2))) });
    let lab = lab_at(plan, 1_900_000);
    let scene = lab.scene("cluster", &ViewOptions::sized(1066.0, 430.0)).expect("every system has this view");
    golden("clock-cluster-partition", &scene, Theme::Light);
}
