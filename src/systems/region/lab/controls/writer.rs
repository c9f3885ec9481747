//! Switches that make another region the writer.

use super::{RegionAt, regions};
use crate::core::config::{Config, Mode};
use crate::core::node::Node;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, Plan};
use netsplit_toolkit::controls::{Change, Switch, SwitchGroup};
use netsplit_words::Lang;

/// For each region: a switchover and a failover to it. Other modes than that with one writer have neither.
pub(super) fn switches(run: &dyn Run, _: &Plan, lang: Lang) -> Vec<SwitchGroup> {
    let takes_orders = matches!(run.status(Config::CONTROLLER), Some(NodeStatus::Running | NodeStatus::NotStarted));
    let group = |region: RegionAt<'_>| {
        let Node::Controller(controller) = region.world.core(Config::CONTROLLER) else { return None };
        let (node, assignment) = (region.node, controller.assignment());
        let (is_writer, is_next) = (assignment.writer == region.number, assignment.successor == Some(region.number));
        let switch = |verb: &str, on: bool| {
            let action = Action::System { verb: verb.to_owned(), node, args: Vec::new(), text: String::new() };
            Switch {
                label: region.word(&format!("region.switch.{verb}")),
                command: region.sentence(&format!("region.switch.{verb}.on")),
                on,
                nodes: vec![node],
                change: (takes_orders && !is_writer && !on).then_some(Change::Action(action)),
            }
        };
        let is_down = matches!(run.status(node), Some(NodeStatus::Crashed | NodeStatus::Halted));
        let status = match () {
            () if !takes_orders => "region.control.no-controller",
            () if is_down => "region.control.down",
            () if is_writer => "region.control.writer",
            () if is_next => "region.control.next-writer",
            () => "region.control.read-only",
        };
        let switches = vec![switch("switchover", is_next), switch("failover", false)];
        Some(SwitchGroup { status: region.word(status), name: region.name, switches })
    };
    regions(run, lang).filter(|region| region.config().settings.mode == Mode::OneWriter).filter_map(group).collect()
}
