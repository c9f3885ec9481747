//! Reads the clocks of processes. Of several clocks, the most telling one is large and the others are remarks.

use super::reading::{Cell, Reader, Reading};
use super::wall;
use crate::core::Vector;
use crate::core::process::Process;
use crate::core::report::newest_actor;
use crate::core::stamp::{Actor, Stamp};
use crate::journal::event_log::{LogEntry, Subject};
use crate::views::clocks::chips::{Part, parts};
use netsplit_base::NodeId;
use netsplit_base::time::MS;
use netsplit_drawing::frame::ViewFrame;

/// A raised entry stays marked until its process's next event, and for at least this long.
const MARKED_US: u64 = 60 * MS;
/// After this long, the event of any process ends that mark.
const STALE_US: u64 = 150 * MS;
/// The most restarts that a count's primes tell apart.
const PRIMES_MAX: u32 = 3;

/// The latest events of a process, whose effect on its clock is marked.
#[derive(Default)]
struct RecentEvents<'a> {
    /// Its stamp before them; `None` if they are its first.
    before: Option<&'a Stamp>,
    count: u64,
    /// Its wall clock at the first of them.
    wall_us: u64,
    /// The sends of the messages that it received in them, newest first.
    sends: Vec<&'a LogEntry>,
}

pub(super) fn process(reader: &Reader<'_>, id: NodeId, process: &Process) -> Reading {
    let stamp = process.stamp();
    let recent = RecentEvents::of(reader, id, process);
    let mut reading = Reading::of(cells(reader, id, stamp));
    if let Some(vector) = &stamp.vector {
        annotate_vector(reader, &mut reading, vector, &recent);
    } else if stamp.itc.is_some() {
        annotate_tree(reader, &mut reading, stamp, &recent);
    } else if let Some(clock) = stamp.hybrid {
        annotate_hybrid(reader, &mut reading, clock.l, &recent);
        reading.remarks.extend(wall::remarks(reader, id));
    } else if let Some(clock) = stamp.lamport {
        annotate_lamport(reader, &mut reading, clock.0, &recent);
    }
    if process.carried().itc && stamp.itc.is_none() {
        reading.remarks.insert(0, reader.word("no-share"));
    }
    reading.remarks.extend(lesser_clocks(reader, stamp));
    reading
}

/// The most telling clock of a stamp. A hybrid clock has no cells before its first event, because its time of zero means nothing.
pub(super) fn cells(reader: &Reader<'_>, owner: NodeId, stamp: &Stamp) -> Vec<Cell> {
    let mut cells = Vec::new();
    if let Some(vector) = &stamp.vector {
        for source in reader.servers() {
            let count = entry_text(vector, newest_actor(vector, source));
            cells.push(reader.entry(owner, source, count));
        }
    } else if let Some(tree) = &stamp.itc {
        for part in parts(&[&tree.event], &tree.id) {
            cells.push(tree_cell(reader, owner, &part));
        }
    } else if let Some(clock) = stamp.hybrid {
        if clock.l > 0 || clock.c > 0 {
            cells.push(Cell::own(reader.word("time"), reader.time(clock.l), owner));
            cells.push(Cell::new(reader.word("counter"), clock.c.to_string(), owner));
        }
    } else if let Some(clock) = stamp.lamport {
        cells.push(Cell::own(reader.word("counter"), clock.0.to_string(), owner));
    }
    cells
}

/// The count in one part of an interval tree, named by the part's size.
fn tree_cell(reader: &Reader<'_>, owner: NodeId, part: &Part) -> Cell {
    let size = format!("1/{}", 1u32 << part.depth);
    let count = part.counts[0].to_string();
    if !part.is_owned {
        return Cell::new(size, count, owner);
    }
    let note = reader.say("owns", &[("part", &size)]);
    Cell { notes: vec![note], ..Cell::own(size, count, owner) }
}

impl<'a> RecentEvents<'a> {
    /// The process's last event, and all within [`MARKED_US`] of the cursor. There are none if that event is stale.
    fn of(reader: &Reader<'a>, id: NodeId, process: &Process) -> RecentEvents<'a> {
        let log = reader.log;
        let last = log.latest(|entry| entry.node == id).and_then(|index| log.get(index));
        let Some(mut entry) = last else { return RecentEvents::default() };
        let is_stale = log.since(0).next_back().is_some_and(|(_, newest)| newest.at_us > entry.at_us + STALE_US);
        let has_restarted_since = process.events() == 0;
        if is_stale || has_restarted_since {
            return RecentEvents::default();
        }

        let since_us = entry.at_us.min(reader.now_us.saturating_sub(MARKED_US));
        let mut recent = RecentEvents::default();
        while entry.at_us >= since_us {
            recent.count += 1;
            recent.wall_us = entry.wall_stamp_us();
            recent.sends.extend(entry.source.and_then(|index| log.get(index)));
            let Some(index) = entry.previous else { return recent };
            // The log no longer has the stamp to compare with.
            let Some(previous) = log.get(index) else { return RecentEvents::default() };
            entry = previous;
        }
        RecentEvents { before: stamp_of(entry), ..recent }
    }

    fn has_receipt(&self) -> bool {
        !self.sends.is_empty()
    }
}

pub(super) fn stamp_of(entry: &LogEntry) -> Option<&Stamp> {
    match &entry.subject {
        Subject::Event { stamp, .. } => Some(stamp),
        _ => None,
    }
}

/// A count with a prime for each of up to three restarts, like the id that it belongs to.
pub(super) fn entry_text(vector: &Vector<Actor>, actor: Actor) -> String {
    format!("{}{}", vector.get(&actor), "'".repeat(actor.incarnation.min(PRIMES_MAX) as usize))
}

/// Marks the entries that a message has raised, and lists the counts from before a restart.
fn annotate_vector(reader: &Reader<'_>, reading: &mut Reading, vector: &Vector<Actor>, recent: &RecentEvents<'_>) {
    let empty = Vector::new();
    let before = recent.before.and_then(|stamp| stamp.vector.as_deref()).unwrap_or(&empty);
    for (source, cell) in reader.servers().zip(&mut reading.cells) {
        let actor = newest_actor(vector, source);
        let has_grown = vector.get(&actor) > before.get(&actor);
        if has_grown && !cell.is_own && recent.has_receipt() {
            reader.mark_entry_raised(cell, &entry_text(before, actor));
        }
    }
    let mut older = Vec::new();
    for (actor, count) in vector.iter() {
        if *actor != newest_actor(vector, actor.node) {
            older.push(format!("{actor} = {count}"));
        }
    }
    if !older.is_empty() {
        reading.remarks.push(reader.say("before-restart", &[("entries", &older.join(", "))]));
    }
}

/// Marks the parts of others in which a message has made the event tree grow.
fn annotate_tree(reader: &Reader<'_>, reading: &mut Reading, stamp: &Stamp, recent: &RecentEvents<'_>) {
    let Some(tree) = &stamp.itc else { return };
    if !recent.has_receipt() {
        return;
    }
    let mut now_and_before = vec![&tree.event];
    if let Some(before) = recent.before.and_then(|stamp| stamp.itc.as_ref()) {
        now_and_before.push(&before.event);
    }
    // The earlier tree may divide a part into smaller pieces. Their second count is the earlier one.
    let pieces = parts(&now_and_before, &tree.id);
    for (part, cell) in parts(&[&tree.event], &tree.id).iter().zip(&mut reading.cells) {
        let own_pieces = pieces.iter().filter(|piece| lies_within(piece, part));
        let before = own_pieces.filter_map(|piece| piece.counts.get(1).copied()).min().unwrap_or(0);
        if !cell.is_own && before < part.counts[0] {
            reader.mark_raised(cell, &before.to_string());
        }
    }
}

fn lies_within(piece: &Part, part: &Part) -> bool {
    piece.depth >= part.depth && piece.index >> (piece.depth - part.depth) == part.index
}

/// Marks a hybrid clock's time with the sender that it was taken from, if the process had no such time of its own.
fn annotate_hybrid(reader: &Reader<'_>, reading: &mut Reading, time_us: u64, recent: &RecentEvents<'_>) {
    let before = recent.before.and_then(|stamp| stamp.hybrid).unwrap_or_default();
    if time_us <= before.l.max(recent.wall_us) {
        return;
    }
    let source = recent.sends.iter().rfind(|send| hybrid_time_us(send) == Some(time_us));
    if let (Some(send), Some(cell)) = (source, reading.cells.first_mut()) {
        cell.is_raised = true;
        cell.notes = vec![reader.say("taken", &[("node", &reader.name(send.node))])];
    }
}

fn hybrid_time_us(entry: &LogEntry) -> Option<u64> {
    Some(stamp_of(entry)?.hybrid?.l)
}

/// Marks a Lamport clock that a message has raised by more than one for each event.
fn annotate_lamport(reader: &Reader<'_>, reading: &mut Reading, counter: u64, recent: &RecentEvents<'_>) {
    let before = recent.before.and_then(|stamp| stamp.lamport).unwrap_or_default().0;
    let has_jumped = recent.has_receipt() && counter > before + recent.count;
    if has_jumped && let Some(cell) = reading.cells.first_mut() {
        reader.mark_raised(cell, &before.to_string());
    }
}

/// The clocks of a stamp that [`cells`] leaves out.
fn lesser_clocks(reader: &Reader<'_>, stamp: &Stamp) -> Vec<String> {
    let mut clocks = Vec::new();
    if let Some(tree) = &stamp.itc {
        clocks.push(reader.say("tree", &[("clock", &tree.to_string())]));
    }
    if let Some(clock) = stamp.hybrid {
        clocks.push(reader.say("hybrid", &[("time", &reader.time(clock.l)), ("n", &clock.c.to_string())]));
    }
    if let Some(clock) = stamp.lamport {
        clocks.push(reader.numbered("lamport", clock.0));
    }
    // Without a vector, the cells show the first of them.
    if stamp.vector.is_none() && !clocks.is_empty() {
        clocks.remove(0);
    }
    clocks
}
