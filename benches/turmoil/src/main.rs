//! Prints the simulated seconds for each second of CPU time, and the time and memory of a long run.

#[path = "../../peers/src/measure.rs"]
mod measure;

use measure::{medians, report, timed};
use netsplit_testing::{Options, simulate};
use netsplit_turmoil::hosts;
use raft_rs::Server;
use std::time::Duration;

/// As a file, the playground has the same traffic with each seed, as the hosts of turmoil do.
const PLAY: &str = include_str!("../../../src/systems/own/lab/play.toml");
const SEEDS: u64 = 20;
const LENGTH: Duration = Duration::from_secs(30);
/// Three clients ask five times a second each, and the first election takes a moment.
const RESULTS_MIN: u64 = SEEDS * LENGTH.as_secs() * 14;
const QUARTER_HOUR: Duration = Duration::from_secs(900);

fn main() {
    // This comes first, so that the process's peak is the hour's.
    measure_an_hour();
    let [ours, usual, coarse] = medians([&in_netsplit, &|| under_turmoil(1), &|| under_turmoil(10)]);
    report("adapter: turmoil with its default tick of 1 ms", "simulated s per s", &ours, "turmoil", &usual);
    report("adapter: turmoil with a tick of 10 ms", "simulated s per s", &ours, "turmoil", &coarse);
}

fn in_netsplit() -> f64 {
    let mut results = 0;
    let ((), seconds) = timed(|| {
        simulate(PLAY, Options::new().program::<Server>().seeds(SEEDS), |cluster| {
            cluster.run(LENGTH);
            results += cluster.field::<u64>("n0", "succeeded");
        });
    });
    speed(results, seconds)
}

fn under_turmoil(tick_ms: u64) -> f64 {
    let (results, seconds) = timed(|| (1..=SEEDS).map(|seed| hosts::run(seed, LENGTH, Duration::from_millis(tick_ms))).sum());
    speed(results, seconds)
}

fn speed(results: u64, seconds: f64) -> f64 {
    assert!(results >= RESULTS_MIN, "only {results} operations got a result");
    SEEDS as f64 * LENGTH.as_secs_f64() / seconds
}

fn measure_an_hour() {
    let mut quarters = Vec::new();
    simulate(PLAY, Options::new().program::<Server>(), |cluster| {
        quarters.extend((0..4).map(|_| timed(|| cluster.run(QUARTER_HOUR)).1));
    });
    print_figure("hour: first quarter", quarters[0], "s");
    print_figure("hour: last quarter", quarters[3], "s");
    if let Some(megabytes) = peak_megabytes() {
        print_figure("hour: memory", megabytes, "MB");
    }
}

/// Only Linux has this file.
fn peak_megabytes() -> Option<f64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let kibibytes: f64 = status.split_once("VmHWM:")?.1.split_whitespace().next()?.parse().ok()?;
    Some(kibibytes * 1024.0 / 1e6)
}

fn print_figure(name: &str, value: f64, unit: &str) {
    println!(r#"{{"name":"{name}","value":{value:.3},"unit":"{unit}","peer":null,"peer_value":null}}"#);
}
