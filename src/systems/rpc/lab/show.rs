//! How servers and clients are shown. A field named `stamp` stands beneath its node, or beside its message, on the stage too.

use crate::Calls;
use crate::checks::RpcChecks;
use crate::core::breaker::State;
use crate::core::call::Phase;
use crate::core::client::Client;
use crate::core::message::{Ask, Balance, Message, ReplyBody, Request, Timer};
use crate::core::queue::FOR_EVER;
use crate::core::relay::Relay;
use crate::core::role::Role;
use crate::core::rules::Refusal;
use crate::core::server::Server;
use netsplit_base::{LocalTime, NodeId};
use netsplit_contract::inspect::{Field, FieldKind, FieldValue, Fill, RoleView, field, int};
use netsplit_contract::keys;
use netsplit_contract::stored::{Item, Stored};
use netsplit_contract::system::{Description, NodeDisplay};
use netsplit_sim::World;
use netsplit_sim::naming::NodeNames;

const IDLE: RoleView = RoleView { key: "rpc.role.idle", letter: 'S', fill: Fill::Outline };
const WORKING: RoleView = RoleView { key: "rpc.role.working", letter: 'W', fill: Fill::Half };
const FULL: RoleView = RoleView { key: "rpc.role.full", letter: '!', fill: Fill::Solid };
const RELAY: RoleView = RoleView { key: "rpc.role.relay", letter: 'R', fill: Fill::Outline };
const PASSING_ON: RoleView = RoleView { key: "rpc.role.passing-on", letter: 'R', fill: Fill::Half };
const CLIENT: RoleView = RoleView { key: "rpc.role.client", letter: ' ', fill: Fill::Outline };
const WAITING: RoleView = RoleView { key: "rpc.role.waiting", letter: 'W', fill: Fill::Half };
const BACKING_OFF: RoleView = RoleView { key: "rpc.role.backing-off", letter: 'B', fill: Fill::Half };

/// All roles.
pub(super) const ROLES: &[RoleView] = &[IDLE, WORKING, FULL, RELAY, PASSING_ON, CLIENT, WAITING, BACKING_OFF];

/// Fields of nodes, see [`SystemInfo::fields`](netsplit_contract::inspect::SystemInfo::fields).
pub(super) const FIELDS: &[(&str, FieldKind)] = &[
    ("rpc.field.queue", FieldKind::Int),
    ("rpc.field.oldest-waits", FieldKind::Duration),
    ("rpc.field.works-for", FieldKind::Node),
    ("rpc.field.waited-for", FieldKind::Duration),
    ("rpc.field.arrived", FieldKind::Int),
    ("rpc.field.worked", FieldKind::Int),
    ("rpc.field.charges", FieldKind::Int),
    ("rpc.field.recognised", FieldKind::Int),
    ("rpc.field.dropped", FieldKind::Int),
    ("rpc.field.turned-away", FieldKind::Int),
    ("rpc.field.known", FieldKind::Int),
    ("rpc.field.recovered-after", FieldKind::Duration),
    ("rpc.field.failed", FieldKind::Int),
    ("rpc.field.updates", FieldKind::Int),
    ("rpc.field.changed", FieldKind::Int),
    ("rpc.field.set-aside", FieldKind::Int),
    ("rpc.field.dead-letter", FieldKind::Data),
    ("rpc.field.value", FieldKind::Int),
    ("rpc.field.stamp", FieldKind::Data),
    ("rpc.field.open", FieldKind::Int),
    ("rpc.field.attempts", FieldKind::Int),
    ("rpc.field.ok", FieldKind::Int),
    ("rpc.field.given-up", FieldKind::Int),
    ("rpc.field.timeouts", FieldKind::Int),
    ("rpc.field.tokens", FieldKind::Int),
    ("rpc.field.hedges", FieldKind::Int),
    ("rpc.field.joined", FieldKind::Int),
    ("rpc.field.breaker", FieldKind::Word(BREAKER)),
    ("rpc.field.tries-again-in", FieldKind::Duration),
    ("rpc.field.kept-back", FieldKind::Int),
    ("rpc.field.rate", FieldKind::Int),
    ("rpc.field.median", FieldKind::Duration),
    ("rpc.field.p95", FieldKind::Duration),
    ("rpc.field.p99", FieldKind::Duration),
    ("rpc.field.call", FieldKind::Data),
    ("rpc.field.attempt", FieldKind::Int),
    ("rpc.field.waits-for", FieldKind::Duration),
    ("rpc.field.retries-in", FieldKind::Duration),
    ("rpc.field.held", FieldKind::Bool),
    ("rpc.field.waits-with", FieldKind::Int),
    ("rpc.field.deadline-in", FieldKind::Duration),
];
/// Text keys of the circuit breaker's states.
const BREAKER: &[&str] = &["rpc.breaker.closed", "rpc.breaker.open", "rpc.breaker.half-open"];

/// How a node is shown.
pub(super) fn describe_node(world: &World<Calls>, node: NodeId) -> NodeDisplay {
    let (now, cluster) = (world.local_time(node), world.naming());
    match world.core(node) {
        Role::Server(server) => describe_server(server, now, cluster),
        Role::Relay(relay) => describe_relay(relay, now),
        Role::Client(client) => describe_client(client, now),
    }
}

/// The field that only the checkers know: how long the last tier took to recover.
pub(super) fn checked(checks: &RpcChecks, node: NodeId) -> Vec<Field> {
    let after_us = (node == checks.config().worker()).then(|| checks.recovered_after_us()).flatten();
    after_us.map(|us| field("rpc.field.recovered-after", FieldValue::DurationUs(us))).into_iter().collect()
}

fn describe_server(server: &Server, now: LocalTime, cluster: NodeNames) -> NodeDisplay {
    let counts = server.counts();
    let waiting = server.queue().len();
    let mut fields = vec![field("rpc.field.queue", int(waiting as u64))];
    if let Some(oldest) = server.queue().iter().next() {
        let waited_us = now.monotonic_us.saturating_sub(oldest.arrived_us);
        fields.push(field("rpc.field.oldest-waits", FieldValue::DurationUs(waited_us)));
    }
    if let Some(job) = server.working() {
        fields.push(field("rpc.field.works-for", FieldValue::Node(Some(job.from))));
        if job.until_us != FOR_EVER {
            fields.push(field("rpc.field.waited-for", FieldValue::DurationUs(job.until_us.saturating_sub(now.monotonic_us))));
        }
    }
    fields.extend([
        field("rpc.field.arrived", int(counts.arrived)),
        field("rpc.field.worked", int(counts.worked)),
        field("rpc.field.charges", int(counts.charges)),
        field("rpc.field.recognised", int(counts.recognised)),
        field("rpc.field.dropped", int(counts.dropped)),
        field("rpc.field.turned-away", int(counts.turned_away)),
        field("rpc.field.known", int(server.dedup().len() as u64)),
    ]);
    if counts.failed > 0 {
        fields.push(field("rpc.field.failed", int(counts.failed)));
    }
    if counts.updates > 0 {
        fields.push(field("rpc.field.updates", int(counts.updates)));
        fields.push(field("rpc.field.changed", int(counts.changed)));
    }
    if !server.dead_letters().is_empty() {
        fields.push(field("rpc.field.set-aside", int(server.dead_letters().len() as u64)));
    }
    for letter in server.dead_letters().iter().take(4) {
        let (id, name) = (letter.attempt.id, cluster.name(letter.attempt.id.client));
        let text = format!("{name} #{}: {}, {}x", u64::from(id.seq) + 1, ask_text(&letter.attempt.ask), letter.deliveries);
        fields.push(field("rpc.field.dead-letter", FieldValue::Data(text)));
    }
    let mut texts = Vec::new();
    for (account, balance) in server.balances().take(3) {
        fields.push(field("rpc.field.value", int(balance)));
        texts.push(format!("{} = {balance}", keys::name(account)));
    }
    if let Some(job) = server.working() {
        texts.push(format!("{} #{}", cluster.name(job.from), u64::from(job.attempt.id.seq) + 1));
    }
    if waiting > 0 {
        texts.push(format!("+{waiting}"));
    }
    if !texts.is_empty() {
        fields.push(field("rpc.field.stamp", FieldValue::Data(texts.join(", "))));
    }
    let role = match (server.working().is_some(), waiting >= server.config().capacity as usize) {
        (_, true) => FULL,
        (true, false) => WORKING,
        (false, false) => IDLE,
    };
    NodeDisplay::plain(role, fields, server.working().map(|_| Timer::Work))
}

fn describe_relay(relay: &Relay, now: LocalTime) -> NodeDisplay {
    let mut display = describe_client(relay.client(), now);
    display.role = if relay.waiting() == 0 { RELAY } else { PASSING_ON };
    display.fields.insert(0, field("rpc.field.arrived", int(relay.arrived())));
    display
}

fn describe_client(client: &Client, now: LocalTime) -> NodeDisplay {
    let counts = client.counts();
    let mut fields = vec![
        field("rpc.field.open", int(client.calls().len() as u64)),
        field("rpc.field.attempts", int(counts.attempts)),
        field("rpc.field.ok", int(counts.ok)),
        field("rpc.field.given-up", int(counts.given_up)),
        field("rpc.field.timeouts", int(counts.timeouts)),
    ];
    if client.config().budget.capacity > 0 {
        fields.push(field("rpc.field.tokens", int(client.bucket().tokens() / 1_000)));
    }
    fields.extend(extras(client, now));
    for (seq, call) in client.calls().take(4) {
        let text = format!("#{} {}", u64::from(seq) + 1, request_text(&call.request));
        fields.push(field("rpc.field.call", FieldValue::Data(text)));
        fields.push(field("rpc.field.attempt", int(call.made.into())));
        let left = |until_us: u64| FieldValue::DurationUs(until_us.saturating_sub(now.monotonic_us));
        fields.push(match call.phase {
            Phase::Waits(until_us) => field("rpc.field.waits-for", left(until_us)),
            Phase::Backoff(until_us) => field("rpc.field.retries-in", left(until_us)),
            Phase::Held => field("rpc.field.held", FieldValue::Bool(true)),
            Phase::Joined(leader) => field("rpc.field.waits-with", int(u64::from(leader) + 1)),
        });
        let left_us = client.ends_us(call).saturating_sub(now.monotonic_us);
        fields.push(field("rpc.field.deadline-in", FieldValue::DurationUs(left_us)));
    }
    let waits = client.calls().any(|(_, call)| matches!(call.phase, Phase::Waits(_) | Phase::Joined(_)));
    if let Some((seq, call)) = client.calls().next() {
        let others = client.calls().len() - 1;
        let more = if others > 0 { format!(" +{others}") } else { String::new() };
        fields.push(field("rpc.field.stamp", FieldValue::Data(format!("#{}.{}{more}", u64::from(seq) + 1, call.made))));
    }
    let (role, timer) = match (client.calls().len(), waits) {
        (0, _) => (CLIENT, None),
        (_, true) => (WAITING, Some(Timer::Reply)),
        (_, false) => (BACKING_OFF, Some(Timer::Retry)),
    };
    NodeDisplay::plain(role, fields, timer)
}

/// Extra fields for clients with hedging, a breaker, request collapsing or a rate limit.
fn extras(client: &Client, now: LocalTime) -> Vec<Field> {
    let (config, counts) = (client.config(), client.counts());
    let mut fields = Vec::new();
    if config.hedge.exists() {
        fields.push(field("rpc.field.hedges", int(counts.hedges)));
    }
    if config.collapses {
        fields.push(field("rpc.field.joined", int(counts.joined)));
    }
    if client.breaker().exists() {
        let (word, rest_us) = match client.breaker().state() {
            State::Closed => ("rpc.breaker.closed", None),
            State::Open(until_us) => ("rpc.breaker.open", Some(until_us.saturating_sub(now.monotonic_us))),
            State::HalfOpen { .. } => ("rpc.breaker.half-open", None),
        };
        fields.push(field("rpc.field.breaker", FieldValue::Word(word)));
        fields.extend(rest_us.map(|rest_us| field("rpc.field.tries-again-in", FieldValue::DurationUs(rest_us))));
        fields.push(field("rpc.field.kept-back", int(counts.kept_back)));
    }
    if let Some(rate) = client.rate() {
        fields.push(field("rpc.field.rate", int(rate / 1_000_000)));
    }
    for (key, percent) in [("rpc.field.median", 50), ("rpc.field.p95", 95), ("rpc.field.p99", 99)] {
        let time_us = client.latencies().percentile_us(percent);
        fields.extend(time_us.map(|time_us| field(key, FieldValue::DurationUs(time_us))));
    }
    fields
}

/// A server's queue, its balances, and the charge that it is working on.
pub(super) fn stored(world: &World<Calls>, node: NodeId) -> Stored {
    let Role::Server(server) = world.core(node) else { return Stored::default() };
    let queue = Item::number("rpc.stored.queue", server.queue().len() as u64);
    let balances = server.balances().map(|(account, balance)| Item::new(account, [int(balance)]));
    let charge = server.working().and_then(|job| match job.attempt.ask {
        Ask::Charge { account, amount } => Some(Item::new(account, [FieldValue::Data(format!("+{amount}"))])),
        _ => None,
    });
    [queue].into_iter().chain(balances).chain(charge.map(|item| item.with_pending(true))).collect()
}

/// How a message is shown.
pub(super) fn describe(message: &Message) -> Description {
    let mut described = Description::default();
    let mut add = |key, value| described.fields.push(field(key, value));
    let number = |seq: u32, attempt: u32| format!("#{}.{attempt}", u64::from(seq) + 1);
    match message {
        Message::Call(attempt) => {
            add("rpc.field.call", FieldValue::Data(ask_text(&attempt.ask)));
            add("rpc.field.work", FieldValue::DurationUs(attempt.work_us));
            add("rpc.field.waited-for", FieldValue::DurationUs(attempt.left_us));
            add("rpc.field.deadline-in", FieldValue::DurationUs(attempt.call_left_us));
            add("rpc.field.has-key", FieldValue::Bool(attempt.key.is_some()));
            add("rpc.field.stamp", FieldValue::Data(number(attempt.id.seq, attempt.attempt)));
        }
        Message::Reply { id, attempt, says } => {
            described.answer = Some(matches!(says, ReplyBody::Done { .. } | ReplyBody::Seen(_)));
            let text = number(id.seq, *attempt);
            match says {
                ReplyBody::Done { value, again } => {
                    add("rpc.field.value", int(*value));
                    add("rpc.field.again", FieldValue::Bool(*again));
                    add("rpc.field.stamp", FieldValue::Data(format!("{text} = {value}")));
                }
                ReplyBody::Seen(value) => {
                    add("rpc.field.value", int(*value));
                    add("rpc.field.stamp", FieldValue::Data(format!("{text} = {value}?")));
                }
                ReplyBody::Later(after_us) => {
                    add("rpc.field.refused", FieldValue::Word("rpc.refusal.overloaded"));
                    add("rpc.field.asks-again-after", FieldValue::DurationUs(*after_us));
                    add("rpc.field.stamp", FieldValue::Data(text));
                }
                ReplyBody::Refused(refusal) => {
                    let why = match refusal {
                        Refusal::Overloaded => "rpc.refusal.overloaded",
                        Refusal::Invalid => "rpc.refusal.invalid",
                        Refusal::Unreachable => "rpc.refusal.unreachable",
                        Refusal::SetAside => "rpc.refusal.set-aside",
                        Refusal::OtherPayload => "rpc.refusal.other-payload",
                        Refusal::InProgress => "rpc.refusal.in-progress",
                        Refusal::Changed => "rpc.refusal.changed",
                    };
                    add("rpc.field.refused", FieldValue::Word(why));
                    add("rpc.field.stamp", FieldValue::Data(text));
                }
            }
        }
        Message::Cancel { id } => add("rpc.field.stamp", FieldValue::Data(format!("#{}", u64::from(id.seq) + 1))),
    }
    described
}

fn ask_text(ask: &Ask) -> String {
    match ask {
        Ask::Charge { account, amount: 0 } => format!("poison {}", keys::name(*account)),
        Ask::Charge { account, amount } => format!("charge {} {amount}", keys::name(*account)),
        Ask::Faulty { account, amount } => format!("faulty {} {amount}", keys::name(*account)),
        Ask::Redrive { account } => format!("redrive {}", keys::name(*account)),
        Ask::Read { account } => format!("read {}", keys::name(*account)),
        Ask::Look { account } => format!("look {}", keys::name(*account)),
        Ask::Update { account, .. } => format!("update {}", keys::name(*account)),
    }
}

/// A request in short.
pub(super) fn request_text(request: &Request) -> String {
    ask_text(&request.ask)
}

/// A response in short.
pub(super) fn response_text(answer: &Balance) -> String {
    answer.0.to_string()
}
