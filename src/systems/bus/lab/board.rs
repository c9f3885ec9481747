//! This system's part of the board of faults and of the playground's buttons.

use super::EventBus;
use crate::core::config::BUS;
use crate::roles;
use netsplit_contract::run::Run;
use netsplit_toolkit::board::{BoardSpec, MainFault, QuickRequest};
use netsplit_words::Lang;

pub(super) fn spec(run: &dyn Run, _: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<EventBus>(run)?;
    spec.nodes.truncate(run.cluster().servers.into());
    // The queues and their consumers come after the bus. Every order needs one of them.
    spec.split_off.extend(spec.nodes.iter().filter(|node| **node > BUS));
    spec.main_fault = Some(MainFault::crash("quick.crash-consumer", &[roles::CONSUMER.view]));
    spec.request = QuickRequest::Operation("order");
    Some(spec)
}
