//! The causal graph of an imported trace, and pictures of its whole space-time diagram.

use super::{Diagram, DiagramOptions, Texts};
use crate::foreign_text::isolated;
use netsplit_base::Fill;
use netsplit_drawing::scene::Scene;
use netsplit_import::traces::{Event, Host, Trace, raft_log};
use netsplit_timeline::causal_graph::{Axis, Building, Built, CausalGraph, Foreign, LaneKind, LaneState, NONE};
use netsplit_words::{self as words, Lang};

/// The graph of a trace: a lane for each host that has events. It is built in slices: see [`work`](TraceGraph::work).
#[derive(Clone, Debug)]
pub struct TraceGraph {
    stage: Stage,
}

#[derive(Clone, Debug)]
enum Stage {
    /// Events are being copied from the trace. `lanes` has each host's lane, if it has one.
    Collecting {
        imported: Box<Foreign>,
        lanes: Vec<Option<u16>>,
        empty: Box<Built>,
    },
    Building(Box<Building>),
    Done(Box<Built>),
}

/// The error for a trace that has more hosts or events than a graph can hold, or a causal cycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NoGraph;

impl TraceGraph {
    /// Builds the whole graph of a trace in one call.
    pub fn new(trace: &Trace) -> Result<TraceGraph, NoGraph> {
        let mut graph = TraceGraph::begin(trace)?;
        while !graph.work(trace, u32::MAX)? {}
        Ok(graph)
    }

    /// Starts a graph with the trace's lanes and no events.
    pub fn begin(trace: &Trace) -> Result<TraceGraph, NoGraph> {
        let mut imported = Foreign::new();
        let mut lane = |host: &Host| match host.events.is_empty() {
            true => Ok(None),
            false => imported.lane(host.name.clone()).map(Some).ok_or(NoGraph),
        };
        let lanes = trace.hosts.iter().map(&mut lane).collect::<Result<_, _>>()?;
        let named = trace.hosts.iter().filter(|host| !host.events.is_empty());
        let graph = CausalGraph::new(named.map(|host| (host.name.clone(), LaneKind::Process)));
        let empty = Box::new(Built { graph, ..Built::default() });
        let imported = Box::new(imported);
        Ok(TraceGraph { stage: Stage::Collecting { imported, lanes, empty } })
    }

    /// Continues building for about `budget` steps. True when the graph is whole. `trace` is the one that it was begun with.
    pub fn work(&mut self, trace: &Trace, budget: u32) -> Result<bool, NoGraph> {
        match &mut self.stage {
            Stage::Collecting { imported, lanes, .. } => {
                let from = imported.len();
                let start_us = trace.events.first().and_then(|first| first.at_us).unwrap_or(0);
                let has_roles = raft_log::has_facts(trace);
                for event in trace.events[from..].iter().take(budget.max(1) as usize) {
                    let lane = lanes.get(event.host as usize).copied().flatten().ok_or(NoGraph)?;
                    let at_us = event.at_us.filter(|_| trace.timed).map(|at_us| at_us.saturating_sub(start_us));
                    let origin = imported.event(lane, trace.parents(event), at_us, 0).ok_or(NoGraph)?;
                    if has_roles && let Some(state) = state(trace, event) {
                        imported.set_state(origin, state);
                    }
                }
                if imported.len() == trace.events.len() {
                    self.stage = Stage::Building(Box::new(std::mem::take(&mut **imported).build()));
                }
                Ok(false)
            }
            Stage::Building(building) => {
                let whole = building.work(budget).map_err(|_| NoGraph)?;
                if whole {
                    self.stage = Stage::Done(Box::new(building.take()));
                }
                Ok(whole)
            }
            Stage::Done(_) => Ok(true),
        }
    }

    /// The progress, in events of the trace. It equals their number only when the graph is complete.
    pub fn read(&self, trace: &Trace) -> u64 {
        let all = trace.events.len() as u64;
        // Taking them out is about a quarter of the work.
        match &self.stage {
            Stage::Collecting { imported, .. } => (imported.len() as u64 / 4).min(all.saturating_sub(1)),
            Stage::Building(building) => (all / 4 + building.read() * 3 / 4).min(all.saturating_sub(1)),
            Stage::Done(_) => all,
        }
    }

    fn so_far(&self) -> &Built {
        match &self.stage {
            Stage::Collecting { empty, .. } => empty,
            Stage::Building(building) => building.so_far(),
            Stage::Done(built) => built,
        }
    }

    /// The graph built so far, which has the trace's first events.
    pub fn graph(&self) -> &CausalGraph {
        &self.so_far().graph
    }

    /// The trace index of an event of the graph.
    pub fn origin(&self, event: u32) -> Option<u32> {
        self.so_far().origins.get(event as usize).copied()
    }

    /// The graph's event for a trace index; `None` if it is not built yet.
    pub fn event(&self, place: u32) -> Option<u32> {
        self.so_far().numbers.get(place as usize).copied().filter(|number| *number != NONE)
    }
}

/// The band that begins at a line of a Raft log.
fn state(trace: &Trace, event: &Event) -> Option<LaneState> {
    let field = |name| raft_log::field(trace, event, name);
    let follows = field(raft_log::VOTE).is_some_and(|vote| vote != trace.host(event));
    let (role, fill) = match field(raft_log::ROLE).or(follows.then_some("follower"))? {
        "leader" => ('L', Fill::Solid),
        "candidate" => ('C', Fill::Half),
        _ => ('F', Fill::Outline),
    };
    let epoch = field(raft_log::TERM).and_then(|term| term.parse().ok()).unwrap_or(0);
    Some(LaneState { role, fill, epoch, ..LaneState::default() })
}

/// Whether a trace is partial, has inferred messages, or has none.
pub(super) fn lacks_messages(trace: &Trace) -> bool {
    trace.partial() || raft_log::has_facts(trace) || trace.events.iter().all(|event| trace.parents(event).is_empty())
}

/// Supplies an imported trace's texts to the diagram.
#[derive(Clone, Copy, Debug)]
pub struct TraceTexts<'a> {
    trace: &'a Trace,
    graph: &'a TraceGraph,
    lang: Lang,
}

impl<'a> TraceTexts<'a> {
    /// The texts for a trace and its graph.
    pub fn new(trace: &'a Trace, graph: &'a TraceGraph, lang: Lang) -> TraceTexts<'a> {
        TraceTexts { trace, graph, lang }
    }
}

impl Texts for TraceTexts<'_> {
    fn event(&self, event: u32) -> String {
        let event = self.graph.origin(event).and_then(|place| self.trace.events.get(place as usize));
        event.map_or_else(String::new, |event| {
            format!("{}: {}", isolated(self.trace.host(event)), isolated(self.trace.message(event)))
        })
    }

    /// Messages have no names in such traces: they follow from the clocks.
    fn message(&self, _: u16) -> String {
        String::new()
    }

    fn lacks_messages(&self) -> bool {
        lacks_messages(self.trace)
    }

    fn labels(&self) -> Vec<String> {
        let partial = self.trace.partial().then(|| words::format(self.lang, "chip.partial", &[]));
        [words::format(self.lang, "chip.foreign", &[])].into_iter().chain(partial).collect()
    }
}

/// Maximum number of columns at full spacing; more columns are drawn closer together.
const COLUMNS_MAX: u32 = 1_000;

/// The picture of a whole trace in causal order, as wide as its events need. `None` if [`TraceGraph::new`] fails.
pub fn picture(trace: &Trace, lang: Lang) -> Option<Scene> {
    picture_along(trace, lang, Axis::Order)
}

/// Like [`picture`], but with a time axis if the events have times that differ.
pub fn picture_by_time(trace: &Trace, lang: Lang) -> Option<Scene> {
    let timed = trace.timed && trace.events.windows(2).any(|pair| pair[0].at_us != pair[1].at_us);
    picture_along(trace, lang, if timed { Axis::Time } else { Axis::Order })
}

fn picture_along(trace: &Trace, lang: Lang, axis: Axis) -> Option<Scene> {
    let graph = TraceGraph::new(trace).ok()?;
    let options = DiagramOptions { lang, axis, ..whole(graph.graph(), 48.0) };
    Some(Diagram::default().scene(graph.graph(), &options, None, &TraceTexts::new(trace, &graph, lang)))
}

/// The options that show a whole graph in causal order, as wide as its columns need. `row` is a lane's height in pixels.
pub(super) fn whole(graph: &CausalGraph, row: f64) -> DiagramOptions {
    let columns = graph.len().checked_sub(1).map_or(0, |last| graph.place(last, Axis::Order) as u32 + 1);
    let lanes = graph.lanes().len().min(400) as f64;
    let width = 120.0 + 16.0 * f64::from(columns.clamp(40, COLUMNS_MAX));
    let height = 60.0 + row * lanes.max(3.0);
    DiagramOptions { width, height, axis: Axis::Order, minimap: false, spoken: true, ..DiagramOptions::default() }
}
