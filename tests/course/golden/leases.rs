//! The Leases view at the end of two lessons.

use super::pictures::golden;
use crate::support::lab::{seek, session_of};
use crate::support::scenarios::built_in;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::{Goals, Playback};
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_words::Lang;

pub(super) fn last_picture(id: &str, view: &str, options: &ViewOptions) -> Scene {
    let lesson = built_in(id);
    let mut lab = Playback::new(session_of(with_steps(&lesson).expect("it runs")), options.lang, Goals::default(), 33.0);
    seek(&mut lab, ends_us(&lesson).expect("it runs"));
    lab.scene(view, options).expect("the system has this view")
}

#[test]
fn a_paused_client_overwrites_a_newer_value() {
    golden("leases-pause", &last_picture("lock/pause-unfenced", "leases", &ViewOptions::sized(1100.0, 600.0)), Theme::Light);
}

#[test]
fn a_clock_jump_on_a_phone() {
    let options = ViewOptions { lang: Lang::De, ..ViewOptions::sized(360.0, 280.0) };
    golden("leases-clock-jump-phone", &last_picture("lock/clock-jump", "leases", &options), Theme::Dark);
}
