//! The settings without which the notes of the clocks cannot occur.

use super::core::notes;
use super::{DEFAULT_CLOCKS, SETTINGS};
use netsplit_contract::requirements::Condition::Is;
use netsplit_toolkit::note_needs::{self, NoteNeed};

pub(super) static ALL: &[NoteNeed] = &[
    NoteNeed::of(
        &[
            &notes::BEGINS,
            &notes::BEGINS_AGAIN,
            &notes::BEGINS_EMPTY,
            &notes::BEGINS_DAMAGED,
            &notes::ACTS,
            &notes::SENDS,
            &notes::RECEIVES,
            &notes::DEFERS,
            &notes::NO_SUCH_PROCESS,
        ],
        &[Is("lamport", 1), Is("vector", 1), Is("hybrid", 1), Is("itc", 1), DEFAULT_CLOCKS],
    ),
    NoteNeed::of(
        &[
            &notes::HAS_SHARE,
            &notes::OWNS_NOTHING,
            &notes::ASKS_TO_JOIN,
            &notes::GIVES_SHARE,
            &notes::JOINS,
            &notes::LEAVES,
            &notes::TAKES_OVER,
            &notes::IGNORES_SHARE,
        ],
        &[Is("itc", 1)],
    ),
    NoteNeed::of(&[&notes::PULLED_AHEAD, &notes::REFUSES_TIME], &[Is("hybrid", 1)]),
    NoteNeed::of(
        &[&notes::BROADCASTS, &notes::DELIVERS, &notes::KEEPS_SILENT, &notes::HOLDS_BACK, &notes::SENDS_AGAIN, &notes::COLLECTS],
        &[Is("broadcast", 1)],
    ),
    NoteNeed::of(
        &[&notes::STORES, &notes::MERGES, &notes::CONFLICT, &notes::READS, &notes::TOO_MANY_SIBLINGS],
        &[Is("versions", 1)],
    ),
    NoteNeed::of(&[&notes::WAITS, &notes::COMMITS], &[Is("truetime", 1)]),
    NoteNeed::of(&[&notes::ASKS_TIME, &notes::SETS_OFFSET, &notes::KEEPS_OFFSET], &[Is("sync", 1)]),
];

const _: () = note_needs::check(ALL, SETTINGS, &[]);
