//! A server's state is the list of its inputs since its start. The lists of all branches of a run form a tree of steps.

use super::answer::StepResult;
use netsplit_base::{Fingerprint, NodeId};
use std::any::Any;
use std::fmt;

/// The size at which a step is counted beside its texts.
const STEP_BYTES: usize = 200;
/// The size at which a message, a save or a log line is counted beside its text.
const OUTPUT_BYTES: usize = 80;

/// An input with its answer.
pub struct Step {
    /// The hash of all inputs from the start up to this one.
    pub id: Fingerprint,
    /// Its place in the tree, which only the tree reads. It keeps the earlier steps alive.
    pub place: Box<dyn Any>,
    /// Whether it is a server's first after a start.
    pub is_start: bool,
    pub input: String,
    pub answer: StepResult,
    /// The size that counts toward the server's limit. It is the same on all platforms.
    pub bytes: u64,
}

/// The source of a run's steps. Equal arguments give equal steps.
pub trait Steps: fmt::Debug {
    /// The step that follows `parent` with this input.
    fn next(&self, node: NodeId, parent: Option<&Step>, input: String) -> Step;
}

impl Step {
    pub fn new(id: Fingerprint, place: Box<dyn Any>, parent: Option<&Step>, input: String, answer: StepResult) -> Step {
        let outputs = answer.sends.len() + answer.saves.len() + answer.log.len();
        let bytes = (STEP_BYTES + outputs * OUTPUT_BYTES + input.len() + answer.length) as u64;
        Step { id, place, is_start: parent.is_none(), input, answer, bytes }
    }
}

impl fmt::Debug for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.id.fmt(f)
    }
}
