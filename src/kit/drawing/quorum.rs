//! What the label of a partition's side says: how many nodes it has, and whether they are a majority.

use netsplit_base::NodeId;
use netsplit_contract::inspect::{NodeStatus, NodeView};
use netsplit_contract::run::Run;
use netsplit_words::{self as words, Lang};

const MAJORITY: [&str; 2] = ["side.minority", "side.majority"];
const QUORUM: [&str; 2] = ["side.no-quorum", "side.quorum"];

/// The count of one side.
#[derive(Clone, Debug)]
pub struct Share {
    /// Such as `2 of 5 servers`.
    pub count: String,
    /// Such as `2 of 5`.
    pub short_count: String,
    /// Whether it has a majority, or the system's other quorum. `None` if the system needs none.
    pub has_majority: Option<bool>,
    /// The keys of the verdicts without it and with it.
    verdicts: [&'static str; 2],
}

impl Share {
    /// The count of a side in a system that needs no majority.
    pub fn of_nodes(lang: Lang, nodes: usize) -> Share {
        let count = words::format(lang, "side.nodes", &[("n", &nodes.to_string())]);
        Share { short_count: count.clone(), count, has_majority: None, verdicts: MAJORITY }
    }

    /// The count of a side with `n` of `all` voters. `key` is that of its long wording.
    pub fn of_voters(lang: Lang, key: &str, n: usize, all: usize) -> Share {
        let args = [("n", &*n.to_string()), ("all", &*all.to_string())];
        let [count, short_count] = [key, "side.share.short"].map(|key| words::format(lang, key, &args));
        Share { count, short_count, has_majority: Some(2 * n > all), verdicts: MAJORITY }
    }

    pub(crate) fn verdict(&self, lang: Lang) -> Option<&'static str> {
        Some(words::word(lang, self.verdicts[usize::from(self.has_majority?)]))
    }

    /// The short count with its verdict.
    pub(crate) fn short(&self, lang: Lang) -> String {
        self.verdict(lang).map_or(self.short_count.clone(), |verdict| format!("{}: {verdict}", self.short_count))
    }

    /// The sentence for screen readers about the side that is named so.
    pub fn sentence(&self, lang: Lang, side: &str) -> String {
        match self.verdict(lang) {
            Some(verdict) => format!("{side} ({}: {verdict}).", self.count),
            None => format!("{side}."),
        }
    }
}

pub fn voters(run: &dyn Run) -> Vec<NodeId> {
    (0..run.cluster().nodes() as u16).map(NodeId).filter(|node| run.is_voter(*node)).collect()
}

/// The nodes of which a side needs a majority.
pub struct Quorum<'a> {
    pub run: &'a dyn Run,
    pub nodes: &'a [NodeView],
    pub voters: &'a [NodeId],
}

impl Quorum<'_> {
    /// The count of a side. A bridge counts for both sides.
    pub fn share(&self, lang: Lang, side: &[NodeId], bridge: &[NodeId]) -> Share {
        let Quorum { run, nodes, voters } = *self;
        let mut servers = [side, bridge].concat();
        servers.retain(|node| !run.cluster().is_client(*node));
        let members = run.members(&servers);
        let (voters, old_voters) = members.as_ref().map_or((voters, &[][..]), |members| (&members.voters, &members.old_voters));
        let down = [NodeStatus::Crashed, NodeStatus::Halted, NodeStatus::Paused];
        let is_up = |node: &NodeId| nodes.get(node.index()).is_some_and(|node| !down.contains(&node.status));
        if let Some(needed) = run.quorum_size() {
            let up = servers.iter().filter(|node| is_up(node)).count();
            let key = if up == servers.len() { "side.share.replicas" } else { "side.share.taking-part" };
            let share = Share::of_voters(lang, key, up, run.cluster().servers.into());
            return Share { has_majority: Some(up >= needed), verdicts: QUORUM, ..share };
        }
        if voters.len() < 2 && members.is_none() {
            return Share::of_nodes(lang, side.len());
        }
        let among = |voters: &[NodeId]| -> Vec<NodeId> {
            servers.iter().copied().filter(|node| voters.binary_search(node).is_ok()).collect()
        };
        let abstains = |node: &NodeId| is_up(node) && run.abstains(*node);
        let [up, old_up] =
            [voters, old_voters].map(|voters| among(voters).iter().filter(|node| is_up(node) && !abstains(node)).count());
        if !old_voters.is_empty() {
            let [n, all, old, all_old] = [up, voters.len(), old_up, old_voters.len()].map(|count| count.to_string());
            let count =
                words::format(lang, "side.share.joint", &[("n", &n), ("all", &all), ("old", &old), ("all_old", &all_old)]);
            let has_majority = 2 * up > voters.len() && 2 * old_up > old_voters.len();
            return Share { short_count: count.clone(), count, has_majority: Some(has_majority), verdicts: MAJORITY };
        }
        let long = match (bridge, up == among(voters).len(), members.is_some()) {
            ([], ..) if among(voters).iter().any(abstains) => "side.share.taking-part",
            ([], true, false) => "side.share",
            ([], false, false) => "side.share.up",
            ([], true, true) => "side.share.voters",
            ([], false, true) => "side.share.voters.up",
            _ => "side.share.bridge",
        };
        // Voters with a role of their own, such as acceptors, come with their own wording.
        let first = nodes.iter().find(|node| !run.abstains(node.id));
        let long = words::own_key(first.map_or("", |node| node.role.key), long);
        Share::of_voters(lang, &long, up, voters.len())
    }
}
