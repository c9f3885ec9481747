//! One cell of the table: what an acceptor has done in a ballot.

use super::story::{Row, Story};
use super::{Frame, hue};
use crate::core::message::Kind;
use crate::core::value::{Ballot, Value};
use crate::journal::ballots::Promise;
use crate::show;
use netsplit_base::NodeId;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::{Sheet, rounded};

/// The least width of a cell that can be selected, pixels.
const WIDTH_MIN: f64 = 6.0;
const CORNER_RADIUS: f64 = 6.0;
/// The least size of a cell with larger fonts, pixels.
const LARGE_WIDTH: f64 = 110.0;
const LARGE_HEIGHT: f64 = 52.0;
const SMALL_FONT: f64 = 12.0;
const MEDIUM_FONT: f64 = 13.0;
const LARGE_FONT: f64 = 16.0;

/// The font sizes of a cell without a vote.
#[derive(Clone, Copy)]
struct Fonts {
    title: f64,
    detail: f64,
}

/// A higher ballot that should have kept an acceptor from voting.
#[derive(Clone, Copy)]
struct IgnoredBallot {
    ballot: Ballot,
    /// False if the acceptor had only voted in it.
    was_promised: bool,
}

impl IgnoredBallot {
    fn text(self, frame: &Frame<'_>) -> String {
        frame.numbered(if self.was_promised { "despite" } else { "despite.vote" }, self.ballot)
    }
}

pub(super) struct Cell<'a> {
    row: Row<'a>,
    acceptor: NodeId,
    promise: Option<Promise>,
    vote: Option<Value>,
    /// A higher ballot that the acceptor has promised without voting in this one.
    closed_by: Option<Ballot>,
    ignored_ballot: Option<IgnoredBallot>,
    /// The name of the lost message that kept the acceptor or the proposer from going on.
    lost: Option<&'static str>,
    /// Whether its promise is part of the explanation, so that the report stays in view.
    explains_proposal: bool,
    is_violating: bool,
}

impl<'a> Cell<'a> {
    /// Gathers what an acceptor has done in the ballot of a row.
    pub(super) fn new(frame: &Frame<'_>, story: &Story<'a>, row: Row<'a>, acceptor: NodeId) -> Cell<'a> {
        let promise = row.attempt.promise(acceptor);
        let has_voted = row.round.is_some_and(|round| round.voters.contains(acceptor));
        let vote = if has_voted { row.attempt.proposal } else { None };
        let is_counted = row.attempt.counted.iter().any(|promise| promise.acceptor == acceptor);
        // A loss matters only while the acceptor or the proposer still waits for that message.
        let awaited: &[Kind] = match (vote, promise) {
            (Some(_), _) if row.attempt.ended_us.is_some() => &[],
            (Some(_), _) => &[Kind::Accepted],
            (None, Some(_)) if is_counted => &[Kind::Accept],
            (None, Some(_)) => &[Kind::Promise, Kind::Accept],
            (None, None) => &[Kind::Prepare, Kind::Accept],
        };
        let lost = awaited.iter().find(|kind| row.attempt.lost.contains(&(acceptor, **kind)));
        Cell {
            row,
            acceptor,
            promise,
            vote,
            closed_by: if vote.is_none() { closed_by(frame, story, row, acceptor) } else { None },
            ignored_ballot: ignored_ballot(frame, row, acceptor),
            lost: lost.map(|kind| frame.names.messages[*kind as usize].name),
            explains_proposal: is_counted && row.is(story.later),
            is_violating: story.is_violating(row),
        }
    }

    /// Draws the cell with the fullest label that fits. A vote fills it, a promise outlines it, and a higher promise grays it.
    pub(super) fn draw(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area) {
        let hue = hue(self.row.attempt.ballot);
        let fill = match (self.vote, self.promise, self.closed_by) {
            (Some(_), ..) => Fill::Solid(if self.is_violating { Role::Violated } else { hue }),
            (None, _, Some(_)) => Fill::Solid(Role::Raised),
            (None, Some(_), None) => Fill::Hollow(hue),
            (None, None, None) => Fill::Dashed(Role::Line),
        };
        sheet.panel(area, fill);
        if self.promise.is_some() && self.closed_by.is_some() {
            let line_width = (area.width / WIDTH_MIN).min(1.0);
            sheet.push(rounded(area, CORNER_RADIUS).outlined(hue, line_width));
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

    /// The cell's alternative labels, the fullest first, of which one that fits is drawn. They show the acceptor's vote, or else
    /// its promise, or else why it gave neither. Empty if there is nothing to say.
    fn labels(&self, frame: &Frame<'_>, area: Area) -> Vec<Label> {
        if let Some(value) = self.vote {
            return self.vote_labels(frame, value, area);
        }
        let fonts = if area.height >= LARGE_HEIGHT && area.width >= LARGE_WIDTH {
            Fonts { title: LARGE_FONT, detail: MEDIUM_FONT }
        } else {
            Fonts { title: SMALL_FONT, detail: SMALL_FONT }
        };
        match self.promise {
            Some(promise) => self.promise_labels(frame, promise, fonts),
            None if self.closed_by.is_some() => self.closed_labels(frame, fonts),
            None => self.lost_labels(frame, fonts),
        }
    }

    /// The labels of an acceptor that cannot vote because of a higher promise: first with a title, then without.
    fn closed_labels(&self, frame: &Frame<'_>, fonts: Fonts) -> Vec<Label> {
        let texts = self.closed_texts(frame);
        let mut labels = Vec::new();
        for text in &texts {
            labels.push(Label::new(frame.word("no-vote"), fonts.title, Role::Muted).line(text, SMALL_FONT, Role::Muted));
        }
        for text in &texts {
            labels.push(Label::new(text, SMALL_FONT, Role::Muted));
        }
        labels
    }

    /// The labels of an acceptor that a lost message never reached. Two lines are tried before the message's name is left out.
    fn lost_labels(&self, frame: &Frame<'_>, fonts: Fonts) -> Vec<Label> {
        let Some(message) = self.lost else { return Vec::new() };
        let mut labels: Vec<Label> =
            self.lost_texts(frame).iter().map(|text| Label::new(text, fonts.detail, Role::Muted)).collect();
        let two_lines = Label::new(message, SMALL_FONT, Role::Muted).line(frame.word("lost.short"), SMALL_FONT, Role::Muted);
        labels.insert(1, two_lines);
        labels
    }

    /// The alternative labels of a promise without a vote, the fullest first. Their detail says why no vote followed: a higher
    /// promise or a lost message. If there is neither, or if the promise explains the proposal, it says which earlier vote was
    /// reported.
    fn promise_labels(&self, frame: &Frame<'_>, promise: Promise, fonts: Fonts) -> Vec<Label> {
        let is_closed = self.closed_by.is_some();
        let shows_report = self.explains_proposal || (!is_closed && self.lost.is_none());
        let details = if shows_report {
            report_texts(frame, promise, "reports")
        } else if is_closed {
            self.closed_texts(frame)
        } else {
            self.lost_texts(frame)
        };
        // A reported vote can decide the proposer's value, so it stands out.
        let reported_vote = if shows_report { promise.reported } else { None };
        let detail_size = if shows_report { fonts.detail } else { SMALL_FONT };
        let with_detail = |title: &Label, text: &str| match reported_vote {
            Some(_) => title.clone().line(text, detail_size, Role::Ink).bold(),
            None => title.clone().line(text, detail_size, Role::Muted),
        };
        let hue = hue(self.row.attempt.ballot);
        let promised = frame.word("promised");
        let titles = [Label::new(&promised, fonts.title, hue).bold(), Label::new(&promised, SMALL_FONT, hue)];
        let no_title = Label::new("", SMALL_FONT, hue);

        let mut labels = Vec::new();
        for detail in &details {
            for title in &titles {
                labels.push(with_detail(title, detail));
            }
        }
        if let Some(detail) = details.first() {
            labels.push(with_detail(&no_title, &format!("{promised}, {detail}")));
        }
        let detail_outranks_title = reported_vote.is_some() || is_closed;
        if detail_outranks_title {
            for detail in &details {
                labels.push(with_detail(&no_title, detail));
            }
        }
        if let Some(vote) = reported_vote {
            labels.push(Label::new(show::label(vote.value), SMALL_FONT, Role::Ink));
        }
        labels.extend(titles);
        labels.push(Label::new(frame.word("promised.short"), SMALL_FONT, hue));
        labels
    }

    /// The labels of a vote, from those with a remark down to the initial of its value.
    fn vote_labels(&self, frame: &Frame<'_>, value: Value, area: Area) -> Vec<Label> {
        const FONT_PER_HEIGHT: f64 = 0.32;
        const FONT_MAX: f64 = 22.0;
        const FONT_MAX_WITH_REMARK: f64 = 17.0;
        const FONT_MAX_WITH_SMALL_TITLE: f64 = 18.0;
        let ink = Role::OnEpoch;
        let name = show::label(value);
        let voted_for = frame.about("voted-for", value, 0);
        let size = (area.height * FONT_PER_HEIGHT).clamp(SMALL_FONT, FONT_MAX).floor();
        let title_size = if size > FONT_MAX_WITH_SMALL_TITLE { MEDIUM_FONT } else { SMALL_FONT };
        let mut labels = self.remarked_vote_labels(frame, &voted_for, size.min(FONT_MAX_WITH_REMARK));
        labels.push(Label::new(frame.word("voted"), title_size, ink).line(&name, size, ink).bold());
        labels.push(Label::new(voted_for, SMALL_FONT, ink).bold());
        labels.push(Label::new(&name, SMALL_FONT, ink).bold());
        labels.push(Label::new(&name, SMALL_FONT, ink));
        if let Some(initial) = name.chars().next() {
            labels.push(Label::new(initial, SMALL_FONT, ink).bold());
        }
        labels
    }

    /// Alternative labels of a vote with one remark each, the most important first: the vote ignored a higher ballot, the
    /// acceptor's promise explains the proposal, or the reply was lost. Empty if no remark applies.
    fn remarked_vote_labels(&self, frame: &Frame<'_>, voted_for: &str, size: f64) -> Vec<Label> {
        let ink = Role::OnEpoch;
        let with_remark = |remark: String| Label::new(voted_for, size, ink).bold().line(remark, SMALL_FONT, ink);
        let mut labels = Vec::new();
        if let Some(ignored) = self.ignored_ballot {
            labels.push(with_remark(ignored.text(frame)));
            labels.push(with_remark(frame.numbered("despite.short", ignored.ballot)));
        }
        if self.explains_proposal
            && let Some(promise) = self.promise
        {
            for report in report_texts(frame, promise, "reported") {
                labels.push(Label::new(report, SMALL_FONT, ink).line(voted_for, size, ink).bold());
            }
        }
        if self.lost.is_some() {
            labels.push(with_remark(format!("× {}", frame.word("reply-lost"))));
        }
        labels
    }

    /// Alternative texts for the higher promise that rules out a vote, longest first.
    fn closed_texts(&self, frame: &Frame<'_>) -> Vec<String> {
        let Some(ballot) = self.closed_by else { return Vec::new() };
        ["closed", "closed.medium", "closed.short"].map(|key| frame.numbered(key, ballot)).into()
    }

    /// Alternative texts for the lost message, longest first.
    fn lost_texts(&self, frame: &Frame<'_>) -> Vec<String> {
        let Some(message) = self.lost else { return Vec::new() };
        let long = frame.say("lost", &[("message", message)]);
        let short = frame.word("lost.short");
        vec![format!("× {long}"), format!("× {short}"), "×".to_owned()]
    }

    /// The cell for screen readers.
    fn sentence(&self, frame: &Frame<'_>) -> String {
        let mut parts = Vec::new();
        if let Some(promise) = self.promise {
            let report = promise.reported.map(|vote| frame.about("reported.long", vote.value, vote.ballot));
            parts.extend([frame.word("promised"), report.unwrap_or_else(|| frame.word("reported.none"))]);
        }
        parts.extend(self.vote.map(|value| frame.about("voted-for", value, 0)));
        parts.extend(self.ignored_ballot.map(|ignored| ignored.text(frame)));
        parts.extend(self.lost.map(|name| frame.say("lost", &[("message", name)])));
        parts.extend(self.closed_texts(frame).into_iter().next());
        let state = if parts.is_empty() { frame.word("nothing-yet") } else { parts.join(", ") };
        let [proposer, acceptor] = [self.row.attempt.proposer, self.acceptor].map(|node| frame.name(node));
        let ballot = self.row.attempt.ballot.to_string();
        frame.say("cell", &[("n", &ballot), ("proposer", &proposer), ("acceptor", &acceptor), ("state", &state)])
    }
}

/// The higher ballot whose promise keeps an acceptor from voting in a row's ballot: the next one in the table, or else the
/// highest that it has promised. `None` if it has promised no higher ballot.
fn closed_by(frame: &Frame<'_>, story: &Story<'_>, row: Row<'_>, acceptor: NodeId) -> Option<Ballot> {
    let saved = frame.checks.promises.highest(acceptor);
    let core = frame.world.core(acceptor).acceptor()?;
    // Under a broken rule, a voting acceptor can forget a promise, which then does not stop it. An acceptor that abstains after
    // losing its disk still keeps all its promises.
    let highest = if core.is_voter { saved.min(core.promised) } else { saved };
    let higher = row.attempt.ballot + 1..=highest;
    if higher.is_empty() {
        return None;
    }
    for other in &story.rows {
        if higher.contains(&other.attempt.ballot) && other.attempt.promise(acceptor).is_some() {
            return Some(other.attempt.ballot);
        }
    }
    Some(highest)
}

/// A higher ballot that an acceptor had already promised or voted in when it voted in a row.
/// Only a broken rule allows such a vote. `None` if the acceptor voted correctly, or not at all.
fn ignored_ballot(frame: &Frame<'_>, row: Row<'_>, acceptor: NodeId) -> Option<IgnoredBallot> {
    let &(_, ballot) = row.attempt.voted_under.iter().find(|(voter, _)| *voter == acceptor)?;
    if ballot <= row.attempt.ballot {
        return None;
    }
    let mut attempts = frame.checks.ballots.attempts.iter();
    let was_promised = attempts.any(|other| other.ballot == ballot && other.promise(acceptor).is_some());
    Some(IgnoredBallot { ballot, was_promised })
}

/// Alternative texts for the vote that a promise reports, longest first. `tense` is the key of the longest.
fn report_texts(frame: &Frame<'_>, promise: Promise, tense: &str) -> Vec<String> {
    match promise.reported {
        Some(vote) => vec![frame.about(tense, vote.value, vote.ballot), format!("{} ({})", show::label(vote.value), vote.ballot)],
        None => vec![frame.word(&format!("{tense}.none")), frame.word("none.short")],
    }
}
