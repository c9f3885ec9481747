//! Regions, users, and the marks that all nodes can have.

use super::{Frame, TRAFFIC, says};
use crate::conditions;
use crate::failover::CACHES_HUE;
use crate::traffic::{RegionTraffic, UsersTraffic};
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::node::{BADGE_TURNS, Contour, level, person, time_ring};
use netsplit_drawing::scene::{Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;

pub fn circle(spot: Placement) -> Shape {
    Shape::circle(spot.center, spot.radius)
}

/// A region: a vessel that is as full as its load is of its capacity. Its rim is dashed if DNS does not answer with it.
/// Failing requests are red, and so is all of an overloaded region.
pub(super) fn draw_region(sheet: &mut Sheet, frame: &Frame<'_>, region: &RegionTraffic) {
    let (spot, runs) = (frame.spots[region.node.index()], frame.runs(region.node));
    draw_highlight(sheet, frame.input.actors(), region.node, spot, &circle);
    sheet.room.landmarks.push(spot.center);
    let is_named = region.is_healthy && !region.is_drained;
    let rim = if runs && region.is_harmful() {
        Role::Violated
    } else if runs && conditions::faults(region) == 0 {
        TRAFFIC
    } else {
        Role::Ink
    };
    // A rim of paper keeps it apart from the streams.
    sheet.push(circle(Placement { radius: spot.radius + 2.0, ..spot }).filled(Role::Paper));
    let (width, dash) = if is_named { (2.0, Dash::Solid) } else { (1.5, Dash::Dashed) };
    let body = circle(spot).filled(Role::Paper).stroked(rim, width, dash);
    sheet.push(
        frame
            .input
            .actors()
            .named(body, Selectable::Node(region.node), || says::region(frame.input, region, frame.status(region.node))),
    );
    if runs && region.is_harmful() {
        draw_level(sheet, spot, region, region.rate.requests, Role::Violated);
    }
    if runs && !region.is_overloaded() {
        draw_level(sheet, spot, region, region.rate.requests.saturating_sub(region.rate.errors), TRAFFIC);
    }
    draw_status(sheet, frame.status(region.node), spot);
}

/// Fills a region up to the share of its capacity that these requests take.
fn draw_level(sheet: &mut Sheet, spot: Placement, region: &RegionTraffic, requests: u32, role: Role) {
    let share = f64::from(requests) / f64::from(region.capacity.max(1));
    if requests > 0 {
        sheet.push(level(Placement { radius: spot.radius - 2.0, ..spot }, share.min(1.0)).filled(role));
    }
}

/// Users: a person in a ring that runs out with their cached answer. They are red while requests fail.
pub(super) fn draw_users(sheet: &mut Sheet, frame: &Frame<'_>, users: &UsersTraffic, index: usize) {
    const RING_WIDTH_PER_RADIUS: f64 = 0.22;
    const RING_WIDTH_MIN: f64 = 1.5;

    let input = frame.input;
    let spot = frame.spots[users.node.index()];
    let status = frame.status(users.node);
    draw_highlight(sheet, input.actors(), users.node, spot, &circle);
    let description = || {
        let said = says::users(input, users, status);
        match frame.answers.outdated_for_s(index) {
            Some(seconds) => format!("{said} {}", input.numbered("says.outdated", seconds)),
            None => said,
        }
    };
    let body = circle(spot).filled(Role::Paper).outlined(Role::Line, 1.0);
    sheet.push(input.actors().named(body, Selectable::Node(users.node), description));
    let fails = users.rate().errors > 0;
    if let Some(cache) = frame.answers.cache(index).filter(|cache| cache.left_us > 0) {
        let left = cache.left_us as f64 / input.traffic.ttl_us.max(1) as f64;
        let width = (spot.radius * RING_WIDTH_PER_RADIUS).max(RING_WIDTH_MIN);
        let role = if fails { Role::Violated } else { Role::epoch(CACHES_HUE.into()) };
        sheet.push(time_ring(spot.center, spot.radius, left, input.options).outlined(role, width));
    }
    sheet.scene().shapes.extend(person(spot, if fails { Role::Violated } else { Role::Ink }));
    draw_status(sheet, status, spot);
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
