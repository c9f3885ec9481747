//! The cluster view of regions: the users, the nodes that they ask, and the nodes that watch those.

use crate::GlobalTable;
use crate::core::config::{Config, Mode};
use crate::core::node::Node;
use crate::fields;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Fill, NodeView};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_router::core::config::{Config as Routing, Regions};
use netsplit_router::core::role::Role as RoutingRole;
use netsplit_toolkit::diagram::DiagramInput;
use netsplit_toolkit::diagram::DrawCluster;
use netsplit_toolkit::diagram::cards::{self, NodeCard, Tier, count};
use netsplit_toolkit::topology::{Topology, clients};
use netsplit_toolkit::{ViewInput, topology_of};
use netsplit_words as words;

const USERS: &str = "region.group.users";
const DNS: &str = "region.group.dns";
const REGIONS: &str = "region.group.regions";
const CHECKERS: &str = "region.group.checkers";
const CONTROLLER: &str = "region.group.controller";

/// A witness serves no users, and only a single writer needs the controller.
pub(crate) fn topology(run: &dyn Run) -> Option<Topology> {
    let config = &CheckedWorld::<GlobalTable>::of(run)?.world().deployment().config;
    let users = clients(run.cluster());
    let regions: Vec<NodeId> = config.regions().iter().map(|region| config.node(region)).collect();
    let mut serving = regions.clone();
    serving.retain(|node| Some(*node) != config.witness().map(|witness| config.node(witness)));
    let checkers: Vec<NodeId> = (0..config.routing.checkers.len()).map(|n| config.routing.checker(n)).collect();
    let topology = Topology::default()
        .group(USERS, &users)
        .group(DNS, &[Routing::DNS])
        .group(REGIONS, &regions)
        .group(CHECKERS, &checkers)
        .group(CONTROLLER, &[Config::CONTROLLER])
        .connect(&users, &[Routing::DNS])
        .connect(&users, &serving)
        .connect(&regions, &regions)
        .connect(&checkers, &regions)
        .connect(&checkers, &[Routing::DNS]);
    if config.settings.mode != Mode::OneWriter {
        return Some(topology);
    }
    Some(topology.connect(&[Config::CONTROLLER], &regions).connect(&[Config::CONTROLLER], &[Routing::DNS]))
}

pub(crate) fn of(view_input: &ViewInput<'_>) -> Option<DrawCluster> {
    CheckedWorld::<GlobalTable>::of(view_input.run)?;
    cards::are_wanted(view_input).then_some(draw as DrawCluster)
}

fn draw(input: &DiagramInput<'_>) -> Scene {
    let topology = topology_of(input.view_input.run);
    let tier = |heading, groups: &[&str]| Tier::joining(input.view_input.options.lang, heading, &topology, groups);
    let run = CheckedWorld::<GlobalTable>::of(input.view_input.run);
    let uses_controller = run.is_some_and(|run| run.world().deployment().config.settings.mode == Mode::OneWriter);
    let watching: &[&str] = if uses_controller { &[CHECKERS, CONTROLLER] } else { &[CHECKERS] };
    let tiers = [
        tier(USERS, &[USERS]),
        tier("region.cluster.serving", &[DNS, REGIONS]),
        Tier { stacked: Some(CHECKERS), ..tier("region.cluster.watching", watching) },
    ];
    cards::draw(input, &tiers, complete)
}

fn complete(view_input: &ViewInput<'_>, node: &NodeView, card: &mut NodeCard) {
    let Some(world) = CheckedWorld::<GlobalTable>::of(view_input.run).map(CheckedWorld::world) else { return };
    let config = &world.deployment().config;
    let lang = view_input.options.lang;
    let name = |node| words::node_name(lang, node, view_input.names.nodes);
    match world.core(node.id) {
        Node::Region(_) => add_region(view_input, config, node, card),
        Node::User(user) => {
            card.uses = user.region();
            if let Some(region) = user.region() {
                card.say(Role::Muted, words::format(lang, "region.cluster.uses", &[("name", &name(region))]));
            }
        }
        Node::Controller(controller) if config.settings.mode == Mode::OneWriter => {
            let writer = name(config.node(controller.assignment().writer));
            card.say(Role::Ink, words::format(lang, "region.cluster.writer", &[("name", &writer)]));
        }
        Node::Routing(RoutingRole::Checker(checker), _) => add_health(view_input, config, checker.healthy(), card),
        Node::Routing(RoutingRole::Dns(dns), _) => add_health(view_input, config, dns.healthy(), card),
        Node::Controller(_) | Node::Routing(..) => {}
    }
}

fn add_region(view_input: &ViewInput<'_>, config: &Config, node: &NodeView, card: &mut NodeCard) {
    let lang = view_input.options.lang;
    let hue = Role::epoch(node.epoch.unwrap_or(1).max(1));
    card.show_items(view_input, &view_input.run.stored(node.id).items, hue);
    card.show_gap(view_input);
    if let Some(epoch) = node.epoch {
        let is_witness = config.witness().is_some_and(|witness| config.node(witness) == node.id);
        let role = words::word(lang, if is_witness { "region.cluster.witness" } else { node.role.key });
        card.accent = (node.role.fill == Fill::Solid).then_some(hue);
        card.say(card.accent.unwrap_or(Role::Muted), format!("{role}, {}", words::epoch(lang, view_input.names.system, epoch)));
    }
    card.say_count(view_input, "region.cluster.backlog", count(node, fields::BACKLOG.key));
}

fn add_health(view_input: &ViewInput<'_>, config: &Config, healthy: Regions, card: &mut NodeCard) {
    let counts = [healthy, config.regions()].map(|regions| regions.len().to_string());
    let text = words::format(view_input.options.lang, "region.cluster.healthy", &[("n", &counts[0]), ("all", &counts[1])]);
    card.say(if healthy == config.regions() { Role::Muted } else { Role::Ink }, text);
}
