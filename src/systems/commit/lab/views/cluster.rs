//! The cluster view of two-phase commit: clients, the coordinator and the participants. A hue stands for a transaction.

use crate::TwoPhaseCommit;
use crate::core::config::COORDINATOR;
use crate::core::coordinator::Coordinator;
use crate::core::message::{Decision, Record};
use crate::core::node::Role as Core;
use crate::core::participant::Participant;
use crate::show::decision_word;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{NodeStatus, NodeView};
use netsplit_contract::keys;
use netsplit_contract::run::Run;
use netsplit_contract::stored::Item;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_drawing::value::ValueState;
use netsplit_toolkit::diagram::DiagramInput;
use netsplit_toolkit::diagram::DrawCluster;
use netsplit_toolkit::diagram::cards::{self, CardValue, NodeCard, Tier};
use netsplit_toolkit::topology::{Topology, clients};
use netsplit_toolkit::{ViewInput, topology_of};
use netsplit_words as words;

/// Participants talk to each other only if they ask their peers for the decision.
pub(crate) fn topology(run: &dyn Run) -> Option<Topology> {
    let config = &CheckedWorld::<TwoPhaseCommit>::of(run)?.world().deployment().config;
    let clients = clients(run.cluster());
    let participants: Vec<NodeId> = config.participants().collect();
    let topology = Topology::default()
        .group(Topology::CLIENTS, &clients)
        .group("commit.group.coordinator", &[COORDINATOR])
        .group("commit.group.participants", &participants)
        .connect(&clients, &[COORDINATOR])
        .connect(&[COORDINATOR], &participants);
    Some(if config.asks_peers { topology.connect(&participants, &participants) } else { topology })
}

pub(crate) fn of(view_input: &ViewInput<'_>) -> Option<DrawCluster> {
    CheckedWorld::<TwoPhaseCommit>::of(view_input.run)?;
    cards::are_wanted(view_input).then_some(draw as DrawCluster)
}

fn draw(input: &DiagramInput<'_>) -> Scene {
    let groups = topology_of(input.view_input.run).groups;
    let tiers: Vec<Tier> = groups.into_iter().map(|group| Tier::of(input.view_input.options.lang, group)).collect();
    cards::draw(input, &tiers, complete)
}

fn complete(view_input: &ViewInput<'_>, node: &NodeView, card: &mut NodeCard) {
    let Some(run) = CheckedWorld::<TwoPhaseCommit>::of(view_input.run) else { return };
    card.spells_messages = true;
    match &run.world().core(node.id).0 {
        Core::Coordinator(coordinator) => add_coordinator(view_input, run, node, coordinator, card),
        Core::Participant(participant) => add_participant(view_input, run, node.id, participant, card),
        Core::LogLost => card.say(Role::Ink, words::word(view_input.options.lang, "commit.cluster.log-lost").to_owned()),
        Core::Client(_) => {}
    }
}

/// The decision on the latest transaction. Only a commit is ever saved, so a forgotten transaction is aborted.
fn add_coordinator(
    view_input: &ViewInput<'_>,
    run: &CheckedWorld<TwoPhaseCommit>,
    node: &NodeView,
    coordinator: &Coordinator,
    card: &mut NodeCard,
) {
    let Some(latest) = run.checks().ledger.entries.last() else { return };
    let lang = view_input.options.lang;
    let number = latest.transaction.number;
    let mut unsaved = run.world().hosts()[node.id.index()].disk.pending();
    let (state, value_state, remark) = if let Some(saved) = latest.parts[node.id.index()].decision {
        (decision_word(saved.value), ValueState::Followed, Some("commit.votes.on-disk"))
    } else if unsaved.any(|pending| matches!(&pending.record, Record::Committed(it) if it.number == number)) {
        (decision_word(Decision::Commit), ValueState::Uncommitted, Some("commit.votes.saving"))
    } else if coordinator.is_open(number) || node.status == NodeStatus::Crashed {
        ("commit.cluster.undecided", ValueState::Uncommitted, None)
    } else {
        (decision_word(Decision::Abort), ValueState::Context, None)
    };
    card.values.push(CardValue::new(state_text(view_input, number, state), Role::epoch(number.into()), value_state));
    if coordinator.open_count() > usize::from(coordinator.is_open(number)) {
        card.say(Role::Muted, words::format(lang, "commit.cluster.open", &[("n", &coordinator.open_count().to_string())]));
    }
    if let Some(key) = remark {
        card.say(Role::Ink, words::word(lang, key).to_owned());
    }
}

/// The prepared writes with their locks, and then the committed values.
fn add_participant(
    view_input: &ViewInput<'_>,
    run: &CheckedWorld<TwoPhaseCommit>,
    node: NodeId,
    participant: &Participant,
    card: &mut NodeCard,
) {
    let lang = view_input.options.lang;
    let ledger = &run.checks().ledger;
    let (prepared, committed): (Vec<Item>, Vec<Item>) =
        view_input.run.stored(node).items.into_iter().partition(|item| item.pending);
    for (transaction, item) in participant.in_doubt().zip(prepared) {
        let hue = Role::epoch(transaction.number.into());
        // A vetoed transaction has no value.
        if !item.values.is_empty() {
            card.show_items(view_input, &[item], hue);
        }
        if ledger.doubts.contains(&(transaction.number, node)) {
            card.say(hue, words::format(lang, "commit.phase.doubt", &[("n", &transaction.number.to_string())]));
        } else {
            card.say(Role::Ink, words::format(lang, "commit.votes.locked", &[("key", &keys::name(transaction.request.key))]));
        }
        card.accent = card.accent.or(Some(hue));
        card.is_locked = true;
    }
    card.show_items(view_input, &committed, Role::Muted);
    card.show_gap(view_input);
    if let Some(latest) = ledger.entries.last()
        && let Some(saved) = latest.parts[node.index()].decision
    {
        card.say(Role::Muted, state_text(view_input, latest.transaction.number, decision_word(saved.value)));
    }
}

/// `T1: commit`.
fn state_text(view_input: &ViewInput<'_>, number: u32, state_key: &str) -> String {
    let lang = view_input.options.lang;
    words::format(lang, "commit.cluster.state", &[("n", &number.to_string()), ("state", words::word(lang, state_key))])
}
