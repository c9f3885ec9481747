//! A JSON value whose objects keep the order of their keys.

use indexmap::IndexMap;
use serde::{Serialize, Serializer};
use serde_json::Number;
use std::{fmt, ops};

/// The members of an object, in the order of their insertion. Two objects are equal in any order.
pub type Map = IndexMap<String, Value>;

/// Any JSON value. `Display` writes it compactly, and `{:#}` with indentation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Value {
    #[default]
    Null,
    Bool(bool),
    Number(Number),
    String(String),
    Array(Vec<Value>),
    Object(Map),
}

/// Builds a [`Value`] from JSON's syntax, in which any serializable expression may stand for a value.
#[macro_export]
macro_rules! json {
    (@items [$($done:expr),*]) => { vec![$($done),*] };
    (@items [$($done:expr),*] $item:tt $(, $($rest:tt)*)?) => {
        $crate::json!(@items [$($done,)* $crate::json!($item)] $($($rest)*)?)
    };
    (@items [$($done:expr),*] $item:expr $(, $($rest:tt)*)?) => {
        $crate::json!(@items [$($done,)* $crate::json!($item)] $($($rest)*)?)
    };
    (@members [$($done:expr),*]) => { vec![$($done),*] };
    (@members [$($done:expr),*] $key:tt: $value:tt $(, $($rest:tt)*)?) => {
        $crate::json!(@members [$($done,)* (String::from($key), $crate::json!($value))] $($($rest)*)?)
    };
    (@members [$($done:expr),*] $key:tt: $value:expr $(, $($rest:tt)*)?) => {
        $crate::json!(@members [$($done,)* (String::from($key), $crate::json!($value))] $($($rest)*)?)
    };
    (null) => { $crate::Value::Null };
    ([$($items:tt)*]) => { $crate::Value::Array($crate::json!(@items [] $($items)*)) };
    ({$($members:tt)*}) => { $crate::Value::object($crate::json!(@members [] $($members)*)) };
    ($other:expr) => {{
        #[allow(unused_imports, reason = "a `Value` has the method itself")]
        use $crate::ToValue as _;
        (&$other).to_json_value()
    }};
}

/// Gives every serializable type the method that [`json!`] calls.
pub trait ToValue: Serialize {
    fn to_json_value(&self) -> Value {
        crate::to_value(self)
    }
}

impl<T: Serialize + ?Sized> ToValue for T {}

impl Value {
    /// Takes precedence over [`ToValue`], so that [`json!`] copies a value of any depth instead of writing and reading it.
    pub fn to_json_value(&self) -> Value {
        self.clone()
    }

    /// An object with these members.
    pub fn object(members: Vec<(String, Value)>) -> Value {
        Value::Object(Map::from_iter(members))
    }

    /// The member of an object, or the item of a list.
    pub fn get(&self, key: impl Key) -> Option<&Value> {
        key.find(self)
    }

    /// Like [`get`](Value::get), for a change.
    pub fn get_mut(&mut self, key: impl Key) -> Option<&mut Value> {
        key.find_mut(self)
    }

    /// Moves the value out, and leaves `null`.
    pub fn take(&mut self) -> Value {
        std::mem::take(self)
    }

    pub fn as_bool(&self) -> Option<bool> {
        if let Value::Bool(flag) = self { Some(*flag) } else { None }
    }

    pub fn as_number(&self) -> Option<&Number> {
        if let Value::Number(number) = self { Some(number) } else { None }
    }

    pub fn as_u64(&self) -> Option<u64> {
        self.as_number()?.as_u64()
    }

    pub fn as_i64(&self) -> Option<i64> {
        self.as_number()?.as_i64()
    }

    pub fn as_f64(&self) -> Option<f64> {
        self.as_number()?.as_f64()
    }

    pub fn as_str(&self) -> Option<&str> {
        if let Value::String(text) = self { Some(text) } else { None }
    }

    pub fn as_array(&self) -> Option<&Vec<Value>> {
        if let Value::Array(items) = self { Some(items) } else { None }
    }

    pub fn as_array_mut(&mut self) -> Option<&mut Vec<Value>> {
        if let Value::Array(items) = self { Some(items) } else { None }
    }

    pub fn as_object(&self) -> Option<&Map> {
        if let Value::Object(members) = self { Some(members) } else { None }
    }

    pub fn as_object_mut(&mut self) -> Option<&mut Map> {
        if let Value::Object(members) = self { Some(members) } else { None }
    }

    pub fn is_null(&self) -> bool {
        matches!(self, Value::Null)
    }

    pub fn is_number(&self) -> bool {
        matches!(self, Value::Number(_))
    }

    pub fn is_string(&self) -> bool {
        matches!(self, Value::String(_))
    }

    pub fn is_array(&self) -> bool {
        matches!(self, Value::Array(_))
    }

    pub fn is_object(&self) -> bool {
        matches!(self, Value::Object(_))
    }
}

/// The name of a member, or the position of an item.
pub trait Key {
    fn find<'a>(&self, within: &'a Value) -> Option<&'a Value>;

    fn find_mut<'a>(&self, within: &'a mut Value) -> Option<&'a mut Value>;

    /// The place to assign to.
    fn slot<'a>(&self, within: &'a mut Value) -> &'a mut Value;
}

impl Key for usize {
    fn find<'a>(&self, within: &'a Value) -> Option<&'a Value> {
        within.as_array()?.get(*self)
    }

    fn find_mut<'a>(&self, within: &'a mut Value) -> Option<&'a mut Value> {
        within.as_array_mut()?.get_mut(*self)
    }

    fn slot<'a>(&self, within: &'a mut Value) -> &'a mut Value {
        self.find_mut(within).expect("the list has this item")
    }
}

impl Key for str {
    fn find<'a>(&self, within: &'a Value) -> Option<&'a Value> {
        within.as_object()?.get(self)
    }

    fn find_mut<'a>(&self, within: &'a mut Value) -> Option<&'a mut Value> {
        within.as_object_mut()?.get_mut(self)
    }

    /// A missing member is added, and `null` becomes an object.
    fn slot<'a>(&self, within: &'a mut Value) -> &'a mut Value {
        if within.is_null() {
            *within = Value::Object(Map::new());
        }
        within.as_object_mut().expect("only an object has members").entry(self.to_owned()).or_default()
    }
}

impl<K: Key + ?Sized> Key for &K {
    fn find<'a>(&self, within: &'a Value) -> Option<&'a Value> {
        K::find(self, within)
    }

    fn find_mut<'a>(&self, within: &'a mut Value) -> Option<&'a mut Value> {
        K::find_mut(self, within)
    }

    fn slot<'a>(&self, within: &'a mut Value) -> &'a mut Value {
        K::slot(self, within)
    }
}

/// Whatever is missing reads as `null`.
impl<K: Key> ops::Index<K> for Value {
    type Output = Value;

    fn index(&self, key: K) -> &Value {
        static NULL: Value = Value::Null;
        key.find(self).unwrap_or(&NULL)
    }
}

impl<K: Key> ops::IndexMut<K> for Value {
    fn index_mut(&mut self, key: K) -> &mut Value {
        key.slot(self)
    }
}

impl Serialize for Value {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        match self {
            Value::Null => to.serialize_unit(),
            Value::Bool(flag) => to.serialize_bool(*flag),
            Value::Number(number) => number.serialize(to),
            Value::String(text) => to.serialize_str(text),
            Value::Array(items) => to.collect_seq(items),
            Value::Object(members) => members.serialize(to),
        }
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = if f.alternate() { serde_json::to_string_pretty(self) } else { serde_json::to_string(self) };
        f.write_str(&text.map_err(|_| fmt::Error)?)
    }
}

/// Converts plain types to a value, and compares a value with them.
macro_rules! plain_types {
    ($($type:ty),* => $convert:expr, $read:ident) => {$(
        impl From<$type> for Value {
            fn from(plain: $type) -> Value {
                $convert(plain.into())
            }
        }

        impl PartialEq<$type> for Value {
            fn eq(&self, plain: &$type) -> bool {
                self.$read() == Value::from(plain.to_owned()).$read()
            }
        }
    )*};
}

plain_types!(bool => Value::Bool, as_bool);
plain_types!(u16, u32, u64, usize, i32, i64 => Value::Number, as_number);
plain_types!(&str, String => Value::String, as_str);

impl PartialEq<str> for Value {
    fn eq(&self, text: &str) -> bool {
        self.as_str() == Some(text)
    }
}

/// JSON has no infinite numbers, so they become `null`.
impl From<f64> for Value {
    fn from(number: f64) -> Value {
        Number::from_f64(number).map_or(Value::Null, Value::Number)
    }
}

impl<T: Into<Value>> From<Option<T>> for Value {
    fn from(optional: Option<T>) -> Value {
        optional.map_or(Value::Null, Into::into)
    }
}

impl<T: Into<Value>> From<Vec<T>> for Value {
    fn from(items: Vec<T>) -> Value {
        items.into_iter().collect()
    }
}

impl<T: Into<Value>> FromIterator<T> for Value {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Value {
        Value::Array(items.into_iter().map(Into::into).collect())
    }
}
