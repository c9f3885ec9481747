//! Draws a row of cells: large with its notes at a server, and small on a message.

use super::layout::Direction;
use super::reading::{Cell, Reading};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Shape, Text};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_drawing::value::{Value, ValueState};

/// The height of a line of notes or remarks.
const LINE: f64 = 17.0;
/// The heights of a plate from which it has a line for notes, and one for remarks.
const WITH_NOTES: f64 = 38.0;
const WITH_REMARKS: f64 = 62.0;
/// The least distance between two cells.
const GAP: f64 = 2.0;
/// The width of a cell that has room for a note such as `S1, was 2`.
const NOTED: f64 = 78.0;

pub(super) fn draw_reading(sheet: &mut Sheet, reading: &Reading, clock_at: Direction, plate: Area) {
    let cells = those_that_fit(&reading.cells, plate.width);
    let notes = if plate.height >= WITH_NOTES { LINE } else { 0.0 };
    let remarks = if plate.height >= WITH_REMARKS { LINE } else { 0.0 };
    let height = (plate.height - notes - remarks).min(plate.width / cells.len().max(3) as f64);
    let spare = plate.height - notes - remarks - height;
    let (x, anchor) = match clock_at {
        Direction::Above | Direction::Below => (plate.middle().x, Anchor::Middle),
        Direction::Left => (plate.right(), Anchor::End),
        Direction::Right => (plate.left, Anchor::Start),
    };
    let top = match clock_at {
        Direction::Above => plate.top + remarks + spare,
        Direction::Below => plate.top,
        Direction::Left | Direction::Right => plate.top + remarks + spare / 2.0,
    };
    let widths = widths(&cells, height, plate.width);
    let mut rest = anchor.area(Point::new(x, top + height / 2.0), widths.iter().sum(), height);
    sheet.reserve(Area { height: height + notes, ..rest });
    for (cell, width) in cells.iter().zip(widths) {
        let place = rest.split_left(width).0;
        draw_cell(sheet, cell, place);
        if notes > 0.0 {
            let room = if cells.len() == 1 && anchor == Anchor::Middle { plate.width } else { width - GAP };
            sheet.write(&note(cell, room), Point::new(place.middle().x, place.bottom() + 10.0), Anchor::Middle);
        }
        rest = rest.split_left(width).1;
    }
    if cells.is_empty() {
        sheet.write(&remark(reading, plate.width), Point::new(x, rest.middle().y), anchor);
    } else if remarks > 0.0 {
        let y = if clock_at == Direction::Below { rest.bottom() + notes + 9.0 } else { top - 13.0 };
        sheet.write(&remark(reading, plate.width), Point::new(x, y), anchor);
    }
}

pub(super) fn stamp_width(cells: &[Cell], height: f64) -> f64 {
    cells.iter().map(|cell| natural_width(cell, height)).sum()
}

pub(super) fn draw_stamp(sheet: &mut Sheet, cells: &[Cell], mut rest: Area) {
    for cell in cells {
        let (place, after) = rest.split_left(natural_width(cell, rest.height));
        draw_cell(sheet, cell, place);
        rest = after;
    }
}

/// All cells or, if their numbers are too long, as many as fit and an ellipsis. The own ones go last.
fn those_that_fit(all: &[Cell], width: f64) -> Vec<Cell> {
    let mut cells = all.to_vec();
    if cells.iter().map(least_width).sum::<f64>() <= width || cells.len() <= 1 {
        return cells;
    }
    let more =
        Cell {
            text: "…".to_owned(), hue: Role::Muted, is_own: false, is_raised: false, name: String::new(), notes: Vec::new()
        };
    while cells.len() > 1 && cells.iter().map(least_width).sum::<f64>() + least_width(&more) > width {
        let last = cells.iter().rposition(|cell| !cell.is_own).unwrap_or(cells.len() - 1);
        cells.remove(last);
    }
    cells.push(more);
    cells
}

/// A value whose key is too long can do without it.
fn least_width(cell: &Cell) -> f64 {
    Value::least_width(cell.text.rsplit(" = ").next().unwrap_or_default()) + GAP
}

fn natural_width(cell: &Cell, height: f64) -> f64 {
    Text::width_of(&cell.text, height * 0.6).max(Value::least_width(&cell.text)).max(height) + GAP
}

/// The width of each cell with its gap. They stay the same while the numbers have room.
fn widths(cells: &[Cell], height: f64, room: f64) -> Vec<f64> {
    let usual = NOTED.min(height * 1.9).min(room / cells.len().max(1) as f64);
    let wanted = |cell: &Cell| if cell.text.contains(' ') { natural_width(cell, height) } else { least_width(cell) }.max(usual);
    let all_wanted: f64 = cells.iter().map(wanted).sum();
    let all_least: f64 = cells.iter().map(least_width).sum();
    let share = ((room - all_least) / (all_wanted - all_least).max(1.0)).clamp(0.0, 1.0);
    cells.iter().map(|cell| (least_width(cell) + share * (wanted(cell) - least_width(cell))).min(room)).collect()
}

/// A raised cell has a heavy outline, and an arrowhead on its upper edge.
fn draw_cell(sheet: &mut Sheet, cell: &Cell, place: Area) {
    let gap = if place.width >= Value::least_width(&cell.text) + 22.0 { 5.0 } else { GAP };
    let area = Anchor::Middle.area(place.middle(), place.width - gap, place.height);
    Value::new(&cell.text, cell.hue, if cell.is_own { ValueState::Followed } else { ValueState::Context }).draw(sheet, area);
    if cell.is_raised {
        let size = (area.height * 0.11).max(3.5);
        let base = Point::new(area.middle().x, area.top);
        sheet.push(rounded(area, 5.0).outlined(Role::Ink, (size * 0.6).min(3.5)));
        sheet.push(Shape::polygon(vec![base.by(-size, 0.0), base.by(0.0, -size), base.by(size, 0.0)]).filled(Role::Ink));
    }
}

fn note(cell: &Cell, width: f64) -> Label {
    let mut wordings = Vec::new();
    for text in cell.notes.iter().chain([&cell.name]) {
        wordings.push(if cell.is_raised {
            Label::new(text, 12.0, Role::Ink).bold()
        } else {
            Label::new(text, 12.0, Role::Muted)
        });
    }
    Label::first_within(wordings, width)
}

/// As many remarks as fit on one line.
fn remark(reading: &Reading, width: f64) -> Label {
    let wordings =
        (1..=reading.remarks.len()).rev().map(|count| Label::new(reading.remarks[..count].join(", "), 13.0, Role::Ink));
    Label::first_within(wordings, width)
}
