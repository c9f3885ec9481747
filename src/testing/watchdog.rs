//! Notices a step of the user's code that never ends, natively. `node.js` does the same for wasm.
//!
//! A loaded or suspended machine must raise no alarm. So the watchdog spins beside a slow step, and counts only the time in which
//! it runs itself. The watched thread gets about the same share of the processors.

use crate::platform::print;
use crate::steps::{self, Steps, Terms};
use std::sync::Arc;
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread;
use std::time::{Duration, Instant};

/// The time between two looks.
pub(crate) const POLL: Duration = Duration::from_millis(100);
/// Between two readings of the clock that are further apart, this thread was not running.
const GAP_MAX: Duration = Duration::from_micros(500);
/// The status of a failed test program.
const FAILED: i32 = 101;

/// A watched thread.
pub(crate) struct Watch {
    pub(crate) steps: Arc<Steps>,
    /// Its step at the last look.
    seen: Option<u32>,
}

impl Watch {
    pub(crate) fn new(steps: Arc<Steps>) -> Watch {
        Watch { steps, seen: None }
    }

    fn is_in_same_step(&self) -> bool {
        self.seen.is_some() && self.steps.current() == self.seen
    }
}

/// Takes one look, which lasts up to the timeout, and removes the threads that stayed in one step for that long.
pub(crate) fn take_stuck(watches: &mut Vec<Watch>, terms: &Terms) -> Vec<Watch> {
    let timeout = Duration::from_micros(terms.timeout_us);
    let mut waited = Duration::ZERO;
    let mut before = Instant::now();
    while waited < timeout && watches.iter().any(Watch::is_in_same_step) {
        let now = Instant::now();
        waited += (now - before).min(GAP_MAX);
        before = now;
    }
    let stuck = Vec::from_iter(watches.extract_if(.., |watch| watch.is_in_same_step()));
    for watch in watches {
        watch.seen = watch.steps.current();
    }
    stuck
}

/// Watches this thread until the result is dropped. Nothing can interrupt a thread, so an endless loop ends the whole program.
pub(crate) fn watch_this_thread(test: String, terms: Terms) -> Sender<()> {
    let (guard, ended) = mpsc::channel();
    let mut watches = vec![Watch::new(steps::of_this_thread())];
    // A platform without threads still runs the test.
    _ = thread::Builder::new().name("watchdog".to_owned()).spawn(move || {
        while ended.recv_timeout(POLL) == Err(RecvTimeoutError::Timeout) {
            if let Some(stuck) = take_stuck(&mut watches, &terms).first() {
                print(&format!("\nThe test {test} failed, and ends this program.\n{}", stuck.steps.endless_loop(&terms)));
                std::process::exit(FAILED);
            }
        }
    });
    guard
}
