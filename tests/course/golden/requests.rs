//! The Requests view, with single calls and with a herd.

use super::pictures::golden;
use crate::support::lab::session_of;
use crate::support::scenarios::built_in;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_lab::playback::{Goals, Playback};
use netsplit_scenario::verify::with_steps;
use netsplit_words::Lang;

#[test]
fn a_lost_reply_and_a_herd_are_drawn() {
    for (name, id, at_us, (width, height), theme) in [
        ("requests-reply-lost", "rpc/reply-lost", 2_000_000, (1100.0, 580.0), Theme::Light),
        ("requests-herd-dark-360", "rpc/no-jitter", 1_000_000, (360.0, 330.0), Theme::Dark),
    ] {
        let compiled = built_in(id);
        let plan = with_steps(&compiled).expect("its steps can be performed");
        let mut session = session_of(plan);
        session.seek_time(at_us);
        let lab = Playback::new(session, Lang::En, Goals::default(), 1.0);
        golden(name, &lab.scene("requests", &ViewOptions::sized(width, height)).expect("there is such a view"), theme);
    }
}
