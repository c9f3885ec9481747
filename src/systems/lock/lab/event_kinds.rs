//! When and where the events of the locks can occur, and which of them each check judges.

use netsplit_contract::requirements::Condition::{Above, Is};
use netsplit_toolkit::event_kinds::EventKinds;

pub(super) const EVENT_KINDS: EventKinds = EventKinds {
    needs: &[
        (
            "stores refuses removes lets-live cannot-extend raises stays-* has-lost-fences has-forgotten comes-back asks \
             has-majority too-late fails asks-to-extend may-not-extend extended not-extended",
            &[Is("raft", 0)],
        ),
        (
            "raft.* queues waits* looks-again lives-on lease-* end-unknown only-shares restarts-* expires undelays wakes",
            &[Is("raft", 1)],
        ),
        ("waits-for-delay undelays", &[Above("lock_delay_us", 0)]),
        ("accepts-shown asks-about refuses-shown refuses-unproved writes-showing", &[Is("sequencers", 1)]),
        ("rejects", &[Is("fencing", 1)]),
    ],
    of_clients: "asks has-majority has-too-many too-late fails gives-up holds* asks-to-extend may-not-extend extended \
                 not-extended is-over release* write* queues waits* looks-again lives-on lease-* end-unknown only-shares \
                 cancels-job works-on raft.client-*",
    of_all: "ignores-foreign raft.ignores-foreign",
    subjects: &[
        ("exclusion-by-belief covered-belief valid-grant queue-order", "holds"),
        ("exclusion-by-effect holder-served valid-sequencer", "accepts* rejects refuses-shown refuses-unproved"),
        ("own-release", "releases removes lets-live"),
        ("clean-failure no-livelock", "fails too-late"),
        ("bounded-extension", "asks-to-extend"),
        ("one-woken", "waits*"),
        ("*", "asks queues"),
    ],
    ..EventKinds::NONE
};
