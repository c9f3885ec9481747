//! This system's part of the board of faults and of the playground's buttons.

use super::TwoPhaseCommit;
use super::core::config::COORDINATOR;
use super::core::message::Message;
use crate::roles;
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;
use netsplit_sim::plan::Action;
use netsplit_toolkit::board::{BoardSpec, FaultEffect, MainFault};
use netsplit_words::Lang;

pub(super) fn spec(run: &dyn Run, _: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<TwoPhaseCommit>(run)?;
    let world = CheckedWorld::<TwoPhaseCommit>::of(run)?.world();
    let mut fault = MainFault::crash("quick.crash-coordinator", &[roles::COORDINATOR.view]);
    // A stopped coordinator asks for no votes, so there is nothing to wait for.
    if world.process(COORDINATOR) == Process::Running {
        fault.effect = if is_vote_in_flight(world) {
            FaultEffect::Due { node: COORDINATOR, actions: vec![Action::Crash(COORDINATOR)] }
        } else {
            FaultEffect::Early
        };
    }
    spec.main_fault = Some(fault);
    // One missing vote is enough to abort every transaction.
    spec.split_off = vec![NodeId(run.cluster().servers - 1)];
    Some(spec)
}

/// Whether a yes vote is on its way. Its sender is in doubt, and the coordinator cannot have committed yet.
fn is_vote_in_flight(world: &World<TwoPhaseCommit>) -> bool {
    let mut in_flight = world.kernel().flights().filter_map(|(slot, _)| world.payload(slot));
    in_flight.any(|message| matches!(message, Message::Yes(_)))
}
