//! The shared grid, with Raft's snapshots, configurations, pipelines and reads.

use super::takeover::Takeover;
use crate::core::{Index, Log, Membership, Mutant, Server};
use crate::fields::{LEARNERS, OLD_VOTERS, VOTERS};
use crate::{Raft, features, members};
use netsplit_base::NodeId;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_drawing::selectable::Selectable;
use netsplit_replicated::quorum::NodeSet;
use netsplit_sim::World;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::replicated::log_grid::{self, Configuration, Extras, Window};
use netsplit_toolkit::replicated::text::store_text;
use netsplit_words::{self as words, render};

/// The broken rules that mislead a leader about its followers' logs.
pub(super) const MISLEADING: [Mutant; 3] = [Mutant::AckLastIndex, Mutant::StaleAckOtherLeadership, Mutant::SnapshotOffByOne];

pub(super) fn draw(input: &ViewInput<'_>) -> Scene {
    let Some(world) = CheckedWorld::<Raft>::of(input.run).map(CheckedWorld::world) else { return (log_grid::VIEW.draw)(input) };
    let takeover = Takeover::of(world, input.past);
    log_grid::draw_with(input, &|node, window| extras(input, world, takeover.as_ref(), node, window).unwrap_or_default())
}

fn extras(
    input: &ViewInput<'_>,
    world: &World<Raft>,
    takeover: Option<&Takeover<'_>>,
    node: NodeId,
    window: Window,
) -> Option<Extras> {
    let server = world.core(node).as_server()?;
    let reads = server.waiting_reads().filter(|_| members::is_up(world, server));
    Some(Extras {
        agreed: takeover.map_or(0, |takeover| takeover.agreed(server, window.first, window.last)),
        repair: takeover.and_then(|takeover| takeover.repair(server, input.options.lang)),
        shaded: shaded_terms(server.log(), window.first..=window.last),
        placeholder: None,
        hides_progress: !shows_progress(input, world, server),
        hides_applied: false,
        configurations: (window.first..=window.last).filter_map(|index| configuration(input, server, index)).collect(),
        send_window: Some(server.config().max_inflight.into()),
        read_indexes: reads.filter_map(|read| read.index).collect(),
        ..snapshots(world, server)
    })
}

/// The terms at these indexes whose entries are shaded.
pub(super) fn shaded_terms(log: &Log, indexes: impl Iterator<Item = Index>) -> Vec<u64> {
    indexes.filter(|index| is_shaded(log, *index)).filter_map(|index| log.term(index)).collect()
}

/// Whether an entry is shaded. Hues repeat, so terms that follow each other in a log may share one, as 1, 5 and 13 do. Every
/// second of those is shaded. That depends only on the entries before it, so all logs that have the entry agree.
pub(crate) fn is_shaded(log: &Log, mut index: Index) -> bool {
    let mut is_shaded = false;
    while let Some(term @ 1..) = log.term(index) {
        let before = log.last_index_of_term_at_most(index, term - 1);
        let shares_hue = log.term(before).is_some_and(|earlier| earlier > 0 && Role::epoch(earlier) == Role::epoch(term));
        if before >= index || !shares_hue {
            break;
        }
        is_shaded = !is_shaded;
        index = before;
    }
    is_shaded
}

/// A server's snapshot, and the one that it is receiving.
pub(super) fn snapshots(world: &World<Raft>, server: &Server) -> Extras {
    Extras {
        snapshot: server.log().snapshot().map(|snapshot| snapshot.last_index()),
        snapshot_data: server.log().snapshot().map(|snapshot| store_text(&snapshot.state().0)).unwrap_or_default(),
        installation: features::installation(world, server),
        ..Extras::default()
    }
}

/// Whether the leader's view of a server's log matters: a server is selected, the run batches its commands, a broken rule misleads
/// the leader, or the leader is repairing a log that ends in an earlier term.
fn shows_progress(input: &ViewInput<'_>, world: &World<Raft>, server: &Server) -> bool {
    let is_repairing = |leader: &Server| {
        let (log, own) = (server.log(), leader.log());
        // Lacking only the entries of the leader's own term is normal after an election.
        let inherited = own.last_index_of_term_at_most(own.last_index(), leader.term() - 1);
        log.last_term() < leader.term() && (log.last_index(), Some(log.last_term())) != (inherited, own.term(inherited))
    };
    let follows = |leader: &&Server| server.leader() == Some(leader.id()) && members::is_up(world, server);
    matches!(input.options.selected.as_deref().and_then(Selectable::parse), Some(Selectable::Node(_)))
        || server.config().batch_commands
        || MISLEADING.into_iter().any(|mutant| server.config().rules.has(mutant))
        || members::leader(world).filter(follows).is_some_and(is_repairing)
}

/// The texts of the entry at `index`, if it is a configuration.
pub(super) fn configuration(input: &ViewInput<'_>, server: &Server, index: u64) -> Option<Configuration> {
    let (now, before) = (Membership::in_command(&server.log().get(index)?.command)?, server.membership_at(index - 1));
    let (lang, naming) = (input.options.lang, input.names.nodes);
    let promoted = now.all_voters().difference(&before.all_voters());
    let removed = before.members().difference(&now.members());
    let learning = now.learners().difference(before.learners());
    let named = |set: &NodeSet| {
        let first = set.iter().next().map(|node| words::node_name(lang, node, naming)).unwrap_or_default();
        if set.len() > 1 { first + "…" } else { first }
    };
    let (change, step) = if !promoted.is_empty() {
        (format!("+{}", named(&promoted)), "raft.step.voter")
    } else if !removed.is_empty() {
        (format!("−{}", named(&removed)), "raft.step.removal")
    } else if !learning.is_empty() {
        (format!("({})", named(&learning)), "raft.step.learner")
    } else {
        ("C".to_owned(), "raft.step.target")
    };
    let step = if now.is_joint() { "raft.step.joint" } else { step };
    let sets = [(OLD_VOTERS.key, now.outgoing()), (VOTERS.key, now.voters()), (LEARNERS.key, now.learners())];
    let list = |(key, set): &(&str, &NodeSet)| {
        let servers = render::nodes(lang, &Vec::from_iter(set.iter()), naming);
        format!("{} {servers}", words::word(lang, key))
    };
    let sets: Vec<String> = sets.iter().filter(|(_, set)| !set.is_empty()).map(list).collect();
    let spoken = words::format(lang, "raft.step.label", &[("sets", &sets.join("; "))]);
    Some(Configuration { index, change, step: words::word(lang, step), spoken })
}
