//! The records that reach a node's disk, including those that survive a crash and so have no event of their own.

use crate::core::role::Role;
use netsplit_base::NodeId;
use netsplit_node::{RecordSummary, Slot};
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};

/// How many slots of one node's disk have been seen.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Writes(usize);

impl Writes {
    /// The records that an event at the node has added.
    pub(super) fn added<D: Deployment<Node = Role>>(
        &mut self,
        event: &Event,
        node: NodeId,
        world: &World<D>,
    ) -> Vec<RecordSummary> {
        let disk = &world.hosts()[node.index()].disk;
        let (intact, damaged, _) = disk.counts();
        let seen = std::mem::replace(&mut self.0, (intact + damaged) as usize);
        if event.kind == EventKind::Persisted {
            return vec![RecordSummary { kind: event.sub, node: event.peer, figure: event.figure() }];
        }
        if self.0 <= seen {
            return Vec::new();
        }
        disk.clone().read().into_iter().skip(seen).filter_map(Slot::intact).map(|record| record.summary()).collect()
    }
}
