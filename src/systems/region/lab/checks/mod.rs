//! The live checks, and the figures that are measured in a run.
//!
//! The checks follow what each region has on disk ([`disks`]), and keep a record of every write ([`ledger`]).

mod copies;
mod disks;
pub(crate) mod ledger;
#[allow(unreachable_pub)]
pub(crate) mod notes;
pub(crate) mod outages;
mod users;

use self::disks::Disks;
use self::ledger::{Ledger, Rpo};
use self::outages::{Outages, executes_writes};
use self::users::Users;
use super::core::config::{Config, Mode, RESEND_US};
use super::core::database::Items;
use super::core::node::Node;
use crate::core;
use crate::journal::changes::Journal;
use crate::journal::latency::Latencies;
use netsplit_base::{Encoder, Note};
use netsplit_contract::checker::{Checker, EventsSeen};
use netsplit_contract::verdict::Verdict;
use netsplit_contract::violation::{Judged, properties};
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};
use std::sync::Arc;

// The events that the checks judge.
const WRITES: Judged = Judged::Notes(&[&core::notes::ACKNOWLEDGED, &core::notes::WRITES]);
const READS: Judged = Judged::Notes(&[&core::notes::READS, &core::notes::READS_NOTHING, &core::notes::READS_SIBLINGS]);

properties! {
    "region";
    WriteSaved, "write-saved", WRITE_SAVED_HOLDS, WRITE_SAVED_UNKNOWN, WRITES;
    LogsDrain, "logs-drain", LOGS_DRAIN_HOLDS, LOGS_DRAIN_UNKNOWN, WRITES;
    Converge, "regions-converge", CONVERGE_HOLDS, CONVERGE_UNKNOWN, WRITES;
    VersionsGrow, "versions-grow", VERSIONS_GROW_HOLDS, VERSIONS_GROW_UNKNOWN, WRITES;
    AnyOrder, "any-order", ANY_ORDER_HOLDS, ANY_ORDER_UNKNOWN, WRITES;
    SessionReads, "session-reads", SESSION_READS_HOLDS, SESSION_READS_UNKNOWN, READS;
}

/// A deployment of this system's nodes.
pub(crate) trait AnyRegions: Deployment<Node = Node> {}

impl<D: Deployment<Node = Node>> AnyRegions for D {}

/// All checks and measurements of a run.
#[derive(Clone, Debug)]
pub struct Checks {
    pub(super) config: Arc<Config>,
    events_seen: EventsSeen,
    pub(super) disks: Disks,
    pub(crate) ledger: Ledger,
    pub(crate) users: Users,
    pub(crate) latencies: Latencies,
    pub(crate) outages: Outages,
    pub(crate) journal: Journal,
    violations: Violations,
}

impl Checks {
    pub(crate) fn new(config: Arc<Config>) -> Checks {
        Checks {
            events_seen: EventsSeen::default(),
            disks: Disks::new(config.region_count()),
            ledger: Ledger::new(config.region_count()),
            users: Users::default(),
            latencies: Latencies::default(),
            outages: Outages::new(),
            journal: Journal::new(config.region_count()),
            violations: Violations::default(),
            config,
        }
    }

    /// The copies that a region has saved. In the strong mode, those that it has executed since it started.
    pub(crate) fn saved(&self, region: u8) -> &Items {
        self.disks.items(region)
    }

    /// The region whose loss would cost the longest span of writes; `None` if every write is in two regions.
    ///
    /// A region that is down accepts no more writes, so its span ends with its crash. After a failover or the loss of a disk,
    /// the span is that of the writes that are really gone, unless overdue writes put a longer one at risk.
    pub(crate) fn rpo(&self, now_us: u64) -> Option<Rpo> {
        let only_in = |region| self.ledger.only_in(region, self.outages.stopped_us(region).unwrap_or(now_us));
        let at_risk = self.config.regions().iter().map(|region| Rpo { region, writes: only_in(region), is_lost: false });
        let at_risk = at_risk.filter(|rpo| rpo.writes.waiting > 0).max_by_key(|rpo| rpo.writes.us);
        let Some(lost) = self.ledger.stranded_span(now_us) else { return at_risk };
        at_risk.filter(|rpo| rpo.writes.us > lost.writes.us.max(self.usual_lag_us())).or(Some(lost))
    }

    /// The longest lag that needs no fault to explain it, microseconds.
    fn usual_lag_us(&self) -> u64 {
        self.config.settings.batch_us + 2 * RESEND_US
    }

    fn applies(&self, property: &str) -> bool {
        let is_strong = self.config.settings.mode == Mode::Strong;
        match property {
            property::LogsDrain => !is_strong,
            property::SessionReads => !is_strong && self.config.settings.has_sessions,
            _ => true,
        }
    }

    /// The reason why replication cannot be judged now: a link on which writes are overdue.
    fn overdue(&self, now_us: u64) -> Option<Note> {
        let (from, to, lag) = self.ledger.longest_lag(now_us)?;
        let args = [self.config.arg(from), self.config.arg(to), lag.waiting];
        (lag.us > self.usual_lag_us()).then(|| Note::new(&notes::OVERDUE, args))
    }
}

impl<D: AnyRegions> Checker<D> for Checks {
    fn step(&mut self, event: &Event, world: &World<D>) {
        if !self.events_seen.advance(world) {
            return;
        }
        // A node whose write fails exits without a step.
        let stepped = event.node().filter(|_| event.kind.is_step() && event.kind != EventKind::WriteFailed);
        if let Some(node) = stepped {
            match (world.core(node), self.config.routing.region_at(node)) {
                (Node::Region(region), Some(at)) => self.region_step(at, region, event, world),
                (Node::User(user), _) => {
                    self.user_step(node, user, event, world);
                    self.record_user(user, event, world);
                }
                _ => {}
            }
        }
        self.outages.step(event, &self.config, world);
        self.ledger.follow_old_writers(|region, epoch| executes_writes(region, epoch, &self.config, world), event.at_us);
        self.ledger.sample_lag(event.at_us);
        self.record_regions(stepped.and_then(|node| self.config.routing.region_at(node)), event, world);
    }

    fn verdicts(&self, world: &World<D>) -> Vec<Verdict> {
        let overdue = self.overdue(world.kernel().now_us());
        let needs_replication = |verdict: &Verdict| matches!(verdict.property, property::LogsDrain | property::Converge);
        let verdicts = self.violations.verdicts(&TABLE, self.events_seen.unchecked(world));
        let verdicts = verdicts.filter(|verdict| self.applies(verdict.property));
        verdicts.map(|verdict| if needs_replication(&verdict) { verdict.open_because(overdue) } else { verdict }).collect()
    }

    fn violation_count(&self) -> u32 {
        self.violations.count()
    }

    fn encode_state(&self, world: &World<D>, to: &mut Encoder) {
        self.violations.encode(to);
        to.put(&(&self.disks, &self.ledger, &self.users));
        self.encode_users_writes(world, to);
    }
}
