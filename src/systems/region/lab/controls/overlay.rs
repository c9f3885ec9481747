//! The system's part of the time bar: the replication lag, and the phases of outages.

use crate::GlobalTable;
use crate::checks::ledger::whole_ms;
use crate::checks::outages::{Outage, Part};
use crate::core::config::Config;
use netsplit_base::time::MS;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_router::failover::{CACHES_HUE, CHECKS_HUE};
use netsplit_toolkit::controls::{Overlay, Phase};
use netsplit_words::{self as words, Lang};
use std::ops::Range;

const PROMOTION_HUE: u8 = 4;
/// The number of latest outages whose phases are shown.
const OUTAGES_MAX: usize = 50;

pub(crate) fn overlay(run: &dyn Run, lang: Lang) -> Option<Overlay> {
    let live = CheckedWorld::<GlobalTable>::of(run)?;
    let (config, checks) = (&live.world().deployment().config, live.checks());
    let outages = checks.outages.all.iter_from(checks.outages.all.len().saturating_sub(OUTAGES_MAX));
    let phases = outages.flat_map(|outage| phases(outage, config, run.now_us(), lang)).collect();
    let mut curve: Vec<(u64, u32)> = checks.ledger.lag_curve.iter().copied().collect();
    // The last sample may be a second old.
    let present = checks.ledger.longest_lag(run.now_us());
    curve.extend(present.map(|(.., lag)| (run.now_us(), whole_ms(lag.us))));
    let most = words::duration(lang, u64::from(curve.iter().map(|(_, ms)| *ms).max().unwrap_or(0)) * MS);
    Some(Overlay { phases, curve, curve_label: words::format(lang, "region.overlay.lag", &[("time", &most)]) })
}

/// The parts of an outage's RTO. They follow each other, and end when every user can write again.
fn phases(outage: &Outage, config: &Config, now_us: u64, lang: Lang) -> Vec<Phase> {
    let end_us = outage.bands_end_us();
    // A part that begins at this very moment has a band too.
    let last_us = end_us.unwrap_or(now_us + 1);
    let phase = |(part, span): (Part, Range<u64>)| {
        let to_us = if span.end == last_us { end_us } else { Some(span.end) };
        let time = words::duration(lang, to_us.unwrap_or(now_us) - span.start);
        let label = words::format(lang, part.key(), &[("time", &time)]);
        Phase { from_us: span.start, to_us, hue: hue(part), labels: vec![label, time] }
    };
    outage.parts(config, last_us).into_iter().map(phase).collect()
}

fn hue(part: Part) -> Option<u8> {
    match part {
        Part::Detection | Part::Decision => Some(CHECKS_HUE),
        Part::Promotion => Some(PROMOTION_HUE),
        Part::Dns | Part::Retries => Some(CACHES_HUE),
        Part::NoWriter | Part::NoLeader | Part::NoHome | Part::CutOff => None,
    }
}
