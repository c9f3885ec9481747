//! The stores' checks rely neither on the cores' decisions nor on their memory, and do not contradict the judge.

use crate::support::runs::{Planned, at, quiet, run};
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_base::time::SECOND;
use netsplit_contract::checker::Checker;
use netsplit_contract::run::Run;
use netsplit_contract::system::System;
use netsplit_contract::verdict::Status;
use netsplit_judge::Model;
use netsplit_sim::plan::{Action, Cluster, Cut, DiskAct, Generator, Operation, Plan};
use netsplit_sim::trace::NoTrace;
use netsplit_sim::{Deployment, World};
use netsplit_store::Store;
use netsplit_store::checks::AnyStore;
use netsplit_store::core::config::Config;
use netsplit_store::core::node::Node;
use netsplit_store::core::request::Request;
use std::sync::Arc;

const R1: NodeId = NodeId(0);
const R2: NodeId = NodeId(1);
const R3: NodeId = NodeId(2);
const C1: NodeId = NodeId(3);
const C2: NodeId = NodeId(4);
const AP: (&str, i64) = ("mode", 1);
const SESSIONS: (&str, i64) = ("sessions", 1);

fn three(settings: &[(&str, i64)], operations: &[Planned<'_>]) -> Plan {
    quiet("store", Cluster { servers: 3, clients: 2 }, settings, operations)
}

fn status(run: &dyn Run, property: &str) -> Status {
    run.verdicts().into_iter().find(|verdict| verdict.property == property).expect(property).status
}

fn violated_guarantees(run: &dyn Run) -> Vec<Model> {
    Model::ALL[3..].iter().copied().filter(|model| run.consistency().unwrap().status(*model) == Status::Violated).collect()
}

/// Nodes that follow other settings than the checks are told, and whose disks nobody has installed.
#[derive(Clone)]
struct Impostor {
    claimed: Store,
    actual: Store,
}

impl Deployment for Impostor {
    type Node = Node;

    fn boot(&self, node: NodeId) -> Node {
        self.actual.boot(node)
    }

    fn generate(&self, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> Request {
        self.actual.generate(generator, client, n, draws)
    }

    fn parse(&self, operation: &Operation) -> Result<Request, String> {
        self.actual.parse(operation)
    }
}

impl AnyStore for Impostor {
    fn config(&self) -> &Config {
        self.claimed.config()
    }
}

fn violated_by_impostor(claimed: &Plan, actual: &Plan) -> Vec<&'static str> {
    let impostor = Impostor { claimed: Store::deploy(claimed).unwrap(), actual: Store::deploy(actual).unwrap() };
    let mut checks = impostor.claimed.checks(claimed.cluster);
    let mut world = World::new(Arc::new(claimed.clone()), impostor);
    while let Some(event) = world.step(&mut NoTrace).filter(|event| event.at_us < 2 * SECOND) {
        checks.step(&event, &world);
    }
    checks.verdicts(&world).into_iter().filter(|it| it.status == Status::Violated).map(|it| it.property).collect()
}

#[test]
fn a_replica_that_stays_out_without_having_lost_records_excuses_no_timeout() {
    let plan = three(&[], &[(100, C1, "put", &[1])]);
    assert_eq!(violated_by_impostor(&plan, &plan), ["majority-serves"]);
}

#[test]
fn a_put_that_replaces_a_sibling_which_its_client_has_not_read_loses_a_write() {
    let crdt = three(&[AP, ("conflicts", 3)], &[]);
    let blind = three(&[AP], &[(100, C1, "put", &[1]), (300, C2, "put", &[2])]);
    assert_eq!(violated_by_impostor(&blind, &crdt), ["no-lost-writes"]);
    let informed = three(&[AP], &[(100, C1, "put", &[1]), (200, C2, "get", &[]), (300, C2, "put", &[2])]);
    assert_eq!(violated_by_impostor(&informed, &crdt), [""; 0]);
}

#[test]
fn a_wiped_replica_counts_toward_a_majority_only_with_what_it_had_saved() {
    for (wiped_ms, expected) in [(50, Status::Violated), (107, Status::Holds)] {
        let mut plan = three(&[], &[(100, C1, "put", &[1])]);
        (plan.disk.fsync_us_min, plan.disk.fsync_us_max) = (100, 100);
        plan.mutants = vec!["half_quorum".to_owned()];
        plan.faults = vec![
            at(10, Action::Crash(R3)),
            at(wiped_ms, Action::Crash(R1)),
            at(wiped_ms, Action::Restart { node: R1, empty: true }),
        ];
        assert_eq!(status(&*run(&plan, SECOND), "write-on-majority"), expected, "wiped at {wiped_ms} ms");
    }
}

#[test]
fn a_deleted_value_that_returns_after_a_disk_fault_is_not_denied() {
    for (fault, expected) in [("none", Status::Holds), ("wipe", Status::Unknown), ("corrupt", Status::Unknown)] {
        let mut plan = three(&[AP, ("n", 2)], &[(100, C1, "put", &[1]), (300, C1, "delete", &[])]);
        plan.faults = vec![at(200, Action::Cut(Cut::Islands(vec![vec![R1, C1]]))), at(1_500, Action::Crash(R1))];
        plan.faults.extend((fault == "corrupt").then(|| at(1_550, Action::Disk { node: R1, act: DiskAct::Corrupt(0) })));
        plan.faults.extend([at(1_600, Action::Restart { node: R1, empty: fault == "wipe" }), at(1_700, Action::Heal(vec![]))]);
        assert_eq!(status(&*run(&plan, 5 * SECOND), "no-resurrection"), expected, "{fault}");
    }
}

#[test]
fn a_concurrent_update_that_overwrites_a_set_or_counter_violates_no_session_guarantee() {
    for (conflicts, verb, read) in [(1, "insert", "members"), (2, "insert", "members"), (1, "add", "sum"), (2, "add", "sum")] {
        let operations: &[Planned<'_>] =
            &[(100, C1, verb, &[5]), (150, C1, read, &[]), (200, C2, verb, &[2]), (3_000, C1, read, &[])];
        let mut plan = three(&[AP, SESSIONS, ("conflicts", conflicts)], operations);
        plan.faults = vec![at(50, Action::Cut(Cut::Islands(vec![vec![R1, C1]]))), at(300, Action::Heal(vec![]))];
        let run = run(&plan, 4 * SECOND);
        assert_eq!(run.operations(1)[0].response.as_deref(), Some("2"));
        assert_eq!((status(&*run, "session-guarantees"), violated_guarantees(&*run)), (Status::Holds, vec![]), "{verb}");
    }
}

#[test]
fn only_a_restart_ends_a_session() {
    for (sessions, restarts, expected) in [(1, true, &[][..]), (0, true, &[]), (0, false, &[Model::ReadYourWrites])] {
        for (write, read) in [("put", "get"), ("insert", "members")] {
            let settings = [AP, ("sessions", sessions), ("conflicts", 2)];
            let mut plan = three(&settings, &[(100, C1, write, &[1]), (400, C1, read, &[])]);
            plan.workload.operations[1].operation.target = Some(R2);
            plan.faults = vec![at(50, Action::Cut(Cut::Links(vec![(R1, R2), (R1, R3)])))];
            let restart = [at(200, Action::Crash(C1)), at(300, Action::Restart { node: C1, empty: false })];
            plan.faults.extend(restart.into_iter().filter(|_| restarts));
            let run = run(&plan, SECOND);
            assert_eq!(run.operations(1)[0].response.as_deref(), Some("nothing"));
            assert_eq!((&violated_guarantees(&*run)[..], run.violation_count()), (expected, 0), "{write}");
        }
    }
}

#[test]
fn session_guarantees_do_not_pass_while_the_answers_violate_one() {
    let mut plan = three(&[AP, SESSIONS], &[(100, C1, "put", &[1]), (3_000, C1, "get", &[])]);
    plan.faults = vec![at(50, Action::Cut(Cut::Isolate(C1))), at(2_000, Action::Heal(vec![]))];
    assert_eq!(status(&*run(&plan, 4 * SECOND), "session-guarantees"), Status::Holds);
    plan.mutants = vec!["swallow_errors".to_owned()];
    let run = run(&plan, 4 * SECOND);
    assert!(violated_guarantees(&*run).contains(&Model::ReadYourWrites));
    assert_eq!(status(&*run, "session-guarantees"), Status::Unknown);
}

#[test]
fn convergence_does_not_say_that_all_copies_agree_while_only_a_hint_has_the_write() {
    let mut plan = three(&[AP, ("n", 2)], &[(100, C1, "put", &[1])]);
    plan.faults = vec![at(50, Action::Cut(Cut::Islands(vec![vec![R3, C1]]))), at(2_000, Action::Heal(vec![]))];
    let says = |at_us| run(&plan, at_us).verdicts().into_iter().find(|it| it.property == "convergence").unwrap().note.kind.key;
    assert_eq!([SECOND, 5 * SECOND].map(says), ["store.convergence.homes", "store.convergence.holds"]);
}
