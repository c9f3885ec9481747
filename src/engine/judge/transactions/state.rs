//! The keys' versions after the start of an order, and what that says about the next task.

use super::problem::{Part, Problem, UNSEEN};

/// Whether a task can come next.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fit {
    No,
    Possible,
    /// If any order continues from here, one continues with this task.
    Safe,
}

/// The look for a deadlock ends after this many tasks.
const LOOKAHEAD: usize = 400;

pub(super) struct State<'a> {
    problem: &'a Problem<'a>,
    /// By key.
    current: Vec<u32>,
    /// The versions that the settled tasks found, part by part.
    earlier: Vec<u32>,
    /// By task: it is placed or left out.
    pub(super) is_settled: Vec<bool>,
    /// The unsettled tasks that need something of a key, that need a version, and that replace the list by a version.
    key_readers: Vec<u32>,
    readers: Vec<u32>,
    givers: Vec<u32>,
    /// A hash of the current versions.
    pub(super) hash: u128,
    /// By task: the last look for a deadlock that reached it.
    reached: Vec<u64>,
    looks: u64,
}

/// 128 well-mixed bits for a number; 0 for [`UNSEEN`], which all keys share.
///
/// Sums of them stand for sets. A search meets far too few sets for two to collide.
pub(super) fn scatter(number: u64) -> u128 {
    let round = |bits: u128, _| (bits ^ bits >> 67).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835);
    (0..4).fold(u128::from(number), round)
}

impl<'a> State<'a> {
    pub(super) fn new(problem: &'a Problem<'a>) -> State<'a> {
        let mut state = State {
            problem,
            current: problem.keys.iter().map(|key| key.start).collect(),
            earlier: Vec::new(),
            is_settled: vec![false; problem.tasks.len()],
            key_readers: vec![0; problem.keys.len()],
            readers: vec![0; problem.versions.len()],
            givers: vec![0; problem.versions.len()],
            hash: 0,
            reached: vec![0; problem.tasks.len()],
            looks: 0,
        };
        (0..problem.tasks.len()).for_each(|task| state.count(task, 1));
        state
    }

    fn count(&mut self, task: usize, change: i32) {
        let task = &self.problem.tasks[task];
        let add = |count: &mut u32| *count = count.wrapping_add_signed(change);
        for part in &task.parts {
            if let Some(version) = part.needs {
                add(&mut self.key_readers[part.key]);
                if task.required && !part.access.negated {
                    add(&mut self.readers[version as usize]);
                }
            }
            add(&mut self.givers[part.gives as usize]);
        }
    }

    pub(super) fn fit(&self, task: usize) -> Fit {
        let task = &self.problem.tasks[task];
        if !task.parts.iter().all(|part| self.is_met(part)) {
            return Fit::No;
        }
        let best = if task.required { Fit::Safe } else { Fit::Possible };
        task.parts.iter().filter(|part| part.access.writes()).map(|part| self.write_fit(part, task.required)).fold(best, Fit::min)
    }

    pub(super) fn is_met(&self, part: &Part<'_>) -> bool {
        part.needs.is_none_or(|version| (version == self.current[part.key]) != part.access.negated)
    }

    /// Whether a part keeps its task from coming next, because its write would destroy what others have to read.
    pub(super) fn is_blocked(&self, part: &Part<'_>, is_required: bool) -> bool {
        part.access.writes() && self.write_fit(part, is_required) == Fit::No
    }

    fn write_fit(&self, part: &Part<'_>, is_required: bool) -> Fit {
        let (key, old) = (self.problem.keys[part.key], self.current[part.key]);
        let own = u32::from(part.needs.is_some());
        if self.key_readers[part.key] == own {
            return Fit::Safe;
        }
        if key.is_appended && (key.is_replaced || key.has_cas) {
            return Fit::Possible;
        }
        let is_last_chance = self.givers[old as usize] == 0;
        if self.readers[old as usize] > own * u32::from(is_required) {
            return if is_last_chance { Fit::No } else { Fit::Possible };
        }
        let is_safe = if key.is_replaced {
            (own == 1 && is_last_chance) || self.readers[part.gives as usize] == 0
        } else if self.after(part) == UNSEEN {
            return Fit::No;
        } else {
            self.problem.sole_writer(self.problem.extend(old, &part.access.stores[..1])).is_some()
        };
        if is_safe && !key.has_cas { Fit::Safe } else { Fit::Possible }
    }

    fn after(&self, part: &Part<'_>) -> u32 {
        if part.access.replaces { part.gives } else { self.problem.extend(self.current[part.key], &part.access.stores) }
    }

    /// Places a task, or leaves it out.
    pub(super) fn settle(&mut self, task: usize, takes_effect: bool) {
        self.is_settled[task] = true;
        self.count(task, -1);
        for part in &self.problem.tasks[task].parts {
            let (key, old) = (self.problem.keys[part.key], self.current[part.key]);
            let new = if takes_effect { self.after(part) } else { old };
            let is_dead = self.readers[new as usize] == 0 && !key.is_appended && !key.has_cas;
            self.earlier.push(old);
            self.set(part.key, if is_dead { UNSEEN } else { new });
        }
    }

    /// Takes back the last settled task.
    pub(super) fn unsettle(&mut self, task: usize) {
        self.is_settled[task] = false;
        self.count(task, 1);
        for part in self.problem.tasks[task].parts.iter().rev() {
            let old = self.earlier.pop().unwrap_or(UNSEEN);
            self.set(part.key, old);
        }
    }

    fn set(&mut self, key: usize, version: u32) {
        self.hash ^= scatter(self.current[key].into()) ^ scatter(version.into());
        self.current[key] = version;
    }

    /// The readers of a key's version, if no write can bring it back. All writers have to wait for them.
    fn holders(&self, key: usize) -> &'a [u32] {
        let version = self.current[key] as usize;
        let is_held = !self.problem.keys[key].is_appended && self.readers[version] > 0 && self.givers[version] == 0;
        if is_held { &self.problem.versions[version].readers } else { &[] }
    }

    /// Whether a write to a key is due before the last reader of its version is called. `first` is the first unsettled task.
    pub(super) fn is_held_too_long(&self, key: usize, first: usize) -> bool {
        let (tasks, writers) = (&self.problem.tasks, &self.problem.writers[key]);
        let is_open = |task: &&u32| !self.is_settled[**task as usize];
        let Some(last) = self.holders(key).iter().rev().take(LOOKAHEAD).find(is_open) else { return false };
        let due = writers[writers.partition_point(|task| (*task as usize) < first)..].iter().take(LOOKAHEAD).find(is_open);
        due.is_some_and(|due| tasks[*due as usize].deadline < tasks[*last as usize].invoked)
    }

    /// Whether a reader of the key's version has to wait for another write to that key. `first` is the first unsettled task.
    pub(super) fn is_deadlocked(&mut self, key: usize, mut first: usize, work: &mut usize) -> bool {
        let tasks = &self.problem.tasks;
        self.looks += 1;
        let mut queue: Vec<u32> =
            self.holders(key).iter().copied().take(LOOKAHEAD).filter(|task| !self.is_settled[*task as usize]).collect();
        let (mut before, mut next, limit) = (Vec::new(), 0, *work + LOOKAHEAD);
        while let Some(&waiting) = queue.get(next).filter(|_| *work < limit) {
            let task = &tasks[waiting as usize];
            for part in &task.parts {
                before.extend(part.needs.filter(|_| !part.access.negated).and_then(|version| self.problem.sole_writer(version)));
                if part.access.writes() {
                    before.extend(self.holders(part.key).iter().take(LOOKAHEAD).filter(|holder| **holder != waiting));
                }
            }
            let answered = tasks[first..].iter().take(LOOKAHEAD).take_while(|other| other.deadline < task.invoked).count();
            before.extend(first as u32..(first + answered) as u32);
            (first, next) = (first + answered, next + 1);
            *work += task.parts.len() + before.len();
            for other in before.drain(..).map(|other| other as usize) {
                if self.is_settled[other]
                    || !tasks[other].required
                    || std::mem::replace(&mut self.reached[other], self.looks) == self.looks
                {
                    continue;
                }
                if tasks[other].parts.iter().any(|part| part.key == key && part.access.writes()) {
                    return true;
                }
                queue.push(other as u32);
            }
        }
        false
    }
}
