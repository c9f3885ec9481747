//! When and where the events of the clocks can occur, and which of them each check judges.

use super::DEFAULT_CLOCKS;
use netsplit_contract::requirements::Condition::Is;
use netsplit_toolkit::event_kinds::EventKinds;

pub(super) const EVENT_KINDS: EventKinds = EventKinds {
    needs: &[
        (
            "begins* acts sends receives defers no-such-process",
            &[Is("lamport", 1), Is("vector", 1), Is("hybrid", 1), Is("itc", 1), DEFAULT_CLOCKS],
        ),
        ("has-share owns-nothing asks-to-join gives-share joins leaves takes-over ignores-share", &[Is("itc", 1)]),
        ("pulled-ahead refuses-time", &[Is("hybrid", 1)]),
        ("broadcasts delivers keeps-silent holds-back sends-again collects", &[Is("broadcast", 1)]),
        ("stores merges conflict reads too-many-siblings", &[Is("versions", 1)]),
        ("waits commits", &[Is("truetime", 1)]),
        ("asks-time sets-offset keeps-offset", &[Is("sync", 1)]),
    ],
    of_clients: "client-*",
    of_all: "ignores-foreign",
    subjects: &[
        ("identities", "gives-share joins leaves"),
        ("causal-delivery delivery", "delivers holds-back"),
        ("stability", "collects"),
        ("siblings", "stores"),
        ("external-consistency interval", "waits commits"),
        ("offset-bound", "sets-offset"),
        ("*", "acts sends receives"),
    ],
    ..EventKinds::NONE
};
