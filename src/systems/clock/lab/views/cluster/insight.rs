//! The callout: which processes are concurrent, or how a message has changed a clock.

use super::reading::Reader;
use super::wall;
use crate::core::config::Mode;
use crate::core::node::Node;
use crate::core::rules::Rules;
use crate::core::stamp::Carried;
use crate::journal::event_log::Activity;
use netsplit_base::NodeId;
use netsplit_drawing::callout::Callout;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::selectable::Selectable;
use netsplit_words as words;

/// A callout names this many processes, and counts more.
const NAMED_MAX: usize = 3;

/// A callout at a process.
pub(super) struct Insight {
    pub(super) subject: NodeId,
    pub(super) callout: Callout,
}

/// The callout about the selected process, or else about the smallest side, or else about the latest arrival.
pub(super) fn of(reader: &Reader<'_>, sides: &[Vec<NodeId>]) -> Option<Insight> {
    let Mode::Processes(carried) = reader.config.mode else { return None };
    if reader.view_input.options.draft.is_some() {
        return None;
    }
    about_selection(reader, carried).or_else(|| about_sides(reader, carried, sides)).or_else(|| about_arrival(reader, carried))
}

fn about_selection(reader: &Reader<'_>, carried: Carried) -> Option<Insight> {
    let Selectable::Node(node) = Selectable::parse(reader.view_input.options.selected.as_deref()?)? else { return None };
    concurrency(reader, carried, &[node])
}

fn about_sides(reader: &Reader<'_>, carried: Carried, sides: &[Vec<NodeId>]) -> Option<Insight> {
    let with_events = sides.iter().filter(|side| side.iter().any(|node| has_event(reader, *node)));
    concurrency(reader, carried, with_events.min_by_key(|side| side.len())?)
}

/// Compares the latest event of a group's first process with those of the processes outside the group.
fn concurrency(reader: &Reader<'_>, carried: Carried, group: &[NodeId]) -> Option<Insight> {
    let subject = group.iter().copied().find(|node| has_event(reader, *node))?;
    let mut others: Vec<NodeId> = reader.servers().filter(|node| !group.contains(node) && has_event(reader, *node)).collect();
    others.retain(|other| misses_latest(reader, subject, *other) && misses_latest(reader, *other, subject));
    let others = match others.len() {
        0 => return None,
        1..=NAMED_MAX => words::render::nodes(reader.lang(), &others, reader.view_input.names.nodes),
        count => reader.numbered("others", count as u64),
    };
    let reason = if carried.vector && reader.config.rules == Rules::RIGHT {
        "concurrent.vector"
    } else if carried.vector || carried.itc {
        "concurrent.unseen"
    } else {
        "concurrent.counter"
    };
    let title = reader.say("concurrent", &[("node", &reader.name(subject)), ("others", &others)]);
    Some(Insight { subject, callout: Callout::new(title, reader.word(reason)) })
}

/// Explains the rule of a receive. With steady traffic, the callout would move too often to be read. Wall clocks have no
/// such rule, so their callout is about a receipt that seems to come before its send.
fn about_arrival(reader: &Reader<'_>, carried: Carried) -> Option<Insight> {
    if reader.uses_wall_clocks() {
        return reader.servers().filter(|node| has_event(reader, *node)).find_map(|node| wall::reversal(reader, node));
    }
    if reader.config.every_us_max > 0 || reader.config.rules != Rules::RIGHT {
        return None;
    }
    let (_, latest) = reader.log.since(0).next_back()?;
    if latest.activity != Activity::Receive || !has_event(reader, latest.node) {
        return None;
    }
    let sender = reader.log.get(latest.source?)?.node;
    let reason = if carried.vector || carried.itc {
        "merged.vector"
    } else if carried.hybrid {
        "merged.hybrid"
    } else {
        "merged.lamport"
    };
    let title = reader.say("merged", &[("node", &reader.name(latest.node)), ("sender", &reader.name(sender))]);
    Some(Insight { subject: latest.node, callout: Callout::new(title, reader.word(reason)) })
}

/// Whether a node is a process that has had an event since it started.
fn has_event(reader: &Reader<'_>, node: NodeId) -> bool {
    node.0 < reader.config.servers
        && reader.is_up(node)
        && matches!(reader.world.core(node), Node::Process(process) if process.events() > 0)
}

fn misses_latest(reader: &Reader<'_>, node: NodeId, source: NodeId) -> bool {
    reader.log.heard(node, source).events < reader.log.heard(source, source).events
}
