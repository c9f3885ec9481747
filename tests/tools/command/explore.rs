//! `netsplit explore`: its exit status, its counts, and findings that replay.

use crate::support::command::netsplit_command;
use netsplit_json::Value;
use std::path::PathBuf;
use std::sync::LazyLock;

const TWO_LEADERS: &str = "explore --system raft --mutant even_majority --property election-safety";

/// The folder of the saved files. It starts empty, because no command would replace an edited file of an earlier test run.
static FOLDER: LazyLock<PathBuf> = LazyLock::new(|| {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("explore");
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).expect("a writable folder");
    folder
});

/// Runs the program with the words of `line` and then `more`, checks its exit status, and returns both of its outputs.
#[track_caller]
fn netsplit(line: &str, more: &[&str], status: i32) -> (String, String) {
    let output = netsplit_command().args(line.split(' ')).args(more).current_dir(&*FOLDER).output().expect("the binary");
    let [out, errors] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("UTF-8"));
    assert_eq!(output.status.code(), Some(status), "{line} {more:?}: {out}{errors}");
    (out, errors)
}

/// The lines of `--json`, without the elapsed time.
#[track_caller]
fn rows(line: &str, more: &[&str], status: i32) -> Vec<Value> {
    let (out, errors) = netsplit(&format!("{line} --json"), more, status);
    assert!(!errors.contains('\r'), "progress is only for a terminal");
    let mut rows: Vec<Value> = out.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    rows.last_mut().expect("a summary")["elapsed_ms"].take();
    rows
}

/// The only line of a search that finds nothing.
#[track_caller]
fn summary(line: &str) -> Value {
    let [summary] = rows(line, &[], 0).try_into().expect("one line");
    assert!(summary["type"] == "summary" && summary["is_undecided"] == false, "{summary}");
    summary
}

/// The only line of an undecided search, and its output as text.
#[track_caller]
fn undecided(line: &str) -> (Value, String) {
    let [summary] = rows(line, &[], 3).try_into().expect("one line");
    let (out, _) = netsplit(line, &[], 3);
    assert!(summary["is_undecided"] == true && out.starts_with("Undecided: "), "{summary} {out}");
    (summary, out)
}

fn count(row: &Value, key: &str) -> u64 {
    row[key].as_u64().unwrap_or_else(|| panic!("no {key} in {row}"))
}

#[test]
fn models_have_their_published_counts() {
    let counts = [("two-phase-commit --size 5", 8_832), ("two_phase_commit --size 5 --symmetry", 314), ("paxos", 3_921)];
    for (model, states) in counts {
        let summary = summary(&format!("explore --model {model}"));
        assert_eq!((count(&summary, "states"), &summary["end"]), (states, &"exhausted".into()), "{model}");
    }
    let (out, _) = netsplit("explore --model paxos", &[], 0);
    assert!(out.contains("3,921 states") && out.contains("Complete at every depth"), "{out}");
}

#[test]
fn a_systematic_search_names_its_depth_and_bounds() {
    let line = "explore --system raft --systematic --depth 4 --crashes 2 --losses 1 --terms 3";
    let (out, _) = netsplit(line, &[], 0);
    assert!(out.contains("Complete up to depth 4, with at most 2 crashes, 1 lost message and 3 new terms."), "{out}");
    let states = |line: &str| count(&summary(line), "states");
    assert!(states("explore --system raft --systematic --depth 4") < states(line));
    let unmerged = format!("{line} --no-symmetry");
    assert!(states(line) < states(&unmerged));
    assert!(states(&unmerged) < states(&format!("{unmerged} --servers 4")));
}

#[test]
fn a_search_at_its_memory_limit_claims_only_whole_levels() {
    for search in ["explore --model two-phase-commit --size 5", "explore --system raft --systematic"] {
        let line = format!("{search} --memory 8kB");
        let (stopped, out) = undecided(&line);
        assert_eq!((count(&stopped, "states"), &stopped["end"]), (200, &"memory".into()));
        let depth = count(&stopped, "complete_depth");
        let states = |depth| count(&summary(&format!("{search} --depth {depth}")), "states");
        assert!(states(depth) <= 200 && states(depth + 1) > 200);
        assert!(out.contains(&format!("Complete up to depth {depth}")) && out.contains("memory limit"), "{out}");
    }
}

#[test]
fn a_search_at_its_time_limit_says_how_to_continue() {
    let line = "explore --system commit --seeds 10..1000000000 --shard 2/3 --budget 0.3";
    let (stopped, out) = undecided(line);
    assert_eq!((count(&stopped, "next_seed"), &stopped["end"]), (10 + 3 * count(&stopped, "seeds"), &"budget".into()));
    assert!(out.contains("time limit") && out.contains("Continue with --seeds ") && out.contains("..1000000000"), "{out}");
    undecided("explore --system raft --servers 4 --systematic --depth 30 --budget 0.3");
}

#[test]
fn two_leaders_are_described_with_their_votes_and_without_pre_votes_or_the_workload() {
    let line = "explore raft/leader-crash --mutant even_majority --servers 4 --property election-safety --from 800ms --seeds 1";
    let (out, _) = netsplit(line, &[], 1);
    let counts = ["becomes leader of term 2", " votes for ", "a pre-vote", "makes the request", "5 more requests, not listed"];
    assert_eq!(counts.map(|words| out.matches(words).count()), [2, 2, 0, 0, 1], "{out}");
}

#[test]
fn a_finding_replays_from_its_file_and_its_link() {
    let systematic = "explore --system raft --mutant even-majority --servers 2 --set pre-vote=0 --systematic";
    for (search, file) in [(TWO_LEADERS, "explore-guided.toml"), (systematic, "explore-systematic.toml")] {
        let (out, _) = netsplit(search, &["--save", file, "--base", "https://lab.example/"], 1);
        assert!(out.contains("Election Safety") && out.contains("  1. ") && out.contains("  2. "), "{out}");
        let link = out.lines().find(|line| line.starts_with("https://lab.example/#")).expect("a link");
        for replay in [rows("run", &[file], 0), rows("run", &["--link", link], 0)] {
            assert!(replay.iter().any(|row| row["property"] == "election-safety" && row["status"] == "violated"));
        }
        netsplit("verify", &[file], 0);
        let (_, errors) = netsplit("explore --property election-safety", &[link], 2);
        assert!(errors.contains("already violated"), "{errors}");
    }
}

#[test]
fn a_saved_finding_demands_only_its_goal_and_any_other_file_demands_more() {
    let leader = ["--until", "1 server with role = leader", "--save", "explore only goal.toml"];
    netsplit("explore --system raft --mutant even_majority", &leader, 1);
    netsplit("verify", &["explore only goal.toml"], 0);
    let saved = std::fs::read_to_string(FOLDER.join("explore only goal.toml")).expect("the saved file");
    let edits =
        [(saved.replace("finding/", "mine/"), "election-safety"), (saved.replace("1 server with", "3 servers with"), "never")];
    for (text, complaint) in edits {
        std::fs::write(FOLDER.join("explore-edited.toml"), text).expect("a writable folder");
        let (out, _) = netsplit("verify explore-edited.toml", &[], 1);
        assert!(out.contains(complaint), "{out}");
    }
}

#[test]
fn a_search_with_a_gap_names_it_and_claims_neither_completeness_nor_a_shortest_run() {
    let (found, unfound) = ("explore clock/hybrid-without-time --systematic", "explore --system rpc --systematic --depth 3");
    for (search, status) in [(found, 1), (unfound, 3)] {
        let (out, _) = netsplit(search, &[], status);
        assert!(
            out.contains("- The nodes read their clocks") && !out.contains("omplete") && !out.contains("No run with"),
            "{out}"
        );
        assert_eq!(rows(search, &[], status).last().expect("a summary")["gaps"], netsplit_json::json!(["clocks"]));
    }
    assert!(netsplit(unfound, &["--lang", "de"], 3).0.contains("- Die Knoten lesen ihre Uhren"));
    assert_eq!(summary("explore --system raft --systematic --depth 3")["gaps"], netsplit_json::json!([]));
}

#[test]
fn a_guided_search_keeps_a_given_size_and_settings() {
    let search = "explore --system raft --set pre_vote=0 --save explore-kept.toml";
    let saved = |size: &str| {
        netsplit(&format!("{search}{size}"), &["--until", "1 server with role = leader"], 1);
        std::fs::read_to_string(FOLDER.join("explore-kept.toml")).expect("the saved file")
    };
    assert!(saved("").contains("pre_vote = 0"));
    assert!(saved(" --servers 9").contains("servers = 9"));
}

#[test]
fn a_condition_is_searched_from_a_moment_of_a_scenario() {
    let search = "explore raft/first-election --from 1s --systematic --save explore-condition.toml";
    let found = rows(search, &["--until", "1 server with status = crashed"], 1);
    assert_eq!(
        found[0]["steps"].as_array().map(|steps| steps.iter().map(|step| count(step, "at_us")).collect()),
        Some(vec![1_000_000])
    );
    netsplit("verify explore-condition.toml", &[], 0);
    rows(search, &["--until", "1 server with status = crashed", "--crashes", "0", "--depth", "2"], 0);
}

#[test]
fn a_search_for_a_condition_empties_no_disk_that_a_property_needs() {
    let search = "explore --system raft --servers 3 --set pre_vote=0 --seeds 0..6";
    rows(search, &["--until", "verdict leader-completeness = violated"], 0);
}

#[test]
fn the_number_of_threads_changes_nothing() {
    let searches =
        [(TWO_LEADERS, 1), ("explore --system commit --seeds 0..3", 0), ("explore --system raft --systematic --depth 6", 0)];
    for (search, status) in searches {
        assert_eq!(rows(search, &["--threads", "1"], status), rows(search, &["--threads", "3"], status), "{search}");
    }
}

#[test]
fn shards_together_cover_the_whole_range() {
    let search = "explore --system commit --seeds 2..=5";
    let whole = summary(search);
    assert_eq!((count(&whole, "seeds"), &whole["end"], &whole["next_seed"]), (4, &"seeds".into(), &Value::Null));
    let shards = [1, 2, 3].map(|k| summary(&format!("{search} --shard {k}/3")));
    for key in ["seeds", "runs", "events", "faults", "states"] {
        assert!(count(&whole, key) > 0, "{key}");
        assert_eq!(shards.iter().map(|shard| count(shard, key)).sum::<u64>(), count(&whole, key), "{key}");
    }
}

#[test]
fn the_lowest_finding_of_the_shards_is_that_of_the_whole_range() {
    let finding = |more: &[&str]| rows(&format!("{TWO_LEADERS} --seeds 1..1000"), more, 1).swap_remove(0);
    let shards = ["1/2", "2/2"].map(|shard| finding(&["--shard", shard]));
    assert_ne!(shards[0]["seed"], shards[1]["seed"]);
    assert_eq!(shards.iter().min_by_key(|finding| count(finding, "seed")), Some(&finding(&[])));
}

#[test]
fn bad_arguments_get_a_hint_and_status_2() {
    let cases = [
        ("", "--system"),
        (" raft", "--system raft"),
        (" --system zebra", "paxos"),
        (" --system raft --mutant zebra", "no_persist_vote"),
        (" --system raft --property zebra", "election-safety"),
        (" --system raft --set zebra=1", "pre_vote"),
        (" --system raft --set pre_vote=7", "from 0 to 1"),
        (" --system raft --until 10s", "--budget"),
        (" --system raft --until S1.zebra=1", "zebra"),
        (" --system raft --shard 0/4", "from 1/4 to 4/4"),
        (" --system raft --shard 5/4", "from 1/4 to 4/4"),
        (" --system raft --seeds 5..5", "no seeds"),
        (" --system commit --systematic --property doubt-ends", "guided search"),
        (" --system raft --depth 5", "add --systematic"),
        (" --system raft --systematic --shard 1/2", "cannot be used with"),
        (" --system raft --only second", "cannot be used with"),
        (" --system raft --save no/such/folder.toml", "does not exist"),
        (" --system bus --servers 2", "call for"),
        (" raft/leader-crash --only second", "no second run"),
        (" --model paxos --mutant no_backoff", "cannot be used with"),
        (" --model paxos --size 99", "--size"),
    ];
    for (arguments, hint) in cases {
        let (out, errors) = netsplit(&format!("explore{arguments}"), &[], 2);
        assert!(out.is_empty() && errors.contains(hint), "{arguments}: {errors}");
    }
}

#[test]
fn of_two_runs_one_must_be_chosen() {
    netsplit("run raft/first-election --set second.pre_vote=1 --save explore-pair.toml", &[], 0);
    let search = "explore explore-pair.toml --systematic --depth 3";
    assert!(netsplit(search, &[], 2).1.contains("--only first"));
    assert_eq!(summary(&format!("{search} --only second"))["end"], "depth");
}
