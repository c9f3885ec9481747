//! The parts that systems share, and the way from the lab to the systems that a program links.
//!
//! A system describes itself in an [`Entry`]. The lab finds it by name with [`entry`], and runs its plans with [`open`].

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod algorithm;
pub mod attention;
pub mod board;
pub mod controls;
pub mod corrections;
pub mod diagram;
mod entry;
pub mod fault_log;
pub mod figure;
pub mod given;
pub mod guest;
pub mod key_events;
pub mod lanes;
pub mod no_effect;
pub mod note_needs;
pub mod partitions;
pub mod past;
pub mod playground;
pub mod programs;
pub mod registry;
pub mod replicated;
pub mod service;
mod setting_hints;
pub mod size;
pub mod timeouts;
pub mod topology;
pub mod view;

pub use entry::{BYZANTINE_CATEGORY, Category, DefaultValue, Entry, Narration, Number, Pictures, Playground, Summary, VALUE};
pub use registry::{
    caption_facts, design_notices, entries, entry, is_always_told, is_close_up, is_failure, is_left_out, is_refusal, judged_by,
    known_ids, linked, listed_choice, narration_of, pictures_of, playground_of, program_facts, question, service_at, side_of,
    topology_of,
};
pub use size::{sized, sized_by_name};
pub use view::{Axis, Tab, View, ViewInput};

use crate::setting_hints::with_values;
use netsplit_base::RunSide;
use netsplit_contract::design;
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::mixed::Systems;
use netsplit_contract::pair::{Pair, part, systems_of};
use netsplit_contract::program;
use netsplit_contract::run::Run;
use netsplit_contract::system::{CheckedWorld, System};
use netsplit_contract::validate::{self, OpenError};
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::Plan;

/// The [`Entry::open`] of a deployment.
pub fn live<S: System>(plan: &Plan) -> Result<Box<dyn Run>, OpenError> {
    Ok(Box::new(CheckedWorld::<S>::open(plan)?))
}

/// Whether the named system runs the user's code. Without an engine, as on the command line, its runs wait.
pub fn runs_programs(system: &str) -> bool {
    entry(system).is_some_and(|entry| entry.runs_programs)
}

/// Whether a plan replays a recording of external programs.
pub fn is_recording(plan: &Plan) -> bool {
    info(&plan.system).is_some_and(|info| program::is_recording(plan, info))
}

/// The mode of a run, if its system has modes.
pub fn mode_of(run: &dyn Run) -> Option<&'static controls::Mode> {
    (entry(run.info().id)?.mode)(run)
}

/// The ids of the views that apply to a run.
pub fn views_of(run: &dyn Run) -> &'static [&'static str] {
    mode_of(run).map_or(run.info().views, |mode| mode.views)
}

/// The descriptions of all systems, in catalog order.
pub fn systems() -> Vec<&'static SystemInfo> {
    entries().map(|entry| (entry.info)()).collect()
}

/// Looks up a system's description by name.
pub fn info(name: &str) -> Option<&'static SystemInfo> {
    entry(name).map(|entry| (entry.info)())
}

/// The node names, from the plan or else from its system, and an error message if they are invalid.
pub fn naming(plan: &Plan) -> (NodeNames, Option<String>) {
    // The system supplies names only if it can open the plan.
    let run =
        entry(&plan.system).and_then(|entry| validate::check(plan, (entry.info)()).ok().and_then(|()| (entry.open)(plan).ok()));
    let names = run.map(|run| run.naming());
    let by_system = |node| names.as_ref().and_then(|names| names.given(node)).map(str::to_owned);
    let aliases = names.map(|names| names.aliases()).unwrap_or_default();
    (NodeNames::of(plan, by_system).with_aliases(aliases), NodeNames::problem(plan, by_system))
}

/// Builds the run of a plan, before its first event; the timeline replays the plan's interventions.
pub fn open(plan: &Plan) -> Result<Box<dyn Run>, OpenError> {
    open_with(known(&plan.system, "system")?, plan)
}

/// The entry of the system that a plan names in the field `place`.
fn known(name: &str, place: &str) -> Result<&'static Entry, OpenError> {
    entry(name).ok_or_else(|| {
        OpenError::new(
            place,
            "unknown-system",
            format!("no system is called \"{name}\""),
            format!("known: {}", known_ids().join(", ")),
        )
    })
}

/// The systems of a plan's runs, given that of the first. An unknown second system is reported when the plan opens.
pub fn beside<'a>(first: &'a SystemInfo, plan: &Plan) -> Systems<'a> {
    Systems([first, plan.other_system().and_then(info).unwrap_or(first)])
}

/// Like [`open`], for a system that need not be linked.
pub fn open_with(entry: &Entry, plan: &Plan) -> Result<Box<dyn Run>, OpenError> {
    let run = if plan.second.is_some() { open_pair(entry, plan) } else { open_single(entry, plan) }?;
    design::check_read(plan, &*run)?;
    validate::check_system_actions(plan, &*run)?;
    Ok(run)
}

/// The plan of one run of a pair, without what only the other run takes: planned actions, rules for its messages, and the
/// design. Unlike [`Plan::alone`], it opens whenever the pair does.
pub fn alone(plan: &Plan, which: RunSide) -> Plan {
    let Ok(pair) = open(plan) else { return plan.alone(which) };
    let systems = systems_of(&*pair);
    let mut alone = systems.plan_alone(&systems.without_rules_of(which.other(), plan), which);
    alone.faults.retain(|planned| part(&*pair, which).accepts(&planned.action).is_ok());
    alone.design.take_if(|_| !part(&*pair, which).has_design());
    alone
}

fn open_single(entry: &Entry, plan: &Plan) -> Result<Box<dyn Run>, OpenError> {
    validate::check(plan, (entry.info)())?;
    corrections::check(plan)?;
    (entry.open)(plan).map_err(|error| with_values(error, plan, (entry.info)()))
}

fn open_pair(entry: &Entry, plan: &Plan) -> Result<Box<dyn Run>, OpenError> {
    if is_recording(plan) {
        return Err(program::unchangeable());
    }
    let first = open_single(entry, &plan.alone(RunSide::First))?;
    let other = plan.other_system().map(|name| known(name, "second.system")).transpose()?;
    let hint = "use settings that give both runs the same nodes";
    let different_nodes =
        || OpenError::new("second.settings", "bad-value", "the nodes of the two runs have different names", hint);
    if other.is_none() && (entry.servers)(&plan.alone(RunSide::Second)).is_some_and(|own| own != plan.cluster.servers) {
        return Err(different_nodes());
    }
    let second = open_single(other.unwrap_or(entry), &beside(first.info(), plan).plan_alone(plan, RunSide::Second))
        .map_err(|error| in_second_run(error, other))?;
    if other.is_none() && first.naming() != second.naming() {
        return Err(different_nodes());
    }
    Ok(Box::new(Pair::new([first, second])))
}

/// Places an error of the second run. If its system is another one, that system is at fault for what both runs share.
fn in_second_run(error: OpenError, other: Option<&Entry>) -> OpenError {
    if error.is_in_design() {
        return error;
    }
    let OpenError { place, code, message, hint } = error;
    match other.filter(|_| !place.starts_with("settings") && place != "mutants") {
        Some(Entry { id, .. }) => {
            let what = if code == "bad-operation" { "take the requests of this plan" } else { "run this plan" };
            OpenError::new("second.system", code, format!("{id} cannot {what}: {message} (in {place})"), hint)
        }
        None => OpenError::new(format!("second.{place}"), code, message, hint),
    }
}

#[cfg(test)]
netsplit_base::link![netsplit_words::lang::TRANSLATIONS];
