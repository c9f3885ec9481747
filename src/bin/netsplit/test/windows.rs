//! The counterpart of `unix.rs` for a system without signals and process groups.

use std::io::{self, PipeReader};
use std::process::{Child, Command};

pub(super) const CAN_PAUSE: bool = false;

/// Starts and kills the nodes' processes.
pub(super) struct Supervisor;

impl Supervisor {
    pub(super) fn new() -> io::Result<Supervisor> {
        Ok(Supervisor)
    }

    pub(super) fn spawn(&mut self, command: &mut Command) -> io::Result<Child> {
        command.spawn()
    }

    pub(super) fn kill(&mut self, child: &mut Child) {
        let _ = Command::new("taskkill").args(["/F", "/T", "/PID", &child.id().to_string()]).output();
        let _ = child.kill().and_then(|()| child.wait());
    }

    pub(super) fn set_paused(&self, _: &Child, _: bool) {}
}

/// Bytes in a pipe count as read, so only a full pipe is noticed.
pub(super) fn unread(_: &PipeReader) -> u64 {
    0
}

/// The console sends Ctrl+C to the nodes too, so the command defers nothing.
pub(super) struct Interrupt;

impl Interrupt {
    pub(super) fn catch() -> io::Result<Interrupt> {
        Ok(Interrupt)
    }

    pub(super) fn is_pending(&self) -> bool {
        false
    }

    pub(super) fn deliver(&self) {}
}
