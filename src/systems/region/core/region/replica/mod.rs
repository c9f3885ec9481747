//! Asynchronous replication: a region commits a write by itself, and sends it to its peers afterward.
//!
//! Every message waits for the region's latest disk write, so no other node learns of a change that a crash could undo.

mod calls;
mod incoming;
mod report;
mod writer;

use super::log::{Log, Shipment};
use super::table::Table;
use crate::core::config::{Config, Mode};
use crate::core::decisions;
use crate::core::message::{Assignment, Message, Record, Snapshot, Timer};
use crate::core::node::Node;
use crate::core::notes;
use netsplit_base::encode::items;
use netsplit_base::{LocalTime, NodeId, Note, WriteId, encode_fields};
use netsplit_node::{Effects, Input};
use std::sync::Arc;

/// The start of the log is saved whenever it has moved by this many entries. A restart sends at most as many again.
const TRIM_STEP: u64 = 64;

/// The replication state of a region.
#[derive(Clone, Debug)]
pub(super) struct Replica {
    at: u8,
    config: Arc<Config>,
    log: Log,
    /// For each region, the position up to which its log is applied here.
    applied: Vec<u64>,
    assignment: Assignment,
    /// Whether a failover has made this region the writer, and the promotion is still under way.
    is_preparing: bool,
    last_write: Option<WriteId>,
    /// The time for which the replication timer is set, microseconds on the region's clock.
    armed_us: Option<u64>,
}

encode_fields!(Replica { log, applied => items(applied), assignment, is_preparing; skip at, config, last_write, armed_us });

impl Replica {
    pub(super) fn new(at: u8, config: Arc<Config>) -> Replica {
        let (log, applied) = (Log::new(at, &config, false), vec![0; config.region_count()]);
        Replica { at, config, log, applied, assignment: Assignment::FIRST, is_preparing: false, last_write: None, armed_us: None }
    }

    pub(super) fn assignment(&self) -> Assignment {
        self.assignment
    }

    pub(super) fn backlog(&self, peer: u8) -> Option<u64> {
        self.log.backlog(peer)
    }

    /// Whether the region's log counts. With one writer, only that region's does.
    fn is_source(&self) -> bool {
        self.config.settings.mode != Mode::OneWriter || self.assignment.writer == self.at
    }

    pub(super) fn accepts_writes(&self) -> bool {
        self.is_source() && !self.is_preparing && self.assignment.successor.is_none()
    }

    pub(super) fn start(&mut self, now: LocalTime, records: Vec<Record>, table: &mut Table, out: &mut Effects<Node>) {
        for record in records {
            match record {
                Record::Write(entry) => self.commit(entry, None, now.monotonic_us, table),
                Record::Applied { from, position, entries } => {
                    entries.iter().for_each(|entry| self.store_remote(entry, table));
                    self.applied[usize::from(from)] = position;
                }
                Record::Rebuilt(snapshot) => self.install(&snapshot, table),
                Record::Assigned(assignment) => self.follow(assignment, table),
                Record::Promoted(_) => self.is_preparing = false,
                Record::Trimmed(position) => _ = self.log.acknowledge(None, position),
                Record::Installed | Record::Trusted(..) | Record::Routing(_) | Record::Raft(_) => {}
            }
        }
        table.begin_step();
        if self.is_preparing {
            self.prepare(out);
        }
        self.replicate(now.monotonic_us, table, out);
    }

    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Node>, table: &mut Table, out: &mut Effects<Node>) {
        match input {
            Input::Message { from, message } => self.receive(now.monotonic_us, from, message, table, out),
            Input::Timer(Timer::Promotion) => self.finish_promotion(out),
            Input::Timer(_) => self.armed_us = None,
            Input::Persisted(write) => return table.finish_saving(write),
            _ => {}
        }
        self.replicate(now.monotonic_us, table, out);
    }

    fn receive(&mut self, now_us: u64, from: NodeId, message: Message, table: &mut Table, out: &mut Effects<Node>) {
        match (self.config.routing.region_at(from), message) {
            (Some(peer), Message::Replicate(batch)) => self.apply(now_us, peer, &batch, table, out),
            (Some(peer), Message::Rebuild(snapshot)) => self.rebuild(peer, snapshot, table, out),
            (Some(peer), Message::Replicated { epoch, position }) if epoch == table.database.epoch => {
                self.acknowledge(peer, position, table, out);
            }
            (_, Message::Assign(assignment)) => {
                self.adopt(assignment, table, out);
                self.confirm(table, out);
            }
            _ => {}
        }
    }

    fn acknowledge(&mut self, peer: u8, position: u64, table: &Table, out: &mut Effects<Node>) {
        let trimmed = self.log.trimmed();
        if self.log.acknowledge(Some(peer), position) {
            out.note(Note::new(&notes::CAUGHT_UP, [self.config.arg(peer)]));
        }
        if self.log.trimmed() / TRIM_STEP > trimmed / TRIM_STEP {
            self.persist(Record::Trimmed(self.log.trimmed()), out);
        }
        if self.assignment.successor == Some(peer) {
            self.confirm(table, out);
        }
    }

    /// Sends the data that is due, and sets the timer for the rest.
    fn replicate(&mut self, now_us: u64, table: &Table, out: &mut Effects<Node>) {
        if !self.is_source() {
            return;
        }
        for (peer, shipment) in self.log.take_due(now_us, table.database.epoch, &self.config, out) {
            let message = match shipment {
                Shipment::Entries(batch) => {
                    out.decision(&decisions::SHIPS, [self.config.arg(peer), batch.entries.len() as u64]);
                    Message::Replicate(batch)
                }
                Shipment::Database => {
                    let (assignment, position, database) = (self.assignment, self.log.last(), table.database.clone());
                    Message::Rebuild(Arc::new(Snapshot { assignment, position, database }))
                }
            };
            self.send(self.config.node(peer), message, out);
        }
        let next_us = self.log.next_us();
        if std::mem::replace(&mut self.armed_us, next_us) != next_us {
            match next_us {
                Some(at_us) => out.set_timer(Timer::Replicate, at_us - now_us, at_us - now_us),
                None => out.cancel_timer(Timer::Replicate),
            }
        }
    }

    fn persist(&mut self, record: Record, out: &mut Effects<Node>) -> WriteId {
        *self.last_write.insert(out.persist(record))
    }

    fn send(&self, to: NodeId, message: Message, out: &mut Effects<Node>) {
        out.send_after(to, message, self.last_write);
    }
}
