//! Transactions: their forms in files, and the sentences about them.

use crate::histories::{log, read};
use netsplit_import::histories::{Loaded, Question};
use netsplit_judge::{Budget, Model, judge};
use netsplit_shared_views::history::{Judged, Report};
use netsplit_words::Lang;

fn report_for(model: Model, text: &str) -> Report {
    let Loaded { history, labels, .. } = read(text).expect(text);
    let judgment = judge(&history, model, Budget::default());
    let judged = Judged::new(history, labels, model, judgment);
    assert!(!judged.report(Lang::De).sentence.contains('{'), "{text}");
    judged.report(Lang::En)
}

fn report(text: &str) -> Report {
    report_for(Model::Linearizable, text)
}

/// A log from rounds that ` | ` separates. The transactions of a round, separated by ` & `, overlap. `!` marks a failed one.
fn rounds(text: &str) -> String {
    let round = |round: &str| {
        let lines = |is_answer: bool| {
            round.split(" & ").enumerate().map(move |(client, steps)| {
                let kind = [["invoke"; 2], ["ok", "fail"]][usize::from(is_answer)][usize::from(steps.starts_with('!'))];
                format!("{client} :{kind} :txn [{}]\n", steps.trim_start_matches('!'))
            })
        };
        lines(false).chain(lines(true)).collect::<String>()
    };
    text.split(" | ").map(round).collect()
}

#[test]
fn every_form_tells_a_whole_read_from_a_torn_one() {
    let edn =
        "{:process 0 :type :invoke :f :txn :value [[:w 1 5] [:w 2 5]]} {:process 0 :type :ok :f :txn :value [[:w 1 5] [:w 2 5]]}
        {:process 1 :type :invoke :f :txn :value [[:r 1] [:r 2 nil]]} {:process 1 :type :ok :f :txn :value [[:r 1 5] [:r 2 ?]]}";
    let json = r#"[{"process":0,"type":"invoke","value":[["append",1,5],["append",2,5]]},
        {"process":0,"type":"info","value":null}, {"process":1,"type":"invoke","value":[["r",1,null],["r",2,null]]},
        {"process":1,"type":"ok","value":[["r",1,[5]],["r",2,?]]}]"#;
    let whole = r#"{"client":"a","op":"txn","input":[["w","x",5],["w","y",5]],"output":"ok","call":1,"return":2}
        {"client":"b","op":"txn","input":[["r","x"],["r","y"]],"output":[["r","x",5],["r","y",?]],"call":3,"return":4}"#;
    let groups = "write [7 [[:w 0 5] [:w 1 5]]] | write [8 [[:w 1 6]]] | read [7 nil] > [7 [[:r 0 5] [:r 1 ?]]]";
    for (text, right, wrong) in [
        (edn.to_owned(), "5", "nil"),
        (edn.replace(":f :txn ", ""), "5", "nil"),
        (json.to_owned(), "[5]", "[]"),
        (json.to_owned(), "[5]", "null"),
        (whole.to_owned(), "5", "null"),
        (log("txn [[:write :x 5] [:write :y 5]] | txn [] | txn [[:read :y nil]] > [[:read :y ?]]"), "5", "nil"),
        (log(groups), "5", "6"),
        (log("txn [[:r 1 nil] [:r 2 nil]] > [[:r 1 []] [:r 2 ?]]"), "[]", "[1]"),
    ] {
        assert_eq!(report(&text.replace('?', right)).verdict, "strictly serializable", "{text}");
        assert_eq!(report(&text.replace('?', wrong)).verdict, "not strictly serializable", "{text}");
    }
}

#[test]
fn the_sentence_names_the_anomaly() {
    for (history, sentence) in [
        (
            "[:w x 5] [:w y 5] & [:r x 5] [:r y nil]",
            "Client 1 saw only part of client 0's transaction: it read x = 5, but also y = nil, which misses “write y = 5”.",
        ),
        (
            "[:w x 5] [:w y 5] | [:r z nil] [:r y nil]",
            "Client 0 read y = nil, although client 0's “write y = 5” was acknowledged earlier.",
        ),
        (
            "![:w x 5] [:w y 5] | [:r x 5]",
            "Client 0 read x = 5, but 5 comes from client 0's “write x = 5, write y = 5”, which was refused.",
        ),
        (
            "[:w x 1] [:w x 2] & [:r x 1]",
            "Client 1 read x = 1, a state from the middle of client 0's transaction, which went on with “write x = 2”.",
        ),
        ("[:w x 1] [:r x nil]", "Client 0 read x = nil after its own “write x = 1” in the same transaction."),
        ("[:r x 1] [:r y nil]", "Client 0 read x = 1, but no client had written 1 to that key."),
        ("[:r x 1] | [:w x 1] [:w y 1]", "Client 0 read x = 1, but no client had written 1 to that key."),
        ("[:r x 1] [:w x 1]", "Client 0 read x = 1 before client 0's “read x = 1, write x = 1” wrote 1."),
        ("[:append x 1] [:append y 1] | [:r x [1 1]]", "which contains 1 twice"),
        (
            "[:w x 1] | [:r x 1] [:w x 2] & [:r x 1] [:w x 3]",
            "client 1 read x = 1 without client 0's “write x = 2”, and client 0 read x = 1 without client 1's “write x = 3”.",
        ),
        ("[:r x []] [:append y 1] & [:r y []] [:append x 1]", "Two transactions each missed the other"),
        (
            "[:w x 1] [:r y 1] & [:w y 1] [:r x 1]",
            "each saw the other: client 1 read x = 1 from client 0, and client 0 read y = 1 from client 1.",
        ),
        ("[:append x 1] [:r y []] & [:append x 2] & [:r x [1 2]] & [:r x [2 1]]", "neither is the start of the other"),
        ("[:w x 1] & [:w y 1] & [:r x 1] [:r y nil] & [:r x nil] [:r y 1]", "No order that this model allows explains"),
    ] {
        let found = report(&rounds(history)).sentence;
        assert!(found.contains(sentence) && found.ends_with("may still hold."), "{history}: {found}");
    }
}

#[test]
fn rows_show_the_writers_and_the_whole_lists_of_a_write_cycle() {
    let later: String = (3..9).map(|value| format!(" | [:append x {value}] [:append y {value}]")).collect();
    let start = "[:append x 1] [:append y 1] & [:append x 2] [:append y 2]";
    let found = report(&rounds(&format!("{start}{later} | [:r x [1 2 3 4 5 6 7 8]] [:r y [2 1 3 4 5 6 7 8]]")));
    assert_eq!(found.sources.iter().map(|row| row.index).collect::<Vec<_>>(), [0, 1]);
    assert!(found.evidence[0].text.contains("read x = [1 2 3 4 5 6 7 8], read y = [2 1 3 4 5 6 7 8]"), "{found:?}");
}

#[test]
fn a_likely_cause_is_looked_for_in_the_steps() {
    let causes = |text: &str| {
        let Loaded { history, labels, .. } = read(rounds(text)).unwrap();
        Judged::by_model(history, labels, &[], Model::Linearizable, Budget::default()).report(Lang::En).causes.len()
    };
    assert_eq!(causes("[:r x 0] [:r y 0]"), 1);
    assert_eq!(causes("[:w x 1] [:w y 2] | [:r x 1] [:r y \"2\"]"), 1);
    assert_eq!(causes("[:w x 1] [:w y 2] | [:r y 2] | [:r y nil]"), 0);
}

#[test]
fn other_models_point_to_isolation_levels() {
    let found = report_for(Model::Causal, include_str!("../../../examples/histories/write-skew.edn"));
    assert!(found.status == "unknown" && found.sentence.contains("read-committed"), "{found:?}");
    for name in ["strict-serializable", "txn-list-append", "list-append", "txn-rw-register"] {
        assert_eq!(Question::from_name(name).map(|question| question.model), Some(Model::Linearizable));
        assert!(!Question::is_weaker_isolation(name));
    }
    for name in ["serializable", "snapshot-isolation", "read-committed", "read-uncommitted", "strong-session-serializable"] {
        assert!(Question::from_name(name).is_none() && Question::is_weaker_isolation(name));
    }
}

#[test]
fn the_answer_to_an_update_may_lack_its_value_and_a_lone_one_may_have_another() {
    let notices = |operation| read(log(operation)).unwrap().notices.iter().map(|notice| notice.code).collect::<Vec<_>>();
    assert_eq!(notices("txn [[:w 1 2]] > [[:w 1 3]]"), ["history-answer-ignored"]);
    assert_eq!(notices("txn [[:w 1 2] [:w 2 2]] > [[:w 1 nil] [:w 2 nil]]"), [""; 0]);
}
