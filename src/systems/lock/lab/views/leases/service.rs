//! The lanes of the lock service: its leases, the keys of single nodes, and Raft's leaders.

use super::canvas::{Bar, BarKind, Canvas};
use super::chart::Chart;
use super::layout::{Lane, Subject};
use crate::journal::history::{End, Grant, OPEN};
use netsplit_base::NodeId;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_words as words;

pub(super) fn draw_service(canvas: &mut Canvas<'_>, lane: &Lane) {
    let chart = canvas.chart;
    let delays = chart.delays.iter().map(|delay| {
        let texts = vec![chart.title("delay", &[])];
        vec![Bar { from_us: delay.from_us, until_us: delay.until_us, kind: BarKind::Obstacle, texts }]
    });
    draw_grants(canvas, lane, chart.leases.iter().collect(), delays.collect());
    for lease in chart.leases.iter().filter(|lease| lease.end == End::Release) {
        if chart.holds.iter().any(|hold| hold.token == lease.token && hold.until_us > lease.until_us) {
            canvas.mark(lane, lease.until_us, &[chart.text("deleted", &[])]);
        }
    }
}

pub(super) fn draw_node(canvas: &mut Canvas<'_>, lane: &Lane, node: NodeId) {
    let chart = canvas.chart;
    let keys: Vec<&Grant> = chart.keys.iter().filter(|grant| grant.node == Some(node)).collect();
    draw_grants(canvas, lane, keys.clone(), Vec::new());
    canvas.faults(lane, lane.bar, node);
    for lost in keys.iter().filter(|grant| grant.end == End::Crash && !chart.keys_survive_crashes) {
        canvas.mark(lane, lost.until_us, &[chart.text("lost", &[]), chart.text("lost-short", &[])]);
    }
}

/// Draws grants and further bars. A notch marks the latest renewal of each grant.
fn draw_grants(canvas: &mut Canvas<'_>, lane: &Lane, mut grants: Vec<&Grant>, mut groups: Vec<Vec<Bar>>) {
    let chart = canvas.chart;
    grants.retain(|grant| chart.expired_keys_block || canvas.area(lane.bar, grant.from_us, grant.until_us).is_some());
    groups.extend(grants.iter().map(|grant| bars(chart, grant)));
    canvas.stack(lane, groups);
    for renewed_us in grants.iter().filter_map(|grant| grant.renewed_us).filter(|_| !chart.is_on_raft) {
        if canvas.shows(renewed_us) {
            let top = Point::new(canvas.x(renewed_us), lane.bar.top);
            canvas.sheet.push(Shape::line(top, top.by(0.0, lane.bar.height)).outlined(Role::Paper, 2.0));
            canvas.keep_clear(top.x, (top.y, lane.bar.bottom()));
            let text = chart.text("renewed", &[("at", &chart.duration(renewed_us))]);
            canvas.note(lane, renewed_us, &text);
            let places = [Anchor::Middle, Anchor::End].map(|anchor| (top.by(0.0, -10.0), anchor));
            canvas.label(vec![Label::new(text, canvas.font(), Role::Ink)], places.to_vec());
        }
    }
}

fn bars(chart: &Chart, grant: &Grant) -> Vec<Bar> {
    let (client, key) = (chart.name(grant.token.client), words::key_name(grant.key.into()));
    let is_nominal = chart.is_on_raft || grant.renewed_us.is_some();
    let ttl = chart.duration(if is_nominal { chart.ttl_us } else { grant.expires_us.saturating_sub(grant.from_us) });
    let keys: &[&str] = match grant.node {
        _ if chart.has_many_keys() => &["lease-on"],
        Some(_) => &["key", "holder"],
        None if grant.renewed_us.is_some() => &["lease-renewed", "lease", "holder"],
        None => &["lease-for", "lease", "holder"],
    };
    let texts = keys.iter().map(|text| chart.title(text, &[("client", &client), ("key", &key), ("ttl", &ttl)])).collect();
    let mut bars = vec![Bar {
        from_us: grant.from_us,
        until_us: grant.until_us,
        kind: BarKind::Record(chart.hue(grant.token.client)),
        texts,
    }];
    if chart.expired_keys_block && !chart.is_on_raft && grant.end == End::Expiry {
        let until_us = grant.node.and_then(|node| chart.crash_after(node, grant.until_us)).unwrap_or(OPEN);
        let texts = vec![chart.title("blocks", &[]), chart.title("blocked", &[])];
        bars.push(Bar { from_us: grant.until_us, until_us, kind: BarKind::State(Role::Violated), texts });
    }
    bars
}

pub(super) fn draw_leaders(canvas: &mut Canvas<'_>, lane: &Lane) {
    let chart = canvas.chart;
    for (n, leader) in chart.leaders.iter().enumerate() {
        let name = chart.name(leader.node);
        let takes_over = n > 0 && chart.leases.iter().any(|lease| (lease.from_us..lease.until_us).contains(&leader.from_us));
        let keys = &["restarts-leases", "leads"][usize::from(!takes_over)..];
        let texts = keys.iter().map(|key| chart.text(key, &[("node", &name)])).chain([name.clone()]).collect();
        canvas.bar(
            lane,
            lane.bar,
            Bar { from_us: leader.from_us, until_us: leader.until_us, kind: BarKind::State(Role::Ink), texts },
        );
    }
    for leader in &chart.leaders {
        let own = chart.outages.iter().filter(|outage| outage.node == leader.node);
        for outage in own.filter(|outage| (leader.from_us..=leader.until_us).contains(&outage.from_us)) {
            let key = if outage.is_pause { "node-pauses" } else { "node-crashes" };
            canvas.mark(lane, outage.from_us, &[chart.text(key, &[("node", &chart.name(leader.node))])]);
        }
    }
}

/// Draws a line from each expiry of a lease to its holder's lane.
pub(super) fn draw_expiries(canvas: &mut Canvas<'_>) {
    let (chart, layout) = (canvas.chart, canvas.layout);
    let Some(service) = layout.lane(Subject::Service) else { return };
    for lease in chart.leases.iter().rev().filter(|lease| lease.end == End::Expiry) {
        let Some(lane) = layout.lane(Subject::Client(lease.token.client)).filter(|_| canvas.shows(lease.until_us)) else {
            continue;
        };
        let dot = Point::new(canvas.x(lease.until_us), lane.bar.top - (lane.headroom.height / 2.0 + 1.0).min(29.0));
        let foot = if dot.y < service.bar.top { service.bar.bottom() } else { service.bar.top };
        canvas.sheet.push(Shape::line(dot, Point::new(dot.x, foot)).outlined(Role::Ink, 2.5));
        canvas.sheet.push(Shape::circle(dot, canvas.font() * 0.4).filled(Role::Ink));
        canvas.sheet.reserve(Area::around(dot, 6.0, 4.0));
        canvas.keep_clear(dot.x, (dot.y, foot));
        let at = chart.duration(lease.until_us);
        let texts = ["expires-at", "expires"].map(|key| chart.title(key, &[("at", &at)]));
        canvas.note(service, lease.until_us, &texts[1]);
        let gap = Point::new(dot.x, service.headroom.middle().y);
        let places = [dot, gap]
            .into_iter()
            .take(if dot.y < gap.y { 2 } else { 1 })
            .flat_map(|at| [(at.by(10.0, 0.0), Anchor::Start), (at.by(-10.0, 0.0), Anchor::End)]);
        canvas.label(texts.map(|text| Label::new(text, canvas.font(), Role::Ink).bold()).to_vec(), places.collect());
    }
}
