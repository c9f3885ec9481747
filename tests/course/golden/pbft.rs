//! PBFT's replicas and sequence numbers: the pictures, what they say about a run, and their legibility in any run.

use super::leases::last_picture;
use super::pictures::golden;
use crate::support::cases::one_in;
use crate::support::lab::{lab_of, seek};
use crate::support::legibility::{Fault, assert_legible_except};
use crate::support::scenarios::built_in;
use crate::support::scenes::{assert_shows, label_of};
use netsplit_base::NodeId;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_lab::playback::Playback;
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_scenario::{compile, library, toml};
use netsplit_sim::plan::Plan;
use netsplit_toolkit::entry;
use netsplit_words::Lang;

const SIZES: [(f64, f64); 7] =
    [(1100.0, 590.0), (940.0, 410.0), (770.0, 330.0), (550.0, 560.0), (470.0, 380.0), (360.0, 280.0), (288.0, 180.0)];

const TWO_REQUESTS: &str = r#"operations = [{ at = "1 ms", client = "client 1", ask = "put x 1" }, { at = "2 ms", client = "client 2", ask = "put x 2" }]"#;
const LOAD: &str =
    r#"generator = { from = "1 ms", until = "9 s", every = "40 ms to 90 ms", keys = 3, mix = { put = 1, get = 1 } }"#;

/// A plan with these lines, and with faults at given milliseconds. A message takes 20 ms.
fn plan(servers: u16, clients: u16, lines: &[&str], faults: &[(u64, &str)]) -> Plan {
    let faults: Vec<String> = faults.iter().map(|(ms, action)| format!(r#"{{ at = "{ms} ms", do = {{ {action} }} }}"#)).collect();
    let text = format!(
        r#"id = "pbft/test"
        system = "pbft"
        title = "Test"
        question = "What does the picture show?"
        [plan]
        seed = 1
        end = "9 s"
        cluster = {{ servers = {servers}, clients = {clients} }}
        network = {{ delay = "20 ms" }}
        faults = [{}]
        {}"#,
        faults.join(", "),
        lines.join("\n")
    );
    let scenario = toml::parse("test.toml", &text).expect("it parses");
    with_steps(&compile(&scenario, (entry("pbft").expect("it exists").info)()).expect("it compiles")).expect("it runs")
}

fn lab_at_ms(plan: Plan, ms: u64) -> Playback {
    let mut lab = lab_of(plan);
    seek(&mut lab, ms * 1_000);
    lab
}

fn wide(lab: &Playback, view: &str) -> Scene {
    lab.scene(view, &ViewOptions::sized(1100.0, 590.0)).expect("PBFT has this view")
}

/// R0 writes by hand, and proposes A to R1 and R2 and B to R3.
fn split_proposal() -> Plan {
    let faults = [(1, r#"write-by-hand = "R0""#), (30, r#"tell = { node = "R0", lies = { R3 = "equivocate" } }"#)];
    plan(4, 2, &[TWO_REQUESTS, "settings = { in_flight = 1 }"], &faults)
}

/// R0 has two faces among five replicas, whose quorum is too small.
fn two_faces(more: &str) -> Plan {
    let split = r#"two-faces = { node = "R0", second = ["R3", "R4", "client 2"] }"#;
    plan(5, 2, &[r#"mutants = ["fixed_quorum"]"#, more], &[(1, split)])
}

/// R0 proposes A to R1 and R2 only, and then falls silent.
fn silent_primary() -> Plan {
    let faults =
        [(1, r#"traitor = { node = "R0", lie = "silent", to = ["R3"] }"#), (40, r#"traitor = { node = "R0", lie = "silent" }"#)];
    plan(4, 1, &[r#"operations = [{ at = "1 ms", client = "client 1", ask = "put x 1" }]"#], &faults)
}

#[test]
fn a_turn_previews_its_choices_beside_the_votes() {
    let lab = lab_at_ms(split_proposal(), 110);
    let choices = vec![(NodeId(2), "silent".to_owned()), (NodeId(3), "equivocate".to_owned())];
    let scene = lab.scene("replicas", &ViewOptions { choices, ..ViewOptions::sized(1100.0, 590.0) }).expect("it exists");
    assert_shows(
        &scene,
        &["You", "traitor", "R1 needs 1 more COMMIT to execute A.", "R1 and R2 vote for A, not B.", "not prepared"],
    );
    let arrows = [1, 2, 3].map(|to| label_of(&scene, &format!("link:0:{to}")));
    assert_eq!(arrows, ["R0 tells R1: A", "R0 tells R2: nothing", "R0 tells R3: B"]);
    assert!(label_of(&scene, "node:2").contains("COMMIT: has 2, needs 3 (R1 and R2)"), "{}", label_of(&scene, "node:2"));
    golden("pbft-turn", &scene, Theme::Light);
}

#[test]
fn the_form_has_a_place_only_during_a_turn_on_a_wide_stage() {
    let has_form = |ms, width| {
        lab_at_ms(split_proposal(), ms).scene("replicas", &ViewOptions::sized(width, 590.0)).unwrap().find("turn").is_some()
    };
    assert_eq!([has_form(25, 1100.0), has_form(25, 360.0), has_form(45, 1100.0)], [true, false, false]);
}

#[test]
fn a_dispute_shows_both_quorums() {
    let lab = lab_at_ms(two_faces(TWO_REQUESTS), 150);
    assert_shows(
        &wide(&lab, "replicas"),
        &["The quorums share only the traitor R0.", "R1 executed A.", "R4 executed B.", "face 2"],
    );
    golden("pbft-dispute", &wide(&lab, "replicas"), Theme::Light);
    let phone = ViewOptions { lang: Lang::De, ..ViewOptions::sized(360.0, 310.0) };
    golden("pbft-dispute-dark-360", &lab.scene("replicas", &phone).expect("it exists"), Theme::Dark);
}

#[test]
fn a_dispute_outlasts_checkpoints() {
    let lab = lab_at_ms(two_faces(LOAD), 2_000);
    assert!(!label_of(&wide(&lab, "numbers"), "node:1").contains("stable checkpoint 0"), "R1 has cut its log");
    assert_shows(&wide(&lab, "replicas"), &["Sequence number 1", "R1 and R2 executed A on these COMMITs", "executed B"]);
    let numbers = wide(&lab, "numbers");
    assert_eq!(
        [label_of(&numbers, "cell:1:1"), label_of(&numbers, "cell:1:3")],
        ["R1, number 1: executed A", "R3, number 1: executed B"]
    );
    golden("pbft-numbers", &lab.scene("numbers", &ViewOptions::sized(720.0, 300.0)).expect("it exists"), Theme::Light);
}

#[test]
fn a_view_change_carries_a_certificate_over() {
    let lab = lab_at_ms(silent_primary(), 1_200);
    let scene = wide(&lab, "replicas");
    for text in
        ["Report of R2: A as number 1, view 0", "Report of R3: nothing prepared", "The NEW-VIEW proposes A as number 1, view 1"]
    {
        assert!(scene.label.contains(text), "{}", scene.label);
    }
    golden("pbft-view-change", &scene, Theme::Light);
}

#[test]
fn a_replica_that_is_cut_off_does_not_hold_the_picture_back() {
    let scene = wide(&lab_at_ms(plan(4, 2, &[LOAD], &[(100, r#"cut = { islands = [["R3"]] }"#)]), 1_500), "replicas");
    let number: u64 = scene.label.split([' ', ',']).nth(2).and_then(|n| n.parse().ok()).expect("it starts with the number");
    assert!(number > 10, "{}", scene.label);
}

/// Checks all views of a run at some moments, in every size and language.
fn assert_always_legible(plan: Plan, until_us: u64, what: &str) {
    let mut lab = lab_at_ms(plan, 0);
    for at_us in (0..=7).map(|part| until_us * part / 7) {
        seek(&mut lab, at_us);
        for ((width, height), lang) in SIZES.into_iter().flat_map(|size| [(size, Lang::En), (size, Lang::De)]) {
            let options = ViewOptions { lang, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
            for view in ["replicas", "phases", "numbers"] {
                let (scene, run) = (lab.scene(view, &options).expect("PBFT has this view"), lab.run().session().run());
                assert_legible_except(
                    &[Fault::Shortened, Fault::CrossesEdge],
                    &scene,
                    &format!("{view} of {what} at {at_us} us"),
                );
                let is_red = scene.shapes.iter().any(|shape| shape.fill == Some(Role::Violated));
                assert!(!is_red || run.violation_count() > 0, "{what} at {at_us} us is red without a violation");
                let nodes = run.nodes().into_iter().filter(|node| view != "numbers" || !node.client);
                nodes.for_each(|node| {
                    assert!(scene.find(&format!("node:{}", node.id.0)).is_some(), "{what}: {node:?} is missing")
                });
            }
        }
    }
}

#[test]
fn every_scenario_is_legible() {
    for id in one_in(3, library::all().iter().map(|scenario| scenario.id.as_str()).filter(|id| id.starts_with("pbft/"))) {
        let scenario = built_in(id);
        assert_always_legible(with_steps(&scenario).expect("it runs"), ends_us(&scenario).expect("it runs"), id);
    }
}

#[test]
fn clusters_of_any_size_are_legible() {
    assert_always_legible(split_proposal(), 900_000, "a split proposal");
    assert_always_legible(two_faces(LOAD), 1_400_000, "two faces");
    let hasty = "settings = { view_timeout_us = 120000, client_retry_us = 100000 }";
    for (servers, clients) in [(1, 1), (3, 2), (4, 9), (7, 3), (13, 2), (31, 4), (64, 1)] {
        let faults = [(1, r#"traitor = { node = "R0", lie = "equivocate" }"#), (130, r#"crash = "R0""#)];
        assert_always_legible(
            plan(servers, clients, &[LOAD, hasty], &faults),
            if servers < 64 { 420_000 } else { 91_000 },
            &format!("{servers} replicas"),
        );
    }
}

#[test]
fn the_endings_of_two_faces_an_honest_round_and_the_comparison_with_hotstuff() {
    for (name, id, view, width) in [
        ("cluster-two-faces", "raft/two-faced-server", "cluster", 1026.0),
        ("pbft-phases", "pbft/honest-round", "phases", 1026.0),
        ("cluster-cost", "hotstuff/beside-pbft", "cluster", 512.0),
    ] {
        golden(name, &last_picture(id, view, &ViewOptions::sized(width, 434.0)), Theme::Light);
    }
}
