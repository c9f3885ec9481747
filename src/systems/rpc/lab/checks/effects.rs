//! Compares the number of effects of each call with the outcome reported to its caller:
//! - no call has more than one (`effect-once`);
//! - a call reported as *ok* has exactly one and returns its result (`ok-means-done`);
//! - a call reported as *fail* never has one (`fail-means-none`). Servers keep rejections in memory, so executing a rejected
//!   attempt after a crash breaks no rule; the verdict is then unknown.

use super::notes;
use super::{PropertyId, Violations, whose};
use crate::core::call::{CallEvent, CallOutcome};
use crate::core::client::Client;
use crate::core::message::{Ask, Attempt, CallId};
use crate::core::server::{Server, ServerEvent};
use netsplit_base::chunked::Chunked;
use netsplit_base::{Encode, Encoder, EventId, NodeId, NodeMap, Note};
use netsplit_sim::trace::Event;
use std::collections::BTreeMap;

/// The effects and reported outcome of one charge.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Known {
    /// Number of times the call took effect.
    pub times: u32,
    /// The first result.
    pub result: u64,
    /// The outcome reported to the caller, if any.
    pub told: Option<CallOutcome>,
    first: Option<EventId>,
    ask: Option<Ask>,
    /// Number of server starts before the call's first attempt.
    since: u32,
}

/// All calls that charge: none is forgotten, for a late copy may be done at any time. A clone shares them.
#[derive(Clone, Debug, Default)]
pub struct Effects {
    /// By client and number of the call; none for calls that change nothing.
    known: NodeMap<Chunked<Option<Known>>>,
    /// The same calls, oldest first.
    order: Chunked<CallId>,
    /// Calls that repeat another call's id and payload, and so share its effect.
    same: BTreeMap<CallId, CallId>,
    /// Calls that repeat another call's id with a new payload: the id, and the call.
    borrowers: Vec<(CallId, CallId)>,
    /// How often the server has started.
    starts: u32,
    /// The number of charges that were seen on the server's disk, and that number before its last start.
    saved: usize,
    saved_before: usize,
    /// A call returned *fail*, but a server that had forgotten it in a crash did the work anyway.
    forgot: bool,
}

impl Encode for Effects {
    fn encode(&self, to: &mut Encoder) {
        let Effects { known, order, starts, saved, forgot, same: _, borrowers: _, saved_before: _ } = self;
        to.put(&(forgot, saved, order.len()));
        for (client, calls) in known {
            for (known, seq) in calls.iter().zip(0u32..) {
                let Some(Known { times, result, told, since, first: _, ask: _ }) = *known else { continue };
                let outcome: u8 = match told {
                    None => 0,
                    Some(CallOutcome::Ok(_)) => 1,
                    Some(CallOutcome::Fail) => 2,
                    Some(CallOutcome::Unknown) => 3,
                };
                to.put(&(client, seq, times.min(2), result));
                to.put(&(since == *starts, outcome));
            }
        }
    }
}

impl Effects {
    /// The record of a charge, if there is one.
    pub fn of(&self, id: CallId) -> Option<&Known> {
        self.known.get(&id.client)?.get(id.seq as usize)?.as_ref()
    }

    /// Calls that charge, the newest first.
    pub fn newest(&self) -> impl Iterator<Item = (CallId, &Known)> {
        let ids = (0..self.order.len()).rev().filter_map(|at| self.order.get(at));
        ids.filter_map(|id| Some((*id, self.of(*id)?)))
    }

    /// Whether a crash is to blame for the effect of a call that had failed.
    pub(super) fn has_forgotten(&self) -> bool {
        self.forgot
    }

    fn is_known(&self, id: CallId) -> bool {
        self.of(id).is_some()
    }

    /// Updates a call's record. Each client numbers its calls consecutively, so the table is dense.
    fn change<T>(&mut self, id: CallId, change: impl FnOnce(&mut Known) -> T) -> Option<T> {
        if !self.is_known(id) {
            self.order.push(id);
        }
        let (calls, at) = (self.known.entry(id.client).or_default(), id.seq as usize);
        while calls.len() <= at {
            calls.push(None);
        }
        calls.get_mut(at).map(|known| change(known.get_or_insert_default()))
    }

    /// Checks a client's last step.
    pub(super) fn client(&mut self, event: &Event, node: NodeId, client: &Client, violations: &mut Violations) {
        for observation in client.observations() {
            match observation {
                CallEvent::Sent(attempt) if attempt.ask.has_effect() => self.sent(attempt),
                CallEvent::Ended { id, told, .. } => self.ended(event, node, *id, *told, violations),
                _ => {}
            }
        }
    }

    fn sent(&mut self, attempt: &Attempt) {
        let owner = attempt.key.map_or(attempt.id, |key| key.call);
        let borrowers = self.borrowers.iter().filter(|(id, _)| *id == owner).map(|(_, call)| *call);
        let asked_the_same = |call: &CallId| self.of(*call).is_some_and(|known| known.ask == Some(attempt.ask.payload()));
        // A call that borrowed an id has never used its own.
        let uses_own = owner == attempt.id || self.borrowers.iter().all(|(_, call)| *call != owner);
        let first = uses_own.then_some(owner).into_iter().chain(borrowers).find(asked_the_same);
        if let Some(first) = first.filter(|first| *first != attempt.id) {
            self.same.insert(attempt.id, first);
        } else {
            if first.is_none() && owner != attempt.id {
                self.borrowers.push((owner, attempt.id));
            }
            let starts = self.starts;
            self.change(attempt.id, |known| {
                known.since = if known.ask.is_none() { starts } else { known.since };
                known.ask = Some(attempt.ask.payload());
            });
        }
    }

    /// The call to which the effect of a call belongs.
    fn owner(&self, id: CallId) -> CallId {
        self.same.get(&id).copied().unwrap_or(id)
    }

    fn ended(&mut self, event: &Event, node: NodeId, id: CallId, told: CallOutcome, violations: &mut Violations) {
        let owner = self.owner(id);
        if !self.is_known(owner) || (owner != id && told == CallOutcome::Fail) {
            // The failure of a call that reuses an id says nothing about the original.
            return;
        }
        let tell = |known: &mut Known| {
            if owner == id {
                known.told = Some(told);
            }
            *known
        };
        let (Some(known), n) = (self.change(owner, tell), u64::from(id.seq) + 1) else { return };
        let first: Vec<EventId> = known.first.into_iter().collect();
        let client = u64::from(node.0);
        match told {
            CallOutcome::Ok(_) if known.times == 0 => {
                let note = Note::new(&notes::OK_MEANS_DONE_VIOLATED, [event.at_us, client, n]);
                violations.at(PropertyId::OkMeansDone, event, note, &first, &[node]);
            }
            CallOutcome::Ok(value) if value != known.result => {
                // If no other charge came between the two, the first result is the right balance.
                let amount = if let Some(Ask::Charge { amount, .. }) = known.ask { amount } else { 0 };
                let is_doubled = known.times == 2 && known.result.checked_add(amount) == Some(value);
                let kind = if is_doubled { &notes::OK_MEANS_DONE_VIOLATED_TWICE } else { &notes::OK_MEANS_DONE_VIOLATED_OTHER };
                let note = Note::new(kind, [event.at_us, client, n, value, known.result]);
                violations.at(PropertyId::OkMeansDone, event, note, &first, &[node]);
            }
            CallOutcome::Fail if known.times > 0 => self.fails(event, id, &first, violations),
            CallOutcome::Ok(_) | CallOutcome::Fail | CallOutcome::Unknown => {}
        }
    }

    fn fails(&self, event: &Event, id: CallId, first: &[EventId], violations: &mut Violations) {
        let note = Note::new(&notes::FAIL_MEANS_NONE_VIOLATED, whose(event, id));
        violations.at(PropertyId::FailMeansNone, event, note, first, &[id.client]);
    }

    /// A server starts.
    pub(super) fn server_starts(&mut self) {
        self.starts += 1;
        self.saved_before = std::mem::take(&mut self.saved);
    }

    /// Checks the server's last step.
    pub(super) fn server(&mut self, event: &Event, node: NodeId, server: &Server, violations: &mut Violations) {
        // A crash may fall between a write and its confirmation, so count what is on disk.
        let mut found: BTreeMap<CallId, u32> = BTreeMap::new();
        for observation in server.observations() {
            match *observation {
                ServerEvent::Charged(id, result) => {
                    self.saved += 1;
                    self.charged(event, node, (id, self.starts), result, violations);
                }
                ServerEvent::Found(id, result) => {
                    let times = found.entry(id).or_default();
                    *times += 1;
                    self.saved += 1;
                    if self.saved > self.saved_before || self.of(id).is_some_and(|known| known.times < *times) {
                        // It was done before this start.
                        self.charged(event, node, (id, self.starts.saturating_sub(1)), result, violations);
                    }
                }
                _ => {}
            }
        }
    }

    /// Counts an effect that reached the disk, given the number of server starts at that time.
    fn charged(&mut self, event: &Event, node: NodeId, (id, starts): (CallId, u32), result: u64, violations: &mut Violations) {
        let owner = self.owner(id);
        let once_more = |known: &mut Known| {
            known.times = known.times.saturating_add(1);
            let first = known.first;
            if known.times == 1 {
                (known.result, known.first) = (result, Some(event.id));
            }
            (known.times, known.told, known.since == starts, first)
        };
        let Some((times, told, remembers, first)) = self.change(owner, once_more) else { return };
        let first: Vec<EventId> = first.into_iter().collect();
        if times > 1 {
            let args = [event.at_us, node.0.into(), u64::from(id.seq) + 1, id.client.0.into(), times.into()];
            let note = Note::new(&notes::EFFECT_ONCE_VIOLATED, args);
            violations.at(PropertyId::EffectOnce, event, note, &first, &[node, id.client]);
        }
        if told == Some(CallOutcome::Fail) && owner == id {
            if remembers {
                self.fails(event, id, &first, violations);
            }
            self.forgot |= !remembers;
        }
    }
}
