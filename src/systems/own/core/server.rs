//! A server that runs the user's code. It is only a position in the tree of steps, or on an external program's tape, so a
//! checkpoint copies no program.

use super::answer::{Failure, LogLine, Role, Shown, StepResult};
use super::design::{Design, Workload};
use super::given::{Given, StepInput};
use super::limits::Usage;
use super::marks::Marks;
use super::message::{Message, Record, Timer};
use super::node::Node;
use super::raft_state::RaftState;
use super::raw::Members;
use super::server_notes as notes;
use super::step::{Step, Steps};
use super::tape::Playhead;
use super::workload::{Op, Request};
use netsplit_base::random::{Purpose, mix};
use netsplit_base::{LocalTime, NodeId, Note, encode_fields};
use netsplit_json::Value;
use netsplit_node::{Effects, Input, Slot};
use std::collections::VecDeque;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct Server {
    id: NodeId,
    design: Rc<Design>,
    /// The JSON text that the program gets at each start.
    config: Option<Rc<str>>,
    /// `None` while the run waits for an engine.
    steps: Option<Rc<dyn Steps>>,
    /// Replaces `steps` for an external program.
    playhead: Option<Playhead>,
    last: Option<Rc<Step>>,
    /// The number of its starts, each of which has a random seed of its own.
    starts: u64,
    /// Its messages to itself, which bypass the network.
    loopback: VecDeque<Message>,
    /// The time for which [`Timer::Wake`] is armed, on the program's clock.
    wake_us: Option<u64>,
    /// The lead of the program's monotonic clock. When the user triggers a timer early, that clock skips to the timer's time.
    skipped_us: u64,
    shown: Option<Shown>,
    raft: RaftState,
    failure: Option<Failure>,
    usage: Usage,
    marks: Marks,
}

encode_fields!(Server {
    last => last.as_ref().map(|step| step.id.0), starts, loopback, skipped_us;
    skip id, design, config, steps, playhead, wake_us, shown, raft, failure, usage, marks
});

/// The value that a starting server reads. A torn write leaves the value before it, and a corrupt one leaves none.
pub fn saved<'a>(slots: impl IntoIterator<Item = &'a Slot<Record>>) -> Option<&'a Record> {
    slots.into_iter().fold(None, |earlier, slot| match slot {
        Slot::Intact(record) => Some(record),
        Slot::Torn => earlier,
        Slot::Corrupt => None,
    })
}

/// The records that a starting program file reads, oldest first. It gets none that is torn or corrupt.
pub fn records<'a>(slots: impl IntoIterator<Item = &'a Slot<Record>>) -> impl Iterator<Item = &'a str> {
    slots.into_iter().filter_map(|slot| if let Slot::Intact(record) = slot { Some(&*record.json) } else { None })
}

/// The member of a start that has a program file's records.
fn read_records(disk: &[Slot<Record>], out: &mut Effects<Node>) -> String {
    if disk.iter().any(|slot| matches!(slot, Slot::Corrupt)) {
        out.note(Note::new(&notes::RECORD_DAMAGED, []));
    }
    format!(r#","disk":[{}]"#, Vec::from_iter(records(disk)).join(","))
}

impl Server {
    pub fn new(id: NodeId, design: Rc<Design>, steps: Option<Rc<dyn Steps>>, playhead: Option<Playhead>) -> Server {
        let (loopback, usage) = (VecDeque::new(), Usage::default());
        Server {
            id,
            design,
            config: None,
            steps,
            playhead,
            last: None,
            starts: 0,
            loopback,
            wake_us: None,
            skipped_us: 0,
            shown: None,
            raft: RaftState::default(),
            failure: None,
            usage,
            marks: Marks::default(),
        }
    }

    /// This server with a test's configuration, which is JSON.
    pub fn with_config(self, config: Option<Rc<str>>) -> Server {
        Server { config, ..self }
    }

    /// This server before its next start. The program's memory is gone, and the lab's accounts of it remain.
    pub fn rebooted(&self) -> Server {
        let Server { starts, skipped_us, usage, .. } = *self;
        Server {
            starts,
            skipped_us,
            usage,
            config: self.config.clone(),
            marks: self.marks.clone(),
            raft: self.raft.restarted(),
            ..Server::new(self.id, self.design.clone(), self.steps.clone(), self.playhead.clone())
        }
    }

    pub fn playhead(&self) -> Option<&Playhead> {
        self.playhead.as_ref()
    }

    /// The shown fields, as a JSON object.
    pub fn shown(&self) -> Option<&Rc<str>> {
        self.shown.as_ref().map(|shown| &shown.json)
    }

    /// One of the shown fields.
    pub fn shown_field(&self, name: &str) -> Option<Value> {
        netsplit_json::parse(Members::of(self.shown()?)?.get(name)?).ok()
    }

    pub fn role(&self) -> Role {
        self.shown.as_ref().map_or(Role::Other, |shown| shown.role)
    }

    pub fn term(&self) -> Option<u64> {
        self.shown.as_ref()?.term
    }

    pub fn vote(&self) -> Option<NodeId> {
        self.shown.as_ref()?.vote
    }

    pub fn raft(&self) -> &RaftState {
        &self.raft
    }

    /// The last input with its answer.
    pub fn last_step(&self) -> Option<&Step> {
        self.last.as_deref()
    }

    /// The lines that the code printed at its last input.
    pub fn log(&self) -> &[LogLine] {
        self.last.as_ref().map_or(&[], |step| &step.answer.log)
    }

    pub fn marks(&self) -> &[(Rc<str>, u64)] {
        &self.marks.0
    }

    pub fn failure(&self) -> Option<&Failure> {
        self.failure.as_ref()
    }

    pub fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        if let Some(playhead) = &mut self.playhead {
            return playhead.handle(now.monotonic_us, input, out);
        }
        let Some(steps) = self.steps.clone() else { return };
        let Some(given) = self.accept(now, input, out) else { return };
        let now_us = now.monotonic_us.saturating_add(self.skipped_us);
        let step = steps.next(self.last.take(), StepInput { server: self.id, now_us, wall_us: now.wall_us, given });
        if let Some(shown) = &step.answer.shown {
            self.show(shown, out);
        }
        if step.answer.shows_log() {
            self.raft.change_log(&step.answer, self.shown.as_ref(), self.design.is_raft);
        }
        if step.answer.shows_log() || step.answer.shown.is_some() {
            self.follow_raft_state(out);
        }
        if let Some(record) = step.answer.saves.last() {
            self.follow_saved_log(&record.json);
        }
        let excess = self.usage.count(now.monotonic_us, &step, &self.design);
        self.failure = step.answer.failure.clone().or(excess);
        match &self.failure {
            Some(failure) => out.violation(failure.note(self.id)),
            None => self.carry_out(now_us, &step.answer, out),
        }
        self.last = Some(step);
    }

    /// Books an input, and returns what the program gets.
    fn accept(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) -> Option<Given> {
        match input {
            Input::Started { disk } => {
                self.starts += 1;
                self.usage = self.usage.restarted(now.monotonic_us);
                let member = if self.design.policy.has_file { read_records(&disk, out) } else { self.read_saved(&disk, out) };
                Some(Given::Member(self.start_member(&member).into()))
            }
            Input::Message { from, message } => Some(Given::Message(from, message)),
            Input::Timer(Timer::Loopback) => self.loopback.pop_front().map(|message| Given::Message(self.id, message)),
            Input::Timer(_) => {
                self.skipped_us = self.skipped_us.max(self.wake_us.take()?.saturating_sub(now.monotonic_us));
                self.usage.count_wake();
                Some(Given::Member(r#""wake":true"#.into()))
            }
            Input::Persisted(_) => Some(Given::Member(r#""persisted":true"#.into())),
            Input::WriteFailed(_) => Some(Given::Member(r#""persisted":false"#.into())),
            Input::Request { request: Request { op: Op::Command(command), .. }, .. } => Some(Given::Command(command)),
            Input::Request { .. } => None,
        }
    }

    /// The member of a start that has the saved value, if there is one.
    fn read_saved(&mut self, disk: &[Slot<Record>], out: &mut Effects<Node>) -> String {
        let Some(record) = saved(disk) else {
            if disk.iter().any(|slot| matches!(slot, Slot::Corrupt)) {
                out.note(Note::new(&notes::DAMAGED, []));
            }
            return String::new();
        };
        self.follow_saved_log(&record.json);
        format!(r#","saved":{}"#, record.json)
    }

    fn start_member(&self, disk: &str) -> String {
        let design = &self.design;
        let list = |nodes: Vec<NodeId>| nodes.into_iter().map(|node| design.address(node)).collect::<Value>();
        let (ids, neighbors) = (list((0..design.servers).map(NodeId).collect()), list(design.neighbors(self.id)));
        let (id, seed) = (design.address(self.id), mix(design.seed, Purpose::Backoff, self.id.0.into(), self.starts) as u32);
        let config = self.config.as_ref().map(|json| format!(r#","config":{json}"#)).unwrap_or_default();
        let mut cluster = String::new();
        if design.policy.speaks_maelstrom {
            let topology: Value = (0..design.servers).map(|node| list(design.neighbors(NodeId(node)))).collect();
            let services = list((design.servers..design.first_client()).map(NodeId).collect());
            cluster = format!(r#","workload":"{}","topology":{topology},"services":{services}"#, design.workload.name());
        }
        format!(r#""start":{{"id":"{id}","ids":{ids},"neighbors":{neighbors},"seed":{seed}{cluster}{config}{disk}}}"#)
    }

    fn show(&mut self, shown: &Shown, out: &mut Effects<Node>) {
        if shown.role != self.role() || (shown.role != Role::Other && shown.term != self.term()) {
            let kind = match shown.role {
                Role::Leader => &notes::LEADS,
                Role::Candidate => &notes::CAMPAIGNS,
                Role::Other => &notes::STEPS_DOWN,
            };
            out.note(Note::new(kind, [shown.term.unwrap_or(0)]));
        }
        // The first state after a start has only what was saved.
        let before = self.shown.replace(shown.clone());
        if let Some(candidate) = shown.vote.filter(|vote| *vote != self.id)
            && before.as_ref().is_some_and(|before| (before.term, before.vote) != (shown.term, shown.vote))
        {
            out.note(Note::new(&notes::VOTES, [candidate.0.into(), shown.term.unwrap_or(0)]));
        }
    }

    /// Reads the state of Raft after a change of the shown fields or the shown log.
    fn follow_raft_state(&mut self, out: &mut Effects<Node>) {
        let Some(shown) = &self.shown else { return };
        let commit = self.raft.commit;
        let is_store = self.design.workload == Workload::LinKv;
        if self.design.is_raft || is_store || self.raft.last_change.is_some() {
            self.raft.read_shown(shown, is_store);
        }
        if let Some(index) = self.raft.commit.filter(|index| *index > commit.unwrap_or(0))
            && self.design.is_raft
            && is_store
            && shown.role == Role::Leader
        {
            out.note(Note::new(&notes::COMMITS, [index]));
        }
    }

    /// Outside Raft's checks, the pictures can also draw a log that the code only saves.
    fn follow_saved_log(&mut self, value: &str) {
        if !self.design.is_raft && !self.design.policy.has_file && self.design.workload == Workload::LinKv {
            self.raft.read_saved(value);
        }
    }

    fn carry_out(&mut self, now_us: u64, answer: &StepResult, out: &mut Effects<Node>) {
        for name in &answer.reached {
            self.marks.count(name);
        }
        for record in &answer.saves {
            out.persist(record.clone());
        }
        for (to, message) in answer.sends.iter().cloned() {
            if to == self.id { self.loopback.push_back(message) } else { out.send(to, message) }
        }
        if !self.loopback.is_empty() {
            out.set_timer(Timer::Loopback, 0, 0);
        }
        if std::mem::replace(&mut self.wake_us, answer.wake_us) != answer.wake_us {
            match answer.wake_us.map(|wake_us| wake_us.saturating_sub(now_us)) {
                Some(delay_us) => out.set_timer(Timer::Wake, delay_us, delay_us),
                None => out.cancel_timer(Timer::Wake),
            }
        }
    }
}
