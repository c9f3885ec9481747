//! The table of the latest sequence numbers by replicas. A lie is a column of two colors.

use super::frame::{Frame, hue_of, name_of};
use super::standing::{SlotStatus, Stage};
use netsplit_base::NodeId;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::layout::Naming;
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words as words;
use std::ops::RangeInclusive;

/// The view.
pub(crate) const VIEW: View = View { id: "numbers", tab: Tab::First, axis: Axis::None, draw };

/// The height of the line with the numbers.
const HEAD: f64 = 22.0;
const ROW_MAX: f64 = 64.0;
const COLUMN_MIN: f64 = 42.0;
const COLUMNS_MAX: u64 = 18;

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = Frame::new(input) else { return sheet.finish(String::new()) };
    let stage = Area { left: 0.0, top: 0.0, width: input.options.width, height: input.options.height }.inset(8.0);
    let (above, below) = stage.split_top(stage.height - 26.0);
    let table = Table::new(&frame, above, if stage.width < 500.0 { 36.0 } else { 96.0 });
    table.draw(&mut sheet, &frame);
    table.name_parts(&mut sheet, &frame);
    draw_key(&mut sheet, &frame, Area { top: table.row(NodeId(frame.config.group.replicas)).top + 6.0, height: 20.0, ..below });
    let summary = || {
        let (first, last) = (table.numbers.start().to_string(), table.numbers.end().to_string());
        let dispute = frame.checks.decision_log.disputed.map(|number| frame.numbered("dispute", number));
        [frame.say("numbers.summary", &[("first", &first), ("last", &last)])].into_iter().chain(dispute).collect::<Vec<_>>()
    };
    sheet.finish(if input.options.naming == Naming::Full { summary().join(". ") + "." } else { String::new() })
}

/// Explains the looks of cells in one line, as far as it has room.
fn draw_key(sheet: &mut Sheet, frame: &Frame<'_>, area: Area) {
    let cells = [("key.accepted", Stage::Accepted), ("key.prepared", Stage::Prepared), ("key.executed", Stage::Executed)];
    let (mut left, y) = (area.left, area.middle().y);
    for (n, key) in cells.iter().map(|(key, _)| *key).chain(["key.window", "key.stable"]).enumerate() {
        let (label, mark) = (Label::new(frame.word(key), 12.0, Role::Muted), Area::around(Point::new(left + 7.0, y), 7.0, 6.0));
        if left + 19.0 + label.width() > area.right() {
            return;
        }
        match cells.get(n) {
            Some((_, stage)) => sheet.panel(mark, stage.fill(Role::Muted)),
            None if n == cells.len() => sheet.push(window(mark)),
            None => sheet.push(checkpoint(mark.middle().x, mark)),
        }
        sheet.write(&label, Point::new(left + 19.0, y), Anchor::Start);
        left += label.width() + 32.0;
    }
}

fn window(area: Area) -> Shape {
    rounded(area, 4.0).filled(Role::Line).faded(0.16)
}

fn checkpoint(x: f64, row: Area) -> Shape {
    Shape::line(Point::new(x, row.top), Point::new(x, row.bottom())).outlined(Role::Ink, 3.0)
}

pub(super) struct Table {
    area: Area,
    /// The width of the replicas' names.
    names: f64,
    row: f64,
    column: f64,
    numbers: RangeInclusive<u64>,
}

impl Table {
    /// The table ends a little after the highest number in use, unless that would hide a dispute.
    pub(super) fn new(frame: &Frame<'_>, area: Area, names: f64) -> Table {
        let columns = (((area.width - names) / COLUMN_MIN) as u64).clamp(1, COLUMNS_MAX);
        let replicas = frame.config.group.ids().filter_map(|node| frame.replica(node));
        let highest = replicas.map(|it| it.log.keys().next_back().map_or(it.executed(), |last| it.executed().max(*last))).max();
        let first = (highest.unwrap_or(0) + 2).saturating_sub(columns).max(1);
        let first = frame.checks.decision_log.disputed.map_or(first, |number| first.min(number));
        let row = ((area.height - HEAD) / f64::from(frame.config.group.replicas)).clamp(0.1, ROW_MAX);
        Table { area, names, row, column: (area.width - names) / columns as f64, numbers: first..=first + columns - 1 }
    }

    fn row(&self, node: NodeId) -> Area {
        Area { top: self.area.top + HEAD + self.row * f64::from(node.0), height: self.row, ..self.area }
    }

    /// The left edge of a number's column, or the table's nearest edge.
    fn x(&self, number: u64) -> f64 {
        let column = number.clamp(*self.numbers.start(), self.numbers.end() + 1) - self.numbers.start();
        self.area.left + self.names + self.column * column as f64
    }

    fn cell(&self, node: NodeId, number: u64) -> Area {
        let center = Point::new(self.x(number) + self.column / 2.0, self.row(node).middle().y);
        Area::around(center, self.column / 2.0 - 4.0, if self.row < 22.0 { self.row * 0.45 } else { (self.row * 0.36).min(17.0) })
    }

    pub(super) fn draw(&self, sheet: &mut Sheet, frame: &Frame<'_>) {
        frame.config.group.ids().for_each(|node| self.draw_row(sheet, frame, node));
        for number in self.numbers.clone() {
            let is_disputed = frame.checks.decision_log.executed(number).count() > 1;
            let height = HEAD + self.row * f64::from(frame.config.group.replicas);
            let column = Area { left: self.x(number) + 1.0, top: self.area.top, width: self.column - 2.0, height };
            let label = Label::new(number.to_string(), 13.0, if is_disputed { Role::Violated } else { Role::Muted });
            sheet.write(&label.within(column.width), Point::new(column.middle().x, column.top + HEAD / 2.0), Anchor::Middle);
            if is_disputed {
                sheet.border(column, true);
            }
        }
    }

    fn draw_row(&self, sheet: &mut Sheet, frame: &Frame<'_>, node: NodeId) {
        let row = self.row(node);
        let name =
            Label::new(frame.name(node), 14.0_f64.min(self.row * 0.7), if frame.is_down(node) { Role::Muted } else { Role::Ink });
        let remark = (self.names > 60.0)
            .then(|| name.clone().bold().line(remark(frame, node), 12.0, Role::Muted).within(self.names - 8.0));
        if let Some(label) = fitting(remark.into_iter().chain([name.bold()]), self.names, self.row) {
            sheet.write(&label, Point::new(row.left + 3.0, row.middle().y), Anchor::Start);
        }
        let Some(replica) = frame.replica(node) else { return };
        let (left, right) = (self.x(replica.low_watermark() + 1), self.x(replica.high_watermark().saturating_add(1)));
        let band = Area { left, top: row.top + self.row * 0.04, width: right - left, height: self.row * 0.92 };
        sheet.push(window(band));
        for number in self.numbers.clone() {
            let (standing, cell) = (SlotStatus::new(frame, node, number), self.cell(node, number));
            let label = |request| name_of(request) + if standing.stage == Stage::Decided { "✓" } else { "" };
            match standing.request {
                Some(request) => {
                    _ = sheet.span(cell, standing.stage.fill(hue_of(request)), &[&label(request), &name_of(request)])
                }
                None if standing.stage == Stage::Executed => sheet.panel(cell, Fill::Solid(Role::Line)),
                None => {}
            }
        }
        if self.numbers.contains(&replica.low_watermark()) {
            sheet.push(checkpoint(left, band));
        }
    }

    /// Makes the replicas selectable, and describes the cells.
    fn name_parts(&self, sheet: &mut Sheet, frame: &Frame<'_>) {
        for node in frame.config.group.ids() {
            let name = Area { width: self.names - 3.0, ..self.row(node) };
            frame.actors.select_box(sheet, name, || Selectable::Node(node).id(), || describe(frame, node));
            let standings = self.numbers.clone().map(|number| SlotStatus::new(frame, node, number));
            for standing in standings.filter(|standing| standing.stage != Stage::Empty) {
                let number = standing.number;
                let text = || format!("{}: {}", frame.about("numbers.cell", node, None, number), standing.text(frame));
                sheet.describe(self.cell(node, number), || format!("cell:{number}:{}", node.0), text);
            }
        }
    }
}

/// The word below a replica's name.
fn remark(frame: &Frame<'_>, node: NodeId) -> String {
    let (lang, view) = (frame.options.lang, &frame.nodes[node.index()]);
    match frame.replica(node) {
        _ if frame.is_down(node) => words::status(lang, view.status).to_owned(),
        _ if frame.world.is_traitor(node) => words::word(lang, "traitor.pill").to_owned(),
        Some(replica) if replica.is_changing => frame.numbered("asks.short", replica.view),
        _ => words::word(lang, view.role.key).to_owned(),
    }
}

fn describe(frame: &Frame<'_>, node: NodeId) -> String {
    let label = words::node_label(frame.options.lang, &frame.nodes[node.index()], &frame.actors.names);
    let Some(replica) = frame.replica(node) else { return label };
    let [stable, first, last] =
        [replica.low_watermark(), replica.low_watermark() + 1, replica.high_watermark()].map(|n| n.to_string());
    format!("{label}, {}", frame.say("numbers.window", &[("n", &stable), ("first", &first), ("last", &last)]))
}
