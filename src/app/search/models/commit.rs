//! Two-phase commit, as in Gray and Lamport's "Consensus on Transaction Commit".

use crate::breadth::Model;
use netsplit_base::sorted::sort_few;
use std::fmt;

const MANAGERS_MAX: u8 = 15;

// Each manager has four bits: its stage, and two flags for its Prepared message.
const STAGE: u64 = 0b0011;
const WORKING: u64 = 0;
const PREPARED: u64 = 1;
const COMMITTED: u64 = 2;
const ABORTED: u64 = 3;
const SENT: u64 = 0b0100;
const RECEIVED: u64 = 0b1000;
/// The lowest bit of every manager.
const LOW_BITS: u64 = 0x0111_1111_1111_1111;
/// The coordinator's stage comes after the last manager. A decided stage also stands for the Commit or Abort message.
const COORDINATOR: u8 = MANAGERS_MAX;

/// Two-phase commit without crashes. A sent message can arrive at any time, and any number of times.
///
/// The goal is a state in which one resource manager has committed and another has aborted. With r managers there are
/// 6^r + 4^r + 2^r states, and none is a goal.
#[derive(Clone, Copy, Debug)]
pub struct TwoPhaseCommit {
    managers: u8,
    symmetry: bool,
}

/// A state of [`TwoPhaseCommit`], packed into 64 bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct CommitState(u64);

/// A step of [`TwoPhaseCommit`]. Managers count from 0 here, and from 1 in the text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CommitStep {
    /// A working manager prepares and sends Prepared.
    Prepare(u8),
    /// A working manager aborts and sends nothing.
    GiveUp(u8),
    /// The coordinator receives this manager's Prepared.
    ReceivePrepared(u8),
    /// The coordinator sends Commit.
    Commit,
    /// The coordinator sends Abort.
    Abort,
    /// A manager receives Commit.
    ReceiveCommit(u8),
    /// A manager receives Abort.
    ReceiveAbort(u8),
}

impl TwoPhaseCommit {
    /// The model with `size` resource managers. With `symmetry`, states that differ only in the managers' names count as one.
    ///
    /// # Errors
    /// A sentence for the user, unless `size` is 1 to 15.
    pub fn new(size: u32, symmetry: bool) -> Result<TwoPhaseCommit, String> {
        match u8::try_from(size) {
            Ok(managers @ 1..=MANAGERS_MAX) => Ok(TwoPhaseCommit { managers, symmetry }),
            _ => Err(format!("the model of two-phase commit takes 1 to {MANAGERS_MAX} resource managers, not {size}")),
        }
    }

    fn undecided_coordinator_steps(&self, state: CommitState, steps: &mut Vec<CommitStep>) {
        steps.extend((0..self.managers).filter(|&manager| state.bits(manager) & SENT != 0).map(CommitStep::ReceivePrepared));
        if (0..self.managers).all(|manager| state.bits(manager) & RECEIVED != 0) {
            steps.push(CommitStep::Commit);
        }
        steps.push(CommitStep::Abort);
    }

    /// The state with its managers sorted, which is the same for all their permutations.
    fn canonical(&self, state: CommitState) -> CommitState {
        let mut all: [u64; MANAGERS_MAX as usize] = std::array::from_fn(|manager| state.bits(manager as u8));
        sort_few(&mut all[..self.managers.into()], |a, b| a < b);
        CommitState(all.iter().fold(state.bits(COORDINATOR), |packed, bits| packed << 4 | bits))
    }
}

impl CommitState {
    fn bits(self, node: u8) -> u64 {
        self.0 >> (4 * node) & 0b1111
    }

    fn with_flag(self, node: u8, flag: u64) -> CommitState {
        CommitState(self.0 | flag << (4 * node))
    }

    fn with_stage(self, node: u8, stage: u64) -> CommitState {
        CommitState(self.0 & !(STAGE << (4 * node)) | stage << (4 * node))
    }
}

impl Model for TwoPhaseCommit {
    type State = CommitState;
    type Step = CommitStep;

    fn start(&self) -> CommitState {
        CommitState(0)
    }

    fn steps(&self, state: &CommitState, steps: &mut Vec<CommitStep>) {
        for manager in (0..self.managers).filter(|&manager| state.bits(manager) & STAGE == WORKING) {
            steps.extend([CommitStep::Prepare(manager), CommitStep::GiveUp(manager)]);
        }
        match state.bits(COORDINATOR) {
            COMMITTED => steps.extend((0..self.managers).map(CommitStep::ReceiveCommit)),
            ABORTED => steps.extend((0..self.managers).map(CommitStep::ReceiveAbort)),
            _ => self.undecided_coordinator_steps(*state, steps),
        }
    }

    #[inline]
    fn take(&self, state: &CommitState, step: &CommitStep) -> Option<CommitState> {
        Some(match *step {
            CommitStep::Prepare(manager) => state.with_stage(manager, PREPARED).with_flag(manager, SENT),
            CommitStep::GiveUp(manager) | CommitStep::ReceiveAbort(manager) => state.with_stage(manager, ABORTED),
            CommitStep::ReceivePrepared(manager) => state.with_flag(manager, RECEIVED),
            CommitStep::Commit => state.with_stage(COORDINATOR, COMMITTED),
            CommitStep::Abort => state.with_stage(COORDINATOR, ABORTED),
            CommitStep::ReceiveCommit(manager) => state.with_stage(manager, COMMITTED),
        })
    }

    #[inline]
    fn fingerprint(&self, state: &CommitState) -> u64 {
        if self.symmetry { self.canonical(*state).0 } else { state.0 }
    }

    #[inline]
    fn is_goal(&self, state: &CommitState) -> bool {
        // A stage's high bit means decided. Its low bit then tells aborted from committed.
        let decided = state.0 >> 1 & LOW_BITS;
        decided & state.0 != 0 && decided & !state.0 != 0
    }
}

impl fmt::Display for CommitStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            CommitStep::Prepare(manager) => write!(f, "Manager {} prepares.", manager + 1),
            CommitStep::GiveUp(manager) => write!(f, "Manager {} aborts on its own.", manager + 1),
            CommitStep::ReceivePrepared(manager) => write!(f, "The coordinator learns that manager {} is prepared.", manager + 1),
            CommitStep::Commit => f.write_str("The coordinator decides to commit."),
            CommitStep::Abort => f.write_str("The coordinator decides to abort."),
            CommitStep::ReceiveCommit(manager) => write!(f, "Manager {} receives the decision and commits.", manager + 1),
            CommitStep::ReceiveAbort(manager) => write!(f, "Manager {} receives the decision and aborts.", manager + 1),
        }
    }
}
