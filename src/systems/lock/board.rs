//! This system's part of the board of faults and of the playground's buttons.

use super::Locks;
use crate::base::time::MS;
use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::systems::board::{BoardSpec, MainFault, QuickRequest};
use crate::words::Lang;

pub(super) fn spec(run: &dyn Run, _: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<Locks>(run)?;
    // The last server is the protected storage, which is no part of the lock.
    spec.nodes.retain(|node| node.0 + 1 != run.cluster().servers);
    let ttl_us = CheckedWorld::<Locks>::of(run)?.world().deployment().config.ttl_us;
    spec.clock_jump_us = Some(ttl_us.cast_signed());
    spec.offers_drift = true;
    spec.main_fault = Some(MainFault { label: "quick.pause-holder", roles: &["holder"], pauses: true });
    spec.request = QuickRequest::Operation("use");
    // The holder works long enough for the reader to pause it.
    spec.first_number = Some(ttl_us / 2 / MS);
    Some(spec)
}
