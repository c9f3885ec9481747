//! The controller, which names the writer region as the control plane of Aurora Global Database does.
//!
//! It repeats its decision until every region has confirmed it, but waits for none of them in a failover. So an old writer that it
//! cannot reach goes on accepting writes.

use super::config::{Config, RESEND_US};
use super::message::{Assignment, Message, Record, Request, Timer};
use super::node::Node;
use super::notes;
use netsplit_base::time::SECOND;
use netsplit_base::{NodeId, Note, WriteId, encode_fields};
use netsplit_node::{Effects, Input};
use netsplit_router::core::config::{CheckerConfig, Regions};
use netsplit_router::core::places::round_trip_us;
use std::sync::Arc;

/// The time that a switchover may take beyond the collection of the last batch, microseconds. The figure is the lab's own.
const SWITCHOVER_US: u64 = 10 * SECOND;

/// The controller.
#[derive(Clone, Debug)]
pub(crate) struct Controller {
    config: Arc<Config>,
    assignment: Assignment,
    /// The regions that have not confirmed the assignment.
    unconfirmed: Regions,
    /// The time of the assignment or of the restart, microseconds on the controller's clock.
    since_us: u64,
    /// The healthy regions in the latest message from DNS; none between a restart and the next message.
    healthy: Regions,
    /// The end of the grace period of a writer that DNS has not found healthy since its appointment, microseconds. An operator
    /// may choose a region before DNS trusts it again.
    grace_until_us: Option<u64>,
    last_write: Option<WriteId>,
    has_lost_disk: bool,
}

encode_fields!(Controller { assignment, unconfirmed, since_us, healthy, grace_until_us, has_lost_disk; skip config, last_write });

impl Controller {
    pub(super) fn new(config: Arc<Config>) -> Controller {
        Controller {
            assignment: Assignment::FIRST,
            unconfirmed: Regions::default(),
            since_us: 0,
            healthy: config.regions(),
            grace_until_us: None,
            last_write: None,
            has_lost_disk: false,
            config,
        }
    }

    pub(crate) fn assignment(&self) -> Assignment {
        self.assignment
    }

    pub(super) fn handle(&mut self, now_us: u64, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Started { disk } => self.start(now_us, Record::of_complete(disk), out),
            Input::Request { .. } if self.has_lost_disk => out.note(Note::new(&notes::HAS_LOST_DISK, [])),
            _ if self.has_lost_disk => {}
            Input::Request { request: Request::Failover(to) | Request::Switchover(to), .. } if to == self.assignment.writer => {
                out.note(Note::new(&notes::IS_WRITER, [self.config.arg(to)]));
            }
            Input::Request { request: Request::Failover(to), .. } => self.fail_over(now_us, to, out),
            Input::Request { request: Request::Switchover(to), .. } => {
                out.note(Note::new(&notes::STARTS_SWITCHOVER, [self.assignment.writer, to].map(|at| self.config.arg(at))));
                self.assign(now_us, Assignment { successor: Some(to), ..self.assignment }, out);
            }
            Input::Message { message: Message::Health(healthy), .. } => self.watch(now_us, healthy, out),
            Input::Message { from, message: Message::Assigned { revision } } if revision == self.assignment.revision => {
                self.confirm(now_us, from, out);
            }
            Input::Timer(_) => self.retry(now_us, out),
            _ => {}
        }
    }

    fn start(&mut self, now_us: u64, records: Option<Vec<Record>>, out: &mut Effects<Node>) {
        let Some(records) = records else {
            self.has_lost_disk = true;
            return out.note(Note::new(&notes::HAS_LOST_DISK, []));
        };
        if now_us > 0 {
            self.healthy = Regions::default();
        }
        let mut untrusted = None;
        for record in records {
            match record {
                Record::Assigned(assignment) => {
                    (self.assignment, self.unconfirmed, self.since_us) = (assignment, self.config.regions(), now_us);
                }
                Record::Trusted(epoch, is_trusted) => untrusted = (!is_trusted).then_some(epoch),
                _ => {}
            }
        }
        self.grace_until_us = (untrusted == Some(self.assignment.epoch)).then(|| now_us + self.grace_us());
        self.announce(out);
    }

    /// The longest time that DNS needs to trust a working region: a failing check ends, enough checks pass, and the news travels.
    fn grace_us(&self) -> u64 {
        let needed_us = |checker: &CheckerConfig| {
            let check_us = checker.connect_timeout_us + checker.timeout_us;
            check_us + u64::from(checker.threshold) * (checker.interval_us + check_us)
        };
        self.config.routing.checkers.iter().map(needed_us).max().unwrap_or(0) + RESEND_US
    }

    /// Replaces an unhealthy writer. Regions with its database come first, then the nearest, which usually lags least.
    fn watch(&mut self, now_us: u64, healthy: Regions, out: &mut Effects<Node>) {
        let writer = self.assignment.writer;
        self.healthy = healthy;
        if self.grace_until_us.take_if(|_| healthy.has(writer)).is_some() {
            out.persist(Record::Trusted(self.assignment.epoch, true));
        }
        if !self.config.settings.fails_over || healthy.has(writer) || self.grace_until_us.is_some_and(|at_us| now_us < at_us) {
            return;
        }
        let place = |region: u8| self.config.routing.regions[usize::from(region)].place;
        let rank = |region: &u8| (self.unconfirmed.has(*region), round_trip_us(place(writer), place(*region)));
        if let Some(to) = healthy.iter().min_by_key(rank) {
            self.fail_over(now_us, to, out);
        }
    }

    fn fail_over(&mut self, now_us: u64, to: u8, out: &mut Effects<Node>) {
        out.note(Note::new(&notes::FAILS_OVER, [self.assignment.writer, to].map(|at| self.config.arg(at))));
        self.promote(now_us, to, true, out);
    }

    /// A switchover needs the confirmations of both regions, so that a successor that is down never becomes the writer.
    fn confirm(&mut self, now_us: u64, from: NodeId, out: &mut Effects<Node>) {
        let Some(region) = self.config.routing.region_at(from) else { return };
        self.unconfirmed = self.unconfirmed.set(region, false);
        let is_confirmed = |to: &u8| !self.unconfirmed.has(*to) && !self.unconfirmed.has(self.assignment.writer);
        if let Some(to) = self.assignment.successor.filter(is_confirmed) {
            out.note(Note::new(&notes::ENDS_SWITCHOVER, [self.config.arg(to)]));
            self.promote(now_us, to, false, out);
        }
    }

    fn retry(&mut self, now_us: u64, out: &mut Effects<Node>) {
        let limit_us = SWITCHOVER_US + self.config.settings.batch_us;
        match self.assignment.successor.filter(|_| now_us >= self.since_us + limit_us) {
            Some(to) => {
                out.note(Note::new(&notes::CANCELS_SWITCHOVER, [self.config.arg(to), limit_us]));
                self.assign(now_us, Assignment { successor: None, ..self.assignment }, out);
            }
            None => self.announce(out),
        }
    }

    fn promote(&mut self, now_us: u64, writer: u8, is_forced: bool, out: &mut Effects<Node>) {
        let epoch = self.assignment.epoch + 1;
        self.grace_until_us = (self.config.settings.fails_over && !self.healthy.has(writer)).then(|| now_us + self.grace_us());
        if self.grace_until_us.is_some() {
            out.persist(Record::Trusted(epoch, false));
        }
        self.assign(now_us, Assignment { epoch, writer, successor: None, is_forced, ..self.assignment }, out);
    }

    fn assign(&mut self, now_us: u64, assignment: Assignment, out: &mut Effects<Node>) {
        self.assignment = Assignment { revision: self.assignment.revision + 1, ..assignment };
        (self.unconfirmed, self.since_us) = (self.config.regions(), now_us);
        self.last_write = Some(out.persist(Record::Assigned(self.assignment)));
        self.announce(out);
    }

    fn announce(&self, out: &mut Effects<Node>) {
        for region in self.unconfirmed.iter() {
            out.send_after(self.config.node(region), Message::Assign(self.assignment), self.last_write);
        }
        if !self.unconfirmed.is_empty() {
            out.set_timer(Timer::Retry, RESEND_US, RESEND_US);
        }
    }
}
