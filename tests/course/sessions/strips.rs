//! The strip of every lesson's flags, against fresh runs at times that it did not sample.

use super::moves::{completed, sweep};
use crate::support::cases::{all_cases, scenario_sample};
use crate::support::lab::session_of;
use crate::support::scenarios::{built_in, is_walkthrough};
use netsplit_lab::moves::{MovableRow, MoveOptions, SweepRow};
use netsplit_lab::playback::Playback;
use netsplit_lab::rows::SampleRow;
use netsplit_lab::stage::axis::LessonAxis;
use netsplit_scenario::{Compiled, library};
use netsplit_shared_views::rows::EndingRow;
use netsplit_words::Lang;
use std::panic::{AssertUnwindSafe, catch_unwind};

const MS: u64 = 1_000;
/// A lesson with more events gets fewer samples, and is tried only with all cases.
const LONG_EVENTS: u64 = 3_000;

/// The sweep of a flag over the time bar of a lesson at its ending.
pub(super) fn visible_sweep(lab: &mut Playback, scenario: &Compiled, flag: &MovableRow, samples: u32) -> SweepRow {
    let to_us = LessonAxis::of(&lab.stage()).span(&scenario.lesson.view).map_or(lab.cursor().end_us, |(_, to_us)| to_us);
    sweep(lab, &flag.ids, samples, Some(to_us))
}

/// Drags a flag. Returns the move's own outcome, and the ending of a fresh run that is opened from its link.
fn drag(lab: &mut Playback, scenario: &Compiled, flag: &MovableRow, at_us: u64) -> (SampleRow, EndingRow) {
    let case = format!("{}, {} at {at_us}", scenario.lesson.id, flag.name);
    let mut pending = lab
        .mover()
        .begin(&flag.ids, at_us, MoveOptions { is_kept: false, until_us: Some(0), limit_us: None })
        .expect("it can move");
    let moved = lab.mover().work(&mut pending, &mut |_| false).expect("no other move").expect("a row");
    let link = lab.run_mut().link(None);
    let mut copy = Playback::of_lesson(session_of(link.plan.clone()), Lang::En, scenario.clone());
    copy.follow(&link);
    copy.work(&mut |_| false);
    let ending = copy.story().and_then(|story| story.ending).unwrap_or_else(|| panic!("{case}: the link has no ending"));
    assert_eq!(copy.run().session().fingerprint(), lab.run().session().fingerprint(), "{case}");
    assert_eq!((ending.event, ending.at_us), (lab.cursor().event, lab.cursor().at_us), "{case}: the picture's moment");
    assert_eq!(lab.story().and_then(|story| story.ending).as_ref(), Some(&ending), "{case}");
    lab.mover().cancel();
    (moved.sample.expect("an outcome"), ending)
}

/// A time in the widest unsampled gap of each stretch.
fn unsampled_us(row: &SweepRow) -> Vec<u64> {
    let mut times = Vec::new();
    for group in row.points.chunk_by(|a, b| row.varies || (&a.name, a.harm) == (&b.name, b.harm)) {
        let gaps = group.windows(2).map(|pair| (pair[1].at_us - pair[0].at_us, pair[0].at_us));
        if let Some((length_us @ 3.., from_us)) = gaps.max() {
            times.push(from_us + length_us / 3);
        }
    }
    times
}

fn check_flags(scenario: &Compiled) {
    let mut lab = completed(scenario);
    let is_long = lab.cursor().events > LONG_EVENTS;
    if is_long && !all_cases() {
        return;
    }
    for flag in lab.moves().movable() {
        let row = visible_sweep(&mut lab, scenario, &flag, if is_long { 4 } else { 12 });
        for at_us in unsampled_us(&row) {
            let case = format!("{}, {} at {at_us}", scenario.lesson.id, flag.name);
            let (sample, ending) = drag(&mut lab, scenario, &flag, at_us);
            let stretch = row.stretches.iter().rfind(|stretch| stretch.from_us <= at_us).expect("a stretch");
            if stretch.written {
                assert_eq!((&stretch.name, stretch.harm), (&ending.verdict, ending.harm), "{case}");
            }
            if !row.varies {
                assert_eq!(stretch.name, sample.name, "{case}");
            }
        }
        // A strip of single runs claims only those.
        if row.varies {
            let point = row.points.iter().rfind(|point| point.at_us != flag.at_us && point.at_us <= flag.to_us).expect("a run");
            let (sample, ending) = drag(&mut lab, scenario, &flag, point.at_us);
            assert_eq!(&sample, point, "{}", scenario.lesson.id);
            assert!(!point.written || point.name == ending.verdict, "{}: {point:?}", scenario.lesson.id);
        }
    }
}

#[test]
fn every_flags_strip_agrees_with_fresh_runs_between_its_samples() {
    let course = library::all().iter().filter(|scenario| scenario.lesson.is_some() && !is_walkthrough(scenario));
    let lessons =
        course.filter(|scenario| scenario.challenge.is_none() && scenario.exercise.is_none() && scenario.search.is_none());
    let mut failed = Vec::new();
    for written in scenario_sample(3, lessons) {
        let scenario = built_in(&written.id);
        if catch_unwind(AssertUnwindSafe(|| check_flags(&scenario))).is_err() {
            failed.push(scenario.lesson.id);
        }
    }
    assert!(failed.is_empty(), "{failed:?}");
}

#[test]
fn a_moved_run_is_told_at_its_own_ending() {
    let cases = [
        ("region/writer-fails", 0, 9_000, "1 write lost"),
        ("store/shopping-cart", 4, 750, "A change was lost"),
        ("region/region-returns", 2, 69_000, "Stale read, caught up"),
        ("clock/lamport-concurrent", 2, 250, "A and B are concurrent"),
        ("paxos/proposer-crashes", 1, 50, "Oslo is chosen"),
        ("commit/coordinator-crashes", 1, 200, "Committed everywhere"),
        ("bus/saved-not-published", 1, 3_300, "Order shipped"),
        ("raft/write-at-risk", 0, 1_500, "No write lost"),
    ];
    for (id, index, at_ms, verdict) in cases {
        let scenario = built_in(id);
        let mut lab = completed(&scenario);
        let flag = lab.moves().movable().remove(index);
        let (sample, ending) = drag(&mut lab, &scenario, &flag, at_ms * MS);
        assert_eq!((sample.at_us, &*sample.name, &*ending.verdict), (at_ms * MS, verdict, verdict), "{id}");
        // A lesson's explanations presume the run up to its start.
        let is_before_start = at_ms * MS < scenario.lesson.start_us;
        assert!(!ending.moved.is_empty() && ending.off_path == is_before_start, "{id}");
    }
}

#[test]
fn a_quantity_has_heights_and_no_borders() {
    let scenario = built_in("lock/holder-crash");
    let mut lab = completed(&scenario);
    let flag = lab.moves().movable().remove(0);
    let row = sweep(&mut lab, &flag.ids, 4, Some(9_000 * MS));
    assert!(row.varies && row.samples < 10 && !row.stretches[0].written);
    assert!(row.points.windows(2).all(|pair| pair[0].amount > pair[1].amount), "{row:?}");
}
