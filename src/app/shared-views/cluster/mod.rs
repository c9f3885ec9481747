//! The cluster view: nodes, links, partitions and messages in flight at one moment.
//!
//! Drawn from below: sides, links, votes, bands and tails, nodes, messages, notes and labels, chips. Notes and labels look for a free place;
//! one that finds none is left out unless something points at its owner.
//!
//! Large clusters show less of each node and of each message ([`netsplit_drawing::layout::Placement`], `message`), and what is out of view is not
//! drawn at all.
//!
//! Labels never overlap. Positions depend on the cluster, its sides and the display options, never on the data.

mod answers;
mod chips;
mod cost;
mod faces;
mod frame;
mod group;
mod headline;
mod inscription;
mod item;
mod last_entries;
mod link;
mod log_ends;
mod logs;
mod message;
mod node;
mod notes;
mod picture;
mod program;
mod remarks;
mod requests;
mod results;
mod sides;
mod tokens;
mod traitor;
mod travel;
mod votes;

pub use chips::draw_chips;
use faces::Faces;
use frame::Frame;
pub use headline::Context;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{LinkView, MessageView, NodeView, ViolationEvidence};
use netsplit_contract::run::Run;
use netsplit_drawing::actors::DIMMED;
use netsplit_drawing::arrangement::{Arrangement, SharedStage, Subject};
use netsplit_drawing::layout::{self, LOGS, LayoutKind, ViewOptions};
use netsplit_drawing::scene::Scene;
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::sides::sides_of_links;
use netsplit_node::MessageKind;
use netsplit_sim::plan::{Cluster, Cut};
use netsplit_toolkit::past::Past;
use netsplit_toolkit::pictures_of;
use netsplit_toolkit::programs::ProgramFacts;
use netsplit_toolkit::replicated::log_grid;
use netsplit_toolkit::replicated::log_grid::live::{self, Columns, LiveLogs};
use netsplit_toolkit::replicated::majorities::Majorities;
use netsplit_toolkit::{ViewInput, program_facts};
use netsplit_words::Names;
use picture::Picture;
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
    /// The text on a narrow stage, such as the bare name of a broken rule. It is empty if the chip has none.
    pub short_text: String,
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
    pub evidence: Option<&'a ViolationEvidence>,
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
    run_scene(input, None, Past::default(), Context::default())
}

/// Draws the cluster with the data and results of its run.
pub fn run_scene(input: &ClusterInput<'_>, run: Option<&dyn Run>, past: Past<'_>, context: Context<'_>) -> Scene {
    let majorities = run.and_then(|run| (pictures_of(run).majorities)(run, past));
    let banner = run.and_then(|run| Banner::of(input, run, past.backdated()));
    let head = head_height(input, banner.as_ref(), &context);
    let live_logs = run.and_then(|run| live_logs(input, run, past, head, majorities.as_ref()?));
    let majorities = if live_logs.is_some() { majorities } else { None };
    let subject = if live_logs.is_some() { grid_subject(past) } else { subject(input.options, run, &context) };
    let elections = votes::elections(input, past, majorities.as_ref(), subject);
    let evidence = shown_evidence(input, run, &elections);
    let input = &ClusterInput { evidence: evidence.as_ref(), ..*input };
    let sides = partition_sides(input, run);

    let mut frame = Frame::new(input, run, elections, arrange(input, run, subject, head, &sides));
    frame.subject = subject;
    frame.majorities = majorities;
    frame.live_logs = live_logs;
    frame.is_playing = context.is_playing;
    frame.is_ending = context.is_ending;
    frame.shows_all = context.shows_all;
    frame.attention = past.attention();
    // The arrows of votes go when the table turns to confirmations.
    if frame.table().is_some_and(|table| table.count.as_ref().is_none_or(|count| !count.is_election)) {
        frame.elections.clear();
    }

    let faces = Faces::of(&frame);
    let rival_costs = context.rival_costs;
    let headline = run.and_then(|run| headline::of(&frame, run, context));
    Picture { frame: &frame, sides: &sides, banner, faces, rival_costs, headline }.draw(past)
}

/// The facts for a grid of logs beside the ring. `None` if the picture has no grid, which also cannot show a traitor's two logs.
fn live_logs(input: &ClusterInput<'_>, run: &dyn Run, past: Past<'_>, head: f64, facts: &Majorities) -> Option<LiveLogs> {
    if !run.traitors().is_empty() {
        return None;
    }
    let ClusterInput { names, now_us, options, nodes, .. } = *input;
    let subject = grid_subject(past);
    let shared = SharedStage::of(subject, input.cluster(), options, head)?;
    let count = match subject {
        _ if options.is_compact() => last_entries::COLUMNS,
        _ if subject == Subject::Table || !options.shows(LOGS) => log_grid::table::COLUMNS,
        _ => live::Layout::new(shared, input.cluster().servers, options.height).columns,
    };
    let followed = if subject == Subject::Tally { facts.write.as_ref().map(|write| write.index) } else { None };
    (pictures_of(run).live_logs)(&ViewInput { run, names, now_us, options, past }, nodes, Columns { count, followed })
}

/// A playground has the plain grid, a walkthrough its simpler table, and any other run a grid with a tally.
fn grid_subject(past: Past<'_>) -> Subject {
    let attention = past.attention();
    if attention.is_live {
        Subject::Grid
    } else if attention.is_walkthrough {
        Subject::Table
    } else {
        Subject::Tally
    }
}

/// The evidence of a violation, extended by the voters and traitors that explain it. The picture dims all other nodes. `None` if
/// nothing is to be dimmed.
fn shown_evidence(input: &ClusterInput<'_>, run: Option<&dyn Run>, elections: &[votes::Election]) -> Option<ViolationEvidence> {
    let mut evidence = votes::with_voters(input.evidence?, elections);
    let Some(run) = run else { return Some(evidence) };
    // A program's mistake shows in the comparison of its servers, so none is dimmed.
    if program_facts(run).is_some() {
        return None;
    }
    // The evidence names only honest nodes, but a traitor is its cause. Two faces deceive every node.
    for traitor in run.traitors() {
        for node in input.nodes {
            if node.id == traitor.node || traitor.second_face.is_some() {
                evidence.nodes.push(node.id);
            }
        }
    }
    Some(evidence)
}

/// The nodes on each side of the partition; empty without one. In the run of a user's program, a partition may divide only the
/// servers and spare the clients, as Maelstrom's do.
fn partition_sides(input: &ClusterInput<'_>, run: Option<&dyn Run>) -> Vec<Vec<NodeId>> {
    let sides = match input.islands {
        Some(sides) => sides.to_vec(),
        None => sides_of_links(input.cluster().nodes(), input.links, input.cuts),
    };
    if sides.is_empty()
        && let Some(run) = run
    {
        return program::sides(input, run).unwrap_or_default();
    }
    sides
}

/// What a picture without a grid is mainly about, which decides what the layout leaves room for.
fn subject(options: &ViewOptions, run: Option<&dyn Run>, context: &Context<'_>) -> Subject {
    // A traitor's victims differ only in their values, so they keep them.
    let has_traitor = run.is_some_and(|run| !run.traitors().is_empty());
    if run.and_then(program_facts).is_some() {
        Subject::Programs
    } else if context.rival_costs.is_some() {
        Subject::Links
    } else if context.has_strip && options.is_compact() && options.layout == LayoutKind::Ring && !has_traitor {
        Subject::Strip
    } else {
        Subject::Servers
    }
}

/// The height that the chips, the banner and the costs take above the nodes.
fn head_height(input: &ClusterInput<'_>, banner: Option<&Banner>, context: &Context<'_>) -> f64 {
    let mut height = chips_height(input) + banner.map_or(0.0, Banner::height);
    if context.cost.is_some() {
        height += layout::STRIP - 2.0;
    }
    if context.rival_costs.is_some() {
        height += cost::height(input.options);
    }
    height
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
    for shape in &mut sheet.scene().shapes[first..] {
        shape.opacity *= strength;
    }
}

/// Places the nodes below a header of height `head`, with a panel for each side of the partition. A partition that the viewer is
/// drafting takes the place of `sides`.
fn arrange(input: &ClusterInput<'_>, run: Option<&dyn Run>, subject: Subject, head: f64, sides: &[Vec<NodeId>]) -> Arrangement {
    let draft: Option<Vec<_>> =
        input.options.draft.as_ref().map(|draft| draft.iter().filter(|side| !side.is_empty()).cloned().collect());
    let unused_services = run.and_then(program_facts).map(ProgramFacts::unused).unwrap_or_default();
    Arrangement::about(subject, input.cluster(), input.options, head, draft.as_deref().unwrap_or(sides), &unused_services)
}
