//! This system's part of the board of faults and of the playground's buttons.

use super::Own;
use netsplit_contract::run::Run;
use netsplit_toolkit::board::BoardSpec;
use netsplit_words::Lang;

pub(super) fn spec(run: &dyn Run, _: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<Own>(run)?;
    spec.clock_jump_us = Some(5_000_000);
    Some(spec)
}
