//! The way back from a key's number to its name, such as `balance`. Parsing a request records the name, so it is known before
//! any node sees the key.
//!
//! Cores know a key only as a hash of its name. Plans keep the text, and this module has it for display and for a user's program.

use std::ops::Range;
use std::sync::{Mutex, PoisonError};

/// The numbers that are hashes of names. No lower number has an entry here.
pub const HASHED: Range<u32> = 1 << 30..1 << 31;

/// The names that this program has parsed, sorted by number.
static NAMES: Mutex<Vec<(u32, String)>> = Mutex::new(Vec::new());

/// Records a name. The error is another name with the same number.
pub fn record(key: u32, name: &str) -> Result<(), String> {
    let mut names = NAMES.lock().unwrap_or_else(PoisonError::into_inner);
    match names.binary_search_by_key(&key, |(number, _)| *number) {
        Ok(at) if names[at].1 != name => return Err(names[at].1.clone()),
        Ok(_) => {}
        Err(at) => names.insert(at, (key, name.to_owned())),
    }
    Ok(())
}

/// The name that a plan or an action has given to a key.
pub fn name_of(key: u32) -> Option<String> {
    if key < HASHED.start {
        return None;
    }
    let names = NAMES.lock().unwrap_or_else(PoisonError::into_inner);
    let at = names.binary_search_by_key(&key, |(number, _)| *number).ok()?;
    Some(names[at].1.clone())
}

/// The key with this name. It may be another run's, so only compare it with the keys of requests.
pub fn key_of(name: &str) -> Option<u32> {
    let names = NAMES.lock().unwrap_or_else(PoisonError::into_inner);
    names.iter().find(|(_, known)| known == name).map(|(key, _)| *key)
}
