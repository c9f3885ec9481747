//! Causal broadcast (Birman, Schiper, Stephenson, TOCS 1991): no node delivers a message before one its sender had delivered.
//!
//! A message carries its sender's delivery count for each process. A message that arrives too early is held back.

use super::backlog::{BacklogIndex, count_visit};
use netsplit_base::encode_fields;

/// A broadcast message, numbered from 1 by its sender.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Broadcast<V> {
    /// Index of the original sender.
    pub origin: usize,
    /// The sender's sequence number, from 1.
    pub n: u64,
    /// How many of each process the sender had delivered.
    pub after: Vec<u64>,
    /// The payload.
    pub value: V,
}

encode_fields!(Broadcast<V> { origin, n, after, value });

/// Delivery counts and the hold-back queue.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Delivery<V> {
    delivered: Vec<u64>,
    waiting: Vec<Broadcast<V>>,
    index: BacklogIndex,
}

encode_fields!(Delivery<V> { delivered, waiting; skip index });

impl<V: Clone> Delivery<V> {
    /// The initial state for `n` processes.
    pub fn new(n: usize) -> Delivery<V> {
        Delivery { delivered: vec![0; n], waiting: Vec::new(), index: BacklogIndex::new(n) }
    }

    /// How many messages of each process are delivered.
    pub fn delivered(&self) -> &[u64] {
        &self.delivered
    }

    /// Held-back messages, in arrival order.
    pub fn waiting(&self) -> &[Broadcast<V>] {
        &self.waiting
    }

    /// Whether it is the next of its origin, and everything before it is delivered.
    pub fn is_next(&self, message: &Broadcast<V>) -> bool {
        count_visit();
        let seen = |of: usize| self.delivered.get(of).copied().unwrap_or(0);
        let rest = message.after.iter().enumerate().all(|(of, count)| of == message.origin || *count <= seen(of));
        message.origin < self.delivered.len() && message.n == seen(message.origin).saturating_add(1) && rest
    }

    /// Whether it is delivered or waits already.
    pub fn knows(&self, message: &Broadcast<V>) -> bool {
        self.delivered.get(message.origin).is_none_or(|count| message.n <= *count)
            || self.position_of(message.origin, message.n).is_some()
    }

    /// A message's position among the waiting ones.
    pub(super) fn position_of(&self, origin: usize, n: u64) -> Option<usize> {
        self.index.after(origin, n.checked_sub(1)?).next().filter(|at| self.waiting[*at].n == n)
    }

    /// Receives a message and returns those delivered as a result, in order. `ready` decides which are deliverable.
    pub fn take(&mut self, message: Broadcast<V>, ready: impl Fn(&Delivery<V>, &Broadcast<V>) -> bool) -> Vec<Broadcast<V>> {
        self.receive(message, &|delivery| delivery.waiting.iter().position(|next| ready(delivery, next)))
    }

    /// Like [`Delivery::take`] with [`Delivery::is_next`], but it looks only at the next message of each origin.
    pub(super) fn take_in_order(&mut self, message: Broadcast<V>) -> Vec<Broadcast<V>> {
        self.receive(message, &Delivery::first_deliverable)
    }

    fn first_deliverable(&self) -> Option<usize> {
        let next = (0..self.delivered.len()).filter_map(|origin| self.index.after(origin, self.delivered[origin]).next());
        next.filter(|at| self.is_next(&self.waiting[*at])).min()
    }

    fn receive(&mut self, message: Broadcast<V>, find_ready: &dyn Fn(&Self) -> Option<usize>) -> Vec<Broadcast<V>> {
        let mut out = Vec::new();
        if self.knows(&message) {
            return out;
        }
        self.index.push(message.origin, message.n);
        self.waiting.push(message);
        while let Some(at) = find_ready(self) {
            let next = self.waiting.remove(at);
            self.index.remove(at, next.origin, next.n);
            self.deliver(&next);
            out.push(next);
        }
        out
    }

    /// Delivers a message, whatever came before: one's own, or one that is known to be next.
    pub fn deliver(&mut self, message: &Broadcast<V>) {
        if let Some(count) = self.delivered.get_mut(message.origin) {
            *count = (*count).max(message.n);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn message(origin: usize, n: u64, after: &[u64]) -> Broadcast<&'static str> {
        Broadcast { origin, n, after: after.to_vec(), value: "" }
    }

    #[test]
    fn an_answer_that_overtakes_its_question_waits() {
        let mut delivery = Delivery::new(3);
        let (question, answer) = (message(0, 1, &[0, 0, 0]), message(1, 1, &[1, 0, 0]));
        assert!(delivery.take(answer.clone(), Delivery::is_next).is_empty());
        assert_eq!(delivery.waiting().len(), 1);
        assert_eq!(delivery.take(question.clone(), Delivery::is_next), [question.clone(), answer]);
        assert!(delivery.take(question, Delivery::is_next).is_empty(), "a second copy is not delivered");
        assert_eq!(delivery.delivered(), [1, 1, 0]);
    }

    #[test]
    fn a_message_naming_an_unknown_process_waits_harmlessly() {
        let mut delivery = Delivery::new(2);
        assert!(delivery.take(message(9, 1, &[]), Delivery::is_next).is_empty());
        assert!(delivery.take(message(1, 1, &[0, 0, 7]), Delivery::is_next).is_empty());
        assert_eq!(delivery.delivered(), [0, 0]);
    }

    proptest! {
        /// Messages arrive in any order, several times: all are delivered, each once, each after what its sender had delivered.
        #[test]
        fn every_order_of_arrival_gives_a_causal_order(
            steps in proptest::collection::vec((0..3usize, 0..4usize), 1..20), order in any::<prop::sample::Index>(), stride in 1..7usize
        ) {
            let mut senders: Vec<Delivery<&str>> = vec![Delivery::new(3); 3];
            let mut sent: Vec<Broadcast<&str>> = Vec::new();
            for (who, hear) in steps {
                // The sender receives some earlier messages, then broadcasts.
                for earlier in sent.iter().rev().take(hear).cloned().collect::<Vec<_>>() {
                    senders[who].take(earlier, Delivery::is_next);
                }
                let after = senders[who].delivered().to_vec();
                let next = Broadcast { origin: who, n: after[who] + 1, after, value: "" };
                senders[who].deliver(&next);
                sent.push(next);
            }
            let mut receiver = Delivery::new(3);
            let (mut delivered, mut at) = (Vec::new(), order.index(sent.len()));
            for _ in 0..sent.len() * stride * 2 {
                delivered.extend(receiver.take(sent[at % sent.len()].clone(), Delivery::is_next));
                at += stride;
            }
            (0..sent.len()).for_each(|at| delivered.extend(receiver.take(sent[at].clone(), Delivery::is_next)));
            prop_assert_eq!(delivered.len(), sent.len());
            let mut seen = [0u64; 3];
            for message in &delivered {
                prop_assert_eq!(message.n, seen[message.origin] + 1);
                prop_assert!(message.after.iter().zip(seen).all(|(needed, seen)| *needed <= seen));
                seen[message.origin] += 1;
            }
        }
    }
}
