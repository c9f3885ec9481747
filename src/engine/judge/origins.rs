//! Finds a read that invents a value: one that no updates called before its answer can give, in any order or selection.

use super::content::sum;
use super::entry::{Entry, sorted_by};
use super::fuel::{Exhausted, Fuel, check_memory};
use super::{Call, Value};
use rustc_hash::{FxHashMap, FxHashSet};

/// The history index of the first such read among the entries of a counter, a set or a register of single values.
pub(super) fn invented_read(entries: &[Entry<'_>], initial: &[Value], fuel: &mut Fuel) -> Result<Option<u32>, Exhausted> {
    let mut values = Values::new(initial);
    let mut totals = Totals::new(sum(initial));
    let mut calls = sorted_by(entries.len(), |at| entries[at].invoked()).map(|at| &entries[at]).peekable();
    let answers = sorted_by(entries.len(), |at| entries[at].deadline()).map(|at| &entries[at]);
    for entry in answers.filter(|entry| entry.is_answered()) {
        while let Some(update) = calls.next_if(|update| update.invoked() <= entry.deadline()) {
            match update.call() {
                Call::Add(amount) => totals.allow(*amount),
                Call::Write(value) | Call::Insert(value) => values.allow(*value),
                Call::Cas { expected, new, .. } if !update.is_mismatch() => values.allow_after(*expected, *new),
                _ => {}
            }
        }
        let has_origin = match entry.call() {
            Call::ReadCounter(count) => totals.contains((*count).into(), fuel)?,
            Call::ReadSet(elements) => elements.iter().all(|element| values.possible.contains(element)),
            Call::Read(value) | Call::Contains(value, true) | Call::Cas { expected: value, swapped: true, .. } => {
                values.possible.contains(value)
            }
            _ => true,
        };
        if !has_origin {
            return Ok(Some(entry.index));
        }
    }
    Ok(None)
}

/// The values that a register or a set may have held.
struct Values {
    possible: FxHashSet<Value>,
    /// By the value that they expect, the new values of the compare-and-sets that cannot have succeeded yet.
    waiting: FxHashMap<Value, Vec<Value>>,
}

impl Values {
    fn new(initial: &[Value]) -> Values {
        let initial = if initial.is_empty() { &[Value::NIL] } else { initial };
        Values { possible: initial.iter().copied().collect(), waiting: FxHashMap::default() }
    }

    fn allow(&mut self, value: Value) {
        let mut fresh = vec![value];
        while let Some(value) = fresh.pop() {
            self.possible.insert(value);
            fresh.extend(self.waiting.remove(&value).unwrap_or_default());
        }
    }

    fn allow_after(&mut self, expected: Value, new: Value) {
        if self.possible.contains(&expected) { self.allow(new) } else { self.waiting.entry(expected).or_default().push(new) }
    }
}

/// The counts that a start and any selection of some amounts give. They are computed only as far as a question needs them.
pub(super) struct Totals {
    start: i128,
    amounts: Vec<i64>,
    /// The sum of all amounts.
    all: i128,
    /// The sums of the first amounts, which most reads return.
    prefixes: FxHashSet<i128>,
    /// The greatest common divisor of the amounts; 0 without any.
    unit: i128,
    /// The sums of all selections among the first `applied` amounts, as sorted ranges of multiples of `unit`.
    ranges: Vec<(i128, i128)>,
    applied: usize,
}

impl Totals {
    pub(super) fn new(start: i128) -> Totals {
        let prefixes = FxHashSet::from_iter([0]);
        Totals { start, amounts: Vec::new(), all: 0, prefixes, unit: 0, ranges: vec![(0, 0)], applied: 0 }
    }

    pub(super) fn allow(&mut self, amount: i64) {
        self.amounts.push(amount);
        self.all += i128::from(amount);
        self.prefixes.insert(self.all);
        let unit = common_divisor(self.unit, i128::from(amount).abs());
        if unit != self.unit {
            (self.unit, self.ranges, self.applied) = (unit, vec![(0, 0)], 0);
        }
    }

    pub(super) fn contains(&mut self, count: i128, fuel: &mut Fuel) -> Result<bool, Exhausted> {
        let rest = count - self.start;
        if self.prefixes.contains(&rest) {
            return Ok(true);
        }
        if self.unit == 0 || rest % self.unit != 0 {
            return Ok(false);
        }
        while !covers(&self.ranges, rest / self.unit) {
            let Some(amount) = self.amounts.get(self.applied) else { return Ok(false) };
            fuel.spend(self.ranges.len())?;
            check_memory(3 * size_of_val(&self.ranges[..]), self.amounts.len())?;
            self.ranges = with_shifted(&self.ranges, i128::from(*amount) / self.unit);
            self.applied += 1;
        }
        Ok(true)
    }
}

fn common_divisor(one: i128, other: i128) -> i128 {
    if other == 0 { one } else { common_divisor(other, one % other) }
}

fn covers(ranges: &[(i128, i128)], number: i128) -> bool {
    ranges.get(ranges.partition_point(|(_, high)| *high < number)).is_some_and(|(low, _)| *low <= number)
}

/// The union of sorted ranges with a copy that is shifted by `amount`.
fn with_shifted(ranges: &[(i128, i128)], amount: i128) -> Vec<(i128, i128)> {
    let mut shifted = ranges.iter().map(|(low, high)| (low + amount, high + amount)).peekable();
    let mut own = ranges.iter().copied().peekable();
    let mut union: Vec<(i128, i128)> = Vec::new();
    while let Some((low, high)) = own.next_if(|range| shifted.peek().is_none_or(|other| range < other)).or_else(|| shifted.next())
    {
        match union.last_mut() {
            Some(last) if low <= last.1 + 1 => last.1 = last.1.max(high),
            _ => union.push((low, high)),
        }
    }
    union
}
