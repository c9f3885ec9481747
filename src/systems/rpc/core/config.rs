//! Settings of clients and servers.

use super::backoff::Backoff;
use super::breaker;
use super::budget::Budget;
use super::call::Failure;
use super::codel::Limits;
use super::queue::Order;
use super::rules::{Refusal, Rules};
use netsplit_base::NodeId;
use std::fmt;

/// All settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    /// Seed for jitter. A delay is a pure function of the seed, the call and the attempt, so different calls get different
    /// delays.
    pub seed: u64,
    /// The node that a client calls.
    pub asks: NodeId,
    /// Number of servers in the chain; the last one does the work.
    pub tiers: u16,
    /// Time that a middle tier reserves for its own reply, microseconds.
    pub margin_us: u64,
    /// Timeout of one attempt, microseconds.
    pub timeout_us: u64,
    /// How long a call may take with all its attempts, microseconds.
    pub deadline_us: u64,
    /// How many attempts a call has, the first included.
    pub attempts: u32,
    /// The backoff strategy.
    pub backoff: Backoff,
    /// Delay before the first retry, microseconds.
    pub base_us: u64,
    /// Base delay after throttling, microseconds; 0 means `base_us`.
    pub throttled_base_us: u64,
    /// Greatest delay, microseconds.
    pub cap_us: u64,
    /// Capacity and costs of the retry budget.
    pub budget: Budget,
    /// When a second copy of an attempt is sent.
    pub hedge: Hedge,
    /// Settings of each client's circuit breaker.
    pub breaker: breaker::Settings,
    /// Whether a read joins an identical read in flight.
    pub collapses: bool,
    /// Throttling answers limit the rate of attempts.
    pub adaptive: bool,
    /// How long work takes on average, microseconds.
    pub work_us: u64,
    /// Distribution of generated work times.
    pub work: Work,
    /// Which waiting request is next.
    pub order: Order,
    /// Target and interval of controlled delay.
    pub codel: Limits,
    /// How many requests may wait.
    pub capacity: u32,
    /// The Retry-After that an overloaded server sends, microseconds; 0 for none.
    pub retry_after_us: u64,
    /// How long a finished request is remembered beyond its call's deadline, microseconds.
    pub window_us: u64,
    /// Failed deliveries before a request moves to the dead-letter queue.
    pub max_receives: u32,
    /// When the worker's bug is fixed, microseconds of the server's clock; 0: never.
    pub mended_at_us: u64,
    /// When work takes longer.
    pub trigger: Trigger,
    /// Time limit for goodput to recover after a fault, microseconds.
    pub recovery_us: u64,
    /// The rules in force.
    pub rules: Rules,
    /// The corrected rules that an old link still needs.
    pub old: OldRules,
}

/// When a second copy of an attempt is sent, while the first is in flight.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Hedge {
    /// After this time at the earliest, microseconds; 0 without a percentile: never.
    pub after_us: u64,
    /// Hedge at this percentile of recent latencies; 0 uses only `after_us`.
    pub percentile: u64,
}

impl Hedge {
    /// Whether hedging is enabled.
    pub fn exists(&self) -> bool {
        self.after_us > 0 || self.percentile > 0
    }
}

/// Distribution of generated work times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Work {
    /// Always the mean.
    Constant = 0,
    /// Up to twice the mean.
    Uniform = 1,
    /// Exponentially distributed.
    Exponential = 2,
}

impl Work {
    /// All values, indexed by their number in the settings.
    pub const ALL: [Work; 3] = [Work::Constant, Work::Uniform, Work::Exponential];

    /// The time that a draw of 64 bits stands for, microseconds.
    pub fn time_us(self, mean_us: u64, draw: u64) -> u64 {
        match self {
            Work::Constant => mean_us,
            Work::Uniform => netsplit_base::random::in_range(draw, 0, mean_us.saturating_mul(2)),
            Work::Exponential => exponential_us(mean_us, draw),
        }
    }
}

/// `-ln(u) x mean` for `u` in (0, 1], in whole numbers: log2 by repeated squaring, 16 bits behind the point.
fn exponential_us(mean_us: u64, draw: u64) -> u64 {
    const LN2: u128 = 45_426;
    let u = draw.max(1);
    let zeros = u.leading_zeros();
    let mut mantissa = u128::from(u << zeros);
    let mut log2 = u64::from(63 - zeros) << 16;
    for bit in (0..16).rev() {
        mantissa = (mantissa * mantissa) >> 63;
        if mantissa >> 64 != 0 {
            log2 |= 1 << bit;
            mantissa >>= 1;
        }
    }
    let minus_log2 = u128::from((64u64 << 16) - log2);
    u64::try_from((minus_log2 * LN2 * u128::from(mean_us)) >> 32).unwrap_or(u64::MAX)
}

/// A slowdown, such as a cold cache or a noisy neighbor would cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trigger {
    /// When it begins by the server's clock, microseconds.
    pub at_us: u64,
    /// How long it lasts, microseconds; 0: never.
    pub for_us: u64,
    /// How many times as long work takes.
    pub factor: u64,
}

impl Trigger {
    /// The slowdown factor for work that starts now.
    pub fn factor_at(&self, monotonic_us: u64) -> u64 {
        let since = monotonic_us.checked_sub(self.at_us);
        if since.is_some_and(|since| since < self.for_us) { self.factor } else { 1 }
    }

    /// Whether it is on at some time in `from_us..to_us`, by the server's monotonic clock.
    pub fn is_on_within(&self, from_us: u64, to_us: u64) -> bool {
        self.for_us > 0 && self.at_us < to_us && from_us < self.at_us.saturating_add(self.for_us)
    }
}

/// Rules that were corrected. By default none is in force.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OldRules {
    /// A client waits for a reply timer that drift has made late, and meanwhile fires the other timer forever.
    pub waits_for_late_timer: bool,
    /// A relay rejects an attempt although a forwarded copy of it may have an effect.
    pub rejects_forwarded_copies: bool,
    /// A server starts without a damaged record.
    pub skips_corrupt_records: bool,
    /// Another request may take a dead letter's id.
    pub frees_ids_of_dead_letters: bool,
}

impl OldRules {
    /// The rules up to behavior version 4.
    pub const VERSION_4: OldRules = OldRules {
        waits_for_late_timer: true,
        rejects_forwarded_copies: true,
        skips_corrupt_records: true,
        frees_ids_of_dead_letters: true,
    };
}

impl Default for Config {
    fn default() -> Self {
        Config {
            seed: 0,
            asks: NodeId(0),
            tiers: 1,
            margin_us: 10_000,
            timeout_us: 1_000_000,
            deadline_us: 10_000_000,
            attempts: 3,
            backoff: Backoff::Full,
            base_us: 50_000,
            throttled_base_us: 1_000_000,
            cap_us: 20_000_000,
            budget: Budget::AWS_UPDATED,
            hedge: Hedge::default(),
            breaker: breaker::Settings::NONE,
            collapses: false,
            adaptive: false,
            work_us: 10_000,
            work: Work::Constant,
            order: Order::Fifo,
            codel: Limits { target_us: 5_000, interval_us: 100_000 },
            capacity: 100,
            retry_after_us: 0,
            window_us: 60_000_000,
            max_receives: 10,
            mended_at_us: 0,
            trigger: Trigger { at_us: 0, for_us: 0, factor: 1 },
            recovery_us: 10_000_000,
            rules: Rules::RIGHT,
            old: OldRules::default(),
        }
    }
}

/// Why settings cannot work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfigError {
    /// No attempt may be made.
    NoAttempt,
    /// No request may wait.
    NoQueue,
    /// The deadline is over before the first attempt's timeout is.
    TimeoutEatsDeadline,
    /// The base delay exceeds the cap.
    BaseAboveCap,
    /// The base delay after throttling exceeds the cap.
    ThrottledAboveCap,
    /// A retry costs more than the budget ever holds.
    RetryAboveBudget,
    /// Even a full budget is not above the retry threshold.
    FloorAboveBudget,
    /// Nothing is ever given to the worker.
    NoDelivery,
    /// A hedge would be sent after the attempt has timed out.
    HedgeAfterTimeout,
    /// Hedging needs at least two attempts.
    HedgeWithoutAttempt,
    /// The number of servers differs from the number of tiers.
    NotOneServer,
}

impl fmt::Display for ConfigError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            ConfigError::NoAttempt => "a call needs at least one attempt",
            ConfigError::NoQueue => "a server needs room for a request",
            ConfigError::TimeoutEatsDeadline => "the attempt timeout exceeds the call deadline",
            ConfigError::BaseAboveCap => "the base delay exceeds the maximum delay",
            ConfigError::ThrottledAboveCap => "the base delay after throttling exceeds the maximum delay",
            ConfigError::RetryAboveBudget => "a retry costs more than the budget ever holds",
            ConfigError::FloorAboveBudget => "the retry threshold must be below the budget's capacity",
            ConfigError::NoDelivery => "a request needs at least one delivery",
            ConfigError::HedgeAfterTimeout => "the hedging delay must be shorter than the attempt timeout",
            ConfigError::HedgeWithoutAttempt => "hedging needs at least two attempts",
            ConfigError::NotOneServer => "each tier needs exactly one server",
        })
    }
}

impl std::error::Error for ConfigError {}

impl Config {
    /// Checks that the settings can work at all, not that they are wise.
    pub fn validate(&self, servers: u16) -> Result<(), ConfigError> {
        let budget = &self.budget;
        let wrong = [
            (servers != self.tiers, ConfigError::NotOneServer),
            (self.attempts == 0, ConfigError::NoAttempt),
            (self.capacity == 0, ConfigError::NoQueue),
            (self.max_receives == 0, ConfigError::NoDelivery),
            (self.timeout_us > self.deadline_us, ConfigError::TimeoutEatsDeadline),
            (self.base_us > self.cap_us, ConfigError::BaseAboveCap),
            (self.throttled_base_us > self.cap_us, ConfigError::ThrottledAboveCap),
            (budget.capacity > 0 && budget.retry.max(budget.timeout) > budget.capacity, ConfigError::RetryAboveBudget),
            (budget.capacity > 0 && budget.floor >= budget.capacity, ConfigError::FloorAboveBudget),
            (self.hedge.after_us >= self.timeout_us, ConfigError::HedgeAfterTimeout),
            (self.hedge.exists() && self.attempts < 2, ConfigError::HedgeWithoutAttempt),
        ];
        wrong.into_iter().find(|(is_wrong, _)| *is_wrong).map_or(Ok(()), |(_, error)| Err(error))
    }

    /// Delay before the first retry after a failure, microseconds.
    pub fn base_after_us(&self, failure: Failure) -> u64 {
        match failure {
            Failure::Refused(Refusal::Overloaded) if self.throttled_base_us > 0 => self.throttled_base_us,
            Failure::Silence | Failure::Refused(_) => self.base_us,
        }
    }

    /// Whether the worker fails at faulty requests.
    pub fn has_bug(&self, monotonic_us: u64) -> bool {
        self.mended_at_us == 0 || monotonic_us < self.mended_at_us
    }

    /// The first tier, which clients call.
    pub fn server(&self) -> NodeId {
        self.asks
    }

    /// The last tier, which does the work.
    pub fn worker(&self) -> NodeId {
        NodeId(self.tiers.saturating_sub(1))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_base::random::{Purpose, Sequence};

    #[test]
    fn exponential_times_have_their_mean_and_their_tail() {
        let mut draws = Sequence::new(1, Purpose::Workload, 0);
        let n = 100_000u64;
        let times: Vec<u64> = (0..n).map(|_| Work::Exponential.time_us(10_000, draws.next_u64())).collect();
        let mean = times.iter().sum::<u64>() / n;
        assert!((9_850..=10_150).contains(&mean), "{mean}");
        // P(X > 3 means) = e^-3 = 4.98 %
        let tail = times.iter().filter(|time| **time > 30_000).count();
        assert!((4_780..=5_180).contains(&tail), "{tail}");
        assert_eq!(Work::Exponential.time_us(10_000, u64::MAX), 0);
        assert_eq!(Work::Exponential.time_us(10_000, 0), Work::Exponential.time_us(10_000, 1));
        assert_eq!(Work::Exponential.time_us(u64::MAX, 1), u64::MAX);
    }

    #[test]
    fn settings_that_cannot_work_are_refused() {
        let with = |change: fn(&mut Config)| {
            let mut config = Config::default();
            change(&mut config);
            config.validate(1)
        };
        assert_eq!(with(|_| ()), Ok(()));
        assert_eq!(with(|c| c.attempts = 0), Err(ConfigError::NoAttempt));
        assert_eq!(with(|c| c.capacity = 0), Err(ConfigError::NoQueue));
        assert_eq!(with(|c| c.max_receives = 0), Err(ConfigError::NoDelivery));
        assert_eq!(with(|c| c.timeout_us = 10_000_001), Err(ConfigError::TimeoutEatsDeadline));
        assert_eq!(with(|c| c.base_us = 20_000_001), Err(ConfigError::BaseAboveCap));
        assert_eq!(with(|c| c.throttled_base_us = 20_000_001), Err(ConfigError::ThrottledAboveCap));
        assert_eq!(with(|c| c.budget.timeout = 500_001), Err(ConfigError::RetryAboveBudget));
        assert_eq!(with(|c| c.budget.floor = 500_000), Err(ConfigError::FloorAboveBudget));
        assert_eq!(with(|c| c.hedge.after_us = 1_000_000), Err(ConfigError::HedgeAfterTimeout));
        assert_eq!(with(|c| (c.hedge.percentile, c.attempts) = (95, 1)), Err(ConfigError::HedgeWithoutAttempt));
        assert_eq!(Config::default().validate(2), Err(ConfigError::NotOneServer));
    }

    #[test]
    fn a_trigger_has_a_beginning_and_an_end() {
        let trigger = Trigger { at_us: 10, for_us: 5, factor: 8 };
        assert_eq!([9, 10, 14, 15].map(|at| trigger.factor_at(at)), [1, 8, 8, 1]);
        assert_eq!(
            [(0, 10), (0, 11), (14, 15), (15, 20)].map(|(from, to)| trigger.is_on_within(from, to)),
            [false, true, true, false]
        );
        assert!(!Trigger { for_us: 0, ..trigger }.is_on_within(0, u64::MAX));
    }
}
