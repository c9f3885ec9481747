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
use crate::{fields, roles};
use netsplit_base::{LocalTime, NodeId, sorted};
use netsplit_contract::inspect::{Field, FieldValue, field, int};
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
            || NodeDisplay::plain(roles::CLIENT.view, Vec::new(), None::<Timer>),
            |client| describe_client(client, world.core(node).expired(), now, cluster),
        ),
        Role::Replica(replica) => describe_replica(replica, now, cluster),
    }
}

fn describe_lock_node(node: &LockNode, now: LocalTime, cluster: NodeNames) -> NodeDisplay {
    let stored: Vec<_> = node.keys().filter(|(key, _)| node.entry(*key, now).is_some()).collect();
    let mut fields = vec![field(fields::KEYS.key, int(stored.len() as u64))];
    for (key, entry) in &stored {
        fields.push(field(
            fields::STORED.key,
            FieldValue::Data(format!("{}: {}", keys::name(*key), token_text(entry.token, cluster))),
        ));
        fields.push(field(fields::HOLDER.key, FieldValue::Node(Some(entry.token.client))));
        fields.push(field(fields::LEFT.key, FieldValue::DurationUs(node.left_us(entry, now))));
    }
    fields.push(field(fields::FENCE.key, int(node.greatest_fence())));
    if let [(key, entry), ..] = &stored[..] {
        fields.push(field(
            fields::STAMP.key,
            FieldValue::Data(format!("{}: {}", keys::name(*key), cluster.name(entry.token.client))),
        ));
    }
    let role = match (node.is_away(), stored.is_empty()) {
        (true, _) => roles::AWAY.view,
        (false, true) => roles::NODE.view,
        (false, false) => roles::LOCKED.view,
    };
    NodeDisplay::plain(role, fields, node.is_away().then_some(Timer::Away))
}

fn describe_resource(resource: &Resource, cluster: NodeNames) -> NodeDisplay {
    let mut fields =
        vec![field(fields::ACCEPTED.key, int(resource.accepted())), field(fields::REJECTED.key, int(resource.rejected()))];
    for check in resource.checks() {
        fields.push(field(fields::ASKS_ABOUT.key, FieldValue::Node(Some(check.write.token.client))));
        fields.push(field(fields::SEQUENCER.key, int(check.shown.generation)));
    }
    let mut texts = Vec::new();
    for write in resource.last() {
        fields.push(field(fields::GREATEST_FENCE.key, int(resource.fence(write.key))));
        fields.push(field(fields::VALUE.key, int(write.value)));
        fields.push(field(fields::WRITER.key, FieldValue::Node(Some(write.token.client))));
        texts.push(format!("{} = {} ({})", keys::name(write.key), write.value, cluster.name(write.token.client)));
    }
    if !texts.is_empty() {
        fields.push(field(fields::STAMP.key, FieldValue::Data(texts.join(", "))));
    }
    NodeDisplay::plain(roles::RESOURCE.view, fields, None::<Timer>)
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
        fields.push(field(fields::HELD.key, FieldValue::Data(format!("{}: {}", keys::name(name), list(&queue[..held])))));
        if held < queue.len() {
            let waiting = &queue[held..];
            // Show only the first entries of a long queue.
            let (few, more) = waiting.split_at(waiting.len().min(5));
            let more = if more.is_empty() { String::new() } else { format!(", +{}", more.len()) };
            fields.push(field(fields::QUEUE.key, FieldValue::Data(format!("{}{more}", list(few)))));
        }
        if table.delayed(name).is_some() {
            fields.push(field(fields::DELAYED.key, FieldValue::Data(keys::name(name))));
        }
        let names = queue[..held].iter().map(|waiter| cluster.name(waiter.lease.client)).collect::<Vec<_>>();
        if !names.is_empty() {
            holders.push(format!("{}: {}", keys::name(name), names.join(", ")));
        }
    }
    fields.push(field(fields::QUEUED.key, int(queued as u64)));
    let leases: Vec<_> = table.leases().map(|(lease, _)| lease).collect();
    fields.push(field(fields::LEASES.key, int(leases.len() as u64)));
    for lease in leases.into_iter().take(5) {
        if let Some(left_us) = replica.left_us(lease, now) {
            fields.push(field(fields::LEASE_OF.key, FieldValue::Node(Some(lease.client))));
            fields.push(field(fields::LEFT.key, FieldValue::DurationUs(left_us)));
        }
    }
    fields.push(field(fields::WATCHES.key, int(replica.watches().len() as u64)));
    if !holders.is_empty() {
        fields.push(field(fields::STAMP.key, FieldValue::Data(holders.join(", "))));
    }
    display
}

fn describe_client(client: Holder<'_>, expired: &[Session], now: LocalTime, cluster: NodeNames) -> NodeDisplay {
    let believes = |session: &Session| session.believes(now.monotonic_us);
    let held: Vec<&Session> = client.sessions.iter().filter(|session| believes(session)).collect();
    let works_on = expired.iter().any(|session| session.work_until_us.is_some());
    let mut fields = vec![
        field(fields::BELIEVES.key, FieldValue::Bool(works_on || !held.is_empty())),
        field(fields::LOCKS.key, int(held.len() as u64)),
    ];
    for session in client.sessions {
        let text = format!("{}: {}", keys::name(session.key), token_text(session.token, cluster));
        match &session.phase {
            Phase::Asking(round) => {
                fields.push(field(fields::ASKS_FOR.key, FieldValue::Data(text)));
                fields.push(field(fields::VOTES.key, FieldValue::Nodes(round.yes.clone())));
            }
            Phase::Raising(_) => fields.push(field(fields::RAISES.key, int(session.fence))),
            Phase::Backoff => fields.push(field(fields::ATTEMPTS_LEFT.key, int(session.attempts.into()))),
            Phase::Held => {
                fields.push(field(fields::HOLDS.key, FieldValue::Data(text)));
                fields.push(field(fields::VALID_FOR.key, FieldValue::DurationUs(session.valid_for_us(now.monotonic_us))));
                fields.push(field(fields::OWN_FENCE.key, int(session.fence)));
                fields.push(field(fields::EXTENSIONS.key, int(session.extensions.into())));
            }
            Phase::Releasing(_) | Phase::Leaving => fields.push(field(fields::RELEASES.key, FieldValue::Data(text))),
            Phase::Queueing => fields.push(field(fields::QUEUES_FOR.key, FieldValue::Data(keys::name(session.key)))),
            Phase::Waiting => {
                fields.push(field(fields::WAITS_FOR.key, FieldValue::Data(keys::name(session.key))));
                let place = session.place.as_ref();
                fields.push(field(fields::CREATED.key, int(place.map_or(0, |place| place.created))));
                if let Some(before) = place.and_then(|place| place.before).filter(|before| *before != DELAY) {
                    fields.push(field(fields::BEHIND.key, int(before)));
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
        fields.push(field(fields::STAMP.key, FieldValue::Data(format!("{}: {left}", keys::name(session.key)))));
    }
    let backoff = client.sessions.iter().any(|session| session.phase == Phase::Backoff);
    let (role, timer) = match (held.is_empty(), client.sessions.is_empty()) {
        (false, _) => (roles::HOLDER.view, Some(Timer::Validity)),
        (true, _) if works_on => (roles::HOLDER.view, Some(Timer::Work)),
        (true, false) => (roles::ASKING.view, Some(if backoff { Timer::Retry } else { Timer::Reply })),
        (true, true) => (roles::CLIENT.view, None),
    };
    NodeDisplay::plain(role, fields, timer)
}

/// The length of a client's latest hold and, while the client is down, the time by which its lease has outlasted that hold.
pub(super) fn latest_hold(world: &World<Locks>, checks: &LockChecks, client: NodeId) -> Vec<Field> {
    let Some(hold) = checks.leases().beliefs().filter(|belief| belief.token.client == client).last() else { return Vec::new() };
    let mut fields = vec![field(fields::HELD_FOR.key, FieldValue::DurationUs(hold.until_us.saturating_sub(hold.from_us)))];
    if matches!(world.process(client), Process::Crashed) {
        let mut grants = checks.history.service.grants.all();
        grants.retain(|grant| grant.token == hold.token);
        sorted::sort_by_key(&mut grants, |grant| grant.until_us);
        // A Redlock lease ends when only a minority of its keys is left.
        let minority = if checks.raft().is_some() { 0 } else { usize::from(world.plan().cluster.servers - 1) / 2 };
        if let Some(lease) = grants.iter().nth_back(minority) {
            let blocked_us = lease.until_us.min(world.kernel().now_us()).saturating_sub(hold.until_us);
            fields.push(field(fields::BLOCKED_FOR.key, FieldValue::DurationUs(blocked_us)));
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
            add(fields::FENCE.key, int(*fence));
            described.answer = Some(*ok);
        }
        Message::Raise { token: t, fence, .. } => {
            add("lock.field.token", token(t));
            add(fields::FENCE.key, int(*fence));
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
                Some(shown) => add(fields::SEQUENCER.key, int(shown.generation)),
                None => add(fields::FENCE.key, int(*fence)),
            }
            add(fields::STAMP.key, FieldValue::Data(format!("{} = {value}", keys::name(*key))));
        }
        Message::WriteReply { ok, .. } => described.answer = Some(*ok),
        Message::Raft(message) => return Raft::describe(message),
        Message::Watch(watch) => {
            add("lock.field.key", FieldValue::Data(keys::name(watch.name)));
            add(fields::BEHIND.key, int(watch.watched));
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
