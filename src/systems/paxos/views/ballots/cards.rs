//! The card beside a proposer: the value that it wanted, the one that it proposes or has learned, and how far it has come.

use super::layout::Layout;
use super::{Frame, fitting, hue, rounded};
use crate::base::NodeId;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::sheet::Sheet;
use crate::systems::paxos::checks::votes::Round;
use crate::systems::paxos::core::node::NodeKind;
use crate::systems::paxos::core::proposer::{Phase, Proposer};
use crate::systems::paxos::core::value::{DECREE, Value};
use crate::systems::paxos::show;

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
    for (node, area) in frame.proposers().zip(layout.cards.iter().copied()) {
        let NodeKind::Proposer(proposer) = &frame.world.core(node).kind else { continue };
        let is_left = area.left < layout.nodes[node.index()].center.x;
        let (x, anchor) = if is_left { (area.right(), Anchor::End) } else { (area.left, Anchor::Start) };
        let pitch = if area.height < 60.0 { PLAIN } else { ((area.height - 18.0) / 2.0).min(42.0) };
        let lines = lines(frame, node, proposer);
        let mut top = area.top + if pitch > PLAIN { pitch * (2 - lines.len()) as f64 / 2.0 } else { 0.0 };
        for line in lines {
            line.draw(sheet, frame, Area { top, height: if pitch > PLAIN { pitch - 4.0 } else { PLAIN }, ..area }, is_left);
            top += pitch;
        }
        let sizes = [if pitch > 30.0 { 13.0 } else { 12.0 }, 12.0];
        let remarks =
            remarks(frame, node, proposer).into_iter().flat_map(|text| sizes.map(|size| Label::new(&text, size, Role::Muted)));
        remarks
            .filter(|label| label.width() <= area.width + 2.0 && top + label.height() <= area.bottom() + 1.0)
            .find_map(|label| sheet.label(&label, &[(Point::new(x, top + label.height() / 2.0 + 0.25), anchor)]));
    }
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
        _ if frame.is_down(node) => Vec::new(),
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
    fn draw(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area, is_left: bool) {
        let is_boxed = area.height > PLAIN;
        let inner = if is_boxed { area.inset((area.height * 0.28).min(area.width * 0.05)) } else { area };
        let role = match self.accent {
            Some(Role::Violated) => Role::Violated,
            _ if self.is_overruled => Role::Muted,
            _ => Role::Ink,
        };
        let value = |size: f64| {
            let label = Label::new(show::label(self.value), size.floor(), role);
            if self.accent.is_some() { label.bold() } else { label }
        };
        let key = Label::new(frame.word(self.key), if area.height > 30.0 { 13.0 } else { 12.0 }, Role::Muted);
        let sizes = [(area.height * 0.6).min(19.0), 12.0];
        let beside_key = fitting(sizes.map(value), inner.width - key.width() - 4.0, area.height);
        let has_key = beside_key.is_some();
        let Some(value) = beside_key.or_else(|| fitting(sizes.map(value), inner.width, area.height)) else { return };
        if is_boxed {
            let (role, width) = self.accent.map_or((Role::Line, 1.0), |accent| (accent, 2.5));
            sheet.push(rounded(area, 6.0).filled(Role::Paper).outlined(role, width));
            sheet.reserve(area);
        }
        // Without a box, the words stay together beside the proposer.
        let used = value.width() + if has_key { key.width() + 4.0 } else { 0.0 };
        let inner = if is_boxed {
            inner
        } else {
            Area { left: if is_left { area.right() - used } else { area.left }, width: used, ..area }
        };
        let y = area.middle().y;
        if has_key {
            sheet.write(&key, Point::new(inner.left, y), Anchor::Start);
        }
        let at = Point::new(if has_key { inner.right() - value.width() / 2.0 } else { inner.middle().x }, y);
        sheet.write(&value, at, Anchor::Middle);
        if self.is_overruled {
            let half = value.width() / 2.0;
            sheet.push(Shape::line(at.by(-half, 0.5), at.by(half, 0.5)).outlined(Role::Ink, 1.5));
        }
    }
}
