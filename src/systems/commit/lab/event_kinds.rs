//! When and where the events of two-phase commit can occur, and which of them each check judges.

use netsplit_contract::requirements::Condition::Is;
use netsplit_toolkit::event_kinds::EventKinds;

pub(super) const EVENT_KINDS: EventKinds = EventKinds {
    needs: &[("asks-peers aborts-unvoted stays-in-doubt", &[Is("ask_peers", 1)])],
    of_clients: "requests told-* gives-up",
    subjects: &[("doubt-ends", "votes-yes"), ("true-outcome", "told-*"), ("*", "starts")],
    ..EventKinds::NONE
};
