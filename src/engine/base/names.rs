//! Comparisons of names.

/// Normalizes a name that a person has typed, for comparison.
pub fn plain(name: &str) -> String {
    name.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// Whether a list has a name. It runs at compile time.
pub const fn is_listed(name: &str, list: &[&str]) -> bool {
    match list {
        [] => false,
        [first, rest @ ..] => is_same(first, name) || is_listed(name, rest),
    }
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
