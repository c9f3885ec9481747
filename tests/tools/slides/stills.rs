//! Pictures that stand alone.

use crate::support::lab::{lab_at, seek, session_of};
use crate::support::scenarios::{built_in, plan_with_steps};
use netsplit_base::NodeId;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::svg::to_svg;
use netsplit_lab::given::StartingPoint;
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::inspect::system::SystemGuide;
use netsplit_lab::lesson::walkthrough::Walkthrough;
use netsplit_lab::pair::RunPair;
use netsplit_lab::playback::Playback;
use netsplit_lab::rows::{Deck, DeckOptions};
use netsplit_lab::stills::{Still, StillCaption};
use netsplit_scenario::verify::ends_us;
use netsplit_words::Lang;

fn opened(id: &str, at_us: u64) -> Playback {
    let scenario = built_in(id);
    let mut lab = Playback::of_lesson(session_of(scenario.plan.clone()), Lang::En, scenario);
    seek(&mut lab, at_us);
    lab
}

fn finished(id: &str) -> Playback {
    let mut lab = Playback::of_lesson(session_of(plan_with_steps(id)), Lang::En, built_in(id));
    seek(&mut lab, ends_us(&built_in(id)).unwrap());
    lab
}

fn still(lab: &mut Playback, view: &str) -> Still {
    lab.stills().of_view(view, &ViewOptions::default(), StillCaption::Drawn).unwrap()
}

fn slide(lab: &mut Playback, view: &str) -> Still {
    lab.stills().of_view(view, &ViewOptions::default(), StillCaption::Elsewhere).unwrap()
}

fn content(element: &str) -> Option<&str> {
    element.strip_suffix("</text>")?.rsplit('>').next()
}

/// All visible texts, joined by spaces.
fn written(still: &Still) -> String {
    Vec::from_iter(still.svg.lines().filter(|line| !line.contains("aria-hidden")).filter_map(content)).join(" ")
}

#[test]
fn a_halo_lies_beneath_its_text() {
    let scene = opened("lock/play", 3_000_000).scene("leases", &ViewOptions::sized(960.0, 600.0)).unwrap();
    let svg = to_svg(&scene, Theme::Light.palette());
    assert!(!svg.contains("paint-order") && !svg.contains("system-ui"));
    let texts = Vec::from_iter(svg.lines().filter(|line| line.starts_with("<text")));
    let with_halo = Vec::from_iter(texts.windows(2).filter(|pair| pair[0].contains("stroke=")));
    assert!(with_halo.len() > 5);
    for pair in with_halo {
        assert_eq!(content(pair[0]), content(pair[1]));
        assert!(!pair[1].contains("stroke="));
    }
}

#[test]
fn a_playground_has_its_card_on_white() {
    let mut lab = opened("raft/play", 1_000_000);
    let service = Availability::of(lab.run()).service(lab.run().focus()).unwrap();
    let picture = still(&mut lab, "cluster");
    for text in [&service.headline, &service.reason] {
        assert!(written(&picture).contains(text) && picture.description.contains(text), "{text}");
    }
    assert!(picture.svg.lines().nth(2).unwrap().ends_with(r##"fill="#FFFFFF"/>"##));
    assert!(lab.stills().of_view("unknown", &ViewOptions::default(), StillCaption::Drawn).is_none());
}

#[test]
fn a_single_picture_is_cropped_and_a_series_keeps_its_size() {
    let mut lab = opened("raft/play", 1_000_000);
    let history = slide(&mut lab, "history");
    assert!(still(&mut lab, "history").height < history.height * 0.8);
    let cluster = slide(&mut lab, "cluster");
    assert_eq!((history.width, history.height), (cluster.width, cluster.height));
}

#[test]
fn the_text_of_a_stop_is_drawn_once_or_left_to_the_slide() {
    let mut lab = opened("raft/how-it-works", 0);
    lab.go_to_stop(2).unwrap();
    let text = Walkthrough::of(lab.run()).place().unwrap().text.unwrap();
    assert_eq!(written(&still(&mut lab, "cluster")).matches(&text).count(), 1);
    let picture = slide(&mut lab, "cluster");
    assert!(!written(&picture).contains(&text));
    let least_label_pt = 12.0 * 4.9 * 72.0 / picture.height;
    assert!(least_label_pt > 13.5);
}

#[test]
fn instructions_stay_on_the_page() {
    let mut lab = opened("clock/play", 0);
    for at_us in [0, 3_000_000] {
        seek(&mut lab, at_us);
        assert!(!still(&mut lab, "clocks").svg.contains("Select"));
        let on_page = lab.scene("clocks", &ViewOptions::sized(885.0, 310.0)).unwrap();
        assert!(to_svg(&on_page, Theme::Light.palette()).contains("Select"));
    }
    assert!(!still(&mut opened("raft/play", 1_000_000), "snapshot").svg.contains("choose"));
}

fn given_example(playground: &Playback) -> Playback {
    let mut lab = lab_at(
        StartingPoint::of(playground.run()).plan_from(StartingPoint::of(playground.run()).form().unwrap().example).unwrap(),
        0,
    );
    let start_us = StartingPoint::of(lab.run()).form().unwrap().start_us;
    seek(&mut lab, start_us);
    lab
}

#[test]
fn hidden_answers_stay_hidden() {
    let mut lab = given_example(&opened("raft/play", 0));
    let view = StartingPoint::of(lab.run()).form().unwrap().view;
    let answer = StartingPoint::of(lab.run()).answer(None).unwrap().headline;
    assert!(written(&still(&mut lab, view)).contains(&answer), "{answer}");
    lab.hide_answers(true);
    let question = written(&still(&mut lab, view));
    assert!(!question.contains(&answer));
    assert!(question.contains("Which servers can win") && question.contains("shows its term"), "{question}");
}

#[test]
fn the_key_of_a_diagram_names_its_concurrent_pairs() {
    let plan = StartingPoint::of(opened("clock/play", 0).run()).plan_from("P1: a b\nP2: c d\nb -> d").unwrap();
    let mut lab = lab_at(plan, 0);
    let start_us = StartingPoint::of(lab.run()).form().unwrap().start_us;
    seek(&mut lab, start_us);
    let key = written(&still(&mut lab, "clocks")).replace('\u{a0}', " ");
    assert!(key.contains("The pairs are (a, c) and (b, c).") && !key.contains("Select"), "{key}");
}

#[test]
fn every_view_names_a_lessons_outcome_at_its_ending_and_a_failed_check_later() {
    let mut lab = finished("lock/pause-unfenced");
    let ending = lab.story().unwrap().ending.unwrap();
    for (at_us, verdict) in [(ending.at_us, ending.verdict.as_str()), (ending.at_us + 1_000, "checks failed")] {
        seek(&mut lab, at_us);
        for view in SystemGuide::of(lab.run()).description().view_texts {
            assert!(written(&slide(&mut lab, view.id)).contains(verdict), "{}: {verdict}", view.id);
        }
    }
    lab.hide_answers(true);
    assert!(!still(&mut lab, "history").svg.contains("violated"));
}

#[test]
fn the_slides_of_a_remedy_show_its_outcome_and_no_violation_beside_its_point() {
    let deck = Deck::of(opened("lock/pause-unfenced", 0).run(), &DeckOptions::default()).unwrap();
    let last = written(&deck.slides[deck.count - 1].picture);
    assert!(last.contains("Stale write rejected") && !last.contains("iolated"), "{last}");
}

#[test]
fn a_pair_shows_both_runs() {
    let mut lab = opened("store/one-partition", 0);
    let text = written(&still(&mut lab, "cluster"));
    for run in RunPair::of(lab.run()).row().unwrap().runs {
        assert!(text.contains(&run.name), "{text}");
    }
}

#[test]
fn moved_nodes_count_and_the_pointer_does_not() {
    let mut lab = opened("raft/play", 500_000);
    let plain = Some(still(&mut lab, "cluster"));
    let pointed = ViewOptions { hover: Some("node:1".into()), focus: Some("node:2".into()), ..ViewOptions::sized(90.0, 90.0) };
    assert_eq!(lab.stills().of_view("cluster", &pointed, StillCaption::Drawn), plain);
    let moved = ViewOptions { moved: vec![(NodeId(1), 0.3, 0.5)], ..ViewOptions::default() };
    assert_ne!(lab.stills().of_view("cluster", &moved, StillCaption::Drawn), plain);
}

#[test]
fn terms_are_written_where_the_page_has_only_colors() {
    let mut lab = finished("raft/figure-8");
    // The cluster view names the term of each server and entry on the page too.
    assert!(slide(&mut lab, "cluster").svg.matches(">term ").count() > 10);
    let picture = slide(&mut lab, "log");
    let on_page = lab.scene("log", &ViewOptions::sized(picture.width, picture.height)).unwrap();
    let page_terms = to_svg(&on_page, Theme::Light.palette()).matches(">term ").count();
    assert!(picture.svg.matches(">term ").count() > page_terms);
}

#[test]
fn health_checkers_do_not_shrink_the_map() {
    let mut lab = opened("router/play", 0);
    assert!(slide(&mut lab, "map").width < 1000.0);
    assert!(slide(&mut lab, "space-time").width > 1000.0);
}
