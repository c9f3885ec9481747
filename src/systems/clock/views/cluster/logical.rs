//! Reads the clocks of processes. Of several clocks, the most telling one is large and the others are remarks.

use super::reading::{Cell, Reader, Reading};
use crate::core::Vector;
use crate::core::process::Process;
use crate::core::stamp::{Actor, Stamp};
use crate::journal::event_log::{LogEntry, Subject};
use crate::views::clocks::chips::parts;
use netsplit_base::NodeId;
use netsplit_base::time::MS;
use netsplit_drawing::frame::ViewFrame;

/// A raised entry stays marked until its process's next event, and for at least this long.
const MARKED_US: u64 = 60 * MS;
/// After this long, the event of any process ends that mark.
const STALE_US: u64 = 150 * MS;

pub(super) fn process(reader: &Reader<'_>, id: NodeId, process: &Process) -> Reading {
    let stamp = process.stamp();
    let recent = RecentEvents::of(reader, id, process);
    let mut reading = Reading::of(cells(reader, id, stamp));
    if let Some(vector) = &stamp.vector {
        annotate_vector(reader, &mut reading, vector, &recent);
    } else if stamp.itc.is_some() {
        annotate_tree(reader, &mut reading, stamp, &recent);
    } else if let Some(first) = reading.cells.first_mut() {
        if let Some(before) = recent.jumped_from(reader, stamp) {
            reader.mark_raised(first, &before);
        }
        reading.remarks.extend(lead(reader, id, stamp));
    }
    if process.carried().itc && stamp.itc.is_none() {
        reading.remarks.insert(0, reader.word("no-share"));
    }
    reading.remarks.extend(lesser_clocks(reader, stamp));
    reading
}

/// The most telling clock of a stamp.
pub(super) fn cells(reader: &Reader<'_>, owner: NodeId, stamp: &Stamp) -> Vec<Cell> {
    let mut cells = Vec::new();
    if let Some(vector) = &stamp.vector {
        for source in reader.servers() {
            cells.push(reader.entry(owner, source, entry_text(vector, newest_actor(vector, source))));
        }
    } else if let Some(tree) = &stamp.itc {
        for part in parts(&[&tree.event], &tree.id) {
            let size = format!("1/{}", 1u32 << part.depth);
            let notes = Vec::from_iter(part.is_owned.then(|| reader.say("owns", &[("part", &size)])));
            cells.push(Cell { is_own: part.is_owned, notes, ..Cell::new(size, part.counts[0].to_string(), owner) });
        }
    } else if let Some(clock) = stamp.hybrid {
        cells.push(Cell::own(reader.word("time"), reader.time(clock.l), owner));
        cells.push(Cell::new(reader.word("counter"), clock.c.to_string(), owner));
    } else if let Some(clock) = stamp.lamport {
        cells.push(Cell::own(reader.word("counter"), clock.0.to_string(), owner));
    }
    cells
}

/// The latest events of a process.
#[derive(Default)]
struct RecentEvents<'a> {
    /// Its stamp before them; `None` if they are its first.
    before: Option<&'a Stamp>,
    count: u64,
    /// Its wall clock at the first of them.
    wall_us: u64,
    /// The stamps of the messages that it received in them.
    received: Vec<&'a Stamp>,
}

impl<'a> RecentEvents<'a> {
    fn of(reader: &Reader<'a>, id: NodeId, process: &Process) -> RecentEvents<'a> {
        let log = reader.log;
        let mut recent = RecentEvents::default();
        let last = log.latest(|entry| entry.node == id).and_then(|index| log.get(index));
        let Some(mut entry) = last.filter(|_| process.events() > 0) else { return recent };
        if log.since(0).next_back().is_some_and(|(_, newest)| newest.at_us > entry.at_us + STALE_US) {
            return recent;
        }
        let since_us = entry.at_us.min(reader.now_us.saturating_sub(MARKED_US));
        while entry.at_us >= since_us {
            recent.count += 1;
            recent.wall_us = entry.wall_stamp_us();
            recent.received.extend(entry.source.and_then(|index| log.get(index)).and_then(stamp_of));
            let Some(index) = entry.previous else { return recent };
            // The log no longer has the stamp to compare with.
            let Some(previous) = log.get(index) else { return RecentEvents::default() };
            entry = previous;
        }
        RecentEvents { before: stamp_of(entry), ..recent }
    }

    /// The earlier value of a Lamport clock, or the time that a hybrid clock would have had, if a message made it jump.
    fn jumped_from(&self, reader: &Reader<'_>, stamp: &Stamp) -> Option<String> {
        if let Some(clock) = stamp.hybrid {
            let before = self.before.and_then(|stamp| stamp.hybrid).unwrap_or_default();
            let own_us = before.l.max(self.wall_us);
            let is_adopted = self.received.iter().filter_map(|stamp| stamp.hybrid).any(|theirs| theirs.l == clock.l);
            return (is_adopted && clock.l > own_us).then(|| reader.time(own_us));
        }
        let before = self.before.and_then(|stamp| stamp.lamport).unwrap_or_default();
        (!self.received.is_empty() && stamp.lamport?.0 > before.0 + self.count).then(|| before.0.to_string())
    }
}

pub(super) fn stamp_of(entry: &LogEntry) -> Option<&Stamp> {
    match &entry.subject {
        Subject::Event { stamp, .. } => Some(stamp),
        _ => None,
    }
}

/// A process counts under a new id after each restart. Its cell shows the newest id that the vector knows.
pub(super) fn newest_actor(vector: &Vector<Actor>, node: NodeId) -> Actor {
    let known = vector.iter().map(|(actor, _)| *actor).filter(|actor| actor.node == node);
    known.max().unwrap_or(Actor { node, incarnation: 0 })
}

/// A count with a prime for each of up to three restarts, like the id that it belongs to.
pub(super) fn entry_text(vector: &Vector<Actor>, actor: Actor) -> String {
    format!("{}{}", vector.get(&actor), "'".repeat(actor.incarnation.min(3) as usize))
}

fn annotate_vector(reader: &Reader<'_>, reading: &mut Reading, vector: &Vector<Actor>, recent: &RecentEvents<'_>) {
    let empty = Vector::new();
    let before = recent.before.and_then(|stamp| stamp.vector.as_deref()).unwrap_or(&empty);
    for (source, cell) in reader.servers().zip(&mut reading.cells).filter(|(_, cell)| !cell.is_own) {
        let actor = newest_actor(vector, source);
        if !recent.received.is_empty() && vector.get(&actor) > before.get(&actor) {
            reader.mark_entry_raised(cell, &entry_text(before, actor));
        }
    }
    let older = vector.iter().filter(|(actor, _)| **actor != newest_actor(vector, actor.node));
    let older: Vec<String> = older.map(|(actor, count)| format!("{actor} = {count}")).collect();
    if !older.is_empty() {
        reading.remarks.push(reader.say("before-restart", &[("entries", &older.join(", "))]));
    }
}

/// Marks the parts of others in which the event tree has grown.
fn annotate_tree(reader: &Reader<'_>, reading: &mut Reading, stamp: &Stamp, recent: &RecentEvents<'_>) {
    let Some(tree) = stamp.itc.as_ref().filter(|_| !recent.received.is_empty()) else { return };
    let mut trees = vec![&tree.event];
    trees.extend(recent.before.and_then(|stamp| stamp.itc.as_ref()).map(|before| &before.event));
    let pieces = parts(&trees, &tree.id);
    for (part, cell) in parts(&[&tree.event], &tree.id).iter().zip(&mut reading.cells) {
        let within =
            pieces.iter().filter(|piece| piece.depth >= part.depth && piece.index >> (piece.depth - part.depth) == part.index);
        let before = within.filter_map(|piece| piece.counts.get(1).copied()).min().unwrap_or(0);
        if !cell.is_own && before < part.counts[0] {
            reader.mark_raised(cell, &before.to_string());
        }
    }
}

/// Says how far a hybrid time is ahead of its process's wall clock.
fn lead(reader: &Reader<'_>, id: NodeId, stamp: &Stamp) -> Option<String> {
    let lead_us = stamp.hybrid?.l.saturating_sub(u64::try_from(reader.local_time(id).wall_us).unwrap_or(0));
    (lead_us >= MS).then(|| reader.say("ahead", &[("time", &reader.duration(lead_us / MS * MS))]))
}

/// The clocks of a stamp that [`cells`] leaves out.
fn lesser_clocks(reader: &Reader<'_>, stamp: &Stamp) -> Vec<String> {
    let clocks = [
        stamp.itc.as_ref().map(|tree| reader.say("tree", &[("clock", &tree.to_string())])),
        stamp.hybrid.map(|clock| reader.say("hybrid", &[("time", &reader.time(clock.l)), ("n", &clock.c.to_string())])),
        stamp.lamport.map(|clock| reader.numbered("lamport", clock.0)),
    ];
    clocks.into_iter().flatten().skip(usize::from(stamp.vector.is_none())).collect()
}
