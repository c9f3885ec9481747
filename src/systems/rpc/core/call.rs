//! A call at its client, and what a client did in a step.

use super::budget::Bucket;
use super::message::{Ask, Attempt, CallId, Request};
use super::rules::Refusal;
use netsplit_base::encode::when;
use netsplit_base::{Encode, Encoder, OpId, encode_fields};

/// An open call.
#[derive(Clone, Debug)]
pub struct Call {
    /// The workload operation that started the call.
    pub op: OpId,
    /// The requested operation.
    pub request: Request,
    /// When it began, microseconds of the client's monotonic clock.
    pub since_us: u64,
    /// When its last attempt began by that clock.
    pub attempt_since_us: u64,
    /// How long it may take, microseconds.
    pub within_us: u64,
    /// How many attempts were made.
    pub made: u32,
    /// How many of them count against the limit.
    pub counted: u32,
    /// How many of them have no answer.
    pub unanswered: u32,
    /// Bit set of the rejected attempts among the first 64, so a duplicate rejection counts once.
    pub refused: u64,
    /// The latest attempt and its hedges that still await a reply: attempt number and expiry, microseconds of the client's
    /// monotonic clock.
    pub open: Vec<(u32, u64)>,
    /// What the call is waiting for.
    pub phase: Phase,
    /// The delay before the last retry, microseconds.
    pub slept_us: u64,
    /// What the last retry cost, thousandths of a token; none before the first.
    pub last_cost: Option<u64>,
    /// A private budget, used only by the broken rule `budget_per_call`.
    pub own: Bucket,
    /// Time of the next hedge, if any, microseconds of the client's monotonic clock.
    pub hedge_us: Option<u64>,
    /// For an update: the value read by the latest attempt. Once set, the next message is the conditional write.
    pub seen: Option<u64>,
    /// Number of conditional writes sent.
    pub halves: u32,
    /// The breaker's round, if one of the call's attempts is a pending trial.
    pub trial: Option<u32>,
}

encode_fields!(Call {
    request => (request, request.key_of.is_some()),
    since_us, made, counted, unanswered, refused, phase, slept_us,
    last_cost => last_cost.map_or(0, |cost| cost.saturating_add(1)),
    own,
    hedge_us => hedge_us.map_or(0, |at_us| at_us.saturating_add(1)),
    trial,
    seen => when(matches!(request.ask, Ask::Update { .. }), seen.map_or(0, |seen| seen.saturating_add(1))),
    halves => when(matches!(request.ask, Ask::Update { .. }), halves),
    open => when(open.iter().any(|(attempt, _)| attempt != made), open);
    skip op, attempt_since_us, within_us
});

/// What the call is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// It waits for the newest attempt until then, microseconds of the client's monotonic clock.
    Waits(u64),
    /// Backing off until this time, microseconds of the client's monotonic clock.
    Backoff(u64),
    /// Waiting for a token from the client's rate limiter.
    Held,
    /// Waiting for the outcome of the call with this number.
    Joined(u32),
}

impl Encode for Phase {
    fn encode(&self, to: &mut Encoder) {
        to.put(&match *self {
            Phase::Waits(until_us) => (0u8, until_us),
            Phase::Backoff(until_us) => (1, until_us),
            Phase::Held => (2, 0),
            Phase::Joined(leader) => (3, leader.into()),
        });
    }
}

impl Call {
    /// Records a rejection; false if it is a duplicate. Attempts beyond the 64th are not tracked and count as unanswered.
    pub(super) fn is_refused(&mut self, attempt: u32) -> bool {
        let Some(bit) = 1u64.checked_shl(attempt) else { return true };
        if self.refused & bit != 0 {
            return false;
        }
        self.refused |= bit;
        self.unanswered = self.unanswered.saturating_sub(1);
        true
    }

    /// Removes a rejected attempt from those in flight; false if it is not among them. With a request id, the rejection also
    /// covers earlier attempts, which were joined or will arrive too late.
    pub(super) fn closes(&mut self, attempt: u32, refusal: Refusal) -> bool {
        if !self.open.iter().any(|(open, _)| *open == attempt) {
            return false;
        }
        let looks = matches!(self.request.ask, Ask::Update { .. }) && self.seen.is_none();
        let with_others = refusal.is_certain() && self.request.ask.has_effect() && !looks;
        self.open.retain(|(open, _)| *open > attempt || (*open < attempt && !with_others));
        true
    }
}

/// Why an attempt has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// The attempt timed out.
    Silence,
    /// The server rejected the attempt.
    Refused(Refusal),
}

impl Failure {
    /// Whether the failure counts against the server's health. An invalid request does not.
    pub fn is_the_servers(self) -> bool {
        match self {
            Failure::Silence | Failure::Refused(Refusal::Overloaded | Refusal::Unreachable) => true,
            Failure::Refused(
                Refusal::Invalid | Refusal::OtherPayload | Refusal::InProgress | Refusal::SetAside | Refusal::Changed,
            ) => false,
        }
    }
}

/// An observation from a client's last step, for the checkers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallEvent {
    /// A call has begun.
    Began(CallId),
    /// An attempt was sent.
    Sent(Attempt),
    /// An attempt has failed.
    Failed(CallId, Failure),
    /// The breaker did not let an attempt through.
    KeptBack(CallId),
    /// A hedge was paid for and sent.
    Hedged(CallId),
    /// A call has joined another one.
    Joined {
        /// The call that sends no request of its own.
        id: CallId,
        /// The call whose outcome it shares.
        leader: CallId,
    },
    /// A retry was scheduled.
    Waits {
        /// The call to retry.
        id: CallId,
        /// Retry number, from 0.
        nth: u32,
        /// The range from which the delay was drawn, microseconds.
        range_us: (u64, u64),
        /// The chosen delay, microseconds.
        delay_us: u64,
        /// The previous delay, microseconds; 0 for the first retry.
        slept_us: u64,
        /// The server's Retry-After, microseconds; 0 for none.
        asked_us: u64,
    },
    /// A result arrived for a call that was still open.
    Heard(CallId),
    /// The first half of an update is done.
    Saw(CallId),
    /// A call is over.
    Ended {
        /// The call that ended.
        id: CallId,
        /// The outcome reported to the caller.
        told: CallOutcome,
        /// How long it took by the client's clock, microseconds.
        took_us: u64,
        /// How many attempts have no answer.
        unanswered: u32,
        /// The call id in the reply that ended it, if any.
        by: Option<CallId>,
    },
}

/// The outcome reported to the caller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallOutcome {
    /// The call succeeded with this result.
    Ok(u64),
    /// The call definitely had no effect.
    Fail,
    /// The call may or may not have taken effect.
    Unknown,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::config::Config;

    #[test]
    fn a_duplicated_rejection_counts_once() {
        let mut call = Call {
            op: OpId { client: netsplit_base::NodeId(1), n: 0 },
            request: Request::new(crate::core::message::Ask::Read { account: 0 }, 0),
            since_us: 0,
            attempt_since_us: 0,
            within_us: 1_000,
            made: 2,
            counted: 2,
            unanswered: 2,
            refused: 0,
            open: Vec::new(),
            phase: Phase::Backoff(1),
            slept_us: 0,
            last_cost: None,
            own: Bucket::new(Config::default().budget),
            hedge_us: None,
            seen: None,
            halves: 0,
            trial: None,
        };
        assert!(call.is_refused(1) && !call.is_refused(1));
        assert_eq!(call.unanswered, 1, "the other attempt is still under way");
        assert!(call.is_refused(64) && call.is_refused(64));
        assert_eq!(call.unanswered, 1, "too many to be told apart");
    }
}
