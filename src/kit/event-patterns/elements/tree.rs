//! An event reduced to what the choice of elements needs: its arrays, and the fields that each of their elements has.

use crate::field_set::FieldSet;
use crate::matching::Found;
use crate::number::Numeric;
use crate::paths::Visitor;
use crate::{Json, Pattern};
use std::collections::BTreeSet;

/// The whole event, or an element of an array.
#[derive(Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Scope {
    /// The leaves that need no further choice.
    pub(super) direct: Found,
    pub(super) arrays: Vec<Array>,
}

/// An array with at least two elements that differ for the pattern.
#[derive(Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Array {
    /// The leaves of all elements.
    pub(super) found: Found,
    /// The fields that this array decides alone: no leaf outside it can count together with one of its elements.
    pub(super) owned: FieldSet,
    /// Each element with the fields that are accepted anywhere in it.
    pub(super) elements: Vec<(FieldSet, Scope)>,
}

impl Scope {
    pub(super) fn of_event<N: Numeric>(pattern: &Pattern, event: &Json<'_, N>) -> Scope {
        let mut builder = Builder { pattern, scope: Scope::default(), open: Vec::new(), outer: Vec::new() };
        pattern.paths.walk(event, &mut builder);
        builder.scope.assign_fields();
        builder.scope
    }

    fn found(&self) -> Found {
        let mut found = self.direct;
        self.arrays.iter().for_each(|array| found.add(&array.found));
        found
    }

    /// Sets `owned` in all arrays, from the top down.
    fn assign_fields(&mut self) {
        let mut pending = vec![(self, FieldSet::ALL)];
        while let Some((scope, mut unshared)) = pending.pop() {
            let mut seen = scope.direct.present;
            for array in &scope.arrays {
                unshared = unshared - (seen & array.found.present);
                seen |= array.found.present;
            }
            for array in &mut scope.arrays {
                let owned = unshared & array.found.present;
                array.owned = owned;
                pending.extend(array.elements.iter_mut().map(|(_, element)| (element, owned)));
            }
        }
    }
}

struct Builder<'p> {
    pattern: &'p Pattern,
    scope: Scope,
    /// The scopes around the current one.
    outer: Vec<Scope>,
    /// The different elements so far of each open array.
    open: Vec<BTreeSet<Scope>>,
}

impl<'e, N: Numeric> Visitor<'e, N> for Builder<'_> {
    fn leaf(&mut self, fields: &[usize], value: &'e Json<'e, N>) {
        self.scope.direct.add_leaf(self.pattern, fields, value);
    }

    fn begin_array(&mut self) {
        self.open.push(BTreeSet::new());
    }

    #[inline(never)] // The walk is recursive, and this function has a large frame.
    fn end_array(&mut self) {
        let mut elements = self.open.pop().unwrap_or_default();
        if elements.len() > 1 {
            let mut array = Array { elements: Vec::with_capacity(elements.len()), ..Array::default() };
            for element in elements {
                let found = element.found();
                array.found.add(&found);
                array.elements.push((found.accepted, element));
            }
            self.scope.arrays.reserve_exact(usize::from(self.scope.arrays.is_empty()));
            self.scope.arrays.push(array);
        } else if let Some(mut only) = elements.pop_first() {
            self.scope.direct.add(&only.direct);
            self.scope.arrays.append(&mut only.arrays);
        }
    }

    #[inline(never)]
    fn begin_element(&mut self) {
        self.outer.push(std::mem::take(&mut self.scope));
    }

    #[inline(never)]
    fn end_element(&mut self) {
        let element = std::mem::replace(&mut self.scope, self.outer.pop().unwrap_or_default());
        // An element without a leaf can neither be chosen nor defeat a test.
        if let Some(elements) = self.open.last_mut().filter(|_| element != Scope::default()) {
            elements.insert(element);
        }
    }
}
