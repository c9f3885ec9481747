//! A replica's card: the proposal, a line of votes for each phase, and a sentence. A smaller card leaves out more.

use super::nodes;
use super::votes::{self, Votes};
use crate::byzantine::core::signature::{Digest, Kind};
use crate::views::frame::{Frame, hue_of, name_of};
use crate::views::standing::{SlotStatus, Stage};
use netsplit_drawing::chip::{Chip, Fill, LETTERED};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_toolkit::replicated::text::op_text;
use netsplit_words::operations;

/// The least heights of a card with a heading, with a sentence, and with two lines of votes.
const HEADED: f64 = 104.0;
const WITH_SENTENCE: f64 = 54.0;
const TWO_LINES: f64 = 34.0;
/// The least width of a card with words beside its votes.
const WORDED: f64 = 200.0;
/// The least width of a low card with both the votes and the replica's state.
const WITH_STATE: f64 = 364.0;
const VOTE_WIDTH: f64 = 56.0;

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, standing: &SlotStatus<'_>, card: Area) {
    if card.width < 24.0 {
        return;
    }
    sheet.border(card, standing.is_disputed(frame));
    let inner = Area::around(card.middle(), card.width / 2.0 - (card.width * 0.035).clamp(4.0, 14.0), card.height / 2.0 - 2.0);
    if card.width >= WORDED && card.height >= HEADED {
        let (head, body) = inner.split_top((card.height * 0.26).min(44.0));
        let sentence = sentence(frame, standing, inner.width, if card.height >= 114.0 { 2 } else { 1 });
        let (lines, foot) = body.split_top(body.height - (body.height * 0.3).max(sentence.height() + 2.0));
        draw_heading(sheet, frame, standing, head);
        let rule = Shape::line(Point::new(card.left, head.bottom()), Point::new(card.right(), head.bottom()));
        sheet.push(rule.outlined(Role::Line, 1.0).faded(0.3));
        draw_phases(sheet, frame, standing, lines.split_top(lines.height * 0.08).1);
        sheet.write(&sentence, Point::new(foot.left, foot.middle().y), Anchor::Start);
    } else if card.width >= WORDED && card.height >= WITH_SENTENCE {
        let sentence = sentence(frame, standing, inner.width, if card.height >= 76.0 { 2 } else { 1 });
        let (lines, foot) = inner.split_top(inner.height - (inner.height * 0.3).max(sentence.height()));
        let lines = draw_request(sheet, standing, lines);
        draw_phases(sheet, frame, standing, lines);
        sheet.write(&sentence, Point::new(foot.left, foot.middle().y), Anchor::Start);
    } else if standing.stage == Stage::Executed && (card.width < WITH_STATE || card.height < TWO_LINES) {
        // The outcome matters more than the votes that led to it.
        let request = standing.request.filter(|_| !frame.world.is_traitor(standing.node));
        let fill = Fill::Solid(request.map_or(Role::Raised, hue_of));
        sheet.span(card.inset(3.0), fill, &[&nodes::short_state(frame, standing), &request.map_or("–".to_owned(), name_of)]);
    } else {
        let mut lines = draw_request(sheet, standing, inner);
        if card.width >= WITH_STATE {
            lines.width -= 104.0;
            let state = Label::new(nodes::short_state(frame, standing), 12.0, Role::Ink).within(98.0);
            sheet.write(&state, Point::new(inner.right(), inner.middle().y), Anchor::End);
        }
        draw_phases(sheet, frame, standing, lines);
    }
}

fn sentence(frame: &Frame<'_>, standing: &SlotStatus<'_>, width: f64, lines: usize) -> Label {
    let (text, role) = (votes::sentence(frame, standing), if standing.is_disputed(frame) { Role::Violated } else { Role::Ink });
    let plain = |size| Label::new(&text, size, role);
    let large =
        (standing.stage == Stage::Executed && !frame.world.is_traitor(standing.node) && lines > 1).then(|| plain(15.0).bold());
    let fitted = fitting(large.into_iter().chain([plain(13.0), plain(12.0)]), width, f64::MAX);
    let short = || {
        let unnamed = Label::new(votes::sentence_about(frame, standing, "").trim_start(), 12.0, role);
        fitting(Some(unnamed), width, f64::MAX)
            .unwrap_or_else(|| Label::new(nodes::state(frame, standing), 12.0, role).within(width))
    };
    fitted
        .unwrap_or_else(|| if lines == 1 { short() } else { Label::new("", 12.0, role).wrapped(&text, 12.0, role, width, lines) })
}

/// "R0 proposed", the request's chip, and its operation.
fn draw_heading(sheet: &mut Sheet, frame: &Frame<'_>, standing: &SlotStatus<'_>, area: Area) {
    let (words, request) = match votes::proposal(standing) {
        Some((primary, request)) if frame.is_you(primary) => (frame.word("you-proposed"), Some(request)),
        Some((primary, request)) => (frame.about("proposed", primary, None, 0), Some(request)),
        None if standing.request.is_some() => (frame.word("decided"), standing.request),
        None if standing.stage == Stage::Executed => (standing.text(frame), None),
        None => (frame.word("no-proposal"), None),
    };
    let (words, y) = (Label::new(words, 13.0, Role::Muted).within(area.width), area.middle().y);
    sheet.write(&words, Point::new(area.left, y), Anchor::Start);
    let Some(request) = request else { return };
    let at = Point::new(area.left + words.width() + 7.0, y);
    let chip = Chip::new(name_of(request), Fill::Solid(hue_of(request)), (area.height - 8.0).min(26.0));
    let left = chip.draw(sheet, at, Anchor::Start).right() + 8.0;
    let operation = Label::new(operation(frame, request), 15.0, hue_of(request)).bold();
    sheet.write(&Label::first_within([operation], area.right() - left), Point::new(left, y), Anchor::Start);
}

/// A request's operation; empty for the no-op and for an invented request.
pub(super) fn operation(frame: &Frame<'_>, request: Digest) -> String {
    let typed = request.request.and_then(|id| frame.checks.execution.operation(id)).map(op_text).unwrap_or_default();
    operations::request(frame.lang(), "pbft", &typed)
}

/// Draws the request's chip at the left of an area, if that has room, and returns the rest.
fn draw_request(sheet: &mut Sheet, standing: &SlotStatus<'_>, area: Area) -> Area {
    if area.width < 70.0 {
        return area;
    }
    let (room, rest) = area.split_left(if area.width < 260.0 { 34.0 } else { 48.0 });
    let chip = Area::around(room.middle().by(-3.0, 0.0), room.width / 2.0 - 3.0, (room.height / 2.0 - 1.0).min(14.0));
    match standing.request {
        Some(request) => _ = sheet.span(chip, standing.stage.fill(hue_of(request)), &[&name_of(request)]),
        None if standing.stage == Stage::Executed => sheet.panel(chip, Fill::Solid(Role::Muted)),
        None => sheet.panel(chip, Fill::Dashed(Role::Line)),
    }
    rest
}

fn draw_phases(sheet: &mut Sheet, frame: &Frame<'_>, standing: &SlotStatus<'_>, area: Area) {
    if standing.stage == Stage::Executed && standing.slot.is_none() {
        let labels = ["discarded", "discarded.short"].map(|key| Label::new(frame.word(key), 12.0, Role::Muted));
        let label = fitting(labels, area.width, area.height);
        return label.iter().for_each(|label| sheet.write(label, Point::new(area.left, area.middle().y), Anchor::Start));
    }
    let (first, second) = match area.height + 4.0 < TWO_LINES && area.width >= 120.0 {
        true => (Area { width: area.width / 2.0 - 8.0, ..area }, area.split_left(area.width / 2.0).1),
        false => area.split_top(area.height / 2.0),
    };
    draw_votes(sheet, frame, &Votes::new(frame, standing, Kind::Prepare), first);
    draw_votes(sheet, frame, &Votes::new(frame, standing, Kind::Commit), second);
}

/// The phase's name, a place for each vote, and the count.
fn draw_votes(sheet: &mut Sheet, frame: &Frame<'_>, votes: &Votes, line: Area) {
    let (mut room, y) = (line, line.middle().y);
    if line.height >= LETTERED && line.width >= 60.0 {
        let (name, width) =
            if line.width >= 180.0 { (votes.name, (line.width * 0.24).clamp(60.0, 76.0)) } else { (&votes.name[..1], 13.0) };
        sheet.write(&Label::new(name, 12.0, Role::Muted), Point::new(line.left, y), Anchor::Start);
        room = room.split_left(width).1;
    }
    if line.height >= LETTERED && room.width >= 110.0 {
        let size = if line.height >= 26.0 && line.width >= 290.0 { 15.0 } else { 12.0 };
        let widest = Label::new(frame.say("count", &[("n", "0"), ("all", "0")]), size, Role::Ink).bold().width();
        let count = Label::new(votes.count(frame), size, Role::Ink).bold();
        if !(votes.cast.is_empty() && frame.options.is_short()) {
            sheet.write(&count, Point::new(line.right(), y), Anchor::End);
        }
        room.width -= widest + if frame.config.quorum() > 9 { size * 1.5 } else { 0.0 } + 4.0;
    }
    let places = votes.needed.max(votes.cast.len());
    let step = (room.width / places.max(frame.config.quorum()) as f64).min(VOTE_WIDTH);
    let half = (line.height * 0.46).min(13.0);
    let span = |first: usize, count: usize| Area {
        left: room.left + step * first as f64,
        top: y - half,
        width: step * count as f64,
        height: 2.0 * half,
    };
    if step < 10.0 || (step < 22.0 && places > 7) {
        // Many votes become one bar.
        sheet.push(rounded(span(0, places), 2.0).filled(Role::Line).faded(0.2));
        let mut first = 0;
        for equal in votes.cast.chunk_by(|one, next| one.1 == next.1) {
            sheet.push(rounded(span(first, equal.len()), 2.0).filled(hue_of(equal[0].1)));
            first += equal.len();
        }
        return;
    }
    for n in 0..places {
        let place = Area { width: step - (step * 0.1).clamp(2.0, 4.0), ..span(n, 1) };
        match votes.cast.get(n) {
            Some(&(voter, request)) => {
                let name = frame.name(voter);
                sheet.span(place, Fill::Solid(hue_of(request)), &[&format!("{name}: {}", name_of(request)), &name]);
            }
            None => sheet.panel(place, Fill::Dashed(Role::Line)),
        }
    }
}
