//! Reads a scenario file and reports its errors of syntax, form and meaning together.

use super::compile::{Compiled, compile_draft};
use super::diagnostic::{Diagnostic, did_you_mean};
use super::fix;
use super::schema::Scenario;
use super::{recorded, refusal, toml};
use netsplit_sim::plan::Plan;
use netsplit_toolkit as toolkit;

/// Values that are judged against another one, and that other value. They are not judged against a placeholder.
const DEPENDENT: [(&str, &str); 7] = [
    ("challenge", "goal"),
    ("challenge.solution", "switches"),
    ("switches", "plan"),
    ("twin", "plan.mutants"),
    ("prediction.right", "prediction.answers"),
    ("plan.network.reorder", "plan.network.reorder_by"),
    ("plan.generator.until", "plan.generator.from"),
];

/// The scenario as it is written and as it runs. `name` is the file's name.
pub fn read(name: &str, text: &str) -> Result<(Scenario, Compiled), Vec<Diagnostic>> {
    read_changed(name, text, |_| ())
}

/// Like [`read`], but applies `change` to the scenario before compiling it.
pub fn read_changed(name: &str, text: &str, change: impl FnOnce(&mut Scenario)) -> Result<(Scenario, Compiled), Vec<Diagnostic>> {
    let (scenario, mut source) = toml::draft(name, text);
    let Some(mut scenario) = scenario.filter(|_| !source.is_damaged("system")) else { return Err(source.report(Vec::new())) };
    change(&mut scenario);
    let Some(info) = toolkit::info(&scenario.system) else {
        let hint = did_you_mean(&scenario.system, toolkit::systems().iter().map(|info| info.id));
        return Err(source.report(vec![Diagnostic::at("system", format!("unknown system `{}`", scenario.system), hint)]));
    };
    // A placeholder must not make other values look wrong: names depend on the cluster and the design, and times on the end.
    if ["plan.cluster", "plan.nodes", "plan.design"].iter().any(|path| source.is_damaged(path)) {
        return Err(source.report(Vec::new()));
    }
    if source.is_damaged("plan.end") {
        scenario.plan.end.us = u64::MAX;
    }
    let compiled = compile_draft(&scenario, info, !source.is_sound()).and_then(|mut compiled| {
        match check_opens("plan", &compiled.plan, &scenario) {
            // Recorded actions name nodes, and only a plan that opens has its system's names.
            Ok(()) => compiled.plan.interventions = recorded::interventions(&source.actions()?, &compiled.plan, info)?,
            Err(errors) if source.is_sound() => return Err(errors),
            Err(_) => {}
        }
        if !compiled.plan.interventions.is_empty() {
            check_opens("plan", &compiled.plan, &scenario)?;
        }
        if let Some((fix, fixed)) = compiled.lesson.fix.as_ref().zip(fix::fixed(&scenario)) {
            check_opens("fix.plan", &fix.scenario.plan, &fixed)?;
        }
        Ok(compiled)
    });
    let found = match compiled {
        Ok(compiled) if source.is_sound() => return Ok((scenario, compiled)),
        other => other.err().unwrap_or_default(),
    };
    let is_echo =
        |wrong: &Diagnostic| DEPENDENT.iter().any(|(path, on)| wrong.place.path.starts_with(path) && source.is_damaged(on));
    Err(source.report(found.into_iter().filter(|wrong| !is_echo(wrong)).collect()))
}

fn check_opens(root: &str, plan: &Plan, written: &Scenario) -> Result<(), Vec<Diagnostic>> {
    toolkit::open(plan).map(drop).map_err(|error| vec![refusal::diagnostic(root, error, plan, &written.plan)])
}
