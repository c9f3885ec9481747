//! The text form of a scenario: plain data, as its author writes it.
//!
//! This file knows nothing of the rest of the crate. The build script includes it, reads every `src/systems/*/scenarios/*.toml` with
//! it, and leaves one compact blob for the crate to embed. Names are texts here;
//! [`super::compile`](mod@super::compile) gives them their meaning.
//!
//! Every struct refuses keys that it does not know, and every enum is written as `{ name = value }`. A new key also needs
//! a line in `toml/grammar.rs`.

use serde::{Deserialize, Serialize, de};
use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

/// One scenario: its question, its plan and its expectations. Only `system` and `plan` are required.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scenario {
    /// The scenario's id, e.g. `raft/leader-crash`.
    #[serde(default)]
    pub id: String,
    /// The system it runs, e.g. `raft`.
    pub system: String,
    /// The heading.
    #[serde(default)]
    pub title: String,
    /// The one question that it asks.
    #[serde(default)]
    pub question: String,
    /// Two sentences that say what one sees.
    #[serde(default)]
    pub about: String,
    /// What to look for: one line for lists.
    #[serde(default)]
    pub looks_for: String,
    /// Phrases that people type to find it: `split brain`.
    #[serde(default)]
    pub keywords: Vec<String>,
    /// The difficulty: beginner, intermediate or advanced.
    #[serde(default)]
    pub level: Level,
    /// How long it takes a newcomer.
    #[serde(default)]
    pub minutes: u32,
    /// Its position among the scenarios recommended to newcomers, from 1.
    #[serde(default)]
    pub start: Option<u32>,
    /// The view that the stage opens with: `cluster`, `log`, ...
    #[serde(default)]
    pub view: String,
    /// How fast it plays.
    #[serde(default)]
    pub pace: Pace,
    /// Where the page opens.
    #[serde(default)]
    pub start_at: Time,
    /// Things to do, in order.
    #[serde(default)]
    pub steps: Vec<Step>,
    /// The predicate that says when the question is answered.
    #[serde(default)]
    pub goal: String,
    /// Ids of properties that are violated on the way to the goal. These violations do not pause playback.
    #[serde(default)]
    pub plays_on: Vec<String>,
    /// A prediction that the reader makes before the run.
    #[serde(default)]
    pub prediction: Option<Prediction>,
    /// The explanation shown once the goal is reached.
    #[serde(default)]
    pub happened: String,
    /// Ids of scenarios to try next.
    #[serde(default)]
    pub next: Vec<String>,
    /// References: papers, sections, reports.
    #[serde(default)]
    pub sources: Vec<String>,
    /// The input of the run.
    pub plan: Plan,
    /// The expectations that the run must meet.
    #[serde(default)]
    pub expect: Vec<Expect>,
    /// The same run with broken rules fixed.
    #[serde(default)]
    pub twin: Option<Twin>,
}

/// The difficulty: beginner, intermediate or advanced.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Level {
    /// Beginner: needs no prior knowledge.
    #[default]
    First,
    /// Intermediate: assumes that the reader knows how the system works without faults.
    Second,
    /// Advanced: assumes that the reader knows the paper.
    Deep,
}

/// One thing to do. It is done when its predicate holds, however that came about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    /// The instruction, in the imperative: "Crash the leader".
    pub text: String,
    /// The action that a button offers.
    #[serde(default, rename = "do")]
    pub action: Option<Action>,
    /// The predicate that marks the step as done.
    pub until: String,
}

/// A prediction that the reader makes before the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Prediction {
    /// The question that the reader is asked.
    pub question: String,
    /// At least two answers.
    pub answers: Vec<String>,
    /// The number of the right one, from 1.
    pub right: u32,
}

/// An assertion about the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Expect {
    /// When to check: a time, a predicate (the first moment at which it is true), or `end`.
    #[serde(default)]
    pub when: String,
    /// The predicate that must hold then.
    pub that: String,
    /// What the expectation demonstrates; `netsplit verify` prints it on failure.
    #[serde(default)]
    pub why: String,
}

/// The same run with broken rules fixed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Twin {
    /// Which mutants are switched off; all of them if it is left out.
    #[serde(default)]
    pub without: Vec<String>,
    /// The expectations that the run must meet.
    #[serde(default)]
    pub expect: Vec<Expect>,
}

/// The input of the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Plan {
    /// The seed for all random choices.
    #[serde(default = "default_seed")]
    pub seed: u64,
    /// The numbers of servers and clients.
    pub cluster: Cluster,
    /// How long it runs without a viewer.
    pub end: Time,
    /// The system's settings by name; switches are 0 and 1.
    #[serde(default)]
    pub settings: BTreeMap<String, i64>,
    /// Settings whose values have names: `policy = "latency"`.
    #[serde(default)]
    pub choices: BTreeMap<String, String>,
    /// Nodes that have a name or settings of their own.
    #[serde(default)]
    pub nodes: Vec<Node>,
    /// Pairs of nodes that have settings of their own.
    #[serde(default)]
    pub pairs: Vec<Pair>,
    /// Broken rules.
    #[serde(default)]
    pub mutants: Vec<String>,
    /// Message delay, loss, duplication and reordering.
    #[serde(default)]
    pub network: Network,
    /// Clocks with skew or drift.
    #[serde(default)]
    pub clocks: Vec<Clock>,
    /// Disk latency and behavior in a crash.
    #[serde(default)]
    pub disk: Disk,
    /// Operations at fixed times.
    #[serde(default)]
    pub operations: Vec<PlannedOperation>,
    /// Random operations.
    #[serde(default)]
    pub generator: Option<Generator>,
    /// What goes wrong, and when.
    #[serde(default)]
    pub faults: Vec<Fault>,
    /// A second run beside this one.
    #[serde(default)]
    pub second: Option<Second>,
}

fn default_seed() -> u64 {
    1
}

/// Three servers and a client for ten seconds, without faults.
impl Default for Plan {
    fn default() -> Plan {
        Plan {
            seed: default_seed(),
            cluster: Cluster { servers: 3, clients: 1 },
            end: Time { us: 10_000_000 },
            settings: BTreeMap::new(),
            choices: BTreeMap::new(),
            nodes: Vec::new(),
            pairs: Vec::new(),
            mutants: Vec::new(),
            network: Network::default(),
            clocks: Vec::new(),
            disk: Disk::default(),
            operations: Vec::new(),
            generator: None,
            faults: Vec::new(),
            second: None,
        }
    }
}

/// How a second run differs from the first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Second {
    /// Settings that replace those of the first run.
    pub settings: BTreeMap<String, i64>,
    /// The same for settings whose values have names.
    pub choices: BTreeMap<String, String>,
    /// Its broken rules. Those of the first run do not carry over.
    pub mutants: Vec<String>,
}

/// The numbers of servers and clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Cluster {
    /// Servers, named S1, S2, ...
    pub servers: u16,
    /// Clients, named client 1, client 2, ...
    #[serde(default)]
    pub clients: u16,
}

/// A node that has a name or settings of its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Node {
    /// The node's default name: `S1`, `client 2`.
    pub node: String,
    /// What it is called everywhere: `Ireland`.
    #[serde(default)]
    pub name: Option<String>,
    /// Settings by name.
    #[serde(default)]
    pub settings: BTreeMap<String, i64>,
    /// Settings whose values have names.
    #[serde(default)]
    pub choices: BTreeMap<String, String>,
}

/// A pair of nodes that has settings of its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Pair {
    /// The source node.
    pub from: String,
    /// The destination node.
    pub to: String,
    /// In both directions.
    #[serde(default)]
    pub both: bool,
    /// Settings by name.
    #[serde(default)]
    pub settings: BTreeMap<String, i64>,
    /// Settings whose values have names.
    #[serde(default)]
    pub choices: BTreeMap<String, String>,
}

/// Message delay, loss, duplication and reordering.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Network {
    /// Delay of a message: `1 ms to 5 ms` if it is left out.
    #[serde(default)]
    pub delay: Option<Span>,
    /// Probability of loss.
    #[serde(default)]
    pub loss: Option<Chance>,
    /// Probability of duplication.
    #[serde(default)]
    pub duplicate: Option<Chance>,
    /// Probability of reordering.
    #[serde(default)]
    pub reorder: Option<Chance>,
    /// How much later a reordered message may come.
    #[serde(default)]
    pub reorder_by: Option<Time>,
    /// Exceptions, in order.
    #[serde(default)]
    pub rules: Vec<Rule>,
}

/// Overrides the network's behavior for some messages.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rule {
    /// Senders; all if it is left out.
    #[serde(default)]
    pub from: Vec<String>,
    /// Receivers; all if it is left out.
    #[serde(default)]
    pub to: Vec<String>,
    /// Requests, replies or one-way messages only.
    #[serde(default)]
    pub class: Option<Class>,
    /// One kind of message only, by its name.
    #[serde(default)]
    pub kind: Option<String>,
    /// Delay of a message.
    #[serde(default)]
    pub delay: Option<Span>,
    /// Probability of loss.
    #[serde(default)]
    pub loss: Option<Chance>,
    /// Probability of duplication.
    #[serde(default)]
    pub duplicate: Option<Chance>,
    /// Probability of reordering.
    #[serde(default)]
    pub reorder: Option<Chance>,
    /// How much later a reordered message may come.
    #[serde(default)]
    pub reorder_by: Option<Time>,
}

/// Whether a message is a request, a reply or one-way. Faults can target each class.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Class {
    /// Asks for a reply.
    Request,
    /// Answers a request.
    Reply,
    /// Neither expects nor gives a reply.
    OneWay,
}

/// One node's clocks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Clock {
    /// The node whose clock is affected.
    pub node: String,
    /// How far its wall clock is ahead: `400 ms`, `-2 s`.
    #[serde(default)]
    pub ahead: Shift,
    /// Clock drift in parts per million; positive is faster than true time.
    #[serde(default)]
    pub rate_ppm: i64,
}

/// Disk latency and behavior in a crash.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Disk {
    /// Time until a write is on disk: `500 us to 1 ms` if it is left out.
    #[serde(default)]
    pub fsync: Option<Span>,
    /// Chance that a write not yet on disk is lost at a crash.
    #[serde(default)]
    pub lose_unsynced: Option<Chance>,
    /// Chance that the first lost write leaves a torn record behind.
    #[serde(default)]
    pub torn_tail: Option<Chance>,
}

/// In place of a client's name: one operation of each client.
pub const EACH_CLIENT: &str = "each client";

/// An operation at a fixed time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PlannedOperation {
    /// The time at which the client invokes it.
    pub at: Time,
    /// Which client invokes it; [`EACH_CLIENT`] for all of them.
    pub client: String,
    /// Verb, key and numbers: `put x 7`, `get x`, `cas x 7 8`.
    pub ask: String,
    /// The server to contact first, whether or not it is the leader.
    #[serde(default)]
    pub of: Option<String>,
}

/// Random operations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Generator {
    /// First invocation.
    pub from: Time,
    /// No invocation from here on.
    pub until: Time,
    /// Time between two invocations of one client.
    pub every: Span,
    /// Number of keys.
    pub keys: u32,
    /// Verbs and their weights.
    pub mix: BTreeMap<String, u32>,
}

/// An action at a fixed time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Fault {
    /// The time at which the action happens.
    pub at: Time,
    /// The action, written as `do` in TOML.
    #[serde(rename = "do")]
    pub action: Action,
}

/// Everything that can be done to a world. Nodes are named `S1`, `client 2`; in a step's action also by role: `leader`.
/// Links are written `S1 -> S2`, `S1 <-> S2, S3`, `all -> S1`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Action {
    /// The process crashes and loses its volatile state.
    Crash(String),
    /// The process starts again with its disk.
    Restart(String),
    /// The process starts again with an empty disk.
    RestartEmpty(String),
    /// The process is paused.
    Pause(String),
    /// The paused process resumes.
    Resume(String),
    /// The node needs a service time per message and has a bounded queue.
    Slow {
        /// The node to slow down.
        node: String,
        /// Time per message.
        service: Time,
        /// How many messages may wait.
        queue: u32,
    },
    /// Partition the network.
    Cut(Cut),
    /// Heal these links, or all links if the list is empty.
    Heal(Vec<String>),
    /// Change the delay, loss, duplication or reordering of links.
    Channel(Rule),
    /// Reset all such changes.
    ResetChannels,
    /// Stall links for a while.
    Clog {
        /// The links to stall, e.g. `S1 -> S2`.
        links: Vec<String>,
        /// The duration of the stall.
        lasts: Time,
    },
    /// Stall the links of several nodes one by one, then free them in a different order.
    SwizzleClog {
        /// The nodes, in the order in which they stall.
        nodes: Vec<String>,
        /// Time between two steps.
        step: Time,
        /// The same nodes, in the order of freeing.
        free: Vec<String>,
    },
    /// Keep what is sent on links, and what is in flight there.
    Hold(Vec<String>),
    /// Let held messages go.
    Release(Vec<String>),
    /// This message arrives now: `message 3 from S1 to S2`, counted from 1.
    Deliver(String),
    /// This message is lost now.
    Drop(String),
    /// A second copy goes with this message.
    Duplicate(String),
    /// This message arrives later.
    Delay {
        /// The message to delay, e.g. `message 3 from S1 to S2`.
        message: String,
        /// The extra delay.
        by: Time,
    },
    /// Two messages swap their arrival times.
    Swap(String, String),
    /// A node's wall clock jumps.
    ClockJump {
        /// The node whose clock is affected.
        node: String,
        /// How far forward: `400 ms`, `-2 s`.
        by: Shift,
    },
    /// A node's clocks run at another rate.
    ClockRate {
        /// The node whose clock is affected.
        node: String,
        /// Clock drift in parts per million; positive is faster than true time.
        ppm: i64,
    },
    /// Do something to a node's disk.
    Disk {
        /// The node whose disk is affected.
        node: String,
        /// The fault or setting to apply.
        act: DiskAct,
    },
    /// A client asks for an operation.
    Request {
        /// The client that sends the request, e.g. `client 1`.
        client: String,
        /// Verb, key and numbers: `put x 7`.
        ask: String,
        /// The server that is asked first.
        #[serde(default)]
        of: Option<String>,
    },
    /// Let this happen next: `timer election of S2`, `message 3 from S1 to S2`, `write 2 of S1`.
    Choose(String),
}

/// The shape of a partition: which directed links it cuts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Cut {
    /// No links between different sides. Unlisted nodes form one more side.
    Islands(Vec<Vec<String>>),
    /// Two sides, and one node that reaches both.
    Bridge {
        /// The node in the middle.
        bridge: String,
        /// One side.
        left: Vec<String>,
        /// The other side.
        right: Vec<String>,
    },
    /// Each node sees only its two neighbors.
    Ring(Vec<String>),
    /// No messages in one direction.
    OneWay {
        /// Senders that are not heard.
        from: Vec<String>,
        /// Receivers that do not hear them.
        to: Vec<String>,
    },
    /// A node on its own.
    Isolate(String),
    /// Exactly these links.
    Links(Vec<String>),
}

/// An action on a node's disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DiskAct {
    /// Sets how long a write takes from now on.
    Fsync(Span),
    /// Chance that a crash loses unsynced writes.
    LoseUnsynced(Chance),
    /// Chance that the first lost write leaves a torn record.
    TornTail(Chance),
    /// The record at this place, counted from the newest as 0, is damaged.
    Corrupt(u32),
    /// The next write lands on the record at this place, counted from the newest as 0.
    Misdirect(u32),
    /// Writes fail, or succeed again.
    Full(bool),
}

/// A moment or a length of virtual time, written `150 ms`, `1.2 s`, `800 us`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Time {
    /// Microseconds.
    pub us: u64,
}

/// A signed length of virtual time, written `400 ms`, `-2 s`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Shift {
    /// Microseconds.
    pub us: i64,
}

/// A range of lengths of time, written `1 ms to 5 ms`, or `3 ms` if it has one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    /// The lower bound.
    pub min: Time,
    /// The upper bound.
    pub max: Time,
}

/// A chance, written `30 %`, `0.01 %`, `250 ppm`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Chance {
    /// Parts per million.
    pub ppm: u32,
}

/// Speed of playback, written `30 x slower`, `real time`, `10 x faster`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// One virtual second takes this many real seconds.
    Slower(u32),
    /// This many virtual seconds pass per real second; 1 is real time.
    Faster(u32),
}

impl Default for Pace {
    fn default() -> Pace {
        Pace::Faster(1)
    }
}

impl Pace {
    /// Virtual microseconds per real millisecond, at least 1.
    pub fn us_per_ms(self) -> u64 {
        match self {
            Pace::Slower(times) => (1_000 / u64::from(times.max(1))).max(1),
            Pace::Faster(times) => 1_000 * u64::from(times),
        }
    }
}

const DURATION: &str = "a duration such as 150 ms, 1.2 s or 800 us";

impl FromStr for Time {
    type Err = String;

    fn from_str(text: &str) -> Result<Time, String> {
        let text = text.trim();
        let unit_at = text.find(char::is_alphabetic).ok_or_else(|| format!("`{text}` is not {DURATION}"))?;
        let (number, unit) = text.split_at(unit_at);
        let unit_us: u64 = match unit.to_ascii_lowercase().as_str() {
            "us" | "µs" | "μs" => 1,
            "ms" => 1_000,
            "s" | "sec" | "second" | "seconds" => 1_000_000,
            "min" | "minute" | "minutes" => 60_000_000,
            "h" => 3_600_000_000,
            _ => return Err(format!("`{unit}` is not a unit of time: us, ms, s, min or h")),
        };
        scaled(number.trim(), unit_us).map(|us| Time { us }).ok_or_else(|| format!("`{text}` is not {DURATION}"))
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.us {
            0 => f.write_str("0 s"),
            us if us >= 1_000_000 => fmt_scaled(f, us, 1_000_000, "s"),
            us if us >= 1_000 => fmt_scaled(f, us, 1_000, "ms"),
            us => write!(f, "{us} us"),
        }
    }
}

impl FromStr for Shift {
    type Err = String;

    fn from_str(text: &str) -> Result<Shift, String> {
        let text = text.trim();
        let (sign, rest) = match text.strip_prefix(['-', '−']) {
            Some(rest) => (-1, rest),
            None => (1, text.strip_prefix('+').unwrap_or(text)),
        };
        let us = i64::try_from(rest.parse::<Time>()?.us).map_err(|_| format!("`{text}` is too long"))?;
        Ok(Shift { us: sign * us })
    }
}

impl fmt::Display for Shift {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", if self.us < 0 { "-" } else { "" }, Time { us: self.us.unsigned_abs() })
    }
}

impl FromStr for Span {
    type Err = String;

    fn from_str(text: &str) -> Result<Span, String> {
        let (min, max) = match text.to_ascii_lowercase().split_once(" to ") {
            None => {
                let both: Time = text.parse()?;
                (both, both)
            }
            Some((min, max)) => (min.parse()?, max.parse()?),
        };
        if min > max {
            return Err(format!("`{text}` is empty: {min} is longer than {max}"));
        }
        Ok(Span { min, max })
    }
}

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.min == self.max { write!(f, "{}", self.min) } else { write!(f, "{} to {}", self.min, self.max) }
    }
}

impl FromStr for Chance {
    type Err = String;

    fn from_str(text: &str) -> Result<Chance, String> {
        let text = text.trim();
        let ppm = match (text.strip_suffix('%'), text.strip_suffix("ppm")) {
            (Some(number), _) => scaled(number.trim(), 10_000),
            (_, Some(number)) => scaled(number.trim(), 1),
            (None, None) => None,
        };
        match ppm {
            Some(ppm @ 0..=1_000_000) => Ok(Chance { ppm: ppm as u32 }),
            Some(_) => Err(format!("`{text}` is too high: a probability is at most 100 %")),
            None => Err(format!("`{text}` is not a probability such as 30 % or 250 ppm")),
        }
    }
}

impl fmt::Display for Chance {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt_scaled(f, u64::from(self.ppm), 10_000, "%")
    }
}

impl FromStr for Pace {
    type Err = String;

    fn from_str(text: &str) -> Result<Pace, String> {
        let wrong = || format!("`{text}` is not a speed such as 30 x slower, real time or 10 x faster");
        let text = text.to_ascii_lowercase();
        if text.trim() == "real time" {
            return Ok(Pace::Faster(1));
        }
        let (number, way) = text.split_once(['x', '×']).ok_or_else(wrong)?;
        match (number.trim().parse::<u32>(), way.trim()) {
            (Ok(times @ 1..=1_000), "slower") => Ok(Pace::Slower(times)),
            (Ok(times @ 1..=1_000_000), "faster") => Ok(Pace::Faster(times)),
            _ => Err(wrong()),
        }
    }
}

impl fmt::Display for Pace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Pace::Faster(1) => f.write_str("real time"),
            Pace::Slower(times) => write!(f, "{times} x slower"),
            Pace::Faster(times) => write!(f, "{times} x faster"),
        }
    }
}

macro_rules! written_as_text {
    ($($type:ty),*) => {$(
        impl Serialize for $type {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_str(self)
            }
        }

        impl<'de> Deserialize<'de> for $type {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                String::deserialize(deserializer)?.parse().map_err(de::Error::custom)
            }
        }
    )*};
}
written_as_text!(Time, Shift, Span, Chance, Pace);

/// `1.25` times `unit`, exactly; `None` if it is no such number, or has parts smaller than 1.
fn scaled(number: &str, unit: u64) -> Option<u64> {
    let (whole, part) = number.split_once('.').unwrap_or((number, "0"));
    let digits = |text: &str| !text.is_empty() && text.len() <= 15 && text.bytes().all(|b| b.is_ascii_digit());
    if !digits(whole) || !digits(part) {
        return None;
    }
    let scale = 10u128.pow(part.len() as u32);
    let parts = part.parse::<u128>().ok()? * u128::from(unit);
    if parts % scale != 0 {
        return None;
    }
    let all = whole.parse::<u128>().ok()? * u128::from(unit) + parts / scale;
    // Whole microseconds that also fit a signed number and a JavaScript one.
    u64::try_from(all).ok().filter(|all| *all < 1 << 53)
}

/// `value` in `unit`s, without zeros at the end.
fn fmt_scaled(f: &mut fmt::Formatter<'_>, value: u64, unit: u64, name: &str) -> fmt::Result {
    let (whole, part) = (value / unit, value % unit);
    if part == 0 {
        return write!(f, "{whole} {name}");
    }
    let width = unit.ilog10() as usize;
    let digits = format!("{part:0width$}");
    write!(f, "{whole}.{} {name}", digits.trim_end_matches('0'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check<T: FromStr<Err = String> + fmt::Display>(text: &str, expect: Result<&str, &str>) {
        match (text.parse::<T>(), expect) {
            (Ok(value), Ok(shown)) => assert_eq!(value.to_string(), shown),
            (Err(error), Err(part)) => assert!(error.contains(part), "{error}"),
            (got, _) => panic!("{text}: {:?}, expected {expect:?}", got.map(|value| value.to_string())),
        }
    }

    #[test]
    fn times_are_whole_microseconds() {
        check::<Time>("150 ms", Ok("150 ms"));
        check::<Time>("1.204 s", Ok("1.204 s"));
        check::<Time>("1200ms", Ok("1.2 s"));
        check::<Time>("0 s", Ok("0 s"));
        check::<Time>("2 min", Ok("120 s"));
        check::<Time>("0.5 us", Err("not a duration"));
        check::<Time>("12", Err("not a duration"));
        check::<Time>("12 parsecs", Err("not a unit of time"));
        check::<Time>("-1 s", Err("not a duration"));
        check::<Time>("99999999999999 h", Err("not a duration"));
        check::<Shift>("-1.5 s", Ok("-1.5 s"));
        check::<Span>("1 ms to 5 ms", Ok("1 ms to 5 ms"));
        check::<Span>("3 ms", Ok("3 ms"));
        check::<Span>("5 ms to 1 ms", Err("is empty"));
    }

    #[test]
    fn chances_and_speeds_are_written_in_words() {
        check::<Chance>("30 %", Ok("30 %"));
        check::<Chance>("250 ppm", Ok("0.025 %"));
        check::<Chance>("101 %", Err("too high"));
        check::<Chance>("0.3", Err("not a probability"));
        check::<Pace>("30 x slower", Ok("30 x slower"));
        check::<Pace>("1 x faster", Ok("real time"));
        check::<Pace>("0 x slower", Err("not a speed"));
        assert_eq!(Pace::Slower(30).us_per_ms(), 33);
    }
}
