//! The four session guarantees (Terry et al., 1994), as far as clients can observe them.
//!
//! Each guarantee names writes that a reader must know. A read violates it by returning something *older* than such a write: the
//! initial value, or a write that causally precedes it. Concurrent writes may win in either order.

use super::graph::{Graph, INITIAL};
use crate::Model;
use crate::fuel::{Exhausted, Fuel};
use rustc_hash::{FxHashMap, FxHashSet};

pub(super) fn fits(graph: &Graph, session: &[u32], model: Model, fuel: &mut Fuel) -> Result<bool, Exhausted> {
    let (mut known, mut read) = (Writes::default(), Writes::default());
    let mut last_read = FxHashMap::default();
    let mut followed = FxHashSet::default();
    for &at in session {
        fuel.spend(16)?;
        let node = graph.node(at);
        if node.is_write && model == Model::ReadYourWrites {
            known.add(graph, at);
        }
        let Some(source) = node.source else { continue };
        let is_new = read.add(graph, source);
        let reversed = match model {
            Model::MonotonicReads => {
                known.add(graph, source);
                last_read.insert(node.key, source).is_some_and(|last| last != source && !is_new)
            }
            Model::MonotonicWrites | Model::WritesFollowReads if source != INITIAL => {
                let unvisited: Vec<u32> = before(graph, source).take_while(|earlier| followed.insert(*earlier)).collect();
                for earlier in unvisited.into_iter().rev() {
                    fuel.spend(8)?;
                    known.add(graph, dependency(graph, earlier, model).unwrap_or(INITIAL));
                }
                depends_on(graph, read.after(graph, node.key, source), source, model, fuel)?
            }
            _ => false,
        };
        if reversed || precedes(graph, source, known.after(graph, node.key, source), fuel)? {
            return Ok(false);
        }
    }
    Ok(true)
}

/// The earlier operations of a node's session, latest first.
fn before(graph: &Graph, at: u32) -> impl Iterator<Item = u32> {
    std::iter::successors(graph.node(at).previous, |earlier| graph.node(*earlier).previous)
}

/// The write that a session's later writes must follow because of this operation.
fn dependency(graph: &Graph, at: u32, model: Model) -> Option<u32> {
    if model == Model::MonotonicWrites { graph.node(at).is_write.then_some(at) } else { graph.node(at).source }
}

/// Whether the guarantee itself orders one of `writes` after `source`.
fn depends_on(graph: &Graph, writes: &[u32], source: u32, model: Model, fuel: &mut Fuel) -> Result<bool, Exhausted> {
    fuel.spend(writes.len())?;
    let since_source = |write: &u32| before(graph, *write).take_while(|earlier| rank(graph, *earlier) >= rank(graph, source));
    for earlier in writes.iter().flat_map(since_source) {
        fuel.spend(2)?;
        if dependency(graph, earlier, model) == Some(source) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether `source` is older than one of `writes`.
fn precedes(graph: &Graph, source: u32, writes: &[u32], fuel: &mut Fuel) -> Result<bool, Exhausted> {
    let (mut waiting, mut visited) = (writes.to_vec(), FxHashSet::default());
    while let Some(at) = waiting.pop() {
        fuel.spend(8)?;
        if source == INITIAL || at == source {
            return Ok(true);
        }
        waiting.extend(graph.causes(at).filter(|cause| rank(graph, *cause) >= rank(graph, source) && visited.insert(*cause)));
    }
    Ok(false)
}

fn rank(graph: &Graph, at: u32) -> u32 {
    if at == INITIAL { 0 } else { graph.ranks[at as usize] }
}

/// Writes by key, sorted by rank.
#[derive(Default)]
struct Writes(FxHashMap<u32, Vec<u32>>);

impl Writes {
    /// False if the write was there already. The initial value always is.
    fn add(&mut self, graph: &Graph, write: u32) -> bool {
        if write == INITIAL {
            return false;
        }
        let writes = self.0.entry(graph.node(write).key).or_default();
        let place = writes.binary_search_by_key(&rank(graph, write), |other| rank(graph, *other));
        place.map_err(|at| writes.insert(at, write)).is_err()
    }

    /// The writes that rank above `source`. Only these can be newer.
    fn after(&self, graph: &Graph, key: u32, source: u32) -> &[u32] {
        let writes = self.0.get(&key).map_or(&[][..], Vec::as_slice);
        &writes[writes.partition_point(|other| rank(graph, *other) <= rank(graph, source))..]
    }
}
