//! The whole input of a search.

use super::goal::Goal;
use super::systematic::Bounds;
use netsplit_sim::plan::{Moment, Plan};
use netsplit_toolkit as toolkit;
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// The cluster sizes that a first plan tries, in order.
const SIZES: [u16; 7] = [3, 2, 1, 4, 5, 6, 7];
/// The smallest cluster that tolerates a traitor.
const BYZANTINE_SIZE: u16 = 4;

/// The whole input of a search. The same query gives the same result on any machine, with any number of workers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Query {
    /// The run to continue. It must not be a pair.
    pub plan: Plan,
    /// The moment at which the search takes over. Later interventions are ignored.
    pub from: Moment,
    /// What the search looks for.
    pub goal: Goal,
    /// How it looks.
    pub method: Method,
}

/// A way to search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Method {
    /// Every order of events within bounds, shortest runs first.
    Systematic(Bounds),
    /// Random runs, with faults at the moments that matter.
    Guided(Seeds),
}

/// The seeds of a guided search. Each seed is a series of runs that depends on no other.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Seeds {
    /// The seeds of all shards together.
    pub range: Range<u64>,
    /// Shard K of N, with K from 1: the seeds that leave the remainder K - 1 when divided by N.
    pub shard: (u64, u64),
    /// Whether runs may have another cluster size, settings and workload. The finding is then a new run, not a branch.
    pub varies: bool,
}

impl Seeds {
    /// The shard's seed number `n`, from 0; `None` past its last one.
    pub fn nth(&self, n: u64) -> Option<u64> {
        let (Range { start, end }, (k, all)) = (self.range.clone(), self.shard);
        let first = (start - start.checked_rem(all)?).checked_add(k.checked_sub(1)?)?;
        let first = if first < start { first.checked_add(all)? } else { first };
        first.checked_add(n.checked_mul(all)?).filter(|seed| *seed < end)
    }
}

/// The plan from which to search a system without a scenario: a small cluster with default settings and one client. `None` if
/// there is no such system.
pub fn first_plan(system: &str) -> Option<Plan> {
    let open = |servers| {
        let mut plan = Plan::new(system, servers, 1);
        plan.cluster.clients = 1;
        let plan = toolkit::sized(plan);
        toolkit::open(&plan).ok().map(|run| (plan, run))
    };
    match SIZES.into_iter().find_map(open)? {
        (_, run) if run.lies().is_some_and(|lies| !lies.is_empty()) => Some(open(BYZANTINE_SIZE)?.0),
        (plan, _) => Some(plan),
    }
}
