//! What a system declares about the roles of its nodes: how each is drawn, and what a node with that role can become or gain.
//! So a test cannot ask for something that a node can never have.

use super::fields::{FieldSpec, STORED_KEY};
use super::inspect::{RoleView, SystemInfo};
use super::requirements::{Condition, Subject};
use netsplit_sim::plan::Plan;

/// The declaration of a role. [`node_roles!`](crate::node_roles) writes these.
#[derive(Clone, Copy, Debug)]
pub struct RoleSpec {
    pub view: RoleView,
    pub facts: &'static [RoleFact],
}

/// Something that is true of only some roles.
#[derive(Clone, Copy, Debug)]
pub enum RoleFact {
    /// Nodes of this kind have the role. A node whose role names no kind keeps its role and its fields.
    Of(&'static NodeKind),
    /// A node takes the role only if one of the conditions holds.
    OnlyIf(&'static [Condition]),
    /// A node can leave the role as time passes.
    Timed,
    /// A node with the role is drawn with this emblem.
    Wears(RoleEmblem),
    /// The cluster's label names a node with the role as its leader.
    Leads,
    /// The board's usual partition splits off a node with the role.
    SplitOff,
}

/// A kind of node, which can change between all roles that name it. Declare it as a `static`, because its address identifies it.
#[derive(Debug)]
pub struct NodeKind {
    /// The fields that such a node can gain or lose.
    pub gains: &'static [&'static FieldSpec],
}

/// The sign of a role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoleEmblem {
    Crown,
    Padlock,
}

/// The facts of the role `leader` in a system that declares nothing.
const UNDECLARED_LEADER: &[RoleFact] = &[RoleFact::Wears(RoleEmblem::Crown), RoleFact::Leads, RoleFact::SplitOff];

/// Declares a constant for each role, and a list of them all in the order of the manual. A line has the key, letter and fill of a
/// [`RoleView`], or else the view of another system's role, and then any [`RoleFact`]s.
///
/// ```
/// use netsplit_contract::roles::{NodeKind, RoleEmblem};
///
/// static CLIENT_NODE: NodeKind = NodeKind { gains: &[] };
///
/// netsplit_contract::node_roles! {
///     pub const ALL;
///     ASKING = "lock.role.asking", 'A', Half, [Of(&CLIENT_NODE)];
///     HOLDER = "lock.role.holder", 'H', Solid, [Of(&CLIENT_NODE), Wears(RoleEmblem::Padlock)];
/// }
/// ```
#[macro_export]
macro_rules! node_roles {
    (@view $view:expr) => { $view };
    (@view $key:expr, $letter:literal, $fill:ident) => {
        $crate::inspect::RoleView { key: $key, letter: $letter, fill: $crate::inspect::Fill::$fill }
    };
    (
        $visibility:vis const $list:ident;
        $($(#[$doc:meta])* $name:ident = $first:expr $(, $letter:literal, $fill:ident)?
            $(, [$($fact:ident $(($detail:expr))?),+])?;)+
    ) => {
        $(
            $(#[$doc])*
            $visibility const $name: $crate::roles::RoleSpec = $crate::roles::RoleSpec {
                view: $crate::node_roles!(@view $first $(, $letter, $fill)?),
                facts: &[$($($crate::roles::RoleFact::$fact $(($detail))?),+)?],
            };
        )+
        $visibility const $list: &[$crate::roles::RoleSpec] = &[$($name),+];
    };
}

impl RoleSpec {
    pub fn emblem(&self) -> Option<RoleEmblem> {
        self.facts.iter().find_map(|fact| if let RoleFact::Wears(emblem) = fact { Some(*emblem) } else { None })
    }

    pub fn leads(&self) -> bool {
        self.facts.iter().any(|fact| matches!(fact, RoleFact::Leads))
    }

    pub fn is_split_off(&self) -> bool {
        self.facts.iter().any(|fact| matches!(fact, RoleFact::SplitOff))
    }

    fn kinds(&self) -> impl Iterator<Item = &'static NodeKind> {
        self.facts.iter().filter_map(|fact| if let RoleFact::Of(kind) = fact { Some(*kind) } else { None })
    }

    fn shares_kind_with(&self, other: &RoleSpec) -> bool {
        self.kinds().any(|kind| other.kinds().any(|its| std::ptr::eq(kind, its)))
    }

    fn can_occur(&self, plan: &Plan, info: &SystemInfo) -> bool {
        self.facts.iter().all(|fact| match fact {
            RoleFact::OnlyIf(any_of) => Subject::Settings(&[]).need(any_of).is_met(plan, info),
            _ => true,
        })
    }
}

impl SystemInfo {
    /// The description of a system with only its roles and fields. A group of fields may be another system's.
    pub fn of_nodes(roles: &'static [RoleSpec], groups: &[&[&'static FieldSpec]]) -> SystemInfo {
        let field_specs = Vec::leak(groups.concat());
        let named = field_specs.iter().filter(|spec| spec.key != STORED_KEY);
        SystemInfo {
            roles: Vec::leak(roles.iter().map(|role| role.view).collect()),
            fields: Vec::leak(named.map(|spec| (spec.key, spec.kind)).collect()),
            role_specs: roles,
            field_specs,
            ..SystemInfo::default()
        }
    }

    /// The declaration of a role that a node shows.
    pub fn role_spec(&self, view: RoleView) -> RoleSpec {
        match self.role_specs.iter().find(|role| role.view.key == view.key) {
            Some(role) => *role,
            None if view.name() == "leader" => RoleSpec { view, facts: UNDECLARED_LEADER },
            None => RoleSpec { view, facts: &[] },
        }
    }

    /// Whether a node with this role can take another, in the single run of this plan.
    pub fn can_become(&self, role: &str, other: &str, plan: &Plan) -> bool {
        match (self.role_named(role), self.role_named(other)) {
            (Some(role), Some(other)) => role.shares_kind_with(other) && other.can_occur(plan, self),
            _ => self.declares_nothing(),
        }
    }

    /// Whether nodes take and leave this role, as opposed to keeping it for good.
    pub fn is_passing(&self, role: &str) -> bool {
        let Some(role) = self.role_named(role) else { return false };
        self.role_specs.iter().any(|other| other.view != role.view && other.shares_kind_with(role))
    }

    /// Whether a node with this role can gain or lose a field, in the single run of this plan.
    pub fn can_gain(&self, role: &str, field: &str, plan: &Plan) -> bool {
        let Some(role) = self.role_named(role) else { return self.declares_nothing() };
        role.kinds().any(|kind| kind.gains.iter().any(|spec| spec.is_named(field) && spec.can_occur(plan, self)))
    }

    /// Whether the system only lists its roles and fields, as one from a user's crate does. Each of its nodes can take every role
    /// and gain every field, and any event can change them.
    pub(crate) fn declares_nothing(&self) -> bool {
        self.role_specs.is_empty()
    }

    pub(crate) fn has_timed_role(&self) -> bool {
        self.role_specs.iter().any(|role| role.facts.iter().any(|fact| matches!(fact, RoleFact::Timed)))
    }

    fn role_named(&self, name: &str) -> Option<&'static RoleSpec> {
        self.role_specs.iter().find(|role| role.view.name().eq_ignore_ascii_case(name))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inspect::Fill;

    const LEADER: RoleView = RoleView { key: "mine.role.leader", letter: 'L', fill: Fill::Solid };
    const FOLLOWER: RoleView = RoleView { key: "mine.role.follower", letter: 'F', fill: Fill::Outline };

    #[test]
    fn a_system_that_declares_nothing_may_gain_anything_and_its_leader_has_a_crown() {
        let info = SystemInfo { roles: &[LEADER, FOLLOWER], ..SystemInfo::default() };
        let plan = Plan::new("mine", 3, 1);
        assert!(info.can_become("follower", "leader", &plan));
        assert!(info.can_gain("follower", "stored.x", &plan));
        assert!(info.is_unprompted("role"));
        assert_eq!(info.role_spec(LEADER).emblem(), Some(RoleEmblem::Crown));
        assert_eq!(info.role_spec(FOLLOWER).emblem(), None);
    }

    #[test]
    fn a_declared_role_has_only_its_own_facts_whatever_its_name() {
        let info = SystemInfo::of_nodes(&[RoleSpec { view: LEADER, facts: &[] }, RoleSpec { view: FOLLOWER, facts: &[] }], &[]);
        let plan = Plan::new("mine", 3, 1);
        assert!(!info.can_become("follower", "leader", &plan));
        assert!(!info.can_gain("follower", "stored.x", &plan));
        assert!(!info.is_unprompted("role"));
        assert_eq!(info.role_spec(LEADER).emblem(), None);
    }
}
