//! A JSON value that keeps duplicate keys, and its compact text.

use super::number::Numeric;
use super::{Refusal, read};
use netsplit_base::json_reader::quote;
use std::borrow::Cow;
use std::fmt::{self, Write};

/// A JSON value. `N` is the type of its numbers; only this module uses another one than `f64`.
#[derive(Clone, Debug, PartialEq)]
pub enum Json<'a, N = f64> {
    /// `null`.
    Null,
    /// `true` or `false`.
    Bool(bool),
    /// A number.
    Number(N),
    /// A string, with its escapes resolved.
    String(Cow<'a, str>),
    /// The elements of an array.
    Array(Vec<Json<'a, N>>),
    /// The members of an object in their order. A key may occur more than once.
    Object(Vec<(Cow<'a, str>, Json<'a, N>)>),
}

impl<'a> Json<'a> {
    /// Reads a text of at most 1 MB and 1,000 levels. A number becomes the nearest float.
    pub fn parse(text: &'a str) -> Result<Json<'a>, Refusal> {
        read::value(text)
    }

    /// The same value without references to a text.
    pub fn into_owned(self) -> Json<'static> {
        self.owned()
    }
}

impl<'a, N> Json<'a, N> {
    pub(super) fn text(&self) -> Option<&str> {
        if let Json::String(text) = self { Some(text) } else { None }
    }

    /// The elements of an array. Other values have none.
    pub(super) fn elements(&self) -> &[Self] {
        if let Json::Array(elements) = self { elements } else { &[] }
    }

    /// The members of an object. Other values have none.
    pub(super) fn members(&self) -> &[(Cow<'a, str>, Self)] {
        if let Json::Object(members) = self { members } else { &[] }
    }

    /// The last member with this key.
    pub(super) fn get(&self, key: &str) -> Option<&Self> {
        self.members().iter().rfind(|(own, _)| own == key).map(|(_, value)| value)
    }

    /// This value and all values in it, in the order of the text.
    pub(super) fn descendants(&self) -> impl Iterator<Item = &Self> {
        let mut pending = vec![self];
        std::iter::from_fn(move || {
            let value = pending.pop()?;
            pending.extend(value.elements().iter().chain(value.members().iter().map(|(_, member)| member)).rev());
            Some(value)
        })
    }

    pub(super) fn owned(self) -> Json<'static, N> {
        // Loops, because iterator adapters would add several stack frames to each level.
        match self {
            Json::Null => Json::Null,
            Json::Bool(value) => Json::Bool(value),
            Json::Number(number) => Json::Number(number),
            Json::String(text) => Json::String(text.into_owned().into()),
            Json::Array(elements) => {
                let mut owned = Vec::with_capacity(elements.len());
                for element in elements {
                    owned.push(element.owned());
                }
                Json::Array(owned)
            }
            Json::Object(members) => {
                let mut owned = Vec::with_capacity(members.len());
                for (key, value) in members {
                    owned.push((key.into_owned().into(), value.owned()));
                }
                Json::Object(owned)
            }
        }
    }
}

impl<N: Numeric> fmt::Display for Json<'_, N> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Json::Null => f.write_str("null"),
            Json::Bool(value) => value.fmt(f),
            Json::Number(number) => number.number().fmt(f),
            Json::String(text) => write_string(text, f),
            Json::Array(elements) => {
                f.write_char('[')?;
                for (at, element) in elements.iter().enumerate() {
                    f.write_str(if at == 0 { "" } else { "," })?;
                    element.fmt(f)?;
                }
                f.write_char(']')
            }
            Json::Object(members) => {
                f.write_char('{')?;
                for (at, (key, value)) in members.iter().enumerate() {
                    f.write_str(if at == 0 { "" } else { "," })?;
                    write_string(key, f)?;
                    f.write_char(':')?;
                    value.fmt(f)?;
                }
                f.write_char('}')
            }
        }
    }
}

fn write_string(text: &str, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let mut quoted = String::new();
    quote(text, &mut quoted);
    f.write_str(&quoted)
}

/// A value as a message quotes it: its compact text, cut off after 60 characters.
pub(super) fn excerpt<N: Numeric>(value: &Json<'_, N>) -> String {
    let text = value.to_string();
    text.char_indices().nth(60).map_or_else(|| text.clone(), |(end, _)| format!("{}…", &text[..end]))
}
