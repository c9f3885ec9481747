//! The trait that every system implements. [`CheckedWorld`] turns an implementation into a [`Run`](super::run::Run).

mod checked_world;
mod halt;
mod symmetry;
mod traitors;

pub use checked_world::CheckedWorld;

use super::byzantine::{Claim, MisbehaviorProof};
use super::checker::Checker;
use super::conflict::Conflict;
use super::consistency::{Consistency, Meaning};
use super::inspect::{Detail, EntryView, Field, LogSummary, PeerView, RoleView, SystemInfo, Verdict};
use super::members::Members;
use super::program::ProgramInfo;
use super::requirements::Requirement;
use super::stored::Stored;
use super::tally::Anomalies;
use super::tolerance::Tolerance;
use super::validate::OpenError;
use netsplit_base::{NodeId, Note, OpId};
use netsplit_judge::Model;
use netsplit_node::{Core, TimerName};
use netsplit_sim::plan::{Cluster, Plan};
use netsplit_sim::world::MessageOf;
use netsplit_sim::{Deployment, World};

/// A deployment with its checkers and with the functions that describe its state for display.
///
/// # Required members
///
/// A new system needs only these, and the required members of [`Deployment`].
///
/// - [`Self::info`] describes the system, and [`Self::deploy`] builds it from a plan.
/// - [`Self::Checks`] is the type of its checkers, and [`Self::checks`] creates them.
/// - [`Self::portray`] describes a node for display.
/// - [`Self::request_text`] and [`Self::response_text`] describe a client's operation.
///
/// # Optional members
///
/// - Nodes and messages: [`Self::describe`], [`Self::describe_briefly`], [`Self::stored`], [`Self::entries`],
///   [`Self::checked_fields`], [`Self::node_displays`].
/// - Assumptions: [`Self::limit`], [`Self::REQUIREMENTS`].
/// - Judging the history: [`Self::promised_models`], [`Self::meaning`], [`Self::READS_SIBLINGS`],
///   [`Self::REFUSES_UNSUPPORTED`], [`Self::overwrites_concurrent_updates`], [`Self::reconcile`].
/// - Majorities: [`Self::is_voter`], [`Self::abstains`], [`Self::members`], [`Self::last_write`].
/// - Marks and layout in the cluster view: [`Self::is_stale`], [`Self::is_lost`], [`Self::detour`], [`Self::conflict`],
///   [`Self::places`], [`Self::is_chain`].
/// - Comparing two runs: [`Self::label`], [`Self::anomalies`], [`Self::lost_writes`].
/// - Designs and programs: [`Self::HAS_DESIGN`], [`Self::program`].
/// - Traitors: [`Self::claim`], [`Self::conviction`].
/// - Systematic search: [`Self::interchangeable`].
pub trait System: Deployment + 'static {
    // ---- Required ----

    /// The checkers, which run after every event.
    type Checks: Checker<Self> + 'static;

    /// The static description of the system.
    fn info() -> &'static SystemInfo;

    /// Builds the deployment of a plan. The parts that all systems share are already validated.
    fn deploy(plan: &Plan) -> Result<Self, OpenError>;

    /// Creates the checkers for a new run.
    fn checks(&self, cluster: Cluster) -> Self::Checks;

    /// Describes a node for display: its role, its fields and its log. The manual promises this name.
    fn portray(world: &World<Self>, node: NodeId) -> NodeDisplay;

    /// The short text of a request: `put x 7`.
    fn request_text(request: &<Self::Node as Core>::Request) -> String;

    /// The short text of a response: `7`.
    fn response_text(response: &<Self::Node as Core>::Response) -> String;

    // ---- Optional: nodes and messages ----

    /// [`System::request_text`] with the run's own names, and without the arguments that its settings ignore.
    fn request_text_in_run(&self, request: &<Self::Node as Core>::Request) -> String {
        Self::request_text(request)
    }

    /// Describes a message for display.
    fn describe(_: &MessageOf<Self>) -> Description {
        Description::default()
    }

    /// Describes a message without its fields. Override it if that is faster than [`System::describe`].
    fn describe_briefly(message: &MessageOf<Self>) -> Description {
        Self::describe(message)
    }

    /// A node's stored data, which the cluster view draws beside the node.
    fn stored(_: &World<Self>, _node: NodeId) -> Stored {
        Stored::default()
    }

    /// Entries `first..=last` of a node's log, as far as they exist; none if nodes have no logs.
    fn entries(_: &World<Self>, _node: NodeId, _first: u64, _last: u64) -> Vec<EntryView> {
        Vec::new()
    }

    /// The fields of a node that only the checkers know. They are shown after those of [`System::portray`].
    fn checked_fields(_: &World<Self>, _: &Self::Checks, _node: NodeId) -> Vec<Field> {
        Vec::new()
    }

    /// Describes all nodes, in the order of their ids. Override it if that is faster than describing them one by one.
    fn node_displays(world: &World<Self>, detail: Detail) -> Vec<NodeDisplay> {
        let _ = detail;
        (0..world.hosts().len() as u16).map(|node| Self::portray(world, NodeId(node))).collect()
    }

    // ---- Optional: assumptions ----

    /// Narrows or widens the faults that a property survives. Without this, it survives every fault but a traitor. The name
    /// can also be the key of a note with which a core halts.
    fn limit(&self, property: &str, tolerance: &mut Tolerance) {
        let _ = (property, tolerance);
    }

    /// The conditions under which its settings, broken rules and faults take effect. Those not listed always do.
    const REQUIREMENTS: &'static [Requirement] = &[];

    // ---- Optional: judging the history ----

    /// The consistency models promised with these settings; `None` if the history is not judged. Their verdicts follow those of
    /// the checkers, and [`SystemInfo::properties`] must list their names. All other models are only measured.
    fn promised_models(&self) -> Option<&'static [Model]> {
        None
    }

    /// Translates a request for the consistency judge. It is called at the invocation, and again at the return with any response.
    fn meaning(_: &<Self::Node as Core>::Request, _: Option<&<Self::Node as Core>::Response>) -> Meaning {
        Meaning::Unsupported
    }

    /// Whether the refused operation at this place of the history has a copy that may take effect. Its outcome is then unknown.
    fn has_open_copy(_: &World<Self>, _: &Self::Checks, _place: usize) -> bool {
        false
    }

    /// Whether a list that a read returns holds concurrent values of a register.
    const READS_SIBLINGS: bool = false;

    /// Whether a client refuses requests of unsupported data types at once. They are neither judged nor counted as refused.
    const REFUSES_UNSUPPORTED: bool = false;

    /// Whether a counter or a set is stored as one value, so that an update may overwrite a concurrent one.
    fn overwrites_concurrent_updates(&self) -> bool {
        false
    }

    /// Whether the judge searches the weaker models once a run is not linearizable. If not, they are unknown.
    fn searches_weaker_models(&self) -> bool {
        true
    }

    /// Corrects verdicts of the checkers that the judge's findings contradict. It must not add or remove a violation.
    fn reconcile(_: &mut [Verdict], _: &Consistency) {}

    // ---- Optional: majorities ----

    /// Whether a node counts toward a majority. The sides of a partition then say which of them has one.
    fn is_voter(_: &World<Self>, _node: NodeId) -> bool {
        false
    }

    /// The number of servers that a side of a partition needs, in a system whose quorums are not majorities.
    fn quorum_size(_: &World<Self>) -> Option<usize> {
        None
    }

    /// Whether a voter runs without taking part, as after the loss of its disk. Its side of a partition cannot count on it.
    fn abstains(_: &World<Self>, _node: NodeId) -> bool {
        false
    }

    /// The newest configuration that these servers know; `None` if [`System::is_voter`] says it all. The sides of a partition may
    /// know different ones, and each is measured by its own.
    fn members(_: &World<Self>, _among: &[NodeId]) -> Option<Members> {
        None
    }

    /// The servers that have saved the last write in a node's log; `None` if there is no such write.
    fn last_write(_: &World<Self>, _node: NodeId) -> Option<Vec<NodeId>> {
        None
    }

    // ---- Optional: marks and layout in the cluster view ----

    /// Whether an operation is a stale read. The cluster view says so beside its client.
    fn is_stale(_: &Self::Checks, _: OpId) -> bool {
        false
    }

    /// Whether an operation is the latest such write of its client. The cluster view says so beside the client.
    fn is_lost(_: &Self::Checks, _: OpId) -> bool {
        false
    }

    /// The server that was asked first and the server that replied, if they differ. Only a client's latest redirected operation
    /// has them. The cluster view names both in the result.
    fn detour(_: &World<Self>, _: OpId) -> Option<[NodeId; 2]> {
        None
    }

    /// The latest conflict that a replica has resolved, until its key is written again. The cluster view draws both copies.
    fn conflict(&self, _: &Self::Checks) -> Option<Conflict> {
        None
    }

    /// The distant places, each with the key of its name and its nodes. The cluster view gives each place a panel.
    fn places(&self) -> Vec<(&'static str, Vec<NodeId>)> {
        Vec::new()
    }

    /// Whether each server calls the next one, so that they are laid out in a row.
    fn is_chain(_: &World<Self>) -> bool {
        false
    }

    // ---- Optional: comparing two runs ----

    /// The heading of this run in a pair: a short name for its settings, the same in every language, and a line about them.
    fn label(&self) -> Option<(&'static str, Note)> {
        None
    }

    /// The numbers of stale reads and conflicts so far, if the system counts them. It is called in every frame.
    fn anomalies(_: &World<Self>, _: &Self::Checks) -> Option<Anomalies> {
        None
    }

    /// The number of writes that merges have removed from all copies although no write replaced them, if the system counts them.
    fn lost_writes(_: &Self::Checks) -> Option<u64> {
        None
    }

    // ---- Optional: designs and programs ----

    /// Whether [`System::deploy`] reads [`Plan::design`]. A plan with a design opens only if one of its systems does.
    const HAS_DESIGN: bool = false;

    /// Whether it has read this plan's design. A system that needs none can leave a foreign one to the other run of a pair.
    fn has_design(&self) -> bool {
        Self::HAS_DESIGN
    }

    /// The user's code, if the servers run any.
    fn program(&self) -> Option<ProgramInfo<'_>> {
        None
    }

    // ---- Optional: traitors ----

    /// What a message asserts. A traitor's choices and the evidence against it show this.
    fn claim(_: &MessageOf<Self>) -> Option<Claim> {
        None
    }

    /// Two contradictory messages that a node has signed and honest nodes have received.
    fn conviction(_: &Self::Checks, _node: NodeId) -> Option<MisbehaviorProof> {
        None
    }

    // ---- Optional: systematic search ----

    /// The nodes that the protocol, its checkers and the remaining requests treat alike from now on. A search merges states that
    /// differ only by a renaming of them, so a wrong answer hides states. The world itself looks at links, disks and faults.
    fn interchangeable(_: &World<Self>) -> Vec<NodeId> {
        Vec::new()
    }
}

/// The system-specific part of a node's view.
#[derive(Clone, Debug)]
pub struct NodeDisplay {
    /// The node's current role.
    pub role: RoleView,
    /// The node's term, ballot or view number.
    pub epoch: Option<u64>,
    /// The node's state, in display order.
    pub fields: Vec<Field>,
    /// A summary of the node's log, if it keeps one.
    pub log: Option<LogSummary>,
    /// The node's knowledge of its peers' logs.
    pub peers: Vec<PeerView>,
    /// The nodes that voted for this node.
    pub votes: Vec<NodeId>,
    /// The index of the timer that is drawn as a ring around the node.
    pub main_timer: Option<u8>,
}

impl NodeDisplay {
    /// The description of a node without an epoch, a log or votes.
    pub fn plain(role: RoleView, fields: Vec<Field>, main_timer: Option<impl TimerName>) -> NodeDisplay {
        let main_timer = main_timer.map(TimerName::index);
        NodeDisplay { role, epoch: None, fields, log: None, peers: Vec::new(), votes: Vec::new(), main_timer }
    }
}

/// The system-specific part of a message's view.
#[derive(Clone, Debug, Default)]
pub struct Description {
    /// The term, ballot or view that the message belongs to.
    pub epoch: Option<u64>,
    /// Whether the message is routine traffic, which is drawn faintly.
    pub faint: bool,
    /// For replies: whether the answer is yes or no.
    pub answer: Option<bool>,
    /// The payload fields.
    pub fields: Vec<Field>,
}
