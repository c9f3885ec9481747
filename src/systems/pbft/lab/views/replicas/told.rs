//! What the speaker has told each replica about the sequence number, and the table that shows it for a traitor.

use super::layout::{Layout, TABLE_HEAD};
use super::story::Story;
use crate::byzantine::core::signature::{Digest, Kind, Statement};
use crate::core::message::Message;
use crate::views::frame::{Frame, hue_of, name_of};
use netsplit_base::NodeId;
use netsplit_drawing::card::Card;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::Sheet;
use netsplit_sim::traitor::{Behavior, SILENT, TRUTH, Version, find_lie};
use netsplit_words as words;

const PHASES: [(Kind, &str); 3] = [(Kind::PrePrepare, "PRE-PREPARE"), (Kind::Prepare, "PREPARE"), (Kind::Commit, "COMMIT")];

#[derive(Clone, Copy)]
pub(super) enum Content {
    Request(Digest),
    /// A version that no request's label tells apart from the others, by the id of its lie.
    Lie(&'static str),
    Nothing,
}

impl Content {
    fn of(version: &Version<Message>) -> Content {
        match &version.message {
            None => Content::Nothing,
            Some(message) => match phase(message).filter(|_| [TRUTH, "equivocate"].contains(&version.lie)) {
                Some(statement) => Content::Request(statement.digest),
                None => Content::Lie(version.lie),
            },
        }
    }

    pub(super) fn text(self, frame: &Frame<'_>) -> String {
        match self {
            Content::Request(request) => name_of(request),
            Content::Lie(lie) => words::lie_text(frame.options.lang, "pbft", lie, "name").unwrap_or(lie).to_owned(),
            Content::Nothing => words::word(frame.options.lang, "traitor.nothing").to_owned(),
        }
    }
}

/// The statement of a message of the three phases.
pub(super) fn phase(message: &Message) -> Option<Statement> {
    message.statement().filter(|_| matches!(message, Message::PrePrepare(_) | Message::Prepare(_) | Message::Commit(_)))
}

/// The content of a replica's arrow: the unsent choice of a turn, or else the latest phase.
pub(super) fn latest(frame: &Frame<'_>, story: &Story<'_>, to: NodeId) -> Option<Content> {
    let draft = frame.world.traitor(story.speaker).and_then(|traitor| traitor.drafts.front());
    if let Some(draft) = draft.filter(|draft| draft.receivers.contains(&to) && story.dispute.is_none()) {
        let chosen = frame.options.choices.iter().find(|(node, _)| *node == to).map_or(TRUTH, |(_, lie)| lie);
        let lie = find_lie(chosen, frame.run.lies()?).ok()?;
        return frame.world.version(story.speaker, lie.id, to, &draft.message).as_ref().map(Content::of);
    }
    PHASES.iter().rev().find_map(|(kind, _)| in_phase(frame, story, to, *kind))
}

/// The viewer's own choices are on record. Of any other speaker, only the receiver's log tells.
fn in_phase(frame: &Frame<'_>, story: &Story<'_>, to: NodeId, kind: Kind) -> Option<Content> {
    let (own, theirs) = (&story.standings[story.speaker.index()], &story.standings[to.index()]);
    let traitor = frame.world.traitor(story.speaker);
    let sent = traitor.into_iter().flat_map(|traitor| traitor.sent.iter().rev());
    let sent = sent.filter_map(|sent| Some((phase(&sent.truth).filter(|it| it.number == story.number)?, &sent.versions)));
    let mut view = None;
    let of_last_view = sent.filter(|(it, _)| *view.get_or_insert(it.view) == it.view && it.kind == kind);
    if let Some(version) = of_last_view.flat_map(|(_, versions)| versions).find(|version| version.to == to) {
        return Some(Content::of(version));
    }
    let received = theirs.slot.and_then(|slot| match kind {
        Kind::PrePrepare => slot.proposal.as_ref().filter(|it| it.signature.signer() == story.speaker).map(|it| it.statement()),
        _ => slot
            .votes
            .iter()
            .find(|it| it.statement().kind == kind && it.verified().contains(story.speaker))
            .map(|it| it.statement()),
    });
    let is_silent = matches!(traitor.map(|it| &it.behavior), Some(Behavior::Behave { lie: SILENT, to: deceived }) if deceived.is_empty() || deceived.contains(&to));
    let is_due = own.slot.is_some_and(|slot| match kind {
        Kind::PrePrepare => slot.proposal.as_ref().is_some_and(|it| it.signature.signer() == story.speaker),
        _ => slot.votes.iter().any(|it| it.statement().kind == kind && it.signers().contains(story.speaker)),
    });
    received.map(|statement| Content::Request(statement.digest)).or((is_silent && is_due).then_some(Content::Nothing))
}

/// Draws a line for each replica at the origin of its arrow, and a column for each phase.
pub(super) fn draw_table(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout, area: Area) {
    sheet.border(area, false);
    let inner = area.inset(16.0);
    let title = frame.about(if frame.is_you(story.speaker) { "told.you" } else { "told" }, story.speaker, None, story.number);
    sheet.write(&Label::new(title, 15.0, Role::Ink).bold().within(inner.width), inner.corner().by(0.0, 6.0), Anchor::Start);
    let origins: Vec<(NodeId, Point)> = layout.rows.iter().filter_map(|row| Some((row.node, row.origin?))).collect();
    let step = origins.get(1).map_or(f64::MAX, |(_, second)| second.y - origins[0].1.y);
    if step < 18.0 {
        return;
    }
    // A primary sends no PREPARE, and a backup no PRE-PREPARE.
    let idle = if frame.config.primary(story.view) == story.speaker { Kind::Prepare } else { Kind::PrePrepare };
    let is_used = |kind: Kind| kind != idle || origins.iter().any(|(node, _)| in_phase(frame, story, *node, kind).is_some());
    let phases: Vec<_> = PHASES.into_iter().filter(|(kind, _)| is_used(*kind)).collect();
    let column = (inner.width - 40.0) / phases.len() as f64;
    let x = |n: usize| inner.left + 40.0 + column * (n as f64 + 0.5);
    for (n, (_, name)) in phases.iter().enumerate() {
        sheet.write(&Label::new(*name, 12.0, Role::Muted), Point::new(x(n), area.top + TABLE_HEAD - 12.0), Anchor::Middle);
    }
    for (node, Point { y, .. }) in origins {
        sheet.write(
            &Label::new(frame.name(node), (step * 0.5).min(16.0), Role::Ink).bold(),
            Point::new(inner.left, y),
            Anchor::Start,
        );
        for (n, (kind, _)) in phases.iter().enumerate() {
            let cell = Area::around(Point::new(x(n), y), column / 2.0 - 5.0, (step * 0.42).min(20.0));
            match in_phase(frame, story, node, *kind) {
                Some(Content::Request(request)) => _ = sheet.span(cell, Fill::Solid(hue_of(request)), &[&name_of(request)]),
                Some(told) => Card::new(Fill::Hollow(Role::Muted), Label::new(told.text(frame), 13.0, Role::Ink)).draw(
                    sheet,
                    cell,
                    Anchor::Middle,
                ),
                None => sheet.panel(cell, Fill::Dashed(Role::Line)),
            }
        }
    }
}
