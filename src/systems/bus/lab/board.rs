//! This system's part of the board of faults and of the playground's buttons.

use super::EventBus;
use crate::roles;
use netsplit_contract::run::Run;
use netsplit_toolkit::board::{BoardSpec, MainFault, QuickRequest};
use netsplit_words::Lang;

pub(super) fn spec(run: &dyn Run, _: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<EventBus>(run)?;
    spec.nodes.truncate(run.cluster().servers.into());
    // The last server is a consumer, whose queue then grows.
    spec.split_off.extend(spec.nodes.last());
    spec.main_fault = Some(MainFault::crash("quick.crash-consumer", &[roles::CONSUMER.view]));
    spec.request = QuickRequest::Operation("order");
    Some(spec)
}
