//! Takes valid JSON apart without parsing its values. A program's data then passes byte for byte, whereas parsing would round
//! fractions and refuse strings that JavaScript allows.

/// The number of keys and values in a typical message.
const PARTS_TYPICAL: usize = 16;

/// The texts of a list's items, or of an object's keys and values in turn.
///
/// Every step of a program passes here several times. So this is a plain loop, which stays fast when compiled for size.
pub fn parts(json: &str) -> Vec<&str> {
    let bytes = json.as_bytes();
    let mut parts = Vec::with_capacity(PARTS_TYPICAL);
    let mut depth = 0_usize;
    let mut start = 0;
    let mut at = 0;
    while at < bytes.len() {
        if depth == 1 && matches!(bytes[at], b',' | b':' | b']' | b'}') {
            let part = json[start..at].trim_ascii();
            if !part.is_empty() {
                parts.push(part);
            }
            start = at + 1;
        }
        match bytes[at] {
            b'"' => at = closing_quote(bytes, at),
            b'[' | b'{' if depth == 0 => (depth, start) = (1, at + 1),
            b'[' | b'{' => depth += 1,
            b']' | b'}' => depth = depth.saturating_sub(1),
            _ => {}
        }
        at += 1;
    }
    parts
}

fn closing_quote(bytes: &[u8], opening: usize) -> usize {
    let mut at = opening + 1;
    while at < bytes.len() && bytes[at] != b'"' {
        at += if bytes[at] == b'\\' { 2 } else { 1 };
    }
    at
}

/// The members of an object.
pub struct Members<'a>(Vec<&'a str>);

impl<'a> Members<'a> {
    /// `None` if the text is another kind of value.
    pub fn of(json: &'a str) -> Option<Members<'a>> {
        json.trim_ascii_start().starts_with('{').then(|| Members(parts(json)))
    }

    /// The JSON text of a member. `null` counts as absent.
    pub fn get(&self, key: &str) -> Option<&'a str> {
        let pair = self.0.chunks_exact(2).find(|pair| pair[0].len() == key.len() + 2 && unquoted(pair[0]) == Some(key))?;
        if pair[1] == "null" { None } else { Some(pair[1]) }
    }

    /// The keys, without their quotes.
    pub fn keys(&self) -> impl Iterator<Item = &'a str> {
        self.0.iter().copied().step_by(2).filter_map(unquoted)
    }

    /// The first key that is none of these, with its quotes.
    pub fn key_outside(&self, known: &[&str]) -> Option<&'a str> {
        let mut keys = self.0.iter().copied().step_by(2);
        keys.find(|key| !known.contains(&unquoted(key).unwrap_or_default()))
    }

    /// A member that is a string. One with half a surrogate pair keeps its escapes.
    pub fn text(&self, key: &str) -> Option<String> {
        let json = self.get(key)?;
        let escaped = unquoted(json)?;
        if !escaped.bytes().any(|byte| byte == b'\\') {
            return Some(escaped.to_owned());
        }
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

/// Appends a number's digits. Every input of a program has several numbers, and `write!` is slower.
pub fn push_number(text: &mut String, mut number: u64) {
    let mut digits = [0; 20];
    let mut first = digits.len();
    while number > 0 || first == digits.len() {
        first -= 1;
        digits[first] = b'0' + (number % 10) as u8;
        number /= 10;
    }
    for digit in &digits[first..] {
        text.push(char::from(*digit));
    }
}

fn unquoted(json: &str) -> Option<&str> {
    json.strip_prefix('"')?.strip_suffix('"')
}
