//! This system's part of the board of faults and of the playground's buttons.

use super::HotStuff;
use crate::roles;
use netsplit_contract::run::Run;
use netsplit_toolkit::board::{BoardSpec, MainFault};
use netsplit_words::Lang;

pub(super) fn spec(run: &dyn Run, _: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<HotStuff>(run)?;
    spec.main_fault = Some(MainFault::crash("quick.crash-leader", &[roles::LEADER.view]));
    Some(spec)
}
