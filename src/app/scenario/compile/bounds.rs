//! Checks that a time, a rate or a position lies in its range.

use crate::diagnostic::Diagnostic;
use crate::schema as text;

/// Reports numbers that are out of range. It needs no names, and nothing of the system.
pub(super) struct Bounds<'a> {
    pub(super) errors: &'a mut Vec<Diagnostic>,
}

impl Bounds<'_> {
    pub(super) fn within(&mut self, path: &str, at: text::Time, end: text::Time) {
        // An end of 0 has its own error.
        if at > end && end.us > 0 {
            self.errors.push(Diagnostic::at(
                path,
                format!("{at} is beyond the end of the run"),
                format!("at most {end}, or set a later `plan.end`"),
            ));
        }
    }

    pub(super) fn rate(&mut self, path: &str, ppm: i64) {
        if ppm <= -1_000_000 {
            self.errors.push(Diagnostic::at(path, "a clock cannot stop or run backward", "more than -1000000"));
        }
        if ppm > 1_000_000_000 {
            self.errors.push(Diagnostic::at(path, "this clock rate is too high", "at most 1000000000"));
        }
    }

    pub(super) fn ordinal(&mut self, path: &str, number: &str) -> Option<u32> {
        let found = number.parse::<u32>().ok().and_then(|number| number.checked_sub(1));
        if found.is_none() {
            self.errors.push(Diagnostic::at(path, format!("`{number}` is not a valid position"), "positions start at 1"));
        }
        found
    }
}
