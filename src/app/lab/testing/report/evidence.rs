//! The operations that violate a consistency model, or the decisive steps of servers whose logs fail a check, as the views explain them.

use netsplit_contract::consistency;
use netsplit_contract::run::Run;
use netsplit_shared_views::history::HistoryView;
use netsplit_toolkit::program_facts;
use netsplit_words::{self as words, Lang, Names};

/// The number of operations in a report.
const OPERATIONS_MAX: usize = 6;

/// A sentence and the last operations of the evidence. For a property that is no consistency model, the steps of its story.
pub(super) fn evidence_lines(run: &dyn Run, property: &str) -> Vec<String> {
    let Some(model) = consistency::model(property).filter(|_| run.consistency().is_some()) else {
        return step_lines(run, property);
    };
    let report = HistoryView::of_run(run, model, false, Lang::En).report();
    let mut operations = [report.sources, report.evidence].concat();
    operations.sort_by_key(|operation| operation.index);
    let mut lines = vec![format!("Evidence: {}", report.sentence)];
    for operation in &operations[operations.len().saturating_sub(OPERATIONS_MAX)..] {
        lines.push(format!("  {}", operation.text));
    }
    lines
}

fn step_lines(run: &dyn Run, property: &str) -> Vec<String> {
    let story = program_facts(run).and_then(|facts| facts.failure(Lang::En, &Names::of(run)));
    let Some(story) = story.filter(|story| story.property == property && !story.steps.is_empty()) else { return Vec::new() };
    let mut lines = vec!["Evidence:".to_owned()];
    for step in story.steps {
        lines.push(format!("  {}  {}", words::time(Lang::En, step.place.at_us), step.text));
    }
    lines
}
