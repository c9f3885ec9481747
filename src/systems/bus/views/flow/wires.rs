//! The arrows between the parts, and the messages that travel along them.

use super::bus::has_matched;
use super::layout::{Lane, Layout, publishes};
use crate::core::config::{BUS, ORDERS};
use crate::core::design::Part;
use crate::core::message::{Message, Purchase};
use crate::views::canvas::{Canvas, HUE, Ticket};
use crate::views::frame::Frame;
use crate::views::outcome::{self, changes};
use netsplit_base::NodeId;
use netsplit_contract::inspect::MessageView;
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::marks::Head;
use netsplit_drawing::rift;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_words as words;

/// The most messages that are drawn.
const MESSAGES_MAX: usize = 60;
/// The least width of a stage with large chips on its wires, pixels.
const LARGE_CHIPS_FROM: f64 = 1200.0;

/// The corners of an arrow, in the direction in which events travel.
type Path = Vec<Point>;

fn left(area: Area) -> Point {
    Point::new(area.left, area.middle().y)
}

fn right(area: Area) -> Point {
    Point::new(area.right(), area.middle().y)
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
        Point::new(
            self.trunk_x(),
            if self.is_wide {
                self.rules.get(self.rules.len() / 2).map_or(self.bus, |(_, area)| *area).middle().y
            } else {
                self.bus.top
            },
        )
    }

    fn to_database(&self) -> Path {
        let end = Point::new(self.database.right(), self.database.top + if self.is_wide { 18.0 } else { 6.0 });
        vec![end.by(if self.is_wide { self.bus.left - end.x - 14.0 } else { 24.0 }, 0.0), end]
    }

    fn to_relay(&self) -> Path {
        let x = self.relay.middle().x;
        if self.is_wide {
            vec![Point::new(x, self.database.bottom()), Point::new(x, self.relay.top)]
        } else {
            vec![right(self.database), left(self.relay)]
        }
    }

    fn to_bus(&self) -> Path {
        let end = self.entrance();
        if self.is_wide {
            let (start, x) = (right(self.relay), (self.relay.right() + self.bus.left) / 2.0);
            return vec![start, Point::new(x, start.y), Point::new(x, end.y), Point::new(self.bus.left, end.y)];
        }
        let (start, y) = (Point::new(self.relay.middle().x, self.relay.bottom()), self.relay.bottom() + 10.0);
        vec![start, Point::new(start.x, y), Point::new(end.x, y), end]
    }

    /// From a rule, or from the bus's edge if the rule is out of view.
    fn to_queue(&self, rule: Option<usize>, lane: &Lane) -> Path {
        let end = left(lane.queue_area);
        match self.rules.iter().find(|(own, _)| Some(*own) == rule).map(|(_, area)| right(*area)) {
            Some(start) if (start.y - end.y).abs() > 0.5 => {
                vec![start, Point::new(self.bus.right() + 2.0, start.y), end.by(-11.0, 0.0), end]
            }
            start => vec![start.unwrap_or(Point::new(self.bus.right(), end.y)), end],
        }
    }

    fn back_to_bus(&self, lane: &Lane) -> Path {
        let (start, y) = (right(lane.consumer_area), self.bus.top + 8.0);
        vec![start, Point::new(self.return_x, start.y), Point::new(self.return_x, y), Point::new(self.bus.right(), y)]
    }
}

fn to_consumer(lane: &Lane) -> Path {
    let (start, end) = (right(lane.queue_area), left(lane.consumer_area));
    let x = start.x + (end.x - start.x) / 3.0;
    if (start.y - end.y).abs() > 0.5 { vec![start, Point::new(x, start.y), Point::new(x, end.y), end] } else { vec![start, end] }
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

pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout) {
    let mut wires = wires(canvas.frame, layout);
    wires.retain(|wire| match wire.link {
        Some(link) => shows_ends(canvas.frame, link),
        None => canvas.frame.input.options.shows("rule"),
    });
    // Wires share parts of their paths, so the used ones are drawn on top.
    for usage in [Usage::Unused, Usage::Used, Usage::Looping] {
        for wire in wires.iter().filter(|wire| wire.usage == usage) {
            draw_wire(canvas, layout, wire);
        }
    }
    if canvas.frame.violates("no-rule-loop") {
        let chip = Chip::new(canvas.frame.counted("loop", canvas.frame.traces.len()), Fill::Solid(Role::Violated), 17.0);
        let at = Point::new((layout.bus.right() + layout.return_x) / 2.0, layout.bus.top + 7.0);
        chip.place(&mut canvas.sheet, &[(at, Anchor::Middle)]);
    }
    draw_messages(canvas, layout);
}

fn shows_ends(frame: &Frame<'_>, (from, to): (NodeId, NodeId)) -> bool {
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
    for (rule, area) in &layout.rules {
        let (entrance, end) = (layout.entrance(), left(*area));
        let path = vec![
            Point::new(layout.bus.left.max(if layout.is_wide { 0.0 } else { entrance.x }), entrance.y),
            entrance,
            Point::new(entrance.x, end.y),
            end,
        ];
        wires.push(Wire { has_head: false, ..wire(path, has_matched(frame, *rule), None) });
    }
    for lane in &layout.lanes {
        let queue = design.queue_node(lane.queue);
        for target in design.targets.iter().filter(|target| target.queue == lane.queue) {
            wires.push(wire(layout.to_queue(Some(target.rule), lane), has_matched(frame, target.rule), Some((BUS, queue))));
        }
        let Some((consumer, node)) = lane.consumer.map(|consumer| (consumer, design.consumer_node(consumer))) else { continue };
        wires.push(wire(to_consumer(lane), traces.iter().any(|trace| trace.at(node).delivered > 0), Some((queue, node))));
        if publishes(frame, consumer) {
            let has_published = traces.iter().any(|trace| trace.event.id.source == node && trace.published > 0);
            let back = wire(layout.back_to_bus(lane), has_published, Some((node, BUS)));
            wires.push(if has_published && frame.violates("no-rule-loop") {
                Wire { usage: Usage::Looping, ..back }
            } else {
                back
            });
        }
    }
    let down = |x: f64, to: Area| vec![Point::new(x, layout.bus.bottom()), Point::new(x, to.top)];
    let Some(dead) = layout.dead_letters else { return wires };
    let letters = |queue: Option<usize>| frame.dead.iter().filter(move |letter| letter.receives.map(|_| letter.queue) == queue);
    let from_queues = layout.queues().map(|lane| {
        let start = Point::new(lane.queue_area.left, lane.queue_area.bottom() - 9.0);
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
fn path_between(frame: &Frame<'_>, layout: &Layout, (from, to): (NodeId, NodeId), message: &Message) -> Option<Path> {
    let lane_of = |consumer: usize| layout.lanes.iter().find(|lane| lane.consumer == Some(consumer));
    match (frame.design.part(from), frame.design.part(to)) {
        (Part::Client(_), Part::Orders) => Some(layout.to_database()),
        (Part::Orders, Part::Relay) => Some(layout.to_relay()),
        (Part::Orders | Part::Relay, Part::Bus) => Some(layout.to_bus()),
        (Part::Bus, Part::Queue(queue)) => {
            let first = if let Message::Deliver(all) | Message::Accepted(all) = message { all.first() } else { None };
            Some(layout.to_queue(first.map(|own| frame.design.targets[usize::from(own.target)].rule), layout.lane(queue)?))
        }
        (Part::Queue(_), Part::Consumer(consumer)) => lane_of(consumer).map(to_consumer),
        (Part::Consumer(consumer), Part::Bus) => lane_of(consumer).map(|lane| layout.back_to_bus(lane)),
        _ => None,
    }
}

/// Events travel as chips where there is room. Acknowledgments travel back as small marks, and long polls are left out.
fn draw_messages(canvas: &mut Canvas<'_>, layout: &Layout) {
    let (frame, kernel) = (canvas.frame, canvas.frame.world.kernel());
    let payload = |id| kernel.flights().find(|(_, flight)| flight.id == id).and_then(|(slot, _)| frame.world.payload(slot));
    for view in frame.input.run.brief_messages().iter().filter(|view| !view.faint).take(MESSAGES_MAX) {
        let Some(message) = payload(view.id).filter(|_| shows_ends(frame, (view.from, view.to))) else { continue };
        let (part, chip) = (frame.actors().way(view), chip_of(frame, message));
        let color = if chip.as_ref().is_some_and(|chip| chip.is_followed) { HUE } else { Role::Muted };
        if let Some(path) = path_between(frame, layout, (view.from, view.to), message) {
            let at = along(&path, 0.9 * part);
            if !chip.is_some_and(|chip| draw_chip(canvas, view, at, &chip)) {
                canvas.frame.actors().draw_message(&mut canvas.sheet, view, at, 5.0, color);
            }
        } else if let Some(path) = path_between(frame, layout, (view.to, view.from), message) {
            frame.actors().draw_message(&mut canvas.sheet, view, along(&path, 1.0 - 0.9 * part), 4.5, color);
        }
    }
}

/// The followed order if the message is about it, or else its first one, with the number of further events.
fn chip_of(frame: &Frame<'_>, message: &Message) -> Option<Ticket> {
    if let Message::Order(_, Purchase::Cancel(order)) | Message::Order(order, _) = message {
        return Some(Ticket::of_order(frame, *order));
    }
    let events = message.events();
    let chip = Ticket::of_order(frame, events.iter().map(|event| event.order).min_by_key(|order| !frame.follows(*order))?);
    Some(if events.len() > 1 { Ticket { text: format!("{}+{}", chip.text, events.len() - 1), ..chip } } else { chip })
}

/// Draws a message as a chip, unless it would cover a text or needs the marks of a lost or held message.
fn draw_chip(canvas: &mut Canvas<'_>, view: &MessageView, at: Point, chip: &Ticket) -> bool {
    let (actors, id) = (canvas.frame.actors(), || Selectable::Message(view.id).id());
    let place = (!view.waiting && !actors.is_vanishing(view)).then_some((at, Anchor::Middle));
    let height = if actors.options.width >= LARGE_CHIPS_FROM { 28.0 } else { 20.0 };
    let Some(area) = chip.chip(height).place(&mut canvas.sheet, place.as_slice()) else { return false };
    let text = || format!("{} ({})", words::message_label(actors.options.lang, view, &actors.names), chip.text);
    actors.select_box(&mut canvas.sheet, area, id, text);
    true
}
