//! This system's part of the board of faults and of the playground's buttons.

use super::{Raft, split_vote};
use crate::roles;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::board::{BoardSpec, MainFault};
use netsplit_words::Lang;

pub(super) fn spec(run: &dyn Run, _: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<Raft>(run)?;
    spec.offers_drift = true;
    spec.main_fault = Some(MainFault::crash("quick.crash-leader", &[roles::LEADER.view]));
    spec.forced_situation = Some(split_vote::forced_situation(CheckedWorld::<Raft>::of(run)?.world()));
    Some(spec)
}
