//! Reads and validates a plan's design.

use super::checks::KnownInvariants;
use super::core::command::is_json;
use super::core::design::{Design, ServiceKind, Topology, Workload};
use super::core::policy::Policy;
use super::recording::overload;
use super::{checks, driver, info, options};
use netsplit_base::time::SECOND;
use netsplit_contract::invariants::{BROKEN, BrokenInvariant, supplied};
use netsplit_contract::program::{OPEN_ENDED, RECORDING, TEST, TestTerms, design_of, is_recording};
use netsplit_contract::program_file::{self, CONFIG, FILE, FileDesign, OPERATIONS_PER_KEY};
use netsplit_contract::validate::OpenError;
use netsplit_json::Value;
use netsplit_judge::Isolation;
use netsplit_sim::plan::Plan;
use netsplit_toolkit::playground::set_in;

/// The most servers that run the code.
const SERVERS_MAX: u16 = 9;
/// The most characters in the name of a program file.
const FILE_NAME_MAX: usize = 255;
const KEYS: &[&str] = &[
    "workload",
    "code",
    FILE,
    CONFIG,
    "raft",
    "services",
    "topology",
    "clients",
    "delays",
    "availability",
    "consistency_models",
    "key_count",
    OPERATIONS_PER_KEY,
    "max_txn_length",
    "max_writes_per_key",
    OPEN_ENDED,
    TEST,
    BROKEN,
];

pub(super) static FILE_DESIGN: FileDesign =
    FileDesign { default_workload: Workload::NAMES[Workload::Echo as usize], add_checks: add_raft_checks, set_maelstroms_times };

/// The design of a plan, its isolation levels and its code. A plan without a design has the workload `echo` and empty code.
pub(super) fn read(plan: &Plan) -> Result<(Design, Isolation, String), OpenError> {
    let mut json = design_of(plan).unwrap_or_default();
    if let Some(table) = json.as_object_mut().filter(|_| is_recording(plan, info())) {
        table.swap_remove(RECORDING);
        for key in overload::KEYS {
            table.swap_remove(key);
        }
    }
    if let Some(key) = json.as_object().and_then(|table| table.keys().find(|key| !KEYS.contains(&key.as_str()))) {
        return Err(error(key, "unknown key", &format!("one of {}", KEYS.join(", "))));
    }
    let code = json.get("code").map_or(Some(""), Value::as_str);
    let code = code.ok_or_else(|| error("code", "the code is not a string", "put it between ''' and '''"))?;
    let choice = |key, names| json.get(key).map_or(Ok(0), |value| position(key, value, names));
    let workload = Workload::ALL[choice("workload", Workload::NAMES)?];
    let topology = Topology::ALL[choice("topology", Topology::NAMES)?];
    let services = json.get("services").map_or(Ok(Vec::new()), services)?;
    let (options, levels) =
        options::read(&json).map_err(|(key, takes)| error(key, "invalid value", &format!("write {takes}")))?;
    let (servers, policy) = (servers(plan, services.len() as u16)?, policy(&json, plan)?);
    let (clients, seed, is_raft) = (plan.cluster.clients, plan.seed, is_raft(&json, workload)?);
    let design = Design { workload, services, topology, servers, clients, seed, is_raft, options, policy };
    Ok((design, levels, code.to_owned()))
}

/// The JSON text that each server gets at its start.
pub(super) fn config(plan: &Plan, policy: Policy) -> Result<Option<String>, OpenError> {
    let design = design_of(plan).unwrap_or_default();
    match design.get(CONFIG).map(Value::as_str) {
        None => Ok(None),
        _ if !policy.has_file => Err(error(CONFIG, "only a program file reads a configuration", "remove it")),
        Some(Some(json)) if is_json(json) => Ok(Some(json.to_owned())),
        _ => Err(error(CONFIG, "invalid value", "write JSON in a string")),
    }
}

/// Turns on Raft's checks if a program file's description asks for them.
fn add_raft_checks(design: &mut Value, description: &Value) {
    if description["raft"].as_bool() == Some(true) {
        design["raft"] = true.into();
    }
}

fn set_maelstroms_times(plan: &mut Plan) {
    set_in(&mut plan.settings, "quiet_us", 10 * SECOND as i64);
    if design_of(plan).unwrap_or_default()["workload"] != Workload::LinKv.name() {
        set_in(&mut plan.settings, "timeout_us", 5 * SECOND as i64);
    }
}

fn has_file(design: &Value) -> Result<bool, OpenError> {
    let Some(name) = design.get(FILE) else { return Ok(false) };
    if name.as_str().is_none_or(|name| name.chars().count() > FILE_NAME_MAX) {
        return Err(error(FILE, "invalid value", "write the name of a wasm file, such as \"node.wasm\""));
    }
    if design.get("code").is_some() {
        return Err(error(FILE, "the servers cannot run both a file and code", "remove one of the two"));
    }
    Ok(true)
}

fn is_raft(design: &Value, workload: Workload) -> Result<bool, OpenError> {
    match design.get("raft").map(Value::as_bool) {
        None | Some(Some(false)) => Ok(false),
        Some(None) => Err(error("raft", "invalid value", "write true or false")),
        _ if matches!(workload, Workload::Election | Workload::LinKv) => Ok(true),
        _ => Err(error("raft", "Raft's checks do not fit this workload", "use the workload election or lin-kv")),
    }
}

pub(super) fn operations_per_key(plan: &Plan) -> Result<Option<u64>, OpenError> {
    let design = design_of(plan).filter(|_| !is_recording(plan, info())).unwrap_or_default();
    match design.get(OPERATIONS_PER_KEY).map(Value::as_u64) {
        None => Ok(None),
        Some(Some(count @ 1..)) => Ok(Some(count)),
        _ => Err(error(OPERATIONS_PER_KEY, "invalid value", "write a whole number from 1")),
    }
}

/// The terms of the test to which a plan belongs, if any.
pub(super) fn test(plan: &Plan) -> Result<Option<TestTerms>, OpenError> {
    let design = design_of(plan).filter(|_| !is_recording(plan, info())).unwrap_or_default();
    let Some(terms) = design.get(TEST) else { return Ok(None) };
    let terms = TestTerms::read(terms).ok_or_else(|| error(TEST, "invalid value", "remove it; an exercise's test sets it"))?;
    let optional = checks::optional();
    for (n, check) in terms.checks.iter().enumerate() {
        position(&format!("{TEST}.checks[{n}]"), &check.as_str().into(), &optional)?;
        if checks::needs_raft(check) && design["raft"].as_bool() != Some(true) {
            return Err(error(
                &format!("{TEST}.checks[{n}]"),
                "this check reads the state of Raft",
                "it needs `raft = true` in the design",
            ));
        }
    }
    Ok(Some(terms))
}

/// The invariants of the test that opens a plan, or else the failure that the plan has recorded.
pub(super) fn invariants(plan: &Plan) -> Result<Option<KnownInvariants>, OpenError> {
    if let Some(invariants) = supplied() {
        return Ok(Some(KnownInvariants::All(invariants)));
    }
    let design = design_of(plan).unwrap_or_default();
    let Some(json) = design.get(BROKEN) else { return Ok(None) };
    let broken = BrokenInvariant::read(json).ok_or_else(|| error(BROKEN, "invalid value", "remove it; a failed test sets it"))?;
    Ok(Some(KnownInvariants::OneFailure(broken.into())))
}

/// Whether version 1 had other requests or answers in this plan.
pub(super) fn differs_in_version_1(plan: &Plan) -> bool {
    design_of(plan).is_some_and(|design| design.get("clients").is_some() || design["workload"] == Workload::Kafka.name())
}

fn policy(design: &Value, plan: &Plan) -> Result<Policy, OpenError> {
    let policy = match design.get("clients") {
        None => Policy::PAGE,
        Some(name) if name == "maelstrom" => Policy::MAELSTROM,
        Some(_) => return Err(error("clients", "invalid value", "write \"maelstrom\"")),
    };
    let is_open_ended = match design.get(OPEN_ENDED).map(Value::as_bool) {
        None | Some(Some(false)) => false,
        // Without generated requests, there is nothing to end.
        Some(Some(true)) if !policy.knows_all_faults => plan.workload.generator.is_some() && plan.cluster.clients > 0,
        Some(_) => return Err(error(OPEN_ENDED, "invalid value", "write true or false, and only false for Maelstrom's clients")),
    };
    let mut policy = Policy { has_file: has_file(design)?, is_open_ended, ..policy };
    if design[FILE].as_str().and_then(program_file::file).is_some_and(|file| file.speaks_maelstrom()) {
        policy = policy.for_maelstrom_file();
    }
    Ok(if plan.predates(2) { Policy { provokes_bugs: false, repeats_final_polls: false, ..policy } } else { policy })
}

fn services(list: &Value) -> Result<Vec<ServiceKind>, OpenError> {
    let names = list.as_array().ok_or_else(|| error("services", "the services are not a list", r#"write ["lin-kv"]"#))?;
    let mut services = Vec::new();
    for (n, name) in names.iter().enumerate() {
        let place = format!("services[{n}]");
        let service = ServiceKind::ALL[position(&place, name, ServiceKind::NAMES)?];
        if services.contains(&service) {
            return Err(error(&place, "this service is listed twice", "remove one"));
        }
        services.push(service);
    }
    Ok(services)
}

/// The number of servers that are left for the code.
fn servers(plan: &Plan, services: u16) -> Result<u16, OpenError> {
    let most = if is_recording(plan, info()) { driver::SERVERS_MAX } else { SERVERS_MAX };
    plan.cluster.servers.checked_sub(services).filter(|servers| (1..=most).contains(servers)).ok_or_else(|| {
        let message = format!("the code runs on 1 to {most} servers, and each service takes one more");
        OpenError::new("cluster.servers", "bad-value", message, format!("from {} to {}", 1 + services, most + services))
    })
}

fn position(place: &str, value: &Value, names: &[&str]) -> Result<usize, OpenError> {
    let found = names.iter().position(|name| value.as_str() == Some(name));
    found.ok_or_else(|| error(place, "unknown name", &format!("one of {}", names.join(", "))))
}

fn error(place: &str, message: &str, hint: &str) -> OpenError {
    OpenError::new(format!("design.{place}"), "bad-design", message, hint)
}
