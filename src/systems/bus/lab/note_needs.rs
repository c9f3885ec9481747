//! The settings and actions without which the notes of the event bus cannot occur.

use super::core::notes;
use super::setup::{HAS_SAGA, SETTINGS};
use netsplit_contract::requirements::Condition::{Is, Own};
use netsplit_toolkit::note_needs::{self, NoteNeed};

pub(super) static ALL: &[NoteNeed] = &[
    NoteNeed::of(
        &[
            &notes::REFUSED_IN_SAGA,
            &notes::RESERVES,
            &notes::HAS_NO_STOCK,
            &notes::RELEASES,
            &notes::DECLINES,
            &notes::REFUNDS,
            &notes::CANNOT_SHIP,
            &notes::LEAVES_MARK,
            &notes::FINDS_MARK,
            &notes::STARTS_SAGA,
            &notes::ASKS_PAYMENT,
            &notes::ASKS_SHIPPING,
            &notes::ASKS_REFUND,
            &notes::ASKS_RELEASE,
            &notes::ENDS_DONE,
            &notes::ENDS_UNDONE,
            &notes::TIMES_OUT,
            &notes::ASSUMES_REFUSAL,
        ],
        &[Own(&HAS_SAGA)],
    ),
    NoteNeed::of(&[&notes::SKIPS], &[Is("inbox", 1)]),
    NoteNeed::of(&[&notes::KEEPS_STATUS], &[Is("versions", 1)]),
    NoteNeed::of(&[&notes::REPLAYS, &notes::NOTHING_TO_REPLAY], &[]).or_after(&["replay", "replay-to"]),
    NoteNeed::of(&[&notes::REDRIVES, &notes::NOTHING_TO_REDRIVE], &[]).or_after(&["redrive"]),
];

const _: () = note_needs::check(ALL, SETTINGS, super::requests::ACTIONS);
