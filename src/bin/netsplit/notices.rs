//! Prints the notices about the parts of a scenario that do nothing.

use super::warn;
use netsplit_scenario::Compiled;
use netsplit_shared_views::notices::NoticeRow;

pub(super) use netsplit_lab::file_notices::{ScenarioSource, at_fix, without_effect};

pub(super) fn print_notices(origin: &ScenarioSource, rows: Vec<NoticeRow>) {
    origin.located(rows).iter().for_each(warn);
}

/// Says that a lesson is played without its reader's actions, if it has any.
pub(super) fn mention_steps(scenario: &Compiled) {
    if scenario.plan.interventions.is_empty() && scenario.lesson.steps.iter().any(|step| step.action_count() > 0) {
        warn("notice: this lesson asks the reader to act; add --steps to perform its steps");
    }
}
