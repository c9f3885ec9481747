//! The logs that servers show or save, for the shared log grid and the cluster's strips, and the picture of a failure.

mod callout;
mod label;
mod rows;
pub(super) mod story;

use super::Own;
use super::core::design::Workload;
use super::core::raft_state::{RaftState, ShownEntry};
use crate::base::NodeId;
use crate::contract::inspect::{EntryState, EntryView, LogSummary};
use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::drawing::scene::Scene;
use crate::drawing::value::ValueState;
use crate::sim::World;
use crate::sim::kernel::Process;
use crate::systems::replicated::log_grid::{self, Extras};
use crate::systems::replicated::majorities::{END_POSITIONS, EndCell, LogEnd};
use crate::systems::{View, ViewInput};

pub(super) const VIEW: View = View { draw, ..log_grid::VIEW };

/// A failure replaces the grid, unless the reader has scrolled away from the newest entries.
fn draw(look: &ViewInput<'_>) -> Scene {
    let failure = look.options.log.first.is_none().then(|| rows::draw(look)).flatten();
    let extras = |_, _| Extras { hides_applied: true, placeholder: Some("own.log.empty"), ..Extras::default() };
    failure.unwrap_or_else(|| log_grid::draw_with(look, &extras))
}

/// Whether a run has the Log view. That must be known before the code runs, so outside Raft's checks its words decide.
pub(super) fn are_expected(own: &Own) -> bool {
    own.design.workload == Workload::LinKv && (own.design.is_raft || own.mentions_log)
}

/// Whether code has the words of a log of Raft's kind.
pub(super) fn are_mentioned(code: &str) -> bool {
    ["log", "term"].iter().all(|word| code.split(|it: char| !it.is_alphanumeric()).any(|other| other == *word))
}

fn state_of(world: &World<Own>, node: NodeId) -> Option<&RaftState> {
    Some(world.hosts().get(node.index()).filter(|_| are_expected(world.deployment()))?.core.server()?.raft())
}

fn states(world: &World<Own>) -> impl Iterator<Item = (NodeId, &RaftState)> {
    (0..).map(NodeId).map_while(|node| Some((node, state_of(world, node)?)))
}

fn committed(state: &RaftState) -> u64 {
    state.commit.unwrap_or(0).min(state.log.last_index())
}

/// Whether any server shows an entry as committed. Its holder may not know that yet.
fn is_committed(world: &World<Own>, index: u64, entry: &ShownEntry) -> bool {
    states(world).any(|(_, state)| index <= committed(state) && state.log.has(index, entry))
}

pub(super) fn summary(world: &World<Own>, node: NodeId) -> Option<LogSummary> {
    let state = state_of(world, node)?;
    Some(LogSummary { first: 1, last: state.log.last_index(), committed: committed(state), ..LogSummary::default() })
}

pub(super) fn entries(world: &World<Own>, node: NodeId, first: u64, last: u64) -> Vec<EntryView> {
    let Some(own) = state_of(world, node) else { return Vec::new() };
    let view = |index: u64| {
        let entry = own.log.get(index)?;
        let mut running = states(world).filter(|(other, _)| world.process(*other) == Process::Running);
        Some(EntryView {
            index,
            epoch: entry.term,
            label: label::of(entry),
            state: if index <= committed(own) { EntryState::Committed } else { EntryState::Appended },
            conflict: running.any(|(_, other)| other.log.get(index).is_some_and(|other| other.term != entry.term)),
        })
    };
    (first.max(1)..=last).map_while(view).collect()
}

/// The logs of these servers at the last positions that any server has.
pub(super) fn ends(run: &dyn Run, shown: &[NodeId]) -> Vec<LogEnd> {
    let Some(world) = CheckedWorld::<Own>::of(run).map(CheckedWorld::world) else { return Vec::new() };
    let highest = |index: fn(&RaftState) -> u64| states(world).map(|(_, state)| index(state)).max().unwrap_or(0);
    let (last, commit) = (highest(|state| state.log.last_index()), highest(committed));
    let cell = |state: &RaftState, index: u64| {
        let look = match state.log.get(index) {
            None => ValueState::Missing,
            Some(entry) if !is_committed(world, index, entry) => ValueState::Uncommitted,
            Some(_) if index == commit => ValueState::Followed,
            Some(_) => ValueState::Context,
        };
        EndCell { epoch: state.log.get(index).map(|entry| entry.term), face: None, look }
    };
    let cells = |state| (last.saturating_sub(END_POSITIONS) + 1..=last).map(|index| cell(state, index)).collect();
    shown.iter().filter_map(|server| Some(LogEnd { server: *server, faces: vec![cells(state_of(world, *server)?)] })).collect()
}
