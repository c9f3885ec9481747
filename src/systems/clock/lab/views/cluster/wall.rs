//! The wall clocks of processes. The timestamps that they gave to events are in the journal.

use super::insight::Insight;
use super::reading::{Cell, Reader, Reading};
use crate::journal::event_log::LogEntry;
use netsplit_base::time::MS;
use netsplit_base::{EventId, NodeId};
use netsplit_drawing::callout::Callout;
use netsplit_drawing::frame::ViewFrame;

/// A process's wall clock at the cursor, and how far it is off.
pub(super) fn process(reader: &Reader<'_>, id: NodeId) -> Reading {
    let mut reading = Reading::of(vec![cell(reader, id, wall_us(reader, id))]);
    reading.remarks.extend(skew(reader, id));
    reading
}

/// The same as remarks, for a process whose cells show its hybrid clock.
pub(super) fn remarks(reader: &Reader<'_>, id: NodeId) -> Vec<String> {
    let mut remarks = vec![reader.say("wall-clock.reads", &[("time", &reader.time(wall_us(reader, id)))])];
    remarks.extend(skew(reader, id));
    remarks
}

/// The timestamp of the message that an event has sent.
pub(super) fn stamp(reader: &Reader<'_>, send: EventId) -> Option<Cell> {
    let entry = reader.log.entry_of(send)?;
    Some(cell(reader, entry.node, entry.stamped_us()?))
}

/// The callout at a process whose latest event is a receipt that seems to come before its send.
pub(super) fn reversal(reader: &Reader<'_>, id: NodeId) -> Option<Insight> {
    let receipt = latest_event(reader, id)?;
    let send = reader.log.later_send(receipt)?;
    let sent = reader.time(send.stamped_us()?);
    let received = reader.time(receipt.stamped_us()?);
    let reason = reader.say("reversed.why", &[("sender", &reader.name(send.node)), ("sent", &sent), ("received", &received)]);
    Some(Insight { subject: id, callout: Callout::new(reader.word("reversed"), reason) })
}

fn latest_event<'a>(reader: &Reader<'a>, id: NodeId) -> Option<&'a LogEntry> {
    reader.log.get(reader.log.latest(|entry| entry.node == id)?)
}

fn wall_us(reader: &Reader<'_>, id: NodeId) -> u64 {
    u64::try_from(reader.local_time(id).wall_us).unwrap_or(0)
}

/// Says how far a wall clock is from the true time, unless that is less than a millisecond.
fn skew(reader: &Reader<'_>, id: NodeId) -> Option<String> {
    let skew_us = reader.local_time(id).wall_us.saturating_sub_unsigned(reader.now_us);
    let whole_ms_us = skew_us.unsigned_abs() / MS * MS;
    let key = if skew_us > 0 { "ahead" } else { "behind" };
    (whole_ms_us > 0).then(|| reader.say(key, &[("time", &reader.duration(whole_ms_us))]))
}

fn cell(reader: &Reader<'_>, owner: NodeId, time_us: u64) -> Cell {
    Cell::own(reader.word("wall-clock"), reader.time(time_us), owner)
}
