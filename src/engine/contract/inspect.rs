//! How a system shows its state: generic view data, so that painters and panels never match on a protocol.

use super::fields::FieldSpec;
use super::promises::Promises;
use super::roles::{RoleEmblem, RoleSpec};
pub use crate::verdict::{Status, Verdict, ViolationEvidence};
pub use netsplit_base::Fill;
use netsplit_base::{EventId, Level, NodeId, NoteKind};
use netsplit_node::mutants::MutantInfo;

/// A node's role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RoleView {
    /// Key in the catalog of words, e.g. `raft.role.leader`; the last part is the name predicates use: `leader`.
    pub key: &'static str,
    /// Stands for the role on small nodes.
    pub letter: char,
    /// How the circle is filled.
    pub fill: Fill,
}

impl RoleView {
    /// The last part of the key.
    pub fn name(&self) -> &'static str {
        self.key.rsplit('.').next().unwrap_or(self.key)
    }
}

/// Whether the process runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeStatus {
    /// The process is running.
    Running,
    /// The process is down. Its last state is shown.
    Crashed,
    /// The process is paused.
    Paused,
    /// It was halted by a violation.
    Halted,
    /// The process has never started.
    NotStarted,
}

impl NodeStatus {
    /// Every status.
    pub const ALL: [NodeStatus; 5] =
        [NodeStatus::Running, NodeStatus::Crashed, NodeStatus::Paused, NodeStatus::Halted, NodeStatus::NotStarted];

    /// The name that predicates and words use.
    pub fn name(self) -> &'static str {
        match self {
            NodeStatus::Running => "running",
            NodeStatus::Crashed => "crashed",
            NodeStatus::Paused => "paused",
            NodeStatus::Halted => "halted",
            NodeStatus::NotStarted => "not-started",
        }
    }
}

/// A typed value for panels, sentences and predicates.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FieldValue {
    /// A number.
    Int(i64),
    /// A node; `None` where there is none.
    Node(Option<NodeId>),
    /// Several nodes.
    Nodes(Vec<NodeId>),
    /// Yes or no.
    Bool(bool),
    /// A duration in microseconds.
    DurationUs(u64),
    /// Words from the catalog.
    Word(&'static str),
    /// Data: a key's value, an operation.
    Data(String),
}

/// What a field holds, before there is a node that has it: [`FieldValue`] without the value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldKind {
    /// A number.
    Int,
    /// A node, or none.
    Node,
    /// Several nodes.
    Nodes,
    /// Yes or no.
    Bool,
    /// A duration.
    Duration,
    /// One of these words from the catalog.
    Word(&'static [&'static str]),
    /// Free-form text, such as a stored value.
    Data,
}

/// One line of a node's or a message's description.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    /// Key in the catalog, e.g. `raft.field.term`; the last part is the name that predicates use.
    pub key: &'static str,
    /// The value now.
    pub value: FieldValue,
}

/// Builds a field from its key and value.
pub fn field(key: &'static str, value: FieldValue) -> Field {
    Field { key, value }
}

/// An integer field value, saturating at `i64::MAX`.
pub fn int(value: u64) -> FieldValue {
    FieldValue::Int(i64::try_from(value).unwrap_or(i64::MAX))
}

/// A timer of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerView {
    /// Its name in the system's table.
    pub name: &'static str,
    /// Its item id. `Choose` it to fire the timer now.
    pub item: EventId,
    /// When it was set, microseconds.
    pub set_us: u64,
    /// When it runs out, microseconds.
    pub due_us: u64,
    /// Whether this is the timer that the ring shows.
    pub main: bool,
}

/// The progress of a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EntryState {
    /// In the log, not known to be committed.
    Appended,
    /// Committed.
    Committed,
    /// Committed and applied.
    Applied,
}

/// One entry of a replicated log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryView {
    /// Position from 1.
    pub index: u64,
    /// Term, ballot, view.
    pub epoch: u64,
    /// The command in short: `x=7`.
    pub label: String,
    /// How far it has come on this node.
    pub state: EntryState,
    /// True if another running node holds a different entry at this position.
    pub conflict: bool,
}

/// A summary of a log. Entries are fetched separately, by range.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LogSummary {
    /// First position that is there (1 without compaction).
    pub first: u64,
    /// Last position; `first - 1` if it is empty.
    pub last: u64,
    /// Known to be committed up to here.
    pub committed: u64,
    /// Applied up to here.
    pub applied: u64,
    /// The first position at which another running node holds a different entry.
    pub conflict: Option<u64>,
}

/// A leader's view of a follower's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PeerView {
    /// The follower.
    pub node: NodeId,
    /// The next position to send.
    pub next: u64,
    /// The highest position known to match.
    pub matched: u64,
    /// The number of unacknowledged messages sent to it.
    pub inflight: u32,
}

/// How much detail to give about a node or a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detail {
    /// All of it: for panels, predicates, screen readers.
    Whole,
    /// What painters draw: without fields, without what a leader knows of the others.
    Brief,
}

/// A node as painters, panels, predicates and screen readers see it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeView {
    /// The node's number, from 0, servers first.
    pub id: NodeId,
    /// True for clients: a rounded square outside the ring.
    pub client: bool,
    /// The node's current role.
    pub role: RoleView,
    /// The emblem of that role.
    pub emblem: Option<RoleEmblem>,
    /// Whether that role makes it a leader of the cluster.
    pub leads: bool,
    /// Term, ballot, view, if the system has one.
    pub epoch: Option<u64>,
    /// Whether it runs.
    pub status: NodeStatus,
    /// Messages that wait for a slow node: how many, and of how many; `None` if it is not slow.
    pub queue: Option<(u32, u32)>,
    /// Wall clock minus true time, microseconds.
    pub wall_skew_us: i64,
    /// Clock drift in parts per million; positive is faster than true time.
    pub rate_ppm: i64,
    /// Its state, in the order to be read.
    pub fields: Vec<Field>,
    /// Its armed timers.
    pub timers: Vec<TimerView>,
    /// Its log, if it keeps one.
    pub log: Option<LogSummary>,
    /// Its view of the others' logs, if it leads.
    pub peers: Vec<PeerView>,
    /// Nodes that voted for it, while it is a candidate.
    pub votes: Vec<NodeId>,
    /// Records on its disk: intact, damaged, not yet synced.
    pub disk: (u32, u32, u32),
}

/// A node just before an action, so that the action's sentence can explain the consequences.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeBefore {
    /// The node.
    pub node: NodeView,
    /// The servers on whose disks the last write of its log is; `None` if there is no such write.
    pub last_write: Option<Vec<NodeId>>,
    /// Where the client sent the request, if the action was a request.
    pub request: Option<RequestWay>,
}

/// What a client did with a new request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RequestWay {
    /// The client sent it to these servers.
    Sent {
        /// All recipients.
        to: Vec<NodeId>,
        /// Recipients that a partition makes unreachable.
        cut: Vec<NodeId>,
        /// Recipients that are down.
        down: Vec<NodeId>,
    },
    /// The client queued it behind this many earlier requests.
    Queued(usize),
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageView {
    /// The id by which actions refer to the message.
    pub id: EventId,
    /// Sender.
    pub from: NodeId,
    /// Receiver.
    pub to: NodeId,
    /// Number of its kind in the system's table.
    pub kind: u8,
    /// When it was sent, microseconds.
    pub sent_us: u64,
    /// When it arrives (or vanishes), microseconds; `None` while it is held or queued.
    pub due_us: Option<u64>,
    /// True if the link loses it on the way, at `due_us`.
    pub lost: bool,
    /// True if it cannot arrive unless a fault is repaired first, because its link is cut or its receiver has crashed or halted.
    pub blocked: bool,
    /// True for a second copy.
    pub copy: bool,
    /// True while it is held, clogged, or waits in a paused or slow node's queue.
    pub waiting: bool,
    /// True if it is delayed beyond what its link does by itself.
    pub delayed: bool,
    /// How many identical requests it stands for.
    pub count: u32,
    /// Size on the wire, bytes.
    pub size_bytes: u32,
    /// The term, ballot or view it belongs to, which determines its hue.
    pub epoch: Option<u64>,
    /// True for routine traffic: drawn faint.
    pub faint: bool,
    /// For replies: whether the answer is yes or no.
    pub answer: Option<bool>,
    /// The payload fields, in the order to be read.
    pub fields: Vec<Field>,
}

/// What is wrong with a directed link at this moment; links not listed are healthy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkView {
    /// Sender.
    pub from: NodeId,
    /// Receiver.
    pub to: NodeId,
    /// Nothing passes.
    pub cut: bool,
    /// The end of the link's stall, microseconds.
    pub clogged_until_us: Option<u64>,
    /// Keeps everything until released.
    pub held: bool,
    /// Chance of loss: requests, replies, one-way messages; parts per million.
    pub loss_ppm: [u32; 3],
    /// Chance of duplication, greatest of all classes; parts per million.
    pub duplicate_ppm: u32,
    /// Probability of reordering, highest of all classes; parts per million.
    pub reorder_ppm: u32,
    /// Delay range, if it is not the plan's, microseconds.
    pub delay_us: Option<(u64, u64)>,
}

/// One operation of the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperationView {
    /// The client.
    pub client: NodeId,
    /// Its number among the client's operations.
    pub n: u32,
    /// The process under which it was invoked: changes after an unknown outcome.
    pub process: u32,
    /// What was asked: `put x 7`.
    pub request: String,
    /// Invocation time, microseconds.
    pub invoked_us: u64,
    /// The operation's return time in microseconds.
    pub returned_us: Option<u64>,
    /// `ok`, `fail`, `unknown`, or `pending`.
    pub outcome: &'static str,
    /// The answer: `7`, `nothing`, `swapped`.
    pub response: Option<String>,
}

impl OperationView {
    /// Whether this is a command that was only sent, and so has no result.
    pub fn is_command(&self) -> bool {
        self.response.as_deref() == Some("sent")
    }
}

/// An operation without its texts, for code that looks at it after every event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OperationTimes {
    /// Invocation time, microseconds.
    pub invoked_us: u64,
    /// Return time, microseconds.
    pub returned_us: Option<u64>,
    /// `ok`, `fail`, `unknown`, or `pending`.
    pub outcome: &'static str,
}

/// The static description of the system.
#[derive(Clone, Copy, Debug, Default)]
pub struct SystemInfo {
    /// Its name in plans, e.g. `raft`.
    pub id: &'static str,
    /// Version of its behavior: bumped whenever a pinned fingerprint changes.
    pub behaviour: u32,
    /// Message kinds by number.
    pub messages: &'static [netsplit_node::MessageKind],
    /// Timer names by number.
    pub timers: &'static [&'static str],
    /// Ids of its properties, in the order to be shown.
    pub properties: &'static [&'static str],
    /// Its broken rules.
    pub mutants: &'static [Mutant],
    /// The settings that the system accepts.
    pub settings: &'static [SettingInfo],
    /// Settings that can be overridden per node or per pair of nodes.
    pub scopes: &'static [(&'static str, Scope)],
    /// Settings with named values, and those names in order from 0.
    pub choices: &'static [(&'static str, &'static [&'static str])],
    /// Verbs that its clients understand.
    pub verbs: &'static [&'static str],
    /// Views of the stage, by id, in the order to be offered: `cluster`, `log`, ...
    pub views: &'static [&'static str],
    /// Kinds of notes that its nodes make.
    pub notes: &'static [&'static NoteKind],
    /// Roles that its nodes can have.
    pub roles: &'static [RoleView],
    /// Fields that its nodes can have, by their keys; and `epoch`, `last`, `committed`, `applied` if they have epochs or logs.
    pub fields: &'static [(&'static str, FieldKind)],
    /// The declarations of those roles, from [`SystemInfo::of_nodes`]. Without them, any node can take any role and gain any field.
    pub role_specs: &'static [RoleSpec],
    /// The declarations of those fields.
    pub field_specs: &'static [&'static FieldSpec],
    /// The declarations of those fields of its messages that shared code reads.
    pub message_fields: &'static [&'static FieldSpec],
    /// Whether its design can be a [recording](crate::program::is_recording) of external programs.
    pub replays_recordings: bool,
    /// The system's guarantees under faults.
    pub promises: Promises,
}

impl SystemInfo {
    /// The checked properties that these mutants violate. No checker covers liveness.
    pub fn falls_with(&self, mutants: &[String]) -> Vec<&'static str> {
        let on = self.mutants.iter().filter(|known| mutants.iter().any(|id| id == known.id));
        on.filter(|known| self.checks(known)).map(|known| known.falls).collect()
    }

    /// The level at which a setting can be overridden.
    pub fn scope(&self, setting: &str) -> Scope {
        self.scopes.iter().find(|(name, _)| *name == setting).map_or(Scope::All, |(_, scope)| *scope)
    }

    /// The names of a setting's values, from 0; none if they are numbers.
    pub fn choices(&self, setting: &str) -> &'static [&'static str] {
        self.choices.iter().find(|(name, _)| *name == setting).map_or(&[], |(_, words)| words)
    }

    /// Whether a live checker covers the property that a broken rule violates. None covers liveness.
    pub fn checks(&self, mutant: &Mutant) -> bool {
        self.properties.contains(&mutant.falls)
    }
}

/// A broken version of one rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mutant {
    /// Its id, e.g. `no_persist_vote`.
    pub id: &'static str,
    /// The function in `rules.rs` that it replaces.
    pub rule: &'static str,
    /// Id of the property that it violates.
    pub falls: &'static str,
}

impl Mutant {
    /// The broken rules of a core. Made once for a system, and kept.
    pub fn catalog<M>(of: &'static [MutantInfo<M>]) -> &'static [Mutant] {
        let known = |info: &MutantInfo<M>| Mutant { id: info.id, rule: info.rule, falls: info.falls };
        Vec::leak(of.iter().map(known).collect())
    }
}

/// A setting of a system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SettingInfo {
    /// Its name, unit last.
    pub name: &'static str,
    /// Value if the plan does not name it.
    pub default: i64,
    /// Minimum value.
    pub min: i64,
    /// Maximum value.
    pub max: i64,
}

/// The level at which a setting can be overridden.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Scope {
    /// One value applies to the whole cluster.
    #[default]
    All,
    /// Single nodes.
    Node,
    /// Pairs of nodes.
    Pair,
}

impl Scope {
    /// The scope's name in the JavaScript API.
    pub fn name(self) -> &'static str {
        match self {
            Scope::All => "all",
            Scope::Node => "node",
            Scope::Pair => "pair",
        }
    }

    /// A hint that says where such a setting belongs in a plan.
    pub fn place(self) -> &'static str {
        match self {
            Scope::All => "put it in the plan's `settings`",
            Scope::Node => "put it in the `settings` of the plan or of a node",
            Scope::Pair => "put it in the `settings` of the plan or of a pair",
        }
    }
}

/// An item that can happen next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Enabled {
    /// Its id: what `Choose` takes.
    pub item: EventId,
    /// When it is due in timed mode, microseconds.
    pub due_us: u64,
    /// The kind of event that executing this item would produce.
    pub kind: netsplit_sim::trace::EventKind,
    /// Message kind or timer number.
    pub sub: u8,
    /// The node at which it would happen.
    pub node: NodeId,
}

/// Levels in the order in which filters offer them.
pub const LEVELS: [Level; 3] = [Level::Story, Level::Protocol, Level::Everything];
