//! Records the first violation of a property, with its evidence. Later violations never replace it.

use crate::verdict::{Status, Verdict, ViolationEvidence};
use netsplit_base::{ArgType, Encoder, EventId, Level, NodeId, Note, NoteKind};
use netsplit_sim::trace::Event;
use std::marker::PhantomData;
use std::sync::Arc;

/// The first violation of a property, or nothing while the check passes. Cheap to clone.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FirstViolation(Option<Arc<(Note, ViolationEvidence)>>);

impl FirstViolation {
    /// Whether the property is violated, in which case there is nothing left to check.
    #[inline]
    pub fn has_happened(&self) -> bool {
        self.0.is_some()
    }

    /// The sentence and the evidence, if the property is violated.
    #[doc(hidden)]
    pub fn get(&self) -> Option<&(Note, ViolationEvidence)> {
        self.0.as_deref()
    }

    /// Appends whether the property is violated and, if it is not, its checker's state.
    pub fn encode_with(&self, to: &mut Encoder, state: impl FnOnce(&mut Encoder)) {
        to.bool(self.has_happened());
        if !self.has_happened() {
            state(to);
        }
    }

    /// Records a violation at `event`, unless there already is one. The `earlier` events come first in the evidence.
    pub fn at(&mut self, event: &Event, note: Note, earlier: &[EventId], nodes: &[NodeId], indexes: &[u64]) {
        if self.has_happened() {
            return;
        }
        let mut events = earlier.to_vec();
        events.push(event.id);
        let evidence = ViolationEvidence {
            at_us: event.at_us,
            event: Some(event.id),
            events,
            nodes: nodes.to_vec(),
            indexes: indexes.to_vec(),
            ..ViolationEvidence::default()
        };
        self.0 = Some(Arc::new((note, evidence)));
    }
}

/// A property with its sentences.
#[derive(Debug)]
pub struct Property {
    /// The property's id, e.g. `election-safety`.
    pub id: &'static str,
    /// The sentence shown while the check passes.
    pub holds: &'static NoteKind,
    /// The sentence shown when events were not checked; its argument is their number.
    pub unknown: &'static NoteKind,
    /// The events that its check judges; `None` if it judges every run.
    pub judged: Option<Judged>,
}

/// The events that a check judges. In a run without any of them, it passes for the wrong reason.
#[derive(Clone, Copy, Debug)]
pub enum Judged {
    /// The events with one of these notes.
    Notes(&'static [&'static NoteKind]),
    /// The clients' requests.
    Requests,
    /// The messages that reach a client.
    Replies,
}

impl Judged {
    /// The keys of these events.
    pub fn keys(self) -> Vec<&'static str> {
        match self {
            Judged::Notes(kinds) => kinds.iter().map(|kind| kind.key).collect(),
            Judged::Requests => vec!["world.invoked"],
            Judged::Replies => vec!["world.delivered"],
        }
    }
}

impl Property {
    /// The current verdict. If there are `unchecked` events, only a violation is certain.
    pub fn verdict(&self, violation: &FirstViolation, unchecked: u64) -> Verdict {
        let (status, note, evidence) = match &violation.0 {
            Some(first) => (Status::Violated, first.0, Some(first.1.clone())),
            None if unchecked > 0 => (Status::Unknown, Note::new(self.unknown, [unchecked]), None),
            None => (Status::Holds, Note::new(self.holds, []), None),
        };
        Verdict { property: self.id, status, note, evidence }
    }
}

impl Verdict {
    /// Turns a passing verdict into *unknown* if there is a reason.
    pub fn open_because(self, why: Option<Note>) -> Verdict {
        match why.filter(|_| self.status == Status::Holds) {
            Some(note) => Verdict { status: Status::Unknown, note, ..self },
            None => self,
        }
    }
}

/// The violations of `N` properties, indexed by `P`.
#[derive(Clone, Debug)]
pub struct Violations<P, const N: usize>([FirstViolation; N], PhantomData<P>);

impl<P, const N: usize> Default for Violations<P, N> {
    fn default() -> Self {
        Violations(std::array::from_fn(|_| FirstViolation::default()), PhantomData)
    }
}

impl<P: Into<usize>, const N: usize> Violations<P, N> {
    /// Whether a property is violated.
    pub fn has(&self, property: P) -> bool {
        self.0[property.into()].has_happened()
    }

    /// The record of a property's violation, which may be empty.
    pub fn of(&self, property: P) -> &FirstViolation {
        &self.0[property.into()]
    }

    /// Records a violation at `event`, unless the property already has one.
    pub fn at(&mut self, property: P, event: &Event, note: Note, earlier: &[EventId], nodes: &[NodeId]) {
        self.0[property.into()].at(event, note, earlier, nodes, &[]);
    }

    /// The number of violated properties.
    pub fn count(&self) -> u32 {
        self.0.iter().filter(|violation| violation.has_happened()).count() as u32
    }

    /// Appends one byte per property: 1 if it is violated.
    pub fn encode(&self, to: &mut Encoder) {
        self.0.iter().for_each(|violation| to.bool(violation.has_happened()));
    }

    /// The verdict on each property in `table`, which is in the order of `P`. See [`Property::verdict`].
    pub fn verdicts<'a>(&'a self, table: &'a [Property; N], unchecked: u64) -> impl Iterator<Item = Verdict> + 'a {
        table.iter().zip(&self.0).map(move |(property, violation)| property.verdict(violation, unchecked))
    }
}

/// The note kind that reports the number of unchecked events. Its wording is the same for all properties.
pub const fn unchecked(key: &'static str) -> NoteKind {
    NoteKind::new(key, Level::Story, None, &[("events", ArgType::Int)])
}

/// Declares a system's properties. Give the system's name, then one line per property: its name in code, its id, the note kind
/// (in the sibling module `notes`) for a passing check, and a name for the note kind for unchecked events. A line may end with
/// the [`Judged`] events. Generates the enum `PropertyId`, the ids `PROPERTIES` and `property::NAME`, their
/// `TABLE`, `judged_by` and `Violations`.
#[macro_export]
macro_rules! properties {
    ($system:literal; $($property:ident, $id:literal, $holds:ident, $unknown:ident $(, $judged:expr)?;)*) => {
        /// The properties, by number.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        enum PropertyId { $($property),* }

        /// The id of each property, so that a misspelled one does not compile.
        #[allow(dead_code, non_upper_case_globals)] // They are named like the variants, and a system need not use all.
        pub mod property {
            $(pub const $property: &str = $id;)*
        }

        impl From<PropertyId> for usize {
            fn from(property: PropertyId) -> usize {
                property as usize
            }
        }

        $crate::violation::property_table! { $system; $($id, $holds, $unknown $(, $judged)?;)* }

        /// The violations of this system's properties.
        type Violations = $crate::violation::Violations<PropertyId, { PROPERTIES.len() }>;
    };
}
pub use properties;

/// The part of [`properties`] for systems whose checkers keep a [`FirstViolation`] each: `PROPERTIES`, `TABLE` and `judged_by`.
#[macro_export]
macro_rules! property_table {
    ($system:literal; $($id:literal, $holds:ident, $unknown:ident $(, $judged:expr)?;)*) => {
        /// The ids of the properties, in display order.
        pub const PROPERTIES: &[&str] = &[$($id),*];
        static TABLE: [$crate::violation::Property; PROPERTIES.len()] = [$(
            $crate::violation::Property {
                id: $id,
                holds: &notes::$holds,
                unknown: &unchecked::$unknown,
                judged: $crate::violation::property_table!(@judged $($judged)?),
            }
        ),*];

        /// The events that the check of one of these properties judges, if its line names them.
        #[allow(dead_code)] // A system need not name any.
        pub fn judged_by(property: &str) -> Option<$crate::violation::Judged> {
            TABLE.iter().find(|known| known.id == property)?.judged
        }

        mod unchecked {
            $(
                #[doc = concat!("The verdict on `", $id, "` is unknown because some events were not checked.")]
                pub(super) static $unknown: $crate::violation::UncheckedKind =
                    $crate::violation::unchecked(concat!($system, ".", $id, ".unknown"));
            )*
        }
    };
    (@judged) => { None };
    (@judged $judged:expr) => { Some($judged) };
}
pub use property_table;

/// For the macro above, whose caller may not depend on `netsplit-base`.
#[doc(hidden)]
pub type UncheckedKind = NoteKind;
