//! How nodes and messages are shown.

use super::GlobalTable;
use super::checks::Checks;
use super::core::config::{Config, Mode};
use super::core::message::{Message, Timer};
use super::core::node::Node;
use super::core::region::Region;
use super::requests::op_text;
use netsplit_base::{NodeId, Note};
use netsplit_contract::inspect::{Field, FieldKind, FieldValue, Fill, RoleView, field, int};
use netsplit_contract::stored::{Item, Stored};
use netsplit_contract::system::{Description, NodeDisplay, System};
use netsplit_raft::Raft;
use netsplit_router::core::role::Role;
use netsplit_router::show as router;
use netsplit_sim::World;
use netsplit_store::core::ap::{Conflicts, Object};
use std::sync::Arc;

const REPLICA: RoleView = RoleView { key: "region.role.replica", letter: 'R', fill: Fill::Outline };
const WRITER: RoleView = RoleView { key: "region.role.writer", letter: 'L', fill: Fill::Solid };
const CONTROLLER: RoleView = RoleView { key: "region.role.controller", letter: 'O', fill: Fill::Diamond };
const USER: RoleView = RoleView { key: "region.role.user", letter: ' ', fill: Fill::Outline };

pub(super) const ROLES: &[RoleView] = &[REPLICA, WRITER, CONTROLLER, USER, router::DNS, router::CHECKER];

/// The fields of nodes. The controller also shows the figures of the whole run.
pub(super) const FIELDS: &[(&str, FieldKind)] = &[
    ("epoch", FieldKind::Int),
    ("region.field.value", FieldKind::Int),
    ("region.field.siblings", FieldKind::Int),
    ("region.field.backlog", FieldKind::Int),
    ("region.field.only-here", FieldKind::Int),
    ("region.field.lag", FieldKind::Duration),
    ("region.field.writer", FieldKind::Node),
    ("region.field.region", FieldKind::Node),
    ("region.field.acknowledged", FieldKind::Int),
    ("region.field.lost", FieldKind::Int),
    ("region.field.never-readable", FieldKind::Int),
    ("region.field.lost-to-older", FieldKind::Int),
    ("region.field.stale-reads", FieldKind::Int),
    ("region.field.missed-own-writes", FieldKind::Int),
    ("region.field.write-latency", FieldKind::Duration),
    ("region.field.rpo", FieldKind::Duration),
    ("region.field.rto", FieldKind::Duration),
    ("router.field.healthy", FieldKind::Nodes),
    ("router.field.checks", FieldKind::Int),
];

/// The headings of runs.
#[allow(unreachable_pub)]
pub(super) mod labels {
    netsplit_base::note_kinds! {
        /// Every region writes, and the last writer wins by wall clocks.
        WALL_CLOCK = "region.label.wall-clock", [];
        /// Every region writes, and the last writer wins by hybrid clocks.
        HYBRID_CLOCK = "region.label.hybrid-clock", [];
        /// Every region writes, and concurrent writes become siblings.
        SIBLINGS = "region.label.siblings", [];
        /// Every region writes, and values are CRDTs.
        CRDT = "region.label.crdt", [];
        /// A write waits for two of three replicas.
        STRONG = "region.label.strong", [];
        /// A write waits for two of two replicas and a witness.
        WITNESS = "region.label.witness", [];
        /// One region accepts all writes.
        ONE_WRITER = "region.label.one-writer", [];
        /// Each key's home region accepts its writes.
        HOME_REGION = "region.label.home-region", [];
    }
}

pub(super) fn label(config: &Config) -> (&'static str, Note) {
    let (name, kind) = match (config.settings.mode, config.settings.conflicts) {
        (Mode::MultiActive, Conflicts::WallClock) => ("Multi-writer", &labels::WALL_CLOCK),
        (Mode::MultiActive, Conflicts::HybridClock) => ("LWW + HLC", &labels::HYBRID_CLOCK),
        (Mode::MultiActive, Conflicts::Siblings) => ("Multi-value", &labels::SIBLINGS),
        (Mode::MultiActive, _) => ("CRDT", &labels::CRDT),
        (Mode::Strong, _) => ("Quorum", if config.settings.has_witness { &labels::WITNESS } else { &labels::STRONG }),
        (Mode::OneWriter, _) => ("Single-writer", &labels::ONE_WRITER),
        (Mode::HomeRegion, _) => ("Home-region", &labels::HOME_REGION),
    };
    (name, Note::new(kind, []))
}

pub(super) fn describe_node(world: &World<GlobalTable>, node: NodeId) -> NodeDisplay {
    let config = &world.deployment().config;
    let plain = |role, fields| NodeDisplay::plain(role, fields, None::<Timer>);
    let healthy = |regions: netsplit_router::core::config::Regions| {
        field("router.field.healthy", FieldValue::Nodes(regions.iter().map(|region| config.node(region)).collect()))
    };
    match world.core(node) {
        Node::Region(region) => describe_region(config, region),
        Node::User(user) => plain(USER, vec![field("region.field.region", FieldValue::Node(user.region()))]),
        Node::Controller(controller) => {
            let writer = (config.settings.mode == Mode::OneWriter).then(|| config.node(controller.assignment().writer));
            plain(CONTROLLER, Vec::from_iter(writer.map(|writer| field("region.field.writer", FieldValue::Node(Some(writer))))))
        }
        Node::Routing(Role::Checker(checker), _) => {
            let fields = vec![healthy(checker.healthy()), field("router.field.checks", int(checker.checks().into()))];
            NodeDisplay::plain(router::CHECKER, fields, Some(Timer::Check))
        }
        Node::Routing(Role::Dns(dns), _) => plain(router::DNS, vec![healthy(dns.healthy())]),
        Node::Routing(..) => plain(router::DNS, Vec::new()),
    }
}

/// A region shows the value of its first key: the greatest of its siblings, or its sum.
fn describe_region(config: &Config, region: &Region) -> NodeDisplay {
    let first = region.table().database().items().values().next().cloned().unwrap_or_default();
    let value = first.values().last().copied().unwrap_or(first.sum().cast_unsigned());
    let mut fields =
        vec![field("region.field.value", int(value)), field("region.field.siblings", int(first.values().len() as u64))];
    let backlog = config.regions().iter().filter_map(|peer| region.backlog(peer)).max();
    fields.extend(backlog.map(|entries| field("region.field.backlog", int(entries))));
    let (epoch, writer) = match (config.settings.mode, region.raft()) {
        (_, Some(raft)) => (Some(raft.term()), raft.leader()),
        (Mode::OneWriter, _) => (Some(region.assignment().epoch), Some(config.node(region.assignment().writer))),
        _ => (None, None),
    };
    fields.extend(epoch.map(|_| field("region.field.writer", FieldValue::Node(writer))));
    let role = if epoch.is_some() && region.accepts_writes() { WRITER } else { REPLICA };
    NodeDisplay { epoch, ..NodeDisplay::plain(role, fields, None::<Timer>) }
}

/// The figures that only the checkers know.
pub(super) fn measured(world: &World<GlobalTable>, checks: &Checks, node: NodeId) -> Vec<Field> {
    let (config, now_us, ledger) = (&world.deployment().config, world.kernel().now_us(), &checks.ledger);
    let duration = |key, us| field(key, FieldValue::DurationUs(us));
    if let Some(region) = config.routing.region_at(node) {
        let lag_us = config.regions().set(region, false).iter().map(|from| ledger.lag(from, region, now_us).us).max();
        let only_here = field("region.field.only-here", int(ledger.only_in(region, now_us).waiting));
        return vec![only_here, duration("region.field.lag", lag_us.unwrap_or(0))];
    }
    if node != Config::CONTROLLER {
        return Vec::new();
    }
    let losses = ledger.losses;
    let mut fields = vec![
        field("region.field.acknowledged", int(ledger.acknowledged)),
        field("region.field.lost", int(ledger.lost.len() as u64)),
        field("region.field.never-readable", int(losses.discarded)),
        field("region.field.lost-to-older", int(losses.to_older)),
        field("region.field.stale-reads", int(checks.users.stale_reads)),
        field("region.field.missed-own-writes", int(checks.users.missed_own_writes)),
    ];
    fields.extend(checks.latencies.median_us().map(|us| duration("region.field.write-latency", us)));
    fields.push(duration("region.field.rpo", checks.rpo(now_us).map_or(0, |rpo| rpo.writes.us)));
    fields.extend(checks.outages.current().map(|outage| duration("region.field.rto", outage.rto_us(now_us))));
    fields
}

pub(super) fn stored(node: &Node) -> Stored {
    let item = |(key, object): (&u32, &Arc<Object>)| {
        Item::new(*key, object.texts().into_iter().map(FieldValue::Data)).with_deleted(object.is_deleted())
    };
    node.region().map_or_else(Stored::default, |region| region.table().database().items().iter().take(16).map(item).collect())
}

pub(super) fn describe(message: &Message) -> Description {
    let with = |key, value| Description { fields: vec![field(key, value)], ..Description::default() };
    match message {
        Message::Call(call) | Message::Forward(call) => with("region.field.request", FieldValue::Data(op_text(call.op))),
        Message::Reply(reply) | Message::ForwardReply(reply) => {
            with("region.field.result", FieldValue::Data(GlobalTable::response_text(&reply.result)))
        }
        Message::Replicate(batch) => with("region.field.writes", int(batch.entries.len() as u64)),
        Message::Rebuild(snapshot) => Description { epoch: Some(snapshot.database.epoch), ..Description::default() },
        Message::Assign(assignment) => Description { epoch: Some(assignment.epoch), ..Description::default() },
        Message::Assigned { .. } => Description::default(),
        Message::Replicated { .. } | Message::Health(_) | Message::Trim(_) => {
            Description { faint: true, ..Description::default() }
        }
        Message::Routing(message) => Description { faint: true, ..router::describe(message) },
        Message::Raft(message) => Raft::describe(message),
    }
}
