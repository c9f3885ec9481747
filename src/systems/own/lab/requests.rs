//! The clients' operations as plans, the request form and the judge see them.

use super::core::client::Timing;
use super::core::command::Command;
use super::core::design::{Design, Workload};
use super::core::kafka;
use super::core::txn::{self, TxnStep};
use super::core::workload::{Op, Request, Response};
use super::{Own, logs};
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::keys;
use netsplit_contract::program::{QUIET, TIMEOUT};
use netsplit_contract::run::Run;
use netsplit_contract::settings::{self, SettingOf, setting};
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::plan::{Generator, Operation, Plan};
use netsplit_toolkit::controls::{Mode, Prefill};
use netsplit_toolkit::view::{CLUSTER, HISTORY, SPACE_TIME};
use netsplit_toolkit::{DefaultValue, Number, VALUE};

/// The verbs of all workloads.
pub(super) const VERBS: &[&str] =
    &["echo", "generate", "broadcast", "add", "subtract", "write", "read", "cas", "send", "poll", "txn", "acquire", "release"];

/// The numbers that the request form asks for.
pub(super) const NUMBERS: &[(&str, &[Number])] = &[
    ("echo", &[VALUE]),
    ("broadcast", &[VALUE]),
    ("add", &[VALUE]),
    ("subtract", &[VALUE]),
    ("write", &[VALUE]),
    ("send", &[VALUE]),
    ("txn", &[VALUE]),
    ("cas", &[Number { key: "own.ask.expected", usual: DefaultValue::Last }, VALUE]),
];

pub(super) const SETTINGS: &[SettingOf<Timing>] = &[
    setting(TIMEOUT, 10_000..=60_000_000, |timing| &mut timing.timeout_us),
    setting(QUIET, 100_000..=600_000_000, |timing| &mut timing.quiet_us),
];

/// The greatest number in a request. Sums of them stay exact in JavaScript.
const NUMBER_MAX: u64 = 1_000_000_000;
/// The time that the last planned request gets for its acknowledgment.
const LAST_REPLY_US: u64 = 500 * MS;
/// The time at which final reads begin although the plan goes on.
const FINAL_READS_US_MAX: u64 = 30 * SECOND;
/// The number of values, and of characters of an id, that a response's text shows.
const SHOWN_MAX: (usize, usize) = (8, 40);

/// The settings, and final reads a quiet time after the last thing that the plan schedules.
pub(super) fn timing(plan: &Plan, design: &Design) -> Timing {
    let timing = settings::config(SETTINGS, plan);
    let requests = plan.workload.operations.iter().map(|planned| planned.at_us);
    let generated = plan.workload.generator.iter().map(|generator| generator.end_us);
    let requests_end_us = requests.chain(generated).max().unwrap_or(0);
    let last_us = plan.faults.iter().map(|fault| fault.at_us).fold(requests_end_us, u64::max);
    let settled_us = last_us.saturating_add(timing.quiet_us);
    let final_reads_us = match design.workload {
        _ if design.policy.is_open_ended => u64::MAX,
        _ if design.policy.knows_all_faults => settled_us,
        Workload::Kafka => settled_us.saturating_add(LAST_REPLY_US),
        _ => settled_us.saturating_add(LAST_REPLY_US).min(FINAL_READS_US_MAX),
    };
    let recovery_us = if plan.setting(QUIET).is_some() { timing.quiet_us } else { timing.recovery_us };
    Timing { recovery_us, requests_end_us, final_reads_us, ..timing }
}

/// The verbs of one workload.
pub(super) fn verbs(workload: Workload) -> &'static [&'static str] {
    match workload {
        Workload::Echo => &["echo"],
        Workload::UniqueIds => &["generate"],
        Workload::Broadcast => &["broadcast", "read"],
        Workload::GSet | Workload::GCounter => &["add", "read"],
        Workload::PnCounter => &["add", "subtract", "read"],
        Workload::LinKv => &["write", "read", "cas"],
        Workload::Kafka => &["send", "poll"],
        Workload::TxnListAppend | Workload::TxnRwRegister => &["txn"],
        Workload::Election | Workload::Nothing => &[],
        Workload::Lock => &["acquire", "release"],
    }
}

/// A run without requests has no History view. Only a run that can have logs has all views.
pub(super) fn mode(run: &dyn Run) -> Option<&'static Mode> {
    static WITHOUT_REQUESTS: Mode = Mode { id: "own", views: &[CLUSTER, SPACE_TIME], client_keys: &[] };
    static WITHOUT_LOGS: Mode = Mode { id: "own", views: &[CLUSTER, SPACE_TIME, HISTORY], client_keys: &[] };
    match CheckedWorld::<Own>::of(run)?.world().deployment() {
        own if verbs(own.design.workload).is_empty() => Some(&WITHOUT_REQUESTS),
        own => (!logs::are_possible(own)).then_some(&WITHOUT_LOGS),
    }
}

fn workload_of(run: &dyn Run) -> Option<Workload> {
    CheckedWorld::<Own>::of(run).map(|run| run.world().deployment().design.workload)
}

fn is_counter(workload: Workload) -> bool {
    matches!(workload, Workload::GCounter | Workload::PnCounter)
}

fn arity(verb: &str) -> usize {
    NUMBERS.iter().find(|(known, _)| *known == verb).map_or(0, |(_, numbers)| numbers.len())
}

/// The operation for one of a workload's verbs. Only `cas` uses `from`.
pub(super) fn op(design: &Design, verb: &str, key: u32, from: i64, value: i64) -> Op {
    let workload = design.workload;
    match (verb, workload) {
        ("generate", _) => Op::Generate,
        ("broadcast", _) => Op::Broadcast(value),
        ("add", Workload::GSet) => Op::Insert(value),
        ("add", _) => Op::Add(value),
        ("subtract", _) => Op::Add(-value),
        ("read", Workload::Broadcast) => Op::ReadMessages,
        ("read", Workload::GSet) => Op::ReadSet,
        ("read", Workload::LinKv) => Op::Read { key },
        ("read", _) => Op::ReadCounter,
        ("write", _) => Op::Write { key, value },
        ("cas", _) => Op::Cas { key, from, to: value },
        ("send", _) => Op::Send { key, message: value },
        ("poll", _) => Op::Poll { from: [(key, 0)].into(), is_final: false },
        ("txn", _) => {
            Op::Txn([None, Some(value)].map(|value| TxnStep::new(workload == Workload::TxnListAppend, key, value)).into())
        }
        ("acquire", _) => Op::Acquire,
        ("release", _) => Op::Release,
        _ if design.policy.speaks_maelstrom => Op::EchoText(value),
        _ => Op::Echo(value),
    }
}

pub(super) fn parse(design: &Design, operation: &Operation) -> Result<Request, String> {
    let Operation { verb, key, args, target } = operation;
    if !verbs(design.workload).contains(&verb.as_str()) {
        return Err(format!("the workload {} has no operation \"{verb}\"", design.workload.name()));
    }
    if args.len() != arity(verb) {
        return Err(format!("\"{verb}\" takes {}", ["no number", "one number", "two numbers"][arity(verb)]));
    }
    if args.iter().any(|number| *number > NUMBER_MAX) {
        return Err("a number may be at most 1,000,000,000".to_owned());
    }
    if target.is_some_and(|target| target.0 >= design.servers) {
        return Err("a request must go to a server that runs the code".to_owned());
    }
    let [from, value] = [args.first(), args.last()].map(|number| number.map_or(0, |number| *number as i64));
    Ok(Request { op: op(design, verb, keys::number(key, "key")?, from, value), target: *target, probe: None })
}

/// The request for the action that gives a server a test's command.
pub(super) fn command(design: &Design, server: NodeId, args: &[u64], text: &str) -> Result<Request, String> {
    if !design.policy.has_file || server.0 >= design.servers {
        return Err("a command must go to a server that runs a program file".to_owned());
    }
    let command = if let [number] = args { Command::new(*number, text) } else { None };
    Ok(Request { op: Op::Command(command.ok_or("a command takes one number, and JSON as its text")?), target: None, probe: None })
}

/// The request for the action that ends an open-ended run.
pub(super) fn finish(design: &Design, args: &[u64], text: &str) -> Result<Request, String> {
    if !design.policy.is_open_ended || !args.is_empty() || !text.is_empty() {
        return Err("\"finish\" needs an open-ended design, and takes no number and no text".to_owned());
    }
    Ok(Request { op: Op::Finish, target: None, probe: None })
}

/// The request for the action that lets a client send an update again.
pub(super) fn retry(design: &Design, client: NodeId, args: &[u64]) -> Result<Request, String> {
    match *args {
        [server, msg_id] if client.0 >= design.first_client() && (1..=design.servers.into()).contains(&server) => {
            Ok(Request { op: Op::Retry(msg_id), target: Some(NodeId(server as u16 - 1)), probe: None })
        }
        _ => Err("\"retry\" takes a client, and the numbers of a server and a request, both from 1".to_owned()),
    }
}

/// A client's `n`-th request, for a random server. Values are small, so that pictures can show them.
pub(super) fn generate(own: &Own, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> Request {
    let design = &own.design;
    let (workload, clients) = (design.workload, u64::from(design.clients));
    let verb = match workload {
        Workload::Lock => verbs(workload)[n as usize % 2],
        _ => generator.verb(draws).or(verbs(workload).first().copied()).unwrap_or_default(),
    };
    let unique = design.turn_number(client, n) as u64 + 1;
    let value = if is_counter(workload) { draws.range(1, 5) } else { unique };
    let recent = unique.saturating_sub(draws.range(1, 2 * clients));
    let key = draws.range(0, generator.keys.saturating_sub(1).into()) as u32;
    let target = NodeId(draws.range(0, u64::from(design.servers) - 1) as u16);
    let op = match workload.has_transactions() {
        true => own.operations.borrow_mut().op(design, design.turn_number(client, n)),
        false => op(design, verb, key, recent as i64, value as i64),
    };
    Request { op, target: Some(target), probe: None }
}

/// Only some workloads have keys, and a counter gets small amounts.
pub(super) fn prefill(run: &dyn Run, verb: &str) -> Prefill {
    let workload = workload_of(run);
    let numbers = if workload.is_some_and(is_counter) { vec![1; arity(verb)] } else { Vec::new() };
    Prefill { fixed_key: (!workload.is_some_and(Workload::has_keys)).then_some("x"), numbers }
}

/// A request as it is typed, followed by its server: `write x 7 (n2)`.
pub(super) fn request_text(request: &Request) -> String {
    let verb = request.op.type_name();
    let typed = match request.op {
        Op::Add(delta @ ..0) => format!("subtract x {}", -delta),
        Op::Echo(value) | Op::EchoText(value) | Op::Broadcast(value) | Op::Insert(value) | Op::Add(value) => {
            format!("{verb} x {value}")
        }
        Op::Read { key } => format!("{verb} {}", keys::name(key)),
        Op::Write { key, value } => format!("{verb} {} {value}", keys::name(key)),
        Op::Cas { key, from, to } => format!("{verb} {} {from} {to}", keys::name(key)),
        ref op => op.fields().iter().fold(verb.to_owned(), |text, (_, value)| format!("{text} {}", plain(value))),
    };
    typed + &request.target.map(|server| format!(" (n{})", server.0)).unwrap_or_default()
}

pub(super) fn response_text(response: &Response) -> String {
    let (values_max, characters_max) = SHOWN_MAX;
    match response {
        Response::Done => "ok".to_owned(),
        Response::NotSwapped => "not swapped".to_owned(),
        Response::Number(number) => number.to_string(),
        Response::Set(values) if !values.is_empty() => {
            let shown: Vec<String> = values.iter().take(values_max).map(i64::to_string).collect();
            shown.join(", ") + if values.len() > values_max { ", …" } else { "" }
        }
        Response::Set(_) | Response::Nothing => "nothing".to_owned(),
        Response::Batches(batches) => plain(&kafka::json(batches)),
        Response::Offsets(offsets) => plain(&kafka::json(offsets)),
        Response::Txn(steps) => plain(&txn::json(steps)),
        Response::Json(text) => text.chars().take(characters_max).chain(text.chars().nth(characters_max).map(|_| '…')).collect(),
    }
}

/// JSON of numbers and known words, with less punctuation: `[[r 1 null] [w 1 5]]`.
pub(super) fn plain(json: &netsplit_json::Value) -> String {
    json.to_string().replace("\":", ": ").replace('"', "").replace(',', " ")
}
