//! The operands of decisions that no note has, for the lines of `lab/algorithm.rs`. A flag is 1 for yes.

use netsplit_base::note_kinds;

note_kinds! {
    // Clients
    /// A read joins another one, after the client has written to the account.
    JOINS_AFTER_WRITE = "rpc.joins-after-write", ["other": Int, "began": TimeUs, "written": TimeUs];
    /// A client sends an attempt for which its rate limiter has no token.
    SKIPS_RATE_LIMIT = "rpc.skips-rate-limit", [];
    /// A client sends a request with a side effect again.
    REPEATS_REQUEST = "rpc.repeats-request", ["attempt": Int, "has_same_id": Int];
    /// A client hedges, and its budget has a price for that.
    PAYS_FOR_HEDGE = "rpc.pays-for-hedge", ["after": DurationUs, "pays": Int];
    /// A client matches a result for call `named` with the open call `n`.
    MATCHES_RESULT = "rpc.matches-result", ["named": Int, "n": Int, "attempt": Int, "sent": Int, "takes": Int];
    /// An attempt has failed with a permanent error.
    MEETS_PERMANENT_ERROR = "rpc.meets-permanent-error", ["gives_up": Int];
    /// A client compares a call's attempts with the limit.
    COUNTS_ATTEMPTS = "rpc.counts-attempts", ["used": Int, "limit": Int, "gives_up": Int];
    /// A client compares the delay before a retry with the time that the call has left.
    CHECKS_DEADLINE = "rpc.checks-deadline", ["delay": DurationUs, "left": DurationUs, "gives_up": Int];
    /// A client compares its whole tokens with the cost of a retry.
    CHECKS_TOKENS = "rpc.checks-tokens", ["tokens": Int, "cost": Int, "pays": Int];
    /// A client compares its budget with the threshold for retries. Both are shares of the capacity.
    CHECKS_THRESHOLD = "rpc.checks-threshold", ["level": Ppm, "threshold": Ppm, "pays": Int];
    /// A client without a backoff retries.
    RETRIES_AT_ONCE = "rpc.retries-at-once", [];
    /// A client computes the upper bound of an exponential backoff.
    DOUBLES_DELAY = "rpc.doubles-delay",
        ["base": DurationUs, "retries": Int, "cap": DurationUs, "bound": DurationUs, "delay": DurationUs];
    /// A client picks a delay from the range of its jitter.
    DRAWS_DELAY = "rpc.draws-delay", ["least": DurationUs, "most": DurationUs, "delay": DurationUs, "is_random": Int];
    /// The failures in a breaker's window have reached its threshold.
    TRIPS = "rpc.trips", ["failed": Int, "of": Int, "percent": Int];
    /// An attempt meets an open breaker.
    CHECKS_OPEN_TIME = "rpc.checks-open-time", ["open": DurationUs, "rest": DurationUs, "half_opens": Int];
    /// An attempt meets a half-open breaker.
    COUNTS_TRIALS = "rpc.counts-trials", ["trials": Int, "limit": Int, "admits": Int];
    /// A client gives up a call with a side effect.
    JUDGES_OUTCOME = "rpc.judges-outcome", ["unanswered": Int, "is_unknown": Int];
    /// A call ends with attempts that have no reply.
    CANCELS = "rpc.cancels", ["unanswered": Int, "cancels": Int];

    // Middle tiers
    /// A tier forwards a request, and allows itself this many attempts.
    FORWARDS = "rpc.forwards", ["attempts": Int];
    /// A tier chooses how long it waits for the next one.
    LIMITS_WAIT = "rpc.limits-wait", ["left": DurationUs, "timeout": DurationUs, "within": DurationUs];
    /// A tier chooses the number of its first call.
    NUMBERS_CALLS = "rpc.numbers-calls", ["first": Int];

    // Servers
    /// A server looks up a request id in its table.
    LOOKS_UP_ID = "rpc.looks-up-id", ["attempt": Int, "is_known": Int, "skips": Int];
    /// A request with a side effect has no id.
    FINDS_NO_ID = "rpc.finds-no-id", ["attempt": Int];
    /// A server replies to a duplicate of a finished request.
    REPEATS_RESULT = "rpc.repeats-result", ["stored": Int, "value": Int];
    /// A server compares the length of its queue with the capacity.
    CHECKS_QUEUE = "rpc.checks-queue", ["waiting": Int, "capacity": Int, "rejects": Int];
    /// A server compares a request's time in the queue with the time for which its caller waits.
    CHECKS_EXPIRY = "rpc.checks-expiry", ["waited": DurationUs, "timeout": DurationUs, "drops": Int];
    /// A server saves a charge that has a request id.
    SAVES_ID = "rpc.saves-id", ["value": Int, "is_atomic": Int];
    /// A server chooses how long it keeps a request id.
    RETAINS_ID = "rpc.retains-id", ["left": DurationUs, "window": DurationUs, "keep": DurationUs];
    /// A request has the id of a different one.
    FINDS_OTHER_PAYLOAD = "rpc.finds-other-payload", ["rejects": Int];
    /// A server gets a copy of an attempt that it has rejected.
    FINDS_REJECTION = "rpc.finds-rejection", ["attempt": Int, "rejects": Int];
    /// A server compares a request's failed deliveries with the limit.
    COUNTS_DELIVERIES = "rpc.counts-deliveries", ["failed": Int, "limit": Int, "sets_aside": Int];
}
