//! The system in the lab: its deployment, its settings and its entry in the registry.

pub mod algorithm;
pub(crate) mod board;
#[allow(unreachable_pub)]
pub(crate) mod checks;
pub(crate) mod controls;
pub(crate) mod design;
pub(crate) mod explain;
pub(crate) mod fields;
pub(crate) mod journal;
pub(crate) mod key_events;
mod note_needs;
pub(crate) mod playground;
pub(crate) mod requests;
pub(crate) mod roles;
pub(crate) mod service;
pub(crate) mod setup;
pub(crate) mod show;
pub(crate) mod tolerance;
pub(crate) mod views;
pub(crate) mod words;

use self::checks::Checks;
use self::core::config::{Config, QueueType};
use self::core::design::Design;
use self::core::message::{Message, Request, Timer};
use self::core::node::Node;
use self::core::record::Record;
use self::core::rules::{MUTANTS, Rules};
use crate::core;
use netsplit_base::random::Sequence;
use netsplit_base::{NodeId, rule};
use netsplit_contract::corrections::Correction;
use netsplit_contract::inspect::{Field, Mutant, SystemInfo};
use netsplit_contract::requirements::{Condition, Requirement, Subject};
use netsplit_contract::run::Run;
use netsplit_contract::settings;
use netsplit_contract::system::{CheckedWorld, Description, NodeDisplay, System};
use netsplit_contract::tolerance::Tolerance;
use netsplit_contract::validate::{OpenError, check_operations};
use netsplit_node::{Message as _, TimerName};
use netsplit_sim::plan::{Cluster, Generator, KEPT_BEHAVIOUR, Operation, Plan};
use netsplit_sim::{Deployment, World};
use netsplit_toolkit::figure::{Alias, Output};
use netsplit_toolkit::service::Probe;
use netsplit_toolkit::view::{CLUSTER, SPACE_TIME};
use netsplit_toolkit::{DefaultValue, Entry, Narration, Number, Pictures, Playground, live, tabs};
use std::sync::{Arc, OnceLock};

netsplit_toolkit::rows!();
#[cfg(test)]
netsplit_base::link![rows::ENGLISH];

const TOTAL: Number = Number { key: "bus.ask.total", usual: DefaultValue::Is(80) };

/// This system's registry entry.
pub static ENTRY: Entry = Entry {
    corrections: CORRECTIONS,
    records: Record::KINDS,
    algorithm: algorithm::ALGORITHM,
    says: checks::notes::ALL,
    words: words::TEXTS,
    keys_are_words: true,
    servers: |plan| setup::design(plan).ok().map(|design| design.servers()),
    uses_setting,
    design_notices: explain::design_notices,
    mode: controls::mode,
    note_needs: note_needs::ALL,
    judged_by: checks::judged_by,
    service: |run, at_us| Probe::judge(run, at_us, service::judge),
    teaching_order: 8,
    template: "bus/shop",
    usual_verb: "order",
    numbers: &[
        ("order", &[TOTAL]),
        ("download", &[TOTAL]),
        ("cancel", &[Number { key: "bus.ask.order", usual: DefaultValue::Is(1) }]),
        ("publish", &[Number { key: "bus.ask.event", usual: DefaultValue::Is(1) }]),
    ],
    playground: Playground {
        setup: Some(&playground::SETUP),
        board: board::spec,
        commands: controls::commands,
        prefill: controls::prefill,
        ..Playground::NONE
    },
    pictures: Pictures {
        views: &[views::flow::VIEW, views::lanes::VIEW, views::saga::VIEW, views::ledger::VIEW],
        cluster: views::cluster::of,
        topology: views::cluster::topology,
        table_rows: views::ledger::rows,
        overlay: views::overlay,
        ..Pictures::NONE
    },
    narration: Narration {
        key_events: key_events::EVENTS,
        explanations: explain::explanations,
        is_always_told: explain::is_always_told,
        refusals: &[&core::notes::NOTHING_TO_REPLAY, &core::notes::NOTHING_TO_REDRIVE, &core::notes::NOTHING_TO_REPAIR],
        ..Narration::NONE
    },
    aliases: &[Alias::new("timeout", "visibility_timeout")],
    outputs: &[
        ("charges", Output::Measure("Billing.effects")),
        ("duplicates", Output::Measure("servers.skipped")),
        ("failures", Output::Measure("servers.failed")),
        ("dead-letters", Output::Measure("servers.dead")),
    ],
    ..Entry::new("bus", info, live::<EventBus>)
};

const _: () = ENTRY.check_verbs(requests::VERBS);

/// Version of the behavior: bumped whenever a pinned fingerprint changes.
const BEHAVIOUR: u32 = 2;
/// Changes in behavior since earlier versions.
const CORRECTIONS: &[Correction] =
    &[Correction { since: 2, mutant: None, settings: &[(KEPT_BEHAVIOUR, 1)], concerns: Correction::all }];

/// An order service with its relay, a bus, queues with their consumers, and customers.
#[derive(Clone, Debug)]
pub struct EventBus {
    design: Arc<Design>,
    /// The settings of each node.
    configs: Vec<Config>,
}

impl EventBus {
    fn clients(&self) -> u16 {
        self.configs.len() as u16 - self.design.servers()
    }

    fn queue_type(&self, queue: usize) -> QueueType {
        self.configs[self.design.queue_node(queue).index()].queue_type
    }

    fn has_fifo_queue(&self) -> bool {
        (0..self.design.queues.len()).any(|queue| self.queue_type(queue) != QueueType::Standard)
    }
}

fn uses_setting(run: &dyn Run, node: NodeId, setting: &str) -> bool {
    CheckedWorld::<EventBus>::of(run).is_some_and(|run| setup::uses(run.world().deployment().design.part(node), setting))
}

impl Deployment for EventBus {
    type Node = Node;

    const ACTIONS: &'static [&'static str] = requests::ACTIONS;
    const LISTS_SENDS: bool = true;

    fn boot(&self, node: NodeId) -> Node {
        Node::new(node, self.configs[node.index()], &self.design, self.clients())
    }

    fn node_name(&self, node: NodeId) -> Option<String> {
        self.design.names().nth(node.index()).map(str::to_owned)
    }

    fn generate(&self, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> Request {
        let turn = (client.0 - self.design.servers(), self.clients(), n);
        Request::Purchase(requests::generate(&self.design, &self.configs[client.index()], generator, turn, draws))
    }

    fn parse(&self, operation: &Operation) -> Result<Request, String> {
        requests::parse(&self.design, operation).map(Request::Purchase)
    }

    fn action_with_text(&self, verb: &str, node: NodeId, args: &[u64], text: &str) -> Result<(NodeId, Request), String> {
        requests::action(&self.design, verb, node, args, text).map(|request| (node, request))
    }
}

impl System for EventBus {
    type Checks = Checks;

    const HAS_DESIGN: bool = true;

    const REQUIREMENTS: &[Requirement] = &[
        Subject::Disks(Cluster::is_client).need(&[]),
        Subject::Settings(&["stock", "card_limit", "step_timeout_us"]).need(&[Condition::Own(&setup::HAS_SAGA)]),
        Subject::Requests("bus.no-effect.publish", |request| request.verb == "publish")
            .need(&[Condition::Own(&setup::HAS_EVENTS)]),
        Subject::Actions("bus.no-effect.redrive", |plan, verb, node| verb == "redrive" && setup::lacks_dead_letters(plan, node))
            .need(&[]),
        Subject::Actions("bus.no-effect.repair", |plan, verb, _| verb == "repair" && !requests::has_poison(plan)).need(&[]),
        Subject::Settings(&["saga"]).need(&[Condition::NoDesign]),
        Subject::Rules(&[rule!(saves_inbox_with_effect), rule!(inbox_key), rule!(is_known)]).need(&[Condition::Is("inbox", 1)]),
        Subject::Rules(&[rule!(goes_on_after_failure)])
            .need(&[Condition::Above("queue_type", 0), Condition::Own(&setup::FIFO_BY_NAME)]),
    ];

    fn info() -> &'static SystemInfo {
        info()
    }

    fn deploy(plan: &Plan) -> Result<EventBus, OpenError> {
        let design = setup::design(plan)?;
        let configs = setup::configs(plan, &design)?;
        let verbs = &requests::VERBS[..requests::VERBS.len() - usize::from(design.declared.is_empty())];
        check_operations(plan, verbs, |operation| requests::parse(&design, operation))?;
        Ok(EventBus { design: Arc::new(design), configs })
    }

    fn checks(&self, _: Cluster) -> Checks {
        Checks::new(self.design.clone())
    }

    fn limit(&self, property: &str, tolerance: &mut Tolerance) {
        tolerance::limit(self.design.servers(), property, tolerance);
    }

    fn portray(world: &World<EventBus>, node: NodeId) -> NodeDisplay {
        show::describe_node(world, node)
    }

    fn checked_fields(world: &World<EventBus>, checks: &Checks, node: NodeId) -> Vec<Field> {
        show::measured(world, checks, node)
    }

    fn describe(message: &Message) -> Description {
        show::describe(message)
    }

    fn request_text(request: &Request) -> String {
        if let Request::Purchase(purchase) = request { requests::text(purchase) } else { String::new() }
    }

    fn response_text(order: &u32) -> String {
        format!("#{order}")
    }
}

fn info() -> &'static SystemInfo {
    static INFO: OnceLock<SystemInfo> = OnceLock::new();
    INFO.get_or_init(|| SystemInfo {
        id: "bus",
        behaviour: BEHAVIOUR,
        messages: Message::KINDS,
        timers: Timer::NAMES,
        properties: checks::PROPERTIES,
        mutants: Mutant::catalog(MUTANTS),
        settings: settings::catalog(setup::SETTINGS),
        scopes: setup::SCOPES,
        choices: setup::CHOICES,
        verbs: requests::VERBS,
        views: tabs!(ENTRY, [CLUSTER, SPACE_TIME]),
        promises: tolerance::PROMISES,
        notes: core::notes::ALL,
        ..SystemInfo::of_nodes(roles::ALL, &[fields::ALL])
    })
}
