//! Node names: S1, S2, … and client 1, client 2, …, unless the plan or its system provides others.

use super::plan::{Cluster, Plan};
use netsplit_base::NodeId;
use netsplit_base::names::plain;
use std::ops::Deref;
use std::sync::Mutex;

/// The nodes of a cluster and their names.
#[derive(Clone, Copy, Debug, Eq)]
pub struct NodeNames {
    cluster: Cluster,
    /// By number; empty where a node has no name of its own.
    given: &'static [String],
    /// By number: the id of the system if that chose the node's name, otherwise empty.
    chosen_by: &'static [String],
    /// See [`Deployment::ALIASES`](super::Deployment::ALIASES).
    aliases: &'static [(&'static str, &'static str)],
    /// The ids of the plan's broken rules. They travel with the names because every sentence about a node needs both.
    broken_rules: &'static [String],
}

/// Two runs with different broken rules can still name their nodes alike.
impl PartialEq for NodeNames {
    fn eq(&self, other: &NodeNames) -> bool {
        (self.cluster, self.given, self.chosen_by, self.aliases) == (other.cluster, other.given, other.chosen_by, other.aliases)
    }
}

/// The most characters that a name has, as for a queue of SQS.
pub const NAME_MAX: usize = 80;

impl NodeNames {
    /// The names of a plan's nodes. `by_system` supplies those that the plan omits. Misleading names are left out: see
    /// [`NodeNames::problem`].
    pub fn of(plan: &Plan, by_system: impl Fn(NodeId) -> Option<String>) -> NodeNames {
        let given = names(plan, by_system);
        let given = if problem(plan.cluster, &given).is_none() { kept(given) } else { &[] };
        let by_plan = names(plan, |_| None);
        let system = |(name, by_plan): (&String, String)| if *name == by_plan { String::new() } else { plan.system.clone() };
        let chosen_by = kept(given.iter().zip(by_plan).map(system).collect());
        NodeNames { cluster: plan.cluster, given, chosen_by, aliases: &[], broken_rules: kept(plan.mutants.clone()) }
    }

    pub fn broken_rules(&self) -> &'static [String] {
        self.broken_rules
    }

    pub fn with_aliases(self, aliases: &'static [(&'static str, &'static str)]) -> NodeNames {
        NodeNames { aliases, ..self }
    }

    pub fn aliases(&self) -> &'static [(&'static str, &'static str)] {
        self.aliases
    }

    /// Whether a word is a node's name of the kind that programs use, such as `jobs.fifo`.
    pub fn is_identifier(&self, word: &str) -> bool {
        word.contains(['-', '_', '.']) && self.given.iter().any(|name| name == word)
    }

    /// Why the node names from the plan or its system are invalid, if they are.
    pub fn problem(plan: &Plan, by_system: impl Fn(NodeId) -> Option<String>) -> Option<String> {
        problem(plan.cluster, &names(plan, by_system))
    }

    /// The name that a node was given.
    pub fn given(&self, node: NodeId) -> Option<&'static str> {
        self.given.get(node.index()).map(String::as_str).filter(|name| !name.is_empty())
    }

    /// The system that named a node, and so can translate the name. Names from a plan are never translated.
    pub fn chosen_by(&self, node: NodeId) -> Option<&'static str> {
        self.chosen_by.get(node.index()).map(String::as_str).filter(|system| !system.is_empty())
    }

    /// The name that a node goes by in every language-free place: `Ireland`, `S1`, `client 1`.
    pub fn name(&self, node: NodeId) -> String {
        self.given(node).map_or_else(|| self.cluster.name(node), str::to_owned)
    }

    /// The same as predicates write it: `New-York`, `S1`, `client 1`.
    pub fn word(&self, node: NodeId) -> String {
        self.given(node).map_or_else(|| self.cluster.name(node), |name| name.replace(' ', "-"))
    }

    /// The node with this name, whatever its case, and with or without spaces. Its number, as in `S2`, or an alias
    /// names it, too.
    pub fn node(&self, name: &str) -> Option<NodeId> {
        let wanted = plain(name);
        let find = |wanted: &str| self.given.iter().position(|given| !given.is_empty() && plain(given) == wanted);
        let by_alias = || {
            let (alias, meant) = self.aliases.iter().find(|(alias, _)| wanted.contains(&plain(alias)))?;
            find(&wanted.replace(&plain(alias), &plain(meant)))
        };
        find(&wanted).or_else(by_alias).map(|at| NodeId(at as u16)).or_else(|| self.cluster.node(name))
    }
}

/// By number; empty where a node has no name of its own.
fn names(plan: &Plan, by_system: impl Fn(NodeId) -> Option<String>) -> Vec<String> {
    let name = |node: NodeId| {
        let own = plan.nodes.iter().rev().find(|own| own.node == node && own.name.is_some());
        own.and_then(|own| own.name.clone()).or_else(|| by_system(node)).unwrap_or_default()
    };
    (0..plan.cluster.nodes() as u16).map(|node| name(NodeId(node))).collect()
}

fn problem(cluster: Cluster, names: &[String]) -> Option<String> {
    let mut seen = Vec::new();
    for name in names.iter().filter(|name| !name.is_empty()) {
        let fits = |letter: char| letter.is_alphanumeric() || matches!(letter, ' ' | '-' | '_' | '.');
        let is_word = name.contains(char::is_alphabetic) && name.trim_matches([' ', '-', '.']) == name;
        if name.chars().count() > NAME_MAX || !is_word || !name.chars().all(fits) {
            return Some(format!("`{name}` is not a valid node name"));
        }
        let key = plain(name);
        if cluster.node(&key).is_some() || seen.contains(&key) {
            return Some(format!("`{name}` is the name of another node"));
        }
        seen.push(key);
    }
    None
}

impl Deref for NodeNames {
    type Target = Cluster;

    fn deref(&self) -> &Cluster {
        &self.cluster
    }
}

impl From<Cluster> for NodeNames {
    fn from(cluster: Cluster) -> NodeNames {
        NodeNames { cluster, given: &[], chosen_by: &[], aliases: &[], broken_rules: &[] }
    }
}

impl From<&Cluster> for NodeNames {
    fn from(cluster: &Cluster) -> NodeNames {
        NodeNames::from(*cluster)
    }
}

impl From<&NodeNames> for NodeNames {
    fn from(naming: &NodeNames) -> NodeNames {
        *naming
    }
}

/// Interns a list of names for the life of the program, so that it can be copied cheaply.
fn kept(names: Vec<String>) -> &'static [String] {
    static KEPT: Mutex<Vec<&'static [String]>> = Mutex::new(Vec::new());
    if names.iter().all(String::is_empty) {
        return &[];
    }
    let mut kept = KEPT.lock().unwrap_or_else(|broken| broken.into_inner());
    let place = kept.partition_point(|known| **known < *names);
    if kept.get(place).is_none_or(|known| **known != *names) {
        kept.insert(place, names.leak());
    }
    kept[place]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::NodePlan;

    fn named(names: &[&str]) -> Plan {
        let own =
            |(n, name): (usize, &&str)| NodePlan { node: NodeId(n as u16), name: Some((*name).to_owned()), settings: Vec::new() };
        Plan { nodes: names.iter().enumerate().map(own).collect(), ..Plan::new("raft", 3, 1) }
    }

    #[test]
    fn nodes_are_found_by_their_names_and_numbers() {
        let names = NodeNames::of(&named(&["Ireland", "São Paulo"]), |_| None);
        for name in ["são paulo", "São-Paulo", "SãoPaulo", "S2"] {
            assert_eq!(names.node(name), Some(NodeId(1)), "{name}");
        }
        let shown = [names.name(NodeId(1)), names.word(NodeId(1)), names.name(NodeId(2))];
        assert_eq!((shown, names.node("Paris")), (["São Paulo", "São-Paulo", "S3"].map(str::to_owned), None));
    }

    #[test]
    fn names_that_would_mislead_are_refused() {
        let long = "a".repeat(NAME_MAX + 1);
        for name in ["ireland", "S3", "S-1", "client-1", "12", "a.", "Paris ", "Paris-", "S9=1", &long] {
            let plan = Plan { cluster: Cluster { servers: 3, clients: 1 }, ..named(&["Ireland", name]) };
            assert!(NodeNames::problem(&plan, |_| None).is_some(), "{name}");
            assert_eq!(NodeNames::of(&plan, |_| None).given(NodeId(0)), None, "{name}");
        }
    }
}
