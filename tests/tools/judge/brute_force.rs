//! The definitions of the models, tried out in every order. Shares no code with the judge.

use netsplit_judge::{Call, History, Model, Operation, Outcome, Value};

fn list(value: Value) -> Vec<Value> {
    if value == Value::NIL { vec![] } else { vec![value] }
}

/// Executes a request, and returns the call with its true answer; `None` if a lock would have to wait.
pub(crate) fn execute(state: &mut Vec<Value>, call: &Call) -> Option<Call> {
    let first = state.first().copied();
    match call.clone() {
        Call::Read(_) | Call::ReadList(_) if state.len() > 1 => return Some(Call::ReadList(state[..].into())),
        Call::Read(_) | Call::ReadList(_) => return Some(Call::Read(first.unwrap_or(Value::NIL))),
        Call::Write(value) => *state = list(value),
        Call::WriteList(values) => *state = values.to_vec(),
        Call::Append(values) => state.extend(values.iter()),
        Call::Cas { expected, new, .. } => {
            let swapped = *state == list(expected);
            if swapped {
                *state = list(new);
            }
            return Some(Call::Cas { expected, new, swapped });
        }
        Call::Add(amount) => *state = vec![Value(first.map_or(0, |sum| sum.0) + amount)],
        Call::ReadCounter(_) => return Some(Call::ReadCounter(first.map_or(0, |sum| sum.0))),
        Call::Enqueue(item) => state.push(item),
        Call::Dequeue(_) => return Some(Call::Dequeue(first.map_or(Value::NIL, |_| state.remove(0)))),
        Call::Insert(element) => {
            state.push(element);
            state.sort();
            state.dedup();
        }
        Call::Remove(element) => state.retain(|other| *other != element),
        Call::Contains(element, _) => return Some(Call::Contains(element, state.contains(&element))),
        Call::ReadSet(_) => return Some(Call::ReadSet(state[..].into())),
        Call::Acquire if state.is_empty() => state.push(Value(1)),
        Call::Release if !state.is_empty() => state.clear(),
        _ => return None,
    }
    Some(call.clone())
}

fn step(states: &mut [Vec<Value>], operation: &Operation) -> bool {
    execute(&mut states[operation.key as usize], &operation.call).is_some_and(|call| !is_ok(operation) || call == operation.call)
}

fn start(history: &History) -> Vec<Vec<Value>> {
    vec![history.initial.clone(); history.operations.iter().map(|operation| operation.key as usize + 1).max().unwrap_or(0)]
}

fn is_ok(operation: &Operation) -> bool {
    operation.outcome == Outcome::Ok
}

fn precedes(a: &Operation, b: &Operation, model: Model) -> bool {
    is_ok(a) && a.returned < b.invoked && (model == Model::Linearizable || a.client == b.client)
}

/// Whether an order has every acknowledged operation once, keeps the model's precedence, and gives every answer.
pub(crate) fn explains(history: &History, order: &[u32], model: Model) -> bool {
    let mut states = start(history);
    let mut left: Vec<_> = history.operations.iter().map(Some).collect();
    let mut last_call = std::collections::BTreeMap::new();
    let fits = order.iter().all(|index| {
        let Some(operation) = left[*index as usize].take() else { return false };
        let last = last_call.entry((model != Model::Linearizable).then_some(operation.client)).or_insert(0);
        *last = operation.invoked.max(*last);
        operation.outcome != Outcome::Fail && (!is_ok(operation) || *last < operation.returned) && step(&mut states, operation)
    });
    fits && !left.into_iter().flatten().any(is_ok)
}

pub(crate) fn passes(history: &History, model: Model) -> bool {
    match model {
        Model::Linearizable | Model::Sequential => has_order(history, model, &|at| is_ok(&history.operations[at])),
        _ => any_sources(history, model, &mut Vec::new()),
    }
}

/// Whether some order has all required operations, and any of the others.
pub(crate) fn has_order(history: &History, model: Model, required: &dyn Fn(usize) -> bool) -> bool {
    fn extend(left: &[(&Operation, bool)], states: &[Vec<Value>], model: Model) -> bool {
        left.iter().all(|(_, required)| !required)
            || left.iter().any(|(next, _)| {
                let others = left.iter().filter(|(other, _)| other != next);
                let (skipped, rest): (Vec<_>, Vec<_>) = others.partition(|(other, _)| precedes(other, next, model));
                let mut states = states.to_vec();
                skipped.iter().all(|(_, required): &(_, bool)| !required)
                    && step(&mut states, next)
                    && extend(&rest, &states, model)
            })
    }
    let all = history.operations.iter().enumerate().map(|(at, operation)| (operation, required(at)));
    let left: Vec<_> = all.filter(|(it, required)| it.outcome != Outcome::Fail && (*required || !it.call.is_read())).collect();
    extend(&left, &start(history), model)
}

/// Tries every write for every read. `None` is the initial value.
fn any_sources(history: &History, model: Model, sources: &mut Vec<Option<usize>>) -> bool {
    let all = &history.operations;
    let Some(next) = all.get(sources.len()) else { return Causality::new(all, sources).allows(model) };
    let candidates: Vec<Option<usize>> = match next.call {
        Call::Read(value) if is_ok(next) => {
            let wrote = |at: &usize| all[*at].key == next.key && all[*at].call == Call::Write(value);
            let writes = (0..all.len()).filter(wrote).filter(|at| all[*at].outcome != Outcome::Fail);
            writes.map(Some).chain((list(value) == history.initial).then_some(None)).collect()
        }
        _ => vec![None],
    };
    candidates.into_iter().any(|source| {
        sources.push(source);
        let fits = any_sources(history, model, sources);
        sources.pop();
        fits
    })
}

struct Causality<'a> {
    all: &'a [Operation],
    sources: &'a [Option<usize>],
    reads: Vec<usize>,
    writes: Vec<usize>,
    /// By operation, its causal past as bits.
    past: Vec<u32>,
}

impl<'a> Causality<'a> {
    fn new(all: &'a [Operation], sources: &'a [Option<usize>]) -> Causality<'a> {
        let happened = (0..all.len()).filter(|at| is_ok(&all[*at]) || sources.contains(&Some(*at)));
        let (reads, writes) = happened.partition(|at| all[*at].call.is_read());
        let mut past = vec![0; all.len()];
        for b in (0..all.len()).cycle().take(all.len() * all.len()) {
            for a in (0..all.len()).filter(|a| precedes(&all[*a], &all[b], Model::Causal) || sources[b] == Some(*a)) {
                past[b] |= 1 << a | past[a];
            }
        }
        Causality { all, sources, reads, writes, past }
    }

    fn causes(&self, a: usize, b: usize) -> bool {
        self.past[b] >> a & 1 == 1
    }

    fn before(&self, among: &[usize], b: usize) -> Vec<usize> {
        among.iter().copied().filter(|a| precedes(&self.all[*a], &self.all[b], Model::Causal)).collect()
    }

    fn allows(&self, model: Model) -> bool {
        let fits = |read: &usize| match model {
            Model::Causal => {
                self.has_view(&[self.writes.clone(), self.before(&self.reads, *read), vec![*read]].concat(), [None; 3])
            }
            _ => !self.violates(*read, model),
        };
        (0..self.all.len()).all(|at| !self.causes(at, at)) && self.reads.iter().all(fits)
    }

    fn has_view(&self, left: &[usize], latest: [Option<usize>; 3]) -> bool {
        left.is_empty()
            || left.iter().filter(|next| !left.iter().any(|other| self.causes(*other, **next))).any(|&next| {
                let (mut latest, key) = (latest, self.all[next].key as usize);
                if self.writes.contains(&next) {
                    latest[key] = Some(next);
                } else if latest[key] != self.sources[next] {
                    return false;
                }
                self.has_view(&left.iter().copied().filter(|other| *other != next).collect::<Vec<_>>(), latest)
            })
    }

    fn violates(&self, read: usize, model: Model) -> bool {
        let source = self.sources[read];
        let same_key = |other: &usize| self.all[*other].key == self.all[read].key;
        let misses = |write: &usize| same_key(write) && source.is_none_or(|source| self.causes(source, *write));
        let read_before =
            |at: usize| self.before(&self.reads, at).iter().filter_map(|read| self.sources[*read]).collect::<Vec<_>>();
        match model {
            Model::ReadYourWrites => self.before(&self.writes, read).iter().any(misses),
            Model::MonotonicReads => {
                let mut since_source = read_before(read).into_iter().filter(same_key).skip_while(|write| Some(*write) != source);
                read_before(read).iter().any(misses) || since_source.any(|write| Some(write) != source)
            }
            _ => read_before(read).into_iter().chain(source).any(|seen| {
                let follows = if model == Model::MonotonicWrites { self.before(&self.writes, seen) } else { read_before(seen) };
                follows.iter().any(|write| misses(write) || (same_key(&seen) && Some(*write) == source))
            }),
        }
    }
}
