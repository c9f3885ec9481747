//! The views that only the clock system has.

pub(super) mod clocks;
pub(super) mod cluster;
pub(super) mod intervals;

use super::Clocks;
use super::core::config;
use super::core::stamp::Carried;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::controls::Mode;
use netsplit_toolkit::view::{CLUSTER, SPACE_TIME};

static USUAL: Mode = Mode { id: "clock", views: &[CLUSTER, clocks::VIEW.id, intervals::VIEW.id, SPACE_TIME], client_keys: &[] };
static PLAYGROUND: Mode =
    Mode { id: "clock", views: &[clocks::VIEW.id, CLUSTER, intervals::VIEW.id, SPACE_TIME], client_keys: &[] };

/// Only a run with wall clocks, Lamport clocks and vectors also has a view for each of the three.
pub(super) fn mode(run: &dyn Run) -> Option<&'static Mode> {
    let world = CheckedWorld::<Clocks>::of(run)?.world();
    let has_both = world.deployment().mode() == config::Mode::Processes(Carried::DEFAULT);
    let has_wall = world.plan().setting("wall") == Some(1);
    if has_both && has_wall {
        return None;
    }
    let has_processes = matches!(world.deployment().mode(), config::Mode::Processes(_));
    Some(if has_processes && world.plan().is_playground() { &PLAYGROUND } else { &USUAL })
}
