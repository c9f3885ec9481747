//! Many calls, folded into bars per time slice: how the calls end at the clients, and the attempts at each tier.

use super::bars::{Bar, Series, Slices, draw_bars, draw_floor, label_part, unit};
use super::stage::Stage;
use super::tally::{Attempt, AttemptFate, Counts, Tally};
use super::{figures, rifts};
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::annotation;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::room::beside;
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape};

/// The most bars of a lane that get a number.
const PEAKS: usize = 4;
const FIRST: Role = Role::Epoch(0);
const RETRY: Role = Role::Epoch(1);
const SUCCEEDED: Role = Role::Epoch(2);

/// The parts of a tier's bars: accepted first attempts and retries, then the others.
const ATTEMPTS: [Series; 4] = [
    Series { role: FIRST, is_solid: true },
    Series { role: RETRY, is_solid: true },
    Series { role: FIRST, is_solid: false },
    Series { role: RETRY, is_solid: false },
];

/// Draws the summary. Ids: `node:0`, `bar:0:1`, `latest-calls`, `figure`.
pub(super) fn draw(mut stage: Stage<'_>, tally: &Tally) -> Scene {
    let last_us = tally.ends.first().map(|end| end.0).max(tally.attempts.last().map(|attempt| attempt.at_us));
    let axis = stage.axis(tally.from_us, last_us.filter(|_| stage.open_calls() == 0));
    let slices = Slices::new(axis, stage.columns.plot.width, tally);
    let load = |tier: &u16| tally.attempts.iter().filter(|attempt| attempt.tier.0 + 1 == *tier).count();
    let busiest = (1..=stage.tiers()).rev().max_by_key(load);
    let weights: Vec<f64> = (0..=stage.tiers()).map(|lane| if Some(lane) == busiest { 1.9 } else { 1.0 }).collect();
    let lanes = stage.columns.lanes(&weights);
    let mut strips = lanes[1..].to_vec();
    strips.resize(stage.input.names.cluster.nodes(), lanes[0]);
    rifts::draw(&mut stage, &axis, &strips);
    stage.draw_axis(&axis);
    let figure = figures::of_tally(&mut stage, &lanes, tally);
    draw_clients(&mut stage, &slices, lanes[0], tally);
    for (tier, lane) in (0..).map(NodeId).zip(&lanes[1..]) {
        draw_tier(&mut stage, &slices, *lane, tier, tally);
    }
    stage.draw_violations(&axis, |_| lanes[0].top + 12.0);
    let cluster = stage.input.names.cluster;
    let is_crowd_deciding = cluster.clients > 1 && stage.input.options.deciding.is_some_and(|node| cluster.is_client(node));
    if !is_crowd_deciding {
        return stage.finish(&figure);
    }
    // The clients share a lane, so that gets the ring of the one that has decided.
    let name = stage.counted("n.clients", cluster.clients);
    let area = stage.name_area(lanes[0]);
    stage.sheet.describe(area, || "clients".to_owned(), || name);
    let mut scene = stage.finish(&figure);
    annotation::ring(&mut scene, "clients", Role::epoch(1));
    scene
}

fn draw_clients(stage: &mut Stage<'_>, slices: &Slices, lane: Area, tally: &Tally) {
    let (cluster, now_us) = (stage.input.names.cluster, stage.circumstances.now_us);
    if cluster.clients == 1 {
        stage.describe_node(NodeId(cluster.servers), lane);
    }
    let (name, about) = (stage.counted("n.clients", cluster.clients), slices.about(stage, "lane.ends"));
    stage.columns.name(&mut stage.sheet, lane, (&name, &about), Role::Ink);
    let blocked = stage.input.requests.clients.iter().filter(|client| client.breaker == Some("requests.breaker.open")).count();
    for (from_us, to_us) in tally.blocked_periods(blocked, now_us).into_iter().rev() {
        let Some(bar) = slices.axis.bar((from_us as f64, to_us as f64), lane.top + 15.0, 20.0) else { continue };
        let text = stage.word("breaker.open");
        if !stage.sheet.span(bar, Fill::Hatched, &[&text]) {
            stage
                .label_in_plot(&Label::new(text, 12.0, Role::Ink).bold(), &beside(bar.middle(), bar.width / 2.0 + 5.0, 0.0)[..2]);
        }
    }
    let mut bars = slices.bars(tally.ends.iter().rev().map(|(at_us, is_ok)| (*at_us, usize::from(!is_ok))), lane);
    let open = open_calls(stage, slices, tally);
    let top = bars.iter().map(Bar::total).chain(open.iter().map(|(_, open)| *open)).max().unwrap_or(0);
    let y = |open: usize| lane.bottom() - open as f64 * unit(lane, top);
    let steps = open.windows(2).flat_map(|pair| [Point::new(pair[0].0, y(pair[0].1)), Point::new(pair[1].0, y(pair[0].1))]);
    let floor = [open.last(), open.first()].into_iter().flatten().map(|(x, _)| Point::new(*x, lane.bottom()));
    stage.sheet.push(Shape::polygon(steps.chain(floor).collect()).filled(Role::Line).faded(0.2));
    draw_floor(stage, lane);
    let failed = if stage.circumstances.violations.is_empty() { Role::Ink } else { Role::Violated };
    let ends = [Series { role: SUCCEEDED, is_solid: true }, Series { role: failed, is_solid: false }];
    draw_bars(stage, &mut bars, &ends, top);
    if let Some(bar) = bars.last() {
        let text = [stage.counted("n.succeeded", bar.counts[0]), stage.counted("n.failed", bar.counts[1])].join(", ");
        let text = format!("{}: {text}.", stage.time(bar.first_us));
        stage.sheet.describe(bar.area, || "latest-calls".to_owned(), || text);
    }
    for (series, key) in [(1, "failed"), (0, "succeeded")] {
        let label = Label::new(stage.word(key), stage.size(14.0), ends[series].role).bold();
        let mut candidates = bars.iter().rev().filter(|bar| bar.counts[series] > 0);
        _ = candidates.any(|bar| label_part(stage, bar, bar.part(bar.counts[0] * series, bar.counts[series]), &label));
    }
    if let Some((x, most)) = open.iter().max_by_key(|(_, open)| *open).filter(|(_, most)| *most > 1 && *most * 2 >= top) {
        let label = Label::new(stage.counted("n.waiting", *most), stage.size(14.0), Role::Muted);
        let places = [(10.0, Anchor::End), (10.0, Anchor::Start), (-9.0, Anchor::End)];
        stage.label_in_lanes(&label, &places.map(|(down, anchor)| (Point::new(*x, y(*most) + down), anchor)));
    }
}

/// The number of open calls at the start of each slice and at the axis's end, with the x position, from left to right.
fn open_calls(stage: &Stage<'_>, slices: &Slices, tally: &Tally) -> Vec<(f64, usize)> {
    let to_us = stage.circumstances.now_us.min(slices.axis.span().1 as u64);
    let starts = (slices.of(tally.from_us)..=slices.of(to_us)).map(|slice| slices.start_us(slice));
    let open_at = |at_us: u64| {
        let ended_later = tally.ends.partition_point(|(end_us, _)| *end_us > at_us);
        (stage.open_calls() + ended_later).saturating_sub(tally.starts.partition_point(|start_us| *start_us > at_us))
    };
    starts.chain([to_us]).map(|at_us| (slices.axis.x(at_us as f64), open_at(at_us))).collect()
}

fn draw_tier(stage: &mut Stage<'_>, slices: &Slices, lane: Area, tier: NodeId, tally: &Tally) {
    let lane = lane.split_top(4.0).1;
    let (name, about) = (stage.name(tier), slices.about(stage, "lane.attempts"));
    stage.columns.name(&mut stage.sheet, lane, (&name, &about), Role::Ink);
    stage.describe_node(tier, lane);
    stage.draw_faults(&slices.axis, tier, lane.split_top((lane.height - unit(lane, 1)).min(lane.height - 1.0)).1);
    let attempts = || tally.attempts.iter().filter(|attempt| attempt.tier == tier);
    let series = |attempt: &Attempt| usize::from(attempt.is_retry) + 2 * usize::from(attempt.fate != AttemptFate::Accepted);
    let mut bars = slices.bars(attempts().map(|attempt| (attempt.at_us, series(attempt))), lane);
    let top = bars.iter().map(Bar::total).max().unwrap_or(0);
    draw_floor(stage, lane);
    draw_bars(stage, &mut bars, &ATTEMPTS, top);
    let mut peaks: Vec<&Bar> = bars.iter().collect();
    sorted::sort_by_key(&mut peaks, |bar| usize::MAX - bar.total());
    let fate = match Counts::of(attempts()) {
        Counts { lost: 0, .. } => "n.rejected",
        Counts { rejected: 0, .. } => "n.lost",
        _ => "n.rejected-or-lost",
    };
    // Beyond the highest bar, only bursts get a number.
    let is_burst = |bar: &Bar| bar.total() > 2 && (bar.last_us - bar.first_us) * 5 <= slices.length_us;
    let numbered = peaks.iter().enumerate().filter(|(rank, bar)| *rank == 0 || is_burst(bar) && bar.total() * 5 >= top);
    for (rank, bar) in numbered.take(PEAKS) {
        label_peak(stage, bar, is_burst(bar), fate, format!("bar:{}:{rank}", tier.0));
    }
    label_series(stage, &peaks);
}

/// Writes a bar's total above it and, for a burst, its parts beside it.
fn label_peak(stage: &mut Stage<'_>, bar: &Bar, is_burst: bool, fate: &str, id: String) {
    let [first, retries, failed_first, failed_retries] = bar.counts;
    let (accepted, failed) = (first + retries, failed_first + failed_retries);
    let role = if retries + failed_retries > first + failed_first { RETRY } else { FIRST };
    let total = if is_burst { stage.counted("at-once", bar.total()) } else { bar.total().to_string() };
    let size = stage.size(21.0).max(14.0);
    _ = [total.clone(), bar.total().to_string()].into_iter().any(|text| {
        let label = Label::new(text, size, role).bold();
        let y = bar.area.top - label.height() / 2.0 - 1.0;
        let places = [(bar.area.middle().x, Anchor::Middle), (bar.area.right(), Anchor::End), (bar.area.left, Anchor::Start)];
        stage.label_in_plot(&label, &places.map(|(x, anchor)| (Point::new(x, y), anchor))).is_some()
    });
    let parts = [(fate, accepted, failed), ("n.accepted", 0, accepted)].into_iter().filter(|(.., count)| *count > 0);
    let mut text = format!("{}: {}.", stage.time(bar.first_us), stage.counted("n.attempts", bar.total()));
    for (key, below, count) in parts {
        let label = Label::new(stage.counted(key, count), stage.size(14.0), role);
        text = format!("{text} {}.", stage.counted(key, count));
        if is_burst && failed > 0 {
            label_part(stage, bar, bar.part(below, count), &label);
        }
    }
    stage.sheet.describe(bar.area, || id, || text);
}

/// Names the hues above the bars, where there is room.
fn label_series(stage: &mut Stage<'_>, peaks: &[&Bar]) {
    for (series, key, role) in [(1, "retries", RETRY), (0, "first-attempts", FIRST)] {
        let label = Label::new(stage.word(key), stage.size(14.0), role).bold();
        let mut candidates = peaks.iter().filter(|bar| (bar.counts[series] + bar.counts[series + 2]) * 3 >= bar.total()).take(12);
        _ = candidates.any(|bar| {
            let y = (bar.area.top + 12.0).min(bar.area.bottom() - 10.0);
            let above = [12.0, 40.0].map(|up| (Point::new(bar.area.middle().x, bar.area.top - up), Anchor::Middle));
            let beside =
                [(Point::new(bar.area.right() + 5.0, y), Anchor::Start), (Point::new(bar.area.left - 5.0, y), Anchor::End)];
            stage.label_in_lanes(&label, &[above[0], beside[0], beside[1], above[1]])
        });
    }
}
