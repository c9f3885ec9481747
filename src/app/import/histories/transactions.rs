//! Splits transactions into their steps, which are then read like single operations, and joins those again.

use super::Finding;
use super::function::Function::{self, Append, Read, Transaction, Write};
use super::pairing::{Draft, Entry};
use super::terms::{Term, Terms};
use netsplit_judge::{Call, Operation, Outcome};

/// `[function key value]`. The call of a read may leave the value out.
#[derive(Clone, Copy)]
struct Step {
    function: Function,
    key: Term,
    value: Term,
}

impl Step {
    fn from_term(term: Term, terms: &Terms) -> Option<Step> {
        let (&[name, key], rest) = terms.elements(term)?.split_first_chunk()?;
        let function = Function::from_name(terms.text(name)?).filter(|function| *function != Transaction)?;
        let fits = key != Term::NIL && (rest.len() == 1 || (rest.is_empty() && function == Read));
        fits.then(|| Step { function, key, value: rest.first().copied().unwrap_or(Term::NIL) })
    }

    /// A lone update may answer with any value, as a single operation may.
    fn is_answered_by(self, answer: Step, is_lone: bool, terms: &Terms) -> bool {
        let is_open = is_lone || !self.function.stores() || self.value == Term::NIL || answer.value == Term::NIL;
        self.function == answer.function
            && terms.equal(self.key, answer.key)
            && (is_open || terms.equal(self.value, answer.value))
    }
}

/// Replaces each transaction by one entry for each step, all with its moments. Returns whether there was a transaction.
pub(super) fn split(draft: &mut Draft) -> Result<bool, Finding> {
    if !draft.entries.iter().any(|entry| is_transaction(entry, &draft.terms)) {
        return Ok(false);
    }
    for entry in std::mem::take(&mut draft.entries) {
        if is_transaction(&entry, &draft.terms) { push_steps(entry, draft)? } else { draft.entries.push(entry) }
    }
    // Without any update, nothing else shows that the keys hold lists.
    if draft.entries.iter().all(|entry| matches!(entry.function, Read | Transaction)) {
        for entry in draft.entries.iter_mut().filter(|entry| draft.terms.elements(entry.answer) == Some(&[])) {
            entry.answer = Term::NIL;
        }
    }
    Ok(true)
}

/// Tests of a multi-register also name a transaction `read` or `write`, after its steps.
fn is_transaction(entry: &Entry, terms: &Terms) -> bool {
    let has_steps = |value: Term| {
        let first = terms.elements(without_group(value, terms).1).and_then(<[Term]>::first);
        first.and_then(|step| Step::from_term(*step, terms)).is_some_and(|step| step.function == entry.function)
    };
    match entry.function {
        Read => has_steps(entry.argument) || has_steps(entry.answer),
        Write => has_steps(entry.argument),
        function => function == Transaction,
    }
}

/// Takes Jepsen's tuple `[group steps]` apart. Each group has keys of its own; it is nil if there is no tuple.
fn without_group(value: Term, terms: &Terms) -> (Term, Term) {
    let is_tuple = |(group, steps): &(Term, Term)| {
        terms.elements(*group).is_none() && (*steps == Term::NIL || terms.elements(*steps).is_some())
    };
    terms.pair(value).filter(is_tuple).unwrap_or((Term::NIL, value))
}

/// The steps in a list, or the term that is not a step. Only a lone step may be more than a read, a write or an append.
fn steps(list: Term, terms: &Terms) -> Result<Vec<Step>, Term> {
    let elements = if list == Term::NIL { &[] } else { terms.elements(list).ok_or(list)? };
    let is_allowed = |step: &Step| elements.len() == 1 || matches!(step.function, Read | Write | Append);
    elements.iter().map(|term| Step::from_term(*term, terms).filter(is_allowed).ok_or(*term)).collect()
}

fn push_steps(entry: Entry, Draft { entries, terms, moments, .. }: &mut Draft) -> Result<(), Finding> {
    let line = moments.line(entry.invoked);
    let ((group, called), (answer_group, answered)) = (without_group(entry.argument, terms), without_group(entry.answer, terms));
    // A read of all keys names them only in its answer.
    let called = if called == Term::NIL { answered } else { called };
    let calls =
        steps(called, terms).map_err(|term| Finding::error("history-transaction", &[("what", &terms.show(term))]).at(line, 1))?;
    let needs_answer = terms.elements(answered).is_some() || calls.iter().any(|step| step.function.fetches());
    let answers = if entry.outcome == Outcome::Ok && needs_answer {
        let fits = |answers: &Vec<Step>| {
            answers.len() == calls.len()
                && (group == answer_group || group == Term::NIL || answer_group == Term::NIL)
                && calls.iter().zip(answers).all(|(call, answer)| call.is_answered_by(*answer, calls.len() == 1, terms))
        };
        let mismatch = || Finding::error("history-steps", &[("line", &line.to_string())]).at(moments.line(entry.returned), 1);
        steps(answered, terms).ok().filter(fits).ok_or_else(mismatch)?
    } else {
        Vec::new()
    };
    if calls.is_empty() {
        entries.push(Entry { function: Transaction, key: Term::NIL, argument: Term::NIL, answer: Term::NIL, ..entry });
    }
    let group = if group == Term::NIL { answer_group } else { group };
    for (at, Step { function, key, value }) in calls.into_iter().enumerate() {
        let key = if group == Term::NIL { key } else { terms.add_pair(group, key).map_err(|finding| finding.at(line, 1))? };
        terms.charge(size_of::<(u32, Call)>()).map_err(|finding| finding.at(line, 1))?;
        let answer = answers.get(at).map_or(Term::NIL, |answer| answer.value);
        entries.push(Entry { function, key, argument: value, answer, ..entry });
    }
    Ok(())
}

/// Joins the operations that share their call. A transaction of one step stays a single operation.
pub(super) fn join(steps: Vec<Operation>, final_reads: &mut Vec<u32>) -> Vec<Operation> {
    let joined = |steps: &[Operation]| match steps {
        [single] => single.clone(),
        _ => Operation { call: Call::Transaction(steps.iter().map(|step| (step.key, step.call.clone())).collect()), ..steps[0] },
    };
    let operations: Vec<Operation> = steps.chunk_by(|a, b| a.invoked == b.invoked).map(joined).collect();
    // The indexes have moved, and no model asks for the final reads of transactions.
    if operations.len() < steps.len() {
        final_reads.clear();
    }
    operations
}
