//! The conditions under which a system's settings, broken rules and faults take effect. The lab tells the user when one is not met.

use super::inspect::SystemInfo;
use super::settings::{SettingOf, setting_name};
use netsplit_base::NodeId;
use netsplit_node::{Message, kind_number};
use netsplit_sim::plan::{Cluster, Operation, Plan};

/// A subject that has no effect unless one of the conditions holds. Without a condition it never has one. A subject may have
/// several requirements, and then it needs all of them.
#[derive(Clone, Copy, Debug)]
pub struct Requirement {
    pub subject: Subject,
    pub any_of: &'static [Condition],
}

/// The parts of a plan that a [`Requirement`] is about.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Subject {
    /// Settings, by name.
    Settings(&'static [&'static str]),
    /// All broken versions of these functions of `rules.rs`.
    Rules(&'static [&'static str]),
    /// Network rules for these kinds of message.
    Messages(&'static [&'static str]),
    /// Offsets and jumps of these nodes' wall clocks. A clock's rate also moves timers, so it always counts.
    WallClocks(fn(&Cluster, NodeId) -> bool),
    /// Faults of these nodes' disks.
    Disks(fn(&Cluster, NodeId) -> bool),
    /// The requests that have a certain verb or argument, with the key of the sentence that says what is ignored.
    Requests(&'static str, fn(&Operation) -> bool),
    /// The same for the system's own actions, by their verb and their node.
    Actions(&'static str, fn(&Plan, &str, NodeId) -> bool),
}

/// A fact about the settings, the broken rules or the design of a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    /// The setting has this value.
    Is(&'static str, i64),
    /// The setting has a greater value.
    Above(&'static str, i64),
    /// The setting is less than the number of servers.
    BelowServers(&'static str),
    /// The broken rule with this id is on.
    Broken(&'static str),
    /// The plan has no design of its own.
    NoDesign,
    /// A fact that only the system can work out is true.
    Own(&'static Fact),
}

/// A fact about a plan that depends on several of its parts, such as an even number of acceptors.
#[derive(Debug)]
pub struct Fact {
    /// The key of the text that completes "An effect needs".
    pub key: &'static str,
    /// The change to a scenario file that makes the fact true.
    pub hint: &'static str,
    pub is_true: fn(&Plan) -> bool,
}

impl PartialEq for Fact {
    fn eq(&self, other: &Fact) -> bool {
        self.key == other.key
    }
}

impl Eq for Fact {}

impl Condition {
    /// Panics if it names a setting that the table lacks. In a constant, that is a compile error.
    pub const fn check<Config>(&self, settings: &[SettingOf<Config>]) {
        if let Condition::Is(name, _) | Condition::Above(name, _) | Condition::BelowServers(name) = *self {
            setting_name(name, settings);
        }
    }
}

impl Subject {
    /// [`Subject::Messages`] with kinds of `M`. In a constant, a name that `M` lacks is a compile error.
    pub const fn messages<M: Message>(names: &'static [&'static str]) -> Subject {
        let mut index = 0;
        while index < names.len() {
            kind_number(M::KINDS, names[index]);
            index += 1;
        }
        Subject::Messages(names)
    }

    /// The requirement that one of these conditions holds.
    pub const fn need(self, any_of: &'static [Condition]) -> Requirement {
        Requirement { subject: self, any_of }
    }
}

impl Requirement {
    /// Whether the plan of a single run meets the requirement.
    pub fn is_met(&self, plan: &Plan, info: &SystemInfo) -> bool {
        // One node with a value of its own is enough.
        let any_value = |name: &str, fits: &dyn Fn(i64) -> bool| {
            let default = info.settings.iter().find(|known| known.name == name).map(|known| known.default);
            let own = plan.nodes.iter().filter_map(|own| plan.setting_at(own.node, name));
            plan.setting(name).or(default).into_iter().chain(own).any(fits)
        };
        self.any_of.iter().any(|condition| match *condition {
            Condition::Is(name, wanted) => any_value(name, &|value| value == wanted),
            Condition::Above(name, least) => any_value(name, &|value| value > least),
            Condition::BelowServers(name) => any_value(name, &|value| value < i64::from(plan.cluster.servers)),
            Condition::Broken(id) => plan.mutants.iter().any(|on| on == id),
            Condition::NoDesign => plan.design.is_none(),
            Condition::Own(fact) => (fact.is_true)(plan),
        })
    }
}

pub fn all_nodes(_: &Cluster, _: NodeId) -> bool {
    true
}

pub fn servers(cluster: &Cluster, node: NodeId) -> bool {
    !cluster.is_client(node)
}
