//! The settings without which the notes of the regions cannot occur.

use super::core::config::Mode;
use super::core::notes;
use super::setup::SETTINGS;
use super::show::labels;
use netsplit_contract::requirements::Condition::{self, Above, Is};
use netsplit_store::core::ap::Conflicts;
use netsplit_toolkit::note_needs::{self, NoteNeed};

const MULTI_ACTIVE: Condition = Is("mode", Mode::MultiActive as i64);
const STRONG: Condition = Is("mode", Mode::Strong as i64);
const ONE_WRITER: Condition = Is("mode", Mode::OneWriter as i64);
const HOME_REGION: Condition = Is("mode", Mode::HomeRegion as i64);

pub(super) static ALL: &[NoteNeed] = &[
    NoteNeed::of(
        &[
            &notes::WRITES,
            &notes::DISCARDS_LOCAL,
            &notes::DISCARDS,
            &notes::USES_CACHE,
            &notes::LACKS_SESSION,
            &notes::APPLIES,
            &notes::REPLACES,
            &notes::REPLACES_NOT_LATER,
            &notes::KEEPS_SIBLINGS,
            &notes::RESENDS,
            &notes::DROPS_BACKLOG,
            &notes::CAUGHT_UP,
        ],
        &[MULTI_ACTIVE, ONE_WRITER, HOME_REGION],
    ),
    NoteNeed::of(&[&notes::FORWARDS], &[STRONG, ONE_WRITER, HOME_REGION]),
    NoteNeed::of(netsplit_raft::core::notes::basic(), &[STRONG]),
    NoteNeed::of(
        &[
            &notes::PREPARES,
            &notes::BECOMES_WRITER,
            &notes::STOPS_WRITES,
            &notes::STEPS_DOWN,
            &notes::REBUILDS,
            &notes::FAILS_OVER,
            &notes::STARTS_SWITCHOVER,
            &notes::ENDS_SWITCHOVER,
            &notes::CANCELS_SWITCHOVER,
            &notes::IS_WRITER,
        ],
        &[ONE_WRITER],
    ),
    NoteNeed::of(&[&notes::LACKS_SESSION], &[Is("sessions", 1)]),
    NoteNeed::of(&[&notes::USES_CACHE], &[Above("cache_us", 0)]),
    NoteNeed::of(
        &[&notes::KEEPS_SIBLINGS, &notes::READS_SIBLINGS],
        &[Is("conflicts", Conflicts::Siblings as i64), Is("conflicts", Conflicts::Crdt as i64)],
    ),
    NoteNeed::of(labels::ALL, &[]),
];

const _: () = note_needs::check(ALL, SETTINGS, &[]);
