//! Timeouts that a plan sets for single servers.

use super::playground::set_in;
use super::setting_hints::with_values;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Scope, SystemInfo};
use netsplit_contract::validate::OpenError;
use netsplit_sim::plan::Plan;
use std::sync::Arc;

/// The timers of a leader election, which each server may have for itself.
pub const ELECTION: &[(&str, Scope)] =
    &[("election_timeout_us_min", Scope::Node), ("election_timeout_us_max", Scope::Node), ("heartbeat_us", Scope::Node)];

/// The configurations of a cluster.
pub struct Configs<C> {
    /// Covers all servers: it has the least of their minimums, and the greatest of their other values. Checks wait by it.
    pub shared: Arc<C>,
    /// By server; empty if no server has a setting of its own.
    pub own: Vec<Arc<C>>,
}

/// Reads and validates the settings of each server, and then those that cover them all. So a server's heartbeats must also be
/// frequent enough for the others.
pub fn configs<C>(plan: &Plan, info: &SystemInfo, read: fn(&Plan) -> Result<C, OpenError>) -> Result<Configs<C>, OpenError> {
    let mut own = Vec::new();
    if plan.nodes.iter().all(|node| node.settings.is_empty()) {
        return Ok(Configs { shared: Arc::new(read(plan)?), own });
    }
    let mut alone = plan.clone();
    let mut widest = plan.clone();
    for server in (0..plan.cluster.servers).map(NodeId) {
        for setting in info.settings.iter().filter(|setting| info.scope(setting.name) == Scope::Node) {
            let value = plan.setting_at(server, setting.name).unwrap_or(setting.default);
            let so_far = if own.is_empty() { value } else { widest.setting(setting.name).unwrap_or(value) };
            let bound = if setting.name.ends_with("_min") { so_far.min(value) } else { so_far.max(value) };
            set_in(&mut alone.settings, setting.name, value);
            set_in(&mut widest.settings, setting.name, bound);
        }
        own.push(Arc::new(read(&alone).map_err(|error| at_server(error, &alone, info, server))?));
    }
    match read(&widest) {
        Ok(shared) => Ok(Configs { shared: Arc::new(shared), own }),
        Err(error) => {
            let OpenError { code, message, hint, .. } = with_values(error, &widest, info);
            Err(OpenError::new("nodes", code, format!("{message}, also that of another server"), hint))
        }
    }
}

/// Moves an error to the server's own setting that it names, if there is one.
fn at_server(error: OpenError, alone: &Plan, info: &SystemInfo, server: NodeId) -> OpenError {
    for (n, own) in alone.nodes.iter().enumerate().filter(|(_, own)| own.node == server) {
        if let Some(setting) = own.settings.iter().find(|setting| error.message.contains(&setting.name)) {
            return OpenError { place: format!("nodes[{n}].settings.{}", setting.name), ..with_values(error, alone, info) };
        }
    }
    error
}
