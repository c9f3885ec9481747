//! When and where the events of HotStuff can occur, and which of them each check judges.

use netsplit_toolkit::event_kinds::{EventKinds, REQUEST};

pub(super) const EVENT_KINDS: EventKinds = EventKinds {
    of_clients: "pbft.client-*",
    subjects: &[
        ("true-replies", "pbft.client-accepts"),
        ("requested-once", "executes"),
        ("same-order", "executes commits-empty"),
        ("bft-progress", REQUEST),
        ("*", "proposes*"),
    ],
    ..EventKinds::NONE
};
