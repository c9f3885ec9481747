//! The cluster view of calls: the clients, and then each tier in the order in which a call passes them.

use crate::Calls;
use crate::core::breaker::State;
use crate::core::call::Phase;
use crate::core::client::Client;
use crate::core::role::Role as Core;
use crate::core::server::Server;
use crate::roles;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{FieldValue, NodeView};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_toolkit::diagram::DiagramInput;
use netsplit_toolkit::diagram::DrawCluster;
use netsplit_toolkit::diagram::cards::{self, NodeCard, Tier};
use netsplit_toolkit::topology::{Group, servers};
use netsplit_toolkit::topology::{Topology, clients};
use netsplit_toolkit::{ViewInput, topology_of};
use netsplit_words as words;

/// Clients call the first tier, and each tier calls the next one.
pub(crate) fn topology(run: &dyn Run) -> Option<Topology> {
    CheckedWorld::<Calls>::of(run)?;
    let clients = clients(run.cluster());
    let servers = servers(run.cluster());
    let mut topology = Topology::default().group(Topology::CLIENTS, &clients).group(Topology::SERVERS, &servers);
    for pair in servers.windows(2) {
        topology = topology.connect(&pair[..1], &pair[1..]);
    }
    Some(topology.connect(&clients, &servers[..1]))
}

pub(crate) fn of(view_input: &ViewInput<'_>) -> Option<DrawCluster> {
    CheckedWorld::<Calls>::of(view_input.run)?;
    cards::are_wanted(view_input).then_some(draw as DrawCluster)
}

fn draw(input: &DiagramInput<'_>) -> Scene {
    let lang = input.view_input.options.lang;
    let mut tiers = Vec::new();
    for group in topology_of(input.view_input.run).groups {
        if group.key == Topology::CLIENTS {
            tiers.push(Tier::of(lang, group));
            continue;
        }
        for node in &group.nodes {
            let key = if group.nodes.len() == 1 { "rpc.cluster.server" } else { "rpc.cluster.tier" };
            let heading = words::format(lang, key, &[("n", &(node.0 + 1).to_string())]);
            tiers.push(Tier { heading, ..Tier::of(lang, Group { key: group.key, nodes: vec![*node] }) });
        }
    }
    cards::draw(input, &tiers, complete)
}

fn complete(view_input: &ViewInput<'_>, node: &NodeView, card: &mut NodeCard) {
    let Some(run) = CheckedWorld::<Calls>::of(view_input.run) else { return };
    match run.world().core(node.id) {
        Core::Server(server) => add_server(view_input, node.id, server, card),
        Core::Relay(relay) => {
            card.say(Role::Muted, words::word(view_input.options.lang, node.role.key).to_owned());
            add_calls(view_input, relay.client(), card);
        }
        Core::Client(client) => add_calls(view_input, client, card),
    }
}

fn add_server(view_input: &ViewInput<'_>, node: NodeId, server: &Server, card: &mut NodeCard) {
    let lang = view_input.options.lang;
    let mut balances = view_input.run.stored(node).items;
    balances.retain(|item| !item.pending && matches!(item.key, FieldValue::Data(_)));
    card.show_items(view_input, &balances, Role::Epoch(0));
    let waiting = server.queue().len();
    let is_full = waiting >= server.config().capacity as usize;
    card.say_count(view_input, if is_full { "rpc.cluster.full" } else { "rpc.cluster.queued" }, waiting as i64);
    match server.working() {
        Some(job) => {
            let caller = words::node_name(lang, job.from, view_input.names.nodes);
            card.say(Role::Muted, words::format(lang, "rpc.cluster.works", &[("name", &caller)]));
            card.accent = Some(Role::Ink);
        }
        None => card.say(Role::Muted, words::word(lang, "rpc.cluster.idle").to_owned()),
    }
    card.say_count(view_input, "rpc.cluster.dead", server.dead_letters().len() as i64);
}

/// The state of a caller's circuit breaker and of its calls.
fn add_calls(view_input: &ViewInput<'_>, client: &Client, card: &mut NodeCard) {
    let lang = view_input.options.lang;
    match client.breaker().state() {
        State::Closed => {}
        State::Open(_) => card.say(Role::Ink, words::word(lang, "rpc.cluster.breaker-open").to_owned()),
        State::HalfOpen { .. } => card.say(Role::Ink, words::word(lang, "rpc.cluster.breaker-half-open").to_owned()),
    }
    let Some((_, call)) = client.calls().next() else { return };
    if client.calls().len() > 1 {
        card.say_count(view_input, "rpc.cluster.open", client.calls().len() as i64);
    } else if matches!(call.phase, Phase::Backoff(_)) {
        card.say(Role::Ink, words::word(lang, roles::BACKING_OFF.view.key).to_owned());
    } else if call.made > 1 {
        card.say_count(view_input, "rpc.cluster.attempt", call.made.into());
    }
    if client.calls().any(|(_, call)| matches!(call.phase, Phase::Waits(_))) {
        card.uses = Some(client.config().server());
    }
}
