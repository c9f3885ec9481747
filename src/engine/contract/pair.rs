//! Two runs behind one [`Run`], so that seeking, undo, branches and checkpoints treat them as one.
//!
//! Their events form one stream in the order of time, and an event's id says [which](netsplit_base::EventId::which) run it belongs
//! to. Neither world knows of the other. Verdicts and fingerprints cover both runs; all other queries are about the first, and
//! [`part`] gives either.

use super::byzantine::TraitorView;
use super::conflict::Conflict;
use super::consistency::Consistency;
use super::cost::Cost;
use super::inspect::{
    Enabled, EntryView, LinkView, MessageView, NodeStatus, NodeView, OperationTimes, OperationView, SystemInfo, Verdict,
};
use super::mixed::Systems;
use super::program::ProgramInfo;
use super::requirements::Requirement;
use super::run::Run;
use super::stored::Stored;
use super::tally::Tally;
use super::tolerance::Tolerance;
use netsplit_base::{Encoder, Fingerprint, NodeId, Note, RunSide};
use netsplit_sim::fault_counts::FaultCounts;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::{Action, Cluster, Cut, Operation, Refusal};
use netsplit_sim::trace::{Event, Sink};
use netsplit_sim::traitor::{Lie, TraitorAct};
use std::any::Any;
use std::collections::VecDeque;

/// One run of a pair, or `run` itself if it is not a pair.
pub fn part(run: &dyn Run, which: RunSide) -> &dyn Run {
    run.pair().map_or(run, |pair| &*pair.runs[which.index()])
}

/// The systems of both runs. A single run's system is both.
pub fn systems_of(run: &dyn Run) -> Systems<'static> {
    Systems(RunSide::BOTH.map(|which| part(run, which).info()))
}

/// Two runs that are always at the same time.
#[derive(Clone)]
pub struct Pair {
    runs: [Box<dyn Run>; 2],
    /// An action changes both worlds at once, but a step reports one event. The second run's events wait here.
    echoes: VecDeque<(Event, Echo)>,
    /// For each run, the number of its events before the current microsecond.
    earlier: [u64; 2],
    /// For each run, the number of its returns that were compared.
    compared: [usize; 2],
    difference: Option<Difference>,
    /// True once two different systems are known to have got different requests.
    requests_differ: bool,
    /// Measured only if the systems differ.
    costs: Option<[Cost; 2]>,
}

/// The first request that has returned in both runs, with different outcomes or answers.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Difference {
    /// Index of the event in which the later of the two returned.
    pub position: u64,
    /// Time of that event, microseconds.
    pub at_us: u64,
    /// The request in each run.
    pub operations: [OperationView; 2],
}

impl Pair {
    /// Joins two runs of the same cluster before their first events.
    pub fn new(runs: [Box<dyn Run>; 2]) -> Pair {
        let costs = (runs[0].info().id != runs[1].info().id).then(|| runs.each_ref().map(|run| Cost::new(run.cluster())));
        Pair { runs, echoes: VecDeque::new(), earlier: [0; 2], compared: [0; 2], difference: None, requests_differ: false, costs }
    }

    /// What a run has spent on its decisions; `None` if both runs are of one system.
    pub fn cost(&self, which: RunSide) -> Option<&Cost> {
        Some(&self.costs.as_ref()?[which.index()])
    }

    /// The first difference that a client has noticed so far.
    pub fn difference(&self) -> Option<&Difference> {
        self.difference.as_ref()
    }

    /// How many of the next steps only report events that the second run has already executed.
    pub fn echoes(&self) -> usize {
        self.echoes.len()
    }

    /// The run with the earliest due item; the first one in a tie.
    fn next(&self) -> Option<(u64, RunSide)> {
        RunSide::BOTH.into_iter().filter_map(|which| Some((self.runs[which.index()].next_due_us()?, which))).min()
    }

    /// Repeats an action in the second run after up to `simultaneous` events of this microsecond, as that run alone would.
    /// Otherwise an action could follow a planned fault in the first run and precede it in the second.
    fn repeat(&mut self, n: u32, action: &Action, simultaneous: u64) {
        let (run, mut echo) = (&mut self.runs[1], Echo::default());
        while run.executed() - self.earlier[1] < simultaneous
            && run.next_due_us().is_some_and(|due_us| due_us <= run.now_us())
            && let Some(event) = run.step(&mut echo)
        {
            self.echoes.push_back((event, std::mem::take(&mut echo)));
        }
        if let Ok(event) = run.act(n, action, &mut echo) {
            self.echoes.push_back((event, echo));
        }
    }

    /// Follows every reported event.
    fn finish(&mut self, which: RunSide, event: Event) -> Event {
        let (here, there) = (which.index(), which.other().index());
        if let Some(costs) = &mut self.costs {
            costs[here].record(&event, &*self.runs[here]);
        }
        while self.difference.is_none()
            && let Some(ours) = self.runs[here].returned(self.compared[here])
        {
            self.compared[here] += 1;
            if let Some(theirs) = self.runs[there].counterpart(&ours)
                && theirs.returned_us.is_some()
                && (ours.outcome != theirs.outcome || ours.response != theirs.response && self.has_same_requests())
            {
                let operations = if which == RunSide::First { [ours, theirs] } else { [theirs, ours] };
                self.difference = Some(Difference { position: self.executed() - 1, at_us: event.at_us, operations });
            }
        }
        tagged(&event, which)
    }

    /// Whether the clients of both runs have sent the same requests before now. The generators of two systems may write different
    /// values, and then different answers mean nothing.
    fn has_same_requests(&mut self) -> bool {
        if systems_of(self).differ() && !self.requests_differ {
            let is_past = |operation: &OperationView| operation.invoked_us < self.now_us();
            let [first, second] = self.runs.each_ref().map(|run| run.operations(usize::MAX).into_iter().filter(is_past));
            self.requests_differ = !first.map(|operation| operation.request).eq(second.map(|operation| operation.request));
        }
        !self.requests_differ
    }

    fn joint(&self, fingerprint: impl Fn(&dyn Run) -> Fingerprint) -> Fingerprint {
        let mut to = Encoder::new();
        self.runs.iter().for_each(|run| to.put(&fingerprint(&**run).0));
        to.fingerprint()
    }
}

/// Passes queries on to the first run.
macro_rules! of_first {
    ($($name:ident($($argument:ident: $kind:ty),*) -> $result:ty;)*) => {$(
        fn $name(&self, $($argument: $kind),*) -> $result {
            self.runs[0].$name($($argument),*)
        }
    )*};
}

impl Run for Pair {
    fn boxed_clone(&self) -> Box<dyn Run> {
        Box::new(self.clone())
    }

    fn pair(&self) -> Option<&Pair> {
        Some(self)
    }

    fn executed(&self) -> u64 {
        self.runs.iter().map(|run| run.executed()).sum::<u64>() - self.echoes.len() as u64
    }

    fn next_due_us(&self) -> Option<u64> {
        if self.echoes.is_empty() { self.next().map(|(due_us, _)| due_us) } else { Some(self.now_us()) }
    }

    fn step(&mut self, sink: &mut dyn Sink) -> Option<Event> {
        if let Some((event, echo)) = self.echoes.pop_front() {
            sink.carried(&echo.carried);
            sink.event(&tagged(&event, RunSide::Second));
            echo.notes.iter().for_each(|note| sink.note(note));
            return Some(self.finish(RunSide::Second, event));
        }
        let (due_us, which) = self.next()?;
        self.advance_to(due_us);
        let event = self.runs[which.index()].step(&mut Tagging { sink, which })?;
        Some(self.finish(which, event))
    }

    /// An action is refused only if every run that it reaches refuses it.
    fn act(&mut self, n: u32, action: &Action, sink: &mut dyn Sink) -> Result<Event, Refusal> {
        let simultaneous = self.executed().saturating_sub(self.earlier.iter().sum());
        let renumbered = systems_of(self).action_in_second(action);
        let [first, second] = &mut self.runs;
        // One answer goes to both runs, so both must send the same kinds of message.
        let is_ambiguous = first.info().id != second.info().id && first.lies().is_some() && second.lies().is_some();
        if is_ambiguous && matches!(action, Action::Traitor { act: TraitorAct::Write, .. }) {
            return Err(Refusal::NothingToDo("two-protocols"));
        }
        let in_second = action.reaches(RunSide::Second);
        match action.reaches(RunSide::First).then(|| first.act(n, action, sink)) {
            Some(Ok(event)) => {
                if in_second {
                    self.repeat(n, &renumbered, simultaneous);
                }
                Ok(self.finish(RunSide::First, event))
            }
            Some(Err(refusal)) if !in_second => Err(refusal),
            _ => {
                let event = second.act(n, &renumbered, &mut Tagging { sink, which: RunSide::Second })?;
                Ok(self.finish(RunSide::Second, event))
            }
        }
    }

    fn advance_to(&mut self, at_us: u64) {
        let at_us = self.next_due_us().map_or(at_us, |due_us| due_us.min(at_us));
        if at_us > self.now_us() {
            self.earlier = self.runs.each_ref().map(|run| run.executed());
            self.runs.iter_mut().for_each(|run| run.advance_to(at_us));
        }
    }

    fn run_fingerprint(&self) -> Fingerprint {
        self.joint(|run| run.run_fingerprint())
    }

    fn state_fingerprint(&self) -> Fingerprint {
        self.joint(|run| run.state_fingerprint())
    }

    fn program(&self) -> Option<ProgramInfo<'_>> {
        self.runs.iter().find_map(|run| run.program())
    }

    fn set_checking(&mut self, on: bool) {
        self.runs.iter_mut().for_each(|run| run.set_checking(on));
    }

    fn report_decisions(&mut self) {
        self.runs.iter_mut().for_each(|run| run.report_decisions());
    }

    fn accepts(&self, action: &Action) -> Result<(), Refusal> {
        self.runs[1].accepts(action).or_else(|_| self.runs[0].accepts(action))
    }

    fn lies(&self) -> Option<&'static [Lie]> {
        self.runs.iter().find_map(|run| run.lies())
    }

    fn has_turn(&self) -> bool {
        self.runs.iter().any(|run| run.has_turn())
    }

    fn verdicts(&self) -> Vec<Verdict> {
        self.runs.iter().flat_map(|run| run.verdicts()).collect()
    }

    fn violation_count(&self) -> u32 {
        self.runs.iter().map(|run| run.violation_count()).sum()
    }

    fn panic_message(&self) -> Option<&str> {
        self.runs[0].panic_message().or(self.runs[1].panic_message())
    }

    fn memory_bytes(&self) -> usize {
        self.runs.iter().map(|run| run.memory_bytes()).sum()
    }

    of_first! {
        as_any() -> Option<&dyn Any>;
        info() -> &'static SystemInfo;
        label() -> Option<(&'static str, Note)>;
        requirements() -> &'static [Requirement];
        tolerance(property: &str) -> Tolerance;
        cluster() -> Cluster;
        naming() -> NodeNames;
        now_us() -> u64;
        enabled() -> Vec<Enabled>;
        nodes() -> Vec<NodeView>;
        status(id: NodeId) -> Option<NodeStatus>;
        node(id: NodeId) -> Option<NodeView>;
        log(id: NodeId, first: u64, last: u64) -> Vec<EntryView>;
        last_write(id: NodeId) -> Option<Vec<NodeId>>;
        stored(id: NodeId) -> Stored;
        is_voter(id: NodeId) -> bool;
        quorum_size() -> Option<usize>;
        abstains(id: NodeId) -> bool;
        members(among: &[NodeId]) -> Option<super::members::Members>;
        is_chain() -> bool;
        messages() -> Vec<MessageView>;
        links() -> Vec<LinkView>;
        links_beside_cuts() -> Vec<LinkView>;
        cuts() -> Vec<Cut>;
        latest_operations(client: NodeId) -> Vec<OperationView>;
        latest_times(client: NodeId) -> Vec<OperationTimes>;
        is_stale(operation: &OperationView) -> bool;
        is_lost(operation: &OperationView) -> bool;
        conflict() -> Option<Conflict>;
        places() -> Vec<(&'static str, Vec<NodeId>)>;
        round_trip_us(from: NodeId, to: NodeId) -> Option<u64>;
        is_unsupported(operation: &OperationView) -> bool;
        detour(operation: &OperationView) -> Option<[NodeId; 2]>;
        operations(most: usize) -> Vec<OperationView>;
        operations_with(outcome: &str) -> usize;
        results_with(outcome: &str) -> usize;
        operation_count() -> usize;
        returned(n: usize) -> Option<OperationView>;
        counterpart(other: &OperationView) -> Option<OperationView>;
        tally() -> Tally;
        understands(operation: &Operation) -> bool;
        has_design() -> bool;
        action_verbs() -> &'static [&'static str];
        traitors() -> Vec<TraitorView>;
        consistency() -> Option<&Consistency>;
        fired() -> FaultCounts;
        planned_action(n: u32) -> Option<Action>;
    }
}

/// The event's cause and item keep the ids that they have in its own run.
fn tagged(event: &Event, which: RunSide) -> Event {
    Event { id: event.id.in_run(which), ..*event }
}

struct Tagging<'a> {
    sink: &'a mut dyn Sink,
    which: RunSide,
}

impl Sink for Tagging<'_> {
    fn carried(&mut self, bytes: &[u8]) {
        self.sink.carried(bytes);
    }

    fn event(&mut self, event: &Event) {
        self.sink.event(&tagged(event, self.which));
    }

    fn note(&mut self, note: &Note) {
        self.sink.note(note);
    }
}

/// The payload and notes of an event that is reported later.
#[derive(Clone, Default)]
struct Echo {
    carried: Vec<u8>,
    notes: Vec<Note>,
}

impl Sink for Echo {
    fn carried(&mut self, bytes: &[u8]) {
        self.carried = bytes.to_vec();
    }

    fn event(&mut self, _: &Event) {}

    fn note(&mut self, note: &Note) {
        self.notes.push(*note);
    }
}
