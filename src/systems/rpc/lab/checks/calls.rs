//! Checks the life cycle of a call:
//! - it ends by its deadline, even if no event touches it (`within-deadline`);
//! - it stays within the attempt limit (`bounded-attempts`) and stops after a permanent error (`final-refusals`);
//! - a result that arrives while it is open completes it (`replies-count`);
//! - that result is its own, or that of the call it joined (`right-reply`).

use super::notes;
use super::{PropertyId, Violations, clock, whose};
use crate::core::call::{CallEvent, CallOutcome, Failure};
use crate::core::client::Client;
use crate::core::config::Config;
use crate::core::message::{Ask, Attempt, CallId};
use crate::core::rules::Refusal;
use netsplit_base::{Note, encode_fields};
use netsplit_contract::pauses::Pauses;
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};
use std::collections::BTreeMap;

/// The state of an open call.
#[derive(Clone, Copy, Debug, Default)]
struct Open {
    /// The deadline, microseconds of the client's monotonic clock.
    ends_us: u64,
    attempts: u32,
    refused: bool,
    /// The call that it has joined.
    leader: Option<CallId>,
}

encode_fields!(Open { ends_us, attempts, refused, leader => leader.is_some() });

/// Open calls.
#[derive(Clone, Debug, Default)]
pub(super) struct Calls {
    open: BTreeMap<CallId, Open>,
    pauses: Pauses,
    /// The tenth of a second in which open calls were last scanned.
    looked: u64,
}

encode_fields!(Calls { open, pauses; skip looked });

/// Interval between scans of open calls, microseconds.
const LOOK_US: u64 = 100_000;

impl Calls {
    /// Handles every event, at any node.
    pub(super) fn event<D: Deployment>(&mut self, event: &Event, world: &World<D>, config: &Config, violations: &mut Violations) {
        if event.at_us / LOOK_US != self.looked {
            self.looked = event.at_us / LOOK_US;
            self.look(event, world, config, violations);
        }
        let Some(node) = event.node() else { return };
        self.pauses.event(event.kind, node, || clock(world, node).monotonic_us);
        if event.kind == EventKind::Crashed {
            // Its calls are gone.
            self.open.retain(|id, _| id.client != node);
        }
    }

    /// Finds overdue calls that no event ends.
    fn look<D: Deployment>(&self, event: &Event, world: &World<D>, config: &Config, violations: &mut Violations) {
        if violations.has(PropertyId::WithinDeadline) {
            return;
        }
        let mut now = None;
        for (id, open) in &self.open {
            let (client, now_us) = match now {
                Some((client, now_us)) if client == id.client => (client, now_us),
                _ => (id.client, clock(world, id.client).monotonic_us),
            };
            now = Some((client, now_us));
            if world.process(client) == Process::Running && now_us > self.pauses.latest_us(client, open.ends_us) {
                return takes_long(event, *id, now_us.saturating_sub(open.ends_us), config, violations);
            }
        }
    }

    /// Checks a client's last step; `now_us` is its monotonic clock.
    pub(super) fn client(&mut self, event: &Event, client: &Client, now_us: u64, violations: &mut Violations) {
        let config = client.config();
        for observation in client.observations() {
            match *observation {
                CallEvent::Began(id) => {
                    let ends_us = now_us.saturating_add(config.deadline_us);
                    self.open.insert(id, Open { ends_us, ..Open::default() });
                }
                CallEvent::Joined { id, leader } => self.open.entry(id).or_default().leader = Some(leader),
                // The second half of an update belongs to its attempt.
                CallEvent::Sent(Attempt { ask: Ask::Update { .. }, .. }) => {}
                CallEvent::Sent(attempt) => self.sent(event, config, attempt.id, violations),
                CallEvent::Failed(id, Failure::Refused(Refusal::Invalid | Refusal::OtherPayload | Refusal::SetAside)) => {
                    self.open.entry(id).or_default().refused = true;
                }
                CallEvent::Heard(id) => {
                    let ends =
                        |observation: &CallEvent| matches!(observation, CallEvent::Ended { id: ended, .. } if *ended == id);
                    if !client.observations().iter().any(ends) {
                        let note = Note::new(&notes::REPLIES_COUNT_VIOLATED, whose(event, id));
                        violations.at(PropertyId::RepliesCount, event, note, &[], &[id.client]);
                    }
                }
                CallEvent::Ended { id, told: outcome, by, .. } => {
                    let open = self.open.remove(&id).unwrap_or_default();
                    if now_us > self.pauses.latest_us(id.client, open.ends_us) {
                        takes_long(event, id, now_us.saturating_sub(open.ends_us), config, violations);
                    }
                    if matches!(outcome, CallOutcome::Ok(_)) && by != Some(open.leader.unwrap_or(id)) {
                        let note = Note::new(&notes::RIGHT_REPLY_VIOLATED, whose(event, id));
                        violations.at(PropertyId::RightReply, event, note, &[], &[id.client]);
                    }
                }
                CallEvent::Failed(..)
                | CallEvent::Waits { .. }
                | CallEvent::KeptBack(_)
                | CallEvent::Hedged(_)
                | CallEvent::Saw(_) => {}
            }
        }
    }

    fn sent(&mut self, event: &Event, config: &Config, id: CallId, violations: &mut Violations) {
        let most = config.attempts;
        let open = self.open.entry(id).or_default();
        open.attempts += 1;
        let [at, node, n] = whose(event, id);
        if open.attempts > most {
            let note = Note::new(&notes::BOUNDED_ATTEMPTS_VIOLATED, [at, node, n, open.attempts.into(), most.into()]);
            violations.at(PropertyId::BoundedAttempts, event, note, &[], &[id.client]);
        }
        if open.refused {
            let note = Note::new(&notes::FINAL_REFUSALS_VIOLATED, [at, node, n]);
            violations.at(PropertyId::FinalRefusals, event, note, &[], &[id.client]);
        }
    }
}

/// Reports a call that has exceeded its deadline.
fn takes_long(event: &Event, id: CallId, more_us: u64, config: &Config, violations: &mut Violations) {
    let [at, node, n] = whose(event, id);
    let took_us = config.deadline_us.saturating_add(more_us);
    let note = Note::new(&notes::WITHIN_DEADLINE_VIOLATED, [at, node, n, took_us, config.deadline_us]);
    violations.at(PropertyId::WithinDeadline, event, note, &[], &[id.client]);
}
