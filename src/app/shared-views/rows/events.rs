//! Rows for what happens in a run: executed and pending events, client operations and verdicts.

use super::RowContext;
use crate::sentences::{self, Context};
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, Level, NodeId, Note};
use netsplit_contract::inspect::{Enabled, MessageView, NodeBefore, OperationView, Verdict};
use netsplit_contract::run::Run;
use netsplit_sim::plan::Action;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_toolkit as toolkit;
use netsplit_words as words;
use serde::Serialize;

/// An executed event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct EventRow {
    /// The event's index on the branch, from 0.
    pub n: u64,
    /// The event's id, serialized as text.
    pub id: EventId,
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// The id of the message, timer, write, operation or action that was executed, if there is one.
    pub item: Option<EventId>,
    /// The node at which the event happened, if any.
    pub node: Option<NodeId>,
    /// The kind of event, e.g. `delivered`.
    #[cfg_attr(feature = "ts", ts(type = "EventKind"))]
    pub kind: &'static str,
    /// Key of the headline in the catalog, e.g. `raft.becomes-leader`.
    pub key: &'static str,
    /// The level of detail at which the text is shown.
    pub level: Level,
    /// The headline.
    pub text: String,
    /// The protocol rule that made the decision, if any.
    pub rule: Option<&'static str>,
    /// A key event, which captions prefer to others of the same level.
    #[serde(rename = "weighty")]
    pub is_major: bool,
    /// Whether the event is part of a leader election.
    pub elects: bool,
    /// The notes made during the event.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub notes: Vec<NoteRow>,
    /// Index of the event that caused it, where that is known.
    pub cause_n: Option<u64>,
}

/// The outcome of a message that is no longer in flight.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Fate"))]
pub struct FateRow {
    /// A sentence that says where and when the message was delivered or lost.
    pub text: String,
    /// The event that delivered or lost the message.
    pub event: EventRow,
}

/// A note that a core or checker made during an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct NoteRow {
    /// Key in the catalog.
    pub key: &'static str,
    /// The level of detail at which the text is shown.
    pub level: Level,
    /// The rendered, translated sentence.
    pub text: String,
    /// The protocol rule that made the decision, if any.
    pub rule: Option<&'static str>,
}

/// An operation of the history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct OperationRow {
    /// The client.
    pub client: NodeId,
    /// The client's display name.
    pub name: String,
    /// The operation's number among those of its client.
    pub n: u32,
    /// The process number in the history. A client gets a new one after an unknown outcome.
    pub process: u32,
    /// The request as text.
    pub request: String,
    /// Invocation time, microseconds.
    pub invoked_us: u64,
    /// The operation's return time in microseconds.
    pub returned_us: Option<u64>,
    /// `ok`, `fail`, `unknown`, `pending`.
    #[cfg_attr(feature = "ts", ts(type = "'ok' | 'fail' | 'unknown' | 'pending'"))]
    pub outcome: &'static str,
    /// The response as text, if there is one.
    pub response: Option<String>,
}

/// A property and its verdict at the cursor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct VerdictRow {
    /// Id of the property.
    pub property: &'static str,
    /// The property's display name.
    pub name: String,
    /// `holds`, `violated`, `unknown`.
    #[cfg_attr(feature = "ts", ts(type = "'holds' | 'violated' | 'unknown'"))]
    pub status: &'static str,
    /// The rendered, translated sentence.
    pub text: String,
    /// The evidence, if the property is violated.
    #[cfg_attr(feature = "ts", ts(inline))]
    // The rows of `verdicts` are promised with this key.
    #[serde(rename = "witness")]
    pub evidence: Option<EvidenceRow>,
}

/// The evidence for a violation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct EvidenceRow {
    /// Time of the violation, microseconds.
    pub at_us: u64,
    /// Index of the violating event.
    pub event_n: Option<u64>,
    /// Indexes of the events that show the violation.
    pub events: Vec<u64>,
    /// The nodes involved.
    pub nodes: Vec<NodeId>,
    /// The log indexes involved.
    pub indexes: Vec<u64>,
}

/// A pending event that can be triggered now.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct EnabledRow {
    /// The id to pass in the action `{choose: item}`.
    pub item: EventId,
    /// The time at which it is due, microseconds.
    pub due_us: u64,
    /// The kind of event it will be.
    #[cfg_attr(feature = "ts", ts(type = "EventKind"))]
    pub kind: &'static str,
    /// The node at which it happens.
    pub node: NodeId,
    /// Describes the pending event.
    pub text: String,
}

/// The name of a kind of event.
pub fn kind_name(kind: EventKind) -> &'static str {
    match kind {
        EventKind::Started => "started",
        EventKind::Delivered => "delivered",
        EventKind::TimerFired => "timer-fired",
        EventKind::Persisted => "persisted",
        EventKind::WriteFailed => "write-failed",
        EventKind::Invoked => "invoked",
        EventKind::Crashed => "crashed",
        EventKind::Paused => "paused",
        EventKind::Resumed => "resumed",
        EventKind::Lost => "lost",
        EventKind::Acted => "acted",
        EventKind::Missed => "missed",
    }
}

/// True if the event executes a planned action or a user action; its `item` identifies the action.
pub fn is_action(event: &Event) -> bool {
    matches!(event.item.place().kind(), PlaceKind::Plan | PlaceKind::Hand) && event.item != EventId::NONE
}

/// The context needed to describe an event.
#[derive(Clone, Copy, Debug, Default)]
pub struct About<'a> {
    /// The notes made during the event.
    pub notes: &'a [Note],
    /// The action that the event executes, if any.
    pub action: Option<&'a Action>,
    /// The state of the event's node just before it.
    pub before: Option<&'a NodeBefore>,
    /// Index of the event that caused it.
    pub cause_n: Option<u64>,
}

impl EventRow {
    /// Adds [`RowContext::explanations`]. One that has the key of a note of the event rewords that note.
    pub fn explain(&mut self, explanations: &[NoteRow]) {
        let own = self.notes.len();
        for explanation in explanations {
            let Some(note) = self.notes[..own].iter_mut().find(|note| note.key == explanation.key) else {
                self.notes.push(explanation.clone());
                continue;
            };
            if self.text == note.text {
                self.text.clone_from(&explanation.text);
            }
            note.text.clone_from(&explanation.text);
        }
    }

    /// The row's text, with the notes up to a level that it must not hide, in the order of the notes.
    pub fn lines(&self, level: Level) -> Vec<&str> {
        let main = self.notes.iter().rposition(|note| note.key == self.key);
        let mut lines = Vec::from_iter(main.is_none().then_some(self.text.as_str()));
        for (at, note) in self.notes.iter().enumerate() {
            if Some(at) == main {
                lines.push(&self.text);
            } else if self.has_own_line(at, level) {
                lines.push(&note.text);
            }
        }
        lines
    }

    /// Whether a note is told beside the row's text. A failure and its reasons are told at every level.
    pub fn has_own_line(&self, at: usize, level: Level) -> bool {
        let note = &self.notes[at];
        let leads_to_failure = self.notes[at..].iter().any(|later| toolkit::is_failure(later.key));
        (leads_to_failure && note.level <= Level::Protocol) || (note.level <= level && toolkit::is_always_told(note.key))
    }
}

impl RowContext {
    /// Further notes on an event whose words depend on the run, such as the reason why a rule does not match.
    pub fn explanations(&self, run: &dyn Run, event: &Event) -> Vec<NoteRow> {
        let row = |(key, level, text)| NoteRow { key, level, text, rule: None };
        (toolkit::narration_of(run).explanations)(run, event, self.lang).into_iter().map(row).collect()
    }

    /// The row of the event with index `n`.
    pub fn event(&self, n: u64, event: &Event, about: About<'_>) -> EventRow {
        let context = Context { action: about.action, before: about.before };
        let headline = sentences::headline(self.lang, event, context, about.notes, &self.names);
        let note = |note: &Note| NoteRow {
            key: note.kind.key,
            level: note.kind.level,
            text: words::sentence(self.lang, note, event.node(), &self.names),
            rule: note.kind.rule,
        };
        EventRow {
            n,
            id: event.id,
            at_us: event.at_us,
            item: event.item.some(),
            node: event.node(),
            kind: kind_name(event.kind),
            key: headline.key,
            level: headline.level,
            text: headline.text,
            rule: headline.rule,
            is_major: headline.is_major,
            elects: about.notes.iter().any(|note| note.kind.elects),
            notes: about.notes.iter().map(note).collect(),
            cause_n: about.cause_n,
        }
    }

    /// Every sentence of an event with its key: the event's own, then those of its notes.
    pub fn sentences(&self, event: &Event, about: About<'_>) -> Vec<(&'static str, String)> {
        let own = match event.kind {
            // The own sentence of a message or a timer may say that it changed nothing, which a note would contradict.
            EventKind::Delivered | EventKind::TimerFired if !about.notes.is_empty() => {
                sentences::plain(self.lang, event, &self.names)
            }
            _ => sentences::event_sentence(self.lang, event, Context { action: about.action, before: about.before }, &self.names),
        };
        let notes = about.notes.iter().map(|note| (note.kind.key, words::sentence(self.lang, note, event.node(), &self.names)));
        [(event.class().key, own)].into_iter().chain(notes).collect()
    }

    /// The row of an operation.
    pub fn operation(&self, operation: &OperationView) -> OperationRow {
        OperationRow {
            client: operation.client,
            name: words::node_name(self.lang, operation.client, self.names.nodes),
            n: operation.n,
            process: operation.process,
            request: operation.request.clone(),
            invoked_us: operation.invoked_us,
            returned_us: operation.returned_us,
            outcome: operation.outcome,
            response: operation.response.clone(),
        }
    }

    /// The row of a verdict; `index` finds an event's index by its id.
    pub fn verdict(&self, verdict: &Verdict, index: &dyn Fn(EventId) -> Option<u64>) -> VerdictRow {
        let evidence = verdict.evidence.as_ref().map(|evidence| EvidenceRow {
            at_us: evidence.at_us,
            event_n: evidence.event.and_then(index),
            events: evidence.events.iter().copied().filter_map(index).collect(),
            nodes: evidence.nodes.clone(),
            indexes: evidence.indexes.clone(),
        });
        VerdictRow {
            property: verdict.property,
            name: words::property_name(self.lang, verdict.property).to_owned(),
            status: verdict.status.name(),
            text: words::verdict_sentence(self.lang, verdict, &self.names),
            evidence,
        }
    }

    /// The row of a pending event; `messages` are the messages in flight.
    pub fn enabled(&self, enabled: &Enabled, messages: &[MessageView]) -> EnabledRow {
        let kind = kind_name(enabled.kind);
        let text = messages
            .iter()
            .find(|message| message.id == enabled.item)
            .map(|message| words::message_label(self.lang, message, &self.names))
            .unwrap_or_else(|| sentences::action_title(self.lang, &Action::Choose(enabled.item), &self.names));
        EnabledRow { item: enabled.item, due_us: enabled.due_us, kind, node: enabled.node, text }
    }
}
