//! Runs a plan whose servers are external programs, and records it. The caller owns the processes and the clock.
//!
//! - Each message goes onto its server's *tape* (`core::tape`), and the server sends it when a timer fires. A replay reads the same
//!   tapes, so it has the same events and fingerprint. Only `init` and `topology` bypass the world.
//! - The plan's requests and faults are delayed until all programs have answered `init` and `topology`.
//! - A run has at most 100 programs. A recording holds 64 MB of messages and 16 MB of logs. A larger run forgets its tapes, and is
//!   still judged.

mod problem;
mod protocol;

pub use super::recording::overload::Overload;
pub use problem::{Problem, ProblemKind, TooLarge};

use self::protocol::{Envelope, Protocol};
use super::core::message::Timer;
use super::core::tape::{Output, Playhead};
use super::recording::log::Log;
use super::recording::{self, Recording, TAPE_BYTES_MAX};
use super::{Own, setup};
use netsplit_base::time::SECOND;
use netsplit_base::{EventId, NodeId};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_contract::validate::{self, OpenError};
use netsplit_node::TimerName;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;
use netsplit_sim::plan::Plan;
use netsplit_sim::trace::{Event, EventKind, NoTrace};
use std::rc::Rc;
use std::sync::Arc;

/// The most programs in a run.
pub const SERVERS_MAX: u16 = 100;
/// The length at which a caller should stop reading a line, bytes.
pub const LINE_BYTES_MAX: usize = 16 << 20;
/// The most memory for undelivered messages, bytes.
const BACKLOG_BYTES_MAX: usize = 64 << 20;
/// The memory of an undelivered message without its body, bytes.
const FLIGHT_BYTES: usize = 256;
/// The output between two checks of the backlog, bytes.
const CHECK_EVERY_BYTES: usize = 1 << 20;
/// The delay of the plan while the programs start.
const POSTPONED_US: u64 = 86_400 * SECOND;

/// An instruction for the owner of the processes.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Command {
    /// Start the server's program.
    Start(NodeId),
    /// End the process, and discard its unread output.
    Kill(NodeId),
    /// Suspend the process.
    Pause(NodeId),
    /// Let the process continue.
    Resume(NodeId),
    /// Write a line, which includes its line end, to the standard input of the process.
    Write(NodeId, String),
}

/// A run of external programs. All times are microseconds since it was opened.
pub struct Driver {
    /// The caller's plan, whose times count from [`Driver::ready_us`].
    plan: Plan,
    run: CheckedWorld<Own>,
    recording: Rc<Recording>,
    protocol: Protocol,
    log: Log,
    /// The latest input of each server, which arms the timer of its next output. `recording::causes` finds the true cause.
    causes: Vec<EventId>,
    ready_us: Option<u64>,
    last_line_us: u64,
    /// The [`recording::size`] of all messages so far.
    written: usize,
}

impl Driver {
    /// Opens a plan of the system `own`. Its requests and faults are delayed until all programs are set up.
    pub fn open(plan: &Plan) -> Result<Driver, OpenError> {
        validate::check(plan, super::info())?;
        recording::check_plan(plan)?;
        let plan = recording::with_text(plan, String::new());
        let servers = setup::read(&plan)?.0.servers;
        let recording = Rc::new(Recording::live(servers));
        let run = open_delayed(&plan, POSTPONED_US, &recording)?;
        let protocol = Protocol::new(run.world().deployment().design.clone());
        let (log, causes) = (Log::new(servers.into()), vec![EventId::NONE; servers.into()]);
        Ok(Driver { plan, run, recording, protocol, log, causes, ready_us: None, last_line_us: 0, written: 0 })
    }

    /// Sets the time that a program has for its reply to `init` or `topology`. The default is 10 s.
    pub fn set_init_timeout(&mut self, timeout_us: u64) {
        self.protocol.timeout_us = timeout_us;
    }

    /// Executes all events up to a time. Call it first with 0, and after each batch of lines.
    pub fn advance(&mut self, now_us: u64) -> Result<Vec<Command>, Problem> {
        while let Some(event) = step_until(&mut self.run, now_us) {
            self.pass_on(&event, now_us);
        }
        if let Some((_, problem)) = self.protocol.deadline().filter(|(deadline_us, _)| *deadline_us <= now_us) {
            return Err(problem);
        }
        if self.ready_us.is_none() && self.protocol.is_set_up() {
            self.begin_plan();
        }
        Ok(std::mem::take(&mut self.protocol.commands))
    }

    /// The latest time for the next call of [`Driver::advance`].
    pub fn next_due_us(&self) -> Option<u64> {
        self.run.next_due_us().into_iter().chain(self.protocol.deadline().map(|(deadline_us, _)| deadline_us)).min()
    }

    /// Takes a line of a program's standard output. Blank lines, and those of a killed process, are ignored.
    pub fn stdout(&mut self, node: NodeId, now_us: u64, line: &str) -> Result<(), Problem> {
        let line = line.trim_start_matches('\u{feff}').trim();
        if line.is_empty() || node.index() >= self.causes.len() || self.run.world().process(node) == Process::Crashed {
            return Ok(());
        }
        let at_us = self.stamp(now_us);
        let read = self.protocol.read(node, at_us, line);
        read.and_then(|sent| sent.map_or(Ok(()), |sent| self.record(node, at_us, sent))).map_err(|kind| Problem { node, kind })
    }

    /// Takes a line of a program's standard error. A recording keeps 16 MB of them, and 1,000 characters of each.
    pub fn stderr(&mut self, node: NodeId, now_us: u64, line: &str) {
        let at_us = self.stamp(now_us);
        self.log.push(node, at_us, line.trim_end());
    }

    /// The time at which all programs were set up, and from which the plan's times count.
    pub fn ready_us(&self) -> Option<u64> {
        self.ready_us
    }

    /// The run so far, with its history and verdicts. Only its replay has message bodies and logs.
    pub fn run(&self) -> &dyn Run {
        &self.run
    }

    /// Records that the test fell behind. A value or a reply that is missing at the end then proves nothing, also in a replay.
    pub fn set_overload(&mut self, overload: Option<Overload>) {
        self.recording.overload.set(overload);
    }

    /// A plan that replays the run so far without the programs.
    pub fn recorded(&self) -> Result<Plan, TooLarge> {
        let write = || self.recording.write(self.run.world().plan(), &self.log.bytes, self.run.now_us());
        (self.written <= TAPE_BYTES_MAX).then(write).ok_or(TooLarge)
    }

    /// The time of a line. It is later than all executed events, because a replay orders simultaneous ones by their ids.
    fn stamp(&mut self, now_us: u64) -> u64 {
        self.last_line_us = self.last_line_us.max(now_us).max(self.run.now_us().saturating_add(1));
        self.last_line_us
    }

    /// Translates an event at a server for its process.
    fn pass_on(&mut self, event: &Event, now_us: u64) {
        let Some((node, playhead)) = event.node().and_then(|node| Some((node, playhead(&self.run, node)?))) else { return };
        if matches!(event.kind, EventKind::Started | EventKind::Delivered | EventKind::TimerFired) {
            self.causes[node.index()] = event.id;
        }
        match (event.kind, &playhead.received) {
            (EventKind::Started, _) => self.protocol.start(node, now_us),
            (EventKind::Crashed, _) => self.protocol.kill(node),
            (EventKind::Paused, _) => self.protocol.pause(node),
            (EventKind::Resumed, _) => self.protocol.resume(node, now_us),
            (EventKind::Delivered, Some((src, message))) => {
                self.protocol.deliver(Envelope { src: *src, dest: node, body: message.text() });
            }
            _ => {}
        }
    }

    /// Replaces the run with one whose plan begins now, and replays the setup in it.
    fn begin_plan(&mut self) {
        let now_us = self.run.now_us();
        let ready_us = *self.ready_us.insert(now_us.saturating_add(1));
        self.run = open_delayed(&self.plan, ready_us, &self.recording).expect("the plan has opened with another delay");
        while step_until(&mut self.run, now_us).is_some() {}
    }

    /// Puts a message on its server's tape, and arms the timer that the server arms itself in a replay.
    fn record(&mut self, node: NodeId, at_us: u64, Envelope { src, dest, body }: Envelope<'_>) -> Result<(), ProblemKind> {
        let written = self.written + recording::size(body);
        if written / CHECK_EVERY_BYTES > self.written / CHECK_EVERY_BYTES {
            self.limit_memory()?;
        }
        self.written = written;
        self.recording.tapes[node.index()].borrow_mut().push(&Output { at_us, src, dest, body });
        self.run.world_mut().ensure_timer(node, Timer::Output.index(), at_us, self.causes[node.index()]);
        Ok(())
    }

    /// Frees a recording that is too large to save, and fails if the backlog is too large as well.
    fn limit_memory(&self) -> Result<(), ProblemKind> {
        let flights = self.run.world().kernel().flights().map(|(_, flight)| flight.envelope.size_bytes as usize);
        let mut backlog: usize = flights.chain(self.protocol.held()).map(|bytes| bytes + FLIGHT_BYTES).sum();
        if self.written > TAPE_BYTES_MAX {
            // The setup has yet to be replayed from the tapes.
            self.ready_us.ok_or(ProblemKind::Flood)?;
            backlog += (0..).map_while(|node| playhead(&self.run, NodeId(node))).map(Playhead::forget_played).sum::<usize>();
        }
        if backlog > BACKLOG_BYTES_MAX { Err(ProblemKind::Flood) } else { Ok(()) }
    }
}

fn playhead(run: &CheckedWorld<Own>, node: NodeId) -> Option<&Playhead> {
    run.world().hosts().get(node.index())?.core.server()?.playhead()
}

/// Executes the next event if it is due by a time, and otherwise lets the time pass.
fn step_until(run: &mut CheckedWorld<Own>, until_us: u64) -> Option<Event> {
    if run.next_due_us().is_some_and(|due_us| due_us <= until_us) {
        return run.step_with(&mut NoTrace);
    }
    run.advance_to(until_us);
    None
}

fn open_delayed(plan: &Plan, delay_us: u64, recording: &Rc<Recording>) -> Result<CheckedWorld<Own>, OpenError> {
    let mut plan = plan.clone();
    let faults = plan.faults.iter_mut().map(|fault| &mut fault.at_us);
    let requests = plan.workload.operations.iter_mut().map(|planned| &mut planned.at_us);
    let generated = plan.workload.generator.iter_mut().flat_map(|generator| [&mut generator.start_us, &mut generator.end_us]);
    faults.chain(requests).chain(generated).for_each(|at_us| *at_us = at_us.saturating_add(delay_us));
    let own = Own { recording: Some(recording.clone()), ..Own::idle(&plan)? };
    Ok(CheckedWorld::new(World::new(Arc::new(plan), own)))
}
