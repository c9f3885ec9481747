//! The settings and actions without which the notes of Raft cannot occur.

use super::SETTINGS;
use super::core::notes;
use netsplit_contract::requirements::Condition::{Above, Is};
use netsplit_toolkit::note_needs::{self, NoteNeed};

pub(super) static ALL: &[NoteNeed] = &[
    NoteNeed::of(
        &[
            &notes::TIMES_OUT_PRE,
            &notes::ASKS_AGAIN_PRE,
            &notes::WINS_PRE_VOTE,
            &notes::GRANTS_PRE_VOTE,
            &notes::PRE_VOTE_REFUSED_LOG,
            &notes::PRE_VOTE_REFUSED_LEADER,
            &notes::PRE_VOTE_REFUSED_TERM,
        ],
        &[Is("pre_vote", 1)],
    ),
    NoteNeed::of(&[&notes::STEPS_DOWN_QUORUM], &[Is("check_quorum", 1)]),
    NoteNeed::of(&[&notes::BATCHES, &notes::APPENDS_BATCH], &[Is("batch_commands", 1)]),
    NoteNeed::of(
        &[
            &notes::ASKS_READ_INDEX,
            &notes::NOTES_READ_INDEX,
            &notes::CONFIRMS_LEADERSHIP,
            &notes::READ_WAITS,
            &notes::ANSWERS_READ,
            &notes::DROPS_READ,
            &notes::IGNORES_READ_INDEX,
        ],
        &[Above("reads", 0)],
    ),
    NoteNeed::of(&[&notes::ASKS_READ_INDEX, &notes::IGNORES_READ_INDEX], &[Is("follower_reads", 1)]),
    NoteNeed::of(&[&notes::READS_BY_LEASE, &notes::VOTE_REFUSED_LEASE], &[Is("reads", 2)]),
    NoteNeed::of(
        &[
            &notes::TAKES_SNAPSHOT,
            &notes::LOADS_SNAPSHOT,
            &notes::SENDS_SNAPSHOT,
            &notes::ABANDONS_SNAPSHOT,
            &notes::RECEIVES_CHUNK,
            &notes::INSTALLS_SNAPSHOT,
            &notes::INSTALLS_SNAPSHOT_KEEPS_LOG,
            &notes::IGNORES_OLD_SNAPSHOT,
        ],
        &[Above("snapshot_entries", 0)],
    )
    .or_after(&["take-snapshot"]),
    NoteNeed::of(
        &[
            &notes::ADDS_LEARNERS,
            &notes::AIMS_AT,
            &notes::CAUGHT_UP,
            &notes::CATCHES_UP_AGAIN,
            &notes::ABORTS_CHANGE,
            &notes::PROMOTES,
            &notes::REMOVES,
            &notes::ENTERS_JOINT,
            &notes::LEAVES_JOINT,
            &notes::COUNTS_JOINT_VOTE,
            &notes::STEPS_DOWN_REMOVED,
        ],
        &[],
    )
    .or_after(&["add-server", "add-learner", "remove-server", "replace-server", "set-voters"]),
    NoteNeed::of(
        &[
            &notes::BEGINS_TRANSFER,
            &notes::REDIRECTS_IN_TRANSFER,
            &notes::SENDS_TIMEOUT_NOW,
            &notes::TAKES_OVER,
            &notes::IGNORES_TIMEOUT_NOW,
            &notes::ABANDONS_TRANSFER,
        ],
        &[],
    )
    .or_after(&["transfer-leadership", "remove-server", "replace-server", "set-voters"]),
];

const _: () = note_needs::check(ALL, SETTINGS, super::actions::VERBS);
