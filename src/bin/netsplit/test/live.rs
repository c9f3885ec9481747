//! The loop that connects the processes to the simulated network, in real time.

use super::Arguments;
use super::clock::Clock;
use super::diagnosis::Symptom;
use super::flood::Meter;
use super::lag::Lag;
use super::log::complete_lines;
use super::nodes::{Node, Nodes};
use super::os::Interrupt;
use super::process::{Chunk, Stream};
use super::progress::Progress;
use crate::memory::Gauge;
use crate::output::Escaping;
use netsplit_base::NodeId;
use netsplit_contract::verdict::Status;
use netsplit_own::driver::{Command, Driver, LINE_BYTES_MAX, Problem, ProblemKind};
use netsplit_own::maelstrom::{final_reads_us, is_over};
use netsplit_scenario::Diagnostic;
use std::io::{self, Write};
use std::time::Instant;

/// The time between two inspections of the processes.
const INSPECTION_US: u64 = 50_000;
/// The time for which a process may leave its input unread.
const STALL_US_MAX: u64 = 5_000_000;
/// A test does not end during a stall of this length, which may yet explain its timeouts.
const SUSPECT_STALL_US: u64 = 500_000;
/// The size of all nodes' unread input, and of their unfinished lines.
const BUFFERED_BYTES_MAX: u64 = 64 << 20;

/// What a test leaves behind, once all its processes have ended.
pub(super) struct Ending {
    pub(super) nodes: Vec<Node>,
    pub(super) lag: Lag,
    /// The instant up to which the run has advanced.
    pub(super) stopped: Instant,
    /// The reason why the test ended without a verdict.
    pub(super) failure: Option<Diagnostic>,
}

enum Abort {
    Broken(NodeId, Symptom),
    Other(Diagnostic),
}

struct Live<'a> {
    arguments: &'a Arguments,
    driver: &'a mut Driver,
    nodes: Nodes,
    clock: Clock,
    meter: Meter,
    lag: Lag,
}

pub(super) fn run(arguments: &Arguments, driver: &mut Driver, interrupt: &Interrupt) -> Result<Ending, Diagnostic> {
    let nodes = Nodes::new(arguments.node_count).map_err(|error| {
        Diagnostic::at("", format!("cannot prepare the nodes: {error}"), "check that TMPDIR names a writable folder")
    })?;
    let mut live = Live { arguments, driver, nodes, clock: Clock::start(), meter: Meter::default(), lag: Lag::default() };
    let abort = live.play(interrupt).err();
    let nodes = live.nodes.stop();
    let failure = abort.map(|abort| match abort {
        Abort::Broken(id, symptom) => symptom.diagnose(&nodes[usize::from(id.0)], live.lag),
        Abort::Other(diagnostic) => diagnostic,
    });
    Ok(Ending { nodes, lag: live.lag, stopped: live.clock.instant(live.clock.now_us), failure })
}

impl Live<'_> {
    fn play(&mut self, interrupt: &Interrupt) -> Result<(), Abort> {
        let (mut progress, mut gauge) = (Progress::new(self.arguments), Gauge::new());
        self.advance()?;
        for inspection in (0_u64..).take_while(|_| !interrupt.is_pending()) {
            self.play_until(self.clock.now_us + INSPECTION_US)?;
            let stall_us = self.inspect()?;
            if self.has_malformed_reply() || (self.is_over() && stall_us < SUSPECT_STALL_US) {
                return Ok(());
            }
            // The gauge reads a dozen files, so once a second is enough.
            if inspection.is_multiple_of(1_000_000 / INSPECTION_US) && gauge.is_low() {
                return Err(Abort::Other(Diagnostic::at("", "memory is running out", "lower --rate or --time-limit")));
            }
            progress.show(self.driver, self.clock.now_us);
        }
        Err(Abort::Other(Diagnostic::at("", "the test was interrupted, so it has no verdict", "")))
    }

    fn is_over(&self) -> bool {
        self.driver.ready_us().is_some() && is_over(self.driver.run())
    }

    /// Other violations do not end a test, because its figures are still of use.
    fn has_malformed_reply(&self) -> bool {
        let run = self.driver.run();
        run.violation_count() > 0
            && run.verdicts().iter().any(|verdict| (verdict.property, verdict.status) == ("reply-shape", Status::Violated))
    }

    /// A line counts from the instant at which it was read, so a reply that waits for this loop is not late.
    fn play_until(&mut self, end_us: u64) -> Result<(), Abort> {
        while self.clock.now_us < end_us {
            let due = self.clock.instant(self.driver.next_due_us().map_or(end_us, |due_us| due_us.min(end_us)));
            let chunk = self.nodes.output.try_recv().ok().or_else(|| {
                self.meter.caught_up(self.clock.now_us);
                self.nodes.output.recv_timeout(due.saturating_duration_since(Instant::now())).ok()
            });
            let at = chunk.as_ref().map_or_else(Instant::now, |chunk| chunk.read_at);
            self.clock.advance(at);
            // A slow start, and the time to judge a finished run, distort nothing.
            if let Some(ready_us) = self.driver.ready_us().filter(|_| !self.is_over()) {
                let lag_us = at.min(due).elapsed().as_micros() as u64;
                self.lag.runner_us = self.lag.runner_us.max(lag_us);
                if self.clock.now_us >= ready_us + self.arguments.time_limit_us * 3 / 4 {
                    self.lag.late_us = self.lag.late_us.max(lag_us);
                }
            }
            match chunk {
                Some(chunk) if chunk.stream == Stream::Stdout => self.on_stdout(&chunk)?,
                Some(chunk) => self.on_stderr(&chunk),
                None => {}
            }
            self.advance()?;
        }
        Ok(())
    }

    /// Runs the events that are due, and does what they ask of the processes.
    fn advance(&mut self) -> Result<(), Abort> {
        for command in self.driver.advance(self.clock.now_us).map_err(|problem| self.broken(problem))? {
            match command {
                Command::Start(id) => self.nodes.start(id, self.arguments).map_err(Abort::Other)?,
                Command::Kill(id) => self.nodes.kill(id),
                Command::Pause(id) => self.nodes.set_paused(id, true),
                Command::Resume(id) => self.nodes.set_paused(id, false),
                Command::Write(id, line) => self.write(id, line),
                _ => {}
            }
        }
        Ok(())
    }

    fn write(&mut self, id: NodeId, line: String) {
        let node = self.nodes.get(id);
        if self.arguments.log_net_recv {
            echo(node, "receives", &line);
        }
        node.last_input.clone_from(&line);
        if let Some(process) = &mut node.process {
            process.write(line);
        }
    }

    fn on_stdout(&mut self, chunk: &Chunk) -> Result<(), Abort> {
        let (node, now_us) = (self.nodes.get(chunk.node), self.clock.now_us);
        // The last output of a killed process is lost with it.
        let Some(process) = node.process.as_mut().filter(|process| process.child.id() == chunk.pid) else { return Ok(()) };
        // On a busy machine, a node that still prints may just be working off what it has read.
        if self.lag.is_notable() {
            process.excuse_stall(now_us);
        }
        let bytes = complete_lines(&mut node.unfinished, &chunk.bytes);
        let Ok(text) = str::from_utf8(&bytes) else {
            let line = bytes.split(|byte| *byte == b'\n').find(|line| str::from_utf8(line).is_err());
            node.last_output = line.unwrap_or_default().escape_ascii().to_string();
            return Err(Abort::Broken(chunk.node, Symptom::NotUtf8));
        };
        for line in text.lines() {
            if self.arguments.log_net_send {
                echo(node, "sends", line);
            }
            if !line.is_empty() {
                line.clone_into(&mut node.last_output);
            }
            if let Some((id, volume)) = self.meter.count(chunk.node, line) {
                return Err(Abort::Broken(id, Symptom::Flood { volume, in_us: now_us - self.meter.start_us }));
            }
            if let Err(problem) = self.driver.stdout(chunk.node, now_us, line) {
                return Err(self.broken(problem));
            }
        }
        if node.unfinished.len() > LINE_BYTES_MAX {
            return Err(Abort::Broken(chunk.node, Symptom::EndlessLine));
        }
        self.overflow(|node| node.unfinished.len() as u64).map_or(Ok(()), |(id, _)| Err(Abort::Broken(id, Symptom::EndlessLine)))
    }

    fn on_stderr(&mut self, chunk: &Chunk) {
        let node = self.nodes.get(chunk.node);
        let lines = node.log.push(&chunk.bytes);
        if self.arguments.log_stderr {
            String::from_utf8_lossy(&lines).lines().for_each(|line| echo(node, "logs", line));
        }
        if self.arguments.save.is_some() && !node.log.is_full() {
            String::from_utf8_lossy(&lines).lines().for_each(|line| self.driver.stderr(chunk.node, self.clock.now_us, line));
        }
    }

    /// Checks that all processes run and read. Returns the longest current stall.
    fn inspect(&mut self) -> Result<u64, Abort> {
        let mut longest_us = 0;
        let should_be_idle =
            final_reads_us(self.driver.run()).is_some_and(|at_us| at_us <= self.clock.now_us + self.arguments.recovery_us / 2);
        for (id, node) in (0..).map(NodeId).zip(&mut self.nodes.all) {
            let Some(process) = &mut node.process else { continue };
            if let Ok(Some(status)) = process.child.try_wait() {
                return Err(Abort::Broken(id, Symptom::Exited(status)));
            }
            longest_us = process.stalled_us(self.clock.now_us).max(longest_us);
            let behind_us = process.behind_us(self.clock.now_us);
            if should_be_idle {
                self.lag.input_us = self.lag.input_us.max(behind_us);
            }
            if longest_us > STALL_US_MAX {
                return Err(Abort::Broken(id, Symptom::StoppedReading { for_us: longest_us }));
            }
        }
        let backlog = self.overflow(|node| node.process.as_ref().map_or(0, |process| process.backlog_bytes()));
        backlog.map_or(Ok(longest_us), |(id, bytes)| Err(Abort::Broken(id, Symptom::Backlog { bytes })))
    }

    /// The node with the largest buffer and that size, if all buffers together are too large.
    fn overflow(&self, bytes: impl Fn(&Node) -> u64) -> Option<(NodeId, u64)> {
        let sizes = self.nodes.all.iter().map(&bytes);
        if sizes.clone().sum::<u64>() <= BUFFERED_BYTES_MAX {
            return None;
        }
        (0..).map(NodeId).zip(sizes).max_by_key(|(_, size)| *size)
    }

    fn broken(&mut self, problem: Problem) -> Abort {
        let has_read = self.nodes.get(problem.node).process.as_ref().is_none_or(|process| process.has_read());
        match problem.kind {
            ProblemKind::NoReply(_) if !has_read => Abort::Broken(problem.node, Symptom::NeverRead(problem)),
            _ => Abort::Broken(problem.node, Symptom::Protocol(problem)),
        }
    }
}

fn echo(node: &Node, verb: &str, line: &str) {
    let _ = Escaping(io::stderr()).write_all(format!("{} {verb}: {}\n", node.name, line.trim_end()).as_bytes());
}
