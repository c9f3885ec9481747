//! Outages of regions, with the moments from which the RTO follows.
//!
//! The ledger needs them to tell whether a write is lost, so they belong to the checks and not to the journal.

mod parts;
mod reach;
mod stalls;

pub(crate) use self::parts::Part;
pub(super) use self::reach::executes_writes;
pub(crate) use self::reach::is_cut_off;

use self::stalls::{Stall, Waiting};
use super::AnyRegions;
use crate::core::config::Config;
use crate::core::message::Assignment;
use crate::core::node::Node;
use netsplit_base::{Chunked, NodeId};
use netsplit_router::core::config::{Config as Routing, Regions};
use netsplit_router::core::role::Role;
use netsplit_sim::World;
use netsplit_sim::trace::{Event, EventKind};
use std::collections::BTreeMap;

/// The end of a span that is still going on.
const NOT_YET: u64 = u64::MAX;

/// A time in which a region is down, paused, without its disk or cut off, or in which a failover replaces it. Times are microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Outage {
    pub(crate) region: u8,
    pub(crate) since_us: u64,
    /// The time at which the region was back.
    pub(crate) until_us: Option<u64>,
    /// The time from which the region was back and some region accepted writes. A promotion or an election may delay it.
    over_us: u64,
    /// Whether the region itself failed. Otherwise a failover replaced it while it worked.
    has_failed: bool,
    /// The time since which the region is stopped. A region that is only cut off may still accept writes.
    stopped_us: Option<u64>,
    /// The time at which DNS found the region unhealthy.
    noticed_us: Option<u64>,
    failover: Option<Failover>,
    /// The latest reason why a stalled write could not succeed whatever DNS said, and the end of that reason.
    obstacle: Option<(Part, u64)>,
    /// The time until which DNS sent a stalled user to a failed region instead of a working one.
    misrouted_us: u64,
    pub(crate) recovery: Recovery,
}

/// The first failover during an outage. Times are microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Failover {
    at_us: u64,
    is_automatic: bool,
    /// The time from which a new writer accepted writes.
    promoted_us: u64,
}

/// The effect of an outage on users. A user is stalled from a write that must be repeated or times out, until one gets a reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Recovery {
    NoUserStalled,
    Pending,
    /// The time at which the last stalled user got a reply, or had no request waiting after all outages were over.
    At(u64),
}

impl Outage {
    fn new(region: u8, since_us: u64) -> Outage {
        Outage {
            region,
            since_us,
            until_us: None,
            over_us: NOT_YET,
            has_failed: true,
            stopped_us: None,
            noticed_us: None,
            failover: None,
            obstacle: None,
            misrouted_us: 0,
            recovery: Recovery::NoUserStalled,
        }
    }

    /// The time from the start of the outage until every user could write again; while some cannot, until now.
    pub(crate) fn rto_us(&self, now_us: u64) -> u64 {
        match self.recovery {
            Recovery::NoUserStalled => 0,
            Recovery::Pending => now_us.saturating_sub(self.since_us),
            Recovery::At(at_us) => at_us - self.since_us,
        }
    }

    /// The end of the outage's bands in the time bar; `None` while they grow. A failover has bands even if no user stalled.
    pub(crate) fn bands_end_us(&self) -> Option<u64> {
        match self.recovery {
            Recovery::NoUserStalled => match self.failover {
                None => Some(self.since_us),
                Some(Failover { promoted_us: NOT_YET, .. }) => None,
                Some(failover) => Some(failover.promoted_us),
            },
            Recovery::Pending => None,
            Recovery::At(at_us) => Some(at_us),
        }
    }

    /// Records when each of three milestones is first reached: DNS finds the region unhealthy, a failover's new writer is ready,
    /// and the outage is over. The last two need `has_executor`, which says that some region executes writes.
    fn note_milestones(&mut self, healthy_in_dns: Regions, has_executor: bool, now_us: u64) {
        let is_back = self.until_us.is_some();
        if !is_back && !healthy_in_dns.has(self.region) {
            self.noticed_us.get_or_insert(now_us);
        }
        if !has_executor {
            return;
        }
        if let Some(failover) = &mut self.failover {
            failover.promoted_us = failover.promoted_us.min(now_us);
        }
        if is_back {
            self.over_us = self.over_us.min(now_us);
        }
    }
}

/// All outages of a run. A stall counts against the latest outage before it, however many follow while it lasts.
#[derive(Clone, Debug)]
pub(crate) struct Outages {
    pub(crate) all: Chunked<Outage>,
    /// The outages that are not over, as indexes.
    lasting: Vec<usize>,
    /// The time since which all outages are over, microseconds.
    all_over_us: u64,
    /// Each user's writes that have not returned.
    waiting: BTreeMap<NodeId, Vec<Waiting>>,
    stalls: Vec<Stall>,
    /// The index of the latest outage that has stalled users.
    last_stalling: Option<usize>,
    /// The controller's latest decision.
    assignment: Assignment,
}

/// Reading.
impl Outages {
    pub(super) fn new() -> Outages {
        Outages {
            all: Chunked::default(),
            lasting: Vec::new(),
            all_over_us: 0,
            waiting: BTreeMap::new(),
            stalls: Vec::new(),
            last_stalling: None,
            assignment: Assignment::FIRST,
        }
    }

    /// The outage whose RTO is shown: the latest, unless it began while users were stalled by an earlier one.
    pub(crate) fn current(&self) -> Option<&Outage> {
        let latest = self.all.last()?;
        let Some(index) = self.last_stalling else { return Some(latest) };
        let last_stalling = &self.all[index];
        match last_stalling.recovery {
            Recovery::At(recovered_us) if recovered_us <= latest.since_us => Some(latest),
            _ => Some(last_stalling),
        }
    }

    /// The current outage or, if that is only a failover, the latest one in which a region failed.
    pub(crate) fn latest_failure(&self) -> Option<&Outage> {
        let current = self.current()?;
        if current.has_failed {
            return Some(current);
        }
        let mut newest_first = (0..self.all.len()).rev().map(|index| &self.all[index]);
        newest_first.find(|outage| outage.has_failed)
    }

    /// The index of the outage from which a region is not back.
    fn open_outage(&self, region: u8) -> Option<usize> {
        self.lasting.iter().copied().find(|index| self.all[*index].region == region && self.all[*index].until_us.is_none())
    }

    pub(super) fn is_out(&self, region: u8) -> bool {
        self.open_outage(region).is_some()
    }

    /// The time since which a region is stopped, microseconds.
    pub(super) fn stopped_us(&self, region: u8) -> Option<u64> {
        self.all[self.open_outage(region)?].stopped_us
    }

    /// The regions that execute writes now, except a writer that the controller has replaced.
    fn executors(&self, config: &Config, world: &World<impl AnyRegions>) -> Regions {
        config.regions().filter(|region| executes_writes(region, self.assignment.epoch, config, world))
    }
}

/// Recording.
impl Outages {
    /// Begins, advances and ends outages after an event.
    pub(super) fn step(&mut self, event: &Event, config: &Config, world: &World<impl AnyRegions>) {
        let is_routine = matches!(
            event.kind,
            EventKind::Delivered | EventKind::TimerFired | EventKind::Persisted | EventKind::Invoked | EventKind::Lost
        );
        if !is_routine {
            self.follow_regions(event.at_us, config, world);
        }
        if event.node() == Some(Config::CONTROLLER) {
            self.follow_controller(event, world);
        }
        if !self.lasting.is_empty() {
            self.follow_lasting(event.at_us, config, world);
        }
        self.follow_stalls(event.at_us, config, world);
    }

    /// Applies `change` to an outage. It writes only a real change, because writing copies storage that checkpoints share.
    fn update(&mut self, index: usize, change: impl FnOnce(&mut Outage)) {
        let mut outage = self.all[index];
        change(&mut outage);
        if outage != self.all[index]
            && let Some(stored) = self.all.get_mut(index)
        {
            *stored = outage;
        }
    }

    /// Adds a lasting outage, and returns its index.
    fn begin(&mut self, outage: Outage) -> usize {
        self.all_over_us = NOT_YET;
        self.lasting.push(self.all.len());
        self.all.push(outage);
        self.all.len() - 1
    }

    /// Begins an outage for each region that has stopped or is cut off, and notes when such a region is back.
    fn follow_regions(&mut self, now_us: u64, config: &Config, world: &World<impl AnyRegions>) {
        // Of regions that fail together, the writer comes last, so that its outage is shown.
        let writer = self.assignment.writer;
        for region in config.regions().set(writer, false).iter().chain([writer]) {
            let is_stopped = reach::is_stopped(region, config, world);
            let has_failed = is_stopped || is_cut_off(region, config, world);
            let index = match self.open_outage(region) {
                Some(index) => index,
                None if has_failed => self.begin(Outage::new(region, now_us)),
                None => continue,
            };
            self.update(index, |outage| {
                if !has_failed {
                    outage.until_us = Some(now_us);
                }
                if is_stopped {
                    outage.stopped_us.get_or_insert(now_us);
                } else {
                    outage.stopped_us = None;
                }
            });
        }
    }

    /// Stores the controller's latest choice of writer. If that is a failover, it is noted in every outage whose recovery may
    /// wait for it: the old writer's, later ones that still last, and the one that is stalling users.
    fn follow_controller(&mut self, event: &Event, world: &World<impl AnyRegions>) {
        let Node::Controller(controller) = world.core(Config::CONTROLLER) else { return };
        let old = std::mem::replace(&mut self.assignment, controller.assignment());
        let is_failover = self.assignment.epoch > old.epoch && self.assignment.is_forced;
        if !is_failover {
            return;
        }
        let at_us = event.at_us;
        let writers_outage = match self.open_outage(old.writer) {
            Some(index) => index,
            // The old writer works, so the failover itself is the outage.
            None => self.begin(Outage { until_us: Some(at_us), has_failed: false, ..Outage::new(old.writer, at_us) }),
        };
        let failover = Failover { at_us, is_automatic: event.kind != EventKind::Acted, promoted_us: NOT_YET };
        for index in self.lasting.clone() {
            if index >= writers_outage {
                self.note_failover(index, failover);
            }
        }
        if !self.stalls.is_empty()
            && let Some(index) = self.last_stalling
        {
            self.note_failover(index, failover);
        }
    }

    /// Notes a failover in an outage, which keeps only its first one.
    fn note_failover(&mut self, index: usize, failover: Failover) {
        self.update(index, |outage| {
            outage.failover.get_or_insert(failover);
        });
    }

    /// Records the milestones of the lasting outages and of the latest one that has stalled users. Outages that are over leave
    /// `lasting`, and `all_over_us` gets the time at which none is left.
    fn follow_lasting(&mut self, now_us: u64, config: &Config, world: &World<impl AnyRegions>) {
        let Node::Routing(Role::Dns(dns), _) = world.core(Routing::DNS) else { return };
        let has_executor = !self.executors(config, world).is_empty();
        let mut lasting = std::mem::take(&mut self.lasting);
        for index in lasting.iter().copied().chain(self.last_stalling) {
            self.update(index, |outage| outage.note_milestones(dns.healthy(), has_executor, now_us));
        }
        lasting.retain(|index| self.all[*index].over_us == NOT_YET);
        self.all_over_us = if lasting.is_empty() { now_us } else { NOT_YET };
        self.lasting = lasting;
    }
}
