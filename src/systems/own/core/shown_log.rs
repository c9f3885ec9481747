//! The log that a server shows, which may begin after a snapshot.

use super::long_list::LongList;
use super::raw::parts;
use super::table::canonical;
use netsplit_base::key_names;
use netsplit_json::Value;
use std::rc::Rc;
use xxhash_rust::xxh3::xxh3_64_with_seed;

/// The members that say when an entry was accepted. Outside Raft, servers may differ in them for the same command.
const EPOCH_KEYS: [&str; 3] = [r#""term""#, r#""ballot""#, r#""view""#];
/// The depth below which values are hashed as they are written.
const DEPTH_MAX: usize = 32;

/// A log whose indexes count from 1. Clones share their entries.
#[derive(Clone, Debug, Default)]
pub struct ShownLog {
    /// The number of indexes before the stored entries.
    skipped: u64,
    /// The index after which the log begins, from `skipped` to the last index. Compacted entries stay stored, because one step can
    /// both commit an entry and compact it.
    snapshot_index: u64,
    stored: LongList<ShownEntry>,
}

#[derive(Clone, Debug)]
pub struct ShownEntry {
    /// Its term, ballot or view, or else 0.
    pub term: u64,
    /// `null` in a hole.
    pub json: Rc<str>,
    /// The hash of the entry without its term, ballot or view.
    pub command_hash: u64,
    /// The hash of the whole entry.
    hash: u64,
    /// The hash of its log's stored entries up to this one. It is a sum, so a difference of two is the hash of the entries between.
    pub prefix_hash: u64,
}

impl ShownLog {
    pub fn last_index(&self) -> u64 {
        self.skipped + self.stored.count() as u64
    }

    /// The index after which the log begins; 0 without a snapshot.
    pub fn snapshot_index(&self) -> u64 {
        self.snapshot_index
    }

    /// `None` inside the snapshot, in a hole, and beyond the end.
    pub fn get(&self, index: u64) -> Option<&ShownEntry> {
        self.stored(index).filter(|entry| index > self.snapshot_index && *entry.json != *"null")
    }

    /// The last entry that was shown at an index, even if it has been compacted since.
    pub fn stored(&self, index: u64) -> Option<&ShownEntry> {
        self.stored.get(usize::try_from(index.checked_sub(self.skipped + 1)?).ok()?)
    }

    /// 0 just before the stored entries, and otherwise `None` outside them.
    pub fn prefix_hash(&self, index: u64) -> Option<u64> {
        if index == self.skipped { Some(0) } else { self.stored(index).map(|entry| entry.prefix_hash) }
    }

    /// Whether this entry of another log is at this index, after the same earlier entries. Both logs must begin at index 1.
    pub fn has(&self, index: u64, entry: &ShownEntry) -> bool {
        self.prefix_hash(index) == Some(entry.prefix_hash)
    }

    /// The last term and the length, by which voters compare logs.
    pub fn end(&self) -> (u64, u64) {
        (self.stored.last().map_or(0, |entry| entry.term), self.last_index())
    }

    pub fn push(&mut self, entry: ShownEntry) {
        let hash = xxh3_64_with_seed(&entry.hash.to_le_bytes(), self.last_index());
        let prefix_hash = hash.wrapping_add(self.stored.last().map_or(0, |last| last.prefix_hash));
        self.stored.push(ShownEntry { prefix_hash, ..entry });
    }

    /// Makes an index the last one. Beyond the end, that leaves an empty log which begins after it.
    pub fn end_at(&mut self, index: u64) {
        if index < self.skipped || index > self.last_index() {
            *self = ShownLog { skipped: index, snapshot_index: index, stored: LongList::default() };
        }
        self.stored.truncate((index - self.skipped) as usize);
        self.snapshot_index = self.snapshot_index.min(index);
    }

    /// Lets a snapshot replace the entries up to an index.
    pub fn compact(&mut self, index: u64) {
        if index > self.last_index() {
            self.end_at(index);
        }
        self.snapshot_index = self.snapshot_index.max(index);
    }
}

/// The hash of a JSON value, whatever its spacing, its escapes and the order of its keys.
pub fn hash_of(json: &str) -> u64 {
    hash_to_depth(json, DEPTH_MAX)
}

fn hash_to_depth(json: &str, depth: usize) -> u64 {
    let mut hash = 0_u64;
    match json.bytes().next().filter(|_| depth > 0) {
        Some(b'{') => {
            for member in parts(json).chunks_exact(2) {
                hash = hash.wrapping_add(hash_of_member(member, depth - 1));
            }
        }
        Some(b'[') => {
            hash = 1;
            for item in parts(json) {
                hash = xxh3_64_with_seed(&hash_to_depth(item, depth - 1).to_le_bytes(), hash);
            }
        }
        Some(b'"') if json.contains('\\') => hash = xxh3_64_with_seed(canonical(json).as_bytes(), 0),
        _ => hash = xxh3_64_with_seed(json.as_bytes(), 0),
    }
    hash
}

/// `member` is a key and its value.
fn hash_of_member(member: &[&str], depth: usize) -> u64 {
    xxh3_64_with_seed(&hash_of(member[0]).to_le_bytes(), hash_to_depth(member[1], depth))
}

/// Collects the updates in a value and in all values inside it.
fn collect_updates(json: &Value, updates: &mut Vec<(u32, i64)>) {
    let key = match &json["key"] {
        Value::String(name) => key_names::key_of(name),
        number => number.as_u64().and_then(|key| u32::try_from(key).ok()),
    };
    updates.extend(key.zip(json["to"].as_i64().or(json["value"].as_i64())));
    let members = json.as_object().into_iter().flat_map(|members| members.values());
    for inner in members.chain(json.as_array().into_iter().flatten()) {
        collect_updates(inner, updates);
    }
}

impl ShownEntry {
    /// Reads any JSON value.
    pub fn new(json: &str) -> ShownEntry {
        let mut entry = ShownEntry { term: 0, json: json.into(), command_hash: 0, hash: 0, prefix_hash: 0 };
        if !json.starts_with('{') {
            let hash = hash_of(json);
            return ShownEntry { command_hash: hash, hash, ..entry };
        }
        for member in parts(json).chunks_exact(2) {
            let hash = hash_of_member(member, DEPTH_MAX);
            entry.hash = entry.hash.wrapping_add(hash);
            if !EPOCH_KEYS.contains(&member[0]) {
                entry.command_hash = entry.command_hash.wrapping_add(hash);
            } else if entry.term == 0 || member[0] == EPOCH_KEYS[0] {
                entry.term = member[1].parse().unwrap_or(0);
            }
        }
        entry
    }

    /// The key and the new value of each request in the entry that has kept the names of its fields.
    pub fn updates(&self) -> Vec<(u32, i64)> {
        let mut updates = Vec::new();
        collect_updates(&netsplit_json::parse(&self.json).unwrap_or_default(), &mut updates);
        updates
    }

    /// Whether a number occurs in the entry, also inside a string. The entry's own term does not count.
    pub fn contains(&self, value: i64) -> bool {
        let (digits, parts) = (value.unsigned_abs().to_string(), parts(&self.json));
        let mut texts = parts.chunks_exact(2).filter(|member| member[0] != "\"term\"").flatten();
        texts.any(|text| text.split(|it: char| !it.is_ascii_digit()).any(|number| number == digits))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_values_have_one_hash_and_others_differ() {
        assert_eq!(hash_of(r#"{"a":[1,"A"],"b":{}}"#), hash_of(r#"{ "b": {}, "a": [1, "\u0041"] }"#));
        let values = ["{}", "[]", "[[]]", "[1,2]", "[2,1]", "1", r#""1""#, r#"{"a":1,"b":2}"#, r#"{"a":2,"b":1}"#];
        for (n, value) in values.iter().enumerate() {
            assert!(values[..n].iter().all(|other| hash_of(other) != hash_of(value)), "{value}");
        }
    }
}
