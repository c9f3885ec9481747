//! The clock at an event, as a row of cells. A matrix clock has several rows.

use super::{ClockKind, Frame, selection};
use crate::core::itc;
use crate::core::stamp::{Actor, Stamp};
use crate::journal::event_log::{LogEntry, Subject};
use netsplit_drawing::chip::Fill;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Shape, Text};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_words as words;

/// The greatest number of rows of a matrix that is drawn.
const ROWS_MAX: usize = 4;
/// The depth below which an interval tree is not split into parts.
const DEPTH_MAX: u32 = 16;

struct Cell {
    text: String,
    /// The least width, as a multiple of a usual cell's.
    span: f64,
    /// Whether this is the process's own entry or share, or the newest sibling.
    is_own: bool,
    /// The hue of a sibling that is A or B.
    fill: Option<Role>,
    /// The hue of the process whose events it counts, in the playground.
    tint: Option<Role>,
}

impl Cell {
    fn new(text: impl ToString, is_own: bool) -> Cell {
        Cell { text: text.to_string(), span: 1.0, is_own, fill: None, tint: None }
    }
}

/// A clock that is ready to be drawn.
pub(super) struct Cells {
    cells: Vec<Cell>,
    columns: usize,
    /// The font size, pixels.
    size: f64,
    /// Whether the cells are parts of an interval, of which the own share is underlined.
    is_interval: bool,
}

/// A part of the interval from 0 to 1 on which some event trees are flat: the `index`-th of 2^`depth` equal parts.
pub(crate) struct Part {
    pub(crate) index: u64,
    pub(crate) depth: u32,
    /// The count of each tree.
    pub(crate) counts: Vec<u64>,
    pub(crate) is_owned: bool,
}

/// Splits the interval until each tree is flat and the share is all or nothing.
pub(crate) fn parts(trees: &[&itc::Event], share: &itc::Id) -> Vec<Part> {
    let mut parts = Vec::new();
    split(&trees.iter().map(|tree| (0, *tree)).collect::<Vec<_>>(), share, (0, 0), &mut parts);
    parts
}

/// Appends the parts of one part. Each tree comes with the count that its ancestors add.
fn split(trees: &[(u64, &itc::Event)], share: &itc::Id, (index, depth): (u64, u32), parts: &mut Vec<Part>) {
    let is_flat = trees.iter().all(|(_, tree)| matches!(tree, itc::Event::Flat(_))) && !matches!(share, itc::Id::Halves(_));
    if is_flat || depth == DEPTH_MAX {
        let counts = trees.iter().map(|(base, tree)| base + itc::Event::max(tree)).collect();
        return parts.push(Part { index, depth, counts, is_owned: *share != itc::Id::None });
    }
    for is_right in [false, true] {
        let halves = trees.iter().map(|&(base, tree)| match tree {
            itc::Event::Halves(n, halves) => (base + n, if is_right { &halves.1 } else { &halves.0 }),
            itc::Event::Flat(_) => (base, tree),
        });
        let share = match share {
            itc::Id::Halves(halves) if is_right => &halves.1,
            itc::Id::Halves(halves) => &halves.0,
            whole => whole,
        };
        split(&halves.collect::<Vec<_>>(), share, (2 * index + u64::from(is_right), depth + 1), parts);
    }
}

fn stamp_cells(frame: &Frame<'_>, entry: &LogEntry, own: Actor, stamp: &Stamp) -> Vec<Cell> {
    match (frame.clock_of(stamp), stamp) {
        (ClockKind::Vector, Stamp { vector: Some(vector), .. }) => {
            let tint = |actor: &Actor| frame.has_heads.then(|| frame.ink_of(actor.node));
            frame.actors.iter().map(|actor| Cell { tint: tint(actor), ..Cell::new(vector.get(actor), *actor == own) }).collect()
        }
        (ClockKind::Tree, Stamp { itc: Some(tree), .. }) => {
            let cell = |part: Part| Cell { span: 4.0 / f64::from(1 << part.depth), ..Cell::new(part.counts[0], part.is_owned) };
            parts(&[&tree.event], &tree.id).into_iter().map(cell).collect()
        }
        (ClockKind::Lamport, Stamp { lamport: Some(clock), .. }) => vec![Cell { span: 1.4, ..Cell::new(clock.0, true) }],
        (ClockKind::Wall, _) => vec![Cell::new(frame.stamp_time(entry.wall_stamp_us()), true)],
        _ => {
            let time = |l| Cell::new(frame.stamp_time(l), true);
            stamp.hybrid.into_iter().flat_map(|clock| [time(clock.l), Cell::new(clock.c, false)]).collect()
        }
    }
}

impl Cells {
    /// The clock of an entry's node after that entry, in full.
    pub(super) fn new(frame: &Frame<'_>, entry: &LogEntry, size: f64) -> Cells {
        let (own, servers) = (entry.node.index(), frame.servers());
        let row = |cells: Vec<Cell>| Cells { columns: cells.len().max(1), cells, size, is_interval: false };
        match &entry.subject {
            Subject::Event { actor, stamp, .. } => {
                Cells { is_interval: frame.clock_of(stamp) == ClockKind::Tree, ..row(stamp_cells(frame, entry, *actor, stamp)) }
            }
            Subject::Message { counts, .. } if counts.len() > servers && servers <= ROWS_MAX => {
                let cells = counts.iter().enumerate().map(|(at, count)| Cell::new(count, at / servers == own)).collect();
                Cells { columns: servers, ..row(cells) }
            }
            Subject::Message { counts, .. } => {
                let own_row = counts.chunks(servers).nth(own).unwrap_or(counts);
                row(own_row.iter().enumerate().map(|(of, count)| Cell::new(count, of == own)).collect())
            }
            Subject::Version { key, version, object, .. } => row(object
                .iter()
                .map(|(sibling, value)| {
                    let letter = frame.compared.iter().position(|(_, other)| selection::is_version(other, *key, sibling));
                    let text = format!("{} = {value}", words::key_name(u64::from(*key)));
                    Cell { fill: letter.map(|letter| frame.hues[letter]), ..Cell::new(text, sibling == version) }
                })
                .collect()),
        }
    }

    /// Reduces a matrix that is wider than `most` pixels to the own row, and such a row to the own entry.
    pub(super) fn within(mut self, most: f64) -> Cells {
        if self.width() <= most || self.cells.len() <= 3 {
            return self;
        }
        if self.cells.len() > self.columns {
            self.cells.retain(|cell| cell.is_own);
            return self;
        }
        let own = self.cells.iter().position(|cell| cell.is_own).unwrap_or(0);
        let [before, after] = [own > 0, own + 1 < self.cells.len()].map(|has_more| has_more.then(|| Cell::new("…", false)));
        let own = Cell { span: 1.0, ..self.cells.swap_remove(own) };
        let cells: Vec<Cell> = before.into_iter().chain([own]).chain(after).collect();
        Cells { columns: cells.len(), cells, ..self }
    }

    fn cell_width(&self, column: usize) -> f64 {
        let width = |cell: &Cell| (Text::width_of(&cell.text, self.size) * Text::BOLD + self.pad()).max(self.usual() * cell.span);
        self.cells.iter().skip(column).step_by(self.columns).map(width).fold(0.0, f64::max)
    }

    fn pad(&self) -> f64 {
        (self.size * 2.0 - 17.0).min(16.0)
    }

    /// The width of a cell with one digit.
    fn usual(&self) -> f64 {
        self.size * 0.7 + self.pad()
    }

    fn row_height(&self) -> f64 {
        self.size + if self.cells.len() > self.columns { 3.0 } else { self.pad() * 0.85 }
    }

    pub(super) fn width(&self) -> f64 {
        (0..self.columns).map(|column| self.cell_width(column)).sum()
    }

    pub(super) fn height(&self) -> f64 {
        self.row_height() * (self.cells.len() / self.columns) as f64
    }

    /// The cells as text, with semicolons between rows.
    pub(super) fn spoken(&self) -> String {
        let row = |cells: &[Cell]| cells.iter().map(|cell| cell.text.as_str()).collect::<Vec<_>>().join(", ");
        self.cells.chunks(self.columns).map(row).collect::<Vec<_>>().join("; ")
    }

    /// Draws the chip into an area of its size, filled with a hue if it has one.
    pub(super) fn draw(&self, sheet: &mut Sheet, area: Area, fill: Option<Role>) {
        let is_tinted = self.cells.iter().any(|cell| cell.tint.is_some());
        let plain = if is_tinted { Fill::Solid(Role::Paper) } else { Fill::Hollow(Role::Line) };
        sheet.panel(area, fill.map_or(plain, Fill::Solid));
        let mut left = area.left;
        for (at, cell) in self.cells.iter().enumerate() {
            let (row, column) = (at / self.columns, at % self.columns);
            left = if column == 0 { area.left } else { left };
            let (top, height) = (area.top + row as f64 * self.row_height(), self.row_height());
            let place = Area { left, top, width: self.cell_width(column), height };
            left = place.right();
            let role = match (cell.fill.or(fill), cell.tint) {
                (Some(_), _) => Role::OnEpoch,
                (None, Some(tint)) => tint,
                (None, None) if cell.is_own => Role::Ink,
                (None, None) => Role::Muted,
            };
            if let Some(fill) = cell.fill {
                sheet.panel(place.inset(0.5), Fill::Solid(fill));
            } else if let Some(tint) = cell.tint.filter(|_| fill.is_none()) {
                sheet.push(rounded(place.inset(1.0), 4.0).filled(tint).faded(0.12));
            } else if column > 0 {
                let divider = Shape::line(place.corner().by(0.0, 3.0), place.corner().by(0.0, height - 3.0));
                sheet.push(divider.outlined(role, 1.0).faded(0.3));
            }
            if self.is_interval && cell.is_own {
                let bar = Shape::rect(Point::new(place.left + 3.0, place.bottom() - 4.5), place.width - 6.0, 2.5, 1.0);
                sheet.push(bar.filled(role));
            }
            let label = Label::new(&cell.text, self.size, role);
            sheet.write(&if cell.is_own || fill.is_some() { label.bold() } else { label }, place.middle(), Anchor::Middle);
        }
        // Without outlines, only a gap tells two vectors apart.
        let gap = if is_tinted { 7.0 } else { 0.0 };
        sheet.reserve(Area { left: area.left - gap, width: area.width + 2.0 * gap, ..area });
    }
}
