//! The record that the lane view draws. It outlasts the trace, and no verdict depends on it.
//!
//! A run with steady traffic records each region's state and backlog. Any other run records the latest changes of single keys.

use crate::checks::ledger::Ledger;
use crate::checks::{AnyRegions, Checks};
use crate::core::config::{Mode, RESEND_US};
use crate::core::database::Items;
use crate::core::message::Request as Order;
use crate::core::user::User;
use netsplit_base::time::MS;
use netsplit_base::{Chunked, EventId, OpId};
use netsplit_raft::core::{Command, Server};
use netsplit_sim::World;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_store::core::ap::Object;
use std::sync::Arc;

/// The least number of changes that are kept.
const CHANGES_KEPT: usize = 1_024;
/// The least number of requests, and of pending writes, that are kept.
const REQUESTS_KEPT: usize = 32;
/// A backlog has at most one sample in this time, microseconds.
const SAMPLE_US: u64 = 20 * MS;
/// The state of a region without events is renewed after this time, microseconds.
const REVIEW_US: u64 = 250 * MS;

/// A change of one key on a region's disk.
#[derive(Clone, Debug)]
pub(crate) struct KeyChange {
    pub(crate) region: u8,
    pub(crate) key: u32,
    pub(crate) at_us: u64,
    pub(crate) event: EventId,
    pub(crate) before: Arc<Object>,
    pub(crate) after: Arc<Object>,
    /// The time at which the region took a new writer's database, if that caused the change.
    pub(crate) rebuilt_us: Option<u64>,
}

/// A request that is not part of the steady traffic.
#[derive(Clone, Debug)]
pub(crate) struct Request {
    id: OpId,
    /// Its index in the history.
    pub(crate) index: usize,
    /// The region that replied, or else the first one that it was sent to.
    pub(crate) region: Option<u8>,
    /// The number of its write in the ledger.
    pub(crate) write: Option<u32>,
    /// The copy that the reply came from.
    pub(crate) object: Option<Arc<Object>>,
    pub(crate) is_stale: bool,
}

/// A period in which a write is the next one that a region's Raft log has to execute.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Pending {
    pub(crate) region: u8,
    pub(crate) op: OpId,
    pub(crate) key: u32,
    pub(crate) from_us: u64,
    /// The event that began it.
    pub(crate) event: EventId,
    pub(crate) to_us: Option<u64>,
}

/// A period in which a region's state stays the same. It ends when the next one begins.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Period {
    pub(crate) from_us: u64,
    /// The region's event that began it; [`EventId::NONE`] if only time has passed.
    pub(crate) event: EventId,
    /// The epoch of the database.
    pub(crate) epoch: u64,
    /// Whether writes are overdue in the region, or it is still being promoted.
    pub(crate) is_behind: bool,
    /// Whether the region is the epoch's writer, and whether a failover began the epoch.
    pub(crate) is_writer: bool,
    pub(crate) is_forced: bool,
    /// The number of writes that the region has at the start, and at the end.
    pub(crate) writes: [u64; 2],
}

/// The journal of a run. All lists are in the order of time.
#[derive(Clone, Debug, Default)]
pub(crate) struct Journal {
    pub(crate) changes: Chunked<KeyChange>,
    /// The time of the latest change that is no longer kept, microseconds.
    pub(crate) forgotten_us: u64,
    pub(crate) requests: Chunked<Request, 8>,
    pub(crate) pending: Chunked<Pending, 8>,
    pub(crate) periods: Vec<Chunked<Period, 8>>,
    /// By region, the number of writes that other regions have and it lacks, with the time from which that holds.
    pub(crate) backlogs: Vec<Chunked<(u64, u64), 256>>,
    review_us: u64,
}

impl Journal {
    pub(crate) fn new(regions: usize) -> Journal {
        let first = Period {
            from_us: 0,
            event: EventId::NONE,
            epoch: 1,
            is_behind: false,
            is_writer: false,
            is_forced: false,
            writes: [0; 2],
        };
        Journal {
            periods: vec![Chunked::from_iter([first]); regions],
            backlogs: vec![Chunked::new(); regions],
            ..Journal::default()
        }
    }

    fn request(&mut self, id: OpId) -> Option<&mut Request> {
        let at = (0..self.requests.len()).rfind(|at| self.requests[*at].id == id)?;
        self.requests.get_mut(at)
    }

    pub(crate) fn executed(&mut self, id: OpId, number: u32) {
        self.request(id).into_iter().for_each(|request| request.write = Some(number));
    }

    fn follow_log(&mut self, region: u8, raft: &Server, &Event { id: event, at_us: now_us, .. }: &Event) {
        let next = raft.log().iter_from(raft.last_applied() + 1).find_map(|entry| match entry.command {
            Command::Client { client, seq, op } if !op.is_read() => Some((OpId { client, n: seq }, op.key().0)),
            _ => None,
        });
        let open = self.pending.iter().position(|it| it.region == region && it.to_us.is_none());
        if open.map(|at| self.pending[at].op) == next.map(|(op, _)| op) {
            return;
        }
        open.and_then(|at| self.pending.get_mut(at)).into_iter().for_each(|pending| pending.to_us = Some(now_us));
        self.pending.extend(next.map(|(op, key)| Pending { region, op, key, from_us: now_us, event, to_us: None }));
        self.pending.remove_front(self.pending.len().saturating_sub(REQUESTS_KEPT));
    }

    fn sample_backlogs(&mut self, ledger: &Ledger, now_us: u64) {
        for (region, samples) in (0..).zip(&mut self.backlogs) {
            let (count, last) = (ledger.lacking(region), samples.last().copied());
            if last.map_or(0, |(_, count)| count) == count {
                continue;
            }
            if last.is_some_and(|(at_us, _)| at_us / SAMPLE_US == now_us / SAMPLE_US) {
                samples.truncate(samples.len() - 1);
            }
            samples.push((now_us, count));
        }
    }
}

impl Checks {
    pub(crate) fn record_change(&mut self, change: KeyChange) {
        if self.config.has_steady_traffic || change.before == change.after {
            return;
        }
        let journal = &mut self.journal;
        journal.changes.push(change);
        if journal.changes.len() == 2 * CHANGES_KEPT {
            journal.forgotten_us = journal.changes[CHANGES_KEPT - 1].at_us;
            journal.changes.remove_front(CHANGES_KEPT);
        }
    }

    /// Records the changes by which a region's disk is about to get these contents.
    pub(crate) fn record_replacement(&mut self, region: u8, new: &Items, event: &Event, rebuilt_us: Option<u64>) {
        let old = self.disks.items(region).clone();
        for &key in new.keys().chain(old.keys().filter(|key| !new.contains_key(key))) {
            let [before, after] = [&old, new].map(|items| items.get(&key).cloned().unwrap_or_default());
            self.record_change(KeyChange { region, key, at_us: event.at_us, event: event.id, before, after, rebuilt_us });
        }
    }

    pub(crate) fn record_user(&mut self, user: &User, event: &Event, world: &World<impl AnyRegions>) {
        let (routing, journal, operations) = (&self.config.routing, &mut self.journal, world.history().operations());
        if let Some(operation) = operations.last().filter(|it| event.kind == EventKind::Invoked && it.invoked.1 == event.id)
            && let Order::Data { target, is_generated, .. } = operation.request
            && !(is_generated && self.config.has_steady_traffic)
        {
            let (index, region) = (operations.len() - 1, target.or(user.region()).and_then(|node| routing.region_at(node)));
            journal.requests.push(Request { id: operation.op, index, region, write: None, object: None, is_stale: false });
            journal.requests.remove_front(journal.requests.len().saturating_sub(REQUESTS_KEPT));
        }
        if let Some((call, reply)) = user.answered()
            && let Some(request) = journal.request(call.id)
        {
            (request.region, request.object) = (routing.region_at(event.peer), Some(reply.object.clone()));
            request.is_stale = self.users.is_stale(call.id);
        }
    }

    /// Follows any event. `stepped` is the region that handled it.
    pub(crate) fn record_regions(&mut self, stepped: Option<u8>, event: &Event, world: &World<impl AnyRegions>) {
        let now_us = event.at_us;
        if !self.config.has_steady_traffic {
            let raft = stepped.and_then(|region| Some((region, world.core(self.config.node(region)).region()?.raft()?)));
            return raft.into_iter().for_each(|(region, raft)| self.journal.follow_log(region, raft, event));
        }
        if let Some(region) = stepped {
            self.journal.sample_backlogs(&self.ledger, now_us);
            self.review(region, now_us, event.id, world);
        }
        if now_us >= self.journal.review_us {
            self.journal.review_us = now_us + REVIEW_US;
            self.config.regions().iter().for_each(|region| self.review(region, now_us, EventId::NONE, world));
        }
    }

    /// Extends a region's latest period, or begins a new one.
    fn review(&mut self, region: u8, now_us: u64, event: EventId, world: &World<impl AnyRegions>) {
        let (config, ledger) = (&self.config, &self.ledger);
        let Some(core) = world.core(config.node(region)).region() else { return };
        let assignment = core.assignment();
        let is_writer = config.settings.mode == Mode::OneWriter && assignment.writer == region && assignment.successor.is_none();
        let is_overdue = |from| ledger.lag(from, region, now_us).us > config.settings.batch_us + RESEND_US / 2;
        let is_behind = if is_writer { !core.accepts_writes() } else { config.regions().iter().any(is_overdue) };
        let (epoch, writes, periods) =
            (self.disks.epoch(region), ledger.held(region), &mut self.journal.periods[usize::from(region)]);
        match periods.get_mut(periods.len() - 1) {
            Some(last) if (last.epoch, last.is_behind) == (epoch, is_behind) => last.writes[1] = writes,
            _ => periods.push(Period {
                from_us: now_us,
                event,
                epoch,
                is_behind,
                is_writer,
                is_forced: assignment.is_forced,
                writes: [writes; 2],
            }),
        }
    }
}
