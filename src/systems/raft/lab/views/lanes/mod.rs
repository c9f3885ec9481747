//! Raft's two views over time. Both have a lane of roles for each server, and below them the clients' writes.
//!
//! Above these, the Lanes view shows the [`terms`], and the Members view the [`voters`]. They do not use the painter of the shared
//! lane chart, which would enlarge the page's first download.

mod servers;
mod terms;
mod voters;
mod writes;

use crate::Raft;
use crate::journal::changes::ChangeRecord;
use crate::journal::roles::Periods;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::lanes::TimeAxis;
use netsplit_drawing::lanes::faults::Lanes;
use netsplit_drawing::layout::NARROW;
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::sheet::Sheet;
use netsplit_sim::World;
use netsplit_toolkit::past::Past;
use netsplit_toolkit::{Axis, Tab, View, ViewInput, lanes, partitions};
use netsplit_words as words;

pub(crate) const LANES: View = View { id: "lanes", tab: Tab::Second, axis: Axis::Ahead, draw: draw_lanes };
pub(crate) const MEMBERS: View = View { id: "members", tab: Tab::Second, axis: Axis::Ahead, draw: draw_members };

const USUAL_SPAN_US: u64 = 3_000_000;
/// The hue of learners and of new voters.
const NEW: Role = Role::Epoch(2);
/// The least width of a band that lasts at the cursor, so that a new role can be read at once.
const LASTING_WIDTH: f64 = 68.0;

/// The subject of the top lane.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Subject {
    Terms,
    Voters,
}

/// The run at the cursor.
struct Frame<'a> {
    input: &'a ViewInput<'a>,
    subject: Subject,
    world: &'a World<Raft>,
    roles: &'a [Periods],
    /// The latest change of members, if the voters are the subject.
    change: Option<&'a ChangeRecord>,
    layout: Layout,
    axis: TimeAxis,
    now_us: u64,
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "raft.lanes.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

/// The picture's parts from top to bottom. The plot holds all but the headline.
struct Layout {
    headline: Area,
    plot: Area,
    top_lane: Area,
    partitions: Area,
    servers: Area,
    writes: Area,
    font: f64,
}

impl Layout {
    fn new(input: &ViewInput<'_>, subject: Subject) -> Layout {
        let stage = Area { left: 0.0, top: 0.0, width: input.options.width, height: input.options.height };
        let is_narrow = stage.width < NARROW;
        let (headline, rest) = stage.split_top((stage.height * 0.1).clamp(32.0, 48.0));
        let left = if is_narrow { 58.0 } else { 110.0 };
        let plot = Area { left, top: rest.top, width: (rest.width - left - 6.0).max(1.0), height: (rest.height - 22.0).max(1.0) };
        let writes_share = match subject {
            Subject::Voters => 0.32,
            Subject::Terms if input.run.cluster().clients > 0 => 0.3,
            Subject::Terms => 0.02,
        };
        let (upper, writes) = plot.split_top(plot.height * (1.0 - writes_share));
        let (top_lane, rest) = upper.split_top(upper.height * 0.14);
        let (partitions, servers) = rest.split_top((rest.height * 0.16).min(26.0));
        Layout { headline, plot, top_lane, partitions, servers, writes, font: if is_narrow { 12.0 } else { 17.0 } }
    }
}

/// A period in a lane.
struct Band {
    /// The end of a fault is marked as a repair.
    is_fault: bool,
    from_us: u64,
    /// `None` if it lasts at the cursor.
    to_us: Option<u64>,
    fill: Fill,
    /// The wordings, longest first.
    texts: Vec<String>,
}

fn draw_lanes(input: &ViewInput<'_>) -> Scene {
    let subject = if follows_change(input) { Subject::Voters } else { Subject::Terms };
    draw(input, LANES.id, subject)
}

/// A playground offers only the Lanes view, which turns to the voters while a change of members is under way or in sight.
fn follows_change(input: &ViewInput<'_>) -> bool {
    let Some(checked) = CheckedWorld::<Raft>::of(input.run) else { return false };
    let Some(change) = checked.checks().change(input.run.executed()) else { return false };
    let (from_us, _) = lanes::span(input, USUAL_SPAN_US);
    checked.world().plan().is_playground() && change.steps.last().is_some_and(|step| !step.is_committed || step.at_us >= from_us)
}

fn draw_members(input: &ViewInput<'_>) -> Scene {
    draw(input, MEMBERS.id, Subject::Voters)
}

fn draw(input: &ViewInput<'_>, view: &str, subject: Subject) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = Frame::of(input, subject) else { return sheet.finish(String::new()) };
    let layout = &frame.layout;
    // The page pans and zooms over the shape that has the view's name.
    sheet.describe(layout.plot, || view.to_owned(), || words::format(frame.lang(), &format!("view.{view}.name"), &[]));
    let has_rift = frame.draw_partitions(&mut sheet, input.past);
    frame.axis.draw(&mut sheet, frame.lang());
    frame.axis.draw_cursor(&mut sheet, input.now_us);

    frame.draw_pauses(&mut sheet);
    let headline = match subject {
        _ if frame.roles.is_empty() => frame.word("unrecorded"),
        Subject::Terms => frame.draw_terms(&mut sheet),
        Subject::Voters => frame.draw_voters(&mut sheet),
    };
    frame.draw_servers(&mut sheet, has_rift);
    frame.draw_writes(&mut sheet);
    // Two lines must fit.
    let size = layout.font.min(layout.headline.height / 2.5).floor();
    let label = Label::new(&headline, size, Role::Ink).bold().flowed(layout.headline.width - 12.0);
    sheet.write(&label, layout.headline.middle(), Anchor::Middle);
    sheet.finish(headline)
}

impl<'a> Frame<'a> {
    fn of(input: &'a ViewInput<'a>, subject: Subject) -> Option<Frame<'a>> {
        let checked = CheckedWorld::<Raft>::of(input.run)?;
        let executed = input.run.executed();
        let layout = Layout::new(input, subject);
        let (from_us, to_us) = lanes::span(input, USUAL_SPAN_US);
        Some(Frame {
            input,
            subject,
            world: checked.world(),
            roles: checked.checks().roles(executed),
            change: if subject == Subject::Voters { checked.checks().change(executed) } else { None },
            axis: TimeAxis::new(layout.plot, (from_us as f64, to_us as f64)),
            layout,
            now_us: input.now_us as u64,
        })
    }

    /// A text and then its shorter forms, if it has any.
    fn wordings(&self, key: &str, args: &[(&str, &str)]) -> Vec<String> {
        let mut wordings = Vec::new();
        for form in ["", ".short", ".shortest"] {
            if words::text(self.lang(), &[Self::WORDS, key, form].concat()).is_some() {
                wordings.push(self.say(&[key, form].concat(), args));
            }
        }
        wordings
    }

    fn share(&self, count: usize, all: usize) -> String {
        self.say("share", &[("n", &count.to_string()), ("all", &all.to_string())])
    }

    /// The part of a lane that a period covers, if it is visible.
    fn bar(&self, lane: Area, from_us: u64, to_us: Option<u64>) -> Option<Area> {
        let until_us = to_us.unwrap_or(self.now_us.max(from_us));
        self.axis.bar((from_us as f64, until_us as f64), lane.middle().y, lane.height)
    }

    /// Draws a band if it is visible. Its id is the lane's id and its start in milliseconds.
    fn draw_band(&self, sheet: &mut Sheet, lane: Area, lane_id: &str, lane_name: &str, band: &Band) {
        let Some(mut area) = self.bar(lane, band.from_us, band.to_us) else { return };
        match band.to_us {
            None => area.width = area.width.max(LASTING_WIDTH.min(lane.right() - area.left)),
            Some(to_us) if band.is_fault => sheet.mark_repair(to_us, area),
            Some(_) => area.width = (area.width - 2.0).max(1.0),
        }
        sheet.span(area, band.fill, &Vec::from_iter(band.texts.iter().map(String::as_str)));
        let text = || self.say("band", &[("lane", lane_name), ("from", &self.time(band.from_us)), ("text", &band.texts[0])]);
        sheet.describe(area, || format!("{lane_id}:{}", band.from_us / 1_000), text);
    }

    /// Writes a name left of a lane, if there is room.
    fn draw_name(&self, sheet: &mut Sheet, lane: Area, name: &str) {
        let margin = self.layout.font - 8.0;
        let label = Label::new(name, self.layout.font.min(lane.height * 0.75).floor(), Role::Ink).bold();
        sheet.label(&label.within(lane.left - margin - 4.0), &[(Point::new(margin, lane.middle().y), Anchor::Start)]);
    }

    /// Draws the rifts between the servers, and names each in the strip above them. Returns whether there is one.
    fn draw_partitions(&self, sheet: &mut Sheet, past: Past<'_>) -> bool {
        let nodes = self.input.run.cluster().nodes();
        let all = partitions::since(self.axis.span().0 as u64, past, nodes, self.lang(), self.input.names);
        let lanes = Lanes::even(self.layout.servers, self.roles.len());
        let y = self.layout.partitions.middle().y;
        let rifts = lanes.draw_on(sheet, self.actors(), &all, &self.axis);
        for rift in rifts.iter().rev() {
            let places = [(Point::new(rift.area.left, y), Anchor::Start), (Point::new(rift.area.right(), y), Anchor::End)];
            sheet.label(&Label::new(&rift.text, self.layout.font.min(14.0), Role::Ink).bold(), &places);
        }
        !rifts.is_empty()
    }
}
