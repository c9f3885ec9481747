//! The causal order of reads and writes: each operation follows its session's previous one, and a read follows its write.

use super::GAVE_UP;
use crate::entry::{Entry, InSession, predecessors, split};
use crate::fuel::{Exhausted, Fuel};
use crate::{Call, Reason, Value};
use rustc_hash::{FxHashMap, FxHashSet};

/// In place of a write: the initial value.
pub(super) const INITIAL: u32 = u32::MAX;

/// An operation. Its numbers are positions in [`Graph::nodes`].
pub(super) struct Node {
    pub(super) key: u32,
    pub(super) session: u32,
    pub(super) previous: Option<u32>,
    pub(super) is_write: bool,
    pub(super) required: bool,
    /// For a read: the write that it returned.
    pub(super) source: Option<u32>,
}

pub(super) struct Graph {
    pub(super) nodes: Vec<Node>,
    /// By node: its place in one order that puts causes first.
    pub(super) ranks: Vec<u32>,
}

/// Whether a model allows what one session, given by its nodes, has read.
pub(super) type Fits<'a> = &'a dyn Fn(&Graph, &[u32], &mut Fuel) -> Result<bool, Exhausted>;

/// Whether reads can be matched with writes so that every session fits. The comparison in a compare-and-set is ignored, and keys
/// with other calls are left out, so with either only a violation is certain.
pub(super) fn any_fits(entries: &[InSession<'_>], initial: &[Value], fits: Fits<'_>, fuel: &mut Fuel) -> Result<bool, Reason> {
    fuel.spend(entries.len() * 16).map_err(|Exhausted| GAVE_UP)?;
    let is_cas = |entry: &Entry<'_>| matches!(entry.call(), Call::Cas { .. });
    let mut others = entries.iter().map(|item| item.entry).filter(|entry| is_cas(entry) || value_of(entry).is_none());
    let other_keys: FxHashSet<u32> = others.clone().filter(|entry| !is_cas(entry)).map(|entry| entry.operation.key).collect();
    let is_plain = |item: &&InSession<'_>| !other_keys.contains(&item.entry.operation.key) && !item.entry.is_mismatch();
    let plain: Vec<_> = entries.iter().filter(is_plain).copied().collect();
    match (match_reads(&plain, initial, fits, fuel)?, others.next()) {
        (true, Some(other)) => Err(Reason::NotReadOrWrite(other.index)),
        (found, _) => Ok(found),
    }
}

fn value_of<'a>(entry: &Entry<'a>) -> Option<&'a [Value]> {
    entry.read().or_else(|| entry.written())
}

fn match_reads(entries: &[InSession<'_>], initial: &[Value], fits: Fits<'_>, fuel: &mut Fuel) -> Result<bool, Reason> {
    let mut graph = Graph::unmatched(entries);
    let subject = |at: usize| (entries[at].entry.operation.key, value_of(&entries[at].entry));
    let mut writes: FxHashMap<_, Vec<u32>> = FxHashMap::default();
    for (at, node) in graph.nodes.iter().enumerate() {
        let sources =
            writes.entry(subject(at)).or_insert_with(|| Vec::from_iter((subject(at).1 == Some(initial)).then_some(INITIAL)));
        sources.extend(node.is_write.then_some(at as u32));
    }
    let mut choices = Vec::new();
    for (at, node) in graph.nodes.iter_mut().enumerate().filter(|(_, node)| !node.is_write) {
        match writes[&subject(at)].as_slice() {
            [] => return Ok(false),
            [only] => node.source = Some(*only),
            several => choices.push((at, several)),
        }
    }
    let sessions = split((0..entries.len() as u32).filter(|at| graph.node(*at).required), |at| graph.node(*at).session);
    if !graph.all_fit(&sessions, fits, fuel).map_err(|Exhausted| GAVE_UP)? {
        return Ok(false);
    }
    fuel.share(2, |fuel| graph.choose(&choices, &sessions, fits, fuel)).map_err(|Exhausted| Reason::RepeatedValues)
}

impl Graph {
    fn unmatched(entries: &[InSession<'_>]) -> Graph {
        let node = |(InSession { entry, session }, previous): (&InSession<'_>, Option<u32>)| Node {
            key: entry.operation.key,
            session: *session,
            previous,
            is_write: !entry.call().is_read(),
            required: entry.required,
            source: None,
        };
        Graph { nodes: entries.iter().zip(predecessors(entries)).map(node).collect(), ranks: Vec::new() }
    }

    pub(super) fn node(&self, at: u32) -> &Node {
        &self.nodes[at as usize]
    }

    /// The operations that directly precede one.
    pub(super) fn causes(&self, at: u32) -> impl Iterator<Item = u32> + use<> {
        let node = self.node(at);
        node.previous.into_iter().chain(node.source.filter(|source| *source != INITIAL))
    }

    /// Tries the writes of each read whose value was written several times, beginning with the last one before the read.
    fn choose(
        &mut self,
        reads: &[(usize, &[u32])],
        sessions: &[Vec<u32>],
        fits: Fits<'_>,
        fuel: &mut Fuel,
    ) -> Result<bool, Exhausted> {
        let mut tried = vec![0; reads.len()];
        let mut depth = 0;
        while let Some(&(read, writes)) = reads.get(depth) {
            if tried[depth] == writes.len() {
                (tried[depth], self.nodes[read].source) = (0, None);
                let Some(above) = depth.checked_sub(1) else { return Ok(false) };
                depth = above;
                continue;
            }
            let earlier = writes.partition_point(|write| *write == INITIAL || (*write as usize) < read);
            self.nodes[read].source = Some(writes[earlier.checked_sub(tried[depth] + 1).unwrap_or(tried[depth])]);
            tried[depth] += 1;
            depth += usize::from(self.all_fit(sessions, fits, fuel)?);
        }
        Ok(true)
    }

    fn all_fit(&mut self, sessions: &[Vec<u32>], fits: Fits<'_>, fuel: &mut Fuel) -> Result<bool, Exhausted> {
        fuel.spend(32 + self.nodes.len() * 4)?;
        let Some(ranks) = rank(self.nodes.len(), |at| self.causes(at)) else { return Ok(false) };
        self.ranks = ranks;
        for session in sessions.iter().filter(|session| session.iter().any(|at| self.node(*at).source.is_some())) {
            if !fits(self, session, fuel)? {
                return Ok(false);
            }
        }
        Ok(true)
    }
}

/// Ranks nodes from 1 so that causes come first; `None` if there is a cycle.
pub(super) fn rank<I: Iterator<Item = u32>>(count: usize, causes: impl Fn(u32) -> I) -> Option<Vec<u32>> {
    const ON_PATH: u32 = u32::MAX;
    let (mut ranks, mut ranked, mut path) = (vec![0; count], 0, Vec::new());
    for root in 0..count {
        if ranks[root] == 0 {
            path.push((root, causes(root as u32)));
        }
        while let Some((at, rest)) = path.last_mut() {
            ranks[*at] = ON_PATH;
            match rest.next().map(|cause| (cause, ranks[cause as usize])) {
                Some((cause, 0)) => path.push((cause as usize, causes(cause))),
                Some((_, ON_PATH)) => return None,
                Some(_) => {}
                None => {
                    ranked += 1;
                    ranks[*at] = ranked;
                    path.pop();
                }
            }
        }
    }
    Some(ranks)
}
