//! When and where the events of the user's code can occur, and which of them each check judges.

use netsplit_toolkit::event_kinds::{EventKinds, REPLY};

pub(super) const EVENT_KINDS: EventKinds = EventKinds {
    of_clients: "final-reads gives-up",
    of_all: "test-ends",
    subjects: &[("reply-shape echoed distinct-ids one-holder rising-tokens", REPLY)],
    ..EventKinds::NONE
};
