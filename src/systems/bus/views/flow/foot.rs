//! The row below the flow: the followed event's card, the archive, the dead letters, the figure and the followed order's ledger.

use super::bus::spaced;
use super::layout::{Foot, Layout};
use super::panel::Panel;
use super::{figure, receipt};
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Area;
use crate::drawing::scene::{Anchor, Role};
use crate::drawing::sheet::rounded;
use crate::pattern::Json;
use crate::systems::bus::checks::ledger::{EventTrace, IncidentKind};
use crate::systems::bus::core::event::{BusinessEvent, Envelope};
use crate::systems::bus::views::canvas::{Canvas, HUE, Phrase, Ticket, Tone, code_lines, padded};
use crate::systems::bus::views::followed::incidents;
use crate::systems::bus::views::frame::{DeadLetter, Frame, joined, latest};
use crate::systems::bus::views::outcome;

/// The number of latest events of the archive that are read.
const ARCHIVED_MAX: usize = 48;
/// The most copies of one older event that are added to them.
const COPIES_MAX: u32 = 4;

pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout) {
    let frame = canvas.frame;
    for &(part, area) in &layout.foot {
        match part {
            Foot::Event => draw_card(canvas, area),
            Foot::Archive => draw_box(canvas, area, Fill::Hollow(Role::Line), &archive_panel(frame)),
            Foot::DeadLetters => {
                let is_lit = frame.dead.iter().any(|letter| frame.follows(letter.event.order));
                draw_box(canvas, area, Fill::Dashed(if is_lit { HUE } else { Role::Line }), &dead_panel(frame));
            }
            Foot::Figure => figure::of(frame).draw(&mut canvas.sheet, area),
            Foot::Receipt => receipt::draw(canvas, area),
        }
    }
    describe(canvas, layout);
}

/// Describes the boxes for screen readers, also those that are left out.
fn describe(canvas: &mut Canvas<'_>, layout: &Layout) {
    let (frame, sheet) = (canvas.frame, &mut canvas.sheet);
    let area = |part| layout.foot(part).unwrap_or(Area { height: 0.0, ..layout.foot[0].1 });
    let text = |panel: Panel| format!("{}: {}", panel.title, panel.text());
    if let Some(event) = frame.traces.last().map(|trace| trace.event) {
        let name = &frame.design.kinds[usize::from(event.kind.0)];
        sheet.describe(area(Foot::Event), || "event".to_owned(), || format!("{name}: {}", code(frame, event)));
    }
    sheet.describe(area(Foot::Archive), || "archive".to_owned(), || text(archive_panel(frame)));
    sheet.describe(area(Foot::DeadLetters), || "dead-letters".to_owned(), || text(dead_panel(frame)));
    if let Some(order) = frame.order {
        sheet.describe(area(Foot::Receipt), || "ledger".to_owned(), || outcome::describe(frame, order));
    }
}

fn draw_box(canvas: &mut Canvas<'_>, area: Area, fill: Fill, panel: &Panel) {
    canvas.sheet.panel(area, fill);
    panel.draw(canvas, area);
}

/// The followed order's latest event.
fn draw_card(canvas: &mut Canvas<'_>, area: Area) {
    let frame = canvas.frame;
    canvas.sheet.push(rounded(area, 8.0).filled(HUE).faded(0.1));
    let (head, body) = padded(area).split_top(if area.height > 125.0 { 40.0 } else { 29.0 });
    let Some(event) = frame.traces.last().map(|trace| trace.event) else {
        canvas.write(head, Anchor::Start, &Tone::Quiet.of(frame.word("no-event")).sized(13.0));
        return;
    };
    let (name, head) = (&frame.design.kinds[usize::from(event.kind.0)], Area::around(head.middle(), head.width / 2.0, 11.0));
    let rest = canvas.chips(head, Anchor::Start, &[Ticket::of(frame, &event)]);
    canvas.write(rest.split_left(3.0).1, Anchor::Start, &Tone::Followed.of(name).sized(15.0));
    let code = code(frame, event);
    // A key stays on the line of its value.
    let lines = |code: &str| code_lines(&code.replace("\": ", "\":\u{a0}"), body.width, body.height - 1.0);
    let detail = || lines(&code[code.rfind('\n')?..].replacen("\n\"detail\": ", "", 1));
    canvas.write_code(body, &lines(&code).or_else(detail).unwrap_or_default());
}

/// The fields of an event that rules usually look at.
fn code(frame: &Frame<'_>, event: BusinessEvent) -> String {
    let Json::Object(mut fields) = frame.design.json(&without_id(event)) else { return String::new() };
    if let Some((_, Json::Object(detail))) = fields.iter_mut().find(|(key, _)| key == "detail") {
        detail.retain(|(key, _)| key != "version" || event.version > 1);
    }
    let shown = fields.iter().filter(|(key, _)| ["source", "detail"].contains(&&**key));
    joined(shown.map(|(key, value)| spaced(&format!("\"{key}\":{value}"))), ",\n")
}

/// An event in an envelope that no copy on the bus has.
pub(super) fn without_id(event: BusinessEvent) -> Envelope {
    Envelope { id: 0, time_s: 0, replay: 0, event }
}

/// The latest events of the archive, oldest first. Older ones of the followed order come before them, without their ids.
pub(super) fn archived(frame: &Frame<'_>) -> Vec<Envelope> {
    let recent: Vec<Envelope> = frame.bus().into_iter().flat_map(|bus| latest(&bus.archive, ARCHIVED_MAX)).copied().collect();
    let mut all = Vec::new();
    for trace in frame.traces.iter().take(ARCHIVED_MAX) {
        let older = trace.published.saturating_sub(recent.iter().filter(|own| own.event.id == trace.event.id).count() as u32);
        all.extend((0..older.min(COPIES_MAX)).map(|_| without_id(trace.event)));
    }
    all.extend(recent);
    all
}

pub(super) fn archive_panel(frame: &Frame<'_>) -> Panel {
    let most = |count: fn(&&EventTrace) -> u32| frame.traces.iter().map(count).max().unwrap_or(0);
    let note = match (most(|trace| trace.replayed), most(|trace| trace.published)) {
        (0, 0 | 1) => String::new(),
        (0, copies) => frame.counted("ids", copies),
        (replays, _) => frame.repeated("replayed", replays),
    };
    Panel {
        title: frame.word("archive"),
        verdict: Tone::Quiet.of(frame.counted("events", frame.bus().map_or(0, |bus| bus.archive.len()))),
        chips: archived(frame).iter().rev().map(|envelope| Ticket::of(frame, &envelope.event)).collect(),
        note: Tone::Plain.of(note),
        ..Panel::default()
    }
}

fn had_dead_letters(frame: &Frame<'_>) -> bool {
    incidents(frame.ledger).any(|incident| incident.kind == IncidentKind::DeadLettered)
}

/// Whether the archive matters: the bus has seen an event of the followed order more than once.
pub(super) fn is_about_archive(frame: &Frame<'_>) -> bool {
    frame.traces.iter().any(|trace| trace.published + trace.replayed > 1)
}

/// Whether the dead-letter queue matters: it has been used, or the followed order is a poison message that can end up there.
pub(super) fn is_about_dead_letters(frame: &Frame<'_>) -> bool {
    let is_poison = frame.traces.iter().any(|trace| trace.event.basket.poison);
    !frame.dead.is_empty() || had_dead_letters(frame) || (is_poison && has_receive_limit(frame))
}

fn has_receive_limit(frame: &Frame<'_>) -> bool {
    (0..frame.design.queues.len()).any(|queue| frame.config(frame.design.queue_node(queue)).max_receives > 0)
}

/// The reason why there is no dead letter: all have left, none has come, or the queues keep their messages forever.
fn dead_letter_policy(frame: &Frame<'_>) -> String {
    let unused = if has_receive_limit(frame) { "empty" } else { "no-receive-limit" };
    frame.word(if had_dead_letters(frame) { "empty-again" } else { unused })
}

/// The dead letters of all queues and of the bus. The note is about the followed order's, or else the last one.
fn dead_panel(frame: &Frame<'_>) -> Panel {
    let in_queues = (0..frame.design.queues.len()).filter_map(|queue| frame.queue(queue)).map(|queue| queue.dead.len());
    let count = in_queues.sum::<usize>() + frame.bus().map_or(0, |bus| bus.dead.len());
    let is_followed = |letter: &&DeadLetter<'_>| frame.follows(letter.event.order);
    let others = frame.dead.iter().rev().filter(|letter| !is_followed(letter)).take(12);
    let chips = frame.dead.iter().filter(is_followed).chain(others).map(|letter| Ticket::of(frame, letter.event)).collect();
    let (verdict, note) = match frame.dead.iter().find(is_followed).or(frame.dead.last()) {
        None => (Phrase::default(), Tone::Quiet.of(dead_letter_policy(frame))),
        Some(letter) => {
            let queue = frame.short_name(frame.design.queue_node(letter.queue));
            let origin = frame.say(if letter.receives.is_some() { "from-queue" } else { "for-queue" }, &[("queue", &queue)]);
            let reason = letter.receives.map_or_else(|| frame.word("undeliverable"), |n| frame.counted("after-receives", n));
            let is_alike = frame
                .dead
                .iter()
                .all(|other| (other.queue, other.receives.is_some()) == (letter.queue, letter.receives.is_some()));
            let origin = if is_alike { format!("{count} {origin}") } else { frame.counted("messages", count) };
            (Tone::Quiet.of(origin), Tone::Plain.of(reason))
        }
    };
    let aside = Tone::Strong.of(if count > 1 { count.to_string() } else { String::new() });
    Panel { title: frame.word("dead-letters"), verdict, aside, chips, note, ..Panel::default() }
}
