//! Links that are cut, stalled or held.
//!
//! A cut only adds to earlier ones, and a heal also ends holds and stalls. So a change heals first, and renews what should stay.

use super::Board;
use super::rows::{ActiveFault, Press};
use crate::board::controls::SystemControls;
use crate::inspect::faults::is_cut_individually;
use netsplit_base::{NodeId, sorted};
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::run::Run;
use netsplit_drawing::quorum;
use netsplit_drawing::sides::sides_of;
use netsplit_json::to_json;
use netsplit_sim::links::{Link, Links};
use netsplit_sim::plan::{Action, Cut};
use netsplit_toolkit::board::LinkSwitch;
use netsplit_words as words;
use std::ops::Range;

/// The cut links, divided into those between sides and all others.
pub(crate) struct Partition<'a> {
    board: &'a Board<'a>,
    links: &'a Links,
    /// All sides but the main one. Their nodes are cut off.
    sides: Vec<Vec<NodeId>>,
    /// The cuts that make no side, such as a one-way cut.
    partial_cuts: Vec<Cut>,
    held: Vec<Link>,
    /// The number of links that are stalled now, or are about to be.
    stalled: usize,
}

impl<'a> Partition<'a> {
    pub(crate) fn of(board: &'a Board<'a>) -> Partition<'a> {
        let links = &board.spec.kernel.links;
        let count = board.spec.run.cluster().nodes();
        let (complete_cuts, mut partial_cuts): (Vec<Cut>, Vec<Cut>) =
            links.cuts().iter().cloned().partition(|cut| !islands(cut).is_empty());
        let mut sides = vec![Vec::from_iter(board.all_nodes())];
        for island in complete_cuts.iter().flat_map(islands) {
            sides = divide(sides, island, count);
        }
        // Single links can add up to a partition, too.
        if !sides_made_by(&partial_cuts, links, count).is_empty() {
            sides = sides_made_by(links.cuts(), links, count);
            partial_cuts = Vec::from_iter(cut_within(&sides, links, count));
        }
        remove_main_side(&mut sides, complete_cuts.last());
        let stalled = links.stalled_count(board.spec.kernel.now_us());
        Partition { board, links, sides, partial_cuts, held: links.all_held().collect(), stalled }
    }

    pub(crate) fn is_cut_off(&self, node: NodeId) -> bool {
        self.sides.iter().any(|side| side.contains(&node))
    }

    pub(crate) fn has_two_sides(&self) -> bool {
        self.sides.len() == 1
    }

    /// Whether another partition divides the nodes in the same way, whichever side it calls the main one.
    pub(crate) fn has_sides_of(&self, other: &Partition<'_>) -> bool {
        let is_main = |side: &Vec<NodeId>| self.board.all_nodes().all(|node| side.contains(&node) != other.is_cut_off(node));
        self.sides.len() == other.sides.len() && self.sides.iter().all(|side| other.sides.contains(side) || is_main(side))
    }

    /// Names the sides.
    pub(crate) fn sentence(&self) -> String {
        self.describe(&Cut::Islands(self.sides.clone()))
    }

    /// Moves a node and its companions to the other side. Afterward, all nodes that are cut off form one side.
    pub(super) fn flip(&self, node: NodeId) -> Press {
        let board = self.board;
        let cuts_off = !self.is_cut_off(node);
        let mut side = Vec::new();
        for other in board.all_nodes() {
            let moves = other == node || board.spec.companions.contains(&(node, other));
            let ends_cut_off = if moves { cuts_off } else { self.is_cut_off(other) };
            if ends_cut_off {
                side.push(other);
            }
        }
        if side.len() == board.spec.run.cluster().nodes() {
            return Press::refused(board.sentence("board.last-node", node, ""));
        }
        if self.sides.is_empty() {
            return Press::of(Action::Cut(if side.len() == 1 { Cut::Isolate(node) } else { Cut::Islands(vec![side]) }));
        }
        let sides = if side.is_empty() { Vec::new() } else { vec![side] };
        let caption = if cuts_off { String::new() } else { board.sentence("board.reconnected", node, "") };
        Press { actions: self.replace(&self.partial_cuts, &sides), caption }
    }

    /// The partition of these nodes, or else of a minority, from all others. The error says why there is none.
    pub(super) fn split(&self, side: Vec<NodeId>) -> Result<Cut, String> {
        let side = if side.is_empty() { self.minority() } else { sorted::distinct(side) };
        if side.len() == self.board.spec.run.cluster().nodes() {
            return Err(self.board.sentence("board.last-node", side[0], ""));
        }
        Ok(Cut::Islands(vec![side]))
    }

    /// The actions that put a cut in place of the partition, and keep all other cuts. A one-way partition also replaces another.
    pub(super) fn change_to(&self, cut: Cut) -> Vec<Action> {
        let cut = self.with_all_nodes(cut);
        let mut cuts = self.other_cuts();
        if matches!(cut, Cut::OneWay { .. }) {
            cuts.retain(|other| !matches!(other, Cut::OneWay { .. }));
        }
        // The world refuses a partition that cuts nothing, and the heal must not happen without it.
        if self.has_only(&cuts) || self.links.links_of(&cut).unwrap_or_default().is_empty() {
            return vec![Action::Cut(cut)];
        }
        cuts.push(cut);
        self.replace(&cuts, &[])
    }

    /// A line through a picture misses the nodes that are not drawn. They stay with their companion, or else with the largest side.
    fn with_all_nodes(&self, mut cut: Cut) -> Cut {
        if let Cut::Islands(sides) = &mut cut
            && sides.len() > 1
        {
            let largest = (0..sides.len()).max_by_key(|&n| sides[n].len()).unwrap_or_default();
            for node in self.board.all_nodes() {
                let side_of = |node: NodeId| sides.iter().position(|side| side.contains(&node));
                if side_of(node).is_none() {
                    let pair = self.board.spec.companions.iter().find(|(_, companion)| *companion == node);
                    let side = pair.and_then(|(main, _)| side_of(*main)).unwrap_or(largest);
                    sides[side].push(node);
                }
            }
        }
        cut
    }

    /// The cuts that make no sides, bridge or ring: single links, and those in one direction.
    fn other_cuts(&self) -> Vec<Cut> {
        self.partial_cuts.iter().filter(|cut| matches!(cut, Cut::OneWay { .. } | Cut::Links(_))).cloned().collect()
    }

    /// Whether nothing is cut beside these partial cuts.
    fn has_only(&self, cuts: &[Cut]) -> bool {
        self.sides.is_empty() && self.partial_cuts == cuts
    }

    /// The largest minority of the servers that have switches. They are neighbors in the picture, and the leader is among them. They
    /// take their companions along, or else one of several clients: the holder of a lock, if there is one. A system may name other nodes.
    fn minority(&self) -> Vec<NodeId> {
        let spec = &self.board.spec;
        if !spec.split_off.is_empty() {
            return spec.split_off.clone();
        }
        let cluster = spec.run.cluster();
        let mut servers = quorum::voters(spec.run);
        if servers.len() < 2 {
            servers = spec.nodes.iter().copied().filter(|node| !cluster.is_client(*node)).collect();
        }
        let leader = node_to_split_off(spec.run, 0..cluster.servers);
        let size = (servers.len().saturating_sub(1) / 2).max(1);
        let first_client = NodeId(cluster.servers);
        let client = node_to_split_off(spec.run, cluster.servers..u16::MAX).unwrap_or(first_client);
        // Clients and servers stand in the same order, so the last servers are next to the later clients.
        let beside_client = if 2 * (client.0 - first_client.0) >= cluster.clients.max(1) { servers.len() } else { 0 };
        let first = servers.iter().position(|node| Some(*node) == leader).unwrap_or(beside_client);
        let first = first.min(servers.len().saturating_sub(size));
        let mut side = Vec::from_iter(servers.into_iter().skip(first).take(size));
        for &(node, companion) in &spec.companions {
            if side.contains(&node) {
                side.push(companion);
            }
        }
        if spec.companions.is_empty() && cluster.clients > 1 {
            side.push(client);
        }
        sorted::distinct(side)
    }

    /// Ends the partition and no other cut. Without a partition, it ends those.
    pub(super) fn heal(&self) -> Press {
        if self.links.cuts().is_empty() {
            return Press::refused(self.board.word("press.is-whole"));
        }
        let kept = self.other_cuts();
        if kept.is_empty() || self.has_only(&kept) {
            return Press { actions: self.replace(&[], &[]), caption: String::new() };
        }
        Press { actions: self.replace(&kept, &[]), caption: self.board.word("press.other-cuts-stay") }
    }

    /// Whether each of these links is cut by itself, and not just by a partition.
    pub(crate) fn cuts_individually(&self, links: &[Link]) -> bool {
        links.iter().all(|link| is_cut_individually(*link, self.links.cuts()))
    }

    /// Cuts a switch's links, or ends that cut and keeps all others.
    pub(super) fn flip_links(&self, switch: &LinkSwitch) -> Press {
        let cut = Cut::Links(switch.links.clone());
        let is_cut = self.cuts_individually(&switch.links);
        let key = format!("{}.{}", switch.label, if is_cut { "healed" } else { "cut" });
        let caption = self.board.sentence(&key, switch.node, "");
        if !is_cut {
            return Press { actions: vec![Action::Cut(cut)], caption };
        }
        Press { actions: self.replace(&without(&self.partial_cuts, &cut), &self.sides), caption }
    }

    /// The links whose cut a switch shows.
    fn switched_links(&self) -> Vec<Link> {
        let spec = &self.board.spec;
        let on = spec.link_switches.iter().filter(|own| spec.nodes.contains(&own.node) && self.cuts_individually(&own.links));
        on.flat_map(|own| own.links.iter().copied()).collect()
    }

    pub(super) fn faults(&self) -> Vec<ActiveFault> {
        let board = self.board;
        let mut faults = Vec::new();
        if let Some(side) = self.sides.first() {
            let text = self.sentence();
            let has_control = self.sides.len() == 1 && side.iter().all(|node| self.has_switch(*node));
            faults.push(ActiveFault {
                has_control,
                ..board.fault("partition".to_owned(), text, self.replace(&self.partial_cuts, &[]))
            });
        }
        self.add_partial_cuts(&mut faults);
        if self.stalled > 0 {
            let mut repair = heal_but_hold(Vec::new(), self.held.clone());
            repair.extend(self.links.cuts().iter().cloned().map(Action::Cut));
            faults.push(board.fault(
                "stalled".to_owned(),
                words::format(board.lang, "board.stalled", &[("n", &self.stalled.to_string())]),
                repair,
            ));
        }
        if self.holds_are_faults() && self.held.iter().any(|link| board.link_held_by_pause(link.0) != Some(*link)) {
            let text = words::format(board.lang, "board.held", &[("n", &self.held.len().to_string())]);
            faults.push(board.fault("held".to_owned(), text, vec![Action::Release(Vec::new())]));
        }
        faults
    }

    /// Ends all cuts, stalls and holds.
    pub(super) fn repair(&self) -> Vec<Action> {
        if self.links.cuts().is_empty() && self.stalled == 0 {
            return if self.holds_are_faults() { vec![Action::Release(Vec::new())] } else { Vec::new() };
        }
        heal_but_hold(Vec::new(), if self.holds_are_faults() { Vec::new() } else { self.held.clone() })
    }

    fn holds_are_faults(&self) -> bool {
        !self.held.is_empty() && !self.board.is_delivered_by_hand()
    }

    fn has_switch(&self, node: NodeId) -> bool {
        let spec = &self.board.spec;
        spec.nodes.contains(&node) || spec.companions.iter().any(|&(main, other)| other == node && self.is_cut_off(main))
    }

    /// Lists the links that the system has a name for, and then the rest of each cut.
    fn add_partial_cuts(&self, faults: &mut Vec<ActiveFault>) {
        if self.partial_cuts.is_empty() {
            return;
        }
        let board = self.board;
        let switched = self.switched_links();
        let mut unnamed = self.partial_cuts.clone();
        for named in (SystemControls::of(board.open).declared().faults)(board.spec.run, board.lang) {
            if !named.links.is_empty() && named.links.iter().all(|link| is_cut_individually(*link, &self.partial_cuts)) {
                let has_control = named.links.iter().all(|link| switched.contains(link));
                let cut = Cut::Links(named.links);
                unnamed = without(&unnamed, &cut);
                let repair = self.replace(&without(&self.partial_cuts, &cut), &self.sides);
                faults.push(ActiveFault { has_control, ..board.fault(to_json(&cut), named.text, repair) });
            }
        }
        for cut in &unnamed {
            faults.push(board.fault(
                to_json(cut),
                self.describe(cut),
                self.replace(&without(&self.partial_cuts, cut), &self.sides),
            ));
        }
    }

    fn describe(&self, cut: &Cut) -> String {
        self.board.open.row_context().cut(cut).spoken
    }

    /// The actions that leave only these cuts and sides.
    fn replace(&self, partial_cuts: &[Cut], sides: &[Vec<NodeId>]) -> Vec<Action> {
        let mut actions = if self.held.is_empty() && self.stalled == 0 {
            vec![Action::Heal(Vec::new())]
        } else {
            let held = self.held.iter().copied().filter(|link| self.links.is_cut(*link));
            heal_but_hold(self.links.all_cut().collect(), held.collect())
        };
        actions.extend(partial_cuts.iter().cloned().map(Action::Cut));
        if !sides.is_empty() {
            actions.push(Action::Cut(Cut::Islands(sides.to_vec())));
        }
        actions
    }
}

fn heal_but_hold(healed: Vec<Link>, held: Vec<Link>) -> Vec<Action> {
    if held.is_empty() { vec![Action::Heal(healed)] } else { vec![Action::Heal(healed), Action::Hold(held)] }
}

/// The groups that a cut separates from all other nodes.
fn islands(cut: &Cut) -> Vec<&[NodeId]> {
    match cut {
        Cut::Isolate(node) => vec![std::slice::from_ref(node)],
        Cut::Islands(listed) => listed.iter().map(Vec::as_slice).collect(),
        _ => Vec::new(),
    }
}

/// Separates a group of nodes from each side. It lists no links, because a thousand nodes have a million.
fn divide(sides: Vec<Vec<NodeId>>, island: &[NodeId], count: usize) -> Vec<Vec<NodeId>> {
    let mut is_inside = vec![false; count];
    for node in island {
        is_inside[node.index()] = true;
    }
    let mut divided = Vec::new();
    for side in sides {
        let (inside, outside): (Vec<NodeId>, Vec<NodeId>) = side.into_iter().partition(|node| is_inside[node.index()]);
        divided.extend([inside, outside]);
    }
    divided.retain(|side| !side.is_empty());
    divided
}

fn sides_made_by(cuts: &[Cut], links: &Links, count: usize) -> Vec<Vec<NodeId>> {
    let mut cut_links = Vec::new();
    for cut in cuts {
        cut_links.extend(links.links_of(cut).unwrap_or_default());
    }
    sides_of(count, &cut_links, &[])
}

/// The cut links whose ends are on the same side.
fn cut_within(sides: &[Vec<NodeId>], links: &Links, count: usize) -> Option<Cut> {
    let mut side_of = vec![0; count];
    for (number, side) in sides.iter().enumerate() {
        for node in side {
            side_of[node.index()] = number;
        }
    }
    let within = Vec::from_iter(links.all_cut().filter(|(from, to)| side_of[from.index()] == side_of[to.index()]));
    if within.is_empty() { None } else { Some(Cut::Links(within)) }
}

/// The main side is the largest one that the latest cut did not single out. So the switches stay on when they become a majority.
fn remove_main_side(sides: &mut Vec<Vec<NodeId>>, latest: Option<&Cut>) {
    let listed = latest.map(islands).unwrap_or_default();
    let singled_out: &[NodeId] = if listed.len() == 1 { listed[0] } else { &[] };
    if let Some(main) = (0..sides.len()).max_by_key(|&n| (!singled_out.contains(&sides[n][0]), sides[n].len())) {
        sides.remove(main);
    }
}

fn without(cuts: &[Cut], removed: &Cut) -> Vec<Cut> {
    let mut rest = cuts.to_vec();
    rest.retain_mut(|cut| match (cut, removed) {
        (Cut::Links(links), Cut::Links(removed)) => {
            links.retain(|link| !removed.contains(link));
            !links.is_empty()
        }
        (cut, _) => *cut != *removed,
    });
    rest
}

/// The running node whose role the usual partition splits off. Of two leaders, it is the one with the later epoch.
fn node_to_split_off(run: &dyn Run, among: Range<u16>) -> Option<NodeId> {
    let mut nodes = run.brief_nodes();
    nodes.retain(|node| {
        node.status == NodeStatus::Running && among.contains(&node.id.0) && run.info().role_spec(node.role).is_split_off()
    });
    nodes.iter().rev().max_by_key(|node| node.epoch).map(|node| node.id)
}
