//! A server's state, and the dispatch of its inputs.

use super::config::{Config, Reads};
use super::configurations::Configurations;
use super::election::Ballot;
use super::entry::{Index, Term};
use super::log::Log;
use super::membership::Membership;
use super::message::Message;
use super::node::{Node, Request, Timer};
use super::notes;
use super::persistence::PendingWrites;
use super::progress::Progress;
use super::reads::Read;
use super::record::{HardState, ReplayError, replay};
use super::role::{Leader, Role};
use super::rules::LogEnd;
use super::sessions::Sessions;
use super::snapshot::Snapshot;
use netsplit_base::encode::{items, list, when};
use netsplit_base::{LocalTime, NodeId, Note, encode_fields};
use netsplit_node::{Effects, Input};
use netsplit_replicated::kv;
use netsplit_replicated::machine::Machine;
use netsplit_replicated::quorum::NodeSet;
use std::sync::Arc;

/// A server of the cluster (paper figure 2).
///
/// Term, vote and log survive a crash. `commit_index` and `last_applied` do not: a server that restarts rebuilds its
/// state machine from its snapshot and its log, as far as it learns from a leader, or as a leader finds out, what is committed.
///
/// Invariants, whatever arrives and whichever mutants are on: `commit_index`, `last_applied` and `persisted_index` are at most
/// `log.last_index()`. Between inputs `last_applied == commit_index`, unless a mutant took the latter back.
///
/// Four decisions read the clock, the server's own: whether it has heard from its leader recently enough to refuse candidates,
/// whether a leader's lease still runs, whether a joining server has caught up in time, and whether a read is overdue.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) id: NodeId,
    /// All servers that are or can become members.
    pub(super) servers: NodeSet,
    /// The configuration of an empty log.
    pub(super) first_membership: Membership,
    pub(super) configurations: Configurations,
    pub(super) config: Arc<Config>,
    /// Its own shortest election timeout. `config` has the cluster's shortest, which bounds leases and the refusal of candidates.
    pub(crate) own_timeout_us_min: u64,
    pub(super) role: Role,
    pub(super) hard: HardState,
    pub(super) log: Log,
    pub(super) disk: PendingWrites,
    pub(super) commit_index: Index,
    pub(super) last_applied: Index,
    pub(super) machine: Machine,
    /// False if the server only orders commands, and its host executes them.
    pub(super) uses_machine: bool,
    /// Whether the next start is the first, although the disk has records. It only selects a note.
    has_given_disk: bool,
    pub(super) sessions: Sessions,
    /// The chunks of a snapshot that have arrived so far.
    pub(super) partial_snapshot: Option<Arc<Snapshot>>,
    /// The reads that bypass the log and are not answered yet.
    pub(super) reads: Vec<Read>,
    /// When it last heard from a leader, or started: by its monotonic clock, like `now_us`.
    pub(super) promised_us: u64,
    /// When the election timer was last set: by its monotonic clock, like `now_us`.
    pub(super) waiting_since_us: u64,
    /// The moment of the present input.
    pub(super) now_us: u64,
}

// State machine and sessions are left out: they follow from the log up to `last_applied`, unless a broken snapshot has lost
// the sessions. So are the clock's readings: how long ago the election timer was set is part of the world's state
// (`COMPARES_LOCAL_TIME`).
encode_fields!(Server {
    role, hard, log, disk, commit_index, last_applied, configurations, partial_snapshot,
    reads => list(reads.iter().map(|read| {
        let timer_set_us = if let Role::Leader(leader) = role { leader.rounds.heartbeat_us } else { *waiting_since_us };
        (read, read.deadline_us.saturating_sub(timer_set_us))
    })),
    promised_us => when(
        config.reads == Reads::Lease,
        waiting_since_us.saturating_sub(*promised_us).min(config.election_timeout_us_min),
    ),
    sessions => when(!config.rules.snapshot_has_sessions(), (sessions, items(machine.as_store())));
    skip id, servers, first_membership, config, own_timeout_us_min, machine, uses_machine, has_given_disk, waiting_since_us, now_us
});

/// Accessors.
impl Server {
    /// A server before its first start. All `servers` vote at first, except the last [`Config::spare_servers`].
    pub fn new(id: NodeId, servers: NodeSet, config: Arc<Config>) -> Server {
        Server::with_machine(id, servers, config, Machine::default())
    }

    /// A server with the given kind of state machine, which is reset to empty.
    pub fn with_machine(id: NodeId, servers: NodeSet, config: Arc<Config>, machine: Machine) -> Server {
        let first_membership = Membership::of(config.first_voters(&servers));
        Server {
            id,
            servers,
            configurations: Configurations::of(&first_membership, &Log::new()),
            first_membership,
            own_timeout_us_min: config.election_timeout_us_min,
            config,
            role: Role::Follower { leader: None },
            hard: HardState::default(),
            log: Log::new(),
            disk: PendingWrites::default(),
            commit_index: 0,
            last_applied: 0,
            machine: machine.emptied(),
            uses_machine: true,
            has_given_disk: false,
            sessions: Sessions::default(),
            partial_snapshot: None,
            reads: Vec::new(),
            promised_us: 0,
            waiting_since_us: 0,
            now_us: 0,
        }
    }

    /// A server that executes nothing. Its host reads the entries up to [`Server::last_applied`] from the log.
    pub fn without_machine(id: NodeId, voters: NodeSet, config: Arc<Config>) -> Server {
        Server { uses_machine: false, ..Server::new(id, voters, config) }
    }

    /// A server with timers of its own, in a cluster whose shortest election timeout is `shortest_us`.
    pub(crate) fn with_own_timers(id: NodeId, servers: NodeSet, own: &Config, shortest_us: u64) -> Server {
        let config = Arc::new(Config { election_timeout_us_min: shortest_us, ..own.clone() });
        Server { own_timeout_us_min: own.election_timeout_us_min, ..Server::new(id, servers, config) }
    }

    /// This server for a first start from a given log.
    pub(crate) fn with_given_disk(self) -> Server {
        Server { has_given_disk: true, ..self }
    }

    /// The server's node id.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// The voters of its latest configuration; in a joint one, the new voters.
    pub fn voters(&self) -> &NodeSet {
        &self.membership().voters
    }

    /// The latest configuration in its log, which is in force even before it is committed.
    pub fn membership(&self) -> &Membership {
        &self.configurations.latest.membership
    }

    /// Index of the entry of that configuration; 0 for the cluster's first one.
    pub(crate) fn membership_index(&self) -> Index {
        self.configurations.latest.index
    }

    /// The configuration that was in force at an index of its log.
    pub(crate) fn membership_at(&self, index: Index) -> &Membership {
        &self.configurations.at(index).membership
    }

    /// Whether the server is in the cluster's first configuration, or in any that its log still has.
    pub(crate) fn was_member(&self) -> bool {
        self.first_membership.is_member(self.id) || self.configurations.all().any(|it| it.membership.is_member(self.id))
    }

    /// The servers to which a leader sends its log, each with its progress.
    pub(crate) fn followers(&self) -> impl Iterator<Item = (NodeId, &Progress)> {
        self.leading().into_iter().flat_map(|leader| leader.followers.iter().map(|node| (node, &leader.progress[node.index()])))
    }

    /// The data of its leadership, if it leads.
    pub(super) fn leading(&self) -> Option<&Leader> {
        if let Role::Leader(leader) = &self.role { Some(leader) } else { None }
    }

    /// The settings, shared by the whole cluster.
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// Its role, with the data that only that role has.
    pub fn role(&self) -> &Role {
        &self.role
    }

    /// Whether it is a leader.
    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// Its current term.
    pub fn term(&self) -> Term {
        self.hard.term
    }

    /// Whom it voted for in its current term.
    pub fn voted_for(&self) -> Option<NodeId> {
        self.hard.voted_for
    }

    /// The leader this server knows of, which may be itself.
    pub fn leader(&self) -> Option<NodeId> {
        match &self.role {
            Role::Follower { leader } => *leader,
            Role::PreCandidate { .. } | Role::Candidate { .. } => None,
            Role::Leader(_) => Some(self.id),
        }
    }

    /// The highest index known to be committed.
    pub fn commit_index(&self) -> Index {
        self.commit_index
    }

    /// The highest index applied to the state machine.
    pub fn last_applied(&self) -> Index {
        self.last_applied
    }

    /// The log in memory, including entries not yet on disk.
    pub fn log(&self) -> &Log {
        &self.log
    }

    /// The highest log index on disk.
    pub fn persisted_index(&self) -> Index {
        self.disk.persisted_index()
    }

    /// Number of its writes that are not on disk yet.
    pub fn pending_writes(&self) -> usize {
        self.disk.len()
    }

    /// A leader's view of a follower; `None` if it does not lead, or for a node to which it sends no entries.
    pub fn progress(&self, of: NodeId) -> Option<&Progress> {
        self.leading().filter(|leader| leader.followers.contains(of))?.progress.get(of.index())
    }

    /// The votes received in the current election; empty unless the server is campaigning.
    pub fn votes(&self) -> NodeSet {
        match &self.role {
            Role::PreCandidate { votes } | Role::Candidate { votes } => votes.granted.clone(),
            Role::Follower { .. } | Role::Leader(_) => NodeSet::new(),
        }
    }

    /// Whom a leader has heard from since it last checked its quorum, itself included.
    pub fn heard(&self) -> NodeSet {
        match &self.role {
            Role::Leader(leader) => leader.heard.clone(),
            _ => NodeSet::new(),
        }
    }

    /// How many votes or copies are a majority, by the rules in force.
    pub fn majority(&self) -> usize {
        self.config.rules.majority(self.voters().len())
    }

    /// The state machine, with all entries up to `last_applied` applied.
    pub fn machine(&self) -> &Machine {
        &self.machine
    }

    /// Its state machine, if that is a key-value store.
    pub fn store(&self) -> Option<&kv::Store> {
        self.machine.as_store()
    }

    /// The client sessions of its state machine.
    pub fn sessions(&self) -> &Sessions {
        &self.sessions
    }
}

/// Input handling.
impl Server {
    /// Handles one input.
    pub fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        self.log.begin_event();
        self.now_us = now.monotonic_us;
        // A snapshot replaces only entries that earlier inputs applied, so that checkers have seen each of them.
        if self.is_snapshot_due() && !matches!(input, Input::Started { .. }) {
            self.take_snapshot(out);
        }
        match input {
            Input::Started { disk } => self.start(&disk, out),
            Input::Message { from, message } => self.receive(from, message, out),
            Input::Timer(Timer::Election) => self.election_timeout(out),
            Input::Timer(Timer::Heartbeat) => self.heartbeat_timeout(out),
            Input::Timer(Timer::CheckQuorum) => self.check_quorum(out),
            Input::Persisted(write) => self.persisted(write, out),
            Input::WriteFailed(_) => out.exit(Note::new(&notes::DISK_FULL, [self.hard.term])),
            Input::Request { request: Request { admin: Some(request), .. }, .. } => self.admin_request(request, out),
            // A server has no workload and no client's timers.
            Input::Request { .. } | Input::Timer(Timer::Retry | Timer::Deadline) => {}
        }
        if self.is_leader() {
            self.continue_change(out);
            self.continue_transfer(out);
        }
        if !self.reads.is_empty() {
            self.drop_stale_reads(out);
        }
        self.write_hard_state(out);
    }

    fn start(&mut self, disk: &[netsplit_node::Slot<super::record::Record>], out: &mut Effects<Node>) {
        let Server { now_us, uses_machine, own_timeout_us_min, has_given_disk, .. } = *self;
        let (servers, config) = (self.servers.clone(), self.config.clone());
        *self = Server {
            now_us,
            uses_machine,
            own_timeout_us_min,
            ..Server::with_machine(self.id, servers, config, self.machine.clone())
        };
        let state = match replay(disk) {
            Ok(state) => state,
            Err(ReplayError::Corrupt(at)) => return out.exit(Note::new(&notes::DISK_CORRUPT, [at as u64])),
            Err(ReplayError::Contradiction(at)) => return out.exit(Note::new(&notes::DISK_CONTRADICTS, [at as u64])),
        };
        if state.torn > 0 {
            out.note(Note::new(&notes::PASSES_OVER_TORN, [state.torn as u64]));
        }
        match disk.is_empty() {
            true => out.note(Note::new(&notes::STARTS, [])),
            false if has_given_disk => out.note(Note::new(&notes::STARTS_GIVEN, [state.hard.term, state.log.last_index()])),
            false => {
                let (last_index, last_term) = (state.log.last_index(), state.log.last_term());
                out.note(Note::new(&notes::RESTARTS, [state.hard.term, last_index, last_term]));
            }
        }
        self.hard = state.hard;
        self.log = state.log;
        self.disk = PendingWrites::recovered(state.hard, self.log.last_index());
        self.restore();
        if self.last_applied > 0 {
            out.note(Note::new(&notes::LOADS_SNAPSHOT, [self.last_applied]));
        }
        self.promised_us = now_us;
        self.reset_election_timer(out);
    }

    fn receive(&mut self, from: NodeId, message: Message, out: &mut Effects<Node>) {
        if let Message::ClientRequest { seq, op } = message {
            return self.client_request(from, seq, op, out);
        }
        if from == self.id || !self.servers.contains(from) {
            return out.note(Note::new(&notes::IGNORES_FOREIGN, [from.0 as u64]));
        }
        match message {
            Message::RequestVote { pre, term, last_index, last_term } => {
                let ballot = if pre { Ballot::Pre } else { Ballot::Real };
                self.vote_request(from, ballot, term, LogEnd { term: last_term, index: last_index }, out)
            }
            Message::TransferVote { term, last_index, last_term } => {
                self.vote_request(from, Ballot::Transfer, term, LogEnd { term: last_term, index: last_index }, out)
            }
            Message::TimeoutNow { term } => self.timeout_now(from, term, out),
            Message::RequestVoteResponse { pre, term, granted } => self.vote_response(from, pre, term, granted, out),
            Message::AppendEntries { term, prev_index, prev_term, commit, entries } => {
                let append = super::replication::Append { term, prev_index, prev_term, commit, entries };
                self.append_request(from, append, out)
            }
            Message::AppendEntriesAccepted { term, match_index } => self.append_accepted(from, term, match_index, out),
            Message::AppendEntriesRejected { term, prev_index, hint_index, hint_term } => {
                let rejection = super::replication::Rejection { prev_index, hint_index, hint_term };
                self.append_rejected(from, term, rejection, out)
            }
            Message::InstallSnapshot { term, chunk } => self.chunk_request(from, term, &chunk, out),
            Message::InstallSnapshotResponse { term, index, received } => self.chunk_response(from, term, index, received, out),
            Message::ReadHeartbeat { term, round } => self.read_heartbeat_request(from, term, round, out),
            Message::ReadHeartbeatResponse { term, round } => self.read_heartbeat_response(from, term, round, out),
            Message::ReadIndex { client, seq } => self.read_index_request(from, client, seq, out),
            Message::ReadIndexResponse { client, seq, index } => self.read_index_response(client, seq, index, out),
            // Answers to clients; servers get none.
            Message::ClientRequest { .. } | Message::ClientAnswer { .. } | Message::ClientRedirect { .. } => {
                out.note(Note::new(&notes::IGNORES_FOREIGN, [from.0 as u64]))
            }
        }
    }
}
