//! How lock nodes, the resource and clients are shown. A field named `stamp` stands beneath its node, or beside its message, on
//! the stage too.

use crate::Locks;
use crate::checks::LockChecks;
use crate::core::consensus::replica::Replica;
use crate::core::message::{Ask, LockResponse, Message, Request, Timer, Token};
use crate::core::node::LockNode;
use crate::core::resource::Resource;
use crate::core::role::{Holder, Role};
use crate::core::session::{Phase, Session};
use netsplit_base::{LocalTime, NodeId, sorted};
use netsplit_contract::inspect::{Field, FieldKind, FieldValue, Fill, RoleView, field, int};
use netsplit_contract::keys;
use netsplit_contract::stored::{Item, Stored};
use netsplit_contract::system::{Description, NodeDisplay, System};
use netsplit_node::TimerName;
use netsplit_raft::Raft;
use netsplit_replicated::locks::command::{DELAY, Mode};
use netsplit_replicated::locks::table::Waiter;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;
use netsplit_sim::naming::NodeNames;

const NODE: RoleView = RoleView { key: "lock.role.node", letter: 'N', fill: Fill::Outline };
const STORES: RoleView = RoleView { key: "lock.role.locked", letter: 'N', fill: Fill::Half };
const AWAY: RoleView = RoleView { key: "lock.role.away", letter: 'A', fill: Fill::Outline };
const RESOURCE: RoleView = RoleView { key: "lock.role.resource", letter: 'R', fill: Fill::Diamond };
const IDLE: RoleView = RoleView { key: "lock.role.client", letter: ' ', fill: Fill::Outline };
const ASKING: RoleView = RoleView { key: "lock.role.asking", letter: 'A', fill: Fill::Half };
const HOLDER: RoleView = RoleView { key: "lock.role.holder", letter: 'H', fill: Fill::Solid };

/// All roles.
pub(super) const ROLES: &[RoleView] = &[NODE, STORES, AWAY, RESOURCE, IDLE, ASKING, HOLDER];

/// Fields of nodes, see [`SystemInfo::fields`](netsplit_contract::inspect::SystemInfo::fields).
pub(super) const FIELDS: &[(&str, FieldKind)] = &[
    ("lock.field.keys", FieldKind::Int),
    ("lock.field.stored", FieldKind::Data),
    ("lock.field.holder", FieldKind::Node),
    ("lock.field.left", FieldKind::Duration),
    ("lock.field.fence", FieldKind::Int),
    ("lock.field.stamp", FieldKind::Data),
    ("lock.field.accepted", FieldKind::Int),
    ("lock.field.rejected", FieldKind::Int),
    ("lock.field.asks-about", FieldKind::Node),
    ("lock.field.sequencer", FieldKind::Int),
    ("lock.field.greatest-fence", FieldKind::Int),
    ("lock.field.value", FieldKind::Int),
    ("lock.field.writer", FieldKind::Node),
    ("lock.field.held", FieldKind::Data),
    ("lock.field.queue", FieldKind::Data),
    ("lock.field.delayed", FieldKind::Data),
    ("lock.field.queued", FieldKind::Int),
    ("lock.field.leases", FieldKind::Int),
    ("lock.field.lease-of", FieldKind::Node),
    ("lock.field.watches", FieldKind::Int),
    ("lock.field.believes", FieldKind::Bool),
    ("lock.field.locks", FieldKind::Int),
    ("lock.field.asks-for", FieldKind::Data),
    ("lock.field.votes", FieldKind::Nodes),
    ("lock.field.raises", FieldKind::Int),
    ("lock.field.attempts-left", FieldKind::Int),
    ("lock.field.holds", FieldKind::Data),
    ("lock.field.valid-for", FieldKind::Duration),
    ("lock.field.own-fence", FieldKind::Int),
    ("lock.field.extensions", FieldKind::Int),
    ("lock.field.releases", FieldKind::Data),
    ("lock.field.queues-for", FieldKind::Data),
    ("lock.field.waits-for", FieldKind::Data),
    ("lock.field.created", FieldKind::Int),
    ("lock.field.behind", FieldKind::Int),
    ("lock.field.held-for", FieldKind::Duration),
    ("lock.field.blocked-for", FieldKind::Duration),
];

/// `client 1 #3.1`: the first attempt of its operation number 3, from 1.
fn token_text(token: Token, cluster: NodeNames) -> String {
    format!("{} {}", cluster.name(token.client), number_text(token))
}

fn number_text(token: Token) -> String {
    format!("#{}.{}", u64::from(token.op) + 1, token.attempt)
}

/// Milliseconds with one decimal.
fn ms_text(us: u64) -> String {
    format!("{}.{} ms", us / 1_000, us / 100 % 10)
}

/// How a node is shown.
pub(super) fn describe_node(world: &World<Locks>, node: NodeId) -> NodeDisplay {
    let (now, cluster) = (world.local_time(node), world.naming());
    match world.core(node) {
        Role::Node(lock) => describe_lock_node(lock, now, cluster),
        Role::Resource(resource) => describe_resource(resource, cluster),
        Role::Client(_) | Role::Contender(_) => world.core(node).holder().map_or_else(
            || NodeDisplay::plain(IDLE, Vec::new(), None::<Timer>),
            |client| describe_client(client, world.core(node).expired(), now, cluster),
        ),
        Role::Replica(replica) => describe_replica(replica, now, cluster),
    }
}

fn describe_lock_node(node: &LockNode, now: LocalTime, cluster: NodeNames) -> NodeDisplay {
    let stored: Vec<_> = node.keys().filter(|(key, _)| node.entry(*key, now).is_some()).collect();
    let mut fields = vec![field("lock.field.keys", int(stored.len() as u64))];
    for (key, entry) in &stored {
        fields.push(field(
            "lock.field.stored",
            FieldValue::Data(format!("{}: {}", keys::name(*key), token_text(entry.token, cluster))),
        ));
        fields.push(field("lock.field.holder", FieldValue::Node(Some(entry.token.client))));
        fields.push(field("lock.field.left", FieldValue::DurationUs(node.left_us(entry, now))));
    }
    fields.push(field("lock.field.fence", int(node.greatest_fence())));
    if let [(key, entry), ..] = &stored[..] {
        fields.push(field(
            "lock.field.stamp",
            FieldValue::Data(format!("{}: {}", keys::name(*key), cluster.name(entry.token.client))),
        ));
    }
    let role = match (node.is_away(), stored.is_empty()) {
        (true, _) => AWAY,
        (false, true) => NODE,
        (false, false) => STORES,
    };
    NodeDisplay::plain(role, fields, node.is_away().then_some(Timer::Away))
}

fn describe_resource(resource: &Resource, cluster: NodeNames) -> NodeDisplay {
    let mut fields =
        vec![field("lock.field.accepted", int(resource.accepted())), field("lock.field.rejected", int(resource.rejected()))];
    for check in resource.checks() {
        fields.push(field("lock.field.asks-about", FieldValue::Node(Some(check.write.token.client))));
        fields.push(field("lock.field.sequencer", int(check.shown.generation)));
    }
    let mut texts = Vec::new();
    for write in resource.last() {
        fields.push(field("lock.field.greatest-fence", int(resource.fence(write.key))));
        fields.push(field("lock.field.value", int(write.value)));
        fields.push(field("lock.field.writer", FieldValue::Node(Some(write.token.client))));
        texts.push(format!("{} = {} ({})", keys::name(write.key), write.value, cluster.name(write.token.client)));
    }
    if !texts.is_empty() {
        fields.push(field("lock.field.stamp", FieldValue::Data(texts.join(", "))));
    }
    NodeDisplay::plain(RESOURCE, fields, None::<Timer>)
}

/// Raft's server, and its locks.
fn describe_replica(replica: &Replica, now: LocalTime, cluster: NodeNames) -> NodeDisplay {
    let mut display = netsplit_raft::show::describe_server(replica.raft(), None);
    let main = if replica.raft().is_leader() { Timer::Heartbeat } else { Timer::Election };
    display.main_timer = Some(main.index());
    let Some(table) = replica.table() else { return display };
    let fields = &mut display.fields;
    let mut holders = Vec::new();
    let mut queued = 0;
    for name in table.names() {
        let text = |waiter: &Waiter| {
            let mark = if waiter.mode == Mode::Shared { " shared" } else { "" };
            format!("{} {}{mark}", cluster.name(waiter.lease.client), waiter.created)
        };
        let (queue, held) = (table.queue(name), table.holders(name));
        queued += queue.len();
        let list = |waiters: &[Waiter]| waiters.iter().map(text).collect::<Vec<_>>().join(", ");
        fields.push(field("lock.field.held", FieldValue::Data(format!("{}: {}", keys::name(name), list(&queue[..held])))));
        if held < queue.len() {
            let waiting = &queue[held..];
            // Show only the first entries of a long queue.
            let (few, more) = waiting.split_at(waiting.len().min(5));
            let more = if more.is_empty() { String::new() } else { format!(", +{}", more.len()) };
            fields.push(field("lock.field.queue", FieldValue::Data(format!("{}{more}", list(few)))));
        }
        if table.delayed(name).is_some() {
            fields.push(field("lock.field.delayed", FieldValue::Data(keys::name(name))));
        }
        let names = queue[..held].iter().map(|waiter| cluster.name(waiter.lease.client)).collect::<Vec<_>>();
        if !names.is_empty() {
            holders.push(format!("{}: {}", keys::name(name), names.join(", ")));
        }
    }
    fields.push(field("lock.field.queued", int(queued as u64)));
    let leases: Vec<_> = table.leases().map(|(lease, _)| lease).collect();
    fields.push(field("lock.field.leases", int(leases.len() as u64)));
    for lease in leases.into_iter().take(5) {
        if let Some(left_us) = replica.left_us(lease, now) {
            fields.push(field("lock.field.lease-of", FieldValue::Node(Some(lease.client))));
            fields.push(field("lock.field.left", FieldValue::DurationUs(left_us)));
        }
    }
    fields.push(field("lock.field.watches", int(replica.watches().len() as u64)));
    if !holders.is_empty() {
        fields.push(field("lock.field.stamp", FieldValue::Data(holders.join(", "))));
    }
    display
}

fn describe_client(client: Holder<'_>, expired: &[Session], now: LocalTime, cluster: NodeNames) -> NodeDisplay {
    let believes = |session: &Session| session.believes(now.monotonic_us);
    let held: Vec<&Session> = client.sessions.iter().filter(|session| believes(session)).collect();
    let works_on = expired.iter().any(|session| session.work_until_us.is_some());
    let mut fields = vec![
        field("lock.field.believes", FieldValue::Bool(works_on || !held.is_empty())),
        field("lock.field.locks", int(held.len() as u64)),
    ];
    for session in client.sessions {
        let text = format!("{}: {}", keys::name(session.key), token_text(session.token, cluster));
        match &session.phase {
            Phase::Asking(round) => {
                fields.push(field("lock.field.asks-for", FieldValue::Data(text)));
                fields.push(field("lock.field.votes", FieldValue::Nodes(round.yes.clone())));
            }
            Phase::Raising(_) => fields.push(field("lock.field.raises", int(session.fence))),
            Phase::Backoff => fields.push(field("lock.field.attempts-left", int(session.attempts.into()))),
            Phase::Held => {
                fields.push(field("lock.field.holds", FieldValue::Data(text)));
                fields.push(field("lock.field.valid-for", FieldValue::DurationUs(session.valid_for_us(now.monotonic_us))));
                fields.push(field("lock.field.own-fence", int(session.fence)));
                fields.push(field("lock.field.extensions", int(session.extensions.into())));
            }
            Phase::Releasing(_) | Phase::Leaving => fields.push(field("lock.field.releases", FieldValue::Data(text))),
            Phase::Queueing => fields.push(field("lock.field.queues-for", FieldValue::Data(keys::name(session.key)))),
            Phase::Waiting => {
                fields.push(field("lock.field.waits-for", FieldValue::Data(keys::name(session.key))));
                let place = session.place.as_ref();
                fields.push(field("lock.field.created", int(place.map_or(0, |place| place.created))));
                if let Some(before) = place.and_then(|place| place.before).filter(|before| *before != DELAY) {
                    fields.push(field("lock.field.behind", int(before)));
                }
            }
        }
    }
    if let [session, ..] = held[..] {
        let left_us = session.valid_for_us(now.monotonic_us);
        let left = if left_us < 1_000_000 {
            format!("{} ms", left_us / 1_000)
        } else {
            format!("{}.{} s", left_us / 1_000_000, left_us / 100_000 % 10)
        };
        fields.push(field("lock.field.stamp", FieldValue::Data(format!("{}: {left}", keys::name(session.key)))));
    }
    let backoff = client.sessions.iter().any(|session| session.phase == Phase::Backoff);
    let (role, timer) = match (held.is_empty(), client.sessions.is_empty()) {
        (false, _) => (HOLDER, Some(Timer::Validity)),
        (true, _) if works_on => (HOLDER, Some(Timer::Work)),
        (true, false) => (ASKING, Some(if backoff { Timer::Retry } else { Timer::Reply })),
        (true, true) => (IDLE, None),
    };
    NodeDisplay::plain(role, fields, timer)
}

/// The length of a client's latest hold and, while the client is down, the time by which its lease has outlasted that hold.
pub(super) fn latest_hold(world: &World<Locks>, checks: &LockChecks, client: NodeId) -> Vec<Field> {
    let Some(hold) = checks.leases().beliefs().filter(|belief| belief.token.client == client).last() else { return Vec::new() };
    let mut fields = vec![field("lock.field.held-for", FieldValue::DurationUs(hold.until_us.saturating_sub(hold.from_us)))];
    if matches!(world.process(client), Process::Crashed) {
        let mut grants = checks.history.service.grants.all();
        grants.retain(|grant| grant.token == hold.token);
        sorted::sort_by_key(&mut grants, |grant| grant.until_us);
        // A Redlock lease ends when only a minority of its keys is left.
        let minority = if checks.raft().is_some() { 0 } else { usize::from(world.plan().cluster.servers - 1) / 2 };
        if let Some(lease) = grants.iter().nth_back(minority) {
            let blocked_us = lease.until_us.min(world.kernel().now_us()).saturating_sub(hold.until_us);
            fields.push(field("lock.field.blocked-for", FieldValue::DurationUs(blocked_us)));
        }
    }
    fields
}

/// The holder of each lock, or the resource's values with their fencing tokens.
pub(super) fn stored(world: &World<Locks>, node: NodeId) -> Stored {
    let held = |key: u32, client: NodeId| Item::new(key, [FieldValue::Node(Some(client))]);
    let mut items = Vec::new();
    match world.core(node) {
        Role::Node(lock) => {
            let expired = |key| lock.entry(key, world.local_time(node)).is_none();
            items.extend(lock.keys().map(|(key, entry)| held(key, entry.token.client).with_deleted(expired(key))));
        }
        Role::Resource(resource) => {
            for write in resource.last() {
                let token = resource.fence(write.key);
                items.push(Item::new(write.key, [int(write.value)]));
                items.extend((token > 0).then(|| Item::number("lock.stored.token", token)));
            }
        }
        Role::Replica(replica) => {
            let Some(table) = replica.table() else { return Stored::default() };
            for name in table.names() {
                let (queue, holders) = (table.queue(name), table.holders(name));
                items.extend(queue[..holders].iter().map(|holder| held(name, holder.lease.client)));
                items
                    .extend((holders < queue.len()).then(|| Item::number("lock.stored.waiting", (queue.len() - holders) as u64)));
            }
        }
        Role::Client(_) | Role::Contender(_) => {}
    }
    items.into_iter().collect()
}

/// How a message is shown.
pub(super) fn describe(message: &Message) -> Description {
    let mut described = Description::default();
    let mut add = |key, value| described.fields.push(field(key, value));
    let token = |token: &Token| FieldValue::Data(number_text(*token));
    match message {
        Message::Set { key, token: t, ttl_us, .. } | Message::Extend { key, token: t, ttl_us, .. } => {
            add("lock.field.key", FieldValue::Data(keys::name(*key)));
            add("lock.field.token", token(t));
            add("lock.field.ttl", FieldValue::DurationUs(*ttl_us));
        }
        Message::SetReply { token: t, ok, fence, .. } => {
            add("lock.field.token", token(t));
            add("lock.field.fence", int(*fence));
            described.answer = Some(*ok);
        }
        Message::Raise { token: t, fence, .. } => {
            add("lock.field.token", token(t));
            add("lock.field.fence", int(*fence));
        }
        Message::RaiseReply { token: t, ok, .. } | Message::ExtendReply { token: t, ok, .. } => {
            add("lock.field.token", token(t));
            described.answer = Some(*ok);
        }
        Message::Delete { key, token: t } => {
            add("lock.field.key", FieldValue::Data(keys::name(*key)));
            add("lock.field.token", token(t));
        }
        Message::DeleteReply { token: t, .. } => {
            add("lock.field.token", token(t));
            described.faint = true;
        }
        Message::Write { key, fence, value, shown, .. } => {
            match shown {
                Some(shown) => add("lock.field.sequencer", int(shown.generation)),
                None => add("lock.field.fence", int(*fence)),
            }
            add("lock.field.stamp", FieldValue::Data(format!("{} = {value}", keys::name(*key))));
        }
        Message::WriteReply { ok, .. } => described.answer = Some(*ok),
        Message::Raft(message) => return Raft::describe(message),
        Message::Watch(watch) => {
            add("lock.field.key", FieldValue::Data(keys::name(watch.name)));
            add("lock.field.behind", int(watch.watched));
        }
        Message::Gone { watched, .. } => add("lock.field.gone", int(*watched)),
    }
    described
}

/// A request in short.
pub(super) fn request_text(request: &Request) -> String {
    let key = keys::name(request.key);
    let owner = if request.owner == 1 { String::new() } else { format!(" {}", request.owner) };
    match request.ask {
        Ask::Acquire if request.mode == Mode::Shared => format!("share {key}{owner}"),
        Ask::Use { work_us, .. } if request.mode == Mode::Shared => format!("read {key} {}{owner}", work_us / 1_000),
        Ask::Acquire => format!("acquire {key}{owner}"),
        Ask::Release => format!("release {key}{owner}"),
        Ask::Extend => format!("extend {key}{owner}"),
        Ask::Write(value) => format!("write {key} {value}{owner}"),
        Ask::Use { work_us, value } => format!("use {key} {} {value}{owner}", work_us / 1_000),
    }
}

/// A response in short.
pub(super) fn response_text(answer: &LockResponse) -> String {
    match answer {
        LockResponse::Acquired { fence, for_us } => format!("held for {}, fencing token {fence}", ms_text(*for_us)),
        LockResponse::Released => "released".to_owned(),
        LockResponse::Extended(for_us) => format!("held for {}", ms_text(*for_us)),
        LockResponse::Written => "written".to_owned(),
    }
}
