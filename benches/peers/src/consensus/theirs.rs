//! Crate `raft` in a cluster in memory, with its `MemStorage`.

use super::{Cluster, KEY, Tuning, checksum};
use netsplit_replicated::kv;
use raft::eraftpb::{ConfState, Entry, Message};
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole};
use std::collections::VecDeque;

struct Host {
    node: RawNode<MemStorage>,
    store: kv::Store,
    applied: u64,
    checksum: u64,
}

pub struct Theirs {
    hosts: Vec<Host>,
    network: VecDeque<Message>,
}

impl Host {
    fn apply(&mut self, entries: &[Entry]) {
        for entry in entries.iter().filter(|entry| !entry.data.is_empty()) {
            let value = u64::from_le_bytes(entry.data[..].try_into().expect("8 bytes"));
            self.applied += 1;
            self.checksum = checksum(self.checksum, value);
            std::hint::black_box(self.store.apply(&kv::Op::Put(KEY, value)));
        }
    }
}

impl Theirs {
    pub(super) fn new(servers: u16, tuning: Tuning) -> Theirs {
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let voters: Vec<u64> = (1..=servers as u64).collect();
        let host = |&id: &u64| {
            let config = Config {
                id,
                election_tick: 10,
                heartbeat_tick: 1,
                max_size_per_msg: 1 << 20,
                max_inflight_msgs: 256,
                pre_vote: true,
                check_quorum: true,
                batch_append: tuning == Tuning::FewerMessages,
                skip_bcast_commit: tuning == Tuning::FewerMessages,
                ..Default::default()
            };
            let storage = MemStorage::new_with_conf_state(ConfState::from((voters.clone(), vec![])));
            let node = RawNode::new(&config, storage, &logger).expect("valid settings");
            Host { node, store: kv::Store::default(), applied: 0, checksum: 0 }
        };
        let hosts = voters.iter().map(host).collect();
        let mut cluster = Theirs { hosts, network: VecDeque::new() };
        cluster.hosts[0].node.campaign().expect("a campaign");
        cluster.settle();
        assert_eq!(cluster.hosts[0].node.raft.state, StateRole::Leader);
        cluster
    }

    fn ready(&mut self, at: usize) -> bool {
        let host = &mut self.hosts[at];
        if !host.node.has_ready() {
            return false;
        }
        let mut ready = host.node.ready();
        self.network.extend(ready.take_messages());
        let committed = ready.take_committed_entries();
        host.apply(&committed);
        {
            let mut storage = host.node.store().wl();
            if !ready.entries().is_empty() {
                storage.append(ready.entries()).expect("a log without gaps");
            }
            if let Some(hard) = ready.hs() {
                storage.set_hardstate(hard.clone());
            }
        }
        self.network.extend(ready.take_persisted_messages());
        let mut light = host.node.advance(ready);
        if let Some(commit) = light.commit_index() {
            host.node.store().wl().mut_hard_state().set_commit(commit);
        }
        self.network.extend(light.take_messages());
        let committed = light.take_committed_entries();
        host.apply(&committed);
        host.node.advance_apply();
        true
    }

    fn settle(&mut self) {
        loop {
            let mut progress = false;
            for at in 0..self.hosts.len() {
                progress |= self.ready(at);
            }
            for _ in 0..self.network.len() {
                let Some(message) = self.network.pop_front() else { break };
                progress = true;
                self.hosts[message.to as usize - 1].node.step(message).expect("a valid message");
            }
            if !progress {
                return;
            }
        }
    }
}

impl Cluster for Theirs {
    fn propose(&mut self, value: u64) {
        self.hosts[0].node.propose(Vec::new(), value.to_le_bytes().to_vec()).expect("a leader");
    }

    fn round(&mut self) {
        self.settle();
    }

    fn finish(&mut self) {
        self.hosts[0].node.ping();
        self.settle();
    }

    fn check(&self, total: u64, expected: u64) {
        for (at, host) in self.hosts.iter().enumerate() {
            assert_eq!((host.applied, host.checksum), (total, expected), "node {at}: all, and in order");
            assert_eq!(host.store.get(KEY).expect("a value").as_slice(), [total - 1]);
        }
    }
}
