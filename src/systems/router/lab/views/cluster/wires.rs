//! The thin lines of checks, reports, DNS queries and charges. A line takes a hue while a failover passes through it.

use super::facts::Links;
use super::layout::area_of;
use super::{CACHES, CHECKS, Card, Picture};
use crate::core::config::Config;
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::links::{LinkFrame, Route};
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::diagram::{Body, Diagram};

/// The least x of a message's route, so that it stays on the stage.
const ROUTE_X_MIN: f64 = 16.0;

/// A line that stands for all links between two groups.
struct Wire {
    ends: [Vec<NodeId>; 2],
    /// The corners of the part that it shares with other wires.
    trunk: Vec<Point>,
    /// Its own part, which can be selected.
    branch: Route,
    /// The place of the sign for a cut.
    sign: Point,
    hue: Option<Role>,
}

impl Wire {
    fn is_shown(&self, diagram: &Diagram<'_>) -> bool {
        self.ends.iter().all(|nodes| diagram.body(nodes[0]).is_some())
    }

    fn links(&self, picture: &Picture<'_>) -> Links {
        picture.facts.links(&self.ends[0], &self.ends[1])
    }
}

pub(super) fn left_of(area: Area) -> Point {
    Point::new(area.left, area.middle().y)
}

pub(super) fn right_of(area: Area) -> Point {
    Point::new(area.right(), area.middle().y)
}

/// The way of messages from one card to another, for one of the two directions. It is the longest straight part of their line.
pub(super) fn route(picture: &Picture<'_>, diagram: &Diagram<'_>, from: &Body, to: &Body) -> Option<Route> {
    let grid = &picture.grid;
    let down = |x: f64, top: f64| Route::straight(Point::new(x, top), Point::new(x, grid.detail_of(to.area).middle().y));
    Some(match (picture.card(from.node()), picture.card(to.node())) {
        (Card::Users, Card::Region(_)) => Route::straight(right_of(from.area), left_of(grid.row_of(diagram, to.node()))),
        (Card::Dns, Card::Users) => down(grid.queries_x().max(ROUTE_X_MIN), from.area.middle().y),
        (Card::Checkers, Card::Region(_)) => down(grid.checks_x(), from.area.bottom()),
        (Card::Checkers, Card::Dns) => reports(picture, diagram).branch,
        (Card::Payments, Card::Region(_)) => down(to.area.right(), from.area.bottom()),
        _ => return None,
    })
}

fn all(picture: &Picture<'_>, diagram: &Diagram<'_>) -> Vec<Wire> {
    let mut wires = vec![reports(picture, diagram)];
    if diagram.body(Config::PAYMENTS).is_some() {
        wires.push(charges(picture, diagram));
    }
    if picture.map.options.shows("cache") {
        wires.extend(picture.grid.users.iter().map(|users| queries(picture, diagram, users)));
    }
    wires.extend((0..picture.facts.traffic.regions.len()).map(|region| checks(picture, diagram, region)));
    wires.retain(|wire| wire.is_shown(diagram));
    wires
}

fn reports(picture: &Picture<'_>, diagram: &Diagram<'_>) -> Wire {
    let from = left_of(area_of(diagram, picture.grid.checkers[0]));
    let branch = Route::straight(from, area_of(diagram, Config::DNS).nearest(from));
    let mut regions = picture.facts.traffic.regions.iter().enumerate();
    let has_news = regions.any(|(at, region)| picture.facts.is_changing(at) && (1..region.voters).contains(&region.votes()));
    let ends = [picture.grid.checkers.clone(), vec![Config::DNS]];
    Wire { ends, trunk: Vec::new(), branch, sign: branch.at(0.4), hue: has_news.then_some(CHECKS) }
}

fn charges(picture: &Picture<'_>, diagram: &Diagram<'_>) -> Wire {
    let payments = area_of(diagram, Config::PAYMENTS);
    let to = picture.grid.regions_frame(diagram).nearest(payments.middle());
    let branch = Route::straight(payments.nearest(to), to);
    Wire {
        ends: [vec![Config::PAYMENTS], picture.grid.rows.concat()],
        trunk: Vec::new(),
        branch,
        sign: branch.at(0.6),
        hue: None,
    }
}

fn queries(picture: &Picture<'_>, diagram: &Diagram<'_>, users: &[NodeId]) -> Wire {
    let from = left_of(area_of(diagram, Config::DNS));
    let to = left_of(picture.grid.detail_of(area_of(diagram, users[0])));
    let fork = Point::new(picture.grid.queries_x(), to.y);
    Wire {
        ends: [users.to_vec(), vec![Config::DNS]],
        trunk: vec![from, Point::new(fork.x, from.y), fork],
        branch: Route::straight(fork, to),
        sign: fork.towards(to, 0.45),
        hue: picture.facts.demand(users).old_answer_s.map(|_| CACHES),
    }
}

fn checks(picture: &Picture<'_>, diagram: &Diagram<'_>, region: usize) -> Wire {
    let grid = &picture.grid;
    let node = picture.facts.traffic.regions[region].node;
    let to = right_of(grid.detail_of(grid.row_of(diagram, node)));
    let fork = Point::new(grid.checks_x(), to.y);
    let from = area_of(diagram, grid.checkers[0]).nearest(fork);
    Wire {
        ends: [grid.checkers.clone(), vec![node]],
        trunk: vec![from, Point::new(fork.x, from.y), fork],
        branch: Route::straight(fork, to),
        sign: if grid.has_shared_rows() { right_of(area_of(diagram, node)) } else { fork.towards(to, 0.45) },
        hue: picture.facts.is_changing(region).then_some(CHECKS),
    }
}

pub(super) fn draw(sheet: &mut Sheet, picture: &Picture<'_>, diagram: &Diagram<'_>) {
    let wires = all(picture, diagram);
    let plain = wires.iter().filter(|wire| wire.hue.is_none());
    for wire in plain.chain(wires.iter().filter(|wire| wire.hue.is_some())) {
        let links = wire.links(picture);
        let object = Selectable::Link(links.example.0, links.example.1);
        let (role, width) = match wire.hue {
            _ if diagram.is_pointed_at(object) => (Role::Ink, 3.0),
            Some(hue) => (hue, 2.5),
            None => (Role::Line, 1.0),
        };
        if !wire.trunk.is_empty() {
            sheet.push(Shape::polyline(wire.trunk.clone()).outlined(role, width));
        }
        let branch = wire.branch.shape().stroked(role, width, if links.cut == links.all { Dash::Dashed } else { Dash::Solid });
        sheet.push(picture.actors().named(branch, object, || picture.spoken_link([&wire.ends[0], &wire.ends[1]], None)));
    }
    let reports = reports(picture, diagram);
    if reports.is_shown(diagram) {
        let Route { from, to, .. } = reports.branch;
        sheet.arrow(to.along(to.direction(from), 10.0), to, reports.hue.unwrap_or(Role::Line), 1.5, Head::Filled);
    }
}

/// Draws the signs of cuts, and the captions that have room.
pub(super) fn draw_labels(sheet: &mut Sheet, picture: &Picture<'_>, diagram: &Diagram<'_>) {
    for wire in all(picture, diagram) {
        let links = wire.links(picture);
        // One checker that is cut off would put a sign on each of many regions.
        let is_minor = picture.grid.has_shared_rows() && 2 * links.cut < links.all;
        if links.cut > 0 && !(is_minor && matches!(picture.card(wire.ends[1][0]), Card::Region(_))) {
            draw_cut(sheet, picture, wire.sign, links.cut == links.all);
        }
    }
    let size = picture.grid.font - 3.0;
    let reports = reports(picture, diagram);
    if !reports.is_shown(diagram) {
        return;
    }
    let links = reports.links(picture);
    let (text, above) = if links.cut > 0 { (picture.cut_count(links), 18.0) } else { (picture.word("report"), 11.0) };
    sheet.label(&Label::new(text, size, Role::Muted), &[(reports.branch.at(0.5).by(0.0, -above), Anchor::Middle)]);
    if picture.grid.users.is_empty() || picture.grid.has_details {
        return;
    }
    let dns = left_of(area_of(diagram, Config::DNS));
    let left = picture.grid.queries_x() + 10.0;
    let width = dns.x - left - 10.0;
    for key in ["ask", "ask.short"] {
        let label = Label::default().paragraph(&picture.word(key), size, Role::Muted, false, width);
        let at = Point::new(left, dns.y + 5.0 + label.height() / 2.0);
        if label.width() <= width && sheet.label(&label, &[(at, Anchor::Start)]).is_some() {
            return;
        }
    }
}

/// A cross for a line that is cut, or a slash if only some of its links are.
pub(super) fn draw_cut(sheet: &mut Sheet, picture: &Picture<'_>, at: Point, is_whole: bool) {
    let radius = (picture.grid.gutter * 0.38).clamp(5.5, 9.0);
    let arm = radius * 0.45;
    sheet.sign_disc(at, radius);
    if is_whole {
        sheet.cross(at, arm);
    } else {
        sheet.push(Shape::line(at.by(-arm, arm), at.by(arm, -arm)).outlined(Role::Ink, 1.5));
    }
}
