//! The records that the Leases view needs besides beliefs and arrived writes: waits, sent writes, stored values and grants.
//!
//! They are saved in every checkpoint, but enter no verdict and no fingerprint. All times are microseconds of true time.

mod failover;
mod service;

pub(crate) use failover::{Cause, Countdown, Logged};
pub(crate) use service::{Delay, End, Grant, Leader, Service};

use super::leases::MOST;
use crate::core::message::{Accepted, Token};
use crate::core::resource::Resource;
use crate::core::role::{Holder, Role};
use crate::core::session::{Phase, SessionEvent};
use netsplit_base::NodeId;
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};
use std::collections::VecDeque;

/// The end of a period that has not ended.
pub(crate) const OPEN: u64 = u64::MAX;

/// A period in which a client tried to get a lock.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Wait {
    pub(crate) client: NodeId,
    pub(crate) from_us: u64,
    pub(crate) until_us: u64,
    /// True if the client gave up.
    pub(crate) has_failed: bool,
}

/// A write as its client sent it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sent {
    pub(crate) write: Accepted,
    pub(crate) at_us: u64,
}

/// A period in which the resource stored a write's value.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Value {
    pub(crate) write: Accepted,
    pub(crate) from_us: u64,
    pub(crate) until_us: u64,
}

/// Open periods, and the latest ones that have ended.
#[derive(Clone, Debug)]
pub(crate) struct Periods<T> {
    open: Vec<T>,
    ended: VecDeque<T>,
    /// The time up to which periods may have been forgotten.
    pub(crate) forgotten_us: u64,
}

impl<T> Default for Periods<T> {
    fn default() -> Self {
        Periods { open: Vec::new(), ended: VecDeque::new(), forgotten_us: 0 }
    }
}

/// A record with an end.
pub(crate) trait Period: Copy {
    /// The number of ended records to keep.
    const KEPT: usize = MOST;
    fn until_us(&self) -> u64;
}

impl Period for Wait {
    fn until_us(&self) -> u64 {
        self.until_us
    }
}

impl Period for Value {
    fn until_us(&self) -> u64 {
        self.until_us
    }
}

impl<T: Period> Periods<T> {
    /// The ended periods in the order of their ends, then the open ones.
    pub(crate) fn all(&self) -> Vec<T> {
        self.ended.iter().chain(&self.open).copied().collect()
    }

    pub(crate) fn last_ended(&self) -> Option<&T> {
        self.ended.back()
    }

    /// Lets `update` change each open period, and files those for which it returns true as ended.
    fn end_if(&mut self, mut update: impl FnMut(&mut T) -> bool) {
        self.ended.extend(self.open.extract_if(.., |period| update(period)));
        while self.ended.len() > T::KEPT {
            self.forgotten_us = self.forgotten_us.max(self.ended.pop_front().map_or(0, |period| period.until_us()));
        }
    }
}

/// The recent past of clients, lock service and resource.
#[derive(Clone, Debug, Default)]
pub(crate) struct History {
    pub(crate) waits: Periods<Wait>,
    pub(crate) sent: VecDeque<Sent>,
    pub(crate) values: Periods<Value>,
    pub(crate) service: Service,
}

impl History {
    /// Records an event.
    pub(crate) fn step<D: Deployment<Node = Role>>(&mut self, event: &Event, world: &World<D>) {
        let Some(node) = event.node().filter(|_| event.kind != EventKind::Acted) else {
            if event.kind == EventKind::Acted {
                self.service.follow_clocks(event, world);
            }
            return;
        };
        let core = world.core(node);
        let is_up = matches!(world.process(node), Process::Running | Process::Paused);
        match (core, core.holder()) {
            (_, Some(client)) => {
                self.follow_wait(event, node, client, is_up);
                if is_up && event.kind.is_step() {
                    self.note_writes(event, client, core);
                }
            }
            (Role::Node(lock), _)
                if lock.observation().is_some() || matches!(event.kind, EventKind::Crashed | EventKind::Started) =>
            {
                self.service.follow_node(event, node, world);
            }
            (Role::Replica(replica), _) => self.service.follow_replica(event, replica, is_up, world),
            (Role::Resource(resource), _) if is_up => self.follow_values(event, resource),
            _ => {}
        }
    }

    fn follow_wait(&mut self, event: &Event, node: NodeId, client: Holder<'_>, is_up: bool) {
        let acquires = |phase: &Phase| !matches!(phase, Phase::Held | Phase::Releasing(_) | Phase::Leaving);
        let is_waiting = is_up && client.sessions.iter().any(|session| acquires(&session.phase));
        if is_waiting == self.waits.open.iter().any(|wait| wait.client == node) {
            return;
        }
        if is_waiting {
            return self.waits.open.push(Wait { client: node, from_us: event.at_us, until_us: OPEN, has_failed: false });
        }
        let has_failed = is_up && !client.deeds.iter().any(|observation| matches!(observation, SessionEvent::Granted { .. }));
        self.waits.end_if(|wait| {
            if wait.client == node {
                *wait = Wait { until_us: event.at_us, has_failed, ..*wait };
            }
            wait.client == node
        });
    }

    fn note_writes(&mut self, event: &Event, client: Holder<'_>, core: &Role) {
        let written = |observation: &SessionEvent| -> Option<(u32, Token)> {
            if let SessionEvent::Wrote(key, token) = observation { Some((*key, *token)) } else { None }
        };
        for (back, (key, token)) in client.deeds.iter().rev().filter_map(written).enumerate() {
            let Some(value) = core.pending_value(back) else { continue };
            let session = client.sessions.iter().chain(core.expired()).find(|session| session.token == token);
            let sequencer = session.and_then(|session| session.place.as_ref()).filter(|_| client.config.consensus.sequencers);
            let fence = sequencer.map(|place| place.created).or(session.map(|session| session.fence)).unwrap_or(0);
            self.sent.push_back(Sent { write: Accepted { key, token, fence, value }, at_us: event.at_us });
            if self.sent.len() > MOST {
                self.sent.pop_front();
            }
        }
    }

    /// Compares with the resource's state, because a restart can take a value back.
    fn follow_values(&mut self, event: &Event, resource: &Resource) {
        self.values.end_if(|value| {
            if !resource.last().any(|write| *write == value.write) {
                value.until_us = event.at_us;
            }
            value.until_us != OPEN
        });
        for write in resource.last() {
            if !self.values.open.iter().any(|value| value.write == *write) {
                self.values.open.push(Value { write: *write, from_us: event.at_us, until_us: OPEN });
            }
        }
    }
}
