//! A user's `Node` under `simulate`. `tests/page/` runs such nodes as wasm files.

mod agreement;
mod effects;
mod example;
mod gossip;
mod lean;
mod logs;
mod mistakes;
mod on_both_targets;
mod own_terms;
mod planted;
mod recovery;
mod sweeps;
mod traffic;
mod workloads;

use netsplit_testing::{Cluster, Options, simulate};
use std::panic::{AssertUnwindSafe, catch_unwind};

const PLAY: &str = "own/play";

/// The report of a test that must fail.
#[track_caller]
fn failure(scenario: &str, options: Options, test: impl FnMut(&Cluster<'_>)) -> String {
    let Err(caught) = catch_unwind(AssertUnwindSafe(|| simulate(scenario, options, test))) else { panic!("the test passed") };
    *caught.downcast::<String>().expect("a report")
}

#[track_caller]
fn assert_has(report: &str, part: &str) {
    assert!(report.contains(part), "`{part}` is missing in:\n{report}");
}

fn link_in(report: &str) -> &str {
    report.lines().find(|line| line.starts_with("http")).expect("a link")
}
