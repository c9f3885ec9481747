//! The world: a system's nodes around the kernel.
//!
//! The next event is either *timed* (the earliest due item) or *chosen* (any enabled item); the same code executes both. Every
//! effect of a core passes through the world, and every event is reported to a [`Sink`](super::trace::Sink).

mod actions;
mod byzantine;
mod closed_loop;
mod next_items;
mod state;
mod step;

use super::disk::Disk;
use super::fault_counts::FaultCounts;
use super::history::History;
use super::kernel::{Kernel, Process};
use super::links::Distances;
use super::naming::NodeNames;
use super::plan::{Generator, Operation, Plan};
use super::traitor::{Lie, Traitor};
use netsplit_base::random::Sequence;
use netsplit_base::{Encoder, EventId, Fingerprint, LocalTime, NodeId, Note, WriteId};
use netsplit_node::{Core, Effects, TimerName};
use std::sync::Arc;

/// Connects a system's cores to a world: creates nodes and parses client operations.
///
/// # Required members
///
/// - [`Self::Node`] is the type of the nodes, and [`Self::boot`] creates one.
/// - [`Self::parse`] turns a written operation into a request, and [`Self::generate`] draws a random request.
///
/// # Optional members
///
/// - Starts and restarts: [`Self::reboot`], [`Self::installed`].
/// - Node names: [`Self::node_name`], [`Self::ALIASES`].
/// - Requests: [`Self::parse_action`].
/// - The network: [`Self::distances`].
/// - The system's own actions: [`Self::ACTIONS`], [`Self::action`], [`Self::action_with_text`], [`Self::objection`].
/// - Traitors: [`Self::LIES`], [`Self::lie`], [`Self::follow_up`], [`Self::is_routine`].
pub trait Deployment: Clone {
    // ---- Required ----

    /// The node type: an enum of the system's roles.
    type Node: Core;

    /// A node in its initial state, for its first start or a restart.
    fn boot(&self, node: NodeId) -> Self::Node;

    /// Parses an operation. The error says what was expected.
    fn parse(&self, operation: &Operation) -> Result<<Self::Node as Core>::Request, String>;

    /// The `n`-th generated operation of a client. Written values are unique.
    fn generate(&self, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> <Self::Node as Core>::Request;

    // ---- Optional: starts and restarts ----

    /// The node that replaces `previous` at a start. Override it to keep the lab's own accounts of a node, never a protocol's state.
    fn reboot(&self, node: NodeId, _previous: &Self::Node) -> Self::Node {
        self.boot(node)
    }

    /// A record that is on a node's disk before its first start. A node that does not find it knows that it lost its disk.
    fn installed(&self, _node: NodeId) -> Option<RecordOf<Self>> {
        None
    }

    /// Like [`Self::installed`], for any number of records.
    fn installed_records(&self, node: NodeId) -> Vec<RecordOf<Self>> {
        self.installed(node).into_iter().collect()
    }

    // ---- Optional: node names ----

    /// A node's name in place of S1 or client 1, unless the plan gives one.
    fn node_name(&self, _node: NodeId) -> Option<String> {
        None
    }

    /// Other spellings that a node's name may contain, each with the words that it stands for: `("eu-west-1", "Ireland")`.
    const ALIASES: &'static [(&'static str, &'static str)] = &[];

    // ---- Optional: requests ----

    /// Parses the operation of a [request action](super::plan::Action::Request), which a client may put before its workload.
    fn parse_action(&self, operation: &Operation) -> Result<<Self::Node as Core>::Request, String> {
        self.parse(operation)
    }

    /// The request of a client's `n`-th turn and the client that makes it, for clients whose requests depend on earlier replies.
    fn take_turn(
        world: &World<Self>,
        generator: &Generator,
        client: NodeId,
        n: u32,
        draws: &mut Sequence,
    ) -> Option<(NodeId, <Self::Node as Core>::Request)> {
        Some((client, world.deployment.generate(generator, client, n, draws)))
    }

    /// The time of a client's turn that would be due after the generator's end, if it still takes place.
    fn late_turn_us(_world: &World<Self>, _client: NodeId, _due_us: u64) -> Option<u64> {
        None
    }

    /// Whether the world keeps the key of a step's request, or the text of its action, for a journal.
    const KEEPS_TEXTS: bool = false;

    // ---- Optional: the network ----

    /// The delays between node locations, if there are any; otherwise all links have the plan's default delay.
    fn distances(&self) -> Option<Distances> {
        None
    }

    /// Whether the extra delay of a reordered message is exponential instead of uniform, with the same mean.
    fn has_exponential_delays(&self) -> bool {
        false
    }

    /// The least time for which a message travels. Later messages on its link may overtake it.
    fn least_delay_us(&self, _message: &MessageOf<Self>) -> Option<u64> {
        None
    }

    /// Whether the network carries a node's messages to itself.
    const SENDS_TO_ITSELF: bool = false;

    /// Whether the world lists the messages that each step sends, for a checker that records them.
    const LISTS_SENDS: bool = false;

    // ---- Optional: the system's own actions ----

    /// The verbs of the system's own actions.
    const ACTIONS: &'static [&'static str] = &[];

    /// Translates one of the system's own actions into a request and the node that handles it, or says why it is impossible.
    ///
    /// `verb` is one of [`Deployment::ACTIONS`], and `node` exists. The handling node gets the request as an
    /// [`Input::Request`](netsplit_node::Input::Request) in an [`Acted`](super::trace::EventKind::Acted) event at that node. The
    /// request is not in the history, and a reply to it is ignored.
    fn action(&self, verb: &str, _node: NodeId, _args: &[u64]) -> Result<(NodeId, <Self::Node as Core>::Request), String> {
        Err(format!("there is no action \"{verb}\""))
    }

    /// Like [`Deployment::action`], with the action's text. The world calls this method; override it if a verb takes a text.
    fn action_with_text(
        &self,
        verb: &str,
        node: NodeId,
        args: &[u64],
        text: &str,
    ) -> Result<(NodeId, <Self::Node as Core>::Request), String> {
        if text.is_empty() { self.action(verb, node, args) } else { Err(format!("the action \"{verb}\" takes no text")) }
    }

    /// The verbs among [`Deployment::ACTIONS`] that this plan has.
    fn action_verbs(&self) -> &'static [&'static str] {
        Self::ACTIONS
    }

    /// The deployment that takes this one's place, if the request of an action concerns more than the node that handles it.
    fn after_action(_world: &World<Self>, _request: &<Self::Node as Core>::Request) -> Option<Self> {
        None
    }

    /// The reason why a node in this state would refuse the request of an action, as the key of a
    /// [`Refusal::NothingToDo`](super::plan::Refusal::NothingToDo). A user's action is then refused. A planned one still reaches
    /// the node, which says why it does nothing. The key starts with the system's name and a dot, and its texts are
    /// `error.nothing-to-do.<key>` and the same with `.hint`.
    fn objection(&self, _handler: &Self::Node, _request: &<Self::Node as Core>::Request) -> Option<&'static str> {
        None
    }

    // ---- Optional: traitors ----

    /// The lies that a traitor can tell besides silence; `None` if the system has no traitors.
    const LIES: Option<&'static [Lie]> = None;

    /// The message that `to` gets in place of `truth` if a traitor with this core tells a lie from [`Deployment::LIES`]. `None` if
    /// the lie does not apply to the message.
    fn lie(&self, _lie: &str, _traitor: &Self::Node, _to: NodeId, _truth: &MessageOf<Self>) -> Option<MessageOf<Self>> {
        None
    }

    /// A draft to all other servers for a traitor that writes by hand and has just handled `received`. It lets the traitor follow
    /// up a lie that its honest core knows nothing of.
    fn follow_up(&self, _traitor: &Self::Node, _received: &MessageOf<Self>) -> Option<MessageOf<Self>> {
        None
    }

    /// Whether a message is routine, such as a heartbeat. A traitor that writes by hand sends it unchanged, without a draft.
    fn is_routine(_: &MessageOf<Self>) -> bool {
        false
    }

    // ---- Optional: recordings and tests ----

    /// The end of a run that is a recording, microseconds. It has no later event, and refuses the user's actions.
    fn recorded_until_us(&self) -> Option<u64> {
        None
    }

    /// The time of the event at which a test's run is judged as a whole, with that event's note.
    fn test_end(&self) -> Option<(u64, Note)> {
        None
    }
}

/// A deployment's message type.
pub type MessageOf<D> = <<D as Deployment>::Node as Core>::Message;
/// A deployment's record type.
pub type RecordOf<D> = <<D as Deployment>::Node as Core>::Record;
/// A deployment's history.
pub type HistoryOf<D> = History<<<D as Deployment>::Node as Core>::Request, <<D as Deployment>::Node as Core>::Response>;

/// One node: its core, its disk, and the messages that wait for its disk.
#[derive(Clone, Debug)]
pub struct Host<C: Core> {
    /// The protocol state; for a crashed node, its last state.
    pub core: C,
    /// The node's disk, which survives a crash.
    pub disk: Disk<C::Record>,
    outbox: Vec<(WriteId, NodeId, C::Message)>,
    synced: Option<WriteId>,
    traitor: Option<Box<Traitor<C>>>,
}

/// A world in which one system runs.
#[derive(Clone, Debug)]
pub struct World<D: Deployment> {
    plan: Arc<Plan>,
    deployment: Arc<D>,
    naming: NodeNames,
    kernel: Kernel,
    hosts: Vec<Host<D::Node>>,
    payloads: Vec<Option<MessageOf<D>>>,
    history: HistoryOf<D>,
    violations: Vec<(EventId, Note)>,
    has_had_system_actions: bool,
    is_closed_loop: bool,
    catches_panics: bool,
    scratch: Scratch<D::Node>,
}

/// Buffers reused for every event. A clone gets its own.
#[derive(Debug)]
struct Scratch<C: Core> {
    effects: Effects<C>,
    bytes: Encoder,
    /// The slots of the messages sent since the last due item began, with [`Deployment::LISTS_SENDS`].
    launched: Vec<u32>,
    /// The latest item with a typed key or text, and that text, with [`Deployment::KEEPS_TEXTS`].
    typed: Option<(EventId, String)>,
    /// The message of a node's panic in the latest event.
    panic: Option<String>,
}

impl<C: Core> Clone for Scratch<C> {
    fn clone(&self) -> Self {
        Scratch { effects: Effects::default(), bytes: Encoder::new(), launched: Vec::new(), typed: None, panic: None }
    }
}

impl<D: Deployment> World<D> {
    /// Lets the cores report their [decisions](Effects::decision) as further notes. A clone of this world does not.
    pub fn report_decisions(&mut self) {
        self.scratch.effects.report_decisions();
    }

    /// The world of a plan before its first event. Every node's start is scheduled for time zero.
    pub fn new(plan: Arc<Plan>, deployment: D) -> World<D> {
        let timers = <<D::Node as Core>::Timer as TimerName>::NAMES.len();
        let nodes = plan.cluster.nodes() as u16;
        let ids = || (0..nodes).map(NodeId);
        let host = |node| {
            let mut disk = Disk::new(node, plan.disk).compacted_by(<D::Node as Core>::supersedes);
            for record in deployment.installed_records(node) {
                disk.append(record);
            }
            Host { core: deployment.boot(node), disk, outbox: Vec::new(), synced: None, traitor: None }
        };
        let mut world = World {
            kernel: Kernel::new(&plan, timers),
            hosts: ids().map(host).collect(),
            payloads: Vec::new(),
            history: History::new(plan.cluster.servers, plan.cluster.clients),
            violations: Vec::new(),
            has_had_system_actions: false,
            is_closed_loop: plan.is_closed_loop(),
            catches_panics: false,
            scratch: Scratch {
                effects: Effects::default(),
                bytes: Encoder::new(),
                launched: Vec::new(),
                typed: None,
                panic: None,
            },
            naming: NodeNames::of(&plan, |node| deployment.node_name(node)).with_aliases(D::ALIASES),
            deployment: Arc::new(deployment),
            plan,
        };
        world.deployment.distances().into_iter().for_each(|distances| world.kernel.links.set_distances(distances));
        world.kernel.has_exponential_delays = world.deployment.has_exponential_delays();
        ids().for_each(|node| world.kernel.schedule_start(node));
        world.deployment.test_end().into_iter().for_each(|(at_us, _)| world.kernel.schedule_test_end(at_us));
        world.kernel.settle();
        world
    }

    /// The plan it runs.
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// The names of the nodes.
    pub fn naming(&self) -> NodeNames {
        self.naming
    }

    /// The deployment it runs.
    pub fn deployment(&self) -> &D {
        &self.deployment
    }

    /// The kernel: event queue, links, clocks and messages in flight.
    pub fn kernel(&self) -> &Kernel {
        &self.kernel
    }

    /// All nodes.
    pub fn hosts(&self) -> &[Host<D::Node>] {
        &self.hosts
    }

    /// The core of a node.
    #[inline]
    pub fn core(&self, node: NodeId) -> &D::Node {
        &self.hosts[node.index()].core
    }

    /// A node's clock readings now.
    pub fn local_time(&self, node: NodeId) -> LocalTime {
        self.kernel.node(node).map_or(LocalTime::default(), |state| state.clock.read(self.kernel.now_us()))
    }

    /// The state of a node's process. An unknown node counts as crashed.
    pub fn process(&self, node: NodeId) -> Process {
        self.kernel.node(node).map_or(Process::Crashed, |state| state.process)
    }

    /// The payload of a message in flight.
    pub fn payload(&self, slot: u32) -> Option<&MessageOf<D>> {
        self.payloads.get(slot as usize)?.as_ref()
    }

    /// The slots of the messages that the last due item and the actions after it have sent, in order. A clone has none.
    pub fn launched(&self) -> &[u32] {
        &self.scratch.launched
    }

    /// The messages that the event just executed has sent, with their receivers. It needs [`Deployment::LISTS_SENDS`].
    pub fn sent_in(&self, event: EventId) -> impl Iterator<Item = (NodeId, &MessageOf<D>)> {
        self.launched().iter().filter_map(move |slot| {
            let flight = self.kernel.flight(*slot)?;
            (flight.cause == event).then_some((flight.envelope.to, self.payload(*slot)?))
        })
    }

    /// Client requests and their outcomes.
    pub fn history(&self) -> &HistoryOf<D> {
        &self.history
    }

    /// Invariant violations reported by cores.
    pub fn violations(&self) -> &[(EventId, Note)] {
        &self.violations
    }

    /// Makes a core's panic halt its node with a violation. It is meant for a user's cores, because a built-in one must not panic.
    pub fn catch_panics(&mut self) {
        self.catches_panics = true;
    }

    pub fn catches_panics(&self) -> bool {
        self.catches_panics
    }

    /// Takes the message of the panic that has just halted a node, if any.
    pub fn take_panic(&mut self) -> Option<String> {
        self.scratch.panic.take()
    }

    /// Fingerprint of all events executed so far.
    pub fn run_fingerprint(&self) -> Fingerprint {
        self.kernel.hash.fingerprint()
    }

    /// How many times each kind of fault has taken effect.
    pub fn fault_counts(&self) -> &FaultCounts {
        &self.kernel.fired
    }

    /// Whether a node has had its first start.
    pub fn has_started(&self, node: NodeId) -> bool {
        self.kernel.node(node).is_some_and(super::kernel::NodeState::has_started)
    }
}
