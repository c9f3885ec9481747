//! Seeded histories of a store that is correct, except that it sometimes works on an earlier state.

use crate::judge::brute_force::execute;
use netsplit_judge::{Call, History, Operation, Outcome, Value};

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Kind {
    Register,
    Cas,
    Map,
    MapWithCas,
    Counter,
    SignedCounter,
    Queue,
    GrowingSet,
    Set,
    Lock,
}

pub(crate) const KINDS: [Kind; 10] = {
    use Kind::*;
    [Register, Cas, Map, MapWithCas, Counter, SignedCounter, Queue, GrowingSet, Set, Lock]
};

#[derive(Clone, Copy, Debug)]
pub(crate) struct Shape {
    pub(crate) kind: Kind,
    pub(crate) operations: usize,
    pub(crate) clients: usize,
    pub(crate) keys: usize,
    /// The number of different values; 0 makes them unique.
    pub(crate) values: usize,
    pub(crate) unknown_percent: usize,
    pub(crate) stale_percent: usize,
    pub(crate) starts_empty: bool,
}

pub(crate) struct Random(pub(crate) u64);

impl Random {
    pub(crate) fn below(&mut self, bound: usize) -> usize {
        self.0 = xxhash_rust::xxh3::xxh3_64(&self.0.to_le_bytes());
        (self.0 % bound as u64) as usize
    }
}

pub(crate) fn generate(shape: Shape, random: &mut Random) -> History {
    let initial = if shape.starts_empty { vec![] } else { vec![Value(1)] };
    let mut versions = vec![vec![initial.clone()]; shape.keys];
    let mut operations: Vec<Operation> = Vec::new();
    // By client: its open operation, and whether the store has dealt with it.
    let mut open: Vec<Option<(usize, bool)>> = vec![None; shape.clients];
    let mut moments = 0..;
    while operations.len() < shape.operations || open.iter().any(Option::is_some) {
        let client = random.below(shape.clients);
        match open[client].take() {
            None if operations.len() == shape.operations => {}
            None => {
                open[client] = Some((operations.len(), false));
                let (key, call) = (random.below(shape.keys) as u32, request(shape, operations.len(), random));
                let invoked = moments.next().unwrap();
                operations.push(Operation { client: client as u32, key, call, outcome: Outcome::Ok, invoked, returned: 0 });
            }
            Some((at, false)) => {
                let operation = &mut operations[at];
                serve(operation, &mut versions[operation.key as usize], shape, random);
                open[client] = Some((at, true));
            }
            Some((at, true)) => operations[at].returned = moments.next().unwrap(),
        }
    }
    History { operations, initial }
}

fn serve(operation: &mut Operation, versions: &mut Vec<Vec<Value>>, shape: Shape, random: &mut Random) {
    let stale = random.below(100) < shape.stale_percent;
    let mut state = versions[if stale { random.below(versions.len()) } else { versions.len() - 1 }].clone();
    let answer = execute(&mut state, &operation.call);
    match answer {
        _ if random.below(100) < shape.unknown_percent => operation.outcome = Outcome::Unknown,
        Some(call) if !stale || random.below(20) > 0 => operation.call = call,
        _ => operation.outcome = Outcome::Fail,
    }
    if !operation.call.is_read() && (operation.outcome == Outcome::Ok || random.below(2) == 0) {
        versions.push(state);
    }
}

fn request(shape: Shape, number: usize, random: &mut Random) -> Call {
    let value = Value(if shape.values == 0 { number + 2 } else { random.below(shape.values) } as i64);
    let old =
        Value(if shape.values == 0 { (number + 1).saturating_sub(random.below(4)) } else { random.below(shape.values) } as i64);
    match (shape.kind, random.below(12)) {
        (Kind::Cas, 0..4) | (Kind::MapWithCas, 0 | 8 | 9) => Call::Cas { expected: old, new: value, swapped: false },
        (Kind::Map | Kind::MapWithCas, 1) => Call::Write(Value::NIL),
        (Kind::Map | Kind::MapWithCas, 2..6) => Call::Append([value].into()),
        (Kind::Register, 0..6) | (Kind::Cas, 4..8) | (Kind::Map | Kind::MapWithCas, 6) => Call::Write(value),
        (Kind::Map | Kind::MapWithCas, 7) => Call::WriteList([old, value].into()),
        (Kind::Register | Kind::Cas | Kind::Map | Kind::MapWithCas, _) => Call::Read(Value::NIL),
        (Kind::SignedCounter, 0..3) => Call::Add(-(value.0 % 3)),
        (Kind::Counter | Kind::SignedCounter, 0..7) => Call::Add(value.0 % 5),
        (Kind::Counter | Kind::SignedCounter, _) => Call::ReadCounter(0),
        (Kind::Queue, 0..6) => Call::Enqueue(value),
        (Kind::Queue, _) => Call::Dequeue(Value::NIL),
        (Kind::Set, 0..3) => Call::Remove(old),
        (Kind::Set | Kind::GrowingSet, 0..7) => Call::Insert(value),
        (Kind::Set | Kind::GrowingSet, 7..9) => Call::Contains(old, false),
        (Kind::Set | Kind::GrowingSet, _) => Call::ReadSet([].into()),
        (Kind::Lock, 0..6) => Call::Acquire,
        (Kind::Lock, _) => Call::Release,
    }
}
