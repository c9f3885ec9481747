//! Scenarios, built in or written in a test.

use netsplit_scenario::compile::Compiled;
use netsplit_scenario::schema::Scenario;
use netsplit_scenario::verify::with_steps;
use netsplit_scenario::{file, library};
use netsplit_sim::plan::Plan;

#[track_caller]
pub(crate) fn built_in(id: &str) -> Compiled {
    library::compiled(id).expect(id).expect(id)
}

pub(crate) fn is_walkthrough(scenario: &Scenario) -> bool {
    scenario.story.as_ref().is_some_and(|story| story.walkthrough)
}

/// The plan of a built-in scenario, before the reader acts.
#[track_caller]
pub(crate) fn plan_of(id: &str) -> Plan {
    built_in(id).plan
}

/// The plan of a built-in scenario, with the actions of its steps.
#[track_caller]
pub(crate) fn plan_with_steps(id: &str) -> Plan {
    with_steps(&built_in(id)).expect(id)
}

/// Compiles the text of a scenario file.
#[track_caller]
pub(crate) fn from_toml(text: &str) -> Compiled {
    match file::read("test.toml", text) {
        Ok((_, scenario)) => scenario,
        Err(errors) => panic!("{text}\n{errors:#?}"),
    }
}
