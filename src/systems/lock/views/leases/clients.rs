//! The clients' lanes: their waits, beliefs and faults, and the arrows of their grants.

use super::canvas::{Bar, Canvas};
use super::chart::{Chart, Hold};
use super::layout::{Lane, Subject};
use crate::base::NodeId;
use crate::drawing::chip::Fill;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::marks::Head;
use crate::drawing::room::beside;
use crate::drawing::scene::{Anchor, Role};
use crate::systems::lock::journal::history::{Grant, OPEN};
use crate::words;

/// The width of the mark for a brief hold, pixels.
const BRIEF: f64 = 8.0;

pub(super) fn draw_client(canvas: &mut Canvas<'_>, lane: &Lane, client: NodeId) {
    let chart = canvas.chart;
    let waits = || chart.waits.iter().filter(move |wait| wait.client == client);
    for wait in waits() {
        if canvas.x(wait.until_us) - canvas.x(wait.from_us) < 4.0 {
            continue;
        }
        let length = chart.duration(wait.until_us.min(chart.now_us).saturating_sub(wait.from_us));
        let texts = vec![chart.text("waits-for", &[("length", &length)]), chart.text("waits", &[])];
        let style = Fill::Dashed(chart.hue(client));
        canvas.bar(lane, lane.bar, Bar { from_us: wait.from_us, until_us: wait.until_us, style, texts });
    }
    canvas.stack(lane, chart.holds_of(client).map(|hold| bars(chart, hold)).collect());
    let height = (lane.headroom.height - 4.0).clamp(1.0, 52.0);
    canvas.faults(lane, Area { top: lane.bar.top - 3.0 - height, height, ..lane.bar }, client);
    for wait in waits().filter(|wait| wait.has_failed) {
        canvas.mark(lane, wait.until_us, &[chart.text("fails", &[])]);
    }
}

/// The holds of all clients without a lane of their own.
pub(super) fn draw_others(canvas: &mut Canvas<'_>, lane: &Lane) {
    let (chart, layout) = (canvas.chart, canvas.layout);
    let named = |hold: &Hold| {
        let texts = vec![chart.name(hold.token.client)];
        bars(chart, hold).into_iter().map(|bar| Bar { texts: texts.clone(), ..bar }).collect()
    };
    let visible = chart.holds.iter().filter(|hold| hold.until_us as f64 > layout.axis.span().0);
    canvas.stack(lane, visible.filter(|hold| layout.is_folded(hold.token.client)).map(named).collect());
}

/// A hold as bars: the part that the lock service backs, then the part in which the client is wrong or cannot know.
fn bars(chart: &Chart, hold: &Hold) -> Vec<Bar> {
    let key = words::key_name(hold.key.into());
    let bar = |from_us, until_us, style, keys: &[&str]| Bar {
        from_us,
        until_us,
        style,
        texts: keys.iter().map(|text| chart.text(text, &[("key", &key)])).collect(),
    };
    let (hue, wrong) = (Fill::Tinted(chart.hue(hold.token.client)), Fill::Tinted(Role::Violated));
    let (style, keys): (_, &[&str]) = match hold {
        _ if chart.is_excess(hold) => (wrong, &["excess"]),
        Hold { is_shared: true, .. } => (hue, &["shares"]),
        _ if chart.has_many_keys() => (hue, &["holds-key"]),
        _ if chart.permits > 1 => (hue, &["holds-permit"]),
        _ if chart.is_playground && hold.until_us <= chart.now_us => (hue, &["held", "held-key"]),
        _ => (hue, &["holds", "holds-key"]),
    };
    let split_us = hold.backed_until_us.clamp(hold.from_us, hold.until_us.max(hold.from_us));
    let mistaken: &[&str] = if split_us == hold.from_us {
        &["wrongly-believes", "mistaken"]
    } else {
        &["still-believes", "still-believes-short", "mistaken"]
    };
    let mut bars = vec![bar(hold.from_us, split_us, style, keys), bar(split_us, hold.until_us, wrong, mistaken)];
    if let Some(pause) =
        chart.outage_at(hold.token.client, hold.until_us).filter(|outage| outage.is_pause && outage.from_us < hold.until_us)
    {
        bars.push(bar(hold.until_us, pause.to_us.unwrap_or(OPEN), Fill::Dashed(Role::Muted), &["unaware", "unaware-short"]));
    }
    bars
}

/// Marks each past hold without a lease that is too brief for a bar.
pub(super) fn draw_brief_holds(canvas: &mut Canvas<'_>) {
    let (chart, layout) = (canvas.chart, canvas.layout);
    for hold in chart.holds.iter().filter(|hold| hold.backed_until_us <= hold.from_us) {
        let is_brief = canvas.shows(hold.until_us) && canvas.x(hold.until_us) - canvas.x(hold.from_us) < BRIEF;
        let Some(lane) = layout.lane_of(hold.token.client).filter(|_| is_brief) else { continue };
        let mark = Area { left: canvas.x(hold.from_us) - BRIEF / 2.0, width: BRIEF, ..lane.bar };
        canvas.sheet.span(mark, Fill::Solid(Role::Violated), &[]);
        let text = chart.text("holds-briefly", &[("key", &words::key_name(hold.key.into()))]);
        canvas.note(lane, hold.from_us, &text);
        let label = Label::new(text, 12.0, Role::Violated).bold();
        let [right, (left, _), ..] = beside(mark.middle(), BRIEF, 0.0);
        let past = Area { width: canvas.x(OPEN) - lane.bar.left, ..layout.columns.plot };
        if canvas.sheet.label_inside(past, &label, &[right]).is_none() && past.contains(label.area(left, Anchor::End)) {
            canvas.sheet.panel(label.area(left, Anchor::End).inset(0.5), Fill::Solid(Role::Paper));
            canvas.sheet.reserve(label.area(left.by(-BRIEF, 0.0), Anchor::End));
            canvas.sheet.write(&label, left, Anchor::End);
        }
    }
}

/// Draws an arrow from each grant to the moment at which its client learns of it.
pub(super) fn draw_grants(canvas: &mut Canvas<'_>) {
    let (chart, layout) = (canvas.chart, canvas.layout);
    for (n, hold) in chart.holds.iter().enumerate().rev() {
        let is_first = || !chart.holds[..n].iter().any(|earlier| earlier.token == hold.token);
        let Some(lane) = layout.lane(Subject::Client(hold.token.client)).filter(|_| canvas.shows(hold.from_us) && is_first())
        else {
            continue;
        };
        let own = || chart.keys.iter().chain(&chart.leases).filter(|grant| grant.token == hold.token);
        let source = |grant: &Grant| Some((layout.lane(grant.node.map_or(Subject::Service, Subject::Node))?.bar, grant.from_us));
        let distance = |(bar, _): &(Area, u64)| (bar.top - lane.bar.top).abs();
        let Some((bar, granted_us)) = own().filter_map(source).min_by(|a, b| distance(a).total_cmp(&distance(b))) else {
            continue;
        };
        // The arrow would run through the pause's text.
        if chart.outage_at(hold.token.client, granted_us).is_some() && bar.top < lane.bar.top {
            continue;
        }
        let (from_y, to_y) = if bar.top > lane.bar.top { (bar.top, lane.bar.bottom()) } else { (bar.bottom(), lane.bar.top) };
        let x = |at_us: u64| (canvas.x(at_us) + 6.0).min(lane.bar.right());
        let (from, to) = (Point::new(x(granted_us.min(hold.from_us)), from_y), Point::new(x(hold.from_us), to_y));
        let hue = chart.hue(hold.token.client);
        canvas.sheet.arrow(from, to, hue, 2.0, Head::Filled);
        if to.x - from.x < 12.0 {
            canvas.keep_clear(to.x, (from.y, to.y));
        }
        let mut texts = vec![chart.text("granted", &[])];
        if layout.lane(Subject::Service).is_none() {
            let votes = chart.lock_nodes().filter(|node| own().any(|grant| grant.node == Some(*node))).count().to_string();
            let args = [("votes", &*votes), ("nodes", &*chart.lock_nodes().len().to_string())];
            texts = vec![chart.text("granted-by", &args), chart.text("votes", &args)];
        }
        let y = to.y + ((from.y - to.y) / 2.0).clamp(-26.0, 26.0);
        let places = vec![(Point::new(to.x + 9.0, y), Anchor::Start), (Point::new(from.x - 9.0, y), Anchor::End)];
        canvas.label(texts.into_iter().map(|text| Label::new(text, canvas.font(), hue)).collect(), places);
    }
}
