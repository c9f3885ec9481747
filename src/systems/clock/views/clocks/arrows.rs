//! The messages between servers, and the bands along them that show what A and B have seen.

use super::Frame;
use super::diagram::{Diagram, Mark};
use crate::core::message::Kind;
use crate::journal::event_log::{Activity, Subject};
use netsplit_drawing::emblem::Emblem;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point, direction_at};
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_sim::trace::{Event, EventKind, Loss};
use netsplit_toolkit::diagram::name_detail;
use netsplit_toolkit::past::{Fate, Flight, Past};

/// The greatest number of messages that are drawn.
const ARROWS_MAX: usize = 200;
/// The greatest number of lost messages that get a label.
const LOSS_LABELS: usize = 3;

/// A message in the picture.
pub(super) struct Arrow {
    flight: Flight,
    from: Point,
    /// The receiving event, the tip of a message in flight, or the cross of a lost one.
    to: Point,
    /// The position among the marks of the event that received it.
    target: Option<usize>,
    /// Whether it is lost, or will be, at a rift.
    ends_at_rift: bool,
}

/// The messages between servers. Background traffic is left out unless an event sent it or it caused one.
pub(super) fn arrows(frame: &Frame<'_>, past: Past<'_>, diagram: &Diagram<'_>) -> Vec<Arrow> {
    let (run, now_us, start_us) = (frame.input.run, frame.input.now_us, diagram.axis.start_us());
    let senders = senders(past, diagram, run.now_us());
    let in_flight = if diagram.splits.is_empty() { Vec::new() } else { run.messages() };
    let arrow = |flight: Flight| {
        let is_source = |(event, _): &&(Event, Point)| match flight.fate {
            Fate::InFlight => event.node() == Some(flight.from) && event.at_us == flight.sent_us,
            _ => event.id == flight.sent_by,
        };
        let source = senders.iter().find(is_source).map(|(_, at)| *at);
        let target = match flight.fate {
            Fate::Delivered(event) => diagram.marks.iter().position(|mark| mark.entry.event == event.id),
            _ => None,
        };
        let is_background = matches!(Kind::of(flight.kind), Some(Kind::Gossip | Kind::Sync));
        if is_background && source.is_none() && target.is_none() {
            return None;
        }
        // Steady traffic piles up at a paused process, and would hide all other messages.
        let is_overdue = flight.fate == Fate::InFlight && flight.end_us as f64 <= now_us;
        if is_overdue && flight.sent_us <= start_us && frame.run.world().plan().is_playground() {
            return None;
        }
        let is_cut = match flight.fate {
            Fate::InFlight => in_flight.iter().any(|message| message.id == flight.id && message.lost),
            fate => fate == Fate::Lost(Loss::Cut),
        };
        let rift_y = diagram.splits.iter().filter(|_| is_cut).find_map(|split| split.edge_for(&flight, diagram));
        let (from_y, to_y) = (diagram.y(flight.from), rift_y.unwrap_or(diagram.y(flight.to)));
        let part = |at_us: f64| (at_us - flight.sent_us as f64) / (flight.end_us.saturating_sub(flight.sent_us).max(1)) as f64;
        let on_the_way =
            |at_us: f64, part: f64| Point::new(diagram.axis.x(at_us), from_y + (to_y - from_y) * part.clamp(0.0, 1.0));
        let from = source.unwrap_or(on_the_way(flight.sent_us as f64, part(start_us as f64)));
        let end_x = diagram.axis.x(flight.end_us as f64).max(from.x);
        let to = match flight.fate {
            Fate::InFlight if flight.end_us as f64 > now_us => on_the_way(now_us, part(now_us)),
            // An overdue message waits beside its receiver.
            Fate::InFlight => Point::new(diagram.axis.x(now_us), to_y - (to_y - from_y).signum() * diagram.pitch / 5.0),
            Fate::Delivered(_) => target.map_or(Point::new(end_x, to_y), |target| diagram.marks[target].at),
            Fate::Lost(_) if rift_y.is_some() => Point::new(end_x, to_y),
            // Half a lane before the receiver, so that the cross is not on a lane.
            Fate::Lost(_) => Point::new(end_x, to_y - (to_y - from_y).signum() * diagram.pitch / 2.0),
        };
        Some(Arrow { flight, from, to, target, ends_at_rift: rift_y.is_some() })
    };
    let flights = past.flights(run, start_us..=run.now_us()).into_iter().rev();
    let between_servers = flights.filter(|flight| flight.from.index().max(flight.to.index()) < frame.servers());
    let visible = between_servers.filter(|flight| flight.end_us > start_us && !diagram.axis.ends_before(flight.sent_us));
    visible.filter_map(arrow).take(ARROWS_MAX).collect()
}

/// The messages that do not lead from one event in the picture to another.
pub(super) fn loose_ends(frame: &Frame<'_>, past: Past<'_>, diagram: &Diagram<'_>) -> Vec<Arrow> {
    let first = diagram.marks.first().map(|mark| mark.index);
    let mut all = arrows(frame, past, diagram);
    all.retain(|arrow| arrow.target.is_none_or(|target| diagram.marks[target].entry.source < first));
    all
}

/// The trace events whose messages start at a mark: its own event, and the disk write that its messages wait for.
fn senders(past: Past<'_>, diagram: &Diagram<'_>, now_us: u64) -> Vec<(Event, Point)> {
    let mut senders = Vec::new();
    past.visit(diagram.axis.start_us()..=now_us, |event, _| {
        let own = if event.kind == EventKind::Persisted { event.cause } else { event.id };
        senders.extend(diagram.marks.iter().find(|mark| mark.entry.event == own).map(|mark| (*event, mark.at)));
    });
    senders
}

/// Draws the messages. Those in flight can be selected, for example to drop them.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, diagram: &Diagram<'_>) {
    let width = diagram.sized(1.4, 2.4);
    for arrow in &diagram.arrows {
        let Arrow { flight, from, to, target, ends_at_rift } = *arrow;
        let ink = frame.ink_of(flight.from);
        sheet.room.arrows.push((from, to));
        let id = || Selectable::Message(flight.id).id();
        let text = |key| frame.say(key, &[("from", &frame.name(flight.from)), ("to", &frame.name(flight.to))]);
        match (flight.fate, target.map(|target| &diagram.marks[target])) {
            (Fate::Lost(_), _) => {
                let (arm, lane_y) = (2.0 + 3.5 * width, diagram.y(flight.to));
                let end_x = to.x + (to.x - from.x) * diagram.pitch / 2.0 / (to.y - from.y).abs().max(diagram.pitch / 2.0);
                let end = Point::new(end_x.min(diagram.axis.cursor()), lane_y);
                sheet.push(Shape::line(from, to.along(to.direction(from), arm + 3.0)).outlined(ink, width));
                if !ends_at_rift {
                    sheet.push(Shape::line(to, end).stroked(Role::Line, 1.5, Dash::Dotted));
                }
                let burst = sheet.emblem(Emblem::Burst, to, arm + 2.0, ink);
                sheet.describe(burst, id, || text("spoken.lost"));
            }
            (Fate::InFlight, _) => {
                sheet.arrow(from, to, ink, width, Head::Filled);
                let tip = Area::around(to, 12.0, 12.0);
                if let Some((role, width)) = frame.actors().highlight(id) {
                    sheet.push(Shape::circle(to, 13.0).outlined(role, width));
                }
                sheet.describe(tip, id, || text("spoken.in-flight"));
            }
            (Fate::Delivered(_), Some(mark)) => {
                let is_about_message =
                    mark.entry.activity != Activity::DropCopy && matches!(mark.entry.subject, Subject::Message { .. });
                let role = mark.letter.filter(|_| is_about_message).map_or(ink, |letter| frame.hues[letter]);
                let tip = to.along(to.direction(from), mark.radius + 2.0);
                sheet.arrow(from, tip, role, width, Head::Filled);
                if frame.has_heads {
                    sheet.reserve(Area::around(tip.along(to.direction(from), 5.0), 3.0, 3.0));
                }
            }
            (Fate::Delivered(_), None) => sheet.arrow(from, to, Role::Line, width * 0.7, Head::Hollow),
        }
    }
}

/// Labels the latest lost messages with the reason, unless a rift shows it.
pub(super) fn label_losses(sheet: &mut Sheet, frame: &Frame<'_>, diagram: &Diagram<'_>) {
    let losses = diagram.arrows.iter().filter_map(|arrow| match arrow.flight.fate {
        Fate::Lost(loss) if !arrow.ends_at_rift => Some((arrow, loss)),
        _ => None,
    });
    for (arrow, loss) in losses.take(LOSS_LABELS) {
        let why = match loss {
            Loss::Hand => "lost.dropped",
            Loss::Cut => "lost.cut",
            Loss::ReceiverDown => "lost.down",
            Loss::Chance | Loss::QueueFull => "",
        };
        let lost = frame.say("lost", &[("to", &frame.name(arrow.flight.to))]);
        let why = if why.is_empty() { String::new() } else { frame.word(why) };
        let full =
            Label::new(lost, diagram.sized(12.0, 15.0), Role::Ink).bold().line(why, diagram.sized(12.0, 13.0), Role::Muted);
        let short = Label::new(frame.word("lost.short"), 12.0, Role::Ink).bold();
        [(&full, 0), (&short, usize::MAX)].into_iter().any(|(label, most_lines)| {
            let (aside, up) = (diagram.sized(11.0, 18.0) + label.width() / 2.0, label.height() / 2.0);
            let mut places = [-up, 0.0, up].map(|dy| [aside, -aside].map(|dx| arrow.to.by(dx, dy))).concat();
            places.retain(|at| sheet.room.covered(Area::around(*at, label.width() / 2.0, up)) <= most_lines);
            sheet.label_clear(label, &places)
        });
    }
}

/// The visible causal past of A or B: stretches of lanes, newest first, and messages.
fn seen(frame: &Frame<'_>, diagram: &Diagram<'_>, letter: usize) -> [Vec<(Point, Point)>; 2] {
    let (index, entry) = frame.compared[letter];
    if matches!(entry.subject, Subject::Version { .. }) {
        return Default::default();
    }
    let has_seen = frame.log.causal_past(index, frame.log.indexes().start);
    let stretch = |mark: &Mark<'_>| {
        let previous = mark.entry.previous.filter(|_| has_seen(mark.index))?;
        let earlier = diagram.marks.iter().find(|earlier| earlier.index == previous);
        Some((earlier.map_or(Point::new(diagram.plot.left, mark.at.y), |earlier| earlier.at), mark.at))
    };
    let message = |arrow: &Arrow| {
        let mark = &diagram.marks[arrow.target?];
        let has_learned = mark.entry.activity != Activity::DropCopy && has_seen(mark.entry.source?);
        (has_learned && has_seen(mark.index)).then_some((arrow.from, arrow.to))
    };
    [diagram.marks.iter().rev().filter_map(stretch).collect(), diagram.arrows.iter().filter_map(message).collect()]
}

/// Draws the bands. A's is narrower, so that both show where they overlap.
pub(super) fn draw_bands(sheet: &mut Sheet, frame: &Frame<'_>, diagram: &Diagram<'_>) {
    for letter in (0..frame.compared.len()).rev() {
        let width = diagram.sized(14.0, 28.0).min(diagram.pitch) * if letter == 0 { 0.65 } else { 1.0 };
        let mut lines = seen(frame, diagram, letter).concat();
        // Four short strokes make an octagon, which rounds a joint. One path keeps the tint even.
        let joint = |at: Point| {
            [0.0, 0.125, 0.25, 0.375]
                .map(|turns| (at.along(direction_at(turns), -width * 0.207), at.along(direction_at(turns), width * 0.207)))
        };
        lines.extend(lines.clone().into_iter().flat_map(|(from, _)| joint(from)));
        if lines.is_empty() {
            continue;
        }
        let band = Shape::hatch(lines).outlined(frame.hues[letter], width).faded(0.24);
        if frame.only.is_some() {
            let text = frame.say("seen", &[("letter", frame.letters[letter])]);
            name_detail(sheet, frame.input.options, band.area().inset(-width / 2.0), "chain", letter, &text);
        }
        sheet.push(band);
    }
}

/// Labels each band beside one of its stretches.
pub(super) fn label_bands(sheet: &mut Sheet, frame: &Frame<'_>, diagram: &Diagram<'_>) {
    for (letter, name) in frame.letters.into_iter().enumerate().take(frame.compared.len()) {
        let label = Label::new(frame.say("seen", &[("letter", name)]), diagram.sized(12.0, 14.0), frame.hues[letter]).bold();
        let [stretches, _] = seen(frame, diagram, letter);
        let aside = diagram.sized(18.0, 28.0);
        let beside = |(from, to): &(Point, Point)| {
            [0.5, 0.7, 0.3].map(|part| [aside, -aside].map(|dy| from.towards(*to, part).by(0.0, dy))).concat()
        };
        let mut places: Vec<Point> = stretches.iter().take(6).flat_map(beside).collect();
        let beyond = |(_, to): &(Point, Point)| [0.0, 0.25, 0.5].map(|shift| to.by(shift * label.width(), aside + 2.0));
        places.extend(stretches.first().into_iter().flat_map(beyond));
        let area = |at: &Point| Area::around(*at, label.width() / 2.0, label.height() / 2.0);
        places.retain(|at| sheet.room.covered(area(at)) == 0);
        sheet.label_clear(&label, &places);
    }
}
