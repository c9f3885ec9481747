//! Log compaction (thesis 5.1).

use super::super::testing::*;
use super::super::*;
use netsplit_node::Slot;
use netsplit_replicated::kv;

fn chunked() -> Config {
    Config { snapshot_chunk_items: 1, ..paper() }
}

fn is_chunk(sent: &Sent) -> bool {
    matches!(sent.message, Message::InstallSnapshot { .. })
}

/// S2 has missed four writes, which S0 and S1 have replaced with a snapshot up to index 5. It has four keys and one session.
fn with_s2_behind(config: Config) -> Cluster {
    let mut cluster = Cluster::led(3, config);
    cluster.isolate(S2);
    for seq in 1..=4 {
        cluster.hand(CALLER, S0, Message::ClientRequest { seq, op: kv::Op::Append(kv::Key(seq - 1), 1).into() });
        cluster.settle();
    }
    cluster.beat(S0, 2);
    [S0, S1].into_iter().for_each(|id| cluster.admin(id, Admin::Snapshot));
    cluster.heal();
    cluster
}

/// Lets S0 begin to send its snapshot, delivers `count` chunks, and returns the next one.
fn deliver_chunks(cluster: &mut Cluster, count: usize) -> Sent {
    cluster.fire_now(S0, Timer::Heartbeat);
    for _ in 0..count {
        let chunk = cluster.settle_except(is_chunk).remove(0);
        cluster.deliver(chunk);
    }
    cluster.settle_except(is_chunk).remove(0)
}

fn state(cluster: &Cluster, id: NodeId) -> (Index, Option<&kv::Store>, &Sessions) {
    (cluster.server(id).last_applied(), cluster.server(id).store(), cluster.server(id).sessions())
}

#[test]
fn a_restart_replays_the_snapshot_and_the_entries_after_it() {
    let mut cluster = Cluster::led(3, Config { snapshot_entries: 4, ..paper() });
    for seq in 1..=9 {
        cluster.write(S0, seq);
        cluster.settle();
    }
    assert!(matches!(cluster.hosts[0].disk[0], Slot::Intact(Record::Snapshot { .. })));
    cluster.host(S0).disk.push(Slot::Torn);
    cluster.restart(S0);
    let server = cluster.server(S0);
    assert_eq!((server.log().first_index(), server.last_applied(), server.log().last_index()), (9, 8, 10));
    assert_eq!((server.term(), server.voted_for(), server.log()), (1, Some(S0), cluster.server(S1).log()));
    cluster.elect(S0);
    assert_eq!(cluster.value_at(S0), Some((1..=9).collect()));
}

#[test]
fn a_lost_chunk_is_sent_again() {
    for lost in 0..5 {
        let mut cluster = with_s2_behind(chunked());
        deliver_chunks(&mut cluster, lost);
        cluster.beat(S0, 2);
        assert_eq!(state(&cluster, S2), state(&cluster, S0));
        assert_eq!(cluster.noted(S2, &notes::RECEIVES_CHUNK), 4, "no other chunk is repeated");
    }
}

#[test]
fn duplicated_and_late_chunks_neither_multiply_nor_spoil_the_snapshot() {
    let mut cluster = with_s2_behind(chunked());
    let mut chunks = vec![deliver_chunks(&mut cluster, 0)];
    for _ in 0..5 {
        // All chunks so far arrive again, the newest one first.
        chunks.iter().rev().for_each(|chunk| cluster.deliver(chunk.clone()));
        chunks.extend(cluster.settle_except(is_chunk));
    }
    assert_eq!((chunks.len(), cluster.noted(S2, &notes::INSTALLS_SNAPSHOT)), (5, 1));
    assert_eq!(state(&cluster, S2), state(&cluster, S0));
}

#[test]
fn a_follower_that_restarts_between_chunks_gets_all_of_them_again() {
    let mut cluster = with_s2_behind(chunked());
    let fourth = deliver_chunks(&mut cluster, 3);
    cluster.restart(S2);
    cluster.deliver(fourth);
    assert_eq!(cluster.server(S2).snapshot_received().map(|(_, received)| received), Some(0));
    cluster.beat(S0, 3);
    assert_eq!(state(&cluster, S2), state(&cluster, S0));
}

#[test]
fn a_new_leader_replaces_a_half_sent_snapshot_with_its_own() {
    let mut cluster = with_s2_behind(chunked());
    let late = deliver_chunks(&mut cluster, 2);
    cluster.write(S0, 5);
    cluster.fire_now(S0, Timer::Heartbeat);
    cluster.settle_except(is_chunk);
    cluster.fire_now(S0, Timer::Heartbeat);
    cluster.settle_except(is_chunk);
    cluster.admin(S1, Admin::Snapshot);
    cluster.crash(S0);
    cluster.elect(S1);
    cluster.deliver(late);
    cluster.beat(S1, 1);
    assert_eq!((cluster.server(S2).log().snapshot_index(), cluster.value_at(S2)), (6, Some(vec![1, 5])));
    assert_eq!(state(&cluster, S2), state(&cluster, S1));
}

#[test]
fn one_snapshot_is_enough_while_writes_go_on() {
    let mut cluster = with_s2_behind(Config { snapshot_entries: 5, max_entries_per_append: 2, max_inflight: 2, ..chunked() });
    let mut slow = vec![deliver_chunks(&mut cluster, 0)];
    // S2 takes one round trip for every write, and the others take none.
    for seq in 5..40 {
        cluster.write(S0, seq);
        slow.drain(..).for_each(|sent| cluster.deliver(sent));
        slow = cluster.settle_except(|sent| sent.to == S2);
    }
    assert_eq!(cluster.noted(S0, &notes::SENDS_SNAPSHOT), 1);
    assert!(cluster.server(S2).last_applied() > 35 && cluster.server(S0).log().snapshot_index() > 30);
}

#[test]
fn a_follower_that_never_catches_up_only_postpones_compaction() {
    let mut cluster = with_s2_behind(Config { snapshot_entries: 5, ..chunked() });
    // S2 answers every heartbeat, but no chunk reaches it.
    for seq in 5..1_100 {
        cluster.fire_now(S0, Timer::Heartbeat);
        cluster.hand(CALLER, S0, Message::ClientRequest { seq, op: kv::Op::Put(X, 1).into() });
        cluster.settle_except(is_chunk);
    }
    assert_eq!(cluster.noted(S0, &notes::ABANDONS_SNAPSHOT), 0);
    assert_eq!(cluster.noted(S0, &notes::TAKES_SNAPSHOT), 2);
}

#[test]
fn a_follower_that_crashes_between_chunks_does_not_stop_compaction() {
    let mut cluster = with_s2_behind(Config { snapshot_entries: 5, ..chunked() });
    // With an empty log, S2 accepts the heartbeats that arrive between the chunks.
    cluster.host(S2).disk.clear();
    cluster.restart(S2);
    cluster.fire(S1, Timer::Election);
    cluster.settle_except(is_chunk);
    cluster.fire_now(S1, Timer::Heartbeat);
    cluster.settle_except(is_chunk);
    cluster.crash(S2);
    for seq in 5..20 {
        cluster.write(S1, seq);
        cluster.beat(S1, 1);
    }
    assert_eq!(cluster.noted(S1, &notes::ABANDONS_SNAPSHOT), 1);
    assert!(cluster.server(S1).log().snapshot_index() > 15);
}

#[test]
fn a_snapshot_is_acknowledged_only_once_it_is_on_disk() {
    let mut cluster = with_s2_behind(paper());
    cluster.host(S2).holds_writes = true;
    cluster.beat(S0, 4);
    let matched = |cluster: &Cluster| cluster.server(S0).progress(S2).unwrap().match_index;
    assert_eq!((cluster.server(S2).last_applied(), matched(&cluster)), (5, 1));
    cluster.persist(S2);
    cluster.settle();
    assert_eq!(matched(&cluster), 5);
}

#[test]
fn a_follower_that_lacks_only_the_snapshots_last_entry_gets_the_snapshot() {
    only_correct_rule_passes(Mutant::SnapshotOffByOne, paper(), |config| {
        let mut cluster = Cluster::led(3, config);
        cluster.isolate(S2);
        cluster.write(S0, 1);
        cluster.beat(S0, 2);
        cluster.admin(S0, Admin::Snapshot);
        cluster.write(S0, 2);
        cluster.heal();
        cluster.beat(S0, 2);
        cluster.value_at(S2) == Some(vec![1, 2])
    });
}

#[test]
fn a_snapshot_replaces_a_log_that_contradicts_it() {
    only_correct_rule_passes(Mutant::SnapshotKeepsConflict, paper(), |config| {
        let mut cluster = Cluster::led(3, config);
        cluster.isolate(S0);
        (1..=4).for_each(|seq| cluster.write(S0, seq));
        cluster.elect(S1);
        cluster.admin(S1, Admin::Snapshot);
        cluster.write(S1, 5);
        cluster.settle();
        cluster.heal();
        cluster.fire(S1, Timer::Heartbeat);
        // With the broken rule, the messages never end.
        (0..100).for_each(|_| _ = cluster.step());
        cluster.value_at(S0) == Some(vec![5])
    });
}

#[test]
fn a_late_snapshot_leaves_acknowledged_entries_alone() {
    only_correct_rule_passes(Mutant::SnapshotDiscardsLog, paper(), |config| {
        let mut cluster = with_s2_behind(config);
        let whole = deliver_chunks(&mut cluster, 0);
        cluster.deliver(whole.clone());
        cluster.write(S0, 5);
        cluster.settle();
        cluster.deliver(whole);
        cluster.server(S2).log().last_index() == 6
    });
}

#[test]
fn a_snapshot_of_a_prefix_keeps_the_entries_after_it() {
    let mut cluster = with_s2_behind(paper());
    let whole = deliver_chunks(&mut cluster, 0);
    cluster.hand(S0, S2, append(1, (1, 1), &[2, 3, 4, 5, 6].map(|value| entry(1, value)), 1));
    cluster.deliver(whole);
    cluster.restart(S2);
    assert_eq!((cluster.server(S2).log().first_index(), cluster.server(S2).log().get(6)), (6, Some(&entry(1, 6))));
}

#[test]
fn a_snapshot_carries_the_configuration() {
    only_correct_rule_passes(Mutant::SnapshotKeepsMembers, Config { spare_servers: 1, ..paper() }, |config| {
        let mut cluster = Cluster::led(4, config);
        cluster.isolate(S2);
        cluster.admin(S0, Admin::Change(Change::Add(S3)));
        cluster.beat(S0, 2);
        cluster.admin(S0, Admin::Snapshot);
        cluster.heal();
        cluster.beat(S0, 1);
        cluster.restart(S2);
        cluster.server(S2).voters().len() == 4
    });
}

#[test]
fn a_snapshot_carries_the_sessions() {
    only_correct_rule_passes(Mutant::SnapshotWithoutSessions, paper(), |config| {
        let mut cluster = Cluster::led(1, config);
        cluster.write(S0, 1);
        cluster.admin(S0, Admin::Snapshot);
        cluster.restart(S0);
        cluster.elect(S0);
        cluster.write(S0, 1);
        cluster.value_at(S0) == Some(vec![1])
    });
}

#[test]
fn the_encoding_shows_sessions_that_a_restart_has_lost() {
    only_correct_rule_passes(Mutant::SnapshotWithoutSessions, paper(), |config| {
        let mut cluster = with_s2_behind(config);
        let before = cluster.fingerprint(S1);
        cluster.restart(S1);
        cluster.beat(S0, 1);
        cluster.fingerprint(S1) == before
    });
}
