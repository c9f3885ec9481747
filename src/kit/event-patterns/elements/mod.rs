//! Chooses elements of arrays, because the fields of a combination may not match in different elements of one array.
//!
//! A choice takes at most one element of each array, and only one in which a field has an accepted leaf. `"exists": false` sees the
//! leaves of the chosen element, or those of all elements if none is chosen.
//!
//! The search visits each element once and keeps only outcomes that no other outcome beats. Normally one array decides a field alone,
//! and one outcome remains. Duplicate keys can spread the same fields over many arrays, which makes the choice as hard as satisfying
//! a Boolean formula. So the search counts its steps, and gives up instead of guessing.

mod tree;

use super::field_set::FieldSet;
use super::matching::Found;
use super::number::Numeric;
use super::{Json, Pattern};
use tree::{Array, Scope};

/// The budget for all combinations together. A step is one comparison of sets.
pub(super) const STEPS_MAX: usize = 100_000_000;
/// The steps that it costs to build an outcome.
const OUTCOME_STEPS: usize = 10;

/// The search has used up its budget.
#[derive(Debug)]
pub(super) struct OutOfSteps;

/// The arrays of one event.
pub(super) struct Elements {
    root: Box<Scope>,
}

impl Elements {
    pub(super) fn new<N: Numeric>(pattern: &Pattern, event: &Json<'_, N>) -> Elements {
        Elements { root: Box::new(Scope::of_event(pattern, event)) }
    }

    /// Whether there is a choice of elements with which all these fields match.
    pub(super) fn can_match(
        &self,
        fields: &FieldSet,
        may_be_absent: &FieldSet,
        steps_left: &mut usize,
    ) -> Result<bool, OutOfSteps> {
        let mut search = Search { fields: *fields, may_be_absent: *fields & *may_be_absent, steps_left };
        let outcomes = search.scope(&self.root)?;
        Ok(outcomes.iter().any(|outcome| outcome.satisfies(*fields, search.may_be_absent)))
    }
}

/// What a choice of elements gives, in a part of the event.
#[derive(Clone, Copy)]
struct Outcome {
    /// The fields that match, whatever is chosen elsewhere.
    matched: FieldSet,
    /// The other fields whose `"exists": false` sees a leaf.
    defeated: FieldSet,
    /// Whether a test accepted a leaf, which allows choosing the elements around it.
    has_accepted: bool,
}

impl Outcome {
    fn satisfies(&self, fields: FieldSet, may_be_absent: FieldSet) -> bool {
        fields.is_subset(&(self.matched | (may_be_absent - self.defeated)))
    }

    fn is_at_least(&self, other: &Outcome) -> bool {
        other.matched.is_subset(&self.matched)
            && self.defeated.is_subset(&other.defeated)
            && self.has_accepted >= other.has_accepted
    }
}

/// `scope` and `array` recurse as deep as the event is nested, so the sets, which are large, stay in the frames of the other methods.
struct Search<'s> {
    fields: FieldSet,
    may_be_absent: FieldSet,
    steps_left: &'s mut usize,
}

impl Search<'_> {
    fn scope(&mut self, scope: &Scope) -> Result<Vec<Outcome>, OutOfSteps> {
        let mut outcomes = self.direct(&scope.direct);
        for array in &scope.arrays {
            if outcomes.is_empty() {
                break;
            }
            let choices = self.array(array)?;
            outcomes = self.combine(&outcomes, &choices)?;
        }
        Ok(outcomes)
    }

    fn array(&mut self, array: &Array) -> Result<Vec<Outcome>, OutOfSteps> {
        let mut best = self.without_choice(array)?;
        let mut rest = &array.elements[..];
        while let Some(at) = self.next_candidate(array, rest, &best)? {
            let outcomes = self.scope(&rest[at].1)?;
            self.choose(array, &outcomes, &mut best)?;
            rest = &rest[at + 1..];
        }
        Ok(best)
    }

    #[inline(never)]
    fn direct(&self, found: &Found) -> Vec<Outcome> {
        let matched = found.accepted & self.fields;
        let defeated = (found.present & self.may_be_absent) - matched;
        vec![Outcome { matched, defeated, has_accepted: matched != FieldSet::default() }]
    }

    #[inline(never)]
    fn without_choice(&mut self, array: &Array) -> Result<Vec<Outcome>, OutOfSteps> {
        let defeated = array.found.present & self.may_be_absent;
        let mut best = Vec::new();
        self.leave_array(array, &Outcome { matched: FieldSet::default(), defeated, has_accepted: false }, &mut best)?;
        Ok(best)
    }

    /// The index of the next element that is worth a visit. There is none once an outcome has all that the array can give.
    #[inline(never)]
    fn next_candidate(
        &mut self,
        array: &Array,
        rest: &[(FieldSet, Scope)],
        best: &[Outcome],
    ) -> Result<Option<usize>, OutOfSteps> {
        let offered = array.found.accepted & self.fields;
        let ideal = Outcome { matched: offered, defeated: FieldSet::default(), has_accepted: true };
        if offered == FieldSet::default() || best.iter().any(|outcome| outcome.is_at_least(&ideal)) {
            return Ok(None);
        }
        let required = (array.owned & self.fields) - self.may_be_absent;
        let next = rest.iter().position(|(accepted, _)| required.is_subset(accepted) && offered.intersects(accepted));
        self.spend(next.unwrap_or(rest.len()) + best.len() + OUTCOME_STEPS)?;
        Ok(next)
    }

    #[inline(never)]
    fn choose(&mut self, array: &Array, outcomes: &[Outcome], best: &mut Vec<Outcome>) -> Result<(), OutOfSteps> {
        outcomes.iter().filter(|outcome| outcome.has_accepted).try_for_each(|outcome| self.leave_array(array, outcome, best))
    }

    /// Settles the fields that the array decides alone, so that outcomes differ only in the others.
    fn leave_array(&mut self, array: &Array, outcome: &Outcome, best: &mut Vec<Outcome>) -> Result<(), OutOfSteps> {
        let owned = array.owned & self.fields;
        if !outcome.satisfies(owned, self.may_be_absent) {
            return self.spend(OUTCOME_STEPS);
        }
        self.keep(Outcome { matched: outcome.matched | owned, ..*outcome }, best)
    }

    /// The outcomes of two independent parts of the event together.
    #[inline(never)]
    fn combine(&mut self, first: &[Outcome], second: &[Outcome]) -> Result<Vec<Outcome>, OutOfSteps> {
        let mut best = Vec::new();
        for one in first {
            for other in second {
                let matched = one.matched | other.matched;
                let defeated = (one.defeated | other.defeated) - matched;
                self.keep(Outcome { matched, defeated, has_accepted: one.has_accepted || other.has_accepted }, &mut best)?;
            }
        }
        Ok(best)
    }

    fn keep(&mut self, outcome: Outcome, best: &mut Vec<Outcome>) -> Result<(), OutOfSteps> {
        self.spend(OUTCOME_STEPS + 2 * best.len())?;
        if !best.iter().any(|known| known.is_at_least(&outcome)) {
            best.retain(|known| !outcome.is_at_least(known));
            best.push(outcome);
        }
        Ok(())
    }

    fn spend(&mut self, steps: usize) -> Result<(), OutOfSteps> {
        *self.steps_left = self.steps_left.checked_sub(steps).ok_or(OutOfSteps)?;
        Ok(())
    }
}
