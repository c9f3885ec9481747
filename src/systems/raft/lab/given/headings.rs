//! Tells servers from titles, table headers, rows of indexes and remarks. A row too many or too few would change the majority.

use super::rows::{Row, is_blank, is_number, is_rule, refusal, tokens};
use super::terms::{self, counts_up};
use netsplit_base::names::plain;
use netsplit_toolkit::given::{Mistake, NameStyle, is_among};
use netsplit_words::Lang;

/// The first words of a title.
const TITLES: &str =
    "logs raft given figure fig question exercise problem quiz abbildung aufgabe frage servers example cluster beispiel";
/// The first words of other headings.
const STAGES: &str = "time step stage state phase round case before after task answer note points majority quorum \
    zeit zeitpunkt schritt zustand runde fall vorher nachher lösung hinweis punkte mehrheit";
/// The words above the column of names.
const NAME_HEADS: &str = "server servers node nodes name id peer replica knoten";
/// The words before or after a row of indexes.
const INDEX_HEADS: &str = "index indexes indices indizes log logindex logentry idx i entry e slot pos position offset nr eintrag";
/// The words above a column that holds whole logs.
const LOG_HEADS: &str = "log logs entries terms einträge logeinträge protokoll";
/// Parts of a heading that say that the numbers below it are no logs.
const SUMMARIES: &str = "lastterm lastindex lastlog lastentry termindex indexterm termandindex length numberofentries \
    currentterm commitindex votedfor matchindex nextindex letzterterm letzterindex länge";
/// The words that describe a server's state, which the run would ignore.
const STATES: &str = "term terms currentterm commit committed commitindex index votedfor followers";
/// The words for a server that cannot vote.
const FAULTS: &str = "crashed crashes down dead failed offline partitioned isolated stopped paused unreachable disconnected \
    abgestürzt ausgefallen gestoppt unerreichbar";
/// The words that, beside `term`, name a second number.
const SECOND_NUMBERS: &str = "index size length position count value command größe länge wert befehl";
/// The words in the name of a server that may be unlike all others.
const ROLES: &str = "l leader candidate follower kandidat";

pub(super) fn is_title(line: &str) -> bool {
    let words: Vec<String> = tokens(line).map(plain).collect();
    let Some(first) = words.first() else { return false };
    let numbers = words.iter().filter(|word| is_number(word)).count();
    let has_log = line.split_once([':', '=']).is_some_and(|(_, terms)| tokens(terms).last().is_some_and(is_number));
    let ends_in_terms = words.len() > 3 && tokens(line).skip(words.len() - 2).all(|word| is_number(word) && word.len() < 3);
    if has_log || ends_in_terms || numbers > 2 || tokens(line).any(is_blank) {
        return false;
    }
    let is_prose = words.iter().filter(|word| word.len() > 1 && word.chars().all(char::is_alphabetic)).count() > 2;
    let is_question = line.ends_with('?') && numbers == 0 && words.len() > 2;
    is_among(TITLES, first) || is_prose || is_question || is_among("serverlog serverlogs nodelog", &words.concat())
}

/// Refuses a title that changes the meaning of the rows, or that says something about a server.
pub(super) fn check_titles(titles: &[Row], rows: &[Row], lang: Lang) -> Result<(), Mistake> {
    for title in titles {
        if names_columns(&title.text, rows) || has_word_per_column(&title.text, rows) {
            return Err(refusal(lang, title.line, "column", &title.text));
        }
        if rows.iter().any(|row| describes_server(title, row)) {
            return Err(refusal(lang, title.line, "remark", &title.text));
        }
    }
    Ok(())
}

/// Whether a title says that the numbers are something else than one term for each entry.
fn names_columns(title: &str, rows: &[Row]) -> bool {
    let sizes: Vec<usize> = rows.iter().map(|row| words(&row.log).count()).collect();
    let is_table = sizes.iter().all(|size| *size == sizes[0] && *size <= 4);
    let names_term = words(title).any(|word| is_among("term terms epoch", word));
    let second = words(title).find(|word| names_term && is_among(SECOND_NUMBERS, word));
    if rows.iter().any(|row| terms::has_pairs(&row.log)) {
        return second.is_some_and(|word| !is_among(INDEX_HEADS, word));
    }
    let states_number = words(title).last().is_some_and(is_number);
    (is_summary(title) && (is_table || states_number)) || (second.is_some() && is_table && sizes.first() == Some(&2))
}

/// Whether a title is like `Node Epoch Offset`, above rows of a name and two numbers.
fn has_word_per_column(title: &str, rows: &[Row]) -> bool {
    let columns = words(title).count().saturating_sub(1);
    let is_table = !rows.is_empty() && rows.iter().all(|row| words(&row.log).count() == columns);
    let is_one_log = columns == 1 && words(title).any(|word| is_among(LOG_HEADS, word));
    is_table && is_among(NAME_HEADS, first_word(title)) && !is_one_log
}

/// Whether a title is a row like this one, or says something about such a server.
fn describes_server(title: &Row, row: &Row) -> bool {
    let style = style_of(&row.name);
    let is_numbered = |word: &str| word.starts_with(char::is_alphabetic) && word.contains(char::is_numeric);
    let is_name = |word: &str| word == row.name || (is_numbered(word) && style_of(word) == style);
    let words: Vec<&str> = words(&title.text).collect();
    let has_name = words.iter().any(|word| is_name(word)) || words.windows(2).any(|pair| is_name(&pair.join(" ")));
    let has_fault = has_name && words.iter().any(|word| is_among(FAULTS, word));
    let is_lettered = title.has_colon() && style == NameStyle::Letter && NameStyle::of(&title.name) == style;
    let has_terms = title.has_colon() && tokens(&title.log).take(2).filter(|word| is_number(word)).count() == 2;
    let begins_with_name = match words[..] {
        [first, second, ..] if row.name.contains(' ') => first == first_word(&row.name) && second.chars().count() == 1,
        [first, second, ..] => is_among("has is hat ist", second) && style_of(first) == style,
        _ => false,
    };
    has_fault || begins_with_name || is_lettered || has_terms || (!row.name.is_empty() && is_name(&title.name))
}

/// If a line is the header of a table, its cells after the one above the names.
pub(super) fn columns<'a>(line: &'a str, later: &[String]) -> Option<Vec<&'a str>> {
    let mut cells = cells_of(line);
    if cells.len() == 1 && words(line).all(|word| is_among(STATES, word) || is_head(word)) {
        cells = line.split_whitespace().collect();
    }
    let (first, columns) = cells.split_first()?;
    let has_words = columns.iter().flat_map(|cell| words(cell)).any(|word| word.len() > 1 && !is_number(word));
    if !has_words || line.contains([':', '=']) {
        return None;
    }
    let next = later.iter().find(|next| !next.is_empty())?;
    let is_above_table = cells_of(next).len() > 1 && (is_rule(next) || !next.contains([':', '=']));
    let is_header = is_heading(first) || (columns.len() > 1 && is_above_table && is_title(line));
    is_header.then(|| columns.to_vec())
}

/// Accepts one column of whole logs, or a column for each index.
pub(super) fn check_columns(columns: &[&str], line: usize, lang: Lang) -> Result<(), Mistake> {
    for (index, column) in (1..).zip(columns) {
        let is_expected = is_entry_column(column, index) || (index == 1 && is_log_column(column));
        if !is_expected {
            return Err(refusal(lang, line, "column", column));
        }
    }
    Ok(())
}

/// `2`, `idx2` or `Term at index 2`.
fn is_entry_column(column: &str, index: usize) -> bool {
    let Some(label) = column.strip_suffix(&index.to_string()) else { return false };
    words(label).last().is_none_or(|word| is_among(INDEX_HEADS, word))
}

fn is_log_column(column: &str) -> bool {
    let label = plain(column);
    let names_log = words(column).any(|word| is_among(LOG_HEADS, word)) || (label.contains("term") && label.contains("entry"));
    names_log && !is_summary(column) && !label.ends_with("logindex")
}

/// Turns `1 2 3 <- index` into `index: 1 2 3`. Any other line stays as it is.
pub(super) fn with_label_first(line: &str) -> String {
    let end = line.rfind(|letter: char| letter.is_ascii_digit()).map_or(0, |at| at + 1);
    let (numbers, label) = line.split_at(end);
    if end > 0 && tokens(numbers).all(is_number) && is_heading(label) { format!("index: {numbers}") } else { line.to_owned() }
}

/// Removes the first row if it only numbers the entries.
pub(super) fn remove_indexes(rows: &mut Vec<Row>, lang: Lang) -> Result<(), Mistake> {
    let [first, second, ..] = &rows[..] else { return Ok(()) };
    let is_counter = first.name == "i" && !second.name.starts_with(char::is_lowercase);
    let is_labeled = is_counter || (is_heading(&first.name) && plain(&first.name) != "log");
    let is_above_names = first.name.is_empty() && !second.name.is_empty();
    if !is_labeled && !is_above_names {
        return Ok(());
    }
    let indexes = terms::of_row(first, lang)?;
    if indexes.is_empty() || !counts_up(&indexes) {
        return Ok(());
    }
    if indexes[0] != 1 {
        return Err(refusal(lang, first.line, "first-index", &first.text));
    }
    rows.remove(0);
    Ok(())
}

/// Refuses a row that is not clearly one server.
pub(super) fn check_servers(rows: &[Row], lang: Lang) -> Result<(), Mistake> {
    let [first, others @ ..] = rows else { return Ok(()) };
    if others.first().is_some_and(|second| may_be_title(first, second)) {
        return Err(refusal(lang, first.line, "title", &first.text));
    }
    if let Some(odd) = others.iter().find(|row| row.name.is_empty() != first.name.is_empty()) {
        let is_first_alone = others.len() > 1 && others.iter().all(|row| row.name.is_empty() == odd.name.is_empty());
        let odd = if is_first_alone { first } else { odd };
        return Err(refusal(lang, odd.line, "some-names", &odd.text));
    }
    for (at, row) in rows.iter().enumerate() {
        let others: Vec<&Row> = rows[..at].iter().chain(&rows[at + 1..]).collect();
        if is_group_or_state(row) || is_label(row, &others) || is_equation(row, &others) || is_unlike(row, &others) {
            return Err(refusal(lang, row.line, "no-server", &row.name));
        }
    }
    Ok(())
}

/// Whether the first row is like `Sheet 3`, `Initially:` or, above capital letters, `(d)`.
fn may_be_title(first: &Row, second: &Row) -> bool {
    if second.has_colon() && !first.has_colon() && first.name.len() > 3 && first.terms.len() < 2 {
        return true;
    }
    let stands_out = match NameStyle::of(&first.name) {
        NameStyle::Word => first_word(&first.name) != first_word(&second.name),
        NameStyle::Letter => first.name.starts_with(char::is_lowercase) != second.name.starts_with(char::is_lowercase),
        NameStyle::Numbered(_) => false,
    };
    stands_out && first.log.trim().is_empty()
}

/// Whether a row is like `S1-S3: 1 1` or `currentTerm: 3`.
fn is_group_or_state(row: &Row) -> bool {
    let words: Vec<&str> = words(&row.name).collect();
    let labels = words.iter().filter(|word| word.len() == 1 || word.contains(char::is_numeric)).count();
    let is_group = labels > 1 && !matches!(words[..], ["s" | "S" | "n" | "N", _]);
    is_group || is_summary(&row.name) || words.iter().any(|word| is_among(STATES, word) || is_among(FAULTS, word))
}

/// Whether a row is like `Figure 8:` or `Slot: 1 2`. Several logs may share such a word, as those of `Raft 1` and `Raft 2` do.
fn is_label(row: &Row, others: &[&Row]) -> bool {
    let word = first_word(&row.name);
    let is_shared = !row.terms.is_empty() && others.iter().any(|other| first_word(&other.name) == word);
    let is_title = (is_among(TITLES, word) || is_among(STAGES, word)) && !is_shared;
    is_title || is_heading(&row.name)
}

/// Whether a row is like `N = 3` among rows without such a sign.
fn is_equation(row: &Row, others: &[&Row]) -> bool {
    let has_sign = |row: &Row| row.text.contains('=');
    has_sign(row) && row.terms.len() == 1 && others.len() > 1 && !others.iter().any(|other| has_sign(other))
}

/// Whether a row's name is in a style of its own, and its numbers do not make up for that.
fn is_unlike(row: &Row, others: &[&Row]) -> bool {
    let style = style_of(&row.name);
    let [other, rest @ ..] = others else { return false };
    if others.iter().any(|other| style_of(&other.name) == style) {
        return false;
    }
    if words(&row.name).any(|word| is_among(ROLES, word)) {
        // Beside S1, `Leader: 1` may name that server.
        return style == NameStyle::Word && row.terms.len() < 2 && style_of(&other.name) == NameStyle::Numbered("s".to_owned());
    }
    if row.log.trim().is_empty() {
        return true;
    }
    if rest.is_empty() || rest.iter().any(|row| style_of(&row.name) != style_of(&other.name)) {
        return false;
    }
    match style {
        NameStyle::Word => true,
        NameStyle::Letter => counts_up(&row.terms),
        NameStyle::Numbered(_) => row.terms.len() == 1,
    }
}

/// `2`, `S2` and `Server 2` have one style, and so have `A` and `A Tokyo`.
fn style_of(name: &str) -> NameStyle {
    match NameStyle::of(name) {
        NameStyle::Numbered(stem) if stem.is_empty() || stem == "server" => NameStyle::Numbered("s".to_owned()),
        NameStyle::Word => NameStyle::of(first_word(name)),
        style => style,
    }
}

fn is_summary(text: &str) -> bool {
    let text = plain(text);
    SUMMARIES.split(' ').any(|part| text.contains(part))
}

/// Whether a text has only words such as `Server` and `log index`.
pub(super) fn is_heading(text: &str) -> bool {
    words(text).next().is_some() && words(text).all(is_head) && plain(text).len() > 1
}

fn is_head(word: &str) -> bool {
    is_among(NAME_HEADS, word) || is_among(INDEX_HEADS, word)
}

fn cells_of(line: &str) -> Vec<&str> {
    let separator = ["|", "\t", ";", ",", "  "].into_iter().find(|separator| line.contains(separator)).unwrap_or("|");
    line.split(separator).map(str::trim).filter(|cell| !cell.is_empty()).collect()
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// The letters with which a name begins.
fn first_word(name: &str) -> &str {
    name.split(|letter: char| !letter.is_alphabetic()).next().unwrap_or(name)
}
