//! The bus and its rules: each with its pattern, its answer to the followed event, and the deliveries that it still retries.

use super::layout::Layout;
use super::panel::sizes;
use crate::drawing::geometry::Area;
use crate::drawing::lanes::rounded;
use crate::drawing::scene::{Anchor, Role};
use crate::systems::bus::core::config::BUS;
use crate::systems::bus::views::canvas::{Canvas, Chip, HUE, LINE, Phrase, Tone, padded, spread};
use crate::systems::bus::views::frame::{Frame, READ_MAX, joined};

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
    match frame.trails.iter().rfind(|trail| trail.published > 0) {
        None => Phrase::default(),
        Some(trail) if trail.rules >> rule & 1 == 1 => Tone::Followed.of(frame.word("match")),
        Some(_) => Tone::Quiet.of(frame.word(if has_matched(frame, rule) { "matched-earlier" } else { "no-match" })),
    }
}

/// The deliveries of a rule that have been retried, or whose queue is out of reach.
fn retries(frame: &Frame<'_>, rule: usize) -> (Vec<Chip>, Phrase) {
    let mut stuck = Vec::new();
    for pending in frame.bus().into_iter().flat_map(|bus| bus.pending.values().take(READ_MAX)) {
        let target = frame.design.targets[usize::from(pending.delivery.target)];
        let queue = frame.design.queue_node(target.queue);
        if target.rule == rule && (pending.attempts > 1 || frame.is_down(queue) || frame.is_cut(BUS, queue)) {
            stuck.push((Chip::of(frame, &pending.delivery.envelope.event).open(true), pending.attempts));
        }
    }
    let shown = stuck.iter().find(|(chip, _)| chip.is_followed).or(stuck.first());
    let attempt =
        shown.map(|(chip, n)| if chip.is_followed { Tone::Followed } else { Tone::Plain }.of(frame.counted("attempt", n)));
    (stuck.into_iter().map(|(chip, _)| chip).collect(), attempt.unwrap_or_default())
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
        let rows = spread(inner, &[LINE; 2]);
        canvas.write(rows[0], Anchor::Start, &Tone::Plain.of(name.text));
        canvas.write(rows[1], Anchor::Start, if chips.is_empty() { &answer } else { &attempt });
        return;
    }
    let (title, retry) = (size * 1.25 + 0.1, if chips.is_empty() { 0.0 } else { (area.height - 20.0).clamp(LINE, 21.0) });
    let lines = ((area.height - title - retry - if area.height > 50.0 { 8.0 } else { 0.0 }) / LINE).floor().clamp(0.0, 3.0);
    let rows = spread(inner, &[title, lines * LINE + 0.1, retry][..2 + usize::from(retry > 0.0)]);
    canvas.write_ends(rows[0], &name, &answer);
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
