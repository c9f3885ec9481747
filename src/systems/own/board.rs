//! This system's part of the board of faults and of the playground's buttons.

use super::Own;
use crate::contract::run::Run;
use crate::toolkit::board::BoardSpec;
use crate::words::Lang;

pub(super) fn spec(run: &dyn Run, _: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<Own>(run)?;
    spec.clock_jump_us = Some(5_000_000);
    Some(spec)
}
