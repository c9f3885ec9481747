//! The decisive steps of a violation, for the Log view and the editor. No verdict depends on them.

use super::rule::Rule;
use crate::core::server::Server;
use crate::core::shown_log::ShownEntry;
use netsplit_base::{EventId, NodeId, Note, sorted};
use netsplit_sim::trace::{Event, EventKind};
use std::rc::Rc;

/// A step of a node.
#[derive(Clone, Copy)]
pub(crate) struct Moment {
    pub(crate) node: NodeId,
    pub(crate) at_us: u64,
    pub(crate) event: EventId,
    /// The line of the handler, call or timer that ran, or else the first line that sent a message.
    pub(crate) line: Option<u32>,
    /// The message that the step handled, with its sender.
    pub(crate) handled: Option<(NodeId, EventId)>,
}

impl Moment {
    pub(super) fn of(event: &Event, node: NodeId, server: &Server) -> Moment {
        let answer = server.last_step().map(|step| &step.answer);
        let line = answer.and_then(|it| it.shown.as_ref().and_then(|shown| shown.line).or_else(|| it.sends.first()?.1.line()));
        Moment { line, ..Moment::without_line(event, node) }
    }

    pub(super) fn without_line(event: &Event, node: NodeId) -> Moment {
        let handled = (event.kind == EventKind::Delivered).then_some((event.peer, event.item));
        Moment { node, at_us: event.at_us, event: event.id, line: None, handled }
    }

    /// The same step, for a story in which its code is not at fault.
    pub(super) fn time_only(self) -> Moment {
        Moment { line: None, handled: None, ..self }
    }

    pub(super) fn sender(&self) -> Option<NodeId> {
        self.handled.map(|(sender, _)| sender)
    }
}

/// The end of a text's key, with the values of its placeholders `other` and `n`.
#[derive(Clone, Copy)]
pub(crate) struct Phrase {
    pub(crate) key: &'static str,
    pub(crate) other: NodeId,
    pub(crate) n: u64,
}

impl Phrase {
    pub(crate) fn new(key: &'static str) -> Phrase {
        Phrase { key, other: NodeId(0), n: 0 }
    }

    pub(super) fn other(self, other: NodeId) -> Phrase {
        Phrase { other, ..self }
    }

    pub(crate) fn n(self, n: u64) -> Phrase {
        Phrase { n, ..self }
    }
}

/// A violation as a short story.
pub(crate) struct Failure {
    pub(crate) property: &'static str,
    /// The verdict's sentence, which serves where there is no title.
    pub(crate) note: Option<Note>,
    /// A sentence that says more than the verdict's, and replaces it.
    pub(crate) cause: Option<Note>,
    pub(crate) rule: Option<Rule>,
    pub(crate) at_us: u64,
    pub(crate) event: EventId,
    /// The server that the title is about.
    pub(crate) node: NodeId,
    pub(crate) title: Option<Phrase>,
    /// The entry that the story is about, with its index.
    pub(crate) entry: Option<(u64, ShownEntry)>,
    /// The decisive steps, in order of time.
    pub(crate) steps: Vec<(Phrase, Moment)>,
    /// Two JSON values that should be equal. The story then has two steps, which quote one each.
    pub(crate) values: Option<[Rc<str>; 2]>,
}

impl Failure {
    pub(crate) fn of(node: NodeId) -> Failure {
        Failure {
            property: "",
            note: None,
            cause: None,
            rule: None,
            at_us: 0,
            event: EventId::NONE,
            node,
            title: None,
            entry: None,
            steps: Vec::new(),
            values: None,
        }
    }

    pub(super) fn titled(self, title: Phrase) -> Failure {
        Failure { title: Some(title), ..self }
    }

    pub(super) fn because(self, cause: Note) -> Failure {
        Failure { cause: Some(cause), ..self }
    }

    pub(super) fn rule(self, rule: impl Into<Option<Rule>>) -> Failure {
        Failure { rule: rule.into(), ..self }
    }

    pub(crate) fn about(self, index: u64, entry: Option<&ShownEntry>) -> Failure {
        Failure { entry: entry.map(|entry| (index, entry.clone())), ..self }
    }

    /// Adds a step, if it is known.
    pub(crate) fn step(mut self, phrase: Phrase, moment: impl Into<Option<Moment>>) -> Failure {
        self.steps.extend(moment.into().map(|moment| (phrase, moment)));
        self
    }

    pub(crate) fn at(mut self, property: &'static str, note: Note, at_us: u64, event: EventId) -> Failure {
        sorted::sort_by_key(&mut self.steps, |(_, moment)| moment.at_us);
        Failure { property, note: self.cause.or(Some(note)), at_us, event, ..self }
    }

    pub(super) fn is_about_entry_of(&self, other: &Failure) -> bool {
        let hash = |failure: &Failure| failure.entry.as_ref().map(|(_, entry)| entry.prefix_hash);
        hash(self) == hash(other)
    }
}
