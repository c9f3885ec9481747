//! Plays a plan again beside a test's run, to find out whether a change to the plan changes the run, or to describe a failure.

use netsplit_base::Fingerprint;
use netsplit_contract::inspect::NodeView;
use netsplit_sim::plan::{Moment, Plan};
use netsplit_sim::trace::NoTrace;
use netsplit_timeline::player::Player;
use netsplit_toolkit as toolkit;
use std::cell::Cell;

thread_local! {
    static IS_REPLAYING: Cell<bool> = const { Cell::new(false) };
}

/// A run at a moment, as far as a test could tell it from another.
#[derive(PartialEq, Eq)]
pub(super) struct Replayed {
    /// The fingerprint of all events so far, which links also have.
    pub(super) events: Fingerprint,
    nodes: Vec<NodeView>,
    violations: u32,
}

/// `None` if the plan does not open.
pub(super) fn replay(plan: &Plan, until: Moment) -> Option<Replayed> {
    let mut player = Player::new(toolkit::open(plan).ok()?);
    while player.is_before(until, &plan.interventions) {
        player.step(&plan.interventions, &mut NoTrace);
    }
    let run = player.run();
    Some(Replayed { events: run.run_fingerprint(), nodes: run.nodes(), violations: run.violation_count() })
}

/// Whether two plans have the same events up to a moment.
pub(super) fn have_same_events(plan: &Plan, other: &Plan, until: Moment) -> bool {
    let events = |plan| replay(plan, until).map(|replayed| replayed.events);
    plan == other || events(plan) == events(other)
}

/// Whether this thread is replaying a failed run. A panic of the user's code has been printed by then.
pub fn is_replaying() -> bool {
    IS_REPLAYING.get()
}

/// Does some work during which [`is_replaying`] is true.
pub(super) fn quietly<T>(work: impl FnOnce() -> T) -> T {
    IS_REPLAYING.set(true);
    let result = work();
    end_replay();
    result
}

/// A panic that nothing catches skips the end of [`quietly`], so each seed begins with this.
pub(super) fn end_replay() {
    IS_REPLAYING.set(false);
}
