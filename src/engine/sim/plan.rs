//! The plan: the whole input of a run, as data.
//!
//! Cluster, settings, network, clocks, disks, workload, scheduled faults, seed, and the user's interventions. A scenario is its
//! text form, a link its packed form, a shrunk counterexample a smaller one. Same plan, same run, bit for bit.

pub use super::action::{Action, ClockAct, Cut, DiskAct, MessageAct, Refusal};
use super::pair::SecondRun;
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_node::Class;
use serde::ser::SerializeStruct;
use serde::{Deserialize, Serialize, Serializer};

/// The setting that makes a plan run as an earlier version of its system did. No system lists it: old links and saved runs get it
/// when they are opened, and keep it when they are saved again.
pub const KEPT_BEHAVIOUR: &str = "behaviour";
/// The setting that makes the generator wait for each client's open requests.
pub const CLOSED_LOOP: &str = "closed_loop";
/// The setting that marks a playground, so that saved runs and links need no scenario to be one.
pub const PLAYGROUND: &str = "playground";
/// The setting that makes a walkthrough's run a playground. It is the stop at which the reader took over, from 1, and changes no event.
pub const FROM_STOP: &str = "from_stop";
/// The switches that every system takes and none lists. A second run inherits them.
pub const COMMON_SWITCHES: [&str; 2] = [CLOSED_LOOP, PLAYGROUND];

/// The whole input of a run.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Plan {
    /// The system's name in the catalog, e.g. `raft`.
    pub system: String,
    /// The seed of every random draw. Human-readable formats write it as text if a JavaScript number cannot hold it.
    #[serde(with = "seed_text")]
    #[cfg_attr(feature = "ts", ts(type = "number | string"))]
    pub seed: u64,
    /// The numbers of servers and clients.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub cluster: Cluster,
    /// The system's settings by name. An unlisted setting keeps its default.
    pub settings: Vec<Setting>,
    /// Ids of the enabled broken rules.
    pub mutants: Vec<String>,
    /// Link behavior in the absence of faults.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub network: Network,
    /// The clocks with skew or drift. Unlisted nodes have perfect clocks.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub clocks: Vec<ClockPlan>,
    /// Disk latency and behavior in a crash.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub disk: DiskSettings,
    /// The clients' requests.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub workload: Workload,
    /// Scheduled faults, in any order.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub faults: Vec<PlannedAction>,
    /// The user's actions, in order.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub interventions: Vec<Intervention>,
    /// Nodes that have a name or settings of their own.
    #[serde(default)]
    #[cfg_attr(feature = "ts", ts(inline))]
    pub nodes: Vec<NodePlan>,
    /// Pairs of nodes that have settings of their own.
    #[serde(default)]
    #[cfg_attr(feature = "ts", ts(inline))]
    pub pairs: Vec<PairPlan>,
    /// A second run beside this one, under the same faults, requests and user actions.
    #[serde(default)]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub second: Option<SecondRun>,
    /// The structure of the system that settings cannot express: the JSON text of an object, which the system defines and validates.
    #[serde(default)]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub design: Option<String>,
}

/// JSON omits an absent `second` and `design`, so that labs without these fields still open such links. Packed formats cannot omit a field.
impl Serialize for Plan {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        #[serde(transparent)]
        struct Seed(#[serde(with = "seed_text")] u64);

        let Plan {
            system,
            seed,
            cluster,
            settings,
            mutants,
            network,
            clocks,
            disk,
            workload,
            faults,
            interventions,
            nodes,
            pairs,
            second,
            design,
        } = self;
        let [with_second, with_design] = [second.is_some(), design.is_some()].map(|is_set| is_set || !to.is_human_readable());
        let mut to = to.serialize_struct("Plan", 13 + usize::from(with_second) + usize::from(with_design))?;
        to.serialize_field("system", system)?;
        to.serialize_field("seed", &Seed(*seed))?;
        to.serialize_field("cluster", cluster)?;
        to.serialize_field("settings", settings)?;
        to.serialize_field("mutants", mutants)?;
        to.serialize_field("network", network)?;
        to.serialize_field("clocks", clocks)?;
        to.serialize_field("disk", disk)?;
        to.serialize_field("workload", workload)?;
        to.serialize_field("faults", faults)?;
        to.serialize_field("interventions", interventions)?;
        to.serialize_field("nodes", nodes)?;
        to.serialize_field("pairs", pairs)?;
        if with_second {
            to.serialize_field("second", second)?;
        }
        if with_design {
            to.serialize_field("design", design)?;
        }
        to.end()
    }
}

impl Plan {
    /// A plan with nothing but a system, its servers and a seed: healthy network, perfect clocks, no clients, no faults.
    pub fn new(system: &str, servers: u16, seed: u64) -> Plan {
        Plan {
            system: system.to_owned(),
            seed,
            cluster: Cluster { servers, clients: 0 },
            settings: Vec::new(),
            mutants: Vec::new(),
            network: Network::default(),
            clocks: Vec::new(),
            disk: DiskSettings::default(),
            workload: Workload::default(),
            faults: Vec::new(),
            interventions: Vec::new(),
            nodes: Vec::new(),
            pairs: Vec::new(),
            second: None,
            design: None,
        }
    }

    /// The value of a setting, if the plan names it. The last mention wins.
    pub fn setting(&self, name: &str) -> Option<i64> {
        value_in(&self.settings, name)
    }

    /// Whether a generator waits for each client's open requests.
    pub fn is_closed_loop(&self) -> bool {
        self.workload.generator.is_some() && self.setting(CLOSED_LOOP) == Some(1)
    }

    /// Whether the plan has the setting [`PLAYGROUND`]. The plans of free play are older than it.
    pub fn is_playground(&self) -> bool {
        self.setting(PLAYGROUND) == Some(1)
    }

    /// The index of the stop that [`FROM_STOP`] names.
    pub fn taken_over_at(&self) -> Option<usize> {
        usize::from(u16::try_from(self.setting(FROM_STOP)?).ok()?).checked_sub(1)
    }

    /// Whether the plan keeps a version of its system's behavior that is older than `version`.
    pub fn predates(&self, version: u32) -> bool {
        self.setting(KEPT_BEHAVIOUR).is_some_and(|kept| kept < i64::from(version))
    }

    /// The value of a setting at one node: its override, or else the plan's value.
    pub fn setting_at(&self, node: NodeId, name: &str) -> Option<i64> {
        let own = self.nodes.iter().rev().filter(|own| own.node == node).find_map(|own| value_in(&own.settings, name));
        own.or_else(|| self.setting(name))
    }

    /// The value of a setting from one node to another: the pair's override, or else the plan's value.
    pub fn setting_between(&self, from: NodeId, to: NodeId, name: &str) -> Option<i64> {
        let pairs = self.pairs.iter().rev().filter(|pair| (pair.from, pair.to) == (from, to));
        pairs.flat_map(|pair| value_in(&pair.settings, name)).next().or_else(|| self.setting(name))
    }
}

/// The last value of a setting in a list.
fn value_in(settings: &[Setting], name: &str) -> Option<i64> {
    settings.iter().rev().find(|setting| setting.name == name).map(|setting| setting.value)
}

/// Serializes a seed. Human-readable formats get a number up to 2^53 - 1 and text above that, and accept both.
mod seed_text {
    use serde::de::{Error, Visitor};
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    const NUMBER_MAX: u64 = (1 << 53) - 1;

    pub(super) fn serialize<S: Serializer>(seed: &u64, to: S) -> Result<S::Ok, S::Error> {
        if to.is_human_readable() && *seed > NUMBER_MAX { to.collect_str(seed) } else { seed.serialize(to) }
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<u64, D::Error> {
        if from.is_human_readable() { from.deserialize_any(SeedVisitor) } else { u64::deserialize(from) }
    }

    struct SeedVisitor;

    impl Visitor<'_> for SeedVisitor {
        type Value = u64;

        fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
            f.write_str("a whole number from 0 to 2^64 - 1, as a number or a string")
        }

        fn visit_u64<E: Error>(self, seed: u64) -> Result<u64, E> {
            Ok(seed)
        }

        fn visit_i64<E: Error>(self, seed: i64) -> Result<u64, E> {
            u64::try_from(seed).map_err(|_| E::invalid_value(serde::de::Unexpected::Signed(seed), &self))
        }

        fn visit_str<E: Error>(self, seed: &str) -> Result<u64, E> {
            seed.parse().map_err(|_| E::invalid_value(serde::de::Unexpected::Str(seed), &self))
        }
    }
}

/// The nodes: servers first, then clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Cluster {
    /// Number of servers: nodes 0 to servers - 1, named S1, S2, ...
    pub servers: u16,
    /// Number of clients: the nodes after them, named client 1, client 2, ...
    pub clients: u16,
}

impl Cluster {
    /// Number of all nodes.
    pub fn nodes(&self) -> usize {
        self.servers as usize + self.clients as usize
    }

    /// Whether a node is a client.
    pub fn is_client(&self, node: NodeId) -> bool {
        node.0 >= self.servers
    }

    /// The n-th client (from 0).
    pub fn client(&self, n: u16) -> NodeId {
        NodeId(self.servers + n)
    }

    /// A node's default, untranslated name: `S1`, `client 1`.
    pub fn name(&self, node: NodeId) -> String {
        if self.is_client(node) { format!("client {}", node.0 - self.servers + 1) } else { format!("S{}", node.0 + 1) }
    }

    /// The node with this name; `c1` and `client1` are understood too.
    pub fn node(&self, name: &str) -> Option<NodeId> {
        let lower = name.trim().to_ascii_lowercase();
        let client = lower.strip_prefix("client").or_else(|| lower.strip_prefix('c'));
        let (digits, base, count) = match (client, lower.strip_prefix('s')) {
            (Some(digits), _) => (digits, self.servers, self.clients),
            (None, Some(digits)) => (digits, 0, self.servers),
            (None, None) => return None,
        };
        let number: u16 = digits.trim().parse().ok()?;
        (1..=count).contains(&number).then(|| NodeId(base + number - 1))
    }
}

/// One of the system's settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Setting {
    /// The setting's name, ending in its unit, e.g. `heartbeat_us`.
    pub name: String,
    /// Its value; switches are 0 and 1.
    pub value: i64,
}

/// Overrides for one node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(default)]
pub struct NodePlan {
    /// The node they apply to.
    pub node: NodeId,
    /// A name to use instead of `S1` or `client 1`.
    pub name: Option<String>,
    /// The settings that this node overrides.
    pub settings: Vec<Setting>,
}

/// Overrides for one pair of nodes, in one direction.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(default)]
pub struct PairPlan {
    /// The sending node.
    pub from: NodeId,
    /// The receiving node.
    pub to: NodeId,
    /// The settings that this pair overrides.
    pub settings: Vec<Setting>,
}

/// The behavior of a directed link for one class of messages. Probabilities are in parts per million and apply to each message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Channel {
    /// Minimum delay, microseconds.
    pub delay_us_min: u64,
    /// Maximum delay, microseconds.
    pub delay_us_max: u64,
    /// Probability that a message is lost.
    pub loss_ppm: u32,
    /// Probability that a message arrives twice.
    pub duplicate_ppm: u32,
    /// Probability that a message is reordered: it gets an extra delay of up to `reorder_us_max`, and later messages may overtake
    /// it. All other messages on a link arrive in the order in which they were sent.
    pub reorder_ppm: u32,
    /// Maximum extra delay of a reordered message, microseconds.
    pub reorder_us_max: u64,
}

impl Default for Channel {
    /// A quiet data center: 1 to 5 ms, nothing lost.
    fn default() -> Self {
        Channel { delay_us_min: 1_000, delay_us_max: 5_000, loss_ppm: 0, duplicate_ppm: 0, reorder_ppm: 0, reorder_us_max: 0 }
    }
}

/// Overrides for a [`Channel`]. A field that is `None` stays unchanged.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(optional_fields = nullable))]
#[serde(default)]
pub struct ChannelPatch {
    /// Minimum and maximum delay, microseconds.
    pub delay_us: Option<(u64, u64)>,
    /// Loss probability, parts per million.
    pub loss_ppm: Option<u32>,
    /// Duplication probability, parts per million.
    pub duplicate_ppm: Option<u32>,
    /// Reordering probability, parts per million.
    pub reorder_ppm: Option<u32>,
    /// Maximum extra delay of a reordered message, microseconds.
    pub reorder_us_max: Option<u64>,
}

/// The messages that a channel rule applies to. Empty lists and `None` mean *all*.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(default)]
pub struct Selector {
    /// Senders to match; empty means all.
    #[cfg_attr(feature = "ts", ts(as = "Option<_>", optional))]
    pub from: Vec<NodeId>,
    /// Receivers to match; empty means all.
    #[cfg_attr(feature = "ts", ts(as = "Option<_>", optional))]
    pub to: Vec<NodeId>,
    /// Requests, replies or one-way messages only.
    #[cfg_attr(feature = "ts", ts(inline, optional = nullable))]
    pub class: Option<Class>,
    /// Number of one message kind in the system's table.
    #[cfg_attr(feature = "ts", ts(optional = nullable))]
    pub kind: Option<u8>,
}

/// A channel setting for some messages. Later rules win, field by field.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ChannelRule {
    /// The messages that the rule applies to.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub select: Selector,
    /// The channel settings that it overrides.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub set: ChannelPatch,
}

/// The network's behavior before any fault.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Network {
    /// Applies to every link unless a rule overrides it.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub default: Channel,
    /// Exceptions, in order.
    pub rules: Vec<ChannelRule>,
}

/// One node's clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ClockPlan {
    /// The node that owns the clocks.
    pub node: NodeId,
    /// Wall clock minus true time at time zero, microseconds.
    pub wall_offset_us: i64,
    /// The drift of both clocks, parts per million; positive is fast. Must be above -1,000,000.
    pub rate_ppm: i64,
}

/// Disk latency and behavior in a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct DiskSettings {
    /// Minimum time until a write is on disk, microseconds.
    pub fsync_us_min: u64,
    /// Maximum time until a write is on disk, microseconds.
    pub fsync_us_max: u64,
    /// Probability that a crash loses an unsynced write. All writes after the first lost one are lost too.
    pub lose_unsynced_ppm: u32,
    /// Chance that the first lost write leaves a torn record behind.
    pub torn_tail_ppm: u32,
}

impl Default for DiskSettings {
    /// A fast disk: 0.5 to 1 ms per write; what was not synced is gone after a crash.
    fn default() -> Self {
        DiskSettings { fsync_us_min: 500, fsync_us_max: 1_000, lose_unsynced_ppm: 1_000_000, torn_tail_ppm: 0 }
    }
}

/// The clients' requests: scripted operations, and a generator for the rest.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Workload {
    /// Operations at fixed times.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub operations: Vec<PlannedOperation>,
    /// Random operations of every client.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub generator: Option<Generator>,
}

/// An operation at a fixed time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct PlannedOperation {
    /// Virtual time since the start of the run, microseconds.
    pub at_us: u64,
    /// The client that invokes the operation.
    pub client: NodeId,
    /// The operation to perform.
    pub operation: Operation,
}

/// A client operation in a generic form, which each system parses into its own request type.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Operation {
    /// The kind of operation: `get`, `put`, `delete`, `cas`, `append`, ...
    pub verb: String,
    /// The key's name, such as `x` or `balance`, of at most 24 characters.
    pub key: String,
    /// Numeric arguments, such as the value to put, or the expected and new values.
    pub args: Vec<u64>,
    /// The server to try first, even if it is not the leader.
    #[serde(default)]
    #[cfg_attr(feature = "ts", ts(optional = nullable))]
    pub target: Option<NodeId>,
}

/// Generates random operations in an open loop: a client invokes the next one whether or not the last has returned. With the
/// plan's setting `closed_loop = 1`, a client waits until it has no open request, and then pauses for the time between invocations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Generator {
    /// The earliest time of an invocation, microseconds.
    pub start_us: u64,
    /// The time at which invocations stop (exclusive), microseconds.
    pub end_us: u64,
    /// Minimum time between two invocations of one client, microseconds.
    pub every_us_min: u64,
    /// Maximum time between two invocations of one client, microseconds.
    pub every_us_max: u64,
    /// Number of keys.
    pub keys: u32,
    /// Verbs and their weights.
    pub mix: Vec<(String, u32)>,
}

impl Generator {
    /// Draws a verb from the mix by weight; `None` if the mix is empty.
    pub fn verb(&self, draws: &mut Sequence) -> Option<&str> {
        let total: u64 = self.mix.iter().map(|(_, weight)| u64::from(*weight)).sum();
        let mut left = draws.range(0, total.saturating_sub(1));
        let drawn = self.mix.iter().find(|(_, weight)| {
            let here = left < u64::from(*weight);
            left = left.saturating_sub(u64::from(*weight));
            here
        });
        drawn.map(|(verb, _)| verb.as_str())
    }
}

/// A point in a run: a time, and the number of events already executed at exactly that time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Moment {
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// Number of events executed at exactly this time before the moment.
    pub executed: u32,
}

/// An action at a scheduled time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct PlannedAction {
    /// Virtual time since the start of the run, microseconds.
    pub at_us: u64,
    /// The fault or other action to apply.
    pub action: Action,
}

/// A user's action at a recorded moment.
#[derive(Clone, Debug, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Intervention {
    /// The point in the run at which to replay it.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub at: Moment,
    /// The intervention's number. It identifies the event and stays the same when another intervention is undone.
    pub n: u32,
    /// The action that the user took.
    pub action: Action,
    /// Actions with the same value came from one press, and are undone, moved and told together. An action that is alone at its
    /// time needs none, and plans of earlier versions have none.
    #[serde(default, skip_serializing_if = "Option::is_none", with = "only_in_text")]
    #[cfg_attr(feature = "ts", ts(type = "number", optional))]
    pub press: Option<u32>,
}

impl Intervention {
    pub fn new(at: Moment, n: u32, action: Action) -> Intervention {
        Intervention { at, n, action, press: None }
    }

    /// Whether both are one action, or came from one press.
    pub fn shares_press(&self, other: &Intervention) -> bool {
        self.n == other.n || (self.press.is_some() && self.press == other.press)
    }
}

/// The press does not change the run.
impl PartialEq for Intervention {
    fn eq(&self, other: &Intervention) -> bool {
        (self.at, self.n, &self.action) == (other.at, other.n, &other.action)
    }
}

/// A field that takes no bytes in a binary format, because the first links have none for it.
mod only_in_text {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub(super) fn serialize<S: Serializer>(number: &Option<u32>, to: S) -> Result<S::Ok, S::Error> {
        if to.is_human_readable() { number.serialize(to) } else { to.serialize_unit() }
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Option<u32>, D::Error> {
        if from.is_human_readable() { Option::deserialize(from) } else { Ok(None) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_plan_round_trips_as_json_and_packed() {
        for seed in [0, (1 << 53) - 1, 1 << 53, u64::MAX] {
            let mut plan = Plan::new("raft", 5, seed);
            let message = "n0>n1#3".parse().unwrap();
            let action = Action::Message { message, act: MessageAct::Drop };
            plan.interventions.push(Intervention::new(Moment::default(), 0, action));
            let json = serde_json::to_string(&plan).unwrap();
            assert_eq!(serde_json::from_str::<Plan>(&json).unwrap(), plan, "{json}");
            assert_eq!(postcard::from_bytes::<Plan>(&postcard::to_allocvec(&plan).unwrap()).unwrap(), plan);
        }
    }
}
