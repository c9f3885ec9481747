//! Raft homework: what its lines state, and what they do and do not prove.

use netsplit_import::traces::{Importer, Options, Trace};
use netsplit_shared_views::trace_checks::checks;
use netsplit_words::Lang;

const EXAMPLE: &str = include_str!("../../../examples/traces/raft-homework.log");

fn open(files: &[&str]) -> Vec<Trace> {
    let mut importer = Importer::new(Options { format: None, parser: None, delimiter: None });
    for (n, file) in files.iter().enumerate() {
        importer.next_file(&n.to_string());
        importer.push(file.as_bytes());
    }
    importer.close();
    while !importer.work(&mut || true).done {}
    importer.into_imported().traces
}

/// The verdicts that have evidence, with its lines. Lines that were not understood are the subject of `raft_wording`.
fn conflicts(log: &str) -> String {
    let rows = open(&[log]).into_iter().flat_map(|trace| checks(Lang::En, &trace)).filter(|row| !row.evidence.is_empty());
    let rows = rows.filter(|row| !row.text.contains("These lines"));
    let told = rows
        .map(|row| format!("{} {} {:?}", row.property, row.status, Vec::from_iter(row.evidence.iter().map(|event| event.line))));
    Vec::from_iter(told).join("; ")
}

/// A test's log from `S0 text | S1 text`. The first of these is line 2.
fn test(lines: &str) -> String {
    format!("Test (3A): x ...\n12:00:00 {}", lines.replace(" | ", "\n12:00:00 "))
}

fn arrows(trace: &Trace) -> Vec<(u32, u32)> {
    trace.events.iter().flat_map(|to| trace.parents(to).iter().map(|from| (trace.events[*from as usize].line, to.line))).collect()
}

#[test]
fn the_example_has_its_messages_and_two_leaders() {
    assert_eq!(arrows(&open(&[EXAMPLE])[0]), [(3, 5), (5, 6), (9, 10), (11, 12), (16, 17), (17, 18), (20, 21)]);
    assert_eq!(conflicts(EXAMPLE), "election-safety violated [7, 19]; one-vote violated [5, 17]");
}

#[test]
fn files_of_servers_are_merged_and_files_of_runs_are_not() {
    let of = |host| Vec::from_iter(EXAMPLE.lines().filter(|line| line.get(12..14) == Some(host))).join("\n");
    assert_eq!(arrows(&open(&[&of("S2"), &of("S1"), &of("S0")])[0]).len(), 7);
    assert_eq!(open(&[EXAMPLE, EXAMPLE]).len(), 2);
}

#[test]
fn an_unlogged_reply_leaves_where_its_request_arrived() {
    let log = "000100 LOG1 S0 sends heartbeat to S1\n000110 LOG2 S1 got a heartbeat\n000120 LOG1 S0 <- S1 ok";
    assert_eq!(arrows(&open(&[log])[0]), [(1, 2), (2, 3)]);
}

#[test]
fn common_prefixes_name_the_server() {
    for prefix in [
        "000120 LEAD S1",
        "\u{1b}[31m000120 lead s1\u{1b}[0m",
        "2026/03/01 12:00:00 000120 LEAD S1",
        "2026/03/01 12:00:00.000120 raft.go:88: [Server 1]",
        "12:00:00.120 [INFO] node-1:",
        "[12ms] [1]",
        "12:00:00 rf[1]",
        "12:00:00 me:1",
        "Dec 25 11:02:03 node1 raft[77]:",
        "Dec  5 11:02:03 laptop raft: S1",
        "0.012\tS1",
    ] {
        let traces = open(&[&format!("{prefix} becomes leader in term 2\r\n")]);
        let read = traces.first().map(|trace| (trace.host(&trace.events[0]), trace.message(&trace.events[0])));
        assert_eq!(read, Some(("S1", "becomes leader in term 2")), "{prefix}");
    }
}

#[test]
fn only_a_servers_own_victory_makes_it_leader() {
    let with = |text| conflicts(&format!("000100 LEAD S0 became leader at T2\n000200 LEAD S1 {text}"));
    for text in [
        "has a majority for T2 (2), converting to Leader",
        "T2 Candidate -> Leader",
        "won the election of term=2",
        "term:2 votes:3 becomes leader",
        "T2 has enough votes becomes leader",
        "becomes leader (2/3) T2",
        "becomes leader (2 votes) T2",
        "[ticker] becomes leader T2",
        "becomeLeader T2",
        "[currentTerm=2] becomes leader",
        "state changed: Candidate -> Leader, T2",
        "T2 switch role: leader",
        "T2 convertToLeader",
        "T2 becomes leader lastLogIndex=0",
        "T2 changes state to leader",
    ] {
        assert_eq!(with(text), "election-safety violated [1, 2]", "{text}");
    }
    for text in [
        "cannot become leader in T2",
        "sees S0 become leader in T2",
        "T2 elected leader: S0",
        "T2 changes from leader to follower",
        "is leader: false, T2",
        "won the pre-vote election T2",
        "T2 leader changed",
        "T2 changes leader",
        "T2 switches to the new leader",
        "is leader, sees higher term 2",
        "is leader and received term 2",
        "got heartbeat from 0, is leader for term 2",
        "T2 turns to the new leader, S0",
        "became leader T3, last log term 2",
    ] {
        assert_eq!(with(text), "", "{text}");
    }
}

#[test]
fn only_a_granted_vote_counts() {
    let with = |text| conflicts(&format!("000100 VOTE S1 votes for S0 at T2\n000200 VOTE S1 {text}"));
    assert_eq!(with("grants its vote to S2, term 2"), "one-vote violated [1, 2]");
    assert_eq!(with("got a request from S2, votes for S2 T2"), "one-vote violated [1, 2]");
    for text in [
        "gives its vote to S2 T2",
        "casts a vote for 2 T2",
        "grants S2 its vote T2",
        "grants the vote request from S2 T2",
        "[RequestVote] votes for C2 T2",
        "vote for 2 at T2",
        "-> S2 granting vote T2",
        "T2 votes for S2 to become leader",
        "T2 vote for S2 is granted",
        "T2 granted, vote to 2",
    ] {
        assert_eq!(with(text), "one-vote violated [1, 2]", "{text}");
    }
    assert_eq!(with("T2 timeout, votes for itself"), "one-vote unknown [1, 2]");
    for text in [
        "<- S2 reply T2, voted for S3",
        "T2 vote for S2: granted=0",
        "denies vote for S2 T2",
        "sends request vote to S2 T2",
        "grants pre-vote to S2 T2",
        "voted for -1 T2",
        "T2 vote for S2 withheld",
        "T2 counted, votes for 2 of 3",
        "[askVote] vote for 2 T2",
        "T2 vote for S2, declined",
        "T2 vote to S2, granted: true",
        "T2 grants vote for 2 to S0",
    ] {
        assert_eq!(with(text), "", "{text}");
    }
}

#[test]
fn entries_are_compared() {
    let both = |a, b| conflicts(&format!("000100 LEAD S0 becomes leader T2\n000200 INFO S0 {a}\n000300 INFO S1 {b}"));
    assert_eq!(both("applies index=3 cmd=7", "applied command 8 at index 3"), "state-machine-safety violated [2, 3]");
    for text in ["applies index 3 cmd=?, commit index 5", "commits index 3 cmd=?", "applies index 3 cmd={Append k ?}"] {
        let log = format!("S0 {} | S1 {}", text.replace('?', "7"), text.replace('?', "8"));
        assert_eq!(conflicts(&test(&log)), "state-machine-safety violated [2, 3]", "{text}");
    }
    assert_eq!(both("applies index=3 cmd=0xc01", "applies index=3 cmd=0xc02"), "");
    for text in [
        "command 7 to be committed at index 3",
        "Start cmd=7 index=3, last applied is 0",
        "new entry index=3 cmd=7 committed=1 applied=1",
        "committed index 3, next cmd=7",
        "applies index=3 cmd=81...",
        "applies cmd=7, commit index 3",
        "applies cmd=7, last log index 3",
        "applies cmd=7 after index 3",
        "applies entry {3 7} cmd=7",
        "applies index 3, log [{Command:1} {Command:4}]",
    ] {
        assert_eq!(both(text, "applies index=3 cmd=8123"), "", "{text}");
    }
    assert_eq!(both("appends index=3 T2 cmd=7", "appends index=3 T2 cmd=8"), "log-matching violated [2, 3]");
    assert_eq!(both("appends index=3 T2 cmd=7", "appends index=3 T3 cmd=8"), "");
    assert_eq!(both("commitIndex=4 T2", "becomes leader T3, lastLogIndex=3"), "leader-completeness violated [2, 3]");
    assert_eq!(both("commitIndex=4 T2", "becomes leader T3, lastLogIndex=4"), "");
}

#[test]
fn two_tests_or_a_missing_term_prove_nothing() {
    let (a, b) = ("003000 LEAD S0 becomes leader T1", "043000 LEAD S1 becomes leader T1");
    assert_eq!(conflicts(&format!("Test (3A): x ...\n{a}\nTest (3A): x ...\n{b}")), "");
    assert_eq!(conflicts(&format!("{a}\n{b}")), "election-safety unknown [1, 2]");
    assert_eq!(conflicts(&format!("{a}\n003100 LEAD S1 becomes leader")), "election-safety unknown [2]");
    assert_eq!(Vec::from_iter(checks(Lang::En, &open(&["000100 TIMR S0 idle"])[0]).iter().map(|row| row.status)), ["unknown"; 7]);
}

#[test]
fn loose_logging_of_a_correct_election_is_no_violation() {
    for lines in [
        "S1 T0 votes for S0 | S1 T1 votes for itself | S1 T1 votes for S2",
        "S1 T1 votes for S0 | S2 T2 asks for votes | S1 T1 votes for S2",
        "S1 T1 votes for S2 | S0 T1 becomes leader | S1 becomes follower, T1, voted for S0",
        "S1 T1 votes for S0 | S2 T1 votes for S0 | S0 T1 vote granted for S1 | S0 T1 vote granted for S2",
        "S0 T1 becomes candidate | S1 T2 votes for itself | S1 T1 votes for S0 | S1 T2 votes for S2",
        "S0 T1 becomes leader | S1 T1 becomes leader | S1 serves shard 3",
    ] {
        let found = conflicts(&test(lines));
        assert!(found.contains("unknown") && !found.contains("violated"), "{lines}: {found}");
    }
    assert_eq!(conflicts(&test("[G100] S0 T1 becomes leader | [G101] S1 T1 becomes leader")), "");
}

#[test]
fn the_term_may_come_before_the_server() {
    for prefix in ["[T2] S", "Term 002: Candidate ", "[term 2]:peer ", "term: 2, server ", "T 2: "] {
        let log = test(&format!("{prefix}0 becomes leader | {prefix}1 becomes leader"));
        assert_eq!(conflicts(&log), "election-safety violated [2, 3]", "{prefix}");
    }
}

#[test]
fn a_vote_without_a_term_takes_its_candidates() {
    let with =
        |term| test(&format!("S0 becomes candidate T1 | S1 votes for S0 | S2 becomes candidate T{term} | S1 votes for S2"));
    assert_eq!([conflicts(&with(1)), conflicts(&with(2))], ["one-vote unknown [3, 5]", ""]);
}

#[test]
fn a_warning_without_a_time_leaves_the_files_of_etcd_in_order() {
    let older = "[WARNING] A flag is deprecated
2025-03-04 09:00:05.084102 I | etcdserver: starting member 8e9e05c52164694d in cluster aa01
raft2025/03/04 09:00:05 INFO: 8e9e05c52164694d became leader at term 2\n";
    let newer = older.replace("09:00", "09:30").replace("term 2", "term 3");
    let trace = open(&[&newer, older]).remove(0);
    assert!(trace.timed);
    let rows = checks(Lang::En, &trace);
    assert!(rows.iter().all(|row| row.evidence.is_empty()), "{rows:?}");
    assert_eq!(rows.iter().filter(|row| row.text.contains("does not log its entries")).count(), 4);
}
