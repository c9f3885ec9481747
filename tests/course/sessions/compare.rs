//! Two branches beside each other: one time for both cursors, one intervention for both worlds, and the first difference in words.

use crate::support::lab::{lab_of, session_of};
use netsplit_base::{Fingerprint, NodeId};
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::playback::{Playback, TickRow};
use netsplit_sim::plan::{Action, Cluster, Generator, Intervention, Moment, Operation, Plan};
use netsplit_timeline::{self as timeline, BranchId, Stop};
use netsplit_words::Lang;

/// Five servers and a client that writes.
fn plan(seed: u64) -> Plan {
    let mut plan = Plan::new("raft", 5, seed);
    plan.cluster = Cluster { servers: 5, clients: 1 };
    plan.workload.generator = Some(Generator {
        start_us: 500_000,
        end_us: 60_000_000,
        every_us_min: 100_000,
        every_us_max: 200_000,
        keys: 2,
        mix: vec![("put".to_owned(), 1)],
    });
    plan
}

/// Ticks without playing until nothing is under way any more.
fn settle(lab: &mut Playback) {
    (0..10_000).find(|_| {
        lab.tick(0.0, &mut |_| false);
        !lab.cursor().busy
    });
    assert!(!lab.cursor().busy, "it comes to rest");
}

fn seek_both(lab: &mut Playback, at_us: u64) {
    lab.seek_time(at_us);
    settle(lab);
}

/// A run of two seconds, and a branch from its middle in which S1 is down. The first one has the cursor.
fn two_branches() -> Playback {
    let mut lab = lab_of(plan(7));
    seek_both(&mut lab, 2_000_000);
    seek_both(&mut lab, 1_000_000);
    lab.act(Action::Crash(NodeId(0))).expect("it runs");
    seek_both(&mut lab, 1_800_000);
    lab.switch_branch(0).expect("it exists");
    lab
}

fn there(lab: &mut Playback) -> (Fingerprint, u64) {
    let read = |lab: &mut Playback| (lab.run().session().fingerprint(), lab.run().session().cursor().moment.at_us);
    lab.comparison().on_other(read).expect("two branches are compared")
}

/// What a branch is by itself at a time, without a comparison.
fn alone(lab: &mut Playback, branch: u32, at_us: u64) -> Fingerprint {
    lab.comparison().set(None).expect("always possible");
    let before = lab.cursor().branch;
    lab.switch_branch(branch).expect("it exists");
    seek_both(lab, at_us);
    let fingerprint = lab.run().session().fingerprint();
    lab.switch_branch(before).expect("it exists");
    fingerprint
}

/// Replays a script onto a new branch in one call, and returns the branch's id.
fn graft(lab: &mut Playback, script: Vec<Intervention>, name: Option<String>) -> Result<u32, netsplit_timeline::Error> {
    let mut graft = lab.grafter().begin(script, name)?;
    let branch = lab.grafter().work(&mut graft, &mut |_| false)?;
    Ok(branch.expect("the time budget has no limit"))
}

#[test]
fn the_second_cursor_follows_the_time_of_the_first() {
    let mut lab = two_branches();
    let expected: Vec<(u64, Fingerprint)> =
        [1_500_000, 300_000, 2_600_000, 1_000_001, 0].map(|at_us| (at_us, alone(&mut lab, 1, at_us))).into();
    lab.comparison().set(Some(1)).expect("it exists");
    for (at_us, fingerprint) in expected {
        seek_both(&mut lab, at_us);
        assert_eq!(there(&mut lab), (fingerprint, at_us));
        assert_eq!(lab.cursor().branch, 0, "the cursor stays on its branch");
    }
}

#[test]
fn playing_and_stepping_advance_both_branches_without_changing_their_events() {
    let mut lab = two_branches();
    lab.comparison().set(Some(1)).expect("it exists");
    seek_both(&mut lab, 1_100_000);
    lab.set_playing(true);
    for _ in 0..400 {
        lab.tick(16.0, &mut |_| false);
        let now = lab.cursor();
        assert_eq!(there(&mut lab).1, now.at_us);
    }
    lab.set_playing(false);
    lab.step();
    settle(&mut lab);
    let (at_us, ours) = (lab.cursor().at_us, lab.run().session().fingerprint());
    let theirs = there(&mut lab).0;
    assert_ne!(ours, theirs);
    assert_eq!(alone(&mut lab, 1, at_us), theirs);
}

#[test]
fn in_the_common_past_both_are_the_same_world_event_by_event() {
    let mut lab = two_branches();
    lab.comparison().set(Some(1)).expect("it exists");
    let last = lab.run_mut().divergence(0, 1).expect("both exist").expect("they differ").position;
    for position in [last, last - 1, last - 7, 5, 0] {
        lab.seek_event(position);
        settle(&mut lab);
        assert_eq!(there(&mut lab).0, lab.run().session().fingerprint(), "after {position} events");
    }
    lab.seek_event(last + 1);
    settle(&mut lab);
    assert_ne!(there(&mut lab).0, lab.run().session().fingerprint());
}

#[test]
fn an_action_applies_to_both_branches_and_forks_in_the_past() {
    let mut lab = two_branches();
    lab.comparison().set(Some(1)).expect("it exists");
    seek_both(&mut lab, 1_500_000);
    let acted = lab.comparison().act_in_both(vec![Action::Crash(NodeId(1))]).expect("it is near");
    assert!(acted.here.is_ok_and(|done| done[0].branched) && acted.there.is_ok_and(|done| done[0].branched));
    assert_eq!(lab.run().branch_list().all().len(), 4, "both old futures are kept");
    let compared = lab.comparison().row().expect("still");
    assert_eq!((lab.cursor().branch, compared.branch), (2, 3));
    let down = |lab: &mut Playback| lab.run().inspector().node_counts().down;
    assert_eq!((down(&mut lab), lab.comparison().on_other(down)), (1, Some(2)));
    // Now both are at their ends.
    let acted = lab.comparison().act_in_both(vec![Action::Crash(NodeId(2))]).expect("it is near");
    assert!(acted.here.is_ok_and(|done| !done[0].branched) && acted.there.is_ok_and(|done| !done[0].branched));
    assert_eq!((down(&mut lab), lab.comparison().on_other(down)), (2, Some(3)));
    lab.undo().expect("there is something to undo");
    settle(&mut lab);
    assert_eq!((down(&mut lab), lab.comparison().on_other(down)), (1, Some(2)), "undone in both");
}

/// The original at 600 s, and a branch from its second second beside it that has not been played any further.
fn one_far_behind() -> Playback {
    let mut lab = lab_of(plan(7));
    seek_both(&mut lab, 2_000_000);
    let fork = lab.fork(None);
    lab.switch_branch(0).expect("it exists");
    seek_both(&mut lab, 600_000_000);
    lab.comparison().set(Some(fork)).expect("it exists");
    lab
}

#[test]
fn actions_are_refused_until_the_other_branch_has_caught_up_in_slices() {
    let mut lab = one_far_behind();
    let before = (lab.cursor().event, lab.run().branch_list().all(), lab.run().session().fingerprint());
    let refused = lab.comparison().act_in_both(vec![Action::Crash(NodeId(1))]).map(|_| ());
    assert_eq!(refused, Err(timeline::Error::Behind));
    let far = lab.comparison().row().expect("still");
    assert!(!far.there && far.at_us > 2_000_000 && far.at_us < 600_000_000, "some of the way: {}", far.at_us);
    assert_eq!((lab.cursor().event, lab.run().session().fingerprint()), (before.0, before.2));
    assert_eq!(lab.run().branch_list().all().len(), before.1.len(), "nothing was done");
    assert!(lab.cursor().busy, "ticks take it there");
    lab.tick(0.0, &mut |_| true);
    let further = lab.comparison().row().expect("still");
    assert!(further.at_us > far.at_us, "they say how far it is");
    settle(&mut lab);
    let acted = lab.comparison().act_in_both(vec![Action::Crash(NodeId(1))]).expect("it is there");
    assert!(acted.here.is_ok() && acted.there.is_ok());
}

#[test]
fn undo_in_a_comparison_applies_to_both_branches() {
    let mut lab = two_branches();
    lab.comparison().set(Some(1)).expect("it exists");
    seek_both(&mut lab, 1_500_000);
    lab.comparison().act_in_both(vec![Action::Crash(NodeId(1))]).expect("it is near");
    // The cursor moves on, and the other one has not followed yet.
    lab.step_story(u64::MAX);
    lab.work(&mut |_| false);
    lab.undo().expect("the crash of S2");
    settle(&mut lab);
    let now = lab.cursor().at_us;
    assert_eq!(there(&mut lab).1, now);
    let down = |lab: &mut Playback| lab.run().inspector().node_counts().down;
    assert_eq!((down(&mut lab), lab.comparison().on_other(down)), (0, Some(1)), "S1 is down there, S2 on none");

    let mut far = one_far_behind();
    far.act(Action::Crash(NodeId(2))).expect("it runs");
    assert_eq!(far.undo(), Err(timeline::Error::Behind));
}

#[test]
fn grouped_actions_are_undone_together_on_each_branch_and_its_forks() {
    let crash = |n| Action::Crash(NodeId(n));
    let down = |lab: &mut Playback| lab.run().inspector().node_counts().down;
    let mut lab = lab_of(plan(7));
    seek_both(&mut lab, 1_000_000);
    lab.act_all(vec![crash(0), crash(1)]).expect("they run");
    // Another branch from before it, with interventions of the same numbers, each by itself.
    seek_both(&mut lab, 900_000);
    let other = lab.act(crash(2)).expect("it runs").branch;
    lab.act(crash(3)).expect("it runs");
    lab.undo().expect("the second");
    settle(&mut lab);
    assert_eq!(down(&mut lab), 1, "the first stays");
    lab.switch_branch(other.0).expect("it exists");
    // That the numbers came again there changes nothing of the first branch.
    lab.switch_branch(0).expect("it exists");
    seek_both(&mut lab, 1_100_000);
    let fork = lab.fork(None);
    for branch in [0, fork] {
        lab.switch_branch(branch).expect("it exists");
        seek_both(&mut lab, 1_100_000);
        assert_eq!(down(&mut lab), 2);
        lab.undo().expect("both");
        settle(&mut lab);
        assert_eq!(down(&mut lab), 0, "both together, on branch {branch}");
    }
}

#[test]
fn an_action_refused_on_one_branch_still_applies_to_the_other() {
    let mut lab = two_branches();
    lab.comparison().set(Some(1)).expect("it exists");
    seek_both(&mut lab, 1_500_000);
    let acted = lab.comparison().act_in_both(vec![Action::Crash(NodeId(0))]).expect("it is near");
    assert!(acted.here.is_ok() && acted.there.is_err(), "there it is down");
    let acted = lab.comparison().act_in_both(vec![Action::Crash(NodeId(0))]).expect("it is near");
    assert!(acted.here.is_err() && acted.there.is_err());
    lab.switch_branch(lab.run().branch_list().all()[1].id).expect("it exists");
    assert_eq!(lab.comparison().row().map(|row| row.branch), Some(2), "the two have changed places");
    let acted = lab.comparison().act_in_both(vec![Action::Restart { node: NodeId(0), empty: false }]).expect("it is near");
    assert!(acted.here.is_ok() && acted.there.is_ok());
}

#[test]
fn undoing_an_action_of_one_branch_leaves_the_other_unchanged() {
    let mut lab = two_branches();
    lab.switch_branch(1).expect("it exists");
    lab.comparison().set(Some(0)).expect("it exists");
    seek_both(&mut lab, 1_500_000);
    let (original, _) = there(&mut lab);
    lab.undo().expect("the crash");
    settle(&mut lab);
    assert_eq!(lab.comparison().row().map(|row| row.branch), Some(0));
    assert_eq!((there(&mut lab).0, lab.run().session().fingerprint()), (original, original));
}

#[test]
fn the_first_difference_names_its_action_and_branch() {
    let mut lab = two_branches();
    let found = lab.run_mut().divergence(0, 1).expect("both exist").expect("they differ");
    let (here, there) = (found.event_a.expect("played"), found.event_b.expect("played"));
    assert!(there.text.contains("crash S1") || there.text.contains("S1"), "{}", there.text);
    assert_ne!(here.text, there.text);
    assert_eq!(found.position, here.n);
    let at = netsplit_words::time(Lang::En, found.at_us);
    assert_eq!(found.text, format!("The first difference is at {at}, in B: {}", there.text));
    lab.seek_event(found.position);
    settle(&mut lab);
    let fork = lab.fork(None);
    assert_eq!(lab.run_mut().divergence(0, fork).expect("both exist"), None, "as far as it is played");
}

#[test]
fn a_branch_that_was_played_past_an_event_without_it_differs_there() {
    let mut lab = lab_of(plan(7));
    seek_both(&mut lab, 1_000_000);
    let fork = lab.fork(None);
    lab.act(Action::Crash(NodeId(0))).expect("it runs");
    assert_eq!(lab.cursor().branch, fork);
    lab.comparison().set(Some(0)).expect("it exists");
    settle(&mut lab);
    let found = lab.run_mut().divergence(fork, 0).expect("both exist").expect("nothing like it happens there");
    assert!(found.event_a.is_some() && found.event_b.is_none() && found.at_us == 1_000_000, "{}", found.text);
    assert_eq!(found.text, "The first difference is at 1.000 s, in B: You crash S1.");
    let swapped = lab.run_mut().divergence(0, fork).expect("both exist").expect("the other way round");
    assert!(swapped.event_a.is_none() && swapped.event_b == found.event_a);
}

#[test]
fn an_action_beyond_the_end_of_the_other_branch_is_the_first_difference() {
    let mut lab = lab_of(plan(7));
    seek_both(&mut lab, 1_500_000);
    seek_both(&mut lab, 1_000_000);
    let fork = lab.fork(None);
    seek_both(&mut lab, 2_378_000);
    assert_eq!(lab.run_mut().divergence(0, fork).expect("both exist"), None, "a longer branch is not a different one");
    lab.act(Action::Crash(NodeId(0))).expect("it runs");
    seek_both(&mut lab, 3_378_000);
    let early = lab.run_mut().divergence(0, fork).expect("both exist").expect("only one has the crash");
    assert_eq!(early.text, "The first difference is at 2.378 s, in B: ".to_owned() + &early.event_b.expect("played").text);
    lab.comparison().set(Some(0)).expect("it exists");
    settle(&mut lab);
    let played = lab.run_mut().divergence(0, fork).expect("both exist").expect("they differ");
    assert_eq!((played.position, played.text), (early.position, early.text));
}

#[test]
fn the_first_difference_fits_into_a_sentence_whatever_caused_it() {
    let mut lab = lab_of(plan(7));
    seek_both(&mut lab, 1_000_000);
    let branches = [1, 2].map(|number| {
        lab.switch_branch(0).expect("it exists");
        seek_both(&mut lab, 1_000_000);
        lab.fork(None);
        lab.act(Action::Redraw(number)).expect("chance decides anew");
        let branch = lab.cursor().branch;
        seek_both(&mut lab, 1_500_000);
        branch
    });
    for lang in Lang::ALL {
        lab.run_mut().set_lang(lang);
        let found = lab.run_mut().divergence(branches[0], branches[1]).expect("both exist").expect("they differ");
        let both = [&found.event_a, &found.event_b].map(|event| event.as_ref().expect("played").text.chars().count());
        assert!(both.iter().sum::<usize>() > 75, "both sentences are too long for one: {both:?}");
        assert!(found.text.chars().count() <= 110 && !found.text.contains('{'), "{}", found.text);
    }
}

#[test]
fn a_glance_shows_the_end_of_a_branch_and_leaves_everything_as_it_was() {
    let mut lab = two_branches();
    seek_both(&mut lab, 1_234_567);
    lab.comparison().set(Some(1)).expect("it exists");
    settle(&mut lab);
    let before = (lab.cursor(), lab.run().session().fingerprint(), there(&mut lab), lab.run().branch_list().all());
    let look = |lab: &mut Playback| {
        (lab.cursor().at_us, lab.run().inspector().node_counts().down, lab.scene("cluster", &ViewOptions::sized(192.0, 120.0)))
    };
    let (at_us, down, picture) = lab.comparison().glance(1, look).expect("it exists");
    assert_eq!((at_us, down), (1_800_000, 1));
    assert!(picture.is_some_and(|scene| !scene.shapes.is_empty()));
    assert_eq!(lab.comparison().glance(0, |lab| lab.run().inspector().node_counts().down), Ok(0));
    assert!(lab.comparison().glance(9, |_| ()).is_err());
    assert_eq!((lab.cursor(), lab.run().session().fingerprint(), there(&mut lab), lab.run().branch_list().all()), before);
}

#[test]
fn a_branch_round_trips_through_a_link() {
    let mut source = two_branches();
    source.switch_branch(1).expect("it exists");
    seek_both(&mut source, 1_700_000);
    let (script, expected) = (source.run().session().plan().interventions, source.run().session().fingerprint());
    for played_us in [0, 2_000_000] {
        let mut lab = lab_of(plan(7));
        seek_both(&mut lab, played_us);
        let before = lab.run().session().fingerprint();
        let branch = graft(&mut lab, script.clone(), Some("sent".to_owned())).expect("the same run");
        assert_eq!(lab.run().session().fingerprint(), before, "the cursor stays");
        assert_eq!(lab.run().branch_list().all()[1].name, "sent");
        lab.comparison().set(Some(branch)).expect("it exists");
        seek_both(&mut lab, 1_700_000);
        assert_eq!(there(&mut lab).0, expected);
        let shared = lab.run().session().branch_tree().shared(BranchId(0), BranchId(branch));
        assert_eq!(lab.run_mut().divergence(0, branch).expect("both exist").map(|found| found.position), Some(shared));
    }
}

#[test]
fn a_branch_from_a_link_shares_the_actions_common_to_both() {
    let mut source = lab_of(plan(7));
    seek_both(&mut source, 600_000);
    source.act(Action::Crash(NodeId(2))).expect("it runs");
    seek_both(&mut source, 900_000);
    let ours = source.run().session().plan();
    source.act(Action::Crash(NodeId(0))).expect("it runs");
    seek_both(&mut source, 1_700_000);
    let (script, expected) = (source.run().session().plan().interventions, source.run().session().fingerprint());
    let mut lab = lab_of(ours);
    seek_both(&mut lab, 1_700_000);
    let branch = graft(&mut lab, script, None).expect("the same run");
    let row = lab.run().branch_list().all().pop().expect("it is there");
    assert_eq!((row.id, row.from_us, row.interventions.len()), (branch, 900_000, 2), "they part where the second was done");
    lab.comparison().set(Some(branch)).expect("it exists");
    settle(&mut lab);
    assert_eq!(there(&mut lab).0, expected);
}

#[test]
fn the_shared_prefix_of_a_fork_belongs_to_its_parent() {
    let mut lab = two_branches();
    lab.switch_branch(1).expect("it exists");
    let from = lab.run().branch_list().all()[1].from_event;
    assert!(from > 0);
    let owners = [0, 1, from, from + 1].map(|events| lab.run().session().owner_of(events));
    assert_eq!(owners, [BranchId(0), BranchId(0), BranchId(0), BranchId(1)]);
    let marks = lab.run_mut().link(None).marks;
    lab.switch_branch(0).expect("it exists");
    seek_both(&mut lab, 1_700_000);
    let (there, here) = (lab.run_mut().link(None).marks, marks);
    let shared = |marks: &netsplit_share::Marks| marks.placed().filter(|(place, _)| *place <= from).collect::<Vec<_>>();
    assert_eq!(shared(&there), shared(&here));
}

#[test]
fn a_graft_in_slices_is_the_same_whatever_is_done_meanwhile() {
    let mut source = lab_of(plan(7));
    seek_both(&mut source, 1_500_000);
    source.act(Action::Crash(NodeId(2))).expect("it runs");
    seek_both(&mut source, 1_700_000);
    let (script, expected) = (source.run().session().plan().interventions, source.run().session().fingerprint());
    for meanwhile in [None, Some(400_000)] {
        let mut lab = lab_of(plan(7));
        let mut graft = lab.grafter().begin(script.clone(), None).expect("the same run");
        let mut slices = 0;
        let branch = loop {
            slices += 1;
            let before = lab.run().session().fingerprint();
            if let Some(branch) = lab.grafter().work(&mut graft, &mut |_| true).expect("it is near") {
                break branch;
            }
            assert_eq!(lab.run().session().fingerprint(), before, "the cursor stays");
            if let Some(at_us) = meanwhile.filter(|_| slices == 2) {
                seek_both(&mut lab, at_us);
                lab.act(Action::Crash(NodeId(1))).expect("it runs");
            }
        };
        assert!(slices > 4, "{slices}");
        lab.switch_branch(branch).expect("it exists");
        seek_both(&mut lab, 1_700_000);
        assert_eq!(lab.run().session().fingerprint(), expected);
        assert_eq!(lab.run().session().plan().interventions, script);
    }
}

#[test]
fn a_branch_that_forks_out_of_bounds_is_refused() {
    let mut lab = lab_of(plan(7));
    let before = (lab.cursor().event, lab.run().session().fingerprint());
    let at = Moment { at_us: 1 << 53, ..Default::default() };
    let far = Intervention::new(at, 0, Action::Crash(NodeId(0)));
    assert!(graft(&mut lab, vec![far], None).is_err());
    assert_eq!((lab.cursor().event, lab.run().session().fingerprint()), before, "the cursor stays");
    assert_eq!(lab.run().branch_list().all().len(), 1);
}

#[test]
fn calls_in_any_order_are_total() {
    let mut lab = lab_of(plan(3));
    assert!(lab.comparison().set(Some(4)).is_err() && lab.comparison().row().is_none());
    assert!(lab.comparison().on_other(|_| ()).is_none());
    lab.comparison().set(Some(0)).expect("a branch with itself");
    lab.tick(16.0, &mut |_| true);
    seek_both(&mut lab, 700_000);
    assert_eq!(there(&mut lab).0, lab.run().session().fingerprint());
    lab.comparison()
        .act_in_both(vec![Action::Request {
            client: NodeId(5),
            operation: Operation { verb: "put".to_owned(), key: "x".to_owned(), args: vec![1], target: None },
        }])
        .expect("it is near");
    lab.comparison().act_in_both(vec![]).expect("it is near").here.expect("nothing to do is done");
    lab.undo().expect("the request");
    settle(&mut lab);
    assert_eq!(graft(&mut lab, vec![], None), Ok(lab.run().branch_list().all().len() as u32 - 1));
    let mut session = session_of(plan(3));
    assert_eq!(session.comparer().follow(1).stop, Some(Stop::Reached));
    assert!(!session.comparer().change_places() && session.second_cursor().follows());
    assert_eq!(lab.tick(0.0, &mut |_| true), TickRow::default());
}

#[test]
fn branches_with_the_same_name_are_told_apart() {
    let mut lab = two_branches();
    lab.switch_branch(1).expect("it exists");
    seek_both(&mut lab, 1_500_000);
    let fork = lab.fork(None);
    lab.comparison().set(Some(1)).expect("it exists");
    settle(&mut lab);
    lab.undo().expect("S1 was crashed");
    settle(&mut lab);
    lab.run_mut().rename_branch(fork, "original".into()).expect("it exists");
    let names: Vec<String> = lab.run().branch_list().all().into_iter().map(|branch| branch.name).collect();
    let expected =
        ["original", "Crash S1 at 1.000 s", "original (2)", "without: Crash S1 at 1.000 s", "without: Crash S1 at 1.000 s (2)"];
    assert_eq!(names, expected);
    let compared = lab.comparison().row().expect("two branches are compared");
    assert_eq!(compared.name, names[compared.branch as usize], "it is called the same wherever it is named");
}

#[test]
fn branches_from_links_keep_their_names() {
    let mut source = two_branches();
    let original = source.run_mut().link(None);
    source.switch_branch(1).expect("it exists");
    let acted = source.run_mut().link(None);
    assert_eq!([&original.branch, &acted.branch], [&None, &Some("Crash S1 at 1.000 s".to_owned())]);
    let mut lab = lab_of(acted.plan.clone());
    lab.follow(&acted);
    settle(&mut lab);
    graft(&mut lab, original.plan.interventions, original.branch).expect("the same run");
    let names: Vec<String> = lab.run().branch_list().all().into_iter().map(|branch| branch.name).collect();
    assert_eq!(names, ["Crash S1 at 1.000 s", "original"]);
}
