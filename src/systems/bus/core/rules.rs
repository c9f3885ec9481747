//! The decisions of publishers, the bus, queues, consumers and sagas, one small pure function each, and their broken versions.
//!
//! The page shows these functions as they stand. A mutant is an `if` of its own that returns, and what follows is the right rule.

use super::config::{BACKOFF_MAX_US, BUS, DEDUPLICATION_US};
use super::event::Envelope;
use super::inbox::InboxKey;
use super::record::Fate;
use netsplit_base::random::in_range;
use netsplit_node::mutants::mutants;

mutants! {
    CommitThenPublish, "commit_then_publish", publishing, "saved-is-published", "the service publishes from memory after its commit";
    PublishThenCommit, "publish_then_commit", publishing, "saved-is-published", "the service commits after it has published";
    MarkFirst, "mark_first", marks_before_publishing, "saved-is-published", "the relay marks a row as sent before it publishes it";
    IgnoreFailedEntries, "ignore_failed_entries", counts_as_sent, "saved-is-published", "any reply to PutEvents counts as success";
    SeparateInboxWrite, "separate_inbox_write", saves_inbox_with_effect, "one-effect", "the inbox has a transaction of its own";
    DeleteFirst, "delete_first", deletes_before_handling, "deleted-is-handled", "a message is deleted when it is received";
    InboxByBusId, "inbox_by_bus_id", inbox_key, "one-effect", "the inbox lists the ids that the bus gives";
    ForgetIds, "forget_ids", is_known, "replay-is-harmless", "the inbox forgets an id after two visibility timeouts";
    IgnorePartialFailures, "ignore_partial_failures", may_delete, "deleted-is-handled", "the whole batch is deleted despite failures";
    FifoGoesOn, "fifo_goes_on", goes_on_after_failure, "group-order", "a FIFO batch goes on after a failure";
    TimeoutIsRefusal, "timeout_is_refusal", compensates_after_timeout, "all-or-nothing", "a step that times out is not compensated";
    BlindCompensation, "blind_compensation", undoes, "undone-was-done", "a compensation undoes a step that was never done";
}

/// The ways in which a service gets its events to the bus.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Publishing {
    Outbox,
    AfterCommit,
    BeforeCommit,
}

/// Publish.
impl Rules {
    /// No transaction spans a database and a bus. So a service saves the event together with the change, in an outbox table, and a
    /// relay publishes it from there (see Richardson 2018).
    pub fn publishing(self) -> Publishing {
        if self.has(Mutant::CommitThenPublish) {
            return Publishing::AfterCommit;
        }
        if self.has(Mutant::PublishThenCommit) {
            return Publishing::BeforeCommit;
        }
        Publishing::Outbox
    }

    /// The relay marks a row as sent only after the bus has accepted the event. A crash in between repeats the event instead of
    /// losing it (see Richardson 2018).
    pub fn marks_before_publishing(self) -> bool {
        if self.has(Mutant::MarkFirst) {
            return true;
        }
        false
    }

    /// PutEvents reports success even if some entries have failed. The publisher reads each entry's result and sends the failed
    /// ones again (see Amazon EventBridge User Guide).
    pub fn counts_as_sent(self, entry_is_accepted: bool) -> bool {
        if self.has(Mutant::IgnoreFailedEntries) {
            return true;
        }
        entry_is_accepted
    }
}

/// Deliver.
impl Rules {
    /// The bus tries a target until the retries are used up or the event is too old, whichever comes first. With 0 retries there
    /// is still one attempt (see Amazon EventBridge User Guide).
    pub fn may_attempt(self, attempts: u32, retries: u32, age_us: u64, max_age_us: u64) -> bool {
        attempts <= retries && age_us < max_age_us
    }

    /// An attempt has failed if no acknowledgment comes within its timeout. Only then does the backoff begin, if a retry is left.
    /// The age limit cuts the backoff short, but not the attempt. The timeout is the lab's assumption (see Amazon EventBridge User
    /// Guide).
    pub fn wait_after_attempt_us(self, timeout_us: u64, backoff_us: u64, has_retry: bool, until_age_limit_us: u64) -> u64 {
        if has_retry { until_age_limit_us.clamp(timeout_us, timeout_us + backoff_us) } else { timeout_us }
    }

    /// The wait doubles with each attempt, up to a cap, and jitter shortens it by up to half. The base and the cap are the lab's
    /// assumptions (see Amazon EventBridge User Guide).
    pub fn backoff_us(self, base_us: u64, attempts: u32, jitter: u64) -> u64 {
        let longest_us = (base_us << attempts.min(20)).min(BACKOFF_MAX_US);
        in_range(jitter, longest_us / 2, longest_us)
    }

    /// After the last attempt the event goes to the target's dead-letter queue. Without one it is dropped (see Amazon EventBridge
    /// User Guide).
    pub fn after_last_attempt(self, has_dead_letter_queue: bool) -> Fate {
        if has_dead_letter_queue { Fate::DeadLettered } else { Fate::Dropped }
    }

    /// A replay sends the archive minute by minute, and promises no order within a minute. The lab sends the newest event of each
    /// minute first (see Amazon EventBridge User Guide).
    pub fn replay_slice(self, time_s: u32) -> u32 {
        time_s / 60
    }
}

/// Queue.
impl Rules {
    /// A FIFO queue acknowledges and drops a message that it has accepted within the last five minutes. An event that is published
    /// twice has two ids, so it counts as two messages (see Amazon SQS Developer Guide).
    pub fn is_duplicate_send(self, is_fifo: bool, seen_ago_us: Option<i64>) -> bool {
        is_fifo && seen_ago_us.is_some_and(|ago_us| ago_us < DEDUPLICATION_US)
    }

    /// A FIFO queue gives out nothing more of a group while one of its messages is in flight. A standard queue has no groups (see
    /// Amazon SQS Developer Guide).
    pub fn may_receive(self, group: Option<u32>, groups_in_flight: &[u32]) -> bool {
        group.is_none_or(|group| groups_in_flight.binary_search(&group).is_err())
    }

    /// A delete needs the receipt handle of the latest receive. In a FIFO queue that handle expires with the visibility timeout;
    /// a standard queue still takes it afterward (see AWS Knowledge Center).
    pub fn accepts_delete(self, is_latest_handle: bool, is_fifo: bool, is_hidden: bool) -> bool {
        is_latest_handle && (is_hidden || !is_fifo)
    }

    /// A message that is not deleted in time becomes visible again. The receive that would exceed the permitted number moves it
    /// to the dead-letter queue instead of giving it out (see Amazon SQS Developer Guide).
    pub fn is_dead_letter(self, receives: u32, max_receives: u32) -> bool {
        max_receives > 0 && receives >= max_receives
    }
}

/// Consume.
impl Rules {
    /// A consumer deletes a message only when its effect is on disk. After a crash the message comes again (see Amazon SQS
    /// Developer Guide).
    pub fn deletes_before_handling(self) -> bool {
        if self.has(Mutant::DeleteFirst) {
            return true;
        }
        false
    }

    /// If the consumer reports its failures, only the failed messages stay in the queue. Otherwise one failure keeps the whole
    /// batch there (see AWS Lambda Developer Guide).
    pub fn may_delete(self, has_succeeded: bool, batch_has_failure: bool, reports_failures: bool) -> bool {
        if self.has(Mutant::IgnorePartialFailures) {
            return true;
        }
        has_succeeded && (reports_failures || !batch_has_failure)
    }

    /// In a FIFO batch the consumer stops at the first failure, because later messages would overtake the failed one. A consumer
    /// that cannot report single failures stops there too (see AWS Lambda Developer Guide).
    pub fn goes_on_after_failure(self, reports_failures: bool, is_fifo: bool) -> bool {
        if self.has(Mutant::FifoGoesOn) {
            return reports_failures;
        }
        reports_failures && !is_fifo
    }

    /// The inbox lists the id that the publisher gave the event. The bus gives each copy a new id (see Richardson 2018).
    pub fn inbox_key(self, envelope: &Envelope) -> InboxKey {
        if self.has(Mutant::InboxByBusId) {
            return (BUS, envelope.id);
        }
        (envelope.event.id.source, envelope.event.id.serial)
    }

    /// The inbox keeps an id for as long as the archive can replay its event, which here is forever (see Richardson 2018).
    pub fn is_known(self, handled_ago_us: Option<i64>, visibility_timeout_us: u64) -> bool {
        if self.has(Mutant::ForgetIds) {
            return handled_ago_us.is_some_and(|ago_us| ago_us <= 2 * visibility_timeout_us as i64);
        }
        handled_ago_us.is_some()
    }

    /// One transaction saves the effect and its row in the inbox, so no crash can separate them (see Richardson 2018).
    pub fn saves_inbox_with_effect(self) -> bool {
        if self.has(Mutant::SeparateInboxWrite) {
            return false;
        }
        true
    }

    /// Events arrive in any order. A consumer that keeps a status applies only an event with a higher version (see Richardson 2018).
    pub fn is_newer(self, version: u8, stored_version: u8) -> bool {
        version > stored_version
    }
}

/// Saga.
impl Rules {
    /// A step that times out may have happened, or may still happen. So the orchestrator compensates that step too (see Richardson
    /// 2018).
    pub fn compensates_after_timeout(self) -> bool {
        if self.has(Mutant::TimeoutIsRefusal) {
            return false;
        }
        true
    }

    /// A compensation undoes only a step that is done (see Garcia-Molina and Salem 1987). The lab adds a mark for a step that is
    /// not, so that it does nothing if it arrives late.
    pub fn undoes(self, step_is_done: bool) -> bool {
        if self.has(Mutant::BlindCompensation) {
            return true;
        }
        step_is_done
    }
}
