//! Rows and sentences for the events of the current branch.

use crate::pair::RunPair;
use crate::run::{NodesBefore, OpenRun};
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, Level, Note, RunSide};
use netsplit_contract::run::Run;
use netsplit_shared_views::rows::{About, EventRow, FateRow, RowContext, is_action};
use netsplit_shared_views::sentences;
use netsplit_sim::plan::{Action, Intervention};
use netsplit_sim::trace::Event;
use netsplit_timeline::BranchId;
use netsplit_toolkit::{caption_facts, narration_of};
use netsplit_words::{self as words, playground_sentence};

/// Maximum number of rows that one call returns.
pub(crate) const ROWS_MAX: u64 = 10_000;

/// The events of the current branch as rows and sentences. An event is addressed by its index on the branch.
#[derive(Clone, Copy)]
pub struct EventLog<'a> {
    pub(crate) run: &'a OpenRun,
    pub(crate) before: &'a NodesBefore,
}

impl<'a> EventLog<'a> {
    /// The row of the event with this index.
    pub fn row(&self, n: u64) -> Option<EventRow> {
        let event = self.run.session().log().event(n)?;
        let notes = self.run.session().log().notes(n);
        let (context, action) = self.run.labels().wording(&event, self.action_of(&event));
        let about = About {
            notes: &notes,
            action: action.as_ref(),
            before: self.before.at(event.id),
            cause_n: self.run.session().log().cause(n),
        };
        let mut row = context.event(n, &event, about);
        name_rules(self.run_after(&event), &event, &notes, &mut row);
        // These sentences quote values from the picture, such as timestamps.
        if !self.run.hides_answers() || netsplit_toolkit::question(context.names.system).is_none() {
            self.word_for_playground(&event, &notes, &mut row);
            row.explain(&context.explanations(self.run_after(&event), &event));
        }
        self.run.user_program().correct_cause(&event, &mut row);
        self.attribute_notes(&event, &mut row);
        if let Some(text) = self.difference_text_at(n) {
            return Some(EventRow { text, key: "pair.differs", level: Level::Story, is_major: true, ..row });
        }
        let text = self.run.user_program().quoting(&event, row.key, row.text);
        Some(EventRow { text: self.run.labels().attributed(&event, row.key, text), ..row })
    }

    /// Gives a playground's row the sentences that fit its picture. `row` has a line for each of the `notes`.
    fn word_for_playground(&self, event: &Event, notes: &[Note], row: &mut EventRow) {
        if !self.run.plans()[0].is_playground() && !self.run.run_kind().is_taken_over() {
            return;
        }
        let RowContext { lang, names } = self.run.context_of(event.id.which());
        // After a seek, the run at the cursor may remember what the furthest one has forgotten.
        let runs = [self.run.session().part(event.id.which()), self.run_after(event)];
        for (note, line) in notes.iter().zip(&mut row.notes) {
            let facts = runs.iter().find_map(|run| caption_facts(*run, event, note, *lang));
            let Some(text) = playground_sentence(*lang, note, event.node(), names, facts) else { continue };
            if row.text == line.text {
                row.text.clone_from(&text);
            }
            line.text = text;
        }
    }

    /// Makes each note with a line of its own say which run of a pair it is about. The main note is the row's own text.
    fn attribute_notes(&self, event: &Event, row: &mut EventRow) {
        let main = row.notes.iter().rposition(|note| note.key == row.key);
        for index in 0..row.notes.len() {
            if Some(index) != main && row.has_own_line(index, Level::Everything) {
                let note = &mut row.notes[index];
                note.text = self.run.labels().attributed(event, note.key, std::mem::take(&mut note.text));
            }
        }
    }

    /// The sentence on the first difference between the runs of a pair, if the event with index `n` shows it.
    fn difference_text_at(&self, n: u64) -> Option<String> {
        let difference = self.run.session().log().difference()?;
        if difference.position == n { Some(RunPair::of(self.run).difference_row(difference).text) } else { None }
    }

    /// The latest known state of an event's run.
    pub(crate) fn run_after(&self, event: &Event) -> &'a dyn Run {
        let which = event.id.which();
        if which == self.run.focus() { self.run.session().furthest_run() } else { self.run.session().part(which) }
    }

    /// The sentence of the event with this index.
    pub(crate) fn sentence(&self, n: u64) -> Option<String> {
        let event = self.run.session().log().event(n)?;
        let (RowContext { lang, names }, action) = self.run.labels().wording(&event, self.action_of(&event));
        let context = sentences::Context { action: action.as_ref(), before: self.before.at(event.id) };
        let headline = sentences::headline(*lang, &event, context, &self.run.session().log().notes(n), names);
        Some(self.run.user_program().quoting(&event, headline.key, headline.text))
    }

    /// Every sentence of the event with this index. Its row has only the most important one.
    pub fn sentences(&self, n: u64) -> Vec<String> {
        let Some(event) = self.run.session().log().event(n) else { return Vec::new() };
        let notes = self.run.session().log().notes(n);
        let (context, action) = self.run.labels().wording(&event, self.action_of(&event));
        let about = About { notes: &notes, action: action.as_ref(), before: self.before.at(event.id), cause_n: None };
        let mut keyed = context.sentences(&event, about);
        for note in context.explanations(self.run_after(&event), &event) {
            keyed.push((note.key, note.text));
        }
        let mut sentences = Vec::new();
        for (key, text) in keyed {
            let text = self.run.user_program().quoting(&event, key, text);
            sentences.push(self.run.labels().attributed(&event, key, text));
        }
        sentences.extend(self.difference_text_at(n));
        sentences
    }

    /// The rows of the last `most` events of a level before the cursor, oldest first; at most 10,000.
    pub fn recent(&self, level: Level, most: usize) -> Vec<EventRow> {
        self.run.session().log().recent(level, most.min(ROWS_MAX as usize)).into_iter().filter_map(|n| self.row(n)).collect()
    }

    /// The focused run's event with this id; `None` if it lies after the cursor, or the trace has dropped it.
    pub fn row_by_id(&self, id: EventId) -> Option<EventRow> {
        let n = self.index_of(id.some()?)?;
        if n < self.run.session().cursor().position { self.row(n) } else { None }
    }

    /// The index of the focused run's event with this id, unless the trace has dropped it.
    pub(crate) fn index_of(&self, id: EventId) -> Option<u64> {
        self.run.session().log().find(id.in_run(self.run.focus()))
    }

    /// The outcome of a message; `None` if it has not been delivered or lost by the cursor.
    pub fn fate(&self, message: EventId) -> Option<FateRow> {
        let n = self.run.session().log().find_item(message, 0).filter(|n| *n < self.run.session().cursor().position)?;
        let RowContext { lang, names } = self.run.context_of(self.run_of(n));
        let event = self.run.session().log().event(n)?;
        let text = match self.run.user_program().message_of(&event) {
            Some(sent) => words::fate_of(*lang, &event, &sent.name(), names)?,
            None => words::fate(*lang, &event, names)?,
        };
        Some(FateRow { text, event: self.row(n)? })
    }

    pub(crate) fn action_of(&self, event: &Event) -> Option<Action> {
        self.action_among(self.run.interventions(), event)
    }

    /// The action that an event executed, on a branch with this script.
    fn action_among(&self, script: &[Intervention], event: &Event) -> Option<Action> {
        if !is_action(event) {
            return None;
        }
        let n = event.item.n();
        match event.item.place().kind() {
            PlaceKind::Hand => script.iter().find(|done| done.n == n).map(|done| done.action.clone()),
            _ => self.run.session().part(RunSide::First).planned_action(n),
        }
    }

    /// The event just before the cursor.
    pub fn latest(&self) -> Option<EventRow> {
        let last = self.run.session().cursor().position.checked_sub(1)?;
        self.row(last)
    }

    /// The run of the event with this index, if that event is in memory; otherwise the focused run.
    pub(crate) fn run_of(&self, n: u64) -> RunSide {
        self.run.session().log().event(n).map_or(self.run.focus(), |event| event.id.which())
    }

    /// The row of an event of any branch.
    pub(crate) fn row_on(&self, branch: BranchId, n: u64) -> Option<EventRow> {
        let event = self.run.session().branch_tree().event_on(branch, n)?;
        let notes = self.run.session().branch_tree().notes_on(branch, n);
        let (context, action) =
            self.run.labels().wording(&event, self.action_among(self.run.session().branch_tree().script_on(branch), &event));
        let row = context.event(n, &event, About { notes: &notes, action: action.as_ref(), ..About::default() });
        Some(EventRow { text: self.run.labels().attributed(&event, row.key, row.text), ..row })
    }
}

/// Gives a row the rules that decided in this run. `row` has a line for each of the `notes`.
fn name_rules(run: &dyn Run, event: &Event, notes: &[Note], row: &mut EventRow) {
    for (note, line) in notes.iter().zip(&mut row.notes) {
        line.rule = (narration_of(run).rule_of)(run, event, note);
        if line.key == row.key {
            row.rule = line.rule;
        }
    }
}
