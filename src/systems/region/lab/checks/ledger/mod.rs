//! The record of every write: where it is, and whether it was lost. Lag and RPO follow from it.

mod losses;

use netsplit_base::encode::items;
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{Chunked, Encode, Encoder, EventId};
use netsplit_router::core::config::Regions;
use netsplit_store::core::ap::{Actor, Dot, Object, Version};
use std::collections::BTreeMap;

/// A write that a region has executed and saved.
#[derive(Clone, Debug)]
pub(crate) struct Write {
    pub(crate) key: u32,
    /// The value with its user and its timestamp.
    pub(crate) version: Version,
    /// The region that executed it; in the strong mode, the first one.
    pub(crate) region: u8,
    /// The true time of the execution, microseconds.
    pub(crate) written_us: u64,
    pub(crate) event: EventId,
    /// The times of the user's request and of the acknowledgment, microseconds.
    pub(crate) acknowledged: Option<(u64, u64)>,
    /// The regions whose disks reflect it, whether or not it won there.
    pub(crate) reached: Regions,
    pub(crate) fate: Fate,
    /// The time at which it met that fate, microseconds.
    pub(crate) fate_us: u64,
    /// The end of the RPO of a stranded write: the time at which its region stopped or was replaced, microseconds. `None` while
    /// an old writer goes on.
    pub(super) span_end_us: Option<u64>,
    /// Whether it was stored as the mode promises.
    pub(super) is_durable: bool,
    /// Whether it has stood beside a different sibling.
    pub(super) had_sibling: bool,
}

/// The outcome of a write so far. Winners are numbers in the ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fate {
    Current,
    /// A write replaced it in a region that had it. That is no loss.
    Superseded,
    /// It lost against a later timestamp in its own region, so no read ever returned it.
    Discarded {
        winner: u32,
    },
    /// A concurrent write replaced it.
    Overwritten {
        winner: u32,
    },
    /// A failover went on without it, or its only disk was lost.
    Stranded,
}

impl Write {
    /// Whether the write was acknowledged and is gone, although no write replaced it on purpose.
    pub(crate) fn is_lost(&self) -> bool {
        self.acknowledged.is_some() && !matches!(self.fate, Fate::Current | Fate::Superseded)
    }
}

/// The numbers of lost writes with a particular cause.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Losses {
    pub(crate) discarded: u64,
    /// The overwritten writes whose winner was made earlier in true time.
    pub(crate) to_older: u64,
}

/// Writes that have not arrived somewhere.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Lag {
    pub(crate) waiting: u64,
    /// The age of the oldest of them, microseconds.
    pub(crate) us: u64,
}

/// The writes that a region has taken with it, or would.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Rpo {
    pub(crate) region: u8,
    /// Their number and their span.
    pub(crate) writes: Lag,
    pub(crate) is_lost: bool,
}

/// The progress of one region's writes toward another region.
#[derive(Clone, Copy, Debug, Default)]
struct Link {
    /// The number of leading writes that have arrived or never will.
    settled: usize,
    last_delay_us: Option<u64>,
}

/// All writes, numbered in the order in which they were saved.
#[derive(Clone, Debug)]
pub(crate) struct Ledger {
    writes: Chunked<Write>,
    /// The writes of each key and actor, by the number in their dot.
    by_dot: BTreeMap<(u32, Actor), Chunked<u32>>,
    by_region: Vec<Chunked<u32, 256>>,
    /// The number of writes that each region has, and that any region has.
    held: Vec<u64>,
    held_anywhere: u64,
    /// The links by source, then by destination.
    links: Vec<Link>,
    /// The regions that have lost their disk, and with it the writes that their links count as arrived.
    wiped: Regions,
    /// The latest epoch that a writer has begun.
    pub(super) epoch: u64,
    /// The lost writes, in the order in which they became so.
    pub(crate) lost: Chunked<u32>,
    pub(crate) losses: Losses,
    pub(crate) acknowledged: u64,
    /// The number of times that concurrent writes met.
    pub(crate) conflicts: u64,
    /// The longest lag of all links in milliseconds, with its time in microseconds: a sample per second, and the peaks between.
    pub(crate) lag_curve: Chunked<(u64, u32)>,
    sample_us: u64,
    /// By author, the oldest and the newest acknowledged write that is stranded, and their number.
    stranded: BTreeMap<Actor, ([u32; 2], u64)>,
    /// The author of the write that was lost last in that way.
    last_stranded: Option<Actor>,
    /// The writes that each old writer has executed since it was replaced, until it stops.
    unfenced: BTreeMap<u8, Chunked<u32, 256>>,
}

impl Encode for Ledger {
    fn encode(&self, to: &mut Encoder) {
        let waiting = self.pairs().map(|(from, to)| self.lag(from, to, 0).waiting).collect::<Vec<_>>();
        to.put(&(self.epoch, items(&waiting)));
    }
}

/// Reading.
impl Ledger {
    pub(super) fn new(regions: usize) -> Ledger {
        Ledger {
            writes: Chunked::new(),
            by_dot: BTreeMap::new(),
            by_region: vec![Chunked::new(); regions],
            held: vec![0; regions],
            held_anywhere: 0,
            links: vec![Link::default(); regions * regions],
            wiped: Regions::default(),
            epoch: 1,
            lost: Chunked::new(),
            losses: Losses::default(),
            acknowledged: 0,
            conflicts: 0,
            lag_curve: Chunked::new(),
            sample_us: 0,
            stranded: BTreeMap::new(),
            last_stranded: None,
            unfenced: BTreeMap::new(),
        }
    }

    pub(crate) fn writes(&self) -> &Chunked<Write> {
        &self.writes
    }

    pub(crate) fn get(&self, number: u32) -> &Write {
        &self.writes[number as usize]
    }

    pub(crate) fn find(&self, key: u32, dot: Dot) -> Option<u32> {
        self.by_dot.get(&(key, dot.actor))?.get(dot.n.checked_sub(1)? as usize).copied()
    }

    /// The number of writes that a region's disk reflects.
    pub(crate) fn held(&self, region: u8) -> u64 {
        self.held[usize::from(region)]
    }

    /// The number of writes that some region has and this one lacks, even if they are stranded.
    pub(crate) fn lacking(&self, region: u8) -> u64 {
        self.held_anywhere - self.held(region)
    }

    /// For each author of a key, its first write that a copy does not reflect. Stranded writes are left out.
    pub(crate) fn missing<'a>(&'a self, key: u32, object: &'a Object) -> impl Iterator<Item = &'a Write> {
        let first = |(actor, numbers): (Actor, &Chunked<u32>)| numbers.get(object.seen.get(actor) as usize).copied();
        self.authors(key).filter_map(first).map(|number| self.get(number)).filter(|write| write.fate != Fate::Stranded)
    }

    /// The writes that make a read of a copy stale, each author's newest first. Stranded writes are left out, and so are those
    /// that were made before the copy's value: a register that had them would hold nothing newer.
    pub(crate) fn newer_than<'a>(&'a self, key: u32, object: &'a Object) -> impl Iterator<Item = &'a Write> {
        let is_register = object.versions.iter().all(Version::is_register);
        let since_us = if is_register { self.last_written_us(key, object).unwrap_or(0) } else { 0 };
        let newer = self.authors(key).flat_map(move |(actor, numbers)| {
            let unseen = (object.seen.get(actor) as usize..numbers.len()).map(move |n| self.get(numbers[n]));
            unseen.rev().take_while(move |write| write.written_us >= since_us)
        });
        newer.filter(|write| write.fate != Fate::Stranded)
    }

    /// The time of the newest write that a copy holds.
    pub(crate) fn last_written_us(&self, key: u32, object: &Object) -> Option<u64> {
        let numbers = object.versions.iter().filter_map(|version| self.find(key, version.dot));
        numbers.map(|number| self.get(number).written_us).max()
    }

    /// Whether all writes to a key have reached these regions, or never will.
    pub(super) fn is_settled(&self, key: u32, regions: Regions) -> bool {
        let mut latest = self.authors(key).filter_map(|(_, numbers)| numbers.last()).map(|number| self.get(*number));
        latest.all(|write| write.fate == Fate::Stranded || regions.without(write.reached).is_empty())
    }

    fn authors(&self, key: u32) -> impl Iterator<Item = (Actor, &Chunked<u32>)> {
        let from = self.by_dot.range((key, Actor { node: Default::default(), epoch: 0 })..);
        from.map_while(move |((other, actor), numbers)| (*other == key).then_some((*actor, numbers)))
    }

    fn regions(&self) -> std::ops::Range<u8> {
        0..self.by_region.len() as u8
    }

    fn pairs(&self) -> impl Iterator<Item = (u8, u8)> {
        self.regions().flat_map(|from| self.regions().filter(move |to| *to != from).map(move |to| (from, to)))
    }

    fn link(&self, from: u8, to: u8) -> usize {
        usize::from(from) * self.by_region.len() + usize::from(to)
    }

    fn lag_after(&self, from: u8, settled: usize, now_us: u64) -> Lag {
        let writes = &self.by_region[usize::from(from)];
        let us = writes.get(settled).map_or(0, |oldest| now_us.saturating_sub(self.get(*oldest).written_us));
        Lag { waiting: (writes.len() - settled) as u64, us }
    }

    /// The writes of one region that have not reached another.
    pub(crate) fn lag(&self, from: u8, to: u8, now_us: u64) -> Lag {
        self.lag_after(from, self.links[self.link(from, to)].settled, now_us)
    }

    /// The time that the latest write took from one region to another, microseconds.
    pub(crate) fn last_delay_us(&self, from: u8, to: u8) -> Option<u64> {
        self.links[self.link(from, to)].last_delay_us
    }

    /// The link with the oldest write that has not arrived.
    pub(crate) fn longest_lag(&self, now_us: u64) -> Option<(u8, u8, Lag)> {
        let lags = self.pairs().map(|(from, to)| (from, to, self.lag(from, to, now_us)));
        lags.filter(|(.., lag)| lag.waiting > 0).max_by_key(|(.., lag)| lag.us)
    }

    /// The writes that only this region has. Their span is the RPO if the region never returns.
    pub(crate) fn only_in(&self, region: u8, now_us: u64) -> Lag {
        let peers = self.regions().filter(|to| *to != region && !self.wiped.has(*to));
        let settled = peers.map(|to| self.links[self.link(region, to)].settled).max().unwrap_or(0);
        // In the strong mode, successive writes may be known to have reached different regions.
        let later = self.by_region[usize::from(region)].iter_from(settled).map(|number| self.get(*number));
        let not_at_risk = later.take_while(|write| write.reached.len() > 1 || write.fate == Fate::Stranded).count();
        self.lag_after(region, settled + not_at_risk, now_us)
    }
}

/// Recording.
impl Ledger {
    pub(super) fn get_mut(&mut self, number: u32) -> &mut Write {
        self.writes.get_mut(number as usize).expect("the ledger gave out this number")
    }

    pub(super) fn add(&mut self, write: Write) -> u32 {
        let (number, key, region, dot) = (self.writes.len() as u32, write.key, write.region, write.version.dot);
        let numbers = self.by_dot.entry((key, dot.actor)).or_default();
        // Only broken rules use a dot twice.
        numbers.truncate(dot.n.saturating_sub(1) as usize);
        numbers.push(number);
        self.by_region[usize::from(region)].push(number);
        if write.fate == Fate::Stranded {
            self.unfenced.entry(region).or_default().push(number);
        }
        let reached = write.reached;
        self.writes.push(Write { reached: Regions::default(), ..write });
        reached.iter().for_each(|holder| self.set_reached(number, holder, true));
        self.regions().for_each(|to| self.settle(region, to));
        number
    }

    fn set_reached(&mut self, number: u32, region: u8, is_there: bool) {
        let write = self.get_mut(number);
        let (old, new) = (write.reached, write.reached.set(region, is_there));
        write.reached = new;
        self.held[usize::from(region)] = self.held(region) + u64::from(is_there) - u64::from(old.has(region));
        self.held_anywhere = self.held_anywhere + u64::from(old.is_empty()) - u64::from(new.is_empty());
    }

    /// Notes that a region has the writes that its new copy of a key reflects, and its old copy did not.
    pub(super) fn arrive(&mut self, region: u8, key: u32, [old, new]: [&Object; 2], now_us: u64) {
        for dot in dots_between(old, new) {
            let Some(number) = self.find(key, dot) else { continue };
            self.rescue(number, region);
            let write = self.get(number);
            let (from, delay_us) = (write.region, now_us - write.written_us);
            self.set_reached(number, region, true);
            let link = self.link(from, region);
            self.links[link].last_delay_us = Some(delay_us);
            if from != region && whole_ms(delay_us) > self.sampled_ms() {
                self.lag_curve.push((now_us, whole_ms(delay_us)));
            }
            self.settle(from, region);
        }
    }

    /// Notes that a rebuild has taken writes from a region.
    pub(super) fn depart(&mut self, region: u8, key: u32, [old, new]: [&Object; 2]) {
        for dot in dots_between(new, old) {
            let Some(number) = self.find(key, dot) else { continue };
            let write = self.get(number);
            let (from, is_stranded) = (write.region, write.fate == Fate::Stranded);
            self.set_reached(number, region, false);
            if !is_stranded {
                let link = self.link(from, region);
                self.links[link].settled = 0;
                self.settle(from, region);
            }
        }
    }

    fn settle(&mut self, from: u8, to: u8) {
        let link = self.link(from, to);
        let open = self.by_region[usize::from(from)].iter_from(self.links[link].settled).map(|number| self.get(*number));
        self.links[link].settled += open.take_while(|write| write.reached.has(to) || write.fate == Fate::Stranded).count();
    }

    fn sampled_ms(&self) -> u32 {
        self.lag_curve.last().map_or(0, |(_, ms)| *ms)
    }

    pub(super) fn sample_lag(&mut self, now_us: u64) {
        if now_us < self.sample_us {
            return;
        }
        self.sample_us = now_us + SECOND;
        let lag_ms = self.longest_lag(now_us).map_or(0, |(.., lag)| whole_ms(lag.us));
        if self.sampled_ms() != lag_ms {
            self.lag_curve.push((now_us, lag_ms));
        }
    }
}

/// A lag as a value of [`Ledger::lag_curve`].
pub(crate) fn whole_ms(us: u64) -> u32 {
    u32::try_from(us / MS).unwrap_or(u32::MAX)
}

/// The dots that the second copy reflects and the first does not.
pub(super) fn dots_between<'a>(old: &'a Object, new: &'a Object) -> impl Iterator<Item = Dot> + 'a {
    new.seen.iter().flat_map(|(actor, last)| (old.seen.get(actor)..last).map(move |n| Dot { actor, n: n + 1 }))
}
