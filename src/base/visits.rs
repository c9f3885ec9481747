//! The number of list items and events that a thread has read, for tests of what a frame or a run costs.

use std::cell::Cell;

thread_local! {
    static VISITS: Cell<usize> = const { Cell::new(0) };
}

pub(crate) fn add(count: usize) {
    VISITS.set(VISITS.get() + count);
}

/// The number of items that a piece of work reads.
pub fn during(work: impl FnOnce()) -> usize {
    let before = VISITS.get();
    work();
    VISITS.get() - before
}
