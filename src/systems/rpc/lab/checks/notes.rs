//! The sentences of the verdicts on requests and replies. Their words are in the catalog, under these keys.
//!
//! Each property has `rpc.<property>.holds` for a passing check, and keys starting with `.violated` whose first argument is the
//! time. All properties share one sentence for unchecked events.

use netsplit_base::{Variant, note_kinds};

note_kinds! {
    /// No call has an effect twice.
    EFFECT_ONCE_HOLDS = "rpc.effect-once.holds", [];
    /// A call has an effect once more.
    EFFECT_ONCE_VIOLATED = "rpc.effect-once.violated", ["at": TimeUs, "node": Node, "n": Int, "client": Node, "times": Int];

    /// Every acknowledged call took effect and returned its result.
    OK_MEANS_DONE_HOLDS = "rpc.ok-means-done.holds", [];
    /// A call returns ok but had no effect.
    OK_MEANS_DONE_VIOLATED = "rpc.ok-means-done.violated", ["at": TimeUs, "node": Node, "n": Int];
    /// A call returns the wrong result.
    OK_MEANS_DONE_VIOLATED_OTHER = "rpc.ok-means-done.violated-other", ["at": TimeUs, "node": Node, "n": Int, "value": Int, "result": Int];
    /// A call returns the result of its own second effect.
    OK_MEANS_DONE_VIOLATED_TWICE = "rpc.ok-means-done.violated-twice", ["at": TimeUs, "node": Node, "n": Int, "value": Int, "result": Int];

    /// No call reported as failed took effect.
    FAIL_MEANS_NONE_HOLDS = "rpc.fail-means-none.holds", [];
    /// Unknown: after a crash, the server executed a call that it had rejected.
    FAIL_MEANS_NONE_UNKNOWN_CRASH = "rpc.fail-means-none.unknown-crash", [];
    /// A call returns fail but took effect.
    FAIL_MEANS_NONE_VIOLATED = "rpc.fail-means-none.violated", ["at": TimeUs, "node": Node, "n": Int];

    /// Calls end with their deadline.
    WITHIN_DEADLINE_HOLDS = "rpc.within-deadline.holds", [];
    /// A call took too long.
    WITHIN_DEADLINE_VIOLATED = "rpc.within-deadline.violated", ["at": TimeUs, "node": Node, "n": Int, "took": DurationUs, "most": DurationUs];

    /// Calls stay within the attempt limit.
    BOUNDED_ATTEMPTS_HOLDS = "rpc.bounded-attempts.holds", [];
    /// A call exceeds the attempt limit.
    BOUNDED_ATTEMPTS_VIOLATED = "rpc.bounded-attempts.violated", ["at": TimeUs, "node": Node, "n": Int, "attempts": Int, "most": Int];

    /// Retries stay within the budget.
    RETRY_BUDGET_HOLDS = "rpc.retry-budget.holds", [];
    /// A retry costs more tokens than are left.
    RETRY_BUDGET_VIOLATED = "rpc.retry-budget.violated", ["at": TimeUs, "node": Node, "n": Int, "tokens": Int, "cost": Int];

    /// No server starts on an expired request.
    NO_LATE_WORK_HOLDS = "rpc.no-late-work.holds", [];
    /// Work begins too late.
    NO_LATE_WORK_VIOLATED = "rpc.no-late-work.violated", ["at": TimeUs, "node": Node, "n": Int, "client": Node, "late": DurationUs];

    /// Goodput recovered in time after every fault.
    RECOVERS_HOLDS = "rpc.recovers.holds", [];
    /// The same, with the time of the latest recovery.
    RECOVERS_AT = "rpc.recovers.at", ["at": TimeUs];
    /// A fault is still active, so recovery is not due.
    RECOVERS_NOT_DUE = "rpc.recovers.not-due", [];
    /// Goodput has not recovered, but there is still time.
    RECOVERS_NOT_YET = "rpc.recovers.not-yet", ["for": DurationUs, "most": DurationUs];
    /// Goodput did not recover in time.
    RECOVERS_VIOLATED = "rpc.recovers.violated", ["at": TimeUs, "for": DurationUs, "goodput": Int, "demand": Int, "offered": Int];

    /// A call is ended by its own reply.
    RIGHT_REPLY_HOLDS = "rpc.right-reply.holds", [];
    /// A call takes the reply to another one.
    RIGHT_REPLY_VIOLATED = "rpc.right-reply.violated", ["at": TimeUs, "node": Node, "n": Int];

    /// Results that come in time are taken.
    REPLIES_COUNT_HOLDS = "rpc.replies-count.holds", [];
    /// A result is not taken.
    REPLIES_COUNT_VIOLATED = "rpc.replies-count.violated", ["at": TimeUs, "node": Node, "n": Int];

    /// Delays are drawn from the right range.
    BACKOFF_BOUNDS_HOLDS = "rpc.backoff-bounds.holds", [];
    /// A backoff delay is out of range.
    BACKOFF_BOUNDS_VIOLATED = "rpc.backoff-bounds.violated", ["at": TimeUs, "node": Node, "delay": DurationUs, "least": DurationUs, "most": DurationUs]
        { variants: &[Variant::if_equal("fixed", "least", "most")] };
    /// The delay is within the range, but was drawn from another one.
    BACKOFF_BOUNDS_VIOLATED_DRAW = "rpc.backoff-bounds.violated-draw",
        ["at": TimeUs, "node": Node, "delay": DurationUs, "least": DurationUs, "most": DurationUs];

    /// An attempt leaves before its delay is over.
    BACKOFF_BOUNDS_VIOLATED_EARLY = "rpc.backoff-bounds.violated-early", ["at": TimeUs, "node": Node, "waited": DurationUs, "delay": DurationUs];

    /// No permanent error is retried.
    FINAL_REFUSALS_HOLDS = "rpc.final-refusals.holds", [];
    /// A client retries after a permanent error.
    FINAL_REFUSALS_VIOLATED = "rpc.final-refusals.violated", ["at": TimeUs, "node": Node, "n": Int];

    /// No server works for a caller that has given up without telling it.
    CLEAN_END_HOLDS = "rpc.clean-end.holds", [];
    /// A server works on a call that was abandoned without a cancellation.
    CLEAN_END_VIOLATED = "rpc.clean-end.violated", ["at": TimeUs, "node": Node, "n": Int];

    /// No more attempts come to the last tier than a caller may make.
    BOUNDED_WORK_HOLDS = "rpc.bounded-work.holds", [];
    /// Unknown: an attempt arrived after its call's count had been discarded.
    BOUNDED_WORK_UNKNOWN_FAR = "rpc.bounded-work.unknown-far", [];
    /// Too many attempts of one call reach the last tier.
    BOUNDED_WORK_VIOLATED = "rpc.bounded-work.violated", ["at": TimeUs, "node": Node, "n": Int, "attempts": Int, "most": Int];

    /// No request is given to the worker more often than it may be.
    BOUNDED_DELIVERIES_HOLDS = "rpc.bounded-deliveries.holds", [];
    /// A request exceeds the delivery limit.
    BOUNDED_DELIVERIES_VIOLATED = "rpc.bounded-deliveries.violated", ["at": TimeUs, "node": Node, "n": Int, "client": Node, "times": Int];
    /// A breaker that is open lets nothing through.
    BREAKER_HOLDS_HOLDS = "rpc.breaker-holds.holds", [];
    /// A client sends an attempt while its breaker is open.
    BREAKER_HOLDS_VIOLATED = "rpc.breaker-holds.violated", ["at": TimeUs, "node": Node, "n": Int];
    /// A half-open breaker allows too many trials.
    BREAKER_HOLDS_VIOLATED_FLOOD = "rpc.breaker-holds.violated-flood", ["at": TimeUs, "node": Node, "n": Int, "through": Int, "most": Int];

    /// Breakers allow a trial after their open time.
    BREAKER_TRIES_AGAIN_HOLDS = "rpc.breaker-tries-again.holds", [];
    /// A breaker still blocks calls after its open time.
    BREAKER_TRIES_AGAIN_VIOLATED = "rpc.breaker-tries-again.violated", ["at": TimeUs, "node": Node, "n": Int];

    /// Clients read their own charges.
    READS_OWN_WRITES_HOLDS = "rpc.reads-own-writes.holds", [];
    /// Unknown: the server has lost an acknowledged charge with its disk.
    READS_OWN_WRITES_UNKNOWN_DISK = "rpc.reads-own-writes.unknown-disk", [];
    /// A client reads less than an earlier reply reported.
    READS_OWN_WRITES_VIOLATED = "rpc.reads-own-writes.violated", ["at": TimeUs, "node": Node, "n": Int, "value": Int, "least": Int];

    /// Clients that limit their rate send no faster.
    WITHIN_RATE_HOLDS = "rpc.within-rate.holds", [];
    /// An attempt leaves for which there is no token.
    WITHIN_RATE_VIOLATED = "rpc.within-rate.violated", ["at": TimeUs, "node": Node, "n": Int, "every": DurationUs];
}
