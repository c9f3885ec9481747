//! Causal memory (Ahamad et al., 1995), one reader at a time.
//!
//! A write that must precede a read of its key must also precede the write which that read returned. These edges can force
//! writes before *earlier* reads only, so one pass from the last read to the first finds them all. The reader fits if they form
//! no cycle with the causal order (Bouajjani et al., 2017).

use super::graph::{Graph, INITIAL, rank};
use crate::fuel::{Exhausted, Fuel};
use rustc_hash::FxHashMap;
use std::collections::BinaryHeap;

pub(super) fn fits(graph: &Graph, session: &[u32], fuel: &mut Fuel) -> Result<bool, Exhausted> {
    let count = graph.nodes.len();
    fuel.spend(32 + count * 6)?;
    let mut view =
        View { graph, first_read: vec![u32::MAX; count], overwrites: vec![Vec::new(); count], writes: FxHashMap::default() };
    let mut last_read = FxHashMap::default();
    let mut reads = Vec::new();
    for (read, source) in session.iter().filter_map(|at| Some((*at, graph.node(*at).source?))) {
        view.put_before(read, read, fuel)?;
        reads.push((read, source, last_read.insert(graph.node(read).key, (read, source))));
    }
    for (read, source, previous) in reads.into_iter().rev() {
        let mut older = view.take_writes(graph.node(read).key, previous.map(|(read, _)| read), read);
        older.extend(previous.map(|(_, source)| source));
        for write in older.into_iter().filter(|write| ![source, INITIAL].contains(write)) {
            if source == INITIAL {
                return Ok(false);
            }
            view.overwrites[source as usize].push(write);
            view.put_before(write, view.first_read[source as usize], fuel)?;
        }
    }
    Ok(rank(count, |at| view.causes(at)).is_some())
}

/// The order in which one reader must have seen the operations.
struct View<'a> {
    graph: &'a Graph,
    /// By node: the first of the reader's reads that it must precede.
    first_read: Vec<u32>,
    /// By write: the writes that it must follow, beyond the causal order.
    overwrites: Vec<Vec<u32>>,
    /// By key: (first read, write). A write is added again when its first read changes.
    writes: FxHashMap<u32, BinaryHeap<(u32, u32)>>,
}

impl View<'_> {
    fn causes(&self, at: u32) -> impl Iterator<Item = u32> {
        self.graph.causes(at).chain(self.overwrites[at as usize].iter().copied())
    }

    /// Records that a node, and so its whole past, precedes a read.
    fn put_before(&mut self, node: u32, read: u32, fuel: &mut Fuel) -> Result<(), Exhausted> {
        let (mut next, mut waiting) = (Some(node), Vec::new());
        while let Some(at) = next {
            fuel.spend(4)?;
            if read < self.first_read[at as usize] {
                self.first_read[at as usize] = read;
                if self.graph.node(at).is_write {
                    self.writes.entry(self.graph.node(at).key).or_default().push((read, at));
                }
                waiting.extend(self.causes(at));
            }
            next = waiting.pop();
        }
        Ok(())
    }

    /// Removes the writes of a key whose first read is later than `after`, up to `until`.
    fn take_writes(&mut self, key: u32, after: Option<u32>, until: u32) -> Vec<u32> {
        let Some(writes) = self.writes.get_mut(&key) else { return Vec::new() };
        let later = std::iter::from_fn(|| if Some(writes.peek()?.0) > after { writes.pop() } else { None });
        later.filter(|(read, _)| *read <= until).map(|(_, write)| write).collect()
    }
}
