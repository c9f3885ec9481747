//! When and where the events of the calls can occur, and which of them each check judges.

use netsplit_contract::requirements::Condition::{Above, Is};
use netsplit_toolkit::event_kinds::EventKinds;

pub(super) const EVENT_KINDS: EventKinds = EventKinds {
    needs: &[
        ("has-no-budget*", &[Above("budget_capacity_mtok", 0)]),
        ("hedges has-no-budget-to-hedge", &[Above("hedge_us", 0), Above("hedge_percentile", 0)]),
        ("breaker-* keeps-back", &[Above("breaker_percent", 0)]),
        ("joins-call shares", &[Is("collapse", 1)]),
        ("is-held", &[Is("adaptive", 1)]),
        ("sheds", &[Is("queue", 2)]),
        ("passes-on", &[Above("tiers", 1)]),
    ],
    of_all: "asks times-out is-turned-away is-refused is-set-aside is-held is-in-progress hears-* backs-off succeeds \
             fails gives-up has-no-budget* hedges breaker-* keeps-back joins-call shares ignores-foreign",
    subjects: &[
        ("effect-once ok-means-done", "charges succeeds"),
        ("fail-means-none", "fails"),
        ("retry-budget backoff-bounds", "backs-off hedges has-no-budget* times-out is-turned-away"),
        ("final-refusals", "is-refused is-set-aside hears-of-change"),
        ("bounded-work", "passes-on"),
        ("bounded-deliveries", "work-fails"),
        ("breaker-*", "breaker-opens"),
        ("reads-own-writes", "reads"),
        ("*", "asks"),
    ],
    ..EventKinds::NONE
};
