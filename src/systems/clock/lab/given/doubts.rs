//! Finds the pieces of a diagram that `syntax` skips, or reads as something that they probably are not.

use super::syntax::{Diagram, HEADINGS, Row, SEPARATORS, TITLES, has_remark, is_number, words_of};
use super::{Line, pairs};
use netsplit_toolkit::given::{Mistake, NameStyle, excerpt, is_among};

/// The words that begin a remark, besides those of titles.
const LABELS: &str = "note hint task step part topic answer solution homework quiz legend concurrent lecture week setup \
    show claim prove lost dropped hinweis schritt teil thema antwort lösung vorlesung woche verloren";
/// The labels of a message that may begin with a capital letter, besides those such as `M1`.
const MESSAGES: &str = "msg message request reply ack nachricht anfrage";
/// The words of a title about clocks.
const SUBJECTS: &str = "lamport vector clocks timestamps causal causality logical processes vektoruhren zeitstempel prozesse";
/// The words between events, after them, or in their place.
const FILLERS: &str = "then to from of is no none empty idle sends receives leader client server crashed \
    dann von nach ist keine leer sendet empfängt abgestürzt";

/// Fails with the first doubt.
pub(super) fn check(diagram: &Diagram<'_>) -> Result<(), Mistake> {
    if let Some(doubt) = &diagram.doubt {
        return Err(doubt.clone());
    }
    for row in &diagram.rows {
        if !row.is_declared && is_heading(row, diagram) {
            return Err(row.line.mistake("unlike", &[("text", &excerpt(row.line.text)), ("name", &row.process)]));
        }
        if let Some(word) = row.events.iter().find(|event| is_no_event(event, row, diagram)) {
            return Err(row.line.mistake("no-event", &[("name", word)]));
        }
    }
    match pairs::missing_arrows(diagram)?.first() {
        Some(arrow) => Err(arrow.line.mistake("unpaired", &[("from", &arrow.from), ("to", &arrow.to)])),
        None => Ok(()),
    }
}

/// A skipped line may be a rule, a title on top, or the header of two columns. Slashes and dots may stand for messages or rows.
pub(super) fn in_decoration(words: &[&str], is_on_top: bool, line: Line<'_>) -> Option<Mistake> {
    let is_harmless = if !words.concat().contains(char::is_alphanumeric) {
        words.concat().chars().all(|letter| "-–—+:_~".contains(letter) || ('─'..='╰').contains(&letter))
    } else if is_among(TITLES, words[0]) {
        let has_row = words[1..].windows(2).skip(1).any(|pair| pair[1] == ":" && is_short_name(pair[0]));
        is_on_top && !has_row
    } else {
        !line.text.contains(['|', '\t']) || words.iter().filter(|word| is_among(HEADINGS, word)).count() <= 2
    };
    (!is_harmless).then(|| line.refusal("no-row"))
}

/// Whether a line without a colon or an arrow is a question, or has a word of a title.
pub(super) fn is_plain_title(words: &[&str]) -> bool {
    let is_prose = !words.contains(&":") && words.iter().all(|word| word.chars().count() > 1 || is_number(word));
    let is_question = words.last().is_some_and(|word| word.ends_with('?'));
    is_prose && (is_question || words.iter().any(|word| is_label(word) || is_among(SUBJECTS, word)))
}

/// `Answer: a → b` states an order, and is no message.
pub(super) fn in_labels(words: &[&str], line: Line<'_>) -> Option<Mistake> {
    let is_remark = |label: &str| {
        let word = label.trim_end_matches(char::is_numeric);
        let is_capitalized = word.starts_with(char::is_uppercase) && word.chars().count() > 1;
        is_label(label) || is_question(label) || (is_capitalized && !is_among(MESSAGES, word))
    };
    words.windows(2).any(|pair| pair[1] == ":" && is_remark(pair[0])).then(|| line.refusal("no-row"))
}

/// Finds a remark in a row without a colon, a column beside the one that holds all events, and `send m1` as two events.
pub(super) fn in_events(statement: &str, process: &str, line: Line<'_>) -> Option<Mistake> {
    let (_, events) = statement.split_once(':').or(statement.split_once(process))?;
    let events = events.trim_start_matches(|letter| letter == ' ' || SEPARATORS.contains(letter));
    let sizes: Vec<usize> = events.split(['|', '\t']).map(|cell| words_of(cell).len()).filter(|size| *size > 0).collect();
    let has_column = sizes.len() > 1 && sizes.iter().any(|size| *size > 1) && !events.contains('→');
    let has_object = words_of(events).windows(2).any(|pair| pairs::is_verb(pair[0]) && is_numbered(pair[1], 'm'));
    (has_column || has_object || has_remark(events)).then(|| line.refusal("remark"))
}

/// Whether a row without messages has the words of a heading, or is unlike all others.
fn is_heading(row: &Row<'_>, diagram: &Diagram<'_>) -> bool {
    if !row.events.iter().all(|event| diagram.is_local(event)) {
        return false;
    }
    if is_among(HEADINGS, &row.process) || row.events.iter().chain([&row.process]).any(|word| is_among(SUBJECTS, word)) {
        return true;
    }
    let others: Vec<&Row<'_>> = diagram.rows.iter().filter(|other| other.process != row.process).collect();
    let style = NameStyle::of(&row.process);
    let is_name_alone = others.iter().all(|other| NameStyle::of(&other.process) != style);
    if is_label(&row.process) && (is_name_alone || style == NameStyle::Word) {
        return true;
    }
    // A numbered process has siblings with the same letters, unlike `Lecture5`.
    if matches!(style, NameStyle::Numbered(_)) && others.len() > 1 {
        return is_name_alone;
    }
    let own: Vec<EventStyle> = row.events.iter().map(|event| EventStyle::of(event)).collect();
    let usual: Vec<EventStyle> = others.iter().flat_map(|other| &other.events).map(|event| EventStyle::of(event)).collect();
    if usual.is_empty() {
        return false;
    }
    if !is_name_alone {
        return !own.is_empty() && own.iter().all(EventStyle::is_text) && !usual.iter().any(EventStyle::is_text);
    }
    let has_unusual_text = own.iter().any(|event| event.is_text() && (is_question(&row.process) || !usual.contains(event)));
    own.is_empty() || has_unusual_text
}

/// Whether a word without a message is a filler, a process, or a number among names, such as a timestamp.
fn is_no_event(word: &str, row: &Row<'_>, diagram: &Diagram<'_>) -> bool {
    let is_stray_number = is_number(word) && !row.events.iter().all(|event| is_number(event));
    diagram.is_local(word) && (is_among(FILLERS, word) || is_stray_number || is_other_process(word, row, diagram))
}

/// With the events A to Z, one of them may be named like the process P.
fn is_other_process(word: &str, row: &Row<'_>, diagram: &Diagram<'_>) -> bool {
    let is_process = |name: &str| diagram.rows.iter().any(|other| other.process == name);
    let has_such_events = diagram.events().any(|event| !is_process(event) && is_alike(event, word));
    word != row.process && is_process(word) && !has_such_events
}

fn is_alike(a: &str, b: &str) -> bool {
    NameStyle::of(a) == NameStyle::of(b) && a.starts_with(char::is_uppercase) == b.starts_with(char::is_uppercase)
}

#[derive(PartialEq)]
enum EventStyle {
    /// `a` or `e1`.
    Short,
    Number,
    Word,
    CapitalizedWord,
}

impl EventStyle {
    fn of(name: &str) -> EventStyle {
        match NameStyle::of(name) {
            _ if is_number(name) => EventStyle::Number,
            NameStyle::Word if name.starts_with(char::is_uppercase) => EventStyle::CapitalizedWord,
            NameStyle::Word => EventStyle::Word,
            _ => EventStyle::Short,
        }
    }

    fn is_text(&self) -> bool {
        *self != EventStyle::Short
    }
}

fn is_label(word: &str) -> bool {
    let word = word.trim_end_matches(char::is_numeric);
    is_among(LABELS, word) || is_among(TITLES, word)
}

fn is_question(word: &str) -> bool {
    is_numbered(word, 'Q')
}

fn is_numbered(word: &str, letter: char) -> bool {
    word.strip_prefix(letter).is_some_and(is_number)
}

/// `P` or `p1`.
fn is_short_name(word: &str) -> bool {
    word.trim_end_matches(char::is_numeric).len() == 1 && (word.len() > 1 || word.starts_with(char::is_uppercase))
}
