//! How clock nodes are displayed. The `stamp` field is also drawn on the stage, below its node or beside its message.

use crate::Clocks;
use crate::core::broadcaster::Broadcaster;
use crate::core::client::Client;
use crate::core::message::{Act, Ask, ClockResponse, Context, Message, Object, Request, Timer};
use crate::core::node::Node;
use crate::core::process::Process;
use crate::core::replica::Replica;
use crate::core::stamp::{Actor, Stamp};
use crate::core::time_node::{TIME_SERVER, TimeNode};
use crate::core::truetime_server::TrueTimeServer;
use crate::core::{Order, Vector};
use crate::journal::event_log::EventLog;
use crate::{fields, roles};
use netsplit_base::{LocalTime, NodeId};
use netsplit_contract::inspect::{Field, FieldValue, field, int};
use netsplit_contract::keys;
use netsplit_contract::stored::{Item, Stored};
use netsplit_contract::system::{Description, NodeDisplay};
use netsplit_sim::World;
use netsplit_sim::plan::{Cluster, Operation};
use netsplit_words::{self as words, Lang};

/// How a node is shown.
pub(super) fn describe_node(world: &World<Clocks>, node: NodeId) -> NodeDisplay {
    let now = world.local_time(node);
    match world.core(node) {
        Node::Process(process) => describe_process(world, process, now),
        Node::Broadcaster(process) => describe_broadcaster(process),
        Node::Replica(replica) => describe_replica(replica),
        Node::TrueTime(server) => describe_truetime(server, now),
        Node::Time(asker) => describe_time(world, asker, now),
        Node::Client(client) => describe_client(client),
    }
}

fn describe_process(world: &World<Clocks>, process: &Process, now: LocalTime) -> NodeDisplay {
    let stamp = process.stamp();
    let mut fields = vec![field(fields::EVENTS.key, int(process.events()))];
    let mut add = |key, value| fields.push(field(key, value));
    if let Some(lamport) = stamp.lamport {
        add(fields::LAMPORT.key, int(lamport.0));
    }
    if let Some(vector) = &stamp.vector {
        add(fields::VECTOR.key, FieldValue::Data(vector_text(vector, world.plan().cluster)));
        add(fields::ENTRIES.key, int(vector.len() as u64));
    }
    if let Some(hybrid) = stamp.hybrid {
        let physical = u64::try_from(now.wall_us).unwrap_or(0);
        add(fields::HYBRID.key, FieldValue::Data(hybrid.to_string()));
        add(fields::AHEAD.key, FieldValue::DurationUs(hybrid.l.saturating_sub(physical)));
        add(fields::COUNTER.key, int(hybrid.c));
    }
    if let Some(itc) = &stamp.itc {
        add(fields::IDENTITY.key, FieldValue::Data(itc.id.to_string()));
        add(fields::TREE.key, FieldValue::Data(itc.event.to_string()));
    }
    let relations = relations(world, process);
    if stamp.vector.is_some() || stamp.itc.is_some() {
        add(fields::AFTER.key, FieldValue::Nodes(relations.after));
        add(fields::CONCURRENT.key, FieldValue::Nodes(relations.concurrent));
    }
    if stamp.lamport.is_some() || stamp.hybrid.is_some() {
        add(fields::ABOVE.key, FieldValue::Nodes(relations.above));
    }
    add(fields::STAMP.key, FieldValue::Data(stamp_text(stamp, world.plan().cluster)));
    let newcomer = process.carried().itc && stamp.itc.is_none();
    let spontaneous = process.config().every_us_max > 0;
    NodeDisplay::plain(
        if newcomer { roles::NEWCOMER.view } else { roles::PROCESS.view },
        fields,
        spontaneous.then_some(Timer::Act),
    )
}

/// The number of a process's receipts with a timestamp before that of their send, if its timestamps are times.
pub(super) fn reversed_receipts(world: &World<Clocks>, log: &EventLog, node: NodeId) -> Option<Field> {
    let Node::Process(process) = world.core(node) else { return None };
    let has_times = process.carried().hybrid || world.deployment().uses_wall_clocks();
    has_times.then(|| field(fields::REVERSED.key, int(log.reversed_receipts(node))))
}

/// Compares a process's last timestamp with those of the other processes.
#[derive(Default)]
struct Relations {
    after: Vec<NodeId>,
    concurrent: Vec<NodeId>,
    above: Vec<NodeId>,
}

fn relations(world: &World<Clocks>, process: &Process) -> Relations {
    let (mine, rules) = (process.stamp(), process.config().rules);
    let mut relations = Relations::default();
    if process.events() == 0 {
        return relations;
    }
    for (at, host) in world.hosts().iter().enumerate() {
        let Node::Process(other) = &host.core else { continue };
        if other.events() == 0 || other.actor() == process.actor() {
            continue;
        }
        let (node, theirs) = (NodeId(at as u16), other.stamp());
        let vectors = mine.vector.as_ref().zip(theirs.vector.as_ref());
        let vectors = vectors.map(|(a, b)| rules.verdict(a.is_within(b), b.is_within(a)));
        let trees = mine.itc.as_ref().zip(theirs.itc.as_ref());
        let order = vectors.or(trees.map(|(a, b)| rules.verdict(a.event.is_within(&b.event), b.event.is_within(&a.event))));
        match order {
            Some(Order::After) => relations.after.push(node),
            Some(Order::Concurrent) => relations.concurrent.push(node),
            _ => {}
        }
        let above = mine.lamport.zip(theirs.lamport).map_or(mine.hybrid > theirs.hybrid, |(a, b)| a > b);
        if above {
            relations.above.push(node);
        }
    }
    relations
}

/// `(2, 1, 0)` while all processes are in their first incarnation; otherwise entries are labeled with ids.
fn vector_text(vector: &Vector<Actor>, cluster: Cluster) -> String {
    if vector.iter().any(|(actor, _)| actor.incarnation > 0) {
        return vector.to_string();
    }
    let entries = (0..cluster.servers).map(|node| vector.get(&Actor { node: NodeId(node), incarnation: 0 }).to_string());
    format!("({})", entries.collect::<Vec<_>>().join(", "))
}

/// A stamp as short as it can be read: of several clocks the least first.
fn stamp_text(stamp: &Stamp, cluster: Cluster) -> String {
    let lamport = stamp.lamport.map(|clock| clock.0.to_string());
    let vector = stamp.vector.as_ref().map(|vector| vector_text(vector, cluster));
    let hybrid = stamp.hybrid.map(|clock| clock.to_string());
    let itc = stamp.itc.as_ref().map(|stamp| stamp.to_string());
    [lamport, vector, hybrid, itc].into_iter().flatten().collect::<Vec<_>>().join("  ")
}

fn describe_broadcaster(process: &Broadcaster) -> NodeDisplay {
    let servers = process.delivered().len();
    let list = |counts: &[u64]| format!("({})", counts.iter().map(u64::to_string).collect::<Vec<_>>().join(", "));
    let log = process.log();
    let newest = log.iter_from(log.len().saturating_sub(8)).map(|known| format!("S{}.{}", known.origin.0 + 1, known.n));
    let rows = (0..servers).map(|by| list(process.matrix().row(by))).collect::<Vec<_>>().join(" ");
    let fields = vec![
        field(fields::DELIVERED.key, int(log.len() as u64)),
        field(fields::DELIVERED_OF.key, FieldValue::Data(list(process.delivered()))),
        field(fields::NEWEST.key, FieldValue::Data(newest.collect::<Vec<_>>().join(" "))),
        field(fields::WAITING.key, int(process.waiting().len() as u64)),
        field(fields::KEPT.key, int(process.kept().len() as u64)),
        field(fields::COLLECTED.key, FieldValue::Data(list(process.collected()))),
        field(fields::MATRIX.key, FieldValue::Data(rows)),
        field(fields::STAMP.key, FieldValue::Data(list(process.delivered()))),
    ];
    NodeDisplay::plain(roles::PROCESS.view, fields, None::<Timer>)
}

fn values_text(values: impl Iterator<Item = u64>) -> String {
    let values: Vec<String> = values.map(|value| value.to_string()).collect();
    if values.is_empty() { "nothing".to_owned() } else { values.join(" | ") }
}

fn context_text(context: &Context) -> String {
    let entries: Vec<String> = context.0.iter().map(|(server, n)| format!("S{}:{n}", server.0 + 1)).collect();
    format!("{{{}}}", entries.join(", "))
}

fn describe_replica(replica: &Replica) -> NodeDisplay {
    let values =
        |(key, object): (u32, &Object)| format!("{} = {}", keys::name(key), values_text(object.iter().map(|(_, value)| *value)));
    let versions = |(key, object): (u32, &Object)| {
        let dots = object
            .iter()
            .map(|(version, _)| format!("(S{},{}){}", version.dot.server.0 + 1, version.dot.n, context_text(&version.context)));
        format!("{}: {}", keys::name(key), dots.collect::<Vec<_>>().join(" "))
    };
    let most = replica.objects().map(|(_, object)| object.len()).max().unwrap_or(0);
    let all = replica.objects().map(values).collect::<Vec<_>>().join(", ");
    let fields = vec![
        field(fields::SIBLINGS.key, int(most as u64)),
        field(fields::VALUES.key, FieldValue::Data(all.clone())),
        field(fields::VERSIONS.key, FieldValue::Data(replica.objects().map(versions).collect::<Vec<_>>().join(", "))),
        field(fields::STAMP.key, FieldValue::Data(all)),
    ];
    NodeDisplay::plain(roles::REPLICA.view, fields, None::<Timer>)
}

fn describe_truetime(server: &TrueTimeServer, now: LocalTime) -> NodeDisplay {
    let interval = server.interval(now);
    let first = server.waiting().first();
    let left = first.map_or(0, |waiting| interval.until_after_us(waiting.at_us));
    let width = interval.latest_us.abs_diff(interval.earliest_us);
    let mut fields = vec![
        field(fields::INTERVAL.key, FieldValue::Data(interval.to_string())),
        field(fields::WIDTH.key, FieldValue::DurationUs(width)),
        field(fields::WAITING.key, int(server.waiting().len() as u64)),
    ];
    if let Some(last) = server.last() {
        fields.push(field(fields::LAST_TIMESTAMP.key, FieldValue::Data(ms_text(last))));
    }
    if first.is_some() {
        fields.push(field(fields::WAIT_LEFT.key, FieldValue::DurationUs(left)));
    }
    fields.push(field(fields::STAMP.key, FieldValue::Data(interval.to_string())));
    NodeDisplay::plain(
        if first.is_some() { roles::WAITING.view } else { roles::SERVER.view },
        fields,
        first.map(|_| Timer::CommitWait),
    )
}

/// `1204.050`, milliseconds.
fn ms_text(us: i64) -> String {
    format!("{}{}.{:03}", if us < 0 { "-" } else { "" }, us.unsigned_abs() / 1_000, us.unsigned_abs() % 1_000)
}

fn describe_time(world: &World<Clocks>, asker: &TimeNode, now: LocalTime) -> NodeDisplay {
    let wall = format!("{} ms", ms_text(now.wall_us));
    if asker.is_server() {
        return NodeDisplay::plain(roles::TIME_SERVER.view, vec![field(fields::WALL.key, FieldValue::Data(wall))], None::<Timer>);
    }
    let mut fields =
        vec![field(fields::WALL.key, FieldValue::Data(wall)), field(fields::EXCHANGES.key, int(asker.samples().len() as u64))];
    if let (Some((estimate, error)), Some(best)) = (asker.estimate(now), asker.best()) {
        let server = world.kernel().node(TIME_SERVER).map(|state| state.clock.read(world.kernel().now_us()).wall_us);
        let off = server.map_or(0, |server| estimate.abs_diff(server));
        let correction = estimate.saturating_sub(now.wall_us);
        let sign = if correction > 0 { "+" } else { "" };
        fields.push(field(fields::CORRECTION.key, FieldValue::Data(format!("{sign}{} ms", ms_text(correction)))));
        fields.push(field(fields::ROUND_TRIP.key, FieldValue::DurationUs(best.round_trip_us)));
        fields.push(field(fields::BOUND.key, FieldValue::DurationUs(error)));
        fields.push(field(fields::OFF.key, FieldValue::DurationUs(off)));
        let short = format!("{sign}{} ± {} ms", ms_text(correction), error.div_ceil(1_000));
        fields.push(field(fields::STAMP.key, FieldValue::Data(short)));
    }
    NodeDisplay::plain(roles::ASKER.view, fields, Some(Timer::Poll))
}

fn describe_client(client: &Client) -> NodeDisplay {
    let mut fields = vec![field(fields::QUEUE.key, int(client.queue_len() as u64))];
    if let Some((_, request, server)) = client.open() {
        fields.push(field(fields::OPEN.key, FieldValue::Data(request_text(request))));
        fields.push(field(fields::ASKED.key, FieldValue::Node(Some(*server))));
    }
    if let Some((_, answer)) = client.done() {
        fields.push(field(fields::ANSWER.key, FieldValue::Data(response_text(answer))));
    }
    for (key, read) in client.reads().take(keys::LETTERS as usize) {
        let text = format!("{}: {}", keys::name(key), context_text(&read.context));
        fields.push(field(fields::HAS_READ.key, FieldValue::Data(text)));
    }
    NodeDisplay::plain(roles::CLIENT.view, fields, client.open().map(|_| Timer::Deadline))
}

/// A replica's keys with their siblings.
pub(super) fn stored(world: &World<Clocks>, node: NodeId) -> Stored {
    let Node::Replica(replica) = world.core(node) else { return Stored::default() };
    replica.objects().map(|(key, object)| Item::new(key, object.iter().map(|(_, value)| int(*value)))).collect()
}

/// How a message is shown.
pub(super) fn describe(message: &Message) -> Description {
    let mut described = Description::default();
    let mut add = |key, value| described.fields.push(field(key, value));
    let data = FieldValue::Data;
    match message {
        Message::Command(act) => add(fields::STAMP.key, data(act_text(act))),
        Message::Event { n, stamp, .. } => {
            add("clock.field.event", int(*n));
            add_stamp(stamp, &mut add);
        }
        Message::Join { actor, stamp } => {
            add("clock.field.name", data(actor.to_string()));
            add_stamp(stamp, &mut add);
        }
        Message::Share { to, from, stamp, .. } | Message::Leave { to, from, stamp, .. } => {
            add("clock.field.name", data(format!("{from} > {to}")));
            add_stamp(stamp, &mut add);
        }
        Message::Broadcast(message) => {
            add("clock.field.origin", FieldValue::Node(Some(NodeId(message.origin as u16))));
            add("clock.field.value", int(message.value));
            let after: Vec<String> = message.after.iter().map(u64::to_string).collect();
            add("clock.field.needs", data(format!("({})", after.join(", "))));
            add(fields::STAMP.key, data(format!("S{}.{}", message.origin + 1, message.n)));
        }
        Message::Gossip(matrix) => {
            let row = |by: usize| format!("({})", matrix.row(by).iter().map(u64::to_string).collect::<Vec<_>>().join(", "));
            add(fields::MATRIX.key, data((0..matrix.processes()).map(row).collect::<Vec<_>>().join(" ")));
            described.faint = true;
        }
        Message::Get { key, .. } => add(fields::STAMP.key, data(keys::name(*key))),
        Message::Put { key, context, value, .. } => {
            add("clock.field.context", data(context_text(context)));
            add(fields::STAMP.key, data(format!("{} = {value}", keys::name(*key))));
        }
        Message::Values { values, context, .. } => {
            add("clock.field.context", data(context_text(context)));
            add(fields::STAMP.key, data(values_text(values.iter().copied())));
        }
        Message::Stored { .. } => described.answer = Some(true),
        Message::Sync { key, object } => {
            let values = values_text(object.iter().map(|(_, value)| *value));
            add(fields::STAMP.key, data(format!("{} = {values}", keys::name(*key))));
        }
        Message::Commit { seq } => add("clock.field.seq", int(u64::from(*seq))),
        Message::Committed { at_us, .. } => {
            add(fields::STAMP.key, data(ms_text(*at_us)));
            described.answer = Some(true);
        }
        Message::TimeRequest { t1_us } => add("clock.field.t1", data(ms_text(*t1_us))),
        Message::TimeReply { t1_us, t2_us, t3_us } => {
            add("clock.field.t1", data(ms_text(*t1_us)));
            add("clock.field.t2", data(ms_text(*t2_us)));
            add("clock.field.t3", data(ms_text(*t3_us)));
        }
    }
    described
}

fn add_stamp(stamp: &Stamp, add: &mut impl FnMut(&'static str, FieldValue)) {
    // The cluster size is unknown here, so vector entries are labeled with ids.
    let lamport = stamp.lamport.map(|clock| clock.0.to_string());
    let vector = stamp.vector.as_ref().map(|vector| vector.to_string());
    let hybrid = stamp.hybrid.map(|clock| clock.to_string());
    let itc = stamp.itc.as_ref().map(|stamp| stamp.to_string());
    let all = [lamport, vector, hybrid, itc].into_iter().flatten().collect::<Vec<_>>().join("  ");
    add(fields::STAMP.key, FieldValue::Data(all));
}

fn act_text(act: &Act) -> String {
    match act {
        Act::Local => "event".to_owned(),
        Act::Send(node) => format!("send S{}", node.0 + 1),
        Act::Join(node) => format!("join S{}", node.0 + 1),
        Act::Leave(node) => format!("leave S{}", node.0 + 1),
        Act::Broadcast(value) => format!("broadcast {value}"),
    }
}

/// The words for a command to a named process. `ending` is that of the action's key: `.title`, `.you` or empty.
pub(super) fn command_words(operation: &Operation, lang: Lang, ending: &str) -> Option<String> {
    let key = format!("clock.command.{}{ending}", operation.verb);
    let node = format!("S{}", operation.target?.0 + 1);
    words::text(lang, &key).map(|_| words::format(lang, &key, &[("node", &node), ("to", &operation.key)]))
}

/// A request in short.
pub(super) fn request_text(request: &Request) -> String {
    match request.ask {
        Ask::Act(act) => act_text(&act),
        Ask::Get(key) => format!("get {}", keys::name(key)),
        Ask::Put(key, value) => format!("put {} {value}", keys::name(key)),
        Ask::Commit => "commit".to_owned(),
    }
}

/// A response in short.
pub(super) fn response_text(answer: &ClockResponse) -> String {
    match answer {
        ClockResponse::Sent => "sent".to_owned(),
        ClockResponse::Values(values) => values_text(values.iter().copied()),
        ClockResponse::Stored => "stored".to_owned(),
        ClockResponse::Committed(at_us) => format!("committed at {} ms", ms_text(*at_us)),
    }
}
