//! Turns the arguments of `netsplit explore` into a query, or says what is wrong with them.

use super::{Arguments, values};
use crate::overrides::number_hint;
use crate::{Failure, input, link, load, programs, system_named};
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::run::Run;
use netsplit_scenario::diagnostic::did_you_mean;
use netsplit_scenario::toml::parse_setting;
use netsplit_scenario::{Diagnostic, predicate};
use netsplit_search::{Bounds, Goal, Method, Query, Seeds, first_plan};
use netsplit_sim::plan::{Cluster, Moment, Plan, Setting};
use netsplit_sim::resize::resized;
use netsplit_toolkit as toolkit;
use std::path::Path;

pub(super) fn read(arguments: &Arguments) -> Result<Query, Failure> {
    let method = if arguments.systematic { Method::Systematic(bounds(arguments)) } else { Method::Guided(seeds(arguments)?) };
    let (plan, moment) = start(arguments)?;
    let plan = changed(one_run(plan, arguments)?, arguments)?;
    programs::refuse(&plan)?;
    let goal = goal(&*toolkit::open(&plan)?, arguments)?;
    let from = arguments.from.map_or(moment, |at_us| Moment { at_us, executed: 0 });
    Ok(Query { plan, from, goal, method })
}

fn bounds(arguments: &Arguments) -> Bounds {
    let default = Bounds::default();
    Bounds {
        depth: arguments.depth.unwrap_or(default.depth),
        crashes: arguments.crashes.unwrap_or(default.crashes),
        losses: arguments.losses.unwrap_or(default.losses),
        epochs: arguments.terms,
        symmetry: !arguments.no_symmetry,
        states: arguments.states_max(),
    }
}

fn seeds(arguments: &Arguments) -> Result<Seeds, Diagnostic> {
    let bounds = [
        ("--depth", arguments.depth.is_some()),
        ("--crashes", arguments.crashes.is_some()),
        ("--losses", arguments.losses.is_some()),
        ("--terms", arguments.terms.is_some()),
        ("--symmetry", arguments.symmetry),
        ("--no-symmetry", arguments.no_symmetry),
        ("--memory", arguments.memory.is_some()),
    ];
    if let Some((flag, _)) = bounds.into_iter().find(|(_, is_given)| *is_given) {
        return Err(Diagnostic::at(flag, "only a systematic search has this option", "add --systematic"));
    }
    let range = arguments.seeds.clone().unwrap_or(0..values::NO_END);
    // A search that varies the plan would replace a given size.
    let varies = arguments.system.is_some() && arguments.servers.is_none() && arguments.clients.is_none();
    Ok(Seeds { range, shard: arguments.shard.unwrap_or((1, 1)), varies })
}

/// The plan that the arguments name, and the moment at which it opens.
fn start(arguments: &Arguments) -> Result<(Plan, Moment), Failure> {
    if let Some(name) = &arguments.system {
        let id = system_named(&name.to_ascii_lowercase())?.id;
        if toolkit::runs_programs(id) {
            return Err(programs::refusal().into());
        }
        let no_plan = || Diagnostic::at("--system", format!("{id} has no default cluster"), "name a scenario instead");
        return Ok((first_plan(id).ok_or_else(no_plan)?, Moment::default()));
    }
    let path = arguments.scenario.clone().unwrap_or_default();
    let text = match arguments.link.as_deref().or(path.to_str().filter(|text| link::is_link(text) && !path.exists())) {
        Some("-") => input::text(Path::new("-"), input::Kind::Scenario)?,
        Some(text) => text.to_owned(),
        None if path.to_str().and_then(toolkit::info).is_some() && !path.is_file() => {
            let hint = format!("write `--system {}`", path.display());
            return Err(Diagnostic::at("", format!("`{}` is a system, not a scenario", path.display()), hint).into());
        }
        None => return Ok((load(&path)?.plan, Moment::default())),
    };
    let link = link::read(&text)?.link;
    Ok((link.plan, link.cursor))
}

fn one_run(plan: Plan, arguments: &Arguments) -> Result<Plan, Diagnostic> {
    match arguments.only {
        None if plan.second.is_some() => {
            Err(Diagnostic::at("", "this scenario has two runs, and a search takes one", "add --only first or --only second"))
        }
        None => Ok(plan),
        Some(which) if plan.runs().contains(&which) => Ok(toolkit::alone(&plan, which)),
        Some(_) => Err(Diagnostic::at("--only", "this scenario has no second run", "remove --only")),
    }
}

/// The plan with the broken rules, settings and size that the arguments give.
fn changed(mut plan: Plan, arguments: &Arguments) -> Result<Plan, Diagnostic> {
    let info = system_named(&plan.system)?;
    for name in &arguments.mutant {
        let id = known(name, info.mutants.iter().map(|mutant| mutant.id))
            .map_err(|hint| Diagnostic::at("--mutant", format!("{} has no broken rule `{name}`", info.id), hint))?;
        plan.mutants.retain(|other| other != id);
        plan.mutants.push(id.to_owned());
    }
    for (name, value) in &arguments.set {
        let setting = setting(info, name, value)?;
        plan.settings.retain(|other| other.name != setting.name);
        plan.settings.push(setting);
    }
    let Cluster { servers, clients } = plan.cluster;
    let cluster = Cluster { servers: arguments.servers.unwrap_or(servers), clients: arguments.clients.unwrap_or(clients) };
    let plan = toolkit::sized(if cluster == plan.cluster { plan } else { resized(&plan, cluster) });
    if arguments.servers.is_some_and(|servers| servers != plan.cluster.servers) {
        let message = format!("the settings and design of {} call for {} servers", info.id, plan.cluster.servers);
        return Err(Diagnostic::at("--servers", message, "remove --servers"));
    }
    Ok(plan)
}

fn setting(info: &SystemInfo, name: &str, value: &str) -> Result<Setting, Diagnostic> {
    let name = known(name, info.settings.iter().map(|setting| setting.name))
        .map_err(|hint| Diagnostic::at("--set", format!("{} has no setting `{name}`", info.id), hint))?;
    let words = info.choices(name);
    let choice =
        (0..).zip(words).find(|(_, word)| is_same_name(word, netsplit_toolkit::listed_choice(value))).map(|(number, _)| number);
    let Some(number) = choice.or(parse_setting(name, value)) else {
        let hint = if words.is_empty() { number_hint(name).to_owned() } else { did_you_mean(value, words.iter().copied()) };
        return Err(Diagnostic::at("--set", format!("{name} cannot be `{value}`"), hint));
    };
    Ok(Setting { name: name.to_owned(), value: number })
}

fn goal(run: &dyn Run, arguments: &Arguments) -> Result<Goal, Diagnostic> {
    if let Some(text) = &arguments.until {
        if values::time_us(text).is_ok() {
            let hint = "limit the search with --budget, or give a condition such as `2 servers with role = leader`";
            return Err(Diagnostic::at("--until", format!("`{text}` is a time, not a condition"), hint));
        }
        let at_flag = |wrong: Diagnostic| Diagnostic::at("--until", wrong.message, wrong.hint).at_column(wrong.place.column);
        return predicate::parse_in(text, run).map(Goal::Condition).map_err(at_flag);
    }
    let Some(name) = &arguments.property else { return Ok(Goal::AnyViolation) };
    let info = run.info();
    let id = known(name, info.properties.iter().copied())
        .map_err(|hint| Diagnostic::at("--property", format!("{} checks no property `{name}`", info.id), hint))?;
    Ok(Goal::Violation(id.to_owned()))
}

/// The id that a name stands for, or else a hint.
fn known(name: &str, ids: impl Iterator<Item = &'static str> + Clone) -> Result<&'static str, String> {
    ids.clone().find(|id| is_same_name(id, name)).ok_or_else(|| did_you_mean(name, ids))
}

/// Case does not matter, and a hyphen equals an underscore.
fn is_same_name(a: &str, b: &str) -> bool {
    a.trim().replace('-', "_").eq_ignore_ascii_case(&b.trim().replace('-', "_"))
}
