//! What a system declares about the fields of its nodes, beyond their values at one moment. Conditions need it: a test must not
//! ask for a value that a field can never have, and a wait must know what can change while nothing happens at the node.

use super::inspect::{Field, FieldKind, FieldValue, NodeView, SystemInfo};
use super::requirements::{Condition, Subject};
use super::stored;
use netsplit_sim::plan::Plan;

/// The declaration of a field of a node or a message. [`node_fields!`](crate::node_fields) writes these.
#[derive(Clone, Copy, Debug)]
pub struct FieldSpec {
    /// Key in the catalog, e.g. `raft.field.term`; the last part is the name that conditions use.
    pub key: &'static str,
    pub kind: FieldKind,
    pub facts: &'static [FieldFact],
}

/// Something that is true of only some fields.
#[derive(Clone, Copy, Debug)]
pub enum FieldFact {
    /// The field can change as time passes. A duration always can, and need not say so.
    Timed,
    /// The field can change through an event at another node.
    Unprompted,
    /// Its number can be negative, or its list of nodes can be longer than the list of all servers.
    Unbounded,
    /// Its text is a vector with an entry for each server.
    Vector,
    /// Its text has only these parts. Without this fact, a field can hold any text.
    MadeOf(&'static [TextPart]),
    /// A node gains the field only if one of the conditions holds.
    OnlyIf(&'static [Condition]),
    /// Shared code reads the field for this purpose.
    Means(FieldMeaning),
}

/// A sort of part in a field's text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextPart {
    Number,
    /// A word that begins with a letter, or the name of a node.
    Word,
    /// A word that begins with no letter.
    OtherWord,
    Sign(char),
}

/// The parts of a text of keys and values, such as `x: 7`.
pub const KEYS_AND_VALUES: &[TextPart] = &[TextPart::Number, TextPart::Word, TextPart::Sign(':')];

/// What a field tells the labels and sentences that all systems share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldMeaning {
    /// The servers that vote, if not all do.
    Voters,
    /// The servers that still vote during a change of members.
    OldVoters,
    /// The number of requests that a client has yet to send.
    QueuedRequests,
    /// The server that has a client's outstanding request.
    AskedServer,
    /// The server that last failed to reply to that request.
    SilentServer,
    /// The number of retries of that request.
    Retries,
    /// Whether the client waits before its next retry.
    BacksOff,
    /// The value of a clock that orders events.
    Clock,
    /// The number of requests of a client that stands for many users.
    UserRequests,
    /// The number of those requests that failed.
    UserErrors,
    /// The number of messages between all servers.
    ServerMessages,
    /// A short text that stands beneath the node, or in the label of the message.
    Stamp,
    /// The number of entries that a message carries.
    BatchSize,
}

/// The key that stands for all fields such as `stored.x`.
pub const STORED_KEY: &str = "stored.*";

/// The field of [`NodeView::epoch`].
pub const EPOCH: &FieldSpec = &FieldSpec { key: "epoch", kind: FieldKind::Int, facts: &[] };

/// The fields of a node that has an epoch and a log.
pub const EPOCH_AND_LOG: &[&FieldSpec] = &[
    EPOCH,
    &FieldSpec { key: "last", kind: FieldKind::Int, facts: &[] },
    &FieldSpec { key: "committed", kind: FieldKind::Int, facts: &[] },
    &FieldSpec { key: "applied", kind: FieldKind::Int, facts: &[] },
];

/// Declares a constant for each field, and a list of them all in the order of the manual. A line has the key, a variant of
/// [`FieldKind`], and any [`FieldFact`]s.
///
/// ```
/// netsplit_contract::node_fields! {
///     pub const ALL;
///     ACCEPTED = "lock.field.accepted", Int;
///     HOLDER = "lock.field.holder", Node, [Timed];
/// }
/// ```
#[macro_export]
macro_rules! node_fields {
    (
        $(#[$list_doc:meta])* $visibility:vis const $list:ident;
        $($(#[$doc:meta])* $name:ident = $key:expr, $kind:ident $(($words:expr))? $(, [$($fact:ident $(($detail:expr))?),+])?;)+
    ) => {
        $(
            $(#[$doc])*
            $visibility const $name: &$crate::fields::FieldSpec = &$crate::fields::FieldSpec {
                key: $key,
                kind: $crate::inspect::FieldKind::$kind $(($words))?,
                facts: &[$($($crate::fields::FieldFact::$fact $(($detail))?),+)?],
            };
        )+
        $(#[$list_doc])*
        $visibility const $list: &[&$crate::fields::FieldSpec] = &[$($name),+];
    };
}

impl FieldSpec {
    /// Whether a condition means this field by a name.
    pub(crate) fn is_named(&self, name: &str) -> bool {
        if stored::key_in(name).is_some() {
            return self.key == STORED_KEY;
        }
        self.key.rsplit('.').next().is_some_and(|own| own.eq_ignore_ascii_case(name))
    }

    pub fn means(&self, meaning: FieldMeaning) -> bool {
        self.facts.iter().any(|fact| matches!(fact, FieldFact::Means(own) if *own == meaning))
    }

    /// Whether the field can occur in the single run of this plan.
    pub(crate) fn can_occur(&self, plan: &Plan, info: &SystemInfo) -> bool {
        self.facts.iter().all(|fact| match fact {
            FieldFact::OnlyIf(any_of) => Subject::Settings(&[]).need(any_of).is_met(plan, info),
            _ => true,
        })
    }
}

impl NodeView {
    /// The value of the node's field with this meaning, among the fields that its system declares.
    pub fn value_meaning(&self, meaning: FieldMeaning, specs: &[&FieldSpec]) -> Option<&FieldValue> {
        value_meaning(&self.fields, meaning, specs)
    }
}

/// The value with this meaning among the fields of a node or a message, given their declarations.
pub fn value_meaning<'a>(fields: &'a [Field], meaning: FieldMeaning, specs: &[&FieldSpec]) -> Option<&'a FieldValue> {
    let spec = specs.iter().find(|spec| spec.means(meaning))?;
    fields.iter().find(|field| field.key == spec.key).map(|field| &field.value)
}

/// The questions about a field, by its name in conditions.
impl SystemInfo {
    /// Whether a field can change between two events.
    pub fn is_timed(&self, field: &str) -> bool {
        if field == "role" {
            return self.has_timed_role();
        }
        let is_time = |(key, kind): &(&str, FieldKind)| *kind == FieldKind::Duration && key.rsplit('.').next() == Some(field);
        self.fields.iter().any(is_time) || self.fact_of(field, |fact| matches!(fact, FieldFact::Timed)).is_some()
    }

    /// Whether a field can change without an event at its node.
    pub fn is_unprompted(&self, field: &str) -> bool {
        let is_declared = self.fact_of(field, |fact| matches!(fact, FieldFact::Unprompted)).is_some();
        is_declared || self.declares_nothing() || self.is_timed(field)
    }

    pub fn is_unbounded(&self, field: &str) -> bool {
        self.declares_nothing() || self.fact_of(field, |fact| matches!(fact, FieldFact::Unbounded)).is_some()
    }

    pub fn is_vector(&self, field: &str) -> bool {
        self.fact_of(field, |fact| matches!(fact, FieldFact::Vector)).is_some()
    }

    /// The sorts of parts in a field's texts; `None` if it can hold any text.
    pub fn text_parts(&self, field: &str) -> Option<&'static [TextPart]> {
        match self.fact_of(field, |fact| matches!(fact, FieldFact::MadeOf(_)))? {
            FieldFact::MadeOf(parts) => Some(parts),
            _ => None,
        }
    }

    /// Whether some field of the system has this meaning.
    pub fn has_field_meaning(&self, meaning: FieldMeaning) -> bool {
        self.field_specs.iter().any(|spec| spec.means(meaning))
    }

    /// The first fact of one sort that a field with this name has.
    fn fact_of(&self, field: &str, is_wanted: fn(&FieldFact) -> bool) -> Option<&'static FieldFact> {
        self.field_specs.iter().find_map(|spec| spec.facts.iter().find(|fact| is_wanted(fact) && spec.is_named(field)))
    }
}
