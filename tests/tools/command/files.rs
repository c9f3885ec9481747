//! No command replaces a file that someone has written or changed, and the commands read saved runs.

use crate::support::command::{netsplit_command, output_for};
use crate::support::json::at;
use netsplit_json::to_json;
use netsplit_json::{Value, json};
use netsplit_share::SavedRun;
use std::fs;
use std::path::Path;
use tempfile::TempDir;

const HISTORY: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/examples/histories/stale-read.edn");
const SEARCH: &str = "explore --system raft --mutant even_majority --servers 2 --set pre_vote=0 --systematic --save found.toml";

/// Runs a command in a folder, checks its exit status, and returns all its output.
#[track_caller]
fn netsplit(folder: &Path, line: &str, status: i32) -> String {
    let output = netsplit_command().args(line.split(' ')).current_dir(folder).output().expect("the binary");
    let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
    assert_eq!(output.status.code(), Some(status), "{line}: {text}");
    text
}

#[test]
fn a_command_replaces_only_what_it_wrote_and_nobody_changed() {
    for (line, status, name) in [
        ("run raft/first-election --save run.toml", 0, "run.toml"),
        (SEARCH, 1, "found.toml"),
        ("check --svg history.svg history.edn", 1, "history.svg"),
        ("pictures . rpc/reply-lost", 0, "rpc-reply-lost.json"),
        ("pictures . rpc/reply-lost", 0, "rpc-reply-lost.opening.light.svg"),
    ] {
        let folder = TempDir::new().expect("a folder");
        let (folder, file) = (folder.path(), folder.path().join(name));
        fs::copy(HISTORY, folder.join("history.edn")).expect("the example");
        netsplit(folder, line, status);
        let written = fs::read_to_string(&file).expect("the command's file");
        fs::write(&file, written.replace('\n', "\r\n")).expect("a writable file");
        netsplit(folder, line, status);
        assert_eq!(fs::read_to_string(&file).expect("the command's file"), written);

        for mine in ["<svg/>\n".to_owned(), format!("{written}\n# A note.\n"), written.replacen('e', "E", 1)] {
            fs::write(&file, &mine).expect("a writable file");
            let refusal = netsplit(folder, line, 2);
            assert!(refusal.contains("would overwrite") && refusal.contains(name), "{refusal}");
            assert_eq!(fs::read_to_string(&file).expect("my file"), mine);
        }
    }
}

#[test]
fn a_run_replaces_an_earlier_run_or_an_empty_file_but_no_finding() {
    let folder = TempDir::new().expect("a folder");
    let folder = folder.path();
    fs::write(folder.join("run.toml"), "").expect("a writable folder");
    netsplit(folder, "run raft/first-election --save run.toml", 0);
    netsplit(folder, "run raft/first-election --seed 99 --save run.toml", 0);
    assert!(netsplit(folder, "run run.toml", 0).contains("seed 99"));
    netsplit(folder, SEARCH, 1);
    netsplit(folder, "run raft/first-election --save found.toml", 2);
}

/// A saved run in which the reader has crashed S2.
fn saved_run() -> Value {
    let plan = SavedRun::from_json(include_str!("../links/saved-run.json")).expect("a saved run").plan;
    serde_json::from_str(&to_json(&SavedRun::new(plan))).expect("JSON")
}

#[test]
fn the_commands_open_a_saved_run() {
    let folder = TempDir::new().expect("a folder");
    let folder = folder.path();
    fs::write(folder.join("first.json"), include_str!("../links/saved-run.json")).expect("a writable folder");
    assert!(netsplit(folder, "run first.json --until 5s", 0).contains("fingerprint ee89f8dea46b99f974a78c44ec802822"));

    let text = format!("\u{feff}{:#}", saved_run());
    fs::write(folder.join("run.json"), &text).expect("a writable folder");
    for (line, says) in [
        ("run run.json", "crash S2"),
        ("run run.json --seed 3 --set pre_vote=0", "seed 3"),
        ("svg run.json --at 1s", "</svg>"),
        ("link run.json", "#v1."),
        ("verify run.json", "ok "),
    ] {
        let output = netsplit(folder, line, 0);
        assert!(output.contains(says), "{line}: {output}");
    }
    assert!(netsplit(folder, "explore run.json --from 1s --until S3.status=crashed", 1).contains("S3"));
    assert!(output_for(netsplit_command().args(["run", "-"]), &text).status.success());
}

#[test]
fn an_error_in_a_saved_run_names_the_file_and_the_key() {
    let folder = TempDir::new().expect("a folder");
    let changed = |pointer: &str, value: Value| {
        let mut run = saved_run();
        *at(&mut run, pointer).expect("a key of a plan") = value;
        run.to_string()
    };
    for (text, says) in [
        (changed("/disk/torn_tail_ppm", Value::Null), "plan.json: disk.torn_tail_ppm: "),
        (changed("/settings/0/name", json!("hartbeat_us")), "plan.json: settings.hartbeat_us: no such setting `hartbeat_us`"),
        (changed("/behaviour", json!(999)), "plan.json: behaviour: "),
        ("{\n\"system\": raft}".to_owned(), "line 2"),
    ] {
        fs::write(folder.path().join("plan.json"), text).expect("a writable folder");
        let error = netsplit(folder.path(), "run plan.json", 2);
        assert!(error.contains("plan.json") && error.contains(says), "{error}");
    }
}

#[test]
fn a_lesson_whose_code_the_command_line_cannot_run_is_undecided() {
    let folder = TempDir::new().expect("a folder");
    let lesson = "system = 'own'\n[plan]\ncluster = { servers = 1, clients = 1 }\nend = '1 s'\n\
        design = { workload = 'echo', code = '' }\n[[expect]]\nwhen = 'end'\nthat = '1 operations ok'\n";
    fs::write(folder.path().join("code.toml"), lesson).expect("a writable folder");
    assert!(netsplit(folder.path(), "verify code.toml", 3).starts_with("Undecided: "));
}
