//! Sequential consistency (Lamport, 1979): a depth-first search over the interleavings of the sessions, with a memo.
//!
//! A read is placed as soon as it fits, and a value that a read still waits for is not overwritten unless it can come back.

use crate::entry::{InSession, predecessors, sorted_by, split};
use crate::fuel::{Exhausted, Fuel, check_memory};
use crate::machine::{Machine, State, Step};
use crate::{DataType, Value};
use rustc_hash::{FxHashMap, FxHashSet};

/// An order of indexes in the history that explains all answers, if there is one.
pub(super) fn search(entries: &[InSession<'_>], initial: &[Value], fuel: &mut Fuel) -> Result<Option<Vec<u32>>, Exhausted> {
    fuel.spend(entries.len() * 32)?;
    let mut search = Search::new(entries, initial);
    let mut visited = FxHashSet::default();
    // The placed tasks, each with the state of its key before.
    let mut path: Vec<(usize, State)> = Vec::new();
    let mut undone = None;
    while search.owed > 0 {
        fuel.spend(48 + search.ready.len() * 4 + std::mem::take(&mut search.work))?;
        check_memory(visited.len() * 48 + search.bytes, entries.len())?;
        let is_known = undone.is_none() && !visited.insert(search.fingerprint);
        if !is_known && let Some((task, state)) = search.next(undone) {
            path.push((task, search.toggle(task, state, 1)));
            undone = None;
        } else {
            let Some((task, state)) = path.pop() else { return Ok(None) };
            search.toggle(task, state, -1);
            undone = Some(task);
        }
    }
    Ok(Some(path.iter().map(|(task, _)| search.tasks[*task].index).collect()))
}

struct Task {
    index: u32,
    key: usize,
    step: Step,
    required: bool,
    /// The tasks that become ready after this one.
    followers: Vec<usize>,
}

#[derive(Default)]
struct Search<'a> {
    /// In the order in which they are tried: by their answers.
    tasks: Vec<Task>,
    /// By key.
    machines: Vec<Machine<'a>>,
    states: Vec<State>,
    /// Sorted.
    ready: Vec<usize>,
    /// The number of required tasks without a place.
    owed: i32,
    /// By key and value: how many tasks without a place need it, and how many give it.
    demand: FxHashMap<(usize, u32), (i32, i32)>,
    /// A 128-bit hash of the placed tasks and the states.
    fingerprint: u128,
    work: usize,
    bytes: usize,
}

impl<'a> Search<'a> {
    fn new(entries: &[InSession<'a>], initial: &[Value]) -> Search<'a> {
        let mut search = Search::default();
        let mut steps = vec![(0, Step::Is(0)); entries.len()];
        for (key, members) in split(0..entries.len(), |at| entries[*at].entry.operation.key).into_iter().enumerate() {
            let (machine, compiled) = Machine::compile(&members.iter().map(|at| entries[*at].entry).collect::<Vec<_>>(), initial);
            members.into_iter().zip(compiled).for_each(|(at, step)| steps[at] = (key, step));
            search.states.push(machine.start);
            search.machines.push(machine);
        }
        let previous = predecessors(entries);
        let mut numbers = vec![0; entries.len()];
        for at in sorted_by(entries.len(), |at| entries[at].entry.deadline()) {
            let (entry, (key, step), task) = (entries[at].entry, steps[at], search.tasks.len());
            if !entry.required && search.machines[key].is_useless(step) {
                continue;
            }
            numbers[at] = task;
            search.tasks.push(Task { index: entry.index, key, step, required: entry.required, followers: Vec::new() });
            search.count(task, 1);
            match previous[at] {
                Some(previous) => search.tasks[numbers[previous as usize]].followers.push(task),
                None => search.ready.push(task),
            }
        }
        search
    }

    /// The next task to try after the one that was just undone, and the state that it leads to.
    fn next(&mut self, undone: Option<usize>) -> Option<(usize, State)> {
        match undone {
            None => self.first_possible(0, true).or_else(|| self.first_possible(0, false)),
            Some(task) if self.tasks[task].step.is_read() => None,
            Some(task) => self.first_possible(self.ready.partition_point(|other| *other <= task), false),
        }
    }

    fn first_possible(&mut self, from: usize, read: bool) -> Option<(usize, State)> {
        self.ready[from..].iter().filter(|task| self.tasks[**task].step.is_read() == read).find_map(|number| {
            let task = &self.tasks[*number];
            let (machine, old) = (&mut self.machines[task.key], self.states[task.key]);
            let bytes = machine.arrays.bytes();
            let new = machine.apply(old, task.step)?;
            self.bytes += machine.arrays.bytes() - bytes;
            self.work += std::mem::take(&mut machine.arrays.work);
            let own_need = i32::from(task.required && machine.needs(task.step).is_some());
            let is_missed = |(needed, given): &(i32, i32)| *needed > own_need && *given == 0;
            let overwrites = new != old && machine.data_type == DataType::Register;
            (!overwrites || !self.demand.get(&(task.key, old as u32)).is_some_and(is_missed)).then_some((*number, new))
        })
    }

    /// Places a task (`direction` 1) or takes it back (-1). Its key gets `state`, and the previous state is returned.
    fn toggle(&mut self, task: usize, state: State, direction: i32) -> State {
        self.count(task, -direction);
        let Task { key, followers, .. } = &self.tasks[task];
        for changed in followers.iter().chain([&task]) {
            match self.ready.binary_search(changed) {
                Ok(at) => drop(self.ready.remove(at)),
                Err(at) => self.ready.insert(at, *changed),
            }
        }
        let old = std::mem::replace(&mut self.states[*key], state);
        self.fingerprint ^= hash(u64::MAX, task as u64) ^ hash(*key as u64, old) ^ hash(*key as u64, state);
        old
    }

    fn count(&mut self, task: usize, change: i32) {
        let Task { key, step, required, .. } = self.tasks[task];
        self.owed += change * i32::from(required);
        if let Some(value) = self.machines[key].needs(step).filter(|_| required) {
            self.demand.entry((key, value)).or_default().0 += change;
        }
        if let Some(value) = self.machines[key].gives(step) {
            self.demand.entry((key, value)).or_default().1 += change;
        }
    }
}

fn hash(high: u64, low: u64) -> u128 {
    xxhash_rust::xxh3::xxh3_128(&(u128::from(high) << 64 | u128::from(low)).to_le_bytes())
}
