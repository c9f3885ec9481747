//! The tree of blocks: its pictures, what it says at the end of lessons, and its agreement with any run.

use super::leases::last_picture;
use super::pictures::golden;
use crate::support::lab::{lab_of, seek};
use crate::support::legibility::{Fault, assert_legible_except};
use crate::support::scenarios::built_in;
use crate::support::scenes::{label_of, texts};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{FieldValue, Status};
use netsplit_contract::run::Run;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_scenario::library;
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_sim::plan::{Action, Generator, Plan, PlannedAction};
use netsplit_sim::traitor::TraitorAct;
use netsplit_words::Lang;

const SIZES: [(f64, f64); 6] = [(1100.0, 600.0), (940.0, 440.0), (550.0, 440.0), (640.0, 300.0), (360.0, 280.0), (288.0, 180.0)];

fn wide(id: &str) -> Scene {
    last_picture(id, "blocks", &ViewOptions::sized(1100.0, 600.0))
}

/// Compares the pins of each replica with the views in its fields, and the conflict with the verdict.
fn assert_agrees(scene: &Scene, run: &dyn Run, what: &str) {
    let pins =
        [("committed-view", "up to"), ("locked", "locked on"), ("certified", "certificate for"), ("last-voted", "vote for")];
    for node in run.nodes().into_iter().filter(|node| !node.client) {
        let sentence = label_of(scene, &format!("node:{}", node.id.0));
        for (field, pin) in pins {
            let field = node.fields.iter().find(|known| known.key.ends_with(field));
            let digits = sentence
                .split_once(&format!("{pin} block "))
                .and_then(|(_, rest)| rest.split(|c: char| !c.is_ascii_digit()).next());
            assert_eq!(
                field.map_or(FieldValue::Int(0), |field| field.value.clone()),
                FieldValue::Int(digits.map_or(0, |view| view.parse().expect("a view"))),
                "{what}: {sentence}"
            );
        }
    }
    let is_violated = run.verdicts().iter().any(|verdict| verdict.property == "same-order" && verdict.status == Status::Violated);
    assert_eq!(scene.shapes.iter().any(|shape| shape.fill == Some(Role::Violated)), is_violated, "{what}");
}

/// Checks the pictures of a run at some moments, in every size and language.
fn assert_always_right(plan: Plan, until_us: u64, what: &str) {
    let mut lab = lab_of(plan);
    for at_us in (0..=12).map(|part| until_us * part / 12) {
        seek(&mut lab, at_us);
        for ((width, height), lang) in SIZES.into_iter().flat_map(|size| [(size, Lang::En), (size, Lang::De)]) {
            let options = ViewOptions { lang, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
            let (scene, what) = (lab.scene("blocks", &options).expect("HotStuff has this view"), format!("{what} at {at_us} us"));
            assert_legible_except(&[Fault::Shortened], &scene, &what);
            if lang == Lang::En && !lab.run().is_pair() {
                assert_agrees(&scene, lab.run().session().run(), &what);
            }
        }
    }
}

#[test]
fn three_blocks_commit_the_first() {
    let scene = wide("hotstuff/leader-crashes");
    assert!(scene.label.contains("Three certified blocks in consecutive views commit block"), "{}", scene.label);
    golden("blocks-commit", &scene, Theme::Light);
}

#[test]
fn two_chains_grow_in_the_gaps_of_each_other() {
    let scene = wide("hotstuff/any-three-blocks");
    assert!(scene.label.contains("R0 has committed block 1 (A), but R1 has committed block 5 (B)"), "{}", scene.label);
    assert!(label_of(&scene, "block:1").starts_with("Block 1 (A) from R0, on top of block 0: committed by R0, in conflict"));
    assert!(scene.label.contains("although the three views are not consecutive"), "{}", scene.label);
    golden("blocks-gaps", &scene, Theme::Light);
}

#[test]
fn each_face_votes_on_its_own_branch() {
    let scene = wide("hotstuff/short-quorum");
    let [first, second] = ["node:0", "face:0"].map(|id| label_of(&scene, id).split_once("last vote").expect("it has voted").1);
    assert!(first.ends_with('a') && second.ends_with('b'), "{first}, {second}");
}

#[test]
fn a_conflict_on_a_phone() {
    let options = ViewOptions { lang: Lang::De, ..ViewOptions::sized(360.0, 310.0) };
    let scene = last_picture("hotstuff/short-quorum", "blocks", &options);
    assert!(texts(&scene).iter().any(|text| text.starts_with("Konflikt")));
    golden("blocks-conflict-dark-360", &scene, Theme::Dark);
}

#[test]
fn every_moment_of_every_scenario_is_legible_and_true() {
    let ids: Vec<&str> = library::all().iter().map(|it| it.id.as_str()).filter(|id| id.starts_with("hotstuff/")).collect();
    assert!(!ids.is_empty());
    for id in ids {
        let scenario = built_in(id);
        assert_always_right(with_steps(&scenario).expect("it runs"), ends_us(&scenario).expect("it runs"), id);
    }
}

#[test]
fn clusters_of_any_size_are_legible_and_true() {
    for servers in [2, 4, 7, 31, 64] {
        let mut plan = Plan::new("hotstuff", servers, 1);
        plan.cluster.clients = 3;
        let mix = [("put".to_owned(), 1)].into();
        plan.workload.generator =
            Some(Generator { start_us: 0, end_us: 1_200_000, every_us_min: 5_000, every_us_max: 200_000, keys: 1, mix });
        let act = TraitorAct::Split((servers / 2..servers).map(NodeId).collect());
        plan.faults.push(PlannedAction { at_us: 0, action: Action::Traitor { node: NodeId(0), act } });
        assert_always_right(plan, 1_200_000, &format!("{servers} replicas"));
    }
}
