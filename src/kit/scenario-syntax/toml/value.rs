//! Checked values, from which serde builds the types of the schema.

use serde::de::value::{Error, MapAccessDeserializer, MapDeserializer, SeqDeserializer};
use serde::de::{Deserializer, IntoDeserializer, Visitor};

pub(super) enum Value {
    Nothing,
    Switch(bool),
    Number(i64),
    Fraction(f64),
    Seed(u64),
    Text(String),
    List(Vec<Value>),
    Table(Vec<(String, Value)>),
}

impl IntoDeserializer<'_> for Value {
    type Deserializer = Value;

    fn into_deserializer(self) -> Value {
        self
    }
}

impl<'de> Deserializer<'de> for Value {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self {
            Value::Nothing => visitor.visit_unit(),
            Value::Switch(on) => visitor.visit_bool(on),
            Value::Number(number) => visitor.visit_i64(number),
            Value::Fraction(number) => visitor.visit_f64(number),
            Value::Seed(seed) => visitor.visit_u64(seed),
            Value::Text(text) => visitor.visit_string(text),
            Value::List(items) => visitor.visit_seq(SeqDeserializer::new(items.into_iter())),
            Value::Table(entries) => visitor.visit_map(MapDeserializer::new(entries.into_iter())),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_some(self)
    }

    fn deserialize_enum<V: Visitor<'de>>(self, _: &str, _: &[&str], visitor: V) -> Result<V::Value, Error> {
        match self {
            Value::Table(entry) => visitor.visit_enum(MapAccessDeserializer::new(MapDeserializer::new(entry.into_iter()))),
            other => other.deserialize_any(visitor),
        }
    }

    // A type gets only the kind of value that it asks for, which leaves far less code for each type.
    fn deserialize_struct<V: Visitor<'de>>(self, _: &str, _: &[&str], visitor: V) -> Result<V::Value, Error> {
        self.deserialize_map(visitor)
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let Value::Table(entries) = self else { return Err(mismatch(&visitor)) };
        visitor.visit_map(MapDeserializer::new(entries.into_iter()))
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let Value::List(items) = self else { return Err(mismatch(&visitor)) };
        visitor.visit_seq(SeqDeserializer::new(items.into_iter()))
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf unit unit_struct newtype_struct tuple
        tuple_struct identifier ignored_any
    }
}

/// The grammar has checked each value, so this error means that it disagrees with the schema.
fn mismatch(expected: &dyn serde::de::Expected) -> Error {
    serde::de::Error::invalid_type(serde::de::Unexpected::Other("another kind of value"), expected)
}
