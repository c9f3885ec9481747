//! The grid beside a ring: the newest entries of each server, what it knows to be committed, and what it has applied.
//!
//! Rows and columns have fixed places, through which the entries move to the left. An index at which logs conflict stays in the
//! first columns, so the entry that a healed partition deletes is in view however long the partition lasted.

use super::entry::{EntryBox, EntryStyle, PALE, command_label, settled_index, strike};
use super::extras::Row;
use super::sides::RowGroup;
use super::table::Table;
use super::tally::GridTally;
use super::{Extras, LogGridInput, Metrics, Window, triangle};
use netsplit_base::{EventId, NodeId, sorted};
use netsplit_contract::inspect::{EntryView, Fill, NodeStatus, NodeView};
use netsplit_drawing::actors::Actors;
use netsplit_drawing::arrangement::SharedStage;
use netsplit_drawing::emblem::Emblem;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape, Text};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_drawing::value::{Value, ValueState};
use netsplit_words as words;

/// The heights of the line of indexes and of the legend, pixels.
pub(super) const LINE: f64 = SharedStage::LINE;
/// The height of a row whose cells have two lines.
const TWO_LINES: f64 = 39.0;
/// The height that stays free for a callout above the rows, unless that would cost their second line.
const CALLOUT_BAND: f64 = 96.0;
pub(super) const DOWN_STRENGTH: f64 = 0.75;

/// What a ring and the grid beside it show of a replicated log.
pub struct LiveLogs {
    /// The indexes in view, in runs without a gap.
    pub windows: Vec<Window>,
    /// The index of the write that the picture follows.
    pub followed: Option<u64>,
    /// By the server's number.
    pub logs: Vec<LiveLog>,
    pub refusals: Vec<Refusal>,
    /// The messages in flight that carry entries or a request, with those in short.
    pub payloads: Vec<(EventId, String)>,
    /// The keys of the remarks on a server that its row makes needless.
    pub covered_remarks: &'static [&'static str],
    /// The facts that a walkthrough adds. `None` in any other run.
    pub table: Option<Table>,
}

/// The room for entries.
#[derive(Clone, Copy)]
pub struct Columns {
    pub count: u64,
    /// The index of a write that the picture follows, and that must stay in view.
    pub followed: Option<u64>,
}

/// One server's row.
pub struct LiveLog {
    /// The entries in view, labeled for their cells.
    pub entries: Vec<EntryView>,
    /// The entries in view that it has deleted last.
    pub deleted: Vec<EntryView>,
    /// The key that it has written last with its value, and the color of that entry.
    pub applied: Option<(String, Role)>,
    /// The newest leader's match index for it. Only a playground shows it.
    pub confirmed: Option<u64>,
    pub extras: Extras,
}

/// A vote that a candidate did not get in its present campaign.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Refusal {
    pub voter: NodeId,
    pub candidate: NodeId,
}

/// The indexes for this many columns: the newest ones, after those of `kept` that would be out of view. `kept` has the most
/// important first.
pub fn windows(columns: u64, newest: u64, kept: &[u64]) -> Vec<Window> {
    const NEWEST_MIN: u64 = 2;
    let last = newest.max(columns);
    let mut indexes = Vec::new();
    for index in (last + 1 - NEWEST_MIN..=last).chain(kept.iter().copied()).chain((1..=last).rev()) {
        if indexes.len() as u64 == columns {
            break;
        }
        if index <= last && !indexes.contains(&index) {
            indexes.push(index);
        }
    }
    sorted::sort(&mut indexes);
    indexes.chunk_by(|left, right| left + 1 == *right).map(|run| Window { first: run[0], last: run[run.len() - 1] }).collect()
}

/// The places of rows and columns. They depend only on the stage and the number of servers.
pub struct Layout {
    /// All rows, with the names and the applied values.
    pub(super) body: Area,
    pub(super) row: f64,
    pub(super) name_width: f64,
    pub(super) column: f64,
    pub columns: u64,
    pub(super) has_legend: bool,
    /// The height of the lines below the rows.
    pub(super) foot: f64,
    /// The sides of a partition; empty without one.
    pub(super) groups: Vec<RowGroup>,
    /// The distance between two groups.
    pub(super) gap: f64,
}

impl Layout {
    pub fn new(shared: SharedStage, servers: u16, stage_height: f64) -> Layout {
        const COUNT_APART_FROM: f64 = 6.0;
        let SharedStage { grid: area, is_beside, head, foot, .. } = shared;
        let rows = f64::from(servers);
        let row_max = (area.width / 9.5).clamp(48.0, 84.0);
        let below_band = ((stage_height - CALLOUT_BAND - foot) / rows).clamp(TWO_LINES, row_max);
        let row = below_band.min((area.height - head - foot) / rows).floor();
        let height = row * rows;
        let spare = (stage_height - CALLOUT_BAND).min(area.height - head) - foot - height;
        let lift = if is_beside { (spare / 2.0).max(0.0) } else { 0.0 };
        let name_width = if area.width < 460.0 { 28.0 } else { 54.0 };
        // The applied values take one more column. In a narrow grid, a tally's ticks share it with them.
        let slots = ((area.width - name_width) / (area.width / 8.0).clamp(64.0, 100.0)).floor();
        let has_count = head > 0.0 && slots >= COUNT_APART_FROM;
        Layout {
            body: Area { top: area.bottom() - lift - foot - height, height, ..area },
            row,
            name_width,
            column: ((area.width - name_width) / slots).floor(),
            columns: slots as u64 - 1 - u64::from(has_count),
            has_legend: is_beside,
            foot,
            groups: Vec::new(),
            gap: 0.0,
        }
    }

    /// The rows with their headings and the lines below them.
    pub fn area(&self) -> Area {
        Area { top: self.body.top - LINE, height: LINE + self.body.height + self.foot, ..self.body }
    }

    pub(super) fn last_line(&self) -> Area {
        Area { top: self.body.bottom() + self.foot - LINE + 1.0, height: LINE, ..self.body }
    }

    fn applied_column(&self) -> u64 {
        ((self.body.width - self.name_width) / self.column) as u64 - 1
    }

    pub(super) fn row(&self, server: NodeId) -> Area {
        Area { top: self.body.top + self.row_offset(server), height: self.row, ..self.body }
    }

    pub(super) fn column_left(&self, column: u64) -> f64 {
        self.body.left + self.name_width + self.column * column as f64
    }

    fn cell_height(&self) -> f64 {
        (self.row * 0.79).floor().max(15.0)
    }

    pub(super) fn font_size(&self) -> f64 {
        (self.row * 0.28).floor().max(Text::LEAST)
    }

    /// The measures of a window that begins in this column.
    fn metrics(&self, column: u64) -> Metrics {
        Metrics {
            name: Default::default(),
            left: self.column_left(column),
            column: self.column,
            row: self.row,
            top: self.body.top,
            cell_top: (self.row - self.cell_height()) / 2.0,
            cell_height: self.cell_height(),
        }
    }

    pub(super) fn cell(&self, server: NodeId, column: u64) -> Area {
        let (corner, width, height) = self.metrics(column).cell(Point::new(self.column_left(column), self.row(server).top));
        Area { left: corner.x, top: corner.y, width, height }
    }
}

/// The grid at the cursor.
pub struct LiveGrid<'a> {
    pub actors: Actors<'a>,
    pub nodes: &'a [NodeView],
    pub facts: &'a LiveLogs,
    pub layout: Layout,
}

impl ViewFrame for LiveGrid<'_> {
    const WORDS: &'static str = "log.live.";

    fn actors(&self) -> Actors<'_> {
        self.actors
    }
}

impl LiveGrid<'_> {
    /// Ids: `log:0` for a server's row, `entry:0:5`, `snapshot:0`, `applied:0`, and `deleted:0` for its first deleted entry.
    pub fn shapes(&self, tally: Option<&GridTally>) -> Vec<Shape> {
        let layout = &self.layout;
        let mut sheet = Sheet::new(self.actors.options);
        self.draw_sides(&mut sheet);
        let has_applied = layout.applied_column() > layout.columns || tally.is_none_or(|tally| tally.ticked().is_empty());
        let has_remark = tally.is_some_and(GridTally::has_remark);
        for node in self.nodes.iter().take(self.facts.logs.len()) {
            self.draw_name(&mut sheet, node);
        }
        if let Some(tally) = tally {
            self.draw_tally(&mut sheet, tally);
        }
        for (node, log) in self.nodes.iter().zip(&self.facts.logs) {
            let strength = if self.actors.is_down(node) { DOWN_STRENGTH } else { 1.0 };
            sheet.faded(strength, &mut |sheet| self.draw_log(sheet, node, log));
            if has_applied {
                self.draw_applied(&mut sheet, node.id, log, layout.cell(node.id, layout.applied_column()));
            }
        }
        for (node, log) in self.nodes.iter().zip(&self.facts.logs) {
            self.draw_confirmed(&mut sheet, node.id, log);
        }
        // A single line below the rows goes to the remark.
        if layout.foot > LINE || !has_remark {
            self.draw_indexes(&mut sheet, has_applied);
        }
        self.draw_gaps(&mut sheet, layout.foot > LINE || !has_remark);
        if layout.has_legend && !has_remark {
            self.draw_legend(&mut sheet);
        }
        sheet.finish(String::new()).shapes
    }

    pub(super) fn indexes(&self) -> impl Iterator<Item = u64> {
        self.facts.windows.iter().flat_map(|window| window.first..=window.last)
    }

    /// The column of an index in view, or else that of the next one in view.
    pub(super) fn column(&self, index: u64) -> u64 {
        self.indexes().take_while(|shown| *shown < index).count() as u64
    }

    fn is_in_view(&self, index: u64) -> bool {
        self.indexes().any(|shown| shown == index)
    }

    /// Writes a server's name with its side, and shades the row of a leader.
    pub(super) fn draw_name(&self, sheet: &mut Sheet, node: &NodeView) {
        let row = self.layout.row(node.id);
        if node.role.fill == Fill::Solid && node.status == NodeStatus::Running && self.layout.groups.is_empty() {
            sheet.push(rounded(row, 8.0).filled(Role::Raised));
        }
        // A stop's frame around the row must stay off the next rows.
        let marked = if self.facts.table.is_some() { row.inset(4.0) } else { row };
        sheet.describe(marked, || format!("log:{}", node.id.0), || self.row_sentence(node));
        let ink = if self.actors.is_down(node) { Role::Muted } else { Role::Ink };
        let room = self.layout.name_width - 5.0;
        let name = Label::new(self.name(node.id), self.layout.font_size(), ink).bold().within(room);
        let side = self.layout.side_of(node.id);
        let with_side = side.map(|side| name.clone().line(words::side_letter(self.lang(), side), Text::LEAST, Role::Muted));
        let label = fitting(with_side, room, row.height).unwrap_or(name);
        sheet.write(&label, Point::new(row.left + 5.0, row.middle().y), Anchor::Start);
        if Emblem::of(node) == Some(Emblem::Crown) && label.width() + 19.0 <= room {
            let at = Point::new(row.left + self.layout.name_width - 9.0, row.middle().y);
            sheet.emblem(Emblem::Crown, at, 7.0, node.epoch.map_or(Role::Ink, Role::epoch));
        }
    }

    fn row_sentence(&self, node: &NodeView) -> String {
        let Some(log) = node.log else { return String::new() };
        let [last, committed] = [log.last, log.committed].map(|index| index.to_string());
        self.say("row.label", &[("node", &self.name(node.id)), ("last", &last), ("committed", &committed)])
    }

    pub(super) fn draw_log(&self, sheet: &mut Sheet, node: &NodeView, log: &LiveLog) {
        self.draw_snapshots(sheet, node, &log.extras);
        let cell = |entry: &EntryView| self.layout.cell(node.id, self.column(entry.index));
        let settled = self.settled_index();
        let is_tall = self.layout.row >= TWO_LINES;
        for (n, entry) in log.entries.iter().enumerate() {
            let is_successor = log.deleted.iter().any(|deleted| deleted.index == entry.index);
            let part = if is_successor { self.shared(cell(entry)).1 } else { cell(entry) };
            let area = if is_tall { cell(entry) } else { part };
            let is_shaded = log.extras.shaded.contains(&entry.epoch);
            let is_plain = self.facts.table.is_none() && self.facts.followed.is_none();
            let names_epoch = !is_plain || (!is_successor && (n == 0 || log.entries[n - 1].epoch != entry.epoch));
            let mut own = EntryBox::among(entry, settled);
            // The struck text in its box needs a pale ground.
            if is_successor && own.look == EntryStyle::Committed {
                own.look = EntryStyle::Settled;
            }
            let own = EntryBox { is_shaded, abbreviates: self.facts.table.is_none(), names_epoch, ..own };
            own.draw_with_text_in(sheet, self.actors, area, part);
            let id = || format!("entry:{}:{}", node.id.0, entry.index);
            self.actors.select_box(sheet, area, id, || words::entry_label(self.lang(), node.id, entry, &self.actors.names));
        }
        for (n, entry) in log.deleted.iter().enumerate() {
            let has_successor = log.entries.iter().any(|successor| successor.index == entry.index);
            let area = if has_successor { self.shared(cell(entry)).0 } else { cell(entry) };
            if has_successor && is_tall {
                let label = command_label(&entry.label, self.layout.font_size(), Role::epoch(entry.epoch), area.width - 3.0);
                sheet.push(strike(area.inset(3.0), 1.3));
                sheet.write(&label, area.middle(), Anchor::Middle);
            } else {
                let deleted = EntryBox::new(&entry.label, entry.epoch, EntryStyle::Deleted);
                EntryBox { abbreviates: false, ..deleted }.draw(sheet, self.actors, area);
            }
            if n == 0 {
                sheet.describe(area, || format!("deleted:{}", node.id.0), || self.deleted_sentence(node.id, entry));
            }
        }
        if log.extras.installation.is_none() && log.deleted.is_empty() {
            let last = node.log.map_or(0, |log| log.last);
            match self.facts.followed {
                Some(followed) if last < followed => self.draw_missing(sheet, node.id, last, followed),
                _ => self.draw_end(sheet, node.id, last),
            }
        }
    }

    /// The last pale index. A followed write stays solid, and so do all entries of a walkthrough, which teaches what solid means.
    fn settled_index(&self) -> u64 {
        if self.facts.table.is_some() {
            return 0;
        }
        settled_index(self.nodes).min(self.facts.followed.map_or(u64::MAX, |index| index.saturating_sub(1)))
    }

    /// Divides a cell between a deleted entry and the one that replaces it. A tall cell has a line for each, like a corrected text.
    /// A low one leaves the deleted entry room for its epoch.
    fn shared(&self, cell: Area) -> (Area, Area) {
        const STUB: f64 = 14.0;
        if self.layout.row < TWO_LINES {
            let (stub, rest) = cell.split_left(STUB);
            return (stub, rest.split_left(3.0).1);
        }
        cell.split_top((cell.height * 0.54).floor())
    }

    fn draw_snapshots(&self, sheet: &mut Sheet, node: &NodeView, extras: &Extras) {
        let Actors { names, options, .. } = self.actors;
        for &window in &self.facts.windows {
            let input = &LogGridInput { nodes: self.nodes, entries: &[], window, names, options };
            let metrics = &self.layout.metrics(self.column(window.first));
            let row = Row { input, metrics, node, extras, top: self.layout.row(node.id).top };
            row.draw_snapshot(sheet.scene());
            if self.facts.windows.last() == Some(&window) {
                row.draw_installation(sheet.scene());
            }
        }
    }

    fn deleted_sentence(&self, server: NodeId, entry: &EntryView) -> String {
        self.say("deleted.label", &[("node", &self.name(server)), ("n", &entry.index.to_string()), ("command", &entry.label)])
    }

    /// Dots the places from the end of a log up to the followed write.
    fn draw_missing(&self, sheet: &mut Sheet, server: NodeId, last: u64, followed: u64) {
        for index in self.indexes().filter(|index| (last + 1..=followed).contains(index)) {
            let text = if index == followed { self.word("missing") } else { String::new() };
            Value::new(&text, Role::Muted, ValueState::Missing).draw(sheet, self.layout.cell(server, self.column(index)));
        }
    }

    /// Says where a log ends if that is out of view.
    fn draw_end(&self, sheet: &mut Sheet, server: NodeId, last: u64) {
        if self.is_in_view(last) {
            return;
        }
        let Some(newest) = self.facts.windows.last() else { return };
        let cell = self.layout.cell(server, self.column(newest.first));
        let text = if last == 0 { self.word("empty") } else { self.numbered("ends", last) };
        let label = Label::new(text, 13.0, Role::Muted).within(self.layout.column_left(self.layout.columns) - cell.left - 4.0);
        sheet.write(&label, Point::new(cell.left + 4.0, cell.middle().y), Anchor::Start);
    }

    pub(super) fn draw_applied(&self, sheet: &mut Sheet, server: NodeId, log: &LiveLog, area: Area) {
        let Some((text, hue)) = &log.applied else {
            return sheet.write(&Label::new("–", Text::LEAST, Role::Muted), area.middle(), Anchor::Middle);
        };
        sheet.write(&command_label(text, self.layout.font_size(), *hue, area.width - 4.0), area.middle(), Anchor::Middle);
        let sentence = || self.say("applied.label", &[("node", &self.name(server)), ("value", text)]);
        sheet.describe(area, || format!("applied:{}", server.0), sentence);
    }

    /// Marks the end of the entries that a server has confirmed to the leader. Without a legend, the mark would be a riddle.
    fn draw_confirmed(&self, sheet: &mut Sheet, server: NodeId, log: &LiveLog) {
        let Some(index) = log.confirmed else { return };
        if self.layout.has_legend && self.is_in_view(index) {
            let cell = self.layout.cell(server, self.column(index));
            sheet.push(triangle(Point::new(cell.right() + 3.0, cell.bottom() + 6.0), Role::Ink));
        }
    }

    /// Names the columns below the rows, where no callout covers them.
    fn draw_indexes(&self, sheet: &mut Sheet, has_applied: bool) {
        let layout = &self.layout;
        let y = layout.body.bottom() + LINE / 2.0 + 1.0;
        let size = layout.font_size().min(14.0);
        let middle = |column| Point::new(layout.column_left(column) + layout.column / 2.0, y);
        for (column, index) in (0..).zip(self.indexes()) {
            sheet.write(&Label::new(index.to_string(), size, Role::Ink), middle(column), Anchor::Middle);
        }
        if has_applied {
            let applied = [self.word("applied"), self.word("applied.short")].map(|text| Label::new(text, 13.0, Role::Muted));
            sheet.write(&Label::first_within(applied, layout.column), middle(layout.applied_column()), Anchor::Middle);
        }
        let entry = Label::new(self.word("entry"), Text::LEAST, Role::Muted);
        sheet.label(&entry, &[(Point::new(layout.body.left + 5.0, y), Anchor::Start)]);
    }

    /// Draws a line where indexes are left out, and an ellipsis among their numbers.
    pub(super) fn draw_gaps(&self, sheet: &mut Sheet, has_numbers: bool) {
        let body = self.layout.body;
        for window in self.facts.windows.iter().skip(1) {
            let foot = Point::new(self.layout.column_left(self.column(window.first)), body.bottom());
            sheet.push(Shape::line(foot.by(0.0, -body.height), foot).stroked(Role::Ink, 1.5, Dash::Dotted));
            if has_numbers {
                sheet.write(&Label::new("…", 14.0, Role::Ink), foot.by(0.0, LINE / 2.0), Anchor::Middle);
            }
        }
    }

    /// Explains the marks in one line, as far as they fit.
    fn draw_legend(&self, sheet: &mut Sheet) {
        const MARK: f64 = 16.0;
        let square = || Shape::rect(Point::new(0.0, -6.0), 12.0, 12.0, 2.0);
        let items = [(square().filled(Role::Muted), "committed"), (triangle(Point::new(6.0, 3.0), Role::Ink), "confirmed")];
        let mut at = Point::new(self.layout.body.left + 5.0, self.layout.body.bottom() + 1.5 * LINE + 1.0);
        // A committed entry is pale or solid.
        sheet.push(square().filled(Role::Muted).faded(2.0 * PALE).moved(at.x, at.y));
        at.x += 14.0;
        let has_triangles = self.facts.logs.iter().any(|log| log.confirmed.is_some());
        for (mark, key) in items.into_iter().take(1 + usize::from(has_triangles)) {
            let label = Label::new(self.word(key), Text::LEAST, Role::Muted);
            if sheet.label(&label, &[(at.by(MARK, 0.0), Anchor::Start)]).is_some() {
                sheet.push(mark.moved(at.x, at.y));
                at.x += label.width() + 2.0 * MARK;
            }
        }
    }
}
