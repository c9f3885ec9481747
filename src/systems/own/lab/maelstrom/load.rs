//! Maelstrom's flags for a workload, as parts of a plan.

use crate::core::design::Workload;
use crate::options;
use crate::requests;
use netsplit_base::time::SECOND;
use netsplit_json::{Value, json};
use netsplit_sim::plan::{Action, Generator, Plan, Setting};

/// The requests of a test, and the demands on the replies. The defaults are Maelstrom's.
#[derive(Clone, Debug)]
pub struct Load {
    /// The requests of all clients per second.
    pub rate: f64,
    /// The start of the requests.
    pub start_us: u64,
    /// The duration of the requests.
    pub time_limit_us: u64,
    /// The mean delay between servers, on which the timeout of `lin-kv` depends.
    pub latency_us: u64,
    /// The share of operations that must succeed, from 0 to 1.
    pub availability: Option<f64>,
    /// The isolation levels of transactions; empty for strict serializability.
    pub levels: Vec<String>,
    /// The number of keys in use at a time.
    pub key_count: Option<u32>,
    /// The most steps in a transaction.
    pub max_txn_length: Option<u32>,
    /// The number of writes after which a new key replaces an old one.
    pub max_writes_per_key: Option<u32>,
    /// The time between the last request or fault and the final reads.
    pub recovery_us: u64,
}

impl Default for Load {
    fn default() -> Load {
        Load {
            rate: 5.0,
            start_us: 0,
            time_limit_us: 60 * SECOND,
            latency_us: 0,
            availability: None,
            levels: Vec::new(),
            key_count: None,
            max_txn_length: None,
            max_writes_per_key: None,
            recovery_us: 10 * SECOND,
        }
    }
}

impl Load {
    /// Completes a plan that has its design, clients and faults. The error names a flag.
    pub fn apply(&self, plan: &mut Plan) -> Result<(), String> {
        let mut design: Value = plan.design.as_ref().and_then(|text| netsplit_json::parse(text).ok()).unwrap_or_default();
        let known = super::WORKLOADS.iter().position(|name| design["workload"] == *name);
        let workload = Workload::ALL[known.ok_or_else(|| format!("--workload takes one of {}", super::WORKLOADS.join(", ")))?];
        // Maelstrom's check of `echo` fails on any request without a reply.
        let stops_nodes = plan.faults.iter().any(|fault| matches!(fault.action, Action::Crash(_) | Action::Pause(_)));
        let options = [
            ("clients", json!("maelstrom")),
            ("availability", json!(self.availability.or((workload == Workload::Echo && !stops_nodes).then_some(1.0)))),
            ("consistency_models", json!((!self.levels.is_empty()).then(|| self.levels.join(",")))),
            ("key_count", json!(self.key_count)),
            ("max_txn_length", json!(self.max_txn_length)),
            ("max_writes_per_key", json!(self.max_writes_per_key)),
        ];
        options.into_iter().filter(|(_, value)| !value.is_null()).for_each(|(key, value)| design[key] = value);
        options::read(&design)
            .map_err(|(key, takes)| format!("--{} takes {takes}, not {}", key.replace('_', "-"), design[key]))?;
        plan.design = Some(design.to_string());
        plan.workload.generator = Some(self.generator(workload, plan.cluster.clients));
        let timeout_us = match workload {
            Workload::LinKv => self.latency_us.saturating_mul(10).clamp(SECOND, 60 * SECOND),
            _ => 5 * SECOND,
        };
        let settings = [("timeout_us", timeout_us), ("quiet_us", self.recovery_us)];
        plan.settings.extend(settings.map(|(name, value)| Setting { name: name.to_owned(), value: value as i64 }));
        Ok(())
    }

    /// The clients draw the verbs and the keys, so only the times matter.
    fn generator(&self, workload: Workload, clients: u16) -> Generator {
        let end_us = self.start_us + self.time_limit_us;
        let every_us = (f64::from(clients) * 1e6 / self.rate).clamp(2.0, 1e12) as u64;
        let (start_us, every_us) = if self.rate > 0.0 { (self.start_us, every_us) } else { (end_us, 2) };
        let mix = requests::verbs(workload).iter().map(|verb| ((*verb).to_owned(), 1)).collect();
        Generator { start_us, end_us, every_us_min: every_us / 2, every_us_max: every_us + every_us / 2, keys: 1, mix }
    }
}
