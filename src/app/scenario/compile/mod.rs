//! Compiles a parsed scenario into a [`Plan`] and a [`Lesson`], and reports all semantic errors.

mod actions;
mod bounds;
mod challenge;
mod exercise;
mod lesson;
mod names;
mod plan;
mod size;
mod story;
mod switches;

use super::diagnostic::{Diagnostic, did_you_mean};
use super::fix;
use super::fix::{Fix, is_same_plan};
use super::lesson::Lesson;
use super::schema as text;
use bounds::Bounds;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::mixed::Systems;
use netsplit_contract::validate::MAX_NODES;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::{Action, Cluster, Operation, Plan};
use netsplit_toolkit as toolkit;

/// Maximum number of servers in a scenario.
pub const SERVERS_MAX: u16 = MAX_NODES as u16;
/// Maximum number of clients in a scenario.
pub const CLIENTS_MAX: u16 = MAX_NODES as u16;
/// Longest title of a built-in scenario, in characters.
pub const TITLE_MAX: usize = 40;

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
    let no_nodes = Cluster { servers: 0, clients: 0 };
    let mut compiler = Compiler { is_draft: has_errors, ..Compiler::new(no_nodes.into(), Systems([info; 2])) };
    if scenario.system != info.id {
        let message = format!("expected a different system than `{}`", scenario.system);
        compiler.error("system", message, format!("write `{}`", info.id));
    }
    if let Some(name) = scenario.plan.second.as_ref().and_then(|second| second.system.as_deref()) {
        compiler.systems.0[1] = second_system(name, info).map_err(|unknown| vec![unknown])?;
    }
    let Some(plan) = compiler.plan(&scenario.system, &scenario.plan) else { return Err(compiler.errors) };
    let lesson = compiler.lesson(scenario, &plan);
    if !compiler.errors.is_empty() || !compiler.knows_names {
        return Err(compiler.errors);
    }
    let fix = if has_errors { None } else { fix(scenario, &plan, info)? };
    Ok(Compiled { plan, lesson: Lesson { fix, ..lesson } })
}

fn second_system<'a>(name: &str, first: &'a SystemInfo) -> Result<&'a SystemInfo, Diagnostic> {
    let id = name.trim().to_ascii_lowercase();
    if id == first.id { Some(first) } else { toolkit::info(&id) }.ok_or_else(|| {
        let hint = did_you_mean(&id, toolkit::systems().iter().map(|info| info.id));
        Diagnostic::at("plan.second.system", format!("unknown system `{name}`"), hint)
    })
}

/// Compiles the run with the fix. `plan` is the lesson's own.
fn fix(scenario: &text::Scenario, plan: &Plan, info: &SystemInfo) -> Result<Option<Box<Fix>>, Vec<Diagnostic>> {
    let Some((fixed, written)) = fix::fixed(scenario).zip(scenario.fix.as_ref()) else { return Ok(None) };
    let mut compiled = compile(&fixed, info).map_err(|mut errors| {
        errors.dedup_by(|a, b| a.message == b.message);
        for error in &mut errors {
            error.message = format!("in the run with the fix: {}", error.message);
            error.place.path = format!("fix.{}", error.place.path.trim_start_matches("story."));
        }
        errors
    })?;
    if is_same_plan(plan, &compiled.plan) {
        let hint = "change a rule or a setting, for example `mutants = []`";
        return Err(vec![Diagnostic::at("fix.plan", "the fix has the same plan as the lesson", hint)]);
    }
    compiled.lesson.is_fix = true;
    Ok(Some(Box::new(Fix { label: written.label.clone(), scenario: compiled })))
}

/// Compiles an action. `roles` lists the nodes' current roles, so that `leader` can refer to a node; the first match wins.
pub fn action(
    action: &text::Action,
    nodes: impl Into<NodeNames>,
    info: &SystemInfo,
    roles: &[(&str, NodeId)],
) -> Result<Action, Diagnostic> {
    action_of_either(action, nodes.into(), Systems([info; 2]), roles)
}

/// Like [`action`], for a pair. The action may name a kind of message that only one of its systems has.
pub(super) fn action_of_either(
    action: &text::Action,
    nodes: NodeNames,
    systems: Systems<'_>,
    roles: &[(&str, NodeId)],
) -> Result<Action, Diagnostic> {
    let mut compiler = Compiler::new(nodes, systems);
    compiler.roles = roles;
    let action = compiler.action("do", action);
    match compiler.errors.into_iter().next() {
        Some(error) => Err(error),
        None => action.ok_or_else(|| Diagnostic::at("do", "this action is not valid here", "")),
    }
}

/// Parses an operation as scenarios write it: `put x 7`, `get x`, `cas x 7 8`.
pub fn operation(ask: &str, target: Option<NodeId>, info: &SystemInfo) -> Result<Operation, Diagnostic> {
    let mut words = ask.split_whitespace();
    let error = |message: String, hint: String| Err(Diagnostic::at("", message, hint));
    let (Some(verb), Some(key)) = (words.next(), words.next()) else {
        return error(format!("`{ask}` is not an operation"), "write a verb, a key and any values, for example `put x 7`".into());
    };
    if !info.verbs.contains(&verb) {
        return error(format!("clients of {} do not support `{verb}`", info.id), did_you_mean(verb, info.verbs.iter().copied()));
    }
    let mut args = Vec::new();
    for word in words {
        let Ok(number) = word.parse() else {
            let message = format!("`{ask}` has a value that is {}", why_no_value(word));
            return error(message, "values are whole numbers from 0 upward, for example `put x 7`".into());
        };
        args.push(number);
    }
    Ok(Operation { verb: verb.to_owned(), key: key.to_owned(), args, target })
}

fn why_no_value(word: &str) -> &'static str {
    let unsigned = word.trim_start_matches(['-', '−']);
    if !unsigned.starts_with(|first: char| first.is_ascii_digit()) {
        "not a number"
    } else if unsigned != word {
        "negative"
    } else if word.bytes().all(|byte| byte.is_ascii_digit()) {
        "too large"
    } else {
        "not written with digits only"
    }
}

struct Compiler<'a> {
    cluster: NodeNames,
    /// The system whose names are being resolved: the first run's, except in [`Compiler::in_run`].
    info: &'a SystemInfo,
    systems: Systems<'a>,
    roles: &'a [(&'a str, NodeId)],
    /// The verbs of the system's own actions; `None` if no run is open that could tell them.
    action_verbs: Option<&'static [&'static str]>,
    /// The ids of the lies of both runs; empty without traitors, and `None` if the plan does not open.
    lies: Option<Vec<&'static str>>,
    has_second: bool,
    /// True if the file had errors before it was compiled.
    is_draft: bool,
    /// False if another error makes the nodes' names uncertain. Unknown names are then not reported.
    knows_names: bool,
    errors: Vec<Diagnostic>,
}

impl<'a> Compiler<'a> {
    fn new(cluster: NodeNames, systems: Systems<'a>) -> Compiler<'a> {
        Compiler {
            cluster,
            info: systems.of(RunSide::First),
            systems,
            roles: &[],
            action_verbs: None,
            lies: None,
            has_second: false,
            is_draft: false,
            knows_names: true,
            errors: Vec::new(),
        }
    }

    /// Compiles a part that belongs to one run, such as its settings.
    fn in_run<T>(&mut self, which: RunSide, compile: impl FnOnce(&mut Self) -> T) -> T {
        let outer = std::mem::replace(&mut self.info, self.systems.of(which));
        let compiled = compile(self);
        self.info = outer;
        compiled
    }

    fn error(&mut self, path: impl Into<String>, message: impl Into<String>, hint: impl Into<String>) {
        self.errors.push(Diagnostic::at(path, message, hint));
    }

    fn bounds(&mut self) -> Bounds<'_> {
        Bounds { errors: &mut self.errors }
    }
}
