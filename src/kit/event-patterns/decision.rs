//! Finds the field that decided a match, and the reason.

use super::elements::{OutOfSteps, STEPS_MAX};
use super::field_set::FieldSet;
use super::json::excerpt;
use super::matching::Matching;
use super::number::Numeric;
use super::paths::Visitor;
use super::{Json, Pattern, Remark, hints};

/// The answer for one event. `words::pattern_decision` makes a sentence of it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Decision {
    /// Whether the event matches.
    pub matches: bool,
    /// The path of the deciding field. For a match, that is the last field of a `$or` branch, or else the last field. Otherwise it is
    /// the first field that fails, in the combination with the fewest such fields.
    pub field: String,
    /// Why that field matches or fails.
    pub reason: Reason,
    /// The number of fields in the combination that decided.
    pub fields: usize,
    /// The number of combinations that the pattern's `$or` arrays expand to; 1 without any.
    pub combinations: usize,
    /// The likely cause of a miss.
    pub(crate) hint: Option<Remark>,
}

/// Why a field matches or fails. Values and tests are JSON texts, cut off after 60 characters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// A test accepts a value.
    Accepted {
        /// The accepted value.
        value: String,
        /// The first test that accepts it.
        test: String,
    },
    /// The field has no value, which `"exists": false` accepts.
    AcceptedAbsent,
    /// The field matches in the array element that the other fields match in, though not in every element.
    AcceptedInElement,
    /// The field has no value.
    Absent,
    /// No test accepts any of the field's values.
    Rejected {
        /// The first value.
        value: String,
        /// The number of values.
        values: usize,
    },
    /// The field matches only in other elements of an array than the fields before it.
    DifferentElements,
    /// The field's `"exists": false` finds a value, whichever elements the other fields match in.
    PresentInElement,
    /// The choice of array elements needed too many steps. The event counts as not matching, and no field is named.
    Undecided,
}

pub(super) fn decide<N: Numeric>(pattern: &Pattern, event: &Json<'_, N>) -> Decision {
    decide_within(pattern, event, &mut { STEPS_MAX })
}

/// Decides with a budget that several decisions share.
pub(super) fn decide_within<N: Numeric>(pattern: &Pattern, event: &Json<'_, N>, steps_left: &mut usize) -> Decision {
    let mut matching = Matching::new(pattern, event, *steps_left);
    let decision = explain(pattern, event, &mut matching);
    *steps_left = matching.steps_left;
    decision
}

fn explain<N: Numeric>(pattern: &Pattern, event: &Json<'_, N>, matching: &mut Matching<'_, '_, N>) -> Decision {
    let combinations = pattern.combinations.len();
    let undecided =
        Decision { matches: false, field: String::new(), reason: Reason::Undecided, fields: 0, combinations, hint: None };
    let Ok(matched) = matching.first_match() else { return undecided };
    let closest = || pattern.combinations.iter().min_by_key(|fields| matching.failing(fields).len());
    let Some(fields) = matched.or_else(closest) else { return undecided };
    let (field, reason) = match matched {
        Some(_) => explain_match(pattern, event, fields),
        None => explain_failure(pattern, event, fields, matching),
    };
    let path = pattern.fields[field].path.clone();
    let hint = match reason {
        Reason::Absent => hints::absent(pattern, event, &path),
        Reason::Rejected { .. } => hints::rejected(&pattern.fields[field], &Values::of(pattern, event, field).all),
        _ => None,
    };
    Decision { matches: matched.is_some(), field: path, reason, fields: fields.len(), combinations, hint }
}

fn explain_match<N: Numeric>(pattern: &Pattern, event: &Json<'_, N>, fields: &FieldSet) -> (usize, Reason) {
    let field = fields.iter().max_by_key(|field| pattern.fields[*field].in_branch).unwrap_or_default();
    let values = Values::of(pattern, event, field);
    let accepted = |value: &Json<'_, N>| {
        let (_, test) = pattern.fields[field].written.iter().find(|(test, _)| test.accepts(value))?;
        Some(Reason::Accepted { value: excerpt(value), test: test.clone() })
    };
    // With several elements, the first accepted value may be in another element than the one that matched.
    let certain = !values.in_elements || fields.len() == 1 || values.all.len() == 1 && !pattern.may_be_absent.contains(field);
    let reason =
        values.all.iter().find(|value| certain && pattern.fields[field].tests.accepts(value)).and_then(|value| accepted(value));
    (field, reason.unwrap_or(if values.all.is_empty() { Reason::AcceptedAbsent } else { Reason::AcceptedInElement }))
}

fn explain_failure<N: Numeric>(
    pattern: &Pattern,
    event: &Json<'_, N>,
    fields: &FieldSet,
    matching: &mut Matching<'_, '_, N>,
) -> (usize, Reason) {
    let failing = matching.failing(fields).iter().next();
    let field = failing.unwrap_or_else(|| first_conflict(pattern, fields, matching));
    let values = Values::of(pattern, event, field).all;
    let reason = match values.first() {
        None => Reason::Absent,
        Some(value) if failing.is_some() || fields.len() == 1 => Reason::Rejected { value: excerpt(value), values: values.len() },
        Some(_) if pattern.may_be_absent.contains(field) => Reason::PresentInElement,
        Some(_) => Reason::DifferentElements,
    };
    (field, reason)
}

/// A field that fails together with those before it, which match without it. Fields that may be absent come last.
fn first_conflict<N: Numeric>(pattern: &Pattern, fields: &FieldSet, matching: &mut Matching<'_, '_, N>) -> usize {
    let order: Vec<usize> = (*fields - pattern.may_be_absent).iter().chain((*fields & pattern.may_be_absent).iter()).collect();
    let (mut good, mut bad) = (0, order.len());
    while good + 1 < bad {
        let middle = (good + bad) / 2;
        match matching.matches(&order[..middle].iter().copied().collect()) {
            Ok(true) => good = middle,
            Ok(false) => bad = middle,
            Err(OutOfSteps) => break,
        }
    }
    order[bad - 1]
}

/// The leaves of one field.
struct Values<'e, N> {
    field: usize,
    all: Vec<&'e Json<'e, N>>,
    in_elements: bool,
    open_elements: usize,
}

impl<'e, N> Values<'e, N> {
    fn of(pattern: &Pattern, event: &'e Json<'e, N>, field: usize) -> Values<'e, N> {
        let mut values = Values { field, all: Vec::new(), in_elements: false, open_elements: 0 };
        pattern.paths.walk(event, &mut values);
        values
    }
}

impl<'e, N> Visitor<'e, N> for Values<'e, N> {
    fn leaf(&mut self, fields: &[usize], value: &'e Json<'e, N>) {
        if fields.binary_search(&self.field).is_ok() {
            self.all.push(value);
            self.in_elements |= self.open_elements > 0;
        }
    }

    fn begin_element(&mut self) {
        self.open_elements += 1;
    }

    fn end_element(&mut self) {
        self.open_elements -= 1;
    }
}
