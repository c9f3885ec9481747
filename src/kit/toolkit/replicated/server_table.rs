//! A small table with a column for each server. A playground shows it beside its ring of servers or, on a narrow stage, below.

use crate::ViewInput;
use netsplit_base::NodeId;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

/// The greatest number of servers for which the table has room.
const SERVERS_MAX: u16 = 7;
/// The least size of a stage on which the table stands beside the ring, pixels.
const BESIDE_FROM: (f64, f64) = (860.0, 260.0);
/// The least size of a stage on which it stands below.
const BELOW_FROM: (f64, f64) = (340.0, 300.0);
/// The width of the rows' titles.
const TITLES: f64 = 88.0;
/// The height of a line beside the ring, and below it.
const TALL_LINE: f64 = 38.0;
const LOW_LINE: f64 = 18.0;
const MARGIN: f64 = 4.0;

/// The table's place on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    Beside,
    Below,
}

/// One line of the table.
#[derive(Debug)]
pub struct Row {
    /// The id at which a callout can point.
    pub id: String,
    pub title: String,
    /// By server.
    pub cells: Vec<Cell>,
}

/// One server's part of a row.
#[derive(Debug)]
pub struct Cell {
    pub fill: Fill,
    pub text: String,
}

impl Place {
    /// `None` if the ring needs the whole stage.
    pub fn of(input: &ViewInput<'_>) -> Option<Place> {
        let has_room = |(width, height): (f64, f64)| input.options.width >= width && input.options.height >= height;
        if input.run.cluster().servers > SERVERS_MAX {
            None
        } else if has_room(BESIDE_FROM) {
            Some(Place::Beside)
        } else {
            has_room(BELOW_FROM).then_some(Place::Below)
        }
    }
}

impl Cell {
    pub fn empty() -> Cell {
        Cell { fill: Fill::Dashed(Role::Line), text: String::new() }
    }
}

/// Draws the rows below a line with the heading and the servers' names. A bar parts neighbors that a partition separates. The scene
/// has the size that the table takes of the stage.
pub fn draw(input: &ViewInput<'_>, place: Place, heading: &str, rows: &[Row]) -> Scene {
    const COLUMN: f64 = 50.0;
    let stage = input.options;
    let servers = input.run.cluster().servers;
    let lines = rows.len() as f64 + 1.0;
    let (width, height, line) = match place {
        Place::Beside => (TITLES + COLUMN * f64::from(servers.min(6)), stage.height, TALL_LINE.min(stage.height / (lines + 1.0))),
        Place::Below => (stage.width, LOW_LINE * lines + MARGIN, LOW_LINE),
    };
    let table = Area::around(Point::new(width / 2.0, height / 2.0), width / 2.0 - MARGIN, line * lines / 2.0);
    let (titles, columns) = table.split_left(TITLES);
    let column_width = columns.width / f64::from(servers);
    let column = |node: NodeId| Area { left: columns.left + column_width * f64::from(node.0), width: column_width, ..columns };
    let in_line = |area: Area, index: usize| Area { top: area.top + line * index as f64, height: line, ..area };

    let mut sheet = Sheet::new(stage);
    let sides = input.actors().sides(input.run);
    for node in (1..servers).map(NodeId) {
        if sides.iter().any(|side| side.contains(&node) != side.contains(&NodeId(node.0 - 1))) {
            let top = column(node).corner();
            sheet.push(Shape::line(top, top.by(0.0, table.height)).outlined(Role::Ink, 2.5));
        }
    }
    write_title(&mut sheet, Label::new(heading, 12.0, Role::Ink).bold(), in_line(titles, 0));
    for node in (0..servers).map(NodeId) {
        let name = Label::new(words::node_name(stage.lang, node, input.names.nodes), 13.0, Role::Ink).bold();
        sheet.write(&name, in_line(column(node), 0).middle(), Anchor::Middle);
    }
    for (index, row) in (1..).zip(rows) {
        write_title(&mut sheet, Label::new(&row.title, 12.0, Role::Muted), in_line(titles, index));
        for (node, cell) in (0..).map(NodeId).zip(&row.cells) {
            sheet.span(in_line(column(node), index).inset(line / 14.0), cell.fill, &[&cell.text, "…"]);
        }
        sheet.describe(in_line(table, index), || row.id.clone(), || sentence(input, heading, row));
    }
    Scene { width, height, ..sheet.finish(String::new()) }
}

fn write_title(sheet: &mut Sheet, title: Label, area: Area) {
    sheet.write(&title, Point::new(area.left, area.middle().y), Anchor::Start);
}

/// A row for screen readers.
fn sentence(input: &ViewInput<'_>, heading: &str, row: &Row) -> String {
    let mut text = format!("{heading}, {}", row.title);
    for (node, cell) in (0..).map(NodeId).zip(&row.cells) {
        if !cell.text.is_empty() {
            text += &format!(", {}: {}", words::node_name(input.options.lang, node, input.names.nodes), cell.text);
        }
    }
    text
}
