//! The facts that the shared views and rows show about a run with a program. The registry's `program_facts` finds them.

use netsplit_base::{Chunked, EventId, NodeId, Note, NoteKind};
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::invariants::BrokenInvariant;
use netsplit_contract::verdict::Verdict;
use netsplit_judge::Outcome;
use netsplit_sim::trace::Event;
use netsplit_words::{self as words, Lang, Names, render};
use std::rc::Rc;

/// A run with a program, at its present.
pub trait ProgramFacts {
    /// The note that a server makes when its code shows that it has started an election.
    fn campaign_note(&self) -> &'static NoteKind;

    /// The note that a server makes when its code shows a vote.
    fn vote_note(&self) -> &'static NoteKind;

    /// The message with this id, whatever has happened to it.
    fn sent(&self, id: EventId) -> Option<&dyn SentMessage>;

    /// The receivers of an event's messages, each with the first one that it got.
    fn sent_by(&self, event: EventId) -> Vec<(NodeId, &dyn SentMessage)>;

    /// The losses from a time onward, newest first.
    fn losses_since(&self, from_us: u64) -> Box<dyn Iterator<Item = Lost> + '_>;

    /// The loss of the message with this id.
    fn loss(&self, id: EventId) -> Option<Lost> {
        self.losses_since(self.sent(id)?.at_us()).find(|lost| lost.id == id)
    }

    /// The losses that explain why final reads lack an acknowledged value.
    fn harmful_losses(&self) -> Vec<Lost>;

    /// The errors that have halted servers, oldest first.
    fn halts(&self) -> &[Rc<Halt>];

    /// The first of a test's own invariants that was false.
    fn broken_invariant(&self) -> Option<&BrokenInvariant>;

    /// The bodies of the replies to a test's commands in each server's last step.
    fn command_replies(&self) -> Vec<&str>;

    /// The states that a server's code has marked as reached, each with its number of times.
    fn marks(&self, node: NodeId) -> &[(Rc<str>, u64)];

    /// Whether a server has shown a commit index, without which no entry is compared; `None` if none has shown an entry.
    fn shows_commit_index(&self) -> Option<bool>;

    /// Whether the end of an open-ended run has begun, and may still decide a check.
    fn is_finishing(&self) -> bool;

    /// Whether a verdict only says that something has not happened in time.
    fn demands_progress(&self, verdict: &Verdict) -> bool;

    /// The log lines up to the present.
    fn log(&self) -> Box<dyn Iterator<Item = &Printed> + '_>;

    /// Whether the operation that ended last was meant to change something, and has done so.
    fn last_result_is_update(&self) -> bool;

    /// The services that a recording never addresses.
    fn unused(&self) -> Vec<NodeId>;

    /// The ids of the run's views for which the code has shown nothing yet.
    fn empty_views(&self) -> &'static [&'static str];

    /// The names and JSON texts of a server's shown fields; `None` for any other node.
    fn shown(&self, node: NodeId) -> Option<Vec<(&str, &str)>>;

    /// The JSON text of a shown field. A path such as `config.size` leads into an object.
    fn shown_json(&self, node: NodeId, path: &str) -> Option<&str>;

    /// A shown field as a condition reads it; `None` also for `null`.
    fn shown_value(&self, node: NodeId, path: &str) -> Option<FieldValue>;

    /// The same for a comparison with a number, in which a list or an object stands for its length.
    fn shown_number(&self, node: NodeId, path: &str) -> Option<FieldValue>;

    /// Whether two servers have a value in a shown field, and the same one.
    fn show_the_same(&self, node: NodeId, other: NodeId, path: &str) -> bool;

    /// The values that a server has shown in a field, oldest first and across restarts.
    fn field_changes(&self, node: NodeId, name: &str) -> Option<&Chunked<FieldChange>>;

    /// The JSON text that a server would find on its disk. For a program file, it is a list of the latest records.
    fn saved(&self, node: NodeId) -> Option<String>;

    /// The number of earlier records that [`saved`](Self::saved) leaves out.
    fn unlisted_records(&self, node: NodeId) -> usize;

    /// The error that has halted a server, until it restarts.
    fn halt(&self, node: NodeId) -> Option<&Halt>;

    /// The value that a server's final read lacked, unless the server shows it.
    fn lacks(&self, node: NodeId) -> Option<i64>;

    /// The fields that stand beside each server and service. A role, a term and a log are drawn at the node instead.
    fn fields(&self) -> Vec<Vec<ShownField>>;

    /// All operations, then the final reads.
    fn listed(&self, verdict: &Verdict) -> Vec<Listed>;

    /// The operation at a place in that list, with its server and its result: `acquire (n2): 7`.
    fn operation_label(&self, lang: Lang, place: usize) -> String;

    /// The worst verdict, and among equals the first that is the workload's own.
    fn decisive(&self) -> Option<Verdict>;

    /// The violation that was found at the end of a test and stands at an earlier event.
    fn backdated(&self) -> Option<Verdict>;

    /// The line and the error behind a violation.
    fn blame(&self, verdict: &Verdict) -> Blame;

    /// The failed check whose decisive steps are known, with its story.
    fn failure(&self, lang: Lang, names: &Names) -> Option<FailureStory>;

    /// The cause of a program's output, or of the fate of its reply. `None` if the trace's cause is right.
    fn cause(&self, event: &Event) -> Option<Cause>;
}

/// A message that a program, a client or a service has sent.
pub trait SentMessage {
    fn at_us(&self) -> u64;

    /// The whole JSON text.
    fn body(&self) -> &str;

    /// The line of the code that sent it.
    fn line(&self) -> Option<u32>;

    /// The message's type, shortened if it is very long.
    fn name(&self) -> String;

    /// The type with the content that a sentence needs.
    fn quotation(&self) -> String;

    /// The type with the start of the content.
    fn summary(&self) -> String;
}

/// The loss of a message.
#[derive(Clone, Copy)]
pub struct Lost {
    pub id: EventId,
    pub at_us: u64,
    /// True if the message is known to be its receiver's last one with a missing value.
    pub is_final: bool,
}

/// A line of the log.
#[derive(Clone, Debug)]
pub struct Printed {
    pub at_us: u64,
    pub node: NodeId,
    pub text: Rc<str>,
    /// The line of the code that printed it.
    pub line: Option<u32>,
}

/// A new value of a shown field.
#[derive(Clone)]
pub struct FieldChange {
    pub at_us: u64,
    pub event: EventId,
    /// The JSON, abridged. It is empty if the server no longer shows the field.
    pub value: Rc<str>,
}

/// An error that halted a server.
pub struct Halt {
    pub at_us: u64,
    pub node: NodeId,
    /// The reason in a word, such as `thrown`.
    pub kind: &'static str,
    /// The key of the reason's note.
    pub key: &'static str,
    /// The engine's text, or the unknown address; may be empty.
    pub message: String,
    pub line: Option<u32>,
    /// The input that the code was handling, as JSON.
    pub input: String,
}

impl Halt {
    /// Why the code halted, in a sentence that names no node, followed by the JavaScript engine's error message. A syntax error's
    /// message loses its prefix, which would repeat the sentence.
    pub fn reason(&self, lang: Lang) -> String {
        if self.kind == "syntax"
            && let Some(detail) = self.message.strip_prefix("SyntaxError: ")
        {
            return words::format(lang, "own.halted.syntax.detail", &[("detail", detail)]);
        }
        let reason = words::format(lang, &format!("{}.reason", self.key), &[]);
        format!("{reason} {}", self.message).trim_end().to_owned()
    }
}

/// The place in the code at which to start looking for a failure's cause.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Blame {
    pub line: Option<u32>,
    /// The engine's text for the error that halted a server.
    pub error: Option<String>,
    /// A sentence that says more than the verdict's, and replaces it.
    pub cause: Option<Note>,
    /// The sentence that names the task's rule.
    pub rule: Option<Note>,
}

/// The cause of an event in a recording.
pub enum Cause {
    /// The arrival of the request that the message answers.
    Request(EventId),
    /// The trace has the server's latest event, which may be unrelated.
    Guessed,
}

/// A client's operation or a final read.
pub struct Listed {
    pub client: NodeId,
    /// The time and the event of its call.
    pub invoked: (u64, EventId),
    /// The time and the event of its outcome.
    pub returned: Option<(u64, EventId)>,
    pub outcome: Outcome,
    /// Whether it is a part of the violation's evidence.
    pub is_evidence: bool,
}

/// A failed check in words.
pub struct FailureStory {
    pub property: &'static str,
    pub at_us: u64,
    pub event: EventId,
    pub title: String,
    pub steps: Vec<StoryStep>,
}

pub struct StoryStep {
    pub text: String,
    /// A few words for the margin of the editor.
    pub label: String,
    pub place: CodePlace,
    /// The sending of the message that the step handled, with a few words about it.
    pub sent: Option<(String, CodePlace)>,
}

/// An event, with a line of the code that ran in it.
pub struct CodePlace {
    pub at_us: u64,
    pub event: EventId,
    pub line: Option<u32>,
    /// The text of a link to both.
    pub link: String,
}

impl CodePlace {
    pub fn new(lang: Lang, at_us: u64, event: EventId, line: Option<u32>) -> CodePlace {
        let key = if line.is_some() { "own.failure.go-to-line" } else { "own.failure.go-to-time" };
        let link = words::format(lang, key, &[("line", &line.unwrap_or(0).to_string()), ("at", &render::time(lang, at_us))]);
        CodePlace { at_us, event, line, link }
    }
}

/// A field that a server shows, or a key of a service.
pub struct ShownField {
    pub name: String,
    /// The value itself, or the items of a list or object.
    pub items: Vec<String>,
    /// The numbers of items before and after `items`.
    pub omitted: (usize, usize),
    /// The position in `items` that stays visible.
    pub focus: usize,
    /// The length of the list.
    pub length: usize,
}

impl ShownField {
    /// The value with ever fewer items: `5 6 7 8`, `…6 7 8 (4)`.
    pub fn wordings(&self) -> impl Iterator<Item = String> {
        (1..=self.items.len()).rev().map(|count| {
            let from = self.focus.saturating_sub(count / 2).min(self.items.len() - count);
            let items = self.items[from..from + count].join(" ");
            match (self.omitted.0 + from, self.omitted.1 + self.items.len() - from - count) {
                (0, 0) => items,
                (0, _) => format!("{items}…"),
                (_, 0) if count > 1 => format!("…{items} ({})", self.length),
                (_, 0) => format!("…{items}"),
                _ => format!("…{items}…"),
            }
        })
    }
}
