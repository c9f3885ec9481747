//! Puts texts of other programs into the lab's sentences.

use netsplit_words::Lang;
use netsplit_words::render::{Arg, fill_counts};
use std::borrow::Cow;

/// Longest text of an event in a sentence, characters.
const TEXT_MAX: usize = 40;

/// A text shortened to fit into a sentence.
pub(crate) fn shortened(text: &str) -> String {
    let mut short: String = text.chars().take(TEXT_MAX).map(|letter| if letter.is_control() { ' ' } else { letter }).collect();
    if text.chars().nth(TEXT_MAX).is_some() {
        short.push('\u{2026}');
    }
    short
}

/// Wraps a text with right-to-left letters in a Unicode isolate, so that it cannot reorder the words and numbers around it.
pub fn isolated(text: &str) -> Cow<'_, str> {
    let right_to_left = [0x590..=0x8ff, 0xfb1d..=0xfdff, 0xfe70..=0xfefc, 0x10800..=0x10fff, 0x1e800..=0x1efff];
    if !text.chars().any(|letter| right_to_left.iter().any(|block| block.contains(&u32::from(letter)))) {
        return text.into();
    }
    // Shortening may have cut off the end of an inner isolate.
    let open = text.matches('\u{2068}').count().saturating_sub(text.matches('\u{2069}').count());
    format!("\u{2068}{text}{}", "\u{2069}".repeat(open + 1)).into()
}

/// Fills a template with the count `{n}` and with texts from an imported trace. Right-to-left texts are isolated, so that they
/// cannot reorder the sentence around them.
pub(crate) fn with_foreign_names(language: Lang, template: &str, count: Option<u64>, texts: &[(&str, &str)]) -> String {
    let mut args = Vec::new();
    // The count comes first, so it takes precedence over a text of the same name.
    if let Some(count) = count {
        args.push(("n", Arg::Number(count)));
    }
    for &(name, text) in texts {
        args.push((name, Arg::from(&*isolated(text))));
    }
    fill_counts(language, template, &args)
}
