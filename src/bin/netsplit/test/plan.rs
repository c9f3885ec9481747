//! The plan that the flags describe. It never names the program.

use super::arguments::{Arguments, Distribution};
use super::nemesis;
use netsplit_base::NodeId;
use netsplit_json::json;
use netsplit_own::maelstrom::Load;
use netsplit_scenario::Diagnostic;
use netsplit_sim::plan::{Channel, ChannelPatch, ChannelRule, Cluster, Network, Plan, Selector};

pub(super) const SERVICES: [&str; 4] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];
const CLIENTS_MAX: u16 = 500;
/// The most nemesis intervals in a test.
const INTERVALS_MAX: u64 = 1_000;

pub(super) fn plan(arguments: &Arguments, seed: u64) -> Result<Plan, Diagnostic> {
    check_size(arguments)?;
    let mut plan = Plan::new("own", arguments.node_count + SERVICES.len() as u16, seed);
    plan.cluster.clients = arguments.clients();
    let mut design = json!({ "workload": arguments.workload, "services": SERVICES, "topology": arguments.topology });
    if arguments.latency_dist == Distribution::Exponential {
        design["delays"] = "exponential".into();
    }
    plan.design = Some(design.to_string());
    plan.network = network(arguments, plan.cluster);
    plan.faults = nemesis::faults(arguments, seed);
    let load = Load {
        rate: arguments.rate,
        start_us: 0,
        time_limit_us: arguments.time_limit_us,
        latency_us: arguments.latency_us,
        availability: arguments.availability,
        levels: arguments.consistency_models.iter().map(|level| level.trim().to_owned()).collect(),
        key_count: arguments.key_count,
        max_txn_length: arguments.max_txn_length,
        max_writes_per_key: arguments.max_writes_per_key,
        recovery_us: arguments.recovery_us,
    };
    load.apply(&mut plan).map_err(|message| Diagnostic::at("", message, ""))?;
    Ok(plan)
}

fn check_size(arguments: &Arguments) -> Result<(), Diagnostic> {
    if arguments.clients() > CLIENTS_MAX {
        return Err(Diagnostic::at("--concurrency", format!("a test has at most {CLIENTS_MAX} clients"), ""));
    }
    if arguments.recovery_us > 60_000_000 {
        return Err(Diagnostic::at("--recovery-time", "the final reads wait at most 60 seconds", ""));
    }
    if arguments.time_limit_us > INTERVALS_MAX * arguments.nemesis_interval_us {
        let hint = "use a longer interval or a shorter --time-limit";
        return Err(Diagnostic::at("--nemesis-interval", format!("a test has at most {INTERVALS_MAX} intervals"), hint));
    }
    Ok(())
}

/// Only messages between servers and services take time. Unless that time is constant, they overtake each other.
fn network(arguments: &Arguments, cluster: Cluster) -> Network {
    let mean_us = arguments.latency_us;
    let set = match arguments.latency_dist {
        Distribution::Constant => ChannelPatch { delay_us: Some((mean_us, mean_us)), ..ChannelPatch::default() },
        _ => ChannelPatch { reorder_ppm: Some(1_000_000), reorder_us_max: Some(2 * mean_us), ..ChannelPatch::default() },
    };
    let servers: Vec<NodeId> = (0..cluster.servers).map(NodeId).collect();
    let select = Selector { from: servers.clone(), to: servers, ..Selector::default() };
    Network {
        default: Channel { delay_us_min: 0, delay_us_max: 0, ..Channel::default() },
        rules: (mean_us > 0).then_some(ChannelRule { select, set }).into_iter().collect(),
    }
}
