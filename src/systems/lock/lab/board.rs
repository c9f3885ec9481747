//! This system's part of the board of faults and of the playground's buttons.

use super::Locks;
use netsplit_base::NodeId;
use netsplit_base::time::MS;
use netsplit_contract::keys;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;
use netsplit_sim::plan::{Action, Operation};
use netsplit_toolkit::board::{BoardSpec, FaultEffect, MainFault, QuickRequest};
use netsplit_toolkit::topology;
use netsplit_words::Lang;

/// The value that a holder writes if it has taken the lock without a job.
const VALUE_WITHOUT_JOB: u64 = 1_000;

pub(super) fn spec(run: &dyn Run, _: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<Locks>(run)?;
    // The last server is the protected storage, which is no part of the lock.
    spec.nodes.retain(|node| node.0 + 1 != run.cluster().servers);
    let world = CheckedWorld::<Locks>::of(run)?.world();
    spec.storage = Some(world.deployment().config().resource());
    let ttl_us = world.deployment().config.ttl_us;
    spec.clock_jump_us = Some(ttl_us.cast_signed());
    spec.offers_drift = true;
    let pause = topology::clients(run.cluster()).into_iter().find_map(|client| pause_after_check(world, client));
    spec.main_fault = Some(MainFault {
        label: "quick.pause-holder",
        needs: &["hold", "request", "pause"],
        effect: pause.unwrap_or(FaultEffect::Early),
    });
    spec.request = QuickRequest::Operation("use");
    // The holder works long enough for the reader to pause it.
    spec.first_number = Some(ttl_us / 2 / MS);
    Some(spec)
}

/// Pauses a holder between the check of its lease and its write; `None` if it holds no lock or has already written.
///
/// A core does both in one step. So the holder is asked to write now, and its link to the storage holds that message.
fn pause_after_check(world: &World<Locks>, client: NodeId) -> Option<FaultEffect> {
    let holder = world.core(client).holder()?;
    if world.process(client) != Process::Running || holder.writing > 0 {
        return None;
    }
    let now_us = world.local_time(client).monotonic_us;
    let session = holder.sessions.iter().find(|session| session.believes(now_us) && !session.is_shared())?;
    let value = session.job.and_then(|job| job.work).map_or(VALUE_WITHOUT_JOB, |(_, value)| value);
    let args = if session.owner == 1 { vec![value] } else { vec![value, session.owner] };
    let operation = Operation { verb: "write".to_owned(), key: keys::name(session.key), args, target: None };
    let link = (client, holder.config.resource());
    let actions = vec![Action::Hold(vec![link]), Action::Request { client, operation }, Action::Pause(client)];
    Some(FaultEffect::Due { node: client, actions })
}
