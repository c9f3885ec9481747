//! Reads the servers and messages of causal broadcast, version vectors, TrueTime and clock synchronization.

use super::reading::{Cell, Reader, Reading};
use crate::core::broadcaster::Broadcaster;
use crate::core::message::{Message, Object};
use crate::core::replica::Replica;
use crate::core::time_node::{TIME_SERVER, TimeNode};
use crate::core::truetime_server::TrueTimeServer;
use crate::journal::event_log::{Activity, Subject};
use netsplit_base::NodeId;
use netsplit_contract::keys;
use netsplit_drawing::frame::ViewFrame;
use netsplit_words as words;

/// The number of delivered messages of each sender.
pub(super) fn broadcaster(reader: &Reader<'_>, id: NodeId, process: &Broadcaster) -> Reading {
    let mut reading = Reading::default();
    let delivered = latest_deliveries(reader, id);
    for (source, &count) in reader.servers().zip(process.delivered()) {
        let mut cell = reader.entry(id, source, count.to_string());
        let new = delivered.iter().filter(|origin| **origin == source.index()).count() as u64;
        if (1..=count).contains(&new) {
            reader.mark_entry_raised(&mut cell, &(count - new).to_string());
        }
        reading.cells.push(cell);
    }
    if !process.waiting().is_empty() {
        reading.remarks.push(reader.numbered("holds-back", process.waiting().len() as u64));
    }
    reading
}

/// The sender of each message that a process delivered in its latest logged step.
fn latest_deliveries(reader: &Reader<'_>, id: NodeId) -> Vec<usize> {
    let mut origins = Vec::new();
    let mut step = None;
    for (_, entry) in reader.log.since(0).rev().filter(|(_, entry)| entry.node == id) {
        if *step.get_or_insert(entry.event) != entry.event {
            break;
        }
        if let (Activity::Deliver, Subject::Message { message, .. }) = (entry.activity, &entry.subject) {
            origins.push(message.origin);
        }
    }
    origins
}

/// All siblings, and the version vector of each key.
pub(super) fn replica(reader: &Reader<'_>, id: NodeId, replica: &Replica) -> Reading {
    let summary =
        words::stage::stored(reader.lang(), &reader.view_input.run.stored(id), &reader.view_input.names).unwrap_or_default();
    let mut reading = Reading { summary, ..Reading::default() };
    for (key, object) in replica.objects() {
        reading.cells.extend(siblings(reader, key, object));
        let context = object.context();
        let counts: Vec<String> = reader.servers().map(|server| context.0.get(&server).to_string()).collect();
        if object.len() > 1 {
            reading.remarks.push(reader.numbered("siblings", object.len() as u64));
        }
        reading.remarks.push(reader.say("version", &[("key", &keys::name(key)), ("counts", &counts.join(", "))]));
    }
    if reading.cells.is_empty() {
        reading.remarks.push(reader.word("empty"));
    }
    reading
}

/// Each sibling has the hue of the server that accepted it.
fn siblings(reader: &Reader<'_>, key: u32, object: &Object) -> Vec<Cell> {
    let mut cells = Vec::new();
    for (version, value) in object.iter() {
        let dot = reader.say("dot", &[("n", &version.dot.n.to_string()), ("node", &reader.name(version.dot.server))]);
        cells.push(Cell::own(dot, format!("{} = {value}", keys::name(key)), version.dot.server));
    }
    cells
}

/// The interval that should contain the true time.
pub(super) fn truetime(reader: &Reader<'_>, id: NodeId, server: &TrueTimeServer) -> Reading {
    let interval = server.interval(reader.local_time(id));
    let mut reading = Reading::of(vec![
        Cell::new(reader.word("earliest"), wall_time(reader, interval.earliest_us), id),
        Cell::own(reader.word("latest"), wall_time(reader, interval.latest_us), id),
    ]);
    if let Some(commit) = server.waiting().first() {
        reading.remarks.push(reader.say("commit-wait", &[("time", &wall_time(reader, commit.at_us))]));
    } else if let Some(at_us) = server.last() {
        reading.remarks.push(reader.say("last-commit", &[("time", &wall_time(reader, at_us))]));
    }
    reading
}

/// A server's wall clock, and its estimate of the time server's.
pub(super) fn synchronized(reader: &Reader<'_>, id: NodeId, server: &TimeNode) -> Reading {
    let now = reader.local_time(id);
    let mut reading = Reading::of(vec![Cell::own(reader.word("wall"), wall_time(reader, now.wall_us), id)]);
    if server.is_server() {
        return reading;
    }
    let Some((estimate_us, bound_us)) = server.estimate(now) else {
        reading.remarks.push(reader.word("no-estimate"));
        return reading;
    };
    let error_us = estimate_us.abs_diff(reader.local_time(TIME_SERVER).wall_us);
    reading.cells.push(Cell::new(reader.word("estimate"), wall_time(reader, estimate_us), TIME_SERVER));
    reading.remarks.push(reader.say("error", &[("time", &reader.duration(error_us))]));
    reading.remarks.push(reader.say("bound", &[("time", &reader.duration(bound_us))]));
    reading
}

/// What a message carries. It is empty for a message without a clock or a version.
pub(super) fn stamp(reader: &Reader<'_>, sender: NodeId, message: &Message) -> Vec<Cell> {
    match message {
        Message::Broadcast(broadcast) => {
            let origin = NodeId(broadcast.origin as u16);
            let mut cells = Vec::new();
            for (source, &needed) in reader.servers().zip(&broadcast.after) {
                let count = if source == origin { broadcast.n } else { needed };
                cells.push(reader.entry(origin, source, count.to_string()));
            }
            cells
        }
        Message::Sync { key, object } => siblings(reader, *key, object),
        Message::Committed { at_us, .. } | Message::TimeReply { t3_us: at_us, .. } => {
            vec![Cell::own(String::new(), wall_time(reader, *at_us), sender)]
        }
        _ => Vec::new(),
    }
}

/// A clock that is behind shows a negative time at the start of a run.
fn wall_time(reader: &Reader<'_>, at_us: i64) -> String {
    format!("{}{}", if at_us < 0 { "−" } else { "" }, reader.time(at_us.unsigned_abs()))
}
