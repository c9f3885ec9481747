//! The lanes of a single lock on Raft: the time left on the leader's timer as a height, and below it the lock in each server's log.

use super::canvas::{Bar, BarKind, Canvas};
use super::chart::Chart;
use super::layout::{Lane, Layout, Subject};
use crate::journal::history::{Cause, Countdown, End, OPEN};
use netsplit_base::NodeId;
use netsplit_drawing::callout::Callout;
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_words::render;

/// The least distance between two renewals that both get their marks, pixels.
const RENEWAL_GAP: f64 = 14.0;
/// The opacity of a client's hue in an area.
const TINT: f64 = 0.12;

/// Hatches the periods without a leader, and writes the length of the latest one on the axis. It comes before the axis's ticks.
pub(super) fn draw_gaps(sheet: &mut Sheet, chart: &Chart, layout: &Layout) {
    let Some(timer) = layout.lane(Subject::Timer) else { return };
    let (top, bottom) = (timer.bar.top - timer.headroom.height * 0.7, layout.columns.plot.bottom());
    for (n, (from_us, until_us)) in chart.gaps().into_iter().rev().enumerate() {
        let until_us = until_us.min(chart.now_us);
        let Some(gap) = layout.axis.bar((from_us as f64, until_us as f64), top.midpoint(bottom), bottom - top) else { continue };
        sheet.fault_band(gap, None);
        if n == 0 {
            let text = chart.text("without-leader", &[("length", &chart.duration(until_us - from_us))]);
            let label = Label::new(text, if layout.columns.plot.height < 290.0 { 12.0 } else { 14.0 }, Role::Ink).bold();
            let at = Point::new(gap.middle().x, bottom + 13.0);
            sheet.label(&label, &[Anchor::Middle, Anchor::End, Anchor::Start].map(|anchor| (at, anchor)));
        }
    }
}

/// The visible countdowns.
fn countdowns<'a>(canvas: &Canvas<'a>, lane: &Lane) -> Vec<&'a Countdown> {
    let is_visible = |it: &&Countdown| canvas.area(lane.bar, it.from_us, it.until_us).is_some();
    canvas.chart.countdowns.iter().filter(is_visible).collect()
}

/// The renewals that have room for a mark: none of their neighbors is too near.
fn renewals<'a>(canvas: &Canvas<'a>, lane: &Lane) -> Vec<&'a Countdown> {
    let mut all = countdowns(canvas, lane);
    all.retain(|it| it.cause == Cause::Renewal && canvas.shows(it.from_us));
    let is_near = |a: usize, b: usize| a.max(b) < all.len() && canvas.x(all[b].from_us) - canvas.x(all[a].from_us) < RENEWAL_GAP;
    (0..all.len()).filter(|n| !is_near(n.wrapping_sub(1), *n) && !is_near(*n, n + 1)).map(|n| all[n]).collect()
}

/// The place of the time that is left at a moment. The lane's height is the full lease, or more on a leader's slow clock.
fn place(canvas: &Canvas<'_>, lane: &Lane, countdown: &Countdown, at_us: u64) -> Point {
    let (from_us, to_us) = canvas.layout.axis.span();
    let at_us = at_us.min(canvas.chart.now_us).clamp(from_us as u64, to_us as u64);
    let full_us = canvas.chart.ttl_us.max(countdown.expires_us.saturating_sub(countdown.from_us)).max(1);
    let share = countdown.expires_us.saturating_sub(at_us) as f64 / full_us as f64;
    Point::new(canvas.x(at_us), lane.bar.bottom() - lane.bar.height * share)
}

/// Draws the leader's timer as a line that falls, and rises with each renewal.
pub(super) fn draw_timer(canvas: &mut Canvas<'_>, lane: &Lane) {
    let (chart, all) = (canvas.chart, countdowns(canvas, lane));
    for run in all.chunk_by(|a, b| a.token == b.token && a.until_us == b.from_us) {
        let times = |it: &Countdown| [it.from_us, it.expires_us.clamp(it.from_us, it.until_us), it.until_us];
        let mut line: Vec<Point> = run.iter().flat_map(|it| times(it).map(|at_us| place(canvas, lane, it, at_us))).collect();
        line.dedup();
        let (hue, ends) = (chart.hue(run[0].token.client), [line[line.len() - 1], line[0]]);
        let feet = ends.map(|end| Point::new(end.x, lane.bar.bottom()));
        canvas.sheet.push(Shape::polygon([&line[..], &feet].concat()).filled(hue).faded(TINT));
        let covered = Shape::polyline(line).outlined(hue, if run.len() > 24 { 1.2 } else { 2.2 });
        canvas.sheet.reserve(covered.area());
        canvas.sheet.push(covered);
    }
    for restart in all.iter().filter(|it| it.cause == Cause::NewLeader && canvas.shows(it.from_us)).collect::<Vec<_>>() {
        let dot = place(canvas, lane, restart, restart.from_us);
        canvas.sheet.push(Shape::circle(dot, 5.5).filled(chart.hue(restart.token.client)).outlined(Role::Paper, 1.5));
        canvas.note(lane, restart.from_us, &chart.text("timer-restarts", &[]));
    }
    for delay in &chart.delays {
        let texts = vec![chart.title("delay", &[])];
        canvas.bar(lane, lane.bar, Bar { from_us: delay.from_us, until_us: delay.until_us, kind: BarKind::Obstacle, texts });
    }
    let foot = Lane { bar: Area { top: lane.bar.bottom() - 18.0, height: 18.0, ..lane.bar }, ..*lane };
    for lease in chart.leases.iter().filter(|lease| lease.end == End::Expiry) {
        canvas.mark(&foot, lease.until_us, &[chart.title("expires", &[])]);
    }
    draw_renewals(canvas, lane);
    name_timer(canvas, lane);
    canvas.callout = callout(canvas, lane, &all);
}

/// Draws an arrow from the lane above onto each renewal of its client.
fn draw_renewals(canvas: &mut Canvas<'_>, lane: &Lane) {
    let (chart, mut all) = (canvas.chart, renewals(canvas, lane));
    all.retain(|renewal| canvas.layout.lane_of(renewal.token.client).is_some_and(|own| own.bar.top < lane.bar.top));
    for (n, renewal) in all.iter().enumerate() {
        let (hue, tip) = (chart.hue(renewal.token.client), place(canvas, lane, renewal, renewal.from_us));
        canvas.sheet.arrow(Point::new(tip.x, lane.headroom.top), tip.by(0.0, -2.0), hue, 1.5, Head::Filled);
        canvas.sheet.reserve(Area { left: tip.x - 3.0, width: 6.0, ..lane.headroom });
        if all.len() <= 4 || n == 0 {
            let at = Point::new(tip.x, lane.headroom.middle().y);
            let places = vec![(at.by(-7.0, 0.0), Anchor::End), (at.by(7.0, 0.0), Anchor::Start)];
            canvas.label(vec![Label::new(chart.text("renews", &[]), canvas.font(), hue)], places);
        }
    }
}

/// Writes the lane's name and scale on its left, and the time that is left on its right or, on a narrow stage, below the name.
fn name_timer(canvas: &mut Canvas<'_>, lane: &Lane) {
    let (chart, columns, bar) = (canvas.chart, canvas.layout.columns, lane.bar);
    for (text, y) in [(chart.duration(chart.ttl_us), bar.top), ("0".to_owned(), bar.bottom() - 5.0)] {
        canvas.sheet.label(&Label::new(text, 12.0, Role::Muted), &[(Point::new(bar.left - 6.0, y), Anchor::End)]);
    }
    let running = chart.countdowns.last().filter(|countdown| countdown.until_us == OPEN);
    let left = running.map(|it| (chart.duration(it.expires_us.saturating_sub(chart.now_us)), chart.hue(it.token.client)));
    let name = chart.title(if columns.is_narrow { "timer-short" } else { "timer" }, &[]);
    if columns.is_narrow {
        let (value, hue) = left.unwrap_or((String::new(), Role::Ink));
        let label = Label::new(name, 12.0, Role::Ink).bold().line(value, 15.0, hue).bold().within(bar.left - 8.0);
        canvas.sheet.label(&label, &[(Point::new(4.0, bar.middle().y - 2.0), Anchor::Start)]);
        return;
    }
    columns.name(&mut canvas.sheet, bar.inset(4.0), (&name, &chart.text("timer-about", &[])), Role::Ink);
    let label = match left {
        Some((value, hue)) => {
            let value = Label::new(value, (bar.height * 0.46).floor().min(44.0), hue).bold().within(columns.side.width);
            value.line(chart.text("timer-left", &[]), 13.0, Role::Muted)
        }
        None => Label::new(chart.title(if chart.leader().is_some() { "free" } else { "no-leader" }, &[]), 17.0, Role::Ink).bold(),
    };
    canvas.sheet.label(&label, &[(Point::new(columns.side.left, bar.middle().y), Anchor::Start)]);
}

/// What the latest loss of a leader meant for the holder, and the place that shows it.
fn callout(canvas: &Canvas<'_>, lane: &Lane, visible: &[&Countdown]) -> Option<(Callout, Area)> {
    let chart = canvas.chart;
    let &(from_us, until_us) = chart.gaps().last().filter(|(from_us, _)| canvas.shows(*from_us))?;
    let hold = chart.holds.iter().rfind(|hold| hold.covers(from_us))?;
    let args = [("client", &*chart.name(hold.token.client))];
    let say = |title, reason| Callout::new(chart.title(title, &args), chart.title(reason, &args));
    let low = |at_us| Area::around(Point::new(canvas.x(at_us), lane.bar.bottom() - lane.bar.height * 0.3), 3.0, 3.0);
    if hold.until_us <= until_us.min(chart.now_us) {
        // The client may also have released the lock, or crashed.
        let has_run_out = hold.until_us + chart.ttl_us / 2 >= visible.iter().rfind(|it| it.from_us < from_us)?.expires_us;
        let is_up = chart.outage_at(hold.token.client, hold.until_us).is_none();
        let end = Area { left: canvas.x(hold.until_us) - 2.0, width: 2.0, ..canvas.layout.lane_of(hold.token.client)?.bar };
        return (has_run_out && is_up).then(|| (say("gives-up", "cannot-renew"), end));
    }
    if until_us == OPEN {
        let is_logged = chart.logged.iter().any(|logged| logged.token == hold.token && logged.until_us == OPEN);
        return is_logged.then(|| (say("timer-lost", "logs-keep"), low(OPEN)));
    }
    let has_restarted = visible.iter().any(|it| (it.from_us, it.token) == (until_us, hold.token));
    let leader = chart.leaders.iter().find(|leader| leader.from_us == until_us && has_restarted)?;
    let reason = chart.title("restarts-timer", &[("node", &chart.name(leader.node))]);
    Some((Callout::new(chart.title("timer-lost", &[]), reason), low(until_us)))
}

/// Draws a server's log: a band for each holder with a sliver for each renewal, its terms as leader, and its faults.
pub(super) fn draw_log(canvas: &mut Canvas<'_>, lane: &Lane, node: NodeId) {
    let (chart, bar) = (canvas.chart, lane.bar);
    name_log(canvas, lane, node);
    let bands = chart.logged.iter().filter(|logged| logged.node == node);
    let bands: Vec<_> = bands.filter_map(|it| Some((it, canvas.area(bar, it.from_us, it.until_us)?))).collect();
    for (logged, band) in &bands {
        canvas.sheet.push(rounded(*band, 4.0).filled(Role::Paper));
        canvas.sheet.push(rounded(*band, 4.0).filled(chart.hue(logged.token.client)).faded(TINT));
        canvas.note(lane, logged.from_us, &chart.text("logged", &[("client", &chart.name(logged.token.client))]));
    }
    let mut words: Vec<(Label, Area)> = Vec::new();
    let mut faults: Vec<Area> = Vec::new();
    for outage in chart.outages.iter().filter(|outage| outage.node == node) {
        let Some(area) = canvas.area(bar, outage.from_us, outage.to_us.unwrap_or(OPEN)) else { continue };
        let area = canvas.lasting(area, outage.to_us.unwrap_or(OPEN));
        let text = chart.text(if outage.is_pause { "paused" } else { "crashed" }, &[]);
        canvas.sheet.fault_band(area, None);
        canvas.note(lane, outage.from_us, &text);
        words.push((Label::new(text, 12.0, Role::Muted), area));
        faults.push(area);
    }
    for (logged, band) in &bands {
        let end = faults.iter().filter(|it| it.right() > band.left).map(|it| it.left - 10.0).fold(band.right(), f64::min);
        let texts = ["logged", "holder"].map(|key| chart.text(key, &[("client", &chart.name(logged.token.client))]));
        let fill = Fill::Solid(chart.hue(logged.token.client));
        if let Some(chip) = Chip::fitting(texts, fill, (end - band.left).min(bar.width * 0.27), bar.height) {
            chip.draw(&mut canvas.sheet, Point::new(band.left, bar.middle().y), Anchor::Start);
        }
    }
    for leader in chart.leaders.iter().filter(|leader| leader.node == node) {
        let Some(area) = canvas.area(bar, leader.from_us, leader.until_us) else { continue };
        let outline = if area.width < 8.0 { canvas.lasting(area, leader.until_us) } else { area };
        canvas.sheet.push(rounded(outline, 4.0).outlined(Role::Ink, 1.8));
        canvas.note(lane, leader.from_us, &chart.text("leader", &[]));
        words.push((Label::new(chart.text("leader", &[]), 12.0, Role::Ink).bold(), area));
    }
    for crash in chart.outages.iter().filter(|outage| outage.node == node && !outage.is_pause) {
        canvas.mark(lane, crash.from_us, &[]);
    }
    let logged = renewals(canvas, lane).into_iter().filter(|renewal| renewal.is_logged_by(node));
    let slivers: Vec<_> =
        logged.map(|it| (Area { left: canvas.x(it.from_us) - 2.5, width: 5.0, ..bar }, it.token.client)).collect();
    for (label, area) in words {
        let place = |n: u8| Area { left: area.left + 4.0 * f64::from(n), width: label.width() + 10.0, ..bar.inset(1.0) };
        let free = (1..80).map(place).filter(|place| place.right() <= area.right() + 2.0 && canvas.sheet.is_free(*place));
        if let Some(place) = free.min_by_key(|place| slivers.iter().filter(|(sliver, _)| sliver.overlaps(*place)).count()) {
            canvas.sheet.write(&label, place.middle(), Anchor::Middle);
        }
    }
    for (sliver, client) in slivers {
        if canvas.sheet.is_free(Area { left: sliver.left - 2.0, width: 9.0, ..bar.inset(1.0) }) {
            canvas.sheet.push(rounded(sliver, 2.0).filled(chart.hue(client)));
        }
    }
    canvas.sheet.reserve(bar);
}

/// Writes the server's name and, beside the middle log, the name of all.
fn name_log(canvas: &mut Canvas<'_>, lane: &Lane, node: NodeId) {
    let (chart, columns) = (canvas.chart, canvas.layout.columns);
    let name = Label::new(chart.name(node), (lane.bar.height * 0.7).floor().min(14.0), Role::Ink).bold();
    let at = Point::new(lane.bar.left - 6.0, lane.bar.middle().y);
    canvas.sheet.label(&name.within(lane.bar.left - 10.0), &[(at, Anchor::End)]);
    if node.index() == chart.lock_nodes().len() / 2 {
        let (left, size) = if columns.is_narrow { (2.0, 12.0) } else { (14.0, canvas.font() + 2.0) };
        let label = Label::new(render::capital(chart.text("logs", &[])), size, Role::Ink).bold();
        canvas.sheet.label(&label, &[(Point::new(left, at.y), Anchor::Start)]);
    }
}
