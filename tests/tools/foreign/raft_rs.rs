//! Logs of the crate `raft` and of TiKV. All lines are invented.

use crate::foreign::forms::{open, open_all};
use netsplit_import::traces::{Imported, Trace};
use netsplit_shared_views::trace_checks::{Meaning, Wording, verdict};
use netsplit_words::Lang;

/// A server, a message, and its keys as `key=value;…`.
type Line = (u8, &'static str, &'static str);
/// The layout of a line, and of one key in it.
type Form = (&'static str, &'static str);

const LEADS: &str = "became leader at term 7";
const FOR_1: &str = "[logterm: 6, index: 9, vote: 0] cast vote for 1 [logterm: 6, index: 9] at term 7";
const FOR_3: &str = "[logterm: 6, index: 9, vote: 1] cast vote for 3 [logterm: 6, index: 9] at term 7";
const HIGHER: &str = "received a message with higher term from 3";
const ELECTION: [Line; 8] = [
    (1, "became follower at term 6", "term=6"),
    (1, "newRaft", "last term=5;term=6"),
    (1, "became candidate at term 7", "term=7"),
    (1, "broadcasting vote request", "log_term=6;term=7;type=MsgRequestVote"),
    (2, FOR_1, "msg type=MsgRequestVote;term=7"),
    (2, FOR_3, "msg type=MsgRequestPreVote;term=7"),
    (1, "received votes response", "term=7;type=MsgRequestVoteResponse;from=2;vote=true"),
    (1, LEADS, "term=7"),
];
const TEXT: &str = ", KEY: VALUE";
const JSON: &str = r#","KEY":"VALUE""#;
const FORMS: [Form; 13] = [
    ("Mar 04 TIME INFO TEXTKEYS, raft_id: ID, group_id: GROUP", TEXT),
    ("group: GROUP\n raft_id: ID\n  Mar 04 TIME INFO TEXTKEYS", TEXT),
    ("db-ID  | shard: GROUP\ndb-ID  |  raft_id: ID\ndb-ID  |   Mar 04 TIME INFO TEXTKEYS", TEXT),
    (r#"{"msg":"TEXT","level":"INFO","ts":"2025-03-04TTIMEZ","raft_id":ID,"group":GROUPKEYS}"#, JSON),
    (r#"{"msg":"TEXT","level":30,"time":"2025-03-04TTIMEZ","hostname":"a","raft_id":ID,"group":GROUPKEYS}"#, JSON),
    ("[2025-03-04TTIMEZ INFO  raft::raft] TEXT, raft_id: ID, group: GROUPKEYS", TEXT),
    ("2025-03-04TTIMEZ  INFO tick{group=GROUP}: raft::raft: TEXT \x1b[3mraft_id\x1b[0m=IDKEYS", " KEY=VALUE"),
    (r#"{"timestamp":"2025-03-04TTIMEZ","fields":{"message":"TEXT, raft_id: IDKEYS"},"span":{"group":GROUP}}"#, TEXT),
    (r#"{"log":"INFO raft::raft: TEXTKEYS, group: GROUP, raft_id: ID\n","time":"2025-03-04TTIMEZ"}"#, TEXT),
    (r#"time="2025-03-04TTIMEZ" level=info msg="TEXT" raft_id=ID group=GROUPKEYS"#, " KEY=VALUE"),
    ("Mar 04 TIME INFO[/src/raft.rs:9:1] TEXTKEYS, raft_id: ID, case: test_GROUP", TEXT),
    (r#"[2025/03/04 TIME +08:00] [INFO] [raft.rs:9] ["TEXT"]KEYS [raft_id=ID] [region_id=GROUP]"#, r#" ["KEY"=VALUE]"#),
    (r#"{"level":"INFO","message":"TEXT","time":"2025/03/04 TIME +08:00"KEYS,"raft_id":ID,"region_id":GROUP}"#, JSON),
];

fn log((form, pair): Form, group: u8, lines: &[Line]) -> String {
    let line = |(n, (id, text, keys)): (usize, &Line)| {
        let keys = keys.split(';').filter_map(|each| each.split_once('='));
        let keys: String = keys.map(|(key, value)| pair.replace("KEY", key).replace("VALUE", value)).collect();
        let line = form.replace("TIME", &format!("09:00:00.{n:03}")).replace("ID", &id.to_string());
        line.replace("GROUP", &group.to_string()).replace("TEXT", text).replace("KEYS", &keys) + "\n"
    };
    lines.iter().enumerate().map(line).collect()
}

fn statuses(imported: &Imported) -> String {
    Vec::from_iter(imported.traces.iter().map(|trace| verdict(Lang::En, trace, &[]).status)).join(" ")
}

fn arrows(trace: &Trace) -> usize {
    trace.events.iter().map(|event| trace.parents(event).len()).sum()
}

#[test]
fn every_logger_gives_the_same_servers_arrows_and_verdicts() {
    for form in FORMS {
        let imported = open(&log(form, 4, &ELECTION));
        assert_eq!(statuses(&imported), "passes", "{form:?}");
        let trace = &imported.traces[0];
        assert_eq!(Vec::from_iter(trace.hosts.iter().map(|host| &*host.name)), ["1", "2"], "{form:?}");
        assert_eq!((trace.events.len(), arrows(trace), trace.timed), (8, 2, true), "{form:?}");
        assert!(trace.message(&trace.events[4]).contains(FOR_1), "{form:?}");
        for (line, status) in [
            ((3, LEADS, "term=7"), "violated"),
            ((3, "became\u{a0}leader at term\u{a0}7", ""), "violated"),
            ((2, FOR_3, "msg type=MsgRequestVote"), "violated"),
            ((3, "received votes response", "term=7;type=MsgRequestVoteResponse;from=2;vote=true"), "violated"),
            ((3, "received votes response", "term=7;type=MsgRequestVoteResponse;from=2;vote=false"), "passes"),
            ((4, HIGHER, "msg type=MsgAppend;message_term=7;term=6"), "violated"),
            ((4, HIGHER, "msg type=MsgAppendResponse;message_term=7;term=6"), "passes"),
            ((2, FOR_3, ""), "unknown"),
            ((1, LEADS, "term=7"), "unknown"),
        ] {
            assert_eq!(statuses(&open(&log(form, 4, &[&ELECTION[..], &[line]].concat()))), status, "{form:?} {line:?}");
        }
    }
}

#[test]
fn each_group_is_checked_by_itself() {
    for form in FORMS {
        let first = log(form, 4, &ELECTION) + &log(form, 5, &[(2, LEADS, "")]);
        assert_eq!(statuses(&open(&first)), "passes passes", "{form:?}");
        let both = open_all(&[("a", &first), ("b", &log(form, 5, &[(1, LEADS, "")]))]);
        assert_eq!(statuses(&both), "passes violated", "{form:?}");
    }
    let driver = "[2025/03/04 09:00:00.000 +08:00] [INFO] [raft.go:7] [\"a1b2c3d4e5f60711 became leader at term 7\"]\n";
    let mixed = open(&(driver.to_owned() + &log(FORMS[11], 4, &ELECTION)));
    assert_eq!(Vec::from_iter(mixed.traces.iter().map(|trace| &*trace.name)), ["region 4", "etcd"]);
}

#[test]
fn a_compact_heading_lasts_until_the_next_one_of_its_depth() {
    let text = format!(
        "group: 1\n raft_id: 1\n  09:00:00 INFO {LEADS}, term: 7\n09:00:01 INFO ready\n raft_id: 2\n  09:00:02 INFO {LEADS}"
    );
    assert_eq!(statuses(&open(&text)), "violated");
}

#[test]
fn older_versions_name_the_server_in_a_tag() {
    let lines = [
        (1, "became candidate at term 7", ""),
        (1, "[logterm: 6, index: 9] sent MsgRequestVote request to 2 at term 7", ""),
        (2, "[logterm: 6, index: 9, vote: 0] cast MsgRequestVote for 1 [logterm: 6, index: 9] at term 7", ""),
        (2, "[logterm: 6, index: 9, vote: 1] cast MsgRequestPreVote for 3 [logterm: 6, index: 9] at term 7", ""),
        (1, "received MsgRequestVoteResponse from 2 at term 7", ""),
        (1, LEADS, ""),
        (3, LEADS, ""),
    ];
    for form in [
        " INFO 2019-03-04TTIMEZ: raft::raft: peer_ID TEXT",
        "[2019-03-04TTIMEZ INFO  raft::raft] [ID] TEXT",
        "INFO:raft::raft: ID TEXT",
        " INFO  raft::raft > ID TEXT",
        "Mar 04 TIME INFO TEXT, term: 7, id: ID",
        "2018/03/04 TIME raft.rs:9: [INFO] [region GROUP] ID TEXT",
        r#"[2019/03/04 TIME +08:00] [INFO] [raft.rs:9] ["[region GROUP] ID TEXT"]"#,
    ] {
        let healthy = open(&log((form, ""), 4, &lines[..6]));
        assert_eq!((&*statuses(&healthy), arrows(&healthy.traces[0])), ("passes", 2), "{form}");
        assert_eq!(statuses(&open(&log((form, ""), 4, &lines))), "violated", "{form}");
    }
}

#[test]
fn two_leaders_never_pass_when_a_line_lacks_its_server_or_its_group() {
    let unnamed = format!("Mar 04 09:00:01.000 INFO {LEADS}, term: 7");
    assert_eq!(statuses(&open(&format!("{unnamed}\n{unnamed}"))), "unknown");
    assert_eq!(statuses(&open_all(&[("a", &unnamed), ("b", &unnamed)])), "violated");
    let election = log(FORMS[0], 4, &ELECTION);
    for end in ["", ", raft_id: 3", &format!(", raft_id: 1, group_id: 4 {unnamed}, raft_id: 3")] {
        assert!(statuses(&open(&format!("{election}{unnamed}{end}"))).contains("unknown"), "{end}");
    }
    let event = |id| format!(r#"{{"host":"a","event":"{LEADS}","raft_id":{id}}}"#);
    assert_eq!(statuses(&open(&(event(1) + &event(3)))), "violated");
    assert_eq!(statuses(&open(&log(FORMS[0], 4, &ELECTION[..2]))), "unknown");
}

#[test]
fn a_word_of_the_pattern_is_no_server() {
    let imported = open("09:00:00 INFO seized power in term 7, me: 1\n09:00:01 INFO seized power in term 7, me: 3\n");
    let status = |pattern| verdict(Lang::En, &imported.traces[0], &[Wording::new(Meaning::Leader, pattern).unwrap()]).status;
    assert_eq!([status("seized power"), status(r"seized power.*me: (?<server>\d)")], ["unknown", "violated"]);
}

#[test]
fn the_sides_of_a_split_network_are_one_group() {
    let groups = |keys: [&'static str; 2]| open(&log(FORMS[0], 1, &[(1, LEADS, keys[0]), (3, LEADS, keys[1])])).traces.len();
    assert_eq!(groups(["partition=majority", "partition=minority"]), 1);
    assert_eq!(groups(["partition=1", "partition=2"]), 2);
}

#[test]
fn an_array_of_records_is_named_as_the_cause() {
    let array = format!("[{}]", log(FORMS[3], 1, &ELECTION).trim().replace('\n', ","));
    assert!(open(&array).all_findings().any(|finding| finding.code == "raft-array"));
}
