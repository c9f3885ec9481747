//! The arrows between the parts.

use super::bus::has_matched;
use super::layout::{Lane, Layout, publishes};
use super::nodes::Station;
use crate::core::config::{BUS, ORDERS};
use crate::core::design::Part;
use crate::core::message::Message;
use crate::lab::checks::property;
use crate::views::canvas::{Canvas, HUE};
use crate::views::frame::Frame;
use crate::views::outcome::{self, changes};
use netsplit_base::NodeId;
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::links::Route;
use netsplit_drawing::marks::Head;
use netsplit_drawing::rift::{self, Rift};
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};

/// The length of what a rift leaves of a wire, pixels.
const STUB: f64 = 28.0;

/// The corners of an arrow, in the direction in which events travel.
pub(super) type Path = Vec<Point>;

fn left(area: Area) -> Point {
    Point::new(area.left, area.middle().y)
}

fn right(area: Area) -> Point {
    Point::new(area.right(), area.middle().y)
}

fn top(area: Area) -> Point {
    Point::new(area.middle().x, area.top)
}

fn bottom(area: Area) -> Point {
    Point::new(area.middle().x, area.bottom())
}

/// A path downward, which moves sideways at the height `y` if it must.
fn downward(start: Point, y: f64, end: Point) -> Path {
    if (start.x - end.x).abs() > 0.5 { vec![start, Point::new(start.x, y), Point::new(end.x, y), end] } else { vec![start, end] }
}

/// The point at a part of a path's length.
fn along(path: &[Point], part: f64) -> Point {
    let mut rest = part * path.windows(2).map(|ends| ends[0].distance(ends[1])).sum::<f64>();
    for ends in path.windows(2) {
        let length = ends[0].distance(ends[1]);
        if rest < length {
            return ends[0].towards(ends[1], rest / length);
        }
        rest -= length;
    }
    path.last().copied().unwrap_or_default()
}

impl Layout {
    /// The x of the line inside the bus from which the rules branch off.
    fn trunk_x(&self) -> f64 {
        self.bus.left + if self.is_wide { 11.0 } else { 5.0 }
    }

    /// The point at which the order service's events reach that line.
    fn entrance(&self) -> Point {
        if self.is_downward {
            return Point::new(self.relay.whole().middle().x, self.bus.top);
        }
        Point::new(
            self.trunk_x(),
            if self.is_wide {
                self.rules.get(self.rules.len() / 2).map_or(self.bus, |(_, area)| *area).middle().y
            } else {
                self.bus.top
            },
        )
    }

    fn to_orders(&self) -> Path {
        self.between(self.client, self.orders)
    }

    fn to_relay(&self) -> Path {
        self.between(self.orders, self.relay)
    }

    /// From a node of the order service to the next one, which stands below it or to its right.
    fn between(&self, from: Station, to: Station) -> Path {
        if !self.is_wide {
            return vec![right(from.whole()), left(to.body)];
        }
        let x = from.body.middle().x;
        vec![Point::new(x, from.body.bottom()), Point::new(x, to.body.top)]
    }

    fn to_bus(&self) -> Path {
        let end = self.entrance();
        let relay = self.relay.whole();
        if self.is_downward {
            return vec![bottom(relay), end];
        }
        if self.is_wide {
            let (start, x) = (right(relay), (relay.right() + self.bus.left) / 2.0);
            return vec![start, Point::new(x, start.y), Point::new(x, end.y), Point::new(self.bus.left, end.y)];
        }
        let (start, y) = (Point::new(relay.middle().x, relay.bottom()), relay.bottom() + 9.0);
        vec![start, Point::new(start.x, y), Point::new(end.x, y), end]
    }

    fn to_rule(&self, rule: Area) -> Path {
        let entrance = self.entrance();
        if self.is_downward {
            return downward(entrance, rule.top - 6.0, top(rule));
        }
        let start = Point::new(if self.is_wide { self.bus.left } else { entrance.x }, entrance.y);
        vec![start, entrance, Point::new(entrance.x, left(rule).y), left(rule)]
    }

    /// From a rule, or from the bus's edge if the rule is out of view.
    fn to_queue(&self, rule: Option<usize>, lane: &Lane) -> Path {
        let rule = self.rules.iter().find(|(own, _)| Some(*own) == rule).map(|(_, area)| *area);
        if self.is_downward {
            let end = top(lane.queue_station.body);
            return downward(rule.map_or(Point::new(end.x, self.bus.bottom()), bottom), end.y - 13.0, end);
        }
        let end = left(lane.queue_station.body);
        match rule.map(right) {
            Some(start) if (start.y - end.y).abs() > 0.5 => {
                vec![start, Point::new(self.bus.right() + 2.0, start.y), end.by(-11.0, 0.0), end]
            }
            start => vec![start.unwrap_or(Point::new(self.bus.right(), end.y)), end],
        }
    }

    fn back_to_bus(&self, lane: &Lane) -> Path {
        let (start, y) = (right(lane.consumer_station.whole()), self.bus.top + 8.0);
        vec![start, Point::new(self.return_x, start.y), Point::new(self.return_x, y), Point::new(self.bus.right(), y)]
    }

    fn to_consumer(&self, lane: &Lane) -> Path {
        if self.is_downward {
            let start = bottom(lane.queue_station.body);
            return downward(start, start.y + 3.0, top(lane.consumer_station.body));
        }
        let (start, end) = (right(lane.queue_station.whole()), left(lane.consumer_station.body));
        let x = start.x + (end.x - start.x) / 3.0;
        if (start.y - end.y).abs() > 0.5 {
            vec![start, Point::new(x, start.y), Point::new(x, end.y), end]
        } else {
            vec![start, end]
        }
    }
}

/// The use that the followed order has made of a wire.
#[derive(Clone, Copy, PartialEq)]
enum Usage {
    Unused,
    Used,
    /// The wire closes a loop of rules.
    Looping,
}

impl Usage {
    fn color(self) -> Role {
        match self {
            Usage::Unused => Role::Line,
            Usage::Used => HUE,
            Usage::Looping => Role::Violated,
        }
    }
}

/// An arrow, and the nodes at its ends.
struct Wire {
    path: Path,
    usage: Usage,
    link: Option<(NodeId, NodeId)>,
    has_head: bool,
}

pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout, rift: Option<&Rift>) {
    let mut wires = wires(canvas.frame, layout);
    wires.retain(|wire| match wire.link {
        Some(link) => shows_ends(canvas.frame, link),
        None => canvas.frame.input.options.shows("rule"),
    });
    // Wires share parts of their paths, so the used ones are drawn on top.
    for usage in [Usage::Unused, Usage::Used, Usage::Looping] {
        for wire in wires.iter().filter(|wire| wire.usage == usage) {
            match rift {
                Some(rift) if is_severed(canvas.frame, wire, rift) => draw_stubs(canvas, &wire.path, rift),
                _ => draw_wire(canvas, layout, wire),
            }
        }
    }
    if canvas.frame.violates(property::NoLoop) {
        let chip = Chip::new(canvas.frame.counted("loop", canvas.frame.traces.len()), Fill::Solid(Role::Violated), 17.0);
        let at = Point::new((layout.bus.right() + layout.return_x) / 2.0, layout.bus.top + 7.0);
        chip.place(&mut canvas.sheet, &[(at, Anchor::Middle)]);
    }
}

pub(super) fn shows_ends(frame: &Frame<'_>, (from, to): (NodeId, NodeId)) -> bool {
    frame.input.options.shows_node(from) && frame.input.options.shows_node(to)
}

fn wires(frame: &Frame<'_>, layout: &Layout) -> Vec<Wire> {
    let (design, traces) = (frame.design, &frame.traces);
    let wire =
        |path, is_used, link| Wire { path, usage: if is_used { Usage::Used } else { Usage::Unused }, link, has_head: true };
    let (publisher, is_published) = (frame.publisher(), outcome::times_published(traces) > 0);
    let mut wires = vec![
        wire(layout.to_relay(), changes(traces).next().is_some(), Some((ORDERS, publisher))),
        Wire { has_head: false, ..wire(layout.to_bus(), is_published, Some((publisher, BUS))) },
    ];
    if let Some(&client) = frame.clients().first() {
        wires.push(wire(layout.to_orders(), !traces.is_empty(), Some((client, ORDERS))));
    }
    for (rule, area) in &layout.rules {
        wires.push(Wire { has_head: false, ..wire(layout.to_rule(*area), has_matched(frame, *rule), None) });
    }
    for lane in &layout.lanes {
        let queue = design.queue_node(lane.queue);
        for target in design.targets.iter().filter(|target| target.queue == lane.queue) {
            wires.push(wire(layout.to_queue(Some(target.rule), lane), has_matched(frame, target.rule), Some((BUS, queue))));
        }
        let Some((consumer, node)) = lane.consumer.map(|consumer| (consumer, design.consumer_node(consumer))) else { continue };
        wires.push(wire(layout.to_consumer(lane), traces.iter().any(|trace| trace.at(node).delivered > 0), Some((queue, node))));
        if publishes(frame, consumer) {
            let has_published = traces.iter().any(|trace| trace.event.id.source == node && trace.published > 0);
            let back = wire(layout.back_to_bus(lane), has_published, Some((node, BUS)));
            wires.push(if has_published && frame.violates(property::NoLoop) {
                Wire { usage: Usage::Looping, ..back }
            } else {
                back
            });
        }
    }
    let down = |x: f64, to: Area| vec![Point::new(x, layout.bus.bottom()), Point::new(x, to.top)];
    // In a downward flow, the consumers are in the way.
    let Some(dead) = layout.dead_letters.filter(|_| !layout.is_downward) else { return wires };
    let letters = |queue: Option<usize>| frame.dead.iter().filter(move |letter| letter.receives.map(|_| letter.queue) == queue);
    let from_queues = layout.queues().map(|lane| {
        let cylinder = lane.queue_station.body;
        let start = Point::new(cylinder.left, cylinder.bottom() - 7.0);
        let x = (layout.bus.right() + start.x) / 2.0 - 2.0;
        (Some(lane.queue), vec![start, Point::new(x, start.y), Point::new(x, dead.top)])
    });
    for (queue, path) in from_queues
        .chain([(None, down(dead.left.max(layout.bus.left) + 12.0, dead))])
        .filter(|(queue, _)| letters(*queue).next().is_some())
    {
        wires.push(wire(path, letters(queue).any(|letter| frame.follows(letter.event.order)), None));
    }
    wires
}

/// Whether a wire is cut in both directions, and ends beyond the rift.
fn is_severed(frame: &Frame<'_>, Wire { path, link, .. }: &Wire, rift: &Rift) -> bool {
    let links = &frame.world.kernel().links;
    let is_cut = link.is_some_and(|(a, b)| links.is_cut((a, b)) && links.is_cut((b, a)));
    is_cut && rift.side_at(path[0]) != rift.side_at(path[path.len() - 1])
}

/// Draws what a rift leaves of a wire: a dotted stub at each end.
fn draw_stubs(canvas: &mut Canvas<'_>, path: &[Point], rift: &Rift) {
    let last = path.len() - 1;
    for route in [Route::straight(path[0], path[1]), Route::straight(path[last], path[last - 1])] {
        let longest = STUB / route.from.distance(route.to).max(STUB);
        let stub = route.until(rift.edge(route).unwrap_or(1.0).min(longest));
        canvas.sheet.push(stub.shape().stroked(Role::Line, 1.6, Dash::Dotted).faded(0.8));
    }
}

fn draw_wire(canvas: &mut Canvas<'_>, layout: &Layout, Wire { path, usage, link, has_head }: &Wire) {
    let is_cut = link.is_some_and(|(a, b)| a != b && canvas.frame.is_cut(a, b));
    let lit = if layout.is_wide { 3.0 } else { 2.0 };
    let width = if is_cut || *usage == Usage::Unused { 1.25 } else { lit };
    let dash = if is_cut { Dash::Dashed } else { Dash::Solid };
    let (mut line, last) = (path.clone(), path.len() - 1);
    if *has_head {
        let length = (5.0 + 3.0 * f64::min(width, 2.2)).min(path[last].distance(path[last - 1]));
        line[last] = path[last].along(path[last].direction(path[last - 1]), length);
        canvas.sheet.arrow(line[last], path[last], usage.color(), width.min(2.2), Head::Filled);
    }
    canvas.sheet.push(Shape::polyline(line).stroked(usage.color(), width, dash));
    if is_cut {
        let point = |shift: f64| if path.len() > 3 { path[1].towards(path[2], 0.2 + shift) } else { along(path, 0.45 + shift) };
        rift::draw_break(canvas.sheet.scene(), point(0.0), point(0.0).direction(point(0.01)), 1.0);
    }
}

/// The path between two nodes, if `to` comes after `from` in the flow and both are in view.
pub(super) fn path_between(frame: &Frame<'_>, layout: &Layout, (from, to): (NodeId, NodeId), message: &Message) -> Option<Path> {
    match (frame.design.part(from), frame.design.part(to)) {
        (Part::Client(_), Part::Orders) => Some(layout.to_orders()),
        (Part::Orders, Part::Relay) => Some(layout.to_relay()),
        (Part::Orders | Part::Relay, Part::Bus) => Some(layout.to_bus()),
        (Part::Bus, Part::Queue(queue)) => {
            let first = if let Message::Deliver(all) | Message::Accepted(all) = message { all.first() } else { None };
            Some(layout.to_queue(first.map(|own| frame.design.targets[usize::from(own.target)].rule), layout.lane(queue)?))
        }
        (Part::Queue(_), Part::Consumer(consumer)) => layout.lane_of(consumer).map(|lane| layout.to_consumer(lane)),
        (Part::Consumer(consumer), Part::Bus) => layout.lane_of(consumer).map(|lane| layout.back_to_bus(lane)),
        _ => None,
    }
}
