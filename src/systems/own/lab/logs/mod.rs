//! The logs that servers show or save, for the shared log grid and the cluster's strips, and the picture of a failure.

mod callout;
mod label;
mod rows;
pub(super) mod story;

use super::Own;
use super::core::design::Workload;
use super::core::raft_state::RaftState;
use super::core::shown_log::{ShownEntry, ShownLog};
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
    let world = CheckedWorld::<Own>::of(input.run).map(CheckedWorld::world);
    let extras = |node, _| Extras {
        snapshot: world.and_then(|world| state_of(world, node)).and_then(snapshot_index),
        hides_applied: true,
        placeholder: Some("own.log.empty"),
        ..Extras::default()
    };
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
    if own.design.workload != Workload::LinKv {
        return own.design.policy.has_file && !own.design.is_raft;
    }
    // A recording has only the messages of its programs, and none of their state.
    own.design.is_raft || !own.is_recorded()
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

/// The last index of a server's snapshot. A log that begins after the commit index has none, and only lacks entries.
fn snapshot_index(state: &RaftState) -> Option<u64> {
    let index = state.log.snapshot_index();
    (index > 0 && state.commit.is_none_or(|commit| index <= commit)).then_some(index)
}

/// Whether two entries at one index count as the same. Outside Raft, a compiled node may show a command with any term.
fn are_same(world: &World<Own>, one: &ShownEntry, other: &ShownEntry) -> bool {
    let design = &world.deployment().design;
    one.command_hash == other.command_hash && (one.term == other.term || (design.policy.has_file && !design.is_raft))
}

/// Whether a log has this entry at this index.
fn holds(world: &World<Own>, log: &ShownLog, index: u64, entry: &ShownEntry) -> bool {
    log.get(index).is_some_and(|own| are_same(world, own, entry))
}

/// Whether any server shows an entry as committed. Its holder may not know that yet.
fn is_committed(world: &World<Own>, index: u64, entry: &ShownEntry) -> bool {
    states(world).any(|(_, state)| index <= committed(state) && holds(world, &state.log, index, entry))
}

pub(super) fn summary(world: &World<Own>, node: NodeId) -> Option<LogSummary> {
    let state = state_of(world, node)?;
    let first = state.log.snapshot_index() + 1;
    Some(LogSummary { first, last: state.log.last_index(), committed: committed(state), ..LogSummary::default() })
}

/// A server's entries from `first` to `last`, as far as its log reaches.
pub(super) fn entries(world: &World<Own>, node: NodeId, first: u64, last: u64) -> Vec<EntryView> {
    let Some(state) = state_of(world, node) else { return Vec::new() };
    let mut entries = Vec::new();
    for index in first.max(state.log.snapshot_index() + 1)..=last.min(state.log.last_index()) {
        let Some(entry) = state.log.get(index) else { continue };
        entries.push(EntryView {
            index,
            epoch: entry.term,
            label: label::of(entry),
            state: if index <= committed(state) { EntryState::Committed } else { EntryState::Appended },
            conflict: has_conflict(world, index, entry),
        });
    }
    entries
}

/// Whether a running server has another entry at this index.
fn has_conflict(world: &World<Own>, index: u64, entry: &ShownEntry) -> bool {
    let mut running = states(world).filter(|(node, _)| world.process(*node) == Process::Running);
    running.any(|(_, state)| state.log.get(index).is_some_and(|other| !are_same(world, other, entry)))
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
        None if Some(index) <= snapshot_index(state) => ValueState::Context,
        None => ValueState::Missing,
        Some(entry) if !is_committed(world, index, entry) => ValueState::Uncommitted,
        Some(_) if index == newest_commit => ValueState::Followed,
        Some(_) => ValueState::Context,
    };
    EndCell { epoch: entry.map(|entry| entry.term), face: None, look }
}
