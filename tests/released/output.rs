//! The command line keeps its flags, and its JSON keeps its keys.

use crate::runs::corrected;
use crate::{RELEASES, lists, read, rows};
use netsplit_json::Value;
use netsplit_toolkit::systems;
use regex_lite::Regex;
use std::collections::BTreeSet;
use std::process::Command;

/// What a command prints. It must end with this exit status.
fn printed(arguments: &str, status: i32) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    let output = command.current_dir(env!("CARGO_MANIFEST_DIR")).args(arguments.split(' ')).output().expect("the binary runs");
    assert_eq!(output.status.code(), Some(status), "{arguments}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("UTF-8")
}

fn objects(lines: &str) -> Vec<Value> {
    lines.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect()
}

/// `--help` at the end: what stands before it is read, and nothing is done.
#[test]
fn every_flag_takes_the_values_that_it_took() {
    include_str!("96ed6b2/command-line.txt").lines().for_each(|line| drop(printed(&format!("{line} --help"), 0)));
}

#[test]
fn every_help_page_still_lists_its_commands_flags_values_and_defaults() {
    let listed =
        Regex::new(r"(?m)^ +(?:(-\w), )?(--[\w-]+)|^  (\w+)  |^ +- (\w+):|(\[(?:default|possible values): [^\]]+)").unwrap();
    let items = |help: &str| -> BTreeSet<String> {
        let groups =
            |found: regex_lite::Captures<'_>| found.iter().skip(1).flatten().map(|it| it.as_str().to_owned()).collect::<Vec<_>>();
        listed.captures_iter(help).flat_map(groups).collect()
    };
    let help = RELEASES.map(|release| read(release, "help.txt")).concat() + &read("541399db", "help.txt");
    let pages: Vec<&str> = help.split("$ netsplit ").skip(1).collect();
    assert_eq!(pages.len(), 13 + 15 + 3 + 2 + 9 + 2 + 9);
    for page in pages {
        let (command, released) = page.split_once('\n').expect("a command and its help");
        let (released, now) = (items(released), items(&printed(command, 0)));
        assert!(released.contains("--help"), "{command}: {released:?}");
        let missing: Vec<_> = released.difference(&now).collect();
        assert!(missing.is_empty(), "{command}: {missing:?}");
    }
}

/// The keys of an object, and those of the objects in it as `notes.key`.
fn keys(value: &Value) -> BTreeSet<String> {
    match value {
        Value::Array(items) => items.iter().flat_map(keys).collect(),
        Value::Object(fields) => {
            let inner = fields.iter().flat_map(|(key, value)| keys(value).into_iter().map(move |inner| format!("{key}.{inner}")));
            inner.chain(fields.keys().cloned()).collect()
        }
        _ => BTreeSet::new(),
    }
}

#[test]
fn lines_of_json_have_the_keys_that_they_had() {
    for (command, released) in lists(&["96ed6b2", "b5056cd"].map(|release| read(release, "json-lines.txt")).concat()) {
        let fits = |line: &Value| released.is_subset(&keys(line));
        assert!(objects(&printed(&command, 0)).iter().any(fits), "{command}: no line has all of {released:?}");
    }
}

/// Each released line has a line of today with the same values for `same`, and with all of its keys.
fn assert_kept(released: &str, now: &str, same: &[&str]) {
    let now = objects(now);
    for line in objects(released) {
        let fits = |today: &Value| same.iter().all(|key| today[key] == line[key]) && keys(&line).is_subset(&keys(today));
        assert!(now.iter().any(fits), "no line is like {line}");
    }
}

#[test]
fn scenarios_and_broken_rules_are_listed_as_they_were() {
    let scenarios = printed("scenarios --json", 0);
    let mutants: String = systems().iter().map(|system| printed(&format!("mutants --system {} --json", system.id), 0)).collect();
    for release in RELEASES.into_iter().chain(["541399db"]) {
        assert_kept(&read(release, "scenarios.jsonl"), &scenarios, &["type", "id", "system"]);
    }
    for release in ["c7c1986", "b5056cd"] {
        assert_kept(&read(release, "mutants.jsonl"), &mutants, &["type", "id", "rule", "property", "checked", "scenario"]);
    }
}

#[test]
fn a_solution_that_was_handed_in_still_solves_its_challenge() {
    let solved = read("b5056cd", "challenge.jsonl");
    let tables = [("b5056cd", 10), ("1b2b049", 5), ("1ceee99", 3), ("cc01600", 1), ("541399db", 1)]
        .map(|(release, count)| rows(release, "solutions.txt", count));
    for [challenge, link] in tables.concat() {
        let result = printed(&format!("run --challenge {challenge} --link {link} --json"), 0);
        assert_kept(&solved, &result, &["type", "status"]);
    }
}

#[test]
fn a_link_that_a_correction_changed_runs_and_says_so_in_both_languages() {
    for name in corrected() {
        let (table, first) = name.split_once(' ').expect("a table and a word");
        let table = table.split_once('/').map(|(release, file)| read(release, file)).expect("a release and a file");
        let row = table.lines().find(|row| row.split(' ').next() == Some(first)).unwrap_or_else(|| panic!("there is no {name}"));
        let link = row.rsplit(' ').next().expect("a link");
        for (lang, notice) in [("en", "A rule was corrected"), ("de", "wurde eine Regel korrigiert")] {
            let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
            let output = command.args(["run", "--lang", lang, "--link", link]).output().expect("the binary runs");
            let said = String::from_utf8_lossy(&output.stderr);
            assert!(output.status.success() && said.contains(notice), "{name}: {said}");
        }
    }
}

#[test]
fn two_runs_and_a_judgment_are_reported_as_they_were() {
    let two_runs = printed("run tests/released/c7c1986/two-stores.toml --steps --json", 0);
    assert_kept(include_str!("c7c1986/run-two-stores.jsonl"), &two_runs, &["type", "run", "key", "property", "status"]);
    let judgment = printed("check examples/histories/stale-read.edn --json", 1);
    assert_kept(
        include_str!("c7c1986/check.jsonl"),
        &judgment,
        &["type", "model", "status", "operations", "evidence", "sources"],
    );
}

#[test]
fn a_finding_is_reported_as_it_was() {
    let finding = printed("explore --system raft --mutant no_self_vote --seeds 0..20 --threads 1 --json", 1);
    assert_kept(&read("b5056cd", "explore.jsonl"), &finding, &["type", "property", "end", "method"]);
}

#[test]
#[cfg(unix)]
fn a_test_of_a_program_is_reported_as_it_was() {
    let test = "test -w broadcast --bin examples/nodes/broadcast.py --node-count 2 --time-limit 2 --rate 50 --recovery-time 2 \
                --seed 1 --init-timeout 60 --nemesis partition --json";
    let results = [printed(test, 0), printed(&format!("{test} -- --no-retry"), 1), printed("test --json --bin missing", 2)];
    assert_kept(&read("1b2b049", "test.jsonl"), &results.concat(), &["type", "status", "workload", "nodes", "clients"]);
}

#[test]
fn a_recording_replays_with_all_its_events_and_its_violation() {
    let replay = printed("run tests/released/1b2b049/saved-run-recording.json --json", 1);
    assert_kept(&read("1b2b049", "recording.jsonl"), &replay, &["type", "property", "status", "events", "end_us", "fingerprint"]);
}
