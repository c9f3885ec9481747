//! The toolbar's switches, the names of active faults, and the system's part of the time bar.

pub(super) mod board;
mod clocks;
mod outages;
pub(super) mod overlay;
mod writer;

use super::core::config::{Config, Mode};
use super::{GlobalTable, setup};
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_router::controls::serving;
use netsplit_router::core::config::Config as Routing;
use netsplit_sim::World;
use netsplit_sim::plan::Plan;
use netsplit_toolkit::controls::{Board, Fault, SwitchGroup};
use netsplit_words::{self as words, Lang};

pub(super) const BOARDS: &[Board] = &[
    Board { id: "region.board.outages", view: "world", groups: outages::switches },
    Board { id: "region.board.writer", view: "world", groups: writer::switches },
    Board { id: "region.board.clocks", view: "world", groups: clocks::switches },
    Board { id: "router.board.serving", view: "world", groups: places },
    Board { id: "region.board.outages", view: "lanes", groups: outages::switches },
    Board { id: "region.board.writer", view: "lanes", groups: writer::switches },
    Board { id: "region.board.clocks", view: "lanes", groups: clocks::switches },
];

/// Only the place can be set per node. DNS is everywhere, and the controller is in the first region.
pub(super) fn uses_setting(_: &dyn Run, node: NodeId, _: &str) -> bool {
    node != Routing::DNS && node != Config::CONTROLLER
}

/// The regions with a skewed clock or without their disk.
pub(super) fn faults(run: &dyn Run, lang: Lang) -> Vec<Fault> {
    let texts = regions(run, lang).flat_map(|region| region.lost_disk().into_iter().chain(clocks::fault(&region)));
    texts.map(|text| Fault { text, links: Vec::new() }).collect()
}

/// The router's switches that add and remove regions. The strong mode has exactly three, so it offers none.
fn places(run: &dyn Run, plan: &Plan, lang: Lang) -> Vec<SwitchGroup> {
    let is_strong = plan.runs().iter().any(|which| setup::mode(&plan.alone(*which)) == Mode::Strong);
    let Some(live) = CheckedWorld::<GlobalTable>::of(run).filter(|_| !is_strong) else { return Vec::new() };
    let (routing, mut plan) = (&live.world().deployment().config.routing, plan.clone());
    // The users' default places follow from the regions, which are about to change.
    for user in (0..routing.users.len()).map(|at| routing.users(at)) {
        serving::locate(&mut plan, user, routing.place(user));
    }
    serving::switches(routing, plan, lang)
}

/// A region at the cursor, with its name in the viewer's language.
struct RegionAt<'a> {
    world: &'a World<GlobalTable>,
    number: u8,
    node: NodeId,
    name: String,
    lang: Lang,
}

fn regions(run: &dyn Run, lang: Lang) -> impl Iterator<Item = RegionAt<'_>> {
    let names = run.naming();
    CheckedWorld::<GlobalTable>::of(run).into_iter().flat_map(move |live| {
        let (world, config) = (live.world(), &live.world().deployment().config);
        config.regions().iter().map(move |number| {
            let node = config.node(number);
            RegionAt { world, number, node, name: words::node_name(lang, node, names), lang }
        })
    })
}

impl RegionAt<'_> {
    fn config(&self) -> &Config {
        &self.world.deployment().config
    }

    /// The sentence about a region that has lost its disk.
    fn lost_disk(&self) -> Option<String> {
        self.world.core(self.node).region()?.has_lost_disk().then(|| self.sentence("region.fault.lost-disk"))
    }

    /// Fills a template that takes only the region's name.
    fn sentence(&self, key: &str) -> String {
        words::format_sentence(self.lang, key, &[("name", &self.name)])
    }

    fn word(&self, key: &str) -> String {
        words::word(self.lang, key).to_owned()
    }
}
