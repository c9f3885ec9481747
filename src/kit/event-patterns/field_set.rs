//! A set of a pattern's fields that needs no allocation.

use super::CHARACTERS_MAX;
use std::array;
use std::ops::{BitAnd, BitOr, BitOrAssign, Sub};

/// The shortest field, `"":[1],`, has seven characters.
const WORDS: usize = (CHARACTERS_MAX / 7).div_ceil(64);

/// Fields by their index in the pattern.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct FieldSet([u64; WORDS]);

impl FieldSet {
    pub(super) const ALL: FieldSet = FieldSet([u64::MAX; WORDS]);

    pub(super) fn insert(&mut self, field: usize) {
        self.0[field / 64] |= 1 << (field % 64);
    }

    pub(super) fn contains(&self, field: usize) -> bool {
        self.0[field / 64] & (1 << (field % 64)) != 0
    }

    pub(super) fn len(&self) -> usize {
        self.0.iter().map(|word| word.count_ones() as usize).sum()
    }

    pub(super) fn is_subset(&self, other: &FieldSet) -> bool {
        self.0.iter().zip(&other.0).all(|(own, other)| own & !other == 0)
    }

    pub(super) fn intersects(&self, other: &FieldSet) -> bool {
        self.0.iter().zip(&other.0).any(|(own, other)| own & other != 0)
    }

    pub(super) fn iter(self) -> impl DoubleEndedIterator<Item = usize> {
        (0..WORDS * 64).filter(move |field| self.contains(*field))
    }
}

impl FromIterator<usize> for FieldSet {
    fn from_iter<I: IntoIterator<Item = usize>>(fields: I) -> FieldSet {
        let mut set = FieldSet::default();
        fields.into_iter().for_each(|field| set.insert(field));
        set
    }
}

impl BitOr for FieldSet {
    type Output = FieldSet;

    fn bitor(self, other: FieldSet) -> FieldSet {
        FieldSet(array::from_fn(|at| self.0[at] | other.0[at]))
    }
}

impl BitOrAssign for FieldSet {
    fn bitor_assign(&mut self, other: FieldSet) {
        *self = *self | other;
    }
}

impl BitAnd for FieldSet {
    type Output = FieldSet;

    fn bitand(self, other: FieldSet) -> FieldSet {
        FieldSet(array::from_fn(|at| self.0[at] & other.0[at]))
    }
}

impl Sub for FieldSet {
    type Output = FieldSet;

    fn sub(self, other: FieldSet) -> FieldSet {
        FieldSet(array::from_fn(|at| self.0[at] & !other.0[at]))
    }
}
