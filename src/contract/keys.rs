//! Names of keys, as operations and descriptions write them: x, y, z, k3, k4, ... The highest numbers are seats such as 14A,
//! and two below them are the accounts of Ann and Bob. Numbers beyond 32 bits hold short words, such as the values of Paxos.

const FIRST: [&str; 3] = ["x", "y", "z"];

/// How many keys have a letter.
pub(crate) const LETTERS: u32 = FIRST.len() as u32;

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
    FIRST.get(usize::try_from(key).unwrap_or(usize::MAX)).map_or_else(|| format!("k{key}"), |name| (*name).to_owned())
}

/// Packs a word of letters and digits into a number, whose [`name`] is the word again.
pub(crate) fn word(word: &str) -> Result<u64, String> {
    let mut bytes = [0; 8];
    if word.is_empty() || word.len() > bytes.len() || !word.chars().all(char::is_alphanumeric) {
        return Err(format!("\"{word}\" is not a valid value; use up to 8 letters or digits (an umlaut counts twice)"));
    }
    bytes[..word.len()].copy_from_slice(word.as_bytes());
    Ok(u64::from_be_bytes(bytes))
}

/// The key of a person's account.
pub(crate) fn payee(name: &str) -> Option<u32> {
    PAYEES.into_iter().find(|(known, _)| *known == name).map(|(_, number)| number)
}

/// Whether a key is a seat.
pub(crate) fn is_seat(key: u32) -> bool {
    (FIRST_SEAT..u32::MAX).contains(&key)
}

/// Parses the name of a seat, in either case.
pub(crate) fn seat(name: &str) -> Option<u32> {
    let letter = name.bytes().last().filter(u8::is_ascii_alphabetic)?.to_ascii_uppercase();
    let row = name[..name.len() - 1].parse::<u32>().ok().filter(|row| *row < 100)?;
    Some(FIRST_SEAT + row * 26 + u32::from(letter - b'A'))
}

/// Parses a key name. The error uses `noun`, this system's word for a key (`key`, `account`).
pub(crate) fn number(name: &str, noun: &str) -> Result<u32, String> {
    if let Some(known) = FIRST.iter().position(|key| *key == name) {
        return Ok(known as u32);
    }
    let number = name.strip_prefix('k').and_then(|digits| digits.parse::<u32>().ok());
    let number = number.filter(|number| *number >= LETTERS);
    number.ok_or_else(|| format!("\"{name}\" is not a valid {noun}; use x, y, z, k3, k4, ..."))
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
        for text in ["x", "Paris", "Zürich", "Helsinki", "42"] {
            assert_eq!(word(text).map(name).as_deref(), Ok(text));
        }
        assert!(["", "Stockholm", "New York", "a\0"].map(word).iter().all(Result::is_err));
    }

    #[test]
    fn keys_have_one_name_each() {
        for key in 0..10_u32 {
            assert_eq!(number(&name(key), "key"), Ok(key));
        }
        assert!(number("k2", "key").is_err() && number("", "key").is_err() && number("cart", "key").is_err());
    }
}
