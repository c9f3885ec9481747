//! The bus and its rules: each with its pattern, its answer to the followed event, and the deliveries that it still retries.

use super::layout::Layout;
use super::panel::sizes;
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Area;
use crate::drawing::label::fitting;
use crate::drawing::scene::{Anchor, Role};
use crate::drawing::text::joined;
use crate::systems::bus::core::config::BUS;
use crate::systems::bus::core::event::{BusinessEvent, Envelope};
use crate::systems::bus::views::canvas::{Canvas, HUE, LINE, Phrase, Ticket, Tone, code_lines, padded, spread};
use crate::systems::bus::views::frame::{Frame, READ_MAX};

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
    frame.traces.iter().any(|trace| trace.rules >> rule & 1 == 1)
}

/// The rule's answer to the followed order's latest event on the bus.
fn answer(frame: &Frame<'_>, rule: usize) -> Phrase {
    let Some(trace) = frame.traces.iter().rfind(|trace| trace.published > 0) else { return Phrase::default() };
    // The lab does not route the last event of a loop.
    let is_routed = trace.rules >> rule & 1 == 1 || (frame.violates("no-rule-loop") && has_matched(frame, rule));
    let word = match (is_routed, edited_answer(frame, rule, trace.event)) {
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
    let copy = bus.archive.latest(READ_MAX).find(|copy| copy.event.id == event.id).copied();
    Some(bus.patterns[rule].pattern.matches(&frame.design.json(&copy.unwrap_or(Envelope { id: 0, time_s: 0, replay: 0, event }))))
}

/// The deliveries of a rule that are stuck, and their number with the attempts at the followed or oldest one.
fn retries(frame: &Frame<'_>, rule: usize) -> (Vec<Ticket>, Phrase) {
    let stuck: Vec<_> = frame.stuck.iter().filter(|pending| frame.target(pending).rule == rule).collect();
    let Some(shown) = stuck.iter().min_by_key(|own| !frame.follows(own.delivery.envelope.event.order)) else {
        return Default::default();
    };
    let text = joined([pending_count(frame, stuck.len()), frame.counted("attempt", shown.attempts)], ", ");
    (
        stuck.iter().map(|own| Ticket::of_order(frame, own.delivery.envelope.event.order).open(true)).collect(),
        Tone::Strong.of(text),
    )
}

/// The count is a lower bound if the bus has more deliveries than a frame reads.
fn pending_count(frame: &Frame<'_>, count: usize) -> String {
    let is_all = frame.bus().is_some_and(|bus| bus.pending.len() <= READ_MAX);
    frame.counted("n-pending", format!("{count}{}", if is_all { "" } else { "+" }))
}

fn draw_rule(canvas: &mut Canvas<'_>, area: Area, rule: usize) {
    let (frame, inner, size) = (canvas.frame, padded(area), sizes(area).0.min(15.0));
    canvas.sheet.panel(area, Fill::Hollow(if has_matched(frame, rule) { HUE } else { Role::Line }));
    let (name, answer, (chips, attempt)) = (Tone::Strong.of(frame.rule_name(rule)), answer(frame, rule), retries(frame, rule));
    let pending = Tone::Strong.of(pending_count(frame, chips.len()));
    if area.width < 130.0 || (frame.input.options.is_short() && name.width() + 19.0 > inner.width) {
        return draw_narrow_rule(canvas, area, &name.text, if chips.is_empty() { &answer } else { &pending });
    }
    let (title, retry) = (size * 1.25 + 0.1, if chips.is_empty() { 0.0 } else { (area.height - 20.0).clamp(LINE, 21.0) });
    let pattern = frame.bus().map(|bus| spaced(&bus.patterns[rule].text)).unwrap_or_default();
    let lines = |code: &str| code_lines(code, inner.width, area.height - title - retry - 4.0);
    let starts = pattern
        .match_indices(' ')
        .filter(|_| !frame.input.options.is_short())
        .map_while(|(end, _)| lines(&format!("{}…", &pattern[..end])));
    let code = lines(&pattern).or_else(|| starts.last()).unwrap_or_default();
    let rows = spread(inner, &[title, code.len() as f64 * LINE, retry][..2 + usize::from(retry > 0.0)]);
    let (answer, tick) = (answer.sized(size - 2.0), answer.tone.of(if answer.tone == Tone::Followed { "✓" } else { "" }));
    let rest =
        canvas.write(rows[0], Anchor::End, if name.width() + answer.width() + 8.0 <= inner.width { &answer } else { &tick });
    canvas.write(rest, Anchor::Start, &name.sized(size));
    canvas.write_code(rows[1], &code);
    if let Some(row) = rows.get(2) {
        let rest = canvas.write_whole(*row, Anchor::Start, &[&attempt, &pending]);
        canvas.chips(rest, Anchor::End, &chips);
    }
}

/// A rule without its pattern. A long name takes the line of the answer.
fn draw_narrow_rule(canvas: &mut Canvas<'_>, area: Area, name: &str, answer: &Phrase) {
    let (name, width) = (Tone::Plain.of(name), area.width - 4.0);
    let flowed = if name.is_identifier() { name.within(width) } else { name.label().flowed(width) };
    let whole = flowed.clone().line(&answer.text, 12.0, answer.tone.color());
    let whole = if answer.tone == Tone::Quiet { whole } else { whole.bold() };
    canvas.label(area, Anchor::Middle, &fitting([whole, flowed], width, area.height).unwrap_or_else(|| name.within(width)));
}

/// The start of a JSON text on one line, with a space after each colon and comma.
fn spaced(json: &str) -> String {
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
