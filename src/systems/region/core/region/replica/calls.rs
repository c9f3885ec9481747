//! The reads and writes of users.

use super::Replica;
use crate::core::config::Mode;
use crate::core::database::{Execution, Write, result};
use crate::core::decisions;
use crate::core::message::{Call, Entry, Record, Reply};
use crate::core::node::Node;
use crate::core::notes;
use crate::core::region::{ReplyTo, Table};
use netsplit_base::time::MS;
use netsplit_base::{LocalTime, Note};
use netsplit_node::Effects;
use netsplit_replicated::kv::Op;
use netsplit_store::core::ap::{Actor, Object, Version};
use std::sync::Arc;

impl Replica {
    /// The region that may execute an operation now, as far as this one knows.
    pub(in super::super) fn executor(&self, op: Op) -> Option<u8> {
        match self.config.settings.mode {
            _ if op.is_read() => Some(self.at),
            Mode::HomeRegion => Some(self.config.home(op.key().0)),
            _ if self.is_source() => self.accepts_writes().then_some(self.at),
            _ => Some(self.assignment.writer),
        }
    }

    pub(in super::super) fn execute(
        &mut self,
        now: LocalTime,
        call: &Call,
        reply_to: ReplyTo,
        table: &mut Table,
        out: &mut Effects<Node>,
    ) {
        let (key, rules) = (call.op.key().0, self.config.rules);
        let args = [call.id.client.0.into(), key.into()];
        let executor = self.config.node(self.at);
        let reply = |object: Arc<Object>, held| Reply { id: call.id, result: result(call.op, &object, held), object, executor };
        let cached = table.cached(key, now.monotonic_us).filter(|_| rules.cache_may_answer(call.op.is_read())).cloned();
        let object = cached.clone().unwrap_or_else(|| table.database.get(key));
        if call.op.is_read() && !self.may_read(&object, call, table.database.epoch, out) {
            out.note(Note::new(&notes::LACKS_SESSION, args));
        } else if cached.is_some() {
            if !call.op.is_read() {
                out.decision(&decisions::ANSWERS_WRITE_FROM_CACHE, [call.id.client.0.into()]);
            }
            out.note(Note::new(&notes::USES_CACHE, args));
            reply_to.send(reply(object, true), self.last_write, out);
        } else if call.op.is_read() {
            out.decision(&decisions::READS_DATABASE, args);
            table.cache(key, object.clone(), now.monotonic_us);
            reply_to.send(reply(object, true), self.last_write, out);
        } else if let Some(held) = self.write_once(now, call, table, out) {
            reply_to.send(reply(table.database.get(key), held), rules.acknowledge_after(self.last_write), out);
            self.replicate(now.monotonic_us, table, out);
        }
    }

    /// Whether a copy may answer a read, given the user's session.
    fn may_read(&self, object: &Object, call: &Call, epoch: u64, out: &mut Effects<Node>) -> bool {
        let reflects = reflects_token(object, call, epoch);
        let serves = self.config.rules.may_read(reflects);
        if self.config.settings.has_sessions {
            out.decision(
                &decisions::CHECKS_SESSION,
                [call.id.client.0.into(), call.op.key().0.into(), reflects.into(), serves.into()],
            );
        }
        serves
    }

    /// Executes a write unless it is a duplicate. Returns whether its condition held, if that is still known.
    fn write_once(&mut self, now: LocalTime, call: &Call, table: &mut Table, out: &mut Effects<Node>) -> Option<bool> {
        match table.database.execution(call.id) {
            Execution::Done { condition_held } => Some(condition_held),
            Execution::Forgotten => None,
            Execution::New => Some(self.write(now, call, table, out)),
        }
    }

    /// Executes a write if its condition holds for the local copy. Timestamps have whole milliseconds.
    fn write(&mut self, now: LocalTime, call: &Call, table: &mut Table, out: &mut Effects<Node>) -> bool {
        let (key, rules, conflicts) = (call.op.key().0, self.config.rules, self.config.settings.conflicts);
        let stored = table.database.get(key);
        let wall_us = now.wall_us - now.wall_us.rem_euclid(MS as i64);
        let stamp = rules.timestamp(conflicts, table.clock, wall_us);
        if out.wants_decisions() {
            self.report_stamp(stamp, table.clock, wall_us, out);
        }
        let actor = Actor { node: self.config.node(self.at), epoch: table.database.epoch };
        let write = Write { id: call.id, op: call.op, actor, stamp, read: &call.read };
        let (written, object) = write.intended(&stored, conflicts).unzip();
        let object = object.map(|intended| rules.after_local_write(conflicts, &stored, intended));
        let entry = Entry { id: call.id, key, object };
        let disk_write = self.persist(Record::Write(entry.clone()), out);
        if let Some((version, object)) = written.as_ref().zip(entry.object.as_ref()) {
            if out.wants_decisions() {
                self.report_local_write(key, version, &stored, object, out);
            }
            let (client, later_us) = (call.id.client.0.into(), object.latest().wall_us.abs_diff(stamp.wall_us));
            out.note(match object.has(version.dot) {
                true => Note::new(&notes::WRITES, [client, key.into()]),
                false => Note::new(&notes::DISCARDS_LOCAL, [client, key.into(), later_us]),
            });
            table.start_saving(disk_write, key, stored);
            table.cache(key, object.clone(), now.monotonic_us);
        }
        out.decision(
            &decisions::ACKNOWLEDGES,
            [call.id.client.0.into(), rules.acknowledge_after(Some(disk_write)).is_some().into()],
        );
        let condition_held = written.is_some();
        self.commit(entry, written, now.monotonic_us + self.config.settings.batch_us, table);
        condition_held
    }

    /// Puts a write into the database and the log.
    pub(super) fn commit(&mut self, entry: Entry, written: Option<Version>, release_us: u64, table: &mut Table) {
        if let Some(object) = &entry.object {
            let object = if self.config.rules.writes_own_database() { object.clone() } else { table.database.get(entry.key) };
            table.store(entry.key, object, written);
        }
        table.database.remember(entry.id, entry.object.is_some());
        self.log.push(entry, release_us);
    }
}

/// Whether a copy reflects the writes in a session token. A missing write of an earlier epoch will never arrive, so it does not count.
fn reflects_token(object: &Object, call: &Call, epoch: u64) -> bool {
    call.token.iter().all(|(actor, n)| actor.epoch < epoch || object.seen.get(actor) >= n)
}
