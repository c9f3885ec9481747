//! The playground's controls.

use netsplit_sim::plan::{Cluster, Plan};
use netsplit_sim::resize::resized;
use netsplit_toolkit::playground::{Control, Options, Setup, Target, set, setting_value};

pub(super) static SETUP: Setup = Setup {
    tabs: &["cluster", "map", "load"],
    // The board of faults has the switches of both panels. One message or request is lost among a thousand per second.
    omitted: |_| &["router.board.regions", "router.board.probes", "space-time", "request"],
    controls: &[
        Control::size(&[2, 3, 4, 5, 6], Target::Custom { read: regions, write: set_regions }),
        Control::setting(
            "ttl_us",
            Options::Durations(&[5_000_000, 10_000_000, 30_000_000, 60_000_000, 120_000_000, 300_000_000]),
        ),
        Control::setting("check_interval_us", Options::Named(&[10_000_000, 30_000_000])),
        Control::setting("policy", Options::Named(&[0, 2, 3])),
    ],
    adjust: |_| {},
};

fn regions(plan: &Plan) -> i64 {
    setting_value(plan, "regions")
}

/// Each region is a server, so the number of health checkers stays.
fn set_regions(plan: &mut Plan, count: i64) {
    let servers = (i64::from(plan.cluster.servers) - regions(plan) + count) as u16;
    *plan = resized(plan, Cluster { servers, ..plan.cluster });
    set(plan, "regions", count);
}
