//! Logs and disks against plain models, with random operations.

use super::super::configurations::Configuration;
use super::super::record::replay;
use super::super::snapshot::Header;
use super::super::testing::*;
use super::super::*;
use netsplit_base::Encoder;
use netsplit_node::Slot;
use proptest::prelude::*;

#[derive(Clone, Debug)]
enum Step {
    Push(u64),
    Raise,
    Truncate(usize),
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![6 => (0..1_000u64).prop_map(Step::Push), 1 => Just(Step::Raise), 1 => (0..200usize).prop_map(Step::Truncate)]
}

proptest! {
    #[test]
    fn a_log_is_a_list(steps in prop::collection::vec(step(), 0..300)) {
        let (mut log, mut plain, mut term) = (Log::new(), Vec::new(), 1);
        for step in steps {
            log.begin_event();
            let first_changed = match step {
                Step::Push(value) => {
                    log.push(entry(term, value));
                    plain.push(entry(term, value));
                    Some(plain.len() as u64)
                }
                Step::Raise => {
                    term += 1;
                    None
                }
                Step::Truncate(at) => {
                    let from = at.min(plain.len() + 1).max(1);
                    let removes = from <= plain.len();
                    log.truncate_from(from as u64);
                    plain.truncate(from - 1);
                    removes.then_some(from as u64)
                }
            };
            prop_assert_eq!(log.first_changed(), first_changed);
            prop_assert_eq!(log.last_index(), plain.len() as u64);
            prop_assert_eq!(log.last_term(), plain.last().map_or(0, |entry| entry.term));
        }
        prop_assert_eq!(log.iter_from(1).copied().collect::<Vec<_>>(), plain.clone());
        // The hash of a prefix depends on that prefix only.
        let mut rebuilt = Log::new();
        for (at, entry) in plain.iter().enumerate() {
            rebuilt.push(*entry);
            prop_assert_eq!(rebuilt.prefix_hash(at as u64 + 1), log.prefix_hash(at as u64 + 1));
            prop_assert_eq!(log.get(at as u64 + 1), Some(entry));
        }
        prop_assert_eq!(log.get(0), None);
        prop_assert_eq!(log.term(0), Some(0));
        prop_assert_eq!(log.term(plain.len() as u64 + 1), None);
    }

    #[test]
    fn the_search_for_a_term_is_a_scan(mut log_terms in prop::collection::vec(1..8u64, 0..100), index in 0..120u64, term in 0..9u64) {
        log_terms.sort_unstable();
        let mut log = Log::new();
        log_terms.iter().for_each(|term| { log.push(entry(*term, 0)); });
        let scan = (0..=index.min(log.last_index())).rev().find(|at| log.term(*at).unwrap() <= term).unwrap();
        prop_assert_eq!(log.last_index_of_term_at_most(index, term), scan);
    }

    #[test]
    fn a_run_of_entries_is_a_slice(len in 0..200u64, from in 1..220u64, max in 0..100usize) {
        let mut log = Log::new();
        (0..len).for_each(|at| { log.push(entry(1, at)); });
        let expected: Vec<Entry> = (from..=len).take(max).map(|at| entry(1, at - 1)).collect();
        prop_assert_eq!(&log.entries(from, max)[..], &expected[..]);
    }

    /// Whatever two leaders send, in whatever order: what is on disk replays to what is in memory, and a different command
    /// anywhere gives a different hash.
    #[test]
    fn a_disk_replays_to_the_state_it_was_written_from(
        sends in prop::collection::vec((0..2u16, 1..5u64, 0..8u64, 0..5u64), 0..60),
        torn in prop::collection::vec(any::<bool>(), 60),
    ) {
        let mut cluster = Cluster::new(3, paper());
        for (at, (leader, term, prev, count)) in sends.into_iter().enumerate() {
            let server = cluster.server(S2);
            let prev_term = server.log().term(prev).unwrap_or(1);
            let entries: Vec<Entry> = (1..=count).map(|n| entry(term.max(prev_term), prev + n)).collect();
            cluster.hand(NodeId(leader), S2, append(term.max(prev_term), (prev, prev_term), &entries, 0));
            if torn[at] {
                cluster.host(S2).disk.push(Slot::Torn);
            }
            let server = cluster.server(S2);
            let state = replay(&cluster.hosts[2].disk).unwrap();
            prop_assert_eq!(state.hard, HardState { term: server.term(), voted_for: server.voted_for() });
            prop_assert_eq!(&state.log, server.log());
            prop_assert_eq!(server.persisted_index(), server.log().last_index());
        }
        let before = cluster.server(S2).clone();
        cluster.restart(S2);
        prop_assert_eq!((before.term(), before.log()), (cluster.server(S2).term(), cluster.server(S2).log()));
    }

    /// Arbitrary messages never make a server panic, and its invariants hold.
    #[test]
    fn no_message_causes_a_panic(
        messages in prop::collection::vec((0..4u16, 0..6u8, 0..6u64, 0..12u64, 0..6u64, 0..12u64, 0..4u64), 0..120),
        mutants in prop::collection::vec(0..MUTANTS.len(), 0..4),
        elect in any::<bool>(),
    ) {
        let rules = mutants.into_iter().map(|at| MUTANTS[at].mutant).collect();
        let mut cluster = Cluster::with_disks(Config { rules, ..Config::default() }, vec![disk_with(2, &[1, 1, 2]); 3]);
        if elect {
            cluster.fire(S0, Timer::Election);
            cluster.settle();
        }
        for (at, (from, kind, term, a, b, c, count)) in messages.into_iter().enumerate() {
            let message = match kind {
                0 => Message::RequestVote { pre: a % 2 == 0, term, last_index: b, last_term: c },
                1 => Message::RequestVoteResponse { pre: a % 2 == 0, term, granted: b % 2 == 0 },
                2 => append(term, (a, b), &(0..count).map(|n| entry(term.min(b + n), n)).collect::<Vec<_>>(), c),
                3 => Message::AppendEntriesAccepted { term, match_index: a },
                4 => Message::AppendEntriesRejected { term, prev_index: a, hint_index: c, hint_term: b },
                _ => Message::ClientRequest { seq: a as u32, op: netsplit_replicated::kv::Op::Append(X, c).into() },
            };
            cluster.hand(NodeId(from), S0, message);
            cluster.sent();
            let server = cluster.server(S0);
            prop_assert!(server.commit_index() <= server.log().last_index());
            prop_assert!(server.last_applied() <= server.log().last_index());
            prop_assert!(server.persisted_index() <= server.log().last_index());
            for peer in [S1, S2] {
                if let Some(progress) = server.progress(peer) {
                    prop_assert!(progress.match_index < progress.next_index && progress.next_index <= server.log().last_index() + 1);
                }
            }
            match at % 5 {
                0 => cluster.fire(S0, Timer::Heartbeat),
                1 => cluster.fire(S0, Timer::Election),
                _ => false,
            };
        }
    }

    /// The same with snapshots, configurations, reads and transfers, and with restarts from whatever that left on the disk.
    #[test]
    fn no_input_to_the_optional_features_causes_a_panic(
        inputs in prop::collection::vec((1..4u16, 0..20u8, 0..3u64, 0..8u64, 0..4u64, any::<[u8; 4]>()), 0..150),
        mutants in prop::collection::vec(0..MUTANTS.len(), 0..6),
        (joint_consensus, batch_commands, snapshot_entries) in (any::<bool>(), any::<bool>(), 0..3u32),
    ) {
        let rules = mutants.into_iter().map(|at| MUTANTS[at].mutant).collect();
        let config = Config { rules, joint_consensus, batch_commands, snapshot_entries, reads: Reads::Lease, ..paper() };
        let mut cluster = Cluster::led(3, config);
        for (from, kind, step, a, b, sets) in inputs {
            let (from, term) = (NodeId(from), (cluster.server(S0).term() + step).saturating_sub(1));
            let [voters, outgoing, learners, target] = sets.map(|set| u32::from(set) % 9);
            let command = Command::Configuration { voters, outgoing, learners, target };
            let mut hand = |message| cluster.hand(from, S0, message);
            match kind {
                0 | 1 => hand(append(term, (a, b), &[Entry { term, command }, entry(term, a)], a + b)),
                2 | 3 => {
                    let configuration = Configuration { index: a.max(1), membership: Membership::in_command(&command).unwrap() };
                    let header = Header { index: a, term: b, prefix_hash: 0, configuration, item_count: voters / 8 };
                    hand(Message::InstallSnapshot { term, chunk: Chunk { header, offset: target, items: Vec::new() }.into() });
                }
                4 => hand(Message::InstallSnapshotResponse { term, index: a, received: voters }),
                5 => hand(Message::TimeoutNow { term }),
                6 => hand(Message::ReadHeartbeatResponse { term, round: a }),
                7 => hand(Message::ReadIndex { client: CALLER, seq: voters }),
                8 => hand(Message::ReadIndexResponse { client: NodeId(100), seq: 1, index: a }),
                9 | 10 => hand(Message::AppendEntriesAccepted { term, match_index: a * b }),
                11 => hand(Message::AppendEntriesRejected { term, prev_index: a, hint_index: voters.into(), hint_term: b }),
                12 => cluster.admin(S0, Admin::Change(Change::SetVoters(voters))),
                13 => cluster.admin(S0, if a < 4 { Admin::Snapshot } else { Admin::Transfer(from) }),
                14 => cluster.read(S0, 0),
                15 => cluster.write(S0, voters),
                16 => cluster.restart(S0),
                17 => _ = cluster.fire(S0, Timer::Heartbeat),
                _ => {
                    cluster.fire(S0, Timer::Election);
                    [S1, S2].into_iter().for_each(|voter| cluster.hand(voter, S0, vote(cluster.server(S0).term(), true)));
                }
            }
            cluster.sent();
            let server = cluster.server(S0);
            prop_assert!(server.commit_index().max(server.last_applied()).max(server.persisted_index()) <= server.log().last_index());
        }
    }
}

#[test]
fn one_different_command_changes_every_later_hash() {
    let of = |value| {
        let mut log = Log::new();
        [1, value, 3].into_iter().for_each(|value| {
            log.push(entry(1, value));
        });
        log
    };
    let (a, b) = (of(2), of(9));
    assert_eq!(a.prefix_hash(1), b.prefix_hash(1));
    assert!(a.prefix_hash(2) != b.prefix_hash(2) && a.prefix_hash(3) != b.prefix_hash(3));
    assert!(a != b && a.last_index() == b.last_index());
}

/// Equal states have equal encodings, whenever and after whatever they came about.
#[test]
fn an_encoding_knows_no_times_and_no_write_numbers() {
    let run = |detour: bool| {
        let mut cluster = Cluster::new(3, paper());
        if detour {
            cluster.now_us += 77;
            cluster.restart(S1);
            cluster.restart(S0);
        }
        cluster.elect(S0);
        cluster.heartbeat(S0);
        let mut to = Encoder::new();
        cluster.server_ids().for_each(|id| to.put(&cluster.hosts[id.index()].node));
        to.fingerprint()
    };
    assert_eq!(run(false), run(true));
}
