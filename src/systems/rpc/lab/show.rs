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
use crate::{fields, roles};
use netsplit_base::{LocalTime, NodeId};
use netsplit_contract::inspect::{Field, FieldValue, field, int};
use netsplit_contract::keys;
use netsplit_contract::stored::{Item, Stored};
use netsplit_contract::system::{Description, NodeDisplay};
use netsplit_sim::World;
use netsplit_sim::naming::NodeNames;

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
    after_us.map(|us| field(fields::RECOVERED_AFTER.key, FieldValue::DurationUs(us))).into_iter().collect()
}

fn describe_server(server: &Server, now: LocalTime, cluster: NodeNames) -> NodeDisplay {
    let counts = server.counts();
    let waiting = server.queue().len();
    let mut fields = vec![field(fields::QUEUE.key, int(waiting as u64))];
    if let Some(oldest) = server.queue().iter().next() {
        let waited_us = now.monotonic_us.saturating_sub(oldest.arrived_us);
        fields.push(field(fields::OLDEST_WAITS.key, FieldValue::DurationUs(waited_us)));
    }
    if let Some(job) = server.working() {
        fields.push(field(fields::WORKS_FOR.key, FieldValue::Node(Some(job.from))));
        if job.until_us != FOR_EVER {
            fields.push(field(fields::WAITED_FOR.key, FieldValue::DurationUs(job.until_us.saturating_sub(now.monotonic_us))));
        }
    }
    fields.extend([
        field(fields::ARRIVED.key, int(counts.arrived)),
        field(fields::WORKED.key, int(counts.worked)),
        field(fields::CHARGES.key, int(counts.charges)),
        field(fields::RECOGNISED.key, int(counts.recognised)),
        field(fields::DROPPED.key, int(counts.dropped)),
        field(fields::TURNED_AWAY.key, int(counts.turned_away)),
        field(fields::KNOWN.key, int(server.dedup().len() as u64)),
    ]);
    if counts.failed > 0 {
        fields.push(field(fields::FAILED.key, int(counts.failed)));
    }
    if counts.updates > 0 {
        fields.push(field(fields::UPDATES.key, int(counts.updates)));
        fields.push(field(fields::CHANGED.key, int(counts.changed)));
    }
    if !server.dead_letters().is_empty() {
        fields.push(field(fields::SET_ASIDE.key, int(server.dead_letters().len() as u64)));
    }
    for letter in server.dead_letters().iter().take(4) {
        let (id, name) = (letter.attempt.id, cluster.name(letter.attempt.id.client));
        let text = format!("{name} #{}: {}, {}x", u64::from(id.seq) + 1, ask_text(&letter.attempt.ask), letter.deliveries);
        fields.push(field(fields::DEAD_LETTER.key, FieldValue::Data(text)));
    }
    let mut texts = Vec::new();
    for (account, balance) in server.balances().take(3) {
        fields.push(field(fields::VALUE.key, int(balance)));
        texts.push(format!("{} = {balance}", keys::name(account)));
    }
    if let Some(job) = server.working() {
        texts.push(format!("{} #{}", cluster.name(job.from), u64::from(job.attempt.id.seq) + 1));
    }
    if waiting > 0 {
        texts.push(format!("+{waiting}"));
    }
    if !texts.is_empty() {
        fields.push(field(fields::STAMP.key, FieldValue::Data(texts.join(", "))));
    }
    let role = match (server.working().is_some(), waiting >= server.config().capacity as usize) {
        (_, true) => roles::FULL.view,
        (true, false) => roles::WORKING.view,
        (false, false) => roles::IDLE.view,
    };
    NodeDisplay::plain(role, fields, server.working().map(|_| Timer::Work))
}

fn describe_relay(relay: &Relay, now: LocalTime) -> NodeDisplay {
    let mut display = describe_client(relay.client(), now);
    display.role = if relay.waiting() == 0 { roles::RELAY.view } else { roles::PASSING_ON.view };
    display.fields.insert(0, field(fields::ARRIVED.key, int(relay.arrived())));
    display
}

fn describe_client(client: &Client, now: LocalTime) -> NodeDisplay {
    let counts = client.counts();
    let mut fields = vec![
        field(fields::OPEN.key, int(client.calls().len() as u64)),
        field(fields::ATTEMPTS.key, int(counts.attempts)),
        field(fields::OK.key, int(counts.ok)),
        field(fields::GIVEN_UP.key, int(counts.given_up)),
        field(fields::TIMEOUTS.key, int(counts.timeouts)),
    ];
    if client.config().budget.capacity > 0 {
        fields.push(field(fields::TOKENS.key, int(client.bucket().tokens() / 1_000)));
    }
    fields.extend(extras(client, now));
    for (seq, call) in client.calls().take(4) {
        let text = format!("#{} {}", u64::from(seq) + 1, request_text(&call.request));
        fields.push(field(fields::CALL.key, FieldValue::Data(text)));
        fields.push(field(fields::ATTEMPT.key, int(call.made.into())));
        let left = |until_us: u64| FieldValue::DurationUs(until_us.saturating_sub(now.monotonic_us));
        fields.push(match call.phase {
            Phase::Waits(until_us) => field(fields::WAITS_FOR.key, left(until_us)),
            Phase::Backoff(until_us) => field(fields::RETRIES_IN.key, left(until_us)),
            Phase::Held => field(fields::HELD.key, FieldValue::Bool(true)),
            Phase::Joined(leader) => field(fields::WAITS_WITH.key, int(u64::from(leader) + 1)),
        });
        let left_us = client.ends_us(call).saturating_sub(now.monotonic_us);
        fields.push(field(fields::DEADLINE_IN.key, FieldValue::DurationUs(left_us)));
    }
    let waits = client.calls().any(|(_, call)| matches!(call.phase, Phase::Waits(_) | Phase::Joined(_)));
    if let Some((seq, call)) = client.calls().next() {
        let others = client.calls().len() - 1;
        let more = if others > 0 { format!(" +{others}") } else { String::new() };
        fields.push(field(fields::STAMP.key, FieldValue::Data(format!("#{}.{}{more}", u64::from(seq) + 1, call.made))));
    }
    let (role, timer) = match (client.calls().len(), waits) {
        (0, _) => (roles::CLIENT.view, None),
        (_, true) => (roles::WAITING.view, Some(Timer::Reply)),
        (_, false) => (roles::BACKING_OFF.view, Some(Timer::Retry)),
    };
    NodeDisplay::plain(role, fields, timer)
}

/// Extra fields for clients with hedging, a breaker, request collapsing or a rate limit.
fn extras(client: &Client, now: LocalTime) -> Vec<Field> {
    let (config, counts) = (client.config(), client.counts());
    let mut fields = Vec::new();
    if config.hedge.exists() {
        fields.push(field(fields::HEDGES.key, int(counts.hedges)));
    }
    if config.collapses {
        fields.push(field(fields::JOINED.key, int(counts.joined)));
    }
    if client.breaker().exists() {
        let (word, rest_us) = match client.breaker().state() {
            State::Closed => ("rpc.breaker.closed", None),
            State::Open(until_us) => ("rpc.breaker.open", Some(until_us.saturating_sub(now.monotonic_us))),
            State::HalfOpen { .. } => ("rpc.breaker.half-open", None),
        };
        fields.push(field(fields::BREAKER.key, FieldValue::Word(word)));
        fields.extend(rest_us.map(|rest_us| field(fields::TRIES_AGAIN_IN.key, FieldValue::DurationUs(rest_us))));
        fields.push(field(fields::KEPT_BACK.key, int(counts.kept_back)));
    }
    if let Some(rate) = client.rate() {
        fields.push(field(fields::RATE.key, int(rate / 1_000_000)));
    }
    for (key, percent) in [(fields::MEDIAN.key, 50), (fields::P95.key, 95), (fields::P99.key, 99)] {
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
            add(fields::CALL.key, FieldValue::Data(ask_text(&attempt.ask)));
            add("rpc.field.work", FieldValue::DurationUs(attempt.work_us));
            add(fields::WAITED_FOR.key, FieldValue::DurationUs(attempt.left_us));
            add(fields::DEADLINE_IN.key, FieldValue::DurationUs(attempt.call_left_us));
            add("rpc.field.has-key", FieldValue::Bool(attempt.key.is_some()));
            add(fields::STAMP.key, FieldValue::Data(number(attempt.id.seq, attempt.attempt)));
        }
        Message::Reply { id, attempt, says } => {
            described.answer = Some(matches!(says, ReplyBody::Done { .. } | ReplyBody::Seen(_)));
            let text = number(id.seq, *attempt);
            match says {
                ReplyBody::Done { value, again } => {
                    add(fields::VALUE.key, int(*value));
                    add("rpc.field.again", FieldValue::Bool(*again));
                    add(fields::STAMP.key, FieldValue::Data(format!("{text} = {value}")));
                }
                ReplyBody::Seen(value) => {
                    add(fields::VALUE.key, int(*value));
                    add(fields::STAMP.key, FieldValue::Data(format!("{text} = {value}?")));
                }
                ReplyBody::Later(after_us) => {
                    add("rpc.field.refused", FieldValue::Word("rpc.refusal.overloaded"));
                    add("rpc.field.asks-again-after", FieldValue::DurationUs(*after_us));
                    add(fields::STAMP.key, FieldValue::Data(text));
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
                    add(fields::STAMP.key, FieldValue::Data(text));
                }
            }
        }
        Message::Cancel { id } => add(fields::STAMP.key, FieldValue::Data(format!("#{}", u64::from(id.seq) + 1))),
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
