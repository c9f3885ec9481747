//! A server's log as a row of cells: dashed until committed, narrow without a write, and filled where a leader counted the copy.

use crate::contract::inspect::NodeView;
use crate::drawing::arrangement::Notes;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::scene::{Anchor, Dash, Role, Shape, Text};
use crate::drawing::sheet::rounded;
use crate::systems::replicated::majorities::{Cell, Majorities, Stage};
use crate::view::cluster::frame::Frame;

/// The width of a cell without a text, and of the dots for omitted cells.
const BLANK: f64 = 9.0;
const GAP: f64 = 2.0;

/// The versions of a server's log, widest first.
pub(in crate::view::cluster) fn versions(
    frame: &Frame<'_>,
    facts: &Majorities,
    node: &NodeView,
) -> impl Iterator<Item = Vec<Shape>> {
    let (placement, cells) = (frame.placements[node.id.index()], &facts.logs[node.id.index()]);
    let is_beside = !matches!(frame.notes[node.id.index()], Notes::Below(_));
    let is_counted = facts.saved.as_ref().map(|saved| saved.members.contains(&node.id));
    let is_extra =
        is_counted == Some(false) && facts.stage() != Some(Stage::Pending) && cells.iter().any(|cell| cell.is_followed);
    let (size, height) = if is_beside && placement.is_large() { (14.0, 26.0) } else { (12.0, 18.0) };
    let row = Row { cells, last: node.log.map_or(0, |log| log.last), size, height, is_counted: is_counted == Some(true) };
    let widest = placement.radius * if is_beside { 3.8 } else { 2.8 };
    let note = |y, text| Shape::text(Point::new(0.0, y), text, 12.0).anchored(Anchor::Start).filled(Role::Muted).rimmed();
    let forms = [true, false].into_iter().filter(move |has_notes| is_beside || !has_notes);
    forms.flat_map(|has_notes| [1.0, 0.8, 0.6, 0.4, 0.0].map(|part| (has_notes, part))).map(move |(has_notes, part)| {
        let mut shapes = row.shapes(widest * part);
        if has_notes {
            shapes.push(note(-9.0, frame.say("majorities.log", &[("node", &frame.name(node.id))])));
            shapes.extend(is_extra.then(|| note(height + 9.0, frame.word("majorities.extra"))));
        }
        shapes
    })
}

struct Row<'a> {
    cells: &'a [Cell],
    /// The log's last index.
    last: u64,
    size: f64,
    height: f64,
    is_counted: bool,
}

impl Row<'_> {
    fn width(&self, cell: &Cell) -> f64 {
        (Text::width_of(&cell.text, self.size) * Text::BOLD).ceil() + BLANK
    }

    /// The followed or last cell, and as many later and then earlier ones as fit a width.
    fn visible(&self, width: f64) -> &[Cell] {
        let Some(own) = self.cells.iter().position(|cell| cell.is_followed).or(self.cells.len().checked_sub(1)) else {
            return &[];
        };
        let fits = |cells: &[Cell]| cells.iter().map(|cell| self.width(cell) + GAP).sum::<f64>() <= width;
        let last = (own..self.cells.len()).rfind(|last| fits(&self.cells[own..=*last])).unwrap_or(own);
        let first = (0..own).find(|first| fits(&self.cells[*first..=last])).unwrap_or(own);
        &self.cells[first..=last]
    }

    fn shapes(&self, width: f64) -> Vec<Shape> {
        let area = |left, width| Area { left, top: 0.0, width, height: self.height };
        let dots = |left: f64| {
            Shape::dots([1.5, 4.5, 7.5].map(|x| Point::new(left + x, self.height / 2.0)).into(), 1.0).filled(Role::Muted)
        };
        let cells = self.visible(width);
        let Some((first, last)) = cells.first().zip(cells.last()) else {
            return vec![rounded(area(0.0, 44.0), 3.0).stroked(Role::Line, 1.0, Dash::Dotted)];
        };
        let (mut shapes, mut left) = if first.index > 1 { (vec![dots(0.0)], BLANK + GAP) } else { (Vec::new(), 0.0) };
        for cell in cells {
            self.draw_cell(&mut shapes, cell, area(left, self.width(cell)));
            left += self.width(cell) + GAP;
        }
        shapes.extend((last.index < self.last).then(|| dots(left)));
        shapes
    }

    fn draw_cell(&self, shapes: &mut Vec<Shape>, cell: &Cell, area: Area) {
        let (hue, dash) = (Role::epoch(cell.epoch), if cell.is_committed { Dash::Solid } else { Dash::Dashed });
        let is_filled = cell.is_followed && cell.is_committed && self.is_counted;
        shapes.push(rounded(area, 3.0).filled(if is_filled { hue } else { Role::Paper }).stroked(hue, 1.0, dash));
        shapes.extend((cell.is_committed && !is_filled).then(|| rounded(area, 3.0).filled(hue).faded(0.12)));
        if !cell.text.is_empty() {
            let text =
                Shape::text(area.middle(), &cell.text, self.size).filled(if is_filled { Role::OnEpoch } else { Role::Ink });
            shapes.push(if cell.is_followed { text.bold() } else { text });
        }
    }
}
