//! A circuit breaker stops calls to a server that fails too often and later tests it with a few trials (Nygard 2007, *Release
//! It!*). The defaults are those of Hystrix: a 10 s window in ten slices, half of at least 20 attempts, 5 s open, one trial.
//!
//! A *closed* breaker allows all attempts and counts their outcomes. An *open* one allows none. A *half-open* one allows a few
//! trials; it closes if all succeed and reopens on the first failure.

use super::rules::{BreakerAdmission, Rules};
use netsplit_base::encode::{items, when};
use netsplit_base::{Encode, Encoder, encode_fields};

/// Thresholds and timing of a breaker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// Failure rate at which the breaker opens, percent; 0 disables it.
    pub percent: u64,
    /// Minimum number of attempts in the window before the breaker can open.
    pub least: u32,
    /// Length of the sliding window, microseconds.
    pub window_us: u64,
    /// Open time before the first trial, microseconds.
    pub rest_us: u64,
    /// Number of trials while half-open; all must succeed.
    pub probes: u32,
}

impl Settings {
    /// Disabled, with the Hystrix defaults for the other fields.
    pub const NONE: Settings = Settings { percent: 0, least: 20, window_us: 10_000_000, rest_us: 5_000_000, probes: 1 };
}

/// Whether the breaker is closed, open or half-open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// Lets everything through.
    Closed,
    /// Lets nothing through until then, microseconds of the client's monotonic clock.
    Open(u64),
    /// Allows a limited number of trials.
    HalfOpen {
        /// Trials that have no result yet.
        out: u32,
        /// Trials that have succeeded.
        ok: u32,
    },
}

/// A state transition, reported in a note.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// The failure rate reached the threshold.
    Opens {
        /// Failed attempts in the window.
        failed: u32,
        /// All attempts in the window.
        of: u32,
    },
    /// The open time is over, and trials begin.
    HalfOpens,
    /// A trial has failed.
    Reopens,
    /// All trials have succeeded.
    Closes,
}

/// Slices of the window.
pub const SLICES: u64 = 10;

/// The results of a tenth of the window.
#[derive(Clone, Copy, Debug, Default)]
struct Slice {
    /// Which tenth, counted from the beginning of time.
    n: u64,
    ok: u32,
    failed: u32,
}

encode_fields!(Slice { n, ok, failed });

/// One client's circuit breaker.
#[derive(Clone, Debug)]
pub struct Breaker {
    settings: Settings,
    state: State,
    /// Number of half-open rounds so far. A trial counts only in its own round.
    round: u32,
    slices: [Slice; SLICES as usize],
}

impl Encode for Breaker {
    fn encode(&self, to: &mut Encoder) {
        let Breaker { state, round, slices, settings: _ } = self;
        let state: (u8, u64, u64) = match *state {
            State::Closed => (0, 0, 0),
            State::Open(until_us) => (1, until_us, 0),
            State::HalfOpen { out, ok } => (2, out.into(), ok.into()),
        };
        to.put(&when(self.exists(), (state, round, items(slices))));
    }
}

impl Breaker {
    /// Creates a closed breaker.
    pub fn new(settings: Settings) -> Breaker {
        Breaker { settings, state: State::Closed, round: 0, slices: [Slice::default(); SLICES as usize] }
    }

    /// Whether the breaker is closed, open or half-open.
    pub fn state(&self) -> State {
        self.state
    }

    /// Whether the breaker is open or half-open.
    pub fn is_troubled(&self) -> bool {
        self.state != State::Closed
    }

    /// Whether the breaker is enabled.
    pub fn exists(&self) -> bool {
        self.settings.percent > 0
    }

    /// Whether an attempt may be sent now. Moves to half-open if the open time is over.
    pub fn admits(&mut self, now_us: u64, rules: Rules) -> (bool, Option<Change>) {
        if !self.exists() {
            return (true, None);
        }
        let mut change = None;
        if let State::Open(until_us) = self.state
            && rules.half_opens(now_us, until_us)
        {
            self.state = State::HalfOpen { out: 0, ok: 0 };
            self.round = self.round.wrapping_add(1);
            change = Some(Change::HalfOpens);
        }
        let admission = match self.state {
            State::Closed => BreakerAdmission::Open,
            State::Open(_) => BreakerAdmission::Shut,
            State::HalfOpen { out, ok } => BreakerAdmission::Ajar { through: out.saturating_add(ok), most: self.settings.probes },
        };
        (rules.lets_through(admission), change)
    }

    /// Records a sent attempt and returns its round if it is a trial.
    pub fn sends(&mut self) -> Option<u32> {
        match &mut self.state {
            State::HalfOpen { out, .. } => {
                *out = out.saturating_add(1);
                Some(self.round)
            }
            State::Closed | State::Open(_) => None,
        }
    }

    /// Records an attempt's outcome; `trial` comes from [`sends`](Self::sends). Attempts other than this round's trials count
    /// only while the breaker is closed.
    pub fn hears(&mut self, ok: bool, trial: Option<u32>, now_us: u64) -> Option<Change> {
        if !self.exists() {
            return None;
        }
        match &mut self.state {
            State::Closed => self.counts(ok, now_us),
            State::HalfOpen { out, ok: succeeded } if trial == Some(self.round) => {
                *out = out.saturating_sub(1);
                *succeeded = succeeded.saturating_add(u32::from(ok));
                if !ok {
                    self.state = State::Open(now_us.saturating_add(self.settings.rest_us));
                    return Some(Change::Reopens);
                }
                if *succeeded < self.settings.probes {
                    return None;
                }
                *self = Breaker { round: self.round, ..Breaker::new(self.settings) };
                Some(Change::Closes)
            }
            State::Open(_) | State::HalfOpen { .. } => None,
        }
    }

    fn counts(&mut self, ok: bool, now_us: u64) -> Option<Change> {
        let now = now_us / (self.settings.window_us / SLICES).max(1);
        let slice = &mut self.slices[(now % SLICES) as usize];
        if slice.n != now {
            *slice = Slice { n: now, ..Slice::default() };
        }
        let count = if ok { &mut slice.ok } else { &mut slice.failed };
        *count = count.saturating_add(1);
        let inside = self.slices.iter().filter(|slice| now - slice.n.min(now) < SLICES);
        let (ok, failed) =
            inside.fold((0u64, 0u64), |(ok, failed), slice| (ok + u64::from(slice.ok), failed + u64::from(slice.failed)));
        let of = ok + failed;
        let trips = of >= u64::from(self.settings.least) && failed * 100 >= of * self.settings.percent;
        if !trips {
            return None;
        }
        self.state = State::Open(now_us.saturating_add(self.settings.rest_us));
        Some(Change::Opens { failed: failed.min(u32::MAX.into()) as u32, of: of.min(u32::MAX.into()) as u32 })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: u64 = 1_000_000;

    fn breaker() -> Breaker {
        Breaker::new(Settings { percent: 50, ..Settings::NONE })
    }

    #[test]
    fn the_breaker_opens_when_half_of_twenty_calls_fail() {
        let mut breaker = breaker();
        (0..10).for_each(|n| assert_eq!(breaker.hears(true, None, n * SECOND / 10), None));
        (0..9).for_each(|_| assert_eq!(breaker.hears(false, None, SECOND), None, "fewer than twenty"));
        assert_eq!(breaker.hears(false, None, SECOND), Some(Change::Opens { failed: 10, of: 20 }));
        assert_eq!(breaker.state(), State::Open(6 * SECOND));
        assert_eq!(breaker.admits(6 * SECOND - 1, Rules::RIGHT), (false, None));
    }

    #[test]
    fn calls_older_than_the_window_do_not_count() {
        let mut breaker = breaker();
        (0..19).for_each(|_| assert_eq!(breaker.hears(false, None, SECOND / 2), None));
        assert_eq!(breaker.hears(false, None, 10 * SECOND), None, "ten slices later the first is gone");
        let mut within = breaker_with_nineteen();
        assert_eq!(within.hears(false, None, 10 * SECOND - 1), Some(Change::Opens { failed: 20, of: 20 }));
    }

    fn breaker_with_nineteen() -> Breaker {
        let mut breaker = breaker();
        (0..19).for_each(|_| assert_eq!(breaker.hears(false, None, SECOND / 2), None));
        breaker
    }

    #[test]
    fn one_trial_call_closes_or_reopens_the_breaker() {
        let mut breaker = breaker_with_nineteen();
        breaker.hears(false, None, SECOND);
        assert_eq!(breaker.admits(6 * SECOND, Rules::RIGHT), (true, Some(Change::HalfOpens)));
        let first = breaker.sends();
        assert!(first.is_some(), "a trial");
        assert_eq!(breaker.admits(6 * SECOND, Rules::RIGHT), (false, None), "one at a time");
        assert_eq!(breaker.hears(true, None, 6 * SECOND), None, "a late reply is no trial");
        assert_eq!(breaker.hears(false, first, 7 * SECOND), Some(Change::Reopens));
        assert_eq!(breaker.admits(12 * SECOND, Rules::RIGHT), (true, Some(Change::HalfOpens)));
        let second = breaker.sends();
        assert_eq!(breaker.hears(true, second, 13 * SECOND), Some(Change::Closes));
        assert_eq!((breaker.state(), breaker.sends()), (State::Closed, None));
        assert_eq!(breaker.hears(false, None, 13 * SECOND), None, "what was before is forgotten");
    }

    #[test]
    fn a_late_trial_of_an_earlier_round_decides_nothing() {
        let mut breaker = Breaker::new(Settings { percent: 50, probes: 2, ..Settings::NONE });
        (0..20).for_each(|_| {
            breaker.hears(false, None, SECOND);
        });
        breaker.admits(6 * SECOND, Rules::RIGHT);
        let (late, fails) = (breaker.sends(), breaker.sends());
        assert_eq!(breaker.hears(false, fails, 7 * SECOND), Some(Change::Reopens));
        assert_eq!(breaker.admits(12 * SECOND, Rules::RIGHT), (true, Some(Change::HalfOpens)));
        let first = breaker.sends();
        assert_eq!(breaker.hears(false, late, 13 * SECOND), None, "it was sent in the round before");
        assert_eq!(breaker.state(), State::HalfOpen { out: 1, ok: 0 });
        assert_eq!(breaker.hears(true, first, 13 * SECOND), None);
        let second = breaker.sends();
        assert_eq!(breaker.hears(true, second, 14 * SECOND), Some(Change::Closes));
    }

    #[test]
    fn the_breaker_is_off_without_settings() {
        let mut none = Breaker::new(Settings::NONE);
        (0..100).for_each(|_| assert_eq!(none.hears(false, None, 1), None));
        assert_eq!(none.admits(1, Rules::RIGHT), (true, None));
    }
}
