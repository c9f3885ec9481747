//! JSON numbers, including those with more digits than a 64-bit float holds.

use std::borrow::Cow;
use std::cmp::Ordering;
use std::fmt;

/// A type for the numbers of a [`Json`](super::Json).
pub trait Numeric {
    /// Converts a text that follows JSON's grammar for numbers.
    fn read(text: &str) -> Self;
    /// The number in the form that tests compare.
    fn number(&self) -> Cow<'_, Number>;
}

/// A number with all its digits. Spelling does not matter: 20 equals 2e1, and -0 equals 0.
#[derive(Clone, Debug, PartialEq)]
pub struct Number {
    nearest: f64,
    /// Set if printing `nearest` does not give the number back.
    long: Option<Box<Long>>,
}

#[derive(Clone, Debug, PartialEq)]
struct Long {
    magnitude: Magnitude,
    /// How the number compares to its nearest float.
    side: Ordering,
}

/// The value 0.`digits` × 10^`exponent`. The digits neither start nor end with 0, so the derived order is the numeric one.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Magnitude {
    exponent: i64,
    digits: String,
}

impl Magnitude {
    fn of(text: &str) -> Magnitude {
        let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
        let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
        let all = [whole.trim_start_matches('-'), fraction].concat();
        let significant = all.trim_start_matches('0');
        if significant.is_empty() {
            return Magnitude { exponent: i64::MIN, digits: String::new() };
        }
        let exponent = exponent.parse().unwrap_or(if exponent.starts_with('-') { i32::MIN } else { i32::MAX });
        let exponent = i64::from(exponent) + significant.len() as i64 - fraction.len() as i64;
        Magnitude { exponent, digits: significant.trim_end_matches('0').to_owned() }
    }
}

impl Number {
    /// The number as a float, unless that would overflow, underflow or lose digits.
    pub(super) fn exact(&self) -> Option<f64> {
        self.long.is_none().then_some(self.nearest)
    }

    /// How the number compares to a bound. `None` for NaN.
    pub(super) fn compare(&self, bound: f64) -> Option<Ordering> {
        let side = self.long.as_ref().map_or(Ordering::Equal, |long| long.side);
        self.nearest.partial_cmp(&bound).map(|order| order.then(side))
    }
}

impl Numeric for Number {
    fn read(text: &str) -> Number {
        let nearest = f64::read(text);
        if text.len() <= f64::DIGITS as usize && nearest.is_normal() {
            return Number { nearest, long: None };
        }
        let magnitude = Magnitude::of(text);
        let size = if nearest.is_infinite() {
            Ordering::Less
        } else if magnitude == Magnitude::of(&format!("{nearest:.1e}")) && nearest.is_subnormal() {
            // Java prints at least two digits, so its smallest float is 4.9e-324 and not 5e-324.
            Ordering::Equal
        } else {
            magnitude.cmp(&Magnitude::of(&format!("{nearest:e}")))
        };
        let side = if nearest.is_sign_negative() { size.reverse() } else { size };
        Number { nearest, long: side.is_ne().then(|| Box::new(Long { magnitude, side })) }
    }

    fn number(&self) -> Cow<'_, Number> {
        Cow::Borrowed(self)
    }
}

impl Numeric for f64 {
    fn read(text: &str) -> f64 {
        text.parse().unwrap_or(f64::NAN)
    }

    fn number(&self) -> Cow<'_, Number> {
        Cow::Owned(Number { nearest: *self, long: None })
    }
}

/// Writes valid JSON, with an exponent only for very large and very small numbers.
impl fmt::Display for Number {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sign = if self.nearest.is_sign_negative() { "-" } else { "" };
        let Some(long) = &self.long else {
            return match self.nearest.abs() {
                0.0 => f.write_str("0"),
                1e-6..1e21 => write!(f, "{}", self.nearest),
                f64::INFINITY => write!(f, "{sign}1e999"),
                size if size.is_nan() => f.write_str("null"),
                _ => write!(f, "{:e}", self.nearest),
            };
        };
        let Magnitude { exponent, digits } = &long.magnitude;
        let (width, exponent) = if (1..=40).contains(exponent) { (*exponent as usize, 0) } else { (1, exponent - 1) };
        let (whole, fraction) = digits.split_at(width.min(digits.len()));
        write!(f, "{sign}{whole:0<width$}{}{fraction}", if fraction.is_empty() { "" } else { "." })?;
        if exponent == 0 { Ok(()) } else { write!(f, "e{exponent}") }
    }
}
