//! The last pictures of the lessons on retry storms.

use super::pictures::golden;
use crate::support::lab::session_of;
use crate::support::scenarios::built_in;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::{Goals, Playback};
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_words::Lang;

fn last_picture(id: &str, lang: Lang, (width, height): (f64, f64)) -> Scene {
    let lesson = built_in(id);
    let plan = with_steps(&lesson).expect("it runs");
    let mut session = session_of(plan);
    session.seek_time(ends_us(&lesson).expect("it ends"));
    let options = ViewOptions { lang, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
    Playback::new(session, lang, Goals::default(), 1.0).scene("plot", &options).expect("there is such a view")
}

#[test]
fn a_storm_and_its_breakers() {
    golden("plot-storm", &last_picture("rpc/metastable", Lang::En, (1100.0, 560.0)), Theme::Light);
    golden("plot-breakers-dark-360", &last_picture("rpc/breaker", Lang::De, (360.0, 280.0)), Theme::Dark);
}
