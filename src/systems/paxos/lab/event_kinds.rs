//! When and where the events of Paxos can occur, and which of them each check judges.

use super::core::config::Mode;
use netsplit_contract::requirements::Condition::{self, Above, Is};
use netsplit_toolkit::event_kinds::{EventKinds, REQUEST};

const SINGLE: Condition = Is("mode", Mode::Single as i64);
const MULTI: Condition = Is("mode", Mode::Multi as i64);

pub(super) const EVENT_KINDS: EventKinds = EventKinds {
    needs: &[
        (
            "prepares joins too-many cannot-propose proposes-own adopts* ignores-vote passes-over counts-vote learns is-* \
             ballot-times-out",
            &[SINGLE],
        ),
        (
            "raft.* promises-and-reports-slots votes-in-* campaigns leads proposes-again proposes-command fills-holes \
             leaves-holes steps-down follows executes skips-repeated replies ignores-repeated redirects knows-no-leader \
             rejects-heartbeat learns-slots fetches catches-up slot-chosen chosen-out-of-order resends",
            &[MULTI],
        ),
        ("is-told", &[Above("learners", 0)]),
        ("label.*", &[]),
    ],
    of_clients: "prepares joins too-many cannot-propose proposes-own adopts* ignores-vote passes-over counts-vote learns \
                 is-preempted ballot-times-out raft.*",
    of_all: "counts-promise ignores-late cannot-write",
    subjects: &[
        ("promises-kept", "promises*"),
        ("equal-prefixes", "executes"),
        ("paxos-progress", REQUEST),
        ("*", "votes* proposes*"),
    ],
    ..EventKinds::NONE
};
