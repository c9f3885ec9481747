//! How nodes and messages are shown.

use super::GlobalTable;
use super::checks::Checks;
use super::core::config::{Config, Mode};
use super::core::message::{Message, Timer};
use super::core::node::Node;
use super::core::region::Region;
use super::requests::op_text;
use crate::{fields, roles};
use netsplit_base::{NodeId, Note};
use netsplit_contract::inspect::{Field, FieldValue, field, int};
use netsplit_contract::stored::{Item, Stored};
use netsplit_contract::system::{Description, NodeDisplay, System};
use netsplit_raft::Raft;
use netsplit_router::core::role::Role;
use netsplit_router::show as router;
use netsplit_sim::World;
use netsplit_store::core::ap::{Conflicts, Object};
use std::sync::Arc;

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
        field(netsplit_router::fields::HEALTHY.key, FieldValue::Nodes(regions.iter().map(|region| config.node(region)).collect()))
    };
    match world.core(node) {
        Node::Region(region) => describe_region(config, region),
        Node::User(user) => plain(roles::USER.view, vec![field(fields::REGION.key, FieldValue::Node(user.region()))]),
        Node::Controller(controller) => {
            let writer = (config.settings.mode == Mode::OneWriter).then(|| config.node(controller.assignment().writer));
            plain(
                roles::CONTROLLER.view,
                Vec::from_iter(writer.map(|writer| field(fields::WRITER.key, FieldValue::Node(Some(writer))))),
            )
        }
        Node::Routing(Role::Checker(checker), _) => {
            let fields =
                vec![healthy(checker.healthy()), field(netsplit_router::fields::CHECKS.key, int(checker.checks().into()))];
            NodeDisplay::plain(roles::CHECKER.view, fields, Some(Timer::Check))
        }
        Node::Routing(Role::Dns(dns), _) => plain(roles::DNS.view, vec![healthy(dns.healthy())]),
        Node::Routing(..) => plain(roles::DNS.view, Vec::new()),
    }
}

/// A region shows the value of its first key: the greatest of its siblings, or its sum.
fn describe_region(config: &Config, region: &Region) -> NodeDisplay {
    let first = region.table().database().items().values().next().cloned().unwrap_or_default();
    let value = first.values().last().copied().unwrap_or(first.sum().cast_unsigned());
    let mut fields = vec![field(fields::VALUE.key, int(value)), field(fields::SIBLINGS.key, int(first.values().len() as u64))];
    let backlog = config.regions().iter().filter_map(|peer| region.backlog(peer)).max();
    fields.extend(backlog.map(|entries| field(fields::BACKLOG.key, int(entries))));
    let (epoch, writer) = match (config.settings.mode, region.raft()) {
        (_, Some(raft)) => (Some(raft.term()), raft.leader()),
        (Mode::OneWriter, _) => (Some(region.assignment().epoch), Some(config.node(region.assignment().writer))),
        _ => (None, None),
    };
    fields.extend(epoch.map(|_| field(fields::WRITER.key, FieldValue::Node(writer))));
    let role = if epoch.is_some() && region.accepts_writes() { roles::WRITER.view } else { roles::REPLICA.view };
    NodeDisplay { epoch, ..NodeDisplay::plain(role, fields, None::<Timer>) }
}

/// The figures that only the checkers know.
pub(super) fn measured(world: &World<GlobalTable>, checks: &Checks, node: NodeId) -> Vec<Field> {
    let (config, now_us, ledger) = (&world.deployment().config, world.kernel().now_us(), &checks.ledger);
    let duration = |key, us| field(key, FieldValue::DurationUs(us));
    if let Some(region) = config.routing.region_at(node) {
        let lag_us = config.regions().set(region, false).iter().map(|from| ledger.lag(from, region, now_us).us).max();
        let only_here = field(fields::ONLY_HERE.key, int(ledger.only_in(region, now_us).waiting));
        return vec![only_here, duration(fields::LAG.key, lag_us.unwrap_or(0))];
    }
    if node != Config::CONTROLLER {
        return Vec::new();
    }
    let losses = ledger.losses;
    let mut fields = vec![
        field(fields::ACKNOWLEDGED.key, int(ledger.acknowledged)),
        field(fields::LOST.key, int(ledger.lost.len() as u64)),
        field(fields::NEVER_READABLE.key, int(losses.discarded)),
        field(fields::LOST_TO_OLDER.key, int(losses.to_older)),
        field(fields::STALE_READS.key, int(checks.users.stale_reads)),
        field(fields::MISSED_OWN_WRITES.key, int(checks.users.missed_own_writes)),
    ];
    fields.extend(checks.latencies.median_us().map(|us| duration(fields::WRITE_LATENCY.key, us)));
    fields.push(duration(fields::RPO.key, checks.rpo(now_us).map_or(0, |rpo| rpo.writes.us)));
    fields.extend(checks.outages.current().map(|outage| duration(fields::RTO.key, outage.rto_us(now_us))));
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
