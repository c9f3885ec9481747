//! Sessions and playbacks of a plan.

use netsplit_lab::playback::{Goals, Playback};
use netsplit_sim::plan::Plan;
use netsplit_timeline::{Config, Session};
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;

#[track_caller]
pub(crate) fn session_of(plan: Plan) -> Session {
    Session::open(plan, Config::default(), toolkit::open).expect("the plan opens")
}

#[track_caller]
pub(crate) fn session_at(plan: Plan, at_us: u64) -> Session {
    let mut session = session_of(plan);
    session.seek_time(at_us);
    session
}

/// A playback in English, without goals, that plays 33 µs of the run in a millisecond.
#[track_caller]
pub(crate) fn lab_of(plan: Plan) -> Playback {
    Playback::new(session_of(plan), Lang::En, Goals::default(), 33.0)
}

#[track_caller]
pub(crate) fn lab_at(plan: Plan, at_us: u64) -> Playback {
    let mut lab = lab_of(plan);
    seek(&mut lab, at_us);
    lab
}

/// Seeks, and does all the work that the page would spread over frames.
pub(crate) fn seek(lab: &mut Playback, at_us: u64) {
    lab.seek_time(at_us);
    lab.work(&mut |_| false);
}
