//! The settings without which the notes of two-phase commit cannot occur.

use super::SETTINGS;
use super::core::notes;
use netsplit_contract::requirements::Condition::Is;
use netsplit_toolkit::note_needs::{self, NoteNeed};

pub(super) static ALL: &[NoteNeed] =
    &[NoteNeed::of(&[&notes::ASKS_PEERS, &notes::ABORTS_UNVOTED, &notes::STAYS_IN_DOUBT], &[Is("ask_peers", 1)])];

const _: () = note_needs::check(ALL, SETTINGS, &[]);
