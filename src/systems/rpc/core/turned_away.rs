//! The attempts that a server has rejected. A call whose attempts were all rejected is reported as failed, so a late duplicate
//! must not be executed even if the queue has room by then.
//!
//! The newest [`MOST`] calls are tracked individually. Older ones share a watermark per client: any call up to it that is neither
//! in progress nor done is rejected. This may harmlessly reject an unseen attempt, but never accepts a rejected one. A crash
//! erases all of this, so a duplicate that outlives a restart may be executed. Saving each rejection would cost an overloaded
//! server more than the work it rejects.

use super::message::{Attempt, CallId};
use netsplit_base::{NodeMap, encode_fields};
use std::collections::{BTreeMap, VecDeque};

/// Number of calls tracked individually.
pub const MOST: usize = 4_096;

/// Calls with side effects that had an attempt rejected.
#[derive(Clone, Debug, Default)]
pub struct TurnedAway {
    /// The latest rejected attempt of each call.
    calls: BTreeMap<CallId, u32>,
    /// The same calls in the order of arrival.
    order: VecDeque<CallId>,
    /// By client: every attempt up to this call counts as rejected.
    up_to: NodeMap<u32>,
}

encode_fields!(TurnedAway { calls, up_to; skip order });

impl TurnedAway {
    /// Whether an attempt, or a later one of its call, was rejected.
    pub fn has(&self, attempt: &Attempt) -> bool {
        let CallId { client, seq } = attempt.id;
        attempt.ask.has_effect()
            && (self.calls.get(&attempt.id).is_some_and(|newest| attempt.attempt <= *newest)
                || self.up_to.get(&client).is_some_and(|up_to| seq <= *up_to))
    }

    /// Records a rejection, unless the request has no side effects and is safe to run at any time.
    pub fn add(&mut self, attempt: &Attempt) {
        if !attempt.ask.has_effect() {
            return;
        }
        if let Some(newest) = self.calls.get_mut(&attempt.id) {
            *newest = attempt.attempt.max(*newest);
            return;
        }
        self.calls.insert(attempt.id, attempt.attempt);
        self.order.push_back(attempt.id);
        if self.order.len() > MOST
            && let Some(oldest) = self.order.pop_front()
        {
            self.calls.remove(&oldest);
            let up_to = self.up_to.entry(oldest.client).or_default();
            *up_to = oldest.seq.max(*up_to);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::message::Ask;
    use netsplit_base::NodeId;

    fn attempt(client: u16, seq: u32, attempt: u32) -> Attempt {
        Attempt {
            id: CallId { client: NodeId(client), seq },
            origin: CallId { client: NodeId(client), seq },
            retries: 0,
            attempt,
            key: None,
            ask: Ask::Charge { account: 0, amount: 1 },
            work_us: 0,
            left_us: 0,
            call_left_us: 0,
        }
    }

    #[test]
    fn a_duplicate_of_a_rejected_attempt_is_recognized_but_a_retry_is_not() {
        let mut turned_away = TurnedAway::default();
        turned_away.add(&attempt(1, 7, 2));
        turned_away.add(&attempt(1, 7, 1));
        assert!(turned_away.has(&attempt(1, 7, 1)) && turned_away.has(&attempt(1, 7, 2)));
        assert!(!turned_away.has(&attempt(1, 7, 3)) && !turned_away.has(&attempt(2, 7, 1)));
        turned_away.add(&Attempt { ask: Ask::Read { account: 0 }, ..attempt(1, 8, 1) });
        assert!(!turned_away.has(&attempt(1, 8, 1)), "whatever it reads, nothing changes");
    }

    #[test]
    fn rejected_attempts_stay_rejected_in_bounded_memory() {
        let mut turned_away = TurnedAway::default();
        let all = || (0..3 * MOST as u32).flat_map(|seq| [attempt(1, seq, 1), attempt(2, seq, 1)]);
        all().for_each(|attempt| turned_away.add(&attempt));
        assert!(all().all(|attempt| turned_away.has(&attempt)));
        assert_eq!((turned_away.calls.len(), turned_away.order.len(), turned_away.up_to.len()), (MOST, MOST, 2));
        assert!(!turned_away.has(&attempt(1, 3 * MOST as u32, 1)));
    }
}
