//! The choice of how the map shows each faulty link: as a line between two places, or as a mark on its nodes.

use super::MapInput;
use netsplit_base::NodeId;
use netsplit_contract::inspect::LinkView;
use netsplit_drawing::sides::separated_nodes;
use netsplit_drawing::sides::sides_of_links;

/// The most lines that are drawn. More would hide the map.
pub(super) const LINES_UP_TO: usize = 12;

/// The faulty links as the map shows them.
pub(super) struct Faults<'a> {
    pub(super) lines: Vec<FaultLine<'a>>,
    /// By node, one of its faulty links that has no line.
    pub(super) marks: Vec<Option<&'a LinkView>>,
    /// The checkers that reach no region.
    pub(super) blind: Vec<NodeId>,
    /// The sides of the partition; empty without one.
    pub(super) sides: Vec<Vec<NodeId>>,
}

/// One line for all faulty links between two places.
pub(super) struct FaultLine<'a> {
    /// In ascending order.
    places: [u8; 2],
    /// The link that stands for all of them.
    pub(super) link: &'a LinkView,
}

impl<'a> Faults<'a> {
    /// Decides for each faulty link whether the map shows it as a line or as marks on its nodes. A link across a partition marks
    /// only its ends on the smaller sides. `places` has each node's location in the world.
    pub(super) fn new(input: &MapInput<'a>, places: &[Option<u8>]) -> Faults<'a> {
        let sides = sides_of_links(places.len(), input.links, &[]);
        let mut small_side_by_node = vec![None; places.len()];
        for (side, node) in separated_nodes(&sides) {
            small_side_by_node[node.index()] = Some(side);
        }
        let small_side = |node: NodeId| small_side_by_node.get(node.index()).copied().flatten();

        let mut faults = Faults { lines: Vec::new(), marks: vec![None; places.len()], blind: blind_checkers(input), sides };
        for link in input.links {
            if small_side(link.from) == small_side(link.to) {
                faults.add_within_side(input, places, link);
                continue;
            }
            for node in [link.from, link.to] {
                if small_side(node).is_some() {
                    faults.mark(node, link);
                }
            }
        }
        // So many lines would hide the map.
        if faults.lines.len() > LINES_UP_TO {
            for line in std::mem::take(&mut faults.lines) {
                faults.mark_both_ends(line.link);
            }
        }
        faults
    }

    /// Adds a faulty link that crosses no partition: as a line if it joins two places, or else as a mark on both ends. A blind
    /// health checker, which reaches no region, gets one mark instead of a line to every region.
    fn add_within_side(&mut self, input: &MapInput<'_>, places: &[Option<u8>], link: &'a LinkView) {
        let place = |node: NodeId| places.get(node.index()).copied().flatten();
        if self.blind.contains(&link.from) {
            self.mark(link.from, link);
        } else if self.blind.contains(&link.to) {
            self.mark(link.to, link);
        } else if let Some(from) = place(link.from)
            && let Some(to) = place(link.to)
            && from != to
        {
            self.add_line(input, [from.min(to), from.max(to)], link);
        } else {
            self.mark_both_ends(link);
        }
    }

    /// Adds a faulty link to the one line that all links between two places share. The line is drawn for the first link with the
    /// most ends on the map itself, as opposed to the footer below it.
    fn add_line(&mut self, input: &MapInput<'_>, places: [u8; 2], link: &'a LinkView) {
        let Some(line) = self.lines.iter_mut().find(|line| line.places == places) else {
            self.lines.push(FaultLine { places, link });
            return;
        };
        if ends_on_map(input, link) > ends_on_map(input, line.link) {
            line.link = link;
        }
    }

    fn mark_both_ends(&mut self, link: &'a LinkView) {
        self.mark(link.from, link);
        self.mark(link.to, link);
    }

    /// Marks a node with a faulty link, unless it has a mark already.
    fn mark(&mut self, node: NodeId, link: &'a LinkView) {
        if let Some(mark) = self.marks.get_mut(node.index()) {
            mark.get_or_insert(link);
        }
    }

    /// One of the node's faulty links that has no line.
    pub(super) fn mark_of(&self, node: NodeId) -> Option<&'a LinkView> {
        self.marks.get(node.index()).copied().flatten()
    }
}

fn ends_on_map(input: &MapInput<'_>, link: &LinkView) -> usize {
    usize::from(input.is_on_map(link.from)) + usize::from(input.is_on_map(link.to))
}

/// The health checkers whose links to all regions are cut.
fn blind_checkers(input: &MapInput<'_>) -> Vec<NodeId> {
    let regions = &input.traffic.regions;
    let cut_to_region = input.links.iter().filter(|link| link.cut && regions.iter().any(|region| region.node == link.to));
    let senders: Vec<NodeId> = cut_to_region.map(|link| link.from).collect();
    let mut blind = Vec::new();
    for checker in &input.traffic.checkers {
        let unreachable = senders.iter().filter(|sender| **sender == checker.node).count();
        if unreachable == regions.len() {
            blind.push(checker.node);
        }
    }
    blind
}
