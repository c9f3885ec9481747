//! The views that a run offers. They depend only on its settings and planned actions, so no tab comes or goes with the cursor.

use super::lanes::{LANES, MEMBERS};
use super::{log, snapshot};
use crate::core::{Admin, MAX_CHANGING_SERVERS};
use crate::{ENTRY, Raft, actions};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::plan::Action;
use netsplit_toolkit::controls::Mode;
use netsplit_toolkit::tabs;
use netsplit_toolkit::view::{CLUSTER, HISTORY, SPACE_TIME};

const PLAIN: Mode = Mode { id: "raft", views: &[CLUSTER, log::VIEW.id, LANES.id, SPACE_TIME, HISTORY], client_keys: &[] };
const WITH_MEMBERS: Mode = Mode { views: &[CLUSTER, MEMBERS.id, log::VIEW.id, LANES.id, SPACE_TIME, HISTORY], ..PLAIN };
const WITH_SNAPSHOT: Mode = Mode { views: &[CLUSTER, snapshot::VIEW.id, log::VIEW.id, LANES.id, SPACE_TIME, HISTORY], ..PLAIN };
const WITH_BOTH: Mode = Mode { views: tabs!(ENTRY, [CLUSTER, SPACE_TIME, HISTORY]), ..PLAIN };

/// A setting counts if the plan names it, even as 0: a lesson keeps its view when its switch turns the feature off.
pub(crate) fn mode(run: &dyn Run) -> Option<&'static Mode> {
    let plan = CheckedWorld::<Raft>::of(run)?.world().plan();
    let names = |name: &str| plan.settings.iter().any(|setting| setting.name == name);
    let requests = || {
        plan.faults.iter().filter_map(|planned| match &planned.action {
            Action::System { verb, node, args, .. } => actions::parse(plan.cluster, verb, *node, args).ok(),
            _ => None,
        })
    };
    let changes = names("spare_servers") || names("joint_consensus") || requests().any(|it| matches!(it, Admin::Change(_)));
    let compacts = names("snapshot_entries") || requests().any(|it| it == Admin::Snapshot);
    Some(match (changes && plan.cluster.servers <= MAX_CHANGING_SERVERS, compacts) {
        (false, false) => &PLAIN,
        (true, false) => &WITH_MEMBERS,
        (false, true) => &WITH_SNAPSHOT,
        (true, true) => &WITH_BOTH,
    })
}
