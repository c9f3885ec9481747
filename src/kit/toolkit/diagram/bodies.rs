//! The bodies with their ids, their status and the outline of the selection.

use super::{Body, Content, Diagram};
use netsplit_contract::inspect::{NodeStatus, NodeView};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::layout::{Naming, Placement};
use netsplit_drawing::node::{BADGE_TURNS, Contour};
use netsplit_drawing::scene::{Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::text::joined;
use netsplit_words as words;

pub(super) fn draw(sheet: &mut Sheet, diagram: &Diagram<'_>, content: &dyn Content) {
    for body in &diagram.layout.bodies {
        if let Some(area) = body.attachment {
            sheet.faded(diagram.strength(body), &mut |sheet| content.draw_attachment(sheet, diagram, body, area));
        }
        draw_highlight(sheet, diagram, body);
        // Lines must not show through a dimmed body.
        sheet.push(body.shape(0.0).filled(Role::Paper));
        sheet.faded(diagram.strength(body), &mut |sheet| {
            content.draw_body(sheet, diagram, body);
            draw_status(sheet, diagram, body);
        });
        if diagram.actors().options.naming != Naming::None {
            name(sheet, diagram, body, content);
        }
    }
}

fn draw_highlight(sheet: &mut Sheet, diagram: &Diagram<'_>, body: &Body) {
    let Some((role, width)) = body.nodes.iter().find_map(|node| diagram.actors().node_highlight(*node)) else { return };
    let has_ring = body.is_round() && body.placement().radius >= Placement::NAMED;
    sheet.push(body.shape(if has_ring { 9.5 } else { 4.5 }).outlined(role, width));
}

/// Every node keeps its id at its body's place, so that keys and partition lines reach it. A click hits the first one.
fn name(sheet: &mut Sheet, diagram: &Diagram<'_>, body: &Body, content: &dyn Content) {
    let actors = diagram.actors();
    let topmost = (body.nodes.len() > 1).then(|| body.node());
    for id in body.nodes.iter().copied().chain(topmost) {
        let node = &diagram.nodes[id.index()];
        let label = || joined([words::node_label(diagram.lang(), node, &actors.names), content.describe(id)], ", ");
        sheet.push(actors.named(body.shape(0.0), Selectable::Node(id), label));
        if let Some(attachment) = body.attachment {
            sheet.describe(attachment, || Selectable::Node(id).id(), label);
        }
    }
}

/// A body of several nodes has a badge if any of them has, and a hatching if all are down.
fn draw_status(sheet: &mut Sheet, diagram: &Diagram<'_>, body: &Body) {
    let nodes: Vec<&NodeView> = body.nodes.iter().map(|node| &diagram.nodes[node.index()]).collect();
    let has = |status: NodeStatus| nodes.iter().any(|node| node.status == status);
    let Body { contour, area, .. } = *body;
    if has(NodeStatus::Paused) {
        draw_marks(sheet, contour.status_marks(area, NodeStatus::Paused, BADGE_TURNS));
    }
    if has(NodeStatus::Halted) {
        sheet.push(body.shape(0.0).outlined(Role::Violated, 4.0));
        sheet.violation_sign(contour.badge_center(area, BADGE_TURNS));
    } else if has(NodeStatus::Crashed) {
        if !body.is_round() && diagram.is_down(body) {
            sheet.hatch(area.inset(if contour == Contour::Cylinder { (area.height / 6.0).min(8.0) } else { 3.0 }));
        }
        draw_marks(sheet, contour.status_marks(area, NodeStatus::Crashed, BADGE_TURNS));
    } else if let Some(skew_us) = nodes.iter().map(|node| node.wall_skew_us).max_by_key(|skew_us| skew_us.unsigned_abs()) {
        draw_marks(sheet, contour.skew_marks(area, skew_us, BADGE_TURNS));
    }
}

fn draw_marks(sheet: &mut Sheet, shapes: Vec<Shape>) {
    for shape in shapes {
        sheet.reserve(shape.area());
        sheet.push(shape);
    }
}

/// The place of a badge. `right` and `down` are 1 or -1.
pub(super) fn corner(body: &Body, right: f64, down: f64) -> Point {
    let Area { width, height, .. } = body.area;
    let reach = if body.is_round() { 0.39 } else { 0.49 };
    body.area.middle().by(right * width * reach, down * height * reach)
}
