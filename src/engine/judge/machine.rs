//! The data type of one key, compiled for search: a state is one number, and a call is a small step.
//!
//! Values that no answer mentions are indistinguishable, so they all become [`UNSEEN`].

use super::arrays::{Array, Arrays, EMPTY};
use super::entry::Entry;
use super::{Call, DataType, Value, content};
use rustc_hash::FxHashMap;

/// A register's list as a node of [`Machine::seen`]; a sum; a set's array; a queue's array above its length; 1 for a held lock.
pub(super) type State = u64;

pub(super) const UNSEEN: u32 = u32::MAX;

/// Marks the read of a set that repeats an element, so that it equals no state.
const REPEATS: State = 1 << 32;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Step {
    Is(State),
    IsNot(State),
    Has(u32, bool),
    Write(u32),
    Swap(u32, u32),
    /// The index in [`Machine::suffixes`].
    Append(u32),
    Add(i64),
    Enqueue(u32),
    /// `None` takes any item.
    Dequeue(Option<u32>),
    Put(u32, bool),
}

impl Step {
    pub(super) fn is_read(self) -> bool {
        matches!(self, Step::Is(_) | Step::IsNot(_) | Step::Has(..))
    }
}

pub(super) struct Machine<'a> {
    pub(super) data_type: DataType,
    pub(super) start: State,
    pub(super) arrays: Arrays,
    /// The tree of all lists that answers mention: from a list and a further value to the longer list. The empty list is 0.
    seen: FxHashMap<(u32, Value), u32>,
    suffixes: Vec<&'a [Value]>,
    /// Some answer says what the register does *not* hold, so even an unseen value can explain it.
    pub(super) has_mismatch: bool,
    /// Some sum of this counter may not fit into 64 bits, so its state is an array of the sum's four 32-bit parts.
    pub(super) is_wide: bool,
    /// The set that was compiled last. The next one usually differs little.
    last_set: (Vec<u64>, Array),
}

impl<'a> Machine<'a> {
    /// The machine for the entries of a key, and the step of each.
    pub(super) fn compile(entries: &[Entry<'a>], initial: &[Value]) -> (Machine<'a>, Vec<Step>) {
        let mut machine = Machine {
            data_type: entries.first().map_or(DataType::Register, |entry| entry.call().data_type()),
            start: 0,
            arrays: Arrays::default(),
            seen: FxHashMap::default(),
            suffixes: Vec::new(),
            has_mismatch: false,
            is_wide: false,
            last_set: (Vec::new(), EMPTY),
        };
        for entry in entries {
            match entry.call() {
                Call::Read(value) | Call::Cas { expected: value, .. } => machine.see(value.as_list()),
                Call::Dequeue(value) if entry.is_answered() => machine.see(value.as_list()),
                Call::ReadList(list) => machine.see(list),
                _ => continue,
            };
        }
        machine.is_wide = machine.data_type == DataType::Counter && can_overflow(entries, content::sum(initial));
        machine.start = machine.state_of(initial);
        let steps = entries.iter().map(|entry| machine.step_of(entry)).collect();
        (machine, steps)
    }

    /// The state after a step, or `None` if the step's answer is wrong in this state.
    #[inline]
    pub(super) fn apply(&mut self, state: State, step: Step) -> Option<State> {
        match step {
            Step::Is(wanted) => (state == wanted).then_some(state),
            Step::IsNot(other) => (state != other).then_some(state),
            Step::Has(element, has) => (self.arrays.get(state as Array, element) == u32::from(has)).then_some(state),
            Step::Write(new) => Some(new.into()),
            Step::Swap(old, new) => (state == u64::from(old)).then_some(new.into()),
            Step::Append(suffix) => Some(self.extend(state as u32, self.suffixes[suffix as usize]).into()),
            Step::Add(amount) if self.is_wide => Some(self.add_wide(state as Array, amount)),
            Step::Add(amount) => Some(state.wrapping_add_signed(amount)),
            Step::Enqueue(item) => Some(self.enqueue(state, item)),
            Step::Dequeue(item) => self.dequeue(state, item),
            Step::Put(element, has) => Some(self.arrays.set(state as Array, element, has.into()).into()),
        }
    }

    /// Whether an optional step can explain no answer.
    pub(super) fn is_useless(&self, step: Step) -> bool {
        step.is_read() || step == Step::Add(0) || (self.gives(step) == Some(UNSEEN) && !self.has_mismatch)
    }

    /// The value that a step stores in a register, queue or lock.
    pub(super) fn gives(&self, step: Step) -> Option<u32> {
        match step {
            Step::Write(value) | Step::Swap(_, value) | Step::Enqueue(value) => Some(value),
            _ => None,
        }
    }

    /// The value that must have been there from the start, or [given](Self::gives), before a step can happen.
    pub(super) fn needs(&self, step: Step) -> Option<u32> {
        match step {
            _ if !self.suffixes.is_empty() => None,
            Step::Is(value) if self.data_type == DataType::Register => Some(value as u32),
            Step::Swap(value, _) | Step::Dequeue(Some(value)) => Some(value),
            _ => None,
        }
    }

    /// The values that are there from the start.
    pub(super) fn given_at_start(&self) -> Vec<u32> {
        match self.data_type {
            DataType::Queue => (0..self.start as u32).map(|at| self.arrays.get((self.start >> 32) as Array, at)).collect(),
            _ => vec![self.start as u32],
        }
    }

    #[cold]
    fn add_wide(&mut self, parts: Array, amount: i64) -> State {
        let sum = (0..4).fold(0, |sum, at| sum | i128::from(self.arrays.get(parts, at)) << (32 * at));
        self.counter(sum + i128::from(amount))
    }

    fn counter(&mut self, sum: i128) -> State {
        if !self.is_wide {
            return sum as State;
        }
        (0..4).fold(EMPTY, |parts, at| self.arrays.set(parts, at, (sum >> (32 * at)) as u32)).into()
    }

    fn enqueue(&mut self, queue: State, item: u32) -> State {
        let (items, length) = ((queue >> 32) as Array, queue as u32);
        State::from(self.arrays.set(items, length, item)) << 32 | State::from(length + 1)
    }

    fn dequeue(&mut self, queue: State, item: Option<u32>) -> Option<State> {
        let (items, length) = ((queue >> 32) as Array, (queue as u32).checked_sub(1)?);
        let is_first = item.is_none_or(|item| item == self.arrays.get(items, 0));
        is_first.then(|| State::from(self.arrays.shift(items)) << 32 | State::from(length))
    }

    fn state_of(&mut self, content: &[Value]) -> State {
        match self.data_type {
            DataType::Register => self.extend(0, content).into(),
            DataType::Counter => self.counter(content::sum(content)),
            DataType::Queue => content.iter().fold(0, |queue, item| self.enqueue(queue, self.extend(0, &[*item]))),
            DataType::Set => self.set_of(content).into(),
            DataType::Lock => (!content.is_empty()).into(),
        }
    }

    fn step_of(&mut self, entry: &Entry<'a>) -> Step {
        match entry.call() {
            Call::Read(value) => Step::Is(self.state_of(value.as_list())),
            Call::ReadList(content) => Step::Is(self.state_of(content)),
            Call::ReadSet(elements) => {
                let set = self.state_of(elements);
                Step::Is(if self.last_set.0.is_sorted_by(|a, b| a < b) { set } else { set | REPEATS })
            }
            Call::Write(value) => Step::Write(self.extend(0, value.as_list())),
            Call::WriteList(list) => Step::Write(self.extend(0, list)),
            Call::Cas { expected, swapped: false, .. } if entry.is_answered() => {
                self.has_mismatch = true;
                Step::IsNot(self.state_of(expected.as_list()))
            }
            Call::Cas { expected, new, .. } => Step::Swap(self.extend(0, expected.as_list()), self.extend(0, new.as_list())),
            Call::Append(suffix) => {
                self.suffixes.push(suffix);
                Step::Append(self.suffixes.len() as u32 - 1)
            }
            Call::Add(amount) => Step::Add(*amount),
            Call::ReadCounter(sum) => Step::Is(self.counter((*sum).into())),
            Call::Enqueue(item) => Step::Enqueue(self.extend(0, &[*item])),
            Call::Dequeue(_) if !entry.is_answered() => Step::Dequeue(None),
            Call::Dequeue(Value::NIL) => Step::Is(0),
            Call::Dequeue(item) => Step::Dequeue(Some(self.extend(0, &[*item]))),
            Call::Insert(element) => Step::Put(self.see(&[*element]), true),
            Call::Remove(element) => Step::Put(self.see(&[*element]), false),
            Call::Contains(element, has) => Step::Has(self.see(&[*element]), *has),
            Call::Acquire => Step::Swap(0, 1),
            Call::Release => Step::Swap(1, 0),
            // No state of a single key explains these calls.
            Call::Transaction(_) | Call::Send { .. } | Call::Poll(_) => Step::Is(State::MAX),
        }
    }

    fn set_of(&mut self, elements: &[Value]) -> Array {
        let (old, mut array) = std::mem::take(&mut self.last_set);
        let mut new: Vec<u64> = elements.iter().map(|element| self.see(&[*element]).into()).collect();
        netsplit_base::sorted::sort(&mut new);
        for (these, others, has) in [(&old, &new, 0), (&new, &old, 1)] {
            for element in these.iter().filter(|element| others.binary_search(element).is_err()) {
                array = self.arrays.set(array, *element as u32, has);
            }
        }
        self.last_set = (new, array);
        array
    }

    fn see(&mut self, list: &[Value]) -> u32 {
        self.arrays.work += list.len() * 4;
        list.iter().fold(0, |node, value| {
            let fresh = self.seen.len() as u32 + 1;
            *self.seen.entry((node, *value)).or_insert(fresh)
        })
    }

    fn extend(&self, list: u32, suffix: &[Value]) -> u32 {
        suffix.iter().try_fold(list, |node, value| self.seen.get(&(node, *value)).copied()).unwrap_or(UNSEEN)
    }
}

/// Whether some of the additions take a counter out of the range of an `i64`.
fn can_overflow(entries: &[Entry<'_>], start: i128) -> bool {
    let amounts = entries.iter().map(|entry| if let Call::Add(amount) = entry.call() { i128::from(*amount) } else { 0 });
    let (least, most) = amounts.fold((start, start), |(least, most), amount| (least + amount.min(0), most + amount.max(0)));
    least < i128::from(i64::MIN) || most > i128::from(i64::MAX)
}
