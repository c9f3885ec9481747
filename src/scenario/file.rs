//! Reads a scenario file and reports its errors of syntax, form and meaning together.

use super::compile::{Compiled, compile};
use super::diagnostic::{Diagnostic, did_you_mean};
use super::schema::Scenario;
use super::{recorded, toml};
use crate::systems;

/// The scenario as it is written and as it runs. `name` is the file's name.
pub fn read(name: &str, text: &str) -> Result<(Scenario, Compiled), Vec<Diagnostic>> {
    read_changed(name, text, |_| ())
}

/// Like [`read`], but applies `change` to the scenario before compiling it.
pub fn read_changed(name: &str, text: &str, change: impl FnOnce(&mut Scenario)) -> Result<(Scenario, Compiled), Vec<Diagnostic>> {
    let (scenario, mut source) = toml::draft(name, text);
    let Some(mut scenario) = scenario.filter(|_| !source.is_damaged("system")) else { return Err(source.report(Vec::new())) };
    change(&mut scenario);
    let Some(info) = systems::info(&scenario.system) else {
        let hint = did_you_mean(&scenario.system, systems::systems().iter().map(|info| info.id));
        return Err(source.report(vec![Diagnostic::at("system", format!("unknown system `{}`", scenario.system), hint)]));
    };
    // A placeholder must not make other values look wrong: names depend on the cluster, and times on the end.
    if source.is_damaged("plan.cluster") || source.is_damaged("plan.nodes") {
        return Err(source.report(Vec::new()));
    }
    if source.is_damaged("plan.end") {
        scenario.plan.end.us = u64::MAX;
    }
    let compiled = compile(&scenario, info).and_then(|mut compiled| {
        compiled.plan.interventions = recorded::interventions(&source.actions()?, &compiled.plan, info)?;
        Ok(compiled)
    });
    let found = match compiled {
        Ok(compiled) if source.is_sound() => match systems::open(&compiled.plan) {
            Ok(_) => return Ok((scenario, compiled)),
            Err(error) => vec![Diagnostic::at(format!("plan.{}", error.place), error.message, error.hint)],
        },
        other => other.err().unwrap_or_default(),
    };
    Err(source.report(found))
}
