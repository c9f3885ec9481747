//! The logs that servers show or save, for the shared log grid and the cluster's strips, and the picture of a failure.

mod callout;
mod label;
mod rows;
pub(super) mod story;

use super::Own;
use super::core::design::Workload;
use super::core::raft_state::{RaftState, ShownEntry};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{EntryState, EntryView, LogSummary};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::value::ValueState;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;
use netsplit_toolkit::replicated::log_grid::{self, Extras};
use netsplit_toolkit::replicated::majorities::{END_POSITIONS, EndCell, LogEnd};
use netsplit_toolkit::{View, ViewInput};
use netsplit_words as words;

pub(super) const VIEW: View = View { draw, ..log_grid::VIEW };

/// Draws the servers' logs as a grid, or a placeholder while there are none. The explanation of a failed check replaces the grid,
/// unless the user has scrolled away from the newest entries.
fn draw(input: &ViewInput<'_>) -> Scene {
    if CheckedWorld::<Own>::of(input.run).is_some_and(|run| !are_kept(run.world())) {
        return draw_placeholder(input);
    }
    let follows_newest = input.options.log.first.is_none();
    if follows_newest && let Some(failure) = rows::draw(input) {
        return failure;
    }
    let extras = |_, _| Extras { hides_applied: true, placeholder: Some("own.log.empty"), ..Extras::default() };
    log_grid::draw_with(input, &extras)
}

/// The view before any server has a log. The reader gets there through a link, or by seeking back.
fn draw_placeholder(input: &ViewInput<'_>) -> Scene {
    const FONT_SIZE: f64 = 14.0;
    let options = input.options;
    let text = words::word(options.lang, "own.log.empty");
    let center = Point::new(options.width / 2.0, options.height / 2.0);
    let mut scene = Scene::new(options.width, options.height, text);
    scene.shapes.extend(Label::new(text, FONT_SIZE, Role::Muted).shapes(center, Anchor::Middle));
    scene
}

/// Whether a run accepts the Log view. Only the plan decides, because a link can name the view before the code has run.
pub(super) fn are_possible(own: &Own) -> bool {
    // A recording has only the messages of its programs, and none of their state.
    own.design.workload == Workload::LinKv && (own.design.is_raft || !own.is_recorded())
}

/// Whether there are logs to draw: Raft's checks demand them, or a server has shown or saved one up to the cursor.
pub(super) fn are_kept(world: &World<Own>) -> bool {
    let own = world.deployment();
    if !are_possible(own) {
        return false;
    }
    let mut servers = world.hosts().iter().filter_map(|host| host.core.server());
    own.design.is_raft || servers.any(|server| server.raft().keeps_log)
}

/// A server's log and commit index; `None` for other nodes, and in a run without logs.
fn state_of(world: &World<Own>, node: NodeId) -> Option<&RaftState> {
    if !are_kept(world) {
        return None;
    }
    let server = world.hosts().get(node.index())?.core.server()?;
    Some(server.raft())
}

fn states(world: &World<Own>) -> impl Iterator<Item = (NodeId, &RaftState)> {
    (0..).map(NodeId).map_while(|node| Some((node, state_of(world, node)?)))
}

/// A server's commit index, limited to its log, since faulty code can show a higher one.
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

/// A server's entries from `first` to `last`, as far as its log reaches.
pub(super) fn entries(world: &World<Own>, node: NodeId, first: u64, last: u64) -> Vec<EntryView> {
    let Some(state) = state_of(world, node) else { return Vec::new() };
    let mut entries = Vec::new();
    for index in first.max(1)..=last {
        let Some(entry) = state.log.get(index) else { break };
        entries.push(EntryView {
            index,
            epoch: entry.term,
            label: label::of(entry),
            state: if index <= committed(state) { EntryState::Committed } else { EntryState::Appended },
            conflict: has_conflict(world, index, entry.term),
        });
    }
    entries
}

/// Whether a running server has an entry of another term at this index.
fn has_conflict(world: &World<Own>, index: u64, term: u64) -> bool {
    let mut running = states(world).filter(|(node, _)| world.process(*node) == Process::Running);
    running.any(|(_, state)| state.log.get(index).is_some_and(|entry| entry.term != term))
}

/// The strips of log entries for the `shown` servers in the cluster view. All strips cover the last indexes of the longest log,
/// so that they can be compared. Empty in a run without logs.
pub(super) fn ends(run: &dyn Run, shown: &[NodeId]) -> Vec<LogEnd> {
    let Some(world) = CheckedWorld::<Own>::of(run).map(CheckedWorld::world) else { return Vec::new() };
    let mut last = 0;
    let mut newest_commit = 0;
    for (_, state) in states(world) {
        last = state.log.last_index().max(last);
        newest_commit = committed(state).max(newest_commit);
    }
    let first = last.saturating_sub(END_POSITIONS) + 1;
    let mut ends = Vec::new();
    for &server in shown {
        let Some(state) = state_of(world, server) else { continue };
        let cells = (first..=last).map(|index| end_cell(world, state, index, newest_commit)).collect();
        ends.push(LogEnd { server, faces: vec![cells] });
    }
    ends
}

/// One position of a server's strip in the cluster view. The newest committed entry stands out.
fn end_cell(world: &World<Own>, state: &RaftState, index: u64, newest_commit: u64) -> EndCell {
    let entry = state.log.get(index);
    let look = match entry {
        None => ValueState::Missing,
        Some(entry) if !is_committed(world, index, entry) => ValueState::Uncommitted,
        Some(_) if index == newest_commit => ValueState::Followed,
        Some(_) => ValueState::Context,
    };
    EndCell { epoch: entry.map(|entry| entry.term), face: None, look }
}
