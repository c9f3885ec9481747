//! Raft logs: how a line is split into time, server and text, in homework and in the logs of libraries. All lines are invented.

use netsplit_import::traces::{Imported, Importer, Options, Trace};
use netsplit_shared_views::trace_checks::checks;
use netsplit_words::Lang;

fn import(files: &[&str], expects_raft: bool) -> Imported {
    let mut importer = Importer::new(Options { format: None, parser: None, delimiter: None });
    if expects_raft {
        importer.expect_raft_log();
    }
    for (n, file) in files.iter().enumerate() {
        importer.next_file(&format!("file{n}.log"));
        importer.push(file.as_bytes());
    }
    importer.close();
    while !importer.work(&mut || true).done {}
    importer.into_imported()
}

fn open(files: &[&str]) -> Trace {
    let mut imported = import(files, false);
    assert!(imported.traces.len() == 1 && !imported.partial(), "{files:?}: {:?}", crate::foreign::found(&imported));
    imported.traces.remove(0)
}

fn hosts(trace: &Trace) -> String {
    let mut names = Vec::from_iter(trace.hosts.iter().map(|host| host.name.as_str()));
    names.sort_unstable();
    names.join(" ")
}

/// The statuses of election safety and of one vote per term. Any other property with evidence follows by name.
fn statuses(trace: &Trace) -> String {
    let rows = checks(Lang::En, trace);
    let status = |property| rows.iter().find(|row| row.property == property).map_or("none", |row| row.status);
    let others = rows.iter().filter(|row| !row.evidence.is_empty() && !["election-safety", "one-vote"].contains(&row.property));
    Vec::from_iter([status("election-safety"), status("one-vote")].into_iter().chain(others.map(|row| row.property))).join(" ")
}

fn judged(files: &[&str]) -> String {
    statuses(&open(files))
}

fn arrows(trace: &Trace) -> usize {
    trace.events.iter().map(|event| trace.parents(event).len()).sum()
}

const NINE_US: u64 = 9 * 3_600_000_000;

#[test]
fn a_prefix_has_its_parts_in_any_order() {
    for prefix in [
        "09:00:00 [vote handler] Server [1]",
        "09:00:00 [INFO] [vote handler] (ticker) raft.go:88: S1",
        "09:00:00 raft.go:88: info RequestVote: node 1",
        "[Raft] 09:00:00 Raft server 1",
        "WARN 09:00:00 Leader S1",
        "I0304 09:00:00.000000    4711 raft.go:88] S1",
        "[09:00:00 S1]",
        "S1 09:00:00 [INFO]",
        "09:00:00 Raft: [Id: 1 | Term: 2 | Candidate] -",
        "09:00:00 [Term 2 Server 1]",
        "09:00:00 [Server 1, Term 2]:",
        "09:00:00 {Node 1}",
        "09:00:00 [1][2]",
        "09:00:00 [1-0-2]:",
        "09:00:00 [1]|[t2]|[Candidate]",
        "09:00:00 Peer 1(2,Candidate):",
        "09:00:00 1(term 2)",
        "09:00:00 term == 2 id == 1",
        "09:00:00 rf.me=1,",
        "09:00:00 1",
        "09:00:00 [term:2, commit:4, me:1]",
        "09:00:00 [S1-T2]",
        "09:00:00 [4711] startElection S1",
    ] {
        let trace = open(&[&format!("{prefix} becomes leader in term 2")]);
        let event = &trace.events[0];
        assert_eq!(
            (event.at_us, trace.host(event), trace.message(event)),
            (Some(NINE_US), "S1", "becomes leader in term 2"),
            "{prefix}"
        );
    }
}

#[test]
fn a_term_in_the_prefix_counts() {
    for prefix in
        ["000120 T0002 VOTE S?", "09:00:00 [Id: ? | Term: 2 | Leader]", "[?]|[t2]", "?(term 2)", "[vote handler] [T2] S?"]
    {
        let log = ["0", "1"].map(|id| format!("{} becomes leader\n", prefix.replace('?', id))).concat();
        assert_eq!(judged(&[&log]), "violated unknown", "{prefix}");
    }
}

#[test]
fn a_double_vote_behind_a_tag_of_two_words_is_found() {
    let log = "2025/03/04 09:00:01 Server [0] becomes candidate in term 1\n\
        2025/03/04 09:00:01 [vote handler] Server [1] votes for S0 in term 1\n\
        2025/03/04 09:00:01 [vote handler] Server [1] votes for S2 in term 1\n\
        2025/03/04 09:00:01 Server [0] becomes leader in term 1";
    assert_eq!(judged(&[log]), "passes violated");
    assert_eq!(judged(&[&log.replace("[vote handler] Server [1]", "Server [1] [vote handler]")]), "passes violated");
}

#[test]
fn a_log_without_times_is_checked_by_its_lines_and_gets_no_times() {
    let log = "Test (3A): x ...\nS0 becomes candidate in term 1\nS2 becomes candidate in term 1\nS1 votes for S0 in term 1\n\
        S0 becomes leader in term 1\nS1 votes for S2 in term 1\nS2 becomes leader in term 1";
    let trace = open(&[log]);
    assert_eq!((statuses(&trace).as_str(), trace.timed), ("violated violated", false));
    assert!(trace.events.len() == 6 && trace.events.iter().all(|event| event.at_us.is_none()));
    // S2's line comes first, so S1 has logged its old term. By their depth in the trace, the lines would be in another order.
    let late = "S2 waits\nS2 waits\nS2 waits\nS1 votes for S0 in term 1\nS2 is in term 2\nS1 votes for S2 in term 1";
    assert_eq!(judged(&[late]), "unknown unknown");
}

#[test]
fn the_order_of_files_without_times_decides_nothing() {
    let old_term = ["S1 votes for S0 in term 1\nS1 votes for S2 in term 1", "S2 becomes candidate in term 2"];
    let leaders = ["S0 becomes leader in term 2", "S1 becomes candidate in term 1\nS1 becomes leader in term 2"];
    let healthy = ["S0 becomes candidate in term 1\nS0 becomes leader in term 1", "S1 votes for S0 in term 1"];
    for ([a, b], expected) in [(old_term, "unknown unknown"), (leaders, "violated unknown"), (healthy, "passes passes")] {
        for trace in [open(&[a, b]), open(&[b, a])] {
            assert_eq!((statuses(&trace).as_str(), arrows(&trace)), (expected, 0), "{a}");
        }
    }
}

#[test]
fn other_text_without_times_is_a_raft_log_only_if_the_user_says_so() {
    for text in ["1 cup of flour\n2 eggs", "Node 1 becomes leader\nNode 2 becomes follower", "S1 starts\nS2 starts"] {
        assert_eq!(crate::foreign::found(&import(&[text], false)), [("unknown-form", 1, 1)], "{text}");
        assert_eq!(import(&[text], true).traces[0].events.len(), 2, "{text}");
    }
    assert_eq!(crate::foreign::found(&import(&["hello"], true)), [("raft-no-lines", 0, 0)]);
}

#[test]
fn a_line_without_a_time_among_timed_lines_is_kept_if_it_reports_a_leader() {
    let log = "09:00:00 S0 becomes leader in term 2\n09:00:00 S1 has the log\n1 2 3\n09:00:00 S1 waits\n09:00:00 S1 waits\n";
    assert_eq!(open(&[log]).events.len(), 4);
    assert_eq!(judged(&[&format!("{log}S1 becomes leader in term 2")]), "violated unknown");
}

#[test]
fn a_skipped_line_about_a_leader_prevents_a_pass() {
    let log = "09:00:00 S0 becomes leader in term 2\n09:00:00 the network is reliable\n";
    assert_eq!(judged(&[log]), "passes unknown");
    let trace = open(&[&format!("{log}09:00:00 at last somebody became leader in term 2")]);
    assert_eq!(statuses(&trace), "unknown unknown");
    assert_eq!(Vec::from_iter(trace.findings.listed.iter().map(|found| (found.code, found.line))), [("raft-unread", 3)]);
}

const A: &str = "1a2b3c4d5e6f7081";
const B: &str = "2222222222222222";
const C: &str = "c7c8d9e0f1a2b3c";

/// An election with a pre-vote, then a restart of B. Capital letters stand for ids, and the first one logs the line.
const ETCD: &str = "B became follower at term 0\nnewRaft B [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]\n\
    B became follower at term 1\nC became pre-candidate at term 4\n\
    B [logterm: 4, index: 9, vote: 0] cast MsgPreVote for C [logterm: 4, index: 9] at term 4\n\
    B [logterm: 4, index: 9, vote: 0] cast MsgPreVote for A [logterm: 4, index: 9] at term 4\n\
    A became candidate at term 5\nA received MsgVoteResp from A at term 5\n\
    A [logterm: 4, index: 9] sent MsgVote request to B at term 5\n\
    B [term: 4] received a MsgVote message with higher term from A [term: 5]\nB became follower at term 5\n\
    B [logterm: 4, index: 9, vote: 0] cast MsgVote for A [logterm: 4, index: 9] at term 5\n\
    B [logterm: 4, index: 9, vote: A] rejected MsgVote from C [logterm: 4, index: 9] at term 5\n\
    A received MsgVoteResp from B at term 5\nA became leader at term 5\nraft.node: B elected leader A at term 5\n\
    B became follower at term 6\nB became follower at term 5\n\
    newRaft B [peers: [A,B,C], term: 5, commit: 9, applied: 0, lastindex: 9, lastterm: 5]\n";

/// Layouts of a line: `?` is the message, `#` the seconds and `@` the machine.
const ETCD_FORMS: [&str; 12] = [
    "2025-03-04 09:00:#.000000 I | raft: ?",
    "raft2025/03/04 09:00:# INFO: ?",
    "Mar 04 09:00:# @ etcd[812]: ?",
    "Mar 04 10:00:00 @ etcd[812]: raft2025/03/04 09:00:# INFO: ?",
    "@  | 2025-03-04 09:00:#.000000 I | raft: ?",
    r#"{"level":"info","ts":"2025-03-04T09:00:#.000Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"?"}"#,
    r#"{"level":"info","ts":17410788#.0,"caller":"raft/raft.go:700","msg":"?"}"#,
    r#"[pod/@/etcd] {"level":"info","ts":"2025-03-04T10:00:#.000+0100","logger":"raft","msg":"?"}"#,
    r#"2025-03-04T09:00:59.1Z stderr F {"level":"info","ts":"2025-03-04T09:00:#Z","msg":"?"}"#,
    r#"{"log":"2025-03-04 09:00:#.000000 I | raft: ?\n","stream":"stderr","time":"2025-03-04T09:00:59Z"}"#,
    "2025-03-04T09:00:#.000Z\tINFO\traft\tetcdserver/zap_raft.go:77\t?",
    r#"time="2025-03-04T09:00:#Z" level=info msg="?" module=raft"#,
];

fn line(form: &str, second: usize, machine: &str, message: &str) -> String {
    form.replace('#', &format!("{second:02}")).replacen('@', machine, usize::from(!form.starts_with('{'))).replace('?', message)
        + "\n"
}

/// The lines of the members that `keep` lists. B's clock is `skew` seconds ahead.
fn etcd(form: &str, script: &str, keep: &str, skew: usize) -> String {
    let written = script.lines().enumerate().filter_map(|(n, message)| {
        let own = message.split(' ').find(|word| ["A", "B", "C"].contains(word)).filter(|own| keep.contains(own))?;
        let message = message.replace('A', A).replace('B', B).replace('C', C);
        Some(line(form, n + if own == "B" { skew } else { 0 }, &format!("etcd-{own}"), &message))
    });
    written.collect()
}

#[test]
fn etcd_is_read_in_all_forms_from_one_file_or_several() {
    for form in ETCD_FORMS {
        let trace = open(&[&etcd(form, ETCD, "ABC", 0)]);
        assert_eq!((hosts(&trace), arrows(&trace), trace.timed), (format!("{A} {B} {C}"), 2, true), "{form}");
        let first = &trace.events[0];
        assert_eq!(first.at_us.map(|at_us| at_us % 86_400_000_000), Some(NINE_US), "{form}");
        assert!(trace.message(first).starts_with(&format!("{B} became follower at term 0")), "{form}");
        for (planted, expected) in [
            ("", "passes passes"),
            ("C became leader at term 5", "violated passes"),
            ("raft.node: B changed leader from A to C at term 5", "violated passes"),
            ("B [logterm: 4, index: 9, vote: 0] cast MsgVote for C [logterm: 4, index: 9] at term 5", "passes violated"),
        ] {
            let script = format!("{ETCD}{planted}");
            let [a, b, c] = ["A", "B", "C"].map(|own| etcd(form, &script, own, 30));
            for files in [&[&*etcd(form, &script, "ABC", 0)][..], &[&b, &c, &a], &[&format!("{c}{a}{b}")]] {
                assert_eq!(judged(files), expected, "{form}: {planted}");
            }
        }
    }
}

#[test]
fn other_lines_of_etcd_belong_to_the_only_member_of_their_file() {
    let other = "2025-03-04 09:00:40.000000 W | etcdserver: a request took too long\n";
    let [a, b] = ["A", "B"].map(|own| etcd(ETCD_FORMS[0], ETCD, own, 0));
    let trace = open(&[&format!("{}{a}", other.repeat(600)), &b]);
    assert_eq!(Vec::from_iter(trace.hosts.iter().map(|host| host.events.len())), [605, 13]);
    let mixed = import(&[&format!("{a}{b}{other}")], false);
    assert_eq!((mixed.traces[0].events.len(), crate::foreign::found(&mixed)[1]), (18, ("raft-no-server", 19, 1)));
}

#[test]
fn leaders_of_different_clusters_are_no_violation() {
    let starts = |member, cluster| format!("09:00:00 I | etcdserver: starting member {member} in cluster {cluster}\n");
    let leads = |member| format!("09:00:01 I | raft: {member} became leader at term 2\n");
    let two = import(&[&[starts(A, "aa01"), starts(B, "bb02"), leads(A), leads(B)].concat()], false);
    assert_eq!(Vec::from_iter(two.traces.iter().map(statuses)), ["passes unknown"; 2]);
    let wiped = "A became leader at term 2\nA became follower at term 0\nB became follower at term 1\nB became follower at term 0\n\
        B became leader at term 2";
    assert_eq!(judged(&[&etcd(ETCD_FORMS[0], wiped, "AB", 0)]), "unknown unknown");
}

#[test]
fn a_victory_behind_an_unknown_prefix_prevents_a_pass() {
    let log = format!("{}said the other one, {C} became leader at term 5", etcd(ETCD_FORMS[0], ETCD, "ABC", 0));
    assert_eq!(judged(&[&log]), "unknown unknown");
}

/// One server's lines in each generation of hashicorp/raft: follower, candidate, vote, victory, leader. `$` is the address and
/// `%` the term.
const HASHICORP: [(&str, [&str; 5]); 5] = [
    ("2025-03-04T09:00:#.000Z [INFO]  agent.server.raft: ?", HCLOG),
    ("Mar 04 09:00:# @ vault[9]: 2025-03-04T09:00:#.000Z [INFO]  storage.raft: ?", HCLOG),
    ("@  |     2025-03-04T09:00:#.000Z [INFO]  nomad.raft: ?", HCLOG),
    (
        "    2025/03/04 09:00:# [INFO] raft: ?",
        [
            r#"Node at $ [Follower] entering Follower state (Leader: "")"#,
            "Node at $ [Candidate] entering Candidate state in term %",
            "Vote granted from VOTER in term %. Tally: 2",
            "Election won. Tally: 2",
            "Node at $ [Leader] entering Leader state",
        ],
    ),
    (
        r#"{"@level":"info","@message":?,"@module":"agent.server.raft","@timestamp":"2025-03-04T09:00:#.000000Z"}"#,
        [
            r#""entering follower state","follower":{},"leader-address":"""#,
            r#""entering candidate state","node":{},"term":%"#,
            r#""vote granted","from":"VOTER","tally":2,"term":%"#,
            r#""election won","tally":2,"term":%"#,
            r#""entering leader state","leader":{}"#,
        ],
    ),
];
const HCLOG: [&str; 5] = [
    r#"entering follower state: follower="Node at $ [Follower]" leader-address= leader-id="#,
    r#"entering candidate state: node="Node at $ [Candidate]" term=%"#,
    "vote granted: from=VOTER term=% tally=2",
    "election won: term=% tally=2",
    r#"entering leader state: leader="Node at $ [Leader]""#,
];

/// The first `steps` lines of server `n`'s election.
fn election((form, messages): (&str, [&str; 5]), n: usize, term: usize, voter: &str, steps: usize) -> String {
    let fill =
        |message: &str| message.replace('$', &format!("10.0.0.{n}:8300")).replace('%', &term.to_string()).replace("VOTER", voter);
    messages[..steps].iter().map(|message| line(form, n * 10, &format!("server-{n}"), &fill(message))).collect()
}

#[test]
fn hashicorp_is_read_in_all_forms_from_one_file_or_several() {
    for form in HASHICORP {
        let (first, is_json) = (election(form, 1, 5, "id-3", 5), form.0.starts_with('{'));
        for (second, expected) in [
            (election(form, 2, 6, "id-3", 5), "passes passes"),
            (election(form, 2, 5, "id-2", 3), "passes passes"),
            (election(form, 2, 5, "id-4", 5), "violated passes"),
            (election(form, 2, 5, "id-3", 3), "passes violated"),
        ] {
            let trace = open(&[&first, &second]);
            let names = if is_json { "file0 file1" } else { "10.0.0.1:8300 10.0.0.2:8300" };
            assert_eq!((statuses(&trace).as_str(), hosts(&trace).as_str()), (expected, names), "{second}");
            if !is_json {
                assert_eq!(judged(&[&format!("{first}{second}")]), expected, "{second}");
            }
        }
    }
}

#[test]
fn lines_that_cannot_be_told_apart_prevent_a_pass() {
    let json = [1, 2].map(|n| election(HASHICORP[4], n, 5, &format!("id-{n}"), 5)).concat();
    assert_eq!(judged(&[&json]), "unknown unknown");
    let form = HASHICORP[0];
    let candidates = [1, 2].map(|n| election(form, n, 5, "", 2)).concat();
    let [vote, won, leads] =
        ["vote granted: from=id-3 term=5 tally=2", "election won: term=5 tally=2", &HCLOG[4].replace('$', "10.0.0.1:8300")]
            .map(|message| line(form.0, 30, "", message));
    assert_eq!(judged(&[&format!("{candidates}{vote}{won}{leads}")]), "passes unknown");
    assert_eq!(judged(&[&format!("{candidates}{vote}{won}{won}{leads}")]), "unknown unknown");
}

#[test]
fn a_pre_vote_is_no_vote() {
    let form = HASHICORP[0];
    let pre_vote = line(form.0, 30, "", "pre-vote granted: from=id-3 term=5 tally=1");
    assert_eq!(judged(&[&election(form, 1, 5, "id-3", 5), &(election(form, 2, 5, "", 2) + &pre_vote)]), "passes passes");
}

#[test]
fn a_level_or_a_component_is_never_a_host() {
    for lines in [
        ["I | etcdserver: starts", "W | store: is slow"],
        ["I starts now", "W is slow"],
        ["[INFO]  agent.server.raft: starts", "[ERR] agent: is slow"],
        ["INF raft starts", "WRN raft is slow"],
        ["INFO [main] starts", "INFO [main] is slow"],
        ["INFO:root:starts", "WARNING:root:is slow"],
        ["INFO org.shop.Cart - starts", "WARN shop::disk: is slow"],
    ] {
        let log = lines.map(|line| format!("09:00:00 {line}\n")).concat();
        assert_eq!([hosts(&open(&[&log])), hosts(&open(&[&log, &log]))], ["file0", "file0 file1"], "{log}");
    }
    for (lines, expected) in [
        (["I | node1: starts", "W | node2: is slow"], "node1 node2"),
        (["INFO [main] node1: starts", "INFO [main] node2: is slow"], "node1 node2"),
        (["[D] starts", "[E] is slow"], "D E"),
        (["etcd-1: starts", "consul.example.com: is slow"], "consul.example.com etcd-1"),
    ] {
        assert_eq!(hosts(&open(&[&lines.map(|line| format!("09:00:00 {line}\n")).concat()])), expected);
    }
}

#[test]
fn files_of_single_servers_are_joined_by_their_headings() {
    let file = |id: u32, term: u32| {
        let test = |term| format!("000100 INFO S{id} starts\nTest (3A): x ...\n003000 LEAD S{id} becomes leader T{term}\n");
        format!("{}  ... Passed\n{}", test(id + 1), test(term))
    };
    let all = |files: [String; 2]| Vec::from_iter(import(&[&files[0], &files[1]], true).traces.iter().map(statuses));
    assert_eq!(all([file(0, 5), file(1, 5)]), ["passes unknown", "violated unknown"]);
    assert_eq!(all([file(0, 2), file(1, 1)]), ["passes unknown"; 2]);
    // The same server in two files ran twice.
    assert_eq!(all([file(0, 5), file(0, 5)]), ["passes unknown"; 4]);
}

#[test]
fn two_leaders_are_found_behind_more_prefixes() {
    for line in [
        "09:00:00 vote handler S? becomes leader in term 2",
        "09:00:00 RequestVote handler: server ? becomes leader in term 2",
        "09:00:00 In term 2, server ? becomes leader",
        "09:00:00 节点?成为leader，任期2",
        "INFO:root:Node ? becomes leader in term 2",
        "INFO:node?:becomes leader in term 2",
        "[2025/03/04 09:00:00.100 +08:00] [INFO] [raft.go:765] [\"a1b2c3d4e5f6071? became leader at term 2\"]",
    ] {
        let log = ["0", "1"].map(|id| line.replace('?', id) + "\n").concat();
        assert_eq!(judged(&[&log]), "violated unknown", "{line}");
    }
    let log = "09:00:00 S0 becomes leader in term 2\n09:00:00 vote from S1, becomes leader in term 2";
    assert_eq!(hosts(&open(&[log])), "S0");
}
