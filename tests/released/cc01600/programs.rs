//! The Rust programs in the manual of this release, as it shows them.

#![allow(clippy::double_ended_iterator_last, reason = "they stay as they were released")]

#[test]
fn front_page_of_bus() {
use netsplit_bus::{core::*, prelude::*};

let mut orders = Node(Role::Orders(Orders::new(Config::default())));
let (now, mut effects) = (LocalTime::default(), Effects::default());
let goes_to_relay = |effect: &Effect<Node>| matches!(effect, Effect::Send { message: Message::Rows(..), .. });
orders.handle(now, Input::Started { disk: Vec::new() }, &mut effects);
let purchase = Purchase::Place(Kind::ORDER_PLACED, Basket { item: 1, total: 20, ship: true, poison: false, sample: None });
orders.handle(now, Input::Message { from: NodeId(9), message: Message::Order(1, purchase) }, &mut effects);
assert!(!effects.list().iter().any(goes_to_relay));

let Effect::Persist { write, .. } = effects.list()[0] else { panic!("the order is not saved") };
orders.handle(now, Input::Persisted(write), &mut effects);
assert!(effects.list().iter().any(goes_to_relay));
}

#[test]
fn front_page_of_clock() {
use netsplit_clock::core::{Order, Vector};

let sent = Vector::new().ticked("Ann");
let mut bob = Vector::new().ticked("Bob");
assert_eq!(sent.compare(&bob), Order::Concurrent);

bob.merge(&sent);
bob.tick("Bob");
assert_eq!(sent.compare(&bob), Order::Before);
}

#[test]
fn front_page_of_commit() {
use netsplit_commit::core::{Config, Decision, Message, Node, Record, Request};
use netsplit_commit::prelude::*;

let mut coordinator = Node::new(NodeId(0), Config::default());
let mut effects = Effects::default();
coordinator.handle(LocalTime::default(), Input::Started { disk: vec![Slot::Intact(Record::Installed)] }, &mut effects);
let client = NodeId(4);
let begin = Message::Begin(OpId { client, n: 0 }, Request { key: 0, value: 7, veto: None });
for (from, message) in [(client, begin), (NodeId(1), Message::Yes(1)), (NodeId(2), Message::No(1))] {
    coordinator.handle(LocalTime::default(), Input::Message { from, message }, &mut effects);
}

assert!(matches!(effects.list().last(), Some(Effect::Send { message: Message::Outcome(.., Decision::Abort), .. })));
}

#[test]
fn front_page_of_hotstuff() {
use netsplit_hotstuff::{core::*, prelude::*};

let group = Group { replicas: 4, tolerated: 1, settings: Default::default(), is_version_1: false };
let config = Config { group, rules: Rules::RIGHT, views_per_leader: 10 };
let [mut leader, mut client] = [0, 4].map(|id| Node::<Replica>::new(NodeId(id), config.clone().into()));
let (now, mut effects) = (LocalTime::default(), Effects::default());
client.handle(now, Input::Started { disk: Vec::new() }, &mut effects);
let request = Request::new(kv::Op::Put(kv::Key(0), 7));
client.handle(now, Input::Request { op: OpId { client: NodeId(4), n: 0 }, request }, &mut effects);
let signed = effects.drain().find_map(|effect| if let Effect::Send { message, .. } = effect { Some(message) } else { None });

leader.handle(now, Input::Started { disk: vec![Slot::Intact(None)] }, &mut effects);
leader.handle(now, Input::Message { from: NodeId(4), message: signed.unwrap() }, &mut effects);
assert_eq!(effects.drain().filter(|effect| matches!(effect, Effect::Send { message: Message::Proposal(..), .. })).count(), 3);
}

#[test]
fn front_page_of_lock() {
use netsplit_lock::core::{config::Config, message::*, role::Role};
use netsplit_lock::prelude::*;

let mut server = Role::server(NodeId(0), &Config::default().into());
let mut effects = Effects::default();
server.handle(LocalTime::default(), Input::Started { disk: Vec::new() }, &mut effects);
for (client, is_granted) in [(NodeId(6), true), (NodeId(7), false)] {
    let token = Token { client, op: 0, attempt: 0 };
    let message = Message::Set { key: 0, token, ttl_us: 1_000_000, until_wall_us: 0, nth: 0 };
    server.handle(LocalTime::default(), Input::Message { from: client, message }, &mut effects);
    let reply = effects.drain().find(|effect| matches!(effect, Effect::Send { .. }));
    assert!(matches!(reply, Some(Effect::Send { message: Message::SetReply { ok, .. }, .. }) if ok == is_granted));
}
}

#[test]
fn front_page_of_own() {
use netsplit_own::{core::*, prelude::*};

let options =
    Options { has_exponential_delays: false, availability_ppm: None, key_count: 1, max_txn_length: 1, max_writes_per_key: 1 };
let design = Design { workload: Workload::LinKv, services: vec![ServiceKind::LinKv], topology: Topology::Total, servers: 1,
    clients: 0, seed: 1, is_raft: false, options, policy: Policy::MAELSTROM };
let (mut store, mut effects) = (Node::Service(Service::new(ServiceKind::LinKv, &design, Timing::default())), Effects::default());
let ask = |json| Input::Message { from: NodeId(0), message: Message::from_json(json, None) };

store.handle(LocalTime::default(), Input::Started { disk: Vec::new() }, &mut effects);
store.handle(LocalTime::default(), ask(r#"{"type": "write", "msg_id": 1, "key": "x", "value": 7}"#), &mut effects);
store.handle(LocalTime::default(), ask(r#"{"type": "cas", "msg_id": 2, "key": "x", "from": 6, "to": 8}"#), &mut effects);
assert!(matches!(effects.list().last(), Some(Effect::Send { message, .. }) if message.body()["code"] == 22));
}

#[test]
fn front_page_of_paxos() {
use netsplit_paxos::core::{Config, Message, Node, Record, Rules, Settings};
use netsplit_paxos::prelude::*;

let config = Config { settings: Settings::default(), rules: Rules::RIGHT, acceptors: 3, clients: 2, client: Default::default() };
let mut acceptor = Node::new(NodeId(0), &config.into());
let mut effects = Effects::default();
acceptor.handle(LocalTime::default(), Input::Started { disk: vec![Slot::Intact(Record::Installed)] }, &mut effects);
for (from, ballot) in [(NodeId(4), 2), (NodeId(3), 1)] {
    let message = Message::Prepare { ballot, first: 1 };
    acceptor.handle(LocalTime::default(), Input::Message { from, message }, &mut effects);
}

assert!(matches!(effects.list().last(), Some(Effect::Send { message: Message::Reject { ballot: 1, higher: 2 }, .. })));
}

#[test]
fn front_page_of_pbft() {
use netsplit_pbft::{core::*, prelude::*};

let group = Group { replicas: 4, tolerated: 1, settings: Default::default(), is_version_1: false };
let config = Config { group, rules: Rules::RIGHT, checkpoint_period: 8, in_flight: 4, follows_up: true };
let [mut primary, mut client] = [0, 4].map(|id| Node::<Replica>::new(NodeId(id), config.clone().into()));
let (now, mut effects) = (LocalTime::default(), Effects::default());
client.handle(now, Input::Started { disk: Vec::new() }, &mut effects);
let request = Request::new(kv::Op::Put(kv::Key(0), 7));
client.handle(now, Input::Request { op: OpId { client: NodeId(4), n: 0 }, request }, &mut effects);
let signed = effects.drain().find_map(|effect| if let Effect::Send { message, .. } = effect { Some(message) } else { None });

primary.handle(now, Input::Started { disk: vec![Slot::Intact(None)] }, &mut effects);
primary.handle(now, Input::Message { from: NodeId(4), message: signed.unwrap() }, &mut effects);
assert_eq!(effects.drain().filter(|effect| matches!(effect, Effect::Send { message: Message::PrePrepare(..), .. })).count(), 3);
}

#[test]
fn front_page_of_raft() {
use netsplit_raft::core::{Config, Node, Server, Timer};
use netsplit_raft::prelude::*;

let members = (0..3).map(NodeId).collect();
let mut node = Node::Server(Server::new(NodeId(0), members, Config::default().into()));
let mut effects = Effects::default();
node.handle(LocalTime::default(), Input::Started { disk: Vec::new() }, &mut effects);
node.handle(LocalTime::default(), Input::Timer(Timer::Election), &mut effects);

let asked = effects.drain().filter_map(|effect| if let Effect::Send { to, .. } = effect { Some(to) } else { None });
assert_eq!(Vec::from_iter(asked), [NodeId(1), NodeId(2)]);
}

#[test]
fn front_page_of_region() {
use netsplit_region::{core::*, prelude::*};

let routing = Routing { regions: vec![RegionConfig::default(); 2], ..Routing::default() };
let settings = Settings { mode: Mode::OneWriter, ..Settings::default() };
let config = Config { settings, routing: routing.into(), rules: Rules::RIGHT, has_steady_traffic: false };
let mut controller = Node::new(Config::CONTROLLER, &config.into());
let mut effects = Effects::default();
controller.handle(LocalTime::default(), Input::Started { disk: vec![Slot::Intact(Record::Installed)] }, &mut effects);
let op = OpId { client: Config::CONTROLLER, n: 0 };
controller.handle(LocalTime::default(), Input::Request { op, request: Request::Failover(1) }, &mut effects);

let sent = effects.drain().filter_map(|effect| if let Effect::Send { message, .. } = effect { Some(message) } else { None });
assert_eq!(sent.filter(|message| matches!(message, Message::Assign(Assignment { epoch: 2, writer: 1, .. }))).count(), 2);
}

#[test]
fn front_page_of_router() {
use netsplit_router::core::config::{Config, RegionConfig, Regions};
use netsplit_router::core::policy::{Records, answer};

let [near, far] = [0, 6]; // These are indexes into `places::PLACES`.
let regions = [near, far].map(|place| RegionConfig { place, ..RegionConfig::default() });
let config = Config { regions: regions.into(), ..Config::default() };

let both = config.all_regions();
let mut records = Records { listed: both, healthy: both, weights: &[100, 100] };
assert_eq!(answer(&config, &records, near, 0), Regions::only(0));

records.healthy = Regions::only(1);
assert_eq!(answer(&config, &records, near, 0), Regions::only(1));
}

#[test]
fn front_page_of_rpc() {
use netsplit_rpc::core::{config::Config, message::*, role::Role};
use netsplit_rpc::prelude::*;

let (mut server, mut effects) = (Role::server(&Config::default().into()), Effects::default());
let id = CallId { client: NodeId(1), seq: 0 };
let (key, ask) = (Some(Key { call: id, attempt: 0 }), Ask::Charge { account: 0, amount: 30 });
let first = Attempt { id, origin: id, retries: 0, attempt: 1, key, ask, work_us: 0, left_us: 1_000, call_left_us: 1_000 };
let call = |attempt| Input::Message { from: id.client, message: Message::Call(Attempt { attempt, ..first }) };
for input in [Input::Started { disk: Vec::new() }, call(1), Input::Timer(Timer::Work), call(2)] {
    server.handle(LocalTime::default(), input, &mut effects);
}

let stored = Message::Reply { id, attempt: 2, says: ReplyBody::Done { value: 30, again: true } };
assert!(effects.drain().any(|effect| matches!(effect, Effect::Send { message, .. } if message == stored)));
}

#[test]
fn front_page_of_store() {
use netsplit_store::core::{config::Config, cp::*};
use netsplit_store::prelude::*;

let mut replica = Node::new(NodeId(0), &Config::default().into());
let mut effects = Effects::default();
replica.handle(LocalTime::default(), Input::Started { disk: vec![Slot::Intact(Record::Member)] }, &mut effects);
let [old, new] = [1, 2].map(|counter| Tagged { tag: Tag { counter, ..Tag::default() }, value: Some(10 * counter) });
for body in [Body::Update(new), Body::Update(old), Body::Query] {
    let message = Message { request: 0, key: 0, body };
    replica.handle(LocalTime::default(), Input::Message { from: NodeId(3), message }, &mut effects);
}

assert!(matches!(effects.list().last(), Some(Effect::Send { message, .. }) if message.body == Body::QueryOk(new)));
}

#[test]
fn front_page_of_the_crate() {
use netsplit::{Options, simulate};

simulate("raft/play", Options::new().seeds(10), |cluster| {
    cluster.ask("put z 7");
    cluster.crash(cluster.one("leader"));
    assert_eq!(cluster.ask("get z").response, "7");
});
}

mod readme {
use netsplit_testing::{Options, simulate};

#[test]
fn a_write_survives_its_leader() {
    simulate("raft/play", Options::new().seeds(10), |cluster| {
        cluster.ask("put z 7");
        cluster.crash(cluster.one("leader"));
        assert_eq!(cluster.ask("get z").response, "7");
    });
}
}

mod testing {
use netsplit_testing::{Options, simulate};

#[test]
fn a_write_survives_its_leader() {
    simulate("raft/play", Options::new().seeds(10), |cluster| {
        cluster.ask("put z 7");
        cluster.crash(cluster.one("leader"));
        assert_eq!(cluster.ask("get z").response, "7");
    });
}
}

#[allow(dead_code, unreachable_pub, reason = "it is meant to be the root of a crate")]
mod adding_a_system {
use netsplit::base::random::Sequence;
use netsplit::base::{Encoder, LocalTime, NodeId, Note, OpId, encode_fields, note_kinds};
use netsplit::contract::checker::{Checker, EventsSeen};
use netsplit::contract::inspect::{self, FieldKind, Fill, RoleView, SystemInfo, Verdict, field, int};
use netsplit::contract::system::{NodeDisplay, System};
use netsplit::contract::validate::{OpenError, check_operations};
use netsplit::contract::violation::properties;
use netsplit::node::mutants::mutants;
use netsplit::node::{Core, Effects, Input, Outcome, RecordSummary, Slot, messages};
use netsplit::sim::plan::{Cluster, Generator, Operation, Plan};
use netsplit::sim::trace::{Event, EventKind};
use netsplit::sim::{Deployment, World};
use netsplit::systems::{Category, Entry, live};
use netsplit::testing::{Options, simulate};
use std::convert::Infallible;
use std::sync::LazyLock;

// ---- core/rules.rs ----

mutants! {
    StartOver, "start_over", "last_number", "unique-numbers", "a restarted server counts from 1 again";
}

/// Numbers.
impl Rules {
    /// A restarted server continues after the last number on its disk, because it saves before it sends (see Ongaro and
    /// Ousterhout 2014, figure 2).
    pub fn last_number(self, on_disk: u32) -> u32 {
        if self.has(Mutant::StartOver) {
            return 0;
        }
        on_disk
    }
}

// ---- core/message.rs ----

#[derive(Clone, Debug)]
pub enum Message {
    Next { request: u32 },
    Number { request: u32, number: u32 },
}

encode_fields!(enum Message by netsplit::node::Message::kind { Next { request }, Number { request, number } });

impl netsplit::node::Message for Message {
    messages! {
        Message::Next { .. } => Next, Request, Control;
        Message::Number { .. } => Number, Reply, Data;
    }
}

// ---- core/node.rs ----

const SERVER: NodeId = NodeId(0);

/// The server or a client.
#[derive(Clone, Debug)]
pub struct Node {
    id: NodeId,
    rules: Rules,
    /// The last number that the node sent or received.
    last: u32,
}

encode_fields!(Node { last; skip id, rules });

impl Core for Node {
    type Message = Message;
    type Record = u32;
    type Timer = Infallible; // It has no timers.
    type Request = ();
    type Response = u32;

    fn handle(&mut self, _now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Started { disk } => {
                let on_disk = disk.into_iter().filter_map(Slot::intact).last();
                self.last = self.rules.last_number(on_disk.unwrap_or(0));
            }
            Input::Request { op, .. } => out.send(SERVER, Message::Next { request: op.n }),
            Input::Message { from, message: Message::Next { request } } => {
                self.last += 1;
                let write = out.persist(self.last);
                out.send_after(from, Message::Number { request, number: self.last }, Some(write));
            }
            Input::Message { message: Message::Number { request, number }, .. } => {
                self.last = number;
                out.reply(OpId { client: self.id, n: request }, Outcome::Ok(number));
            }
            _ => {}
        }
    }

    fn told(number: &u32) -> RecordSummary {
        RecordSummary::plain(0, *number)
    }
}

// ---- checks/notes.rs ----

mod notes {
    super::note_kinds! {
        /// No number is given twice.
        UNIQUE_HOLDS = "numbers.unique-numbers.holds", [];
        /// A number is not higher than all earlier ones.
        UNIQUE_VIOLATED = "numbers.unique-numbers.violated", ["at": TimeUs, "number": Int, "highest": Int];
    }
}

// ---- checks/mod.rs ----

properties! {
    "numbers";
    Unique, "unique-numbers", UNIQUE_HOLDS, UNIQUE_UNKNOWN;
}

#[derive(Clone, Default)]
pub struct Checks {
    events_seen: EventsSeen,
    /// The highest number on the server's disk. The reply with that number has been sent.
    highest: u32,
    violations: Violations,
}

impl Checker<Numbers> for Checks {
    fn step(&mut self, event: &Event, world: &World<Numbers>) {
        if self.events_seen.advance(world) && event.kind == EventKind::Persisted {
            let number = event.detail; // The number from `Core::told`.
            if number <= self.highest {
                let note = Note::new(&notes::UNIQUE_VIOLATED, [event.at_us, number.into(), self.highest.into()]);
                self.violations.at(PropertyId::Unique, event, note, &[], &[SERVER]);
            }
            self.highest = self.highest.max(number);
        }
    }

    fn verdicts(&self, world: &World<Numbers>) -> Vec<Verdict> {
        self.violations.verdicts(&TABLE, self.events_seen.unchecked(world)).collect()
    }

    fn violation_count(&self) -> u32 {
        self.violations.count()
    }

    fn encode_state(&self, _: &World<Numbers>, to: &mut Encoder) {
        self.violations.encode(to);
        to.u32(self.highest);
    }
}

// ---- show.rs ----

const ROLES: &[RoleView] = &[
    RoleView { key: "numbers.role.server", letter: 'S', fill: Fill::Solid },
    RoleView { key: "numbers.role.client", letter: ' ', fill: Fill::Outline },
];

fn display(world: &World<Numbers>, node: NodeId) -> NodeDisplay {
    let role = ROLES[usize::from(node != SERVER)];
    let last = field("numbers.field.last", int(world.core(node).last.into()));
    NodeDisplay::plain(role, vec![last], None::<Infallible>)
}

// ---- words.rs ----

pub(crate) static TEXTS: &[(&str, &str)] = &[
    ("system.numbers", "Numbers"),
    ("numbers.role.server", "server"),
    ("numbers.role.client", "client"),
    ("numbers.field.last", "last number"),
    ("numbers.called.Next", "a request for a number"),
    ("numbers.called.Number", "a number"),
    ("numbers.keeps.number", "{me} has saved number {n}."),
    ("unique-numbers.name", "Unique numbers"),
    ("unique-numbers.about", "No number is given twice."),
    ("numbers.unique-numbers.holds", "No number was given twice so far."),
    ("numbers.unique-numbers.violated", "At {at}, number {number} is given again; {highest} was given before."),
    ("numbers.mutant.start_over.name", "Starts over"),
    ("numbers.mutant.start_over", "After a restart the server counts from 1 again."),
];

// ---- lib.rs ----

pub static ENTRY: Entry = Entry {
    records: &["number"],
    rules: "", // In the lab: include_str!("core/rules.rs")
    says: notes::ALL,
    words: TEXTS,
    shelf: Category { id: "order", broken_rules: true },
    template: "numbers/forgotten-count", // An empty cluster has the nodes of this scenario.
    usual_verb: "next",
    ..Entry::new("numbers", Numbers::info, live::<Numbers>)
};

#[derive(Clone)]
pub struct Numbers {
    rules: Rules,
}

impl Deployment for Numbers {
    type Node = Node;

    fn boot(&self, id: NodeId) -> Node {
        Node { id, rules: self.rules, last: 0 }
    }

    fn generate(&self, _: &Generator, _client: NodeId, _n: u32, _: &mut Sequence) {}

    fn parse(&self, operation: &Operation) -> Result<(), String> {
        if operation.verb == "next" { Ok(()) } else { Err("clients can only ask for the next number".to_owned()) }
    }
}

impl System for Numbers {
    type Checks = Checks;

    fn info() -> &'static SystemInfo {
        static INFO: LazyLock<SystemInfo> = LazyLock::new(|| SystemInfo {
            id: "numbers",
            behaviour: 1,
            messages: <Message as netsplit::node::Message>::KINDS,
            properties: PROPERTIES,
            mutants: inspect::Mutant::catalog(MUTANTS),
            verbs: &["next"],
            views: &["cluster", "space-time"],
            roles: ROLES,
            fields: &[("numbers.field.last", FieldKind::Int)],
            ..SystemInfo::default()
        });
        &INFO
    }

    fn deploy(plan: &Plan) -> Result<Numbers, OpenError> {
        let numbers = Numbers { rules: Rules::named(&plan.mutants) };
        check_operations(plan, Numbers::info().verbs, |operation| numbers.parse(operation))?;
        Ok(numbers)
    }

    fn checks(&self, _: Cluster) -> Checks {
        Checks::default()
    }

    fn portray(world: &World<Numbers>, node: NodeId) -> NodeDisplay {
        display(world, node)
    }

    fn request_text(_: &()) -> String {
        "next".to_owned()
    }

    fn response_text(number: &u32) -> String {
        number.to_string()
    }
}

// ---- a test: two clients ask for numbers under random faults ----

const SCENARIO: &str = r#"
system = "numbers"
[plan]
cluster = { servers = 1, clients = 2 }
end = "10 s"
generator = { from = "0 s", until = "10 s", every = "50 ms to 100 ms", keys = 1, mix = { next = 1 } }
"#;

#[test]
fn main() {
    let options = Options::new().system::<Numbers>(TEXTS).seeds(10);
    simulate(SCENARIO, options.clone(), |cluster| {
        cluster.nemesis("5 s");
        cluster.within("2 s", "1 new operations ok");
    });
    simulate(SCENARIO, options.broken("start_over").allow("unique-numbers"), |cluster| {
        cluster.nemesis_with("5 s", &["crash"]);
        cluster.within("2 s", "verdict unique-numbers = violated");
        simulate(&cluster.link(), Options::new().system::<Numbers>(TEXTS).fixed("start_over"), |fixed| fixed.run("1 s"));
    });
}
}
