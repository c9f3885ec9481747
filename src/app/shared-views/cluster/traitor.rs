//! The marks of traitors: a pill on each, two discs behind one with two faces, and on other nodes the face that they hear.

use super::frame::Frame;
use crate::rows::RowContext;
use netsplit_base::NodeId;
use netsplit_contract::byzantine::TraitorView;
use netsplit_contract::inspect::{NodeStatus, NodeView};
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::scene::{Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_sim::traitor::Behavior;
use netsplit_words as words;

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

/// Draws a rounded label on a node's upper edge that marks it as a traitor, or says which of a traitor's two versions (faces) it
/// hears. Draws nothing for other nodes, or if no wording fits.
pub(super) fn draw_pill(shapes: &mut Vec<Shape>, frame: &Frame<'_>, node: &NodeView, placement: Placement) {
    const MARGINS: f64 = 10.0;
    const RADIUS: f64 = 8.5;
    let Some(Pill { wordings, heard_face }) = pill_of(frame, node.id) else { return };
    let Some(at) = pill_center(frame, node, placement) else { return };
    let node_half_width = if node.client { placement.client_half_width() } else { placement.radius };
    let room_min = if placement.radius >= Placement::NAMED { 80.0 } else { 64.0 };
    let room = (node_half_width * PILL_RADII).max(room_min);
    let text_width = |text: &str| Shape::text(at, text, 12.0).bold().area().width;
    let Some(wording) = wordings.into_iter().find(|text| text_width(text) <= room) else { return };

    let width = text_width(&wording) + MARGINS;
    // A playground's client has its answer and the nearest server on its right.
    let leftward = if node.client && frame.options.is_playground { (width / 2.0 - node_half_width).max(0.0) } else { 0.0 };
    let wanted_x = (at.x - leftward).max(at.x.min(width / 2.0 + 2.0));
    let at = Point::new(wanted_x + inward_shift(frame, wanted_x, width, node_half_width), at.y);
    let text = Shape::text(at, wording, 12.0).bold();
    let pill = Shape::rect(at.by(-width / 2.0, -RADIUS), width, 2.0 * RADIUS, RADIUS);
    shapes.extend(match heard_face {
        Some(face) => [pill.filled(face_hue(face)), text.filled(Role::OnEpoch)],
        None => [pill.filled(Role::Paper).outlined(Role::Ink, 1.5), text],
    });
}

struct Pill {
    /// Longest first.
    wordings: Vec<String>,
    /// `None` on a traitor.
    heard_face: Option<u8>,
}

/// The wordings, longest first, that mark a node as a traitor or say which of a traitor's two versions (faces) it hears. `None`
/// for all other nodes.
fn pill_of(frame: &Frame<'_>, node: NodeId) -> Option<Pill> {
    let lang = frame.options.lang;
    if let Some(traitor) = frame.traitor(node) {
        let keys: &[&str] = match traitor.conduct {
            Behavior::Split(_) => &["traitor.pill.split", "traitor.pill.split.short", "traitor.pill"],
            _ => &["traitor.pill"],
        };
        let wordings = keys.iter().map(|key| words::word(lang, key).to_owned()).collect();
        return Some(Pill { wordings, heard_face: None });
    }
    let (_, face) = heard_face(frame, node)?;
    let number = face.to_string();
    let long = words::format(lang, "traitor.pill.hears", &[("n", &number)]);
    let short = words::format(lang, "traitor.pill.hears.short", &[("n", &number)]);
    Some(Pill { wordings: vec![long, short, number], heard_face: Some(face) })
}

/// The center of a pill at a node's upper edge. `None` if it would cover the node's name.
fn pill_center(frame: &Frame<'_>, node: &NodeView, Placement { center, radius }: Placement) -> Option<Point> {
    const Y_MIN: f64 = 10.0;
    const SINK_MAX: f64 = 4.0;
    const NAME_DISTANCE_MIN: f64 = 16.0;
    let lift = if node.status == NodeStatus::Paused {
        // The pause sign stays visible below the pill.
        12.0
    } else if node.client && frame.options.is_playground {
        // A playground has room for the pill above a client's icon.
        10.0
    } else if node.client || radius < Placement::TITLED {
        // On a client or a small node, the pill would cover the name.
        6.0
    } else {
        0.0
    };
    let top = center.y - radius;
    // At the upper edge of the stage, the pill moves down to stay whole.
    let y = (top - lift).max(Y_MIN).min(top + SINK_MAX);
    let name_rise = if node.client || radius < Placement::READ { 0.0 } else { 6.0 };
    if y + NAME_DISTANCE_MIN > center.y - name_rise {
        return None;
    }
    Some(Point::new(center.x, y))
}

/// The horizontal shift that keeps a pill centered at `x` on the stage. It is at most the pill's overhang over its node, so that
/// the pill stays on that node.
fn inward_shift(frame: &Frame<'_>, x: f64, pill_width: f64, node_half_width: f64) -> f64 {
    const MARGIN: f64 = 2.0;
    let reach = pill_width / 2.0 + MARGIN;
    let overhang = (reach - node_half_width).max(0.0);
    let x_on_stage = x.min(frame.options.width - reach).max(reach);
    (x_on_stage - x).clamp(-overhang, overhang)
}

/// Keeps labels off the pills of these nodes.
pub(super) fn reserve_pills(sheet: &mut Sheet, frame: &Frame<'_>, nodes: &[&NodeView]) {
    let mut shapes = Vec::new();
    for node in nodes.iter().filter(|node| frame.placement(node.id).radius >= Placement::LETTERED) {
        draw_pill(&mut shapes, frame, node, frame.placement(node.id));
    }
    for shape in &shapes {
        sheet.reserve(shape.area().inset(1.0));
    }
}

/// What the marks on a node say, for screen readers.
pub(super) fn label(frame: &Frame<'_>, node: NodeId) -> Option<String> {
    let lang = frame.options.lang;
    let names = frame.names;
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
    if pointed.is_some() {
        return pointed;
    }
    // Without pointing, a mark must be true of every traitor.
    let (traitor, face) = split.next()?;
    if split.all(|(_, other_face)| other_face == face) { Some((traitor, face)) } else { None }
}
