//! Moving an action to another time, and sweeping its times. Both are compared with fresh runs of the same plans.

use super::strips::visible_sweep;
use crate::support::lab::{seek, session_of, stored};
use crate::support::scenarios::{built_in, plan_of};
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::Status;
use netsplit_lab::inspect::time_bar::TimeBar;
use netsplit_lab::moves::{MovableRow, MoveOptions, MovedRow, StretchRow, SweepOptions, SweepRow};
use netsplit_lab::playback::{PauseOn, Playback};
use netsplit_lab::stage::axis::LessonAxis;
use netsplit_registry::SYSTEMS;
use netsplit_scenario::verify::with_steps;
use netsplit_scenario::{Compiled, file};
use netsplit_share::Link;
use netsplit_sim::plan::{Action, ClockAct, Cut, DiskAct, Operation, Plan};
use netsplit_timeline::{NextMove, Session};
use netsplit_words::Lang;
use std::collections::BTreeSet;

const MS: u64 = 1_000;
const LOCK: &str = "lock/pause-unfenced";

fn fresh(plan: Plan, at_us: u64) -> Session {
    let mut session = session_of(plan);
    session.seek_time(at_us);
    session
}

/// A lesson at its ending, after a reader has followed its steps.
pub(super) fn completed(scenario: &Compiled) -> Playback {
    let mut lab = Playback::of_lesson(fresh(scenario.plan.clone(), 0), Lang::En, scenario.clone());
    seek(&mut lab, scenario.lesson.start_us);
    lab.run_mut().pause_when_due(true);
    lab.set_pause_on(PauseOn { violation: false, step: true, goal: true });
    lab.set_speed(1e6);
    loop {
        match lab.story().expect("a lesson").next {
            NextMove::Act => _ = lab.act_all(lab.run().steps().due_actions()).expect("the step's actions apply"),
            NextMove::Play => {
                lab.set_playing(true);
                lab.tick(16.0, &mut |_| false);
            }
            NextMove::End => return lab,
            next => panic!("{}: {next:?}", scenario.lesson.id),
        }
    }
}

/// A run without a lesson that has these actions, and is played up to a time.
fn played(plan: Plan, actions: &[(u64, Action)], end_us: u64) -> Playback {
    let mut lab = stored(fresh(plan, 0), Lang::En, 1.0);
    for (at_us, action) in actions {
        seek(&mut lab, *at_us);
        lab.act(action.clone()).expect("the action applies");
    }
    seek(&mut lab, end_us);
    lab
}

fn crash_and_restart(crash_us: u64, restart_us: u64) -> [(u64, Action); 2] {
    [(crash_us, Action::Crash(NodeId(0))), (restart_us, Action::Restart { node: NodeId(0), empty: false })]
}

fn invited(lab: &Playback) -> MovableRow {
    lab.moves().movable().into_iter().find(|row| row.invitation.is_some()).expect("an invitation")
}

/// Moves in the smallest slices.
fn shift(lab: &mut Playback, ids: &[u32], at_us: u64, is_kept: bool) -> MovedRow {
    let mut pending =
        lab.mover().begin(ids, at_us, MoveOptions { is_kept, ..MoveOptions::default() }).expect("the actions can move");
    std::iter::repeat_with(|| lab.mover().work(&mut pending, &mut |_| true).expect("no other move"))
        .flatten()
        .next()
        .expect("a row")
}

pub(super) fn sweep(lab: &mut Playback, ids: &[u32], samples: u32, to_us: Option<u64>) -> SweepRow {
    let mut options = SweepOptions::default();
    (options.samples, options.to_us) = (samples, to_us);
    let mut sweep = lab.sweeper().begin(ids, options).expect("the actions can move");
    while !lab.sweeper().work(&mut sweep, &mut |_| true).expect("the same lab") {}
    sweep.row()
}

/// The plan with some actions at another time, written without the code under test.
fn with_time(mut plan: Plan, ids: &[u32], at_us: u64) -> Plan {
    let runs = plan.runs().len() as u32;
    for (earlier, done) in (0..).zip(plan.interventions.iter_mut().filter(|done| ids.contains(&done.n) && done.at.at_us != at_us))
    {
        (done.at.at_us, done.at.executed) = (at_us, earlier * runs);
    }
    plan.interventions.sort_by_key(|done| done.at.at_us);
    plan
}

fn violated(session: &Session) -> BTreeSet<&'static str> {
    let verdicts = RunSide::BOTH.into_iter().flat_map(|which| session.part(which).verdicts());
    verdicts.filter(|verdict| verdict.status == Status::Violated).map(|verdict| verdict.property).collect()
}

#[test]
fn moved_runs_and_the_borders_of_a_sweep_equal_fresh_runs_in_every_system() {
    for entry in SYSTEMS.iter().filter(|entry| entry.id != "own") {
        let plan = Plan { interventions: Vec::new(), ..plan_of(entry.template) };
        let mut lab = played(plan, &crash_and_restart(150 * MS, 300 * MS), 400 * MS);
        let original = lab.run().session().plan();
        for (n, at_us) in [(0, 31 * MS), (0, 250 * MS), (1, 170 * MS), (1, 390 * MS)] {
            assert_eq!(shift(&mut lab, &[n], at_us, false).at_us, at_us, "{}", entry.id);
            let expected = fresh(with_time(original.clone(), &[n], at_us), 400 * MS);
            assert_eq!(lab.run().session().plan(), expected.plan(), "{}", entry.id);
            assert_eq!(lab.run().session().fingerprint(), expected.fingerprint(), "{} at {at_us}", entry.id);
        }
        let row = sweep(&mut lab, &[0], 2, Some(250 * MS));
        assert_eq!(row.stretches[0].from_us, 1);
        for stretch in &row.stretches {
            let expected = fresh(with_time(original.clone(), &[0], stretch.from_us), row.until_us);
            assert_eq!(BTreeSet::from_iter(stretch.violated.clone()), violated(&expected), "{}", entry.id);
        }
    }
}

/// The strip of a lesson's invitation, with `!` after a harmful outcome.
fn strip(scenario: &Compiled) -> String {
    let mut lab = completed(scenario);
    let flag = invited(&lab);
    let told = |stretch: &StretchRow| format!("{}: {}{}", stretch.when, stretch.name, if stretch.harm { "!" } else { "" });
    Vec::from_iter(visible_sweep(&mut lab, scenario, &flag, 8).stretches.iter().map(told)).join(" | ")
}

#[test]
fn the_lessons_name_their_outcomes_and_borders_in_both_runs() {
    let mut found = String::new();
    for id in include_str!("strips.txt").lines().filter(|line| !line.starts_with(' ')) {
        let first = built_in(id);
        let second = first.clone().for_plan(&first.lesson.fix.as_ref().expect("a second run").scenario.plan);
        found += &format!("{id}\n  {}\n  {}\n", strip(&first), strip(&second));
    }
    assert!(found == include_str!("strips.txt"), "the strips are now:\n{found}");
}

#[test]
fn nothing_moves_while_code_waits() {
    let mut lab = played(plan_of("own/broadcast"), &crash_and_restart(150 * MS, 300 * MS), 400 * MS);
    assert_eq!(lab.moves().movable(), []);
    assert_eq!(
        lab.mover().begin(&[0], MS, MoveOptions { is_kept: true, ..MoveOptions::default() }).err().map(|problem| problem.code),
        Some("code-waits")
    );
    assert_eq!(lab.sweeper().begin(&[0], SweepOptions::default()).err().map(|problem| problem.code), Some("code-waits"));
}

#[test]
fn a_preview_holds_cursor_and_axis_still_and_a_cancel_restores_everything() {
    let mut lab = completed(&built_in(LOCK));
    let state = |lab: &mut Playback| {
        (
            lab.cursor(),
            lab.run().branch_list().all(),
            lab.story(),
            lab.run().session().fingerprint(),
            TimeBar::of(lab.run()).row(),
        )
    };
    let (before, axis, ids) = (state(&mut lab), LessonAxis::of(&lab.stage()).span("leases"), invited(&lab).ids);
    let checkpoints = lab.run().session().memory().checkpoint_count;
    for at_us in [9_500 * MS, 12_900 * MS, 10_500 * MS] {
        shift(&mut lab, &ids, at_us, false);
        assert_eq!(
            (lab.cursor().at_us, lab.cursor().end_us, LessonAxis::of(&lab.stage()).span("leases")),
            (before.0.at_us, before.0.end_us, axis)
        );
        assert_eq!((lab.run().branch_list().all().len(), invited(&lab).was_us), (2, Some(before.1[0].interventions[1].at_us)));
        assert_ne!(lab.run().session().fingerprint(), before.3);
    }
    lab.mover().cancel();
    assert_eq!((state(&mut lab), lab.run().session().memory().checkpoint_count), (before, checkpoints));
}

#[test]
fn an_unfinished_preview_shows_the_previous_run_and_gives_way_to_the_next() {
    let mut lab = completed(&built_in("raft/far-behind"));
    let (ids, before) = (invited(&lab).ids, (lab.cursor(), lab.run().branch_list().all()));
    let mut slow =
        lab.mover().begin(&ids, 510 * MS, MoveOptions { is_kept: false, ..MoveOptions::default() }).expect("it can move");
    assert_eq!(lab.mover().work(&mut slow, &mut |_| true), Ok(None));
    assert_eq!((lab.cursor().event, lab.run().branch_list().all()), (before.0.event, before.1));
    shift(&mut lab, &ids, 700 * MS, false);
    assert_eq!(lab.mover().work(&mut slow, &mut |_| false).map_err(|problem| problem.code), Err("replaced"));
    assert_eq!(invited(&lab).at_us, 700 * MS);
}

#[test]
fn a_kept_move_is_one_branch_with_a_true_ending_a_link_and_an_undo() {
    let scenario = built_in(LOCK);
    let mut lab = completed(&scenario);
    let (resume, original) = (invited(&lab), lab.run().session().fingerprint());
    assert!(!shift(&mut lab, &resume.ids, resume.at_us, true).branched);
    shift(&mut lab, &resume.ids, 11_500 * MS, false);
    assert!(lab.story().and_then(|story| story.ending).is_some_and(|ending| ending.harm));
    assert!(shift(&mut lab, &resume.ids, 9_500 * MS, true).branched);
    assert_eq!(lab.run().branch_list().all().len(), 2);
    let story = lab.story().expect("a lesson");
    let ending = story.ending.as_ref().expect("an ending");
    assert_eq!((story.next, ending.harm, ending.as_written, ending.off_path), (NextMove::End, false, false, false));

    let link = Link::unpack(&lab.run_mut().link(Some(LOCK)).pack().expect("it fits")).expect("it opens");
    let mut copy = Playback::of_lesson(fresh(link.plan.clone(), 0), Lang::En, scenario);
    copy.follow(&link);
    copy.work(&mut |_| false);
    assert_eq!((copy.run().session().fingerprint(), copy.story()), (lab.run().session().fingerprint(), Some(story)));

    lab.undo().expect("there is a move");
    lab.work(&mut |_| false);
    assert_eq!((lab.run().session().fingerprint(), lab.run().branch_list().all().len(), invited(&lab)), (original, 2, resume));
}

#[test]
fn an_action_keeps_a_preview_and_is_undone_before_the_move() {
    let mut lab = played(plan_of("raft/far-behind"), &crash_and_restart(150 * MS, 300 * MS), 400 * MS);
    shift(&mut lab, &[0], 100 * MS, false);
    lab.act(Action::Pause(NodeId(1))).expect("it applies");
    lab.mover().cancel();
    lab.undo().expect("there is an action");
    assert_eq!(Vec::from_iter(lab.moves().movable().iter().map(|row| row.at_us)), [100 * MS, 300 * MS]);
    lab.undo().expect("there is a move");
    assert_eq!(Vec::from_iter(lab.moves().movable().iter().map(|row| row.at_us)), [150 * MS, 300 * MS]);

    // An action before the branch's end makes a branch of its own.
    shift(&mut lab, &[0], 100 * MS, true);
    seek(&mut lab, 350 * MS);
    assert!(lab.act(Action::Pause(NodeId(1))).expect("it applies").branched);
    lab.undo().expect("there is an action");
    lab.undo().expect("there is a move");
    assert_eq!(Vec::from_iter(lab.moves().movable().iter().map(|row| row.at_us)), [150 * MS, 300 * MS]);
}

/// A lesson in which the reader takes the steps' actions at these times.
fn by_hand(scenario: &Compiled, times_us: &[u64]) -> Playback {
    let mut lab = Playback::of_lesson(fresh(scenario.plan.clone(), 0), Lang::En, scenario.clone());
    let acting = (0..scenario.lesson.steps.len()).filter(|step| scenario.lesson.steps[*step].action.is_some());
    for (step, at_us) in acting.zip(times_us) {
        seek(&mut lab, *at_us);
        lab.act_all(scenario.lesson.actions(step, 0, lab.run().session().whole())).expect("the actions apply");
    }
    lab
}

fn reloaded(lab: &Playback, scenario: &Compiled) -> Playback {
    let mut copy = Playback::of_lesson(fresh(lab.run().session().plan(), 0), Lang::En, scenario.clone());
    copy.story();
    seek(&mut copy, lab.cursor().at_us);
    copy
}

#[test]
fn a_canceled_move_and_a_reload_leave_the_story_as_it_was() {
    let scenario = built_in(LOCK);
    let mut lab = by_hand(&scenario, &[completed(&scenario).moves().movable()[0].at_us, 9_500 * MS]);
    seek(&mut lab, scenario.lesson.end_us);
    let (story, ids) = (lab.story(), invited(&lab).ids);
    assert_eq!(reloaded(&lab, &scenario).story(), story);
    shift(&mut lab, &ids, 9_600 * MS, false);
    lab.mover().cancel();
    assert_eq!(lab.story(), story);
}

#[test]
fn a_late_crash_in_the_opening_keeps_its_caption_switches_and_undo_after_a_reload() {
    let scenario = built_in("raft/write-at-risk");
    let mut lab = by_hand(&scenario, &[scenario.lesson.start_us + 200 * MS]);
    let mut copy = reloaded(&lab, &scenario);
    // A seek to the crash's time passes the events that follow it then.
    copy.seek_event(lab.cursor().event);
    copy.work(&mut |_| false);
    for lab in [&mut lab, &mut copy] {
        assert!(lab.story().and_then(|story| story.caption).is_some_and(|caption| caption.starts_with("S1 has crashed")));
        assert!(lab.run().story().switched(&scenario, 0, 0).is_some());
        assert_eq!(Vec::from_iter(lab.moves().movable().into_iter().map(|row| row.ids)), [[0, 1, 2]]);
        lab.undo().expect("there is a crash");
        assert_eq!(lab.run().session().plan().interventions, []);
    }
}

#[test]
fn an_invitations_outcomes_name_neither_other_flags_nor_runs_with_other_actions() {
    let mut lab = completed(&built_in("clock/overtaken"));
    let is_named = |lab: &mut Playback, ids: &[u32]| {
        sweep(lab, ids, 2, None).stretches.iter().any(|stretch| stretch.name == "Answer before question")
    };
    assert_eq!([is_named(&mut lab, &[0]), is_named(&mut lab, &[1])], [false, true]);
    lab.act(Action::Crash(NodeId(2))).expect("it applies");
    assert_eq!([is_named(&mut lab, &[1]), is_named(&mut lab, &[2])], [false, false]);
}

#[test]
fn a_move_does_not_wait_for_the_ending_of_a_very_long_lesson() {
    let text = r#"
        system = "raft"
        question = "Does a day pass?"
        goal = "time >= 1 s"
        start_at = "10 ms"
        steps = [{ text = "Crash S1", do = { crash = "S1" }, until = "after 86400 s" }]
        plan = { cluster = { servers = 3 }, end = "90000 s" }
    "#;
    let (_, scenario) = file::read("long.toml", text).expect("it compiles");
    let mut lab = Playback::of_lesson(fresh(scenario.plan.clone(), 10 * MS), Lang::En, scenario);
    lab.act(Action::Crash(NodeId(0))).expect("it applies");
    seek(&mut lab, 50 * MS);
    assert!(shift(&mut lab, &[0], 20 * MS, true).branched);
    assert_eq!(lab.story().map(|story| story.next), Some(NextMove::Play));
}

#[test]
fn the_repair_of_a_clock_or_a_disk_does_not_pass_its_fault() {
    let clock = |act| Action::Clock { node: NodeId(0), act };
    let disk = |act| Action::Disk { node: NodeId(0), act };
    let faults = [clock(ClockAct::Jump(5_000)), clock(ClockAct::Rate(100)), disk(DiskAct::Fsync(9_000, 9_000))];
    let repairs = [clock(ClockAct::Jump(-5_000)), clock(ClockAct::Rate(0)), disk(DiskAct::Fsync(100, 100))];
    let actions = Vec::from_iter((1..).map(|n| n * 10 * MS).zip(faults.into_iter().chain(repairs)));
    let lab = played(plan_of("raft/far-behind"), &actions, 100 * MS);
    let ranges = Vec::from_iter(lab.moves().movable().iter().map(|row| (row.from_us, row.to_us)));
    assert_eq!(ranges, [(1, 100_000), (1, 100_000), (1, 100_000), (10_001, 100_000), (20_001, 100_000), (30_001, 100_000)]);
}

#[test]
fn an_order_that_repairs_a_region_does_not_pass_the_one_that_broke_it() {
    let plan = plan_of("router/blind-check");
    let client = NodeId(plan.cluster.servers);
    let fail = |key: &str, percent| Action::Request {
        client,
        operation: Operation { verb: "fail".into(), key: key.into(), args: vec![percent], target: None },
    };
    let actions = [(1_000 * MS, fail("eu-west-1", 100)), (3_000 * MS, fail("eu-west-1", 0))];
    let lab = played(plan, &actions, 4_000 * MS);
    let ranges = Vec::from_iter(lab.moves().movable().iter().map(|row| (row.from_us, row.to_us)));
    assert_eq!(ranges, [(1, 4_000_000), (1_000_001, 4_000_000)]);
}

#[test]
fn a_fault_and_its_repair_keep_their_order_and_pass_other_actions() {
    let [crash, restart] = crash_and_restart(150 * MS, 300 * MS);
    let actions = [crash, (200 * MS, Action::Cut(Cut::Isolate(NodeId(1)))), restart, (350 * MS, Action::Heal(Vec::new()))];
    let mut lab = played(plan_of("raft/far-behind"), &actions, 400 * MS);
    let ranges = Vec::from_iter(lab.moves().movable().iter().map(|row| (row.from_us, row.to_us)));
    assert_eq!(ranges, [(1, 400_000), (1, 400_000), (150_001, 400_000), (200_001, 400_000)]);
    shift(&mut lab, &[0], 390 * MS, false);
    let times = Vec::from_iter(lab.moves().movable().iter().map(|row| (row.ids[0], row.at_us)));
    assert_eq!(times, [(1, 200_000), (3, 350_000), (0, 390_000), (2, 427_500)], "the crash pushes only its restart");
    assert_eq!(shift(&mut lab, &[2], 0, true).at_us, 150_001);
    assert_eq!(Vec::from_iter(lab.moves().movable().iter().map(|row| row.ids[0])), [0, 2, 1, 3]);
    for ids in [&[][..], &[9], &[0, 2], &[0, 0]] {
        assert_eq!(
            lab.mover().begin(ids, 0, MoveOptions { is_kept: true, ..MoveOptions::default() }).err().map(|problem| problem.code),
            Some("not-movable")
        );
    }
}

#[test]
fn the_actions_of_a_step_move_together_also_from_a_link_and_a_missed_one_is_named() {
    let scenario = built_in("raft/no-up-to-date-check");
    let plan = with_steps(&scenario).expect("it opens");
    let opened = Playback::of_lesson(fresh(plan, 0), Lang::En, scenario.clone());
    let mut lab = completed(&scenario);
    for lab in [&opened, &lab] {
        assert_eq!(Vec::from_iter(lab.moves().movable().into_iter().map(|row| row.ids)), [vec![0, 1], vec![2, 3], vec![4]]);
    }
    shift(&mut lab, &[2, 3], 300 * MS, true);
    assert_eq!(Vec::from_iter(lab.moves().movable().iter().map(|row| row.ids.len())), [2, 2, 1]);

    let mut lab = completed(&built_in("clock/overtaken"));
    let moved = shift(&mut lab, &[0], 500 * MS, false);
    assert!(matches!(&moved.missed[..], [sentence] if sentence.ends_with("at 500 ms no longer applies.")), "{moved:?}");
    assert!(lab.moves().movable().iter().any(|row| row.missed));
}

#[test]
fn a_challenge_keeps_its_start_and_its_time_limit() {
    let challenge = built_in("lock/challenge-two-holders");
    let (start_us, end_us) = (challenge.lesson.start_us, challenge.lesson.end_us);
    let plan = with_steps(&challenge.solution().expect("a solution")).expect("it opens");
    let mut lab = Playback::of_lesson(fresh(plan, 0), Lang::En, challenge);
    seek(&mut lab, end_us + 1_000 * MS);
    assert_eq!(lab.run_mut().challenge().map(|row| row.status), Some("solved"));
    let rows = lab.moves().movable();
    assert_eq!(shift(&mut lab, &rows[0].ids, 0, false).at_us, start_us.max(1));
    assert_ne!(lab.run_mut().challenge().map(|row| row.status), Some("forbidden"));
    let last = &rows[rows.len() - 1].ids;
    assert_eq!(shift(&mut lab, last, u64::MAX, false).at_us, end_us);
    assert_eq!(lab.run_mut().challenge().map(|row| row.status), Some("missed"));
    let row = sweep(&mut lab, last, 1, Some(2 * end_us));
    assert_eq!((row.stretches.last().map(|stretch| stretch.to_us), row.until_us), (Some(end_us), end_us));
}

#[test]
fn a_pushed_repair_comes_back_with_its_fault() {
    let plan = Plan { interventions: Vec::new(), ..built_in(LOCK).plan };
    let mut lab = played(plan, &crash_and_restart(100 * MS, 200 * MS), 400 * MS);
    for (crash_ms, restart_ms) in [(250, 275), (300, 325), (100, 200)] {
        shift(&mut lab, &[0], crash_ms * MS, true);
        assert_eq!(Vec::from_iter(lab.moves().movable().iter().map(|flag| flag.at_us)), [crash_ms * MS, restart_ms * MS]);
    }
}

#[test]
fn a_run_that_was_moved_before_the_lessons_start_keeps_its_ending_after_another_action() {
    let mut lab = completed(&built_in("raft/write-at-risk"));
    let ids = lab.moves().movable().remove(0).ids;
    let mut pending = lab
        .mover()
        .begin(&ids, 1_500 * MS, MoveOptions { is_kept: true, until_us: Some(0), limit_us: None })
        .expect("it can move");
    lab.mover().work(&mut pending, &mut |_| false).expect("no other move");
    let end_us = lab.cursor().at_us;
    seek(&mut lab, end_us + MS);
    lab.act(Action::Crash(NodeId(2))).expect("the action applies");
    seek(&mut lab, end_us);
    assert_eq!(lab.story().and_then(|story| story.ending).map(|ending| ending.at_us), Some(end_us));
}

#[test]
fn an_action_in_idle_time_leaves_the_time_after_it_unplayed() {
    let mut session = fresh(built_in("clock/no-commit-wait").plan, 150 * MS);
    session.seek_time(130 * MS);
    let acted = session.edit().act(Action::Crash(NodeId(0))).expect("it runs");
    assert!(!acted.branched);
    assert_eq!(session.cursor().end_us, 130 * MS);
}

#[test]
fn a_limit_before_the_ending_is_the_moment_of_both_the_sweep_and_the_move() {
    let mut lab = completed(&built_in(LOCK));
    let flag = invited(&lab);
    let limit_us = 12_000 * MS;
    let mut options = SweepOptions::default();
    options.from_us = Some(limit_us - MS);
    options.to_us = options.from_us;
    let mut harms = Vec::new();
    for limit in [Some(limit_us), None] {
        options.limit_us = limit;
        let mut sweep = lab.sweeper().begin(&flag.ids, options).expect("it can move");
        while !lab.sweeper().work(&mut sweep, &mut |_| false).expect("the same run") {}
        let point = sweep.row().points.remove(0);
        let mut pending = lab
            .mover()
            .begin(&flag.ids, point.at_us, MoveOptions { is_kept: false, until_us: Some(limit_us), limit_us: limit })
            .expect("it can move");
        let moved = lab.mover().work(&mut pending, &mut |_| false).expect("no other move").expect("a row");
        assert_eq!(lab.cursor().at_us == limit_us, limit.is_some());
        harms.push(point.harm);
        assert_eq!(moved.sample, Some(point));
    }
    assert_eq!(harms, [false, true], "the stale write arrives after the limit");
}
