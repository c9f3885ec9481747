//! The Leases view matches the run at every size and is deterministic.

use crate::support::lab::{seek, session_of};
use crate::support::legibility::{Fault, assert_fits, assert_legible_except};
use crate::support::runs::{Planned, quiet};
use crate::support::scenarios::{built_in, plan_with_steps};
use crate::support::scenes::{assert_shows, texts};
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_drawing::scene::{Dash, Form, Role, Shape};
use netsplit_lab::playback::{Goals, Playback};
use netsplit_lock::Locks;
use netsplit_lock::core::role::Role as LockRole;
use netsplit_lock::journal::leases::{Belief, Leases};
use netsplit_scenario::library;
use netsplit_scenario::verify::ends_us;
use netsplit_sim::plan::{Action, Cluster, Cut, NodePlan, Plan};
use netsplit_toolkit::open;
use netsplit_words::Lang;

/// A scenario with the actions of its steps.
fn watched(id: &str, lang: Lang) -> Playback {
    playing(plan_with_steps(id), lang)
}

fn playing(plan: Plan, lang: Lang) -> Playback {
    Playback::new(session_of(plan), lang, Goals::default(), 33.0)
}

fn label(scene: &Scene, id: &str) -> String {
    scene.targets().into_iter().find(|target| target.id == id).expect("it can be pointed at").label
}

fn scene_at(lab: &mut Playback, at_ms: u64) -> Scene {
    seek(lab, at_ms * MS);
    lab.scene("leases", &ViewOptions::sized(1_100.0, 600.0)).expect("there is such a view")
}

/// The records that the view is drawn from.
fn journal(lab: &Playback) -> &Leases {
    CheckedWorld::<Locks>::of(lab.run().session().run()).expect("a run of locks").checks().leases()
}

fn beliefs_of(lab: &Playback, client: u16) -> Vec<Belief> {
    journal(lab).beliefs().filter(|belief| belief.client == NodeId(client)).cloned().collect()
}

fn has_red_bar(scene: &Scene) -> bool {
    let is_red = |shape: &&Shape| shape.stroke.is_some_and(|stroke| stroke.role == Role::Violated);
    // The chips stand above the lanes, and the figure right of them.
    scene.shapes.iter().filter(is_red).map(Shape::bounds).any(|(left, top, ..)| top > 30.0 && left < scene.width * 0.75)
}

#[test]
fn the_view_shows_each_holder_and_its_expiry_on_its_own_clock() {
    let mut lab = watched("lock/clock-jump-unfenced", Lang::En);
    let scene = scene_at(&mut lab, 3_500);
    assert!(scene.label.contains("Client 1 believes it holds x until 9."), "{}", scene.label);
    assert!(scene.label.contains("Client 2 believes it holds x until 11."), "{}", scene.label);
    assert_eq!(label(&scene, "node:0"), "Lock node S1: Held by client 1, 6.6 s left. 0.102 s: Client 1's key.");
    assert_eq!(
        label(&scene, "node:2"),
        "Lock node S3: Held by client 2, 8.5 s left. 0.102 s: Client 1's key. 1.000 s: S3's clock jumps +12 s. 2.002 s: Client 2's key."
    );
    assert!(label(&scene, "node:5").starts_with("Storage, value of x: 1 write accepted, 0 rejected."));
    assert!(label(&scene, "node:6").contains("1.000 s: still believes it holds the lock."), "{}", label(&scene, "node:6"));
    assert!(scene_at(&mut lab, 50).label.starts_with("No client believes it holds the lock."));
}

#[test]
fn a_pause_an_expired_lease_and_a_lost_write_stay_in_the_picture() {
    let mut lab = watched("lock/pause-unfenced", Lang::En);
    let before = scene_at(&mut lab, 12_000);
    assert_shows(&before, &["cannot notice the expiry", "Written by client 2"]);
    assert!(!has_red_bar(&before), "a paused client has done nothing wrong yet");
    let scene = scene_at(&mut lab, 13_000);
    assert_shows(&scene, &["Paused for 12 s", "Lease expires at 10.1 s", "Client 1's lease, 10 s", "5 nodes agree", "Storage"]);
    assert_shows(&scene, &["still believes it holds the lock", "x = 33", "x = 34", "Its write is lost"]);
    assert_eq!(label(&scene, "figure"), "Stored value: 33. Client 1 overwrote x = 34. Token 1 is older than token 2.");
    let fenced = scene_at(&mut watched("lock/pause-after-check", Lang::En), 13_000);
    assert_shows(&fenced, &["rejected"]);
    assert_eq!(label(&fenced, "figure"), "Stored value: 34. Token 1 was rejected.");
}

#[test]
fn the_large_figure_answers_each_lesson() {
    for (id, figure) in [
        ("lock/first-lock", "Time with the lock: 6.5 s. Client 1, from a lease of 10 s."),
        ("lock/holder-crash", "Time blocked: 9.6 s. After client 1 crashed."),
        ("lock/clock-jump", "Lock holders: 2. Client 1 and client 2."),
        ("lock/raft-leader-crash", "Time without a leader: 193 ms. Client 1 still holds the lock."),
    ] {
        let lesson = built_in(id);
        let mut lab = watched(id, Lang::En);
        let opening = scene_at(&mut lab, lesson.lesson.start_us / MS);
        assert!(
            texts(&opening).iter().any(|text| text.starts_with("Client 1's") || *text == "lock: client 1"),
            "{id} opens with a lease in view"
        );
        assert_eq!(label(&scene_at(&mut lab, ends_us(&lesson).expect("it runs") / MS), "figure"), figure);
    }
}

#[test]
fn a_partition_is_drawn_until_its_last_link_heals() {
    let (s4, s5, client) = (NodeId(3), NodeId(4), NodeId(6));
    let mut plan = quiet("lock", Cluster { servers: 6, clients: 2 }, &[], &[(100, client, "acquire", &[])]);
    plan.faults = vec![
        crate::support::runs::at(1_000, Action::Cut(Cut::Islands(vec![vec![s4, s5]]))),
        crate::support::runs::at(3_000, Action::Heal(Vec::new())),
        crate::support::runs::at(4_000, Action::Cut(Cut::Links(vec![(client, s4), (client, s5)]))),
        crate::support::runs::at(5_000, Action::Heal(vec![(client, s4)])),
    ];
    let mut lab = playing(plan, Lang::En);
    assert!(scene_at(&mut lab, 900).find("network").is_none());
    assert_shows(&scene_at(&mut lab, 3_500), &["S4 and S5 cut off", "Healed"]);
    assert_eq!(
        label(&scene_at(&mut lab, 6_000), "network"),
        "Network: Partition. 1.000 s: S4 and S5 cut off. 4.000 s: Client 1 cut off from S4 and S5. 5.000 s: Client 1 cut off from S5."
    );
}

#[test]
fn a_run_without_writes_has_no_storage_lane_and_its_figure_covers_no_state() {
    let scene = scene_at(&mut watched("lock/holder-crash", Lang::En), 13_000);
    assert!(scene.find("node:5").is_none());
    assert_shows(&scene, &["Held by client 2", "Holds the lock", "9.6 s"]);
}

#[test]
fn the_resource_is_named_storage_unless_another_node_is() {
    let mut plan = Plan::new("lock", 6, 1);
    let names = open(&plan).expect("it opens").naming();
    assert_eq!([Lang::En, Lang::De].map(|lang| netsplit_words::node_name(lang, NodeId(5), names)), ["Storage", "Speicher"]);
    assert_eq!(names.node("S6"), Some(NodeId(5)));
    plan.nodes.push(NodePlan { node: NodeId(0), name: Some("Storage".to_owned()), settings: Vec::new() });
    assert_eq!(open(&plan).expect("it opens").naming().node("Storage"), Some(NodeId(0)));
}

#[test]
fn renewals_delays_and_restarts_are_drawn() {
    let shows = |id, at_ms, wanted: &[&str]| assert_shows(&scene_at(&mut watched(id, Lang::En), at_ms), wanted);
    shows("lock/late-answers", 15_700, &["renewed at 5 s", "Lease expires at 15 s"]);
    shows("lock/raft-lock-delay", 12_000, &["Lock delay", "delayed by 6 s", "Crashed"]);
    shows("lock/timer-not-moved", 11_900, &["deleted"]);
    shows("lock/restart-empty", 2_800, &["Held by client 2"]);
    let restarted = scene_at(&mut watched("lock/restart-empty", Lang::En), 1_500);
    assert!(label(&restarted, "node:2").starts_with("Lock node S3: Free."), "{}", label(&restarted, "node:2"));
}

#[test]
fn a_pause_right_after_a_grant_starts_no_second_belief() {
    let mut lab = watched("lock/raft-pause-unfenced", Lang::En);
    seek(&mut lab, 2 * SECOND);
    assert_eq!(beliefs_of(&lab, 6).len(), 1);
}

#[test]
fn fifty_clients_fold_into_a_few_lanes() {
    let scene = scene_at(&mut watched("lock/raft-herd", Lang::En), 3_000);
    assert_eq!(label(&scene, "clients"), "44 more clients: 44 waiting.");
    assert!(scene.shapes.len() < 200, "{}", scene.shapes.len());
}

#[test]
fn a_stale_write_after_a_clock_jump_is_the_figure() {
    let scene = scene_at(&mut watched("lock/clock-jump-unfenced", Lang::En), 4_500);
    assert_shows(&scene, &["Lock node S3", "Client 2's key", "x = 33"]);
    assert_eq!(label(&scene, "figure"), "Stored value: 33. Client 1 overwrote x = 34. Token 1 is older than token 2.");
}

#[test]
fn a_belief_ends_by_the_holders_own_clock_unless_it_writes_later() {
    let mut lab = watched("lock/pause-unfenced", Lang::En);
    let first = |lab: &Playback, client: u16| beliefs_of(lab, client).remove(0);
    seek(&mut lab, 12 * SECOND);
    assert!((9_900 * MS..10 * SECOND).contains(&first(&lab, 6).until_us), "{:?}", first(&lab, 6));
    // It writes as the holder: the verdict counts that as a belief, and so does the picture.
    seek(&mut lab, 13 * SECOND);
    let (old, new) = (first(&lab, 6), first(&lab, 7));
    let verdicts = lab.run().session().run().verdicts();
    let verdict = verdicts.iter().find(|verdict| verdict.property == "exclusion-by-belief").expect("it is checked");
    let fell_us = verdict.evidence.as_ref().expect("two believe to hold x").at_us;
    assert!(new.from_us < fell_us && (old.from_us..old.until_us).contains(&fell_us), "{fell_us}: {old:?} {new:?}");
    seek(&mut lab, fell_us);
    let scene = lab.scene("leases", &ViewOptions::sized(800.0, 500.0)).expect("there is such a view");
    assert!(scene.label.contains("Client 1 acts as the holder of x."), "{}", scene.label);
    assert!(has_red_bar(&scene));
    seek(&mut lab, 13 * SECOND);
    let values: Vec<(u64, bool)> = journal(&lab).writes().map(|arrival| (arrival.write.value, arrival.accepted)).collect();
    assert_eq!(values, [(34, true), (33, true)]);
}

#[test]
fn a_write_under_validation_is_described_and_drawn() {
    let mut lab = watched("lock/raft-beyond-the-delay", Lang::En);
    let options = ViewOptions::sized(800.0, 500.0);
    let told = |lab: &mut Playback, at_ms: u64| {
        seek(lab, at_ms * MS);
        let told = label(&lab.scene("leases", &options).expect("there is such a view"), "node:5");
        told.split(['.', ':']).nth(1).expect("a state").trim().to_owned()
    };
    assert_eq!(told(&mut lab, 12_000), "2 writes accepted, 0 rejected, 0 being verified");
    let mut lab = watched("lock/raft-sequencer-cached", Lang::En);
    let asked = |lab: &Playback| journal(lab).writes().any(|write| write.ruled_us.is_none());
    let open = (1_500..1_520).find(|at_ms| {
        seek(&mut lab, at_ms * MS);
        asked(&lab)
    });
    let open = open.expect("the resource asks");
    assert_eq!(told(&mut lab, open), "0 writes accepted, 0 rejected, 1 being verified");
    assert_eq!(told(&mut lab, 1_600), "1 write accepted, 0 rejected, 0 being verified");
}

#[test]
fn a_nodes_label_matches_its_state() {
    let client = NodeId(6);
    let operations: [Planned<'_>; 2] = [(100, client, "use", &[100, 33]), (1_000, client, "use", &[100, 34])];
    let mut plan = quiet("lock", Cluster { servers: 6, clients: 2 }, &[], &operations);
    plan.workload.operations.iter_mut().for_each(|planned| planned.operation.key = "y".to_owned());
    let mut holds = plan.workload.operations[0].clone();
    (holds.at_us, holds.operation.verb, holds.operation.args) = (2 * SECOND, "acquire".to_owned(), Vec::new());
    holds.operation.key = "x".to_owned();
    plan.workload.operations.push(holds);
    plan.faults = vec![crate::support::runs::at(3_000, Action::Crash(NodeId(0)))];
    let mut lab = playing(plan, Lang::En);
    seek(&mut lab, 1_900 * MS);
    let world = CheckedWorld::<Locks>::of(lab.run().session().run()).expect("a run of locks").world();
    let LockRole::Node(node) = world.core(NodeId(0)) else { panic!("S1 is a lock node") };
    assert_eq!((node.greatest_fence(), node.keys().count()), (2, 0), "y is free, and its fencing token is known");
    seek(&mut lab, 3_500 * MS);
    let scene = lab.scene("leases", &ViewOptions::sized(800.0, 500.0)).expect("there is such a view");
    assert!(label(&scene, "node:0").starts_with("Lock node S1: Crashed."), "{}", label(&scene, "node:0"));
    assert!(label(&scene, "node:1").starts_with("Lock node S2: Held by client 1, 8.5 s left."), "{}", label(&scene, "node:1"));
    assert!(!has_red_bar(&scene), "the holder still has a majority");
}

#[test]
fn a_key_that_a_crash_took_leaves_a_mark_unless_it_was_on_disk() {
    for persist in [0, 1] {
        let holds: [Planned<'_>; 1] = [(100, NodeId(6), "acquire", &[])];
        let mut plan = quiet("lock", Cluster { servers: 6, clients: 1 }, &[("persist", persist)], &holds);
        plan.faults = vec![
            crate::support::runs::at(1_000, Action::Crash(NodeId(2))),
            crate::support::runs::at(1_200, Action::Restart { node: NodeId(2), empty: false }),
        ];
        let mut lab = playing(plan, Lang::En);
        for at_ms in [900, 1_100, 1_500] {
            seek(&mut lab, at_ms * MS);
            let scene = lab.scene("leases", &ViewOptions::sized(1_200.0, 500.0)).expect("there is such a view");
            assert_eq!(
                scene.targets().iter().any(|lane| lane.label.contains("1.000 s: lost in the crash.")),
                at_ms > 1_000 && persist == 0,
                "{at_ms}"
            );
        }
    }
}

/// Its lock had expired at the tenth second, and a renewal that came late brought it back: two times, not one.
#[test]
fn a_lease_belief_that_ends_and_resumes_is_drawn_as_two_spans() {
    let mut lab = watched("lock/extend-after-expiry", Lang::En);
    seek(&mut lab, 11 * SECOND);
    let own = beliefs_of(&lab, 6);
    let times: Vec<(u64, u64)> = own.iter().map(|lease| (lease.from_us / (100 * MS), lease.until_us / (100 * MS))).collect();
    assert!(matches!(times[..], [(1, 99..=100), (102, 195..)]), "{times:?}");
}

/// The view shows 3 s to 5 s, with the cursor only in the middle.
#[test]
fn only_the_time_window_is_drawn() {
    let mut lab = watched("lock/clock-jump", Lang::En);
    seek(&mut lab, 4 * SECOND);
    let cursor = |span| {
        let options = ViewOptions { span, ..ViewOptions::sized(800.0, 500.0) };
        let scene = lab.scene("leases", &options).expect("there is such a view");
        let inked = |shape: &&Shape| shape.stroke.is_some_and(|stroke| stroke.role == Role::Ink);
        let x = |shape: &Shape| {
            matches!((&shape.form, shape.bounds()), (Form::Line { .. }, (_, top, _, bottom)) if bottom - top > 400.0)
                .then(|| shape.bounds().0)
        };
        scene.shapes.iter().filter(inked).filter_map(x).collect::<Vec<_>>()
    };
    let [left, middle, right] = [(4e6, 6e6), (3e6, 5e6), (2e6, 4e6)].map(|span| cursor(Some(span))[0]);
    assert!(left + 400.0 < right && middle == (left + right) / 2.0, "{left} {middle} {right}");
    assert!(cursor(Some((1e6, 3e6))).is_empty());
    assert_eq!(cursor(None).len(), 1);
}

/// Three clients hold two permits. All are counted, even if one has no lane.
#[test]
fn an_excess_holder_is_counted_although_it_has_no_lane() {
    let mut lab = watched("lock/raft-one-permit-more", Lang::En);
    assert!(has_red_bar(&scene_at(&mut lab, 2_000)));
    let low = lab.scene("leases", &ViewOptions::sized(800.0, 200.0)).expect("there is such a view");
    assert!(low.find("clients").is_some() && label(&low, "figure").starts_with("Lock holders: 3."), "{}", low.label);
    assert!(!has_red_bar(&scene_at(&mut lab, 1_150)), "two may hold it");
}

#[test]
fn everything_stays_within_every_size_and_no_texts_overlap() {
    for scenario in library::all().iter().filter(|scenario| scenario.system == "lock") {
        let end_us = ends_us(&built_in(&scenario.id)).expect("it runs");
        for lang in Lang::ALL {
            let mut lab = watched(&scenario.id, lang);
            seek(&mut lab, end_us);
            for (width, height) in [(360.0, 300.0), (360.0, 640.0), (740.0, 430.0), (1200.0, 700.0)] {
                let options = ViewOptions { lang, ..ViewOptions::sized(width, height) };
                let scene = lab.scene("leases", &options).expect("there is such a view");
                assert_fits(&scene, &scenario.id);
                assert_legible_except(&[Fault::Shortened], &scene, &scenario.id);
            }
        }
    }
}

#[test]
fn the_tags_of_two_writes_keep_their_distance() {
    let mut lab = watched("lock/pause-unfenced", Lang::En);
    seek(&mut lab, 13 * SECOND);
    for width in (860..1_000).step_by(4) {
        let scene = lab.scene("leases", &ViewOptions::sized(f64::from(width), 375.0)).expect("there is such a view");
        let has_rim = |shape: &Shape| shape.stroke.is_some_and(|it| matches!(it.role, Role::Epoch(_)) && it.dash == Dash::Solid);
        let is_tag =
            |shape: &&Shape| matches!(shape.form, Form::Rect { .. }) && shape.fill == Some(Role::Paper) && has_rim(shape);
        let tags: Vec<_> = scene.shapes.iter().filter(is_tag).map(Shape::bounds).collect();
        assert!(matches!(tags[..], [later, earlier] if later.0 - earlier.2 >= 8.0), "{width}: {tags:?}");
        assert_shows(&scene, &["x = 34, token 2", "x = 33, token 1"]);
    }
}

#[test]
fn the_same_moment_looks_the_same_however_one_came_there() {
    let options = ViewOptions::sized(700.0, 500.0);
    let mut lab = watched("lock/restart-unfenced", Lang::En);
    seek(&mut lab, 3_500 * MS);
    let forth = lab.scene("leases", &options);
    seek(&mut lab, 5 * SECOND);
    assert_ne!(lab.scene("leases", &options), forth);
    seek(&mut lab, 3_500 * MS);
    assert_eq!(lab.scene("leases", &options), forth);
}
