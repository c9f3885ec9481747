//! Reads the start and the duration of a span, in the units and forms of all exporters.

use super::fields::{array, object, plain, value};
use crate::import::json::Json;
use crate::import::time::{self, Unit};

/// The keys of the three times, in [`plain`] spelling.
pub(super) const START: [&str; 5] = ["starttimeunixnano", "starttime", "starttimestamp", "start", "timestamp"];
pub(super) const END: [&str; 4] = ["endtimeunixnano", "endtime", "endtimestamp", "end"];
pub(super) const DURATION: [&str; 5] = ["duration", "durationnano", "durationnanos", "durationinnanos", "durationms"];
const UNITS: [(&str, Unit); 5] = [("ns", Unit::NS), ("us", Unit::US), ("µs", Unit::US), ("ms", Unit::MS), ("s", Unit::S)];

/// A time as the file has it.
pub(super) struct Written {
    pub(super) key: String,
    pub(super) value: String,
}

impl Written {
    /// False for the values that protobuf and Go write for a missing moment.
    pub(super) fn is_set(&self) -> bool {
        self.value != "0" && !self.value.starts_with("0001-01-01")
    }

    /// The unit that the key names.
    fn named_unit(&self) -> Option<Unit> {
        let key = plain(&self.key);
        key.contains("nano").then_some(Unit::NS).or(key.ends_with("ms").then_some(Unit::MS))
    }

    /// The unit of a numeric moment. In a format of microseconds, a small number is a simulated time and not Unix seconds.
    fn unit(&self, usual: Unit) -> Unit {
        self.named_unit().or(Unit::of_unix(&self.value).filter(|unit| (*unit, usual) != (Unit::S, Unit::US))).unwrap_or(usual)
    }

    pub(super) fn moment_us(&self, usual: Unit) -> Option<u64> {
        self.unit(usual).read(&self.value).or_else(|| time::whole(&self.value)).or_else(|| seconds_and_nanos(&self.value))
    }

    /// A bare number has the unit of a numeric start. Beside a date, its unit is known only for some exporters.
    pub(super) fn duration_us(&self, start: Option<&Written>, usual: Unit) -> Option<u64> {
        let implied = match start {
            None => Some(usual),
            // The collector's exporters for Elasticsearch and ClickHouse.
            Some(start) if usual == Unit::NS && matches!(&*start.key, "@timestamp" | "Timestamp") => Some(Unit::NS),
            Some(start) if Unit::NS.read(&start.value).is_some() => Some(start.unit(usual)),
            // Jaeger's model, as Go's own JSON writes it.
            Some(start) => (usual == Unit::US && start.key == "start_time").then_some(Unit::NS),
        };
        let with_unit = UNITS.iter().find_map(|(name, unit)| unit.read(self.value.strip_suffix(name)?));
        let bare = || self.named_unit().or(implied)?.read(&self.value);
        // A clock that is set back during a span makes its duration negative.
        with_unit.or_else(bare).or_else(|| seconds_and_nanos(&self.value)).or(self.value.starts_with('-').then_some(0))
    }
}

/// Reads protobuf's `{"seconds": 1, "nanos": 2}` or JavaScript's `[1, 2]` as microseconds.
fn seconds_and_nanos(text: &str) -> Option<u64> {
    let (json, mut parts) = (&mut Json::new(text), Vec::new());
    if text.starts_with('{') {
        parts.resize(2, "0".to_owned());
        let mut keep = |key: &str, value| match ["sec", "nano"].iter().position(|start| key.starts_with(start)) {
            Some(at) => parts[at] = value,
            None => parts.push(value),
        };
        object(json, &mut |json, key| value(json).map(|value| keep(key, value))).ok()?;
    } else {
        array(json, &mut |json| value(json).map(|part| parts.push(part))).ok()?;
    }
    let [seconds, nanos] = &parts[..] else { return None };
    Unit::S.read(seconds)?.checked_add(Unit::NS.read(nanos)?)
}
