//! Comparisons of names.

/// Normalizes a name that a person has typed, for comparison.
pub fn plain(name: &str) -> String {
    name.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// Whether a list has a name. It runs at compile time.
pub const fn is_listed(name: &str, list: &[&str]) -> bool {
    let mut index = 0;
    while index < list.len() && !is_same(list[index], name) {
        index += 1;
    }
    index < list.len()
}

/// The name itself. In a constant, a name that the list lacks is a compile error.
pub const fn listed<'a>(name: &'a str, list: &[&str]) -> &'a str {
    assert!(is_listed(name, list), "the list has no such name");
    name
}

/// Whether two names are equal. It runs at compile time, where `==` on strings is not available.
pub const fn is_same(left: &str, right: &str) -> bool {
    let (left, right) = (left.as_bytes(), right.as_bytes());
    if left.len() != right.len() {
        return false;
    }
    let mut index = 0;
    while index < left.len() && left[index] == right[index] {
        index += 1;
    }
    index == left.len()
}
