//! Rows for the cluster at the cursor: nodes, their logs, messages in flight, links and partitions.

use super::RowContext;
use crate::sentences;
use netsplit_base::{EventId, NodeId};
use netsplit_contract::inspect::{
    EntryState, EntryView, Field, LinkView, LogSummary, MessageView, NodeView, PeerView, TimerView,
};
use netsplit_sim::plan::Cut;
use netsplit_words as words;
use serde::Serialize;

/// A node at the cursor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct NodeRow {
    /// Node number, from 0.
    pub id: NodeId,
    /// Display name, such as `S1`.
    pub name: String,
    /// True for clients.
    pub client: bool,
    /// A node's role in the protocol.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub role: RoleRow,
    /// The node's term, ballot or view number, if the system has one.
    pub epoch: Option<u64>,
    /// `running`, `crashed`, `paused`, `halted` or `not-started`.
    #[cfg_attr(feature = "ts", ts(type = "'running' | 'crashed' | 'paused' | 'halted' | 'not-started'"))]
    pub status: &'static str,
    /// A slow node's queue length and capacity; `None` if the node is not slow.
    pub queue: Option<(u32, u32)>,
    /// Clock skew: wall clock minus true time, microseconds.
    pub wall_skew_us: i64,
    /// Clock drift, parts per million; positive is fast.
    pub rate_ppm: i64,
    /// Protocol state, as panels show it.
    pub fields: Vec<FieldRow>,
    /// The node's armed timers.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub timers: Vec<TimerRow>,
    /// A summary of the node's log, if it keeps one.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub log: Option<LogRow>,
    /// A leader's replication progress for each follower; empty for other nodes.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub peers: Vec<PeerRow>,
    /// The nodes that voted for it while it is a candidate.
    pub votes: Vec<NodeId>,
    /// Counts of the records on its disk.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub disk: DiskRow,
    /// The accessible label.
    pub spoken: String,
}

/// A node's role in the protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct RoleRow {
    /// Key in the catalog.
    pub key: &'static str,
    /// The translated role name.
    pub name: String,
    /// The letter that replaces the name on small nodes.
    pub letter: char,
}

/// A labeled value of a node or a message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Field"))]
pub struct FieldRow {
    /// Key in the catalog.
    pub key: &'static str,
    /// The label.
    pub label: String,
    /// The value as shown.
    pub value: String,
}

/// An armed timer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct TimerRow {
    /// The display name.
    pub name: &'static str,
    /// The id to pass in the action `{choose: item}`, which fires the timer now.
    pub item: EventId,
    /// The expiry time, microseconds.
    pub due_us: u64,
    /// The time at which the timer was set, microseconds.
    pub set_us: u64,
    /// True for the timer that is drawn as a ring around the node.
    pub main: bool,
}

/// Summary of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct LogRow {
    /// The index of the first entry.
    pub first: u64,
    /// The index of the last entry; `first - 1` if the log is empty.
    pub last: u64,
    /// The highest index that the node knows to be committed.
    pub committed: u64,
    /// The highest index applied to the state machine.
    pub applied: u64,
    /// The first index at which another running node holds a different entry.
    pub conflict: Option<u64>,
}

/// A leader's replication progress for one follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct PeerRow {
    /// The follower.
    pub node: NodeId,
    /// The next log index to send.
    pub next: u64,
    /// The highest log index known to match the leader's.
    pub matched: u64,
    /// Unacknowledged messages in flight to the follower.
    pub inflight: u32,
}

/// Summary of a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct DiskRow {
    /// The number of undamaged records.
    pub intact: u32,
    /// The number of torn or corrupt records.
    pub damaged: u32,
    /// The number of records that a crash may still lose.
    pub unsynced: u32,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct MessageRow {
    /// The id by which actions refer to the message.
    pub id: EventId,
    /// Sender.
    pub from: NodeId,
    /// Receiver.
    pub to: NodeId,
    /// Number of its kind in the system's table.
    pub kind: u8,
    /// The protocol's name for this kind of message.
    pub kind_name: &'static str,
    /// The send time, microseconds.
    pub sent_us: u64,
    /// The time at which it arrives or is lost, microseconds; `None` while it is held or queued.
    pub due_us: Option<u64>,
    /// True if the link will lose the message.
    pub lost: bool,
    /// True for a duplicate of another message.
    pub copy: bool,
    /// True if the message is held, stalled, or in a slow node's queue.
    pub waiting: bool,
    /// True if the message is delayed beyond its link's normal delay.
    pub delayed: bool,
    /// The number of identical requests that the message represents.
    pub count: u32,
    /// Size on the wire.
    pub size_bytes: u32,
    /// The term, ballot or view number that the message carries.
    pub epoch: Option<u64>,
    /// True for routine traffic, which is drawn faint.
    pub faint: bool,
    /// For a reply: whether it says yes or no.
    pub answer: Option<bool>,
    /// The payload fields.
    pub fields: Vec<FieldRow>,
    /// The accessible label.
    pub spoken: String,
}

/// A directed link with an active fault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct LinkRow {
    /// Sender.
    pub from: NodeId,
    /// Receiver.
    pub to: NodeId,
    /// True if the link drops all messages.
    pub cut: bool,
    /// The link is stalled until this time.
    pub clogged_until_us: Option<u64>,
    /// True if the link holds all messages until it is released.
    pub held: bool,
    /// Probability of loss for requests, replies and one-way messages, parts per million.
    pub loss_ppm: [u32; 3],
    /// Probability of duplication, parts per million.
    pub duplicate_ppm: u32,
    /// Probability of reordering, parts per million.
    pub reorder_ppm: u32,
    /// The minimum and maximum delay in microseconds, if they differ from the plan's.
    pub delay_us: Option<(u64, u64)>,
    /// The accessible label.
    pub spoken: String,
}

/// An active partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct CutRow {
    /// The partition in the form that actions take.
    pub cut: Cut,
    /// The accessible label.
    pub spoken: String,
}

/// An entry of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct EntryRow {
    /// The log index, from 1.
    pub index: u64,
    /// The term, ballot or view in which the entry was created.
    pub epoch: u64,
    /// A short form of the command.
    pub label: String,
    /// `appended`, `committed`, `applied`.
    #[cfg_attr(feature = "ts", ts(type = "'appended' | 'committed' | 'applied'"))]
    pub state: &'static str,
    /// True if another running node holds a different entry at this index.
    pub conflict: bool,
    /// The accessible label.
    pub spoken: String,
}

impl RowContext {
    /// The row of a node.
    pub fn node(&self, node: &NodeView) -> NodeRow {
        let log = |LogSummary { first, last, committed, applied, conflict }| LogRow { first, last, committed, applied, conflict };
        let peer = |peer: &PeerView| PeerRow { node: peer.node, next: peer.next, matched: peer.matched, inflight: peer.inflight };
        let timer = |timer: &TimerView| TimerRow {
            name: words::timer_name(self.lang, timer.name),
            item: timer.item,
            due_us: timer.due_us,
            set_us: timer.set_us,
            main: timer.main,
        };
        let (intact, damaged, unsynced) = node.disk;
        NodeRow {
            id: node.id,
            name: words::node_name(self.lang, node.id, self.names.nodes),
            client: node.client,
            role: RoleRow {
                key: node.role.key,
                name: words::word(self.lang, node.role.key).to_owned(),
                letter: node.role.letter,
            },
            epoch: node.epoch,
            status: node.status.name(),
            queue: node.queue,
            wall_skew_us: node.wall_skew_us,
            rate_ppm: node.rate_ppm,
            fields: self.fields(&node.fields),
            timers: node.timers.iter().map(timer).collect(),
            log: node.log.map(log),
            peers: node.peers.iter().map(peer).collect(),
            votes: node.votes.clone(),
            disk: DiskRow { intact, damaged, unsynced },
            spoken: words::node_label(self.lang, node, &self.names),
        }
    }

    /// The row of a message.
    pub fn message(&self, message: &MessageView) -> MessageRow {
        MessageRow {
            id: message.id,
            from: message.from,
            to: message.to,
            kind: message.kind,
            kind_name: self.names.messages.get(usize::from(message.kind)).map_or("", |kind| kind.name),
            sent_us: message.sent_us,
            due_us: message.due_us,
            lost: message.lost,
            copy: message.copy,
            waiting: message.waiting,
            delayed: message.delayed,
            count: message.count,
            size_bytes: message.size_bytes,
            epoch: message.epoch,
            faint: message.faint,
            answer: message.answer,
            fields: self.fields(&message.fields),
            spoken: words::message_label(self.lang, message, &self.names),
        }
    }

    /// The row of a link.
    pub fn link(&self, link: &LinkView) -> LinkRow {
        LinkRow {
            from: link.from,
            to: link.to,
            cut: link.cut,
            clogged_until_us: link.clogged_until_us,
            held: link.held,
            loss_ppm: link.loss_ppm,
            duplicate_ppm: link.duplicate_ppm,
            reorder_ppm: link.reorder_ppm,
            delay_us: link.delay_us,
            spoken: words::link_label(self.lang, link, &self.names),
        }
    }

    /// The row of an active partition.
    pub fn cut(&self, cut: &Cut) -> CutRow {
        CutRow { cut: cut.clone(), spoken: sentences::cut_label(self.lang, cut, &self.names) }
    }

    /// The row of an entry in a node's log.
    pub fn entry(&self, node: NodeId, entry: &EntryView) -> EntryRow {
        EntryRow {
            index: entry.index,
            epoch: entry.epoch,
            label: entry.label.clone(),
            state: match entry.state {
                EntryState::Appended => "appended",
                EntryState::Committed => "committed",
                EntryState::Applied => "applied",
            },
            conflict: entry.conflict,
            spoken: words::entry_label(self.lang, node, entry, &self.names),
        }
    }

    fn fields(&self, fields: &[Field]) -> Vec<FieldRow> {
        fields
            .iter()
            .map(|field| FieldRow {
                key: field.key,
                label: words::word(self.lang, field.key).to_owned(),
                value: words::field_value(self.lang, &field.value, &self.names),
            })
            .collect()
    }
}
