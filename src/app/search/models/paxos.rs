//! Single-decree Paxos, as in Lamport's TLA+ specification.

use crate::breadth::Model;
use netsplit_base::sorted::sort_few;
use std::fmt;

const ACCEPTORS_MAX: u8 = 7;
const BALLOTS: u8 = 2;

/// Single-decree Paxos with two ballots, two values and majority quorums. Proposers and learners have no state. A sent message
/// can arrive at any time, and any number of times.
///
/// The goal is a state in which two different values are chosen. With 3 acceptors there are 3,921 states, and none is a goal.
#[derive(Clone, Copy, Debug)]
pub struct Paxos {
    pub(super) acceptors: u8,
    pub(super) values: u8,
    pub(super) promise_quorum: usize,
    pub(super) vote_quorum: usize,
    pub(super) symmetry: bool,
}

/// A state of [`Paxos`]: the acceptors and all messages sent so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct PaxosState {
    /// By ballot, whether its prepare message (1a) was sent.
    is_started: [bool; BALLOTS as usize],
    /// By ballot, the value in its accept message (2a). A ballot has one value, so a vote only needs to name its ballot.
    proposals: [Option<u8>; BALLOTS as usize],
    acceptors: [Acceptor; ACCEPTORS_MAX as usize],
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Acceptor {
    /// The highest ballot that the acceptor has promised or voted in.
    promised: Option<u8>,
    /// By ballot, the acceptor's promise (1b), which holds the ballot of its last vote at that time.
    promises: [Option<Option<u8>>; BALLOTS as usize],
    /// By ballot, whether the acceptor has voted (2b).
    has_voted: [bool; BALLOTS as usize],
}

/// A step of [`Paxos`]. Ballots, acceptors and values count from 0 here. In the text they count from 1, and values are letters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum PaxosStep {
    /// Phase 1a: a proposer starts this ballot.
    Prepare(u8),
    /// Phase 1b, as (ballot, acceptor).
    Promise(u8, u8),
    /// Phase 2a, as (ballot, value).
    Propose(u8, u8),
    /// Phase 2b, as (ballot, acceptor).
    Vote(u8, u8),
}

impl Paxos {
    /// The model with `size` acceptors. With `symmetry`, renaming acceptors or values gives no new state.
    ///
    /// # Errors
    /// A sentence for the user, unless `size` is 1 to 7.
    pub fn new(size: u32, symmetry: bool) -> Result<Paxos, String> {
        let Ok(acceptors @ 1..=ACCEPTORS_MAX) = u8::try_from(size) else {
            return Err(format!("the model of Paxos takes 1 to {ACCEPTORS_MAX} acceptors, not {size}"));
        };
        let majority = usize::from(acceptors / 2 + 1);
        Ok(Paxos { acceptors, values: 2, promise_quorum: majority, vote_quorum: majority, symmetry })
    }

    /// Whether some quorum has promised `ballot`, and reported either no vote or `value` as its highest vote.
    fn may_propose(&self, state: &PaxosState, ballot: u8, value: u8) -> bool {
        let last_votes = || state.acceptors.iter().filter_map(|acceptor| acceptor.promises[usize::from(ballot)]);
        last_votes().any(|highest| {
            highest.is_none_or(|voted| state.proposals[usize::from(voted)] == Some(value))
                && last_votes().filter(|&other| other <= highest).count() >= self.promise_quorum
        })
    }

    fn chosen_in(&self, state: &PaxosState, ballot: usize) -> Option<u8> {
        let votes = state.acceptors.iter().filter(|acceptor| acceptor.has_voted[ballot]).count();
        state.proposals[ballot].filter(|_| votes >= self.vote_quorum)
    }
}

impl Acceptor {
    fn last_vote(&self) -> Option<u8> {
        (0..BALLOTS).rfind(|&ballot| self.has_voted[usize::from(ballot)])
    }

    /// The acceptor in 8 bits.
    fn packed(&self) -> u64 {
        let promises = self.promises.map(|promise| promise.map(number));
        let packed = promises.into_iter().fold(number(self.promised), |packed, promise| packed << 2 | number(promise));
        self.has_voted.into_iter().fold(packed.into(), |packed, has_voted| packed << 1 | u64::from(has_voted))
    }
}

/// 0 for `None`, and otherwise the value plus 1.
fn number(option: Option<u8>) -> u8 {
    option.map_or(0, |value| value + 1)
}

impl Model for Paxos {
    type State = PaxosState;
    type Step = PaxosStep;

    fn start(&self) -> PaxosState {
        PaxosState::default()
    }

    fn steps(&self, state: &PaxosState, steps: &mut Vec<PaxosStep>) {
        for ballot in 0..BALLOTS {
            let promised = |acceptor: u8| state.acceptors[usize::from(acceptor)].promised;
            steps.push(PaxosStep::Prepare(ballot));
            if state.is_started[usize::from(ballot)] {
                let acceptors = (0..self.acceptors).filter(|&acceptor| promised(acceptor) < Some(ballot));
                steps.extend(acceptors.map(|acceptor| PaxosStep::Promise(ballot, acceptor)));
            }
            if state.proposals[usize::from(ballot)].is_none() {
                let values = (0..self.values).filter(|&value| self.may_propose(state, ballot, value));
                steps.extend(values.map(|value| PaxosStep::Propose(ballot, value)));
            } else {
                let acceptors = (0..self.acceptors).filter(|&acceptor| promised(acceptor) <= Some(ballot));
                steps.extend(acceptors.map(|acceptor| PaxosStep::Vote(ballot, acceptor)));
            }
        }
    }

    fn take(&self, state: &PaxosState, step: &PaxosStep) -> Option<PaxosState> {
        let mut next = *state;
        match *step {
            PaxosStep::Prepare(ballot) => next.is_started[usize::from(ballot)] = true,
            PaxosStep::Promise(ballot, acceptor) => {
                let acceptor = &mut next.acceptors[usize::from(acceptor)];
                acceptor.promised = Some(ballot);
                acceptor.promises[usize::from(ballot)] = Some(acceptor.last_vote());
            }
            PaxosStep::Propose(ballot, value) => next.proposals[usize::from(ballot)] = Some(value),
            PaxosStep::Vote(ballot, acceptor) => {
                let acceptor = &mut next.acceptors[usize::from(acceptor)];
                acceptor.promised = Some(ballot);
                acceptor.has_voted[usize::from(ballot)] = true;
            }
        }
        Some(next)
    }

    fn fingerprint(&self, state: &PaxosState) -> u64 {
        let (mut acceptors, mut proposals) = (state.acceptors.map(|acceptor| acceptor.packed()), state.proposals);
        if self.symmetry {
            sort_few(&mut acceptors[..self.acceptors.into()], |a, b| a < b);
            // The value in the lowest ballot becomes value 0.
            let first = proposals.into_iter().flatten().next();
            proposals = proposals.map(|proposal| proposal.map(|value| u8::from(Some(value) != first)));
        }
        let packed = acceptors.into_iter().fold(0, |packed, acceptor| packed << 8 | acceptor);
        let packed = proposals.into_iter().fold(packed, |packed, proposal| packed << 2 | u64::from(number(proposal)));
        state.is_started.into_iter().fold(packed, |packed, is_started| packed << 1 | u64::from(is_started))
    }

    fn is_goal(&self, state: &PaxosState) -> bool {
        self.chosen_in(state, 0).zip(self.chosen_in(state, 1)).is_some_and(|(first, second)| first != second)
    }
}

impl fmt::Display for PaxosStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            PaxosStep::Prepare(ballot) => write!(f, "A proposer starts ballot {}.", ballot + 1),
            PaxosStep::Promise(ballot, acceptor) => write!(f, "Acceptor {} promises ballot {}.", acceptor + 1, ballot + 1),
            PaxosStep::Propose(ballot, value) => {
                write!(f, "The proposer of ballot {} proposes {}.", ballot + 1, char::from(b'x' + value))
            }
            PaxosStep::Vote(ballot, acceptor) => write!(f, "Acceptor {} votes in ballot {}.", acceptor + 1, ballot + 1),
        }
    }
}
