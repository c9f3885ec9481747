//! One cell of the table: what an acceptor has done in a ballot.

use super::story::{Row, Story};
use super::{Frame, hue};
use crate::base::NodeId;
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Area;
use crate::drawing::label::{Label, fitting};
use crate::drawing::scene::{Anchor, Role};
use crate::drawing::sheet::{Sheet, rounded};
use crate::systems::paxos::core::value::{Ballot, Value};
use crate::systems::paxos::journal::ballots::Promise;
use crate::systems::paxos::show;

/// The least width of a cell that can be selected, pixels.
const WIDTH_MIN: f64 = 6.0;

pub(super) struct Cell<'a> {
    row: Row<'a>,
    acceptor: NodeId,
    promise: Option<Promise>,
    vote: Option<Value>,
    /// A higher ballot that the acceptor has promised without voting in this one.
    closed_by: Option<Ballot>,
    /// A higher ballot that the acceptor had promised or voted in when it voted in this one, with the key of the text that says which.
    despite: Option<(&'static str, Ballot)>,
    /// The name of the lost message that kept the acceptor or the proposer from going on.
    lost: Option<&'static str>,
    /// Whether its promise is part of the explanation, so that the report stays in view.
    explains: bool,
    is_violating: bool,
}

impl<'a> Cell<'a> {
    pub(super) fn new(frame: &Frame<'_>, story: &Story<'a>, row: Row<'a>, acceptor: NodeId) -> Cell<'a> {
        let promise = row.attempt.promise(acceptor);
        let vote = row.attempt.proposal.filter(|_| row.round.is_some_and(|round| round.voters.contains(acceptor)));
        let is_counted = row.attempt.counted.iter().any(|promise| promise.acceptor == acceptor);
        let candidates: &[&str] = match (vote, promise) {
            (Some(_), _) if row.attempt.ended_us.is_some() => &[],
            (Some(_), _) => &["Accepted"],
            (None, Some(_)) if is_counted => &["Accept"],
            (None, Some(_)) => &["Promise", "Accept"],
            (None, None) => &["Prepare", "Accept"],
        };
        let promised_then = row.attempt.voted_under.iter().find(|(voter, _)| *voter == acceptor).map(|(_, ballot)| *ballot);
        let with_key = |ballot| {
            let mut attempts = frame.checks.ballots.attempts.iter();
            let is_promised = attempts.any(|other| other.ballot == ballot && other.promise(acceptor).is_some());
            (if is_promised { "despite" } else { "despite.vote" }, ballot)
        };
        Cell {
            row,
            acceptor,
            despite: promised_then.filter(|ballot| *ballot > row.attempt.ballot).map(with_key),
            promise,
            vote,
            closed_by: closed_by(frame, story, row, acceptor).filter(|_| vote.is_none()),
            lost: candidates.iter().copied().find(|name| row.attempt.lost.contains(&(acceptor, *name))),
            explains: is_counted && row.is(story.later),
            is_violating: story.is_violating(row),
        }
    }

    pub(super) fn draw(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area) {
        let hue = hue(self.row.attempt.ballot);
        let fill = match (self.vote, self.promise, self.closed_by) {
            (Some(_), ..) => Fill::Solid(if self.is_violating { Role::Violated } else { hue }),
            (None, _, Some(_)) => Fill::Solid(Role::Raised),
            (None, Some(_), None) => Fill::Hollow(hue),
            (None, None, None) => Fill::Dashed(Role::Line),
        };
        sheet.panel(area, fill);
        if self.promise.and(self.closed_by).is_some() {
            sheet.push(rounded(area, 6.0).outlined(hue, (area.width / 6.0).min(1.0)));
        }
        if area.width < WIDTH_MIN {
            return;
        }
        if let Some(label) = fitting(self.labels(frame, area), area.width - 2.0, area.height) {
            sheet.write(&label, area.middle(), Anchor::Middle);
        }
        let id = || format!("cell:{}:{}", self.row.number, self.acceptor.0);
        frame.actors().select_box(sheet, area, id, || self.sentence(frame));
        sheet.reserve(area);
    }

    /// Alternative labels, the fullest first.
    fn labels(&self, frame: &Frame<'_>, area: Area) -> Vec<Label> {
        let is_large = area.height >= 52.0 && area.width >= 110.0;
        let (small, large) = if is_large { (13.0, 16.0) } else { (12.0, 12.0) };
        if let Some(value) = self.vote {
            return self.vote_labels(frame, value, area);
        }
        let (closed, lost) = (self.closed_texts(frame), self.lost_texts(frame));
        let Some(promise) = self.promise else {
            if closed.is_empty() {
                let stacked =
                    self.lost.map(|name| Label::new(name, 12.0, Role::Muted).line(frame.word("lost.short"), 12.0, Role::Muted));
                let mut labels: Vec<Label> = lost.iter().map(|text| Label::new(text, small, Role::Muted)).collect();
                labels.splice(labels.len().min(1)..labels.len().min(1), stacked);
                return labels;
            }
            let two =
                closed.iter().map(|text| Label::new(frame.word("no-vote"), large, Role::Muted).line(text, 12.0, Role::Muted));
            return two.chain(closed.iter().map(|text| Label::new(text, 12.0, Role::Muted))).collect();
        };
        let reports = report_texts(frame, promise, "reports");
        let is_report = self.explains || (closed.is_empty() && lost.is_empty());
        let details = if is_report {
            reports
        } else if closed.is_empty() {
            lost
        } else {
            closed.clone()
        };
        let stands_out = is_report && promise.reported.is_some();
        let detail = |label: Label, text: &String| match stands_out {
            true => label.line(text, small, Role::Ink).bold(),
            false => label.line(text, if is_report { small } else { 12.0 }, Role::Muted),
        };
        let (word, hue) = (frame.word("promised"), hue(self.row.attempt.ballot));
        let titles = [Label::new(&word, large, hue).bold(), Label::new(&word, 12.0, hue)];
        let two = details.iter().flat_map(|text| titles.clone().map(|title| detail(title, text)));
        let alone =
            details.iter().filter(|_| stands_out || !closed.is_empty()).map(|text| detail(Label::new("", 12.0, hue), text));
        let value = promise.reported.filter(|_| stands_out).map(|vote| Label::new(show::label(vote.value), 12.0, Role::Ink));
        let brief = Label::new(frame.word("promised.short"), 12.0, hue);
        let both = details.first().map(|text| detail(Label::new("", 12.0, hue), &format!("{word}, {text}")));
        two.chain(both).chain(alone).chain(value).chain(titles.clone()).chain([brief]).collect()
    }

    fn vote_labels(&self, frame: &Frame<'_>, value: Value, area: Area) -> Vec<Label> {
        let (name, ink) = (show::label(value), Role::OnEpoch);
        let size = (area.height * 0.32).clamp(12.0, 22.0).floor();
        let voted = |size| Label::new(frame.about("voted-for", value, 0), size, ink).bold();
        let despite =
            |(key, ballot)| [key, "despite.short"].map(|key| voted(size.min(17.0)).line(frame.numbered(key, ballot), 12.0, ink));
        let mut labels: Vec<Label> = self.despite.into_iter().flat_map(despite).collect();
        if let Some(promise) = self.promise.filter(|_| self.explains) {
            for report in report_texts(frame, promise, "reported").into_iter().take(2) {
                labels.push(Label::new(report, 12.0, ink).line(frame.about("voted-for", value, 0), size.min(17.0), ink).bold());
            }
        }
        let stacked = Label::new(frame.word("voted"), if size > 18.0 { 13.0 } else { 12.0 }, ink).line(&name, size, ink).bold();
        labels.extend(self.lost.map(|_| voted(size.min(17.0)).line(format!("× {}", frame.word("reply-lost")), 12.0, ink)));
        labels.extend([stacked, voted(12.0), Label::new(&name, 12.0, ink).bold(), Label::new(&name, 12.0, ink)]);
        labels.extend(name.chars().next().map(|initial| Label::new(initial, 12.0, ink).bold()));
        labels
    }

    fn closed_texts(&self, frame: &Frame<'_>) -> Vec<String> {
        let texts = |ballot| ["closed", "closed.medium", "closed.short"].map(|key| frame.numbered(key, ballot));
        self.closed_by.into_iter().flat_map(texts).collect()
    }

    fn lost_texts(&self, frame: &Frame<'_>) -> Vec<String> {
        let texts = |name| [frame.say("lost", &[("message", name)]), frame.word("lost.short")].map(|text| format!("× {text}"));
        self.lost.into_iter().flat_map(|name| texts(name).into_iter().chain(["×".to_owned()])).collect()
    }

    /// The cell for screen readers.
    fn sentence(&self, frame: &Frame<'_>) -> String {
        let mut parts = Vec::new();
        if let Some(promise) = self.promise {
            let report = promise.reported.map(|vote| frame.about("reported.long", vote.value, vote.ballot));
            parts.extend([frame.word("promised"), report.unwrap_or_else(|| frame.word("reported.none"))]);
        }
        parts.extend(self.vote.map(|value| frame.about("voted-for", value, 0)));
        parts.extend(self.despite.map(|(key, ballot)| frame.numbered(key, ballot)));
        parts.extend(self.lost.map(|name| frame.say("lost", &[("message", name)])));
        parts.extend(self.closed_texts(frame).into_iter().next());
        let state = if parts.is_empty() { frame.word("nothing-yet") } else { parts.join(", ") };
        let [proposer, acceptor] = [self.row.attempt.proposer, self.acceptor].map(|node| frame.name(node));
        let ballot = self.row.attempt.ballot.to_string();
        frame.say("cell", &[("n", &ballot), ("proposer", &proposer), ("acceptor", &acceptor), ("state", &state)])
    }
}

/// The promise that keeps an acceptor from voting in a row: the next one in the table, or else its highest.
fn closed_by(frame: &Frame<'_>, story: &Story<'_>, row: Row<'_>, acceptor: NodeId) -> Option<Ballot> {
    let (saved, core) = (frame.checks.promises.highest(acceptor), frame.world.core(acceptor).acceptor()?);
    // Under a broken rule, an acceptor can forget a promise.
    let highest = if core.is_voter { saved.min(core.promised) } else { saved };
    let higher = row.attempt.ballot + 1..=highest;
    let closes = |other: &&Row<'_>| higher.contains(&other.attempt.ballot) && other.attempt.promise(acceptor).is_some();
    (!higher.is_empty()).then(|| story.rows.iter().find(closes).map_or(highest, |other| other.attempt.ballot))
}

/// Alternative texts for the vote that a promise reports, longest first. `tense` is the key of the longest.
fn report_texts(frame: &Frame<'_>, promise: Promise, tense: &str) -> Vec<String> {
    match promise.reported {
        Some(vote) => vec![frame.about(tense, vote.value, vote.ballot), format!("{} ({})", show::label(vote.value), vote.ballot)],
        None => vec![frame.word(&format!("{tense}.none")), frame.word("none.short")],
    }
}
