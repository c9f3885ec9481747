//! The picture of the multi mode: a few large slots with their chosen commands, above each server's votes.
//!
//! [`facts`] reads the run, [`layout`] gives everything its place, and [`chosen`] and [`servers`] draw. [`raft`] draws the other
//! run of a pair, and [`acceptors`] a small form for the playground.

mod acceptors;
mod chosen;
mod facts;
mod layout;
mod raft;
mod servers;

pub(crate) use self::acceptors::draw as draw_acceptors;
pub(crate) use self::raft::draw as draw_raft;

use self::facts::{Facts, Reason};
use self::layout::{Layout, Page};
use crate::core::value::Value;
use crate::roles::LEADER;
use crate::show;
use netsplit_contract::inspect::NodeView;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::layout::Placement;
use netsplit_drawing::node::Disc;
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::replicated::text::spaced;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words as words;

/// The view.
pub(crate) const VIEW: View = View { id: "slots", tab: Tab::Second, axis: Axis::None, draw };

fn draw(input: &ViewInput<'_>) -> Scene {
    let (mut sheet, frame) = (Sheet::new(input.options), Frame(input));
    let Some(facts) = Facts::of(input.run) else { return sheet.finish(String::new()) };
    let layout = Layout::new(input.options, &facts);
    chosen::draw(&mut sheet, &frame, &facts, &layout);
    servers::draw(&mut sheet, &frame, &facts, &layout);
    let figure = frame.duration(facts.votes.holes.waited_us(input.run.now_us()));
    finish(sheet, &layout.page, [figure, frame.wait(&facts)], frame.reason(facts.reason(layout.slots.clone())))
}

/// Adds the figure with its meaning above the picture, and the reason below it.
fn finish(mut sheet: Sheet, page: &Page, [figure, meaning]: [String; 2], (reason, fill): (String, Fill)) -> Scene {
    let Page { head, foot, .. } = *page;
    let large = Label::new(&figure, (head.height * 0.75).floor(), Role::Ink).bold().within(head.width * 0.45);
    let beside = head.split_left(large.width() + 10.0).1;
    write_left(&mut sheet, &large, head);
    write_left(&mut sheet, &paragraph(&meaning, Role::Ink, beside), beside);
    sheet.describe(head, || "figure".to_owned(), || format!("{figure}: {meaning}"));
    sheet.panel(foot, fill);
    let inner = Area { width: foot.width - 12.0, ..foot };
    sheet.write(&paragraph(&reason, Role::Ink, inner), foot.middle(), Anchor::Middle);
    sheet.describe(foot, || "reason".to_owned(), || reason.clone());
    sheet.finish(format!("{figure}: {meaning}. {reason}"))
}

/// A text in the largest font that fits an area. It is empty if none does.
fn paragraph(text: &str, role: Role, area: Area) -> Label {
    let labels = [(area.height * 0.32).floor().clamp(14.0, 20.0), 13.0, 12.0]
        .map(|size| Label::default().wrapped(text, size, role, area.width, usize::MAX));
    fitting(labels, area.width, area.height - 2.0).unwrap_or_default()
}

fn write_left(sheet: &mut Sheet, label: &Label, area: Area) {
    sheet.write(label, Point::new(area.left, area.middle().y), Anchor::Start);
}

/// Writes a label into a box, with the first remark that fits below it.
fn write_remarked(sheet: &mut Sheet, label: Label, remarks: &[String], role: Role, area: Area) {
    let size = if area.height >= 56.0 && area.width >= 180.0 { 15.0 } else { 12.0 };
    let remarked = remarks.iter().map(|remark| label.clone().line(remark, size, role));
    let label = fitting(remarked, area.width - 3.0, area.height - 2.0).unwrap_or(label);
    sheet.write(&label, area.middle(), Anchor::Middle);
}

fn command(value: Value) -> String {
    spaced(&show::label(value))
}

/// The run at the cursor, with the viewer's options.
struct Frame<'a>(&'a ViewInput<'a>);

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "paxos.slots.";

    fn actors(&self) -> Actors<'_> {
        Actors { names: self.0.names, now_us: self.0.now_us, options: self.0.options }
    }
}

impl Frame<'_> {
    /// The meaning of the figure.
    fn wait(&self, facts: &Facts<'_>) -> String {
        let holes = facts.votes.holes;
        let Some((wait, round)) = holes.wait.and_then(|wait| Some((wait, facts.votes.chosen(wait.blocked)?))) else {
            return self.word("no-wait");
        };
        let key = if wait.to_us.is_some() { "waited" } else { "waits" };
        self.say(key, &[("command", &command(round.proposal.value)), ("n", &holes.open().unwrap_or(wait.hole).to_string())])
    }

    /// A reason's sentence, and the look of its box.
    fn reason(&self, reason: Reason<'_>) -> (String, Fill) {
        let about = |key, node, n: u64| self.say(key, &[("node", &self.name(node)), ("n", &n.to_string())]);
        let text = match reason {
            Reason::NoOp(round) => {
                return (about("no-op", round.proposer(), round.proposal.slot), Fill::Tinted(Role::epoch(round.ballot)));
            }
            Reason::Skipped(leader, slot) => return (about("skipped", leader, slot), Fill::Tinted(Role::Ink)),
            Reason::LacksVotes(round, needed) => {
                let [slot, ballot, votes, needed] =
                    [round.proposal.slot, round.ballot, round.voters.len() as u64, needed as u64].map(|n| n.to_string());
                self.say("lacks-votes", &[("n", &slot), ("ballot", &ballot), ("votes", &votes), ("needed", &needed)])
            }
            Reason::Leads(leader) => self.say("leads", &[("node", &self.name(leader))]),
            Reason::NoLeader => self.word("no-leader"),
            Reason::Empty => self.word("empty"),
        };
        (text, Fill::Solid(Role::Raised))
    }

    /// Draws a server's circle, which is filled for a leader.
    fn draw_server(&self, sheet: &mut Sheet, node: &NodeView, place: Placement) {
        let hue = node.epoch.filter(|epoch| *epoch > 0).map_or(Role::Muted, Role::epoch);
        let fill = if is_leader(node) { Fill::Solid(hue) } else { Fill::Hollow(hue) };
        let disc = Disc { place, fill, name: &self.name(node.id), remarks: &[] };
        self.actors().draw_node(sheet, node, disc, || words::node_label(self.lang(), node, &self.0.names));
    }
}

/// The view also draws the servers of a Raft, whose leader's role has the same name under another key.
fn is_leader(node: &NodeView) -> bool {
    node.role.name() == LEADER.view.name()
}
