//! Compares numbers by value: `10`, `10.0`, `1.0E1` and Clojure's `10N` and `10M` are equal. Nothing is rounded.

use std::fmt;

/// The maximum number of padding zeros before a number is written with an exponent.
const ZEROS_MAX: i64 = 20;

/// An exact decimal number: `digits` times ten to the power of `exponent`.
#[derive(Debug)]
pub(super) struct Decimal {
    negative: bool,
    /// The significant digits, without leading or trailing zeros; empty for zero.
    digits: String,
    exponent: i64,
}

impl Decimal {
    pub(super) fn parse(word: &str) -> Option<Decimal> {
        let unsigned = word.strip_prefix(['+', '-']).unwrap_or(word);
        let unsigned = unsigned.strip_suffix(['N', 'M']).unwrap_or(unsigned);
        let (mantissa, exponent) = unsigned.split_once(['e', 'E']).unwrap_or((unsigned, "0"));
        let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
        if whole.len() + fraction.len() == 0 || !whole.bytes().chain(fraction.bytes()).all(|byte| byte.is_ascii_digit()) {
            return None;
        }
        let all = [whole, fraction].concat();
        let digits = all.trim_end_matches('0');
        let exponent = i64::from(exponent.parse::<i32>().ok()?) + whole.len() as i64 - digits.len() as i64;
        Some(Decimal { negative: word.starts_with('-'), digits: digits.trim_start_matches('0').to_owned(), exponent })
    }
}

/// Writes the canonical spelling of the value.
impl fmt::Display for Decimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Decimal { negative, digits, exponent } = self;
        let (sign, point) = (if *negative { "-" } else { "" }, digits.len() as i64 + exponent);
        let zeros = |count: i64| "0".repeat(count as usize);
        if digits.is_empty() {
            f.write_str("0")
        } else if *exponent > ZEROS_MAX || point < -ZEROS_MAX {
            let (first, rest) = digits.split_at(1);
            write!(f, "{sign}{first}.{rest:0<1}E{}", point - 1)
        } else if *exponent >= 0 {
            write!(f, "{sign}{digits}{}", zeros(*exponent))
        } else if point > 0 {
            let (whole, fraction) = digits.split_at(point as usize);
            write!(f, "{sign}{whole}.{fraction}")
        } else {
            write!(f, "{sign}0.{}{digits}", zeros(-point))
        }
    }
}

/// The value of a token, if it is an integer that fits in an `i64`.
pub(super) fn whole_number(word: &str) -> Option<i64> {
    word.parse().ok().or_else(|| Decimal::parse(word)?.to_string().parse().ok())
}
