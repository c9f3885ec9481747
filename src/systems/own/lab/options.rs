//! Reads the keys of a design that shape the requests and their checks.

use super::core::options::{ALL_PPM, Options};
use netsplit_json::Value;
use netsplit_judge::Isolation;

/// A key with a bad value, and the values that it takes.
type Refusal = (&'static str, String);

/// The options of a design, and the isolation levels that it demands.
pub(super) fn read(design: &Value) -> Result<(Options, Isolation), Refusal> {
    let count = |key, default, most: u64| {
        let read = |value: &Value| value.as_u64().filter(|count| (1..=most).contains(count));
        optional(design, key, &format!("a whole number from 1 to {most}"), read).map(|count| count.unwrap_or(default) as u32)
    };
    let share = |value: &Value| value.as_f64().filter(|share| (0.0..=1.0).contains(share));
    let levels = |value: &Value| Isolation::parse(value.as_str()?).ok();
    let examples = "isolation levels such as read-uncommitted, read-committed or strict-serializable";
    let options = Options {
        has_exponential_delays: optional(design, "delays", "\"exponential\"", |value| (value == "exponential").then_some(()))?
            .is_some(),
        availability_ppm: optional(design, "availability", "a number from 0 to 1", share)?
            .map(|share| (share * f64::from(ALL_PPM)).round() as u32),
        key_count: count("key_count", 10, 10_000)?,
        max_txn_length: count("max_txn_length", 4, 100)?,
        max_writes_per_key: count("max_writes_per_key", 16, 1_000_000_000)?,
    };
    Ok((options, optional(design, "consistency_models", examples, levels)?.unwrap_or_default()))
}

fn optional<T>(design: &Value, key: &'static str, takes: &str, read: impl Fn(&Value) -> Option<T>) -> Result<Option<T>, Refusal> {
    design.get(key).map(|value| read(value).ok_or_else(|| (key, takes.to_owned()))).transpose()
}
