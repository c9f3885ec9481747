//! When and where the events of the regions can occur, and which of them each check judges.

use super::core::config::Mode;
use netsplit_contract::requirements::Condition::{self, Above, Is};
use netsplit_store::core::ap::Conflicts;
use netsplit_toolkit::event_kinds::EventKinds;

const MULTI_ACTIVE: Condition = Is("mode", Mode::MultiActive as i64);
const STRONG: Condition = Is("mode", Mode::Strong as i64);
const ONE_WRITER: Condition = Is("mode", Mode::OneWriter as i64);
const HOME_REGION: Condition = Is("mode", Mode::HomeRegion as i64);

pub(super) const EVENT_KINDS: EventKinds = EventKinds {
    needs: &[
        (
            "writes discards* uses-cache lacks-session applies replaces* keeps-siblings resends drops-backlog caught-up",
            &[MULTI_ACTIVE, ONE_WRITER, HOME_REGION],
        ),
        ("forwards", &[STRONG, ONE_WRITER, HOME_REGION]),
        ("raft.*", &[STRONG]),
        (
            "prepares becomes-writer stops-writes steps-down rebuilds fails-over starts-switchover ends-switchover \
             cancels-switchover is-writer",
            &[ONE_WRITER],
        ),
        ("lacks-session", &[Is("sessions", 1)]),
        ("uses-cache", &[Above("cache_us", 0)]),
        (
            "keeps-siblings reads-siblings",
            &[Is("conflicts", Conflicts::Siblings as i64), Is("conflicts", Conflicts::Crdt as i64)],
        ),
        ("label.*", &[]),
    ],
    of_clients: "requests acknowledged condition-fails reads* write-unknown request-fails moves",
    subjects: &[("session-reads", "reads*"), ("*", "writes acknowledged")],
    ..EventKinds::NONE
};
