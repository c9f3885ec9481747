//! The JSON tree of earlier releases, and the methods that take or return it.

#![allow(deprecated)]

use crate::json::{DecodeError, Input, decode, missing_in};
use crate::json_reader::{Json, Unexpected};
use serde::de::{Deserializer, Visitor};
use serde_json::Value;

#[doc(hidden)]
#[deprecated = "use `serde_json::Value`"]
#[derive(Clone, Debug, PartialEq)]
pub enum Plain {
    Null,
    Bool(bool),
    Number(f64),
    Text(String),
    List(Vec<Plain>),
    Object(Vec<(String, Plain)>),
}

impl Plain {
    pub fn read<T: serde::de::DeserializeOwned>(&self) -> Result<T, DecodeError> {
        decode(&self.value())
    }

    pub fn get(&self, key: &str) -> Option<&Plain> {
        let Plain::Object(entries) = self else { return None };
        entries.iter().find(|(name, _)| name == key).map(|(_, value)| value)
    }

    pub fn missing_in(&self, other: &Plain) -> Option<String> {
        missing_in(&self.value(), &other.value())
    }

    pub fn value(&self) -> Value {
        match self {
            Plain::Null => Value::Null,
            Plain::Bool(value) => Value::from(*value),
            Plain::Number(number) => Value::from(*number),
            Plain::Text(text) => Value::from(text.as_str()),
            Plain::List(items) => items.iter().map(Plain::value).collect(),
            Plain::Object(entries) => entries.iter().map(|(key, value)| (key, value.value())).collect(),
        }
    }
}

/// Implements methods of a deserializer with those of the tree's `Value`.
macro_rules! as_value {
    ($($method:ident $(($($argument:ident: $type:ty),*))?)*) => {$(
        fn $method<V: Visitor<'de>>(self, $($($argument: $type,)*)? visitor: V) -> Result<V::Value, DecodeError> {
            Input(&self.value()).$method($($($argument,)*)? visitor)
        }
    )*};
}

impl<'de> Deserializer<'de> for &Plain {
    type Error = DecodeError;

    as_value! {
        deserialize_any deserialize_bool deserialize_i8 deserialize_i16 deserialize_i32 deserialize_i64 deserialize_u8
        deserialize_u16 deserialize_u32 deserialize_u64 deserialize_f32 deserialize_f64 deserialize_char deserialize_str
        deserialize_string deserialize_bytes deserialize_byte_buf deserialize_option deserialize_unit deserialize_seq
        deserialize_map deserialize_identifier deserialize_ignored_any deserialize_unit_struct(name: &'static str)
        deserialize_newtype_struct(name: &'static str) deserialize_tuple(length: usize)
        deserialize_tuple_struct(name: &'static str, length: usize)
        deserialize_struct(name: &'static str, fields: &'static [&'static str])
        deserialize_enum(name: &'static str, variants: &'static [&'static str])
    }
}

impl Json<'_> {
    /// The next value as a tree that is nested at most `depth` deep.
    #[deprecated = "use `serde_json`"]
    pub fn plain(&mut self, depth: usize) -> Result<Plain, Unexpected> {
        let (mut entries, mut items) = (Vec::new(), Vec::new());
        match self.peek() {
            Some(b'{' | b'[') if depth == 0 => Err(Unexpected { at: self.position(), expected: "0-9 \"" }),
            Some(b'{') => {
                self.object(|json, key, _| json.plain(depth - 1).map(|value| entries.push((key.into_owned(), value))))?;
                Ok(Plain::Object(entries))
            }
            Some(b'[') => {
                self.take(b'[');
                while !self.take(b']') {
                    if !items.is_empty() && !self.take(b',') {
                        return Err(Unexpected { at: self.position(), expected: ", ]" });
                    }
                    items.push(self.plain(depth - 1)?);
                }
                Ok(Plain::List(items))
            }
            Some(b'"') => Ok(Plain::Text(self.string()?.into_owned())),
            _ => self.any().map(|word| word.parse().map(Plain::Number).or(word.parse().map(Plain::Bool)).unwrap_or(Plain::Null)),
        }
    }
}
