//! Raft's own actions: an operator's requests to a server.
//!
//! The action's node is the server that is asked: the leader, except for a snapshot. Its numbers name servers from 1, as in S1.

use super::core::{Admin, Change, MAX_CHANGING_SERVERS};
use netsplit_base::NodeId;
use netsplit_replicated::quorum::NodeSet;
use netsplit_sim::plan::Cluster;

pub(super) const VERBS: &[&str] =
    &["add-server", "add-learner", "remove-server", "replace-server", "set-voters", "transfer-leadership", "take-snapshot"];

/// The request that an action stands for, or the reason why no state of the cluster allows it.
pub(super) fn parse(cluster: Cluster, verb: &str, node: NodeId, args: &[u64]) -> Result<Admin, String> {
    if cluster.is_client(node) {
        return Err(format!("\"{verb}\" is a request to a server, not to a client"));
    }
    let server = |number: &u64| match u16::try_from(*number) {
        Ok(number @ 1..) if number <= cluster.servers => Ok(NodeId(number - 1)),
        _ => Err(format!("there is no server {number}; the servers have the numbers 1 to {}", cluster.servers)),
    };
    let servers: Vec<NodeId> = args.iter().map(server).collect::<Result<_, _>>()?;
    let takes = |words: &str| Err(format!("\"{verb}\" takes {words}, found {}", args.len()));
    let change = match (verb, &servers[..]) {
        ("take-snapshot", []) => return Ok(Admin::Snapshot),
        ("take-snapshot", _) => return takes("no number"),
        ("transfer-leadership", &[target]) => return Ok(Admin::Transfer(target)),
        ("add-server", &[server]) => Change::Add(server),
        ("add-learner", &[server]) => Change::AddLearner(server),
        ("remove-server", &[server]) => Change::Remove(server),
        ("replace-server", &[old, new]) => Change::Replace { old, new },
        ("replace-server", _) => return takes("the numbers of the old and the new server"),
        ("set-voters", [_, ..]) => Change::SetVoters(servers.iter().copied().collect::<NodeSet>().first_word()),
        ("set-voters", []) => return takes("the numbers of one or more servers"),
        _ => return takes("the number of one server"),
    };
    if cluster.servers > MAX_CHANGING_SERVERS {
        return Err(format!("members can change only in a cluster of at most {MAX_CHANGING_SERVERS} servers"));
    }
    Ok(Admin::Change(change))
}
