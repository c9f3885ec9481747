//! The command line as a process.

use std::io::Write;
use std::process::{Command, Output, Stdio};

pub(crate) fn netsplit_command() -> Command {
    Command::new(env!("CARGO_BIN_EXE_netsplit"))
}

/// Runs a command to its end, with this text on its standard input.
pub(crate) fn output_for(command: &mut Command, input: &str) -> Output {
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the command starts");
    child.stdin.take().expect("a pipe").write_all(input.as_bytes()).expect("the command reads its input");
    child.wait_with_output().expect("the command ends")
}
