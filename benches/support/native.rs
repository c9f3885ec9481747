//! Time and memory natively.

use super::Place;
use std::sync::LazyLock;
use std::time::Instant;

pub const PLACE: Place = Place { name: "native", now_ms, memory_bytes, peak_bytes };

static BEGIN: LazyLock<Instant> = LazyLock::new(Instant::now);

fn now_ms() -> f64 {
    BEGIN.elapsed().as_secs_f64() * 1e3
}

fn memory_bytes() -> u64 {
    status_bytes("VmRSS:")
}

fn peak_bytes() -> u64 {
    status_bytes("VmHWM:")
}

/// A size in the process's status; 0 if /proc does not report it.
fn status_bytes(field: &str) -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let kilobytes = status.split_whitespace().skip_while(|word| *word != field).nth(1);
    kilobytes.and_then(|number| number.parse::<u64>().ok()).unwrap_or(0) * 1_024
}
