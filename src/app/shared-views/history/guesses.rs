//! Tests whether a verdict depends on a guess of the file's reader, or on a failure that may have taken effect.

use super::file::{Check, Judged};
use netsplit_base::sorted;
use netsplit_import::histories::{Alternative, Guess};
use netsplit_judge::{Budget, Call, History, Judgment, Labels, Operation, Outcome, Reason, Value};
use rustc_hash::FxHashMap;

/// A judgment without its details.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    Passes,
    Violated,
    /// Unknown, but a larger budget may decide.
    Exhausted,
    Unknown,
}

impl Verdict {
    pub(super) fn of(judgment: Option<&Judgment>) -> Verdict {
        match judgment {
            Some(Judgment::Passes { .. }) => Verdict::Passes,
            Some(Judgment::Violated(_)) => Verdict::Violated,
            Some(Judgment::Unknown(Reason::TooManyOrders { .. })) => Verdict::Exhausted,
            _ => Verdict::Unknown,
        }
    }

    pub(super) fn name(self) -> &'static str {
        match self {
            Verdict::Passes => "passes",
            Verdict::Violated => "violated",
            Verdict::Exhausted | Verdict::Unknown => "unknown",
        }
    }
}

/// A history with its judgment, and all that is needed to judge a changed copy.
pub(super) struct Trial<'a> {
    pub(super) history: &'a History,
    pub(super) judgment: Option<&'a Judgment>,
    pub(super) final_reads: &'a [u32],
    pub(super) check: Check,
    pub(super) budget: Budget,
}

impl Trial<'_> {
    /// The verdict under a guess's alternative. An alternative that is only stricter cannot change a violation.
    pub(super) fn under(&self, guess: &Guess) -> Verdict {
        let verdict = Verdict::of(self.judgment);
        let operations = &self.history.operations;
        match (&guess.alternative, verdict) {
            (Alternative::Times(numbers), Verdict::Passes) if self.order_fits(numbers) => verdict,
            // The reader derives a consumer's positions from the order of its lines.
            (Alternative::Times(numbers), Verdict::Passes) if self.history.is_kafka() && self.reorders_a_client(numbers) => {
                Verdict::Unknown
            }
            (Alternative::Times(numbers), Verdict::Passes | Verdict::Violated) => self.renumbered(numbers),
            (_, Verdict::Violated | Verdict::Exhausted | Verdict::Unknown) => verdict,
            (Alternative::Ties(_) | Alternative::Drains, _) if keeps_own_orders(operations, self.judgment) => verdict,
            (Alternative::Ties(numbers), _) => self.renumbered(numbers),
            (Alternative::Drains, _) => {
                let judgment = self.judge(with_late_ends(operations));
                if keeps_own_orders(operations, judgment.as_ref()) { verdict } else { Verdict::Unknown }
            }
            (Alternative::Clients(firsts), _) => self.changed(&|operation| operation.client = firsts[operation.client as usize]),
            (Alternative::Unchecked, _) => Verdict::Unknown,
        }
    }

    /// The index of a failed update with an indefinite error on which a violation rests.
    pub(super) fn doubtful_failure(&self, labels: &Labels) -> Option<u32> {
        let Some(Judgment::Violated(evidence)) = self.judgment else { return None };
        let operations = &self.history.operations;
        let is_doubtful = |operation: &Operation| indefinite_error(labels, operation.returned).is_some();
        let mut named = evidence.sources.iter().chain(&evidence.operations).copied();
        if let Some(index) = named.find(|index| is_doubtful(&operations[*index as usize])) {
            return Some(index);
        }
        // The evidence leaves out most failures, such as those of additions to a counter.
        let last = &operations[*evidence.operations.last()? as usize];
        let shares_key = |operation: &Operation| operation.steps().any(|(key, _)| last.steps().any(|(other, _)| key == other));
        let suspect =
            operations.iter().rposition(|each| each.invoked < last.returned && is_doubtful(each) && shares_key(each))?;
        let reopen = |operation: &mut Operation| {
            if is_doubtful(operation) {
                operation.outcome = Outcome::Unknown;
            }
        };
        (self.changed(&reopen) == Verdict::Passes).then_some(suspect as u32)
    }

    /// Whether the order of a pass also respects other numbers of the moments, which spares a second search.
    fn order_fits(&self, numbers: &[u32]) -> bool {
        let Some(Judgment::Passes { order }) = self.judgment else { return false };
        // Without transactions, a history is linearizable if each of its keys is.
        let is_local = !self.history.operations.iter().any(|operation| operation.call.is_transaction());
        let mut latest_calls = FxHashMap::default();
        for index in order {
            let operation = &self.history.operations[*index as usize];
            let latest_call = latest_calls.entry(if is_local { operation.key } else { 0 }).or_insert(0);
            *latest_call = numbers[operation.invoked as usize].max(*latest_call);
            if operation.outcome == Outcome::Ok && numbers[operation.returned as usize] < *latest_call {
                return false;
            }
        }
        !order.is_empty()
    }

    fn reorders_a_client(&self, numbers: &[u32]) -> bool {
        let mut latest_calls = FxHashMap::default();
        self.history.operations.iter().any(|operation| {
            let call = numbers[operation.invoked as usize];
            latest_calls.insert(operation.client, call) > Some(call)
        })
    }

    fn renumbered(&self, numbers: &[u32]) -> Verdict {
        self.changed(&|operation| {
            for moment in [&mut operation.invoked, &mut operation.returned] {
                *moment = numbers.get(*moment as usize).copied().unwrap_or(Operation::OPEN);
            }
        })
    }

    /// The verdict after a change to each operation.
    fn changed(&self, change: &dyn Fn(&mut Operation)) -> Verdict {
        let mut operations = self.history.operations.clone();
        operations.iter_mut().for_each(change);
        Verdict::of(self.judge(operations).as_ref())
    }

    /// Judges changed operations in the order of their calls. The order of a pass has their original indexes.
    fn judge(&self, operations: Vec<Operation>) -> Option<Judgment> {
        let mut places: Vec<u64> = operations.iter().zip(0..).map(|(each, at)| u64::from(each.invoked) << 32 | at).collect();
        sorted::sort(&mut places);
        let (mut history, mut final_reads) =
            (History { operations: Vec::new(), initial: self.history.initial.clone() }, Vec::new());
        for (place, index) in places.iter().zip(0..) {
            history.operations.push(operations[*place as u32 as usize].clone());
            final_reads.extend(self.final_reads.binary_search(&(*place as u32)).ok().map(|_| index));
        }
        drop(operations);
        let mut judgment = Judged::by_check(history, Labels::default(), &final_reads, self.check, self.budget).judgment;
        if let Some(Judgment::Passes { order }) = &mut judgment {
            order.iter_mut().for_each(|index| *index = places[*index as usize] as u32);
        }
        judgment
    }
}

/// The error of the answer at a moment, if it is recorded as a failure although the error leaves the outcome open.
pub(super) fn indefinite_error(labels: &Labels, moment: u32) -> Option<&str> {
    let at = labels.indefinite_errors.binary_search_by_key(&moment, |(answer, _)| *answer).ok()?;
    Some(&labels.indefinite_errors[at].1)
}

/// Whether a judgment passes with an order in which the successful operations of each client follow their indexes.
fn keeps_own_orders(operations: &[Operation], judgment: Option<&Judgment>) -> bool {
    let Some(Judgment::Passes { order }) = judgment else { return false };
    let mut latest = FxHashMap::default();
    let mut successful = order.iter().filter(|index| operations[**index as usize].outcome == Outcome::Ok);
    !order.is_empty() && successful.all(|index| latest.insert(operations[*index as usize].client, *index) < Some(*index))
}

/// The operations with the last dequeue of each drain, which finds the queue empty, moved behind the drain's other dequeues.
fn with_late_ends(operations: &[Operation]) -> Vec<Operation> {
    let mut moved: Vec<Operation> = Vec::new();
    for operation in operations {
        let mut copy =
            Operation { invoked: 2 * operation.invoked, returned: operation.returned.saturating_mul(2), ..operation.clone() };
        let overlaps_own =
            moved.last().is_some_and(|previous| previous.client == copy.client && previous.returned > copy.invoked);
        if overlaps_own && copy.outcome == Outcome::Ok && copy.call == Call::Dequeue(Value::NIL) {
            copy.invoked = copy.returned - 1;
        }
        moved.push(copy);
    }
    moved
}
