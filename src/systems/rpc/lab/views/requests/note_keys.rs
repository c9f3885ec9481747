//! The keys of the notes that this view reads. They are constants, because a pattern cannot name a note's static.

use crate::core::notes;

/// Declares a constant with the key of each note, under the note's name.
macro_rules! keys_of {
    ($($name:ident),+ $(,)?) => { $(pub(super) const $name: &str = notes::$name.key;)+ };
}

keys_of! {
    ASKS, BACKS_OFF, BREAKER_HALF_OPENS, BREAKER_OPENS, BREAKER_REOPENS, CHARGES, DROPS, FAILS, FORGETS, GIVES_UP, HAS_CHANGED,
    HAS_FORGOTTEN, HAS_NO_BUDGET, HEARS_NOTHING, HEARS_OF_CHANGE, HEARS_TOO_LATE, HEDGES, IS_AT_IT, IS_HELD, IS_REFUSED,
    IS_TURNED_AWAY, JOINS, JOINS_CALL, KEEPS_BACK, NOTHING_TO_REDRIVE, PASSES_ON, QUEUES, READS, REDRIVES, REFUSES,
    REFUSES_PAYLOAD, REPLAYS, SETS_ASIDE, STARTS, STARTS_LATE, STAYS_ASIDE, STAYS_AWAY, STOPS, SUCCEEDS, TIMES_OUT, TURNS_AWAY,
    WORK_FAILS,
}
