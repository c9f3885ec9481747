//! Signals and process groups, so that no process outlives the command.
//!
//! Each node leads a process group. On Linux, the command also finds the descendants that left their group. If the command itself
//! is killed, a watchdog ends the groups.

use rustix::process::{Pid, Signal, WaitOptions, getpid, kill_process, kill_process_group, waitpid};
use signal_hook::consts::{SIGHUP, SIGINT, SIGQUIT, SIGTERM};
use std::fs;
use std::io::{self, PipeReader, Write};
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

pub(super) const CAN_PAUSE: bool = true;

/// Kills the groups in the last line of its input when that input ends.
const WATCHDOG: &str = "while read -r line; do last=$line; done; for group in $last; do kill -s KILL -- -$group; done";

/// Starts and signals the nodes' processes. Dropping it kills all that are left.
pub(super) struct Supervisor {
    watchdog: Child,
    groups: Vec<Pid>,
    /// The children that are no nodes: the watchdog, and any that a shell started for a redirection.
    bystanders: Vec<Pid>,
}

impl Supervisor {
    pub(super) fn new() -> io::Result<Supervisor> {
        // Orphans then become children of this process. Where that is refused, only groups are killed.
        #[cfg(target_os = "linux")]
        let _ = rustix::process::set_child_subreaper(Some(getpid()));
        let mut shell = Command::new("/bin/sh");
        shell.args(["-c", WATCHDOG]).process_group(0).stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
        Ok(Supervisor { watchdog: shell.spawn()?, groups: Vec::new(), bystanders: children(getpid()) })
    }

    pub(super) fn spawn(&mut self, command: &mut Command) -> io::Result<Child> {
        let child = command.process_group(0).spawn()?;
        self.groups.push(Pid::from_child(&child));
        self.update_watchdog();
        Ok(child)
    }

    pub(super) fn kill(&mut self, child: &mut Child) {
        let leader = Pid::from_child(child);
        signal(leader, Signal::KILL);
        self.groups.retain(|group| *group != leader);
        self.update_watchdog();
        let _ = child.kill().and_then(|()| child.wait());
    }

    pub(super) fn set_paused(&self, child: &Child, paused: bool) {
        signal(Pid::from_child(child), if paused { Signal::STOP } else { Signal::CONT });
    }

    fn update_watchdog(&mut self) {
        let groups: Vec<String> = self.groups.iter().map(|group| group.as_raw_nonzero().to_string()).collect();
        if let Some(input) = &mut self.watchdog.stdin {
            let _ = input.write_all((groups.join(" ") + "\n").as_bytes());
        }
    }
}

impl Drop for Supervisor {
    fn drop(&mut self) {
        self.groups.drain(..).for_each(|leader| signal(leader, Signal::KILL));
        self.update_watchdog();
        // The children of a killed child take its place.
        while let Some(child) = children(getpid()).into_iter().find(|child| !self.bystanders.contains(child)) {
            if kill_process(child, Signal::KILL).and_then(|()| waitpid(Some(child), WaitOptions::empty())).is_err() {
                self.bystanders.push(child);
            }
        }
        let _ = self.watchdog.wait();
    }
}

/// Signals a group, and its leader's descendants in other groups.
fn signal(leader: Pid, signal: Signal) {
    let (mut descendants, mut unvisited) = (Vec::new(), children(leader));
    while let Some(process) = unvisited.pop() {
        descendants.push(process);
        unvisited.extend(children(process));
    }
    let _ = kill_process_group(leader, signal);
    for process in descendants {
        let _ = kill_process(process, signal);
    }
}

/// The children of a process. Only Linux lists them.
fn children(parent: Pid) -> Vec<Pid> {
    let threads = fs::read_dir(format!("/proc/{}/task", parent.as_raw_nonzero())).into_iter().flatten().flatten();
    let lists: Vec<String> = threads.filter_map(|thread| fs::read_to_string(thread.path().join("children")).ok()).collect();
    lists.iter().flat_map(|list| list.split_whitespace()).filter_map(|id| Pid::from_raw(id.parse().ok()?)).collect()
}

/// The number of bytes that wait in a pipe.
pub(super) fn unread(pipe: &PipeReader) -> u64 {
    rustix::io::ioctl_fionread(pipe).unwrap_or(0)
}

/// Defers Ctrl+C and similar signals until the command has cleaned up.
pub(super) struct Interrupt(Arc<AtomicUsize>);

impl Interrupt {
    pub(super) fn catch() -> io::Result<Interrupt> {
        let caught = Arc::new(AtomicUsize::new(0));
        for signal in [SIGINT, SIGTERM, SIGHUP, SIGQUIT] {
            signal_hook::flag::register_usize(signal, caught.clone(), signal as usize)?;
        }
        Ok(Interrupt(caught))
    }

    pub(super) fn is_pending(&self) -> bool {
        self.0.load(Ordering::Relaxed) != 0
    }

    /// Ends the command by the pending signal, if any, so that a shell's loop ends too.
    pub(super) fn deliver(&self) {
        if self.is_pending() {
            let _ = signal_hook::low_level::emulate_default_handler(self.0.load(Ordering::Relaxed) as i32);
        }
    }
}
