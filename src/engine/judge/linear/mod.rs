//! Linearizability. Each key is judged alone (Herlihy and Wing, 1990).
//!
//! Registers with unique writes need no search ([`zones`]), nor do the common faults of queues, sets and counters
//! ([`patterns`]). For the rest, two searches take turns under doubling budgets: [`depth`] finds an order quickly, and [`sweep`]
//! rules all orders out in little memory. The keys take turns too, so that a hard key cannot hide a violated one.

mod depth;
mod memo;
mod moves;
mod patterns;
mod sweep;
mod tasks;
mod window;
mod zones;

use super::entry::{Entry, by_key, sorted_by};
use super::evidence::shrink;
use super::fuel::{Exhausted, Fuel};
use super::{Budget, History, Judgment, Reason, Value};
use window::Window;

/// The result for one key. Its numbers are positions among the key's entries.
pub(super) enum Finding {
    Order(Vec<u32>),
    /// These entries contradict each other.
    Conflict(Vec<u32>),
    /// There is no order, and none gets past this entry.
    Impossible(u32),
    /// The search gave up at this entry.
    Stuck(u32),
}

pub(super) fn judge(keys: &[Vec<Entry<'_>>], initial: &[Value], fuel: &mut Fuel) -> Judgment {
    let (entries, finding) = match order(keys, initial, fuel) {
        Ok(order) => return Judgment::Passes { order },
        Err((key, finding)) => (&keys[key], finding),
    };
    let suspects = match finding {
        Finding::Stuck(at) => return Judgment::Unknown(Reason::TooManyOrders { stuck_at: Some(entries[at as usize].index) }),
        Finding::Impossible(at) => fuel.share(4, |fuel| conflict_before(at, entries, initial, fuel)),
        Finding::Conflict(suspects) => Some(suspects),
        Finding::Order(_) => None,
    };
    let suspects = suspects.unwrap_or_else(|| (0..entries.len() as u32).collect());
    let refuted = |kept: &[u32], fuel: &mut Fuel| refutes(kept, entries, initial, fuel);
    Judgment::Violated(fuel.share(2, |fuel| shrink(indexes(&suspects, entries), &refuted, fuel)))
}

/// One order for all keys, as indexes in the history; or a key without one.
pub(super) fn order(keys: &[Vec<Entry<'_>>], initial: &[Value], fuel: &mut Fuel) -> Result<Vec<u32>, (usize, Finding)> {
    let mut points = Points::default();
    let mut undecided: Vec<usize> = (0..keys.len()).collect();
    let mut round = 0;
    while !undecided.is_empty() {
        let mut first_stuck = None;
        for key in std::mem::take(&mut undecided) {
            match attempt(&keys[key], initial, round, true, fuel) {
                Finding::Order(order) => points.add(order.iter().map(|at| keys[key][*at as usize])),
                Finding::Stuck(at) => {
                    undecided.push(key);
                    first_stuck.get_or_insert((key, Finding::Stuck(at)));
                }
                violation => return Err((key, violation)),
            }
        }
        round += 1;
        if let Some(stuck) = first_stuck.filter(|_| fuel.is_empty() || round == ROUNDS) {
            return Err(stuck);
        }
    }
    Ok(points.merged())
}

const ROUNDS: u32 = 24;

/// The most concurrent operations on a key that are searched. A single move can cost the square of their number.
const WIDEST: usize = 10_000;

/// Decides one key, without looking for evidence.
pub(super) fn decide(entries: &[Entry<'_>], initial: &[Value], fuel: &mut Fuel) -> Result<Option<Vec<u32>>, Exhausted> {
    for round in 0..ROUNDS {
        fuel.spend(entries.len() * 8)?;
        match attempt(entries, initial, round, false, fuel) {
            Finding::Order(order) => return Ok(Some(order)),
            Finding::Conflict(_) | Finding::Impossible(_) => return Ok(None),
            Finding::Stuck(_) => {}
        }
    }
    Err(Exhausted)
}

/// One turn of each method. With `locally`, the operations just before the place where the first search got stuck are judged
/// on their own, which refutes a late violation without ruling out every order of all that came before.
fn attempt(entries: &[Entry<'_>], initial: &[Value], round: u32, locally: bool, fuel: &mut Fuel) -> Finding {
    if round == 0
        && let Some(finding) = zones::check(entries, initial).or_else(|| patterns::find(entries, initial).map(Finding::Conflict))
    {
        return finding;
    }
    let steps = (10_000 + 500 * entries.len() as u64) << round;
    let stuck = match Search::DepthFirst.run(entries, initial, steps, fuel) {
        Finding::Stuck(at) if !fuel.is_empty() => at,
        finding => return finding,
    };
    if locally && let Some(suspects) = fuel.lend(steps, |fuel| conflict_before(stuck, entries, initial, fuel)) {
        return Finding::Conflict(suspects);
    }
    match Search::Window.run(entries, initial, steps, fuel) {
        Finding::Stuck(at) => Finding::Stuck(at.max(stuck)),
        finding => finding,
    }
}

/// A general search for an order.
#[derive(Clone, Copy, Debug)]
pub enum Search {
    /// Depth-first with a memo.
    DepthFirst,
    /// Breadth-first in a sliding window.
    Window,
}

impl Search {
    fn run(self, entries: &[Entry<'_>], initial: &[Value], steps: u64, fuel: &mut Fuel) -> Finding {
        let search = match self {
            Search::DepthFirst => depth::search,
            Search::Window => sweep::search,
        };
        let mut window = Window::new(entries, initial);
        if window.width > WIDEST {
            return Finding::Stuck(window.furthest_entry());
        }
        let prepared = fuel.spend(entries.len() * 16 + window.take_work());
        match prepared.and_then(|()| fuel.lend(steps, |fuel| search(&mut window, fuel))) {
            Ok(Some(moves)) => Finding::Order(window.replay(&moves)),
            Ok(None) => Finding::Impossible(window.furthest_entry()),
            Err(Exhausted) => Finding::Stuck(window.furthest_entry()),
        }
    }
}

/// The order that one search finds alone. Tests need this because the other methods decide small histories first.
pub fn search_only(history: &History, search: Search) -> Option<Vec<u32>> {
    let mut points = Points::default();
    for entries in by_key(&history.operations) {
        let fuel = &mut Fuel::new(Budget::default(), entries.len());
        let Finding::Order(order) = search.run(&entries, &history.initial, u64::MAX, fuel) else { return None };
        points.add(order.iter().map(|at| entries[*at as usize]));
    }
    Some(points.merged())
}

/// Looks for a contradiction among the last 1, 4, 16, … answers up to that of the entry `last`.
fn conflict_before(last: u32, entries: &[Entry<'_>], initial: &[Value], fuel: &mut Fuel) -> Option<Vec<u32>> {
    let is_before = |at: &usize| entries[*at].required && entries[*at].deadline() <= entries[last as usize].deadline();
    let answers: Vec<u32> = sorted_by(entries.len(), |at| entries[at].deadline()).filter(is_before).map(|at| at as u32).collect();
    let mut count = 1;
    while count / 4 < answers.len() && !fuel.is_empty() {
        let suspects = &answers[answers.len().saturating_sub(count)..];
        if let Ok(true) = fuel.share(3, |fuel| refutes(&indexes(suspects, entries), entries, initial, fuel)) {
            return Some(suspects.to_vec());
        }
        count *= 4;
    }
    None
}

fn refutes(kept: &[u32], entries: &[Entry<'_>], initial: &[Value], fuel: &mut Fuel) -> Result<bool, Exhausted> {
    fuel.spend(entries.len() * 2)?;
    let mut relaxed: Vec<Entry<'_>> = entries.iter().filter_map(|entry| entry.relaxed(kept)).collect();
    let end = relaxed.iter().filter(|entry| entry.required).map(Entry::deadline).max().unwrap_or(0);
    relaxed.retain(|entry| entry.invoked() < end);
    Ok(decide(&relaxed, initial, fuel)?.is_none())
}

/// The sorted indexes in the history of the required entries at these positions.
fn indexes(positions: &[u32], entries: &[Entry<'_>]) -> Vec<u32> {
    let sorted = sorted_by(positions.len(), |at| positions[at]).map(|at| entries[positions[at] as usize]);
    let mut indexes: Vec<u32> = sorted.filter(|entry| entry.required).map(|entry| entry.index).collect();
    indexes.dedup();
    indexes
}

/// Merges the orders of several keys by the earliest moment at which each operation can take effect.
#[derive(Default)]
pub(super) struct Points(Vec<(u32, u32)>);

impl Points {
    pub(super) fn add<'a>(&mut self, order: impl Iterator<Item = Entry<'a>>) {
        let mut moment = 0;
        for entry in order {
            moment = entry.invoked().max(moment);
            self.0.push((moment, entry.index));
        }
    }

    pub(super) fn merged(self) -> Vec<u32> {
        sorted_by(self.0.len(), |at| self.0[at].0).map(|at| self.0[at].1).collect()
    }
}
