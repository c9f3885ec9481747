//! Netsplit's core as a [`Replica`].

use super::replica::{HEARTBEATS_PER_TIMEOUT, Input, Kind, Label, LogSummary, Members, Output, Replica, Status};
use super::schedule::{Change, SERVERS, Set, Settings};
use netsplit_base::{LocalTime, NodeId, OpId, WriteId};
use netsplit_node::{self as node, Core, Effect, Effects, Slot};
use netsplit_raft::core::{
    self, Admin, Command, Config, Message, Node, Objection, Record, Request, Role, Rules, Server, Timer, notes,
};
use netsplit_replicated::quorum::NodeSet;
use netsplit_replicated::{kv, machine};
use std::sync::Arc;

/// Every command appends its number to this key's value.
const KEY: kv::Key = kv::Key(0);

pub struct Ours {
    node: Node,
    now_us: u64,
    disk: Vec<Slot<Record>>,
    unsynced: Vec<Record>,
    next_write: u32,
    output: Output<Message>,
}

impl Ours {
    pub fn new(server: usize, settings: Settings, rules: Rules) -> Ours {
        let defaults = Config::default();
        let config = Config {
            heartbeat_us: defaults.election_timeout_us_max / HEARTBEATS_PER_TIMEOUT,
            pre_vote: settings.pre_vote,
            joint_consensus: settings.joint,
            spare_servers: (SERVERS - settings.voters) as u16,
            snapshot_chunk_items: 8,
            rules,
            ..defaults
        };
        let node = Node::Server(Server::new(id(server), NodeSet::first(SERVERS as u16), Arc::new(config)));
        let output = Output::default();
        let mut ours = Ours { node, now_us: 0, disk: Vec::new(), unsynced: Vec::new(), next_write: 0, output };
        ours.restart();
        ours
    }

    fn server(&self) -> &Server {
        self.node.as_server().expect("a server")
    }

    fn step(&mut self, input: node::Input<Node>) {
        let mut effects = Effects::default();
        effects.begin(self.next_write);
        self.node.handle(LocalTime { monotonic_us: self.now_us, wall_us: 0 }, input, &mut effects);
        let synced = self.next_write - self.unsynced.len() as u32;
        for effect in effects.drain() {
            match effect {
                Effect::Send { to, message: Message::ClientAnswer { .. }, .. } => {
                    self.output.acknowledged.push((to.index() - SERVERS) as u64)
                }
                Effect::Send { message: Message::ClientRedirect { .. }, .. } => {}
                Effect::Send { to, message, after: Some(write) } if write.0 >= synced => {
                    self.output.waiting.push((to.index(), message))
                }
                Effect::Send { to, message, .. } => self.output.messages.push((to.index(), message)),
                Effect::Persist { write, record } => {
                    self.next_write = write.0 + 1;
                    self.unsynced.push(record);
                }
                Effect::Note(note) if std::ptr::eq(note.kind, &notes::INSTALLS_SNAPSHOT) => self.output.snapshots_installed += 1,
                // With a broken rule, the oracle must find the damage without the core's help.
                Effect::Violation(note) | Effect::Exit(note) => assert!(self.server().config().rules != Rules::RIGHT, "{note:?}"),
                Effect::Note(_) | Effect::SetTimer { .. } | Effect::CancelTimer(_) | Effect::Reply { .. } => {}
            }
        }
    }

    fn admin(&mut self, request: Admin) {
        self.step(node::Input::Request { op: OpId { client: self.server().id(), n: 0 }, request: Request::admin(request) });
    }
}

impl Replica for Ours {
    type Message = Message;

    fn restart(&mut self) {
        self.unsynced.clear();
        self.step(node::Input::Started { disk: self.disk.clone() });
    }

    fn handle(&mut self, input: Input<Message>) {
        match input {
            Input::Message(from, message) => self.step(node::Input::Message { from: id(from), message }),
            // A leader's time passes with its heartbeats, like the crate's ticks.
            Input::Silence if self.server().is_leader() => {}
            Input::Silence => self.now_us += self.server().config().election_timeout_us_max,
            Input::Timeout => self.step(node::Input::Timer(Timer::Election)),
            Input::Heartbeat => {
                self.now_us += if self.server().is_leader() { self.server().config().heartbeat_us } else { 0 };
                self.step(node::Input::Timer(Timer::Heartbeat));
            }
            Input::CheckQuorum => self.step(node::Input::Timer(Timer::CheckQuorum)),
            // Each command has a client of its own, because a client has only one open request.
            Input::Write(command) => {
                let message = Message::ClientRequest { seq: 1, op: machine::Op::Kv(kv::Op::Append(KEY, command)) };
                self.step(node::Input::Message { from: id(SERVERS + command as usize), message });
            }
            Input::Transfer(to) => self.admin(Admin::Transfer(id(to))),
            Input::Change(change) => self.admin(Admin::Change(match change {
                Change::Add(server) => core::Change::Add(id(server)),
                Change::AddLearner(server) => core::Change::AddLearner(id(server)),
                Change::Remove(server) => core::Change::Remove(id(server)),
                Change::SetVoters(voters) => core::Change::SetVoters(voters.into()),
            })),
            Input::Compact => self.admin(Admin::Snapshot),
        }
    }

    fn sync(&mut self) -> bool {
        if self.unsynced.is_empty() {
            return false;
        }
        for record in self.unsynced.drain(..) {
            if Node::supersedes(&record) {
                self.disk.clear();
            }
            self.disk.push(Slot::Intact(record));
        }
        self.step(node::Input::Persisted(WriteId(self.next_write - 1)));
        true
    }

    fn output(&mut self) -> &mut Output<Message> {
        &mut self.output
    }

    fn status(&self) -> Status {
        let (server, membership) = (self.server(), self.server().membership());
        let [voters, outgoing, learners, target] =
            [membership.voters(), membership.outgoing(), membership.learners(), membership.target()].map(set);
        Status {
            term: server.term(),
            leads: server.is_leader(),
            campaigns: matches!(server.role(), Role::PreCandidate { .. } | Role::Candidate { .. }),
            leader: server.leader().map(NodeId::index),
            vote: server.voted_for().map(NodeId::index),
            commit: server.commit_index(),
            transfers: server.objection(Admin::Transfer(server.id())) == Some(Objection::TransferOpen),
            change_unapplied: false,
            members: Members { voters, outgoing, learners, target },
        }
    }

    fn applied(&self) -> &[u64] {
        self.server().store().and_then(|store| store.iter().next()).map_or(&[], |(_, commands)| commands)
    }

    fn log(&self) -> LogSummary {
        let log = self.server().log();
        let unapplied = log.iter_from(self.server().last_applied() + 1).filter_map(|entry| match entry.command {
            Command::Client { op: kv::Op::Append(_, command), .. } => Some(command),
            _ => None,
        });
        let commands = self.applied().iter().copied().chain(unapplied).collect();
        LogSummary { last_index: log.last_index(), last_term: log.last_term(), commands, members: self.status().members }
    }

    fn label(message: &Message) -> Label {
        let (kind, term) = match *message {
            Message::RequestVote { pre, term, .. } => (Kind::VoteRequest { pre, transfer: false }, term),
            Message::TransferVote { term, .. } => (Kind::VoteRequest { pre: false, transfer: true }, term),
            Message::RequestVoteResponse { pre, term, granted: true } => (Kind::Vote { pre }, term),
            Message::RequestVoteResponse { term, .. } => (Kind::VoteRefusal, term),
            Message::AppendEntries { term, ref entries, .. } if entries.is_empty() => (Kind::Heartbeat, term),
            Message::AppendEntries { term, prev_index, ref entries, .. } => {
                (Kind::Entries(prev_index + entries.len() as u64), term)
            }
            Message::AppendEntriesAccepted { term, match_index } => (Kind::Accepted(match_index), term),
            Message::AppendEntriesRejected { term, .. } | Message::InstallSnapshotResponse { term, .. } => (Kind::Response, term),
            Message::InstallSnapshot { term, .. } => (Kind::Snapshot, term),
            Message::TimeoutNow { term } => (Kind::TimeoutNow, term),
            _ => unreachable!("no schedule has reads"),
        };
        Label { kind, term }
    }
}

fn id(node: usize) -> NodeId {
    NodeId(node as u16)
}

fn set(nodes: &NodeSet) -> Set {
    nodes.iter().map(|node| 1 << node.0).sum()
}
