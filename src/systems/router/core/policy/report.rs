//! Reports the operands behind an answer, for the algorithm beside the picture.

use super::{Policy, Records, areas, counted_km, latency_us, union};
use crate::core::config::{Config, Regions};
use crate::core::decisions;
use crate::core::role::Role;
use netsplit_base::NodeId;
use netsplit_node::Effects;

/// Reports how the policy has come to name these regions in its answer to some users.
pub(in crate::core) fn answer(config: &Config, records: &Records<'_>, users: NodeId, named: Regions, out: &mut Effects<Role>) {
    let place = config.place(users);
    let users = users.0.into();
    let is_by_area = config.policy == Policy::Geolocation;
    let matching = if is_by_area { union(areas(config, records, place)) } else { records.listed };
    let healthy = matching.and(records.healthy);
    let answers = (!named.is_empty()).into();
    out.decision(&decisions::FILTERS, [users, matching.len().into(), healthy.len().into()]);
    if matching.is_empty() {
        if is_by_area {
            out.decision(&decisions::MATCHES_NO_RECORD, [users, answers]);
        }
        return;
    }
    if healthy.is_empty() && config.policy != Policy::Failover {
        out.decision(&decisions::LACKS_HEALTHY, [matching.len().into(), healthy.len().into(), answers]);
    }
    let Some(region) = named.iter().next() else { return };
    let eligible = config.rules.eligible(healthy, matching);
    match config.policy {
        Policy::Latency => {
            let cost = |region| latency_us(config, region, place);
            out.decision(&decisions::PICKS_FASTEST, with_second_best(users, region, eligible, cost));
        }
        Policy::Geoproximity => {
            let cost = |region| counted_km(config, region, place).into();
            out.decision(&decisions::PICKS_NEAREST, with_second_best(users, region, eligible, cost));
        }
        Policy::Geolocation => out.decision(&decisions::PICKS_BY_AREA, [users, node(region)]),
        Policy::Weighted => {
            let weight = |region: u8| u64::from(records.weights[usize::from(region)]);
            out.decision(&decisions::DRAWS, [users, node(region), weight(region), eligible.iter().map(weight).sum()]);
        }
        Policy::Failover => by_rank(records, region, out),
        Policy::Multivalue => out.decision(&decisions::LISTS, [users, named.len().into(), eligible.len().into()]),
    }
}

/// The users, the chosen region with its cost, and the cheapest other region with its cost.
fn with_second_best(users: u64, region: u8, eligible: Regions, cost: impl Fn(u8) -> u64) -> [u64; 5] {
    let other = eligible.set(region, false).iter().min_by_key(|other| cost(*other)).unwrap_or(region);
    [users, node(region), cost(region), node(other), cost(other)]
}

fn by_rank(records: &Records<'_>, region: u8, out: &mut Effects<Role>) {
    let mut listed = records.listed.iter();
    let Some(primary) = listed.next() else { return };
    let primary_is_healthy = records.healthy.has(primary);
    let secondary_is_healthy = listed.next().is_some_and(|secondary| records.healthy.has(secondary));
    out.decision(
        &decisions::PICKS_BY_RANK,
        [node(region), node(primary), primary_is_healthy.into(), secondary_is_healthy.into()],
    );
}

fn node(region: u8) -> u64 {
    Config::region_node(region).0.into()
}
