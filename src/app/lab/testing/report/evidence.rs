//! The operations that violate a consistency model, as the History view explains them.

use netsplit_contract::consistency;
use netsplit_contract::run::Run;
use netsplit_shared_views::history::HistoryView;
use netsplit_words::Lang;

/// The number of operations in a report.
const OPERATIONS_MAX: usize = 6;

/// A sentence and the last operations of the evidence. There is no line if the property is no consistency model.
pub(super) fn evidence_lines(run: &dyn Run, property: &str) -> Vec<String> {
    let Some(model) = consistency::model(property).filter(|_| run.consistency().is_some()) else { return Vec::new() };
    let report = HistoryView::of_run(run, model, false, Lang::En).report();
    let mut operations = [report.sources, report.evidence].concat();
    operations.sort_by_key(|operation| operation.index);
    let mut lines = vec![format!("Evidence: {}", report.sentence)];
    for operation in &operations[operations.len().saturating_sub(OPERATIONS_MAX)..] {
        lines.push(format!("  {}", operation.text));
    }
    lines
}
