//! The moves of a search, and the rules that keep their number small.
//!
//! - A read is placed as soon as the state fits it.
//! - Another task is placed only when an answer forces a decision.
//! - A write hides all concurrent writes and appends: they need no place of their own any more, but can still get one.
//! - Of tasks with equal steps, the one with the earliest deadline goes first.
//! - A task other than the target is placed only if that can help to explain an answer.

use super::tasks::Task;
use super::window::Window;
use crate::Operation;
use crate::arrays::Array;
use crate::machine::{State, Step, UNSEEN};

/// A search state: the machine's state, how many open tasks of each class are used, then two flags per task in the window.
pub(super) type Config = [u64];
pub(super) const STATE: usize = 0;
pub(super) const USED: usize = 1;
pub(super) const FLAGS: usize = 2;

/// The task still needs a place.
const OWED: u64 = 1;
/// The task has changed the state and cannot do so again.
const SPENT: u64 = 2;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Move {
    /// Leave the target behind.
    Pass,
    /// Place this task.
    Place(u32),
    /// Place the next open task of this class.
    Guess(u32),
}

impl Window<'_> {
    /// Returns to the start of the history, and gives the search state there.
    pub(super) fn start(&mut self) -> Vec<u64> {
        self.restart();
        let mut config = vec![0; FLAGS + self.width.div_ceil(32)];
        config[STATE] = self.machine.start;
        self.init_flags(&mut config, 0);
        config
    }

    /// Whether passing is the only move worth trying.
    pub(super) fn must_pass(&self, config: &Config) -> bool {
        let target = self.pending[0];
        self.flags(config, target) == if self.tasks[target as usize].step.is_read() { 0 } else { SPENT }
    }

    /// The move that is usually right. It is among [`Self::list_moves`].
    pub(super) fn obvious_move(&mut self, config: &Config) -> Option<Move> {
        let target = self.pending[0];
        let task = self.tasks[target as usize];
        if self.flags(config, target) != OWED {
            let approaches_a_read = self.only_grows && self.result(config, &task).is_some();
            return Some(if approaches_a_read { Move::Place(target) } else { Move::Pass });
        }
        let state = self.result(config, &task)?;
        (!ends_unseen(task.step, state)).then_some(Move::Place(target))
    }

    /// Appends all moves worth trying, the most promising last.
    pub(super) fn list_moves(&mut self, config: &Config, moves: &mut Vec<Move>) {
        let (first, target, now) = (moves.len(), self.pending[0], self.now());
        self.listings += 1;
        let mut promising = first;
        let mut offer = |window: &mut Self, task: Task, next: Move| {
            let Some(state) = window.result(config, &task) else { return };
            if next != Move::Place(target) && !window.can_help(config, task.step, state) {
                return;
            }
            moves.push(next);
            if !ends_unseen(task.step, state) && window.machine.apply(state, window.tasks[target as usize].step).is_some() {
                moves[promising..].rotate_right(1);
                promising += 1;
            }
        };
        for at in 0..self.pending.len() {
            let number = self.pending[at];
            let (task, flags) = (self.tasks[number as usize], self.flags(config, number));
            if flags != SPENT && !task.step.is_read() && self.is_first_of_class(number, flags == OWED) {
                offer(self, task, Move::Place(number));
            }
        }
        for class in 0..self.open.partition_point(|class| class[0].invoked < now) {
            self.machine.arrays.work += 3;
            if let Some(task) = self.next_open(config, class as u32).filter(|_| self.offered[class].0 != self.listings) {
                offer(self, task, Move::Guess(class as u32));
            }
        }
        moves[first..].reverse();
        if self.flags(config, target) != OWED {
            moves.push(Move::Pass);
        }
    }

    /// Makes a listed move. Passing slides the window.
    pub(super) fn make(&mut self, config: &mut Config, next: Move) {
        match next {
            Move::Pass => {
                let (target, called) = (self.pending[0], self.called);
                self.slide();
                self.follow_slide(config, target, called);
            }
            Move::Place(task) => {
                self.set_flags(config, task, SPENT);
                self.place(config, self.tasks[task as usize]);
            }
            Move::Guess(class) => {
                let used = self.machine.arrays.get(config[USED] as Array, class);
                config[USED] = self.machine.arrays.set(config[USED] as Array, class, used + 1).into();
                self.place(config, self.open[class as usize][used as usize]);
            }
        }
    }

    /// Updates a search state after the window has slid past `target`, before which `called` tasks had entered.
    pub(super) fn follow_slide(&mut self, config: &mut Config, target: u32, called: usize) {
        self.set_flags(config, target, 0);
        self.init_flags(config, called);
    }

    /// Passes while there is no choice.
    pub(super) fn skip_settled(&mut self, config: &mut Config) {
        while !self.is_at_end() && self.must_pass(config) {
            self.machine.arrays.work += 4;
            self.make(config, Move::Pass);
        }
    }

    /// The order of entries that a solution stands for. Passes without a choice are not among its moves.
    pub(super) fn replay(&mut self, moves: &[Move]) -> Vec<u32> {
        self.placed = Some(Vec::new());
        let mut config = self.start();
        self.skip_settled(&mut config);
        for next in moves {
            self.make(&mut config, *next);
            self.skip_settled(&mut config);
        }
        // A hidden write that got a place of its own later is listed twice.
        let mut order = self.placed.take().unwrap_or_default();
        let mut listed = vec![false; order.iter().max().map_or(0, |last| *last as usize + 1)];
        order.reverse();
        order.retain(|entry| !std::mem::replace(&mut listed[*entry as usize], true));
        order.reverse();
        order
    }

    fn init_flags(&mut self, config: &mut Config, first: usize) {
        for task in first as u32..self.called as u32 {
            if self.tasks[task as usize].required {
                self.set_flags(config, task, OWED);
                self.read_if_it_fits(config, task);
            }
        }
    }

    fn place(&mut self, config: &mut Config, task: Task) {
        if matches!(task.step, Step::Write(_)) {
            for at in 0..self.pending.len() {
                let other = self.pending[at];
                if matches!(self.tasks[other as usize].step, Step::Write(_) | Step::Append(_)) {
                    self.settle(config, other);
                }
            }
        }
        config[STATE] = self.machine.apply(config[STATE], task.step).expect("only possible moves are listed");
        self.record(task.entry);
        for at in 0..self.pending.len() {
            self.read_if_it_fits(config, self.pending[at]);
        }
    }

    #[inline]
    fn read_if_it_fits(&mut self, config: &mut Config, task: u32) {
        let step = self.tasks[task as usize].step;
        if step.is_read() && self.machine.apply(config[STATE], step).is_some() {
            self.settle(config, task);
        }
    }

    fn settle(&mut self, config: &mut Config, task: u32) {
        if self.flags(config, task) == OWED {
            self.set_flags(config, task, 0);
            self.record(self.tasks[task as usize].entry);
        }
    }

    fn record(&mut self, entry: u32) {
        if let Some(placed) = &mut self.placed {
            placed.push(entry);
        }
    }

    /// The state after a task, unless that contradicts its own answer or makes another one impossible for good.
    fn result(&mut self, config: &Config, task: &Task) -> Option<State> {
        self.machine.arrays.work += 2 + self.pending.len() / 4;
        let spoils = match task.step {
            Step::Enqueue(_) => {
                let later = self.slots.get(self.called).map_or(Operation::OPEN, |slot| slot.later_clear_by);
                later < task.stays_until || self.owed(config).any(|other| other.clears_by < task.stays_until)
            }
            Step::Add(amount) if self.only_grows => {
                self.coming_reads(config).any(|sum| (sum as i64) < config[STATE] as i64 + amount)
            }
            Step::Put(element, _) if self.only_grows => {
                self.coming_reads(config).any(|set| self.machine.arrays.get(set as Array, element) == 0)
            }
            _ => false,
        };
        if spoils { None } else { self.machine.apply(config[STATE], task.step) }
    }

    /// Whether it can matter that a step, which leads to `state`, comes before the target's answer.
    fn can_help(&mut self, config: &Config, step: Step, state: State) -> bool {
        match step {
            Step::Write(_) => self.has_use_for(config, state),
            Step::Append(_) => state != u64::from(UNSEEN) || self.owed(config).any(|task| matches!(task.step, Step::IsNot(_))),
            Step::Add(_) => self.owed(config).any(|task| task.step.is_read()),
            Step::Put(element, _) => {
                self.pending.iter().any(|other| match self.tasks[*other as usize].step {
                    Step::Put(same, _) => same == element && self.tasks[*other as usize].step != step,
                    Step::Has(same, _) => same == element,
                    _ => self.flags(config, *other) == OWED,
                }) || (!self.only_grows && !self.open.is_empty())
            }
            _ => true,
        }
    }

    /// Whether anything but another write can follow a write of `state`.
    fn has_use_for(&mut self, config: &Config, state: State) -> bool {
        let follows = |window: &mut Self, step: Step| {
            window.machine.arrays.work += 1;
            !matches!(step, Step::Write(_))
                && window.machine.apply(state, step).is_some_and(|next| window.machine.has_mismatch || !ends_unseen(step, next))
        };
        let in_window = (0..self.pending.len()).any(|at| {
            let (step, flags) = (self.tasks[self.pending[at] as usize].step, self.flags(config, self.pending[at]));
            (flags == OWED || (flags == 0 && !step.is_read())) && follows(self, step)
        });
        in_window
            || (0..self.open.len())
                .any(|class| follows(self, self.open[class][0].step) && self.next_open(config, class as u32).is_some())
    }

    /// An optional task cannot stand in for a required one, except that a write hides it.
    fn is_first_of_class(&mut self, task: u32, owed: bool) -> bool {
        let offered = &mut self.offered[self.slots[task as usize].class as usize];
        let is_first = offered.0 != self.listings || (owed && !offered.1);
        if is_first {
            *offered = (self.listings, owed || matches!(self.tasks[task as usize].step, Step::Write(_)));
        }
        is_first
    }

    fn next_open(&self, config: &Config, class: u32) -> Option<Task> {
        let used = self.machine.arrays.get(config[USED] as Array, class);
        self.open[class as usize].get(used as usize).filter(|task| task.invoked < self.now()).copied()
    }

    fn owed<'b>(&'b self, config: &'b Config) -> impl Iterator<Item = &'b Task> {
        self.pending.iter().filter(|task| self.flags(config, **task) == OWED).map(|task| &self.tasks[*task as usize])
    }

    /// The states that the owed reads and the next read to be called have returned.
    fn coming_reads<'b>(&'b self, config: &'b Config) -> impl Iterator<Item = State> {
        let next = self.slots.get(self.called).and_then(|slot| self.tasks.get(slot.next_read as usize));
        self.owed(config).chain(next).filter_map(|task| if let Step::Is(state) = task.step { Some(state) } else { None })
    }

    fn flags(&self, config: &Config, task: u32) -> u64 {
        let bit = self.slots[task as usize].bit as usize;
        config[FLAGS + bit / 32] >> (bit % 32 * 2) & 3
    }

    fn set_flags(&self, config: &mut Config, task: u32, flags: u64) {
        let bit = self.slots[task as usize].bit as usize;
        config[FLAGS + bit / 32] ^= (self.flags(config, task) ^ flags) << (bit % 32 * 2);
    }
}

/// Whether a step makes a list or queue end in something that no answer mentions. Other moves are tried first.
fn ends_unseen(step: Step, state: State) -> bool {
    step == Step::Enqueue(UNSEEN) || (matches!(step, Step::Append(_)) && state == u64::from(UNSEEN))
}
