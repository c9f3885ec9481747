//! The marks of traitors: a pill on each, two discs behind one with two faces, and on other nodes the face that they hear.

use super::frame::Frame;
use crate::base::NodeId;
use crate::contract::byzantine::TraitorView;
use crate::contract::inspect::{NodeStatus, NodeView};
use crate::drawing::geometry::Point;
use crate::drawing::layout::Placement;
use crate::drawing::scene::{Role, Shape};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::Sheet;
use crate::sim::traitor::Behavior;
use crate::view::rows::RowContext;
use crate::words;

/// The widest text of a pill, in radii of its node.
const PILL_RADII: f64 = 2.2;

/// The color of face 1 or 2.
pub(super) fn face_hue(face: u8) -> Role {
    Role::epoch(u64::from(face) + 1)
}

/// The side of a traitor on which each face is, toward the servers that hear it: -1 for the left, 1 for the right.
pub(super) fn face_sides(frame: &Frame<'_>, traitor: NodeId) -> [f64; 2] {
    let Some(Behavior::Split(audience)) = frame.traitor(traitor).map(|traitor| &traitor.conduct) else { return [-1.0, 1.0] };
    let x = |node: &NodeId| frame.placements[node.index()].center.x;
    let offset: f64 = audience.iter().filter(|node| node.0 < frame.cluster().servers).map(|node| x(node) - x(&traitor)).sum();
    if offset < -1.0 { [1.0, -1.0] } else { [-1.0, 1.0] }
}

/// Draws two faces, which show on both sides of the traitor's disc.
pub(super) fn draw_faces(shapes: &mut Vec<Shape>, frame: &Frame<'_>, traitor: &TraitorView) {
    let Placement { center, radius } = frame.placements[traitor.node.index()];
    if matches!(traitor.conduct, Behavior::Split(_)) {
        for (face, side) in (1..).zip(face_sides(frame, traitor.node)) {
            shapes.push(Shape::circle(center.by(side * (radius * 0.4).min(14.0), 0.0), radius).filled(face_hue(face)));
        }
    }
}

/// Draws a pill on the upper edge of a traitor, or of a node that hears one of two faces.
pub(super) fn draw_pill(shapes: &mut Vec<Shape>, frame: &Frame<'_>, node: &NodeView, placement: Placement) {
    let lang = frame.options.lang;
    let (wordings, face) = match (frame.traitor(node.id), heard_face(frame, node.id)) {
        (Some(traitor), _) if matches!(traitor.conduct, Behavior::Split(_)) => (
            ["traitor.pill.split", "traitor.pill.split.short", "traitor.pill"]
                .map(|key| words::word(lang, key).to_owned())
                .into(),
            None,
        ),
        (Some(_), _) => (vec![words::word(lang, "traitor.pill").to_owned()], None),
        (None, Some((_, face))) => {
            let text = |key| words::format(lang, key, &[("n", &face.to_string())]);
            (vec![text("traitor.pill.hears"), text("traitor.pill.hears.short"), face.to_string()], Some(face))
        }
        (None, None) => return,
    };
    let half_width = if node.client { placement.client_half_width() } else { placement.radius };
    // On a client or a small node, the pill would cover the name.
    let lift = if node.client || placement.radius < Placement::TITLED { 6.0 } else { 0.0 };
    // The pause sign stays visible below the pill.
    let lift = if node.status == NodeStatus::Paused { 12.0 } else { lift };
    let top = placement.center.y - placement.radius;
    // At the upper edge of the stage, the pill moves down to stay whole, unless it would cover the name there.
    let at = Point::new(placement.center.x, (top - lift).max(10.0).min(top + 4.0));
    if at.y + 16.0 > placement.center.y - if node.client || placement.radius < Placement::READ { 0.0 } else { 6.0 } {
        return;
    }
    let least = if placement.radius >= Placement::NAMED { 80.0 } else { 64.0 };
    let mut measured = wordings.into_iter().map(|text| (Shape::text(at, text.clone(), 12.0).bold().area().width, text));
    let Some((width, wording)) = measured.find(|(width, _)| *width <= (half_width * PILL_RADII).max(least)) else { return };
    let width = width + 10.0;
    // At the left or right edge, it moves inward as far as it overhangs its node.
    let (margin, overhang) = (width / 2.0 + 2.0, (width / 2.0 + 2.0 - half_width).max(0.0));
    let at = at.by((at.x.min(frame.options.width - margin).max(margin) - at.x).clamp(-overhang, overhang), 0.0);
    let text = Shape::text(at, wording, 12.0).bold();
    let pill = Shape::rect(Point::new(at.x - width / 2.0, at.y - 8.5), width, 17.0, 8.5);
    shapes.extend(match face {
        Some(face) => [pill.filled(face_hue(face)), text.filled(Role::OnEpoch)],
        None => [pill.filled(Role::Paper).outlined(Role::Ink, 1.5), text],
    });
}

/// Keeps labels off the pills of these nodes.
pub(super) fn reserve_pills(sheet: &mut Sheet, frame: &Frame<'_>, nodes: &[&NodeView]) {
    let mut shapes = Vec::new();
    for node in nodes.iter().filter(|node| frame.placements[node.id.index()].radius >= Placement::LETTERED) {
        draw_pill(&mut shapes, frame, node, frame.placements[node.id.index()]);
    }
    shapes.iter().for_each(|shape| sheet.reserve(shape.area().inset(1.0)));
}

/// What the marks on a node say, for screen readers.
pub(super) fn label(frame: &Frame<'_>, node: NodeId) -> Option<String> {
    let (lang, names) = (frame.options.lang, frame.names);
    if let Some(traitor) = frame.traitor(node) {
        return Some(RowContext { lang, names }.behavior_sentence(traitor));
    }
    let (traitor, face) = heard_face(frame, node)?;
    let traitor = words::node_name(lang, traitor, names.nodes);
    Some(words::format(lang, "traitor.hears", &[("n", &face.to_string()), ("node", &traitor)]))
}

/// A traitor with two faces, and the face (1 or 2) that a node hears. Of several such traitors, the one that is pointed at.
pub(super) fn heard_face(frame: &Frame<'_>, node: NodeId) -> Option<(NodeId, u8)> {
    let mut split = frame.traitors.iter().filter_map(|traitor| match &traitor.conduct {
        Behavior::Split(audience) => Some((traitor.node, 1 + u8::from(audience.contains(&node)))),
        _ => None,
    });
    let pointed = split.clone().find(|(traitor, _)| frame.is_highlighted(Selectable::Node(*traitor)));
    // Without pointing, a mark must be true of every traitor.
    pointed.or_else(|| split.next().filter(|(_, first)| split.all(|(_, face)| face == *first)))
}
