//! The faults that are on, by the names that the map's switches give them.

use super::faults::{between, is_cut, linked_places, probes, probes_of};
use super::{config_of, place_name};
use crate::conditions;
use crate::traffic::traffic_of;
use netsplit_contract::run::Run;
use netsplit_toolkit::controls::Fault;
use netsplit_words::{self as words, Lang};

/// The conditions of regions, then broken links, then blind checkers, then regions that no checker reaches.
pub(crate) fn faults(run: &dyn Run, lang: Lang) -> Vec<Fault> {
    let (Some(config), Some(traffic)) = (config_of(run), traffic_of(run)) else { return Vec::new() };
    let name = |node| words::node_name(lang, node, run.naming());
    let conditions = traffic.regions.iter().flat_map(|region| conditions::sentences(lang, region, &name(region.node)));
    let mut faults: Vec<Fault> = conditions.map(|text| Fault { text, links: Vec::new() }).collect();
    let cut = run.cut_links();
    if cut.is_empty() {
        return faults;
    }
    let mut add = |links: Vec<_>, key: &str, args: &[(&str, &str)]| {
        if is_cut(&cut, &links) {
            faults.push(Fault { text: words::format_sentence(lang, key, args), links });
        }
    };
    // Regions come first among the places, so each pair is named once.
    let places = linked_places(config);
    for (at, &here) in places.iter().enumerate().take(config.regions.len()) {
        for &there in &places[at + 1..] {
            let ends = [("here", place_name(lang, here)), ("there", place_name(lang, there))];
            add(between(config, here, there), "router.fault.link", &ends);
        }
    }
    for checker in &traffic.checkers {
        add(probes(&traffic.regions, checker.node), "router.fault.blind", &[("checker", &name(checker.node))]);
    }
    let unchecked = traffic.regions.iter().filter(|region| is_cut(&cut, &probes_of(&traffic.checkers, region.node)));
    // If they reach no region, all checkers have been listed as blind.
    if unchecked.clone().count() < traffic.regions.len() {
        for region in unchecked {
            add(probes_of(&traffic.checkers, region.node), "router.fault.unchecked", &[("region", &name(region.node))]);
        }
    }
    faults
}
