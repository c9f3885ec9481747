//! The settings without which the notes of Paxos cannot occur.

use super::core::config::Mode;
use super::core::notes;
use super::labels;
use super::setup::SETTINGS;
use netsplit_contract::requirements::Condition::{self, Above, Is};
use netsplit_toolkit::note_needs::{self, NoteNeed};

const SINGLE: Condition = Is("mode", Mode::Single as i64);
const MULTI: Condition = Is("mode", Mode::Multi as i64);

pub(super) static ALL: &[NoteNeed] = &[
    NoteNeed::of(
        &[
            &notes::PREPARES,
            &notes::JOINS,
            &notes::TOO_MANY,
            &notes::CANNOT_PROPOSE,
            &notes::PROPOSES_OWN,
            &notes::ADOPTS,
            &notes::ADOPTS_SAME,
            &notes::IGNORES_VOTE,
            &notes::PASSES_OVER,
            &notes::COUNTS_VOTE,
            &notes::LEARNS,
            &notes::IS_TOLD,
            &notes::IS_PREEMPTED,
            &notes::BALLOT_TIMES_OUT,
        ],
        &[SINGLE],
    ),
    NoteNeed::of(super::core::client::NOTES, &[MULTI]),
    NoteNeed::of(
        &[
            &notes::PROMISES_AND_REPORTS_SLOTS,
            &notes::VOTES_IN_SLOT,
            &notes::VOTES_IN_SLOTS,
            &notes::CAMPAIGNS,
            &notes::LEADS,
            &notes::PROPOSES_AGAIN,
            &notes::PROPOSES_COMMAND,
            &notes::FILLS_HOLES,
            &notes::LEAVES_HOLES,
            &notes::STEPS_DOWN,
            &notes::FOLLOWS,
            &notes::EXECUTES,
            &notes::SKIPS_REPEATED,
            &notes::REPLIES,
            &notes::IGNORES_REPEATED,
            &notes::REDIRECTS,
            &notes::KNOWS_NO_LEADER,
            &notes::REJECTS_HEARTBEAT,
            &notes::LEARNS_SLOTS,
            &notes::FETCHES,
            &notes::CATCHES_UP,
            &notes::SLOT_CHOSEN,
            &notes::CHOSEN_OUT_OF_ORDER,
            &notes::RESENDS,
        ],
        &[MULTI],
    ),
    NoteNeed::of(&[&notes::IS_TOLD], &[Above("learners", 0)]),
    NoteNeed::of(labels::ALL, &[]),
];

const _: () = note_needs::check(ALL, SETTINGS, &[]);
