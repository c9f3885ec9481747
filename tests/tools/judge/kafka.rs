//! The check of Kafka's logs against a search through all logs.

use crate::judge::generator::Random;
use netsplit_judge::{Batch, Call, History, Labels, Operation, Outcome, Value};
use netsplit_shared_views::history::Judged;
use netsplit_words::Lang;
use std::collections::{BTreeMap, BTreeSet};

const OFFSETS: usize = 8;

/// By key and offset, the send whose message is there.
type Logs<'a> = BTreeMap<(u32, i64), (Value, &'a Operation)>;

/// The history of a server that leaves gaps, and sometimes errs.
fn generate(seed: u64) -> Vec<Operation> {
    let (mut random, mut logs) = (Random(seed), [Vec::<(i64, Value)>::new(), Vec::new()]);
    let operation = |at: u32| {
        let key = random.below(6) / 5;
        let (log, any) = (&mut logs[key], random.below(OFFSETS) as i64);
        let outcome = *[Outcome::Fail, Outcome::Unknown].get(random.below(12)).unwrap_or(&Outcome::Ok);
        let call = if at == 0 || (at < 5 && random.below(3) > 0) {
            let next = log.last().map_or(0, |last| last.0 + 1) + random.below(3) as i64 / 2;
            let (offset, message) = (if random.below(15) == 0 || next >= OFFSETS as i64 { any } else { next }, Value(at.into()));
            log.extend((random.below(20) > 0).then_some((offset, message)));
            Call::Send { message, offset: if outcome == Outcome::Ok { Value(offset) } else { Value::NIL } }
        } else {
            let from = random.below(4).saturating_sub(1) as i64;
            let mut messages: Vec<_> = log.iter().copied().filter(|entry| entry.0 >= from).take(random.below(5)).collect();
            match random.below(24) {
                0 => messages.reverse(),
                1 | 2 => messages.retain(|entry| entry.0 != any % 3),
                3 => messages.push((any, Value(random.below(6) as i64))),
                4 => messages.clone_from(log),
                _ => {}
            }
            Call::Poll(Batch { from: (random.below(5) > 0).then_some(from), messages, is_final: at == 7 }.into())
        };
        Operation { client: random.below(2) as u32, key: key as u32, call, outcome, invoked: 2 * at, returned: 2 * at + 1 }
    };
    (0..8).map(operation).collect()
}

fn polls(history: &[Operation]) -> impl Iterator<Item = (&Operation, &Batch)> + Clone {
    let succeeded = history.iter().filter(|each| each.outcome == Outcome::Ok);
    succeeded.filter_map(|each| if let Call::Poll(batch) = &each.call { Some((each, &**batch)) } else { None })
}

/// Whether the sends in `rest` can be placed so that the logs explain the history.
fn explains<'a>(history: &[Operation], rest: &'a [Operation], logs: &Logs<'a>) -> bool {
    let Some((send, rest)) = rest.split_first() else { return fits(history, logs) };
    let Call::Send { message, offset } = send.call else { return explains(history, rest, logs) };
    let at = |offset| {
        let mut logs = logs.clone();
        logs.insert((send.key, offset), (message, send)).is_none() && explains(history, rest, &logs)
    };
    match send.outcome {
        Outcome::Ok => at(offset.0),
        Outcome::Fail => explains(history, rest, logs),
        Outcome::Unknown => explains(history, rest, logs) || (0..OFFSETS as i64).any(at),
    }
}

fn fits(history: &[Operation], logs: &Logs<'_>) -> bool {
    let is_slice = |(poll, batch): (&Operation, &Batch)| {
        let from = batch.from.or(batch.messages.first().map(|first| first.0)).unwrap_or(0);
        let rest = logs.range((poll.key, from)..(poll.key + 1, 0)).take_while(|(_, (_, send))| send.invoked < poll.returned);
        rest.map(|(place, entry)| (place.1, entry.0)).collect::<Vec<_>>().starts_with(&batch.messages)
    };
    let acknowledged = || logs.iter().map(|(place, entry)| (place.1, entry.1)).filter(|(_, send)| send.outcome == Outcome::Ok);
    let is_kept = |(offset, send): (i64, &Operation)| {
        let mut batches = polls(history).filter(|(poll, _)| poll.key == send.key).map(|(_, batch)| batch);
        let polled: Vec<i64> = batches.clone().flat_map(|batch| &batch.messages).map(|entry| entry.0).collect();
        let has_ended = batches.any(|batch| batch.is_final && batch.messages.is_empty());
        polled.contains(&offset) || (!has_ended && polled.iter().all(|other| *other < offset))
    };
    let is_in_order = |(_, send): (i64, &Operation)| {
        acknowledged()
            .filter(|(_, other)| (other.client, other.key) == (send.client, send.key))
            .is_sorted_by_key(|each| each.1.invoked)
    };
    polls(history).all(is_slice) && acknowledged().all(is_kept) && acknowledged().all(is_in_order)
}

/// Whether no poll returned some acknowledged message. Each generated history ends with a final poll.
fn has_unseen_message(history: &[Operation]) -> bool {
    let is_seen = |key, entry| polls(history).any(|(poll, batch)| poll.key == key && batch.messages.contains(&entry));
    let mut succeeded = history.iter().filter(|each| each.outcome == Outcome::Ok);
    succeeded.any(|each| matches!(each.call, Call::Send { message, offset } if !is_seen(each.key, (offset.0, message))))
}

#[test]
fn kafka_agrees_with_brute_force() {
    let (mut passed, mut sentences) = (0, BTreeSet::new());
    for seed in 0..6_000 {
        let operations = generate(seed);
        let expected = match explains(&operations, &operations, &Logs::new()) {
            false => "violated",
            true if polls(&operations).all(|(_, batch)| batch.messages.is_empty()) => "unknown",
            true if has_unseen_message(&operations) => "unknown",
            true => "passes",
        };
        let found = Judged::kafka(History { operations, initial: Vec::new() }, Labels::default()).report(Lang::En);
        assert_eq!(found.status, expected, "seed {seed}: {}", found.sentence);
        passed += u32::from(expected == "passes");
        sentences.extend((expected == "violated").then(|| found.sentence.replace(char::is_numeric, "")));
    }
    assert!((1_000..5_000).contains(&passed), "{passed}");
    assert_eq!(sentences.len(), 10, "every anomaly occurs: {sentences:#?}");
}
