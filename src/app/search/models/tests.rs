use super::*;
use crate::breadth::{Expander, Frontier, Model, replay};
use crate::{End, on_threads};
use std::fmt::Display;

fn search(model: impl Model + Copy + Sync) -> Frontier {
    let mut frontier = Frontier::new(&model, u32::MAX, u64::MAX);
    on_threads(&mut frontier, 2, || Expander::new(model), |_| true);
    frontier
}

/// The states and the depth of a model that has no violation.
fn count(model: impl Model + Copy + Sync) -> (u64, u32) {
    let frontier = search(model);
    assert_eq!(frontier.end(), Some(End::Exhausted));
    (frontier.states(), frontier.complete_depth())
}

/// The sentences of a shortest path to a violation.
fn violation<M: Model<Step: Display> + Copy + Sync>(model: M) -> Vec<String> {
    replay(&model, search(model).path().expect("a violation")).unwrap().iter().map(ToString::to_string).collect()
}

/// A model with a function that adds wrong steps to the allowed ones.
#[derive(Clone, Copy)]
struct Broken<M: Model>(M, fn(&mut Vec<M::Step>));

impl<M: Model> Model for Broken<M> {
    type State = M::State;
    type Step = M::Step;

    fn start(&self) -> M::State {
        self.0.start()
    }

    fn steps(&self, state: &M::State, steps: &mut Vec<M::Step>) {
        self.0.steps(state, steps);
        self.1(steps);
    }

    fn take(&self, state: &M::State, step: &M::Step) -> Option<M::State> {
        self.0.take(state, step)
    }

    fn fingerprint(&self, state: &M::State) -> u64 {
        self.0.fingerprint(state)
    }

    fn is_goal(&self, state: &M::State) -> bool {
        self.0.is_goal(state)
    }
}

#[test]
fn two_phase_commit_has_the_known_counts() {
    // TLC publishes the first row, and stateright the 8,832. "Generated" includes the start.
    let cases = [(3, 288, 1_146, 11), (5, 8_832, 58_146, 17), (7, 296_448, 2_744_706, 23)].into_iter();
    for (size, states, generated, depth) in cases.take(netsplit_base::sample_or_all(2, 3)) {
        let frontier = search(TwoPhaseCommit::new(size, false).unwrap());
        assert_eq!(frontier.end(), Some(End::Exhausted));
        assert_eq!((frontier.states(), frontier.steps() + 1, frontier.complete_depth()), (states, generated, depth));
    }
}

#[test]
fn symmetry_merges_all_permutations_of_managers() {
    // C(r+5, 5) + C(r+3, 3) + r + 1 states for r managers.
    for (size, states) in [(1, 12), (3, 80), (5, 314), (7, 920), (8, 1_461), (10, 3_300), (15, 16_336)] {
        assert_eq!(count(TwoPhaseCommit::new(size, true).unwrap()), (states, 3 * size + 2));
    }
}

#[test]
fn a_coordinator_that_commits_without_votes_is_found() {
    let commit_early = |steps: &mut Vec<CommitStep>| {
        if steps.contains(&CommitStep::Abort) {
            steps.push(CommitStep::Commit);
        }
    };
    for (size, symmetry) in [(2, false), (3, true), (15, false)] {
        assert_eq!(
            violation(Broken(TwoPhaseCommit::new(size, symmetry).unwrap(), commit_early)),
            [
                "Manager 1 aborts on its own.",
                "The coordinator decides to commit.",
                "Manager 2 receives the decision and commits."
            ]
        );
    }
}

#[test]
fn paxos_has_the_known_counts() {
    // TLC publishes the first two.
    assert_eq!(count(Paxos { values: 1, ..Paxos::new(1, false).unwrap() }), (25, 9));
    assert_eq!(count(Paxos::new(3, false).unwrap()), (3_921, 17));
    assert_eq!(count(Paxos::new(3, true).unwrap()), (443, 17));
    assert_eq!(count(Paxos { promise_quorum: 3, ..Paxos::new(3, false).unwrap() }).0, 513);
}

#[test]
fn paxos_is_safe_at_other_sizes() {
    for size in [1, 2, 4, 5] {
        // On the longest path, every acceptor promises and votes in both ballots.
        assert_eq!(count(Paxos::new(size, true).unwrap()).1, 4 * size + 5);
    }
}

#[test]
fn quorums_that_need_not_overlap_choose_two_values() {
    for symmetry in [false, true] {
        let paxos = Paxos::new(3, symmetry).unwrap();
        assert_eq!(violation(Paxos { vote_quorum: 1, ..paxos }).len(), 10);
        assert_eq!(violation(Paxos { promise_quorum: 1, ..paxos }).len(), 10);
    }
}

#[test]
fn a_proposer_that_ignores_reported_votes_is_found() {
    let propose_any = |steps: &mut Vec<PaxosStep>| {
        for step in steps.clone() {
            if let PaxosStep::Propose(ballot, value) = step {
                steps.push(PaxosStep::Propose(ballot, 1 - value));
            }
        }
    };
    for symmetry in [false, true] {
        let sentences = violation(Broken(Paxos::new(3, symmetry).unwrap(), propose_any));
        assert_eq!(sentences.len(), 12);
        assert_eq!(sentences[..2], ["A proposer starts ballot 1.", "Acceptor 1 promises ballot 1."]);
        assert_eq!(sentences[9..11], ["The proposer of ballot 2 proposes y.", "Acceptor 1 votes in ballot 2."]);
    }
}

#[test]
fn sizes_that_do_not_fit_are_refused() {
    for size in [0, 16, 259] {
        assert!(TwoPhaseCommit::new(size, false).unwrap_err().ends_with(&format!("1 to 15 resource managers, not {size}")));
    }
    for size in [0, 8, 259] {
        assert!(Paxos::new(size, false).unwrap_err().ends_with(&format!("1 to 7 acceptors, not {size}")));
    }
}
