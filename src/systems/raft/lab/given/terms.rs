//! Reads the terms of each row: a list such as `1 1 2`, or pairs of a term and an index.

use super::logs::TERM_MAX;
use super::rows::{Row, is_blank, is_punctuation, refusal, tokens, words_of};
use crate::core::Term;
use netsplit_drawing::text::joined;
use netsplit_toolkit::given::Mistake;
use netsplit_words::Lang;

pub(super) fn read(rows: &mut [Row], lang: Lang) -> Result<(), Mistake> {
    if rows.iter().any(|row| has_pairs(&row.log)) {
        remove_indexes_of_pairs(rows, lang)?;
    }
    for row in rows.iter_mut() {
        row.terms = of_row(row, lang)?;
    }
    check_unambiguous(rows, lang)
}

pub(super) fn of_row(row: &Row, lang: Lang) -> Result<Vec<Term>, Mistake> {
    let text = row.log.trim_matches(is_punctuation);
    let text = text.strip_suffix('.').unwrap_or(text);
    let mut terms = Vec::new();
    for word in tokens(text).filter(|word| !is_blank(word)) {
        let Ok(term @ 1..=TERM_MAX) = word.trim_start_matches(['t', 'T']).parse::<Term>() else {
            return Err(refusal(lang, row.line, "term", word));
        };
        terms.push(term);
    }
    let whole = row.text.trim_matches(is_punctuation);
    let has_empty_cell = !terms.is_empty() && whole.split(['|', ',', ';']).any(|cell| cell.trim().is_empty());
    if has_empty_cell || text.contains("\t\t") || tokens(text).take(terms.len()).any(is_blank) {
        return Err(refusal(lang, row.line, "gap", whole));
    }
    match extra_cell(&row.log) {
        Some(cell) => Err(refusal(lang, row.line, "cell", cell)),
        None => Ok(terms),
    }
}

/// The first number of a log that could also be terms without spaces: `112`, or `12` if it is the whole log.
pub(super) fn like_several(log: &[Term]) -> Option<Term> {
    let least = if log.len() == 1 { 11 } else { 111 };
    log.iter().copied().find(|term| *term >= least && term.to_string().as_bytes().is_sorted())
}

pub(super) fn counts_up(numbers: &[Term]) -> bool {
    numbers.windows(2).all(|pair| pair[1] == pair[0] + 1)
}

/// A cell beside the one that holds a whole log, such as the last one of `| 1 1 2 | 2`.
fn extra_cell(log: &str) -> Option<&str> {
    let is_csv = log.starts_with(',');
    let cells = log.split(|letter| "|\t;[]".contains(letter) || (is_csv && letter == ','));
    let mut cells: Vec<&str> = cells.filter(|cell| !words_of(cell).all(is_blank)).collect();
    cells.remove(cells.iter().position(|cell| words_of(cell).count() > 1)?);
    cells.first().map(|cell| cell.trim_matches(is_punctuation))
}

/// The words in each pair of brackets.
fn groups(log: &str) -> Vec<Vec<&str>> {
    let groups = log.split([')', ']', '}', '>', '⟩']).filter(|group| !words_of(group).all(is_blank));
    groups.map(|group| words_of(group).collect()).collect()
}

pub(super) fn has_pairs(log: &str) -> bool {
    let opens = log.trim_start_matches([' ', '\t', '|', ',']).starts_with(['(', '[', '{', '<', '⟨']);
    opens && matches!(&groups(log)[..], [first, second, ..] if first.len() == 2 && second.len() == 2)
}

/// Leaves only the term of each pair. The index is the side that counts 1, 2, 3 in every row. If both do, they are equal.
fn remove_indexes_of_pairs(rows: &mut [Row], lang: Lang) -> Result<(), Mistake> {
    let mut index_sides = vec![0, 1];
    for row in rows.iter() {
        let pairs = groups(&row.log);
        index_sides.retain(|side| (1..).zip(&pairs).all(|(index, pair)| pair.len() == 2 && pair[*side].parse() == Ok(index)));
        if index_sides.is_empty() {
            return Err(refusal(lang, row.line, "pairs", &row.log));
        }
    }
    let term_side = 1 - index_sides[0];
    for row in rows {
        row.log = joined(groups(&row.log).iter().map(|pair| pair[term_side]), " ");
    }
    Ok(())
}

fn check_unambiguous(rows: &[Row], lang: Lang) -> Result<(), Mistake> {
    let Some(first) = rows.iter().find(|row| !row.terms.is_empty()) else { return Ok(()) };
    let is_tuple = |row: &Row| row.terms.len() == 2 && row.log.contains(['(', '<', '⟨']);
    if rows.iter().all(|row| row.terms.is_empty() || is_tuple(row)) {
        return Err(refusal(lang, first.line, "summary", &first.log));
    }
    let longest = rows.iter().map(|row| row.terms.len()).max().unwrap_or(0);
    let column: Vec<Term> = rows.iter().map(|row| row.terms.first().copied().unwrap_or(0)).collect();
    let may_number_entries = longest > 3 && first.terms.len() == longest && counts_up(&first.terms);
    let may_number_servers = rows.len() > 2 && counts_up(&column);
    if first.name.is_empty() && column[0] == 1 && (may_number_entries || may_number_servers) {
        return Err(refusal(lang, first.line, "numbering", &first.text));
    }
    let has_single_digits = rows.iter().any(|row| row.terms.iter().any(|term| *term < 10));
    for row in rows.iter().filter(|row| !row.log.contains('[')) {
        if let Some(term) = like_several(&row.terms)
            && (has_single_digits || (longest == 1 && term > 110))
        {
            return Err(refusal(lang, row.line, "no-spaces", &term.to_string()));
        }
    }
    Ok(())
}
