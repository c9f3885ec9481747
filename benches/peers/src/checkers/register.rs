//! One key of a history as the peers see it: its operations and its sequential specification.

use netsplit_judge::{Call, History, Operation, Outcome, Value};
use stateright::semantics::SequentialSpec;
use std::collections::BTreeMap;
use std::sync::Arc;
use todc_utils::specifications::Specification;

/// The operations of each key. Crashed reads are dropped, and other crashed operations return at the very end.
pub fn split_by_key(history: &History) -> Vec<Vec<Operation>> {
    let mut keys = BTreeMap::<u32, Vec<Operation>>::new();
    for operation in &history.operations {
        let returned = match operation.outcome {
            Outcome::Ok => operation.returned,
            Outcome::Unknown if !operation.call.is_read() => Operation::OPEN,
            _ => continue,
        };
        keys.entry(operation.key).or_default().push(Operation { returned, ..operation.clone() });
    }
    keys.into_values().collect()
}

/// Only appending allocates.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Register {
    Empty,
    One(Value),
    List(Arc<[Value]>),
}

impl Register {
    fn values(&self) -> &[Value] {
        match self {
            Register::Empty => &[],
            Register::One(value) => std::slice::from_ref(value),
            Register::List(values) => values,
        }
    }
}

impl SequentialSpec for Register {
    type Op = Operation;
    /// Whether the recorded answer is right.
    type Ret = bool;

    fn invoke(&mut self, operation: &Operation) -> bool {
        match &operation.call {
            Call::Read(value) => return self.values() == [*value],
            Call::ReadList(values) => return *self.values() == **values,
            Call::Cas { expected, new, swapped } => {
                let equal = self.values() == [*expected];
                if equal {
                    *self = Register::One(*new);
                }
                return equal == *swapped || operation.outcome == Outcome::Unknown;
            }
            Call::Write(value) => *self = Register::One(*value),
            Call::WriteList(values) => *self = Register::List(values.clone()),
            Call::Append(values) => *self = Register::List(self.values().iter().chain(values.iter()).copied().collect()),
            call => unreachable!("no workload has {call:?}"),
        }
        true
    }
}

impl Specification for Register {
    type State = Register;
    type Operation = Operation;

    fn init() -> Register {
        Register::Empty
    }

    fn apply(operation: &Operation, state: &Register) -> (bool, Register) {
        let mut next = state.clone();
        (next.invoke(operation), next)
    }
}

impl porcupine_rs::Model for Register {
    type State = Register;
    type Op = Operation;
    type Metadata = ();

    fn init() -> Register {
        Register::Empty
    }

    fn step(state: &Register, operation: &Operation) -> (bool, Register) {
        Register::apply(operation, state)
    }
}
