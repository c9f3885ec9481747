//! The history behind the Leases view: when clients believed they held locks, in true time, and which writes arrived. It is not
//! a property, but is saved in every checkpoint like the verdicts.

use crate::checks::clock;
use crate::core::message::{Accepted, Token};
use crate::core::resource::{Resource, WriteDecision};
use crate::core::role::{Holder, Role};
use crate::core::session::{Phase, SessionEvent};
use netsplit_base::NodeId;
use netsplit_sim::trace::Event;
use netsplit_sim::{Deployment, World};
use std::collections::VecDeque;

/// The maximum length of each history.
pub(crate) const MOST: usize = 96;

/// An interval in which a client believed it held a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Belief {
    /// The client that holds the lock.
    pub client: NodeId,
    /// The key that names the lock.
    pub key: u32,
    /// The lock value, which identifies the acquiring attempt.
    pub token: Token,
    /// The holder's fencing token; 0 without fencing.
    pub fence: u64,
    /// Whether this is a shared (read) lock.
    pub shared: bool,
    /// Start of the interval, in microseconds of true time.
    pub from_us: u64,
    /// End of the interval in microseconds; while it is open, projected from the client's current clock rate.
    pub until_us: u64,
    /// Whether the interval has not been closed yet.
    pub open: bool,
    /// The end of the moment in which its client wrote as the holder last, microseconds of true time; 0 if it did not.
    wrote_us: u64,
}

/// A write that reached the resource.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Write {
    /// The write's position in arrival order since the resource started.
    nth: u64,
    /// The arrival time, microseconds of true time.
    pub came_us: u64,
    /// When the resource accepted or rejected it, microseconds of true time; `None` while the lock service is being asked.
    pub ruled_us: Option<u64>,
    /// The write's key, tokens and value.
    pub write: Accepted,
    /// Whether the resource accepted the write.
    pub accepted: bool,
}

/// Recent beliefs and writes.
#[derive(Clone, Debug, Default)]
pub struct Leases {
    beliefs: VecDeque<Belief>,
    writes: VecDeque<Write>,
}

impl Leases {
    /// Beliefs, oldest first.
    pub fn beliefs(&self) -> impl Iterator<Item = &Belief> {
        self.beliefs.iter()
    }

    /// Writes, oldest first.
    pub fn writes(&self) -> impl Iterator<Item = &Write> {
        self.writes.iter()
    }

    /// Records an event at a client. `up` is true for a paused client too.
    pub(crate) fn client<D: Deployment<Node = Role>>(
        &mut self,
        event: &Event,
        node: NodeId,
        client: Holder<'_>,
        up: bool,
        world: &World<D>,
    ) {
        let now = clock(world, node);
        let true_until = |local_us: u64| {
            let left_us = local_us.saturating_sub(now.monotonic_us);
            let delay = world.kernel().node(node).map_or(left_us, |state| state.clock.true_delay(left_us));
            event.at_us.saturating_add(delay)
        };
        // A pause or a crash is no step, so the client's observations are still those of an earlier event.
        let deeds = if event.kind.is_step() { client.deeds } else { &[] };
        for observation in deeds {
            // A write under an expired lock shows that the client still relied on it.
            if let SessionEvent::Wrote(_, token) = observation
                && let Some(belief) = self.beliefs.iter_mut().rfind(|belief| belief.token == *token)
            {
                belief.open = true;
            }
        }
        let mut again = Vec::new();
        for belief in self.beliefs.iter_mut().filter(|belief| belief.open && belief.client == node) {
            let session = client.sessions.iter().find(|s| s.token == belief.token && s.phase == Phase::Held);
            let writes =
                deeds.iter().any(|observation| matches!(observation, SessionEvent::Wrote(_, token) if *token == belief.token));
            if up && writes {
                // A client that writes believed it held the lock until now, whatever its clock says.
                belief.wrote_us = event.at_us.saturating_add(1);
                belief.until_us = belief.until_us.max(belief.wrote_us);
            }
            let expired = world.core(node).expired().iter().find(|session| up && session.token == belief.token);
            if let Some(done_us) = expired.and_then(|session| session.work_until_us) {
                // A job that outlasts its lock relies on it until it is done.
                belief.until_us = true_until(done_us);
                continue;
            }
            let ends_us = event.at_us.max(belief.wrote_us);
            match session.filter(|_| up) {
                // The lock had expired, and the client relies on it again.
                Some(session) if session.believes(now.monotonic_us) && belief.until_us < event.at_us => {
                    belief.open = false;
                    let until_us = true_until(session.valid_until_us);
                    again.push(Belief { from_us: event.at_us, until_us, open: true, ..*belief });
                }
                Some(session) if session.believes(now.monotonic_us) => belief.until_us = true_until(session.valid_until_us),
                Some(_) => belief.until_us = belief.until_us.min(ends_us),
                None => {
                    belief.until_us = belief.until_us.min(ends_us);
                    belief.open = false;
                }
            }
        }
        self.beliefs.extend(again);
        let granted = deeds.iter().filter_map(|observation| match observation {
            SessionEvent::Granted { key, token, fence, valid_until_us, .. } => Some(Belief {
                client: node,
                key: *key,
                token: *token,
                fence: *fence,
                shared: client.sessions.iter().any(|session| session.token == *token && session.is_shared()),
                from_us: event.at_us,
                until_us: true_until(*valid_until_us),
                open: true,
                wrote_us: 0,
            }),
            _ => None,
        });
        if up {
            self.beliefs.extend(granted);
        }
        while self.beliefs.len() > MOST {
            self.beliefs.pop_front();
        }
    }

    /// Records the resource's last step.
    pub(crate) fn resource(&mut self, event: &Event, resource: &Resource) {
        for observation in resource.observations() {
            let pending = self.writes.iter().position(|write| write.ruled_us.is_none() && write.nth == observation.nth);
            let came_us = pending.and_then(|at| self.writes.remove(at)).map_or(event.at_us, |write| write.came_us);
            let (nth, write, accepted) = (observation.nth, observation.write, observation.ruling == WriteDecision::Accepted);
            self.writes.push_back(Write { nth, came_us, ruled_us: Some(event.at_us), write, accepted });
        }
        // A crash discards pending sequencer checks.
        self.writes.retain(|write| write.ruled_us.is_some() || resource.checks().iter().any(|check| check.nth == write.nth));
        for check in resource.checks() {
            if !self.writes.iter().any(|write| write.ruled_us.is_none() && write.nth == check.nth) {
                self.writes.push_back(Write {
                    nth: check.nth,
                    came_us: event.at_us,
                    ruled_us: None,
                    write: check.write,
                    accepted: false,
                });
            }
        }
        while self.writes.len() > MOST {
            self.writes.pop_front();
        }
    }
}
