//! The system in the lab: its deployment, its settings and its entry in the registry.

pub mod algorithm;
pub(crate) mod board;
pub(crate) mod fields;
pub(crate) mod key_events;
pub(crate) mod playground;
pub(crate) mod roles;
pub(crate) mod service;
pub(crate) mod views;
pub(crate) mod words;
pub(crate) mod written;

use self::core::config::{Config, Settings};
use self::core::message::{Message, Record};
use self::core::replica::Replica;
use self::core::rules::{MUTANTS, Rules};
use crate::byzantine::checks::property;
use crate::byzantine::core::node::Timer;
use crate::byzantine::core::notes as shared_notes;
use crate::byzantine::core::signature::Statement;
use crate::byzantine::deployment::{self, ProtocolAdapter, Replicas};
use crate::byzantine::{checks, show};
use crate::core;
use netsplit_base::{NodeId, rule};
use netsplit_contract::corrections::Correction;
use netsplit_contract::inspect::{Detail, Field, FieldValue, Mutant, SystemInfo, field, int};
use netsplit_contract::promises::{Premise, Promises};
use netsplit_contract::settings::{self, HOUR_US, SettingOf, setting};
use netsplit_contract::system::NodeDisplay;
use netsplit_contract::validate::OpenError;
use netsplit_contract::violation::Judged;
use netsplit_judge::Model;
use netsplit_node::{Message as _, TimerName};
use netsplit_sim::World;
use netsplit_sim::plan::{Action, KEPT_BEHAVIOUR, Plan};
use netsplit_sim::traitor::{Lie, LieKind, TraitorAct};
use netsplit_toolkit::figure::Alias;
use netsplit_toolkit::replicated::requests;
use netsplit_toolkit::service::Probe;
use netsplit_toolkit::view::{CLUSTER, HISTORY, SPACE_TIME};
use netsplit_toolkit::{BYZANTINE_CATEGORY, Entry, Narration, Pictures, Playground, live, tabs};
use std::sync::OnceLock;

netsplit_toolkit::rows!();
#[cfg(test)]
netsplit_base::link![rows::ENGLISH];

/// This system's registry entry.
pub static ENTRY: Entry = Entry {
    corrections: &[
        Correction { since: 2, mutant: None, settings: &[(KEPT_BEHAVIOUR, 1)], concerns: Correction::all },
        Correction { since: 3, mutant: None, settings: &[(KEPT_BEHAVIOUR, 2)], concerns: writes_by_hand },
    ],
    records: Record::KINDS,
    algorithm: algorithm::ALGORITHM,
    says: checks::notes::ALL,
    words: words::TEXTS,
    judged_by,
    quorum_rules: &[rule!(quorum)],
    service: |run, at_us| Probe::judge(run, at_us, service::judge),
    shelf: BYZANTINE_CATEGORY,
    teaching_order: 10,
    template: "pbft/silent-primary",
    usual_verb: "put",
    numbers: requests::NUMBERS,
    playground: Playground { setup: Some(&playground::SETUP), board: board::spec, ..Playground::NONE },
    pictures: Pictures {
        views: &[views::REPLICAS, views::PHASES, views::NUMBERS],
        below_ring: views::draw_tally,
        ..Pictures::NONE
    },
    narration: Narration {
        key_events: key_events::EVENTS,
        failures: &[&shared_notes::CLIENT_ABANDONS, &shared_notes::CLIENT_GIVES_UP],
        ..Narration::NONE
    },
    aliases: &[Alias::new("timeout", "view_timeout")],
    ..Entry::new("pbft", Replica::info, live::<Pbft>)
};

const _: () = ENTRY.check_verbs(requests::VERBS);

/// The shared checks know only the shared notes, so the protocol adds its own.
fn judged_by(property: &str) -> Option<Judged> {
    const EXECUTIONS: Judged = Judged::Notes(&[&core::notes::EXECUTES, &core::notes::LEARNS]);
    match property {
        property::SameOrder | property::RequestedOnce => Some(EXECUTIONS),
        _ => checks::judged_by(property).or(Some(Judged::Requests)),
    }
}

/// Version of the behavior: bumped whenever a pinned fingerprint changes.
const BEHAVIOUR: u32 = 3;

fn writes_by_hand(plan: &Plan) -> bool {
    let mut actions = plan.faults.iter().map(|fault| &fault.action).chain(plan.interventions.iter().map(|done| &done.action));
    actions.any(|action| matches!(action, Action::Traitor { act: TraitorAct::Write, .. }))
}

/// The deployment of PBFT.
pub type Pbft = Replicas<Replica>;

const SETTINGS: &[SettingOf<Settings>] = &[
    setting("tolerated", 0..=21, |all| &mut all.shared.tolerated),
    setting("view_timeout_us", 1_000..=HOUR_US, |all| &mut all.shared.view_timeout_us),
    setting("resend_us", 1_000..=HOUR_US, |all| &mut all.shared.resend_us),
    setting("checkpoint_period", 1..=100, |all| &mut all.checkpoint_period),
    setting("in_flight", 1..=100, |all| &mut all.in_flight),
    setting("propose_delay_us", 0..=HOUR_US, |all| &mut all.shared.propose_delay_us),
    setting("client_retry_us", 1_000..=HOUR_US, |all| &mut all.shared.client_retry_us),
    setting("client_deadline_us", 1..=HOUR_US, |all| &mut all.shared.client_deadline_us),
];

#[allow(private_interfaces)] // The trait cannot be named outside the crate.
impl ProtocolAdapter for Replica {
    const LIES: &[Lie] = &[
        Lie { id: "equivocate", kind: LieKind::Equivocation },
        Lie { id: "wrong-reply", kind: LieKind::Behavior },
        Lie { id: "hide-certificate", kind: LieKind::Behavior },
        Lie { id: "wrong-number", kind: LieKind::Detail },
        Lie { id: "wrong-new-view", kind: LieKind::Detail },
        Lie { id: "wrong-state", kind: LieKind::Detail },
        Lie { id: "forge-vote", kind: LieKind::Forgery },
        Lie { id: "forge-request", kind: LieKind::Forgery },
    ];

    fn info() -> &'static SystemInfo {
        static INFO: OnceLock<SystemInfo> = OnceLock::new();
        INFO.get_or_init(|| SystemInfo {
            id: "pbft",
            behaviour: BEHAVIOUR,
            messages: Message::KINDS,
            timers: Timer::NAMES,
            properties: Vec::leak([checks::PROPERTIES, &[Model::Linearizable.name()]].concat()),
            mutants: Mutant::catalog(MUTANTS),
            settings: settings::catalog(SETTINGS),
            scopes: &[],
            choices: &[],
            verbs: requests::VERBS,
            views: tabs!(ENTRY, [CLUSTER, SPACE_TIME, HISTORY]),
            promises: Promises {
                premises: &[(property::Progress, Premise::Delivery)],
                survives_damaged_disks: true,
                ..Promises::default()
            },
            notes: Vec::leak([core::notes::ALL, shared_notes::ALL].concat()),
            ..SystemInfo::of_nodes(roles::ALL, &[fields::OF_REPLICAS, &crate::byzantine::fields::all(), fields::OF_LIES])
        })
    }

    fn config(plan: &Plan) -> Result<Config, OpenError> {
        let Settings { shared, checkpoint_period, in_flight } = settings::config(SETTINGS, plan);
        let (group, rules) = (deployment::group(plan, shared)?, Rules::named(&plan.mutants));
        Ok(Config { group, rules, checkpoint_period, in_flight, follows_up: !plan.predates(3) })
    }

    fn quorum_size(config: &Config) -> usize {
        config.quorum()
    }

    fn display(&self, detail: Detail) -> NodeDisplay {
        let role = match (self.is_changing, self.is_primary()) {
            (true, _) => roles::CHANGING.view,
            (_, true) => roles::PRIMARY.view,
            _ => roles::BACKUP.view,
        };
        let mut fields = Vec::new();
        if detail == Detail::Whole {
            let prepared = self.log.iter().rev().find(|(_, slot)| slot.prepared.is_some());
            fields.push(field(fields::PRIMARY.key, FieldValue::Node(Some(self.primary()))));
            fields.push(field(fields::PREPARED.key, int(prepared.map_or(self.low_watermark(), |(number, _)| *number))));
            fields.push(field(fields::STABLE.key, int(self.low_watermark())));
            fields.extend(show::service_fields(&self.service));
        }
        NodeDisplay { epoch: Some(self.view), ..NodeDisplay::plain(role, fields, Some(Timer::View)) }
    }

    fn statement(message: &Message) -> Option<Statement> {
        message.statement()
    }

    fn is_routine(message: &Message) -> bool {
        matches!(message, Message::Status(_) | Message::Request(_))
    }

    fn lie(&self, lie: &str, to: NodeId, truth: &Message) -> Option<Message> {
        core::lies::tell(lie, self, to, truth)
    }

    fn follow_up(&self, received: &Message) -> Option<Message> {
        core::lies::follow_up(self, received)
    }

    fn world_fields(world: &World<Pbft>, node: NodeId) -> Vec<Field> {
        written::fields(world, node)
    }
}
