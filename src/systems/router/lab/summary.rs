//! Where the users' requests went, and where they failed. The history has only payments and an operator's changes.

use super::Router;
use super::journal::seconds::Rate;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::Summary;
use netsplit_words::{self as words, Lang, render};

/// The traffic of a whole run.
#[derive(Default)]
struct Total {
    requests: u64,
    errors: u64,
}

impl Total {
    fn of(rates: impl Iterator<Item = Rate>) -> Total {
        let mut total = Total::default();
        for rate in rates {
            total.requests += u64::from(rate.requests);
            total.errors += u64::from(rate.errors);
        }
        total
    }
}

pub(super) fn of(run: &dyn Run, lang: Lang) -> Option<Summary> {
    let live = CheckedWorld::<Router>::of(run)?;
    let config = live.world().deployment().config();
    let seconds = live.checks().seconds();
    let all = Total::of(seconds.of_places());
    if all.requests == 0 {
        return None;
    }
    let mut details = Vec::new();
    let mut unresolved = all.requests;
    for region in config.all_regions().iter() {
        let total = Total::of(seconds.of_region(region));
        unresolved = unresolved.saturating_sub(total.requests);
        let name = words::node_name(lang, config.region(region), run.naming());
        let per_mille = (total.requests * 1_000 + all.requests / 2) / all.requests;
        let share = render::per_cent(lang, per_mille * 1_000);
        let args = [
            ("region", &*name),
            ("n", &total.requests.to_string()),
            ("share", &share),
            ("errors", &render::count(lang, total.errors)),
        ];
        let key = if total.errors == 0 { "router.summary.region" } else { "router.summary.failing-region" };
        details.push(words::format(lang, key, &args));
    }
    if unresolved > 0 {
        details.push(words::format(lang, "router.summary.unresolved", &[("n", &unresolved.to_string())]));
    }
    let [errors, requests] = [all.errors, all.requests].map(|n| render::count(lang, n));
    let requests = words::format(lang, "narration.traffic", &[("n", &errors), ("all", &requests)]);
    Some(Summary { requests, omits_operations: true, details })
}
