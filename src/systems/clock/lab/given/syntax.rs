//! Finds the rows and the arrows in typed or pasted text.

use super::{Line, doubts};
use netsplit_toolkit::given::{Mistake, excerpt, is_among};
use netsplit_words::Lang;

/// The most characters in the name of an event or a process.
pub(crate) const NAME_MAX: usize = 12;
const PROCESSES_MAX: usize = 6;
const EVENTS_MAX: usize = 40;

const ARROW: &str = "→";
/// The other spellings of an arrow, each before those that it contains.
const ARROWS: [&str; 13] = ["--->", "-->", "->>", "->", "==>", "=>", "–>", "—>", "−>", "⟶", "⇒", "➔", "↦"];
/// The characters that separate names as a space does.
pub(super) const SEPARATORS: &str = ",;|()[]{}\"“”„`*•\u{feff}\u{200b}";
/// The first words of a title. A new word here or in `HEADINGS` would change stored diagrams.
pub(super) const TITLES: &str =
    "title exercise question problem figure diagram example titel aufgabe übung frage abbildung diagramm beispiel";
/// The words above a table's column or a part of the text.
pub(super) const HEADINGS: &str = "process processes node events message messages arrows sends edges time index \
    zeit prozess prozesse knoten ereignisse nachricht nachrichten";

/// A process with its events.
pub(super) struct Row<'a> {
    pub(super) line: Line<'a>,
    pub(super) process: String,
    pub(super) events: Vec<String>,
    /// Whether it begins with a word such as `Process`.
    pub(super) is_declared: bool,
}

/// A message between two events.
pub(super) struct Arrow<'a> {
    pub(super) line: Line<'a>,
    pub(super) from: String,
    pub(super) to: String,
}

#[derive(Default)]
pub(super) struct Diagram<'a> {
    pub(super) rows: Vec<Row<'a>>,
    pub(super) arrows: Vec<Arrow<'a>>,
    /// The first piece that was skipped or guessed at.
    pub(super) doubt: Option<Mistake>,
}

pub(super) fn parse(text: &str, lang: Lang) -> Result<Diagram<'_>, Mistake> {
    let mut all = Vec::new();
    for (number, text) in (1..).zip(text.lines().flat_map(|line| line.split(['\r', '\u{2028}']))) {
        let line = Line { number, text, lang };
        all.extend(statements(&normalized(text)).into_iter().map(|statement| (line, statement)));
    }
    let mut listed = Vec::new();
    for words in all.iter().map(|(_, statement)| words_of(statement)) {
        if !words.contains(&ARROW) && !is_decoration(&words, false) {
            listed.extend_from_slice(&words[1..]);
        }
    }
    let mut diagram = Diagram::default();
    for (line, statement) in &all {
        diagram.add(statement, &listed, *line)?;
    }
    Ok(diagram)
}

impl<'a> Diagram<'a> {
    /// `listed` has the events of all rows without arrows, including later ones.
    fn add(&mut self, statement: &str, listed: &[&str], line: Line<'a>) -> Result<(), Mistake> {
        let mut words = words_of(statement);
        if words.contains(&ARROW) {
            if is_among(TITLES, words[0]) {
                return Err(line.refusal("no-row"));
            }
            if !self.is_row_with_arrows(&words, listed) {
                self.arrows.extend(arrows(&words, line)?);
                self.note(doubts::in_labels(&words, line));
                return Ok(());
            }
            if !is_chain(&words) {
                return Err(line.refusal("no-row"));
            }
            words.retain(|word| *word != ARROW);
        } else if is_decoration(&words, self.rows.is_empty()) {
            self.note(doubts::in_decoration(&words, self.rows.is_empty() && self.arrows.is_empty(), line));
            return Ok(());
        }
        if statement.split_once(':').is_some_and(|(_, events)| has_remark(events)) {
            return Err(line.refusal("remark"));
        }
        match row(&words, line) {
            Err(_) if self.rows.is_empty() && self.arrows.is_empty() && doubts::is_plain_title(&words) => return Ok(()),
            row => self.rows.push(row?),
        }
        self.note(doubts::in_events(statement, words[0], line));
        if self.rows.len() > PROCESSES_MAX || self.events().count() > EVENTS_MAX {
            return Err(line.mistake("size", &[("processes", &PROCESSES_MAX.to_string()), ("events", &EVENTS_MAX.to_string())]));
        }
        Ok(())
    }

    fn note(&mut self, doubt: Option<Mistake>) {
        self.doubt = self.doubt.take().or(doubt);
    }

    /// `P: a → b` is a row if `a` is new. Otherwise it is a message with the label `P`.
    fn is_row_with_arrows(&self, words: &[&str], listed: &[&str]) -> bool {
        let Some(arrow @ 2..) = words.iter().position(|word| *word == ARROW) else { return false };
        let first = words[arrow - 1];
        let is_known = self.events().any(|event| event == first) || listed.iter().any(|event| event.eq_ignore_ascii_case(first));
        let label = words[0].trim_end_matches(char::is_numeric);
        !is_known && label != "m" && !is_among("msg message nachricht", label)
    }

    pub(super) fn events(&self) -> impl Iterator<Item = &String> {
        self.rows.iter().flat_map(|row| &row.events)
    }

    pub(super) fn is_receipt(&self, event: &str) -> bool {
        self.arrows.iter().any(|arrow| arrow.to.eq_ignore_ascii_case(event))
    }

    pub(super) fn is_local(&self, event: &str) -> bool {
        !self.is_receipt(event) && !self.arrows.iter().any(|arrow| arrow.from.eq_ignore_ascii_case(event))
    }
}

pub(crate) fn is_name(word: &str) -> bool {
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

pub(super) fn words_of(statement: &str) -> Vec<&str> {
    let words = statement.split(|letter: char| letter.is_whitespace() || SEPARATORS.contains(letter));
    let words = words.map(|word| word.strip_suffix('.').unwrap_or(word));
    words.filter(|word| !matches!(*word, "" | "and" | "und")).collect()
}

pub(super) fn is_number(word: &str) -> bool {
    word.parse::<u32>().is_ok()
}

/// Whether arrows and names alternate from the first arrow onward.
fn is_chain(words: &[&str]) -> bool {
    let first = words.iter().position(|word| *word == ARROW).unwrap_or(0);
    words[first..].chunks(2).all(|step| matches!(step, [ARROW, _]))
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
pub(super) fn has_remark(events: &str) -> bool {
    let follows_name = events.split_once(['(', '[']).is_some_and(|(before, _)| !words_of(before).is_empty());
    let list = events.replace(" and ", ",").replace(" und ", ",");
    let has_commas = events.trim_end().trim_end_matches(',').contains(',');
    follows_name || (has_commas && list.split(',').any(|event| words_of(event).len() > 1))
}

fn row<'a>(words: &[&str], line: Line<'a>) -> Result<Row<'a>, Mistake> {
    let is_in_table = line.text.trim().contains(['\t', '|']);
    let (process, events) = match words {
        [process, ":", events @ ..] if !is_among(HEADINGS, process) => (*process, events),
        [heading, process, ":", events @ ..] if is_among(HEADINGS, heading) => (*process, events),
        [process, events @ ..] if stands_out(process, events, is_in_table) => (*process, events),
        _ => return Err(line.refusal("no-row")),
    };
    if events.contains(&":") {
        return Err(line.refusal("no-row"));
    }
    let process = if is_number(process) { format!("P{process}") } else { name(process, line)? };
    let events = if matches!(events, ["-" | "–"]) { &[] } else { events };
    let events = events.iter().map(|event| name(event, line)).collect::<Result<_, _>>()?;
    Ok(Row { line, process, events, is_declared: words.get(2) == Some(&":") })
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
fn arrows<'a>(words: &[&str], line: Line<'a>) -> Result<Vec<Arrow<'a>>, Mistake> {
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
            _ => return Err(line.refusal("no-arrow")),
        };
        sender = Some(from);
        arrows.push(Arrow { line, from: name(from, line)?, to: name(to, line)? });
    }
}

fn name(word: &str, line: Line<'_>) -> Result<String, Mistake> {
    if is_name(word) {
        return Ok(word.to_owned());
    }
    Err(line.mistake("name", &[("name", &excerpt(word)), ("max", &NAME_MAX.to_string())]))
}
