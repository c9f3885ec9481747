//! The table of ballots: its pictures, what it says at the end of lessons, and its legibility in any run.

use super::leases::last_picture;
use super::pictures::golden;
use crate::support::lab::{lab_of, seek};
use crate::support::legibility::{Fault, assert_legible_except};
use crate::support::scenarios::built_in;
use crate::support::scenes::texts;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_scenario::library;
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_sim::plan::{Cluster, Generator, Plan};
use netsplit_words::Lang;

const SIZES: [(f64, f64); 6] = [(1100.0, 600.0), (940.0, 440.0), (640.0, 300.0), (360.0, 280.0), (320.0, 220.0), (288.0, 180.0)];

fn wide(id: &str) -> Scene {
    last_picture(id, "ballots", &ViewOptions::sized(1100.0, 600.0))
}

fn says(scene: &Scene, text: &str) -> bool {
    texts(scene).contains(&text)
}

/// The sentence about an acceptor in an attempt, both counted from 0.
fn cell(scene: &Scene, attempt: usize, acceptor: usize) -> &str {
    scene.find(&format!("cell:{attempt}:{acceptor}")).and_then(|shape| shape.label.as_deref()).expect("it has a label")
}

/// Checks the pictures of a run at some moments, in every size and language.
fn assert_always_legible(plan: Plan, until_us: u64, what: &str) {
    let mut lab = lab_of(plan);
    for at_us in (0..=8).map(|part| until_us * part / 8) {
        seek(&mut lab, at_us);
        for ((width, height), lang) in SIZES.into_iter().flat_map(|size| [(size, Lang::En), (size, Lang::De)]) {
            let options = ViewOptions { lang, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
            let scene = lab.scene("ballots", &options).expect("Paxos has this view");
            assert_legible_except(&[Fault::CrossesEdge], &scene, &format!("{what} at {at_us} us"));
            let is_red = scene.shapes.iter().any(|shape| shape.fill == Some(Role::Violated));
            assert!(
                !is_red || lab.run().session().run().violation_count() > 0,
                "{what} at {at_us} us is red without a violation"
            );
            let ids = lab.run().session().run().nodes().into_iter().map(|node| format!("node:{}", node.id.0));
            ids.for_each(|id| assert!(scene.find(&id).is_some(), "{what}: {id} is missing"));
        }
    }
}

#[test]
fn one_vote_forces_the_chosen_value() {
    let scene = wide("paxos/proposer-crashes");
    for text in
        ["✓ Paris is chosen", "no node knows yet", "this vote forces Paris", "in both quorums", "never learned the result"]
    {
        assert!(says(&scene, text), "{text}");
    }
    assert_eq!(cell(&scene, 0, 3), "Ballot 1 of P1, A4: Prepare lost, closed by promise 2");
    assert_eq!(cell(&scene, 1, 2), "Ballot 2 of P2, A3: promised, reported its vote for Paris in ballot 1");
    assert!(scene.label.contains("In both quorums: A3. A3's vote in ballot 1 forces P2 to propose Paris"), "{}", scene.label);
    assert_eq!(
        scene.targets().iter().filter(|target| target.id.starts_with("message:")).count(),
        3,
        "an Accept is on its way to A3, A4 and A5"
    );
    golden("ballots-forced", &scene, Theme::Light);
}

#[test]
fn an_ignored_vote_on_a_phone() {
    let options = ViewOptions { lang: Lang::De, ..ViewOptions::sized(360.0, 310.0) };
    golden("ballots-ignored-dark-360", &last_picture("paxos/own-value", "ballots", &options), Theme::Dark);
}

#[test]
fn each_prepare_closes_the_previous_ballot() {
    golden("ballots-duel", &last_picture("paxos/dueling-proposers", "ballots", &ViewOptions::sized(940.0, 440.0)), Theme::Light);
}

#[test]
fn the_table_shows_what_a_broken_rule_did() {
    for (id, text) in [
        ("paxos/own-value", "P2 ignores this vote"),
        ("paxos/first-reported", "P3 ignores this vote"),
        ("paxos/disjoint-quorums", "No acceptor is in both quorums"),
        ("paxos/breaks-promise", "despite promise 2"),
        ("paxos/promise-not-saved", "despite promise 2"),
        ("paxos/vote-keeps-promise", "despite its vote in 2"),
        ("paxos/even-majority", "but it is not chosen"),
    ] {
        assert!(says(&wide(id), text), "{id}: {text}");
    }
    assert!(!says(&wide("paxos/rejoins-empty"), "despite promise 2"), "that acceptor voted before it promised");
}

#[test]
fn every_moment_of_every_scenario_is_legible() {
    let ids = library::all().iter().map(|scenario| scenario.id.as_str()).filter(|id| id.starts_with("paxos/"));
    let all = ids.map(|id| (id, built_in(id)));
    let scenarios: Vec<_> = all.filter(|(_, scenario)| scenario.lesson.view == "ballots").collect();
    assert!(!scenarios.is_empty());
    for (id, scenario) in scenarios {
        assert_always_legible(with_steps(&scenario).expect("it runs"), ends_us(&scenario).expect("it runs"), id);
    }
}

#[test]
fn clusters_of_any_size_are_legible() {
    for (servers, clients) in [(1, 1), (2, 4), (7, 3), (9, 4), (25, 2), (60, 9), (3, 0)] {
        let mut plan = Plan { cluster: Cluster { servers, clients }, ..Plan::new("paxos", servers, 1) };
        let mix = [("propose".to_owned(), 1)].into_iter().collect();
        let generator = Generator { start_us: 0, end_us: 800_000, every_us_min: 5_000, every_us_max: 60_000, keys: 1, mix };
        plan.workload.generator = (clients > 0).then_some(generator);
        assert_always_legible(plan, 800_000, &format!("{servers} acceptors and {clients} proposers"));
    }
}
