//! The decisions behind reliable requests, each a small pure function with its broken versions.
//!
//! A mutant replaces exactly one rule, here and nowhere else. Several are common bugs in retry helpers: confusing retries with
//! attempts, treating a falsy reply as none, omitting the request id, timing out without canceling, retrying without a deadline,
//! jitter, cap or budget, and retrying permanent errors.
//!
//! The page shows these functions as they stand, correct and broken lines side by side; `tests/tools/sources/rules.rs` checks them. So
//! each has the same shape: a mutant is an `if` of its own that returns, and what follows is the correct rule. A doc comment
//! ends its sentence with where the rule is from: `(see Brooker 2015)`.

use super::call::{CallOutcome, Failure};
use super::dedup::State;
use super::message::{Ask, CallId, Key};
use netsplit_node::mutants::mutants;

/// Why a server rejects a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Refusal {
    /// The server is overloaded.
    Overloaded = 0,
    /// Permanent: the request is invalid.
    Invalid = 1,
    /// The request is in the dead-letter queue and may still run after a redrive.
    SetAside = 2,
    /// Permanent: the id belongs to a different request (HTTP 422).
    OtherPayload = 3,
    /// Temporary: another call with the same request id is in progress (HTTP 409).
    InProgress = 4,
    /// The next tier does not reply, so the outcome is unknown.
    Unreachable = 5,
    /// An update is rejected because the value changed after it was read.
    Changed = 6,
}

impl Refusal {
    /// Whether the request definitely has no effect, now or later, even through another request with the same id.
    pub fn is_certain(self) -> bool {
        matches!(self, Refusal::Overloaded | Refusal::Invalid | Refusal::OtherPayload | Refusal::Changed)
    }

    /// Whether a retry would get the same rejection.
    pub fn is_final(self) -> bool {
        matches!(self, Refusal::Invalid | Refusal::OtherPayload | Refusal::SetAside)
    }
}

/// The calls that a circuit breaker admits. The variants describe the way through, so `Open` is a *closed* circuit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BreakerAdmission {
    /// The circuit is closed: all calls pass.
    Open,
    /// The circuit is open: no call passes.
    Shut,
    /// The circuit is half-open: a limited number of trial calls pass.
    Ajar {
        /// The number of trial calls admitted so far.
        through: u32,
        /// The maximum number of trial calls.
        most: u32,
    },
}

mutants! {
    RetriesForAttempts, "retries_for_attempts", attempts, "bounded-attempts", "the first attempt is not counted";
    ZeroIsSilence, "zero_is_silence", is_answer, "replies-count", "the client treats a result of 0 as no reply";
    NoKey, "no_key", key, "effect-once", "requests carry no id";
    NoCancel, "no_cancel", cancels, "clean-end", "a client gives up without canceling";
    LateReplyIgnored, "late_reply_ignored", takes, "replies-count", "the client accepts replies only to its latest attempt";
    NoJitter, "no_jitter", drawn_from_us, "backoff-bounds", "backoff delays are not randomized";
    NoCap, "no_cap", delay_us, "backoff-bounds", "backoff delays keep doubling without a limit";
    NoDeadline, "no_deadline", ends_us, "within-deadline", "the client limits the number of attempts but not their total time";
    NoBudget, "no_budget", may_spend, "retry-budget", "clients retry every failure";
    RetryEverything, "retry_everything", may_help, "final-refusals", "permanent errors are retried";
    SilenceIsFailure, "silence_is_failure", told, "fail-means-none", "a timeout is reported as a failure";
    KeyPerAttempt, "key_per_attempt", key, "effect-once", "every attempt gets a new request id";
    DedupApart, "dedup_apart", kept_with_effect, "effect-once", "effect and request id are saved separately";
    DedupForgotten, "dedup_forgotten", remembers_after_restart, "effect-once", "the server keeps request ids only in memory";
    DeadlineRestarted, "deadline_restarted", ends_us, "within-deadline", "every attempt resets the deadline";
    BudgetPerCall, "budget_per_call", shares_budget, "retry-budget", "every call gets its own full retry budget";
    NoInProgress, "no_in_progress", recognised, "effect-once", "the server recognizes only finished requests";
    FixedWindow, "fixed_window", keep_us, "effect-once", "the server forgets a request id after a fixed time";
    ResultAnew, "result_anew", result_again, "ok-means-done", "the server replies to a retry with the current value";
    FirstCome, "first_come", answers, "right-reply", "the client assigns every reply to its oldest open call";
    IgnoresDeadline, "ignores_deadline", may_start, "no-late-work", "the server also processes expired requests";
    NoDeadLetters, "no_dead_letters", delivers_again, "bounded-deliveries", "a failing request is redelivered forever";
    HedgesFree, "hedges_free", copy_costs, "retry-budget", "hedged requests cost no tokens";
    HalfOpenFloods, "half_open_floods", lets_through, "breaker-holds", "a half-open circuit breaker lets every call through";
    NeverHalfOpens, "never_half_opens", half_opens, "breaker-tries-again", "an open circuit breaker never allows a trial call";
    JoinsStale, "joins_stale", may_join, "reads-own-writes", "a read joins any identical read in flight";
    PayloadIgnored, "payload_ignored", fits, "ok-means-done", "the server compares only ids";
    TakesLateCopies, "takes_late_copies", stays_away, "fail-means-none", "duplicates of rejected requests are accepted";
    RetriesHeldOnly, "retries_held_only", needs_token, "within-rate", "the rate limit applies only to retries";
    RetryAtEveryTier, "retry_at_every_tier", attempts_between, "bounded-work", "every tier retries on its own";
    DeadlinePerHop, "deadline_per_hop", waits_behind_us, "no-late-work", "each tier starts a fresh timeout";
    StartsCounted, "starts_counted", first_call, "ok-means-done", "a tier derives call ids from its disk";
}

/// Calls and retries.
impl Rules {
    /// The request id lets the server recognize a retry, so all attempts of a call share it. A call without side effects needs
    /// none (see Birrell and Nelson 1984, section 3.2).
    pub fn key(self, call: CallId, attempt: u32, has_effect: bool) -> Option<Key> {
        if self.has(Mutant::NoKey) {
            return None;
        }
        if self.has(Mutant::KeyPerAttempt) {
            return has_effect.then_some(Key { call, attempt });
        }
        has_effect.then_some(Key { call, attempt: 0 })
    }

    /// The attempt limit includes the first attempt (see gRFC A6, maxAttempts).
    pub fn attempts(self, limit: u32) -> u32 {
        if self.has(Mutant::RetriesForAttempts) {
            return limit.saturating_add(1);
        }
        limit
    }

    /// A middle tier forwards each attempt only once and leaves retries to the original caller (see Amazon Builders' Library,
    /// Timeouts, retries and backoff with jitter).
    pub fn attempts_between(self, limit: u32) -> u32 {
        if self.has(Mutant::RetryAtEveryTier) {
            return limit;
        }
        1
    }

    /// A middle tier waits for the next tier no longer than its own caller has left, minus a margin for the reply (see gRPC,
    /// Deadlines; Envoy, grpc_timeout_header_offset).
    pub fn waits_behind_us(self, left_us: u64, margin_us: u64, timeout_us: u64) -> u64 {
        if self.has(Mutant::DeadlinePerHop) {
            return timeout_us;
        }
        timeout_us.min(left_us - margin_us.min(left_us / 2))
    }

    /// After a start, a tier takes its first call id from a clock that keeps running across restarts and disk loss. If it reused
    /// an id, a late reply could complete the wrong call (see RFC 793, section 3.3).
    pub fn first_call(self, records: usize, now_us: u64) -> u32 {
        if self.has(Mutant::StartsCounted) {
            return u32::try_from(records).unwrap_or(u32::MAX).saturating_mul(1 << 20);
        }
        (now_us / 4) as u32
    }

    /// All attempts of a call share one deadline (see gRPC, Deadlines).
    pub fn ends_us(self, since_us: u64, attempt_since_us: u64, deadline_us: u64) -> u64 {
        if self.has(Mutant::NoDeadline) {
            return u64::MAX;
        }
        if self.has(Mutant::DeadlineRestarted) {
            return attempt_since_us.saturating_add(deadline_us);
        }
        since_us.saturating_add(deadline_us)
    }

    /// A retry can help only if the error is temporary (see Amazon Builders' Library, Timeouts, retries and backoff with jitter).
    pub fn may_help(self, failure: Failure) -> bool {
        if self.has(Mutant::RetryEverything) {
            return true;
        }
        !matches!(failure, Failure::Refused(refusal) if refusal.is_final())
    }

    /// The backoff delay is picked at random from the whole range that the jitter strategy allows (see Brooker 2015).
    pub fn drawn_from_us(self, (least, most): (u64, u64)) -> (u64, u64) {
        if self.has(Mutant::NoJitter) {
            return (most, most);
        }
        (least, most)
    }

    /// The backoff delay never exceeds the cap (see Brooker 2015).
    pub fn delay_us(self, drawn_us: u64, doubled_us: u64, cap_us: u64) -> u64 {
        if self.has(Mutant::NoCap) {
            return doubled_us;
        }
        drawn_us.min(cap_us)
    }

    /// A client retries only if the backoff ends before the deadline (see gRPC, Deadlines).
    pub fn is_in_time(self, delay_us: u64, left_us: u64) -> bool {
        delay_us < left_us
    }

    /// A client retries only if its retry budget has enough tokens (see AWS SDKs, standard retry mode; gRFC A6, retryThrottling).
    pub fn may_spend(self, tokens: u64, cost: u64, floor: u64) -> bool {
        if self.has(Mutant::NoBudget) {
            return true;
        }
        tokens >= cost && (floor == 0 || tokens > floor)
    }

    /// All calls of a client share one retry budget, which limits the total load that its retries add (see Amazon Builders'
    /// Library, Timeouts, retries and backoff with jitter).
    pub fn shares_budget(self) -> bool {
        if self.has(Mutant::BudgetPerCall) {
            return false;
        }
        true
    }
}

/// Hedging, circuit breakers and request collapsing.
impl Rules {
    /// A hedged request costs as much as a retry after a timeout, so hedges also stay a small share of the load (see Dean and
    /// Barroso 2013; gRFC A6, hedgingPolicy).
    pub fn copy_costs(self, retry: u64) -> u64 {
        if self.has(Mutant::HedgesFree) {
            return 0;
        }
        retry
    }

    /// The client's rate limit applies to every attempt, including the first (see AWS SDKs, adaptive retry mode).
    pub fn needs_token(self, made: u32) -> bool {
        if self.has(Mutant::RetriesHeldOnly) {
            return made > 0;
        }
        true
    }

    /// A closed circuit breaker allows every attempt, an open one allows none, and a half-open one allows a limited number of
    /// trials. The code pictures it as a door, which is shut while the breaker is open (see Nygard 2007, section 5.2).
    pub fn lets_through(self, door: BreakerAdmission) -> bool {
        if self.has(Mutant::HalfOpenFloods) {
            return door != BreakerAdmission::Shut;
        }
        match door {
            BreakerAdmission::Open => true,
            BreakerAdmission::Shut => false,
            BreakerAdmission::Ajar { through, most } => through < most,
        }
    }

    /// An open circuit breaker becomes half-open once its open time is over (see Nygard 2007, section 5.2).
    pub fn half_opens(self, now_us: u64, until_us: u64) -> bool {
        if self.has(Mutant::NeverHalfOpens) {
            return false;
        }
        now_us >= until_us
    }

    /// A read may join another only if that one started after the client's last write completed. Otherwise the result could be
    /// stale (see Terry and others 1994, read your writes).
    pub fn may_join(self, began_us: u64, written_us: Option<u64>) -> bool {
        if self.has(Mutant::JoinsStale) {
            return true;
        }
        written_us.is_none_or(|written_us| began_us > written_us)
    }
}

/// Replies and outcomes.
impl Rules {
    /// A reply belongs to the call whose id it carries (see Birrell and Nelson 1984, section 3.2).
    pub fn answers(self, named: CallId, oldest: CallId) -> CallId {
        if self.has(Mutant::FirstCome) {
            return oldest;
        }
        named
    }

    /// While a call is open, the client accepts a reply to any of its attempts (see gRFC A6, hedging).
    pub fn takes(self, attempt: u32, newest: u32) -> bool {
        if self.has(Mutant::LateReplyIgnored) {
            return attempt == newest;
        }
        attempt <= newest
    }

    /// Every result counts as a reply, including 0 (see Birrell and Nelson 1984, section 3.2).
    pub fn is_answer(self, value: u64) -> bool {
        if self.has(Mutant::ZeroIsSilence) {
            return value != 0;
        }
        true
    }

    /// A client that gives up reports failure only if every attempt was rejected or the call has no side effects. Otherwise the
    /// outcome is unknown (see Saltzer, Reed and Clark 1984, section 2.3).
    pub fn told(self, unanswered: u32, has_effect: bool) -> CallOutcome {
        if self.has(Mutant::SilenceIsFailure) {
            return CallOutcome::Fail;
        }
        if unanswered == 0 || !has_effect { CallOutcome::Fail } else { CallOutcome::Unknown }
    }

    /// A client that stops waiting sends a cancellation if any attempt is still outstanding (see gRPC, Cancellation).
    pub fn cancels(self, unanswered: u32) -> bool {
        if self.has(Mutant::NoCancel) {
            return false;
        }
        unanswered > 0
    }
}

/// The result of looking up a request id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recognised {
    /// The id is unknown.
    New,
    /// The original is queued or running, and the duplicate waits for its result.
    InProgress,
    /// The original finished with this result.
    Done(u64),
}

/// Executing a request once.
impl Rules {
    /// The server recognizes a duplicate whether the original is finished or still in progress (see
    /// draft-ietf-httpapi-idempotency-key-header, section 2.6).
    pub fn recognised(self, state: Option<&State>) -> Recognised {
        if self.has(Mutant::NoInProgress) {
            return state.map_or(Recognised::New, State::recognised_if_done);
        }
        match state {
            None => Recognised::New,
            Some(State::InProgress) => Recognised::InProgress,
            Some(State::Done { value, .. }) => Recognised::Done(*value),
        }
    }

    /// The server rejects a late duplicate of an attempt it has rejected, because the caller may already have been told that the
    /// call failed. Rejections are kept only in memory, so a crash ends this guarantee (see Saltzer, Reed and Clark 1984, section
    /// 2.3).
    pub fn stays_away(self, was_turned_away: bool) -> bool {
        if self.has(Mutant::TakesLateCopies) {
            return false;
        }
        was_turned_away
    }

    /// A request with a known id must have the same payload as the original. Otherwise the server rejects it permanently (see
    /// draft-ietf-httpapi-idempotency-key-header, section 2.7).
    pub fn fits(self, known: Ask, asked: Ask) -> bool {
        if self.has(Mutant::PayloadIgnored) {
            return true;
        }
        known.payload() == asked.payload()
    }

    /// The server replies to a duplicate with the stored result (see Lee and others 2015, section 3).
    pub fn result_again(self, stored: u64, now: u64) -> u64 {
        if self.has(Mutant::ResultAnew) {
            return now;
        }
        stored
    }

    /// The server saves the effect and the request id in one atomic write, so a crash cannot separate them (see Lee and others
    /// 2015, section 3).
    pub fn kept_with_effect(self) -> bool {
        if self.has(Mutant::DedupApart) {
            return false;
        }
        true
    }

    /// The server still recognizes finished requests after a crash (see Lee and others 2015, section 3).
    pub fn remembers_after_restart(self) -> bool {
        if self.has(Mutant::DedupForgotten) {
            return false;
        }
        true
    }

    /// The server remembers a finished request for as long as the caller may retry, plus the time a message can be in flight (see
    /// Lee and others 2015, section 3.3).
    pub fn keep_us(self, call_left_us: u64, window_us: u64) -> u64 {
        if self.has(Mutant::FixedWindow) {
            return window_us;
        }
        call_left_us.saturating_add(window_us)
    }

    /// The server may forget a finished request once its retention time is over (see Lee and others 2015, section 3.3).
    pub fn may_forget(self, now_us: u64, until_us: u64) -> bool {
        now_us >= until_us
    }

    /// The server starts on a request only if the caller is still waiting for it (see gRPC, Deadlines).
    pub fn may_start(self, now_us: u64, until_us: u64) -> bool {
        if self.has(Mutant::IgnoresDeadline) {
            return true;
        }
        now_us < until_us
    }

    /// A failed request is redelivered ahead of all others until it reaches the delivery limit. Then it moves to the dead-letter
    /// queue (see Amazon SQS, Using dead-letter queues).
    pub fn delivers_again(self, failed: u32, most: u32) -> bool {
        if self.has(Mutant::NoDeadLetters) {
            return true;
        }
        failed < most
    }
}
