//! The dead-letter queue holds requests that reached the delivery limit, so they no longer block others. They stay on disk until
//! a redrive succeeds (Amazon SQS, *Using dead-letter queues*).

use super::message::{Ask, Attempt, CallId, Key};
use netsplit_base::encode::list;
use netsplit_base::encode_fields;
use std::collections::BTreeMap;
use std::sync::Arc;

/// A request in the dead-letter queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DeadLetter {
    /// The attempt as received.
    pub attempt: Attempt,
    /// Number of deliveries to the worker.
    pub deliveries: u32,
}

encode_fields!(DeadLetter { attempt => super::message::Message::Call(*attempt), deliveries });

/// Dead letters by original call. Clones share them until one changes.
#[derive(Clone, Debug, Default)]
pub struct DeadLetters(Arc<BTreeMap<CallId, DeadLetter>>);

encode_fields!(DeadLetters(letters => list(letters.values())));

impl DeadLetters {
    /// Number of dead letters.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether the queue is empty.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Dead letters in order of call id.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &DeadLetter> {
        self.0.values()
    }

    /// Whether this request is in the dead-letter queue.
    pub fn has(&self, attempt: &Attempt) -> bool {
        attempt.key.is_some() && self.0.get(&attempt.origin).is_some_and(|letter| letter.attempt.key == attempt.key)
    }

    /// The payload of the dead letter that has this request id.
    pub(super) fn payload_of(&self, key: Key) -> Option<Ask> {
        self.0.get(&key.call).filter(|letter| letter.attempt.key == Some(key)).map(|letter| letter.attempt.ask)
    }

    /// Adds a request to the dead-letter queue.
    pub fn add(&mut self, letter: DeadLetter) {
        Arc::make_mut(&mut self.0).insert(letter.attempt.origin, letter);
    }

    /// Removes a request that has since succeeded.
    pub fn remove(&mut self, id: CallId) {
        if self.0.contains_key(&id) {
            Arc::make_mut(&mut self.0).remove(&id);
        }
    }

    /// Removes and returns a limited number of an account's oldest dead letters.
    pub fn take(&mut self, account: u32, most: usize) -> Vec<DeadLetter> {
        let these = self.0.values().filter(|letter| letter.attempt.ask.account() == account);
        let these: Vec<DeadLetter> = these.take(most).copied().collect();
        these.iter().for_each(|letter| self.remove(letter.attempt.origin));
        these
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::message::Ask;
    use netsplit_base::NodeId;

    #[test]
    fn clones_share_dead_letters_until_one_changes() {
        let letter = |seq| {
            let id = CallId { client: NodeId(1), seq };
            let ask = Ask::Faulty { account: 0, amount: 1 };
            let attempt =
                Attempt { id, origin: id, retries: 0, attempt: 1, key: None, ask, work_us: 0, left_us: 0, call_left_us: 0 };
            DeadLetter { attempt, deliveries: 1 }
        };
        let mut letters = DeadLetters::default();
        (0..1_000).for_each(|seq| letters.add(letter(seq)));
        let mut kept = letters.clone();
        letters.remove(letter(1_000).attempt.origin);
        assert!(Arc::ptr_eq(&letters.0, &kept.0), "nothing is copied");
        letters.remove(letter(7).attempt.origin);
        assert_eq!((letters.len(), kept.len()), (999, 1_000));
        assert_eq!(kept.take(0, 10).len(), 10);
    }
}
