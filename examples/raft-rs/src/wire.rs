//! The messages, entries and snapshots of `raft` as plain data, so that the picture and a failure's report can show their content.

use netsplit_program::{NodeId, Op, kv};
use raft::eraftpb::{self, MessageType};
use serde::{Deserialize, Serialize};

/// The variants name the messages in the picture.
#[derive(Clone, Serialize, Deserialize)]
pub enum Message {
    PreVote(Fields),
    PreVoteReply(Fields),
    Vote(Fields),
    VoteReply(Fields),
    Append(Fields),
    AppendReply(Fields),
    Heartbeat(Fields),
    HeartbeatReply(Fields),
    Snapshot(Fields),
}

/// All fields of a message but its type and its two ends. Those with their default value stay out of the picture.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Fields {
    term: u64,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    entries: Vec<Entry>,
    #[serde(skip_serializing_if = "Option::is_none")]
    snapshot: Option<Snapshot>,
    #[serde(skip_serializing_if = "is_default")]
    index: u64,
    #[serde(skip_serializing_if = "is_default")]
    log_term: u64,
    #[serde(skip_serializing_if = "is_default")]
    commit: u64,
    #[serde(skip_serializing_if = "is_default")]
    commit_term: u64,
    #[serde(skip_serializing_if = "is_default")]
    reject: bool,
    #[serde(skip_serializing_if = "is_default")]
    reject_hint: u64,
    #[serde(skip_serializing_if = "is_default")]
    request_snapshot: u64,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    context: Vec<u8>,
    #[serde(skip_serializing_if = "is_default")]
    priority: i64,
    #[serde(skip_serializing_if = "is_default")]
    deprecated_priority: u64,
}

/// The store and the members after an entry.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Snapshot {
    pub index: u64,
    pub term: u64,
    pub store: kv::Store,
    pub voters: Vec<u64>,
}

/// A new leader's first entry has no command.
#[derive(Clone, Serialize, Deserialize)]
pub struct Entry {
    pub term: u64,
    pub index: u64,
    pub command: Option<Command>,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct Command {
    pub op: Op,
    pub request: kv::Request,
}

/// `raft` counts servers from 1.
pub fn raft_id(node: NodeId) -> u64 {
    u64::from(node.0) + 1
}

pub fn node_id(id: u64) -> NodeId {
    NodeId(id as u16 - 1)
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl Message {
    pub fn of_raft(message: &eraftpb::Message) -> Message {
        let variant = match message.msg_type {
            MessageType::MsgRequestPreVote => Message::PreVote,
            MessageType::MsgRequestPreVoteResponse => Message::PreVoteReply,
            MessageType::MsgRequestVote => Message::Vote,
            MessageType::MsgRequestVoteResponse => Message::VoteReply,
            MessageType::MsgAppend => Message::Append,
            MessageType::MsgAppendResponse => Message::AppendReply,
            MessageType::MsgHeartbeat => Message::Heartbeat,
            MessageType::MsgHeartbeatResponse => Message::HeartbeatReply,
            MessageType::MsgSnapshot => Message::Snapshot,
            other => panic!("This configuration sends no {other:?}."),
        };
        variant(Fields {
            term: message.term,
            entries: message.entries.iter().map(Entry::of_raft).collect(),
            snapshot: message.snapshot.as_ref().map(Snapshot::of_raft),
            index: message.index,
            log_term: message.log_term,
            commit: message.commit,
            commit_term: message.commit_term,
            reject: message.reject,
            reject_hint: message.reject_hint,
            request_snapshot: message.request_snapshot,
            context: message.context.to_vec(),
            priority: message.priority,
            deprecated_priority: message.deprecated_priority,
        })
    }

    pub fn into_raft(self, from: NodeId, to: NodeId) -> eraftpb::Message {
        let (msg_type, fields) = match self {
            Message::PreVote(fields) => (MessageType::MsgRequestPreVote, fields),
            Message::PreVoteReply(fields) => (MessageType::MsgRequestPreVoteResponse, fields),
            Message::Vote(fields) => (MessageType::MsgRequestVote, fields),
            Message::VoteReply(fields) => (MessageType::MsgRequestVoteResponse, fields),
            Message::Append(fields) => (MessageType::MsgAppend, fields),
            Message::AppendReply(fields) => (MessageType::MsgAppendResponse, fields),
            Message::Heartbeat(fields) => (MessageType::MsgHeartbeat, fields),
            Message::HeartbeatReply(fields) => (MessageType::MsgHeartbeatResponse, fields),
            Message::Snapshot(fields) => (MessageType::MsgSnapshot, fields),
        };
        // This names every field, so it stops compiling if `raft` gets another.
        eraftpb::Message {
            msg_type,
            from: raft_id(from),
            to: raft_id(to),
            term: fields.term,
            entries: fields.entries.iter().map(Entry::to_raft).collect(),
            snapshot: fields.snapshot.as_ref().map(Snapshot::to_raft).into(),
            index: fields.index,
            log_term: fields.log_term,
            commit: fields.commit,
            commit_term: fields.commit_term,
            reject: fields.reject,
            reject_hint: fields.reject_hint,
            request_snapshot: fields.request_snapshot,
            context: fields.context.into(),
            priority: fields.priority,
            deprecated_priority: fields.deprecated_priority,
            unknown_fields: Default::default(),
            cached_size: Default::default(),
        }
    }
}

impl Snapshot {
    pub fn of_raft(snapshot: &eraftpb::Snapshot) -> Snapshot {
        let metadata = snapshot.get_metadata();
        let store = serde_json::from_slice(&snapshot.data).unwrap();
        Snapshot { index: metadata.index, term: metadata.term, store, voters: metadata.get_conf_state().voters.clone() }
    }

    pub fn to_raft(&self) -> eraftpb::Snapshot {
        let mut snapshot = eraftpb::Snapshot { data: bytes_of(&self.store).into(), ..eraftpb::Snapshot::default() };
        let metadata = snapshot.mut_metadata();
        metadata.index = self.index;
        metadata.term = self.term;
        metadata.mut_conf_state().voters = self.voters.clone();
        snapshot
    }
}

impl Entry {
    pub fn of_raft(entry: &eraftpb::Entry) -> Entry {
        let command = (!entry.data.is_empty()).then(|| serde_json::from_slice(&entry.data).unwrap());
        Entry { term: entry.term, index: entry.index, command }
    }

    pub fn to_raft(&self) -> eraftpb::Entry {
        let data = self.command.as_ref().map(bytes_of).unwrap_or_default();
        eraftpb::Entry { term: self.term, index: self.index, data: data.into(), ..eraftpb::Entry::default() }
    }
}

/// The log keeps these bytes, so they have no spare capacity.
pub fn bytes_of(value: &impl Serialize) -> Vec<u8> {
    serde_json::to_vec(value).unwrap().as_slice().into()
}
