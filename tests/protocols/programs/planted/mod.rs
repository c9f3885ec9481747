//! The tutorial's test finds the bugs that are planted in two protocols, and passes both without them.

mod bugs;
mod cas_paxos;
mod viewstamped;

use super::{PLAY, assert_has, failure, link_in};
use crate::support::cases::{all_cases, case_count};
use bugs::Bug::{self, *};
use netsplit_testing::{Cluster, Options, simulate};
use std::panic::{AssertUnwindSafe, catch_unwind};

const DEFAULT: &[&str] = &["default"];
const ALL_KINDS: &[&str] = &["default", "drift", "retry", "full_disk"];

const IN_VIEWSTAMPED: [Bug; 16] = [
    ReadsLocally,
    NeverCatchesUp,
    AcknowledgesBeforeDisk,
    TransferTruncates,
    ViewNotSaved,
    LongestLogWins,
    CountsItselfEarly,
    LeaseIgnoresDrift,
    NoClientTable,
    ResumesAsPrimary,
    KeepsAcknowledgments,
    KeepsOldEntries,
    RestartsView,
    RefusesOpenRequests,
    IgnoresFailedWrite,
    TableOnlyAtPrimary,
];
const IN_CAS_PAXOS: [Bug; 6] =
    [PromiseNotSaved, AcceptsBeforeDisk, NoWriteBack, CountsOldPromises, AcceptKeepsPromise, ReusesBallot];
/// One bug for each way of finding one: a read at an absent server, a stall, slow disks in both protocols, and the three named kinds.
const SAMPLE: [Bug; 7] =
    [ReadsLocally, NeverCatchesUp, CountsItselfEarly, AcceptsBeforeDisk, LeaseIgnoresDrift, NoClientTable, IgnoresFailedWrite];

fn viewstamped() -> Options {
    Options::new().program::<viewstamped::Replica>()
}

fn cas_paxos() -> Options {
    Options::new().program::<cas_paxos::Server>()
}

fn kinds_for(bug: Bug) -> &'static [&'static str] {
    match bug {
        LeaseIgnoresDrift => &["default", "drift"],
        NoClientTable | TableOnlyAtPrimary => &["default", "retry"],
        IgnoresFailedWrite => &["default", "full_disk"],
        _ => DEFAULT,
    }
}

fn survive(cluster: &Cluster<'_>, kinds: &[&str]) {
    cluster.nemesis_with("10 s", kinds);
    cluster.within("5 s", "3 new operations ok");
}

/// The first of 100 seeds that fails for a bug.
fn first_failing_seed(bug: Bug) -> Option<u64> {
    bugs::plant(Some(bug));
    let options = if IN_VIEWSTAMPED.contains(&bug) { viewstamped() } else { cas_paxos() };
    let mut seed = 0;
    let test = |cluster: &Cluster<'_>| {
        seed = cluster.seed();
        survive(cluster, kinds_for(bug));
    };
    let caught = catch_unwind(AssertUnwindSafe(|| simulate(PLAY, options.seeds(100), test))).err()?;
    let report = caught.downcast::<String>().expect("a report");
    let headline = report.lines().next().expect("a first line");
    assert!(headline.contains("` failed") || headline.starts_with("Not within"), "{bug:?}: {report}");
    Some(seed)
}

#[test]
fn both_correct_protocols_pass() {
    bugs::plant(None);
    for options in [viewstamped(), cas_paxos()] {
        for kinds in [DEFAULT, ALL_KINDS] {
            simulate(PLAY, options.clone().seeds(case_count(4, 1_000)), |cluster| survive(cluster, kinds));
        }
    }
}

#[test]
fn a_hundred_seeds_find_most_planted_bugs() {
    let all = [&IN_VIEWSTAMPED[..], &IN_CAS_PAXOS].concat();
    let mut found = 0;
    for bug in all.iter().filter(|bug| all_cases() || SAMPLE.contains(bug)) {
        let seed = first_failing_seed(*bug);
        println!("{bug:?}: first failing seed {seed:?}");
        assert!(seed.is_some() || !SAMPLE.contains(bug), "{bug:?}");
        found += usize::from(seed.is_some());
    }
    if all_cases() {
        assert_has(include_str!("../../../../docs/testing.md"), &format!("{found} of {} bugs", all.len()));
    }
}

#[test]
fn a_protocol_that_assumes_their_absence_passes_without_the_named_kinds() {
    for bug in [LeaseIgnoresDrift, NoClientTable, IgnoresFailedWrite] {
        bugs::plant(Some(bug));
        simulate(PLAY, viewstamped().seeds(case_count(4, 100)), |cluster| {
            let faults = cluster.nemesis("10 s");
            assert_eq!([faults.drift, faults.retry, faults.full_disk], [0; 3]);
        });
    }
}

#[test]
fn a_link_has_the_varied_traffic_and_the_retries() {
    bugs::plant(Some(NoClientTable));
    let report = failure(PLAY, viewstamped().first_seed(2).seeds(100), |cluster| survive(cluster, kinds_for(NoClientTable)));
    assert_has(&report, "retry its request");
    let again = failure(link_in(&report), viewstamped(), |_| {});
    assert_eq!(again.lines().next(), report.lines().next());
    bugs::plant(None);
    simulate(link_in(&report), viewstamped(), |_| {});
}
