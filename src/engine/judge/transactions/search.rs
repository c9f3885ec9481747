//! A depth-first search for an order, with a memo.
//!
//! The *target* is the unsettled task with the earliest deadline. Only tasks that were called before that deadline can come next.
//! A safe one is placed without a choice, so lists of unique values need no backtracking at all.

use super::focus::Focus;
use super::problem::Problem;
use super::state::{Fit, State, scatter};
use crate::Operation;
use crate::entry::sorted_by;
use crate::fuel::{Exhausted, Fuel, check_memory};
use rustc_hash::FxHashSet;

/// Narrowing a window can cost the square of its size, so a larger one stays as it is.
const NARROWED_MAX: usize = 1_000;

pub(super) enum End {
    /// Indexes in the history.
    Order(Vec<u32>),
    Impossible,
    /// The search has not got further for a while. It can be continued.
    Stalled,
}

/// The kinds of moves, in the order in which they are tried.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    /// Leaves out an optional target.
    Skip,
    Timed,
    /// Places a task without a deadline that stores what the target needs.
    Helpful,
    /// Places any other task without a deadline.
    Spare,
    /// A move without alternatives.
    Safe,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Move {
    kind: Kind,
    task: usize,
}

pub(super) struct Search<'a> {
    problem: &'a Problem<'a>,
    state: State<'a>,
    /// The number of tasks with a deadline. They come first.
    timed: usize,
    /// A ring of the unsettled tasks with a deadline in the order of their calls: previous and next. Its head is at `timed`.
    ring: Vec<(usize, usize)>,
    target: usize,
    /// The target that no order has got past.
    pub(super) furthest: usize,
    /// The tasks with a deadline that real time lets come next.
    window: Vec<(usize, Fit)>,
    focus: Focus,
    moves: Vec<Move>,
    /// The move that was just taken back.
    tried: Option<Move>,
    /// A hash of the settled tasks with a deadline, and one of those without.
    settled: [u128; 2],
    memo: FxHashSet<u128>,
    /// Whether the memo tells apart which tasks without a deadline were used. It is much smaller if not, but may miss an order.
    is_exact: bool,
    work: usize,
}

impl<'a> Search<'a> {
    pub(super) fn new(problem: &'a Problem<'a>) -> Search<'a> {
        let tasks = &problem.tasks;
        let timed = tasks.partition_point(|task| task.required || task.deadline != Operation::OPEN);
        let (mut ring, mut last) = (vec![(timed, timed); timed + 1], timed);
        for task in sorted_by(timed, |at| tasks[at].invoked).chain([timed]) {
            (ring[last].1, ring[task].0, last) = (task, last, task);
        }
        Search {
            problem,
            state: State::new(problem),
            timed,
            ring,
            target: 0,
            furthest: 0,
            window: Vec::new(),
            focus: Focus::new(problem.keys.len()),
            moves: Vec::new(),
            tried: None,
            settled: [0; 2],
            memo: FxHashSet::default(),
            is_exact: timed == tasks.len(),
            work: 0,
        }
    }

    /// Searches on until it has spent `patience` steps without getting further.
    pub(super) fn run(&mut self, patience: usize, fuel: &mut Fuel) -> Result<End, Exhausted> {
        let mut stalled: usize = 0;
        while self.target < self.timed {
            if self.target > self.furthest {
                (self.furthest, stalled) = (self.target, 0);
            }
            if stalled > patience {
                return Ok(End::Stalled);
            }
            if let Some(next) = self.next_move() {
                self.make(next);
            } else if !self.take_back() {
                if std::mem::replace(&mut self.is_exact, true) {
                    return Ok(End::Impossible);
                }
                self.memo.clear();
            }
            let work = 16 + std::mem::take(&mut self.work);
            stalled = stalled.saturating_add(work);
            fuel.spend(work)?;
            check_memory(self.memo.len() * 40, self.problem.tasks.len())?;
        }
        let placed = self.moves.iter().filter(|each| each.kind != Kind::Skip);
        Ok(End::Order(placed.map(|each| self.problem.tasks[each.task].index).collect()))
    }

    /// The first move from this state that has not been tried.
    fn next_move(&mut self) -> Option<Move> {
        let (tasks, tried) = (&self.problem.tasks, self.tried.take());
        if tried.is_some_and(|tried| tried.kind == Kind::Safe) {
            return None;
        }
        self.window.clear();
        let mut task = self.ring[self.timed].1;
        while task != self.timed && tasks[task].invoked <= tasks[self.target].deadline {
            self.work += 1 + tasks[task].parts.len();
            match self.state.fit(task) {
                Fit::Safe => return Some(Move { kind: Kind::Safe, task }),
                fit => self.window.push((task, fit)),
            }
            task = self.ring[task].1;
        }
        let hash = self.state.hash ^ self.settled[0] ^ if self.is_exact { self.settled[1] } else { 0 };
        if tried.is_none() && !self.memo.insert(hash) {
            return None;
        }
        // A task without a deadline could connect any two others.
        if self.timed == tasks.len() && self.window.len() <= NARROWED_MAX {
            self.work += self.focus.narrow(&mut self.window, self.target, self.problem, &self.state);
        }
        let skip = (!tasks[self.target].required).then_some(Move { kind: Kind::Skip, task: self.target });
        let possible =
            self.window.iter().filter(|(_, fit)| *fit == Fit::Possible).map(|&(task, _)| Move { kind: Kind::Timed, task });
        let best = possible.chain(skip).filter(|candidate| Some(*candidate) > tried).min();
        best.or_else(|| [Kind::Helpful, Kind::Spare].into_iter().find_map(|kind| self.untimed_move(kind, tried)))
    }

    fn untimed_move(&mut self, kind: Kind, tried: Option<Move>) -> Option<Move> {
        let (tasks, state) = (&self.problem.tasks, &self.state);
        let from = match tried {
            Some(tried) if tried.kind > kind => return None,
            Some(tried) if tried.kind == kind => tried.task + 1,
            _ => self.timed,
        };
        let target = &tasks[self.target];
        let lacking = target.parts.iter().find(|part| !state.is_met(part)).and_then(|part| part.needs);
        let mut called = (from..tasks.len()).take_while(|task| tasks[*task].invoked <= target.deadline);
        let task = called.find(|task| {
            self.work += 1;
            !state.is_settled[*task]
                && tasks[*task].twin.is_none_or(|twin| state.is_settled[twin as usize])
                && tasks[*task].parts.iter().any(|part| Some(part.gives) == lacking) == (kind == Kind::Helpful)
                && state.fit(*task) != Fit::No
        })?;
        Some(Move { kind, task })
    }

    fn make(&mut self, next: Move) {
        let Move { kind, task } = next;
        self.moves.push(next);
        self.state.settle(task, kind != Kind::Skip);
        self.settled[usize::from(task >= self.timed)] ^= scatter(1 << 32 | task as u64);
        if task < self.timed {
            let (previous, following) = self.ring[task];
            (self.ring[previous].1, self.ring[following].0) = (following, previous);
        }
        let passed = self.state.is_settled[self.target..self.timed].iter().take_while(|is_settled| **is_settled).count();
        self.target += passed;
        let parts = &self.problem.tasks[task].parts;
        self.work += 8 * parts.len() + passed / 8;
        let mut keys = parts.iter().filter(|part| part.access.replaces && kind != Kind::Safe).map(|part| part.key);
        if keys.any(|key| {
            self.state.is_held_too_long(key, self.target) || self.state.is_deadlocked(key, self.target, &mut self.work)
        }) {
            self.take_back();
        }
    }

    /// Returns false if there is no move to take back.
    fn take_back(&mut self) -> bool {
        self.tried = self.moves.pop();
        let Some(Move { task, .. }) = self.tried else { return false };
        self.state.unsettle(task);
        self.settled[usize::from(task >= self.timed)] ^= scatter(1 << 32 | task as u64);
        if task < self.timed {
            let (previous, following) = self.ring[task];
            (self.ring[previous].1, self.ring[following].0) = (task, task);
        }
        self.target = self.target.min(task);
        true
    }
}
