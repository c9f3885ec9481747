//! Finds runs of an exercise that end before their final reads, so that no code could pass them.

use super::faults;
use crate::schema::Time;
use crate::{Compiled, Diagnostic};
use netsplit_sim::plan::Plan;
use netsplit_toolkit as toolkit;

/// An error for the exercise's plan, and for each test, whose end is too early.
pub fn early_ends(scenario: &Compiled) -> Vec<Diagnostic> {
    let Some(exercise) = &scenario.lesson.exercise else { return Vec::new() };
    let mut errors = Vec::from_iter(check("plan.end", "the plan", &scenario.plan, scenario.lesson.end_us));
    for (i, test) in exercise.tests.iter().enumerate() {
        let mut plan = Plan { faults: test.scripted.clone(), ..test.plan(&scenario.plan, scenario.plan.seed) };
        if !test.random.is_empty() || !test.aims.is_empty() {
            plan.faults.push(faults::last_repair(test));
        }
        let path = if test.end_us == scenario.lesson.end_us { "plan.end".to_owned() } else { format!("exercise.tests[{i}].end") };
        errors.extend(check(&path, &format!("the test `{}`", test.name), &plan, test.end_us));
    }
    errors
}

fn check(path: &str, subject: &str, plan: &Plan, end_us: u64) -> Option<Diagnostic> {
    let reads_us = toolkit::open(plan).ok()?.program()?.final_reads_us?;
    let [end, reads, least] =
        [end_us, reads_us, reads_us.saturating_add(2 * plan.network.default.delay_us_max)].map(|us| Time { us });
    let message = format!("{subject} ends at {end}, too early for the final reads at {reads}");
    (end < least)
        .then(|| Diagnostic::at(path, message, format!("set `end` to {least} or later, or end requests and faults earlier")))
}
