//! After any mix of seeks, presses and Undo, the flags, the plan, the link and the run have the same actions.

use super::presses::{open, playgrounds, press, random_intent, seek, through_link};
use crate::support::cases::{case_count, one_in};
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_lab::playback::Playback;
use netsplit_lab::playground::OpenPlayground;
use netsplit_lab::press::{Context, Intent};
use netsplit_lab::rows::FamousFailurePhase;
use netsplit_sim::plan::{Action, ClockAct};
use netsplit_timeline::MarkShape;
use netsplit_words::Lang;

fn actions(lab: &Playback) -> Vec<Action> {
    lab.run().session().plan().interventions.into_iter().map(|done| done.action).collect()
}

/// S2 crashes at 3 s and S4 at 4 s, and the run is played until 5 s.
fn two_crashes() -> Playback {
    let mut lab = open("raft/play", None, Lang::En);
    for (at_us, words) in [(3_000_000, "crash S2"), (4_000_000, "crash S4")] {
        seek(&mut lab, at_us);
        press(&mut lab, words);
    }
    seek(&mut lab, 5_000_000);
    lab
}

#[test]
fn undo_between_two_presses_takes_back_both_and_says_so() {
    let mut lab = two_crashes();
    seek(&mut lab, 3_500_000);
    let caption = press(&mut lab, "undo").caption;
    assert_eq!(actions(&lab), []);
    assert_eq!(caption, "Undone: Crash S2. Your later actions are also undone. That timeline is saved as \"original\".");
    lab.switch_branch(0).expect("it is saved");
    assert_eq!(actions(&lab).len(), 2);
}

#[test]
fn undo_before_all_presses_takes_back_the_last_and_keeps_the_flags_of_the_others() {
    let mut lab = two_crashes();
    seek(&mut lab, 2_500_000);
    press(&mut lab, "undo");
    assert_eq!(actions(&lab), [Action::Crash(NodeId(1))]);
    assert_eq!(lab.cursor().at_us, 2_500_000);
    assert!(lab.cursor().end_us > 3_000_000, "the time bar reaches the crash");
}

#[test]
fn a_repair_drops_the_later_faults_of_a_link_and_of_a_fork() {
    let mut lab = two_crashes();
    seek(&mut lab, 3_500_000);
    let linked = through_link("raft/play", &mut lab, Lang::En);
    lab.fork(None);
    for mut lab in [linked, lab] {
        assert!(press(&mut lab, "repair").branched);
        seek(&mut lab, 5_000_000);
        assert_eq!(lab.run().inspector().node_counts().down, 0);
    }
}

#[test]
fn a_repair_drops_the_later_faults_of_a_lessons_link() {
    let mut lab = open("raft/leader-crash", None, Lang::En);
    for (at_us, words) in [(3_000_000, "crash S2"), (4_000_000, "crash S4")] {
        seek(&mut lab, at_us);
        press(&mut lab, words);
    }
    seek(&mut lab, 3_500_000);
    let mut linked = through_link("raft/leader-crash", &mut lab, Lang::En);
    assert!(press(&mut linked, "repair").branched);
    seek(&mut linked, 5_000_000);
    assert_eq!(linked.run().inspector().node_counts().down, 0);
}

#[test]
fn a_press_keeps_the_later_steps_of_a_lesson() {
    for id in ["raft/leader-crash", "raft/acknowledged-write", "lock/holder-crash"] {
        let mut lab = open(id, None, Lang::En);
        for step in 0..lab.run().steps().done().len() {
            let later_us = lab.cursor().at_us + 20_000_000;
            seek(&mut lab, later_us);
            lab.presser().press(Intent::Step(step), &Context::default()).expect("it is a step");
        }
        let steps = actions(&lab);
        assert!(!steps.is_empty(), "{id}");
        let mut unplayed = open(id, Some(lab.run().session().plan()), Lang::En);
        let clock = Action::Clock { node: NodeId(0), act: ClockAct::Jump(1) };
        unplayed.presser().press(Intent::Actions(vec![clock.clone()].into()), &Context::default()).expect("it applies");
        let mut kept = actions(&unplayed);
        kept.retain(|action| *action != clock);
        assert_eq!(kept, steps, "{id}");
    }
}

#[test]
fn a_press_during_a_famous_failure_takes_over_from_its_remaining_steps() {
    let famous_failure = press(&mut open("raft/play", None, Lang::En), "show minority").famous_failure.expect("a famous failure");
    let mut lab = open("raft/play", Some(famous_failure.plan.clone()), Lang::En);
    assert!(press(&mut lab, "put x 7").branched);
    assert!(actions(&lab).len() < famous_failure.plan.interventions.len());
    lab.switch_branch(0).expect("the famous failure is saved");
    assert_eq!(lab.run().session().plan(), famous_failure.plan);
}

/// Each action has happened within the time bar, and has its flag or mark there.
fn assert_nothing_is_hidden(lab: &Playback, case: &str) {
    let session = lab.run().session();
    let script = session.plan().interventions;
    let marks = session.log().marks().into_iter().filter(|mark| mark.shape == MarkShape::Intervention);
    let marked = Vec::from_iter(marks.map(|mark| mark.at_us));
    assert_eq!(marked, Vec::from_iter(script.iter().map(|done| done.at.at_us)), "{case}");
    for flag in lab.moves().movable() {
        assert!(flag.at_us <= lab.cursor().end_us, "{case}: {} is beyond the time bar", flag.name);
    }
}

#[test]
fn flags_plan_link_and_run_agree_after_random_seeks_presses_and_undos() {
    let mut undos_in_the_past = 0;
    for id in playgrounds() {
        for seed in 0..case_count(2, 30) {
            let mut lab = open(&id, None, Lang::En);
            let start_us = lab.cursor().at_us.max(1);
            seek(&mut lab, start_us);
            let mut draws = Sequence::new(seed, Purpose::Workload, 1);
            for n in 0..24 {
                let case = format!("{id}, seed {seed}, move {n}");
                let end_us = lab.cursor().end_us;
                let at_us = if n % 3 == 2 { draws.range(start_us, end_us) } else { end_us + draws.range(0, 100_000) };
                seek(&mut lab, at_us);
                let has_later =
                    |lab: &Playback| lab.run().session().plan().interventions.iter().any(|done| done.at.at_us > at_us);
                if draws.range(0, 3) == 0 {
                    undos_in_the_past += usize::from(has_later(&lab));
                    let _ = lab.presser().press(Intent::Undo, &Context::default());
                    assert_eq!(lab.cursor().at_us, at_us, "{case}");
                } else {
                    let intent = random_intent(&lab, &mut draws);
                    if lab.presser().press(intent, &Context::default()).is_ok_and(|done| !done.is_early) {
                        assert!(!has_later(&lab), "{case}: a press keeps a later action");
                    }
                }
                assert_nothing_is_hidden(&lab, &case);
            }
            let mut copy = through_link(&id, &mut lab, Lang::En);
            let later_us = lab.cursor().end_us + 200_000;
            seek(&mut lab, later_us);
            seek(&mut copy, later_us);
            assert_eq!(copy.run().session().fingerprint(), lab.run().session().fingerprint(), "{id}, seed {seed}");
            assert_nothing_is_hidden(&copy, &id);
        }
    }
    assert!(undos_in_the_past > 12, "only {undos_in_the_past} undos had a later action");
}

#[test]
fn a_famous_failure_has_its_result_only_from_its_last_frame_on_and_with_all_its_actions() {
    let phase_at = |lab: &mut Playback, at_us| {
        seek(lab, at_us);
        FamousFailurePhase::of(lab.run())
    };
    for id in playgrounds() {
        let mut playground = open(&id, None, Lang::En);
        for famous_failure in one_in(3, OpenPlayground::of(playground.run()).row().expect("a playground").famous_failures) {
            let shown = press(&mut playground, &format!("show {}", famous_failure.id)).famous_failure.expect("a famous failure");
            let case = format!("{id}, {}", famous_failure.id);
            let mut lab = open(&id, Some(shown.plan), Lang::En);
            assert_eq!(phase_at(&mut lab, shown.end_us), Some(FamousFailurePhase::Ended), "{case}");
            press(&mut lab, "split");
            assert_eq!(phase_at(&mut lab, shown.end_us + 1), Some(FamousFailurePhase::Ended), "{case}");
            assert_eq!(phase_at(&mut lab, shown.end_us - 1), Some(FamousFailurePhase::Playing), "{case}");
            press(&mut lab, "split");
            assert_eq!(phase_at(&mut lab, shown.end_us), None, "{case}");
            lab.switch_branch(0).expect("the famous failure is saved");
            assert_eq!(phase_at(&mut lab, shown.end_us + 1), Some(FamousFailurePhase::Ended), "{case}");
            press(&mut lab, "undo");
            press(&mut lab, "undo");
            assert_eq!(phase_at(&mut lab, shown.end_us), None, "{case}");
        }
    }
}
