//! Splits typed or pasted text into rows of a name and terms. Text that could mean two things is refused.

use super::facts::SERVERS_MAX;
use super::logs::TERM_MAX;
use super::{headings, terms};
use crate::core::Term;
use netsplit_base::names::plain;
use netsplit_drawing::text::joined;
use netsplit_toolkit::given::{Mistake, excerpt, is_among};
use netsplit_words::{self as words, Lang};

/// The words after which a number belongs to the name.
const NUMBERED: &str = "server node peer replica follower knoten";
/// The ways to write that there is no entry.
const BLANKS: &str = "- -- – — _ . ∅ empty none leer";
const DASHES: [char; 3] = ['-', '–', '—'];

pub(super) struct Row {
    /// From 1.
    pub(super) line: usize,
    /// The whole row, without markup.
    pub(super) text: String,
    /// Empty if the row has none.
    pub(super) name: String,
    /// The text after the name.
    pub(super) log: String,
    pub(super) terms: Vec<Term>,
}

impl Row {
    fn new(line: usize, text: &str) -> Row {
        let (name, log) = split_name(text);
        let name = joined(words_of(name).filter(|word| !is_dash(word)), " ").replace('*', "");
        Row { line, text: text.to_owned(), name, log: log.to_owned(), terms: Vec::new() }
    }

    pub(super) fn has_colon(&self) -> bool {
        self.text.contains([':', '='])
    }
}

pub(super) fn mistake(lang: Lang, line: usize, key: &str, args: &[(&str, &str)]) -> Mistake {
    Mistake { line: Some(line), message: words::format(lang, &format!("raft.given.error.{key}"), args) }
}

/// A mistake that quotes the piece at fault.
pub(super) fn refusal(lang: Lang, line: usize, key: &str, piece: &str) -> Mistake {
    mistake(lang, line, key, &[("text", &excerpt(piece)), ("max", &TERM_MAX.to_string())])
}

pub(super) fn read(text: &str, lang: Lang) -> Result<Vec<Row>, Mistake> {
    let lines: Vec<String> = text.replace("\r\n", "\n").split(['\n', '\r', '\u{2028}']).map(cleaned).collect();
    let mut titles = Vec::new();
    let mut rows: Vec<Row> = Vec::new();
    for (number, line) in (1..).zip(&lines) {
        let is_empty_log = line.contains("- -") && rows.last().is_some_and(|row| row.name.is_empty());
        if line.is_empty() || (is_rule(line) && !is_empty_log) {
            continue;
        }
        if !rows.is_empty() {
            rows.extend(parts(line).iter().map(|part| Row::new(number, part)));
        } else if let Some(columns) = headings::columns(line, &lines[number..]) {
            headings::check_columns(&columns, number, lang)?;
        } else if headings::is_title(line) {
            titles.push(Row::new(number, line));
        } else {
            rows.extend(parts(&headings::with_label_first(line)).iter().map(|part| Row::new(number, part)));
        }
    }
    headings::check_titles(&titles, &rows, lang)?;
    remove_dashes(&mut rows);
    headings::remove_indexes(&mut rows, lang)?;
    if let Some(extra) = rows.get(SERVERS_MAX) {
        return Err(mistake(lang, extra.line, "servers", &[("max", &SERVERS_MAX.to_string())]));
    }
    terms::read(&mut rows, lang)?;
    headings::check_servers(&rows, lang)?;
    Ok(rows)
}

/// A line without its comment, bullet, markup and arrows.
fn cleaned(line: &str) -> String {
    let mut line = line.replace(['\u{feff}', '\u{200b}', '"', '\'', '•'], "").replace('：', ":").replace('│', "|");
    if line.trim().strip_prefix("```").is_some_and(|language| language.chars().all(char::is_alphabetic)) {
        return String::new();
    }
    // The sign in `Server #1` starts no comment.
    if line.split_once('#').is_some_and(|(before, _)| is_among(NUMBERED, &plain(before))) {
        line = line.replacen('#', " ", 1);
    }
    for comment in ["#", "//"] {
        line.truncate(line.find(comment).unwrap_or(line.len()));
    }
    for markup in ["-->", "->", "=>", "→", "⟶", "`", "**"] {
        line = line.replace(markup, " ");
    }
    let line = line.trim().trim_start_matches(['|', '*']).trim_start();
    match line.split_once(char::is_whitespace) {
        Some((first, rest)) if is_bullet(first) => rest.trim_start().to_owned(),
        _ => line.to_owned(),
    }
}

fn is_bullet(word: &str) -> bool {
    ["-", "–", "+", ">"].contains(&word) || word.trim_start_matches('(').strip_suffix(['.', ')']).is_some_and(is_number)
}

/// Whether a line only frames a table or a list.
pub(super) fn is_rule(line: &str) -> bool {
    let is_drawn = |letter: char| "-=+|: ".contains(letter) || ('─'..='╿').contains(&letter);
    ["[", "]", "{", "}"].contains(&line) || (line.len() > 2 && line.chars().all(is_drawn))
}

/// The rows of a line. After a semicolon or a bracket, a name begins another row. Without names, so does a list.
fn parts(line: &str) -> Vec<String> {
    let mut pieces: Vec<&str> = line.split_inclusive([';', ']']).collect();
    pieces.retain(|piece| piece.contains('[') || tokens(piece).next().is_some());
    if split_name(line).0.is_empty() {
        let has_lists = line.starts_with("[[") || pieces.iter().any(|piece| tokens(piece).count() > 1);
        return if has_lists { pieces.into_iter().map(str::to_owned).collect() } else { vec![line.to_owned()] };
    }
    let mut parts: Vec<String> = Vec::new();
    for piece in line.split_inclusive([';', ']']) {
        match parts.last_mut() {
            Some(last) if !begins_row(piece) => last.push_str(piece),
            _ => parts.push(piece.to_owned()),
        }
    }
    parts
}

/// A name alone needs a number to begin a row, because it may be a remark, as in `S1: [1, 2] leader`.
fn begins_row(piece: &str) -> bool {
    let (name, log) = split_name(piece);
    let has_log = piece.trim_start_matches(is_separator).contains([':', '=', '[']) || tokens(log).next().is_some();
    let is_numbered = name.contains(char::is_numeric) && !name.starts_with(['t', 'T']);
    !name.is_empty() && (has_log || is_numbered)
}

/// A row's name, which may be empty, and the rest.
fn split_name(row: &str) -> (&str, &str) {
    if let Some(halves) = row.split_once([':', '=']) {
        return halves;
    }
    let whole = row;
    let row = row.trim_start_matches(is_separator);
    let Some(first) = tokens(row).next() else { return ("", whole) };
    if is_blank(first) || !plain(first).starts_with(char::is_alphabetic) {
        return ("", whole);
    }
    if let Some(end) = row.find(['|', '\t', '['])
        && (tokens(&row[..end]).count() <= 2 || headings::is_heading(&row[..end]))
    {
        return row.split_at(end);
    }
    let rest = row[first.len()..].trim_start();
    let second = rest.split(is_separator).next().unwrap_or("");
    if is_among(NUMBERED, &plain(first)) || plain(second) == "index" {
        return row.split_at(row.len() - rest.len() + second.len());
    }
    (first, rest)
}

/// If every name is followed by a dash, as in `S1 – 1 2`, the dash is a colon and no missing entry.
fn remove_dashes(rows: &mut [Row]) {
    let mut servers = rows.iter().filter(|row| !row.name.is_empty() && !headings::is_heading(&row.name));
    if servers.all(|row| !row.text.contains([':', '=', '|', '\t']) && tokens(&row.log).next().is_none_or(is_dash)) {
        for row in rows.iter_mut().filter(|row| !row.name.is_empty()) {
            row.log = row.log.trim_start().trim_start_matches(DASHES).to_owned();
        }
    }
}

pub(super) fn tokens(text: &str) -> impl Iterator<Item = &str> {
    text.split(is_separator).filter(|token| !token.is_empty())
}

/// The tokens without their parentheses.
pub(super) fn words_of(text: &str) -> impl Iterator<Item = &str> {
    text.split(is_punctuation).filter(|word| !word.is_empty())
}

fn is_separator(letter: char) -> bool {
    letter.is_whitespace() || ",;|[]{}<>⟨⟩".contains(letter)
}

pub(super) fn is_punctuation(letter: char) -> bool {
    is_separator(letter) || "()".contains(letter)
}

pub(super) fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}

pub(super) fn is_blank(word: &str) -> bool {
    is_among(BLANKS, word.trim_matches(['(', ')']))
}

fn is_dash(word: &str) -> bool {
    word.trim_matches(DASHES).is_empty()
}
