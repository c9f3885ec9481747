//! The DNS service: it concludes from the checkers which regions are healthy, and answers queries by policy.

use super::config::{Config, Regions};
use super::message::{Message, Order, Record};
use super::notes;
use super::policy::{self, Records};
use super::role::Role;
use crate::base::draw::{Purpose, mix};
use crate::base::{Encode, Encoder, NodeId, Note};
use crate::contract::core::{Effects, Input, Slot};
use std::sync::Arc;

/// The DNS service.
#[derive(Clone, Debug)]
pub struct Dns {
    config: Arc<Config>,
    /// The weight of each region's record.
    weights: Vec<u32>,
    /// Regions that are drained.
    drained: Regions,
    /// The healthy regions in each health checker's latest report. All regions count as healthy until its first report.
    reports: Vec<Regions>,
    healthy: Regions,
    /// How many queries were answered.
    answers: u32,
    last: Option<Answered>,
}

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
            healthy: config.all_regions(),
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
        self.reports.iter().filter(|report| report.has(region)).count() as u32
    }

    /// How many queries it has answered.
    pub fn answers(&self) -> u32 {
        self.answers
    }

    /// The answer of the last step.
    pub fn last(&self) -> Option<Answered> {
        self.last
    }

    pub(super) fn handle(&mut self, input: Input<Role>, out: &mut Effects<Role>) {
        self.last = None;
        match input {
            Input::Started { disk } => self.start(disk),
            Input::Message { from, message: Message::Query { resolver } } => self.answer(from, resolver, out),
            Input::Message { from, message: Message::Report { healthy } } => self.hear(from, healthy, out),
            Input::Message { from, message: Message::Change { n, order } } => self.change(from, n, order, out),
            Input::WriteFailed(_) => out.exit(Note::new(&notes::CANNOT_WRITE, [])),
            _ => {}
        }
    }

    fn start(&mut self, disk: Vec<Slot<Record>>) {
        for slot in disk {
            match slot {
                Slot::Intact(Record::Weight(region, weight)) => self.weights[usize::from(region)] = weight,
                Slot::Intact(Record::Drain(region, on)) => self.drained = self.drained.set(region, on),
                _ => {}
            }
        }
    }

    fn answer(&mut self, from: NodeId, resolver: u32, out: &mut Effects<Role>) {
        let records = Records { listed: self.listed(), healthy: self.healthy, weights: &self.weights };
        let draw = mix(self.config.luck, Purpose::Answer, from.0.into(), self.answers.into());
        let regions = policy::answer(&self.config, &records, self.config.place(from), draw);
        self.answers = self.answers.wrapping_add(1);
        self.last = Some(Answered { to: from, regions });
        if regions.is_empty() {
            out.note(Note::new(&notes::HAS_NO_ANSWER, [from.0.into()]));
        }
        out.send(from, Message::Answer { resolver, regions, ttl_us: self.config.ttl_us });
    }

    fn hear(&mut self, from: NodeId, healthy: Regions, out: &mut Effects<Role>) {
        let checker = self.config.checker_at(from);
        if let Some(checker) = checker {
            self.reports[checker] = healthy;
        }
        let checkers = self.reports.len() as u32;
        for region in self.config.all_regions().iter() {
            let votes = self.votes(region);
            let is_healthy = match checker {
                Some(_) => self.config.rules.is_healthy(votes, checkers, self.config.healthy_percent),
                // Users report only under a broken rule. The next checker's report overrides them.
                None => self.healthy.and(healthy).has(region),
            };
            if is_healthy == self.healthy.has(region) {
                continue;
            }
            self.healthy = self.healthy.set(region, is_healthy);
            let node = u64::from(self.config.region(region).0);
            out.note(if is_healthy {
                Note::new(&notes::PUTS_BACK, [node, votes.into(), checkers.into()])
            } else if self.healthy.is_empty() {
                Note::new(&notes::FINDS_NONE_HEALTHY, [node])
            } else {
                Note::new(&notes::TAKES_OUT, [node, votes.into(), checkers.into()])
            });
        }
    }

    fn change(&mut self, from: NodeId, n: u32, order: Order, out: &mut Effects<Role>) {
        let (region, record) = match order {
            Order::Weigh(region, weight) => (region, Record::Weight(region, weight)),
            Order::Drain(region, on) => (region, Record::Drain(region, on)),
            Order::Fail(_) | Order::Slow(_) => return,
        };
        let node = u64::from(self.config.region(region).0);
        self.start(vec![Slot::Intact(record)]);
        out.note(match record {
            Record::Weight(_, weight) => Note::new(&notes::WEIGHS, [node, weight.into()]),
            Record::Drain(_, true) => Note::new(&notes::DRAINS, [node]),
            _ => Note::new(&notes::ENDS_DRAIN, [node]),
        });
        let write = out.persist(record);
        out.send_after(from, Message::Changed { n }, Some(write));
    }
}

impl Encode for Dns {
    fn encode(&self, to: &mut Encoder) {
        self.weights.iter().for_each(|weight| to.u32(*weight));
        to.u32(self.drained.0);
        self.reports.iter().for_each(|report| to.u32(report.0));
        to.u32(self.healthy.0);
        to.u32(self.answers);
    }
}
