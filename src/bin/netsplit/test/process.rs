//! One process and its three pipes. Each pipe has a thread, so that no program can block the test.

use super::os::{self, Supervisor};
use netsplit_base::NodeId;
use std::io::{self, PipeReader, PipeWriter, Read, Write};
use std::process::{Child, Command};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, Receiver, Sender, SyncSender};
use std::thread;
use std::time::Instant;

const CHUNK_BYTES: usize = 16 << 10;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Stream {
    Stdout,
    Stderr,
}

/// Bytes that a process has printed.
pub(super) struct Chunk {
    pub(super) node: NodeId,
    pub(super) pid: u32,
    pub(super) stream: Stream,
    pub(super) read_at: Instant,
    pub(super) bytes: Vec<u8>,
}

pub(super) struct Process {
    pub(super) child: Child,
    pub(super) is_paused: bool,
    input: Sender<String>,
    /// A copy of the process's end of its standard input, to see how much it has read.
    stdin: PipeReader,
    queued_bytes: u64,
    written_bytes: Arc<AtomicU64>,
    read_bytes: u64,
    /// The last time at which the process read, or had no reason to.
    read_us: u64,
    /// The size of all input at some time, and that time. It is renewed once the process has read that far.
    marker: (u64, u64),
}

impl Process {
    pub(super) fn start(
        mut command: Command,
        node: NodeId,
        supervisor: &mut Supervisor,
        output: &SyncSender<Chunk>,
    ) -> io::Result<Process> {
        let ((stdin, to_stdin), (from_stdout, stdout), (from_stderr, stderr)) = (io::pipe()?, io::pipe()?, io::pipe()?);
        let child = supervisor.spawn(command.stdin(stdin.try_clone()?).stdout(stdout).stderr(stderr))?;
        for (stream, pipe) in [(Stream::Stdout, from_stdout), (Stream::Stderr, from_stderr)] {
            let (pid, output) = (child.id(), output.clone());
            in_thread(move || {
                read(pipe, |bytes| output.send(Chunk { node, pid, stream, read_at: Instant::now(), bytes }).is_ok())
            })?;
        }
        let ((input, lines), written_bytes) = (mpsc::channel(), Arc::new(AtomicU64::new(0)));
        let counter = written_bytes.clone();
        in_thread(move || write(to_stdin, &lines, &counter))?;
        Ok(Process {
            child,
            is_paused: false,
            input,
            stdin,
            queued_bytes: 0,
            written_bytes,
            read_bytes: 0,
            read_us: 0,
            marker: (0, 0),
        })
    }

    pub(super) fn write(&mut self, line: String) {
        self.queued_bytes += line.len() as u64;
        let _ = self.input.send(line);
    }

    /// The size of the unread input, as of the last call of `stalled_us`.
    pub(super) fn backlog_bytes(&self) -> u64 {
        self.queued_bytes - self.read_bytes
    }

    /// How long input has waited while the process read none. The time before its first read is start-up, and does not count.
    pub(super) fn stalled_us(&mut self, now_us: u64) -> u64 {
        let read_bytes = self.written_bytes.load(Ordering::Relaxed).saturating_sub(os::unread(&self.stdin));
        if self.is_paused || read_bytes != self.read_bytes || read_bytes == self.queued_bytes || read_bytes == 0 {
            (self.read_bytes, self.read_us) = (read_bytes, now_us);
        }
        now_us - self.read_us
    }

    /// How long some input has waited, even if the process reads earlier input. Call it after `stalled_us`.
    pub(super) fn behind_us(&mut self, now_us: u64) -> u64 {
        if self.is_paused || self.read_bytes >= self.marker.0 {
            self.marker = (self.queued_bytes, now_us);
        }
        now_us - self.marker.1
    }

    /// Ends a stall for which the process is not to blame.
    pub(super) fn excuse_stall(&mut self, now_us: u64) {
        self.read_us = now_us;
    }

    pub(super) fn has_read(&self) -> bool {
        self.read_bytes > 0
    }
}

fn in_thread(work: impl FnOnce() + Send + 'static) -> io::Result<()> {
    thread::Builder::new().stack_size(128 << 10).spawn(work).map(drop)
}

/// Reads until the pipe ends or `deliver` refuses.
fn read(mut pipe: PipeReader, deliver: impl Fn(Vec<u8>) -> bool) {
    let mut buffer = vec![0; CHUNK_BYTES];
    while let Ok(length @ 1..) = pipe.read(&mut buffer)
        && deliver(buffer[..length].to_vec())
    {}
}

fn write(mut pipe: PipeWriter, lines: &Receiver<String>, written_bytes: &AtomicU64) {
    for line in lines {
        for part in line.as_bytes().chunks(4096) {
            if pipe.write_all(part).is_err() {
                return;
            }
            written_bytes.fetch_add(part.len() as u64, Ordering::Relaxed);
        }
    }
}
