//! Names of keys, as operations and descriptions write them: x, y, z, k3, k4, ... The highest numbers are seats such as 14A,
//! and two below them are the accounts of Ann and Bob. Numbers beyond 32 bits hold short words, such as the values of Paxos.
//!
//! Any other name, such as `balance`, stands for a hash of its text. So its number depends on nothing else in the plan, and an
//! action that brings a new name changes no other event. Plans keep the text, and parsing it records the way back for [`name`].

use netsplit_base::encode::digest;
use netsplit_base::key_names::{self, HASHED};
use netsplit_sim::plan::Plan;

/// The most characters of a name.
const NAME_MAX: usize = 24;

/// The most characters of a word.
const WORD_MAX: usize = 12;

/// The end of the error for a malformed name.
pub const NAME_RULE: &str = "use up to 24 letters and digits, starting with a letter or /; _ - . : and / may stand between them";

const FIRST: [&str; 3] = ["x", "y", "z"];

/// How many keys have a letter.
pub const LETTERS: u32 = FIRST.len() as u32;

/// The number of the seat 0A. Rows go up to 99, and letters to Z.
const FIRST_SEAT: u32 = u32::MAX - 100 * 26;

/// The accounts that lessons pay into, with their numbers.
const PAYEES: [(&str, u32); 2] = [("Ann", FIRST_SEAT - 2), ("Bob", FIRST_SEAT - 1)];

/// The name of a key.
pub fn name(key: impl Into<u64>) -> String {
    let key = key.into();
    if key >> 56 != 0 {
        return String::from_utf8_lossy(&key.to_be_bytes()).trim_end_matches('\0').to_owned();
    }
    if let Some(seat) = u32::try_from(key).ok().filter(|key| is_seat(*key)).map(|key| key - FIRST_SEAT) {
        return format!("{}{}", seat / 26, char::from(b'A' + (seat % 26) as u8));
    }
    if let Some((name, _)) = PAYEES.into_iter().find(|(_, number)| u64::from(*number) == key) {
        return name.to_owned();
    }
    if let Some(name) = u32::try_from(key).ok().and_then(key_names::name_of) {
        return name;
    }
    FIRST.get(usize::try_from(key).unwrap_or(usize::MAX)).map_or_else(|| format!("k{key}"), |name| (*name).to_owned())
}

/// The number of a name such as `balance`; `None` for x, k3 and other text.
pub fn named(name: &str) -> Option<u32> {
    number(name, "key").ok().filter(|key| HASHED.contains(key))
}

/// The key that a picture shows before the first request: the first planned one if it has a name, otherwise x.
pub fn first_of(plan: &Plan) -> u32 {
    plan.workload.operations.first().and_then(|planned| named(&planned.operation.key)).unwrap_or(0)
}

/// Packs a word of letters and digits into a number, whose [`name`] is the word again. One of more than 8 bytes is hashed.
pub fn word(word: &str) -> Result<u64, String> {
    let mut bytes = [0; 8];
    if word.is_empty() || word.chars().count() > WORD_MAX || !word.chars().all(char::is_alphanumeric) {
        return Err(format!("\"{word}\" is not a valid value; use up to {WORD_MAX} letters or digits"));
    }
    if word.len() > bytes.len() {
        return hashed(word).map(u64::from);
    }
    bytes[..word.len()].copy_from_slice(word.as_bytes());
    Ok(u64::from_be_bytes(bytes))
}

/// The key of a person's account.
pub fn payee(name: &str) -> Option<u32> {
    PAYEES.into_iter().find(|(known, _)| *known == name).map(|(_, number)| number)
}

/// Whether a key is a seat.
pub fn is_seat(key: u32) -> bool {
    (FIRST_SEAT..u32::MAX).contains(&key)
}

/// Parses the name of a seat, in either case.
pub fn seat(name: &str) -> Option<u32> {
    let letter = name.bytes().last().filter(u8::is_ascii_alphabetic)?.to_ascii_uppercase();
    let row = name[..name.len() - 1].parse::<u32>().ok().filter(|row| *row < 100)?;
    Some(FIRST_SEAT + row * 26 + u32::from(letter - b'A'))
}

/// Parses a key name. The error uses `noun`, this system's word for a key (`key`, `account`).
pub fn number(name: &str, noun: &str) -> Result<u32, String> {
    if let Some(known) = FIRST.iter().position(|key| *key == name) {
        return Ok(known as u32);
    }
    if let Some(number) = numbered(name)
        && former_spelling(name).is_none()
    {
        return Ok(number);
    }
    if !is_well_formed(name) {
        return Err(format!("\"{}\" is not a valid {noun}; {NAME_RULE}", name.replace(char::is_control, "?")));
    }
    hashed(name)
}

/// The number in a name such as `k3` or `k03`.
fn numbered(name: &str) -> Option<u32> {
    name.strip_prefix('k')?.parse().ok().filter(|number| *number >= LETTERS)
}

/// The other key that earlier releases took this one for: `k3` for `k03`.
pub fn former_spelling(name: &str) -> Option<String> {
    let number = numbered(name)?;
    name[1..].starts_with(['0', '+']).then(|| format!("k{number}"))
}

fn hashed(name: &str) -> Result<u32, String> {
    let key = payee(name).unwrap_or(HASHED.start + digest(name.as_bytes()) % (HASHED.end - HASHED.start));
    key_names::record(key, name).map_err(|other| format!("\"{name}\" has the same hash as \"{other}\"; rename one of them"))?;
    Ok(key)
}

/// No character of a name has a meaning in markup, in a template or in a terminal.
pub fn is_well_formed(name: &str) -> bool {
    let is_allowed = |letter: char| letter.is_alphanumeric() || matches!(letter, '_' | '-' | '.' | ':' | '/');
    let has_plain_ends =
        name.starts_with(|first: char| first.is_alphabetic() || first == '/') && name.ends_with(char::is_alphanumeric);
    has_plain_ends && name.chars().count() <= NAME_MAX && name.chars().all(is_allowed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seat_numbers_round_trip() {
        let again = |written| seat(written).map(name);
        assert_eq!(["0A", "14a", "99Z"].map(again), ["0A", "14A", "99Z"].map(|name| Some(name.to_owned())));
        assert_eq!(["100A", "A", "14", "14ä", "x", ""].map(seat), [None; 6]);
    }

    #[test]
    fn words_keep_their_spelling() {
        for text in ["x", "Paris", "Zürich", "Helsinki", "Stockholm", "42"] {
            assert_eq!(word(text).map(name).as_deref(), Ok(text));
        }
        assert!(["", "Gelsenkirchen", "New York", "a\0"].map(word).iter().all(Result::is_err));
    }

    #[test]
    fn keys_have_one_name_each() {
        for key in 0..10_u32 {
            assert_eq!(number(&name(key), "key"), Ok(key));
        }
        for text in ["k2", "X", "cart", "Ann", "user:42"] {
            assert_eq!(number(text, "key").map(name).as_deref(), Ok(text));
        }
    }
}
