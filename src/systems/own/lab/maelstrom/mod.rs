//! The workload's side of `netsplit test`: the flags as a plan, the end of a run, and its results.

mod causes;
mod evidence;
mod faults;
mod history;
mod latency;
mod load;
mod summary;

pub use super::core::table::canonical;
pub use causes::{Causes, ErrorCount};
pub use evidence::Exchange;
pub use faults::FaultSpan;
pub use history::write_history;
pub use latency::Latencies;
pub use load::Load;
pub use summary::{Check, Messages, Operations, Summary};

use super::Own;
use super::clients::{final_turns, turns};
use super::core::client::final_read;
use super::core::design::{Topology, Workload};
use super::core::workload::{Op, Response};
use netsplit_base::{EventId, NodeId};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;

/// The workloads that a program can run. The last one, `election`, needs shown fields.
pub const WORKLOADS: &[&str] = Workload::NAMES.split_at(Workload::Election as usize).0;
/// The names of the topologies.
pub const TOPOLOGIES: &[&str] = Topology::NAMES;

/// Whether the last request or final read has its outcome, so that the verdicts are final.
pub fn is_over(run: &dyn Run) -> bool {
    CheckedWorld::<Own>::of(run).is_none_or(|run| {
        let has_read =
            final_read(run.world().deployment().design.workload).is_none() || run.checks().checks.convergence.has_ended;
        has_read && super::checks::history::is_complete(run.world())
    })
}

/// The time of the final reads or polls, if the workload has them.
pub fn final_reads_us(run: &dyn Run) -> Option<u64> {
    let world = CheckedWorld::<Own>::of(run)?.world();
    let Own { design, timing, .. } = world.deployment();
    final_read(design.workload).map(|_| timing.final_reads_us).or(final_turns::start_us(world))
}

/// A server's final read. The run's history does not list it.
struct FinalRead<'a> {
    op: Op,
    server: NodeId,
    invoked_us: u64,
    /// The time of the reply's arrival, the event that sent it, and its content.
    result: Option<(u64, EventId, &'a Response)>,
}

fn final_reads(run: &CheckedWorld<Own>) -> Vec<FinalRead<'_>> {
    let (Own { design, timing, .. }, convergence) = (run.world().deployment(), &run.checks().checks.convergence);
    let read = |server: NodeId| {
        let op = final_read(design.workload).filter(|_| convergence.has_ended)?;
        let (_, client) = turns::clients(run.world(), NodeId(design.first_client())).next()?;
        let answer = convergence.answers.iter().zip(client.final_results()).find(|(_, (from, _))| *from == server);
        let result = answer.map(|((_, event, at_us), (_, response))| (*at_us, *event, response));
        Some(FinalRead { op, server, invoked_us: timing.final_reads_us, result })
    };
    (0..design.servers).map(NodeId).filter_map(read).collect()
}
