//! One order that explains the answers on a key so far.
//!
//! Most answers fit at its end. Otherwise the last 4, 16, 64, … operations are ordered anew. Only if the whole history has no
//! order is the key violated.

use crate::entry::{Entry, sorted_by};
use crate::fuel::Fuel;
use crate::{Call, DataType, Judgment, Operation, Outcome, Value, content, linear};
use netsplit_base::Chunked;

#[derive(Clone, Debug)]
pub(super) struct Key {
    pub(super) data_type: DataType,
    pub(super) order: Chunked<u32>,
    /// The content after the order.
    content: Vec<Value>,
    /// Operations that may still take effect and are not in the order, sorted.
    unplaced: Vec<u32>,
}

impl Key {
    pub(super) fn new(data_type: DataType) -> Key {
        Key { data_type, order: Chunked::new(), content: Vec::new(), unplaced: Vec::new() }
    }

    pub(super) fn invoke(&mut self, index: u32) {
        self.unplaced.push(index);
    }

    /// Takes in an operation's outcome. The error is the judgment of a key that has no order any more.
    pub(super) fn complete(&mut self, index: u32, operations: &Chunked<Operation>) -> Result<(), Judgment> {
        let operation = &operations[index as usize];
        if operation.outcome == Outcome::Unknown && operation.matters() {
            return Ok(());
        }
        if let Ok(at) = self.unplaced.binary_search(&index) {
            self.unplaced.remove(at);
            if !operation.matters() {
                return Ok(());
            }
            self.order.push(index);
            return if content::apply(&mut self.content, operation) { Ok(()) } else { self.reorder(4, operations) };
        }
        // It was placed while it was open, on the assumption that it would succeed.
        if operation.outcome == Outcome::Ok && !matches!(operation.call, Call::Cas { swapped: false, .. } | Call::Dequeue(_)) {
            return Ok(());
        }
        let behind = (0..self.order.len()).rev().take_while(|at| self.order[*at] != index).count();
        self.reorder(behind + 1, operations)
    }

    fn reorder(&mut self, mut count: usize, operations: &Chunked<Operation>) -> Result<(), Judgment> {
        loop {
            let (kept, waiting) = (self.order.len().saturating_sub(count), self.unplaced.len().saturating_sub(4 * count));
            let loose: Vec<u32> = self.order.iter_from(kept).chain(&self.unplaced[waiting..]).copied().collect();
            let entries = sorted_by(loose.len(), |at| loose[at]).map(|at| Entry::new(loose[at], &operations[loose[at] as usize]));
            let entries: Vec<Entry<'_>> = entries.filter(|entry| entry.operation.matters()).collect();
            let start = self.content_after(kept, operations);
            let mut fuel = Fuel::new(super::BUDGET, entries.len());
            let order = if kept == 0 && waiting == 0 {
                match linear::judge(&[entries], &start, &mut fuel) {
                    Judgment::Passes { order } => order,
                    judgment => return Err(judgment),
                }
            } else if let Ok(Some(order)) = fuel.share(4, |fuel| linear::decide(&entries, &start, fuel)) {
                order.into_iter().map(|at| entries[at as usize].index).collect()
            } else {
                count *= 4;
                continue;
            };
            self.content = start;
            self.replace_from(kept, order, operations);
            return Ok(());
        }
    }

    fn replace_from(&mut self, kept: usize, order: Vec<u32>, operations: &Chunked<Operation>) {
        for index in self.order.iter_from(kept).filter(|index| operations[**index as usize].outcome == Outcome::Unknown) {
            self.unplaced.insert(self.unplaced.partition_point(|other| other < index), *index);
        }
        self.order.truncate(kept);
        for index in order {
            content::apply(&mut self.content, &operations[index as usize]);
            self.order.push(index);
            if let Ok(at) = self.unplaced.binary_search(&index) {
                self.unplaced.remove(at);
            }
        }
    }

    fn content_after(&self, count: usize, operations: &Chunked<Operation>) -> Vec<Value> {
        let operation = |at: usize| &operations[self.order[at] as usize];
        let (from, mut content) =
            (0..count).rev().find_map(|at| Some((at + 1, content::after(operation(at))?))).unwrap_or_default();
        for at in from..count {
            content::apply(&mut content, operation(at));
        }
        content
    }
}
