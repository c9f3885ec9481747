//! A sentence that is not yet in any language.

/// A key of the catalog, without its prefix `pattern.`, and the values of its placeholders.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    pub(crate) key: &'static str,
    pub(crate) args: Vec<(&'static str, String)>,
}

impl Remark {
    pub(crate) fn new(key: &'static str, args: &[(&'static str, &str)]) -> Remark {
        Remark { key, args: args.iter().map(|(name, value)| (*name, clipped(value))).collect() }
    }
}

/// A user's text as part of one line: cut off after 200 characters, and without line breaks.
pub(super) fn clipped(text: &str) -> String {
    let mut letters = text.chars().map(|letter| if letter.is_control() { ' ' } else { letter });
    let mut line: String = letters.by_ref().take(200).collect();
    line.extend(letters.next().map(|_| '…'));
    line
}
