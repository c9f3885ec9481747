//! The places that the map must show. A playground on a phone closes in on the regions in trouble.

use super::MapInput;
use crate::core::places::{PLACES, round_trip_us};
use crate::traffic::RegionTraffic;
use netsplit_base::NodeId;
use netsplit_drawing::layout::NARROW;
use netsplit_drawing::sides::separated_nodes;

/// The places of all regions and users.
pub(super) fn all_places(input: &MapInput<'_>) -> Vec<u8> {
    let regions = input.traffic.regions.iter().map(|region| region.place);
    regions.chain(input.traffic.users.iter().map(|users| users.place)).collect()
}

/// The places around the regions in trouble. `None` if the map shows all.
pub(super) fn close_up(input: &MapInput<'_>, sides: &[Vec<NodeId>], is_playground: bool) -> Option<Vec<u8>> {
    let regions = &input.traffic.regions;
    let separated = Vec::from_iter(separated_nodes(sides).into_iter().map(|(_, node)| node));
    // A rift between users concerns the whole map.
    let is_local = separated.iter().all(|node| regions.iter().any(|region| region.node == *node));
    let mut places = Vec::new();
    if is_playground && input.options.width < NARROW && is_local {
        for region in regions {
            let has_fault = !region.runs || region.fails_percent > 0 || region.slower_us > 0 || separated.contains(&region.node);
            if has_fault || !region.is_healthy {
                add_surroundings(&mut places, input, region);
            }
        }
    }
    let shown = regions.iter().filter(|region| places.contains(&region.place)).count();
    (1..regions.len()).contains(&shown).then_some(places)
}

/// Adds a region, the users nearest to it, and the regions nearby to which they would go instead.
fn add_surroundings(places: &mut Vec<u8>, input: &MapInput<'_>, region: &RegionTraffic) {
    /// A quarter of the globe, in tenths of a degree.
    const NEARBY: u32 = 900;
    let longitude = |place: u8| PLACES[usize::from(place)].longitude;
    places.push(region.place);
    for users in &input.traffic.users {
        let others = input.traffic.regions.iter().map(|other| other.place).filter(|place| *place != region.place);
        let Some(fallback) = others.min_by_key(|place| round_trip_us(users.place, *place)) else { continue };
        if round_trip_us(users.place, region.place) > round_trip_us(users.place, fallback) {
            continue;
        }
        places.push(users.place);
        if longitude(fallback).abs_diff(longitude(region.place)) < NEARBY {
            places.push(fallback);
        }
    }
}
