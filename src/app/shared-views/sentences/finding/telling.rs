//! The sentence for an event of a finding, or for a step of several events.

use super::super::world::{action_sentence, event_sentence};
use super::super::{Context, message_sentence};
use super::FindingStep;
use super::links::with_named_links;
use super::record::{Entry, Record};
use netsplit_base::ids::PlaceKind;
use netsplit_base::{Level, Note};
use netsplit_sim::trace::EventKind;
use netsplit_sim::traitor::notes::is_second_face;
use netsplit_words::{self as words, Lang};
use std::cmp::Reverse;
use std::ops::Range;

/// Describes the events of one run in one language.
pub(super) struct Teller<'a> {
    pub(super) lang: Lang,
    pub(super) record: &'a Record,
}

impl Teller<'_> {
    /// The sentences for these events. Equal neighbors become one sentence.
    pub(super) fn story(&self, selected: &[usize]) -> Vec<FindingStep> {
        let steps: Vec<FindingStep> = selected.iter().filter_map(|at| self.step(*at..at + 1)).collect();
        let merged = |equal: &[FindingStep]| {
            let last = equal.last()?.clone();
            let repeated =
                || words::format(self.lang, "finding.repeated", &[("sentence", &last.text), ("n", &equal.len().to_string())]);
            Some(if equal.len() > 1 { FindingStep { text: repeated(), ..last } } else { last })
        };
        steps.chunk_by(|a, b| a.text == b.text).filter_map(merged).collect()
    }

    /// One sentence for a range of events; `None` if the run lacks them.
    pub(super) fn step(&self, range: Range<usize>) -> Option<FindingStep> {
        let entries = self.record.entries.get(range.clone())?;
        let first = entries.first()?;
        let notes = entries.iter().flat_map(|entry| entry.notes.iter().map(move |note| (entry, note)));
        // `max_by_key` keeps the last of equals, which is the outcome.
        let best = notes.filter(|(_, note)| !is_second_face(note)).max_by_key(|(_, note)| self.weight(note));
        let mut text = match best {
            Some((entry, note)) if !self.speaks_for_itself(first, note) => self.note_sentence(entry, note),
            _ => self.own_sentence(first),
        };
        if first.event.kind == EventKind::Delivered
            && matches!(first.event.item.place().kind(), PlaceKind::Copy | PlaceKind::HandCopy)
        {
            text = words::format(self.lang, "finding.duplicate", &[("sentence", &text)]);
        }
        Some(FindingStep { text, event: range.end as u64, at_us: entries.last()?.event.at_us, node: first.event.node() })
    }

    /// How telling a note is.
    fn weight(&self, note: &Note) -> impl Ord {
        let kind = note.kind;
        (kind.is_major, self.is_reworded(note), Reverse(kind.level), self.record.is_by_broken_rule(note))
    }

    /// Whether a fault or request says more than the best note about its consequences.
    fn speaks_for_itself(&self, entry: &Entry, note: &Note) -> bool {
        match entry.event.kind {
            EventKind::Started => !self.is_reworded(note) && (entry.action.is_some() || note.kind.level > Level::Protocol),
            EventKind::Invoked => true,
            _ => entry.action.is_some(),
        }
    }

    fn is_reworded(&self, note: &Note) -> bool {
        words::is_reworded(note, &self.record.names)
    }

    fn note_sentence(&self, entry: &Entry, note: &Note) -> String {
        let sentence = words::sentence(self.lang, note, entry.event.node(), &self.record.names);
        if entry.notes.iter().take_while(|other| !std::ptr::eq(*other, note)).any(is_second_face) {
            return words::format(self.lang, "traitor.as-second-face", &[("sentence", &sentence)]);
        }
        sentence
    }

    fn own_sentence(&self, Entry { event, action, node, request, loss, message, .. }: &Entry) -> String {
        let (lang, names) = (self.lang, &self.record.names);
        if let Some(summary) = message {
            return message_sentence(lang, loss.as_deref().unwrap_or(event), summary, names);
        }
        if let Some(loss) = loss {
            return event_sentence(lang, loss, Context::default(), names);
        }
        match (action, request.as_ref().zip(event.node())) {
            (Some(action), _) if event.kind != EventKind::Missed => {
                with_named_links(lang, action_sentence(lang, action, false, node.as_deref(), names), action, names)
            }
            (_, Some((request, client))) => {
                let client = words::node_name(lang, client, names.nodes);
                words::format_sentence(lang, "world.invoked", &[("node", &client), ("operation", request)])
            }
            _ => event_sentence(lang, event, Context { action: action.as_deref(), before: node.as_deref() }, names),
        }
    }
}
