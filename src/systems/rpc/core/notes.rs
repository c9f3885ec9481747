//! Notes that nodes emit to explain a run. Their sentences are in the catalog, under these keys.

use super::rules::Rules;
use netsplit_base::{Side, note_kinds};

note_kinds! {
    side: Side::Server;

    // Clients
    /// Sends an attempt.
    ASKS = "rpc.asks", Protocol, Some(key), ["n": Int, "attempt": Int, "left": DurationUs] { side: Side::Both };
    /// An attempt was not answered in time.
    TIMES_OUT = "rpc.times-out", Story, Some(may_help), ["n": Int, "attempt": Int, "after": DurationUs] { side: Side::Both };
    /// The server is overloaded.
    IS_TURNED_AWAY = "rpc.is-turned-away", Protocol, Some(may_help), ["n": Int, "attempt": Int] { side: Side::Both };
    /// The server reports a permanent error.
    IS_REFUSED = "rpc.is-refused", Story, Some(may_help), ["n": Int, "attempt": Int] { side: Side::Both };
    /// The request has moved to the dead-letter queue.
    IS_SET_ASIDE = "rpc.is-set-aside", Story, Some(may_help), ["n": Int, "attempt": Int] { side: Side::Both };
    /// A later tier does not reply.
    HEARS_OF_SILENCE = "rpc.hears-of-silence", Story, Some(may_help), ["n": Int, "attempt": Int] { side: Side::Both };
    /// Waits, and will retry.
    BACKS_OFF = "rpc.backs-off", Protocol, Some(delay_us), ["n": Int, "for": DurationUs] { side: Side::Both };
    /// A call is done.
    SUCCEEDS = "rpc.succeeds", Story, Some(takes), ["n": Int, "value": Int, "attempts": Int, "after": DurationUs]
        { side: Side::Both };
    /// A call is given up: nothing was done.
    FAILS = "rpc.fails", Story, Some(told), ["n": Int, "attempts": Int] { side: Side::Both };
    /// A call is given up: it may or may not have been done.
    GIVES_UP = "rpc.gives-up", Story, Some(told), ["n": Int, "attempts": Int] { side: Side::Both };
    /// The budget is too empty for a retry.
    HAS_NO_BUDGET = "rpc.has-no-budget", Protocol, Some(may_spend), ["n": Int] { side: Side::Both };
    /// The budget is too empty for a second copy.
    HAS_NO_BUDGET_TO_HEDGE = "rpc.has-no-budget-to-hedge", Protocol, Some(may_spend), ["n": Int] { side: Side::Both };
    /// Sends a second copy of an attempt that is in flight.
    HEDGES = "rpc.hedges", Story, Some(copy_costs), ["n": Int, "after": DurationUs] { side: Side::Both };
    /// The breaker opens.
    BREAKER_OPENS = "rpc.breaker-opens", Story, Some(lets_through), ["failed": Int, "of": Int, "for": DurationUs]
        { side: Side::Both };
    /// It lets a trial through.
    BREAKER_HALF_OPENS = "rpc.breaker-half-opens", Story, Some(half_opens), [] { side: Side::Both };
    /// A trial has failed.
    BREAKER_REOPENS = "rpc.breaker-reopens", Story, Some(lets_through), ["for": DurationUs] { side: Side::Both };
    /// All trials have succeeded.
    BREAKER_CLOSES = "rpc.breaker-closes", Story, Some(lets_through), [] { side: Side::Both };
    /// The breaker does not let an attempt through.
    KEEPS_BACK = "rpc.keeps-back", Protocol, Some(lets_through), ["n": Int] { side: Side::Both };
    /// An attempt waits for the rate limiter.
    IS_HELD = "rpc.is-held", Protocol, Some(needs_token), ["n": Int] { side: Side::Both };
    /// A call joins another one.
    JOINS_CALL = "rpc.joins-call", Story, Some(may_join), ["n": Int, "other": Int] { side: Side::Both };
    /// A call ends with the one that it has joined.
    SHARES = "rpc.shares", Story, Some(may_join), ["n": Int, "other": Int] { side: Side::Both };
    /// A request with the same id is being worked on for another call.
    IS_IN_PROGRESS = "rpc.is-in-progress", Story, Some(recognised), ["n": Int, "attempt": Int] { side: Side::Both };
    /// An update is rejected because the value changed after it was read.
    HEARS_OF_CHANGE = "rpc.hears-of-change", Protocol, Some(may_help), ["n": Int, "attempt": Int] { side: Side::Both };
    /// A reply is of no use anymore.
    HEARS_TOO_LATE = "rpc.hears-too-late", Protocol, Some(takes), ["n": Int, "attempt": Int] { side: Side::Both };
    /// Takes a result of 0 for none, and retries.
    HEARS_NOTHING = "rpc.hears-nothing", Story, Some(is_answer), ["n": Int] { side: Side::Both };

    // Servers
    /// Queues a request.
    QUEUES = "rpc.queues", Everything, None, ["client": Node, "n": Int, "attempt": Int, "waiting": Int];
    /// Starts work on a request.
    STARTS = "rpc.starts", Protocol, Some(may_start), ["client": Node, "n": Int, "attempt": Int, "waited": DurationUs];
    /// Starts work on an expired request.
    STARTS_LATE = "rpc.starts-late", Story, Some(may_start), ["client": Node, "n": Int, "attempt": Int, "late": DurationUs];
    /// Drops an expired request.
    DROPS = "rpc.drops", Protocol, Some(may_start), ["client": Node, "n": Int, "attempt": Int, "late": DurationUs];
    /// Charges an account.
    CHARGES = "rpc.charges", Story, Some(kept_with_effect), ["client": Node, "n": Int, "key": Key, "value": Int];
    /// Reads an account.
    READS = "rpc.reads", Protocol, None, ["client": Node, "n": Int, "key": Key, "value": Int];
    /// An update is rejected because the value changed after it was read.
    HAS_CHANGED = "rpc.has-changed", Protocol, None, ["client": Node, "n": Int, "key": Key, "value": Int];
    /// Returns the stored result to a duplicate.
    REPLAYS = "rpc.replays", Story, Some(recognised), ["client": Node, "n": Int, "attempt": Int, "value": Int];
    /// A duplicate waits for the request in progress.
    JOINS = "rpc.joins", Story, Some(recognised), ["client": Node, "n": Int, "attempt": Int];
    /// The server is overloaded.
    TURNS_AWAY = "rpc.turns-away", Protocol, None, ["client": Node, "n": Int, "attempt": Int];
    /// Rejects a duplicate of a rejected attempt.
    STAYS_AWAY = "rpc.stays-away", Story, Some(stays_away), ["client": Node, "n": Int, "attempt": Int];
    /// Controlled delay sheds the oldest request.
    SHEDS = "rpc.sheds", Protocol, None, ["client": Node, "n": Int, "attempt": Int, "waited": DurationUs];
    /// The worker fails on a request.
    WORK_FAILS = "rpc.work-fails", Story, Some(delivers_again), ["client": Node, "n": Int, "times": Int];
    /// The request has moved to the dead-letter queue.
    SETS_ASIDE = "rpc.sets-aside", Story, Some(delivers_again), ["client": Node, "n": Int, "times": Int];
    /// A retry arrives for a dead letter.
    STAYS_ASIDE = "rpc.stays-aside", Protocol, None, ["client": Node, "n": Int, "attempt": Int];
    /// Moves dead letters back to the queue.
    REDRIVES = "rpc.redrives", Story, None, ["count": Int, "key": Key];
    /// A redrive finds no dead letter of its account.
    NOTHING_TO_REDRIVE = "rpc.nothing-to-redrive", Story, None, ["key": Key];
    /// A middle tier forwards an attempt.
    PASSES_ON = "rpc.passes-on", Everything, None, ["client": Node, "n": Int, "attempt": Int, "as": Int];
    /// Rejects an invalid request.
    REFUSES = "rpc.refuses", Story, None, ["client": Node, "n": Int, "attempt": Int];
    /// Rejects a request that reuses the id of a different one.
    REFUSES_PAYLOAD = "rpc.refuses-payload", Story, Some(fits), ["client": Node, "n": Int, "attempt": Int];
    /// A request with this id is being worked on for another call.
    IS_AT_IT = "rpc.is-at-it", Story, Some(recognised), ["client": Node, "n": Int, "attempt": Int];
    /// Stops work on a canceled call.
    STOPS = "rpc.stops", Protocol, Some(cancels), ["client": Node, "n": Int];
    /// Has forgotten requests that were done.
    FORGETS = "rpc.forgets", Protocol, Some(keep_us), ["count": Int];
    /// Starts with what its disk kept.
    REMEMBERS = "rpc.remembers", Story, Some(remembers_after_restart), ["count": Int];
    /// Starts without knowing what it has done.
    HAS_FORGOTTEN = "rpc.has-forgotten", Story, Some(remembers_after_restart), ["count": Int];
    /// Crashes after a failed disk write.
    CANNOT_WRITE = "rpc.cannot-write", Story, None, [];
    /// A middle tier ignores an attempt whose duplicate it may have forwarded.
    IGNORES_COPY = "rpc.ignores-copy", Protocol, None, ["client": Node, "n": Int, "attempt": Int];
    /// Refuses to start: a record is corrupt.
    DISK_CORRUPT = "rpc.disk-corrupt", Story, None, [];
    /// Ignores a message that is not for it.
    IGNORES_FOREIGN = "rpc.ignores-foreign", Everything, None, ["from": Node] { side: Side::Both };
}
