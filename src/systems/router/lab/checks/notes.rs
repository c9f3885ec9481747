//! The sentences of the verdicts on global routing. Their words are in the catalog, under these keys.
//!
//! For each property: `router.<property>.holds`, in everything so far; and `.violated`, or a key that starts so, with the moment
//! first. That events were not checked is said in the same words of every property.

use netsplit_base::note_kinds;

note_kinds! {
    /// No payment is charged twice.
    CHARGED_ONCE_HOLDS = "router.charged-once.holds", [];
    /// A payment is charged once more.
    CHARGED_ONCE_VIOLATED = "router.charged-once.violated", ["at": TimeUs, "client": Node, "n": Int, "times": Int];
    /// A payment is both charged and reported as failed.
    CHARGED_ONCE_VIOLATED_FAILED = "router.charged-once.violated-failed", ["at": TimeUs, "client": Node, "n": Int];

    /// Checkers change their mind only after enough results in a row.
    STEADY_CHECKERS_HOLDS = "router.steady-checkers.holds", [];
    /// One has changed its mind too early.
    STEADY_CHECKERS_VIOLATED = "router.steady-checkers.violated", ["at": TimeUs, "node": Node, "region": Node, "results": Int, "threshold": Int];
    /// One has not changed its mind.
    STEADY_CHECKERS_VIOLATED_LATE = "router.steady-checkers.violated-late", ["at": TimeUs, "node": Node, "region": Node, "results": Int];
    /// A restarted checker votes for a region that has not passed a check.
    STEADY_CHECKERS_VIOLATED_UNFOUNDED = "router.steady-checkers.violated-unfounded", ["at": TimeUs, "node": Node, "region": Node];

    /// Health follows from the checkers.
    HEALTH_BY_VOTES_HOLDS = "router.health-by-votes.holds", [];
    /// A region's health contradicts the votes.
    HEALTH_BY_VOTES_VIOLATED = "router.health-by-votes.violated", ["at": TimeUs, "region": Node, "votes": Int, "checkers": Int];
    /// DNS restarts and no longer knows that a region is unhealthy.
    HEALTH_BY_VOTES_VIOLATED_FORGOT = "router.health-by-votes.violated-forgot", ["at": TimeUs, "region": Node];

    /// Answers are what the policy says.
    ANSWERS_BY_POLICY_HOLDS = "router.answers-by-policy.holds", [];
    /// An answer names a region that it may not name.
    ANSWERS_BY_POLICY_VIOLATED = "router.answers-by-policy.violated", ["at": TimeUs, "client": Node, "region": Node];
    /// An answer names none.
    ANSWERS_BY_POLICY_VIOLATED_NONE = "router.answers-by-policy.violated-none", ["at": TimeUs, "client": Node];
    /// Users reach a region that no record allows for them.
    ANSWERS_BY_POLICY_VIOLATED_ASTRAY = "router.answers-by-policy.violated-astray", ["at": TimeUs, "client": Node, "region": Node];

    /// Resolvers keep answers for their time.
    CACHED_FOR_TTL_HOLDS = "router.cached-for-ttl.holds", [];
    /// One uses an answer that is too old.
    CACHED_FOR_TTL_VIOLATED = "router.cached-for-ttl.violated", ["at": TimeUs, "node": Node, "age": DurationUs, "most": DurationUs];
    /// One asks although it has an answer.
    CACHED_FOR_TTL_VIOLATED_EARLY = "router.cached-for-ttl.violated-early", ["at": TimeUs, "node": Node, "age": DurationUs, "most": DurationUs];
}
