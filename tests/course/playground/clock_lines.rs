//! The Clocks view in the playground: processes at the heads of their lines, rifts in time, and the pairs on which famous
//! failures end.

use super::random_play::play;
use super::service::{wait, with};
use crate::support::lab::lab_at;
use crate::support::legibility::assert_legible;
use crate::support::scenarios::plan_of;
use crate::support::scenes::{assert_shows, label_of};
use netsplit_base::NodeId;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::rift;
use netsplit_drawing::scene::{Form, Role, Scene, Shape};
use netsplit_lab::playback::Playback;
use netsplit_scenario::famous_failure::{famous_failures, run_famous_failure};
use netsplit_scenario::library;
use netsplit_sim::plan::{Action, Cluster, Cut, Plan};
use netsplit_words::Lang;

/// A laptop, an embed and a phone.
const SIZES: [(f64, f64); 3] = [(1066.0, 430.0), (640.0, 288.0), (360.0, 280.0)];

fn picture(lab: &Playback) -> Scene {
    lab.scene("clocks", &ViewOptions::sized(1066.0, 430.0)).expect("the clocks have this view")
}

/// The area of the first shape whose label begins with this text.
fn area_of(scene: &Scene, start: &str) -> Area {
    scene.shapes.iter().find(|shape| shape.label.as_ref().is_some_and(|label| label.starts_with(start))).expect(start).area()
}

fn command(verb: &str, node: u16, args: &[u64]) -> Action {
    Action::System { verb: verb.to_owned(), node: NodeId(node), args: args.to_vec(), text: String::new() }
}

#[test]
fn a_rift_begins_at_its_cut_and_stops_the_messages_that_reach_it() {
    let quiet = with(with(plan_of("clock/play"), "every_us_min", 0), "every_us_max", 0);
    let mut lab = lab_at(quiet, 600_000);
    for action in [command("event", 1, &[]), Action::Cut(Cut::Isolate(NodeId(0))), command("send", 0, &[3])] {
        lab.act(action).expect("it applies");
        wait(&mut lab, 100_000);
    }
    let scene = picture(&lab);
    let [s1, s2, crack] = ["node:0", "node:1", rift::ID].map(|id| scene.find(id).expect(id).area());
    let [before, after] = ["A: S2 at 0.600 s", "B: S1 at 0.800 s"].map(|event| area_of(&scene, event));
    assert!(before.right() < crack.left && crack.left < after.left, "{crack:?}");
    assert!(after.right() < s1.left && s1.right() < crack.right());
    assert!(label_of(&scene, "node:0").contains("S1: 1, S2: 0, S3: 0"));
    let burst = area_of(&scene, "A message from S1 to S3 is lost.").middle();
    assert!(s1.middle().y < burst.y && burst.y < s2.middle().y, "{burst:?}");

    lab.act(Action::Heal(Vec::new())).expect("the network is split");
    wait(&mut lab, 100_000);
    assert!(picture(&lab).find(rift::ID).is_none(), "a healed rift cannot be pressed");
}

#[test]
fn a_healed_rift_keeps_its_three_sides_and_one_cut_link_has_none() {
    let is_crack = |shape: &&Shape| shape.fill == Some(Role::Ink) && matches!(shape.form, Form::Polygon { .. });
    let mut lab = lab_at(plan_of("clock/play"), 600_000);
    let usual = picture(&lab).shapes.iter().filter(is_crack).count();
    lab.act(Action::Cut(Cut::Links(vec![(NodeId(1), NodeId(2)), (NodeId(2), NodeId(1))]))).expect("it applies");
    wait(&mut lab, 1_000);
    assert_eq!(picture(&lab).shapes.iter().filter(is_crack).count(), usual);
    assert_shows(&picture(&lab), &["S2 cut off from S3"]);

    let mut lab = lab_at(plan_of("clock/play"), 600_000);
    for action in [Action::Cut(Cut::Islands(vec![vec![NodeId(0)], vec![NodeId(1)]])), Action::Heal(Vec::new())] {
        lab.act(action).expect("it applies");
        wait(&mut lab, 1_000);
    }
    assert_eq!(picture(&lab).shapes.iter().filter(is_crack).count(), usual + 2);
}

#[test]
fn each_famous_failure_ends_with_its_own_pair_compared() {
    let playground = library::find("clock/play").expect("it exists");
    for (index, remedy, pair, verdict) in [
        (0, false, ["A: S3, event 2", "B: S2, event 1"], "Concurrent"),
        (1, false, ["A: S2, event 1", "B: S3, event 1"], "Clocks suggest: B before A"),
        (1, true, ["A: S2, event 1", "B: S3, event 1"], "Concurrent"),
        (2, false, ["A: S1, event 1", "B: S2, event 1"], "Clocks suggest: B before A"),
        (2, true, ["A: S1, event 1", "B: S2, event 1"], "A before B"),
    ] {
        let famous_failure = &famous_failures(playground)[index];
        let run = run_famous_failure(playground, famous_failure, remedy, Lang::En).expect("it is built in");
        assert_eq!(run.view, "clocks");
        let scene = picture(&lab_at(run.plan, run.end_us));
        assert!(pair.iter().all(|event| scene.label.contains(event)), "{}", scene.label);
        assert!(scene.label.contains(&format!(". {verdict}.")), "{}", scene.label);
        let subject =
            famous_failure.remedy.as_ref().filter(|_| remedy).map_or(&famous_failure.callout_at, |remedy| &remedy.callout_at);
        assert!(label_of(&scene, subject).contains(verdict), "the callout points at A or B");
    }
}

#[test]
fn every_text_is_legible_with_each_kind_of_clock() {
    for (servers, clocks) in [(3, "vector"), (6, "vector"), (2, "lamport"), (5, "hybrid"), (4, "hybrid wall")] {
        let mut plan = Plan { cluster: Cluster { servers, clients: 0 }, ..with(plan_of("clock/play"), "vector", 0) };
        for clock in clocks.split(' ') {
            plan = with(plan, clock, 1);
        }
        play(&plan, 250_000, &mut |lab| {
            for (width, height) in SIZES {
                for lang in Lang::ALL {
                    let options = ViewOptions { lang, ..ViewOptions::sized(width, height) };
                    let scene = lab.scene("clocks", &options).expect("the clocks have this view");
                    assert_legible(&scene, &format!("{servers} x {clocks} at {} µs", lab.cursor().at_us));
                }
            }
        });
    }
}
