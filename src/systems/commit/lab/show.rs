//! How nodes and messages are shown, and the system's part of the time bar.

use super::TwoPhaseCommit;
use super::checks::Checks;
use super::core::config::COORDINATOR;
use super::core::message::{Decision, Message, Timer};
use super::core::node::{Node, Role};
use super::requests;
use crate::{fields, roles};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Field, FieldValue, field, int};
use netsplit_contract::keys;
use netsplit_contract::run::Run;
use netsplit_contract::stored::{Item, Stored};
use netsplit_contract::system::{CheckedWorld, Description, NodeDisplay};
use netsplit_node::Message as _;
use netsplit_sim::World;
use netsplit_toolkit::controls::{Fault, Overlay, Phase};
use netsplit_words::{self as words, Lang};

/// The most keys that are drawn beside a node.
const ITEMS_MAX: usize = 16;
/// The number of latest transactions on the time bar.
const PHASES_MAX: usize = 200;

/// The key of a decision's name.
pub(super) fn decision_word(decision: Decision) -> &'static str {
    if decision == Decision::Commit { fields::COMMIT } else { fields::ABORT }
}

pub(super) fn describe_node(world: &World<TwoPhaseCommit>, node: NodeId) -> NodeDisplay {
    let count = |key, count: usize| vec![field(key, int(count as u64))];
    match &world.core(node).0 {
        Role::Coordinator(coordinator) => {
            NodeDisplay::plain(roles::COORDINATOR.view, count(fields::OPEN.key, coordinator.open_count()), Some(Timer::Votes))
        }
        Role::Participant(participant) => {
            let locks = participant.in_doubt().len();
            let role = if locks > 0 { roles::IN_DOUBT.view } else { roles::PARTICIPANT.view };
            NodeDisplay::plain(role, count(fields::LOCKS.key, locks), Some(Timer::Doubt))
        }
        Role::Client(_) => NodeDisplay::plain(roles::CLIENT.view, Vec::new(), None::<Timer>),
        Role::LogLost => NodeDisplay::plain(
            if node == COORDINATOR { roles::COORDINATOR.view } else { roles::PARTICIPANT.view },
            Vec::new(),
            None::<Timer>,
        ),
    }
}

/// A server's saved decision on the latest transaction, and a participant's time in doubt: that of its oldest open vote, or else
/// that of the latest transaction.
pub(super) fn measured(world: &World<TwoPhaseCommit>, checks: &Checks, node: NodeId) -> Vec<Field> {
    if world.plan().cluster.is_client(node) {
        return Vec::new();
    }
    let ledger = &checks.ledger;
    let latest = ledger.entries.last();
    let decision =
        latest.and_then(|entry| entry.parts[node.index()].decision).map_or(fields::NONE, |saved| decision_word(saved.value));
    let open = ledger.doubts.iter().find(|(_, participant)| *participant == node).and_then(|(number, _)| ledger.entry(*number));
    let doubt = open.or(latest).and_then(|entry| entry.parts[node.index()].doubt_us());
    let doubt_us = doubt.map_or(0, |(from_us, to_us)| to_us.unwrap_or(world.kernel().now_us()) - from_us);
    let doubt = (node != COORDINATOR).then(|| field(fields::DOUBT.key, FieldValue::DurationUs(doubt_us)));
    [field(fields::DECISION.key, FieldValue::Word(decision))].into_iter().chain(doubt).collect()
}

/// A participant's committed values, and its prepared writes as pending ones.
pub(super) fn stored(node: &Node) -> Stored {
    let Role::Participant(participant) = &node.0 else { return Stored::default() };
    let committed = participant.values().iter().map(|(key, value)| Item::new(*key, [int(*value)]));
    let prepared = participant.in_doubt().map(|held| {
        let value = held.request.veto.is_none().then(|| int(held.request.value));
        Item::new(held.request.key, value).with_pending(true)
    });
    committed.take(ITEMS_MAX).chain(prepared.take(ITEMS_MAX)).collect()
}

/// A message has the hue of its transaction.
pub(super) fn describe(message: &Message) -> Description {
    let (answer, field) = match message {
        Message::Begin(_, request) => (None, Some(field("commit.field.request", FieldValue::Data(requests::text(request))))),
        Message::Prepare(transaction) => {
            (None, Some(field("commit.field.key", FieldValue::Data(keys::name(transaction.request.key)))))
        }
        Message::Yes(_) | Message::Outcome(_, Decision::Commit) => (Some(true), None),
        Message::No(_) | Message::Outcome(_, Decision::Abort) => (Some(false), None),
        _ => (None, None),
    };
    let epoch = Some(message.figure().into()).filter(|number| *number > 0);
    Description { epoch, answer, fields: Vec::from_iter(field), ..Description::default() }
}

/// The servers that have lost their logs.
pub(super) fn faults(run: &dyn Run, lang: Lang) -> Vec<Fault> {
    let Some(world) = CheckedWorld::<TwoPhaseCommit>::of(run).map(CheckedWorld::world) else { return Vec::new() };
    let lost = world.deployment().config.servers().filter(|node| matches!(world.core(*node).0, Role::LogLost));
    let text =
        |node| words::format_sentence(lang, "commit.fault.log-lost", &[("name", &words::node_name(lang, node, run.naming()))]);
    lost.map(|node| Fault { text: text(node), links: Vec::new() }).collect()
}

/// A band for each transaction, as long as a participant is in doubt about it.
pub(super) fn overlay(run: &dyn Run, lang: Lang) -> Option<Overlay> {
    let entries = &CheckedWorld::<TwoPhaseCommit>::of(run)?.checks().ledger.entries;
    let phases = entries.iter_from(entries.len().saturating_sub(PHASES_MAX)).filter_map(|entry| {
        let ((from_us, to_us), number) = (entry.doubt_us()?, entry.transaction.number);
        let label = |key| words::format(lang, key, &[("n", &number.to_string())]);
        let hue = Some((number.wrapping_sub(1) % 4) as u8 + 1);
        Some(Phase { from_us, to_us, hue, labels: vec![label("commit.phase.doubt"), label("commit.transaction")] })
    });
    Some(Overlay { phases: phases.collect(), ..Overlay::default() })
}
