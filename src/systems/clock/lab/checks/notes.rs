//! Verdict notes of the clock checks. Their sentences are in `words.rs`, under these keys.
//!
//! Each property has `clock.<property>.holds` and one or more `.violated` keys, whose first argument is the time. All properties
//! share one sentence for unchecked events. Where a note compares two events, `since` is the time of the earlier one, at `a`.

use netsplit_base::note_kinds;

note_kinds! {
    /// Numbers grow along causality.
    CLOCK_CONDITION_HOLDS = "clock.clock-condition.holds", [];
    /// The same, if a restarted process counts as a new one.
    CLOCK_CONDITION_HOLDS_RESTARTED = "clock.clock-condition.holds-restarted", [];
    /// Not known: some events could not be compared with those that caused them.
    CLOCK_CONDITION_UNKNOWN_FAR = "clock.clock-condition.unknown-far", [];
    /// An event of `b` has no greater number than one of `a` that it knew of.
    CLOCK_CONDITION_VIOLATED = "clock.clock-condition.violated", ["at": TimeUs, "a": Node, "b": Node, "since": TimeUs];

    /// Timestamps give the true order of every pair of events.
    EXACT_ORDER_HOLDS = "clock.exact-order.holds", ["events": Int];
    /// The same, if a restarted process counts as a new one.
    EXACT_ORDER_HOLDS_RESTARTED = "clock.exact-order.holds-restarted", [];
    /// Unknown: too many events were unseen by some process to compare every pair.
    EXACT_ORDER_UNKNOWN_FAR = "clock.exact-order.unknown-far", [];
    /// An event of `a` happened before one of `b`; the stamps deny it.
    EXACT_ORDER_VIOLATED = "clock.exact-order.violated", ["at": TimeUs, "a": Node, "b": Node, "since": TimeUs];
    /// Two events are concurrent; the stamps put them in an order.
    EXACT_ORDER_VIOLATED_ORDERED = "clock.exact-order.violated-ordered",
        ["at": TimeUs, "a": Node, "b": Node, "since": TimeUs];
    /// Two different events carry equal stamps.
    EXACT_ORDER_VIOLATED_EQUAL = "clock.exact-order.violated-equal",
        ["at": TimeUs, "a": Node, "b": Node, "since": TimeUs];

    /// Each event adds one to the process's own entry.
    OWN_ENTRY_HOLDS = "clock.own-entry.holds", [];
    /// The own entry went from one number to another.
    OWN_ENTRY_VIOLATED = "clock.own-entry.violated", ["at": TimeUs, "node": Node, "before": Int, "after": Int];

    /// No entry decreases while its process runs.
    MONOTONE_STAMPS_HOLDS = "clock.monotone-stamps.holds", [];
    /// An entry went back.
    MONOTONE_STAMPS_VIOLATED = "clock.monotone-stamps.violated", ["at": TimeUs, "node": Node];

    /// No two events have the same process id and number.
    UNIQUE_DOTS_HOLDS = "clock.unique-dots.holds", [];
    /// A number is given a second time.
    UNIQUE_DOTS_VIOLATED = "clock.unique-dots.violated", ["at": TimeUs, "node": Node, "n": Int];

    /// Hybrid clocks stay near physical time.
    HYBRID_BOUNDS_HOLDS = "clock.hybrid-bounds.holds", [];
    /// The hybrid clock is behind the process's own physical clock.
    HYBRID_BOUNDS_VIOLATED_BEHIND = "clock.hybrid-bounds.violated-behind", ["at": TimeUs, "node": Node, "behind": DurationUs];
    /// The hybrid clock is further ahead than allowed.
    HYBRID_BOUNDS_VIOLATED_AHEAD = "clock.hybrid-bounds.violated-ahead",
        ["at": TimeUs, "node": Node, "ahead": DurationUs, "most": DurationUs];
    /// The counter does not fit.
    HYBRID_BOUNDS_VIOLATED_COUNTER = "clock.hybrid-bounds.violated-counter", ["at": TimeUs, "node": Node, "c": Int];

    /// Parts of the interval are disjoint, and none comes from nowhere.
    IDENTITIES_HOLDS = "clock.identities.holds", [];
    /// A process owns a share that has another owner or was never handed over.
    IDENTITIES_VIOLATED = "clock.identities.violated", ["at": TimeUs, "node": Node];

    /// No message is delivered before one that its sender had delivered.
    CAUSAL_DELIVERY_HOLDS = "clock.causal-delivery.holds", [];
    /// Unknown: the dependencies of a delivered message are no longer tracked.
    CAUSAL_DELIVERY_UNKNOWN_FAR = "clock.causal-delivery.unknown-far", [];
    /// `node` delivers message n of `origin`, and lacks one of `missing` that came before it.
    CAUSAL_DELIVERY_VIOLATED = "clock.causal-delivery.violated",
        ["at": TimeUs, "node": Node, "origin": Node, "n": Int, "missing": Node];

    /// `node` delivers message n of `origin` a second time, or with another value than it was sent with, or it never was sent.
    CAUSAL_DELIVERY_VIOLATED_OTHER = "clock.causal-delivery.violated-other",
        ["at": TimeUs, "node": Node, "origin": Node, "n": Int];

    /// No deliverable message is held back.
    DELIVERY_HOLDS = "clock.delivery.holds", [];
    /// Unknown: the dependencies of a waiting or delivered message are no longer tracked.
    DELIVERY_UNKNOWN_FAR = "clock.delivery.unknown-far", [];
    /// `node` holds message n of `origin` back, and has delivered everything before it.
    DELIVERY_VIOLATED = "clock.delivery.violated", ["at": TimeUs, "node": Node, "origin": Node, "n": Int];

    /// No copy is dropped before every process has delivered the message.
    STABILITY_HOLDS = "clock.stability.holds", [];
    /// `node` drops its copy of message n of `origin`, which `lacks` lacks.
    STABILITY_VIOLATED = "clock.stability.violated", ["at": TimeUs, "node": Node, "origin": Node, "n": Int, "lacks": Node];
    /// `node` believes that `by` has more than it has.
    STABILITY_VIOLATED_BELIEF = "clock.stability.violated-belief", ["at": TimeUs, "node": Node, "by": Node];

    /// Siblings are exactly the writes that no other write has replaced.
    SIBLINGS_HOLDS = "clock.siblings.holds", [];
    /// Not known: a value was written twice, or too much was written to follow it all.
    SIBLINGS_UNKNOWN_VALUES = "clock.siblings.unknown-values", [];
    /// Not known: a disk has lost a value that its replica had acknowledged.
    SIBLINGS_UNKNOWN_DISK = "clock.siblings.unknown-disk", [];
    /// A value vanishes that no write had read.
    SIBLINGS_VIOLATED_LOST = "clock.siblings.violated-lost", ["at": TimeUs, "node": Node, "value": Int, "key": Key];
    /// A value is kept as a sibling that was replaced, or twice.
    SIBLINGS_VIOLATED_FALSE = "clock.siblings.violated-false", ["at": TimeUs, "node": Node, "value": Int, "key": Key];

    /// Timestamps follow real time.
    EXTERNAL_CONSISTENCY_HOLDS = "clock.external-consistency.holds", [];
    /// The transaction of `b` began after that of `a` had returned, and its timestamp is so much earlier.
    EXTERNAL_CONSISTENCY_VIOLATED = "clock.external-consistency.violated",
        ["at": TimeUs, "a": Node, "b": Node, "earlier": DurationUs];

    /// Every interval contains true time.
    INTERVAL_HOLDS = "clock.interval.holds", [];
    /// A server's clock is further off than it says.
    INTERVAL_VIOLATED = "clock.interval.violated", ["at": TimeUs, "node": Node, "off": DurationUs, "most": DurationUs];

    /// Every estimate is within its bound.
    OFFSET_BOUND_HOLDS = "clock.offset-bound.holds", [];
    /// Not known: a clock was set, or runs faster or slower than assumed.
    OFFSET_BOUND_UNKNOWN_CLOCK = "clock.offset-bound.unknown-clock", [];
    /// An estimate is further off than it says.
    OFFSET_BOUND_VIOLATED = "clock.offset-bound.violated", ["at": TimeUs, "node": Node, "off": DurationUs, "most": DurationUs];
}
