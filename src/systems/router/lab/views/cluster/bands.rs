//! The traffic from users to regions, as bands whose width is the rate. Failing requests have a band of their own.

use super::layout::area_of;
use super::{Picture, wires};
use crate::traffic::Rate;
use crate::views::map::TRAFFIC;
use netsplit_base::NodeId;
use netsplit_drawing::curve::Curve;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::links::LinkFrame;
use netsplit_drawing::scene::{Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::diagram::Diagram;

/// The width of the thinnest band.
const WIDTH_MIN: f64 = 2.0;

/// The requests from a card of users to a row of regions.
struct Flow {
    /// The indexes of the card and the row.
    users: usize,
    row: usize,
    rate: Rate,
    /// The link that stands for all: a cut one, or else the first with requests.
    link: (NodeId, NodeId),
    is_cut: bool,
}

/// A flow in its place.
struct Band {
    /// The ends of its upper edge.
    from: Point,
    to: Point,
    /// Pixels for each request per second.
    scale: f64,
}

pub(super) fn draw(sheet: &mut Sheet, picture: &Picture<'_>, diagram: &Diagram<'_>) {
    let mut flows = Vec::new();
    for users in 0..picture.grid.users.len() {
        flows.extend((0..picture.grid.rows.len()).map(|row| flow_between(picture, users, row)));
    }
    // The letters of the sides already tell that an unused link is cut.
    flows.retain(|flow| flow.rate.requests > 0 || (flow.is_cut && diagram.sides.is_empty()));
    flows.retain(|flow| diagram.body(flow.link.0).is_some() && diagram.body(flow.link.1).is_some());
    let bands = lay_out(picture, diagram, &flows);
    for (flow, band) in flows.iter().zip(&bands) {
        let strength = diagram.link_strength(flow.link.0, flow.link.1);
        sheet.faded(strength, &mut |sheet| draw_band(sheet, picture, diagram, flow, band));
    }
    for (flow, band) in flows.iter().zip(&bands).filter(|(flow, _)| flow.is_cut) {
        let failing = band.curve(flow.rate.requests.saturating_sub(flow.rate.errors), flow.rate.errors);
        wires::draw_cut(sheet, picture, failing.at(0.6), flow.rate.errors >= flow.rate.requests);
    }
}

fn flow_between(picture: &Picture<'_>, users: usize, row: usize) -> Flow {
    let Picture { facts, grid, .. } = picture;
    let unused = facts.links(&grid.users[users], &grid.rows[row]);
    let mut flow = Flow { users, row, rate: Rate::default(), link: unused.example, is_cut: unused.cut > 0 };
    for &node in &grid.users[users] {
        for &(region, rate) in &facts.users(node).flows {
            let region = facts.config.region(region);
            if !grid.rows[row].contains(&region) {
                continue;
            }
            let used = facts.links(&[node], &[region]);
            if flow.rate.requests == 0 || used.cut > 0 {
                flow.link = used.example;
                flow.is_cut = used.cut > 0;
            }
            flow.rate = flow.rate.and(rate);
        }
    }
    flow
}

/// Stacks the bands at both ends. The scale stays the same unless a card gets most of the traffic.
fn lay_out(picture: &Picture<'_>, diagram: &Diagram<'_>, flows: &[Flow]) -> Vec<Band> {
    let grid = &picture.grid;
    let Some(first_users) = grid.users.first() else { return Vec::new() };
    let mut sent = vec![0.0; grid.users.len()];
    let mut received = vec![0.0; grid.rows.len()];
    for flow in flows {
        sent[flow.users] += f64::from(flow.rate.requests);
        received[flow.row] += f64::from(flow.rate.requests);
    }
    let planned: f64 = picture.facts.config.users.iter().map(|users| f64::from(users.requests)).sum();
    let busiest = sent.iter().chain(&received).copied().fold((planned * 0.55).max(10.0), f64::max);
    let scale = 0.62 * area_of(diagram, first_users[0]).height.min(area_of(diagram, grid.rows[0][0]).height) / busiest;

    let mut starts = Vec::new();
    for (nodes, requests) in grid.users.iter().zip(sent) {
        starts.push(wires::right_of(area_of(diagram, nodes[0])).by(0.0, -requests * scale / 2.0));
    }
    let mut ends = Vec::new();
    for (nodes, requests) in grid.rows.iter().zip(received) {
        ends.push(wires::left_of(grid.row_of(diagram, nodes[0])).by(0.0, -requests * scale / 2.0));
    }
    let mut bands = Vec::new();
    for flow in flows {
        bands.push(Band { from: starts[flow.users], to: ends[flow.row], scale });
        starts[flow.users].y += f64::from(flow.rate.requests) * scale;
        ends[flow.row].y += f64::from(flow.rate.requests) * scale;
    }
    bands
}

fn draw_band(sheet: &mut Sheet, picture: &Picture<'_>, diagram: &Diagram<'_>, flow: &Flow, band: &Band) {
    let Rate { requests, errors } = flow.rate;
    let served = requests.saturating_sub(errors);
    let object = Selectable::Link(flow.link.0, flow.link.1);
    let middle = Shape::polyline(band.curve(0, requests).points().collect());
    // The pale band lies beneath the failures too, so that one shape can be selected.
    let whole = match requests {
        0 => middle.clone().stroked(Role::Line, 1.0, Dash::Dashed),
        _ => middle.clone().outlined(TRAFFIC, band.width(requests)).faded(0.4),
    };
    let ends = [&picture.grid.users[flow.users][..], &picture.grid.rows[flow.row][..]];
    sheet.push(picture.actors().named(whole, object, || picture.spoken_link(ends, Some(&picture.rate(flow.rate, TRAFFIC)))));
    if errors > 0 {
        sheet.push(Shape::polyline(band.curve(served, errors).points().collect()).outlined(Role::Violated, band.width(errors)));
    }
    if diagram.is_pointed_at(object) {
        sheet.push(middle.outlined(Role::Ink, 3.0));
    }
}

impl Band {
    fn width(&self, requests: u32) -> f64 {
        (f64::from(requests) * self.scale).max(WIDTH_MIN)
    }

    /// The middle line of some of its requests, which lie below those `above`.
    fn curve(&self, above: u32, requests: u32) -> Curve {
        let down = (f64::from(above) + f64::from(requests) / 2.0) * self.scale;
        let reach = (self.to.x - self.from.x) * 0.4;
        Curve([self.from.by(0.0, down), self.from.by(reach, down), self.to.by(-reach, down), self.to.by(0.0, down)])
    }
}
