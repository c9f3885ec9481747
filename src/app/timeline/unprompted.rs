//! Finds the moments between two events at which a condition can change, such as the expiry of a lease.
//!
//! So a wait, a step and a goal see every change when it happens. A system from a user's crate declares nothing about its fields,
//! so all its nodes are tested after each event.

use super::predicate::{Compare, Operand, Predicate, SERVICE, Test};
use super::watch::compares;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::pair::part;
use netsplit_contract::run::Run;
use netsplit_toolkit as toolkit;

/// How far the search looks ahead in a run without events: one day.
const QUIET_US_MAX: u64 = 86_400_000_000;

/// The parts of a condition that time alone can change.
#[derive(Clone, Debug, Default)]
pub(super) struct Unprompted {
    /// The tests of fields that depend on the time.
    nodes: Vec<NodeTests>,
    /// The runs whose service is tested.
    services: Vec<RunSide>,
}

#[derive(Clone, Debug)]
struct NodeTests {
    which: RunSide,
    of: Vec<NodeId>,
    tests: Vec<Test>,
}

impl Unprompted {
    pub(super) fn of(condition: &Predicate, whole: &dyn Run) -> Unprompted {
        let mut found = Unprompted::default();
        for (which, atom) in condition.atoms() {
            match atom {
                Predicate::Nodes { of, tests, .. } => found.add_nodes(which, of, tests, part(whole, which)),
                Predicate::Verdict { property, .. } if property == SERVICE => found.services.push(which),
                _ => {}
            }
        }
        found
    }

    /// Whether time alone can change a part.
    pub(super) fn is_timed(&self) -> bool {
        !self.nodes.is_empty() || !self.services.is_empty()
    }

    /// The first time after `now_us` and before the run's next event at which a part changes.
    pub(super) fn first_change_us(&self, whole: &dyn Run, now_us: u64) -> Option<u64> {
        let until_us = match whole.next_due_us() {
            Some(due_us) => due_us.saturating_sub(1),
            None => now_us.saturating_add(QUIET_US_MAX),
        };
        if until_us <= now_us {
            return None;
        }
        let of_services = self.services.iter().filter_map(|which| service_change_us(part(whole, *which), now_us, until_us));
        of_services.chain(self.node_change_us(whole, now_us, until_us)).min()
    }

    fn add_nodes(&mut self, which: RunSide, mut of: Vec<NodeId>, mut tests: Vec<Test>, run: &dyn Run) {
        tests.retain(|test| run.info().is_timed(&test.field));
        if tests.is_empty() {
            return;
        }
        // `left = 5 s` is false both before and after its moment, whereas `left < 5 s` tells the two apart.
        for test in tests.clone() {
            if matches!(test.with, Operand::Int(_)) {
                tests.push(Test { compare: Compare::Less, ..test });
            }
        }
        if of.is_empty() {
            of.extend((0..run.cluster().servers).map(NodeId));
        }
        self.nodes.push(NodeTests { which, of, tests });
    }

    /// Bisects the time on copies of the run. Between two events, numbers move in one direction and fields only expire, so the
    /// results never return to what they were.
    fn node_change_us(&self, whole: &dyn Run, now_us: u64, until_us: u64) -> Option<u64> {
        if self.nodes.is_empty() {
            return None;
        }
        let now = self.results(whole);
        let differs_at = |at_us| {
            let mut later = whole.boxed_clone();
            later.advance_to(at_us);
            self.results(&*later) != now
        };
        if !differs_at(until_us) {
            return None;
        }
        let (mut same_us, mut changed_us) = (now_us, until_us);
        while changed_us - same_us > 1 {
            let middle_us = same_us.midpoint(changed_us);
            if differs_at(middle_us) { changed_us = middle_us } else { same_us = middle_us }
        }
        Some(changed_us)
    }

    /// For each node, the number of its fields and the result of each test.
    fn results(&self, whole: &dyn Run) -> Vec<usize> {
        let mut results = Vec::new();
        for NodeTests { which, of, tests } in &self.nodes {
            let run = part(whole, *which);
            for node in of.iter().filter_map(|id| run.node(*id)) {
                results.push(node.fields.len());
                results.extend(tests.iter().map(|test| usize::from(compares(run, &node, test))));
            }
        }
        results
    }
}

fn service_change_us(run: &dyn Run, now_us: u64, until_us: u64) -> Option<u64> {
    let now = toolkit::service_at(run, now_us)?;
    let mut at_us = now.alarm_us;
    while at_us <= until_us {
        let later = toolkit::service_at(run, at_us)?;
        if later.state != now.state {
            return Some(at_us);
        }
        at_us = later.alarm_us;
    }
    None
}
