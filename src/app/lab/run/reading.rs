//! Queries at the cursor: rows for events, marks, nodes, messages, operations and verdicts.

use super::rows::{MarkRow, NodeCounts};
use super::{OpenRun, SLICE};
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, Level, NodeId, Note, RunSide};
use netsplit_contract::inspect::{NodeBefore, NodeStatus, SystemInfo, Verdict};
use netsplit_contract::mixed::Systems;
use netsplit_contract::run::Run;
use netsplit_shared_views::help::HelpText;
use netsplit_shared_views::rows::{
    About, AskRow, CutRow, EnabledRow, EntryRow, EventRow, FateRow, GroupRow, LinkRow, MessageRow, NodeRow, NumberRow,
    OperationRow, RowContext, RulesText, SystemText, VerdictRow, is_action,
};
use netsplit_shared_views::sentences;
use netsplit_sim::plan::{Action, Intervention, Operation};
use netsplit_sim::trace::Event;
use netsplit_timeline::{Before, Mark, MarkShape};
use netsplit_toolkit::{Number, caption_facts, entry, narration_of, pictures_of, program_facts, topology_of, views_of};
use netsplit_words::{self as words, playground_sentence};
use std::ops::Range;

/// Maximum number of rows that one call returns.
const ROWS_MAX: u64 = 10_000;
/// The most numeric arguments of a request.
const NUMBERS_MAX: usize = 3;

/// A violation with the place of its evidence, which may lie long before the event that revealed it.
pub(crate) struct Anomaly {
    /// The time of the evidence's last event, microseconds.
    pub(crate) at_us: u64,
    /// The index of that event.
    pub(crate) event: u64,
    pub(crate) verdict: Verdict,
}

/// What the time bar marks on a branch.
pub(crate) struct Marks {
    /// The marks that stand where the timeline recorded them.
    pub(crate) recorded: Vec<Mark>,
    /// The violations that stand at their evidence instead.
    pub(crate) anomalies: Vec<Anomaly>,
}

impl OpenRun {
    /// The row of the event with this index.
    pub fn event(&self, n: u64) -> Option<EventRow> {
        let event = self.session.event(n)?;
        let notes = self.session.notes(n);
        let (context, action) = self.wording(&event, self.action_of(&event));
        let about =
            About { notes: &notes, action: action.as_ref(), before: self.before_action(&event), cause_n: self.session.cause(n) };
        let mut row = context.event(n, &event, about);
        name_rules(self.run_after(&event), &event, &notes, &mut row);
        // These sentences quote values from the picture, such as timestamps.
        if !self.hides_answers() || netsplit_toolkit::question(context.names.system).is_none() {
            self.word_for_playground(&event, &notes, &mut row);
            row.explain(&context.explanations(self.run_after(&event), &event));
        }
        self.correct_cause(&event, &mut row);
        self.attribute_notes(&event, &mut row);
        if let Some(text) = self.difference_text_at(n) {
            return Some(EventRow { text, key: "pair.differs", level: Level::Story, is_major: true, ..row });
        }
        let text = self.quoting(&event, row.key, row.text);
        Some(EventRow { text: self.attributed(&event, row.key, text), ..row })
    }

    /// Gives a playground's row the sentences that fit its picture. `row` has a line for each of the `notes`.
    fn word_for_playground(&self, event: &Event, notes: &[Note], row: &mut EventRow) {
        if !self.plans[0].is_playground() && !self.kind.is_taken_over() {
            return;
        }
        let RowContext { lang, names } = self.context_of(event.id.which());
        // After a seek, the run at the cursor may remember what the furthest one has forgotten.
        let runs = [self.session.part(event.id.which()), self.run_after(event)];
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
                note.text = self.attributed(event, note.key, std::mem::take(&mut note.text));
            }
        }
    }

    /// The sentence on the first difference between the runs of a pair, if the event with index `n` shows it.
    fn difference_text_at(&self, n: u64) -> Option<String> {
        let difference = self.session.difference()?;
        if difference.position == n { Some(self.difference_row(difference).text) } else { None }
    }

    /// The latest known state of an event's run.
    pub(crate) fn run_after(&self, event: &Event) -> &dyn Run {
        let which = event.id.which();
        if which == self.focus() { self.session.furthest_run() } else { self.session.part(which) }
    }

    /// The sentence of the event with this index.
    pub fn sentence(&self, n: u64) -> Option<String> {
        let event = self.session.event(n)?;
        let (RowContext { lang, names }, action) = self.wording(&event, self.action_of(&event));
        let context = sentences::Context { action: action.as_ref(), before: self.before_action(&event) };
        let headline = sentences::headline(*lang, &event, context, &self.session.notes(n), names);
        Some(self.quoting(&event, headline.key, headline.text))
    }

    /// Every sentence of the event with this index. Its row has only the most important one.
    pub fn sentences(&self, n: u64) -> Vec<String> {
        let Some(event) = self.session.event(n) else { return Vec::new() };
        let notes = self.session.notes(n);
        let (context, action) = self.wording(&event, self.action_of(&event));
        let about = About { notes: &notes, action: action.as_ref(), before: self.before_action(&event), cause_n: None };
        let mut keyed = context.sentences(&event, about);
        for note in context.explanations(self.run_after(&event), &event) {
            keyed.push((note.key, note.text));
        }
        let mut sentences = Vec::new();
        for (key, text) in keyed {
            let text = self.quoting(&event, key, text);
            sentences.push(self.attributed(&event, key, text));
        }
        sentences.extend(self.difference_text_at(n));
        sentences
    }

    /// The rows of the existing events in a range of indexes; at most 10,000.
    pub fn events(&mut self, range: Range<u64>) -> Vec<EventRow> {
        let end = range.end.min(self.session.event_count()).min(range.start.saturating_add(ROWS_MAX));
        if range.start >= end {
            return Vec::new();
        }
        self.session.recall(range.start..end);
        (range.start..end).filter_map(|n| self.event(n)).collect()
    }

    /// The rows of the last `most` events of a level before the cursor, oldest first; at most 10,000.
    pub fn recent(&self, level: Level, most: usize) -> Vec<EventRow> {
        self.session.recent(level, most.min(ROWS_MAX as usize)).into_iter().filter_map(|n| self.event(n)).collect()
    }

    /// The focused run's event with this id; `None` if it lies after the cursor, or the trace has dropped it.
    pub fn event_by_id(&self, id: EventId) -> Option<EventRow> {
        let n = self.index_of(id.some()?)?;
        if n < self.session.cursor().position { self.event(n) } else { None }
    }

    /// The index of the focused run's event with this id, unless the trace has dropped it.
    pub(crate) fn index_of(&self, id: EventId) -> Option<u64> {
        self.session.find(id.in_run(self.focus()))
    }

    /// The outcome of a message; `None` if it has not been delivered or lost by the cursor.
    pub fn fate(&self, message: EventId) -> Option<FateRow> {
        let n = self.session.find_item(message, 0).filter(|n| *n < self.session.cursor().position)?;
        let RowContext { lang, names } = self.context_of(self.run_of(n));
        let event = self.session.event(n)?;
        let text = match self.message_of(&event) {
            Some(sent) => words::fate_of(*lang, &event, &sent.name(), names)?,
            None => words::fate(*lang, &event, names)?,
        };
        Some(FateRow { text, event: self.event(n)? })
    }

    /// The state of the node that a user's action targeted, just before the action's event.
    fn before_action(&self, event: &Event) -> Option<&NodeBefore> {
        let (_, node) = self.before.iter().find(|(id, _)| *id == event.id)?;
        Some(node)
    }

    pub(crate) fn action_of(&self, event: &Event) -> Option<Action> {
        self.action_among(&self.interventions, event)
    }

    /// The action that an event executed, on a branch with this script.
    pub(crate) fn action_among(&self, script: &[Intervention], event: &Event) -> Option<Action> {
        if !is_action(event) {
            return None;
        }
        let n = event.item.n();
        match event.item.place().kind() {
            PlaceKind::Hand => script.iter().find(|done| done.n == n).map(|done| done.action.clone()),
            _ => self.session.part(RunSide::First).planned_action(n),
        }
    }

    /// The time bar's marks on the current branch, in event order.
    pub fn marks(&self) -> Vec<MarkRow> {
        let Marks { recorded, anomalies } = self.marks_and_anomalies();
        let mut marks: Vec<MarkRow> = recorded.iter().map(|mark| self.mark(mark)).collect();
        let RowContext { lang, names } = self.row_context();
        for Anomaly { at_us, event, verdict } in anomalies {
            let label = words::verdict_sentence(*lang, &verdict, names);
            insert_by_event(&mut marks, MarkRow { at_us, event, shape: "violation", label });
        }
        if let Some(difference) = self.session.difference() {
            let row = self.difference_row(difference);
            insert_by_event(&mut marks, MarkRow { at_us: row.at_us, event: row.event, shape: "difference", label: row.text });
        }
        marks
    }

    /// The time bar's marks on the current branch. A recording or a test is often judged at its end, long after the anomaly.
    /// Such a violation is therefore taken out of `recorded` and listed in `anomalies`, at the event of its evidence.
    pub(crate) fn marks_and_anomalies(&self) -> Marks {
        let mut recorded = self.session.marks();
        let mut anomalies = Vec::new();
        if self.is_recording() {
            recorded.retain(|mark| mark.shape != MarkShape::Violation);
            for verdict in self.shown_verdicts() {
                let Some(evidence) = &verdict.evidence else { continue };
                let Some(event) = evidence.event.and_then(|id| self.index_of(id)) else { continue };
                anomalies.push(Anomaly { at_us: evidence.at_us, event, verdict });
            }
        } else if let Some(backdated) = self.backdated_violation() {
            recorded.retain(|mark| !self.is_mark_of(mark, &backdated.verdict));
            anomalies.push(backdated);
        }
        Marks { recorded, anomalies }
    }

    /// Whether a mark records this violation of the focused run. Such a mark has the verdict's note.
    fn is_mark_of(&self, mark: &Mark, verdict: &Verdict) -> bool {
        let Some(note) = &mark.note else { return false };
        mark.shape == MarkShape::Violation && mark.event.id.which() == self.focus() && note.kind.key == verdict.note.kind.key
    }

    pub(crate) fn mark(&self, mark: &Mark) -> MarkRow {
        let (context, action) = self.wording(&mark.event, self.action_of(&mark.event));
        let notes = mark.note.as_slice();
        let row = context.event(mark.position, &mark.event, About { notes, action: action.as_ref(), ..About::default() });
        let shape = match mark.shape {
            MarkShape::Epoch => "epoch",
            MarkShape::Commit => "commit",
            MarkShape::Fault => "fault",
            MarkShape::Violation => "violation",
            MarkShape::Intervention => "intervention",
        };
        MarkRow { at_us: mark.at_us, event: mark.position, shape, label: self.attributed(&mark.event, row.key, row.text) }
    }

    /// All nodes, by number.
    pub fn nodes(&self) -> Vec<NodeRow> {
        self.session.run().nodes().iter().map(|node| self.row_context().node(node)).collect()
    }

    /// Replays to just before an event and returns a node's row there. `None` if the time budget ran out first, `Some(None)` if there
    /// is no such node.
    pub fn node_before(&self, id: NodeId, before: &mut Before, spent: &mut dyn FnMut() -> bool) -> Option<Option<NodeRow>> {
        loop {
            if let Some(run) = before.slice(SLICE) {
                return Some(run.node(id).map(|node| self.row_context().node(&node)));
            }
            if spent() {
                return None;
            }
        }
    }

    /// The row of one node; `None` if there is no such node.
    pub fn node(&self, id: NodeId) -> Option<NodeRow> {
        self.session.run().node(id).map(|node| self.row_context().node(&node))
    }

    /// The number of nodes in each state.
    pub fn node_counts(&self) -> NodeCounts {
        let run = self.session.run();
        let mut node_counts = NodeCounts { cut: !run.cuts().is_empty(), ..NodeCounts::default() };
        for status in (0..run.cluster().nodes() as u16).filter_map(|node| run.status(NodeId(node))) {
            match status {
                NodeStatus::Running => node_counts.running += 1,
                NodeStatus::Paused => node_counts.paused += 1,
                NodeStatus::Crashed | NodeStatus::Halted => node_counts.down += 1,
                NodeStatus::NotStarted => node_counts.not_started += 1,
            }
        }
        node_counts
    }

    /// Messages in flight.
    pub fn messages(&self) -> Vec<MessageRow> {
        self.session.run().messages().iter().map(|message| self.row_context().message(message)).collect()
    }

    /// The groups of nodes with the same job. Every node is in one of them.
    pub fn groups(&self) -> Vec<GroupRow> {
        let groups = topology_of(self.session.run()).groups.into_iter();
        groups.map(|group| GroupRow::new(words::word(self.row_context().lang, group.key), group.nodes)).collect()
    }

    /// Whether the system declares that one of two nodes may send a message to the other.
    pub fn talk(&self, a: NodeId, b: NodeId) -> bool {
        topology_of(self.session.run()).talks(a, b)
    }

    /// The links with an active fault.
    pub fn links(&self) -> Vec<LinkRow> {
        self.session.run().links().iter().map(|link| self.row_context().link(link)).collect()
    }

    /// Active partitions.
    pub fn cuts(&self) -> Vec<CutRow> {
        self.session.run().cuts().iter().map(|cut| self.row_context().cut(cut)).collect()
    }

    /// The existing entries of a node's log from index `first` to `last`; at most 10,000.
    pub fn log(&self, node: NodeId, first: u64, last: u64) -> Vec<EntryRow> {
        let entries = self.session.run().log(node, first, last.min(first.saturating_add(ROWS_MAX - 1)));
        entries.iter().map(|entry| self.row_context().entry(node, entry)).collect()
    }

    /// The last operations, oldest first; at most ten thousand.
    pub fn operations(&self, most: usize) -> Vec<OperationRow> {
        let operations = self.session.run().operations(most.min(ROWS_MAX as usize));
        operations.iter().map(|operation| self.row_context().operation(operation)).collect()
    }

    /// The state whose verdicts are shown. A recording has only one future, so it keeps a violation while one rewinds.
    pub fn judged_run(&self) -> &dyn Run {
        let furthest = self.session.furthest_run();
        if self.is_recording() && furthest.violation_count() > 0 { furthest } else { self.session.run() }
    }

    /// A violation that was found only at the end of a program's test, placed at the earlier event of its evidence; `None` if
    /// there is none.
    pub(crate) fn backdated_violation(&self) -> Option<Anomaly> {
        let verdict = program_facts(self.session.furthest_run())?.backdated()?;
        let evidence = verdict.evidence.as_ref()?;
        let event = self.session.find(evidence.event?)?;
        Some(Anomaly { at_us: evidence.at_us, event, verdict })
    }

    /// That violation, once the cursor has passed its evidence.
    pub(crate) fn backdated(&self) -> Option<Verdict> {
        let anomaly = self.backdated_violation()?;
        if anomaly.event < self.session.cursor().position { Some(anomaly.verdict) } else { None }
    }

    /// The verdicts to show at the cursor. A violation that a test finds only at its end is backdated: it replaces its
    /// property's verdict from the event of its evidence onward.
    pub(crate) fn shown_verdicts(&self) -> Vec<Verdict> {
        let mut verdicts = self.judged_run().verdicts();
        if let Some(backdated) = self.backdated()
            && let Some(verdict) = verdicts.iter_mut().find(|verdict| verdict.property == backdated.property)
        {
            *verdict = backdated;
        }
        verdicts
    }

    /// The verdict for every property.
    pub fn verdicts(&self) -> Vec<VerdictRow> {
        self.shown_verdicts().iter().map(|verdict| self.row_context().verdict(verdict, &|id| self.index_of(id))).collect()
    }

    /// The pending events that can be triggered now, ordered by due time and id.
    pub fn enabled(&self) -> Vec<EnabledRow> {
        let messages = self.session.run().messages();
        self.session.run().enabled().iter().map(|item| self.row_context().enabled(item, &messages)).collect()
    }

    /// The description of the focused run's system. In a pair, it has the kinds of messages and the view texts of both systems.
    pub fn system(&self) -> SystemText {
        let both = self.systems_in_their_modes();
        self.row_context().system_among(&both[self.focus().index()], Systems(both.each_ref()), self.mutants())
    }

    /// The ids of the views that either run has.
    pub fn views(&self) -> Vec<&'static str> {
        Systems(self.systems_in_their_modes().each_ref()).views()
    }

    /// The systems of both runs, each with only the views of its mode and lesson.
    fn systems_in_their_modes(&self) -> [SystemInfo; 2] {
        RunSide::BOTH.map(|which| self.session.part(which)).map(|run| {
            let (all, advanced) = (views_of(run), pictures_of(run).advanced_views);
            let offers_all = self.lesson().is_none_or(|lesson| {
                let mut opened = lesson.story.written.views.iter().chain([&lesson.view]);
                opened.any(|view| advanced.contains(&view.as_str()))
            });
            let views = if offers_all { all } else { all.strip_suffix(advanced).unwrap_or(all) };
            SystemInfo { views, ..*run.info() }
        })
    }

    /// The legends of the system's views, and its glossary. A pair has those of both systems.
    pub fn help(&self) -> HelpText {
        let systems = self.session.systems();
        let lang = self.row_context().lang;
        let legend = systems.union(|info| HelpText::new(lang, info).legend);
        let glossary = systems.union(|info| HelpText::new(lang, info).glossary);
        HelpText::of_rows(legend, glossary)
    }

    /// The requests that this run's clients accept, in the system's order. Found by offering the system every form of operation.
    pub fn asks(&self) -> Vec<AskRow> {
        let info = self.session.run().info();
        let Some(system) = entry(info.id) else { return Vec::new() };
        let mut asks = Vec::new();
        for &verb in info.verbs {
            let Some(mut ask) = self.probe_verb(verb) else { continue };
            ask.usual = verb == system.usual_verb;
            if let Some((_, numbers)) = system.numbers.iter().find(|(known, _)| *known == verb) {
                ask.numbers = numbers.iter().map(|number| self.number_row(number)).collect();
            }
            asks.push(ask);
        }
        asks
    }

    /// The form of request that the system accepts for a verb: with an ordinary key, or else with a server's name as its key.
    /// `None` if it accepts neither. `x` and `S2` are only samples of the two kinds of key.
    fn probe_verb(&self, verb: &'static str) -> Option<AskRow> {
        if let Some(ask) = self.probe_numbers(verb, "x") {
            return Some(ask);
        }
        let run = self.session.run();
        let names = run.naming();
        let given_names = (0..run.cluster().servers).filter_map(|node| names.given(NodeId(node)));
        let ask = ["S2"].into_iter().chain(given_names).find_map(|server| self.probe_numbers(verb, server))?;
        Some(AskRow { names_server: true, ..ask })
    }

    /// Tries out how many numbers the system accepts after a verb and a key, and whether such a request may name its target.
    /// `None` if it accepts no such request.
    fn probe_numbers(&self, verb: &'static str, key: &str) -> Option<AskRow> {
        let mut operation = Operation { verb: verb.into(), key: key.into(), args: Vec::new(), target: None };
        let mut accepted = Vec::new();
        for count in 0..=NUMBERS_MAX {
            if self.session.run().understands(&operation) {
                accepted.push(count);
            }
            operation.args.push(1);
        }
        let least = *accepted.first()?;
        let most = *accepted.last()?;
        operation.args.truncate(least);
        let target = self.targets(&operation).next().is_some();
        Some(AskRow { verb, least, most, target, names_server: false, usual: false, numbers: Vec::new() })
    }

    /// The label and the initial value of a request's numeric argument.
    fn number_row(&self, number: &Number) -> NumberRow {
        NumberRow { name: words::word(self.row_context().lang, number.key).to_owned(), usual: number.usual }
    }

    /// The untranslated names of the servers that a verb accepts as its key.
    pub fn servers_for(&self, verb: &str) -> Vec<String> {
        let Some(ask) = self.asks().into_iter().find(|ask| ask.verb == verb && ask.names_server) else { return Vec::new() };
        let run = self.session.run();
        let operation = |key: &str| Operation { verb: verb.into(), key: key.into(), args: vec![5; ask.least], target: None };
        let names = (0..run.cluster().servers).map(|node| self.row_context().names.nodes.name(NodeId(node)));
        names.filter(|name| run.understands(&operation(name))).collect()
    }

    /// The system's broken rules, settings and properties.
    pub fn rules(&self) -> RulesText {
        self.row_context().rules(self.session.run().info(), self.mutants())
    }

    /// The event just before the cursor.
    pub fn latest(&mut self) -> Option<EventRow> {
        let last = self.session.cursor().position.checked_sub(1)?;
        self.event(last)
    }
}

/// Inserts a mark after those of its own event and of all earlier ones.
fn insert_by_event(marks: &mut Vec<MarkRow>, mark: MarkRow) {
    let index = marks.partition_point(|other| other.event <= mark.event);
    marks.insert(index, mark);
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
