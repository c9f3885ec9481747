//! The decisions that global routing rests on, one small pure function each, and the broken versions of them.
//!
//! A mutant replaces exactly one rule, here and nowhere else. Several are the defects of a widespread router class, which keeps no
//! answers, takes weight 0 for 1, fails a region on one failed request and trusts a check that cannot fail.
//!
//! The page shows these functions as they stand, right and wrong lines beside each other; `tests/tools/sources/rules.rs` checks them. So
//! each has the same shape: a mutant is an `if` of its own that returns, and what follows is the right rule. A doc comment
//! ends its sentence with where the rule is from.

use super::config::Regions;
use super::message::Key;
use netsplit_node::mutants::mutants;

mutants! {
    WeightZeroAsOne, "weight_zero_as_one", share, "answers-by-policy", "weight 0 counts as 1";
    FailsClosed, "fails_closed", eligible, "answers-by-policy", "if no region is healthy, no answer names one";
    FirstListed, "first_listed", unmatched, "answers-by-policy", "users who match no record get the first region";
    OneResult, "one_result", changes_mind, "steady-checkers", "one result is enough, whatever the threshold";
    AlwaysPasses, "always_passes", passes, "steady-checkers", "a check without a reply passes, too";
    OneVote, "one_vote", is_healthy, "health-by-votes", "one checker that fails is enough";
    OneError, "one_error", marks_down, "health-by-votes", "one failed request marks its region unhealthy";
    NoCache, "no_cache", keeps_us, "cached-for-ttl", "resolvers keep no answer";
    IgnoresTtl, "ignores_ttl", keeps_us, "cached-for-ttl", "resolvers keep an answer for an hour";
    NoKey, "no_key", key, "charged-once", "a payment carries no idempotency key";
}

/// Answer queries.
impl Rules {
    /// DNS answers only with healthy regions. If none is healthy, all are treated as if they were, because a wrong
    /// answer is better than none (see Amazon Route 53, How records are chosen with health checks).
    pub fn eligible(self, healthy: Regions, all: Regions) -> Regions {
        if self.has(Mutant::FailsClosed) {
            return healthy;
        }
        if healthy.is_empty() { all } else { healthy }
    }

    /// A record's share of answers follows its weight. A record of weight 0 is used only if no healthy record has more (see Amazon
    /// Route 53, Weighted routing).
    pub fn share(self, weight: u32, sum: u32) -> u32 {
        if self.has(Mutant::WeightZeroAsOne) {
            return weight.max(1);
        }
        if sum == 0 { 1 } else { weight }
    }

    /// Without a default record, users who match no geolocation record get no answer (see Amazon Route 53, Geolocation
    /// routing).
    pub fn unmatched(self, first: Option<u8>) -> Option<u8> {
        if self.has(Mutant::FirstListed) {
            return first;
        }
        None
    }

    /// The distance that counts for geoproximity: a positive bias draws users nearer, a negative one pushes them away (see Amazon
    /// Route 53, Geoproximity routing).
    pub fn counted_km(self, km: u32, bias: i32) -> u32 {
        let percent = 100 - bias.unsigned_abs().min(99);
        if bias < 0 { km * 100 / percent } else { km * percent / 100 }
    }

    /// The secondary region takes over from an unhealthy primary only if it is healthy itself (see Amazon Route 53, Failover routing).
    pub fn fails_over(self, primary_is_healthy: bool, secondary_is_healthy: bool) -> bool {
        !primary_is_healthy && secondary_is_healthy
    }
}

/// Check health.
impl Rules {
    /// A health check passes only if a successful reply arrives in time (see Amazon Route 53, How health checks work).
    pub fn passes(self, reply: Option<bool>) -> bool {
        if self.has(Mutant::AlwaysPasses) {
            return true;
        }
        reply == Some(true)
    }

    /// A checker changes its vote once the number of opposite results in a row reaches the threshold, in both directions
    /// (see Amazon Route 53, How health checks work).
    pub fn changes_mind(self, in_a_row: u32, threshold: u32) -> bool {
        if self.has(Mutant::OneResult) {
            return in_a_row > 0;
        }
        in_a_row >= threshold
    }

    /// A region is healthy if more than a share of the reporting checkers say so, by default 18 percent. One isolated checker cannot
    /// outvote the others (see Amazon Route 53, How health checks work).
    pub fn is_healthy(self, votes: u32, checkers: u32, percent: u32) -> bool {
        if self.has(Mutant::OneVote) {
            return votes == checkers;
        }
        votes * 100 > checkers * percent
    }

    /// Failed user requests never mark a region unhealthy. Only the checkers' votes do (see Amazon Route 53, How health checks
    /// work).
    pub fn marks_down(self, failed_requests: u32) -> bool {
        if self.has(Mutant::OneError) {
            return failed_requests > 0;
        }
        false
    }
}

/// Keep answers.
impl Rules {
    /// A resolver caches an answer for its TTL, or for longer if the resolver has a minimum of its own (see RFC 1035,
    /// section 3.2.1; RFC 8767, section 4).
    pub fn keeps_us(self, ttl_us: u64, least_us: u64) -> u64 {
        if self.has(Mutant::NoCache) {
            return 0;
        }
        if self.has(Mutant::IgnoresTtl) {
            return 3_600_000_000;
        }
        ttl_us.max(least_us)
    }
}

/// Charge once.
impl Rules {
    /// The payment service detects a retry by its idempotency key, which is the same in every region (see
    /// draft-ietf-httpapi-idempotency-key-header, section 2.6).
    pub fn key(self, payment: Key) -> Option<Key> {
        if self.has(Mutant::NoKey) {
            return None;
        }
        Some(payment)
    }
}
