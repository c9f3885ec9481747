//! Votes, as arrows from voters to a candidate, or to a leader whose election is fresh or the evidence of a violation.

use super::frame::Frame;
use super::{ClusterInput, faded, link, node};
use netsplit_base::{ArgType, Milestone, NodeId, NodesArg, Note};
use netsplit_contract::inspect::{Fill, NodeStatus, ViolationEvidence};
use netsplit_drawing::arrangement::Subject;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::links::label_places;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Role, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::past::Past;
use netsplit_toolkit::replicated::log_grid::live::Refusal;
use netsplit_toolkit::replicated::majorities::{Majorities, Stage};
use netsplit_words::{self as words, render};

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
    /// The voters that get an arrow: all in the picture but the node itself.
    fn other_voters(&self, frame: &Frame<'_>) -> impl Iterator<Item = NodeId> {
        self.voters.iter().copied().filter(|voter| *voter != self.node && voter.index() < frame.placements.len())
    }

    /// `2 votes so far`, which stays true while more votes are on their way.
    pub(super) fn so_far(&self, frame: &Frame<'_>) -> String {
        frame.table_text("so-far", &[("n", &self.voters.len().to_string())])
    }

    /// `2 of 4`.
    pub(super) fn share(&self, frame: &Frame<'_>) -> String {
        let servers = words::voter_count(&frame.nodes[self.node.index()], &frame.names);
        frame.say("majorities.count", &[("n", &self.voters.len().to_string()), ("of", &servers.to_string())])
    }

    /// `2 of 4 votes`.
    pub(super) fn tally(&self, frame: &Frame<'_>) -> String {
        let servers = frame.nodes.get(self.node.index()).map_or(0, |node| words::voter_count(node, &frame.names));
        let servers = servers.to_string();
        let count = self.voters.len().to_string();
        frame.say(&words::own_key(frame.names.system, "node.votes"), &[("count", &count), ("servers", &servers)])
    }
}

/// The elections whose votes are drawn as arrows: those of candidates, and those of leaders that have just won or whose win is
/// evidence of a violation. Like links, they are left out in larger clusters, unless the ring stands beside a grid.
pub(super) fn elections(
    input: &ClusterInput<'_>,
    past: Past<'_>,
    majorities: Option<&Majorities>,
    subject: Subject,
) -> Vec<Election> {
    if usize::from(input.cluster().servers) > DRAWN_UP_TO && !subject.has_grid() {
        return Vec::new();
    }
    let mut winning_voters = voters_in_evidence(input, past);
    if let Some(facts) = majorities
        && let Some(group) = &facts.group
        && group.stage == Stage::JustElected
    {
        winning_voters[group.leader.index()].clone_from(&group.members);
    }
    let mut elections = Vec::new();
    for (node, winning_voters) in input.nodes.iter().zip(winning_voters) {
        // A leader's role is solid, and a candidate's is half filled.
        let voters = match node.role.fill {
            Fill::Solid => winning_voters,
            Fill::Half => node.votes.clone(),
            Fill::Outline | Fill::Diamond => continue,
        };
        if node.status != NodeStatus::Crashed && !voters.is_empty() {
            elections.push(Election { node: node.id, voters });
        }
    }
    elections
}

/// For each node, the voters of the last election that it won, if that is part of the evidence.
fn voters_in_evidence(input: &ClusterInput<'_>, past: Past<'_>) -> Vec<Vec<NodeId>> {
    let mut by_winner: Vec<Vec<NodeId>> = vec![Vec::new(); input.nodes.len()];
    let Some(evidence) = input.evidence else { return by_winner };
    past.visit(0..=input.now_us as u64, |event, notes| {
        let Some(note) = notes.iter().find(|note| note.kind.mark == Some(Milestone::Epoch)) else { return };
        let Some(voters) = event.node().and_then(|node| by_winner.get_mut(node.index())) else { return };
        if evidence.event == Some(event.id) || evidence.events.contains(&event.id) {
            *voters = voters_in(note, input.cluster().servers).unwrap_or_default();
        } else {
            voters.clear();
        }
    });
    by_winner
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
    let mut text: String = frame.elections.iter().map(sentence).collect();
    for Refusal { voter, candidate } in refusals(frame) {
        text.push(' ');
        text += &frame.say("log.live.refused.label", &[("voter", &name(voter)), ("candidate", &name(candidate))]);
    }
    text
}

pub(super) fn refusals<'a>(frame: &'a Frame<'_>) -> &'a [Refusal] {
    frame.live_logs.as_ref().map_or(&[], |logs| &logs.refusals)
}

/// Draws each refused vote as a line from the voter that ends at a bar before the candidate. A cross would mean a lost message.
pub(super) fn draw_refusals(sheet: &mut Sheet, labels: &mut Labels, frame: &Frame<'_>) {
    const LANE: f64 = -6.0;
    const REACH: f64 = 0.7;
    const HALF_BAR: f64 = 7.0;
    let word = Label::new(frame.word("log.live.refused"), 12.0, Role::Violated).bold();
    let mut labeled = Vec::new();
    for &Refusal { voter, candidate } in refusals(frame) {
        let (from, to) = link::ends(frame, voter, candidate, LANE);
        let parts = labels.clear_parts(from, from.towards(to, REACH));
        let Some(&(_, end)) = parts.last() else { continue };
        let across = from.direction(to).right();
        for (from, to) in parts {
            sheet.push(Shape::line(from, to).outlined(Role::Violated, 1.5));
        }
        sheet.push(Shape::line(end.along(across, -HALF_BAR), end.along(across, HALF_BAR)).outlined(Role::Violated, 3.5));
        labels.sheet.reserve(Area::around(end, 4.0, 4.0));
        if !labeled.contains(&candidate)
            && let Some(area) = labels.sheet.label(&word, &label_places(from, end, frame.panel(voter).area.middle()))
        {
            labels.protect(area);
            labeled.push(candidate);
        }
    }
}

/// Registers the lines of votes and refusals before they are drawn, so that a callout avoids them if it can stand elsewhere.
pub(super) fn keep_callout_off_arrows(labels: &mut Labels, frame: &Frame<'_>) {
    for refusal in refusals(frame) {
        labels.sheet.room.arrows.push(link::ends(frame, refusal.voter, refusal.candidate, 0.0));
    }
    for election in &frame.elections {
        for voter in election.other_voters(frame) {
            labels.sheet.room.arrows.push(link::ends(frame, voter, election.node, 0.0));
        }
    }
}

/// Draws an arrow for each vote. In each election, only the first arrow with room for it says that it is a vote.
pub(super) fn draw(sheet: &mut Sheet, labels: &mut Labels, frame: &Frame<'_>) {
    let middle = Point::new(frame.options.width / 2.0, frame.options.height / 2.0);
    for election in &frame.elections {
        let hue = frame.nodes.get(election.node.index()).map_or(Role::Line, node::hue);
        let word = frame.word(&words::own_key(frame.names.system, "node.vote"));
        let mut is_labeled = false;
        for voter in election.other_voters(frame) {
            let Some((from, to)) = arrow_ends(labels, frame, voter, election.node) else { continue };
            faded(sheet, frame.strength_between(voter, election.node), |sheet| sheet.arrow(from, to, hue, 2.5, Head::Filled));
            let neck = to.along(to.direction(from), HEAD);
            labels.sheet.reserve(Area::around(neck, 4.0, 4.0));
            if !is_labeled {
                is_labeled = labels.put(&label_places(from, to, middle), &word);
            }
        }
    }
}

/// The longest part of a vote's way that passes no label. `None` if it is too short for an arrow.
fn arrow_ends(labels: &Labels, frame: &Frame<'_>, voter: NodeId, candidate: NodeId) -> Option<(Point, Point)> {
    const PASSING_LANE: f64 = 9.0;
    // Two nodes can vote for each other.
    let is_mutual = frame.elections.iter().any(|other| other.node == voter && other.voters.contains(&candidate));
    let (start, end) = link::ends(frame, voter, candidate, if is_mutual { PASSING_LANE } else { 0.0 });
    let (from, to) = labels.clear_parts(start, end).into_iter().max_by_key(|(from, to)| from.distance(*to) as u32)?;
    if from.distance(to) > HEAD { Some((from, to)) } else { None }
}
