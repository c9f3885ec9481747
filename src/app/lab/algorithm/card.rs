//! Puts a decision into words, from the operands that its core has reported.

use super::lines::LineRow;
use super::search::WINDOW;
use super::{AlgorithmReader, hue_of};
use netsplit_base::{NodeId, Note, sorted};
use netsplit_contract::pair;
use netsplit_shared_views::rows::{EventRow, RowContext};
use netsplit_sim::traitor::notes::is_misbehavior;
use netsplit_timeline::decisions::Reported;
use netsplit_toolkit::algorithm::{Case, Check, Decision, Line};
use netsplit_toolkit::narration_of;
use netsplit_words::{self as words, render};
use serde::Serialize;

/// An event, and the line that has decided it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct DecisionRow {
    pub event: EventRow,
    /// The earlier event that has caused it.
    pub cause: Option<EventRow>,
    /// The lit line; `None` if no line decides the event, as with a crash.
    pub line: Option<LineRow>,
    /// The ids of the other lines that took part.
    pub marked: Vec<&'static str>,
    /// The name of the deciding node; empty if the event happened at none.
    pub node_name: String,
    /// That node's hue in the picture, 1 to 4.
    pub hue: Option<u8>,
    /// The node, the values and the outcome. Without a line, it is the event's sentence.
    pub text: String,
    /// A second sentence; may be empty.
    pub detail: String,
    /// Whether a broken version of the line has decided, instead of the right one.
    pub is_broken: bool,
    /// For a violation, the index of the first event in which the right line would have decided otherwise.
    pub first_deviation: Option<u64>,
}

/// The words of one decision.
struct Wording<'a> {
    reader: &'a AlgorithmReader<'a>,
    decision: Decision,
    event: &'a EventRow,
}

impl AlgorithmReader<'_> {
    /// The id of the line that each of these events lights. It needs no texts, and is quickest for ascending indexes.
    pub fn lines_of(&self, events: &[u64]) -> Vec<Option<&'static str>> {
        if !self.exists() {
            return vec![None; events.len()];
        }
        let mut lines = Vec::new();
        for near in events.chunk_by(|earlier, later| earlier < later && later - earlier < WINDOW) {
            let end = near[near.len() - 1].saturating_add(1).min(self.position());
            let reports = Vec::from_iter(self.replay(near[0]..end).filter(|reported| near.contains(&reported.n)));
            for &n in near {
                lines.push(reports.iter().find(|reported| reported.n == n).and_then(|reported| self.line_of(reported)));
            }
        }
        lines
    }

    fn line_of(&self, reported: &Reported) -> Option<&'static str> {
        let decisions = self.listing.decisions(&reported.notes);
        Some(self.lit_line(reported, &decisions, &self.run.event_log().row(reported.n)?)?.id)
    }

    /// The card of an event, with the `wanted` line or else the one that the event lights.
    pub(super) fn card(&self, reported: &Reported, wanted: Option<&'static Line>) -> Option<DecisionRow> {
        let log = self.run.event_log();
        let event = log.row(reported.n)?;
        let decisions = self.listing.decisions(&reported.notes);
        let mut row = DecisionRow {
            cause: event.cause_n.and_then(|n| log.row(n)),
            line: None,
            marked: Vec::new(),
            node_name: event.node.map(|node| self.run.labels().node_name(node)).unwrap_or_default(),
            hue: event.node.and_then(|node| hue_of(self.run, node).hue()),
            text: event.text.clone(),
            detail: String::new(),
            is_broken: false,
            first_deviation: None,
            event,
        };
        let Some(line) = wanted.or_else(|| self.lit_line(reported, &decisions, &row.event)) else { return Some(row) };
        let wording = Wording { reader: self, decision: telling_decision(&decisions, line, &row.event)?, event: &row.event };
        row.is_broken = self.listing.is_broken(line);
        (row.text, row.detail) = if row.is_broken { wording.of_broken_line() } else { wording.of_right_line() };
        row.line = Some(self.line_row(line)?);
        let of_core = self.listing.decisions(&reported.notes[reported.observations..]);
        for other in of_core.iter().map(|decision| decision.line.id) {
            if other != line.id && !row.marked.contains(&other) {
                row.marked.push(other);
            }
        }
        Some(row)
    }

    /// The card of the last deviation, which also names the other nodes at which its line has deviated.
    pub(super) fn deviations_card(&self, deviations: &[(Reported, &'static Line)]) -> Option<DecisionRow> {
        let (last, line) = deviations.last()?;
        let mut row = self.card(last, Some(line))?;
        let mut nodes: Vec<NodeId> = Vec::new();
        for (reported, _) in deviations.iter().filter(|(_, other)| other.id == line.id) {
            row.first_deviation.get_or_insert(reported.n);
            nodes.extend(reported.event.node().filter(|node| !nodes.contains(node)));
        }
        if nodes.len() > 1 {
            let RowContext { lang, names } = self.run.row_context();
            sorted::sort_by_key(&mut nodes, |node| u64::from(node.0));
            row.detail = words::format(*lang, "decision.otherwise-at", &[("nodes", &render::nodes(*lang, &nodes, names.nodes))]);
        }
        Some(row)
    }

    /// A broken line that has changed the outcome comes first, then the line of the event's sentence, and then the last one.
    /// No line decides a traitor's lie.
    fn lit_line(&self, reported: &Reported, decisions: &[Decision], event: &EventRow) -> Option<&'static Line> {
        if is_misbehavior(event.key) {
            return None;
        }
        let deviation = decisions.iter().find(|decision| self.is_deviation(decision));
        let told = decisions.iter().rfind(|decision| decision.note.kind.key == event.key);
        let run = pair::part(self.run.session().run(), reported.event.id.which());
        let told_lines = (narration_of(run).told_lines)(run, &reported.event);
        let named = decisions.iter().find(|decision| told_lines.contains(&decision.line.id));
        Some(deviation.or(named).or(told).or(decisions.last())?.line)
    }
}

/// Which of a line's decisions in one event the card tells: one that deviates, or else one with operands, or else the event's own.
fn telling_decision(decisions: &[Decision], line: &Line, event: &EventRow) -> Option<Decision> {
    let own = Vec::from_iter(decisions.iter().filter(|decision| decision.line.id == line.id));
    let deviating = own.iter().find(|decision| decision.deviates());
    let with_operands = own.iter().find(|decision| decision.case.is_some());
    let told = own.iter().rfind(|decision| decision.note.kind.key == event.key);
    deviating.or(with_operands).or(told).or(own.last()).map(|decision| **decision)
}

impl Wording<'_> {
    /// The sentence and the detail.
    fn of_right_line(&self) -> (String, String) {
        // An old link can keep a rule that has been corrected since. The card then claims no comparison.
        let Some(case) = self.decision.case.filter(|_| !self.decision.deviates()) else {
            return (self.own_sentence().unwrap_or_else(|| self.event.text.clone()), String::new());
        };
        let text = match self.answer(case) {
            Some(answer) => self.question(case, if answer { "decision.yes" } else { "decision.no" }),
            None => self.filled(&self.part(case, "says")),
        };
        (text, self.filled(&self.part(case, "detail")))
    }

    /// The right line's comparison appears only to say that it would have given another outcome.
    fn of_broken_line(&self) -> (String, String) {
        let Some(case) = self.decision.case.filter(|_| self.decision.deviates()) else {
            let text = self.own_sentence().unwrap_or_else(|| self.event.text.clone());
            return (text, self.common("decision.by-broken-line", &[]));
        };
        if let Some(answer) = self.answer(case) {
            let text = self.question(case, if answer { "decision.no-but" } else { "decision.yes-but" });
            return (text, self.common("decision.otherwise", &[]));
        }
        let values = [("actual", self.result(case, false)), ("expected", self.result(case, true))];
        let args = values.each_ref().map(|(name, value)| (*name, value.as_str()));
        (self.filled(&self.common("decision.gets", &args)), self.common("decision.would-get", &args))
    }

    /// The answer on which the core has acted; `None` if the case asks no question.
    fn answer(&self, case: &Case) -> Option<bool> {
        let Check::Question { answer, .. } = case.check else { return None };
        Some(answer(case.operands_of(&self.decision.note)) != 0)
    }

    /// The question and the core's outcome, in the template with this key.
    fn question(&self, case: &Case, key: &str) -> String {
        let outcome = self.part(case, if self.answer(case) == Some(true) { "yes" } else { "no" });
        self.filled(&self.common(key, &[("question", &self.part(case, "asks")), ("outcome", &outcome)]))
    }

    /// The result of a computation as the core has got it, or as the right line would.
    fn result(&self, case: &Case, is_right: bool) -> String {
        let mut note: Note = self.decision.note;
        let Check::Result { result, expected } = case.check else { return String::new() };
        if let Some(position) = note.kind.position_of(result).filter(|_| is_right) {
            note.args[position] = expected(case.operands_of(&note)).cast_unsigned();
        }
        let RowContext { lang, names } = self.reader.run.row_context();
        words::fill_arguments(*lang, &format!("{{{result}}}"), &note, self.event.node, names)
    }

    /// The sentence that the event has for the note; `None` if the core reports the note only as a decision.
    fn own_sentence(&self) -> Option<String> {
        let note = self.event.notes.iter().rfind(|note| note.key == self.decision.note.kind.key)?;
        Some(note.text.clone())
    }

    fn part(&self, case: &Case, part: &str) -> String {
        self.reader.text(&[self.decision.line.id, case.id, part]).unwrap_or_default()
    }

    fn common(&self, key: &str, args: &[(&str, &str)]) -> String {
        words::format(self.reader.run.lang(), key, args)
    }

    fn filled(&self, template: &str) -> String {
        let RowContext { lang, names } = self.reader.run.row_context();
        words::fill_note(*lang, template, &self.decision.note, self.event.node, names)
    }
}
