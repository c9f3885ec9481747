//! The decks of walkthroughs and lessons.

use crate::support::cases::scenario_sample;
use crate::support::lab::{seek, session_of};
use crate::support::scenarios::{built_in, from_toml};
use netsplit_base::NodeId;
use netsplit_lab::lesson::walkthrough::Walkthrough;
use netsplit_lab::playback::Playback;
use netsplit_lab::rows::{Deck, DeckOptions, LessonForm, MadeLesson, PendingDeck, Slide};
use netsplit_scenario::compile::Compiled;
use netsplit_scenario::library;
use netsplit_share::Link;
use netsplit_sim::plan::{Action, Plan};
use netsplit_words::Lang;

const LESSON: &str = "raft/write-at-risk";

fn open_with(scenario: Compiled, plan: Plan, lang: Lang) -> Playback {
    let scenario = scenario.for_plan(&plan);
    let start_us = scenario.lesson.start_us;
    let mut lab = Playback::of_lesson(session_of(plan), lang, scenario);
    seek(&mut lab, start_us);
    lab
}

fn open(id: &str, lang: Lang) -> Playback {
    open_with(built_in(id), built_in(id).plan, lang)
}

fn deck_of(lab: &Playback) -> Deck {
    Deck::of(lab.run(), &DeckOptions::default()).unwrap()
}

fn titles(deck: &Deck) -> Vec<&str> {
    deck.slides.iter().map(|slide| slide.title.as_str()).collect()
}

/// Opens a slide's link, and checks that it arrives at the slide's moment.
fn follow(slide: &Slide) -> Playback {
    let link = Link::unpack(slide.link.as_ref().unwrap()).unwrap();
    let scenario = built_in(link.scenario.as_ref().unwrap()).for_plan(&link.plan);
    let mut lab = Playback::of_lesson(session_of(link.plan.clone()), Lang::En, scenario);
    lab.follow(&link);
    lab.work(&mut |_| false);
    assert_eq!(lab.run().provenance().unwrap().matches, Some(true), "{}", slide.title);
    assert_eq!(lab.cursor().at_us, slide.at_us, "{}", slide.title);
    lab
}

#[test]
fn a_walkthrough_has_a_slide_per_stop_whose_link_opens_that_stop() {
    let mut lab = open("raft/step-by-step", Lang::En);
    lab.go_to_stop(17).unwrap();
    let before = Walkthrough::of(lab.run()).place().unwrap();
    let deck = deck_of(&lab);
    assert_eq!(Walkthrough::of(lab.run()).place().unwrap(), before);

    let (takeaway, stops) = deck.slides.split_last().unwrap();
    assert_eq!(takeaway.title, "Takeaway");
    assert_eq!(stops.len(), before.stops_us.len());
    assert_eq!(stops[1].title, "Followers wait");
    for (stop, slide) in stops.iter().enumerate() {
        let place = Walkthrough::of(follow(slide).run()).place().unwrap();
        assert_eq!((place.stop, place.text.as_ref(), &place.views[stop]), (stop, Some(&slide.text), &slide.view));
    }
}

#[test]
fn an_unplayed_lesson_asks_and_then_shows_the_answer_and_the_fix() {
    let deck = deck_of(&open(LESSON, Lang::En));
    let expected = [
        "The setup",
        "The leader crashes. Are its acknowledged writes lost?",
        "Crash the leader",
        "Watch the others ask for votes",
        "See which server becomes leader",
        "What happens to the writes? All are kept",
        "Takeaway",
        "Run again with only two servers",
        "Result: No leader",
        "Takeaway",
    ];
    assert_eq!(titles(&deck), expected);
    assert_eq!(deck.slides[1].choices.len(), 3);
    assert!(deck.slides[5].text.starts_with("A majority saved the write"));
    for slide in &deck.slides[2..5] {
        assert_eq!(follow(slide).story().unwrap().caption.as_ref(), Some(&slide.text));
    }
    assert_eq!(follow(&deck.slides[8]).story().unwrap().ending.unwrap().verdict, "No leader");
}

#[test]
fn a_prediction_shows_nothing_of_the_future_even_after_the_lesson_was_played() {
    let deck = deck_of(&open("clock/vectors-tell", Lang::En));
    let asked = deck.slides.iter().position(|slide| !slide.choices.is_empty()).unwrap();
    let mut asking = follow(&deck.slides[asked]);
    assert_eq!(asking.story().unwrap().marks.len(), 3);
    assert!(asking.run().steps().due_action().is_some());

    let mut finished = follow(&deck.slides[asked + 2]);
    assert!(finished.story().unwrap().ending.is_some());
    assert!(deck_of(&finished) == deck);
}

#[test]
fn a_step_without_a_caption_tells_its_event_and_its_violation() {
    let deck = deck_of(&open("lock/fence-forgotten", Lang::En));
    assert_eq!(deck.slides[3].text, "Storage crashes. Storage restarts from what is on its disk.");
    let late_write = &deck.slides[4].text;
    assert!(late_write.starts_with("Storage accepts x = 33") && late_write.contains("is violated"), "{late_write}");
}

#[test]
fn with_hidden_answers_a_lesson_ends_at_its_prediction() {
    let mut lab = open(LESSON, Lang::En);
    lab.hide_answers(true);
    assert_eq!(deck_of(&lab).slides.last().unwrap().text, "Your prediction: What happens to the writes?");
}

#[test]
fn another_position_of_a_switch_gets_its_own_explanation_and_no_prediction() {
    let scenario = built_in(LESSON);
    let plan = open(LESSON, Lang::En).run().story().switched(&scenario, 0, 1).unwrap().plan();
    let deck = deck_of(&open_with(scenario, plan, Lang::En));
    assert!(deck.slides[0].text.contains("Changed in this run"));
    assert!(deck.slides.iter().all(|slide| slide.choices.is_empty()));
    assert!(deck.slides.iter().any(|slide| slide.text.starts_with("The followers now wait 400 to 700 ms")));
}

#[test]
fn a_run_with_the_readers_own_action_is_told_as_played() {
    for id in [LESSON, "raft/step-by-step"] {
        let mut lab = open(id, Lang::En);
        lab.act(Action::Crash(NodeId(3))).unwrap();
        let deck = deck_of(&lab);
        assert!(titles(&deck).iter().any(|title| title.contains("S4")), "{id}: {:?}", titles(&deck));
    }
}

#[test]
fn a_users_long_text_is_split_between_sentences_and_stays_whole() {
    let happened = ["Zwei <b>Server</b> genügen für *eine* Mehrheit."; 20].join(" ");
    let scenario = from_toml(&format!(
        r#"system = "raft"
        happened = "{happened}"
        goal = "event raft.becomes-leader"
        steps = [{{ text = "An election", until = "event raft.becomes-leader" }}]
        plan = {{ cluster = {{ servers = 3 }}, end = "2 s" }}"#
    ));
    let deck = deck_of(&open_with(scenario.clone(), scenario.plan, Lang::En));
    assert!(deck.slides[1].text.contains("leader"), "{}", deck.slides[1].text);
    let parts = Vec::from_iter(deck.slides[2..].iter().map(|slide| slide.text.as_str()));
    assert_eq!(deck.slides[2].title, "What happened, and why (1/3)");
    assert!(parts.iter().all(|part| part.ends_with('.')));
    assert_eq!(parts.join(" "), happened);
}

#[test]
fn the_slides_of_a_made_lesson_are_named_after_what_they_show() {
    let mut lab = open("raft/play", Lang::En);
    let crash_us = lab.cursor().at_us;
    let press = built_in(LESSON).lesson.action(0, lab.run().session().run());
    lab.act(press.unwrap().unwrap()).unwrap();
    seek(&mut lab, crash_us + 2_000_000);
    let mut form = LessonForm::default();
    form.view = "cluster".to_owned();
    let made = MadeLesson::of(&lab, &form).unwrap();
    let scenario = from_toml(&made.file);
    let deck = deck_of(&open_with(scenario.clone(), scenario.plan, Lang::En));
    assert!(made.stops.len() > 2 && deck.slides.len() > made.stops.len());
    assert!(titles(&deck).iter().all(|title| !title.starts_with("Watch")), "{:?}", titles(&deck));
}

#[test]
fn a_deck_that_is_made_in_slices_is_the_same() {
    let lab = open(LESSON, Lang::En);
    let mut pending = PendingDeck::new(lab.run(), &DeckOptions::default()).unwrap();
    while !pending.work(&mut |_| true).unwrap() {}
    assert!(*pending.deck() == deck_of(&lab));
}

#[test]
fn a_lesson_with_a_search_asks_for_that_first() {
    let refusal = Deck::of(open("raft/search-for-two-leaders", Lang::En).run(), &DeckOptions::default()).unwrap_err();
    assert_eq!(refusal.code, "slides-need-search");
}

#[test]
fn every_scenario_gives_a_deck_or_says_why_not() {
    for scenario in scenario_sample(25, library::all()) {
        for lang in [Lang::En, Lang::De] {
            match Deck::of(open(&scenario.id, lang).run(), &DeckOptions::default()) {
                Ok(deck) if scenario.steps.is_empty() => assert!(deck.count > 0, "{}", scenario.id),
                Ok(deck) => check_story(&scenario.id, &deck),
                Err(refusal) => assert!(scenario.steps.is_empty() && !refusal.message.is_empty(), "{}", scenario.id),
            }
        }
    }
}

#[test]
fn a_summary_has_three_or_four_slides_and_ends_with_the_fix() {
    let mut options = DeckOptions::default();
    options.summary = true;
    for scenario in scenario_sample(25, library::all()) {
        if scenario.steps.is_empty() {
            continue;
        }
        let deck = Deck::of(open(&scenario.id, Lang::En).run(), &options).expect(&scenario.id);
        assert!((3..=4).contains(&deck.count), "{}: {:?}", scenario.id, titles(&deck));
        if let Some(fix) = built_in(&scenario.id).lesson.fix {
            assert_eq!(titles(&deck)[deck.count - 1], fix.label, "{}", scenario.id);
        }
    }
}

fn check_story(id: &str, deck: &Deck) {
    let lesson = built_in(id).lesson;
    assert!(deck.slides.len() > lesson.steps.len(), "{id}");
    let predictions = deck.slides.iter().filter(|slide| !slide.choices.is_empty()).count();
    assert_eq!(predictions, usize::from(lesson.prediction.is_some()), "{id}");
    for Slide { title, text, .. } in &deck.slides {
        assert!((1..=100).contains(&title.chars().count()), "{id}: {title}");
        assert!((1..=380).contains(&text.chars().count()), "{id}: {title}: {text}");
        for unwanted in ["](", "`", " *", "Press ", "Select ", "Click "] {
            assert!(!title.contains(unwanted) && !text.contains(unwanted), "{id}: {title}: {text}");
        }
    }
    assert!(follow(deck.slides.last().unwrap()).run().steps().done().iter().all(|is_done| *is_done), "{id}");
}
