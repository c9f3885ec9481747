//! Sessions and playbacks of a plan.

use netsplit_lab::playback::{self, Playback};
use netsplit_scenario::Compiled;
use netsplit_share::Origin;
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
    stored(session_of(plan), Lang::En, 33.0)
}

/// The playback of a plan that was stored without an origin, so that free play and famous failures are recognized.
pub(crate) fn stored(session: Session, lang: Lang, speed: f64) -> Playback {
    let origin = Origin::default().kind(&session.plan(), None);
    let mut lab = playback::open(session, lang, None, origin);
    assert!(lab.set_speed(speed));
    lab
}

/// Like [`stored`], with the scenario for that plan.
pub(crate) fn stored_with(session: Session, lang: Lang, scenario: Compiled) -> Playback {
    if !scenario.is_only_playground() {
        return Playback::of_lesson(session, lang, scenario);
    }
    let origin = Origin::default().kind(&session.plan(), Some(&scenario));
    playback::open(session, lang, Some(scenario), origin)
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
