//! The object-safe interface of a running world. The timeline, scenario, view and web modules see nothing else.

use super::byzantine::TraitorView;
use super::conflict::Conflict;
use super::consistency::Consistency;
use super::inspect::{
    Enabled, EntryView, LinkView, MessageView, NodeBefore, NodeStatus, NodeView, OperationTimes, OperationView, SystemInfo,
    Verdict,
};
use super::members::Members;
use super::pair::Pair;
use super::program::ProgramInfo;
use super::requirements::Requirement;
use super::stored::Stored;
use super::tally::Tally;
use super::tolerance::Tolerance;
use netsplit_base::{EventId, Fingerprint, NodeId, Note};
use netsplit_sim::fault_counts::FaultCounts;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::{Action, Cluster, Cut, Operation, Refusal};
use netsplit_sim::trace::{Event, Sink};
use netsplit_sim::traitor::Lie;
use std::any::Any;

/// A running world with its checkers. Cloning one is cheap: checkpoints are clones.
///
/// A system does not implement this trait: [`CheckedWorld`](super::system::CheckedWorld) does, for every system.
/// The author of a system implements [`System`](super::system::System) and [`Deployment`](netsplit_sim::Deployment).
///
/// # Required members
///
/// - The system and its cluster: [`Self::info`], [`Self::cluster`].
/// - Time and events: [`Self::step`], [`Self::now_us`], [`Self::executed`], [`Self::next_due_us`], [`Self::advance_to`],
///   [`Self::enabled`].
/// - Actions: [`Self::act`], [`Self::understands`], [`Self::planned_action`].
/// - Checks: [`Self::verdicts`], [`Self::violation_count`], [`Self::set_checking`].
/// - Nodes: [`Self::nodes`], [`Self::node`], [`Self::log`].
/// - The network: [`Self::messages`], [`Self::links`], [`Self::cuts`].
/// - The history: [`Self::operations`], [`Self::operations_with`], [`Self::operation_count`].
/// - Copies and fingerprints: [`Self::boxed_clone`], [`Self::memory_bytes`], [`Self::run_fingerprint`],
///   [`Self::state_fingerprint`].
///
/// # Optional members
///
/// All other members have a default. It either derives its result from the required members, or reports that the run lacks
/// a feature, such as majorities or traitors.
pub trait Run {
    // ---- Required: the system and its cluster ----

    /// The static description of the system.
    fn info(&self) -> &'static SystemInfo;
    /// The numbers of servers and clients.
    fn cluster(&self) -> Cluster;

    // ---- Required: time and events ----

    /// Executes the earliest due item. Reports the event and its notes to `sink`. `None` if there is none.
    fn step(&mut self, sink: &mut dyn Sink) -> Option<Event>;
    /// Virtual time, microseconds: that of the last executed event.
    fn now_us(&self) -> u64;
    /// Number of events executed so far.
    fn executed(&self) -> u64;
    /// When the next event is due in timed mode; `None` if nothing will ever happen again.
    fn next_due_us(&self) -> Option<u64>;
    /// Advances the time without executing anything; stops before the next due item.
    fn advance_to(&mut self, at_us: u64);
    /// All items that can happen next, by (due, id).
    fn enabled(&self) -> Vec<Enabled>;

    // ---- Required: actions ----

    /// Executes a viewer's action now; `n` is the intervention's number. A refusal changes nothing and executes nothing.
    fn act(&mut self, n: u32, action: &Action, sink: &mut dyn Sink) -> Result<Event, Refusal>;
    /// Whether its clients support this operation.
    fn understands(&self, operation: &Operation) -> bool;
    /// The planned action with this number (the `item` of an event at the plan), or the viewer's latest action with it.
    fn planned_action(&self, n: u32) -> Option<Action>;

    // ---- Required: checks ----

    /// Every property, in the system's order.
    fn verdicts(&self) -> Vec<Verdict>;
    /// The number of violated properties. It is cheap enough to call after every event.
    fn violation_count(&self) -> u32;
    /// Turns the live checkers on or off (they are on at the start). Turned off, verdicts stay *unknown*.
    fn set_checking(&mut self, on: bool);

    // ---- Required: nodes ----

    /// All nodes, by number.
    fn nodes(&self) -> Vec<NodeView>;
    /// One node.
    fn node(&self, id: NodeId) -> Option<NodeView>;
    /// Entries `first..=last` of a node's log, as far as they exist.
    fn log(&self, id: NodeId, first: u64, last: u64) -> Vec<EntryView>;

    // ---- Required: the network ----

    /// Messages in flight, by id.
    fn messages(&self) -> Vec<MessageView>;
    /// Links that currently have a fault.
    fn links(&self) -> Vec<LinkView>;
    /// Active partitions, oldest first.
    fn cuts(&self) -> Vec<Cut>;

    // ---- Required: the history ----

    /// The history: the last `most` operations, oldest first.
    fn operations(&self, most: usize) -> Vec<OperationView>;
    /// How many operations have this outcome: `ok`, `fail`, `unknown`, or `pending`. Does not go through the history.
    fn operations_with(&self, outcome: &str) -> usize;
    /// How many operations were invoked.
    fn operation_count(&self) -> usize;

    // ---- Required: copies and fingerprints ----

    /// An independent copy.
    fn boxed_clone(&self) -> Box<dyn Run>;
    /// Rough number of bytes that this run holds and does not share with a clone of it.
    fn memory_bytes(&self) -> usize;
    /// Fingerprint of all events executed so far.
    fn run_fingerprint(&self) -> Fingerprint;
    /// Fingerprint of the state, property monitors included, for search: see [`World::encode_state`](netsplit_sim::World::encode_state).
    fn state_fingerprint(&self) -> Fingerprint;

    // ---- Optional: the system and its cluster ----

    /// The node names.
    fn naming(&self) -> NodeNames {
        self.cluster().into()
    }
    /// See [`System::label`](super::system::System::label).
    fn label(&self) -> Option<(&'static str, Note)> {
        None
    }
    /// See [`System::REQUIREMENTS`](super::system::System::REQUIREMENTS).
    fn requirements(&self) -> &'static [Requirement] {
        &[]
    }
    /// The limits within which the system promises a property, with this run's settings.
    fn tolerance(&self, property: &str) -> Tolerance {
        Tolerance::new(self.info(), property)
    }
    /// Whether its system reads the plan's design.
    fn has_design(&self) -> bool {
        false
    }
    /// The user's code, if the servers run any.
    fn program(&self) -> Option<ProgramInfo<'_>> {
        None
    }

    // ---- Optional: actions ----

    /// Whether the system accepts one of its own actions or a traitor's act with these settings, whatever the state of its
    /// nodes. A pair accepts what either run does. All other actions pass.
    fn accepts(&self, _action: &Action) -> Result<(), Refusal> {
        Ok(())
    }
    /// The verbs of the system's own actions.
    fn action_verbs(&self) -> &'static [&'static str] {
        &[]
    }
    /// How often each kind of fault has taken effect.
    fn fired(&self) -> FaultCounts {
        FaultCounts::default()
    }
    /// Lets the cores report their [decisions](netsplit_node::Effects::decision) as further notes. A clone of this run does not.
    fn report_decisions(&mut self) {}

    // ---- Optional: checks ----

    /// The history as the judge sees it; `None` if the system's history is not judged.
    fn consistency(&self) -> Option<&Consistency> {
        None
    }

    /// The message of the first panic in a system of the user's crate.
    fn panic_message(&self) -> Option<&str> {
        None
    }

    // ---- Optional: nodes ----

    /// All nodes as painters need them, by number: cheap enough for every frame of a large cluster. Fields and peers may be
    /// left out.
    fn brief_nodes(&self) -> Vec<NodeView> {
        self.nodes()
    }
    /// A node, before something is done to it.
    fn node_before(&self, id: NodeId) -> Option<NodeBefore> {
        Some(NodeBefore { node: self.node(id)?, last_write: self.last_write(id), request: None })
    }
    /// Whether a node runs.
    fn status(&self, id: NodeId) -> Option<NodeStatus> {
        self.node(id).map(|node| node.status)
    }
    /// A node's stored data.
    fn stored(&self, _id: NodeId) -> Stored {
        Stored::default()
    }

    // ---- Optional: the network ----

    /// The same as painters need them: fields may be left out.
    fn brief_messages(&self) -> Vec<MessageView> {
        self.messages()
    }
    /// Faulty links, except those that are only cut in both directions. A clean split in half gives none.
    fn links_beside_cuts(&self) -> Vec<LinkView> {
        self.links()
    }
    /// The directed links that a partition has cut, in order.
    fn cut_links(&self) -> Vec<(NodeId, NodeId)> {
        self.links().iter().filter(|link| link.cut).map(|link| (link.from, link.to)).collect()
    }
    /// The shortest round trip that the distance between two nodes allows; `None` if the nodes have no locations.
    fn round_trip_us(&self, _from: NodeId, _to: NodeId) -> Option<u64> {
        None
    }

    // ---- Optional: the history ----

    /// Like [`Run::operations_with`], as conditions count them: a command without a reply is `pending` until it arrives, and
    /// `fail` if it is lost.
    fn results_with(&self, outcome: &str) -> usize {
        self.operations_with(outcome)
    }
    /// The operation of a client that returned last, then its oldest open one, as far as they exist.
    fn latest_operations(&self, _client: NodeId) -> Vec<OperationView> {
        Vec::new()
    }
    /// The same operations as [`latest_operations`](Run::latest_operations), without their texts.
    fn latest_times(&self, _client: NodeId) -> Vec<OperationTimes> {
        Vec::new()
    }
    /// The operation that was the `n`-th to return, from 0.
    fn returned(&self, _n: usize) -> Option<OperationView> {
        None
    }
    /// The operation with the same client, number, time of invocation and request as one of another run.
    fn counterpart(&self, _other: &OperationView) -> Option<OperationView> {
        None
    }
    /// Whether an operation failed only because the system does not have its data type.
    fn is_unsupported(&self, _operation: &OperationView) -> bool {
        false
    }
    /// The results of the requests so far.
    fn tally(&self) -> Tally {
        Tally::default()
    }

    // ---- Optional: downcasts ----

    /// The run with its types, for views that only its system has: see [`CheckedWorld::of`](super::system::CheckedWorld::of).
    fn as_any(&self) -> Option<&dyn Any> {
        None
    }
    /// Both runs, if the plan has a second one.
    fn pair(&self) -> Option<&Pair> {
        None
    }

    // ---- Optional: majorities ----

    /// Whether a node counts toward a majority.
    fn is_voter(&self, _id: NodeId) -> bool {
        false
    }
    /// See [`System::quorum_size`](super::system::System::quorum_size).
    fn quorum_size(&self) -> Option<usize> {
        None
    }
    /// See [`System::abstains`](super::system::System::abstains).
    fn abstains(&self, _id: NodeId) -> bool {
        false
    }
    /// See [`System::members`](super::system::System::members).
    fn members(&self, _among: &[NodeId]) -> Option<Members> {
        None
    }
    /// The servers on whose disks the last write of a node's log is; `None` if there is no such write.
    fn last_write(&self, _id: NodeId) -> Option<Vec<NodeId>> {
        None
    }

    // ---- Optional: marks and layout in the cluster view ----

    /// Whether an operation is a read that missed a write acknowledged before it began, if the system measures that.
    fn is_stale(&self, _operation: &OperationView) -> bool {
        false
    }
    /// See [`System::is_lost`](super::system::System::is_lost).
    fn is_lost(&self, _operation: &OperationView) -> bool {
        false
    }
    /// See [`System::detour`](super::system::System::detour).
    fn detour(&self, _operation: &OperationView) -> Option<[NodeId; 2]> {
        None
    }
    /// See [`System::conflict`](super::system::System::conflict).
    fn conflict(&self) -> Option<Conflict> {
        None
    }
    /// See [`System::places`](super::system::System::places).
    fn places(&self) -> Vec<(&'static str, Vec<NodeId>)> {
        Vec::new()
    }
    /// Whether each server calls the next one, so that they are laid out in a row.
    fn is_chain(&self) -> bool {
        false
    }

    // ---- Optional: traitors ----

    /// The lies that a traitor can tell besides silence; `None` if the system has no traitors. A pair has those of its first
    /// system with traitors.
    fn lies(&self) -> Option<&'static [Lie]> {
        None
    }
    /// All traitors, by number.
    fn traitors(&self) -> Vec<TraitorView> {
        Vec::new()
    }
    /// Whether a traitor has a draft; in a pair, in either run. It is cheap enough to call after every event.
    fn has_turn(&self) -> bool {
        false
    }

    // ---- Optional: systematic search ----

    /// The choices of the systematic search: see [`World::next_items`](netsplit_sim::World::next_items). A pair has none.
    fn next_items(&self) -> Vec<(EventId, u64)> {
        Vec::new()
    }
    /// The messages that a systematic search must drop, because their channels lose everything.
    fn certain_losses(&self) -> Vec<EventId> {
        Vec::new()
    }
    /// Whether a crash of this node can lose its unsynced writes.
    fn can_lose_writes(&self, _id: NodeId) -> bool {
        true
    }
    /// Whether the cores' decisions can depend on the readings of their clocks.
    fn reads_clocks(&self) -> bool {
        false
    }
    /// Whether a systematic search chooses the events: see [`Action::StopDrawing`].
    fn is_stepped(&self) -> bool {
        false
    }
    /// The nodes that differ only in their numbers from now on, whatever a search does to them. There are none unless draws are
    /// stopped and all links hold their messages.
    fn interchangeable(&self) -> Vec<NodeId> {
        Vec::new()
    }
    /// A state fingerprint that is equal for states that differ only by a renaming of these interchangeable nodes. It leaves out
    /// the links, which must not change after [`Run::interchangeable`] has named the nodes.
    fn fingerprint_up_to(&self, _interchangeable: &[NodeId]) -> Fingerprint {
        self.state_fingerprint()
    }
}

impl Clone for Box<dyn Run> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}
