//! Recomputes retry costs and backoff delays from the settings and the client's actions:
//! - every retry and hedge is covered by the budget (`retry-budget`);
//! - every delay is drawn from its strategy's capped range, is extended only by Retry-After, and elapses before the next attempt
//!   (`backoff-bounds`).

use super::notes;
use super::{PropertyId, Violations, whose};
use crate::core::backoff::Backoff;
use crate::core::call::{CallEvent, CallOutcome, Failure};
use crate::core::client::Client;
use crate::core::config::Config;
use crate::core::message::{Ask, Attempt, CallId};
use crate::core::rules::Refusal;
use netsplit_base::{EventId, NodeId, NodeMap, Note, encode_fields};
use netsplit_contract::pauses::ROUNDING_US;
use netsplit_sim::trace::Event;
use std::collections::BTreeMap;

/// The expected state of one client.
#[derive(Clone, Debug)]
struct Account {
    /// Its budget, thousandths of a token.
    tokens: u64,
    calls: BTreeMap<u32, Retried>,
}

encode_fields!(Account { tokens, calls });

/// An open call.
#[derive(Clone, Copy, Debug, Default)]
struct Retried {
    /// What the last retry cost.
    cost: Option<u64>,
    attempts: u32,
    /// The delay before the last retry, microseconds.
    slept_us: u64,
    /// When that delay is over by its client's monotonic clock, microseconds.
    rests_until_us: u64,
    /// Why its last attempt has failed.
    failure: Option<Failure>,
}

encode_fields!(Retried {
    cost => cost.map_or(0, |cost| cost.saturating_add(1)),
    failure => (*failure == THROTTLED, *failure == Some(Failure::Silence)),
    attempts, slept_us, rests_until_us,
});

const THROTTLED: Option<Failure> = Some(Failure::Refused(Refusal::Overloaded));

/// Budgets and delays by client.
#[derive(Clone, Debug, Default)]
pub(super) struct Retries(NodeMap<Account>);

encode_fields!(Retries(accounts));

impl Retries {
    /// A node starts: its budget is in memory.
    pub(super) fn starts(&mut self, node: NodeId) {
        self.0.remove(&node);
    }

    /// Checks a client's last step; `now_us` is its monotonic clock.
    pub(super) fn client(&mut self, event: &Event, node: NodeId, client: &Client, now_us: u64, violations: &mut Violations) {
        let config = client.config();
        let full = || Account { tokens: config.budget.capacity, calls: BTreeMap::new() };
        let account = self.0.entry(node).or_insert_with(full);
        for observation in client.observations() {
            match *observation {
                CallEvent::Waits { id, range_us, delay_us, asked_us, .. } => {
                    account.sleeps(event, config, id, (range_us, delay_us, asked_us), violations);
                    account.spends(event, config, id, account.retry_costs(config, id), violations);
                    account.calls.entry(id.seq).or_default().rests_until_us = now_us.saturating_add(delay_us);
                }
                CallEvent::Hedged(id) => account.spends(event, config, id, config.budget.timeout, violations),
                _ => {
                    if let CallEvent::Sent(attempt) = observation {
                        account.leaves(event, attempt.id, now_us, violations);
                    }
                    account.moves(config, observation);
                }
            }
        }
    }
}

impl Account {
    /// Applies token gains and the cost of failures.
    fn moves(&mut self, config: &Config, observation: &CallEvent) {
        let budget = &config.budget;
        let mut earned = 0;
        match observation {
            CallEvent::Began(_) => earned = budget.call,
            // The second half of an update belongs to its attempt.
            CallEvent::Sent(Attempt { ask: Ask::Update { .. }, .. }) => {}
            CallEvent::Sent(attempt) => self.calls.entry(attempt.id.seq).or_default().attempts += 1,
            CallEvent::Failed(id, failure) => {
                let for_good =
                    [Refusal::Invalid, Refusal::OtherPayload, Refusal::SetAside].map(Failure::Refused).contains(failure);
                if budget.failure_all || !for_good {
                    self.tokens = self.tokens.saturating_sub(budget.failure);
                }
                if let Some(call) = self.calls.get_mut(&id.seq) {
                    call.failure = Some(*failure);
                }
            }
            CallEvent::Ended { id, told, .. } => {
                // A call that joined another sent no request.
                let Some(call) = self.calls.remove(&id.seq) else { return };
                if matches!(told, CallOutcome::Ok(_)) {
                    earned = call.cost.filter(|_| budget.returns).unwrap_or(budget.success);
                }
            }
            CallEvent::Heard(_)
            | CallEvent::Saw(_)
            | CallEvent::Waits { .. }
            | CallEvent::KeptBack(_)
            | CallEvent::Hedged(_)
            | CallEvent::Joined { .. } => {}
        }
        self.tokens = self.tokens.saturating_add(earned).min(budget.capacity);
    }

    /// Throttling is cheaper than other errors, a timeout among them.
    fn retry_costs(&self, config: &Config, id: CallId) -> u64 {
        let failure = self.calls.get(&id.seq).and_then(|call| call.failure);
        let cheap = failure == THROTTLED || config.budget.retry_all && failure != Some(Failure::Silence);
        if cheap { config.budget.retry } else { config.budget.timeout }
    }

    fn spends(&mut self, event: &Event, config: &Config, id: CallId, cost: u64, violations: &mut Violations) {
        let budget = &config.budget;
        if budget.capacity == 0 {
            return;
        }
        self.calls.entry(id.seq).or_default().cost = Some(cost);
        let enough = self.tokens >= cost && (budget.floor == 0 || self.tokens > budget.floor);
        let had = self.tokens;
        self.tokens = had.saturating_sub(cost);
        if !enough {
            let [at, node, n] = whose(event, id);
            let args = [at, node, n, had / 1_000, cost / 1_000];
            let note = Note::new(&notes::RETRY_BUDGET_VIOLATED, args);
            violations.at(PropertyId::RetryBudget, event, note, &[] as &[EventId], &[id.client]);
        }
    }

    /// Checks that the backoff has elapsed when an attempt is sent.
    fn leaves(&self, event: &Event, id: CallId, now_us: u64, violations: &mut Violations) {
        let Some(call) = self.calls.get(&id.seq) else { return };
        let early_us = call.rests_until_us.saturating_sub(now_us);
        if early_us > ROUNDING_US {
            let args = [event.at_us, id.client.0.into(), call.slept_us.saturating_sub(early_us), call.slept_us];
            let note = Note::new(&notes::BACKOFF_BOUNDS_VIOLATED_EARLY, args);
            violations.at(PropertyId::BackoffBounds, event, note, &[], &[id.client]);
        }
    }

    fn sleeps(
        &mut self,
        event: &Event,
        config: &Config,
        id: CallId,
        (drawn_from_us, delay_us, asked_us): ((u64, u64), u64, u64),
        violations: &mut Violations,
    ) {
        let call = self.calls.entry(id.seq).or_default();
        let base_us =
            Some(config.throttled_base_us).filter(|base_us| call.failure == THROTTLED && *base_us > 0).unwrap_or(config.base_us);
        let range_us = range_us(config, base_us, call.attempts.saturating_sub(1), call.slept_us);
        // Retry-After extends the delay by at most five seconds.
        let heeded_us = |own_us: u64| asked_us.min(own_us.saturating_add(5_000_000)).max(own_us);
        let (least, most) = (heeded_us(range_us.0.min(config.cap_us)), heeded_us(range_us.1.min(config.cap_us)));
        call.slept_us = delay_us;
        // Check the range too: a client that always picks the maximum has no jitter.
        if drawn_from_us != range_us || !(least..=most).contains(&delay_us) {
            let args = [event.at_us, id.client.0.into(), delay_us, least, most];
            let is_within = least < most && (least..=most).contains(&delay_us);
            let kind = if is_within { &notes::BACKOFF_BOUNDS_VIOLATED_DRAW } else { &notes::BACKOFF_BOUNDS_VIOLATED };
            violations.at(PropertyId::BackoffBounds, event, Note::new(kind, args), &[], &[id.client]);
        }
    }
}

/// The range from which the delay before retry `nth` (from 0) is drawn, by the formulas of Brooker 2015: with
/// `e = min(cap, base x 2^n)` it is e, from e/2 to e, from 0 to e, or from the base to three times the last delay.
fn range_us(config: &Config, base_us: u64, nth: u32, slept_us: u64) -> (u64, u64) {
    let (base, cap) = (u128::from(base_us), u128::from(config.cap_us));
    let e = (0..nth).try_fold(base, |e, _| Some(e * 2).filter(|e| *e < cap)).unwrap_or(cap).min(cap);
    let (least, most) = match config.backoff {
        Backoff::None => (0, 0),
        Backoff::Exponential => (e, e),
        Backoff::Equal => (e / 2, e),
        Backoff::Full => (0, e),
        Backoff::Decorrelated => (base, u128::from(slept_us).max(base) * 3),
    };
    let us = |us: u128| u64::try_from(us).unwrap_or(u64::MAX);
    (us(least), us(most))
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::trace::EventKind;

    /// A client says how long it will wait; what counts is when the next attempt leaves.
    #[test]
    fn an_attempt_that_leaves_before_its_delay_is_over_breaks_the_bounds() {
        let id = CallId { client: NodeId(1), seq: 0 };
        let event = Event {
            id: EventId::NONE,
            at_us: 1,
            cause: EventId::NONE,
            item: EventId::NONE,
            kind: EventKind::TimerFired,
            sub: 0,
            peer: NodeId(1),
            detail: 0,
        };
        let call = Retried { slept_us: 50_000, rests_until_us: 150_000, ..Retried::default() };
        let account = Account { tokens: 0, calls: BTreeMap::from([(0, call)]) };
        for (now_us, early) in [(120_000, true), (150_000, false), (400_000, false)] {
            let mut violations = Violations::default();
            account.leaves(&event, id, now_us, &mut violations);
            assert_eq!(violations.has(PropertyId::BackoffBounds), early, "{now_us}");
        }
    }
}
