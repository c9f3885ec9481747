//! Reads a program's answer to one input. A malformed answer is a failure like any other.

use super::command::TEST;
use super::design::Design;
use super::message::{Message, Record};
use super::raw::Members;
use super::server_notes as notes;
use netsplit_base::{NodeId, Note, NoteKind};
use serde::de::IgnoredAny;
use std::rc::Rc;

/// The characters that are kept of an error's message.
const MESSAGE_MAX: usize = 1_000;

/// The characters that a message quotes of a wrong value.
const QUOTED_MAX: usize = 60;

/// The greatest length of an answer, bytes.
pub const LENGTH_MAX: usize = 32 << 20;

/// The highest index of a shown log. JavaScript has no exact numbers beyond it.
pub const INDEX_MAX: u64 = 1 << 53;

/// Only the engine for JavaScript writes `save` and `line`.
const ANSWER_KEYS: [&str; 11] =
    ["send", "wake_us", "show", "persist", "entries", "snapshot", "log", "reached", "error", "save", "line"];

/// The names under which a server may show its vote.
const VOTE_FIELDS: [&str; 2] = ["vote", "votedFor"];

/// The other names of the field `commit`, in lower case and without separators. A name such as `committed` or `last_commit` is
/// missing on purpose: it may mean a number of requests, a value or a time, and a correct node would then fail.
const COMMIT_FIELDS: [&str; 5] = ["commitindex", "commitidx", "committedindex", "commitnumber", "commitlength"];

/// The effects of one input.
#[derive(Debug, Default)]
pub struct StepResult {
    pub sends: Vec<(NodeId, Message)>,
    /// The replies to a test's commands.
    pub replies: Vec<Message>,
    pub saves: Vec<Record>,
    pub log: Vec<LogLine>,
    /// The names of the states that the code marks as reached.
    pub reached: Vec<String>,
    /// The shown fields, if they have changed.
    pub shown: Option<Shown>,
    /// The change of the shown log.
    pub entries: Option<Entries>,
    /// The new start of the shown log. It applies after `entries`.
    pub snapshot: Option<Snapshot>,
    /// The time of the next wake on the program's monotonic clock.
    pub wake_us: Option<u64>,
    /// With a failure, only the log and the shown fields count.
    pub failure: Option<Failure>,
    /// The first key that the lab does not know, with its quotes. It has no effect, and may be misspelled.
    pub unknown_key: Option<Rc<str>>,
    /// The length of the answer's text.
    pub length: usize,
}

/// The entries of a shown log from an index on. They replace those that were there.
#[derive(Debug)]
pub struct Entries {
    pub from: u64,
    /// A JSON list.
    pub list: String,
}

/// A snapshot that replaces the entries of a shown log up to an index.
#[derive(Debug)]
pub struct Snapshot {
    pub index: u64,
    /// The state after that entry or a digest of it, as JSON.
    pub state: Option<String>,
}

/// A text that the code printed, with the line that did so.
#[derive(Clone, Debug)]
pub struct LogLine {
    pub text: Rc<str>,
    pub line: Option<u32>,
}

/// The fields that a server shows, and those that the lab understands in any run.
#[derive(Clone, Debug)]
pub struct Shown {
    pub json: Rc<str>,
    pub role: Role,
    pub term: Option<u64>,
    pub vote: Option<NodeId>,
    pub commit: Option<u64>,
    /// Whether the field `role` is a text.
    pub has_role: bool,
    /// Whether a field of the vote has a value, which may name no server.
    pub has_vote: bool,
    /// The line of the handler, call or timer that changed the fields.
    pub line: Option<u32>,
}

/// The meaning of the shown field `role`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Leader,
    Candidate,
    Other,
}

/// The reason why a server halted.
#[derive(Clone, Debug)]
pub struct Failure {
    pub reason: &'static NoteKind,
    /// The engine's text, or the unknown address; may be empty.
    pub message: String,
    pub line: Option<u32>,
}

impl Failure {
    /// A failure without a message.
    pub fn new(reason: &'static NoteKind, line: Option<u32>) -> Failure {
        Failure { reason, message: String::new(), line }
    }

    fn saying(self, message: &str) -> Failure {
        Failure { message: message.chars().take(MESSAGE_MAX).collect(), ..self }
    }

    /// The reason in a word, such as `thrown`.
    pub fn kind(&self) -> &'static str {
        self.reason.key.rsplit('.').next().unwrap_or_default()
    }

    /// The sentence about this failure at a node.
    pub fn note(&self, node: NodeId) -> Note {
        Note::new(self.reason, [node.0.into()])
    }
}

impl StepResult {
    /// Reads any text.
    pub fn read(json: &str, design: &Design) -> StepResult {
        let mut answer = StepResult { length: json.len(), ..StepResult::default() };
        answer.failure = answer.fill(json, design).err();
        answer
    }

    /// Whether it changes the shown log.
    pub fn shows_log(&self) -> bool {
        self.entries.is_some() || self.snapshot.is_some()
    }

    fn fill(&mut self, json: &str, design: &Design) -> Result<(), Failure> {
        if json.len() > LENGTH_MAX {
            return Err(Failure::new(&notes::SIZE, None));
        }
        if let Err(why) = serde_json::from_str::<IgnoredAny>(json) {
            return Err(malformed(&format!("It is not JSON: {why}.")));
        }
        let members = self.object(json, "The answer", &ANSWER_KEYS)?;
        for line in list(&members, "log")? {
            let line = self.object(line, "An item of `log`", &["text", "line"])?;
            self.log.push(read_log_line(&line)?);
        }
        if let Some(json) = members.get("show") {
            self.shown = Some(read_shown(json, line_of(&members), design)?);
        }
        if let Some(json) = members.get("entries") {
            let entries = self.object(json, "`entries`", &["from", "list"])?;
            self.entries = Some(read_entries(&entries)?);
        }
        if let Some(json) = members.get("snapshot") {
            let snapshot = self.object(json, "`snapshot`", &["index", "state"])?;
            self.snapshot = Some(read_snapshot(&snapshot)?);
        }
        if let Some(json) = members.get("error") {
            return Err(read_error(json)?);
        }
        for send in list(&members, "send")? {
            // A Maelstrom message also has `src`, which the lab knows anyway.
            let send = self.object(send, "An item of `send`", &["dest", "body", "line", "label", "src"])?;
            let (dest, message) = (send.text("dest").unwrap_or_default(), read_message(&send, design)?);
            if dest == TEST && design.policy.has_file {
                self.replies.push(message);
            } else {
                self.sends.push((receiver(&dest, &message, design)?, message));
            }
        }
        self.saves = list(&members, "save")?.into_iter().map(Record::saved).collect();
        for write in list(&members, "persist")? {
            let write = self.object(write, "An item of `persist`", &["record", "supersedes"])?;
            self.saves.push(read_write(&write)?);
        }
        for name in list(&members, "reached")? {
            self.reached.push(serde_json::from_str(name).map_err(|_| wrong_value("An item of `reached`", "a string", name))?);
        }
        if members.get("wake_us").is_some() {
            let wake_us = members.number("wake_us");
            self.wake_us = Some(wake_us.ok_or_else(|| wrong_member(&members, "wake_us", "a whole number from 0"))?);
        }
        Ok(())
    }

    /// The members of an object that should have only these keys.
    fn object<'a>(&mut self, json: &'a str, subject: &str, keys: &[&str]) -> Result<Members<'a>, Failure> {
        let members = Members::of(json).ok_or_else(|| wrong_value(subject, "an object", json))?;
        if self.unknown_key.is_none() {
            self.unknown_key = members.key_outside(keys).map(|key| quoted(key).into());
        }
        Ok(members)
    }
}

fn quoted(json: &str) -> String {
    json.trim_ascii().chars().take(QUOTED_MAX).collect()
}

fn malformed(message: &str) -> Failure {
    Failure::new(&notes::ANSWER, None).saying(message)
}

fn wrong_value(subject: &str, expected: &str, json: &str) -> Failure {
    malformed(&format!("{subject} must be {expected}, but is {}.", quoted(json)))
}

fn wrong_member(members: &Members<'_>, key: &str, expected: &str) -> Failure {
    wrong_value(&format!("`{key}`"), expected, members.get(key).unwrap_or("missing"))
}

fn list<'a>(members: &Members<'a>, key: &str) -> Result<Vec<&'a str>, Failure> {
    members.list(key).ok_or_else(|| wrong_member(members, key, "a list"))
}

fn line_of(members: &Members<'_>) -> Option<u32> {
    members.number("line")?.try_into().ok().filter(|line| *line > 0)
}

fn read_log_line(members: &Members<'_>) -> Result<LogLine, Failure> {
    let text = members.text("text").ok_or_else(|| wrong_member(members, "text", "a string"))?;
    Ok(LogLine { text: text.into(), line: line_of(members) })
}

pub fn read_shown(json: &str, line: Option<u32>, design: &Design) -> Result<Shown, Failure> {
    let members = Members::of(json).ok_or_else(|| wrong_value("`show`", "an object", json))?;
    let role = members.text("role");
    let has_role = role.is_some();
    let role = match role {
        Some(role) if role.eq_ignore_ascii_case("leader") => Role::Leader,
        Some(role) if role.eq_ignore_ascii_case("candidate") => Role::Candidate,
        _ => Role::Other,
    };
    let vote = VOTE_FIELDS.iter().find_map(|field| design.node(&members.text(field)?)).filter(|node| node.0 < design.servers);
    let has_vote = vote.is_some() || VOTE_FIELDS.iter().any(|field| members.get(field).is_some());
    let (term, commit) = (members.number("term"), read_commit(&members, design));
    Ok(Shown { json: json.into(), role, term, vote, commit, has_role, has_vote, line })
}

fn read_commit(members: &Members<'_>, design: &Design) -> Option<u64> {
    let commit = members.number("commit");
    // Raft's checks fail a server that lacks `commit`, and stored runs rely on that.
    if commit.is_some() || design.is_raft {
        return commit;
    }
    members.number(members.keys().find(|key| is_commit_field(key))?)
}

fn is_commit_field(key: &str) -> bool {
    let letters = key.bytes().filter(|byte| !matches!(byte, b'_' | b'-')).map(|byte| byte.to_ascii_lowercase());
    COMMIT_FIELDS.iter().any(|field| letters.clone().eq(field.bytes()))
}

fn read_entries(members: &Members<'_>) -> Result<Entries, Failure> {
    let Some(from @ 1..=INDEX_MAX) = members.number("from") else {
        return Err(wrong_member(members, "from", "a whole number from 1 to 2^53"));
    };
    match members.get("list") {
        Some(list) if list.starts_with('[') => Ok(Entries { from, list: list.to_owned() }),
        _ => Err(wrong_member(members, "list", "a list")),
    }
}

fn read_snapshot(members: &Members<'_>) -> Result<Snapshot, Failure> {
    let Some(index @ ..=INDEX_MAX) = members.number("index") else {
        return Err(wrong_member(members, "index", "a whole number from 0 to 2^53"));
    };
    Ok(Snapshot { index, state: members.get("state").map(str::to_owned) })
}

fn read_write(members: &Members<'_>) -> Result<Record, Failure> {
    let supersedes = match members.get("supersedes") {
        Some("true") => true,
        Some("false") | None => false,
        Some(_) => return Err(wrong_member(members, "supersedes", "true or false")),
    };
    Ok(Record { json: members.get("record").unwrap_or("null").into(), supersedes })
}

fn read_error(json: &str) -> Result<Failure, Failure> {
    let members = Members::of(json).ok_or_else(|| wrong_value("`error`", "an object", json))?;
    let key = format!("own.halted.{}", members.text("kind").unwrap_or_default());
    let Some(reason) = notes::ALL.iter().find(|reason| reason.key == key) else {
        return Err(wrong_member(&members, "kind", "\"thrown\""));
    };
    Ok(Failure::new(reason, line_of(&members)).saying(&members.text("message").unwrap_or_default()))
}

fn read_message(members: &Members<'_>, design: &Design) -> Result<Message, Failure> {
    let label = members.text("label");
    if label.is_none() && members.get("label").is_some() {
        return Err(wrong_member(members, "label", "a string"));
    }
    let body = members.get("body").unwrap_or("null");
    // A node for Maelstrom forwards a request by keeping its `src`, and the receiver then replies to the client itself.
    if design.policy.speaks_maelstrom
        && let Some(src) = members.text("src").and_then(|src| design.node(&src))
    {
        return Ok(Message::written(body, src));
    }
    Ok(Message::labeled(body, line_of(members), label))
}

/// The node at an address, if the message can be sent there.
fn receiver(dest: &str, message: &Message, design: &Design) -> Result<NodeId, Failure> {
    let line = message.line();
    let to = design.node(dest).ok_or_else(|| Failure::new(&notes::DESTINATION, line).saying(&format!("dest: \"{dest}\"")))?;
    if message.type_name().is_empty() { Err(Failure::new(&notes::BODY, line)) } else { Ok(to) }
}
