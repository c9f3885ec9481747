//! A user's Rust code in a test: a panic fails it at its own moment, and a wait sees each change. `browser_lab.rs` runs these tests
//! in wasm too, where nothing unwinds.

use netsplit_base::random::Sequence;
use netsplit_base::{Encoder, LocalTime, NodeId, Note, OpId, encode_fields};
use netsplit_contract::checker::Checker;
use netsplit_contract::inspect::{Fill, RoleView, SystemInfo, Verdict};
use netsplit_contract::program::{Engine, Program, set_engine};
use netsplit_contract::system::{NodeDisplay, System};
use netsplit_contract::validate::OpenError;
use netsplit_node::{Core, Effects, Input, Outcome, messages};
use netsplit_sim::kernel::Process;
use netsplit_sim::plan::{Cluster, Generator, Operation, Plan};
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};
use netsplit_testing::{Options, simulate};
use std::convert::Infallible;
use std::rc::Rc;
use std::sync::LazyLock;
use std::time::Duration;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

const SERVER: NodeId = NodeId(0);
const ROLES: &[RoleView] = &[
    RoleView { key: "fragile.role.node", letter: 'N', fill: Fill::Solid },
    RoleView { key: "fragile.role.orphan", letter: 'O', fill: Fill::Outline },
];

netsplit_base::note_kinds! {
    /// A server refuses to restart.
    GIVES_UP = "fragile.gives-up", [];
}

#[derive(Clone, Debug)]
enum Message {
    Ping { request: u32 },
    Pong { request: u32 },
}

encode_fields!(enum Message by netsplit_node::Message::kind { Ping { request }, Pong { request } });

impl netsplit_node::Message for Message {
    messages! {
        Message::Ping { .. } => Ping, Request, Control;
        Message::Pong { .. } => Pong, Reply, Control;
    }
}

/// What goes wrong when the server restarts. The plan's number of clients chooses it.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Flaw {
    NodePanics = 1,
    NodeReportsViolation,
    CheckerPanics,
    None,
}

#[derive(Clone, Debug)]
struct Node {
    id: NodeId,
    flaw: Flaw,
}

encode_fields!(Node { id; skip flaw });

impl Core for Node {
    type Message = Message;
    type Record = u32;
    type Timer = Infallible;
    type Request = ();
    type Response = u32;

    fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Started { .. } if now.monotonic_us > 0 && self.id == SERVER => {
                assert!(self.flaw != Flaw::NodePanics, "the log is shorter than its commit index");
                if self.flaw == Flaw::NodeReportsViolation {
                    out.violation(Note::new(ALL[0], []));
                }
            }
            Input::Request { op, .. } => out.send(SERVER, Message::Ping { request: op.n }),
            Input::Message { from, message: Message::Ping { request } } => out.send(from, Message::Pong { request }),
            Input::Message { message: Message::Pong { request }, .. } => {
                out.reply(OpId { client: self.id, n: request }, Outcome::Ok(0));
            }
            _ => {}
        }
    }
}

/// A system without properties of its own.
#[derive(Clone)]
struct Fragile(Flaw);

impl Checker<Fragile> for Fragile {
    fn step(&mut self, event: &Event, _: &World<Fragile>) {
        let is_restart = event.kind == EventKind::Started && event.at_us > 0;
        assert!(!is_restart || self.0 != Flaw::CheckerPanics, "nobody expected a restart");
    }

    fn verdicts(&self, _: &World<Fragile>) -> Vec<Verdict> {
        Vec::new()
    }

    fn violation_count(&self) -> u32 {
        0
    }

    fn encode_state(&self, _: &World<Fragile>, _: &mut Encoder) {}
}

impl Deployment for Fragile {
    type Node = Node;

    fn boot(&self, id: NodeId) -> Node {
        Node { id, flaw: self.0 }
    }

    fn generate(&self, _: &Generator, _: NodeId, _: u32, _: &mut Sequence) {}

    fn parse(&self, _: &Operation) -> Result<(), String> {
        Ok(())
    }
}

impl System for Fragile {
    type Checks = Fragile;

    fn info() -> &'static SystemInfo {
        static INFO: LazyLock<SystemInfo> = LazyLock::new(|| SystemInfo {
            id: "fragile",
            behaviour: 1,
            messages: <Message as netsplit_node::Message>::KINDS,
            verbs: &["ping"],
            views: &["cluster"],
            roles: ROLES,
            ..SystemInfo::default()
        });
        &INFO
    }

    fn deploy(plan: &Plan) -> Result<Fragile, OpenError> {
        let flaws = [Flaw::NodePanics, Flaw::NodeReportsViolation, Flaw::CheckerPanics];
        Ok(Fragile(flaws.into_iter().find(|flaw| *flaw as u16 == plan.cluster.clients).unwrap_or(Flaw::None)))
    }

    fn checks(&self, _: Cluster) -> Fragile {
        self.clone()
    }

    fn portray(world: &World<Fragile>, id: NodeId) -> NodeDisplay {
        let is_orphan = id != SERVER && world.process(SERVER) == Process::Crashed;
        NodeDisplay::plain(ROLES[usize::from(is_orphan)], Vec::new(), None::<Infallible>)
    }

    fn request_text(_: &()) -> String {
        "ping".to_owned()
    }

    fn response_text(_: &u32) -> String {
        "pong".to_owned()
    }
}

const SCENARIO: &str = r#"
system = "fragile"
[plan]
cluster = { servers = 1, clients = 1 }
end = "10 s"
generator = { from = "0 s", until = "10 s", every = "50 ms to 100 ms", keys = 1, mix = { ping = 1 } }
"#;

const TEXTS: &[(&str, &str)] = &[
    ("fragile.role.node", "node"),
    ("fragile.role.orphan", "orphan"),
    ("fragile.called.Ping", "a ping"),
    ("fragile.called.Pong", "a pong"),
    ("fragile.gives-up", "{me} refuses to restart."),
];

fn options(flaw: Flaw) -> Options {
    Options::new().system::<Fragile>(TEXTS).clients(flaw as u16)
}

fn restart_at_two_seconds(cluster: &netsplit_testing::Cluster<'_>) {
    let server = cluster.lab().run().session().run().naming().name(SERVER);
    cluster.run("1 s");
    cluster.crash(&server);
    cluster.run("1 s");
    cluster.restart(&server);
    cluster.run("1 s");
}

#[test]
fn a_system_without_a_flaw_passes() {
    simulate(SCENARIO, options(Flaw::None), restart_at_two_seconds);
}

#[test]
#[should_panic(expected = "S1 panics and halts.\n\nSeed 1 of your run of fragile, at 2.000 s.\nPanic: ")]
fn a_panic_halts_its_node() {
    simulate(SCENARIO, options(Flaw::NodePanics), restart_at_two_seconds);
}

#[test]
#[should_panic(expected = "S1 refuses to restart.\n\nSeed 1 of your run of fragile, at 2.000 s.")]
fn a_violation_that_a_node_reports_fails_the_test_although_no_checker_looks_for_it() {
    simulate(SCENARIO, options(Flaw::NodeReportsViolation), restart_at_two_seconds);
}

#[test]
#[should_panic(expected = "A checker panics.\n\nSeed 1 of your run of fragile, at 2.000 s.\nPanic: ")]
fn a_panic_in_a_checker_has_its_moment_too() {
    simulate(SCENARIO, options(Flaw::CheckerPanics), restart_at_two_seconds);
}

const CRASH_BESIDE_AN_IDLE_SERVER: &str = r#"
system = "fragile"
[plan]
cluster = { servers = 2, clients = 1 }
end = "10 s"
[[plan.faults]]
at = "500 ms"
do = { crash = "S1" }
"#;

#[test]
fn a_wait_sees_a_role_change_through_an_event_at_another_node() {
    simulate(CRASH_BESIDE_AN_IDLE_SERVER, options(Flaw::None), |cluster| {
        cluster.run("100 ms");
        assert_eq!(cluster.within("800 ms", "S2.role = orphan"), Duration::from_millis(400));
    });
}

/// A program that panics when it is started for the second time.
struct StartsOnce;

impl Program for StartsOnce {
    fn answer(&mut self, input: &str) -> String {
        assert!(input.starts_with(r#"{"now_us":0,"#) || !input.contains(r#""start""#), "started twice");
        "{}".to_owned()
    }
}

impl Engine for StartsOnce {
    fn accepts(&self, _: &str) -> bool {
        true
    }

    fn start(&self, _: &str) -> Box<dyn Program> {
        Box::new(StartsOnce)
    }

    fn version(&self) -> String {
        "starts once".to_owned()
    }
}

const PROGRAMS: &str = r#"
system = "own"
[plan]
cluster = { servers = 1, clients = 1 }
end = "10 s"
design = { workload = "echo", code = "" }
generator = { from = "0 s", until = "10 s", every = "50 ms to 100 ms", keys = 1, mix = { echo = 1 } }
"#;

#[test]
#[should_panic(expected = "at 2.000 s.\nError in n0: ")]
fn a_panic_in_a_program_halts_its_node() {
    set_engine(Some(Rc::new(StartsOnce)));
    simulate(PROGRAMS, Options::new(), restart_at_two_seconds);
}

#[cfg(not(target_arch = "wasm32"))]
#[test]
fn under_random_faults_the_report_has_the_faults_and_a_link_that_repeats_the_panic() {
    use super::headless::{assert_has, failure, link_in};

    set_engine(Some(Rc::new(StartsOnce)));
    let for_link = Options::new().system::<Fragile>(TEXTS);
    for (scenario, options, says) in [
        (SCENARIO, options(Flaw::NodePanics), "Panic: the log is shorter than its commit index"),
        (SCENARIO, options(Flaw::CheckerPanics), "Panic: nobody expected a restart"),
        (PROGRAMS, Options::new(), "Error in n0: started twice"),
    ] {
        let report = failure(scenario, options, |cluster| _ = cluster.nemesis_with("5 s", &["crash"]));
        assert_has(&report, says);
        let actions = report.split_once("Actions:\n").and_then(|(_, rest)| rest.split_once("Last events:"));
        let last_action = actions.and_then(|(actions, _)| actions.lines().last()).expect("the faults are listed");
        let (time, title) = last_action.trim().split_once("  ").expect("a time and a title");
        assert!(title.starts_with("Restart"), "{report}");
        assert_has(&report, &format!(", at {time}."));
        let repeated = failure(link_in(&report), for_link.clone(), |_| {});
        assert_has(&repeated, &format!(", at {time}.\n{says}"));
    }
}

#[test]
fn only_a_system_of_the_user_has_its_panics_caught() {
    let run = netsplit_toolkit::open(&Plan::new("raft", 3, 1)).expect("a valid plan");
    let raft = netsplit_contract::system::CheckedWorld::<netsplit_raft::Raft>::of(&*run).expect("a run of Raft");
    assert!(!raft.world().catches_panics());
}
