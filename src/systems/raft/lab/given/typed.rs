//! Turns the rows of the form into a plan, and a plan back into rows.

use super::logs::{ENTRIES_MAX, Flaw, GivenLogs};
use super::rows::{self, Row, mistake};
use super::terms;
use netsplit_base::names::plain;
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::text::joined;
use netsplit_json::to_json;
use netsplit_json::{Map, json};
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::{NodePlan, PLAYGROUND, Plan};
use netsplit_toolkit::given::Mistake;
use netsplit_toolkit::playground::set_in;
use netsplit_words::{self as words, Lang};

/// The timeouts are twice the usual ones, so that a lost election is over well before the next one begins.
const SETTINGS: [(&str, i64); 5] = [
    ("check_quorum", 0),
    ("election_timeout_us_max", 600_000),
    ("election_timeout_us_min", 300_000),
    (PLAYGROUND, 1),
    ("pre_vote", 0),
];
/// With this seed, the first of up to seven servers times out well before the others.
const SEED: u64 = 19;

pub(super) fn read(text: &str, lang: Lang) -> Result<Plan, Mistake> {
    let mut rows = rows::read(text, lang)?;
    if rows.is_empty() {
        return Err(Mistake { line: None, message: words::format(lang, "raft.given.error.empty", &[]) });
    }
    let mut plan = playground(rows.len() as u16);
    name_servers(&mut plan, &mut rows, lang)?;
    check_logs(&plan, &rows, lang)?;
    let logs: Map = (0..).zip(&rows).map(|(n, row)| (plan.cluster.name(NodeId(n)), json!(row.terms))).collect();
    plan.design = Some(to_json(&json!({ "logs": logs })));
    Ok(plan)
}

pub(super) fn text(plan: &Plan) -> Option<String> {
    let logs = GivenLogs::of(plan).ok()??;
    let names = NodeNames::of(plan, |_| None);
    let mut lines = Vec::new();
    for (n, log) in (0..).zip(&logs.0) {
        let mut terms = joined(log.iter().map(u64::to_string), " ");
        if log.is_empty() {
            terms = "-".to_owned();
        } else if terms::like_several(log).is_some() {
            terms = format!("[{terms}]");
        }
        lines.push(format!("{}: {terms}", names.name(NodeId(n))));
    }
    Some(lines.join("\n"))
}

fn playground(servers: u16) -> Plan {
    let mut plan = Plan::new("raft", servers, SEED);
    plan.cluster.clients = 1;
    plan.network.default.delay_us_min = 31_000;
    plan.network.default.delay_us_max = 37_000;
    for (name, value) in SETTINGS {
        set_in(&mut plan.settings, name, value);
    }
    plan
}

/// `S2` always means the second server. So numbered rows are sorted, and in any other numbering, as from 0, `S2` becomes `Server 2`.
fn name_servers(plan: &mut Plan, rows: &mut [Row], lang: Lang) -> Result<(), Mistake> {
    let numbers: Vec<Option<u16>> = rows.iter().map(number_of).collect();
    if (1..=plan.cluster.servers).all(|n| numbers.contains(&Some(n))) {
        sorted::sort_by_key(rows, number_of);
        return Ok(());
    }
    let are_in_place = (1..).zip(&numbers).all(|(n, number)| number.is_none() || *number == Some(n));
    for (n, row) in rows.iter().enumerate() {
        let name = match numbers[n] {
            Some(_) if are_in_place => continue,
            Some(number) => format!("Server {number}"),
            None if row.name.is_empty() => continue,
            None => row.name.clone(),
        };
        let is_taken = NodeNames::of(plan, |_| None).node(&name).is_some();
        plan.nodes.push(NodePlan { node: NodeId(n as u16), name: Some(name), settings: Vec::new() });
        if NodeNames::problem(plan, |_| None).is_some() {
            return Err(mistake(lang, row.line, if is_taken { "taken" } else { "name" }, &[("name", &row.name)]));
        }
    }
    Ok(())
}

/// The number in a name such as `S2`, `Server 2` or `2`.
fn number_of(row: &Row) -> Option<u16> {
    if row.name.split(' ').filter(|word| word.contains(char::is_numeric)).count() > 1 {
        return None;
    }
    let name = plain(&row.name);
    name.strip_prefix("server").or(name.strip_prefix('s')).unwrap_or(&name).parse().ok()
}

fn check_logs(plan: &Plan, rows: &[Row], lang: Lang) -> Result<(), Mistake> {
    let names = NodeNames::of(plan, |_| None);
    let logs = GivenLogs(rows.iter().map(|row| row.terms.clone()).collect());
    for (server, row) in rows.iter().enumerate() {
        if row.terms.len() > ENTRIES_MAX {
            return Err(mistake(lang, row.line, "entries", &[("max", &ENTRIES_MAX.to_string())]));
        }
        let (key, index, other) = match logs.flaw(server) {
            None => continue,
            Some(Flaw::FallingTerm { index }) => ("falling", index, server),
            Some(Flaw::Mismatch { index, other }) => ("mismatch", index, other),
        };
        let [node, other] = [server, other].map(|n| names.name(NodeId(n as u16)));
        let [n, previous] = [index, index - 1].map(|n| n.to_string());
        let term = row.terms[index - 1].to_string();
        let args: [(&str, &str); 5] = [("node", &node), ("other", &other), ("n", &n), ("previous", &previous), ("term", &term)];
        return Err(mistake(lang, row.line, key, &args));
    }
    Ok(())
}
