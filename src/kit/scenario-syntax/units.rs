//! The quantities in a scenario, each written as text with its unit: times, probabilities and playback speeds.

use serde::{Deserialize, Serialize, de};
use std::fmt;
use std::str::FromStr;

/// A point or a duration in virtual time, written `150 ms`, `1.2 s`, `800 us`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Time {
    /// Microseconds.
    pub us: u64,
}

/// A signed duration, written `400 ms`, `-2 s`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Shift {
    /// Microseconds.
    pub us: i64,
}

/// A range of durations, written `1 ms to 5 ms`, or `3 ms` if both bounds are equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    /// The lower bound.
    pub min: Time,
    /// The upper bound.
    pub max: Time,
}

/// A probability, written `30 %`, `0.01 %`, `250 ppm`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Chance {
    /// Parts per million.
    pub ppm: u32,
}

/// Speed of playback, written `30 x slower`, `real time`, `10 x faster`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// One virtual second takes this many real seconds.
    Slower(u32),
    /// This many virtual seconds pass per real second; 1 is real time.
    Faster(u32),
}

impl Default for Pace {
    fn default() -> Pace {
        Pace::Faster(1)
    }
}

impl Pace {
    /// Virtual microseconds per real millisecond, at least 1.
    pub fn us_per_ms(self) -> u64 {
        match self {
            Pace::Slower(times) => (1_000 / u64::from(times.max(1))).max(1),
            Pace::Faster(times) => 1_000 * u64::from(times),
        }
    }
}

const DURATION: &str = "a duration such as 150 ms, 1.2 s or 800 us";

impl FromStr for Time {
    type Err = String;

    fn from_str(text: &str) -> Result<Time, String> {
        let text = text.trim();
        let unit_at = text.find(char::is_alphabetic).ok_or_else(|| format!("`{text}` is not {DURATION}"))?;
        let (number, unit) = text.split_at(unit_at);
        let unit_us: u64 = match unit.to_ascii_lowercase().as_str() {
            "us" | "µs" | "μs" => 1,
            "ms" => 1_000,
            "s" | "sec" | "second" | "seconds" => 1_000_000,
            "min" | "minute" | "minutes" => 60_000_000,
            "h" => 3_600_000_000,
            _ => return Err(format!("`{unit}` is not a unit of time: us, ms, s, min or h")),
        };
        scaled(number.trim(), unit_us).map(|us| Time { us }).ok_or_else(|| format!("`{text}` is not {DURATION}"))
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.us {
            0 => f.write_str("0 s"),
            us if us >= 1_000_000 => fmt_scaled(f, us, 1_000_000, "s"),
            us if us >= 1_000 => fmt_scaled(f, us, 1_000, "ms"),
            us => write!(f, "{us} us"),
        }
    }
}

impl FromStr for Shift {
    type Err = String;

    fn from_str(text: &str) -> Result<Shift, String> {
        let text = text.trim();
        let (sign, rest) = match text.strip_prefix(['-', '−']) {
            Some(rest) => (-1, rest),
            None => (1, text.strip_prefix('+').unwrap_or(text)),
        };
        let us = i64::try_from(rest.parse::<Time>()?.us).map_err(|_| format!("`{text}` is too long"))?;
        Ok(Shift { us: sign * us })
    }
}

impl fmt::Display for Shift {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", if self.us < 0 { "-" } else { "" }, Time { us: self.us.unsigned_abs() })
    }
}

impl FromStr for Span {
    type Err = String;

    fn from_str(text: &str) -> Result<Span, String> {
        let (min, max) = match text.to_ascii_lowercase().split_once(" to ") {
            None => {
                let both: Time = text.parse()?;
                (both, both)
            }
            Some((min, max)) => (min.parse()?, max.parse()?),
        };
        if min > max {
            return Err(format!("`{text}` is empty: {min} is longer than {max}"));
        }
        Ok(Span { min, max })
    }
}

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.min == self.max { write!(f, "{}", self.min) } else { write!(f, "{} to {}", self.min, self.max) }
    }
}

impl FromStr for Chance {
    type Err = String;

    fn from_str(text: &str) -> Result<Chance, String> {
        let text = text.trim();
        let ppm = match (text.strip_suffix('%'), text.strip_suffix("ppm")) {
            (Some(number), _) => scaled(number.trim(), 10_000),
            (_, Some(number)) => scaled(number.trim(), 1),
            (None, None) => None,
        };
        match ppm {
            Some(ppm @ 0..=1_000_000) => Ok(Chance { ppm: ppm as u32 }),
            Some(_) => Err(format!("`{text}` is too high: a probability is at most 100 %")),
            None => Err(format!("`{text}` is not a probability such as 30 % or 250 ppm")),
        }
    }
}

impl fmt::Display for Chance {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt_scaled(f, u64::from(self.ppm), 10_000, "%")
    }
}

impl FromStr for Pace {
    type Err = String;

    fn from_str(text: &str) -> Result<Pace, String> {
        let wrong = || format!("`{text}` is not a speed such as 30 x slower, real time or 10 x faster");
        let text = text.to_ascii_lowercase();
        if text.trim() == "real time" {
            return Ok(Pace::Faster(1));
        }
        let (number, way) = text.split_once(['x', '×']).ok_or_else(wrong)?;
        match (number.trim().parse::<u32>(), way.trim()) {
            (Ok(times @ 1..=1_000), "slower") => Ok(Pace::Slower(times)),
            (Ok(times @ 1..=1_000_000), "faster") => Ok(Pace::Faster(times)),
            _ => Err(wrong()),
        }
    }
}

impl fmt::Display for Pace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Pace::Faster(1) => f.write_str("real time"),
            Pace::Slower(times) => write!(f, "{times} x slower"),
            Pace::Faster(times) => write!(f, "{times} x faster"),
        }
    }
}

macro_rules! written_as_text {
    ($($type:ty),*) => {$(
        impl Serialize for $type {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_str(self)
            }
        }

        impl<'de> Deserialize<'de> for $type {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                String::deserialize(deserializer)?.parse().map_err(de::Error::custom)
            }
        }
    )*};
}
written_as_text!(Time, Shift, Span, Chance, Pace);

/// A decimal such as `1.25` times `unit`, computed exactly. `None` if it is malformed, or the result is not whole or too large.
fn scaled(number: &str, unit: u64) -> Option<u64> {
    let (whole, part) = number.split_once('.').unwrap_or((number, "0"));
    let digits = |text: &str| !text.is_empty() && text.len() <= 15 && text.bytes().all(|b| b.is_ascii_digit());
    if !digits(whole) || !digits(part) {
        return None;
    }
    let scale = 10u128.pow(part.len() as u32);
    let parts = part.parse::<u128>().ok()? * u128::from(unit);
    if parts % scale != 0 {
        return None;
    }
    let all = whole.parse::<u128>().ok()? * u128::from(unit) + parts / scale;
    // Whole microseconds that also fit a signed number and a JavaScript one.
    u64::try_from(all).ok().filter(|all| *all < 1 << 53)
}

/// Writes `value / unit` as a decimal without trailing zeros, followed by the unit's name.
fn fmt_scaled(f: &mut fmt::Formatter<'_>, value: u64, unit: u64, name: &str) -> fmt::Result {
    let (whole, part) = (value / unit, value % unit);
    if part == 0 {
        return write!(f, "{whole} {name}");
    }
    let width = unit.ilog10() as usize;
    let digits = format!("{part:0width$}");
    write!(f, "{whole}.{} {name}", digits.trim_end_matches('0'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check<T: FromStr<Err = String> + fmt::Display>(text: &str, expect: Result<&str, &str>) {
        match (text.parse::<T>(), expect) {
            (Ok(value), Ok(shown)) => assert_eq!(value.to_string(), shown),
            (Err(error), Err(part)) => assert!(error.contains(part), "{error}"),
            (got, _) => panic!("{text}: {:?}, expected {expect:?}", got.map(|value| value.to_string())),
        }
    }

    #[test]
    fn times_are_whole_microseconds() {
        check::<Time>("150 ms", Ok("150 ms"));
        check::<Time>("1.204 s", Ok("1.204 s"));
        check::<Time>("1200ms", Ok("1.2 s"));
        check::<Time>("0 s", Ok("0 s"));
        check::<Time>("2 min", Ok("120 s"));
        check::<Time>("0.5 us", Err("not a duration"));
        check::<Time>("12", Err("not a duration"));
        check::<Time>("12 parsecs", Err("not a unit of time"));
        check::<Time>("-1 s", Err("not a duration"));
        check::<Time>("99999999999999 h", Err("not a duration"));
        check::<Shift>("-1.5 s", Ok("-1.5 s"));
        check::<Span>("1 ms to 5 ms", Ok("1 ms to 5 ms"));
        check::<Span>("3 ms", Ok("3 ms"));
        check::<Span>("5 ms to 1 ms", Err("is empty"));
    }

    #[test]
    fn chances_and_speeds_are_written_in_words() {
        check::<Chance>("30 %", Ok("30 %"));
        check::<Chance>("250 ppm", Ok("0.025 %"));
        check::<Chance>("101 %", Err("too high"));
        check::<Chance>("0.3", Err("not a probability"));
        check::<Pace>("30 x slower", Ok("30 x slower"));
        check::<Pace>("1 x faster", Ok("real time"));
        check::<Pace>("0 x slower", Err("not a speed"));
        assert_eq!(Pace::Slower(30).us_per_ms(), 33);
    }
}
