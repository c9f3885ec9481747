//! What the shared views and rows know about a run with a program.

use super::core::node::Node;
use super::core::server::{Server, saved};
use super::excerpt::{lists, members};
use super::journal::{Journal, Printed};
use super::{Own, show};
use crate::base::NodeId;
use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::sim::World;

pub(crate) use super::excerpt::ShownField;
pub(crate) use super::journal::{Halt, Lost, Sent};
pub(crate) use super::listing::{Listed, decisive};
pub(crate) use super::recording::causes::Cause;

/// The most fields of a node in a picture or its description. Inspect has all.
const FIELDS_MAX: usize = 6;

/// A run with a program, at its present.
#[derive(Clone, Copy)]
pub(crate) struct ProgramFacts<'a> {
    pub(super) world: &'a World<Own>,
    pub(crate) journal: &'a Journal,
}

impl<'a> ProgramFacts<'a> {
    /// `None` if the run has no program.
    pub(crate) fn of(run: &'a dyn Run) -> Option<ProgramFacts<'a>> {
        CheckedWorld::<Own>::of(run).map(|run| ProgramFacts { world: run.world(), journal: &run.checks().journal })
    }

    /// The log lines up to the present.
    pub(crate) fn log(self) -> impl Iterator<Item = &'a Printed> {
        let (recording, now_us) = (&self.world.deployment().recording, self.world.kernel().now_us());
        self.journal.log.iter().chain(recording.iter().flat_map(move |recording| recording.log_until(now_us)))
    }

    /// The services that a recording never addresses.
    pub(crate) fn unused(self) -> Vec<NodeId> {
        self.world.deployment().recording.as_ref().map(|recording| recording.unused.clone()).unwrap_or_default()
    }

    fn server(self, node: NodeId) -> Option<&'a Server> {
        self.world.hosts().get(node.index())?.core.server()
    }

    /// The names and JSON texts of a server's shown fields; `None` for any other node.
    pub(crate) fn shown(self, node: NodeId) -> Option<Vec<(&'a str, &'a str)>> {
        Some(self.server(node)?.shown().map(|json| members(json)).unwrap_or_default())
    }

    /// The JSON text that a server would find on its disk.
    pub(crate) fn saved(self, node: NodeId) -> Option<&'a str> {
        saved(self.world.hosts().get(node.index())?.disk.slots().iter()).map(|record| &*record.0)
    }

    /// The error that has halted a server, until it restarts.
    pub(crate) fn halt(self, node: NodeId) -> Option<&'a Halt> {
        self.server(node)?.failure()?;
        self.journal.halts.iter().rfind(|halt| halt.node == node).map(|halt| &**halt)
    }

    /// The value that a server's final read lacked, unless the server shows it.
    pub(crate) fn lacks(self, node: NodeId) -> Option<i64> {
        let value = self.journal.absence().filter(|absence| absence.nodes.contains(&node))?.value;
        self.shown(node)?.iter().all(|(_, json)| !lists(json, value)).then_some(value)
    }

    /// The fields that stand beside each server and service. A role and a term are written on the node instead.
    pub(crate) fn fields(self) -> Vec<Vec<ShownField>> {
        let nodes = || (0..self.world.plan().cluster.servers).map(NodeId);
        let shown = Vec::from_iter(nodes().map(|node| self.shown(node).unwrap_or_default()));
        // The list in which other servers have the missing value.
        let gap = self
            .journal
            .absence()
            .and_then(|absence| Some((shown.iter().flatten().find(|(_, json)| lists(json, absence.value))?.0, absence.value)));
        let field = |&(name, json): &(&str, &str)| {
            let around = gap.filter(|(list, _)| *list == name).and_then(|(_, value)| ShownField::around(name, json, value));
            around.unwrap_or_else(|| ShownField::new(name, json))
        };
        let of_node = |node: NodeId| match self.world.core(node) {
            Node::Server(server) => {
                shown[node.index()].iter().filter(|(name, _)| !is_on_node(server, name)).take(FIELDS_MAX).map(field).collect()
            }
            Node::Service(service) => {
                service.entries().take(FIELDS_MAX).map(|(key, value)| field(&(key.trim_matches('"'), value))).collect()
            }
            Node::Client(_) => Vec::new(),
        };
        nodes().map(of_node).collect()
    }
}

fn is_on_node(server: &Server, field: &str) -> bool {
    (field == "term" && server.term().is_some()) || (field == "role" && show::role(server) != show::SERVER)
}
