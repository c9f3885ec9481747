//! Contradictions in queues, sets and counters that need no search. They can span a whole history, where a search would have
//! to try every order of everything in between. Finding none proves nothing.

use crate::entry::{Entry, sorted_by};
use crate::{Call, DataType, Operation, Value, content};
use rustc_hash::{FxHashMap, FxHashSet};

/// Positions of entries that contradict each other.
pub(super) fn find(entries: &[Entry<'_>], initial: &[Value]) -> Option<Vec<u32>> {
    let conflict = match entries.first()?.call().data_type() {
        DataType::Queue if initial.is_empty() => queue(entries),
        DataType::Set => set(entries, initial),
        DataType::Counter => counter(entries, content::sum(initial).try_into().ok()?),
        _ => None,
    };
    Some(conflict?.into_iter().map(|at| at as u32).collect())
}

enum Moment {
    Call,
    Answer,
}

/// All calls, and the answers of required entries, in their order.
fn moments<'a>(entries: &'a [Entry<'a>]) -> impl Iterator<Item = (Moment, usize, &'a Call)> {
    let sorted =
        sorted_by(2 * entries.len(), |at| if at % 2 == 0 { entries[at / 2].invoked() } else { entries[at / 2].deadline() });
    let known = sorted.filter(|at| at % 2 == 0 || entries[at / 2].required);
    known.map(|at| (if at % 2 == 0 { Moment::Call } else { Moment::Answer }, at / 2, entries[at / 2].call()))
}

/// An item that leaves more often than it came, overtakes another one, or is in a queue that is said to be empty.
fn queue(entries: &[Entry<'_>]) -> Option<Vec<usize>> {
    let mut items: FxHashMap<Value, (Vec<usize>, Vec<usize>)> = FxHashMap::default();
    let mut first_dequeue = FxHashMap::default();
    for (moment, at, call) in moments(entries) {
        match (moment, call) {
            (Moment::Call, Call::Enqueue(item)) => items.entry(*item).or_default().0.push(at),
            (Moment::Call, Call::Dequeue(item)) => {
                first_dequeue.entry(entries[at].is_answered().then_some(*item)).or_insert(entries[at].invoked());
            }
            (Moment::Answer, Call::Dequeue(item)) if *item != Value::NIL => {
                let (came, left) = items.entry(*item).or_default();
                left.push(at);
                if left.len() > came.len() {
                    return Some(left.clone());
                }
            }
            _ => {}
        }
    }
    let only_dequeue = |item: &Value| items.get(item).filter(|(came, _)| came.len() == 1)?.1.first().copied();
    let first_of = |item: Option<Value>| first_dequeue.get(&item).copied().unwrap_or(Operation::OPEN);
    // Of the items acknowledged so far, the one that stays longest: the earliest moment it can leave, its enqueue, its dequeue.
    let mut longest: Option<(u32, usize, Option<usize>)> = None;
    for (moment, at, call) in moments(entries) {
        let overtaker = match (moment, call) {
            (Moment::Answer, Call::Enqueue(item)) => {
                let dequeue = only_dequeue(item);
                let stays = dequeue.map_or(first_of(Some(*item)).min(first_of(None)), |dequeue| entries[dequeue].invoked());
                longest = longest.max(Some((stays, at, dequeue)));
                None
            }
            (Moment::Call, Call::Enqueue(item)) => only_dequeue(item),
            (Moment::Call, Call::Dequeue(Value::NIL)) if entries[at].required => Some(at),
            _ => None,
        };
        if let (Some(overtaker), Some((stays, enqueue, dequeue))) = (overtaker, longest)
            && entries[overtaker].deadline() < stays
        {
            return Some([enqueue, overtaker].into_iter().chain(dequeue).collect());
        }
    }
    None
}

/// A read with an element that is repeated or was never added, or without one that was known to be there and is never removed.
fn set(entries: &[Entry<'_>], initial: &[Value]) -> Option<Vec<usize>> {
    let removal = |entry: &Entry<'_>| if let Call::Remove(element) = entry.call() { Some(*element) } else { None };
    let mut listed_or_removed: FxHashSet<Value> = entries.iter().filter_map(removal).collect();
    let mut possible: FxHashSet<Value> = initial.iter().copied().collect();
    let mut certain: Vec<(Value, usize)> = Vec::new();
    for (moment, at, call) in moments(entries) {
        let elements = match call {
            Call::Insert(element) => std::slice::from_ref(element),
            Call::ReadSet(elements) => elements,
            _ => continue,
        };
        match moment {
            Moment::Call if call.is_read() => {
                let read: FxHashSet<Value> = elements.iter().copied().collect();
                if read.len() < elements.len() {
                    return Some(vec![at]);
                }
                if let Some((_, proof)) = certain.iter().find(|(element, _)| !read.contains(element)) {
                    return Some(vec![*proof, at]);
                }
            }
            Moment::Call => possible.extend(elements),
            Moment::Answer if elements.iter().any(|element| !possible.contains(element)) => return Some(vec![at]),
            Moment::Answer => certain.extend(elements.iter().filter(|new| listed_or_removed.insert(**new)).map(|new| (*new, at))),
        }
    }
    None
}

/// In a counter that only grows: a read above all additions so far, or below an earlier read plus the additions since then.
fn counter(entries: &[Entry<'_>], initial: i64) -> Option<Vec<usize>> {
    let amount = |entry: &Entry<'_>| if let Call::Add(amount) = entry.call() { *amount } else { 0 };
    entries.iter().map(amount).try_fold(initial, |sum, amount| sum.checked_add(amount).filter(|_| amount >= 0))?;
    let (mut called, mut acknowledged) = (initial, initial);
    // The highest read so far, and its sum plus the acknowledged additions that were called after it.
    let (mut base, mut least): (Option<usize>, i64) = (None, initial);
    let follows = |base: Option<usize>, at: usize| base.is_none_or(|base| entries[base].deadline() < entries[at].invoked());
    for (moment, at, call) in moments(entries) {
        match (moment, call) {
            (Moment::Call, Call::Add(amount)) => called += amount,
            (Moment::Answer, Call::Add(amount)) => {
                acknowledged += amount;
                least += if follows(base, at) { *amount } else { 0 };
            }
            (Moment::Call, Call::ReadCounter(sum)) if *sum < least.max(acknowledged) => {
                let base = base.filter(|_| *sum < least);
                let counts = |add: &usize| {
                    amount(&entries[*add]) > 0 && follows(base, *add) && entries[*add].deadline() < entries[at].invoked()
                };
                return Some((0..at).filter(counts).chain(base).chain([at]).collect());
            }
            (Moment::Answer, Call::ReadCounter(sum)) if *sum > called => return Some(vec![at]),
            (Moment::Answer, Call::ReadCounter(sum)) if *sum >= least => (base, least) = (Some(at), *sum),
            _ => {}
        }
    }
    None
}
