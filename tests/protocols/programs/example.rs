//! `examples/primary-backup`, and the tutorial that shows it.

use super::{PLAY, assert_has, failure, link_in};
use crate::support::generated::assert_current;
use netsplit_testing::{Cluster, Options};
use primary_backup::Server;

const TUTORIAL: &str = include_str!("../../../docs/own-protocol.md");

fn survive(cluster: &Cluster<'_>) {
    cluster.nemesis("10 s");
    cluster.within("5 s", "3 new operations ok");
}

fn report() -> String {
    failure(PLAY, Options::new().program::<Server>().seeds(100), survive)
}

#[test]
fn the_tutorial_has_the_examples_test_and_its_real_report() {
    assert_has(TUTORIAL, include_str!("../../../examples/primary-backup/tests/faults.rs"));
    // The commands depend on where the test was built.
    let is_portable = |line: &&str| !line.contains("wasm32-unknown-unknown");
    let report = Vec::from_iter(report().trim_end().lines().filter(is_portable)).join("\n") + "\n";
    // A test of the page opens the link in this file.
    assert_current("tests/protocols/programs/example-report.txt", &report);

    let (_, rest) = TUTORIAL.split_once("```text\n").expect("a report");
    let (shown, _) = rest.split_once("\n```").expect("its end");
    for part in Vec::from_iter(shown.lines().filter(is_portable)).join("\n").split('…') {
        assert_has(&report, part);
    }
}

#[test]
fn the_tutorial_quotes_the_examples_node() {
    let (_, rest) = TUTORIAL.split_once("```rust\n").expect("a block of code");
    let (code, _) = rest.split_once("```").expect("its end");
    for paragraph in code.split("\n\n") {
        assert_has(include_str!("../../../examples/primary-backup/src/lib.rs"), paragraph);
    }
}

#[test]
fn the_report_names_the_file_and_its_link_repeats_the_failure() {
    let report = report();
    assert_has(&report, "cargo build --target wasm32-unknown-unknown");
    assert_has(&report, "primary_backup.wasm");
    let again = failure(link_in(&report), Options::new().program::<Server>(), |_| {});
    assert_eq!(again.lines().next(), report.lines().next());
    assert_has(&failure(link_in(&report), Options::new(), |_| {}), "Name yours in the option `program`");
}
