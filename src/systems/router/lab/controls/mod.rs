//! The views' switches, and which settings belong to which kind of node.

pub(super) mod active;
pub(super) mod board;
mod faults;
pub(super) mod orders;
pub(super) mod overlay;
pub mod serving;

use super::Router;
use super::core::config::Config;
use super::traffic::place_name;
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::controls::Board;
use netsplit_words::{self as words, Lang};

pub(super) const BOARDS: &[Board] = &[
    Board { id: "router.board.regions", view: "map", groups: faults::regions },
    Board { id: "router.board.links", view: "map", groups: faults::links },
    Board { id: "router.board.checkers", view: "map", groups: faults::checkers },
    Board { id: "router.board.serving", view: "map", groups: serving::places },
    Board { id: "router.board.regions", view: "load", groups: faults::regions },
    Board { id: "router.board.links", view: "load", groups: faults::links },
    Board { id: "router.board.regions", view: "health", groups: faults::regions },
    Board { id: "router.board.links", view: "health", groups: faults::links },
    Board { id: "router.board.checkers", view: "health", groups: faults::checkers },
    Board { id: "router.board.regions", view: "cluster", groups: faults::regions },
    Board { id: "router.board.probes", view: "cluster", groups: faults::checked_regions },
    Board { id: "router.board.checkers", view: "cluster", groups: faults::checkers },
];

pub(super) fn uses_setting(run: &dyn Run, node: NodeId, name: &str) -> bool {
    config_of(run).is_some_and(|config| match name {
        "place" => node != Config::DNS && node != Config::PAYMENTS,
        "check_interval_us" | "connect_timeout_us" | "check_timeout_us" | "check_threshold" => config.checker_at(node).is_some(),
        "requests" | "resolvers" | "late_resolvers" | "least_ttl_us" | "connection_us" => config.users_at(node).is_some(),
        _ => config.region_at(node).is_some(),
    })
}

fn config_of(run: &dyn Run) -> Option<&Config> {
    CheckedWorld::<Router>::of(run).map(|live| live.world().deployment().config())
}

/// The nodes at a place. DNS is everywhere, so it is never among them.
fn nodes_at(config: &Config, place: u8) -> impl Iterator<Item = NodeId> {
    (Config::PAYMENTS.0..config.users(config.users.len()).0).map(NodeId).filter(move |node| config.place(*node) == place)
}

/// The menu item that flips a switch of this kind.
fn command(lang: Lang, kind: &str, is_on: bool, name: &str) -> String {
    let turn = if is_on { "off" } else { "on" };
    words::format_sentence(lang, &format!("router.switch.{kind}.{turn}"), &[("name", name)])
}
