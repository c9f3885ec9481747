//! Isolation levels and Kafka's logs: their forms in files, and the sentences about them.

use crate::histories::{read, script};
use netsplit_import::histories::Loaded;
use netsplit_judge::{Budget, Isolation, Model};
use netsplit_shared_views::history::{Judged, Report};
use netsplit_words::Lang;

fn report(text: &str, model: &str) -> Report {
    let Loaded { history, labels, .. } = read(text).expect(text);
    let judged = match model {
        "kafka" => Judged::kafka(history, labels),
        _ => Judged::isolated(history, labels, Isolation::parse(model).unwrap(), Budget::default()),
    };
    let [english, german] = [Lang::En, Lang::De].map(|lang| judged.report(lang));
    assert!(german.sentence != english.sentence && !german.sentence.contains('{'), "{german:?}");
    assert!(!judged.picture(360.0, Lang::En).shapes.is_empty());
    english
}

#[test]
fn each_level_forbids_its_own_anomalies() {
    let (neither, committed, both) = (["passes"; 2], ["passes", "violated"], ["violated"; 2]);
    for (history, statuses, says) in [
        ("a txn [[:w x 1]] | b txn [[:r x nil] [:r x 1] [:r x nil]]", neither, "No transaction"),
        ("a txn [[:r x nil] [:w x 1]] | b txn [[:r x nil] [:w x 2]]", neither, "No transaction"),
        ("a txn [[:w x 1]] ? | b txn [[:r x 1] [:r y nil]]", neither, "No transaction"),
        ("a txn [[:w x 1]] ? | b txn [[:r x 1] [:r y 0]]", both, "no client wrote"),
        ("a txn [[:w x 1]] ! | b txn [[:r x 1]]", committed, "B read 1 in key x from a transaction that failed"),
        ("a txn [[:w x 1] [:w x 2]] | b txn [[:r x 1]]", committed, "went on to write 2"),
        ("a txn [[:w x 1] [:r y 1]] | b txn [[:w y 1] [:r x 1]]", committed, "G1c"),
        ("a txn [[:w x 1] [:r x nil]]", committed, "does not show that write"),
        ("a txn [[:append x 1] [:r x [1]]] | b txn [[:append x 2] [:r x [2]]]", committed, "two orders"),
        ("a txn [[:append x 1] [:append x 3]] | b txn [[:append x 2]] | c txn [[:r x [1 2 3]]]", both, "of 2 transactions"),
        ("a txn [[:w x 1] [:r y 1] [:w y 2]] | b txn [[:w y 1] [:r x 1] [:w x 2]]", both, "G0"),
        ("a txn [[:append x 1]] | b txn [[:r x [1 1]]]", both, "1 twice"),
        ("a txn [[:w x 1]] | b txn [[:r y 1]]", both, "no client wrote"),
        ("a txn [[:w x 1]] | a txn [[:w x 1]] | b txn [[:r x nil]]", ["unknown"; 2], "unique"),
    ] {
        let found = ["read-uncommitted", "read-committed"].map(|level| report(&script(history), level));
        assert!([found[0].status, found[1].status] == statuses && found[1].sentence.contains(says), "{history}: {found:?}");
    }
}

#[test]
fn a_poll_continues_where_its_client_left_off() {
    let start = "a send [[:send k 7]] > [[:send k [0 7]]] | a send [[:send k 8]] > [[:send k [5 8]]] | \
        a send [[:send k 9]] > [[:send k [6 9]]] | b assign [k] | b poll [[:poll]] > [[:poll {k [[0 7]]}]]";
    for (rest, status, says) in [
        ("b {k [[5 8] [6 9]]} | b {} | b {k nil}", "passes", "Each offset"),
        ("b {}", "passes", "before 2 of"),
        ("b {k [[6 9]]}", "violated", "Message 8 is lost. It was acknowledged at offset 5 of key k"),
        ("c {k [[5 8]]} | b {k [[6 9]]}", "violated", "got offset 6, which skips message 8 at offset 5"),
        ("b assign [k j] | b {k [[0 7]]}", "violated", "from offset 1 and got the earlier offset 0"),
        ("b assign [j] | b assign [k] | b {k [[0 7]]}", "passes", ""),
        ("b crash nil ? | b {k [[0 7]]}", "passes", ""),
        ("b subscribe [k] | b {k [[0 7]]} | b {k [[0 7]]}", "passes", ""),
        ("b assign [k j] :seek-to-beginning? true | b {k [[0 7] [5 8]]} | b {}", "violated", "Message 9 is lost"),
        ("b assign [k j] :seek-to-beginning? true", "unknown", ""),
        (
            "b assign [k] :seek-to-beginning? true | b assign [k] :seek-to-beginning? true | b {k [[0 7] [5 8] [6 9]]}",
            "passes",
            "",
        ),
        ("b txn [[:send j 1] [:poll]] > [[:send j [nil 1]] [:poll {k [[5 9]]}]]", "violated", "two messages, 8 and 9"),
    ] {
        let poll = |each: &str| match each.split_at(2) {
            (client, map) if map.starts_with('{') => format!(" | {client}poll [[:poll]] > [[:poll {map}]]"),
            _ => format!(" | {each}"),
        };
        let found = report(&script(&(start.to_owned() + &rest.split(" | ").map(poll).collect::<String>())), "kafka");
        assert!(found.status == status && found.sentence.contains(says), "{rest}: {found:?}");
    }
}

#[test]
fn kafka_is_read_from_json_and_log_lines() {
    let json = r#"{"process": 0, "f": "send", "input": [["send", 3, 7]], "output": [["send", 3, [0, 7]]], "call": 1, "return": 2}
        {"process": 0, "f": "poll", "input": [["poll"]], "output": [["poll", {"3": [[0, 7]]}]], "call": 3, "return": 4}"#;
    let log = crate::histories::log(
        r#"assign ["3"] | send [[:send "3" 7]] > [[:send "3" [0 7]]] | poll [[:poll]] > [[:poll {"3" [[0 7]]}]]"#,
    );
    assert_eq!([report(json, "kafka").status, report(&log, "kafka").status], ["passes"; 2]);
    for wrong in ["send 7", "send [[:send k 7]] > [[:send k [0 8]]]", "poll [[:poll]] > [[:poll {k [7]}]]", "poll [[:poll]] > []"]
    {
        assert_eq!(read(crate::histories::log(wrong)).unwrap_err().code, "history-value", "{wrong}");
    }
}

#[test]
fn a_history_without_a_success_is_unknown() {
    for call in ["write 1", "add 1", "enqueue 1", "broadcast 1", "acquire nil", "txn [[:w x 1] [:r y nil]]", "send [[:send k 1]]"]
    {
        let text = script(&format!("a {call} ! | b {call} ?"));
        let by_model = Model::ALL.map(Some).into_iter().chain([None]).map(|model| crate::histories::report(&text, model));
        for found in by_model.chain(Isolation::names().chain(["kafka"]).map(|model| report(&text, model))) {
            assert!(found.status == "unknown" && found.sentence.starts_with("No operation succeeded"), "{call}: {found:?}");
        }
    }
}
