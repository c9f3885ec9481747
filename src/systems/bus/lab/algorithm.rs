//! The pseudocode that the page shows beside the picture.
//!
//! Many questions here have no numbers. The kind of the note then is the operand, and the formula is a constant.

use super::setup::{FIFO_BY_NAME, HAS_SAGA, SETTINGS, design};
use crate::core::jobs::Job;
use crate::core::rules::MUTANTS;
use crate::core::{decisions, notes};
use netsplit_contract::requirements::Condition::{self, Above, Is, Own};
use netsplit_contract::requirements::Fact;
use netsplit_sim::plan::Plan;
use netsplit_toolkit::algorithm;

/// No notice names these facts, so they have no texts.
const ORCHESTRATOR: Condition = Own(&Fact { key: "", hint: "", is_true: |plan| has_job(plan, Job::Orchestrate) });
const STATUS: Condition = Own(&Fact { key: "", hint: "", is_true: |plan| has_job(plan, Job::Track) });
const FIFO: Condition = Above("queue_type", 0);

const RICHARDSON: &str = "Richardson 2018";
const EVENTBRIDGE: &str = "Amazon EventBridge User Guide";
const SQS: &str = "Amazon SQS Developer Guide";
const LAMBDA: &str = "AWS Lambda Developer Guide";

fn has_job(plan: &Plan, job: Job) -> bool {
    design(plan).is_ok_and(|design| design.consumers.iter().any(|consumer| consumer.job == job))
}

algorithm! {
    system: "bus", settings: SETTINGS, mutants: MUTANTS;

    handler order "Client and order service" {
        line request "send an order once, and wait until a timeout" {
            rust: "client.rs#ask client.rs#handle",
            paper: "",
            also: [notes::PLACES, notes::CANCELS, notes::CONFIRMED, notes::REFUSED, notes::REFUSED_IN_SAGA, notes::GIVES_UP],
        }
        line outbox "save the order and its event in one transaction" {
            rust: "orders.rs#on_order rules.rs#publishing",
            paper: RICHARDSON,
            decides: ["unpublished": notes::SAVES_ORDER, "unpublished.remedy": notes::SAVES_BOTH],
            broken "commit_then_publish": "save the order, and keep its event only in memory",
            broken "publish_then_commit": "publish the event, and only then save the order",
            also: [notes::SAVES_BOTH, notes::SAVES_CANCELLATION, notes::SAVES_ORDER, notes::PUBLISHES_FIRST],
        }
    }

    handler relay "Outbox and relay" {
        line publish "publish each unsent event to the bus" {
            rust: "outbox.rs#attempt_publish relay.rs#publish",
            paper: RICHARDSON,
            also: [notes::READS_ROW, notes::PUBLISHES],
        }
        line mark "mark it as sent once the bus has accepted it" {
            rust: "relay.rs#on_result rules.rs#marks_before_publishing rules.rs#counts_as_sent",
            paper: RICHARDSON,
            broken "mark_first": "mark it as sent before it is published",
            broken "ignore_failed_entries": "mark it as sent after any reply from the bus",
            also: [notes::MARKS, notes::STILL_UNSENT],
            case accepted of [notes::ENTRY_ACCEPTED] () {
                asks: "has the bus accepted the event of order {order}?", test: true, answer: true,
                yes: "the event counts as sent",
            }
            case failed of [notes::ENTRY_FAILED] () {
                asks: "has the bus accepted the event of order {order}?", test: false, answer: false,
                no: "the event stays unsent",
            }
            case early of [notes::MARKS_FIRST, notes::ENTRY_OVERLOOKED] () {
                asks: "has the bus accepted the event of order {order}?", test: false, answer: true,
                yes: "the event counts as sent",
            }
        }
        line republish "without that mark, publish it again" {
            rust: "outbox.rs#retry_publish",
            paper: RICHARDSON,
            decides: ["twice": notes::STILL_UNSENT],
            case unmarked of [notes::STILL_UNSENT] () {
                says: "{me} has no mark for the event of order {order}, so it is published again.",
                detail: "If the bus has accepted it before, it now arrives twice.",
            }
        }
    }

    handler bus "Bus, on an event" {
        line route "give it an id, and send it to each matching queue" {
            rust: "bus.rs#put_events bus.rs#route",
            paper: EVENTBRIDGE,
            also: [notes::MATCHES, notes::MATCHES_NONE, notes::ENDS_LOOP],
        }
        line retry "retry up to a limit, then dead-letter or drop it" {
            rust: "bus.rs#attempt rules.rs#may_attempt rules.rs#backoff_us rules.rs#after_last_attempt",
            paper: EVENTBRIDGE,
            also: [notes::RETRIES, notes::GIVES_UP_TARGET, notes::DROPS, notes::GIVES_UP_OLD, notes::DROPS_OLD],
            case count of [decisions::COUNTS_RETRY] (n, retries, goes_on) {
                asks: "is retry {n} within the limit of {retries}?", test: n <= retries, answer: goes_on,
                yes: "it sends order {order} again",
                no: "it gives up on order {order}",
                detail: "{queue} has not acknowledged it.",
            }
            case age of [decisions::FINDS_TOO_OLD] (age, max_age) {
                asks: "has the event's age of {age} reached the limit of {max_age}?", test: age >= max_age, answer: true,
                yes: "it gives up on order {order}",
            }
        }
    }

    handler queue "Queue" {
        line deduplicate "FIFO: drop an id that came in the last five minutes" if [FIFO, Own(&FIFO_BY_NAME)] {
            rust: "rules.rs#is_duplicate_send",
            paper: SQS,
            also: [notes::DEDUPLICATES],
            case new of [decisions::FINDS_NEW_ID] () {
                asks: "has the bus's id {id} come in the last five minutes?", test: false, answer: false,
                no: "it keeps the message",
            }
        }
        line enqueue "save each message, and acknowledge it to the bus" {
            rust: "queue.rs#enqueue",
            paper: SQS,
            also: [notes::ENQUEUES],
        }
        line group "FIFO: hold a group back while a part of it is hidden" if [FIFO, Own(&FIFO_BY_NAME)] {
            rust: "queue.rs#available rules.rs#may_receive",
            paper: SQS,
            also: [notes::HIDES],
        }
        line hide "hand a message out, and hide it for a timeout" {
            rust: "queue.rs#answer",
            paper: SQS,
            also: [notes::HIDES],
        }
        line redeliver "make it visible again unless it is deleted in time" {
            rust: "queue.rs#end_timeouts queue.rs#delete rules.rs#accepts_delete",
            paper: SQS,
            also: [notes::VISIBLE_AGAIN, notes::DELETES, notes::OLD_HANDLE, notes::EXPIRED_HANDLE],
        }
        line dead_letter "after too many receives, make it a dead letter" if [Above("max_receives", 0)] {
            rust: "rules.rs#is_dead_letter",
            paper: SQS,
            decides: ["poison.remedy": decisions::COUNTS_RECEIVES],
            also: [notes::DEAD_LETTERS],
            case count of [decisions::COUNTS_RECEIVES] (receives, most, is_dead) {
                asks: "has order {order} reached the limit of {most} with {receives} {receives|receive|receives}?",
                test: receives >= most, answer: is_dead,
                yes: "it moves the message to the dead-letter queue",
                no: "it hands the message out again",
            }
        }
    }

    handler consumer "Consumer, on a batch of messages" {
        line inbox "skip an event whose id is in the inbox" if [Is("inbox", 1)] {
            rust: "consumer.rs#try_message rules.rs#inbox_key rules.rs#is_known",
            paper: RICHARDSON,
            decides: ["twice.remedy": notes::SKIPS],
            broken "inbox_by_bus_id": "skip it only if the bus's id for it is in the inbox",
            broken "forget_ids": "skip it only if its id entered the inbox recently",
            also: [notes::SKIPS],
            case known of [decisions::FINDS_ID] (skips) {
                asks: "is event {id} from {source} in its inbox?", test: true, answer: skips,
                yes: "it skips the copy",
                no: "it handles the event again",
            }
            case new of [decisions::ADDS_ID] () {
                asks: "is event {id} from {source} in its inbox?", test: false, answer: false,
                no: "it handles the event",
            }
        }
        line version "skip an event that is not newer than the status" if [Is("versions", 1)] if [STATUS] {
            rust: "jobs.rs#track rules.rs#is_newer",
            paper: RICHARDSON,
            decides: ["order.remedy": notes::KEEPS_STATUS],
            case older of [notes::KEEPS_STATUS] (version, stored) {
                asks: "is version {version} of order {order} above its version {stored}?", test: version > stored, answer: false,
                no: "it keeps the status",
            }
            case newer of [decisions::FINDS_NEWER] (version, stored) {
                asks: "is version {version} of order {order} above its version {stored}?", test: version > stored, answer: true,
                yes: "it changes the status",
            }
        }
        line apply "work on each event, and save its effect" {
            rust: "consumer.rs#start jobs.rs#react",
            paper: RICHARDSON,
            decides: ["order": notes::TRACKS_PLACED],
            also: [
                notes::POSTPONES, notes::RECEIVES, notes::HANDLES, notes::CHARGES, notes::SHIPS, notes::CHECKS, notes::IGNORES,
                notes::TRACKS_PLACED, notes::TRACKS_CANCELED,
            ],
        }
        line remember "add its id to the inbox in the same transaction" if [Is("inbox", 1)] {
            rust: "consumer.rs#save rules.rs#saves_inbox_with_effect",
            paper: RICHARDSON,
            broken "separate_inbox_write": "add its id to the inbox in a later transaction",
            case adds of [decisions::ADDS_ID] () {
                says: "{me} saves the id of event {id} from {source} together with its effect.",
                detail: "So no crash can separate the two.",
            }
        }
        line stop "after a failure, leave the rest of the batch" if [FIFO, Own(&FIFO_BY_NAME), Is("report_failures", 0)] {
            rust: "rules.rs#goes_on_after_failure",
            paper: LAMBDA,
            broken "fifo_goes_on": "after a failure, go on with the batch, even in FIFO",
            also: [notes::DOES_NOT_TRY],
            case later of [decisions::FOLLOWS_FAILURE] (leaves) {
                asks: "has a message before order {order} failed?", test: true, answer: leaves,
                yes: "it leaves that order in the queue",
                no: "it works on that order",
            }
        }
        line delete "then delete the messages that it has handled" if [Is("report_failures", 1)] {
            rust: "consumer.rs#finish rules.rs#may_delete rules.rs#deletes_before_handling",
            paper: LAMBDA,
            broken "delete_first": "delete each message as soon as it is received",
            broken "ignore_partial_failures": "then delete all messages, even the failed ones",
            also: [notes::FAILS],
            case early of [notes::DELETES_FIRST] () {
                asks: "has it handled order {order}?", test: false, answer: true,
                yes: "it deletes the message",
            }
            case handled of [decisions::DELETES_HANDLED] () {
                asks: "has it handled order {order}?", test: true, answer: true,
                yes: "it deletes the message",
                detail: "The delete leaves once the effect is on disk.",
            }
            case unhandled of [decisions::SETTLES_UNHANDLED] (deletes) {
                asks: "has it handled order {order}?", test: false, answer: deletes,
                yes: "it deletes the message",
                no: "it leaves the message in the queue",
            }
        }
        line delete_batch "then delete the batch, if it has handled all of it" if [Is("report_failures", 0)] {
            rust: "consumer.rs#finish rules.rs#may_delete rules.rs#deletes_before_handling",
            paper: LAMBDA,
            decides: ["poison": decisions::SETTLES_BATCH],
            broken "delete_first": "delete the batch as soon as it is received",
            broken "ignore_partial_failures": "then delete the batch, even after a failure",
            also: [notes::FAILS, notes::DELETES_FIRST],
            case whole of [decisions::SETTLES_BATCH] (handled, count, deletes) {
                asks: "has it handled the whole batch, with {handled} of {count}?", test: handled == count, answer: deletes,
                yes: "it deletes the batch",
                no: "it leaves the whole batch in the queue",
            }
        }
    }

    handler saga "In a saga" if [Own(&HAS_SAGA)] {
        line step "do or refuse a step, and publish the result" {
            rust: "jobs.rs#participate jobs.rs#refuses",
            paper: "Garcia-Molina and Salem 1987",
            also: [notes::RESERVES, notes::HAS_NO_STOCK, notes::CHARGES, notes::DECLINES, notes::SHIPS, notes::CANNOT_SHIP],
        }
        line compensate "to compensate, undo a done step, or bar a late one" {
            rust: "jobs.rs#participate rules.rs#undoes",
            paper: "Garcia-Molina and Salem 1987",
            broken "blind_compensation": "to compensate, undo the step even if it was not done",
            also: [notes::RELEASES, notes::REFUNDS, notes::LEAVES_MARK, notes::FINDS_MARK],
            case done of [decisions::UNDOES_DONE] () {
                asks: "has it done its step for order {order}?", test: true, answer: true,
                yes: "it undoes the step",
            }
            case not_done of [decisions::FINDS_NOT_DONE] (undoes) {
                asks: "has it done its step for order {order}?", test: false, answer: undoes,
                yes: "it undoes the step",
                no: "it only bars that step",
                detail: "The step may still arrive, and must then do nothing.",
            }
        }
        line orchestrate "ask for the next step; after a refusal, compensate" if [ORCHESTRATOR] {
            rust: "jobs.rs#orchestrate",
            paper: RICHARDSON,
            also: [
                notes::STARTS_SAGA, notes::ASKS_PAYMENT, notes::ASKS_SHIPPING, notes::ASKS_REFUND, notes::ASKS_RELEASE,
                notes::ENDS_DONE, notes::ENDS_UNDONE,
            ],
        }
        line step_timeout "after a timeout, compensate the open step too" if [ORCHESTRATOR] {
            rust: "consumer.rs#watch_steps rules.rs#compensates_after_timeout",
            paper: RICHARDSON,
            decides: ["saga": notes::ASSUMES_REFUSAL, "saga.remedy": notes::TIMES_OUT],
            broken "timeout_is_refusal": "after a timeout, take the open step for refused",
            case undoes of [notes::TIMES_OUT] () {
                asks: "can the overdue step of order {order} still take effect?", test: true, answer: true,
                yes: "it compensates that step",
            }
            case assumes of [notes::ASSUMES_REFUSAL] () {
                asks: "can the overdue step of order {order} still take effect?", test: true, answer: false,
                no: "it takes that step for refused",
            }
        }
    }

    rare entries "Bus, on a call with several events" {
        line fail_entry "report a failed entry only in that entry's result" {
            rust: "bus.rs#put_events",
            paper: EVENTBRIDGE,
            also: [notes::FAILS_ENTRY],
        }
    }

    rare operator "On an operator's request" {
        line replay "route the archived events again, with new ids" {
            rust: "bus.rs#replay rules.rs#replay_slice",
            paper: EVENTBRIDGE,
            also: [notes::REPLAYS, notes::NOTHING_TO_REPLAY],
        }
        line redrive "take the dead letters back, and deliver them again" {
            rust: "bus.rs#operate queue.rs#apply",
            paper: SQS,
            also: [notes::REDRIVES, notes::NOTHING_TO_REDRIVE],
        }
        line repair "fix a consumer, so that it can read poison messages" {
            rust: "consumer.rs#handle",
            paper: "",
            also: [notes::NOTHING_TO_REPAIR],
            case fixed of [decisions::GETS_REPAIR] () {
                says: "{me} can read poison messages from now on.",
            }
        }
    }

    rare disk "Any part with a disk" {
        line recover "load its state at a start; halt if a write fails" {
            rust: "node.rs#handle orders.rs#recover consumer.rs#recover",
            paper: "",
            also: [notes::DISK_FULL],
            case loads of [decisions::LOADS] () {
                says: "{me} finds {records} {records|record|records} on its disk.",
            }
        }
    }
}
