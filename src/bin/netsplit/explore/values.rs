//! Parsers for the values of `netsplit explore`'s options.

use crate::duration;
use std::ops::Range;
use std::time::Duration;

/// The end of a range of seeds that was given without one.
pub(super) const NO_END: u64 = u64::MAX;

/// A time such as `60s`, `2m` or `1.5 h`. A bare number counts seconds.
pub(super) fn time_us(text: &str) -> Result<u64, String> {
    let (number, unit) = number_and_unit(text);
    let unit = match unit.as_str() {
        "" | "secs" => "s",
        "m" | "mins" => "min",
        "hr" | "hour" | "hours" => "h",
        other => other,
    };
    duration(&format!("{number}{unit}")).map_err(|_| format!("`{text}` is not a time such as 60s, 2m or 1.5h"))
}

pub(super) fn budget(text: &str) -> Result<Duration, String> {
    match time_us(text)? {
        0 => Err("a search needs some time, such as 60s".to_owned()),
        us => Ok(Duration::from_micros(us)),
    }
}

/// A size in bytes, such as `500MB`, `1.5 GiB` or `2g`.
pub(super) fn bytes(text: &str) -> Result<u64, String> {
    let (number, unit) = number_and_unit(text);
    let unit = unit.strip_suffix('b').unwrap_or(&unit);
    let (prefix, base) = unit.strip_suffix('i').map_or((unit, 1000_f64), |prefix| (prefix, 1024_f64));
    let power = ["k", "m", "g", "t"].into_iter().zip(1..).find(|(known, _)| *known == prefix);
    let bytes = number.parse::<f64>().ok().zip(power).map(|(number, (_, power))| (number * base.powi(power)) as u64);
    bytes.filter(|bytes| *bytes > 0).ok_or_else(|| format!("`{text}` is not a size such as 500MB or 2GiB"))
}

/// `A..B` without B, `A..=B` or `A-B` with it, `A..` without an end, or one seed.
pub(super) fn seeds(text: &str) -> Result<Range<u64>, String> {
    let seed = |part: &str| {
        let digits = part.trim().replace('_', "");
        digits.parse::<u64>().map_err(|_| format!("`{text}` is not a range of seeds such as 0..1000 or 1..=50"))
    };
    let range = if let Some((first, last)) = text.split_once("..=").or_else(|| text.split_once('-')) {
        seed(first)?..seed(last)?.saturating_add(1)
    } else if let Some((first, end)) = text.split_once("..") {
        let or = |part: &str, default| if part.trim().is_empty() { Ok(default) } else { seed(part) };
        or(first, 0)?..or(end, NO_END)?
    } else {
        seed(text)?..seed(text)?.saturating_add(1)
    };
    if range.is_empty() { Err(format!("`{text}` has no seeds: A..B ends before B, and A..=B includes it")) } else { Ok(range) }
}

/// `K/N`, with K from 1 to N.
pub(super) fn shard(text: &str) -> Result<(u64, u64), String> {
    let numbers = text.split_once('/').and_then(|(k, n)| k.trim().parse().ok().zip(n.trim().parse().ok()));
    match numbers {
        Some((k, n)) if (1..=n).contains(&k) => Ok((k, n)),
        Some((_, n @ 1..)) => Err(format!("there is no shard {text}: they are numbered from 1/{n} to {n}/{n}")),
        _ => Err(format!("`{text}` is not a shard such as 2/8")),
    }
}

/// The text before the first letter, and the rest in lowercase.
fn number_and_unit(text: &str) -> (&str, String) {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    (number.trim(), unit.trim().to_lowercase())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_and_sizes_are_read_as_people_type_them() {
        for (text, ms) in [("60", 60_000), ("60s", 60_000), ("2m", 120_000), ("1.5 h", 5_400_000), ("250ms", 250)] {
            assert_eq!(budget(text), Ok(Duration::from_millis(ms)), "{text}");
        }
        for (text, size) in [("500MB", 500_000_000), ("1.5 GiB", 3 << 29), ("2g", 2_000_000_000), ("64Ki", 65_536)] {
            assert_eq!(bytes(text), Ok(size), "{text}");
        }
        assert!(["0", "-1s", "soon", "", "3 parsecs"].iter().all(|text| budget(text).is_err()));
        assert!(["0MB", "-1MB", "500", "MB", "1 parsec"].iter().all(|text| bytes(text).is_err()));
    }

    #[test]
    fn ranges_and_shards_are_never_empty() {
        let ranges = [("0..1_000", 0..1000), ("1..=50", 1..51), ("1-50", 1..51), ("7", 7..8), ("..9", 0..9), ("9..", 9..NO_END)];
        for (text, range) in ranges {
            assert_eq!(seeds(text), Ok(range), "{text}");
        }
        assert!(["5..5", "9..=8", "-1..4", "a..b", ""].iter().all(|text| seeds(text).is_err()));
        assert_eq!(shard("8/8"), Ok((8, 8)));
        assert!(["0/8", "9/8", "0/0", "3", "-1/2"].iter().all(|text| shard(text).is_err()));
    }
}
