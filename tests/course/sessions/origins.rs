//! A run is what its origin states. Only a plan without one is recognized.

use crate::support::lab::{seek, session_of};
use netsplit_base::NodeId;
use netsplit_lab::playback::{self, Playback, stated_origin};
use netsplit_lab::playground::famous_failures::FamousFailures;
use netsplit_scenario::famous_failure::{FamousFailureEnding, FamousFailureRun, famous_failures, run_famous_failure};
use netsplit_scenario::{Compiled, OriginKind, free_play, library};
use netsplit_share::link::Attachments;
use netsplit_share::{Link, Origin};
use netsplit_sim::plan::{Action, Plan};
use netsplit_words::Lang;

const LESSON_WITH_FIX: &str = "bus/delivered-twice";

fn built_in(id: &str) -> Compiled {
    library::compiled(id).expect("it is built in").expect("it compiles")
}

/// Opens a plan as the page does. A plan without an origin has the default one.
fn arrived(plan: Plan, scenario: Option<Compiled>, origin: &Origin) -> Playback {
    let kind = origin.kind(&plan, scenario.as_ref());
    let scenario = scenario.map(|scenario| scenario.for_run(&plan, &kind));
    playback::open(session_of(plan), Lang::En, scenario, kind)
}

/// The origin that the reader of a link to this run finds.
fn linked_origin(lab: &mut Playback) -> Option<Origin> {
    let link = lab.link(None);
    let attached = Attachments { origin: Some(stated_origin(lab.run(), &link.plan)), ..Attachments::default() };
    let packed = link.pack_all(attached).expect("it fits");
    Link::unpack_by(&packed, None).expect("it opens").1.origin
}

fn paused_holder(with_remedy: bool) -> FamousFailureRun {
    let playground = library::find("lock/play").expect("it is built in");
    let paused_holder = famous_failures(playground).iter().find(|famous_failure| famous_failure.id == "paused-holder");
    run_famous_failure(playground, paused_holder.expect("it is listed"), with_remedy, Lang::En).expect("it runs")
}

fn naming(famous_failure: &str) -> Origin {
    Origin { famous_failure: Some(famous_failure.to_owned()), ..Origin::default() }
}

/// The origin of a new link to this run of the paused holder.
fn stating(run: &FamousFailureRun, has_remedy: bool) -> Origin {
    let ending = FamousFailureEnding { has_remedy, actions: run.plan.interventions.len(), at_us: run.end_us, is_changed: false };
    Origin { ending: Some(ending), ..naming("paused-holder") }
}

fn plain() -> Origin {
    Origin { is_plain: true, ..Origin::default() }
}

fn famous_failure_of(kind: OriginKind) -> Option<(&'static str, bool)> {
    let OriginKind::FamousFailure(played) = kind else { return None };
    Some((played.id(), played.has_remedy()))
}

#[test]
fn a_famous_failure_has_its_ending_with_and_without_an_origin() {
    for with_remedy in [false, true] {
        let run = paused_holder(with_remedy);
        for origin in [stating(&run, with_remedy), naming("paused-holder"), Origin::default()] {
            assert_eq!(famous_failure_of(origin.kind(&run.plan, None)), Some(("paused-holder", with_remedy)));
            let mut lab = arrived(run.plan.clone(), None, &origin);
            seek(&mut lab, run.end_us);
            assert!(lab.pacing().ending.is_some());
            assert_eq!(linked_origin(&mut lab), Some(stating(&run, with_remedy)));
        }
    }
}

#[test]
fn no_other_famous_failure_is_tried_than_the_stated_one() {
    assert_eq!(famous_failure_of(naming("crash").kind(&paused_holder(false).plan, None)), None);
}

#[test]
fn a_changed_plan_keeps_the_id_of_its_famous_failure_but_not_the_ending() {
    let mut plan = paused_holder(false).plan;
    plan.seed += 1;
    assert_eq!(famous_failure_of(naming("paused-holder").kind(&plan, None)), None);
    assert_eq!(famous_failure_of(stating(&paused_holder(false), false).kind(&plan, None)), None);
}

#[test]
fn a_stated_famous_failure_is_not_replayed() {
    let mut run = paused_holder(false);
    run.end_us += 1;
    let OriginKind::FamousFailure(played) = stating(&run, false).kind(&run.plan, None) else { panic!("it is stated") };
    assert_eq!(played.end_us, run.end_us, "a replay would end earlier");
}

#[test]
fn each_playground_opens_its_famous_failures_by_their_origin() {
    for playground in library::all_playgrounds() {
        let Some(famous_failure) = famous_failures(playground).first() else { continue };
        let lab = arrived(built_in(&playground.id).plan, None, &plain());
        for has_remedy in [false, famous_failure.remedy.is_some()] {
            let (run, origin) = FamousFailures::of(lab.run()).prepare(&famous_failure.id, has_remedy).expect("it runs");
            assert!(origin.ending.is_some());
            assert_eq!(famous_failure_of(origin.kind(&run.plan, None)), Some((famous_failure.id.as_str(), has_remedy)));
        }
    }
}

#[test]
fn a_link_with_an_action_after_a_famous_failure_states_a_plain_run() {
    let run = paused_holder(false);
    let mut lab = arrived(run.plan.clone(), None, &stating(&run, false));
    seek(&mut lab, run.end_us + 1);
    lab.act(Action::Crash(NodeId(0))).expect("it is running");
    assert_eq!(linked_origin(&mut lab), Some(Origin { is_plain: true, ..naming("paused-holder") }));
}

#[test]
fn a_run_that_is_stated_to_be_plain_is_not_recognized() {
    let free_play = free_play::of_system("raft").next().expect("it has free play").scenario.plan;
    for plan in [free_play, paused_holder(false).plan] {
        assert!(matches!(plain().kind(&plan, None), OriginKind::Plain));
    }
}

#[test]
fn a_change_keeps_free_play_and_can_make_the_fix() {
    let free_play = free_play::of_system("raft").next().expect("it has free play");
    let reseeded = Plan { seed: 99, ..free_play.scenario.plan.clone() };
    assert!(matches!(OriginKind::FreePlay(Box::new(free_play)).after_change(&reseeded, None), OriginKind::FreePlay(_)));

    let lesson = built_in(LESSON_WITH_FIX);
    let fixed = &lesson.lesson.fix.as_ref().expect("a fix").scenario.plan;
    assert!(matches!(OriginKind::Plain.after_change(fixed, Some(&lesson)), OriginKind::Fix));
    assert!(matches!(OriginKind::Fix.after_change(&lesson.plan, Some(&lesson)), OriginKind::Plain));
}

#[test]
fn a_stated_origin_is_not_guessed_again_at_the_opening() {
    let run = paused_holder(false);
    let mut lab = playback::open(session_of(run.plan), Lang::En, Some(built_in("lock/play")), OriginKind::Plain);
    seek(&mut lab, run.end_us);
    assert_eq!(lab.pacing().ending, None);
    assert_eq!(linked_origin(&mut lab), Some(plain()));
}

#[test]
fn the_fix_of_an_old_link_is_recognized_and_its_next_link_states_it() {
    let lesson = built_in(LESSON_WITH_FIX);
    let fixed = lesson.lesson.fix.as_ref().expect("a fix").scenario.plan.clone();
    let mut fix = arrived(fixed, Some(lesson.clone()), &Origin::default());
    assert_eq!(linked_origin(&mut fix), Some(Origin { is_fix: true, ..Origin::default() }));
    assert_eq!(fix.run().origin(), None, "a changed plan may be no fix");

    let mut first = arrived(lesson.plan.clone(), Some(lesson), &Origin::default());
    assert_eq!(linked_origin(&mut first), Some(plain()));
}

#[test]
fn a_stated_fix_needs_no_likeness_to_the_fixs_plan() {
    let lesson = built_in(LESSON_WITH_FIX);
    let plan = lesson.plan.clone();
    let kind = Origin { is_fix: true, ..Origin::default() }.kind(&plan, Some(&lesson));
    assert!(lesson.for_run(&plan, &kind).lesson.is_fix);
}

#[test]
fn each_free_play_of_an_old_link_is_recognized_and_keeps_its_edition() {
    let editions = Vec::from_iter(free_play::of_system("clock").map(|free_play| free_play.edition));
    assert_eq!(editions, [1, 0]);
    for free_play in free_play::of_system("clock") {
        let mut lab = arrived(free_play.scenario.plan, None, &Origin::default());
        assert_eq!(linked_origin(&mut lab), Some(Origin { free_play: Some(free_play.edition), ..Origin::default() }));
    }
}

#[test]
fn stated_free_play_needs_no_script() {
    let mut plan = free_play::of_system("raft").next().expect("it has free play").scenario.plan;
    plan.workload.operations.pop();
    assert!(matches!(Origin::default().kind(&plan, None), OriginKind::Plain));
    assert!(matches!(Origin { free_play: Some(0), ..Origin::default() }.kind(&plan, None), OriginKind::FreePlay(_)));
}
