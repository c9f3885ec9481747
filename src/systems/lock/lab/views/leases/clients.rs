//! The clients' lanes: their waits, beliefs and faults, and the arrows of their grants.

use super::canvas::{Bar, BarKind, Canvas};
use super::chart::{Chart, Hold};
use super::layout::{Lane, Subject};
use crate::journal::history::{Grant, OPEN};
use netsplit_base::NodeId;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::room::beside;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_words as words;

/// The width of the mark for a brief hold, pixels.
const BRIEF: f64 = 8.0;

/// The lane and the time at which the arrow of a grant starts.
struct GrantSource {
    bar: Area,
    granted_us: u64,
}

/// Draws a client's lane: its waits and holds, its faults above them, and a mark for each wait that has failed.
pub(super) fn draw_client(canvas: &mut Canvas<'_>, lane: &Lane, client: NodeId) {
    let chart = canvas.chart;
    draw_waits(canvas, lane, client);
    canvas.stack(lane, chart.holds_of(client).map(|hold| bars(chart, hold)).collect());
    canvas.faults(lane, fault_strip(lane), client);
    for wait in &chart.waits {
        if wait.client == client && wait.has_failed {
            canvas.mark(lane, wait.until_us, &[chart.text("fails", &[])]);
        }
    }
}

/// Draws a client's waits as dashed bars that give the time waited so far, unless they are too brief to see.
fn draw_waits(canvas: &mut Canvas<'_>, lane: &Lane, client: NodeId) {
    const WIDTH_MIN: f64 = 4.0;
    let chart = canvas.chart;
    for wait in chart.waits.iter().filter(|wait| wait.client == client) {
        if canvas.x(wait.until_us) - canvas.x(wait.from_us) < WIDTH_MIN {
            continue;
        }
        let length = chart.duration(wait.until_us.min(chart.now_us).saturating_sub(wait.from_us));
        let texts = vec![chart.text("waits-for", &[("length", &length)]), chart.text("waits", &[])];
        let kind = BarKind::Absence(chart.hue(client));
        canvas.bar(lane, lane.bar, Bar { from_us: wait.from_us, until_us: wait.until_us, kind, texts });
    }
}

/// The room for a client's faults, just above its bar.
fn fault_strip(lane: &Lane) -> Area {
    const HEIGHT_MAX: f64 = 52.0;
    const GAP_ABOVE: f64 = 1.0;
    const GAP_BELOW: f64 = 3.0;
    let height = (lane.headroom.height - (GAP_ABOVE + GAP_BELOW)).clamp(1.0, HEIGHT_MAX);
    Area { top: lane.bar.top - GAP_BELOW - height, height, ..lane.bar }
}

/// Draws the holds of all clients without a lane of their own. They share this one, so each bar has its client's name.
pub(super) fn draw_others(canvas: &mut Canvas<'_>, lane: &Lane) {
    let chart = canvas.chart;
    let (first_us, _) = canvas.layout.axis.span();
    let mut holds = Vec::new();
    for hold in &chart.holds {
        if hold.until_us as f64 > first_us && canvas.layout.is_folded(hold.token.client) {
            let mut bars = bars(chart, hold);
            for bar in &mut bars {
                bar.texts = vec![chart.name(hold.token.client)];
            }
            holds.push(bars);
        }
    }
    canvas.stack(lane, holds);
}

/// The bars for a time in which a client believes that it holds the lock: while the lock service agrees, and after that. Either
/// may be empty. A third bar follows if the hold ends while the client is paused.
fn bars(chart: &Chart, hold: &Hold) -> Vec<Bar> {
    let backed_until_us = hold.backed_until_us.min(hold.until_us).max(hold.from_us);
    let mut bars = vec![backed_bar(chart, hold, backed_until_us), mistaken_bar(chart, hold, backed_until_us)];
    bars.extend(unaware_bar(chart, hold));
    bars
}

/// The bar for the part of a hold in which the lock service agrees that the client has the lock. Its texts name the kind of hold,
/// in the past tense for a plain lock that has ended in a playground. It shows a violation if the lock has too many holders.
fn backed_bar(chart: &Chart, hold: &Hold, until_us: u64) -> Bar {
    let is_excess = chart.is_excess(hold);
    let wordings: &[&str] = if is_excess {
        &["excess"]
    } else if hold.is_shared {
        &["shares"]
    } else if chart.has_many_keys() {
        &["holds-key"]
    } else if chart.permits > 1 {
        &["holds-permit"]
    } else if chart.is_live && hold.until_us <= chart.now_us {
        &["held", "held-key"]
    } else {
        &["holds", "holds-key"]
    };
    let hue = if is_excess { Role::Violated } else { chart.hue(hold.token.client) };
    Bar { from_us: hold.from_us, until_us, kind: BarKind::State(hue), texts: texts_about(chart, hold, wordings) }
}

/// The rest of a hold, in which only the client believes that it has the lock.
fn mistaken_bar(chart: &Chart, hold: &Hold, from_us: u64) -> Bar {
    let was_never_backed = from_us == hold.from_us;
    let wordings: &[&str] = if was_never_backed {
        &["wrongly-believes", "mistaken"]
    } else {
        &["still-believes", "still-believes-short", "mistaken"]
    };
    Bar { from_us, until_us: hold.until_us, kind: BarKind::State(Role::Violated), texts: texts_about(chart, hold, wordings) }
}

/// The rest of a pause during which a hold has ended. The client cannot notice that until it resumes.
fn unaware_bar(chart: &Chart, hold: &Hold) -> Option<Bar> {
    let pause =
        chart.outage_at(hold.token.client, hold.until_us).filter(|outage| outage.is_pause && outage.from_us < hold.until_us)?;
    let texts = texts_about(chart, hold, &["unaware", "unaware-short"]);
    Some(Bar { from_us: hold.until_us, until_us: pause.to_us.unwrap_or(OPEN), kind: BarKind::Absence(Role::Muted), texts })
}

/// These texts of the catalog, with the name of a hold's key filled in.
fn texts_about(chart: &Chart, hold: &Hold, wordings: &[&str]) -> Vec<String> {
    let key = words::key_name(hold.key.into());
    wordings.iter().map(|wording| chart.text(wording, &[("key", &key)])).collect()
}

/// Marks each past hold without a lease that is too brief for a bar.
pub(super) fn draw_brief_holds(canvas: &mut Canvas<'_>) {
    let chart = canvas.chart;
    let layout = canvas.layout;
    for hold in &chart.holds {
        let had_lease = hold.backed_until_us > hold.from_us;
        if had_lease || !canvas.shows(hold.until_us) || canvas.x(hold.until_us) - canvas.x(hold.from_us) >= BRIEF {
            continue;
        }
        let Some(lane) = layout.lane_of(hold.token.client) else { continue };
        let mark = Area { left: canvas.x(hold.from_us) - BRIEF / 2.0, width: BRIEF, ..lane.bar };
        canvas.sheet.span(mark, Fill::Solid(Role::Violated), &[]);
        let text = chart.text("holds-briefly", &[("key", &words::key_name(hold.key.into()))]);
        canvas.note(lane, hold.from_us, &text);
        label_brief_hold(canvas, lane, mark, text);
    }
}

/// Labels the mark of a hold that is too brief for a bar: to its right if there is room, or else to its left on a blank panel
/// that covers what is there. The label is left out if it would leave the plot or pass the cursor.
fn label_brief_hold(canvas: &mut Canvas<'_>, lane: &Lane, mark: Area, text: String) {
    const FONT_SIZE: f64 = 12.0;
    let label = Label::new(text, FONT_SIZE, Role::Violated).bold();
    let [right, (left, _), ..] = beside(mark.middle(), BRIEF, 0.0);
    let past = Area { width: canvas.x(OPEN) - lane.bar.left, ..canvas.layout.columns.plot };
    if canvas.sheet.label_inside(past, &label, &[right]).is_some() {
        return;
    }
    let area = label.area(left, Anchor::End);
    if past.contains(area) {
        canvas.sheet.panel(area.inset(0.5), Fill::Solid(Role::Paper));
        canvas.sheet.reserve(label.area(left.by(-BRIEF, 0.0), Anchor::End));
        canvas.sheet.write(&label, left, Anchor::End);
    }
}

/// Draws an arrow from each grant to the moment at which its client learns of it.
pub(super) fn draw_grants(canvas: &mut Canvas<'_>) {
    let chart = canvas.chart;
    let layout = canvas.layout;
    for (n, hold) in chart.holds.iter().enumerate().rev() {
        let client = hold.token.client;
        let Some(lane) = layout.lane(Subject::Client(client)) else { continue };
        // Of several holds under one grant, only the first gets an arrow.
        if !canvas.shows(hold.from_us) || chart.holds[..n].iter().any(|earlier| earlier.token == hold.token) {
            continue;
        }
        let Some(source) = nearest_source(canvas, hold, lane) else { continue };
        // A client's pause or crash is drawn above its bar, so an arrow from above would run through its text.
        if chart.outage_at(client, source.granted_us).is_some() && source.bar.top < lane.bar.top {
            continue;
        }
        draw_grant(canvas, hold, &source, lane.bar);
    }
}

/// The grants behind a hold, by the lock nodes and by the service as a whole.
fn grants_of<'a>(chart: &'a Chart, hold: &'a Hold) -> impl Iterator<Item = &'a Grant> {
    chart.keys.iter().chain(&chart.leases).filter(move |grant| grant.token == hold.token)
}

/// The start of a hold's grant arrow. Several lock nodes may have granted the hold, and the one whose lane is nearest to the
/// client's gives the shortest arrow. `None` if no grant has a lane.
fn nearest_source(canvas: &Canvas<'_>, hold: &Hold, client: &Lane) -> Option<GrantSource> {
    let mut nearest = None;
    let mut least_distance = f64::INFINITY;
    for grant in grants_of(canvas.chart, hold) {
        let Some(lane) = canvas.layout.lane(grant.node.map_or(Subject::Service, Subject::Node)) else { continue };
        let distance = (lane.bar.top - client.bar.top).abs();
        if distance < least_distance {
            least_distance = distance;
            nearest = Some(GrantSource { bar: lane.bar, granted_us: grant.from_us });
        }
    }
    nearest
}

/// Draws a labeled arrow from a grant to the start of its hold, between the facing edges of their bars.
fn draw_grant(canvas: &mut Canvas<'_>, hold: &Hold, source: &GrantSource, client_bar: Area) {
    const INDENT: f64 = 6.0;
    const LINE_WIDTH: f64 = 2.0;
    /// An arrow that is narrower than this counts as a vertical line, which texts avoid.
    const VERTICAL_WIDTH: f64 = 12.0;
    let is_upward = source.bar.top > client_bar.top;
    let from_x = (canvas.x(source.granted_us.min(hold.from_us)) + INDENT).min(client_bar.right());
    let to_x = (canvas.x(hold.from_us) + INDENT).min(client_bar.right());
    let from = Point::new(from_x, if is_upward { source.bar.top } else { source.bar.bottom() });
    let to = Point::new(to_x, if is_upward { client_bar.bottom() } else { client_bar.top });
    canvas.sheet.arrow(from, to, canvas.chart.hue(hold.token.client), LINE_WIDTH, Head::Filled);
    if to.x - from.x < VERTICAL_WIDTH {
        canvas.keep_clear(to.x, (from.y, to.y));
    }
    label_grant(canvas, hold, from, to);
}

/// Labels a grant's arrow near its tip. Without a lane for the service, the label counts the lock nodes that agreed.
fn label_grant(canvas: &mut Canvas<'_>, hold: &Hold, from: Point, to: Point) {
    const FROM_TIP_MAX: f64 = 26.0;
    const GAP: f64 = 9.0;
    let chart = canvas.chart;
    let texts = if canvas.layout.lane(Subject::Service).is_some() {
        vec![chart.text("granted", &[])]
    } else {
        let votes = chart.lock_nodes().filter(|node| grants_of(chart, hold).any(|grant| grant.node == Some(*node))).count();
        let args = [("votes", &*votes.to_string()), ("nodes", &*chart.lock_nodes().len().to_string())];
        vec![chart.text("granted-by", &args), chart.text("votes", &args)]
    };
    let hue = chart.hue(hold.token.client);
    let labels = texts.into_iter().map(|text| Label::new(text, canvas.font(), hue)).collect();
    let y = to.y + ((from.y - to.y) / 2.0).clamp(-FROM_TIP_MAX, FROM_TIP_MAX);
    canvas.label(labels, vec![(Point::new(to.x + GAP, y), Anchor::Start), (Point::new(from.x - GAP, y), Anchor::End)]);
}
