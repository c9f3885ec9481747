//! The settings, and the design that a plan runs.

use super::core::config::{BATCH_MAX, Config, QueueType, Saga};
use super::core::design::{Design, Part};
use super::core::rules::Rules;
use super::design;
use crate::core::config::OldRules;
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::inspect::Scope;
use netsplit_contract::requirements::Fact;
use netsplit_contract::settings::{self, HOUR_US, OneOf, SettingOf, setting};
use netsplit_contract::validate::OpenError;
use netsplit_sim::plan::Plan;

const SECOND_US: i64 = SECOND as i64;
/// Order numbers take turns among the clients, so each one makes the tables of orders sparser.
const CLIENTS_MAX: u16 = 16;

/// The retry policy and the visibility timeout have the limits and defaults of AWS.
pub(super) const SETTINGS: &[SettingOf<Config>] = &[
    setting("saga", 0..=2, |config| &mut config.saga),
    setting("inbox", 0..=1, |config| &mut config.inbox),
    setting("versions", 0..=1, |config| &mut config.versions),
    setting("queue_type", 0..=2, |config| &mut config.queue_type),
    setting("visibility_timeout_us", 1_000..=12 * HOUR_US, |config| &mut config.visibility_timeout_us),
    setting("max_receives", 0..=1_000, |config| &mut config.max_receives),
    setting("long_poll_us", SECOND_US..=20 * SECOND_US, |config| &mut config.long_poll_us),
    setting("batch_size", 1..=BATCH_MAX as i64, |config| &mut config.batch_size),
    setting("report_failures", 0..=1, |config| &mut config.reports_failures),
    setting("concurrency", 1..=100, |config| &mut config.concurrency),
    setting("work_us", 1..=900 * SECOND_US, |config| &mut config.work_us),
    setting("retries", 0..=185, |config| &mut config.retries),
    setting("max_age_us", 60 * SECOND_US..=24 * HOUR_US, |config| &mut config.max_age_us),
    setting("attempt_timeout_us", 1_000..=60 * SECOND_US, |config| &mut config.attempt_timeout_us),
    setting("backoff_us", 1_000..=600 * SECOND_US, |config| &mut config.backoff_us),
    setting("dead_letters", 0..=1, |config| &mut config.dead_letters),
    setting("publish_delay_us", 1..=60 * SECOND_US, |config| &mut config.publish_delay_us),
    setting("publish_timeout_us", 1_000..=HOUR_US, |config| &mut config.publish_timeout_us),
    setting("stock", 0..=1_000_000, |config| &mut config.stock),
    setting("card_limit", 0..=1_000_000, |config| &mut config.card_limit),
    setting("step_timeout_us", 1_000..=HOUR_US, |config| &mut config.step_timeout_us),
    setting("first_order", 1..=1_000, |config| &mut config.first_order),
    setting("client_timeout_us", 1_000..=HOUR_US, |config| &mut config.client_timeout_us),
];

impl OneOf for Saga {
    const ALL: &'static [Saga] = &[Saga::None, Saga::Orchestrated, Saga::Choreographed];
}

impl OneOf for QueueType {
    const ALL: &'static [QueueType] = &[QueueType::Standard, QueueType::Fifo, QueueType::FifoOneGroup];
}

pub(super) const CHOICES: &[(&str, &[&str])] =
    &[("saga", &["none", "orchestrated", "choreographed"]), ("queue_type", &["standard", "fifo", "fifo-one-group"])];

/// The settings that a single queue can have, followed by those of a single consumer.
pub(super) const SCOPES: &[(&str, Scope)] = &[
    ("queue_type", Scope::Node),
    ("visibility_timeout_us", Scope::Node),
    ("max_receives", Scope::Node),
    ("inbox", Scope::Node),
    ("versions", Scope::Node),
    ("batch_size", Scope::Node),
    ("report_failures", Scope::Node),
    ("concurrency", Scope::Node),
    ("work_us", Scope::Node),
];
const QUEUE_SETTINGS: usize = 3;

/// Whether a part reads a setting that single nodes can have.
pub(super) fn uses(part: Part, setting: &str) -> bool {
    let (of_queues, of_consumers) = SCOPES.split_at(QUEUE_SETTINGS);
    let own = match part {
        Part::Queue(_) => of_queues,
        Part::Consumer(_) => of_consumers,
        _ => &[],
    };
    own.iter().any(|(name, _)| *name == setting)
}

/// The plan's own design, or else the built-in one that its settings name.
pub(super) fn design(plan: &Plan) -> Result<Design, OpenError> {
    let config = settings::config(SETTINGS, plan);
    design::read(plan.design.as_deref().unwrap_or(design::built_in(config.saga)), &config)
}

/// The settings of each node. A consumer knows the type and the visibility timeout of its queue.
pub(super) fn configs(plan: &Plan, design: &Design) -> Result<Vec<Config>, OpenError> {
    check_nodes(plan, design)?;
    let rules = Rules::named(&plan.mutants);
    let old = if plan.predates(2) { OldRules::VERSION_1 } else { OldRules::default() };
    let takes_cancellations = plan.predates(2) || !design.has_saga();
    let at = |node| Config { rules, old, takes_cancellations, ..settings::config_at(SETTINGS, plan, node) };
    let of_queue = |queue| match design.queue_node(queue) {
        node if is_fifo_by_name(plan, design, queue) => Config { queue_type: QueueType::Fifo, ..at(node) },
        node => at(node),
    };
    let of = |node| match design.part(node) {
        Part::Queue(queue) => of_queue(queue),
        Part::Consumer(index) => {
            let Config { queue_type, visibility_timeout_us, .. } = of_queue(design.consumers[index].queue);
            Config { queue_type, visibility_timeout_us, ..at(node) }
        }
        _ => at(node),
    };
    Ok((0..plan.cluster.nodes() as u16).map(NodeId).map(of).collect())
}

/// A queue's name decides its type only if no setting does.
fn is_fifo_by_name(plan: &Plan, design: &Design, queue: usize) -> bool {
    design.is_named_fifo(queue) && plan.setting_at(design.queue_node(queue), "queue_type").is_none()
}

pub(super) const FIFO_BY_NAME: Fact = Fact {
    key: "bus.needs.fifo-name",
    hint: "end the name of a queue with `.fifo`",
    is_true: |plan| design(plan).is_ok_and(|design| (0..design.queues.len()).any(|queue| is_fifo_by_name(plan, &design, queue))),
};

/// The built-in or declared design has a saga.
pub(super) const HAS_SAGA: Fact = Fact {
    key: "bus.needs.saga",
    hint: "set `saga = \"orchestrated\"` in `choices`",
    is_true: |plan| design(plan).is_ok_and(|design| design.has_saga()),
};

pub(super) const HAS_EVENTS: Fact = Fact {
    key: "bus.needs.events",
    hint: "declare `events` in `[plan.design]`",
    is_true: |plan| design(plan).is_ok_and(|design| !design.declared.is_empty()),
};

/// Whether a node is the bus or a queue, and has no dead-letter queue.
pub(super) fn lacks_dead_letters(plan: &Plan, node: NodeId) -> bool {
    let Ok(design) = design(plan) else { return false };
    match design.part(node) {
        Part::Bus => design.targets.iter().all(|target| !target.dead_letters),
        Part::Queue(_) => plan.setting_at(node, "max_receives") == Some(0),
        _ => false,
    }
}

fn check_nodes(plan: &Plan, design: &Design) -> Result<(), OpenError> {
    let servers = design.servers();
    if plan.cluster.servers != servers {
        let message = format!("this design has {servers} parts, not {}", plan.cluster.servers);
        return Err(OpenError::new("cluster.servers", "bad-value", message, format!("use {servers} servers")));
    }
    if plan.cluster.clients > CLIENTS_MAX {
        return Err(OpenError::new("cluster.clients", "bad-value", "too many clients", format!("at most {CLIENTS_MAX}")));
    }
    for (n, own) in plan.nodes.iter().enumerate() {
        if let Some(setting) = own.settings.iter().find(|setting| !uses(design.part(own.node), &setting.name)) {
            let part = if uses(Part::Queue(0), &setting.name) { "a queue" } else { "a consumer" };
            let place = format!("nodes[{n}].settings.{}", setting.name);
            return Err(OpenError::new(place, "bad-value", "this node does not use the setting", format!("set it for {part}")));
        }
    }
    Ok(())
}
