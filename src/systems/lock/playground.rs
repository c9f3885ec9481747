//! The playground's controls.

use crate::base::time::MS;
use crate::sim::plan::Plan;
use crate::systems::playground::{Control, Options, Setup, TRAFFIC, Target};
use crate::systems::raft::core as raft;

pub(super) static SETUP: Setup = Setup {
    tabs: &[],
    omitted: |_| &[],
    is_tall: false,
    controls: &[
        Control::size(&[3, 4, 5, 6, 7], Target::Servers { others: 1 }),
        TRAFFIC,
        Control::setting("raft", Options::Named(&[0, 1])),
        Control::setting("fencing", Options::OffOn),
    ],
    adjust: |_| {},
};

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
