//! What a node knows and does while it handles an input.

use crate::answer::{Answer, Sent, Written};
use crate::given::Address;
use crate::{Node, NodeId, Op, Workload, WriteId, body, from_test};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::any::Any;
use std::fmt::Display;
use std::ops::RangeInclusive;
use std::time::Duration;

/// The reply that promises that a request had no effect.
const REFUSAL: &str = r#"{"type":"error","code":11}"#;

/// A server's clocks, network, disk and clients. Its effects take place when the node has handled the input.
pub struct Context<N: Node> {
    id: NodeId,
    servers: u16,
    neighbors: Vec<NodeId>,
    /// The test's configuration, as JSON.
    pub(crate) config: Option<String>,
    pub(crate) now_us: u64,
    pub(crate) wall_us: i64,
    random_state: u64,
    /// The armed timers with their times, in the order in which they were set.
    timers: Vec<(N::Timer, u64)>,
    writes_begun: u64,
    writes_ended: u64,
    failed_writes: Vec<WriteId>,
    /// The messages that wait for a write.
    held: Vec<(WriteId, Sent)>,
    /// Whether a receiver can get a clone of a message.
    pub(crate) is_lean: bool,
    pub(crate) effects: Answer,
}

/// # Knowing
impl<N: Node> Context<N> {
    /// This server.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// All servers, from `n0` on.
    pub fn servers(&self) -> Vec<NodeId> {
        (0..self.servers).map(NodeId).collect()
    }

    /// All other servers.
    pub fn peers(&self) -> Vec<NodeId> {
        (0..self.servers).map(NodeId).filter(|server| *server != self.id).collect()
    }

    /// The adjacent servers in the plan's topology. Any server can send to any other.
    pub fn neighbors(&self) -> Vec<NodeId> {
        self.neighbors.clone()
    }

    /// The value of the test's option `config`, which is the same on all servers. It panics if that is no `T`.
    ///
    /// A run without one gives `None`, as does a file that is dropped on the page. So write `cx.config().unwrap_or_default()`.
    #[track_caller]
    pub fn config<T: DeserializeOwned>(&self) -> Option<T> {
        Some(from_test::read(self.config.as_ref()?, "The configuration"))
    }

    /// The server's monotonic clock. It can drift, and means nothing to another server or after a crash.
    pub fn now(&self) -> Duration {
        Duration::from_micros(self.now_us)
    }

    /// The server's wall clock, microseconds. It can also be skewed, and jump in both directions.
    pub fn wall_clock_us(&self) -> i64 {
        self.wall_us
    }

    /// A random number that depends only on the run's seed, on the server and on its earlier draws and starts.
    #[track_caller]
    pub fn random(&mut self, range: RangeInclusive<u64>) -> u64 {
        assert!(!range.is_empty(), "`random` needs a range that is not empty");
        // This is the generator SplitMix64.
        self.random_state = self.random_state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut bits = self.random_state;
        bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        bits ^= bits >> 31;
        let choices = u128::from(range.end() - range.start()) + 1;
        range.start() + ((u128::from(bits) * choices) >> 64) as u64
    }
}

/// # Acting
impl<N: Node> Context<N> {
    /// Sends a message at once. One to this server itself arrives next, and no fault of the network strikes it.
    #[track_caller]
    pub fn send(&mut self, to: NodeId, message: &N::Message) {
        self.send_after(to, message, None);
    }

    /// Sends a message when a write is on disk; at once if it is there already, or if `write` is `None`.
    #[track_caller]
    pub fn send_after(&mut self, to: NodeId, message: &N::Message, write: impl Into<Option<WriteId>>) {
        let Some(body) = body::of_variant(&json(message, "A message")) else {
            panic!("`Node::Message` must be an enum without `#[serde(tag)]` or `#[serde(untagged)]`");
        };
        let value = N::CLONE_MESSAGE.filter(|_| self.is_lean).map(|clone| Box::new(clone(message)) as Box<dyn Any>);
        self.post(Sent { to: Address::Server(to.0), body, label: N::label(message), value }, write.into());
    }

    /// Appends a record to the disk. That takes time, and a crash before [`Input::Persisted`](crate::Input::Persisted) may lose it.
    #[track_caller]
    pub fn persist(&mut self, record: &N::Record) -> WriteId {
        self.effects.writes.push(Written { supersedes: N::supersedes(record), record: json(record, "A record") });
        self.writes_begun += 1;
        WriteId(self.writes_begun - 1)
    }

    /// Arms a timer on the monotonic clock, and replaces its earlier setting. It fires once.
    pub fn set_timer(&mut self, timer: N::Timer, delay: Duration) {
        self.timers.retain(|(armed, _)| *armed != timer);
        let delay_us = u64::try_from(delay.as_micros()).unwrap_or(u64::MAX);
        self.timers.push((timer, self.now_us.saturating_add(delay_us)));
    }

    /// Disarms a timer, if it is armed.
    pub fn cancel_timer(&mut self, timer: N::Timer) {
        self.timers.retain(|(armed, _)| *armed != timer);
    }

    /// Gives a client the result of its operation. The client takes only the first reply.
    pub fn reply(&mut self, op: Op, response: &<N::Request as Workload>::Response) {
        self.reply_after(op, response, None);
    }

    /// Replies when a write is on disk, like [`send_after`](Self::send_after).
    pub fn reply_after(&mut self, op: Op, response: &<N::Request as Workload>::Response, write: impl Into<Option<WriteId>>) {
        self.post_reply(op, &N::Request::body(response), write.into());
    }

    /// Gives the test the result of its [command](Node::command).
    #[track_caller]
    pub fn answer(&mut self, op: Op, answer: &impl Serialize) {
        self.answer_after(op, answer, None);
    }

    /// Answers when a write is on disk, like [`send_after`](Self::send_after).
    #[track_caller]
    pub fn answer_after(&mut self, op: Op, answer: &impl Serialize, write: impl Into<Option<WriteId>>) {
        self.post_reply(op, &format!(r#"{{"type":"command_ok","answer":{}}}"#, json(answer, "An answer")), write.into());
    }

    /// Promises a client that its operation had no effect, and never will. If you cannot know that, do not reply at all.
    pub fn refuse(&mut self, op: Op) {
        self.post_reply(op, REFUSAL, None);
    }

    /// Refuses an operation here, and lets the client ask another server. It asks none twice.
    pub fn redirect(&mut self, op: Op, to: NodeId) {
        self.post_reply(op, &format!(r#"{{"type":"redirect","to":"{to}"}}"#), None);
    }
}

/// # Showing
impl<N: Node> Context<N> {
    /// Replaces the shown log from the index `from` on, which counts from 1. The log is empty after each start. If `from` lies beyond
    /// its end, the log now begins there.
    ///
    /// If [`Node::show`] has a field `commit` or `commit_index`, the check `logs-agree` demands that all servers show the same entry at
    /// each index up to it. Only an entry's fields `term`, `ballot` and `view` may differ. Show `None` for a hole, or for a
    /// committed entry whose chosen value this server does not know. Include the client's request, so that the picture can show its value.
    #[track_caller]
    pub fn show_log<E: Serialize>(&mut self, from: u64, entries: impl IntoIterator<Item = E>) {
        assert!(from > 0, "The first entry of a shown log has the index 1");
        let (mut first, mut list) = self.effects.entries.take().filter(|(first, _)| *first < from).unwrap_or((from, Vec::new()));
        if from - first > list.len() as u64 {
            // An answer has only one change of entries. A snapshot hides what the earlier change would have replaced.
            if self.effects.snapshot.as_ref().is_none_or(|(index, _)| *index < from - 1) {
                self.show_snapshot(from - 1, &());
            }
            first = from;
        }
        list.truncate((from - first) as usize);
        for entry in entries {
            list.push(json(&entry, "An entry"));
        }
        self.effects.entries = Some((first, list));
    }

    /// Lets a snapshot replace the shown log up to `index`, and keeps the later entries. Call it when the server takes, installs or
    /// loads a snapshot.
    ///
    /// `state` is the state after that entry, a digest of it, or `&()`. The check `logs-agree` demands that states at the same index
    /// are equal, so it finds most if all servers take their snapshots at the same indexes. Of several calls for one input, the last counts.
    #[track_caller]
    pub fn show_snapshot(&mut self, index: u64, state: &impl Serialize) {
        self.effects.snapshot = Some((index, json(state, "The state of a snapshot")));
    }

    /// Explains a decision. The page lists these lines with their time and server.
    pub fn note(&mut self, text: impl Display) {
        self.effects.notes.push(text.to_string());
    }

    /// Marks a state as reached, such as `"view change with an open write"`. A test prints how often its seeds reached each state,
    /// and can require one with the option `must_reach`. A mark changes no run.
    pub fn reached(&mut self, name: &str) {
        self.effects.reached.push(name.to_owned());
    }
}

impl<N: Node> Context<N> {
    pub(crate) fn new(id: NodeId, servers: u16, neighbors: Vec<NodeId>, seed: u64) -> Context<N> {
        Context {
            id,
            servers,
            neighbors,
            config: None,
            now_us: 0,
            wall_us: 0,
            random_state: seed,
            timers: Vec::new(),
            writes_begun: 0,
            writes_ended: 0,
            failed_writes: Vec::new(),
            held: Vec::new(),
            is_lean: false,
            effects: Answer::default(),
        }
    }

    /// The time of the earliest timer.
    pub(crate) fn wake_us(&self) -> Option<u64> {
        self.timers.iter().map(|(_, due_us)| *due_us).min()
    }

    /// Disarms the earliest timer and returns it.
    pub(crate) fn take_timer(&mut self) -> Option<N::Timer> {
        let wake_us = self.wake_us()?;
        let at = self.timers.iter().position(|(_, due_us)| *due_us == wake_us)?;
        Some(self.timers.remove(at).0)
    }

    /// Ends the oldest open write, and sends or drops the messages that waited for it.
    pub(crate) fn end_write(&mut self, has_succeeded: bool) -> WriteId {
        let write = WriteId(self.writes_ended);
        self.writes_ended += 1;
        if !has_succeeded {
            self.failed_writes.push(write);
        }
        for (awaited, send) in std::mem::take(&mut self.held) {
            self.post(send, Some(awaited));
        }
        write
    }

    fn post_reply(&mut self, op: Op, body: &str, write: Option<WriteId>) {
        let members = body.strip_suffix('}').expect("a reply is an object");
        let body = [members, r#","in_reply_to":"#, &op.number.to_string(), "}"].concat();
        self.post(Sent { to: Address::Client(op.client), body, label: None, value: None }, write);
    }

    fn post(&mut self, send: Sent, write: Option<WriteId>) {
        match write {
            Some(write) if write.0 >= self.writes_ended => self.held.push((write, send)),
            Some(write) if self.failed_writes.binary_search(&write).is_ok() => {}
            _ => self.effects.sends.push(send),
        }
    }
}

/// `what` begins the sentence about a value that JSON cannot express, such as a map whose keys are tuples.
#[track_caller]
pub(crate) fn json(value: &impl Serialize, what: &str) -> String {
    match serde_json::to_string(value) {
        Ok(json) => json,
        Err(why) => panic!("{what} cannot be written as JSON: {why}"),
    }
}
