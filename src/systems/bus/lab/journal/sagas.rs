//! The committed steps of all sagas, with their times. No verdict depends on it.

use crate::core::jobs::{Job, Step};
use crate::core::table::Table;
use netsplit_base::Chunked;

#[derive(Clone, Debug, Default)]
pub(crate) struct Journal {
    pub(crate) orders: Table<Progress>,
    /// The totals after each step and compensation, oldest first.
    totals: Chunked<Totals>,
    /// For each step, the last time at which its participant lost its disk, or 0.
    wiped_us: [u64; Job::STEPS.len()],
}

/// The balances of all orders from a moment onward.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Totals {
    pub(crate) at_us: u64,
    /// The items that are reserved or shipped.
    pub(crate) taken: i64,
    /// The dollars charged, less the refunds.
    pub(crate) charged: i64,
}

/// The saga of one order.
#[derive(Clone, Debug, Default)]
pub(crate) struct Progress {
    /// Its transactions, oldest first. Repetitions are counted with the first one.
    pub(crate) commits: Vec<Commit>,
    /// The time at which the orchestrator stopped waiting for a step.
    pub(crate) timed_out_us: Option<u64>,
    /// The periods in which some of its steps are in effect, but not all. The last may have no end yet.
    pub(crate) half_done_us: Vec<(u64, Option<u64>)>,
}

/// A participant's transaction on its disk.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Commit {
    pub(crate) at_us: u64,
    /// An index into [`Job::STEPS`].
    pub(crate) step: usize,
    pub(crate) result: Step,
    pub(crate) times: u32,
}

impl Progress {
    pub(crate) fn find(&self, step: usize, result: Step) -> Option<&Commit> {
        self.commits.iter().find(|commit| (commit.step, commit.result) == (step, result))
    }

    /// The number of steps that were done more often than undone.
    pub(crate) fn in_effect(&self) -> usize {
        let times = |step, result| self.find(step, result).map_or(0, |commit| commit.times);
        (0..Job::STEPS.len()).filter(|step| times(*step, Step::Done) > times(*step, Step::Undone)).count()
    }

    fn enter(&mut self, at_us: u64, step: usize, result: Step) {
        match self.commits.iter_mut().find(|commit| (commit.step, commit.result) == (step, result)) {
            Some(commit) => commit.times += 1,
            None => self.commits.push(Commit { at_us, step, result, times: 1 }),
        }
        let is_half_done = (1..Job::STEPS.len()).contains(&self.in_effect());
        match self.half_done_us.last_mut() {
            Some((_, end @ None)) => *end = (!is_half_done).then_some(at_us),
            _ => self.half_done_us.extend(is_half_done.then_some((at_us, None))),
        }
    }
}

impl Journal {
    /// Enters a participant's result for an order with this price.
    pub(crate) fn enter(&mut self, at_us: u64, order: u32, dollars: u32, step: usize, result: Step) {
        self.orders.row(order).enter(at_us, step, result);
        let mut totals = Totals { at_us, ..self.totals_at(at_us) };
        match (Job::STEPS[step], result) {
            (Job::Stock, Step::Done) => totals.taken += 1,
            (Job::Stock, Step::Undone) => totals.taken -= 1,
            (Job::Payment, Step::Done) => totals.charged += i64::from(dollars),
            (Job::Payment, Step::Undone) => totals.charged -= i64::from(dollars),
            _ => return,
        }
        self.totals.push(totals);
    }

    /// Resets the balance of a participant that has lost its disk.
    pub(crate) fn wipe(&mut self, at_us: u64, step: usize) {
        self.wiped_us[step] = at_us;
        let totals = Totals { at_us, ..self.totals_at(at_us) };
        match Job::STEPS[step] {
            Job::Stock => self.totals.push(Totals { taken: 0, ..totals }),
            Job::Payment => self.totals.push(Totals { charged: 0, ..totals }),
            _ => {}
        }
    }

    /// The time at which a lost disk erased the last visible step of an order, if one did.
    pub(crate) fn erased_us(&self, progress: &Progress) -> Option<u64> {
        let remains = |commit: &&Commit| commit.result == Step::Done && progress.find(commit.step, Step::Undone).is_none();
        let erased =
            |commit: &Commit| Some(self.wiped_us[commit.step]).filter(|at_us| *at_us > commit.at_us && commit.times == 1);
        progress.commits.iter().filter(remains).map(erased).collect::<Option<Vec<_>>>()?.into_iter().max()
    }

    /// The totals after all transactions up to and including this time.
    pub(crate) fn totals_at(&self, at_us: u64) -> Totals {
        let count = self.totals.partition_point(|totals| totals.at_us <= at_us);
        count.checked_sub(1).map(|last| self.totals[last]).unwrap_or_default()
    }
}
