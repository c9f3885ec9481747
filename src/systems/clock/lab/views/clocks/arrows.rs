//! The messages between servers.

use super::Frame;
use super::diagram::{Diagram, Mark};
use crate::core::message::Kind;
use crate::journal::event_log::{Activity, Subject};
use netsplit_base::EventId;
use netsplit_drawing::emblem::Emblem;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_sim::trace::{Event, EventKind, Loss};
use netsplit_toolkit::past::{Fate, Flight, Past};

/// The greatest number of messages that are drawn.
const ARROWS_MAX: usize = 200;
/// The greatest number of lost messages that get a label.
const LOSS_LABELS: usize = 3;

/// A message in the picture.
pub(super) struct Arrow {
    flight: Flight,
    pub(super) from: Point,
    /// The receiving event, the tip of a message in flight, or the burst of a lost one.
    pub(super) to: Point,
    /// The position among the marks of the event that received it.
    pub(super) target: Option<usize>,
    /// Whether it is lost, or will be, at a rift.
    ends_at_rift: bool,
}

/// A trace event whose messages start at a mark.
struct Sender {
    event: Event,
    at: Point,
}

/// Finds the ends of messages in a diagram.
struct Placer<'a> {
    frame: &'a Frame<'a>,
    diagram: &'a Diagram<'a>,
    senders: Vec<Sender>,
    /// The messages in flight that will be lost.
    doomed: Vec<EventId>,
}

/// The messages between servers, newest first.
pub(super) fn arrows(frame: &Frame<'_>, past: Past<'_>, diagram: &Diagram<'_>) -> Vec<Arrow> {
    let run = frame.input.run;
    let mut doomed = Vec::new();
    if !diagram.splits.is_empty() {
        doomed.extend(run.messages().iter().filter(|message| message.lost).map(|message| message.id));
    }
    let placer = Placer { frame, diagram, senders: senders(past, diagram, run.now_us()), doomed };
    let flights = past.flights(run, diagram.axis.start_us()..=run.now_us());
    let visible = flights.into_iter().rev().filter(|flight| placer.is_in_view(flight));
    visible.filter_map(|flight| placer.arrow(flight)).take(ARROWS_MAX).collect()
}

/// The messages that do not lead from one event in the picture to another.
pub(super) fn loose_ends(frame: &Frame<'_>, past: Past<'_>, diagram: &Diagram<'_>) -> Vec<Arrow> {
    let first = diagram.marks.first().map(|mark| mark.index);
    let mut all = arrows(frame, past, diagram);
    all.retain(|arrow| arrow.target.is_none_or(|target| diagram.marks[target].entry.source < first));
    all
}

/// The senders at each mark: its own event, and the disk write that its messages wait for.
fn senders(past: Past<'_>, diagram: &Diagram<'_>, now_us: u64) -> Vec<Sender> {
    let mut senders = Vec::new();
    past.visit(diagram.axis.start_us()..=now_us, |event, _| {
        let own = if event.kind == EventKind::Persisted { event.cause } else { event.id };
        if let Some(mark) = diagram.marks.iter().find(|mark| mark.entry.event == own) {
            senders.push(Sender { event: *event, at: mark.at });
        }
    });
    senders
}

impl Sender {
    /// A message in flight does not know the event that sent it, so its node and time have to do.
    fn has_sent(&self, flight: &Flight) -> bool {
        match flight.fate {
            Fate::InFlight => self.event.node() == Some(flight.from) && self.event.at_us == flight.sent_us,
            _ => self.event.id == flight.sent_by,
        }
    }
}

impl Placer<'_> {
    fn is_in_view(&self, flight: &Flight) -> bool {
        let axis = &self.diagram.axis;
        let is_between_servers = flight.from.index().max(flight.to.index()) < self.frame.servers();
        if !is_between_servers || flight.end_us <= axis.start_us() || axis.ends_before(flight.sent_us) {
            return false;
        }
        // Steady traffic piles up at a paused process, and would hide all other messages.
        let has_piled_up = self.is_overdue(flight) && flight.sent_us <= axis.start_us();
        !(has_piled_up && self.frame.run.world().plan().is_playground())
    }

    fn is_overdue(&self, flight: &Flight) -> bool {
        flight.fate == Fate::InFlight && flight.end_us as f64 <= self.frame.input.now_us
    }

    /// `None` for background traffic, unless an event in the picture has sent or received it.
    fn arrow(&self, flight: Flight) -> Option<Arrow> {
        let diagram = self.diagram;
        let sender = self.senders.iter().find(|sender| sender.has_sent(&flight));
        let target = match flight.fate {
            Fate::Delivered(event) => diagram.marks.iter().position(|mark| mark.entry.event == event.id),
            _ => None,
        };
        let is_background = matches!(Kind::of(flight.kind), Some(Kind::Gossip | Kind::Sync));
        if is_background && sender.is_none() && target.is_none() {
            return None;
        }

        let rift_y = self.rift_y(&flight);
        let from = match sender {
            Some(sender) => sender.at,
            None => {
                let y = self.y_at(&flight, rift_y, diagram.axis.start_us() as f64);
                Point::new(diagram.axis.x(flight.sent_us as f64), y)
            }
        };
        let to = match target {
            Some(target) => diagram.marks[target].at,
            None => self.loose_tip(&flight, from, rift_y),
        };
        Some(Arrow { flight, from, to, target, ends_at_rift: rift_y.is_some() })
    }

    /// The y of the rift's edge at which a message is lost, or will be.
    fn rift_y(&self, flight: &Flight) -> Option<f64> {
        let is_cut = match flight.fate {
            Fate::InFlight => self.doomed.contains(&flight.id),
            fate => fate == Fate::Lost(Loss::Cut),
        };
        if !is_cut {
            return None;
        }
        let diagram = self.diagram;
        diagram.lanes(self.frame).edge(
            &diagram.splits,
            (flight.sent_us, flight.end_us),
            diagram.y(flight.from),
            diagram.y(flight.to),
        )
    }

    /// The y of a message at a time, on its way to its receiver's lane or to a rift.
    fn y_at(&self, flight: &Flight, rift_y: Option<f64>, at_us: f64) -> f64 {
        let from_y = self.diagram.y(flight.from);
        let to_y = rift_y.unwrap_or(self.diagram.y(flight.to));
        let duration_us = flight.end_us.saturating_sub(flight.sent_us).max(1);
        let progress = (at_us - flight.sent_us as f64) / duration_us as f64;
        from_y + (to_y - from_y) * progress.clamp(0.0, 1.0)
    }

    /// The end of a message that no event in the picture has received.
    fn loose_tip(&self, flight: &Flight, from: Point, rift_y: Option<f64>) -> Point {
        let diagram = self.diagram;
        let now_us = self.frame.input.now_us;
        let to_y = rift_y.unwrap_or(diagram.y(flight.to));
        let lane_backward = (diagram.y(flight.from) - to_y).signum() * diagram.pitch;
        let end_x = diagram.axis.x(flight.end_us as f64).max(from.x);
        match flight.fate {
            // An overdue message waits beside its receiver.
            Fate::InFlight if self.is_overdue(flight) => Point::new(diagram.axis.x(now_us), to_y + lane_backward / 5.0),
            Fate::InFlight => Point::new(diagram.axis.x(now_us), self.y_at(flight, rift_y, now_us)),
            // It ends half a lane before its receiver, so that the burst is not on a lane.
            Fate::Lost(_) if rift_y.is_none() => Point::new(end_x, to_y + lane_backward / 2.0),
            Fate::Lost(_) | Fate::Delivered(_) => Point::new(end_x, to_y),
        }
    }
}

/// Draws the messages. Those in flight can be selected, for example to drop them.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, diagram: &Diagram<'_>) {
    let width = diagram.sized(1.4, 2.4);
    for arrow in &diagram.arrows {
        sheet.room.arrows.push((arrow.from, arrow.to));
        match (arrow.flight.fate, arrow.target) {
            (Fate::Lost(_), _) => arrow.draw_lost(sheet, frame, diagram, width),
            (Fate::InFlight, _) => arrow.draw_in_flight(sheet, frame, width),
            (Fate::Delivered(_), Some(target)) => arrow.draw_received(sheet, frame, &diagram.marks[target], width),
            (Fate::Delivered(_), None) => sheet.arrow(arrow.from, arrow.to, Role::Line, width * 0.7, Head::Hollow),
        }
    }
}

/// Labels the latest lost messages with the reason, unless a rift shows it.
pub(super) fn label_losses(sheet: &mut Sheet, frame: &Frame<'_>, diagram: &Diagram<'_>) {
    let lost = diagram.arrows.iter().filter(|arrow| matches!(arrow.flight.fate, Fate::Lost(_)) && !arrow.ends_at_rift);
    for arrow in lost.take(LOSS_LABELS) {
        let full = arrow.loss_label(frame, diagram);
        let mut places = arrow.places_beside_tip(diagram, &full);
        places.retain(|at| sheet.room.covered(full.area(*at, Anchor::Middle)) == 0);
        if sheet.label_clear(&full, &places) {
            continue;
        }
        // A single word may lie on other arrows.
        let short = Label::new(frame.word("lost.short"), 12.0, Role::Ink).bold();
        sheet.label_clear(&short, &arrow.places_beside_tip(diagram, &short));
    }
}

impl Arrow {
    /// Draws a line to a burst. Unless a rift has stopped the message, dots show the rest of its way.
    fn draw_lost(&self, sheet: &mut Sheet, frame: &Frame<'_>, diagram: &Diagram<'_>, width: f64) {
        let Arrow { flight, from, to, .. } = *self;
        let ink = frame.ink_of(flight.from);
        let burst_radius = 4.0 + 3.5 * width;
        sheet.push(Shape::line(from, self.before_tip(burst_radius + 1.0)).outlined(ink, width));
        if !self.ends_at_rift {
            let half_lane = diagram.pitch / 2.0;
            let arrival_x = to.x + (to.x - from.x) * half_lane / (to.y - from.y).abs().max(half_lane);
            let arrival = Point::new(arrival_x.min(diagram.axis.cursor()), diagram.y(flight.to));
            sheet.push(Shape::line(to, arrival).stroked(Role::Line, 1.5, Dash::Dotted));
        }
        let burst = sheet.emblem(Emblem::Burst, to, burst_radius, ink);
        sheet.describe(burst, || self.id(), || self.spoken(frame, "spoken.lost"));
    }

    fn draw_in_flight(&self, sheet: &mut Sheet, frame: &Frame<'_>, width: f64) {
        sheet.arrow(self.from, self.to, frame.ink_of(self.flight.from), width, Head::Filled);
        if let Some((role, width)) = frame.actors().highlight(|| self.id()) {
            sheet.push(Shape::circle(self.to, 13.0).outlined(role, width));
        }
        sheet.describe(Area::around(self.to, 12.0, 12.0), || self.id(), || self.spoken(frame, "spoken.in-flight"));
    }

    /// Draws an arrow up to the rim of its receipt. If the message is A or B, it has that letter's hue.
    fn draw_received(&self, sheet: &mut Sheet, frame: &Frame<'_>, receipt: &Mark<'_>, width: f64) {
        let entry = receipt.entry;
        let is_about_message = entry.activity != Activity::DropCopy && matches!(entry.subject, Subject::Message { .. });
        let role = match receipt.letter {
            Some(letter) if is_about_message => frame.hues[letter],
            _ => frame.ink_of(self.flight.from),
        };
        sheet.arrow(self.from, self.before_tip(receipt.radius + 2.0), role, width, Head::Filled);
        if frame.has_heads {
            // No clock may cover the arrow's head.
            sheet.reserve(Area::around(self.before_tip(receipt.radius + 7.0), 3.0, 3.0));
        }
    }

    fn loss_label(&self, frame: &Frame<'_>, diagram: &Diagram<'_>) -> Label {
        let reason = match self.flight.fate {
            Fate::Lost(Loss::Hand) => frame.word("lost.dropped"),
            Fate::Lost(Loss::Cut) => frame.word("lost.cut"),
            Fate::Lost(Loss::ReceiverDown) => frame.word("lost.down"),
            _ => String::new(),
        };
        let lost = frame.say("lost", &[("to", &frame.name(self.flight.to))]);
        Label::new(lost, diagram.sized(12.0, 15.0), Role::Ink).bold().line(reason, diagram.sized(12.0, 13.0), Role::Muted)
    }

    /// The middles for a label right and left of the tip, from the top down.
    fn places_beside_tip(&self, diagram: &Diagram<'_>, label: &Label) -> Vec<Point> {
        let dx = diagram.sized(11.0, 18.0) + label.width() / 2.0;
        let half_height = label.height() / 2.0;
        let mut places = Vec::new();
        for dy in [-half_height, 0.0, half_height] {
            places.extend([self.to.by(dx, dy), self.to.by(-dx, dy)]);
        }
        places
    }

    /// The point of the arrow at this distance from its tip.
    fn before_tip(&self, distance: f64) -> Point {
        self.to.along(self.to.direction(self.from), distance)
    }

    fn id(&self) -> String {
        Selectable::Message(self.flight.id).id()
    }

    fn spoken(&self, frame: &Frame<'_>, key: &str) -> String {
        frame.say(key, &[("from", &frame.name(self.flight.from)), ("to", &frame.name(self.flight.to))])
    }
}
