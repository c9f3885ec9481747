//! The markup of explanations: a blank line starts a paragraph, and `[text](2)` has the picture's second hue.

use serde::Serialize;

/// A part of a paragraph in one color.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct Phrase {
    pub(crate) text: String,
    /// One of the picture's four hues, from 1; `None` for ink.
    pub(crate) hue: Option<u8>,
}

pub(crate) fn paragraphs(text: &str) -> Vec<Vec<Phrase>> {
    let lines: Vec<&str> = text.lines().map(str::trim).collect();
    lines.split(|line| line.is_empty()).filter(|lines| !lines.is_empty()).map(|lines| phrases(&lines.join(" "))).collect()
}

/// The text without its hues, and with its line breaks.
pub fn plain(text: &str) -> String {
    phrases(text).into_iter().map(|phrase| phrase.text).collect()
}

fn phrases(text: &str) -> Vec<Phrase> {
    let ink = |text: &str| Phrase { text: text.to_owned(), hue: None };
    let (mut found, mut done) = (Vec::new(), 0);
    for (close, _) in text.match_indices("](") {
        let [digit @ b'1'..=b'4', b')', ..] = text.as_bytes()[close + 2..] else { continue };
        let Some((before, inside)) = text[done..close].rsplit_once('[') else { continue };
        found.extend([ink(before), Phrase { text: inside.to_owned(), hue: Some(digit - b'0') }]);
        done = close + "](1)".len();
    }
    found.push(ink(&text[done..]));
    found.retain(|phrase| !phrase.text.is_empty());
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn blank_lines_separate_paragraphs_and_brackets_give_hues() {
        let found = paragraphs("[Client 1](1) waits\n  for [a] [token](4).\n \n\nDone.\n");
        let found: Vec<Vec<_>> = found.iter().map(|all| all.iter().map(|phrase| (&*phrase.text, phrase.hue)).collect()).collect();
        assert_eq!(
            found,
            [vec![("Client 1", Some(1)), (" waits for [a] ", None), ("token", Some(4)), (".", None)], vec![("Done.", None)]]
        );
    }

    #[test]
    fn other_brackets_stay_text() {
        for text in ["[1, 2](5)", "x](1)", "[a](", "[a](12)", "<b>[ä](é)</b>"] {
            assert_eq!(plain(text), text);
        }
    }
}
