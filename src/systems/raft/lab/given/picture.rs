//! The Log view of a run from given logs: a row of terms for each server, with its vote and the votes that it could get.
//!
//! Ids: `node:0` for a whole row, `deleted:0:5:2` with the term last, `safe` and `committed`. Once a server has won, each entry can
//! be selected too, as `entry:0:5`.

use super::answer::{agree_up_to, freshest, summary};
use super::ballots::{Ballot, Ballots};
use super::facts::{Facts, longest};
use super::forecast::{Survivors, shared};
use super::layout::{HEAD, Layout, REASON, Reasons};
use crate::core::Term;
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeView;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape, Text};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_drawing::value::{Value, ValueState};
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::given::Answers;
use netsplit_toolkit::replicated::text::assignment;
use netsplit_words as words;

/// A picture of this height has room for the question or its answer on top, so that it can stand alone.
const TITLED_MIN: f64 = 540.0;
const TITLE: f64 = 76.0;
/// In a narrower entry, dashes would touch the number.
const BOXED_MIN: f64 = 20.0;

struct Picture<'a> {
    facts: Facts<'a>,
    layout: Layout,
    ballots: Option<Ballots>,
    /// The number of safe entries, while the picture shows a forecast.
    safe: Option<usize>,
}

pub(super) fn draw(input: &ViewInput<'_>, answers: Answers) -> Option<Scene> {
    let facts = Facts::of(input)?;
    // A still has a card for the answer, but none for the question.
    let has_title = input.options.height >= TITLED_MIN || (input.past.attention().is_still && answers == Answers::Hidden);
    let layout = Layout::new(&facts, answers, if has_title { TITLE } else { 0.0 })?;
    let is_shown = answers == Answers::Shown;
    let ballots = if is_shown { Ballots::of(&facts) } else { None };
    let safe = (is_shown && facts.is_open()).then(|| Survivors::of(&facts.logs).always);
    let [headline, reason] =
        if facts.is_open() { summary(&facts, answers) } else { [facts.word("played"), facts.word("legend")] };
    let mut sheet = Sheet::new(input.options);
    if has_title {
        let width = layout.row.width - 8.0;
        let title =
            Label::new(&headline, 20.0, Role::Ink).bold().within(width).wrapped(&reason, layout.font, Role::Ink, width, 2);
        sheet.write(&title, Point::new(layout.row.left + 4.0, TITLE / 2.0), Anchor::Start);
    }
    let picture = Picture { facts, layout, ballots, safe };
    picture.draw_headings(&mut sheet);
    for node in input.run.brief_nodes().iter().filter(|node| !node.client) {
        picture.draw_row(&mut sheet, node);
    }
    picture.draw_bracket(&mut sheet);
    let stop = if headline.ends_with('?') { "" } else { "." };
    Some(sheet.finish(format!("{headline}{stop} {reason}")))
}

impl Picture<'_> {
    fn draw_headings(&self, sheet: &mut Sheet) {
        let Picture { facts, layout, .. } = self;
        let y = layout.row.top - HEAD / 2.0;
        let heading = |text: String| Label::new(text, layout.font.min(14.0), Role::Muted);
        if self.safe.is_some() {
            let wordings = [facts.word("head.count"), facts.word("head.count.short")].map(heading);
            let label = Label::first_within(wordings, layout.count.width - 4.0);
            sheet.write(&label, Point::new(layout.count.middle().x, y), Anchor::Middle);
        }
        if let Some(ballots) = &self.ballots {
            let wordings = ballots.heading.clone().map(heading);
            if layout.reasons == Reasons::Beside {
                let label = Label::first_within(wordings, layout.vote.width - 10.0);
                sheet.write(&label, Point::new(layout.vote.left + 8.0, y), Anchor::Start);
            } else {
                let label = Label::first_within(wordings, 90.0);
                let end = Point::new(layout.vote.left + 28.0, y);
                sheet.write(&label, end, Anchor::End);
                sheet.reserve(label.area(end.by(-6.0, 0.0), Anchor::End));
            }
        }
        let is_dense = layout.cell(NodeId(0), 1).width < 18.0;
        for index in 1..=longest(&facts.logs).max(longest(&facts.given.0)) {
            if !is_dense || index == 1 || index % 5 == 0 {
                let cell = layout.cell(NodeId(0), index);
                let label = Label::new(index.to_string(), if cell.width < 30.0 { 12.0 } else { 14.0 }, Role::Muted);
                sheet.label(&label, &[(Point::new(cell.middle().x, y), Anchor::Middle)]);
            }
        }
    }

    fn draw_row(&self, sheet: &mut Sheet, node: &NodeView) {
        let row = self.layout.at(self.layout.row, node.id);
        if self.ballots.as_ref().is_some_and(|ballots| ballots.candidate == node.id) {
            sheet.push(rounded(row, 8.0).filled(Role::Raised).outlined(Role::Ink, 2.0));
        } else if self.facts.actors().node_highlight(node.id).is_some() {
            sheet.push(rounded(row, 8.0).outlined(Role::Muted, 1.0));
        }
        sheet.describe(row, || format!("node:{}", node.id.0), || self.spoken(node));
        self.draw_name(sheet, node);
        self.draw_entries(sheet, node.id);
        if let Some(ballots) = &self.ballots {
            self.draw_ballot(sheet, node.id, &ballots.rows[node.id.index()]);
        }
        self.draw_standing(sheet, node);
    }

    fn spoken(&self, node: &NodeView) -> String {
        let facts = &self.facts;
        let terms: Vec<String> = facts.log(node.id).iter().map(Term::to_string).collect();
        let key = if terms.is_empty() { "row.empty" } else { "row" };
        let mut text =
            facts.say(key, &[("node", &facts.name(node.id)), ("role", &self.role(node)), ("terms", &terms.join(", "))]);
        if let Some(ballots) = &self.ballots {
            let reason = &ballots.rows[node.id.index()].reason;
            text.push(' ');
            text += &facts.say("row.vote", &[("node", &facts.name(ballots.candidate)), ("reason", reason)]);
        }
        if self.safe.is_some() {
            text += &format!(" {}: {}.", facts.word("head.count"), facts.share(facts.possible_votes(node.id)));
        }
        text
    }

    fn role(&self, node: &NodeView) -> String {
        match self.facts.absence(node.id) {
            None => words::word(self.facts.lang(), node.role.key).to_owned(),
            Some(_) => words::status(self.facts.lang(), node.status).to_owned(),
        }
    }

    /// Once time runs, a bar below the name shows the rest of the election timeout.
    fn draw_name(&self, sheet: &mut Sheet, node: &NodeView) {
        let area = self.layout.at(self.layout.name, node.id);
        let runs = self.facts.absence(node.id).is_none();
        let size = (self.layout.font * 1.3).min(area.height * 0.75).floor();
        let width = area.width - self.layout.font;
        let label = Label::new(self.facts.name(node.id), size, if runs { Role::Ink } else { Role::Muted }).bold().within(width);
        let start = Point::new(area.left + self.layout.font * 0.65, area.middle().y);
        sheet.write(&label, start, Anchor::Start);
        let now_us = self.facts.input.now_us;
        let is_waiting = runs && now_us > 0.0 && !self.facts.servers[node.id.index()].is_leader();
        if is_waiting && let Some(timer) = node.timers.iter().find(|timer| timer.main) {
            let rest = (timer.due_us as f64 - now_us) / timer.due_us.saturating_sub(timer.set_us).max(1) as f64;
            let from = start.by(0.0, size * 0.6 + 2.0);
            sheet.push(Shape::line(from, from.by(width.min(40.0) * rest.clamp(0.0, 1.0), 0.0)).outlined(Role::Muted, 2.0));
        }
    }

    fn draw_entries(&self, sheet: &mut Sheet, node: NodeId) {
        let facts = &self.facts;
        let log = facts.log(node);
        let given = &facts.given.0[node.index()];
        let kept = shared(given, log);
        for index in 1..=log.len().max(given.len()) {
            let mut cell = self.layout.cell(node, index);
            if index > kept && index <= given.len() {
                let (old, new) = if cell.height >= 28.0 {
                    cell.split_top((cell.height * 0.38).max(14.0))
                } else {
                    cell.split_left(cell.width / 2.0)
                };
                if index > log.len() {
                    self.draw_deleted(sheet, cell, node, index);
                } else if new.width >= 11.0 {
                    self.draw_deleted(sheet, old, node, index);
                    cell = new;
                }
            }
            if index <= log.len() {
                self.draw_entry(sheet, cell, node, index);
            }
        }
    }

    /// An entry is dashed until its server knows that it is committed. A safe one is tinted.
    fn draw_entry(&self, sheet: &mut Sheet, cell: Area, node: NodeId, index: usize) {
        let facts = &self.facts;
        let server = facts.servers[node.index()];
        let log = facts.log(node);
        let term = log[index - 1];
        let hue = Role::epoch(term);
        let look = if index as u64 <= server.commit_index() { ValueState::Followed } else { ValueState::Uncommitted };
        let text = term.to_string();
        if Value::least_width(&text).max(BOXED_MIN) <= cell.width && cell.height >= 14.0 {
            let request = server.log().get(index as u64).and_then(|entry| entry.command.asked());
            let note = request.and_then(|(_, _, op)| assignment(&op)).unwrap_or_default();
            Value { text: &text, note: &note, hue, look }.draw(sheet, cell);
        } else {
            sheet.push(rounded(cell, 2.0).filled(hue).faded(if look == ValueState::Followed { 0.18 } else { 0.06 }));
            let label = Label::new(text, Text::LEAST, hue);
            if label.width() <= cell.width {
                sheet.write(&label, cell.middle(), Anchor::Middle);
            } else if index == 1 || log[index - 2] != term {
                // The entries of one term share their number.
                sheet.label(&label, &[(Point::new(cell.left, cell.middle().y), Anchor::Start)]);
            }
        }
        if self.safe.is_some_and(|safe| index <= safe.min(shared(log, facts.log(freshest(facts))))) {
            sheet.push(rounded(cell, (cell.width / 4.0).min(6.0)).filled(hue).faded(0.12));
        }
        if !facts.is_open()
            && let Some(entry) = facts.input.run.log(node, index as u64, index as u64).first()
        {
            let sentence = || words::entry_label(facts.lang(), node, entry, &facts.input.names);
            facts.actors().select_box(sheet, cell, || format!("entry:{}:{index}", node.0), sentence);
        }
    }

    fn draw_deleted(&self, sheet: &mut Sheet, area: Area, node: NodeId, index: usize) {
        let facts = &self.facts;
        let term = facts.given.0[node.index()][index - 1].to_string();
        let size = (area.height * 0.75).clamp(Text::LEAST, 18.0).floor();
        let label = Label::first_within([Label::new(&term, size, Role::Muted)], area.width);
        let center = area.middle();
        let reach = (area.width / 2.0).min(size * 0.7);
        sheet.write(&label, center, Anchor::Middle);
        sheet.push(Shape::line(center.by(-reach, size * 0.3), center.by(reach, -size * 0.3)).outlined(Role::Muted, 1.2));
        let sentence = || facts.say("deleted", &[("node", &facts.name(node)), ("n", &index.to_string()), ("term", &term)]);
        sheet.describe(area, || format!("deleted:{}:{index}:{term}", node.0), sentence);
    }

    fn draw_ballot(&self, sheet: &mut Sheet, node: NodeId, ballot: &Ballot) {
        let layout = &self.layout;
        let area = layout.at(layout.vote, node);
        let first = layout.cell(node, 1);
        let mark = Point::new(area.left + 16.0, first.middle().y);
        if ballot.is_granted == Some(true) {
            sheet
                .push(Shape::polyline(vec![mark.by(-6.0, 0.0), mark.by(-2.0, 4.5), mark.by(6.0, -5.0)]).outlined(Role::Ink, 2.5));
        } else if ballot.is_granted == Some(false) {
            sheet.cross(mark, 6.0);
        }
        let (start, size) = match layout.reasons {
            Reasons::Beside => (mark.by(15.0, 0.0), layout.font),
            Reasons::Below => (Point::new(first.left, area.bottom() - REASON / 2.0 - 2.0), Text::LEAST),
            Reasons::Omitted => return,
        };
        let label = Label::new(&ballot.reason, size, if ballot.is_granted.is_some() { Role::Ink } else { Role::Muted });
        sheet.write(&label.within(area.right() - start.x), start, Anchor::Start);
    }

    /// Writes the votes that a server could get, or else its role and term.
    fn draw_standing(&self, sheet: &mut Sheet, node: &NodeView) {
        let Picture { facts, layout, .. } = self;
        let area = layout.at(layout.count, node.id);
        let width = area.width - 6.0;
        let runs = facts.absence(node.id).is_none();
        let label = if runs && self.safe.is_some() {
            let votes = facts.possible_votes(node.id);
            let size = (layout.font * 1.2).floor();
            let wordings = [facts.share(votes), votes.to_string()];
            Label::first_within(wordings.map(|text| emphasized(text, size, votes >= facts.majority())), width)
        } else if runs && facts.is_open() {
            return;
        } else {
            let role = emphasized(self.role(node), layout.font, runs && facts.servers[node.id.index()].is_leader()).within(width);
            let term = words::epoch(facts.lang(), "raft", facts.term(node.id));
            fitting([role.clone().line(term, Text::LEAST, Role::Muted)], width, area.height).unwrap_or(role)
        };
        sheet.write(&label, area.middle(), Anchor::Middle);
    }

    /// Marks the safe entries, or later the committed ones.
    fn draw_bracket(&self, sheet: &mut Sheet) {
        let Picture { facts, layout, .. } = self;
        let (id, last) = match self.safe {
            Some(safe) => ("safe", safe),
            None => ("committed", facts.servers.iter().map(|server| server.commit_index() as usize).max().unwrap_or(0)),
        };
        if last == 0 {
            return;
        }
        let y = layout.row.top + layout.row.height * facts.servers.len() as f64 + 9.0;
        let left = Point::new(layout.cell(NodeId(0), 1).left, y);
        let right = Point::new(layout.cell(NodeId(0), last).right(), y);
        sheet.push(Shape::polyline(vec![left.by(0.0, -6.0), left, right, right.by(0.0, -6.0)]).outlined(Role::Ink, 2.0));
        let key = if self.safe.is_some() && !agree_up_to(facts, last) { "safe.shaded" } else { id };
        let label = Label::new(facts.word(key), layout.font.min(14.0), Role::Ink).bold();
        let center = Point::new(left.towards(right, 0.5).x.max(label.width() / 2.0 + 2.0), y + 11.0);
        sheet.write(&label, center, Anchor::Middle);
        let sentence = || format!("{}: {}", facts.word(id), facts.entries(1, last));
        sheet.describe(label.area(center, Anchor::Middle), || id.to_owned(), sentence);
    }
}

fn emphasized(text: String, size: f64, is_strong: bool) -> Label {
    if is_strong { Label::new(text, size, Role::Ink).bold() } else { Label::new(text, size, Role::Muted) }
}
