//! Recognizes compressed and other binary files, so that they are named instead of being read as text.

use super::finding::Finding;

/// The number of bytes at the start of a file that decide whether it is text.
pub(crate) const SAMPLE: usize = 512;

/// The first bytes of a file that is compressed with gzip.
pub const GZIP: &[u8] = b"\x1f\x8b\x08";

/// Each archive's signature with its offset, its name, and the command that unpacks it.
const ARCHIVES: [(usize, &[u8], &str, &str); 8] = [
    (0, GZIP, "gzip", "gunzip"),
    (0, b"PK\x03\x04", "zip", "unzip"),
    (0, b"\x28\xb5\x2f\xfd", "zstd", "unzstd"),
    (0, b"\xfd7zXZ\0", "xz", "unxz"),
    (4, b"1AY&SY", "bzip2", "bunzip2"),
    (0, b"\x04\x22\x4d\x18", "LZ4", "unlz4"),
    (0, b"7z\xbc\xaf\x27\x1c", "7-Zip", "7z x"),
    (257, b"ustar", "tar", "tar -xf"),
];

/// The error for a file that begins with these bytes, unless it can be text.
pub fn check_text(start: &[u8]) -> Result<(), Finding> {
    let start = &start[..start.len().min(SAMPLE)];
    for (offset, signature, name, command) in ARCHIVES {
        let has_signature = start.get(offset..).is_some_and(|rest| rest.starts_with(signature));
        // The signature of tar is a part of the word "mustard", but its header also has zeros.
        if has_signature && (name != "tar" || start.contains(&0)) {
            return Err(Finding::error("packed", &[("what", name), ("command", command)]));
        }
    }
    let is_utf16 = matches!(start, [0xff, 0xfe, ..] | [0xfe, 0xff, ..]);
    let is_utf8 = std::str::from_utf8(start).err().is_none_or(|error| error.error_len().is_none());
    // Jepsen's own container begins with its name. In Fressian, these three codes begin the first use of a keyword.
    if start.starts_with(b"JEPSEN\0") || (!is_utf16 && start.windows(3).any(|codes| codes == b"\xca\xf7\xcd")) {
        return Err(Finding::error("fressian", &[]));
    }
    // Logs have tabs, line ends and colors. The decoder refuses a zero itself, and names its place.
    let controls = start.iter().filter(|byte| matches!(byte, 1..=8 | 14..=25 | 28..=31)).count();
    if !is_utf16 && !is_utf8 && 64 * controls > start.len() {
        return Err(Finding::error("binary", &[]));
    }
    Ok(())
}
