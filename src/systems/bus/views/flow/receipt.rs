//! The followed order's ledger: its deliveries and effects at each consumer.

use crate::base::sorted;
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Area;
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::systems::bus::core::config::BUS;
use crate::systems::bus::core::jobs::Job;
use crate::systems::bus::views::canvas::{Canvas, LINE, Phrase, Tone, padded};
use crate::systems::bus::views::frame::Frame;
use crate::systems::bus::views::outcome::{self, Outcome};

const ROW_MIN: f64 = 18.0;

struct Row {
    name: String,
    history: String,
    effect: Phrase,
}

pub(super) fn draw(canvas: &mut Canvas<'_>, area: Area) {
    let (frame, rows) = (canvas.frame, rows(canvas.frame));
    let is_violated = rows.iter().any(|row| row.effect.tone == Tone::Violated);
    let tone = if is_violated { Tone::Violated } else { Tone::Followed };
    canvas.sheet.panel(area, Fill::Tinted(tone.color()));
    let (head, rest) = padded(area).split_top(if area.height > 125.0 { 31.0 } else { 25.0 });
    let Some(order) = frame.order else {
        canvas.write(head, Anchor::Start, &Tone::Quiet.of(frame.word("no-order")).sized(13.0));
        return;
    };
    let rest = Area { height: rest.height - 4.0, ..rest };
    let (small, table) = rest.split_top(LINE + 1.0);
    let shown = &rows[..rows.len().min((table.height / ROW_MIN) as usize)];
    let aside = if shown.len() < rows.len() {
        Tone::Quiet.of(frame.counted("more", rows.len() - shown.len()))
    } else {
        Phrase::default()
    };
    let head = canvas.write(head, Anchor::Start, &tone.of(frame.counted("order.title", order)).sized(14.0));
    canvas.write_whole(head, Anchor::End, &[&aside]);
    let height = (table.height / shown.len().max(1) as f64).min(32.0);
    let size = (height * 0.72).min(19.0).floor();
    let widest = |width: &dyn Fn(&Row) -> f64| shown.iter().map(width).fold(0.0, f64::max) + 8.0;
    let histories = widest(&|row| Tone::Plain.of(&row.history).sized(14.0).width()).clamp(table.width * 0.27, table.width * 0.36);
    let spare =
        (table.width - histories - widest(&|row| Tone::Plain.of(&row.name).width())).max(widest(&|row| row.effect.width()));
    let effects = widest(&|row| row.effect.sized(size).width()).min(spare).clamp(table.width * 0.27, table.width * 0.42);
    let cells = |row: Area| {
        let (left, effect) = row.split_left(row.width - effects);
        let (name, history) = left.split_left(left.width - histories);
        [name, history, effect]
    };
    canvas.write(cells(small)[1], Anchor::Middle, &Tone::Quiet.of(frame.word("column.delivered")));
    canvas.write(cells(small)[2], Anchor::Middle, &Tone::Quiet.of(frame.word("column.effect")));
    for (n, row) in shown.iter().enumerate() {
        let place = Area { top: table.top + height * n as f64, height, ..table };
        canvas.sheet.push(Shape::line(place.corner(), place.corner().by(place.width, 0.0)).outlined(Role::Line, 1.0).faded(0.4));
        let ([name, history, effect], is_idle) = (cells(place.inset(0.2)), row.effect.tone == Tone::Quiet);
        let plain = if is_idle { Tone::Quiet } else { Tone::Plain };
        canvas.write(name, Anchor::Start, &plain.of(&row.name).sized(14.0));
        canvas.write(Area { width: history.width - 5.0, ..history }, Anchor::Middle, &plain.of(&row.history).sized(14.0));
        canvas.write(effect, Anchor::Middle, &row.effect.sized(if is_idle { 14.0 } else { size }));
    }
}

/// The rows, the most telling ones first. The database and the bus have one when a consumer may disagree with them.
fn rows(frame: &Frame<'_>) -> Vec<Row> {
    let (design, traces, mut rows) = (frame.design, &frame.traces, Vec::new());
    let (saved, is_lost) = (outcome::in_database(frame, traces), outcome::is_lost(frame, traces));
    let version =
        outcome::changes(traces).filter(|trace| trace.saved.is_some()).map(|trace| trace.event.version).max().unwrap_or(0);
    if is_lost || version > 1 || !frame.has_outbox() {
        let history = if version > 1 { format!("v{version}") } else { String::new() };
        rows.push(Row { name: frame.word("database"), history, effect: saved });
    }
    if is_lost {
        rows.push(Row {
            name: frame.short_name(BUS),
            history: "0".to_owned(),
            effect: Tone::Violated.of(frame.word("event-lost")),
        });
    }
    let consumers = (0..design.consumers.len()).filter(|consumer| design.consumers[*consumer].job != Job::Orchestrate);
    let mut outcomes: Vec<(usize, Outcome)> =
        consumers.map(|consumer| (consumer, Outcome::new(frame, traces, consumer))).collect();
    if rows.len() + outcomes.len() > 3 {
        sorted::sort_by_key(&mut outcomes, |(at, own)| {
            (own.tone != Tone::Violated, own.tone != Tone::Strong, !own.is_routed, *at)
        });
    }
    rows.extend(outcomes.into_iter().map(|(consumer, own)| {
        let name = frame.short_name(design.consumer_node(consumer));
        Row { name, history: own.history, effect: own.tone.of(own.effect) }
    }));
    rows
}
