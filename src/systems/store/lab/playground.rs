//! The playground's controls.

use netsplit_base::RunSide;
use netsplit_sim::plan::Plan;
use netsplit_toolkit::playground::{Control, Options, Setup, TRAFFIC, Target, set_in, setting_value};

pub(super) static SETUP: Setup = Setup {
    tabs: &["cluster", "lanes", "space-time", "history"],
    // Steady traffic soon outgrows the history that this view can order.
    omitted: |_| &["sequence"],
    controls: &[
        Control::size(&[3, 4, 5], Target::Servers { others: 0 }),
        TRAFFIC,
        Control {
            id: "conflicts",
            options: Options::Named(&[1, 0]),
            target: Target::Custom {
                read: |plan| of_ap(plan, "conflicts"),
                write: |plan, rule| set_for_ap(plan, "conflicts", rule),
            },
        },
        Control {
            id: "w",
            options: Options::Counts(&[1, 2, 3]),
            target: Target::Custom { read: |plan| of_ap(plan, "w"), write: |plan, copies| set_for_ap(plan, "w", copies) },
        },
    ],
    adjust: |_| {},
};

/// Of two stores, the second is the AP store.
fn of_ap(plan: &Plan, name: &str) -> i64 {
    let run = if plan.other_system().is_none() { RunSide::Second } else { RunSide::First };
    setting_value(&plan.alone(run), name)
}

fn set_for_ap(plan: &mut Plan, name: &str, value: i64) {
    let is_one_system = plan.other_system().is_none();
    match &mut plan.second {
        Some(second) if is_one_system => set_in(&mut second.settings, name, value),
        _ => set_in(&mut plan.settings, name, value),
    }
}
