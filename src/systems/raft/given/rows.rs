//! Splits typed or pasted text into rows of a name and terms. Text that could mean two things is refused.

use super::logs::TERM_MAX;
use crate::base::names::plain;
use crate::systems::given::Mistake;
use crate::systems::raft::core::Term;
use crate::words::{self, Lang};

/// The first words of a title.
const TITLES: &[&str] = &[
    "logs",
    "raft",
    "given",
    "figure",
    "fig",
    "question",
    "exercise",
    "problem",
    "quiz",
    "abbildung",
    "aufgabe",
    "frage",
    "servers",
    "example",
    "cluster",
    "beispiel",
];
/// The names of a row of indexes.
const HEADINGS: &[&str] = &[
    "index", "indexes", "indices", "logindex", "logentry", "idx", "entry", "slot", "position", "server", "node", "name",
    "eintrag", "knoten",
];
/// The words after which a number belongs to the name.
const NUMBERED: &[&str] = &["server", "node", "peer", "replica", "follower", "knoten"];
/// The words in a name that describe a state, which the run would ignore.
const REMARKS: &str =
    "term terms currentterm commit committed commitindex index votedfor followers crashed down offline abgestürzt";
/// The ways to write that there is no entry.
const BLANKS: &[&str] = &["-", "--", "–", "—", "_", ".", "∅", "empty", "none", "leer"];

pub(super) struct Row {
    /// From 1.
    pub(super) line: usize,
    /// Empty if the row has none.
    pub(super) name: String,
    pub(super) terms: Vec<Term>,
}

pub(super) fn mistake(lang: Lang, line: usize, key: &str, args: &[(&str, &str)]) -> Mistake {
    Mistake { line: Some(line), message: words::format(lang, &format!("raft.given.error.{key}"), args) }
}

pub(super) fn read(text: &str, lang: Lang) -> Result<Vec<Row>, Mistake> {
    let lines: Vec<String> = text.replace("\r\n", "\n").split(['\n', '\r']).map(cleaned).collect();
    let mut rows = Vec::new();
    for (at, line) in lines.iter().enumerate() {
        if line.is_empty() || is_rule(line) || (rows.is_empty() && is_title(line, &lines[at + 1..])) {
            continue;
        }
        for part in parts(line) {
            let (name, terms) = split_name(part);
            let name = name.split(|letter| is_separator(letter) || "()".contains(letter)).filter(|word| !word.is_empty());
            rows.push(Row { line: at + 1, name: name.collect::<Vec<_>>().join(" "), terms: read_terms(terms, at + 1, lang)? });
        }
    }
    if has_index_row(&rows) {
        let indexes = rows.remove(0);
        if indexes.terms[0] != 1 {
            return Err(mistake(lang, indexes.line, "first-index", &[]));
        }
    }
    if let [first, second, ..] = &rows[..] {
        let [first_has_colon, second_has_colon] = [first, second].map(|row| lines[row.line - 1].contains([':', '=']));
        if second_has_colon && !first_has_colon && first.name.len() > 3 && first.terms.len() < 2 {
            return Err(mistake(lang, first.line, "title", &[("name", &first.name)]));
        }
    }
    check_unambiguous(&rows, lang)?;
    if let Some(odd) = rows.iter().find(|row| !is_one_server(row, &rows)) {
        return Err(mistake(lang, odd.line, "no-server", &[("name", &odd.name)]));
    }
    Ok(rows)
}

/// A line without its comment, bullet, markup and arrows.
fn cleaned(line: &str) -> String {
    let mut line = line.replace(['\u{feff}', '\u{200b}', '*', '"', '\'', '•'], "").replace('：', ":").replace('│', "|");
    // The sign in `Server #1` starts no comment.
    if line.split_once('#').is_some_and(|(before, _)| NUMBERED.contains(&plain(before).as_str())) {
        line = line.replacen('#', " ", 1);
    }
    for comment in ["#", "//", "```"] {
        line.truncate(line.find(comment).unwrap_or(line.len()));
    }
    for arrow in ["-->", "->", "=>", "→", "⟶", "`"] {
        line = line.replace(arrow, " ");
    }
    let line = line.trim().trim_start_matches('|').trim_start();
    match line.split_once(char::is_whitespace) {
        Some((first, rest)) if is_bullet(first) => rest.trim_start().to_owned(),
        _ => line.to_owned(),
    }
}

fn is_bullet(word: &str) -> bool {
    ["-", "–", "+", ">"].contains(&word) || word.trim_start_matches('(').strip_suffix(['.', ')']).is_some_and(is_number)
}

/// Whether a line only frames a table or a list.
fn is_rule(line: &str) -> bool {
    let is_drawn = |letter: char| "-=+|: ".contains(letter) || ('─'..='╿').contains(&letter);
    ["[", "]", "{", "}"].contains(&line) || (line.len() > 2 && line.chars().all(is_drawn))
}

fn is_title(line: &str, later: &[String]) -> bool {
    let words: Vec<String> = tokens(line).map(plain).collect();
    let Some(first) = words.first().map(String::as_str) else { return false };
    let numbers = words.iter().filter(|word| is_number(word)).count();
    let has_log = line.split_once([':', '=']).is_some_and(|(_, terms)| tokens(terms).last().is_some_and(is_number));
    if has_log || numbers > 2 || tokens(line).any(is_blank) {
        return false;
    }
    let heads_table = numbers == 0 && HEADINGS.contains(&first) && later.first().is_some_and(|next| is_rule(next));
    let is_prose = words.iter().filter(|word| word.len() > 1 && word.chars().all(char::is_alphabetic)).count() > 2;
    TITLES.contains(&first)
        || heads_table
        || is_prose
        || matches!(words.concat().as_str(), "serverlog" | "serverlogs" | "nodelog")
}

/// The rows of a line. Semicolons and brackets separate rows, unless each part is a single term.
fn parts(line: &str) -> Vec<&str> {
    let mut parts: Vec<&str> = line.split_inclusive([';', ']']).collect();
    parts.retain(|part| part.contains('[') || tokens(part).next().is_some());
    let has_list = parts.iter().any(|part| tokens(split_name(part).1).count() > 1);
    let has_later_name = parts.iter().skip(1).any(|part| !split_name(part).0.is_empty());
    let starts_with_name =
        parts.first().is_some_and(|first| !first.contains([':', '=']) && tokens(split_name(first).1).count() == 0);
    if has_later_name || line.starts_with("[[") || (has_list && !starts_with_name) { parts } else { vec![line] }
}

/// A row's name, which may be empty, and the rest.
fn split_name(row: &str) -> (&str, &str) {
    if let Some(halves) = row.split_once([':', '=']) {
        return halves;
    }
    let row = row.trim_start_matches(is_separator);
    let Some(first) = tokens(row).next() else { return ("", row) };
    if is_blank(first) || !plain(first).starts_with(char::is_alphabetic) {
        return ("", row);
    }
    if let Some((name, terms)) = row.split_once(['|', '\t', '['])
        && tokens(name).count() <= 2
    {
        return (name, terms);
    }
    let rest = row[first.len()..].trim_start();
    let second = rest.split(is_separator).next().unwrap_or("");
    if NUMBERED.contains(&plain(first).as_str()) || plain(second) == "index" {
        return row.split_at(row.len() - rest.len() + second.len());
    }
    (first, rest)
}

fn read_terms(text: &str, line: usize, lang: Lang) -> Result<Vec<Term>, Mistake> {
    let text = text.trim_matches(|letter| is_separator(letter) || "()".contains(letter));
    let text = text.strip_suffix('.').unwrap_or(text);
    let mut written: Vec<&str> = tokens(text).collect();
    while written.last().is_some_and(|last| is_blank(last)) {
        written.pop();
    }
    let has_empty_cell = !text.is_empty() && text.split(['|', ',', ';']).any(|cell| cell.trim().is_empty());
    if has_empty_cell || text.contains("\t\t") || written.iter().any(|word| is_blank(word)) {
        return Err(mistake(lang, line, "gap", &[]));
    }
    let mut terms = Vec::new();
    for word in written {
        let Ok(term @ 1..=TERM_MAX) = word.trim_start_matches(['t', 'T']).parse::<Term>() else {
            let quoted: String = word.chars().take(24).collect();
            return Err(mistake(lang, line, "term", &[("word", &quoted), ("max", &TERM_MAX.to_string())]));
        };
        terms.push(term);
    }
    Ok(terms)
}

fn has_index_row(rows: &[Row]) -> bool {
    let [first, second, ..] = rows else { return false };
    let is_heading = HEADINGS.contains(&plain(&first.name).as_str()) || (first.name.is_empty() && !second.name.is_empty());
    is_heading && !first.terms.is_empty() && counts_up(&first.terms)
}

fn check_unambiguous(rows: &[Row], lang: Lang) -> Result<(), Mistake> {
    let Some(first) = rows.first() else { return Ok(()) };
    if let Some(odd) = rows.iter().find(|row| row.name.is_empty() != first.name.is_empty()) {
        return Err(mistake(lang, odd.line, "some-names", &[]));
    }
    let longest = rows.iter().map(|row| row.terms.len()).max().unwrap_or(0);
    let column: Vec<Term> = rows.iter().map(|row| row.terms.first().copied().unwrap_or(0)).collect();
    let may_number_entries = longest > 3 && first.terms.len() == longest && column[0] == 1 && counts_up(&first.terms);
    let may_number_servers = rows.len() > 2 && column[0] == 1 && counts_up(&column);
    if first.name.is_empty() && (may_number_entries || may_number_servers) {
        return Err(mistake(lang, first.line, "numbering", &[]));
    }
    if longest == 1
        && let Some(at) = column.iter().position(|term| *term > 110)
    {
        return Err(mistake(lang, rows[at].line, "no-spaces", &[("n", &column[at].to_string())]));
    }
    Ok(())
}

/// Whether a row is neither a group such as `S1-S3` nor a remark such as `currentTerm: 3`. Either would change the majority.
fn is_one_server(row: &Row, all: &[Row]) -> bool {
    let name = row.name.to_lowercase();
    let words: Vec<&str> = name.split(|letter: char| !letter.is_alphanumeric()).collect();
    let labels = words.iter().filter(|word| word.len() == 1 || word.contains(char::is_numeric)).count();
    let is_group = labels > 1 && !matches!(words[..], ["s" | "n", _]);
    if is_group || REMARKS.split(' ').any(|remark| words.contains(&remark)) {
        return false;
    }
    let numbered = all.iter().filter(|other| other.name.contains(char::is_numeric)).count();
    let is_leader = name == "l" || words.contains(&"leader");
    let stands_out = numbered > 1 && !name.contains(char::is_numeric) && !is_leader;
    !(stands_out && counts_up(&row.terms))
}

fn counts_up(numbers: &[Term]) -> bool {
    numbers.windows(2).all(|pair| pair[1] == pair[0] + 1)
}

fn tokens(text: &str) -> impl Iterator<Item = &str> {
    text.split(is_separator).filter(|token| !token.is_empty())
}

fn is_separator(letter: char) -> bool {
    letter.is_whitespace() || ",;|[]{}<>⟨⟩".contains(letter)
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_blank(word: &str) -> bool {
    BLANKS.contains(&word.trim_matches(['(', ')']).to_lowercase().as_str())
}
