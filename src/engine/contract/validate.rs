//! Validates the parts of a plan that all systems share.

use super::inspect::{Scope, SystemInfo};
use super::pair::part;
use super::run::Run;
use netsplit_base::{NodeId, RunSide};
use netsplit_sim::action::{check_verb, known_verbs};
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::{Action, COMMON_SWITCHES, FROM_STOP, KEPT_BEHAVIOUR, Operation, Plan, Setting};
use std::fmt;

/// The reason why a plan cannot run, with the field at fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenError {
    /// The field of the plan, e.g. `settings.heartbeat_us`, `faults[2]`.
    pub place: String,
    /// A stable code, e.g. `unknown-system`.
    pub code: &'static str,
    /// The error message.
    pub message: String,
    /// A suggestion for fixing the error.
    pub hint: String,
}

impl OpenError {
    /// Creates an error for the field `place`.
    pub fn new(place: impl Into<String>, code: &'static str, message: impl Into<String>, hint: impl Into<String>) -> OpenError {
        OpenError { place: place.into(), code, message: message.into(), hint: hint.into() }
    }
}

impl fmt::Display for OpenError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {} ({})", self.place, self.message, self.hint)
    }
}

impl std::error::Error for OpenError {}

/// The maximum number of servers and clients together.
pub const MAX_NODES: usize = 1_000;

/// Validates the workload: planned operations with `parse`, and generated ones against the supported `verbs`.
pub fn check_operations<R>(
    plan: &Plan,
    verbs: &[&str],
    parse: impl Fn(&Operation) -> Result<R, String>,
) -> Result<(), OpenError> {
    let hint =
        if verbs.is_empty() { "this system takes no operations".to_owned() } else { format!("one of {}", verbs.join(", ")) };
    for (n, planned) in plan.workload.operations.iter().enumerate() {
        if let Err(why) = parse(&planned.operation) {
            let is_known = verbs.contains(&planned.operation.verb.as_str());
            let hint = if is_known { "change its key, numbers or target".to_owned() } else { hint };
            return Err(OpenError::new(format!("workload.operations[{n}]"), "bad-operation", why, hint));
        }
    }
    let generated = plan.workload.generator.iter().flat_map(|generator| &generator.mix);
    match generated.map(|(verb, _)| verb).find(|verb| !verbs.contains(&verb.as_str())) {
        None => Ok(()),
        Some(verb) => {
            let message = format!("this system has no operation \"{verb}\"");
            Err(OpenError::new("workload.generator.mix", "bad-operation", message, hint))
        }
    }
}

/// Validates the design, cluster, settings, broken rules, network, workload, clocks, disks and faults of a plan.
pub fn check(plan: &Plan, info: &SystemInfo) -> Result<(), OpenError> {
    let error = |place: &str, message: &str, hint: &str| Err(OpenError::new(place, "bad-value", message, hint));
    super::design::check(plan, info)?;
    if plan.cluster.servers == 0 {
        return error("cluster.servers", "a cluster needs a server", "at least 1");
    }
    if plan.cluster.nodes() > MAX_NODES {
        return error("cluster", "too many nodes", "at most 1,000 servers and clients together");
    }
    check_settings(&plan.settings, "settings", Scope::All, info)?;
    for (n, own) in plan.nodes.iter().enumerate() {
        if !node_exists(plan, own.node) {
            return error(&format!("nodes[{n}]"), "no such node", "a server or client of the cluster");
        }
        check_settings(&own.settings, &format!("nodes[{n}].settings"), Scope::Node, info)?;
    }
    for (n, pair) in plan.pairs.iter().enumerate() {
        if !node_exists(plan, pair.from) || !node_exists(plan, pair.to) {
            return error(&format!("pairs[{n}]"), "no such node", "servers or clients of the cluster");
        }
        check_settings(&pair.settings, &format!("pairs[{n}].settings"), Scope::Pair, info)?;
    }
    if let Some(problem) = NodeNames::problem(plan, |_| None) {
        return error("nodes", &problem, "give each node a unique name of letters, digits, spaces and hyphens");
    }
    for mutant in &plan.mutants {
        if !info.mutants.iter().any(|known| known.id == mutant) {
            let known: Vec<&str> = info.mutants.iter().map(|known| known.id).collect();
            let message = format!("unknown broken rule \"{mutant}\"");
            return Err(OpenError::new("mutants", "unknown-mutant", message, format!("known: {}", known.join(", "))));
        }
    }
    check_network(plan)?;
    check_workload(plan)?;
    for clock in &plan.clocks {
        if !node_exists(plan, clock.node) {
            return error("clocks", "no such node", "a server or client of the cluster");
        }
        if !netsplit_sim::clock::Clock::RATE_PPM.contains(&clock.rate_ppm) {
            return error("clocks.rate_ppm", "out of range", "from -999,000 to 999,000,000");
        }
    }
    let disk = &plan.disk;
    if disk.fsync_us_min > disk.fsync_us_max {
        return error("disk", "the minimum fsync time exceeds the maximum", "put the minimum first");
    }
    if disk.lose_unsynced_ppm > 1_000_000 || disk.torn_tail_ppm > 1_000_000 {
        return error("disk", "a probability is above 1,000,000 parts per million", "from 0 to 1,000,000");
    }
    for (n, planned) in plan.faults.iter().enumerate() {
        if let Some(node) = planned.action.node()
            && !node_exists(plan, node)
        {
            let message = format!("no node has the number {}", node.0);
            return Err(OpenError::new(format!("faults[{n}]"), "no-such-node", message, "a server or client of the cluster"));
        }
    }
    Ok(())
}

/// Validates the system's own actions and the planned acts of traitors. A user's action needs only a known verb: the user may have changed a setting
/// since, and the replay reports what is refused.
pub fn check_system_actions(plan: &Plan, run: &dyn Run) -> Result<(), OpenError> {
    let mut verbs = run.action_verbs().to_vec();
    verbs.extend(part(run, RunSide::Second).action_verbs().iter().filter(|verb| !run.action_verbs().contains(verb)));
    let verbs = &verbs[..];
    let error = |place: String, why: String| OpenError::new(place, "bad-operation", why, known_verbs(verbs));
    let is_known = |action: &Action| match action {
        Action::System { verb, args, text, .. } => check_verb(verb, args, text, verbs),
        _ => Ok(()),
    };
    for (n, planned) in plan.faults.iter().enumerate() {
        if let (Action::Traitor { .. }, Err(why)) = (&planned.action, run.accepts(&planned.action)) {
            return Err(OpenError::new(format!("faults[{n}]"), "bad-operation", why.to_string(), "change or remove this fault"));
        }
        let place = || format!("faults[{n}]");
        is_known(&planned.action).map_err(|why| error(place(), why))?;
        let hint = "change the action, or the settings and the cluster";
        run.accepts(&planned.action).map_err(|why| OpenError::new(place(), "bad-operation", why.to_string(), hint))?;
    }
    for (n, done) in plan.interventions.iter().enumerate() {
        is_known(&done.action).map_err(|why| error(format!("interventions[{n}]"), why))?;
    }
    Ok(())
}

fn check_settings(settings: &[Setting], path: &str, of: Scope, info: &SystemInfo) -> Result<(), OpenError> {
    for setting in settings.iter().filter(|setting| of != Scope::All || setting.name != KEPT_BEHAVIOUR) {
        let place = format!("{path}.{}", setting.name);
        if of == Scope::All && COMMON_SWITCHES.contains(&setting.name.as_str()) {
            if !matches!(setting.value, 0 | 1) {
                return Err(OpenError::new(place, "bad-value", "out of range", "from 0 to 1"));
            }
            continue;
        }
        if of == Scope::All && setting.name == FROM_STOP {
            if !(1..=10_000).contains(&setting.value) {
                return Err(OpenError::new(place, "bad-value", "out of range", "from 1 to 10000"));
            }
            continue;
        }
        let Some(known) = info.settings.iter().find(|known| known.name == setting.name) else {
            let names: Vec<&str> = info.settings.iter().map(|known| known.name).collect();
            let message = format!("no such setting `{}`", setting.name);
            return Err(OpenError::new(place, "unknown-setting", message, format!("known: {}", names.join(", "))));
        };
        if of != Scope::All && info.scope(known.name) != of {
            return Err(OpenError::new(place, "bad-value", "this setting cannot be set here", info.scope(known.name).place()));
        }
        if !(known.min..=known.max).contains(&setting.value) {
            let hint = format!("from {} to {}", known.min, known.max);
            return Err(OpenError::new(place, "bad-value", "out of range", hint));
        }
    }
    Ok(())
}

fn check_network(plan: &Plan) -> Result<(), OpenError> {
    let patches = plan.network.rules.iter().map(|rule| &rule.set);
    let ranges = patches.clone().filter_map(|set| set.delay_us);
    let default = &plan.network.default;
    for (min, max) in ranges.chain([(default.delay_us_min, default.delay_us_max)]) {
        if min > max || max > 3_600_000_000 {
            return Err(OpenError::new(
                "network",
                "bad-value",
                "invalid delay range",
                "put the minimum first; the maximum is at most one hour",
            ));
        }
    }
    let chances = patches.flat_map(|set| [set.loss_ppm, set.duplicate_ppm, set.reorder_ppm]).flatten();
    for ppm in chances.chain([default.loss_ppm, default.duplicate_ppm, default.reorder_ppm]) {
        if ppm > 1_000_000 {
            return Err(OpenError::new(
                "network",
                "bad-value",
                "a probability is too high",
                "from 0 to 1,000,000 parts per million",
            ));
        }
    }
    Ok(())
}

fn check_workload(plan: &Plan) -> Result<(), OpenError> {
    for (n, planned) in plan.workload.operations.iter().enumerate() {
        if !node_exists(plan, planned.client) || !plan.cluster.is_client(planned.client) {
            let place = format!("workload.operations[{n}]");
            return Err(OpenError::new(place, "no-such-node", "operations need a client", "client 1, client 2, ..."));
        }
    }
    if let Some(generator) = &plan.workload.generator {
        let place = "workload.generator";
        if generator.every_us_min == 0 || generator.every_us_min > generator.every_us_max {
            return Err(OpenError::new(place, "bad-value", "invalid time range", "put the minimum first; use at least 1 us"));
        }
        if generator.keys == 0 || generator.mix.iter().map(|(_, weight)| *weight as u64).sum::<u64>() == 0 {
            return Err(OpenError::new(place, "bad-value", "nothing to generate", "at least one key and one verb with a weight"));
        }
    }
    Ok(())
}

fn node_exists(plan: &Plan, node: NodeId) -> bool {
    node.index() < plan.cluster.nodes()
}
