//! A server's state is the list of its inputs since its start. The lists of all branches of a run form a tree of steps.

use super::answer::StepResult;
use netsplit_base::{Fingerprint, NodeId};
use std::fmt;
use std::rc::Rc;

/// An input with its answer.
pub struct Step {
    /// The hash of all inputs from the start up to this one.
    pub id: Fingerprint,
    /// The step before; `None` at a start.
    pub parent: Option<Rc<Step>>,
    pub input: Box<str>,
    pub answer: StepResult,
    /// An estimate of the step's memory that is the same on all platforms.
    pub bytes: u64,
}

/// The source of a run's steps. Equal arguments give equal steps.
pub trait Steps: fmt::Debug {
    /// The step that follows `parent` with this input.
    fn next(&self, node: NodeId, parent: Option<&Rc<Step>>, input: &str) -> Rc<Step>;
}

/// Frees the earlier steps in a loop, because recursion would overflow the stack.
impl Drop for Step {
    fn drop(&mut self) {
        while let Some(mut parent) = self.parent.take().and_then(Rc::into_inner) {
            self.parent = parent.parent.take();
        }
    }
}

impl fmt::Debug for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.id.fmt(f)
    }
}
