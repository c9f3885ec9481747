use crate::histories::log;
use crate::support::command::{netsplit_command, output_for};

/// Exit status, standard output and standard error.
fn check(arguments: &str, input: &str) -> (i32, String, String) {
    let mut command = netsplit_command();
    command.current_dir("examples/histories").arg("check").args(arguments.split(' '));
    let output = output_for(&mut command, input);
    (output.status.code().unwrap(), String::from_utf8(output.stdout).unwrap(), String::from_utf8(output.stderr).unwrap())
}

#[test]
fn the_exit_status_is_the_verdict() {
    for (arguments, input, status, says) in [
        ("--model mutex lock-timeout.log", "", 0, "passes: linearizable (lock, 4 operations, 2 clients, 1 key)"),
        ("--model sequential stale-read.edn", "", 0, "passes"),
        ("--initial -1 --budget 5k -", &log("read nil > -1"), 0, "passes"),
        ("--model kv stale-read.edn", "", 1, "lines 9 and 10"),
        ("stale-read.edn --svg", "", 1, "</svg>"),
        ("--lang de delivered-twice.jsonl", "", 1, "verletzt"),
        ("-", &log(r#"append "\u001b" | read nil > "\u0007""#), 1, "violated"),
        ("-", "\n{:process 0", 2, "-:2:12:"),
        ("--model queue stale-read.edn", "", 2, "A queue has no operation write"),
        ("--model regster stale-read.edn", "", 2, "did you mean `register`?"),
        ("--initial 7 lock-timeout.log", "", 2, "initial value 7"),
        ("--json --svg - stale-read.edn", "", 2, "standard output"),
        ("--model causal delivered-twice.jsonl", "", 3, "unknown"),
        ("--model read-committed write-skew.edn", "", 0, "passes: read committed"),
        ("--model rw-register --consistency-models Read_Uncommitted write-skew.edn", "", 0, "passes: read uncommitted"),
        ("--consistency-models read-committed,serializable write-skew.edn", "", 3, "unknown: serializable"),
        ("--consistency-models read-committed,strict-serializable write-skew.edn", "", 1, "not strictly serializable"),
        ("--consistency-models read-comitted write-skew.edn", "", 2, "did you mean `read-committed`?"),
        ("--model causal --consistency-models serializable write-skew.edn", "", 2, "already chooses"),
        ("partition.edn", "", 1, "  fault: partition (majority), 1.500 s to 4.200 s, lines 4 to 13"),
        ("--json partition.edn", "", 1, r#""faults":[{"name":"partition","line":4,"end_line":13,"#),
        ("lost-message.edn", "", 1, "poll orders: [1@10 3@14]"),
        ("--model linearizable lost-message.edn", "", 3, "Only the model kafka"),
        ("--model kafka write-skew.edn", "", 3, "only sends and polls"),
    ] {
        let (code, out, errors) = check(arguments, input);
        let (text, other) = if status == 2 { (errors, out) } else { (out, errors) };
        assert!(code == status && text.contains(says) && other.is_empty(), "{arguments}: {code} {text} {other}");
        assert!(!text.replace('\n', "").contains(char::is_control), "{text:?}");
    }
}

#[test]
fn json_names_the_lines_of_the_evidence() {
    let report: netsplit_json::Value = netsplit_json::parse(&check("--json delivered-twice.jsonl", "").1).unwrap();
    assert_eq!([&report["status"], &report["data_type"]], ["violated", "queue"]);
    assert_eq!(report["evidence"].as_array().unwrap().last().unwrap()["line"], 4);
}

#[test]
fn sentences_and_hints_fit_the_history() {
    let backward = log("write 1 | write 2") + &log("read nil > 2 | read nil > 1").replace("0 :", "1 :");
    let drained = log("enq 1 | enq 2 | enq 3") + "1 :invoke :drain\n1 :info :drain\n";
    for (arguments, input, status, says) in [
        ("--svg stale-read.edn", String::new(), 1, "</svg>"),
        ("-", log("write :x 1 | read :x nil > :x 2"), 1, "read x = 2"),
        ("-", log("read nil > nil :absent"), 0, "column after the value"),
        ("-", log("write 1").trim().into(), 0, "no line break"),
        ("-", log("acquire a | acquire b"), 1, "one lock"),
        ("-m kv -", log("write {:x 1}"), 2, "but no key"),
        ("-m kv --initial {:x,1} -", log("write [x 1]"), 2, "map of keys"),
        ("-m sequential --keyed -", log("write [x 1] | write [y 2] | read nil > [x 1]"), 0, "2 keys"),
        ("--initial [1,2] -", log("deq nil > 2"), 1, "started with 1"),
        ("--initial 5 -", log("add 1 | add 1 | add 1 | read nil > 7"), 1, "started at 5"),
        ("--initial held -", log("acquire"), 1, "held at the start"),
        ("-", log("read nil > 0"), 1, "--initial 0"),
        ("-m mr -", backward.clone(), 1, "violated: monotonic reads ("),
        ("-m mr -", backward, 1, "read 2 and then the older 1"),
        ("-", format!("1 :invoke :acquire\n{}", log("release | release")), 1, "released the lock again"),
        ("-", "{:client 0 :op :get :value 1 :call 10 :return 15}".into(), 1, "10 ns to 15 ns"),
        ("-", drained.clone() + &log("deq"), 0, "drain has no answer"),
        ("-", drained + &log("deq nil > 3 | deq nil > 2"), 1, "violated"),
        ("-m eventual -", log("add 2 | read nil > 0 | read nil > 2"), 0, "passes: eventually consistent (counter"),
        ("-m G-Set -", log("add 2 | read nil"), 1, "not eventually consistent (set"),
        ("-m pn-counter -", log("add 2"), 3, "No final read"),
        ("-", log("write 1 | read nil"), 1, "Knossos"),
        ("--by-time -", log("write 1"), 2, "Add the field time"),
        ("-", "{:client 0 :op :put :value 1 :start 1 :stop 2}".into(), 2, "Add the field return"),
    ] {
        let (code, out, errors) = check(arguments, &input);
        assert!(code == status && (out.contains(says) || errors.contains(says)), "{says}: {code} {out} {errors}");
    }
}

/// An operation of client 0 as its two records.
fn edn(function: &str, call: &str, outcome: &str, answer: &str) -> String {
    format!(
        "{{:process 0 :type :invoke :f :{function} :value {call}}}\n{{:process 0 :type :{outcome} :f :{function} :value {answer}}}\n"
    )
}

#[test]
fn only_a_recorded_end_of_a_log_proves_a_loss() {
    let send = |n: u8| edn("send", &format!("[[:send 7 {n}]]"), "ok", &format!("[[:send 7 [{n} {n}]]]"));
    let poll = |answer: &str| edn("poll", "[[:poll]]", "ok", &format!("[[:poll {answer}]]"));
    let rewind = edn("assign", "[7] :seek-to-beginning? true", "ok", "[7] :seek-to-beginning? true");
    let start = [send(0), send(1), send(2), poll("{7 [[0 0]]}"), rewind].concat();
    for (polls, status, says) in [
        (vec![poll("")], 3, "history.txt"),
        (vec![poll("{}"), poll("nil")], 3, "history.txt"),
        (vec![poll("{7 [[0 0] [1 1] [2 2]]}"), poll("")], 0, "history.txt"),
        (vec![edn("assign", "[7] :seek-to-beginning? true", "info", "[7]")], 3, "No poll returned 2 of"),
        (vec![poll("{}")], 1, "Message 1 is lost"),
        (vec![poll("{}"), poll("{7 [[0 0] [1 1] [2 2]]}")], 0, "Each offset"),
        (vec![poll("{}"), poll("{7 [[0 0] [1 1]]}")], 3, "No poll returned 1 of"),
        (vec![edn("poll", "[[:poll]]", "fail", "[[:poll]]")], 3, "No poll returned 2 of"),
        (vec![poll("{7 [[0 0]]}"), poll(""), poll("{7 [[2 2]]}")], 3, "history.txt"),
    ] {
        let (found, out, notices) = check("-", &(start.clone() + &polls.concat()));
        assert!(found == status && (out.clone() + &notices).contains(says), "{polls:?}: {found}, {out}");
    }
}

#[test]
fn a_write_cycle_through_an_unread_append_violates_every_level() {
    let txn = |steps| edn("txn", steps, "ok", steps);
    let history =
        ["[[:append 1 1] [:append 2 1]]", "[[:append 1 2] [:append 2 2]]", "[[:r 1 [1 2]] [:r 2 [2]]]"].map(txn).concat();
    for model in ["read-uncommitted", "strong-read-uncommitted", "repeatable-read", "snapshot-isolation", "linearizable"] {
        let (status, out, _) = check(&format!("--model {model} -"), &history);
        assert!(status == 1 && out.contains("G0") && !out.contains("may still"), "{model}: {out}");
    }
}

#[test]
fn a_set_with_final_reads_need_only_converge() {
    let history =
        edn("add", "1", "ok", "1") + &edn("read", "nil", "ok", "[]") + &edn("read", "nil :final? true", "ok", "[1] :final? true");
    assert_eq!(["-", "--model set -"].map(|arguments| check(arguments, &history).0), [0, 1]);
}
