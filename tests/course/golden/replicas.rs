//! The Replicas view of both stores.

use super::pictures::golden;
use super::stage::run;
use crate::support::lab::lab_at;
use crate::support::legibility::assert_legible;
use crate::support::scenarios::built_in;
use netsplit_base::NodeId;
use netsplit_drawing::layout::{LogPart, ViewOptions};
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::Playback;
use netsplit_sim::plan::{Action, PlannedAction};
use netsplit_words::Lang;

/// A scenario's first run at a time, after the actions of its first steps, one per second.
fn after(id: &str, steps: usize, at_ms: u64) -> Playback {
    let compiled = built_in(id);
    let (mut plan, lesson) = (compiled.plan.alone(netsplit_base::RunSide::First), compiled.lesson);
    let run = netsplit_toolkit::open(&plan).expect("it opens");
    for step in 0..steps {
        let action = lesson.action(step, &*run).expect("an action").expect("it compiles");
        plan.faults.push(PlannedAction { at_us: lesson.start_us + step as u64 * 1_000_000, action });
    }
    lab_at(plan, at_ms * 1_000)
}

fn table(run: &Playback, options: &ViewOptions) -> Scene {
    run.scene("replicas", options).expect("there is such a view")
}

#[test]
fn versions_siblings_tombstones_and_hints_are_drawn_and_read_out() {
    for (name, run, node, said) in [
        ("tags", after("store/minority-refuses", 3, 2_900), 2, "R3: x = 2 (version 1 by client 2)."),
        ("stamps", after("store/shopping-cart", 2, 1_900), 0, "R1: x = {tea, rice} (1.440 s on R1's clock)."),
        ("siblings", after("store/sibling-explosion", 0, 600), 0, "R1: x = 1 (sibling, R1 #1); x = 2 (sibling, R1 #2)."),
        ("tombstones", after("store/zombie-delete", 0, 1_000), 0, "R1: x = tombstone (R1 #2)."),
        ("hints", after("store/sloppy-quorum", 2, 2_500), 3, "R4: x = 2 (hint for R2, R1 #2)."),
    ] {
        let scene = table(&run, &ViewOptions::sized(360.0, 280.0));
        let theme = if name == "hints" { Theme::Dark } else { Theme::Light };
        golden(&format!("replicas-{name}-360"), &scene, theme);
        assert_eq!(scene.find(&format!("node:{node}")).and_then(|shape| shape.label.as_deref()), Some(said));
    }
}

#[test]
fn scrolling_reaches_the_last_row() {
    let run = after("store/sibling-explosion", 0, 3_000);
    let from = |row| ViewOptions { log: LogPart { first: None, row }, ..ViewOptions::sized(360.0, 180.0) };
    let part = run.stage().log_part(&from(usize::MAX));
    assert!(part.row > 0 && part.row + part.rows == part.of, "{part:?}");
    assert!(table(&run, &from(0)).find("node:2").is_none());
    assert!(table(&run, &from(part.row)).find("node:2").is_some());
}

#[test]
fn no_text_overlaps_another_or_leaves_the_table() {
    for id in ["store/sibling-explosion", "store/zombie-delete", "store/not-causal"] {
        let run = run(id, 2_000, &[Action::Pause(NodeId(1))]);
        for (width, lang) in [1140.0, 360.0, 288.0].into_iter().flat_map(|width| Lang::ALL.map(|lang| (width, lang))) {
            let scene = table(&run, &ViewOptions { lang, ..ViewOptions::sized(width, 200.0) });
            assert_legible(&scene, id);
        }
    }
}
