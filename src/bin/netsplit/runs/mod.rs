//! `netsplit run --runs`: runs one scenario with many seeds, prints the mean results, and counts the outcomes.

mod sample;
mod table;

use self::sample::Sample;
use self::table::Table;
use super::output::counted;
use super::run::surprise::Surprise;
use super::{Failure, json_line};
use netsplit_base::RunSide;
use netsplit_contract::pair::part;
use netsplit_json::json;
use netsplit_lab::status::Monitor;
use netsplit_scenario::Compiled;
use netsplit_scenario::verify::{Expected, with_steps};
use netsplit_shared_views::skipped::{self, Extent};
use netsplit_sim::plan::Plan;
use netsplit_timeline::player::Player;
use netsplit_words::Lang;
use std::io::Write;

/// The runs to play.
pub(super) struct Series {
    pub(super) count: u32,
    pub(super) end_us: u64,
    pub(super) performs_steps: bool,
    pub(super) only: Option<RunSide>,
    pub(super) expected: Expected,
    pub(super) json: bool,
    pub(super) lang: Lang,
}

/// Returns the first unexpected violation.
pub(super) fn run(mut scenario: Compiled, series: &Series, out: &mut impl Write) -> Result<Option<Surprise>, Failure> {
    let first = scenario.plan.seed;
    let actions: usize = scenario.lesson.steps.iter().map(|step| step.action_count()).sum();
    let sides = series.only.map_or(scenario.plan.runs().to_vec(), |which| vec![which]);
    let mut tables = [Table::default(), Table::default()];
    let mut surprise = None;
    for n in 0..series.count {
        let seed = first.wrapping_add(n.into());
        scenario.plan.seed = seed;
        let plan = if series.performs_steps { with_steps(&scenario)? } else { scenario.plan.clone() };
        let mut player = Player::new(netsplit_toolkit::open(&plan)?);
        let mut monitor = play(&mut player, &plan, series.end_us);
        if surprise.is_none() {
            surprise = Surprise::find(&series.expected, player.run(), &plan, &sides);
        }
        let mut skips = skips(&plan, series);
        if series.performs_steps && plan.interventions.len() < actions {
            skips.push("Some of the lesson's actions did not become possible.".to_owned());
        }
        for &which in &sides {
            let run = part(player.run(), which);
            let status = monitor.status(player.run(), which, series.lang);
            let sample = Sample::of(run, status.as_ref(), &skips, series.lang);
            if series.json {
                let fingerprint = run.run_fingerprint().to_string();
                let row = json!({
                    "run": which,
                    "seed": seed,
                    "fingerprint": fingerprint,
                    "violated": sample.is_violated,
                    "figures": sample.by_name(),
                    "service": status,
                });
                json_line(out, "sample", &row)?;
            }
            tables[which.index()].add(sample, seed);
        }
    }
    for &which in &sides {
        let table = &tables[which.index()];
        if series.json {
            table.write_json(which, out)?;
            continue;
        }
        if sides.len() > 1 {
            writeln!(out, "{}", ["first:", "second:"][which.index()])?;
        }
        writeln!(out, "{}, seeds {first} to {}: mean ± standard error", counted(series.count, "run"), scenario.plan.seed)?;
        table.write_text(out)?;
    }
    Ok(surprise)
}

fn play(player: &mut Player, plan: &Plan, end_us: u64) -> Monitor {
    let mut monitor = Monitor::new(end_us);
    while player.next_us(&plan.interventions).is_some_and(|next_us| next_us <= end_us) {
        player.step(&plan.interventions, &mut monitor);
        monitor.record(player.run());
    }
    player.advance_to(end_us, &plan.interventions);
    monitor
}

/// The sentences on the planned actions and requests that do nothing with this seed.
fn skips(plan: &Plan, series: &Series) -> Vec<String> {
    if plan.faults.is_empty() {
        return Vec::new();
    }
    let extent = Extent { until_us: series.end_us, is_end: true, events: u64::MAX };
    let mut texts = Vec::new();
    for row in skipped::in_plan(plan, extent, series.lang) {
        // The times of the steps' actions differ from seed to seed.
        if !row.path.starts_with("plan.actions") && !texts.contains(&row.text) {
            texts.push(row.text);
        }
    }
    texts
}
