//! The nodes of a test, with their processes and folders. Dropping them kills the processes and removes the folders.

use super::log::Log;
use super::os::Supervisor;
use super::process::{Chunk, Process, Stream};
use super::{Arguments, program};
use netsplit_base::NodeId;
use netsplit_scenario::Diagnostic;
use std::sync::mpsc::{self, Receiver, SyncSender};
use std::time::{Duration, Instant};
use std::{fs, io};
use tempfile::TempDir;

/// The number of chunks that may wait. Beyond it, the programs block when they print.
const QUEUE: usize = 256;
/// The longest wait for the last output of the killed processes.
const DRAIN: Duration = Duration::from_secs(1);

pub(super) struct Node {
    pub(super) name: String,
    /// `None` while the node is killed.
    pub(super) process: Option<Process>,
    pub(super) log: Log,
    pub(super) last_input: String,
    pub(super) last_output: String,
    /// The standard output after the last line feed.
    pub(super) unfinished: Vec<u8>,
}

pub(super) struct Nodes {
    pub(super) all: Vec<Node>,
    pub(super) output: Receiver<Chunk>,
    sender: SyncSender<Chunk>,
    // The processes must end before their folders are removed.
    supervisor: Supervisor,
    folder: TempDir,
}

impl Nodes {
    pub(super) fn new(count: u16) -> io::Result<Nodes> {
        let folder = TempDir::with_prefix("netsplit-")?;
        let node = |number| Node {
            name: format!("n{number}"),
            process: None,
            log: Log::new(count),
            last_input: String::new(),
            last_output: String::new(),
            unfinished: Vec::new(),
        };
        let all: Vec<Node> = (0..count).map(node).collect();
        all.iter().try_for_each(|node| fs::create_dir(folder.path().join(&node.name)))?;
        let (sender, output) = mpsc::sync_channel(QUEUE);
        Ok(Nodes { all, output, sender, supervisor: Supervisor::new()?, folder })
    }

    pub(super) fn get(&mut self, id: NodeId) -> &mut Node {
        &mut self.all[usize::from(id.0)]
    }

    pub(super) fn start(&mut self, id: NodeId, arguments: &Arguments) -> Result<(), Diagnostic> {
        let node = &mut self.all[usize::from(id.0)];
        let command = program::command(arguments, &self.folder.path().join(&node.name));
        let process = Process::start(command, id, &mut self.supervisor, &self.sender);
        node.process = Some(process.map_err(|error| program::start_failure(&arguments.bin, &node.name, &error))?);
        node.unfinished.clear();
        node.last_output.clear();
        Ok(())
    }

    pub(super) fn kill(&mut self, id: NodeId) {
        if let Some(mut process) = self.get(id).process.take() {
            self.supervisor.kill(&mut process.child);
        }
    }

    pub(super) fn set_paused(&mut self, id: NodeId, paused: bool) {
        if let Some(process) = &mut self.all[usize::from(id.0)].process {
            process.is_paused = paused;
            self.supervisor.set_paused(&process.child, paused);
        }
    }

    /// Kills all processes, and completes the logs.
    pub(super) fn stop(mut self) -> Vec<Node> {
        (0..self.all.len() as u16).for_each(|id| self.kill(NodeId(id)));
        drop((self.supervisor, self.sender));
        let deadline = Instant::now() + DRAIN;
        while let Some(left) = deadline.checked_duration_since(Instant::now())
            && let Ok(chunk) = self.output.recv_timeout(left)
        {
            if chunk.stream == Stream::Stderr {
                self.all[usize::from(chunk.node.0)].log.push(&chunk.bytes);
            }
        }
        self.all
    }
}
