//! The phases of one sequence number, or of a view change. Each replica has a lane and each phase a column, in which an arrow stays
//! for every message that has arrived.

mod progress;

use self::progress::{Outcome, Phase};
use super::story::Story;
use super::view_change::entry_text;
use super::{clients, heading, nodes, summary};
use crate::base::NodeId;
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::{Label, fitting};
use crate::drawing::layout::{Naming, Placement};
use crate::drawing::marks::Head;
use crate::drawing::scene::{Anchor, Role, Scene, Shape};
use crate::drawing::sheet::{Sheet, rounded};
use crate::systems::past::Past;
use crate::systems::pbft::core::message::Message;
use crate::systems::pbft::views::frame::{Frame, hue_of};
use crate::systems::{Axis, View, ViewInput};

/// The view.
pub(crate) const VIEW: View = View { id: "phases", axis: Axis::None, draw: |input| draw_past(input, Past::default()) };

/// The greatest number of replicas whose arrows have heads, and whose messages in flight are drawn.
const FEW: u16 = 7;
/// Below this width, roles stand under the replicas and boxes have their least widths.
const NARROW: f64 = 500.0;

/// The areas of the picture.
struct Grid {
    top: Area,
    heads: Area,
    lanes: Area,
    foot: Area,
    /// The height of a lane, and the width of the replicas' names at its start.
    lane: f64,
    names: f64,
    /// For each phase, the x of its arrows' start, of their end, and of its outcomes' right edge.
    columns: [[f64; 3]; 3],
    font: f64,
}

impl Grid {
    fn new(frame: &Frame<'_>, is_change: bool) -> Grid {
        let stage = Area { left: 0.0, top: 0.0, width: frame.options.width, height: frame.options.height }.inset(4.0);
        let (is_narrow, font) = (stage.width < NARROW, (stage.width / 64.0).min(stage.height / 24.0).floor().clamp(12.0, 16.0));
        let (top, rest) = stage.split_top(42.0);
        let (heads, rest) = rest.split_top(font * 2.9);
        let (lanes, foot) = rest.split_top((rest.height - if is_narrow { 30.0 } else { font * 1.8 }).max(1.0));
        let names = if is_narrow { 48.0 } else { font * 8.0 };
        let least = if is_change { [72.0, 56.0, 84.0] } else { [28.0, 56.0, 84.0] };
        let widths = least.map(|width| if is_narrow { width } else { width * font / 10.0 });
        let (arrows, mut x) = (((stage.width - names - widths.iter().sum::<f64>()) / 3.0).max(1.0), stage.left + names);
        let columns = widths.map(|width| {
            x += arrows + width;
            [x - width - arrows, x - width, x]
        });
        Grid { top, heads, lanes, foot, lane: lanes.height / f64::from(frame.config.group.replicas), names, columns, font }
    }

    fn y(&self, node: NodeId) -> f64 {
        self.lanes.top + self.lane * (f64::from(node.0) + 0.5)
    }

    /// The ends of an arrow. Those that share a receiver end a little apart.
    fn arrow(&self, phase: usize, from: NodeId, to: NodeId) -> (Point, Point) {
        let ([left, right, _], (from, to)) = (self.columns[phase], (self.y(from), self.y(to)));
        (Point::new(left + 2.0, from), Point::new(right - 2.0, to + (from - to) / self.lanes.height * self.lane * 0.45))
    }
}

pub(crate) fn draw_past(input: &ViewInput<'_>, past: Past<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = Frame::new(input) else { return sheet.finish(String::new()) };
    let story = Story::new(&frame);
    let change = story.change.as_ref().filter(|_| story.dispute.is_none());
    let phases =
        change.map_or_else(|| progress::of_number(&frame, &story), |change| progress::of_change(&frame, &story, change, past));
    let grid = Grid::new(&frame, change.is_some());

    draw_top(&mut sheet, &frame, &story, grid.top);
    draw_lanes(&mut sheet, &frame, &story, &grid);
    phases.iter().enumerate().for_each(|(n, phase)| draw_phase(&mut sheet, &frame, &story, &grid, n, phase));
    draw_flights(&mut sheet, &frame, &story, &grid, change.map(|change| change.view));
    draw_foot(&mut sheet, &frame, &story, grid.foot, grid.font);

    sheet.finish(if input.options.naming == Naming::Full { summary(&frame, &story) } else { String::new() })
}

/// Draws the clients side by side, after the sequence number if there is room.
fn draw_top(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, area: Area) {
    let count = frame.nodes.len() - usize::from(frame.config.group.replicas);
    let width = (area.width / count.max(1) as f64).min(if area.width < NARROW { NARROW } else { 290.0 });
    let (rest, tiles) = area.split_left(area.width - width * count as f64);
    let tile = |n: usize| Area { left: tiles.left + width * n as f64, width, ..tiles }.inset(2.0);
    clients::draw(sheet, frame, story, Area { height: 0.0, ..area }, &Vec::from_iter((0..count).map(tile)));
    let label = Label::first_within([Label::new(heading(frame, story), 14.0, Role::Muted)], rest.width - 8.0);
    sheet.write(&label, Point::new(rest.left + 4.0, rest.middle().y), Anchor::Start);
}

/// Draws each replica with its lane, and with its role or its fault.
fn draw_lanes(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, grid: &Grid) {
    let (is_narrow, left) = (grid.lanes.width < NARROW, grid.lanes.left);
    let radius =
        (grid.lane * if is_narrow && grid.lane >= 40.0 { 0.3 } else { 0.44 }).min(if is_narrow { 15.0 } else { grid.font * 1.4 });
    for standing in &story.standings {
        let (node, y) = (standing.node, grid.y(standing.node));
        let center = Point::new(left + if is_narrow { grid.names / 2.0 } else { radius + 8.0 }, y);
        if let Some(side) = story.sides.iter().position(|side| side.contains(&node)) {
            sheet.tint_side(Area { top: y - grid.lane / 2.0, height: grid.lane, width: grid.names, left }.inset(1.0), side);
        }
        let line = Shape::line(Point::new(left + grid.names, y), Point::new(grid.lanes.right(), y));
        sheet.push(line.outlined(Role::Line, 1.0).faded(0.35));
        nodes::draw_disc(sheet, frame, standing, Placement { center, radius }, false);
        let is_faulty = frame.is_down(node) || frame.world.is_traitor(node);
        if is_faulty || standing.replica.is_some_and(|replica| replica.is_primary()) {
            let word = if is_faulty { nodes::state(frame, standing) } else { nodes::role(frame, standing) };
            let (beside, below) = (center.by(radius + 5.0, 0.0), center.by(0.0, radius + 8.0));
            let place = if is_narrow { (below, Anchor::Middle) } else { (beside, Anchor::Start) };
            if !is_narrow || grid.lane >= 40.0 {
                sheet.label(&Label::new(word, grid.font - 2.0, Role::Ink), &[place]);
            }
        }
    }
}

/// Draws a phase, with the id `phase:N`. An outcome has the id `outcome:N:REPLICA`.
fn draw_phase(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, grid: &Grid, n: usize, phase: &Phase) {
    let [left, _, right] = grid.columns[n];
    let left = if n == 0 && grid.lanes.width < NARROW { grid.lanes.left } else { left };
    let head = Area { left, width: right - left, ..grid.heads };
    let title = Label::new(&phase.title, grid.font, Role::Ink).bold();
    let labels = [title.clone().line(&phase.note, grid.font - 2.0, Role::Muted), title];
    sheet.write(&Label::first_within(labels, head.width + if n == 1 { 20.0 } else { -2.0 }), head.middle(), Anchor::Middle);
    let text = || frame.say("phase.arrived", &[("phase", &phase.title), ("n", &phase.arrows.len().to_string())]);
    sheet.describe(head, || format!("phase:{n}"), text);
    for &(from, to, role) in &phase.arrows {
        let (from, to) = grid.arrow(n, from, to);
        if frame.config.group.replicas <= FEW {
            sheet.arrow(from, to, role, if grid.lane > 60.0 { 1.8 } else { 1.1 }, Head::Filled);
        } else {
            sheet.push(Shape::line(from, to).outlined(role, 1.0).faded(0.3));
        }
    }
    for outcome in &phase.results {
        let ([_, left, right], half) = (grid.columns[n], (grid.lane * 0.44).min(grid.font * 1.7));
        let area = Area { left, top: grid.y(outcome.node) - half, width: right - left, height: 2.0 * half };
        draw_outcome(sheet, outcome, area, grid.font);
        if n == 2 && story.standings[outcome.node.index()].is_disputed(frame) {
            sheet.push(rounded(area.inset(-2.0), 8.0).outlined(Role::Violated, 2.5));
        }
        let text =
            || format!("{}, {}: {} {}", frame.name(outcome.node), phase.title, outcome.value, outcome.word).trim_end().to_owned();
        sheet.describe(area, || format!("outcome:{n}:{}", outcome.node.0), text);
    }
}

/// Draws a box with an outcome's value and its word, or else with the more telling of the two.
fn draw_outcome(sheet: &mut Sheet, Outcome { fill, value, word, .. }: &Outcome, area: Area, font: f64) {
    sheet.panel(area, *fill);
    sheet.reserve(area);
    let (ink, width) = (fill.ink(), area.width - (area.width / 10.0 - 5.0).max(2.0));
    let bold = |text: &str, size: f64| Label::new(text, size, ink).bold().flowed(width);
    let both = [font * 1.3, 12.0].map(|size| bold(value, size).line(word, font - 2.0, ink));
    let is_final = matches!(fill, Fill::Solid(_)) && value.contains(' ');
    let single = if value.is_empty() || is_final { word } else { value };
    let labels = both.into_iter().filter(|_| !value.is_empty()).chain([
        bold(single, font),
        bold(single, 12.0),
        Label::new(single, 12.0, ink).flowed(width),
    ]);
    if let Some(label) = fitting(labels, width, area.height + 1.0) {
        sheet.write(&label, area.middle(), Anchor::Middle);
    }
}

/// Draws the messages that are under way in the three phases. `next_view` is the view that a change leads to.
fn draw_flights(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, grid: &Grid, next_view: Option<u64>) {
    if frame.config.group.replicas > FEW {
        return;
    }
    for message in frame.run.messages() {
        let Some(payload) = frame.world.kernel().find(message.id).and_then(|slot| frame.world.payload(slot)) else { continue };
        let statement = payload.statement();
        let request = statement.filter(|it| next_view.is_none() && it.number == story.number).map(|it| it.digest);
        let leads_there = next_view.is_some() && statement.map(|it| it.view) == next_view;
        let phase = match payload {
            Message::PrePrepare(_) if request.is_some() => 0,
            Message::Prepare(_) if request.is_some() => 1,
            Message::Commit(_) if request.is_some() => 2,
            Message::ViewChange(report) if leads_there && message.to == frame.config.primary(report.view()) => 1,
            Message::NewView(_) if leads_there => 2,
            _ => continue,
        };
        let ((from, to), hue) = (grid.arrow(phase, message.from, message.to), request.map_or(Role::Muted, hue_of));
        let at = from.towards(to, frame.actors.way(&message));
        sheet.push(Shape::line(from, at).outlined(hue, 1.2).faded(0.6));
        frame.actors.draw_message(sheet, &message, at, grid.font / 3.0, hue);
    }
}

/// Writes the reason for a dispute, the state of a view change, or else the size of a quorum.
fn draw_foot(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, area: Area, font: f64) {
    let (text, role) = match (&story.dispute, &story.change) {
        (Some(dispute), _) => (dispute.reason(frame), Role::Violated),
        (_, Some(change)) => {
            let proposals = change.proposals();
            let shown = proposals.iter().find(|it| it.number == story.number).or(proposals.last());
            let entry = shown.map(|it| entry_text(frame, "change.entry", it));
            (Vec::from_iter([change.result(frame)].into_iter().chain(entry)).join(" "), Role::Ink)
        }
        _ => {
            let (quorum, all) = (frame.config.quorum().to_string(), frame.config.group.replicas.to_string());
            (frame.say("phase.quorum", &[("n", &quorum), ("all", &all)]), Role::Ink)
        }
    };
    let label = Label::new(text + ".", font, role).bold().flowed(area.width - 8.0);
    if let Some(label) = fitting([label], area.width, area.height + 1.0) {
        sheet.write(&label, area.middle(), Anchor::Middle);
    }
}
