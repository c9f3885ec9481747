//! The DNS service: it concludes from the checkers which regions are healthy, and answers queries by policy.
//!
//! Only checkers that report have a vote. While none does, every region keeps its last known health, which is on disk for restarts.

use super::config::{Config, Regions};
use super::decisions;
use super::message::{Message, Order, Record, Timer};
use super::notes;
use super::policy::{self, Policy, Records};
use super::role::Role;
use netsplit_base::encode::{items, list};
use netsplit_base::random::{Purpose, mix};
use netsplit_base::{LocalTime, NodeId, Note, OpId, WriteId, encode_fields};
use netsplit_node::{Effects, Input, Slot};
use std::sync::Arc;

/// A report counts for this many of its checker's intervals, so one or two lost reports change nothing. The figure is the lab's own.
const REPORT_LASTS_INTERVALS: u64 = 3;

/// The DNS service.
#[derive(Clone, Debug)]
pub struct Dns {
    config: Arc<Config>,
    /// The weight of each region's record.
    weights: Vec<u32>,
    /// Regions that are drained.
    drained: Regions,
    /// The healthy regions in each health checker's latest report. Until its first report, those that were healthy at the start.
    reports: Vec<Regions>,
    /// When each report stops counting, microseconds on this node's clock; `None` once it has.
    expiries_us: Vec<Option<u64>>,
    healthy: Regions,
    /// The orders applied since it started, each with its write. A late copy of one must not undo a later order.
    orders: Vec<(OpId, WriteId)>,
    /// How many queries were answered.
    answers: u32,
    last: Option<Answered>,
}

encode_fields!(Dns {
    weights => items(weights),
    drained,
    reports => items(reports),
    expiries_us => items(expiries_us),
    healthy, answers,
    orders => list(orders.iter().map(|(op, _)| op));
    skip config, last
});

/// An answer of the last step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answered {
    /// The users that asked.
    pub to: NodeId,
    /// The regions that it names.
    pub regions: Regions,
}

impl Dns {
    /// Before its first start.
    pub fn new(config: Arc<Config>) -> Dns {
        Dns {
            weights: config.regions.iter().map(|region| region.weight).collect(),
            drained: Regions::default(),
            reports: vec![config.all_regions(); config.checkers.len()],
            expiries_us: vec![Some(u64::MAX); config.checkers.len()],
            healthy: config.all_regions(),
            orders: Vec::new(),
            answers: 0,
            last: None,
            config,
        }
    }

    /// The weight of each region's record.
    pub fn weights(&self) -> &[u32] {
        &self.weights
    }

    /// Regions that are drained: no answer names them.
    pub fn drained(&self) -> Regions {
        self.drained
    }

    /// Regions that have a record: all that are not drained.
    pub fn listed(&self) -> Regions {
        self.config.all_regions().and(Regions(!self.drained.0))
    }

    /// Regions that it considers healthy.
    pub fn healthy(&self) -> Regions {
        self.healthy
    }

    /// The healthy regions in each health checker's latest report.
    pub fn reports(&self) -> &[Regions] {
        &self.reports
    }

    /// How many checkers consider a region healthy.
    pub fn votes(&self, region: u8) -> u32 {
        self.counted_reports().filter(|report| report.has(region)).count() as u32
    }

    /// A checker's latest report, while it counts.
    pub(crate) fn counted_report(&self, checker: usize) -> Option<Regions> {
        self.expiries_us[checker].map(|_| self.reports[checker])
    }

    fn counted_reports(&self) -> impl Iterator<Item = Regions> {
        (0..self.reports.len()).filter_map(|checker| self.counted_report(checker))
    }

    /// How many queries it has answered.
    pub fn answers(&self) -> u32 {
        self.answers
    }

    /// The answer of the last step.
    pub fn last(&self) -> Option<Answered> {
        self.last
    }

    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Role>, out: &mut Effects<Role>) {
        self.last = None;
        let now_us = now.monotonic_us;
        // Not only on the timer: after a pause, messages that waited come first.
        let has_expired = self.expire(now_us, out);
        match input {
            Input::Started { disk } => self.start(now_us, disk, out),
            Input::Message { from, message } => match message {
                Message::Query { resolver } => self.answer(from, resolver, out),
                Message::QueryOther { n, tried } => self.answer_other(from, n, tried, out),
                Message::Report { healthy } => self.hear(now_us, from, healthy, out),
                Message::Change { n, order } => self.change(from, n, order, out),
                _ => {}
            },
            Input::Timer(_) if !has_expired => self.arm(now_us, out),
            Input::WriteFailed(_) => out.exit(Note::new(&notes::CANNOT_WRITE, [])),
            _ => {}
        }
    }

    fn start(&mut self, now_us: u64, disk: Vec<Slot<Record>>, out: &mut Effects<Role>) {
        if disk.contains(&Slot::Corrupt) && !self.config.old.skips_corrupt_records {
            return out.exit(Note::new(&notes::DNS_DISK_CORRUPT, []));
        }
        disk.into_iter().filter_map(Slot::intact).for_each(|record| self.apply(record));
        out.decision(&decisions::LOADS_HEALTH, [self.healthy.len().into(), self.weights.len() as u64]);
        (0..self.reports.len()).for_each(|checker| self.keep_report(now_us, checker, self.healthy));
        self.arm(now_us, out);
    }

    fn apply(&mut self, record: Record) {
        match record {
            Record::Weight(region, weight) => self.weights[usize::from(region)] = weight,
            Record::Drain(region, on) => self.drained = self.drained.set(region, on),
            Record::Health(region, is_healthy) => self.healthy = self.healthy.set(region, is_healthy),
            Record::Charge(_) => {}
        }
    }

    pub(crate) fn records(&self) -> Records<'_> {
        Records { listed: self.listed(), healthy: self.healthy, weights: &self.weights }
    }

    /// The random draw for the next answer.
    fn draw(&self, to: NodeId) -> u64 {
        mix(self.config.seed, Purpose::Answer, to.0.into(), self.answers.into())
    }

    fn count_answer(&mut self, to: NodeId, regions: Regions) {
        self.answers = self.answers.wrapping_add(1);
        self.last = Some(Answered { to, regions });
    }

    fn answer(&mut self, from: NodeId, resolver: u32, out: &mut Effects<Role>) {
        let regions = policy::answer(&self.config, &self.records(), self.config.place(from), self.draw(from));
        self.count_answer(from, regions);
        if out.wants_decisions() {
            policy::report::answer(&self.config, &self.records(), from, regions, out);
        }
        if regions.is_empty() {
            out.note(Note::new(&notes::HAS_NO_ANSWER, [from.0.into()]));
        }
        out.send(from, Message::Answer { resolver, regions, ttl_us: self.config.ttl_us });
    }

    fn answer_other(&mut self, from: NodeId, n: u32, tried: Regions, out: &mut Effects<Role>) {
        let regions = policy::other(&self.config, &self.records(), self.config.place(from), tried, self.draw(from));
        self.count_answer(from, regions);
        out.send(from, Message::AnswerOther { n, regions });
    }

    fn hear(&mut self, now_us: u64, from: NodeId, healthy: Regions, out: &mut Effects<Role>) {
        match self.config.checker_at(from) {
            Some(checker) => {
                self.keep_report(now_us, checker, healthy);
                self.count_votes(out);
                self.arm(now_us, out);
            }
            // Users report only under a broken rule. The next checker's report overrides them.
            None => self.mark(self.healthy.and(healthy), out),
        }
    }

    fn keep_report(&mut self, now_us: u64, checker: usize, healthy: Regions) {
        self.reports[checker] = healthy;
        self.expiries_us[checker] = Some(now_us + self.lasts_us(checker));
    }

    fn lasts_us(&self, checker: usize) -> u64 {
        REPORT_LASTS_INTERVALS * self.config.checkers[checker].interval_us
    }

    /// Stops counting the reports of silent checkers. Returns true if there were any.
    fn expire(&mut self, now_us: u64, out: &mut Effects<Role>) -> bool {
        let mut has_expired = false;
        for checker in 0..self.reports.len() {
            if !self.config.old.reports_never_expire && self.expiries_us[checker].take_if(|at_us| *at_us <= now_us).is_some() {
                out.note(Note::new(&notes::DROPS_VOTES, [self.config.checker(checker).0.into(), self.lasts_us(checker)]));
                has_expired = true;
            }
        }
        if has_expired {
            self.count_votes(out);
            self.arm(now_us, out);
        }
        has_expired
    }

    /// Sets the timer for the report that expires first.
    fn arm(&self, now_us: u64, out: &mut Effects<Role>) {
        if let Some(at_us) = self.expiries_us.iter().flatten().min().filter(|_| !self.config.old.reports_never_expire) {
            out.set_timer(Timer::Silence, at_us - now_us, at_us - now_us);
        }
    }

    fn count_votes(&mut self, out: &mut Effects<Role>) {
        let checkers = self.counted_reports().count() as u32;
        out.decision(&decisions::COUNTS_CHECKERS, [checkers.into(), self.reports.len() as u64]);
        if checkers == 0 {
            return out.note(Note::new(&notes::HEARS_NO_CHECKER, []));
        }
        let is_healthy = |region| self.config.rules.is_healthy(self.votes(region), checkers, self.config.healthy_percent);
        self.mark(self.config.all_regions().filter(is_healthy), out);
    }

    /// Reports the votes of the regions whose health is about to change, and then those of the others that lack a vote.
    fn report_votes(&self, healthy: Regions, out: &mut Effects<Role>) {
        let checkers = self.counted_reports().count() as u32;
        let changed = Regions(healthy.0 ^ self.healthy.0);
        let disputed = self.config.all_regions().without(changed).filter(|region| self.votes(region) < checkers);
        if changed.is_empty() && disputed.is_empty() && healthy == self.config.all_regions() {
            out.decision(&decisions::FINDS_ALL_HEALTHY, []);
        }
        for region in changed.iter().chain(disputed.iter()) {
            let node = self.config.region(region).0.into();
            let percent = self.config.healthy_percent.into();
            out.decision(
                &decisions::TALLIES,
                [node, self.votes(region).into(), checkers.into(), percent, healthy.has(region).into()],
            );
        }
    }

    /// These regions are healthy from now on, and no others.
    fn mark(&mut self, healthy: Regions, out: &mut Effects<Role>) {
        if out.wants_decisions() {
            self.report_votes(healthy, out);
        }
        for region in Regions(healthy.0 ^ self.healthy.0).iter() {
            let record = Record::Health(region, healthy.has(region));
            self.apply(record);
            if !self.config.old.forgets_health {
                out.persist(record);
            }
            let node = u64::from(self.config.region(region).0);
            let args = [node, self.votes(region).into(), self.counted_reports().count() as u64];
            out.note(if healthy.has(region) {
                Note::new(&notes::PUTS_BACK, args)
            } else if self.healthy.is_empty() && healthy.is_empty() {
                Note::new(&notes::FINDS_NONE_HEALTHY, [node])
            } else {
                Note::new(&notes::TAKES_OUT, args)
            });
        }
    }

    fn change(&mut self, from: NodeId, n: u32, order: Order, out: &mut Effects<Role>) {
        let op = OpId { client: from, n };
        if let Some((_, write)) = self.orders.iter().find(|(applied, _)| *applied == op && !self.config.old.repeats_orders) {
            return out.send_after(from, Message::Changed { n }, Some(*write));
        }
        let (region, record) = match order {
            Order::Weigh(region, weight) => (region, Record::Weight(region, weight)),
            Order::Drain(region, on) => (region, Record::Drain(region, on)),
            Order::Fail(_) | Order::Slow(_) => return,
        };
        let node = u64::from(self.config.region(region).0);
        let was_drained = self.drained.has(region);
        out.decision(&decisions::SAVES_ORDER, [node]);
        self.apply(record);
        out.note(match record {
            Record::Weight(_, weight) => Note::new(&notes::WEIGHS, [node, weight.into()]),
            Record::Drain(_, true) => Note::new(&notes::DRAINS, [node]),
            _ if was_drained => Note::new(&notes::ENDS_DRAIN, [node]),
            _ => Note::new(&notes::HAS_NO_DRAIN, [node]),
        });
        if matches!(record, Record::Weight(..)) && self.config.policy != Policy::Weighted {
            out.note(Note::new(&notes::IGNORES_WEIGHT, []));
        }
        let write = out.persist(record);
        self.orders.push((op, write));
        out.send_after(from, Message::Changed { n }, Some(write));
    }
}
