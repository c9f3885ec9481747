//! Reads JSON text strictly, within the limits of size and depth, and without recursion.

use super::number::Numeric;
use super::{BYTES_MAX, Cause, DEPTH_MAX, Json, Place, Refusal, typos};
use netsplit_base::json_reader::{Json as Tokens, Unexpected};
use std::borrow::Cow;

/// Reads a text whose top level must be an object.
pub(super) fn object<N: Numeric>(text: &str) -> Result<Json<'_, N>, Refusal> {
    match value(text)? {
        object @ Json::Object(_) => Ok(object),
        _ => Err(Refusal::new(Cause::NoObject, "")),
    }
}

/// Reads a text with exactly one value.
pub(super) fn value<N: Numeric>(text: &str) -> Result<Json<'_, N>, Refusal> {
    if text.len() > BYTES_MAX {
        return Err(Refusal::new(Cause::TooLarge, ""));
    }
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let mut reader = Reader { text, tokens: Tokens::new(text) };
    if reader.tokens.peek().is_none() {
        return Err(Refusal::new(Cause::Empty, ""));
    }
    let value = reader.value()?;
    reader.tokens.end().map_err(|error| reader.refusal(Cause::TrailingText, "", error.at))?;
    Ok(value)
}

struct Reader<'a> {
    text: &'a str,
    tokens: Tokens<'a>,
}

impl<'a> Reader<'a> {
    fn value<N: Numeric>(&mut self) -> Result<Json<'a, N>, Refusal> {
        // The open arrays and objects, each with the key of the value that is being read.
        let mut open: Vec<(Json<'a, N>, Cow<'a, str>)> = Vec::new();
        loop {
            let mut value = self.begin_value()?;
            if let Json::Array(_) | Json::Object(_) = value {
                if open.len() == DEPTH_MAX {
                    return Err(self.refusal(Cause::TooDeep, "", self.tokens.position() - 1));
                }
                if !self.close(&value) {
                    let key = self.key(&value)?;
                    open.push((value, key));
                    continue;
                }
            }
            // A value has ended. Its parent either continues or ends too.
            loop {
                let Some((mut parent, key)) = open.pop() else { return Ok(value) };
                match &mut parent {
                    Json::Object(members) => members.push((key, value)),
                    Json::Array(elements) => elements.push(value),
                    _ => {}
                }
                if self.tokens.take(b',') {
                    let key = self.key(&parent)?;
                    open.push((parent, key));
                    break;
                }
                if !self.close(&parent) {
                    return Err(self.expected(if matches!(parent, Json::Object(_)) { ", }" } else { ", ]" }));
                }
                value = parent;
            }
        }
    }

    /// Reads a plain value, or the opening bracket of an array or object.
    fn begin_value<N: Numeric>(&mut self) -> Result<Json<'a, N>, Refusal> {
        if self.tokens.take(b'{') {
            return Ok(Json::Object(Vec::new()));
        }
        if self.tokens.take(b'[') {
            return Ok(Json::Array(Vec::new()));
        }
        if self.tokens.peek() == Some(b'"') {
            return self.string().map(Json::String);
        }
        let at = self.tokens.position();
        match self.tokens.any() {
            Ok("null") => Ok(Json::Null),
            Ok("true") => Ok(Json::Bool(true)),
            Ok("false") => Ok(Json::Bool(false)),
            Ok(word) if is_number(word) => Ok(Json::Number(N::read(word))),
            _ => Err(self.refusal(Cause::ExpectedValue, "", at)),
        }
    }

    /// Consumes the closing bracket of this array or object, if it is next.
    fn close<N>(&mut self, parent: &Json<'a, N>) -> bool {
        self.tokens.take(if matches!(parent, Json::Object(_)) { b'}' } else { b']' })
    }

    /// Reads a key and its colon. In an array there is none.
    fn key<N>(&mut self, parent: &Json<'a, N>) -> Result<Cow<'a, str>, Refusal> {
        if matches!(parent, Json::Array(_)) {
            return Ok(Cow::Borrowed(""));
        }
        if self.tokens.peek() != Some(b'"') {
            return Err(self.refusal(Cause::ExpectedKey, "", self.tokens.position()));
        }
        let key = self.string()?;
        if self.tokens.take(b':') { Ok(key) } else { Err(self.expected(":")) }
    }

    fn string(&mut self) -> Result<Cow<'a, str>, Refusal> {
        self.tokens.string().map_err(|Unexpected { at, expected }| {
            self.refusal(if expected == "\"" { Cause::OpenString } else { Cause::BadEscape }, "", at)
        })
    }

    fn expected(&self, signs: &str) -> Refusal {
        self.refusal(Cause::ExpectedSign, signs, self.tokens.position())
    }

    /// The syntax error at byte `at`, with its line and column. It quotes `what`, unless a known typo explains the error better.
    fn refusal(&self, cause: Cause, what: &str, at: usize) -> Refusal {
        let cause = if at == self.text.len() { Cause::EndsEarly } else { cause };
        let before = self.text[..at].replace("\r\n", "\n");
        let lines = before.split(['\n', '\r']);
        let column = lines.clone().next_back().map_or(0, |line| line.chars().count()) + 1;
        let place = Place::Text { line: lines.count(), column };
        match typos::explain(cause, &before, &self.text[at..]) {
            Some(typo) => Refusal { cause, what: typo.quoted, place, typo: Some(typo.name) },
            None => Refusal { cause, what: what.to_owned(), place, typo: None },
        }
    }
}

/// Whether a word that Rust reads as a float is also a number in JSON, which forbids `01`, `1.`, `-.5` and `-inf`.
fn is_number(word: &str) -> bool {
    let mantissa = word.strip_prefix('-').unwrap_or(word).split(['e', 'E']).next().unwrap_or_default();
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, "0"));
    !fraction.is_empty() && (whole == "0" || whole.starts_with(|first| matches!(first, '1'..='9')))
}
