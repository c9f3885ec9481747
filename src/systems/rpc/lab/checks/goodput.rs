//! Counts demand, load and goodput per second of true time, and detects metastable failure: goodput must return within a time
//! limit after the last fault ends (`recovers`).
//!
//! A second is bad if its successes are fewer than a tenth of its new calls although no fault is active: no node is down, paused
//! or slow, no link is faulty, and no slowdown is on by the server's clock (Bronson and others 2021, *Metastable failures in
//! distributed systems*). A second without calls is neither good nor bad, so the total of bad seconds can be less than the
//! elapsed time.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::call::{CallEvent, CallOutcome};
use crate::core::client::Client;
use crate::core::config::Config;
use crate::core::server::{Server, ServerEvent};
use crate::journal::latency::{CLASSES, class_of, percentiles};
use netsplit_base::time::SECOND;
use netsplit_base::{Note, encode_fields};
use netsplit_sim::trace::{Event, EventKind};
use std::collections::VecDeque;
use std::sync::Arc;

/// Number of seconds of history kept.
pub(crate) const MOST: usize = 600;

/// What happened in a second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Second {
    /// Calls that began.
    pub demand: u32,
    /// Attempts that reached the server.
    pub offered: u32,
    /// Calls that succeeded, as seen by their callers.
    pub goodput: u32,
    /// Whether an injected fault was active.
    pub trouble: bool,
    /// The p50, p95 and p99 latency by the callers' clocks, microseconds; none if no call succeeded or the second is incomplete.
    pub latency_us: Option<[u64; 3]>,
    /// Latency histogram: calls per class.
    pub spread: [u16; CLASSES],
}

encode_fields!(Second { demand, goodput, trouble; skip offered, latency_us, spread });

/// The end of the latest outage, microseconds: two seconds or more in which most calls failed. `None` if they still do.
/// Takes the number, demand and goodput of each complete second, the latest first.
pub(crate) fn outage_end_us(seconds: impl Iterator<Item = (u64, u32, u32)>) -> Option<u64> {
    let mut seconds = seconds.peekable();
    seconds.next().filter(|&(_, demand, goodput)| is_good(demand, goodput))?;
    let fails = |&(_, demand, goodput): &(u64, u32, u32)| is_failing(demand, goodput);
    loop {
        let (n, ..) = seconds.find(fails)?;
        if seconds.peek().is_some_and(fails) {
            return Some((n + 1) * SECOND);
        }
    }
}

/// Whether a second's successes are at least two thirds of its new calls.
pub(crate) fn is_good(demand: u32, goodput: u32) -> bool {
    goodput > 0 && goodput * 3 >= demand * 2
}

/// Whether they are fewer than half.
pub(crate) fn is_failing(demand: u32, goodput: u32) -> bool {
    goodput * 2 < demand
}

/// The seconds up to now. A clone shares them.
#[derive(Clone, Debug, Default)]
pub struct Goodput {
    /// Number of the first second in `seconds`.
    first: u64,
    seconds: VecDeque<Arc<Second>>,
    /// Consecutive bad seconds, up to the last complete one.
    bad: u64,
    /// Whether any second so far had a fault or was bad.
    was_disturbed: bool,
    /// The number of the first second with successes after the latest such second.
    recovered: Option<u64>,
    /// Latencies of the calls that succeeded in the latest second, microseconds.
    times_us: Vec<u64>,
    /// The successful calls of the whole run.
    successes: u32,
}

encode_fields!(Goodput {
    bad,
    seconds => seconds.back().map_or(Second::default(), |second| **second);
    skip first, was_disturbed, recovered, times_us, successes
});

impl Goodput {
    /// The seconds, oldest first, each with its number; the last one is not over.
    pub fn seconds(&self) -> impl ExactSizeIterator<Item = (u64, &Second)> + DoubleEndedIterator {
        self.seconds.iter().enumerate().map(|(at, second)| (self.first + at as u64, &**second))
    }

    /// Sums over the seconds `from..to`, as far as they are remembered.
    pub fn sum(&self, from: u64, to: u64) -> Second {
        let within = self.seconds().filter(|(n, _)| (from..to).contains(n));
        within.fold(Second::default(), |sum, (_, second)| Second {
            demand: sum.demand + second.demand,
            offered: sum.offered + second.offered,
            goodput: sum.goodput + second.goodput,
            trouble: sum.trouble || second.trouble,
            ..sum
        })
    }

    /// The p50, p95 and p99 latency of the latest second so far, microseconds.
    pub(crate) fn latest_latency_us(&self) -> Option<[u64; 3]> {
        percentiles(&mut self.times_us.clone())
    }

    pub(crate) fn successes(&self) -> u32 {
        self.successes
    }

    /// Time passes up to an event. `server_us` is what the server's monotonic clock showed at a moment of true time up to now.
    pub(super) fn passes(
        &mut self,
        event: &Event,
        config: &Config,
        (has_trouble, server_us): (impl Fn() -> bool, impl Fn(u64) -> u64),
        violations: &mut Violations,
    ) {
        let now = event.at_us / SECOND;
        let acted = matches!(event.kind, EventKind::Crashed | EventKind::Paused | EventKind::Acted | EventKind::Resumed);
        if self.seconds.is_empty() {
            self.first = now;
            self.seconds.push_back(Arc::default());
        }
        let mut last = self.first + self.seconds.len() as u64 - 1;
        if last < now {
            let trouble = has_trouble();
            let begin_us = |n: u64| server_us(n.saturating_mul(SECOND));
            let is_on = |n: u64| config.trigger.is_on_within(begin_us(n), begin_us(n + 1));
            if now - last > MOST as u64 {
                // A long gap without calls: keep only its end.
                self.ends(event, config, trouble || is_on(last), violations);
                self.seconds = std::iter::once(Arc::new(Second { trouble, ..Second::default() })).collect();
                last = now - MOST as u64;
                self.first = last;
            }
            while last < now {
                self.ends(event, config, trouble || is_on(last), violations);
                self.seconds.push_back(Arc::new(Second { trouble, ..Second::default() }));
                last += 1;
            }
            while self.seconds.len() > MOST {
                self.seconds.pop_front();
                self.first += 1;
            }
        }
        if acted && let Some(second) = self.now() {
            second.trouble = true;
        }
    }

    /// A second is over.
    fn ends(&mut self, event: &Event, config: &Config, trouble: bool, violations: &mut Violations) {
        let latency_us = percentiles(&mut self.times_us);
        self.times_us.clear();
        let Some(second) = self.now() else { return };
        second.trouble |= trouble;
        second.latency_us = latency_us;
        let second = *second;
        let is_quiet = second.demand == 0 && second.goodput == 0;
        if is_quiet && !second.trouble {
            return;
        }
        let is_bad = !second.trouble && u64::from(second.goodput) * 10 < u64::from(second.demand);
        self.bad = if is_bad { self.bad + 1 } else { 0 };
        if is_bad || second.trouble {
            (self.was_disturbed, self.recovered) = (true, None);
        } else if self.was_disturbed && second.goodput > 0 {
            self.recovered.get_or_insert(self.first + self.seconds.len() as u64 - 1);
        }
        let bad_us = self.bad_us();
        if bad_us > config.recovery_us {
            let args = [event.at_us, bad_us, second.goodput.into(), second.demand.into(), second.offered.into()];
            violations.at(PropertyId::Recovers, event, Note::new(&notes::RECOVERS_VIOLATED, args), &[], &[config.worker()]);
        }
    }

    /// Total of the consecutive bad seconds up to the last complete one, microseconds.
    pub(super) fn bad_us(&self) -> u64 {
        self.bad.saturating_mul(SECOND)
    }

    /// When calls began to succeed again after the latest fault or bad second, microseconds.
    pub(super) fn recovered_us(&self) -> Option<u64> {
        self.recovered.map(|second| second * SECOND)
    }

    fn now(&mut self) -> Option<&mut Second> {
        self.seconds.back_mut().map(Arc::make_mut)
    }

    /// Checks a client's last step.
    pub(super) fn client(&mut self, client: &Client) {
        let Some(second) = self.seconds.back_mut().map(Arc::make_mut) else { return };
        for observation in client.observations() {
            match observation {
                CallEvent::Began(_) => second.demand += 1,
                CallEvent::Ended { told: CallOutcome::Ok(_), took_us, .. } => {
                    second.goodput += 1;
                    self.successes = self.successes.saturating_add(1);
                    let class = &mut second.spread[class_of(*took_us)];
                    *class = class.saturating_add(1);
                    self.times_us.push(*took_us);
                }
                _ => {}
            }
        }
    }

    /// Checks the server's last step.
    pub(super) fn server(&mut self, server: &Server) {
        let Some(second) = self.now() else { return };
        second.offered +=
            server.observations().iter().filter(|observation| matches!(observation, ServerEvent::Arrived(_))).count() as u32;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clones_share_all_seconds_but_the_one_that_changes() {
        let mut goodput = Goodput { seconds: (0..MOST).map(|_| Arc::default()).collect(), ..Goodput::default() };
        let kept = goodput.clone();
        goodput.now().expect("a second").demand = 1;
        let shared = goodput.seconds.iter().zip(&kept.seconds).filter(|(one, other)| Arc::ptr_eq(one, other)).count();
        assert_eq!((shared, kept.seconds().last().map(|(_, second)| second.demand)), (MOST - 1, Some(0)));
    }
}
