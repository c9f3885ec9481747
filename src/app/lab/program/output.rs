//! Rows for the output of a run's program: errors, log lines, shown fields and messages.

use super::UserProgram;
use netsplit_base::{EventId, Level, NodeId, RunSide};
use netsplit_drawing::selectable::Selectable;
use netsplit_shared_views::rows::{EventRow, NoteRow, RowContext};
use netsplit_shared_views::sentences::message_sentence;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_timeline::causal_graph::CausalGraph;
use netsplit_toolkit::program_facts;
use netsplit_toolkit::programs::{Cause, CodePlace, Halt, ProgramFacts, SentMessage};
use netsplit_words as words;
use serde::Serialize;

/// The most log lines that one call returns.
const LINES_MAX: usize = 200;

/// An error that halted one or more servers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ProgramError {
    /// Virtual time of its first occurrence, microseconds.
    pub at_us: u64,
    /// The names of the servers.
    pub nodes: Vec<String>,
    /// The reason in a word, such as `syntax`, `thrown` or `time`.
    pub kind: &'static str,
    /// The reason in a sentence, followed by the engine's text.
    pub text: String,
    /// The line of the code, from 1.
    pub line: Option<u32>,
}

/// The line of the code that is closest to a failed check.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct FailedLine {
    /// The line of the code, from 1.
    pub line: u32,
    /// The check's sentence.
    pub text: String,
}

/// The end of the log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ProgramLog {
    /// At most 200 lines, oldest first.
    pub lines: Vec<ProgramLogLine>,
    /// The number of lines before them.
    pub earlier: usize,
}

/// A text that the code printed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ProgramLogLine {
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// The server's name.
    pub node: String,
    /// Plain text, which may have several lines.
    pub text: String,
    /// The line of the code, from 1.
    pub line: Option<u32>,
}

/// A message of a run with a program.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ProgramMessage {
    /// The id by which actions refer to the message.
    pub id: EventId,
    /// The sender's name.
    pub from: String,
    /// The receiver's name.
    pub to: String,
    /// The body's type, shortened if it is very long.
    pub r#type: String,
    /// The body as JSON.
    pub body: String,
    /// The line of the code that sent it, from 1. Clients and services have none.
    pub line: Option<u32>,
    /// The send time, microseconds.
    pub sent_us: u64,
    /// The time of its loss, even if that lies after the cursor.
    pub lost_us: Option<u64>,
}

/// The state of a server's program.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ProgramNode {
    /// The shown fields, in the program's order.
    pub shown: Vec<ProgramField>,
    /// The saved value as JSON. For a program file, it is a list of the latest records.
    pub disk: Option<String>,
    /// The number of records before those in `disk`.
    pub earlier_records: usize,
    /// The error that has halted the server.
    pub error: Option<ProgramError>,
}

/// A field that a server shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ProgramField {
    /// The name in the code.
    pub name: String,
    /// The value as JSON.
    pub value: String,
}

/// A failed check of the user's Raft, with the steps that led to it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ProgramFailure {
    /// The id of the violated property.
    pub property: &'static str,
    /// The failure in a sentence or two.
    pub title: String,
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// The index of the event.
    pub event_n: Option<u64>,
    /// The decisive steps, in order of time.
    pub steps: Vec<ProgramStep>,
}

/// A decisive step of a server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ProgramStep {
    /// The server's action in words.
    pub text: String,
    /// A few words for the margin of the editor.
    pub label: String,
    /// The text of a link to the line and the time.
    pub link: String,
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// The index of the event.
    pub event_n: Option<u64>,
    /// The line that sent the vote or the reply, or else that of the handler, call or timer that ran.
    pub line: Option<u32>,
    /// The message that the step handled, if the code sent it.
    pub sent: Option<ProgramSend>,
}

/// The sending of the message that a step handled.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ProgramSend {
    /// The server's action in words.
    pub text: String,
    /// The text of a link to the line and the time.
    pub link: String,
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// The index of the event.
    pub event_n: Option<u64>,
    /// The line of the code, from 1.
    pub line: u32,
}

impl<'a> UserProgram<'a> {
    /// The ids of the views for which the code has shown nothing up to the cursor. They draw a placeholder.
    pub fn empty_views(&self) -> &'static [&'static str] {
        match program_facts(self.run.session().run()) {
            Some(facts) => facts.empty_views(),
            None => &[],
        }
    }

    /// The failure that the Log view tells at the cursor.
    pub fn failure(&self) -> Option<ProgramFailure> {
        let RowContext { lang, names } = self.run.row_context();
        let failure = program_facts(self.run.session().run())?.failure(*lang, names)?;
        let mut steps = Vec::new();
        for step in failure.steps {
            steps.push(ProgramStep {
                text: step.text,
                label: step.label,
                link: step.place.link,
                at_us: step.place.at_us,
                event_n: self.run.event_log().index_of(step.place.event),
                line: step.place.line,
                sent: step.sent.and_then(|(text, place)| self.send_row(text, place)),
            });
        }
        let event_n = self.run.event_log().index_of(failure.event);
        Some(ProgramFailure { property: failure.property, title: failure.title, at_us: failure.at_us, event_n, steps })
    }

    /// The row for the sending of a message; `None` unless a line of the code sent it.
    fn send_row(&self, text: String, place: CodePlace) -> Option<ProgramSend> {
        let line = place.line?;
        Some(ProgramSend {
            text,
            link: place.link,
            at_us: place.at_us,
            event_n: self.run.event_log().index_of(place.event),
            line,
        })
    }

    /// The errors up to the cursor, oldest first. Equal errors of several servers are one.
    pub fn errors(&self) -> Vec<ProgramError> {
        let mut errors: Vec<ProgramError> = Vec::new();
        let Some(facts) = program_facts(self.run.session().run()) else { return errors };
        for halt in facts.halts() {
            let error = self.error_row(halt);
            match errors.iter_mut().find(|known| known.line == error.line && known.text == error.text) {
                Some(known) if known.nodes.contains(&error.nodes[0]) => {}
                Some(known) => known.nodes.extend(error.nodes),
                None => errors.push(error),
            }
        }
        errors
    }

    /// The line of the first violation up to the cursor, if it has one.
    pub fn failed_line(&self) -> Option<FailedLine> {
        let facts = program_facts(self.run.session().furthest_run())?;
        let RowContext { lang, names } = self.run.row_context();
        let violated = self.run.checks().shown_verdicts().into_iter().filter(|verdict| verdict.evidence.is_some());
        let verdict = violated.min_by_key(|verdict| verdict.evidence.as_ref().map(|evidence| evidence.at_us))?;
        let blame = facts.blame(&verdict);
        let text = match &blame.cause {
            Some(cause) => words::sentence(*lang, cause, None, names),
            None => words::verdict_sentence(*lang, &verdict, names),
        };
        Some(FailedLine { line: blame.line?, text })
    }

    /// The log up to the cursor: that of all servers, or of the one with this name or shape id.
    pub fn log(&self, node: Option<&str>) -> ProgramLog {
        let Some(facts) = program_facts(self.run.session().run()) else { return ProgramLog::default() };
        let server = node.and_then(|name| self.node_called(name));
        let matching = || facts.log().filter(|printed| node.is_none() || server == Some(printed.node));
        let earlier = matching().count().saturating_sub(LINES_MAX);
        let lines = matching().skip(earlier).map(|printed| ProgramLogLine {
            at_us: printed.at_us,
            node: self.run.labels().node_name(printed.node),
            text: printed.text.to_string(),
            line: printed.line,
        });
        ProgramLog { lines: lines.collect(), earlier }
    }

    /// The program of the server with this name or shape id; `None` for clients and services.
    pub fn node(&self, node: &str) -> Option<ProgramNode> {
        let facts = program_facts(self.run.session().run())?;
        let node = self.node_called(node)?;
        let field = |(name, value): (&str, &str)| ProgramField { name: name.to_owned(), value: value.to_owned() };
        Some(ProgramNode {
            shown: facts.shown(node)?.into_iter().map(field).collect(),
            disk: facts.saved(node),
            earlier_records: facts.unlisted_records(node),
            error: facts.halt(node).map(|halt| self.error_row(halt)),
        })
    }

    /// A played message, by its id or that of its shape. `graph` has the edges of the space-time diagram.
    pub(crate) fn message(&self, id: &str, graph: Option<&CausalGraph>) -> Option<ProgramMessage> {
        let facts = program_facts(self.run.session().furthest_run())?;
        let id = self.message_of_shape(id, graph)?;
        let sent = facts.sent(id)?;
        Some(ProgramMessage {
            id,
            from: self.run.labels().node_name(id.place().node()),
            to: self.run.labels().node_name(id.place().to()),
            r#type: sent.name(),
            body: sent.body().to_owned(),
            line: sent.line(),
            sent_us: sent.at_us(),
            lost_us: facts.loss(id).map(|lost| lost.at_us),
        })
    }

    /// The message that an event of this branch delivered or lost, if the run has a program.
    pub(crate) fn message_of(&self, event: &Event) -> Option<&'a dyn SentMessage> {
        self.facts_after(event)?.sent(event.item)
    }

    /// Rewrites `text`, an event's sentence with this key, to quote the program's messages that the event sent or concerns.
    /// Returns `text` unchanged without such a message, for a user's action, and for the sentence of a note on the event.
    pub(crate) fn quoting(&self, event: &Event, key: &str, text: String) -> String {
        let Some(facts) = self.facts_after(event) else { return text };
        if key != event.class().key || event.by_hand() {
            return text;
        }
        // A recorded server sends when its timer fires.
        let is_sending = event.kind == EventKind::Invoked || (event.kind == EventKind::TimerFired && self.run.is_recording());
        if is_sending {
            return self.sending_sentences(facts, event).unwrap_or(text);
        }
        let Some(sent) = facts.sent(event.item) else { return text };
        let RowContext { lang, names } = self.run.context_of(event.id.which());
        message_sentence(*lang, event, &sent.quotation(), names)
    }

    /// A sentence for each series of messages of one type that an event sent; `None` if it sent none.
    fn sending_sentences(&self, facts: &dyn ProgramFacts, event: &Event) -> Option<String> {
        let RowContext { lang, names } = self.run.context_of(event.id.which());
        let from = self.run.labels().node_name(event.id.place().node());
        // A run does not know that it is in a pair, so its journal always has the ids of a first run.
        let messages = facts.sent_by(event.id.in_run(RunSide::First));
        if messages.is_empty() {
            return None;
        }
        let mut sentences = Vec::new();
        for series in messages.chunk_by(|(_, a), (_, b)| a.name() == b.name()) {
            let (_, first) = series[0];
            let quotation = first.quotation();
            let fits_all = series[1..].iter().all(|(_, sent)| sent.quotation() == quotation);
            let message = if fits_all { quotation } else { first.name() };
            let receivers = Vec::from_iter(series.iter().map(|(to, _)| *to));
            let to = words::render::nodes(*lang, &receivers, names.nodes);
            sentences.push(words::format_sentence(
                *lang,
                "program.sends",
                &[("from", &from), ("message", &message), ("to", &to)],
            ));
        }
        Some(sentences.join(" "))
    }

    /// Gives an event of a recording its proven cause, or says that the cause is a guess.
    pub(crate) fn correct_cause(&self, event: &Event, row: &mut EventRow) {
        match self.facts_after(event).and_then(|facts| facts.cause(event)) {
            Some(Cause::Request(arrival)) => row.cause_n = self.run.session().log().find(arrival),
            Some(Cause::Guessed) => {
                let key = "program.guessed-cause";
                let text = words::word(self.run.lang(), key).to_owned();
                row.notes.push(NoteRow { key, level: Level::Everything, text, rule: None });
            }
            None => {}
        }
    }

    /// The latest known state of an event's run.
    fn facts_after(&self, event: &Event) -> Option<&'a dyn ProgramFacts> {
        program_facts(self.run.event_log().run_after(event))
    }

    fn error_row(&self, halt: &Halt) -> ProgramError {
        let nodes = vec![self.run.labels().node_name(halt.node)];
        let text = halt.reason(self.run.lang());
        ProgramError { at_us: halt.at_us, nodes, kind: halt.kind, text, line: halt.line }
    }

    pub(super) fn node_called(&self, name: &str) -> Option<NodeId> {
        match Selectable::parse(name) {
            Some(Selectable::Node(node)) => Some(node),
            _ => self.run.row_context().names.nodes.node(name),
        }
    }

    /// The message that a shape's id stands for. An edge of the space-time diagram ends in the message's delivery or loss.
    fn message_of_shape(&self, id: &str, graph: Option<&CausalGraph>) -> Option<EventId> {
        let event = match id.split_once(':') {
            Some(("event", n)) => n.parse().ok()?,
            Some(("edge", n)) => {
                let edges = graph?.edges();
                let edge = edges.get(n.parse().ok()?)?;
                edge.to.into()
            }
            _ => return id.strip_prefix("message:").unwrap_or(id).parse().ok(),
        };
        Some(self.run.session().log().event(event)?.item)
    }
}
