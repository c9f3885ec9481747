//! A checker's verdict: *holds*, *violated* with evidence, or *unknown* with a reason.

use netsplit_base::{EventId, NodeId};
use std::fmt;

/// Whether a property holds in this run, so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The check has passed so far.
    Holds,
    /// The check failed; the verdict has the evidence.
    Violated,
    /// Not decided.
    Unknown,
}

impl Status {
    /// The name that predicates and words use.
    pub fn name(self) -> &'static str {
        match self {
            Status::Holds => "holds",
            Status::Violated => "violated",
            Status::Unknown => "unknown",
        }
    }
}

/// The evidence for a violation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ViolationEvidence {
    /// Time of the violation, microseconds.
    pub at_us: u64,
    /// The event that violated the property.
    pub event: Option<EventId>,
    /// The events that it points at, in order of time.
    pub events: Vec<EventId>,
    /// The nodes involved.
    pub nodes: Vec<NodeId>,
    /// The log positions involved.
    pub indexes: Vec<u64>,
    /// The client operations involved.
    pub operations: Vec<netsplit_base::OpId>,
    /// The user's own words about it, which follow the verdict's sentence. Only a test's invariant has any.
    pub remark: String,
}

/// A property and the result of its check.
#[derive(Clone, Debug, PartialEq)]
pub struct Verdict {
    /// Id of the property, e.g. `election-safety`; its name and sentences are in the catalog of words.
    pub property: &'static str,
    /// Holds, violated, unknown.
    pub status: Status,
    /// The explanation of the status: a catalog key with arguments.
    pub note: netsplit_base::Note,
    /// The evidence, if the property is violated.
    pub evidence: Option<ViolationEvidence>,
}

/// The property and its status. `words::verdict_sentence` gives the explanation, for which it needs the nodes' names.
impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.property, self.status.name())
    }
}
