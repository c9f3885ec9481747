//! The names that a system gives its nodes, in other languages.
//!
//! Such a name is a word (`payments`), a place (`Ireland`), or a kind and a place with an optional number (`checker Tokyo 2`). Words and
//! kinds are under `<system>.name.`, and places are the choices of the system's setting `place`.

use super::render::fill;
use super::{Lang, lang};

/// The translation of a name; `None` if the language has none.
pub(super) fn translated(lang: Lang, system: &str, name: &str) -> Option<String> {
    if lang == Lang::En {
        return None;
    }
    let kind = |kind: &str| lang::text(lang, &format!("{system}.name.{kind}"));
    let place = |place: &str| lang::text(lang, &format!("{system}.setting.place.{place}"));
    let (name, number) = name.split_at(name.trim_end_matches(|letter: char| letter.is_ascii_digit()).trim_end().len());
    let at_place = |(at, _)| Some(fill(kind(&name[..at])?, &[("place", place(&name[at + 1..])?.into())]));
    let whole = kind(name).or_else(|| place(name)).map(str::to_owned);
    Some(whole.or_else(|| name.match_indices(' ').find_map(at_place))? + number)
}

/// German names in the plural, and their dative. No other name changes with its case.
const DATIVES: [(&str, &str); 1] = [("Nutzer in ", "Nutzern in ")];
/// The German prepositions that take the dative in the catalog.
const DATIVE_AFTER: [&str; 8] = ["aus", "bei", "mit", "nach", "von", "Von", "zu", "zwischen"];

/// Appends words to a sentence, with the names among them in the case that the sentence asks for.
pub(super) fn push_declined(sentence: &mut String, words: &str) {
    let is_dative = || match sentence.split_whitespace().next_back() {
        Some("und") => sentence.contains("zwischen "),
        last => last.is_some_and(|last| DATIVE_AFTER.contains(&last)),
    };
    match DATIVES.iter().find(|(plain, _)| words.contains(plain) && is_dative()) {
        Some((plain, dative)) => sentence.push_str(&words.replace(plain, dative)),
        None => sentence.push_str(words),
    }
}
