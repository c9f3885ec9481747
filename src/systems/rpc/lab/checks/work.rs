//! Checks the requests that a server works on:
//! - no work starts after the attempt's timeout or the original call's deadline, across any number of tiers (`no-late-work`).
//!   The checker times the arrivals itself. Nodes cannot know network delays, so these are not counted;
//! - no failing request exceeds the delivery limit (`bounded-deliveries`). The checker counts failures itself and resets the
//!   count when the server restarts, discards the request or redrives it.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::message::{Ask, Attempt, CallId};
use crate::core::queue::FOR_EVER;
use crate::core::server::ServerEvent;
use netsplit_base::{LocalTime, NodeId, Note, encode_fields};
use netsplit_sim::trace::Event;
use std::collections::BTreeMap;

/// Nothing is pruned below this size.
const FEW: usize = 64;

/// The checker's record of the requests at the server.
#[derive(Clone, Debug, Default)]
pub(super) struct Work {
    /// Worker failures per unfinished request.
    failures: BTreeMap<CallId, u32>,
    /// By call: the latest timeout and the latest deadline of its attempts, microseconds of the server's monotonic clock.
    limits: BTreeMap<CallId, (u64, u64)>,
    /// The size at which expired calls are pruned.
    many: usize,
    /// A redrive has arrived. The requests that it queues never expire.
    has_redriven: bool,
}

encode_fields!(Work { has_redriven, limits, failures; skip many });

impl Work {
    /// Resets the counts, since a restart empties the queue.
    pub(super) fn server_starts(&mut self) {
        *self = Work::default();
    }

    /// Checks what the server did in its last step. `most` is the delivery limit.
    pub(super) fn server(
        &mut self,
        event: &Event,
        node: NodeId,
        (observations, most): (&[ServerEvent], u32),
        now: LocalTime,
        violations: &mut Violations,
    ) {
        for observation in observations {
            match *observation {
                ServerEvent::Started { until_us: FOR_EVER, .. } if self.has_redriven => {}
                ServerEvent::Started { id, until_us, ends_us, .. } => {
                    // A pruned call has expired. The server's own figures are lower for an older attempt of a read.
                    let limit_us = self.limits.get(&id).map_or(now.monotonic_us, |(until_us, ends_us)| *until_us.min(ends_us));
                    let Some(late_us) = now.monotonic_us.checked_sub(limit_us.min(until_us).min(ends_us)) else { continue };
                    let args = [event.at_us, node.0.into(), u64::from(id.seq) + 1, id.client.0.into(), late_us];
                    let note = Note::new(&notes::NO_LATE_WORK_VIOLATED, args);
                    violations.at(PropertyId::NoLateWork, event, note, &[], &[node, id.client]);
                }
                ServerEvent::Failed(id) => self.fails(event, node, id, most, violations),
                ServerEvent::LetGo(id) | ServerEvent::Charged(id, _) => {
                    self.failures.remove(&id);
                }
                ServerEvent::Arrived(attempt) if matches!(attempt.ask, Ask::Redrive { .. }) => {
                    self.has_redriven = true;
                    self.failures.retain(|_, times| *times < most);
                }
                ServerEvent::Arrived(attempt) => self.arrives(&attempt, now.monotonic_us),
                ServerEvent::Found(..) | ServerEvent::Dropped(_) => {}
            }
        }
    }

    fn arrives(&mut self, attempt: &Attempt, now_us: u64) {
        if self.limits.len() > self.many.max(FEW) {
            self.limits.retain(|_, (until_us, ends_us)| now_us < *until_us.max(ends_us));
            self.many = 2 * self.limits.len();
        }
        let (until_us, ends_us) = self.limits.entry(attempt.origin).or_default();
        *until_us = now_us.saturating_add(attempt.left_us).max(*until_us);
        *ends_us = now_us.saturating_add(attempt.call_left_us).max(*ends_us);
    }

    fn fails(&mut self, event: &Event, node: NodeId, id: CallId, most: u32, violations: &mut Violations) {
        let times = self.failures.entry(id).or_default();
        *times = times.saturating_add(1);
        if *times > most {
            let args = [event.at_us, node.0.into(), u64::from(id.seq) + 1, id.client.0.into(), u64::from(*times)];
            let note = Note::new(&notes::BOUNDED_DELIVERIES_VIOLATED, args);
            violations.at(PropertyId::BoundedDeliveries, event, note, &[], &[node, id.client]);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::{test_attempt, test_event};
    use netsplit_sim::trace::EventKind;

    const S1: NodeId = NodeId(0);
    const CALL: CallId = CallId { client: NodeId(1), seq: 0 };

    fn fails(work: &mut Work, times: u32, violations: &mut Violations) {
        let event = test_event(EventKind::TimerFired);
        (0..times).for_each(|_| work.fails(&event, S1, CALL, 3, violations));
    }

    #[test]
    fn work_is_late_whatever_deadline_the_server_claims() {
        let attempt = Attempt { left_us: 100, call_left_us: 500, ..test_attempt() };
        let started = ServerEvent::Started { id: attempt.id, arrived_us: 0, until_us: FOR_EVER, ends_us: FOR_EVER };
        for (start_us, is_late) in [(99, false), (100, true)] {
            let (mut work, mut violations, event) = (Work::default(), Violations::default(), test_event(EventKind::TimerFired));
            for (monotonic_us, observation) in [(0, ServerEvent::Arrived(attempt)), (start_us, started)] {
                work.server(&event, S1, (&[observation], 3), LocalTime { monotonic_us, wall_us: 0 }, &mut violations);
            }
            assert_eq!(violations.has(PropertyId::NoLateWork), is_late, "{start_us}");
        }
    }

    /// The checker does not rely on the server's own count.
    #[test]
    fn the_checker_counts_deliveries_itself() {
        let (mut work, mut violations) = (Work::default(), Violations::default());
        fails(&mut work, 3, &mut violations);
        assert!(!violations.has(PropertyId::BoundedDeliveries));
        work.server_starts();
        fails(&mut work, 3, &mut violations);
        assert!(!violations.has(PropertyId::BoundedDeliveries), "who starts anew counts anew");
        fails(&mut work, 1, &mut violations);
        assert!(violations.has(PropertyId::BoundedDeliveries));
    }
}
