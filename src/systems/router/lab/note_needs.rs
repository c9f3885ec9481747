//! The settings without which the notes of DNS routing cannot occur.

use super::core::notes;
use super::core::policy::Policy;
use super::setup::SETTINGS;
use netsplit_contract::requirements::Condition::Is;
use netsplit_toolkit::note_needs::{self, NoteNeed};

pub(super) static ALL: &[NoteNeed] = &[NoteNeed::of(&[&notes::WEIGHS], &[Is("policy", Policy::Weighted as i64)])];

const _: () = note_needs::check(ALL, SETTINGS, &[]);
