//! The tally at the playground's ring: how far each replica has come with one sequence number.

use super::story::Story;
use super::votes::{self, Votes};
use crate::byzantine::core::signature::Kind;
use crate::views::frame::{Frame, hue_of, name_of};
use crate::views::standing::{SlotStatus, Stage};
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::replicated::server_table::{self, Cell, Place, Row};
use netsplit_toolkit::replicated::text::label_of;

pub(crate) fn draw(input: &ViewInput<'_>) -> Option<Scene> {
    let place = Place::of(input)?;
    let frame = Frame::new(input)?;
    let story = Story::new(&frame);
    let titles = [frame.word("tally.proposal"), "PREPARE".to_owned(), "COMMIT".to_owned(), frame.word("key.executed")];
    let mut rows = Vec::new();
    for (index, title) in titles.into_iter().enumerate() {
        rows.push(Row { id: format!("tally:{index}"), title, cells: Vec::new() });
    }
    for standing in &story.standings {
        for (row, cell) in rows.iter_mut().zip(column(&frame, standing)) {
            row.cells.push(cell);
        }
    }
    Some(server_table::draw(input, place, &frame.numbered("tally.number", story.number), &rows))
}

/// A replica's cell in each row. A traitor's own state says nothing about what it tells the others.
fn column(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> [Cell; 4] {
    if frame.world.is_traitor(standing.node) {
        return [(); 4].map(|()| Cell { fill: Fill::Hollow(Role::Line), text: "?".to_owned() });
    }
    [proposal(standing), phase(frame, standing, Kind::Prepare), phase(frame, standing, Kind::Commit), execution(frame, standing)]
}

fn proposal(standing: &SlotStatus<'_>) -> Cell {
    let Some((_, request)) = votes::proposal(standing) else { return Cell::empty() };
    Cell { fill: Fill::Hollow(hue_of(request)), text: name_of(request) }
}

/// The votes that a replica has, of those that it needs.
fn phase(frame: &Frame<'_>, standing: &SlotStatus<'_>, kind: Kind) -> Cell {
    let votes = Votes::new(frame, standing, kind);
    let Some((_, request)) = votes.cast.first() else { return Cell::empty() };
    if votes.cast.len() >= votes.needed {
        return Cell { fill: Fill::Tinted(hue_of(*request)), text: format!("{} ✓", votes.cast.len()) };
    }
    Cell { fill: Fill::Dashed(hue_of(*request)), text: format!("{}/{}", votes.cast.len(), votes.needed) }
}

fn execution(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> Cell {
    if standing.stage != Stage::Executed {
        return Cell::empty();
    }
    let Some(request) = standing.request else { return Cell { fill: Fill::Solid(Role::Muted), text: "✓".to_owned() } };
    let hue = if standing.is_disputed(frame) { Role::Violated } else { hue_of(request) };
    let operation = request.request.and_then(|id| frame.checks.execution.operation(id));
    Cell { fill: Fill::Solid(hue), text: operation.map_or_else(|| name_of(request), label_of) }
}
