//! Exports the lab's own run as a trace, so that the tools for imported traces can read it.

use crate::playback::Playback;
use crate::run::SLICE;
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, NodeId, OrderBreak};
use netsplit_import::traces::Trace;
use netsplit_import::traces::trace::{Build, Draft, Entry, Texts};
use netsplit_words as words;
use std::sync::Arc;

/// Exports a run as a trace, in slices. Each node event gets its sentence, its time, and its two causal edges: the previous event
/// of its process, and the cause. As in the causal graph, an [`OrderBreak`] removes one of them.
#[derive(Debug)]
pub struct Recorder {
    stage: Stage,
}

#[derive(Debug)]
enum Stage {
    Reading { draft: Box<Draft>, texts: Box<Texts>, hosts: Vec<Hosts>, from: u64, to: u64 },
    Building(Box<Build>),
    Done(Box<Trace>),
}

/// The hosts that stand for one node. A host's events are always ordered, so each new process needs its own: `S2`, then `S2#2`.
#[derive(Debug)]
struct Hosts {
    node_name: String,
    /// For each process after the first, the number of the node's events before it.
    starts: Vec<u32>,
}

impl Hosts {
    /// The host of the node's `n`-th event, and the event's number there. Both count from 1.
    fn place_of(&self, n: u32) -> (String, u32) {
        match self.starts.partition_point(|start| *start < n) {
            0 => (self.node_name.clone(), n),
            restarts => (format!("{}#{}", self.node_name, restarts + 1), n - self.starts[restarts - 1]),
        }
    }
}

impl Recorder {
    /// A recorder for all events before the cursor.
    pub fn new(playback: &Playback) -> Recorder {
        let context = playback.run().row_context();
        let nodes = context.names.cluster.nodes() as u16;
        let name = |node| words::node_name(context.lang, NodeId(node), context.names.nodes).replace(' ', "-");
        let names: Vec<String> = (0..nodes).map(name).collect();
        let mut draft = Box::new(Draft::named(""));
        names.iter().for_each(|name| draft.host(name));
        let hosts = names.into_iter().map(|node_name| Hosts { node_name, starts: Vec::new() }).collect();
        Recorder { stage: Stage::Reading { draft, texts: Box::default(), hosts, from: 0, to: playback.cursor().event } }
    }

    /// Records until the trace is complete or `spent` returns true. Returns whether the trace is complete.
    pub fn work(&mut self, playback: &mut Playback, spent: &mut dyn FnMut() -> bool) -> bool {
        loop {
            match &mut self.stage {
                Stage::Done(_) => return true,
                Stage::Reading { draft, texts, hosts, from, to } => {
                    let rows = playback.run_mut().events(*from..(*from + SLICE).min(*to));
                    *from += rows.len() as u64;
                    for row in rows.iter().filter(|row| row.id.which() == playback.run().focus()) {
                        let Some(node) = row.node.filter(|node| node.index() < hosts.len()) else { continue };
                        let session = playback.run().session();
                        let order = session.log().notes(row.n).iter().find_map(|note| note.kind.order);
                        if order == Some(OrderBreak::NewProcess) && row.id.n() > 0 {
                            hosts[node.index()].starts.push(row.id.n());
                        }
                        if let Some((sender, n)) = session.log().event(row.n).and_then(|event| at_node(event.cause))
                            && sender != node
                            && order != Some(OrderBreak::IgnoredMessage)
                        {
                            let (host, n) = hosts[sender.index()].place_of(n);
                            draft.clock(&host, n);
                        }
                        let (host, _) = hosts[node.index()].place_of(row.id.n() + 1);
                        let message = texts.make(&row.text);
                        draft.begin(&host);
                        draft.event_after(Entry { host: &host, line: 0, clock_at: 0, message, at_us: Some(row.at_us) });
                    }
                    if rows.is_empty() || *from >= *to {
                        let (draft, texts) = (std::mem::take(&mut **draft), std::mem::take(&mut **texts));
                        self.stage = Stage::Building(Box::new(Build::new(draft, Arc::new(texts))));
                    }
                }
                Stage::Building(build) => {
                    if !build.work(spent) {
                        return false;
                    }
                    let empty = Box::new(Build::new(Draft::default(), Arc::default()));
                    let build = std::mem::replace(build, empty);
                    self.stage = Stage::Done(Box::new(build.finish_into()));
                }
            }
            if spent() {
                return matches!(self.stage, Stage::Done(_));
            }
        }
    }

    /// The trace, once it is complete.
    pub fn trace(&self) -> Option<&Trace> {
        match &self.stage {
            Stage::Done(trace) => Some(trace),
            _ => None,
        }
    }
}

/// The node of an event and its number there, from 1; `None` if the event is not at a node.
fn at_node(id: EventId) -> Option<(NodeId, u32)> {
    let there = id != EventId::NONE && id.place().kind() == PlaceKind::Node;
    there.then(|| (id.place().node(), id.n() + 1))
}
