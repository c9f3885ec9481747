//! The actions that a fault or a step can take.

use super::{Chance, Rule, Shift, Span, Table, Time};
use crate::grammar::Shape::{List, Map, Text, Two};
use crate::grammar::{LINKS, MESSAGE, NODE, NODES, OTHERS, alternatives};

alternatives! {
    /// Everything that can be done to a world. Nodes are named `S1`, `client 2`; in a step's action also by role: `leader`.
    /// Links are written `S1 -> S2`, `S1 <-> S2, S3`, `all -> S1`.
    pub enum Action as "action" {
        /// The process crashes and loses its volatile state.
        "crash" => Crash(String) = NODE,
        /// The process restarts with its disk.
        "restart" => Restart(String) = NODE,
        /// The process restarts with a wiped disk.
        "restart-empty" => RestartEmpty(String) = NODE,
        /// The process is paused.
        "pause" => Pause(String) = NODE,
        /// The paused process resumes.
        "resume" => Resume(String) = NODE,
        /// The node needs time for each message and has a bounded queue.
        "slow" => Slow {
            /// The affected node.
            required node: String = NODE,
            /// Time per message.
            required service: Time,
            /// How many messages may wait.
            required queue: u32,
        },
        /// Partitions the network.
        "cut" => Cut(Cut),
        /// Heals these links; `[]` heals all.
        "heal" => Heal(Vec<String>) = LINKS,
        /// Changes the behavior of links.
        "channel" => Channel(Rule),
        /// Resets all such changes.
        "reset-channels" => ResetChannels,
        /// Stalls links.
        "clog" => Clog {
            /// The links.
            required links: Vec<String> = LINKS,
            /// The duration.
            required lasts: Time,
        },
        /// Stalls nodes one by one, then frees them in another order.
        "swizzle-clog" => SwizzleClog {
            /// The nodes, in the order in which they stall.
            required nodes: Vec<String> = NODES,
            /// Time between two steps.
            required step: Time,
            /// The same nodes, in the order in which they are freed.
            required free: Vec<String> = NODES,
        },
        /// Holds back the messages on links.
        "hold" => Hold(Vec<String>) = LINKS,
        /// Releases held messages. An empty list means all links.
        "release" => Release(Vec<String>) = LINKS,
        /// The message arrives now. Messages count from 1 on each link.
        "deliver" => Deliver(String) = MESSAGE,
        /// The message is lost. `all from S1 to S2` names all that are on that link at the moment.
        "drop" => Drop(String) = MESSAGE,
        /// The message arrives twice.
        "duplicate" => Duplicate(String) = MESSAGE,
        /// The message arrives later.
        "delay" => Delay {
            /// The message.
            required message: String = MESSAGE,
            /// The extra delay.
            required by: Time,
        },
        /// Two messages swap their arrival times.
        "swap" => Swap(String, String) = Two(&MESSAGE),
        /// A wall clock jumps.
        "clock-jump" => ClockJump {
            /// The affected node.
            required node: String = NODE,
            /// How far forward.
            required by: Shift,
        },
        /// A clock drifts.
        "clock-rate" => ClockRate {
            /// The affected node.
            required node: String = NODE,
            /// Parts per million; positive is fast.
            required ppm: i64,
        },
        /// A disk fails or changes.
        "disk" => Disk {
            /// The affected node.
            required node: String = NODE,
            /// The fault.
            required act: DiskAct,
        },
        /// A client starts an operation.
        "request" => Request {
            /// The client.
            required client: String = Text("client 1"),
            /// A verb, a key and any numbers.
            required ask: String = Text("put x 7"),
            /// The server that is asked first.
            optional of: Option<String> = NODE,
        },
        /// Triggers a timer, a message or a write (`write 2 of S1`) now.
        "choose" => Choose(String) = Text("timer election of S2"),
        /// An action in the system's own terms. The system's page lists its verbs.
        "system" => System {
            /// One of the system's verbs.
            required verb: String = Text("failover"),
            /// The node that the action is about.
            required node: String = NODE,
            /// The verb's numbers, at most 8. Default: none.
            #[serde(default)]
            optional args: Vec<u64>,
            /// The verb's text, at most 16 KB. Default: none.
            #[serde(default)]
            optional text: String,
        },
        /// A server becomes a traitor and tells a lie in every message that the lie applies to.
        "traitor" => Traitor {
            /// The traitor.
            required node: String = NODE,
            /// `truth`, `silent`, or a lie from the system's page.
            required lie: String = Text("silent"),
            /// The nodes that hear the lie. Default: all; for an equivocation, the later half of the other servers.
            #[serde(default)]
            optional to: Vec<String> = OTHERS,
        },
        /// A server becomes a traitor that runs two honest cores under one name.
        "two-faces" => TwoFaces {
            /// The traitor.
            required node: String = NODE,
            /// The servers and clients that talk to the second face. The rest talk to the first.
            required second: Vec<String> = OTHERS,
        },
        /// A server becomes a traitor whose messages wait as drafts for `tell`.
        "write-by-hand" => WriteByHand(String) = NODE,
        /// A traitor sends its oldest draft.
        "tell" => Tell {
            /// The traitor.
            required node: String = NODE,
            /// The lie for each receiver. Unlisted receivers get the truth.
            #[serde(default)]
            optional lies: Table<String> = Map("S2", &Text("silent")),
        },
        without_keys {
            /// Several actions of one step, in order. A file writes them as a list.
            All(Vec<Action>),
        }
    }

    /// The shape of a partition: which directed links it cuts.
    pub enum Cut as "partition" {
        /// Lists the sides. Unlisted nodes form one more side.
        "islands" => Islands(Vec<Vec<String>>) = List(&NODES),
        /// One node on its own.
        "isolate" => Isolate(String) = NODE,
        /// Two sides, and one node that reaches both.
        "bridge" => Bridge {
            /// The node in the middle.
            required bridge: String = Text("S3"),
            /// One side.
            required left: Vec<String> = NODES,
            /// The other side.
            required right: Vec<String> = OTHERS,
        },
        /// Each node reaches only its two neighbors.
        "ring" => Ring(Vec<String>) = NODES,
        /// No messages in one direction.
        "one-way" => OneWay {
            /// Senders.
            required from: Vec<String> = NODES,
            /// Receivers.
            required to: Vec<String> = OTHERS,
        },
        /// Exactly these links.
        "links" => Links(Vec<String>) = LINKS,
    }

    /// An action on a node's disk.
    #[derive(Copy)]
    pub enum DiskAct as "disk fault" {
        /// Writes fail, or succeed again.
        "full" => Full(bool),
        /// Sets the time until a write is on disk.
        "fsync" => Fsync(Span),
        /// Sets the probability that a crash loses unsynced writes.
        "lose-unsynced" => LoseUnsynced(Chance),
        /// Sets the probability of a torn record.
        "torn-tail" => TornTail(Chance),
        /// Damages this record; the newest is 0.
        "corrupt" => Corrupt(u32),
        /// The next write lands on this record; the newest is 0.
        "misdirect" => Misdirect(u32),
    }
}

impl Action {
    /// The actions of a list, or this action alone.
    pub fn parts(&self) -> &[Action] {
        if let Action::All(actions) = self { actions } else { std::slice::from_ref(self) }
    }
}
