//! The messages in flight between the bodies of a diagram.

use super::{Content, Diagram, MessageLook};
use netsplit_contract::inspect::MessageView;
use netsplit_drawing::actors::DIMMED;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::labels::Labels;
use netsplit_drawing::links::{LinkFrame, Route};
use netsplit_drawing::marks::Head;
use netsplit_drawing::room::beside;
use netsplit_drawing::scene::{Anchor, Dash, Role, Scene, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

/// Half of a glyph's extent, and its distance from the line.
const HALF: f64 = 7.0;
/// More messages than this between two bodies are dots.
const GLYPHS_PER_LINE: usize = 6;
/// More messages than this in all are dots.
const GLYPHS_UP_TO: usize = 150;
/// Kinds are written for up to this many messages.
const WRITTEN_UP_TO: usize = 12;
/// The part of its route at which an unsent message stands, clear of its sender.
const UNSENT_PART: f64 = 0.15;

/// A message where it is at the cursor.
struct Placed<'a> {
    message: &'a MessageView,
    look: MessageLook,
    route: Route,
    /// The part of the route that lies behind it.
    part: f64,
    is_dot: bool,
    is_pointed_at: bool,
}

/// The messages from one body to another.
#[derive(Clone, Copy, Default)]
struct Traffic {
    all: usize,
    waiting: usize,
}

impl Placed<'_> {
    fn at(&self) -> Point {
        self.route.at(self.part)
    }

    fn hue(&self) -> Role {
        match self.look {
            MessageLook::Hidden => Role::Muted,
            MessageLook::Glyph(hue) | MessageLook::Quiet(hue) | MessageLook::Payload { hue, .. } => hue,
        }
    }
}

pub(super) fn draw(ground: &mut Scene, labels: &mut Labels, diagram: &Diagram<'_>, content: &dyn Content) {
    let strength = if diagram.input.evidence.is_some() { DIMMED } else { 1.0 };
    let all = place(diagram, content);
    let dots: Vec<Point> = all.iter().filter(|placed| placed.is_dot).map(Placed::at).collect();
    if !dots.is_empty() {
        ground.push(Shape::dots(dots, 2.5).filled(Role::Muted).faded(strength));
    }
    let mut glyphs = Vec::new();
    for placed in all.iter().filter(|placed| !placed.is_dot) {
        draw_trail(ground, diagram, placed, strength);
        let Some(area) = payload_area(&labels.sheet, diagram, placed) else {
            glyphs.push(placed);
            continue;
        };
        labels.sheet.faded(strength, &mut |sheet| content.draw_payload(sheet, placed.message, area));
        let label = || words::message_label(diagram.lang(), placed.message, &diagram.actors().names);
        diagram.actors().select_box(&mut labels.sheet, area, || Selectable::Message(placed.message.id).id(), label);
        labels.protect(area);
        ground.push(pointer(placed, area).faded(strength));
    }
    for placed in &glyphs {
        draw_glyph(labels, diagram, placed, strength);
    }
    write_kinds(labels, diagram, &glyphs);
}

fn place<'a>(diagram: &'a Diagram<'_>, content: &dyn Content) -> Vec<Placed<'a>> {
    let mut traffic = vec![Traffic::default(); diagram.layout.bodies.len().pow(2)];
    let mut all = Vec::new();
    for message in &diagram.messages {
        let Some(line) = diagram.line_number(message.from, message.to) else { continue };
        let look = content.message(message);
        let is_pointed_at = diagram.is_pointed_at(Selectable::Message(message.id));
        if look == MessageLook::Hidden && !message.waiting && !is_pointed_at {
            continue;
        }
        let route = diagram.route(message.from, message.to, HALF).shortened(HALF + 2.0);
        let receiver = diagram.nodes.get(message.to.index());
        let length = route.from.distance(route.to);
        let end = if message.lost { lost_at(diagram, route) } else { 1.0 };
        let progress = diagram.actors().progress(message, receiver, length, traffic[line].waiting, end);
        let part = if content.is_unsent(message) { UNSENT_PART } else { progress };
        traffic[line].all += 1;
        traffic[line].waiting += usize::from(message.waiting);
        let is_dot = !is_pointed_at && (traffic[line].all > GLYPHS_PER_LINE || all.len() >= GLYPHS_UP_TO);
        all.push(Placed { message, look, route, part, is_dot, is_pointed_at });
    }
    all
}

/// The part of its route at which a lost message ends: at the rift, or else halfway.
fn lost_at(diagram: &Diagram<'_>, route: Route) -> f64 {
    diagram.rift.as_ref().and_then(|rift| rift.edge(route)).unwrap_or(0.5)
}

/// Draws the dotted tail of a delayed message and, with reduced motion, an arrow that shows the direction.
fn draw_trail(ground: &mut Scene, diagram: &Diagram<'_>, placed: &Placed<'_>, strength: f64) {
    let Placed { message, route, .. } = *placed;
    let behind = || route.until(placed.part).shape();
    if message.delayed {
        ground.push(behind().stroked(placed.hue(), 2.0, Dash::Dotted).faded(strength));
    }
    if message.lost && diagram.are_apart(message.from, message.to) {
        ground.push(behind().stroked(Role::Line, 1.0, Dash::Dashed).faded(0.5 * strength));
    } else if diagram.actors().options.reduced_motion && !message.waiting {
        let mut arrow = Sheet::new(diagram.actors().options);
        arrow.push(route.until(0.85).shape().outlined(placed.hue(), 1.0));
        arrow.arrow(route.at(0.85), route.to, placed.hue(), 1.0, Head::Filled);
        ground.shapes.extend(arrow.finish(String::new()).shapes.into_iter().map(|shape| shape.faded(0.7 * strength)));
    }
}

/// The free place for a message's payload that is nearest to it on its route. Only a glyph can show a message's fate.
fn payload_area(sheet: &Sheet, diagram: &Diagram<'_>, placed: &Placed<'_>) -> Option<Area> {
    let MessageLook::Payload { width, height, .. } = placed.look else { return None };
    let message = placed.message;
    if message.waiting || message.copy || diagram.actors().is_vanishing(message) {
        return None;
    }
    let step = if placed.part < 0.5 || message.lost { 0.01 } else { -0.01 };
    let mut areas = (0..40).map(|n| Anchor::Middle.area(placed.route.at(placed.part + step * f64::from(n)), width, height));
    areas.find(|area| sheet.is_free(*area))
}

/// The arrowhead in front of a payload.
fn pointer(placed: &Placed<'_>, payload: Area) -> Shape {
    let way = placed.route.from.direction(placed.route.to);
    let to_edge = 0.5 / f64::max(way.x.abs() / payload.width, way.y.abs() / payload.height);
    let base = payload.middle().along(way, to_edge + 4.0);
    Shape::polygon(vec![base.along(way.right(), -5.0), base.along(way, 9.0), base.along(way.right(), 5.0)]).filled(placed.hue())
}

fn draw_glyph(labels: &mut Labels, diagram: &Diagram<'_>, placed: &Placed<'_>, strength: f64) {
    let message = placed.message;
    let half = if message.faint { HALF - 2.0 } else { HALF };
    let area = labels.sheet.room.pulled_in(Area::around(placed.at(), half, half));
    let strength = if placed.is_pointed_at {
        1.0
    } else if labels.covers(area) {
        strength * 0.15
    } else if message.faint {
        strength * 0.4
    } else {
        strength
    };
    labels.sheet.faded(strength, &mut |sheet| diagram.actors().draw_message(sheet, message, area.middle(), half, placed.hue()));
}

/// Messages that say the same share one label.
fn write_kinds(labels: &mut Labels, diagram: &Diagram<'_>, glyphs: &[&Placed<'_>]) {
    let actors = diagram.actors();
    let is_news = |placed: &Placed<'_>| matches!(placed.look, MessageLook::Glyph(_)) && !placed.message.faint;
    let are_few = glyphs.iter().filter(|placed| is_news(placed)).count() <= WRITTEN_UP_TO && diagram.input.evidence.is_none();
    let mut written = Vec::new();
    for placed in glyphs.iter().filter(|placed| placed.is_pointed_at || (are_few && is_news(placed))) {
        let [right, left, above, below] = beside(placed.at(), HALF + 6.0, 12.0);
        let places =
            if placed.route.from.x < placed.route.to.x { [below, above, right, left] } else { [above, below, right, left] };
        let mut wordings = words::stage::message(diagram.lang(), placed.message, &actors.names);
        if placed.is_pointed_at {
            labels.insist(&places, &wordings[0]);
            continue;
        }
        if actors.is_vanishing(placed.message) {
            wordings = vec![diagram.word("message.lost")];
        }
        if !written.contains(&wordings[0]) && wordings.iter().any(|text| labels.put(&places, text)) {
            written.push(wordings.swap_remove(0));
        }
    }
}
