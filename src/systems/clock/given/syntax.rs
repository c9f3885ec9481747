//! Finds the rows and the arrows in typed or pasted text.

use super::Line;
use crate::systems::given::Mistake;
use crate::words::Lang;

/// The most characters in the name of an event or a process.
pub(in crate::systems::clock) const NAME_MAX: usize = 12;

const ARROW: &str = "→";
/// The other spellings of an arrow, each before those that it contains.
const ARROWS: [&str; 13] = ["--->", "-->", "->>", "->", "==>", "=>", "–>", "—>", "−>", "⟶", "⇒", "➔", "↦"];
/// The characters that separate names as a space does.
const SEPARATORS: &str = ",;|()[]{}\"“”„`*•\u{feff}\u{200b}";
/// The first words of a title.
const TITLES: &str =
    "title exercise question problem figure diagram example titel aufgabe übung frage abbildung diagramm beispiel";
/// The words above a table's column or a part of the text.
const HEADINGS: &str = "process processes node events message messages arrows sends edges time index \
    zeit prozess prozesse knoten ereignisse nachricht nachrichten";

/// A process with its events.
pub(super) struct Row {
    pub(super) line: Line,
    pub(super) process: String,
    pub(super) events: Vec<String>,
}

/// A message between two events.
pub(super) struct Arrow {
    pub(super) line: Line,
    pub(super) from: String,
    pub(super) to: String,
}

#[derive(Default)]
pub(super) struct Diagram {
    pub(super) rows: Vec<Row>,
    pub(super) arrows: Vec<Arrow>,
}

pub(super) fn parse(text: &str, lang: Lang) -> Result<Diagram, Mistake> {
    let mut diagram = Diagram::default();
    for (index, typed) in text.replace("\r\n", "\n").split(['\n', '\r', '\u{2028}']).enumerate() {
        let line = Line { number: index + 1, lang };
        for statement in statements(&normalized(typed)) {
            let words = words_of(&statement);
            if words.first().is_some_and(|first| is_among(TITLES, first)) && words.contains(&ARROW) {
                return Err(line.mistake("no-row", &[]));
            } else if words.contains(&ARROW) {
                diagram.arrows.extend(arrows(&words, line)?);
            } else if !is_decoration(&words, diagram.rows.is_empty()) {
                if has_remark(&statement) {
                    return Err(line.mistake("remark", &[]));
                }
                diagram.rows.push(row(&words, typed.trim().contains(['\t', '|']), line)?);
            }
        }
    }
    Ok(diagram)
}

pub(in crate::systems::clock) fn is_name(word: &str) -> bool {
    let is_allowed = |letter: char| letter.is_alphanumeric() || matches!(letter, '_' | '\'' | '.' | '\u{300}'..='\u{36f}');
    word.starts_with(char::is_alphanumeric) && word.chars().all(is_allowed) && word.chars().count() <= NAME_MAX
}

/// A line without its comment and bullet, in which each arrow and each colon is a word.
fn normalized(typed: &str) -> String {
    let mut line = typed.replace("//", "#");
    line.truncate(line.find('#').unwrap_or(line.len()));
    for arrow in ARROWS {
        line = line.replace(arrow, ARROW);
    }
    let mut rest = line.trim().trim_start_matches(['\u{feff}', '-', '–', '+', '>']);
    if let Some((first, after)) = rest.split_once(char::is_whitespace)
        && first.strip_suffix(['.', ')']).is_some_and(is_number)
    {
        rest = after;
    }
    rest.replace(ARROW, " → ").replace([':', '=', '：'], " : ").replace(['’', '′'], "'")
}

/// A semicolon ends a statement if another row or a message follows. Otherwise it separates names.
fn statements(line: &str) -> Vec<String> {
    let mut statements: Vec<String> = Vec::new();
    for part in line.split_inclusive(';') {
        match statements.last_mut() {
            Some(last) if !part.contains([':', '→']) => last.push_str(part),
            _ => statements.push(part.to_owned()),
        }
    }
    statements
}

fn words_of(statement: &str) -> Vec<&str> {
    let words = statement.split(|letter: char| letter.is_whitespace() || SEPARATORS.contains(letter));
    let words = words.map(|word| word.strip_suffix('.').unwrap_or(word));
    words.filter(|word| !matches!(*word, "" | "and" | "und")).collect()
}

fn is_number(word: &str) -> bool {
    word.parse::<u32>().is_ok()
}

fn is_among(list: &str, word: &str) -> bool {
    list.split(' ').any(|known| known == word.to_lowercase())
}

/// Whether a line is empty, a rule, a title, a heading or a row of indexes.
fn is_decoration(words: &[&str], is_on_top: bool) -> bool {
    if !words.concat().contains(char::is_alphanumeric) || is_among(TITLES, words[0]) {
        return true;
    }
    match words {
        [heading, ":"] => is_among(HEADINGS, heading),
        _ => words.iter().all(|word| is_among(HEADINGS, word) || (is_on_top && is_number(word))),
    }
}

/// Whether an event has more than a name, as in `a (send)` or `send m1, b`. Each word would become an event.
fn has_remark(row: &str) -> bool {
    let Some((_, events)) = row.split_once(':') else { return false };
    let follows_name = events.split_once(['(', '[']).is_some_and(|(before, _)| !words_of(before).is_empty());
    let list = events.replace(" and ", ",").replace(" und ", ",");
    let has_commas = events.trim_end().trim_end_matches(',').contains(',');
    follows_name || (has_commas && list.split(',').any(|event| words_of(event).len() > 1))
}

fn row(words: &[&str], is_in_table: bool, line: Line) -> Result<Row, Mistake> {
    let (process, events) = match words {
        [process, ":", events @ ..] if !is_among(HEADINGS, process) => (*process, events),
        [heading, process, ":", events @ ..] if is_among(HEADINGS, heading) => (*process, events),
        [process, events @ ..] if stands_out(process, events, is_in_table) => (*process, events),
        _ => return Err(line.mistake("no-row", &[])),
    };
    if events.contains(&":") {
        return Err(line.mistake("no-row", &[]));
    }
    let process = if is_number(process) { format!("P{process}") } else { name(process, line)? };
    let events = if matches!(events, ["-" | "–"]) { &[] } else { events };
    let events = events.iter().map(|event| name(event, line)).collect::<Result<_, _>>()?;
    Ok(Row { line, process, events })
}

/// Whether the first word of a row without a colon is clearly a process, and neither an event nor the start of a sentence.
fn stands_out(first: &str, others: &[&str], is_in_table: bool) -> bool {
    if first.strip_prefix(['P', 'p']).is_some_and(is_number) {
        return !others.iter().any(|other| other.strip_prefix(&first[..1]).is_some_and(is_number));
    }
    let is_capital = |word: &&str| word.starts_with(char::is_uppercase);
    (is_in_table || first.chars().count() <= 2) && is_capital(&first) && !others.iter().any(is_capital)
}

/// Reads `a → b`, the chain `a → b → c` and the multicast `a → b c`, any number of times. A label such as `m1:` is skipped.
fn arrows(words: &[&str], line: Line) -> Result<Vec<Arrow>, Mistake> {
    let mut arrows = Vec::new();
    let mut sender = None;
    let mut rest = words;
    loop {
        let (from, to) = match (rest, sender) {
            ([], _) => return Ok(arrows),
            ([_, ":", _, ARROW, ..], _) => {
                rest = &rest[2..];
                continue;
            }
            ([from, ARROW, to, after @ ..], _) => {
                rest = if after.first() == Some(&ARROW) { &rest[2..] } else { after };
                (*from, *to)
            }
            ([to, after @ ..], Some(from)) if !matches!(after.first(), Some(&(ARROW | ":"))) => {
                rest = after;
                (from, *to)
            }
            _ => return Err(line.mistake("no-arrow", &[])),
        };
        sender = Some(from);
        arrows.push(Arrow { line, from: name(from, line)?, to: name(to, line)? });
    }
}

fn name(word: &str, line: Line) -> Result<String, Mistake> {
    if is_name(word) {
        return Ok(word.to_owned());
    }
    let shown: String = word.replace(char::is_control, "?").chars().take(3 * NAME_MAX).collect();
    Err(line.mistake("name", &[("name", &shown), ("max", &NAME_MAX.to_string())]))
}
