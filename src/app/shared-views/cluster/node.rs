//! One node: its circle, timer and state.

use super::frame::Frame;
use super::{inscription, program, traitor};
use netsplit_contract::inspect::{Fill, NodeStatus, NodeView};
use netsplit_contract::run::Run;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::node::{BADGE_TURNS, Contour, level, time_ring};
use netsplit_drawing::scene::{Dash, Role, Scene, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_words as words;

/// Draws a node where it stands.
pub(super) fn draw(scene: &mut Scene, frame: &Frame<'_>, node: &NodeView, placement: Placement) {
    let restyled = restyled(frame, node);
    let node = restyled.as_ref().unwrap_or(node);
    let shapes = node_shapes(frame, node, placement);
    // The rings pass beneath the epoch's capsule.
    draw_highlight_rings(scene, frame, node, placement);
    let strength = frame.strength(node.id);
    for shape in shapes {
        // Lines must not show through a dimmed node or its capsule.
        if strength < 1.0 && shape.fill.is_some() && shape.stroke.is_some() {
            scene.push(Shape { stroke: None, id: None, label: None, ..shape.clone() }.filled(Role::Paper));
        }
        scene.push(shape.faded(strength));
    }
}

/// A copy of a node that is drawn differently from its state. `None` for all others, which need no copy.
fn restyled(frame: &Frame<'_>, node: &NodeView) -> Option<NodeView> {
    let is_traitor = frame.traitor(node.id).is_some();
    if !is_traitor && !frame.counts_messages() {
        return None;
    }
    let mut node = node.clone();
    // A traitor is a dark disc, whatever its role.
    if is_traitor {
        node.role.fill = Fill::Solid;
    }
    // A picture that compares message counts names no epochs, so their hues would go unexplained.
    if frame.counts_messages() {
        node.epoch = None;
    }
    Some(node)
}

/// A node's shapes from bottom to top: timer, faces, body, text and badges. A smaller node has fewer of them.
fn node_shapes(frame: &Frame<'_>, node: &NodeView, placement: Placement) -> Vec<Shape> {
    const DOWN_STRENGTH: f64 = 0.7;
    let mut shapes = Vec::new();
    let named = placement.radius >= Placement::NAMED;
    // A walkthrough's callout may be about the ring, in a window of any size.
    let has_ring = named || frame.options.callout_elsewhere;
    if has_ring && !frame.hides_routine() && matches!(node.status, NodeStatus::Running | NodeStatus::Paused) {
        draw_timer(&mut shapes, frame, node, placement);
    }
    if let Some(traitor) = frame.traitor(node.id)
        && !is_down(node)
    {
        traitor::draw_faces(&mut shapes, frame, traitor);
    }
    let first = shapes.len();
    draw_body(&mut shapes, frame, node, placement);
    if is_down(node) {
        for shape in &mut shapes[first..] {
            shape.opacity *= DOWN_STRENGTH;
        }
        // Faint, but nothing shines through it.
        shapes.insert(first, contour(node).shape(placement.area(), 0.0).filled(Role::Paper));
    }
    // The badges make way for a role.
    let turns = if named && inscription::has_role_on_top(frame, node, placement) { 1.9 * BADGE_TURNS } else { BADGE_TURNS };
    let mut marks = contour(node).status_marks(placement.area(), node.status, turns);
    // The hatching lies beneath the texts.
    if node.status == NodeStatus::Crashed {
        shapes.append(&mut marks);
    }
    inscription::draw(&mut shapes, frame, node, placement);
    shapes.append(&mut marks);
    if named {
        draw_queue(&mut shapes, node, placement);
    }
    if (named || node.client) && node.status != NodeStatus::Crashed {
        shapes.extend(contour(node).skew_marks(placement.area(), node.wall_skew_us, turns));
    }
    if placement.radius >= Placement::LETTERED {
        traitor::draw_pill(&mut shapes, frame, node, placement);
    }
    shapes
}

/// Crashed or not yet started, so the node's state is stale or empty.
pub(super) fn is_down(node: &NodeView) -> bool {
    matches!(node.status, NodeStatus::Crashed | NodeStatus::NotStarted)
}

/// Whether a node is a solid disc, as a running leader is.
pub(super) fn is_filled(node: &NodeView) -> bool {
    node.role.fill == Fill::Solid && !is_down(node)
}

/// The text color that is legible on a node's fill.
pub(super) fn role_ink(node: &NodeView) -> Role {
    if is_filled(node) { Role::OnEpoch } else { Role::Ink }
}

/// The color of what shows a node's epoch; `Line` where there is none.
pub(super) fn hue(node: &NodeView) -> Role {
    node.epoch.filter(|&epoch| epoch > 0).map_or(Role::Line, Role::epoch)
}

fn contour(node: &NodeView) -> Contour {
    if node.status == NodeStatus::Halted {
        Contour::Octagon
    } else if node.role.fill == Fill::Diamond && !node.client {
        Contour::Diamond
    } else {
        Contour::Circle
    }
}

/// Describes a node for screen readers, with what it stores and its latest requests.
pub(super) fn label(frame: &Frame<'_>, node: &NodeView) -> String {
    let lang = frame.options.lang;
    let mut parts = vec![words::node_label(lang, node, &frame.names)];
    // In a large cluster, only a highlighted node gets details, because a thousand sentences would slow down playback.
    let is_detailed = !frame.is_crowd() || frame.is_highlighted(Selectable::Node(node.id));
    if is_detailed && let Some(run) = frame.run {
        add_data_phrases(&mut parts, frame, run, node);
    }
    if let Some(facts) = frame.program {
        parts.extend(program::cards::phrases(frame, facts, node));
    }
    parts.extend(traitor::label(frame, node.id));
    parts.join(", ")
}

/// Adds the contents of a node's notes for screen readers: its items, its remarks and its latest results.
fn add_data_phrases(parts: &mut Vec<String>, frame: &Frame<'_>, run: &dyn Run, node: &NodeView) {
    let lang = frame.lang();
    let stored = run.stored(node.id);
    parts.extend(words::stage::stored(lang, &stored, &frame.names));
    if node.status == NodeStatus::Running {
        parts.extend(words::stage::copies(lang, &stored));
        if !node.client
            && let Some(write) = &stored.acknowledged
        {
            let [long, _] = words::stage::acknowledged(lang, write, &frame.names);
            parts.push(long);
        }
    }
    for remark in &stored.remarks {
        let longest = words::stage::remark(lang, remark, &frame.names).swap_remove(0);
        parts.push(longest);
    }
    for operation in run.latest_operations(node.id) {
        let [_, short] = words::stage::result(lang, run, &operation, 0);
        parts.push(short);
    }
}

/// Draws the selectable shape of a node, whose fill tells its role and whose color tells its epoch.
fn draw_body(shapes: &mut Vec<Shape>, frame: &Frame<'_>, node: &NodeView, placement: Placement) {
    let halted = node.status == NodeStatus::Halted;
    let is_traitor = frame.traitor(node.id).is_some();
    let dash = outline_dash(frame, node);
    let outline = if halted {
        Role::Violated
    } else if is_traitor || (node.client && node.epoch.is_none() && !is_down(node)) {
        Role::Ink
    } else if node.epoch.is_none() || node.status == NodeStatus::Crashed || dash == Dash::Dotted {
        Role::Muted
    } else {
        hue(node)
    };
    let fill = match node.role.fill {
        _ if is_down(node) => Role::Paper,
        _ if is_traitor => Role::Ink,
        Fill::Solid if node.epoch.is_some() => hue(node),
        Fill::Solid => Role::Muted,
        Fill::Half | Fill::Outline | Fill::Diamond => Role::Paper,
    };
    let width = if halted {
        4.0
    } else if node.client || placement.radius < Placement::LETTERED {
        1.5
    } else {
        2.0
    };
    let body = contour(node).shape(placement.area(), 0.0).filled(fill).stroked(outline, width, dash);
    shapes.push(frame.actors().named(body, Selectable::Node(node.id), || label(frame, node)));
    if node.role.fill == Fill::Half && !is_down(node) {
        let half = level(Placement { radius: placement.radius - 1.0, ..placement }, 0.5);
        shapes.push(half.filled(outline).faded(if placement.radius >= Placement::LETTERED { 0.2 } else { 1.0 }));
    }
}

/// Dashed for a learner or a node that has not started, and dotted for a server outside the configuration.
fn outline_dash(frame: &Frame<'_>, node: &NodeView) -> Dash {
    if node.status == NodeStatus::NotStarted {
        return Dash::Dashed;
    }
    let Some(members) = &frame.members else { return Dash::Solid };
    if node.client || members.is_voter(node.id) {
        Dash::Solid
    } else if members.learners.contains(&node.id) {
        Dash::Dashed
    } else {
        Dash::Dotted
    }
}

/// How far a pulse goes beyond the ring.
const PULSE: f64 = 9.0;

/// The main timer: a ring that runs out, clockwise from twelve. A new role lets it pulse once.
fn draw_timer(shapes: &mut Vec<Shape>, frame: &Frame<'_>, node: &NodeView, placement: Placement) {
    let Some(timer) = node.timers.iter().find(|timer| timer.main && !node.client) else { return };
    let radius = placement.radius + if placement.radius >= Placement::NAMED { 6.0 } else { 3.5 };
    if let Some((_, part)) = frame.pulses.iter().find(|(id, _)| *id == node.id) {
        shapes.push(Shape::circle(placement.center, radius + PULSE * part).outlined(hue(node), 3.0).faded(1.0 - part));
    }
    // Beside a grid, a ring always means the election timeout, which a leader does not have.
    if frame.has_grid() && is_filled(node) {
        return;
    }
    let left = (timer.due_us as f64 - frame.now_us) / timer.due_us.saturating_sub(timer.set_us).max(1) as f64;
    if left > 0.0 {
        let width = if frame.table().is_some() { 4.0 } else { 2.5 };
        shapes.push(time_ring(placement.center, radius, left, frame.options).outlined(Role::Line, width));
    }
}

/// Draws the queue of a slow node at its left.
fn draw_queue(shapes: &mut Vec<Shape>, node: &NodeView, placement: Placement) {
    const WIDTH: f64 = 8.0;
    let Some((waiting, most)) = node.queue else { return };
    let height = placement.radius * 1.3;
    let at = placement.center.by(-placement.radius - 20.0, -height / 2.0);
    let full = height * (waiting.min(most) as f64 / most.max(1) as f64);
    shapes.push(Shape::rect(at, WIDTH, height, 2.0).filled(Role::Raised).outlined(Role::Ink, 1.0));
    shapes.push(Shape::rect(at.by(0.0, height - full), WIDTH, full, 0.0).filled(Role::Ink));
}

/// Draws a thick ring around a selected node or a thin one around a hovered node, and an outer ring for the keyboard focus.
fn draw_highlight_rings(scene: &mut Scene, frame: &Frame<'_>, node: &NodeView, placement: Placement) {
    const SELECTION_DISTANCE: f64 = 9.5;
    let object = Selectable::Node(node.id);
    let selected = frame.is_selected(object);
    // Only a large server needs room for its timer ring and badges. Around other nodes, the rings move inward.
    let near = if placement.radius >= Placement::NAMED && !node.client && !frame.is_bare(node) { 0.0 } else { -5.0 };
    let ring = |distance: f64| contour(node).shape(placement.area(), distance + near);
    if selected {
        scene.push(ring(SELECTION_DISTANCE).outlined(Role::Ink, 3.0));
    } else if frame.is_hovered(object) {
        scene.push(ring(SELECTION_DISTANCE).outlined(Role::Line, 1.5));
    }
    if frame.is_focused(object) {
        let distance = if selected { 14.0 } else { 11.0 };
        scene.push(ring(distance).outlined(Role::Ink, 2.0));
    }
}
