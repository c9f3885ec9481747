//! Follows the faults of single nodes, to find the repairs that come without their fault.

use netsplit_base::NodeId;
use netsplit_sim::plan::{Action, ClockAct, DiskAct, Plan};
use netsplit_sim::traitor::{TRUTH, TraitorAct};

/// A fault that one kind of action both starts and ends.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fault {
    Slowness,
    Drift,
    FullDisk,
    LostWrites,
    TornWrites,
    Lies,
}

/// The faults that the nodes of one run have.
pub(super) struct NodeFaults(Vec<(NodeId, Fault)>);

impl NodeFaults {
    pub(super) fn at_start(plan: &Plan) -> NodeFaults {
        let mut faults = NodeFaults(Vec::new());
        for clock in &plan.clocks {
            faults.set(clock.node, Fault::Drift, clock.rate_ppm != 0);
        }
        for node in (0..plan.cluster.nodes() as u16).map(NodeId) {
            faults.set(node, Fault::LostWrites, plan.disk.lose_unsynced_ppm > 0);
            faults.set(node, Fault::TornWrites, plan.disk.torn_tail_ppm > 0);
        }
        faults
    }

    /// Records an action that was carried out. True if it ends a fault that its node does not have.
    pub(super) fn is_needless(&mut self, action: &Action) -> bool {
        let (node, fault, is_on) = match action {
            Action::Slow { node, service_us, .. } => (node, Fault::Slowness, *service_us > 0),
            Action::Clock { node, act: ClockAct::Rate(ppm) } => (node, Fault::Drift, *ppm != 0),
            Action::Disk { node, act: DiskAct::Full(is_full) } => (node, Fault::FullDisk, *is_full),
            Action::Disk { node, act: DiskAct::LoseUnsynced(ppm) } => (node, Fault::LostWrites, *ppm > 0),
            Action::Disk { node, act: DiskAct::TornTail(ppm) } => (node, Fault::TornWrites, *ppm > 0),
            Action::Traitor { node, act: TraitorAct::Behave { lie, .. } } => (node, Fault::Lies, lie != TRUTH),
            Action::Traitor { node, .. } => (node, Fault::Lies, true),
            _ => return false,
        };
        let was_on = self.set(*node, fault, is_on);
        !was_on && !is_on
    }

    /// Returns whether the node had the fault before.
    fn set(&mut self, node: NodeId, fault: Fault, is_on: bool) -> bool {
        let was_on = self.0.contains(&(node, fault));
        self.0.retain(|known| *known != (node, fault));
        self.0.extend(is_on.then_some((node, fault)));
        was_on
    }
}
