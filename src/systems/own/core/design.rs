//! The nodes of a run and their addresses: the servers that run the code, then the services, then the clients.

use super::options::Options;
use super::policy::Policy;
use super::raw::push_number;
use netsplit_base::NodeId;

/// Declares an enum whose variants have names in a design.
macro_rules! named {
    ($(#[$doc:meta])* $type:ident { $($variant:ident = $name:literal),+ $(,)? }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $type { $($variant),+ }

        impl $type {
            pub const ALL: &[$type] = &[$($type::$variant),+];
            pub const NAMES: &[&str] = &[$($name),+];
        }
    };
}

named! {
    /// The requests of the clients, and the checks of the replies.
    Workload {
        Echo = "echo", UniqueIds = "unique-ids", Broadcast = "broadcast", GSet = "g-set", GCounter = "g-counter",
        PnCounter = "pn-counter", LinKv = "lin-kv", Kafka = "kafka", TxnListAppend = "txn-list-append",
        TxnRwRegister = "txn-rw-register", Lock = "lock", Election = "election", Nothing = "none",
    }
}

named! {
    /// A built-in node that the servers can call.
    ServiceKind { LinKv = "lin-kv", SeqKv = "seq-kv", LwwKv = "lww-kv", LinTso = "lin-tso" }
}

named! {
    /// The neighbors that the lab suggests to each server. The network connects all nodes anyway.
    Topology { Grid = "grid", Line = "line", Total = "total", Tree2 = "tree2", Tree3 = "tree3", Tree4 = "tree4" }
}

impl Workload {
    pub fn has_transactions(self) -> bool {
        matches!(self, Workload::TxnListAppend | Workload::TxnRwRegister)
    }

    pub fn has_keys(self) -> bool {
        self.has_transactions() || matches!(self, Workload::LinKv | Workload::Kafka)
    }

    pub fn name(self) -> &'static str {
        Self::NAMES[self as usize]
    }
}

impl ServiceKind {
    pub fn name(self) -> &'static str {
        Self::NAMES[self as usize]
    }
}

impl Topology {
    /// Whether two servers are neighbors, given that `low < high`.
    fn joins(self, low: u16, high: u16, servers: u16) -> bool {
        let width = (servers - 1).isqrt() + 1;
        match self {
            Topology::Grid => high == low + width || (high == low + 1 && !high.is_multiple_of(width)),
            Topology::Line => high == low + 1,
            Topology::Total => true,
            Topology::Tree2 => (high - 1) / 2 == low,
            Topology::Tree3 => (high - 1) / 3 == low,
            Topology::Tree4 => (high - 1) / 4 == low,
        }
    }
}

/// The parts of a plan that all nodes know.
#[derive(Clone, Debug)]
pub struct Design {
    pub workload: Workload,
    pub services: Vec<ServiceKind>,
    pub topology: Topology,
    /// The number of servers that run the code, at least 1.
    pub servers: u16,
    pub clients: u16,
    pub seed: u64,
    /// True if the servers show the state of Raft, which its checks judge.
    pub is_raft: bool,
    pub options: Options,
    pub policy: Policy,
}

impl Design {
    /// The number of the first client.
    pub fn first_client(&self) -> u16 {
        self.servers + self.services.len() as u16
    }

    /// The number of a client's `n`-th generated request among those of all clients.
    pub fn turn_number(&self, client: NodeId, n: u32) -> usize {
        n as usize * usize::from(self.clients) + usize::from(client.0 - self.first_client())
    }

    /// The service that a node provides.
    pub fn service(&self, node: NodeId) -> Option<ServiceKind> {
        self.services.get(usize::from(node.0.checked_sub(self.servers)?)).copied()
    }

    /// A node's name in messages: `n0`, `lin-kv`, `c1`.
    pub fn address(&self, node: NodeId) -> String {
        let mut address = String::new();
        self.push_address(node, &mut address);
        address
    }

    /// Appends a node's [address](Self::address) to a text.
    pub fn push_address(&self, node: NodeId, text: &mut String) {
        let (letter, number) = match self.service(node) {
            Some(service) => return text.push_str(service.name()),
            None if node.0 < self.servers => ('n', node.0),
            None => ('c', node.0 - self.first_client() + 1),
        };
        text.push(letter);
        push_number(text, number.into());
    }

    /// The node with exactly this address.
    pub fn node(&self, address: &str) -> Option<NodeId> {
        let number = match address.split_at_checked(1)? {
            ("n", digits) => digits.parse().ok()?,
            ("c", digits) => (self.first_client() - 1).checked_add(digits.parse().ok()?)?,
            _ => self.servers + self.services.iter().position(|service| service.name() == address)? as u16,
        };
        (number < self.first_client() + self.clients && self.address(NodeId(number)) == address).then_some(NodeId(number))
    }

    /// A server's neighbors in the topology.
    pub fn neighbors(&self, NodeId(me): NodeId) -> Vec<NodeId> {
        let is_neighbor = |other: &u16| *other != me && self.topology.joins(me.min(*other), me.max(*other), self.servers);
        (0..self.servers).filter(is_neighbor).map(NodeId).collect()
    }
}
