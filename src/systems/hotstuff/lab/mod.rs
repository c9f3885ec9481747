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

use self::core::config::{Config, Settings};
use self::core::message::{Message, Record};
use self::core::replica::Replica;
use self::core::rules::{MUTANTS, Rules};
use crate::core;
use netsplit_base::{NodeId, rule};
use netsplit_contract::corrections::Correction;
use netsplit_contract::inspect::{Detail, FieldValue, Mutant, RoleView, SystemInfo, field, int};
use netsplit_contract::promises::{Premise, Promises};
use netsplit_contract::settings::{self, HOUR_US, SettingOf, setting};
use netsplit_contract::system::NodeDisplay;
use netsplit_contract::validate::OpenError;
use netsplit_contract::violation::Judged;
use netsplit_judge::Model;
use netsplit_node::{Message as _, TimerName};
use netsplit_pbft::byzantine::core::node::Timer;
use netsplit_pbft::byzantine::core::notes as shared_notes;
use netsplit_pbft::byzantine::core::signature::Statement;
use netsplit_pbft::byzantine::deployment::{self, ProtocolAdapter, Replicas};
use netsplit_pbft::byzantine::{checks, show};
use netsplit_sim::plan::{KEPT_BEHAVIOUR, Plan};
use netsplit_sim::traitor::{Lie, LieKind};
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
    corrections: &[Correction { since: 2, mutant: None, settings: &[(KEPT_BEHAVIOUR, 1)], concerns: Correction::all }],
    records: Record::KINDS,
    reuses: &[netsplit_pbft::ENTRY.id],
    algorithm: algorithm::ALGORITHM,
    says: checks::notes::ALL,
    words: words::TEXTS,
    judged_by,
    quorum_rules: &[rule!(quorum)],
    service: |run, at_us| Probe::judge(run, at_us, service::judge),
    shelf: BYZANTINE_CATEGORY,
    teaching_order: 10,
    template: "hotstuff/three-blocks",
    usual_verb: "put",
    numbers: requests::NUMBERS,
    playground: Playground { setup: Some(&playground::SETUP), board: board::spec, ..Playground::NONE },
    pictures: Pictures { views: &[views::BLOCKS], below_ring: views::chain::draw, ..Pictures::NONE },
    narration: Narration { key_events: key_events::EVENTS, ..Narration::NONE },
    aliases: &[Alias::new("timeout", "view_timeout")],
    ..Entry::new("hotstuff", Replica::info, live::<HotStuff>)
};

const _: () = ENTRY.check_verbs(requests::VERBS);

/// The shared checks know only the shared notes, so the protocol adds its own.
fn judged_by(property: &str) -> Option<Judged> {
    const COMMITS: Judged = Judged::Notes(&[&core::notes::EXECUTES, &core::notes::COMMITS_EMPTY]);
    const EXECUTIONS: Judged = Judged::Notes(&[&core::notes::EXECUTES]);
    const PROPOSALS: Judged = Judged::Notes(&[&core::notes::PROPOSES, &core::notes::PROPOSES_EMPTY]);
    match property {
        checks::property::SameOrder => Some(COMMITS),
        checks::property::RequestedOnce => Some(EXECUTIONS),
        _ => checks::judged_by(property).or(Some(PROPOSALS)),
    }
}

/// Version of the behavior: bumped whenever a pinned fingerprint changes.
const BEHAVIOUR: u32 = 2;

/// The deployment of HotStuff.
pub type HotStuff = Replicas<Replica>;

const SETTINGS: &[SettingOf<Settings>] = &[
    setting("tolerated", 0..=21, |all| &mut all.shared.tolerated),
    setting("view_timeout_us", 1_000..=HOUR_US, |all| &mut all.shared.view_timeout_us),
    setting("resend_us", 1_000..=HOUR_US, |all| &mut all.shared.resend_us),
    setting("views_per_leader", 4..=100, |all| &mut all.views_per_leader),
    setting("propose_delay_us", 0..=HOUR_US, |all| &mut all.shared.propose_delay_us),
    setting("client_retry_us", 1_000..=HOUR_US, |all| &mut all.shared.client_retry_us),
    setting("client_deadline_us", 1..=HOUR_US, |all| &mut all.shared.client_deadline_us),
];

fn role(replica: &Replica) -> RoleView {
    match (replica.has_timed_out(), replica.leader() == replica.id()) {
        (true, _) => roles::TIMED_OUT.view,
        (_, true) => roles::LEADER.view,
        _ => roles::FOLLOWER.view,
    }
}

#[allow(private_interfaces)] // The trait cannot be named outside the crate.
impl ProtocolAdapter for Replica {
    const LIES: &[Lie] = &[
        Lie { id: "equivocate", kind: LieKind::Equivocation },
        Lie { id: "wrong-reply", kind: LieKind::Behavior },
        Lie { id: "hide-certificate", kind: LieKind::Behavior },
        Lie { id: "old-certificate", kind: LieKind::Behavior },
        Lie { id: "forge-vote", kind: LieKind::Forgery },
        Lie { id: "forge-request", kind: LieKind::Forgery },
    ];

    fn info() -> &'static SystemInfo {
        static INFO: OnceLock<SystemInfo> = OnceLock::new();
        INFO.get_or_init(|| SystemInfo {
            id: "hotstuff",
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
                premises: &[(checks::property::Progress, Premise::Delivery)],
                survives_damaged_disks: true,
                ..Promises::default()
            },
            notes: Vec::leak([core::notes::ALL, shared_notes::ALL].concat()),
            ..SystemInfo::of_nodes(roles::ALL, &[fields::ALL, &netsplit_pbft::byzantine::fields::all()])
        })
    }

    fn config(plan: &Plan) -> Result<Config, OpenError> {
        let Settings { shared, views_per_leader } = settings::config(SETTINGS, plan);
        Ok(Config { group: deployment::group(plan, shared)?, rules: Rules::named(&plan.mutants), views_per_leader })
    }

    fn quorum_size(config: &Config) -> usize {
        config.quorum()
    }

    fn display(&self, detail: Detail) -> NodeDisplay {
        let mut fields = Vec::new();
        if detail == Detail::Whole {
            fields.push(field(fields::LEADER.key, FieldValue::Node(Some(self.leader()))));
            fields.push(field(fields::LAST_VOTED.key, int(self.last_voted)));
            fields.push(field(fields::CERTIFIED.key, int(self.position.highest.statement().view)));
            fields.push(field(fields::LOCKED.key, int(self.lock.view)));
            fields.push(field(fields::COMMITTED_VIEW.key, int(self.tree.root().view)));
            fields.extend(show::service_fields(&self.service));
        }
        NodeDisplay { epoch: Some(self.view()), ..NodeDisplay::plain(role(self), fields, Some(Timer::View)) }
    }

    fn statement(message: &Message) -> Option<Statement> {
        message.statement()
    }

    fn is_routine(message: &Message) -> bool {
        !matches!(message, Message::Proposal(..) | Message::Vote(_) | Message::Reply(_) | Message::Timeout(..))
    }

    fn lie(&self, lie: &str, to: NodeId, truth: &Message) -> Option<Message> {
        core::lies::tell(lie, self, to, truth)
    }
}
