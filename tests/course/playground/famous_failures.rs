//! Each famous failure shows what it says, within a minute, and ends on the frame that proves it. Its remedy lessens the harm.

use crate::support::lab::{lab_at, lab_of, seek, session_of, stored};
use crate::support::scenes::{assert_shows, texts};
use netsplit_base::{NodeId, RunSide};
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::playback::Playback;
use netsplit_lab::playground::OpenPlayground;
use netsplit_scenario::famous_failure::{famous_failures, run_famous_failure};
use netsplit_scenario::schema::{FamousFailure, Scenario};
use netsplit_scenario::{file, library};
use netsplit_sim::plan::Action;
use netsplit_timeline::{Config, Session};
use netsplit_words::Lang;

const SEEDS: u64 = 20;
const FRAME_MS: u32 = 50;

pub(crate) fn playground(system: &str) -> Scenario {
    let path = format!("{}/src/systems/{system}/lab/play.toml", env!("CARGO_MANIFEST_DIR"));
    file::read(&path, &std::fs::read_to_string(&path).expect(system)).expect(system).0
}

/// Its run fails unless its claim is true.
fn check_claims_and_remedy(playground: &Scenario, famous_failure: &FamousFailure) -> Result<(), String> {
    let before = run_famous_failure(playground, famous_failure, false, Lang::En).map_err(|wrong| wrong.to_string())?;
    if famous_failure.remedy.is_none() {
        return Ok(());
    }
    let after =
        run_famous_failure(playground, famous_failure, true, Lang::En).map_err(|wrong| format!("with the remedy, {wrong}"))?;
    match (before.harm, after.harm) {
        (Some(before), Some(after)) if before > 0 && (0..=before * 4 / 5).contains(&after) => Ok(()),
        harms => Err(format!("{}: the remedy does not remove a fifth of the harm: {harms:?}", famous_failure.id)),
    }
}

/// Plays a famous failure as the page does, and returns the time on screen.
fn watch(playground: &Scenario, famous_failure: &FamousFailure, with_remedy: bool) -> u32 {
    let run = run_famous_failure(playground, famous_failure, with_remedy, Lang::En).expect(&famous_failure.id);
    let pace = library::compiled(&playground.id).expect("it exists").expect("it compiles").lesson.pace_us_per_ms;
    let session = Session::open(run.plan, Config::default(), netsplit_toolkit::open).expect("the plan opens");
    let mut lab = stored(session, Lang::En, pace as f64);
    assert!(OpenPlayground::of(lab.run()).row().is_some());
    lab.seek_time(run.start_us);
    lab.work(&mut |_| false);
    lab.set_pacing(true);
    let mut shown_ms = 0;
    while lab.cursor().at_us < run.end_us && shown_ms < 120_000 {
        lab.set_playing(true);
        lab.tick(FRAME_MS.into(), &mut |_| false);
        shown_ms += FRAME_MS;
        assert_eq!(lab.cursor().end_us, lab.cursor().at_us, "{}: the time bar tells nothing ahead", famous_failure.id);
        if shown_ms % 1_000 == 0 && lab.pacing().callout.is_some() {
            assert_no_node_is_hidden(&lab, &run.view, &famous_failure.id);
        }
    }
    assert_eq!(lab.cursor().at_us, run.end_us, "{}: playback does not pass the last frame", famous_failure.id);
    assert!(!lab.cursor().playing, "{}: playback holds the last frame", famous_failure.id);
    let (text, subject) = match &famous_failure.remedy {
        Some(remedy) if with_remedy => (&remedy.callout, &remedy.callout_at),
        _ => (&famous_failure.callout, &famous_failure.callout_at),
    };
    assert_eq!(run.focus == RunSide::Second, subject.starts_with("second "), "{}", famous_failure.id);
    lab.run_mut().set_focus(run.focus);
    let scene = lab.scene(&run.view, &ViewOptions::sized(1026.0, 434.0)).expect("the view exists");
    assert_eq!(scene.find("callout").and_then(|shape| shape.label.as_ref()), Some(text), "{}", famous_failure.id);
    assert_eq!(lab.pacing().ending.as_ref(), Some(text), "{}", famous_failure.id);
    assert_no_node_is_hidden(&lab, &run.view, &famous_failure.id);
    assert!(lab.run().branch_list().all()[0].interventions.iter().all(|action| !action.missed), "{}", famous_failure.id);
    shown_ms
}

fn assert_no_node_is_hidden(lab: &Playback, view: &str, case: &str) {
    for (width, height) in [(1026.0, 434.0), (360.0, 280.0)] {
        let scene = lab.scene(view, &ViewOptions::sized(width, height)).expect("the view exists");
        let Some(callout) = scene.find("callout") else { continue };
        for node in scene.shapes.iter().filter(|shape| shape.id.as_deref().is_some_and(|id| id.starts_with("node:"))) {
            let is_lane = node.area().width >= width / 2.0;
            assert!(is_lane || !node.area().overlaps(callout.area()), "{case} at {width} px hides {:?}", node.id);
        }
    }
}

fn check(system: &str) {
    let usual = playground(system);
    assert!(!famous_failures(&usual).is_empty());
    let mut failures = Vec::new();
    for famous_failure in famous_failures(&usual) {
        assert!(library::cards().iter().any(|card| card.id == famous_failure.lesson), "{}", famous_failure.lesson);
        for n in 0..SEEDS {
            let mut seeded = usual.clone();
            seeded.plan.seed += n;
            if let Err(failure) = check_claims_and_remedy(&seeded, famous_failure) {
                failures.push(format!("seed {}: {failure}", seeded.plan.seed));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    for famous_failure in famous_failures(&usual) {
        assert!(watch(&usual, famous_failure, false) <= 60_000, "{}", famous_failure.id);
        assert!(famous_failure.remedy.is_none() || watch(&usual, famous_failure, true) <= 60_000, "{}", famous_failure.id);
    }
}

macro_rules! each_system {
    ($($system:ident)+) => {
        $(#[test] fn $system() { check(stringify!($system)); })+

        #[test]
        fn no_playground_is_left_out() {
            assert!(library::playgrounds().all(|playground| [$(stringify!($system)),+].contains(&playground.system.as_str())));
        }
    };
}

each_system!(raft lock clock router store commit rpc paxos pbft hotstuff region bus);

#[test]
fn a_result_that_the_run_does_not_show_is_refused() {
    let playground = playground("lock");
    let mut famous_failure = famous_failures(&playground)[0].clone();
    famous_failure.plan = famous_failure.remedy.clone().expect("fencing").plan;
    let refusal = run_famous_failure(&playground, &famous_failure, false, Lang::En).expect_err("fencing prevents the overwrite");
    assert!(refusal.message.contains("is false"), "{refusal}");
}

#[test]
fn an_action_during_a_famous_failure_leaves_its_remaining_steps_and_its_callout_behind() {
    let playground = playground("raft");
    let famous_failure =
        run_famous_failure(&playground, &famous_failures(&playground)[1], false, Lang::En).expect("the leader in the minority");
    let mut lab = lab_of(famous_failure.plan);
    let at_us = famous_failure.steps[2].at_us - 1;
    seek(&mut lab, at_us);
    assert!(lab.act(Action::Crash(NodeId(4))).expect("it runs").branched);
    assert_eq!(lab.cursor().at_us, at_us);
    seek(&mut lab, famous_failure.end_us);
    assert!(!lab.run().session().run().cuts().is_empty(), "the last step would heal the partition");
    assert!(lab.scene("cluster", &ViewOptions::sized(1026.0, 434.0)).expect("it exists").find("callout").is_none());
}

/// The callouts of a famous failure's key events, each with the time on screen at which it appears, and the whole time.
fn callouts_of(system: &str, id: &str) -> (Vec<(u32, String)>, u32) {
    let playground = playground(system);
    let famous_failure = famous_failures(&playground).iter().find(|known| known.id == id).expect(id);
    let run = run_famous_failure(&playground, famous_failure, false, Lang::En).expect(id);
    let pace = library::compiled(&playground.id).expect("it exists").expect("it compiles").lesson.pace_us_per_ms;
    let mut lab = stored(session_of(run.plan), Lang::En, pace as f64);
    seek(&mut lab, run.start_us);
    lab.set_pacing(true);
    let mut callouts: Vec<(u32, String)> = Vec::new();
    let mut shown_ms = 0;
    while lab.cursor().at_us < run.end_us {
        lab.set_playing(true);
        lab.tick(FRAME_MS.into(), &mut |_| false);
        shown_ms += FRAME_MS;
        let Some(text) = lab.pacing().callout else { continue };
        if callouts.last().is_none_or(|(_, last)| *last != text) {
            callouts.push((shown_ms, text));
        }
    }
    (callouts, shown_ms)
}

#[test]
fn the_cause_gets_a_callout_before_the_result_does() {
    for (system, id, cause) in [
        ("bus", "unpublished", "Order 2 is on disk, but its event is only in memory."),
        ("bus", "order", "The cancellation comes first."),
        ("bus", "saga", "Saga takes the silence for a refusal."),
        ("commit", "no", "P2 must vote no on T2. The earlier T1 keeps its lock"),
        ("raft", "disruptive", "S3 is cut off from the leader. Each failed election raises its term"),
        ("store", "siblings", "3 values pile up."),
    ] {
        let (callouts, _) = callouts_of(system, id);
        assert!(callouts.iter().any(|(_, text)| text.starts_with(cause)), "{id}: {callouts:?}");
    }
}

#[test]
fn the_overload_is_called_out_in_the_first_half() {
    let (callouts, whole_ms) = callouts_of("router", "overload");
    let (at_ms, first) = &callouts[0];
    assert!(first.contains("Ireland gets more users than it can serve") && 2 * at_ms < whole_ms, "{callouts:?} of {whole_ms}");
    assert!(callouts[1].1.starts_with("The queue of Ireland has filled up."), "{callouts:?}");
}

#[test]
fn the_storms_remedy_ends_on_the_calls_that_succeed_again() {
    let playground = playground("rpc");
    let storm = famous_failures(&playground).iter().find(|known| known.id == "storm").expect("it exists");
    let run = run_famous_failure(&playground, storm, true, Lang::En).expect("it is built in");
    let scene = lab_at(run.plan, run.end_us).scene(&run.view, &ViewOptions::sized(1026.0, 434.0)).expect("the view exists");
    let figure = scene.find("figure").and_then(|shape| shape.label.clone()).expect("it has a card");
    assert!(figure.starts_with("Succeeded in a row: ") && figure.contains("After 45 failed calls."), "{figure}");
}

#[test]
fn the_table_of_votes_names_its_transaction_beside_an_earlier_one() {
    let playground = playground("commit");
    let no = famous_failures(&playground).iter().find(|known| known.id == "no").expect("it exists");
    let run = run_famous_failure(&playground, no, false, Lang::En).expect("it is built in");
    let scene = lab_at(run.plan, run.end_us).scene(&run.view, &ViewOptions::sized(1026.0, 434.0)).expect("the view exists");
    assert_shows(&scene, &["T1 in doubt for", "Vote on T2", "Decision on T2", "by earlier T1"]);
}

#[test]
fn an_event_is_seen_in_memory_before_the_crash_erases_it() {
    let playground = playground("bus");
    let unpublished = famous_failures(&playground).iter().find(|known| known.id == "unpublished").expect("it exists");
    let run = run_famous_failure(&playground, unpublished, false, Lang::En).expect("it is built in");
    for (at_us, fate) in [(run.steps[2].at_us - 1, "event waits"), (run.end_us, "event lost")] {
        let scene =
            lab_at(run.plan.clone(), at_us).scene(&run.view, &ViewOptions::sized(1026.0, 434.0)).expect("the view exists");
        assert_shows(&scene, &["#2 saved", fate]);
    }
}

#[test]
fn the_minority_has_one_election_and_a_callout_for_its_two_leaders() {
    let playground = playground("raft");
    let run = run_famous_failure(&playground, &famous_failures(&playground)[1], false, Lang::En).expect("it is built in");
    let (callouts, _) = callouts_of("raft", "minority");
    assert!(callouts.iter().any(|(_, text)| text.contains("Two leaders, but only S4 can commit")));
    let lab = lab_at(run.plan, run.end_us);
    assert!(lab.run().session().run().brief_nodes().iter().all(|node| node.client || node.epoch == Some(2)));
}

#[test]
fn a_link_with_earlier_steps_keeps_its_actions_and_gets_no_texts_of_the_present_ones() {
    let playground = playground("raft");
    let mut released = famous_failures(&playground)[1].clone();
    released.steps.remove(1);
    released.steps[0].until = "100 ms after 2 x event raft.becomes-leader".to_owned();
    let run = run_famous_failure(&playground, &released, false, Lang::En).expect("it ran in the release");
    let mut lab = lab_of(run.plan.clone());
    seek(&mut lab, run.end_us);
    assert_eq!(lab.run().session().plan(), run.plan);
    assert_eq!(OpenPlayground::of(lab.run()).row().expect("it is a playground").famous_failure, None);
}

#[test]
fn a_follower_far_behind_waits_for_a_snapshot_that_is_named_in_plain_words() {
    let playground = playground("raft");
    let famous_failure =
        run_famous_failure(&playground, &famous_failures(&playground)[4], false, Lang::En).expect("the follower far behind");
    let mut lab = lab_of(famous_failure.plan);
    let is_shown = (famous_failure.steps[1].at_us..famous_failure.end_us).step_by(5_000).any(|at_us| {
        seek(&mut lab, at_us);
        let scene = lab.scene("cluster", &ViewOptions::sized(1026.0, 434.0)).expect("it exists");
        ["snapshot", "waits for the snapshot up to entry 8"].iter().all(|text| texts(&scene).contains(text))
    });
    assert!(is_shown);
}

#[test]
fn the_wait_for_a_crashed_holder_has_one_length_in_the_callout_at_the_client_and_on_the_time_bar() {
    let playground = playground("lock");
    let crash = &famous_failures(&playground)[1];
    for (with_remedy, callout) in [(false, &crash.callout), (true, &crash.remedy.as_ref().expect("a shorter lease").callout)] {
        let famous_failure = run_famous_failure(&playground, crash, with_remedy, Lang::En).expect("it is built in");
        let mut lab = lab_of(famous_failure.plan);
        seek(&mut lab, famous_failure.end_us);
        let outages = Availability::of(lab.run()).outages(RunSide::First, 0, famous_failure.end_us);
        let (_, length) = outages[0].labels[0].split_once(" for ").expect("the label has a length");
        assert!(callout.contains(&length.replace('\u{a0}', " ")), "{length}: {callout}");
        let scene = lab.scene("cluster", &ViewOptions::sized(1026.0, 434.0)).expect("it exists");
        assert_shows(&scene, &[&format!("its keys had {} left", length.replace('\u{a0}', " "))]);
        assert!(
            !famous_failure.result.contains(" s,") && !famous_failure.result.contains(" s."),
            "a second time: {}",
            famous_failure.result
        );
    }
}
