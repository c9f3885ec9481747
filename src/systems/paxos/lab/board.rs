//! This system's part of the board of faults and of the playground's buttons.

use super::Paxos;
use crate::roles;
use netsplit_contract::run::Run;
use netsplit_toolkit::board::{BoardSpec, MainFault, QuickRequest};
use netsplit_toolkit::mode_of;
use netsplit_words::Lang;

pub(super) fn spec(run: &dyn Run, _: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<Paxos>(run)?;
    if mode_of(run)?.id == "paxos.multi" {
        spec.offers_drift = true;
        spec.main_fault = Some(MainFault::crash("quick.crash-leader", &[roles::LEADER.view]));
    } else {
        spec.main_fault = Some(MainFault::crash("quick.crash-acceptor", &[roles::ACCEPTOR.view]));
        spec.request = QuickRequest::Operation("propose");
    }
    Some(spec)
}
