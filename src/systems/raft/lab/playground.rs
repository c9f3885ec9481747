//! The playground's controls.

use netsplit_sim::plan::Plan;
use netsplit_toolkit::playground::{Control, Options, Setup, TRAFFIC, Target, set, setting_value};

pub(super) static SETUP: Setup = Setup {
    tabs: &["cluster", "log", "space-time"],
    // With steady traffic, the Lanes view shows a change of members, too.
    omitted: |plan| if plan.is_playground() { &["members"] } else { &[] },
    controls: &[
        Control::size(&[3, 4, 5, 6, 7, 8, 9], Target::Servers { others: 0 }),
        TRAFFIC,
        Control::setting("pre_vote", Options::OffOn),
        Control::setting("check_quorum", Options::OffOn),
        Control::switch("like_etcd", |plan| is_like_etcd(plan).into(), set_like_etcd),
    ],
    adjust: super::given::logs::fit_to_cluster,
};

/// The settings in which etcd differs from the defaults. Its times are halved, so that an election is quick enough to watch. That
/// makes its heartbeat of 100 ms the default one.
const ETCD: [(&str, i64); 5] = [
    ("election_timeout_us_min", 500_000),
    ("election_timeout_us_max", 1_000_000),
    ("client_deadline_us", 3_500_000),
    // ReadIndex.
    ("reads", 1),
    ("follower_reads", 1),
];

/// Pre-vote is optional in etcd, but check quorum is not.
fn is_like_etcd(plan: &Plan) -> bool {
    setting_value(plan, "check_quorum") == 1 && ETCD.iter().all(|(name, value)| setting_value(plan, name) == *value)
}

fn set_like_etcd(plan: &mut Plan, on: i64) {
    if i64::from(is_like_etcd(plan)) == on {
        return;
    }
    let defaults = Plan::new("raft", 1, 0);
    for (name, value) in ETCD {
        set(plan, name, if on == 1 { value } else { setting_value(&defaults, name) });
    }
    set(plan, "pre_vote", on);
    set(plan, "check_quorum", on);
}
