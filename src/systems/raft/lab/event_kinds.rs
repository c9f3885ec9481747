//! When and where the events of Raft can occur, and which of them each check judges.

use netsplit_contract::requirements::Condition::{Above, Is};
use netsplit_toolkit::event_kinds::EventKinds;

const SNAPSHOTS: &str =
    "takes-snapshot loads-snapshot sends-snapshot abandons-snapshot receives-chunk installs-snapshot* ignores-old-snapshot";
const MEMBERS: &str = "adds-learners aims-at caught-up catches-up-again aborts-change promotes removes enters-joint \
                       leaves-joint counts-joint-vote steps-down-removed";
const TRANSFER: &str = "begins-transfer redirects-in-transfer sends-timeout-now takes-over ignores-timeout-now abandons-transfer";

pub(super) const EVENT_KINDS: EventKinds = EventKinds {
    needs: &[
        ("times-out-pre asks-again-pre wins-pre-vote grants-pre-vote pre-vote-*", &[Is("pre_vote", 1)]),
        ("steps-down-quorum", &[Is("check_quorum", 1)]),
        ("batches appends-batch", &[Is("batch_commands", 1)]),
        (
            "asks-read-index notes-read-index confirms-leadership read-waits answers-read drops-read ignores-read-index",
            &[Above("reads", 0)],
        ),
        ("asks-read-index ignores-read-index", &[Is("follower_reads", 1)]),
        ("reads-by-lease vote-refused-lease", &[Is("reads", 2)]),
        (SNAPSHOTS, &[Above("snapshot_entries", 0)]),
        (MEMBERS, &[]),
        (TRANSFER, &[]),
    ],
    actions: &[
        (SNAPSHOTS, "take-snapshot"),
        (MEMBERS, "add-server add-learner remove-server replace-server set-voters"),
        (TRANSFER, "transfer-leadership remove-server replace-server set-voters"),
    ],
    of_clients: "client-*",
    of_all: "ignores-foreign",
    subjects: &[
        ("election-safety leader-append-only log-matching", "becomes-leader"),
        ("monotonic-term", "times-out* adopts-term"),
        ("*", "commits learns-commit"),
    ],
};
