//! The input of a run.

use super::{Action, Chance, Shift, Span, Table, Time};
use crate::grammar::Shape::{List, Map, Number, Text};
use crate::grammar::{Key, MUTANTS, NODE, NODES, OTHERS, Shape, Written, alternatives, tables};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

tables! {
    /// The input of the run.
    pub struct Plan {
        /// Decides all random choices. In quotes from 2^63 onward. Default: 1.
        #[serde(default = "default_seed")]
        optional seed: u64,
        /// The numbers of nodes.
        required cluster: Cluster,
        /// The length of the run.
        required end: Time,
        /// The system's settings: numbers, times or named values.
        #[serde(default)]
        optional settings: Table<i64>,
        /// Like `settings`, for named values only.
        #[serde(default)]
        optional choices: Table<String>,
        /// Nodes with a name or settings of their own.
        #[serde(default)]
        optional nodes: Vec<Node>,
        /// Pairs of nodes with settings of their own.
        #[serde(default)]
        optional pairs: Vec<Pair>,
        /// Broken rules.
        #[serde(default)]
        optional mutants: Vec<String> = MUTANTS,
        /// The behavior of links.
        #[serde(default)]
        optional network: Network,
        /// Clocks with skew or drift.
        #[serde(default)]
        optional clocks: Vec<Clock>,
        /// The behavior of disks.
        #[serde(default)]
        optional disk: Disk,
        /// Client operations at fixed times.
        #[serde(default)]
        optional operations: Vec<PlannedOperation>,
        /// Random client operations.
        optional generator: Option<Generator>,
        /// Actions at fixed times.
        #[serde(default)]
        optional faults: Vec<Fault>,
        /// How a second run beside this one differs.
        optional second: Option<Second>,
        /// The structure of a system that takes one. The system's page lists its keys.
        optional design: Option<Design>,
        without_fields {
            /// The user's actions in a saved run, in order of time.
            optional actions = List(&RECORDED),
        }
    }

    /// How a second run differs from the first.
    #[derive(Default)]
    #[serde(default)]
    pub struct Second {
        /// Its system. Default: the first run's. Another system inherits no settings.
        optional system: Option<String> = Text("store"),
        /// The system's settings: numbers, times or named values.
        optional settings: Table<i64>,
        /// Like `settings`, for named values only.
        optional choices: Table<String>,
        /// Its broken rules. It inherits none.
        optional mutants: Vec<String> = MUTANTS,
    }

    /// The numbers of servers and clients.
    #[derive(Copy)]
    pub struct Cluster {
        /// They are named S1, S2 and so on. Required unless the system derives their number.
        #[serde(default)]
        optional servers: u16,
        /// They are named client 1, client 2 and so on. Default: 0.
        #[serde(default)]
        optional clients: u16,
    }

    /// A node that has a name or settings of its own.
    pub struct Node {
        /// The affected node.
        required node: String = NODE,
        /// The name to use instead, in the file and the page.
        optional name: Option<String> = Text("Ireland"),
        /// The system's settings: numbers, times or named values.
        #[serde(default)]
        optional settings: Table<i64>,
        /// Like `settings`, for named values only.
        #[serde(default)]
        optional choices: Table<String>,
        without_fields {
            /// For `raft`: the terms of up to 60 entries that the server starts with. Default: none.
            optional log = List(&Number(1, 999)),
        }
    }

    /// A pair of nodes that has settings of its own.
    pub struct Pair {
        /// The source.
        required from: String = NODE,
        /// The destination.
        required to: String = Text("S2"),
        /// Applies in both directions.
        #[serde(default)]
        optional both: bool,
        /// The system's settings: numbers, times or named values.
        #[serde(default)]
        optional settings: Table<i64>,
        /// Like `settings`, for named values only.
        #[serde(default)]
        optional choices: Table<String>,
    }

    /// Message delay, loss, duplication and reordering.
    #[derive(Default)]
    #[serde(default)]
    pub struct Network {
        /// Delay of a message. The network's default is 1 ms to 5 ms.
        optional delay: Option<Span>,
        /// Probability that a message is lost.
        optional loss: Option<Chance>,
        /// Probability that a message arrives twice.
        optional duplicate: Option<Chance>,
        /// Probability that a message is reordered. Needs `reorder_by`.
        optional reorder: Option<Chance>,
        /// Longest extra delay of a reordered message.
        optional reorder_by: Option<Time>,
        /// Exceptions for some messages, in order.
        optional rules: Vec<Rule>,
    }

    /// Overrides the network's behavior for some messages.
    #[derive(Default)]
    #[serde(default)]
    pub struct Rule {
        /// Senders. Default: all.
        optional from: Vec<String> = NODES,
        /// Receivers. Default: all.
        optional to: Vec<String> = OTHERS,
        /// Only messages of this class.
        optional class: Option<Class>,
        /// Only messages of this name.
        optional kind: Option<String> = Text("Heartbeat"),
        /// Delay of a message. The network's default is 1 ms to 5 ms.
        optional delay: Option<Span>,
        /// Probability that a message is lost.
        typical loss: Option<Chance>,
        /// Probability that a message arrives twice.
        optional duplicate: Option<Chance>,
        /// Probability that a message is reordered. Needs `reorder_by`.
        optional reorder: Option<Chance>,
        /// Longest extra delay of a reordered message.
        optional reorder_by: Option<Time>,
    }

    /// One node's clocks.
    pub struct Clock {
        /// The affected node.
        required node: String = NODE,
        /// How far its wall clock is ahead.
        #[serde(default)]
        optional ahead: Shift,
        /// Drift in parts per million; positive is fast.
        #[serde(default)]
        optional rate_ppm: i64,
    }

    /// Disk latency and behavior in a crash.
    #[derive(Copy, Default)]
    #[serde(default)]
    pub struct Disk {
        /// Time until a write is on disk. Default: 500 us to 1 ms.
        optional fsync: Option<Span>,
        /// Probability that a crash loses a write that is not yet on disk.
        optional lose_unsynced: Option<Chance>,
        /// Probability that the first lost write leaves a torn record.
        optional torn_tail: Option<Chance>,
    }

    /// An operation at a fixed time.
    pub struct PlannedOperation {
        /// Time since the start of the run.
        required at: Time,
        /// A client, or `each client`.
        required client: String = Text("client 1"),
        /// A verb, a key and any numbers.
        required ask: String = Text("put x 7"),
        /// The server that is asked first.
        optional of: Option<String> = NODE,
    }

    /// Random operations.
    pub struct Generator {
        /// The time of the first operation.
        required from: Time,
        /// No operation starts from this time onward.
        required until: Time,
        /// Time between two operations of one client.
        required every: Span,
        /// The number of keys.
        required keys: u32,
        /// Verbs and their weights.
        required mix: Table<u32> = Map("put", &u32::SHAPE),
    }

    /// An action at a fixed time.
    pub struct Fault {
        /// Time since the start of the run.
        required at: Time,
        /// The action.
        required action as "do": Action,
    }
}

alternatives! {
    /// Whether a message is a request, a reply or one-way. Faults can target each class.
    #[derive(Copy)]
    pub enum Class as "class" {
        /// Asks for a reply.
        "request" => Request,
        /// Answers a request.
        "reply" => Reply,
        /// Neither.
        "one-way" => OneWay,
    }
}

const RECORDED: Shape = Shape::Table(&[
    Key::typical("do", &Action::SHAPE, "The action."),
    Key::required("at", &Time::SHAPE, "Time since the start of the run."),
    Key::optional("redraw", &u32::SHAPE, "In place of `do`: reseeds all later random choices."),
    Key::optional("stop_drawing", &bool::SHAPE, "In place of `do`: ends all random choices until the next `redraw`."),
    Key::optional("after", &u32::SHAPE, "How many events of the same microsecond come first. Default: 0."),
    Key::optional("n", &u32::SHAPE, "The number in its event id. Default: its position, from 0."),
]);

/// The client name that gives an operation to every client.
pub const EACH_CLIENT: &str = "each client";

/// The JSON text of a design. In TOML and JSON it is written as the object itself, not as text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Design(pub String);

impl Serialize for Design {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        match netsplit_json::parse(&self.0) {
            Ok(object) if to.is_human_readable() => object.serialize(to),
            _ => self.0.serialize(to),
        }
    }
}

impl<'de> Deserialize<'de> for Design {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Design, D::Error> {
        let json = if from.is_human_readable() {
            netsplit_json::Value::deserialize(from)?.to_string()
        } else {
            String::deserialize(from)?
        };
        Ok(Design(json))
    }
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
            settings: Table::new(),
            choices: Table::new(),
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
            design: None,
        }
    }
}
