//! A scenario's explanation and takeaway. A built-in variant has no written takeaway, but often ends with its rule.

use super::lesson::lesson_text;
use netsplit_scenario::{Lesson, library};
use netsplit_words::Lang;

/// The words with which an English sentence states a rule.
const RULE_WORDS: &str = "must should may need needs only Only cannot belong whenever";
/// The words that tie a sentence to the previous one, or to this run.
const CONTEXT_WORDS: &str = "It They That Then So But Otherwise If Neither With this here now would was were had";

/// The texts that conclude a run that went as written.
pub(super) struct Conclusion<'a> {
    pub(super) explanation: &'a str,
    /// The conclusion in one sentence; may be empty.
    pub(super) takeaway: &'a str,
}

impl<'a> Conclusion<'a> {
    pub(super) fn of(lang: Lang, lesson: &'a Lesson) -> Conclusion<'a> {
        let explanation = lesson_text(lang, lesson, "happened", &lesson.happened);
        let lacks_takeaway = lesson.takeaway.is_empty() && library::find(&lesson.id).is_some();
        if lacks_takeaway && states_rule(Conclusion::split(&lesson.happened).takeaway) {
            return Conclusion::split(explanation);
        }
        Conclusion { explanation, takeaway: lesson_text(lang, lesson, "takeaway", &lesson.takeaway) }
    }

    /// Takes the last sentence as the takeaway, unless it is the only one.
    fn split(text: &'a str) -> Conclusion<'a> {
        let text = text.trim();
        let period = text.as_bytes().windows(2).rposition(|pair| matches!(pair, [b'.', b' ' | b'\n']));
        let (explanation, rest) = text.split_at(period.map_or(text.len(), |period| period + 1));
        Conclusion { explanation, takeaway: rest.trim() }
    }
}

/// Whether a sentence states a rule and can stand alone. A digit belongs to a node, a value or a hue of this run.
fn states_rule(sentence: &str) -> bool {
    has_any(sentence, RULE_WORDS) && !has_any(sentence, CONTEXT_WORDS) && !sentence.bytes().any(|byte| byte.is_ascii_digit())
}

fn has_any(sentence: &str, words: &str) -> bool {
    for word in sentence.split(' ') {
        let word = word.trim_end_matches(['.', ',', ':']);
        if words.split(' ').any(|listed| listed == word) {
            return true;
        }
    }
    false
}
