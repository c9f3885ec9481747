//! The question put to the judge, and its answer.

/// A consistency model. Each of the first three implies all that follow it.
///
/// Only linearizability looks at real time. For the others, *older* means causally older, and a client that calls again before
/// its answer has come counts as several clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Model {
    /// One order explains all answers, and each operation takes effect between its call and its answer. With
    /// transactions, this is strict serializability.
    Linearizable,
    /// One order explains all answers and keeps each client's own order.
    Sequential,
    /// Causal memory: for each client, one order of all writes explains its reads and puts causes before effects.
    Causal,
    /// No read returns something older than its client's own write.
    ReadYourWrites,
    /// No read returns something older than its client has read, or a write that the client has seen replaced.
    MonotonicReads,
    /// A client that has read a write sees it after that writer's earlier writes.
    MonotonicWrites,
    /// A client that has read a write sees it after the writes which that writer had read.
    WritesFollowReads,
}

impl Model {
    /// All models, strongest first.
    pub const ALL: [Model; 7] = [
        Model::Linearizable,
        Model::Sequential,
        Model::Causal,
        Model::ReadYourWrites,
        Model::MonotonicReads,
        Model::MonotonicWrites,
        Model::WritesFollowReads,
    ];

    /// The id in files, flags and keys of sentences.
    pub const fn name(self) -> &'static str {
        match self {
            Model::Linearizable => "linearizable",
            Model::Sequential => "sequential",
            Model::Causal => "causal",
            Model::ReadYourWrites => "read-your-writes",
            Model::MonotonicReads => "monotonic-reads",
            Model::MonotonicWrites => "monotonic-writes",
            Model::WritesFollowReads => "writes-follow-reads",
        }
    }
}

/// The answer. Operations are named by their index in the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Judgment {
    /// The history fits the model.
    Passes {
        /// The operations that took effect, in an order that explains all answers. Empty if the model needs no single order and
        /// none was found.
        order: Vec<u32>,
    },
    /// The history contradicts the model.
    Violated(Evidence),
    /// Not decided.
    Unknown(Reason),
}

/// A part of a history that cannot be right, whether or not the other operations took effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Evidence {
    /// The operations that contradict each other, in the order of their answers; never empty. Usually one to four, but a counter
    /// that lacks one of many additions needs them all.
    pub operations: Vec<u32>,
    /// Other operations that may have written the values which these returned; for a counter, all additions that it may hold. A
    /// failed write is listed if there is no other.
    pub sources: Vec<u32>,
    /// No operation can be left out. False if the budget ended before that was certain.
    pub minimal: bool,
}

/// Why a history was not decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The search used up its steps or its memory.
    TooManyOrders {
        /// The operation that it could not get past, if there is one.
        stuck_at: Option<u32>,
    },
    /// A value was written more than once, so there are too many ways to match reads with writes.
    RepeatedValues,
    /// The model is defined for reads and writes, and this operation is neither.
    NotReadOrWrite(u32),
    /// This operation belongs to another data type than the first one on its key.
    MixedTypes(u32),
}

/// The effort after which the answer is *unknown*. It is counted, not timed, so the answer is the same on every machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget {
    /// Steps of search, on top of an allowance for each operation.
    pub steps: u64,
}

impl Default for Budget {
    /// About two seconds. The allowance adds up to ten more for millions of operations.
    fn default() -> Budget {
        Budget { steps: 400_000_000 }
    }
}
