//! A command's exit status is its verdict.

use crate::support::command::netsplit_command;
use netsplit_base::sample_or_all;
use netsplit_lab::verification::needs_engine;
use netsplit_scenario::library;
use std::fs;
use std::process::Stdio;
use tempfile::TempDir;

/// A majority has the write, but one of them loses its disk.
const LOST_WRITE: &str = "system = 'raft'\n[plan]\ncluster = { servers = 3, clients = 1 }\nend = '2 s'
operations = [{ at = '250 ms', client = 'c1', ask = 'put k 4', of = 'S2' }]
faults = [
    { at = '5 ms', do = { choose = 'timer election of S2' } },
    { at = '150 ms', do = { crash = 'S1' } },
    { at = '600 ms', do = { crash = 'S2' } },
    { at = '600 ms', do = { crash = 'S3' } },
    { at = '650 ms', do = { restart-empty = 'S3' } },
    { at = '650 ms', do = { restart = 'S1' } },
]\n";

/// Runs a command on files that are called `a` and `b`. Returns its exit status and all its output.
fn netsplit(line: &str, files: &[&[u8]]) -> (i32, String) {
    let folder = TempDir::new().expect("a folder");
    for (name, bytes) in ["a", "b"].into_iter().zip(files) {
        fs::write(folder.path().join(name), bytes).expect("a writable folder");
    }
    let output = netsplit_command().args(line.split(' ')).current_dir(folder.path()).output().expect("the binary");
    (output.status.code().expect("it exits"), String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8"))
}

#[track_caller]
fn check(line: &str, files: &[&str], status: i32, part: &str) {
    let (found, text) = netsplit(line, &Vec::from_iter(files.iter().map(|file| file.as_bytes())));
    assert!(found == status && text.contains(part), "{line}: status {found}: {text}");
}

#[test]
fn run_fails_for_a_violation_unless_the_file_expects_it() {
    let expecting = |property: &str| format!("{LOST_WRITE}[[expect]]\nthat = 'verdict {property} = violated'");
    for flags in ["", " --json", " --runs 2", " --runs 2 --json", " --to jsonl", " --set second.pre_vote=1 --only first"] {
        check(&format!("run a{flags}"), &[LOST_WRITE], 1, "`leader-completeness` is violated in the run with seed");
        check(&format!("run a{flags}"), &[&expecting("leader-completeness")], 0, "");
    }
    check("run a --until 500ms", &[LOST_WRITE], 0, "");
    check("run a", &[&expecting("election-safety")], 1, "nothing expects that");
    check("run a --set second.pre_vote=0", &[&expecting("leader-completeness")], 1, "in the second run");
    check("run a", &[&format!("{LOST_WRITE}mutants = ['local_leader_read']")], 1, "nothing expects that");
    for (file, status) in [(LOST_WRITE.to_owned(), 1), (expecting("leader-completeness"), 0)] {
        let (_, link) = netsplit("link a", &[file.as_bytes()]);
        check(&format!("run --link {}", link.lines().next().expect("a link")), &[], status, "violated");
    }
}

#[test]
fn a_closed_pipe_does_not_hide_a_verdict() {
    let folder = TempDir::new().expect("a folder");
    fs::write(folder.path().join("a"), LOST_WRITE).expect("a writable folder");
    for line in ["run a --json", "verify a"] {
        let (reader, writer) = std::io::pipe().expect("a pipe");
        drop(reader);
        let mut command = netsplit_command();
        let status = command.args(line.split(' ')).current_dir(folder.path()).stdout(writer).stderr(Stdio::null()).status();
        assert_eq!(status.expect("the binary").code(), Some(1), "{line}");
    }
}

#[test]
fn the_built_in_scenarios_expect_their_violations() {
    // Until it is solved, this challenge violates a property that its goal demands.
    const UNSOLVED: &str = "run bus/challenge-billing";
    assert_eq!(netsplit(UNSOLVED, &[]).0, 1);

    let mut failed = Vec::new();
    for written in library::all().iter().step_by(sample_or_all(90, 1)) {
        let scenario = library::compiled(&written.id).expect("built in").expect("it compiles");
        if needs_engine(&scenario.plan) {
            continue;
        }
        let mut variants = vec!["", " --steps"];
        variants.extend(scenario.lesson.twin.as_ref().map(|_| " --steps --twin"));
        variants.extend(scenario.lesson.fix.as_ref().map(|_| " --fix"));
        for flags in variants {
            let line = format!("run {}{flags}", written.id);
            if line != UNSOLVED && netsplit(&line, &[]).0 != 0 {
                failed.push(line);
            }
        }
    }
    assert!(failed.is_empty(), "{failed:#?}");
}

#[test]
fn verify_does_not_pass_if_it_has_selected_nothing() {
    check("verify --mutants a", &[LOST_WRITE], 2, "none of these scenarios has a broken rule");
}

#[test]
fn diff_compares_fields_but_no_times() {
    let event = |fields: &str| format!("{{\"host\":\"bank\",\"clock\":{{\"bank\":1}},\"event\":\"pays\"{fields}}}\n");
    for (a, b, status, part) in [
        (r#","sum":5"#, r#","sum":500"#, 1, "has sum = 5 in A, but sum = 500 in B."),
        ("", r#","sum":5"#, 1, "has no field sum in A, but sum = 5 in B."),
        (r#","at_us":1,"t":3"#, r#","at_us":1,"t":4"#, 1, "t = 3"),
        (r#","span":3"#, r#","span":4"#, 1, "span = 3"),
        (r#","x":1,"y":2"#, r#","y":2,"x":1"#, 0, "No difference"),
        (r#","at_us":1,"time_ms":7"#, r#","at_us":2,"time_ms":8"#, 1, "time_ms = 7"),
        (r#","at_us":1,"date":"2026-05-01T00:00:00Z""#, r#","at_us":1,"date":"2027-01-01T00:00:00Z""#, 1, "date = 2026"),
        (r#","at_us":1,"ts":1800000000"#, r#","at_us":1,"ts":1900000000"#, 1, "ts = 1800000000"),
        (r#","time_ms":1,"ts":1800000000"#, r#","time_ms":2,"ts":1900000000"#, 1, "ts = 1800000000"),
        (r#","ts":1800000000"#, r#","ts":"never""#, 1, "ts = never"),
        (r#","v":"10""#, r#","v":10"#, 1, r#"has v = "10" in A, but v = 10 in B."#),
        (r#","v":null"#, r#","v":"null""#, 1, r#"v = "null" in B."#),
        (r#","v":"""#, "", 1, r#"has v = "" in A, but no field v in B."#),
        (r#","x":1,"x_":1"#, r#","x":1,"x_":2"#, 1, "x_ = 1"),
        (r#","x":1"#, r#","x_":1"#, 1, "no field x in B"),
        (r#","host_":1,"host__":1"#, r#","host_":1,"host__":2"#, 1, "host__ = 1"),
        (r#","event":"start job","span":3"#, r#","event":"start job","span":4"#, 1, "span = 3"),
        (r#","at_us":1"#, r#","time_ms":8"#, 0, "No difference"),
        (r#","time_ms":7"#, r#","time_ms":8"#, 0, "No difference"),
        (r#","ts":"2026-05-01T10:00:00Z""#, r#","ts":"2026-05-02T11:00:00Z""#, 0, "No difference"),
    ] {
        check("diff a b", &[&event(a), &event(b)], status, part);
    }
    check("diff a b --ignore sum", &[&event(r#","sum":5"#), &event("")], 0, "No difference");
}

#[test]
fn diff_ignores_the_times_and_ids_of_every_format() {
    for file in [
        "(?<timestamp>\\d+) (?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n#000 bank {\"bank\":1}\npays\n",
        "(?<date>\\S+) (?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n10:00:0#,123 bank {\"bank\":1}\npays\n",
        "10:00:0# bank {\"bank\":1}\npays\n10:00:1# bank {\"bank\":2}\nwaits\n",
        r#"[{"traceId":"a#","id":"b#","name":"pay","timestamp":180000000000000#,"duration":#,"localEndpoint":{"serviceName":"bank"}}]"#,
    ] {
        let [a, b] = ["1", "2"].map(|digit| file.replace('#', digit));
        check("diff a b", &[&a, &b], 0, "No difference");
    }
}

#[test]
fn diff_is_undecided_if_it_could_not_read_everything() {
    let json = "{\"host\":\"bank\",\"event\":\"pays\"}\n";
    let shiviz = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\nbank {\"bank\":1}\npays\n";
    let timed = "10:00:00.100 [bank] pays\n10:00:00.200 [shop] ships\n";
    for (whole, rest) in [(json, "{\"host\":\"bank\",\"ev"), (shiviz, "bank {\"ba"), (timed, "panic: no money\n")] {
        let other = format!("{whole}{rest}");
        for files in [[whole, &other], [&other, whole]] {
            check("diff a b", &files, 3, "Undecided: ");
            check("diff a b --to jsonl", &files, 3, "\"Undecided: ");
        }
    }
    let with_remark = format!("{timed}done\n");
    check("diff a b", &[&with_remark, &with_remark], 0, "No difference");
}

#[test]
fn every_reader_refuses_bytes_that_are_no_text() {
    let echo = r#"{"process":0,"type":"invoke","f":"echo","value":1}"#;
    for (line, start) in [
        ("run a", "system = 'raft'"),
        ("verify a", "system = 'raft'"),
        ("link a", "system = 'raft'"),
        ("check a", "{:process 0, :type :invoke, :f :read}"),
        ("check a", echo),
        ("check --model raft a", "000100 LEAD S1 becomes leader T1"),
        ("convert --to jsonl a", r#"{"host":"a"}"#),
        ("diff a a", r#"{"host":"a"}"#),
        ("match a a", "{}"),
    ] {
        for (bytes, told) in
            [(&b"\n# \xfcber\n"[..], "a:2:3: The bytes here are not UTF-8"), (b"\n#\0 \0", "a:2:2: There is a zero")]
        {
            let (status, text) = netsplit(line, &[&[start.as_bytes(), bytes].concat()]);
            assert!(status == 2 && text.contains(told), "{line}: status {status}: {text}");
        }
    }
}
