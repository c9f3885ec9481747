//! The service of replicas whose leader changes with the view, as in PBFT and HotStuff.

use super::clients::is_waiting;
use super::{Expectation, Phrase, Probe, Quorum, Service};
use netsplit_base::NodeId;

/// The leader of the latest view that has started.
pub struct ViewLeader {
    pub node: NodeId,
    /// Whether the replicas have given up on a leader, and do not yet work under another one.
    pub is_changing: bool,
}

impl ViewLeader {
    pub fn service(&self, probe: &Probe<'_>, quorum: &Quorum, expectation: &Expectation) -> Service {
        let obstacle = |client| quorum.obstacle(probe, client).or_else(|| self.obstacle(probe, quorum, client));
        // Any event of a replica can change the view.
        Service { watched: 0..usize::MAX, ..expectation.judge(probe, quorum.shortage(probe), &obstacle) }
    }

    fn obstacle(&self, probe: &Probe<'_>, quorum: &Quorum, client: NodeId) -> Option<Phrase> {
        let key = if probe.is_down(self.node) {
            "service.view.leader-down"
        } else if probe.is_paused(self.node) {
            "service.view.leader-paused"
        } else if probe.reached(self.node, &quorum.members).len() < quorum.needed {
            "service.view.leader-cut-off"
        } else if self.is_changing && (probe.pause_us().is_some() || is_waiting(probe, client)) {
            // Without a request, there is no commit that would end the change.
            return Some(Phrase::symptom("service.view.changing"));
        } else {
            return None;
        };
        Some(Phrase::new(key).node("leader", self.node))
    }
}
