//! Kafka's logs: each offset of a key has one message, and none is lost, skipped or out of order.
//!
//! Offsets may have gaps, so a poll skips only what some answer has shown to exist. A poll may lag behind the sends.

use super::assessment::{Anomaly, Assessment, Statement};
use super::{Batch, Call, History, Operation, Outcome, Value, entry, notes};
use netsplit_base::{NoteKind, sorted};
use rustc_hash::{FxHashMap, FxHashSet};

const MODEL: &str = "kafka";

/// Judges a history of sends and polls, which must be in the order of their calls.
pub fn kafka(history: &History) -> Assessment {
    let steps = (0..)
        .zip(&history.operations)
        .flat_map(|(index, operation)| operation.steps().map(move |(key, call)| Step { index, operation, key, call }));
    if !history.has_success() {
        return Assessment::unknown(MODEL, &notes::NO_SUCCESS);
    } else if !steps.clone().all(|step| step.call.is_kafka()) {
        return Assessment::unknown(MODEL, &notes::NOT_KAFKA);
    }
    let is_final = |step: &Step<'_>| matches!(step.call, Call::Poll(batch) if batch.is_final);
    let last_final_poll = steps.clone().filter(is_final).map(|step| step.operation.invoked).max();
    let lacks_answers = steps.clone().any(|step| step.batch() == Some(&Batch::UNRECORDED));
    let (mut polled, mut unpolled, mut unseen) = (0, 0, 0);
    for steps in entry::split(steps, |step| step.key) {
        let log = Log::new(&steps);
        if let Err(anomaly) = log.check(lacks_answers) {
            return Assessment::violated(MODEL, anomaly, history);
        }
        polled += log.polled.len();
        unpolled += log.unpolled().count();
        unseen += log.unpolled().filter(|(send, _)| lacks_answers || Some(send.operation.returned) < last_final_poll).count();
    }
    match (polled, unpolled) {
        (0, _) => Assessment::unknown(MODEL, &notes::NOTHING_POLLED),
        _ if unseen > 0 => Assessment {
            model: MODEL,
            judgment: None,
            statement: Statement { n: unseen as i64, ..Statement::new(&notes::UNSEEN) },
        },
        (_, 0) => Assessment::passes(MODEL, Statement::new(&notes::LOGS_AGREE)),
        (_, n) => Assessment::passes(MODEL, Statement { n: n as i64, ..Statement::new(&notes::UNPOLLED) }),
    }
}

/// A send, or a poll's part for one key.
struct Step<'a> {
    index: u32,
    operation: &'a Operation,
    key: u32,
    call: &'a Call,
}

impl Step<'_> {
    /// The message and offset of an acknowledged send.
    fn sent(&self) -> Option<(Value, Option<i64>)> {
        let (Call::Send { message, offset }, Outcome::Ok) = (self.call, self.operation.outcome) else { return None };
        Some((*message, (*offset != Value::NIL).then_some(offset.0)))
    }

    /// The answer of a successful poll.
    fn batch(&self) -> Option<&Batch> {
        if let (Call::Poll(batch), Outcome::Ok) = (self.call, self.operation.outcome) { Some(batch) } else { None }
    }

    fn anomaly(&self, kind: &'static NoteKind, message: Value, other: &Step<'_>) -> Anomaly {
        Anomaly::new(kind, self.key, message, &[self.index, other.index])
    }
}

/// An answer's claim that a message is at an offset.
struct Claim<'a> {
    offset: i64,
    message: Value,
    step: &'a Step<'a>,
}

/// The steps on one key, and what their answers say about its log.
struct Log<'a> {
    steps: &'a [Step<'a>],
    /// By rising offset. Of equal claims by polls, only the first is kept.
    claims: Vec<Claim<'a>>,
    /// The messages that polls returned, each with its offset and without one.
    polled: FxHashSet<(Value, Option<i64>)>,
}

impl<'a> Log<'a> {
    fn new(steps: &'a [Step<'a>]) -> Log<'a> {
        let (mut claims, mut polled) = (Vec::new(), FxHashSet::default());
        for step in steps {
            claims.extend(step.sent().and_then(|(message, offset)| Some(Claim { offset: offset?, message, step })));
            for &(offset, message) in step.batch().into_iter().flat_map(|batch| &batch.messages) {
                if polled.insert((message, Some(offset))) {
                    polled.insert((message, None));
                    claims.push(Claim { offset, message, step });
                }
            }
        }
        sorted::sort_by_key(&mut claims, |claim| (claim.offset, claim.step.sent().is_none()));
        Log { steps, claims, polled }
    }

    fn check(&self, lacks_answers: bool) -> Result<(), Anomaly> {
        self.check_offsets()?;
        self.check_origins()?;
        self.check_send_order()?;
        if !lacks_answers {
            self.check_losses()?;
        }
        self.steps.iter().try_for_each(|step| self.check_poll(step))
    }

    /// No offset has two messages or two sends.
    fn check_offsets(&self) -> Result<(), Anomaly> {
        for (first, second) in self.claims.iter().zip(self.claims.iter().skip(1)) {
            if first.offset == second.offset && (first.message != second.message || second.step.sent().is_some()) {
                return Err(first
                    .step
                    .anomaly(&notes::TWO_MESSAGES, first.message, second.step)
                    .other(second.message)
                    .n(first.offset));
            }
        }
        Ok(())
    }

    /// Each polled message was sent before, and has no more offsets than sends.
    fn check_origins(&self) -> Result<(), Anomaly> {
        let (mut sends, mut refused) = (FxHashMap::default(), FxHashMap::default());
        for step in self.steps {
            let Call::Send { message, .. } = step.call else { continue };
            let table = if step.operation.outcome == Outcome::Fail { &mut refused } else { &mut sends };
            table.entry(*message).or_insert((step, 0)).1 += 1;
        }
        for step in self.steps {
            for (_, message) in step.batch().into_iter().flat_map(|batch| &batch.messages) {
                if sends.get(message).is_none_or(|(first, _)| first.operation.invoked > step.operation.returned) {
                    let (kind, other) = refused.get(message).map_or((&notes::UNSENT, step), |(send, _)| (&notes::REFUSED, *send));
                    return Err(step.anomaly(kind, *message, other));
                }
            }
        }
        let mut places = FxHashMap::default();
        for claim in self.claims.chunk_by(|a, b| a.offset == b.offset).map(|equal| &equal[0]) {
            let (first, count) = places.entry(claim.message).or_insert((claim, 0));
            *count += 1;
            if *count > sends[&claim.message].1 {
                return Err(claim
                    .step
                    .anomaly(&notes::TWO_OFFSETS, claim.message, first.step)
                    .other(Value(first.offset))
                    .n(claim.offset));
            }
        }
        Ok(())
    }

    /// The offsets of each client's sends rise.
    fn check_send_order(&self) -> Result<(), Anomaly> {
        let mut latest = FxHashMap::default();
        for step in self.steps {
            if let Some((message, Some(offset))) = step.sent()
                && let Some((before, earlier)) = latest.insert(step.operation.client, (offset, step))
                && before > offset
                && (earlier.index == step.index || earlier.operation.returned < step.operation.invoked)
            {
                return Err(step.anomaly(&notes::SEND_BACKWARD, message, earlier).other(Value(before)).n(offset));
            }
        }
        Ok(())
    }

    /// The acknowledged sends that no poll returned, with message and offset.
    fn unpolled(&self) -> impl Iterator<Item = (&Step<'a>, (Value, Option<i64>))> {
        self.steps.iter().filter_map(|step| Some((step, step.sent().filter(|sent| !self.polled.contains(sent))?)))
    }

    /// A message that no poll returned lies beyond all polled ones, and no final poll found the log's end without it.
    fn check_losses(&self) -> Result<(), Anomaly> {
        let polls = self.claims.iter().filter(|claim| claim.step.batch().is_some());
        let highest = polls.clone().next_back().map(|claim| claim.offset);
        let end = self.steps.iter().rfind(|step| step.batch().is_some_and(|batch| batch.is_final && batch.messages.is_empty()));
        // An empty poll is not the end if a later one returns more.
        let end = end.filter(|end| polls.clone().all(|claim| claim.step.index < end.index));
        for (send, (message, offset)) in self.unpolled() {
            if let Some(offset) = offset.filter(|_| offset < highest)
                && let Some(next) = polls.clone().find(|claim| claim.offset > offset)
            {
                return Err(send.anomaly(&notes::LOST, message, next.step).other(Value(next.offset)).n(offset));
            } else if let Some(end) = end.filter(|end| send.operation.returned < end.operation.invoked) {
                return Err(send.anomaly(&notes::LOST_AT_END, message, end));
            }
        }
        Ok(())
    }

    /// A poll returns consecutive messages, from its position on.
    fn check_poll(&self, step: &Step<'_>) -> Result<(), Anomaly> {
        let Some(Batch { from, messages, .. }) = step.batch() else { return Ok(()) };
        let Some(&(first, message)) = messages.first() else { return Ok(()) };
        if let Some(pair) = messages.windows(2).find(|pair| pair[0].0 >= pair[1].0) {
            return Err(step.anomaly(&notes::POLL_UNORDERED, message, step).other(Value(pair[0].0)).n(pair[1].0));
        }
        let from = from.unwrap_or(first);
        if first < from {
            return Err(step.anomaly(&notes::POLL_BACKWARD, message, self.poll_before(step)).other(Value(from)).n(first));
        }
        let known = self.claims[self.claims.partition_point(|claim| claim.offset < from)..].chunk_by(|a, b| a.offset == b.offset);
        let skip = known.map(|equal| &equal[0]).zip(messages).find(|(claim, (offset, _))| claim.offset != *offset);
        let Some((skipped, &(offset, _))) = skip else { return Ok(()) };
        let before = if offset == first { self.poll_before(step) } else { step };
        let anomaly = Anomaly::new(&notes::SKIPPED, step.key, skipped.message, &[step.index, before.index, skipped.step.index]);
        Err(anomaly.other(Value(offset)).n(skipped.offset))
    }

    /// The client's poll that ended where this one begins, or else this one.
    fn poll_before<'s>(&'s self, poll: &'s Step<'s>) -> &'s Step<'s> {
        let end = |step: &Step<'_>| step.batch()?.messages.last()?.0.checked_add(1);
        let mut own = self.steps.iter().filter(|step| step.index < poll.index && step.operation.client == poll.operation.client);
        own.rfind(|step| end(step) == poll.batch().and_then(|batch| batch.from)).unwrap_or(poll)
    }
}
