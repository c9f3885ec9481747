//! Fits texts into a width, by breaking or shortening them.

use super::scene::Text;

/// Breaks a text at spaces. The last of `most` lines takes all the remaining words.
pub(crate) fn wrap(text: &str, size: f64, width: f64, most: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split(' ') {
        let is_last = lines.len() >= most;
        match lines.last_mut() {
            Some(line) if is_last || Text::width_of(&format!("{line} {word}"), size) <= width => line.extend([" ", word]),
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

/// The text, or else its longest beginning that fits with an ellipsis. The result is empty if no letter fits.
pub(crate) fn shortened(text: &str, size: f64, width: f64) -> String {
    // No letter is narrower than a quarter of the size, so a long text costs no more than a short one.
    let ends = Vec::from_iter(text.char_indices().skip(1).take((4.0 * width / size) as usize));
    let shorter = ends.into_iter().rev().map(|(end, _)| format!("{}…", text[..end].trim_end()));
    std::iter::once(text.to_owned()).chain(shorter).find(|line| Text::width_of(line, size) <= width).unwrap_or_default()
}

/// At most `most` printable characters. Both ends stay, because appends differ at the end.
pub(crate) fn abridged(text: &str, most: usize) -> String {
    let mut characters: Vec<char> = text.chars().map(|each| if each.is_control() { ' ' } else { each }).collect();
    if characters.len() > most {
        characters.splice(most / 2..characters.len() - most.saturating_sub(1) / 2, ['…']);
    }
    characters.into_iter().collect()
}

/// Like [`shortened`], with the ellipsis in the middle.
pub(crate) fn abridged_within(text: &str, size: f64, width: f64) -> String {
    let mut versions = (1..=text.chars().count()).rev().map(|most| abridged(text, most));
    versions.find(|version| Text::width_of(version, size) <= width + 0.5).unwrap_or_default()
}
