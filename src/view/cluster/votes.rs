//! Votes, as arrows from voters to a candidate, or to a leader whose election is fresh or the evidence of a violation.

use super::frame::Frame;
use super::{ClusterInput, faded, link, node};
use crate::base::{ArgType, Milestone, NodeId, NodesArg, Note};
use crate::contract::inspect::{Fill, NodeStatus, NodeView, ViolationEvidence};
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::labels::Labels;
use crate::drawing::links::label_places;
use crate::drawing::marks::Head;
use crate::drawing::scene::Role;
use crate::drawing::sheet::Sheet;
use crate::systems::past::Past;
use crate::systems::replicated::majorities::{Majorities, Stage};
use crate::words::{self, render};

/// Votes are arrows in clusters of up to this many servers.
const DRAWN_UP_TO: usize = 7;

/// The length of an arrow's head.
const HEAD: f64 = 12.0;

/// The votes for one node.
pub(super) struct Election {
    pub(super) node: NodeId,
    /// Includes the node itself.
    voters: Vec<NodeId>,
}

impl Election {
    /// `2 of 4 votes`.
    pub(super) fn tally(&self, frame: &Frame<'_>) -> String {
        let servers = frame.nodes.get(self.node.index()).map_or(0, |node| words::voter_count(node, &frame.names));
        let (count, servers) = (self.voters.len().to_string(), servers.to_string());
        frame.say(&words::own_key(frame.names.system, "node.votes"), &[("count", &count), ("servers", &servers)])
    }
}

/// The elections to draw. Like links, they are left out in larger clusters.
pub(super) fn elections(input: &ClusterInput<'_>, past: Past<'_>, majorities: Option<&Majorities>) -> Vec<Election> {
    if usize::from(input.cluster().servers) > DRAWN_UP_TO {
        return Vec::new();
    }
    // For each node, the voters of its latest election, if that is part of the evidence.
    let mut won: Vec<Vec<NodeId>> = vec![Vec::new(); input.nodes.len()];
    if let Some(evidence) = input.witness {
        past.visit(0..=input.now_us as u64, |event, notes| {
            let Some(note) = notes.iter().find(|note| note.kind.mark == Some(Milestone::Epoch)) else { return };
            let Some(voters) = event.node().and_then(|node| won.get_mut(node.index())) else { return };
            let is_evidence = evidence.event == Some(event.id) || evidence.events.contains(&event.id);
            *voters = voters_in(note, input.cluster().servers).filter(|_| is_evidence).unwrap_or_default();
        });
    }
    if let Some(group) = majorities.and_then(|facts| facts.group.as_ref()).filter(|group| group.stage == Stage::JustElected) {
        won[group.leader.index()].clone_from(&group.members);
    }
    let election = |(node, won): (&NodeView, Vec<NodeId>)| {
        let voters = match node.role.fill {
            _ if node.status == NodeStatus::Crashed => return None,
            Fill::Solid => won,
            Fill::Half => node.votes.clone(),
            Fill::Outline | Fill::Diamond => return None,
        };
        (!voters.is_empty()).then_some(Election { node: node.id, voters })
    };
    input.nodes.iter().zip(won).filter_map(election).collect()
}

fn voters_in(note: &Note, servers: u16) -> Option<Vec<NodeId>> {
    let place = note.kind.args.iter().position(|(_, kind)| *kind == ArgType::Nodes)?;
    Some(NodesArg::read(note.args[place], servers).named)
}

/// The evidence with the voters of the nodes in it.
pub(super) fn with_voters(evidence: &ViolationEvidence, elections: &[Election]) -> ViolationEvidence {
    let voters =
        elections.iter().filter(|election| evidence.nodes.contains(&election.node)).flat_map(|election| &election.voters);
    ViolationEvidence { nodes: evidence.nodes.iter().chain(voters).copied().collect(), ..evidence.clone() }
}

/// The votes in sentences for screen readers, each after a space.
pub(super) fn sentences(frame: &Frame<'_>) -> String {
    let lang = frame.options.lang;
    let name = |node: &NodeId| render::node(lang, frame.names.nodes, *node);
    let sentence = |election: &Election| {
        let voters = render::listed(lang, &election.voters.iter().map(name).collect::<Vec<_>>());
        let key = words::own_key(frame.names.system, "node.voters");
        format!(" {}", frame.say(&key, &[("node", &name(&election.node)), ("voters", &voters)]))
    };
    frame.elections.iter().map(sentence).collect()
}

/// Keeps a callout off the arrows, if it can stand elsewhere.
pub(super) fn avoid(labels: &mut Labels, frame: &Frame<'_>) {
    for Election { node, voters } in &frame.elections {
        let others = voters.iter().filter(|voter| *voter != node && voter.index() < frame.placements.len());
        labels.sheet.room.arrows.extend(others.map(|voter| link::ends(frame, *voter, *node, 0.0)));
    }
}

pub(super) fn draw(sheet: &mut Sheet, labels: &mut Labels, frame: &Frame<'_>) {
    let middle = Point::new(frame.options.width / 2.0, frame.options.height / 2.0);
    for Election { node, voters } in &frame.elections {
        let mut is_labeled = false;
        let hue = frame.nodes.get(node.index()).map_or(Role::Line, node::hue);
        for voter in voters.iter().filter(|voter| *voter != node && voter.index() < frame.placements.len()) {
            // Two nodes can vote for each other.
            let mutual = frame.elections.iter().any(|other| other.node == *voter && other.voters.contains(node));
            let (from, to) = link::ends(frame, *voter, *node, if mutual { 9.0 } else { 0.0 });
            let longest = labels.clear_parts(from, to).into_iter().max_by_key(|(from, to)| from.distance(*to) as u32);
            let Some((from, to)) = longest.filter(|(from, to)| from.distance(*to) > HEAD) else { continue };
            faded(sheet, frame.strength_between(*voter, *node), |sheet| sheet.arrow(from, to, hue, 2.5, Head::Filled));
            labels.sheet.reserve(Area::around(to.along(to.direction(from), HEAD), 4.0, 4.0));
            let word = frame.word(&words::own_key(frame.names.system, "node.vote"));
            is_labeled = is_labeled || labels.put(&label_places(from, to, middle), &word);
        }
    }
}
