//! Narrows the choice of the next task to those that matter to the target: a *stubborn set* (Valmari, 1990).
//!
//! The set has the target. With a task that can come next, it has all that conflict with it. With one that cannot, it has all
//! that could remove one of its obstacles. Any order can be rearranged to start with a task of this set.

use super::problem::{Problem, Task};
use super::state::{Fit, State};

pub(super) struct Focus {
    /// By key: the last set that took in its writers, and the last that took in its readers.
    writers: Vec<u64>,
    readers: Vec<u64>,
    set: u64,
}

impl Focus {
    pub(super) fn new(keys: usize) -> Focus {
        Focus { writers: vec![0; keys], readers: vec![0; keys], set: 0 }
    }

    /// Keeps only the set's tasks in the window. Returns the steps spent.
    pub(super) fn narrow(
        &mut self,
        window: &mut Vec<(usize, Fit)>,
        target: usize,
        problem: &Problem<'_>,
        state: &State<'_>,
    ) -> usize {
        self.set += 1;
        let (mut kept, mut work) = (0, 0);
        loop {
            let before = kept;
            for at in before..window.len() {
                let (number, fit) = window[at];
                let task = &problem.tasks[number];
                work += task.parts.len();
                if number == target || self.takes_in(task) {
                    self.widen(task, fit, problem, state);
                    window.swap(kept, at);
                    kept += 1;
                }
            }
            if kept == before {
                window.truncate(kept);
                return work;
            }
        }
    }

    fn takes_in(&self, task: &Task<'_>) -> bool {
        task.parts.iter().any(|part| {
            (self.writers[part.key] == self.set && part.access.writes())
                || (self.readers[part.key] == self.set && part.needs.is_some())
        })
    }

    fn widen(&mut self, task: &Task<'_>, fit: Fit, problem: &Problem<'_>, state: &State<'_>) {
        if fit != Fit::No {
            for part in &task.parts {
                self.writers[part.key] = self.set;
                if part.access.writes() {
                    self.readers[part.key] = self.set;
                }
            }
        } else if let Some(unmet) = task.parts.iter().find(|part| !state.is_met(part)) {
            self.writers[unmet.key] = self.set;
        } else if let Some(blocked) = task.parts.iter().find(|part| state.is_blocked(part, task.required)) {
            self.readers[blocked.key] = self.set;
            if problem.keys[blocked.key].is_appended {
                self.writers[blocked.key] = self.set;
            }
        }
    }
}
