//! The Plan: the whole input of a run, as data.
//!
//! Cluster, settings, network, clocks, disks, workload, scheduled faults, seed, and the user's interventions. A scenario is its
//! text form, a link its packed form, a shrunk counterexample a smaller one. Same plan, same run, bit for bit.

pub use super::action::{Action, ClockAct, Cut, DiskAct, MessageAct, Refusal};
use super::pair::SecondRun;
use crate::base::NodeId;
use crate::base::random::Sequence;
use crate::node::Class;
use serde::ser::SerializeStruct;
use serde::{Deserialize, Serialize, Serializer};

/// The setting that makes a plan run as an earlier version of its system did. No system lists it: old links and saved runs get it
/// when they are opened, and keep it when they are saved again.
pub(crate) const KEPT_BEHAVIOUR: &str = "behaviour";

/// The whole input of a run.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Plan {
    /// The system's name in the catalog, e.g. `raft`.
    pub system: String,
    /// Seed of every draw. Formats for people write it as text where a JavaScript number could not hold it.
    #[serde(with = "seed_text")]
    pub seed: u64,
    /// The numbers of servers and clients.
    pub cluster: Cluster,
    /// The system's own settings by name; what is not named keeps its default.
    pub settings: Vec<Setting>,
    /// Ids of the enabled broken rules.
    pub mutants: Vec<String>,
    /// Link behavior in the absence of faults.
    pub network: Network,
    /// Clocks that are not true; nodes not named have perfect ones.
    pub clocks: Vec<ClockPlan>,
    /// Disk latency and behavior in a crash.
    pub disk: DiskSettings,
    /// The clients' requests.
    pub workload: Workload,
    /// Scheduled faults, in any order.
    pub faults: Vec<PlannedAction>,
    /// The user's actions, in order.
    pub interventions: Vec<Intervention>,
    /// Nodes that have a name or settings of their own.
    #[serde(default)]
    pub nodes: Vec<NodePlan>,
    /// Pairs of nodes that have settings of their own.
    #[serde(default)]
    pub pairs: Vec<PairPlan>,
    /// A second run beside this one, under the same faults, requests and user actions.
    #[serde(default)]
    pub second: Option<SecondRun>,
}

/// JSON omits an absent `second`, so that labs without that field still open such links. Packed formats cannot omit a field.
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
        } = self;
        let with_second = second.is_some() || !to.is_human_readable();
        let mut to = to.serialize_struct("Plan", 13 + usize::from(with_second))?;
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
        }
    }

    /// The value of a setting, if the plan names it. The last mention wins.
    pub fn setting(&self, name: &str) -> Option<i64> {
        value_in(&self.settings, name)
    }

    /// Whether the plan keeps a version of its system's behavior that is older than `version`.
    pub(crate) fn predates(&self, version: u32) -> bool {
        self.setting(KEPT_BEHAVIOUR).is_some_and(|kept| kept < i64::from(version))
    }

    /// The value of a setting at one node: its own, or what the plan says for all.
    pub fn setting_at(&self, node: NodeId, name: &str) -> Option<i64> {
        let own = self.nodes.iter().rev().filter(|own| own.node == node).find_map(|own| value_in(&own.settings, name));
        own.or_else(|| self.setting(name))
    }

    /// The value of a setting from one node to another: their own, or what the plan says for all.
    pub fn setting_between(&self, from: NodeId, to: NodeId, name: &str) -> Option<i64> {
        let pairs = self.pairs.iter().rev().filter(|pair| (pair.from, pair.to) == (from, to));
        pairs.flat_map(|pair| value_in(&pair.settings, name)).next().or_else(|| self.setting(name))
    }
}

/// The last value of a setting in a list.
fn value_in(settings: &[Setting], name: &str) -> Option<i64> {
    settings.iter().rev().find(|setting| setting.name == name).map(|setting| setting.value)
}

/// A seed in formats for people: a number up to 2^53 - 1, text above; both are read.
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

    /// True of nodes that are clients.
    pub fn is_client(&self, node: NodeId) -> bool {
        node.0 >= self.servers
    }

    /// The n-th client (from 0).
    pub fn client(&self, n: u16) -> NodeId {
        NodeId(self.servers + n)
    }

    /// The name that a node goes by in every language-free place: `S1`, `client 1`.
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
pub struct Setting {
    /// The setting's name, ending in its unit, e.g. `heartbeat_us`.
    pub name: String,
    /// Its value; switches are 0 and 1.
    pub value: i64,
}

/// Overrides for one node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct NodePlan {
    /// The node they apply to.
    pub node: NodeId,
    /// A name to use instead of `S1` or `client 1`.
    pub name: Option<String>,
    /// Settings of its own.
    pub settings: Vec<Setting>,
}

/// Overrides for one pair of nodes, in one direction.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct PairPlan {
    /// The sending node.
    pub from: NodeId,
    /// The receiving node.
    pub to: NodeId,
    /// Settings of their own.
    pub settings: Vec<Setting>,
}

/// What a directed link does with messages of one class. Chances are parts per million, each drawn per message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Channel {
    /// Least delay in microseconds.
    pub delay_us_min: u64,
    /// Greatest delay in microseconds.
    pub delay_us_max: u64,
    /// Chance that the message is lost.
    pub loss_ppm: u32,
    /// Chance that it arrives twice.
    pub duplicate_ppm: u32,
    /// Chance that it leaves the order of its link: such a message is delayed by up to `reorder_us_max` more, and later ones
    /// may overtake it. All others arrive in the order in which they were sent on that link.
    pub reorder_ppm: u32,
    /// Greatest additional delay of a reordered message.
    pub reorder_us_max: u64,
}

impl Default for Channel {
    /// A quiet data centre: 1 to 5 ms, nothing lost.
    fn default() -> Self {
        Channel { delay_us_min: 1_000, delay_us_max: 5_000, loss_ppm: 0, duplicate_ppm: 0, reorder_ppm: 0, reorder_us_max: 0 }
    }
}

/// Some fields of a [`Channel`]; the others stay as they are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ChannelPatch {
    /// Least and greatest delay in microseconds.
    pub delay_us: Option<(u64, u64)>,
    /// Loss probability, parts per million.
    pub loss_ppm: Option<u32>,
    /// Duplication probability, parts per million.
    pub duplicate_ppm: Option<u32>,
    /// Chance of leaving the link's order.
    pub reorder_ppm: Option<u32>,
    /// Greatest additional delay of a reordered message.
    pub reorder_us_max: Option<u64>,
}

/// Which messages a channel rule is about. Empty lists and `None` mean *all*.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Selector {
    /// Senders to match; empty means all.
    pub from: Vec<NodeId>,
    /// Receivers to match; empty means all.
    pub to: Vec<NodeId>,
    /// Requests, replies or one-way messages only.
    pub class: Option<Class>,
    /// Number of one message kind in the system's table.
    pub kind: Option<u8>,
}

/// A channel setting for some messages. Later rules win, field by field.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChannelRule {
    /// The messages that the rule applies to.
    pub select: Selector,
    /// The channel settings that it overrides.
    pub set: ChannelPatch,
}

/// The network before anything happens to it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Network {
    /// Applies to every link unless a rule overrides it.
    pub default: Channel,
    /// Exceptions, in order.
    pub rules: Vec<ChannelRule>,
}

/// One node's clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClockPlan {
    /// The node that owns the clocks.
    pub node: NodeId,
    /// Wall clock minus true time at time zero, microseconds.
    pub wall_offset_us: i64,
    /// How much faster than true both clocks run, parts per million; above -1,000,000.
    pub rate_ppm: i64,
}

/// Disk latency and behavior in a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DiskSettings {
    /// Least time until a write is on disk, microseconds.
    pub fsync_us_min: u64,
    /// Greatest time until a write is on disk, microseconds.
    pub fsync_us_max: u64,
    /// Chance that a write not yet on disk is lost at a crash; the first lost one takes all later ones with it.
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
pub struct Workload {
    /// Operations at fixed times.
    pub operations: Vec<PlannedOperation>,
    /// Random operations of every client.
    pub generator: Option<Generator>,
}

/// An operation at a fixed time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedOperation {
    /// Virtual time since the start of the run, microseconds.
    pub at_us: u64,
    /// Which client invokes it.
    pub client: NodeId,
    /// The operation to perform.
    pub operation: Operation,
}

/// An operation in words that every system understands in its own way.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Operation {
    /// What to do: `get`, `put`, `delete`, `cas`, `append`, ...
    pub verb: String,
    /// On which key; key `x` is number 0, `y` 1, `z` 2, `k3` 3, ...
    pub key: String,
    /// Numeric arguments, such as the value to put, or the expected and new values.
    pub args: Vec<u64>,
    /// The server to try first, even if it is not the leader.
    #[serde(default)]
    pub target: Option<NodeId>,
}

/// Random operations, open loop: each client invokes one after the other, whether or not the last has returned.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Generator {
    /// First invocation, microseconds.
    pub start_us: u64,
    /// No invocation from here on, microseconds.
    pub end_us: u64,
    /// Least time between two invocations of one client, microseconds.
    pub every_us_min: u64,
    /// Greatest time between two invocations of one client, microseconds.
    pub every_us_max: u64,
    /// Number of keys.
    pub keys: u32,
    /// Verbs and their weights.
    pub mix: Vec<(String, u32)>,
}

impl Generator {
    /// A verb of the mix by its weight; `None` of an empty mix.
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

/// A moment of a run: a time, and how many events had been executed at that very time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Moment {
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// Number of events executed at exactly this time before the moment.
    pub executed: u32,
}

/// An action at a scheduled time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedAction {
    /// Virtual time since the start of the run, microseconds.
    pub at_us: u64,
    /// The fault or other action to apply.
    pub action: Action,
}

/// A user's action at a recorded moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Intervention {
    /// The point in the run at which to replay it.
    pub at: Moment,
    /// The intervention's number. It identifies the event and stays the same when another intervention is undone.
    pub n: u32,
    /// The action that the user took.
    pub action: Action,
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
            plan.interventions.push(Intervention { at: Moment::default(), n: 0, action });
            let json = serde_json::to_string(&plan).unwrap();
            assert_eq!(serde_json::from_str::<Plan>(&json).unwrap(), plan, "{json}");
            assert_eq!(postcard::from_bytes::<Plan>(&postcard::to_allocvec(&plan).unwrap()).unwrap(), plan);
        }
    }
}
