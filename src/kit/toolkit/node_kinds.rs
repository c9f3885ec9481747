//! What a system says about its nodes' roles and fields, beyond what they show at one moment. Conditions need it: a test must not
//! ask for something that a node can never have, and a wait must know what can change while nothing happens at the node.
//!
//! Each text is a list of names as conditions write them, with spaces between them.

use netsplit_contract::inspect::{FieldKind, SystemInfo};
use netsplit_contract::requirements::{Condition, Subject};
use netsplit_sim::plan::Plan;

/// Stands for all fields such as `stored.x`.
pub const STORED: &str = "stored.*";

/// The declaration of one system.
#[derive(Debug)]
pub struct NodeKinds {
    /// For each kind of node, the roles that it can change between, and the fields that it can gain or lose.
    pub kinds: &'static [(&'static str, &'static str)],
    /// Those of these roles and fields that occur only if one of the conditions holds.
    pub needs: &'static [(&'static str, &'static [Condition])],
    /// The fields that can change as time passes. Those that hold a time always count.
    pub timed: &'static str,
    /// The further fields that can change through an event at another node.
    pub unprompted: &'static str,
    /// The fields that hold a vector with an entry for each server.
    pub vectors: &'static str,
    /// Other fields that hold a text, and the sorts of parts that it can have: `0` for a number, `a` for a word, `x` for a word
    /// that begins with no letter, and each sign for itself. A field without an entry can hold any text.
    pub texts: &'static [(&'static str, &'static str)],
    /// The fields whose number can be negative, or whose list of nodes can be longer than the list of all servers.
    pub unbounded: &'static str,
}

impl NodeKinds {
    pub const NONE: NodeKinds =
        NodeKinds { kinds: &[], needs: &[], timed: "", unprompted: "", vectors: "", texts: &[], unbounded: "" };
    /// For a system that has declared nothing: each node can take every role and gain every field, and any event can change them.
    pub(crate) const ANY: NodeKinds = NodeKinds { kinds: &[("*", "*")], unprompted: "*", unbounded: "*", ..NodeKinds::NONE };

    /// Whether a node with this role can take another, in the single run of this plan.
    pub fn can_become(&self, role: &str, other: &str, plan: &Plan, info: &SystemInfo) -> bool {
        self.kinds.iter().any(|(roles, _)| lists(roles, role) && lists(roles, other)) && self.allows(other, plan, info)
    }

    /// Whether nodes take and leave this role, as opposed to keeping it for good.
    pub fn is_passing(&self, role: &str) -> bool {
        self.kinds.iter().any(|(roles, _)| roles.contains(' ') && lists(roles, role))
    }

    /// Whether a node with this role can gain a field, in the single run of this plan.
    pub fn can_gain(&self, role: &str, field: &str, plan: &Plan, info: &SystemInfo) -> bool {
        self.kinds.iter().any(|(roles, fields)| lists(roles, role) && lists(fields, field)) && self.allows(field, plan, info)
    }

    /// Whether a field can change without an event at its node.
    pub fn is_unprompted(&self, field: &str, info: &SystemInfo) -> bool {
        lists(self.unprompted, field) || self.is_timed(field, info)
    }

    /// Whether a field can change between two events.
    pub fn is_timed(&self, field: &str, info: &SystemInfo) -> bool {
        let is_time = |(key, kind): &(&str, FieldKind)| *kind == FieldKind::Duration && key.rsplit('.').next() == Some(field);
        lists(self.timed, field) || info.fields.iter().any(is_time)
    }

    pub fn is_unbounded(&self, field: &str) -> bool {
        lists(self.unbounded, field)
    }

    pub fn is_vector(&self, field: &str) -> bool {
        lists(self.vectors, field)
    }

    /// The sorts of parts in a field's texts; `None` if it can hold any text.
    pub fn sorts_in(&self, field: &str) -> Option<&'static str> {
        self.texts.iter().find(|(fields, _)| lists(fields, field)).map(|(_, sorts)| *sorts)
    }

    fn allows(&self, name: &str, plan: &Plan, info: &SystemInfo) -> bool {
        let mut own = self.needs.iter().filter(|(names, _)| lists(names, name));
        own.all(|(_, any_of)| Subject::Settings(&[]).need(any_of).is_met(plan, info))
    }
}

fn lists(names: &str, name: &str) -> bool {
    let name = if name.starts_with("stored.") { STORED } else { name };
    names == "*" || names.split(' ').any(|listed| listed.eq_ignore_ascii_case(name))
}
