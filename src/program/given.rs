//! Takes an input apart. The lab writes its members in a fixed order and without spaces, so this only cuts the text.

/// One input of a run.
pub(crate) struct Given<'a> {
    pub(crate) now_us: u64,
    pub(crate) wall_us: i64,
    /// The member after the clocks, with its key.
    pub(crate) member: &'a str,
}

impl<'a> Given<'a> {
    pub(crate) fn read(text: &'a str) -> Option<Given<'a>> {
        let (now_us, rest) = until(b',', text.strip_prefix(r#"{"now_us":"#)?)?;
        let (wall_us, rest) = until(b',', rest.strip_prefix(r#""wall_us":"#)?)?;
        Some(Given { now_us: now_us.parse().ok()?, wall_us: wall_us.parse().ok()?, member: rest.strip_suffix('}')? })
    }

    /// The sender and the body, if the input is a message.
    pub(crate) fn message(&self) -> Option<(&'a str, &'a str)> {
        let (src, rest) = until(b'"', self.member.strip_prefix(r#""message":{"src":""#)?)?;
        let (_, rest) = until(b'"', rest.strip_prefix(r#","dest":""#)?)?;
        Some((src, rest.strip_prefix(r#","body":"#)?.strip_suffix('}')?))
    }
}

/// Like `split_once`, and faster for a separator that comes after a few bytes.
pub(crate) fn until(separator: u8, text: &str) -> Option<(&str, &str)> {
    let at = text.bytes().position(|byte| byte == separator)?;
    Some((&text[..at], &text[at + 1..]))
}
