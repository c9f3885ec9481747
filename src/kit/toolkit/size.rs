//! The sizes of a cluster that the settings and the design allow.

use super::{entry, info, naming, open};
use netsplit_contract::design;
use netsplit_contract::validate::MAX_NODES;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::{Cluster, Plan, Workload};
use netsplit_sim::resize::{renumbered, resized};

/// The number of servers that a plan calls for; `None` if the user chooses it, or if the design is invalid. In a pair, the first
/// run that calls for a number decides.
pub fn servers_for(plan: &Plan) -> Option<u16> {
    design::check(plan, info(&plan.system)?).ok()?;
    let mut runs = plan.runs().iter().map(|which| plan.alone(*which));
    runs.find_map(|alone| (entry(&alone.system)?.servers)(&alone))
}

/// The plan with the number of servers that its settings and design call for. See [`resized`] for what happens to its nodes.
pub fn sized(plan: Plan) -> Plan {
    let cluster = Cluster { servers: servers_for(&plan).unwrap_or(plan.cluster.servers), ..plan.cluster };
    if cluster == plan.cluster || cluster.nodes() > MAX_NODES {
        // Opening the plan reports that it has too many nodes.
        return Plan { cluster, ..plan };
    }
    resized(&plan, cluster)
}

/// Like [`sized`], for a plan whose settings have changed: each node follows its name, and one whose name is gone is dropped.
pub fn sized_by_name(plan: Plan, before: NodeNames) -> Plan {
    let Some(servers) = servers_for(&plan).filter(|servers| *servers != plan.cluster.servers) else { return plan };
    let cluster = Cluster { servers, ..plan.cluster };
    let (after, _) = naming(&renumbered(&plan, cluster, &|_| None));
    renumbered(&plan, cluster, &|node| after.node(&before.name(node)))
}

/// The least and the greatest number of servers with which a plan's settings open.
pub fn server_range(plan: &Plan) -> [u16; 2] {
    let bare = Plan { workload: Workload::default(), faults: Vec::new(), interventions: Vec::new(), ..plan.clone() };
    [farthest_size(&bare, 1), farthest_size(&bare, MAX_NODES as u16 - plan.cluster.clients)]
}

/// Bisects between the plan's number of servers, which opens, and `limit`.
fn farthest_size(plan: &Plan, limit: u16) -> u16 {
    let opens = |servers| open(&resized(plan, Cluster { servers, ..plan.cluster })).is_ok();
    if opens(limit) {
        return limit;
    }
    let mut accepted = plan.cluster.servers;
    let mut refused = limit;
    while accepted.abs_diff(refused) > 1 {
        let middle = accepted.midpoint(refused);
        if opens(middle) {
            accepted = middle;
        } else {
            refused = middle;
        }
    }
    accepted
}
