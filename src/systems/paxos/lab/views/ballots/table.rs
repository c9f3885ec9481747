//! The table: each row's heading, the band of its quorum and its cells, and the lines around the rows.

use super::cells::Cell;
use super::layout::{LINE, Layout};
use super::story::{Row, Story};
use super::{Frame, hue, runs};
use crate::show;
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::{Sheet, rounded};

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
    for (position, row) in story.rows.iter().enumerate() {
        draw_band(sheet, frame, story, layout, position);
        draw_heading(sheet, frame, story, layout, position);
        for acceptor in frame.config.acceptor_ids() {
            Cell::new(frame, story, *row, acceptor).draw(sheet, frame, layout.cell(position, acceptor));
        }
    }
    let mut write = |y: f64, labels: Vec<Label>| {
        let x = layout.table.middle().x;
        if let Some(label) = fitting(labels, frame.options.width - 4.0, LINE + 1.0) {
            let half = label.width() / 2.0 + 2.0;
            sheet.write(&label, Point::new(x.min(frame.options.width - half).max(half), y), Anchor::Middle);
        }
    };
    if story.rows.is_empty() {
        let labels = ["empty", "empty.short"].map(|key| Label::new(frame.word(key), 14.0, Role::Muted));
        write(layout.table.top + (layout.table.height / 2.0).min(60.0), labels.into());
    }
    if let Some(y) = layout.hidden_y {
        write(y, vec![Label::new(frame.numbered("hidden", story.hidden as u64), 12.0, Role::Muted)]);
    }
    if let Some(y) = layout.chosen_y {
        let (size, role) =
            (if layout.is_narrow { 12.0 } else { 14.0 }, if story.rival.is_some() { Role::Violated } else { Role::Ink });
        let sign = if story.rival.is_some() { "" } else { "✓ " };
        write(y, results(frame, story).iter().map(|text| Label::new(format!("{sign}{text}"), size, role).bold()).collect());
    }
    if let Some(y) = layout.figures_y {
        let texts: Vec<String> = figures(frame, story).iter().map(|figure| figure.join(" ")).collect();
        write(y, [14.0, 12.0].map(|size| Label::new(texts.join(" · "), size, Role::Ink).bold()).into());
    }
}

/// The picture's summary for screen readers.
pub(super) fn sentences(frame: &Frame<'_>, story: &Story<'_>) -> Vec<String> {
    let size = frame.counted("summary", story.rows.len() + story.hidden);
    vec![size, results(frame, story).into_iter().next().unwrap_or_else(|| frame.word("nothing-chosen"))]
}

/// Whether no proposer has learned a value. Learners hear it from proposers only.
fn is_unknown(frame: &Frame<'_>) -> bool {
    !frame.checks.ballots.attempts.iter().any(|attempt| attempt.has_learned)
}

/// Alternative sentences about the chosen values, longest first.
fn results(frame: &Frame<'_>, story: &Story<'_>) -> Vec<String> {
    let Some(vote) = story.chosen.and_then(|row| row.vote()) else { return Vec::new() };
    if let Some(other) = story.rival.and_then(|row| row.vote()) {
        let both = frame.about("two-chosen", vote.value, 0).replace("{other}", &show::label(other.value));
        return vec![both, frame.word("two-chosen.short")];
    }
    let [long, short] = ["chosen-in", "chosen"].map(|key| frame.about(key, vote.value, vote.ballot));
    let unknown = [&long, &short].map(|text| format!("{text}; {}", frame.word("unknown")));
    unknown.into_iter().filter(|_| is_unknown(frame)).chain([long, short]).collect()
}

/// Tints a row's quorum: its votes if they are enough, but its promises in the row whose proposal is explained.
fn draw_band(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout, position: usize) {
    let row = story.rows[position];
    let members = match row.voters() {
        _ if row.is(story.later) => row.promisers(),
        voters if voters.len() >= frame.config.accept_quorum() => voters,
        voters if voters.is_empty() && row.attempt.proposal.is_some() && position + 1 == story.rows.len() => row.promisers(),
        _ => return,
    };
    for run in runs(members.iter()) {
        let (band, hue) =
            (rounded(layout.cells(position, run).inset(-layout.padding), 6.0 + layout.padding / 2.0), hue(row.attempt.ballot));
        sheet.push(band.clone().filled(hue).faded(0.13));
        sheet.push(band.outlined(hue, 1.0));
    }
}

fn draw_heading(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout, position: usize) {
    let (row, area) = (story.rows[position], layout.cell(position, NodeId(0)));
    let (ballot, width) = (row.attempt.ballot, layout.table.left - layout.margin - 2.0);
    let height = area.height + 2.0 * layout.padding + if area.height < 44.0 { 0.0 } else { 6.0 };
    let (sign, role) = if story.is_violating(row) { ("!", Role::Violated) } else { ("✓", Role::Ink) };
    if layout.is_narrow {
        let number = |size| Label::new(ballot.to_string(), size, hue(ballot)).bold();
        let marked = row.is_chosen().then(|| number(14.0).line(sign, 13.0, role).bold());
        if let Some(label) = fitting(marked.into_iter().chain([number(14.0), number(12.0)]), width + 4.0, height) {
            sheet.write(&label, Point::new(layout.margin + width / 2.0 + 1.0, area.middle().y), Anchor::Middle);
        }
        return;
    }
    let title = frame.say("title", &[("n", &ballot.to_string()), ("node", &frame.name(row.attempt.proposer))]);
    let title = if row.is_chosen() && height < 32.0 { format!("{title} {sign}") } else { title };
    let size = if area.height >= 60.0 { 14.0 } else { 12.0 };
    let mut label = Label::new(title, if area.height >= 44.0 { size + 3.0 } else { 13.0 }, hue(ballot)).bold().within(width);
    let mut remarks = remarks(frame, story, row);
    remarks.truncate(((height - label.height()) / (size * 1.25)) as usize);
    sorted::sort_by_key(&mut remarks, |(remark, _)| *remark);
    for (remark, text) in remarks {
        label = match remark {
            Remark::Promises | Remark::Votes => label.line(text, size, Role::Muted),
            Remark::Chosen => label.line(format!("{sign} {text}"), size, role).bold(),
            Remark::Unknown => label.line(text, size, Role::Ink),
        };
        label = label.within(width);
    }
    sheet.write(&label, Point::new(layout.margin, area.middle().y), Anchor::Start);
}

/// The kinds of line below a row's title, from top to bottom.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Remark {
    Promises,
    Votes,
    Chosen,
    Unknown,
}

/// The lines below a row's title, the most important one first.
fn remarks(frame: &Frame<'_>, story: &Story<'_>, row: Row<'_>) -> Vec<(Remark, String)> {
    if !frame.options.shows("promises") {
        return Vec::new();
    }
    let chosen = row.vote().filter(|_| row.is_chosen());
    let mut remarks = Vec::from_iter(chosen.map(|vote| (Remark::Chosen, frame.about("chosen", vote.value, 0))));
    if row.is(story.chosen) && story.rival.is_none() && is_unknown(frame) {
        remarks.push((Remark::Unknown, frame.word("unknown")));
    }
    let promised = frame.config.acceptor_ids().filter(|acceptor| row.attempt.promise(*acceptor).is_some()).count();
    let promises = (Remark::Promises, frame.counted("promises", promised));
    match row.voters().len() {
        0 if frame.options.is_short() => remarks.push(promises),
        0 => remarks.extend([promises, (Remark::Votes, frame.word("no-votes"))]),
        votes if row.is_chosen() && !row.is(story.later) => remarks.push((Remark::Votes, frame.counted("votes", votes))),
        votes => remarks.extend([(Remark::Votes, frame.counted("votes", votes)), promises]),
    }
    remarks
}

/// The counts that explain the outcome, each with its noun: the reports behind a proposal, or else the deciding votes and the
/// failed ballots.
fn figures(frame: &Frame<'_>, story: &Story<'_>) -> Vec<[String; 2]> {
    if let Some((vote, later)) = story.forcing.and_then(|forcing| forcing.row.vote()).zip(story.later) {
        let n = later.attempt.counted.iter().filter(|it| it.reported.is_some_and(|it| it.value == vote.value)).count();
        return vec![[n.to_string(), frame.about("figure.reports", vote.value, n as u64)]];
    }
    let votes = story.chosen.filter(|_| story.rival.is_none()).and_then(|row| {
        Some([frame.counted("quorum.size", row.voters().len()), frame.about("figure.votes", row.vote()?.value, 0)])
    });
    let ended = frame.checks.ballots.attempts.iter().filter(|attempt| attempt.ended_us.is_some() && !attempt.has_learned);
    let failed = ended.filter(|attempt| attempt.voted_under.len() < frame.config.accept_quorum()).count() as u64;
    votes.into_iter().chain((failed > 0).then(|| [failed.to_string(), frame.numbered("figure.failed", failed)])).collect()
}

/// Writes the figures left of the acceptors, and then the quorum sizes if they still have room.
pub(super) fn draw_figures(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
    if layout.is_narrow || !frame.options.shows("quorum") {
        return;
    }
    let at = Point::new(layout.margin, layout.nodes[0].center.y);
    if let [[value, noun], others @ ..] = &figures(frame, story)[..] {
        let label = Label::new(value, (layout.table.top / 5.0).floor().min(36.0), Role::Ink).bold().line(noun, 13.0, Role::Ink);
        let label = others.iter().fold(label, |label, other| label.line(other.join(" "), 12.0, Role::Ink).bold());
        let label = Label::first_within([label], layout.nodes[0].center.x - layout.nodes[0].radius - at.x - 12.0);
        let above = at.by(0.0, -26.0 - label.height() / 2.0);
        sheet.label(&label, &[above, at, at.by(0.0, -14.0)].map(|at| (at, Anchor::Start)));
    }
    let (promises, votes) = (frame.config.prepare_quorum(), frame.config.accept_quorum());
    let lines = match promises == votes {
        true => vec![frame.counted("quorum.size", votes)],
        false => vec![frame.counted("promises", promises), frame.counted("votes", votes)],
    };
    let title = Label::new(frame.word("quorum"), 13.0, Role::Muted);
    let label = lines.into_iter().fold(title, |label, line| label.line(line, 13.0, Role::Ink));
    sheet.label(&label, &[(at, Anchor::Start)]);
}
