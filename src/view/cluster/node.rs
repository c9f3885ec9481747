//! One node: its circle, timer and state.

use super::frame::Frame;
use super::{inscription, program, traitor};
use netsplit_contract::inspect::{Fill, NodeStatus, NodeView};
use netsplit_contract::run::Run;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{direction_at, octagon};
use netsplit_drawing::layout::Placement;
use netsplit_drawing::marks::{crash_marks, draw_pause, pause_badge, skew_badge};
use netsplit_drawing::scene::{Dash, Role, Scene, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_words as words;

const ONE_O_CLOCK: f64 = 1.0 / 12.0;
const ELEVEN_O_CLOCK: f64 = 11.0 / 12.0;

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
        shapes.insert(first, body(node, placement, placement.radius).filled(Role::Paper));
    }
    if node.status == NodeStatus::Crashed {
        shapes.extend(crash_marks(placement, if node.client { placement.client_half_width() - placement.radius } else { 0.0 }));
    }
    if !named && node.status == NodeStatus::Paused {
        draw_pause(&mut shapes, placement.center, (placement.radius * 0.4).max(2.0), role_ink(node));
    } else if placement.radius >= Placement::LETTERED {
        inscription::draw(&mut shapes, frame, node, placement);
    }
    if named {
        draw_badges(&mut shapes, frame, node, placement);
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

/// A node's unstyled outline: an octagon if it has halted, a rounded box for a client, or else its role's diamond or circle. A
/// `radius` larger than the placement's gives a ring around the node.
fn body(node: &NodeView, placement: Placement, radius: f64) -> Shape {
    let center = placement.center;
    if node.status == NodeStatus::Halted {
        Shape::polygon(octagon(center, radius * 1.04))
    } else if node.client {
        let half = placement.client_half_width() + radius - placement.radius;
        Shape::rect(center.by(-half, -radius), half * 2.0, radius * 2.0, radius * 0.42)
    } else if node.role.fill == Fill::Diamond {
        Shape::polygon((0..4).map(|i| center.along(direction_at(f64::from(i) / 4.0), radius + (radius * 0.3).min(9.0))).collect())
    } else {
        Shape::circle(center, radius)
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
    shapes.push(frame.actors().named(body, Selectable::Node(node.id), || label(frame, node)));
    if node.role.fill == Fill::Half && !is_down(node) {
        let part = if node.client { self::body(node, placement, placement.radius) } else { half(placement) };
        shapes.push(part.filled(outline).faded(if placement.radius >= Placement::LETTERED { 0.2 } else { 1.0 }));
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

/// The lower half of a node's circle, which is shaded to mark a role such as candidate.
fn half(Placement { center, radius }: Placement) -> Shape {
    const SEGMENTS: u32 = 24;
    const THREE_O_CLOCK: f64 = 0.25;
    let turns = (0..=SEGMENTS).map(|n| THREE_O_CLOCK + 0.5 * f64::from(n) / f64::from(SEGMENTS));
    Shape::polygon(turns.map(|turns| center.along(direction_at(turns), radius - 1.0)).collect())
}

/// Steps in which the ring runs out with reduced motion: it hops, as messages do.
const RING_STEPS: f64 = 4.0;
/// How far a pulse goes beyond the ring.
const PULSE: f64 = 9.0;

/// The main timer: a ring that runs out, clockwise from twelve. A new role lets it pulse once.
fn draw_timer(shapes: &mut Vec<Shape>, frame: &Frame<'_>, node: &NodeView, placement: Placement) {
    const NEARLY_EMPTY: f64 = 0.004;
    const NEARLY_FULL: f64 = 0.996;
    // In a walkthrough, a ring always means the election timeout, which a leader does not have.
    if node.client || (frame.table().is_some() && is_filled(node)) {
        return;
    }
    let Some(timer) = node.timers.iter().find(|timer| timer.main) else { return };
    let whole = timer.due_us.saturating_sub(timer.set_us).max(1) as f64;
    let mut left = ((timer.due_us as f64 - frame.now_us) / whole).clamp(0.0, 1.0);
    if frame.options.reduced_motion {
        left = (left * RING_STEPS).ceil() / RING_STEPS;
    }
    let radius = placement.radius + if placement.radius >= Placement::NAMED { 6.0 } else { 3.5 };
    if let Some((_, part)) = frame.pulses.iter().find(|(id, _)| *id == node.id) {
        shapes.push(Shape::circle(placement.center, radius + PULSE * part).outlined(hue(node), 3.0).faded(1.0 - part));
    }
    if left < NEARLY_EMPTY {
        return;
    }
    let ring = if left > NEARLY_FULL {
        Shape::circle(placement.center, radius)
    } else {
        Shape::arc(placement.center, radius, 1.0 - left, 1.0)
    };
    shapes.push(ring.outlined(Role::Line, if frame.table().is_some() { 4.0 } else { 2.5 }));
}

/// Paused: two bars at eleven o'clock. Slow: a queue at the left. Skewed: a dial at one. Bars and dial make way for a role.
fn draw_badges(shapes: &mut Vec<Shape>, frame: &Frame<'_>, node: &NodeView, placement: Placement) {
    const BELOW_ROLE: f64 = 0.15;
    let lowered = if inscription::has_role_on_top(frame, node, placement) { BELOW_ROLE } else { 0.0 };
    let center = placement.center;
    let half_width = if node.client { placement.client_half_width() } else { placement.radius };
    if node.status == NodeStatus::Paused {
        let at =
            center.by(placement.radius - half_width, 0.0).along(direction_at(ELEVEN_O_CLOCK - lowered), placement.radius + 2.0);
        shapes.extend(pause_badge(at, 9.5));
    }
    if let Some((waiting, most)) = node.queue {
        let width = 8.0;
        let height = placement.radius * 1.3;
        let at = center.by(-half_width - 20.0, -height / 2.0);
        let full = height * (waiting.min(most) as f64 / most.max(1) as f64);
        shapes.push(Shape::rect(at, width, height, 2.0).filled(Role::Raised).outlined(Role::Ink, 1.0));
        shapes.push(Shape::rect(at.by(0.0, height - full), width, full, 0.0).filled(Role::Ink));
    }
    if node.wall_skew_us.unsigned_abs() >= 1_000 && node.status != NodeStatus::Crashed {
        let at = center.by(half_width - placement.radius, 0.0).along(direction_at(ONE_O_CLOCK + lowered), placement.radius + 2.0);
        shapes.extend(skew_badge(at, 8.5, node.wall_skew_us));
    }
}

/// Draws a thick ring around a selected node or a thin one around a hovered node, and an outer ring for the keyboard focus.
fn draw_highlight_rings(scene: &mut Scene, frame: &Frame<'_>, node: &NodeView, placement: Placement) {
    const SELECTION_DISTANCE: f64 = 9.5;
    let object = Selectable::Node(node.id);
    let selected = frame.is_selected(object);
    // Only a large server needs room for its timer ring and badges. Around other nodes, the rings move inward.
    let near = if placement.radius >= Placement::NAMED && !node.client && !frame.is_bare(node) { 0.0 } else { -5.0 };
    let ring = |distance: f64| body(node, placement, placement.radius + (distance + near));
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
