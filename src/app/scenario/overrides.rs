//! The changes that a program makes to a scenario's plan before it opens it: size, settings and broken rules.
//!
//! As on the command line, a name that starts with `second.` belongs to the second run of a pair.

use super::diagnostic::{Diagnostic, did_you_mean};
use super::toml::parse_setting;
use netsplit_base::RunSide;
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::validate::MAX_NODES;
use netsplit_sim::plan::{Cluster, Plan};
use netsplit_sim::resize::resized;
use netsplit_toolkit::{self as toolkit, playground};

/// Changes to a plan. The default changes nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Overrides {
    pub servers: Option<u16>,
    pub clients: Option<u16>,
    /// Names with their values as text, such as `3`, `true`, `5 s` or `weighted`.
    pub settings: Vec<(String, String)>,
    /// The ids of further broken rules.
    pub mutants: Vec<String>,
    /// The ids of the plan's broken rules that are made correct.
    pub fixed: Vec<String>,
}

impl Overrides {
    /// The changed plan. Ranges and combinations are checked when it opens.
    pub fn apply(&self, mut plan: Plan) -> Result<Plan, Diagnostic> {
        plan = self.resize(plan)?;
        self.set_all(&mut plan)?;
        let changes_setup = self.servers.is_some() || self.clients.is_some() || !self.settings.is_empty();
        if changes_setup
            && plan.is_playground()
            && let Some(setup) = toolkit::playground_of(&plan.system).setup
        {
            (setup.adjust)(&mut plan);
            // The adjustment may change settings, but the caller's values win.
            self.set_all(&mut plan)?;
        }
        for id in &self.fixed {
            fix_rule(&mut plan, id)?;
        }
        for id in &self.mutants {
            break_rule(&mut plan, id)?;
        }
        let plan = toolkit::sized(plan);
        if self.servers.is_some_and(|servers| servers != plan.cluster.servers) {
            let message = format!("the settings and the design of this plan call for {} servers", plan.cluster.servers);
            return Err(Diagnostic::at("servers", message, "leave out `servers`"));
        }
        Ok(plan)
    }

    fn resize(&self, plan: Plan) -> Result<Plan, Diagnostic> {
        let servers = self.servers.unwrap_or(plan.cluster.servers);
        let clients = self.clients.unwrap_or(plan.cluster.clients);
        let cluster = Cluster { servers, clients };
        if cluster == plan.cluster {
            return Ok(plan);
        }
        if servers == 0 || cluster.nodes() > MAX_NODES {
            let message = format!("a cluster cannot have {servers} servers and {clients} clients");
            return Err(Diagnostic::at("servers", message, format!("it needs a server, and has at most {MAX_NODES} nodes")));
        }
        Ok(resized(&plan, cluster))
    }

    fn set_all(&self, plan: &mut Plan) -> Result<(), Diagnostic> {
        for (written, text) in &self.settings {
            let (which, name) = run_and_name(written);
            let value = setting_value(system_of(plan, which, "settings")?, name, text)?;
            match &mut plan.second {
                Some(second) if which == RunSide::Second => playground::set_in(&mut second.settings, name, value),
                _ => playground::set(plan, name, value),
            }
        }
        Ok(())
    }

    /// Whether this setting or broken rule is among the changes, for either run.
    pub fn names(&self, name: &str) -> bool {
        let settings = self.settings.iter().map(|(written, _)| written);
        settings.chain(&self.mutants).any(|written| run_and_name(written).1 == name)
    }
}

fn run_and_name(written: &str) -> (RunSide, &str) {
    match written.strip_prefix("second.") {
        Some(name) => (RunSide::Second, name),
        None => (RunSide::First, written),
    }
}

fn system_of(plan: &Plan, which: RunSide, path: &str) -> Result<&'static SystemInfo, Diagnostic> {
    if !plan.runs().contains(&which) {
        return Err(Diagnostic::at(path, "this plan has no second run", "leave out `second.`"));
    }
    let system = plan.alone(which).system;
    toolkit::info(&system).ok_or_else(|| Diagnostic::at(path, format!("unknown system `{system}`"), ""))
}

fn setting_value(info: &SystemInfo, name: &str, text: &str) -> Result<i64, Diagnostic> {
    let Some(setting) = info.settings.iter().find(|setting| setting.name == name) else {
        let in_microseconds = format!("{name}_us");
        let known = info.settings.iter().map(|setting| setting.name);
        let meant = if known.clone().any(|known| known == in_microseconds) { &in_microseconds } else { name };
        return Err(Diagnostic::at("settings", format!("{} has no setting `{name}`", info.id), did_you_mean(meant, known)));
    };
    let choices = info.choices(name);
    if let Some(index) = choices.iter().position(|choice| choice.eq_ignore_ascii_case(toolkit::listed_choice(text))) {
        return Ok(index as i64);
    }
    if let Some(value) = parse_setting(name, text)
        && (setting.min..=setting.max).contains(&value)
    {
        return Ok(value);
    }
    let hint = match choices {
        [] => format!("it ranges from {} to {}", setting.min, setting.max),
        _ => did_you_mean(text, choices.iter().copied()),
    };
    Err(Diagnostic::at("settings", format!("`{name}` cannot be `{text}`"), hint))
}

fn break_rule(plan: &mut Plan, written: &str) -> Result<(), Diagnostic> {
    let (which, id) = run_and_name(written);
    let info = system_of(plan, which, "mutants")?;
    if !info.mutants.iter().any(|mutant| mutant.id == id) {
        let hint = did_you_mean(id, info.mutants.iter().map(|mutant| mutant.id));
        return Err(Diagnostic::at("mutants", format!("{} has no broken rule `{id}`", info.id), hint));
    }
    let broken = broken_rules(plan, which);
    if !broken.iter().any(|known| known == id) {
        broken.push(id.to_owned());
    }
    Ok(())
}

fn fix_rule(plan: &mut Plan, written: &str) -> Result<(), Diagnostic> {
    let (which, id) = run_and_name(written);
    system_of(plan, which, "fixed")?;
    let broken = broken_rules(plan, which);
    let Some(index) = broken.iter().position(|known| known == id) else {
        let hint =
            if broken.is_empty() { "all its rules are correct".to_owned() } else { format!("it breaks {}", broken.join(", ")) };
        return Err(Diagnostic::at("fixed", format!("this run does not break the rule `{id}`"), hint));
    };
    broken.remove(index);
    Ok(())
}

fn broken_rules(plan: &mut Plan, which: RunSide) -> &mut Vec<String> {
    match &mut plan.second {
        Some(second) if which == RunSide::Second => &mut second.mutants,
        _ => &mut plan.mutants,
    }
}
