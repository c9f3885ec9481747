//! The settings without which the notes of the calls cannot occur.

use super::SETTINGS;
use super::core::notes;
use netsplit_contract::requirements::Condition::{Above, Is};
use netsplit_toolkit::note_needs::{self, NoteNeed};

pub(super) static ALL: &[NoteNeed] = &[
    NoteNeed::of(&[&notes::HAS_NO_BUDGET, &notes::HAS_NO_BUDGET_TO_HEDGE], &[Above("budget_capacity_mtok", 0)]),
    NoteNeed::of(&[&notes::HEDGES, &notes::HAS_NO_BUDGET_TO_HEDGE], &[Above("hedge_us", 0), Above("hedge_percentile", 0)]),
    NoteNeed::of(
        &[&notes::BREAKER_OPENS, &notes::BREAKER_HALF_OPENS, &notes::BREAKER_REOPENS, &notes::BREAKER_CLOSES, &notes::KEEPS_BACK],
        &[Above("breaker_percent", 0)],
    ),
    NoteNeed::of(&[&notes::JOINS_CALL, &notes::SHARES], &[Is("collapse", 1)]),
    NoteNeed::of(&[&notes::IS_HELD], &[Is("adaptive", 1)]),
    NoteNeed::of(&[&notes::SHEDS], &[Is("queue", 2)]),
    NoteNeed::of(&[&notes::PASSES_ON], &[Above("tiers", 1)]),
];

const _: () = note_needs::check(ALL, SETTINGS, &[]);
