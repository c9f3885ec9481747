//! Reads a vector clock that is a list of pairs: Erlang's `[{a,2},{b,1}]`, Python's `[('a', 2)]`, JSON's `[["a",2]]` and
//! Clojure's `[[:a 2]]`.

const OPENING: [char; 3] = ['[', '(', '{'];
const CLOSING: [char; 3] = [']', ')', '}'];
/// The number of brackets in a line at which a list is looked for. It keeps reading linear.
const TRIES_MAX: usize = 8;

/// A host and its count. A keyword of Clojure keeps its colon.
pub(super) type Pair<'a> = (&'a str, u32);

/// The pairs of a text that is nothing but such a list.
pub(super) fn whole(text: &str) -> Option<Vec<Pair<'_>>> {
    let (pairs, rest) = leading(text.trim())?;
    if rest.is_empty() { Some(pairs) } else { None }
}

/// The first such list in a line. Lists with numbers for names do not count, because Go prints a log's entries as `[{1 7}]`.
pub(super) fn find(line: &str) -> Option<(std::ops::Range<usize>, Vec<Pair<'_>>)> {
    for (start, _) in line.match_indices(['[', '(']).take(TRIES_MAX) {
        if let Some((pairs, rest)) = leading(&line[start..])
            && pairs.iter().all(|(host, _)| host.contains(char::is_alphabetic))
        {
            return Some((start..line.len() - rest.len(), pairs));
        }
    }
    None
}

/// Reads the list that begins a text, and returns the text after it. `None` unless it has at least one pair.
fn leading(text: &str) -> Option<(Vec<Pair<'_>>, &str)> {
    let mut rest = text.strip_prefix(['[', '('])?.trim_start();
    let mut pairs = Vec::new();
    loop {
        let (host, after_host) = name(rest.strip_prefix(OPENING)?.trim_start())?;
        let digits = after_host.trim_start_matches(is_gap);
        let after_count = digits.trim_start_matches(|sign: char| sign.is_ascii_digit());
        let count = digits[..digits.len() - after_count.len()].parse().ok().filter(|count| *count < u32::MAX)?;
        pairs.push((host, count));
        rest = after_count.trim_start().strip_prefix(CLOSING)?.trim_start_matches(is_gap);
        if let Some(after_list) = rest.strip_prefix([']', ')']) {
            return Some((pairs, after_list));
        }
    }
}

/// Reads the name that begins a text, without its quotes, and returns the text after it. `None` for an empty name.
fn name(text: &str) -> Option<(&str, &str)> {
    let quotes = [("<<\"", "\">>"), ("\\\"", "\\\""), ("\"", "\""), ("'", "'")];
    let (name, rest) = match quotes.into_iter().find(|(opening, _)| text.starts_with(opening)) {
        Some((opening, closing)) => text[opening.len()..].split_once(closing)?,
        None => text.split_at(text.find(|sign| is_gap(sign) || OPENING.contains(&sign) || CLOSING.contains(&sign))?),
    };
    if name.trim().is_empty() { None } else { Some((name, rest)) }
}

fn is_gap(sign: char) -> bool {
    sign == ',' || sign.is_whitespace()
}
