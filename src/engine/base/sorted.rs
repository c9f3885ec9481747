//! Sorts and sorted sets that are compiled once for many types.
//!
//! The standard library compiles its sort and its B-tree once for every element type, which makes the wasm larger. The users of
//! this module share one copy of each.

use super::{EventId, NodeId};
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use std::marker::PhantomData;

/// A map by node, as a sorted list. A plan has few enough nodes for that, and it needs a fraction of the code of a `BTreeMap`.
pub type NodeMap<V> = litemap::LiteMap<NodeId, V>;

/// Something that is known by a number, and sorted as that number.
pub trait Numbered: Copy {
    /// The value as a number with the same ordering.
    fn number(self) -> u64;
    /// The inverse of `number`.
    fn of_number(number: u64) -> Self;
}

impl Numbered for u64 {
    fn number(self) -> u64 {
        self
    }
    fn of_number(number: u64) -> u64 {
        number
    }
}

impl Numbered for EventId {
    fn number(self) -> u64 {
        self.0
    }
    fn of_number(number: u64) -> EventId {
        EventId(number)
    }
}

impl Numbered for NodeId {
    fn number(self) -> u64 {
        u64::from(self.0)
    }
    fn of_number(number: u64) -> NodeId {
        NodeId(number as u16)
    }
}

impl Numbered for (NodeId, NodeId) {
    fn number(self) -> u64 {
        u64::from(self.0.0) << 16 | u64::from(self.1.0)
    }
    fn of_number(number: u64) -> (NodeId, NodeId) {
        (NodeId((number >> 16) as u16), NodeId(number as u16))
    }
}

/// A set in order. For few items, or for many that come at once or in order: one more costs as much as lies behind it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sorted<T> {
    numbers: Vec<u64>,
    of: PhantomData<T>,
}

impl<T> Default for Sorted<T> {
    fn default() -> Self {
        Sorted { numbers: Vec::new(), of: PhantomData }
    }
}

impl<T: Numbered> Sorted<T> {
    /// True if nothing is in it.
    #[inline]
    pub fn is_empty(&self) -> bool {
        self.numbers.is_empty()
    }

    /// True if the item is in it.
    #[inline]
    pub fn contains(&self, item: T) -> bool {
        !self.is_empty() && self.numbers.binary_search(&item.number()).is_ok()
    }

    /// Adds an item. False if it was in it.
    pub fn insert(&mut self, item: T) -> bool {
        insert(&mut self.numbers, item.number())
    }

    /// Removes an item. False if it was absent.
    #[inline]
    pub fn remove(&mut self, item: T) -> bool {
        !self.is_empty() && remove(&mut self.numbers, item.number())
    }

    /// The items in their order.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = T> + '_ {
        self.numbers.iter().map(|number| T::of_number(*number))
    }
}

impl<T: Numbered> Extend<T> for Sorted<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        self.numbers.extend(items.into_iter().map(T::number));
        sort(&mut self.numbers);
        self.numbers.dedup();
    }
}

impl<T: Numbered> FromIterator<T> for Sorted<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut sorted = Sorted::default();
        sorted.extend(items);
        sorted
    }
}

fn insert(numbers: &mut Vec<u64>, number: u64) -> bool {
    let place = numbers.binary_search(&number);
    if let Err(place) = place {
        numbers.insert(place, number);
    }
    place.is_err()
}

fn remove(numbers: &mut Vec<u64>, number: u64) -> bool {
    let place = numbers.binary_search(&number);
    if let Ok(place) = place {
        numbers.remove(place);
    }
    place.is_ok()
}

/// Sorts numbers.
pub fn sort(numbers: &mut [u64]) {
    numbers.sort_unstable();
}

/// Sorts large numbers: two in one, the more important one above.
pub fn sort_pairs(numbers: &mut [u128]) {
    numbers.sort_unstable();
}

/// A stable sort that shares its code among all types. It allocates and calls `compare` through a pointer, so hot loops use the
/// standard library's sort.
pub fn sort_by<T>(items: &mut [T], mut compare: impl FnMut(&T, &T) -> Ordering) {
    let mut order = sorted_indexes(items.len(), &mut |a, b| compare(&items[a], &items[b]));
    for to in 0..items.len() {
        // An item from before `to` has been swapped away, and `order` says where to.
        let mut from = order[to];
        while from < to {
            from = order[from];
        }
        order[to] = from;
        items.swap(to, from);
    }
}

/// Like [`sort_by`], comparing keys.
pub fn sort_by_key<T, K: Ord>(items: &mut [T], mut key: impl FnMut(&T) -> K) {
    sort_by(items, |a, b| key(a).cmp(&key(b)));
}

/// The items in order, each of them once.
pub fn distinct<T: Ord>(mut items: Vec<T>) -> Vec<T> {
    sort_by(&mut items, Ord::cmp);
    items.dedup();
    items
}

/// A set of the items. `collect` would also compile a sort for their type.
pub fn set_of<T: Ord>(items: impl Iterator<Item = T>) -> BTreeSet<T> {
    let mut set = BTreeSet::new();
    set.extend(items);
    set
}

/// Like [`set_of`], for a map.
pub fn map_of<K: Ord, V>(entries: impl Iterator<Item = (K, V)>) -> BTreeMap<K, V> {
    let mut map = BTreeMap::new();
    map.extend(entries);
    map
}

#[inline(never)]
fn sorted_indexes(count: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut indexes: Vec<usize> = (0..count).collect();
    indexes.sort_by(|a, b| compare(*a, *b));
    indexes
}

/// A stable sort for lists of up to a few hundred items.
pub fn sort_few<T>(items: &mut [T], mut before: impl FnMut(&T, &T) -> bool) {
    for end in 1..items.len() {
        let mut at = end;
        while at > 0 && before(&items[at], &items[at - 1]) {
            items.swap(at, at - 1);
            at -= 1;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeSet;

    proptest! {
        #[test]
        fn a_sorted_set_is_the_set_of_the_standard_library(
            first: Vec<(u16, u16)>,
            steps: Vec<(bool, u16, u16)>,
        ) {
            let link = |(a, b): (u16, u16)| (NodeId(a), NodeId(b));
            let mut set: Sorted<(NodeId, NodeId)> = first.iter().copied().map(link).collect();
            let mut model: BTreeSet<(NodeId, NodeId)> = first.iter().copied().map(link).collect();
            for (insert, a, b) in steps.into_iter().chain(first.iter().map(|&(a, b)| (false, a, b)).take(3)) {
                let link = link((a, b));
                prop_assert_eq!(set.contains(link), model.contains(&link));
                match insert {
                    true => prop_assert_eq!(set.insert(link), model.insert(link)),
                    false => prop_assert_eq!(set.remove(link), model.remove(&link)),
                }
                prop_assert!(set.iter().eq(model.iter().copied()));
            }
        }

        #[test]
        fn both_sorts_are_stable(items: Vec<(u8, u8)>) {
            let (mut few, mut shared, mut all) = (items.clone(), items.clone(), items);
            sort_by_key(&mut shared, |item| item.0);
            sort_few(&mut few, |a, b| a.0 < b.0);
            all.sort_by_key(|item| item.0);
            prop_assert_eq!(few, all.clone());
            prop_assert_eq!(shared, all);
        }
    }
}
