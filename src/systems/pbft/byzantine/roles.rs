//! The parts of their roles that both protocols share.

use super::fields;
use netsplit_contract::inspect::{Fill, RoleView};
use netsplit_contract::roles::NodeKind;

pub static CLIENT_NODE: NodeKind = NodeKind { gains: &[netsplit_raft::fields::OUTSTANDING, fields::REPLIES] };

/// Each protocol declares this as a role of its own replicas.
pub const RETIRED: RoleView = RoleView { key: "pbft.role.retired", letter: 'N', fill: Fill::Outline };
