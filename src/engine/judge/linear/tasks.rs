//! Prepares a key's entries for search, using what the whole history says about each value.

use crate::entry::Entry;
use crate::machine::{Machine, Step};
use crate::{DataType, Operation};
use rustc_hash::FxHashMap;

const NEVER: u32 = Operation::OPEN;

/// An operation to be placed in the order.
#[derive(Clone, Copy)]
pub(super) struct Task {
    pub(super) step: Step,
    /// Its position among the entries.
    pub(super) entry: u32,
    pub(super) invoked: u32,
    pub(super) deadline: u32,
    pub(super) required: bool,
    /// In a queue: the moment before which the enqueued item cannot leave.
    pub(super) stays_until: u32,
    /// In a queue: the moment by which all items enqueued before this task must have left.
    pub(super) clears_by: u32,
}

/// The history of one value.
#[derive(Clone, Copy)]
struct Usage {
    given: u32,
    /// The first call that needs the value, and the first required answer.
    first_call: u32,
    first_answer: u32,
}

const UNUSED: Usage = Usage { given: 0, first_call: NEVER, first_answer: NEVER };

/// The tasks in the order of their calls.
pub(super) fn prepare(entries: &[Entry<'_>], steps: Vec<Step>, machine: &Machine<'_>) -> Vec<Task> {
    let task = |((at, entry), step): ((u32, &Entry<'_>), Step)| Task {
        step,
        entry: at,
        invoked: entry.invoked(),
        deadline: entry.deadline(),
        required: entry.required,
        stays_until: 0,
        clears_by: NEVER,
    };
    let tasks = (0..).zip(entries).zip(steps).map(task);
    let mut tasks: Vec<Task> = tasks.filter(|task| task.required || !machine.is_useless(task.step)).collect();
    drop_redundant_start(&mut tasks);
    look_ahead(&mut tasks, machine);
    tasks
}

/// Before the first required task, one optional way to reach each value is enough.
fn drop_redundant_start(tasks: &mut Vec<Task>) {
    let start = tasks.iter().find(|task| task.required).map_or(NEVER, |task| task.invoked);
    let mut written_by: FxHashMap<u32, u32> = FxHashMap::default();
    tasks.retain(|task| match task.step {
        _ if task.deadline >= start => true,
        Step::Write(value) => *written_by.entry(value).or_insert(task.deadline) > task.invoked,
        Step::Swap(_, value) => written_by.get(&value).is_none_or(|written| *written > task.invoked),
        _ => true,
    });
}

/// The only source of a value that an answer needs took effect before that answer, even if its own outcome is unknown.
fn look_ahead(tasks: &mut [Task], machine: &Machine<'_>) {
    let mut values: FxHashMap<u32, Usage> = FxHashMap::default();
    for value in tasks.iter().filter_map(|task| machine.gives(task.step)).chain(machine.given_at_start()) {
        values.entry(value).or_insert(UNUSED).given += 1;
    }
    for task in tasks.iter() {
        let Some(usage) = machine.needs(task.step).and_then(|value| values.get_mut(&value)) else { continue };
        usage.first_call = usage.first_call.min(task.invoked);
        usage.first_answer = usage.first_answer.min(if task.required { task.deadline } else { NEVER });
    }
    let takes_any = tasks.iter().find(|task| task.step == Step::Dequeue(None)).map_or(NEVER, |task| task.invoked);
    for task in tasks {
        let usage = machine.gives(task.step).map_or(UNUSED, |value| values[&value]);
        let is_needed = usage.given == 1 && (task.invoked..NEVER).contains(&usage.first_answer);
        if is_needed && !task.required {
            (task.required, task.deadline) = (true, task.deadline.min(usage.first_answer));
        }
        match task.step {
            Step::Enqueue(_) if is_needed => (task.stays_until, task.clears_by) = (usage.first_call, usage.first_answer),
            Step::Enqueue(_) => task.stays_until = usage.first_call.min(takes_any),
            Step::Is(_) if machine.data_type == DataType::Queue => task.clears_by = task.deadline,
            _ => {}
        }
    }
}

/// Whether this is a counter or set that never shrinks, and whose states can be compared as they are.
pub(super) fn only_grows(tasks: &[Task], machine: &Machine<'_>) -> bool {
    let add = |sum: i64, task: &Task| match task.step {
        Step::Add(amount) => sum.checked_add(amount).filter(|_| amount >= 0),
        step => (step.is_read() || matches!(step, Step::Put(_, true))).then_some(sum),
    };
    !machine.is_wide && tasks.iter().try_fold(machine.start as i64, add).is_some()
}
