//! The cluster view of a single decree: the proposers between the learners and the acceptors. The servers of Multi-Paxos are peers.

use crate::Paxos;
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeView;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_toolkit::diagram::DiagramInput;
use netsplit_toolkit::diagram::DrawCluster;
use netsplit_toolkit::diagram::cards::{self, NodeCard, Tier};
use netsplit_toolkit::topology::{Topology, clients};
use netsplit_toolkit::{ViewInput, topology_of};
use netsplit_words as words;

/// Only proposers talk to the other nodes.
pub(crate) fn topology(run: &dyn Run) -> Option<Topology> {
    let config = &CheckedWorld::<Paxos>::of(run)?.world().deployment().config;
    if !config.is_single() {
        return None;
    }
    let learners: Vec<NodeId> = config.learner_ids().collect();
    let proposers = clients(run.cluster());
    let acceptors: Vec<NodeId> = config.acceptor_ids().collect();
    let topology = Topology::default()
        .group("paxos.group.learners", &learners)
        .group("paxos.group.proposers", &proposers)
        .group("paxos.group.acceptors", &acceptors);
    Some(topology.connect(&proposers, &acceptors).connect(&proposers, &learners))
}

pub(crate) fn of(view_input: &ViewInput<'_>) -> Option<DrawCluster> {
    let config = &CheckedWorld::<Paxos>::of(view_input.run)?.world().deployment().config;
    (config.is_single() && cards::are_wanted(view_input)).then_some(draw as DrawCluster)
}

fn draw(input: &DiagramInput<'_>) -> Scene {
    let groups = topology_of(input.view_input.run).groups;
    let tiers: Vec<Tier> = groups.into_iter().map(|group| Tier::of(input.view_input.options.lang, group)).collect();
    cards::draw(input, &tiers, complete)
}

/// A hue stands for a ballot. A vote may be older than its acceptor's promise, so values have none.
fn complete(view_input: &ViewInput<'_>, node: &NodeView, card: &mut NodeCard) {
    let lang = view_input.options.lang;
    card.show_items(view_input, &view_input.run.stored(node.id).items, Role::Muted);
    if !node.client {
        card.show_gap(view_input);
    } else if !card.values.is_empty() {
        // The value says what it proposes or has learned.
        card.request.clear();
    }
    if view_input.run.abstains(node.id) {
        card.say(Role::Ink, words::word(lang, node.role.key).to_owned());
    }
    if let Some(ballot) = node.epoch.filter(|ballot| *ballot > 0) {
        card.say(Role::epoch(ballot), words::node_epoch(lang, view_input.names.system, node).unwrap_or_default());
        card.accent = Some(Role::epoch(ballot));
    }
}
