//! The bus and its rules: each with its pattern, its answer to the followed event, and the deliveries that it still retries.

use super::lanes::draw_messages;
use super::layout::Layout;
use super::panel::sizes;
use crate::core::config::BUS;
use crate::core::event::{BusinessEvent, Envelope};
use crate::lab::checks::property;
use crate::views::canvas::{Canvas, HUE, LINE, Phrase, Ticket, Tone, code_lines, padded, spread};
use crate::views::frame::{Frame, READ_MAX};
use crate::views::outcome::is_matched_by;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::fitting;
use netsplit_drawing::scene::{Anchor, Role, Text};
use netsplit_drawing::text::joined;

/// The most characters of a pattern that are read.
const PATTERN_MAX: usize = 600;

// Sizes, in pixels.
/// The least width of a rule that shows its pattern.
const FULL_RULE_WIDTH: f64 = 130.0;
/// The width or height of a rule's box that its text leaves free.
const RULE_MARGINS: f64 = 4.0;
const NAME_SIZE_MAX: f64 = 17.0;
/// An answer's font is this much smaller than the name's.
const ANSWER_SIZE_STEP: f64 = 2.0;
const ANSWER_GAP: f64 = 8.0;
/// The room that a tick needs beside a name.
const TICK_WIDTH: f64 = 19.0;
const RETRIES_HEIGHT_MAX: f64 = 21.0;
/// The height that the row of retries leaves for the name.
const NAME_HEIGHT_MIN: f64 = 20.0;

/// A rule's answer to the followed order's latest event on the bus.
#[derive(Clone, Copy, PartialEq)]
enum RuleMatch {
    /// None of the order's events has reached the bus.
    NoEvent,
    Matches,
    /// The rule matched an earlier event of the order, or this one before the rule was edited.
    MatchedEarlier,
    /// The rule matches the event only since it was edited.
    WouldMatch,
    DoesNotMatch,
}

/// The deliveries of a rule that are stuck.
#[derive(Default)]
struct Retries {
    tickets: Vec<Ticket>,
    /// Their number.
    count: Phrase,
    /// Their number, with the attempts at the followed or the oldest one.
    summary: Phrase,
    /// Those attempts, and their limit.
    attempts: Phrase,
}

/// Draws the bus with its state, and on its card the rules that have room. Screen readers get all rules.
pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout) {
    let frame = canvas.frame;
    if !frame.input.options.shows_node(BUS) {
        return;
    }
    let rules = if frame.input.options.shows("rule") { &layout.rules[..] } else { &[] };
    let descriptions = (0..frame.design.rules.len()).map(|rule| describe_rule(frame, rule));
    // The bus's id lies on top, so a click on a rule selects the bus.
    for &(rule, area) in rules {
        canvas.sheet.describe(area, || format!("rule:{rule}"), || describe_rule(frame, rule));
    }
    canvas.node(layout.bus_station, BUS, Tone::Plain, || joined(descriptions, ". "));
    draw_head(canvas, layout);
    for &(rule, area) in rules {
        draw_rule(canvas, area, rule);
    }
}

/// Whether the rule has matched any event of the followed order.
pub(super) fn has_matched(frame: &Frame<'_>, rule: usize) -> bool {
    frame.traces.iter().any(|trace| is_matched_by(trace, rule))
}

impl RuleMatch {
    /// Compares what a rule did with the followed order's latest published event, and what its present pattern would do.
    fn of(frame: &Frame<'_>, rule: usize) -> RuleMatch {
        let Some(trace) = frame.traces.iter().rfind(|trace| trace.published > 0) else { return RuleMatch::NoEvent };
        // The bus ends a rule loop by testing no rule on its last event, so an earlier match counts instead.
        let is_routed = is_matched_by(trace, rule) || (frame.violates(property::NoLoop) && has_matched(frame, rule));
        let matches_now = matches_after_edit(frame, rule, trace.event).unwrap_or(is_routed);
        if is_routed && matches_now {
            RuleMatch::Matches
        } else if has_matched(frame, rule) {
            RuleMatch::MatchedEarlier
        } else if matches_now {
            RuleMatch::WouldMatch
        } else {
            RuleMatch::DoesNotMatch
        }
    }

    fn phrase(self, frame: &Frame<'_>) -> Phrase {
        let (tone, key) = match self {
            RuleMatch::NoEvent => return Phrase::default(),
            RuleMatch::Matches => (Tone::Followed, "match"),
            RuleMatch::MatchedEarlier => (Tone::Quiet, "matched-earlier"),
            RuleMatch::WouldMatch => (Tone::Quiet, "would-match"),
            RuleMatch::DoesNotMatch => (Tone::Quiet, "no-match"),
        };
        tone.of(frame.word(key))
    }
}

/// Whether an edited rule matches an event; `None` if the rule still has its first pattern.
fn matches_after_edit(frame: &Frame<'_>, rule: usize, event: BusinessEvent) -> Option<bool> {
    let bus = frame.bus()?;
    let current = &bus.patterns[rule];
    if current.text == frame.design.rules[rule].pattern.text {
        return None;
    }
    // A pattern may also test the envelope, so the real one is used if the archive has it.
    let archived = bus.archive.latest(READ_MAX).find(|envelope| envelope.event.id == event.id).copied();
    let envelope = archived.unwrap_or(Envelope { id: 0, time_s: 0, replay: 0, event });
    Some(current.pattern.matches(&frame.design.json(&envelope)))
}

impl Retries {
    /// Gathers the stuck deliveries of a rule. Without any, the phrases are empty.
    fn of(frame: &Frame<'_>, rule: usize) -> Retries {
        let stuck: Vec<_> = frame.stuck.iter().filter(|pending| frame.target(pending).rule == rule).collect();
        let followed = stuck.iter().find(|pending| frame.follows(pending.delivery.envelope.event.order));
        let Some(shown) = followed.or(stuck.first()) else { return Retries::default() };
        let count = pending_count(frame, stuck.len());
        let summary = joined([count.clone(), frame.counted("attempt", shown.attempts)], ", ");
        let limit = u64::from(frame.target(shown).retries) + 1;
        let attempts = frame.say("attempt-of", &[("n", &shown.attempts.to_string()), ("all", &limit.to_string())]);
        let tickets = stuck.iter().map(|pending| Ticket::of_order(frame, pending.delivery.envelope.event.order).open(true));
        Retries {
            tickets: tickets.collect(),
            count: Tone::Strong.of(count),
            summary: Tone::Strong.of(summary),
            attempts: Tone::Strong.of(attempts),
        }
    }
}

/// The words for a number of pending deliveries. It is a lower bound if the bus has more of them than a frame reads.
fn pending_count(frame: &Frame<'_>, count: usize) -> String {
    let is_exact = frame.bus().is_some_and(|bus| bus.pending.len() <= READ_MAX);
    let suffix = if is_exact { "" } else { "+" };
    frame.counted("n-pending", format!("{count}{suffix}"))
}

/// A rule's text for screen readers: its name, whether it matches the followed order's event, and its retries.
fn describe_rule(frame: &Frame<'_>, rule: usize) -> String {
    let answer = RuleMatch::of(frame, rule).phrase(frame);
    let retries = Retries::of(frame, rule);
    joined([frame.rule_name(rule), answer.text, retries.summary.text], ", ")
}

/// Writes the bus's name into its capsule, and beside it its state or else the number of its rules. The state matters most.
fn draw_head(canvas: &mut Canvas<'_>, layout: &Layout) {
    let frame = canvas.frame;
    let row = padded(layout.bus_station.texts);
    let name = Tone::Strong.of(if layout.is_wide { frame.word("heading.bus") } else { frame.name(BUS) });
    let name = name.sized(if layout.is_wide { 15.0 } else { Text::LEAST });
    if let Some(state) = canvas.state(BUS) {
        let rest = canvas.write_whole(row, Anchor::End, &[&Tone::Strong.of(state)]);
        canvas.write_whole(rest, Anchor::Start, &[&name]);
    } else {
        let rest = canvas.write_whole(row, Anchor::Start, &[&name]);
        canvas.write_whole(rest, Anchor::End, &rule_counts(frame, layout).each_ref());
    }
}

/// The wordings of the number of rules, longest first. The short one only counts those without room.
fn rule_counts(frame: &Frame<'_>, layout: &Layout) -> [Phrase; 2] {
    if !frame.input.options.shows("rule") {
        return Default::default();
    }
    let all = frame.design.rules.len();
    let shown = layout.rules.len();
    let wordings = if shown == all {
        [frame.counted("rules", all), String::new()]
    } else {
        [frame.say("rules-of", &[("n", &shown.to_string()), ("all", &all.to_string())]), format!("+{}", all - shown)]
    };
    wordings.map(|text| Tone::Quiet.of(text))
}

/// Draws a rule's box, highlighted if it has matched the followed order. It takes the narrow form if it is too small for the full
/// one, or if on a short stage its name leaves no room for the tick that marks a match.
fn draw_rule(canvas: &mut Canvas<'_>, area: Area, rule: usize) {
    let frame = canvas.frame;
    let name = Tone::Strong.of(frame.rule_name(rule));
    let answer = RuleMatch::of(frame, rule);
    let retries = Retries::of(frame, rule);
    let crowds_out_tick = frame.input.options.is_short() && name.width() + TICK_WIDTH > padded(area).width;

    canvas.sheet.panel(area, Fill::Hollow(if has_matched(frame, rule) { HUE } else { Role::Line }));
    if area.width < FULL_RULE_WIDTH || crowds_out_tick {
        write_narrow_rule(canvas, area, &name.text, answer, retries);
    } else {
        write_full_rule(canvas, area, rule, &name, answer, &retries);
    }
}

/// Writes a rule in rows: its name and whether it matches, as much of its pattern as fits, and its retries if it has any.
fn write_full_rule(canvas: &mut Canvas<'_>, area: Area, rule: usize, name: &Phrase, answer: RuleMatch, retries: &Retries) {
    const LINE_SPACING: f64 = 1.25;
    /// Keeps a rounding error from shrinking the font to fit its row.
    const SLACK: f64 = 0.1;

    let inner = padded(area);
    let has_retries = !retries.tickets.is_empty();
    let (title_size, _) = sizes(area);
    let name_size = title_size.min(NAME_SIZE_MAX);
    let title_height = name_size * LINE_SPACING + SLACK;
    let retries_height = if has_retries { (area.height - NAME_HEIGHT_MIN).clamp(LINE, RETRIES_HEIGHT_MAX) } else { 0.0 };
    let pattern = pattern_lines(canvas.frame, rule, inner.width, area.height - title_height - retries_height - RULE_MARGINS);
    let heights = [title_height, pattern.len() as f64 * LINE, retries_height];
    let rows = spread(inner, if has_retries { &heights[..] } else { &heights[..2] });

    write_title(canvas, rows[0], name, name_size, answer);
    canvas.write_code(rows[1], &pattern);
    if has_retries {
        let whole = Tone::Strong.of(joined([&retries.count.text, &retries.attempts.text], ", "));
        // Among several events, the followed one's chip matters more than the limit of attempts.
        let longest = if retries.tickets.len() == 1 { &whole } else { &retries.summary };
        let rest = canvas.write_whole(rows[2], Anchor::Start, &[longest, &retries.summary, &retries.count]);
        draw_messages(canvas, rest, &retries.tickets, retries.tickets.len());
    }
}

/// Writes a rule's name on the left and whether it matches on the right. Where both do not fit, a match shrinks to a tick, and
/// any other answer is left out.
fn write_title(canvas: &mut Canvas<'_>, row: Area, name: &Phrase, name_size: f64, answer: RuleMatch) {
    let mut phrase = answer.phrase(canvas.frame).sized(name_size - ANSWER_SIZE_STEP);
    if name.width() + phrase.width() + ANSWER_GAP > row.width {
        phrase = phrase.tone.of(if answer == RuleMatch::Matches { "✓" } else { "" });
    }
    let rest = canvas.write(row, Anchor::End, &phrase);
    canvas.write(rest, Anchor::Start, &name.sized(name_size));
}

/// The lines of a rule's pattern, cut after the last word that fits. A short stage shows all of it or nothing.
fn pattern_lines(frame: &Frame<'_>, rule: usize, width: f64, height: f64) -> Vec<String> {
    let pattern = frame.bus().map(|bus| spaced(&bus.patterns[rule].text)).unwrap_or_default();
    if let Some(whole) = code_lines(&pattern, width, height) {
        return whole;
    }
    if frame.input.options.is_short() {
        return Vec::new();
    }
    let mut longest = Vec::new();
    for (end, _) in pattern.match_indices(' ') {
        let Some(lines) = code_lines(&format!("{}…", &pattern[..end]), width, height) else { break };
        longest = lines;
    }
    longest
}

/// Writes a rule without its pattern: its name, and below it the number of stuck deliveries or else whether it matches. A long
/// name takes both lines.
fn write_narrow_rule(canvas: &mut Canvas<'_>, area: Area, name: &str, answer: RuleMatch, retries: Retries) {
    let has_retries = !retries.tickets.is_empty();
    let remark = if has_retries { retries.count } else { answer.phrase(canvas.frame) };
    let name = Tone::Plain.of(name);
    let width = area.width - RULE_MARGINS;

    let name_only = if name.is_identifier() { name.within(width) } else { name.label().flowed(width) };
    let mut with_remark = name_only.clone().line(&remark.text, Text::LEAST, remark.tone.color());
    if has_retries || answer == RuleMatch::Matches {
        with_remark = with_remark.bold();
    }
    let with_attempts = with_remark.clone().paragraph(&retries.attempts.text, Text::LEAST, Role::Ink, false, width);
    let label = fitting([with_attempts, with_remark, name_only], width, area.height).unwrap_or_else(|| name.within(width));
    canvas.label(area, Anchor::Middle, &label);
}

/// The start of a JSON text on one line, with a space after each colon and comma outside its strings.
fn spaced(json: &str) -> String {
    let mut line = String::new();
    let mut is_in_string = false;
    let mut is_escaped = false;
    for c in json.chars() {
        if line.len() > PATTERN_MAX {
            return line + "…";
        }
        if is_in_string || !c.is_whitespace() {
            line.push(c);
        }
        if !is_in_string && matches!(c, ':' | ',') {
            line.push(' ');
        }
        if c == '"' && !is_escaped {
            is_in_string = !is_in_string;
        }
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
