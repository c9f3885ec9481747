//! `netsplit new`: prints a small lesson to start from.

use super::{Done, system_named};
use netsplit::base::NodeId;
use netsplit::scenario::schema::{Generator, Plan, PlannedOperation, Time};
use netsplit::scenario::{Diagnostic, library};
use netsplit::systems;
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::io::Write;

#[derive(clap::Args)]
pub(super) struct Arguments {
    /// System that the lesson is about
    #[arg(default_value = "raft")]
    system: String,
}

/// The story is the same for all systems. The cluster, the workload and the timing come from the system's template scenario.
pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    let info = system_named(&arguments.system.to_ascii_lowercase())?;
    let model = systems::entry(info.id).and_then(|entry| library::find(entry.template));
    let (model, mut compiled) = model
        .zip(library::template(info.id))
        .ok_or_else(|| Diagnostic::at("system", format!("{} has no template", info.id), "copy one of its scenarios instead"))?;
    compiled.plan.nodes.clear();
    let plan = &model.plan;
    let tenths = |n: u64| Time { us: plan.end.us / 10 * n };
    // At least one operation comes after the crash.
    let before_last = plan.operations.last().map(|last| Time { us: last.at.us / 2 });
    Ok(write!(
        out,
        include_str!("new.toml.txt"),
        system = info.id,
        server = systems::naming(&compiled.plan).0.word(NodeId(0)),
        view = model.view,
        views = info.views.join(", "),
        verbs = info.verbs.join(", "),
        pace = model.pace,
        servers = plan.cluster.servers,
        clients = plan.cluster.clients,
        settings = settings(plan),
        workload = workload(plan),
        crash = before_last.unwrap_or(plan.end).min(tenths(2)),
        restart = tenths(5),
        end = plan.end,
    )?)
}

fn settings(plan: &Plan) -> String {
    let choices = if plan.choices.is_empty() { String::new() } else { format!("\nchoices = {}", table(&plan.choices)) };
    format!("settings = {}{choices}", table(&plan.settings))
}

fn workload(plan: &Plan) -> String {
    if let Some(Generator { from, until, every, keys, mix }) = &plan.generator {
        let mix = table(mix);
        return format!(r#"generator = {{ from = "{from}", until = "{until}", every = "{every}", keys = {keys}, mix = {mix} }}"#);
    }
    let line = |PlannedOperation { at, client, ask, of }: &PlannedOperation| {
        let of = of.as_ref().map(|server| format!(", of = {server:?}")).unwrap_or_default();
        format!("    {{ at = \"{at}\", client = {client:?}, ask = {ask:?}{of} }},\n")
    };
    format!("operations = [\n{}]", plan.operations.iter().map(line).collect::<String>())
}

fn table(entries: &BTreeMap<String, impl Debug>) -> String {
    let entries: Vec<String> = entries.iter().map(|(key, value)| format!(" {key} = {value:?}")).collect();
    format!("{{{} }}", entries.join(","))
}
