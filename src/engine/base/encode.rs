//! The canonical encoding and the two fingerprints made of it.
//!
//! Fixed width, little endian, lengths as u64: never Rust's in-memory layout and never `derive(Hash)`, which differ
//! between 32 and 64 bits. The same bytes natively and in wasm give the same XXH3-128 fingerprint.

use super::renaming::Renaming;
use super::{Chunked, LocalTime, NodeId, OpId};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::fmt;
use std::sync::Arc;
use xxhash_rust::xxh3::{Xxh3, xxh3_128};

/// A value with a canonical encoding. Within one type, equal encodings mean equal values. [`encode_fields!`](crate::encode_fields)
/// implements it.
pub trait Encode {
    /// Appends the canonical bytes.
    fn encode(&self, to: &mut Encoder);
}

/// Collects canonical bytes. For a search it may rename nodes: it then writes a new id for each [`NodeId`].
#[derive(Clone, Debug, Default)]
pub struct Encoder {
    bytes: Vec<u8>,
    renaming: Option<Renaming>,
}

impl Encoder {
    /// An empty encoder.
    pub fn new() -> Encoder {
        Encoder::default()
    }

    /// An empty encoder with room for the state of a small cluster.
    pub fn for_state() -> Encoder {
        Encoder { bytes: Vec::with_capacity(2048), renaming: None }
    }

    /// Forgets its bytes, and renames nodes from now on if there is a renaming.
    pub fn restart(&mut self, renaming: Option<Renaming>) {
        self.bytes.clear();
        self.renaming = renaming;
    }

    /// The renaming in force.
    #[inline]
    pub fn renaming(&self) -> Option<&Renaming> {
        self.renaming.as_ref()
    }

    /// Forgets everything but keeps its memory.
    pub fn clear(&mut self) {
        self.bytes.clear();
    }

    /// The bytes encoded so far.
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// Appends one byte.
    #[inline]
    pub fn u8(&mut self, value: u8) {
        self.bytes.push(value);
    }

    /// Appends two bytes.
    #[inline]
    pub fn u16(&mut self, value: u16) {
        self.bytes.extend_from_slice(&value.to_le_bytes());
    }

    /// Appends four bytes.
    #[inline]
    pub fn u32(&mut self, value: u32) {
        self.bytes.extend_from_slice(&value.to_le_bytes());
    }

    /// Appends eight bytes.
    #[inline]
    pub fn u64(&mut self, value: u64) {
        self.bytes.extend_from_slice(&value.to_le_bytes());
    }

    /// Appends eight bytes.
    #[inline]
    pub fn i64(&mut self, value: i64) {
        self.u64(value as u64);
    }

    /// Appends sixteen bytes.
    #[inline]
    pub fn u128(&mut self, value: u128) {
        self.bytes.extend_from_slice(&value.to_le_bytes());
    }

    /// Appends one byte, 0 or 1.
    #[inline]
    pub fn bool(&mut self, value: bool) {
        self.u8(value as u8);
    }

    /// Appends a list's length; its items follow.
    #[inline]
    pub fn len(&mut self, len: usize) {
        self.u64(len as u64);
    }

    /// Appends a text as length and UTF-8 bytes.
    pub fn text(&mut self, value: &str) {
        self.len(value.len());
        self.bytes.extend_from_slice(value.as_bytes());
    }

    /// Appends something that knows its encoding.
    #[inline]
    pub fn put(&mut self, value: &impl Encode) {
        value.encode(self);
    }

    /// Appends 0 for `None`, 1 and the value for `Some`.
    pub fn option(&mut self, value: Option<&impl Encode>) {
        self.bool(value.is_some());
        if let Some(value) = value {
            value.encode(self);
        }
    }

    /// Appends the length and the items.
    pub fn list<'a, T: Encode + 'a>(&mut self, items: impl ExactSizeIterator<Item = &'a T>) {
        self.len(items.len());
        items.for_each(|item| item.encode(self));
    }

    /// Appends the same 16 bytes for any order of the items: the sum of their fingerprints.
    pub fn unordered<T>(&mut self, items: impl Iterator<Item = T>, mut encode: impl FnMut(&mut Encoder, T)) {
        let (start, mut sum) = (self.bytes.len(), 0u128);
        for item in items {
            encode(self, item);
            sum = sum.wrapping_add(self.take_fingerprint(start));
        }
        self.u128(sum);
    }

    /// Removes the bytes from `start` onward, and returns their fingerprint.
    #[inline(never)]
    fn take_fingerprint(&mut self, start: usize) -> u128 {
        let fingerprint = xxh3_128(&self.bytes[start..]);
        self.bytes.truncate(start);
        fingerprint
    }

    /// Appends a list whose order follows from the node ids in its items. Under a renaming that order means nothing.
    pub fn put_by_id(&mut self, items: impl ExactSizeIterator<Item: Encode>) {
        self.len(items.len());
        match self.renaming {
            None => items.for_each(|item| self.put(&item)),
            Some(_) => self.unordered(items, |to, item| to.put(&item)),
        }
    }

    /// Appends something for each of the first `count` nodes. Under a renaming it moves with its node.
    pub fn per_node(&mut self, count: usize, mut encode: impl FnMut(&mut Encoder, NodeId)) {
        let nodes = (0..count as u16).map(NodeId);
        match self.renaming {
            None => nodes.for_each(|node| encode(self, node)),
            Some(_) => self.unordered(nodes, |to, node| {
                to.put(&node);
                encode(to, node);
            }),
        }
    }

    /// The fingerprint of what was collected.
    pub fn fingerprint(&self) -> Fingerprint {
        Fingerprint(xxh3_128(&self.bytes))
    }
}

macro_rules! encode_as {
    ($($type:ty => $method:ident),*) => {$(
        impl Encode for $type {
            #[inline]
            fn encode(&self, to: &mut Encoder) {
                to.$method(*self);
            }
        }
    )*};
}
encode_as!(u8 => u8, u16 => u16, u32 => u32, u64 => u64, i64 => i64, u128 => u128, bool => bool, usize => len);

/// For requests and records without content.
impl Encode for () {
    fn encode(&self, _: &mut Encoder) {}
}

/// Implements [`Encode`] from a list of all fields of a type. The fields are encoded in the order of the list.
///
/// - `field => value` encodes another value in the field's place. The expression sees all fields, as references.
/// - `; skip a, b` names the fields that have no bytes of their own: settings, statistics, caches.
/// - `3 => Variant` puts the byte 3 before a variant's fields. `enum Message by path::to::kind { .. }` takes that byte from a
///   function instead. Without either, other bytes must tell the variants apart.
///
/// ```
/// use netsplit_base::{Encoder, NodeId, encode_fields};
///
/// enum Role { Follower(NodeId), Leader { acks: u8 } }
/// encode_fields!(enum Role { 0 => Follower(leader), 1 => Leader { acks } });
///
/// struct Server { term: u16, role: Role, deadline_us: Option<u64>, elections: u64 }
/// encode_fields!(Server { term, role, deadline_us => deadline_us.is_some(); skip elections });
///
/// let mut to = Encoder::new();
/// to.put(&Server { term: 7, role: Role::Leader { acks: 2 }, deadline_us: None, elections: 9 });
/// assert_eq!(to.bytes(), [7, 0, 1, 2, 0]);
/// ```
///
/// A forgotten field would give two different states the same fingerprint, so it does not compile. The compiler's message for it
/// is misleading: "pattern requires `..` due to inaccessible fields".
///
/// ```compile_fail
/// struct Server { term: u64, voted: bool }
/// netsplit_base::encode_fields!(Server { term });
/// ```
///
/// It must be encoded or skipped:
///
/// ```
/// struct Server { term: u64, voted: bool }
/// netsplit_base::encode_fields!(Server { term, voted });
/// ```
#[macro_export]
macro_rules! encode_fields {
    (enum $type:ident $(<$($generic:ident),+>)? $(by $tag_of:path)? {$(
        $($tag:literal =>)? $variant:ident
        $(($($item:ident $(=> $item_value:expr)?),+))?
        $({ $($field:ident $(=> $value:expr)?),+ $(; skip $($skipped:ident),+)? })?
    ),+ $(,)?}) => {
        impl $(<$($generic: $crate::Encode),+>)? $crate::Encode for $type $(<$($generic),+>)? {
            fn encode(&self, to: &mut $crate::Encoder) {
                $(to.u8($tag_of(self));)?
                match self {$(
                    Self::$variant $(($($item),+))? $({ $($field,)+ $($($skipped: _),+)? })? => {
                        $(to.u8($tag);)?
                        $($($crate::encode_fields!(@value $item $($item_value)?).encode(to);)+)?
                        $($($crate::encode_fields!(@value $field $($value)?).encode(to);)+)?
                    }
                )+}
            }
        }
    };
    ($type:ident $(<$($generic:ident),+>)?
        $(($($item:ident $(=> $item_value:expr)?),+))?
        $({ $($field:ident $(=> $value:expr)?),+ $(,)? $(; skip $($skipped:ident),+)? })?
    ) => {
        impl $(<$($generic: $crate::Encode),+>)? $crate::Encode for $type $(<$($generic),+>)? {
            #[inline]
            fn encode(&self, to: &mut $crate::Encoder) {
                let Self $(($($item),+))? $({ $($field,)+ $($($skipped),+)? })? = self;
                $($($(let _ = $skipped;)+)?)?
                $($($crate::encode_fields!(@value $item $($item_value)?).encode(to);)+)?
                $($($crate::encode_fields!(@value $field $($value)?).encode(to);)+)?
            }
        }
    };
    (@value $field:ident) => { $field };
    (@value $field:ident $value:expr) => { $value };
}
pub use encode_fields;

impl Encode for NodeId {
    #[inline]
    fn encode(&self, to: &mut Encoder) {
        to.u16(to.renaming().map_or(*self, |renaming| renaming.of(*self)).0);
    }
}

encode_fields!(OpId { client, n });
encode_fields!(LocalTime { monotonic_us, wall_us });

/// Implements [`Encode`] for containers. Each row has the type parameters, the type and the body.
macro_rules! encode_containers {
    ($([$($generics:tt)*] $type:ty, |$value:pat_param, $to:ident| $body:expr;)*) => {$(
        impl<$($generics)*> Encode for $type {
            #[inline]
            fn encode(&self, $to: &mut Encoder) {
                let $value = self;
                $body;
            }
        }
    )*};
}
encode_containers! {
    [T: Encode + ?Sized] &T, |value, to| T::encode(value, to);
    [T: Encode + ?Sized] Arc<T>, |value, to| T::encode(value, to);
    [T: Encode] Option<T>, |value, to| to.option(value.as_ref());
    [T: Encode] [T], |values, to| to.list(values.iter());
    [T: Encode] Vec<T>, |values, to| to.list(values.iter());
    [T: Encode] VecDeque<T>, |values, to| to.list(values.iter());
    [T: Encode] BTreeSet<T>, |values, to| to.list(values.iter());
    [T: Encode + Clone, const N: usize] Chunked<T, N>, |values, to| {
        to.len(values.len());
        values.iter().for_each(|value| to.put(value))
    };
    [K: Encode, V: Encode] BTreeMap<K, V>, |map, to| list(map.iter()).encode(to);
    [V: Encode] super::NodeMap<V>, |map, to| to.put_by_id(map.iter());
    [A: Encode, B: Encode] (A, B), |(a, b), to| { to.put(a); to.put(b) };
    [A: Encode, B: Encode, C: Encode] (A, B, C), |(a, b, c), to| { to.put(a); to.put(b); to.put(c) };
    [A: Encode, B: Encode, C: Encode, D: Encode] (A, B, C, D), |(a, b, c, d), to| { to.put(a); to.put(b); to.put(c); to.put(d) };
    [F: Fn(&mut Encoder)] EncodeWith<F>, |with, to| with.0(to);
}

/// A value that a closure encodes.
struct EncodeWith<F>(F);

/// Encodes the number of the values, then the values.
pub fn list(values: impl ExactSizeIterator<Item: Encode> + Clone) -> impl Encode {
    (values.len(), items(values))
}

/// Encodes the values without their number, which the settings or other bytes must imply.
pub fn items(values: impl IntoIterator<Item: Encode> + Clone) -> impl Encode {
    EncodeWith(move |to: &mut Encoder| values.clone().into_iter().for_each(|value| to.put(&value)))
}

/// Encodes a list that has a value for each node, by id. If a search renames the nodes, each value moves with its node.
pub fn per_node<T: Encode>(values: &[T]) -> impl Encode {
    (values.len(), EncodeWith(move |to: &mut Encoder| to.per_node(values.len(), |to, node| to.put(&values[node.index()]))))
}

/// Encodes the value if the condition is true, and otherwise nothing.
pub fn when(condition: bool, value: impl Encode) -> impl Encode {
    EncodeWith(move |to: &mut Encoder| condition.then_some(&value).into_iter().for_each(|value| to.put(value)))
}

/// A 128-bit hash of a run or a state, shown as 32 hexadecimal digits.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize)]
pub struct Fingerprint(pub u128);

impl fmt::Display for Fingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}", self.0)
    }
}

impl fmt::Debug for Fingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::str::FromStr for Fingerprint {
    type Err = std::num::ParseIntError;
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        u128::from_str_radix(text, 16).map(Fingerprint)
    }
}

/// A 32-bit hash of canonical bytes, for uses where collisions are harmless.
pub fn digest(bytes: &[u8]) -> u32 {
    xxh3_128(bytes) as u32
}

/// The rolling hash of a run: feed it every executed event, ask for the fingerprint at any moment.
#[derive(Clone)]
pub struct RunHash(Xxh3);

impl Default for RunHash {
    fn default() -> Self {
        RunHash(Xxh3::new())
    }
}

impl RunHash {
    /// Continues the hash with the canonical bytes of one event.
    #[inline]
    pub fn update(&mut self, bytes: &[u8]) {
        self.0.update(bytes);
    }

    /// The fingerprint so far.
    pub fn fingerprint(&self) -> Fingerprint {
        Fingerprint(self.0.digest128())
    }
}

impl fmt::Debug for RunHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "RunHash({})", self.fingerprint())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn encodings_are_fixed_width_little_endian() {
        let mut to = Encoder::new();
        to.u16(0x0102);
        to.option(Some(&3u32));
        to.option(None::<&u32>);
        to.text("é");
        assert_eq!(to.bytes(), [2, 1, 1, 3, 0, 0, 0, 0, 2, 0, 0, 0, 0, 0, 0, 0, 0xC3, 0xA9]);
    }

    #[test]
    fn containers_have_a_length_or_a_tag_and_tuples_have_neither() {
        let mut to = Encoder::new();
        to.put(&(BTreeMap::from([(4u8, Some(5u8))]), items([6u8, 7]), when(false, 8u8), when(true, Arc::new(9u8))));
        assert_eq!(to.bytes(), [1, 0, 0, 0, 0, 0, 0, 0, 4, 1, 5, 6, 7, 9]);
    }

    #[test]
    fn a_rolling_hash_equals_the_hash_of_all_bytes() {
        let bytes: Vec<u8> = (0..5_000u32).map(|i| (i % 251) as u8).collect();
        let mut rolling = RunHash::default();
        bytes.chunks(37).for_each(|chunk| rolling.update(chunk));
        assert_eq!(rolling.fingerprint().0, xxh3_128(&bytes));
    }
}
