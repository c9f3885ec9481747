//! A key-value store on the crate `raft`, which is TiKV's Raft. Every request, also a read, goes through the log.

mod log;
mod wire;

use log::Log;
use netsplit_program::kv::{Request, Store};
use netsplit_program::{Context, Input, Node, NodeId, WriteId};
use raft::{Config, INVALID_ID, RawNode, SnapshotStatus, StateRole, eraftpb::HardState};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;
use std::time::Duration;
use wire::{Command, Entry, Message, Snapshot, bytes_of, node_id, raft_id};

/// With `false`, a server votes and acknowledges entries before they are on its disk, and the test fails.
const WAITS_FOR_DISK: bool = true;

/// All servers compact their logs at the multiples of this, so the lab can compare their snapshots.
const SNAPSHOT_ENTRIES: u64 = 25;
const TICK: Duration = Duration::from_millis(50);
const ELECTION_TICKS_MIN: usize = 4;
const ELECTION_TICKS_MAX: usize = 20;

pub struct Server {
    raw: RawNode<Log>,
    store: Store,
    /// The index of the last entry in `store`.
    applied: u64,
    /// The open writes, each with the number of the last `Ready` that waits for it.
    writes: VecDeque<(WriteId, u64)>,
}

/// Entries, which replace those from their first index on, and the state that goes with them. A snapshot replaces all others.
#[derive(Serialize, Deserialize)]
pub struct Record {
    term: u64,
    vote: u64,
    commit: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    snapshot: Option<Snapshot>,
    entries: Vec<Entry>,
}

#[derive(Serialize)]
struct Fields {
    role: &'static str,
    term: u64,
    vote: Option<NodeId>,
    commit: u64,
}

impl Node for Server {
    type Message = Message;
    type Record = Record;
    type Timer = ();
    type Request = Request;
    const IS_RAFT: bool = true;
    const CLONE_MESSAGE: Option<fn(&Message) -> Message> = Some(Clone::clone);

    fn start(disk: Vec<Record>, cx: &mut Context<Self>) -> Self {
        let mut log = Log::default();
        log.snapshot.voters = cx.servers().into_iter().map(raft_id).collect();
        for record in &disk {
            keep(record, &mut log, cx);
        }
        if log.snapshot.index > 0 {
            cx.reached("a server restarts from a snapshot");
        }
        let (store, applied) = (log.snapshot.store.clone(), log.snapshot.index);
        let config = Config {
            id: raft_id(cx.id()),
            applied,
            heartbeat_tick: 2,
            election_tick: ELECTION_TICKS_MIN,
            max_election_tick: ELECTION_TICKS_MAX + 1,
            // Without this, a candidate with an old log can postpone the only possible leader's election for seconds.
            pre_vote: true,
            max_size_per_msg: 16 << 10,
            ..Config::default()
        };
        let raw = RawNode::new(&config, log, &slog::Logger::root(slog::Discard, slog::o!())).unwrap();
        cx.set_timer((), TICK);
        Server { raw, store, applied, writes: VecDeque::new() }
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>) {
        match input {
            Input::Message { from, message } => self.raw.step(message.into_raft(from, cx.id())).unwrap(),
            Input::Request { op, request } => match self.raw.raft.leader_id {
                INVALID_ID => cx.refuse(op),
                leader if leader != raft_id(cx.id()) => cx.redirect(op, node_id(leader)),
                _ => self.raw.propose(Vec::new(), bytes_of(&Command { op, request })).unwrap(),
            },
            Input::Timer(()) => self.tick(cx),
            Input::Persisted(_) => self.raw.on_persist_ready(self.writes.pop_front().unwrap().1),
            Input::WriteFailed(_) => panic!("The disk is full."),
        }
        while self.raw.has_ready() {
            self.carry_out_ready(cx);
        }
        // An installed snapshot counts as applied only when it is on disk.
        self.raw.advance_apply_to(self.applied.min(self.raw.raft.raft_log.persisted));
    }

    fn show(&self) -> impl Serialize {
        let raft = &self.raw.raft;
        let role = match raft.state {
            StateRole::Leader => "leader",
            StateRole::Follower => "follower",
            StateRole::PreCandidate => "pre-candidate",
            StateRole::Candidate => "candidate",
        };
        let vote = (raft.vote != INVALID_ID).then(|| node_id(raft.vote));
        Fields { role, term: raft.term, vote, commit: raft.raft_log.committed }
    }

    fn supersedes(record: &Record) -> bool {
        record.snapshot.is_some()
    }
}

impl Server {
    /// `raft` draws its election timeout from the operating system, so each tick replaces it with one that depends on the seed.
    fn tick(&mut self, cx: &mut Context<Self>) {
        let timeout = cx.random(ELECTION_TICKS_MIN as u64..=ELECTION_TICKS_MAX as u64);
        self.raw.raft.set_randomized_election_timeout(timeout as usize);
        // Before a campaign, `raft` reads the entries that it has not applied. It panics if an unsaved snapshot has replaced them.
        if self.raw.raft.raft_log.applied == self.applied {
            self.raw.tick();
        }
        cx.set_timer((), TICK);
    }

    fn carry_out_ready(&mut self, cx: &mut Context<Self>) {
        let mut ready = self.raw.ready();
        let HardState { term, vote, commit, .. } = self.raw.raft.hard_state();
        let mut record =
            Record { term, vote, commit, snapshot: None, entries: ready.entries().iter().map(Entry::of_raft).collect() };
        if !ready.snapshot().is_empty() {
            let snapshot = Snapshot::of_raft(ready.snapshot());
            cx.reached("a follower installs a snapshot");
            (self.store, self.applied) = (snapshot.store.clone(), snapshot.index);
            record.snapshot = Some(snapshot);
        }
        if ready.must_sync() {
            self.save(&record, cx);
        }
        let mut receivers_of_snapshots = Vec::new();
        for message in ready.take_messages() {
            cx.send(node_id(message.to), &Message::of_raft(&message));
            receivers_of_snapshots.extend(message.has_snapshot().then_some(message.to));
        }
        let awaited = self.writes.back().map(|(write, _)| *write).filter(|_| WAITS_FOR_DISK);
        for message in ready.take_persisted_messages() {
            cx.send_after(node_id(message.to), &Message::of_raft(&message), awaited);
        }
        let committed = ready.take_committed_entries();
        let number = ready.number();
        self.raw.advance_append_async(ready);
        match self.writes.back_mut() {
            Some((_, last_ready)) => *last_ready = number,
            None => self.raw.on_persist_ready(number),
        }
        for entry in &committed {
            self.apply(Entry::of_raft(entry), cx);
        }
        // The leader waits for this report. If the snapshot gets lost, the follower rejects the next entries, and gets another.
        for follower in receivers_of_snapshots {
            self.raw.report_snapshot(follower, SnapshotStatus::Finish);
        }
    }

    fn apply(&mut self, Entry { term, index, command }: Entry, cx: &mut Context<Self>) {
        self.applied = index;
        if let Some(Command { op, request }) = command {
            let response = self.store.apply(&request);
            if self.raw.raft.state == StateRole::Leader {
                cx.reply(op, &response);
            }
        }
        if index.is_multiple_of(SNAPSHOT_ENTRIES) {
            let log = self.raw.store();
            let snapshot = Snapshot { index, term, store: self.store.clone(), voters: log.snapshot.voters.clone() };
            let entries = log.entries[log.place(index + 1).unwrap()..].iter().map(Entry::of_raft).collect();
            let HardState { term, vote, commit, .. } = self.raw.raft.hard_state();
            self.save(&Record { term, vote, commit, snapshot: Some(snapshot), entries }, cx);
        }
    }

    fn save(&mut self, record: &Record, cx: &mut Context<Self>) {
        keep(record, self.raw.mut_store(), cx);
        self.writes.push_back((cx.persist(record), 0));
    }
}

/// Puts a record into the log in memory, and into the log that the lab shows and checks.
fn keep(Record { term, vote, commit, snapshot, entries }: &Record, log: &mut Log, cx: &mut Context<Server>) {
    log.hard_state = HardState { term: *term, vote: *vote, commit: *commit, ..HardState::default() };
    if let Some(snapshot) = snapshot {
        log.snapshot = snapshot.clone();
        cx.show_snapshot(snapshot.index, &snapshot.store);
    }
    let after_snapshot = snapshot.as_ref().map(|snapshot| snapshot.index + 1);
    if let Some(from) = after_snapshot.or(entries.first().map(|first| first.index)) {
        log.entries.truncate(log.place(from).unwrap());
        log.entries.extend(entries.iter().map(Entry::to_raft));
        cx.show_log(from, entries);
    }
}

/// No run depends on these bytes, because `tick` replaces the only number that `raft` draws.
#[cfg(target_arch = "wasm32")]
fn fill_with_zeros(bytes: &mut [u8]) -> Result<(), getrandom::Error> {
    bytes.fill(0);
    Ok(())
}

#[cfg(target_arch = "wasm32")]
getrandom::register_custom_getrandom!(fill_with_zeros);

netsplit_program::export!(Server);
