//! The window of concurrent operations that slides over a key's history, one answer at a time.
//!
//! The *target* is the task whose answer comes next. All earlier ones are settled, so a search state only has to say which of
//! the tasks in the window are placed. Its size depends on the concurrency, not on the length of the history.

use super::tasks::{self, Task};
use crate::entry::{Entry, sorted_by};
use crate::fuel::{Exhausted, Fuel, check_memory};
use crate::machine::{Machine, Step};
use crate::{Operation, Value};
use rustc_hash::FxHashMap;

/// Where a task stands in the window.
#[derive(Clone, Copy, Default)]
pub(super) struct Slot {
    /// Its bit in a search state. Concurrent tasks have different ones.
    pub(super) bit: u32,
    /// Equal for tasks with equal steps.
    pub(super) class: u32,
    /// The earliest [`Task::clears_by`] of this task and all that are called later.
    pub(super) later_clear_by: u32,
    /// The first task from this one on that reads the whole state, or a number beyond all tasks.
    pub(super) next_read: u32,
}

pub(super) struct Window<'a> {
    pub(super) machine: Machine<'a>,
    /// The tasks with a deadline, in the order of their calls.
    pub(super) tasks: Vec<Task>,
    pub(super) slots: Vec<Slot>,
    by_deadline: Vec<u32>,
    /// The tasks without a deadline, by class. Those of a class are interchangeable, so they are used in the order of their calls.
    pub(super) open: Vec<Vec<Task>>,
    /// The most tasks that are ever in the window.
    pub(super) width: usize,
    pub(super) only_grows: bool,
    /// The number of answers that lie behind the window.
    pub(super) position: usize,
    furthest: usize,
    /// The number of tasks that have entered the window.
    pub(super) called: usize,
    /// The tasks in the window by deadline, so the target is first.
    pub(super) pending: Vec<u32>,
    /// By class: the last listing of moves in which a task stood in for the others, and whether it did for required ones too.
    pub(super) offered: Vec<(u64, bool)>,
    pub(super) listings: u64,
    /// While a solution is replayed: the entries placed so far.
    pub(super) placed: Option<Vec<u32>>,
}

impl<'a> Window<'a> {
    pub(super) fn new(entries: &[Entry<'a>], initial: &[Value]) -> Window<'a> {
        let (machine, steps) = Machine::compile(entries, initial);
        let mut tasks = tasks::prepare(entries, steps, &machine);
        let only_grows = tasks::only_grows(&tasks, &machine);
        let mut classes: FxHashMap<Step, u32> = FxHashMap::default();
        let mut class_of = |task: &Task| {
            let fresh = classes.len() as u32;
            if task.step.is_read() { 0 } else { *classes.entry(task.step).or_insert(fresh) }
        };
        let mut open: Vec<Vec<Task>> = Vec::new();
        for task in tasks.extract_if(.., |task| task.deadline == Operation::OPEN && !task.required) {
            let class = class_of(&task) as usize;
            open.resize(open.len().max(class + 1), Vec::new());
            open[class].push(task);
        }
        let mut window = Window {
            machine,
            slots: tasks.iter().map(|task| Slot { class: class_of(task), ..Slot::default() }).collect(),
            by_deadline: sorted_by(tasks.len(), |at| tasks[at].deadline).map(|at| at as u32).collect(),
            tasks,
            open,
            width: 0,
            only_grows,
            position: 0,
            furthest: 0,
            called: 0,
            pending: Vec::new(),
            offered: vec![(0, false); classes.len()],
            listings: 0,
            placed: None,
        };
        window.fill_slots();
        window
    }

    fn fill_slots(&mut self) {
        let mut free = Vec::new();
        let mut answers = self.by_deadline.iter().map(|task| *task as usize).peekable();
        for at in 0..self.tasks.len() {
            while let Some(done) = answers.next_if(|done| self.tasks[*done].deadline < self.tasks[at].invoked) {
                free.push(self.slots[done].bit);
            }
            self.slots[at].bit = free.pop().unwrap_or(self.width as u32);
            self.width = self.width.max(self.slots[at].bit as usize + 1);
        }
        let (mut earliest, mut next_read) = (Operation::OPEN, u32::MAX);
        for (at, (slot, task)) in self.slots.iter_mut().zip(&self.tasks).enumerate().rev() {
            earliest = earliest.min(task.clears_by);
            if matches!(task.step, Step::Is(_)) {
                next_read = at as u32;
            }
            (slot.later_clear_by, slot.next_read) = (earliest, next_read);
        }
    }

    pub(super) fn is_at_end(&self) -> bool {
        self.position == self.tasks.len()
    }

    /// The moment of the target's answer.
    pub(super) fn now(&self) -> u32 {
        self.by_deadline.get(self.position).map_or(Operation::OPEN, |task| self.tasks[*task as usize].deadline)
    }

    pub(super) fn restart(&mut self) {
        (self.position, self.called) = (0, 0);
        self.pending.clear();
        self.admit();
    }

    /// Moves past the target's answer.
    pub(super) fn slide(&mut self) {
        self.pending.remove(0);
        self.position += 1;
        self.furthest = self.furthest.max(self.position);
        self.admit();
    }

    pub(super) fn slide_back_to(&mut self, position: usize) {
        if position == self.position {
            return;
        }
        self.pending.splice(..0, self.by_deadline[position..self.position].iter().copied());
        self.position = position;
        let now = self.now();
        self.called -= self.tasks[..self.called].iter().rev().take_while(|task| task.invoked > now).count();
        self.pending.retain(|task| (*task as usize) < self.called);
    }

    fn admit(&mut self) {
        let now = self.now();
        while let Some(new) = self.tasks.get(self.called).filter(|task| task.invoked <= now) {
            let at = self.pending.partition_point(|task| self.tasks[*task as usize].deadline <= new.deadline);
            self.pending.insert(at, self.called as u32);
            self.called += 1;
        }
    }

    /// The entry whose answer no order has got past.
    pub(super) fn furthest_entry(&self) -> u32 {
        self.by_deadline.get(self.furthest).map_or(0, |task| self.tasks[*task as usize].entry)
    }

    pub(super) fn take_work(&mut self) -> usize {
        std::mem::take(&mut self.machine.arrays.work)
    }

    /// Pays for one move of a search that holds `bytes` of memory.
    pub(super) fn charge(&mut self, bytes: usize, fuel: &mut Fuel) -> Result<(), Exhausted> {
        fuel.spend(16 + self.pending.len() + self.width / 32 + self.take_work())?;
        check_memory(bytes + self.machine.arrays.bytes(), self.tasks.len())
    }
}
