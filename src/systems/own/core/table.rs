//! A hash table for JSON keys whose clones share their memory, so that a checkpoint costs only what has changed.

use super::raw::parts;
use netsplit_base::{Chunked, digest, sorted};
use std::rc::Rc;

const BUCKETS: usize = 4096;
/// The depth below which values are compared as they are written.
const DEPTH_MAX: usize = 32;

#[derive(Clone, Debug)]
struct Entry<V> {
    key: Rc<str>,
    value: V,
    /// The previous entry of the same bucket.
    previous: Option<u32>,
}

/// A map that keeps its entries in the order of their first insertion.
#[derive(Clone, Debug)]
pub struct Table<V> {
    /// The newest entry of each bucket; empty until the first insertion.
    buckets: Chunked<Option<u32>, 256>,
    entries: Chunked<Entry<V>>,
}

impl<V> Default for Table<V> {
    fn default() -> Self {
        Table { buckets: Chunked::default(), entries: Chunked::default() }
    }
}

impl<V: Clone> Table<V> {
    pub fn get(&self, key: &str) -> Option<&V> {
        self.position(key).map(|at| &self.entries[at].value)
    }

    /// Sets a key's value, and returns the old one.
    pub fn insert(&mut self, key: Rc<str>, value: V) -> Option<V> {
        if let Some(at) = self.position(&key) {
            return self.entries.get_mut(at).map(|entry| std::mem::replace(&mut entry.value, value));
        }
        self.buckets.extend(std::iter::repeat_n(None, BUCKETS - self.buckets.len()));
        let previous = self.buckets.get_mut(bucket(&key))?.replace(self.entries.len() as u32);
        self.entries.push(Entry { key, value, previous });
        None
    }

    pub fn iter(&self) -> impl Iterator<Item = (&str, &V)> {
        self.entries.iter().map(|entry| (&*entry.key, &entry.value))
    }

    fn position(&self, key: &str) -> Option<usize> {
        let chain = std::iter::successors(*self.buckets.get(bucket(key))?, |at| self.entries[*at as usize].previous);
        chain.map(|at| at as usize).find(|at| *self.entries[*at].key == *key)
    }
}

fn bucket(key: &str) -> usize {
    digest(key.as_bytes()) as usize % BUCKETS
}

/// One spelling for equal JSON values. Numbers keep their digits, because parsing would round those beyond 64 bits.
pub fn canonical(json: &str) -> Rc<str> {
    respelled(json, DEPTH_MAX).into()
}

fn respelled(json: &str, depth: usize) -> String {
    let inner = || Vec::from_iter(parts(json).into_iter().map(|part| respelled(part, depth - 1)));
    match json.bytes().next().filter(|_| depth > 0) {
        Some(b'[') => format!("[{}]", inner().join(",")),
        Some(b'{') => {
            let mut members: Vec<String> = inner().chunks(2).map(|pair| pair.join(":")).collect();
            sorted::sort_by(&mut members, Ord::cmp);
            format!("{{{}}}", members.join(","))
        }
        Some(b'"') => netsplit_json::parse(json).map_or_else(|_| json.to_owned(), |text| text.to_string()),
        _ => json.to_owned(),
    }
}
