//! When and where the events of PBFT can occur, and which of them each check judges.

use netsplit_toolkit::event_kinds::{EventKinds, REQUEST};

pub(super) const EVENT_KINDS: EventKinds = EventKinds {
    of_clients: "client-*",
    subjects: &[("true-replies", "client-accepts"), ("same-order requested-once", "executes learns"), ("*", REQUEST)],
    ..EventKinds::NONE
};
