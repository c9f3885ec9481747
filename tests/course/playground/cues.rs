//! Where playback stops for a reader, and what its captions say.

use super::presses::{open, press, seek};
use netsplit_base::Level;
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::narrator::{Caption, Cue, Cued, Frame, PageCaption};
use netsplit_lab::playback::Playback;
use netsplit_lab::press::{Context, Intent};
use netsplit_words::Lang;

const FRAME_MS: f64 = 16.0;

fn cue(lab: &mut Playback, cue: Cue) -> Cued {
    lab.narrator().cue(cue, &Context { waits_for_steps: true, ..Context::default() })
}

/// Plays until a pause, but at most for this real time. Returns each new caption with the real time at which it appeared.
fn watch(lab: &mut Playback, for_ms: f64) -> Vec<(f64, Caption)> {
    let mut captions = Vec::new();
    let mut now_ms = 0.0;
    while lab.cursor().playing && now_ms < for_ms {
        now_ms += FRAME_MS;
        let frame = Frame { elapsed_ms: FRAME_MS, now_ms, limit_us: u64::MAX, asks_class: false };
        captions.extend(lab.narrator().advance(frame, &mut |_| false).caption.map(|caption| (now_ms, caption)));
    }
    captions
}

#[test]
fn only_a_key_event_cuts_a_caption_short() {
    let mut lab = open("raft/play", None, Lang::En);
    let pressed = press(&mut lab, "crash leader");
    assert_eq!(pressed.cued.caption.expect("the press is told").text, pressed.caption);
    let captions = watch(&mut lab, 30_000.0);
    let is_major = |caption: &Caption| caption.event.as_ref().is_some_and(|event| event.is_major);
    assert!(captions[0].0 >= 2500.0 || is_major(&captions[0].1));
    assert!(captions.iter().any(|(_, caption)| !is_major(caption)), "routine events are told too");
    for pair in captions.windows(2) {
        assert!(pair[1].0 - pair[0].0 >= 1500.0 || is_major(&pair[1].1), "{}", pair[1].1.text);
    }
}

/// The captions that follow a press in a figure, within half a minute.
fn captions_after_figures_press(lab: &mut Playback, words: &str) -> Vec<Caption> {
    let intent = Intent::from_words(words, lab.run()).expect("the words are right");
    lab.presser().press(intent, &Context { keeps_caption: true, ..Context::default() }).expect("it is possible");
    watch(lab, 30_000.0).into_iter().map(|(_, caption)| caption).collect()
}

#[test]
fn in_a_figure_no_routine_event_replaces_the_result_of_a_press() {
    let mut lab = open("raft/play", None, Lang::En);
    let captions = captions_after_figures_press(&mut lab, "crash leader");
    assert!(captions.iter().any(|caption| caption.text.contains("becomes leader")));
    assert!(captions.iter().all(|caption| caption.event.as_ref().is_some_and(|event| event.is_major)));
    assert!(cue(&mut lab, Cue::Pause).caption.is_none());
}

#[test]
fn in_a_figure_the_result_of_a_request_stays() {
    let mut lab = open("store/play", None, Lang::En);
    press(&mut lab, "split");
    let captions = captions_after_figures_press(&mut lab, "minority: put x 7");
    let last = captions.last().and_then(|caption| caption.event.as_ref()).expect("the result is told");
    assert_eq!(last.key, "pair.results", "{}", last.text);
}

#[test]
fn a_new_leader_is_told_although_a_commit_follows_in_its_frame() {
    let mut lab = open("lock/raft-leader-crash", None, Lang::En);
    lab.set_speed(1000.0);
    press(&mut lab, "crash S3");
    lab.narrator().cue(Cue::Play, &Context::default());
    assert!(watch(&mut lab, 5000.0).iter().any(|(_, caption)| caption.text.contains("becomes leader")));
}

#[test]
fn each_step_ends_in_a_pause_and_the_last_with_the_lessons_sentence() {
    let mut lab = open("raft/leader-crash", None, Lang::En);
    let mut captions = Vec::new();
    for step in 0..=lab.run().steps().done().len() {
        if lab.run().steps().goal_reached() {
            break;
        }
        press(&mut lab, &format!("step {}", step + 1));
        captions = watch(&mut lab, 200_000.0);
        assert_eq!((lab.cursor().playing, lab.narrator().stops().watched), (false, None), "step {step}");
    }
    let story = lab.story().expect("it is a lesson");
    assert!(story.ending.is_some());
    assert_eq!(captions.pop().map(|(_, caption)| caption.text), story.caption);
}

#[test]
fn play_waits_where_a_step_is_due_until_the_reader_insists() {
    let mut lab = open("lock/pause-unfenced", None, Lang::En);
    assert!(cue(&mut lab, Cue::Play).is_held);
    assert!(lab.narrator().stops().is_held && !lab.cursor().playing);
    assert!(cue(&mut lab, Cue::Play).cursor.playing);
}

#[test]
fn a_violation_is_told_once_and_not_while_answers_are_hidden() {
    let famous_failure =
        press(&mut open("lock/play", None, Lang::En), "show paused-holder").famous_failure.expect("it is a famous failure");
    let mut lab = open("lock/play", Some(famous_failure.plan), Lang::En);
    cue(&mut lab, Cue::Reset);
    seek(&mut lab, famous_failure.end_us);
    assert!(cue(&mut lab, Cue::NewViolation).caption.is_some_and(|caption| caption.verdict.is_some()));
    assert!(cue(&mut lab, Cue::NewViolation).caption.is_none());
    lab.hide_answers(true);
    assert!(cue(&mut lab, Cue::Violation { property: None, text: None }).caption.is_none());
    assert_eq!(cue(&mut lab, Cue::Latest(Level::Story)).caption.expect("it is cleared").text, "");
}

#[test]
fn a_press_of_several_actions_is_retold_whole() {
    let mut lab = open("raft/play", None, Lang::En);
    press(&mut lab, "crash S2");
    press(&mut lab, "pause S3");
    let later_us = lab.cursor().at_us + 1000;
    seek(&mut lab, later_us);
    press(&mut lab, "repair");
    let text = cue(&mut lab, Cue::Retell).caption.expect("it is told again").text;
    assert!(text.contains("S2") && text.contains("S3"), "{text}");
}

#[test]
fn a_sentence_of_the_page_becomes_the_caption_and_gets_its_time() {
    let mut lab = open("raft/play", None, Lang::En);
    let crash = press(&mut lab, "crash S2").event.expect("it is an event");
    let again = PageCaption { text: "Again.".to_owned(), event: Some(crash.n), ..PageCaption::default() };
    let caption = lab.narrator().show(again, 0.0).caption.expect("it is shown");
    assert_eq!((caption.text.as_str(), caption.event.map(|event| event.n)), ("Again.", Some(crash.n)));
    let (next_ms, next) = watch(&mut lab, 30_000.0).remove(0);
    assert!(next_ms >= 1500.0 || next.event.is_some_and(|event| event.is_major));
    assert_eq!(cue(&mut lab, Cue::Reset).caption.expect("it is cleared").text, "");
}

#[test]
fn the_lab_names_a_last_callout_that_has_too_little_room() {
    let pressed = press(&mut open("lock/play", None, Lang::En), "show paused-holder");
    let famous_failure = pressed.famous_failure.expect("it is a famous failure");
    let mut lab = open("lock/play", Some(famous_failure.plan), Lang::En);
    seek(&mut lab, famous_failure.end_us);
    let left_out = |width, height| {
        let scene = lab.scene("cluster", &ViewOptions { width, height, ..ViewOptions::default() }).expect("it has this view");
        lab.stage().left_out_callout(&scene)
    };
    assert_eq!(left_out(1200.0, 800.0), None);
    assert!(lab.pacing().ending.is_some());
    assert_eq!(left_out(320.0, 240.0), lab.pacing().ending);
}
