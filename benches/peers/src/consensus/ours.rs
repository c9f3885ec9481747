//! Netsplit's core in a cluster in memory.

use super::{Cluster, KEY, Tuning, checksum};
use netsplit_base::{LocalTime, NodeId, WriteId};
use netsplit_node::{Core, Effect, Effects, Input, TimerName};
use netsplit_raft::core::{Command, Config, Message, Node, Record, Server, Timer, notes};
use netsplit_replicated::kv;
use netsplit_replicated::machine::{Machine, Op};
use netsplit_replicated::quorum::NodeSet;
use std::collections::VecDeque;
use std::sync::Arc;

struct Host {
    node: Node,
    disk: Vec<Record>,
    /// Writes with smaller numbers are on disk.
    written: u32,
    next_write: u32,
    /// Messages that wait for a write of this round.
    waiting: Vec<(NodeId, NodeId, Message)>,
    timers: [Option<(u64, u64)>; Timer::NAMES.len()],
    applied: u64,
    last_index: u64,
}

pub struct Ours {
    hosts: Vec<Host>,
    network: VecDeque<(NodeId, NodeId, Message)>,
    effects: Effects<Node>,
    /// A client has one open request, so a window needs as many clients.
    clients: u64,
    now_us: u64,
    asked: u64,
    answers: u64,
}

impl Ours {
    pub(super) fn new(servers: u16, clients: u64, tuning: Tuning) -> Ours {
        let config = Arc::new(match tuning {
            Tuning::Plain => Config::default(),
            Tuning::FewerMessages => {
                Config { batch_commands: true, max_entries_per_append: 1_024, max_inflight: 4_096, ..Config::default() }
            }
        });
        let voters = NodeSet::first(servers);
        let host = |id| Host {
            node: Node::Server(Server::with_machine(NodeId(id), voters.clone(), config.clone(), Machine::default())),
            disk: Vec::new(),
            written: 0,
            next_write: 0,
            waiting: Vec::new(),
            timers: Default::default(),
            applied: 0,
            last_index: 0,
        };
        let mut cluster = Ours {
            hosts: (0..servers).map(host).collect(),
            network: VecDeque::new(),
            effects: Effects::default(),
            clients,
            now_us: 1_000_000,
            asked: 0,
            answers: 0,
        };
        (0..servers as usize).for_each(|at| cluster.handle(at, Input::Started { disk: Vec::new() }));
        cluster.handle(0, Input::Timer(Timer::Election));
        cluster.settle();
        assert!(cluster.server(0).is_leader());
        cluster
    }

    fn server(&self, at: usize) -> &Server {
        self.hosts[at].node.as_server().expect("a server")
    }

    fn handle(&mut self, at: usize, input: Input<Node>) {
        let servers = self.hosts.len();
        let host = &mut self.hosts[at];
        self.effects.begin(host.next_write);
        host.node.handle(LocalTime { monotonic_us: self.now_us, wall_us: 0 }, input, &mut self.effects);
        for effect in self.effects.drain() {
            match effect {
                // Clients are not simulated.
                Effect::Send { to, .. } if to.index() >= servers => self.answers += 1,
                Effect::Send { to, message, after } => {
                    let sent = (NodeId(at as u16), to, message);
                    match after.is_some_and(|write| write.0 >= host.written) {
                        true => host.waiting.push(sent),
                        false => self.network.push_back(sent),
                    }
                }
                Effect::Persist { write, record } => {
                    host.next_write = write.0 + 1;
                    host.disk.push(record);
                }
                Effect::SetTimer { timer, delay_us_min, delay_us_max } => {
                    host.timers[timer.index() as usize] = Some((delay_us_min, delay_us_max));
                }
                Effect::CancelTimer(timer) => host.timers[timer.index() as usize] = None,
                Effect::Note(note) => {
                    if std::ptr::eq(note.kind, &notes::APPLIES) {
                        assert!(note.args[0] == host.last_index + 1 || host.applied == 0, "applied in order");
                        host.last_index = note.args[0];
                        host.applied += 1;
                    }
                }
                Effect::Reply { .. } => unreachable!("no client runs"),
                Effect::Violation(note) | Effect::Exit(note) => panic!("{note:?}"),
            }
        }
    }

    /// Completes pending writes and sends the messages that waited for them. False if no write was pending.
    fn write(&mut self, at: usize) -> bool {
        let host = &mut self.hosts[at];
        if host.written == host.next_write {
            return false;
        }
        host.written = host.next_write;
        let write = WriteId(host.written - 1);
        self.network.extend(host.waiting.drain(..));
        self.handle(at, Input::Persisted(write));
        true
    }

    fn settle(&mut self) {
        loop {
            let mut progress = false;
            for at in 0..self.hosts.len() {
                progress |= self.write(at);
            }
            for _ in 0..self.network.len() {
                let Some((from, to, message)) = self.network.pop_front() else { break };
                progress = true;
                self.handle(to.index(), Input::Message { from, message });
            }
            if !progress {
                return;
            }
        }
    }
}

impl Cluster for Ours {
    fn propose(&mut self, value: u64) {
        let client = self.hosts.len() as u64 + self.asked % self.clients;
        let seq = (self.asked / self.clients) as u32 + 1;
        self.asked += 1;
        let message = Message::ClientRequest { seq, op: Op::Kv(kv::Op::Put(KEY, value)) };
        self.handle(0, Input::Message { from: NodeId(client as u16), message });
    }

    fn round(&mut self) {
        self.now_us += 1_000;
        self.settle();
    }

    fn finish(&mut self) {
        self.handle(0, Input::Timer(Timer::Heartbeat));
        self.settle();
    }

    fn check(&self, total: u64, expected: u64) {
        for (at, host) in self.hosts.iter().enumerate() {
            let server = self.server(at);
            assert_eq!((host.applied, server.last_applied()), (total, total + 1), "node {at}: all, and the leader's first entry");
            let values = server.log().iter_from(1).filter_map(|entry| match entry.command {
                Command::Client { op: kv::Op::Put(_, value), .. } => Some(value),
                _ => None,
            });
            assert_eq!(values.fold(0, checksum), expected, "node {at}: in order");
            let stored = server.store().and_then(|store| store.get(KEY)).expect("a value");
            assert_eq!(stored.as_slice(), [total - 1]);
        }
        assert_eq!(self.answers, total);
    }
}
