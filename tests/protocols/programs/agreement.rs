//! The check `logs-agree`, and Raft's checks across snapshots. The servers follow a script, so each test states what they show.

use super::{PLAY, assert_has, failure};
use netsplit_lab::testing::{Case, Conditions, Driver, Environment};
use netsplit_program::{Context, Input, Node, Workload, echo, kv};
use netsplit_scenario::schema::Action;
use netsplit_testing::{Cluster, Options, simulate};
use serde::Serialize;
use serde_json::{Value, json};
use std::cell::{Cell, RefCell};
use std::marker::PhantomData;
use std::time::Duration;

thread_local! {
    static SCRIPT: RefCell<Value> = const { RefCell::new(Value::Null) };
    /// The name under which the servers show their commit index.
    static COMMIT_FIELD: Cell<&'static str> = const { Cell::new("commit") };
}

/// A script is a list of steps, one every 100 ms from a server's start. The server `on` takes a step in its `life`, which counts
/// the starts on its disk. It shows each pair of an index and entries in `log`, a `snapshot` with its state, and `commit`.
struct Scripted<W, const IS_RAFT: bool> {
    life: usize,
    next: usize,
    commit: Option<u64>,
    workload: PhantomData<W>,
}

type Plain = Scripted<echo::Request, false>;
type Raft = Scripted<kv::Request, true>;

impl<W: Workload + 'static, const IS_RAFT: bool> Node for Scripted<W, IS_RAFT> {
    type Message = ();
    type Record = ();
    type Timer = ();
    type Request = W;
    const IS_RAFT: bool = IS_RAFT;

    fn start(disk: Vec<()>, cx: &mut Context<Self>) -> Self {
        cx.persist(&());
        let mut server = Scripted { life: disk.len(), next: 0, commit: IS_RAFT.then_some(0), workload: PhantomData };
        server.take_step(cx);
        server
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>) {
        if let Input::Timer(()) = input {
            self.take_step(cx);
        }
    }

    fn show(&self) -> impl Serialize {
        json!({"role": "follower", "term": 2, COMMIT_FIELD.get(): self.commit})
    }
}

impl<W: Workload + 'static, const IS_RAFT: bool> Scripted<W, IS_RAFT> {
    fn take_step(&mut self, cx: &mut Context<Self>) {
        let Some(step) = SCRIPT.with_borrow(|script| script.get(self.next).cloned()) else { return };
        self.next += 1;
        cx.set_timer((), Duration::from_millis(100));
        let is_own = step["on"] == "all" || step["on"] == cx.id().to_string();
        if !is_own || step["life"].as_u64().unwrap_or(0) != self.life as u64 {
            return;
        }
        if let Some(index) = step["snapshot"][0].as_u64() {
            cx.show_snapshot(index, &step["snapshot"][1]);
        }
        for change in step["log"].as_array().map_or(&[][..], Vec::as_slice).chunks(2) {
            cx.show_log(change[0].as_u64().unwrap(), change[1].as_array().unwrap());
        }
        self.commit = step["commit"].as_u64().or(self.commit);
    }
}

fn options<N: Node>(script: Value) -> Options {
    SCRIPT.set(script);
    let options = Options::new().program::<N>().traffic(false).allow("requests-succeed");
    if N::IS_RAFT { options.allow("leader-elected").allow("log-progress") } else { options }
}

/// Plays the script, and then restarts n1.
fn play(cluster: &Cluster<'_>) {
    cluster.run("1 s");
    cluster.crash("n1");
    cluster.restart("n1");
    cluster.run("1 s");
}

#[track_caller]
fn passes<N: Node>(script: Value) {
    simulate(PLAY, options::<N>(script), |cluster| {
        play(cluster);
        cluster.within("0 s", "verdict logs-agree = holds");
    });
}

#[track_caller]
fn fails<N: Node>(script: Value, parts: &[&str]) {
    let report = failure(PLAY, options::<N>(script), play);
    for part in parts {
        assert_has(&report, part);
    }
}

/// Entries of one term, with a letter as each command.
fn entries(term: u64, commands: &str) -> Value {
    commands.chars().map(|command| json!({"term": term, "command": command})).collect()
}

#[test]
fn different_committed_entries_fail_when_the_second_is_committed() {
    let script = json!([
        {"on": "n0", "log": [1, entries(1, "abc")], "commit": 3},
        {"on": "n1", "log": [1, entries(1, "axc")], "commit": 1},
        {"on": "n1", "commit": 2},
    ]);
    let parts = [
        "The check `logs-agree` failed. n1 and n0 disagree on the committed entry 2",
        "own/play, at 0.200 s",
        r#"n0 showed this as the committed entry 2: {"command": "b", "term": 1}"#,
        r#"n1 showed this as the committed entry 2: {"command": "x", "term": 1}"#,
    ];
    fails::<Plain>(script, &parts);
}

#[test]
fn a_committed_entry_must_not_change_even_if_the_commit_index_falls() {
    for commit in [2, 0] {
        let script = json!([
            {"on": "n0", "log": [1, entries(1, "ab")], "commit": 2},
            {"on": "n0", "log": [2, entries(2, "x")], "commit": commit},
        ]);
        fails::<Plain>(script, &["n0 changed the committed entry 2", "own/play, at 0.100 s"]);
    }
}

#[test]
fn a_restarted_server_is_compared_with_its_earlier_self() {
    let script = json!([
        {"on": "n1", "log": [1, entries(1, "ab")], "commit": 2},
        {"on": "n1", "life": 1, "log": [1, entries(1, "ax")], "commit": 2},
    ]);
    fails::<Plain>(script, &["n1 changed the committed entry 2"]);
}

#[test]
fn an_entry_is_compared_when_it_fills_a_hole_or_catches_up_with_the_commit_index() {
    for first in [json!(["a", null, "c"]), json!(["a"])] {
        let script = json!([
            {"on": "n1", "log": [1, first], "commit": 3},
            {"on": "n0", "log": [1, ["a", "b", "c"]], "commit": 3},
            {"on": "n1", "log": [2, ["x", "c"]]},
        ]);
        fails::<Plain>(script, &["disagree on the committed entry 2", "own/play, at 0.200 s"]);
    }
}

#[test]
fn an_entry_is_remembered_after_all_servers_have_compacted_it() {
    let script = json!([
        {"on": "n0", "log": [1, entries(1, "abc")], "commit": 3},
        {"on": "n0", "snapshot": [3, null]},
        {"on": "n1", "log": [3, entries(1, "x")], "commit": 3},
    ]);
    fails::<Plain>(script, &["disagree on the committed entry 3"]);
}

#[test]
fn a_log_may_begin_at_any_index() {
    let far = 1_u64 << 50;
    let script = json!([{"on": "n0", "log": [far, ["a"]], "commit": far}, {"on": "n1", "log": [far, ["x"]], "commit": far}]);
    fails::<Plain>(script, &["n1 and n0 disagree"]);
}

#[test]
fn snapshots_at_one_index_must_have_one_state_and_the_evidence_shows_the_difference() {
    let state = |odd: u64| Value::from_iter((0..200).map(|n| if n == 150 { odd } else { n }));
    let script = json!([{"on": "n0", "snapshot": [8, state(150)]}, {"on": "n1", "snapshot": [8, state(7777)]}]);
    fails::<Plain>(script, &["n1's snapshot at entry 8 has another state", "149, 150, 151", "149, 7777, 151"]);
}

#[test]
fn a_command_may_have_another_term_ballot_or_view_on_each_server() {
    passes::<Plain>(json!([
        {"on": "n0", "log": [1, [{"term": 0, "x": 1}, {"ballot": [1, 0], "x": 2}, {"view": 1}]], "commit": 3},
        {"on": "n1", "log": [1, [{"term": 4, "x": 1}, {"ballot": [2, 1], "x": 2}, {"view": 2}]], "commit": 3},
        {"on": "n0", "log": [1, [{"term": 5, "x": 1}]]},
    ]));
}

#[test]
fn uncommitted_entries_may_differ_also_after_a_restart() {
    passes::<Plain>(json!([
        {"on": "all", "log": [1, entries(1, "ab")], "commit": 2},
        {"on": "n1", "life": 1, "log": [1, entries(1, "ax")], "commit": 1},
        {"on": "n1", "life": 1, "log": [2, entries(2, "b")], "commit": 2},
        {"on": "n0", "log": [3, entries(2, "c")], "commit": 3},
        {"on": "n2", "log": [3, entries(1, "yz")]},
    ]));
}

#[test]
fn a_wiped_server_may_catch_up() {
    let script = json!([{"on": "n0", "log": [1, ["x"]], "commit": 0}, {"on": "all", "log": [1, ["a", "b"]], "commit": 2}]);
    simulate(PLAY, options::<Plain>(script), |cluster| {
        cluster.run("1 s");
        cluster.crash("n0");
        cluster.act("{ restart-empty = 'n0' }");
        cluster.run("1 s");
    });
}

#[test]
fn an_installed_snapshot_may_replace_stale_entries() {
    let stale = json!({"on": "all", "log": [1, entries(1, "axyz")], "commit": 1});
    let leader = json!({"on": "n0", "log": [2, entries(2, "bcdef")], "commit": 6});
    let taken = json!({"on": "n0", "snapshot": [3, {"x": 1}]});
    for installed in [
        json!({"on": "n1", "snapshot": [3, {"x": 1}], "log": [4, entries(2, "d")], "commit": 4}),
        json!({"on": "n1", "snapshot": [5, {"x": 2}], "commit": 5}),
        json!({"on": "n1", "log": [6, entries(2, "f")], "commit": 6}),
        json!({"on": "n1", "log": [2, entries(1, "x"), 5, entries(2, "e")], "commit": 5}),
    ] {
        passes::<Plain>(json!([stale, leader, taken, installed]));
    }
}

/// Two servers differ in their second entry.
fn dissent(commit: u64) -> Value {
    json!([{"on": "n0", "log": [1, ["a", "b"]], "commit": commit}, {"on": "n1", "log": [1, ["a", "x"]], "commit": commit}])
}

/// What a test prints after its only seed has passed. All servers restart before its end.
fn summary(options: Options) -> Option<String> {
    let case = Case::new(PLAY, options, &Environment { variable: &|_| None, random: 0 }).unwrap();
    let playback = &mut case.open(1);
    let mut driver = Driver { case: &case, playback, conditions: &mut Conditions::default() };
    driver.start().unwrap();
    driver.run(1_000_000).unwrap();
    for server in ["n0", "n1", "n2"] {
        driver.act_on(server, Action::Crash).unwrap();
        driver.act_on(server, Action::Restart).unwrap();
    }
    driver.finish().unwrap();
    case.summary(0)
}

#[test]
fn the_commit_index_may_have_any_of_its_usual_names() {
    for name in ["commit_index", "commitIndex", "CommitIndex", "commit_idx", "committed_index", "commit-number", "commitLength"] {
        COMMIT_FIELD.set(name);
        fails::<Plain>(dissent(2), &["n1 and n0 disagree on the committed entry 2"]);
        assert_eq!(summary(options::<Plain>(dissent(1))), None, "{name}");
    }
    fails::<Raft>(json!([{"on": "all", "log": [1, entries(1, "a")]}]), &["shows no valid commit index"]);
}

#[test]
fn a_log_without_a_commit_index_passes_with_a_line_that_says_so() {
    for name in ["committed", "commits", "last_commit", "next_commit_index"] {
        COMMIT_FIELD.set(name);
        let line = summary(options::<Plain>(dissent(2))).unwrap();
        assert_has(&line, "shows a log but no commit index");
        assert_eq!(line.lines().count(), 1);
    }
    assert!(summary(options::<Plain>(json!([{"on": "all", "log": [1, ["a", "b"]], "snapshot": [1, "a"]}]))).is_some());
    assert_eq!(summary(options::<Plain>(dissent(2)).allow("logs-agree")), None);
    assert_eq!(summary(options::<Plain>(json!([{"on": "all", "log": [1, []]}]))), None);
}

/// Two servers commit five entries and compact some. The third is left with stale ones.
fn raft_script(rest: &[Value]) -> Value {
    let start = [
        json!({"on": "all", "log": [1, entries(1, "axyz")]}),
        json!({"on": "n1", "log": [2, entries(2, "bcde")]}),
        json!({"on": "n0", "log": [2, entries(2, "bcde")], "commit": 5, "snapshot": [3, 3]}),
        json!({"on": "n1", "commit": 5, "snapshot": [5, 5]}),
    ];
    let restart = json!({"on": "n1", "life": 1, "snapshot": [5, 5]});
    let mut script = [&start[..], rest].concat();
    script.insert(0, restart);
    script.into()
}

#[test]
fn rafts_checks_follow_snapshots_that_are_taken_installed_and_loaded() {
    passes::<Raft>(raft_script(&[json!({"on": "n2", "snapshot": [3, 3], "log": [4, entries(2, "de")], "commit": 5})]));
    passes::<Raft>(raft_script(&[json!({"on": "n2", "log": [6, []], "commit": 5})]));
}

#[test]
fn rafts_checks_find_mistakes_around_snapshots() {
    let keeps_conflict = json!({"on": "n2", "snapshot": [3, 3], "commit": 3});
    fails::<Raft>(raft_script(&[keeps_conflict]), &["The check `log-matching` failed"]);
    let drops_the_rest = json!({"on": "n0", "snapshot": [4, 4], "log": [5, []], "commit": 4});
    fails::<Raft>(raft_script(&[drops_the_rest]), &["The check `committed-kept` failed"]);
    let has_other_state = json!({"on": "n2", "snapshot": [5, 4], "commit": 5});
    fails::<Raft>(raft_script(&[has_other_state]), &["The check `logs-agree` failed"]);
    let skips_entries = json!({"on": "n2", "log": [6, []]});
    fails::<Raft>(raft_script(&[skips_entries]), &["leave a gap after entry 4"]);
}

#[test]
fn a_raft_may_be_founded_with_a_snapshot() {
    let founded = json!({"on": "all", "log": [6, []], "commit": 5});
    let appended = json!({"on": "all", "log": [6, entries(1, "a")]});
    let script = json!([founded, appended, {"on": "all", "commit": 6}]);
    simulate(PLAY, options::<Raft>(script), |cluster| {
        cluster.run("1 s");
    });
    let script = json!([founded, appended, {"on": "n2", "log": [6, entries(1, "x")]}]);
    fails::<Raft>(script, &["The check `log-matching` failed"]);
}

#[test]
fn rafts_checks_are_undecided_if_no_server_has_shown_the_entries_of_a_snapshot() {
    let script = json!([{"on": "all", "log": [1, entries(1, "a")]}, {"on": "n0", "snapshot": [5, null], "commit": 5}]);
    fails::<Raft>(script, &["is undecided. Raft's checks cannot follow n0's snapshot at entry 5"]);
}
