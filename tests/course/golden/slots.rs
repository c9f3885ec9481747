//! The log grid and the slots of Multi-Paxos, before and after a new leader fills a hole.

use super::leases::last_picture;
use super::pictures::golden;
use crate::support::lab::session_of;
use crate::support::scenarios::built_in;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::{Goals, Playback};
use netsplit_scenario::verify::with_steps;
use netsplit_words::Lang;

/// Slot 3 is chosen, and only the leader has slot 2.
fn hole(options: &ViewOptions) -> Scene {
    let lesson = built_in("paxos/fill-a-hole");
    let mut session = session_of(with_steps(&lesson).expect("it runs"));
    session.seek_time(285_000);
    Playback::new(session, options.lang, Goals::default(), 33.0).scene("log", options).expect("the mode has this view")
}

#[test]
fn a_slot_is_chosen_behind_a_hole() {
    golden("slots-hole", &hole(&ViewOptions::sized(720.0, 300.0)), Theme::Light);
    golden("slots-hole-dark-360", &hole(&ViewOptions { lang: Lang::De, ..ViewOptions::sized(360.0, 200.0) }), Theme::Dark);
}

#[test]
fn a_no_op_fills_the_hole() {
    golden("slots-no-op", &last_picture("paxos/fill-a-hole", "slots", &ViewOptions::sized(720.0, 300.0)), Theme::Light);
}
