//! CASPaxos (Rystsov 2018) for three servers. It has no leader, no log and no clocks, and shows nothing to the lab.
//!
//! Each key is a register of its own. A server reads it from a majority, applies its waiting requests, and writes it to a majority.

use super::bugs::{Bug, has};
use netsplit_program::kv::{Request, Response, Store};
use netsplit_program::{Context, Input, Key, Node, NodeId, Op, WriteId};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// The time after which a round begins again.
const PATIENCE: Duration = Duration::from_millis(400);
/// The time that another server's round gets before this one disturbs it.
const COURTESY: Duration = Duration::from_millis(150);

type Cx = Context<Server>;
/// A counter, and the proposer.
type Ballot = (u64, NodeId);

#[derive(Default)]
pub(super) struct Server {
    acceptors: BTreeMap<Key, Acceptor>,
    proposers: BTreeMap<Key, Proposer>,
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Acceptor {
    promised: Ballot,
    accepted: Ballot,
    register: Register,
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Register {
    store: Store,
    /// The result of each update, so that no later round executes it again.
    results: BTreeMap<Op, Response>,
}

#[derive(Default)]
struct Proposer {
    waiting: BTreeMap<Op, Request>,
    ballot: Ballot,
    /// The highest counter that an acceptor is known to have.
    counter: u64,
    /// The rounds since the last success. They raise the next ballot, so that no server starves.
    attempts: u64,
    phase: Phase,
    is_yielding: bool,
}

#[derive(Default)]
enum Phase {
    #[default]
    Idle,
    Preparing(BTreeMap<NodeId, (Ballot, Register)>),
    Accepting(BTreeSet<NodeId>, Vec<(Op, Response)>),
}

#[derive(Serialize, Deserialize)]
pub(super) enum Message {
    Prepare { key: Key, ballot: Ballot },
    Promise { key: Key, ballot: Ballot, accepted: Ballot, register: Register },
    Accept { key: Key, ballot: Ballot, register: Register },
    Accepted { key: Key, ballot: Ballot },
    Reject { key: Key, ballot: Ballot, promised: Ballot },
}

impl Node for Server {
    type Message = Message;
    type Record = (Key, Acceptor);
    type Timer = Key;
    type Request = Request;

    fn start(disk: Vec<(Key, Acceptor)>, _: &mut Cx) -> Self {
        let mut server = Server::default();
        server.acceptors.extend(disk);
        server
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Cx) {
        match input {
            Input::Request { op, request } => {
                let (Request::Read { key } | Request::Write { key, .. } | Request::Cas { key, .. }) = request.clone();
                let proposer = self.proposer(&key);
                proposer.waiting.insert(op, request);
                if matches!(proposer.phase, Phase::Idle) && !proposer.is_yielding {
                    self.propose(key, cx);
                }
            }
            Input::Message { from, message } => self.on_message(from, message, cx),
            Input::Timer(key) => self.propose(key, cx),
            // Each answer waits for a record of its own, which has the whole state of its key.
            Input::Persisted(_) | Input::WriteFailed(_) => {}
        }
    }
}

/// # The acceptor
impl Server {
    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Cx) {
        match message {
            Message::Prepare { key, ballot } | Message::Accept { key, ballot, .. } if ballot < self.acceptor(&key).promised => {
                let promised = self.acceptor(&key).promised;
                cx.send(from, &Message::Reject { key, ballot, promised });
            }
            Message::Prepare { key, ballot } => {
                self.yield_to(from, &key, COURTESY, cx);
                self.promise(key, ballot, cx);
            }
            Message::Accept { key, ballot, register } => {
                self.yield_to(from, &key, Duration::ZERO, cx);
                self.accept(key, ballot, register, cx);
            }
            Message::Promise { key, ballot, accepted, register } => self.on_promise(from, key, ballot, (accepted, register), cx),
            Message::Accepted { key, ballot } => self.on_accepted(from, key, ballot, cx),
            Message::Reject { key, ballot, promised } => self.on_reject(key, ballot, promised, cx),
        }
    }

    fn acceptor(&mut self, key: &Key) -> &mut Acceptor {
        self.acceptors.entry(key.clone()).or_default()
    }

    fn promise(&mut self, key: Key, ballot: Ballot, cx: &mut Cx) -> Option<WriteId> {
        self.acceptor(&key).promised = ballot;
        let acceptor = self.acceptor(&key).clone();
        let is_saved = ballot.1 == cx.id() || !has(Bug::PromiseNotSaved);
        let write = is_saved.then(|| cx.persist(&(key.clone(), acceptor.clone())));
        let Acceptor { accepted, register, .. } = acceptor;
        cx.send_after(ballot.1, &Message::Promise { key, ballot, accepted, register }, write);
        write
    }

    fn accept(&mut self, key: Key, ballot: Ballot, register: Register, cx: &mut Cx) {
        let acceptor = self.acceptor(&key);
        let promised = if has(Bug::AcceptKeepsPromise) { acceptor.promised } else { ballot };
        *acceptor = Acceptor { promised, accepted: ballot, register };
        let write = cx.persist(&(key.clone(), acceptor.clone()));
        cx.send_after(ballot.1, &Message::Accepted { key, ballot }, (!has(Bug::AcceptsBeforeDisk)).then_some(write));
    }
}

/// # The proposer
impl Server {
    fn proposer(&mut self, key: &Key) -> &mut Proposer {
        self.proposers.entry(key.clone()).or_default()
    }

    /// Begins a round, if any request waits.
    fn propose(&mut self, key: Key, cx: &mut Cx) {
        let promised = self.acceptor(&key).promised;
        let proposer = self.proposer(&key);
        (proposer.phase, proposer.is_yielding) = (Phase::Idle, false);
        if proposer.waiting.is_empty() {
            return cx.cancel_timer(key);
        }
        proposer.attempts += 1;
        let ballot = (proposer.counter.max(promised.0) + proposer.attempts, cx.id());
        (proposer.ballot, proposer.phase) = (ballot, Phase::Preparing(BTreeMap::new()));
        cx.set_timer(key.clone(), PATIENCE);
        let write = self.promise(key.clone(), ballot, cx).filter(|_| !has(Bug::ReusesBallot));
        for peer in cx.peers() {
            cx.send_after(peer, &Message::Prepare { key: key.clone(), ballot }, write);
        }
    }

    fn on_promise(&mut self, from: NodeId, key: Key, ballot: Ballot, found: (Ballot, Register), cx: &mut Cx) {
        let proposer = self.proposer(&key);
        let Phase::Preparing(promises) = &mut proposer.phase else { return };
        if ballot == proposer.ballot || has(Bug::CountsOldPromises) {
            promises.insert(from, found);
        }
        if promises.len() < 2 {
            return;
        }
        let (_, mut register) = std::mem::take(promises).into_values().max_by_key(|(accepted, _)| *accepted).unwrap();
        let replies = Vec::from_iter(proposer.waiting.iter().map(|(op, request)| (*op, register.apply(*op, request))));
        if has(Bug::NoWriteBack) && proposer.waiting.values().all(is_read) {
            return self.finish(key, replies, cx);
        }
        proposer.phase = Phase::Accepting(BTreeSet::new(), replies);
        cx.set_timer(key.clone(), PATIENCE);
        for server in cx.servers() {
            cx.send(server, &Message::Accept { key: key.clone(), ballot: proposer.ballot, register: register.clone() });
        }
    }

    fn on_accepted(&mut self, from: NodeId, key: Key, ballot: Ballot, cx: &mut Cx) {
        let proposer = self.proposer(&key);
        let Phase::Accepting(acceptors, replies) = &mut proposer.phase else { return };
        if ballot == proposer.ballot && acceptors.insert(from) && acceptors.len() == 2 {
            let replies = std::mem::take(replies);
            self.finish(key, replies, cx);
        }
    }

    fn on_reject(&mut self, key: Key, ballot: Ballot, promised: Ballot, cx: &mut Cx) {
        let proposer = self.proposer(&key);
        proposer.counter = proposer.counter.max(promised.0);
        if ballot == proposer.ballot && !matches!(proposer.phase, Phase::Idle) {
            proposer.phase = Phase::Idle;
            self.yield_to(promised.1, &key, COURTESY, cx);
        }
    }

    fn finish(&mut self, key: Key, replies: Vec<(Op, Response)>, cx: &mut Cx) {
        let proposer = self.proposer(&key);
        for (op, response) in replies {
            proposer.waiting.remove(&op);
            cx.reply(op, &response);
        }
        (proposer.phase, proposer.attempts) = (Phase::Idle, 0);
        if proposer.is_yielding {
            cx.set_timer(key, COURTESY);
        } else {
            self.propose(key, cx);
        }
    }

    /// Lets this server's next round wait for that of another.
    fn yield_to(&mut self, other: NodeId, key: &Key, time: Duration, cx: &mut Cx) {
        if other == cx.id() {
            return;
        }
        let proposer = self.proposer(key);
        proposer.is_yielding = true;
        if matches!(proposer.phase, Phase::Idle) {
            let jitter = Duration::from_millis(cx.random(0..=20));
            cx.set_timer(key.clone(), time + jitter);
        }
    }
}

impl Register {
    fn apply(&mut self, op: Op, request: &Request) -> Response {
        if is_read(request) {
            return self.store.apply(request);
        }
        self.results.entry(op).or_insert_with(|| self.store.apply(request)).clone()
    }
}

fn is_read(request: &Request) -> bool {
    matches!(request, Request::Read { .. })
}
