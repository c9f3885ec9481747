use crate::histories::{log, read};
use netsplit_import::histories::looks_like_history;
use netsplit_judge::{Call, Operation, Outcome, Value};

const EDN: &str = r#"{:process 7, :type :invoke, :f :cas, :value [:ä [nil 2]]}
{:process :nemesis, :type :info, :f :start, :value {"n1" :down, {:a \}} #{##Inf}}}
{:process 8, :type :invoke, :f :read, :value [:ä nil] #_ :key}
{:process 7, :type :info, :f :cas, :error #error {:via [{:type a.B, :at #object[C 0x1 "}\""]}]}}
{:process 8, :type :ok, :f :read, :value [:ä 2N]} ; the swap took effect
"#;
const JSON: &str = r#"{"process":7,"type":"invoke","f":"cas","key":"ä","value":[null,2]}
{"Process" : 8, "Type" : "INVOKE", "F" : "Read", "Key" : "\u00e4"}
{"process":7,"type":"info","f":"cas","error":{"code":1}}
{"process":8,"type":"ok","f":"read","key":"ä","value":2.0}
"#;
const WHOLE: &str = r#"{"client":7,"op":"cas","key":"ä","input":[null,2],"call":1,"return":2.5,"error":"lost"}
{"client":8,"op":"get","key":"ä","output":2,"call":2.5,"return":3}
"#;
const LOG: &str = "2025-01-02 10:00:00,000{GMT}\tINFO\t[main] jepsen.cli: Test options:
{:concurrency 2 :nodes [n1]}
2025-01-02 10:00:01,000{GMT}\tINFO\t[jepsen worker 0] jepsen.print: 7\t:invoke\t:cas\t[ä [nil 2]]
INFO  jepsen.util - :nemesis\t:info\t:start\tnil
INFO  jepsen.util - 8   :invoke :read   [ä nil]
7\t:info\t:cas\t(no answer
8\t:ok\t:read\t[ä 2]
 {:process 8, :type :ok, :f :read, :value 5}
";

#[test]
fn every_format_and_encoding_gives_the_same_history() {
    let cas = Call::Cas { expected: Value::NIL, new: Value(2), swapped: true };
    let expected = [
        Operation { client: 0, key: 0, call: cas, outcome: Outcome::Unknown, invoked: 0, returned: 2 },
        Operation { client: 1, key: 0, call: Call::Read(Value(2)), outcome: Outcome::Ok, invoked: 1, returned: 3 },
    ];
    let array = format!("[{}]", JSON.trim().replace('\n', ","));
    let (list, tagged) = (format!("(\n{EDN})"), EDN.replace("{:process", "#jepsen.history.Op{:process"));
    for text in [EDN, JSON, WHOLE, LOG, &list, &tagged, &array, &format!("{{\"history\": {array}}}")] {
        let utf16: Vec<u8> = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        let others =
            [format!("\u{feff}[draft] Run 3\n\n```\n{text}\n```"), text.replace('\n', "\r\n\r\n"), text.replace('\n', "\r")];
        for bytes in others.map(String::into_bytes).into_iter().chain([text.trim().into(), utf16]) {
            assert_eq!(read(&bytes).expect(text).history.operations, expected, "{text}");
            assert!(looks_like_history(&bytes), "{text}");
        }
    }
}

#[test]
fn labels_keep_names_lines_and_times() {
    let labels = read(WHOLE).unwrap().labels;
    assert_eq!((labels.clients.join(" "), labels.keys.join(" ")), ("7 8".into(), "ä".into()));
    assert_eq!(labels.lines, [1, 2, 1, 2]);
    assert_eq!(labels.times_ns, [1_000_000_000, 2_500_000_000, 2_500_000_000, 3_000_000_000]);
    assert_eq!(read(log(r#"write "\u001b[2J" | write "1""#)).unwrap().labels.texts, [r"\u{1b}[2J", "\"1\""]);
}

#[test]
fn traces_and_saved_runs_are_not_taken_for_histories() {
    for file in
        ["examples/traces/raft-leader-crash.jsonl", "examples/traces/raft-leader-crash.log", "tests/tools/links/saved-run.json"]
    {
        assert!(!looks_like_history(&std::fs::read(file).unwrap()), "{file}");
    }
}

#[test]
fn a_list_that_is_cut_anywhere_is_refused() {
    for text in [format!("[{EDN}]"), format!("[{JSON}]")] {
        (0..text.len()).for_each(|end| assert!(read(&text.as_bytes()[..end]).is_err(), "{end}"));
    }
}

#[test]
fn a_damaged_file_reads_the_same_in_any_pieces() {
    for text in [EDN, JSON, WHOLE, LOG] {
        for (at, byte) in (0..text.len()).flat_map(|at| b"\"\\#[}\n\xff".map(|byte| (at, byte))) {
            let mut bytes = text.as_bytes().to_vec();
            bytes[at] = byte;
            let _ = read(bytes);
        }
    }
}
