//! When and where the events of DNS routing can occur, and which of them each check judges.

use super::core::policy::Policy;
use netsplit_contract::requirements::Condition::Is;
use netsplit_toolkit::event_kinds::{EventKinds, REPLY};

pub(super) const EVENT_KINDS: EventKinds = EventKinds {
    needs: &[("weighs", &[Is("policy", Policy::Weighted as i64)])],
    of_clients: "move leave get-no-reply avoid have-no-address pays* payment-* has-paid change-unknown",
    subjects: &[("charged-once", "charges"), ("answers-by-policy cached-for-ttl", REPLY)],
    ..EventKinds::NONE
};
