//! Confines a fault to the servers that run a program. Maelstrom never cuts off a client or a service, and its nodes rely on that.

use netsplit_base::NodeId;
use netsplit_sim::plan::{Action, Cut};

/// The actions of a fault, without its effects on other nodes than the first `servers`. There are none if nothing is left of it.
pub(super) fn confined(actions: Vec<(u64, Action)>, servers: u16) -> Vec<(u64, Action)> {
    let is_server = |node: &NodeId| node.0 < servers;
    let mut kept = Vec::new();
    for (after_us, mut action) in actions {
        match &action {
            Action::Cut(Cut::Isolate(node)) => action = split(&[*node], servers),
            Action::Cut(Cut::Islands(sides)) => action = split(&sides[0], servers),
            _ => {}
        }
        match &mut action {
            Action::Cut(Cut::Links(links)) | Action::Hold(links) | Action::Release(links) => {
                links.retain(|(from, to)| is_server(from) && is_server(to));
                if links.is_empty() {
                    return Vec::new();
                }
            }
            Action::Channel(rule) => {
                for nodes in [&mut rule.select.from, &mut rule.select.to] {
                    if !nodes.iter().all(is_server) {
                        return Vec::new();
                    }
                    if nodes.is_empty() {
                        nodes.extend((0..servers).map(NodeId));
                    }
                }
            }
            Action::Message { message, .. } if !is_server(&message.place().node()) || !is_server(&message.place().to()) => {
                continue;
            }
            Action::Crash(node) | Action::Restart { node, .. } | Action::Pause(node) | Action::Resume(node)
                if !is_server(node) =>
            {
                continue;
            }
            _ => {}
        }
        kept.push((after_us, action));
    }
    kept
}

/// Cuts the links between a side and the other servers.
fn split(side: &[NodeId], servers: u16) -> Action {
    let mut links = Vec::new();
    for near in side {
        for far in (0..servers).map(NodeId).filter(|server| !side.contains(server)) {
            links.extend([(*near, far), (far, *near)]);
        }
    }
    Action::Cut(Cut::Links(links))
}
