//! The groups of a system's nodes, and which nodes talk to each other.
//!
//! The cluster view draws a line only between nodes that talk, and the partition editor offers each group as a whole.
//!
//! A test compares each system's topology with the messages of every built-in run. `shared_views::cluster` draws peers as a ring, and
//! `diagram` draws the systems that have a layout of their own.

use netsplit_base::NodeId;
use netsplit_sim::plan::Cluster;

/// Nodes with the same job.
#[derive(Clone, Debug)]
pub struct Group {
    /// The key of its heading, such as `group.name.clients`.
    pub key: &'static str,
    pub nodes: Vec<NodeId>,
}

/// A run's groups and connections. It depends on the plan, and never on the cursor. Every node is in exactly one group.
#[derive(Clone, Debug, Default)]
pub struct Topology {
    /// In the order of the columns.
    pub groups: Vec<Group>,
    /// Each node of the first set talks to each node of the second.
    connections: Vec<[NodeSet; 2]>,
}

impl Topology {
    pub const CLIENTS: &'static str = "group.name.clients";
    pub const SERVERS: &'static str = "group.name.servers";

    /// Servers that all talk to each other, and clients that talk to every server. A system that declares nothing has these.
    pub fn peers(cluster: Cluster) -> Topology {
        let servers = servers(cluster);
        let clients = clients(cluster);
        Topology::default()
            .group(Topology::SERVERS, &servers)
            .group(Topology::CLIENTS, &clients)
            .connect(&servers, &servers)
            .connect(&clients, &servers)
    }

    /// Adds a group, unless it is empty.
    pub fn group(mut self, key: &'static str, nodes: &[NodeId]) -> Topology {
        if !nodes.is_empty() {
            self.groups.push(Group { key, nodes: nodes.to_vec() });
        }
        self
    }

    /// Declares that each of these nodes talks to each of the others, in either direction.
    pub fn connect(mut self, nodes: &[NodeId], others: &[NodeId]) -> Topology {
        self.connections.push([NodeSet::of(nodes), NodeSet::of(others)]);
        self
    }

    /// Whether one of two nodes may send a message to the other.
    pub fn talks(&self, a: NodeId, b: NodeId) -> bool {
        a != b && (self.lists(a, b) || self.lists(b, a))
    }

    fn lists(&self, a: NodeId, b: NodeId) -> bool {
        self.connections.iter().any(|[nodes, others]| nodes.contains(a) && others.contains(b))
    }
}

/// A set whose lookups take the same time in a cluster of any size.
#[derive(Clone, Debug, Default)]
pub(crate) struct NodeSet(Vec<bool>);

impl NodeSet {
    fn of(nodes: &[NodeId]) -> NodeSet {
        let mut set = NodeSet::default();
        for node in nodes {
            set.insert(*node);
        }
        set
    }

    pub(crate) fn insert(&mut self, node: NodeId) {
        self.0.resize(self.0.len().max(node.index() + 1), false);
        self.0[node.index()] = true;
    }

    pub(crate) fn contains(&self, node: NodeId) -> bool {
        self.0.get(node.index()) == Some(&true)
    }
}

pub fn servers(cluster: Cluster) -> Vec<NodeId> {
    (0..cluster.servers).map(NodeId).collect()
}

pub fn clients(cluster: Cluster) -> Vec<NodeId> {
    (cluster.servers..cluster.nodes() as u16).map(NodeId).collect()
}
