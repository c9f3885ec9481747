//! `netsplit test` with real processes: working nodes, broken programs, and what the command leaves behind.
//!
//! These runs mostly wait, so each test starts all of its runs before it looks at one.

#![cfg(unix)]

use std::fs;
use std::io::{BufRead, BufReader};
use std::os::unix::fs::PermissionsExt;
use std::os::unix::process::ExitStatusExt;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};
use tempfile::TempDir;

const NETSPLIT: &str = env!("CARGO_BIN_EXE_netsplit");
const ECHO: &str = "-w echo --nodes n1 --time-limit 0.3 --rate 50";
const BROKEN: &str = "--bin python3 -- tests/protocols/own/broken.py";

/// Starts a test. Each `{}` among the flags stands for the next path.
fn start(flags: &str, paths: &[&Path]) -> Child {
    let mut paths = paths.iter();
    let flags = flags.split(' ').map(|word| if word == "{}" { paths.next().unwrap().as_os_str() } else { word.as_ref() });
    let mut command = Command::new(NETSPLIT);
    command.args(["test", "--seed", "1", "--init-timeout", "60"]).args(flags);
    command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap()
}

/// Checks the exit status and parts of the output, and returns all output.
#[track_caller]
fn ends(child: Child, status: i32, parts: &[&str]) -> String {
    let output = child.wait_with_output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert_eq!(output.status.code(), Some(status), "{text}");
    assert!(parts.iter().all(|part| text.contains(part)), "{parts:?} in {text}");
    text
}

#[test]
fn the_python_node_survives_a_partition_only_with_retries() {
    let out = TempDir::new().unwrap();
    let flags = "-w broadcast --bin examples/nodes/broadcast.py --node-count 2 --time-limit 2 --rate 50 --recovery-time 2";
    let right = start(&format!("{flags} --nemesis partition,pause --topology tree --latency 5 --latency-dist exponential"), &[]);
    let wrong = start(&format!("{flags} –-nemesis partition --save {{}} -- --no-retry"), &[out.path()]);
    let screen = ends(right, 0, &["✓ Passes", "Messages per operation", "Stable latency"]);
    assert!(screen.lines().count() <= 24 && screen.lines().all(|line| line.chars().count() <= 80), "{screen}");
    ends(wrong, 1, &["en dash", "✗ Violated", "final read", "partition cuts off n"]);
    let saved = |name| fs::read_to_string(out.path().join(name)).unwrap();
    assert!(saved("n1.log").contains("n1 accepts") && saved("violation.svg").contains("<svg"));
    assert!(saved("history.jsonl").contains("start-partition") && !saved("run.json").contains("broadcast.py"));
    let netsplit = |words: &[&str]| Command::new(NETSPLIT).args(words).current_dir(&out).output().unwrap();
    assert_eq!(netsplit(&["check", "--model", "broadcast", "history.jsonl"]).status.code(), Some(1));
    assert!(String::from_utf8(netsplit(&["run", "run.json", "--json"]).stdout).unwrap().contains(r#""status":"violated""#));
}

#[test]
fn a_node_survives_a_kill_only_with_its_folder() {
    // A request to a killed node blocks its client for 5 s. With this many, others are left.
    let flags =
        "-w unique-ids --bin python3 --node-count 1 --concurrency 200 --time-limit 4 --rate 40 --nemesis kill --log-stderr";
    let [right, wrong] = ["", " --no-disk"].map(|bug| start(&format!("{flags} -- tests/protocols/own/ids.py{bug}"), &[]));
    ends(right, 0, &["n0 logs: start 2"]);
    ends(wrong, 1, &["n0-1-"]);
}

#[test]
fn a_broken_program_gets_a_diagnosis() {
    let cases: [(&str, i32, &[&str]); 10] = [
        ("stuck", 2, &["n0 has not read its standard input", "deadlock"]),
        ("none", 0, &[]),
        ("refusal", 3, &[]),
        ("shape", 1, &["n0", "echoed"]),
        ("unlinked", 1, &["n0", "in_reply_to"]),
        ("debug", 2, &["n0 wrote a line that is not JSON", r"got \u001b[2Jxxx", "… (1008 bytes)", "to standard error"]),
        ("exit", 2, &["n0 exited with status 1", "out of cheese", r#""type":"echo""#]),
        ("destination", 2, &["n0", "unknown destination", r#""dest": "n7""#]),
        ("flood", 2, &["n0", "floods the network"]),
        ("endless", 2, &["n0 printed 16.0 MB without ending the line"]),
    ];
    // A diagnosis ends its run, so a slow machine may take its time.
    let test =
        |flaw, status| start(&format!("{ECHO} --time-limit {} {BROKEN} {flaw}", if status == 2 { 90.0 } else { 0.3 }), &[]);
    for (child, status, parts) in cases.map(|(flaw, status, parts)| (test(flaw, status), status, parts)) {
        assert!(ends(child, status, parts).len() < 2_000);
    }
}

#[test]
fn a_program_that_does_not_start_gets_a_diagnosis() {
    let folder = TempDir::new().unwrap();
    let cases = [
        ("#!/bin/sh\n", 0o644, "chmod +x"),
        ("#!/bin/sh\r\n", 0o755, "CRLF"),
        ("\u{feff}#!/bin/sh\n", 0o755, "byte order mark"),
        ("#!/no/such/ruby\n", 0o755, "the interpreter in `#!/no/such/ruby`"),
        ("#!/bin/sh\nsleep 120", 0o755, "n0 did not reply to init, and never read"),
        ("#!/bin/sh\nread line; sleep 120", 0o755, "flush standard output"),
        ("#!/bin/sh\nread line; printf {}; sleep 120", 0o755, "end each message with a line feed"),
    ];
    let file = |n: usize| folder.path().join(n.to_string());
    for (n, (text, mode, _)) in cases.iter().enumerate() {
        fs::write(file(n), text).and_then(|()| fs::set_permissions(file(n), PermissionsExt::from_mode(*mode))).unwrap();
    }
    let missing = ends(start("--json --bin {}", &[&file(99)]), 2, &["no such file"]);
    assert_eq!(netsplit_json::parse(missing.lines().next().unwrap()).unwrap()["type"], "diagnosis");
    let children: Vec<Child> = (0..cases.len()).map(|n| start("--node-count 1 --init-timeout 2 --bin {}", &[&file(n)])).collect();
    for (child, (.., part)) in children.into_iter().zip(cases) {
        ends(child, 2, &[part]);
    }
}

#[test]
fn a_flag_that_cannot_work_is_refused_by_name() {
    for flag in ["--nodes 3", "--no-ssh", "--rate NaN", "--concurrency 999n", "--nemesis clock", "--time-limit 0", "—rate 5"] {
        ends(start(&format!("--bin true {flag}"), &[]), 2, &[flag.split(' ').next().unwrap()]);
    }
}

#[test]
fn saving_replaces_only_the_files_of_an_earlier_test() {
    let out = TempDir::new().unwrap();
    let (file, test) =
        (|name| out.path().join(name), |flaw| start(&format!("{ECHO} --save {{}} {BROKEN} {flaw}"), &[out.path()]));
    fs::write(file("run.json"), "mine").unwrap();
    ends(test("none"), 2, &["would overwrite", "run.json"]);
    fs::rename(file("run.json"), file("notes.json")).unwrap();
    let mut unheard = test("shape");
    unheard.stdout = None;
    ends(unheard, 1, &[]);
    assert!(file("violation.svg").exists());
    ends(test("chatty"), 0, &[]);
    assert!(!file("violation.svg").exists() && fs::read(file("notes.json")).unwrap() == b"mine");
    let log = fs::read_to_string(file("n0.log")).unwrap();
    assert!(log.starts_with("starting") && log.ends_with("the end\n") && log.len() < 33 << 20);
    fs::write(file("history.jsonl"), "edited").unwrap();
    ends(test("none"), 2, &["would overwrite", "history.jsonl"]);
    assert_eq!(fs::read(file("history.jsonl")).unwrap(), b"edited");
}

#[test]
#[cfg(target_os = "linux")]
fn no_process_outlives_the_command() {
    use rustix::process::{Pid, Signal, kill_process};
    let state = |pid: &str| fs::read_to_string(format!("/proc/{pid}/stat")).ok()?.rsplit(") ").next()?.chars().next();
    let wait_until = |is_met: &dyn Fn() -> bool| {
        let deadline = Instant::now() + Duration::from_secs(60);
        while !is_met() {
            assert!(Instant::now() < deadline);
            std::thread::sleep(Duration::from_millis(5));
        }
    };
    let flags = format!("{ECHO} --time-limit 90 --nemesis pause --nemesis-interval 0.3 --log-stderr {BROKEN} parent");
    let cases = [(Signal::INT, "detached"), (Signal::TERM, "detached"), (Signal::HUP, "detached"), (Signal::KILL, "attached")];
    for (signal, mut child) in cases.map(|(signal, kind)| (signal, start(&format!("{flags} {kind}"), &[]))) {
        let mut lines = BufReader::new(child.stderr.take().unwrap()).lines().map(Result::unwrap);
        let line = lines.find(|line| line.starts_with("n0 logs: owns")).unwrap();
        let words: Vec<&str> = line.splitn(6, ' ').collect();
        let (pids, folder) = (&words[3..5], Path::new(words[5]).parent().unwrap());
        wait_until(&|| pids.iter().all(|pid| state(pid) == Some('T')));
        kill_process(Pid::from_child(&child), signal).unwrap();
        assert_eq!(child.wait().unwrap().signal(), Some(signal.as_raw()));
        wait_until(&|| pids.iter().all(|pid| matches!(state(pid), None | Some('Z'))));
        assert_eq!(fs::remove_dir_all(folder).is_ok(), signal == Signal::KILL, "only SIGKILL leaves the folders");
    }
}
