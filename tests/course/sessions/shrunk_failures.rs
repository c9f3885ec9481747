//! A violation under random faults is reported as a shrunk run, and every report has the last messages and the nodes' fields.

use netsplit_contract::program::{Engine, Program, set_engine};
use netsplit_json::{Value, json};
use netsplit_share::link_text;
use netsplit_sim::plan::Action;
use netsplit_testing::{Cluster, Options, simulate};
use std::cell::{Cell, RefCell};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::process::Command;
use std::rc::Rc;

/// Clients that ask two servers for unique ids.
const IDS: &str = r#"
system = "own"
[plan]
cluster = { servers = 2, clients = 2 }
end = "10 s"
design = { workload = "unique-ids", code = "" }
generator = { from = "0 s", until = "10 s", every = "50 ms to 100 ms", keys = 1, mix = { generate = 1 } }
"#;

#[derive(Clone, Copy, PartialEq)]
enum Flaw {
    /// A restarted server repeats its ids.
    Forgets,
    PanicsAtRestart,
    /// Only the servers of the first run repeat their ids, so no replay does.
    ForgetsOnlyAtFirst,
}

/// Servers that count their ids, and never save the count.
struct Counters {
    flaw: Flaw,
    /// The number of servers that have started at time zero, in all runs.
    first_starts: Rc<Cell<u32>>,
}

struct Counter {
    flaw: Flaw,
    first_starts: Rc<Cell<u32>>,
    prefix: String,
    count: u32,
}

impl Engine for Counters {
    fn accepts(&self, _: &str) -> bool {
        true
    }

    fn start(&self, _: &str) -> Box<dyn Program> {
        Box::new(Counter { flaw: self.flaw, first_starts: self.first_starts.clone(), prefix: String::new(), count: 0 })
    }

    fn version(&self) -> String {
        "counters".to_owned()
    }
}

impl Program for Counter {
    fn answer(&mut self, input: &str) -> String {
        let input: Value = netsplit_json::parse(input).expect("an input is JSON");
        if let Some(id) = input["start"]["id"].as_str() {
            self.start(id, input["now_us"].as_u64().expect("a time"));
        }
        let message = &input["message"];
        if message.is_null() {
            return "{}".to_owned();
        }
        self.count += 1;
        let id = format!("{}-{}", self.prefix, self.count);
        let body = json!({"type": "generate_ok", "in_reply_to": message["body"]["msg_id"], "id": id});
        let show = json!({"count": self.count, "motto": "long ".repeat(100)});
        json!({"send": [{"dest": message["src"], "body": body}], "show": show}).to_string()
    }
}

impl Counter {
    fn start(&mut self, id: &str, now_us: u64) {
        assert!(now_us == 0 || self.flaw != Flaw::PanicsAtRestart, "the count is gone");
        self.prefix = id.to_owned();
        if now_us == 0 {
            self.first_starts.set(self.first_starts.get() + 1);
        }
        let is_replay = self.first_starts.get() > 2;
        if self.flaw == Flaw::ForgetsOnlyAtFirst && is_replay {
            self.prefix = format!("{id}-{now_us}");
        }
    }
}

fn failure_of_counters(flaw: Flaw, test: impl FnMut(&Cluster<'_>)) -> String {
    set_engine(Some(Rc::new(Counters { flaw, first_starts: Rc::default() })));
    failure(IDS, Options::new().seeds(10), test)
}

#[track_caller]
fn failure(scenario: &str, options: Options, test: impl FnMut(&Cluster<'_>)) -> String {
    let panic = catch_unwind(AssertUnwindSafe(|| simulate(scenario, options, test))).expect_err("the test must fail");
    *panic.downcast().expect("it has a message")
}

fn under_faults(cluster: &Cluster<'_>) {
    cluster.nemesis("10 s");
}

fn broken_raft() -> Options {
    Options::new().broken("no_up_to_date_check")
}

/// The indented lines below a heading.
fn section<'a>(report: &'a str, heading: &str) -> Vec<&'a str> {
    let below = report.lines().skip_while(|line| *line != heading).skip(1);
    below.take_while(|line| line.starts_with("  ")).collect()
}

/// The word that follows a text, without its punctuation.
#[track_caller]
fn word_after<'a>(report: &'a str, text: &str) -> &'a str {
    let (_, rest) = report.split_once(text).unwrap_or_else(|| panic!("`{text}` is not in:\n{report}"));
    rest.split([' ', ',', '\n']).next().expect("a word").trim_end_matches('.')
}

fn link_in(report: &str) -> &str {
    report.trim_end().lines().last().expect("it has lines")
}

fn linked_actions(report: &str) -> Vec<Action> {
    let link = link_text::read(link_in(report)).expect("the last line is a link");
    link.plan.interventions.into_iter().map(|done| done.action).collect()
}

/// A report without the lines that tell how the test came to its run.
fn facts(report: &str) -> Vec<&str> {
    let lines = report.lines().take_while(|line| !line.contains("To watch it"));
    lines.filter(|line| !line.starts_with("This run ")).collect()
}

#[test]
fn a_violation_keeps_few_of_its_faults_and_its_link_gives_the_same_report() {
    for (scenario, rule, time, property) in [
        ("raft/play", "no_up_to_date_check", "10 s", "leader-completeness"),
        ("lock/play", "no_delayed_restart", "2 min", "covered-belief"),
    ] {
        let report = failure(scenario, Options::new().broken(rule).seeds(100), |cluster| _ = cluster.nemesis(time));
        assert!(report.starts_with(&format!("The check `{property}` failed.")), "{report}");
        let before: usize = word_after(&report, "This run was shrunk from ").parse().expect("a number");
        let after = section(&report, "Actions:").len();
        assert!(report.contains(&format!("from {before} actions to {after}.\n")), "{report}");
        assert!(after <= before / 2, "{report}");
        assert_eq!(linked_actions(&report).len(), after);

        let repeated = failure(link_in(&report), Options::new(), |_| panic!("the link has no violation"));
        assert_eq!(facts(&repeated), facts(&report));
    }
}

#[test]
fn the_seed_repeats_the_whole_report() {
    let report = failure("raft/play", broken_raft().seeds(100), under_faults);
    assert!(report.contains("This run was shrunk"), "{report}");
    let seed = word_after(&report, "NETSPLIT_SEED=").parse().expect("a number");
    assert_eq!(failure("raft/play", broken_raft().seed(seed), under_faults), report);
}

#[test]
fn the_actions_of_the_test_stay_although_the_violation_needs_none_of_them() {
    let report = failure_of_counters(Flaw::Forgets, |cluster| {
        cluster.pause("n1");
        cluster.run("100 ms");
        cluster.resume("n1");
        cluster.ask("generate x");
        under_faults(cluster);
    });
    let actions = linked_actions(&report);
    use Action::{Crash, Pause, Request, Restart, Resume};
    assert!(matches!(actions[..], [Pause(_), Resume(_), Request { .. }, Crash(_), Restart { .. }]), "{report}");
}

#[test]
fn a_violation_after_the_random_faults_is_shrunk_too() {
    let report = failure_of_counters(Flaw::Forgets, |cluster| {
        cluster.nemesis_with("3 s", &["pause", "partition"]);
        cluster.crash("n0");
        cluster.restart("n0");
    });
    assert!(report.starts_with("The check `distinct-ids` failed."), "{report}");
    assert!(report.contains(" actions to 2.\n"), "{report}");
    assert!(matches!(linked_actions(&report)[..], [Action::Crash(_), Action::Restart { .. }]), "{report}");
}

#[test]
fn a_failure_without_a_violation_keeps_its_run() {
    let link = RefCell::new(String::new());
    let report = failure("raft/play", Options::new(), |cluster| {
        cluster.nemesis("3 s");
        link.replace(cluster.link());
        panic!("my own assertion");
    });
    assert!(!report.contains("This run "), "{report}");
    assert_eq!(linked_actions(&report), linked_actions(&link.take()));
    assert_eq!(section(&report, "Last messages:").len(), 8, "{report}");
    assert!(section(&report, "Nodes:")[0].starts_with("  S1 "), "{report}");
}

#[test]
fn a_failed_wait_keeps_only_the_actions_of_the_test_if_it_needs_no_fault() {
    let report = failure("raft/play", Options::new().size(3), |cluster| {
        cluster.nemesis("3 s");
        cluster.within("5 s", "service = up");
        cluster.crash("S1");
        cluster.crash("S2");
        cluster.run("1 s");
        cluster.within("1 s", "1 new operations ok");
    });
    assert!(report.starts_with("Not within 1 s: 1 new operations ok"), "{report}");
    assert_eq!(linked_actions(&report).len(), 2, "{report}");
}

#[test]
fn a_run_that_does_not_repeat_is_reported_as_it_was() {
    let report = failure_of_counters(Flaw::ForgetsOnlyAtFirst, under_faults);
    assert!(report.starts_with("The check `distinct-ids` failed."), "{report}");
    assert!(report.contains("This run was not shrunk, because its replay differs."), "{report}");
    assert!(linked_actions(&report).len() > 2, "{report}");
}

#[test]
fn a_report_has_the_messages_and_the_shown_fields_of_a_program() {
    let report = failure_of_counters(Flaw::Forgets, under_faults);
    let messages = section(&report, "Last messages:");
    let last = messages.last().expect("there are messages");
    assert!(last.contains(" -> client ") && last.contains("generate_ok {id: n"), "{report}");
    let nodes = section(&report, "Nodes:");
    assert!(nodes.iter().any(|node| node.contains("running  count=1 motto=\"long ") && node.ends_with('…')), "{report}");
}

#[test]
fn a_report_tells_which_messages_were_lost_and_which_nodes_are_down() {
    let report = failure("raft/play", Options::new().size(3), |cluster| {
        cluster.crash("S1");
        cluster.crash("S2");
        cluster.within("1 s", "1 server with role = leader");
    });
    let messages = section(&report, "Last messages:");
    let is_lost_request = |line: &&str| line.contains("S3 -> S2") && line.contains("(lost, receiver down) RequestVote term=");
    assert!(messages.iter().any(is_lost_request), "{report}");
    assert!(section(&report, "Nodes:")[0].contains("crashed  role=leader term=1"), "{report}");
}

#[test]
fn the_report_of_a_large_cluster_fits_a_screen_and_has_its_crashed_node() {
    let report = failure("raft/play", Options::new().size(60), |cluster| {
        cluster.crash("S50");
        panic!("my own assertion");
    });
    assert!(report.lines().count() < 40, "{report}");
    assert!(report.contains("\nNodes (9 of 6"), "{report}");
    assert!(report.contains("\n  S50 "), "{report}");
}

/// All threads share the panic hook, so this test reads the output of its own copy in another process.
#[test]
fn replays_print_no_panic_but_the_first_and_later_ones_are_printed() {
    const IN_COPY: &str = "NETSPLIT_PRINTS_PANICS";
    if std::env::var_os(IN_COPY).is_some() {
        let report = failure_of_counters(Flaw::PanicsAtRestart, |cluster| {
            cluster.nemesis_with("3 s", &["pause", "partition"]);
            cluster.crash("n0");
            cluster.restart("n0");
        });
        assert!(report.contains(" actions to 2.\n"), "{report}");
        _ = catch_unwind(|| panic!("a later panic"));
        return;
    }
    let thread = std::thread::current();
    let mut copy = Command::new(std::env::current_exe().expect("the test's program"));
    copy.args([thread.name().expect("the test's name"), "--exact", "--nocapture"]).env(IN_COPY, "1");
    let output = copy.output().expect("it starts");
    let printed = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{printed}");
    assert_eq!(printed.matches(":\nthe count is gone\n").count(), 1, "{printed}");
    assert!(printed.contains(":\na later panic\n"), "{printed}");
}
