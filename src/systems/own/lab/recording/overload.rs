//! The lag of a test on an overloaded machine. With it, something that is missing at the end may only be late.

use crate::checks::notes::{NODE_LAGS, RUNNER_LAGS};
use netsplit_base::Note;
use netsplit_json::Value;

const RUNNER_KEY: &str = "runner_lag_us";
const NODE_KEY: &str = "node_lag_us";
/// The keys of a recording's design that hold a lag.
pub(crate) const KEYS: [&str; 2] = [RUNNER_KEY, NODE_KEY];

/// Who fell behind, and by how many microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Overload {
    /// The command fell behind the clock.
    Runner(u64),
    /// A node fell behind its input.
    Node(u64),
}

impl Overload {
    pub(super) fn read(design: &Value) -> Option<Overload> {
        let of_runner = design[RUNNER_KEY].as_u64().map(Overload::Runner);
        of_runner.or(design[NODE_KEY].as_u64().map(Overload::Node))
    }

    pub(super) fn write(self, design: &mut Value) {
        match self {
            Overload::Runner(lag_us) => design[RUNNER_KEY] = lag_us.into(),
            Overload::Node(lag_us) => design[NODE_KEY] = lag_us.into(),
        }
    }

    /// The sentence of the verdicts that it leaves unknown.
    pub(crate) fn note(self) -> Note {
        match self {
            Overload::Runner(lag_us) => Note::new(&RUNNER_LAGS, [lag_us]),
            Overload::Node(lag_us) => Note::new(&NODE_LAGS, [lag_us]),
        }
    }
}
