//! The retry budget: a token bucket shared by all calls of a client. Retries stop when it runs low, so they stay a small share of
//! the load however long an outage lasts.
//!
//! All numbers are thousandths of a token.

use super::call::Failure;
use super::rules::Refusal;
use netsplit_base::encode_fields;

/// The capacity, costs and gains of a retry budget.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget {
    /// Maximum and initial tokens; 0 disables the budget.
    pub capacity: u64,
    /// Cost of a retry after throttling.
    pub retry: u64,
    /// Cost of a retry after a timeout or any other transient error.
    pub timeout: u64,
    /// Every refusal costs what throttling does, as in the AWS SDKs before November 2026.
    pub retry_all: bool,
    /// Cost of each retryable failure, even if no retry follows.
    pub failure: u64,
    /// Whether permanent errors also cost `failure`, unlike in gRPC's throttle.
    pub failure_all: bool,
    /// Gain from a success.
    pub success: u64,
    /// A success after a retry gives back what the last retry cost, in place of `success`.
    pub returns: bool,
    /// Gain from each new call.
    pub call: u64,
    /// Retries require more tokens than this; 0 means no threshold.
    pub floor: u64,
}

/// Budgets of real client libraries.
impl Budget {
    /// No budget: retries are free.
    pub const NONE: Budget = Budget {
        capacity: 0,
        retry: 0,
        timeout: 0,
        retry_all: false,
        failure: 0,
        failure_all: false,
        success: 0,
        returns: false,
        call: 0,
        floor: 0,
    };

    /// AWS SDKs, retry mode *standard* as it was until November 2026: 500 tokens, 5 for a retry, 10 after a timeout.
    pub const AWS_STANDARD: Budget = Budget { timeout: 10_000, retry_all: true, ..Budget::AWS_UPDATED };

    /// AWS SDKs, retry mode *standard* since November 2026: 500 tokens, 14 for a retry after a transient error or a timeout, 5 after
    /// throttling.
    pub const AWS_UPDATED: Budget =
        Budget { capacity: 500_000, retry: 5_000, timeout: 14_000, success: 1_000, returns: true, ..Budget::NONE };

    /// gRPC's throttle with its example's figures (gRFC A6): 10 tokens, one less for a failure, a tenth more for a success, and no
    /// retry while there are five or fewer.
    pub const GRPC: Budget = Budget { capacity: 10_000, failure: 1_000, success: 100, floor: 5_000, ..Budget::NONE };

    /// Limits retries to a percentage of calls, with at most ten retries saved up.
    pub const fn percent(percent: u64) -> Budget {
        Budget { capacity: 10_000, retry: 1_000, timeout: 1_000, call: percent.saturating_mul(10), ..Budget::NONE }
    }

    /// What a retry costs after this failure.
    pub fn cost(&self, failure: Failure) -> u64 {
        match failure {
            Failure::Refused(refusal) if self.retry_all || refusal == Refusal::Overloaded => self.retry,
            Failure::Refused(_) | Failure::Silence => self.timeout,
        }
    }
}

/// The tokens left in a retry budget.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bucket {
    budget: Budget,
    tokens: u64,
}

encode_fields!(Bucket { tokens; skip budget });

impl Bucket {
    /// Creates a full bucket.
    pub fn new(budget: Budget) -> Bucket {
        Bucket { budget, tokens: budget.capacity }
    }

    /// Remaining tokens, thousandths.
    pub fn tokens(&self) -> u64 {
        self.tokens
    }

    fn earn(&mut self, tokens: u64) {
        self.tokens = self.tokens.saturating_add(tokens).min(self.budget.capacity);
    }

    /// Adds the gain from a new call.
    pub fn begin(&mut self) {
        self.earn(self.budget.call);
    }

    /// An attempt has failed. An invalid request says nothing about the server (gRFC A6, retryThrottling).
    pub fn fail(&mut self, failure: Failure) {
        let is_final = matches!(failure, Failure::Refused(refusal) if refusal.is_final());
        if !is_final || self.budget.failure_all {
            self.spend(self.budget.failure);
        }
    }

    /// Deducts the cost of a retry.
    pub fn spend(&mut self, cost: u64) {
        self.tokens = self.tokens.saturating_sub(cost);
    }

    /// A call has succeeded; `last`: what its last retry cost, if it had one.
    pub fn succeed(&mut self, last: Option<u64>) {
        match last.filter(|_| self.budget.returns) {
            Some(cost) => self.earn(cost),
            None => self.earn(self.budget.success),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const THROTTLED: Failure = Failure::Refused(Refusal::Overloaded);
    const TRANSIENT: Failure = Failure::Refused(Refusal::Unreachable);
    const NONSENSE: Failure = Failure::Refused(Refusal::Invalid);

    /// How many retries a full bucket buys if each attempt fails like this.
    fn buys(budget: Budget, failure: Failure) -> u32 {
        let mut bucket = Bucket::new(budget);
        let cost = budget.cost(failure);
        let mut retries = 0;
        bucket.fail(failure);
        while bucket.tokens() >= cost && bucket.tokens() > budget.floor {
            bucket.spend(cost);
            bucket.fail(failure);
            retries += 1;
        }
        retries
    }

    #[test]
    fn full_retry_budgets_allow_the_documented_number_of_retries() {
        let of = |budget| [THROTTLED, TRANSIENT, Failure::Silence].map(|failure| buys(budget, failure));
        assert_eq!(of(Budget::AWS_UPDATED), [100, 35, 35]);
        assert_eq!(of(Budget::AWS_STANDARD), [100, 100, 50]);
        assert_eq!(of(Budget::GRPC), [4; 3], "after five failures in a row there are five tokens left");
    }

    #[test]
    fn invalid_requests_cost_no_tokens_of_grpcs_throttle() {
        let left = |budget| {
            let mut bucket = Bucket::new(budget);
            (0..8).for_each(|_| bucket.fail(NONSENSE));
            bucket.tokens()
        };
        assert_eq!(left(Budget::GRPC), 10_000);
        assert_eq!(left(Budget { failure_all: true, ..Budget::GRPC }), 2_000);
    }

    #[test]
    fn a_success_refills_the_retry_budget() {
        let mut bucket = Bucket::new(Budget::AWS_UPDATED);
        bucket.spend(14_000);
        bucket.succeed(Some(14_000));
        assert_eq!(bucket.tokens(), 500_000);
        bucket.spend(14_000);
        bucket.succeed(None);
        assert_eq!(bucket.tokens(), 487_000);
        let mut tenth = Bucket::new(Budget::percent(10));
        tenth.spend(10_000);
        (0..10).for_each(|_| tenth.begin());
        assert_eq!(tenth.tokens(), 1_000, "ten calls earn one retry");
        (0..1_000).for_each(|_| tenth.begin());
        assert_eq!(tenth.tokens(), 10_000, "no more than it holds");
    }
}
