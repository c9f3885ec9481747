//! The card beside a proposer: the value that it wanted, the one that it proposes or has learned, and how far it has come.

use super::layout::Layout;
use super::{Frame, hue};
use crate::checks::votes::Round;
use crate::core::node::NodeKind;
use crate::core::proposer::{Phase, Proposer};
use crate::core::value::{DECREE, Value};
use crate::show;
use netsplit_base::NodeId;
use netsplit_drawing::card::{Card, PADDING};
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::sheet::Sheet;

/// The height of a line without a box, pixels.
const PLAIN: f64 = 15.0;

/// One line of a card.
struct Line {
    /// The key of the word before the value.
    key: &'static str,
    value: Value,
    is_overruled: bool,
    /// The color of the line that matters now.
    accent: Option<Role>,
}

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    for node in frame.shown_proposers() {
        let Some(&area) = layout.cards.get(usize::from(node.0 - frame.config.servers())) else { continue };
        let NodeKind::Proposer(proposer) = &frame.world.core(node).kind else { continue };
        let is_left = area.left < layout.nodes[node.index()].center.x;
        let (x, anchor) = if is_left { (area.right() - PADDING, Anchor::End) } else { (area.left + PADDING, Anchor::Start) };
        let pitch = if area.height < 60.0 { PLAIN } else { ((area.height - 18.0) / 2.0).min(42.0) };
        let lines = lines(frame, node, proposer);
        if !lines.is_empty() {
            sheet.describe(area, || format!("wish:{}", node.0), || sentence(frame, node, &lines));
        }
        let mut top = area.top + if pitch > PLAIN { pitch * (2 - lines.len()) as f64 / 2.0 } else { 0.0 };
        for line in lines {
            line.draw(sheet, frame, Area { top, height: if pitch > PLAIN { pitch - 4.0 } else { PLAIN }, ..area }, is_left);
            top += pitch;
        }
        remarks(frame, node, proposer)
            .into_iter()
            .map(|text| Label::new(text, 12.0, Role::Muted))
            .filter(|label| label.width() <= area.width + 2.0 - PADDING && top + label.height() <= area.bottom() + 1.0)
            .find_map(|label| sheet.label(&label, &[(Point::new(x, top + label.height() / 2.0 + 0.25), anchor)]));
    }
}

/// A card for screen readers.
fn sentence(frame: &Frame<'_>, node: NodeId, lines: &[Line]) -> String {
    let texts = Vec::from_iter(lines.iter().map(|line| line.text(frame)));
    format!("{}: {}", frame.name(node), texts.join(", "))
}

fn lines(frame: &Frame<'_>, node: NodeId, proposer: &Proposer) -> Vec<Line> {
    let Some(wanted) = proposer.wanted.map(Value::Word) else { return Vec::new() };
    let is_busy = proposer.phase != Phase::Idle && !frame.is_down(node);
    let outcome = match (proposer.learned.filter(|_| proposer.phase == Phase::Idle), proposer.proposal) {
        (Some(value), _) => Some(("learned", value, Some(if is_chosen(frame, value) { Role::Ink } else { Role::Violated }))),
        (None, Some(value)) if is_busy && proposer.phase == Phase::Accepting => {
            Some(("proposes", value, Some(hue(proposer.ballot))))
        }
        (None, value) => value.map(|value| ("proposed", value, None)),
    };
    let is_overruled = outcome.is_some_and(|(_, value, _)| value != wanted);
    let wish = Line { key: if is_busy && !is_overruled { "wants" } else { "wanted" }, value: wanted, is_overruled, accent: None };
    [wish].into_iter().chain(outcome.map(|(key, value, accent)| Line { key, value, is_overruled: false, accent })).collect()
}

/// Whether a value is the first that was chosen. To learn any other one violates agreement.
fn is_chosen(frame: &Frame<'_>, value: Value) -> bool {
    frame.checks.votes.chosen(DECREE).is_some_and(|round| round.proposal.value == value)
}

/// Alternative texts about a proposer's progress, longest first.
fn remarks(frame: &Frame<'_>, node: NodeId, proposer: &Proposer) -> Vec<String> {
    let words = |keys: &[&str]| keys.iter().map(|key| frame.word(key)).collect();
    let received = |key: &str, n| vec![frame.counted(&format!("{key}.received"), n), frame.counted(key, n)];
    let mut own = frame.checks.ballots.attempts.iter().filter(|attempt| attempt.proposer == node).peekable();
    let has_lost_track = (frame.is_down(node) || proposer.wanted.is_none()) && own.peek().is_some();
    let confirms = |round: &Round| round.chosen.is_some() && Some(round.proposal.value) == proposer.learned;
    match proposer.phase {
        _ if has_lost_track && !own.any(|attempt| attempt.has_learned) => words(&["never-learned", "never-learned.short"]),
        _ if frame.is_down(node) || !frame.options.shows("promises") => Vec::new(),
        _ if !proposer.has_disk => words(&["no-disk"]),
        Phase::Accepting if !proposer.voters().is_empty() => received("votes", proposer.voters().len()),
        Phase::Preparing | Phase::Accepting => received("promises", proposer.promises.len()),
        Phase::BackingOff => words(&["backs-off", "backs-off.short"]),
        Phase::Idle if proposer.wanted.is_none() => words(&["idle"]),
        Phase::Idle if proposer.learned.is_none() => words(&["gave-up"]),
        Phase::Idle if !frame.checks.votes.rounds(DECREE).any(confirms) => words(&["not-chosen"]),
        Phase::Idle => Vec::new(),
    }
}

impl Line {
    fn text(&self, frame: &Frame<'_>) -> String {
        format!("{} {}", frame.word(self.key), show::label(self.value))
    }

    fn draw(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area, is_left: bool) {
        let role = match self.accent {
            Some(Role::Violated) => Role::Violated,
            _ if self.is_overruled => Role::Muted,
            _ => Role::Ink,
        };
        let value = Label::new(show::label(self.value), (area.height * 0.6).floor().min(19.0), role);
        let value = if self.accent.is_some() { value.bold() } else { value };
        let is_boxed = area.height > PLAIN;
        let fill = if is_boxed { self.accent.map_or(Fill::Hollow(Role::Line), Fill::Tinted) } else { Fill::Solid(Role::Paper) };
        let keyed = Card { value: value.clone(), ..Card::new(fill, Label::new(frame.word(self.key), 12.0, Role::Muted)) };
        let value = Label::first_within([value], area.width - 2.0 * PADDING);
        let struck = if self.is_overruled { value.width() } else { 0.0 };
        let (card, align) = if keyed.size().0 <= area.width {
            (keyed, Anchor::Start)
        } else if is_boxed {
            (Card::new(fill, value), Anchor::End)
        } else {
            let compact = Label::new(self.text(frame), 12.0, role);
            (Card::new(fill, Label::first_within([compact, value], area.width - 2.0 * PADDING)), Anchor::End)
        };
        // Without a box, the words stay together beside the proposer.
        let width = if is_boxed { area.width } else { card.size().0.min(area.width) };
        let area = Area { left: if is_left { area.right() - width } else { area.left }, width, ..area };
        card.draw(sheet, area, align);
        if struck > 0.0 {
            let end = Point::new(area.right() - PADDING, area.middle().y + 0.5);
            sheet.push(Shape::line(end.by(-struck, 0.0), end).outlined(Role::Ink, 1.5));
        }
    }
}
