//! The same plan gives the same run, bit for bit: today, tomorrow, natively and (in `tests/page/`) in the published wasm.
//!
//! `NETSPLIT_REWRITE=1 cargo test determinism` writes the table anew.

use crate::support::lab::session_of;
use netsplit_scenario::verify::with_steps;
use netsplit_scenario::{compile, library};
use netsplit_sim::plan::Plan;
use netsplit_toolkit as toolkit;
use std::fmt::Write as _;

const TABLE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/support/pinned.txt");
/// Seeds besides each scenario's own.
const SEEDS: [u64; 2] = [1, u64::MAX];

/// The table as this build would write it: scenario, seed or `steps`, run fingerprint at the scenario's end.
fn rows() -> String {
    let mut rows = String::new();
    for scenario in library::all().iter().filter(|scenario| !toolkit::runs_programs(&scenario.system)) {
        let info = toolkit::info(&scenario.system).expect("built-in scenarios name systems that exist");
        let compiled = compile(scenario, info).expect("built-in scenarios compile");
        let own = compiled.plan.seed;
        let seeds = [own].into_iter().chain(SEEDS.into_iter().filter(|seed| *seed != own));
        let seeded = seeds.map(|seed| (seed.to_string(), Plan { seed, ..compiled.plan.clone() }));
        // Little happens in a lesson, challenge or incident until the reader acts.
        let is_lesson = scenario.lesson.is_some() || compiled.lesson.is_walkthrough();
        let acted = (is_lesson || scenario.parent.is_none() || scenario.fix.is_some())
            .then(|| ("steps".to_owned(), with_steps(&compiled).expect("the plan is fine")));
        for (seed, plan) in seeded.chain(acted) {
            let mut session = session_of(plan);
            session.seek_time(compiled.lesson.end_us);
            writeln!(rows, "{} {seed} {}", scenario.id, session.fingerprint()).expect("texts take everything");
        }
    }
    rows
}

#[test]
fn pinned_runs_keep_their_fingerprints() {
    let table = std::fs::read_to_string(TABLE).expect("the table is there");
    let (comments, pinned): (Vec<&str>, Vec<&str>) = table.lines().partition(|line| line.starts_with('#'));
    let now = rows();
    if std::env::var_os("NETSPLIT_REWRITE").is_some() {
        std::fs::write(TABLE, format!("{}\n{now}", comments.join("\n"))).expect("the table can be written");
        return;
    }
    for (pinned, now) in pinned.iter().zip(now.lines()) {
        assert_eq!(*pinned, now, "bump the system's behavior version, say why in the changelog, then NETSPLIT_REWRITE=1");
    }
    assert_eq!(pinned.len(), now.lines().count(), "every scenario is pinned");
}
