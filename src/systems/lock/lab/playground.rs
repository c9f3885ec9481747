//! The playground's controls.

use netsplit_base::time::MS;
use netsplit_raft::core as raft;
use netsplit_sim::plan::Plan;
use netsplit_toolkit::playground::{Control, Options, Setup, TRAFFIC, Target, is_broken, set, set_broken, setting_value};

pub(super) static SETUP: Setup = Setup {
    tabs: &[],
    omitted: |_| &[],
    controls: &[
        Control::size(&[3, 4, 5, 6, 7], Target::Servers { others: 1 }),
        TRAFFIC,
        Control {
            id: "raft",
            options: Options::Named(&[0, 1]),
            target: Target::Custom { read: |plan| setting_value(plan, "raft"), write: set_design },
        },
        Control::setting("fencing", Options::OffOn),
        Control::switch("like_redis", |plan| is_like_redis(plan).into(), set_like_redis),
    ],
    adjust: |_| {},
};

/// Redis expires keys by the time of day, and a restarted node votes at once.
const RULES_OF_REDIS: [&str; 2] = ["wall_clock_expiry", "no_delayed_restart"];

fn set_design(plan: &mut Plan, on_raft: i64) {
    if on_raft == 1 {
        set_rules_of_redis(plan, 0);
    }
    set(plan, "raft", on_raft);
}

/// Fencing tokens can be added on top, so that the reader sees what they would change.
fn is_like_redis(plan: &Plan) -> bool {
    setting_value(plan, "raft") == 0 && RULES_OF_REDIS.iter().all(|rule| is_broken(plan, rule))
}

fn set_like_redis(plan: &mut Plan, on: i64) {
    if i64::from(is_like_redis(plan)) == on {
        return;
    }
    set(plan, "raft", 0);
    set(plan, "fencing", 1 - on);
    set_rules_of_redis(plan, on);
}

fn set_rules_of_redis(plan: &mut Plan, on: i64) {
    for rule in RULES_OF_REDIS {
        set_broken(plan, rule, on == 1);
    }
}

/// The longest message delay that Raft's default timers suit.
const USUAL_DELAY_US: u64 = 40 * MS;

/// Stretches Raft's timers to suit the plan's network, whose messages are slow enough to watch.
pub(super) fn slow_down(timers: &mut raft::Config, plan: &Plan) {
    let factor = (plan.network.default.delay_us_max / USUAL_DELAY_US).clamp(1, 10);
    timers.election_timeout_us_min *= factor;
    timers.election_timeout_us_max *= factor;
    timers.heartbeat_us *= factor;
    timers.client_retry_us *= factor;
}
