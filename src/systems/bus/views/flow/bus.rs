//! The bus and its rules: each with its pattern, its answer to the followed event, and the deliveries that it still retries.

use super::foot::without_id;
use super::layout::Layout;
use super::panel::sizes;
use crate::drawing::geometry::Area;
use crate::drawing::scene::{Anchor, Role, Text};
use crate::drawing::sheet::rounded;
use crate::drawing::text::wrap;
use crate::systems::bus::core::config::BUS;
use crate::systems::bus::core::event::BusinessEvent;
use crate::systems::bus::views::canvas::{Canvas, Chip, HUE, LINE, Phrase, Tone, padded, spread};
use crate::systems::bus::views::frame::{Frame, READ_MAX, joined, latest};

/// The most characters of a pattern that are read.
const PATTERN_MAX: usize = 600;

pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout) {
    let frame = canvas.frame;
    canvas.node(layout.bus, BUS, Role::Raised, Tone::Plain, || {
        let about = |rule| joined([frame.rule_name(rule), answer(frame, rule).text, retries(frame, rule).1.text], ", ");
        joined((0..frame.design.rules.len()).map(about), ". ")
    });
    let (head, state) = (padded(layout.bus.split_top(LINE + 2.0).0), Tone::Strong.of(frame.state(BUS).unwrap_or_default()));
    if layout.is_wide {
        canvas.write(head, Anchor::Middle, &state);
    } else {
        let hidden = frame.design.rules.len() - layout.rules.len();
        let remark = if state.text.is_empty() && hidden > 0 { Tone::Quiet.of(format!("+{hidden}")) } else { state };
        canvas.write_ends(head.split_left(7.0).1, &Tone::Strong.of(frame.name(BUS)), &remark);
    }
    layout.rules.iter().for_each(|(rule, area)| draw_rule(canvas, *area, *rule));
}

/// Whether the rule has matched any event of the followed order.
pub(super) fn has_matched(frame: &Frame<'_>, rule: usize) -> bool {
    frame.trails.iter().any(|trail| trail.rules >> rule & 1 == 1)
}

/// The rule's answer to the followed order's latest event on the bus.
fn answer(frame: &Frame<'_>, rule: usize) -> Phrase {
    let Some(trail) = frame.trails.iter().rfind(|trail| trail.published > 0) else { return Phrase::default() };
    // The lab does not route the last event of a loop.
    let is_routed = trail.rules >> rule & 1 == 1 || (frame.violates("no-rule-loop") && has_matched(frame, rule));
    let word = match (is_routed, edited_answer(frame, rule, trail.event)) {
        (true, None | Some(true)) => return Tone::Followed.of(frame.word("match")),
        _ if has_matched(frame, rule) => "matched-earlier",
        (_, Some(true)) => "would-match",
        _ => "no-match",
    };
    Tone::Quiet.of(frame.word(word))
}

/// Whether an edited rule matches an event now; `None` if the rule still has its first pattern.
fn edited_answer(frame: &Frame<'_>, rule: usize, event: BusinessEvent) -> Option<bool> {
    let bus = frame.bus().filter(|bus| bus.patterns[rule].text != frame.design.rules[rule].pattern.text)?;
    let copy = latest(&bus.archive, READ_MAX).find(|copy| copy.event.id == event.id).copied();
    Some(bus.patterns[rule].pattern.matches(&frame.design.json(&copy.unwrap_or_else(|| without_id(event)))))
}

/// The deliveries of a rule that are stuck, and their number with the attempts at the followed or oldest one.
fn retries(frame: &Frame<'_>, rule: usize) -> (Vec<Chip>, Phrase) {
    let stuck: Vec<_> = frame.stuck.iter().filter(|pending| frame.target(pending).rule == rule).collect();
    let Some(shown) = stuck.iter().min_by_key(|own| !frame.follows(own.delivery.envelope.event.order)) else {
        return Default::default();
    };
    let text = joined([pending_count(frame, stuck.len()), frame.counted("attempt", shown.attempts)], ", ");
    (stuck.iter().map(|own| Chip::of(frame, &own.delivery.envelope.event).open(true)).collect(), Tone::Strong.of(text))
}

/// The count is a lower bound if the bus has more deliveries than a frame reads.
fn pending_count(frame: &Frame<'_>, count: usize) -> String {
    let is_all = frame.bus().is_some_and(|bus| bus.pending.len() <= READ_MAX);
    frame.counted("n-pending", format!("{count}{}", if is_all { "" } else { "+" }))
}

/// A rule without its pattern. A long name takes the line of the answer, which shrinks to a tick.
fn draw_narrow_rule(canvas: &mut Canvas<'_>, area: Area, name: &str, answer: &Phrase) {
    let (rows, mut lines) = (spread(area, &[LINE; 2]), wrap(name, Text::LEAST, area.width, 2).into_iter());
    canvas.write(rows[0], Anchor::Start, &Tone::Plain.of(lines.next().unwrap_or_default()));
    match lines.next().filter(|_| answer.tone != Tone::Strong) {
        Some(rest) => {
            let row = canvas.write(Area { width: area.width + 4.0, ..rows[1] }, Anchor::End, &tick(answer));
            canvas.write(row, Anchor::Start, &Tone::Plain.of(rest));
        }
        None => _ = canvas.write(Area { width: area.width + 4.0, ..rows[1] }, Anchor::Start, answer),
    }
}

fn tick(answer: &Phrase) -> Phrase {
    answer.tone.of(if answer.tone == Tone::Followed { "✓" } else { "" })
}

fn draw_rule(canvas: &mut Canvas<'_>, area: Area, rule: usize) {
    let (frame, inner, size) = (canvas.frame, padded(area), sizes(area).0.min(15.0));
    let (color, width) = if has_matched(frame, rule) { (HUE, 2.0) } else { (Role::Line, 1.0) };
    canvas.sheet.push(rounded(area, 6.0).filled(Role::Paper).outlined(color, width).faded(if frame.is_down(BUS) {
        0.5
    } else {
        1.0
    }));
    let (name, answer) = (Tone::Strong.of(frame.rule_name(rule)).sized(size), answer(frame, rule).sized(size - 2.0));
    let (chips, attempt) = retries(frame, rule);
    if area.width < 150.0 {
        let pending = Tone::Strong.of(pending_count(frame, chips.len()));
        return draw_narrow_rule(canvas, inner, &name.text, if chips.is_empty() { &answer } else { &pending });
    }
    let (title, retry) = (size * 1.25 + 0.1, if chips.is_empty() { 0.0 } else { (area.height - 20.0).clamp(LINE, 21.0) });
    let lines = ((area.height - title - retry - if area.height > 50.0 { 8.0 } else { 0.0 }) / LINE).floor().clamp(0.0, 3.0);
    let rows = spread(inner, &[title, lines * LINE + 0.1, retry][..2 + usize::from(retry > 0.0)]);
    let has_room = name.sized(size - 2.0).width() + answer.width() + 8.0 <= inner.width;
    canvas.write_ends(rows[0], &name, &if has_room { answer } else { tick(&answer) });
    canvas.write_code(rows[1], &frame.bus().map(|bus| spaced(&bus.patterns[rule].text)).unwrap_or_default());
    if let Some(row) = rows.get(2) {
        let rest = canvas.write(*row, Anchor::Start, &attempt);
        canvas.chips(rest, Anchor::End, &chips);
    }
}

/// The start of a JSON text on one line, with a space after each colon and comma.
pub(super) fn spaced(json: &str) -> String {
    let (mut line, mut is_in_string, mut is_escaped) = (String::new(), false, false);
    for c in json.chars() {
        match c {
            _ if line.len() > PATTERN_MAX => return line + "…",
            ':' | ',' if !is_in_string => line.extend([c, ' ']),
            _ if c.is_whitespace() && !is_in_string => {}
            _ => line.push(c),
        }
        is_in_string ^= c == '"' && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
    }
    line
}

#[cfg(test)]
mod tests {
    #[test]
    fn strings_keep_their_spaces() {
        assert_eq!(super::spaced("{ \"a\":\n [\"x,\\\" :y\",1] }"), r#"{"a": ["x,\" :y", 1]}"#);
    }
}
