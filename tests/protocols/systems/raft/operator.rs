//! Raft in operation: snapshots on disks that fail, refused requests, removed servers, and the operator's actions in links, saved
//! runs and forks.

use crate::support::influence::Change;
use crate::support::lab::session_at;
use crate::support::runs::{at, others, quiet, run, workload};
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{NodeId, Note};
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_contract::verdict::Status;
use netsplit_lab::playback::{Goals, Playback};
use netsplit_raft::Raft;
use netsplit_raft::core::Server;
use netsplit_share::link_text;
use netsplit_share::saved::SavedRun;
use netsplit_shared_views::notices::notices;
use netsplit_sim::World;
use netsplit_sim::plan::{Action, Cluster, Cut, DiskAct, Plan, Refusal};
use netsplit_sim::trace::{Event, Sink};
use netsplit_timeline::Session;
use netsplit_toolkit::open;
use netsplit_words::Lang;

/// A cluster whose two clients each write or read every 100 ms.
fn busy(servers: u16, settings: &[(&str, i64)]) -> Plan {
    let mut plan = quiet("raft", Cluster { servers, clients: 2 }, settings, &[]);
    plan.workload.generator = Some(workload(100 * MS, 100 * MS, &[("put", 3), ("get", 1)]));
    plan
}

/// A request to a server that names other servers.
fn ask(verb: &str, node: NodeId, servers: &[NodeId]) -> Action {
    let args = servers.iter().map(|server| u64::from(server.0) + 1).collect();
    Action::System { verb: verb.to_owned(), node, args, text: String::new() }
}

fn world(run: &dyn Run) -> &World<Raft> {
    CheckedWorld::<Raft>::of(run).expect("a run of Raft").world()
}

fn server(run: &dyn Run, node: NodeId) -> &Server {
    world(run).core(node).as_server().expect("a server")
}

/// The leader with the highest term, and the other servers.
fn roles(run: &dyn Run) -> (NodeId, Vec<NodeId>) {
    let all = || (0..run.cluster().servers).map(NodeId);
    let leader =
        all().filter(|node| server(run, *node).is_leader()).max_by_key(|node| server(run, *node).term()).expect("a leader");
    (leader, all().filter(|node| *node != leader).collect())
}

/// A run that is operated step by step. It keeps the keys of its notes.
struct Operated {
    run: Box<dyn Run>,
    notes: Keys,
    acted: u32,
}

#[derive(Default)]
struct Keys(Vec<&'static str>);

impl Sink for Keys {
    fn event(&mut self, _: &Event) {}

    fn note(&mut self, note: &Note) {
        self.0.push(note.kind.key);
    }
}

impl Operated {
    /// The run after two seconds, by when it has a leader.
    fn new(plan: &Plan) -> Operated {
        Operated { run: run(plan, 2 * SECOND), notes: Keys::default(), acted: 0 }
    }

    fn try_to(&mut self, action: &Action) -> Result<(), Refusal> {
        self.acted += 1;
        self.run.act(self.acted, action, &mut self.notes).map(drop)
    }

    #[track_caller]
    fn act(&mut self, action: Action) {
        self.try_to(&action).expect("it is allowed");
    }

    fn pass(&mut self, for_us: u64) {
        let until_us = self.run.now_us() + for_us;
        while self.run.next_due_us().is_some_and(|due_us| due_us <= until_us) {
            self.run.step(&mut self.notes);
        }
        self.run.advance_to(until_us);
    }

    fn server(&self, node: NodeId) -> &Server {
        server(&*self.run, node)
    }

    /// A server's records: intact, damaged, not yet on disk.
    fn disk(&self, node: NodeId) -> (u32, u32, u32) {
        world(&*self.run).hosts()[node.index()].disk.counts()
    }

    #[track_caller]
    fn assert_all_checks_pass(&self) {
        assert_eq!(others(&*self.run, Status::Holds), Vec::<String>::new());
    }
}

// ---- Snapshots

/// A cluster without further requests, and a follower that has just begun to write a snapshot to a disk with this fault.
fn writing_a_snapshot(fault: DiskAct) -> (Operated, NodeId) {
    let mut plan = busy(3, &[]);
    plan.workload.generator.iter_mut().for_each(|generator| generator.end_us = 1_500 * MS);
    let mut cluster = Operated::new(&plan);
    let node = roles(&*cluster.run).1[0];
    let records = cluster.disk(node).0;
    assert!(records > 20, "{records}");
    cluster.act(Action::Disk { node, act: fault });
    cluster.act(ask("take-snapshot", node, &[]));
    assert_eq!(cluster.disk(node), (records, 0, 1), "the old records stay until the snapshot is on disk");
    (cluster, node)
}

#[test]
fn a_snapshot_shrinks_the_log_and_the_disk_and_a_restart_needs_nothing_else() {
    let (mut cluster, node) = writing_a_snapshot(DiskAct::Fsync(5 * MS, 5 * MS));
    let before = cluster.server(node).clone();
    assert_eq!(before.log().first_index(), before.last_applied() + 1);
    cluster.pass(5 * MS);
    assert_eq!(cluster.disk(node), (1, 0, 0));
    cluster.act(Action::Crash(node));
    cluster.act(Action::Restart { node, empty: false });
    let state = |server: &Server| (server.term(), server.voted_for(), server.last_applied(), server.sessions().clone());
    assert_eq!((state(cluster.server(node)), cluster.server(node).store()), (state(&before), before.store()));
    cluster.assert_all_checks_pass();
}

#[test]
fn a_crash_during_a_snapshot_leaves_the_old_log_or_the_whole_snapshot() {
    for (fault, survives, is_torn) in [
        (DiskAct::LoseUnsynced(1_000_000), false, false),
        (DiskAct::TornTail(1_000_000), false, true),
        (DiskAct::LoseUnsynced(0), true, false),
    ] {
        let (mut cluster, node) = writing_a_snapshot(fault);
        let (before, records) = (cluster.server(node).clone(), cluster.disk(node).0);
        cluster.act(Action::Crash(node));
        assert_eq!(cluster.disk(node), (if survives { 1 } else { records }, is_torn.into(), 0), "{fault:?}");
        cluster.act(Action::Restart { node, empty: false });
        let after = cluster.server(node);
        assert_eq!((after.log(), after.term(), after.log().snapshot().is_some()), (before.log(), before.term(), survives));
        cluster.pass(SECOND);
        assert_eq!(cluster.server(node).store(), before.store(), "{fault:?}");
        cluster.assert_all_checks_pass();
    }
}

#[test]
fn a_misdirected_snapshot_frees_nothing_and_the_next_one_repairs_the_disk() {
    for takes_another in [false, true] {
        let (mut cluster, node) = writing_a_snapshot(DiskAct::Misdirect(3));
        let records = cluster.disk(node).0;
        cluster.pass(10 * MS);
        assert_eq!(cluster.disk(node), (records - 1, 2, 0), "the record that it hit, and its own place");
        if takes_another {
            // The next leader's first entry gives the server something to compact.
            let (leader, followers) = roles(&*cluster.run);
            cluster.act(ask("transfer-leadership", leader, &followers[1..]));
            cluster.pass(200 * MS);
            cluster.act(ask("take-snapshot", node, &[]));
            cluster.pass(10 * MS);
        }
        cluster.act(Action::Crash(node));
        cluster.act(Action::Restart { node, empty: false });
        assert_eq!(cluster.run.status(node) == Some(NodeStatus::Running), takes_another);
        assert_eq!(cluster.notes.0.contains(&"raft.disk-corrupt"), !takes_another);
        cluster.assert_all_checks_pass();
    }
}

/// The debug text shows every field of a core, so it grows with anything that the core piles up.
#[test]
fn with_snapshots_the_cores_and_disks_stop_growing() {
    let growth = |snapshot_entries| {
        let settings = [("snapshot_entries", snapshot_entries), ("reads", 2), ("follower_reads", 1), ("batch_commands", 1)];
        let mut cluster = Operated::new(&busy(3, &settings));
        let mut peaks_in = |seconds: u64| {
            let sizes = (0..seconds * 10).map(|_| {
                cluster.pass(100 * MS);
                let hosts = world(&*cluster.run).hosts().iter();
                hosts.fold([0, 0], |[core, disk], host| {
                    [core + format!("{:?}", host.core).len(), disk + host.disk.counts().0 as usize]
                })
            });
            sizes.fold([0, 0], |peak, size| [peak[0].max(size[0]), peak[1].max(size[1])])
        };
        let (early, late) = (peaks_in(6), peaks_in(30));
        [0, 1].map(|part| late[part] * 100 / early[part])
    };
    let (with, without) = (growth(20), growth(0));
    // Numbers get more digits, and the samples can miss a peak.
    assert!(with.iter().all(|percent| *percent <= 110), "{with:?}");
    assert!(without.iter().all(|percent| *percent >= 300), "{without:?}");
}

// ---- Refusals

/// After the `earlier` requests, the user's `refused` one is turned down with the reason `key`. As a planned action it reaches the
/// server, which gives the same reason and changes nothing.
#[track_caller]
fn assert_refused(plan: &Plan, earlier: &[Action], refused: &Action, key: &'static str) {
    let mut by_user = Operated::new(plan);
    earlier.iter().for_each(|action| by_user.act(action.clone()));
    by_user.pass(MS);
    let before = by_user.run.state_fingerprint();
    assert_eq!(by_user.try_to(refused), Err(Refusal::NothingToDo(key)));
    assert_eq!(by_user.run.state_fingerprint(), before);

    let end_of = |last: Option<&Action>| {
        let earlier = earlier.iter().map(|action| at(2_001, action.clone()));
        let faults = earlier.chain(last.map(|action| at(2_002, action.clone()))).collect();
        let mut planned = Operated::new(&Plan { faults, ..plan.clone() });
        planned.pass(SECOND);
        planned.assert_all_checks_pass();
        let leader = planned.server(roles(&*planned.run).0);
        (planned.notes.0.contains(&key), (leader.id(), leader.term(), leader.membership().clone(), leader.log().clone()))
    };
    assert_eq!(end_of(Some(refused)), (true, end_of(None).1));
}

#[test]
fn the_last_voter_cannot_be_removed() {
    let only = NodeId(0);
    assert_refused(&busy(2, &[("spare_servers", 1)]), &[], &ask("remove-server", only, &[only]), "raft.refuses-last-voter");
}

#[test]
fn a_second_change_is_refused_while_one_is_open() {
    for joint in [0, 1] {
        let plan = busy(5, &[("spare_servers", 2), ("joint_consensus", joint)]);
        let (leader, followers) = roles(&*run(&plan, 2 * SECOND));
        let (first, second) = (ask("add-server", leader, &[NodeId(3)]), ask("remove-server", leader, &followers[..1]));
        assert_refused(&plan, std::slice::from_ref(&first), &second, "raft.refuses-change-open");

        // The first entry is committed, but the new server never catches up.
        let mut cluster = Operated::new(&plan);
        cluster.act(Action::Crash(NodeId(3)));
        cluster.act(first);
        cluster.pass(SECOND);
        assert_eq!(cluster.try_to(&second), Err(Refusal::NothingToDo("raft.refuses-change-open")));
        cluster.act(Action::Restart { node: NodeId(3), empty: false });
        cluster.pass(SECOND);
        cluster.act(second);
    }
}

#[test]
fn leadership_goes_only_to_a_known_voter() {
    let plan = busy(4, &[("spare_servers", 1)]);
    let (leader, followers) = roles(&*run(&plan, 2 * SECOND));
    assert_refused(&plan, &[], &ask("transfer-leadership", leader, &[NodeId(3)]), "raft.refuses-not-voter");
    assert_refused(&plan, &[], &ask("transfer-leadership", followers[0], &[followers[1]]), "raft.refuses-not-leader");

    // No state of the cluster makes the fifth node a server, so a plan with this action does not open.
    let (unknown, why) =
        (ask("transfer-leadership", leader, &[NodeId(4)]), "there is no server 5; the servers have the numbers 1 to 4");
    assert_eq!(Operated::new(&plan).try_to(&unknown), Err(Refusal::BadOperation(why.to_owned())));
    let error = open(&Plan { faults: vec![at(2_000, unknown)], ..plan }).err().expect("it is refused").to_string();
    assert!(error.contains(why), "{error}");
}

// ---- Removed servers

/// The number of terms that the leader's side goes through in five seconds after a follower is removed, which may miss its removal.
fn terms_after_a_removal(plan: &Plan, misses_it: bool) -> u64 {
    let mut cluster = Operated::new(plan);
    let (leader, followers) = roles(&*cluster.run);
    let (removed, term) = (followers[0], cluster.server(leader).term());
    if misses_it {
        cluster.act(Action::Cut(Cut::Isolate(removed)));
    }
    cluster.act(ask("remove-server", leader, &[removed]));
    cluster.pass(SECOND);
    cluster.act(Action::Heal(vec![]));
    cluster.notes.0.clear();
    cluster.pass(5 * SECOND);
    assert!(!cluster.server(leader).membership().is_member(removed));
    assert_eq!(cluster.server(removed).membership().is_voter(removed), misses_it);
    assert_eq!(cluster.notes.0.iter().any(|key| key.starts_with("raft.asks-again")), misses_it, "it campaigns only then");
    cluster.assert_all_checks_pass();
    followers[1..].iter().chain([&leader]).map(|node| cluster.server(*node).term() - term).max().expect("three members")
}

#[test]
fn a_removed_server_disturbs_nobody() {
    for (pre_vote, check_quorum) in [(0, 0), (0, 1), (1, 0), (1, 1)] {
        let plan = busy(4, &[("pre_vote", pre_vote), ("check_quorum", check_quorum)]);
        assert_eq!([false, true].map(|misses_it| terms_after_a_removal(&plan, misses_it)), [0, 0], "{:?}", plan.settings);
        if pre_vote == 0 {
            let broken = Plan { mutants: vec!["removed_server_disrupts".to_owned()], ..plan };
            assert!(terms_after_a_removal(&broken, true) > 5, "{:?}", broken.settings);
        }
    }
}

/// Two of three servers can pass a pre-vote while the third still leads.
#[test]
fn the_rule_that_protects_a_leader_has_an_effect_with_pre_vote() {
    let plan = Plan { mutants: vec!["removed_server_disrupts".to_owned()], ..busy(3, &[("pre_vote", 1)]) };
    assert_eq!(notices(&plan, Lang::En), []);
}

// ---- Links, saved runs and forks

const END_US: u64 = 5 * SECOND;

fn with_all_features() -> Plan {
    let snapshots = [("snapshot_entries", 8), ("snapshot_chunk_items", 2)];
    let rest = [("spare_servers", 2), ("joint_consensus", 1), ("reads", 2), ("follower_reads", 1), ("lease_percent", 70)];
    busy(5, &[&snapshots[..], &rest, &[("batch_commands", 1)]].concat())
}

/// One allowed request with each verb, for a cluster in which the last two of five servers are spares.
fn requests(run: &dyn Run) -> Vec<Action> {
    let (leader, followers) = roles(run);
    let requests = vec![
        ask("take-snapshot", followers[0], &[]),
        ask("add-learner", leader, &[NodeId(4)]),
        ask("add-server", leader, &[NodeId(3)]),
        ask("replace-server", leader, &[followers[0], NodeId(4)]),
        ask("remove-server", leader, &[followers[1]]),
        ask("set-voters", leader, &[leader, followers[1], NodeId(3)]),
        ask("transfer-leadership", leader, &[followers[1]]),
    ];
    assert_eq!(requests.len(), run.action_verbs().len());
    requests
}

#[test]
fn links_and_saved_runs_replay_every_action() {
    let mut session = session_at(with_all_features(), 2 * SECOND);
    for (nth, action) in (1..).zip(requests(session.run())) {
        session.edit().act(action).expect("it is allowed");
        session.seek_time(2 * SECOND + nth * 400 * MS);
    }
    session.seek_time(END_US);
    let (fingerprint, plan) = (session.run().run_fingerprint(), session.plan().clone());
    assert_ne!(fingerprint, run(&with_all_features(), END_US).run_fingerprint());

    let link =
        link_text::write(&Playback::new(session, Lang::En, Goals::default(), 1.0).run_mut().link(None)).expect("it is short");
    let saved = SavedRun::from_json(&netsplit_json::to_json(&SavedRun::new(plan))).expect("it was just written");
    for plan in [link_text::read(&link).expect("it was just written").plan, saved.today().expect("it is of this version")] {
        assert_eq!(session_at(plan, END_US).run().run_fingerprint(), fingerprint);
    }
}

#[test]
fn a_fork_at_an_action_changes_only_its_cone() {
    let events = |session: &Session, from| -> Vec<Event> {
        session.log().events(from..session.log().event_count()).into_iter().map(|(_, event)| event).collect()
    };
    for action in requests(&*run(&with_all_features(), 2 * SECOND)) {
        let mut session = session_at(with_all_features(), 3 * SECOND);
        session.seek_time(2 * SECOND);
        let from = session.cursor().position;
        let original = events(&session, from);
        session.edit().act(action.clone()).expect("it is allowed");
        session.seek_time(3 * SECOND);
        let changed = events(&session, from);
        let change = Change::of(&session.plan().interventions[0], session.plan().cluster, &original, &changed);
        assert_ne!(original, changed[1..], "{action:?}");
        assert_eq!(change.outside(&original, &changed), None, "{action:?}");
    }
}
