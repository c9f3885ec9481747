//! Reads the start and the duration of a span, in the units and forms of all exporters.

use super::fields::{array, object, plain, value};
use crate::time::{self, Unit};
use netsplit_base::json_reader::Json;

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
        if key.contains("nano") {
            Some(Unit::NS)
        } else if key.ends_with("ms") {
            Some(Unit::MS)
        } else {
            None
        }
    }

    /// The unit of a numeric timestamp: the one that its key names, or else the one that makes it a plausible Unix time, or else
    /// `usual`, the unit of the file's format.
    fn unit(&self, usual: Unit) -> Unit {
        if let Some(named) = self.named_unit() {
            return named;
        }
        match Unit::of_unix(&self.value) {
            // In a format of microseconds, a number this small is a simulated time and not Unix seconds.
            Some(Unit::S) if usual == Unit::US => usual,
            Some(unit) => unit,
            None => usual,
        }
    }

    /// Reads a moment that is a number, a date, or a pair of seconds and nanoseconds. `usual` is the unit of the file's format.
    pub(super) fn moment_us(&self, usual: Unit) -> Option<u64> {
        self.unit(usual).read(&self.value).or_else(|| time::whole(&self.value)).or_else(|| seconds_and_nanos(&self.value))
    }

    /// Reads a duration that is a number with a unit, a bare number, or a pair of seconds and nanoseconds. A bare number takes
    /// its unit from the key, the span's `start`, or the format's `usual` unit. `None` if the value is unreadable or its unit is
    /// unknown.
    pub(super) fn duration_us(&self, start: Option<&Written>, usual: Unit) -> Option<u64> {
        for (suffix, unit) in UNITS {
            if let Some(number) = self.value.strip_suffix(suffix)
                && let Some(us) = unit.read(number)
            {
                return Some(us);
            }
        }
        if let Some(unit) = self.named_unit().or(implied_unit(start, usual))
            && let Some(us) = unit.read(&self.value)
        {
            return Some(us);
        }
        // A clock that is set back during a span makes its duration negative.
        if self.value.starts_with('-') {
            return Some(0);
        }
        seconds_and_nanos(&self.value)
    }
}

/// The unit of a span's duration that is a bare number. It is that of a numeric `start`, or the format's `usual` unit without a
/// start. If the start is a date, the result is `None` unless its key identifies the exporter.
fn implied_unit(start: Option<&Written>, usual: Unit) -> Option<Unit> {
    let Some(start) = start else { return Some(usual) };
    // The collector's exporters for Elasticsearch and ClickHouse.
    if usual == Unit::NS && matches!(&*start.key, "@timestamp" | "Timestamp") {
        return Some(Unit::NS);
    }
    let is_numeric = Unit::NS.read(&start.value).is_some();
    if is_numeric {
        return Some(start.unit(usual));
    }
    // Jaeger's model, as Go's own JSON writes it.
    if usual == Unit::US && start.key == "start_time" {
        return Some(Unit::NS);
    }
    None
}

/// Reads protobuf's `{"seconds": 1, "nanos": 2}` or JavaScript's `[1, 2]` as microseconds.
fn seconds_and_nanos(text: &str) -> Option<u64> {
    let [seconds, nanos] = if text.starts_with('{') { protobuf_pair(text)? } else { array_pair(text)? };
    Unit::S.read(&seconds)?.checked_add(Unit::NS.read(&nanos)?)
}

/// The seconds and nanoseconds of an object that has no other member. Protobuf omits a member that is 0.
fn protobuf_pair(text: &str) -> Option<[String; 2]> {
    let mut seconds = "0".to_owned();
    let mut nanos = "0".to_owned();
    let mut has_others = false;
    let read = object(&mut Json::new(text), &mut |json, key| {
        let number = value(json)?;
        if key.starts_with("sec") {
            seconds = number;
        } else if key.starts_with("nano") {
            nanos = number;
        } else {
            has_others = true;
        }
        Ok(())
    });
    if read.is_err() || has_others { None } else { Some([seconds, nanos]) }
}

/// The elements of an array that has exactly two.
fn array_pair(text: &str) -> Option<[String; 2]> {
    let mut elements = Vec::new();
    let read = array(&mut Json::new(text), &mut |json| {
        elements.push(value(json)?);
        Ok(())
    });
    if read.is_err() { None } else { elements.try_into().ok() }
}
