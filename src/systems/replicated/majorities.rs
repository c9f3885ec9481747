//! The majorities behind a replicated log's leader and one of its writes, as the cluster view draws them.

use crate::base::NodeId;

/// The facts about one write and one election.
#[derive(Debug)]
pub(crate) struct Majorities {
    pub(crate) write: Option<Write>,
    /// The servers whose copies of the write a leader counted.
    pub(crate) saved: Option<Group>,
    /// The servers whose votes elected the present leader. They are left out while the write is pending.
    pub(crate) voted: Option<Group>,
    /// Each server's log around the write, by the server's number.
    pub(crate) logs: Vec<Vec<Cell>>,
    /// The keys of the texts that explain the picture's words, most important first.
    pub(crate) glossary: Vec<&'static str>,
}

/// The write that the picture follows.
#[derive(Debug)]
pub(crate) struct Write {
    /// `x = 7`.
    pub(crate) text: String,
    pub(crate) stage: Stage,
}

/// The progress of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stage {
    /// The leader has too few copies.
    Pending,
    /// The present leader committed it.
    Committed,
    /// It is committed, and the newest leader has crashed or stepped down.
    Leaderless,
    /// An earlier leader committed it, and the present one has it.
    Inherited,
}

/// The servers that a leader counted.
#[derive(Debug)]
pub(crate) struct Group {
    pub(crate) leader: NodeId,
    pub(crate) epoch: u64,
    pub(crate) members: Vec<NodeId>,
}

/// One entry in a server's log.
#[derive(Debug)]
pub(crate) struct Cell {
    pub(crate) index: u64,
    pub(crate) epoch: u64,
    /// `x=7`; empty if the entry writes nothing.
    pub(crate) text: String,
    /// Whether any leader has committed the entry. This server may not know yet.
    pub(crate) is_committed: bool,
    /// Whether the entry is the write that the picture follows.
    pub(crate) is_followed: bool,
}

impl Majorities {
    pub(crate) fn stage(&self) -> Option<Stage> {
        self.write.as_ref().map(|write| write.stage)
    }
}
