//! The state of regions and checkers in words, shared by the cards on the map, their descriptions, the switches and the list of
//! active faults.

use super::traffic::{RegionTraffic, Traffic};
use netsplit_words::{self as words, Lang, render};

/// A region's conditions as a word or two each: `failing`, `overloaded`.
pub(super) fn labels(lang: Lang, region: &RegionTraffic) -> Vec<String> {
    conditions(region).map(|name| words::format(lang, &format!("router.map.{name}"), &[])).collect()
}

/// The same with the share of requests that a failing region fails.
pub(super) fn long_labels(lang: Lang, region: &RegionTraffic) -> Vec<String> {
    let percent = region.fails_percent.to_string();
    let label = |name| match name {
        "erring" => words::format(lang, "router.map.erring.share", &[("percent", &percent)]),
        _ => words::format(lang, &format!("router.map.{name}"), &[]),
    };
    conditions(region).map(label).collect()
}

/// The same as sentences with their figures, about the region with this name.
pub(super) fn sentences(lang: Lang, region: &RegionTraffic, name: &str) -> Vec<String> {
    let (percent, by) = (region.fails_percent.to_string(), words::duration(lang, region.slower_us));
    let args = [("region", name), ("percent", &percent), ("by", &by), ("load", &render::count(lang, region.load_percent()))];
    conditions(region).map(|name| words::format_sentence(lang, &format!("router.fault.{name}"), &args)).collect()
}

/// The sentence about one condition, if the region is in it.
pub(super) fn sentence(lang: Lang, region: &RegionTraffic, name: &str, condition: &str) -> Option<String> {
    let index = conditions(region).position(|active| active == condition)?;
    Some(sentences(lang, region, name).swap_remove(index))
}

/// A checker's vote, by its place among the checkers: `finds 2 of 3 healthy`.
pub(super) fn vote(lang: Lang, traffic: &Traffic, checker: usize) -> String {
    let healthy = traffic.regions.iter().filter(|region| region.health[checker]).count();
    let key = if traffic.checkers[checker].has_vote { "router.map.reaches" } else { "router.map.no-vote" };
    words::format(lang, key, &[("n", &healthy.to_string()), ("regions", &traffic.regions.len().to_string())])
}

/// The number of a region's conditions that the user caused. They come first.
pub(super) fn faults(region: &RegionTraffic) -> usize {
    conditions(region).count() - usize::from(region.is_overloaded())
}

fn conditions(region: &RegionTraffic) -> impl Iterator<Item = &'static str> {
    let all = [
        ("drained", region.is_drained),
        ("erring", region.fails_percent > 0),
        ("slow", region.slower_us > 0),
        ("overloaded", region.is_overloaded()),
    ];
    all.into_iter().filter_map(|(name, applies)| applies.then_some(name))
}
