//! One side of a partition: a gray panel with its name and its share of the voters.

use super::arrangement::Panel;
use super::geometry::Area;
use super::labels::Labels;
use super::layout::ViewOptions;
use super::scene::{Anchor, Dash, Role, Scene, Shape};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{NodeStatus, NodeView};
use netsplit_contract::run::Run;
use netsplit_words::{self as words, Lang};

/// Draws a side with the first of the `shares` that fits. While the partition is not applied yet, its outline is dashed.
pub fn draw(scene: &mut Scene, labels: &mut Labels, options: &ViewOptions, panel: &Panel, shares: &[String]) {
    let Some(side) = panel.side else { return };
    let area = panel.area;
    let ground = Shape::rect(area.corner(), area.width, area.height, (area.width.min(area.height) / 8.0).min(14.0));
    scene.push(ground.clone().filled(Role::Raised));
    if options.draft.is_some() {
        scene.push(ground.stroked(Role::Muted, 1.5, Dash::Dashed));
    } else if options.hueless {
        scene.push(ground.outlined(Role::Line, 1.0));
    }
    if panel.header() > 0.0 {
        label(labels, panel, words::side_letter(options.lang, side), shares);
    }
}

fn label(labels: &mut Labels, panel: &Panel, name: String, shares: &[String]) {
    let (indent, down, size) = if panel.header() > 40.0 { (18.0, 22.0, 16.0) } else { (9.0, 12.0, 13.0) };
    let at = panel.area.corner().by(indent, down);
    let name = Shape::text(at, name, size).anchored(Anchor::Start).bold();
    let places = [at.by(name.area().width + 10.0, 1.0), at.by(0.0, size + 2.0)];
    let header = Area { height: panel.header() + 6.0, ..panel.area }.inset(2.0);
    labels.put_within(header, vec![name]);
    for (share, at) in shares.iter().flat_map(|share| places.map(|at| (share, at))) {
        let text = Shape::text(at, share, f64::max(size - 3.0, 12.0)).filled(Role::Muted).anchored(Anchor::Start);
        if labels.put_within(header, vec![text]) {
            return;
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
    /// Whether a side has a majority, longest wording first. Empty if the system needs no majority. A bridge counts for both sides.
    pub fn shares(&self, lang: Lang, side: &[NodeId], bridge: &[NodeId]) -> Vec<String> {
        let Quorum { run, nodes, voters } = *self;
        let servers = [side, bridge].concat();
        let members = run.members(&servers);
        let (voters, old_voters) = members.as_ref().map_or((voters, &[][..]), |members| (&members.voters, &members.old_voters));
        if voters.len() < 2 && members.is_none() {
            return Vec::new();
        }
        let down = [NodeStatus::Crashed, NodeStatus::Halted, NodeStatus::Paused];
        let is_up = |node: &NodeId| nodes.get(node.index()).is_some_and(|node| !down.contains(&node.status));
        let among = |voters: &[NodeId]| -> Vec<NodeId> {
            servers.iter().copied().filter(|node| voters.binary_search(node).is_ok()).collect()
        };
        let abstains = |node: &NodeId| is_up(node) && run.abstains(*node);
        let [up, old_up] =
            [voters, old_voters].map(|voters| among(voters).iter().filter(|node| is_up(node) && !abstains(node)).count());
        let has_majority = 2 * up > voters.len() && (old_voters.is_empty() || 2 * old_up > old_voters.len());
        let verdict = words::word(lang, if has_majority { "side.majority" } else { "side.minority" });
        let [n, all, old, all_old] = [up, voters.len(), old_up, old_voters.len()].map(|count| count.to_string());
        let args = [("n", &*n), ("all", &*all), ("old", &*old), ("all_old", &*all_old), ("verdict", verdict)];
        if !old_voters.is_empty() {
            return vec![words::format(lang, "side.share.joint", &args), verdict.to_owned()];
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
        vec![words::format(lang, &long, &args), words::format(lang, "side.share.short", &args), verdict.to_owned()]
    }
}
