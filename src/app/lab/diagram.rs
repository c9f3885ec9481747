//! The space-time diagram of a playback, kept up to date as the run advances.

use crate::playback::Playback;
use crate::program::output::ProgramMessage;
use crate::stage::Stage;
use crate::stage::chips::Chips;
use netsplit_base::{EventId, NodeId};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_shared_views::cluster::Chip;
use netsplit_shared_views::rows::RowContext;
use netsplit_shared_views::space_time::{Compared, Diagram, DiagramOptions, Now, Texts, role_of};
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::Cluster;
use netsplit_sim::trace::Event;
use netsplit_timeline::causal_graph::diff::{Content, Differences, Side};
use netsplit_timeline::causal_graph::{CausalGraph, LaneKind, RunGraph};
use netsplit_timeline::{BranchId, Replay, Session};
use netsplit_toolkit::past::Past;
use netsplit_words::{self as words, Names};

/// A session's causal graph and its diagram.
#[derive(Clone, Debug)]
pub struct LiveDiagram {
    run: RunGraph,
    names: NodeNames,
    /// The diagram's state: cached pictures, causal cones and searches.
    pub diagram: Diagram,
    /// Replays of the current and the compared branch. Their differences go to [`Diagram::compared`].
    replays: Option<[Replay; 2]>,
}

/// The progress of reading a run into its diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Read {
    /// The number of events read.
    pub read: u64,
    /// The number of events on the branch.
    pub all: u64,
    /// The progress of the comparison with another branch, in thousandths; 1000 without a comparison.
    pub compared: u32,
}

impl Read {
    /// True if the diagram is up to date with the run.
    pub fn is_whole(&self) -> bool {
        self.read >= self.all && self.compared == WHOLE
    }
}

const WHOLE: u32 = 1_000;

impl LiveDiagram {
    /// An empty diagram with a lane for each node.
    pub fn new(context: &RowContext) -> LiveDiagram {
        let Cluster { servers, .. } = context.names.cluster;
        let lane = |node: u16| {
            let kind = if node < servers { LaneKind::Server } else { LaneKind::Client };
            (words::node_name(context.lang, NodeId(node), context.names.nodes), kind)
        };
        let lanes = (0..context.names.cluster.nodes() as u16).map(lane);
        LiveDiagram { run: RunGraph::new(lanes, role_of), names: context.names.nodes, diagram: Diagram::default(), replays: None }
    }

    /// The graph of the events read so far.
    pub fn graph(&self) -> &CausalGraph {
        self.run.graph()
    }

    /// The graph and the diagram, borrowed together.
    pub fn parts(&mut self) -> (&CausalGraph, &mut Diagram) {
        (self.run.graph(), &mut self.diagram)
    }

    /// Reads at most `budget` more events of the run, and as many of each compared branch.
    pub fn follow(&mut self, session: &mut Session, budget: u32) -> Read {
        let branch = session.cursor().branch;
        if branch != self.run.branch() {
            let shared = session.branch_tree().shared(self.run.branch(), branch);
            self.diagram.sought.truncate(shared.min(u64::from(u32::MAX)) as u32);
            self.diagram.forget();
            self.replays = None;
        }
        if session.focus() != self.run.which() {
            self.restart(session);
        }
        self.run.follow(session, branch, budget);
        let compared = self.follow_other(session, budget);
        Read { read: u64::from(self.run.graph().len()), all: session.log().event_count(), compared }
    }

    /// Forgets all but the first events, because the branch's id now stands for another run.
    pub(crate) fn rewind(&mut self, events: u64) {
        let events = events.min(u64::from(u32::MAX)) as u32;
        self.run.truncate(events);
        self.diagram.sought.truncate(events);
        self.diagram.forget();
        self.replays = None;
    }

    /// Drops the pictures and search results, and begins any comparison again.
    fn restart(&mut self, session: &Session) {
        self.diagram.sought.truncate(0);
        self.diagram.forget();
        let other = self.replays.as_ref().zip(self.diagram.compared.as_ref());
        let other = other.map(|(replays, compared)| (replays[1].branch(), compared.name.clone()));
        self.compare(session, other);
    }

    /// Starts a comparison with a branch, given by id and name, or ends it. `follow` does the work.
    pub fn compare(&mut self, session: &Session, other: Option<(BranchId, String)>) {
        (self.replays, self.diagram.compared) = (None, None);
        let Some((other, name)) = other else { return };
        let branch = session.cursor().branch;
        let shared = session.branch_tree().shared(branch, other);
        self.replays = Some([branch, other].map(|branch| Replay::new(branch, shared)));
        let differences = Differences::new(shared.min(u64::from(u32::MAX)) as u32);
        self.diagram.compared = Some(Compared { differences, name });
    }

    /// Reads and compares more events of both branches. Returns the progress in thousandths.
    fn follow_other(&mut self, session: &Session, budget: u32) -> u32 {
        let Some((replays, Compared { differences, .. })) = self.replays.as_mut().zip(self.diagram.compared.as_mut()) else {
            return WHOLE;
        };
        let (mut ends, mut read, mut all) = (true, 0, 0);
        for (side, replay) in Side::BOTH.into_iter().zip(replays) {
            ends &= session.branch_tree().replay(replay, budget, |event, carried| {
                // In a pair, the events of the other run have no lane.
                let id = if event.id.which() == session.focus() { event.id } else { EventId::NONE };
                differences.push(side, Content::of(&Event { id, ..*event }, carried));
            });
            read += replay.position();
            all += session.branch_tree().event_count_on(replay.branch());
        }
        // A step for each event that was read, so that nothing piles up.
        if differences.work(budget.saturating_mul(2)) && ends {
            differences.end();
            return WHOLE;
        }
        (read * u64::from(WHOLE) / all.max(1)).min(u64::from(WHOLE) - 1) as u32
    }
}

/// Supplies a playback's event sentences, message names and status chips to the diagram.
pub struct RunTexts<'a>(pub &'a Playback);

impl Texts for RunTexts<'_> {
    fn event(&self, event: u32) -> String {
        self.0.stage().event(event)
    }

    fn message(&self, label: u16) -> String {
        self.0.stage().message(label)
    }

    fn message_type(&self, event: u32) -> Option<String> {
        self.0.stage().message_type(event)
    }

    fn chips(&self) -> Vec<Chip> {
        self.0.stage().chips()
    }
}

impl Texts for Stage<'_> {
    fn event(&self, event: u32) -> String {
        self.run.event_log().sentence(event.into()).unwrap_or_default()
    }

    fn message(&self, label: u16) -> String {
        self.run.row_context().names.messages.get(label as usize).map_or_else(String::new, |kind| kind.name.to_owned())
    }

    fn message_type(&self, event: u32) -> Option<String> {
        Some(self.run.user_program().message_of(&self.run.session().log().event(event.into())?)?.name())
    }

    fn past(&self) -> Option<(Past<'_>, Names)> {
        Some((Past::of(self), self.run.row_context().names))
    }

    fn chips(&self) -> Vec<Chip> {
        Chips::of(self).all(&ViewOptions { verdicts_elsewhere: true, ..ViewOptions::default() })
    }
}

/// Reads the run into its [`LiveDiagram`], which it creates on first use.
pub struct SpaceTime<'a> {
    pub(crate) playback: &'a mut Playback,
}

impl SpaceTime<'_> {
    /// A played message of a program, by its own id or by that of a shape: `message:ID`, `edge:N`, or `event:N` for its delivery
    /// or loss.
    pub fn program_message(&self, id: &str) -> Option<ProgramMessage> {
        self.playback.run.user_program().message(id, self.playback.space_time.as_ref().map(|live| live.graph()))
    }

    /// Reads at most `budget` new events into the diagram, and into its branch comparison if there is one.
    pub fn follow(&mut self, budget: u32) -> Read {
        let mut live = self.take();
        let read = live.follow(self.playback.run.session_mut(), budget);
        self.playback.space_time = Some(live);
        read
    }

    /// Reads the run into the diagram up to this event, or to its end.
    pub fn read_through(&mut self, event: u32) {
        let mut read_before = None;
        loop {
            let Read { read, .. } = self.follow(1_024);
            if read > u64::from(event) || read_before.replace(read) == Some(read) {
                return;
            }
        }
    }

    fn take(&mut self) -> Box<LiveDiagram> {
        let context = *self.playback.run.row_context();
        let mut live = self.playback.space_time.take().unwrap_or_else(|| Box::new(LiveDiagram::new(&context)));
        // Two systems may give their nodes different names.
        if live.names != context.names.nodes {
            let fresh = LiveDiagram::new(&context);
            (live.run, live.names) = (fresh.run, fresh.names);
            live.restart(self.playback.run.session());
        }
        live
    }

    /// Calls `work` with the graph, the diagram, the cursor and the run's texts.
    pub fn with_diagram<T>(&mut self, work: impl FnOnce(&CausalGraph, &mut Diagram, Now, &dyn Texts) -> T) -> T {
        let mut live = self.take();
        let stage = self.playback.stage();
        let (graph, diagram) = live.parts();
        diagram.strip = !stage.chips().is_empty();
        let answer = work(graph, diagram, stage.now(), &stage);
        self.playback.space_time = Some(live);
        answer
    }

    /// Starts comparing the diagram with another branch; `None` ends the comparison.
    pub fn compare(&mut self, branch: Option<u32>) {
        let mut live = self.take();
        let named = |id: u32| {
            self.playback.run.branch_list().all().into_iter().find(|row| row.id == id).map(|row| (BranchId(id), row.name))
        };
        live.compare(self.playback.run.session(), branch.and_then(named));
        self.playback.space_time = Some(live);
    }
}

impl Stage<'_> {
    fn now(&self) -> Now {
        Now { event: self.run.session().cursor().position.min(u64::from(u32::MAX)) as u32, at_us: self.run.now_us() }
    }

    /// A diagram, built from scratch, of all played events that are still in memory.
    pub fn space_time_scene(&self, options: &DiagramOptions) -> Scene {
        let mut live = LiveDiagram::new(self.run.row_context());
        live.run.read(self.run.session(), self.run.session().cursor().branch, u32::MAX);
        live.diagram.strip = !self.chips().is_empty();
        live.diagram.scene(live.run.graph(), options, Some(self.now()), self)
    }
}
