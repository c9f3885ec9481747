//! An exercise's task, and the tests of the reader's code.

use super::{Chance, Disk, Fault, Generator, Network, PlannedOperation, Span, Table, Time};
use crate::grammar::Shape::{List, Map, Number, Setting, Text};
use crate::grammar::{Shape, alternatives, tables};

const SEEDS: Shape = Number(1, 100);

tables! {
    /// A task for the reader's code, which replaces that of the plan's design.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct Exercise {
        /// The task in one sentence.
        required goal: String,
        /// Hints, which the reader opens one by one.
        optional hints: Vec<String>,
        /// The built-in lesson that explains the idea.
        optional follows: Option<String> = Text("store/one-partition"),
        /// The exercise whose code the reader may go on with.
        optional continues: Option<String> = Text("own/echo"),
        /// Whether the tests of that exercise, a built-in one, follow this one's. Default: false.
        optional earlier_tests: bool,
        /// Requests that each server gets 500 ms before the end of each test. The tests then have none of the plan's requests.
        optional final_requests: Vec<String> = List(&Text("write x 901")),
        /// The rules that the code must follow. `[text](#ID)` links to a built-in lesson.
        optional rules: Vec<String>,
        /// The requests that the code must answer.
        optional messages: Vec<TaskMessage>,
        /// The number of runs of each test, with the seeds 1, 2 and so on. Default: 5.
        optional seeds: Option<u32> = SEEDS,
        /// The limit that the messages between servers must stay below, over all runs. Default: none.
        optional messages_per_operation: Option<u32> = Number(1, u32::MAX as i64),
        /// The least share of each run's operations that must succeed. Default: 0 %.
        optional success: Option<Chance>,
        /// The optional checks that all tests apply. Default: none.
        optional checks: Vec<String> = List(&Text("leader-stays")),
        /// The tests, usually one for each kind of fault.
        optional tests: Vec<Test>,
    }

    /// A request that the code of an exercise must answer.
    #[derive(Default)]
    #[cfg_attr(feature = "ts", derive(ts_rs::TS))]
    #[non_exhaustive]
    #[serde(default)]
    pub struct TaskMessage {
        /// The request's type and fields.
        required request: String = Text("echo {echo}"),
        /// The reply's fields.
        optional reply: String = Text("{echo}"),
        /// The request's meaning.
        optional text: String,
    }

    /// A series of runs of an exercise's plan, with other seeds and faults.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct Test {
        /// The name in the list of results.
        required name: String = Text("A partition"),
        /// Faults whose times and victims depend on the seed. Each repeats on its own.
        optional random: Vec<RandomFault>,
        /// Faults that an event triggers at its server. Only the first that applies strikes.
        optional aimed: Vec<AimedFault>,
        /// The period of random and aimed faults. Default: the generator's, or else the first half of the run.
        optional during: Option<Span>,
        /// Actions at fixed times. A test has none of the plan's faults.
        optional faults: Vec<Fault>,
        /// Replaces the exercise's.
        optional seeds: Option<u32> = SEEDS,
        /// Replaces the exercise's.
        optional success: Option<Chance>,
        /// Replaces the plan's `cluster.servers`.
        optional servers: Option<u16> = Number(1, u16::MAX as i64),
        /// Replaces the plan's.
        optional end: Option<Time>,
        /// Replaces all requests of the plan. `[]` leaves none.
        optional operations: Option<Vec<PlannedOperation>>,
        /// Replaces all requests of the plan.
        optional generator: Option<Generator>,
        /// The settings that differ from the plan's.
        optional settings: Table<i64> = Map("timeout_us", &Setting),
        /// The keys that differ from the plan's.
        optional network: Network,
        /// The keys that differ from the plan's.
        optional disk: Disk,
    }

    /// A fault, or other actions, that follow an event and are aimed at its server.
    #[non_exhaustive]
    pub struct AimedFault {
        /// The kind of event. Its server is the target.
        required on: Trigger,
        /// The time from the event to the strike. Default: 1 us.
        optional after: Option<Span>,
        /// The fault that strikes the target. Default: none.
        optional fault: Option<FaultKind>,
        /// The time until its repair. Default: 500 ms to 2 s.
        optional lasts: Option<Span>,
        /// Further actions, timed from the strike. They can name `target`, `next` and `previous`.
        #[serde(default)]
        optional faults: Vec<Fault>,
        /// Probability that an event triggers it. Default: 100 %.
        optional chance: Option<Chance>,
        /// How many times it may be triggered. Default: any.
        optional times: Option<u32> = Number(1, u32::MAX as i64),
        /// The least time between two events that trigger it. Default: 0 s.
        optional gap: Option<Time>,
        /// Whether it waits until the one above it has struck all its `times`. Default: false.
        #[serde(default)]
        optional waits: bool,
    }

    /// A fault that strikes repeatedly, and is repaired each time.
    #[derive(Copy)]
    #[non_exhaustive]
    pub struct RandomFault {
        /// The kind of fault. It spares clients and services.
        required fault: FaultKind,
        /// The time until its repair. Default: 500 ms to 2 s.
        optional lasts: Option<Span>,
        /// The time before each fault. Default: 200 ms to 1 s.
        optional gap: Option<Span>,
        /// Probability that a message is lost, duplicated or reordered. Default: 30 %.
        optional chance: Option<Chance>,
        /// Longest extra delay of a reordered message. Default: 300 ms.
        optional reorder_by: Option<Time>,
    }
}

alternatives! {
    /// The kinds of event that set off an [`AimedFault`].
    #[derive(Copy)]
    pub enum Trigger as "event" {
        /// A server shows the role `leader`.
        "elected" => Elected,
        /// A server shows the role `candidate`, or a new term in that role.
        "campaigned" => Campaigned,
        /// A server shows a `vote` for another one.
        "voted" => Voted,
        /// A leader shows a higher `commit`.
        "committed" => Committed,
        /// A server's write reaches its disk.
        "saved" => Saved,
    }

    /// The kinds of [`RandomFault`].
    #[derive(Copy)]
    pub enum FaultKind as "kind of fault" {
        /// Messages between servers are lost.
        "loss" => Loss,
        /// Messages between servers arrive twice.
        "duplicate" => Duplicate,
        /// Messages between servers arrive up to `reorder_by` late.
        "reorder" => Reorder,
        /// The servers are split into two sides.
        "partition" => Partition,
        /// One server is cut off from the others.
        "isolate" => Isolate,
        /// One server crashes, and restarts with its disk.
        "crash" => Crash,
        /// All servers crash, and restart with their disks.
        "crash-all" => CrashAll,
        /// One server is paused.
        "pause" => Pause,
        /// One server's wall clock jumps back by `lasts`.
        "clock-jump" => ClockJump,
    }
}

impl RandomFault {
    /// A fault with the default gap and chance.
    pub fn new(fault: FaultKind, lasts: Option<Span>) -> RandomFault {
        RandomFault { fault, lasts, gap: None, chance: None, reorder_by: None }
    }
}

impl FaultKind {
    /// Whether the fault affects each message by chance.
    pub fn has_chance(self) -> bool {
        matches!(self, FaultKind::Loss | FaultKind::Duplicate | FaultKind::Reorder)
    }

    /// Whether the fault cuts links.
    pub fn is_cut(self) -> bool {
        matches!(self, FaultKind::Partition | FaultKind::Isolate)
    }
}
