//! The checks on replies to users: an acknowledged write is saved, and a session reads its own writes.

use super::ledger::Fate;
use super::{AnyRegions, Checks, PropertyId, notes, property};
use crate::core::config::Mode;
use crate::core::user::User;
use netsplit_base::encode::list;
use netsplit_base::{Encoder, NodeId, Note, OpId, encode_fields};
use netsplit_replicated::kv::KvResult;
use netsplit_sim::World;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_store::core::ap::Object;
use std::collections::BTreeMap;

/// The records about users' requests.
#[derive(Clone, Debug, Default)]
pub(crate) struct Users {
    /// The requests that have reached a region, and have had no reply. A saved write has its number in the ledger.
    open: BTreeMap<OpId, Option<u32>>,
    /// Each user's latest acknowledged write to each key, as its number in the ledger.
    written: BTreeMap<(NodeId, u32), u32>,
    /// The number of reads that missed a newer write that was acknowledged before they began.
    pub(crate) stale_reads: u64,
    /// The number of reads that missed their own user's write.
    pub(crate) missed_own_writes: u64,
    /// Each user's latest stale read.
    stale: BTreeMap<NodeId, u32>,
}

encode_fields!(Users {
    open => list(open.iter().map(|(op, number)| (op, number.is_some()))),
    written => list(written.keys());
    skip stale_reads, missed_own_writes, stale
});

impl Users {
    pub(super) fn arrive(&mut self, op: OpId) {
        self.open.entry(op).or_default();
    }

    pub(super) fn commit(&mut self, op: OpId, number: u32) {
        if let Some(saved) = self.open.get_mut(&op) {
            *saved = Some(number);
        }
    }

    pub(crate) fn is_stale(&self, op: OpId) -> bool {
        self.stale.get(&op.client) == Some(&op.n)
    }
}

impl Checks {
    pub(super) fn user_step(&mut self, node: NodeId, user: &User, event: &Event, world: &World<impl AnyRegions>) {
        if event.kind == EventKind::Started {
            self.users.written.retain(|(client, _), _| *client != node);
        }
        self.outages.user_step(node, event, &self.config, world);
        let Some((call, reply)) = user.answered() else { return };
        let Some(invoked_us) = world.history().latest(node).next().map(|operation| operation.invoked.0) else { return };
        let (key, saved) = (call.op.key().0, self.users.open.remove(&call.id).flatten());
        if call.op.is_read() {
            return self.read(call.id, key, &reply.object, invoked_us, event);
        }
        if reply.result != KvResult::Swapped(false) {
            self.acknowledge(node, key, saved, invoked_us, event);
        }
    }

    /// Appends what the ledger knows about the writes by which acknowledgments and reads will be judged.
    pub(super) fn encode_users_writes(&self, world: &World<impl AnyRegions>, to: &mut Encoder) {
        for number in self.users.open.values().flatten() {
            to.bool(self.ledger.get(*number).is_durable);
        }
        for ((user, _), number) in self.users.written.iter().filter(|_| self.applies(property::SessionReads)) {
            let write = self.ledger.get(*number);
            let precedes = |at_us| write.acknowledged.is_some_and(|(_, acknowledged_us)| acknowledged_us < at_us);
            to.put(&(write.version.dot, write.fate == Fate::Stranded, precedes(world.kernel().now_us())));
            world.history().latest(*user).for_each(|operation| to.bool(precedes(operation.invoked.0)));
        }
    }

    fn acknowledge(&mut self, user: NodeId, key: u32, saved: Option<u32>, invoked_us: u64, event: &Event) {
        let args = [event.at_us, user.0.into(), key.into()];
        let Some(number) = saved else {
            return self.violations.at(
                PropertyId::WriteSaved,
                event,
                Note::new(&notes::NOT_SAVED, args),
                &[],
                &[user, event.peer],
            );
        };
        self.ledger.acknowledge(number, invoked_us, event.at_us);
        self.latencies.add(event.at_us - invoked_us);
        self.users.written.insert((user, key), number);
        let write = self.ledger.get(number);
        if !write.is_durable {
            let note = match self.config.settings.mode {
                Mode::Strong => Note::new(&notes::NO_QUORUM, args),
                _ => Note::new(&notes::NOT_STORED, [args[0], args[1], args[2], self.config.arg(write.region)]),
            };
            self.violations.at(PropertyId::WriteSaved, event, note, &[write.event], &[user, self.config.node(write.region)]);
        }
    }

    fn read(&mut self, op: OpId, key: u32, object: &Object, invoked_us: u64, event: &Event) {
        let is_earlier = |acknowledged: Option<(u64, u64)>| acknowledged.is_some_and(|(_, at_us)| at_us < invoked_us);
        if self.ledger.newer_than(key, object).any(|write| is_earlier(write.acknowledged)) {
            self.users.stale_reads += 1;
            self.users.stale.insert(op.client, op.n);
        }
        let Some(own) = self.users.written.get(&(op.client, key)).map(|number| self.ledger.get(*number)) else { return };
        // A copy also reflects a write that lost a conflict in it.
        if !is_earlier(own.acknowledged) || object.seen.covers(own.version.dot) {
            return;
        }
        self.users.missed_own_writes += 1;
        // No token brings back a write that a failover has lost. After two changes of the writer, a region may still serve the
        // database of the epoch in between, which can lack a write that the latest writer has.
        let may_be_gone = own.fate == Fate::Stranded || own.version.dot.actor.epoch + 1 < self.ledger.epoch;
        if self.applies(property::SessionReads) && !may_be_gone {
            let note = Note::new(&notes::MISSES_OWN_WRITE, [event.at_us, op.client.0.into(), key.into(), event.peer.0.into()]);
            self.violations.at(PropertyId::SessionReads, event, note, &[own.event], &[op.client, event.peer]);
        }
    }
}
