//! The Log view at a failure: a row for each server with the entries around the decisive one, and the story below them.
//!
//! The decisive index has two slots, so that the story's entry and its rivals stand side by side.

use super::callout::{Form, StoryCallout};
use super::story::{self, Story};
use super::{are_same, holds, is_committed, label, snapshot_index, state_of, states};
use crate::Own;
use crate::core::shown_log::ShownEntry;
use crate::roles::LEADER;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{self, NodeStatus, NodeView};
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::layout::{NARROW, Placement};
use netsplit_drawing::marks::Head;
use netsplit_drawing::node::Disc;
use netsplit_drawing::scene::{Anchor, Dash, Role, Scene, Shape};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_drawing::sides::sides_of;
use netsplit_drawing::value::{Value, ValueState};
use netsplit_sim::World;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::replicated::text::spaced;
use netsplit_words::{self as words, render};

/// The heights of the column numbers, and of the gap above the callout.
const HEAD: f64 = 26.0;
const GAP: f64 = 18.0;
/// The height of the line between two sides of a partition.
const CUT: f64 = 12.0;
/// The forms of the callout, best first, each with the least height that it must leave to a row.
const FORMS: [(Form, f64); 3] = [(Form::Large, 42.0), (Form::Small, 26.0), (Form::TitleOnly, 20.0)];

struct Frame<'a> {
    input: &'a ViewInput<'a>,
    world: &'a World<Own>,
    story: Story,
    rows: Vec<Row>,
    /// Each index in view, with its area across all rows.
    columns: Vec<(u64, Area)>,
    /// The x of the servers' centers, and their radius.
    discs: (f64, f64),
    /// The width of a role's name.
    role: f64,
}

struct Row {
    node: NodeView,
    area: Area,
    /// Whether a partition lies between this row and the one above.
    is_cut: bool,
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "own.failure.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

/// `None` if there is no failure to tell, or no room for all servers.
pub(super) fn draw(input: &ViewInput<'_>) -> Option<Scene> {
    let (run, options) = (CheckedWorld::<Own>::of(input.run).filter(|_| input.run.violation_count() > 0)?, input.options);
    let stories = [story::of_failure, story::of_lost_write, story::of_verdict];
    let story = stories.into_iter().find_map(|story| story(run, options.lang, &input.names))?;
    let (mut rows, width) = (rows_by_side(input), options.width - 16.0);
    let cuts = rows.iter().filter(|row| row.is_cut).count() as f64 * CUT;
    let (callout, pitch) = FORMS.into_iter().skip(usize::from(options.width < NARROW)).find_map(|(form, least)| {
        let callout = StoryCallout::new(&story, width, form);
        let pitch = ((options.height - HEAD - cuts - GAP - callout.height() - 6.0) / rows.len() as f64).min(68.0).floor();
        (pitch >= least).then_some((callout, pitch))
    })?;
    let mut top =
        HEAD + ((options.height - HEAD - cuts - GAP - callout.height() - pitch * rows.len() as f64) / 2.0 - 3.0).floor();
    for row in &mut rows {
        row.area = Area { left: 8.0, top: top + if row.is_cut { CUT } else { 0.0 }, width, height: pitch };
        top = row.area.bottom();
    }
    let frame = Frame::new(input, run.world(), story, rows)?;
    let (mut sheet, area) = (Sheet::new(options), Area { left: 8.0, top: top + GAP, width, height: callout.height() });
    frame.draw_columns(&mut sheet);
    frame.draw_cuts(&mut sheet);
    frame.draw_votes(&mut sheet);
    frame.draw_tail(&mut sheet, area.top);
    for row in &frame.rows {
        frame.draw_server(&mut sheet, row);
        frame.draw_ballot(&mut sheet, row);
        frame.columns.iter().for_each(|(index, column)| frame.draw_cell(&mut sheet, row, *index, *column));
    }
    frame.draw_committed(&mut sheet);
    callout.draw(&mut sheet, area);
    let [first, last] = [frame.columns.first(), frame.columns.last()].map(|column| column.map_or(1, |(index, _)| *index));
    Some(sheet.finish(format!("{} {}", words::log_label(options.lang, frame.rows.len(), first, last), callout.sentences)))
}

/// The servers, with those of one side together. A partition may spare the clients, so they do not count.
fn rows_by_side(input: &ViewInput<'_>) -> Vec<Row> {
    let servers = Vec::from_iter(input.run.brief_nodes().into_iter().filter(|node| node.log.is_some()));
    let sides = sides_of(servers.len(), &input.run.cut_links(), &[]);
    let side_of = |node: &NodeView| sides.iter().position(|side| side.contains(&node.id));
    let mut rows: Vec<Row> = Vec::new();
    for side in (0..sides.len()).map(Some).chain([None]) {
        for node in servers.iter().filter(|node| side_of(node) == side) {
            let is_cut = side.is_some() && rows.last().is_some_and(|above| side_of(&above.node) != side);
            rows.push(Row { node: node.clone(), area: Area::around(Point::default(), 0.0, 0.0), is_cut });
        }
    }
    rows
}

/// Places.
impl<'a> Frame<'a> {
    fn new(input: &'a ViewInput<'a>, world: &'a World<Own>, story: Story, rows: Vec<Row>) -> Option<Frame<'a>> {
        let (body, is_narrow) = (rows.first()?.area.union(rows.last()?.area), input.options.width < NARROW);
        let (margin, radius, role) = if is_narrow { (10.0, 13.0_f64, 62.0) } else { (26.0, 22.0, 76.0) };
        let radius = radius.min(rows[0].area.height * 0.44).floor();
        let body = body.split_left(margin + 2.0 * radius + 6.0 + role).1;
        let newest = states(world).map(|(_, state)| state.log.last_index()).max().unwrap_or(0);
        let focus = story.entry.as_ref().map(|(index, _)| *index);
        let columns =
            if story.is_about_votes() { Vec::new() } else { columns(body, focus, newest, if is_narrow { 52.0 } else { 70.0 }) };
        Some(Frame { input, world, story, rows, columns, discs: (8.0 + margin + radius, radius), role })
    }

    fn row(&self, node: NodeId) -> Option<&Row> {
        self.rows.iter().find(|row| row.node.id == node)
    }

    fn entry(&self, row: &Row, index: u64) -> Option<&'a ShownEntry> {
        state_of(self.world, row.node.id)?.log.get(index)
    }

    fn is_compacted(&self, row: &Row, index: u64) -> bool {
        Some(index) <= state_of(self.world, row.node.id).and_then(snapshot_index)
    }

    /// The story's entry, with its index and its column.
    fn focus(&self) -> Option<(u64, &ShownEntry, Area)> {
        let (index, entry) = self.story.entry.as_ref()?;
        Some((*index, entry, self.columns.iter().find(|(other, _)| other == index)?.1))
    }

    fn has_focus(&self, row: &Row) -> bool {
        self.focus().is_some_and(|(index, entry, _)| self.entry(row, index).is_some_and(|own| are_same(self.world, own, entry)))
    }

    fn has_lost(&self, row: &Row) -> bool {
        let had = |(index, entry, _)| {
            state_of(self.world, row.node.id).is_some_and(|state| holds(self.world, &state.before_deletion, index, entry))
        };
        self.story.loser == Some(row.node.id) || (self.story.loser.is_some() && self.focus().is_some_and(had))
    }

    /// Whether a server's lack of the story's entry is what went wrong.
    fn is_faulty(&self, row: &Row) -> bool {
        let is_compacted = self.focus().is_some_and(|(index, ..)| self.is_compacted(row, index));
        !self.has_focus(row) && !is_compacted && (self.story.node == row.node.id || self.has_lost(row))
    }
}

/// The columns around the focus, or else those of the newest entries. Two earlier entries matter more than later ones, and indexes
/// that no log reaches are skipped.
fn columns(body: Area, focus: Option<u64>, newest: u64, narrow: f64) -> Vec<(u64, Area)> {
    let wide = focus.map_or(0.0, |_| body.width.min((body.width * 0.5).clamp(150.0, 270.0)));
    let count = ((body.width - wide) / narrow) as u64;
    let wide = (body.width - narrow * count as f64).floor().min(290.0);
    let before = focus.map_or(newest, |focus| newest.min(focus - 1));
    let after = focus.map_or(0, |focus| newest.saturating_sub(focus).min(count.saturating_sub(before.min(2))));
    let indexes =
        (before.saturating_sub(count - after) + 1..=before).chain(focus.into_iter().flat_map(|focus| focus..=focus + after));
    let mut rest = body;
    let place = |index| {
        let (column, right) = rest.split_left(if Some(index) == focus { wide } else { narrow });
        rest = right;
        (index, column)
    };
    indexes.map(place).collect()
}

fn cell(row: &Row, column: Area) -> Area {
    Area::around(
        Point::new(column.middle().x, row.area.middle().y),
        column.width / 2.0 - 3.0,
        (row.area.height / 2.0 - 3.0).min(25.0),
    )
}

/// The slots of the story's entry and of any other.
fn slots(row: &Row, column: Area) -> [Area; 2] {
    let both = cell(row, Area { left: column.left + 5.0, width: column.width - 10.0, ..column });
    let width = both.width / 2.0 - 11.0;
    [Area { width, ..both }, Area { left: both.right() - width, width, ..both }]
}

/// Servers.
impl Frame<'_> {
    fn draw_server(&self, sheet: &mut Sheet, Row { node, area, .. }: &Row) {
        let (place, term) =
            (Placement { center: Point::new(self.discs.0, area.middle().y), radius: self.discs.1 }, node.epoch.unwrap_or(0));
        let hue = if term == 0 { Role::Muted } else { Role::epoch(term) };
        let fill = match node.role.fill {
            inspect::Fill::Solid => Fill::Solid(hue),
            inspect::Fill::Half => Fill::Tinted(hue),
            _ => Fill::Hollow(hue),
        };
        let disc = Disc { place, fill, name: &self.name(node.id), remarks: &[] };
        self.actors().draw_node(sheet, node, disc, || words::node_label(self.lang(), node, &self.input.names));
        let role = match self.actors().status(node) {
            NodeStatus::Running => words::word(self.lang(), node.role.key),
            status => words::status(self.lang(), status),
        };
        let is_subject = self.story.entry.is_none() && self.story.node == node.id;
        let (role, term) = (
            render::capital(role.to_owned()),
            node.epoch.map(|term| words::epoch(self.lang(), self.input.names.system, term)).unwrap_or_default(),
        );
        let name = |size| Label::new(&role, size, if is_subject { Role::Violated } else { Role::Ink });
        let names = [14.0, 12.0].map(|size| if node.role == LEADER.view { name(size).bold() } else { name(size) });
        let wordings = names.into_iter().map(|name| name.line(&term, 12.0, hue)).chain([Label::new(&term, 12.0, hue)]);
        let label = fitting(wordings, self.role, area.height).unwrap_or_default();
        sheet.write(&label, place.center.by(place.radius + 6.0, 0.0), Anchor::Start);
    }

    /// In a story about votes, each server's vote stands in place of its log.
    fn draw_ballot(&self, sheet: &mut Sheet, row: &Row) {
        if !self.story.is_about_votes() {
            return;
        }
        let left = self.discs.0 + self.discs.1 + 6.0 + self.role;
        let area = cell(row, Area { left, width: (row.area.right() - left).min(210.0), ..row.area });
        let (text, role) = match self.vote(row) {
            Some(vote) => (self.say("vote", &[("node", &self.name(vote))]), Role::epoch(row.node.epoch.unwrap_or(1).max(1))),
            None => (self.word("no-vote"), Role::Muted),
        };
        let is_subject = self.story.node == row.node.id;
        let role = if is_subject { Role::Violated } else { role };
        sheet.panel(area, if is_subject { Fill::Tinted(role) } else { Fill::Hollow(role) });
        let label = Label::new(text, (area.height * 0.5).min(17.0).floor(), role).within(area.width - 8.0);
        sheet.write(&label, area.middle(), Anchor::Middle);
    }

    fn vote(&self, row: &Row) -> Option<NodeId> {
        self.world.core(row.node.id).server()?.vote()
    }

    fn draw_cuts(&self, sheet: &mut Sheet) {
        for Row { area, .. } in self.rows.iter().filter(|row| row.is_cut) {
            let (label, end) = (Label::new(self.word("partition"), 12.0, Role::Muted), area.corner().by(area.width, -CUT / 2.0));
            sheet.push(Shape::line(end.by(-area.width, 0.0), end.by(-label.width() - 8.0, 0.0)).stroked(
                Role::Ink,
                1.2,
                Dash::Dashed,
            ));
            sheet.write(&label, end, Anchor::End);
        }
    }

    /// Draws an arrow from each voter to the leader of the highest term.
    fn draw_votes(&self, sheet: &mut Sheet) {
        let leaders = self.rows.iter().filter(|row| self.story.has_election && row.node.role == LEADER.view);
        let Some(leader) = leaders.max_by_key(|row| (row.node.epoch, row.node.id == self.story.node)) else { return };
        let has_voted = |row: &&Row| {
            (self.vote(row), row.node.epoch) == (Some(leader.node.id), leader.node.epoch) && row.node.id != leader.node.id
        };
        let (hue, edge) = (Role::epoch(leader.node.epoch.unwrap_or(1)), self.discs.0 - self.discs.1 - 2.0);
        let (to, bend) = (leader.area.middle().y, (edge - 22.0).max(3.0));
        let voters = Vec::from_iter(self.rows.iter().filter(has_voted).map(|row| row.area.middle().y));
        for &from in &voters {
            let round = 6.0_f64.copysign(to - from);
            let corners = [(edge, from), (bend + 6.0, from), (bend, from + round), (bend, to - round), (bend + 6.0, to)];
            sheet.push(Shape::polyline(corners.map(|(x, y)| Point::new(x, y)).into()).outlined(hue, 2.0));
        }
        if !voters.is_empty() {
            sheet.arrow(Point::new(bend + 6.0, to), Point::new(edge, to), hue, 2.0, Head::Filled);
            let [top, bottom] = [0, self.rows.len() - 1].map(|n| self.rows[n].area);
            let is_low =
                voters.iter().chain([&to]).any(|y| *y > bottom.top) || voters.iter().chain([&to]).all(|y| *y > top.bottom());
            let at = Point::new(4.0, if is_low { bottom.bottom() + GAP / 2.0 - 2.0 } else { top.top - 9.0 });
            sheet.write(&Label::new(self.word("votes"), 12.0, hue).bold(), at, Anchor::Start);
        }
    }
}

/// Entries.
impl Frame<'_> {
    fn draw_columns(&self, sheet: &mut Sheet) {
        if let Some((.., column)) = self.focus() {
            let shade = Area {
                left: column.left + 1.0,
                top: column.top - HEAD + 2.0,
                width: column.width - 2.0,
                height: column.height + HEAD,
            };
            sheet.push(rounded(shade, 10.0).filled(Role::Line).faded(0.13));
        }
        for (n, &(index, column)) in self.columns.iter().enumerate() {
            let is_focus = self.focus().is_some_and(|(focus, ..)| focus == index);
            let label =
                |text| if is_focus { Label::new(text, 13.0, Role::Ink).bold() } else { Label::new(text, 13.0, Role::Muted) };
            let wordings = [self.numbered("entry", index), index.to_string()].map(label).into_iter().skip(n.min(1));
            sheet.write(
                &Label::first_within(wordings, column.width),
                Point::new(column.middle().x, column.top - 11.0),
                Anchor::Middle,
            );
        }
    }

    fn draw_cell(&self, sheet: &mut Sheet, row: &Row, index: u64, column: Area) {
        let focus = self.focus().filter(|(focus, ..)| *focus == index).map(|(_, entry, _)| entry);
        let [own, other] = slots(row, column);
        if let Some(lacked) = focus.filter(|_| self.is_faulty(row)) {
            self.draw_gap(sheet, row, lacked, own);
        }
        if self.is_compacted(row, index) {
            let area = cell(row, column);
            let label = Label::new(words::word(self.lang(), "log.snapshot.short"), 12.0, Role::Muted);
            sheet.panel(area, Fill::Hollow(Role::Line));
            sheet.write(&label.within(area.width - 2.0), area.middle(), Anchor::Middle);
        }
        let Some(entry) = self.entry(row, index) else { return };
        let (area, look) = match (focus.map(|_| self.has_focus(row)), is_committed(self.world, index, entry)) {
            (Some(true), _) if self.story.is_committed => (own, ValueState::Followed),
            (slot, is_committed) => {
                let area = slot.map_or(cell(row, column), |has_focus| if has_focus { own } else { other });
                (area, if is_committed { ValueState::Context } else { ValueState::Uncommitted })
            }
        };
        if focus.is_some() && !self.has_focus(row) && self.has_lost(row) {
            sheet.arrow(
                own.middle().by(own.width / 2.0 + 3.0, 0.0),
                other.middle().by(-other.width / 2.0 - 2.0, 0.0),
                Role::Violated,
                2.0,
                Head::Filled,
            );
        }
        // Only the first of equal entries names their term.
        let is_same =
            |above: &Row| self.entry(above, index).is_some_and(|it| it.term == entry.term && are_same(self.world, it, entry));
        let is_first = !self.rows.iter().take_while(|above| above.node.id != row.node.id).any(is_same);
        let term = if is_first && entry.term > 0 {
            words::epoch(self.lang(), self.input.names.system, entry.term)
        } else {
            String::new()
        };
        self.draw_entry(sheet, entry, &term, look, if focus.is_some() { 22.0 } else { 15.0 }, area);
        let spoken = || {
            self.input
                .run
                .log(row.node.id, index, index)
                .first()
                .map(|it| words::entry_label(self.lang(), row.node.id, it, &self.input.names))
        };
        self.actors().select_box(sheet, area, || format!("entry:{}:{index}", row.node.id.0), || spoken().unwrap_or_default());
    }

    fn draw_entry(&self, sheet: &mut Sheet, entry: &ShownEntry, term: &str, look: ValueState, size: f64, area: Area) {
        let hue = Role::epoch(entry.term);
        Value::new("", hue, look).draw(sheet, area);
        let ink = if look == ValueState::Followed { Role::OnEpoch } else { hue };
        let label = self.text(entry, |text| Label::new(text, size.min(area.height * 0.55).floor(), ink), area);
        let label = if size > 15.0 { label.bold().within(area.width - 4.0) } else { label };
        let whole = fitting([label.clone().line(term, 12.0, ink)], area.width - 2.0, area.height - 1.0);
        sheet.write(&whole.unwrap_or(label), area.middle(), Anchor::Middle);
    }

    /// An entry's label, as large as its box allows.
    fn text(&self, entry: &ShownEntry, label: impl Fn(&str) -> Label, area: Area) -> Label {
        let text = Some(label::of(entry)).filter(|text| text != label::NO_OP).unwrap_or_else(|| self.word("no-op"));
        let roomy = Label::first_within([label(&spaced(&text))], area.width - 12.0);
        if roomy.width() > 0.0 { roomy } else { label(&text).within(area.width - 4.0) }
    }

    /// Draws the story's entry where it is missing: struck through if the server has had it. Id: `gap:0`.
    fn draw_gap(&self, sheet: &mut Sheet, row: &Row, entry: &ShownEntry, area: Area) {
        let is_lost = self.has_lost(row);
        let red = |text: &str| Label::new(text, (area.height * 0.5).min(20.0).floor(), Role::Violated);
        let label = if is_lost { self.text(entry, red, area) } else { red(&self.word("missing")).within(area.width - 8.0) };
        sheet.panel(area, Fill::Tinted(Role::Violated));
        sheet.write(&label, area.middle(), Anchor::Middle);
        if is_lost {
            let half = (label.width() + 8.0).min(area.width - 4.0) / 2.0;
            sheet.push(Shape::line(area.middle().by(-half, 0.0), area.middle().by(half, 0.0)).outlined(Role::Violated, 1.5));
        }
        let spoken = || format!("{}: {}", self.name(row.node.id), self.word("missing"));
        self.actors().select_box(sheet, area, || format!("gap:{}", row.node.id.0), spoken);
    }

    /// Says beside the first copy of the story's entry that it is committed.
    fn draw_committed(&self, sheet: &mut Sheet) {
        let Some((row, (_, entry, column))) = self.rows.iter().find(|row| self.has_focus(row)).zip(self.focus()) else { return };
        let ([own, other], word) = (slots(row, column), self.word("committed"));
        let wordings =
            [format!("✓ {word}"), word, "✓".to_owned()].map(|text| Label::new(text, 15.0, Role::epoch(entry.term)).bold());
        let label =
            Label::first_within(wordings.into_iter().filter(|_| self.story.is_committed), other.right() - own.right() - 4.0);
        sheet.write(&label, Point::new(own.right() + 8.0, own.middle().y), Anchor::Start);
    }

    /// Draws the line from the missing entry to the callout, beside any copies below it.
    fn draw_tail(&self, sheet: &mut Sheet, to: f64) {
        let Some((row, (.., column))) = self.row(self.story.node).filter(|row| self.is_faulty(row)).zip(self.focus()) else {
            return;
        };
        let [slot, _] = slots(row, column);
        let is_blocked =
            self.rows.iter().any(|below| below.area.top > row.area.top && (self.has_focus(below) || self.is_faulty(below)));
        let start = slot.middle();
        let x = if is_blocked { slot.left - 5.0 } else { start.x };
        sheet.push(Shape::polyline(vec![start, Point::new(x, start.y), Point::new(x, to)]).outlined(Role::Violated, 2.0));
    }
}
