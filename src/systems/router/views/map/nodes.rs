//! Regions, users, and the marks that all nodes can have.

use super::{Frame, TRAFFIC, says};
use crate::traffic::{RegionTraffic, UsersTraffic};
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::node::{BADGE_TURNS, Contour, level, person};
use netsplit_drawing::scene::{Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;

pub fn circle(spot: Placement) -> Shape {
    Shape::circle(spot.center, spot.radius)
}

/// A region: a vessel that is as full as its load is of its capacity. Its rim is dashed if DNS does not answer with it.
pub(super) fn draw_region(sheet: &mut Sheet, frame: &Frame<'_>, region: &RegionTraffic) {
    let (spot, runs) = (frame.spots[region.node.index()], frame.runs(region.node));
    draw_highlight(sheet, frame.input.actors(), region.node, spot, &circle);
    sheet.room.landmarks.push(spot.center);
    let is_named = region.is_healthy && !region.is_drained;
    let rim = if runs { TRAFFIC } else { Role::Ink };
    // A rim of paper keeps it apart from the bands.
    sheet.push(circle(Placement { radius: spot.radius + 2.0, ..spot }).filled(Role::Paper));
    let (width, dash) = if is_named { (2.0, Dash::Solid) } else { (1.5, Dash::Dashed) };
    let body = circle(spot).filled(Role::Paper).stroked(rim, width, dash);
    sheet.push(
        frame
            .input
            .actors()
            .named(body, Selectable::Node(region.node), || says::region(frame.input, region, frame.status(region.node))),
    );
    let load = f64::from(region.rate.requests) / f64::from(region.capacity.max(1));
    if runs && load > 0.0 {
        sheet.push(level(Placement { radius: spot.radius - 2.0, ..spot }, load.min(1.0)).filled(TRAFFIC));
    }
    draw_status(sheet, frame.status(region.node), spot);
}

/// Users: a person.
pub(super) fn draw_users(sheet: &mut Sheet, frame: &Frame<'_>, users: &UsersTraffic) {
    let spot = frame.spots[users.node.index()];
    draw_highlight(sheet, frame.input.actors(), users.node, spot, &circle);
    let body = circle(spot).filled(Role::Paper).outlined(Role::Ink, 1.5);
    sheet.push(
        frame
            .input
            .actors()
            .named(body, Selectable::Node(users.node), || says::users(frame.input, users, frame.status(users.node))),
    );
    sheet.scene().shapes.extend(person(spot, Role::Ink));
    draw_status(sheet, frame.status(users.node), spot);
}

/// Marks a node that is paused, or down for any reason.
pub fn draw_status(sheet: &mut Sheet, status: NodeStatus, spot: Placement) {
    let status = if matches!(status, NodeStatus::Halted | NodeStatus::NotStarted) { NodeStatus::Crashed } else { status };
    for mark in Contour::Circle.status_marks(spot.area(), status, BADGE_TURNS) {
        sheet.reserve(mark.area());
        sheet.push(mark);
    }
}

/// Keeps labels off a node, and outlines it if it is pointed at.
pub fn draw_highlight(sheet: &mut Sheet, actors: Actors<'_>, node: NodeId, spot: Placement, body: &dyn Fn(Placement) -> Shape) {
    sheet.reserve(Area::around(spot.center, spot.radius + 2.0, spot.radius + 2.0));
    if let Some((role, width)) = actors.node_highlight(node) {
        sheet.push(body(Placement { radius: spot.radius + 5.0, ..spot }).filled(Role::Paper).outlined(role, width));
    }
}
