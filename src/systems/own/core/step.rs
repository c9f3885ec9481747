//! A server's state is the list of its inputs since its start. The lists of all branches of a run form a tree of steps.

use super::answer::StepResult;
use super::given::StepInput;
use netsplit_base::Fingerprint;
use std::any::Any;
use std::fmt;
use std::rc::Rc;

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
    pub input: StepInput,
    /// The length of the input's JSON.
    pub input_length: usize,
    pub answer: StepResult,
}

/// The source of a run's steps. Equal arguments give equal steps.
pub trait Steps: fmt::Debug {
    /// The step that follows `parent` with this input.
    fn next(&self, parent: Option<Rc<Step>>, input: StepInput) -> Rc<Step>;
}

impl Step {
    /// The size that counts toward the server's limit. It is the same on all platforms.
    pub fn bytes(&self) -> u64 {
        let answer = &self.answer;
        let outputs = answer.sends.len() + answer.saves.len() + answer.log.len();
        (STEP_BYTES + outputs * OUTPUT_BYTES + self.input_length + answer.length) as u64
    }
}

impl fmt::Debug for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.id.fmt(f)
    }
}
