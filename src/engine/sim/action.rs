//! Actions: the faults and other interventions that can be applied to a world, and the reasons for refusing one.

use super::plan::{ChannelRule, Operation};
use super::traitor::TraitorAct;
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, NodeId, Place, RunSide};
use serde::ser::SerializeStruct;
use serde::{Deserialize, Serialize, Serializer};
use std::fmt;

/// The longest verb of a system's own action, bytes.
const VERB_MAX: usize = 32;
/// The greatest number of arguments of a system's own action.
const ARGS_MAX: usize = 8;
/// The longest text of a system's own action, bytes.
const TEXT_MAX: usize = 16 * 1024;

/// The sequence number that stands for all messages on a link. No message reaches it.
const ALL_MESSAGES: u32 = u32::MAX;

/// Everything that the plan, the nemesis or the user can do to a world. `redraw` takes a new seed below 2^32.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// The process stops; volatile state is lost.
    Crash(NodeId),
    /// The process starts again.
    Restart {
        /// The node to restart.
        node: NodeId,
        /// Whether the node loses its disk.
        empty: bool,
    },
    /// Pause the process. Time passes, and its messages and timers queue up.
    Pause(NodeId),
    /// Resume the process, which then handles everything that queued up.
    Resume(NodeId),
    /// Each message takes a service time, and messages beyond the queue limit are dropped. A service time of zero ends the
    /// slowdown.
    Slow {
        /// The node to slow down.
        node: NodeId,
        /// Time per message, microseconds.
        service_us: u64,
        /// How many messages may wait.
        queue: u32,
    },
    /// Cut links, in addition to those that are already cut.
    Cut(Cut),
    /// Heal these links. An empty list heals all links and ends every stall and hold.
    Heal(Vec<(NodeId, NodeId)>),
    /// Change the delay, loss, duplication or reordering of links.
    Channel(ChannelRule),
    /// Undo every channel change made since the start.
    ResetChannels,
    /// Stall links for a while. Messages due in the meantime arrive at the end.
    Clog {
        /// The directed links to stall.
        links: Vec<(NodeId, NodeId)>,
        /// Duration of the stall, microseconds.
        for_us: u64,
    },
    /// Stall all links of several nodes, one node at a time, then free them in another order.
    SwizzleClog {
        /// The nodes, in the order in which they stall.
        nodes: Vec<NodeId>,
        /// Time between two steps, microseconds.
        step_us: u64,
        /// The order of freeing, as positions in `nodes`.
        free_order: Vec<u16>,
    },
    /// Hold new and in-flight messages on these links until they are released.
    Hold(Vec<(NodeId, NodeId)>),
    /// Release the messages held on these links, in order.
    Release(Vec<(NodeId, NodeId)>),
    /// Act on one message in flight.
    Message {
        /// The message's id: its link and sequence number. With the number 4294967295, `drop` applies to all messages on the link.
        message: EventId,
        /// What to do with it.
        #[cfg_attr(feature = "ts", ts(inline))]
        act: MessageAct,
    },
    /// Change a node's clocks.
    Clock {
        /// The node that owns the clocks.
        node: NodeId,
        /// The jump or drift to apply.
        #[cfg_attr(feature = "ts", ts(inline))]
        act: ClockAct,
    },
    /// Apply a fault or a setting to a node's disk.
    Disk {
        /// The node that owns the disk.
        node: NodeId,
        /// The disk fault to apply.
        #[cfg_attr(feature = "ts", ts(inline))]
        act: DiskAct,
    },
    /// A client invokes an operation now.
    Request {
        /// The client that sends the request.
        client: NodeId,
        /// The operation to perform.
        operation: Operation,
    },
    /// Execute this enabled item next, whatever is due before it: a delivery, a timer, a write's completion.
    Choose(EventId),
    /// Reseed all future draws: delays, timeouts and losses. Past draws are unchanged, and the same number gives the same draws.
    Redraw(u32),
    /// An action in the system's own terms, such as a failover. It is no client operation.
    #[serde(serialize_with = "system_action")]
    System {
        /// One of the verbs that the system declares.
        verb: String,
        /// The node that the action is about.
        node: NodeId,
        /// At most 8 numbers, whose meaning depends on the verb.
        #[serde(default)]
        args: Vec<u64>,
        /// At most 16 KB of text, whose meaning depends on the verb. Most verbs take none.
        #[serde(default)]
        #[cfg_attr(feature = "ts", ts(as = "Option<_>", optional))]
        text: String,
    },
    /// A server becomes a traitor, or a traitor acts. Only some systems have traitors.
    Traitor {
        /// The server that lies.
        node: NodeId,
        /// What it does.
        #[cfg_attr(feature = "ts", ts(inline))]
        act: TraitorAct,
    },
    /// End all random draws until the next `redraw`. Messages and writes take their least time, nothing is lost by chance, and
    /// each timeout takes its longest time, so that `choose` can fire it anywhere in its range.
    StopDrawing,
}

/// Serializes the fields of [`Action::System`]. JSON omits an empty text; packed formats cannot omit a field.
fn system_action<S: Serializer>(verb: &str, node: &NodeId, args: &[u64], text: &str, to: S) -> Result<S::Ok, S::Error> {
    let with_text = !text.is_empty() || !to.is_human_readable();
    let mut to = to.serialize_struct("System", 3 + usize::from(with_text))?;
    to.serialize_field("verb", verb)?;
    to.serialize_field("node", node)?;
    to.serialize_field("args", args)?;
    if with_text {
        to.serialize_field("text", text)?;
    }
    to.end()
}

impl Action {
    /// The action that drops all messages that are on a link at its moment. It leaves no fault behind.
    pub fn drop_all(from: NodeId, to: NodeId) -> Action {
        Action::Message { message: EventId::new(Place::of_link(PlaceKind::Link, from, to), ALL_MESSAGES), act: MessageAct::Drop }
    }

    /// The link of an action that [drops all its messages](Action::drop_all).
    pub fn emptied_link(&self) -> Option<(NodeId, NodeId)> {
        let Action::Message { message, .. } = self else { return None };
        let place = message.in_run(RunSide::First).place();
        (self.in_run(RunSide::First) == Action::drop_all(place.node(), place.to())).then(|| (place.node(), place.to()))
    }

    /// The node that must have started before the action can happen. A system may hand its own action to another node.
    pub fn needs_start_of(&self) -> Option<NodeId> {
        match self {
            Action::Crash(node) | Action::Pause(node) | Action::Resume(node) => Some(*node),
            Action::Request { client: node, .. } | Action::System { node, .. } => Some(*node),
            Action::Choose(item) if matches!(item.place().kind(), PlaceKind::Timer | PlaceKind::Disk) => {
                Some(item.place().node())
            }
            _ => None,
        }
    }

    /// The traitor whose draft the action sends, if it sends one.
    pub fn teller(&self) -> Option<NodeId> {
        if let Action::Traitor { node, act: TraitorAct::Tell(_) } = self { Some(*node) } else { None }
    }

    /// Catalog keys of the actions' events, indexed by [`Action::number`].
    pub const KEYS: [&'static str; 22] = [
        "world.crashed",
        "world.restarted",
        "world.paused",
        "world.resumed",
        "world.slowed",
        "world.cut",
        "world.healed",
        "world.link-changed",
        "world.links-reset",
        "world.clogged",
        "world.swizzled",
        "world.held",
        "world.released",
        "world.message",
        "world.clock",
        "world.disk",
        "world.invoked",
        "world.chosen",
        "world.redrawn",
        "world.system",
        "world.traitor",
        "world.drawing-stopped",
    ];

    /// The number of [`Action::Traitor`].
    pub(crate) const TRAITOR: u32 = 20;

    /// The action's index in [`Action::KEYS`].
    pub fn number(&self) -> u32 {
        match self {
            Action::Crash(_) => 0,
            Action::Restart { .. } => 1,
            Action::Pause(_) => 2,
            Action::Resume(_) => 3,
            Action::Slow { .. } => 4,
            Action::Cut(_) => 5,
            Action::Heal(_) => 6,
            Action::Channel(_) => 7,
            Action::ResetChannels => 8,
            Action::Clog { .. } => 9,
            Action::SwizzleClog { .. } => 10,
            Action::Hold(_) => 11,
            Action::Release(_) => 12,
            Action::Message { .. } => 13,
            Action::Clock { .. } => 14,
            Action::Disk { .. } => 15,
            Action::Request { .. } => 16,
            Action::Choose(_) => 17,
            Action::Redraw(_) => 18,
            Action::System { .. } => 19,
            Action::Traitor { .. } => Action::TRAITOR,
            Action::StopDrawing => 21,
        }
    }
}

/// Checks what no setting can change about a system's own action: its size, and that its verb is one of `known`.
pub fn check_verb(verb: &str, args: &[u64], text: &str, known: &[&str]) -> Result<(), String> {
    if verb.len() > VERB_MAX {
        return Err(format!("the verb of an action has at most {VERB_MAX} characters"));
    }
    if !known.contains(&verb) {
        return Err(format!("there is no action \"{verb}\""));
    }
    if args.len() > ARGS_MAX {
        return Err(format!("an action has at most {ARGS_MAX} arguments"));
    }
    if text.len() > TEXT_MAX {
        return Err(format!("the text of an action has at most {TEXT_MAX} bytes"));
    }
    Ok(())
}

/// The verbs of a system's own actions, as the hint of an error.
pub fn known_verbs(known: &[&str]) -> String {
    if known.is_empty() { "this system has no actions of its own".to_owned() } else { format!("known: {}", known.join(", ")) }
}

/// The shape of a partition: which directed links are cut.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Cut {
    /// Sides with no links between them. Unlisted nodes form one more side.
    Islands(Vec<Vec<NodeId>>),
    /// Two sides, and one node that can reach both.
    Bridge {
        /// The node in the middle.
        bridge: NodeId,
        /// The nodes on side A.
        left: Vec<NodeId>,
        /// The nodes on side B.
        right: Vec<NodeId>,
    },
    /// Each node reaches only its two neighbors in this list; the last and the first are neighbors too.
    Ring(Vec<NodeId>),
    /// No messages in one direction.
    OneWay {
        /// The nodes whose messages are dropped.
        from: Vec<NodeId>,
        /// The nodes that no longer receive their messages.
        to: Vec<NodeId>,
    },
    /// One node is cut off from all others.
    Isolate(NodeId),
    /// Exactly these directed links.
    Links(Vec<(NodeId, NodeId)>),
}

/// An action on one message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum MessageAct {
    /// Deliver it now.
    Deliver,
    /// Drop it now.
    Drop,
    /// Duplicate it.
    Duplicate,
    /// Delay it by this many microseconds.
    Delay(u64),
    /// Swap its arrival time with that of another message in flight.
    Swap(EventId),
}

/// An action on a node's clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum ClockAct {
    /// The wall clock jumps by this many microseconds.
    Jump(i64),
    /// Sets the drift of both clocks, parts per million; positive is fast. Must be above -1,000,000.
    Rate(i64),
}

/// An action on a node's disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum DiskAct {
    /// Sets the minimum and maximum write latency, microseconds.
    Fsync(u64, u64),
    /// Sets the probability that a crash loses unsynced writes, parts per million.
    LoseUnsynced(u32),
    /// Sets the probability that the first lost write leaves a torn record, parts per million.
    TornTail(u32),
    /// Damages the record at this position, counted from the newest as 0.
    Corrupt(u32),
    /// The next write lands on the record at this position, counted from the newest as 0. Both records are damaged.
    Misdirect(u32),
    /// Writes fail from now on (true), or succeed again (false).
    Full(bool),
}

/// Why an action was refused. Nothing changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// No such node in this cluster.
    NoSuchNode(NodeId),
    /// No such message in flight: delivered, lost, or never sent in this branch.
    NoSuchMessage(EventId),
    /// No such item is enabled.
    NotEnabled(EventId),
    /// The action has no effect in the node's current state; the key says why (`already-crashed`, `not-crashed`, …).
    NothingToDo(&'static str),
    /// A value is out of range. Holds the field's name and a description of the range.
    BadValue(&'static str, &'static str),
    /// The system does not understand the operation, or refuses one of its own actions. Holds the reason.
    BadOperation(String),
}

/// The reasons for which the plan's actions and requests are skipped. Each has the text `error.nothing-to-do.<key>`.
const SKIP_REASONS: [&str; 21] = [
    "not-accepted",
    "not-in-flight",
    "not-pending",
    "not-started",
    "already-crashed",
    "not-crashed",
    "not-running",
    "only-paused",
    "already-paused",
    "not-paused",
    "not-a-client",
    "client-paused",
    "client-down",
    "handler-paused",
    "handler-down",
    "no-such-record",
    "no-draft",
    "not-a-receiver",
    "lie-does-not-apply",
    "empty-cut",
    "nothing-held",
];

impl Refusal {
    /// The reason as the `sub` of a skipped item's event, from 1. It loses the details, such as a message's id.
    pub(crate) fn number(&self) -> u8 {
        let key = match self {
            Refusal::NothingToDo(why) => *why,
            Refusal::NoSuchMessage(_) => "not-in-flight",
            Refusal::NotEnabled(_) => "not-pending",
            Refusal::NoSuchNode(_) | Refusal::BadValue(..) | Refusal::BadOperation(_) => "not-accepted",
        };
        SKIP_REASONS.iter().position(|known| *known == key).unwrap_or(0) as u8 + 1
    }

    /// The reason that a skipped item's event has as its `sub`.
    pub fn from_number(number: u8) -> Option<Refusal> {
        SKIP_REASONS.get(usize::from(number).checked_sub(1)?).copied().map(Refusal::NothingToDo)
    }

    /// Whether a node objects to one of its system's own actions. Only such keys start with a system's name and a dot.
    pub fn is_objection(&self) -> bool {
        matches!(self, Refusal::NothingToDo(why) if why.contains('.'))
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Refusal::NoSuchNode(node) => write!(f, "no node has the number {}", node.0),
            Refusal::NoSuchMessage(id) => write!(f, "message {id:?} is not in flight"),
            Refusal::NotEnabled(id) => write!(f, "{id:?} is not enabled"),
            Refusal::NothingToDo("recording") => f.write_str("a recording can only be replayed"),
            Refusal::NothingToDo(why) if self.is_objection() => write!(f, "the node refuses: {why}"),
            Refusal::NothingToDo(why) => write!(f, "nothing to do: {why}"),
            Refusal::BadValue(field, range) => write!(f, "{field} must be {range}"),
            Refusal::BadOperation(why) => f.write_str(why),
        }
    }
}

impl std::error::Error for Refusal {}
