//! What the layers above the world see of a traitor: its behavior, its turn, and the evidence against it.

use super::fields::{FieldFact, FieldSpec};
use super::inspect::NodeView;
use super::stored::Stored;
use netsplit_base::{EventId, NodeId, Note};
use netsplit_sim::traitor::{Behavior, LieKind};

crate::node_fields! {
    /// The fields that only traitors have.
    pub(crate) const FIELDS;
    /// Whether the node is a traitor.
    TRAITOR = "traitor.field.traitor", Bool;
    /// Whether honest nodes hold evidence against it.
    CONVICTED = "traitor.field.convicted", Bool, [Unprompted];
    /// Whether it has a draft.
    HAS_TURN = "traitor.field.has-turn", Bool;
}

/// Whether a predicate's name for a field is one of those that only traitors have.
pub fn is_field(name: &str) -> bool {
    field_named(name).is_some()
}

/// Whether a predicate's name is that of a traitor's field that events at other nodes can change.
pub fn is_unprompted(name: &str) -> bool {
    field_named(name).is_some_and(|spec| spec.facts.iter().any(|fact| matches!(fact, FieldFact::Unprompted)))
}

fn field_named(name: &str) -> Option<&'static FieldSpec> {
    FIELDS.iter().copied().find(|spec| spec.key.strip_prefix("traitor.field.") == Some(name))
}

/// What a message asserts, in short.
#[derive(Clone, Debug, PartialEq)]
pub struct Claim {
    /// The subject: "COMMIT for sequence number 1, view 0".
    pub about: Note,
    /// The asserted value, such as "A". It may be empty.
    pub label: String,
    /// The value's hue in the palette, from 1.
    pub hue: Option<u8>,
}

/// A signed message, and the honest node that received it.
#[derive(Clone, Debug, PartialEq)]
pub struct SignedMessage {
    /// What the message asserts.
    pub claim: Claim,
    /// The honest receiver.
    pub to: NodeId,
    /// The event of the delivery.
    pub event: EventId,
    /// The time of the delivery, microseconds.
    pub at_us: u64,
}

/// Two messages that a node has signed and that contradict each other.
#[derive(Clone, Debug, PartialEq)]
pub struct MisbehaviorProof {
    /// The signer.
    pub node: NodeId,
    /// The two messages.
    pub messages: [SignedMessage; 2],
}

/// A traitor as the page shows it.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct TraitorView {
    /// The traitor.
    pub node: NodeId,
    /// What it currently does with its messages.
    pub conduct: Behavior,
    /// The choices for its oldest draft.
    pub turn: Option<Turn>,
    /// The number of drafts, including that of the turn.
    pub waiting: usize,
    /// The draft that it sent last. Each receiver has exactly one choice: the one that was made.
    pub last_turn: Option<Turn>,
    /// The evidence against it, if honest nodes have any.
    pub conviction: Option<MisbehaviorProof>,
    /// Its second face, with that face's timers.
    pub second_face: Option<NodeView>,
    /// The data of its second face.
    pub second_stored: Stored,
}

/// A draft, with the choices for each receiver.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Turn {
    /// The number of the message's kind.
    pub kind: u8,
    /// What the true message asserts.
    pub claim: Option<Claim>,
    /// Each receiver with its choices: the truth, every lie that applies, and silence.
    pub receivers: Vec<(NodeId, Vec<Choice>)>,
}

/// One thing that a traitor can tell a receiver.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Choice {
    /// The id of the lie.
    pub lie: &'static str,
    /// The lie's kind. The truth and silence are behaviors.
    pub kind: LieKind,
    /// What the receiver would get; `None` for silence, or if the system has no claim for the message.
    pub claim: Option<Claim>,
}
