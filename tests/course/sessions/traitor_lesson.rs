//! The lesson in which the reader is a lying primary: its turns, and an ending that describes the reader's own lie.

use crate::support::cases::one_in;
use crate::support::lab::{seek, session_of};
use crate::support::scenarios::built_in;
use netsplit_base::NodeId;
use netsplit_lab::playback::{PauseOn, Playback};
use netsplit_scenario::{Compiled, file, verify};
use netsplit_sim::plan::Action;
use netsplit_sim::traitor::TraitorAct;
use netsplit_timeline::{NextMove, StepMark};
use netsplit_toolkit::corrections::as_of;
use netsplit_words::Lang;

/// The choices of a turn, in the form's order and in the ending's words.
const CHOICES: [&str; 5] = ["A", "B", "a wrong number", "a forgery", "nothing"];
const A: usize = 0;
const B: usize = 1;
const NEXT_NUMBER: usize = 2;
const NOTHING: usize = 4;

/// A choice each for R1, R2 and R3.
type Lie = [usize; 3];

fn lesson(quorum: usize) -> Compiled {
    let own = built_in("pbft/you-are-the-traitor");
    let plan = own.lesson.switches[0].switched(3 - quorum, own.plan.clone()).expect("the switch has this quorum");
    own.for_plan(&plan)
}

fn opened(scenario: &Compiled) -> Playback {
    let mut lab = Playback::of_lesson(session_of(scenario.plan.clone()), Lang::En, scenario.clone());
    lab.set_pause_on(PauseOn { violation: false, step: true, goal: true });
    lab.run_mut().pause_when_due(true);
    lab.set_speed(1_000.0);
    seek(&mut lab, scenario.lesson.start_us);
    lab
}

fn act(lab: &mut Playback, act: TraitorAct) {
    lab.act_all(vec![Action::Traitor { node: NodeId(0), act }]).expect("the form offers it");
}

struct Ending {
    turns: usize,
    marks: Vec<StepMark>,
    as_written: bool,
    summary: String,
    verdict: String,
}

/// Plays to the ending, and answers each turn with the next lie.
fn finish(mut lab: Playback, lies: &[Lie]) -> Ending {
    let mut turns = 0;
    for _ in 0..20 {
        let story = lab.story().expect("it is a lesson");
        if let Some(ending) = story.ending.filter(|_| story.next == NextMove::End) {
            let row = netsplit_json::to_value(&ending);
            let summary = row["summary"][0].as_array().into_iter().flatten().filter_map(|it| it["text"].as_str()).collect();
            return Ending { turns, marks: story.marks, as_written: ending.as_written, summary, verdict: ending.verdict };
        }
        if let Some(turn) = lab.run().inspector().turn() {
            assert!(turn.receivers.iter().all(|to| to.choices.len() == CHOICES.len()), "{turn:?}");
            let told = turn.receivers.iter().zip(lies[turns]).map(|(to, n)| (to.node, to.choices[n].lie.to_owned()));
            act(&mut lab, TraitorAct::Tell(told.collect()));
            turns += 1;
        } else {
            lab.set_playing(true);
            lab.tick(100.0, &mut |_| false);
        }
    }
    panic!("{lies:?} does not end: {:?}", lab.story());
}

#[test]
fn a_reader_who_tells_the_truth_is_not_told_that_replicas_wait() {
    let ending = finish(opened(&lesson(3)), &[[A; 3]; 2]);
    assert!(ending.summary.starts_with("You told no lie"), "{}", ending.summary);
    assert_eq!((ending.as_written, &*ending.verdict), (false, "All executed A"));
}

#[test]
fn a_reader_who_stops_lying_at_once_gets_the_same_ending() {
    for quorum in [2, 3] {
        let mut lab = opened(&lesson(quorum));
        act(&mut lab, TraitorAct::Tell(Vec::new()));
        act(&mut lab, TraitorAct::Behave { lie: "truth".to_owned(), to: Vec::new() });
        assert!(finish(lab, &[]).summary.starts_with("You told no lie"), "quorum {quorum}");
    }
}

#[test]
fn a_quorum_for_the_other_request_brings_a_commit_turn() {
    let ending = finish(opened(&lesson(3)), &[[A, B, B]; 2]);
    assert_eq!((ending.turns, ending.marks, ending.as_written), (2, vec![StepMark::Done; 3], true));
    assert!(ending.summary.contains("0 replicas executed A, and 2 executed B"), "{}", ending.summary);
}

#[test]
fn a_link_of_version_2_keeps_its_run_without_that_turn() {
    let mut old = lesson(3);
    old.plan = as_of(old.plan, 2);
    assert_eq!(finish(opened(&old), &[[A, B, B]; 2]).turns, 1);
}

#[test]
fn without_a_quorum_the_commit_step_is_not_ticked() {
    let ending = finish(opened(&lesson(3)), &[[A, B, NOTHING]]);
    assert_eq!(ending.marks, [StepMark::Done, StepMark::Impossible, StepMark::Done]);
}

#[test]
fn a_condition_sees_a_lie_before_it_arrives() {
    let text = include_str!("../../../src/systems/pbft/scenarios/you-are-the-traitor.toml").to_owned()
        + "[[expect]]\nwhen = 'R3.told-proposal = B'\nthat = 'no event pbft.accepts at R3'\n";
    let report = verify(&file::read("lesson.toml", &text).expect("it compiles").1).expect("it runs");
    assert!(report.passed(), "{report:#?}");
}

/// Compares an ending with the result of counting votes.
fn assert_described(scenario: &Compiled, quorum: usize, proposals: Lie, commits: Lie) {
    let Ending { turns, marks, as_written, summary, verdict } = finish(opened(scenario), &[proposals, commits]);
    let run = format!("quorum {quorum}, {proposals:?}, {commits:?}: {summary}");
    let backers = |choice| proposals.iter().filter(|told| **told == choice).count();
    let has_quorum = |choice| backers(choice) + 1 >= quorum;
    let may_commit = [A, B, NEXT_NUMBER].into_iter().any(has_quorum);
    assert_eq!((turns, marks[1] == StepMark::Done), (1 + usize::from(may_commit), may_commit), "{run}");

    let executes = |n: usize, request| proposals[n] == request && backers(request) + usize::from(commits[n] == request) >= quorum;
    let [a, b] = [A, B].map(|request| (0..3).filter(|n| executes(*n, request)).count());
    let counts = format!("{a} replica{} executed A, and {b} executed B", if a == 1 { "" } else { "s" });
    let waiting = format!("No split, {} waiting", 3 - a - b);
    let (outcome, result) = match (a, b) {
        (1.., 1..) => ("Replicas split", &*counts),
        (3, 0) => ("All executed A", if commits == [A; 3] { "You told no lie" } else { "All three replicas executed A" }),
        (0, 3) => ("All executed B", "All three replicas executed B"),
        _ if has_quorum(A) || has_quorum(B) => (&*waiting, &*counts),
        _ if may_commit => (&*waiting, "a quorum as number 2"),
        _ if proposals.iter().all(|told| *told > NEXT_NUMBER) => (&*waiting, "none voted"),
        _ => (&*waiting, "no request got three votes"),
    };
    assert!(verdict == outcome && summary.contains(result), "{run} ({verdict})");
    assert_eq!(as_written, if quorum == 3 { a + b == 2 } else { a > 0 && b > 0 }, "{run}");

    let told = [("proposals", proposals), ("COMMITs", commits)];
    let told = told.map(|(phase, lie)| format!("Your {phase}: {}. ", lie.map(|n| CHOICES[n]).join(", ")));
    assert!(summary.starts_with(&told[..turns].concat()) || [proposals, commits] == [[A; 3]; 2], "{run}");
}

#[test]
fn the_ending_describes_every_lie_with_both_quorums() {
    let lies = || (0..125).map(|n| [n / 25, n / 5 % 5, n % 5]);
    for quorum in [2, 3] {
        let scenario = lesson(quorum);
        for proposals in one_in(7, lies()) {
            // The backups are alike, so one order of them is enough, except for a lie that is repeated.
            let is_in_order = |commits: &Lie| proposals.iter().zip(commits).is_sorted();
            for commits in one_in(7, lies().filter(|commits| is_in_order(commits) || *commits == proposals)) {
                assert_described(&scenario, quorum, proposals, commits);
            }
        }
    }
}
