//! The checks on the regions' copies: versions grow, the order of writes does not matter, logs drain, and copies converge.

use super::disks::Unsaved;
use super::ledger::{Fate, Write, dots_between};
use super::{AnyRegions, Checks, PropertyId, notes};
use crate::core::config::Mode;
use crate::core::database::Items;
use crate::core::region::{Change, Region};
use crate::journal::changes::KeyChange;
use netsplit_base::{Note, NoteKind};
use netsplit_raft::core::Command;
use netsplit_router::core::config::Regions;
use netsplit_sim::World;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_store::core::ap::{Conflicts, Object, Version};
use std::sync::Arc;

/// Following a region.
impl Checks {
    pub(super) fn region_step(&mut self, at: u8, region: &Region, event: &Event, world: &World<impl AnyRegions>) {
        let disk = &world.hosts()[self.config.node(at).index()].disk;
        let is_strong = self.config.settings.mode == Mode::Strong;
        if event.kind == EventKind::Started {
            self.restart(at, region, event);
        }
        for change in region.table().changes() {
            match change {
                Change::Called(op) => self.users.arrive(*op),
                // Raft executes only what is on disk already.
                _ => self.disks.push(
                    at,
                    Unsaved {
                        change: change.clone(),
                        at_us: event.at_us,
                        event: event.id,
                        writes: if is_strong { 0 } else { disk.next_write() },
                    },
                ),
            }
        }
        while let Some(unsaved) = self.disks.pop_saved(at, disk.first_pending()) {
            match &unsaved.change {
                Change::Stored { key, object, written } => {
                    let write = written.as_ref().map(|version| self.new_write(at, *key, version, object, &unsaved, world));
                    self.store(at, *key, object, write, event);
                    self.check_converged(*key, event, world);
                }
                Change::Replaced { epoch, items } => {
                    self.record_replacement(at, items, event, Some(unsaved.at_us));
                    self.replace(at, region, *epoch, items, event);
                }
                Change::Called(_) => {}
            }
        }
        if event.kind == EventKind::Started {
            self.check_restart(at, region, event);
        }
        self.check_logs(at, region, event, world);
    }

    fn restart(&mut self, at: u8, region: &Region, event: &Event) {
        if region.has_lost_disk() {
            self.ledger.wipe(at, self.outages.stopped_us(at).unwrap_or(event.at_us), event.at_us);
        }
        if region.has_lost_disk() || region.raft().is_some() {
            self.record_replacement(at, &Items::new(), event, None);
            self.disks.wipe(at);
        }
        self.disks.restart(at, region.table().database());
    }

    fn new_write(
        &self,
        at: u8,
        key: u32,
        version: &Version,
        after: &Object,
        step: &Unsaved,
        world: &World<impl AnyRegions>,
    ) -> Write {
        let settings = &self.config.settings;
        let (reached, is_durable) = if settings.mode == Mode::Strong {
            let holders = self.config.regions().filter(|region| has_in_log(world, self.config.node(region), version));
            // A disk that was lost since its acknowledgment may have had the entry.
            let has_lost_disk = |region| world.core(self.config.node(region)).region().is_some_and(Region::has_lost_disk);
            (holders, holders.len() + self.config.regions().filter(has_lost_disk).len() >= 2)
        } else {
            // Wall clocks do not promise that a write wins in its own region.
            let may_lose = settings.conflicts == Conflicts::WallClock && after.seen.covers(version.dot);
            (Regions::default(), after.has(version.dot) || may_lose)
        };
        Write {
            key,
            version: version.clone(),
            region: at,
            written_us: step.at_us,
            event: step.event,
            acknowledged: None,
            reached,
            fate: if version.dot.actor.epoch < self.ledger.epoch { Fate::Stranded } else { Fate::Current },
            fate_us: step.at_us,
            span_end_us: None,
            is_durable,
            had_sibling: false,
        }
    }

    fn store(&mut self, at: u8, key: u32, after: &Arc<Object>, write: Option<Write>, event: &Event) {
        let (before, is_write) = (self.disks.store(at, key, after.clone()), write.is_some());
        let is_known = |write: &Write| {
            self.ledger.find(key, write.version.dot).is_some_and(|known| self.ledger.get(known).version == write.version)
        };
        let new = write.filter(|write| !is_known(write)).map(|write| {
            let (op, number) = (write.version.op, self.ledger.add(write));
            self.users.commit(op, number);
            self.journal.executed(op, number);
            number
        });
        self.ledger.arrive(at, key, [&before, after], event.at_us);
        let winner = after.versions.first().and_then(|version| self.ledger.find(key, version.dot));
        if let Some((number, winner)) = new.zip(winner).filter(|(number, _)| !after.has(self.ledger.get(*number).version.dot)) {
            self.ledger.decide(number, Fate::Discarded { winner }, event.at_us);
        }
        let met = before.versions.iter().map(|version| version.dot).chain(dots_between(&before, after));
        for dot in met.filter(|dot| !after.has(*dot)) {
            match (self.ledger.find(key, dot), winner) {
                (Some(number), _) if is_write => self.ledger.decide(number, Fate::Superseded, event.at_us),
                (Some(number), Some(winner)) if self.has_lost(self.ledger.get(number), at) => {
                    self.ledger.decide(number, Fate::Overwritten { winner }, event.at_us);
                }
                _ => {}
            }
        }
        self.count_siblings(key, after);
        self.check_versions(at, key, [&before, after], event);
        self.check_order(at, key, [&before, after], event);
        self.record_change(KeyChange {
            region: at,
            key,
            at_us: event.at_us,
            event: event.id,
            before,
            after: after.clone(),
            rebuilt_us: None,
        });
    }

    /// Whether a write that a region has just dropped is gone: that region is its own, or its own is out and all others have dropped it.
    fn has_lost(&self, write: &Write, at: u8) -> bool {
        let holds = |region| self.disks.items(region).get(&write.key).is_some_and(|object| object.has(write.version.dot));
        let mut others = self.config.regions().set(write.region, false).iter();
        write.region == at
            || (self.outages.is_out(write.region) && others.all(|region| write.reached.has(region) && !holds(region)))
    }

    fn count_siblings(&mut self, key: u32, object: &Object) {
        let mut is_new = false;
        for version in object.versions.iter().filter(|_| object.has_conflict()) {
            let number = self.ledger.find(key, version.dot);
            is_new |= number.is_some_and(|number| !std::mem::replace(&mut self.ledger.get_mut(number).had_sibling, true));
        }
        self.ledger.conflicts += u64::from(is_new);
    }

    /// Follows a promotion or a rebuild. The first region with a new epoch is its writer.
    fn replace(&mut self, at: u8, region: &Region, epoch: u64, items: &Items, event: &Event) {
        let (old, empty) = (self.disks.replace(at, epoch, items.clone()), Arc::default());
        for (key, after) in items {
            self.ledger.arrive(at, *key, [old.get(key).unwrap_or(&empty), after], event.at_us);
        }
        for (key, before) in &old {
            self.ledger.depart(at, *key, [before, items.get(key).unwrap_or(&empty)]);
        }
        if epoch <= self.ledger.epoch {
            return;
        }
        self.ledger.epoch = epoch;
        let stranded = self.ledger.promote(at, items, &self.outages, event.at_us);
        let handed_over =
            || stranded.iter().map(|number| self.ledger.get(*number)).filter(|it| it.version.dot.actor.epoch + 1 == epoch);
        let assignment = region.assignment();
        if let Some(first) = handed_over().next().filter(|_| assignment.epoch == epoch && !assignment.is_forced) {
            let note = Note::new(&notes::SWITCHOVER_LOSES, [event.at_us, self.config.arg(at), handed_over().count() as u64]);
            let nodes = [first.region, at].map(|region| self.config.node(region));
            self.violations.at(PropertyId::LogsDrain, event, note, &[first.event], &nodes);
        }
    }
}

/// Judging.
impl Checks {
    fn violate(&mut self, property: PropertyId, note: Note, regions: &[u8], event: &Event) {
        let nodes: Vec<_> = regions.iter().map(|region| self.config.node(*region)).collect();
        self.violations.at(property, event, note, &[], &nodes);
    }

    fn differ(&mut self, property: PropertyId, kind: &'static NoteKind, key: u32, regions: [u8; 2], event: &Event) {
        let [one, other] = regions.map(|region| self.config.arg(region));
        self.violate(property, Note::new(kind, [event.at_us, key.into(), one, other]), &regions, event);
    }

    fn check_restart(&mut self, at: u8, region: &Region, event: &Event) {
        let database = region.table().database();
        if let Some((key, _)) = self.disks.items(at).iter().find(|(key, saved)| !database.get(**key).seen.includes(&saved.seen)) {
            let note = Note::new(&notes::GONE_AFTER_RESTART, [event.at_us, self.config.arg(at), (*key).into()]);
            self.violate(PropertyId::WriteSaved, note, &[at], event);
        }
    }

    fn check_versions(&mut self, at: u8, key: u32, [before, after]: [&Object; 2], event: &Event) {
        let latest = |object: &Object| object.versions.iter().map(|version| version.stamp).max();
        let is_older = self.config.settings.conflicts.by_clock() && latest(after) < latest(before);
        let has_returned = after.versions.iter().any(|version| before.seen.covers(version.dot) && !before.has(version.dot));
        if is_older || has_returned || !after.seen.includes(&before.seen) {
            let note = Note::new(&notes::GOES_BACK, [event.at_us, self.config.arg(at), key.into()]);
            self.violate(PropertyId::VersionsGrow, note, &[at], event);
        }
    }

    /// Compares a new copy with all copies that reflect the same writes.
    fn check_order(&mut self, at: u8, key: u32, [before, after]: [&Object; 2], event: &Event) {
        let contradicts = |object: &Object| object.versions != after.versions && object.seen == after.seen;
        if contradicts(before) {
            let note = Note::new(&notes::REPEAT_MATTERS, [event.at_us, key.into(), self.config.arg(at)]);
            self.violate(PropertyId::AnyOrder, note, &[at], event);
        }
        let other =
            self.config.regions().iter().find(|other| self.disks.items(*other).get(&key).is_some_and(|it| contradicts(it)));
        if let Some(other) = other {
            self.differ(PropertyId::AnyOrder, &notes::ORDER_MATTERS, key, [at, other], event);
        }
    }

    /// Compares all databases and caches, if every write to a key has arrived.
    fn check_converged(&mut self, key: u32, event: &Event, world: &World<impl AnyRegions>) {
        let config = self.config.clone();
        let regions = config.regions().filter(|region| self.disks.epoch(region) == self.ledger.epoch);
        if !self.ledger.is_settled(key, regions) {
            return;
        }
        // After a restart, the strong mode executes its log again, and a lost disk has no copies.
        let copy = |region: u8| Some((region, self.disks.items(region).get(&key)?));
        let mut copies = regions.iter().filter_map(copy).filter(|(_, object)| self.ledger.missing(key, object).next().is_none());
        let pair = copies.next().and_then(|(one, first)| Some([one, copies.find(|(_, it)| it.versions != first.versions)?.0]));
        if let Some(pair) = pair {
            self.differ(PropertyId::Converge, &notes::REGIONS_DIFFER, key, pair, event);
        }
        let has_wrong_cache = |region: &u8| {
            let (node, now_us) = (config.node(*region), world.local_time(config.node(*region)).monotonic_us);
            let Some(table) = world.core(node).region().map(Region::table) else { return false };
            table.cached(key, now_us).is_some_and(|cached| cached.versions != table.database().get(key).versions)
        };
        if let Some(region) = regions.iter().find(has_wrong_cache) {
            let note = Note::new(&notes::CACHE_DIFFERS, [event.at_us, key.into(), config.arg(region)]);
            self.violate(PropertyId::Converge, note, &[region], event);
        }
    }

    /// A region may have nothing left to send to a peer only if the peer has all its writes, or has lost its disk.
    fn check_logs(&mut self, at: u8, region: &Region, event: &Event, world: &World<impl AnyRegions>) {
        let epoch = self.ledger.epoch;
        let is_writer = self.config.settings.mode != Mode::OneWriter || region.assignment().writer == at;
        if !is_writer || region.has_lost_disk() || region.table().database().epoch != epoch {
            return;
        }
        let lacks = |peer: u8| self.ledger.lag(at, peer, event.at_us).waiting;
        let is_abandoned = |peer: &u8| lacks(*peer) > 0 && self.disks.epoch(*peer) == epoch && region.backlog(*peer) == Some(0);
        let has_disk = |peer: &u8| !world.core(self.config.node(*peer)).region().is_some_and(Region::has_lost_disk);
        if let Some(peer) = self.config.regions().set(at, false).iter().filter(is_abandoned).find(has_disk) {
            let note = Note::new(&notes::NEVER_SENT, [event.at_us, self.config.arg(at), self.config.arg(peer), lacks(peer)]);
            self.violate(PropertyId::LogsDrain, note, &[at, peer], event);
        }
    }
}

/// Whether a region has saved the log entry of a version, whose timestamp is its index.
fn has_in_log(world: &World<impl AnyRegions>, node: netsplit_base::NodeId, version: &Version) -> bool {
    let Some(region) = world.core(node).region() else { return false };
    let index = version.stamp.wall_us.cast_unsigned();
    let entry = region.raft().filter(|raft| raft.persisted_index() >= index).and_then(|raft| raft.log().get(index));
    let is_it =
        |command| matches!(command, Command::Client { client, seq, .. } if (client, seq) == (version.op.client, version.op.n));
    entry.is_some_and(|entry| is_it(entry.command))
}
