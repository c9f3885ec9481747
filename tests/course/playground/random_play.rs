//! Plays with random faults, and reads the Cluster view.

use super::service::{random_action, wait};
use crate::support::cases::case_count;
use crate::support::lab::{lab_of, seek};
use crate::support::legibility::text_faults;
use crate::support::scenarios::{built_in, plan_with_steps};
use crate::support::scenes::text_of;
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_contract::inspect::{FieldValue, NodeView};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::Playback;
use netsplit_scenario::verify::ends_us;
use netsplit_sim::plan::Plan;
use netsplit_words::Lang;

/// Left, top, right and bottom.
type Edges = (f64, f64, f64, f64);

/// A laptop, one half of a pair, an embed and a phone.
const SIZES: [(f64, f64); 4] = [(1066.0, 430.0), (528.0, 380.0), (640.0, 288.0), (360.0, 280.0)];

/// Calls `look` about every `step_us`, at the time of an event. A fault or a repair follows every third call.
pub(super) fn play(plan: &Plan, step_us: u64, look: &mut dyn FnMut(&Playback)) {
    for seed in 0..case_count(1, 2) {
        let mut lab = lab_of(Plan { seed, ..plan.clone() });
        let mut draws = Sequence::new(seed, Purpose::Backoff, plan.cluster.nodes() as u64);
        for step in 1..=24 {
            seek(&mut lab, step * step_us);
            let event_us = lab.run().session().run().now_us();
            seek(&mut lab, event_us);
            look(&lab);
            if step % 3 == 0 {
                wait(&mut lab, 1);
                // A partition with all nodes on one side is refused.
                assert!((0..10).any(|_| lab.act(random_action(&lab, &mut draws)).is_ok()));
            }
        }
    }
}

pub(super) fn picture(lab: &Playback) -> Scene {
    lab.scene("cluster", &ViewOptions::sized(1066.0, 430.0)).expect("every system has this view")
}

/// A lesson at its ending.
pub(super) fn ending(id: &str) -> Playback {
    let mut lab = lab_of(plan_with_steps(id));
    seek(&mut lab, ends_us(&built_in(id)).expect(id));
    lab
}

/// Asserts that these plans under random faults, and the endings of these lessons, are legible in every size and language.
pub(super) fn assert_always_legible(plans: &[Plan], step_us: u64, lessons: &[&str]) {
    let mut faults = Vec::new();
    for plan in plans {
        play(plan, step_us, &mut |lab| faults.extend(illegible_texts(lab)));
    }
    for id in lessons {
        faults.extend(illegible_texts(&ending(id)));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

fn illegible_texts(lab: &Playback) -> Vec<String> {
    let cluster = lab.run().session().run().cluster();
    let mut faults = Vec::new();
    for (width, height) in SIZES {
        for lang in Lang::ALL {
            let scene = lab.scene("cluster", &ViewOptions { lang, ..ViewOptions::sized(width, height) }).expect("it exists");
            let case = format!("{cluster:?} at {} µs, {width} x {height}", lab.cursor().at_us);
            faults.extend(text_faults(&scene).into_iter().map(|fault| format!("{case}: {fault}")));
        }
    }
    faults
}

pub(super) fn edges(scene: &Scene, node: NodeId) -> Edges {
    scene.find(&format!("node:{}", node.0)).expect("every node is drawn").bounds()
}

/// The texts that are anchored within some edges, in the order of drawing.
pub(super) fn texts_within(scene: &Scene, (left, top, right, bottom): Edges) -> Vec<&str> {
    let texts = scene.shapes.iter().filter_map(text_of);
    let within = texts.filter(|text| (left..right).contains(&text.at.x) && (top..bottom).contains(&text.at.y));
    within.map(|text| text.content.as_str()).collect()
}

/// A field of a node, as the Inspect panel has it.
pub(super) fn field<'a>(node: &'a NodeView, key: &str) -> Option<&'a FieldValue> {
    node.fields.iter().find(|field| field.key == key).map(|field| &field.value)
}

/// Asserts that no node moves while a plan runs without faults.
pub(super) fn assert_nodes_stay(plan: Plan, step_us: u64) {
    let nodes = 0..plan.cluster.nodes() as u16;
    let places = |scene: Scene| Vec::from_iter(nodes.clone().map(|node| edges(&scene, NodeId(node))));
    let mut lab = lab_of(plan);
    let first = places(picture(&lab));
    for _ in 0..20 {
        wait(&mut lab, step_us);
        assert_eq!(places(picture(&lab)), first);
    }
}
