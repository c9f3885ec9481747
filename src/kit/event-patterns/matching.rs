//! Matches one event: tests every field by itself, and then looks for a combination whose fields match together.

use super::elements::{Elements, OutOfSteps};
use super::field_set::FieldSet;
use super::number::Numeric;
use super::paths::Visitor;
use super::{Json, Pattern};

/// What some leaves of an event mean for the fields of a pattern.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Found {
    /// The fields with a leaf that one of their tests accepts.
    pub(super) accepted: FieldSet,
    /// The fields with any leaf.
    pub(super) present: FieldSet,
}

impl Found {
    pub(super) fn add_leaf<N: Numeric>(&mut self, pattern: &Pattern, fields: &[usize], value: &Json<'_, N>) {
        for &field in fields {
            self.present.insert(field);
            if !self.accepted.contains(field) && pattern.fields[field].tests.accepts(value) {
                self.accepted.insert(field);
            }
        }
    }

    pub(super) fn add(&mut self, other: &Found) {
        self.accepted |= other.accepted;
        self.present |= other.present;
    }
}

pub(super) struct Matching<'p, 'e, N> {
    pattern: &'p Pattern,
    event: &'e Json<'e, N>,
    /// Covers the whole event, without regard to elements.
    found: Found,
    /// The fields with a leaf inside an element of an array.
    in_elements: FieldSet,
    open_elements: usize,
    /// Built when a combination first needs it.
    elements: Option<Elements>,
    /// The budget for choosing elements.
    pub(super) steps_left: usize,
}

impl<'p, 'e, N: Numeric> Matching<'p, 'e, N> {
    pub(super) fn new(pattern: &'p Pattern, event: &'e Json<'e, N>, steps_left: usize) -> Self {
        let (found, in_elements) = Default::default();
        let mut matching = Matching { pattern, event, found, in_elements, open_elements: 0, elements: None, steps_left };
        pattern.paths.walk(event, &mut matching);
        matching
    }

    pub(super) fn first_match(&mut self) -> Result<Option<&'p FieldSet>, OutOfSteps> {
        for combination in &self.pattern.combinations {
            if self.matches(combination)? {
                return Ok(Some(combination));
            }
        }
        Ok(None)
    }

    /// Whether these fields match together.
    pub(super) fn matches(&mut self, fields: &FieldSet) -> Result<bool, OutOfSteps> {
        if self.failing(fields) != FieldSet::default() {
            return Ok(false);
        }
        // A single accepted field gets the elements that it needs.
        let in_elements = *fields & self.in_elements;
        if in_elements.len() <= 1 && in_elements.is_subset(&self.found.accepted) {
            return Ok(true);
        }
        let elements = self.elements.get_or_insert_with(|| Elements::new(self.pattern, self.event));
        elements.can_match(fields, &self.pattern.may_be_absent, &mut self.steps_left)
    }

    /// Those of the fields that fail whichever elements are chosen.
    pub(super) fn failing(&self, fields: &FieldSet) -> FieldSet {
        let maybe_absent = self.pattern.may_be_absent - (self.found.present - self.in_elements);
        *fields - self.found.accepted - maybe_absent
    }
}

impl<'e, N: Numeric> Visitor<'e, N> for Matching<'_, 'e, N> {
    fn leaf(&mut self, fields: &[usize], value: &'e Json<'e, N>) {
        self.found.add_leaf(self.pattern, fields, value);
        if self.open_elements > 0 {
            fields.iter().for_each(|field| self.in_elements.insert(*field));
        }
    }

    fn begin_element(&mut self) {
        self.open_elements += 1;
    }

    fn end_element(&mut self) {
        self.open_elements -= 1;
    }
}
