//! The time of a test. It follows the wall clock, except for the times in which the command itself did not run.

use std::time::{Duration, Instant};

/// The longest step. A longer one would time out requests that no node had a chance to see, as after Ctrl+Z.
const STEP_US_MAX: u64 = 200_000;

pub(super) struct Clock {
    /// The instant of time zero, which moves with each skipped stall.
    zero: Instant,
    pub(super) now_us: u64,
}

impl Clock {
    pub(super) fn start() -> Clock {
        Clock { zero: Instant::now(), now_us: 0 }
    }

    pub(super) fn instant(&self, at_us: u64) -> Instant {
        self.zero + Duration::from_micros(at_us)
    }

    pub(super) fn advance(&mut self, to: Instant) {
        let step_us = to.saturating_duration_since(self.instant(self.now_us)).as_micros() as u64;
        self.zero += Duration::from_micros(step_us.saturating_sub(STEP_US_MAX));
        self.now_us += step_us.min(STEP_US_MAX);
    }
}
