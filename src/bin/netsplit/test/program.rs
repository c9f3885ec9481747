//! The program under test: where it is, and why it may not start.

use super::Arguments;
use netsplit_scenario::Diagnostic;
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::process::Command;

/// A bare name is a file in the current folder, as in Maelstrom, or else a program on the PATH.
fn path(bin: &Path) -> PathBuf {
    if bin.exists() && bin.components().count() == 1 { Path::new(".").join(bin) } else { bin.to_owned() }
}

/// The command of a node that keeps its files in `folder`.
pub(super) fn command(arguments: &Arguments, folder: &Path) -> Command {
    let mut command = Command::new(path(&arguments.bin));
    command.args(&arguments.program_arguments).env("NETSPLIT_DATA", folder);
    command
}

/// Refuses a script whose first line is damaged. The system's own errors for that mislead.
pub(super) fn check(bin: &Path) -> Result<(), Diagnostic> {
    let line = first_line(bin);
    let (cause, hint) = if line.starts_with("\u{feff}#!") {
        ("a byte order mark precedes its #! line", "save it as UTF-8 without a BOM")
    } else if line.starts_with("#!") && line.ends_with('\r') {
        ("its #! line ends with CRLF", "save it with Unix line endings (LF)")
    } else {
        return Ok(());
    };
    Err(Diagnostic::at("--bin", format!("cannot start {}: {cause}", bin.display()), hint))
}

/// The likely cause of a failed start.
pub(super) fn start_failure(bin: &Path, node: &str, error: &io::Error) -> Diagnostic {
    const ENOEXEC: i32 = 8;
    let (name, line) = (bin.display().to_string(), first_line(bin));
    let (cause, hint) = match error.kind() {
        _ if bin.is_dir() => ("it is a folder".into(), "name the executable file in it".into()),
        ErrorKind::PermissionDenied => ("it is not executable".into(), format!("run `chmod +x {name}`")),
        ErrorKind::NotFound if line.starts_with("#!") => {
            (format!("the interpreter in `{line}` does not exist"), "install it, or correct that line".into())
        }
        ErrorKind::NotFound if bin.exists() => ("its dynamic loader does not exist".into(), "build it for this machine".into()),
        ErrorKind::NotFound if name.contains(' ') => {
            ("there is no such file".into(), "put a program's arguments last, as in `--bin python3 -- node.py`".into())
        }
        ErrorKind::NotFound => ("there is no such file".into(), "build the program first, and check its path".into()),
        _ if error.raw_os_error() == Some(ENOEXEC) => (
            "it is no program for this machine".into(),
            "compile it, or begin a script with a line such as `#!/usr/bin/env python3`".into(),
        ),
        _ => (error.to_string(), String::new()),
    };
    Diagnostic::at("--bin", format!("cannot start {name} as {node}: {cause}"), hint)
}

/// The start of a regular file, up to its first line feed.
fn first_line(file: &Path) -> String {
    let mut start = Vec::new();
    if file.is_file() {
        let _ = File::open(file).and_then(|file| file.take(256).read_to_end(&mut start));
    }
    String::from_utf8_lossy(&start).split('\n').next().unwrap_or_default().to_owned()
}
