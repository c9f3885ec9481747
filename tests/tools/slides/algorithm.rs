//! The algorithm in a column beside stills, slides and SVG files.

use crate::support::command::netsplit_command;
use crate::support::lab::{seek, session_of, stored};
use crate::support::scenarios::built_in;
use netsplit_base::Level;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Form, Role, Scene, Shape};
use netsplit_lab::algorithm::Followed;
use netsplit_lab::narrator::Cue;
use netsplit_lab::playback::Playback;
use netsplit_lab::press::Context;
use netsplit_lab::rows::{Deck, DeckOptions};
use netsplit_lab::stills::{Still, StillCaption};
use netsplit_scenario::famous_failure::{famous_failures, run_famous_failure};
use netsplit_scenario::{free_play, library};
use netsplit_sim::plan::Plan;
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;

const ABOUT: &str = "The algorithm is listed beside the picture.";
const LIT: &str = "The deciding line is";
const LOG_BEHIND: &str = "refuse if the candidate's log is behind its own";

fn lab_at(plan: Plan, at_us: u64, lang: Lang) -> Playback {
    let mut lab = stored(session_of(plan), lang, 33.0);
    seek(&mut lab, at_us);
    lab
}

/// The plan and the end of each famous failure of a system, by its id.
fn famous_runs(system: &str) -> Vec<(&'static str, Plan, u64)> {
    let playground = library::find(&free_play::playground_id(system)).unwrap();
    let mut runs = Vec::new();
    for failure in famous_failures(playground) {
        let run = run_famous_failure(playground, failure, false, Lang::En).unwrap();
        runs.push((failure.id.as_str(), run.plan, run.end_us));
    }
    runs
}

fn stale_candidate(mutants: &[&str]) -> Playback {
    let (_, mut plan, end_us) = famous_runs("raft").into_iter().find(|(id, ..)| *id == "stale").unwrap();
    plan.mutants.extend(mutants.iter().map(|id| (*id).to_owned()));
    lab_at(plan, end_us, Lang::En)
}

fn lesson(id: &str) -> Playback {
    Playback::of_lesson(session_of(built_in(id).plan), Lang::En, built_in(id))
}

fn still(lab: &mut Playback, view: &str) -> Still {
    lab.stills().with_algorithm(true).of_view(view, &ViewOptions::default(), StillCaption::Drawn).unwrap()
}

fn deck(lab: &Playback) -> Deck {
    let mut options = DeckOptions::default();
    options.algorithm = true;
    Deck::of(lab.run(), &options).unwrap()
}

/// The column beside an empty picture.
fn column(lab: &mut Playback) -> Scene {
    let mut scene = Scene::new(0.0, 0.0, "");
    lab.stills().add_algorithm(&mut scene);
    scene
}

fn texts(scene: &Scene) -> impl Iterator<Item = (&str, &Shape)> {
    scene.shapes.iter().filter_map(|shape| match &shape.form {
        Form::Text(text) => Some((text.content.as_str(), shape)),
        _ => None,
    })
}

#[test]
fn a_famous_failure_ends_with_its_deciding_line_and_a_ring() {
    let mut lab = stale_candidate(&[]);
    let card = lab.algorithm().decision(&Followed::Caption).unwrap();
    let picture = still(&mut lab, "cluster");
    for said in [&format!("{LIT} “{LOG_BEHIND}”."), &card.text, &card.detail] {
        assert!(picture.description.contains(said), "{}", picture.description);
    }
    assert!(texts(&column(&mut lab)).any(|(text, _)| text == card.node_name));

    let plain = lab.scene("cluster", &ViewOptions::sized(960.0, 600.0)).unwrap();
    let ringed = lab.scene("cluster", &ViewOptions { deciding: card.event.node, ..ViewOptions::sized(960.0, 600.0) }).unwrap();
    let mut beside = plain.clone();
    lab.stills().add_algorithm(&mut beside);
    assert!(ringed.shapes.len() > plain.shapes.len());
    assert!(
        ringed.shapes.iter().filter(|shape| matches!(shape.form, Form::Circle { .. })).all(|shape| beside.shapes.contains(shape))
    );
}

#[test]
fn a_still_without_the_option_has_neither_column_nor_ring() {
    let mut lab = stale_candidate(&[]);
    let plain = lab.stills().of_view("cluster", &ViewOptions::default(), StillCaption::Drawn).unwrap();
    assert!(!plain.description.contains(ABOUT));
    let deciding = lab.algorithm().decision(&Followed::Caption).unwrap().event.node;
    assert_eq!(
        lab.stills().of_view("cluster", &ViewOptions { deciding, ..ViewOptions::default() }, StillCaption::Drawn),
        Some(plain)
    );
}

#[test]
fn the_caption_and_the_card_tell_the_same_event() {
    let mut lab = lab_at(built_in("raft/play").plan, 3_000_000, Lang::En);
    for level in [Level::Story, Level::Protocol] {
        let event = lab.run().event_log().recent(level, 1).remove(0);
        let card = lab.algorithm().decision(&Followed::Event(event.n)).unwrap();
        let description = still(&mut lab, "cluster").description;
        assert!(description.contains(&event.text) && description.contains(&card.text), "{description}");
        lab.narrator().cue(Cue::Latest(Level::Protocol), &Context::default());
    }
}

#[test]
fn a_broken_line_is_red_below_the_struck_right_one() {
    let mut lab = stale_candidate(&["no_up_to_date_check"]);
    let scene = column(&mut lab);
    let mut rest = texts(&scene).skip_while(|(text, _)| *text != LOG_BEHIND);
    let right = rest.next().unwrap().1.area();
    let (wrong_text, wrong) = rest.next().unwrap();
    assert_eq!(wrong.fill, Some(Role::Violated));
    assert!(wrong.area().top > right.top);
    assert!(scene.shapes.iter().any(|shape| shape.stroke.is_some() && right.inset(-1.0).contains(shape.area())));
    assert!(scene.label.contains(&format!("“{wrong_text}” replaces “{LOG_BEHIND}”")), "{}", scene.label);
}

#[test]
fn a_deck_lights_its_key_events_and_keeps_its_size() {
    let slides = deck(&stale_candidate(&[])).slides;
    let first = &slides[0].picture;
    assert!(first.description.contains(ABOUT) && !first.description.contains(LIT));
    assert!(slides[1..slides.len() - 1].iter().any(|slide| slide.picture.description.contains(LIT)));
    assert!(slides[slides.len() - 1].picture.description.contains(LOG_BEHIND));
    for slide in &slides {
        assert_eq!((slide.picture.width, slide.picture.height), (first.width, first.height), "{}", slide.title);
    }
}

#[test]
fn a_stop_with_messages_under_way_lights_the_line_that_sent_them() {
    let slides = deck(&lesson("raft/step-by-step")).slides;
    for (title, line) in [("The voting rule", LOG_BEHIND), ("Heartbeats", "send heartbeats to all")] {
        let stop = slides.iter().find(|slide| slide.title == title).unwrap();
        assert!(stop.picture.description.contains(line), "{}", stop.picture.description);
    }
}

#[test]
fn a_prediction_lights_no_line() {
    let slides = deck(&lesson("raft/write-at-risk")).slides;
    let asked = slides.iter().position(|slide| !slide.choices.is_empty()).unwrap();
    let description = &slides[asked].picture.description;
    assert!(description.contains(ABOUT) && !description.contains(LIT), "{description}");
    assert!(slides[asked + 1..].iter().any(|slide| slide.picture.description.contains(LIT)));
}

#[test]
fn hidden_answers_light_no_line() {
    let mut lab = stale_candidate(&[]);
    assert!(still(&mut lab, "history").description.contains(LIT));
    lab.hide_answers(true);
    let mut pictures = vec![still(&mut lab, "history")];
    pictures.extend(deck(&lab).slides.into_iter().map(|slide| slide.picture));
    for picture in pictures {
        assert!(picture.description.contains(ABOUT) && !picture.description.contains(LIT), "{}", picture.description);
    }
}

#[test]
fn no_text_of_any_playground_leaves_the_column_or_covers_another() {
    for info in toolkit::systems() {
        if toolkit::entry(info.id).unwrap().algorithm.handlers.is_empty() {
            continue;
        }
        let playground = free_play::playground(info.id).unwrap();
        let mut runs = famous_runs(info.id);
        runs.push(("the opening", playground.plan.clone(), playground.lesson.start_us));
        for mutant in info.mutants {
            runs.push((mutant.id, Plan { mutants: vec![mutant.id.to_owned()], ..playground.plan.clone() }, 0));
        }
        for (name, plan, at_us) in runs.into_iter().filter(|(_, plan, _)| toolkit::open(plan).is_ok()) {
            for lang in Lang::ALL {
                assert_texts_fit(&column(&mut lab_at(plan.clone(), at_us, lang)), &format!("{}, {name}", info.id));
            }
        }
    }
}

fn assert_texts_fit(scene: &Scene, place: &str) {
    let whole = Area { left: 0.0, top: 0.0, width: scene.width, height: scene.height };
    let all = Vec::from_iter(texts(scene));
    assert!(!all.is_empty(), "{place}");
    for (index, (text, shape)) in all.iter().enumerate() {
        assert!(whole.contains(shape.area()), "{place}: {text}");
        for (other, other_shape) in &all[..index] {
            assert!(!shape.area().inset(0.5).overlaps(other_shape.area()), "{place}: “{text}” covers “{other}”");
        }
    }
}

#[test]
fn the_command_draws_the_column_in_the_chosen_theme_and_language() {
    let draw = |flags: &[&str]| {
        let output = netsplit_command().args(["svg", "raft/split-vote", "--steps"]).args(flags).output().unwrap();
        String::from_utf8(output.stdout).unwrap()
    };
    assert!(!draw(&[]).contains(ABOUT));
    assert!(draw(&["--algorithm"]).contains(LIT));
    let dark = draw(&["--algorithm", "--theme", "dark", "--lang", "de"]);
    assert!(dark.contains("Die entscheidende Zeile") && !dark.contains("#FCFCFA"));
}
