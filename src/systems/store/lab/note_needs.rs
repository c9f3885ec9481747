//! The settings without which the notes of the stores cannot occur.

use super::core::config::Mode;
use super::core::{ap, cp};
use super::setup::SETTINGS;
use netsplit_contract::requirements::Condition::{BelowServers, Is};
use netsplit_toolkit::note_needs::{self, NoteNeed};

pub(super) static ALL: &[NoteNeed] = &[
    NoteNeed::of(cp::notes::ALL, &[Is("mode", Mode::Cp as i64)]),
    NoteNeed::of(ap::notes::ALL, &[Is("mode", Mode::Ap as i64)]),
    NoteNeed::of(&[&ap::notes::KEEPS_HINT, &ap::notes::HANDS_OFF], &[Is("sloppy", 1)]),
    NoteNeed::of(
        &[&ap::notes::KEEPS_HINT, &ap::notes::HANDS_OFF, &ap::notes::LOOKS_FOR_HOME, &ap::notes::FORWARDS],
        &[BelowServers("n")],
    ),
    NoteNeed::of(&[&ap::notes::READ_REPAIR], &[Is("read_repair", 1)]),
    NoteNeed::of(&[&ap::notes::WAITS], &[Is("sessions", 1)]),
];

const _: () = note_needs::check(ALL, SETTINGS, &[]);
