//! A group of keys, compiled for search.
//!
//! The lists that reads returned form one tree for each key, and a node of it is a *version*. All other lists are
//! indistinguishable, so they are [`UNSEEN`]. An optional operation that stores nothing that was read is left out. The only writer
//! of a value that was read took effect before that answer, whatever its own outcome.

use super::access::{Access, accesses};
use crate::entry::{Entry, sorted_by};
use crate::{Call, Operation, Value};
use netsplit_base::sorted;
use rustc_hash::FxHashMap;
use std::ops::Range;

/// The version of every list that no operation needs.
pub(super) const UNSEEN: u32 = 0;
const NEVER: u32 = Operation::OPEN;

/// How much of an operation counts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    /// It takes effect, and its reads must be explained.
    Required,
    /// It takes effect wholly and in time, or never. Its reads say nothing.
    Optional,
    /// Like an optional one, but each key is updated on its own and at any time.
    Loose,
}

/// An operation to be placed in the order.
pub(super) struct Task<'a> {
    /// Its index in the history.
    pub(super) index: u32,
    pub(super) invoked: u32,
    pub(super) deadline: u32,
    pub(super) required: bool,
    /// Its reads count, so it can be part of the evidence.
    is_answered: bool,
    /// An earlier task without a deadline that does the same, and is used first.
    pub(super) twin: Option<u32>,
    pub(super) parts: Vec<Part<'a>>,
}

/// An access in the numbers of the problem.
pub(super) struct Part<'a> {
    pub(super) access: Access<'a>,
    /// The place in [`Problem::keys`].
    pub(super) key: usize,
    pub(super) needs: Option<u32>,
    /// The version that it stores, if it replaces the list.
    pub(super) gives: u32,
}

#[derive(Clone, Copy, Default)]
pub(super) struct Key {
    /// The version of the empty list.
    root: u32,
    pub(super) start: u32,
    pub(super) is_replaced: bool,
    pub(super) is_appended: bool,
    /// With compare-and-set, an operation can depend on a value that no required one has read.
    pub(super) has_cas: bool,
}

#[derive(Default)]
pub(super) struct Version {
    parent: u32,
    /// The place of its last value in [`Problem::values`]; 0 for the empty list.
    value: usize,
    /// The required tasks that need exactly this version.
    pub(super) readers: Vec<u32>,
}

/// The tasks that store one value on one key. The start counts as a writer.
#[derive(Clone, Copy, Default)]
struct Writers {
    count: u32,
    /// The one that was called last, unless that is the start.
    last: Option<u32>,
    first_call: u32,
}

#[derive(Default)]
pub(super) struct Problem<'a> {
    /// In the order of their deadlines.
    pub(super) tasks: Vec<Task<'a>>,
    pub(super) keys: Vec<Key>,
    pub(super) versions: Vec<Version>,
    /// By key: the required tasks that update it.
    pub(super) writers: Vec<Vec<u32>>,
    values: Vec<Writers>,
    key_places: FxHashMap<u32, usize>,
    value_places: FxHashMap<(u32, Value), usize>,
    /// From a version and a further value to the longer version.
    longer: FxHashMap<(u32, Value), u32>,
}

impl<'a> Problem<'a> {
    /// Adds its steps to `work`. The error is the index of an operation that no order can explain.
    pub(super) fn new(
        entries: &[Entry<'a>],
        initial: &[Value],
        role: &dyn Fn(&Entry<'_>) -> Role,
        work: &mut usize,
    ) -> Result<Problem<'a>, u32> {
        let mut problem = Problem { versions: vec![Version::default()], values: vec![Writers::default()], ..Problem::default() };
        let roles: Vec<Role> = entries.iter().map(role).collect();
        let with_roles = || entries.iter().zip(roles.iter().copied());
        let end = with_roles().filter(|(_, role)| *role == Role::Required).map(|(entry, _)| entry.deadline()).max().unwrap_or(0);
        let is_cas = |entry: &Entry<'_>| matches!(entry.call(), Call::Cas { .. });
        for (entry, role) in
            with_roles().filter(|(entry, role)| *role == Role::Required || (is_cas(entry) && !entry.is_mismatch()))
        {
            let accesses = accesses(entry, true).ok_or(entry.index)?;
            *work += accesses.iter().map(|access| 40 + 2 * access.needs.map_or(0, <[Value]>::len)).sum::<usize>();
            problem.add(entry, role, accesses);
        }
        for (entry, role) in with_roles().filter(|(entry, role)| *role != Role::Required && !is_cas(entry)) {
            *work += 2 + 2 * entry.operation.steps().count();
            if (entry.invoked() <= end || role == Role::Loose) && problem.is_useful(entry) {
                let accesses = accesses(entry, false).unwrap_or_default();
                *work += 40 * accesses.len();
                match role {
                    Role::Loose => accesses.into_iter().for_each(|access| problem.add(entry, role, vec![access])),
                    _ => problem.add(entry, role, accesses),
                }
            }
        }
        problem.note_writers(initial);
        problem.require_sole_writers()?;
        problem.order_by_deadline();
        Ok(problem)
    }

    fn add(&mut self, entry: &Entry<'a>, role: Role, accesses: Vec<Access<'a>>) {
        let mut parts = Vec::with_capacity(accesses.len());
        for access in accesses {
            if access.needs.is_none() && role != Role::Required && !self.key_places.contains_key(&access.key) {
                continue;
            }
            let key = self.key(access.key);
            self.keys[key].has_cas |= matches!(entry.call(), Call::Cas { .. });
            let needs = access.needs.map(|list| self.see(access.key, self.keys[key].root, list));
            parts.push(Part { access, key, needs, gives: UNSEEN });
        }
        let (invoked, deadline) = if role == Role::Loose { (0, NEVER) } else { (entry.invoked(), entry.deadline()) };
        let required = role == Role::Required;
        self.tasks.push(Task { index: entry.index, invoked, deadline, required, is_answered: required, twin: None, parts });
    }

    fn key(&mut self, key: u32) -> usize {
        *self.key_places.entry(key).or_insert_with(|| {
            self.keys.push(Key { root: self.versions.len() as u32, ..Key::default() });
            self.versions.push(Version::default());
            self.keys.len() - 1
        })
    }

    fn see(&mut self, key: u32, root: u32, list: &[Value]) -> u32 {
        list.iter().fold(root, |parent, value| {
            *self.longer.entry((parent, *value)).or_insert_with(|| {
                let value = *self.value_places.entry((key, *value)).or_insert(self.values.len());
                self.values.resize(self.values.len().max(value + 1), Writers::default());
                self.versions.push(Version { parent, value, readers: Vec::new() });
                self.versions.len() as u32 - 1
            })
        })
    }

    /// The version after appending `suffix`.
    pub(super) fn extend(&self, version: u32, suffix: &[Value]) -> u32 {
        suffix.iter().try_fold(version, |version, value| self.longer.get(&(version, *value)).copied()).unwrap_or(UNSEEN)
    }

    /// Whether an optional operation can help to explain an answer.
    fn is_useful(&self, entry: &Entry<'_>) -> bool {
        entry.operation.steps().any(|(key, call)| {
            let Some((list, place)) = call.list_stored().zip(self.key_places.get(&key)) else { return false };
            self.keys[*place].has_cas || list.last().is_none_or(|value| self.value_places.contains_key(&(key, *value)))
        })
    }

    fn note_writers(&mut self, initial: &[Value]) {
        let mut tasks = std::mem::take(&mut self.tasks);
        sorted::sort_by_key(&mut tasks, |task| task.invoked);
        let mut is_started = vec![false; self.keys.len()];
        for (at, task) in (0..).zip(&mut tasks) {
            for part in &mut task.parts {
                let Key { root, .. } = self.keys[part.key];
                if !std::mem::replace(&mut is_started[part.key], true) {
                    self.keys[part.key].start = self.extend(root, initial);
                    self.note_writer(part.access.key, initial, None, 0);
                }
                self.note_writer(part.access.key, &part.access.stores, Some(at), task.invoked);
                if part.access.replaces {
                    part.gives = self.extend(root, &part.access.stores);
                }
                self.keys[part.key].is_replaced |= part.access.replaces;
                self.keys[part.key].is_appended |= !part.access.replaces && part.access.writes();
            }
        }
        self.tasks = tasks;
    }

    fn note_writer(&mut self, key: u32, list: &[Value], task: Option<u32>, invoked: u32) {
        for value in list {
            let Some(writers) = self.value_places.get(&(key, *value)).map(|place| &mut self.values[*place]) else { continue };
            let first_call = if writers.count == 0 { invoked } else { writers.first_call };
            *writers = Writers { count: writers.count + 1, last: task, first_call };
        }
    }

    /// The task that stores the last value of a version, if nothing else does.
    pub(super) fn sole_writer(&self, version: u32) -> Option<u32> {
        let writers = self.values[self.versions[version as usize].value];
        writers.last.filter(|_| writers.count == 1)
    }

    fn require_sole_writers(&mut self) -> Result<(), u32> {
        // By version: the first answer that shows it or a longer one, and that operation.
        let mut first = vec![(NEVER, 0); self.versions.len()];
        for task in self.tasks.iter().filter(|task| task.required) {
            for version in task.parts.iter().filter(|part| !part.access.negated).filter_map(|part| part.needs) {
                first[version as usize] = first[version as usize].min((task.deadline, task.index));
            }
        }
        for (at, version) in self.versions.iter().enumerate().rev().filter(|(_, version)| version.value != 0) {
            let ((answer, reader), writers) = (first[at], self.values[version.value]);
            if answer == NEVER {
                continue;
            }
            if writers.count == 0 || writers.first_call > answer {
                return Err(reader);
            }
            first[version.parent as usize] = first[version.parent as usize].min(first[at]);
            if let Some(task) = writers.last.filter(|_| writers.count == 1).map(|task| &mut self.tasks[task as usize]) {
                (task.required, task.deadline) = (true, task.deadline.min(answer));
            }
        }
        Ok(())
    }

    fn order_by_deadline(&mut self) {
        let mut places = vec![0; self.tasks.len()];
        for (place, at) in (0..).zip(sorted_by(self.tasks.len(), |at| self.tasks[at].deadline)) {
            places[at] = place;
        }
        self.values.iter_mut().for_each(|writers| writers.last = writers.last.map(|task| places[task as usize]));
        sorted::sort_by_key(&mut self.tasks, |task| task.deadline);
        self.writers = vec![Vec::new(); self.keys.len()];
        let mut latest = FxHashMap::default();
        for (at, task) in (0..).zip(&mut self.tasks) {
            if task.required {
                let needed = task.parts.iter().filter(|part| !part.access.negated).filter_map(|part| part.needs);
                needed.for_each(|version| self.versions[version as usize].readers.push(at));
                task.parts.iter().filter(|part| part.access.writes()).for_each(|part| self.writers[part.key].push(at));
            } else if task.deadline == NEVER {
                task.twin = latest.insert(task.parts.iter().map(|part| part.access.clone()).collect::<Vec<_>>(), at);
            }
        }
    }

    /// The sorted indexes of the answered tasks in a range, and of later ones that read a version from before its end.
    pub(super) fn suspects(&self, near: Range<usize>) -> Vec<u32> {
        let end = self.tasks[near.end - 1].deadline;
        let mut is_touched = vec![false; self.keys.len()];
        self.tasks[near.clone()].iter().flat_map(|task| &task.parts).for_each(|part| is_touched[part.key] = true);
        let is_old = |version: u32| {
            let last_writer = self.values[self.versions[version as usize].value].last;
            last_writer.is_none_or(|task| self.tasks[task as usize].invoked <= end)
        };
        let looks_back = |task: &&Task<'_>| task.parts.iter().any(|part| is_touched[part.key] && part.needs.is_some_and(is_old));
        let tasks = self.tasks[near.clone()].iter().chain(self.tasks[near.end..].iter().filter(looks_back));
        let mut indexes: Vec<u64> = tasks.filter(|task| task.is_answered).map(|task| task.index.into()).collect();
        sorted::sort(&mut indexes);
        indexes.into_iter().map(|index| index as u32).collect()
    }
}
