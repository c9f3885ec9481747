//! The number of list items and events that a thread has read, for tests of what a frame or a run costs. It counts only with
//! `SELF_CHECKS`.

use std::cell::Cell;

thread_local! {
    static VISITS: Cell<usize> = const { Cell::new(0) };
    static PAST_VISITS: Cell<usize> = const { Cell::new(0) };
}

/// Counts reads of the present state, such as the messages in flight.
#[inline]
pub fn add(count: usize) {
    if super::SELF_CHECKS {
        VISITS.set(VISITS.get().wrapping_add(count));
    }
}

/// Counts reads of the trace and of journals.
#[inline]
pub fn add_past(count: usize) {
    if super::SELF_CHECKS {
        PAST_VISITS.set(PAST_VISITS.get().wrapping_add(count));
    }
}

/// The number of items of the present state that a piece of work reads.
pub fn during(work: impl FnOnce()) -> usize {
    let before = VISITS.get();
    work();
    VISITS.get() - before
}

/// Like [`during`], with the items of the past.
pub fn with_past(work: impl FnOnce()) -> usize {
    let before = PAST_VISITS.get();
    during(work) + PAST_VISITS.get() - before
}
