//! This system's part of the board of faults and of the playground's buttons.

use super::{Clocks, Mode};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::board::{BoardSpec, MainFault, QuickRequest};
use netsplit_words::Lang;

pub(super) fn spec(run: &dyn Run, _: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<Clocks>(run)?;
    // A hybrid clock still accepts this offset by default.
    spec.clock_jump_us = Some(400_000);
    spec.main_fault = Some(MainFault::crash("quick.crash-process", &[]));
    spec.request = match CheckedWorld::<Clocks>::of(run)?.world().deployment().config.mode {
        Mode::Processes(_) => QuickRequest::BetweenServers("send"),
        _ => QuickRequest::Operation("put"),
    };
    Some(spec)
}
