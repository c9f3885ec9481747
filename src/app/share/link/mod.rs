//! A link: a whole run in a few hundred bytes, and a position in it.
//!
//! The packed form, before compression:
//!
//! | bytes | what |
//! |---|---|
//! | 1 | the format's version: 3 |
//! | 3 | the length of the link's text in characters, little endian; 0 if unknown. The text encoder fills it in, so that a reader can tell how much of a link is missing |
//! | the rest | a [saved run](super::saved) as JSON with one more field, `link`: the scenario's id, the branch's name, the cursor, its fingerprint, the [`Marks`] before it, and any [moves](LinkedMove). A lesson that is not built in follows as `lesson`, in TOML, the version of the engine that ran its code as `engine`, and its [`Origin`] as `origin`. Common phrases are replaced by codes |
//!
//! The text is `#v1.` and base64url(deflate-raw(packed)). That `1` is the version of the text encoding, which all formats share. The
//! page encodes it in `www/app/address/link.ts`, the command line in [`link_text`](super::link_text).
//!
//! A link gives the same run in every later version, because it holds the whole plan and later corrections are
//! undone. The module `old` reads versions 1 and 2. A link with an unknown field is rejected.

use super::saved::SavedRun;
use crate::Origin;
use netsplit_base::Fingerprint;
use netsplit_json::Value;
use netsplit_json::{DecodeError, SAFE_INTEGER_MAX, decode, missing_in, outside_strings, to_json, too_deep};
use netsplit_scenario::diagnostic::Diagnostic;
use netsplit_scenario::library;
use netsplit_sim::plan::{Moment, Plan};
use netsplit_toolkit::corrections::as_of;
use serde::{Deserialize, Serialize};
use std::fmt;

pub(crate) mod old;
mod phrases;

/// Version of the format that is written.
pub const VERSION: u8 = 3;
/// The longest packed link that is written or read, bytes.
pub const PACKED_MAX: usize = 1 << 18;
/// The maximum size of a link's JSON, in bytes.
const JSON_MAX: usize = 1 << 20;
/// The maximum nesting depth of a link's JSON.
const DEPTH_MAX: usize = 32;
/// Length of the header (the version and the length of the text), bytes.
const HEAD: usize = 4;
/// The maximum length of a branch name, in characters.
pub const NAME_MAX: usize = 200;
const ASK_AGAIN: &str = "Ask for the link again, or open the scenario without the sender's actions.";

/// A run and a position in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    /// Id of the built-in scenario that the run belongs to, if any.
    pub scenario: Option<String>,
    /// The input of the run, including the viewer's actions.
    pub plan: Plan,
    /// The sender's name for the branch; `None` for the original.
    pub branch: Option<String>,
    /// The position at which the link opens.
    pub cursor: Moment,
    /// Version of the system's behavior that made the link.
    pub behaviour: u32,
    /// Fingerprint of everything up to the cursor.
    pub fingerprint: Fingerprint,
    /// Fingerprints of earlier positions.
    pub marks: Marks,
    /// The moves of actions that Undo takes back, latest first.
    pub moves: Vec<LinkedMove>,
}

/// A move of a press to another time, with what is needed to take it back.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LinkedMove {
    /// The number of the press's first action.
    pub n: u32,
    /// How many actions the run had. Later ones are undone first.
    pub actions: usize,
    /// The number and the earlier moment of each action that the move has shifted.
    pub before: Vec<(u32, Moment)>,
}

/// Truncated fingerprints at evenly spaced events before the cursor. They locate where a replay starts to differ; the full
/// fingerprint at the cursor decides whether it does. Links of version 1 have none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    /// Number of events before the cursor.
    pub events: u64,
    /// The low 32 bits of the fingerprint at each multiple of the [spacing](Marks::spacing).
    pub prints: Vec<u32>,
}

/// Maximum number of marks of a link.
const MARKS_MAX: u64 = 16;

impl Marks {
    /// The number of events between marks in a run of this length. A power of two, so that marks stay in place as the run grows.
    pub fn spacing(events: u64) -> u64 {
        (events / (MARKS_MAX + 1) + 1).next_power_of_two()
    }

    /// The event counts at which a run of this length has marks, ascending and all before its end.
    pub fn places(events: u64) -> impl Iterator<Item = u64> {
        let spacing = Marks::spacing(events);
        (1..=MARKS_MAX).map(move |n| n * spacing).take_while(move |place| *place < events)
    }

    /// Each mark's event count, with the expected low 32 bits of the fingerprint.
    pub fn placed(&self) -> impl Iterator<Item = (u64, u32)> {
        Marks::places(self.events).zip(self.prints.iter().copied())
    }

    /// The 32 bits of a fingerprint that a mark keeps.
    pub fn print(fingerprint: Fingerprint) -> u32 {
        fingerprint.0 as u32
    }
}

/// The reason that a link cannot be packed or opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkError {
    /// The error code: `link-empty`, `link-version`, `link-truncated`, `link-damaged`, `link-too-long`, `link-scenario`,
    /// `link-value`, `link-text`.
    pub code: &'static str,
    /// The position (`byte 17`, `character 812`), the message and a hint.
    pub diagnostic: Diagnostic,
}

impl LinkError {
    pub(super) fn new(
        code: &'static str,
        place: impl Into<String>,
        message: impl Into<String>,
        hint: impl Into<String>,
    ) -> LinkError {
        LinkError { code, diagnostic: Diagnostic::at(place, message, hint) }
    }

    pub(super) fn ask_again(code: &'static str, place: impl Into<String>, message: impl Into<String>) -> LinkError {
        LinkError::new(code, place, message, ASK_AGAIN)
    }

    fn damaged(at: usize, length: usize) -> LinkError {
        LinkError::ask_again("link-damaged", format!("byte {at}"), format!("This link is damaged at byte {at} of {length}."))
    }

    fn ends_early(at: usize, length: usize) -> LinkError {
        let message = format!("This link ends too early: more data was expected at byte {at} of {length}.");
        LinkError::ask_again("link-truncated", format!("byte {at}"), message)
    }

    fn goes_on(at: usize, rest: usize) -> LinkError {
        let message = format!("This link has {rest} extra bytes at the end.");
        LinkError::ask_again("link-damaged", format!("byte {at}"), message)
    }
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.diagnostic.fmt(f)
    }
}

impl std::error::Error for LinkError {}

/// The contents of a link other than the run.
#[derive(Serialize, Deserialize)]
struct Position {
    scenario: Option<String>,
    branch: Option<String>,
    cursor: Moment,
    events: u64,
    /// The fingerprint at the cursor, in hexadecimal.
    fingerprint: String,
    /// The marks, 8 hexadecimal digits each.
    prints: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    moves: Vec<LinkedMove>,
}

/// The content of a link: a saved run and a position in it.
#[derive(Serialize)]
struct Content {
    link: Position,
    #[serde(flatten)]
    run: SavedRun,
    #[serde(skip_serializing_if = "Option::is_none")]
    lesson: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    engine: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    origin: Option<Origin>,
}

/// The texts that accompany the plan in a link or saved run.
#[derive(Default)]
pub struct Attachments {
    /// A lesson that is not built in, as TOML.
    pub lesson: Option<String>,
    /// The version of the engine that ran the plan's code.
    pub engine: Option<String>,
    pub origin: Option<Origin>,
}

impl Content {
    fn read(from: &Value) -> Result<Content, DecodeError> {
        let link = decode(&from["link"]).map_err(|error| error.below("link"))?;
        let lesson = decode(&from["lesson"]).map_err(|error| error.below("lesson"))?;
        let engine = decode(&from["engine"]).map_err(|error| error.below("engine"))?;
        let origin = decode(&from["origin"]).map_err(|error| error.below("origin"))?;
        Ok(Content { link, run: SavedRun::as_written(from)?, lesson, engine, origin })
    }
}

impl Link {
    /// The packed form. Fails with `link-too-long` if it exceeds the size limit.
    pub fn pack(&self) -> Result<Vec<u8>, LinkError> {
        self.pack_with(None)
    }

    /// Like [`pack`](Link::pack), with the [text of a lesson](netsplit_scenario::write::lesson) that is not built in.
    pub fn pack_with(&self, lesson: Option<&str>) -> Result<Vec<u8>, LinkError> {
        self.pack_all(Attachments { lesson: lesson.map(str::to_owned), ..Attachments::default() })
    }

    pub fn pack_all(&self, Attachments { lesson, engine, origin }: Attachments) -> Result<Vec<u8>, LinkError> {
        let place = Position {
            scenario: self.scenario.clone(),
            branch: self.branch.as_ref().map(|name| name.chars().take(NAME_MAX).collect()),
            cursor: self.cursor,
            events: self.marks.events,
            fingerprint: self.fingerprint.to_string(),
            prints: self.marks.prints.iter().map(|print| format!("{print:08x}")).collect(),
            moves: self.moves.clone(),
        };
        let run = SavedRun { behaviour: self.behaviour, ..SavedRun::new(self.plan.clone()) };
        let json = to_json(&Content { link: place, run, lesson, engine, origin });
        let mut packed = vec![VERSION, 0, 0, 0];
        phrases::fold(&json, &mut packed);
        if packed.len() > PACKED_MAX || json.len() > JSON_MAX {
            let message = format!("A link to this run would take {} bytes; the limit is {PACKED_MAX}.", packed.len());
            return Err(too_long(message));
        }
        Ok(packed)
    }

    /// Reads the packed form. Any input gives a link or an error, never a panic.
    pub fn unpack(bytes: &[u8]) -> Result<Link, LinkError> {
        Link::unpack_with_lesson(bytes).map(|(link, _)| link)
    }

    /// Like [`unpack`](Link::unpack), with the text of the lesson if the link carries one.
    pub fn unpack_with_lesson(bytes: &[u8]) -> Result<(Link, Option<String>), LinkError> {
        Link::unpack_all(bytes).map(|(link, attached)| (link, attached.lesson))
    }

    pub(crate) fn unpack_all(bytes: &[u8]) -> Result<(Link, Attachments), LinkError> {
        Link::unpack_by(bytes, Some(OLD_LINKS))
    }

    /// Reads versions 1 and 2 only if it is given their reader.
    pub fn unpack_by(bytes: &[u8], old: Option<OldLinks>) -> Result<(Link, Attachments), LinkError> {
        let Some(version) = bytes.first() else {
            return Err(LinkError::ask_again("link-empty", "byte 0", "This link is empty."));
        };
        if bytes.len() > PACKED_MAX {
            let message = format!("This link has {} bytes; the limit is {PACKED_MAX}.", bytes.len());
            return Err(too_long(message));
        }
        let (link, attached) = match (*version, old) {
            (1 | 2, Some(unpack_old)) => (unpack_old(*version, bytes)?, Attachments::default()),
            (VERSION, _) => unpack(bytes)?,
            _ => {
                let message = format!("This link uses format version {version}; this lab reads versions 1 to {VERSION}.");
                return Err(newer("byte 0", message));
            }
        };
        Ok((link.checked()?, attached))
    }

    fn checked(self) -> Result<Link, LinkError> {
        let Marks { events, prints } = &self.marks;
        if *events > SAFE_INTEGER_MAX || prints.len() as u64 > MARKS_MAX {
            let message = format!("This link has {} fingerprints for {events} events, which is over the limit.", prints.len());
            return Err(LinkError::ask_again("link-value", "marks", message));
        }
        if self.cursor.at_us > SAFE_INTEGER_MAX {
            let message = format!("This link points to {} us, later than any run can last.", self.cursor.at_us);
            return Err(LinkError::ask_again("link-value", "cursor", message));
        }
        if let Some(name) = self.branch.as_ref().filter(|name| name.chars().count() > NAME_MAX) {
            let message = format!("This link's branch name has {} characters; the limit is {NAME_MAX}.", name.chars().count());
            return Err(LinkError::ask_again("link-value", "branch", message));
        }
        // The run still opens if its scenario has been removed.
        Ok(Link { scenario: self.scenario.filter(|id| library::find(id).is_some()), ..self })
    }
}

/// A reader of links of the given version, 1 or 2.
pub type OldLinks = fn(u8, &[u8]) -> Result<Link, LinkError>;

/// That reader, which needs the plans of the first release.
pub const OLD_LINKS: OldLinks = old::unpack;

/// Reads a packed link of the current format version.
fn unpack(bytes: &[u8]) -> Result<(Link, Attachments), LinkError> {
    let json = phrases::unfold(bytes.get(HEAD..).unwrap_or_default(), JSON_MAX);
    if json.len() > JSON_MAX {
        return Err(too_long(format!("This link expands to more than {JSON_MAX} bytes.")));
    }
    let length = json.len();
    let json = String::from_utf8(json).map_err(|error| LinkError::damaged(error.utf8_error().valid_up_to(), length))?;
    let sent = parse(&json, bytes.len())?;
    // Ignoring an unknown field or value would replay a different run.
    let unknown = |DecodeError { place, why }| newer(&place, format!("This lab cannot read {place} in this link: {why}."));
    let content = Content::read(&sent).map_err(unknown)?;
    let understood = netsplit_json::parse(&to_json(&content)).unwrap_or_default();
    if let Some(place) = missing_in(&sent, &understood) {
        return Err(unknown(DecodeError { place, why: "unknown field or value".into() }));
    }
    let Content { link: Position { scenario, branch, cursor, events, fingerprint, prints, moves }, run, lesson, engine, origin } =
        content;
    let digits = |digits: &str| u32::from_str_radix(digits, 16).ok();
    let prints = prints.as_bytes().chunks(8).map(|print| digits(str::from_utf8(print).ok()?)).collect::<Option<_>>();
    let (Some(prints), Ok(fingerprint)) = (prints, fingerprint.parse()) else {
        return Err(LinkError::ask_again("link-value", "fingerprint", "This link's fingerprints are damaged."));
    };
    let SavedRun { behaviour, plan } = run.with_keys_of(&sent);
    let plan = as_of(plan, behaviour);
    Ok((
        Link { scenario, plan, branch, cursor, behaviour, fingerprint, marks: Marks { events, prints }, moves },
        Attachments { lesson, engine, origin },
    ))
}

/// Parses the JSON of a link whose packed form has `length` bytes.
fn parse(json: &str, length: usize) -> Result<Value, LinkError> {
    let shallow = &json[..too_deep(json, DEPTH_MAX).unwrap_or(json.len())];
    let error = match netsplit_json::parse(shallow) {
        Ok(value) if shallow.len() == json.len() => return Ok(value),
        other => other.err(),
    };
    let mut values = serde_json::Deserializer::from_str(shallow).into_iter::<serde::de::IgnoredAny>();
    if let Some(Ok(_)) = values.next() {
        let rest = json[values.byte_offset()..].trim_start_matches([' ', '\t', '\n', '\r']).len();
        return Err(LinkError::goes_on(json.len() - rest, rest));
    }
    let at = match error {
        Some(error) if !error.is_eof() => {
            let lines = json.split_inclusive('\n').take(error.line().saturating_sub(1));
            (lines.map(str::len).sum::<usize>() + error.column()).saturating_sub(1)
        }
        _ => shallow.len(),
    };
    let at = bad_word(json, at).unwrap_or(at);
    Err(if at == json.len() { LinkError::ends_early(length, length) } else { LinkError::damaged(at, json.len()) })
}

/// The start of the malformed number or keyword that reaches up to the offset `at`, if there is one.
fn bad_word(json: &str, at: usize) -> Option<usize> {
    let is_word = |letter: char| letter.is_ascii_alphanumeric() || "+-.".contains(letter);
    let start = json.get(..at)?.trim_end_matches(is_word).len();
    let word = json[start..].split(|letter| !is_word(letter)).next()?;
    (outside_strings(json).any(|(at, _)| at == start) && netsplit_json::parse(word).is_err()).then_some(start)
}

fn newer(place: &str, message: String) -> LinkError {
    LinkError::new("link-version", place, message, "Open it in the version of the lab that created it, or a newer one.")
}

fn too_long(message: String) -> LinkError {
    LinkError::new("link-too-long", format!("byte {PACKED_MAX}"), message, "Save the run as a file instead.")
}
