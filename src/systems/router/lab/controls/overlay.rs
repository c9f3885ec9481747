//! The router's part of the time bar: the phases of outages.

use super::place_name;
use crate::Router;
use crate::failover::{CACHES_HUE, CHECKS_HUE, rounded_s};
use crate::journal::outages::{Detection, Period};
use netsplit_base::time::SECOND;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::controls::{Overlay, Phase};
use netsplit_words::render::count;
use netsplit_words::{self as words, Lang};

pub(crate) fn overlay(run: &dyn Run, lang: Lang) -> Option<Overlay> {
    let live = CheckedWorld::<Router>::of(run)?;
    let (config, seconds) = (live.world().deployment().config(), live.checks().seconds());
    let name = |period: &Period| place_name(lang, config.regions[usize::from(period.region)].place);
    let phases = seconds.outages().periods().flat_map(|period| phases(period, name(period), run.now_us(), lang)).collect();
    Some(Overlay { phases, ..Overlay::default() })
}

/// The phases of a period. After DNS has noticed an outage there are two: while users still try the region, and afterward.
fn phases(period: &Period, region: &str, now_us: u64, lang: Lang) -> Vec<Phase> {
    let &Period { from_us, to_us, last_request_us, .. } = period;
    let phase = |name: &str, hue, from_us: u64, to_us: Option<u64>, length_s: u64| {
        let args = [("region", region), ("time", &format!("{} s", count(lang, length_s)))];
        let labels = ["", ".short"].map(|form| words::format(lang, &format!("router.overlay.{name}{form}"), &args));
        Phase { from_us, to_us, hue, labels: labels.into() }
    };
    let length_s = rounded_s(to_us.unwrap_or(now_us) - from_us);
    match period.detection {
        Detection::Unnoticed => vec![phase("unnoticed", Some(CHECKS_HUE), from_us, to_us, length_s)],
        Detection::Distrusted => vec![phase("distrusted", None, from_us, to_us, length_s)],
        Detection::Noticed => {
            let cached = phase("cached", Some(CACHES_HUE), from_us, Some(last_request_us), rounded_s(last_request_us - from_us));
            // Users send once a second, so a shorter silence does not mean that they have left.
            let has_left = to_us.unwrap_or(now_us) - last_request_us > SECOND;
            let left = has_left.then(|| phase("left", None, last_request_us, to_us, length_s));
            (last_request_us > from_us).then_some(cached).into_iter().chain(left).collect()
        }
    }
}
