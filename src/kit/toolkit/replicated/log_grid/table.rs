//! A walkthrough's form of the grid beside the ring: a few large entries, each server's vote or confirmation, and its data.

use super::live::{DOWN_STRENGTH, Layout, LiveGrid};
use netsplit_base::{EventId, NodeId};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

/// The greatest number of entries in a row.
pub const COLUMNS: u64 = 4;
/// The height of the headings, pixels.
const HEAD: f64 = 20.0;

/// The facts that only a walkthrough's picture shows.
pub struct Table {
    pub count: Option<Count>,
    /// The messages in flight that have a plain form.
    pub tokens: Vec<(EventId, Token)>,
    /// The clients that wait, with their requests.
    pub waiting: Vec<(NodeId, String)>,
}

/// The votes that a candidate has received, or the confirmations of a leader's last entry.
pub struct Count {
    pub is_election: bool,
    /// Longest first.
    pub headings: [String; 2],
    pub hue: Role,
    pub agreed: Vec<NodeId>,
    pub refused: Vec<NodeId>,
}

/// The plain form of a message, with its words.
pub enum Token {
    /// The message tells its receiver nothing new.
    Hidden,
    Question(String),
    Yes(String),
    No(String),
    Notice(String),
    /// A request or entries.
    Data(String),
}

impl Layout {
    /// A table for logs of up to `newest` entries. It widens with them, so that the last columns stay close to the entries.
    pub fn of_table(area: Area, servers: u16, newest: u64) -> Layout {
        const ROW_MAX: f64 = 68.0;
        const COLUMN_MAX: f64 = 108.0;
        const COUNT_MIN: f64 = 72.0;
        let rows = f64::from(servers);
        let row = ((area.height - HEAD) / rows).min(ROW_MAX).floor();
        let spare = area.height - HEAD - row * rows;
        let name_width = if area.width < 460.0 { 28.0 } else { 48.0 };
        let columns = newest.clamp(2, COLUMNS);
        let count_width = (area.width / 6.0).clamp(COUNT_MIN, COLUMN_MAX);
        // The applied values take one more column.
        let slots = columns as f64 + 1.0;
        let column = ((area.width - name_width - count_width) / slots).min(COLUMN_MAX).floor();
        let width = name_width + count_width + column * slots;
        let body = Area { left: area.left, top: area.top + HEAD + spare / 2.0, width, height: row * rows };
        Layout {
            body,
            row,
            name_width,
            column,
            columns,
            has_legend: spare >= 3.0 * HEAD,
            foot: 0.0,
            groups: Vec::new(),
            gap: 0.0,
        }
    }

    fn table_column(&self, left: f64) -> Area {
        Area { left, width: self.column, ..self.body }
    }
}

impl LiveGrid<'_> {
    /// Has the ids of the grid, and also `column:2` for all entries at an index and `mark:0` for a vote or a confirmation.
    pub fn table_shapes(&self, table: &Table, newest: u64) -> Vec<Shape> {
        let layout = &self.layout;
        let mut sheet = Sheet::new(self.actors.options);
        self.draw_sides(&mut sheet);
        let applied = layout.table_column(layout.body.right() - layout.column);
        let has_data = newest > 1;
        for (node, log) in self.nodes.iter().zip(&self.facts.logs) {
            self.draw_name(&mut sheet, node);
            let strength = if self.actors.is_down(node) { DOWN_STRENGTH } else { 1.0 };
            sheet.faded(strength, &mut |sheet| self.draw_log(sheet, node, log));
            if has_data {
                let cell = Area { left: applied.left, width: applied.width, ..layout.row(node.id) };
                self.draw_applied(&mut sheet, node.id, log, cell.inset(3.0));
            }
        }
        for (n, index) in (0..).zip(self.indexes().filter(|index| *index <= newest)) {
            let column = layout.table_column(layout.column_left(n));
            let heading = format!("{} {index}", self.word("entry"));
            self.draw_heading(&mut sheet, column, &[heading.clone(), index.to_string()]);
            sheet.describe(column.inset(4.0), || format!("column:{index}"), || heading);
        }
        if let Some(count) = &table.count {
            let left = layout.column_left(layout.columns);
            self.draw_count(&mut sheet, count, Area { left, width: applied.left - left, ..layout.body });
        }
        if has_data {
            self.draw_heading(&mut sheet, applied, &[self.word("applied"), self.word("applied.short")]);
        }
        // The legend waits for the first committed write, with which a walkthrough explains the word.
        let has_commit = self.nodes.iter().filter_map(|node| node.log).any(|log| log.committed > 1);
        if has_commit && layout.has_legend {
            let at = Point::new(layout.column_left(0) + 3.0, layout.body.bottom() + HEAD);
            sheet.write(&Label::new(self.own_word("table.legend"), 14.0, Role::Muted), at, Anchor::Start);
        }
        self.draw_gaps(&mut sheet, self.layout.has_legend);
        sheet.finish(String::new()).shapes
    }

    fn own_word(&self, key: &str) -> String {
        words::word(self.lang(), &format!("{}.{key}", self.actors.names.system)).to_owned()
    }

    fn draw_heading(&self, sheet: &mut Sheet, column: Area, wordings: &[String; 2]) {
        let size = if self.layout.has_legend { 15.0 } else { 12.0 };
        let label = Label::first_within(wordings.iter().map(|text| Label::new(text, size, Role::Muted)), column.width - 1.0);
        sheet.write(&label, Point::new(column.middle().x, column.top - size), Anchor::Middle);
    }

    /// Draws a tick for each server that the candidate or the leader can count.
    fn draw_count(&self, sheet: &mut Sheet, count: &Count, column: Area) {
        self.draw_heading(sheet, column, &count.headings);
        let radius = (self.layout.row * 0.36).min(16.0);
        for node in self.nodes.iter().filter(|node| !node.client) {
            let cell = Area { left: column.left, width: column.width, ..self.layout.row(node.id) }.inset(4.0);
            let state = if count.agreed.contains(&node.id) {
                sheet.tick_disc(cell.middle(), radius, count.hue);
                self.own_word("table.counted")
            } else if count.refused.contains(&node.id) {
                let label = Label::new(self.word("refused"), self.layout.font_size(), Role::Violated);
                sheet.write(&Label::first_within([label.clone().bold(), label], cell.width), cell.middle(), Anchor::Middle);
                self.word("refused")
            } else {
                sheet.push(Shape::circle(cell.middle(), radius - 1.0).stroked(Role::Line, 1.3, Dash::Dotted));
                words::word(self.lang(), "answer.no-answer").to_owned()
            };
            let sentence = || format!("{}, {}: {state}", count.headings[0], self.name(node.id));
            sheet.describe(cell, || format!("mark:{}", node.id.0), sentence);
        }
    }
}
