//! The deduplication table, which lets a server recognize a retry of a running or finished request.

use super::message::{Ask, Key};
use super::rules::{Recognised, Rules};
use netsplit_base::{WriteId, encode_fields};
use std::collections::{BTreeMap, BTreeSet};

/// Whether the request is in progress or finished.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// Queued or being processed.
    InProgress,
    /// Finished, with a stored result.
    Done {
        /// The result to return to duplicates.
        value: u64,
        /// The write that must reach the disk before any reply; none if it is known to be there.
        write: Option<WriteId>,
        /// Expiry of the entry, microseconds of the server's monotonic clock.
        until_us: u64,
    },
}

encode_fields!(enum State { 0 => InProgress, 1 => Done { value, write => write.is_some(), until_us } });

impl State {
    /// The state as seen by a server that tracks only finished requests.
    pub(super) fn recognised_if_done(&self) -> Recognised {
        match self {
            State::InProgress => Recognised::New,
            State::Done { value, .. } => Recognised::Done(*value),
        }
    }
}

/// An entry of the deduplication table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Known {
    /// Whether the request is in progress or finished.
    pub state: State,
    /// The payload, kept to detect reuse of the id for a different request.
    pub ask: Ask,
}

encode_fields!(Known { ask, state });

/// The table of requests.
#[derive(Clone, Debug, Default)]
pub struct Dedup {
    known: BTreeMap<Key, Known>,
    /// Finished requests, ordered by expiry.
    ends: BTreeSet<(u64, Key)>,
}

encode_fields!(Dedup { known; skip ends });

impl Dedup {
    /// Looks up a request by its id.
    pub fn get(&self, key: &Key) -> Option<&Known> {
        self.known.get(key)
    }

    /// All requests that are known, by key.
    pub fn iter(&self) -> impl Iterator<Item = (&Key, &State)> {
        self.known.iter().map(|(key, known)| (key, &known.state))
    }

    /// Number of requests, running and finished.
    pub fn len(&self) -> usize {
        self.known.len()
    }

    /// Number of finished requests.
    pub fn done(&self) -> usize {
        self.ends.len()
    }

    /// Whether the table is empty.
    pub fn is_empty(&self) -> bool {
        self.known.is_empty()
    }

    /// Marks a request as in progress.
    pub fn begin(&mut self, key: Key, ask: Ask) {
        self.put(key, Known { state: State::InProgress, ask });
    }

    /// Removes a request that ended without an effect.
    pub fn forget(&mut self, key: &Key) {
        if self.known.get(key).is_some_and(|known| known.state == State::InProgress) {
            self.known.remove(key);
        }
    }

    /// Stores the result of a finished request.
    pub fn finish(&mut self, key: Key, ask: Ask, value: u64, write: Option<WriteId>, until_us: u64) {
        self.put(key, Known { state: State::Done { value, write, until_us }, ask });
        self.ends.insert((until_us, key));
    }

    fn put(&mut self, key: Key, known: Known) {
        if let Some(Known { state: State::Done { until_us, .. }, .. }) = self.known.insert(key, known) {
            self.ends.remove(&(until_us, key));
        }
    }

    /// Removes expired entries and returns their number.
    pub fn evict(&mut self, now_us: u64, rules: Rules) -> usize {
        let before = self.known.len();
        while let Some((until_us, key)) = self.ends.first().copied()
            && rules.may_forget(now_us, until_us)
        {
            self.ends.remove(&(until_us, key));
            self.known.remove(&key);
        }
        before - self.known.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::message::CallId;
    use netsplit_base::NodeId;

    #[test]
    fn completed_requests_expire_and_pending_ones_are_kept() {
        let key = |seq| Key { call: CallId { client: NodeId(1), seq }, attempt: 0 };
        let (mut table, ask) = (Dedup::default(), Ask::Charge { account: 0, amount: 1 });
        (0..4).for_each(|seq| table.begin(key(seq), ask));
        table.finish(key(0), ask, 1, None, 300);
        table.finish(key(1), ask, 2, None, 100);
        table.finish(key(2), ask, 3, None, 200);
        assert_eq!((table.len(), table.done(), table.evict(99, Rules::RIGHT)), (4, 3, 0));
        assert_eq!((table.evict(100, Rules::RIGHT), table.get(&key(1))), (1, None));
        table.finish(key(2), ask, 3, None, 400);
        assert_eq!(
            (table.evict(300, Rules::RIGHT), table.get(&key(0))),
            (1, None),
            "a later moment takes the place of an earlier"
        );
        table.begin(key(2), ask);
        assert_eq!((table.done(), table.evict(u64::MAX, Rules::RIGHT), table.len()), (0, 0, 2), "what is in progress stays");
        table.forget(&key(2));
        table.forget(&key(3));
        assert!(table.is_empty());
    }
}
