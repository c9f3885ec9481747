//! Rows for traitors: the lies on offer, each traitor's behavior and proof of misbehavior, and the choices of a turn.

use super::{FieldRow, RowContext};
use netsplit_base::{EventId, NodeId};
use netsplit_contract::byzantine::{Choice, SignedMessage, TraitorView};
use netsplit_contract::inspect::NodeView;
use netsplit_sim::traitor::{Behavior, Lie, LieKind, SILENT, TRUTH, all_lies};
use netsplit_words::{self as words, render};
use serde::Serialize;

/// One thing that a traitor can do to a message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Lie"))]
#[non_exhaustive]
pub struct LieRow {
    /// The id that actions take.
    pub id: &'static str,
    /// Its name as a choice for one message.
    pub name: String,
    /// Its name as a standing behavior; `None` if it is offered only in a turn.
    pub behavior: Option<String>,
    /// A sentence that explains it.
    pub about: String,
}

/// A traitor at the cursor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Traitor"))]
#[non_exhaustive]
pub struct TraitorRow {
    /// Node number, from 0.
    pub node: NodeId,
    /// Display name, such as `S1`.
    pub name: String,
    /// `behave`: it tells a standing lie; `split`: it has two faces; `write`: it holds its messages as drafts.
    #[cfg_attr(feature = "ts", ts(type = "'behave' | 'split' | 'write'"))]
    pub conduct: &'static str,
    /// The id of the standing lie.
    pub lie: Option<&'static str>,
    /// The nodes that talk to the second face, or those that hear the standing lie; then an empty list means all.
    pub audience: Vec<NodeId>,
    /// The behavior in a sentence.
    pub spoken: String,
    /// The role and protocol state of the second face.
    pub second_face: Option<Vec<FieldRow>>,
    /// Two signed messages that contradict each other, if honest nodes have received such a pair.
    pub conviction: Option<Vec<SignedMessageRow>>,
    /// A sentence that says whether there is a proof of misbehavior.
    pub verdict: String,
}

/// A signed message that an honest node has received.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Testimony"))]
#[non_exhaustive]
pub struct SignedMessageRow {
    /// The subject of the message.
    pub about: String,
    /// The value that it asserts, such as `A`. It may be empty.
    pub label: String,
    /// The value's hue, 1 to 4.
    pub hue: Option<u8>,
    /// The receiver's display name.
    pub receiver: String,
    /// The time of the delivery, microseconds.
    pub at_us: u64,
    /// The index of the delivery; `None` if that part of the trace was dropped.
    pub event_n: Option<u64>,
}

/// A traitor's oldest draft.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Turn"))]
#[non_exhaustive]
pub struct TurnRow {
    /// The traitor.
    pub node: NodeId,
    /// True if playback stops for it, because no later action of the branch or the plan sends or drops it.
    pub waits: bool,
    /// The number of the traitor's drafts, including this one.
    pub drafts: usize,
    /// The question to the user.
    pub question: String,
    /// The sender and the subject of the message.
    pub about: String,
    /// The receivers of the true message.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub receivers: Vec<ReceiverRow>,
}

/// A receiver of a draft.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ReceiverRow {
    /// Node number, from 0.
    pub node: NodeId,
    /// Display name, such as `S2`.
    pub name: String,
    /// The truth, every lie that applies, and silence.
    pub choices: Vec<ChoiceRow>,
}

/// One thing that a traitor can tell a receiver.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Choice"))]
#[non_exhaustive]
pub struct ChoiceRow {
    /// The id of the lie.
    pub lie: &'static str,
    /// The lie's name.
    pub name: String,
    /// The name with the asserted value: `Another request: B`.
    pub text: String,
    /// The value's hue, 1 to 4.
    pub hue: Option<u8>,
    /// True if the message needs another node's signature.
    pub forged: bool,
}

impl RowContext {
    /// The rows of the truth, a system's lies, and silence.
    pub fn lies(&self, lies: &[Lie]) -> Vec<LieRow> {
        let row = |Lie { id, kind }| LieRow {
            id,
            name: self.lie_text(id, "name"),
            behavior: matches!(kind, LieKind::Equivocation | LieKind::Behavior).then(|| self.lie_text(id, "behavior")),
            about: self.lie_text(id, "about"),
        };
        all_lies(lies).map(row).collect()
    }

    /// The row of a traitor. `position` finds the index of an event.
    pub fn traitor(&self, traitor: &TraitorView, position: &dyn Fn(EventId) -> Option<u64>) -> TraitorRow {
        let (conduct, lie, audience) = match &traitor.conduct {
            Behavior::Behave { lie, to } => ("behave", Some(*lie), to.clone()),
            Behavior::Split(audience) => ("split", None, audience.clone()),
            Behavior::Write => ("write", None, Vec::new()),
        };
        let message_row = |SignedMessage { claim, to, event, at_us }: &SignedMessage| SignedMessageRow {
            about: words::sentence(self.lang, &claim.about, Some(traitor.node), &self.names),
            label: claim.label.clone(),
            hue: claim.hue.map(palette_hue),
            receiver: self.name_of(*to),
            at_us: *at_us,
            event_n: position(*event),
        };
        let name = self.name_of(traitor.node);
        let verdict = if traitor.conviction.is_some() { "traitor.convicted" } else { "traitor.unconvicted" };
        TraitorRow {
            node: traitor.node,
            conduct,
            lie,
            audience,
            spoken: self.behavior_sentence(traitor),
            second_face: traitor.second_face.as_ref().map(|face| self.face(face)),
            conviction: traitor.conviction.as_ref().map(|conviction| conviction.messages.iter().map(message_row).collect()),
            verdict: words::format_sentence(self.lang, &words::own_key(self.names.system, verdict), &[("node", &name)]),
            name,
        }
    }

    /// A traitor's behavior in a sentence.
    pub(crate) fn behavior_sentence(&self, traitor: &TraitorView) -> String {
        let (key, lie, to) = match &traitor.conduct {
            Behavior::Behave { lie: TRUTH, .. } => ("conduct.truth", TRUTH, &[][..]),
            Behavior::Behave { lie: SILENT, to } if to.is_empty() => ("conduct.silent", SILENT, &[][..]),
            Behavior::Behave { lie: SILENT, to } => ("conduct.silent-to", SILENT, &to[..]),
            Behavior::Behave { lie, to } => (if to.is_empty() { "conduct.lie" } else { "conduct.lie-to" }, *lie, &to[..]),
            Behavior::Split(to) => (if to.is_empty() { "conduct.split-alone" } else { "conduct.split" }, TRUTH, &to[..]),
            Behavior::Write => ("conduct.write", TRUTH, &[][..]),
        };
        let (node, to) = (self.name_of(traitor.node), render::nodes(self.lang, to, self.names.nodes));
        words::format_sentence(self.lang, key, &[("node", &node), ("to", &to), ("about", &self.lie_text(lie, "about"))])
    }

    /// The row of a traitor's oldest draft, if it has one.
    pub fn turn(&self, traitor: &TraitorView, waits: bool) -> Option<TurnRow> {
        let turn = traitor.turn.as_ref()?;
        let question = match &turn.receivers[..] {
            [(only, _)] => words::format(self.lang, "turn.question.one", &[("node", &self.name_of(*only))]),
            _ => words::format(self.lang, &words::own_key(self.names.system, "turn.question"), &[]),
        };
        let subject = match &turn.claim {
            Some(claim) => words::sentence(self.lang, &claim.about, Some(traitor.node), &self.names),
            None => render::message_kind(self.lang, &self.names, turn.kind.into()).to_owned(),
        };
        let receiver = |(node, choices): &(NodeId, Vec<Choice>)| ReceiverRow {
            node: *node,
            name: self.name_of(*node),
            choices: choices.iter().map(|choice| self.choice(choice)).collect(),
        };
        Some(TurnRow {
            node: traitor.node,
            waits,
            drafts: traitor.waiting,
            question,
            about: words::format(self.lang, "turn.about", &[("node", &self.name_of(traitor.node)), ("subject", &subject)]),
            receivers: turn.receivers.iter().map(receiver).collect(),
        })
    }

    fn choice(&self, Choice { lie, kind, claim, .. }: &Choice) -> ChoiceRow {
        let name = self.lie_text(lie, "name");
        let labeled = claim.as_ref().filter(|claim| !claim.label.is_empty());
        // A lie about a detail keeps the true label, which would not tell it from the truth.
        let telling = labeled.filter(|_| *kind != LieKind::Detail);
        ChoiceRow {
            lie,
            text: telling.map_or_else(|| name.clone(), |claim| format!("{name}: {}", claim.label)),
            name,
            hue: labeled.and_then(|claim| claim.hue).map(palette_hue),
            forged: *kind == LieKind::Forgery,
        }
    }

    fn face(&self, face: &NodeView) -> Vec<FieldRow> {
        let key = "traitor.face-state";
        let value = words::node_label(self.lang, face, &self.names);
        let state = FieldRow { key, label: words::word(self.lang, key).to_owned(), value };
        [state].into_iter().chain(self.node(face).fields).collect()
    }

    fn lie_text(&self, id: &str, part: &str) -> String {
        words::lie_text(self.lang, self.names.system, id, part).unwrap_or(id).to_owned()
    }

    fn name_of(&self, node: NodeId) -> String {
        words::node_name(self.lang, node, self.names.nodes)
    }
}

/// The palette has four hues, which repeat.
fn palette_hue(hue: u8) -> u8 {
    hue.wrapping_sub(1) % 4 + 1
}
