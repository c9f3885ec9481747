//! Reports the operands of a client's decisions about retries and its breaker. Nothing here changes what the client does.

use super::super::backoff::Backoff;
use super::super::breaker::State;
use super::super::budget::Budget;
use super::super::call::{Call, Failure};
use super::super::config::Config;
use super::super::decisions;
use super::super::role::Role;
use netsplit_node::Effects;

/// A budget counts in thousandths of a token.
const TOKEN: u64 = 1_000;

/// The steps by which a client has arrived at the delay before a retry. Times are microseconds.
pub(super) struct Delay {
    /// The number of the retry, from 0.
    pub(super) nth: u32,
    pub(super) base_us: u64,
    /// The range that the backoff strategy allows.
    pub(super) range_us: (u64, u64),
    pub(super) is_random: bool,
    /// The client's own choice.
    pub(super) own_us: u64,
    /// The delay after the server's Retry-After.
    pub(super) heeded_us: u64,
}

/// The checks of a failed attempt, up to the first that ends the call.
pub(super) fn limits(config: &Config, call: &Call, failure: Failure, delay_us: u64, now_us: u64, out: &mut Effects<Role>) {
    let rules = config.rules;
    if matches!(failure, Failure::Refused(refusal) if refusal.is_final()) {
        out.decision(&decisions::MEETS_PERMANENT_ERROR, [(!rules.may_help(failure)).into()]);
    }
    if !rules.may_help(failure) {
        return;
    }
    let is_used_up = call.counted >= rules.attempts(config.attempts);
    out.decision(&decisions::COUNTS_ATTEMPTS, [call.counted.into(), config.attempts.into(), is_used_up.into()]);
    if is_used_up {
        return;
    }
    let ends_us = rules.ends_us(call.since_us, call.attempt_since_us, call.within_us);
    let is_too_late = !rules.is_in_time(delay_us, ends_us.saturating_sub(now_us));
    let left_us = call.since_us.saturating_add(call.within_us).saturating_sub(now_us);
    out.decision(&decisions::CHECKS_DEADLINE, [delay_us, left_us, is_too_late.into()]);
}

/// A cost that is no whole number of tokens is not reported.
pub(super) fn budget(budget: &Budget, tokens: u64, cost: u64, pays: bool, out: &mut Effects<Role>) {
    if budget.floor > 0 && tokens >= cost {
        let share = |amount: u64| amount.saturating_mul(1_000_000) / budget.capacity.max(1);
        out.decision(&decisions::CHECKS_THRESHOLD, [share(tokens), share(budget.floor), pays.into()]);
    } else if cost.is_multiple_of(TOKEN) {
        out.decision(&decisions::CHECKS_TOKENS, [tokens / TOKEN, cost / TOKEN, pays.into()]);
    }
}

pub(super) fn backoff(config: &Config, delay: &Delay, out: &mut Effects<Role>) {
    let (least_us, most_us) = delay.range_us;
    if delay.heeded_us == 0 && config.backoff == Backoff::None {
        out.decision(&decisions::RETRIES_AT_ONCE, []);
    }
    if matches!(config.backoff, Backoff::Exponential | Backoff::Equal | Backoff::Full) {
        let bound_us = most_us.max(delay.own_us);
        out.decision(&decisions::DOUBLES_DELAY, [delay.base_us, delay.nth.into(), config.cap_us, bound_us, delay.heeded_us]);
    }
    if config.backoff > Backoff::Exponential {
        out.decision(&decisions::DRAWS_DELAY, [least_us, most_us, delay.own_us, delay.is_random.into()]);
    }
}

/// An attempt has met the breaker in state `before`, and has left it in state `after`.
pub(super) fn breaker(config: &Config, before: State, after: State, admitted: bool, now_us: u64, out: &mut Effects<Role>) {
    let settings = config.breaker;
    if let State::Open(until_us) = before {
        let open_us = now_us.saturating_add(settings.rest_us).saturating_sub(until_us);
        out.decision(&decisions::CHECKS_OPEN_TIME, [open_us, settings.rest_us, (after != before).into()]);
    }
    if let State::HalfOpen { out: pending, ok } = after {
        out.decision(&decisions::COUNTS_TRIALS, [pending.saturating_add(ok).into(), settings.probes.into(), admitted.into()]);
    }
}
