//! Plans that were made for earlier versions of their system's behavior.

use super::entry;
use crate::base::Which;
use crate::contract::corrections::Correction;
use crate::sim::plan::{Plan, Setting};

/// A system's corrections, oldest first.
pub fn corrections(system: &str) -> &'static [Correction] {
    entry(system).map_or(&[], |entry| entry.corrections)
}

/// The corrections since version `behaviour` that affect this plan.
pub fn since(plan: &Plan, behaviour: u32) -> impl Iterator<Item = &'static Correction> {
    corrections(&plan.system).iter().filter(move |correction| behaviour < correction.since && (correction.concerns)(plan))
}

/// Reproduces a plan made with version `behaviour` of its system by undoing every later correction.
/// The plan's explicit settings are kept.
pub fn as_of(mut plan: Plan, behaviour: u32) -> Plan {
    if plan.second.is_some() {
        let second = as_of(plan.alone(Which::Second), behaviour);
        plan.set_rules(Which::Second, &second);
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
