//! One node: its circle, timer and state.

use super::frame::Frame;
use super::{inscription, program, traitor};
use crate::contract::inspect::{Fill, NodeStatus, NodeView, RoleView};
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{direction_at, octagon};
use crate::drawing::layout::Placement;
use crate::drawing::marks::{crash_marks, draw_pause, pause_badge, skew_badge};
use crate::drawing::scene::{Dash, Role, Scene, Shape};
use crate::drawing::selectable::Selectable;
use crate::words;

const ELEVEN_O_CLOCK: f64 = 11.0 / 12.0;

/// Draws a node where it stands.
pub(super) fn draw(scene: &mut Scene, input: &Frame<'_>, node: &NodeView, placement: Placement) {
    // A traitor is a dark disc, whatever its role.
    let dark = input.traitor(node.id).map(|_| NodeView { role: RoleView { fill: Fill::Solid, ..node.role }, ..node.clone() });
    let node = dark.as_ref().unwrap_or(node);
    // The hue of an epoch would have no explanation.
    let plain = input.counts_messages().then(|| NodeView { epoch: None, ..node.clone() });
    let node = plain.as_ref().unwrap_or(node);
    let mut shapes = Vec::new();
    let named = placement.radius >= Placement::NAMED;
    // A walkthrough's callout may be about the ring, in a window of any size.
    let has_ring = named || input.options.callout_elsewhere;
    if has_ring && !input.hides_routine() && matches!(node.status, NodeStatus::Running | NodeStatus::Paused) {
        draw_timer(&mut shapes, input, node, placement);
    }
    if let Some(traitor) = input.traitor(node.id).filter(|_| !is_down(node)) {
        traitor::draw_faces(&mut shapes, input, traitor);
    }
    let first = shapes.len();
    draw_body(&mut shapes, input, node, placement);
    if is_down(node) {
        shapes[first..].iter_mut().for_each(|shape| shape.opacity *= 0.7);
        // Faint, but nothing shines through it.
        shapes.insert(first, body(node, placement, placement.radius).filled(Role::Paper));
    }
    if node.status == NodeStatus::Crashed {
        shapes.extend(crash_marks(placement, if node.client { placement.client_half_width() - placement.radius } else { 0.0 }));
    }
    if !named && node.status == NodeStatus::Paused {
        draw_pause(&mut shapes, placement.center, (placement.radius * 0.4).max(2.0), role_ink(node));
    } else if placement.radius >= Placement::LETTERED {
        inscription::draw(&mut shapes, input, node, placement);
    }
    if named {
        draw_badges(&mut shapes, node, placement);
    }
    if placement.radius >= Placement::LETTERED {
        traitor::draw_pill(&mut shapes, input, node, placement);
    }
    // The rings pass beneath the epoch's capsule.
    draw_pointed(scene, input, node, placement);
    let strength = input.strength(node.id);
    for shape in shapes {
        // Lines must not show through a dimmed node or its capsule.
        if strength < 1.0 && shape.fill.is_some() && shape.stroke.is_some() {
            scene.push(Shape { stroke: None, id: None, label: None, ..shape.clone() }.filled(Role::Paper));
        }
        scene.push(shape.faded(strength));
    }
}

/// Crashed or not yet started, so the node's state is stale or empty.
pub(super) fn is_down(node: &NodeView) -> bool {
    matches!(node.status, NodeStatus::Crashed | NodeStatus::NotStarted)
}

/// The text color that is legible on a node's fill.
pub(super) fn role_ink(node: &NodeView) -> Role {
    if node.role.fill == Fill::Solid && !is_down(node) { Role::OnEpoch } else { Role::Ink }
}

/// The color of what shows a node's epoch; `Line` where there is none.
pub(super) fn hue(node: &NodeView) -> Role {
    node.epoch.filter(|&epoch| epoch > 0).map_or(Role::Line, Role::epoch)
}

fn body(node: &NodeView, placement: Placement, radius: f64) -> Shape {
    let c = placement.center;
    if node.status == NodeStatus::Halted {
        Shape::polygon(octagon(c, radius * 1.04))
    } else if node.client {
        let half = placement.client_half_width() + radius - placement.radius;
        Shape::rect(c.by(-half, -radius), half * 2.0, radius * 2.0, radius * 0.42)
    } else if node.role.fill == Fill::Diamond {
        Shape::polygon((0..4).map(|i| c.along(direction_at(f64::from(i) / 4.0), radius + (radius * 0.3).min(9.0))).collect())
    } else {
        Shape::circle(c, radius)
    }
}

/// A node for screen readers, with what it stores and its latest requests.
pub(super) fn label(frame: &Frame<'_>, node: &NodeView) -> String {
    let lang = frame.options.lang;
    let mut parts = vec![words::node_label(lang, node, &frame.names)];
    // In a crowd, only the node that the reader is at: a thousand sentences would slow down playback.
    if let Some(run) = frame.run.filter(|_| !frame.is_crowd() || frame.is_highlighted(Selectable::Node(node.id))) {
        let stored = run.stored(node.id);
        parts.extend(words::stage::stored(lang, &stored, &frame.names));
        parts.extend(words::stage::copies(lang, &stored).filter(|_| node.status == NodeStatus::Running));
        if let Some(write) = stored.acknowledged.as_ref().filter(|_| !node.client && node.status == NodeStatus::Running) {
            let [long, _] = words::stage::acknowledged(lang, write, &frame.names);
            parts.push(long);
        }
        parts.extend(stored.remarks.iter().map(|remark| words::stage::remark(lang, remark, &frame.names).swap_remove(0)));
        for operation in run.latest_operations(node.id) {
            let [_, short] = words::stage::result(lang, run, &operation, 0);
            parts.push(short);
        }
    }
    parts.extend(frame.program.into_iter().flat_map(|facts| program::cards::phrases(frame, facts, node)));
    parts.extend(traitor::label(frame, node.id));
    parts.join(", ")
}

fn draw_body(shapes: &mut Vec<Shape>, input: &Frame<'_>, node: &NodeView, placement: Placement) {
    let halted = node.status == NodeStatus::Halted;
    let is_traitor = input.traitor(node.id).is_some();
    let dash = outline_dash(input, node);
    let outline = if halted {
        Role::Violated
    } else if is_traitor {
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
    let body = body(node, placement, placement.radius).filled(fill).stroked(outline, width, dash);
    shapes.push(input.actors().named(body, Selectable::Node(node.id), || label(input, node)));
    if node.role.fill == Fill::Half && !is_down(node) {
        let part = if node.client { self::body(node, placement, placement.radius) } else { half(placement) };
        shapes.push(part.filled(outline).faded(if placement.radius >= Placement::LETTERED { 0.2 } else { 1.0 }));
    }
}

/// Dashed for a learner or a node that has not started, and dotted for a server outside the configuration.
fn outline_dash(frame: &Frame<'_>, node: &NodeView) -> Dash {
    match frame.members.as_ref().filter(|members| !node.client && !members.is_voter(node.id)) {
        _ if node.status == NodeStatus::NotStarted => Dash::Dashed,
        Some(members) if members.learners.contains(&node.id) => Dash::Dashed,
        Some(_) => Dash::Dotted,
        None => Dash::Solid,
    }
}

/// The lower half of a node's circle.
fn half(placement: Placement) -> Shape {
    Shape::polygon(
        (0..=24).map(|i| placement.center.along(direction_at(0.25 + 0.5 * i as f64 / 24.0), placement.radius - 1.0)).collect(),
    )
}

/// Steps in which the ring runs out with reduced motion: it hops, as messages do.
const RING_STEPS: f64 = 4.0;
/// How far a pulse goes beyond the ring.
const PULSE: f64 = 9.0;

/// The main timer: a ring that runs out, clockwise from twelve. A new role lets it pulse once.
fn draw_timer(shapes: &mut Vec<Shape>, input: &Frame<'_>, node: &NodeView, placement: Placement) {
    let Some(timer) = node.timers.iter().find(|timer| timer.main) else { return };
    let whole = timer.due_us.saturating_sub(timer.set_us).max(1) as f64;
    let mut left = ((timer.due_us as f64 - input.now_us) / whole).clamp(0.0, 1.0);
    if input.options.reduced_motion {
        left = (left * RING_STEPS).ceil() / RING_STEPS;
    }
    let radius = placement.radius + if placement.radius >= Placement::NAMED { 6.0 } else { 3.5 };
    if node.client {
        return;
    }
    if let Some((_, part)) = input.pulses.iter().find(|(id, _)| *id == node.id) {
        shapes.push(Shape::circle(placement.center, radius + PULSE * part).outlined(hue(node), 3.0).faded(1.0 - part));
    }
    if left < 0.004 {
        return;
    }
    let ring = if left > 0.996 {
        Shape::circle(placement.center, radius)
    } else {
        Shape::arc(placement.center, radius, 1.0 - left, 1.0)
    };
    shapes.push(ring.outlined(Role::Line, 2.5));
}

/// Paused: two bars at eleven o'clock. Slow: a queue at the left. Skewed: a dial at one.
fn draw_badges(shapes: &mut Vec<Shape>, node: &NodeView, placement: Placement) {
    let c = placement.center;
    let half_width = if node.client { placement.client_half_width() } else { placement.radius };
    if node.status == NodeStatus::Paused {
        let at = c.by(placement.radius - half_width, 0.0).along(direction_at(ELEVEN_O_CLOCK), placement.radius + 2.0);
        shapes.extend(pause_badge(at, 9.5));
    }
    if let Some((waiting, most)) = node.queue {
        let (width, height) = (8.0, placement.radius * 1.3);
        let at = c.by(-half_width - 20.0, -height / 2.0);
        let full = height * (waiting.min(most) as f64 / most.max(1) as f64);
        shapes.push(Shape::rect(at, width, height, 2.0).filled(Role::Raised).outlined(Role::Ink, 1.0));
        shapes.push(Shape::rect(at.by(0.0, height - full), width, full, 0.0).filled(Role::Ink));
    }
    if node.wall_skew_us.unsigned_abs() >= 1_000 && node.status != NodeStatus::Crashed {
        let at = c.by(half_width - placement.radius, 0.0).along(direction_at(1.0 / 12.0), placement.radius + 2.0);
        shapes.extend(skew_badge(at, 8.5, node.wall_skew_us));
    }
}

/// Selection: ink, 3 wide. Focus: ink, 2 wide, with a gap of 2. Pointer: a hairline.
fn draw_pointed(scene: &mut Scene, input: &Frame<'_>, node: &NodeView, placement: Placement) {
    let object = Selectable::Node(node.id);
    let selected = input.is_selected(object);
    // Around small and bare nodes the rings stay close.
    let near = if placement.radius >= Placement::NAMED && !node.client && !input.is_bare(node) { 0.0 } else { -5.0 };
    let mut ring =
        |by: f64, role: Role, width: f64| scene.push(body(node, placement, placement.radius + by).outlined(role, width));
    let away = |by: f64| by + near;
    if selected {
        ring(away(9.5), Role::Ink, 3.0);
    } else if input.is_hovered(object) {
        ring(away(9.5), Role::Line, 1.5);
    }
    if input.is_focused(object) {
        ring(away(if selected { 14.0 } else { 11.0 }), Role::Ink, 2.0);
    }
}
