//! The algorithm beside the picture is complete, fits one screen, and tells the truth about a run.
//!
//! `NETSPLIT_ALGORITHMS=lock,clock` tests only those systems. With `--nocapture`, `cards` prints one card of each kind.

mod cards;
mod clocks;
mod declarations;
mod endings;
mod reader;
mod runs;
mod truth;

use netsplit_registry::SYSTEMS;
use netsplit_toolkit::Entry;
use std::collections::BTreeSet;

/// The systems under test. A user's program has no algorithm.
fn systems() -> Vec<&'static Entry> {
    let chosen = std::env::var("NETSPLIT_ALGORITHMS").ok();
    let is_chosen = |entry: &Entry| chosen.as_ref().is_none_or(|ids| ids.split(',').any(|id| id == entry.id));
    SYSTEMS.iter().copied().filter(|entry| !entry.runs_programs && is_chosen(entry)).collect()
}

/// Collects what is wrong, so that one run of a test reports all of it.
#[derive(Default)]
struct Faults(BTreeSet<String>);

impl Faults {
    fn add(&mut self, fault: String) {
        self.0.insert(fault);
    }

    #[track_caller]
    fn assert_none(self) {
        assert!(self.0.is_empty(), "\n{}", Vec::from_iter(self.0).join("\n"));
    }
}
