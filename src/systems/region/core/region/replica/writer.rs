//! A change of the writer region. The new writer goes on from its own database, and every other region is rebuilt from that.

use super::Replica;
use crate::core::config::Config;
use crate::core::decisions;
use crate::core::message::{Assignment, Message, Record, Snapshot, Timer};
use crate::core::node::Node;
use crate::core::notes;
use crate::core::region::Table;
use crate::core::region::log::Log;
use netsplit_base::Note;
use netsplit_node::Effects;
use std::sync::Arc;

impl Replica {
    /// Follows a decision of the controller, unless a later one is known.
    pub(super) fn adopt(&mut self, assignment: Assignment, table: &mut Table, out: &mut Effects<Node>) {
        if assignment.revision <= self.assignment.revision {
            return;
        }
        let (was_writer, is_new_epoch) = (self.is_source(), assignment.epoch > self.assignment.epoch);
        self.persist(Record::Assigned(assignment), out);
        self.follow(assignment, table);
        match assignment.successor {
            _ if !self.is_source() && was_writer => out.note(Note::new(&notes::STEPS_DOWN, [self.config.arg(assignment.writer)])),
            _ if !self.is_source() => {}
            _ if self.is_preparing && is_new_epoch => self.prepare(out),
            Some(successor) => out.note(Note::new(&notes::STOPS_WRITES, [self.config.arg(successor)])),
            None if self.is_preparing => {}
            None => out.note(Note::new(&notes::BECOMES_WRITER, [assignment.epoch])),
        }
    }

    pub(super) fn follow(&mut self, assignment: Assignment, table: &mut Table) {
        self.assignment = assignment;
        self.is_preparing &= self.is_source();
        if self.is_source() && assignment.epoch > table.database.epoch {
            let mut database = table.database.clone();
            database.epoch = assignment.epoch;
            table.replace(database);
            self.log = Log::new(self.at, &self.config, true);
            self.is_preparing = assignment.is_forced;
        }
    }

    /// Starts the promotion after a failover. A restart starts it again.
    pub(super) fn prepare(&self, out: &mut Effects<Node>) {
        let for_us = self.config.settings.promotion_us;
        out.note(Note::new(&notes::PREPARES, [for_us]));
        out.set_timer(Timer::Promotion, for_us, for_us);
    }

    pub(super) fn finish_promotion(&mut self, out: &mut Effects<Node>) {
        if !std::mem::take(&mut self.is_preparing) {
            return;
        }
        self.persist(Record::Promoted(self.assignment.epoch), out);
        if self.accepts_writes() {
            out.note(Note::new(&notes::BECOMES_WRITER, [self.assignment.epoch]));
        }
    }

    /// Confirms the assignment if the region has done what it demands. Otherwise the controller will ask again.
    pub(super) fn confirm(&self, table: &Table, out: &mut Effects<Node>) {
        let is_done = match self.assignment.successor.filter(|_| self.is_source()) {
            Some(successor) => {
                let backlog = self.log.backlog(successor);
                let hands_over = self.config.rules.may_hand_over(backlog == Some(0));
                if let Some(backlog) = backlog {
                    out.decision(&decisions::CHECKS_BACKLOG, [self.config.arg(successor), backlog, hands_over.into()]);
                }
                hands_over
            }
            None => table.database.epoch == self.assignment.epoch,
        };
        if is_done {
            self.send(Config::CONTROLLER, Message::Assigned { revision: self.assignment.revision }, out);
        }
    }

    /// Replaces the database with that of a new writer. Writes that the new writer lacks are gone afterward.
    pub(super) fn rebuild(&mut self, writer: u8, snapshot: Arc<Snapshot>, table: &mut Table, out: &mut Effects<Node>) {
        let epoch = snapshot.database.epoch;
        self.adopt(snapshot.assignment, table, out);
        if epoch != self.assignment.epoch {
            return;
        }
        if epoch > table.database.epoch {
            out.note(Note::new(&notes::REBUILDS, [self.config.arg(writer)]));
            self.install(&snapshot, table);
            self.persist(Record::Rebuilt(snapshot), out);
            self.confirm(table, out);
        }
        self.acknowledge_to(writer, epoch, out);
    }

    pub(super) fn install(&mut self, snapshot: &Snapshot, table: &mut Table) {
        table.replace(snapshot.database.clone());
        self.applied[usize::from(snapshot.assignment.writer)] = snapshot.position;
        self.log = Log::new(self.at, &self.config, false);
    }
}
