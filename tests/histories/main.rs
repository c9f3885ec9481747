//! Histories from files: formats, meaning, errors, and `netsplit check`.

#[cfg(feature = "cli")]
mod command;
mod errors;
mod formats;
mod meaning;

use netsplit::import::histories::{Loaded, Options, Reader};
use netsplit::import::traces::Finding;
use netsplit::view::findings;
use netsplit::words::Lang;

/// Reads a file at once and byte by byte, and checks what every result must satisfy.
#[track_caller]
fn read_with(options: Options, bytes: impl AsRef<[u8]>) -> Result<Loaded, Finding> {
    let (bytes, mut reader) = (bytes.as_ref(), Reader::new(options.clone()));
    let whole = Reader::read(options, bytes);
    let pieces = bytes.chunks(1).try_for_each(|piece| reader.push(piece)).and_then(|()| reader.finish());
    assert_eq!(pieces, whole, "{}", String::from_utf8_lossy(bytes));
    for finding in whole.as_ref().map_or_else(std::slice::from_ref, |loaded| &loaded.notices) {
        let (message, hint) = findings::finding(Lang::En, finding);
        assert!(!message.is_empty() && !hint.is_empty() && !message.contains(char::is_control), "{finding:?}");
    }
    whole
}

#[track_caller]
fn read(bytes: impl AsRef<[u8]>) -> Result<Loaded, Finding> {
    read_with(Options::default(), bytes)
}

/// The log of one client, from `write 1 | read nil > 1`. Without `>`, the answer repeats the call's value.
fn log(operations: &str) -> String {
    let lines = |operation: &str| {
        let (function, values) = operation.split_once(' ').unwrap_or((operation, "nil"));
        let (call, answer) = values.split_once(" > ").unwrap_or((values, values));
        format!("0 :invoke :{function} {call}\n0 :ok :{function} {answer}\n")
    };
    operations.split(" | ").map(lines).collect()
}
