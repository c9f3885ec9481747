//! A consumer's final polls. It goes round its keys until the polls have reached every acknowledged offset.

use super::kafka::{FINAL_KEYS_MAX, Offsets, find};
use super::workload::{Op, Response};
use litemap::LiteMap;

/// The place in a log after a final poll.
#[derive(Clone, Copy, Debug)]
struct Position {
    next: i64,
    /// Whether that poll returned a message of the log.
    has_advanced: bool,
}

#[derive(Clone, Debug, Default)]
pub struct FinalPolls {
    /// By key, the highest offset among this client's sends.
    acknowledged: LiteMap<u32, i64>,
    positions: LiteMap<u32, Position>,
    /// The last key of the previous poll.
    last_key: Option<u32>,
    /// After a failure it polls one key at a time, so that a broken key cannot hide the others.
    has_failed: bool,
    /// The time of the last poll that returned a message.
    pub progress_us: u64,
}

impl FinalPolls {
    /// The next poll of some of these rising keys. `all` has every consumer.
    pub fn next(&self, keys: impl Iterator<Item = u32> + Clone, all: &[&FinalPolls]) -> Option<Op> {
        let has_had_turn = |key: &u32| Some(*key) <= self.last_key;
        let round = keys.clone().skip_while(has_had_turn).chain(keys.take_while(has_had_turn));
        let unread = round.filter_map(|key| Some((key, self.unread_from(key, all)?)));
        let from: Offsets = unread.take(if self.has_failed { 1 } else { FINAL_KEYS_MAX }).collect();
        (!from.is_empty()).then_some(Op::Poll { from, is_final: true })
    }

    /// The offset to ask for, unless the key is done. A message is not lost if another server returns it.
    fn unread_from(&self, key: u32, all: &[&FinalPolls]) -> Option<i64> {
        let Some(position) = self.positions.get(&key) else { return Some(0) };
        let end = all.iter().filter_map(|polls| polls.acknowledged.get(&key)).max()?;
        let has_read = |polls: &&FinalPolls| polls.positions.get(&key).is_some_and(|position| position.next > *end);
        let is_done = if position.has_advanced { has_read(&self) } else { all.iter().any(has_read) };
        (!is_done).then_some(position.next)
    }

    pub fn on_outcome(&mut self, now_us: u64, op: &Op, response: Option<&Response>) {
        match (op, response) {
            (Op::Send { key, .. }, Some(Response::Number(offset))) if self.acknowledged.get(key) < Some(offset) => {
                self.acknowledged.insert(*key, *offset);
            }
            (Op::Poll { from, is_final: true }, _) => {
                let batches = if let Some(Response::Batches(batches)) = response { &batches[..] } else { &[] };
                self.has_failed |= response.is_none();
                for &(key, asked) in from.iter() {
                    let ends = find(batches, key).into_iter().flatten().map(|(offset, _)| offset.saturating_add(1));
                    let next = ends.fold(asked, i64::max);
                    self.positions.insert(key, Position { next, has_advanced: next > asked });
                    self.last_key = Some(key);
                    if next > asked {
                        self.progress_us = now_us;
                    }
                }
            }
            _ => {}
        }
    }
}
