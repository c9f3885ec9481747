//! A few calls, one by one: their phases at the clients, the messages, the work at the last tier and the account.

use super::calls::{Episode, Job, JobResult, Origin};
use super::stage::Stage;
use super::{account, arrows, clients, figures};
use crate::base::{NodeId, sorted};
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::lanes::TimeAxis;
use crate::drawing::room::beside;
use crate::drawing::scene::{Anchor, Role, Scene, Shape};
use crate::systems::past::Fate;

/// The heights of the parts, relative to each other.
const CALL_ROW: f64 = 1.0;
const BARE_ROW: f64 = 0.6;
const MINOR_ROW: f64 = 0.36;
const HOPS: f64 = 1.7;
const HOP_IN_CHAIN: f64 = 1.3;
const RELAY: f64 = 0.2;
const WORKER: f64 = 0.45;
const ACCOUNT: f64 = 2.3;
const QUEUE: f64 = 0.8;

/// The least width of the lanes' names on a narrow stage, pixels.
const NAMES_MIN: f64 = 54.0;
/// The greatest compression of an idle stretch: a backoff of minutes may lie between attempts of milliseconds.
const COMPRESSION_MAX: f64 = 1_000.0;

/// The positions of everything in the diagram.
pub(super) struct Layout {
    pub(super) axis: TimeAxis,
    /// By node: the strip at which its arrows begin and end.
    pub(super) nodes: Vec<Area>,
    /// By call: its row, and the strip of its phases in that row.
    pub(super) calls: Vec<(Area, Area)>,
    /// By tier: the room above it, which the arrows cross.
    pub(super) hops: Vec<Area>,
    pub(super) account: Option<Area>,
    /// In a chain of tiers, the call whose attempts are counted, if any call reaches the last tier more than once.
    pub(super) focus: Option<usize>,
    /// False on a short stage with many rows that all have the same request.
    pub(super) has_titles: bool,
}

impl Layout {
    fn new(stage: &Stage<'_>, episode: &Episode) -> Layout {
        let (cluster, tiers) = (stage.input.names.cluster, usize::from(stage.tiers()));
        let rows = rows(episode, cluster.servers, cluster.clients);
        let has_account = episode.account.is_some() || (episode.calls.is_empty() && tiers == 1);
        let hop = if tiers == 1 { HOPS } else { HOP_IN_CHAIN };
        let focus =
            episode.busiest_call(stage.tiers()).filter(|call| tiers > 1 && episode.attempts(stage.worker(), Some(*call)) > 1);
        let are_alike = episode.calls.windows(2).all(|pair| stage.request(&pair[0].request) == stage.request(&pair[1].request));
        let has_titles = !(stage.input.options.is_short() && rows.len() > 2 && are_alike);
        let call_row = if has_titles { CALL_ROW } else { BARE_ROW };
        let is_minor = |calls: &[usize]| focus.is_some_and(|focus| !calls.contains(&focus));
        let row_weight = |(_, calls): &(NodeId, Vec<usize>)| if is_minor(calls) { MINOR_ROW } else { call_row };
        let mut weights: Vec<f64> = rows.iter().map(row_weight).collect();
        weights.extend((1..=tiers).flat_map(|tier| [hop, if tier == tiers { WORKER } else { RELAY }]));
        weights.push(if has_account { ACCOUNT } else { QUEUE });
        let lanes = stage.columns.lanes(&weights);
        let (call_rows, below) = lanes.split_at(rows.len());
        let mut nodes: Vec<Area> = below.iter().skip(1).step_by(2).map(|lane| strip_in(*lane, lane.height.min(40.0))).collect();
        let mut calls = vec![(stage.columns.plot, stage.columns.plot); episode.calls.len()];
        for ((client, members), row) in rows.iter().zip(call_rows) {
            let height = if is_minor(members) || !has_titles {
                row.height * 0.8
            } else {
                (row.height * 0.54).clamp(14.0_f64.min(row.height), 48.0)
            };
            let strip = row.split_top(row.height - height).1;
            members.iter().for_each(|call| calls[*call] = (*row, strip));
            match nodes.get_mut(client.index()) {
                Some(lane) => *lane = lane.union(strip),
                None => nodes.push(strip),
            }
        }
        Layout {
            axis: axis(stage, episode),
            nodes,
            calls,
            hops: below.iter().step_by(2).take(tiers).copied().collect(),
            account: below.last().copied().filter(|_| has_account),
            focus,
            has_titles,
        }
    }

    /// An attempt's hue. In a chain of tiers, only the counted call has hues.
    pub(super) fn hue(&self, origin: Origin) -> Role {
        if self.is_counted(origin.call) { origin.hue() } else { Role::Muted }
    }

    pub(super) fn is_counted(&self, call: usize) -> bool {
        self.focus.is_none_or(|focus| focus == call)
    }
}

fn strip_in(lane: Area, height: f64) -> Area {
    Area { top: lane.middle().y - height / 2.0, height, ..lane }
}

/// The rows from top to bottom, each with its client and calls. Calls that overlap get different rows.
fn rows(episode: &Episode, servers: u16, clients: u16) -> Vec<(NodeId, Vec<usize>)> {
    let mut rows: Vec<(NodeId, Vec<usize>)> = (servers..servers + clients).map(|client| (NodeId(client), Vec::new())).collect();
    for (index, call) in episode.calls.iter().enumerate() {
        let has_ended = |other: &usize| episode.calls[*other].end.as_ref().is_some_and(|(end_us, _)| *end_us < call.from_us);
        match rows.iter_mut().find(|(client, calls)| *client == call.client && calls.last().is_none_or(has_ended)) {
            Some((_, calls)) => calls.push(index),
            None => rows.insert(rows.partition_point(|(client, _)| *client <= call.client), (call.client, vec![index])),
        }
    }
    rows
}

fn axis(stage: &Stage<'_>, episode: &Episode) -> TimeAxis {
    let flights = episode.arrows.iter().map(|arrow| arrow.flight);
    let stays = episode.jobs.iter().chain(&episode.waits);
    let is_busy = stage.open_calls() > 0
        || flights.clone().any(|flight| flight.fate == Fate::InFlight)
        || stays.clone().any(|job| job.to_us.is_none());
    let now_us = stage.circumstances.now_us;
    let mut times: Vec<u64> = flights.flat_map(|flight| [flight.sent_us, flight.end_us.min(now_us)]).collect();
    times.extend(stays.flat_map(|job| [job.from_us, job.to_us.unwrap_or(now_us)]));
    times.extend(episode.calls.iter().flat_map(|call| call.phases.iter().map(|phase| phase.from_us)));
    times.extend(episode.calls.iter().map(|call| call.end.as_ref().map_or(now_us, |(end_us, _)| *end_us)));
    let faults = stage.circumstances.outages.iter().flat_map(|outage| [Some(outage.from_us), outage.to_us]);
    times.extend(faults.flatten());
    let axis = stage.axis(episode.from_us, times.iter().copied().max().filter(|_| !is_busy));
    times.push(now_us.min(axis.span().1 as u64));
    // A requested span stays linear, unless a message's trip would vanish in it.
    let is_linear = |(from_us, to_us): (f64, f64)| to_us - from_us < 100.0 * stage.circumstances.least_us as f64;
    if stage.input.options.span.is_some_and(is_linear) { axis } else { axis.compressed_by(times, COMPRESSION_MAX) }
}

/// Draws the diagram. Ids: `node:0`, `call:1:1`, `figure`, and those of messages.
pub(super) fn draw(mut stage: Stage<'_>, episode: &Episode) -> Scene {
    let names = stage.input.nodes.iter().map(|node| Label::new(stage.name(node.id), 12.0, Role::Ink).bold().width());
    stage.columns = stage.columns.with_names(names.fold(NAMES_MIN, f64::max));
    let layout = Layout::new(&stage, episode);
    stage.draw_axis(&layout.axis);
    draw_names(&mut stage, &layout);
    let stems = arrows::draw_stems(&mut stage, &layout, episode);
    let figure = figures::of_episode(&mut stage, &layout, episode);
    layout.nodes.iter().for_each(|strip| stage.sheet.lane_line(*strip));
    (0..episode.calls.len()).for_each(|call| clients::draw_phases(&mut stage, &layout, episode, call));
    (0..).map(NodeId).zip(&layout.nodes).for_each(|(node, strip)| stage.draw_faults(&layout.axis, node, *strip));
    draw_work(&mut stage, &layout, episode);
    draw_queue(&mut stage, &layout, episode);
    let arrows = arrows::draw(&mut stage, &layout, episode);
    (0..episode.calls.len()).rev().for_each(|call| clients::draw_title(&mut stage, &layout, episode, call));
    stage.draw_violations(&layout.axis, |node| layout.nodes.get(node.index()).map_or(0.0, |strip| strip.bottom() + 11.0));
    arrows.iter().for_each(|arrow| arrow.reserve(&mut stage));
    stems.into_iter().for_each(|stem| stage.sheet.reserve(stem));
    account::draw(&mut stage, &layout, episode);
    draw_remarks(&mut stage, &layout, episode);
    arrows::label(&mut stage, &layout, episode, &arrows);
    stage.finish(&figure)
}

/// Names each node beside its strip, in the room up to halfway to its neighbors.
fn draw_names(stage: &mut Stage<'_>, layout: &Layout) {
    for (node, strip) in (0..).map(NodeId).zip(&layout.nodes) {
        let distances = layout.nodes.iter().map(|other| (other.middle().y - strip.middle().y).abs());
        let most = (2.0 * strip.middle().y).min(if stage.input.options.is_short() { 36.0 } else { 56.0 });
        stage.name_lane(node, strip_in(*strip, distances.filter(|distance| *distance > 0.0).fold(most, f64::min)));
    }
}

fn job_bar(stage: &Stage<'_>, layout: &Layout, job: &Job) -> Option<Area> {
    let (strip, to_us) = (layout.nodes.get(stage.worker().index())?, job.to_us.unwrap_or(stage.circumstances.now_us));
    layout.axis.bar((job.from_us as f64, to_us as f64), strip.middle().y, strip.height)
}

/// Draws the length of the last tier's queue as steps below its work, if several requests ever wait.
fn draw_queue(stage: &mut Stage<'_>, layout: &Layout, episode: &Episode) {
    let (now_us, plot) = (stage.circumstances.now_us, stage.columns.plot);
    let waits = episode.waits.iter().filter(|job| job.to_us != Some(job.from_us));
    let mut changes = Vec::from_iter(waits.flat_map(|job| [(job.from_us, 1), (job.to_us.unwrap_or(now_us), -1)]));
    sorted::sort_by_key(&mut changes, |change| *change);
    let (mut steps, mut length) = (Vec::new(), 0_i32);
    for (at_us, change) in changes {
        let x = layout.axis.x(at_us as f64).max(plot.left).min(plot.right());
        steps.extend([length, length + change].map(|n| (x, n.max(0) as usize)));
        length += change;
    }
    let Some(most) = steps.iter().map(|(_, n)| *n).max().filter(|most| *most > 1) else { return };
    let Some(top) = episode.waits.iter().find_map(|job| job_bar(stage, layout, job)).map(|bar| bar.bottom() + 3.0) else {
        return;
    };
    let floor = layout.account.map_or(plot.bottom(), |_| top + 16.0);
    let unit = ((floor - top) / most as f64).min(8.0);
    let steps = Vec::from_iter(steps.into_iter().map(|(x, n)| Point::new(x, floor - n as f64 * unit)));
    let (start, end) = (steps[0], steps[steps.len() - 1]);
    stage.sheet.push(Shape::polygon(steps).filled(Role::Line).faded(0.45));
    let label = Label::new(stage.counted("queued", most), stage.size(13.0), Role::Ink);
    stage.label_in_plot(&label, &[start, end].map(|at| (at.by(-5.0, -8.0), Anchor::End)));
}

/// Draws the last tier's work as boxes.
fn draw_work(stage: &mut Stage<'_>, layout: &Layout, episode: &Episode) {
    for job in &episode.jobs {
        let Some(bar) = job_bar(stage, layout, job) else { continue };
        let (hue, text) = (layout.hue(job.origin), job_text(stage, job));
        let style = if job.result == JobResult::Failed { Fill::Tinted(hue) } else { Fill::Solid(hue) };
        let bar = Area { width: bar.width.max(4.0), ..bar };
        // The name of a pause may stand there already.
        let inside = stage.sheet.is_free(bar.inset(4.0)).then_some(text.as_str());
        if !stage.sheet.span(bar, style, inside.as_slice()) && matches!(job.result, JobResult::Charged(_)) {
            let places = beside(bar.middle(), bar.width / 2.0 + 4.0, 0.0);
            stage.sheet.label(&Label::new(text, stage.size(16.0), hue).bold(), &places[..2]);
        }
    }
}

fn job_text(stage: &Stage<'_>, job: &Job) -> String {
    match job.result {
        JobResult::Charged(amount) => format!("+{amount}"),
        JobResult::Read => stage.word("job.read"),
        JobResult::Failed => stage.word("job.failed"),
        JobResult::None if job.to_us.is_none() => stage.word("job.working"),
        JobResult::None => String::new(),
    }
}

/// Writes each node's remarks below its lane, each text once. A repeated charge says why it was not recognized.
fn draw_remarks(stage: &mut Stage<'_>, layout: &Layout, episode: &Episode) {
    let why = if episode.lacks_ids { "remark.no-id" } else { "remark.looks-new" };
    let repeats = episode.repeated_charges().map(|charge| (stage.worker(), charge.at_us, why));
    let remarks: Vec<_> = repeats.chain(episode.remarks.iter().map(|remark| (remark.node, remark.at_us, remark.key))).collect();
    let mut written = Vec::new();
    for (node, at_us, key) in remarks {
        let Some(strip) = layout.nodes.get(node.index()).filter(|_| !written.contains(&(node, key))) else { continue };
        let at = Point::new(layout.axis.x(at_us as f64), strip.bottom() + 11.0);
        let places = [0.0, 18.0].map(|down| [(at.by(-8.0, down), Anchor::End), (at.by(8.0, down), Anchor::Start)]);
        let label = Label::new(stage.word(key), stage.size(14.0), Role::Muted);
        if stage.label_in_lanes(&label, places.as_flattened()) {
            written.push((node, key));
        }
    }
}
