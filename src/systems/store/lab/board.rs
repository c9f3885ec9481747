//! This system's part of the board of faults and of the playground's buttons.

use super::Store;
use netsplit_contract::run::Run;
use netsplit_toolkit::board::{BoardSpec, MainFault};
use netsplit_words::Lang;

pub(super) fn spec(run: &dyn Run, _: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<Store>(run)?;
    spec.clock_jump_us = Some(5_000_000);
    spec.main_fault = Some(MainFault::crash("quick.crash-replica", &[]));
    Some(spec)
}
