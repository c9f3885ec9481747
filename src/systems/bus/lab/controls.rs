//! The commands that the page offers, and the initial values of the order form.

use super::EventBus;
use super::core::bus::Bus;
use super::core::config::{BUS, ORDERS};
use super::core::design::Design;
use super::core::event::{Basket, BusinessEvent, BusinessId, Envelope, Kind, Lineage};
use super::core::node::Role;
use super::show::rule_name;
use crate::views::{flow, lanes, ledger, saga};
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::keys;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::World;
use netsplit_sim::plan::{Action, Operation};
use netsplit_toolkit::controls::{Command, CommandGroup, Mode, Prefill};
use netsplit_toolkit::view::{CLUSTER, SPACE_TIME};
use netsplit_words::{self as words, Lang};

/// The item of a poison order and of the sample event.
const ITEM: &str = "book";

static WITHOUT_SAGA: Mode =
    Mode { id: "bus", views: &[flow::VIEW.id, lanes::VIEW.id, ledger::VIEW.id, CLUSTER, SPACE_TIME], client_keys: &[] };
static WITH_SAGA: Mode =
    Mode { id: "bus", views: &[flow::VIEW.id, saga::VIEW.id, ledger::VIEW.id, CLUSTER, SPACE_TIME], client_keys: &[] };

/// A design with a saga has the Saga view in place of the lanes.
pub(super) fn mode(run: &dyn Run) -> Option<&'static Mode> {
    Some(if CheckedWorld::<EventBus>::of(run)?.world().deployment().design.has_saga() { &WITH_SAGA } else { &WITHOUT_SAGA })
}

pub(super) fn commands(run: &dyn Run, lang: Lang) -> Vec<CommandGroup> {
    let Some(world) = CheckedWorld::<EventBus>::of(run).map(CheckedWorld::world) else { return Vec::new() };
    let Role::Bus(bus) = &world.core(BUS).0 else { return Vec::new() };
    let builder = CommandBuilder { run, world, design: &world.deployment().design, bus, lang };
    let group = |id, commands| {
        let title = words::format(lang, &format!("bus.commands.{id}"), &[]);
        CommandGroup { id, title, featured: false, sample_event: None, commands }
    };
    vec![
        CommandGroup { featured: true, sample_event: Some(builder.sample_event()), ..group("edit-rule", builder.edits()) },
        CommandGroup { featured: true, ..group("poison", Vec::from_iter(builder.poison())) },
        group("replay", builder.replays()),
        group("redrive", builder.redrives()),
        group("fail", builder.failures()),
        group("decline", builder.refusals()),
        group("repair", builder.repairs()),
    ]
}

/// A cancellation needs no item, and starts with the newest order.
pub(super) fn prefill(run: &dyn Run, verb: &str) -> Prefill {
    let orders = CheckedWorld::<EventBus>::of(run).map(|run| &run.world().core(ORDERS).0);
    let (Some(Role::Orders(service)), "cancel") = (orders, verb) else { return Prefill::default() };
    let newest = service.orders.newest_first().find_map(|(order, saved)| saved.map(|_| u64::from(order)));
    Prefill { fixed_key: Some("order"), numbers: Vec::from_iter(newest) }
}

/// The run at the cursor, from which the commands follow.
struct CommandBuilder<'a> {
    run: &'a dyn Run,
    world: &'a World<EventBus>,
    design: &'a Design,
    bus: &'a Bus,
    lang: Lang,
}

impl CommandBuilder<'_> {
    fn edits(&self) -> Vec<Command> {
        let edit = |rule: usize| {
            let (args, text) = (vec![rule as u64 + 1], self.bus.patterns[rule].text.clone());
            let action = Action::System { verb: "edit-rule".into(), node: BUS, args, text };
            command(self.about_rule("bus.command.rule", rule), BUS, action)
        };
        (0..self.design.rules.len()).map(edit).collect()
    }

    /// The newest archived event, or an order like the form's if the archive is empty.
    fn sample_event(&self) -> String {
        let newest = self.bus.archive.len().checked_sub(1).map(|last| self.bus.archive[last]);
        let envelope = newest.unwrap_or_else(|| {
            let order = self.world.deployment().configs[ORDERS.index()].first_order;
            let basket =
                Basket { item: keys::word(ITEM).unwrap_or_default(), total: 80, ship: true, poison: false, sample: None };
            let id = BusinessId { source: ORDERS, serial: order };
            let event = BusinessEvent { id, kind: Kind::ORDER_PLACED, order, version: 1, basket, lineage: Lineage::default() };
            Envelope { id: 1, time_s: 0, replay: 0, event }
        });
        self.design.json(&envelope).to_string()
    }

    /// A poison order from the first client that is running. `None` if the run has no clients.
    fn poison(&self) -> Option<Command> {
        let clients = (self.design.servers()..self.run.cluster().nodes() as u16).map(NodeId);
        let client = clients.min_by_key(|client| self.run.status(*client) != Some(NodeStatus::Running))?;
        let operation = Operation { verb: "poison".into(), key: ITEM.into(), args: Vec::new(), target: None };
        Some(command(words::word(self.lang, "bus.commands.poison").to_owned(), client, Action::Request { client, operation }))
    }

    fn replays(&self) -> Vec<Command> {
        let to_all = self.at(BUS, "replay", "bus.command.replay");
        let to_one = (0..self.design.rules.len()).map(|rule| {
            command(self.about_rule("bus.command.replay-to", rule), BUS, action("replay-to", BUS, vec![rule as u64 + 1]))
        });
        let counted = |replay| self.counted(replay, "bus.command.archived", self.bus.archive.len());
        [to_all].into_iter().chain(to_one).map(counted).collect()
    }

    fn redrives(&self) -> Vec<Command> {
        let queues = (0..self.design.queues.len()).map(|queue| self.design.queue_node(queue));
        let redrive = |node| {
            let dead = if let Role::Queue(queue) = &self.world.core(node).0 { queue.dead.len() } else { self.bus.dead.len() };
            self.counted(self.at(node, "redrive", "bus.command.redrive"), "bus.command.dead", dead)
        };
        queues.chain([BUS]).map(redrive).collect()
    }

    fn failures(&self) -> Vec<Command> {
        let consumers = (0..self.design.consumers.len()).map(|consumer| self.design.consumer_node(consumer));
        [BUS].into_iter().chain(consumers).map(|node| self.at(node, "fail", "bus.action.fail.title")).collect()
    }

    fn refusals(&self) -> Vec<Command> {
        let participants = self.design.consumers.iter().enumerate().filter(|(_, consumer)| consumer.job.step().is_some());
        participants.map(|(index, _)| self.at(self.design.consumer_node(index), "decline", "bus.action.decline.title")).collect()
    }

    /// A repair of each consumer that starts with the bug.
    fn repairs(&self) -> Vec<Command> {
        let repair = |node| {
            let repair = self.at(node, "repair", "bus.action.repair.title");
            match &self.world.core(node).0 {
                Role::Consumer(consumer) if consumer.survives_poison => {
                    Command { enabled: false, note: words::word(self.lang, "bus.command.repaired").to_owned(), ..repair }
                }
                _ => repair,
            }
        };
        let with_bug = self.design.consumers.iter().enumerate().filter(|(_, consumer)| !consumer.survives_poison);
        with_bug.map(|(index, _)| repair(self.design.consumer_node(index))).collect()
    }

    /// The command for a verb without arguments. Its label may name the node.
    fn at(&self, node: NodeId, verb: &str, label: &str) -> Command {
        let name = words::node_name(self.lang, node, self.run.naming());
        command(words::format(self.lang, label, &[("node", &name)]), node, action(verb, node, Vec::new()))
    }

    fn about_rule(&self, key: &str, rule: usize) -> String {
        words::format(self.lang, key, &[("n", &(rule + 1).to_string()), ("rule", rule_name(self.world, self.lang, rule))])
    }

    /// Notes the number of events that a command would send, and disables it if there are none.
    fn counted(&self, command: Command, key: &str, count: usize) -> Command {
        let key = if count == 0 { &format!("{key}.none") } else { key };
        Command { enabled: count > 0, note: words::format(self.lang, key, &[("n", &count.to_string())]), ..command }
    }
}

fn command(label: String, node: NodeId, action: Action) -> Command {
    Command { label, note: String::new(), enabled: true, node, action }
}

fn action(verb: &str, node: NodeId, args: Vec<u64>) -> Action {
    Action::System { verb: verb.into(), node, args, text: String::new() }
}
