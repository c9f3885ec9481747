//! Long searches: their seeds, threads, marks, watchdog and files.

use super::{PLAY, assert_has, failure, link_in};
use netsplit_lab::testing::{Case, Environment};
use netsplit_program::echo::{Request, Response};
use netsplit_program::{Context, Input, Node, NodeId};
use netsplit_testing::{Cluster, Options, simulate, sweep};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::PathBuf;
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Barrier, Mutex};
use std::time::Duration;
use std::{env, fs, thread};

/// Answers every request, and marks each of its starts.
struct Echo<const HANGS: bool>;

impl<const HANGS: bool> Node for Echo<HANGS> {
    type Message = ();
    type Record = ();
    type Timer = ();
    type Request = Request;

    fn start(disk: Vec<()>, cx: &mut Context<Self>) -> Self {
        cx.reached(if disk.is_empty() { "first start" } else { "restart" });
        // Unlike a loop that spins, this takes no processor from the other tests.
        while HANGS && !disk.is_empty() && cx.id() == NodeId(1) {
            thread::park();
        }
        cx.persist(&());
        Echo
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>) {
        if let Input::Request { op, request: Request::Echo { echo } } = input {
            cx.reply(op, &Response::Echoed { echo });
        }
    }
}

fn echo() -> Options {
    Options::new().program::<Echo<false>>()
}

fn hanging() -> Options {
    Options::new().program::<Echo<true>>().step_timeout("500 ms")
}

/// Restarts `n1` twice, if the seed is a multiple of 3.
fn restart_sometimes(cluster: &Cluster<'_>) {
    for _ in 0..2 {
        cluster.run("100 ms");
        if cluster.seed().is_multiple_of(3) {
            cluster.crash("n1");
            cluster.restart("n1");
        }
    }
}

#[track_caller]
fn failure_of_sweep(scenario: &str, options: Options, test: impl Fn(&Cluster<'_>) + Send + Sync + 'static) -> String {
    let Err(caught) = catch_unwind(AssertUnwindSafe(|| sweep(scenario, options, test))) else { panic!("the test passed") };
    *caught.downcast::<String>().expect("a report")
}

/// Runs `work` in a program of its own, which is this test once more. Returns whether that passed, with all that it printed.
/// Inside that program, it returns `None`.
fn in_own_program(variables: &[(&str, &str)], work: impl FnOnce()) -> Option<(bool, String)> {
    if env::var_os("IS_INNER_TEST").is_some() {
        work();
        return None;
    }
    let mut command = Command::new(env::current_exe().unwrap());
    command.args(["--exact", thread::current().name().unwrap()]).env("IS_INNER_TEST", "1").envs(variables.iter().copied());
    let output = command.output().unwrap();
    Some((output.status.success(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap()))
}

fn case(options: Options, variables: &[(&str, &str)]) -> Result<Case, String> {
    let variable = |name: &str| variables.iter().find(|(known, _)| name == format!("NETSPLIT_{known}")).map(|it| it.1.to_owned());
    Case::new("raft/play", options, &Environment { variable: &variable, random: 41 }).map_err(|failure| failure.message)
}

/// The seeds that run if each takes a second.
fn seeds(options: Options, variables: &[(&str, &str)]) -> Vec<u64> {
    let sweep = case(options, variables).unwrap().sweep.clone();
    (0..).map_while(|started| sweep.seed_after(started, started * 1_000_000)).collect()
}

#[test]
fn options_choose_the_first_seed_and_the_budget() {
    let new = Options::new;
    assert_eq!(seeds(new().first_seed(7).seeds(2), &[]), [7, 8]);
    assert_eq!(seeds(new().fresh_seeds().seeds(2), &[]), [42, 43]);
    assert_eq!(seeds(new().time_budget("3 s"), &[]), [1, 2, 3]);
    assert_eq!(seeds(new().time_budget("3 s").seeds(2), &[]), [1, 2]);
    assert_eq!(seeds(new().time_budget("1 us").seeds(2), &[]), [1]);
    assert_eq!(seeds(new().first_seed(u64::MAX).time_budget("3 s"), &[]), [u64::MAX]);
}

#[test]
fn a_nightly_job_extends_only_the_tests_of_several_seeds() {
    let (new, nightly) = (Options::new, [("FIRST_SEED", "fresh"), ("TIME_BUDGET", "3s")]);
    assert_eq!(seeds(new().seeds(2), &nightly), [42, 43, 44]);
    assert_eq!(seeds(new().seed(5), &nightly), [5]);
    assert_eq!(seeds(new(), &nightly), [1]);
    assert_eq!(seeds(new().fresh_seeds().time_budget("1 s"), &[("FIRST_SEED", "9"), ("SEEDS", "2")]), [9, 10]);
    assert_eq!(seeds(new().seeds(2), &[("SEED", "7"), nightly[0], nightly[1]]), [7]);
}

#[test]
fn a_wrong_value_is_named() {
    let refusal = |variable| case(Options::new().seeds(2), &[variable]).unwrap_err();
    assert_has(&refusal(("FIRST_SEED", "new")), "The first seed cannot be `new`");
    assert_has(&refusal(("FIRST_SEED", "18446744073709551615")), "would not fit");
    assert_has(&refusal(("TIME_BUDGET", "600")), "NETSPLIT_TIME_BUDGET cannot be `600`");
    assert_has(&refusal(("STEP_TIMEOUT", "0 s")), "NETSPLIT_STEP_TIMEOUT cannot be `0 s`");
    assert_has(&refusal(("THREADS", "0")), "1 to 1,024 threads");
    let caught = catch_unwind(|| simulate(PLAY, echo().threads(2), |_| {})).unwrap_err();
    assert_has(caught.downcast_ref::<&str>().unwrap(), "call `sweep` instead");
}

#[test]
fn a_sweep_runs_each_seed_once_and_several_at_a_time() {
    let (seen, all_three) = (Arc::new(Mutex::new(Vec::new())), Barrier::new(3));
    let shared = seen.clone();
    sweep(PLAY, echo().first_seed(11).seeds(6).threads(3), move |cluster| {
        all_three.wait();
        shared.lock().unwrap().push(cluster.seed());
    });
    seen.lock().unwrap().sort();
    assert_eq!(*seen.lock().unwrap(), [11, 12, 13, 14, 15, 16]);
}

#[test]
fn only_the_lowest_failing_seed_prints_anything_even_if_it_ends_last() {
    static HAS_HIGHER_FAILED: AtomicBool = AtomicBool::new(false);
    let inner = || {
        sweep(PLAY, echo().seeds(9).threads(2), |cluster| {
            while cluster.seed() == 2 && !HAS_HIGHER_FAILED.load(Ordering::Relaxed) {
                thread::yield_now();
            }
            HAS_HIGHER_FAILED.fetch_or(cluster.seed() == 4, Ordering::Relaxed);
            assert!(cluster.seed() % 2 == 1, "even seed {}", cluster.seed());
        });
    };
    let Some((has_passed, output)) = in_own_program(&[], inner) else { return };
    assert!(!has_passed && !output.contains("even seed 4"), "{output}");
    assert_eq!(output.matches("Seed 2 of own/play").count(), 1, "{output}");
}

#[test]
fn a_sweep_gives_the_shrunk_report_of_simulate() {
    let options = Options::new().seeds(50).broken("no_up_to_date_check");
    let test = |cluster: &Cluster<'_>| _ = cluster.nemesis("10 s");
    let report = failure_of_sweep("raft/play", options.clone().threads(3), test);
    assert_has(&report, "This run was shrunk");
    assert_eq!(report, failure("raft/play", options, test));
}

#[test]
fn a_failure_that_does_not_repeat_still_fails() {
    let is_first_time = AtomicBool::new(true);
    let test = move |cluster: &Cluster<'_>| assert!(cluster.seed() != 2 || !is_first_time.swap(false, Ordering::Relaxed), "once");
    let report = failure_of_sweep(PLAY, echo().seeds(3), test);
    assert_has(&report, "Seed 2 failed on a worker thread, but passed when it ran again.");
    assert_has(&report, "once\n\nSeed 2 of own/play");
}

#[test]
fn one_seed_on_any_thread_lets_a_test_be_able_to_fail() {
    let options = Options::new().traffic(false).first_seed(5).threads(3);
    let test = |cluster: &Cluster<'_>| {
        if cluster.seed() == 6 {
            cluster.ask("put x 1");
        }
        cluster.throughout("100 ms", "no new operations fail");
    };
    sweep("raft/play", options.clone().seeds(4), test);
    let without = options.first_seed(7);
    assert_has(&failure_of_sweep("raft/play", without.clone().seeds(4), test), "could not have failed");
    assert_has(&failure_of_sweep("raft/play", without.time_budget("50 ms"), test), "could not have failed");
}

#[test]
fn a_passing_sweep_prints_its_fresh_seeds_and_its_marks_although_the_output_is_captured() {
    let inner = || sweep(PLAY, echo().seeds(6).must_reach("restart"), restart_sometimes);
    let Some((has_passed, output)) = in_own_program(&[("NETSPLIT_FIRST_SEED", "fresh"), ("NETSPLIT_THREADS", "3")], inner) else {
        return;
    };
    assert!(has_passed, "{output}");
    let first = output.split("Fresh seeds of own/play begin at ").nth(1).and_then(|rest| rest.split('.').next()).unwrap();
    assert_has(&output, &format!("To repeat that, set NETSPLIT_FIRST_SEED={first} NETSPLIT_SEEDS=6."));
    // The twins of the first seed would add 3 starts.
    assert_has(&output, "Reached `first start` in 6 seeds, 18 times.\n  Reached `restart` in 2 seeds, 4 times.");
}

#[test]
fn a_required_mark_that_no_seed_reaches_fails_with_the_known_names() {
    let options = echo().must_reach("restart");
    simulate(PLAY, options.clone().seeds(4), restart_sometimes);
    let report = failure_of_sweep(PLAY, options.seeds(2), restart_sometimes);
    assert_has(&report, "No node reached `restart`. The nodes reached only `first start`.\n\nThe test ran 2 seeds");
}

#[test]
fn an_endless_loop_fails_a_sweep_with_its_seed_server_and_input() {
    let report = failure_of_sweep(PLAY, hanging().seeds(20).threads(3), restart_sometimes);
    assert_has(&report, "n1 has spent 500 ms on one input, perhaps in an endless loop.\nInput: {");
    assert_has(&report, r#""disk":[null]"#);
    assert_has(&report, "Seed 3 of own/play.");
}

#[test]
fn an_endless_loop_hides_no_failure_of_a_lower_seed() {
    let both = Barrier::new(2);
    let has_met = AtomicBool::new(false);
    let report = failure_of_sweep(PLAY, hanging().first_seed(2).seeds(2).threads(2), move |cluster| {
        if !has_met.load(Ordering::Relaxed) {
            both.wait();
            has_met.store(true, Ordering::Relaxed);
        }
        restart_sometimes(cluster);
        panic!("an ordinary failure");
    });
    assert_has(&report, "an ordinary failure\n\nSeed 2 of");
}

#[test]
fn an_endless_loop_under_simulate_ends_the_program() {
    let inner = || simulate(PLAY, hanging().seeds(20), restart_sometimes);
    let Some((has_passed, output)) = in_own_program(&[], inner) else { return };
    assert!(!has_passed);
    assert_has(&output, "an_endless_loop_under_simulate_ends_the_program failed");
    assert_has(&output, "n1 has spent 500 ms on one input");
    assert_has(&output, "set NETSPLIT_SEED=3.");
}

#[test]
fn the_time_between_steps_raises_no_alarm() {
    sweep(PLAY, echo().seeds(2).step_timeout("200 ms"), |cluster| {
        cluster.run("100 ms");
        thread::park_timeout(Duration::from_millis(800));
    });
}

fn empty_folder(name: &str) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("failures").join(name);
    _ = fs::remove_dir_all(&folder);
    folder
}

fn page_of(report: &str) -> String {
    let path = report.lines().find_map(|line| line.strip_prefix("This report and its pictures are in ")).expect("a file");
    fs::read_to_string(path).unwrap()
}

#[test]
fn a_failure_is_one_file_with_the_report_the_pictures_and_the_link() {
    let folder = empty_folder("split-brain");
    let options = Options::new().program::<primary_backup::Server>().seeds(50).threads(3).failure_folder(&folder);
    let report = failure_of_sweep(PLAY, options, |cluster| _ = cluster.nemesis("10 s"));
    assert_eq!(fs::read_dir(&folder).unwrap().count(), 1);
    assert_has(&report, "a_failure_is_one_file_with_the_report_the_pictures_and_the_link-seed-");
    let page = page_of(&report);
    assert_has(&page, "This run was shrunk");
    assert_has(&page, &format!("<a href=\"{}\">", link_in(&report)));
    for view in ["Cluster", "History", "Space-time"] {
        assert_has(&page, &format!("<h2>{view}</h2><div class=wide><svg"));
    }
    assert!(!page.contains("<h2>Log"), "this node shows no log");
}

#[test]
fn each_failure_has_its_own_file_in_which_text_stays_text() {
    let folder = empty_folder("texts");
    let options = Options::new().failure_folder(&folder).base("\"><b>");
    let page = page_of(&failure("raft/play", options.clone(), |_| panic!("</pre><script>alert(1)</script>")));
    assert_has(&page, "&lt;/pre&gt;&lt;script&gt;");
    assert_has(&page, "<h2>Log");
    assert!(!page.contains("<script") && !page.contains("<b>"));

    let expire = |cluster: &Cluster<'_>| _ = cluster.within("1 ms", "S1.term = 9");
    assert_has(&page_of(&failure("raft/play", options.clone(), expire)), "<h1>Not within 1 ms");
    simulate("raft/play", options.seed(2), |cluster| assert!(catch_unwind(AssertUnwindSafe(|| expire(cluster))).is_err()));
    assert_eq!(fs::read_dir(&folder).unwrap().count(), 2, "a failure that the test catches has no file");
}

#[test]
fn a_folder_that_cannot_be_made_keeps_the_report() {
    let report = failure(PLAY, echo().failure_folder("Cargo.toml/failures"), |_| panic!("the cause"));
    assert_has(&report, "the cause\n\nSeed 1 of");
    assert_has(&report, "This report cannot be written to Cargo.toml/failures: ");
}
