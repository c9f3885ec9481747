//! JSON that JavaScript can read: `serde_json`, with integers beyond 2^53 as strings and a path in every error.
//!
//! Links, recordings and written files depend on the order of keys. The feature of `serde_json` that keeps it would also change the
//! JSON of every program that uses one of our crates, so [`Value`] is a type of our own.

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod parse;
mod value;

pub use parse::{parse, to_value};
pub use value::{Key, Map, ToValue, Value};

use serde::de::value::MapAccessDeserializer;
use serde::de::{self, DeserializeOwned, DeserializeSeed, Error, IntoDeserializer, Unexpected, Visitor};
use serde::{Serialize, forward_to_deserialize_any};
use serde_json::ser::{CharEscape, CompactFormatter, Formatter};
use std::{fmt, io, iter};

/// The largest integer that a JavaScript number holds exactly.
pub const SAFE_INTEGER_MAX: u64 = (1 << 53) - 1;

/// A value as compact JSON. Integers that a JavaScript number cannot hold are written as strings.
///
/// # Panics
///
/// If the value has no JSON form, such as a map whose keys are structs.
pub fn to_json<T: Serialize + ?Sized>(value: &T) -> String {
    let mut json = serde_json::Serializer::with_formatter(Vec::new(), ReleasedFormat);
    value.serialize(&mut json).expect("the value has a JSON form");
    String::from_utf8(json.into_inner()).expect("JSON is UTF-8")
}

/// The spelling of numbers and escapes in links. Changing it changes their bytes.
struct ReleasedFormat;

impl Formatter for ReleasedFormat {
    fn write_u64<W: io::Write + ?Sized>(&mut self, to: &mut W, number: u64) -> io::Result<()> {
        if number > SAFE_INTEGER_MAX { write!(to, "\"{number}\"") } else { CompactFormatter.write_u64(to, number) }
    }

    fn write_i64<W: io::Write + ?Sized>(&mut self, to: &mut W, number: i64) -> io::Result<()> {
        if number.unsigned_abs() > SAFE_INTEGER_MAX { write!(to, "\"{number}\"") } else { CompactFormatter.write_i64(to, number) }
    }

    /// Writes `3` for 3.0, and `0` for -0.0.
    fn write_f64<W: io::Write + ?Sized>(&mut self, to: &mut W, number: f64) -> io::Result<()> {
        write!(to, "{}", number + 0.0)
    }

    /// Writes all control characters as `\u00XX`.
    fn write_char_escape<W: io::Write + ?Sized>(&mut self, to: &mut W, escape: CharEscape) -> io::Result<()> {
        let control = match escape {
            CharEscape::Backspace => 8,
            CharEscape::Tab => b'\t',
            CharEscape::LineFeed => b'\n',
            CharEscape::FormFeed => 12,
            CharEscape::CarriageReturn => b'\r',
            other => return CompactFormatter.write_char_escape(to, other),
        };
        CompactFormatter.write_char_escape(to, CharEscape::AsciiControl(control))
    }
}

/// The bytes of a JSON text that are outside its strings, with their offsets.
pub fn outside_strings(json: &str) -> impl Iterator<Item = (usize, u8)> {
    let (mut quoted, mut escaped) = (false, false);
    json.bytes().enumerate().filter(move |(_, byte)| {
        quoted ^= *byte == b'"' && !escaped;
        escaped = *byte == b'\\' && quoted && !escaped;
        !quoted && *byte != b'"'
    })
}

/// Whether the text of a JSON object has a string under this key, which must need no escapes. It does not read that string.
pub fn has_string_at(json: &str, key: &str) -> bool {
    let mut depth = 0_usize;
    for (at, byte) in outside_strings(json) {
        match byte {
            b'[' | b'{' => depth += 1,
            b']' | b'}' => depth = depth.saturating_sub(1),
            _ => {}
        }
        let member_follows = depth == 1 && matches!(byte, b'{' | b',');
        if member_follows && let Some(value) = value_of_member(&json[at + 1..], key) {
            return value.starts_with('"');
        }
    }
    false
}

/// The text from the value onward, if `json` begins with a member that has this key.
fn value_of_member<'a>(json: &'a str, key: &str) -> Option<&'a str> {
    let after_key = json.trim_ascii_start().strip_prefix('"')?.strip_prefix(key)?.strip_prefix('"')?;
    Some(after_key.trim_ascii_start().strip_prefix(':')?.trim_ascii_start())
}

/// The offset of the first bracket that is nested deeper than `depth_max`.
pub fn too_deep(json: &str, depth_max: usize) -> Option<usize> {
    let mut depth = 0_usize;
    outside_strings(json).find_map(|(at, byte)| {
        match byte {
            b'[' | b'{' => depth += 1,
            b']' | b'}' => depth = depth.saturating_sub(1),
            _ => {}
        }
        (depth > depth_max).then_some(at)
    })
}

/// The path to the first part of `value` that `other` lacks or has another value for, in the form of [`DecodeError::place`].
pub fn missing_in(value: &Value, other: &Value) -> Option<String> {
    match (value, other) {
        (Value::Object(entries), Value::Object(others)) => entries.iter().find_map(|(key, value)| {
            let rest = others.get(key).map_or_else(|| Some(String::new()), |other| missing_in(value, other))?;
            Some(format!(".{key}{rest}"))
        }),
        (Value::Array(items), Value::Array(others)) if items.len() == others.len() => iter::zip(items, others)
            .enumerate()
            .find_map(|(at, (item, other))| Some(format!("[{at}]{}", missing_in(item, other)?))),
        (Value::Number(number), Value::Number(other)) => (number.as_f64() != other.as_f64()).then(String::new),
        _ => (value != other).then(String::new),
    }
}

/// Converts a JSON value to a Rust type. Any integer may be given as a string of digits.
pub fn decode<T: DeserializeOwned>(value: &Value) -> Result<T, DecodeError> {
    T::deserialize(Input(value))
}

/// Why JSON could not be converted to a Rust type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DecodeError {
    /// The path to the bad value, such as `.faults[2].at_us`; empty for the root.
    pub place: String,
    /// The error message.
    pub why: String,
}

impl DecodeError {
    /// The same error, with its path starting at the object that holds the value under `key`.
    pub fn below(self, key: &str) -> DecodeError {
        DecodeError { place: format!(".{key}{}", self.place), ..self }
    }

    /// The same error, with its path starting at the list that holds the value at `index`.
    fn in_list(self, index: usize) -> DecodeError {
        DecodeError { place: format!("[{index}]{}", self.place), ..self }
    }
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.why)
    }
}

impl std::error::Error for DecodeError {}

/// Users see these messages, so they name JSON's types and never repeat a value of the wrong type, which may be megabytes long.
impl Error for DecodeError {
    fn custom<T: fmt::Display>(why: T) -> DecodeError {
        DecodeError { place: String::new(), why: why.to_string() }
    }

    fn invalid_type(found: Unexpected<'_>, expected: &dyn de::Expected) -> DecodeError {
        let found = match found {
            Unexpected::Bool(_) => "true or false",
            Unexpected::Unsigned(_) | Unexpected::Signed(_) | Unexpected::Float(_) => "a number that does not fit",
            Unexpected::Str(_) => "a string",
            Unexpected::Seq => "a list",
            Unexpected::Map => "an object",
            Unexpected::Unit => "nothing",
            _ => "something else",
        };
        Error::custom(format_args!("expected {expected}, found {found}"))
    }

    fn invalid_value(found: Unexpected<'_>, expected: &dyn de::Expected) -> DecodeError {
        Error::invalid_type(found, expected)
    }

    fn invalid_length(length: usize, expected: &dyn de::Expected) -> DecodeError {
        Error::custom(format_args!("expected {expected}, found {length} items"))
    }

    fn unknown_variant(variant: &str, expected: &'static [&'static str]) -> DecodeError {
        Error::custom(format_args!("unknown value `{variant}`; expected one of: {}", expected.join(", ")))
    }

    fn unknown_field(field: &str, expected: &'static [&'static str]) -> DecodeError {
        Error::unknown_variant(field, expected)
    }

    fn missing_field(field: &'static str) -> DecodeError {
        Error::custom(format_args!("`{field}` is missing"))
    }
}

/// A `Value` as serde's input. Unlike `Value`'s own deserializer, it reads strings of digits as integers and no list as a struct.
pub(crate) struct Input<'a>(pub(crate) &'a Value);

impl Input<'_> {
    fn mismatch(self, expected: &dyn de::Expected) -> DecodeError {
        let found = match self.0 {
            Value::Null => Unexpected::Unit,
            Value::Bool(value) => Unexpected::Bool(*value),
            Value::Number(number) => Unexpected::Float(number.as_f64().unwrap_or_default()),
            Value::String(text) => Unexpected::Str(text),
            Value::Array(_) => Unexpected::Seq,
            Value::Object(_) => Unexpected::Map,
        };
        Error::invalid_type(found, expected)
    }
}

/// Implements methods of a deserializer by calling another one.
macro_rules! forward {
    ($($method:ident($($unused:ty),*))* => $target:ident) => {$(
        fn $method<V: Visitor<'de>>(self, $(_: $unused,)* visitor: V) -> Result<V::Value, DecodeError> {
            self.$target(visitor)
        }
    )*};
}

impl<'de> de::Deserializer<'de> for Input<'_> {
    type Error = DecodeError;

    forward_to_deserialize_any! { bool f32 f64 char str string bytes byte_buf identifier unit unit_struct }
    forward! { deserialize_u8() deserialize_u16() deserialize_u32() deserialize_u64() => deserialize_i64 }
    forward! { deserialize_i8() deserialize_i16() deserialize_i32() => deserialize_i64 }
    forward! { deserialize_struct(&'static str, &'static [&'static str]) => deserialize_map }

    /// Reads only scalars, which keeps the code for each type small.
    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        match self.0 {
            Value::Null => visitor.visit_unit(),
            Value::Bool(value) => visitor.visit_bool(*value),
            Value::Number(number) => match number.as_f64().unwrap_or_default() {
                float if float.fract() != 0.0 || float.abs() > SAFE_INTEGER_MAX as f64 => visitor.visit_f64(float),
                negative if negative < 0.0 => visitor.visit_i64(negative as i64),
                integer => visitor.visit_u64(integer as u64),
            },
            Value::String(text) => visitor.visit_str(text),
            _ => Err(self.mismatch(&visitor)),
        }
    }

    fn deserialize_i64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        match self.0.as_str().filter(|text| !text.starts_with('+')).map(|text| (text.parse(), text.parse())) {
            Some((Ok(unsigned), _)) => visitor.visit_u64(unsigned),
            Some((_, Ok(signed))) => visitor.visit_i64(signed),
            _ => self.deserialize_any(visitor),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        if self.0.is_null() { visitor.visit_none() } else { visitor.visit_some(self) }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, _: &'static str, visitor: V) -> Result<V::Value, DecodeError> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        let Value::Array(items) = self.0 else { return Err(self.mismatch(&visitor)) };
        visitor.visit_seq(Items(items.iter().enumerate()))
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, length: usize, visitor: V) -> Result<V::Value, DecodeError> {
        match self.0 {
            Value::Array(items) if items.len() != length => Err(Error::invalid_length(items.len(), &visitor)),
            _ => self.deserialize_seq(visitor),
        }
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(self, _: &str, length: usize, visitor: V) -> Result<V::Value, DecodeError> {
        self.deserialize_tuple(length, visitor)
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        let Value::Object(entries) = self.0 else { return Err(self.mismatch(&visitor)) };
        visitor.visit_map(Entries { rest: entries.iter(), current: None })
    }

    /// Reads `"variant"` or `{"variant": contents}`.
    fn deserialize_enum<V: Visitor<'de>>(self, _: &str, _: &[&str], visitor: V) -> Result<V::Value, DecodeError> {
        let variant = match self.0 {
            Value::String(name) => Some((name, &Value::Null)),
            Value::Object(entries) if entries.len() == 1 => entries.iter().next(),
            _ => None,
        };
        let Some((name, contents)) = variant else { return Err(self.mismatch(&visitor)) };
        visitor.visit_enum(MapAccessDeserializer::new(Variant { name, contents }))
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, DecodeError> {
        visitor.visit_unit()
    }
}

/// The items of a list. It adds their index to the path of an error, with far less code for each type than a wrapper would.
struct Items<'a>(iter::Enumerate<std::slice::Iter<'a, Value>>);

impl<'de> de::SeqAccess<'de> for Items<'_> {
    type Error = DecodeError;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, DecodeError> {
        let Some((index, item)) = self.0.next() else { return Ok(None) };
        match seed.deserialize(Input(item)) {
            Ok(value) => Ok(Some(value)),
            Err(error) => Err(error.in_list(index)),
        }
    }
}

/// The entries of an object. It adds their key to the path of an error.
struct Entries<'a> {
    rest: indexmap::map::Iter<'a, String, Value>,
    current: Option<(&'a String, &'a Value)>,
}

impl<'de> de::MapAccess<'de> for Entries<'_> {
    type Error = DecodeError;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, DecodeError> {
        self.current = self.rest.next();
        let Some((key, _)) = self.current else { return Ok(None) };
        decode_key(seed, key).map_err(|error| error.below(key))
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, DecodeError> {
        let (key, value) = self.current.expect("serde reads a key before its value");
        decode_value(seed, key, value)
    }
}

/// An enum's variant as a single entry. An unknown name is no part of its error's path.
struct Variant<'a> {
    name: &'a str,
    contents: &'a Value,
}

impl<'de> de::MapAccess<'de> for Variant<'_> {
    type Error = DecodeError;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, DecodeError> {
        decode_key(seed, self.name)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, DecodeError> {
        decode_value(seed, self.name, self.contents)
    }
}

fn decode_key<'de, S: DeserializeSeed<'de>>(seed: S, key: &str) -> Result<Option<S::Value>, DecodeError> {
    seed.deserialize(key.into_deserializer()).map(Some)
}

fn decode_value<'de, S: DeserializeSeed<'de>>(seed: S, key: &str, value: &Value) -> Result<S::Value, DecodeError> {
    seed.deserialize(Input(value)).map_err(|error| error.below(key))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use serde::Deserialize;

    #[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
    #[serde(rename_all = "kebab-case")]
    enum Kind {
        Bare,
        Of(u16),
        Pair(i64, Option<bool>),
        Named { list: Vec<u8>, letter: char },
    }

    #[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
    struct Row {
        kind: Kind,
        text: String,
        size: u64,
        #[serde(default)]
        pair: Option<(u32, i8)>,
        #[serde(default)]
        flags: Vec<bool>,
        share: f64,
    }

    fn kinds() -> impl Strategy<Value = Kind> {
        prop_oneof![
            Just(Kind::Bare),
            any::<u16>().prop_map(Kind::Of),
            (any::<i64>(), any::<Option<bool>>()).prop_map(|(n, flag)| Kind::Pair(n, flag)),
            (any::<Vec<u8>>(), any::<char>()).prop_map(|(list, letter)| Kind::Named { list, letter }),
        ]
    }

    fn rows() -> impl Strategy<Value = Row> {
        let share = (0u32..100_000_000, 1u32..9).prop_map(|(n, places)| f64::from(n) / 10f64.powi(places as i32));
        (kinds(), any::<String>(), any::<u64>(), any::<Option<(u32, i8)>>(), any::<Vec<bool>>(), share)
            .prop_map(|(kind, text, size, pair, flags, share)| Row { kind, text, size, pair, flags, share })
    }

    proptest! {
        #[test]
        fn output_is_valid_json_and_round_trips(row in rows()) {
            let json: Value = serde_json::from_str(&to_json(&row)).unwrap();
            prop_assert_eq!(decode::<Row>(&json), Ok(row.clone()));
            // Numbers that JavaScript holds are what serde_json makes of them.
            let (exact, small) = (Row { size: row.size >> 11, kind: Kind::Bare, ..row }, 0.5);
            let exact = Row { share: small, ..exact };
            prop_assert_eq!(parse(&to_json(&exact)).unwrap(), to_value(&exact));
        }
    }

    #[track_caller]
    fn wrong(value: Value, place: &str, why: &str) {
        let error = decode::<Row>(&value).unwrap_err();
        assert_eq!((error.place.as_str(), error.why.as_str()), (place, why));
    }

    #[test]
    fn an_error_has_a_path_and_a_message() {
        let row = |kind: Value| json!({"kind": kind, "text": "", "size": 1, "share": 0.5});
        let kinds = "unknown value `other`; expected one of: bare, of, pair, named";
        wrong(row(json!("other")), ".kind", kinds);
        wrong(row(json!({"other": 1})), ".kind", kinds);
        wrong(row(json!({"of": 65_536})), ".kind.of", "expected u16, found a number that does not fit");
        wrong(row(json!({"of": -1})), ".kind.of", "expected u16, found a number that does not fit");
        wrong(row(json!({"of": 1.5})), ".kind.of", "expected u16, found a number that does not fit");
        wrong(row(json!({"of": "many"})), ".kind.of", "expected u16, found a string");
        wrong(row(json!({"named": {"list": [1, null]}})), ".kind.named.list[1]", "expected u8, found nothing");
        wrong(row(json!({"named": {"list": []}})), ".kind.named", "`letter` is missing");
        wrong(row(json!({"of": 1, "pair": 2})), ".kind", "expected enum Kind, found an object");
        wrong(row(json!({"bare": 1})), ".kind.bare", "expected unit, found a number that does not fit");
        wrong(row(json!("of")), ".kind.of", "expected u16, found nothing");
        wrong(row(json!({"of": "+1"})), ".kind.of", "expected u16, found a string");
        wrong(row(json!({"pair": [1, true, 2]})), ".kind.pair", "expected tuple variant Kind::Pair, found 3 items");
        wrong(row(json!({"pair": [1_u64 << 53, true]})), ".kind.pair[0]", "expected i64, found a number that does not fit");
        wrong(json!({"text": 1, "kind": 1}), ".text", "expected a string, found a number that does not fit");
        wrong(json!([]), "", "expected struct Row, found a list");
        wrong(json!({}), "", "`kind` is missing");
    }

    #[test]
    fn an_integer_may_be_a_string_or_have_a_zero_fraction() {
        assert_eq!(decode(&json!(["7", 7.0, "-9007199254740993"])), Ok([7, 7, -9_007_199_254_740_993_i64]));
    }

    #[test]
    fn numbers_and_escapes_keep_their_spelling() {
        assert_eq!(to_json(&[f64::NAN, f64::INFINITY, -0.25, 3.0, -0.0]), "[null,null,-0.25,3,0]");
        assert_eq!(to_json(&(SAFE_INTEGER_MAX, 1_u64 << 53)), r#"[9007199254740991,"9007199254740992"]"#);
        assert_eq!(to_json(&(1 - (1_i64 << 53), -1_i64 << 53)), r#"[-9007199254740991,"-9007199254740992"]"#);
        assert_eq!(to_json("\u{8}\t\n\u{c}\r\u{1f}\"\\/é"), r#""\u0008\u0009\u000a\u000c\u000d\u001f\"\\/é""#);
    }

    #[test]
    fn only_a_member_of_the_object_itself_is_found() {
        assert!(has_string_at(r#"{"a":[1,{}],"key":"text"}"#, "key"));
        assert!(has_string_at(r#"{ "key" : "" }"#, "key"));
        assert!(!has_string_at(r#"{"a":{"key":"text"}}"#, "key"));
        assert!(!has_string_at(r#"{"a":",\"key\":\"text","keys":"text"}"#, "key"));
        assert!(!has_string_at(r#"{"key":7}"#, "key"));
    }

    #[test]
    fn brackets_in_strings_do_not_count_as_nesting() {
        assert_eq!(too_deep(r#"[["[\"[\\"],{}]"#, 2), None);
        assert_eq!(too_deep(r#"[["\\",[]]]"#, 2), Some(7));
    }
}
