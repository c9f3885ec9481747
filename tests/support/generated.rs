//! Files that tests generate and the repository keeps.

use std::fs;

/// Asserts that a file has this content. With `NETSPLIT_REWRITE=1`, writes the file instead.
#[track_caller]
pub(crate) fn assert_current(path: &str, content: &str) {
    if std::env::var_os("NETSPLIT_REWRITE").is_some() {
        fs::write(path, content).expect(path);
        return;
    }
    let stored = fs::read_to_string(path).expect(path);
    let equal_lines = content.lines().zip(stored.lines()).take_while(|(new, old)| new == old).count();
    assert!(content == stored, "{path} differs from line {} onward; NETSPLIT_REWRITE=1 writes it anew", equal_lines + 1);
}
