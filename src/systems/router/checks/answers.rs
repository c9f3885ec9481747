//! An answer names what the policy allows, for the records and the health of that moment.

use super::notes;
use super::{Falls, P};
use crate::base::Note;
use crate::sim::trace::Event;
use crate::systems::router::core::config::{Config, Regions};
use crate::systems::router::core::dns::{Answered, Dns};
use crate::systems::router::core::places::{PLACES, distance_km, round_trip_us};
use crate::systems::router::core::policy::{ANSWERS_MAX, Policy};

/// The DNS service may have answered.
pub(super) fn check(event: &Event, config: &Config, dns: &Dns, falls: &mut Falls) {
    let Some(Answered { to, regions }) = dns.last() else { return };
    let allowed = allowed(config, dns, config.place(to));
    let is_right = match config.policy {
        Policy::Multivalue => regions.len() == allowed.len().min(ANSWERS_MAX),
        _ => regions.len() == u32::from(!allowed.is_empty()),
    };
    if is_right && regions.and(allowed) == regions {
        return;
    }
    let (at_us, client) = (event.at_us, u64::from(to.0));
    match regions.iter().find(|region| !allowed.has(*region)) {
        Some(wrong) => {
            let node = config.region(wrong);
            let note = Note::new(&notes::ANSWERS_BY_POLICY_VIOLATED, [at_us, client, node.0.into()]);
            falls.at(P::AnswersByPolicy, event, note, &[], &[to, node]);
        }
        None => {
            let note = Note::new(&notes::ANSWERS_BY_POLICY_VIOLATED_NONE, [at_us, client]);
            falls.at(P::AnswersByPolicy, event, note, &[], &[to]);
        }
    }
}

/// The regions that an answer to a resolver at `here` may name: each alone, or several if the policy names several.
fn allowed(config: &Config, dns: &Dns, here: u8) -> Regions {
    let place = |region: u8| config.regions[usize::from(region)].place;
    let keep = |of: Regions, holds: &dyn Fn(u8) -> bool| {
        Regions(of.iter().filter(|region| holds(*region)).map(|region| 1 << region).sum())
    };
    let listed = keep(config.all_regions(), &|region| !dns.drained().has(region));
    let best = |of: Regions| if of.and(dns.healthy()).is_empty() { of } else { of.and(dns.healthy()) };
    let pool = best(listed);
    let least = |cost: &dyn Fn(u8) -> u64| keep(pool, &|region| pool.iter().all(|other| cost(region) <= cost(other)));
    let first = |of: Regions| keep(of, &|region| of.iter().all(|other| region <= other));
    match config.policy {
        Policy::Multivalue => pool,
        Policy::Latency => least(&|region| round_trip_us(place(region), here)),
        Policy::Geoproximity => least(&|region| {
            let km = u64::from(distance_km(place(region), here));
            match i64::from(config.regions[usize::from(region)].bias) {
                bias @ 0.. => km * (100 - bias).unsigned_abs() / 100,
                bias => km * 100 / (100 + bias).unsigned_abs(),
            }
        }),
        Policy::Weighted => {
            let weighs = keep(pool, &|region| dns.weights()[usize::from(region)] > 0);
            if weighs.is_empty() { pool } else { weighs }
        }
        Policy::Failover => {
            let primary = first(listed);
            let secondary = first(Regions(listed.0 & !primary.0));
            let takes_over = primary.and(dns.healthy()).is_empty() && !secondary.and(dns.healthy()).is_empty();
            if takes_over { secondary } else { primary }
        }
        Policy::Geolocation => {
            let at = |region: u8| PLACES[usize::from(place(region))];
            let own = PLACES[usize::from(here)];
            let country = first(keep(listed, &|region| at(region).country == own.country));
            let continent = first(keep(listed, &|region| at(region).continent == own.continent));
            let default = if config.has_default { first(listed) } else { Regions::default() };
            let areas = [country, continent, default];
            let healthy = areas.iter().find(|area| !area.and(dns.healthy()).is_empty());
            healthy.or_else(|| areas.iter().find(|area| !area.is_empty())).copied().unwrap_or_default()
        }
    }
}
