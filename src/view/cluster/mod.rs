//! The cluster view: nodes, links, partitions and messages in flight at one moment.
//!
//! Drawn from below: sides, links, votes, bands and tails, nodes, messages, notes and labels, chips. Notes and labels look for a free place;
//! one that finds none is left out unless something points at its owner.
//!
//! Large clusters show less of each node and of each message ([`crate::drawing::layout::Placement`], `message`), and what is out of view is not
//! drawn at all.

mod chips;
mod cost;
mod faces;
mod frame;
mod group;
mod headline;
mod inscription;
mod item;
mod link;
mod log_ends;
mod logs;
mod message;
mod node;
mod notes;
mod program;
mod remarks;
mod requests;
mod sides;
mod traitor;
mod travel;
mod votes;

use crate::base::{NodeId, sorted};
use crate::contract::inspect::{LinkView, MessageView, NodeView, ViolationEvidence};
use crate::contract::run::Run;
use crate::drawing::actors::DIMMED;
use crate::drawing::arrangement::{Arrangement, Subject};
use crate::drawing::geometry::{Area, Point};
use crate::drawing::labels::{Labels, remove_halos};
use crate::drawing::layout::{self, Naming, Placement, ViewOptions};
use crate::drawing::legend::Legend;
use crate::drawing::scene::{Form, Role, Scene, Shape};
use crate::drawing::sheet::Sheet;
use crate::drawing::sides::sides_of_links;
use crate::node::MessageKind;
use crate::sim::plan::{Cluster, Cut};
use crate::systems::past::Past;
use crate::systems::program_facts;
use crate::systems::programs::ProgramFacts;
use crate::systems::replicated::log_grid;
use crate::systems::replicated::majorities::Majorities;
use crate::words::{self, Names};
pub(crate) use chips::{ChipRow, draw_chips};
use frame::Frame;
pub(crate) use headline::Context;
use program::banner::Banner;

/// In larger clusters names come on focus and with the zoom, and routine traffic is dots.
const FEW: usize = 60;
/// Up to this many nodes, their state gives a headline, and messages fade on the texts of nodes.
const DETAILED: usize = 24;

/// A badge on the stage for a broken rule (which cannot be hidden) or for violated properties. At most three are drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chip {
    /// What it says, in a few words.
    pub text: String,
    /// True if a property is violated: filled red.
    pub violated: bool,
}

/// What the cluster view draws: the run at one moment as plain data, and how the viewer wants it.
#[derive(Clone, Copy, Debug)]
pub struct ClusterInput<'a> {
    /// All nodes, by number.
    pub nodes: &'a [NodeView],
    /// Messages in flight.
    pub messages: &'a [MessageView],
    /// Links with something wrong.
    pub links: &'a [LinkView],
    /// Active partitions.
    pub cuts: &'a [Cut],
    /// The sides of the partition, if they cannot be derived from `links`, which omits cut links in a large cluster.
    pub islands: Option<&'a [Vec<NodeId>]>,
    /// The names of nodes, messages and timers.
    pub names: Names,
    /// The cursor in microseconds, with its fraction: messages glide with it.
    pub now_us: f64,
    /// Broken rules and violated properties.
    pub chips: &'a [Chip],
    /// Nodes whose role is new, and how much of its pulse has passed, 0 to 1.
    pub pulses: &'a [(NodeId, f64)],
    /// The evidence being shown, if any. Everything else is dimmed.
    pub witness: Option<&'a ViolationEvidence>,
    /// The display options.
    pub options: &'a ViewOptions,
}

impl ClusterInput<'_> {
    pub(super) fn cluster(&self) -> Cluster {
        self.names.cluster
    }

    pub(super) fn kind(&self, message: &MessageView) -> Option<&'static MessageKind> {
        self.names.messages.get(message.kind as usize)
    }
}

/// Draws the cluster without stored data and results, which only a run has. Ids: `node:0`, `message:...`, `link:0:1`.
pub fn cluster_scene(input: &ClusterInput<'_>) -> Scene {
    run_scene(input, &[], None, Past::default(), Context::default())
}

/// Draws the cluster with the data and results of its run.
pub(crate) fn run_scene(
    input: &ClusterInput<'_>,
    short_chips: &[String],
    run: Option<&dyn Run>,
    past: Past<'_>,
    context: Context<'_>,
) -> Scene {
    // With a traitor's two faces, no single write is followed: the cards compare two, and the logs are small.
    let follows_write = |run: &&dyn Run| run.traitors().iter().all(|traitor| traitor.second_face.is_none());
    let majorities = run.filter(follows_write).and_then(|run| crate::systems::majorities(run, past));
    let elections = votes::elections(input, past, majorities.as_ref());
    let mut evidence = input.witness.map(|evidence| votes::with_voters(evidence, &elections));
    // The evidence names only honest nodes, but a traitor is its cause. Two faces deceive every node.
    if let Some((evidence, run)) = evidence.as_mut().zip(run) {
        for traitor in run.traitors() {
            evidence
                .nodes
                .extend(input.nodes.iter().map(|node| node.id).filter(|id| *id == traitor.node || traitor.second_face.is_some()));
        }
    }
    // A program's mistake shows in the comparison of its servers, so none is dimmed.
    let facts = run.and_then(program_facts);
    evidence.take_if(|_| facts.is_some());
    let (banner, is_playing) = (run.and_then(|run| Banner::of(input, run, past.backdated())), context.is_playing);
    let head = chips_height(input) + banner.as_ref().map_or(0.0, Banner::height);
    let input = &ClusterInput { witness: evidence.as_ref(), ..*input };
    let options = input.options;
    let follow = || sides_of_links(input.cluster().nodes(), input.links, input.cuts);
    let sides = input.islands.map_or_else(follow, <[Vec<NodeId>]>::to_vec);
    let sides = run.filter(|_| sides.is_empty()).and_then(|run| program::sides(input, run)).unwrap_or(sides);
    let draft: Option<Vec<_>> =
        options.draft.as_ref().map(|draft| draft.iter().filter(|side| !side.is_empty()).cloned().collect());
    let mut frame = arrange(input, run, (elections, majorities), &context, head, draft.as_ref().unwrap_or(&sides));
    frame.attention = past.attention();
    let (faces, costs) = (faces::Faces::of(&frame), context.rival_costs);
    let headline = run.and_then(|run| headline::of(&frame, run, context));
    let mut summary = String::new();
    if options.naming == Naming::Full {
        summary = words::cluster_label(options.lang, input.nodes, input.messages.len(), input.now_us as u64, &input.names);
        summary.extend(banner.iter().map(|banner| banner.sentences.trim_end()));
        summary.extend(headline.iter().map(|(number, words)| format!(" {number} {words}.")));
        summary += &sides::sentences(&frame);
        summary += &logs::sentences(&frame);
        summary += &requests::sentences(&frame);
        summary.extend(faces.iter().map(|faces| faces.sentences(&frame)));
        summary += &votes::sentences(&frame);
    }
    let in_view = |node: &&NodeView| frame.placements.get(node.id.index()).is_some_and(|placement| frame.sees(placement));
    let nodes: Vec<&NodeView> = input.nodes.iter().filter(in_view).collect();
    let (mut sheet, mut labels, mut chips) = (Sheet::new(options), Labels::new(options), Vec::new());
    let width = draw_chips(&mut chips, input.chips, short_chips, Point::new(12.0, layout::STRIP / 2.0 + 4.0), options.width);
    labels.sheet.reserve(Area { left: 0.0, top: 0.0, width, height: chips_height(input) });
    nodes.iter().for_each(|node| labels.sheet.reserve(frame.area(node)));
    inscription::reserve_capsules(&mut labels.sheet, &frame, &nodes);
    traitor::reserve_pills(&mut labels.sheet, &frame, &nodes);

    sides::draw(sheet.scene(), &mut labels, &frame);
    logs::draw_tally(&mut labels, &frame);
    if let Some(costs) = costs {
        cost::draw(&mut labels, &frame, costs, chips_height(input));
        cost::draw_links(&mut sheet, &frame, costs[0]);
    }
    banner.iter().for_each(|banner| banner.draw(&mut labels, chips_height(input), options.width));
    facts.into_iter().for_each(|facts| program::cards::draw(&mut labels, &frame, facts));
    // A followed write and the values of two faces get their places before the small logs.
    let logs_first = frame.majorities.is_none() && faces.is_none();
    if logs_first {
        log_ends::draw(&mut labels, &frame, &nodes);
    }
    let with_card = faces.as_ref().map(|faces| faces.draw(&mut sheet, &mut labels, &frame)).unwrap_or_default();
    notes::draw(&mut labels, &frame, &Vec::from_iter(nodes.iter().copied().filter(|node| !with_card.contains(&node.id))));
    if !logs_first {
        log_ends::draw(&mut labels, &frame, &nodes);
    }
    logs::draw_losses(&mut sheet, &mut labels, &frame);
    votes::avoid(&mut labels, &frame);
    logs::draw_callout(&mut labels, &frame);
    headline.iter().for_each(|headline| headline::draw(&mut labels, &frame, headline));
    draw_legend(&mut labels, &frame);
    link::draw(sheet.scene(), &mut labels, &frame, &sides);
    votes::draw(&mut sheet, &mut labels, &frame);
    let has_losses = facts.is_some_and(|facts| program::losses::draw(&mut sheet, &mut labels, &frame, facts, is_playing));
    let unmarked = if has_losses { Past::default() } else { past };
    let has_lost_mark = sides::draw_cut(&mut sheet, &mut labels, &frame, unmarked);
    let placed = travel::place(&frame);
    message::draw_beneath(sheet.scene(), &frame, &placed);
    draw_nodes(sheet.scene(), &mut labels, &frame, &nodes);
    message::draw(&mut sheet, &mut labels, &frame, &placed, has_lost_mark);
    let mut scene = sheet.finish(summary);
    scene.shapes.extend(labels.sheet.finish(String::new()).shapes.into_iter().chain(chips));
    if frame.panels.len() > 1 {
        remove_halos(&mut scene.shapes);
    }
    scene
}

fn chips_height(input: &ClusterInput<'_>) -> f64 {
    if input.chips.is_empty() { 0.0 } else { layout::STRIP + 2.0 }
}

fn has_log(run: &dyn Run) -> bool {
    run.info().views.contains(&log_grid::VIEW.id)
}

/// Draws shapes with less opacity.
fn faded(sheet: &mut Sheet, strength: f64, draw: impl FnOnce(&mut Sheet)) {
    let first = sheet.scene().shapes.len();
    draw(sheet);
    sheet.scene().shapes[first..].iter_mut().for_each(|shape| shape.opacity *= strength);
}

/// Gives a panel to each side of a partition.
fn arrange<'a>(
    input: &'a ClusterInput<'a>,
    run: Option<&'a dyn Run>,
    (elections, majorities): (Vec<votes::Election>, Option<Majorities>),
    context: &Context<'_>,
    head: f64,
    sides: &[Vec<NodeId>],
) -> Frame<'a> {
    let head = head + if context.cost.is_some() { layout::STRIP - 2.0 } else { 0.0 };
    let head = head + context.rival_costs.map_or(0.0, |_| cost::height(input.options));
    let subject = match run.and_then(program_facts) {
        _ if majorities.is_some() => Subject::Logs,
        Some(_) => Subject::Programs,
        None if context.rival_costs.is_some() => Subject::Links,
        None => Subject::Servers,
    };
    let unused = run.and_then(program_facts).map(ProgramFacts::unused).unwrap_or_default();
    let arrangement = Arrangement::about(subject, input.cluster(), input.options, head, sides, &unused);
    let mut frame = Frame::new(input, run, elections, arrangement);
    (frame.subject, frame.majorities, frame.is_playing) = (subject, majorities, context.is_playing);
    frame.is_ending = context.is_ending;
    frame.shows_all = context.shows_all;
    frame
}

fn draw_nodes(scene: &mut Scene, labels: &mut Labels, frame: &Frame<'_>, nodes: &[&NodeView]) {
    let first = scene.shapes.len();
    for node in nodes {
        match frame.group(node.id) {
            None => node::draw(scene, frame, node, frame.placements[node.id.index()]),
            Some(first) if first == node.id => group::draw(scene, labels, frame, &frame.panel(first).clients),
            Some(_) => {}
        }
    }
    if frame.is_crowd() {
        letters_last(&mut scene.shapes, first);
    } else if nodes.len() <= DETAILED {
        let texts = scene.shapes[first..].iter().filter(|shape| matches!(shape.form, Form::Text(_)));
        texts.for_each(|text| labels.protect(text.area()));
    }
}

/// Nodes of a crowd do not cover each other: all their texts are drawn after all their circles, and those in one font together,
/// because a canvas takes its time to change fonts.
fn letters_last(shapes: &mut Vec<Shape>, from: usize) {
    let nodes = shapes.split_off(from);
    let (texts, others): (Vec<Shape>, Vec<Shape>) = nodes.into_iter().partition(|shape| matches!(shape.form, Form::Text(_)));
    let bold = |shape: &Shape| matches!(&shape.form, Form::Text(text) if text.bold);
    let (bold, plain): (Vec<Shape>, Vec<Shape>) = texts.into_iter().partition(bold);
    shapes.extend(others.into_iter().chain(bold).chain(plain));
}

/// Which hue is which epoch, from the second epoch on, if the nodes are too small to say so.
fn draw_legend(labels: &mut Labels, input: &Frame<'_>) {
    if !input.is_crowd() && input.placements.first().is_some_and(|placement| placement.radius >= Placement::READ) {
        return;
    }
    let mut epochs: Vec<u64> = input.nodes.iter().filter_map(|node| node.epoch).filter(|&epoch| epoch > 0).collect();
    epochs.extend(input.messages.iter().filter_map(|message| message.epoch).filter(|&epoch| epoch > 0));
    sorted::sort(&mut epochs);
    epochs.dedup();
    if input.options.hueless || input.counts_messages() || epochs.last().is_none_or(|&last| last < 2) {
        return;
    }
    let swatch = |epoch| Shape::rect(Point::new(0.0, -6.0), 12.0, 12.0, 3.0).filled(Role::epoch(epoch));
    let item = |&epoch: &u64| (vec![swatch(epoch)], words::epoch(input.options.lang, input.names.system, epoch));
    let ViewOptions { width, height, .. } = *input.options;
    let mut legend = Scene::new(width, height, "");
    let items = epochs[epochs.len().saturating_sub(4)..].iter().map(item);
    Legend::new(input.options, Vec::new()).with(items).draw(&mut legend, input.options, width);
    labels.put_within(Area { left: 0.0, top: 0.0, width, height }, legend.shapes);
}
