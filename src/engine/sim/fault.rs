//! A fault with its repair, as the tests of exercises and of programs plan it.

use super::plan::{Action, Cut, PlannedAction};
use netsplit_base::NodeId;

/// A fault and its repair at their times. Shrinking removes them only together, so that correct code passes the shorter run.
pub type Episode = Vec<PlannedAction>;

/// The actions that begin a fault, and those that repair it.
pub struct Fault {
    pub begin: Vec<Action>,
    pub repair: Vec<Action>,
}

impl Fault {
    /// A partition of any shape.
    pub fn cut(cut: Cut) -> Fault {
        Fault { begin: vec![Action::Cut(cut)], repair: vec![Action::Heal(Vec::new())] }
    }

    /// A partition between one side and the other servers. Clients and services reach both.
    pub fn split(servers: &[NodeId], side: &[NodeId]) -> Fault {
        let links = servers.iter().flat_map(|from| servers.iter().map(move |to| (*from, *to)));
        Fault::cut(Cut::Links(links.filter(|(from, to)| side.contains(from) != side.contains(to)).collect()))
    }

    /// A crash of some nodes, which keep their disks.
    pub fn crash(nodes: &[NodeId]) -> Fault {
        let (begin, repair) = nodes.iter().map(|&node| (Action::Crash(node), Action::Restart { node, empty: false })).unzip();
        Fault { begin, repair }
    }

    /// A pause of some nodes.
    pub fn pause(nodes: &[NodeId]) -> Fault {
        let (begin, repair) = nodes.iter().map(|&node| (Action::Pause(node), Action::Resume(node))).unzip();
        Fault { begin, repair }
    }

    /// The fault between two times, microseconds.
    pub fn during(self, start_us: u64, end_us: u64) -> Episode {
        let at = |at_us| move |action| PlannedAction { at_us, action };
        self.begin.into_iter().map(at(start_us)).chain(self.repair.into_iter().map(at(end_us))).collect()
    }
}
