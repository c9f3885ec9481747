//! The pseudocode that the page shows beside the picture.

use super::SETTINGS;
use crate::core::rules::MUTANTS;
use crate::core::{decisions, notes};
use netsplit_contract::requirements::Condition::{Above, Is};
use netsplit_toolkit::algorithm;

const BIRRELL: &str = "Birrell and Nelson 1984, section 3.2";
const RIFL: &str = "Lee and others 2015, section 3";
const END_TO_END: &str = "Saltzer, Reed and Clark 1984, section 2.3";
const BUILDERS: &str = "Amazon Builders' Library, Timeouts, retries and backoff with jitter";
const BROOKER: &str = "Brooker 2015";
const NYGARD: &str = "Nygard 2007, section 5.2";
const DEADLINES: &str = "gRPC, Deadlines";
const DEAD_LETTERS: &str = "Amazon SQS, Using dead-letter queues";

/// A call without a deadline has at least this much time left.
const NEVER_US: i64 = 1 << 52;

/// Whether three digits suffice to show how two durations compare.
fn are_distinct(duration_us: i64, limit_us: i64) -> bool {
    duration_us >= limit_us || 100 * duration_us < 99 * limit_us
}

algorithm! {
    system: "rpc", settings: SETTINGS, mutants: MUTANTS;

    handler call "Client, to make a call" {
        line collapse "join an equal read that began after its last write" if [Is("collapse", 1)] {
            rust: "client/joining.rs#join rules.rs#may_join",
            paper: "Terry and others 1994",
            broken "joins_stale": "join any equal read that is in flight",
            also: [notes::JOINS_CALL, notes::SHARES],
            case fresh of [decisions::JOINS_AFTER_WRITE] (began, written) {
                when: began <= written || began >= written + 1_000,
                asks: "did call {other}, at {began}, begin after its write at {written}?", test: began > written, answer: true,
                yes: "it joins that call",
            }
        }
        line rate_limit "once throttled, hold every attempt to a rate limit" if [Is("adaptive", 1)] {
            rust: "client/sending.rs#attempt rules.rs#needs_token",
            paper: "AWS SDKs, adaptive retry mode",
            broken "retries_held_only": "once throttled, hold only retries to a rate limit",
            also: [notes::IS_HELD],
            case skipped of [decisions::SKIPS_RATE_LIMIT] () {
                asks: "has it reached its rate limit?", test: true, answer: false,
                no: "it sends the attempt",
            }
        }
        line send "send it, with the same request id in every attempt" {
            rust: "client/sending.rs#send rules.rs#key",
            paper: BIRRELL,
            decides: ["reply": decisions::REPEATS_REQUEST],
            broken "no_key": "send it, without a request id",
            broken "key_per_attempt": "send it, with a new request id in every attempt",
            also: [notes::ASKS],
            case repeats of [decisions::REPEATS_REQUEST] (attempt, has_same_id) {
                asks: "does attempt {attempt} repeat an earlier one?", test: attempt > 1, answer: has_same_id,
                yes: "it sends the same request id",
                no: "no request id tells the server so",
                detail: "The id lets the server recognize a duplicate.",
            }
        }
        line hedge "if the reply is slow, pay for a second copy" if [Above("hedge_us", 0), Above("hedge_percentile", 0)] {
            rust: "client/sending.rs#copy rules.rs#copy_costs",
            paper: "Dean and Barroso 2013",
            broken "hedges_free": "if the reply is slow, send a second copy for free",
            broken "no_budget": "if the reply is slow, send a copy despite the budget",
            broken "budget_per_call": "if the reply is slow, pay from the call's own budget",
            also: [notes::HEDGES, notes::HAS_NO_BUDGET_TO_HEDGE],
            case price of [decisions::PAYS_FOR_HEDGE] (pays) {
                asks: "does a second copy after {after} cost tokens?", test: true, answer: pays,
                yes: "it pays, and sends the copy",
                no: "it sends the copy for free",
            }
        }
        line accept "accept a result for any attempt of that call" {
            rust: "client.rs#hear rules.rs#answers rules.rs#takes rules.rs#is_answer",
            paper: BIRRELL,
            broken "late_reply_ignored": "accept a result only for the latest attempt",
            broken "zero_is_silence": "accept a result for any attempt, unless it is 0",
            broken "first_come": "take any result for that of the oldest open call",
            also: [notes::SUCCEEDS, notes::HEARS_TOO_LATE],
            case attempt of [decisions::MATCHES_RESULT] (named, n, attempt, sent, takes) {
                when: named == n,
                asks: "is attempt {attempt} among the {sent} that it has sent?", test: attempt <= sent, answer: takes,
                yes: "it accepts the result",
                no: "it ignores the result",
            }
            case other_call of [decisions::MATCHES_RESULT] (named, n, takes) {
                when: takes == 1,
                asks: "does a result for call {named} belong to call {n}?", test: named == n, answer: true,
                yes: "it accepts the result",
            }
            case zero of [notes::HEARS_NOTHING] () {
                asks: "is 0 a result?", test: true, answer: false,
                no: "it retries at once",
            }
        }
    }

    handler failure "Client, on a timeout or a rejection" {
        line temporary "retry only after a timeout or a temporary error" {
            rust: "client/retries.rs#stop_waiting rules.rs#may_help",
            paper: BUILDERS,
            broken "retry_everything": "retry even after a permanent error",
            also: [
                notes::IS_TURNED_AWAY, notes::IS_REFUSED, notes::IS_SET_ASIDE, notes::HEARS_OF_SILENCE, notes::IS_IN_PROGRESS,
                notes::HEARS_OF_CHANGE,
            ],
            case timeout of [notes::TIMES_OUT] () {
                says: "{me} has no reply to attempt {attempt} after {after}, so a retry may help.",
                detail: "It cannot tell a lost request from a lost or slow reply.",
            }
            case permanent of [decisions::MEETS_PERMANENT_ERROR] (gives_up) {
                asks: "is the error permanent?", test: true, answer: gives_up,
                yes: "it gives up",
                no: "it treats the error as temporary",
                detail: "A retry would be rejected again.",
            }
        }
        line attempts "give up if it has used all its attempts" {
            rust: "client/retries.rs#fail rules.rs#attempts",
            paper: "gRFC A6, maxAttempts",
            broken "retries_for_attempts": "give up only after one attempt more than the limit",
            case limit of [decisions::COUNTS_ATTEMPTS] (used, limit, gives_up) {
                asks: "does attempt {used} reach the limit of {limit}?", test: used >= limit, answer: gives_up,
                yes: "it gives up",
                no: "it allows another attempt",
            }
        }
        line deadline "give up if the call's deadline comes before the retry" {
            rust: "rules.rs#ends_us rules.rs#is_in_time",
            paper: DEADLINES,
            broken "no_deadline": "ignore the call's deadline",
            broken "deadline_restarted": "count the deadline from the latest attempt",
            case passed of [decisions::CHECKS_DEADLINE] (left, gives_up) {
                when: left == 0,
                asks: "has the call reached its deadline?", test: true, answer: gives_up,
                yes: "it gives up",
                no: "it keeps trying",
            }
            case ahead of [decisions::CHECKS_DEADLINE] (delay, left, gives_up) {
                when: are_distinct(delay, left),
                asks: "does a wait of {delay} reach the deadline in {left}?", test: delay >= left, answer: gives_up,
                yes: "it gives up",
                no: "it keeps trying",
            }
        }
        line budget "pay from the retry budget of all calls, or give up" if [Above("budget_capacity_mtok", 0)] {
            rust: "rules.rs#may_spend rules.rs#shares_budget",
            paper: BUILDERS,
            broken "no_budget": "retry even if the retry budget is used up",
            broken "budget_per_call": "pay from a budget for this call alone, or give up",
            also: [notes::HAS_NO_BUDGET],
            case cost of [decisions::CHECKS_TOKENS] (tokens, cost, pays) {
                asks: "does a budget of {tokens} cover a cost of {cost}?", test: tokens >= cost, answer: pays,
                yes: "it retries",
                no: "it gives up",
                detail: "The budget limits the load that retries add.",
            }
            case threshold of [decisions::CHECKS_THRESHOLD] (level, threshold, pays) {
                when: level != threshold || pays == 0,
                asks: "is its budget, at {level}, above {threshold}?", test: level > threshold, answer: pays,
                yes: "it retries",
                no: "it gives up",
            }
        }
        line at_once "otherwise retry at once" if [Is("backoff", 0)] {
            rust: "client/retries.rs#fail",
            paper: BROOKER,
            case retries of [decisions::RETRIES_AT_ONCE] () {
                says: "{me} has no backoff, so it retries at once.",
            }
        }
        line backoff "otherwise retry after a delay that grows up to a cap" if [Above("backoff", 0)] {
            rust: "backoff.rs#range_us rules.rs#delay_us",
            paper: BROOKER,
            decides: ["jitter": decisions::DOUBLES_DELAY],
            broken "no_cap": "otherwise retry after a delay that doubles forever",
            also: [notes::BACKS_OFF],
            case doubles of [decisions::DOUBLES_DELAY] (base, retries, cap) {
                says: "{me} computes min({cap}, {base} × 2^{retries}) = {bound}.",
                result: bound = base.saturating_mul(1 << retries.clamp(0, 62)).min(cap),
                detail: "After any jitter or Retry-After, it waits {delay}.",
            }
        }
        line jitter "randomize that delay (jitter)" if [Above("backoff", 1)] {
            rust: "rules.rs#drawn_from_us",
            paper: BROOKER,
            decides: ["jitter.remedy": decisions::DRAWS_DELAY],
            broken "no_jitter": "always wait for the longest delay",
            broken "no_cap": "always wait for the doubled delay",
            case draws of [decisions::DRAWS_DELAY] (least, most, is_random) {
                when: least < most,
                asks: "may the delay vary from {least} to {most}?", test: least < most, answer: is_random,
                yes: "it draws {delay} at random",
                no: "it takes exactly {delay}",
                detail: "Jitter keeps clients from retrying in step.",
            }
        }
    }

    handler breaker "Client, with its circuit breaker" if [Above("breaker_percent", 0)] {
        line open "open it if too many recent attempts have failed" {
            rust: "breaker.rs#counts",
            paper: NYGARD,
            decides: ["storm.remedy": decisions::TRIPS],
            also: [notes::BREAKER_OPENS],
            case rate of [decisions::TRIPS] (failed, of, percent) {
                asks: "is {failed} of {of} at least {percent} %?", test: 100 * failed >= of * percent, answer: true,
                yes: "it opens the breaker",
                detail: "It counts the failures among its recent attempts.",
            }
        }
        line block "then send nothing until the open time is over" {
            rust: "breaker.rs#admits rules.rs#half_opens",
            paper: NYGARD,
            broken "never_half_opens": "then never send anything again",
            also: [notes::KEEPS_BACK, notes::BREAKER_HALF_OPENS],
            case time of [decisions::CHECKS_OPEN_TIME] (open, rest, half_opens) {
                when: are_distinct(open, rest),
                asks: "does {open} reach the open time of {rest}?", test: open >= rest, answer: half_opens,
                yes: "the breaker becomes half-open",
                no: "the breaker stays open",
            }
        }
        line trial "then allow a few trials, and close it if all succeed" {
            rust: "rules.rs#lets_through breaker.rs#hears",
            paper: NYGARD,
            broken "half_open_floods": "then let every call through as a trial",
            also: [notes::BREAKER_REOPENS, notes::BREAKER_CLOSES],
            case count of [decisions::COUNTS_TRIALS] (trials, limit, admits) {
                asks: "is {trials} below the limit of {limit} {limit|trial|trials}?", test: trials < limit, answer: admits,
                yes: "it lets the call through",
                no: "it blocks the call",
            }
        }
    }

    handler end "Client, when a call ends" {
        line outcome "report a failure only if it cannot have had an effect" {
            rust: "client.rs#give_up rules.rs#told",
            paper: END_TO_END,
            broken "silence_is_failure": "report a failure whenever it gives up",
            also: [notes::FAILS, notes::GIVES_UP],
            case unanswered of [decisions::JUDGES_OUTCOME] (unanswered, is_unknown) {
                asks: "could an attempt have had an effect?", test: unanswered > 0, answer: is_unknown,
                yes: "it reports an unknown outcome",
                no: "it reports a failure",
                detail: "It has {unanswered} {unanswered|attempt|attempts} without a definite reply.",
            }
        }
        line cancel "cancel the attempts that have no reply" {
            rust: "client.rs#end rules.rs#cancels",
            paper: "gRPC, Cancellation",
            broken "no_cancel": "leave the attempts without a reply running",
            case outstanding of [decisions::CANCELS] (unanswered, cancels) {
                asks: "is an attempt still without a reply?", test: unanswered > 0, answer: cancels,
                yes: "it sends a cancellation",
                no: "it sends no cancellation",
                detail: "The server may still be working on {unanswered} {unanswered|attempt|attempts}.",
            }
        }
    }

    handler tier "Middle tier, on a request" if [Above("tiers", 1)] {
        line forward "forward it once, and leave retries to the caller" {
            rust: "relay.rs#receive rules.rs#attempts_between",
            paper: BUILDERS,
            decides: ["tiers": decisions::FORWARDS, "tiers.remedy": decisions::FORWARDS],
            broken "retry_at_every_tier": "forward it, and retry on its own",
            also: [notes::PASSES_ON],
            case once of [decisions::FORWARDS] (attempts) {
                asks: "does the request come from another caller?", test: true, answer: attempts == 1,
                yes: "it makes a single attempt",
                no: "it makes up to {attempts} attempts",
                detail: "Retries at every tier would multiply.",
            }
        }
        line propagate "wait no longer than the caller does" {
            rust: "rules.rs#waits_behind_us",
            paper: DEADLINES,
            broken "deadline_per_hop": "wait for a full timeout of its own",
            case shorter of [decisions::LIMITS_WAIT] (left, timeout, within) {
                when: 100 * left < 99 * timeout,
                asks: "is the caller's {left} less than its timeout of {timeout}?", test: left < timeout, answer: within <= left,
                yes: "it waits only {within}",
                no: "it waits {within}",
            }
            case waits of [decisions::LIMITS_WAIT] () {
                says: "{me} waits up to {within} for the next tier, while its caller waits {left}.",
            }
        }
    }

    handler request "Server, on a request" {
        line deduplicate "if it knows the request id, do not run it again" {
            rust: "server.rs#receive rules.rs#recognised",
            paper: RIFL,
            decides: ["reply.remedy": decisions::LOOKS_UP_ID],
            broken "no_in_progress": "skip a known request only if it has finished",
            also: [notes::JOINS, notes::IS_AT_IT],
            case known of [decisions::LOOKS_UP_ID] (is_known, skips) {
                when: is_known == 1,
                asks: "does it know the request id of attempt {attempt}?", test: true, answer: skips,
                yes: "it does not run the request again",
                no: "it takes the request for a new one",
            }
            case new of [decisions::LOOKS_UP_ID] (skips) {
                asks: "does it know the request id of attempt {attempt}?", test: false, answer: skips,
                no: "it takes the request for a new one",
            }
            case no_id of [decisions::FINDS_NO_ID] () {
                says: "{me} finds no request id in attempt {attempt}, so it takes the request for a new one.",
            }
        }
        line replay "but reply with the result of the first run" {
            rust: "rules.rs#result_again",
            paper: RIFL,
            broken "result_anew": "but reply with the current value",
            also: [notes::REPLAYS],
            case stored of [decisions::REPEATS_RESULT] (stored, value) {
                asks: "did this request id already get the result {stored}?", test: true, answer: value == stored,
                yes: "it replies {value} again",
                no: "it replies {value}",
                detail: "The request does not run a second time.",
            }
        }
        line queue "otherwise queue it; if the queue is full, reject one" {
            rust: "server.rs#take_in queue.rs#push",
            paper: BUILDERS,
            also: [notes::QUEUES, notes::TURNS_AWAY],
            case full of [decisions::CHECKS_QUEUE] (waiting, capacity, rejects) {
                asks: "is the queue full, with {waiting} of {capacity}?", test: waiting >= capacity, answer: rejects,
                yes: "it rejects a request",
                no: "it queues the request",
            }
        }
    }

    handler work "Server, for the next request in the queue" {
        line shed "if the queue stays slow, shed the oldest request" if [Is("queue", 2)] {
            rust: "queue.rs#shed codel.rs#sheds",
            paper: "Nichols and others 2018, RFC 8289",
            also: [notes::SHEDS],
        }
        line expire "drop it if its caller has timed out or canceled" {
            rust: "server/work.rs#begin_next rules.rs#may_start server.rs#cancel",
            paper: DEADLINES,
            decides: ["storm": decisions::CHECKS_EXPIRY],
            broken "ignores_deadline": "drop it only if its caller has canceled",
            also: [notes::STARTS, notes::STARTS_LATE, notes::DROPS, notes::STOPS],
            case waited of [decisions::CHECKS_EXPIRY] (waited, timeout, drops) {
                when: are_distinct(waited, timeout),
                asks: "does {waited} in the queue reach the timeout of {timeout}?", test: waited >= timeout, answer: drops,
                yes: "it drops the request",
                no: "it starts the work",
            }
        }
        line execute "run it, save effect and id in one write, and reply" {
            rust: "server/work.rs#finish server/work.rs#charge rules.rs#kept_with_effect",
            paper: RIFL,
            broken "dedup_apart": "run it, save the effect, and save the id later",
            also: [notes::CHARGES, notes::READS, notes::HAS_CHANGED, notes::CANNOT_WRITE],
            case atomic of [decisions::SAVES_ID] (is_atomic) {
                asks: "does the charge have a request id?", test: true, answer: is_atomic,
                yes: "it saves the id with the new balance, {value}",
                no: "it saves the new balance, {value}, without the id",
                detail: "A crash cannot separate the two.",
            }
        }
    }

    rare odd "Server, on an unusual request" {
        line validate "reject it if it is invalid or reuses another's id" {
            rust: "server.rs#receive rules.rs#fits",
            paper: "draft-ietf-httpapi-idempotency-key-header, section 2.7",
            broken "payload_ignored": "reject it if it is invalid, but compare only ids",
            also: [notes::REFUSES, notes::REFUSES_PAYLOAD],
            case reused of [decisions::FINDS_OTHER_PAYLOAD] (rejects) {
                asks: "does the id belong to a different request?", test: true, answer: rejects,
                yes: "it rejects this one",
                no: "it takes this one for a duplicate",
            }
        }
        line late_copy "never run a late copy of an attempt that has failed" {
            rust: "rules.rs#stays_away turned_away.rs#has",
            paper: END_TO_END,
            broken "takes_late_copies": "run a late copy of an attempt that it has rejected",
            also: [notes::STAYS_AWAY, notes::IGNORES_COPY],
            case rejected of [decisions::FINDS_REJECTION] (rejects) {
                asks: "has it already rejected attempt {attempt}?", test: true, answer: rejects,
                yes: "it rejects the copy too",
                no: "it accepts the copy",
                detail: "The caller may have reported a failure.",
            }
        }
    }

    rare ids "Server, with its table of request ids" {
        line retain "keep an id until the call's deadline, plus a window" {
            rust: "rules.rs#keep_us dedup.rs#evict",
            paper: "Lee and others 2015, section 3.3",
            broken "fixed_window": "keep an id for a fixed window",
            also: [notes::FORGETS],
            case sum of [decisions::RETAINS_ID] (left, window) {
                when: left + window < NEVER_US,
                says: "{me} keeps the request id for {left} + {window} = {keep}.",
                result: keep = left + window,
                detail: "The caller may retry until its deadline.",
            }
        }
        line recover "on a start, load the ids; halt if the disk is corrupt" {
            rust: "server.rs#start rules.rs#remembers_after_restart",
            paper: RIFL,
            broken "dedup_forgotten": "on a start, begin with an empty table",
            also: [notes::REMEMBERS, notes::DISK_CORRUPT],
            case forgotten of [notes::HAS_FORGOTTEN] () {
                asks: "did it finish a request before this start?", test: true, answer: false,
                no: "it has forgotten {count} request {count|id|ids}",
            }
        }
    }

    rare dead_letters "Server, when the work on a request fails" {
        line dead_letter "try up to a limit, then use the dead-letter queue" {
            rust: "server/work.rs#fail rules.rs#delivers_again",
            paper: DEAD_LETTERS,
            broken "no_dead_letters": "try it again forever",
            also: [notes::WORK_FAILS, notes::SETS_ASIDE, notes::STAYS_ASIDE],
            case limit of [decisions::COUNTS_DELIVERIES] (failed, limit, sets_aside) {
                asks: "does failure {failed} reach the limit of {limit}?", test: failed >= limit, answer: sets_aside,
                yes: "it moves the request to the dead-letter queue",
                no: "it tries the request again",
            }
        }
        line redrive "on a redrive, queue the dead letters again" {
            rust: "server/work.rs#redrive",
            paper: DEAD_LETTERS,
            also: [notes::REDRIVES, notes::NOTHING_TO_REDRIVE],
        }
    }

    rare start "Middle tier, on a start" if [Above("tiers", 1)] {
        line first_id "take the first call id from the clock" {
            rust: "relay.rs#start rules.rs#first_call",
            paper: "RFC 793, section 3.3",
            broken "starts_counted": "take the first call id from the starts on its disk",
            case numbers of [decisions::NUMBERS_CALLS] () {
                says: "{me} numbers its calls from {first} onward.",
                detail: "A late reply must not match a new call.",
            }
        }
    }
}
