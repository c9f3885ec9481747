//! *Random question*: every seed gives a text that the form accepts, and Raft's logs can really occur.

use crate::support::lab::lab_of;
use netsplit_lab::given::StartingPoint;
use netsplit_scenario::library;
use std::collections::BTreeSet;

const SEEDS: u64 = 200;

/// The texts of all seeds, each of which the form has accepted.
fn accepted_texts(system: &str) -> Vec<String> {
    let lab = lab_of(library::empty_cluster(system).expect("the system exists"));
    let mut texts = Vec::new();
    for seed in 0..SEEDS {
        let text = StartingPoint::of(lab.run()).random_text(seed).expect("the system has a form");
        assert_eq!(StartingPoint::of(lab.run()).random_text(seed).as_ref(), Some(&text));
        assert!(StartingPoint::of(lab.run()).plan_from(&text).is_ok(), "seed {seed}: {text}");
        texts.push(text);
    }
    let distinct = BTreeSet::from_iter(&texts).len() as u64;
    assert!(distinct > SEEDS * 3 / 4, "only {distinct} different questions");
    texts
}

fn logs_of(text: &str) -> Vec<Vec<u64>> {
    text.lines().map(|row| row.split(' ').skip(1).map(|term| term.parse().expect("a term")).collect()).collect()
}

/// The log with which the leader of a term was elected.
fn log_at_election(logs: &[Vec<u64>], term: u64) -> Option<&[u64]> {
    logs.iter().find_map(|log| Some(&log[..log.iter().position(|entry| *entry == term)?]))
}

/// A term whose leader cannot have had a majority. A server refuses it if its older entries are more up to date, unless a later
/// leader may have brought them.
fn impossible_term(logs: &[Vec<u64>]) -> Option<u64> {
    let last_term = logs.iter().flatten().copied().max()?;
    (1..=last_term).find(|&term| {
        let Some(candidate) = log_at_election(logs, term) else { return false };
        let mut refusals = 0;
        for log in logs {
            let older = &log[..log.partition_point(|entry| *entry < term)];
            let may_be_brought =
                (term + 1..=last_term).any(|later| log_at_election(logs, later).is_some_and(|own| own.starts_with(older)));
            refusals += usize::from(!may_be_brought && (older.last(), older.len()) > (candidate.last(), candidate.len()));
        }
        2 * refusals >= logs.len()
    })
}

#[test]
fn every_leader_in_random_logs_can_have_had_a_majority() {
    assert_eq!(impossible_term(&logs_of("S1: 1 2\nS2: 1 2\nS3: 1 2\nS4: 1 3\nS5: 1")), Some(3));
    for text in accepted_texts("raft") {
        assert_eq!(impossible_term(&logs_of(&text)), None, "{text}");
    }
}

#[test]
fn a_random_diagram_has_three_processes_and_several_messages() {
    for text in accepted_texts("clock") {
        assert_eq!(text.matches(':').count(), 3, "{text}");
        assert!(text.matches("->").count() >= 3, "{text}");
    }
}
