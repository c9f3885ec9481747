//! The board of faults: a row for each region, which is cut off together with its users.

use super::{outages, regions};
use crate::GlobalTable;
use crate::core::config::Mode;
use crate::core::node::Node;
use crate::roles;
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::board::{BoardSpec, MainFault, OwnFault};
use netsplit_words::Lang;

pub(crate) fn spec(run: &dyn Run, lang: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<GlobalTable>(run)?;
    spec.nodes.clear();
    for region in regions(run, lang) {
        let node = region.node;
        spec.nodes.push(node);
        spec.companions.extend(outages::side(&region)[1..].iter().map(|user| (node, *user)));
        let active = region.lost_disk();
        spec.own_faults.push(OwnFault {
            node,
            label: None,
            is_in_effect: active.is_some(),
            active,
            flip: None,
            is_blocked: false,
        });
    }
    spec.split_off.extend(first_users_region(run));
    spec.clock_jump_us = Some(5_000_000);
    spec.main_fault = Some(MainFault::crash("quick.crash-region", &[roles::WRITER.view, roles::REPLICA.view]));
    Some(spec)
}

/// Where every region writes, one that keeps its users goes on serving them. So a split parts the first user from its region.
fn first_users_region(run: &dyn Run) -> Option<NodeId> {
    let world = CheckedWorld::<GlobalTable>::of(run)?.world();
    if world.deployment().config.settings.mode != Mode::MultiActive || run.cluster().clients == 0 {
        return None;
    }
    let Node::User(user) = world.core(run.cluster().client(0)) else { return None };
    user.region()
}
