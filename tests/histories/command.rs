use crate::log;
use std::io::Write;
use std::process::{Command, Stdio};

/// Exit status, standard output and standard error.
fn check(arguments: &str, input: &str) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    command.current_dir("examples/histories").arg("check").args(arguments.split(' '));
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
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
    ] {
        let (code, out, errors) = check(arguments, input);
        let (text, other) = if status == 2 { (errors, out) } else { (out, errors) };
        assert!(code == status && text.contains(says) && other.is_empty(), "{arguments}: {code} {text} {other}");
        assert!(!text.replace('\n', "").contains(char::is_control), "{text:?}");
    }
}

#[test]
fn json_names_the_lines_of_the_evidence() {
    let report: serde_json::Value = serde_json::from_str(&check("--json delivered-twice.jsonl", "").1).unwrap();
    assert_eq!([&report["status"], &report["data_type"]], ["violated", "queue"]);
    assert_eq!(report["evidence"].as_array().unwrap().last().unwrap()["line"], 4);
}
