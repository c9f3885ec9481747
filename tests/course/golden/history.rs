//! The History view: its sentences for the judge's evidence, and its pictures.

use super::pictures::golden;
use super::stage::run;
use crate::support::scenes::texts;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_judge::Model::Linearizable;
use netsplit_judge::{Budget, Call, History, Labels, Model, Operation, Outcome, Value, judge};
use netsplit_shared_views::history::{Judged, Position};
use netsplit_words::Lang;

/// Operations that follow each other, as `client verb number`. A trailing `y` is the second key, `!` a refusal, `?` no answer.
fn history(script: &str) -> History {
    let operation = |(text, n): (&str, u32)| {
        let words: Vec<&str> = text.split(' ').collect();
        let value = words.get(2).and_then(|word| word.parse().ok()).map_or(Value::NIL, Value);
        let call = match words[1] {
            "read" => Call::Read(value),
            "write" => Call::Write(value),
            "cas" => Call::Cas { expected: value, new: Value(9), swapped: true },
            "add" => Call::Add(value.0),
            "sum" => Call::ReadCounter(value.0),
            "enqueue" => Call::Enqueue(value),
            "dequeue" => Call::Dequeue(value),
            "insert" => Call::Insert(value),
            "members" => Call::ReadSet([value].into()),
            "acquire" => Call::Acquire,
            "release" => Call::Release,
            other => panic!("unknown verb {other}"),
        };
        let outcome = match words.last() {
            Some(&"!") => Outcome::Fail,
            Some(&"?") => Outcome::Unknown,
            _ => Outcome::Ok,
        };
        let (client, key) = (words[0].parse().expect("a client"), words.contains(&"y").into());
        Operation { client, key, call, outcome, invoked: 4 * n, returned: 4 * n + 1 }
    };
    History { operations: script.split(", ").zip(0..).map(operation).collect(), initial: Vec::new() }
}

fn judged(history: History, model: Model) -> Judged {
    let keys = if history.operations.iter().any(|each| each.key > 0) { vec!["x".into(), "y".into()] } else { Vec::new() };
    let judgment = judge(&history, model, Budget::default());
    Judged::new(history, Labels { keys, ..Labels::default() }, model, judgment)
}

/// Each case is a model and a history, followed by its sentence.
const SENTENCES: &str = "\
linearizable: 1 write 1, 1 write 2, 2 read 1
    Client 2 read 1, although client 1's “write 2” was acknowledged earlier.
linearizable: 1 write 1 ?, 2 read 1, 3 read nil
    Client 3 read nil, although client 2 had read the newer 1 earlier.
linearizable: 1 write 1 ?, 2 write 2 ?, 3 read 1, 3 read 2, 3 read 1
    Reads returned 1, then 2, then 1 again, which no order of the writes explains.
linearizable: 1 write 1, 2 write 2 ?, 3 read 2, 3 read 1
    Client 3 read 2 and then the older 1.
linearizable: 1 write 1, 2 read 7
    Client 2 read 7, but no client had written that value.
linearizable: 1 write 7 !, 2 read 7
    Client 2's “read 7” saw the value of client 1's “write 7”, which was refused.
linearizable: 2 read 7, 1 write 7
    Client 2's “read 7” saw a value that no client can have stored by then.
linearizable: 1 write 1, 1 write 2, 2 cas 1
    Client 2's “cas 1 → 9” contradicts client 1's “write 2”, which finished earlier.
linearizable: 3 acquire, 3 release, 1 acquire, 2 acquire
    Client 2 acquired the lock, although client 1 had acquired it earlier and not released it.
linearizable: 1 release
    Client 1 released a lock that no client held.
linearizable: 1 enqueue 1, 2 dequeue 1, 3 dequeue 1
    The value 1 was dequeued twice, by client 2 and client 3, but the queue held it only once.
linearizable: 1 enqueue 1, 1 enqueue 2, 2 dequeue 2, 2 dequeue 1
    Client 2 dequeued 2 ahead of 1, although 1 was enqueued first.
linearizable: 1 enqueue 1, 2 dequeue nil
    Client 2 found the queue empty, although client 1's “enqueue 1” was acknowledged earlier and its value was not dequeued in between.
linearizable: 1 insert 1, 1 insert 2, 2 members 2
    Client 2 did not find 1 in the set, although client 1 had added it earlier.
linearizable: 1 add 1, 1 add 1, 1 add 1, 2 sum 2
    Client 2 read 2, although 3 additions that total 3 had already been acknowledged.
linearizable: 1 add 2, 2 sum 3
    Client 2 read 3, but no combination of the additions so far gives that count.
read-your-writes: 1 write 1, 1 read nil
    Client 1 read nil, although its own “write 1” was acknowledged earlier.
monotonic-reads: 1 write 1, 2 read 1, 2 read nil
    Client 2 read 1 and then the older nil.
monotonic-writes: 1 write 1, 1 write 2 y, 2 read 2 y, 2 read nil
    Client 2 read y = 2 and then x = nil, although client 1 wrote x = 1 before y = 2.
writes-follow-reads: 1 write 1, 2 read 1, 2 write 2 y, 3 read 2 y, 3 read nil
    Client 3 read y = 2 and then x = nil, although client 2 had read x = 1 before writing y = 2.
sequential: 1 write 1, 2 write 2 y, 1 read nil y, 2 read nil
    No order that this model allows explains client 1's “write x = 1”, client 2's “write y = 2”, client 1's “read y = nil” and \
    client 2's “read x = nil” together.";

#[test]
fn each_kind_of_contradiction_has_its_sentence() {
    let mut wrong = Vec::new();
    for case in SENTENCES.lines().collect::<Vec<_>>().chunks(2) {
        let (name, script) = case[0].split_once(": ").expect("a model and a history");
        let model = Model::ALL.into_iter().find(|model| model.name() == name).expect("a model");
        let sentence = judged(history(script), model).report(Lang::En).sentence;
        wrong.extend((sentence != case[1].trim()).then_some((script, sentence)));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn neither_of_two_concurrent_writes_is_called_older() {
    for (script, sentence) in [
        ("1 write 1, 2 write 2, 3 read 2, 3 read 1", "Client 3 read 2, then 1, although both writes had ended before."),
        (
            "1 write 1, 2 write 2, 3 read 2, 4 read 1",
            "Client 4's “read 1” contradicts client 3's “read 2”, which finished earlier.",
        ),
    ] {
        let mut history = history(script);
        history.operations[0].returned = 6;
        assert_eq!(judged(history, Linearizable).report(Lang::En).sentence, sentence);
    }
}

#[test]
fn a_repeated_element_is_named() {
    let mut history = history("1 insert 1, 2 members 1");
    history.operations[1].call = Call::ReadSet([Value(1); 2].into());
    assert_eq!(judged(history, Linearizable).report(Lang::En).sentence, "Client 2 read {1 1}, but a set cannot contain 1 twice.");
}

#[test]
fn the_order_is_numbered_and_outcomes_look_different() {
    let mut history = history("1 write 1, 2 read nil, 3 write 2 !, 1 write 3 ?, 2 read 3, 3 write 4 ?, 3 read 3");
    history.operations[0].returned = 10;
    history.operations[5].returned = Operation::OPEN;
    golden("history-order", &judged(history, Linearizable).picture(800.0, Lang::En), Theme::Light);
}

#[test]
fn evidence_is_shown_whole_however_far_apart() {
    let filler = "3 read nil y, ".repeat(5_000);
    let judged = judged(history(&format!("1 write 1001, {filler}1 write 1002, {filler}2 read 1001")), Linearizable);
    for (width, height) in [(320.0, 90.0), (500.0, 90.0), (1200.0, 600.0)] {
        let scene = judged.view(Lang::En).lanes(Position::Evidence, &ViewOptions::sized(width, height));
        for label in ["write x = 1001", "write x = 1002", "read x = 1001", "5000 more"] {
            assert!(texts(&scene).contains(&label), "{label} at {width}: {:?}", texts(&scene));
        }
        assert!(scene.shapes.iter().map(|shape| shape.bounds()).all(|(_, _, right, bottom)| right <= width && bottom <= height));
    }
    golden("history-far-apart", &judged.picture(800.0, Lang::En), Theme::Light);
    golden("history-far-apart-dark-360", &judged.picture(360.0, Lang::En), Theme::Dark);
}

#[test]
fn a_narrow_picture_keeps_every_step_of_the_evidence() {
    let transaction = |steps: [(u32, Call); 6], n: u32| Operation {
        client: n,
        key: 0,
        call: Call::Transaction(steps.into()),
        outcome: Outcome::Ok,
        invoked: 2 * n,
        returned: 2 * n + 1,
    };
    let writes = [0, 1, 2, 3, 4, 5].map(|key| (key, Call::Write(Value(1001 + i64::from(key)))));
    let reads = [0, 1, 2, 3, 4, 5].map(|key| (key, Call::Read(if key == 4 { Value::NIL } else { Value(1001 + i64::from(key)) })));
    let history = History { operations: vec![transaction(writes, 0), transaction(reads, 1)], initial: Vec::new() };
    let judgment = judge(&history, Linearizable, Budget::default());
    let keys = "a b c d e f".split(' ').map(String::from).collect();
    let judged = Judged::new(history, Labels { keys, ..Labels::default() }, Linearizable, judgment);
    for (width, height) in [(330.0, 220.0), (540.0, 200.0), (1200.0, 300.0)] {
        let scene = judged.view(Lang::En).lanes(Position::Evidence, &ViewOptions::sized(width, height));
        let shown = texts(&scene).join(" ");
        assert!(shown.contains("write e = 1005") && shown.contains("read e = ") && !shown.contains('…'), "{width}: {shown}");
        assert!(scene.shapes.iter().map(|shape| shape.bounds()).all(|(_, _, right, bottom)| right <= width && bottom <= height));
    }
}

#[test]
fn paging_reaches_every_operation() {
    let script: Vec<String> = (0..200).map(|n| format!("{} write {n}", n % 30)).collect();
    let judged = judged(history(&script.join(", ")), Linearizable);
    for (width, height) in [(1.0, 1.0), (360.0, 600.0), (1200.0, 100.0)] {
        let mut next = 0;
        while next < 200 {
            let shown = judged.view(Lang::En).page(Position::From(next), &ViewOptions::sized(width, height)).shown;
            assert!(shown.iter().any(|each| each.index == next), "{next} at {width}");
            next = shown.last().expect("an operation").index + 1;
        }
    }
}

#[test]
fn a_run_shows_its_stale_read() {
    let scene = run("raft/local-leader-read", 4_000, &[]).scene("history", &ViewOptions::sized(800.0, 260.0)).expect("a view");
    assert!(scene.label.starts_with("Not linearizable. Client"), "{}", scene.label);
    golden("history-stale-read", &scene, Theme::Light);
}

#[test]
fn a_model_that_is_not_promised_is_only_measured() {
    let standing = run("lock/clock-jump-unfenced", 8_000, &[]).stage().history(Linearizable).standing();
    assert_eq!((standing.promised, &*standing.verdict), (false, "not linearizable; Lock does not promise it"));
}
