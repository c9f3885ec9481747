//! Seeded histories whose verdicts are known by construction. `benches/peers` uses them too.

use netsplit_base::random::{Purpose, Sequence};
use netsplit_judge::{Call, History, Operation, Outcome, Value};

#[derive(Clone, Copy, PartialEq)]
pub enum Workload {
    /// Reads and writes on one register.
    UniqueWrites,
    /// Reads, writes and compare-and-set on one register. A failed comparison is an answer that needs an explanation.
    Cas,
    /// Reads, appends and a few writes on several keys.
    Appends,
}

const CAS_VALUES: u64 = 5;
const APPEND_KEYS: u64 = 10;
/// Written first, overwritten at once, and never written again.
const STALE: Value = Value(-1);

/// Histories of clients that call again as soon as they have an answer, so every client always has an open operation.
#[derive(Clone, Copy)]
pub struct Case {
    pub workload: Workload,
    pub histories: u64,
    pub operations: usize,
    pub clients: u32,
    /// The share of operations with an unknown outcome. Half of those take effect.
    pub crash_percent: u32,
    /// Whether the last read of each history is impossible.
    pub violated: bool,
}

/// All cases, each passing and violated.
pub fn cases() -> impl Iterator<Item = Case> {
    use Workload::*;
    [
        (Cas, 100, 16, 3, 0),
        (Cas, 100, 40, 5, 15),
        (Cas, 1, 1_000, 5, 0),
        (UniqueWrites, 1, 1_000, 20, 0),
        (UniqueWrites, 1, 10_000, 20, 0),
        (Cas, 1, 1_000, 20, 0),
        (Cas, 1, 10_000, 20, 0),
        (Appends, 1, 10_000, 20, 0),
        // The hard case: crashed operations pile up, and each may take effect at any later time.
        (Cas, 1, 1_000, 10, 10),
    ]
    .into_iter()
    .flat_map(|(workload, histories, operations, clients, crash_percent)| {
        [false, true].map(|violated| Case { workload, histories, operations, clients, crash_percent, violated })
    })
}

impl Case {
    pub fn name(&self) -> String {
        let workload = match self.workload {
            Workload::UniqueWrites => "unique writes".to_owned(),
            Workload::Cas => format!("CAS with {CAS_VALUES} values"),
            Workload::Appends => format!("appends to {APPEND_KEYS} keys"),
        };
        let histories = if self.histories > 1 { format!("{} histories of ", self.histories) } else { String::new() };
        let operations = match self.operations {
            count @ ..1_000 => count.to_string(),
            count => format!("{},{:03}", count / 1_000, count % 1_000),
        };
        let crashes = if self.crash_percent > 0 { format!(", {}% crash", self.crash_percent) } else { String::new() };
        let verdict = if self.violated { "violated late" } else { "passes" };
        format!("{workload}, {histories}{operations} operations, {} clients{crashes}, {verdict}", self.clients)
    }

    pub fn generate(&self) -> Vec<History> {
        (0..self.histories).map(|seed| self.history(seed)).collect()
    }

    /// Two writes, the concurrent operations, and two reads.
    fn history(&self, seed: u64) -> History {
        let mut store = Store::default();
        for value in [STALE, Value(0)] {
            store.run_alone(if self.workload == Workload::Appends {
                Call::WriteList([value].into())
            } else {
                Call::Write(value)
            });
        }
        self.run_clients(&mut store, self.operations - 2, &mut Sequence::new(seed, Purpose::Nemesis, 0));
        for _ in 0..2 {
            store.run_alone(if self.workload == Workload::Appends { Call::ReadList([].into()) } else { Call::Read(Value::NIL) });
        }
        if self.violated {
            store.operations[self.operations - 1].call = match self.workload {
                // A common value is harder to refute than a stale one, but a crashed write could explain it.
                Workload::Cas if self.crash_percent == 0 => Call::Read(Value((store.lists[0][0].0 + 1) % CAS_VALUES as i64)),
                Workload::Cas | Workload::UniqueWrites => Call::Read(STALE),
                Workload::Appends => Call::ReadList([STALE].into()),
            };
        }
        History { operations: store.operations, initial: Vec::new() }
    }

    fn run_clients(&self, store: &mut Store, until: usize, draws: &mut Sequence) {
        // Open operations, and whether each has reached the store.
        let mut open: Vec<_> = (0..self.clients).map(|client| (self.invoke(store, client, draws), false)).collect();
        let mut last_client = self.clients;
        while !open.is_empty() {
            let slot = draws.range(0, open.len() as u64 - 1) as usize;
            let (index, applied) = open.swap_remove(slot);
            let crashed = draws.chance(self.crash_percent * 10_000 / 2);
            if !applied && !crashed {
                store.apply(index);
                open.push((index, true));
                continue;
            }
            store.complete(index, if crashed { Outcome::Unknown } else { Outcome::Ok });
            if store.operations.len() < until {
                // As in Jepsen, a new client replaces a crashed one.
                last_client += u32::from(crashed);
                let client = if crashed { last_client } else { store.operations[index].client };
                open.push((self.invoke(store, client, draws), false));
            }
        }
        store.idle_client = self.clients;
    }

    fn invoke(&self, store: &mut Store, client: u32, draws: &mut Sequence) -> usize {
        let unique = Value(store.operations.len() as i64);
        let [expected, new] = [(); 2].map(|()| Value(draws.range(0, CAS_VALUES - 1) as i64));
        let call = match (self.workload, draws.range(0, 11)) {
            (Workload::UniqueWrites, ..6) | (Workload::Cas, ..4) => Call::Read(Value::NIL),
            (Workload::UniqueWrites, _) => Call::Write(unique),
            (Workload::Cas, 4..8) => Call::Write(new),
            (Workload::Cas, _) => Call::Cas { expected, new, swapped: false },
            (Workload::Appends, ..6) => Call::ReadList([].into()),
            (Workload::Appends, 6) => Call::WriteList([unique].into()),
            (Workload::Appends, _) => Call::Append([unique].into()),
        };
        let key = if self.workload == Workload::Appends { draws.range(0, APPEND_KEYS - 1) } else { 0 };
        store.invoke(client, key as u32, call)
    }
}

/// A linearizable store that records its history.
#[derive(Default)]
struct Store {
    lists: [Vec<Value>; APPEND_KEYS as usize],
    operations: Vec<Operation>,
    moment: u32,
    /// A client without an open or crashed operation.
    idle_client: u32,
}

impl Store {
    fn invoke(&mut self, client: u32, key: u32, call: Call) -> usize {
        let (invoked, returned) = (self.moment, Operation::OPEN);
        self.operations.push(Operation { client, key, call, outcome: Outcome::Unknown, invoked, returned });
        self.moment += 1;
        self.operations.len() - 1
    }

    fn apply(&mut self, index: usize) {
        let operation = &mut self.operations[index];
        let list = &mut self.lists[operation.key as usize];
        match &mut operation.call {
            Call::Read(value) => *value = list[0],
            Call::Write(value) => *list = vec![*value],
            Call::Cas { expected, new, swapped } => {
                *swapped = list[0] == *expected;
                if *swapped {
                    list[0] = *new;
                }
            }
            Call::ReadList(values) => *values = list.as_slice().into(),
            Call::WriteList(values) => *list = values.to_vec(),
            Call::Append(values) => list.extend_from_slice(values),
            call => unreachable!("no workload has {call:?}"),
        }
    }

    fn complete(&mut self, index: usize, outcome: Outcome) {
        let operation = &mut self.operations[index];
        (operation.outcome, operation.returned) = (outcome, self.moment);
        self.moment += 1;
    }

    fn run_alone(&mut self, call: Call) {
        let index = self.invoke(self.idle_client, 0, call);
        self.apply(index);
        self.complete(index, Outcome::Ok);
    }
}
