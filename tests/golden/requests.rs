//! The Requests view, with single calls and with a herd.

use super::pictures::golden;
use netsplit::drawing::layout::ViewOptions;
use netsplit::drawing::palette::Theme;
use netsplit::lab::playback::{Goals, Playback};
use netsplit::scenario::library;
use netsplit::scenario::verify::with_steps;
use netsplit::timeline::Session;
use netsplit::words::Lang;

#[test]
fn a_lost_reply_and_a_herd_are_drawn() {
    for (name, id, at_us, (width, height), theme) in [
        ("requests-reply-lost", "rpc/reply-lost", 2_000_000, (1100.0, 580.0), Theme::Light),
        ("requests-herd-dark-360", "rpc/no-jitter", 1_000_000, (360.0, 330.0), Theme::Dark),
    ] {
        let compiled = library::compiled(id).expect("the scenario exists").expect("it compiles");
        let plan = with_steps(&compiled).expect("its steps can be performed");
        let mut session = Session::open(plan, Default::default(), netsplit::systems::open).expect("it opens");
        session.seek_time(at_us);
        let lab = Playback::new(session, Lang::En, Goals::default(), 1.0);
        golden(name, &lab.scene("requests", &ViewOptions::sized(width, height)).expect("there is such a view"), theme);
    }
}
