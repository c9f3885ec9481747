//! The command line among other tools: pipes, odd paths, terminals and memory limits.

#![cfg(unix)]

use netsplit_json::Value;
use std::process::Command;

const EVENT: &str = r#"{"host":"a","event":"x"}"#;
const WRITE: &str = "{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}";

/// Runs a script, checks its exit status, and returns standard output and standard error.
#[track_caller]
fn sh(script: &str, status: i32) -> (String, String) {
    let output = Command::new("sh")
        .args(["-c", &format!("netsplit() {{ \"$PROGRAM\" \"$@\"; }}; {script}")])
        .envs([("PROGRAM", env!("CARGO_BIN_EXE_netsplit")), ("EVENT", EVENT), ("WRITE", WRITE)])
        .env("LESSON", include_str!("../../../src/systems/raft/scenarios/first-election.toml"))
        .current_dir(env!("CARGO_TARGET_TMPDIR"))
        .output()
        .expect("a shell");
    let [out, errors] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("UTF-8"));
    assert_eq!(output.status.code(), Some(status), "{script}: {errors}");
    (out, errors)
}

#[track_caller]
fn rows(script: &str, status: i32) -> Vec<Value> {
    sh(script, status).0.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect()
}

#[test]
#[cfg(target_os = "linux")]
fn commands_read_standard_input_and_paths_that_are_not_utf8() {
    for (command, text) in
        [("run", "LESSON"), ("svg", "LESSON"), ("verify", "LESSON"), ("check", "WRITE"), ("convert --to jsonl", "EVENT")]
    {
        let piped = sh(&format!("printenv {text} | netsplit {command} -"), 0).0;
        let named = sh(&format!(r"f=$(printf 'caf\351'); printenv {text} > $f; netsplit {command} $f"), 0).0;
        assert!(!piped.is_empty() && piped == named, "{command}");
    }
    assert!(sh("printenv EVENT | netsplit diff - -", 2).1.contains("only once"));
}

#[test]
fn a_link_is_read_from_standard_input() {
    let link = include_str!("../links/v1.txt").lines().find_map(|line| line.strip_prefix("plain ")).expect("a golden link");
    assert_eq!(sh(&format!("echo '{link}' | netsplit run --link -"), 0), sh(&format!("netsplit run --link '{link}'"), 0));
}

#[test]
fn control_characters_are_never_printed() {
    sh(r#"printf %s '{"host":"a\u0007","event":"x\u001b[2J\u009b\u007f\nß"}' > controls.jsonl"#, 0);
    for (script, status, shown) in [
        ("printenv EVENT | netsplit diff controls.jsonl -", 1, "  - a  1 x [2J   ß\n"),
        ("netsplit convert --to jsonl controls.jsonl", 0, r#""x\u001b[2J\u009b\u007f\nß""#),
        ("netsplit convert --to shiviz controls.jsonl", 0, "a- {\"a-\":1}\nx\\u001b[2J"),
        ("netsplit convert --to svg controls.jsonl", 0, "<svg"),
        (r"netsplit mutants --system $(printf 'x\033c')", 2, r"x\u001bc"),
        (r"netsplit $(printf 'x\r\302\233')", 2, "unrecognized"),
    ] {
        let (out, errors) = sh(script, status);
        let all = out + &errors;
        assert!(all.contains(shown) && !all.replace('\n', "").contains(char::is_control), "{script}: {all:?}");
    }
}

#[test]
fn json_lines_name_their_type() {
    for (script, status, expected) in [
        ("netsplit run raft/first-election --json", 0, "event verdict service summary"),
        ("netsplit run store/one-partition --until 0s --json", 0, "event verdict service run verdict service run summary"),
        ("netsplit verify raft/split-vote --json", 0, "verification"),
        ("netsplit scenarios --json", 0, "scenario"),
        ("netsplit mutants --json", 0, "mutant"),
        ("printenv WRITE | netsplit check --json -", 0, "judgment"),
        ("printenv EVENT > typed.jsonl; tr x y < typed.jsonl | netsplit diff --to jsonl typed.jsonl -", 1, "summary difference"),
    ] {
        let rows = rows(script, status);
        let mut types: Vec<&str> = rows.iter().map(|row| row["type"].as_str().expect("a type")).collect();
        types.dedup();
        assert_eq!(types.join(" "), expected);
    }
}

#[test]
fn the_level_everything_prints_every_note_in_order() {
    for run in ["raft/first-election", "raft/leader-crash --steps", "raft/first-election --set second.client_retry_us=900"] {
        let (text, _) = sh(&format!("netsplit run {run} --level everything"), 0);
        let (mut lines, rows) = (text.lines(), rows(&format!("netsplit run {run} --json"), 0));
        assert!(rows.iter().any(|row| row["notes"][1].is_object()), "{run} has no event with two notes");
        for note in rows.iter().filter_map(|row| row["notes"].as_array()).flatten() {
            assert!(lines.any(|line| line.ends_with(note["text"].as_str().expect("a sentence"))), "{run}: {note}");
        }
    }
}

#[test]
fn steps_give_the_run_that_verify_checks() {
    for id in ["raft/leader-crash", "store/one-partition"] {
        let fingerprint =
            |flag| rows(&format!("netsplit run {id} --json --level story {flag}"), 0).pop().unwrap()["fingerprint"].take();
        let verified = rows(&format!("netsplit verify {id} --json"), 0)[0]["fingerprint"].take();
        assert_eq!(fingerprint("--steps"), verified);
        assert_ne!(fingerprint(""), verified);
        assert!(sh(&format!("netsplit run {id} --until 0s"), 0).1.contains("add --steps"));
    }
    assert_eq!(sh("netsplit run raft/first-election --steps", 0).1, "");
}

#[test]
fn shells_get_completions() {
    for shell in ["bash", "zsh", "fish", "powershell", "elvish"] {
        let (script, _) = sh(&format!("netsplit completions {shell}"), 0);
        assert!(script.contains("convert") && script.contains("until"), "{shell}");
    }
    assert!(sh("netsplit completions bash", 0).0.contains("story protocol everything"));
}

#[test]
#[cfg(target_os = "linux")]
fn endless_input_is_refused_with_a_size_that_fits() {
    for (command, text) in [("convert --to jsonl", EVENT), ("check", WRITE)] {
        let limited = format!("(ulimit -d 16000; netsplit {command} -)");
        let (_, refusal) = sh(&format!("yes '{text}' | {limited}"), 2);
        let size = refusal.split_once("about ").and_then(|(_, rest)| rest.split_once(" kB"));
        let kb: usize = size.unwrap_or_else(|| panic!("{refusal}")).0.parse().expect("a size");
        let lines = kb * 1000 / (text.len() + 1) * text.lines().count();
        sh(&format!("yes '{text}' | head -n {lines} | {limited}"), 0);
    }
    assert!(sh("ulimit -v 200000; yes | netsplit run -", 2).1.contains("too large for the available memory"));
}

#[test]
#[cfg(target_os = "linux")]
fn a_run_that_outgrows_the_memory_says_how_far_it_got() {
    let (_, refusal) = sh("ulimit -d 16000; netsplit run raft/leader-crash --steps --until 100000s", 2);
    assert!(refusal.contains("outgrows the available memory") && !refusal.contains(" 0.000 s"), "{refusal}");
}

#[test]
#[cfg(target_os = "linux")]
fn under_a_memory_limit_a_history_of_lists_passes_or_is_refused() {
    let op = r#"function op(f, a, b) { print "{:process 0 :type :invoke :f :" f " :value " a "}\n{:process 0 :type :ok :f :" f " :value " b "}" }"#;
    let lists = r#"for (i = 0; i < n; i++) { k = int(i / 50); l[k] = l[k] " " i; a = "[[:append " k " " i "] [:r " k; op("txn", a " nil]]", a " [" l[k] "]]]") }"#;
    let polls = r#"for (k = 0; k < n; k++) { op("send", "[[:send " k " 1]]", "[[:send " k " [0 1]]]"); all = all " " k }
        all = "[" all "] :seek-to-beginning? true"; op("assign", all, all)
        for (k = 0; k < n; k++) op("poll", "[[:poll]]", "[[:poll {" k " [[0 1]]}]]")"#;
    for program in [lists, polls] {
        let check =
            format!("awk -v n=$n '{op} BEGIN {{ {program} }}' | (ulimit -d 16000; netsplit check - >/dev/null; printf $?)");
        let statuses = sh(&format!("for n in 2000 4000 6000 8000 11000 16000 30000; do {check}; done"), 0).0;
        assert!(statuses.starts_with('0') && statuses.ends_with('2') && statuses.len() == 7, "{statuses}");
    }
}
