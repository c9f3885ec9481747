//! Processes that have only their wall clocks. Their timestamps are in the journal.

use super::insight::Insight;
use super::reading::{Cell, Reader, Reading};
use crate::journal::event_log::LogEntry;
use netsplit_base::{EventId, NodeId};
use netsplit_drawing::callout::Callout;
use netsplit_drawing::frame::ViewFrame;

/// The timestamp of a process's latest event, and how many of its receipts seem to come before their send.
pub(super) fn process(reader: &Reader<'_>, id: NodeId) -> Reading {
    let Some(stamped_us) = latest_event(reader, id).and_then(LogEntry::stamped_us) else {
        return Reading { remarks: vec![reader.word("no-event")], ..Reading::default() };
    };
    let mut reading = Reading::of(vec![cell(reader, id, stamped_us)]);
    if let count @ 1.. = reader.log.reversed_receipts(id) {
        reading.remarks.push(reader.numbered("reversed.count", count));
    }
    reading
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

fn cell(reader: &Reader<'_>, owner: NodeId, stamped_us: u64) -> Cell {
    Cell::own(reader.word("latest-event"), reader.time(stamped_us), owner)
}
