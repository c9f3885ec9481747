//! What the page offers in each mode.

use super::Paxos;
use super::requests::CITIES;
use crate::views::{BALLOTS, SLOTS, lanes};
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::controls::Mode;
use netsplit_toolkit::replicated::log_grid;
use netsplit_toolkit::view::{CLUSTER, HISTORY, SPACE_TIME};

static SINGLE: Mode =
    Mode { id: "paxos.single", views: &[BALLOTS.id, lanes::VIEW.id, CLUSTER, SPACE_TIME], client_keys: &CITIES };
static MULTI: Mode =
    Mode { id: "paxos.multi", views: &[CLUSTER, log_grid::SLOTS_VIEW.id, SLOTS.id, SPACE_TIME, HISTORY], client_keys: &[] };

/// Only the servers of the multi mode elect a leader.
pub(super) fn uses_setting(run: &dyn Run, node: NodeId, _: &str) -> bool {
    !run.cluster().is_client(node) && mode(run).is_some_and(|mode| mode.id == MULTI.id)
}

pub(super) fn mode(run: &dyn Run) -> Option<&'static Mode> {
    let is_single = CheckedWorld::<Paxos>::of(run)?.world().deployment().config.is_single();
    Some(if is_single { &SINGLE } else { &MULTI })
}
