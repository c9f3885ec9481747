//! Infers properties of the whole history: where the keys are, the data type, and how an absent value is written.

use super::function::Function::{self, *};
use super::pairing::{Draft, Entry};
use super::terms::{Term, Terms};
use super::{Alternative, Finding, Options};
use netsplit_judge::{DataType, Outcome};

/// Moves the keys out of `[key value]` tuples, if the file has those. Returns whether the history has keys.
pub(super) fn find_keys(draft: &mut Draft, options: &Options) -> Result<bool, Finding> {
    let tuples = draft.entries.iter().all(|entry| entry.key == Term::NIL);
    if tuples && !has_tuples(draft, options) {
        return Ok(false);
    }
    for entry in &mut draft.entries {
        let line = draft.moments.line(entry.invoked);
        if tuples && !split(entry, &draft.terms) {
            return Err(
                Finding::error("history-mismatch", &[("line", &line.to_string())]).at(draft.moments.line(entry.returned), 1)
            );
        }
        if entry.key == Term::NIL && entry.function != Transaction && (entry.function != Read || entry.outcome == Outcome::Ok) {
            return Err(Finding::error("history-no-key", &[]).at(line, 1));
        }
    }
    Ok(true)
}

/// Refuses maps from keys to values, which would be judged as one value.
pub(super) fn refuse_maps(draft: &Draft, options: &Options, keyed: bool) -> Result<(), Finding> {
    let starts_as_map = options.initial.as_deref().is_some_and(|text| text.trim_start().starts_with('{'));
    match draft.entries.iter().find(|entry| draft.terms.is_map(entry.argument) || draft.terms.is_map(entry.answer)) {
        Some(entry) if options.keyed && !keyed => {
            Err(Finding::error("history-map", &[]).at(draft.moments.line(entry.invoked), 1))
        }
        None if starts_as_map && (keyed || options.keyed) => Err(Finding::error("history-initial-map", &[])),
        _ => Ok(()),
    }
}

fn has_tuples(draft: &mut Draft, options: &Options) -> bool {
    let Draft { entries, terms, moments, notices, .. } = draft;
    let proves_it = |entry: &Entry| match (entry.function, terms.pair(entry.argument)) {
        (Cas, Some((key, rest))) => key != Term::NIL && terms.pair(key).is_none() && terms.pair(rest).is_some(),
        (Read | Dequeue | Drain | Acquire | Release, Some((_, rest))) => rest == Term::NIL,
        (Increment | Decrement, Some(_)) => true,
        _ => false,
    };
    if entries.iter().any(proves_it) {
        return true;
    }
    let stores = || entries.iter().filter(|entry| entry.function.stores());
    let Some(first) = stores().next().filter(|_| stores().all(|entry| terms.pair(entry.argument).is_some())) else {
        return false;
    };
    if options.keyed || options.data_type == Some(DataType::Counter) {
        return true;
    }
    let line = moments.line(first.invoked);
    let mut named = entries.iter().filter(|entry| entry.function == Read && entry.argument != Term::NIL).peekable();
    if named.peek().is_none() {
        notices.add("history-pairs-values", line);
        return false;
    }
    // A pair in the call of a read may be its answer, and so a plain value.
    if named.all(|entry| terms.pair(entry.argument).is_some()) {
        notices.guess("history-pairs-open", line, Alternative::Unchecked);
    } else {
        notices.add("history-pairs-keys", line);
    }
    true
}

/// Moves an entry's key out of its tuples. Returns false if the call and the answer name different keys.
fn split(entry: &mut Entry, terms: &Terms) -> bool {
    if let Some(tuple) = terms.pair(entry.argument) {
        (entry.key, entry.argument) = tuple;
    } else if !entry.function.stores() {
        entry.key = std::mem::replace(&mut entry.argument, Term::NIL);
    }
    let Some((key, answer)) = terms.pair(entry.answer) else { return true };
    if entry.key == Term::NIL {
        entry.key = key;
    }
    entry.answer = answer;
    terms.equal(key, entry.key)
}

/// Infers the data type from the first operation that only one type has. Failing that, a history without `add` is a register,
/// one that only adds and reads numbers is a counter, and any other is a set.
pub(super) fn data_type(Draft { entries, terms, .. }: &Draft) -> DataType {
    let owner = |entry: &Entry| match entry.function {
        Write | Cas | Append | Transaction => Some(DataType::Register),
        Increment | Decrement => Some(DataType::Counter),
        Enqueue | Dequeue | Drain => Some(DataType::Queue),
        Contains | Broadcast => Some(DataType::Set),
        Acquire | Release => Some(DataType::Lock),
        Read | Add | Remove | Extend | Send | Assign | Subscribe | Crash | Bookkeeping => None,
    };
    let needs_set = |entry: &Entry| match entry.function {
        Add => entry.argument.number().is_none(),
        Read => terms.elements(entry.answer).is_some(),
        _ => true,
    };
    match entries.iter().find_map(owner) {
        Some(data_type) => data_type,
        None if entries.iter().all(|entry| entry.function != Add) => DataType::Register,
        None if entries.iter().any(needs_set) => DataType::Set,
        None => DataType::Counter,
    }
}

/// Replaces the response `answer` of `function` with nil, unless some operation stores that value.
pub(super) fn read_as_nil(draft: &mut Draft, function: Function, answer: &str) {
    let Some(answer) = draft.terms.find(answer) else { return };
    let stored = |entry: &Entry| match entry.function {
        Cas => draft.terms.pair(entry.argument).is_some_and(|(expected, new)| expected == answer || new == answer),
        function => function.stores() && entry.argument == answer,
    };
    if draft.entries.iter().any(stored) {
        return;
    }
    for entry in draft.entries.iter_mut().filter(|entry| entry.function == function && entry.answer == answer) {
        entry.answer = Term::NIL;
        draft.notices.add("history-as-nil", draft.moments.line(entry.returned));
    }
}

/// Removes the extensions from a lock's history. The judge's locks never expire, so the holder's extension changes nothing.
pub(super) fn skip_extensions(Draft { entries, terms, moments, notices, .. }: &mut Draft) {
    let Some(first) = entries.iter().find(|entry| entry.function == Extend) else { return };
    if !entries.iter().any(|entry| matches!(entry.function, Acquire | Release)) {
        return;
    }
    notices.add("history-extend", moments.line(first.invoked));
    let is_granted = |at: &usize| entries[*at].function == Extend && entries[*at].outcome == Outcome::Ok;
    if let Some(at) = (0..entries.len()).filter(is_granted).find(|at| !may_hold(&entries[*at], &entries[..*at], terms)) {
        notices.guess("history-extend-unheld", moments.line(entries[at].returned), Alternative::Unchecked);
    }
    entries.retain(|entry| entry.function != Extend);
}

/// Whether the client of an extension got the lock in one of the `earlier` calls, and no release has certainly come in between.
fn may_hold(extension: &Entry, earlier: &[Entry], terms: &Terms) -> bool {
    let lock = |entry: &Entry| terms.pair(entry.argument).map_or(entry.key, |(key, _)| key);
    let mut released = None;
    for entry in earlier.iter().rev().filter(|entry| terms.equal(lock(entry), lock(extension)) && entry.outcome != Outcome::Fail)
    {
        match entry.function {
            Extend if entry.outcome != Outcome::Ok => {}
            Acquire | Extend if entry.client == extension.client => {
                return entry.outcome != Outcome::Ok || released.is_none_or(|released| released < entry.returned);
            }
            Release if entry.outcome == Outcome::Ok && entry.returned < extension.invoked => {
                released = released.or(Some(entry.invoked));
            }
            _ => {}
        }
    }
    false
}
