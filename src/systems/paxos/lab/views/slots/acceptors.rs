//! The table at the playground's ring: the ballot that each acceptor has promised, and what it has accepted in the newest slots.

use super::Frame;
use super::facts::Facts;
use crate::core::server::Server;
use crate::core::value::SlotNumber;
use crate::show;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::replicated::server_table::{self, Cell, Place, Row};

pub(crate) fn draw(input: &ViewInput<'_>) -> Option<Scene> {
    let place = Place::of(input)?;
    let facts = Facts::of(input.run)?;
    let frame = Frame(input);
    let promises = facts.rows.iter().map(|row| promise(row.server)).collect();
    let mut rows = vec![Row { id: "promises".to_owned(), title: frame.word("promised"), cells: promises }];
    let count = if place == Place::Beside { 5 } else { 2 };
    let first = first_slot(&facts, count);
    for slot in first..first + count {
        let cells = facts.rows.iter().map(|row| vote(&facts, row.server, slot)).collect();
        let is_hole = facts.votes.holes.open() == Some(slot);
        let title = frame.numbered(if is_hole { "slot.hole" } else { "slot" }, slot);
        rows.push(Row { id: format!("slot:{slot}"), title, cells });
    }
    Some(server_table::draw(input, place, &frame.word("acceptors"), &rows))
}

/// The first of the `count` slots in view. They are the newest, unless that would hide a slot without a chosen value, for which all
/// later ones wait, or a hole that has just been filled.
fn first_slot(facts: &Facts<'_>, count: u64) -> SlotNumber {
    const HOLE_KEPT_FOR: u64 = 4;
    let last = facts.votes.last_slot();
    let mut first = (last + 1).saturating_sub(count).min(facts.votes.holes.complete + 1);
    if let Some(wait) = facts.votes.holes.wait
        && wait.hole + HOLE_KEPT_FOR >= last
    {
        first = first.min(wait.hole);
    }
    first.max(1)
}

fn promise(server: &Server) -> Cell {
    match server.acceptor.promised {
        0 => Cell::empty(),
        ballot => Cell { fill: Fill::Hollow(Role::epoch(ballot)), text: ballot.to_string() },
    }
}

/// An acceptor's vote, in the hue of its ballot. It is solid if its value is chosen.
fn vote(facts: &Facts<'_>, server: &Server, slot: SlotNumber) -> Cell {
    let Some(vote) = server.acceptor.votes.get(slot) else { return Cell::empty() };
    let hue = Role::epoch(vote.ballot);
    let is_chosen = facts.votes.chosen(slot).is_some_and(|round| round.proposal.value == vote.value);
    Cell { fill: if is_chosen { Fill::Solid(hue) } else { Fill::Dashed(hue) }, text: show::label(vote.value) }
}
