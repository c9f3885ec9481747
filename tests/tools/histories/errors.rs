use crate::histories::{log, read};
use netsplit_import::histories::{Limits, Options, Reader};

const CALL: &str = "{:process 0 :type :invoke :f :read}\n";

#[test]
fn an_error_has_its_line_and_column() {
    let after_call = |text: &str| format!("{CALL}{text}");
    for (text, code, line, column) in [
        ("; nothing\n[]".into(), "empty", 1, 1),
        (after_call("{:ä 0 :ty\n"), "cut", 2, 10),
        (format!("[{CALL}"), "cut", 1, 37),
        (format!("{{:process 0\n{CALL}"), "syntax", 2, 1),
        (r#"{"process":0,"value":}"#.into(), "syntax", 1, 22),
        (format!(":value 1}}\n{CALL}"), "not-record", 1, 1),
        (after_call("\u{1b}[0m"), "not-record", 2, 1),
        (after_call(CALL), "still-open", 2, 1),
        (after_call("{:process 1 :type :ok :f :read :value 1}"), "no-call", 2, 11),
        (after_call("{:process 0 :type :ok :f :read :got 1}"), "missing", 2, 1),
        (after_call("{:process 0 :type :ok :f :write :value 1}"), "mismatch", 2, 1),
        ("{:f :read :f :write}".into(), "field-twice", 1, 11),
        ("{:process 0 :f :write :value 1 :call 2 :return 1}".into(), "early-answer", 1, 1),
        ("{:process 0 :f :write :value 1 :call 2 :done 3}".into(), "missing", 1, 1),
        ("0 :invoke :read\n0 :okk :read 1".into(), "type", 2, 3),
        ("0 :invoke :read\n0 :ok".into(), "cut", 2, 6),
        (log(r#"add 8 | read nil > "8""#), "count-as-text", 4, 1),
        (log("transfer 1"), "function", 1, 11),
        (log("txn [[:r 1 nil] [:add 1 2]]"), "transaction", 1, 1),
        (log("txn [[:r 1 nil] [:w 1]]"), "transaction", 1, 1),
        (log("txn 5"), "transaction", 1, 1),
        (log("txn [[:r 1 nil] [:w 1 2]] > [[:r 1 nil]]"), "steps", 2, 1),
        (log("txn [[:r 1 nil] [:w 1 2]] > [[:r 2 nil] [:w 1 2]]"), "steps", 2, 1),
        (log("txn [[:r 1 nil] [:w 1 2]] > [[:r 1 nil] [:w 1 3]]"), "steps", 2, 1),
        (log("txn [[:r 1 nil] [:w 1 2]] > nil"), "steps", 2, 1),
        (log("txn [7 [[:r 1 nil]]] > [8 [[:r 1 nil]]]"), "steps", 2, 1),
        (log("write \"\\ud800\""), "text", 1, 18),
        (log("read [x nil] > [y 1]"), "mismatch", 2, 1),
        (log("read [x nil] | write 1"), "no-key", 3, 1),
        (log("write 1 | dequeue"), "other-type", 4, 1),
        (log("cas 1"), "value", 1, 1),
    ] {
        let error = read(&text).expect_err(&text);
        assert_eq!((error.code, error.line, error.column), (format!("history-{code}").as_str(), line, column), "{text}");
    }
}

#[test]
fn an_endless_file_is_refused_while_it_streams() {
    let limits = Limits { lines: 1_000, operations: 100, values_mb: 1 };
    for (start, repeated, code) in [
        ("", "\n".repeat(10), "history-lines"),
        ("", log("write 1"), "history-operations"),
        ("", log(&format!("read nil > [{}]", "1 ".repeat(10_000))), "history-values"),
        ("", "x".repeat(1 << 16), "history-long"),
        ("{:value ", "[[".into(), "history-deep"),
        ("{:value ", "#_".into(), "history-deep"),
        ("{:value ", "#tag ".into(), "history-deep"),
    ] {
        let mut reader = Reader::new(Options { limits, ..Options::default() });
        reader.push(start.as_bytes()).unwrap();
        assert_eq!((0..300).try_for_each(|_| reader.push(repeated.as_bytes())).expect_err(code).code, code);
        assert_eq!(reader.finish().unwrap_err().code, code);
    }
}
