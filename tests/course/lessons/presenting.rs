//! How the narrator performs a lesson's steps for Play and a clicker.

use crate::playground::presses::{open, seek};
use netsplit_lab::narrator::{Cue, Cued, Frame, Presenting, ProgressRow, StepStatus};
use netsplit_lab::playback::Playback;
use netsplit_lab::press::{Context, Limits};
use netsplit_scenario::library;
use netsplit_words::Lang;

const LESSON: &str = "lock/pause-unfenced";
/// Its start lies more than one slice of events into the run.
const LONG_LESSON: &str = "raft/leader-crash";
const FAR_US: u64 = 20_000_000;
const FRAME_MS: f64 = 100.0;
/// No lesson takes as many frames.
const FRAMES_MAX: usize = 20_000;

/// A lesson in front of a class, without a browser.
struct Lecture {
    lab: Playback,
    context: Context,
    /// Whether the time budget of each call is spent after its first slice.
    is_slow: bool,
}

impl Lecture {
    fn of(id: &str) -> Lecture {
        Lecture {
            lab: open(id, None, Lang::En),
            context: Context { waits_for_steps: true, ..Context::default() },
            is_slow: false,
        }
    }

    fn present(&mut self, presenting: Presenting) -> Option<Cued> {
        self.lab.narrator().present(presenting, &self.context, &mut |_| self.is_slow)
    }

    fn cue(&mut self, cue: Cue) {
        self.lab.narrator().cue(cue, &self.context);
    }

    fn frame(&mut self) -> Cued {
        self.context.now_ms += FRAME_MS;
        let Context { now_ms, asks_class, .. } = self.context;
        let frame = Frame { elapsed_ms: FRAME_MS, now_ms, limit_us: self.context.limits.to_us, asks_class };
        self.lab.narrator().advance(frame, &mut |_| self.is_slow)
    }

    /// Plays until the condition holds, and returns the number of frames.
    fn watch_until(&mut self, has_arrived: impl Fn(&mut Lecture) -> bool) -> usize {
        for frames in 0..FRAMES_MAX {
            if has_arrived(self) {
                return frames;
            }
            self.frame();
        }
        panic!("it never arrives: {:?}", self.progress());
    }

    /// Plays until a pause.
    fn watch(&mut self) -> usize {
        self.watch_until(|lecture| !lecture.lab.cursor().playing)
    }

    fn progress(&mut self) -> ProgressRow {
        self.lab.narrator().progress(&self.context)
    }

    fn is_over(&self) -> bool {
        self.lab.run().steps().goal_reached()
    }

    fn actions(&self) -> usize {
        self.lab.run().session().plan().interventions.len()
    }

    /// Lets the frames finish a seek.
    fn arrive(&mut self) {
        assert!(self.lab.cursor().busy, "one slice is too short for the seek");
        self.watch_until(|lecture| !lecture.lab.cursor().busy);
    }

    /// Leaves the session without copies of the states around the steps, so that a seek back to them replays the run.
    fn go_far_ahead(&mut self) {
        for at_us in [FAR_US, 0, FAR_US] {
            seek(&mut self.lab, at_us);
        }
    }

    /// Performs the next step.
    fn click(&mut self) {
        self.present(Presenting::Forward);
        self.watch();
    }

    /// Presses Play, and watches until the first step is done and the rest has begun.
    fn play_to_first_rest(&mut self) {
        self.present(Presenting::Play);
        self.watch_until(|lecture| lecture.progress().state == StepStatus::Done);
        assert!(self.lab.cursor().playing, "the rest counts as playing");
    }
}

#[test]
fn play_takes_each_action_when_verify_does() {
    for id in [LESSON, "raft/leader-crash", "raft/acknowledged-write"] {
        let mut lecture = Lecture::of(id);
        lecture.present(Presenting::Play);
        lecture.watch();
        assert!(lecture.is_over(), "{id}");
        let scenario = library::compiled(id).expect("it is built in").expect("it compiles");
        let scripted = scenario.performed_within(&scenario.plan, usize::MAX, u64::MAX).expect("the steps apply");
        assert_eq!(lecture.lab.run().session().plan().interventions, scripted.plan().interventions, "{id}");
    }
}

#[test]
fn a_clicker_goes_to_the_end_and_back_and_play_repeats_the_same_run() {
    let mut lecture = Lecture::of(LESSON);
    let opening = lecture.lab.cursor().event;
    let mut presses = 0;
    while !lecture.is_over() {
        lecture.present(Presenting::Forward).expect("a step is left");
        lecture.watch();
        assert_eq!(lecture.progress(), ProgressRow { step: presses, state: StepStatus::Done });
        presses += 1;
    }
    let ending = (lecture.lab.cursor().event, lecture.actions());
    for step in (0..presses).rev() {
        lecture.present(Presenting::Back).expect("a step lies behind");
        assert_eq!(lecture.progress(), ProgressRow { step, state: StepStatus::Next });
    }
    assert!(lecture.present(Presenting::Back).is_none());
    assert_eq!(lecture.lab.cursor().event, opening);

    lecture.present(Presenting::Play);
    lecture.watch();
    assert_eq!((lecture.lab.cursor().event, lecture.actions()), ending);
    assert_eq!(lecture.lab.cursor().branch, 0);
}

#[test]
fn the_page_hears_of_the_actions_that_the_narrator_takes() {
    let mut lecture = Lecture::of(LESSON);
    let performed = lecture.present(Presenting::Forward).and_then(|cued| cued.performed).expect("the step is pressed");
    assert_eq!((performed.step, performed.has_acted, performed.refusal), (0, true, None));
}

#[test]
fn play_rests_after_a_step() {
    let mut lecture = Lecture::of(LESSON);
    lecture.play_to_first_rest();
    let rest = lecture.lab.cursor();
    for _ in 0..13 {
        assert!(lecture.frame().performed.is_none());
        assert_eq!(lecture.lab.cursor(), rest);
    }
    assert_eq!(lecture.frame().performed.map(|performed| performed.step), Some(1));
}

#[test]
fn a_press_during_a_step_hurries_it_and_stops_at_its_end() {
    let frames_of_first_step = |is_hurried: bool| {
        let mut lecture = Lecture::of("raft/leader-crash");
        lecture.lab.set_speed(1.0);
        lecture.present(Presenting::Play);
        lecture.watch_until(|lecture| lecture.progress().state == StepStatus::Playing);
        let step = lecture.progress().step;
        if is_hurried {
            lecture.present(Presenting::Forward);
        }
        let frames = lecture.watch_until(|lecture| lecture.progress() == ProgressRow { step, state: StepStatus::Done });
        assert!(!is_hurried || !lecture.lab.cursor().playing);
        frames
    };
    assert!(frames_of_first_step(true) * 6 < frames_of_first_step(false));
}

#[test]
fn only_a_resumption_continues_an_interrupted_performance() {
    for (cue, goes_on) in [(Cue::Resume, true), (Cue::PlayOn, false)] {
        let mut lecture = Lecture::of(LESSON);
        lecture.play_to_first_rest();
        lecture.lab.set_playing(false);
        lecture.cue(Cue::Picture);
        lecture.cue(cue);
        lecture.watch();
        assert_eq!(lecture.is_over(), goes_on);
    }
}

#[test]
fn play_waits_for_the_prediction_of_a_class() {
    let mut lecture = Lecture::of(LESSON);
    lecture.context.asks_class = true;
    lecture.present(Presenting::Play);
    lecture.watch();
    assert_eq!(lecture.progress(), ProgressRow { step: 1, state: StepStatus::Done }, "the question comes before step 3");
}

#[test]
fn a_run_that_is_before_the_lessons_start_plays_there_first() {
    let mut lecture = Lecture::of(LESSON);
    let start_us = lecture.lab.cursor().at_us;
    seek(&mut lecture.lab, start_us / 2);
    lecture.present(Presenting::Forward);
    assert_eq!((lecture.progress(), lecture.actions()), (ProgressRow { step: 0, state: StepStatus::Next }, 0));
    lecture.watch();
    assert_eq!(lecture.lab.run().session().plan().interventions[0].at.at_us, start_us);
}

#[test]
fn a_hurried_step_stays_within_an_embeds_range() {
    let mut lecture = Lecture::of("raft/leader-crash");
    lecture.present(Presenting::Play);
    lecture.watch_until(|lecture| lecture.progress().state == StepStatus::Playing);
    let to_us = lecture.lab.cursor().at_us + 100;
    lecture.context.limits = Limits { to_us, ..Limits::default() };
    lecture.present(Presenting::Forward);
    lecture.frame();
    assert_eq!(lecture.lab.cursor().at_us, to_us);
}

#[test]
fn back_seeks_in_slices_and_arrives_where_one_call_does() {
    for presses in [1, 2] {
        let [fast, slow] = [false, true].map(|is_slow| {
            let mut lecture = Lecture::of(LONG_LESSON);
            lecture.click();
            lecture.click();
            lecture.go_far_ahead();
            lecture.is_slow = is_slow;
            for _ in 0..presses {
                lecture.present(Presenting::Back).expect("a step lies behind");
            }
            if is_slow {
                lecture.arrive();
            }
            (lecture.lab.cursor(), lecture.progress())
        });
        assert_eq!(slow, fast);
        assert_eq!(slow.1, ProgressRow { step: 2 - presses, state: StepStatus::Next });
    }
}

#[test]
fn another_seek_replaces_that_of_back() {
    let mut lecture = Lecture::of(LONG_LESSON);
    lecture.click();
    lecture.go_far_ahead();
    lecture.is_slow = true;
    lecture.present(Presenting::Back);
    assert!(lecture.lab.cursor().busy);
    seek(&mut lecture.lab, 0);
    lecture.frame();
    assert_eq!(lecture.lab.cursor().at_us, 0);
}

#[test]
fn the_lead_in_seeks_in_slices_and_then_performs() {
    let mut lecture = Lecture::of(LONG_LESSON);
    let start_us = lecture.lab.cursor().at_us;
    seek(&mut lecture.lab, 0);
    assert!(lecture.lab.set_speed(start_us as f64 / FRAME_MS + 1.0));
    lecture.is_slow = true;
    lecture.present(Presenting::Forward);
    lecture.frame();
    assert_eq!(lecture.actions(), 0);
    lecture.arrive();
    assert_eq!(lecture.lab.cursor().at_us, start_us);
    lecture.watch();
    assert_eq!(lecture.progress(), ProgressRow { step: 0, state: StepStatus::Done });
}

#[test]
fn a_change_of_presentation_mode_takes_effect_during_play() {
    for asks_class in [false, true] {
        let mut lecture = Lecture::of(LESSON);
        lecture.context.asks_class = !asks_class;
        lecture.play_to_first_rest();
        lecture.context.asks_class = asks_class;
        lecture.watch();
        assert_eq!(lecture.is_over(), !asks_class);
    }
}

#[test]
fn a_step_in_which_an_embed_ends_has_stalled() {
    let mut lecture = Lecture::of(LONG_LESSON);
    lecture.present(Presenting::Play);
    lecture.watch_until(|lecture| lecture.progress().state == StepStatus::Playing);
    let step = lecture.progress().step;
    let to_us = lecture.lab.cursor().at_us + 100;
    lecture.context.limits = Limits { to_us, ..Limits::default() };
    lecture.watch_until(|lecture| lecture.lab.cursor().at_us == to_us);
    // The page does this at the end of the range.
    lecture.cue(Cue::Pause);
    seek(&mut lecture.lab, to_us);
    assert_eq!(lecture.progress(), ProgressRow { step, state: StepStatus::Stalled });
}
