//! Compiles a scenario's plan: cluster, settings, network, clocks, disks, workload and faults.

use super::{Compiler, operation};
use crate::diagnostic::did_you_mean;
use crate::predicate::names_of;
use crate::schema as text;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::design::NO_DESIGN;
use netsplit_contract::inspect::{Scope, SystemInfo};
use netsplit_node::Class;
use netsplit_scenario_syntax::schema::Table;
use netsplit_sim::naming::{NAME_MAX, NodeNames};
use netsplit_sim::pair::SecondRun;
use netsplit_sim::plan::{
    COMMON_SWITCHES, Channel, ChannelPatch, ChannelRule, ClockPlan, Cluster, DiskSettings, Generator, KEPT_BEHAVIOUR, Network,
    NodePlan, Operation, PairPlan, Plan, PlannedAction, PlannedOperation, Selector, Setting, Workload,
};
use netsplit_toolkit as toolkit;

impl Compiler<'_> {
    /// `None` after an error that leaves the nodes unknown.
    pub(super) fn plan(&mut self, system: &str, plan: &text::Plan) -> Option<Plan> {
        let settings = self.settings("plan", Scope::All, &plan.settings, &plan.choices);
        let second = plan.second.as_ref().map(|second| self.in_run(RunSide::Second, |own| own.second(second, &settings)));
        let design = plan.design.clone().map(|design| design.0);
        let bare = Plan { settings, second, design, ..Plan::new(system, 0, plan.seed) };
        let cluster = self.size(plan.cluster, &bare)?;
        if plan.end.us == 0 {
            self.error("plan.end", "the run must be longer than 0 s", "for example `10 s`");
        }
        let named = self.named_plan(Plan { cluster, second: None, ..bare.clone() }, plan);
        for (i, id) in plan.mutants.iter().enumerate() {
            self.mutant(&format!("plan.mutants[{i}]"), id);
        }
        let network = self.network(&plan.network);
        let clocks = plan.clocks.iter().enumerate().filter_map(|(i, clock)| self.clock(i, clock)).collect();
        let workload = self.workload(plan);
        let faults = self.faults("plan", &plan.faults, plan.end);
        let Plan { second, design, .. } = bare;
        Some(Plan {
            mutants: plan.mutants.clone(),
            network,
            clocks,
            disk: disk(&plan.disk),
            workload,
            faults,
            second,
            design,
            ..named
        })
    }

    fn second(&mut self, second: &text::Second, first: &[Setting]) -> SecondRun {
        self.has_second = true;
        let own = self.settings("plan.second", Scope::All, &second.settings, &second.choices);
        for (i, id) in second.mutants.iter().enumerate() {
            self.mutant(&format!("plan.second.mutants[{i}]"), id);
        }
        let system = self.systems.differ().then(|| self.info.id.to_owned());
        let inherited = first.iter().filter(|setting| system.is_none() && own.iter().all(|own| own.name != setting.name));
        SecondRun { settings: inherited.chain(&own).cloned().collect(), mutants: second.mutants.clone(), system, behaviour: None }
    }

    /// Adds the overrides to the first run's cluster, settings and design. Also names the nodes for the rest of the compilation.
    fn named_plan(&mut self, mut named: Plan, plan: &text::Plan) -> Plan {
        if named.design.is_some() && self.systems.differ() && toolkit::open(&named).is_err_and(|error| error.code == NO_DESIGN) {
            // The design is for the second run.
            named.design = None;
        }
        // An override names its node by number, or as the system does without any override.
        let by_number = plan.nodes.iter().all(|own| named.cluster.node(&own.node).is_some());
        self.cluster = if by_number { named.cluster.into() } else { toolkit::naming(&named).0 };
        for (i, own) in plan.nodes.iter().enumerate() {
            let path = format!("plan.nodes[{i}]");
            let settings = self.settings(&path, Scope::Node, &own.settings, &own.choices);
            let Some(node) = self.node(&format!("{path}.node"), &own.node) else { continue };
            named.nodes.push(NodePlan { node, name: own.name.clone(), settings });
        }
        self.name_nodes(&named, plan);
        self.check_override_names(&plan.nodes, &named.nodes);
        if plan.design.as_ref().is_some_and(|design| design.0.starts_with(r#"{"logs":"#)) {
            // An entry that had only a log has nothing left.
            named.nodes.retain(|own| own.name.is_some() || !own.settings.is_empty());
        }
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

    /// Refuses an override by a name that the settings of the overrides take from that node.
    fn check_override_names(&mut self, written: &[text::Node], compiled: &[NodePlan]) {
        for (i, (own, compiled)) in written.iter().zip(compiled).enumerate() {
            if self.knows_names && own.name.is_none() && self.cluster.node(&own.node) != Some(compiled.node) {
                let hint = format!("these settings rename it, so write `{}`", Cluster::name(&self.cluster, compiled.node));
                self.error(format!("plan.nodes[{i}].node"), format!("`{}` is not the number of a node", own.node), hint);
            }
        }
    }

    pub(super) fn settings(&mut self, path: &str, of: Scope, numbers: &Table<i64>, choices: &Table<String>) -> Vec<Setting> {
        let mut settings: Vec<Setting> =
            numbers.iter().map(|(name, value)| self.setting(&format!("{path}.settings.{name}"), of, name, *value)).collect();
        // A numeric setting of the same name is an override and takes precedence.
        for (name, word) in choices.iter().filter(|(name, _)| !numbers.contains_key(*name)) {
            let path = format!("{path}.choices.{name}");
            let words = self.info.choices(name);
            match words.iter().position(|known| known.eq_ignore_ascii_case(toolkit::listed_choice(word))) {
                Some(value) => settings.push(self.setting(&path, of, name, value as i64)),
                None if self.info.settings.iter().all(|setting| setting.name != name) => _ = self.setting(&path, of, name, 0),
                None if words.is_empty() => {
                    self.error(path, format!("{name} takes a number, not a name"), "put a number in `settings`")
                }
                None => self.error(path, format!("{name} cannot be `{word}`"), did_you_mean(word, words.iter().copied())),
            }
        }
        settings
    }

    fn setting(&mut self, path: &str, of: Scope, name: &str, value: i64) -> Setting {
        match self.info.settings.iter().find(|setting| setting.name == name) {
            // Its value is checked when the plan opens.
            None if of == Scope::All && (name == KEPT_BEHAVIOUR || COMMON_SWITCHES.contains(&name)) => {}
            None => {
                let hint = did_you_mean(name, self.info.settings.iter().map(|setting| setting.name));
                self.error(path, format!("{} has no setting `{name}`", self.info.id), hint);
            }
            Some(_) if of != Scope::All && self.info.scope(name) != of => {
                self.error(path, format!("{name} cannot be set here"), self.info.scope(name).place());
            }
            Some(setting) if !(setting.min..=setting.max).contains(&value) => {
                let hint = format!("{} to {}; the default is {}", setting.min, setting.max, setting.default);
                self.error(path, format!("{name} cannot be {value}"), hint);
            }
            Some(_) => {}
        }
        Setting { name: name.to_owned(), value }
    }

    pub(super) fn mutant(&mut self, path: &str, id: &str) {
        if !self.info.mutants.iter().any(|mutant| mutant.id == id) {
            let hint = did_you_mean(id, self.info.mutants.iter().map(|mutant| mutant.id));
            self.error(path, format!("{} has no broken rule `{id}`", self.info.id), hint);
        }
    }

    pub(super) fn network(&mut self, network: &text::Network) -> Network {
        let mut default = Channel::default();
        if let Some(delay) = network.delay {
            (default.delay_us_min, default.delay_us_max) = (delay.min.us, delay.max.us);
        }
        default.loss_ppm = network.loss.unwrap_or_default().ppm;
        default.duplicate_ppm = network.duplicate.unwrap_or_default().ppm;
        default.reorder_ppm = network.reorder.unwrap_or_default().ppm;
        default.reorder_us_max = network.reorder_by.unwrap_or_default().us;
        if default.reorder_ppm > 0 && default.reorder_us_max == 0 {
            self.error("plan.network.reorder", "reordering needs an extra delay", "set `reorder_by`, for example `20 ms`");
        }
        let rules = network.rules.iter().enumerate().map(|(i, rule)| self.rule(&format!("plan.network.rules[{i}]"), rule));
        Network { default, rules: rules.collect() }
    }

    pub(super) fn rule(&mut self, path: &str, rule: &text::Rule) -> ChannelRule {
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
            self.error(path, "this rule changes nothing", "set `delay`, `loss`, `duplicate`, `reorder` or `reorder_by`");
        }
        ChannelRule { select, set }
    }

    fn message_kind(&mut self, path: &str, name: &str) -> Option<u8> {
        let found = self.systems.kinds().find(|(_, kind)| kind.name.eq_ignore_ascii_case(name));
        if found.is_none() {
            let hint = did_you_mean(name, self.systems.kinds().map(|(_, kind)| kind.name));
            self.error(path, format!("{} has no message `{name}`", self.systems.either()), hint);
        }
        found.map(|(n, _)| n)
    }

    fn clock(&mut self, i: usize, clock: &text::Clock) -> Option<ClockPlan> {
        self.bounds().rate(&format!("plan.clocks[{i}].rate_ppm"), clock.rate_ppm);
        let node = self.node(&format!("plan.clocks[{i}].node"), &clock.node)?;
        Some(ClockPlan { node, wall_offset_us: clock.ahead.us, rate_ppm: clock.rate_ppm })
    }

    pub(super) fn workload(&mut self, plan: &text::Plan) -> Workload {
        if self.cluster.clients == 0 && (plan.generator.is_some() || !plan.operations.is_empty()) {
            let path = if plan.generator.is_some() { "plan.generator" } else { "plan.operations" };
            self.error(path, "there is no client to send the request", "set plan.cluster.clients");
            return Workload::default();
        }
        let operations =
            plan.operations.iter().enumerate().flat_map(|(i, op)| self.planned_operations(i, op, plan.end)).collect();
        let generator = plan.generator.as_ref().map(|generator| self.generator(generator));
        Workload { operations, generator }
    }

    /// Compiles a scripted operation for one client, or for each client.
    fn planned_operations(&mut self, i: usize, op: &text::PlannedOperation, end: text::Time) -> Vec<PlannedOperation> {
        let path = format!("plan.operations[{i}]");
        self.bounds().within(&format!("{path}.at"), op.at, end);
        let clients: Vec<NodeId> = if op.client.eq_ignore_ascii_case(text::EACH_CLIENT) {
            (0..self.cluster.clients).map(|n| self.cluster.client(n)).collect()
        } else {
            self.client(&format!("{path}.client"), &op.client).into_iter().collect()
        };
        let operation = self.operation(&path, &op.ask, op.of.as_deref());
        let planned = |client| Some(PlannedOperation { at_us: op.at.us, client, operation: operation.clone()? });
        clients.into_iter().filter_map(planned).collect()
    }

    pub(super) fn operation(&mut self, path: &str, ask: &str, of: Option<&str>) -> Option<Operation> {
        let target = match of {
            Some(name) => Some(self.node(&format!("{path}.of"), name)?),
            None => None,
        };
        if target.is_some_and(|target| self.cluster.is_client(target)) {
            self.error(format!("{path}.of"), "a request must go to a server, not a client", names_of(&self.cluster));
        }
        match operation(ask, target, self.info)
            .or_else(|error| with_spaced_name(ask, target, &self.cluster, self.info).ok_or(error))
        {
            Ok(operation) => Some(operation),
            Err(error) => {
                self.error(format!("{path}.ask"), error.message, error.hint);
                None
            }
        }
    }

    fn generator(&mut self, generator: &text::Generator) -> Generator {
        if generator.from >= generator.until {
            self.error("plan.generator.until", "the generator ends before it starts", format!("later than {}", generator.from));
        }
        if generator.every.min.us == 0 {
            self.error(
                "plan.generator.every",
                "the interval between operations must be above zero",
                "for example `20 ms to 60 ms`",
            );
        }
        if generator.keys == 0 {
            self.error("plan.generator.keys", "operations need a key", "at least 1");
        }
        if generator.mix.values().all(|weight| *weight == 0) {
            self.error("plan.generator.mix", "the mix contains no operations", "for example `mix = { put = 1 }`");
        }
        let info = self.info;
        for verb in generator.mix.keys().filter(|verb| !info.verbs.contains(&verb.as_str())) {
            let hint = did_you_mean(verb, info.verbs.iter().copied());
            self.error(format!("plan.generator.mix.{verb}"), format!("clients of {} do not support `{verb}`", info.id), hint);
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

    /// Compiles the list `faults` of the table at `path`.
    pub(super) fn faults(&mut self, path: &str, faults: &[text::Fault], end: text::Time) -> Vec<PlannedAction> {
        let fault = |(i, fault): (usize, &text::Fault)| {
            self.bounds().within(&format!("{path}.faults[{i}].at"), fault.at, end);
            let action = self.action(&format!("{path}.faults[{i}].do"), &fault.action)?;
            Some(PlannedAction { at_us: fault.at.us, action })
        };
        faults.iter().enumerate().filter_map(fault).collect()
    }
}

pub(super) fn disk(disk: &text::Disk) -> DiskSettings {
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

/// An operation whose key is a node's name of several words: `weigh Cape Town 0`.
fn with_spaced_name(ask: &str, target: Option<NodeId>, cluster: &NodeNames, info: &SystemInfo) -> Option<Operation> {
    let words: Vec<&str> = ask.split_whitespace().collect();
    let end = (3..=words.len().min(NAME_MAX)).rfind(|end| cluster.node(&words[1..*end].join(" ")).is_some())?;
    let without_name = format!("{} name {}", words[0], words[end..].join(" "));
    Some(Operation { key: words[1..end].join(" "), ..operation(&without_name, target, info).ok()? })
}
