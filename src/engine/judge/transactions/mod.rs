//! Strict serializability: linearizability in which a transaction is one step on all its keys.
//!
//! Keys that transactions join form a *group*, and each group is judged alone. [`access`] sums up what a transaction does to each
//! key, [`problem`] adds what the whole group says about each value, and [`search`] looks for an order by moving through a
//! [`state`], with its [`focus`] on the next answer. Where it stalls, the transactions nearby are judged on their own.
//! [`sources`] completes the evidence. The search remembers states by 128-bit hashes, and treats equal hashes as equal states.

mod access;
mod focus;
mod problem;
mod search;
mod sources;
mod state;

use super::entry::{self, Entry};
use super::evidence::{shrink, with_sources};
use super::fuel::{Exhausted, Fuel};
use super::linear::{self, Points};
use super::{Call, DataType, Evidence, History, Judgment, Model, Operation, Reason, Value};
use problem::{Problem, Role};
use rustc_hash::FxHashMap;
use search::{End, Search};

pub(super) fn judge(history: &History, fuel: &mut Fuel) -> Judgment {
    let History { operations, initial } = history;
    let (groups, keys): (Vec<_>, Vec<_>) =
        grouped(operations).into_iter().partition(|entries| entries.iter().any(|entry| entry.call().is_transaction()));
    if let Some(reason) = unsupported(&groups, &keys) {
        return Judgment::Unknown(reason);
    }
    let (mut points, mut unknown) = (Points::default(), None);
    let mut accept = |judgment: Judgment| match judgment {
        Judgment::Passes { order } => points.add(order.iter().map(|index| Entry::new(*index, &operations[*index as usize]))),
        undecided => drop(unknown.get_or_insert(undecided)),
    };
    let explained =
        |judgment: Judgment| with_sources(judgment, Model::Linearizable, initial, operations.len(), |index| &operations[index]);
    match explained(fuel.share(2, |fuel| linear::judge(&keys, initial, fuel))) {
        Judgment::Violated(evidence) if evidence.sources.is_empty() => return sources::added(evidence, None, operations, fuel),
        violated @ Judgment::Violated(_) => return violated,
        judgment => accept(judgment),
    }
    // Each group first gets a short turn, so that a hard one cannot hide a violated one.
    let mut undecided: Vec<Group<'_>> = groups.iter().map(|entries| Group { entries, initial }).collect();
    for is_last_turn in [undecided.len() == 1, true] {
        let count = undecided.len();
        for (at, group) in std::mem::take(&mut undecided).into_iter().enumerate() {
            let parts = if is_last_turn { (count - at).min(2) } else { 2 * (count - at) };
            match fuel.share(parts as u64, |fuel| group.decide(fuel)) {
                Finding::Order(order) => accept(Judgment::Passes { order }),
                Finding::Stuck(_) if !is_last_turn => undecided.push(group),
                Finding::Stuck(stuck_at) => accept(Judgment::Unknown(Reason::TooManyOrders { stuck_at })),
                Finding::Conflict(suspects) => {
                    let evidence = fuel.share(2, |fuel| group.evidence(suspects, fuel));
                    return sources::added(evidence, Some(group), operations, fuel);
                }
            }
        }
    }
    unknown.unwrap_or_else(|| Judgment::Passes { order: points.merged() })
}

/// The entries of each set of keys that transactions join, in the order of their calls.
fn grouped(operations: &[Operation]) -> Vec<Vec<Entry<'_>>> {
    fn root(parents: &mut FxHashMap<u32, u32>, mut key: u32) -> u32 {
        while let Some(&parent) = parents.get(&key) {
            let Some(&grandparent) = parents.get(&parent) else { return parent };
            parents.insert(key, grandparent);
            key = grandparent;
        }
        key
    }
    let first_key = |entry: &Entry<'_>| entry.operation.steps().next().map_or(u32::MAX, |(key, _)| key);
    let mut parents = FxHashMap::default();
    for entry in entry::entries(operations.iter()) {
        for (key, _) in entry.operation.steps().skip(1) {
            let (a, b) = (root(&mut parents, first_key(&entry)), root(&mut parents, key));
            if a != b {
                parents.insert(a.max(b), a.min(b));
            }
        }
    }
    let rooted = entry::entries(operations.iter()).map(|entry| (root(&mut parents, first_key(&entry)), entry));
    entry::split(rooted, |(root, _)| *root).into_iter().map(|group| group.into_iter().map(|(_, entry)| entry).collect()).collect()
}

/// Why the history cannot be judged, if a transaction or one of its keys is used for more than a register.
fn unsupported(groups: &[Vec<Entry<'_>>], keys: &[Vec<Entry<'_>>]) -> Option<Reason> {
    let is_plain = |step: &Call| step.list_read().or(step.list_stored()).is_some() && !matches!(step, Call::Cas { .. });
    let in_group = groups.iter().flatten().find_map(|entry| match entry.call() {
        Call::Transaction(steps) => {
            (!steps.iter().all(|(_, step)| is_plain(step))).then_some(Reason::NotReadOrWrite(entry.index))
        }
        call => (call.data_type() != DataType::Register).then_some(Reason::MixedTypes(entry.index)),
    });
    in_group.or_else(|| keys.iter().find_map(|entries| entry::of_another_type(entries)).map(Reason::MixedTypes))
}

/// The result for one group. Its numbers are indexes in the history.
enum Finding {
    Order(Vec<u32>),
    /// These operations, sorted, contradict each other.
    Conflict(Vec<u32>),
    Stuck(Option<u32>),
}

#[derive(Clone, Copy)]
struct Group<'a> {
    entries: &'a [Entry<'a>],
    initial: &'a [Value],
}

/// The steps that a search may spend without getting further, before its first look for a local contradiction.
const PATIENCE: usize = 100_000;

impl Group<'_> {
    fn decide(self, fuel: &mut Fuel) -> Finding {
        let role = |entry: &Entry<'_>| if entry.required { Role::Required } else { Role::Optional };
        let problem = match Problem::new(self.entries, self.initial, &role, &mut 0) {
            Ok(problem) => problem,
            Err(index) => return Finding::Conflict(vec![index]),
        };
        let (mut search, mut patience) = (Search::new(&problem), PATIENCE);
        loop {
            let end = search.run(patience, fuel);
            match end {
                Ok(End::Order(order)) => return Finding::Order(order),
                Err(Exhausted) => return Finding::Stuck(Some(problem.tasks[search.furthest].index)),
                Ok(End::Impossible) => {
                    let all = || self.entries.iter().filter(|entry| entry.required).map(|entry| entry.index).collect();
                    let near = fuel.share(2, |fuel| self.conflict_near(search.furthest, &problem, fuel));
                    return Finding::Conflict(near.unwrap_or_else(all));
                }
                Ok(End::Stalled) => {
                    let steps = 4 * (patience + self.entries.len() * 16) as u64;
                    if let Some(suspects) = fuel.lend(steps, |fuel| self.conflict_near(search.furthest, &problem, fuel)) {
                        return Finding::Conflict(suspects);
                    }
                    patience = patience.saturating_mul(2).min(1 << 28);
                }
            }
        }
    }

    /// Looks for a contradiction among the 1, 4, 16, … answers on each side of a task.
    fn conflict_near(self, task: usize, problem: &Problem<'_>, fuel: &mut Fuel) -> Option<Vec<u32>> {
        let mut reach = 1;
        while reach < problem.tasks.len() && !fuel.is_empty() {
            let suspects = problem.suspects(task.saturating_sub(reach)..problem.tasks.len().min(task + reach));
            if let Ok(true) = fuel.share(2, |fuel| self.refutes(&suspects, &[], fuel)) {
                return Some(suspects);
            }
            reach *= 4;
        }
        None
    }

    fn evidence(self, suspects: Vec<u32>, fuel: &mut Fuel) -> Evidence {
        shrink(suspects, &|kept, fuel| self.refutes(kept, &[], fuel), fuel)
    }

    /// Whether the operations `kept` contradict each other when all others are optional, and those in `loose` are not even
    /// atomic. Both lists are sorted.
    fn refutes(self, kept: &[u32], loose: &[u32], fuel: &mut Fuel) -> Result<bool, Exhausted> {
        let role = |entry: &Entry<'_>| match kept.binary_search(&entry.index) {
            Ok(_) => Role::Required,
            Err(_) if loose.binary_search(&entry.index).is_ok() => Role::Loose,
            Err(_) => Role::Optional,
        };
        let mut work = 0;
        let Ok(problem) = Problem::new(self.entries, self.initial, &role, &mut work) else { return Ok(true) };
        fuel.spend(work)?;
        Ok(matches!(Search::new(&problem).run(usize::MAX, fuel)?, End::Impossible))
    }
}
