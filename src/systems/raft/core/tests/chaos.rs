//! Random schedules on a small cluster: any message next, lost or twice; any armed timer; crashes with writes on their way.
//! The paper's properties (figure 3) hold all the time, and the cluster agrees when all is well again.

use super::super::testing::*;
use super::super::*;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_replicated::kv;
use netsplit_replicated::quorum::NodeSet;
use std::collections::BTreeMap;

const SEEDS: u64 = 600;
const FEATURED_SEEDS: u64 = 300;

#[derive(Default)]
struct Seen {
    leaders: BTreeMap<Term, NodeId>,
    /// For each index that was ever committed, the hash of the log up to it.
    committed: BTreeMap<Index, u64>,
    /// What each server's commit index was.
    commits: Vec<Index>,
    /// The store and the sessions at each applied index.
    states: BTreeMap<Index, (Option<kv::Store>, Sessions)>,
}

/// Runs one schedule. Returns the first violated property, or the number of committed entries.
fn run(seed: u64, servers: u16, config: Config) -> Result<u64, &'static str> {
    let mut draw = Sequence::new(seed, Purpose::Nemesis, 0);
    let mut cluster = Cluster::new(servers, config);
    let mut seen = Seen { commits: vec![0; servers as usize], ..Seen::default() };
    for step in 0..600 {
        disturb(&mut cluster, &mut draw, step);
        check(&cluster, &mut seen)?;
    }
    converge(&mut cluster, &mut seen)?;
    Ok(seen.committed.len() as u64)
}

/// One random event.
fn disturb(cluster: &mut Cluster, draw: &mut Sequence, step: u32) {
    let id = NodeId(draw.range(0, cluster.server_ids().count() as u64 - 1) as u16);
    match draw.range(0, 99) {
        0..60 => deliver_any(cluster, draw),
        60..64 => drop(take_any(cluster, draw)),
        64..68 => {
            if let Some(sent) = take_any(cluster, draw) {
                cluster.network.extend([sent.clone(), sent]);
            }
        }
        68 => {
            cluster.fire(id, Timer::Election);
        }
        69..77 => {
            cluster.fire(id, Timer::Heartbeat);
        }
        77 => {
            cluster.fire(id, Timer::CheckQuorum);
        }
        78..87 => cluster.write(id, step),
        87..91 => cluster.host(id).holds_writes = true,
        91..97 => {
            cluster.host(id).holds_writes = false;
            cluster.persist(id);
        }
        97 => cluster.crash(id),
        _ if !cluster.hosts[id.index()].up => cluster.restart(id),
        _ => {}
    }
}

fn take_any(cluster: &mut Cluster, draw: &mut Sequence) -> Option<Sent> {
    let last = cluster.network.len().checked_sub(1)?;
    // Mostly the older ones: a message that is far too late is rare.
    let at = draw.range(0, last as u64).min(draw.range(0, last as u64));
    cluster.network.remove(at as usize)
}

fn deliver_any(cluster: &mut Cluster, draw: &mut Sequence) {
    if let Some(sent) = take_any(cluster, draw) {
        cluster.deliver(sent);
    }
}

fn check(cluster: &Cluster, seen: &mut Seen) -> Result<(), &'static str> {
    if !cluster.violations.is_empty() {
        return Err("violation");
    }
    for id in cluster.server_ids() {
        let server = cluster.server(id);
        if server.is_leader() && cluster.hosts[id.index()].up {
            let new = !seen.leaders.contains_key(&server.term());
            if *seen.leaders.entry(server.term()).or_insert(id) != id {
                return Err("Election Safety");
            }
            let latest = seen.leaders.last_key_value().is_some_and(|(term, _)| *term == server.term());
            if let Some((index, hash)) = seen.committed.last_key_value()
                && new
                && latest
                && *index >= server.log().snapshot_index()
                && server.log().prefix_hash(*index) != Some(*hash)
            {
                return Err("Leader Completeness");
            }
        }
        let known = &mut seen.commits[id.index()];
        for index in (*known + 1).max(server.log().snapshot_index())..=server.commit_index() {
            let hash = server.log().prefix_hash(index).ok_or("commit index within the log")?;
            if *seen.committed.entry(index).or_insert(hash) != hash {
                return Err("State Machine Safety");
            }
        }
        if std::mem::replace(known, server.commit_index()) != server.commit_index() {
            let state = (server.store().cloned(), server.sessions().clone());
            if *seen.states.entry(server.last_applied()).or_insert_with(|| state.clone()) != state {
                return Err("equal states at equal indexes");
            }
        }
    }
    for (a, b) in cluster.server_ids().flat_map(|a| (0..a.0).map(move |b| (a, NodeId(b)))) {
        let (a, b) = (cluster.server(a).log(), cluster.server(b).log());
        let shared = a.last_index().min(b.last_index());
        let same = (a.snapshot_index().max(b.snapshot_index())..=shared)
            .rev()
            .find(|index| a.term(*index) == b.term(*index))
            .unwrap_or(0);
        if a.prefix_hash(same) != b.prefix_hash(same) {
            return Err("Log Matching");
        }
    }
    Ok(())
}

fn converge(cluster: &mut Cluster, seen: &mut Seen) -> Result<(), &'static str> {
    for id in cluster.server_ids() {
        cluster.host(id).holds_writes = false;
        cluster.persist(id);
        if !cluster.hosts[id.index()].up {
            cluster.restart(id);
        }
    }
    for round in 0..60 {
        cluster.settle();
        let newest =
            cluster.server_ids().filter(|id| cluster.server(*id).is_leader()).max_by_key(|id| cluster.server(*id).term());
        match newest {
            Some(_) => {
                for id in cluster.server_ids() {
                    cluster.fire(id, Timer::Heartbeat);
                    cluster.settle();
                }
            }
            None => {
                let count = cluster.server_ids().count() as u16;
                // Twice each: in strict turns, two servers that need each other's vote could pick the same term forever.
                cluster.fire(NodeId(round / 2 % count), Timer::Election);
            }
        }
        check(cluster, seen)?;
    }
    let leaders: Vec<&Server> = cluster.server_ids().map(|id| cluster.server(id)).filter(|server| server.is_leader()).collect();
    let [leader] = leaders[..] else { return Err("liveness") };
    let agrees = |server: &Server| {
        (server.log(), server.commit_index(), server.store(), server.membership())
            == (leader.log(), leader.log().last_index(), leader.store(), leader.membership())
    };
    match !leader.membership().is_changing() && leader.membership().members().iter().all(|id| agrees(cluster.server(id))) {
        true => Ok(()),
        false => Err("liveness"),
    }
}

/// Two to five servers; every combination of the switches; messages of one entry or of many.
fn run_with(seed: u64, rules: Rules) -> Result<u64, &'static str> {
    let (max_entries_per_append, max_inflight) = if seed & 64 == 0 { (1, 3) } else { (64, 256) };
    let (pre_vote, check_quorum) = (seed & 16 != 0, seed & 32 != 0);
    let config = Config { pre_vote, check_quorum, max_entries_per_append, max_inflight, rules, ..Config::default() };
    run(seed, 2 + (seed % 4) as u16, config)
}

#[test]
fn the_properties_hold_in_random_schedules() {
    let mut committed = 0;
    let seeds = netsplit_base::sample_or_all(60, SEEDS);
    for seed in 0..seeds {
        match run_with(seed, Rules::RIGHT) {
            Ok(entries) => committed += entries,
            Err(violation) => panic!("seed {seed}: {violation}"),
        }
    }
    assert!(committed > 5 * seeds, "only {committed} entries were committed: the schedules are too hard");
}

/// The schedules are harsh enough to catch the mutants that are easy to find.
#[test]
fn random_schedules_detect_mutants() {
    for mutant in [Mutant::EvenMajority, Mutant::NoUpToDateCheck, Mutant::AeAlwaysTruncates, Mutant::BriefCommitIndex] {
        assert!((0..SEEDS).any(|seed| run_with(seed, Rules::RIGHT.with(mutant)).is_err()), "{mutant:?}");
    }
}

/// Three to five servers, with all of the features in random combinations.
fn featured(draw: &mut Sequence, rules: Rules) -> Cluster {
    let servers = draw.range(3, 5) as u16;
    let mut pick = |count: u64| draw.range(0, count - 1) as usize;
    let (max_entries_per_append, max_inflight) = [(1, 3), (64, 256)][pick(2)];
    let config = Config {
        pre_vote: pick(2) == 0,
        check_quorum: pick(2) == 0,
        batch_commands: pick(2) == 0,
        snapshot_entries: [0, 1, 4][pick(3)],
        snapshot_chunk_items: [1, 16][pick(2)],
        spare_servers: pick(3) as u16,
        joint_consensus: pick(2) == 0,
        reads: [Reads::ReadIndex, Reads::Lease][pick(2)],
        follower_reads: pick(2) == 0,
        max_entries_per_append,
        max_inflight,
        rules,
        ..Config::default()
    };
    Cluster::led(servers, config)
}

/// One random event, among them an operator's requests, reads and partitions. `floors` has, for each reader, the number of writes
/// that some server had applied when its read began.
fn operate(cluster: &mut Cluster, draw: &mut Sequence, step: u32, floors: &mut Vec<usize>) {
    let count = cluster.server_ids().count() as u64;
    let [id, other] = [(); 2].map(|()| NodeId(draw.range(0, count - 1) as u16));
    let leader = cluster.server(id).leader().unwrap_or(id);
    let some = draw.range(0, (1 << count) - 1) as u32;
    match draw.range(0, 199) {
        0..2 => cluster.admin(leader, Admin::Change(Change::SetVoters(some))),
        2 => cluster.admin(leader, Admin::Change(Change::Add(other))),
        3 => cluster.admin(leader, Admin::Change(Change::AddLearner(other))),
        4 => cluster.admin(leader, Admin::Change(Change::Remove(other))),
        5 => cluster.admin(leader, Admin::Transfer(other)),
        6 => cluster.admin(id, Admin::Snapshot),
        7 => cluster.partition(&NodeSet::from_word(some).iter().collect::<Vec<_>>()),
        8 => cluster.heal(),
        9..19 => {
            floors.push(cluster.server_ids().filter_map(|id| cluster.value_at(id)).map(|value| value.len()).max().unwrap_or(0));
            cluster.read(id, floors.len() as u16 - 1);
        }
        19..23 => cluster.write(leader, step),
        23..27 => _ = cluster.fire_now(leader, Timer::Heartbeat),
        27..29 if !cluster.server(leader).is_leader() => _ = cluster.fire(id, Timer::Election),
        29..110 => (0..3).for_each(|_| deliver_any(cluster, draw)),
        _ => disturb(cluster, draw, step),
    }
}

/// Runs one schedule with all features. Returns the first violated property, or the cluster at the end.
fn run_featured(seed: u64, rules: Rules) -> Result<Cluster, &'static str> {
    let mut draw = Sequence::new(seed, Purpose::Nemesis, 0);
    let mut cluster = featured(&mut draw, rules);
    let mut seen = Seen { commits: vec![0; cluster.server_ids().count()], ..Seen::default() };
    let mut floors = Vec::new();
    for step in 0..1_000 {
        operate(&mut cluster, &mut draw, step, &mut floors);
        check(&cluster, &mut seen)?;
    }
    if (0..).zip(floors).any(|(reader, floor)| cluster.read_by(reader).is_some_and(|value| value.len() < floor)) {
        return Err("no stale reads");
    }
    cluster.heal();
    converge(&mut cluster, &mut seen)?;
    Ok(cluster)
}

#[test]
fn the_properties_hold_with_all_features() {
    let mut counts = [
        &notes::INSTALLS_SNAPSHOT,
        &notes::RECEIVES_CHUNK,
        &notes::PROMOTES,
        &notes::LEAVES_JOINT,
        &notes::STEPS_DOWN_REMOVED,
        &notes::TAKES_OVER,
        &notes::ASKS_READ_INDEX,
        &notes::READS_BY_LEASE,
        &notes::APPENDS_BATCH,
    ]
    .map(|kind| (kind, 0));
    let seeds = netsplit_base::sample_or_all(30, FEATURED_SEEDS);
    for seed in 0..seeds {
        let cluster = run_featured(seed, Rules::RIGHT).unwrap_or_else(|violation| panic!("seed {seed}: {violation}"));
        for (kind, count) in &mut counts {
            *count += cluster.server_ids().map(|id| cluster.noted(id, kind)).sum::<usize>();
        }
    }
    counts.iter().for_each(|(kind, count)| assert!(*count as u64 >= seeds / 10, "only {count} times {}", kind.key));
}

#[test]
fn random_schedules_detect_the_mutants_of_each_feature() {
    for mutant in [Mutant::SnapshotOffByOne, Mutant::SnapshotWithoutSessions, Mutant::SnapshotKeepsMembers] {
        assert!((0..FEATURED_SEEDS).any(|seed| run_featured(seed, Rules::RIGHT.with(mutant)).is_err()), "{mutant:?}");
    }
    let stale = Rules::RIGHT.with(Mutant::LocalLeaderRead);
    assert!((0..FEATURED_SEEDS).any(|seed| run_featured(seed, stale).err() == Some("no stale reads")));
}

#[test]
fn no_mix_of_broken_rules_makes_a_server_panic() {
    for seed in 0..netsplit_base::sample_or_all(30, FEATURED_SEEDS) {
        let mut draw = Sequence::new(seed, Purpose::Nemesis, 0);
        let rules = MUTANTS.iter().filter(|_| draw.range(0, 4) == 0).map(|info| info.mutant).collect();
        let (mut cluster, mut floors) = (featured(&mut draw, rules), Vec::new());
        for step in 0..1_000 {
            operate(&mut cluster, &mut draw, step, &mut floors);
            for server in cluster.server_ids().map(|id| cluster.server(id)) {
                let highest = server.commit_index().max(server.last_applied()).max(server.persisted_index());
                assert!(highest <= server.log().last_index(), "seed {seed}");
            }
        }
    }
}
