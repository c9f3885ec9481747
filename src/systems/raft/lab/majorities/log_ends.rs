//! The last entries of each server's log, for pictures without room for the grid.

use crate::Raft;
use crate::core::Server;
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::value::ValueState;
use netsplit_toolkit::replicated::majorities::{END_POSITIONS, EndCell, LogEnd};

/// The logs of these servers at the last positions that any server has; empty if the run is not Raft's.
pub(crate) fn of(run: &dyn Run, shown: &[NodeId]) -> Vec<LogEnd> {
    let Some(world) = CheckedWorld::<Raft>::of(run).map(CheckedWorld::world) else { return Vec::new() };
    let faces = |id: NodeId| [world.core(id).as_server(), world.second_core(id).and_then(|core| core.as_server())];
    let all = Vec::from_iter((0..run.cluster().servers).map(|id| faces(NodeId(id))));
    let servers = || all.iter().flatten().flatten();
    let last = servers().map(|server| server.log().last_index()).max().unwrap_or(0);
    // A server may not know yet that its entry is committed.
    let Some(furthest) = servers().max_by_key(|server| server.commit_index()) else { return Vec::new() };
    let two_faced = all.iter().find_map(|[first, second]| Some([(*first)?, (*second)?]));
    let cell = |server: &Server, index: u64| {
        let Some(entry) = server.log().get(index) else {
            let is_compacted = index <= server.log().snapshot_index();
            return EndCell {
                epoch: None,
                face: None,
                look: if is_compacted { ValueState::Context } else { ValueState::Missing },
            };
        };
        let has = |other: &Server| other.log().get(index) == Some(entry);
        let is_committed = index <= server.commit_index() || (index <= furthest.commit_index() && has(furthest));
        let face = two_faced.filter(|[first, second]| has(first) != has(second)).map(|[_, second]| 1 + u8::from(has(second)));
        // Among two faces, only the entries in which they differ stand out.
        let committed = if two_faced.is_none() || face.is_some() { ValueState::Followed } else { ValueState::Context };
        EndCell { epoch: Some(entry.term), face, look: if is_committed { committed } else { ValueState::Uncommitted } }
    };
    let cells = |server: &Server| (last.saturating_sub(END_POSITIONS) + 1..=last).map(|index| cell(server, index)).collect();
    let end =
        |id: &NodeId| Some(LogEnd { server: *id, faces: all.get(id.index())?.iter().flatten().map(|it| cells(it)).collect() });
    shown.iter().filter_map(end).collect()
}
