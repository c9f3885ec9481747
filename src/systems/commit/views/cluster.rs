//! The cluster view of two-phase commit: clients, the coordinator and the participants. A hue stands for a transaction.

use crate::base::NodeId;
use crate::contract::inspect::{NodeStatus, NodeView};
use crate::contract::run::Run;
use crate::contract::stored::Item;
use crate::contract::system::CheckedWorld;
use crate::drawing::scene::{Role, Scene};
use crate::drawing::value::ValueState;
use crate::systems::commit::TwoPhaseCommit;
use crate::systems::commit::core::config::COORDINATOR;
use crate::systems::commit::core::node::Role as Core;
use crate::systems::commit::show::decision_word;
use crate::systems::diagram::DiagramInput;
use crate::systems::diagram::cards::{self, CardValue, NodeCard, Tier};
use crate::systems::registry::DrawCluster;
use crate::systems::topology::{Topology, clients};
use crate::systems::{ViewInput, topology_of};
use crate::words;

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

pub(crate) fn of(look: &ViewInput<'_>) -> Option<DrawCluster> {
    CheckedWorld::<TwoPhaseCommit>::of(look.run)?;
    cards::are_wanted(look).then_some(draw as DrawCluster)
}

fn draw(input: &DiagramInput<'_>) -> Scene {
    let groups = topology_of(input.look.run).groups;
    let tiers: Vec<Tier> = groups.into_iter().map(|group| Tier::of(input.look.options.lang, group)).collect();
    cards::draw(input, &tiers, complete)
}

fn complete(look: &ViewInput<'_>, node: &NodeView, card: &mut NodeCard) {
    let Some(run) = CheckedWorld::<TwoPhaseCommit>::of(look.run) else { return };
    let lang = look.options.lang;
    let latest = run.checks().ledger.entries.last();
    let number = latest.map_or(0, |entry| entry.transaction.number);
    let saved = latest.and_then(|entry| entry.parts.get(node.id.index())?.decision);
    let label =
        |key: &str| words::format(lang, "commit.cluster.state", &[("n", &number.to_string()), ("state", words::word(lang, key))]);
    let decision = saved.map(|saved| label(decision_word(saved.value)));
    match &run.world().core(node.id).0 {
        Core::Coordinator(coordinator) => {
            let hue = Role::epoch(number.into());
            if let Some(text) = decision {
                card.values.push(CardValue::new(text, hue, ValueState::Followed));
            } else if latest.is_some() && (coordinator.is_open(number) || node.status == NodeStatus::Crashed) {
                card.values.push(CardValue::new(label("commit.cluster.undecided"), hue, ValueState::Uncommitted));
            }
            card.say(Role::Muted, words::format(lang, "commit.cluster.open", &[("n", &coordinator.open_count().to_string())]));
        }
        Core::Participant(participant) => {
            let (prepared, committed): (Vec<Item>, Vec<Item>) =
                look.run.stored(node.id).items.into_iter().partition(|item| item.pending);
            for (transaction, item) in participant.in_doubt().zip(prepared) {
                let hue = Role::epoch(transaction.number.into());
                card.show_items(look, &[item], hue);
                card.say(hue, words::format(lang, "commit.phase.doubt", &[("n", &transaction.number.to_string())]));
                card.accent = card.accent.or(Some(hue));
            }
            card.show_items(look, &committed, Role::Muted);
            card.show_gap(look);
            if let Some(text) = decision {
                card.say(Role::Muted, text);
            }
        }
        Core::LogLost => card.say(Role::Ink, words::word(lang, "commit.cluster.log-lost").to_owned()),
        Core::Client(_) => {}
    }
}
