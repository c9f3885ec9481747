//! When and where the events of the event bus can occur, and which of them each check judges.

use super::setup::HAS_SAGA;
use netsplit_contract::requirements::Condition::{Is, Own};
use netsplit_toolkit::event_kinds::EventKinds;

pub(super) const EVENT_KINDS: EventKinds = EventKinds {
    needs: &[
        (
            "refused-in-saga reserves has-no-stock releases declines refunds cannot-ship leaves-mark finds-mark \
             starts-saga asks-* ends-done ends-undone times-out assumes-refusal",
            &[Own(&HAS_SAGA)],
        ),
        ("skips", &[Is("inbox", 1)]),
        ("keeps-status", &[Is("versions", 1)]),
        ("replays nothing-to-replay redrives nothing-to-redrive", &[]),
    ],
    actions: &[("replays nothing-to-replay", "replay replay-to"), ("redrives nothing-to-redrive", "redrive")],
    of_clients: "places cancels confirmed refused* gives-up",
    subjects: &[
        ("saved-is-published", "saves-* publishes*"),
        ("replay-is-harmless", "replays"),
        ("all-or-nothing step-once books-balance", "starts-saga reserves has-no-stock"),
        ("undone-was-done", "releases refunds leaves-mark"),
        ("deleted-is-handled", "deletes"),
        ("one-effect group-order newest-status", "receives"),
        ("*", "matches*"),
    ],
    ..EventKinds::NONE
};
