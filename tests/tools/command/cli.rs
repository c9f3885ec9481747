//! The native command line, as a shell sees it.

use crate::support::cases::scenario_sample;
use crate::support::command::netsplit_command;
use crate::support::lab::{lab_of, seek};
use netsplit_json::Value;
use netsplit_scenario::{compile, library};
use netsplit_share::link_text;
use netsplit_toolkit::info;
use std::process::Output;

fn netsplit(arguments: &[&str]) -> Output {
    netsplit_command().args(arguments).output().expect("the binary runs")
}

#[track_caller]
fn lines(arguments: &[&str]) -> Vec<Value> {
    let output = netsplit(arguments);
    assert!(output.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
    let text = String::from_utf8(output.stdout).expect("UTF-8");
    text.lines().map(|line| serde_json::from_str(line).unwrap_or_else(|error| panic!("{error}: {line}"))).collect()
}

#[track_caller]
fn unusable(arguments: &[&str], says: &str, hint: &str) {
    let output = netsplit(arguments);
    let told = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(2), "{arguments:?}: {told}");
    assert!(output.stdout.is_empty(), "results and mistakes do not mix");
    assert!(told.contains(says) && told.contains(hint), "{arguments:?}: {told}");
}

#[test]
fn a_run_is_described_event_by_event_and_ends_with_its_fingerprint() {
    let told = lines(&["run", "raft/leader-crash", "--until", "1s", "--json"]);
    let (summary, rest) = told.split_last().expect("a summary");
    let events: Vec<&Value> = rest.iter().filter(|line| line.get("at_us").is_some()).collect();
    assert_eq!(summary["events"], events.len());
    assert_eq!(summary["fingerprint"].as_str().map(str::len), Some(32));
    for (n, event) in events.iter().enumerate() {
        assert_eq!(event["n"], n);
        for field in ["id", "node", "kind", "key", "level", "text", "rule", "notes"] {
            assert!(event.get(field).is_some(), "{field} of {event}");
        }
    }
    let verdicts = rest.len() - events.len();
    assert!(rest[events.len()..].iter().all(|verdict| verdict["status"] != "violated"), "{verdicts} verdicts");
}

#[test]
fn a_second_run_is_reported_beside_the_first() {
    let run = [
        "run",
        "raft/leader-crash",
        "--until",
        "1s",
        "--set",
        "second.client_deadline_us=900",
        "--set",
        "second.client_retry_us=900",
    ];
    let both = lines(&[&run[..], &["--json"]].concat());
    for which in ["first", "second"] {
        let alone = lines(&[&run[..], &["--json", "--only", which]].concat()).pop().unwrap();
        let results = both.iter().rfind(|line| line["run"] == which).unwrap();
        assert_eq!(results["fingerprint"], alone["fingerprint"]);
    }
    let text = String::from_utf8(netsplit(&run).stdout).unwrap();
    assert!(text.contains("Served") && text.contains(both.last().unwrap()["difference"]["text"].as_str().unwrap()), "{text}");
    unusable(&["run", "raft/leader-crash", "--only", "second"], "no second run", "remove --only");
}

#[test]
fn a_second_run_may_be_of_another_system() {
    let run = ["run", "raft/leader-crash", "--until", "1s", "--set", "second.mode=multi", "--set", "second.system=paxos"];
    let both = lines(&[&run[..], &["--json"]].concat());
    for (which, system) in [("first", "raft"), ("second", "paxos")] {
        let alone = lines(&[&run[..], &["--json", "--only", which]].concat()).pop().unwrap();
        let results = both.iter().rfind(|line| line["run"] == which).unwrap();
        assert_eq!((&results["fingerprint"], results["system"].as_str()), (&alone["fingerprint"], Some(system)));
    }
    let text = String::from_utf8(netsplit(&run).stdout).unwrap();
    assert!(text.contains("Multi-Paxos: ") && text.contains("Server messages per decision"), "{text}");
    unusable(&["run", "raft/leader-crash", "--set", "second.system=paxos"], "paxos cannot take the requests", "propose");
}

#[test]
fn the_same_run_has_the_same_fingerprint_and_another_seed_another() {
    let fingerprint =
        |seed: &str| lines(&["run", "raft/first-election", "--seed", seed, "--json"]).pop().unwrap()["fingerprint"].clone();
    assert_eq!(fingerprint("5"), fingerprint("5"));
    assert_ne!(fingerprint("5"), fingerprint("6"));
}

#[test]
fn a_run_reports_promised_and_measured_consistency() {
    let mut told = lines(&["run", "raft/local-leader-read", "--json"]);
    let models = told.pop().expect("a summary")["consistency"].take();
    assert_eq!([&models[0]["status"], &models[1]["model"], &models[1]["status"]], ["violated", "sequential", "passes"]);
    let violated: Vec<_> = told.iter().filter(|line| line["status"] == "violated").map(|line| &line["property"]).collect();
    assert_eq!(violated, ["linearizable"]);
    let text = String::from_utf8(netsplit(&["run", "lock/half-quorum"]).stdout).expect("UTF-8");
    assert!(text.contains("measured  not linearizable; ") && !text.contains("Linearizability is violated"), "{text}");
}

#[test]
fn a_run_is_described_in_german_too() {
    let output = netsplit(&["run", "raft/first-election", "--lang", "de"]);
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(text.contains(" wird Leader von Term 1"), "{text}");
    let output = netsplit(&["run", "raft/first-election", "--lang", "xx"]);
    assert_eq!(output.status.code(), Some(2));
}

#[test]
fn a_run_is_described_in_sentences() {
    let output = netsplit(&["run", "raft/first-election"]);
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(text.contains(" becomes leader of term 1"), "{text}");
    assert!(text.lines().last().unwrap().starts_with("fingerprint "), "{text}");
}

/// A cell of the table of jitter: ten clients, full jitter, 473 ms and 39 calls (tests/protocols/systems/rpc/jitter.rs has all of them).
#[test]
fn many_runs_are_summarized_by_their_means() {
    let contended = ["run", "rpc/contended-row", "--twin", "--clients", "10", "--set", "backoff=3", "--runs", "50"];
    let output = netsplit(&contended);
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success() && text.starts_with("50 runs, seeds 1 to 50"), "{text}");
    let figure = |of: &str| -> (f64, f64) {
        let line = text.lines().find(|line| line.ends_with(of)).unwrap_or_else(|| panic!("no {of}: {text}"));
        let mut numbers = line.split_whitespace().filter_map(|word| word.parse().ok());
        (numbers.next().expect("a mean"), numbers.next().expect("an error"))
    };
    assert_eq!(figure("operations ok"), (10.0, 0.0));
    for (of, should) in [("ms until the last operation returned", 473.0), ("updates tried", 39.0)] {
        let (mean, error) = figure(of);
        // The table is of fifty runs too.
        let within = 3.0 * error * 2f64.sqrt() + 0.5;
        assert!((mean - should).abs() <= within, "{of}: {mean}, not {should} within {within}");
    }
    let broken = netsplit(&["run", "rpc/contended-row", "--clients", "2", "--json"]);
    let right = netsplit(&["run", "rpc/contended-row", "--clients", "2", "--twin", "--json"]);
    assert_ne!(broken.stdout, right.stdout);
}

#[test]
fn a_file_runs_like_a_built_in_scenario() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/src/systems/raft/scenarios/first-election.toml");
    assert_eq!(lines(&["run", file, "--json"]), lines(&["run", "raft/first-election", "--json"]));
}

#[test]
fn scenarios_and_mutants_are_listed() {
    let scenarios = lines(&["scenarios", "--json"]);
    assert!(scenarios.len() >= 8);
    for scenario in &scenarios {
        assert!(["id", "system", "title", "looks_for"].iter().all(|field| scenario[field].is_string()), "{scenario}");
    }
    let mutants = lines(&["mutants", "--system", "raft", "--json"]);
    assert!(mutants.iter().filter(|mutant| mutant["scenario"].is_string()).count() >= 16);
    for mutant in &mutants {
        assert!(["id", "rule", "property"].iter().all(|field| mutant[field].is_string()), "{mutant}");
    }
}

#[test]
fn a_moment_is_drawn() {
    for view in ["cluster", "log"] {
        let output = netsplit(&["svg", "raft/leader-crash", "--at", "1.2s", "--view", view, "--theme", "dark"]);
        let text = String::from_utf8_lossy(&output.stdout);
        assert!(output.status.success() && text.starts_with("<svg") && text.trim_end().ends_with("</svg>"));
    }
}

#[test]
fn verify_says_what_passed() {
    let rows = lines(&["verify", "raft/no-persist-vote", "raft/false-suspicion", "--json"]);
    let twins: Vec<bool> = rows.iter().map(|row| row["twin"] == true).collect();
    assert_eq!(twins, [false, true, false]);
    assert!(rows.iter().all(|row| row["passed"] == true), "{rows:#?}");
}

#[test]
fn a_scenario_that_does_not_keep_its_promise_fails_with_status_1() {
    let text =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/src/systems/raft/scenarios/first-election.toml")).unwrap();
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("broken-promise.toml");
    std::fs::write(&file, text.replace("term = 1, committed = 2", "term = 1, committed = 99")).unwrap();
    let output = netsplit(&["verify", file.to_str().unwrap()]);
    assert_eq!(output.status.code(), Some(1));
    let told = String::from_utf8_lossy(&output.stdout);
    assert!(told.contains("FAILED raft/first-election") && told.contains("not true:"), "{told}");
}

#[test]
fn a_setting_takes_the_name_of_a_choice() {
    let run = |first, second| lines(&["run", "store/one-partition", "--json", "--set", first, "--set", second]);
    assert_eq!(run("mode=ap", "second.conflicts=crdt"), run("mode=1", "second.conflicts=3"));
}

#[test]
fn a_lesson_takes_settings_that_its_switches_lack_or_that_its_fix_has() {
    let run = |ttl| {
        lines(&["run", "router/region-down", "--json", "--until", "1s", "--set", "check_interval_us=10000000", "--set", ttl])
    };
    assert_ne!(run("ttl_us=5000000").last(), run("ttl_us=10000000").last());
}

#[test]
fn unusable_input_is_reported_with_a_hint_and_status_2() {
    unusable(&["run", "raft/leader-crsh"], "unknown scenario", "did you mean `raft/leader-crash`?");
    unusable(&["run", "nowhere.toml"], "nowhere.toml", "readable");
    unusable(&["run", "raft/leader-crash", "--until", "soon"], "soon", "unit of time");
    unusable(&["run", "rpc/contended-row", "--set", "back-off=3"], "no setting `back-off`", "did you mean `backoff`?");
    unusable(&["run", "rpc/contended-row", "--set", "backoff=9"], "backoff cannot be 9", "0 to 4");
    unusable(&["run", "rpc/contended-row", "--set", "backoff"], "not a setting", "NAME=VALUE");
    unusable(&["run", "store/latency", "--set", "second.conflicts=crdd"], "cannot be `crdd`", "`crdt`");
    unusable(&["run", "rpc/contended-row", "--clients", "1000"], "too many in total", "at most 1000");
    unusable(&["run", "rpc/contended-row", "--clients", "0"], "no client to send", "plan.cluster.clients");
    unusable(&["run", "rpc/contended-row", "--runs", "0"], "0 is not in", "--help");
    unusable(&["run", "rpc/contended-row", "--runs", "2", "--to", "jsonl"], "cannot be used with", "--help");
    unusable(&["run", "rpc/first-call", "--twin"], "has no twin", "remove --twin");
    unusable(&["svg", "raft/leader-crash", "--view", "map"], "unknown view", "cluster");
    unusable(&["mutants", "--system", "rafd"], "unknown system", "did you mean `raft`?");
    unusable(&["verify", "nothing"], "unknown scenario", "netsplit scenarios");
    unusable(&["dance"], "dance", "--help");
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("unknown-key.toml");
    std::fs::write(&file, "id = \"raft/x\"\ntitel = \"X\"\n").unwrap();
    unusable(&["run", file.to_str().unwrap()], "unknown-key.toml:2:1: unknown field `titel`", "did you mean `title`?");
}

/// A link to this moment of the default scenario.
fn link_at(at_us: u64) -> String {
    let scenario = library::find("raft/leader-crash").expect("a built-in scenario");
    let plan = compile(scenario, info(&scenario.system).expect("its system")).expect("it compiles").plan;
    let mut lab = lab_of(plan);
    seek(&mut lab, at_us);
    link_text::write(&lab.run_mut().link(Some(&scenario.id))).expect("short enough")
}

#[test]
fn a_changed_partition_is_one_line_unless_all_sentences_are_asked_for() {
    let mut lab = lab_of(crate::support::scenarios::built_in("raft/play").plan);
    for (at_us, node) in [(1_000_000, 0), (1_100_000, 1), (1_200_000, 0)] {
        seek(&mut lab, at_us);
        let row = lab.run().board().fault_board(None).unwrap().rows.into_iter().find(|row| row.name == "Cut off").unwrap();
        lab.act_all(row.switches[node].press.actions.clone()).unwrap();
    }
    let link = link_text::write(&lab.run_mut().link(None)).expect("short enough");
    let told = String::from_utf8(netsplit(&["run", "--link", &link]).stdout).unwrap();
    assert!(told.contains("S1 rejoins the majority. S2 is still cut off.") && !told.contains("You heal"), "{told}");
    assert!(String::from_utf8(netsplit(&["run", "--all", "--link", &link]).stdout).unwrap().contains("You heal"));
}

#[test]
fn a_link_is_run_up_to_its_moment_and_compared() {
    let golden = include_str!("../links/v1.txt");
    let text = |name: &str| {
        let line = golden.lines().find(|line| line.starts_with(name)).expect("a golden link");
        line.split_once(' ').expect("name and link").1.to_owned()
    };
    let link = link_at(1_204_000);
    let told = lines(&["run", "--json", "--link", &link]);
    let summary = told.last().expect("a summary");
    let by_words = lines(&["run", "raft/leader-crash", "--until", "1.204s", "--json"]);
    assert_eq!(summary, by_words.last().expect("a summary"));
    // An old link gives the run that was sent, though its scenario has changed since.
    let old = netsplit(&["run", "--link", &text("plain")]);
    assert!(old.status.success(), "{}", String::from_utf8_lossy(&old.stderr));
    let mut other = link_text::read(&link).expect("it opens");
    other.plan.seed += 1;
    let other = netsplit(&["run", "--link", &link_text::write(&other).expect("short enough")]);
    assert_eq!(other.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&other.stderr).contains("differs from the shared run"));
    assert!(netsplit(&["svg", "--link", &text("strange")]).status.success());
    unusable(&["run", "--link", &link[..60]], "This link ends after 60 of", "Ask for the link again");
    unusable(&["run", "--link", "raft/leader-crash"], "not a link to a run", "starts with #v1.");
}

#[test]
fn a_link_in_the_place_of_a_scenario_suggests_the_flag() {
    let link = link_at(1_204_000);
    for text in [link.clone(), link[1..].to_owned(), format!("https://example.org/lab/?lang=de{link}")] {
        for command in ["run", "svg"] {
            unusable(&[command, &text], "this is a link, not a scenario", &format!("netsplit {command} --link"));
        }
    }
    let run = |name| lines(&["run", name, "--until", "100ms", "--json"]);
    assert_eq!(run("https://example.org/lab/#raft/leader-crash"), run("raft/leader-crash"));
}

#[test]
fn a_run_becomes_a_trace_and_a_trace_is_converted() {
    let go = netsplit(&["run", "raft/leader-crash", "--until", "300ms", "--to", "shiviz"]);
    assert!(go.status.success());
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("own-run.log");
    std::fs::write(&file, &go.stdout).unwrap();
    let file = file.to_str().unwrap();
    let events = lines(&["convert", "--from", "shiviz", "--to", "jsonl", file]);
    assert_eq!(events, lines(&["run", "raft/leader-crash", "--until", "300ms", "--to", "jsonl"]));
    assert!(events.iter().all(|event| event["clock"].is_object() && event["at_us"].as_u64().is_some()), "{:?}", events.first());
    assert_eq!(lines(&["convert", "--to", "jsonl", file]), events, "what it is written in is told by its first line");
    let again = netsplit(&["convert", "--from", "shiviz", "--to", "shiviz", file]);
    assert_eq!(again.stdout, go.stdout, "the layout is the same");
    let picture = netsplit(&["convert", "--from", "shiviz", "--to", "svg", file]);
    let svg = String::from_utf8(picture.stdout).expect("text");
    assert!(picture.status.success() && svg.starts_with("<svg") && svg.contains("Imported"), "a picture that says what it is");
    assert!(["S1", "S5", "client-1"].iter().all(|host| svg.contains(&format!(">{host}<"))), "a lane for each host");
    let texts = events.iter().filter_map(|event| event["event"].as_str());
    assert!(
        texts.take(10).all(|text| svg.contains(&text.replace('\'', "&#39;")) || svg.contains(text)),
        "events have their sentences"
    );
}

#[test]
fn the_picture_of_a_timed_trace_can_have_a_time_axis() {
    let draw = |more: &[&str]| netsplit(&[&["convert", "--to", "svg", "examples/traces/raft-homework.log"], more].concat());
    let has_unit = |output: Output| String::from_utf8_lossy(&output.stdout).contains("s</text>");
    assert_eq!([draw(&["--by-time"]), draw(&[])].map(has_unit), [true, false]);
    assert!(draw(&[]).stderr.ends_with(b"1 execution, 20 events, 3 hosts\n"));
}

#[test]
fn a_raft_log_passes_only_if_its_leaders_were_read() {
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("wording.log");
    let command = ["check", "--model", "raft", file.to_str().unwrap()];
    let check = |log: &str, more: &[&str]| {
        std::fs::write(&file, log).unwrap();
        let output = netsplit(&[&command, more].concat());
        (output.status.code().unwrap(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
    };
    let two = "003150 LEAD S0 rules term 1\n003162 LEAD S2 rules term 1\n003400 CMIT S0 commitIndex=1\n";
    let (status, told) = check(two, &[]);
    assert!(status == 3 && told.contains("line 1: S0 rules term 1") && told.contains("--leader"), "{told}");
    assert!(check(two, &["--json"]).1.contains(r#""overall":"unknown""#));
    assert_eq!(check(&two.replace("rules", "is elected for"), &[]).0, 1);
    let (status, told) = check(two, &["--leader", "reigns", "--leader", "rules"]);
    assert!(status == 1 && told.contains("“reigns” matches no line") && !told.contains("“rules”"), "{told}");
    let parser = r"(?<timestamp>\d+)~(?<host>\w+)~(?<event>.*)";
    assert_eq!(check("1~ash~rules term 1\n2~elm~rules term 1\n", &["--parser", parser, "--leader", "rules"]).0, 1);
    let tested = "=== RUN TestA\n003150 LEAD S0 becomes leader T1\n--- PASS: TestA\n";
    let idle = "004000 TERM S1 becomes candidate T2\n";
    assert_eq!([format!("{tested}{idle}"), format!("{tested}=== RUN TestB\n{idle}")].map(|log| check(&log, &[]).0), [0, 3]);
    unusable(&[&command[..], &["--vote", "(x"]].concat(), "--vote", "not closed");
    unusable(&["check", "--leader", "rules", command[3]], "--leader", "add --model raft");
}

#[test]
fn a_thumbnail_shows_the_end_of_a_lesson_and_a_teaser_only_its_question() {
    let temporary = tempfile::tempdir().unwrap();
    let folder = temporary.path();
    let challenge = library::all().iter().find(|scenario| scenario.challenge.is_some() && scenario.system == "raft").unwrap();
    assert!(
        netsplit(&["pictures", folder.to_str().unwrap(), "rpc/reply-lost", "rpc/silence-is-failure", &challenge.id])
            .status
            .success()
    );
    let read =
        |id: &str, ending: &str| std::fs::read_to_string(folder.join(format!("{}.{ending}.svg", id.replace('/', "-")))).unwrap();
    let lesson = read("rpc/reply-lost", "light");
    assert!(lesson.contains(r#"width="288" height="180""#) && lesson.contains(">10</text>") && !lesson.contains("Broken rule"));
    let description = |ending| read(&challenge.id, ending).lines().nth(1).unwrap().to_owned();
    assert_eq!(description("light"), description("opening.light"));
    for id in ["rpc/reply-lost", "rpc/silence-is-failure"] {
        let teaser = read(id, "teaser.light");
        assert!(!teaser.contains(">10</text>") && teaser.contains(&library::find(id).unwrap().question), "{id}: {teaser}");
    }
    unusable(&["pictures", folder.to_str().unwrap(), "rpc/reply-lots"], "unknown scenario", "rpc/reply-lost");
}

#[test]
fn a_log_of_several_executions_loses_none_of_them() {
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("nameless.log");
    let log = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n^---$\na {\"a\":1}\nx\n---\na {\"a\":1}\ny\n";
    std::fs::write(&file, log).unwrap();
    for form in ["jsonl", "shiviz"] {
        let written = netsplit(&["convert", "--to", form, file.to_str().unwrap()]);
        let again = file.with_extension(form);
        std::fs::write(&again, &written.stdout).unwrap();
        let read = netsplit(&["convert", "--to", "jsonl", again.to_str().unwrap()]);
        let told = String::from_utf8_lossy(&read.stderr);
        assert!(read.status.success() && told.contains("2 executions, 2 events"), "{told}");
    }
}

#[test]
fn a_trace_that_contradicts_itself_is_written_and_fails_with_status_1() {
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("contradiction.log");
    let go = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\na {\"a\":1}\nx\na {\"a\":3}\ny\n";
    std::fs::write(&file, go).unwrap();
    let output = netsplit(&["convert", "--from", "shiviz", "--to", "jsonl", file.to_str().unwrap()]);
    let told = String::from_utf8_lossy(&output.stderr);
    assert_eq!((output.status.code(), output.stdout.iter().filter(|byte| **byte == b'\n').count()), (Some(1), 2));
    assert!(told.contains("contradiction.log:5:4: The counter of a jumps from 1 to 3") && told.contains("partial"), "{told}");
    let output = netsplit(&["convert", "--lang", "de", "--from", "shiviz", "--to", "jsonl", file.to_str().unwrap()]);
    assert!(String::from_utf8_lossy(&output.stderr).contains("Der Zähler von a geht von 1 auf 3"));
}

#[test]
fn several_logs_are_converted_as_one_execution() {
    let [a, b] = [("a", r#"{"a":1}"#), ("b", r#"{"a":1, "b":1}"#)].map(|(host, clock)| {
        let path = format!("{}/{host}-Log.txt", env!("CARGO_TARGET_TMPDIR"));
        std::fs::write(&path, format!("{host} {clock}\nstarts\n")).unwrap();
        path
    });
    let output = netsplit(&["convert", "--to", "jsonl", &a, &b]);
    let told = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && told.contains("2 events, 2 hosts") && told.contains("a-Log.txt: notice"), "{told}");
}

#[test]
fn a_trace_that_cannot_be_read_is_reported_with_its_position() {
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("no-trace.log");
    std::fs::write(&file, "(?<host>a)(?=b)\n\nx\n").unwrap();
    let file = file.to_str().unwrap();
    unusable(&["convert", "--from", "shiviz", "--to", "jsonl", file], "no-trace.log:1:11: Look-around is not supported", "hint:");
    unusable(
        &["convert", "--from", "shiviz", "--to", "jsonl", "--parser", "(", file],
        "--parser:1: This group is not closed",
        "hint:",
    );
    unusable(
        &["convert", "--from", "jsonl", "--to", "shiviz", file],
        "no-trace.log:1:1: The file contains no events",
        "JSON object",
    );
    unusable(&["convert", "--from", "jsonl", "--to", "shiviz", "nowhere.log"], "nowhere.log", "readable");
}

#[test]
fn two_executions_are_compared_and_the_first_difference_is_named() {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR"));
    let log = |name: &str, server: &str| {
        let text = concat!(
            "=== NAME ===\nclient {\"client\":1}\nasks\nserver {\"server\":1, \"client\":1}\nSERVER\n",
            "client {\"client\":2, \"server\":1}\nis glad\n"
        );
        text.replace("NAME", name).replace("SERVER", server)
    };
    let write = |file: &str, log: &str| {
        let text = format!("(?<host>\\S*) (?<clock>{{.*}})\\n(?<event>.*)\n^=== (?<trace>.*) ===$\n{log}");
        let path = folder.join(file);
        std::fs::write(&path, text).unwrap();
        path.to_str().unwrap().to_owned()
    };
    let both = write("two.log", &(log("one", "answers") + &log("two", "says no")));
    let told = netsplit(&["diff", "--from", "shiviz", "-a", "one", "-b", "two", &both]);
    let text = String::from_utf8(told.stdout).unwrap();
    assert_eq!(told.status.code(), Some(1));
    assert!(text.contains("First difference, 1 of 1: at server, A has \u{201c}answers\u{201d} (event 1), and B has"), "{text}");
    assert!(text.contains("  - server 1 answers\n  + server 1 says no\n"), "{text}");
    let other = write("other.log", &log("one", "answers"));
    let same = netsplit(&["diff", "--lang", "de", "--from", "shiviz", "-a", "one", &both, &other]);
    let text = String::from_utf8(same.stdout).unwrap();
    assert!(same.status.success() && text.contains("Kein Unterschied"), "{text}");
    let rows = netsplit(&["diff", "--from", "shiviz", "--to", "jsonl", "-a", "one", "-b", "two", &both]);
    let rows: Vec<netsplit_json::Value> =
        String::from_utf8(rows.stdout).unwrap().lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!((rows.len(), &rows[0]["same"], &rows[0]["only"]), (2, &netsplit_json::json!(2), &netsplit_json::json!([1, 1])));
    let drawn = netsplit(&["diff", "--from", "shiviz", "--to", "svg", "-a", "one", "-b", "two", &both]);
    assert!(String::from_utf8(drawn.stdout).unwrap().contains(">First difference<"));
    unusable(&["diff", "--from", "shiviz", "-b", "three", &both], "unknown execution `three`", "choose from: one, two");
}

#[test]
fn the_stage_tells_stale_refused_and_unknown_results_apart() {
    for (scenario, result) in [
        ("store/no-read-quorum", "get x: returned 1, stale"),
        ("store/lost-increment", "get x: returned 1<"),
        ("store/percent-quorum", "put x 1: refused"),
        ("store/waits-for-all", "put x 1: outcome unknown"),
    ] {
        let picture = String::from_utf8(netsplit(&["svg", scenario, "--view", "cluster", "--at", "2s"]).stdout).expect("UTF-8");
        assert!(picture.contains(result) && picture.contains(">R1<"), "{scenario}");
    }
}

fn told(arguments: &str) -> String {
    let output = netsplit(&Vec::from_iter(arguments.split(' ')));
    assert!(output.status.success(), "{arguments}: {output:?}");
    String::from_utf8([output.stderr, output.stdout].concat()).expect("UTF-8")
}

#[test]
fn every_lesson_is_described_in_100_lines_from_its_question_to_its_takeaway() {
    let lessons = Vec::from_iter(library::all().iter().filter(|it| !it.takeaway.is_empty() && it.system != "own"));
    assert!(lessons.len() > 55);
    for lesson in scenario_sample(12, lessons) {
        let text = told(&format!("run {} --steps", lesson.id));
        assert!(text.lines().count() <= 100 && text.contains(&format!("question  {}\n", lesson.question)), "{text}");
        assert_eq!(text.lines().nth_back(2), Some(&*format!(" takeaway  {}", lesson.takeaway)), "{text}");
    }
}

#[test]
fn a_run_tells_results_clocks_and_its_outcome() {
    for (arguments, says) in [
        ("store/one-partition --steps", "AP: Client 2, get x: returned 1, stale"),
        ("clock/vectors-tell --steps", "[Lamport clock: 5; vector: (1, 2, 2)]"),
        ("clock/vectors-tell", "[Lamport clock: 1; vector: (1, 0, 0)]"),
        ("router/blind-check", "outcome  0 of the users' 144,000 requests failed."),
        ("router/blind-check", "This refers to the whole lesson"),
        ("lock/pause-unfenced --fix", "Requests: 2 succeeded, 1 failed. 1 of 12 checks failed."),
        ("lock/pause-unfenced --fix", "One check still fails"),
        ("lock/pause-unfenced --steps --twin", "rejected"),
    ] {
        let text = told(&format!("run {arguments}"));
        assert!(text.contains(says) && !text.contains("overwrote it"), "{arguments}: {text}");
    }
}

#[test]
fn folded_sentences_are_counted_and_a_flag_prints_them() {
    let [folded, all] = ["", " --all"].map(|flag| told(&format!("run rpc/no-jitter --steps{flag}")));
    let hidden: usize = folded.split("(And ").skip(1).map(|rest| rest.split(' ').next().unwrap().parse::<usize>().unwrap()).sum();
    assert!(hidden > 0 && folded.starts_with("netsplit: notice"), "{folded}");
    assert_eq!(folded.lines().count() - 1 + hidden, all.lines().count());
}
