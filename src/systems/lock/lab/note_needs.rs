//! The settings without which the notes of the locks cannot occur.

use super::SETTINGS;
use super::core::notes;
use netsplit_contract::requirements::Condition::{Above, Is};
use netsplit_toolkit::note_needs::{self, NoteNeed};

pub(super) static ALL: &[NoteNeed] = &[
    NoteNeed::of(
        &[
            &notes::STORES,
            &notes::REFUSES,
            &notes::REMOVES,
            &notes::LETS_LIVE,
            &notes::CANNOT_EXTEND,
            &notes::RAISES,
            &notes::STAYS_AWAY,
            &notes::STAYS_SILENT,
            &notes::HAS_LOST_FENCES,
            &notes::HAS_FORGOTTEN,
            &notes::COMES_BACK,
            &notes::ASKS,
            &notes::HAS_MAJORITY,
            &notes::TOO_LATE,
            &notes::FAILS,
            &notes::ASKS_TO_EXTEND,
            &notes::MAY_NOT_EXTEND,
            &notes::EXTENDED,
            &notes::NOT_EXTENDED,
        ],
        &[Is("raft", 0)],
    ),
    NoteNeed::of(netsplit_raft::core::notes::basic(), &[Is("raft", 1)]),
    NoteNeed::of(
        &[
            &notes::QUEUES,
            &notes::WAITS,
            &notes::WAITS_FOR_DELAY,
            &notes::LOOKS_AGAIN,
            &notes::LIVES_ON,
            &notes::LEASE_LOST,
            &notes::LEASE_OVER,
            &notes::END_UNKNOWN,
            &notes::ONLY_SHARES,
            &notes::RESTARTS_LEASES,
            &notes::RESTARTS_LOGGED_LEASES,
            &notes::EXPIRES,
            &notes::UNDELAYS,
            &notes::WAKES,
        ],
        &[Is("raft", 1)],
    ),
    NoteNeed::of(&[&notes::WAITS_FOR_DELAY, &notes::UNDELAYS], &[Above("lock_delay_us", 0)]),
    NoteNeed::of(
        &[&notes::ACCEPTS_SHOWN, &notes::ASKS_ABOUT, &notes::REFUSES_SHOWN, &notes::REFUSES_UNPROVED, &notes::WRITES_SHOWING],
        &[Is("sequencers", 1)],
    ),
    NoteNeed::of(&[&notes::REJECTS], &[Is("fencing", 1)]),
];

const _: () = note_needs::check(ALL, SETTINGS, &[]);
