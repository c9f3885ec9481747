//! What makes a text unreadable. The check sees only the finished scene.

use netsplit::drawing::geometry::Point;
use netsplit::drawing::scene::{Form, Role, Scene, Shape, Text};

/// Left, top, right and bottom.
type Edges = (f64, f64, f64, f64);

pub(super) fn text_of(shape: &Shape) -> Option<&Text> {
    if let Form::Text(text) = &shape.form { Some(text).filter(|text| !text.content.trim().is_empty()) } else { None }
}

/// A sentence for each fault of each text.
pub(super) fn of(scene: &Scene) -> Vec<String> {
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

#[test]
fn each_fault_is_found() {
    let text = |x, content, size| Shape::text(Point::new(x, 50.0), content, size);
    let bar = || Shape::rect(Point::new(50.0, 0.0), 50.0, 100.0, 0.0).filled(Role::Ink);
    let found = |shapes: &[Shape]| of(&Scene { shapes: shapes.to_vec(), ..Scene::new(100.0, 100.0, "") }).join("; ");
    assert_eq!(found(&[bar(), text(25.0, "S1", 12.0), text(75.0, "S2", 12.0)]), "");
    assert_eq!(found(&[text(50.0, "S1", 11.0)]), "`S1` is too small");
    assert_eq!(found(&[text(99.0, "S1", 12.0)]), "`S1` leaves the picture");
    assert_eq!(found(&[text(50.0, "no-…", 12.0)]), "`no-…` is shortened");
    assert_eq!(found(&[text(50.0, "S1", 12.0), bar()]), "`S1` is covered");
    assert_eq!(found(&[bar(), text(50.0, "S1", 12.0)]), "`S1` crosses a box's edge");
    assert_eq!(found(&[text(50.0, "S1", 12.0), text(55.0, "S2", 12.0)]), "`S1` overlaps `S2`");
}
