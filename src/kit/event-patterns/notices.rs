//! Finds the parts of a valid pattern that have no effect, or that AWS would probably refuse.

use super::strings::StringTest;
use super::value_test::Test;
use super::{Field, Json, Pattern, Remark, complexity};
use std::cmp::Ordering;

impl Pattern {
    /// The notices about this pattern, whatever the event.
    pub(crate) fn notices(&self) -> Vec<Remark> {
        let mut notices = Vec::new();
        for field in &self.fields {
            let tests: Vec<&Test> = field.written.iter().map(|(test, _)| test).collect();
            let found = [
                ("notice.repeated", field.replaces),
                ("notice.exists", tests.len() > 1 && tests.iter().any(|test| matches!(test, Test::Exists(true)))),
                ("notice.anything-but", has_idle_exclusion(&tests)),
                ("notice.range", has_split_range(&tests)),
                ("notice.excluded-star", excludes_a_star(field)),
                ("notice.complex", complexity::is_excessive(&field.tests)),
            ];
            for (key, _) in found.into_iter().filter(|(_, applies)| *applies) {
                let notice = Remark::new(key, &[("field", &field.path)]);
                if !notices.contains(&notice) {
                    notices.push(notice);
                }
            }
        }
        notices
    }
}

/// Whether `anything-but` stands beside a test that was probably meant to hold as well.
fn has_idle_exclusion(tests: &[&Test]) -> bool {
    let Some(at) = tests.iter().position(|test| matches!(test, Test::AnythingBut(_))) else { return false };
    let is_exception = |test: &Test| match test {
        Test::String(StringTest::Equals(text) | StringTest::Prefix(text) | StringTest::Suffix(text)) => {
            !tests[at].accepts(&Json::<f64>::String(text.into()))
        }
        other => matches!(other, Test::Exists(_)),
    };
    tests.iter().enumerate().any(|(other, test)| other != at && !is_exception(test))
}

/// Whether the two bounds of a range are separate tests, which together accept every number.
fn has_split_range(tests: &[&Test]) -> bool {
    let bounds = |side: Ordering| {
        tests.iter().filter_map(move |test| match test {
            Test::Numeric(all) if all.len() == 1 && all[0].1(side) => Some(all[0].0),
            _ => None,
        })
    };
    let lowest = bounds(Ordering::Greater).fold(f64::INFINITY, f64::min);
    bounds(Ordering::Less).any(|upper| lowest < upper)
}

fn excludes_a_star(field: &Field) -> bool {
    field.written.iter().any(|(test, written)| {
        matches!(test, Test::AnythingBut(excluded) if excluded.has_literal_star() && !written.contains("{\"wildcard\""))
    })
}
