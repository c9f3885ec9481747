//! The many wordings of Raft homework: what is understood, what keeps a log from passing, and the user's own patterns.

use netsplit_import::traces::{Importer, Options, Trace};
use netsplit_shared_views::trace_checks::{Meaning, Wording, verdict};
use netsplit_words::Lang;

fn import(log: &str, parser: Option<&str>) -> Trace {
    let mut importer = Importer::new(Options { format: None, parser: parser.map(str::to_owned), delimiter: None });
    importer.push(log.as_bytes());
    importer.close();
    while !importer.work(&mut || true).done {}
    importer.into_imported().traces.remove(0)
}

/// A test's log from `S0 text | S1 text`. The first of these is line 2.
fn log(lines: &str) -> Trace {
    let lines = (100..).zip(lines.split(" | ")).map(|(ticks, line)| format!("000{ticks} INFO {line}\n"));
    import(&format!("Test (3A): x ...\n{}", String::from_iter(lines)), None)
}

/// The overall status, and the verdicts that cite lines.
fn told(trace: &Trace, patterns: &[(Meaning, &str)]) -> String {
    let wordings = Vec::from_iter(patterns.iter().map(|(meaning, pattern)| Wording::new(*meaning, pattern).unwrap()));
    let verdict = verdict(Lang::En, trace, &wordings);
    let cited = verdict.rows.iter().filter(|row| !row.evidence.is_empty());
    let cited = cited.map(|row| format!(" {} {:?}", row.property, Vec::from_iter(row.evidence.iter().map(|event| event.line))));
    verdict.status.to_owned() + &String::from_iter(cited)
}

fn after_leader(text: &str) -> String {
    told(&log(&format!("S0 becomes leader T4 | S1 {text}")), &[])
}

fn after_vote(text: &str) -> String {
    told(&log(&format!("S1 votes for S0 T4 | S0 becomes leader T4 | S1 {text}")), &[])
}

#[test]
fn usual_wordings_of_a_new_leader_are_understood() {
    for text in [
        "is elected for term 4",
        "T4 has been elected",
        "T4 is elected to be leader",
        "T4 win for Leader",
        "wins term 4",
        "came into leader, currentTerm [4]",
        "I am the leader now, term=4",
        "I'm leader of T4",
        "enough votes, we are now leader (term 4)",
        "state=Leader term=4",
        "T4 from candidate to leader",
        "T4 switch to LEADER",
        "T4 switchToLeader",
        "T4 convert2Leader",
        "be leader, myTerm 4",
        "is promoted to leader in T4",
        "assumes leadership in T4",
        "T4, new leader: 1",
        "became leader in T4, will send heartbeats",
        "became leader in T4, first heartbeat goes to S2",
        "becomes leader in T4 (no-op sent)",
        "成为leader，任期4",
        "在任期4当选",
        "成为了term 4的领导者",
    ] {
        assert_eq!(after_leader(text), "violated election-safety [2, 3]", "{text}");
    }
}

#[test]
fn other_talk_of_leaders_changes_nothing() {
    for text in [
        "T4 new leader: 0",
        "T4 leader is 0",
        "T4 learns that S0 is elected",
        "T4 follows the new leader S0",
        "T4 is not elected",
        "T4 wants to be leader",
        "T4 got a vote, will become leader",
        "T4 needs a majority of votes",
        "T4 not leader",
        "T4 leader changed",
        "T4 forwards the command to leader",
        "T4 state=Follower leader=0 votedFor=0",
        "T4 state=Leader -> Follower",
        "T4 isLeader=false",
        "T4 got heartbeat from leader 0",
        "T4 没有成为leader",
        "T4 收到leader的心跳",
    ] {
        assert_eq!(after_leader(text), "passes", "{text}");
    }
}

#[test]
fn usual_wordings_of_a_vote_are_understood() {
    for text in [
        "Granting Vote to S2 at T4",
        "voted for 2, currentTerm 4",
        "T4 voted S2",
        "T4 vote to 2",
        "votedFor=2 term=4",
        "T4 sets votedFor to 2",
        "T4 votedFor -1 -> 2",
        "T4 votedFor from 0 to 2",
        "T4 grantVote to candidateId=2",
        "T4 accepts the vote request from S2",
        "T4 agrees requestVote from 2",
        "T4 grants RV to S2",
        "T4 has voted for No.2",
        "任期4：投票给节点2",
        "T4 同意向 server 2 投票",
    ] {
        assert_eq!(after_vote(text), "violated one-vote [2, 4]", "{text}");
    }
    for text in [
        "T4 received vote from S2",
        "T4 accepts vote from S2",
        "T4 <- S2 voted",
        "T4 request vote to S2",
        "T4 sendRequestVote to 2",
        "T4 S2 voted for me",
        "T4 saved votedFor=2 entries=3",
        "T4 votedFor=-1",
        "T4 votedFor 2 -> -1",
        "T4 拒绝投票给2",
        "T4 没有投票给2",
    ] {
        assert_eq!(after_vote(text), "passes", "{text}");
    }
    let requests = log("S1 becomes candidate T1 | S1 T1 vote to 0 | S1 T1 vote to 2 | S1 becomes leader T1");
    assert_eq!(told(&requests, &[]), "unknown one-vote [3, 4]");
}

#[test]
fn a_log_without_a_known_leader_is_unknown() {
    let lines = "S0 becomes candidate T1 | S0 counts 2 votes | S0 T1 leader mode | S2 T1 leader mode | S0 commitIndex=1";
    assert_eq!(told(&log(lines), &[]), "unknown election-safety [4, 3]");
    assert_eq!(told(&log("S0 becomes follower T1 | S0 commitIndex=1"), &[]), "unknown");
}

#[test]
fn lines_that_look_relevant_keep_a_log_from_passing() {
    for text in
        ["T4 got a majority of votes", "T4 takes over as boss", "T4 leader elected", "[becomeLeader] T4", "T5 new leader S2"]
    {
        assert_eq!(after_leader(text), "unknown election-safety [3]", "{text}");
    }
    for text in ["T4 vote --> S2", "T4 supports S2", "T4 gives its ballot to S2"] {
        assert_eq!(after_vote(text), "unknown one-vote [4]", "{text}");
    }
    let on_topic = "000100 LEAD S0 becomes leader T1\n000110 VOTE S1 nods at S0 T1\n000120 VOTE S1 nods at S2 T1";
    assert_eq!(told(&import(on_topic, None), &[]), "unknown one-vote [2, 3]");
}

#[test]
fn an_unclear_line_is_harmless_if_an_understood_one_states_the_same() {
    assert_eq!(told(&log("S0 T4 got a majority of votes | S0 becomes leader T4"), &[]), "passes");
    assert_eq!(after_vote("T4 vote --> S0"), "passes");
    let asked = |before| told(&log(&format!("{before} | S0 becomes candidate T1 | S0 vote --> S1 | S0 becomes leader T1")), &[]);
    assert_eq!([asked("S1 idle"), asked("S1 becomes candidate T2")], ["passes", "unknown one-vote [4]"]);
}

#[test]
fn a_leader_needs_a_term_from_somewhere() {
    for (lines, expected) in [
        ("S0 win for Leader", "unknown election-safety [2]"),
        ("S0 wins the election | S0 becomes leader T1", "passes"),
        ("S0 becomes leader T1 | S0 is leader now", "passes"),
        ("S0 becomes candidate T1 | S0 wins the election | S0 is leader now", "passes"),
        ("S0 becomes candidate T1 | S0 retries in T2 | S0 wins the election", "unknown election-safety [4]"),
        ("S0 wins the election | S0 becomes follower T2 | S0 becomes leader T3", "unknown election-safety [2]"),
    ] {
        assert_eq!(told(&log(lines), &[]), expected, "{lines}");
    }
}

#[test]
fn patterns_name_leaders_and_votes() {
    let leaders = |lines, pattern| told(&log(lines), &[(Meaning::Leader, pattern)]);
    let violated = "violated election-safety [2, 3]";
    assert_eq!(leaders("S0 rules term 1 | S2 rules term 1", "rules"), violated);
    assert_eq!(leaders("S0 rules term 1 | S2 rules term 2", "rules"), "passes");
    assert_eq!(leaders("S0 rules round 1 | S2 becomes leader T1", r"rules round (?<term>\d+)"), violated);
    assert_eq!(leaders("S0 rules round 1 | S2 rules round 1", "rules"), "unknown election-safety [2]");
    assert_eq!(leaders("S0 T1 rules | S2 T1 rules", r"INFO S(?<server>\d) T1 rules"), violated);
    assert_eq!(leaders("S1 T1 hails 0 | S1 T1 hails 2", r"hails (?<server>\d+)"), violated);
    assert_eq!(leaders("S0 becomes leader T1 | S1 T1 hails 0", r"hails (?<server>\d+)"), "passes");
    let votes = |lines, pattern| told(&log(&format!("S3 becomes leader T9 | {lines}")), &[(Meaning::Vote, pattern)]);
    for pattern in ["likes", r"likes (?<for>\d)", r"likes (?<candidate>\S+)"] {
        assert_eq!(votes("S1 T1 likes 0 | S1 T1 likes 2", pattern), "violated one-vote [3, 4]", "{pattern}");
        assert_eq!(votes("S1 T1 votes for S2 | S1 T1 likes 2", pattern), "passes", "{pattern}");
    }
    assert_eq!(votes("S1 T1 says aye", "aye"), "unknown one-vote [3]");
}

#[test]
fn a_bad_pattern_is_refused_at_its_column() {
    for (pattern, code, column) in
        [("a(b", "pattern-open-group", 2), ("ab(?<for>.)", "raft-group", 3), ("x*", "raft-matches-all", 1)]
    {
        let error = Wording::new(Meaning::Leader, pattern).unwrap_err();
        assert_eq!((error.code, error.column), (code, column));
    }
}

#[test]
fn a_parser_and_patterns_work_with_any_host_names() {
    let parser = r"(?<timestamp>\d+)~(?<host>[\w-]+)~(?<term>\d+)~(?<event>.*)";
    let known = import("1~ash~3~becomes leader\n2~elm~3~is elected\n", Some(parser));
    assert_eq!(told(&known, &[]), "violated election-safety [1, 2]");
    let own = import("1~ash~3~becomes leader\n2~elm~4~idle\n3~oak~4~likes ash\n4~oak~4~likes elm.\n", Some(parser));
    assert_eq!(told(&own, &[(Meaning::Vote, "likes")]), "violated one-vote [3, 4]");
    let numbered = import("1~node-0~3~becomes leader\n2~node-1~4~votes for 2\n3~node-1~4~likes node-2\n", Some(parser));
    assert_eq!(told(&numbered, &[(Meaning::Vote, r"likes (?<for>\S+)")]), "passes");
}

#[test]
fn a_second_leader_never_passes_for_its_wording_or_a_missing_server() {
    for text in ["becomes leader in T4, killed=false", "becomes leader in T4 and will send heartbeats", "got majority, term 4"] {
        assert_eq!(after_leader(text), "unknown election-safety [3]", "{text}");
    }
    let after = |line: &str| told(&import(&format!("09:00:00 S0 becomes leader T4\n09:00:00 {line}"), None), &[]);
    for line in ["new leader is 1, term 4", "I am leader! me=1 term=4", "All done, server 1 is now leader in term 4"] {
        assert_eq!(after(line), "unknown", "{line}");
    }
    for line in ["the test has a new leader", "expected one leader in term 4, got none", "sending heartbeats as leader in term 4"]
    {
        assert_eq!(after(line), "passes", "{line}");
    }
}

#[test]
fn unclear_votes_matter_only_if_they_could_conflict() {
    let votes = |second: &str| {
        let vote = |whom: &str| format!("S1 received RequestVote from {whom}, vote granted");
        told(&log(&format!("{} | S0 becomes leader T4 | {}", vote("S0 T4"), vote(second))), &[])
    };
    assert_eq!([votes("S0 T4"), votes("S2 T5")], ["passes"; 2]);
    assert_eq!([votes("S2 T4"), votes("S2")], ["unknown one-vote [2, 4]"; 2]);
}
