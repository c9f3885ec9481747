//! The system in the lab: its deployment, its settings and its entry in the registry.
//!
//! The catalog has one entry, whose settings select the algorithm.
//!
//! Switches: `lamport`, `vector`, `hybrid`, `itc` let processes carry these clocks, any of them together; `broadcast`,
//! `versions`, `truetime`, `sync` let the nodes do something else, one at a time. With none, processes carry Lamport's clock and
//! a vector. `wall` takes the logical part out of `hybrid`: the journal then has the only timestamps, the wall clocks' readings.

pub mod algorithm;
pub(crate) mod board;
pub mod checks;
pub(crate) mod fields;
mod formulas;
pub(crate) mod given;
pub(crate) mod journal;
pub(crate) mod key_events;
mod note_needs;
mod observations;
pub(crate) mod playground;
pub(crate) mod requirements;
pub(crate) mod roles;
pub(crate) mod service;
pub(crate) mod show;
pub(crate) mod summary;
pub(crate) mod tolerance;
pub(crate) mod views;
pub(crate) mod words;

use crate::checks::{ClockChecks, PROPERTIES};
use crate::core;
use crate::core::config::OldRules;
use crate::core::config::{Config, ConfigError, Mode};
use crate::core::message::{Act, Ask, ClockResponse, Message, Request, Timer};
use crate::core::node::Node;
use crate::core::notes;
use crate::core::rules::{MUTANTS, Rules};
use crate::core::script::Script;
use crate::core::stamp::Carried;
use crate::show::{describe, describe_node, request_text, response_text};
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_contract::corrections::Correction;
use netsplit_contract::inspect::{Field, Mutant, SystemInfo};
use netsplit_contract::keys;
use netsplit_contract::requirements::{Condition, Fact, Requirement};
use netsplit_contract::settings::{self, HOUR_US, SettingOf, setting, special_setting};
use netsplit_contract::stored::Stored;
use netsplit_contract::system::{Description, NodeDisplay, System};
use netsplit_contract::tolerance::Tolerance;
use netsplit_contract::validate::{OpenError, check_operations};
use netsplit_node::{Message as _, TimerName};
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::{Cluster, Generator, KEPT_BEHAVIOUR, Operation, Plan};
use netsplit_sim::{Deployment, World};
use netsplit_toolkit::figure::Output;
use netsplit_toolkit::service::Probe;
use netsplit_toolkit::view::{CLUSTER, SPACE_TIME};
use netsplit_toolkit::{Category, Entry, Narration, Pictures, Playground, VALUE, live, tabs};
use std::sync::{Arc, OnceLock};

netsplit_toolkit::rows!();
#[cfg(test)]
netsplit_base::link![rows::PACKAGE, rows::ENGLISH];

/// A plan that chooses no algorithm gets Lamport's clock and a vector. No notice names this fact, so it has no text.
const DEFAULT_CLOCKS: Condition = Condition::Own(&Fact {
    key: "",
    hint: "leave out the settings that choose an algorithm",
    is_true: |plan| mode(plan).is_ok_and(|mode| mode == Mode::Processes(Carried::DEFAULT)),
});

/// The system's registry entry.
pub static ENTRY: Entry = Entry {
    corrections: CORRECTIONS,
    records: self::core::message::Record::KINDS,
    algorithm: algorithm::ALGORITHM,
    says: checks::notes::ALL,
    words: words::TEXTS,
    servers: given::servers,
    design_notices: given::notices,
    mode: views::mode,
    note_needs: note_needs::ALL,
    judged_by: checks::judged_by,
    service: |run, at_us| Probe::judge(run, at_us, service::judge),
    shelf: Category { id: "order", broken_rules: false },
    teaching_order: 3,
    template: "clock/vectors-tell",
    usual_verb: "put",
    numbers: &[("put", &[VALUE]), ("broadcast", &[VALUE])],
    playground: Playground {
        setup: Some(&playground::SETUP),
        is_featured: true,
        question: || Some(&given::QUESTION),
        board: board::spec,
        ..Playground::NONE
    },
    pictures: Pictures {
        views: &[views::clocks::VIEW, views::intervals::VIEW, views::clocks::WALL, views::clocks::LAMPORT, views::clocks::VECTOR],
        cluster: views::cluster::view,
        topology: views::cluster::topology,
        ..Pictures::NONE
    },
    narration: Narration {
        key_events: key_events::EVENTS,
        explanations: given::story::explanations,
        caption_facts: views::cluster::captions::facts,
        rule_of: views::cluster::captions::rule_of,
        observations: observations::of,
        told_lines: views::cluster::captions::told_lines,
        request_words: show::command_words,
        summary: summary::of,
        refusals: &[
            &notes::NOT_READY,
            &notes::OWNS_NOTHING,
            &notes::HAS_SHARE,
            &notes::NO_SUCH_PROCESS,
            &notes::KEEPS_SILENT,
            &notes::TOO_MANY_SIBLINGS,
        ],
        ..Narration::NONE
    },
    outputs: &[("reversed", Output::Measure("servers.reversed")), ("received", Output::Measure("event clock.receives"))],
    ..Entry::new("clock", info, live::<Clocks>)
};

const _: () = ENTRY.check_verbs(VERBS);

/// The behavior version. It rises with every correction that changes a run.
pub const BEHAVIOUR: u32 = 7;
/// Behavior that differs from earlier versions.
pub(crate) const CORRECTIONS: &[Correction] = &[
    Correction {
        since: 3,
        mutant: None,
        settings: &[("names_from_disk", 1)],
        // Only plain processes use these ids.
        concerns: |plan| KINDS.iter().all(|(name, _)| plan.setting(name).is_none_or(|on| on == 0)),
    },
    Correction { since: 4, mutant: None, settings: &[(KEPT_BEHAVIOUR, 3)], concerns: Correction::all },
];

/// Nodes with clocks, and their clients.
#[derive(Clone, Debug)]
pub struct Clocks {
    cluster: NodeNames,
    config: Arc<Config>,
    /// The events of a given diagram.
    script: Option<Arc<Script>>,
    /// Whether the plan gives names to events.
    plans_names: bool,
}

impl Clocks {
    /// The algorithm that the nodes run.
    pub fn mode(&self) -> Mode {
        self.config.mode
    }

    /// Whether the processes carry no logical clock, so that an event's timestamp is the reading of its wall clock.
    fn uses_wall_clocks(&self) -> bool {
        self.mode() == Mode::Processes(Carried::NONE)
    }
}

impl Deployment for Clocks {
    type Node = Node;

    const ACTIONS: &'static [&'static str] = &["event", "send"];

    const KEEPS_TEXTS: bool = true;

    fn boot(&self, node: NodeId) -> Node {
        if self.cluster.is_client(node) {
            return Node::client(node, &self.config);
        }
        match Node::server(node, &self.config) {
            Node::Process(process) => Node::Process(process.following(self.script.clone())),
            other => other,
        }
    }

    fn node_name(&self, node: NodeId) -> Option<String> {
        given::node_name(self.script.as_ref()?, node)
    }

    fn least_delay_us(&self, message: &Message) -> Option<u64> {
        let Message::Event { receipt, .. } = message else { return None };
        self.script.as_ref()?.delay_us((*receipt)?)
    }

    fn generate(&self, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> Request {
        let verb = generator.verb(draws);
        let servers = u64::from(self.cluster.servers);
        let server = |draws: &mut Sequence| NodeId(draws.range(0, servers.saturating_sub(1)) as u16);
        let (target, other) = (server(draws), server(draws));
        let key = draws.range(0, u64::from(generator.keys).saturating_sub(1)) as u32;
        // Unique among all generated operations.
        let value = u64::from(n) * u64::from(self.cluster.clients) + u64::from(client.0 - self.cluster.servers) + 1;
        let ask = match verb.unwrap_or("event") {
            "send" => Ask::Act(Act::Send(other)),
            "join" => Ask::Act(Act::Join(other)),
            "leave" => Ask::Act(Act::Leave(other)),
            "broadcast" => Ask::Act(Act::Broadcast(value)),
            "get" => Ask::Get(key),
            "put" => Ask::Put(key, value),
            "commit" => Ask::Commit,
            _ => Ask::Act(Act::Local),
        };
        Request { ask, target: Some(target) }
    }

    fn parse(&self, operation: &Operation) -> Result<Request, String> {
        let verb = operation.verb.as_str();
        let understood = verbs_of(self.config.mode);
        if !understood.contains(&verb) {
            return Err(format!("\"{verb}\" is not supported in this mode; use {}", understood.join(", ")));
        }
        let number = |least: usize| match operation.args.len() {
            n if n >= least && n <= 1 => Ok(operation.args.first().copied().unwrap_or(1)),
            n => Err(format!("{verb} takes {}, found {n}", if least == 1 { "one number" } else { "at most one number" })),
        };
        let none = || match operation.args.len() {
            0 => Ok(()),
            n => Err(format!("{verb} takes no number, found {n}")),
        };
        let server = || {
            let found = self.cluster.node(&operation.key).filter(|node| !self.cluster.is_client(*node));
            found.ok_or_else(|| format!("\"{}\" is not a process; {verb} takes S1 to S{}", operation.key, self.cluster.servers))
        };
        let ask = match verb {
            "event" => none().map(|()| Ask::Act(Act::Local))?,
            "send" => none().and_then(|()| server()).map(|to| Ask::Act(Act::Send(to)))?,
            "join" => none().and_then(|()| server()).map(|of| Ask::Act(Act::Join(of)))?,
            "leave" => none().and_then(|()| server()).map(|to| Ask::Act(Act::Leave(to)))?,
            "broadcast" => Ask::Act(Act::Broadcast(number(0)?)),
            "get" => none().and_then(|()| keys::number(&operation.key, "key")).map(Ask::Get)?,
            "put" => Ask::Put(keys::number(&operation.key, "key")?, number(1)?),
            _ => none().map(|()| Ask::Commit)?,
        };
        match operation.target {
            Some(target) if self.cluster.is_client(target) || target.index() >= self.cluster.nodes() => {
                Err("the target must be a server".to_owned())
            }
            Some(target) if matches!(ask, Ask::Act(Act::Send(to) | Act::Join(to) | Act::Leave(to)) if to == target) => {
                Err(format!("{} cannot {verb} to itself", self.cluster.name(target)))
            }
            target => Ok(Request { ask, target }),
        }
    }

    /// A process acts without a client, so that no partition can stop the command. `send` names the receiver from 1, as in S1.
    fn action(&self, verb: &str, node: NodeId, args: &[u64]) -> Result<(NodeId, Request), String> {
        if self.cluster.is_client(node) || !matches!(self.config.mode, Mode::Processes(_)) {
            return Err(format!("\"{verb}\" needs a server with a logical clock"));
        }
        let is_peer = |number: u64| (1..=u64::from(self.cluster.servers)).contains(&number) && number != u64::from(node.0) + 1;
        let act = match (verb, args) {
            ("event", []) => Act::Local,
            ("event", _) => return Err("\"event\" takes no number".to_owned()),
            (_, &[to]) if is_peer(to) => Act::Send(NodeId(to as u16 - 1)),
            _ => return Err(format!("\"{verb}\" takes the number of another server, from 1 to {}", self.cluster.servers)),
        };
        Ok((node, Request { ask: Ask::Act(act), target: None }))
    }

    /// The text names the event. That of a send may name the receipt too, as in `b -> d`.
    fn action_with_text(&self, verb: &str, node: NodeId, args: &[u64], text: &str) -> Result<(NodeId, Request), String> {
        let (own, receipt) = journal::names::split(text);
        let are_names = given::is_name(own) && receipt.is_none_or(|name| verb == "send" && given::is_name(name));
        if !text.is_empty() && !are_names {
            return Err(format!("the text of \"{verb}\" names the event, with up to {} letters or digits", given::NAME_MAX));
        }
        self.action(verb, node, args)
    }

    fn objection(&self, handler: &Node, _: &Request) -> Option<&'static str> {
        matches!(handler, Node::Process(process) if !process.is_ready()).then_some("clock.starting")
    }
}

const VERBS: &[&str] = &["event", "send", "join", "leave", "broadcast", "get", "put", "commit"];

/// The operations available in this mode.
fn verbs_of(mode: Mode) -> &'static [&'static str] {
    match mode {
        Mode::Processes(carried) if carried.itc => &VERBS[..4],
        Mode::Processes(_) => &VERBS[..2],
        Mode::Broadcast => &VERBS[4..5],
        Mode::Versions => &VERBS[5..7],
        Mode::TrueTime => &VERBS[7..],
        Mode::Sync => &[],
    }
}

impl System for Clocks {
    type Checks = ClockChecks;

    const REQUIREMENTS: &[Requirement] = requirements::ALL;

    fn info() -> &'static SystemInfo {
        info()
    }

    fn deploy(plan: &Plan) -> Result<Clocks, OpenError> {
        if plan.cluster.servers > MAX_SERVERS {
            return Err(OpenError::new("cluster.servers", "bad-value", "too many servers for clocks", "at most 64"));
        }
        let script = given::script_of(plan)?;
        let config = config(plan)?;
        if let Some(script) = &script {
            check_script(script, &config)?;
        }
        let clocks = Clocks {
            cluster: NodeNames::of(plan, |node| given::node_name(script.as_ref()?, node)),
            config: Arc::new(config),
            plans_names: script.is_some() || journal::names::are_planned(plan),
            script: script.map(Arc::new),
        };
        check_operations(plan, verbs_of(clocks.mode()), |operation| clocks.parse(operation))?;
        Ok(clocks)
    }

    fn has_design(&self) -> bool {
        self.script.is_some()
    }

    fn checks(&self, cluster: Cluster) -> ClockChecks {
        ClockChecks::new(self.config.mode, cluster.servers)
    }

    fn limit(&self, property: &str, tolerance: &mut Tolerance) {
        tolerance::limit(&self.config, self.cluster.servers, property, tolerance);
    }

    fn stored(world: &World<Clocks>, node: NodeId) -> Stored {
        show::stored(world, node)
    }

    fn portray(world: &World<Clocks>, node: NodeId) -> NodeDisplay {
        describe_node(world, node)
    }

    fn checked_fields(world: &World<Clocks>, checks: &ClockChecks, node: NodeId) -> Vec<Field> {
        Vec::from_iter(show::reversed_receipts(world, checks.event_log(), node))
    }

    fn describe(message: &Message) -> Description {
        describe(message)
    }

    fn request_text(request: &Request) -> String {
        request_text(request)
    }

    fn response_text(response: &ClockResponse) -> String {
        response_text(response)
    }
}

/// The system's description in the catalog.
pub fn info() -> &'static SystemInfo {
    static INFO: OnceLock<SystemInfo> = OnceLock::new();
    INFO.get_or_init(|| SystemInfo {
        id: "clock",
        behaviour: BEHAVIOUR,
        messages: Message::KINDS,
        timers: Timer::NAMES,
        properties: PROPERTIES,
        mutants: Mutant::catalog(MUTANTS),
        settings: settings::catalog(SETTINGS),
        scopes: &[],
        choices: &[],
        verbs: VERBS,
        views: tabs!(ENTRY, [CLUSTER, SPACE_TIME]),
        promises: tolerance::PROMISES,
        notes: notes::ALL,
        message_fields: &[fields::STAMP],
        ..SystemInfo::of_nodes(roles::ALL, &[fields::ALL])
    })
}

const SETTINGS: &[SettingOf<Config>] = &[
    special_setting("lamport", 0, 0..=1),
    special_setting("vector", 0, 0..=1),
    special_setting("hybrid", 0, 0..=1),
    special_setting("itc", 0, 0..=1),
    special_setting("broadcast", 0, 0..=1),
    special_setting("versions", 0, 0..=1),
    special_setting("truetime", 0, 0..=1),
    special_setting("sync", 0, 0..=1),
    // 0: all servers.
    special_setting("members", 0, 0..=MAX_SERVERS as i64),
    setting("every_us_min", 0..=HOUR_US, |config| &mut config.every_us_min),
    setting("every_us_max", 0..=HOUR_US, |config| &mut config.every_us_max),
    setting("prune_to", 1..=1_000, |config| &mut config.prune_to),
    setting("max_offset_us", 0..=HOUR_US, |config| &mut config.max_offset_us),
    setting("epsilon_us", 0..=HOUR_US, |config| &mut config.epsilon_us),
    setting("poll_us", 1_000..=HOUR_US, |config| &mut config.poll_us),
    setting("samples", 1..=8, |config| &mut config.samples),
    setting("drift_ppm", 0..=100_000, |config| &mut config.drift_ppm),
    setting("gossip_us", 1_000..=HOUR_US, |config| &mut config.gossip_us),
    setting("deadline_us", 1..=HOUR_US, |config| &mut config.deadline_us),
    setting("names_from_disk", 0..=1, |config| &mut config.names_from_disk),
    special_setting("wall", 0, 0..=1),
];

/// The largest number of servers: matrices have the square of it, and sets of nodes 64 bits.
pub const MAX_SERVERS: u16 = 64;

/// The kinds that exclude everything else.
const KINDS: [(&str, Mode); 4] =
    [("broadcast", Mode::Broadcast), ("versions", Mode::Versions), ("truetime", Mode::TrueTime), ("sync", Mode::Sync)];

fn mode(plan: &Plan) -> Result<Mode, OpenError> {
    let on = |name: &str| plan.setting(name).is_some_and(|value| value != 0);
    let carried = Carried { lamport: on("lamport"), vector: on("vector"), hybrid: on("hybrid"), itc: on("itc") };
    let switches: Vec<&str> = SETTINGS[..8].iter().map(|setting| setting.name).filter(|name| on(name)).collect();
    let kind = KINDS.iter().find(|(name, _)| on(name));
    match kind {
        Some((name, mode)) => match switches.iter().find(|other| *other != name) {
            Some(other) => Err(refuse(&format!("settings.{other}"), ConfigError::Both(name, other))),
            None => Ok(*mode),
        },
        None if carried == Carried::NONE => Ok(Mode::Processes(Carried::DEFAULT)),
        None => Ok(Mode::Processes(Carried { hybrid: carried.hybrid && !on("wall"), ..carried })),
    }
}

fn check_script(script: &Script, config: &Config) -> Result<(), OpenError> {
    if let Some((name, _)) = KINDS.iter().find(|(_, mode)| *mode == config.mode) {
        let hint = "turn this setting off, or remove the diagram";
        return Err(OpenError::new(format!("settings.{name}"), "bad-value", format!("a diagram cannot run with {name}"), hint));
    }
    if script.processes.len() != usize::from(config.servers) {
        let message = format!("the diagram has {} processes", script.processes.len());
        return Err(OpenError::new("cluster.servers", "bad-value", message, "add or remove a row of the diagram"));
    }
    Ok(())
}

fn refuse(place: &str, error: ConfigError) -> OpenError {
    let hint = match error {
        ConfigError::Both(..) => "only lamport, vector, hybrid and itc can be combined",
        ConfigError::EmptyRange => "from minimum to maximum",
        ConfigError::Members => "0 for all servers",
        ConfigError::TooFewServers(_) => "one time server and at least one server that queries it",
    };
    OpenError::new(place, "bad-value", error.to_string(), hint)
}

fn config(plan: &Plan) -> Result<Config, OpenError> {
    let servers = plan.cluster.servers;
    let config = Config {
        mode: mode(plan)?,
        servers,
        members: match plan.setting("members") {
            None | Some(0) => servers,
            Some(members) => u16::try_from(members).unwrap_or(u16::MAX),
        },
        rules: Rules::named(&plan.mutants),
        old: if plan.predates(4) { OldRules::VERSION_3 } else { OldRules::default() },
        ..settings::config(SETTINGS, plan)
    };
    let place = |error: &ConfigError| match error {
        ConfigError::EmptyRange => "settings.every_us_min",
        ConfigError::Members => "settings.members",
        ConfigError::TooFewServers(_) => "cluster.servers",
        ConfigError::Both(..) => "settings",
    };
    config.validate().map_err(|error| refuse(place(&error), error))?;
    Ok(config)
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::plan::Setting;

    fn plan(settings: &[(&str, i64)]) -> Plan {
        let mut plan = Plan::new("clock", 3, 1);
        plan.settings = settings.iter().map(|(name, value)| Setting { name: (*name).to_owned(), value: *value }).collect();
        plan
    }

    #[test]
    fn conflicting_clock_kinds_are_refused_with_their_position() {
        let mode = |settings: &[(&str, i64)]| mode(&plan(settings));
        assert_eq!(mode(&[("sync", 1)]).unwrap(), Mode::Sync);
        assert!(matches!(mode(&[("hybrid", 1), ("itc", 1)]), Ok(Mode::Processes(Carried { vector: false, itc: true, .. }))));
        let wrong = mode(&[("truetime", 1), ("vector", 1)]).unwrap_err();
        assert_eq!((wrong.place.as_str(), wrong.code), ("settings.vector", "bad-value"));
        assert_eq!(mode(&[("truetime", 1), ("sync", 1)]).unwrap_err().place, "settings.sync");
    }

    #[test]
    fn bad_settings_are_reported_with_their_position_and_a_hint() {
        let refused = |settings: &[(&str, i64)]| config(&plan(settings)).unwrap_err();
        assert_eq!(refused(&[("every_us_min", 5), ("every_us_max", 4)]).place, "settings.every_us_min");
        assert_eq!(refused(&[("members", 4), ("itc", 1)]).place, "settings.members");
        let mut lonely = plan(&[("sync", 1)]);
        lonely.cluster.servers = 1;
        let wrong = config(&lonely).unwrap_err();
        assert!(wrong.place == "cluster.servers" && !wrong.hint.is_empty());
        let range = netsplit_toolkit::open(&plan(&[("samples", 9)])).err().expect("nine are too many");
        assert_eq!((range.place.as_str(), range.hint.as_str()), ("settings.samples", "from 1 to 8"));
    }

    #[test]
    fn operations_belong_to_their_kind() {
        let clocks = Clocks::deploy(&plan(&[("itc", 1)])).unwrap();
        let parse = |verb: &str, key: &str, args: &[u64]| {
            clocks.parse(&Operation { verb: verb.into(), key: key.into(), args: args.to_vec(), target: Some(NodeId(0)) })
        };
        assert!(parse("send", "S2", &[]).is_ok() && parse("event", "x", &[]).is_ok());
        for (verb, key, args) in
            [("send", "x", &[][..]), ("send", "S1", &[]), ("send", "S9", &[]), ("put", "x", &[1]), ("event", "x", &[1])]
        {
            assert!(!parse(verb, key, args).unwrap_err().is_empty(), "{verb} {key}");
        }
    }
}
