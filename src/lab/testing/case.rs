//! A test's options, and the plan that they make of a scenario.

use super::{Failure, Tested};
use netsplit_contract::validate::MAX_NODES;
use netsplit_scenario::diagnostic::{did_you_mean, nearest};
use netsplit_scenario::overrides::Overrides;
use netsplit_scenario::{Compiled, library};
use netsplit_sim::plan::Plan;
use netsplit_toolkit as systems;
use netsplit_view::notices::notices;
use netsplit_view::problem::Problem;
use netsplit_words::Lang;
use std::cell::RefCell;
use std::fmt::Display;
use std::ops::RangeInclusive;

/// The options of `simulate`. Without any, it runs the scenario's plan with seed 1.
///
/// ```
/// # use netsplit_lab::testing::Options;
/// let options = Options::new().seeds(10).size(3).setting("pre_vote", true);
/// ```
#[derive(Clone, Debug, Default)]
#[must_use]
pub struct Options {
    #[doc(hidden)]
    pub seeds: Option<u64>,
    #[doc(hidden)]
    pub seed: Option<u64>,
    #[doc(hidden)]
    pub size: Option<u16>,
    #[doc(hidden)]
    pub traffic: Option<bool>,
    #[doc(hidden)]
    pub overrides: Overrides,
    #[doc(hidden)]
    pub allow: Vec<String>,
    #[doc(hidden)]
    pub base: Option<String>,
}

impl Options {
    /// The default options.
    pub fn new() -> Options {
        Options::default()
    }

    /// Runs the test with each seed from 1 to `count`.
    pub fn seeds(self, count: u64) -> Options {
        Options { seeds: Some(count), ..self }
    }

    /// Runs only this seed, whatever [`seeds`](Options::seeds) says. Use it to repeat a failure.
    pub fn seed(self, seed: u64) -> Options {
        Options { seed: Some(seed), ..self }
    }

    /// Sets a playground's size as its *Setup* does, such as the number of Raft servers, lock nodes or regions.
    pub fn size(self, size: u16) -> Options {
        Options { size: Some(size), ..self }
    }

    /// Sets the number of all nodes that are not clients.
    pub fn servers(mut self, count: u16) -> Options {
        self.overrides.servers = Some(count);
        self
    }

    /// Sets the number of clients.
    pub fn clients(mut self, count: u16) -> Options {
        self.overrides.clients = Some(count);
        self
    }

    /// With `false`, a playground has no requests or events besides those of the test.
    pub fn traffic(self, is_on: bool) -> Options {
        Options { traffic: Some(is_on), ..self }
    }

    /// Changes a setting to a number, a switch, a time such as `"5 s"`, or the name of a choice.
    pub fn setting(mut self, name: &str, value: impl Display) -> Options {
        self.overrides.settings.push((name.to_owned(), value.to_string()));
        self
    }

    /// Breaks the rule with this id.
    pub fn broken(mut self, rule: &str) -> Options {
        self.overrides.mutants.push(rule.to_owned());
        self
    }

    /// Lets the test go on if this property is violated.
    pub fn allow(mut self, property: &str) -> Options {
        self.allow.push(property.to_owned());
        self
    }

    /// Sets the address of the lab that links open. The default is `http://127.0.0.1:8080/`.
    pub fn base(self, address: &str) -> Options {
        Options { base: Some(address.to_owned()), ..self }
    }
}

/// A scenario with a test's options, all of which are valid.
#[derive(Debug)]
pub struct Case {
    pub scenario: Compiled,
    plan: Plan,
    pub(super) options: Options,
    print_warning: fn(&str),
    /// The warnings so far, which later seeds do not repeat.
    warnings: RefCell<Vec<String>>,
}

impl Case {
    pub fn new(id: &str, options: Options, print_warning: fn(&str)) -> Tested<Case> {
        if options.seeds == Some(0) {
            return Err(Failure::mistake("With 0 seeds, the test would not run", "Set `seeds` to 1 or more"));
        }
        let scenario = built_in(id)?;
        let mut plan = scenario.plan.clone();
        if let Some(size) = options.size {
            if !(1..=MAX_NODES).contains(&size.into()) {
                return Err(Failure::mistake(
                    &format!("`size` cannot be {size}"),
                    &format!("A cluster has 1 to {MAX_NODES} nodes"),
                ));
            }
            if options.overrides.servers.is_some() {
                return Err(Failure::mistake("`size` and `servers` do not go together", "Set only one of them"));
            }
            plan = with_control(plan, &scenario, "size", size.into())?;
        }
        if options.traffic == Some(false) {
            plan = with_control(plan, &scenario, "traffic", 0)?;
        }
        let plan = options.overrides.apply(plan)?;
        if let Err(error) = systems::open(&plan) {
            let Problem { place, message, hint, .. } = Problem::of_plan(Lang::En, error);
            let hint = if hint.is_empty() { hint } else { format!("Hint: {hint}") };
            return Err(Failure::mistake(&format!("These options make `{place}` invalid: {message}"), &hint));
        }
        check_effect(&plan, &options.overrides)?;
        check_properties(&plan, &options.allow)?;
        Ok(Case { scenario, plan, options, print_warning, warnings: RefCell::default() })
    }

    pub(super) fn warn(&self, text: String) {
        let mut warnings = self.warnings.borrow_mut();
        if !warnings.contains(&text) {
            (self.print_warning)(&text);
            warnings.push(text);
        }
    }

    pub fn seeds(&self) -> RangeInclusive<u64> {
        match self.options.seed {
            Some(seed) => seed..=seed,
            None => 1..=self.options.seeds.unwrap_or(1),
        }
    }

    pub fn plan(&self, seed: u64) -> Plan {
        Plan { seed, ..self.plan.clone() }
    }
}

fn built_in(id: &str) -> Tested<Compiled> {
    if let Some(compiled) = library::compiled(id) {
        return compiled.map_err(|mut errors| errors.swap_remove(0).into());
    }
    let all = library::all().iter().chain(library::playgrounds());
    let hint = match nearest(id, all.map(|scenario| scenario.id.as_str())) {
        Some(meant) => format!("Did you mean `{meant}`?"),
        None => "Each system has a playground, such as `raft/play`".to_owned(),
    };
    Err(Failure::mistake(&format!("There is no scenario `{id}`"), &hint))
}

/// The plan with a control of the playground's setup at this value.
fn with_control(plan: Plan, scenario: &Compiled, id: &str, value: i64) -> Tested<Plan> {
    if plan.is_playground()
        && let Some(setup) = systems::playground_setup(&plan.system)
        && let Some(control) = setup.controls.iter().find(|control| control.id == id)
    {
        return Ok(setup.changed(plan, control, value, &scenario.plan));
    }
    let message = format!("`{}` does not take the option `{id}`", scenario.lesson.id);
    Err(Failure::mistake(&message, "Use `servers`, `clients` or a setting instead"))
}

/// A test of a setting or broken rule that does nothing would pass for the wrong reason.
fn check_effect(plan: &Plan, overrides: &Overrides) -> Tested<()> {
    for notice in notices(plan, Lang::En) {
        if notice.name.is_some_and(|name| overrides.names(name)) {
            return Err(Failure::mistake(&notice.text, &notice.hint));
        }
    }
    Ok(())
}

fn check_properties(plan: &Plan, allowed: &[String]) -> Tested<()> {
    let infos = [Some(plan.system.as_str()), plan.other_system()].into_iter().flatten().filter_map(systems::info);
    let known: Vec<&str> = infos.flat_map(|info| info.properties).copied().collect();
    for id in allowed {
        if !known.contains(&id.as_str()) {
            return Err(Failure::mistake(&format!("There is no property `{id}` to allow"), &did_you_mean(id, known)));
        }
    }
    Ok(())
}
