//! Reads a [`Value`] with the parser of `serde_json`.

use crate::{Map, Value, outside_strings};
use serde::de::{DeserializeSeed, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use std::{fmt, iter, mem};

/// Reads a JSON text. Each fraction becomes the nearest float.
pub fn parse(text: &str) -> Result<Value, serde_json::Error> {
    let mut parser = serde_json::Deserializer::from_str(text);
    let value = Reader { numerals: &mut numerals(text), integers_read: 0 }.deserialize(&mut parser)?;
    parser.end()?;
    Ok(value)
}

/// The JSON form of a Rust value; `null` if it is nested more deeply than [`parse`] reads.
///
/// # Panics
///
/// If it has none, such as a map whose keys are structs.
pub fn to_value<T: Serialize + ?Sized>(value: &T) -> Value {
    let text = serde_json::to_string(value).expect("the value has a JSON form");
    parse(&text).unwrap_or_default()
}

/// The numbers of a JSON text, as they are written.
fn numerals(text: &str) -> impl Iterator<Item = &str> {
    let is_part = |letter: char| letter.is_ascii_digit() || "+-.eE".contains(letter);
    outside_strings(text).filter_map(move |(at, byte)| {
        let can_begin = byte.is_ascii_digit() || byte == b'-';
        if !can_begin || text[..at].ends_with(is_part) {
            return None;
        }
        text[at..].split(|letter| !is_part(letter)).next()
    })
}

/// Builds a value. Without its feature `float_roundtrip`, `serde_json` can miss the last bit of a float. So floats are read again
/// from their numerals, which are searched only when one occurs.
struct Reader<'a, 'text> {
    numerals: &'a mut dyn Iterator<Item = &'text str>,
    /// The integers since the last float.
    integers_read: usize,
}

impl<'de> Deserialize<'de> for Value {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Value, D::Error> {
        Reader { numerals: &mut iter::empty(), integers_read: 0 }.deserialize(from)
    }
}

impl<'de> DeserializeSeed<'de> for &mut Reader<'_, '_> {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<Value, D::Error> {
        from.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for &mut Reader<'_, '_> {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("any valid JSON value")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_bool<E>(self, flag: bool) -> Result<Value, E> {
        Ok(flag.into())
    }

    fn visit_u64<E>(self, number: u64) -> Result<Value, E> {
        self.integers_read += 1;
        Ok(number.into())
    }

    fn visit_i64<E>(self, number: i64) -> Result<Value, E> {
        self.integers_read += 1;
        Ok(number.into())
    }

    fn visit_f64<E>(self, number: f64) -> Result<Value, E> {
        let numeral = self.numerals.nth(mem::take(&mut self.integers_read));
        let nearest = numeral.and_then(|numeral| numeral.parse().ok());
        Ok(nearest.unwrap_or(number).into())
    }

    fn visit_str<E>(self, text: &str) -> Result<Value, E> {
        Ok(text.into())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut from: A) -> Result<Value, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = from.next_element_seed(&mut *self)? {
            items.push(item);
        }
        Ok(Value::Array(items))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut from: A) -> Result<Value, A::Error> {
        let mut members = Map::new();
        while let Some(key) = from.next_key()? {
            members.insert(key, from.next_value_seed(&mut *self)?);
        }
        Ok(Value::Object(members))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::json;
    use proptest::prelude::*;

    #[test]
    fn keys_keep_their_order_while_those_of_serde_json_stay_sorted() {
        let text = r#"{"b":1,"a":[null,{"z":true,"y":-2}]}"#;
        assert_eq!(parse(text).unwrap().to_string(), text);
        assert_eq!(json!({"b": 1, "a": [null, {"z": 1 < 2, "y": -2}]}).to_string(), text);
        assert_eq!(serde_json::json!({"b": 1, "a": 2}).to_string(), r#"{"a":2,"b":1}"#);
    }

    proptest! {
        #[test]
        fn floats_keep_every_bit(items: Vec<(f64, i64, String, bool)>) {
            let written = items.iter().map(|(float, integer, text, flag)| {
                Value::Array(vec![(*float).into(), (*integer).into(), format!("{text}1.5").into(), (*flag).into()])
            });
            let value = Value::from_iter(written);
            prop_assert_eq!(parse(&value.to_string()).unwrap(), value);
        }
    }
}
