//! The lines about the consistency models that a system does not promise.

use super::standings;
use netsplit_contract::run::Run;
use netsplit_judge::{Call, Model};
use netsplit_shared_views::history::StandingRow;
use netsplit_words::Lang;

/// A line for each model that has no verdict of its own.
pub(super) fn all(run: &dyn Run, lang: Lang) -> Vec<String> {
    unchecked(standings(run, lang), run).iter().map(line).collect()
}

/// The lines of the [`informative`] models.
pub(super) fn folded(run: &dyn Run, lang: Lang) -> Vec<String> {
    informative(run, lang).iter().map(line).collect()
}

/// Leaves out the models that a passing stronger one implies, and all unknown ones but the first. Locks get only linearizability.
pub(crate) fn informative(run: &dyn Run, lang: Lang) -> Vec<StandingRow> {
    let mut rows: Vec<StandingRow> = Vec::new();
    for (model, row) in Model::ALL.into_iter().zip(standings(run, lang)) {
        let implies_rest = model <= Model::Causal && row.status == "passes";
        if row.status != "unknown" || rows.iter().all(|earlier| earlier.status != "unknown") {
            rows.push(row);
        }
        if implies_rest || has_only_locks(run) {
            break;
        }
    }
    unchecked(rows, run)
}

fn has_only_locks(run: &dyn Run) -> bool {
    let Some(consistency) = run.consistency() else { return false };
    consistency.monitor().operations().iter().all(|operation| matches!(operation.call, Call::Acquire | Call::Release))
}

fn unchecked(mut rows: Vec<StandingRow>, run: &dyn Run) -> Vec<StandingRow> {
    let verdicts = run.verdicts();
    rows.retain(|row| verdicts.iter().all(|verdict| verdict.property != row.model));
    rows
}

fn line(row: &StandingRow) -> String {
    if row.status == "passes" { row.verdict.clone() } else { format!("{}. {}", row.verdict, row.sentence) }
}
