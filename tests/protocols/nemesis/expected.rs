//! Expected violations: those that follow a failure mode beyond the property's tolerance.

use crate::nemesis::raft::outruns_lease;
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::tolerance::FailureMode;
use netsplit_sim::plan::Plan;

/// A fault that took effect at a node.
pub(crate) struct Fault {
    pub(crate) at_us: u64,
    pub(crate) node: NodeId,
    /// The key of the node's role; for a restart, of the role in which it went down.
    pub(crate) role: &'static str,
    pub(crate) kind: FaultKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum FaultKind {
    /// The node restarted, and its memory is gone.
    Restarted,
    /// It restarted with an empty disk that had held records.
    Wiped,
    /// It restarted with a record that has a wrong checksum, which it can see.
    Damaged,
    /// A message arrived after this many microseconds, later than any before it.
    Late(u64),
}

/// Whether a complaint of this `name` is expected at `at_us`: a violated property, or the note with which a core halted.
/// A planned restart, disk fault or delay counts only if it is among the `earlier` faults. A request counts
/// only if it is later than a message may be.
pub(crate) fn is_expected(run: &dyn Run, plan: &Plan, name: &str, at_us: u64, earlier: &[Fault]) -> bool {
    let (tolerance, mut failure_modes) = (run.tolerance(name), FailureMode::of_plan(plan, at_us));
    failure_modes.retain(|failure_mode| match failure_mode {
        FailureMode::Restart(_) | FailureMode::LostDisk(_) | FailureMode::DamagedDisk(_) | FailureMode::Delay(_) => false,
        // The swarm's disks are never slow enough to excuse anything.
        FailureMode::SlowDisk(_) => false,
        FailureMode::Request(at_us, _) => *at_us > tolerance.delay_us_max,
        FailureMode::Drift(_) if plan.system == "raft" => outruns_lease(plan, at_us),
        _ => true,
    });
    failure_modes.extend(earlier.iter().map(|fault| match fault.kind {
        FaultKind::Restarted => FailureMode::Restart(fault.node),
        FaultKind::Wiped => FailureMode::LostDisk(fault.node),
        FaultKind::Damaged => FailureMode::DamagedDisk(fault.node),
        FaultKind::Late(delay_us) => FailureMode::Delay(delay_us),
    }));
    !tolerance.bears(failure_modes)
}
