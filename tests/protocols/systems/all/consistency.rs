//! Consistency as a live property: every model has a broken rule that violates it, and only promised models are properties.

use crate::support::runs::{at, others, quiet, rough, run, trouble, workload};
use crate::support::scenarios::plan_of;
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::run::Run;
use netsplit_contract::verdict::{Status, Verdict};
use netsplit_judge::Model;
use netsplit_node::TimerName;
use netsplit_raft as raft;
use netsplit_sim::kernel::timer_item;
use netsplit_sim::plan::{Action, Cluster, Cut, Operation, Plan, PlannedOperation};
use netsplit_words::{Lang, Names, verdict_sentence};

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);
const END_US: u64 = 4 * SECOND;

/// The client (from 1), its request, and the server that it asks first.
type Request<'a> = (u16, &'a str, NodeId);

fn elect(server: NodeId) -> Action {
    Action::Choose(timer_item(server, raft::core::Timer::Election.index()))
}

/// S1 leads. The first request is sent at 100 ms, and another every 400 ms.
fn store(requests: &[Request<'_>]) -> Plan {
    let settings = [
        ("pre_vote", 0),
        ("check_quorum", 0),
        ("election_timeout_us_min", 5_000_000),
        ("election_timeout_us_max", 9_000_000),
        ("client_retry_us", 200_000),
    ];
    let mut plan = quiet("raft", Cluster { servers: 3, clients: 3 }, &settings, &[]);
    plan.faults.push(at(50, elect(S1)));
    for (n, (client, text, server)) in (0..).zip(requests) {
        let words: Vec<&str> = text.split(' ').collect();
        let args = words[2..].iter().map(|word| word.parse().unwrap()).collect();
        let operation = Operation { verb: words[0].into(), key: words[1].into(), args, target: Some(*server) };
        let client = plan.cluster.client(client - 1);
        plan.workload.operations.push(PlannedOperation { at_us: (100 + 400 * n) * MS, client, operation });
    }
    plan
}

/// After x = 1 is written, S2 replaces S1, which goes on serving reads.
fn stale(requests: &[Request<'_>]) -> Plan {
    let mut plan = store(&[&[(1, "put x 1", S1)], requests].concat());
    plan.faults.extend([at(200, Action::Cut(Cut::Links(vec![(S1, S2), (S2, S1), (S1, S3), (S3, S1)]))), at(250, elect(S2))]);
    Plan { mutants: vec!["local_leader_read".into()], ..plan }
}

/// The answer to the second request is lost, and its retry is applied again.
fn retried(requests: &[&str]) -> Plan {
    let mut plan = store(&requests.iter().map(|text| (1, *text, S1)).collect::<Vec<_>>());
    plan.faults.extend([at(450, Action::Cut(Cut::Links(vec![(S1, NodeId(3))]))), at(600, Action::Heal(Vec::new()))]);
    Plan { mutants: vec!["no_session_dedup".into()], ..plan }
}

fn models_with(run: &dyn Run, status: Status) -> Vec<Model> {
    Model::ALL.into_iter().filter(|model| run.consistency().unwrap().status(*model) == status).collect()
}

fn linearizability(plan: &Plan) -> (Verdict, String) {
    let run = run(plan, END_US);
    let verdict = run.verdicts().into_iter().find(|verdict| verdict.property == "linearizable").unwrap();
    let sentence = verdict_sentence(Lang::En, &verdict, &Names::of(&*run));
    (verdict, sentence)
}

#[test]
fn every_model_is_violated_by_a_broken_rule_and_passes_without_it() {
    use Model::*;
    // Each row lists all violated models.
    let (one, two, three) = (vec![Linearizable], vec![Linearizable, Sequential], vec![Linearizable, Sequential, Causal]);
    let session = |guarantee| [&three[..], &[guarantee]].concat();
    let table = [
        ("register", stale(&[(2, "put x 2", S2), (1, "get x", S1)]), one.clone()),
        ("CAS register", retried(&["put x 1", "cas x 1 2"]), two.clone()),
        ("key-value map", stale(&[(2, "append y 2", S2), (3, "get x", S1), (3, "get y", S1)]), one.clone()),
        // No choice of these additions gives 11, so not even the weakest model explains the sum.
        ("counter", retried(&["add x 1", "add x 5", "sum x"]), Model::ALL.to_vec()),
        ("queue", retried(&["enqueue x 1", "dequeue x"]), two.clone()),
        ("set", stale(&[(2, "insert y 2", S2), (1, "members y", S1)]), one),
        ("lock", plan_of("lock/half-quorum"), two.clone()),
        ("sequential", stale(&[(1, "put y 2", S2), (2, "put z 3", S2), (1, "get z", S1), (2, "get y", S1)]), two),
        (
            "causal",
            stale(&[
                (1, "put y 2", S2),
                (1, "put z 3", S2),
                (2, "get z", S2),
                (2, "put k3 4", S2),
                (3, "get k3", S2),
                (3, "get y", S1),
            ]),
            three.clone(),
        ),
        ("read your writes", stale(&[(2, "put y 2", S2), (2, "get y", S1)]), session(ReadYourWrites)),
        ("monotonic reads", stale(&[(2, "put y 2", S2), (3, "get y", S2), (3, "get y", S1)]), session(MonotonicReads)),
        (
            "monotonic writes",
            stale(&[(2, "put y 2", S2), (2, "put z 3", S2), (3, "get z", S2), (3, "get y", S1)]),
            session(MonotonicWrites),
        ),
        (
            "writes follow reads",
            stale(&[(1, "put y 2", S2), (2, "get y", S2), (2, "put z 3", S2), (3, "get z", S2), (3, "get y", S1)]),
            session(WritesFollowReads),
        ),
    ];
    for (name, plan, violated) in table {
        let broken = run(&plan, END_US);
        assert_eq!(models_with(&*broken, Status::Violated), violated, "{name}");
        let failed = broken.verdicts().into_iter().filter(|verdict| verdict.status == Status::Violated);
        let failed: Vec<_> =
            failed.filter_map(|verdict| Model::ALL.into_iter().find(|it| it.name() == verdict.property)).collect();
        assert_eq!(failed, broken.consistency().unwrap().promised(), "{name}");

        let correct = run(&Plan { mutants: Vec::new(), ..plan }, END_US);
        assert_eq!(models_with(&*correct, Status::Holds), Model::ALL, "{name}");
        assert_eq!(correct.operations_with("pending") + correct.operations_with("unknown"), 0, "{name}");
    }
}

#[test]
fn a_violation_names_its_operations() {
    let (verdict, sentence) = linearizability(&plan_of("raft/local-leader-read"));
    assert_eq!(sentence, "Linearizability is violated at 0.600 s: client 1 reads x = 1 after client 2 wrote 2.");
    let evidence = verdict.evidence.unwrap();
    assert_eq!(evidence.nodes, [NodeId(3), NodeId(4)]);
    assert_eq!((evidence.operations.len(), evidence.events.len()), (3, 6));
    assert_eq!(evidence.events.last().copied(), evidence.event);
    for (plan, part) in [
        (plan_of("raft/no-session-dedup"), "client 1 finds 7 repeated in x"),
        (stale(&[(2, "put y 2", S2), (3, "get y", S1)]), "client 3 finds y empty after client 2 wrote 2"),
        (retried(&["add x 1", "add x 5", "sum x"]), "client 1 gets 11 from x"),
        (retried(&["put x 1", "cas x 1 2"]), "on x explains the answer to client 1"),
    ] {
        let (_, sentence) = linearizability(&plan);
        assert!(sentence.contains(part), "{sentence}");
    }
}

#[test]
fn a_history_that_cannot_be_judged_is_unknown() {
    for (requests, reason) in [
        (["put k4000000000 1", "dequeue k4000000000"], "k4000000000 is used as two data types"),
        (["add x 5", "get x"], "x is used as two data types"),
        (["get x", "cas x 9223372036854775808 1"], "a number that cannot be judged"),
    ] {
        let (verdict, sentence) = linearizability(&store(&requests.map(|text| (1, text, S1))));
        assert!(verdict.status == Status::Unknown && sentence.contains(reason), "{sentence}");
    }
}

#[test]
fn an_expired_lease_is_not_linearizable_and_violates_no_property() {
    let cluster = Cluster { servers: 6, clients: 2 };
    let operations = [(100, cluster.client(0), "acquire", &[][..]), (3_000, cluster.client(1), "acquire", &[])];
    let run = run(&quiet("lock", cluster, &[("ttl_us", 1_000_000)], &operations), END_US);
    assert_eq!((run.consistency().unwrap().status(Model::Linearizable), run.violation_count()), (Status::Violated, 0));
}

/// The swarm accepts *unknown*; this test does not.
#[test]
fn correct_raft_passes_with_every_data_type_under_random_faults() {
    let mix: Vec<_> = raft::info().verbs.iter().map(|verb| (*verb, 1)).collect();
    for seed in 0..12 {
        let mut plan = Plan::new("raft", 3, seed);
        plan.cluster.clients = 3;
        plan.network.default = rough(20_000);
        plan.workload.generator = Some(workload(100 * MS, 300 * MS, &mix));
        plan.faults = trouble(&plan, 10 * SECOND);
        let run = run(&plan, 15 * SECOND);
        assert!(run.operations_with("ok") > 50, "seed {seed}");
        assert_eq!(others(&*run, Status::Holds), Vec::<String>::new(), "seed {seed}");
    }
}
