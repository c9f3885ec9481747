//! A few calls, one by one: their phases at the clients, the messages, the work at the last tier and the account.

use super::calls::{Episode, Job, JobResult, Origin, Remark};
use super::stage::Stage;
use super::{account, arrows, clients, figures, request_ids, rifts};
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::lanes::TimeAxis;
use netsplit_drawing::room::beside;
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape};
use netsplit_toolkit::past::Fate;

/// The heights of the parts, relative to each other.
const CALL_ROW: f64 = 1.0;
const BARE_ROW: f64 = 0.6;
const MINOR_ROW: f64 = 0.36;
const SINGLE_HOP: f64 = 1.7;
const HOP_IN_CHAIN: f64 = 1.3;
const RELAY: f64 = 0.2;
const WORKER: f64 = 0.45;
const ACCOUNT: f64 = 2.3;
const QUEUE: f64 = 0.8;

/// The greatest height of a tier's strip, pixels.
const TIER_STRIP_MAX: f64 = 40.0;
/// The distance of a remark or a violation from the strip above it, pixels.
const BELOW_STRIP: f64 = 11.0;
/// The least width of the lanes' names on a narrow stage, pixels.
const NAMES_MIN: f64 = 54.0;
/// The greatest compression of an idle stretch: a backoff of minutes may lie between attempts of milliseconds.
const COMPRESSION_MAX: f64 = 1_000.0;

/// The positions of everything in the diagram.
pub(super) struct Layout {
    pub(super) axis: TimeAxis,
    /// By node: the strip at which its arrows begin and end.
    pub(super) nodes: Vec<Area>,
    pub(super) calls: Vec<CallPlace>,
    /// By tier: the room above it, which the arrows cross.
    pub(super) hops: Vec<Area>,
    pub(super) account: Option<Area>,
    /// In a chain of tiers, the call whose attempts are counted, if any call reaches the last tier more than once.
    pub(super) focus: Option<usize>,
    /// False on a short stage with many rows that all have the same request.
    pub(super) has_titles: bool,
}

#[derive(Clone, Copy)]
pub(super) struct CallPlace {
    pub(super) row: Area,
    /// The part of the row that has the call's phases.
    pub(super) strip: Area,
}

/// Calls of one client that do not overlap in time.
struct Row {
    client: NodeId,
    calls: Vec<usize>,
}

impl Row {
    /// Whether the counted call is in another row.
    fn is_minor(&self, focus: Option<usize>) -> bool {
        focus.is_some_and(|focus| !self.calls.contains(&focus))
    }

    /// Whether all its calls have ended before a time.
    fn is_free_at(&self, episode: &Episode, at_us: u64) -> bool {
        let Some(&last) = self.calls.last() else { return true };
        episode.calls[last].end.as_ref().is_some_and(|(end_us, _)| *end_us < at_us)
    }
}

/// A corner of the step chart of a queue's length.
struct QueueCorner {
    x: f64,
    length: usize,
}

impl Layout {
    /// Divides the diagram's height by weights. From the top: the clients' rows, then for each tier of servers a gap for the
    /// arrows (a hop) and a lane, and last the chart of the account's balance or of the queue's length.
    fn new(stage: &Stage<'_>, episode: &Episode) -> Layout {
        let cluster = stage.input.names.cluster;
        let tiers = usize::from(stage.tiers());
        let rows = rows(episode, cluster.servers, cluster.clients);
        let focus = most_amplified_call(stage, episode);
        // Before the first call, a single server is shown with an empty account.
        let has_account = episode.account.is_some() || (episode.calls.is_empty() && tiers == 1);
        let is_crowded = stage.input.options.is_short() && rows.len() > 2;
        let has_titles = !is_crowded || has_different_requests(stage, episode);

        let call_row = if has_titles { CALL_ROW } else { BARE_ROW };
        let mut weights: Vec<f64> = rows.iter().map(|row| if row.is_minor(focus) { MINOR_ROW } else { call_row }).collect();
        for tier in 1..=tiers {
            weights.push(if tiers == 1 { SINGLE_HOP } else { HOP_IN_CHAIN });
            weights.push(if tier == tiers { WORKER } else { RELAY });
        }
        weights.push(if has_account { ACCOUNT } else { QUEUE });
        let lanes = stage.columns.lanes(&weights);
        let (client_lanes, below) = lanes.split_at(rows.len());

        let unplaced = CallPlace { row: stage.columns.plot, strip: stage.columns.plot };
        let mut layout = Layout {
            axis: axis(stage, episode),
            nodes: Vec::new(),
            calls: vec![unplaced; episode.calls.len()],
            hops: Vec::new(),
            account: if has_account { below.last().copied() } else { None },
            focus,
            has_titles,
        };
        // The tiers have the lowest node ids, so their strips come before the clients'.
        for tier in 0..tiers {
            layout.hops.push(below[2 * tier]);
            let lane = below[2 * tier + 1];
            layout.nodes.push(strip_in(lane, lane.height.min(TIER_STRIP_MAX)));
        }
        for (row, lane) in rows.iter().zip(client_lanes) {
            layout.place_row(row, *lane);
        }
        layout
    }

    /// Records the place of a row's calls: a strip at the bottom of `lane`, which leaves room for titles above. Also adds the
    /// strip to its client's in `self.nodes`, so rows must be placed in the order of their clients.
    fn place_row(&mut self, row: &Row, lane: Area) {
        const BARE_SHARE: f64 = 0.8;
        const TITLED_SHARE: f64 = 0.54;
        const HEIGHT_MIN: f64 = 14.0;
        const HEIGHT_MAX: f64 = 48.0;
        let height = if self.has_titles && !row.is_minor(self.focus) {
            (lane.height * TITLED_SHARE).clamp(HEIGHT_MIN.min(lane.height), HEIGHT_MAX)
        } else {
            lane.height * BARE_SHARE
        };
        let (_, strip) = lane.split_top(lane.height - height);
        for &call in &row.calls {
            self.calls[call] = CallPlace { row: lane, strip };
        }
        match self.nodes.get_mut(row.client.index()) {
            Some(earlier_rows) => *earlier_rows = earlier_rows.union(strip),
            None => self.nodes.push(strip),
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

/// The index of the call on which the diagram shows how retries multiply: the one that reaches the last tier most often. `None`
/// with a single tier, or if no call arrives there more than once.
fn most_amplified_call(stage: &Stage<'_>, episode: &Episode) -> Option<usize> {
    if stage.tiers() <= 1 {
        return None;
    }
    episode.busiest_call(stage.tiers()).filter(|call| episode.attempts(stage.worker(), Some(*call)) > 1)
}

fn has_different_requests(stage: &Stage<'_>, episode: &Episode) -> bool {
    episode.calls.windows(2).any(|pair| stage.request(&pair[0].request) != stage.request(&pair[1].request))
}

/// A strip of this height along the middle of a lane.
fn strip_in(lane: Area, height: f64) -> Area {
    Area { top: lane.middle().y - height / 2.0, height, ..lane }
}

/// The rows from top to bottom. Every client has one, and gets more for calls that overlap.
fn rows(episode: &Episode, servers: u16, clients: u16) -> Vec<Row> {
    let mut rows: Vec<Row> = (servers..servers + clients).map(|id| Row { client: NodeId(id), calls: Vec::new() }).collect();
    for (index, call) in episode.calls.iter().enumerate() {
        match rows.iter_mut().find(|row| row.client == call.client && row.is_free_at(episode, call.from_us)) {
            Some(row) => row.calls.push(index),
            None => {
                let after_own_rows = rows.partition_point(|row| row.client <= call.client);
                rows.insert(after_own_rows, Row { client: call.client, calls: vec![index] });
            }
        }
    }
    rows
}

/// The time axis of an episode, on which the stretches without events are compressed.
fn axis(stage: &Stage<'_>, episode: &Episode) -> TimeAxis {
    /// The longest linear span, in trips of the fastest message.
    const LINEAR_TRIPS_MAX: f64 = 100.0;
    let mut times = event_times(stage, episode);
    let ended_us = if is_busy(stage, episode) { None } else { times.iter().copied().max() };
    let axis = stage.axis(episode.from_us, ended_us);
    // A requested span stays linear, unless a message's trip would vanish in it.
    if let Some((from_us, to_us)) = stage.input.options.span
        && to_us - from_us < LINEAR_TRIPS_MAX * stage.circumstances.least_us as f64
    {
        return axis;
    }
    let (_, last_us) = axis.span();
    times.push(stage.circumstances.now_us.min(last_us as u64));
    axis.compressed_by(times, COMPRESSION_MAX)
}

/// Whether a call, a message or a job is unfinished at the cursor.
fn is_busy(stage: &Stage<'_>, episode: &Episode) -> bool {
    stage.open_calls() > 0
        || episode.arrows.iter().any(|arrow| arrow.flight.fate == Fate::InFlight)
        || episode.jobs.iter().chain(&episode.waits).any(|job| job.to_us.is_none())
}

/// The times at which anything in the diagram begins or ends, unsorted. Unfinished work ends at the cursor.
fn event_times(stage: &Stage<'_>, episode: &Episode) -> Vec<u64> {
    let now_us = stage.circumstances.now_us;
    let mut times: Vec<u64> = Vec::new();
    for arrow in &episode.arrows {
        times.extend([arrow.flight.sent_us, arrow.flight.end_us.min(now_us)]);
    }
    for job in episode.jobs.iter().chain(&episode.waits) {
        times.extend([job.from_us, job.to_us.unwrap_or(now_us)]);
    }
    for call in &episode.calls {
        times.extend(call.phases.iter().map(|phase| phase.from_us));
        times.push(call.end.as_ref().map_or(now_us, |(end_us, _)| *end_us));
    }
    for outage in stage.circumstances.outages.iter() {
        times.push(outage.from_us);
        times.extend(outage.to_us);
    }
    for partition in &stage.circumstances.partitions {
        times.push(partition.from_us);
        times.extend(Some(partition.until_us).filter(|until_us| *until_us < u64::MAX));
    }
    times
}

/// Draws the sequence diagram of a few calls. Its shapes have ids such as `node:0`, `call:1:1` and `figure`, and those of
/// messages.
pub(super) fn draw(mut stage: Stage<'_>, episode: &Episode) -> Scene {
    const NAME_FONT: f64 = 12.0;
    let names = stage.input.nodes.iter().map(|node| Label::new(stage.name(node.id), NAME_FONT, Role::Ink).bold().width());
    stage.columns = stage.columns.with_names(names.fold(NAMES_MIN, f64::max));
    let layout = Layout::new(&stage, episode);

    // The order matters, because each label avoids what is already on the sheet.
    rifts::draw(&mut stage, &layout.axis, &layout.nodes);
    stage.draw_axis(&layout.axis);
    draw_names(&mut stage, &layout);
    let stems = arrows::draw_stems(&mut stage, &layout, episode);
    let figure = figures::of_episode(&mut stage, &layout, episode);
    for strip in &layout.nodes {
        stage.sheet.lane_line(*strip);
    }
    for call in 0..episode.calls.len() {
        clients::draw_phases(&mut stage, &layout, episode, call);
    }
    for (node, strip) in (0..).map(NodeId).zip(&layout.nodes) {
        stage.draw_faults(&layout.axis, node, *strip);
    }
    draw_work(&mut stage, &layout, episode);
    draw_queue(&mut stage, &layout, episode);
    let arrows = arrows::draw(&mut stage, &layout, episode);
    for call in (0..episode.calls.len()).rev() {
        clients::draw_title(&mut stage, &layout, episode, call);
    }
    stage.draw_violations(&layout.axis, |node| layout.nodes.get(node.index()).map_or(0.0, |strip| strip.bottom() + BELOW_STRIP));
    for arrow in &arrows {
        arrow.reserve(&mut stage);
    }
    for stem in stems {
        stage.sheet.reserve(stem);
    }
    request_ids::draw_remembered(&mut stage, &layout, episode);
    account::draw(&mut stage, &layout, episode);
    draw_remarks(&mut stage, &layout, episode);
    arrows::label(&mut stage, &layout, episode, &arrows);
    stage.finish(&figure)
}

/// Names each node beside its strip, in the room up to halfway to its neighbors.
fn draw_names(stage: &mut Stage<'_>, layout: &Layout) {
    const HEIGHT_MAX: f64 = 56.0;
    const HEIGHT_MAX_ON_SHORT_STAGE: f64 = 36.0;
    let height_max = if stage.input.options.is_short() { HEIGHT_MAX_ON_SHORT_STAGE } else { HEIGHT_MAX };
    for (node, strip) in (0..).map(NodeId).zip(&layout.nodes) {
        let y = strip.middle().y;
        let height_within_stage = (2.0 * y).min(height_max);
        let distances = layout.nodes.iter().map(|other| (other.middle().y - y).abs());
        let height = distances.filter(|distance| *distance > 0.0).fold(height_within_stage, f64::min);
        stage.name_lane(node, strip_in(*strip, height));
    }
}

/// A job's box in the last tier's strip; `None` if it is outside the axis.
fn job_bar(stage: &Stage<'_>, layout: &Layout, job: &Job) -> Option<Area> {
    let strip = layout.nodes.get(stage.worker().index())?;
    let to_us = job.to_us.unwrap_or(stage.circumstances.now_us);
    layout.axis.bar((job.from_us as f64, to_us as f64), strip.middle().y, strip.height)
}

/// Draws the length of the last tier's queue as steps below its work, if several requests ever wait.
fn draw_queue(stage: &mut Stage<'_>, layout: &Layout, episode: &Episode) {
    const GAP: f64 = 3.0;
    const HEIGHT_ABOVE_ACCOUNT: f64 = 16.0;
    const STEP_HEIGHT_MAX: f64 = 8.0;
    const OPACITY: f64 = 0.45;
    const FONT_SIZE: f64 = 13.0;
    const LABEL_GAP: f64 = 5.0;
    const LABEL_RISE: f64 = 8.0;
    let corners = queue_corners(stage, layout, episode);
    let longest = corners.iter().map(|corner| corner.length).max().unwrap_or(0);
    if longest <= 1 {
        return;
    }
    let Some(visible_wait) = episode.waits.iter().find_map(|job| job_bar(stage, layout, job)) else { return };
    let top = visible_wait.bottom() + GAP;
    let floor = if layout.account.is_some() { top + HEIGHT_ABOVE_ACCOUNT } else { stage.columns.plot.bottom() };
    let step_height = ((floor - top) / longest as f64).min(STEP_HEIGHT_MAX);
    let points = Vec::from_iter(corners.iter().map(|corner| Point::new(corner.x, floor - corner.length as f64 * step_height)));
    let ends = [points[0], points[points.len() - 1]];
    stage.sheet.push(Shape::polygon(points).filled(Role::Line).faded(OPACITY));
    let label = Label::new(stage.counted("queued", longest), stage.size(FONT_SIZE), Role::Ink);
    stage.label_in_plot(&label, &ends.map(|end| (end.by(-LABEL_GAP, -LABEL_RISE), Anchor::End)));
}

/// The length of the last tier's queue before and after each change, from left to right.
fn queue_corners(stage: &Stage<'_>, layout: &Layout, episode: &Episode) -> Vec<QueueCorner> {
    let mut changes: Vec<(u64, i32)> = Vec::new();
    for job in &episode.waits {
        let has_waited = job.to_us != Some(job.from_us);
        if has_waited {
            changes.push((job.from_us, 1));
            changes.push((job.to_us.unwrap_or(stage.circumstances.now_us), -1));
        }
    }
    // At equal times, departures come first. So the length can dip below 0 for a request that arrives at the cursor.
    sorted::sort_by_key(&mut changes, |change| *change);
    let plot = stage.columns.plot;
    let mut corners = Vec::new();
    let mut length = 0_i32;
    for (at_us, change) in changes {
        let x = layout.axis.x(at_us as f64).max(plot.left).min(plot.right());
        corners.push(QueueCorner { x, length: length.max(0) as usize });
        length += change;
        corners.push(QueueCorner { x, length: length.max(0) as usize });
    }
    corners
}

/// Draws the last tier's work as boxes. The amount of a charge stands beside a box that has no room for it.
fn draw_work(stage: &mut Stage<'_>, layout: &Layout, episode: &Episode) {
    const WIDTH_MIN: f64 = 4.0;
    const TEXT_MARGIN: f64 = 4.0;
    const AMOUNT_FONT: f64 = 16.0;
    for job in &episode.jobs {
        let Some(mut bar) = job_bar(stage, layout, job) else { continue };
        bar.width = bar.width.max(WIDTH_MIN);
        let hue = layout.hue(job.origin);
        let style = if job.result == JobResult::Failed { Fill::Tinted(hue) } else { Fill::Solid(hue) };
        let text = job_text(stage, job);
        // The name of a pause may stand there already.
        let inside: &[&str] = if stage.sheet.is_free(bar.inset(TEXT_MARGIN)) { &[text.as_str()] } else { &[] };
        let is_written = stage.sheet.span(bar, style, inside);
        if !is_written && matches!(job.result, JobResult::Charged(_)) {
            let [right, left, ..] = beside(bar.middle(), bar.width / 2.0 + TEXT_MARGIN, 0.0);
            let amount = stage.sheet.label(&Label::new(text, stage.size(AMOUNT_FONT), hue).bold(), &[right, left]);
            bar = bar.union(amount.unwrap_or(bar));
        }
        if let JobResult::Charged(amount) = job.result {
            let text = stage.counted("charge.of", amount);
            stage.sheet.describe(bar, || format!("charge:{}:{}", job.origin.call + 1, job.from_us), || text);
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
    let repeats: Vec<Remark> =
        episode.repeated_charges().map(|charge| Remark { node: stage.worker(), at_us: charge.at_us, key: why }).collect();
    let mut written = Vec::new();
    for remark in repeats.iter().chain(&episode.remarks) {
        if written.contains(&(remark.node, remark.key)) {
            continue;
        }
        let text = stage.word(remark.key);
        if write_remark(stage, layout, remark.node, remark.at_us, &text).is_some() {
            written.push((remark.node, remark.key));
        }
    }
}

/// Writes a remark left or right of its time, in one of two lines below its node's strip. Returns its area, if it found room.
pub(super) fn write_remark(stage: &mut Stage<'_>, layout: &Layout, node: NodeId, at_us: u64, text: &str) -> Option<Area> {
    const FONT_SIZE: f64 = 14.0;
    const LINE_HEIGHT: f64 = 18.0;
    const GAP: f64 = 8.0;
    let strip = layout.nodes.get(node.index())?;
    let at = Point::new(layout.axis.x(at_us as f64), strip.bottom() + BELOW_STRIP);
    let places = [0.0, LINE_HEIGHT].map(|down| [(at.by(-GAP, down), Anchor::End), (at.by(GAP, down), Anchor::Start)]);
    let label = Label::new(text, stage.size(FONT_SIZE), Role::Muted);
    stage.sheet.label_inside(stage.columns.plot.inset(-2.0), &label, places.as_flattened())
}
