//! Each playground's opening view after *Split the network*. The split soon harms someone, and the picture has its rift and the
//! nodes that the caption names. Every text can be read, and no callout lies on the rift, a node or a client's answer.

use super::write_sheet;
use crate::playground::presses::{open, press};
use crate::support::legibility::text_faults;
use crate::support::scenarios::built_in;
use crate::support::scenes::{text_of, texts};
use netsplit_base::{NodeId, RunSide};
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Form, Role, Scene};
use netsplit_drawing::{callout, rift};
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::playback::Playback;
use netsplit_lab::rows::ServiceState;
use netsplit_words::{self as words, Lang};
use std::collections::BTreeMap;

/// The stage on a laptop, on an upright phone and on a turned one.
pub(super) const LAPTOP: (f64, f64) = (1026.0, 434.0);
pub(super) const STAGES: [(f64, f64); 3] = [LAPTOP, (360.0, 430.0), (470.0, 350.0)];
/// The height of a run's title above each picture of a pair.
const TITLE: f64 = 32.0;
const FRAME_MS: u32 = 100;
/// The times on screen after the split at which the picture is read. So is that of each new callout.
const READINGS_MS: [u32; 5] = [100, 2_000, 5_000, 10_000, 16_000];
/// The time on screen within which the split must harm someone.
const HARM_MS: u32 = 5_000;

/// The faults of a playground, each with the pictures that have it.
type Faults = BTreeMap<String, Vec<String>>;

pub(super) fn check(system: &str) {
    let id = format!("{system}/play");
    let view = built_in(&id).lesson.view;
    let mut lab = open(&id, None, Lang::En);
    lab.set_pacing(true);
    let caption = press(&mut lab, "split").caption;
    let mut faults = Faults::new();
    for name in missing_names(&lab, &view, &caption) {
        faults.entry(format!("the picture lacks {name}")).or_default().push(caption.clone());
    }
    let mut has_harmed = false;
    let mut last_callout = None;
    for shown_ms in (FRAME_MS..=READINGS_MS[4]).step_by(FRAME_MS as usize) {
        lab.set_playing(true);
        lab.tick(FRAME_MS.into(), &mut |_| false);
        has_harmed |= shown_ms <= HARM_MS && harms_someone(&lab);
        let callout = lab.pacing().callout;
        if READINGS_MS.contains(&shown_ms) || (callout.is_some() && callout != last_callout) {
            read(&mut lab, &view, &format!("{system}.split.{shown_ms:05}"), &mut faults);
        }
        last_callout = callout;
    }
    if !has_harmed {
        faults.insert("the split harms nobody".to_owned(), vec![caption]);
    }
    let lines = Vec::from_iter(faults.iter().map(|(fault, at)| format!("{fault} ({} in all; {})", at.len(), at[0])));
    assert!(lines.is_empty(), "{}", lines.join("\n"));
}

fn runs(lab: &Playback) -> &'static [RunSide] {
    if lab.run().is_pair() { &RunSide::BOTH } else { &[RunSide::First] }
}

fn harms_someone(lab: &Playback) -> bool {
    let mut cards = runs(lab).iter().filter_map(|run| Availability::of(lab.run()).service(*run));
    cards.any(|card| matches!(card.state, ServiceState::Partial | ServiceState::Down))
}

/// The nodes that a caption names, and that have neither a shape nor their name in the picture.
fn missing_names(lab: &Playback, view: &str, caption: &str) -> Vec<String> {
    assert!(!caption.is_empty());
    let run = lab.run().session().run();
    let mut missing = Vec::new();
    for (width, height) in STAGES {
        let scene = lab.scene(view, &ViewOptions::sized(width, height)).expect("the view exists");
        let shown = texts(&scene).join(" ").to_lowercase();
        for node in (0..run.cluster().nodes() as u16).map(NodeId) {
            let name = words::node_name(Lang::En, node, run.naming()).to_lowercase();
            let is_shown = shown.contains(&name) || scene.find(&format!("node:{}", node.0)).is_some();
            if caption.to_lowercase().contains(&name) && !is_shown {
                missing.push(name);
            }
        }
    }
    missing
}

/// Adds the faults of this moment's pictures in all sizes and languages.
fn read(lab: &mut Playback, view: &str, moment: &str, faults: &mut Faults) {
    for (lang, code) in [(Lang::De, "de"), (Lang::En, "en")] {
        lab.run_mut().set_lang(lang);
        let mut sheet = Vec::new();
        for stage in STAGES {
            let (width, height) = if lab.run().is_pair() { half_of(stage) } else { stage };
            let options = ViewOptions { lang, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
            // A phone has a key event's callout outside the picture, unless its board of faults is unfolded.
            let usual = ViewOptions { callout_elsewhere: stage != LAPTOP && lab.pacing().callout.is_some(), ..options.clone() };
            for &run in runs(lab) {
                let draw = |options| lab.run().with_focus(run, || lab.scene(view, options)).expect("the view exists");
                let [with_callout, scene] = [&options, &usual].map(draw);
                let mut found = text_faults(&scene);
                found.extend(scene.find(rift::ID).is_none().then(|| "the rift is missing".to_owned()));
                found.extend(hidden_by_callout(&with_callout));
                for fault in found {
                    faults.entry(fault).or_default().push(format!("{moment} {width} x {height} {code}"));
                }
                sheet.push(with_callout);
            }
        }
        write_sheet(&format!("{moment}.{code}"), &sheet);
    }
}

/// The size of each picture of a pair. An upright phone stacks them.
pub(super) fn half_of((width, height): (f64, f64)) -> (f64, f64) {
    if height > width { (width, height / 2.0) } else { (width / 2.0, height - TITLE) }
}

/// A sentence for each node, rift and bold text that a picture's callout covers. What a client gets is bold in every view.
pub(super) fn hidden_by_callout(scene: &Scene) -> Vec<String> {
    let Some(bubble) = scene.find(callout::ID).or(scene.find(callout::BRIEF_ID)) else { return Vec::new() };
    let bubble = bubble.area();
    let mut hidden = Vec::new();
    let faults = text_faults(scene);
    for (layer, shape) in scene.shapes.iter().enumerate() {
        if let Some(text) = text_of(shape)
            && text.bold
            && shape.area().overlaps(bubble)
            && faults.contains(&format!("`{}` is covered", text.content))
        {
            hidden.push(format!("the callout covers `{}`", text.content));
        }
        let Some(id) = shape.id.as_deref() else { continue };
        let is_lane = shape.area().width >= scene.width / 2.0;
        let hides_node = id.starts_with("node:") && !is_lane && shape.area().overlaps(bubble);
        if hides_node || (id == rift::ID && is_crack_within(scene, layer, bubble)) {
            hidden.push(format!("the callout covers {id}"));
        }
    }
    hidden
}

/// The shape with a rift's id is the gap, on which the dark crack follows.
fn is_crack_within(scene: &Scene, layer: usize, area: Area) -> bool {
    let crack = scene.shapes.get(layer + 1).filter(|shape| shape.fill == Some(Role::Ink));
    let Form::Polygon { points } = &crack.unwrap_or(&scene.shapes[layer]).form else { panic!("a rift is a polygon") };
    points.iter().any(|point| area.nearest(*point) == *point)
}
