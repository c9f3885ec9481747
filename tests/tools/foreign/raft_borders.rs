//! Raft logs: which lines belong to one run, and that no guess about it gives a pass. All lines are invented.

use netsplit_import::traces::{Imported, Importer, Options, write};
use netsplit_shared_views::trace_checks::{Meaning, Wording, checks, verdict};
use netsplit_words::Lang;

fn import(files: &[&str], parser: Option<&str>) -> Imported {
    let mut importer = Importer::new(Options { format: None, parser: parser.map(str::to_owned), delimiter: None });
    importer.expect_raft_log();
    for (n, file) in files.iter().enumerate() {
        importer.next_file(&format!("n{n}.log"));
        importer.push(file.as_bytes());
    }
    importer.close();
    while !importer.work(&mut || true).done {}
    importer.into_imported()
}

fn statuses(imported: &Imported) -> String {
    Vec::from_iter(imported.traces.iter().map(|trace| verdict(Lang::En, trace, &[]).status)).join(" ")
}

/// The status of each execution.
fn judged(files: &[&str]) -> String {
    statuses(&import(files, None))
}

/// A way to write the time, from milliseconds.
type Clock = fn(u32) -> String;
const WALL: Clock = |ms| format!("10:00:{:02}.{:03} ", ms / 1000, ms % 1000);
const TICKS: Clock = |ms| format!("{:06} INFO ", ms * 10);
const NONE: Clock = |_| String::new();

/// Lines that are 100 ms apart, from `S0 text | S1 text`.
fn log(clock: Clock, from_ms: u32, lines: &str) -> String {
    (0..).zip(lines.split(" | ")).map(|(n, line)| format!("{}{line}\n", clock(from_ms + n * 100))).collect()
}

fn wins(server: u32, term: u32) -> String {
    format!("S{server} becomes candidate in term {term} | S{server} becomes leader in term {term}")
}

/// A whole cluster's first election.
fn run(clock: Clock, leader: u32) -> String {
    let [first, second] = [1, 2].map(|n| (leader + n) % 3);
    let votes = format!("S{first} votes for S{leader} in term 1 | S{second} votes for S{leader} in term 1");
    log(clock, 100, &format!("S{leader} becomes candidate in term 1 | {votes} | S{leader} becomes leader in term 1"))
}

#[test]
fn a_stray_line_splits_nothing() {
    for strays in [
        ["peer 3 is unreachable"; 2],
        ["Server 8080 started"; 2],
        ["[9090] listening"; 2],
        ["client 7 connects"; 2],
        ["peer 2 is unreachable", "peer 1 is unreachable"],
        ["peer 3 rejected a heartbeat in term 2"; 2],
    ] {
        for (clock, heading) in [(WALL, ""), (TICKS, ""), (NONE, ""), (WALL, "=== RUN TestA\n"), (TICKS, "=== RUN TestA\n")] {
            for (term, expected) in [(2, "violated"), (3, "passes")] {
                let first = log(clock, 100, &format!("{} | {}", strays[0], wins(1, 2)));
                let second = log(clock, 101, &format!("{} | {}", strays[1], wins(2, term)));
                assert_eq!(judged(&[&format!("{heading}{first}"), &format!("{heading}{second}")]), expected, "{first}");
                assert_eq!(judged(&[&format!("{heading}{second}{first}")]), expected, "{first}");
            }
        }
    }
}

#[test]
fn files_that_cover_the_same_time_are_one_execution() {
    for strays in [["S2 is down", "S1 is down"], ["S3 is follower in term 2"; 2]] {
        let first = log(WALL, 100, &format!("{} | {}", strays[0], wins(1, 2)));
        let second = log(WALL, 101, &format!("{} | {}", strays[1], wins(2, 2)));
        assert_eq!(judged(&[&first, &second]), "violated", "{first}");
    }
}

#[test]
fn rotated_files_are_one_execution_in_any_order() {
    let old = log(WALL, 100, &wins(1, 1));
    let new = log(WALL, 5_000, &wins(1, 2));
    for (term, expected) in [(2, "violated"), (3, "passes")] {
        let other = log(WALL, 5_001, &wins(2, term));
        for files in [[&*other, &old, &new], [&new, &old, &other], [&old, &other, &new]] {
            assert_eq!(judged(&files), expected, "{files:?}");
        }
    }
}

#[test]
fn a_run_goes_on_after_midnight_a_late_line_or_a_word_that_resembles_a_result() {
    let with = |between: &str, term| {
        format!("23:59:58 S1 becomes leader in term 2\n{between}\n00:00:01 S2 becomes leader in term {term}\n00:00:02 S1 waits")
    };
    for between in ["", "FAILED to dial", "ok 200", "PASSIVE mode"] {
        assert_eq!([judged(&[&with(between, 2)]), judged(&[&with(between, 3)])], ["violated", "passes"], "{between}");
    }
    let late = log(WALL, 1_000, &wins(1, 1)) + &log(WALL, 100, &format!("S1 waits | {}", wins(1, 2)));
    assert_eq!(judged(&[&late]), "passes");
}

#[test]
fn runs_pass_one_by_one_if_a_heading_or_a_result_divides_them() {
    for clock in [WALL, TICKS, NONE] {
        for (before, after) in [
            ("=== RUN TestA\n", ""),
            ("=== RUN TestA/case\n", ""),
            ("Test (3A): x ...\n", "  ... Passed\n"),
            ("Test: x ...\n", ""),
            ("", "PASS\nok  \tlab/raft\t1.2s\n"),
        ] {
            let [first, second] = [0, 1].map(|leader| format!("{before}{}{after}", run(clock, leader)));
            assert_eq!(judged(&[&first, &second]), "passes passes", "{first}");
            assert_eq!(judged(&[&format!("{first}{second}")]), "passes passes", "{first}");
        }
    }
}

#[test]
fn a_guessed_border_gives_neither_a_pass_nor_a_violation() {
    let sparse = |leader| log(TICKS, 100, &format!("S0 starts | S1 starts | S{leader} becomes leader in term 1"));
    let phase = |name, leader| format!("=== RUN TestA/{name}\n{}", log(WALL, leader * 1_000, &wins(leader, 2)));
    for [first, second] in [[run(TICKS, 0), run(TICKS, 1)], [run(WALL, 0), run(WALL, 1)], [sparse(0), sparse(1)]] {
        assert_eq!(judged(&[&first, &second]), "unknown unknown", "{first}");
        assert_eq!(judged(&[&format!("{first}{second}")]), "unknown unknown", "{first}");
    }
    assert_eq!(judged(&[&run(NONE, 0), &run(NONE, 1)]), "unknown unknown");
    assert_eq!(judged(&[&(phase("split", 1) + &phase("heal", 2))]), "unknown unknown");
    let with_heading = format!("=== RUN TestA\n{}--- PASS: TestA\n", log(WALL, 100, &wins(1, 2)));
    assert_eq!(judged(&[&with_heading, &log(WALL, 100, &wins(2, 2))]), "unknown unknown");
}

#[test]
fn a_guessed_border_hides_no_violation_and_survives_an_export() {
    let broken = run(TICKS, 0) + &log(TICKS, 500, "S1 becomes leader in term 1");
    let imported = import(&[&broken, &run(TICKS, 1)], None);
    assert_eq!(statuses(&imported), "violated unknown");
    assert!(checks(Lang::En, &imported.traces[1]).iter().all(|row| row.status == "unknown"));
    let mut exported = Vec::new();
    write::jsonl(&Vec::from_iter(&imported.traces), &mut exported).unwrap();
    assert_eq!(judged(&[std::str::from_utf8(&exported).unwrap()]), "violated unknown");
}

#[test]
fn two_leaders_under_one_name_do_not_pass() {
    for name in ["[8080]", "[elections]"] {
        let [first, second] = [100, 200].map(|ms| log(WALL, ms, &format!("{name} becomes leader in term 2")));
        assert_eq!(judged(&[&first, &second]), "unknown", "{name}");
    }
    assert_eq!(judged(&[&log(WALL, 100, "S1 becomes leader in term 2 | C2 becomes leader in term 2")]), "unknown");
}

#[test]
fn a_log_whose_only_server_wins_a_term_twice_does_not_pass() {
    for second in ["S1 becomes leader in term 5", "S1 is elected in term 5", "C1 waits | S1 wins term 5"] {
        assert_eq!(judged(&[&log(WALL, 100, &format!("{} | {second}", wins(1, 5)))]), "unknown", "{second}");
    }
    let termless = "S1 becomes candidate in term 5 | S1 becomes leader";
    assert_eq!(judged(&[&log(WALL, 100, &format!("{termless} | {termless}"))]), "unknown");
    assert_eq!(judged(&[&log(WALL, 100, &format!("{} | {}", wins(1, 5), wins(1, 6)))]), "passes");
    let etcd = |second: u32| format!("09:00:0{second} I | raft: 1a2b3c4d5e6f7081 became leader at term 2\n");
    assert_eq!([judged(&[&(etcd(1) + &etcd(1))]), judged(&[&(etcd(1) + &etcd(2))])], ["passes", "unknown"]);
}

#[test]
fn the_replicas_of_dragonboat_are_servers_and_its_shards_are_executions() {
    for indexes in ["", "[f:1,l:9,t:2,c:9,a:9] "] {
        let shown = |lines: &str| log(WALL, 100, lines).replace('[', &format!("I | raft: {indexes}["));
        let election = "[00007:00001] t3 became candidate | [00007:00002] t3 cast vote from n00001 index 9 term 3, log term: 2 | \
                        [00007:00003] t3 became follower | [00007:00001] t3 became leader";
        let with = |line: &str| judged(&[&shown(&format!("{election} | {line}"))]);
        let hosts = &import(&[&shown(election)], None).traces[0].hosts;
        assert_eq!(Vec::from_iter(hosts.iter().map(|host| &host.name)), ["S1", "S2", "S3"]);
        assert_eq!(with("[00007:00003] t4 became leader"), "passes");
        assert_eq!(with("[00007:00003] t3 became leader"), "violated");
        assert_eq!(with("[00007:00002] t3 cast vote from n00003 index 9 term 3, log term: 2"), "violated");
        assert_eq!(with("[00008:00003] t3 became leader"), "passes passes");
    }
}

#[test]
fn a_file_that_is_no_text_keeps_the_others_from_passing() {
    let wide: String = run(WALL, 1).chars().flat_map(|letter| [letter, '\0']).collect();
    assert_eq!(judged(&[&run(WALL, 0), &format!("a remark\n{wide}")]), "unknown");
}

#[test]
fn the_clocks_of_servers_do_not_decide_leader_completeness() {
    let old = log(WALL, 5_000, "S1 becomes leader in term 2 | S1 commitIndex=4 T2");
    for from_ms in [100, 9_000] {
        let with = |last| judged(&[&old, &log(WALL, from_ms, &format!("S2 becomes leader T3, lastLogIndex={last}"))]);
        assert_eq!([with(3), with(4)], ["violated", "passes"]);
    }
}

#[test]
fn a_line_or_a_file_that_is_left_out_prevents_a_pass() {
    let parser = Some(r"(?<timestamp>\d+)~(?<host>\w+)~(?<event>.*)");
    let read = "1~ash~becomes leader in term 2\n";
    let with = |more: &str| statuses(&import(&[&format!("{read}{more}")], parser));
    assert_eq!([with("a remark"), with("elm becomes leader in term 2")], ["passes", "unknown"]);
    assert_eq!(statuses(&import(&[read, "another layout"], parser)), "unknown");
    let named = log(WALL, 100, "[ash] becomes leader in term 2 | [elm] waits");
    assert_eq!([judged(&[&named]), judged(&[&format!("{named}elm becomes leader in term 2")])], ["passes", "unknown"]);

    let test = format!("=== RUN TestA\n{}", run(WALL, 0));
    let unread = format!("{test}at last somebody became leader in term 1\n");
    assert_eq!(judged(&[&format!("{unread}{test}{unread}")]), "unknown passes unknown");
    let own_words = import(&[&format!("{test}the other one rules")], None);
    let rules = [Wording::new(Meaning::Leader, "rules").unwrap()];
    assert_eq!((&*statuses(&own_words), verdict(Lang::En, &own_words.traces[0], &rules).status), ("passes", "unknown"));
    let applied = log(WALL, 500, "S0 applies index=1 cmd=7") + "S1 applies index=1 cmd=8";
    assert_eq!(judged(&[&(test + &applied)]), "violated");
}

#[test]
fn a_leader_of_no_known_cluster_keeps_all_clusters_from_passing() {
    let starts = |n: u32| format!("09:00:00 I | etcdserver: starting member 1a2b3c4d5e6f708{n} in cluster aa0{n}\n");
    let leads = |n: u32| format!("09:00:01 I | raft: 1a2b3c4d5e6f708{n} became leader at term 2\n");
    let known = [starts(1), starts(2), leads(1), leads(2)].concat();
    assert_eq!([judged(&[&known]), judged(&[&(known.clone() + &leads(3))])], ["passes passes", "unknown unknown unknown"]);
}

#[test]
fn a_leader_in_text_that_was_read_as_utf16_prevents_a_pass() {
    let with = |more: &str| judged(&[&format!("{}{more}\n", run(WALL, 0))]);
    for unit in [u16::from_le_bytes, u16::from_be_bytes] {
        for bytes in [&b"S3 became leader"[..], b"Gr\xfc\xe4e\nS3 T1 becomes leader"] {
            let units = Vec::from_iter(bytes.as_chunks().0.iter().map(|pair| unit(*pair)));
            assert_eq!(with(&String::from_utf16_lossy(&units)), "unknown");
        }
    }
    assert_eq!(with("测试已经结束"), "passes");
}
