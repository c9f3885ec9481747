//! Failures whose errors leave the outcome open.

use crate::histories::{judged, script};
use netsplit_shared_views::history::Check;
use netsplit_words::Lang;

/// The sentence and the rows of a violation.
fn told(text: &str) -> String {
    let judged = judged(text, Check::Promised);
    let report = judged.report(Lang::En);
    assert!(report.status == "violated" && judged.report(Lang::De).sentence != report.sentence, "{report:?}");
    report.sources.iter().chain(&report.evidence).fold(report.sentence.clone(), |all, row| all + "\n" + &row.text)
}

fn failing_with(operations: &str, error: &str) -> String {
    script(operations).replace(":type :fail", &format!(":type :fail {error}"))
}

#[test]
fn a_violation_that_rests_on_a_timeout_cites_it() {
    for operations in [
        "0 write 8 ! | 1 read nil > 8",
        "0 cas [nil 8] ! | 1 read nil > 8",
        "0 append 8 ! | 1 read nil > [8]",
        "0 add 8 ! | 1 read nil > [8]",
        "0 add 8 ! | 1 read nil > 8",
        "0 add 8 ! | 1 read nil > 8 .",
        "0 enqueue 8 ! | 1 dequeue nil > 8",
        "0 acquire nil ! | 0 release nil",
        "0 txn [[:w x 8] [:w y 8]] ! | 1 txn [[:r x 8] [:r y 8]]",
        "0 txn [[:w x 8] [:w y 8]] ! | 1 txn [[:r x 8] [:r y 8]] | 1 txn [[:w y 8] [:w z 1]]",
        "0 send [[:send k 8]] ! | 1 poll [[:poll]] > [[:poll {k [[0 8]]}]]",
    ] {
        let told = told(&failing_with(operations, ":error :timeout"));
        assert!(told.contains("line 2 has the error :timeout") && told.contains(":info") && !told.contains("refused"), "{told}");
    }
}

#[test]
fn indefinite_errors_are_told_from_definite_ones() {
    let read = "0 write 8 ! | 1 read nil > 8";
    let in_log = |end: &str| format!("0 :invoke :write 8\n0 :fail :write {end}\n1 :invoke :read nil\n1 :ok :read 8\n");
    for (text, error) in [
        (failing_with(read, r#":error "Read timed out""#), r#""Read timed out""#),
        (failing_with(read, ":error [:indeterminate 5]"), "[:indeterminate 5]"),
        (failing_with(read, ":error :connection-reset"), ":connection-reset"),
        (failing_with(read, r#":exception "DEADLINE_EXCEEDED""#), r#""DEADLINE_EXCEEDED""#),
        (failing_with(read, ":error-code 13"), "13"),
        (in_log("8\t:timeout"), ":timeout"),
        (in_log(":timed-out"), ":timed-out"),
    ] {
        assert!(told(&text).contains(&format!("has the error {error}, so")), "{}", told(&text));
    }
    for error in ["", ":error :conflict", ":error :connection-refused", ":error :unknown-key", ":error-code 11"] {
        let told = told(&failing_with(read, error));
        assert!(told.contains("which was refused") && !told.contains(":info"), "{told}");
    }
}

#[test]
fn a_timeout_is_not_blamed_for_another_violation() {
    assert!(!told(&failing_with("0 write 1 | 2 write 8 ! | 1 read nil", ":error :timeout")).contains(":info"));
}
