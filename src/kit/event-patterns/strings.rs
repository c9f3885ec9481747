//! Tests for strings: wildcards, and comparisons that ignore case.

use super::{Cause, STARS_MAX};

/// A test that accepts only strings.
#[derive(Clone, Debug)]
pub(super) enum StringTest {
    Equals(String),
    Prefix(String),
    Suffix(String),
    EqualsIgnoreCase(Caseless),
    PrefixIgnoreCase(Caseless),
    SuffixIgnoreCase(Caseless),
    /// The texts before the first star, between the stars, and after the last star.
    Wildcard(String, Vec<String>, String),
}

impl StringTest {
    pub(super) fn wildcard(text: &str) -> Result<StringTest, Cause> {
        let (mut parts, mut last) = (Vec::new(), String::new());
        let mut letters = text.chars();
        while let Some(letter) = letters.next() {
            match letter {
                '*' if last.is_empty() && !parts.is_empty() => return Err(Cause::WildcardDoubleStar),
                '*' => parts.push(std::mem::take(&mut last)),
                '\\' => last.push(letters.next().filter(|next| matches!(next, '*' | '\\')).ok_or(Cause::WildcardEscape)?),
                letter => last.push(letter),
            }
        }
        match parts.len() {
            0 => Ok(StringTest::Equals(last)),
            1..=STARS_MAX => Ok(StringTest::Wildcard(parts.remove(0), parts, last)),
            _ => Err(Cause::WildcardTooComplex),
        }
    }

    /// The operand of any test but a wildcard.
    pub(super) fn literal(&self) -> Option<String> {
        match self {
            StringTest::Equals(own) | StringTest::Prefix(own) | StringTest::Suffix(own) => Some(own.clone()),
            StringTest::EqualsIgnoreCase(own) | StringTest::PrefixIgnoreCase(own) | StringTest::SuffixIgnoreCase(own) => {
                Some(own.0.iter().map(|forms| forms[0]).collect())
            }
            StringTest::Wildcard(..) => None,
        }
    }

    /// The same test with `fold` applied to its case-sensitive texts, except those that would vanish.
    pub(super) fn folded(&self, fold: fn(&str) -> String) -> StringTest {
        let fold = |own: &String| Some(fold(own)).filter(|text| !text.is_empty()).unwrap_or_else(|| own.clone());
        match self {
            StringTest::Equals(own) => StringTest::Equals(fold(own)),
            StringTest::Prefix(own) => StringTest::Prefix(fold(own)),
            StringTest::Suffix(own) => StringTest::Suffix(fold(own)),
            StringTest::Wildcard(first, middle, last) => {
                StringTest::Wildcard(fold(first), middle.iter().map(fold).collect(), fold(last))
            }
            caseless => caseless.clone(),
        }
    }

    pub(super) fn accepts(&self, text: &str) -> bool {
        match self {
            StringTest::Equals(own) => text == own,
            StringTest::Prefix(own) => text.starts_with(own),
            StringTest::Suffix(own) => text.ends_with(own),
            StringTest::EqualsIgnoreCase(own) => {
                let mut letters = text.chars();
                take_all(own.0.iter(), &mut letters) && letters.next().is_none()
            }
            StringTest::PrefixIgnoreCase(own) => take_all(own.0.iter(), text.chars()),
            StringTest::SuffixIgnoreCase(own) => take_all(own.0.iter().rev(), text.chars().rev()),
            StringTest::Wildcard(first, middle, last) => {
                // The leftmost occurrence of a part leaves the most room for the others, so nothing is tried twice.
                let rest = text.strip_prefix(first).and_then(|rest| rest.strip_suffix(last));
                rest.and_then(|rest| middle.iter().try_fold(rest, |rest, part| after(rest, part))).is_some()
            }
        }
    }
}

/// The text after the first occurrence of `part`. The quick checks save the setup of a search, which dominates for short texts.
fn after<'t>(text: &'t str, part: &str) -> Option<&'t str> {
    let may_occur = text.len() >= part.len() && text.as_bytes().contains(part.as_bytes().last()?);
    if may_occur { Some(text.split_once(part)?.1) } else { None }
}

/// A text in which each letter stands for itself, its lower case and its upper case. One letter never stands for two, as ß does for SS.
#[derive(Clone, Debug)]
pub(super) struct Caseless(Vec<[char; 3]>);

impl Caseless {
    pub(super) fn new(text: &str) -> Caseless {
        fn single(mut letters: impl Iterator<Item = char>) -> Option<char> {
            letters.next().filter(|_| letters.next().is_none())
        }
        let forms = |letter: char| match letter {
            'Σ' | 'σ' | 'ς' => ['Σ', 'σ', 'ς'],
            'ß' | 'ẞ' => ['ß', 'ẞ', 'ß'],
            _ => [letter, single(letter.to_lowercase()).unwrap_or(letter), single(letter.to_uppercase()).unwrap_or(letter)],
        };
        Caseless(text.chars().map(forms).collect())
    }
}

/// Whether the next letters are, one by one, among these forms.
fn take_all<'a>(mut forms: impl Iterator<Item = &'a [char; 3]>, mut letters: impl Iterator<Item = char>) -> bool {
    forms.all(|forms| letters.next().is_some_and(|letter| forms.contains(&letter)))
}
