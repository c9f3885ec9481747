//! Fits texts into a width, by breaking or shortening them.

use super::scene::Text;
use netsplit_contract::keys;

/// The nouns that form a name with the number after them, in all languages.
const NUMBERED: [&str; 9] = ["client", "node", "term", "ballot", "view", "slot", "block", "commit", "token"];

/// The texts that are not empty, as one.
pub fn joined<T: AsRef<str>>(texts: impl IntoIterator<Item = T>, separator: &str) -> String {
    let texts = texts.into_iter().filter(|text| !text.as_ref().is_empty());
    texts.fold(String::new(), |all, text| [all.as_str(), if all.is_empty() { "" } else { separator }, text.as_ref()].concat())
}

/// The words of a text. Those of `client 1`, `x = 2` and `3 ms` stay together.
pub fn phrases(text: &str) -> Vec<String> {
    let belong_together = |left: &&str, right: &&str| {
        let is_name = right.starts_with(char::is_numeric) && NUMBERED.iter().any(|noun| noun.eq_ignore_ascii_case(left));
        let is_unit = matches!(right.trim_end_matches([',', '.', ':', ')']), "s" | "ms" | "%");
        is_name || is_unit || *left == "=" || *right == "="
    };
    Vec::from_iter(text.split(' ')).chunk_by(belong_together).map(|words| words.join(" ")).collect()
}

/// Breaks a text between phrases. The last of `most` lines takes all the remaining words.
pub fn wrap(text: &str, size: f64, width: f64, most: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in phrases(text) {
        let is_last = lines.len() >= most;
        match lines.last_mut() {
            Some(line) if is_last || Text::width_of(&format!("{line} {word}"), size) <= width => line.extend([" ", &word]),
            _ => lines.push(word),
        }
    }
    lines
}

/// The text, or else its longest beginning that fits with an ellipsis. The result is empty if no letter fits.
/// A command keeps its value if it can.
pub fn shortened(text: &str, size: f64, width: f64) -> String {
    if let Some(command) = with_short_key(text, size, width) {
        return command;
    }
    // No letter is narrower than a quarter of the size, so a long text costs no more than a short one.
    let ends = Vec::from_iter(text.char_indices().skip(1).take((4.0 * width / size) as usize));
    let shorter = ends.into_iter().rev().map(|(end, _)| format!("{}…", text[..end].trim_end()));
    std::iter::once(text.to_owned()).chain(shorter).find(|line| Text::width_of(line, size) <= width).unwrap_or_default()
}

/// A command such as `balance=70` that is too wide, with as much of its key as fits: `bal…=70`. `None` for any other text.
pub(crate) fn with_short_key(text: &str, size: f64, width: f64) -> Option<String> {
    let sign = text.find(['=', '+', '?']).or_else(|| text.split_once('>')?.0.rfind(':'))?;
    let key = text[..sign].trim_end();
    if !keys::is_well_formed(key) || Text::width_of(text, size) <= width {
        return None;
    }
    let rest = &text[key.len()..];
    let ends = (1..key.len()).rev().filter(|end| key.is_char_boundary(*end));
    ends.map(|end| format!("{}…{rest}", &key[..end])).find(|line| Text::width_of(line, size) <= width)
}

/// At most `most` printable characters. Both ends stay, because appends differ at the end.
pub fn abridged(text: &str, most: usize) -> String {
    let mut characters: Vec<char> = text.chars().map(|each| if each.is_control() { ' ' } else { each }).collect();
    if characters.len() > most {
        characters.splice(most / 2..characters.len() - most.saturating_sub(1) / 2, ['…']);
    }
    characters.into_iter().collect()
}

/// Like [`shortened`], with the ellipsis in the middle.
pub fn abridged_within(text: &str, size: f64, width: f64) -> String {
    let mut versions = (1..=text.chars().count()).rev().map(|most| abridged(text, most));
    versions.find(|version| Text::width_of(version, size) <= width + 0.5).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_line_ends_within_a_name_an_assignment_or_a_duration() {
        assert_eq!(wrap("Client 1 wrote x = 2 in 3 ms.", 12.0, 1.0, 9), ["Client 1", "wrote", "x = 2", "in", "3 ms."]);
    }
}
