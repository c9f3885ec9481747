//! The logs that are on the disks before the first start. A plan has them as its design: `{"logs":{"S1":[5,6,7]}}`.

use crate::core::{Command, Entry, HardState, Record, Term};
use netsplit_base::NodeId;
use netsplit_contract::validate::OpenError;
use netsplit_json::Value;
use netsplit_json::to_json;
use netsplit_sim::plan::Plan;

pub(super) const ENTRIES_MAX: usize = 60;
pub(super) const TERM_MAX: Term = 999;

/// The terms of each server's entries.
#[derive(Debug)]
pub(crate) struct GivenLogs(pub(super) Vec<Vec<Term>>);

/// A reason why Raft cannot have produced a log. Logs without a flaw may still be impossible. Indexes count from 1.
pub(super) enum Flaw {
    /// This entry has a lower term than the previous one.
    FallingTerm { index: usize },
    /// An earlier server has the same term at this index, and another one at the previous index.
    Mismatch { index: usize, other: usize },
}

impl GivenLogs {
    /// `None` if the plan has no design, or one for the other system of a pair.
    pub(crate) fn of(plan: &Plan) -> Result<Option<GivenLogs>, OpenError> {
        let Some(Value::Object(design)) = design_of(plan) else { return Ok(None) };
        let Some(written) = design.get("logs") else { return Ok(None) };
        let (Value::Object(written), 1) = (written, design.len()) else {
            let message = "Raft's design has only `logs`, a table of servers";
            return Err(OpenError::new("design", "bad-design", message, "for example `logs = { S1 = [1, 1, 2] }`"));
        };
        let mut logs = GivenLogs(vec![Vec::new(); plan.cluster.servers.into()]);
        let mut keys = vec![""; logs.0.len()];
        for (key, terms) in written {
            let Some(node) = plan.cluster.node(key).filter(|node| !plan.cluster.is_client(*node)) else {
                let message = format!("{key} has a given log, but the servers are S1 to S{}", plan.cluster.servers);
                return Err(refusal(key, message, "remove this log, or add servers"));
            };
            if !std::mem::replace(&mut keys[node.index()], key.as_str()).is_empty() {
                return Err(refusal(key, format!("{key} has two logs"), "keep one"));
            }
            logs.0[node.index()] = terms_of(key, terms)?;
        }
        for (server, key) in keys.iter().enumerate() {
            match logs.flaw(server) {
                None => {}
                Some(Flaw::FallingTerm { index }) => {
                    let message = format!("entry {index} of {key} has a lower term than entry {}", index - 1);
                    return Err(refusal(key, message, "terms never decrease along a log"));
                }
                Some(Flaw::Mismatch { index, other }) => {
                    let other = keys[other];
                    let message =
                        format!("{other} and {key} have the same term at entry {index}, but differ at entry {}", index - 1);
                    return Err(refusal(key, message, "by Log Matching, logs that share an entry agree in all earlier ones"));
                }
            }
        }
        Ok(Some(logs))
    }

    pub(super) fn flaw(&self, server: usize) -> Option<Flaw> {
        let log = &self.0[server];
        for at in 1..log.len() {
            if log[at] < log[at - 1] {
                return Some(Flaw::FallingTerm { index: at + 1 });
            }
            let contradicts = |other: &Vec<Term>| other.get(at) == Some(&log[at]) && other[at - 1] != log[at - 1];
            if let Some(other) = self.0[..server].iter().position(contradicts) {
                return Some(Flaw::Mismatch { index: at + 1, other });
            }
        }
        None
    }

    /// The term in which all servers start: the highest of any entry. In a lower one, a term could get a second leader.
    pub(super) fn term(&self) -> Term {
        self.0.iter().flatten().copied().max().unwrap_or(0)
    }

    /// A node's disk. The entries are no-ops, because no client of the run has asked for them.
    pub(crate) fn records(&self, node: NodeId) -> Vec<Record> {
        let Some(log) = self.0.get(node.index()) else { return Vec::new() };
        let mut records = Vec::new();
        if self.term() > 0 {
            records.push(Record::HardState(HardState { term: self.term(), voted_for: None }));
        }
        if !log.is_empty() {
            let entries = log.iter().map(|&term| Entry { term, command: Command::Noop }).collect();
            records.push(Record::Append { from: 1, entries });
        }
        records
    }
}

/// Drops the logs of servers that a smaller cluster no longer has.
pub(crate) fn fit_to_cluster(plan: &mut Plan) {
    let Some(mut design) = design_of(plan) else { return };
    let Some(Value::Object(logs)) = design.get_mut("logs") else { return };
    logs.retain(|key, _| plan.cluster.node(key).is_some());
    plan.design = Some(to_json(&design));
}

fn design_of(plan: &Plan) -> Option<Value> {
    netsplit_json::parse(plan.design.as_deref()?).ok()
}

fn terms_of(key: &str, written: &Value) -> Result<Vec<Term>, OpenError> {
    let Some(items) = written.as_array().filter(|items| items.len() <= ENTRIES_MAX) else {
        return Err(refusal(
            key,
            format!("the log of {key} must be a list of at most {ENTRIES_MAX} terms"),
            "for example `[1, 1, 2]`",
        ));
    };
    let mut terms = Vec::new();
    for item in items {
        let Some(term @ 1..=TERM_MAX) = item.as_u64() else {
            let message = format!("entry {} of {key} must be a term from 1 to {TERM_MAX}", terms.len() + 1);
            return Err(refusal(key, message, "for example `[1, 1, 2]`"));
        };
        terms.push(term);
    }
    Ok(terms)
}

fn refusal(key: &str, message: String, hint: &str) -> OpenError {
    OpenError::new(format!("design.logs.{key}"), "bad-design", message, hint)
}
