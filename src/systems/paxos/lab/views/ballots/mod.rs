//! The picture of the single mode: proposers above a row of acceptors, and below those the table of ballots by acceptors.
//!
//! [`story`] finds the rows and the reason for a later proposal, [`layout`] gives everything its place, and the other modules draw.

mod cards;
mod cells;
mod layout;
mod links;
mod messages;
mod nodes;
mod reason;
mod story;
mod table;

pub(super) use self::story::decisions;

use self::layout::Layout;
use self::story::Story;
use crate::checks::Checks;
use crate::core::config::Config;
use crate::core::value::{Ballot, Value};
use crate::{Paxos, show};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{MessageView, NodeView};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::sheet::Sheet;
use netsplit_sim::World;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words::{self as words, Names};

/// The view.
pub(crate) const VIEW: View = View { id: "ballots", tab: Tab::First, axis: Axis::None, draw };

/// The greatest number of nodes among which single links and the contents of messages are shown.
const FEW: usize = 40;

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = Frame::new(input) else { return draw_other_mode(sheet, input.options) };
    let mut story = Story::new(&frame);
    let layout = Layout::new(&frame, &mut story);

    reason::draw_overlap(&mut sheet, &frame, &story, &layout);
    let network = links::Network::new(&frame);
    network.draw(&mut sheet, &frame, &story, &layout);
    if input.options.shows("ballots") {
        table::draw(&mut sheet, &frame, &story, &layout);
    }
    reason::draw_forcing_vote(&mut sheet, &frame, &story, &layout);
    nodes::draw(&mut sheet, &frame, &layout);
    cards::draw(&mut sheet, &frame, &layout);
    table::draw_figures(&mut sheet, &frame, &story, &layout);
    reason::draw_report(&mut sheet, &frame, &story, &layout);
    messages::draw(&mut sheet, &frame, &layout);
    network.label(&mut sheet, &frame, &layout);

    let summary = || [table::sentences(&frame, &story), reason::sentences(&frame, &story), network.sentences(&frame)].concat();
    sheet.finish(if input.options.naming == Naming::Full { summary().join(". ") + "." } else { String::new() })
}

/// A program can call this view for a run in the multi mode.
fn draw_other_mode(mut sheet: Sheet, options: &ViewOptions) -> Scene {
    let text = words::word(options.lang, "paxos.ballots.other-mode");
    let label = Label::new("", 14.0, Role::Muted).wrapped(text, 14.0, Role::Muted, options.width - 24.0, 3);
    sheet.write(&label, Area { left: 0.0, top: 0.0, width: options.width, height: options.height }.middle(), Anchor::Middle);
    sheet.finish(text.to_owned())
}

/// The run at the cursor, with the viewer's options.
struct Frame<'a> {
    run: &'a dyn Run,
    world: &'a World<Paxos>,
    checks: &'a Checks,
    config: &'a Config,
    nodes: Vec<NodeView>,
    messages: Vec<MessageView>,
    names: Names,
    now_us: f64,
    options: &'a ViewOptions,
}

impl<'a> Frame<'a> {
    fn new(&ViewInput { run, names, now_us, options, .. }: &ViewInput<'a>) -> Option<Frame<'a>> {
        let live = CheckedWorld::<Paxos>::of(run).filter(|live| live.world().deployment().config.is_single())?;
        let (world, nodes) = (live.world(), run.brief_nodes());
        let messages = if nodes.len() <= FEW { run.messages() } else { run.brief_messages() };
        Some(Frame {
            run,
            world,
            checks: live.checks(),
            config: &world.deployment().config,
            nodes,
            messages,
            names,
            now_us,
            options,
        })
    }

    /// The proposers that are drawn.
    fn shown_proposers(&self) -> impl Iterator<Item = NodeId> {
        self.proposers().filter(|node| self.options.shows_node(*node))
    }

    fn proposers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.config.servers()..self.config.servers() + self.config.clients).map(NodeId)
    }

    fn is_down(&self, node: NodeId) -> bool {
        self.actors().is_down(&self.nodes[node.index()])
    }
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "paxos.ballots.";

    fn actors(&self) -> Actors<'_> {
        Actors { names: self.names, now_us: self.now_us, options: self.options }
    }
}

impl Frame<'_> {
    /// Fills a template that takes a number of acceptors, and the number of all.
    fn counted(&self, key: &str, n: usize) -> String {
        self.say(key, &[("n", &n.to_string()), ("all", &self.config.acceptors.to_string())])
    }

    /// Fills a template that takes a value, and perhaps a ballot. The value stays as typed, even if it looks like a number.
    fn about(&self, key: &str, value: Value, ballot: Ballot) -> String {
        self.numbered(key, ballot).replace("{value}", &show::label(value))
    }
}

/// The color of a ballot; gray for none.
fn hue(ballot: Ballot) -> Role {
    if ballot == 0 { Role::Muted } else { Role::epoch(ballot) }
}

/// Groups ascending nodes into runs of neighbors, each given by its first and last node.
fn runs(nodes: impl IntoIterator<Item = NodeId>) -> Vec<(NodeId, NodeId)> {
    let mut runs: Vec<(NodeId, NodeId)> = Vec::new();
    for node in nodes {
        match runs.last_mut() {
            Some((_, last)) if last.0 + 1 == node.0 => *last = node,
            _ => runs.push((node, node)),
        }
    }
    runs
}
