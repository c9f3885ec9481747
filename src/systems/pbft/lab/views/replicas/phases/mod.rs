//! The phases of one sequence number, or of a view change. Each replica has a lane and each phase a column, in which an arrow stays
//! for every message that has arrived.

mod dilemma;
mod progress;
mod quorums;

use self::progress::{Outcome, Phase, Step};
use super::story::Story;
use super::view_change::{Change, entry_text};
use super::{clients, heading, nodes, summary};
use crate::core::message::Message;
use crate::views::frame::{Frame, hue_of};
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::layout::{Naming, Placement};
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_drawing::tally::{STRIP, Tally};
use netsplit_toolkit::past::Past;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};

/// The view.
pub(crate) const VIEW: View = View { id: "phases", tab: Tab::First, axis: Axis::None, draw: draw_view };

/// The greatest number of replicas whose arrows have heads, and whose messages in flight are drawn.
const FEW: u16 = 7;
/// Below this width, roles stand under the replicas and boxes have their least widths.
const NARROW: f64 = 500.0;
/// The least width of a phase's arrows. The boxes shrink to leave it.
const ARROW_MIN: f64 = 6.0;
/// The least width of a stage with five phases.
const FIVE_PHASES: f64 = 760.0;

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
    columns: Vec<[f64; 3]>,
    /// The room for a tally: beside the lanes or, on a narrow stage, below them.
    tally: Area,
    font: f64,
}

impl Grid {
    fn new(frame: &Frame<'_>, phases: &[Phase], tally: Option<&Tally>) -> Grid {
        let stage = Area { left: 0.0, top: 0.0, width: frame.options.width, height: frame.options.height }.inset(4.0);
        let (is_narrow, font) = (stage.width < NARROW, (stage.width / 64.0).min(stage.height / 24.0).floor().clamp(12.0, 16.0));
        let (top, rest) = stage.split_top(42.0);
        let (heads, rest) = rest.split_top(font * 2.9);
        let (lanes, foot) = rest.split_top((rest.height - if is_narrow { 30.0 } else { font * 1.8 }).max(1.0));
        let (lanes, tally) = match tally {
            None => lanes.split_left(lanes.width),
            Some(_) if is_narrow => lanes.split_top((lanes.height - STRIP).max(1.0)),
            Some(_) => {
                let (lanes, beside) = lanes.split_left(lanes.width * 0.68);
                (lanes, beside.split_left(20.0).1)
            }
        };
        let names = if lanes.width < NARROW { 48.0 } else { font * 8.0 };
        let scale = if is_narrow { 1.0 } else { font / if phases.len() > 3 { 12.0 } else { 10.0 } };
        let least = phases.iter().map(|phase| phase.width).sum::<f64>();
        let room = (lanes.width - names - ARROW_MIN * phases.len() as f64).max(1.0);
        let scale = f64::min(scale, room / least);
        let boxes = least * scale;
        let arrows = ((lanes.width - names - boxes) / phases.len() as f64).max(1.0);
        let mut columns = Vec::new();
        let mut left = stage.left + names;
        for phase in phases {
            let right = left + arrows + phase.width * scale;
            columns.push([left, left + arrows, right]);
            left = right;
        }
        Grid { top, heads, lanes, foot, lane: lanes.height / f64::from(frame.config.group.replicas), names, columns, tally, font }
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

fn draw_view(input: &ViewInput<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = Frame::new(input) else { return sheet.finish(String::new()) };
    let story = Story::new(&frame);
    let change = story.change.as_ref().filter(|_| story.dispute.is_none());
    let tally = if frame.config.group.replicas <= FEW { dilemma::tally(&frame, &story) } else { None };
    let mut phases = match change {
        Some(change) => phases_of_change(&frame, &story, change, input.past),
        None => Vec::from(progress::of_number(&frame, &story)),
    };
    if tally.is_some() {
        phases.retain(|phase| phase.step != Step::Commit || !phase.arrows.is_empty());
    }
    let grid = Grid::new(&frame, &phases, tally.as_ref());

    draw_top(&mut sheet, &frame, &story, grid.top);
    draw_lanes(&mut sheet, &frame, &story, &grid);
    quorums::draw_sizes(&mut sheet, &frame, grid.lanes.split_left(grid.names).1);
    phases.iter().enumerate().for_each(|(n, phase)| draw_phase(&mut sheet, &frame, &story, &grid, n, phase));
    draw_flights(&mut sheet, &frame, &story, &grid, &phases, change.map(|change| change.view));
    if input.options.shows("size:quorum") {
        draw_foot(&mut sheet, &frame, &story, grid.foot, grid.font, tally.as_ref());
    }
    if let Some(tally) = tally {
        Tally { remark: String::new(), ..tally }.draw(&mut sheet, grid.tally);
    }

    sheet.finish(if input.options.naming == Naming::Full { summary(&frame, &story) } else { String::new() })
}

/// A view change and, once the new view has a proposal, the votes on it. A small stage then keeps only three of these phases.
fn phases_of_change<'a>(frame: &Frame<'a>, story: &Story<'a>, change: &Change<'a>, past: Past<'_>) -> Vec<Phase> {
    let [before, reports, start] = progress::of_change(frame, story, change, past);
    let [_, prepares, commits] = progress::of_number(frame, story);
    if start.results.is_empty() {
        return vec![before, reports, start];
    }
    if frame.options.width < FIVE_PHASES {
        return vec![start, prepares, commits];
    }
    vec![before, reports, start, prepares, commits]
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
    let label = Label::first_within(labels, head.width + if n == 1 && grid.columns.len() == 3 { 20.0 } else { -2.0 });
    let text = || frame.say("phase.arrived", &[("phase", &phase.title), ("n", &phase.arrows.len().to_string())]);
    let id = format!("phase:{n}");
    if frame.options.shows(&id) {
        sheet.write(&label, head.middle(), Anchor::Middle);
        sheet.describe(head, || id, text);
    }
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
        if phase.step == Step::Commit && story.standings[outcome.node.index()].is_disputed(frame) {
            sheet.push(rounded(area.inset(-2.0), 8.0).outlined(Role::Violated, 2.5));
        }
        let text =
            || format!("{}, {}: {} {}", frame.name(outcome.node), phase.title, outcome.value, outcome.word).trim_end().to_owned();
        sheet.describe(area, || format!("outcome:{n}:{}", outcome.node.0), text);
    }
}

/// Draws a box with an outcome's value and its word, or else with the more telling of the two.
fn draw_outcome(sheet: &mut Sheet, Outcome { fill, value, word, is_decided, .. }: &Outcome, area: Area, font: f64) {
    sheet.panel(area, *fill);
    sheet.reserve(area);
    let (ink, width) = (fill.ink(), area.width - (area.width / 10.0 - 5.0).max(2.0));
    let bold = |text: &str, size: f64| Label::new(text, size, ink).bold().flowed(width);
    let both = [font * 1.3, 12.0].map(|size| bold(value, size).line(word, font - 2.0, ink));
    let single = if value.is_empty() || *is_decided { word } else { value };
    let labels = both.into_iter().filter(|_| !value.is_empty()).chain([
        bold(single, font),
        bold(single, 12.0),
        Label::new(single, 12.0, ink).flowed(width),
    ]);
    if let Some(label) = fitting(labels, width, area.height + 1.0) {
        sheet.write(&label, area.middle(), Anchor::Middle);
    }
}

/// Draws the messages that are under way in the phases. `next_view` is the view that a change leads to.
fn draw_flights(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, grid: &Grid, phases: &[Phase], next_view: Option<u64>) {
    if frame.config.group.replicas > FEW {
        return;
    }
    for message in frame.run.messages() {
        let Some(payload) = frame.world.kernel().find(message.id).and_then(|slot| frame.world.payload(slot)) else { continue };
        let statement = payload.statement();
        let request =
            statement.filter(|it| next_view.unwrap_or(it.view) == it.view && it.number == story.number).map(|it| it.digest);
        let leads_there = next_view.is_some() && statement.map(|it| it.view) == next_view;
        let step = match payload {
            Message::PrePrepare(_) if request.is_some() => Step::PrePrepare,
            Message::Prepare(_) if request.is_some() => Step::Prepare,
            Message::Commit(_) if request.is_some() => Step::Commit,
            Message::ViewChange(report) if leads_there && message.to == frame.config.primary(report.view()) => Step::ViewChange,
            Message::NewView(_) if leads_there => Step::NewView,
            _ => continue,
        };
        let Some(phase) = phases.iter().position(|phase| phase.step == step) else { continue };
        let ((from, to), hue) = (grid.arrow(phase, message.from, message.to), request.map_or(Role::Muted, hue_of));
        let at = from.towards(to, frame.actors.way(&message));
        sheet.push(Shape::line(from, at).outlined(hue, 1.2).faded(0.6));
        frame.actors.draw_message(sheet, &message, at, grid.font / 3.0, hue);
    }
}

/// Writes the reason for a dispute, the state of a view change, or else the size of a quorum.
fn draw_foot(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, area: Area, font: f64, tally: Option<&Tally>) {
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
            let size = frame.say("phase.quorum", &[("n", &quorum), ("all", &all)]);
            let remark = match tally {
                Some(tally) => Some(tally.remark.clone()),
                None if frame.config.group.replicas <= FEW => quorums::overlap(frame, story),
                None => None,
            };
            (if let Some(remark) = remark { format!("{size}. {remark}") } else { size }, Role::Ink)
        }
    };
    let label = Label::new(text + ".", font, role).bold().flowed(area.width - 8.0);
    if let Some(label) = fitting([label], area.width, area.height + 1.0) {
        sheet.write(&label, area.middle(), Anchor::Middle);
    }
}
