//! Stops a search at its time budget or when memory runs low, and shows its progress on a terminal.

use super::coverage::Coverage;
use crate::memory::Gauge;
use std::io::{self, IsTerminal, Write};
use std::time::{Duration, Instant};

/// The time between two updates of the progress line.
const INTERVAL: Duration = Duration::from_millis(200);

/// The reason why a search was stopped before its end.
#[derive(Clone, Copy)]
pub(super) enum Stop {
    Budget,
    LowMemory,
}

/// How long a search took, and why it was stopped, if it was.
#[derive(Clone, Copy)]
pub(super) struct Outcome {
    pub(super) elapsed: Duration,
    pub(super) stop: Option<Stop>,
}

pub(super) struct Monitor {
    started: Instant,
    budget: Option<Duration>,
    gauge: Gauge,
    stop: Option<Stop>,
    /// The time of the last update of the progress line; `None` if standard error is no terminal.
    shown: Option<Instant>,
    /// The length of the progress line on the screen.
    width: usize,
}

impl Monitor {
    pub(super) fn new(budget: Option<Duration>) -> Monitor {
        let started = Instant::now();
        Monitor {
            started,
            budget,
            gauge: Gauge::new(),
            stop: None,
            shown: io::stderr().is_terminal().then_some(started),
            width: 0,
        }
    }

    /// Shows the progress, and decides whether the search may go on.
    pub(super) fn goes_on(&mut self, coverage: &Coverage) -> bool {
        let elapsed = self.started.elapsed();
        self.show(&coverage.status(elapsed));
        self.stop = self.budget.is_some_and(|budget| elapsed >= budget).then_some(Stop::Budget);
        self.has_memory() && self.stop.is_none()
    }

    /// Like `goes_on`, for a search that has found a run. Shrinking may exceed the budget.
    pub(super) fn shrinks_on(&mut self) -> bool {
        self.show("found a run, shrinking it");
        self.has_memory()
    }

    fn has_memory(&mut self) -> bool {
        let is_low = self.gauge.is_low();
        self.stop = is_low.then_some(Stop::LowMemory).or(self.stop);
        !is_low
    }

    fn show(&mut self, status: &str) {
        if let Some(shown) = self.shown.as_mut().filter(|shown| shown.elapsed() >= INTERVAL) {
            *shown = Instant::now();
            self.replace_line(&format!("{} s: {status}", self.started.elapsed().as_secs()));
        }
    }

    /// Erases the progress line.
    pub(super) fn finish(mut self) -> Outcome {
        if self.width > 0 {
            self.replace_line("");
        }
        Outcome { elapsed: self.started.elapsed(), stop: self.stop }
    }

    /// The carriage return bypasses `Escaping`, so the line must have no text from a file.
    fn replace_line(&mut self, line: &str) {
        let _ = io::stderr().write_all(format!("\r{line:width$}\r", width = self.width).as_bytes());
        self.width = line.len();
    }
}
