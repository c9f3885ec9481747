//! How servers, clients and messages are shown.

use super::checks::RaftChecks;
use super::core::{Client, Command, Log, Membership, Message, Node, Role, Server, Timer};
use super::{Raft, features, remarks};
use crate::{fields, roles};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Detail, EntryState, EntryView, Field, FieldValue, LogSummary, PeerView, field};
use netsplit_contract::stored::Stored;
use netsplit_contract::system::{Description, NodeDisplay};
use netsplit_node::TimerName;
use netsplit_replicated::quorum::NodeSet;
use netsplit_sim::kernel::Process;
use netsplit_sim::{Deployment, World};
use netsplit_toolkit::replicated::text::{answer_text, label_of, op_text, store_text};

fn server(node: &Node) -> Option<&Server> {
    match node {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

/// What painters draw of a server, whose log is first contradicted at `conflict`.
fn brief_server(server: &Server, conflict: Option<u64>) -> NodeDisplay {
    let (role, main_timer) = match server.role() {
        Role::Follower { .. } => (features::voteless_role(server).unwrap_or(roles::FOLLOWER.view), Timer::Election),
        Role::PreCandidate { .. } => (roles::PRE_CANDIDATE.view, Timer::Election),
        Role::Candidate { .. } => (roles::CANDIDATE.view, Timer::Election),
        Role::Leader(_) => (roles::LEADER.view, Timer::Heartbeat),
    };
    // Without a vote, the election timer starts nothing.
    let is_idle = matches!(server.role(), Role::Follower { .. }) && !server.may_campaign();
    NodeDisplay {
        role,
        epoch: Some(server.term()),
        fields: features::voter_fields(server),
        log: Some(LogSummary {
            first: server.log().first_index(),
            last: server.log().last_index(),
            committed: server.commit_index(),
            applied: server.last_applied(),
            conflict,
        }),
        peers: Vec::new(),
        votes: server.votes().iter().collect(),
        main_timer: (!is_idle).then(|| main_timer.index()),
    }
}

pub fn describe_server(server: &Server, conflict: Option<u64>) -> NodeDisplay {
    let int = |value: u64| FieldValue::Int(value as i64);
    let log = server.log();
    let mut fields = vec![
        field(fields::TERM.key, int(server.term())),
        field(fields::VOTED_FOR.key, FieldValue::Node(server.voted_for())),
        field(fields::LEADER.key, FieldValue::Node(server.leader())),
        field(fields::LAST_INDEX.key, int(log.last_index())),
        field(fields::LAST_TERM.key, int(log.last_term())),
        field(fields::COMMIT_INDEX.key, int(server.commit_index())),
        field(fields::COMMITTED_TERM.key, int(log.term(server.commit_index()).unwrap_or(0))),
        field(fields::LAST_APPLIED.key, int(server.last_applied())),
        field(fields::PERSISTED_INDEX.key, int(server.persisted_index())),
    ];
    if !server.votes().is_empty() {
        fields.push(field(fields::VOTES.key, FieldValue::Nodes(server.votes().iter().collect())));
    }
    if let Some(store) = server.store() {
        fields.push(field(fields::STORE.key, FieldValue::Data(store_text(store))));
    }
    let peers = server.followers().map(|(node, progress)| PeerView {
        node,
        next: progress.next_index,
        matched: progress.match_index,
        inflight: progress.inflight() as u32,
    });
    let peers = peers.collect();
    NodeDisplay { fields, peers, ..brief_server(server, conflict) }
}

pub fn describe_client(client: &Client) -> NodeDisplay {
    let outstanding = client.outstanding();
    let mut fields = vec![
        field(fields::LEADER_GUESS.key, FieldValue::Node(Some(client.leader_guess()))),
        field(fields::QUEUE.key, FieldValue::Int(client.queue_len() as i64)),
    ];
    if let Some(outstanding) = outstanding {
        fields.push(field(fields::OUTSTANDING.key, FieldValue::Data(op_text(&outstanding.request.op))));
        fields.push(field(fields::ASKED.key, FieldValue::Node(Some(outstanding.server))));
        fields.push(field(fields::RETRIES.key, FieldValue::Int(outstanding.retries as i64)));
        fields.push(field(fields::SILENT.key, FieldValue::Node(outstanding.silent)));
        fields.push(field(fields::BACKS_OFF.key, FieldValue::Bool(outstanding.backs_off)));
    }
    NodeDisplay {
        role: roles::CLIENT.view,
        epoch: None,
        fields,
        log: None,
        peers: Vec::new(),
        votes: Vec::new(),
        main_timer: outstanding.map(|_| Timer::Retry.index()),
    }
}

/// Whether a server's log has every entry that was ever committed, and so every acknowledged write. `None` if the checkers cannot
/// tell.
pub fn has_committed<D: Deployment>(world: &World<D>, checks: &RaftChecks, server: &Server) -> Option<Field> {
    let has = checks.has_committed(world.kernel().executed(), server.log())?;
    Some(field(fields::HAS_COMMITTED.key, FieldValue::Bool(has)))
}

/// Where another running server's log first contradicts this one's.
fn conflict<'a>(server: &Server, others: impl Iterator<Item = &'a Server>) -> Option<u64> {
    others.filter_map(|other| first_difference(server.log(), other.log())).min()
}

/// One running server for each distinct log. A healthy cluster has two or three distinct logs, whatever its size.
fn unlike_logs(world: &World<Raft>) -> Vec<&Server> {
    let mut unlike: Vec<&Server> = Vec::new();
    for server in running_others(world, NodeId(u16::MAX)) {
        let (log, last) = (server.log(), server.log().last_index());
        let same =
            |other: &&mut &Server| other.log().last_index() == last && other.log().prefix_hash(last) == log.prefix_hash(last);
        match unlike.iter_mut().find(same) {
            // The log with the smaller snapshot has more entries to compare.
            Some(other) if log.first_index() < other.log().first_index() => *other = server,
            Some(_) => {}
            None => unlike.push(server),
        }
    }
    unlike
}

/// All running servers except one.
fn running_others(world: &World<Raft>, but: NodeId) -> impl Iterator<Item = &Server> {
    let runs = |node: NodeId| world.kernel().node(node).is_some_and(|state| state.process == Process::Running);
    let all = (0..world.hosts().len() as u16).map(NodeId).filter(move |node| *node != but && runs(*node));
    all.filter_map(|node| server(world.core(node)))
}

/// The first position that both logs have and at which they differ: a binary search on the hashes of their prefixes. Of a
/// snapshot, only the last position can be compared.
fn first_difference(a: &Log, b: &Log) -> Option<u64> {
    let equal_up_to = |index| a.prefix_hash(index) == b.prefix_hash(index);
    let (mut low, mut high) = (a.snapshot_index().max(b.snapshot_index()), a.last_index().min(b.last_index()));
    if high < low || equal_up_to(high) {
        return None;
    }
    if !equal_up_to(low) {
        return Some(low);
    }
    while high - low > 1 {
        let middle = low + (high - low) / 2;
        if equal_up_to(middle) { low = middle } else { high = middle }
    }
    Some(high)
}

/// Entries `first..=last` of a server's log, as far as they exist, by themselves.
pub fn entries_of(server: &Server, first: u64, last: u64) -> Vec<EntryView> {
    let view = |index: u64| {
        let entry = server.log().get(index)?;
        Some(EntryView {
            index,
            epoch: entry.term,
            label: command_label(&entry.command),
            state: match index {
                _ if index <= server.last_applied() => EntryState::Applied,
                _ if index <= server.commit_index() => EntryState::Committed,
                _ => EntryState::Appended,
            },
            conflict: false,
        })
    };
    (first.max(server.log().first_index())..=last.min(server.log().last_index())).filter_map(view).collect()
}

/// Whether a message carries a single entry, which is a no-op.
pub(super) fn is_lone_no_op(message: &Message) -> bool {
    matches!(message, Message::AppendEntries { entries, .. } if entries.len() == 1 && entries.iter().all(|entry| is_no_op(&entry.command)))
}

/// The label beside a message in flight: a client's operation, or the entries of an AppendEntries; `None` for other messages.
/// Leading no-ops are left out so that a command comes first, but a message of only no-ops keeps one.
pub(super) fn caption(message: &Message) -> Option<String> {
    match message {
        Message::ClientRequest { op, .. } => Some(op_text(op)),
        Message::AppendEntries { entries, .. } => {
            let mut labels = Vec::new();
            for (at, entry) in entries.iter().enumerate() {
                let is_leading_no_op = labels.is_empty() && is_no_op(&entry.command);
                if !is_leading_no_op || at + 1 == entries.len() {
                    labels.push(command_label(&entry.command));
                }
            }
            Some(labels.join(", "))
        }
        _ => None,
    }
}

fn is_no_op(command: &Command) -> bool {
    !matches!(command, Command::Configuration { .. }) && command.asked().is_none()
}

/// A command in short.
fn command_label(command: &Command) -> String {
    match Membership::in_command(command) {
        Some(membership) => configuration_label(&membership),
        None => command.asked().map_or_else(|| "-".to_owned(), |(.., op)| label_of(&op)),
    }
}

/// A configuration by the numbers of its servers: `{1 2 3}`, with a learner `{1 2 3} (4)`, or joint `{1 2 3}&{2 3 4}`.
fn configuration_label(membership: &Membership) -> String {
    let numbers = |set: &NodeSet| set.iter().map(|node| (node.0 + 1).to_string()).collect::<Vec<_>>().join(" ");
    let old = if membership.is_joint() { format!("{{{}}}&", numbers(membership.outgoing())) } else { String::new() };
    let learners =
        if membership.learners().is_empty() { String::new() } else { format!(" ({})", numbers(membership.learners())) };
    format!("{old}{{{}}}{learners}", numbers(membership.voters()))
}

fn describe_with_features(world: &World<Raft>, server: &Server, conflict: Option<u64>) -> NodeDisplay {
    let mut display = describe_server(server, conflict);
    display.fields.extend(features::fields(world, server));
    display
}

pub(super) fn describe_node(world: &World<Raft>, node: NodeId) -> NodeDisplay {
    match world.core(node) {
        Node::Server(server) => describe_with_features(world, server, conflict(server, running_others(world, node))),
        Node::Client(client) => describe_client(client),
    }
}

pub(super) fn describe_nodes(world: &World<Raft>, detail: Detail) -> Vec<NodeDisplay> {
    let unlike = unlike_logs(world);
    let describe_node = |node: &Node| match (node, detail) {
        (Node::Client(client), _) => describe_client(client),
        // The server's own log may be among these, but never conflicts with itself.
        (Node::Server(server), Detail::Whole) => describe_with_features(world, server, conflict(server, unlike.iter().copied())),
        (Node::Server(server), Detail::Brief) => brief_server(server, conflict(server, unlike.iter().copied())),
    };
    world.hosts().iter().map(|host| describe_node(&host.core)).collect()
}

pub(super) fn stored(world: &World<Raft>, node: NodeId) -> Stored {
    let server = server(world.core(node));
    let acknowledged = super::stored::last_acknowledged(world, node, server);
    let remarks = server.map(|server| remarks::of(world, server)).unwrap_or_default();
    let mut stored = server.map(super::stored::of).unwrap_or_default();
    stored.acknowledged = acknowledged;
    stored.remarks = remarks;
    stored
}

pub(super) fn checked_fields(world: &World<Raft>, checks: &RaftChecks, node: NodeId) -> Vec<Field> {
    let has_committed = server(world.core(node)).and_then(|server| has_committed(world, checks, server));
    has_committed.into_iter().chain(features::write_pause(world, checks, node)).collect()
}

pub fn describe_briefly(message: &Message) -> Description {
    let (answer, faint) = match message {
        Message::RequestVoteResponse { granted, .. } => (Some(*granted), false),
        Message::AppendEntries { entries, .. } => (None, entries.is_empty()),
        Message::AppendEntriesAccepted { .. } => (Some(true), true),
        Message::AppendEntriesRejected { .. } | Message::ClientRedirect { .. } => (Some(false), false),
        Message::ClientAnswer { .. } => (Some(true), false),
        Message::InstallSnapshotResponse { .. } | Message::ReadIndexResponse { .. } => (Some(true), false),
        Message::ReadHeartbeat { .. } => (None, true),
        Message::ReadHeartbeatResponse { round, .. } => (Some(*round > 0), true),
        Message::RequestVote { .. }
        | Message::TransferVote { .. }
        | Message::TimeoutNow { .. }
        | Message::InstallSnapshot { .. }
        | Message::ReadIndex { .. }
        | Message::ClientRequest { .. } => (None, false),
    };
    Description { epoch: message.term(), faint, answer, fields: Vec::new() }
}

pub(super) fn entries(world: &World<Raft>, node: NodeId, first: u64, last: u64) -> Vec<EntryView> {
    let Some(server) = server(world.core(node)) else { return Vec::new() };
    let (first, last) = (first.max(1), last.min(server.log().last_index()));
    let contradicted = conflict(server, unlike_logs(world).into_iter());
    let unlike = if contradicted.is_some_and(|from| from <= last) { unlike_logs(world) } else { Vec::new() };
    let differs = |index, entry| unlike.iter().any(|other| other.log().get(index).is_some_and(|its| its != entry));
    let conflict = |entry: EntryView| {
        let differs = server.log().get(entry.index).is_some_and(|own| differs(entry.index, own));
        EntryView { conflict: differs, ..entry }
    };
    entries_of(server, first, last).into_iter().map(conflict).collect()
}

/// The voters that have saved the last write in a server's log; `None` if that write is in the server's snapshot.
pub(super) fn last_write(world: &World<Raft>, node: NodeId) -> Option<Vec<NodeId>> {
    let writer = server(world.core(node))?;
    let log = writer.log();
    let mut last = log.last_index();
    while !log.get(last)?.command.writes() {
        last -= 1;
    }
    let has_write = |other: &Log| {
        let compared = last.max(other.snapshot_index());
        match log.prefix_hash(compared) {
            Some(hash) => other.prefix_hash(compared) == Some(hash),
            // A snapshot beyond this log has the write if that was committed, or if it ends with an entry of the same leader.
            None => last <= writer.commit_index() || other.term(compared) == log.term(last),
        }
    };
    // Volatile state does not survive a crash.
    let keeps = |server: &Server| server.persisted_index() >= last && has_write(server.log());
    Some(writer.membership().all_voters().iter().filter(|node| server(world.core(*node)).is_some_and(keeps)).collect())
}

pub fn describe(message: &Message) -> Description {
    let int = |value: u64| FieldValue::Int(value as i64);
    let mut described = describe_briefly(message);
    let mut add = |key, value| described.fields.push(field(key, value));
    if let Some(term) = message.term() {
        add(fields::TERM.key, int(term));
    }
    match message {
        Message::RequestVote { last_index, last_term, .. } | Message::TransferVote { last_index, last_term, .. } => {
            add(fields::LAST_INDEX.key, int(*last_index));
            add(fields::LAST_TERM.key, int(*last_term));
        }
        Message::RequestVoteResponse { granted, .. } => {
            add("raft.field.granted", FieldValue::Bool(*granted));
        }
        Message::AppendEntries { prev_index, prev_term, commit, entries, .. } => {
            add("raft.field.prev-index", int(*prev_index));
            add("raft.field.prev-term", int(*prev_term));
            add(fields::COMMIT_INDEX.key, int(*commit));
            if entries.len() > 1 {
                add(fields::BATCH.key, int(entries.len() as u64));
            } else if entries.iter().any(|entry| matches!(entry.command, Command::Configuration { .. })) {
                add(fields::CONFIGURATION_INDEX.key, int(prev_index + 1));
            }
            let labels: Vec<String> = entries.iter().map(|entry| command_label(&entry.command)).collect();
            add("raft.field.entries", FieldValue::Data(labels.join(", ")));
        }
        Message::AppendEntriesAccepted { match_index, .. } => {
            add("raft.field.match-index", int(*match_index));
        }
        Message::AppendEntriesRejected { prev_index, hint_index, hint_term, .. } => {
            add("raft.field.prev-index", int(*prev_index));
            add("raft.field.hint-index", int(*hint_index));
            add("raft.field.hint-term", int(*hint_term));
        }
        Message::ClientRequest { seq, op } => {
            add("raft.field.operation", FieldValue::Data(op_text(op)));
            add("raft.field.seq", int(*seq as u64));
        }
        Message::ClientAnswer { seq, answer } => {
            add("raft.field.answer", FieldValue::Data(answer_text(answer)));
            add("raft.field.seq", int(*seq as u64));
        }
        Message::ClientRedirect { seq, leader } => {
            add(fields::LEADER.key, FieldValue::Node(*leader));
            add("raft.field.seq", int(*seq as u64));
        }
        Message::InstallSnapshot { chunk, .. } => {
            let (first, last, items) = (chunk.end().min(chunk.offset + 1), chunk.end(), chunk.header.item_count);
            let part = if first == last { format!("{last}/{items}") } else { format!("{first}–{last}/{items}") };
            add(fields::SNAPSHOT_INDEX.key, int(chunk.header.index));
            add(fields::LAST_TERM.key, int(chunk.header.term));
            add("raft.field.configuration", FieldValue::Data(configuration_label(&chunk.header.configuration.membership)));
            add("raft.field.chunk", FieldValue::Data(part));
        }
        Message::InstallSnapshotResponse { index, received, .. } => {
            add(fields::SNAPSHOT_INDEX.key, int(*index));
            add(fields::SNAPSHOT_RECEIVED.key, int((*received).into()));
        }
        Message::ReadHeartbeat { round, .. } | Message::ReadHeartbeatResponse { round, .. } => {
            add("raft.field.round", int(*round))
        }
        Message::ReadIndex { client, seq } => {
            add("raft.field.client", FieldValue::Node(Some(*client)));
            add("raft.field.seq", int((*seq).into()));
        }
        Message::ReadIndexResponse { client, seq, index } => {
            add("raft.field.client", FieldValue::Node(Some(*client)));
            add("raft.field.seq", int((*seq).into()));
            add(fields::READ_INDEX.key, int(*index));
        }
        Message::TimeoutNow { .. } => {}
    }
    described
}
