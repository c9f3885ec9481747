//! A walkthrough's claims, the ways between its stops, and a reader who breaks its run.

use crate::support::lab::{seek, session_of};
use crate::support::scenarios::{built_in, from_toml, is_walkthrough};
use crate::support::scenes::texts;
use netsplit_base::{NodeId, RunSide};
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Form;
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::lesson::walkthrough::Walkthrough;
use netsplit_lab::playback::{PauseOn, Playback, SPEED_MAX};
use netsplit_lab::playground::OpenPlayground;
use netsplit_lab::rows::WalkthroughRow;
use netsplit_scenario::{Compiled, file, library, verify};
use netsplit_sim::plan::{Action, Plan};
use netsplit_timeline::NextMove;
use netsplit_words::Lang;

const FILE: &str = r#"
system = "raft"
start_at = "10 ms"
plan = { cluster = { servers = 3, clients = 1 }, end = "5 s" }
steps = [
    { text = "Election", until = "1 server with role = leader" },
    { text = "Followers", until = "after 0 ms" },
    { text = "Write", do = { request = { client = "client 1", ask = "put x 7" } }, until = "1 operation ok" },
]

[story]
walkthrough = true
captions = [
    { text = "All follow.", about = "S1", claim = "all servers: role = follower" },
    { text = "One leads.", about = "leader", claim = "1 server with role = leader" },
    { text = "Two follow.", about = "follower", claim = "2 servers with role = follower" },
    { text = "It is done.", about = "leader", claim = "exactly 1 operation ok", view = "log" },
]
"#;

fn opened(scenario: &Compiled, plan: Plan) -> Playback {
    let mut lab = Playback::of_lesson(session_of(plan), Lang::En, scenario.clone());
    seek(&mut lab, scenario.lesson.start_us);
    lab
}

fn at_stop(text: &str, stop: usize) -> Playback {
    let scenario = from_toml(text);
    let mut lab = opened(&scenario, scenario.plan.clone());
    assert!(lab.go_to_stop(stop).unwrap());
    lab
}

fn place(lab: &Playback) -> WalkthroughRow {
    Walkthrough::of(lab.run()).place().expect("it is a walkthrough")
}

fn callout(lab: &Playback) -> Option<String> {
    lab.scene("cluster", &ViewOptions::sized(1000.0, 470.0))?.find("callout")?.label.clone()
}

/// Takes the open step's actions and plays to its end, as Next does.
fn next(lab: &mut Playback) {
    if lab.story().is_some_and(|story| story.next == NextMove::Act) {
        lab.act_all(lab.run().steps().due_actions()).expect("the step can be performed");
    }
    lab.set_speed(SPEED_MAX);
    lab.set_pause_on(PauseOn { violation: false, step: true, goal: false });
    lab.set_playing(true);
    lab.tick(100.0, &mut |at| at > 1_000_000);
}

#[test]
fn next_back_and_a_link_arrive_at_the_same_stops() {
    let written = library::all().iter().filter(|scenario| is_walkthrough(scenario));
    for scenario in written.map(|scenario| built_in(&scenario.id)).chain([from_toml(FILE)]) {
        let mut lab = opened(&scenario, scenario.plan.clone());
        let mut seen = vec![place(&lab)];
        for _ in &scenario.lesson.steps {
            next(&mut lab);
            seen.push(place(&lab));
        }
        for (stop, first) in seen.iter().enumerate().rev() {
            assert!(first.stop == stop && first.text.is_some(), "{}, {stop}: {first:?}", scenario.lesson.id);
            assert!(lab.go_to_stop(stop).unwrap());
            assert_eq!(place(&lab), *first);
        }
        for first in &seen[1..] {
            next(&mut lab);
            assert_eq!(place(&lab), *first);
        }
        assert_eq!(lab.run().branch_list().all().len(), 1);
        lab.go_to_stop(2).unwrap();
        let link = lab.run_mut().link(None);
        let mut sent = opened(&scenario, link.plan.clone());
        sent.follow(&link);
        sent.work(&mut |_| false);
        assert_eq!(place(&sent), seen[2]);
    }
}

#[test]
fn a_broken_run_shows_no_stop_and_is_kept_when_the_reader_returns() {
    for stop in 0..4 {
        let mut lab = at_stop(FILE, stop);
        let before = place(&lab);
        assert_eq!(callout(&lab), before.text);
        lab.act(Action::Crash(NodeId(2))).unwrap();
        for at_us in &before.stops_us[stop..] {
            seek(&mut lab, *at_us);
            let now = place(&lab);
            assert_eq!((now.stop, now.off_route, now.text), (stop, true, None));
            assert!(callout(&lab).is_none_or(|text| !FILE.contains(&text)));
        }
        assert!(lab.go_to_stop(stop).unwrap());
        assert_eq!(place(&lab), before);
        assert_eq!(lab.run().branch_list().all().len(), 2);
        assert!(lab.go_to_stop(3).unwrap() && lab.run().steps().goal_reached());
    }
}

/// The playground that *Break it here* opens.
fn taken_over(scenario: &Compiled, lab: &Playback) -> Playback {
    let mut playground = opened(scenario, Walkthrough::of(lab.run()).plan_from_stop().expect("the system has a playground"));
    playground.seek_moment(lab.run().session().cursor().moment);
    playground.work(&mut |_| false);
    playground
}

#[test]
fn every_stop_becomes_a_playground_in_the_same_state() {
    let written = library::all().iter().filter(|scenario| is_walkthrough(scenario));
    for scenario in written.map(|scenario| built_in(&scenario.id)).chain([from_toml(FILE)]) {
        let mut lab = opened(&scenario, scenario.plan.clone());
        // Going backward leaves the actions of later stops ahead of the cursor.
        for stop in (0..=scenario.lesson.steps.len()).rev() {
            let name = format!("{}, stop {}", scenario.lesson.id, stop + 1);
            assert!(lab.go_to_stop(stop).unwrap());
            let mut playground = taken_over(&scenario, &lab);
            assert_eq!(playground.run().session().fingerprint(), lab.run().session().fingerprint(), "{name}");
            assert_eq!(OpenPlayground::of(playground.run()).row().and_then(|row| row.from_stop), Some(stop), "{name}");
            assert!(
                Availability::of(playground.run()).service(RunSide::First).is_some()
                    && playground.run().board().fault_board(None).is_some(),
                "{name}"
            );
            let now = lab.run().session().cursor().moment;
            assert!(playground.run().session().plan().interventions.iter().all(|done| done.at < now), "{name}");
            playground.set_playing(true);
            assert_eq!(playground.tick(100.0, &mut |_| false).paused_by, None, "{name}");
            assert!(!playground.run().steps().goal_reached(), "{name}");
        }
    }
}

#[test]
fn the_lease_of_a_crashed_holder_expires() {
    let scenario = built_in("lock/how-it-works");
    let mut lab = opened(&scenario, scenario.plan.clone());
    let shows =
        |lab: &Playback, text: &str| format!("{:?}", lab.scene("cluster", &ViewOptions::sized(1000.0, 470.0))).contains(text);
    while !lab.run().session().run().nodes().iter().any(|node| node.role.name().eq_ignore_ascii_case("holder")) {
        assert!(lab.go_to_stop(place(&lab).stop + 1).unwrap());
    }
    let mut playground = taken_over(&scenario, &lab);
    playground.act(Action::Crash(NodeId(6))).unwrap();
    assert!(shows(&playground, "has granted x to client 1"));
    playground.set_pacing(true);
    playground.set_playing(true);
    for _ in 0..300 {
        assert_eq!(playground.tick(100.0, &mut |_| false).paused_by, None);
    }
    assert!(!shows(&playground, "has granted") && shows(&playground, "its keys had"));
}

/// Whether a ray to the left crosses an odd number of a polygon's vertical edges.
fn is_covered(point: Point, corners: &[Point]) -> bool {
    let is_crossed =
        |edge: &&[Point]| edge[0].x == edge[1].x && edge[0].x < point.x && (edge[0].y < point.y) != (edge[1].y < point.y);
    corners.windows(2).filter(is_crossed).count() % 2 == 1
}

#[test]
fn a_stop_dims_all_but_its_subjects_and_leaves_its_text_to_a_caller_who_shows_it() {
    let options = ViewOptions { callout_elsewhere: true, ..ViewOptions::sized(1000.0, 470.0) };
    let lit = ["none:", "S1", "S1, S2", "node:*"].map(|about| {
        let scene = at_stop(&FILE.replace("S1", about), 0).scene("cluster", &options).unwrap();
        assert!(scene.find("callout").is_none());
        let veil = scene.shapes.last().filter(|shape| shape.area().width == scene.width && shape.opacity < 1.0);
        let Some(Form::Polygon { points }) = veil.map(|shape| &shape.form) else { return None };
        let nodes = scene.shapes.iter().filter(|shape| shape.id.as_ref().is_some_and(|id| id.starts_with("node:")));
        Some(nodes.filter(|node| !is_covered(node.area().middle(), points)).count())
    });
    assert_eq!(lit, [None, Some(1), Some(2), Some(4)]);
}

#[test]
fn a_part_appears_at_the_stop_that_introduces_it_and_off_the_route() {
    let scenario = library::compiled("router/step-by-step").unwrap().unwrap();
    let mut lab = opened(&scenario, scenario.plan.clone());
    let options = ViewOptions { callout_elsewhere: true, ..ViewOptions::sized(1366.0, 436.0) };
    let parts = ["Ireland", "78 ms", "DNS", "Resolver", "TTL", "Health checks", "checkers", "report", "vote"];
    let shown = |lab: &Playback| {
        let written = texts(&lab.scene("cluster", &options).unwrap()).join(" ");
        Vec::from_iter(parts.into_iter().filter(|part| written.contains(part)))
    };
    for (stop, count) in [(7, 9), (6, 5), (5, 5), (4, 4), (3, 3), (2, 2), (1, 1), (0, 0)] {
        assert!(lab.go_to_stop(stop).unwrap());
        assert_eq!(shown(&lab), parts[..count], "stop {}", stop + 1);
    }
    lab.act(Action::Crash(NodeId(8))).unwrap();
    assert_eq!(shown(&lab), parts);
}

#[test]
fn a_skipped_action_and_another_plan_leave_the_route() {
    let mut lab = at_stop(FILE, 0);
    let last_us = place(&lab).stops_us[3];
    seek(&mut lab, last_us);
    assert_eq!((place(&lab).stop, place(&lab).off_route), (2, true));
    assert!(lab.go_to_stop(3).unwrap() && !lab.go_to_stop(4).unwrap());
    assert_eq!(callout(&lab).as_deref(), Some("It is done."));

    let scenario = from_toml(FILE);
    let mut other = opened(&scenario, Plan { seed: 99, ..scenario.plan.clone() });
    assert!(place(&other).other_plan && place(&other).text.is_none() && !other.go_to_stop(1).unwrap());
}

#[test]
fn a_claim_is_checked_at_its_own_stop() {
    assert!(verify(&from_toml(FILE)).unwrap().passed());
    let too_early = FILE.replace("2 servers with role = follower", "1 operation ok");
    let report = verify(&from_toml(&too_early)).unwrap();
    let failed = Vec::from_iter(report.checks.iter().filter(|check| check.failure.is_some()).map(|check| check.what.as_str()));
    assert_eq!(failed, ["the claim of stop 3 is true"]);
    assert_eq!(place(&at_stop(&too_early, 2)).text, None);
}

#[test]
fn mistakes_in_a_walkthrough_are_named() {
    for (part, by, message) in [
        (r#", claim = "all servers: role = follower""#, "", "the stop has no claim"),
        (r#"{ text = "Followers", until = "after 0 ms" },"#, "", "there are 4 captions for 2 steps"),
        (r#"view = "log""#, r#"view = "logs""#, "has no view `logs`"),
        ("start_at", "goal = 'time >= 1 s'\nstart_at", "a walkthrough has no `goal`"),
    ] {
        let mistakes = file::read("test.toml", &FILE.replace(part, by)).expect_err(message);
        assert!(mistakes.len() == 1 && mistakes[0].message.contains(message), "{mistakes:?}");
    }
}
