//! Puts a run's events into words while it plays, without keeping them.

use super::transcript::Transcript;
use crate::json_line;
use netsplit_base::{EventId, Level, Note};
use netsplit_contract::inspect::NodeBefore;
use netsplit_contract::run::Run;
use netsplit_lab::status::Monitor;
use netsplit_shared_views::rows::{About, RowContext, is_action};
use netsplit_sim::plan::Plan;
use netsplit_sim::trace::{Event, Sink};
use netsplit_words::{Lang, Names};
use std::collections::{BTreeSet, HashMap};
use std::io::Write;

pub(super) struct Teller {
    pub(super) row_context: RowContext,
    /// The index of every event so far, for causes and evidence, which only JSON has.
    pub(super) indexes: HashMap<EventId, u64>,
    pub(super) monitor: Monitor,
    events_seen: u64,
    event: Option<Event>,
    notes: Vec<Note>,
    before: Option<NodeBefore>,
    /// When the plan acts, microseconds.
    planned_us: BTreeSet<u64>,
}

impl Teller {
    pub(super) fn new(lang: Lang, run: &dyn Run, plan: &Plan, end_us: u64) -> Teller {
        let context = RowContext { lang, names: Names::of(run) };
        let planned_us = plan.faults.iter().map(|fault| fault.at_us).collect();
        Teller {
            row_context: context,
            indexes: HashMap::new(),
            monitor: Monitor::new(end_us),
            events_seen: 0,
            event: None,
            notes: Vec::new(),
            before: None,
            planned_us,
        }
    }

    pub(super) fn step(&mut self, run: &mut dyn Run) {
        self.event = None;
        self.notes.clear();
        self.before = None;
        // The sentence for a crash describes the node before it. Only planned actions need that snapshot.
        let planned = run.next_due_us().is_some_and(|due| self.planned_us.contains(&due));
        let nodes = planned.then(|| run.nodes());
        run.step(self);
        self.monitor.record(run);
        let node = self.event.as_ref().and_then(Event::node);
        let before = nodes.zip(node).and_then(|(nodes, node)| nodes.into_iter().nth(node.index()));
        // Only crashes use the last write, and a crash leaves the stored core unchanged.
        self.before = before.map(|node| NodeBefore { last_write: run.last_write(node.id), node, request: None });
    }

    /// Prints the last event, as JSON if there is no transcript.
    pub(super) fn tell(
        &mut self,
        run: &dyn Run,
        level: Level,
        mut transcript: Option<&mut Transcript>,
        out: &mut impl Write,
    ) -> std::io::Result<()> {
        let Some(event) = self.event else { return Ok(()) };
        let n = self.events_seen;
        self.events_seen += 1;
        if transcript.is_none() {
            self.indexes.insert(event.id, n);
        }
        if event.class().level > level && self.notes.iter().all(|note| note.kind.level > level) {
            return Ok(());
        }
        if let Some(transcript) = transcript.as_deref_mut()
            && transcript.only_counts(&[run], &event, &self.notes, out)?
        {
            return Ok(());
        }
        let action = if is_action(&event) { run.planned_action(event.item.n()) } else { None };
        let about = About {
            notes: &self.notes,
            action: action.as_ref(),
            before: self.before.as_ref(),
            cause_n: event.cause.some().and_then(|cause| self.indexes.get(&cause).copied()),
        };
        let explanations = self.row_context.explanations(run, &event);
        let mut row = self.row_context.event(n, &event, about);
        row.explain(&explanations);
        let Some(transcript) = transcript else { return json_line(out, "event", &row) };
        let sentences = if level == Level::Everything {
            let own = self.row_context.sentences(&event, about).into_iter().map(|(_, text)| text);
            own.chain(explanations.into_iter().map(|note| note.text)).collect()
        } else {
            row.lines(level).into_iter().map(str::to_owned).collect()
        };
        transcript.results_before(&[run], row.at_us, out)?;
        transcript.event(&row, sentences, Some(run), out)
    }
}

impl Sink for Teller {
    fn event(&mut self, event: &Event) {
        self.event = Some(*event);
        self.monitor.event(event);
    }

    fn note(&mut self, note: &Note) {
        self.notes.push(*note);
        self.monitor.note(note);
    }
}
