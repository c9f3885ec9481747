//! Switches that set a region's wall clock ahead or behind.

use super::{RegionAt, regions};
use netsplit_base::time::MS;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, ClockAct, Plan};
use netsplit_toolkit::controls::{Change, Switch, SwitchGroup};
use netsplit_words::{self as words, Lang, render};

/// The offsets to choose from, microseconds. The last one is also in the region's menu.
const OFFSETS_US: [i64; 3] = [-5_000_000, 500_000, 5_000_000];

pub(super) fn switches(run: &dyn Run, _: &Plan, lang: Lang) -> Vec<SwitchGroup> {
    let group = |region: RegionAt<'_>| {
        let (node, skew_us) = (region.node, skew_us(&region));
        let switch = |offset_us: i64| {
            let on = offset_us.abs_diff(skew_us) < MS;
            let (key, to_us) = if on { ("region.switch.clock.off", 0) } else { ("region.switch.clock.on", offset_us) };
            Switch {
                label: render::signed_duration(lang, offset_us),
                command: words::format_sentence(lang, key, &[("offset", &offset(lang, offset_us))]),
                on,
                nodes: Vec::from_iter((on || OFFSETS_US.last() == Some(&offset_us)).then_some(node)),
                change: Some(Change::Action(Action::Clock { node, act: ClockAct::Jump(to_us.saturating_sub(skew_us)) })),
            }
        };
        let status = if is_exact(skew_us) { region.word("region.control.exact") } else { offset(lang, skew_us) };
        SwitchGroup { name: region.name, status, switches: OFFSETS_US.map(switch).into() }
    };
    regions(run, lang).map(group).collect()
}

/// The sentence about a skewed clock.
pub(super) fn fault(region: &RegionAt<'_>) -> Option<String> {
    let offset = offset(region.lang, Some(skew_us(region)).filter(|us| !is_exact(*us))?);
    Some(words::format_sentence(region.lang, "region.fault.clock", &[("name", &region.name), ("offset", &offset)]))
}

fn skew_us(region: &RegionAt<'_>) -> i64 {
    region.world.local_time(region.node).wall_us.saturating_sub(region.world.kernel().now_us().cast_signed())
}

fn is_exact(skew_us: i64) -> bool {
    skew_us.unsigned_abs() < MS
}

/// An offset in words: `5 s ahead`.
fn offset(lang: Lang, us: i64) -> String {
    let key = if us < 0 { "region.control.behind" } else { "region.control.ahead" };
    words::format(lang, key, &[("time", &words::duration(lang, us.unsigned_abs()))])
}
