//! Dependencies between transactions, and their cycles.

use crate::Value;
use std::collections::VecDeque;

/// The transaction `later` has read or overwritten a value of the transaction `earlier`. Both are indexes in the history.
#[derive(Clone, Copy)]
pub(super) struct Dependency {
    pub(super) earlier: u32,
    pub(super) later: u32,
    /// The transaction whose read shows this.
    pub(super) reader: u32,
    pub(super) key: u32,
    pub(super) value: Value,
    pub(super) overwrites: bool,
}

/// By transaction, its dependencies on other transactions.
pub(super) struct Graph(Vec<Vec<Dependency>>);

#[derive(Clone, Copy)]
enum Visit {
    New,
    Open,
    Done,
}

impl Graph {
    pub(super) fn new(transactions: usize) -> Graph {
        Graph(vec![Vec::new(); transactions])
    }

    pub(super) fn add(&mut self, dependency: Dependency) {
        if dependency.earlier != dependency.later {
            self.0[dependency.later as usize].push(dependency);
        }
    }

    /// The shortest cycle through some transaction. Dependencies by a read count only `with_reads`.
    pub(super) fn cycle(&self, with_reads: bool) -> Option<Vec<Dependency>> {
        let start = self.on_cycle(with_reads)?;
        let (mut reached_by, mut queue) = (vec![None; self.0.len()], VecDeque::from([start]));
        while reached_by[start].is_none() {
            for dependency in self.of(queue.pop_front()?, with_reads) {
                reached_by[dependency.earlier as usize].get_or_insert_with(|| {
                    queue.push_back(dependency.earlier as usize);
                    dependency
                });
            }
        }
        let back = |last: &&Dependency| reached_by[last.later as usize].filter(|_| last.later as usize != start);
        Some(std::iter::successors(reached_by[start], back).copied().collect())
    }

    fn of(&self, transaction: usize, with_reads: bool) -> impl Iterator<Item = &Dependency> {
        self.0[transaction].iter().filter(move |dependency| with_reads || dependency.overwrites)
    }

    /// A transaction that depends on itself. The search keeps its own stack, because a chain can be as long as the history.
    fn on_cycle(&self, with_reads: bool) -> Option<usize> {
        let (mut visits, mut stack) = (vec![Visit::New; self.0.len()], Vec::new());
        for root in 0..self.0.len() {
            visits[root] = Visit::Open;
            stack.push((root, self.of(root, with_reads)));
            while let Some((at, rest)) = stack.last_mut() {
                match rest.next().map(|each| (each.earlier as usize, visits[each.earlier as usize])) {
                    Some((next, Visit::Open)) => return Some(next),
                    Some((next, Visit::New)) => {
                        visits[next] = Visit::Open;
                        stack.push((next, self.of(next, with_reads)));
                    }
                    Some((_, Visit::Done)) => {}
                    None => {
                        visits[*at] = Visit::Done;
                        stack.pop();
                    }
                }
            }
        }
        None
    }
}
