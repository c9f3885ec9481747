//! Isolation levels. Read uncommitted and read committed are Adya's PL-1 and PL-2, and take linear time: [`reads`] traces each
//! value to its only writer, and [`graph`] finds a cycle among the dependencies. Strict serializability implies all other levels.

mod graph;
mod levels;
mod reads;

pub use levels::Isolation;

use super::assessment::{Assessment, Statement, obstacle};
use super::{Budget, History, Judgment, Model, Reason, judge, notes};
use levels::{COMMITTED, STRICT, UNCOMMITTED, implies};
use reads::Reads;

/// Judges a history of transactions against isolation levels.
pub fn isolated(history: &History, isolation: Isolation, budget: Budget) -> Assessment {
    let model = isolation.levels().next().unwrap_or(STRICT);
    if let Some(reason) = obstacle(history) {
        return Assessment::unknown(model, reason);
    }
    by_weak_level(history, isolation).unwrap_or_else(|| by_strict_serializability(history, model, budget))
}

/// The verdict, if read committed or read uncommitted decides it. Their anomalies are the simplest, so they come first.
pub fn by_weak_level(history: &History, isolation: Isolation) -> Option<Assessment> {
    let weakest_above = |weak| Some((weak, isolation.levels().filter(|level| implies(level, weak)).last()?));
    let (weak, level) = [COMMITTED, UNCOMMITTED].into_iter().find_map(weakest_above)?;
    match Reads::new(history, weak == COMMITTED)?.check() {
        Err(anomaly) => Some(Assessment::violated(level, anomaly, history)),
        Ok(()) if isolation.levels().next() != Some(weak) => None,
        Ok(()) => Some(Assessment::passes(
            weak,
            Statement::new(if weak == COMMITTED { &notes::COMMITTED } else { &notes::UNCOMMITTED }),
        )),
    }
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
    pub fn is_strict(&self) -> bool {
        let of_search = [&notes::STRICT, &notes::NOT_STRICT, &notes::EXHAUSTED];
        self.model == STRICT && of_search.iter().any(|kind| kind.key == self.statement.kind.key)
    }
}
