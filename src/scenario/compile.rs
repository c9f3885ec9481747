//! Compiles a parsed scenario into a [`Plan`] and a [`Lesson`], and reports all semantic errors.

use super::diagnostic::{Diagnostic, did_you_mean};
use super::lesson::{Expectation, Lesson, LessonStep, Prediction, Twin, When};
use super::predicate::{self, names_of};
use super::schema as text;
use crate::base::ids::PlaceKind;
use crate::base::{EventId, NodeId, Place};
use crate::contract::inspect::{Scope, SettingInfo, SystemInfo};
use crate::contract::validate::MAX_NODES;
use crate::node::Class;
use crate::sim::naming::{NAME_MAX, NodeNames};
use crate::sim::pair::SecondRun;
use crate::sim::plan::{
    Action, Channel, ChannelPatch, ChannelRule, ClockAct, ClockPlan, Cluster, Cut, DiskAct, DiskSettings, Generator,
    KEPT_BEHAVIOUR, MessageAct, Network, NodePlan, Operation, PairPlan, Plan, PlannedAction, PlannedOperation, Selector, Setting,
    Workload,
};
use crate::systems;
use crate::timeline::predicate::Predicate;
use std::collections::BTreeMap;

/// Maximum number of servers in a scenario.
pub const SERVERS_MAX: u16 = MAX_NODES as u16;
/// Maximum number of clients in a scenario.
pub const CLIENTS_MAX: u16 = MAX_NODES as u16;
/// Longest title of a built-in scenario, in characters.
pub const TITLE_MAX: usize = 40;
/// Maximum length of a built-in explanation (`happened`), in words.
pub const HAPPENED_WORDS_MAX: usize = 60;

/// A scenario that can run.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Compiled {
    /// The input of the run.
    pub plan: Plan,
    /// The scenario's texts, steps and expectations.
    pub lesson: Lesson,
}

/// Resolves all names. Reports every error it finds, each with the path of its value.
pub fn compile(scenario: &text::Scenario, info: &SystemInfo) -> Result<Compiled, Vec<Diagnostic>> {
    compile_draft(scenario, info, false)
}

/// Like [`compile`]. With `has_errors` the scenario comes from a file that could be read only in part, so a setting may be missing.
/// The result can then be an empty list of errors.
pub(super) fn compile_draft(scenario: &text::Scenario, info: &SystemInfo, has_errors: bool) -> Result<Compiled, Vec<Diagnostic>> {
    let text::Cluster { servers, clients } = scenario.plan.cluster;
    let cluster = Cluster { servers: servers.min(SERVERS_MAX), clients: clients.min(CLIENTS_MAX) };
    let mut compiler = Compiler { is_draft: has_errors, ..Compiler::new(cluster.into(), info) };
    compiler.system(&scenario.system);
    let plan = compiler.plan(&scenario.system, &scenario.plan);
    let lesson = compiler.lesson(scenario, &plan);
    if compiler.wrong.is_empty() && compiler.knows_names { Ok(Compiled { plan, lesson }) } else { Err(compiler.wrong) }
}

/// Compiles an action. `roles` lists the nodes' current roles, so that `leader` can refer to a node; the first match wins.
pub fn action(
    action: &text::Action,
    nodes: impl Into<NodeNames>,
    info: &SystemInfo,
    roles: &[(&str, NodeId)],
) -> Result<Action, Diagnostic> {
    let mut compiler = Compiler::new(nodes.into(), info);
    compiler.roles = roles;
    let action = compiler.action("do", action);
    match compiler.wrong.into_iter().next() {
        Some(wrong) => Err(wrong),
        None => action.ok_or_else(|| Diagnostic::at("do", "this action is not valid here", "")),
    }
}

/// An operation in the words of a scenario: `put x 7`, `get x`, `cas x 7 8`.
pub fn operation(ask: &str, target: Option<NodeId>, info: &SystemInfo) -> Result<Operation, Diagnostic> {
    let mut words = ask.split_whitespace();
    let wrong = |message: String, hint: String| Err(Diagnostic::at("", message, hint));
    let (Some(verb), Some(key)) = (words.next(), words.next()) else {
        return wrong(format!("`{ask}` is not an operation"), "write a verb, a key and any values, for example `put x 7`".into());
    };
    if !info.verbs.contains(&verb) {
        return wrong(format!("clients of {} do not support `{verb}`", info.id), did_you_mean(verb, info.verbs.iter().copied()));
    }
    let args: Result<Vec<u64>, _> = words.map(str::parse).collect();
    let Ok(args) = args else {
        return wrong(
            format!("`{ask}` has a value that is not a number"),
            "values are whole numbers, for example `put x 7`".into(),
        );
    };
    Ok(Operation { verb: verb.to_owned(), key: key.to_owned(), args, target })
}

struct Compiler<'a> {
    cluster: NodeNames,
    info: &'a SystemInfo,
    roles: &'a [(&'a str, NodeId)],
    has_second: bool,
    /// The file had errors before it was compiled.
    is_draft: bool,
    /// False if another error leaves the nodes' names open. Unknown names are then not reported.
    knows_names: bool,
    wrong: Vec<Diagnostic>,
}

impl<'a> Compiler<'a> {
    fn new(cluster: NodeNames, info: &'a SystemInfo) -> Compiler<'a> {
        Compiler { cluster, info, roles: &[], has_second: false, is_draft: false, knows_names: true, wrong: Vec::new() }
    }

    fn wrong(&mut self, path: impl Into<String>, message: impl Into<String>, hint: impl Into<String>) {
        self.wrong.push(Diagnostic::at(path, message, hint));
    }

    fn system(&mut self, name: &str) {
        if name != self.info.id {
            self.wrong("system", format!("expected a different system than `{name}`"), format!("write `{}`", self.info.id));
        }
    }

    // ---- the plan

    fn plan(&mut self, system: &str, plan: &text::Plan) -> Plan {
        if !(1..=SERVERS_MAX).contains(&plan.cluster.servers) {
            self.wrong(
                "plan.cluster.servers",
                format!("a cluster cannot have {} servers", plan.cluster.servers),
                format!("1 to {SERVERS_MAX}"),
            );
        }
        if plan.cluster.clients > CLIENTS_MAX {
            self.wrong(
                "plan.cluster.clients",
                format!("a cluster cannot have {} clients", plan.cluster.clients),
                format!("at most {CLIENTS_MAX}"),
            );
        }
        if plan.cluster.servers <= SERVERS_MAX
            && plan.cluster.clients <= CLIENTS_MAX
            && usize::from(plan.cluster.servers) + usize::from(plan.cluster.clients) > MAX_NODES
        {
            self.wrong(
                "plan.cluster",
                format!("{} servers and {} clients are too many in total", plan.cluster.servers, plan.cluster.clients),
                format!("at most {MAX_NODES} nodes"),
            );
        }
        if plan.end.us == 0 {
            self.wrong("plan.end", "the run must be longer than 0 s", "for example `10 s`");
        }
        let named = self.particulars(system, plan);
        for (i, id) in plan.mutants.iter().enumerate() {
            self.mutant(&format!("plan.mutants[{i}]"), id);
        }
        let network = self.network(&plan.network);
        let clocks = plan.clocks.iter().enumerate().filter_map(|(i, clock)| self.clock(i, clock)).collect();
        let workload = self.workload(plan);
        let faults = plan.faults.iter().enumerate().filter_map(|(i, fault)| self.fault(i, fault, plan.end)).collect();
        Plan {
            seed: plan.seed,
            mutants: plan.mutants.clone(),
            network,
            clocks,
            disk: disk(&plan.disk),
            workload,
            faults,
            second: plan.second.as_ref().map(|second| self.second(second, &named.settings)),
            ..named
        }
    }

    fn second(&mut self, second: &text::Second, first: &[Setting]) -> SecondRun {
        self.has_second = true;
        let own = self.settings("plan.second", Scope::All, &second.settings, &second.choices);
        for (i, id) in second.mutants.iter().enumerate() {
            self.mutant(&format!("plan.second.mutants[{i}]"), id);
        }
        let inherited = first.iter().filter(|setting| own.iter().all(|own| own.name != setting.name));
        SecondRun { settings: inherited.chain(&own).cloned().collect(), mutants: second.mutants.clone() }
    }

    /// A plan with the settings, and with the names that its nodes have from here on.
    fn particulars(&mut self, system: &str, plan: &text::Plan) -> Plan {
        let settings = self.settings("plan", Scope::All, &plan.settings, &plan.choices);
        let mut named = Plan { cluster: *self.cluster, settings, ..Plan::new(system, self.cluster.servers, plan.seed) };
        for (i, own) in plan.nodes.iter().enumerate() {
            let path = format!("plan.nodes[{i}]");
            let settings = self.settings(&path, Scope::Node, &own.settings, &own.choices);
            let Some(node) = self.node(&format!("{path}.node"), &own.node) else { continue };
            named.nodes.push(NodePlan { node, name: own.name.clone(), settings });
        }
        self.name_nodes(&named);
        for (i, own) in plan.pairs.iter().enumerate() {
            let path = format!("plan.pairs[{i}]");
            let settings = self.settings(&path, Scope::Pair, &own.settings, &own.choices);
            let ends = (self.node(&format!("{path}.from"), &own.from), self.node(&format!("{path}.to"), &own.to));
            let (Some(from), Some(to)) = ends else { continue };
            named.pairs.push(PairPlan { from, to, settings: settings.clone() });
            if own.both {
                named.pairs.push(PairPlan { from: to, to: from, settings });
            }
        }
        named
    }

    /// Takes the nodes' names from the plan and its system. A wrong setting must not make right names look wrong.
    fn name_nodes(&mut self, named: &Plan) {
        // A program may compile against a description of its own, whose plans the lab cannot open.
        let is_built_in = systems::info(&named.system).is_some_and(|known| std::ptr::eq(known, self.info));
        let refusal = systems::open(named).err().filter(|_| is_built_in);
        let is_sound = !is_built_in || refusal.is_none() && self.wrong.is_empty() && !self.is_draft;
        let with = |settings| Plan { settings, ..named.clone() };
        let usable = if refusal.is_some() { with(Vec::new()) } else { named.clone() };
        let (names, problem) = systems::naming(&usable);
        self.cluster = names;
        if let Some(problem) = problem {
            self.knows_names = false;
            let hint = format!("use a unique name of up to {NAME_MAX} letters, digits, spaces and hyphens");
            return self.wrong("plan.nodes", problem, hint);
        }
        let renames = |known: &SettingInfo| {
            let other = with(vec![Setting { name: known.name.to_owned(), value: known.min }]);
            systems::open(&other).is_ok_and(|run| run.naming() != names)
        };
        self.knows_names &= is_sound || systems::open(&usable).is_ok() && !self.info.settings.iter().any(renames);
        if let Some(error) = refusal.filter(|_| !self.knows_names && self.wrong.is_empty() && !self.is_draft) {
            self.wrong(format!("plan.{}", error.place), error.message, error.hint);
        }
    }

    fn settings(
        &mut self,
        path: &str,
        of: Scope,
        numbers: &BTreeMap<String, i64>,
        choices: &BTreeMap<String, String>,
    ) -> Vec<Setting> {
        let mut settings: Vec<Setting> =
            numbers.iter().map(|(name, value)| self.setting(&format!("{path}.settings.{name}"), of, name, *value)).collect();
        // A numeric setting of the same name is an override and takes precedence.
        for (name, word) in choices.iter().filter(|(name, _)| !numbers.contains_key(*name)) {
            let path = format!("{path}.choices.{name}");
            let words = self.info.choices(name);
            match words.iter().position(|known| known.eq_ignore_ascii_case(word)) {
                Some(value) => settings.push(self.setting(&path, of, name, value as i64)),
                None if self.info.settings.iter().all(|setting| setting.name != name) => _ = self.setting(&path, of, name, 0),
                None if words.is_empty() => {
                    self.wrong(path, format!("{name} takes a number, not a name"), "put it in `settings`")
                }
                None => self.wrong(path, format!("{name} cannot be `{word}`"), did_you_mean(word, words.iter().copied())),
            }
        }
        settings
    }

    fn setting(&mut self, path: &str, of: Scope, name: &str, value: i64) -> Setting {
        match self.info.settings.iter().find(|setting| setting.name == name) {
            // Its value is checked when the plan opens.
            None if of == Scope::All && name == KEPT_BEHAVIOUR => {}
            None => {
                let hint = did_you_mean(name, self.info.settings.iter().map(|setting| setting.name));
                self.wrong(path, format!("{} has no setting `{name}`", self.info.id), hint);
            }
            Some(_) if of != Scope::All && self.info.scope(name) != of => {
                self.wrong(path, format!("{name} cannot be set here"), self.info.scope(name).place());
            }
            Some(setting) if !(setting.min..=setting.max).contains(&value) => {
                let hint = format!("{} to {}; the default is {}", setting.min, setting.max, setting.default);
                self.wrong(path, format!("{name} cannot be {value}"), hint);
            }
            Some(_) => {}
        }
        Setting { name: name.to_owned(), value }
    }

    fn mutant(&mut self, path: &str, id: &str) {
        if !self.info.mutants.iter().any(|mutant| mutant.id == id) {
            let hint = did_you_mean(id, self.info.mutants.iter().map(|mutant| mutant.id));
            self.wrong(path, format!("{} has no broken rule `{id}`", self.info.id), hint);
        }
    }

    fn network(&mut self, network: &text::Network) -> Network {
        let mut default = Channel::default();
        if let Some(delay) = network.delay {
            (default.delay_us_min, default.delay_us_max) = (delay.min.us, delay.max.us);
        }
        default.loss_ppm = network.loss.unwrap_or_default().ppm;
        default.duplicate_ppm = network.duplicate.unwrap_or_default().ppm;
        default.reorder_ppm = network.reorder.unwrap_or_default().ppm;
        default.reorder_us_max = network.reorder_by.unwrap_or_default().us;
        if default.reorder_ppm > 0 && default.reorder_us_max == 0 {
            self.wrong("plan.network.reorder", "reordering needs an extra delay", "set `reorder_by`, for example `20 ms`");
        }
        let rules = network.rules.iter().enumerate().map(|(i, rule)| self.rule(&format!("plan.network.rules[{i}]"), rule));
        Network { default, rules: rules.collect() }
    }

    fn rule(&mut self, path: &str, rule: &text::Rule) -> ChannelRule {
        let kind = rule.kind.as_deref().and_then(|name| self.message_kind(&format!("{path}.kind"), name));
        let select = Selector {
            from: self.nodes(&format!("{path}.from"), &rule.from),
            to: self.nodes(&format!("{path}.to"), &rule.to),
            class: rule.class.map(|class| match class {
                text::Class::Request => Class::Request,
                text::Class::Reply => Class::Reply,
                text::Class::OneWay => Class::OneWay,
            }),
            kind,
        };
        let set = ChannelPatch {
            delay_us: rule.delay.map(|delay| (delay.min.us, delay.max.us)),
            loss_ppm: rule.loss.map(|chance| chance.ppm),
            duplicate_ppm: rule.duplicate.map(|chance| chance.ppm),
            reorder_ppm: rule.reorder.map(|chance| chance.ppm),
            reorder_us_max: rule.reorder_by.map(|time| time.us),
        };
        if set == ChannelPatch::default() {
            self.wrong(path, "this rule changes nothing", "set `delay`, `loss`, `duplicate`, `reorder` or `reorder_by`");
        }
        ChannelRule { select, set }
    }

    fn message_kind(&mut self, path: &str, name: &str) -> Option<u8> {
        let found = self.info.messages.iter().position(|kind| kind.name.eq_ignore_ascii_case(name));
        if found.is_none() {
            let hint = did_you_mean(name, self.info.messages.iter().map(|kind| kind.name));
            self.wrong(path, format!("{} has no message `{name}`", self.info.id), hint);
        }
        found.map(|n| n as u8)
    }

    fn clock(&mut self, i: usize, clock: &text::Clock) -> Option<ClockPlan> {
        self.rate(&format!("plan.clocks[{i}].rate_ppm"), clock.rate_ppm);
        let node = self.node(&format!("plan.clocks[{i}].node"), &clock.node)?;
        Some(ClockPlan { node, wall_offset_us: clock.ahead.us, rate_ppm: clock.rate_ppm })
    }

    fn rate(&mut self, path: &str, ppm: i64) {
        if ppm <= -1_000_000 {
            self.wrong(path, "a clock cannot stop or run backward", "more than -1000000");
        }
        if ppm > 1_000_000_000 {
            self.wrong(path, "this clock rate is too high", "at most 1000000000");
        }
    }

    fn workload(&mut self, plan: &text::Plan) -> Workload {
        if self.cluster.clients == 0 && (plan.generator.is_some() || !plan.operations.is_empty()) {
            let path = if plan.generator.is_some() { "plan.generator" } else { "plan.operations" };
            self.wrong(path, "there is no client to send the request", "set plan.cluster.clients");
            return Workload::default();
        }
        let operations =
            plan.operations.iter().enumerate().flat_map(|(i, op)| self.planned_operations(i, op, plan.end)).collect();
        let generator = plan.generator.as_ref().map(|generator| self.generator(generator));
        Workload { operations, generator }
    }

    /// An operation of one client, or one of each.
    fn planned_operations(&mut self, i: usize, op: &text::PlannedOperation, end: text::Time) -> Vec<PlannedOperation> {
        let path = format!("plan.operations[{i}]");
        self.within(&format!("{path}.at"), op.at, end);
        let clients: Vec<NodeId> = if op.client.eq_ignore_ascii_case(text::EACH_CLIENT) {
            (0..self.cluster.clients).map(|n| self.cluster.client(n)).collect()
        } else {
            self.client(&format!("{path}.client"), &op.client).into_iter().collect()
        };
        let operation = self.operation(&path, &op.ask, op.of.as_deref());
        let planned = |client| Some(PlannedOperation { at_us: op.at.us, client, operation: operation.clone()? });
        clients.into_iter().filter_map(planned).collect()
    }

    fn operation(&mut self, path: &str, ask: &str, of: Option<&str>) -> Option<Operation> {
        let target = match of {
            Some(name) => Some(self.node(&format!("{path}.of"), name)?),
            None => None,
        };
        if target.is_some_and(|target| self.cluster.is_client(target)) {
            self.wrong(format!("{path}.of"), "a request must go to a server, not a client", names_of(&self.cluster));
        }
        match operation(ask, target, self.info) {
            Ok(operation) => Some(operation),
            Err(wrong) => {
                self.wrong(format!("{path}.ask"), wrong.message, wrong.hint);
                None
            }
        }
    }

    fn generator(&mut self, generator: &text::Generator) -> Generator {
        if generator.from >= generator.until {
            self.wrong("plan.generator.until", "the generator ends before it starts", format!("later than {}", generator.from));
        }
        if generator.every.min.us == 0 {
            self.wrong(
                "plan.generator.every",
                "the interval between operations must be above zero",
                "for example `20 ms to 60 ms`",
            );
        }
        if generator.keys == 0 {
            self.wrong("plan.generator.keys", "operations need a key", "at least 1");
        }
        if generator.mix.values().all(|weight| *weight == 0) {
            self.wrong("plan.generator.mix", "the mix contains no operations", "for example `mix = { put = 1 }`");
        }
        for verb in generator.mix.keys().filter(|verb| !self.info.verbs.contains(&verb.as_str())) {
            let hint = did_you_mean(verb, self.info.verbs.iter().copied());
            self.wrong.push(Diagnostic::at(
                format!("plan.generator.mix.{verb}"),
                format!("clients of {} do not support `{verb}`", self.info.id),
                hint,
            ));
        }
        Generator {
            start_us: generator.from.us,
            end_us: generator.until.us,
            every_us_min: generator.every.min.us,
            every_us_max: generator.every.max.us,
            keys: generator.keys,
            mix: generator.mix.iter().map(|(verb, weight)| (verb.clone(), *weight)).collect(),
        }
    }

    fn fault(&mut self, i: usize, fault: &text::Fault, end: text::Time) -> Option<PlannedAction> {
        self.within(&format!("plan.faults[{i}].at"), fault.at, end);
        let action = self.action(&format!("plan.faults[{i}].do"), &fault.action)?;
        Some(PlannedAction { at_us: fault.at.us, action })
    }

    fn within(&mut self, path: &str, at: text::Time, end: text::Time) {
        // An end of 0 has its own error.
        if at > end && end.us > 0 {
            self.wrong(path, format!("{at} is beyond the end of the run"), format!("at most {end}, or set a later `plan.end`"));
        }
    }

    // ---- actions

    fn action(&mut self, path: &str, action: &text::Action) -> Option<Action> {
        use text::Action as Text;
        let at = |name: &str| format!("{path}.{name}");
        Some(match action {
            Text::Crash(node) => Action::Crash(self.node(&at("crash"), node)?),
            Text::Restart(node) => Action::Restart { node: self.node(&at("restart"), node)?, empty: false },
            Text::RestartEmpty(node) => Action::Restart { node: self.node(&at("restart-empty"), node)?, empty: true },
            Text::Pause(node) => Action::Pause(self.node(&at("pause"), node)?),
            Text::Resume(node) => Action::Resume(self.node(&at("resume"), node)?),
            Text::Slow { node, service, queue } => {
                Action::Slow { node: self.node(&at("slow.node"), node)?, service_us: service.us, queue: *queue }
            }
            Text::Cut(cut) => Action::Cut(self.cut(&at("cut"), cut)?),
            Text::Heal(links) if links.is_empty() => Action::Heal(Vec::new()),
            Text::Heal(links) => Action::Heal(self.links(&at("heal"), links)?),
            Text::Channel(rule) => Action::Channel(self.rule(&at("channel"), rule)),
            Text::ResetChannels => Action::ResetChannels,
            Text::Clog { links, lasts } => Action::Clog { links: self.links(&at("clog.links"), links)?, for_us: lasts.us },
            Text::SwizzleClog { nodes, step, free } => self.swizzle(&at("swizzle-clog"), nodes, *step, free)?,
            Text::Hold(links) => Action::Hold(self.links(&at("hold"), links)?),
            Text::Release(links) => Action::Release(self.links(&at("release"), links)?),
            Text::Deliver(message) => {
                Action::Message { message: self.message(&at("deliver"), message)?, act: MessageAct::Deliver }
            }
            Text::Drop(message) => Action::Message { message: self.message(&at("drop"), message)?, act: MessageAct::Drop },
            Text::Duplicate(message) => {
                Action::Message { message: self.message(&at("duplicate"), message)?, act: MessageAct::Duplicate }
            }
            Text::Delay { message, by } => {
                Action::Message { message: self.message(&at("delay.message"), message)?, act: MessageAct::Delay(by.us) }
            }
            Text::Swap(one, other) => Action::Message {
                message: self.message(&at("swap[0]"), one)?,
                act: MessageAct::Swap(self.message(&at("swap[1]"), other)?),
            },
            Text::ClockJump { node, by } => {
                Action::Clock { node: self.node(&at("clock-jump.node"), node)?, act: ClockAct::Jump(by.us) }
            }
            Text::ClockRate { node, ppm } => {
                self.rate(&at("clock-rate.ppm"), *ppm);
                Action::Clock { node: self.node(&at("clock-rate.node"), node)?, act: ClockAct::Rate(*ppm) }
            }
            Text::Disk { node, act } => Action::Disk { node: self.node(&at("disk.node"), node)?, act: disk_act(*act) },
            Text::Request { client, ask, of } => Action::Request {
                client: self.client(&at("request.client"), client)?,
                operation: self.operation(&at("request"), ask, of.as_deref())?,
            },
            Text::Choose(item) => Action::Choose(self.item(&at("choose"), item)?),
        })
    }

    fn cut(&mut self, path: &str, cut: &text::Cut) -> Option<Cut> {
        let at = |name: &str| format!("{path}.{name}");
        Some(match cut {
            text::Cut::Islands(islands) => {
                let path = at("islands");
                if islands.is_empty() {
                    self.wrong(
                        &path,
                        "a partition needs at least one group of nodes",
                        "for example `islands = [[\"S1\", \"S2\"]]`",
                    );
                }
                let islands: Vec<Vec<NodeId>> =
                    islands.iter().enumerate().map(|(i, island)| self.nodes(&format!("{path}[{i}]"), island)).collect();
                self.once(&path, &islands.concat());
                Cut::Islands(islands)
            }
            text::Cut::Bridge { bridge, left, right } => {
                let bridge = self.node(&at("bridge.bridge"), bridge)?;
                let (left, right) = (self.some_nodes(&at("bridge.left"), left), self.some_nodes(&at("bridge.right"), right));
                self.once(&at("bridge"), &[&[bridge], &left[..], &right[..]].concat());
                Cut::Bridge { bridge, left, right }
            }
            text::Cut::Ring(nodes) => {
                let nodes = self.some_nodes(&at("ring"), nodes);
                self.once(&at("ring"), &nodes);
                Cut::Ring(nodes)
            }
            text::Cut::OneWay { from, to } => {
                Cut::OneWay { from: self.some_nodes(&at("one-way.from"), from), to: self.some_nodes(&at("one-way.to"), to) }
            }
            text::Cut::Isolate(node) => Cut::Isolate(self.node(&at("isolate"), node)?),
            text::Cut::Links(links) => Cut::Links(self.links(&at("links"), links)?),
        })
    }

    fn swizzle(&mut self, path: &str, nodes: &[String], step: text::Time, free: &[String]) -> Option<Action> {
        let before = self.wrong.len();
        let nodes = self.some_nodes(&format!("{path}.nodes"), nodes);
        let free = self.nodes(&format!("{path}.free"), free);
        self.once(&format!("{path}.nodes"), &nodes);
        self.once(&format!("{path}.free"), &free);
        let order: Option<Vec<u16>> =
            free.iter().map(|node| nodes.iter().position(|other| other == node).map(|at| at as u16)).collect();
        let order = order.filter(|order| order.len() == nodes.len());
        if order.is_none() && self.wrong.len() == before && self.knows_names {
            self.wrong(format!("{path}.free"), "`free` and `nodes` list different nodes", "name every node of `nodes` once");
        }
        Some(Action::SwizzleClog { nodes, step_us: step.us, free_order: order? })
    }

    /// `timer election of S2`, `message 3 from S1 to S2`, `write 2 of S1`
    fn item(&mut self, path: &str, item: &str) -> Option<EventId> {
        let words: Vec<&str> = item.split_whitespace().collect();
        match words[..] {
            ["timer", ..] if item.contains(" of ") => {
                let (timer, node) = item.trim().strip_prefix("timer")?.rsplit_once(" of ")?;
                let node = self.node(path, node)?;
                let same = |a: &str, b: &str| a.replace(['-', ' '], "").eq_ignore_ascii_case(&b.replace(['-', ' '], ""));
                match self.info.timers.iter().position(|known| same(known, timer.trim())) {
                    Some(number) => Some(EventId::new(Place::of_node(PlaceKind::Timer, node), number as u32)),
                    None => {
                        let hint = did_you_mean(timer.trim(), self.info.timers.iter().copied());
                        self.wrong(path, format!("{} has no timer `{}`", self.info.id, timer.trim()), hint);
                        None
                    }
                }
            }
            ["write", number, "of", ..] => {
                let node = self.node(path, item.rsplit_once(" of ")?.1)?;
                Some(EventId::new(Place::of_node(PlaceKind::Disk, node), self.ordinal(path, number)?))
            }
            [id] if id.contains('#') => self.message(path, id),
            ["message", ..] => self.message(path, item),
            _ => {
                let hint = "write `timer election of S2`, `message 3 from S1 to S2` or `write 2 of S1`";
                self.wrong(path, format!("`{item}` is not a timer, message or write"), hint);
                None
            }
        }
    }

    /// `message 3 from S1 to S2`, counted from 1, or an event id
    fn message(&mut self, path: &str, message: &str) -> Option<EventId> {
        if let Some(id) = message.parse().ok().and_then(EventId::some) {
            return Some(id);
        }
        let parts = message.trim().strip_prefix("message ").and_then(|rest| {
            let (number, rest) = rest.split_once(" from ")?;
            let (from, to) = rest.split_once(" to ")?;
            Some((number.trim(), from, to))
        });
        let Some((number, from, to)) = parts else {
            self.wrong(
                path,
                format!("`{message}` does not identify a message"),
                "write `message 3 from S1 to S2`, counted from 1 on that link",
            );
            return None;
        };
        let (from, to) = (self.node(path, from)?, self.node(path, to)?);
        Some(EventId::new(Place::of_link(PlaceKind::Link, from, to), self.ordinal(path, number)?))
    }

    fn ordinal(&mut self, path: &str, number: &str) -> Option<u32> {
        let found = number.parse::<u32>().ok().and_then(|number| number.checked_sub(1));
        if found.is_none() {
            self.wrong(path, format!("`{number}` is not a valid position"), "positions start at 1");
        }
        found
    }

    // ---- names

    fn node(&mut self, path: &str, name: &str) -> Option<NodeId> {
        let found = self.cluster.node(name).or_else(|| {
            let role = self.roles.iter().find(|(role, _)| role.eq_ignore_ascii_case(name.trim()));
            role.map(|(_, node)| *node)
        });
        if found.is_none() && self.knows_names {
            let is_role = self.info.roles.iter().any(|role| role.name().eq_ignore_ascii_case(name.trim()));
            if path.starts_with("plan.nodes") {
                let hint = format!("this list gives nodes their names and settings; {}", names_of(&self.cluster));
                self.wrong(path, format!("`{name}` is not the number of a node"), hint);
                self.knows_names = false;
                return None;
            }
            let hint = if is_role && path.starts_with("plan") {
                format!("only a step can name a node by its role; {}", names_of(&self.cluster))
            } else if self.roles.is_empty() {
                names_of(&self.cluster)
            } else {
                format!("{}; a node's current role also works", names_of(&self.cluster))
            };
            self.wrong(path, format!("no node is named `{name}`"), hint);
        }
        found
    }

    fn client(&mut self, path: &str, name: &str) -> Option<NodeId> {
        let node = self.node(path, name)?;
        if self.cluster.is_client(node) {
            return Some(node);
        }
        self.wrong(path, format!("{name} is not a client"), names_of(&self.cluster));
        None
    }

    fn nodes(&mut self, path: &str, names: &[String]) -> Vec<NodeId> {
        names.iter().enumerate().filter_map(|(i, name)| self.node(&format!("{path}[{i}]"), name)).collect()
    }

    fn some_nodes(&mut self, path: &str, names: &[String]) -> Vec<NodeId> {
        if names.is_empty() {
            self.wrong(path, "the list of nodes is empty", names_of(&self.cluster));
        }
        self.nodes(path, names)
    }

    fn once(&mut self, path: &str, nodes: &[NodeId]) {
        let again = (1..nodes.len()).find(|at| nodes[..*at].contains(&nodes[*at]));
        if let Some(at) = again {
            self.wrong(path, format!("{} is listed twice", self.cluster.name(nodes[at])), "name each node once");
        }
    }

    /// `S1 -> S2`, `S1 <-> S2, S3`, `all -> S1`
    fn links(&mut self, path: &str, texts: &[String]) -> Option<Vec<(NodeId, NodeId)>> {
        if texts.is_empty() {
            self.wrong(path, "the list of links is empty", "for example `S1 -> S2`, `S1 <-> S2, S3` or `all -> S1`");
            return None;
        }
        let mut links = Vec::new();
        for (i, text) in texts.iter().enumerate() {
            let path = format!("{path}[{i}]");
            let (both, sides) = match text.split_once("<->") {
                Some(sides) => (true, Some(sides)),
                None => (false, text.split_once("->")),
            };
            let Some((from, to)) = sides else {
                self.wrong(path, format!("`{text}` is not a link"), "for example `S1 -> S2`, `S1 <-> S2, S3` or `all -> S1`");
                continue;
            };
            let (from, to) = (self.side(&path, from), self.side(&path, to));
            let pairs = from.iter().flat_map(|a| to.iter().map(move |b| (*a, *b))).filter(|(a, b)| a != b);
            for (a, b) in pairs {
                links.push((a, b));
                if both {
                    links.push((b, a));
                }
            }
        }
        links.sort();
        links.dedup();
        if links.is_empty() && self.wrong.is_empty() && self.knows_names {
            self.wrong(path, "this selects no links", "a node has no link to itself");
        }
        (!links.is_empty()).then_some(links)
    }

    fn side(&mut self, path: &str, names: &str) -> Vec<NodeId> {
        let all = |from: u16, count: u16| (from..from + count).map(NodeId).collect();
        match names.trim() {
            "all" => all(0, self.cluster.servers + self.cluster.clients),
            "servers" => all(0, self.cluster.servers),
            "clients" => all(self.cluster.servers, self.cluster.clients),
            names => names.split(',').filter_map(|name| self.node(path, name)).collect(),
        }
    }

    // ---- the lesson

    fn lesson(&mut self, scenario: &text::Scenario, plan: &Plan) -> Lesson {
        let end = scenario.plan.end;
        let view = self.info.views.iter().find(|view| scenario.view.is_empty() || view.eq_ignore_ascii_case(&scenario.view));
        if view.is_none() {
            let hint = did_you_mean(&scenario.view, self.info.views.iter().copied());
            self.wrong("view", format!("{} has no view `{}`", self.info.id, scenario.view), hint);
        }
        self.within("start_at", scenario.start_at, scenario.plan.end);
        let steps = scenario.steps.iter().enumerate().filter_map(|(i, step)| self.step(i, step)).collect();
        let goal = if scenario.goal.is_empty() { None } else { self.predicate("goal", &scenario.goal) };
        for (i, property) in scenario.plays_on.iter().enumerate() {
            if !self.info.properties.contains(&property.as_str()) {
                let hint = did_you_mean(property, self.info.properties.iter().copied());
                self.wrong(format!("plays_on[{i}]"), format!("{} has no property `{property}`", self.info.id), hint);
            }
        }
        let prediction = scenario.prediction.as_ref().map(|prediction| self.prediction(prediction));
        let expect = self.expectations("expect", &scenario.expect, end);
        let twin = scenario.twin.as_ref().map(|twin| self.twin(twin, plan, end));
        Lesson {
            id: scenario.id.clone(),
            system: scenario.system.clone(),
            title: scenario.title.clone(),
            question: scenario.question.clone(),
            about: scenario.about.clone(),
            looks_for: scenario.looks_for.clone(),
            level: scenario.level,
            minutes: scenario.minutes,
            view: view.copied().unwrap_or_default().to_owned(),
            pace_us_per_ms: scenario.pace.us_per_ms(),
            start_us: scenario.start_at.us,
            end_us: scenario.plan.end.us,
            steps,
            goal: goal.unwrap_or(Predicate::Time { at_us: end.us }),
            plays_on: scenario.plays_on.clone(),
            prediction,
            happened: scenario.happened.clone(),
            next: scenario.next.clone(),
            sources: scenario.sources.clone(),
            expect,
            twin,
            other_rules: false,
        }
    }

    fn step(&mut self, i: usize, step: &text::Step) -> Option<LessonStep> {
        let path = format!("steps[{i}]");
        if step.text.trim().is_empty() {
            self.wrong(format!("{path}.text"), "the step has no text", "write what to do, for example `Crash the leader`");
        }
        if let Some(action) = &step.action {
            // Roles are filled when the button is pressed; here any node may stand for them.
            let roles: Vec<(&str, NodeId)> = self.info.roles.iter().map(|role| (role.name(), NodeId(0))).collect();
            let mut inner = Compiler { roles: &roles, knows_names: self.knows_names, ..Compiler::new(self.cluster, self.info) };
            inner.action(&format!("{path}.do"), action);
            self.wrong.append(&mut inner.wrong);
        }
        let until = self.predicate(&format!("{path}.until"), &step.until)?;
        Some(LessonStep { text: step.text.clone(), action: step.action.clone(), until })
    }

    fn prediction(&mut self, prediction: &text::Prediction) -> Prediction {
        let answers = prediction.answers.len();
        if answers < 2 {
            self.wrong("prediction.answers", format!("the prediction has {answers} answers"), "give at least two");
        }
        if !(1..=answers).contains(&(prediction.right as usize)) {
            self.wrong("prediction.right", format!("there is no answer {}", prediction.right), format!("1 to {answers}"));
        }
        let right = prediction.right.saturating_sub(1);
        Prediction { question: prediction.question.clone(), answers: prediction.answers.clone(), right }
    }

    fn expectations(&mut self, path: &str, texts: &[text::Expect], end: text::Time) -> Vec<Expectation> {
        let expectation = |(i, expect): (usize, &text::Expect)| {
            let path = format!("{path}[{i}]");
            let when = self.when(&format!("{path}.when"), &expect.when, end);
            let that = self.predicate(&format!("{path}.that"), &expect.that);
            let why = if expect.why.is_empty() { format!("expectation {}", i + 1) } else { expect.why.clone() };
            Some(Expectation { when: when?, that: that?, why })
        };
        texts.iter().enumerate().filter_map(expectation).collect()
    }

    fn when(&mut self, path: &str, when: &str, end: text::Time) -> Option<When> {
        if when.is_empty() || when.trim().eq_ignore_ascii_case("end") {
            return Some(When::End);
        }
        if let Ok(time) = when.parse::<text::Time>() {
            self.within(path, time, end);
            return Some(When::At(time.us));
        }
        if when.chars().all(|c| c.is_ascii_digit() || c == '.') {
            self.wrong(path, format!("the time `{when}` has no unit"), format!("for example `{when} s` or `{when} ms`"));
            return None;
        }
        self.predicate(path, when).map(When::First)
    }

    fn twin(&mut self, twin: &text::Twin, plan: &Plan, end: text::Time) -> Twin {
        let mutants = plan.all_mutants();
        // A misspelled rule in the plan has its own error.
        let all_exist = mutants.iter().all(|id| self.info.mutants.iter().any(|known| known.id == id));
        for (i, id) in twin.without.iter().enumerate().filter(|(_, id)| all_exist && !mutants.contains(id)) {
            let hint = did_you_mean(id, mutants.iter().map(String::as_str));
            self.wrong(format!("twin.without[{i}]"), format!("`{id}` is not listed in plan.mutants"), hint);
        }
        if mutants.is_empty() {
            self.wrong("twin", "a twin needs a broken rule to switch off", "name one in plan.mutants");
        }
        let without = if twin.without.is_empty() { mutants } else { twin.without.clone() };
        Twin { without, expect: self.expectations("twin.expect", &twin.expect, end) }
    }

    fn predicate(&mut self, path: &str, text: &str) -> Option<Predicate> {
        if !self.knows_names {
            return None;
        }
        let parsed = predicate::parse_with(text, self.cluster, Some(self.info));
        if !self.has_second && parsed.as_ref().is_ok_and(Predicate::needs_second) {
            self.wrong(path, "this scenario has no second run", "add `[plan.second]`, or remove `second`");
        }
        let in_place = |mut wrong: Diagnostic| {
            wrong.place.path = path.to_owned();
            self.wrong.push(wrong);
        };
        parsed.map_err(|wrong| wrong.into_iter().for_each(in_place)).ok()
    }
}

fn disk(disk: &text::Disk) -> DiskSettings {
    let default = DiskSettings::default();
    let (fsync_us_min, fsync_us_max) =
        disk.fsync.map_or((default.fsync_us_min, default.fsync_us_max), |fsync| (fsync.min.us, fsync.max.us));
    DiskSettings {
        fsync_us_min,
        fsync_us_max,
        lose_unsynced_ppm: disk.lose_unsynced.map_or(default.lose_unsynced_ppm, |chance| chance.ppm),
        torn_tail_ppm: disk.torn_tail.map_or(default.torn_tail_ppm, |chance| chance.ppm),
    }
}

fn disk_act(act: text::DiskAct) -> DiskAct {
    match act {
        text::DiskAct::Fsync(span) => DiskAct::Fsync(span.min.us, span.max.us),
        text::DiskAct::LoseUnsynced(chance) => DiskAct::LoseUnsynced(chance.ppm),
        text::DiskAct::TornTail(chance) => DiskAct::TornTail(chance.ppm),
        text::DiskAct::Corrupt(record) => DiskAct::Corrupt(record),
        text::DiskAct::Misdirect(record) => DiskAct::Misdirect(record),
        text::DiskAct::Full(full) => DiskAct::Full(full),
    }
}
