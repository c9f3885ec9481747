//! What makes a text unreadable. The check sees only the finished scene.

use super::scenes::text_of;
use netsplit_drawing::scene::{Form, Role, Scene, Shape, Text};

/// Left, top, right and bottom.
type Edges = (f64, f64, f64, f64);

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Fault {
    TooSmall,
    Outside,
    Shortened,
    Covered,
    CrossesEdge,
    Overlaps,
}

/// Asserts that no text has a fault. `what` names the picture in the message.
#[track_caller]
pub(crate) fn assert_legible(scene: &Scene, what: &str) {
    assert_legible_except(&[], scene, what);
}

/// For sweeps through tiny windows, crowds and long names, in which a view is known to have these faults.
#[track_caller]
pub(crate) fn assert_legible_except(known: &[Fault], scene: &Scene, what: &str) {
    let faults = text_faults_except(known, scene);
    assert!(faults.is_empty(), "{what}, {} x {}: {}", scene.width, scene.height, faults.join("; "));
}

/// Asserts that all shapes stay on the stage, and that no text has a placeholder.
#[track_caller]
pub(crate) fn assert_fits(scene: &Scene, what: &str) {
    let stage = (-0.5, -0.5, scene.width + 0.5, scene.height + 0.5);
    for shape in &scene.shapes {
        let has_placeholder = text_of(shape).is_some_and(|text| text.content.contains('{'));
        assert!(
            contains(stage, shape.bounds()) && !has_placeholder,
            "{what}, {} x {}: {:?}",
            scene.width,
            scene.height,
            shape.form
        );
    }
}

/// A sentence for each fault of each text.
pub(crate) fn text_faults(scene: &Scene) -> Vec<String> {
    text_faults_except(&[], scene)
}

pub(crate) fn text_faults_except(known: &[Fault], scene: &Scene) -> Vec<String> {
    faults(scene).into_iter().filter(|(fault, _)| !known.contains(fault)).map(|(_, sentence)| sentence).collect()
}

fn faults(scene: &Scene) -> Vec<(Fault, String)> {
    let boxes = Vec::from_iter(scene.shapes.iter().enumerate().filter(|(_, shape)| is_opaque_box(shape)));
    let mut earlier_texts: Vec<(&str, Edges)> = Vec::new();
    let mut faults = Vec::new();
    for (layer, shape) in scene.shapes.iter().enumerate() {
        let Some(Text { content, size, .. }) = text_of(shape) else { continue };
        let edges = shape.bounds();
        // A text's box has some room around its letters.
        let letters = (edges.0 + 1.0, edges.1 + 2.0, edges.2 - 1.0, edges.3 - 2.0);
        let (below, above) = boxes.split_at(boxes.partition_point(|(other, _)| *other < layer));
        let ground = below.iter().rfind(|(_, other)| overlap(other.bounds(), letters));
        let crosses_edge = ground.is_some_and(|(_, ground)| has_edge(ground) && !contains(ground.bounds(), letters));
        let checks = [
            (Fault::TooSmall, *size < 12.0, "is too small"),
            (Fault::Outside, !contains((0.0, 0.0, scene.width, scene.height), edges), "leaves the picture"),
            (Fault::Shortened, content.contains('…') && content != "…", "is shortened"),
            (Fault::Covered, above.iter().any(|(_, other)| overlap(other.bounds(), letters)), "is covered"),
            (Fault::CrossesEdge, crosses_edge, "crosses a box's edge"),
        ];
        for (fault, is_present, words) in checks {
            if is_present {
                faults.push((fault, format!("`{content}` {words}")));
            }
        }
        for (other, other_edges) in &earlier_texts {
            if overlap(*other_edges, edges) {
                faults.push((Fault::Overlaps, format!("`{other}` overlaps `{content}`")));
            }
        }
        earlier_texts.push((content, edges));
    }
    faults
}

fn is_opaque_box(shape: &Shape) -> bool {
    matches!(shape.form, Form::Rect { .. }) && shape.fill.is_some() && shape.opacity > 0.6
}

fn has_edge(shape: &Shape) -> bool {
    shape.stroke.is_some() || !matches!(shape.fill, Some(Role::Paper | Role::Raised))
}

fn overlap(a: Edges, b: Edges) -> bool {
    a.0 < b.2 && b.0 < a.2 && a.1 < b.3 && b.1 < a.3
}

fn contains(outer: Edges, inner: Edges) -> bool {
    outer.0 <= inner.0 && outer.1 <= inner.1 && inner.2 <= outer.2 && inner.3 <= outer.3
}
