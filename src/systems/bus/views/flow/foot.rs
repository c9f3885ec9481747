//! The row below the flow: the followed event's card, the archive, the dead letters and the followed order's ledger.

use super::bus::spaced;
use super::layout::{Foot, Layout};
use super::panel::Panel;
use super::receipt;
use crate::drawing::geometry::Area;
use crate::drawing::scene::{Anchor, Dash, Role};
use crate::drawing::sheet::rounded;
use crate::pattern::Json;
use crate::systems::bus::checks::ledger::Trail;
use crate::systems::bus::core::event::{BusinessEvent, Envelope};
use crate::systems::bus::views::canvas::{Canvas, Chip, HUE, Phrase, Tone, padded};
use crate::systems::bus::views::frame::{DeadLetter, Frame, joined, latest};

/// The number of latest events of the archive that are read.
const ARCHIVED_MAX: usize = 48;
/// The most copies of one older event that are added to them.
const COPIES_MAX: u32 = 4;

pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout) {
    match layout.foot {
        Foot::Line(area) => draw_line(canvas, area, layout),
        Foot::Panels { card_and_archive, dead, receipt } => {
            if let Some((card, archive)) = card_and_archive {
                draw_card(canvas, card);
                draw_box(canvas, archive, Dash::Solid, "archive", &archive_panel(canvas.frame));
            }
            draw_box(canvas, dead, Dash::Dashed, "dead-letters", &dead_panel(canvas.frame));
            receipt::draw(canvas, receipt);
        }
    }
}

fn draw_box(canvas: &mut Canvas<'_>, area: Area, dash: Dash, id: &str, panel: &Panel) {
    let is_lit = dash == Dash::Dashed && panel.chips.iter().any(|chip| chip.is_followed);
    canvas.sheet.push(rounded(area, 8.0).stroked(if is_lit { HUE } else { Role::Line }, if is_lit { 1.9 } else { 1.0 }, dash));
    canvas.sheet.describe(area, || id.to_owned(), || format!("{}: {}", panel.title, panel.text()));
    panel.draw(canvas, area);
}

/// The dead letters if there are any, or else a saga's balances, or else the archive.
fn draw_line(canvas: &mut Canvas<'_>, area: Area, layout: &Layout) {
    let (frame, hidden) = (canvas.frame, canvas.frame.design.queues.len() - layout.lanes.len());
    let more = if hidden > 0 && !layout.is_wide { frame.counted("more", hidden) } else { String::new() };
    let area = canvas.write(area, Anchor::End, &Tone::Quiet.of(more));
    if frame.dead.is_empty() && frame.design.has_saga() {
        canvas.write(area, Anchor::Start, &receipt::balances(frame));
        return;
    }
    let (panel, tone) =
        if frame.dead.is_empty() { (archive_panel(frame), Tone::Quiet) } else { (dead_panel(frame), Tone::Strong) };
    let rest = canvas.write(area, Anchor::Start, &tone.of(&panel.title));
    let mut chips: Vec<Chip> =
        panel.chips.iter().filter(|chip| chip.is_followed || !frame.dead.is_empty()).take(3).cloned().collect();
    chips.reverse();
    let rest = canvas.chips(rest, Anchor::Start, &chips);
    canvas.write(
        rest.split_left(3.0).1,
        Anchor::Start,
        &Tone::Quiet.of(if frame.dead.is_empty() { panel.verdict.text } else { panel.note.text }),
    );
}

/// The followed order's latest event, with the fields that rules usually look at.
fn draw_card(canvas: &mut Canvas<'_>, area: Area) {
    let frame = canvas.frame;
    canvas.sheet.push(rounded(area, 8.0).filled(HUE).faded(0.1));
    let (head, body) = padded(area).split_top(if area.height > 125.0 { 40.0 } else { 29.0 });
    let Some(event) = frame.trails.last().map(|trail| trail.event) else {
        canvas.write(head, Anchor::Start, &Tone::Quiet.of(frame.word("no-event")).sized(13.0));
        return;
    };
    let (name, head) = (&frame.design.kinds[usize::from(event.kind.0)], Area::around(head.middle(), head.width / 2.0, 11.0));
    let rest = canvas.chips(head, Anchor::Start, &[Chip::of(frame, &event)]);
    canvas.write(rest.split_left(3.0).1, Anchor::Start, &Tone::Followed.of(name).sized(15.0));
    let Json::Object(mut fields) = frame.design.json(&without_id(event)) else { return };
    if let Some((_, Json::Object(detail))) = fields.iter_mut().find(|(key, _)| key == "detail") {
        // The last fields tell most, and the card may not have room for all.
        detail.retain(|(key, _)| key != "version" || event.version > 1);
        let identity = detail.iter().take_while(|(key, _)| key == "order" || key == "version").count();
        detail[identity..].reverse();
    }
    let shown = fields.iter().filter(|(key, _)| ["source", "detail"].contains(&&**key));
    let code = joined(shown.map(|(key, value)| spaced(&format!("\"{key}\":{value}"))), ",\n");
    // A key stays on the line of its value.
    canvas.write_code(Area { height: body.height - 1.0, ..body }, &code.replace("\": ", "\":\u{a0}"));
    canvas.sheet.describe(area, || "event".to_owned(), || format!("{name}: {code}"));
}

/// An event in an envelope that no copy on the bus has.
pub(super) fn without_id(event: BusinessEvent) -> Envelope {
    Envelope { id: 0, time_s: 0, replay: 0, event }
}

/// The latest events of the archive, oldest first. Older ones of the followed order come before them, without their ids.
pub(super) fn archived(frame: &Frame<'_>) -> Vec<Envelope> {
    let recent: Vec<Envelope> = frame.bus().into_iter().flat_map(|bus| latest(&bus.archive, ARCHIVED_MAX)).copied().collect();
    let mut all = Vec::new();
    for trail in frame.trails.iter().take(ARCHIVED_MAX) {
        let older = trail.published.saturating_sub(recent.iter().filter(|own| own.event.id == trail.event.id).count() as u32);
        all.extend((0..older.min(COPIES_MAX)).map(|_| without_id(trail.event)));
    }
    all.extend(recent);
    all
}

fn archive_panel(frame: &Frame<'_>) -> Panel {
    let most = |count: fn(&&Trail) -> u32| frame.trails.iter().map(count).max().unwrap_or(0);
    let note = match (most(|trail| trail.replayed), most(|trail| trail.published)) {
        (0, 0 | 1) if frame.trails.len() > 1 => {
            let events = frame.trails.iter().filter(|trail| trail.published > 0).count().to_string();
            frame.text("events-of", &[("n", &events), ("order", &frame.order.unwrap_or(0).to_string())])
        }
        (0, 0 | 1) => String::new(),
        (0, copies) => frame.counted("ids", copies),
        (replays, _) => frame.repeated("replayed", replays),
    };
    Panel {
        title: frame.word("archive"),
        verdict: Tone::Quiet.of(frame.counted("events", frame.bus().map_or(0, |bus| bus.archive.len()))),
        chips: archived(frame).iter().rev().map(|envelope| Chip::of(frame, &envelope.event)).collect(),
        note: Tone::Plain.of(note),
        ..Panel::default()
    }
}

/// The reason why there is no dead letter: none has come, or the queues keep their messages forever.
fn dead_letter_policy(frame: &Frame<'_>) -> String {
    let has_limit = |queue| frame.config(frame.design.queue_node(queue)).max_receives > 0;
    frame.word(if (0..frame.design.queues.len()).any(has_limit) { "empty" } else { "no-receive-limit" })
}

/// The dead letters of all queues and of the bus. The note is about the followed order's, or else the last one.
fn dead_panel(frame: &Frame<'_>) -> Panel {
    let in_queues = (0..frame.design.queues.len()).filter_map(|queue| frame.queue(queue)).map(|queue| queue.dead.len());
    let count = in_queues.sum::<usize>() + frame.bus().map_or(0, |bus| bus.dead.len());
    let is_followed = |letter: &&DeadLetter<'_>| frame.follows(letter.event.order);
    let others = frame.dead.iter().rev().filter(|letter| !is_followed(letter)).take(12);
    let chips = frame.dead.iter().filter(is_followed).chain(others).map(|letter| Chip::of(frame, letter.event)).collect();
    let (verdict, note) = match frame.dead.iter().find(is_followed).or(frame.dead.last()) {
        None => (Phrase::default(), Tone::Quiet.of(dead_letter_policy(frame))),
        Some(letter) => {
            let queue = frame.name(frame.design.queue_node(letter.queue));
            let origin = frame.text(if letter.receives.is_some() { "from-queue" } else { "for-queue" }, &[("queue", &queue)]);
            let reason = letter.receives.map_or_else(|| frame.word("undeliverable"), |n| frame.counted("after-receives", n));
            let is_alike = frame
                .dead
                .iter()
                .all(|other| (other.queue, other.receives.is_some()) == (letter.queue, letter.receives.is_some()));
            let origin = if is_alike { format!("{count} {origin}") } else { frame.counted("messages", count) };
            (Tone::Quiet.of(origin), if is_followed(&letter) { Tone::Followed } else { Tone::Plain }.of(reason))
        }
    };
    Panel { title: frame.word("dead-letters"), verdict, chips, note, ..Panel::default() }
}
