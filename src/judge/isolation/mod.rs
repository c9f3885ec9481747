//! Isolation levels. Read uncommitted and read committed are Adya's PL-1 and PL-2, and take linear time: [`reads`] traces each
//! value to its only writer, and [`graph`] finds a cycle among the dependencies. Strict serializability implies all other levels.

mod graph;
mod levels;
mod reads;

pub use levels::Isolation;

use super::assessment::{Assessment, Statement, obstacle};
use super::{Budget, History, Judgment, Model, Reason, judge, notes};
use levels::{COMMITTED, STRICT, UNCOMMITTED};
use reads::Reads;

/// Judges a history of transactions against isolation levels.
pub(crate) fn isolated(history: &History, isolation: Isolation, budget: Budget) -> Assessment {
    let model = isolation.levels().next().unwrap_or(STRICT);
    if let Some(reason) = obstacle(history) {
        return Assessment::unknown(model, reason);
    }
    if let Some(weak) = isolation.levels().find(|level| matches!(*level, COMMITTED | UNCOMMITTED)) {
        match Reads::new(history, weak == COMMITTED).map(Reads::check) {
            Some(Err(anomaly)) => return Assessment::violated(weak, anomaly, history),
            Some(Ok(())) if model == COMMITTED => return Assessment::passes(model, Statement::new(&notes::COMMITTED)),
            Some(Ok(())) if model == UNCOMMITTED => return Assessment::passes(model, Statement::new(&notes::UNCOMMITTED)),
            _ => {}
        }
    }
    by_strict_serializability(history, model, budget)
}

fn by_strict_serializability(history: &History, model: &'static str, budget: Budget) -> Assessment {
    let judgment = judge(history, Model::Linearizable, budget);
    let statement = match &judgment {
        Judgment::Passes { .. } => Statement::new(&notes::STRICT),
        Judgment::Violated(evidence) if model == STRICT => {
            let client = evidence.operations.last().map_or(0, |index| history.operations[*index as usize].client);
            Statement { client, ..Statement::new(&notes::NOT_STRICT) }
        }
        Judgment::Unknown(Reason::TooManyOrders { .. }) => Statement::new(&notes::EXHAUSTED),
        Judgment::Violated(_) if !matches!(model, COMMITTED | UNCOMMITTED) => {
            return Assessment::unknown(model, &notes::UNCHECKED);
        }
        _ => return Assessment::unknown(model, &notes::UNTRACEABLE),
    };
    Assessment { model, judgment: Some(judgment), statement }
}

impl Assessment {
    /// Whether the judgment is that of [`Model::Linearizable`], which the History view explains in more detail.
    pub(crate) fn is_strict(&self) -> bool {
        self.model == STRICT
    }
}
