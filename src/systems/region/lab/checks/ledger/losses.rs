//! The fates of writes, and the counts of those that are lost.

use super::{Fate, Lag, Ledger, Rpo, Write};
use crate::checks::outages::Outages;
use crate::core::database::Items;
use netsplit_base::Chunked;

impl Ledger {
    /// The acknowledged writes that were lost with the latest old writer or lost disk, and the span from the first of them until
    /// that region stopped or was replaced.
    pub(crate) fn stranded_span(&self, now_us: u64) -> Option<Rpo> {
        let (ends, waiting) = *self.stranded.get(&self.last_stranded?)?;
        let [oldest, newest] = ends.map(|number| self.get(number));
        let us = newest.span_end_us.unwrap_or(now_us).saturating_sub(oldest.written_us);
        Some(Rpo { region: oldest.region, writes: Lag { waiting, us }, is_lost: true })
    }

    /// Ends the span of an old writer's writes when it stops. `executes` tells whether a region executes writes in an epoch
    /// or a later one.
    pub(in super::super) fn follow_old_writers(&mut self, executes: impl Fn(u8, u64) -> bool, now_us: u64) {
        let is_old_writer = |region| executes(region, 0) && !executes(region, self.epoch);
        let Some(stopped) = self.unfenced.keys().copied().find(|region| !is_old_writer(*region)) else { return };
        for number in self.unfenced.remove(&stopped).unwrap_or_default().iter() {
            self.get_mut(*number).span_end_us = Some(now_us);
        }
    }

    pub(in super::super) fn acknowledge(&mut self, number: u32, invoked_us: u64, now_us: u64) {
        self.acknowledged += 1;
        self.get_mut(number).acknowledged = Some((invoked_us, now_us));
        if self.get(number).is_lost() {
            self.lose(number);
        }
    }

    /// Sets a write's fate. Only being stranded overrides an earlier one.
    pub(in super::super) fn decide(&mut self, number: u32, fate: Fate, now_us: u64) {
        let write = self.get_mut(number);
        if write.fate == fate || (write.fate != Fate::Current && fate != Fate::Stranded) {
            return;
        }
        let was_lost = write.is_lost();
        (write.fate, write.fate_us) = (fate, now_us);
        if write.is_lost() && !was_lost {
            self.lose(number);
        }
        self.conflicts += u64::from(matches!(fate, Fate::Discarded { .. } | Fate::Overwritten { .. }));
    }

    fn lose(&mut self, number: u32) {
        self.lost.push(number);
        match self.get(number).fate {
            Fate::Discarded { .. } => self.losses.discarded += 1,
            Fate::Overwritten { winner } => {
                self.losses.to_older += u64::from(self.get(winner).written_us < self.get(number).written_us);
            }
            _ => {
                let author = self.get(number).version.dot.actor;
                self.last_stranded = Some(author);
                let ([oldest, newest], count) = self.stranded.entry(author).or_insert(([number; 2], 0));
                (*oldest, *newest, *count) = (number.min(*oldest), number.max(*newest), *count + 1);
            }
        }
    }

    /// Follows the promotion of a region with these contents. Returns the writes that it lacks and that were not stranded before.
    pub(in super::super) fn promote(&mut self, writer: u8, items: &Items, outages: &Outages, now_us: u64) -> Vec<u32> {
        // A writer that was never rebuilt may have writes that an earlier failover left behind.
        let revived = self.numbers(|write| write.fate == Fate::Stranded && write.reached.has(writer));
        for number in &revived {
            let write = self.get_mut(*number);
            let is_current = items.get(&write.key).is_some_and(|object| object.has(write.version.dot));
            write.fate = if is_current { Fate::Current } else { Fate::Superseded };
        }
        if !revived.is_empty() {
            self.count_again();
        }
        self.strand(|write| !write.reached.has(writer), |region| outages.stopped_us(region).unwrap_or(now_us), now_us)
    }

    /// Follows the loss of the disk of a region, which has been stopped since `stopped_us`.
    pub(in super::super) fn wipe(&mut self, region: u8, stopped_us: u64, now_us: u64) {
        self.wiped = self.wiped.set(region, true);
        for number in self.numbers(|write| write.reached.has(region)) {
            self.set_reached(number, region, false);
        }
        self.strand(|write| write.reached.is_empty(), |_| stopped_us, now_us);
    }

    /// Follows the arrival of a write that was still in flight when its only disk was lost.
    pub(super) fn rescue(&mut self, number: u32, region: u8) {
        let write = self.get(number);
        let is_of_this_epoch = write.version.dot.actor.epoch == self.epoch;
        if write.fate == Fate::Stranded && write.reached.is_empty() && write.region != region && is_of_this_epoch {
            self.get_mut(number).fate = Fate::Current;
            self.count_again();
        }
    }

    fn numbers(&self, is_meant: impl Fn(&Write) -> bool) -> Vec<u32> {
        self.writes.iter().zip(0..).filter(|(write, _)| is_meant(write)).map(|(_, number)| number).collect()
    }

    /// Rebuilds the counts of losses and the progress of links after stranded writes have returned.
    fn count_again(&mut self) {
        self.count_losses();
        self.links.iter_mut().for_each(|link| link.settled = 0);
        self.settle_all();
    }

    fn count_losses(&mut self) {
        let lost: Chunked<u32> = std::mem::take(&mut self.lost);
        (self.losses, self.stranded, self.last_stranded) = Default::default();
        for number in lost.iter().copied() {
            if self.get(number).is_lost() {
                self.lose(number);
            }
        }
    }

    fn settle_all(&mut self) {
        self.pairs().collect::<Vec<_>>().into_iter().for_each(|(from, to)| self.settle(from, to));
    }

    fn strand(&mut self, is_gone: impl Fn(&Write) -> bool, end_us: impl Fn(u8) -> u64, now_us: u64) -> Vec<u32> {
        let stranded = self.numbers(|write| write.fate != Fate::Stranded && is_gone(write));
        let has_conflict_loser = stranded.iter().any(|number| self.get(*number).is_lost());
        for number in stranded.iter().copied() {
            let write = self.get_mut(number);
            write.span_end_us = Some(end_us(write.region));
            self.decide(number, Fate::Stranded, now_us);
        }
        if has_conflict_loser {
            self.count_losses();
        }
        self.settle_all();
        stranded
    }
}
