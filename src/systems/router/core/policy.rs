//! Which regions an answer names: the routing policies of Route 53.

pub(super) mod report;

use super::config::{Config, Regions};
use super::places::{PLACES, distance_km, round_trip_us};
use netsplit_base::random::in_range;

/// How queries are answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Policy {
    /// With the region that has the lowest latency to the place of the resolver, by a table of medians.
    Latency,
    /// With a region of the smallest area that the place is in: its state, its country, its continent, else the default record.
    Geolocation,
    /// With the nearest region, after each region's bias.
    Geoproximity,
    /// With one drawn by weight.
    Weighted,
    /// With the first region while it is healthy, otherwise with the second.
    Failover,
    /// With up to eight.
    Multivalue,
}

impl Policy {
    /// All of them, by number.
    pub const ALL: [Policy; 6] =
        [Policy::Latency, Policy::Geolocation, Policy::Geoproximity, Policy::Weighted, Policy::Failover, Policy::Multivalue];
    /// Their names in plans, by number.
    pub const NAMES: &'static [&'static str] = &["latency", "geolocation", "geoproximity", "weighted", "failover", "multivalue"];
}

/// The most regions that an answer names.
pub const ANSWERS_MAX: u32 = 8;

/// The data from which the DNS service builds an answer.
#[derive(Clone, Debug)]
pub struct Records<'a> {
    /// Regions that have a record.
    pub listed: Regions,
    /// Those that are healthy.
    pub healthy: Regions,
    /// The weight of each region.
    pub weights: &'a [u32],
}

/// The regions that an answer to a resolver at `place` names; none if there is no record for it.
pub fn answer(config: &Config, records: &Records<'_>, place: u8, draw: u64) -> Regions {
    let eligible = |of: Regions| config.rules.eligible(of.and(records.healthy), of);
    let one = |region: Option<u8>| region.map_or(Regions::default(), Regions::only);
    match config.policy {
        Policy::Latency => one(eligible(records.listed).iter().min_by_key(|region| latency_us(config, *region, place))),
        Policy::Geoproximity => one(eligible(records.listed).iter().min_by_key(|region| counted_km(config, *region, place))),
        Policy::Geolocation => geolocation(config, records, place),
        Policy::Weighted => one(weighted(config, eligible(records.listed), records.weights, draw)),
        Policy::Failover => {
            let mut listed = records.listed.iter();
            let (Some(primary), secondary) = (listed.next(), listed.next()) else { return Regions::default() };
            let is_healthy = |region| records.healthy.has(region);
            let secondary = secondary.filter(|second| config.rules.fails_over(is_healthy(primary), is_healthy(*second)));
            Regions::only(secondary.unwrap_or(primary))
        }
        Policy::Multivalue => some(eligible(records.listed), draw),
    }
}

/// The regions that an answer to a resolver at `place` can name, whatever the draw.
pub(crate) fn candidates(config: &Config, records: &Records<'_>, place: u8) -> Regions {
    let eligible = config.rules.eligible(records.listed.and(records.healthy), records.listed);
    match config.policy {
        Policy::Multivalue => eligible,
        Policy::Weighted => {
            let weight = |region: u8| records.weights[usize::from(region)];
            let sum = eligible.iter().map(weight).sum();
            eligible.filter(|region| config.rules.share(weight(region), sum) > 0)
        }
        _ => answer(config, records, place, 0),
    }
}

/// Where a payment may be retried: the answer that the policy gives if the regions that were tried count as unhealthy, without
/// those. Real DNS has no such query. It stands for a client that knows which regions may serve it.
pub(super) fn other(config: &Config, records: &Records<'_>, place: u8, tried: Regions, draw: u64) -> Regions {
    let mut records = records.clone();
    // One failed payment is no reason to use a region of weight 0.
    let weighted = records.listed.filter(|region| records.weights[usize::from(region)] > 0);
    if config.policy == Policy::Weighted && !weighted.and(records.healthy).is_empty() {
        records.listed = weighted;
    }
    records.healthy = records.healthy.without(tried);
    answer(config, &records, place, draw).without(tried)
}

fn latency_us(config: &Config, region: u8, place: u8) -> u64 {
    round_trip_us(config.regions[usize::from(region)].place, place)
}

fn counted_km(config: &Config, region: u8, place: u8) -> u32 {
    let region = &config.regions[usize::from(region)];
    config.rules.counted_km(distance_km(region.place, place), region.bias)
}

/// The regions in each area that a place is in, from the smallest area to the default record.
///
/// The smallest area is the region's own place. Route 53 has such records only for US states; here Osaka gets one beside Tokyo, too.
fn areas(config: &Config, records: &Records<'_>, place: u8) -> [Regions; 4] {
    let here = PLACES[usize::from(place)];
    let of = |region: u8| PLACES[usize::from(config.regions[usize::from(region)].place)];
    let first = |regions: Regions| regions.iter().next().map_or(Regions::default(), Regions::only);
    let state = records.listed.filter(|region| of(region) == here);
    let country = records.listed.filter(|region| of(region).country == here.country);
    let continent = records.listed.filter(|region| of(region).continent == here.continent);
    let default = if config.has_default { first(records.listed) } else { Regions::default() };
    if config.old.knows_one_region_per_area {
        [first(country), first(country), first(continent), default]
    } else {
        [state, country, continent, default]
    }
}

fn union(areas: [Regions; 4]) -> Regions {
    areas.iter().fold(Regions::default(), |all, area| Regions(all.0 | area.0))
}

/// The first healthy region of the smallest area that the place is in and that has one.
fn geolocation(config: &Config, records: &Records<'_>, place: u8) -> Regions {
    let areas = areas(config, records, place);
    let matching = union(areas);
    let eligible = config.rules.eligible(matching.and(records.healthy), matching);
    let smallest = areas.iter().find_map(|area| area.and(eligible).iter().next());
    let chosen = if matching.is_empty() { config.rules.unmatched(records.listed.iter().next()) } else { smallest };
    chosen.map_or(Regions::default(), Regions::only)
}

fn weighted(config: &Config, eligible: Regions, weights: &[u32], draw: u64) -> Option<u8> {
    let weight = |region: u8| weights.get(usize::from(region)).copied().unwrap_or(0);
    let sum = eligible.iter().map(weight).sum();
    let share = |region| u64::from(config.rules.share(weight(region), sum));
    let shares: u64 = eligible.iter().map(share).sum();
    let mut left = in_range(draw, 0, shares.saturating_sub(1));
    eligible.iter().find(|region| {
        let is_it = left < share(*region);
        left = left.saturating_sub(share(*region));
        is_it
    })
}

/// Up to [`ANSWERS_MAX`] of them; of more, a random run in their order.
fn some(eligible: Regions, draw: u64) -> Regions {
    if eligible.len() <= ANSWERS_MAX {
        return eligible;
    }
    let first = in_range(draw, 0, u64::from(eligible.len()) - 1) as usize;
    let run = eligible.iter().chain(eligible.iter()).skip(first).take(ANSWERS_MAX as usize);
    run.fold(Regions::default(), |run, region| run.set(region, true))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::config::RegionConfig;
    use crate::core::places::named;
    use crate::core::rules::Rules;

    const REGION: RegionConfig =
        RegionConfig { place: 0, weight: 100, bias: 0, capacity: 1, queue: 0, service_us: 0, deep_check: false };

    fn config(policy: Policy, regions: &[&str]) -> Config {
        let region = |name: &&str| RegionConfig { place: named(name).expect("a place"), ..REGION };
        Config {
            policy,
            ttl_us: 0,
            has_default: false,
            healthy_percent: 18,
            timeout_us: 1,
            attempts: 1,
            regions: regions.iter().map(region).collect(),
            checkers: Vec::new(),
            users: Vec::new(),
            seed: 0,
            rules: Rules::RIGHT,
            old: Default::default(),
        }
    }

    /// The places of the regions that an answer names, by an even spread of draws; regions that are healthy have a 1 in `healthy`.
    fn answers(config: &Config, healthy: u32, weights: &[u32], from: &str) -> Vec<(&'static str, usize)> {
        let records = Records { listed: config.all_regions(), healthy: Regions(healthy), weights };
        let place = named(from).expect("a place");
        let named = |draw: u64| answer(config, &records, place, draw << 56);
        let count = |region: u8| (0..256).filter(|draw| named(*draw).has(region)).count();
        let told = |region: u8| (PLACES[usize::from(config.regions[usize::from(region)].place)].name, count(region));
        config.all_regions().iter().map(told).filter(|(_, count)| *count > 0).collect()
    }

    #[test]
    fn latency_takes_the_fastest_that_is_healthy_and_the_fastest_of_all_if_none_is() {
        let config = config(Policy::Latency, &["São Paulo", "Ireland", "Tokyo"]);
        assert_eq!(answers(&config, 0b111, &[], "Cape Town"), [("Ireland", 256)]);
        assert_eq!(answers(&config, 0b101, &[], "Cape Town"), [("São Paulo", 256)]);
        assert_eq!(answers(&config, 0, &[], "Cape Town"), [("Ireland", 256)]);
    }

    #[test]
    fn geoproximity_takes_the_nearest_after_the_bias() {
        let mut config = config(Policy::Geoproximity, &["São Paulo", "Ireland"]);
        assert_eq!(answers(&config, 0b11, &[], "Cape Town"), [("São Paulo", 256)]);
        config.regions[1].bias = 40;
        assert_eq!(answers(&config, 0b11, &[], "Cape Town"), [("Ireland", 256)]);
        (config.regions[0].bias, config.regions[1].bias) = (-40, 0);
        assert_eq!(answers(&config, 0b11, &[], "Cape Town"), [("Ireland", 256)]);
    }

    #[test]
    fn geolocation_takes_the_smallest_area_and_knows_nobody_outside() {
        let mut config = config(Policy::Geolocation, &["Virginia", "Ireland", "Paris"]);
        assert_eq!(answers(&config, 0b111, &[], "Paris"), [("Paris", 256)]);
        assert_eq!(answers(&config, 0b011, &[], "Paris"), [("Ireland", 256)], "its continent comes next");
        assert_eq!(answers(&config, 0b001, &[], "Paris"), [("Paris", 256)], "Virginia is not for Europe");
        assert_eq!(answers(&config, 0b111, &[], "Tokyo"), []);
        config.has_default = true;
        assert_eq!(answers(&config, 0b111, &[], "Tokyo"), [("Virginia", 256)]);
    }

    #[test]
    fn geolocation_uses_every_region_of_an_area_before_it_fails_open() {
        let config = config(Policy::Geolocation, &["Virginia", "Oregon", "Tokyo", "Osaka", "Ireland", "London"]);
        for (from, healthy, takes) in [
            ("Oregon", 0b111111, "Oregon"),
            ("Oregon", 0b111101, "Virginia"),
            ("Oregon", 0b111100, "Oregon"),
            ("Ohio", 0b111111, "Virginia"),
            ("Ohio", 0b111110, "Oregon"),
            ("Montreal", 0b111110, "Oregon"),
            ("Osaka", 0b111111, "Osaka"),
            ("Seoul", 0b111011, "Osaka"),
            ("Paris", 0b101111, "London"),
        ] {
            assert_eq!(answers(&config, healthy, &[], from), [(takes, 256)], "{from}, {healthy:b}");
        }
    }

    #[test]
    fn weights_divide_answers_and_0_means_never_unless_all_have_it() {
        let config = config(Policy::Weighted, &["Ireland", "Oregon", "Tokyo"]);
        assert_eq!(answers(&config, 0b111, &[3, 1, 0], "Paris"), [("Ireland", 192), ("Oregon", 64)]);
        assert_eq!(answers(&config, 0b111, &[255, 1, 0], "Paris"), [("Ireland", 255), ("Oregon", 1)]);
        assert_eq!(answers(&config, 0b100, &[3, 1, 0], "Paris"), [("Tokyo", 256)], "the others are unhealthy");
        assert_eq!(answers(&config, 0b011, &[0, 0, 0], "Paris"), [("Ireland", 128), ("Oregon", 128)]);
    }

    #[test]
    fn failover_stays_with_the_first_unless_the_second_is_better() {
        let config = config(Policy::Failover, &["Ireland", "Oregon", "Tokyo"]);
        for (healthy, takes) in [(0b111, "Ireland"), (0b110, "Oregon"), (0b100, "Ireland"), (0, "Ireland")] {
            assert_eq!(answers(&config, healthy, &[], "Paris"), [(takes, 256)], "{healthy:b}");
        }
    }

    #[test]
    fn a_multivalue_answer_names_up_to_eight() {
        let names: Vec<&str> = PLACES.iter().map(|place| place.name).take(16).collect();
        let all = answers(&config(Policy::Multivalue, &names), 0xFFFF, &[], "Paris");
        assert_eq!((all.len(), all.iter().map(|(_, count)| count).sum::<usize>()), (16, 8 * 256));
        let few = answers(&config(Policy::Multivalue, &names[..3]), 0b101, &[], "Paris");
        assert_eq!(few, [("Virginia", 256), ("California", 256)]);
    }
}
