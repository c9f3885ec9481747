//! Plans that were made for earlier versions of their system's behavior.

use super::entry;
use netsplit_base::RunSide;
use netsplit_contract::corrections::Correction;
use netsplit_contract::keys;
use netsplit_contract::validate::OpenError;
use netsplit_sim::plan::{Action, KEPT_BEHAVIOUR, Operation, Plan, Setting};

/// A system's corrections, oldest first.
pub fn corrections(system: &str) -> &'static [Correction] {
    entry(system).map_or(&[], |entry| entry.corrections)
}

/// The corrections since version `behaviour` that affect this plan.
pub fn since(plan: &Plan, behaviour: u32) -> impl Iterator<Item = &'static Correction> {
    corrections(&plan.system).iter().filter(move |correction| behaviour < correction.since && (correction.concerns)(plan))
}

/// The earlier versions of a system that a plan can keep, oldest first.
fn kept_versions(system: &str) -> impl Iterator<Item = i64> {
    let settings = corrections(system).iter().flat_map(|correction| correction.settings);
    settings.filter(|(name, _)| *name == KEPT_BEHAVIOUR).map(|(_, version)| *version)
}

/// Refuses a plan that asks for a version which its system does not keep.
pub(crate) fn check(plan: &Plan) -> Result<(), OpenError> {
    let unknown = plan.setting(KEPT_BEHAVIOUR).filter(|version| kept_versions(&plan.system).all(|kept| kept != *version));
    let Some(version) = unknown else { return Ok(()) };
    let message = format!("this lab does not keep version {version} of {}", plan.system);
    Err(OpenError::new(
        format!("settings.{KEPT_BEHAVIOUR}"),
        "bad-value",
        message,
        "remove the setting to use the current version",
    ))
}

/// Reproduces a plan made with version `behaviour` of its system by undoing every later correction.
/// The plan's explicit settings are kept. A second run of another system states its own version, or else has the current one.
pub fn as_of(mut plan: Plan, behaviour: u32) -> Plan {
    if let Some(stated) = plan.second.as_mut().map(|second| second.behaviour.take()) {
        let version = if plan.other_system().is_some() { stated.unwrap_or(u32::MAX) } else { behaviour };
        let second = as_of(plan.alone(RunSide::Second), version);
        plan.set_rules(RunSide::Second, &second);
    }
    for correction in since(&plan.clone(), behaviour) {
        if let Some(id) = correction.mutant.filter(|id| !plan.mutants.iter().any(|on| on == id)) {
            plan.mutants.push(id.to_owned());
        }
        for (name, value) in correction.settings {
            if plan.setting(name).is_none() {
                plan.settings.push(Setting { name: (*name).to_owned(), value: *value });
            }
        }
    }
    plan
}

/// Spells the keys of a plan as earlier releases read them, for which `k03` was `k3`. True if that changes a key.
pub fn respell_keys(plan: &mut Plan) -> bool {
    // Words, such as proposed values, always kept their spelling.
    let has_words = entry(&plan.system).is_some_and(|entry| entry.keys_are_words);
    let mut has_changed = false;
    let mut respell = |operation: &mut Operation| {
        if let Some(key) = keys::former_spelling(&operation.key)
            && !has_words
            && operation.verb != "propose"
        {
            operation.key = key;
            has_changed = true;
        }
    };
    for planned in &mut plan.workload.operations {
        respell(&mut planned.operation);
    }
    let faults = plan.faults.iter_mut().map(|fault| &mut fault.action);
    for action in faults.chain(plan.interventions.iter_mut().map(|done| &mut done.action)) {
        if let Action::Request { operation, .. } = action {
            respell(operation);
        }
    }
    has_changed
}
