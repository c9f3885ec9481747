//! The few events at which a playground's playback slows down. Each system lists its own in its `key_events.rs`.

use crate::algorithm::has_mutant;
use netsplit_base::{NodeId, Note, NoteKind};
use netsplit_contract::run::Run;
use netsplit_node::mutants::MutantInfo;
use netsplit_sim::trace::Event;

/// A kind of key event. If several kinds fit one event, the first in the system's list counts.
#[derive(Clone, Copy, Debug)]
pub struct KeyEventKind {
    /// The note that reports it. The note's sentence is the caption, which says what happened.
    pub note: &'static NoteKind,
    /// The key of the callout, which says what that means. It may use the note's arguments. Events with the same callout are
    /// repeats of each other.
    pub meaning: &'static str,
    /// The note's argument that names the node at which the callout points, unless that is the event's own node.
    pub subject: Option<Argument>,
    /// The id of a shape at which the callout points instead, in the views that have it.
    pub shape: fn(&Occurrence<'_>) -> Option<String>,
    /// Whether equal events at about the same time share the callout. Its `{who}` then lists their nodes, and `{many}` counts them.
    pub is_shared: bool,
    /// Whether an event about another subject is news instead of a repeat. `{who}` then lists the subjects of all the event's notes.
    pub is_per_subject: bool,
    /// The callouts of which one must have come earlier. Without that, the event is routine.
    pub follows: &'static [&'static str],
    /// The broken rule that its callout explains. It is then a key event only in runs that break just this rule.
    pub broken_rule: Option<&'static str>,
    /// Whether the title and the callout are true of a note. An action resets what counts as a repeat, so an event that must be
    /// told only once needs a condition that only one note meets.
    pub applies: fn(&Occurrence<'_>) -> bool,
}

/// The name of an argument that certain notes have. Declare it as a constant, so that the compiler checks the name.
#[derive(Clone, Copy, Debug)]
pub struct Argument(&'static str);

/// A note, with the run just after its event.
pub struct Occurrence<'a> {
    pub run: &'a dyn Run,
    pub event: &'a Event,
    pub node: NodeId,
    pub note: &'a Note,
    /// The reader's latest action.
    pub action: Option<&'a Event>,
}

impl KeyEventKind {
    pub const fn new(note: &'static NoteKind, meaning: &'static str) -> KeyEventKind {
        KeyEventKind {
            note,
            meaning,
            subject: None,
            shape: |_| None,
            is_shared: false,
            is_per_subject: false,
            follows: &[],
            broken_rule: None,
            applies: |_| true,
        }
    }

    /// In a static, an argument that the note lacks is a compile error.
    pub const fn about(self, argument: &'static str) -> KeyEventKind {
        KeyEventKind { subject: Some(Argument::of(&[self.note], argument)), ..self }
    }

    pub const fn for_each(self, argument: &'static str) -> KeyEventKind {
        KeyEventKind { is_per_subject: true, ..self.about(argument) }
    }

    pub const fn at(self, shape: fn(&Occurrence<'_>) -> Option<String>) -> KeyEventKind {
        KeyEventKind { shape, ..self }
    }

    pub const fn shared(self) -> KeyEventKind {
        KeyEventKind { is_shared: true, ..self }
    }

    pub const fn after(self, follows: &'static [&'static str]) -> KeyEventKind {
        KeyEventKind { follows, ..self }
    }

    /// In a static, a broken rule that the system lacks is a compile error.
    pub const fn if_broken<M>(self, id: &'static str, mutants: &[MutantInfo<M>]) -> KeyEventKind {
        assert!(has_mutant(mutants, id), "the system has no broken rule with this id");
        KeyEventKind { broken_rule: Some(id), ..self }
    }

    pub const fn when(self, applies: fn(&Occurrence<'_>) -> bool) -> KeyEventKind {
        KeyEventKind { applies, ..self }
    }
}

impl Argument {
    /// Panics if one of the kinds has no argument with this name.
    pub const fn of(kinds: &[&NoteKind], name: &'static str) -> Argument {
        let mut index = 0;
        while index < kinds.len() {
            assert!(kinds[index].position_of(name).is_some(), "the note has no argument with this name");
            index += 1;
        }
        Argument(name)
    }

    pub fn name(self) -> &'static str {
        self.0
    }
}

impl Occurrence<'_> {
    /// The value of an argument, if the note has it.
    pub fn number(&self, argument: Argument) -> Option<u64> {
        self.note.arg(argument.name())
    }

    /// The same for an argument that is a node.
    pub fn named(&self, argument: Argument) -> Option<NodeId> {
        Some(NodeId(self.number(argument)? as u16))
    }
}

/// The condition for an event that also occurs in undisturbed traffic.
pub fn has_reader_acted(occurrence: &Occurrence<'_>) -> bool {
    occurrence.action.is_some()
}
