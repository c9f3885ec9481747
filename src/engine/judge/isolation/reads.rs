//! Traces each value that was read to its writer, and checks what read uncommitted and read committed demand of it.
//!
//! A list shows the order of its writes. A register shows it only where a transaction reads the key and then writes it.

use super::graph::{Dependency, Graph};
use crate::assessment::Anomaly;
use crate::{Call, History, Operation, Outcome, Value, notes};
use netsplit_base::NoteKind;
use rustc_hash::{FxHashMap, FxHashSet};

/// A step's place: the index of its transaction, and its own index there.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Place {
    transaction: u32,
    step: u32,
}

/// A read of a successful transaction. A register holds a list of at most one value.
#[derive(Clone, Copy)]
struct Read<'a> {
    place: Place,
    key: u32,
    list: &'a [Value],
}

impl Read<'_> {
    fn anomaly(self, kind: &'static NoteKind, value: Value, other: Option<Place>) -> Anomaly {
        Anomaly::new(kind, self.key, value, &[self.place.transaction, other.unwrap_or(self.place).transaction])
    }
}

pub(super) struct Reads<'a> {
    history: &'a History,
    /// True for read committed.
    committed: bool,
    has_lists: bool,
    /// By key and value.
    writers: FxHashMap<(u32, Value), Place>,
    /// By transaction and key, the last value written.
    final_writes: FxHashMap<(u32, u32), Value>,
    /// For each key of a list, its longest read. `None` once two reads have disagreed.
    longest: Vec<Option<Read<'a>>>,
    /// By key, the index in `longest`.
    lists: FxHashMap<u32, usize>,
    graph: Graph,
}

impl<'a> Reads<'a> {
    /// `None` unless the history has only registers, or only lists that start empty, and no key gets a value twice.
    pub(super) fn new(history: &'a History, committed: bool) -> Option<Reads<'a>> {
        let (mut writers, mut final_writes) = (FxHashMap::default(), FxHashMap::default());
        let (mut has_lists, mut has_registers) = (false, !history.initial.is_empty());
        for (transaction, operation) in (0..).zip(&history.operations) {
            for (step, (key, call)) in (0..).zip(operation.steps()) {
                match call {
                    Call::Read(_) => {}
                    Call::Write(_) => has_registers = true,
                    Call::ReadList(list) => has_lists |= list.len() > 1,
                    Call::Append(_) => has_lists = true,
                    _ => return None,
                }
                let Some(stored) = call.list_stored() else { continue };
                let &[value] = stored else { return None };
                if history.initial == stored || writers.insert((key, value), Place { transaction, step }).is_some() {
                    return None;
                }
                final_writes.insert((transaction, key), value);
            }
        }
        let (longest, lists, graph) = (Vec::new(), FxHashMap::default(), Graph::new(history.operations.len()));
        let reads = Reads { history, committed, has_lists, writers, final_writes, longest, lists, graph };
        (!has_lists || !has_registers).then_some(reads)
    }

    pub(super) fn check(mut self) -> Result<(), Anomaly> {
        for (index, operation) in (0..).zip(&self.history.operations).filter(|(_, each)| each.outcome == Outcome::Ok) {
            self.check_transaction(index, operation)?;
        }
        self.add_orders();
        let Some(cycle) = self.graph.cycle(false).or_else(|| self.graph.cycle(self.committed)) else { return Ok(()) };
        let (kind, named) =
            cycle.iter().find(|each| !each.overwrites).map_or((&notes::G0, &cycle[0]), |read| (&notes::G1C, read));
        let operations: Vec<u32> = [named].into_iter().chain(&cycle).flat_map(|each| [each.later, each.reader]).collect();
        Err(Anomaly::new(kind, named.key, named.value, &operations).n(cycle.len() as i64))
    }

    fn check_transaction(&mut self, transaction: u32, operation: &'a Operation) -> Result<(), Anomaly> {
        // For each key that it has used so far, its latest write.
        let mut used: FxHashMap<u32, Option<Value>> = FxHashMap::default();
        for (step, (key, call)) in (0..).zip(operation.steps()) {
            let Some(list) = call.list_read() else {
                used.insert(key, call.list_stored().map(|stored| stored[0]));
                continue;
            };
            let (read, is_first) = (Read { place: Place { transaction, step }, key, list }, !used.contains_key(&key));
            let own = *used.entry(key).or_default();
            self.check_values(read)?;
            if self.committed {
                self.check_version(read, own)?;
            }
            if self.has_lists {
                self.check_prefix(read)?;
            }
            self.add_read(read, is_first);
        }
        Ok(())
    }

    fn writer(&self, key: u32, value: Value) -> Option<Place> {
        self.writers.get(&(key, value)).copied()
    }

    fn outcome(&self, writer: Place) -> Outcome {
        self.history.operations[writer.transaction as usize].outcome
    }

    /// Whether a writer whose value was read must have committed.
    fn has_committed(&self, writer: Place) -> bool {
        self.committed || self.outcome(writer) == Outcome::Ok
    }

    /// Checks the origin of each value.
    fn check_values(&self, read: Read<'_>) -> Result<(), Anomaly> {
        if read.list.is_empty() && !self.history.initial.is_empty() {
            return Err(read.anomaly(&notes::GARBAGE, Value::NIL, None));
        }
        let mut seen = FxHashSet::default();
        for &value in read.list {
            let writer = self.writer(read.key, value);
            let kind = match writer {
                None if self.history.initial == [value] => continue,
                None => &notes::GARBAGE,
                Some(_) if self.has_lists && !seen.insert(value) => &notes::DUPLICATE,
                Some(_) if !self.committed => continue,
                Some(writer) if self.outcome(writer) == Outcome::Fail => &notes::G1A,
                Some(writer) if writer.transaction == read.place.transaction && writer.step > read.place.step => &notes::FUTURE,
                Some(_) => continue,
            };
            return Err(read.anomaly(kind, value, writer));
        }
        Ok(())
    }

    /// Checks that the version is no intermediate one of another transaction, and not older than the reader's `own` write.
    fn check_version(&self, read: Read<'_>, own: Option<Value>) -> Result<(), Anomaly> {
        let foreign = self.foreign_version(read);
        if let Some(own) = own.filter(|own| !read.list.contains(own) && (self.has_lists || foreign.is_none())) {
            return Err(read.anomaly(&notes::INTERNAL, own, None));
        }
        let Some((value, writer)) = foreign else { return Ok(()) };
        let last = self.final_writes[&(writer.transaction, read.key)];
        if value == last { Ok(()) } else { Err(read.anomaly(&notes::G1B, value, Some(writer)).other(last)) }
    }

    /// The last value that a read returned and its writer, if that is another transaction.
    fn foreign_version(&self, read: Read<'_>) -> Option<(Value, Place)> {
        let value = *read.list.last()?;
        Some((value, self.writer(read.key, value).filter(|writer| writer.transaction != read.place.transaction)?))
    }

    /// Compares a list with the longest one so far. Under read uncommitted they may differ, as after a rollback.
    fn check_prefix(&mut self, read: Read<'a>) -> Result<(), Anomaly> {
        let at = *self.lists.entry(read.key).or_insert_with(|| {
            self.longest.push(Some(read));
            self.longest.len() - 1
        });
        let Some(longest) = self.longest[at] else { return Ok(()) };
        match read.list.iter().zip(longest.list).find(|(value, other)| value != other) {
            Some((value, other)) if self.committed => {
                return Err(read.anomaly(&notes::INCOMPATIBLE, *value, Some(longest.place)).other(*other));
            }
            Some(_) => self.longest[at] = None,
            None if read.list.len() > longest.list.len() => self.longest[at] = Some(read),
            None => {}
        }
        Ok(())
    }

    /// Adds a read's dependency. The reader overwrites a register's version if it reads the key first and writes it later.
    fn add_read(&mut self, read: Read<'_>, is_first: bool) {
        let Some((value, writer)) = self.foreign_version(read) else { return };
        let (earlier, later, key) = (writer.transaction, read.place.transaction, read.key);
        if self.has_committed(writer) && self.final_writes[&(earlier, key)] == value {
            let overwrites = is_first && !self.has_lists && self.final_writes.contains_key(&(later, key));
            self.graph.add(Dependency { earlier, later, reader: later, key, value, overwrites });
        }
    }

    /// Adds the dependencies between the writers of each list. The appends that no read shows follow those that a read shows.
    fn add_orders(&mut self) {
        let (mut ends, mut shown) = (FxHashMap::default(), FxHashSet::default());
        for Read { place, key, list } in std::mem::take(&mut self.longest).into_iter().flatten() {
            for &value in list {
                let Some(writer) = self.writer(key, value).filter(|writer| self.has_committed(*writer)) else { continue };
                let (earlier, later) = (writer.transaction, writer.transaction);
                let end = Dependency { earlier, later, reader: place.transaction, key, value, overwrites: true };
                if let Some(previous) = ends.insert(key, end) {
                    self.graph.add(Dependency { later, ..previous });
                }
                shown.insert((key, value));
            }
        }
        // A transaction that may have failed lies on a cycle only if a read proves that it has committed.
        for (later, operation) in (0..).zip(&self.history.operations) {
            for (key, call) in operation.steps() {
                if let (Some(&[value]), Some(end)) = (call.list_stored(), ends.get(&key))
                    && !shown.contains(&(key, value))
                {
                    self.graph.add(Dependency { later, ..*end });
                }
            }
        }
    }
}
