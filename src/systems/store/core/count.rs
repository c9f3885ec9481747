//! A request's progress toward its quorum. Nodes report it for the views, and decide nothing by it.

use netsplit_base::{NodeId, OpId};

/// The number of replicas that a count can name.
pub(crate) const NAMED: usize = u32::BITS as usize;

/// The replies that a CP client or an AP coordinator has counted for a request.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Count {
    pub(crate) op: OpId,
    /// One bit for each of the first [`NAMED`] replicas.
    replied: u32,
    pub(crate) needs: usize,
}

impl Count {
    pub(super) fn new(op: OpId, replied: impl Iterator<Item = NodeId>, needs: usize) -> Count {
        let bit = |replica: NodeId| 1u32.checked_shl(replica.0.into()).unwrap_or(0);
        Count { op, replied: replied.take(NAMED).map(bit).fold(0, |all, bit| all | bit), needs }
    }

    /// The replicas that have replied, ascending.
    pub(crate) fn replied(self) -> impl Iterator<Item = NodeId> {
        (0..NAMED as u16).filter(move |n| self.replied >> n & 1 == 1).map(NodeId)
    }

    pub(crate) fn is_complete(self) -> bool {
        self.replied.count_ones() as usize >= self.needs
    }
}
