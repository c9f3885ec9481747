//! Takes valid JSON apart without parsing its values. A program's data then passes byte for byte, whereas parsing would round
//! fractions and refuse strings that JavaScript allows.

use crate::base::json::outside_strings;

/// The texts of a list's items, or of an object's keys and values in turn.
pub fn parts(json: &str) -> Vec<&str> {
    let (mut parts, mut depth, mut start) = (Vec::new(), 0_usize, 0);
    for (at, byte) in outside_strings(json) {
        if depth == 1 && matches!(byte, b',' | b':' | b']' | b'}') {
            parts.extend(Some(json[start..at].trim()).filter(|part| !part.is_empty()));
            start = at + 1;
        }
        match byte {
            b'[' | b'{' if depth == 0 => (depth, start) = (1, at + 1),
            b'[' | b'{' => depth += 1,
            b']' | b'}' => depth = depth.saturating_sub(1),
            _ => {}
        }
    }
    parts
}

/// The members of an object.
pub struct Members<'a>(Vec<&'a str>);

impl<'a> Members<'a> {
    /// `None` if the text is another kind of value.
    pub fn of(json: &'a str) -> Option<Members<'a>> {
        json.trim_start().starts_with('{').then(|| Members(parts(json)))
    }

    /// The JSON text of a member. `null` counts as absent.
    pub fn get(&self, key: &str) -> Option<&'a str> {
        self.0.chunks_exact(2).find(|pair| unquoted(pair[0]) == Some(key)).map(|pair| pair[1]).filter(|value| *value != "null")
    }

    /// A member that is a string. One with half a surrogate pair keeps its escapes.
    pub fn text(&self, key: &str) -> Option<String> {
        let json = self.get(key)?;
        let escaped = unquoted(json)?;
        Some(serde_json::from_str(json).unwrap_or_else(|_| escaped.to_owned()))
    }

    /// A member that is a whole number and not negative.
    pub fn number(&self, key: &str) -> Option<u64> {
        self.get(key)?.parse().ok()
    }

    /// The items of a list, which may be absent; `None` if the member is another kind of value.
    pub fn list(&self, key: &str) -> Option<Vec<&'a str>> {
        self.get(key).map_or(Some(Vec::new()), |json| json.starts_with('[').then(|| parts(json)))
    }
}

fn unquoted(json: &str) -> Option<&str> {
    json.strip_prefix('"')?.strip_suffix('"')
}
