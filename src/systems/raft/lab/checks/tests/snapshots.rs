//! Logs that begin with a snapshot.

use super::super::state_machine_safety::StateMachineSafety;
use super::*;
use crate::core::{HardState, Snapshot, record};
use netsplit_replicated::kv::{Key, Op, Store};
use std::sync::Arc;

fn log_of(terms: &[Term]) -> Log {
    log(&[(1, terms)])
}

/// A log with a snapshot and these entries after it.
fn log_from(snapshot: Snapshot, terms: &[Term]) -> Log {
    let entries = terms.iter().map(|term| Entry { term: *term, command: Command::Noop }).collect();
    let record = Record::Snapshot { snapshot: Arc::new(snapshot), entries, hard: HardState::default() };
    record::replay(&[Slot::Intact(record)]).unwrap().log
}

/// A log of these terms whose entries up to `index` are in a snapshot.
fn compacted(terms: &[Term], index: Index) -> Log {
    log_from(Snapshot::of(&log_of(terms), index), &terms[index as usize..])
}

/// A follower that has committed and applied a log up to `index`.
fn at(index: Index, term: Term, log: &Log) -> Digest {
    Digest { commit_index: index, last_applied: index, ..follower(term, log) }
}

#[test]
fn leader_append_only_a_snapshot_deletes_nothing() {
    let (whole, now) = (log_of(&[1, 1, 2]), event(S1, 1));
    let is_violated = |log: &Log| {
        let mut checker = LeaderAppendOnly::default();
        // A running server's snapshot is no truncation, unlike the one that built this log.
        checker.step(&change(&now, Some(leader(2, &whole)), Digest { truncations: 0, ..leader(2, log) }, log));
        checker.violation.has_happened()
    };
    assert!(!is_violated(&compacted(&[1, 1, 2], 2)) && !is_violated(&compacted(&[1, 1, 2, 2], 3)));
    assert!(is_violated(&compacted(&[1, 1], 2)), "the entry after the snapshot is gone");
}

#[test]
fn log_matching_compares_a_snapshot_as_its_last_entry() {
    let after = |first: Log, second: Log| {
        let mut checker = LogMatching::default();
        checker.step(&change(&event(S1, 1), None, follower(9, &first), &first));
        checker.step(&change(&event(S2, 2), None, follower(9, &second), &second));
        violated(&checker.violation).map(|verdict| verdict.evidence.unwrap().indexes)
    };
    assert_eq!(after(log_of(&[1, 1, 3, 3]), compacted(&[1, 1, 3, 3], 3)), None);
    assert_eq!(after(log_of(&[1, 1, 3]), compacted(&[1, 2, 3], 3)), Some(vec![3]));
    assert_eq!(after(compacted(&[1, 1, 1, 1], 3), log_of(&[1, 1, 1, 1])), None, "the entries in it were never seen");
    assert_eq!(after(compacted(&[1, 1, 3, 3], 3), log_of(&[1, 2, 3])), Some(vec![3]));
}

/// S1 has committed each of these entries in the entry's own term.
fn committed(terms: &[Term]) -> LeaderCompleteness {
    let (mut checker, log) = (LeaderCompleteness::default(), log_of(terms));
    for (index, term) in (1..).zip(terms) {
        checker.step(&change(&event(S1, index as u32), Some(at(index - 1, *term, &log)), at(index, *term, &log), &log));
    }
    checker
}

fn elect(checker: &mut LeaderCompleteness, term: Term, log: &Log) {
    checker.step(&change(&event(S2, term as u32), Some(follower(term, log)), leader(term, log), log));
}

fn missing_index(checker: &LeaderCompleteness) -> Option<Index> {
    violated(&checker.violation).map(|verdict| verdict.note.args[3])
}

#[test]
fn leader_completeness_a_leader_has_the_entries_in_its_snapshot() {
    let lacks = |log: Log| {
        let mut checker = committed(&[1; 8]);
        let has_all = checker.is_in(&log);
        elect(&mut checker, 3, &log);
        assert_eq!(has_all, missing_index(&checker).is_none());
        missing_index(&checker)
    };
    assert_eq!([lacks(compacted(&[1; 8], 5)), lacks(compacted(&[1; 8], 8))], [None, None]);
    assert_eq!(lacks(compacted(&[1; 6], 5)), Some(7));
    assert_eq!(lacks(compacted(&[1, 1, 1, 1, 1, 2, 2, 2], 5)), Some(6));
    assert_eq!(lacks(compacted(&[1, 1, 1, 1, 2, 2, 2, 2], 5)), Some(5), "the snapshot is of other entries");
}

#[test]
fn leader_completeness_compares_a_late_commit_with_a_later_leaders_snapshot() {
    let late_commit = |terms: &[Term]| {
        let (mut checker, log) = (committed(&[1, 2, 2, 2]), log_of(terms));
        elect(&mut checker, 3, &compacted(&[1, 2, 2, 2], 4));
        checker.step(&change(&event(S3, 1), Some(at(0, 2, &log)), at(3, 2, &log), &log));
        missing_index(&checker)
    };
    assert_eq!([late_commit(&[1, 2, 2]), late_commit(&[1, 1, 1])], [None, Some(2)]);
}

#[test]
fn leader_completeness_accepts_a_restart_from_an_old_snapshot() {
    let (mut checker, old) = (committed(&[1; 6]), compacted(&[1; 3], 2));
    (2..70).for_each(|term| elect(&mut checker, term, &compacted(&[1; 6], 5)));
    checker.step(&change(&event(S3, 1), None, at(2, 1, &old), &old));
    assert_eq!((missing_index(&checker), checker.lost), (None, false));
}

fn store_of(value: u64) -> Store {
    let mut store = Store::default();
    store.apply(&Op::Put(Key(0), value));
    store
}

/// State Machine Safety in a cluster that takes a snapshot every three entries.
#[derive(Clone, Default)]
struct Applying {
    checker: StateMachineSafety,
    has_traitor: bool,
}

impl Applying {
    /// S1 has applied entries 1 to 5 of term 1, each of which puts its index.
    fn new() -> Applying {
        let (whole, short) = (log_of(&[1; 6]), compacted(&[1; 6], 3));
        let start = Applying::default().see(S1, Some(at(0, 1, &whole)), 3, &whole, 3);
        // The event that takes the snapshot also applies entry 4.
        start.see(S1, Some(at(3, 1, &whole)), 4, &short, 4).see(S1, Some(at(4, 1, &short)), 5, &short, 5)
    }

    fn see(mut self, node: NodeId, before: Option<Digest>, applied: Index, log: &Log, value: u64) -> Applying {
        let (now, store) = (event(node, applied as u32), store_of(value));
        let change = ServerChange { store: Some(&store), ..change(&now, before, at(applied, 1, log), log) };
        self.checker.step(&change, 3, || self.has_traitor);
        self
    }

    /// S2 starts from a snapshot, with this value in its store.
    fn load(self, log: &Log, value: u64) -> Applying {
        self.see(S2, None, log.snapshot_index(), log, value)
    }

    fn violated(self) -> Option<(&'static str, Vec<Index>)> {
        violated(&self.checker.violation).map(|verdict| (verdict.note.kind.key, verdict.evidence.unwrap().indexes))
    }
}

const BY_SNAPSHOT: &str = "raft.state-machine-safety.violated-by-snapshot";

#[test]
fn state_machine_safety_compares_the_entries_and_the_store_of_a_snapshot() {
    let right = compacted(&[1; 3], 3);
    assert_eq!(Applying::new().load(&right, 3).violated(), None);
    assert_eq!(Applying::new().load(&right, 4).violated(), Some((BY_SNAPSHOT, vec![3])), "the right hash, a later store");
    assert_eq!(Applying::new().load(&compacted(&[1, 1, 2], 3), 3).violated(), Some((BY_SNAPSHOT, vec![3])));
    let installs = |value| Applying::new().see(S2, Some(at(1, 1, &log_of(&[1]))), 3, &right, value).violated();
    assert_eq!([installs(3), installs(1)], [None, Some((BY_SNAPSHOT, vec![3]))]);
}

#[test]
fn state_machine_safety_records_the_store_of_a_requested_snapshot() {
    let (before, requested) = (compacted(&[1; 6], 3), compacted(&[1; 6], 5));
    let taken = Applying::new().see(S1, Some(at(5, 1, &before)), 5, &requested, 5);
    assert_eq!(taken.clone().load(&requested, 5).violated(), None);
    assert_eq!(taken.load(&requested, 4).violated(), Some((BY_SNAPSHOT, vec![5])));
}

#[test]
fn state_machine_safety_accepts_an_unknown_snapshot_only_from_a_traitor() {
    let unknown = compacted(&[1; 9], 9);
    assert_eq!(Applying::new().load(&unknown, 9).violated(), Some((BY_SNAPSHOT, vec![9])));
    let betrayed = Applying { has_traitor: true, ..Applying::new() }.load(&unknown, 9);
    let (same, other) = (log_of(&[1; 9]), log_of(&[1, 1, 1, 1, 1, 1, 1, 1, 2]));
    assert_eq!(betrayed.clone().see(S3, None, 7, &same, 7).violated(), None, "entry 7 was never seen");
    assert!(betrayed.see(S3, None, 9, &other, 9).violated().is_some());
}

#[test]
fn state_machine_safety_finds_the_first_different_entry_after_a_snapshot() {
    let log = compacted(&[1, 1, 1, 2, 2], 3);
    let diverged = Applying::new().load(&log, 3).see(S2, Some(at(3, 1, &log)), 5, &log, 5);
    assert_eq!(diverged.violated(), Some(("raft.state-machine-safety.violated", vec![4])));
}
