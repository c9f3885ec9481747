//! What makes a text unreadable. The check sees only the finished scene.

use super::scenes::text_of;
use netsplit::drawing::scene::{Form, Role, Scene, Shape, Text};

/// Left, top, right and bottom.
type Edges = (f64, f64, f64, f64);

/// Asserts that no text has a fault. `what` names the picture in the message.
#[track_caller]
pub(crate) fn assert_legible(scene: &Scene, what: &str) {
    let faults = text_faults(scene);
    assert!(faults.is_empty(), "{what}, {} x {}: {}", scene.width, scene.height, faults.join("; "));
}

/// Asserts that all shapes stay on the stage, and that all texts are legible and without placeholders.
#[track_caller]
pub(crate) fn assert_fits(scene: &Scene, what: &str) {
    assert_legible(scene, what);
    let (width, height) = (scene.width, scene.height);
    for shape in &scene.shapes {
        let (left, top, right, bottom) = shape.bounds();
        let what = format!("{what}, {width} x {height}: {:?}", shape.form);
        assert!(left >= -0.5 && right <= width + 0.5 && top >= -0.5 && bottom <= height + 0.5, "{what}");
        assert!(!matches!(&shape.form, Form::Text(text) if text.content.contains('{')), "{what}");
    }
}

/// A sentence for each fault of each text.
pub(crate) fn text_faults(scene: &Scene) -> Vec<String> {
    let mut faults = Vec::new();
    for (n, shape) in scene.shapes.iter().enumerate() {
        let Some(Text { content, size, .. }) = text_of(shape) else { continue };
        let (edges, (below, above)) = (shape.bounds(), (&scene.shapes[..n], &scene.shapes[n + 1..]));
        // A text's box has some room around its letters.
        let letters = (edges.0 + 1.0, edges.1 + 2.0, edges.2 - 1.0, edges.3 - 2.0);
        let is_met = |other: &&Shape| is_opaque_box(other) && overlap(other.bounds(), letters);
        let checks = [
            (*size < 12.0, "is too small"),
            (!contains((0.0, 0.0, scene.width, scene.height), edges), "leaves the picture"),
            (content.contains('…') && content != "…", "is shortened"),
            (above.iter().any(|other| is_met(&other)), "is covered"),
            (
                below.iter().rfind(is_met).is_some_and(|it| has_edge(it) && !contains(it.bounds(), letters)),
                "crosses a box's edge",
            ),
        ];
        faults.extend(checks.iter().filter(|(holds, _)| *holds).map(|(_, fault)| format!("`{content}` {fault}")));
        let others = above.iter().filter(|other| text_of(other).is_some() && overlap(other.bounds(), edges)).filter_map(text_of);
        faults.extend(others.map(|other| format!("`{content}` overlaps `{}`", other.content)));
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
