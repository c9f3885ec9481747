//! The messages in flight between the bodies of a diagram.

use super::{Content, Diagram, MessageLook};
use netsplit_contract::inspect::MessageView;
use netsplit_drawing::actors::DIMMED;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::links::{LOST_AT, LinkFrame, Route};
use netsplit_drawing::message::{Cargo, Flight, Painter, RADIUS, WRITTEN_UP_TO};
use netsplit_drawing::scene::{Role, Scene};
use netsplit_drawing::selectable::Selectable;
use netsplit_words as words;

/// The opacity of a routine message.
const FAINT: f64 = 0.6;
/// More messages than this between two bodies are dots.
const DISCS_PER_LINE: usize = 6;
/// More messages than this in all are dots.
const DISCS_UP_TO: usize = 150;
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
    fn is_news(&self) -> bool {
        matches!(self.look, MessageLook::Named(_)) && !self.message.faint && !self.is_dot
    }
}

pub(super) fn draw(ground: &mut Scene, labels: &mut Labels, diagram: &Diagram<'_>, content: &dyn Content) {
    let all = place(diagram, content);
    let are_few = all.iter().filter(|placed| placed.is_news()).count() <= WRITTEN_UP_TO && diagram.input.evidence.is_none();
    let flights = Vec::from_iter(all.into_iter().map(|placed| flight(diagram, placed, are_few)));
    let draw_own = &|sheet: &mut _, message: &_, area| content.draw_payload(sheet, message, area);
    ground.shapes.extend(Painter { actors: diagram.actors(), labels, written: Vec::new(), draw_own }.draw(&flights));
}

fn flight<'a>(diagram: &Diagram<'_>, placed: Placed<'a>, are_few: bool) -> Flight<'a> {
    let Placed { message, route, part, is_dot, is_pointed_at, .. } = placed;
    let is_named = are_few && placed.is_news();
    let (hue, cargo) = match placed.look {
        MessageLook::Hidden => (Role::Muted, Cargo::Nothing),
        MessageLook::Named(hue) if is_named => {
            (hue, Cargo::Kind(words::stage::message(diagram.lang(), message, &diagram.actors().names)))
        }
        MessageLook::Named(hue) | MessageLook::Quiet(hue) => (hue, Cargo::Nothing),
        MessageLook::Pill(hue, text) => (hue, Cargo::Text(text)),
        MessageLook::Payload { hue, width, height } => (hue, Cargo::Own { width, height }),
    };
    let strength = if is_pointed_at {
        1.0
    } else if diagram.input.evidence.is_some() {
        DIMMED
    } else if message.faint && cargo == Cargo::Nothing {
        FAINT
    } else {
        1.0
    };
    Flight { message, route, part, hue, strength, cargo: if is_dot { Cargo::Dot } else { cargo }, is_pointed_at }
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
        let route = diagram.route(message.from, message.to, RADIUS).shortened(RADIUS + 2.0);
        let receiver = diagram.nodes.get(message.to.index());
        let length = route.from.distance(route.to);
        let end = if message.lost { lost_at(diagram, route) } else { 1.0 };
        let progress = diagram.actors().progress(message, receiver, length, traffic[line].waiting, end);
        let part = if content.is_unsent(message) { UNSENT_PART } else { progress };
        traffic[line].all += 1;
        traffic[line].waiting += usize::from(message.waiting);
        let is_dot = !is_pointed_at && (traffic[line].all > DISCS_PER_LINE || all.len() >= DISCS_UP_TO);
        all.push(Placed { message, look, route, part, is_dot, is_pointed_at });
    }
    all
}

/// The part of its route at which a lost message ends: at the rift, or else halfway.
fn lost_at(diagram: &Diagram<'_>, route: Route) -> f64 {
    diagram.rift.as_ref().and_then(|rift| rift.edge(route)).unwrap_or(LOST_AT)
}
