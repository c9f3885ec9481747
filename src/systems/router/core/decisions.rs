//! The operands of decisions that no note has, for the lines of `lab/algorithm.rs`. A flag is 1 for yes.

use netsplit_base::note_kinds;

note_kinds! {
    /// A checker judges the end of a check.
    JUDGES_CHECK = "router.judges-check", ["region": Node, "has_reply": Int, "is_good": Int, "passes": Int];
    /// A checker counts the results in a row that contradict its vote.
    COUNTS_RESULTS = "router.counts-results", ["region": Node, "passes": Int, "count": Int, "threshold": Int, "changes": Int];
    /// A checker sends its votes.
    REPORTS = "router.reports", ["healthy": Int, "regions": Int];
    /// DNS counts the checkers whose reports are recent.
    COUNTS_CHECKERS = "router.counts-checkers", ["checkers": Int, "all": Int];
    /// DNS judges a region whose health changes, or that lacks a vote.
    TALLIES = "router.tallies", ["region": Node, "votes": Int, "checkers": Int, "percent": Int, "is_healthy": Int];
    /// DNS has every vote for every region.
    FINDS_ALL_HEALTHY = "router.finds-all-healthy", [];
    /// DNS counts the records from which it can answer.
    FILTERS = "router.filters", ["users": Node, "records": Int, "healthy": Int];
    /// DNS has records for a query, but no healthy one.
    LACKS_HEALTHY = "router.lacks-healthy", ["records": Int, "healthy": Int, "answers": Int];
    /// DNS answers by latency. The other region is the second best, or the same one if there is none.
    PICKS_FASTEST = "router.picks-fastest",
        ["users": Node, "region": Node, "latency": DurationUs, "other": Node, "other_latency": DurationUs];
    /// DNS answers by geoproximity. The other region is the second best, or the same one if there is none.
    PICKS_NEAREST = "router.picks-nearest", ["users": Node, "region": Node, "km": Int, "other": Node, "other_km": Int];
    /// DNS answers by geolocation.
    PICKS_BY_AREA = "router.picks-by-area", ["users": Node, "region": Node];
    /// DNS has no geolocation record for a query.
    MATCHES_NO_RECORD = "router.matches-no-record", ["users": Node, "answers": Int];
    /// DNS answers by weight.
    DRAWS = "router.draws", ["users": Node, "region": Node, "weight": Int, "total": Int];
    /// DNS answers with the primary or the secondary region.
    PICKS_BY_RANK = "router.picks-by-rank",
        ["region": Node, "primary": Node, "primary_is_healthy": Int, "secondary_is_healthy": Int];
    /// DNS answers with several regions.
    LISTS = "router.lists", ["users": Node, "count": Int, "eligible": Int];
    /// DNS applies an operator's order.
    SAVES_ORDER = "router.saves-order", ["region": Node];
    /// DNS starts from its disk.
    LOADS_HEALTH = "router.loads-health", ["healthy": Int, "regions": Int];
    /// A resolver caches an answer.
    CACHES = "router.caches", ["keeps": DurationUs, "ttl": DurationUs, "least": DurationUs];
    /// A resolver checks whether its cached answer has expired.
    AGES_ANSWER = "router.ages-answer", ["age": DurationUs, "keeps": DurationUs, "uses": Int];
    /// A resolver's cached answer still names a region whose requests have just timed out.
    KEEPS_SILENT_REGION = "router.keeps-silent-region", ["region": Node, "age": DurationUs, "keeps": DurationUs];
    /// Users reach a region over an open connection.
    STAYS_CONNECTED = "router.stays-connected", ["region": Node];
    /// Users send requests.
    SENDS = "router.sends", ["region": Node, "count": Int];
    /// Users stop waiting for replies.
    TIMES_OUT = "router.times-out", ["region": Node, "count": Int, "waited": DurationUs, "timeout": DurationUs];
    /// A user sends a payment to a further region.
    RETRIES_PAYMENT = "router.retries-payment", ["n": Int, "attempt": Int, "has_key": Int];
    /// A region takes as many requests as it has room for.
    ADMITS = "router.admits", ["client": Node, "count": Int, "room": Int, "refused": Int, "capacity": Int];
}
