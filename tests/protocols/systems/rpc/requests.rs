//! The requests view and the goodput plot match the run at every size.

use crate::support::lab::{seek, session_of};
use crate::support::legibility::{Fault, assert_fits, assert_legible_except};
use netsplit_base::time::{MS, SECOND};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_drawing::scene::{Form, Shape};
use netsplit_lab::playback::{Goals, Playback};
use netsplit_rpc::requests::requests_of;
use netsplit_scenario::{compile, library};
use netsplit_toolkit::info;
use netsplit_words::Lang;

fn watched(id: &str, lang: Lang) -> Playback {
    let scenario = library::all().iter().find(|scenario| scenario.id == id).expect("a scenario");
    let plan = compile(scenario, info("rpc").expect("the system")).expect("it compiles").plan;
    Playback::new(session_of(plan), lang, Goals::default(), 33.0)
}

fn drawn(lab: &Playback, view: &str) -> Scene {
    lab.scene(view, &ViewOptions::sized(900.0, 500.0)).expect("there is such a view")
}

#[test]
fn an_open_breaker_is_seen_at_every_size() {
    let mut lab = watched("rpc/never-half-opens", Lang::En);
    seek(&mut lab, 13 * SECOND);
    for (width, height) in [(360.0, 240.0), (1200.0, 700.0)] {
        let scene = lab.scene("requests", &ViewOptions::sized(width, height)).expect("there is such a view");
        let open = |shape: &Shape| matches!(&shape.form, Form::Text(text) if text.content == "breaker open");
        assert!(scene.shapes.iter().any(open), "{width} x {height}");
    }
}

#[test]
fn abandoned_work_is_described() {
    let mut lab = watched("rpc/token-budget", Lang::En);
    seek(&mut lab, 20 * SECOND);
    let requests = requests_of(lab.run().session().run()).expect("there are requests");
    let (waiting, late) = requests.server.as_ref().expect("a server").waiting;
    assert!(waiting > 500 && late > waiting / 2, "{waiting} {late}");
    assert!(drawn(&lab, "requests").label.contains(&format!("{waiting} requests queued, {late} of them expired.")));
}

#[test]
fn everything_stays_within_every_size_in_every_language() {
    for (id, at_us) in [("rpc/token-budget", 14 * SECOND), ("rpc/slow-server", 350 * MS), ("rpc/first-call", 50 * MS)] {
        for lang in Lang::ALL {
            let mut lab = watched(id, lang);
            seek(&mut lab, at_us);
            for (width, height) in [(360.0, 300.0), (360.0, 640.0), (1200.0, 700.0)] {
                for view in ["requests", "plot"] {
                    let scene = lab.scene(view, &ViewOptions::sized(width, height)).expect("there is such a view");
                    let what = format!("{id}, {view}");
                    assert_fits(&scene, &what);
                    assert_legible_except(&[Fault::CrossesEdge], &scene, &what);
                }
            }
        }
    }
}
