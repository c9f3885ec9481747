//! The text of predicates: small, and meant to be read aloud.
//!
//! ```text
//! S1.role = leader                         one node's field
//! S3.vector = (1, 2, 1)                    any value as the lab prints it; `missing` for none
//! 1 server with role = leader              at least one; also: exactly 1, at most 1, no, any
//! 2 of S1, S2, S3 with term >= 3           out of these
//! all servers: committed >= 2, term = 1    every one; also: all S1, S2: ...   all clients: ...
//! event raft.becomes-leader at S3          happened so far
//! 3 x event world.crashed                  at least three times; also: exactly 3 x, at most 3 x, no event ...
//! verdict election-safety = violated       holds, violated, unknown
//! verdict causal = holds                   any consistency model, promised or not
//! service = down                           what the clients get: up, partial, down, idle
//! 2 operations ok                          at least two; ok, fail, unknown, pending
//! time >= 3 s
//! second 1 operation ok                    in the second run of a pair; binds like `not`
//! not ..., ... and ..., ... or ..., ( ... )
//! ```
//!
//! The names of events, properties and fields, and the values of fields, are those of the plan's system: [`parse_for`] checks them.
//!
//! Commas separate conditions on one node, and `and` joins predicates. `not` binds tighter than `and`, and `and` tighter than
//! `or`.

pub mod actual;
mod parser;
pub mod possible;
mod printer;
#[cfg(test)]
mod tests;
mod tokens;
pub mod vacuous;

pub(super) use self::parser::parse_with;
pub use self::parser::{AsWritten, Meaning, Selection, parse_for_test};
pub use self::printer::Shown;
pub use self::printer::with_units;
pub use super::names::tested_field;
pub use super::names::{check, check_in};

use super::diagnostic::Diagnostic;
use netsplit_base::NodeId;
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::mixed::Systems;
use netsplit_contract::pair::systems_of;
use netsplit_contract::run::Run;
use netsplit_sim::naming::NodeNames;
use netsplit_timeline::predicate::{Compare, Predicate};

/// Parses a predicate about this cluster, whatever it names. What is wrong is reported with its column (from 1).
pub fn parse(text: &str, nodes: impl Into<NodeNames>) -> Result<Predicate, Diagnostic> {
    parse_with(text, nodes.into(), None).map_err(|mut wrong| wrong.swap_remove(0))
}

/// Parses a predicate about a run of this system: events, properties, fields and their values must be some that it can have.
pub fn parse_for(text: &str, nodes: impl Into<NodeNames>, info: &SystemInfo) -> Result<Predicate, Diagnostic> {
    parse_with(text, nodes.into(), Some(Systems([info; 2]))).map_err(|mut wrong| wrong.swap_remove(0))
}

/// Like [`parse_for`], for an open run. In a pair, each condition is checked against the system of the run that it is about.
pub fn parse_in(text: &str, run: &dyn Run) -> Result<Predicate, Diagnostic> {
    parse_with(text, run.naming(), Some(systems_of(run))).map_err(|mut wrong| wrong.swap_remove(0))
}

/// Words of outcomes.
pub const OUTCOMES: [&str; 4] = ["ok", "fail", "unknown", "pending"];
/// Words of verdicts.
pub const STATUSES: [&str; 3] = ["holds", "violated", "unknown"];

/// "nodes are S1 to S5, client 1 and client 2"
pub fn names_of(cluster: &NodeNames) -> String {
    let all = (0..cluster.nodes() as u16).map(NodeId);
    if all.clone().any(|node| cluster.given(node).is_some()) {
        return format!("nodes are {}", all.map(|node| cluster.name(node)).collect::<Vec<_>>().join(", "));
    }
    let servers = format!("servers are S1 to S{}", cluster.servers);
    match cluster.clients {
        0 => servers,
        1 => format!("{servers}; the client is client 1"),
        n => format!("{servers}; clients are client 1 to client {n}"),
    }
}

const COMPARISONS: [(Compare, &str); 6] = [
    (Compare::Equal, "="),
    (Compare::NotEqual, "!="),
    (Compare::LessOrEqual, "<="),
    (Compare::Less, "<"),
    (Compare::GreaterOrEqual, ">="),
    (Compare::Greater, ">"),
];
