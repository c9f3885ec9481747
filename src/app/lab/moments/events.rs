//! The words of a key event, of a violation and of a change of the service. Each is worded with the cursor at its moment.

use super::lookahead::KeyEvent;
use super::places::TakenAction;
use super::{KeyMoment, MomentKind, Part};
use crate::inspect::availability::Availability;
use crate::run::OpenRun;
use netsplit_base::Level;
use netsplit_shared_views::rows::{EventRow, RowContext};
use netsplit_sim::plan::Action;
use netsplit_words::render::Arg;
use netsplit_words::{self as words, render};

/// Puts key moments into words. The run's cursor must be at the moment.
#[derive(Clone, Copy)]
pub(crate) struct MomentWriter<'a> {
    pub(super) run: &'a OpenRun,
}

impl<'a> MomentWriter<'a> {
    pub(crate) fn of(run: &'a OpenRun) -> MomentWriter<'a> {
        MomentWriter { run }
    }

    /// The event's row, with the sentence of its note.
    pub(crate) fn caption_of(&self, key_event: &KeyEvent) -> Option<EventRow> {
        let mut row = EventRow { is_major: true, ..self.run.event_log().row(key_event.position - 1)? };
        let alike = Vec::from_iter((0..row.notes.len()).filter(|index| row.notes[*index].key == key_event.kind.note.key));
        if row.key != key_event.kind.note.key || alike.len() > 1 {
            let index = *alike.get(key_event.nth)?;
            let has_own_line = row.has_own_line(index, Level::Everything);
            let note = &row.notes[index];
            row.key = note.key;
            row.rule = note.rule;
            // Only a note with a line of its own names its run already.
            row.text = if has_own_line {
                note.text.clone()
            } else {
                self.run.labels().with_run_name(key_event.run(), note.text.clone())
            };
        }
        Some(row)
    }

    /// The text of the event's callout. One that describes the correct protocol is left out in a run with a broken rule or a
    /// violation.
    pub(crate) fn meaning_of(&self, key_event: &KeyEvent) -> Option<String> {
        let is_correct = key_event.is_sound && self.run.plans()[key_event.run().index()].mutants.is_empty();
        if !is_correct && key_event.kind.broken_rule.is_none() {
            return None;
        }
        Some(self.fill_for(key_event, key_event.kind.meaning))
    }

    /// A text of the catalog, with the event's nodes and the arguments of its note.
    fn fill_for(&self, key_event: &KeyEvent, key: &str) -> String {
        let RowContext { lang, names } = self.run.context_of(key_event.run());
        let who = render::nodes(*lang, &key_event.nodes, names.nodes);
        let group = [("who", Arg::Words(who)), ("many", Arg::Number(key_event.nodes.len() as u64))];
        let template = render::fill(words::word(*lang, key), &group);
        words::fill_note(*lang, &template, &key_event.note, key_event.event.node(), names)
    }

    pub(crate) fn key_event_moment(&self, key_event: KeyEvent) -> Option<KeyMoment> {
        let title = self.fill_for(&key_event, &format!("{}.title", key_event.kind.meaning));
        let mut part = Part::of(title, Some(key_event.subject), self.caption_of(&key_event)?.text);
        part.meaning = self.meaning_of(&key_event).unwrap_or_default();
        Some(self.moment_here(MomentKind::KeyEvent(Box::new(key_event)), part))
    }

    /// Its sentence begins with that of the violating event.
    pub(crate) fn violation_moment(&self, property: &str) -> Option<KeyMoment> {
        let RowContext { lang, names } = *self.run.row_context();
        let verdict = self.run.session().run().verdicts().into_iter().find(|verdict| verdict.property == property)?;
        let title = words::format(lang, "slides.violated", &[("property", words::property_name(lang, property))]);
        let mut sentence = words::verdict_sentence(lang, &verdict, &names);
        let row = self.run.event_log().latest()?;
        let before_verdict = row.notes.iter().take_while(|note| note.key != verdict.note.kind.key);
        if let Some(cause) = before_verdict.min_by_key(|note| note.level)
            && !begin_alike(&sentence, &cause.text)
        {
            sentence = format!("{} {sentence}", cause.text);
        }
        Some(self.moment_here(MomentKind::Violation, Part::of(title, row.node, sentence)))
    }

    pub(crate) fn service_moment(&self) -> Option<KeyMoment> {
        let service = Availability::of(self.run).service_in(self.run.session().player(), self.run.focus())?;
        let moment = self.moment_here(MomentKind::Service, Part::titled(service.headline, &[], service.reason));
        Some(KeyMoment { events: moment.events.end..moment.events.end, ..moment })
    }

    /// A moment of the focused run, whose event has just been played.
    fn moment_here(&self, kind: MomentKind, mut part: Part) -> KeyMoment {
        part.title = self.run.labels().with_run_name(self.run.focus(), part.title);
        let cursor = self.run.session().cursor();
        KeyMoment {
            kind,
            run: self.run.focus(),
            parts: vec![part],
            events: cursor.position.saturating_sub(1)..cursor.position,
            at_us: cursor.moment.at_us,
            shown: cursor.moment,
        }
    }

    /// Adds what a node does at once about a request or a command.
    pub(super) fn add_first_effect(&self, moment: &mut KeyMoment, taken: &TakenAction) {
        if self.run.hides_answers() || !matches!(taken.action, Action::Request { .. } | Action::System { .. } | Action::Choose(_))
        {
            return;
        }
        if let Some(note) =
            self.run.event_log().row(taken.index).and_then(|row| row.notes.into_iter().min_by_key(|note| note.level))
        {
            moment.parts[0].meaning = note.text;
        }
    }
}

/// Whether a sentence begins with all the words of another one.
fn begin_alike(sentence: &str, other: &str) -> bool {
    let letters = |text: &str| String::from_iter(text.chars().filter(|letter| letter.is_alphanumeric()));
    letters(sentence).starts_with(&letters(other))
}
