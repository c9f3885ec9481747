//! This system's part of the board of faults and of the playground's buttons.

use super::{Raft, split_vote};
use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::toolkit::board::{BoardSpec, MainFault};
use crate::words::Lang;

pub(super) fn spec(run: &dyn Run, _: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<Raft>(run)?;
    spec.offers_drift = true;
    spec.main_fault = Some(MainFault::LEADER);
    spec.demonstration = Some(split_vote::demonstration(CheckedWorld::<Raft>::of(run)?.world()));
    Some(spec)
}
