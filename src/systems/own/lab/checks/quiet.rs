//! The time since a fault last hindered the servers. No check demands progress before that has reached the setting `quiet_us`.

use super::{Own, is_between_servers};
use netsplit_base::{NodeId, encode_fields};
use netsplit_sim::World;
use netsplit_sim::kernel::{NodeState, Process};
use netsplit_sim::trace::{Event, EventKind, Loss};

/// The number of messages in a row, each followed by a write, that must fit into the quiet time.
const HOPS: u64 = 10;
/// The drift beyond which a program's intervals mean nothing, parts per million.
const DRIFT_PPM_MAX: u64 = 250_000;

#[derive(Clone, Default)]
pub(super) struct Quiet {
    /// The time of the last fault or repair. A lasting crash or partition does not advance it, and a lasting slowdown does.
    pub(super) since_us: u64,
    /// The time at which a message from or to a client was last lost.
    pub(super) client_loss_us: u64,
    pub(super) is_slow: bool,
}

encode_fields!(Quiet { since_us, client_loss_us, is_slow });

impl Quiet {
    pub(super) fn step(&mut self, event: &Event, world: &World<Own>) {
        let is_change = match event.kind {
            EventKind::Lost if !is_between_servers(event, world) => {
                self.client_loss_us = event.at_us;
                false
            }
            EventKind::Lost => !matches!(event.loss(), Some(Loss::Cut | Loss::ReceiverDown)),
            EventKind::Acted => !event.is_redraw(),
            EventKind::Started | EventKind::Crashed | EventKind::Paused | EventKind::Resumed | EventKind::WriteFailed => true,
            _ => world.violations().last().is_some_and(|(halted_at, _)| *halted_at == event.id),
        };
        if is_change || self.is_slow {
            (self.since_us, self.is_slow) = (event.at_us, is_slow(world));
        }
    }

    /// Whether all servers and services have been running and connected since a quiet time before `at_us`.
    pub(super) fn was_healthy_before(&self, at_us: u64, world: &World<Own>) -> bool {
        let cluster = world.plan().cluster;
        self.since_us.saturating_add(world.deployment().timing.quiet_us) <= at_us
            && (0..cluster.servers).all(|node| world.process(NodeId(node)) == Process::Running)
            && world.kernel().links.all_cut().all(|(from, to)| cluster.is_client(from.max(to)))
    }
}

/// A bound on the time for one message and one write, microseconds.
pub(super) fn hop_us(world: &World<Own>) -> u64 {
    let write_us = world.hosts().iter().map(|host| host.disk.longest_write_us(world.kernel().now_us())).max();
    world.kernel().links.longest_delay_us().saturating_add(write_us.unwrap_or(0))
}

/// Whether a link, a message, a disk, a node or a clock is too slow to expect progress within the quiet time.
fn is_slow(world: &World<Own>) -> bool {
    let (kernel, hop_us_max) = (world.kernel(), world.deployment().timing.quiet_us / HOPS);
    let is_hindered = |node: &NodeState| node.slow.is_some() || node.clock.rate_ppm().unsigned_abs() > DRIFT_PPM_MAX;
    kernel.links.is_any_stalled_or_held(kernel.now_us())
        || hop_us(world) > hop_us_max
        || (0..).map_while(|node| kernel.node(NodeId(node))).any(is_hindered)
        || kernel.flights().any(|(_, flight)| flight.due_us.saturating_sub(kernel.now_us()) > hop_us_max)
}
