//! Chooses the large figure: a playground's holder, the stored value or, in a run without writes, the quantity that matters most.

use super::chart::{Chart, Hold, Outcome};
use super::state;
use crate::journal::history::OPEN;
use netsplit_base::NodeId;
use netsplit_drawing::figure::Figure;
use netsplit_words::{self as words, render};

/// The figure for the cursor's moment. Violations come first.
pub(super) fn of(chart: &Chart) -> Figure {
    let in_order =
        [lost_write, too_many_holders, present_holder, stored_value, time_without_leader, time_blocked, refusal, time_held];
    in_order.iter().find_map(|figure| figure(chart)).unwrap_or_else(|| holders(chart, &chart.holds_now().collect::<Vec<_>>()))
}

fn lost_write(chart: &Chart) -> Option<Figure> {
    let stored = chart.stored()?;
    let (old, new) = (stored.write, chart.overwritten_by(stored)?.write);
    let finding = chart.title("overwrote", &[("old", &chart.name(old.token.client)), ("new", &chart.value(new))]);
    let tokens = [("old", &*chart.token(old.fence)), ("new", &*chart.token(new.fence))];
    let remark = if (1..new.fence).contains(&old.fence) { chart.title("older", &tokens) } else { String::new() };
    Some(Figure { struck: new.value.to_string(), finding, remark, is_violated: true, ..stored_value(chart)? })
}

/// The client that holds a playground's lock now.
fn present_holder(chart: &Chart) -> Option<Figure> {
    if !chart.is_live {
        return None;
    }
    let holds = Vec::from_iter(chart.holds_now());
    let (value, finding) = match holds[..] {
        [] => (chart.title("no-holder", &[]), present_partition(chart).unwrap_or_default()),
        [hold] => {
            let fault = state::outage(chart, hold.token.client).or_else(|| present_partition(chart));
            (chart.name(hold.token.client), fault.unwrap_or_else(|| chart.token(hold.fence)))
        }
        _ => return Some(holders(chart, &holds)),
    };
    Some(Figure {
        title: chart.text("holds", &[]),
        is_value_first: true,
        value: render::capital(value),
        finding: render::capital(finding),
        remark: chart
            .stored()
            .map_or_else(String::new, |stored| chart.title("value-stored", &[("value", &chart.value(stored.write))])),
        ..Figure::default()
    })
}

/// The figure names a playground's partition, because steady traffic leaves its label no room among the lanes.
fn present_partition(chart: &Chart) -> Option<String> {
    let partition = chart.partitions.last()?;
    if partition.until_us == OPEN { Some(partition.text.clone()) } else { None }
}

fn stored_value(chart: &Chart) -> Option<Figure> {
    let Some(stored) = chart.stored() else {
        let figure = Figure { title: chart.title("stored", &[]), value: "–".to_owned(), ..Figure::default() };
        return chart.expects_writes.then(|| Figure { finding: chart.title("no-value", &[]), ..figure });
    };
    let title = chart
        .title(if chart.has_many_keys() { "value-for" } else { "stored" }, &[("key", &words::key_name(stored.write.key.into()))]);
    let rejected = chart.writes.iter().rfind(|write| write.outcome == Outcome::Rejected && write.until_us >= stored.from_us);
    let finding = match rejected.map(|write| write.write) {
        Some(write) if write.fence > 0 => chart.title("token-rejected", &[("token", &chart.token(write.fence))]),
        Some(write) => chart.title("write-rejected", &[("value", &write.value.to_string())]),
        None => chart.title("written-by", &[("client", &chart.name(stored.write.token.client))]),
    };
    Some(Figure { title, value: stored.write.value.to_string(), finding, ..Figure::default() })
}

fn holders(chart: &Chart, holds: &[&Hold]) -> Figure {
    let clients: Vec<NodeId> = holds.iter().map(|hold| hold.token.client).collect();
    let names = if clients.is_empty() { String::new() } else { render::nodes(chart.lang, &clients, chart.names.nodes) };
    Figure {
        title: chart.title("holders", &[]),
        value: holds.len().to_string(),
        finding: render::capital(names),
        ..Figure::default()
    }
}

fn holders_of(chart: &Chart, key: u32) -> Figure {
    holders(chart, &chart.holds_now().filter(|hold| hold.key == key).collect::<Vec<_>>())
}

fn too_many_holders(chart: &Chart) -> Option<Figure> {
    let contested = chart.holds_now().find(|hold| chart.is_contested(hold))?;
    let remark = if chart.permits > 1 { chart.title("allowed", &[("n", &chart.permits.to_string())]) } else { String::new() };
    Some(Figure { remark, is_violated: true, ..holders_of(chart, contested.key) })
}

/// The present holders, if another client has failed to get the lock from them.
fn refusal(chart: &Chart) -> Option<Figure> {
    let hold = chart.holds_now().last()?;
    let failed = chart.waits.iter().rfind(|wait| wait.has_failed && wait.from_us >= hold.from_us)?;
    Some(Figure {
        finding: chart.title("client-fails", &[("client", &chart.name(failed.client))]),
        ..holders_of(chart, hold.key)
    })
}

/// The latest gap between two Raft leaders.
fn time_without_leader(chart: &Chart) -> Option<Figure> {
    let last = chart.leaders.iter().rposition(|leader| leader.until_us != OPEN)?;
    let (from_us, until_us) =
        (chart.leaders[last].until_us, chart.leaders.get(last + 1).map_or(chart.now_us, |next| next.from_us));
    let hold = chart.holds.iter().rfind(|hold| hold.covers(from_us)).filter(|_| from_us < until_us)?;
    let key = if hold.covers(chart.now_us) { "still-holds" } else { (hold.until_us <= until_us).then_some("gave-up")? };
    Some(Figure {
        title: chart.title("time-without-leader", &[]),
        value: chart.duration(until_us - from_us),
        finding: chart.title(key, &[("client", &chart.name(hold.token.client))]),
        ..Figure::default()
    })
}

/// The time for which a lease outlasted its crashed holder.
fn time_blocked(chart: &Chart) -> Option<Figure> {
    let crash = chart.outages.iter().rfind(|outage| !outage.is_pause && chart.names.cluster.is_client(outage.node))?;
    let covers = |from_us, until_us| (from_us..until_us).contains(&crash.from_us);
    let lease = chart.leases.iter().rfind(|lease| lease.token.client == crash.node && covers(lease.from_us, lease.until_us))?;
    let until_us = if chart.expired_keys_block { chart.now_us } else { lease.until_us.min(chart.now_us) };
    Some(Figure {
        title: chart.title("time-blocked", &[]),
        value: chart.duration(until_us.saturating_sub(crash.from_us)),
        finding: chart.title("after-crash", &[("client", &chart.name(crash.node))]),
        ..Figure::default()
    })
}

/// The length of the latest Redlock hold as its client computed it, unless it was renewed.
fn time_held(chart: &Chart) -> Option<Figure> {
    let hold =
        chart.holds.last().filter(|hold| !chart.is_on_raft && hold.until_us.saturating_sub(hold.from_us) <= chart.ttl_us)?;
    Some(Figure {
        title: chart.title("time-held", &[]),
        // Rounded down, as in the sentence about the grant.
        value: words::duration(chart.lang, hold.until_us.saturating_sub(hold.from_us)),
        finding: chart
            .title("lease-length", &[("client", &chart.name(hold.token.client)), ("ttl", &chart.duration(chart.ttl_us))]),
        ..Figure::default()
    })
}
