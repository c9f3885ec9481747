//! The playground's controls.

use super::given;
use netsplit_sim::plan::Plan;
use netsplit_toolkit::playground::{CLOCK, Control, OTHER, Options, Setup, TRAFFIC, Target, set, setting_value};

pub(super) static SETUP: Setup = Setup {
    tabs: &[],
    omitted: |plan| if has_intervals(plan) { &[] } else { &["intervals"] },
    controls: &[
        Control::size(&[2, 3, 4, 5, 6], Target::Servers { others: 0 }),
        Control { target: Target::Custom { read: traffic, write: set_traffic }, ..TRAFFIC },
        Control { id: CLOCK, options: Options::Named(&[0, 1, 2, 3]), target: Target::Custom { read: clock, write: set_clock } },
    ],
    adjust: leave_diagram,
};

/// The settings of the control's options.
const CLOCKS: [&str; 4] = ["lamport", "vector", "hybrid", "wall"];
/// The settings that replace those clocks.
const OTHER_MODES: [&str; 5] = ["itc", "broadcast", "versions", "truetime", "sync"];

/// A diagram fixes the number of processes, so another number starts without it.
fn leave_diagram(plan: &mut Plan) {
    if given::servers(plan).is_some_and(|rows| rows != plan.cluster.servers) {
        plan.design = None;
    }
}

fn has_intervals(plan: &Plan) -> bool {
    setting_value(plan, "wall") == 0 && ["hybrid", "truetime", "sync"].iter().any(|name| setting_value(plan, name) != 0)
}

/// There are no clients, so steady traffic means that the processes act by themselves.
fn traffic(plan: &Plan) -> i64 {
    i64::from(setting_value(plan, "every_us_max") > 0)
}

fn set_traffic(plan: &mut Plan, steady: i64) {
    set(plan, "every_us_min", steady * 100_000);
    set(plan, "every_us_max", steady * 400_000);
}

/// Of several clocks, the last one counts.
fn clock(plan: &Plan) -> i64 {
    CLOCKS.iter().rposition(|name| setting_value(plan, name) == 1).map_or(OTHER, |index| index as i64)
}

fn set_clock(plan: &mut Plan, chosen: i64) {
    for (index, name) in (0..).zip(CLOCKS) {
        set(plan, name, i64::from(index == chosen));
    }
    // A diagram opens with both clocks, and this option leads back to them.
    if plan.design.is_some() && setting_value(plan, "vector") == 1 {
        set(plan, "lamport", 1);
    }
    // A wall clock is a hybrid clock without its logical part.
    if setting_value(plan, "wall") == 1 {
        set(plan, "hybrid", 1);
    }
    for name in OTHER_MODES {
        set(plan, name, 0);
    }
}
