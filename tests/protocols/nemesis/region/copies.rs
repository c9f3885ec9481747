//! The writes on each region's disk, and the lost writes and the RPO that follow from them.

use super::stalls::{Stalls, key};
use super::{Case, Mode};
use netsplit_base::time::SECOND;
use netsplit_base::{EventId, NodeId, Note};
use netsplit_contract::inspect::OperationView;
use netsplit_sim::trace::{Event, EventKind};
use std::collections::{BTreeMap, BTreeSet};

/// The kinds of record in a `Persisted` event.
const WRITE: u8 = 0;
pub(super) const APPLIED: u8 = 1;
const REBUILT: u8 = 2;
const ASSIGNED: u8 = 3;

/// A write that a region has executed and saved; times are microseconds.
pub(super) struct Write {
    user: NodeId,
    key: u64,
    region: NodeId,
    epoch: u64,
    executed_us: u64,
    acknowledged_us: Option<u64>,
    /// The time at which a failover or the loss of a disk left it behind.
    stranded_us: Option<u64>,
    /// The time at which its region stopped or was replaced, if it is stranded.
    ended_us: Option<u64>,
    /// Whether its region already had the other user's write to the key.
    knew_rival: bool,
}

/// The writes, named by their index. The strong mode saves none of these records, and must show neither a loss nor a risk.
pub(super) struct Copies<'a> {
    case: &'a Case,
    writes: Vec<Write>,
    disks: BTreeMap<NodeId, BTreeSet<usize>>,
    /// The writes that a region passes on in an epoch, in order. A new writer begins with its whole disk.
    logs: BTreeMap<(NodeId, u64), Vec<usize>>,
    /// The latest epoch that each region has saved.
    epochs: BTreeMap<NodeId, u64>,
    /// The latest epoch that a writer has begun.
    epoch: u64,
    /// The time and the sender of each delivery.
    deliveries: BTreeMap<EventId, (u64, NodeId)>,
    /// The user and the key of each acknowledgment.
    acknowledged: Vec<(NodeId, u64)>,
}

impl<'a> Copies<'a> {
    pub(super) fn new(case: &'a Case) -> Copies<'a> {
        let (writes, logs, epochs, deliveries, acknowledged) = Default::default();
        let disks = case.regions.iter().map(|region| (*region, BTreeSet::new())).collect();
        Copies { case, writes, disks, logs, epochs, epoch: 1, deliveries, acknowledged }
    }

    pub(super) fn follow(&mut self, event: &Event, notes: &[Note], regions: &Stalls<'_>) {
        let Some(node) = event.node() else { return };
        for note in notes.iter().filter(|note| note.kind.key == "region.acknowledged") {
            self.acknowledged.push((node, note.args[0]));
            let write = self.writes.iter_mut().rfind(|write| (write.user, write.key) == (node, note.args[0]));
            write.into_iter().for_each(|write| write.acknowledged_us = Some(event.at_us));
        }
        if !self.case.regions.contains(&node) || self.case.mode == Mode::Strong {
            return;
        }
        match event.kind {
            EventKind::Delivered => _ = self.deliveries.insert(event.id, (event.at_us, event.peer)),
            EventKind::Persisted => self.save(node, event, regions),
            EventKind::Started if event.detail == 2 => {
                self.disks.insert(node, BTreeSet::new());
                let kept = self.disks.values().flatten().copied().collect();
                self.keep_only(&kept, event.at_us, regions);
            }
            _ => {}
        }
        if regions.accepts_in(node).is_none_or(|epoch| epoch >= self.epoch) {
            let of_old_writer = self.writes.iter_mut().filter(|write| write.stranded_us.is_some() && write.region == node);
            of_old_writer.for_each(|write| _ = write.ended_us.get_or_insert(event.at_us));
        }
    }

    fn save(&mut self, region: NodeId, event: &Event, regions: &Stalls<'_>) {
        let (epoch, count) = (self.epochs.get(&region).copied().unwrap_or(1), event.detail as usize);
        let (disk, cause) = (self.disks.get_mut(&region).expect("a region"), self.deliveries.get(&event.cause).copied());
        match (event.sub, cause) {
            (WRITE, Some((executed_us, _))) => {
                let (user, key, stranded_us) = (event.peer, event.detail.into(), (epoch < self.epoch).then_some(event.at_us));
                let knew_rival = disk.iter().any(|at| self.writes[*at].key == key);
                disk.insert(self.writes.len());
                self.logs.entry((region, epoch)).or_default().push(self.writes.len());
                let (acknowledged_us, ended_us) = (None, None);
                self.writes.push(Write {
                    user,
                    key,
                    region,
                    epoch,
                    executed_us,
                    acknowledged_us,
                    stranded_us,
                    ended_us,
                    knew_rival,
                });
            }
            (APPLIED, Some((_, sender))) => {
                let new: Vec<usize> =
                    self.logs[&(sender, epoch)].iter().copied().filter(|at| !disk.contains(at)).take(count).collect();
                // A batch may still be in flight when its sender loses its disk.
                new.iter().filter(|_| self.case.mode != Mode::OneWriter).for_each(|at| self.writes[*at].stranded_us = None);
                disk.extend(new);
            }
            (REBUILT, Some((_, sender))) => *disk = self.logs[&(sender, epoch)].iter().copied().take(count).collect(),
            (ASSIGNED, _) => {
                let epoch = u64::from(event.detail);
                self.epochs.insert(region, epoch);
                if regions.writers[count - 1] == region {
                    self.logs.entry((region, epoch)).or_insert_with(|| disk.iter().copied().collect());
                    if epoch > self.epoch {
                        let kept = disk.clone();
                        self.epoch = epoch;
                        self.keep_only(&kept, event.at_us, regions);
                    }
                }
            }
            _ => {}
        }
    }

    fn keep_only(&mut self, kept: &BTreeSet<usize>, now_us: u64, regions: &Stalls<'_>) {
        for (at, write) in self.writes.iter_mut().enumerate() {
            if kept.contains(&at) {
                write.stranded_us = None;
            } else if write.stranded_us.is_none() {
                write.stranded_us = Some(now_us);
                write.ended_us = Some(regions.stopped.get(&write.region).copied().unwrap_or(now_us));
            }
        }
    }

    /// The acknowledged writes that a failover or the loss of a disk has left behind.
    pub(super) fn stranded(&self) -> impl Iterator<Item = &Write> {
        self.writes.iter().filter(|write| write.acknowledged_us.is_some() && write.stranded_us.is_some())
    }

    pub(super) fn rpo_us(&self, regions: &Stalls<'_>, now_us: u64) -> u64 {
        let is_alone =
            |at: &usize, write: &Write| self.disks.iter().all(|(region, disk)| *region == write.region || !disk.contains(at));
        let at_risk = self.writes.iter().enumerate().filter(|(at, write)| write.stranded_us.is_none() && is_alone(at, write));
        let age_us = |write: &Write| regions.stopped.get(&write.region).unwrap_or(&now_us).saturating_sub(write.executed_us);
        let at_risk_us = at_risk.map(|(_, write)| age_us(write)).max().unwrap_or(0);
        let Some(latest) = self.stranded().max_by_key(|write| write.stranded_us.max(write.acknowledged_us)) else {
            return at_risk_us;
        };
        let lost: Vec<_> = self.stranded().filter(|write| (write.region, write.epoch) == (latest.region, latest.epoch)).collect();
        let lost_us = lost[lost.len() - 1].ended_us.unwrap_or(now_us).saturating_sub(lost[0].executed_us);
        if at_risk_us > lost_us.max(self.case.batch_us + 2 * SECOND) { at_risk_us } else { lost_us }
    }

    /// The number of acknowledged writes that the final reads do not return, unless the other user overwrote them knowingly.
    pub(super) fn unreadable(&self, operations: &[OperationView]) -> u64 {
        let reads = operations.iter().filter(|it| it.request.starts_with("get"));
        let author = |read: &OperationView| Some(self.case.plan.cluster.client(read.response.as_ref()?.parse::<u16>().ok()? - 1));
        let winners: BTreeMap<u64, NodeId> = reads.filter_map(|read| Some((key(read), author(read)?))).collect();
        let is_accounted_for = |(user, key): &(NodeId, u64)| {
            let Some(winner) = winners.get(key) else { return false };
            winner == user || self.writes.iter().any(|write| (write.user, write.key, write.knew_rival) == (*winner, *key, true))
        };
        self.acknowledged.iter().filter(|write| !is_accounted_for(write)).count() as u64
    }
}
