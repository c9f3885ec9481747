//! This system's part of the board of faults and of the playground's buttons.

use super::Calls;
use netsplit_contract::run::Run;
use netsplit_toolkit::board::{BoardSpec, MainFault, QuickRequest};
use netsplit_words::Lang;

pub(super) fn spec(run: &dyn Run, _: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<Calls>(run)?;
    spec.main_fault = Some(MainFault::crash("quick.crash-server", &[]));
    spec.request = QuickRequest::Operation("charge");
    Some(spec)
}
